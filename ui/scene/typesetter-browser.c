/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scene/typesetter.h"

/* Browsers disagree on the height of a line, so every font gets that of DejaVu Sans, in sizes. */
#define ASCENT 0.928
#define HEIGHT 1.164

/* The page supplies this function. @font has the syntax of CSS, and the result is in px. */
extern double quo_browser_measure_text (const char *font, const char *text);

struct _QuoTypesetter
{
  const char *family;
};

QuoTypesetter *
quo_typesetter_new (const char *family)
{
  QuoTypesetter *self = g_new (QuoTypesetter, 1);

  self->family = family;
  return self;
}

void
quo_typesetter_free (QuoTypesetter *self)
{
  g_free (self);
}

QuoTextExtents
quo_typesetter_measure (QuoTypesetter *self, QuoFont font, double size, const char *text)
{
  char number[G_ASCII_DTOSTR_BUF_SIZE];
  g_autofree char *css
    = g_strdup_printf ("%s %spx %s", quo_font_is_bold (font) ? "bold" : "normal",
                       g_ascii_formatd (number, sizeof number, "%.2f", size),
                       font == QUO_FONT_MONO ? QUO_FONT_FAMILY_MONO : self->family);

  return (QuoTextExtents){ quo_browser_measure_text (css, text), ASCENT * size, HEIGHT * size };
}

/* A browser tells neither which glyphs it lacks nor which family it uses. */
gboolean
quo_typesetter_lacks_glyphs (QuoTypesetter *self, QuoFont font, double size, const char *text)
{
  return FALSE;
}

char *
quo_typesetter_find_family (QuoTypesetter *self)
{
  return NULL;
}
