/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A frame stores only the rectangle in which it differs from the one before. Its unchanged pixels
 * are transparent, and it has a palette of its own for the others.
 */

#include "export/gif.h"

#include "base/gettext.h"
#include "export/export.h"
#include "export/gif-palette.h"

#include <gif_lib.h>
#include <string.h>

#define RGB_MASK 0xffffffU

/* So many equal pixels in a row belong to an area, and not to an edge. */
#define FLAT_LENGTH 6

/* So many pixels are compared at once. */
#define BLOCK_LENGTH 32

/* The length of a GByteArray has 32 bits, and it grows by doubling. */
#define BYTES_MAX (1U << 30)

struct _QuoGif
{
  GifFileType *file; /* NULL before the first frame, and once it is closed */
  GByteArray *bytes;
  cairo_surface_t *before; /* the last frame, or NULL */
};

/* The changed pixels of a frame, which lie between these bounds. */
typedef struct
{
  cairo_surface_t *frame;
  cairo_surface_t *before; /* NULL: all have changed */
  int left, top, right, bottom;
} Patch;

gboolean
quo_gif_check_support (GError **error)
{
  return TRUE;
}

/* Returns an animation without frames, which loops for ever. */
QuoGif *
quo_gif_new (void)
{
  QuoGif *self = g_new0 (QuoGif, 1);

  self->bytes = g_byte_array_new ();
  return self;
}

void
quo_gif_free (QuoGif *self)
{
  if (self->file != NULL)
    EGifCloseFile (self->file, NULL);
  g_clear_pointer (&self->bytes, g_byte_array_unref);
  g_clear_pointer (&self->before, cairo_surface_destroy);
  g_free (self);
}

static int
append_bytes (GifFileType *file, const GifByteType *bytes, int length)
{
  QuoGif *self = file->UserData;

  if (self->bytes->len >= BYTES_MAX)
    return 0;
  g_byte_array_append (self->bytes, bytes, (guint) length);
  return length;
}

static gboolean
fail (QuoGif *self, int code, GError **error)
{
  const char *reason = GifErrorString (code);

  if (self->bytes->len >= BYTES_MAX)
    g_set_error_literal (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                         _ ("The GIF would exceed 1 GiB; choose a smaller size, rate or duration"));
  else
    g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_DRAW, _ ("Could not encode the GIF: %s"),
                 reason != NULL ? reason : "?");
  return FALSE;
}

/* Netscape's extension has the number of repetitions, where 0 is unlimited. */
static gboolean
put_header (GifFileType *file, cairo_surface_t *frame)
{
  GifColorType colors[2] = { { 255, 255, 255 }, { 0, 0, 0 } };
  ColorMapObject map = { .ColorCount = 2, .BitsPerPixel = 1, .Colors = colors };

  EGifSetGifVersion (file, TRUE);
  return EGifPutScreenDesc (file, cairo_image_surface_get_width (frame),
                            cairo_image_surface_get_height (frame), 8, 0, &map)
         && EGifPutExtensionLeader (file, APPLICATION_EXT_FUNC_CODE)
         && EGifPutExtensionBlock (file, 11, "NETSCAPE2.0")
         && EGifPutExtensionBlock (file, 3, "\1\0\0") && EGifPutExtensionTrailer (file);
}

static const guint32 *
get_row (cairo_surface_t *surface, int y)
{
  if (surface == NULL)
    return NULL;
  return (const guint32 *) (cairo_image_surface_get_data (surface)
                            + (gsize) y * (gsize) cairo_image_surface_get_stride (surface));
}

static inline gboolean
is_changed (const guint32 *row, const guint32 *before, int x)
{
  return before == NULL || ((row[x] ^ before[x]) & RGB_MASK) != 0;
}

/* Returns the first changed pixel from @x on, or else @end. Most pixels of a patch are unchanged. */
static inline int
find_change (const guint32 *row, const guint32 *before, int x, int end)
{
  if (x >= end || is_changed (row, before, x))
    return x;
  while (x + BLOCK_LENGTH <= end && memcmp (row + x, before + x, BLOCK_LENGTH * sizeof *row) == 0)
    x += BLOCK_LENGTH;
  while (x < end && !is_changed (row, before, x))
    x++;
  return x;
}

/* A frame needs at least one pixel, even if none has changed. */
static Patch
find_patch (cairo_surface_t *frame, cairo_surface_t *before)
{
  int width = cairo_image_surface_get_width (frame);
  int height = cairo_image_surface_get_height (frame);
  Patch patch = { frame, before, width, height, 0, 0 };

  for (int y = 0; y < height && frame != before; y++)
    {
      const guint32 *row = get_row (frame, y), *old = get_row (before, y);
      int right = width;

      if (old != NULL && memcmp (row, old, (gsize) width * sizeof *row) == 0)
        continue;

      int left = find_change (row, old, 0, patch.left);

      while (right > patch.right && !is_changed (row, old, right - 1))
        right--;
      patch = (Patch){ frame, before, left, MIN (patch.top, y), right, y + 1 };
    }
  return patch.left < patch.right ? patch : (Patch){ frame, before, 0, 0, 1, 1 };
}

/* Takes whole runs of a colour, because the unchanged part of a run shows that it is flat too. */
static void
count_colors (const Patch *patch, QuoGifPalette *palette)
{
  int width = cairo_image_surface_get_width (patch->frame);
  int first = MAX (patch->left - FLAT_LENGTH, 0), last = MIN (patch->right + FLAT_LENGTH, width);

  for (int y = patch->top; y < patch->bottom; y++)
    {
      const guint32 *row = get_row (patch->frame, y), *old = get_row (patch->before, y);

      for (int x = first, end; (x = find_change (row, old, x, last)) < last; x = end)
        {
          guint n_changed = 0;
          int start = x;

          while (start > MAX (first, x - FLAT_LENGTH) && row[start - 1] == row[x])
            start--;
          for (end = x; end < last && row[end] == row[x]; end++)
            n_changed += (guint) is_changed (row, old, end);
          quo_gif_palette_count (palette, row[x] & RGB_MASK, n_changed, end - start >= FLAT_LENGTH);
        }
    }
}

/* The transparent index follows the @n_colors, and the size of a table is a power of two. */
static gboolean
put_description (GifFileType *file,
                 const Patch *patch,
                 const guint32 *colors,
                 int n_colors,
                 guint delay_cs)
{
  GifColorType table[QUO_GIF_COLORS_MAX + 1] = { { 0 } };
  int n_bits = GifBitSize (n_colors + 1);
  ColorMapObject map = { .ColorCount = 1 << n_bits, .BitsPerPixel = n_bits, .Colors = table };
  GraphicsControlBlock control = {
    .DisposalMode = DISPOSE_DO_NOT,
    .DelayTime = (int) delay_cs,
    .TransparentColor = patch->before != NULL ? n_colors : NO_TRANSPARENT_COLOR,
  };
  GifByteType extension[4];

  for (int i = 0; i < n_colors; i++)
    table[i] = (GifColorType){ (GifByteType) (colors[i] >> 16), (GifByteType) (colors[i] >> 8),
                               (GifByteType) colors[i] };
  return EGifPutExtension (file, GRAPHICS_EXT_FUNC_CODE,
                           (int) EGifGCBToExtension (&control, extension), extension)
         && EGifPutImageDesc (file, patch->left, patch->top, patch->right - patch->left,
                              patch->bottom - patch->top, FALSE, &map);
}

static gboolean
put_patch (GifFileType *file, const Patch *patch, guint delay_cs)
{
  g_autoptr (QuoGifPalette) palette = quo_gif_palette_new ();
  g_autofree GifPixelType *line = g_new (GifPixelType, (gsize) (patch->right - patch->left));
  guint32 colors[QUO_GIF_COLORS_MAX], color = G_MAXUINT32;
  guint8 index = 0;

  count_colors (patch, palette);

  guint n_colors = quo_gif_palette_choose (palette, colors);

  if (!put_description (file, patch, colors, (int) n_colors, delay_cs))
    return FALSE;
  for (int y = patch->top; y < patch->bottom; y++)
    {
      const guint32 *row = get_row (patch->frame, y), *old = get_row (patch->before, y);

      memset (line, (int) n_colors, (gsize) (patch->right - patch->left));
      for (int x = patch->left; (x = find_change (row, old, x, patch->right)) < patch->right; x++)
        {
          if (color != (row[x] & RGB_MASK))
            {
              color = row[x] & RGB_MASK;
              index = quo_gif_palette_index (palette, color);
            }
          line[x - patch->left] = index;
        }
      if (!EGifPutLine (file, line, patch->right - patch->left))
        return FALSE;
    }
  return TRUE;
}

/**
 * quo_gif_add:
 * @frame: (transfer full) (nullable): an opaque image of the same size as the first; %NULL repeats
 *   the frame before
 * @delay_cs: for how long it is shown, in hundredths of a second
 *
 * Returns: whether it was added
 */
gboolean
quo_gif_add (QuoGif *self, cairo_surface_t *frame, guint delay_cs, GError **error)
{
  g_return_val_if_fail ((frame != NULL || self->before != NULL) && delay_cs <= G_MAXUINT16, FALSE);

  cairo_surface_t *before = self->before;
  int code = E_GIF_SUCCEEDED;

  self->before = frame != NULL ? frame : cairo_surface_reference (before);
  cairo_surface_flush (self->before);
  if (before == NULL)
    self->file = EGifOpen (self, append_bytes, &code);
  if (self->file == NULL)
    return fail (self, code, error);
  g_assert (cairo_image_surface_get_format (self->before) == CAIRO_FORMAT_RGB24);
  g_assert (before == NULL
            || (cairo_image_surface_get_width (self->before) == self->file->SWidth
                && cairo_image_surface_get_height (self->before) == self->file->SHeight));

  Patch patch = find_patch (self->before, before);
  gboolean is_added = (before != NULL || put_header (self->file, frame))
                      && put_patch (self->file, &patch, delay_cs);

  g_clear_pointer (&before, cairo_surface_destroy);
  return is_added || fail (self, self->file->Error, error);
}

/* Returns the number of bytes so far. */
gsize
quo_gif_size (QuoGif *self)
{
  return self->bytes->len;
}

/* Returns the file, or NULL with @error set. @self has a frame, and can only be freed afterwards. */
GBytes *
quo_gif_finish (QuoGif *self, GError **error)
{
  g_return_val_if_fail (self->file != NULL, NULL);

  int code = E_GIF_SUCCEEDED;

  if (EGifCloseFile (g_steal_pointer (&self->file), &code) && self->bytes->len < BYTES_MAX)
    return g_byte_array_free_to_bytes (g_steal_pointer (&self->bytes));
  fail (self, code, error);
  return NULL;
}
