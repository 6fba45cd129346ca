/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where a person writes what to look for, and goes from match to match. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_FIND_BAR (quo_find_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoFindBar, quo_find_bar, QUO, FIND_BAR, GtkWidget)

GtkWidget  *quo_find_bar_new   (QuoDocument *document);
void        quo_find_bar_open  (QuoFindBar  *self);
void        quo_find_bar_close (QuoFindBar  *self);

G_END_DECLS
