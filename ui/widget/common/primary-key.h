/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The modifier of shortcuts is Command on macOS and Control elsewhere, but GTK 4 always reads
 * <Primary> as Control. Shortcuts are written for Control, and converted here. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

GdkModifierType quo_primary_mask (void);
gboolean quo_is_delete_key (guint keyval);
void quo_primary_use_command (void);
char *quo_primary_accelerator (const char *accelerator);
void quo_primary_adapt_widgets (void);

G_END_DECLS
