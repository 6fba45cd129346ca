/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "export/markup.h"

#include "base/gettext.h"
#include "scene/direction.h"

#include <gio/gio.h>
#include <pango/pango.h>

/* Its generated header does not exist before the build, when lint runs. */
GResource *quo_player_get_resource (void);

static gboolean
put_for_display (const GMatchInfo *match, GString *out, gpointer unused)
{
  g_autofree char *escaped = g_match_info_fetch (match, 0);
  g_autofree char *text = NULL;
  g_autofree char *shown = pango_parse_markup (escaped, -1, 0, NULL, &text, NULL, NULL)
                             ? quo_text_for_display (text)
                             : NULL;
  g_autofree char *markup = shown != NULL ? g_markup_escape_text (shown, -1) : NULL;

  g_string_append (out, markup != NULL ? markup : escaped);
  return FALSE;
}

static char *
set_directions (const char *markup)
{
  static GRegex *sentence;

  if (g_once_init_enter (&sentence))
    g_once_init_leave (&sentence, g_regex_new ("(?<= dir=\"auto\">)[^<]+", 0, 0, NULL));
  return g_regex_replace_eval (sentence, markup, -1, 0, 0, put_for_display, NULL, NULL);
}

/* Appends markup. The arguments are escaped, and may be any text. The text of an element whose last
 * attribute is dir="auto" gets the direction of its language. */
void
quo_markup_put (GString *out, const char *format, ...)
{
  static GRegex *not_xml;
  va_list args;

  if (g_once_init_enter (&not_xml))
    g_once_init_leave (&not_xml, g_regex_new ("&#x1?[0-9a-f];|\\x{fffe}|\\x{ffff}", 0, 0, NULL));
  va_start (args, format);

  g_autofree char *markup = g_markup_vprintf_escaped (format, args);
  g_autofree char *valid = g_utf8_make_valid (markup, -1);
  g_autofree char *clean = g_regex_replace_literal (not_xml, valid, -1, 0, "", 0, NULL);
  g_autofree char *directed = set_directions (clean);

  va_end (args);
  g_string_append (out, directed);
}

/* Appends a script or a style sheet. The comments hide from HTML what only XML needs. */
void
quo_markup_put_resource (GString *out, const char *name)
{
  g_autofree char *path = g_strconcat ("/player/", name, NULL);
  g_autoptr (GBytes) bytes = g_resource_lookup_data (quo_player_get_resource (), path, 0, NULL);
  const char *element = g_str_has_suffix (name, ".js") ? "script" : "style";

  g_string_append_printf (out, "<%s>/*<![CDATA[*/\n%s/*]]>*/</%s>\n", element,
                          (const char *) g_bytes_get_data (bytes, NULL), element);
}

/* Appends the scripts of an animation as one function, so that several can share a page. */
void
quo_markup_put_film_player (GString *out)
{
  GResource *scripts = quo_player_get_resource ();
  g_autoptr (GBytes) player = g_resource_lookup_data (scripts, "/player/player.js", 0, NULL);
  g_autoptr (GBytes) film = g_resource_lookup_data (scripts, "/player/film.js", 0, NULL);

  g_string_append_printf (out, "<script>/*<![CDATA[*/\n(() => {\n%s%s})();\n/*]]>*/</script>\n",
                          (const char *) g_bytes_get_data (player, NULL),
                          (const char *) g_bytes_get_data (film, NULL));
}

/* The browser's own controls take their colours from this. */
const char *
quo_markup_color_scheme (const QuoTheme *theme)
{
  return theme == NULL ? "light dark" : quo_theme_is_dark (theme) ? "dark" : "light";
}

/* Leaves the head open. The empty icon keeps a browser from requesting one. */
void
quo_markup_put_head (GString *out, const char *title, const QuoTheme *theme)
{
  quo_markup_put (out,
                  "<!DOCTYPE html>\n<html lang=\"%s\" dir=\"%s\" style=\"color-scheme:%s\">\n"
                  "<head>\n<meta charset=\"utf-8\">\n"
                  "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                  "<link rel=\"icon\" href=\"data:,\">\n<title>%s</title>\n",
                  /* TRANSLATORS: the tag of your language in HTML, as "de" or "pt-BR" */
                  C_ ("language tag", "en"), quo_text_is_right_to_left (_ ("Time")) ? "rtl" : "ltr",
                  quo_markup_color_scheme (theme), title);
}

static void
put_color (GString *out, const char *name, QuoColor color)
{
  g_string_append_printf (out, "--%s:#%02x%02x%02x;", name, (guint) (color.red * 255 + 0.5F),
                          (guint) (color.green * 255 + 0.5F), (guint) (color.blue * 255 + 0.5F));
}

static void
put_colors (GString *out, const QuoTheme *theme)
{
  static const struct
  {
    const char *name;
    QuoStyle style;
    gboolean is_wash;
  } colors[] = {
    { "back", QUO_STYLE_BACKGROUND, TRUE },   { "head", QUO_STYLE_HEAD, TRUE },
    { "panel", QUO_STYLE_NODE, TRUE },        { "outline", QUO_STYLE_NODE, FALSE },
    { "grid", QUO_STYLE_HEAD, FALSE },        { "text", QUO_STYLE_TEXT, FALSE },
    { "muted", QUO_STYLE_TEXT_MUTED, FALSE }, { "accent", QUO_STYLE_ACCENT, FALSE },
    { "good", QUO_STYLE_GOOD, FALSE },        { "bad", QUO_STYLE_BAD, FALSE },
    { "inverse", QUO_STYLE_INVERSE, FALSE },  { "pill", QUO_STYLE_SOLID, FALSE },
  };

  g_string_append (out, "html{");
  for (guint i = 0; i < G_N_ELEMENTS (colors); i++)
    put_color (out, colors[i].name,
               colors[i].is_wash ? quo_theme_get_rule (theme, colors[i].style)->wash
                                 : quo_theme_get_ink (theme, colors[i].style, 0));
  for (guint i = 0; i < QUO_N_TINTS + QUO_N_PROCESS_TINTS; i++)
    {
      guint tint = i < QUO_N_TINTS ? 1 + i : QUO_FIRST_PROCESS_TINT + i - QUO_N_TINTS;

      g_string_append_printf (out, "}\n.tint-%u{--on-solid:var(--inverse);", tint);
      put_color (out, "ink", quo_theme_get_text (theme, QUO_STYLE_TEXT, tint));
      put_color (out, "solid", quo_theme_get_ink (theme, QUO_STYLE_SOLID, tint));
    }
  g_string_append (out, "}\n");
}

/* Ends the head of a lesson or a course. Without @theme, the page follows the reader's. */
void
quo_markup_put_lesson_style (GString *out, const QuoTheme *theme)
{
  g_string_append (out,
                   "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
                   "img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'\">\n"
                   "<style>\n");
  put_colors (out, theme != NULL ? theme : quo_theme_get (QUO_THEME_LIGHT));
  if (theme == NULL)
    {
      g_string_append (out, "@media (prefers-color-scheme:dark){\n");
      put_colors (out, quo_theme_get (QUO_THEME_DARK));
      g_string_append (out, "}\n");
    }
  g_string_append (out, "</style>\n");
  quo_markup_put_resource (out, "lesson.css");
  g_string_append (out, "</head>\n");
}
