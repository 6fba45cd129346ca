/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The bar of a scenario without an end. It starts the run, and slows it down for elections. */

#include "document/player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_PLAYGROUND_BAR (quo_playground_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoPlaygroundBar, quo_playground_bar, QUO, PLAYGROUND_BAR, GtkBox)

/* The bar acts only while it is visible, and is hidden at first. */
QuoPlaygroundBar *quo_playground_bar_new (QuoDocument *document, QuoPlayer *player);
double quo_playground_bar_pace (gpointer self, double step_ns);

G_END_DECLS
