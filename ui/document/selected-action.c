/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/selected-action.h"

#include "document/addition.h"
#include "document/document-private.h"

static gboolean
is_same_action (QuoScenario *one, guint i, QuoScenario *other, guint j)
{
  if (j >= quo_scenario_n_actions (other)
      || quo_scenario_action_time (one, i) != quo_scenario_action_time (other, j))
    return FALSE;

  g_autofree char *first = quo_scenario_action_text (one, i);
  g_autofree char *second = quo_scenario_action_text (other, j);

  return g_str_equal (first, second);
}

/* Returns the index in @after of the action @nth of @before, or -1. */
static int
follow_action (QuoScenario *before, QuoScenario *after, int nth)
{
  if (before == NULL || after == NULL || nth < 0 || (guint) nth >= quo_scenario_n_actions (before))
    return -1;

  gboolean has_same_length = quo_scenario_n_actions (before) == quo_scenario_n_actions (after);

  if (before == after || is_same_action (before, (guint) nth, after, (guint) nth))
    return nth;
  for (guint i = 0; i < quo_scenario_n_actions (after); i++)
    {
      gboolean is_twin = has_same_length && is_same_action (before, (guint) nth, before, i);

      if (!is_twin && is_same_action (before, (guint) nth, after, i))
        return (int) i;
    }
  /* An edited action keeps its index. */
  return has_same_length ? nth : -1;
}

static gboolean
is_of_message (QuoEventKind kind)
{
  return kind == QUO_EVENT_SEND || kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE;
}

/* Returns the action that @event stands for, or -1. A message stands for itself. */
static int
find_action (QuoRun *run, guint32 event)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoEvent read;

  quo_trace_read (trace, event, &read);
  if (read.kind == QUO_EVENT_ACTION)
    return (int) read.what;
  if (is_of_message (read.kind) || quo_run_scenario (run) == NULL)
    return -1;

  int operation = quo_script_operation_of (run, event);

  return operation >= 0 ? operation : quo_script_action_of (trace, event);
}

/* Returns the first event that stands for the action @nth of the run's scenario, or QUO_NO_EVENT. */
guint32
quo_script_mark_of (QuoRun *run, guint nth)
{
  QuoTrace *trace = quo_run_trace (run);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      guint32 cause = quo_trace_cause (trace, i);

      if (cause != QUO_NO_EVENT && quo_trace_kind (trace, cause) == QUO_EVENT_ACTION
          && find_action (run, i) == (int) nth)
        return i;
    }
  return QUO_NO_EVENT;
}

static guint64
thing_of_action (QuoRun *run, guint nth)
{
  guint32 mark = quo_script_mark_of (run, nth);

  return mark != QUO_NO_EVENT ? quo_thing_id (QUO_THING_EVENT, mark)
                              : quo_thing_id (QUO_THING_ACTION, nth);
}

static gboolean
is_event_of (QuoRun *run, guint64 thing)
{
  return run != NULL && quo_run_trace (run) != NULL && quo_thing_kind (thing) == QUO_THING_EVENT
         && quo_thing_index (thing) < quo_run_n_events (run);
}

/* Returns the action of the document's scenario that is selected, or whose mark is; or -1. */
int
quo_document_selected_action (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);
  guint32 index = (guint32) quo_thing_index (self->selection);

  if (quo_thing_kind (self->selection) == QUO_THING_ACTION)
    return follow_action (scenario, scenario, (int) index);
  if (!is_event_of (self->run, self->selection))
    return -1;
  return follow_action (quo_run_scenario (self->run), scenario, find_action (self->run, index));
}

/* Returns the selected event, or the mark of the selected action, or QUO_NO_EVENT. */
guint32
quo_document_selected_event (QuoDocument *self)
{
  guint32 index = (guint32) quo_thing_index (self->selection);

  if (self->run == NULL || quo_thing_kind (self->selection) != QUO_THING_ACTION)
    return is_event_of (self->run, self->selection) ? index : QUO_NO_EVENT;

  int nth = follow_action (quo_document_scenario (self), quo_run_scenario (self->run), (int) index);

  return nth >= 0 ? quo_script_mark_of (self->run, (guint) nth) : QUO_NO_EVENT;
}

/* Selects the action @nth, and its mark instead as soon as the run has one. */
void
quo_document_select_action (QuoDocument *self, guint nth)
{
  g_return_if_fail (nth < quo_scenario_n_actions (quo_document_scenario (self)));

  gboolean has_run = self->run != NULL && !quo_document_is_running (self);
  guint64 thing = has_run ? thing_of_action (self->run, nth) : quo_thing_id (QUO_THING_ACTION, nth);

  self->awaiting = thing;
  quo_document_select_second (self, 0);
  quo_document_select (self, thing);
}

/* Selects the first action that the script has gained since @before, if there is one. */
void
quo_document_select_added (QuoDocument *self, QuoScenario *before)
{
  QuoScenario *after = quo_document_scenario (self);

  if (quo_scenario_n_actions (after) > quo_scenario_n_actions (before))
    quo_document_select_action (self, quo_script_find_added (before, after));
}

/* To be called whenever the scenario has changed. */
void
quo_document_follow_script (QuoDocument *self)
{
  g_autoptr (QuoScenario) before = g_steal_pointer (&self->indexed);
  QuoScenario *after = quo_document_scenario (self);

  if (after != NULL)
    self->indexed = quo_scenario_ref (after);
  if (quo_thing_kind (self->selection) != QUO_THING_ACTION)
    return;

  int nth = follow_action (before, after, (int) quo_thing_index (self->selection));

  quo_document_select (self, nth >= 0 ? quo_thing_id (QUO_THING_ACTION, (guint) nth) : 0);
}

/* Returns the next event of @trace that is like @old: from the script action @action, or else at the
 * same time. The messages of a broadcast differ only in their recipients. */
static guint32
next_alike (QuoTrace *trace, guint32 from, const QuoEvent *old, int action)
{
  guint32 start = action >= 0 ? 0 : quo_trace_find (trace, old->time - 1);
  guint32 end = action >= 0 ? quo_trace_length (trace) : quo_trace_find (trace, old->time);
  QuoEvent event;

  for (guint32 i = MAX (from, start); i < end; i++)
    if (quo_trace_kind (trace, i) == old->kind && quo_trace_node (trace, i) == old->node
        && (action < 0 || quo_script_action_of (trace, i) == action))
      {
        quo_trace_read (trace, i, &event);
        if (event.what == old->what && (old->kind != QUO_EVENT_SEND || event.to == old->to))
          return i;
      }
  return QUO_NO_EVENT;
}

static guint32
follow_event (QuoRun *run, QuoRun *next, guint32 event)
{
  QuoTrace *before = quo_run_trace (run), *after = quo_run_trace (next);
  int old_action = quo_script_action_of (before, event);
  int action = follow_action (quo_run_scenario (run), quo_run_scenario (next), old_action);
  QuoEvent old;

  quo_trace_read (before, event, &old);
  if (action < 0)
    old_action = -1;

  guint32 kept = next_alike (after, 0, &old, action);

  for (guint32 i = next_alike (before, 0, &old, old_action); i < event && kept != QUO_NO_EVENT;
       i = next_alike (before, i + 1, &old, old_action))
    kept = next_alike (after, kept + 1, &old, action);
  return kept;
}

static guint64
carry_event (QuoDocument *self, QuoRun *next, guint32 event)
{
  guint32 kept = follow_event (self->run, next, event);
  int action = follow_action (quo_run_scenario (self->run), quo_run_scenario (next),
                              find_action (self->run, event));

  if (kept != QUO_NO_EVENT && (action < 0 || find_action (next, kept) == action))
    return quo_thing_id (QUO_THING_EVENT, kept);
  if (action >= 0)
    {
      guint64 thing = thing_of_action (next, (guint) action);

      self->awaiting = thing;
      return thing;
    }

  /* An arrival or a loss that an edit has changed gives way to its message. */
  QuoTrace *trace = quo_run_trace (self->run);
  QuoEventKind kind = quo_trace_kind (trace, event);

  if (is_of_message (kind) && kind != QUO_EVENT_SEND)
    kept = follow_event (self->run, next, quo_trace_cause (trace, event));
  return kept != QUO_NO_EVENT ? quo_thing_id (QUO_THING_EVENT, kept) : 0;
}

/* Returns what @thing of the visible run is in the run @next, or 0. */
guint64
quo_document_carry_over (QuoDocument *self, QuoRun *next, guint64 thing)
{
  QuoTrace *trace = quo_run_trace (next);
  guint n = trace != NULL ? quo_trace_n_nodes (trace) + quo_trace_n_clients (trace) : 0;
  guint32 index = (guint32) quo_thing_index (thing);

  switch ((int) quo_thing_kind (thing))
    {
    case QUO_THING_ACTION:
      if (self->awaiting != thing || self->preview.is_active)
        return thing;
      thing = thing_of_action (next, index);
      self->awaiting = thing;
      return thing;
    case QUO_THING_PARTICIPANT:
      return index < n ? thing : 0;
    case QUO_THING_LINK:
      return MAX (quo_thing_link_from (thing), quo_thing_link_to (thing)) < n ? thing : 0;
    case QUO_THING_EVENT:
      return trace != NULL && is_event_of (self->run, thing) ? carry_event (self, next, index) : 0;
    default:
      return thing;
    }
}
