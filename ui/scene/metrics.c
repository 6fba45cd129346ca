/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "scene/direction.h"
#include "scene/metrics-private.h"
#include "scene/metrics-standard.h"

#include <math.h>
#include <string.h>

/* Advances are taken at this size and scaled: without hinting they are linear. */
#define REFERENCE_SIZE 128.0

struct _QuoMetrics
{
  gatomicrefcount  ref_count;
  char            *family;
  QuoTypesetter   *typesetter;
  float            ascent[QUO_N_FONTS];     /* in sizes; 0: not asked for yet */
  float            height[QUO_N_FONTS];
  float            ascii[QUO_N_FONTS][128]; /* advances in sizes; 0: not asked for yet */
  GHashTable      *advances[QUO_N_FONTS];   /* gunichar to float in a pointer */
};

static const double font_sizes[QUO_N_FONTS] = {
  [QUO_FONT_BODY] = 13,         [QUO_FONT_SMALL] = 11, [QUO_FONT_STRONG] = 13,
  [QUO_FONT_SMALL_STRONG] = 11, [QUO_FONT_MONO] = 12,  [QUO_FONT_TITLE] = 16,
};

/* The metrics of DejaVu Sans, in the font's own units. */
#define STANDARD_EM     2048.0
#define STANDARD_ASCENT 1901
#define STANDARD_HEIGHT 2384

/* From the space to the tilde, regular and bold. */
static const guint16 standard_advances[2][95] = {
  {
    651, 821, 942, 1716, 1303, 1946, 1597, 563, 799, 799, 1024, 1716, 651, 739, 651, 690, 1303,
    1303, 1303, 1303, 1303, 1303, 1303, 1303, 1303, 1303, 690, 690, 1716, 1716, 1716, 1087, 2048,
    1401, 1405, 1430, 1577, 1294, 1178, 1587, 1540, 604, 604, 1343, 1141, 1767, 1532, 1612, 1235,
    1612, 1423, 1300, 1251, 1499, 1401, 2025, 1403, 1251, 1403, 799, 690, 799, 1716, 1024, 1024,
    1255, 1300, 1126, 1300, 1260, 721, 1300, 1298, 569, 569, 1186, 569, 1995, 1298, 1253, 1300,
    1300, 842, 1067, 803, 1298, 1212, 1675, 1212, 1212, 1075, 1303, 690, 1303, 1716,
  },
  {
    713, 934, 1067, 1716, 1425, 2052, 1786, 627, 936, 936, 1071, 1716, 778, 850, 778, 748, 1425,
    1425, 1425, 1425, 1425, 1425, 1425, 1425, 1425, 1425, 819, 819, 1716, 1716, 1716, 1188, 2048,
    1585, 1561, 1503, 1700, 1399, 1399, 1681, 1714, 762, 762, 1587, 1305, 2038, 1714, 1741, 1501,
    1741, 1577, 1475, 1397, 1663, 1585, 2259, 1579, 1483, 1485, 936, 748, 936, 1716, 1024, 1024,
    1382, 1466, 1214, 1466, 1389, 891, 1466, 1458, 702, 702, 1362, 702, 2134, 1458, 1407, 1466,
    1466, 1010, 1219, 979, 1458, 1335, 1892, 1321, 1335, 1192, 1458, 748, 1458, 1716,
  },
};

/**
 * quo_metrics_new:
 * @family: (nullable): font families to try in order, or %NULL for the usual ones
 *
 * Measures and lays out texts, without a display, and remembers what it did. It
 * belongs to one thread at a time: a thread that draws has its own.
 *
 * Returns: (transfer full): the metrics
 */
QuoMetrics *
quo_metrics_new (const char *family)
{
  QuoMetrics *self = g_new0 (QuoMetrics, 1);
  g_atomic_ref_count_init (&self->ref_count);
  self->family = g_strdup (family != NULL ? family : QUO_FONT_FAMILY);
  self->typesetter = quo_typesetter_new (self->family);
  return self;
}

/**
 * quo_metrics_assume_standard_font:
 *
 * Measures ASCII text as DejaVu Sans, the first of the usual families, without asking which fonts
 * are installed. This suits SVG, which another program displays, and saves loading the fonts.
 */
void
quo_metrics_assume_standard_font (QuoMetrics *self)
{
  g_return_if_fail (self != NULL);

  for (guint font = 0; font < QUO_N_FONTS; font++)
    {
      if (font == QUO_FONT_MONO)
        continue;
      self->ascent[font] = STANDARD_ASCENT / STANDARD_EM;
      self->height[font] = STANDARD_HEIGHT / STANDARD_EM;
      for (guint i = 0; i < G_N_ELEMENTS (standard_advances[0]); i++)
        self->ascii[font][' ' + i] = (float) (standard_advances[quo_font_is_bold (font)][i]
                                              / STANDARD_EM);
    }
}

/**
 * quo_metrics_ref:
 *
 * Returns: (transfer full): @self
 */
QuoMetrics *
quo_metrics_ref (QuoMetrics *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_atomic_ref_count_inc (&self->ref_count);
  return self;
}

/**
 * quo_metrics_unref:
 *
 * Frees the metrics when this was the last reference.
 */
void
quo_metrics_unref (QuoMetrics *self)
{
  g_return_if_fail (self != NULL);

  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;
  quo_typesetter_free (self->typesetter);
  for (guint i = 0; i < QUO_N_FONTS; i++)
    g_clear_pointer (&self->advances[i], g_hash_table_unref);
  g_free (self->family);
  g_free (self);
}

/* Returns the font families that are tried in order, separated by commas. */
const char *
quo_metrics_get_family (QuoMetrics *self)
{
  return self->family;
}

QuoTypesetter *
quo_metrics_get_typesetter (QuoMetrics *self)
{
  return self->typesetter;
}

/**
 * quo_metrics_get_size:
 *
 * Returns: the font's own size in px
 */
double
quo_metrics_get_size (QuoMetrics *self,
                      QuoFont     font)
{
  g_return_val_if_fail (self != NULL && font < QUO_N_FONTS, 0);

  return font_sizes[font];
}

static double
effective_size (QuoMetrics *self,
                QuoFont     font,
                double      size)
{
  return size > 0 ? size : quo_metrics_get_size (self, font);
}

/* The requested family may be an alias such as "Sans", or not be installed. Returns the family that
 * is really used, or NULL for the usual one. */
char *
quo_metrics_dup_custom_family (QuoMetrics *self)
{
  g_autofree char *family = g_str_equal (self->family, QUO_FONT_FAMILY)
                              ? NULL
                              : quo_typesetter_find_family (self->typesetter);

  return g_strcmp0 (family, "DejaVu Sans") != 0 ? g_steal_pointer (&family) : NULL;
}

static void
measure_font (QuoMetrics *self,
              QuoFont     font)
{
  if (self->height[font] > 0)
    return;

  /* All lines of a font get the height of plain Latin text, whatever they contain. */
  QuoTextExtents extents = quo_typesetter_measure (self->typesetter, font, REFERENCE_SIZE, "Ag");
  self->ascent[font] = (float) (extents.ascent / REFERENCE_SIZE);
  self->height[font] = (float) (extents.height / REFERENCE_SIZE);
}

/**
 * quo_metrics_get_ascent:
 * @size: in px; 0 for the font's own
 *
 * Returns: from the top of a line to its baseline in px
 */
double
quo_metrics_get_ascent (QuoMetrics *self,
                        QuoFont     font,
                        double      size)
{
  g_return_val_if_fail (self != NULL && font < QUO_N_FONTS, 0);

  measure_font (self, font);
  return self->ascent[font] * effective_size (self, font, size);
}

/**
 * quo_metrics_get_height:
 * @size: in px; 0 for the font's own
 *
 * Returns: the height of a line in px
 */
double
quo_metrics_get_height (QuoMetrics *self,
                        QuoFont     font,
                        double      size)
{
  g_return_val_if_fail (self != NULL && font < QUO_N_FONTS, 0);

  measure_font (self, font);
  return self->height[font] * effective_size (self, font, size);
}

/* Characters that stand beside each other unchanged, so that a text's width is the
 * sum of its characters', kerning aside: Latin, Greek, Cyrillic, punctuation, arrows,
 * mathematical and box signs. */
static gboolean
is_simple (gunichar c)
{
  if (c < 0x300)
    return c >= 0x20 && c != 0x7f && c != 0xad;
  return (c >= 0x370 && c < 0x483) || (c >= 0x48a && c < 0x530)
         || (c >= 0x2010 && c < 0x2028) || (c >= 0x2030 && c < 0x2060)
         || (c >= 0x2070 && c < 0x20d0) || (c >= 0x2100 && c < 0x27c0);
}

static float
measure_character (QuoMetrics *self,
                   QuoFont     font,
                   gunichar    c)
{
  char text[7] = { 0 };
  g_unichar_to_utf8 (c, text);
  return (float) (quo_typesetter_measure (self->typesetter, font, REFERENCE_SIZE, text).width
                  / REFERENCE_SIZE);
}

static float
advance_of (QuoMetrics *self,
            QuoFont     font,
            gunichar    c)
{
  if (c < 128)
    {
      if (self->ascii[font][c] == 0)
        self->ascii[font][c] = measure_character (self, font, c);
      return self->ascii[font][c];
    }

  if (self->advances[font] == NULL)
    self->advances[font] = g_hash_table_new (NULL, NULL);
  gpointer found;
  float advance;
  if (g_hash_table_lookup_extended (self->advances[font], GUINT_TO_POINTER (c),
                                    NULL, &found))
    {
      guint bits = GPOINTER_TO_UINT (found);
      memcpy (&advance, &bits, sizeof advance);
      return advance;
    }
  advance = measure_character (self, font, c);
  guint bits;
  memcpy (&bits, &advance, sizeof bits);
  g_hash_table_insert (self->advances[font], GUINT_TO_POINTER (c),
                       GUINT_TO_POINTER (bits));
  return advance;
}

/**
 * quo_metrics_get_width:
 * @size: in px; 0 for the font's own
 * @text: one line of UTF-8
 *
 * Returns: the width in px. In scripts whose letters do not join it is the sum of the
 *   letters' widths, which is quick and at most a pixel or two off for kerning; others
 *   are laid out.
 */
double
quo_metrics_get_width (QuoMetrics *self,
                       QuoFont     font,
                       double      size,
                       const char *text)
{
  g_return_val_if_fail (self != NULL && font < QUO_N_FONTS && text != NULL, 0);

  size = effective_size (self, font, size);
  double sum = 0;
  for (const char *c = text; *c != '\0';)
    {
      if ((guchar) *c < 128 && self->ascii[font][(guchar) *c] > 0)
        {
          sum += self->ascii[font][(guchar) *c++];
          continue;
        }
      /* Bytes that are no UTF-8 count as not simple: they are replaced when laid out. */
      gunichar character = (guchar) *c;
      if (character >= 128)
        character = g_utf8_get_char_validated (c, -1);
      if (!is_simple (character))
        return quo_typesetter_measure (self->typesetter, font, size, text).width;
      c = g_utf8_next_char (c);
      sum += advance_of (self, font, character);
    }
  return sum * size;
}

/**
 * quo_metrics_fit:
 * @size: in px; 0 for the font's own
 * @width: in px
 *
 * Shortens a text that is too wide and ends it with an ellipsis.
 *
 * Returns: (transfer full): as much of @text as fits, the empty string when not even
 *   one character and the ellipsis do
 */
char *
quo_metrics_fit (QuoMetrics *self,
                 QuoFont     font,
                 double      size,
                 const char *text,
                 double      width)
{
  g_return_val_if_fail (self != NULL && font < QUO_N_FONTS && text != NULL,
                        NULL);

  if (quo_metrics_get_width (self, font, size, text) <= width)
    return g_strdup (text);

  double room = width - quo_metrics_get_width (self, font, size, "…");
  glong low = 0, high = g_utf8_strlen (text, -1);
  while (low < high)
    {
      glong middle = (low + high + 1) / 2;
      g_autofree char *start = g_utf8_substring (text, 0, middle);
      if (quo_metrics_get_width (self, font, size, start) <= room)
        low = middle;
      else
        high = middle - 1;
    }
  if (low == 0)
    return g_strdup ("");
  /* A part of a number would read as another number, so all of it goes. */
  const char *cut = g_utf8_offset_to_pointer (text, low), *number = cut;
  while (g_ascii_isdigit (*cut) && number > text && g_ascii_isdigit (number[-1]))
    number--;
  g_autofree char *start = g_strndup (text, (gsize) ((number > text ? number : cut) - text));
  return quo_text_keep_direction (g_strconcat (g_strchomp (start), "…", NULL), text);
}
