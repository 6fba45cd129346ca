/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Acknowledged writes that were lost, stranded or discarded. */

#include "answer/observe/data/data-private.h"

#include "answer/observe/work-status.h"
#include "answer/observe/work.h"
#include "base/each.h"
#include "base/map.h"
#include "cards/values.h"
#include "run/blame-timestamp.h"
#include "sim/pending-events.h"
#include "trace/notes.h"

/* At most this many changes of a key are searched for a copy of a write. */
#define COPIES_MAX 1000

static const QuoFindingKind kind_discarded
  = { "discarded-write", QUO_CLASS_PURPOSE, .is_fate = TRUE };

/* @event has removed a value. Returns whether it is a failure, which is then the cause. */
static gboolean
blame_erasure (QuoSurvey *self, QuoFinding *finding, guint32 event)
{
  guint node = quo_trace_node (self->trace, event);
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  if (kind != QUO_EVENT_DISK_LOST && kind != QUO_EVENT_CRASH && kind != QUO_EVENT_RESTART)
    return FALSE;

  const QuoFaultSpan *fault = quo_trace_fault_of (self->index, event);
  gboolean is_disk_loss = fault != NULL && quo_fault_span_is_disk_loss (fault);

  finding->cause_event = fault != NULL ? fault->begin : event;
  finding->cause
    = g_strdup_printf (is_disk_loss ? _ ("%s lost its copy with its disk at %s")
                                    : _ ("%s lost its copy in a crash at %s"),
                       quo_survey_node (self, node),
                       quo_survey_time (self, quo_trace_time (self->trace, finding->cause_event)));
  return TRUE;
}

/* If one of two leaders stored the write, that is the cause. */
static void
blame_split_brain (QuoSurvey *self, QuoFinding *finding, const QuoFinalCopy *source)
{
  g_autoptr (GArray) alerts = quo_monitor_safety_alerts (self->monitor, QUO_TIME_NEVER, NULL);
  QuoTime time = quo_trace_time (self->trace, source->event);

  quo_each (const QuoSafetyAlert, alert, alerts)
    if (alert->kind == QUO_ALERT_SPLIT_BRAIN && alert->spell.from <= time && time <= alert->spell.to
        && (alert->node == source->node || alert->other == source->node))
      {
        finding->cause
          = g_strdup_printf (_ ("%s accepted the lost write during a split brain with %s"),
                             quo_survey_node (self, source->node),
                             quo_survey_node (self, alert->node + alert->other - source->node));
        return;
      }
}

/* Ordering concurrent writes by a logical clock is no harm to a user who asks for a model that
 * allows it. */
gboolean
quo_survey_allows_reordering (QuoSurvey *self, gboolean may_be_undecided)
{
  gboolean has_model = FALSE;

  for (guint i = 0; i < quo_run_n_outcomes (self->run); i++)
    {
      const QuoVerdict *verdict = quo_run_outcome (self->run, i)->check;

      if (verdict == NULL)
        continue;

      gboolean is_kept = verdict->kind == QUO_VERDICT_HOLDS
                         || (may_be_undecided && verdict->kind == QUO_VERDICT_UNDECIDED);

      if (!is_kept || verdict->model == QUO_MODEL_LINEARIZABLE)
        return FALSE;
      has_model = TRUE;
    }

  return has_model && self->config->faults == 0;
}

/* Returns the invocation of the first read that misses the write after its loss. */
static guint32
find_witness (QuoSurvey *self, const QuoFirstLoss *loss)
{
  quo_each_call (read, self->trace, loss->event)
    if (read.key == loss->alert.key && (read.kind != QUO_OP_READ || read.status == QUO_STATUS_OK))
      return read.kind == QUO_OP_READ && read.result != loss->alert.value ? read.call
                                                                          : QUO_NO_EVENT;

  return QUO_NO_EVENT;
}

static void
blame_lost_write (QuoSurvey *self, QuoFinding *finding, const QuoFirstLoss *loss)
{
  const QuoSafetyAlert *alert = &loss->alert;
  QuoFindingValue *value
    = quo_finding_add_value (finding, alert->node, quo_trace_name (self->trace, alert->value));
  QuoDefeat defeat;
  QuoChange row;

  if (blame_erasure (self, finding, loss->event))
    return;
  finding->cause = quo_blame_lost_write (self->run, loss->call, alert->key, alert->value, &defeat);
  if (finding->cause != NULL)
    {
      value->has_timestamp = TRUE;
      value->timestamp = defeat.timestamp;
      value = quo_finding_add_value (finding, quo_trace_node (self->trace, defeat.event),
                                     quo_trace_name (self->trace, defeat.winner));
      value->has_timestamp = TRUE;
      value->timestamp = defeat.winner_timestamp;
      quo_finding_add_evidence (finding, defeat.winner_event);
      quo_finding_add_evidence (finding, defeat.event);
      if (defeat.is_logical
          && (finding->count == 1
              || quo_trace_next (self->trace, QUO_EVENT_DISK_LOST, 0) == QUO_NO_EVENT)
          && (self->is_forecast || quo_survey_allows_reordering (self, FALSE)))
        finding->standing = QUO_STANDING_OUTCOME;
      return;
    }
  for (guint32 i = loss->call; i < loss->event; i++)
    if (quo_survey_find_row (self, i, alert->key, alert->value, &row))
      {
        QuoFinalCopy source = { quo_trace_node (self->trace, i), alert->value, i };

        quo_finding_add_evidence (finding, i);
        blame_split_brain (self, finding, &source);
        return;
      }
}

void
quo_survey_lost_writes (QuoSurvey *self)
{
  QuoFirstLoss loss;
  guint n = quo_monitor_count_losses (self->monitor, &loss);

  if (n == 0)
    return;

  QuoFinding *finding = quo_survey_add (self, &quo_kind_lost_write, TRUE, loss.event);
  const char *key = quo_trace_name (self->trace, loss.alert.key);
  const char *client = quo_survey_node (self, loss.alert.node);
  const char *time = quo_survey_time (self, loss.alert.acknowledged_at);
  const char *text
    = loss.alert.value == 0
        ? quo_survey_text (self, _ ("The deletion of %s by %s was acknowledged at %s but lost"),
                           key, client, time)
        : quo_survey_text (self, _ ("The write %s = %s by %s was acknowledged at %s but lost"), key,
                           quo_survey_value (self, loss.alert.value), client, time);

  if (n > 1)
    text = quo_survey_text (self,
                            g_dngettext (GETTEXT_PACKAGE, "%s, as was %u other",
                                         "%s, as were %u others", n - 1),
                            text, n - 1);
  quo_finding_describe (finding, quo_alert_kind_title (QUO_ALERT_LOST_WRITE), "%s", text);
  finding->key = g_strdup (key);
  finding->count = n;
  quo_finding_add_node (finding, loss.alert.node);
  quo_finding_add_evidence (finding, loss.call);
  quo_finding_add_evidence (finding, quo_trace_peer (self->trace, loss.call));
  quo_finding_add_evidence (finding, find_witness (self, &loss));
  blame_lost_write (self, finding, &loss);
}

/* Whether a running node has seen @write, and has preferred another. */
static gboolean
is_rejected (QuoSurvey *self, const QuoTraceCall *write)
{
  g_autoptr (QuoCards) cards = quo_cards_new (self->run);
  const char *keys[] = { quo_trace_name (self->trace, write->key), NULL };
  g_autoptr (GArray) changes
    = quo_cards_changes (cards, keys, write->call, self->n_events, COPIES_MAX);

  quo_each (const QuoValueChange, change, changes)
    for (guint i = 0; quo_sim_is_running (self->sim, change->node) && i < change->losers.n; i++)
      if (g_strcmp0 (change->losers.at[i].value, quo_trace_name (self->trace, write->argument))
          == 0)
        return TRUE;
  return FALSE;
}

static void
add_stranded (QuoSurvey *self, const QuoTraceCall *write, GArray *running)
{
  char *key = (char *) quo_trace_name (self->trace, write->key);
  QuoWork work
    = { QUO_WORK_REPLICAS, key, QUO_REPLICAS_STRANDED, running, write->ended, QUO_TIME_NEVER };

  if (quo_survey_report (self, work) != QUO_WORK_STATUS_STUCK || self->has_stuck_finding)
    return;

  QuoFinding *finding = quo_survey_add (self, &quo_kind_no_convergence, TRUE, write->end);

  self->has_stuck_finding = TRUE;
  finding->key = g_strdup (key);
  quo_finding_add_evidence (finding, write->call);
  quo_finding_describe (finding, _ ("No convergence"),
                        _ ("No running node has %s's update of %s, which was acknowledged at %s"),
                        quo_survey_node (self, write->client), key,
                        quo_survey_time (self, write->ended));
}

/* The running replicas may agree although all of them lack an acknowledged write. */
void
quo_survey_stranded_write (QuoSurvey *self)
{
  g_autoptr (GArray) running = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < self->n_nodes; i++)
    if (quo_sim_is_running (self->sim, i))
      g_array_append_val (running, i);
  if (running->len == 0 || running->len == self->n_nodes)
    return;

  g_autoptr (GArray) calls = quo_monitor_stranded_writes (self->monitor);
  QuoTraceCall write;

  quo_each (const guint32, call, calls)
    if (quo_trace_read_call (self->trace, *call, &write) && !is_rejected (self, &write))
      {
        add_stranded (self, &write, running);
        return;
      }
}

/* Returns the first event before @end in which @node stored the value of @write, or QUO_NO_EVENT. */
static guint32
find_arrival (QuoSurvey *self, const QuoTraceCall *write, guint node, guint32 end)
{
  QuoChange row;

  for (guint32 i = write->call; i < end; i++)
    if (quo_trace_node (self->trace, i) == node
        && quo_survey_find_row (self, i, write->key, write->argument, &row))
      return i;
  return QUO_NO_EVENT;
}

static gboolean
has_value (const QuoDatum *datum, const char *value)
{
  for (guint i = 0; i < datum->values.n; i++)
    if (g_strcmp0 (datum->values.at[i].value, value) == 0)
      return TRUE;
  return FALSE;
}

/* Whether the client of @write had read its key from the node of @copy since that change. */
static gboolean
has_read_copy (QuoSurvey *self, const QuoTraceCall *write, const QuoValueChange *copy)
{
  quo_each_call (read, self->trace, copy->event)
    {
      if (read.call >= write->call)
        break;

      gboolean is_own_read = read.kind == QUO_OP_READ && read.status == QUO_STATUS_OK
                             && read.client == write->client && read.key == write->key;

      if (is_own_read && quo_trace_server (self->trace, &read) == copy->node)
        return TRUE;
    }
  return FALSE;
}

/* Whether the node or the client of @later had seen the value of @earlier, even as a sibling. */
static gboolean
has_seen (QuoSurvey *self, const QuoTraceCall *later, const QuoTraceCall *earlier)
{
  g_autoptr (QuoCards) cards = quo_cards_new (self->run);
  const char *keys[] = { quo_trace_name (self->trace, earlier->key), NULL };
  g_autoptr (GArray) copies
    = quo_cards_changes (cards, keys, MIN (earlier->call, later->end), later->end, COPIES_MAX);

  quo_each (const QuoValueChange, copy, copies)
    if (has_value (&copy->now, quo_trace_name (self->trace, earlier->argument))
        && (copy->node == quo_trace_server (self->trace, later)
            || has_read_copy (self, later, copy)))
      return TRUE;
  return FALSE;
}

/* Returns the node that accepted @write. In a data centre, the client's node may only pass it on. */
static guint
find_origin (QuoSurvey *self, const QuoTraceCall *write)
{
  QuoNote note;

  for (guint32 i = write->call; self->semantics->has_data_centres && i < write->end; i++)
    if (quo_trace_note (self->trace, i, &note) == QUO_MEANS_WRITTEN && note.key == write->key
        && note.value == write->argument)
      return note.node;
  return quo_trace_server (self->trace, write);
}

/* Adds a finding if the node that accepted @loser ends with @winner, which had not seen it. */
static gboolean
add_discarded (QuoSurvey *self, const QuoTraceCall *loser, const QuoTraceCall *winner)
{
  guint node = find_origin (self, loser), rival = find_origin (self, winner);
  gboolean are_rivals
    = node != rival && MAX (node, rival) < self->n_nodes && loser->argument != winner->argument;
  gboolean may_conflict = self->semantics->has_lone_reads || loser->end > winner->call;
  gint64 value = 0;
  gboolean is_overwritten = are_rivals && may_conflict
                            && quo_monitor_stored_value (self->monitor, node, loser->key, &value)
                            && value == winner->argument;
  gboolean is_concurrent = is_overwritten
                           && find_arrival (self, loser, rival, winner->end) == QUO_NO_EVENT
                           && !has_seen (self, winner, loser);

  if (!is_concurrent)
    return FALSE;

  QuoFinding *finding = quo_survey_add (self, &kind_discarded, FALSE,
                                        find_arrival (self, winner, node, self->n_events));
  const QuoTraceCall *writes[] = { loser, winner };

  finding->key = g_strdup (quo_trace_name (self->trace, loser->key));
  for (guint i = 0; i < G_N_ELEMENTS (writes); i++)
    {
      quo_finding_add_node (finding, writes[i]->client);
      quo_finding_add_value (finding, writes[i]->client,
                             quo_trace_name (self->trace, writes[i]->argument));
      quo_finding_add_evidence (finding, writes[i]->call);
    }
  quo_finding_describe (
    finding, _ ("Write discarded"),
    _ ("%s's write %s = %s was discarded, because %s's concurrent write of %s won"),
    quo_survey_node (self, loser->client), finding->key, quo_survey_value (self, loser->argument),
    quo_survey_node (self, winner->client), quo_survey_value (self, winner->argument));
  return TRUE;
}

static gboolean
read_write (QuoSurvey *self, gint64 event, QuoTraceCall *ret_call)
{
  return quo_trace_read_call (self->trace, (guint32) event, ret_call)
         && ret_call->kind == QUO_OP_WRITE && ret_call->status == QUO_STATUS_OK;
}

/* Under causal consistency, the last write of a key may lose to any earlier one that it has not seen.
 * @writes has the last invocation of a write by its key and value. */
static gboolean
add_outdated (QuoSurvey *self, const QuoTraceCall *last, const QuoMap *writes)
{
  guint node = find_origin (self, last);
  gint64 value = 0;
  QuoTraceCall winner;

  if (node >= self->n_nodes || !quo_monitor_stored_value (self->monitor, node, last->key, &value))
    return FALSE;

  const gint64 *call = quo_map_find (writes, quo_map_pair (last->key, value));

  return call != NULL && read_write (self, *call, &winner) && winner.client != last->client
         && add_discarded (self, last, &winner);
}

/* Last-writer-wins resolves a conflict by discarding a write. That is by design, unless the write
 * followed the winner and is therefore lost. The last two writes of a key decide its outcome. */
void
quo_survey_discarded_write (QuoSurvey *self)
{
  g_autoptr (QuoTable) last = quo_table_new (2); /* by key: two invocations */
  g_auto (QuoMap) writes = { 0 };
  QuoFirstLoss loss;

  if ((self->semantics->about & (QUO_ABOUT_REPLICAS | QUO_ABOUT_LEADER)) != QUO_ABOUT_REPLICAS
      || quo_monitor_count_losses (self->monitor, &loss) > 0)
    return;
  quo_each_call (call, self->trace, 0)
    if (call.kind != QUO_OP_READ)
      {
        const gint64 *row = quo_table_get (last, call.key);

        quo_table_set (last, call.key,
                       (gint64[]){ row != NULL ? row[1] : QUO_NO_EVENT, call.call });
        if (self->semantics->is_causal)
          quo_map_set (&writes, quo_map_pair (call.key, call.argument), call.call);
      }
  for (guint i = 0; i < quo_table_n_rows (last); i++)
    {
      gint64 key;
      const gint64 *row = quo_table_nth (last, i, &key);
      QuoTraceCall one, other;

      if (!read_write (self, row[1], &other))
        continue;
      if (self->semantics->is_causal && add_outdated (self, &other, &writes))
        return;
      if (read_write (self, row[0], &one) && one.client != other.client
          && (add_discarded (self, &one, &other) || add_discarded (self, &other, &one)))
        return;
    }
}
