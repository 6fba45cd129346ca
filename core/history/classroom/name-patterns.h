/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The patterns that the names of an exercise's lines follow. A heading such as “Given:” has the form
 * of a process or a server, but its name follows no pattern of theirs. */

#include <glib.h>

G_BEGIN_DECLS

typedef struct _QuoNamePatterns QuoNamePatterns;

QuoNamePatterns *quo_name_patterns_new (const char *const *names, guint n_names);
void quo_name_patterns_free (QuoNamePatterns *self);
gboolean quo_name_patterns_are_alike (const QuoNamePatterns *self, guint one, guint other);
guint quo_name_patterns_count_alike (const QuoNamePatterns *self, guint nth);
const char *quo_name_patterns_find_contrast (const QuoNamePatterns *self, guint nth);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoNamePatterns, quo_name_patterns_free)

G_END_DECLS
