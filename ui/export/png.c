/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Writes PNG files. Cairo can do that too, but tries every filter on every row, which
 * pays for photographs. Lines and text on an even ground are smaller without filters: a
 * picture of 35 million pixels takes 0.6 s instead of 2.4, and is a tenth smaller.
 *
 * Source: PNG specification, third edition
 */

#include "export/png-private.h"

#include <gio/gio.h>
#include <string.h>

/* Levels of zlib. A large picture takes less than half the time for an eighth more. */
#define SMALL_COMPRESSION 6
#define LARGE_COMPRESSION 2
#define LARGE_PIXELS      10000000.0

/* Bytes of the picture that are compressed at a time. */
#define BLOCK_SIZE (1 << 20)

/* Annex D */
static guint32
crc_of (const guint8 *bytes,
        gsize         length)
{
  guint32 table[256];
  guint32 crc = 0xffffffffu;

  for (guint32 i = 0; i < 256; i++)
    {
      table[i] = i;
      for (guint bit = 0; bit < 8; bit++)
        table[i] = (table[i] & 1) != 0 ? table[i] >> 1 ^ 0xedb88320u : table[i] >> 1;
    }
  for (gsize i = 0; i < length; i++)
    crc = table[(crc ^ bytes[i]) & 0xff] ^ crc >> 8;
  return ~crc;
}

static void
append_number (GByteArray *array,
               guint32     number)
{
  guint32 big_endian = GUINT32_TO_BE (number);
  g_byte_array_append (array, (const guint8 *) &big_endian, sizeof big_endian);
}

static void
append_chunk (GByteArray   *png,
              const char   *type,
              const guint8 *data,
              guint         length)
{
  append_number (png, length);
  guint start = png->len;
  g_byte_array_append (png, (const guint8 *) type, 4);
  if (length > 0)
    g_byte_array_append (png, data, length);
  append_number (png, crc_of (png->data + start, length + 4));
}

/* tEXt for plain ASCII, which every reader knows, else iTXt, the only one that can hold
 * other scripts. */
static void
append_text (GByteArray *png,
             const char *keyword,
             const char *text)
{
  g_autoptr (GByteArray) body = g_byte_array_new ();
  gboolean is_plain = g_str_is_ascii (text);

  g_byte_array_append (body, (const guint8 *) keyword,
                       (guint) strlen (keyword) + 1);
  if (!is_plain)
    /* Not compressed, no language, keyword not translated */
    g_byte_array_append (body, (const guint8 *) "\0\0\0\0", 4);
  g_byte_array_append (body, (const guint8 *) text, (guint) strlen (text));
  append_chunk (png, is_plain ? "tEXt" : "iTXt", body->data, body->len);
}

static void
append_header (GByteArray *png,
               int         width,
               int         height,
               gboolean    has_alpha)
{
  g_autoptr (GByteArray) header = g_byte_array_new ();

  g_byte_array_append (png, (const guint8 *) "\x89PNG\r\n\x1a\n", 8);
  append_number (header, (guint32) width);
  append_number (header, (guint32) height);
  /* 8 bits a sample, red, green, blue and perhaps alpha, the one compression, the one set of
   * filters, not interlaced */
  g_byte_array_append (header, (const guint8 *) (has_alpha ? "\x08\x06\0\0\0" : "\x08\x02\0\0\0"),
                       5);
  append_chunk (png, "IHDR", header->data, header->len);
}

/* Each row begins with its filter: none. */
static void
append_row (GByteArray    *rows,
            const guint32 *pixels,
            int            width)
{
  guint start = rows->len;
  guint8 *to;

  g_byte_array_set_size (rows, start + 1 + 3 * (guint) width);
  to = rows->data + start;
  *to++ = 0;
  for (int x = 0; x < width; x++)
    {
      *to++ = (guint8) (pixels[x] >> 16);
      *to++ = (guint8) (pixels[x] >> 8);
      *to++ = (guint8) pixels[x];
    }
}

/* Cairo multiplies colours by their alpha, and PNG does not. */
static void
append_row_with_alpha (GByteArray    *rows,
                       const guint32 *pixels,
                       int            width)
{
  guint start = rows->len;
  guint8 *to;

  g_byte_array_set_size (rows, start + 1 + 4 * (guint) width);
  to = rows->data + start;
  *to++ = 0;
  for (int x = 0; x < width; x++)
    {
      guint32 alpha = pixels[x] >> 24;

      for (int shift = 16; shift >= 0; shift -= 8)
        *to++ = alpha > 0 ? (guint8) (((pixels[x] >> shift & 0xff) * 255 + alpha / 2) / alpha) : 0;
      *to++ = (guint8) alpha;
    }
}

static gboolean
has_alpha (cairo_surface_t *surface)
{
  return cairo_image_surface_get_format (surface) == CAIRO_FORMAT_ARGB32;
}

static gboolean
append_compressed (GByteArray     *png,
                   GConverter     *compressor,
                   GByteArray     *rows,
                   gboolean        is_end)
{
  g_autofree guint8 *out = g_malloc (BLOCK_SIZE);
  gsize used = 0;
  GConverterResult result = G_CONVERTER_CONVERTED;

  while (used < rows->len || (is_end && result != G_CONVERTER_FINISHED))
    {
      gsize n_read = 0, n_written = 0;

      result = g_converter_convert (compressor, rows->data + used, rows->len - used,
                                    out, BLOCK_SIZE,
                                    is_end ? G_CONVERTER_INPUT_AT_END
                                           : G_CONVERTER_NO_FLAGS,
                                    &n_read, &n_written, NULL);
      if (result == G_CONVERTER_ERROR)
        return FALSE;
      used += n_read;
      if (n_written > 0)
        append_chunk (png, "IDAT", out, (guint) n_written);
    }
  g_byte_array_set_size (rows, 0);
  return TRUE;
}

static gboolean
append_pixels (GByteArray      *png,
               cairo_surface_t *surface)
{
  g_autoptr (GByteArray) rows = g_byte_array_new ();
  const guint8 *data = cairo_image_surface_get_data (surface);
  int width = cairo_image_surface_get_width (surface);
  int height = cairo_image_surface_get_height (surface);
  int stride = cairo_image_surface_get_stride (surface);
  gboolean is_large = (double) width * height > LARGE_PIXELS;
  g_autoptr (GConverter) compressor = G_CONVERTER (
    g_zlib_compressor_new (G_ZLIB_COMPRESSOR_FORMAT_ZLIB,
                           is_large ? LARGE_COMPRESSION : SMALL_COMPRESSION));

  for (int y = 0; y < height; y++)
    {
      const guint32 *pixels = (const guint32 *) (data + (gsize) y * (gsize) stride);

      if (has_alpha (surface))
        append_row_with_alpha (rows, pixels, width);
      else
        append_row (rows, pixels, width);
      if ((rows->len >= BLOCK_SIZE || y == height - 1)
          && !append_compressed (png, compressor, rows, y == height - 1))
        return FALSE;
    }
  return TRUE;
}

/*< private >
 * quo_png_encode:
 * @surface: an image in CAIRO_FORMAT_RGB24 or CAIRO_FORMAT_ARGB32
 * @title: what the picture shows
 *
 * Returns: (transfer full) (nullable): the surface as a PNG file with @info in it, or
 *   %NULL when there is no image
 */
GByteArray *
quo_png_encode (cairo_surface_t      *surface,
                const QuoPictureInfo *info,
                const char           *title)
{
  const struct { const char *keyword; const char *text;
  } texts[] = {
    { "Title", info->title != NULL ? info->title : title },
    { "Description", info->caption },
    { "Source", info->source },
    { "Seed", info->seed },
    { "Simulated time", info->time },
    { "Software", "Quorate" },
  };
  g_autoptr (GByteArray) png = g_byte_array_new ();

  g_return_val_if_fail (cairo_image_surface_get_format (surface)
                          == CAIRO_FORMAT_RGB24 || has_alpha (surface), NULL);

  cairo_surface_flush (surface);
  append_header (png, cairo_image_surface_get_width (surface),
                 cairo_image_surface_get_height (surface), has_alpha (surface));
  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (texts[i].text != NULL && *texts[i].text != '\0')
      append_text (png, texts[i].keyword, texts[i].text);
  if (!append_pixels (png, surface))
    return NULL;
  append_chunk (png, "IEND", NULL, 0);
  return g_steal_pointer (&png);
}

/* Returns a text chunk and IEND, which can replace the last chunk of a file. */
GBytes *
quo_png_make_ending (const char *keyword,
                     const char *text)
{
  GByteArray *ending = g_byte_array_new ();

  append_text (ending, keyword, text);
  append_chunk (ending, "IEND", NULL, 0);
  return g_byte_array_free_to_bytes (ending);
}
