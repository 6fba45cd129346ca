/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What an action does to a cluster, as a colour. */

#include "contract/declaration.h"
#include "scene/theme.h"

#include <gdk/gdk.h>

G_BEGIN_DECLS

QuoTone     quo_tone_of_action (const char   *what);
QuoStyle    quo_tone_style     (QuoTone       tone);
GdkRGBA     quo_theme_rgba     (QuoThemeKind  theme,
                                QuoStyle      style,
                                guint         tint);

G_END_DECLS
