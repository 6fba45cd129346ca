/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "scene/theme.h"

#include <math.h>

/* How much of the text's colour lies over what comes after the time shown. */
#define VEIL 0.08f

/* The least luminance of a fill with black text, and the least contrast of any text on a fill. */
#define BLACK_TEXT_LUMINANCE 0.25
#define FILL_CONTRAST        4.5

/* The ordinary tints, and then those of processes. */
#define N_SLOTS (QUO_N_TINTS + QUO_N_PROCESS_TINTS)

/* The few colours that a theme names; the styles are put together from them. */
typedef enum
{
  ROLE_BACKGROUND,
  ROLE_SURFACE,
  ROLE_HEAD,
  ROLE_TEXT,
  ROLE_MUTED,
  ROLE_FAINT,
  ROLE_LINE,
  ROLE_LINK,
  ROLE_OUTLINE,
  ROLE_ACCENT,
  ROLE_GOOD,
  ROLE_BAD,
  ROLE_WARN,
  ROLE_INFO,
  ROLE_PAST,
  ROLE_FUTURE,
  N_GIVEN_ROLES,
  /* Made from the ones above */
  ROLE_VEIL = N_GIVEN_ROLES,
  ROLE_SOFT,     /* a pale shade of the style's own ink */
} Role;

typedef struct
{
  QuoThemeKind kind;
  const char *name;
  gboolean is_dark;
  double softness;    /* how much of the ink is in a soft wash */
  double widen;       /* stroke widths are multiplied by this */
  double text_contrast;
  guint32 roles[N_GIVEN_ROLES];
  guint32 tints[QUO_N_TINTS];
  guint32 process_fills[QUO_N_PROCESS_TINTS];
  guint32 process_outlines[QUO_N_PROCESS_TINTS];
} ThemeData;

struct _QuoTheme
{
  const ThemeData *data;
  QuoStyleRule rules[QUO_N_STYLES];
  QuoColor tints[N_SLOTS];
  QuoColor style_texts[QUO_N_STYLES];
  QuoColor tint_texts[N_SLOTS];
};

/* The tints are orange, blue, purple, green, brown, teal, magenta, indigo, olive and sky blue.
 * Any two differ for normal, red-blind, green-blind and blue-blind eyes, each stands out from the
 * background, and none resembles the red of a wrong result. tests/ui/scene/test-theme.c computes
 * all three properties.
 *
 * Processes are orange, blue, green, purple, yellow, sky blue, brown and grey. Their fills differ
 * for all four kinds of eyes, but their outlines, which must stand out, only for normal ones. */
static const ThemeData theme_data[QUO_N_THEMES] = {
  {
    .kind = QUO_THEME_LIGHT,
    .name = "light",
    .softness = 0.13,
    .widen = 1,
    .text_contrast = 4.5,
    .roles = {
      [ROLE_BACKGROUND] = 0xf6f7f9, [ROLE_SURFACE] = 0xffffff,
      [ROLE_HEAD] = 0xeceef1, [ROLE_TEXT] = 0x1d2229,
      [ROLE_MUTED] = 0x68707d, [ROLE_FAINT] = 0xe6e8ec,
      [ROLE_LINE] = 0xc9ced6, [ROLE_LINK] = 0x808792, [ROLE_OUTLINE] = 0x6b7481,
      [ROLE_ACCENT] = 0x1f86c9, [ROLE_GOOD] = 0x00814f,
      [ROLE_BAD] = 0xa81e00, [ROLE_WARN] = 0xb27100,
      [ROLE_INFO] = 0x0072b2, [ROLE_PAST] = 0x0c64ad,
      [ROLE_FUTURE] = 0xc2187f,
    },
    .tints = { 0xd7700a, 0x0c64ad, 0x9d76ad, 0x009044, 0x4b390d,
               0x005445, 0x97007d, 0x3b2b9d, 0x586400, 0x0084ff },
    .process_fills
    = { 0xf08c1a, 0x0c64ad, 0x90d478, 0x861a72, 0xffe66d, 0x56b4e9, 0x5a3a14, 0xb8bcc4 },
    .process_outlines
    = { 0xc9690a, 0x0b4f96, 0x1b7f3b, 0x701560, 0x94840a, 0x1f8fc4, 0x462c0e, 0x727882 },
  },
  {
    .kind = QUO_THEME_DARK,
    .name = "dark",
    .is_dark = TRUE,
    .softness = 0.16,
    .widen = 1,
    .text_contrast = 4.5,
    .roles = {
      [ROLE_BACKGROUND] = 0x1d2026, [ROLE_SURFACE] = 0x24282f,
      [ROLE_HEAD] = 0x2b2f38, [ROLE_TEXT] = 0xe8ebef,
      [ROLE_MUTED] = 0xa2abb8, [ROLE_FAINT] = 0x2b3038,
      [ROLE_LINE] = 0x4a515c, [ROLE_LINK] = 0x7c8593, [ROLE_OUTLINE] = 0x98a1ae,
      [ROLE_ACCENT] = 0x7cc6f2, [ROLE_GOOD] = 0x3cc896,
      [ROLE_BAD] = 0xf4793f, [ROLE_WARN] = 0xf6c343,
      [ROLE_INFO] = 0x5cb3ea, [ROLE_PAST] = 0x5cb3ea,
      [ROLE_FUTURE] = 0xff7fc8,
    },
    .tints = { 0xffb136, 0x4c9afe, 0xc894d0, 0x4cdf7a, 0x9c8450,
               0x018f88, 0xcb4fc4, 0x736dff, 0xe8fa6c, 0x96eaff },
    .process_fills
    = { 0xffa033, 0x3579d8, 0x3fbf6a, 0x9c2c88, 0xfbf58a, 0x92ddff, 0x80541c, 0xa4a9b2 },
    .process_outlines
    = { 0xffa033, 0x5f97f5, 0x4cdf7a, 0xd873c6, 0xfbf58a, 0x8fe6ff, 0xb58c58, 0xb8bcc4 },
  },
  {
    .kind = QUO_THEME_HIGH_CONTRAST,
    .name = "high-contrast",
    .softness = 0.1,
    .widen = 1.4,
    .text_contrast = 7,
    .roles = {
      [ROLE_BACKGROUND] = 0xffffff, [ROLE_SURFACE] = 0xffffff,
      [ROLE_HEAD] = 0xf0f0f0, [ROLE_TEXT] = 0x000000,
      [ROLE_MUTED] = 0x3a3a3a, [ROLE_FAINT] = 0xc8c8c8,
      [ROLE_LINE] = 0x707070, [ROLE_LINK] = 0x505050, [ROLE_OUTLINE] = 0x000000,
      [ROLE_ACCENT] = 0x004c99, [ROLE_GOOD] = 0x005c30,
      [ROLE_BAD] = 0x700000, [ROLE_WARN] = 0x6b5200,
      [ROLE_INFO] = 0x004c99, [ROLE_PAST] = 0x004c99,
      [ROLE_FUTURE] = 0x8f005a,
    },
    .tints = { 0x7f4d03, 0x0004fc, 0x7624ce, 0x046634, 0x1c1300,
               0x053e46, 0x8c1778, 0x06007b, 0x2f3a00, 0x114da6 },
    .process_fills
    = { 0xf08c19, 0x0a57aa, 0x22ac56, 0x841870, 0xffe66d, 0x66c4fb, 0x5a3a14, 0xb8bcc4 },
    .process_outlines
    = { 0x953e00, 0x0a4c95, 0x006725, 0x701560, 0x615a00, 0x0d5d89, 0x462c0e, 0x525962 },
  },
  {
    .kind = QUO_THEME_HIGH_CONTRAST_DARK,
    .name = "high-contrast-dark",
    .is_dark = TRUE,
    .softness = 0.2,
    .widen = 1.4,
    .text_contrast = 7,
    .roles = {
      [ROLE_BACKGROUND] = 0x000000, [ROLE_SURFACE] = 0x000000,
      [ROLE_HEAD] = 0x1c1c1c, [ROLE_TEXT] = 0xffffff,
      [ROLE_MUTED] = 0xd0d0d0, [ROLE_FAINT] = 0x444444,
      [ROLE_LINE] = 0x9a9a9a, [ROLE_LINK] = 0xa8a8a8, [ROLE_OUTLINE] = 0xffffff,
      [ROLE_ACCENT] = 0x8fd0ff, [ROLE_GOOD] = 0x50f0a0,
      [ROLE_BAD] = 0xff9060, [ROLE_WARN] = 0xffd060,
      [ROLE_INFO] = 0x8fd0ff, [ROLE_PAST] = 0x8fd0ff,
      [ROLE_FUTURE] = 0xff9ad8,
    },
    .tints = { 0xf0a003, 0x6995ff, 0xb583c9, 0x3bf17f, 0xbf9b50,
               0x10c1ba, 0xfe39f3, 0xb4c0ff, 0xdcff31, 0x98edff },
    .process_fills
    = { 0xffa033, 0x5c94f9, 0x40bf6a, 0x972684, 0xfbf58a, 0x8fdcff, 0x795017, 0xa4a9b2 },
    .process_outlines
    = { 0xffa033, 0x5f97f5, 0x4cdf7a, 0xd873c6, 0xfbf58a, 0x8fe6ff, 0xb98e5a, 0xb8bcc4 },
  },
};

static const struct
{
  Role ink;
  Role wash;
  float width;
  QuoDash dash;
} style_data[QUO_N_STYLES] = {
  [QUO_STYLE_BACKGROUND] = { ROLE_TEXT, ROLE_BACKGROUND, 1, QUO_DASH_SOLID },
  [QUO_STYLE_PANEL] = { ROLE_LINE, ROLE_SURFACE, 1, QUO_DASH_SOLID },
  [QUO_STYLE_HEAD] = { ROLE_LINE, ROLE_HEAD, 1, QUO_DASH_SOLID },
  [QUO_STYLE_GRID] = { ROLE_FAINT, ROLE_FAINT, 1, QUO_DASH_SOLID },
  [QUO_STYLE_AXIS] = { ROLE_LINE, ROLE_SURFACE, 1, QUO_DASH_SOLID },
  [QUO_STYLE_TEXT] = { ROLE_TEXT, ROLE_SURFACE, 1, QUO_DASH_SOLID },
  [QUO_STYLE_TEXT_MUTED] = { ROLE_MUTED, ROLE_SURFACE, 1, QUO_DASH_SOLID },
  [QUO_STYLE_TEXT_STRONG] = { ROLE_TEXT, ROLE_SURFACE, 1, QUO_DASH_SOLID },
  [QUO_STYLE_LIFELINE] = { ROLE_LINK, ROLE_SURFACE, 1.5, QUO_DASH_SOLID },
  [QUO_STYLE_STRIP] = { ROLE_OUTLINE, ROLE_SOFT, 1, QUO_DASH_SOLID },
  [QUO_STYLE_LINK] = { ROLE_LINK, ROLE_SURFACE, 1, QUO_DASH_SOLID },
  [QUO_STYLE_LINK_CUT] = { ROLE_WARN, ROLE_SURFACE, 1.4, QUO_DASH_DASHED },
  [QUO_STYLE_CLIENT] = { ROLE_OUTLINE, ROLE_SURFACE, 1, QUO_DASH_SOLID },
  [QUO_STYLE_NODE] = { ROLE_OUTLINE, ROLE_SURFACE, 2, QUO_DASH_SOLID },
  [QUO_STYLE_NODE_RING] = { ROLE_OUTLINE, ROLE_SURFACE, 4, QUO_DASH_SOLID },
  [QUO_STYLE_NODE_DOWN] = { ROLE_MUTED, ROLE_HEAD, 1.6, QUO_DASH_DASHED },
  [QUO_STYLE_NODE_PAUSED] = { ROLE_WARN, ROLE_SURFACE, 2, QUO_DASH_DOTTED },
  [QUO_STYLE_MESSAGE] = { ROLE_OUTLINE, ROLE_SURFACE, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_MESSAGE_REPLY] = { ROLE_OUTLINE, ROLE_SURFACE, 1.4,
                                QUO_DASH_DASHED },
  [QUO_STYLE_MESSAGE_LOST] = { ROLE_BAD, ROLE_SURFACE, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_EVENT] = { ROLE_OUTLINE, ROLE_SURFACE, 1.6, QUO_DASH_SOLID },
  [QUO_STYLE_STATE] = { ROLE_OUTLINE, ROLE_SURFACE, 1.6, QUO_DASH_SOLID },
  [QUO_STYLE_TRANSITION] = { ROLE_OUTLINE, ROLE_SURFACE, 1.2, QUO_DASH_SOLID },
  [QUO_STYLE_TRANSITION_LIT] = { ROLE_ACCENT, ROLE_SOFT, 2.4, QUO_DASH_SOLID },
  [QUO_STYLE_NOTE] = { ROLE_WARN, ROLE_SOFT, 1, QUO_DASH_SOLID },
  [QUO_STYLE_SELECTION] = { ROLE_ACCENT, ROLE_SOFT, 2, QUO_DASH_SOLID },
  [QUO_STYLE_PAST] = { ROLE_PAST, ROLE_SOFT, 2, QUO_DASH_SOLID },
  [QUO_STYLE_FUTURE] = { ROLE_FUTURE, ROLE_SOFT, 2, QUO_DASH_SOLID },
  [QUO_STYLE_CONCURRENT] = { ROLE_MUTED, ROLE_SURFACE, 1.4, QUO_DASH_DOTTED },
  [QUO_STYLE_TIME_LINE] = { ROLE_ACCENT, ROLE_SOFT, 2, QUO_DASH_SOLID },
  [QUO_STYLE_VEIL] = { ROLE_VEIL, ROLE_VEIL, 1, QUO_DASH_SOLID },
  [QUO_STYLE_CURVE] = { ROLE_INFO, ROLE_SOFT, 2, QUO_DASH_SOLID },
  [QUO_STYLE_CURVE_THEORY] = { ROLE_MUTED, ROLE_SOFT, 1.6, QUO_DASH_DASHED },
  [QUO_STYLE_GOOD] = { ROLE_GOOD, ROLE_SOFT, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_BAD] = { ROLE_BAD, ROLE_SOFT, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_WARN] = { ROLE_WARN, ROLE_SOFT, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_INFO] = { ROLE_INFO, ROLE_SOFT, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_ACCENT] = { ROLE_ACCENT, ROLE_SOFT, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_INVERSE] = { ROLE_SURFACE, ROLE_TEXT, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_SOLID] = { ROLE_MUTED, ROLE_SOFT, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_ROUND] = { ROLE_MUTED, ROLE_SURFACE, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_VALUE] = { ROLE_MUTED, ROLE_SURFACE, 1.4, QUO_DASH_SOLID },
  [QUO_STYLE_PROCESS] = { ROLE_OUTLINE, ROLE_SURFACE, 1, QUO_DASH_SOLID },
};

static QuoColor
color_from_rgb (guint32 rgb)
{
  return (QuoColor) { (rgb >> 16 & 255) / 255.0f, (rgb >> 8 & 255) / 255.0f,
                      (rgb & 255) / 255.0f, 1 };
}

static QuoColor
mix (QuoColor one,
     QuoColor other,
     double   part_of_one)
{
  float a = (float) part_of_one, b = 1 - a;
  return (QuoColor) { one.red * a + other.red * b,
                     one.green * a + other.green * b,
                     one.blue * a + other.blue * b, 1 };
}

static double
luminance (QuoColor color)
{
  const float channels[3] = { color.red, color.green, color.blue };
  double linear[3];
  for (guint i = 0; i < 3; i++)
    linear[i] = channels[i] <= 0.04045
                  ? channels[i] / 12.92
                  : pow ((channels[i] + 0.055) / 1.055, 2.4);
  return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2];
}

/**
 * quo_color_get_contrast:
 *
 * Returns: the contrast ratio of two opaque colours, 1 to 21
 *
 * Source: Web Content Accessibility Guidelines 2.1, "contrast ratio"
 */
double
quo_color_get_contrast (QuoColor one,
                        QuoColor other)
{
  double a = luminance (one), b = luminance (other);
  return (MAX (a, b) + 0.05) / (MIN (a, b) + 0.05);
}

/* Mixes an ink with the text colour until it has enough contrast on every background. */
static QuoColor
make_readable (const QuoTheme *self,
               QuoColor        ink)
{
  const guint32 *roles = self->data->roles;
  QuoColor text = color_from_rgb (roles[ROLE_TEXT]);
  QuoColor surface = color_from_rgb (roles[ROLE_SURFACE]);
  const QuoColor behind[] = {
    mix (ink, surface, self->data->softness),
    color_from_rgb (roles[ROLE_HEAD]),
    color_from_rgb (roles[ROLE_BACKGROUND]), surface,
  };

  for (double part = 1; part > 0; part -= 0.02)
    {
      QuoColor color = mix (ink, text, part);
      gboolean is_readable = TRUE;
      for (guint i = 0; i < G_N_ELEMENTS (behind) && is_readable; i++)
        if (quo_color_get_contrast (color, behind[i]) < self->data->text_contrast
            || quo_color_get_contrast (mix (text, color, VEIL), mix (text, behind[i], VEIL))
                 < self->data->text_contrast)
          is_readable = FALSE;
      if (is_readable)
        return color;
    }
  return text;
}

static QuoColor
resolve_role (const QuoTheme *self,
              Role            role,
              QuoColor        ink)
{
  QuoColor veil = color_from_rgb (self->data->roles[ROLE_TEXT]);
  if (role < N_GIVEN_ROLES)
    return color_from_rgb (self->data->roles[role]);
  if (role == ROLE_SOFT)
    return mix (ink, color_from_rgb (self->data->roles[ROLE_SURFACE]),
                self->data->softness);
  /* The veil is faint, so that text under it can still be read. */
  veil.alpha = VEIL;
  return veil;
}

static void
build_theme (QuoTheme        *self,
             const ThemeData *data)
{
  self->data = data;
  for (guint i = 0; i < QUO_N_STYLES; i++)
    {
      QuoColor none = { 0 };
      QuoColor ink = resolve_role (self, style_data[i].ink, none);
      self->rules[i] = (QuoStyleRule) {
        .ink = ink,
        .wash = resolve_role (self, style_data[i].wash, ink),
        .width = style_data[i].width * (float) data->widen,
        .dash = style_data[i].dash,
      };
      /* Labels of grey lines have the colour of plain text. */
      self->style_texts[i] = i == QUO_STYLE_INVERSE ? ink
                             : style_data[i].ink == ROLE_LINE
                                 || style_data[i].ink == ROLE_LINK
                                 || style_data[i].ink == ROLE_FAINT
                                 || style_data[i].ink == ROLE_OUTLINE
                               ? color_from_rgb (data->roles[ROLE_TEXT])
                               : make_readable (self, ink);
    }
  for (guint i = 0; i < N_SLOTS; i++)
    {
      self->tints[i] = color_from_rgb (i < QUO_N_TINTS ? data->tints[i]
                                                       : data->process_outlines[i - QUO_N_TINTS]);
      self->tint_texts[i] = make_readable (self, self->tints[i]);
    }
}

/**
 * quo_theme_get:
 *
 * Returns: (transfer none): the theme, which is never freed
 */
const QuoTheme *
quo_theme_get (QuoThemeKind kind)
{
  static QuoTheme themes[QUO_N_THEMES];
  static gsize built[QUO_N_THEMES];

  g_return_val_if_fail (kind < QUO_N_THEMES, NULL);

  if (g_once_init_enter (&built[kind]))
    {
      build_theme (&themes[kind], &theme_data[kind]);
      g_once_init_leave (&built[kind], 1);
    }
  return &themes[kind];
}

/**
 * quo_theme_kind_by_name:
 * @name: "light", "dark", "high-contrast" or "high-contrast-dark"
 * @ret_kind: (out): the theme of that name
 *
 * Returns: whether there is one
 */
gboolean
quo_theme_kind_by_name (const char   *name,
                        QuoThemeKind *ret_kind)
{
  g_return_val_if_fail (name != NULL && ret_kind != NULL, FALSE);

  for (guint i = 0; i < QUO_N_THEMES; i++)
    if (g_str_equal (theme_data[i].name, name))
      {
        *ret_kind = theme_data[i].kind;
        return TRUE;
      }
  return FALSE;
}

/**
 * quo_theme_kind_to_name:
 *
 * Returns: (transfer none): what quo_theme_kind_by_name() finds it by
 */
const char *
quo_theme_kind_to_name (QuoThemeKind kind)
{
  g_return_val_if_fail (kind < QUO_N_THEMES, NULL);

  return theme_data[kind].name;
}

/**
 * quo_theme_is_dark:
 *
 * Returns: whether text is light on dark
 */
gboolean
quo_theme_is_dark (const QuoTheme *self)
{
  g_return_val_if_fail (self != NULL, FALSE);

  return self->data->is_dark;
}

/**
 * quo_theme_get_rule:
 *
 * Returns: (transfer none): how things of this style look without a tint
 */
const QuoStyleRule *
quo_theme_get_rule (const QuoTheme *self,
                    QuoStyle        style)
{
  g_return_val_if_fail (self != NULL && style < QUO_N_STYLES, NULL);

  return &self->rules[style];
}

static guint
find_slot (guint tint)
{
  return quo_tint_is_of_process (tint) ? QUO_N_TINTS + tint - QUO_FIRST_PROCESS_TINT
                                       : (tint - 1) % QUO_N_TINTS;
}

/* Black text on a medium colour is hard to read, even where its contrast ratio is the higher one. */
static QuoColor
get_text_on (QuoColor fill)
{
  return color_from_rgb (luminance (fill) >= BLACK_TEXT_LUMINANCE ? 0x000000 : 0xffffff);
}

/* Darkens a medium colour until its white text has enough contrast. */
static QuoColor
make_fill (QuoColor color)
{
  while (quo_color_get_contrast (color, get_text_on (color)) < FILL_CONTRAST)
    color = mix (color, color_from_rgb (0x000000), 0.99);
  return color;
}

static QuoColor
get_process_fill (const QuoTheme *self,
                  guint           tint)
{
  return make_fill (color_from_rgb (self->data->process_fills[tint - QUO_FIRST_PROCESS_TINT]));
}

/**
 * quo_theme_get_tint:
 * @tint: 1 or more; past QUO_N_TINTS it wraps around
 *
 * Returns: the colour, at least 3:1 against the background, 7:1 in high contrast
 */
QuoColor
quo_theme_get_tint (const QuoTheme *self,
                    guint           tint)
{
  QuoColor none = { 0 };
  g_return_val_if_fail (self != NULL && tint > 0, none);

  return self->tints[find_slot (tint)];
}

/* Lightness changes in one direction only, so that the order of rounds needs no hue. */
static QuoColor
get_shade (const QuoTheme *self,
           guint           shade)
{
  static const guint32 ramps[2][2][3] = {
    { { 0x123f69, 0x0c64ad, 0x6f5fa8 }, { 0xb884ab, 0xe8944a, 0xf7cf8f } },
    { { 0xcfeaff, 0x7cbcf5, 0xa896dd }, { 0x8f5a96, 0xa3502c, 0x74480f } },
  };
  const guint half = QUO_N_SHADES / 2, at = (shade - 1) % QUO_N_SHADES;
  const guint32 *stops = ramps[self->data->is_dark ? 1 : 0][at / half];
  double place = 2.0 * (at % half) / (half - 1);
  guint stop = place < 1 ? 0 : 1;

  return mix (color_from_rgb (stops[stop + 1]), color_from_rgb (stops[stop]), place - stop);
}

/**
 * quo_theme_get_ink:
 * @tint: 0 for the style's own colour
 *
 * Returns: the colour of lines and outlines
 */
QuoColor
quo_theme_get_ink (const QuoTheme *self,
                   QuoStyle        style,
                   guint           tint)
{
  QuoColor none = { 0 };
  g_return_val_if_fail (self != NULL && style < QUO_N_STYLES, none);

  if (tint != 0 && style == QUO_STYLE_ROUND)
    return get_shade (self, tint);
  if (tint != 0 && style == QUO_STYLE_SOLID)
    return self->tint_texts[find_slot (tint)];
  if (tint != 0 && style == QUO_STYLE_VALUE)
    return make_fill (quo_theme_get_tint (self, tint));

  return tint != 0 ? quo_theme_get_tint (self, tint) : self->rules[style].ink;
}

/**
 * quo_theme_get_text:
 * @tint: 0 for the style's own colour
 *
 * Returns: the colour of texts: the ink, where need be brought towards the colour of
 *   plain text until it is at least 4.5:1 (7:1 in high contrast) on all that texts
 *   stand on
 */
QuoColor
quo_theme_get_text (const QuoTheme *self,
                    QuoStyle        style,
                    guint           tint)
{
  QuoColor none = { 0 };
  g_return_val_if_fail (self != NULL && style < QUO_N_STYLES, none);

  if (tint != 0 && style == QUO_STYLE_VALUE)
    return get_text_on (quo_theme_get_tint (self, tint));
  if (style == QUO_STYLE_PROCESS && quo_tint_is_of_process (tint))
    return get_text_on (get_process_fill (self, tint));

  return tint != 0 ? self->tint_texts[find_slot (tint)]
                   : self->style_texts[style];
}

/**
 * quo_theme_get_soft:
 * @tint: 0 for the style's own colour
 *
 * Returns: a pale shade of the ink, to stand behind texts
 */
QuoColor
quo_theme_get_soft (const QuoTheme *self,
                    QuoStyle        style,
                    guint           tint)
{
  QuoColor none = { 0 };
  g_return_val_if_fail (self != NULL && style < QUO_N_STYLES, none);

  if (style == QUO_STYLE_PROCESS && quo_tint_is_of_process (tint))
    return get_process_fill (self, tint);
  return mix (tint != 0 ? quo_theme_get_tint (self, tint) : self->rules[style].ink,
              color_from_rgb (self->data->roles[ROLE_SURFACE]),
              self->data->softness);
}
