/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The files that were most recently opened, imported or saved. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

void       quo_recent_files_add      (GFile      *file,
                                      const char *description);
GPtrArray *quo_recent_files_list     (guint       n_max);
char      *quo_recent_files_describe (GFile      *file);

G_END_DECLS
