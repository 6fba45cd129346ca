/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Two widgets side by side, or one below the other where there is no room for that. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_BESIDE (quo_beside_get_type ())
G_DECLARE_FINAL_TYPE (QuoBeside, quo_beside, QUO, BESIDE, GtkWidget)

GtkWidget *quo_beside_new (GtkWidget *first,
                           int        first_width,
                           GtkWidget *second,
                           int        second_width);

G_END_DECLS
