/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A diagram has a few flat colours, and many blends of them at the edges of its shapes. The flat
 * ones stay exact, or a moving shape would leave a trail on its background. A blend takes a similar
 * colour that is more frequent, which also compresses better. Nothing is dithered.
 *
 * giflib's own quantizer is deprecated, and keeps only five bits of each channel.
 */

#include "export/gif-palette.h"

/* The difference in a channel, of 255, that a blend accepts while there is room. */
#define TOLERANCE_MIN 6

typedef struct
{
  guint32 color;
  guint n_pixels;
  gboolean is_flat;
  guint8 index;
} Shade;

struct _QuoGifPalette
{
  GHashTable *by_color; /* to Shade, which it owns */
  GPtrArray *shades;
};

QuoGifPalette *
quo_gif_palette_new (void)
{
  QuoGifPalette *self = g_new (QuoGifPalette, 1);

  self->by_color = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->shades = g_ptr_array_new ();
  return self;
}

void
quo_gif_palette_free (QuoGifPalette *self)
{
  g_ptr_array_unref (self->shades);
  g_hash_table_unref (self->by_color);
  g_free (self);
}

/* @is_flat says that the pixels are part of an area of this colour. */
void
quo_gif_palette_count (QuoGifPalette *self, guint32 color, guint n_pixels, gboolean is_flat)
{
  Shade *shade = g_hash_table_lookup (self->by_color, GUINT_TO_POINTER (color));

  if (shade == NULL)
    {
      shade = g_new0 (Shade, 1);
      shade->color = color;
      g_hash_table_insert (self->by_color, GUINT_TO_POINTER (color), shade);
      g_ptr_array_add (self->shades, shade);
    }
  shade->n_pixels += n_pixels;
  shade->is_flat |= is_flat;
}

static int
compare_importance (gconstpointer a, gconstpointer b)
{
  const Shade *one = *(Shade *const *) a, *other = *(Shade *const *) b;

  if (one->is_flat != other->is_flat)
    return other->is_flat - one->is_flat;
  if (one->n_pixels != other->n_pixels)
    return one->n_pixels > other->n_pixels ? -1 : 1;
  return (one->color > other->color) - (one->color < other->color);
}

/* Returns the largest difference in a channel. */
static int
measure_distance (guint32 one, guint32 other)
{
  int red = ABS ((int) (one >> 16) - (int) (other >> 16));
  int green = ABS ((int) (one >> 8 & 0xff) - (int) (other >> 8 & 0xff));
  int blue = ABS ((int) (one & 0xff) - (int) (other & 0xff));

  return MAX (red, MAX (green, blue));
}

/* Returns the number of @colors, or 0 if the tolerances need too many. */
static guint
try_tolerances (QuoGifPalette *self, int of_flat, int of_blend, guint32 *colors)
{
  guint n = 0;

  for (guint i = 0; i < self->shades->len; i++)
    {
      Shade *shade = self->shades->pdata[i];
      int least = (shade->is_flat ? of_flat : of_blend) + 1;
      guint nearest = n;

      for (guint k = 0; k < n; k++)
        {
          int distance = measure_distance (shade->color, colors[k]);

          nearest = distance < least ? k : nearest;
          least = MIN (least, distance);
        }
      if (nearest == QUO_GIF_COLORS_MAX)
        return 0;
      if (nearest == n)
        colors[n++] = shade->color;
      shade->index = (guint8) nearest;
    }
  return n;
}

/* Returns the number of colours, after all pixels have been counted. */
guint
quo_gif_palette_choose (QuoGifPalette *self, guint32 ret_colors[QUO_GIF_COLORS_MAX])
{
  guint n = 0;

  g_ptr_array_sort (self->shades, compare_importance);
  /* Flat colours yield too, but only once the blends are coarse. */
  for (int tolerance = TOLERANCE_MIN; n == 0 && self->shades->len > 0; tolerance += tolerance / 3)
    n = try_tolerances (self, MAX (tolerance - 4 * TOLERANCE_MIN, 0), tolerance, ret_colors);
  return n;
}

/* Returns which of the chosen colours stands for a counted one. */
guint8
quo_gif_palette_index (QuoGifPalette *self, guint32 color)
{
  const Shade *shade = g_hash_table_lookup (self->by_color, GUINT_TO_POINTER (color));

  g_assert (shade != NULL);
  return shade->index;
}
