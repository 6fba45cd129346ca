/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The static illustration of a chapter of the course. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_pictogram_new (GPtrArray *words);

G_END_DECLS
