/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scene/typesetter-pango.h"

#include "base/language.h"
#include "scene/direction.h"

#include <math.h>
#include <string.h>

/* Any size finds the same family. */
#define SAMPLE_SIZE 128.0
/* A smooth zoom would otherwise fill the cache with sizes that no eye can tell apart. */
#define SIZES_PER_PX 4

typedef struct
{
  guint hash;
  QuoFont font;
  double size;
  char *text;
  PangoLayout *layout;
  GList link;
} CachedLayout;

struct _QuoTypesetter
{
  const char *family;
  gboolean is_english; /* the locale does not choose the fonts */
  PangoFontMap *font_map;
  PangoContext *context;
  GHashTable *layouts; /* set of CachedLayout */
  GQueue by_use;       /* of CachedLayout, the latest first */
  QuoSprites *sprites; /* NULL until one is wanted */
};

static guint
hash_layout (gconstpointer key)
{
  return ((const CachedLayout *) key)->hash;
}

static gboolean
equal_layouts (gconstpointer a, gconstpointer b)
{
  const CachedLayout *one = a, *other = b;
  return one->hash == other->hash && one->font == other->font && one->size == other->size
         && strcmp (one->text, other->text) == 0;
}

static void
free_layout (gpointer data)
{
  CachedLayout *cached = data;
  g_object_unref (cached->layout);
  g_free (cached->text);
  g_free (cached);
}

QuoTypesetter *
quo_typesetter_new (const char *family)
{
  QuoTypesetter *self = g_new0 (QuoTypesetter, 1);

  self->family = family;
  self->is_english = quo_language_is_english ();
  self->layouts = g_hash_table_new_full (hash_layout, equal_layouts, NULL, free_layout);
  g_queue_init (&self->by_use);
  return self;
}

void
quo_typesetter_free (QuoTypesetter *self)
{
  g_hash_table_unref (self->layouts);
  g_clear_pointer (&self->sprites, quo_sprites_free);
  g_clear_object (&self->context);
  g_clear_object (&self->font_map);
  g_free (self);
}

/* The fonts are loaded on first use. */
static PangoContext *
get_context (QuoTypesetter *self)
{
  if (self->context != NULL)
    return self->context;
  self->font_map = pango_cairo_font_map_new ();
  /* One px of text is one px of the scene. */
  pango_cairo_font_map_set_resolution (PANGO_CAIRO_FONT_MAP (self->font_map), 72);
  self->context = pango_font_map_create_context (self->font_map);
  if (self->is_english)
    pango_context_set_language (self->context, pango_language_from_string ("en"));
  /* Hinted advances would differ by zoom and machine, and labels would jump. */
  cairo_font_options_t *options = cairo_font_options_create ();
  cairo_font_options_set_hint_metrics (options, CAIRO_HINT_METRICS_OFF);
  cairo_font_options_set_hint_style (options, CAIRO_HINT_STYLE_NONE);
  /* A picture is scaled and shown on other screens, where subpixels become coloured fringes.
   * This mode is grey too, but cairo 1.16 lets Fontconfig override CAIRO_ANTIALIAS_GRAY. */
  cairo_font_options_set_antialias (options, CAIRO_ANTIALIAS_GOOD);
  pango_cairo_context_set_font_options (self->context, options);
  cairo_font_options_destroy (options);
  pango_context_set_round_glyph_positions (self->context, FALSE);
  return self->context;
}

static PangoFontDescription *
describe_font (QuoTypesetter *self, QuoFont font, double size)
{
  PangoFontDescription *description = pango_font_description_new ();
  g_autoptr (GString) list
    = g_string_new (font == QUO_FONT_MONO ? QUO_FONT_FAMILY_MONO : self->family);

  /* Pango's Windows backend takes a space after a comma as part of the name. */
  g_string_replace (list, ", ", ",", 0);
  pango_font_description_set_family (description, list->str);
  pango_font_description_set_absolute_size (description, size * PANGO_SCALE);
  if (quo_font_is_bold (font))
    pango_font_description_set_weight (description, PANGO_WEIGHT_BOLD);
  return description;
}

char *
quo_typesetter_find_family (QuoTypesetter *self)
{
  g_autoptr (PangoFontDescription) wanted = describe_font (self, QUO_FONT_BODY, SAMPLE_SIZE);
  g_autoptr (PangoFont) font = pango_context_load_font (get_context (self), wanted);
  g_autoptr (PangoFontDescription) found = font != NULL ? pango_font_describe (font) : NULL;

  return found != NULL ? g_strdup (pango_font_description_get_family (found)) : NULL;
}

static PangoLayout *
make_layout (QuoTypesetter *self, QuoFont font, double size, const char *text)
{
  PangoLayout *layout = pango_layout_new (get_context (self));
  g_autoptr (PangoFontDescription) description = describe_font (self, font, size);
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  g_autofree char *shown = quo_text_for_display (valid);

  pango_layout_set_font_description (layout, description);
  pango_layout_set_single_paragraph_mode (layout, TRUE);
  pango_layout_set_text (layout, shown != NULL ? shown : valid, -1);
  return layout;
}

PangoLayout *
quo_typesetter_get_layout (QuoTypesetter *self, QuoFont font, double size, const char *text)
{
  guint n_steps = (guint) MAX (round (size * SIZES_PER_PX), 1);
  CachedLayout key = {
    .hash = g_str_hash (text) ^ ((guint) font << 24) ^ (n_steps << 8),
    .font = font,
    .size = (double) n_steps / SIZES_PER_PX,
    .text = (char *) text,
  };
  CachedLayout *cached = g_hash_table_lookup (self->layouts, &key);

  if (cached != NULL)
    {
      g_queue_unlink (&self->by_use, &cached->link);
      g_queue_push_head_link (&self->by_use, &cached->link);
      return cached->layout;
    }
  if (self->by_use.length >= QUO_LAYOUTS_MAX)
    g_hash_table_remove (self->layouts, g_queue_pop_tail_link (&self->by_use)->data);
  cached = g_memdup2 (&key, sizeof key);
  cached->text = g_strdup (text);
  cached->layout = make_layout (self, font, key.size, text);
  cached->link.data = cached;
  g_hash_table_add (self->layouts, cached);
  g_queue_push_head_link (&self->by_use, &cached->link);
  return cached->layout;
}

QuoTextExtents
quo_typesetter_measure (QuoTypesetter *self, QuoFont font, double size, const char *text)
{
  PangoLayout *layout = quo_typesetter_get_layout (self, font, size, text);
  PangoRectangle logical;

  pango_layout_get_extents (layout, NULL, &logical);
  return (QuoTextExtents){ pango_units_to_double (logical.width),
                           pango_units_to_double (pango_layout_get_baseline (layout)),
                           pango_units_to_double (logical.height) };
}

gboolean
quo_typesetter_lacks_glyphs (QuoTypesetter *self, QuoFont font, double size, const char *text)
{
  return pango_layout_get_unknown_glyphs_count (quo_typesetter_get_layout (self, font, size, text))
         > 0;
}

guint
quo_typesetter_get_n_layouts (QuoTypesetter *self)
{
  return self->by_use.length;
}

QuoSprites *
quo_typesetter_get_sprites (QuoTypesetter *self)
{
  if (self->sprites == NULL)
    self->sprites = quo_sprites_new ();
  return self->sprites;
}
