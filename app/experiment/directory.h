/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The private directory of one invocation, and the removal of those that dead ones left. */

#include <glib.h>

G_BEGIN_DECLS

char *quo_experiment_directory_create (GError **error);
void quo_experiment_directory_remove (const char *path);
void quo_experiment_directory_sweep (void);
gboolean quo_experiment_directory_is_full (const char *path);

G_END_DECLS
