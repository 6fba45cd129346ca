/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Boxes with text: steps of the story, and callouts that say what is wrong.
 *
 * No box covers a message. Boxes stand in a margin beside the columns. In a view that is
 * too narrow for one, a callout stands between the rows, where no message is under way.
 */

#include "diagram/sequence/sequence-private.h"

#include "base/gettext.h"
#include "diagram/shared/wrap.h"
#include "run/steps.h"

#include <math.h>
#include <string.h>

#define TEXT_WIDTH   230.0
#define TEXT_LINES   40
#define APART        8.0   /* px between two boxes in the margin */
#define STEP_ROOM    14.0  /* px between the rows for the number of a step */
#define CALM_ROWS    8     /* rows that a callout may move down */
#define PAD          8.0
#define NEAR         18.0  /* px from the event at the least */
#define REACH        220.0 /* px that a callout may be away from its event */
#define ABOVE        7.0   /* px between an event and the callout below it */
#define CALLOUTS_MAX 60
#define DRIFT        90.0  /* px that a box may stand below its event before the rows move */
#define ANCHOR_REACH 4000  /* events that are searched for the subject of a step */
#define BREAK_REACH  22.0  /* px from the middle of a break to a number above it */
#define BADGE        9.0   /* radius of a number */

static QuoFont
box_font (const QuoStop *stop)
{
  return stop->is_story ? QUO_FONT_BODY : QUO_FONT_SMALL;
}

static double
line_height (QuoSequence   *self,
             const QuoStop *stop)
{
  return ceil (quo_metrics_get_height (self->metrics, box_font (stop), 0));
}

static double
box_height (QuoSequence   *self,
            const QuoStop *stop)
{
  return stop->n_lines * line_height (self, stop) + 2 * PAD - 2;
}

static QuoFont
line_font (const QuoStop *stop,
           guint          line)
{
  return line < stop->n_title_lines ? QUO_FONT_SMALL_STRONG : box_font (stop);
}

static void
break_lines (QuoSequence *self,
             QuoStop     *stop)
{
  double width = self->shape.margin > 0 ? self->shape.margin - 2 * APART - 2 * PAD : TEXT_WIDTH;
  g_autoptr(GStrvBuilder) lines = g_strv_builder_new ();
  g_auto(GStrv) title = quo_wrap_text (self->metrics, QUO_FONT_SMALL_STRONG,
                                       stop->title != NULL ? stop->title : "", width,
                                       TEXT_LINES, &stop->n_title_lines);
  g_auto(GStrv) text = quo_wrap_text (self->metrics, box_font (stop), stop->text, width,
                                      TEXT_LINES, &stop->n_lines);

  g_strv_builder_addv (lines, (const char **) title);
  g_strv_builder_addv (lines, (const char **) text);
  stop->lines = g_strv_builder_end (lines);
  stop->n_lines += stop->n_title_lines;
}

static gboolean
is_looked_at (QuoSequence        *self,
              const QuoStoryStep *step,
              guint               participant)
{
  char buffer[32];

  if (participant == G_MAXUINT || self->column_of[participant] == G_MAXUINT)
    return FALSE;
  return step->look_at == NULL || step->look_at[0] == NULL ||
         g_strv_contains (step->look_at, quo_trace_label (self->trace, participant, buffer));
}

/* A caption that follows its anchor is not about anything earlier. A lesson's anchor only ends the
 * motion of its step. */
static guint32
find_earliest_subject (QuoRun *run,
                       guint   nth)
{
  QuoScenario *scenario = quo_run_scenario (run);
  const QuoJson *at = quo_json_get (quo_scenario_step_json (scenario, nth), "at");

  if (quo_scenario_is_lesson (scenario) || quo_json_get (at, "after") == NULL)
    return 0;
  return quo_run_anchor_event (run, at);
}

/* The event that a step narrates: the latest of the subject at a participant that the step looks
 * at, since the step before. A notable event shortly before that one is preferred. */
static guint32
find_subject (QuoSequence   *self,
              const QuoRows *rows,
              guint          nth)
{
  const QuoStoryStep *step = quo_run_story (self->run, nth);
  QuoTime since = nth > 0 ? quo_run_story (self->run, nth - 1)->at : -1;
  QuoTime flight = quo_trace_index_typical_flight (self->index);
  guint32 end = quo_trace_find (self->trace, step->at), latest = QUO_NO_EVENT;
  guint32 first = find_earliest_subject (self->run, nth);

  for (guint32 i = end; i-- > first && end - i < ANCHOR_REACH;)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoTime time = quo_trace_time (self->trace, i);

      if (time <= since ||
          (latest != QUO_NO_EVENT && time < quo_trace_time (self->trace, latest) - 2 * flight))
        break;
      if (kind == QUO_EVENT_START || kind == QUO_EVENT_SYNC || kind == QUO_EVENT_LOSE ||
          (rows->fold != NULL && quo_rows_level (rows, i) != QUO_LEVEL_SUBJECT) ||
          !is_looked_at (self, step, quo_trace_node (self->trace, i)))
        continue;
      if (quo_trace_is_notable (self->trace, i))
        return i;
      if (latest == QUO_NO_EVENT)
        latest = i;
    }
  return latest;
}

void
quo_sequence_add_story (QuoSequence   *self,
                        const QuoRows *rows,
                        guint          nth)
{
  const QuoStoryStep *step = quo_run_story (self->run, nth);

  if (step == NULL || step->text == NULL || step->at > quo_trace_end (self->trace))
    return;
  QuoStop *stop = g_new0 (QuoStop, 1);
  *stop = (QuoStop) { .is_story = TRUE, .nth = nth, .text = step->text,
                      .style = QUO_STYLE_NOTE, .event = QUO_NO_EVENT };
  if (self->shape.margin > 0)
    {
      break_lines (self, stop);
      /* Under a filter, the nearest event that is drawn may have nothing to do with the step. */
      if (rows->fold == NULL || !quo_fold_is_only (rows->fold))
        stop->event = find_subject (self, rows, nth);
    }
  quo_sequence_add_stop (self, stop,
                         stop->event != QUO_NO_EVENT ? quo_trace_time (self->trace, stop->event)
                                                     : step->at,
                         self->shape.margin > 0 || self->shape.is_to_scale ? 0 : STEP_ROOM);
}

/* Further events with the same problem have only a sign. */
static gboolean
is_stated (QuoSequence *self,
           const char  *title)
{
  for (guint i = 0; i < self->stops->len; i++)
    if (g_strcmp0 (((const QuoStop *) self->stops->pdata[i])->title, title) == 0)
      return TRUE;
  return FALSE;
}

/* When a message that is drawn arrives; 0 for any other event. */
static QuoTime
arrival_of (const QuoRows *rows,
            guint32        send)
{
  if (quo_trace_kind (rows->trace, send) != QUO_EVENT_SEND ||
      quo_trace_peer (rows->trace, send) == QUO_NO_EVENT ||
      !quo_rows_shows (rows, send))
    return 0;
  return quo_trace_time (rows->trace, quo_trace_peer (rows->trace, send));
}

/* The first moment after @event at which no message is under way. If that is far off, the
 * moment right after @event. */
static QuoTime
find_calm (const QuoRows *rows,
           guint32        event)
{
  g_autoptr(GArray) crossing = g_array_new (FALSE, FALSE, sizeof (guint32));
  QuoTime time = quo_trace_time (rows->trace, event), until = time;
  guint32 last = quo_rows_of_event (rows, event) + CALM_ROWS;

  quo_trace_index_crossing (rows->index, event, crossing);
  for (guint i = 0; i < crossing->len; i++)
    until = MAX (until, arrival_of (rows, g_array_index (crossing, guint32, i)));
  for (guint32 i = event; i < quo_trace_length (rows->trace) &&
                          quo_trace_time (rows->trace, i) <= until; i++)
    {
      if (quo_rows_of_event (rows, i) > last)
        return time + 1;
      until = MAX (until, arrival_of (rows, i));
    }
  return until + 1;
}

/* Whether @event is missing from a picture, where a pointer to it would meet something else. A
 * violated invariant belongs to a node and a time, and needs no mark. */
static gboolean
is_left_out (const QuoView *view,
             const QuoRows *rows,
             guint32        event)
{
  return view->is_picture && !quo_rows_shows (rows, event) &&
         quo_trace_kind (rows->trace, event) != QUO_EVENT_VIOLATION;
}

/* Adds a stop for each problem. */
void
quo_sequence_add_callouts (QuoSequence   *self,
                           const QuoView *view,
                           const QuoRows *rows)
{
  guint n = quo_sequence_problems (view) != NULL ? quo_problems_count (view->problems) : 0;

  for (guint i = 0, n_added = 0; i < n && n_added < CALLOUTS_MAX; i++)
    {
      const QuoProblem *problem = quo_problems_nth (view->problems, i);
      if (!quo_sequence_calls_out (self, view, problem) || is_stated (self, problem->title))
        continue;
      if (quo_view_ends_at_time (view) &&
          (is_left_out (view, rows, problem->event) ||
           quo_trace_time (self->trace, problem->event) < view->from ||
           quo_trace_time (self->trace, problem->event) > view->to))
        continue;
      QuoStop *stop = g_new0 (QuoStop, 1);
      *stop = (QuoStop) { .title = problem->title, .event = problem->event,
                          .text = problem->text, .style = quo_problem_style (problem) };
      break_lines (self, stop);
      if (self->shape.margin > 0 || self->shape.row < QUO_SEQUENCE_LABEL_ROW)
        quo_sequence_add_stop (self, stop, quo_trace_time (self->trace, stop->event), 0);
      else
        quo_sequence_add_stop (self, stop, find_calm (rows, stop->event),
                               box_height (self, stop) + ABOVE + 6);
      n_added++;
    }
}

/* Stacks the boxes in the margin. If @moves_rows, rows move down so that each box stays beside
 * its moment. */
void
quo_sequence_spread_margin (QuoSequence *self,
                            QuoRows     *rows,
                            gboolean     moves_rows)
{
  double free_from = -G_MAXDOUBLE, before = 0;
  guint32 row = G_MAXUINT32;

  for (guint i = 0; i < self->gaps->len; i++)
    {
      QuoGap *gap = &g_array_index (self->gaps, QuoGap, i);
      QuoStop *stop = g_ptr_array_index (self->stops, gap->what);
      gap->before = before;
      if (stop->text != NULL)
        {
          double y = quo_rows_gap_y (rows, gap);
          if (moves_rows)
            gap->size = rows->is_to_scale || gap->row == row ? 0 : MAX (free_from - y - DRIFT, 0);
          stop->top = MAX (y + gap->size - APART, free_from);
          free_from = stop->top + box_height (self, stop) + APART;
          row = gap->row;
        }
      before += gap->size;
    }
  self->story_end = free_from;
}

static gboolean
is_in_range (const QuoView *view,
             const QuoGap  *gap)
{
  return gap->at >= view->from && (view->to <= 0 || gap->at <= view->to);
}

/* Returns the height that the boxes of the time range need in the margin, px. */
double
quo_sequence_boxes_height (QuoSequence   *self,
                           const QuoView *view)
{
  double height = 0;

  for (guint i = 0; i < self->gaps->len && self->shape.margin > 0; i++)
    {
      const QuoGap *gap = &g_array_index (self->gaps, QuoGap, i);
      const QuoStop *stop = g_ptr_array_index (self->stops, gap->what);

      if (stop->text != NULL && is_in_range (view, gap))
        height += box_height (self, stop) + APART;
    }
  return height;
}

/* Returns where the callouts of the events up to @time end between the rows, content px. */
double
quo_sequence_callouts_end (QuoSequence   *self,
                           const QuoRows *rows,
                           QuoTime        time)
{
  double end = 0;

  for (guint i = 0; i < rows->n_gaps; i++)
    {
      const QuoStop *stop = g_ptr_array_index (self->stops, rows->gaps[i].what);

      if (stop->title != NULL && quo_trace_time (self->trace, stop->event) <= time)
        end = MAX (end, quo_rows_gap_y (rows, &rows->gaps[i]) + rows->gaps[i].size);
    }
  return end;
}

/* Where a step without an event points, content px. In the first half of a break, it stands above
 * the break. */
static double
step_y (const QuoRows *rows,
        const QuoGap  *gap)
{
  if (gap->row > 0 && quo_rows_is_quiet (rows, gap->row - 1))
    {
      const QuoQuiet *quiet = quo_fold_quiet (rows->fold, quo_fold_row (rows->fold, gap->row - 1));

      if (gap->at - quiet->from < quiet->to - gap->at)
        return quo_rows_row_y (rows, gap->row - 1) - BREAK_REACH;
    }
  return quo_rows_gap_y (rows, gap) + gap->size;
}

/* A picture cannot be scrolled: it has whole boxes, moved in from its edges. */
static void
keep_on_page (QuoSequenceFrame *frame)
{
  GArray *callouts = frame->self->callouts;
  double edge = frame->view->height - 2;

  for (guint i = callouts->len; i-- > 0;)
    {
      QuoBox *box = &g_array_index (callouts, QuoCallout, i).box;
      box->y = (float) MIN (box->y, edge - box->height);
      edge = box->y - APART;
    }
  edge = frame->head + 2;
  for (guint i = 0; i < callouts->len; i++)
    {
      QuoBox *box = &g_array_index (callouts, QuoCallout, i).box;
      box->y = (float) MAX (box->y, edge);
      edge = box->y + box->height + APART;
    }
}

/* Drops the earliest boxes of a picture that has no room for all of them. */
static void
drop_excess (QuoSequenceFrame *frame)
{
  GArray *callouts = frame->self->callouts;
  double room = frame->view->height - frame->head - 4 + APART;
  guint n = callouts->len;

  for (; n > 0; n--)
    {
      room -= g_array_index (callouts, QuoCallout, n - 1).box.height + APART;
      if (room < 0)
        break;
    }
  if (n == 0)
    return;

  g_autofree char *text = g_strdup_printf (ngettext ("%u note in the margin does not fit",
                                                     "%u notes in the margin do not fit", n), n);

  quo_scene_add_omission (frame->scene, text);
  g_array_remove_range (callouts, 0, n);
}

/* Whether the box of @callout belongs to this frame. A picture of one moment tells the story up
 * to that moment, and always has its current step. */
static gboolean
has_box (const QuoSequenceFrame *frame,
         const QuoCallout       *callout)
{
  const QuoView *view = frame->view;
  const QuoStop *stop = callout->stop;
  QuoScenario *scenario = quo_run_scenario (frame->self->run);

  if (!view->is_whole && !view->is_picture)
    return callout->box.y <= view->height && callout->box.y + callout->box.height >= frame->head;
  if (!view->is_whole && stop->is_story)
    {
      if (quo_run_story (frame->self->run, stop->nth)->at > view->time)
        return FALSE;
      if (stop->nth + 1 == quo_scenario_n_story (scenario) ||
          quo_run_story (frame->self->run, stop->nth + 1)->at > view->time)
        return TRUE;
    }
  else if (!view->is_whole && quo_trace_time (frame->self->trace, stop->event) > view->time)
    return FALSE;
  return callout->y >= frame->head && callout->y <= view->height;
}

static void
place_in_margin (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;

  for (guint i = 0; i < frame->rows.n_gaps; i++)
    {
      const QuoGap *gap = &frame->rows.gaps[i];
      const QuoStop *stop = g_ptr_array_index (self->stops, gap->what);
      if (stop->text == NULL || !is_in_range (view, gap))
        continue;
      QuoCallout callout = {
        .stop = stop, .x = frame->gutter,
        .y = stop->event == QUO_NO_EVENT
               ? step_y (&frame->rows, gap) - view->y
               : quo_sequence_y (frame, stop->event),
        .box = { (float) (view->width - frame->margin + APART), (float) (stop->top - view->y),
                 (float) (frame->margin - 2 * APART), (float) box_height (self, stop) },
      };
      guint node = stop->event == QUO_NO_EVENT ? G_MAXUINT
                                               : quo_trace_node (self->trace, stop->event);
      if (quo_track_sees (&frame->track, node))
        callout.x = quo_track_across (&frame->track, node);
      if (has_box (frame, &callout))
        g_array_append_val (self->callouts, callout);
    }
  if (view->is_picture)
    drop_excess (frame);
  if (view->is_whole || view->is_picture)
    keep_on_page (frame);
}

static void
measure (QuoSequenceFrame *frame,
         QuoCallout       *callout)
{
  const QuoStop *stop = callout->stop;
  double width = 0;

  for (guint i = 0; i < stop->n_lines; i++)
    width = MAX (width, quo_metrics_get_width (frame->self->metrics, line_font (stop, i), 0,
                                               stop->lines[i]));
  callout->box.width = (float) (ceil (width) + 2 * PAD);
  callout->box.height = (float) box_height (frame->self, stop);
}

/* Only the part in sight counts, so that a box can be scrolled out. */
static gboolean
is_free (QuoSequenceFrame *frame,
         const QuoBox     *box)
{
  QuoBox seen = *box;

  seen.y = (float) MAX (box->y, frame->head);
  seen.height = (float) MIN (box->y + box->height, frame->view->height - 1) - seen.y;
  return seen.height <= 0 || (quo_labeler_is_free (frame->self->labeler, &seen) &&
                              !quo_track_covers_chip (&frame->track, &seen));
}

/* The nearest free place to the right, else to the left. */
static gboolean
find_place (QuoSequenceFrame *frame,
            QuoCallout       *callout)
{
  const double step = 11;
  QuoBox *box = &callout->box;

  for (double away = 0; away <= REACH; away += step)
    for (guint spot = 0; spot < 8; spot++)
      {
        double aside = NEAR + (spot >> 2) * away;
        double dy = (spot & 2) == 0 ? away : -away;
        box->x = (float) (callout->x + ((spot & 1) == 0 ? aside : -aside - box->width));
        box->y = (float) (callout->y + dy - box->height / 2);
        if (quo_labeler_is_free (frame->self->labeler, box) &&
            !quo_track_covers_chip (&frame->track, box))
          return TRUE;
      }
  return FALSE;
}

/* Finds the place in the callout's gap that is nearest to its event and free of messages. */
static gboolean
find_side (QuoSequenceFrame *frame,
           QuoCallout       *callout,
           double            top)
{
  QuoBox *box = &callout->box;
  double left = frame->gutter - 6;
  double right = MAX (frame->view->width - frame->margin - box->width - 4, left);
  double middle = CLAMP (callout->x - box->width / 2, left, right);

  box->y = (float) top;
  for (double away = 0; away <= right - left; away += 12)
    for (int side = -1; side <= 1; side += 2)
      {
        box->x = (float) (middle + side * away);
        if (box->x >= left && box->x <= right && is_free (frame, box))
          return TRUE;
      }
  return FALSE;
}

static void
call_out (QuoSequenceFrame *frame,
          const QuoStop    *stop,
          const QuoGap     *gap)
{
  QuoSequence *self = frame->self;
  QuoCallout callout = { .stop = stop,
                         .x = quo_track_across (&frame->track,
                                                quo_trace_node (self->trace, stop->event)),
                         .y = quo_sequence_y (frame, stop->event) };
  double top = quo_rows_gap_y (&frame->rows, gap) - frame->view->y + ABOVE;

  measure (frame, &callout);
  if ((frame->rows.is_to_scale || !find_side (frame, &callout, top)) &&
      !find_place (frame, &callout))
    {
      QuoLabel label = { .text = stop->title, .style = stop->style,
                         .font = QUO_FONT_SMALL_STRONG,
                         .id = quo_thing_id (QUO_THING_EVENT, stop->event) };
      quo_track_label (&frame->track, QUO_PRIORITY_VIOLATION, label,
                       quo_glyph_point (callout.x, callout.y), QUO_SEQUENCE_STRIP + 6);
      return;
    }
  quo_labeler_block (self->labeler, &callout.box);
  g_array_append_val (self->callouts, callout);
}

/* Blocks an arrow ahead of drawing it, so that callouts can avoid it. */
static void
block_arrow (gpointer  frame,
             QuoArrow *arrow)
{
  quo_track_block_arrow (&((QuoSequenceFrame *) frame)->track, arrow);
}

/* Places the callouts. They choose before all labels, and cover no message. */
void
quo_sequence_place_callouts (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  gboolean has_any = FALSE;

  g_array_set_size (self->callouts, 0);
  if (frame->margin > 0)
    place_in_margin (frame);
  if (frame->margin > 0 || frame->is_dense || (!frame->has_labels && !frame->rows.is_to_scale))
    return;
  for (guint i = 0; i < frame->rows.n_gaps; i++)
    {
      const QuoGap *gap = &frame->rows.gaps[i];
      const QuoStop *stop = g_ptr_array_index (self->stops, gap->what);
      if (stop->title == NULL || stop->event >= frame->to ||
          quo_rows_gap_y (&frame->rows, gap) + gap->size < frame->view->y ||
          !quo_track_sees (&frame->track, quo_trace_node (self->trace, stop->event)))
        continue;
      if (!has_any)
        quo_track_each_arrow (&frame->track, block_arrow);
      has_any = TRUE;
      call_out (frame, stop, gap);
    }
}

static void
draw_badge (QuoSequenceFrame *frame,
            QuoStyle          style,
            guint64           id,
            double            x,
            double            y,
            guint             number)
{
  QuoBox box = { (float) (x - BADGE), (float) (y - BADGE), 2 * BADGE, 2 * BADGE };

  quo_labeler_block (frame->self->labeler, &box);
  quo_scene_begin_group (frame->scene, style, id, NULL);
  quo_scene_add_ellipse (frame->scene, QUO_PEN (.style = style, .paint = QUO_PAINT_FILL), x, y,
                         BADGE, BADGE);
  quo_scene_add_printf (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                                 .align = QUO_ALIGN_MIDDLE), x, y + 4, "%u", number);
  quo_scene_end_group (frame->scene);
}

/* Numbers the box of a step, and repeats the number at its event if there is room. */
static void
number_step (QuoSequenceFrame *frame,
             const QuoCallout *callout)
{
  static const QuoPoint offsets[] = { { -17, 0 }, { 17, 0 }, { -15, -15 }, { 15, -15 },
                                      { -15, 15 }, { 15, 15 } };
  const QuoStop *stop = callout->stop;
  guint64 id = quo_thing_id (QUO_THING_STEP, stop->nth);

  draw_badge (frame, QUO_STYLE_NOTE, id, callout->box.x - 4, callout->box.y + PAD + 4,
              stop->nth + 1);
  for (guint i = 0; stop->event != QUO_NO_EVENT && i < G_N_ELEMENTS (offsets); i++)
    {
      double x = callout->x + offsets[i].x, y = callout->y + offsets[i].y;
      QuoBox box = { (float) (x - BADGE), (float) (y - BADGE), 2 * BADGE, 2 * BADGE };

      if (!quo_labeler_is_free (frame->self->labeler, &box))
        continue;
      draw_badge (frame, QUO_STYLE_NOTE, id, x, y, stop->nth + 1);
      return;
    }
  if (stop->event != QUO_NO_EVENT || frame->rows.fold == NULL ||
      !quo_fold_is_only (frame->rows.fold) || callout->y < frame->head + BADGE)
    return;
  /* Under a filter, the number stands on the line that marks the time of the step, or just off
   * it if a break is in the way. */
  for (guint i = 0; i < 9; i++)
    for (double x = frame->gutter + BADGE; x < callout->box.x - 5 * BADGE; x += 4)
      {
        double y = callout->y + (i % 2 == 0 ? -2.5 * i : 2.5 * (i + 1));
        QuoBox box = { (float) (x - BADGE), (float) (y - BADGE), 2 * BADGE, 2 * BADGE };

        if (!quo_labeler_is_free (frame->self->labeler, &box))
          continue;
        draw_badge (frame, QUO_STYLE_NOTE, id, x, y, stop->nth + 1);
        return;
      }
}

static void
draw_callout (QuoSequenceFrame *frame,
              const QuoCallout *callout)
{
  QuoSequence *self = frame->self;
  const QuoBox *box = &callout->box;
  const QuoStop *stop = callout->stop;
  double y = box->y + PAD - 1 + quo_metrics_get_ascent (self->metrics, box_font (stop), 0);

  quo_scene_begin_group (frame->scene, stop->style,
                         stop->is_story ? quo_thing_id (QUO_THING_STEP, stop->nth)
                                        : quo_thing_id (QUO_THING_EVENT, stop->event),
                         stop->is_story ? stop->text : stop->title);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = stop->style, .paint = QUO_PAINT_SOFT),
                           box->x, box->y, box->width, box->height, 6);
  for (guint i = 0; i < stop->n_lines; i++)
    quo_wrap_line (frame->scene,
                   QUO_PEN (.style = stop->is_story ? QUO_STYLE_TEXT : stop->style,
                            .font = line_font (stop, i)),
                   stop->lines[i], (QuoPoint) { box->x + PAD, y + i * line_height (self, stop) },
                   box->width - 2 * PAD);
  if (stop->is_story)
    number_step (frame, callout);
  quo_scene_end_group (frame->scene);
}

/* From the event to its box, under all boxes. */
static void
draw_pointer (QuoSequenceFrame *frame,
              const QuoCallout *callout)
{
  const QuoBox *box = &callout->box;
  double x = CLAMP (callout->x, box->x, box->x + box->width);
  double y = callout->stop->is_story
               ? box->y + PAD + 4 : CLAMP (callout->y, box->y + PAD, box->y + box->height - PAD);
  double bend = frame->margin > 0 ? box->x - 3 * APART : callout->x;
  QuoPoint points[] = { { (float) callout->x, (float) callout->y },
                        { (float) bend, (float) callout->y }, { (float) x, (float) y } };

  if (!callout->stop->is_story && is_left_out (frame->view, &frame->rows, callout->stop->event))
    return;
  quo_scene_add_polyline (frame->scene,
                          QUO_PEN (.style = callout->stop->style, .dash = QUO_DASH_DOTTED,
                                   .opacity = callout->stop->is_story ? 0.7f : 1),
                          points, G_N_ELEMENTS (points));
}

/* Draws the lines that lead to the callouts. They pass behind chips and labels. */
void
quo_sequence_draw_pointers (QuoSequenceFrame *frame)
{
  GArray *callouts = frame->self->callouts;

  for (guint i = 0; i < callouts->len; i++)
    draw_pointer (frame, &g_array_index (callouts, QuoCallout, i));
}

/* Draws what quo_sequence_place_callouts() found room for. */
void
quo_sequence_draw_callouts (QuoSequenceFrame *frame)
{
  GArray *callouts = frame->self->callouts;

  for (guint i = 0; i < callouts->len; i++)
    draw_callout (frame, &g_array_index (callouts, QuoCallout, i));
}

/* Draws the number on the side of the lifeline away from the request, or at the corner of the
 * note that declares the operation. */
static void
draw_number (QuoSequenceFrame *frame,
             guint32           call,
             QuoStyle          style,
             guint             number)
{
  QuoTrace *trace = frame->self->trace;
  guint client = quo_trace_node (trace, call);
  double x = quo_track_across (&frame->track, client), y = quo_sequence_y (frame, call);
  double away = -(BADGE + QUO_SEQUENCE_STRIP + 3);
  QuoEvent send;

  if (call + 1 < quo_trace_length (trace) &&
      quo_trace_kind (trace, call + 1) == QUO_EVENT_SEND)
    {
      quo_trace_read (trace, call + 1, &send);
      if (quo_track_across (&frame->track, send.to) < x)
        away = -away;
    }
  x += away;
  if (frame->rows.is_sketch)
    quo_sequence_find_note (frame, call, &x, &y);
  draw_badge (frame, style, quo_thing_id (QUO_THING_EVENT, call), x, y, number);
}

/* Numbers the operations that break the model that a person asked about, as the history
 * does. */
void
quo_sequence_draw_numbers (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  guint model = quo_view_shows (frame->view, QUO_FIGURE_VERDICT) ? frame->view->model : 0;
  QuoVerdicts *verdicts = model > 0 ? quo_view_verdicts (frame->view, self->run) : NULL;

  if (verdicts == NULL)
    return;
  const QuoVerdict *verdict = quo_verdicts_get (verdicts, (QuoModel) (model - 1));
  if (verdict == NULL || verdict->kind != QUO_VERDICT_VIOLATED)
    return;
  const QuoOperations *o = quo_history_operations (quo_run_history (self->run));
  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      guint32 call = o->call_event[verdict->operations[i]];
      if (call >= frame->from && call < frame->to && quo_rows_shows (&frame->rows, call) &&
          quo_track_sees (&frame->track, quo_trace_node (self->trace, call)))
        draw_number (frame, call,
                     verdict->operations[i] == verdict->culprit ? QUO_STYLE_BAD
                                                                : QUO_STYLE_TEXT_STRONG, i + 1);
    }
}
