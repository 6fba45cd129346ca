/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scene of a beat: its view, the card of its rule, and the strip of operations. */

#include "base/gettext.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/glyphs.h"
#include "diagram/views/checker/board.h"
#include "run/language.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#include <math.h>

/* A larger pane is scaled, px. */
#define NATURAL_WIDTH  QUO_LESSON_NATURAL_WIDTH
#define NATURAL_HEIGHT 500.0

/* The strip is compact rather than make the diagram lower than this, px. */
#define ROOMY_HEIGHT 300

/* The card of a rule stands beside the strip rather than make the diagram lower than this, px. */
#define CRAMPED_HEIGHT 240
/* It then takes this share of a row that is at least so wide, with a gap of so many px. */
#define BESIDE_SHARE 0.55
#define BESIDE_WIDTH 800.0
#define BESIDE_GAP   10.0

/* A sequence without times is enlarged by a factor between these, unless its columns are too many. */
#define SKETCH_FACTOR_MIN 1.25
#define SKETCH_FACTOR_MAX 1.7

/**
 * quo_lesson_scale:
 * @width: of the pane on the screen, px
 *
 * Returns: the factor, at least 1, by which the player enlarges a beat's scene and its caption. It
 *   divides sizes and pointer positions by that factor.
 */
double
quo_lesson_scale (double width, double height)
{
  return MAX (MIN (width / NATURAL_WIDTH, height / NATURAL_HEIGHT), 1);
}

/**
 * quo_lesson_beat_diagram:
 *
 * Returns: (transfer none): the diagram, for dragging and walking; beats with one view share it
 */
QuoDiagram *
quo_lesson_beat_diagram (QuoLessonBeat *self)
{
  QuoLessonBeats *all = ((QuoBeatState *) self)->all;
  QuoDiagram *diagram = g_hash_table_lookup (all->diagrams, self->view);

  if (diagram == NULL)
    {
      diagram = quo_diagram_new (self->view, all->run, all->metrics);
      g_hash_table_insert (all->diagrams, (gpointer) self->view, diagram);
    }
  return diagram;
}

static double
measure_foot (const QuoLessonFoot *foot)
{
  return foot->is_beside ? MAX (foot->card_height, foot->strip_height)
                         : foot->card_height + foot->strip_height;
}

static const QuoLessonFoot *
lay_out_foot (QuoBeatState *self, double width, double height)
{
  QuoLessonFoot *foot = &self->foot;
  double row = floor (width - 2 * quo_lesson_margin (width));

  if (foot->pane_width != width)
    *foot = (QuoLessonFoot){ width, quo_lesson_band_height (self, row) };
  foot->card_width = row;
  foot->card_height = foot->full_height;
  foot->is_beside = FALSE;
  foot->strip_height
    = self->beat.staging.has_strip ? quo_lesson_strip_height (self->all, FALSE) : 0;
  if (foot->strip_height > 0 && height - measure_foot (foot) < ROOMY_HEIGHT)
    foot->strip_height = quo_lesson_strip_height (self->all, TRUE);

  gboolean has_both = foot->card_height > 0 && foot->strip_height > 0;

  if (has_both && row >= BESIDE_WIDTH && height - measure_foot (foot) < CRAMPED_HEIGHT)
    {
      foot->is_beside = TRUE;
      foot->card_width = round (BESIDE_SHARE * row);
      foot->card_height = quo_lesson_band_height (self, foot->card_width);
    }
  return foot;
}

/**
 * quo_lesson_beat_view:
 * @time: is limited to the beat's interval
 * @width: of the whole pane, divided by quo_lesson_scale()
 *
 * Returns: the view of the beat's diagram, which lies at the top left of the pane. The caller may
 *   add what is selected or hovered.
 */
QuoView
quo_lesson_beat_view (QuoLessonBeat *self, QuoTime time, double width, double height)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  QuoBeatState *state = quo_lesson_beat_prepare (self);
  QuoLessonBeats *all = state->all;
  const QuoStaging *staging = &self->staging;
  QuoTime began = state->subject < quo_trace_length (all->trace)
                    ? quo_trace_time (all->trace, state->subject)
                    : staging->to;

  return (QuoView){
    .viewport.width = width,
    .viewport.height = MAX (height - measure_foot (lay_out_foot (state, width, height)), 1),
    .viewport.zoom = 1,
    .interaction.time = CLAMP (time, MIN (state->start, staging->from), staging->to),
    .interaction.emphasized = state->looked_at,
    .content.problems = all->problems,
    .content.focus = state->levels,
    .content.lowest = QUO_LEVEL_CONTEXT,
    .content.hidden = QUO_FIGURE_LEGEND | QUO_FIGURE_NARRATION,
    .content.from = MIN (began, staging->to),
    .content.to = MAX (staging->to, 1),
    .content.hides_future = TRUE,
    .content.staging = staging,
  };
}

static gboolean
is_subject (guint64 id, gpointer levels)
{
  return quo_thing_kind (id) == QUO_THING_EVENT
         && quo_relevance_level (levels, (guint32) quo_thing_index (id)) == QUO_LEVEL_SUBJECT;
}

typedef struct
{
  QuoRelevance *levels;
  GHashTable *cut; /* the events whose text has scrolled under the heads */
} Sight;

static gboolean
is_in_sight (guint64 id, gpointer data)
{
  const Sight *sight = data;

  return quo_thing_kind (id) != QUO_THING_EVENT || is_subject (id, sight->levels)
         || !g_hash_table_contains (sight->cut, GSIZE_TO_POINTER (quo_thing_index (id)));
}

static void
drop_cut_texts (QuoBeatState *self, const QuoView *view, QuoScene *scene)
{
  g_autoptr (GHashTable) cut = g_hash_table_new (NULL, NULL);
  QuoStrip strip = { 0 };

  quo_diagram_strip (quo_lesson_beat_diagram (&self->beat), view, 0, view->interaction.time,
                     &strip);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_EVENT
        && quo_scene_get_bounds (scene, i).y <= strip.head)
      g_hash_table_add (cut, GSIZE_TO_POINTER (quo_thing_index (quo_scene_get_id (scene, i))));
  quo_scene_keep (scene, is_in_sight, &(Sight){ self->levels, cut });
}

/* A sequence without times, such as a Mermaid diagram, keeps its whole layout. It scrolls just far
 * enough to show the step. */
static void
draw_sketch (QuoBeatState *self, const QuoView *view, QuoScene *scene)
{
  QuoDiagram *diagram = quo_lesson_beat_diagram (&self->beat);
  QuoView small = { .viewport.zoom = 1, .interaction.time = self->beat.staging.to };
  g_autoptr (QuoScene) part = quo_scene_new (self->all->metrics);
  double width, height;

  quo_view_set_medium (&small, QUO_MEDIUM_PICTURE);
  quo_diagram_extent (diagram, &small, &width, &height);

  double factor = CLAMP (MIN (view->viewport.width / width, view->viewport.height / height),
                         SKETCH_FACTOR_MIN, SKETCH_FACTOR_MAX);

  small.viewport.width = view->viewport.width / factor;
  quo_diagram_extent (diagram, &small, &width, &height);
  factor = MIN (factor, view->viewport.width / width);
  if (factor < 1)
    quo_scene_add_omission (scene, _ ("The diagram has too many participants for legible text."));
  small.viewport.width = width;
  small.viewport.height = view->viewport.height / factor;
  small.content.problems = view->content.problems;
  small.content.hidden = view->content.hidden | QUO_FIGURE_AXIS;
  small.content.hides_future = TRUE;
  quo_view_set_medium (&small, QUO_MEDIUM_SLIDE);
  quo_diagram_follow (diagram, &small);
  small.interaction.time = view->interaction.time;
  quo_diagram_draw (diagram, &small, part);
  drop_cut_texts (self, &small, part);
  quo_scene_light (part, QUO_STYLE_ACCENT, is_subject, self->levels);
  quo_scene_magnify (part, factor);
  quo_scene_set_size (scene, view->viewport.width, view->viewport.height);
  quo_scene_append (scene, part, 0, 0);
}

/* Draws the beat without its card and its strip. */
void
quo_lesson_beat_draw_view (QuoBeatState *self, const QuoView *view, QuoScene *scene)
{
  if (quo_moment_is_step (self->all->run) && g_str_equal (self->beat.view->id, "sequence"))
    draw_sketch (self, view, scene);
  else
    quo_diagram_draw (quo_lesson_beat_diagram (&self->beat), view, scene);
}

static void
draw_inset_view (QuoBeatState *self, const QuoView *view, double inset, QuoScene *scene)
{
  g_autoptr (QuoScene) part = quo_scene_new (self->all->metrics);
  QuoView narrow = *view;

  narrow.viewport.width -= 2 * inset;
  quo_lesson_beat_draw_view (self, &narrow, part);
  quo_scene_set_size (scene, view->viewport.width, view->viewport.height);
  quo_scene_append (scene, part, inset, 0);
}

/* Like quo_lesson_beat_draw(), but keeps @inset px free at each side of the diagram. */
void
quo_lesson_beat_draw_inset (QuoLessonBeat *self, const QuoView *view, double inset, QuoScene *scene)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  QuoBeatState *state = quo_lesson_beat_prepare (self);
  double margin = quo_lesson_margin (view->viewport.width);
  const QuoLessonFoot *foot = &state->foot;
  QuoBox row = quo_glyph_box (margin, view->viewport.height, view->viewport.width - 2 * margin,
                              foot->strip_height);
  QuoBox band = quo_glyph_box (margin, view->viewport.height, foot->card_width, foot->card_height);

  if (!foot->is_beside)
    row.y += band.height;
  else
    {
      band.x += row.width - band.width;
      row.width -= band.width + (float) BESIDE_GAP;
    }
  quo_scene_push_clip (scene, 0, 0, view->viewport.width, view->viewport.height);
  if (inset > 0)
    draw_inset_view (state, view, inset, scene);
  else
    quo_lesson_beat_draw_view (state, view, scene);
  quo_scene_pop_clip (scene);
  if (measure_foot (foot) > 0)
    quo_scene_set_size (scene, view->viewport.width, view->viewport.height + measure_foot (foot));
  quo_lesson_band_draw (state, scene, band, view->interaction.time);
  if (self->staging.has_strip)
    quo_lesson_strip_draw (state, scene, row, view->interaction.time);
}

/**
 * quo_lesson_beat_draw:
 * @view: from the latest quo_lesson_beat_view()
 * @scene: an empty scene; gets the size of the pane
 *
 * Draws the diagram, and under it the card of its rule and the strip of operations.
 */
void
quo_lesson_beat_draw (QuoLessonBeat *self, const QuoView *view, QuoScene *scene)
{
  quo_lesson_beat_draw_inset (self, view, 0, scene);
}

/**
 * quo_lesson_beat_draw_puzzle:
 * @scene: an empty scene
 *
 * Draws the board of a step in which the student is the checker.
 *
 * Returns: (transfer full) (nullable): the solution in words, or the task unless @is_solved; %NULL
 *   if the step has no board, and then nothing is drawn
 */
char *
quo_lesson_beat_draw_puzzle (QuoLessonBeat *self,
                             double width,
                             double height,
                             gboolean is_solved,
                             QuoScene *scene)
{
  QuoLessonBeats *all = ((QuoBeatState *) self)->all;
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoBoard) board
    = self->told->check >= 0
        ? quo_board_new (all->run, (QuoModel) self->told->check, all->metrics, &error)
        : NULL;

  if (error != NULL)
    quo_scene_add_omission (scene, error->message);
  if (board == NULL)
    return NULL;
  quo_board_resize (board, width, height);

  char *sentence = is_solved ? quo_board_reveal (board) : g_strdup (quo_board_task (board));

  quo_board_select (board, QUO_NO_OPERATION);
  quo_board_draw (board, scene);
  return sentence;
}
