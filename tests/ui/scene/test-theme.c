/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "scene/theme.h"

typedef struct
{
  double v[3];
} Triple;

static double
linear (double channel)
{
  return channel <= 0.04045 ? channel / 12.92
                            : pow ((channel + 0.055) / 1.055, 2.4);
}

static Triple
linear_rgb (QuoColor color)
{
  return (Triple) { { linear (color.red), linear (color.green),
                     linear (color.blue) } };
}

/* WCAG 2.1 */
static double
contrast (QuoColor one,
          QuoColor other)
{
  Triple a = linear_rgb (one), b = linear_rgb (other);
  double la = 0.2126 * a.v[0] + 0.7152 * a.v[1] + 0.0722 * a.v[2];
  double lb = 0.2126 * b.v[0] + 0.7152 * b.v[1] + 0.0722 * b.v[2];
  return la > lb ? (la + 0.05) / (lb + 0.05) : (lb + 0.05) / (la + 0.05);
}

/* Machado, Oliveira and Fernandes 2009, severity 1, on linear light */
static const double eyes[4][3][3] = {
  { { 1, 0, 0 }, { 0, 1, 0 }, { 0, 0, 1 } },
  { { 0.152286, 1.052583, -0.204868 }, { 0.114503, 0.786281, 0.099216 },
    { -0.003882, -0.048116, 1.051998 } },
  { { 0.367322, 0.860646, -0.227968 }, { 0.280085, 0.672501, 0.047413 },
    { -0.011820, 0.042940, 0.968881 } },
  { { 1.255528, -0.076749, -0.178779 }, { -0.078411, 0.930809, 0.147602 },
    { 0.004733, 0.691367, 0.303900 } },
};

static double
lab_curve (double t)
{
  return t > 216.0 / 24389 ? cbrt (t) : (24389.0 / 27 * t + 16) / 116;
}

static Triple
lab_seen_by (QuoColor color,
             guint    eye)
{
  Triple in = linear_rgb (color), seen;
  for (guint i = 0; i < 3; i++)
    {
      double sum = 0;
      for (guint k = 0; k < 3; k++)
        sum += eyes[eye][i][k] * in.v[k];
      seen.v[i] = CLAMP (sum, 0, 1);
    }
  const double *c = seen.v;
  double x
    = lab_curve ((0.4124 * c[0] + 0.3576 * c[1] + 0.1805 * c[2]) / 0.9505);
  double y = lab_curve (0.2126 * c[0] + 0.7152 * c[1] + 0.0722 * c[2]);
  double z
    = lab_curve ((0.0193 * c[0] + 0.1192 * c[1] + 0.9505 * c[2]) / 1.0890);
  return (Triple) { { 116 * y - 16, 500 * (x - y), 200 * (y - z) } };
}

static void
test_text_contrast (void)
{
  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    {
      const QuoTheme *theme = quo_theme_get (kind);
      double least = kind >= QUO_THEME_HIGH_CONTRAST ? 7 : 4.5;
      for (guint style = 0; style < QUO_N_STYLES; style++)
        for (guint tint = 0; tint <= QUO_N_TINTS; tint++)
          {
            if ((style == QUO_STYLE_VEIL || style == QUO_STYLE_INVERSE) && tint == 0)
              continue;
            QuoColor text = quo_theme_get_text (theme, style, tint);
            /* This text stands only on its own fill. */
            if (style == QUO_STYLE_VALUE && tint > 0)
              {
                g_assert_cmpfloat (contrast (text, quo_theme_get_ink (theme, style, tint)), >=, least);
                continue;
              }
            QuoColor behind[] = {
              quo_theme_get_rule (theme, QUO_STYLE_BACKGROUND)->wash,
              quo_theme_get_rule (theme, QUO_STYLE_PANEL)->wash,
              quo_theme_get_rule (theme, QUO_STYLE_HEAD)->wash,
              quo_theme_get_soft (theme, style, tint),
            };
            /* Texts of grey styles do not stand on a soft wash of that grey. */
            guint n = tint == 0 ? 3 : 4;
            for (guint i = 0; i < n; i++)
              g_assert_cmpfloat (contrast (text, behind[i]), >=, least);
          }
    }
}

static void
test_inverse_contrast (void)
{
  const QuoStyle filled[] = { QUO_STYLE_GOOD, QUO_STYLE_BAD, QUO_STYLE_INFO };

  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    for (guint i = 0; i < G_N_ELEMENTS (filled); i++)
      {
        const QuoTheme *theme = quo_theme_get (kind);
        QuoColor text = quo_theme_get_text (theme, QUO_STYLE_INVERSE, 0);
        g_assert_cmpfloat (contrast (text, quo_theme_get_ink (theme, filled[i], 0)), >=,
                           4.5);
      }
}

static void
test_tint_contrast (void)
{
  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    {
      const QuoTheme *theme = quo_theme_get (kind);
      QuoColor background
        = quo_theme_get_rule (theme, QUO_STYLE_BACKGROUND)->wash;
      QuoColor surface = quo_theme_get_rule (theme, QUO_STYLE_PANEL)->wash;
      double least = kind >= QUO_THEME_HIGH_CONTRAST ? 7 : 3;
      for (guint tint = 1; tint <= QUO_N_TINTS; tint++)
        {
          QuoColor color = quo_theme_get_tint (theme, tint);
          g_assert_cmpfloat (contrast (color, background), >=, least);
          g_assert_cmpfloat (contrast (color, surface), >=, least);
          g_assert_cmpfloat_with_epsilon (contrast (color, background),
                                          quo_color_get_contrast (color,
                                                                  background),
                                          1e-6);
        }
      const QuoStyle signs[]
        = { QUO_STYLE_GOOD, QUO_STYLE_BAD,      QUO_STYLE_WARN,
            QUO_STYLE_INFO, QUO_STYLE_ACCENT,   QUO_STYLE_MESSAGE,
            QUO_STYLE_NODE, QUO_STYLE_SELECTION };
      for (guint i = 0; i < G_N_ELEMENTS (signs); i++)
        g_assert_cmpfloat (contrast (quo_theme_get_ink (theme, signs[i], 0),
                                     background),
                           >=, least);
    }
}

static void
test_tints_differ (void)
{
  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    {
      double nearest = G_MAXDOUBLE;
      for (guint eye = 0; eye < G_N_ELEMENTS (eyes); eye++)
        for (guint a = 1; a < QUO_N_TINTS; a++)
          for (guint b = a + 1; b <= QUO_N_TINTS; b++)
            {
              const QuoTheme *theme = quo_theme_get (kind);
              Triple one = lab_seen_by (quo_theme_get_tint (theme, a), eye);
              Triple other = lab_seen_by (quo_theme_get_tint (theme, b), eye);
              double sum = 0;
              for (guint i = 0; i < 3; i++)
                sum += (one.v[i] - other.v[i]) * (one.v[i] - other.v[i]);
              nearest = MIN (nearest, sqrt (sum));
            }
      g_test_message ("%s: nearest pair %.1f", quo_theme_kind_to_name (kind),
                      nearest);
      /* About seven times what side by side is just noticed. */
      g_assert_cmpfloat (nearest, >=, 16);
    }
}

static double
distance_seen_by (QuoColor a,
                  QuoColor b,
                  guint    eye)
{
  Triple one = lab_seen_by (a, eye), other = lab_seen_by (b, eye);

  return hypot (hypot (one.v[0] - other.v[0], one.v[1] - other.v[1]), one.v[2] - other.v[2]);
}

/* The fills of processes differ for all eyes, and their outlines for normal ones. */
static void
test_processes_differ (void)
{
  g_assert_cmpuint (QUO_N_PROCESS_TINTS, ==, 8);
  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    for (guint a = QUO_FIRST_PROCESS_TINT; quo_tint_is_of_process (a); a++)
      for (guint b = a + 1; quo_tint_is_of_process (b); b++)
        {
          const QuoTheme *theme = quo_theme_get (kind);

          for (guint eye = 0; eye < G_N_ELEMENTS (eyes); eye++)
            g_assert_cmpfloat (distance_seen_by (quo_theme_get_soft (theme, QUO_STYLE_PROCESS, a),
                                                 quo_theme_get_soft (theme, QUO_STYLE_PROCESS, b),
                                                 eye),
                               >=, 19);
          g_assert_cmpfloat (distance_seen_by (quo_theme_get_ink (theme, QUO_STYLE_PROCESS, a),
                                               quo_theme_get_ink (theme, QUO_STYLE_PROCESS, b), 0),
                             >=, 22);
        }
}

static void
test_process_contrast (void)
{
  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    for (guint tint = QUO_FIRST_PROCESS_TINT; quo_tint_is_of_process (tint); tint++)
      {
        const QuoTheme *theme = quo_theme_get (kind);
        QuoColor ground = quo_theme_get_rule (theme, QUO_STYLE_BACKGROUND)->wash;
        gboolean is_high = kind >= QUO_THEME_HIGH_CONTRAST;

        g_assert_cmpfloat (contrast (quo_theme_get_text (theme, QUO_STYLE_PROCESS, tint),
                                     quo_theme_get_soft (theme, QUO_STYLE_PROCESS, tint)),
                           >=, is_high ? 7 : 4.5);
        g_assert_cmpfloat (contrast (quo_theme_get_text (theme, QUO_STYLE_TEXT, tint), ground),
                           >=, is_high ? 7 : 4.5);
        g_assert_cmpfloat (contrast (quo_theme_get_ink (theme, QUO_STYLE_MESSAGE, tint), ground),
                           >=, is_high ? 7 : 3);
      }
}

/* In CIELAB, reds and pinks have hue angles from about -20 to 55 degrees. */
static void
test_tints_are_not_red (void)
{
  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    for (guint tint = 1; tint <= QUO_N_TINTS; tint++)
      {
        const QuoTheme *theme = quo_theme_get (kind);
        Triple one = lab_seen_by (quo_theme_get_tint (theme, tint), 0);
        Triple bad = lab_seen_by (quo_theme_get_ink (theme, QUO_STYLE_BAD, 0), 0);
        double hue = atan2 (one.v[2], one.v[1]) * 180 / G_PI;

        g_assert_true (hue < -20 || hue > 55);
        g_assert_cmpfloat (hypot (hypot (one.v[0] - bad.v[0], one.v[1] - bad.v[1]),
                                  one.v[2] - bad.v[2]), >=, 25);
      }
}

/* What is painted where a colour with its alpha lies over an opaque one. */
static QuoColor
under (QuoColor veil, QuoColor color)
{
  return (QuoColor) { veil.alpha * veil.red + (1 - veil.alpha) * color.red,
                     veil.alpha * veil.green + (1 - veil.alpha) * color.green,
                     veil.alpha * veil.blue + (1 - veil.alpha) * color.blue, 1 };
}

static void
test_future (void)
{
  const QuoStyle texts[] = { QUO_STYLE_TEXT, QUO_STYLE_TEXT_MUTED, QUO_STYLE_MESSAGE,
                             QUO_STYLE_MESSAGE_LOST, QUO_STYLE_BAD, QUO_STYLE_WARN,
                             QUO_STYLE_GOOD, QUO_STYLE_INFO };
  const QuoStyle lines[] = { QUO_STYLE_LIFELINE, QUO_STYLE_LINK, QUO_STYLE_LINK_CUT,
                             QUO_STYLE_MESSAGE, QUO_STYLE_MESSAGE_LOST, QUO_STYLE_EVENT,
                             QUO_STYLE_SELECTION, QUO_STYLE_TIME_LINE, QUO_STYLE_PAST,
                             QUO_STYLE_FUTURE, QUO_STYLE_CONCURRENT, QUO_STYLE_BAD,
                             QUO_STYLE_WARN, QUO_STYLE_GOOD };

  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    {
      const QuoTheme *theme = quo_theme_get (kind);
      QuoColor veil = quo_theme_get_rule (theme, QUO_STYLE_VEIL)->ink;
      QuoColor ground = quo_theme_get_rule (theme, QUO_STYLE_BACKGROUND)->wash;
      gboolean is_high = kind >= QUO_THEME_HIGH_CONTRAST;

      /* It can be seen where the future begins. */
      g_assert_cmpfloat (contrast (under (veil, ground), ground), >, 1.05);
      for (guint tint = 0; tint <= QUO_N_TINTS; tint++)
        for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
          g_assert_cmpfloat (
            contrast (under (veil, quo_theme_get_text (theme, texts[i], tint)),
                      under (veil, ground)),
            >=, is_high ? 7 : 4.5);
      for (guint i = 0; i < G_N_ELEMENTS (lines); i++)
        {
          QuoColor ink = quo_theme_get_ink (theme, lines[i], 0);

          g_assert_cmpfloat (contrast (ink, ground), >=, is_high ? 7 : 3);
          g_assert_cmpfloat (contrast (under (veil, ink), under (veil, ground)), >=, 3);
        }
      for (guint tint = 1; tint <= QUO_N_TINTS; tint++)
        g_assert_cmpfloat (contrast (under (veil, quo_theme_get_tint (theme, tint)),
                                     under (veil, ground)), >=, 3);
    }
}

static void
test_verdicts (void)
{
  const QuoStyle signs[] = { QUO_STYLE_GOOD, QUO_STYLE_WARN, QUO_STYLE_BAD };

  /* The blue-blind are left out: they tell red from yellow by hue. */
  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    for (guint eye = 0; eye < 3; eye++)
      for (guint a = 0; a < G_N_ELEMENTS (signs); a++)
        for (guint b = a + 1; b < G_N_ELEMENTS (signs); b++)
          {
            const QuoTheme *theme = quo_theme_get (kind);
            Triple one = lab_seen_by (quo_theme_get_ink (theme, signs[a], 0), eye);
            Triple other = lab_seen_by (quo_theme_get_ink (theme, signs[b], 0), eye);

            g_assert_cmpfloat (hypot (hypot (one.v[0] - other.v[0], one.v[1] - other.v[1]),
                                      one.v[2] - other.v[2]), >=, 12);
          }
}

/* A colour that a style sheet defines. */
static QuoColor
defined (const char *sheet, const char *name)
{
  g_autofree char *key = g_strdup_printf ("@define-color quo_%s #", name);
  const char *at = strstr (sheet, key);
  guint rgb = 0;

  g_assert_nonnull (at);
  g_assert_cmpint (sscanf (at + strlen (key), "%6x", &rgb), ==, 1);
  return (QuoColor) { (rgb >> 16 & 255) / 255.0f, (rgb >> 8 & 255) / 255.0f,
                     (rgb & 255) / 255.0f, 1 };
}

static void
test_sheets (void)
{
  const char *grounds[] = { "bar", "side", "ground", "card" };
  const char *texts[] = { "text", "muted", "accent", "info", "good", "warn", "bad" };

  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    {
      g_autofree char *name = g_strdup_printf ("style-%s.css", quo_theme_kind_to_name (kind));
      g_autofree char *path = g_test_build_filename (G_TEST_DIST, "..", "data", "style", name,
                                                     NULL);
      g_autofree char *sheet = NULL;
      gboolean is_high = kind >= QUO_THEME_HIGH_CONTRAST;

      g_assert_true (g_file_get_contents (path, &sheet, NULL, NULL));
      for (guint g = 0; g < G_N_ELEMENTS (grounds); g++)
        {
          QuoColor ground = defined (sheet, grounds[g]);

          for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
            g_assert_cmpfloat (contrast (defined (sheet, texts[i]), ground), >=,
                               is_high ? 7 : 4.5);
          /* The ring around what has the focus. */
          g_assert_cmpfloat (contrast (defined (sheet, "knob"), ground), >=, is_high ? 7 : 3);
        }
    }
}

static void
test_names (void)
{
  const char *names[]
    = { "light", "dark", "high-contrast", "high-contrast-dark" };
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      QuoThemeKind kind;
      g_assert_true (quo_theme_kind_by_name (names[i], &kind));
      g_assert_cmpstr (quo_theme_kind_to_name (kind), ==, names[i]);
      g_assert_cmpint (quo_theme_is_dark (quo_theme_get (kind)), ==,
                       g_str_has_suffix (names[i], "dark"));
    }
  QuoThemeKind untouched = QUO_THEME_DARK;
  g_assert_false (quo_theme_kind_by_name ("Light", &untouched));
  g_assert_cmpuint (untouched, ==, QUO_THEME_DARK);
}

static void
test_styles_named (void)
{
  for (guint i = 0; i < QUO_N_STYLES; i++)
    {
      const char *name = quo_style_get_name (i);
      g_assert_nonnull (name);
      for (guint k = 0; k < i; k++)
        g_assert_cmpstr (name, !=, quo_style_get_name (k));
      g_assert_cmpfloat (quo_theme_get_rule (quo_theme_get (0), i)->width, >,
                         0);
    }
}

/* Black text needs a light fill. On a medium one, it is hard to read at the least allowed ratio. */
static void
test_black_text (void)
{
  const QuoColor black = { 0, 0, 0, 1 };

  for (guint kind = 0; kind < QUO_N_THEMES; kind++)
    for (guint tint = 1; tint < QUO_FIRST_PROCESS_TINT + QUO_N_PROCESS_TINTS; tint++)
      {
        const QuoTheme *theme = quo_theme_get (kind);
        gboolean is_process = quo_tint_is_of_process (tint);
        QuoStyle style = is_process ? QUO_STYLE_PROCESS : QUO_STYLE_VALUE;
        QuoColor fill = (is_process ? quo_theme_get_soft : quo_theme_get_ink) (theme, style, tint);

        if (contrast (quo_theme_get_text (theme, style, tint), black) < 2)
          g_assert_cmpfloat (contrast (black, fill), >=, 6);
      }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/scene/theme/texts-can-be-read", test_text_contrast);
  g_test_add_func ("/ui/scene/theme/texts-on-filled-shapes-can-be-read",
                   test_inverse_contrast);
  g_test_add_func ("/ui/scene/theme/tints-stand-out", test_tint_contrast);
  g_test_add_func ("/ui/scene/theme/tints-differ-for-all-eyes",
                   test_tints_differ);
  g_test_add_func ("/ui/scene/theme/processes-differ", test_processes_differ);
  g_test_add_func ("/ui/scene/theme/processes-have-contrast", test_process_contrast);
  g_test_add_func ("/ui/scene/theme/no-tint-is-red", test_tints_are_not_red);
  g_test_add_func ("/ui/scene/theme/the-future-can-be-read", test_future);
  g_test_add_func ("/ui/scene/theme/good-warn-and-bad-differ-for-the-green-blind",
                   test_verdicts);
  g_test_add_func ("/ui/scene/theme/style-sheets-can-be-read", test_sheets);
  g_test_add_func ("/ui/scene/theme/names-lead-back", test_names);
  g_test_add_func ("/ui/scene/theme/every-style-has-name-and-rule",
                   test_styles_named);
  g_test_add_func ("/ui/scene/theme/black-text-has-a-light-fill", test_black_text);
  return g_test_run ();
}
