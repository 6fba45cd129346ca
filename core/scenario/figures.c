/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the checked JSON of "figures" into values. */

#include "scenario/figures.h"

#include "base/gettext.h"
#include "scenario/language.h"
#include "scenario/reader/reader-private.h"

/**
 * quo_scenario_n_figures:
 * @self: (nullable): a scenario
 *
 * Returns: how many named figures it stores
 */
guint
quo_scenario_n_figures (QuoScenario *self)
{
  return self != NULL ? quo_json_length (quo_json_get (self->root, "figures")) : 0;
}

static const char *
prose (const QuoJson *value)
{
  const char *text = value != NULL ? quo_json_text (value) : NULL;

  return text != NULL && *text != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "scenario", text) : text;
}

static void
read_times (const QuoJson *json, QuoFigureSpec *figure)
{
  const QuoJson *at = quo_json_get (json, "at");
  const QuoJson *captions = quo_json_get (json, "captions");

  if (at == NULL)
    return;

  gboolean is_list = quo_json_kind (at) == QUO_JSON_ARRAY;

  figure->n_times = is_list ? quo_json_length (at) : 1;
  for (guint i = 0; i < figure->n_times; i++)
    {
      quo_time_parse (quo_json_text (is_list ? quo_json_nth (at, i) : at), &figure->times[i], NULL);
      if (captions != NULL)
        figure->captions[i] = prose (quo_json_nth (captions, i));
    }
}

/**
 * quo_scenario_figure:
 * @nth: in the order of the file
 *
 * Returns: the figure, with its texts translated
 */
QuoFigureSpec
quo_scenario_figure (QuoScenario *self, guint nth)
{
  g_return_val_if_fail (nth < quo_scenario_n_figures (self), (QuoFigureSpec){ 0 });

  QUO_IN_SCENARIO_LANGUAGE (self);
  const QuoJson *json = quo_json_nth (quo_json_get (self->root, "figures"), nth);
  const QuoJson *hide = quo_json_get (json, "hide");
  QuoFigureSpec figure = {
    .name = quo_json_get_text (json, "name"),
    .view = quo_json_get_text (json, "view"),
    .title = prose (quo_json_get (json, "title")),
    .caption = prose (quo_json_get (json, "caption")),
    .only = quo_json_get_text (json, "only"),
    .theme = quo_json_get_text (json, "theme"),
    .model = (guint) (quo_model_find (quo_json_get_text (json, "model")) + 1),
    .from = quo_json_get_time (json, "from", 0),
    .to = quo_json_get_time (json, "to", 0),
    .text_size = quo_reader_number (json, "text-size", 0),
    .is_transparent = quo_reader_bool (json, "transparent", FALSE),
    .is_all = quo_reader_bool (json, "all", FALSE),
    .is_to_scale = quo_reader_bool (json, "to-scale", FALSE),
  };

  for (guint i = 0; i < quo_json_length (hide); i++)
    {
      guint part = 0;

      quo_figure_parts_parse (quo_json_text (quo_json_nth (hide, i)), &part, NULL);
      figure.hidden |= part;
    }
  quo_figure_size_parse (quo_reader_text (json, "size", ""), &figure.width, &figure.height);
  read_times (json, &figure);
  return figure;
}

/**
 * quo_scenario_find_figure:
 * @self: (nullable): a scenario
 *
 * Returns: whether a figure has that name; if not, @error lists the names
 */
gboolean
quo_scenario_find_figure (QuoScenario *self,
                          const char *name,
                          QuoFigureSpec *ret_figure,
                          GError **error)
{
  g_autoptr (GString) names = g_string_new (NULL);

  for (guint i = 0; i < quo_scenario_n_figures (self); i++)
    {
      QuoFigureSpec figure = quo_scenario_figure (self, i);

      if (g_str_equal (figure.name, name))
        {
          *ret_figure = figure;
          return TRUE;
        }
      g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", figure.name);
    }
  if (names->len > 0)
    g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN,
                 _ ("unknown figure “%s”; valid figures: %s"), name, names->str);
  else
    g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN,
                 _ ("unknown figure “%s”; the input stores no “figures”"), name);
  return FALSE;
}
