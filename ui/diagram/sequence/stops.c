/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines across a sequence diagram: script actions, network changes and story steps. */

#include "diagram/sequence/sequence-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/wrap.h"
#include "run/traits.h"
#include "sim/links.h"
#include "sim/misses.h"

#include <math.h>

#define ACTION_ROOM  24.0
#define LINE         13.0
#define LINES_MAX    6
#define QUIET_HALF   12.0
#define STOPS_MAX    2000
#define CHANGES_MAX  12 /* of the network; beyond these, only a new kind of change is named */

static void
stop_free (gpointer data)
{
  QuoStop *stop = data;
  g_strfreev (stop->lines);
  g_free (stop);
}

/* A fault or a repair stands out among the actions. Red is kept for wrong results. */
static QuoStyle
action_style (const char *id)
{
  static const char * const faults[] = { "heal", "restart", "resume", "restore", "crash", "pause",
                                         "partition", "isolate", "cut", "drop", "lose-disk", NULL };

  return id != NULL && g_strv_contains (faults, id) ? QUO_STYLE_WARN : QUO_STYLE_TEXT_MUTED;
}

/* Adds a line across with @text, which is wrapped. Zoomed out it is only a line. */
static void
add_line (QuoSequence *self,
          QuoStop      stop,
          const char  *text)
{
  double room = self->shape.width - self->shape.margin - 90;

  stop.lines = quo_wrap_strictly (self->metrics, QUO_FONT_SMALL_STRONG, text,
                                  room > 100 ? room : 600, LINES_MAX);
  stop.n_lines = g_strv_length (stop.lines);
  quo_sequence_add_stop (self, g_memdup2 (&stop, sizeof stop),
                         MAX (quo_trace_time (self->trace, stop.event), self->shape.from),
                         self->shape.row >= QUO_SEQUENCE_LABEL_ROW
                           ? ACTION_ROOM + LINE * (stop.n_lines - 1.0) : 0);
}

/* Whether @action drops a message of the subject, whose label says so. */
static gboolean
is_drawn_drop (const QuoRows *rows,
               guint32        action)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (rows->index, &n);

  for (guint i = 0; i < n; i++)
    if (faults[i]->action == action && faults[i]->kind == QUO_FAULT_DROP)
      return rows->until == 0 && quo_rows_level (rows, faults[i]->send) == QUO_LEVEL_SUBJECT;
  return FALSE;
}

static gboolean
lacks_message (QuoRun *run,
               guint   nth)
{
  g_autoptr(GArray) misses = quo_run_sim (run) != NULL ? quo_sim_misses (quo_run_sim (run)) : NULL;

  quo_each (const QuoMiss, miss, misses)
    if (miss->source == QUO_MISS_SCRIPT && miss->index == nth)
      return miss->reason == QUO_MISS_NO_MESSAGE;
  return FALSE;
}

static gboolean
has_message (QuoScenario *scenario,
             guint        nth)
{
  const QuoJson *script = quo_json_get (quo_scenario_json (scenario), "script");

  return quo_json_get (quo_json_nth (script, nth), "message") != NULL;
}

/* Whether the action sets the arrival of one particular message, as a dragged arrowhead does. */
static gboolean
is_arrival (QuoScenario *scenario,
            guint        nth)
{
  const QuoJson *action = quo_json_nth (quo_json_get (quo_scenario_json (scenario), "script"), nth);
  const char *id = quo_scenario_action_id (scenario, nth);
  const QuoJson *message = quo_json_get (action, "message");
  gboolean has_trigger = quo_json_get (message, "triggered-at") != NULL;

  if (g_strcmp0 (id, "delay") == 0)
    return has_trigger || quo_json_get (action, "arrives") != NULL;
  return g_strcmp0 (id, "deliver") == 0 && (has_trigger || quo_json_get (message, "origin") != NULL);
}

/* Whether @action fires a timer that gives its node a new role, whose band then begins there. */
static gboolean
starts_role (QuoSequence *self,
             guint32      action)
{
  guint32 timer = action + 1, end = quo_trace_find (self->trace, quo_trace_time (self->trace, action));

  if (timer >= end || quo_trace_kind (self->trace, timer) != QUO_EVENT_TIMEOUT ||
      quo_trace_cause (self->trace, timer) != action)
    return FALSE;

  guint node = quo_trace_node (self->trace, timer);

  return quo_trace_index_span_at (self->index, node, timer).role
         != quo_trace_index_span_at (self->index, node, end).role;
}

static void
add_action (QuoSequence *self,
            guint32      event,
            guint        n_times)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  QuoEvent action;

  quo_trace_read (self->trace, event, &action);
  /* A command, a crash and a pause are marks on their node's lifeline. */
  QuoEventKind effect = quo_trace_kind (self->trace,
                                        MIN (event + 1, quo_trace_length (self->trace) - 1));

  if (effect == QUO_EVENT_COMMAND ||
      (n_times == 1 && !self->shape.is_lesson && starts_role (self, event)) ||
      (effect >= QUO_EVENT_CRASH && effect <= QUO_EVENT_RESUME && n_times == 1 &&
       self->n <= QUO_FEW_LIFELINES && quo_trace_cause (self->trace, event + 1) == event))
    return;
  const char *id = quo_scenario_action_id (scenario, action.what);
  /* An operation is drawn as its request, and needs no line. */
  if (id != NULL && (g_strv_contains (quo_op_names, id) || g_str_equal (id, "increment")))
    return;
  g_autofree char *text = quo_scenario_action_text (scenario, action.what);
  if (has_message (scenario, action.what) && lacks_message (self->run, action.what))
    {
      g_autofree char *lost = g_strdup_printf (_("%s: no message"), text);

      add_line (self, (QuoStop) { .nth = action.what, .event = event, .style = QUO_STYLE_WARN },
                lost);
      return;
    }
  /* The arrow shows it. */
  if (is_arrival (scenario, action.what))
    return;
  /* Translators: follows an action that is repeated, as in “crash A (12 times)”. */
  g_autofree char *counted = g_strdup_printf (ngettext ("%s (%u time)", "%s (%u times)", n_times),
                                              text, n_times);

  add_line (self, (QuoStop) { .nth = action.what, .event = event, .style = action_style (id) },
            n_times > 1 ? counted : text);
}

static int
rank_stop (const QuoStop *stop)
{
  if (stop->heading == NULL)
    return stop->is_values ? 0 : 2;
  return stop->heading->step >= 0 ? 1 : 3;
}

static int
compare_gaps (gconstpointer a,
              gconstpointer b,
              gpointer      stops)
{
  const QuoGap *one = a, *other = b;
  const QuoStop *first = ((QuoStop **) stops)[one->what];
  const QuoStop *second = ((QuoStop **) stops)[other->what];

  if (one->at != other->at)
    return one->at < other->at ? -1 : 1;
  /* A caption precedes everything at its time, and a phase follows its causes. */
  if (rank_stop (first) != rank_stop (second))
    return rank_stop (first) - rank_stop (second);
  /* A fault expires before the actions at that time. */
  if (first->text == NULL && second->text == NULL && first->event != second->event)
    return first->event < second->event ? -1 : 1;
  return one->what < other->what ? -1 : one->what > other->what;
}

/* An action that repeats is announced once, where it first occurs in the time range. */
static void
add_actions (QuoSequence   *self,
             const QuoView *view,
             const QuoRows *rows)
{
  guint n, n_actions = quo_scenario_n_actions (quo_run_scenario (self->run));
  const guint32 *events = quo_trace_index_marks (self->index, QUO_EVENT_ACTION, &n);
  g_autofree guint *n_times = g_new0 (guint, n_actions + 1);
  g_autofree guint32 *firsts = g_new0 (guint32, n_actions + 1);
  g_autofree QuoTime *latest = g_new0 (QuoTime, n_actions + 1);

  for (guint i = 0; i < n; i++)
    {
      QuoEvent action;

      quo_trace_read (self->trace, events[i], &action);
      if (action.what >= n_actions || action.time < view->from ||
          (view->to > 0 && action.time > view->to))
        continue;
      if (n_times[action.what] == 0)
        firsts[action.what] = events[i];
      /* An action on several nodes has an event for each, but occurs once. */
      if (n_times[action.what] == 0 || action.time != latest[action.what])
        n_times[action.what]++;
      latest[action.what] = action.time;
    }
  for (guint i = 0; i < n_actions && self->stops->len < 2 * STOPS_MAX; i++)
    if (n_times[i] > 1 || (n_times[i] == 1 && !is_drawn_drop (rows, firsts[i])))
      add_action (self, firsts[i], n_times[i]);
}

/* Reads the first of @events, and returns how many in a row have its kind and time. */
static guint
read_change (QuoTrace      *trace,
             const guint32 *events,
             guint          n_events,
             QuoEvent      *ret_change)
{
  guint n = 1;

  quo_trace_read (trace, events[0], ret_change);
  for (; n < n_events && ret_change->what != QUO_LINKS_PARTITION; n++)
    {
      QuoEvent next;

      quo_trace_read (trace, events[n], &next);
      if (next.what != ret_change->what || next.time != ret_change->time ||
          events[n] != events[0] + n)
        break;
    }
  return n;
}

/* Takes @text. */
static void
add_links (QuoSequence *self,
           guint32      event,
           char        *text)
{
  add_line (self, (QuoStop) { .is_links = TRUE, .event = event, .style = QUO_STYLE_WARN }, text);
  g_free (text);
}

/* Names the partitions and the cuts that are active when a time range begins. */
static void
add_active_faults (QuoSequence *self,
                   QuoTime      from)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);

  for (guint i = 0, n_named = 0; i < n && faults[i]->from < from && n_named < CHANGES_MAX; i++)
    if ((faults[i]->kind & QUO_FAULTS_BLOCKING) != 0 && faults[i]->to >= from)
      {
        g_autofree char *label = quo_fault_span_label (faults[i], self->trace);
        g_autofree char *time = quo_mark_time (self->run, faults[i]->from, 0);

        /* Translators: a fault and a time, as in “partition A | B, C since 200 ms”. */
        add_links (self, faults[i]->begin, g_strdup_printf (_("%s since %s"), label, time));
        n_named++;
      }
}

/* Whether the action that makes @change has a line. One on several nodes makes several changes. */
static gboolean
is_announced (QuoSequence    *self,
              const QuoEvent *change)
{
  quo_each_pointer (const QuoStop, stop, self->stops)
    {
      if (stop->text != NULL || stop->is_links || stop->style != QUO_STYLE_WARN)
        continue;

      gboolean is_cause = stop->event == change->cause &&
                          quo_trace_time (self->trace, stop->event) == change->time;

      if (is_cause || stop->event + 1 == change->index)
        return TRUE;
    }
  return FALSE;
}

/* Names the changes in @events that have no action's line, such as the end of a timed fault. */
static void
add_unannounced (QuoSequence   *self,
                 const guint32 *events,
                 guint          n_events)
{
  for (guint i = 0, n, n_named = 0, kinds = 0; i < n_events; i += n)
    {
      QuoEvent change;

      n = read_change (self->trace, events + i, n_events - i, &change);
      if (self->shape.to > 0 && change.time > self->shape.to)
        break;
      if (change.what > QUO_LINKS_HEAL || (n_named >= CHANGES_MAX && kinds & 1u << change.what) ||
          is_announced (self, &change) || quo_links_is_superseded (self->trace, &change))
        continue;
      add_links (self, change.index,
                 change.what == QUO_LINKS_PARTITION
                   ? g_string_free (quo_sequence_event_text (self, &change), FALSE)
                   : quo_describe_link_changes (self->trace, events[i], events[i] + n - 1, n));
      kinds |= 1u << change.what;
      n_named++;
    }
}

/* Returns the room for the values with which a range begins at @from, px. They are followed by the
 * "…" of changes before its first drawn moment. */
static double
measure_starting_values (QuoChips      *chips,
                         const QuoRows *rows,
                         QuoTime        from)
{
  const GArray *drawn = quo_chips_drawn (chips, rows);
  QuoGap gap = { .at = from, .size = chips->lead + 2 * QUO_CHIPS_GAP };

  quo_rows_prepare (rows, &gap, 1);
  quo_each (const QuoLaneChip, chip, drawn)
    if (chip->whole[0].kind == QUO_STORED_SKIPPED && quo_rows_of_event (rows, chip->event) < gap.row)
      return gap.size + chip->length + QUO_CHIPS_GAP;
  return gap.size;
}

/**
 * quo_sequence_make_stops:
 * @rows: (inout): gets the gaps
 *
 * Makes room between the rows for the script's actions, the story and the callouts.
 */
void
quo_sequence_make_stops (QuoSequence   *self,
                         const QuoView *view,
                         QuoRows       *rows)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  guint n_changes;
  const guint32 *changes = quo_trace_index_marks (self->index, QUO_EVENT_LINKS, &n_changes);
  guint n_earlier = view->from > 0
                    ? quo_trace_index_marks_until (self->index, QUO_EVENT_LINKS, view->from - 1) : 0;

  g_array_set_size (self->gaps, 0);
  g_ptr_array_set_free_func (self->stops, stop_free);
  g_ptr_array_set_size (self->stops, 0);
  guint n_story = self->shape.has_story ? quo_scenario_n_story (scenario) : 0;
  for (guint i = 0; i < n_story && i < STOPS_MAX; i++)
    quo_sequence_add_story (self, rows, i);
  if (quo_sequence_has_chips (self, view, rows) && self->chips->first > 0 && self->chips->lead > 0)
    quo_sequence_add_stop (self, g_memdup2 (&(QuoStop) { .is_values = TRUE }, sizeof (QuoStop)),
                           view->from, measure_starting_values (self->chips, rows, view->from));
  add_active_faults (self, view->from);
  if (scenario != NULL)
    add_actions (self, view, rows);
  /* The changes of a recording are drawn as events. */
  if (n_earlier < n_changes && !quo_run_has_unscripted_faults (self->run))
    add_unannounced (self, changes + n_earlier, n_changes - n_earlier);
  quo_sequence_add_callouts (self, view, rows);
  quo_sequence_add_headings (self, view);
  g_array_sort_with_data (self->gaps, compare_gaps, self->stops->pdata);
  quo_rows_prepare (rows, (QuoGap *) self->gaps->data, self->gaps->len);
  /* A phase may begin between the rows of one time. */
  quo_each (QuoGap, gap, self->gaps)
    {
      const QuoSequenceHeading *heading = ((const QuoStop *) self->stops->pdata[gap->what])->heading;

      if (heading != NULL && heading->step < 0)
        gap->row = MAX (gap->row, quo_rows_of_event (rows, heading->event));
    }
  rows->gaps = (const QuoGap *) self->gaps->data;
  rows->n_gaps = self->gaps->len;
}

static void
take_whole (QuoStrip *strip,
            double    top,
            double    bottom)
{
  if (bottom <= strip->from || top >= strip->to)
    return;
  strip->from = MIN (strip->from, top);
  strip->to = MAX (strip->to, bottom);
}

/* Widens the strip of a time range so that its edges cut no action, break or box. */
void
quo_sequence_widen_strip (QuoSequence   *self,
                          const QuoView *view,
                          const QuoRows *rows,
                          QuoStrip      *strip)
{
  QuoStrip before;

  strip->to = MAX (strip->to, strip->from + quo_sequence_boxes_height (self, view));
  do
    {
      before = *strip;
      for (guint i = 0; i < rows->n_gaps && !rows->is_to_scale; i++)
        {
          const QuoStop *stop = g_ptr_array_index (self->stops, rows->gaps[i].what);
          double y = quo_rows_gap_y (rows, &rows->gaps[i]);

          if (stop->text == NULL && rows->gaps[i].at >= view->from &&
              (view->to <= 0 || rows->gaps[i].at <= view->to))
            strip->from = MIN (strip->from, y);
          if (stop->text == NULL)
            take_whole (strip, y, y + MAX (rows->gaps[i].size, ACTION_ROOM) - 4);
        }
      for (guint32 row = 0; rows->fold != NULL && row < quo_rows_count (rows); row++)
        if (quo_rows_is_quiet (rows, row))
          take_whole (strip, quo_rows_row_y (rows, row) - QUIET_HALF,
                      quo_rows_row_y (rows, row) + QUIET_HALF);
    }
  while (strip->from < before.from || strip->to > before.to);
}

/* In its gap an action's text stands on its line, at the right. */
static QuoBox
action_box (QuoSequenceFrame *frame,
            const QuoStop    *stop,
            double            y)
{
  double width = 0;

  for (guint i = 0; i < stop->n_lines; i++)
    width = fmax (width, quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, stop->lines[i]) + 2);
  return quo_glyph_box (frame->view->width - frame->margin - width - 8, y + ACTION_ROOM - 6 - LINE,
                        width, LINE * stop->n_lines);
}

static void
draw_action (QuoSequenceFrame *frame,
             const QuoStop    *stop,
             double            y)
{
  g_autofree char *text = g_strjoinv ("\n", stop->lines);
  QuoLabel label = { .text = text, .style = stop->style, .font = QUO_FONT_SMALL_STRONG,
                     .align = QUO_ALIGN_END,
                     .id = stop->is_links ? quo_thing_id (QUO_THING_EVENT, stop->event)
                                          : quo_thing_id (QUO_THING_ACTION, stop->nth) };
  QuoBox box = action_box (frame, stop, y);
  float line = frame->rows.is_to_scale || !frame->has_labels ? (float) y : box.y + box.height + 1;
  float left = (float) frame->gutter + 2;
  QuoLabelSpot spots[] = { { box.x, line - box.height - 1 }, { box.x, line + 2 },
                           { left, line - box.height - 1 }, { left, line + 2 } };

  quo_scene_add_line (frame->scene,
                      QUO_PEN (.style = stop->style, .id = label.id, .title = text, .width = 1,
                               .opacity = 0.4f),
                      frame->gutter, line, frame->view->width - frame->margin, line);
  if (frame->has_labels && frame->rows.is_to_scale)
    quo_labels_add (frame->self->labels, 100, &label, spots, G_N_ELEMENTS (spots), 40);
  else if (frame->has_labels)
    quo_labels_put (frame->self->labels, &label, &box);
}

/* Whether the stop is drawn between the rows, and where that begins. */
static gboolean
sees_stop (QuoSequenceFrame *frame,
           const QuoGap     *gap,
           const QuoStop    *stop,
           double           *ret_y)
{
  *ret_y = quo_rows_gap_y (&frame->rows, gap) - frame->view->y;
  return stop->title == NULL && stop->heading == NULL && !stop->is_values &&
         (!frame->view->hides_future || gap->at <= frame->view->time) &&
         *ret_y <= frame->view->height && *ret_y + gap->size >= frame->head &&
         !(stop->is_story && (frame->margin > 0 || frame->is_dense));
}

/* Keeps labels off the margin and off the texts of the actions. */
void
quo_sequence_block_stops (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  QuoBox margin = { (float) (frame->view->width - frame->margin), 0,
                    (float) frame->margin, (float) frame->view->height };

  if (frame->margin > 0)
    quo_labeler_block (self->labeler, &margin);
  for (guint i = 0; i < frame->rows.n_gaps; i++)
    {
      const QuoGap *gap = &frame->rows.gaps[i];
      const QuoStop *stop = g_ptr_array_index (self->stops, gap->what);
      double y;
      if (!sees_stop (frame, gap, stop, &y) || stop->is_story || frame->rows.is_to_scale ||
          !frame->has_labels)
        continue;
      QuoBox box = action_box (frame, stop, y);
      quo_labeler_block (self->labeler, &box);
    }
}

/* Without a margin a box would cover arrows. A step is a line with its number then; the
 * pointer and the story's strip have its text. */
static void
draw_story_line (QuoSequenceFrame *frame,
                 const QuoStop    *stop,
                 double            y)
{
  g_autofree char *text = g_strdup_printf (_("Step %u"), stop->nth + 1);
  QuoLabel label = { .text = text, .style = QUO_STYLE_NOTE, .font = QUO_FONT_SMALL_STRONG,
                     .id = quo_thing_id (QUO_THING_STEP, stop->nth) };

  if (frame->view->is_picture)
    quo_scene_add_omission (frame->scene, _("the picture is too narrow for the narration"));

  quo_scene_add_line (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_NOTE, .dash = QUO_DASH_DOTTED,
                               .title = stop->text, .id = label.id),
                      frame->gutter, y, frame->view->width, y);
  double width = quo_metrics_get_width (frame->self->metrics, label.font, 0, text);
  float top = (float) (y - quo_labels_height (frame->self->labels, label.font) / 2);
  QuoLabelSpot spots[] = { { (float) (frame->view->width - width - 8), top },
                           { (float) frame->gutter + 4, top } };
  quo_labels_add (frame->self->labels, 85, &label, spots, G_N_ELEMENTS (spots), 30);
}

/* Draws the script's actions as lines across, and the story too where it has no margin. */
void
quo_sequence_draw_stops (QuoSequenceFrame *frame)
{
  for (guint i = 0; i < frame->rows.n_gaps; i++)
    {
      const QuoGap *gap = &frame->rows.gaps[i];
      const QuoStop *stop = g_ptr_array_index (frame->self->stops, gap->what);
      double y;
      if (!sees_stop (frame, gap, stop, &y))
        continue;
      if (stop->is_story)
        draw_story_line (frame, stop, y + gap->size / 2);
      else if (frame->track.has_future || gap->at <= frame->view->time)
        draw_action (frame, stop, y);
    }
}
