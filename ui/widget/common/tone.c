/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/tone.h"

#include "diagram/shared/style/palette.h"

/**
 * quo_tone_of_action:
 * @what: (nullable): an action's "do"
 *
 * Returns: bad for a crash or a loss, warn for another fault, good for a repair, info for a
 *   client's request, else neutral
 */
QuoTone
quo_tone_of_action (const char *what)
{
  static const struct
  {
    const char *what;
    QuoTone tone;
  } tones[] = {
    { "crash", QUO_TONE_BAD },     { "restart", QUO_TONE_GOOD },
    { "pause", QUO_TONE_WARN },    { "resume", QUO_TONE_GOOD },
    { "isolate", QUO_TONE_WARN },  { "partition", QUO_TONE_WARN },
    { "cut", QUO_TONE_WARN },      { "restore", QUO_TONE_GOOD },
    { "heal", QUO_TONE_GOOD },     { "drop", QUO_TONE_BAD },
    { "delay", QUO_TONE_WARN },    { "duplicate", QUO_TONE_WARN },
    { "skew", QUO_TONE_WARN },     { "lose-disk", QUO_TONE_BAD },
    { "set-link", QUO_TONE_WARN }, { "set-option", QUO_TONE_WARN },
    { "fire", QUO_TONE_WARN },     { "deliver", QUO_TONE_WARN },
    { "hold", QUO_TONE_WARN },     { "read", QUO_TONE_INFO },
    { "write", QUO_TONE_INFO },    { "compare-and-set", QUO_TONE_INFO },
    { "add", QUO_TONE_INFO },      { "remove", QUO_TONE_INFO },
    { "append", QUO_TONE_INFO },   { "transaction", QUO_TONE_INFO },
    { "increment", QUO_TONE_INFO },
  };

  for (guint i = 0; what != NULL && i < G_N_ELEMENTS (tones); i++)
    if (g_str_equal (tones[i].what, what))
      return tones[i].tone;
  return QUO_TONE_NEUTRAL;
}

/**
 * quo_tone_style:
 *
 * Returns: what a mark of this tone is drawn as
 */
QuoStyle
quo_tone_style (QuoTone tone)
{
  return tone == QUO_TONE_NEUTRAL ? QUO_STYLE_TEXT_MUTED : quo_palette_tone_style (tone);
}

/**
 * quo_theme_rgba:
 * @tint: 0 for the style's own colour
 *
 * Returns: the colour in which a theme draws a style's lines
 */
GdkRGBA
quo_theme_rgba (QuoThemeKind theme, QuoStyle style, guint tint)
{
  QuoColor color = quo_theme_get_ink (quo_theme_get (theme), style, tint);

  return (GdkRGBA){ color.red, color.green, color.blue, color.alpha };
}
