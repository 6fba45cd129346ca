/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/figure/emphasis.h"

#include "answer/concurrency.h"
#include "base/each.h"
#include "base/gettext.h"
#include "cards/values.h"
#include "run/index.h"
#include "run/steps.h"
#include "scenario/focus.h"
#include "story/figure/reasons-harm.h"
#include "trace/scan.h"

/* At most this many changes of values are considered. */
#define CHANGES_MAX 512

/* A cause with more faults has no single point. */
#define FAULTS_MAX 3

typedef struct
{
  guint node;
  char *key;
  guint32 event; /* of its change, or QUO_NO_EVENT for a starting value */
} StrongValue;

struct _QuoEmphasis
{
  QuoMap events;
  GArray *values;         /* StrongValue */
  QuoStaleInterval stale; /* its text is NULL if there is none */
  gboolean has_pair;
  guint32 pair[2]; /* concurrent steps */
};

typedef struct
{
  QuoEmphasis *emphasis;
  const QuoStory *story;
  QuoTrace *trace;
  QuoCards *cards;
  GArray *changes; /* QuoValueChange of the story's keys in its period */
} EmphasisSearch;

/* @event may be QUO_NO_EVENT. */
static void
add_event (EmphasisSearch *self, guint32 event)
{
  if (event != QUO_NO_EVENT)
    quo_map_set (&self->emphasis->events, event, TRUE);
}

static void
add_value (EmphasisSearch *self, guint node, const char *key, guint32 event)
{
  StrongValue value = { node, g_strdup (key), event };

  g_array_append_val (self->emphasis->values, value);
}

/* The empty @value stands for none. */
static gboolean
holds (const QuoDatum *datum, const char *value)
{
  for (guint i = 0; i < datum->values.n; i++)
    if (g_strcmp0 (datum->values.at[i].value, value) == 0)
      return TRUE;
  return datum->values.n == 0 && *value == '\0';
}

static gboolean
stores (const QuoValueChange *change, guint node, const char *key)
{
  return (change->effects & QUO_VALUE_STORED) != 0 && (node == QUO_ANYBODY || change->node == node)
         && g_str_equal (change->now.key, key);
}

/* Emphasises @value where it is first stored from the event @from on. */
static void
add_first_copy (EmphasisSearch *self, const char *key, const char *value, guint32 from)
{
  quo_each (const QuoValueChange, change, self->changes)
    if (change->event >= from && stores (change, QUO_ANYBODY, key) && holds (&change->now, value))
      {
        add_value (self, change->node, key, change->event);
        return;
      }
}

/* Emphasises @value if @node holds it after @n_events events, and returns whether it does. */
static gboolean
add_held_copy (EmphasisSearch *self,
               guint node,
               const char *key,
               const char *value,
               guint32 n_events)
{
  guint32 event = QUO_NO_EVENT;
  QuoDatum datum;

  if (node >= quo_trace_n_nodes (self->trace) || !quo_cards_node_has_key (self->cards, node, key))
    return FALSE;
  quo_cards_stored (self->cards, node, key, n_events, &datum);
  if (!holds (&datum, value))
    return FALSE;
  quo_each (const QuoValueChange, change, self->changes)
    if (change->event < n_events && stores (change, node, key))
      event = change->event;
  add_value (self, node, key, event);
  return TRUE;
}

/* Returns the step in which @key next expires at the node of @event, or QUO_NO_EVENT. */
static guint32
find_expiry (QuoTrace *trace, const char *key, guint32 event)
{
  QuoNote note;

  if (!quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_CACHES))
    return QUO_NO_EVENT;
  quo_each_note (expiry, trace, QUO_MEANS_EXPIRED, event, &note)
    if (note.node == quo_trace_node (trace, event)
        && g_str_equal (quo_trace_name (trace, note.key), key))
      return quo_event_moment (trace, expiry);
  return QUO_NO_EVENT;
}

/* The node of the step @answer holds @value, although the write that ends at @written replaced it. */
static void
add_stale_interval (EmphasisSearch *self,
                    const char *key,
                    const char *value,
                    guint32 written,
                    guint32 answer)
{
  QuoStaleInterval stale
    = { quo_trace_node (self->trace, answer), written, find_expiry (self->trace, key, answer) };
  g_autoptr (GArray) changes
    = quo_cards_changes (self->cards, (const char *[]){ key, NULL }, written,
                         quo_trace_length (self->trace), CHANGES_MAX);

  quo_each (const QuoValueChange, change, changes)
    {
      if (!stores (change, stale.node, key))
        continue;
      if (change->event <= answer)
        stale.first = change->event;
      else if (!holds (&change->now, value))
        stale.last = MIN (stale.last, change->event);
    }

  gboolean has_ended = stale.last != QUO_NO_EVENT;

  if (!has_ended && changes->len == CHANGES_MAX)
    return;

  QuoTime end
    = has_ended ? quo_trace_time (self->trace, stale.last) : quo_run_end (self->story->run);
  g_autofree char *duration
    = quo_time_format_short (end - quo_trace_time (self->trace, stale.first), 3);

  /* Translators: %s is a duration. */
  stale.text
    = g_strdup_printf (has_ended ? _ ("stale for %s") : _ ("stale for at least %s"), duration);
  self->emphasis->stale = stale;
}

/* Returns the end of the first successful write that began after the value of @read had been written.
 * The later write @missed stands in for it unless plain writes explain that value. */
static guint32
find_replacement (const EmphasisSearch *self, const QuoTraceCall *read, const QuoTraceCall *missed)
{
  guint32 written = 0, replaced = missed->end;

  quo_each_call (call, self->trace, 0)
    {
      gboolean is_elsewhere = call.key != read->key && call.kind != QUO_OP_TRANSACTION;

      if (call.call >= missed->end)
        break;
      if (is_elsewhere || call.kind == QUO_OP_READ)
        continue;
      if (call.kind != QUO_OP_WRITE)
        return missed->end;
      if (call.argument == read->result)
        {
          written = call.end;
          replaced = missed->end;
        }
      else if (call.status == QUO_STATUS_OK && call.call >= written)
        replaced = MIN (replaced, call.end);
    }
  return replaced;
}

/* Compares the value that a read returned with the one that it missed. */
static void
add_stale_read (EmphasisSearch *self, const QuoTraceCall *read, const QuoTraceCall *write)
{
  const char *key = quo_trace_name (self->trace, read->key);
  const char *value = quo_trace_name (self->trace, read->result);

  if (!g_strv_contains ((const char *const *) self->story->keys, key))
    return;
  add_first_copy (self, key, quo_trace_name (self->trace, write->argument), write->call);

  /* The value comes from the last node on the way to the reader that holds it. */
  for (guint32 i = read->reply; i != QUO_NO_EVENT && i > read->call;
       i = quo_trace_cause (self->trace, i))
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND
        && add_held_copy (self, quo_trace_node (self->trace, i), key, value, i + 1))
      {
        if (write->status == QUO_STATUS_OK && write->end < i)
          add_stale_interval (self, key, value, find_replacement (self, read, write), i);
        return;
      }
}

static void
add_compared_values (EmphasisSearch *self, const QuoHarm *harm)
{
  const QuoFinding *finding = harm->finding;
  QuoTraceIndex *index = quo_run_index (self->story->run);
  QuoTraceCall read, write;

  if (quo_trace_call (index, harm->call, &read) && quo_trace_call (index, harm->write, &write))
    add_stale_read (self, &read, &write);
  if (finding == NULL || finding->key == NULL
      || !g_strv_contains ((const char *const *) self->story->keys, finding->key))
    return;

  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  quo_each (const QuoFindingValue, value, finding->values)
    if (g_hash_table_add (seen, value->text)
        && !add_held_copy (self, value->node, finding->key, value->text, self->story->end))
      add_first_copy (self, finding->key, value->text, 0);
}

/* The message through which a fault acts is more precise than the fault. */
static void
add_cause (EmphasisSearch *self, const QuoHarm *harm)
{
  if (harm->message != QUO_NO_EVENT
      && quo_story_lookup (self->story, quo_trace_cause (self->trace, harm->message)) != NULL)
    {
      add_event (self, quo_trace_cause (self->trace, harm->message));
      return;
    }
  guint n_faults = 0;

  quo_each (const QuoCauseMember, member, harm->cause != NULL ? harm->cause->members : NULL)
    n_faults += !member->is_command;
  if (harm->cause == NULL || n_faults > FAULTS_MAX)
    return;
  quo_each (const QuoCauseMember, member, harm->cause->members)
    {
      if (member->event == QUO_NO_EVENT || member->is_chance)
        continue;

      const QuoFaultSpan *fault
        = quo_trace_fault_of (quo_run_index (self->story->run), member->event);
      gboolean is_of_message = fault != NULL && (fault->kind & QUO_FAULTS_OF_MESSAGE) != 0;

      add_event (self, is_of_message ? fault->send : member->event);
    }
}

static void
add_harm (EmphasisSearch *self, const QuoHarm *harm)
{
  QuoTraceCall call;

  add_event (self, harm->call != QUO_NO_EVENT ? harm->call : harm->event);
  if (harm->finding != NULL && harm->finding->verdict != NULL
      && quo_trace_call (quo_run_index (self->story->run), harm->call, &call)
      && call.reply != QUO_NO_EVENT)
    add_event (self, quo_trace_cause (self->trace, call.reply));
  /* An invariant does not name the results that violate it. */
  quo_each (const QuoStoryEvent, drawn, self->story->events)
    if (drawn->is_wrong && harm->call == QUO_NO_EVENT)
      add_event (self, drawn->event);
  add_cause (self, harm);
  add_compared_values (self, harm);
}

static void
add_quorum (EmphasisSearch *self, const QuoStoryReason *reason)
{
  add_event (self, reason->reply);
  quo_each (const QuoValueChange, change, self->changes)
    if ((change->effects & QUO_VALUE_STORED) != 0
        && quo_event_origin (self->trace, change->event) == reason->event)
      add_value (self, change->node, change->now.key, change->event);
}

/* The outcome of a transaction is the values that it commits. */
static void
add_committed_values (EmphasisSearch *self)
{
  if (!quo_declaration_is_about (quo_trace_declaration (self->trace), QUO_ABOUT_COMMIT))
    return;
  quo_each (const QuoValueChange, change, self->changes)
    if ((change->effects & QUO_VALUE_STORED) != 0 && change->now.values.n > 0)
      add_value (self, change->node, change->now.key, change->event);
}

/* Whether the story draws the step of @event, as a mark or as an end of an arrow. */
static gboolean
draws_step (const EmphasisSearch *self, guint32 event)
{
  guint32 step = quo_event_moment (self->trace, event);

  if (step < self->story->first || step >= self->story->end)
    return FALSE;
  quo_each (const QuoStoryEvent, drawn, self->story->events)
    if (quo_event_moment (self->trace, drawn->event) == step
        || quo_trace_peer (self->trace, drawn->event) == step)
      return TRUE;
  return FALSE;
}

/* Finds the concurrent events that the answer names, unless the author's conclusion replaces it. */
static void
add_concurrent_pair (EmphasisSearch *self)
{
  const QuoFinding *finding = self->story->answer->main;
  QuoScenario *scenario = quo_run_scenario (self->story->run);
  gboolean states_answer = !self->story->hides_verdict && self->story->answer->asked == NULL
                           && scenario != NULL && *quo_run_conclusion (self->story->run) == '\0';

  if (!states_answer || finding == NULL || finding->kind != &quo_kind_concurrent
      || finding->evidence->len == 0)
    return;

  guint32 earlier = g_array_index (finding->evidence, guint32, 0);

  self->emphasis->has_pair = draws_step (self, earlier) && draws_step (self, finding->event);
  self->emphasis->pair[0] = quo_event_moment (self->trace, earlier);
  self->emphasis->pair[1] = quo_event_moment (self->trace, finding->event);
}

/**
 * quo_emphasis_new:
 * @reasons: from quo_story_find_reasons()
 *
 * Without harm, the emphasis is on what transactions commit, and on the noted refusals, or else on each
 * reply that completes a noted quorum, and on its value.
 *
 * Returns: (transfer full): the emphasis, which needs neither argument afterwards
 */
QuoEmphasis *
quo_emphasis_new (const QuoStory *story, GArray *reasons)
{
  QuoEmphasis *self = g_new0 (QuoEmphasis, 1);
  g_autoptr (QuoCards) cards = quo_cards_new (story->run);
  g_autoptr (GArray) changes = story->keys[0] != NULL
                                 ? quo_cards_changes (cards, (const char *const *) story->keys,
                                                      story->first, story->end, CHANGES_MAX)
                                 : g_array_new (FALSE, FALSE, sizeof (QuoValueChange));
  EmphasisSearch search = { self, story, quo_run_trace (story->run), cards, changes };
  QuoHarm harm = quo_story_harm (story);

  self->values = g_array_new (FALSE, FALSE, sizeof (StrongValue));
  if (harm.event != QUO_NO_EVENT)
    {
      add_harm (&search, &harm);
      return self;
    }
  add_concurrent_pair (&search);
  add_committed_values (&search);
  quo_each (const QuoStoryReason, reason, reasons)
    {
      QuoFlight reply;

      if (quo_trace_flight (quo_run_index (story->run), reason->reply, &reply) && reply.is_refusal)
        add_event (&search, reply.send);
    }
  if (self->events.len > 0)
    return self;
  quo_each (const QuoStoryReason, reason, reasons)
    if (reason->reply != QUO_NO_EVENT)
      add_quorum (&search, reason);
  return self;
}

void
quo_emphasis_free (QuoEmphasis *self)
{
  quo_each (StrongValue, value, self->values)
    g_free (value->key);
  g_array_unref (self->values);
  quo_map_clear (&self->events);
  g_free (self->stale.text);
  g_free (self);
}

gboolean
quo_emphasis_has_event (const QuoEmphasis *self, guint32 event)
{
  return quo_map_contains (&self->events, event);
}

gboolean
quo_emphasis_has_value (const QuoEmphasis *self, guint node, const char *key, guint32 event)
{
  quo_each (const StrongValue, value, self->values)
    if (value->node == node && value->event == event && g_strcmp0 (value->key, key) == 0)
      return TRUE;
  return FALSE;
}

gboolean
quo_emphasis_is_concurrent (const QuoEmphasis *self, guint32 step)
{
  return self->has_pair && (step == self->pair[0] || step == self->pair[1]);
}

const QuoStaleInterval *
quo_emphasis_stale_interval (const QuoEmphasis *self)
{
  return self->stale.text != NULL ? &self->stale : NULL;
}
