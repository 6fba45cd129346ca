/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Boxes with text: steps of the story, and callouts that say what is wrong.
 *
 * No box covers a message. Boxes stand in a margin beside the columns. In a view that is
 * too narrow for one, a callout has a row of its own.
 */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/style/problem-style.h"
#include "diagram/shared/wrap.h"
#include "run/steps.h"
#include "scene/words.h"

#include <math.h>
#include <string.h>

#define TEXT_WIDTH   360.0
#define TEXT_LINES   40
#define APART        8.0   /* px between two boxes in the margin */
#define PAD          8.0
#define ABOVE        7.0   /* px between an event and the callout below it */
#define CALLOUTS_MAX 60
#define ANCHOR_REACH 4000  /* events that are searched for the subject of a step */
#define BADGE        9.0   /* radius of a number */

static QuoFont
box_font (const QuoStop *stop)
{
  return stop->kind == QUO_STOP_STORY ? QUO_FONT_BODY : QUO_FONT_SMALL;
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
  double width = self->key.margin > 0 ? self->key.margin - 2 * APART - 2 * PAD
                                      : CLAMP (self->key.width / 2, TEXT_WIDTH / 2, TEXT_WIDTH);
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

/* Adds @stop with a box. If that is in the margin, the row has only the line that leads to it. */
void
quo_sequence_add_box (QuoSequence *self,
                      QuoStop      stop)
{
  break_lines (self, &stop);
  stop.is_in_margin = self->key.margin > 0;
  stop.above = stop.below = stop.kind == QUO_STOP_STORY ? BADGE - 2 : ABOVE / 2;
  if (!stop.is_in_margin)
    stop.below += box_height (self, &stop);
  quo_sequence_add_stop (self, stop);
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
quo_sequence_add_story (QuoSequenceFrame *frame,
                        guint             nth)
{
  QuoSequence *self = frame->self;
  const QuoStoryStep *step = quo_run_story (self->run, nth);

  if (step == NULL || step->text == NULL || step->at > quo_trace_end (self->trace))
    return;

  QuoStop stop = { QUO_STOP_STORY, quo_trace_find (self->trace, step->at), FALSE, step->at,
                   quo_thing_id (QUO_THING_STEP, nth), nth, QUO_STYLE_NOTE, .text = step->text,
                   .above = quo_sequence_line_height (frame), .below = 2 };

  if (frame->margin <= 0)
    {
      quo_sequence_add_stop (self, stop);
      return;
    }

  /* Under a filter, the nearest event that is drawn may have nothing to do with the step. */
  guint32 subject = quo_view_is_filtered (frame->view) ? QUO_NO_EVENT
                                                       : find_subject (self, &frame->rows, nth);

  if (subject != QUO_NO_EVENT)
    {
      stop.event = subject;
      stop.follows = TRUE;
      stop.at = quo_trace_time (self->trace, subject);
    }
  quo_sequence_add_box (self, stop);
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

/* Whether @event is missing from a picture, where a pointer to it would meet something else. A
 * violated invariant belongs to a node and a time, and needs no mark. */
static gboolean
is_left_out (const QuoView *view,
             const QuoRows *rows,
             guint32        event)
{
  return view->content.is_picture && !quo_rows_shows (rows, event) &&
         quo_trace_kind (rows->trace, event) != QUO_EVENT_VIOLATION;
}

/* Adds a stop for each problem. */
void
quo_sequence_add_callouts (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;
  guint n = quo_sequence_problems (view) != NULL ? quo_problems_count (view->content.problems) : 0;

  for (guint i = 0, n_added = 0; i < n && n_added < CALLOUTS_MAX; i++)
    {
      const QuoProblem *problem = quo_problems_nth (view->content.problems, i);
      if (!quo_sequence_calls_out (self, view, problem) || is_stated (self, problem->title))
        continue;
      if (quo_view_ends_at_time (view) && is_left_out (view, &frame->rows, problem->event))
        continue;
      quo_sequence_add_box (self, (QuoStop) { QUO_STOP_PROBLEM, problem->event, TRUE,
                                              quo_trace_time (self->trace, problem->event),
                                              quo_thing_id (QUO_THING_EVENT, problem->event),
                                              .style = quo_problem_style (problem),
                                              .title = problem->title, .text = problem->text });
      n_added++;
    }
}

/* Returns the height that the box of @stop takes in the margin, px. */
double
quo_sequence_box_room (QuoSequence   *self,
                       const QuoStop *stop)
{
  return stop->is_in_margin ? box_height (self, stop) + APART : 0;
}

double
quo_sequence_boxes_height (QuoSequence *self)
{
  double height = 0;

  quo_each_pointer (const QuoStop, stop, self->stops)
    height += quo_sequence_box_room (self, stop);
  return height;
}

/* A picture cannot be scrolled: it has whole boxes, moved in from its edges. */
static void
keep_on_page (QuoSequenceFrame *frame)
{
  GArray *callouts = frame->self->callouts;
  double edge = frame->view->viewport.height - 2;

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
  double room = frame->view->viewport.height - frame->head - 4 + APART;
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

  if (!view->content.is_whole && !view->content.is_picture)
    return callout->box.y <= view->viewport.height
           && callout->box.y + callout->box.height >= frame->head;
  if (!view->content.is_whole && stop->kind == QUO_STOP_STORY)
    {
      if (quo_run_story (frame->self->run, stop->nth)->at > view->interaction.time)
        return FALSE;
      if (stop->nth + 1 == quo_scenario_n_story (scenario) ||
          quo_run_story (frame->self->run, stop->nth + 1)->at > view->interaction.time)
        return TRUE;
    }
  else if (!view->content.is_whole
           && quo_trace_time (frame->self->trace, stop->event) > view->interaction.time)
    return FALSE;
  return callout->y >= frame->head && callout->y <= view->viewport.height;
}

/* Without a margin, a box stands in its row, below its event. */
static QuoBox
find_box (const QuoSequenceFrame *frame,
          const QuoStop          *stop,
          double                  x)
{
  const QuoView *view = frame->view;
  double width = 0, height = box_height (frame->self, stop);

  if (stop->is_in_margin)
    return quo_glyph_box (view->viewport.width - frame->margin + APART, stop->top - view->viewport.y,
                          frame->margin - 2 * APART, height);
  for (guint i = 0; i < stop->n_lines; i++)
    width = MAX (width, quo_glyph_width (frame->scene, line_font (stop, i), stop->lines[i]));
  width = ceil (width) + 2 * PAD;
  return quo_glyph_box (fmin (fmax (x - width / 2, frame->gutter + 4),
                              view->viewport.width - width - 4),
                        stop->y - view->viewport.y, width, height);
}

/* Among slanted arrows there is no room for a box, so a label stands for it. */
static void
add_label (QuoSequenceFrame *frame,
           const QuoCallout *callout)
{
  const QuoStop *stop = callout->stop;
  QuoLabel label = { .text = stop->title != NULL ? stop->title : stop->text, .style = stop->style,
                     .font = line_font (stop, 0), .id = stop->id, .title = stop->text };

  quo_track_label (&frame->track, QUO_PRIORITY_VIOLATION, label,
                   quo_glyph_point (callout->x, callout->y), QUO_SEQUENCE_STRIP + 6);
}

static void
list_callouts (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;

  g_array_set_size (self->callouts, 0);
  quo_each_pointer (const QuoStop, stop, self->stops)
    {
      gboolean is_boxed = stop->kind == QUO_STOP_PROBLEM ||
                          (stop->kind == QUO_STOP_REASON && self->key.is_slanted);

      if (!stop->is_in_margin && (!is_boxed || frame->is_dense || !quo_sequence_sees_stop (frame, stop)))
        continue;

      guint node = stop->follows ? quo_trace_node (self->trace, stop->event) : G_MAXUINT;
      QuoCallout callout = { stop, frame->gutter, stop->y - frame->view->viewport.y };

      if (quo_track_sees (&frame->track, node))
        callout.x = quo_track_across (&frame->track, node);
      callout.box = find_box (frame, stop, callout.x);
      if (!stop->is_in_margin && self->key.is_slanted)
        add_label (frame, &callout);
      else if (stop->is_in_margin ? has_box (frame, &callout) : frame->has_labels)
        g_array_append_val (self->callouts, callout);
    }
  if (frame->margin > 0 && frame->view->content.is_picture)
    drop_excess (frame);
  if (frame->margin > 0 && (frame->view->content.is_whole || frame->view->content.is_picture))
    keep_on_page (frame);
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

  if (frame->self->key.is_slanted)
    quo_labeler_block (frame->self->labeler, &box);
  quo_scene_begin_group (frame->scene, style, id, NULL);
  quo_scene_add_ellipse (frame->scene, QUO_PEN (.style = style, .paint = QUO_PAINT_FILL), x, y,
                         BADGE, BADGE);
  quo_scene_add_printf (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                                 .align = QUO_ALIGN_MIDDLE), x, y + 4, "%u", number);
  quo_scene_end_group (frame->scene);
}

/* Numbers the box of a step, and repeats the number where its line begins. */
static void
number_step (QuoSequenceFrame *frame,
             const QuoCallout *callout)
{
  const QuoStop *stop = callout->stop;
  QuoBox box = quo_glyph_box (callout->x + BADGE, callout->y - BADGE, 2 * BADGE, 2 * BADGE);
  gboolean has_room = frame->self->key.is_slanted ? quo_labeler_is_free (frame->self->labeler, &box)
                                                  : quo_sequence_sees_box (frame, box);

  draw_badge (frame, QUO_STYLE_NOTE, stop->id, callout->box.x - 4, callout->box.y + PAD + 4,
              stop->nth + 1);
  if (has_room)
    draw_badge (frame, QUO_STYLE_NOTE, stop->id, box.x + BADGE, callout->y, stop->nth + 1);
}

static void
draw_callout (QuoSequenceFrame *frame,
              const QuoCallout *callout)
{
  QuoSequence *self = frame->self;
  const QuoBox *box = &callout->box;
  const QuoStop *stop = callout->stop;
  double y = box->y + PAD - 1 + quo_metrics_get_ascent (self->metrics, box_font (stop), 0);
  guint first = quo_scene_get_n_items (frame->scene);

  quo_scene_begin_group (frame->scene, stop->style, stop->id,
                         stop->title != NULL ? stop->title : stop->text);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = stop->style, .paint = QUO_PAINT_SOFT),
                           box->x, box->y, box->width, box->height, 6);
  for (guint i = 0; i < stop->n_lines; i++)
    quo_wrap_line (frame->scene,
                   QUO_PEN (.style = stop->kind == QUO_STOP_STORY ? QUO_STYLE_TEXT : stop->style,
                            .font = line_font (stop, i)),
                   stop->lines[i], (QuoPoint) { box->x + PAD, y + i * line_height (self, stop) },
                   box->width - 2 * PAD);
  quo_scene_set_landmark (frame->scene, first, QUO_LANDMARK_NOTE);
  if (stop->kind == QUO_STOP_STORY)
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
  double y = callout->stop->kind == QUO_STOP_STORY
               ? box->y + PAD + 4 : CLAMP (callout->y, box->y + PAD, box->y + box->height - PAD);
  double bend = frame->margin > 0 ? box->x - 3 * APART : callout->x;
  double top = callout->stop->kind == QUO_STOP_PROBLEM ? quo_sequence_y (frame, callout->stop->event)
                                                       : callout->y;
  QuoPoint points[] = { quo_glyph_point (callout->x, top), quo_glyph_point (callout->x, callout->y),
                        { (float) bend, (float) callout->y }, { (float) x, (float) y } };

  if (callout->stop->kind == QUO_STOP_PROBLEM &&
      is_left_out (frame->view, &frame->rows, callout->stop->event))
    return;
  quo_scene_add_polyline (frame->scene,
                          QUO_PEN (.style = callout->stop->style, .dash = QUO_DASH_DOTTED,
                                   .opacity = callout->stop->kind == QUO_STOP_STORY ? 0.7f : 1),
                          points, G_N_ELEMENTS (points));
}

/* Draws the lines that lead to the callouts. They pass behind chips and labels. */
void
quo_sequence_draw_pointers (QuoSequenceFrame *frame)
{
  GArray *callouts = frame->self->callouts;

  list_callouts (frame);
  for (guint i = 0; i < callouts->len; i++)
    draw_pointer (frame, &g_array_index (callouts, QuoCallout, i));
}

/* Draws the boxes that quo_sequence_draw_pointers() leads to. */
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
  if (frame->self->key.is_sketch)
    quo_sequence_find_note (frame, call, &x, &y);
  draw_badge (frame, style, quo_thing_id (QUO_THING_EVENT, call), x, y, number);
}

/* Numbers the operations that break the model that a person asked about, as the history
 * does. */
void
quo_sequence_draw_numbers (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  guint model = quo_view_shows (frame->view, QUO_FIGURE_VERDICT) ? frame->view->content.model : 0;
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
