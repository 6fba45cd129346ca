/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Chooses the colours of one frame of a GIF. A colour is 0xRRGGBB. */

#include <glib.h>

G_BEGIN_DECLS

/* A GIF has 256 indices, and one of them is transparent. */
#define QUO_GIF_COLORS_MAX 255

typedef struct _QuoGifPalette QuoGifPalette;

QuoGifPalette *quo_gif_palette_new (void);
void quo_gif_palette_free (QuoGifPalette *self);
void quo_gif_palette_count (QuoGifPalette *self, guint32 color, guint n_pixels, gboolean is_flat);
guint quo_gif_palette_choose (QuoGifPalette *self, guint32 ret_colors[QUO_GIF_COLORS_MAX]);
guint8 quo_gif_palette_index (QuoGifPalette *self, guint32 color);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoGifPalette, quo_gif_palette_free)

G_END_DECLS
