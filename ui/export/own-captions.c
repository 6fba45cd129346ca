/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "export/own-captions.h"

#include "base/gettext.h"
#include "diagram/pages/lesson/step-list.h"
#include "diagram/pages/picture/sheet.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/wrap.h"
#include "record/lost-captions.h"
#include "run/steps.h"
#include "scenario/origin.h"
#include "scenario/touch-ups.h"
#include "scene/finish.h"
#include "story/figure/phases.h"
#include "story/figure/story.h"
#include "story/moments/run-steps.h"
#include "json/members.h"

#include <math.h>
#include <string.h>

/* px, at the natural size of a picture */
#define TEXT_SIZE   13.0
#define LINE_HEIGHT 18.0
#define GAP         12.0

#define LINES_MAX 40 /* of one caption */
/* The most that the list may take of a given height, and add to any other. */
#define FIXED_SHARE_MAX 0.4
#define GROWTH_MAX      3.0

/* Line breaks replace spaces, and marks of direction may surround a name. */
static void
append_visible (GString *out, const char *text)
{
  for (; *text != '\0'; text = g_utf8_next_char (text))
    if (g_unichar_isgraph (g_utf8_get_char (text)))
      g_string_append_unichar (out, g_utf8_get_char (text));
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  QuoTime first = ((const QuoStoryStep *) a)->at, second = ((const QuoStoryStep *) b)->at;

  return (first > second) - (first < second);
}

/* Whether the author has replaced or hidden the heading of step @nth in the figure. */
static gboolean
is_touched_up (const QuoExportRequest *request, guint nth)
{
  QuoScenario *scenario = quo_run_scenario (request->run);
  const QuoJson *items
    = quo_scenario_touch_ups (request->positions != NULL ? request->positions : scenario);
  const char *text = quo_json_get_text (quo_scenario_step_json (scenario, nth), "text");

  for (guint i = 0; text != NULL && i < quo_json_length (items); i++)
    if (g_strcmp0 (quo_json_get_text (quo_json_nth (items, i), "caption"), text) == 0)
      return request->view == quo_diagram_class_find ("figure");
  return FALSE;
}

/* Figure abridges a long narration and counts the rest, apart from an introduction at time 0. */
static void
abridge (GArray *missing)
{
  for (guint i = missing->len; i-- > 0;)
    if (g_array_index (missing, QuoStoryStep, i).at > 0)
      g_array_remove_index (missing, i);
}

/* Returns the steps in the picture's range that @scene does not show, in time order. */
static GArray *
find_missing (const QuoExportRequest *request, QuoScene *scene)
{
  QuoScenario *scenario = quo_run_scenario (request->run);
  QuoTime to = request->picture.to > 0 ? request->picture.to : quo_run_end (request->run);
  g_autoptr (GString) drawn = g_string_new (NULL);
  g_autoptr (GString) text = g_string_new (NULL);
  GArray *missing = g_array_new (FALSE, FALSE, sizeof (QuoStoryStep));
  guint n_headings = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      append_visible (drawn, quo_scene_get_text (scene, i));
  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      const QuoStoryStep *step = quo_run_story (request->run, i);
      gboolean is_caption = step->question.kind == QUO_ASK_NOTHING;
      gboolean is_in_range = step->at >= request->picture.from && step->at <= to;

      n_headings += is_caption && is_in_range && step->at > 0 ? 1 : 0;
      append_visible (g_string_truncate (text, 0), step->text);
      if (is_caption && is_in_range && strstr (drawn->str, text->str) == NULL
          && !is_touched_up (request, i))
        g_array_append_vals (missing, step, 1);
    }
  g_array_sort (missing, compare_times);

  gboolean is_abridged
    = n_headings > QUO_HEADINGS_MAX && request->view == quo_diagram_class_find ("figure")
      && quo_run_is_narrated (request->run) && !quo_scenario_is_lesson (scenario);

  if (is_abridged)
    abridge (missing);
  return missing;
}

/**
 * quo_export_list_own_words:
 * @to: 0 for no limit
 *
 * Lists what a user has written about a period, for an output that has no steps.
 *
 * Returns: (transfer full): a QuoStoryStep for each valid caption in time order, and for the conclusion
 */
GArray *
quo_export_list_own_words (QuoRun *run, QuoTime from, QuoTime to)
{
  QuoScenario *scenario = quo_run_scenario (run);
  GArray *words = g_array_new (FALSE, FALSE, sizeof (QuoStoryStep));
  QuoTime end = quo_run_end (run), last = to > 0 ? to : end;

  if (scenario == NULL || !quo_scenario_has_own_story (scenario))
    return words;
  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      const QuoStoryStep *step = quo_run_story (run, i);

      if (step->question.kind == QUO_ASK_NOTHING && step->at >= from && step->at <= last)
        g_array_append_vals (words, step, 1);
    }
  g_array_sort (words, compare_times);

  g_autofree char *concluded
    = from <= 0 && last >= end ? quo_find_own_conclusion (run, (QuoStoryRequest){ 0 }) : NULL;

  if (concluded != NULL)
    g_array_append_val (words, ((QuoStoryStep){ .at = end, .text = quo_run_conclusion (run) }));
  return words;
}

/* Returns a scene as wide as @page, with the captions that @page lacks and their times. */
static QuoScene *
draw_list (const QuoExportRequest *request, QuoScene *page)
{
  g_autoptr (GArray) steps = find_missing (request, page);
  QuoMetrics *metrics = quo_scene_get_metrics (page);
  QuoScene *list = quo_scene_new (metrics);
  double width = quo_scene_get_width (page);
  double unit = MAX (quo_picture_natural_scale (&request->picture) / quo_scene_get_scale (page), 1);
  QuoPen pen = { .style = QUO_STYLE_TEXT_STRONG, .size = (float) (TEXT_SIZE * unit) };
  g_autoptr (GPtrArray) times = g_ptr_array_new_with_free_func (g_free);
  g_auto (QuoSheet) sheet = { 0 };
  double column = 0, y = 0;

  quo_sheet_init (&sheet, request->run, &request->picture, metrics, width,
                  quo_scene_get_height (page), unit);
  for (guint i = 0; i < steps->len; i++)
    {
      char *time = quo_moment_text (request->run, g_array_index (steps, QuoStoryStep, i).at, 4);

      column = MAX (column, quo_metrics_get_width (metrics, pen.font, pen.size, time));
      g_ptr_array_add (times, time);
    }

  double x = sheet.margin + column + GAP * unit, room = MAX (width - sheet.margin - x, 1);

  for (guint i = 0, n; i < steps->len; i++)
    {
      g_auto (GStrv) lines
        = quo_wrap_text (metrics, pen.font, g_array_index (steps, QuoStoryStep, i).text,
                         room * quo_metrics_get_size (metrics, pen.font) / pen.size, LINES_MAX, &n);

      quo_scene_add_text (list, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .size = pen.size),
                          sheet.margin, y + pen.size, times->pdata[i]);
      for (guint k = 0; lines[k] != NULL; k++)
        {
          quo_wrap_line (list, &pen, lines[k], (QuoPoint){ (float) x, (float) y + pen.size }, room);
          y += LINE_HEIGHT * unit;
        }
    }
  quo_scene_set_size (list, width, steps->len > 0 ? y + GAP * unit : 0);
  return list;
}

/* A lesson's figure is one of its steps, an unedited bundled story fits its figure, and a filter
 * selects another subject unless it only excludes events. */
static gboolean
wants_all_captions (const QuoExportRequest *request)
{
  const QuoPicture *picture = &request->picture;
  QuoScenario *scenario = quo_run_scenario (request->run);

  if (!quo_run_has_any_step (request->run) || (picture->hidden & QUO_FIGURE_NARRATION) != 0)
    return FALSE;
  if (quo_scenario_is_lesson (scenario) || quo_scenario_task (scenario) != NULL
      || (quo_scenario_has_bundled_story (scenario) && !quo_scenario_is_edited_example (scenario)))
    return FALSE;

  gboolean is_search
    = picture->only != NULL && quo_filter_is_search (quo_find_words (picture->only));

  return picture->is_whole && picture->n_panels < 2 && !is_search && !request->is_paged;
}

/* Returns the height of @list in whole px of the picture. */
static double
measure_list (QuoScene *list, QuoScene *page)
{
  return ceil (quo_scene_get_height (list) * quo_scene_get_scale (page));
}

/* Puts @list into @room more px of the picture, below @page. */
static void
append_list (QuoScene *page, QuoScene *list, double room)
{
  double top = quo_scene_get_height (page);

  quo_scene_append (page, list, 0, top);
  quo_scene_set_size (page, quo_scene_get_width (page), top + room / quo_scene_get_scale (page));
}

/* Draws the diagram lower, so that the list fits into the given size. A lower diagram may lack
 * further captions. Returns NULL if they take too much room. */
static GPtrArray *
draw_in_given_size (QuoDiagram *diagram,
                    const QuoExportRequest *request,
                    QuoMetrics *metrics,
                    double room)
{
  QuoPicture lower = request->picture;

  while (room <= FIXED_SHARE_MAX * request->picture.height)
    {
      lower.height = request->picture.height - room;

      g_autoptr (GPtrArray) scenes = quo_export_draw (diagram, &lower, FALSE, metrics, NULL);

      if (scenes == NULL || scenes->len != 1)
        return NULL;

      g_autoptr (QuoScene) list = draw_list (request, scenes->pdata[0]);

      if (measure_list (list, scenes->pdata[0]) <= room)
        {
          append_list (scenes->pdata[0], list, room);
          return g_steal_pointer (&scenes);
        }
      room = measure_list (list, scenes->pdata[0]);
    }
  return NULL;
}

/* Like quo_export_draw(). The captions for which the view has no place are listed below it. */
GPtrArray *
quo_export_draw_captioned (QuoDiagram *diagram,
                           const QuoExportRequest *request,
                           QuoMetrics *metrics,
                           GError **error)
{
  const QuoPicture *picture = &request->picture;
  g_autoptr (GPtrArray) scenes
    = quo_export_draw (diagram, picture, request->is_paged, metrics, error);

  if (scenes == NULL || scenes->len != 1 || !wants_all_captions (request))
    return g_steal_pointer (&scenes);

  QuoScene *page = scenes->pdata[0];
  g_autoptr (QuoScene) list = draw_list (request, page);
  double room = measure_list (list, page);
  gboolean is_fixed = picture->height > 0 && !picture->may_grow;

  if (room == 0)
    return g_steal_pointer (&scenes);

  GPtrArray *fitted = is_fixed ? draw_in_given_size (diagram, request, metrics, room) : NULL;

  if (fitted != NULL)
    return fitted;
  if (is_fixed || quo_scene_get_height (list) > GROWTH_MAX * quo_scene_get_height (page))
    quo_scene_add_omission (page, _ ("some captions do not fit"));
  else
    append_list (page, list, room);
  return g_steal_pointer (&scenes);
}

/* Whether the result of the run contradicts the author's conclusion, so that the headline replaces it. */
static gboolean
is_conclusion_replaced (const QuoExportRequest *request)
{
  const QuoPicture *picture = &request->picture;

  if (*quo_run_conclusion (request->run) == '\0' || (picture->hidden & QUO_FIGURE_VERDICT) != 0)
    return FALSE;

  g_autofree char *concluded = quo_find_own_conclusion (request->run, (QuoStoryRequest){ 0 });
  QuoAnswerResult result = quo_run_answer (request->run)->result;

  return concluded == NULL && (result == QUO_ANSWER_FAILED || result == QUO_ANSWER_FOUND);
}

/* Adds the captions and the hidden times that have no moment in the run to the omissions of @result,
 * and a conclusion that the run contradicts. */
void
quo_export_warn_of_lost_captions (const QuoExportRequest *request, QuoExportResult *result)
{
  if ((request->picture.hidden & QUO_FIGURE_NARRATION) != 0)
    return;

  g_autoptr (GArray) lost = quo_run_lost_captions (request->run);
  gboolean has_steps = request->is_in_steps || request->animation.kind != QUO_ANIMATION_NONE;
  g_auto (GStrv) idle
    = has_steps ? quo_run_describe_idle_hidden_times (request->run) : g_new0 (char *, 1);
  guint n = g_strv_length (result->omissions);

  result->omissions = g_renew (char *, result->omissions, n + lost->len + g_strv_length (idle) + 2);
  for (guint i = 0; idle[i] != NULL; i++)
    result->omissions[n++] = g_strdup (idle[i]);
  for (guint i = 0; i < lost->len; i++)
    result->omissions[n++]
      = quo_run_describe_lost_caption (request->run, g_array_index (lost, guint, i));
  if (is_conclusion_replaced (request))
    result->omissions[n++]
      = g_strdup (_ ("the conclusion is left out, because the run fails or has an anomaly that "
                     "“expect” does not cover; add an expectation to keep it"));
  result->omissions[n] = NULL;
}
