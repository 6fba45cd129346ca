/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A slider for the time shown. It marks no event, so it gives nothing away. */

#include "document/player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_timeline_new (QuoDocument *document, QuoPlayer *player);

G_END_DECLS
