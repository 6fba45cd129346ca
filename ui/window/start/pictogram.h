/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The static illustrations of course chapters and of starters. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_pictogram_new (GPtrArray *words);
GtkWidget *quo_pictogram_new_for_starter (guint nth);

G_END_DECLS
