/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Divides a frame among the lanes, the verdict and the models. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/staging.h"
#include "history/classroom/classroom.h"

#include <math.h>

#define ARROW_ROOM     26.0 /* below the last lane, for an arrow and its label */
#define CYCLE_ROOM     22.0 /* more between two lanes, for numbered arrows */
#define GUTTER_MAX     130.0
#define LANE_LEAST     34.0
#define LANE_ROOMY     44.0 /* a picture drops other parts to keep this */
#define LANE_NATURAL   54.0
#define LANE_MOST      64.0
#define LANE_PICTURE   170.0 /* the most in a picture */
#define LANES_ROOMY    6
#define LANES_FOLDED   10 /* more are counted instead of drawn */
#define NATURAL_WIDTH  1000.0
#define WIDEST         2400.0
#define READABLE       40.0  /* px of a typical operation at natural size */
#define OPERATION_ROOM 200.0 /* the most px that one operation adds to a picture */
#define LABEL_ROOM     120.0 /* after the last operation of a violation */

static gboolean
is_emphasized (const QuoHistoryFrame *frame, guint32 lane)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);

  return trace != NULL
         && quo_view_emphasizes (frame->view, quo_trace_n_nodes (trace) + frame->self->lanes[lane]);
}

/* Marks the lanes of the excerpt, or else those of the violation and as many others as fit. */
static void
want_lanes (const QuoHistoryFrame *frame, gboolean *is_wanted)
{
  guint32 n_lanes = frame->self->n_lanes, n = 0;
  gboolean is_staged = frame->view->content.staging != NULL;
  guint most
    = is_staged ? (guint) MAX ((frame->view->viewport.height - 100) / LANE_LEAST, 2) : LANES_FOLDED;
  gboolean is_folded
    = (is_staged || frame->view->content.lowest > QUO_LEVEL_ROUTINE) && n_lanes > most;

  if (frame->excerpt != NULL)
    {
      quo_each (const QuoExcerptBar, bar, frame->excerpt->bars)
        is_wanted[quo_history_lane (frame, bar->operation)] = TRUE;
      return;
    }
  for (guint32 i = 0; frame->verdict != NULL && i < frame->verdict->n_operations; i++)
    is_wanted[quo_history_lane (frame, frame->verdict->operations[i])] = TRUE;
  if (frame->is_zoomed)
    return;
  for (guint32 i = 0; i < n_lanes; i++)
    {
      is_wanted[i] |= is_emphasized (frame, i);
      n += is_wanted[i] ? 1 : 0;
    }
  for (guint32 i = 0; i < n_lanes && (!is_folded || n < most - 1); i++)
    {
      n += is_wanted[i] ? 0 : 1;
      is_wanted[i] = TRUE;
    }
}

static void
choose_lanes (QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;
  g_autofree gboolean *is_wanted = g_new0 (gboolean, self->n_lanes + 1);

  want_lanes (frame, is_wanted);
  g_array_set_size (frame->shown, 0);
  frame->n_hidden = 0;
  for (guint32 i = 0; i < self->n_lanes; i++)
    {
      /* A lesson keeps the lanes that it will need, so that nothing moves. */
      if (frame->view->content.hides_future
          && frame->o->called_at[self->operations[self->starts[i]]]
               > (frame->view->content.staging != NULL ? frame->view->content.staging->lesson_to
                                                       : frame->view->interaction.time))
        continue;
      if (is_wanted[i])
        g_array_append_val (frame->shown, i);
      else if (!frame->is_zoomed && frame->excerpt == NULL)
        frame->n_hidden++;
    }
}

static double
name_width (const QuoHistoryFrame *frame, const char *name)
{
  return ceil (quo_metrics_get_width (frame->self->metrics, QUO_FONT_STRONG, 0, name))
         + 2 * QUO_HISTORY_MARGIN;
}

/* Makes room for the names of the lanes and the replicas. */
static void
fit_gutter (QuoHistoryFrame *frame)
{
  double widest = frame->self->gutter;
  char buffer[32];

  for (guint i = 0; (frame->excerpt != NULL || frame->is_alone) && i < frame->shown->len; i++)
    {
      g_autofree char *name
        = quo_history_lane_name (frame, g_array_index (frame->shown, guint32, i));

      widest = MAX (widest, name_width (frame, name));
    }
  for (guint i = 0; i < frame->n_replicas; i++)
    widest = MAX (widest, name_width (frame, quo_trace_label (quo_run_trace (frame->self->run),
                                                              frame->replicas[i], buffer)));
  if (frame->n_hidden > 0)
    {
      g_autofree char *name = quo_history_others_name (frame);

      widest = MAX (widest, name_width (frame, name) - QUO_HISTORY_MARGIN);
    }
  if (frame->is_alone)
    widest = 1.25 * widest + QUO_HISTORY_PERSON;
  frame->gutter = MIN (widest, MAX (0.4 * frame->width, GUTTER_MAX));
}

/* The width at which a typical operation can be read. */
static double
natural_width (QuoHistoryDiagram *self)
{
  const QuoOperations *o = quo_history_operations (self->history);
  double sum = 0, n = 0;

  for (guint32 i = 0; i < MIN (o->n, 1000); i++)
    if (o->end[i] != QUO_RANK_NEVER)
      {
        sum += (double) (o->returned_at[i] - o->called_at[i]);
        n++;
      }
  if (sum <= 0)
    return NATURAL_WIDTH;
  return CLAMP (self->gutter + (double) (self->axis.to - self->axis.from) / (sum / n) * READABLE,
                NATURAL_WIDTH, CLAMP (o->n * OPERATION_ROOM, NATURAL_WIDTH, WIDEST));
}

/* The usual places of an exercise's operations would give its answer away. */
static void
use_columns (QuoHistoryFrame *frame)
{
  frame->o = frame->self->in_columns;
  frame->axis = (QuoHistoryAxis){ 0 };
  for (guint32 i = 0; i < frame->o->n; i++)
    frame->axis.to = MAX (frame->axis.to, frame->o->returned_at[i]);
}

/* The hierarchy has the verdicts on the whole history. */
static gboolean
wants_map (const QuoHistoryFrame *frame)
{
  gboolean has_one_question
    = frame->check != NULL || quo_history_is_classroom (frame->self->history);

  if (!quo_view_shows (frame->view, QUO_FIGURE_MODELS) || frame->self->has_requests
      || (has_one_question && frame->view->content.is_picture))
    return FALSE;
  return !frame->view->content.hides_future
         || frame->view->interaction.time >= frame->self->axis.to;
}

QuoModelMap
quo_history_map (const QuoHistoryFrame *frame)
{
  return (QuoModelMap){
    .metrics = frame->self->metrics,
    .run = frame->self->run,
    .verdicts = frame->verdicts,
    .scope = frame->self->scope,
    .chosen = frame->model,
    .is_chosen_by_user = frame->view->content.model > 0,
    .has_workload = frame->self->check != NULL && quo_run_scenario (frame->self->run) == NULL,
    .hides_legend = !quo_view_shows (frame->view, QUO_FIGURE_LEGEND),
    .x = QUO_HISTORY_MARGIN,
    .y = frame->map_y,
    .width = frame->width - 2 * QUO_HISTORY_MARGIN,
  };
}

static void
scale_axis (QuoHistoryFrame *frame)
{
  const QuoHistoryAxis *axis = &frame->axis;
  const QuoOperations *o = frame->o;
  double room
    = quo_history_content_width (frame) - frame->gutter - QUO_HISTORY_MARGIN - QUO_HISTORY_END;
  double length = (double) MAX (axis->to - axis->from - axis->idle_cut, 1);

  /* A short last bar has its text behind it. */
  if (frame->is_zoomed)
    room -= MIN (LABEL_ROOM, room / 5);
  else if (o->n > 0)
    {
      /* The scale must not change while the future is revealed. */
      QuoView whole = { 0 };
      QuoHistoryFrame later
        = { .self = frame->self, .o = o, .view = &whole, .has_verbs = frame->has_verbs };
      g_autofree char *text = quo_history_short_text (&later, o->n - 1, FALSE);
      double width = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text) + 10;

      if (room * (double) (axis->to - o->called_at[o->n - 1]) < (width + 14) * length)
        room -= MIN (MAX (width, READABLE), room / 4);
    }
  frame->scale = MAX (room, 20) / length;
}

/* Arrows within a lane take room above and beneath it. */
static double
arrow_room (const QuoHistoryFrame *frame)
{
  gboolean has_arrows
    = (frame->verdict != NULL && frame->verdict->n_edges > 1) || quo_history_has_argument (frame);

  return has_arrows || frame->view->content.staging != NULL ? ARROW_ROOM : 0;
}

static double
head_height (const QuoHistoryFrame *frame)
{
  return frame->axis_height + quo_history_faults_height (frame) + 8 + arrow_room (frame) / 2;
}

static double
with_gap (double height)
{
  return height > 0 ? height + QUO_HISTORY_MARGIN / 2 : 0;
}

/* Returns the height that is left for the lanes of the clients, or for the cycle. */
static double
find_room (const QuoHistoryFrame *frame)
{
  double room = frame->view->viewport.height - with_gap (frame->card_height)
                - with_gap (frame->map_height) - QUO_HISTORY_MARGIN;

  if (frame->view->viewport.height <= 0)
    return G_MAXFLOAT;
  if (frame->shows_cycle)
    return room;
  return room - head_height (frame) - arrow_room (frame) - frame->legend_height
         - frame->argument_height - frame->n_replicas * frame->replica_height;
}

/* A picture cannot scroll. It gives up the models, the details of the card and then the card. */
static void
make_room (QuoHistoryFrame *frame, double needed)
{
  if (find_room (frame) < needed && frame->map_height > 0)
    {
      frame->map_height = 0;
      frame->dropped |= QUO_FIGURE_MODELS;
    }
  if (find_room (frame) < needed && frame->card_height > 0)
    {
      frame->is_card_short = TRUE;
      frame->card_height = quo_history_card_height (frame);
    }
  if (find_room (frame) < needed && frame->card_height > 0)
    {
      frame->card_height = 0;
      frame->dropped |= QUO_FIGURE_CARDS;
    }
}

static void
measure_parts (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  QuoModelMap map = quo_history_map (frame);

  frame->axis_height = quo_history_axis_height (frame);
  frame->map_height = wants_map (frame) ? quo_model_map_height (&map) : 0;
  frame->legend_height = quo_history_legend_height (frame);
  frame->argument_height = quo_history_argument_height (frame);
  if (quo_view_shows (view, QUO_FIGURE_CARDS) && quo_view_shows (view, QUO_FIGURE_VERDICT))
    frame->card_height = quo_history_card_height (frame);
}

/* The height of what stands in place of the lanes. @room is the height to fill, or 0. */
static double
cycle_height (QuoHistoryFrame *frame, double room)
{
  return frame->has_cycle ? quo_history_cycle_height (frame, room) : frame->argument_height;
}

/* From the top: the lanes, the verdict and the models. A violation's verdict comes first. */
static void
stack_parts (QuoHistoryFrame *frame, double needed)
{
  const QuoView *view = frame->view;
  guint rows = MAX (frame->shown->len + (frame->n_hidden > 0), 1);
  double least = LANE_LEAST + frame->bar_height - QUO_HISTORY_BAR, room = find_room (frame);
  double natural = (frame->is_zoomed ? LANE_MOST : LANE_NATURAL) + least - LANE_LEAST;

  if (quo_history_has_argument (frame))
    {
      least += CYCLE_ROOM;
      natural += CYCLE_ROOM;
    }

  if (view->viewport.height <= 0)
    frame->lane_height = ceil (MAX (natural, frame->shows_cycle ? 0 : needed / rows));
  else if (view->content.is_picture)
    frame->lane_height = CLAMP (room / rows, frame->bar_height + 2, LANE_PICTURE);
  else if (frame->is_alone)
    frame->lane_height = floor (CLAMP (room / rows, least, LANE_PICTURE));
  else
    frame->lane_height
      = frame->is_zoomed ? natural : CLAMP (room / rows, least, MAX (least, LANE_MOST));
  frame->card_y = QUO_HISTORY_MARGIN / 2;
  frame->axis_y = frame->is_zoomed ? QUO_HISTORY_MARGIN / 2 + with_gap (frame->card_height) : 0;
  frame->lanes_y = frame->axis_y + head_height (frame);

  double spare = (view->content.is_picture || frame->is_alone) && view->viewport.height > 0
                   ? MAX (room - rows * frame->lane_height - (frame->is_alone ? 1 : 0), 0)
                   : 0;

  frame->lanes_y += spare / 2;
  frame->replicas_y = frame->lanes_y + rows * frame->lane_height + arrow_room (frame);
  frame->lanes_end = frame->replicas_y + frame->n_replicas * frame->replica_height + spare / 2;
  frame->is_split = frame->is_alone && rows == 2 && frame->n_replicas > 0;
  if (frame->is_split)
    frame->replicas_y = frame->lanes_y + frame->lane_height;
  frame->map_y = frame->lanes_end + frame->legend_height + frame->argument_height;
  if (frame->shows_cycle)
    {
      frame->cycle_room
        = (view->content.is_picture || frame->is_alone) && view->viewport.height > 0 ? room : 0;
      frame->lanes_end = frame->axis_y + cycle_height (frame, frame->cycle_room);
      frame->map_y = frame->lanes_end;
    }
  if (!frame->is_zoomed)
    {
      frame->card_y = frame->map_y + QUO_HISTORY_MARGIN / 2;
      frame->map_y += with_gap (frame->card_height);
    }
  frame->height
    = frame->map_y + with_gap (frame->map_height) + QUO_HISTORY_MARGIN / (frame->is_zoomed ? 2 : 1);
  frame->map_y += QUO_HISTORY_MARGIN / 2;
}

/* The names depend on the operations that fit, and these on the room that the names leave. */
static void
fit_excerpt (QuoHistoryFrame *frame)
{
  double room = frame->view->content.is_picture ? find_room (frame) : G_MAXFLOAT;
  /* A picture zooms to its time range only if there is no excerpt. Zooming must not produce one. */
  gboolean is_ranged = frame->view->content.is_picture
                       && (frame->view->content.from > 0 || frame->view->content.to > 0);

  for (double gutter = 0; gutter < frame->gutter;)
    {
      gutter = frame->gutter;
      g_clear_pointer (&frame->excerpt, quo_excerpt_free);
      frame->excerpt
        = quo_excerpt_new (frame,
                           (is_ranged ? frame->width : quo_history_content_width (frame)) - gutter
                             - 2 * QUO_HISTORY_MARGIN,
                           room);
      choose_lanes (frame);
      fit_gutter (frame);
      frame->gutter = MAX (frame->gutter, gutter);
    }
  frame->has_verbs = frame->is_zoomed || frame->excerpt != NULL || is_ranged;
  if (frame->excerpt == NULL)
    return;
  frame->bar_height = frame->excerpt->bar_height;
  frame->legend_height = quo_history_legend_height (frame);
}

/* The history of @self must have been read. */
void
quo_history_frame_init (QuoHistoryFrame *frame, QuoHistoryDiagram *self, const QuoView *view)
{
  *frame = (QuoHistoryFrame){
    .self = self,
    .view = view,
    .o = quo_history_operations (self->history),
    .model = -1,
    .wrong = QUO_STYLE_BAD,
    .axis = self->axis,
    .bar_height = QUO_HISTORY_BAR,
    .replica_height = QUO_HISTORY_REPLICA,
    .is_alone = !view->content.is_picture && view->content.staging == NULL
                && view->viewport.height > 0 && !quo_view_shows (view, QUO_FIGURE_CARDS)
                && !quo_view_shows (view, QUO_FIGURE_MODELS),
    .shown = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .bars = g_array_new (FALSE, FALSE, sizeof (QuoBox)),
  };
  if (self->in_columns != NULL && !quo_view_shows (view, QUO_FIGURE_VERDICT))
    use_columns (frame);
  quo_history_find_verdict (frame);

  gboolean is_excerpt = quo_excerpt_is_wanted (frame);
  gboolean is_short = frame->is_zoomed || frame->o->n <= QUO_HISTORY_FEW
                      || (is_excerpt && quo_excerpt_may_omit (frame));

  frame->width = view->viewport.width > 0 ? view->viewport.width
                 : is_short               ? NATURAL_WIDTH
                                          : natural_width (self);
  if (frame->is_zoomed)
    {
      frame->axis = quo_history_violation_axis (frame);
      if (!frame->shows_cycle)
        quo_history_choose_replicas (frame);
      if (self->has_times)
        quo_history_find_idle (&frame->axis, frame->o, frame->verdict->operations,
                               frame->verdict->n_operations);
    }
  choose_lanes (frame);
  fit_gutter (frame);
  measure_parts (frame);
  if (frame->is_alone)
    frame->replica_height
      = CLAMP (view->viewport.height / (frame->shown->len + frame->n_replicas + 0.5),
               QUO_HISTORY_REPLICA, LANE_PICTURE);

  double needed = frame->shows_cycle ? cycle_height (frame, 0)
                                     : MIN (frame->shown->len, LANES_ROOMY) * LANE_ROOMY;

  if (view->content.is_picture)
    make_room (frame, needed);
  frame->has_verbs = frame->is_zoomed || is_excerpt || (view->content.staging != NULL && is_short);
  if (is_excerpt)
    fit_excerpt (frame);
  /* The card and the names, which are final now, decide how the texts of the axis wrap. */
  frame->axis_height = quo_history_axis_height (frame);
  scale_axis (frame);
  stack_parts (frame, needed);
}

void
quo_history_frame_clear (QuoHistoryFrame *frame)
{
  g_clear_pointer (&frame->shown, g_array_unref);
  g_clear_pointer (&frame->bars, g_array_unref);
  g_clear_pointer (&frame->involved, g_array_unref);
  g_clear_pointer (&frame->excerpt, quo_excerpt_free);
}
