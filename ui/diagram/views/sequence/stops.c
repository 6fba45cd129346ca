/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Collects and draws the stops, and words those of script actions and network changes. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/wrap.h"
#include "run/traits.h"
#include "scenario/actions.h"
#include "sim/results/misses.h"
#include "trace/links.h"

#include <math.h>

#define LINE_ROOM    4.0 /* px above the text and below the line of an action */
#define LINES_MAX    6
#define STOPS_MAX    2000
#define CHANGES_MAX  12 /* of the network; beyond these, only a new kind of change is named */

void
quo_stop_free (gpointer data)
{
  QuoStop *stop = data;
  g_strfreev (stop->lines);
  g_free (stop);
}

/* A fault or a repair stands out among the actions. Red is kept for wrong results. */
static QuoStyle
action_style (const char *id)
{
  return quo_action_spec (id)->is_prominent ? QUO_STYLE_WARN : QUO_STYLE_TEXT_MUTED;
}

/* Adds a line across with @text, which is wrapped. Zoomed out it is only a line. */
static void
add_line (QuoSequence *self,
          QuoStop      stop,
          const char  *text)
{
  double room = self->key.width - self->key.margin - 90;

  stop.lines = quo_wrap_strictly (self->metrics, QUO_FONT_SMALL_STRONG, text,
                                  room > 100 ? room : 600, LINES_MAX);
  stop.n_lines = g_strv_length (stop.lines);
  stop.kind = QUO_STOP_LINE;
  stop.at = MAX (quo_trace_time (self->trace, stop.event), self->key.content.from);
  stop.above = LINE_ROOM + stop.n_lines * quo_labels_height (self->labels, QUO_FONT_SMALL_STRONG);
  stop.below = LINE_ROOM;
  quo_sequence_add_stop (self, stop);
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
      (n_times == 1 && !self->key.content.hides_future && starts_role (self, event)) ||
      (effect >= QUO_EVENT_CRASH && effect <= QUO_EVENT_RESUME && n_times == 1 &&
       self->n <= QUO_FEW_LIFELINES && quo_trace_cause (self->trace, event + 1) == event))
    return;
  const char *id = quo_scenario_action_id (scenario, action.what);
  /* An operation is drawn as its request, and needs no line. */
  if (quo_action_spec (id)->kind == QUO_ACTION_OP)
    return;
  guint64 thing = quo_thing_id (QUO_THING_ACTION, action.what);
  g_autofree char *text = quo_scenario_action_text (scenario, action.what);
  if (has_message (scenario, action.what) && lacks_message (self->run, action.what))
    {
      g_autofree char *lost = g_strdup_printf (_("%s: no message"), text);

      add_line (self, (QuoStop) { .id = thing, .event = event, .style = QUO_STYLE_WARN },
                lost);
      return;
    }
  /* The arrow shows it. */
  if (is_arrival (scenario, action.what))
    return;
  /* Translators: follows an action that is repeated, as in “crash A (12 times)”. */
  g_autofree char *counted = g_strdup_printf (ngettext ("%s (%u time)", "%s (%u times)", n_times),
                                              text, n_times);

  add_line (self, (QuoStop) { .id = thing, .event = event, .style = action_style (id) },
            n_times > 1 ? counted : text);
}

static int
compare_stops (gconstpointer a,
               gconstpointer b)
{
  const QuoStop *one = *(QuoStop *const *) a, *other = *(QuoStop *const *) b;

  if (one->event != other->event)
    return one->event < other->event ? -1 : 1;
  if (one->follows != other->follows)
    return one->follows - other->follows;
  if (one->at != other->at)
    return one->at < other->at ? -1 : 1;
  return (int) one->kind - (int) other->kind;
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
      if (action.what >= n_actions || action.time < view->content.from ||
          (view->content.to > 0 && action.time > view->content.to))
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
  add_line (self, (QuoStop) { .id = quo_thing_id (QUO_THING_EVENT, event), .event = event,
                              .style = QUO_STYLE_WARN }, text);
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
      if (quo_thing_kind (stop->id) != QUO_THING_ACTION || stop->style != QUO_STYLE_WARN)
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
      if (self->key.content.to > 0 && change.time > self->key.content.to)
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

/* A recording has no script, so each instant among the changes in @events has a line. */
static void
add_recorded (QuoSequence   *self,
              const guint32 *events,
              guint          n_events)
{
  for (guint i = 0, n; i < n_events && self->stops->len < STOPS_MAX; i += n)
    {
      QuoStop stop = { .event = events[i], .id = quo_thing_id (QUO_THING_EVENT, events[i]),
                       .style = QUO_STYLE_GOOD };
      QuoTime time = quo_trace_time (self->trace, events[i]);
      g_autoptr(GString) text = g_string_new (NULL);
      g_autofree char *brief = NULL;
      guint kinds = 0;

      for (n = 0; i + n < n_events && events[i + n] == events[i] + n &&
                  quo_trace_time (self->trace, events[i + n]) == time; n++)
        {
          QuoEvent event;

          quo_trace_read (self->trace, events[i + n], &event);
          quo_describe_event (self->trace, &event, n > 0 ? g_string_append (text, "; ") : text);
          if (event.what == QUO_LINKS_PARTITION || event.what == QUO_LINKS_CUT)
            stop.style = QUO_STYLE_WARN;
          kinds |= 1u << event.what;
        }
      if (kinds == 1u << QUO_LINKS_CUT || kinds == 1u << QUO_LINKS_RESTORE)
        brief = quo_describe_link_changes (self->trace, events[i], events[i] + n - 1, n);
      add_line (self, stop, brief != NULL ? brief : text->str);
    }
}

/* Replaces the stops. @frame is for the layout. */
void
quo_sequence_make_stops (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;
  QuoScenario *scenario = quo_run_scenario (self->run);
  guint n_changes, n_story = self->key.has_story ? quo_scenario_n_story (scenario) : 0;
  const guint32 *changes = quo_trace_index_marks (self->index, QUO_EVENT_LINKS, &n_changes);
  guint n_earlier
    = view->content.from > 0
        ? quo_trace_index_marks_until (self->index, QUO_EVENT_LINKS, view->content.from - 1)
        : 0;

  g_ptr_array_set_size (self->stops, 0);
  for (guint i = 0; i < n_story && i < STOPS_MAX; i++)
    quo_sequence_add_story (frame, i);
  add_active_faults (self, view->content.from);
  if (scenario != NULL)
    add_actions (self, view, &frame->rows);
  if (n_earlier < n_changes && quo_run_has_unscripted_faults (self->run))
    add_recorded (self, changes + n_earlier, n_changes - n_earlier);
  else if (n_earlier < n_changes)
    add_unannounced (self, changes + n_earlier, n_changes - n_earlier);
  quo_sequence_add_callouts (frame);
  quo_sequence_add_headings (frame);
  quo_sequence_add_reasons (frame);
  quo_sequence_add_counts (frame);
  g_ptr_array_sort (self->stops, compare_stops);
}

/* Draws a line across, with @text above its right end. */
static void
draw_line (QuoSequenceFrame *frame,
           const QuoStop    *stop,
           QuoPen            pen,
           const char       *text)
{
  QuoLabels *labels = frame->self->labels;
  QuoLabel label = { .text = text, .style = stop->style, .font = QUO_FONT_SMALL_STRONG,
                     .align = QUO_ALIGN_END, .id = stop->id };
  double width = quo_labels_width (labels, &label), right = frame->view->viewport.width - frame->margin;
  double height = quo_labels_measure_height (labels, &label);
  float y = (float) (stop->y - frame->view->viewport.y), left = (float) frame->gutter + 2;
  QuoBox box = quo_glyph_box (right - width - 4, y - height - 1, width, height);
  QuoLabelSpot spots[] = { { box.x, box.y }, { box.x, y + 2 }, { left, box.y }, { left, y + 2 } };

  pen.style = stop->style;
  pen.id = stop->id;
  quo_scene_add_line (frame->scene, &pen, frame->gutter, y, right, y);
  if (frame->has_labels && frame->self->key.is_slanted)
    quo_labels_add (labels, 100, &label, spots, G_N_ELEMENTS (spots), 40);
  else if (frame->has_labels)
    {
      box.x = (float) quo_sequence_clear_bends (frame, stop, box.x, width);
      quo_sequence_draw_label (frame, &label, box);
    }
}

static void
draw_action (QuoSequenceFrame *frame,
             const QuoStop    *stop)
{
  g_autofree char *text = g_strjoinv ("\n", stop->lines);

  draw_line (frame, stop, (QuoPen) { .title = text, .width = 1, .opacity = 0.4f }, text);
}

/* Without a margin, a step is a line with its number. The pointer and the story's strip have its
 * text. */
static void
draw_story_line (QuoSequenceFrame *frame,
                 const QuoStop    *stop)
{
  g_autofree char *text = g_strdup_printf (_("Step %u"), stop->nth + 1);

  if (frame->view->content.is_picture)
    quo_scene_add_omission (frame->scene, _("the picture is too narrow for the narration"));
  draw_line (frame, stop, (QuoPen) { .dash = QUO_DASH_DOTTED, .title = stop->text }, text);
}

/* Draws the stops in sight, except for the callouts. */
void
quo_sequence_draw_stops (QuoSequenceFrame *frame)
{
  quo_each_pointer (const QuoStop, stop, frame->self->stops)
    {
      gboolean has_come = frame->track.has_future || stop->at <= frame->view->interaction.time;

      if (stop->is_in_margin || !quo_sequence_sees_stop (frame, stop))
        continue;
      if (stop->kind == QUO_STOP_COUNT)
        quo_sequence_draw_count (frame, stop);
      else if (stop->kind == QUO_STOP_STORY && !frame->is_dense)
        draw_story_line (frame, stop);
      else if (stop->kind == QUO_STOP_REASON && !frame->self->key.is_slanted)
        quo_sequence_draw_reason (frame, stop);
      else if (stop->kind == QUO_STOP_STALE)
        quo_sequence_draw_stale_label (frame, stop);
      else if (stop->kind == QUO_STOP_HEADING && has_come)
        quo_sequence_draw_heading (frame, stop);
      else if (stop->kind == QUO_STOP_LINE && has_come)
        draw_action (frame, stop);
    }
}
