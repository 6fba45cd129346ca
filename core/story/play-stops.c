/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/play-stops.h"

#include "answer/reason.h"
#include "base/each.h"
#include "cards/values.h"
#include "run/index.h"
#include "sim/describe.h"
#include "sim/meaning.h"
#include "story/elections.h"
#include "story/reasons.h"
#include "story/shape.h"

/* Seconds: for a note of two lines, and for a few words, a merge or a discarded value. */
#define REASON_PAUSE 3.0
#define FACT_PAUSE   2.0

#define HIGHLIGHTS_MAX 10
#define ELECTIONS_MAX  3

/* The story of a larger run would delay the first frame. */
#define STORY_EVENTS_MAX 100000

/* So many changes of values are examined. */
#define CHANGES_MAX 1000

static void
clear_pause (gpointer data)
{
  g_free (((QuoPlayPause *) data)->note);
  g_free (((QuoPlayPause *) data)->sentence);
}

/* Without a @note, the pause is for a fact. */
static void
add_pause (QuoPlayStops *self, QuoTrace *trace, guint32 event, const char *note)
{
  QuoPlayPause pause = { quo_trace_time (trace, event), note != NULL ? REASON_PAUSE : FACT_PAUSE,
                         event, g_strdup (note), NULL };

  g_array_append_val (self->pauses, pause);
}

static void
add_highlight (QuoPlayStops *self, QuoTrace *trace, guint32 event)
{
  if (event >= quo_trace_length (trace) || self->highlights->len == HIGHLIGHTS_MAX)
    return;

  QuoTime time = quo_trace_time (trace, event);

  quo_each (const QuoTime, other, self->highlights)
    if (*other == time)
      return;
  g_array_append_val (self->highlights, time);
}

static gboolean
changes_clock (QuoTrace *trace, guint32 event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  QuoChangeReader reader;
  QuoChange change;

  if (quo_trace_node (trace, event) >= quo_trace_n_nodes (trace))
    return FALSE;
  quo_trace_changes (trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (declaration->fields[change.field].use == QUO_USE_STAMP
        || declaration->fields[change.field].use == QUO_USE_LAMPORT)
      return TRUE;
  return FALSE;
}

/* Whether a node discards a value, or combines another node's with its own: as siblings, as the
 * elements of a set, or into a value that nobody wrote. */
static gboolean
merges_or_discards (QuoCards *cards, QuoTrace *trace, const QuoValueChange *change)
{
  const QuoItems *values = &change->now.values;
  guint32 send = quo_event_trigger (trace, change->event);
  QuoDatum before;

  if ((change->effects & (QUO_VALUE_DISCARDED | QUO_VALUE_REJECTED)) != 0)
    return TRUE;
  if ((change->effects & QUO_VALUE_STORED) == 0 || values->n == 0 || send == QUO_NO_EVENT
      || quo_trace_node (trace, send) >= quo_trace_n_nodes (trace))
    return FALSE;
  quo_cards_stored (cards, change->node, change->now.key, change->event, &before);
  if (before.values.n == 0 || values->n > 1)
    return before.values.n > 0;
  return quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_REPLICAS)
         && quo_cards_writer (cards, &values->at[0]) == QUO_NO_NODE;
}

/* A long run pauses only for the messages of its excerpt. */
static void
add_merges (QuoPlayStops *self, const QuoStory *story)
{
  QuoTrace *trace = quo_run_trace (story->run);
  gboolean is_short = quo_run_is_short (story->run);
  guint32 first = is_short ? 0 : story->first;
  guint32 end = is_short ? quo_trace_length (trace) : story->end;
  g_autoptr (QuoCards) cards = quo_cards_new (story->run);
  g_autoptr (GArray) changes = quo_cards_changes (cards, NULL, first, end, CHANGES_MAX);

  quo_each (const QuoValueChange, change, changes)
    if ((is_short || quo_story_lookup (story, quo_event_trigger (trace, change->event)) != NULL)
        && merges_or_discards (cards, trace, change))
      add_pause (self, trace, change->event, NULL);
  for (guint32 i = first; i < end; i++)
    {
      guint32 send = changes_clock (trace, i) ? quo_event_trigger (trace, i) : QUO_NO_EVENT;

      if (send != QUO_NO_EVENT && (is_short || quo_story_lookup (story, send) != NULL))
        add_pause (self, trace, i, NULL);
    }
}

/* The first nodes that take the leading role in a short run explain how they have won it. */
static void
add_elections (QuoPlayStops *self, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n = 0;

  if (!quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_LEADER)
      || !quo_run_is_short (run))
    return;
  for (guint32 i = 0; i < quo_trace_length (trace) && n < ELECTIONS_MAX; i++)
    if (quo_trace_time (trace, i) > 0 && quo_event_takes_lead (trace, i))
      {
        add_pause (self, trace, i, NULL);
        n++;
      }
}

static void
add_story (QuoPlayStops *self, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  g_autoptr (GArray) reasons = quo_story_find_reasons (story);
  QuoExcerptShape shape = quo_shape_find (story, 0, quo_trace_length (trace));

  add_highlight (self, trace, shape.fault);
  add_highlight (self, trace, shape.victim);
  add_highlight (self, trace, shape.repair);
  add_highlight (self, trace, shape.success);
  add_elections (self, run);
  quo_each (const QuoStoryReason, reason, reasons)
    {
      add_pause (self, trace, reason->event, reason->text);
      add_highlight (self, trace, reason->event);
    }
  quo_each (const QuoStoryEvent, drawn, story->events)
    if (quo_trace_kind (trace, drawn->event) == QUO_EVENT_NOTE)
      add_pause (self, trace, drawn->event, NULL);
  add_merges (self, story);
}

/* @run has a trace. Only a simulation has pauses. */
void
quo_play_stops_init (QuoPlayStops *self, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n;

  self->pauses = g_array_new (FALSE, FALSE, sizeof (QuoPlayPause));
  g_array_set_clear_func (self->pauses, clear_pause);
  self->highlights = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  if (quo_run_scenario (run) != NULL)
    add_highlight (self, trace, quo_run_answer (run)->main->event);
  if (quo_run_scenario (run) != NULL && quo_trace_length (trace) <= STORY_EVENTS_MAX)
    add_story (self, run);

  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  for (guint i = 0; i < n; i++)
    add_highlight (self, trace, faults[i]->begin);
  for (guint i = 0; i < n; i++)
    add_highlight (self, trace, faults[i]->end);
}

static char *
explain (QuoRun *run, guint32 index, const char *note)
{
  g_autoptr (QuoEventReason) reason = quo_event_reason_new (run, index, NULL);

  if (reason->text != NULL)
    return g_steal_pointer (&reason->text);
  if (note != NULL)
    return g_strdup (note);

  GString *description = g_string_new (NULL);

  quo_describe_with_node (quo_run_trace (run), index, description);
  return g_string_free (description, FALSE);
}

/* Returns a translated sentence about @event. It stays on the screen after its moment has passed, so
 * it names that. A @note stands in for a reason that was not recorded. */
char *
quo_play_explain_event (QuoRun *run, guint32 event, const char *note)
{
  g_autofree char *moment = quo_time_format_short (quo_trace_time (quo_run_trace (run), event), 4);
  g_autofree char *reason = explain (run, event, note);

  return g_strconcat (moment, " · ", reason, NULL);
}

static gboolean
has_fault_between (QuoRun *run, QuoTime after, QuoTime until)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  for (guint i = 0; i < n; i++)
    if (faults[i]->from > after && faults[i]->from <= until)
      return TRUE;
  return FALSE;
}

/* Returns the sentence of the last pause until @time. Returns NULL before the first, and if a later
 * fault may have made it untrue. Of simultaneous pauses the first counts. */
const char *
quo_play_stops_sentence (QuoPlayStops *self, QuoRun *run, QuoTime time)
{
  QuoPlayPause *last = NULL;

  quo_each (QuoPlayPause, pause, self->pauses)
    if (pause->time <= time && (last == NULL || pause->time > last->time))
      last = pause;
  if (last == NULL || has_fault_between (run, last->time, time))
    return NULL;
  if (last->sentence == NULL)
    last->sentence = quo_play_explain_event (run, last->event, last->note);
  return last->sentence;
}

void
quo_play_stops_clear (QuoPlayStops *self)
{
  g_clear_pointer (&self->pauses, g_array_unref);
  g_clear_pointer (&self->highlights, g_array_unref);
}
