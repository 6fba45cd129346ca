/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Measures text with the platform's fonts. The build chooses typesetter-pango.c, or
 * typesetter-browser.c for the web page. Sizes are in px, and above 0. */

#include "scene/style.h"

G_BEGIN_DECLS

/* Tried in this order, on screen and in an exported SVG alike. */
#define QUO_FONT_FAMILY      "DejaVu Sans, Verdana, Cantarell, Noto Sans, sans-serif"
#define QUO_FONT_FAMILY_MONO "DejaVu Sans Mono, Menlo, Noto Sans Mono, monospace"

typedef struct _QuoTypesetter QuoTypesetter;

typedef struct
{
  double width;
  double ascent;
  double height;
} QuoTextExtents;

static inline gboolean
quo_font_is_bold (QuoFont font)
{
  return font == QUO_FONT_STRONG || font == QUO_FONT_SMALL_STRONG || font == QUO_FONT_TITLE;
}

/* @family lists the families to try, and must outlive the result. */
QuoTypesetter *quo_typesetter_new (const char *family);
void quo_typesetter_free (QuoTypesetter *self);
QuoTextExtents
quo_typesetter_measure (QuoTypesetter *self, QuoFont font, double size, const char *text);
gboolean
quo_typesetter_lacks_glyphs (QuoTypesetter *self, QuoFont font, double size, const char *text);
/* Returns the family that is really used, or NULL if that is unknown. */
char *quo_typesetter_find_family (QuoTypesetter *self);

G_END_DECLS
