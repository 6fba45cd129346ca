/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/tone.h"

#include "diagram/shared/style/palette.h"
#include "scenario/actions.h"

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
  return quo_action_spec (what)->tone;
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
