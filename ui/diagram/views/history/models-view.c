/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The map of models as a view of its own. Without verdicts, it is the hierarchy of all models. */

#include "base/gettext.h"
#include "diagram/classes-private.h"
#include "diagram/shared/staging.h"
#include "diagram/shared/wrap.h"
#include "diagram/views/history/hierarchy.h"
#include "diagram/views/history/lesson-form.h"
#include "diagram/views/history/models.h"
#include "exercise/exercise.h"
#include "scenario/program.h"

#define MARGIN  14.0
#define NATURAL 960.0
#define LOWEST  250.0 /* px in which the map still fits */

typedef struct
{
  QuoRun *run;
  QuoMetrics *metrics;
} Models;

static gboolean
models_is_offered (QuoRun *run)
{
  if (quo_run_typed_exercise (run) != NULL)
    return FALSE;
  return quo_run_trace (run) == NULL
         || (quo_trace_n_clients (quo_run_trace (run)) > 0
             && !quo_scenario_has_plain_requests (quo_run_scenario (run)));
}

static gpointer
models_create (QuoRun *run, QuoMetrics *metrics)
{
  Models *self = g_new (Models, 1);

  *self = (Models){ run, metrics };
  return self;
}

static QuoModelMap
models_map (Models *self, const QuoView *view)
{
  QuoVerdicts *verdicts = quo_view_verdicts (view, self->run);
  double width = view->viewport.width > 0 ? view->viewport.width : NATURAL;

  return (QuoModelMap){
    .metrics = self->metrics,
    .run = self->run,
    .verdicts = verdicts,
    .is_chosen_by_user = view->content.model > 0,
    .hides_legend = !quo_view_shows (view, QUO_FIGURE_LEGEND),
    .hides_title = view->content.is_picture,
    .scope = verdicts != NULL ? quo_verdicts_scope (verdicts) : QUO_SCOPE_OPERATIONS,
    .chosen = (int) view->content.model - 1,
    .x = MARGIN - view->viewport.x,
    .y = MARGIN - view->viewport.y,
    .width = MAX (width - 2 * MARGIN, 240),
    .operations = view->content.hides_future && verdicts != NULL
                    ? quo_history_operations (quo_run_history (self->run))
                    : NULL,
    .time = view->interaction.time,
  };
}

static void
add_note (const QuoModelMap *map, const char *text, GPtrArray *lines)
{
  guint n;
  g_autofree char **wrapped
    = quo_wrap_text (map->metrics, QUO_FONT_SMALL, text, map->width, QUO_BASIS_LINES_MAX, &n);

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (lines, wrapped[i]);
}

/* The lines below the map: the coverage of the chosen model and of those with a bound, or
 * why they are undecided, and then the assumptions. */
static GPtrArray *
make_notes (const QuoModelMap *map)
{
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  if (map->verdicts == NULL)
    return lines;
  if (!quo_model_map_is_past (map, NULL, 0))
    {
      add_note (map,
                _ ("A verdict appears once playback reaches the operations that determine it."),
                lines);
      return lines;
    }

  QuoModel usual = quo_verdicts_model (map->verdicts);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      const QuoVerdict *verdict = quo_verdicts_get (map->verdicts, model);
      g_autofree char *bound = verdict != NULL ? quo_verdict_bound_text (verdict) : NULL;

      if (verdict == NULL || (bound == NULL && model != usual && (int) model != map->chosen))
        continue;
      g_autofree char *coverage = quo_verdict_coverage_text (verdict);
      g_autofree char *note
        = g_strconcat (_ (quo_model_spec (model)->title), ": ",
                       verdict->kind == QUO_VERDICT_UNDECIDED ? verdict->sentence : coverage,
                       bound != NULL ? "; " : NULL, bound, NULL);
      add_note (map, note, lines);
    }

  g_autofree char *assumptions
    = quo_verdict_assumptions_text (quo_verdicts_get (map->verdicts, usual));
  if (assumptions != NULL)
    add_note (map, assumptions, lines);
  return lines;
}

/* The baseline of a line of notes, counted from 1, below the bottom of the map. */
static double
note_offset (const QuoModelMap *map, guint nth)
{
  return nth * (quo_metrics_get_height (map->metrics, QUO_FONT_SMALL, 0) + 3);
}

/* Returns the notes. In a picture, the map fills the height that they leave. */
static GPtrArray *
lay_out (Models *self, const QuoView *view, QuoModelMap *ret_map)
{
  *ret_map = models_map (self, view);

  GPtrArray *notes = make_notes (ret_map);

  if (!quo_view_shows (view, QUO_FIGURE_CARDS))
    g_ptr_array_set_size (notes, 0);
  if (view->content.is_picture && view->viewport.height > 0)
    ret_map->height = view->viewport.height - 2 * MARGIN - note_offset (ret_map, notes->len) - 1;
  return notes;
}

static void
measure_all (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  if (view->content.staging != NULL)
    {
      *ret_width = view->viewport.width;
      *ret_height = view->viewport.height;
      return;
    }
  if (!quo_view_shows (view, QUO_FIGURE_VERDICT))
    {
      quo_model_hierarchy_extent (view, ret_width, ret_height);
      return;
    }

  QuoModelMap map;
  g_autoptr (GPtrArray) notes = lay_out (data, view, &map);

  *ret_width = map.width + 2 * MARGIN;
  *ret_height = MAX (quo_model_map_height (&map) + note_offset (&map, notes->len) + 2 * MARGIN,
                     view->viewport.height);
}

static void
models_extent (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  measure_all (data, view, ret_width, ret_height);
  *ret_width *= MAX (view->viewport.zoom, 1);
  *ret_height *= MAX (view->viewport.zoom, 1);
}

static void
draw_all (gpointer data, const QuoView *view, QuoScene *scene)
{
  quo_scene_set_title (scene, _ ("Consistency models"));
  if (!quo_view_shows (view, QUO_FIGURE_VERDICT))
    {
      quo_model_hierarchy_draw (view, scene);
      return;
    }

  QuoModelMap map;
  g_autoptr (GPtrArray) notes = lay_out (data, view, &map);

  if (view->content.is_picture
      && quo_model_map_height (&map) + note_offset (&map, notes->len) + MARGIN
           > view->viewport.height)
    quo_scene_add_omission (scene, _ ("the hierarchy of models does not fit"));
  quo_model_map_draw (&map, scene);

  double bottom = map.y + quo_model_map_height (&map);
  for (guint i = 0; i < notes->len; i++)
    quo_wrap_line (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                   notes->pdata[i],
                   (QuoPoint){ (float) map.x, (float) (bottom + note_offset (&map, i + 1)) },
                   map.width);
}

static void
draw_zoomed (gpointer data, const QuoView *view, QuoScene *scene)
{
  g_autoptr (QuoScene) part = quo_scene_new (quo_scene_get_metrics (scene));
  QuoView natural = *view;

  natural.viewport.x /= view->viewport.zoom;
  natural.viewport.y /= view->viewport.zoom;
  draw_all (data, &natural, part);
  quo_history_add_magnified (scene, part, view->viewport.zoom);
}

static void
models_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  if (view->content.staging == NULL)
    {
      if (view->viewport.zoom > 1)
        draw_zoomed (data, view, scene);
      else
        draw_all (data, view, scene);
      return;
    }

  double factor = CLAMP (MIN (view->viewport.width / NATURAL, view->viewport.height / LOWEST), 1,
                         QUO_LESSON_MAGNIFICATION);
  QuoView small = quo_history_lesson_view (view, factor);
  g_autoptr (QuoScene) part = quo_scene_new (quo_scene_get_metrics (scene));

  if (view->content.staging->is_question)
    {
      small.content.verdicts = NULL;
      small.content.never_checks = TRUE;
    }
  draw_all (data, &small, part);
  quo_history_add_magnified (scene, part, factor);
}

static gboolean
models_show_verdicts (QuoRun *run)
{
  return TRUE;
}

const QuoDiagramClass quo_models_diagram = {
  .id = "models",
  .title = N_ ("Models"),
  .summary = N_ ("The hierarchy of consistency models, with the verdict for each"),
  .shows_verdicts = models_show_verdicts,
  .fills = TRUE,
  .is_offered = models_is_offered,
  .create = models_create,
  .destroy = g_free,
  .extent = models_extent,
  .draw = models_draw,
};
