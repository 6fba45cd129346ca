/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Encodes an animated GIF in memory. A build without giflib has gif-missing.c instead of gif.c. */

#include <cairo.h>
#include <glib.h>

G_BEGIN_DECLS

typedef struct _QuoGif QuoGif;

gboolean quo_gif_check_support (GError **error);

QuoGif *quo_gif_new (void);
void quo_gif_free (QuoGif *self);
gboolean quo_gif_add (QuoGif *self, cairo_surface_t *frame, guint delay_cs, GError **error);
gsize quo_gif_size (QuoGif *self);
GBytes *quo_gif_finish (QuoGif *self, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoGif, quo_gif_free)

G_END_DECLS
