/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Checks a history of jepsen.tests.kafka, in the form that history/formats/kafka.c gives it. As in Jepsen,
 * a consumer may begin anywhere in a key that is newly assigned to it. A subscriber may be moved
 * between any two polls.
 */

#include "base/each.h"
#include "base/gettext.h"
#include "base/offset-log.h"
#include "check/transactions/transactions.h"
#include "check/workloads/workload-private.h"
#include "history/formats/values.h"
#include "history/origin.h"

#include <inttypes.h>
#include <string.h>

#define N_ANOMALIES (QUO_LOG_NONMONOTONIC + 1)

typedef struct
{
  QuoHistory *history;
  const QuoOperations *o;
  const QuoParts *parts;
  QuoWorkloadVerdict *verdict;
  QuoNames *messages;
  QuoMap logs;     /* key to QuoOffsetLog */
  QuoMap followed; /* process to a GPtrArray of the logs in which it has a position */
  QuoMap polled;   /* pair of key and message to offset + 1 */
  QuoMap wrong;    /* the operations with an anomaly */
  QuoMap senders;  /* pair of key and message to operation + 1, or to -1 if there are several */
  QuoGraph graph;  /* the operations, followed by the moments of their calls */
  QuoLogResponse response;
  guint32 part; /* that is being visited */
  guint32 nth;  /* of its pairs */
  gboolean has_subscription;
  gboolean needs_rebalance;           /* a subscriber moves within one operation */
  guint32 last_reported[N_ANOMALIES]; /* operation + 1 */
  guint n_anomalies;
  guint32 *components; /* of the graph */
  guint32 last_cyclic; /* operation + 1 */
} Kafka;

static const char *
message_text (gpointer self, gint64 message)
{
  return quo_names_get (((Kafka *) self)->messages, (guint32) message);
}

static const char *
client_text (gpointer self, guint client)
{
  return quo_history_process_label (((Kafka *) self)->history, client);
}

static void
reject (Kafka *self, guint32 operation, QuoValue key, const char *anomaly, const char *text)
{
  g_autofree char *name = quo_workload_name_operation (self->history, operation);

  quo_workload_say (self->verdict, QUO_VERDICT_VIOLATED, anomaly,
                    _ ("Operation of %s, key “%s”: %s"), name,
                    quo_history_text (self->history, key), text);
}

/* @pair has the text [OFFSET,MESSAGE]. The offset is negative if it is unknown. */
static QuoLogEntry
parse_entry (Kafka *self, QuoValue pair)
{
  const char *text = (pair & QUO_VALUE_LIST) == 0 ? quo_history_text (self->history, pair) : "";
  const char *comma = text[0] == '[' ? strchr (text, ',') : NULL;
  g_autofree char *message = comma != NULL && comma[1] != '\0'
                               ? g_strndup (comma + 1, strlen (comma) - 2)
                               : g_strdup (text);
  gint64 offset
    = comma != NULL && g_ascii_isdigit (text[1]) ? g_ascii_strtoll (text + 1, NULL, 10) : -1;

  return (QuoLogEntry){ MIN (offset, G_MAXINT64 - 1), quo_names_intern (self->messages, message) };
}

static const QuoValue *
pairs_of (const Kafka *self, guint32 part, guint32 *ret_n)
{
  QuoValue result = self->parts->result[part];

  *ret_n = self->parts->kind[part] == QUO_OPERATION_APPEND;
  if (result == QUO_VALUE_UNKNOWN || (result & QUO_VALUE_LIST) == 0)
    return &self->parts->argument[part];

  return quo_history_list (self->history, result, ret_n);
}

/* Adds a witness. A label may abbreviate several pairs, so the @nth of @part is pointed out. */
static void
show_pair (Kafka *self, guint32 operation, guint32 part, guint32 nth)
{
  guint32 n;
  const QuoValue *pairs = pairs_of (self, part, &n);

  g_assert (nth < n);

  quo_workload_show (self->verdict, operation,
                     n > 1 ? quo_workload_remark (self->history, pairs[nth], 1) : NULL);
}

/* Shows the send or poll that set the position from which the visited pair moves on. */
static void
show_previous (Kafka *self)
{
  const QuoOperations *o = self->o;
  const QuoParts *parts = self->parts;

  for (guint32 i = self->response.call + 1; self->nth == 0 && i-- > 0;)
    for (guint32 k = o->first_part[i] + o->n_parts[i]; k-- > o->first_part[i];)
      {
        gboolean is_earlier = i < self->response.call || k < self->part;
        gboolean is_alike = o->process[i] == self->response.client
                            && parts->kind[k] == parts->kind[self->part]
                            && parts->key[k] == parts->key[self->part];
        guint32 n;

        pairs_of (self, k, &n);
        if (!is_earlier || !is_alike || n == 0 || o->outcome[i] == QUO_OUTCOME_REFUSED)
          continue;
        show_pair (self, i, k, n - 1);
        return;
      }
}

static void
show_sends (Kafka *self, QuoValue key, gint64 message)
{
  const QuoOperations *o = self->o;
  const QuoParts *parts = self->parts;

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
      if (parts->kind[k] == QUO_OPERATION_APPEND && parts->key[k] == key
          && parse_entry (self, parts->argument[k]).message == message)
        quo_workload_show (self->verdict, i, NULL);
}

static void
show_anomaly (Kafka *self, QuoLogAnomaly anomaly, guint32 other)
{
  guint32 n;
  const QuoValue *pairs = pairs_of (self, self->part, &n);

  self->verdict->key = self->parts->key[self->part];
  show_pair (self, self->response.call, self->part, self->nth);
  if (other != QUO_LOG_NO_CALL)
    quo_workload_show (self->verdict, other, NULL);
  if (anomaly == QUO_LOG_INVENTED)
    show_sends (self, self->verdict->key, parse_entry (self, pairs[self->nth]).message);
  else if (anomaly != QUO_LOG_CONFLICT)
    show_previous (self);
}

/* The first anomaly of each kind gets a line. An operation counts once for each kind. */
static void
report (gpointer data, gint64 key, QuoLogAnomaly anomaly, guint32 other, const char *text)
{
  static const char *const ids[]
    = { "inconsistent-offsets", "aborted-read", "poll-skip", "nonmonotonic" };
  Kafka *self = data;
  guint32 last = self->last_reported[anomaly];

  self->last_reported[anomaly] = self->response.call + 1;
  quo_map_set (&self->wrong, self->response.call, TRUE);
  self->n_anomalies += last != self->last_reported[anomaly] ? 1 : 0;
  if (self->verdict->n_witnesses == 0)
    show_anomaly (self, anomaly, other);
  if (last == 0)
    reject (self, self->response.call, (QuoValue) key, ids[anomaly], text);
}

static QuoOffsetLog *
log_of (Kafka *self, guint32 part)
{
  QuoOffsetLog *log = quo_map_ensure (&self->logs, self->parts->key[part], sizeof (QuoOffsetLog));

  log->key = self->parts->key[part];

  return log;
}

static void
register_sends (Kafka *self, guint32 operation, guint32 part)
{
  if (self->parts->kind[part] == QUO_OPERATION_WRITE)
    self->has_subscription
      |= !g_str_equal (quo_history_text (self->history, self->parts->key[part]),
                       QUO_KAFKA_ASSIGNMENT);
  if (self->parts->kind[part] != QUO_OPERATION_APPEND)
    return;

  gint64 message = parse_entry (self, self->parts->argument[part]).message;
  gint64 sent = quo_map_pair (self->parts->key[part], message);

  quo_offset_log_request_send (log_of (self, part), message);
  if (self->o->outcome[operation] == QUO_OUTCOME_REFUSED)
    quo_offset_log_refuse_send (log_of (self, part), &self->response, message);
  else
    quo_map_set (&self->senders, sent,
                 quo_map_contains (&self->senders, sent) ? -1 : (gint64) operation + 1);
}

/* With all offsets known in advance, a skip is found at the poll that skips. */
static void
learn_offsets (Kafka *self, guint32 operation, guint32 part)
{
  guint32 n;
  const QuoValue *pairs = pairs_of (self, part, &n);

  for (guint32 i = 0; i < n && self->o->outcome[operation] == QUO_OUTCOME_OK; i++)
    {
      QuoLogEntry entry = parse_entry (self, pairs[i]);

      self->nth = i;
      if (entry.offset >= 0)
        quo_offset_log_learn (log_of (self, part), &self->response, entry.offset, entry.message);
      if (self->parts->kind[part] == QUO_OPERATION_READ)
        quo_map_set (&self->polled, quo_map_pair (self->parts->key[part], entry.message),
                     MAX (entry.offset, 0) + 1);
    }
}

/* The process keeps its positions only in the keys of the list @assigned. */
static void
assign (Kafka *self, GPtrArray *followed, QuoValue assigned)
{
  g_autoptr (QuoJson) forms = (assigned & QUO_VALUE_LIST) == 0
                                ? quo_values_parse (quo_history_text (self->history, assigned))
                                : NULL;
  const QuoJson *keys
    = quo_json_length (forms) > 0 ? quo_value_elements (quo_json_nth (forms, 0)) : NULL;
  g_auto (QuoMap) kept = { 0 };

  for (guint i = 0; i < quo_json_length (keys); i++)
    if (quo_json_text (quo_json_nth (keys, i)) != NULL)
      quo_map_set (&kept,
                   quo_history_lookup (self->history, quo_json_text (quo_json_nth (keys, i))),
                   TRUE);
  for (guint i = followed->len; i-- > 0;)
    {
      QuoOffsetLog *log = followed->pdata[i];

      if (quo_map_contains (&kept, log->key))
        continue;
      quo_map_remove (&log->positions, self->response.client);
      quo_map_remove (&log->sent, self->response.client);
      g_ptr_array_remove_index_fast (followed, i);
    }
}

/* Whether the message @nth of @part does not follow the last one that its operation has polled. */
static gboolean
moves_within_operation (Kafka *self, guint32 operation, guint32 part, guint32 nth, gint64 offset)
{
  QuoOffsetLog *log = log_of (self, part);
  gint64 position = quo_map_get (&log->positions, self->response.client);
  gboolean has_polled = nth > 0;

  for (guint32 i = self->o->first_part[operation]; i < part; i++)
    has_polled |= self->parts->kind[i] == QUO_OPERATION_READ
                  && self->parts->key[i] == self->parts->key[part];
  if (!has_polled || offset <= position)
    return has_polled && offset < position;
  quo_each (const QuoLogEntry, entry, log->entries)
    if (entry->offset >= position && entry->offset < offset)
      return TRUE;
  return FALSE;
}

/* A poll reveals the offset of a send that returned none, if its message is unique. */
static QuoLogEntry
locate_entry (Kafka *self, guint32 part, QuoValue pair)
{
  QuoLogEntry entry = parse_entry (self, pair);
  gint64 sent = quo_map_pair (self->parts->key[part], entry.message);

  if (entry.offset < 0 && quo_map_get (&self->senders, sent) > 0)
    entry.offset = quo_map_get (&self->polled, sent) - 1;
  return entry;
}

static void
follow (Kafka *self, guint32 operation, guint32 part)
{
  guint client = self->response.client;
  GPtrArray *followed = quo_map_lookup (&self->followed, client);
  guint32 n;
  const QuoValue *pairs = pairs_of (self, part, &n);

  if (followed == NULL)
    quo_map_insert (&self->followed, client, followed = g_ptr_array_new ());
  if (self->parts->kind[part] == QUO_OPERATION_WRITE
      && self->o->outcome[operation] != QUO_OUTCOME_REFUSED)
    assign (self, followed, self->parts->argument[part]);
  for (guint32 i = 0; i < n && self->o->outcome[operation] != QUO_OUTCOME_REFUSED; i++)
    {
      QuoOffsetLog *log = log_of (self, part);
      QuoLogEntry entry = locate_entry (self, part, pairs[i]);
      gboolean has_position = quo_map_contains (&log->positions, client);

      self->nth = i;
      if (entry.offset < 0)
        continue;
      if (!has_position && !quo_map_contains (&log->sent, client))
        g_ptr_array_add (followed, log);
      if (self->parts->kind[part] == QUO_OPERATION_APPEND)
        {
          quo_offset_log_send (log, &self->response, entry.offset, entry.message);
          continue;
        }
      if (self->has_subscription)
        self->needs_rebalance |= moves_within_operation (self, operation, part, i, entry.offset);
      if (!has_position || self->has_subscription)
        quo_map_set (&log->positions, client, entry.offset);
      quo_offset_log_poll (log, &self->response, entry.offset, entry.message);
    }
}

static void
for_each_part (Kafka *self, void (*visit) (Kafka *self, guint32 operation, guint32 part))
{
  for (guint32 i = 0; i < self->o->n; i++)
    {
      self->response.client = self->o->process[i];
      self->response.call = i;
      for (guint32 k = 0; k < self->o->n_parts[i]; k++)
        {
          self->part = self->o->first_part[i] + k;
          self->nth = 0;
          visit (self, i, self->part);
        }
    }
}

static void
report_order (gpointer data, gint64 key, QuoLogAnomaly anomaly, guint32 other, const char *text)
{
  if (anomaly != QUO_LOG_CONFLICT)
    report (data, key, anomaly, other, text);
}

static guint32
sender_of (Kafka *self, guint32 part, QuoValue pair)
{
  gint64 message = parse_entry (self, pair).message;
  gint64 sender = quo_map_get (&self->senders, quo_map_pair (self->parts->key[part], message));

  return sender > 0 ? (guint32) (sender - 1) : QUO_NO_OPERATION;
}

static void
link_poll (Kafka *self, guint32 operation, guint32 part)
{
  guint32 n;
  const QuoValue *pairs = pairs_of (self, part, &n);

  for (guint32 i = 0; i < n && self->parts->kind[part] == QUO_OPERATION_READ; i++)
    {
      guint32 sender = sender_of (self, part, pairs[i]);

      if (sender != QUO_NO_OPERATION)
        quo_graph_add (&self->graph, sender, operation, QUO_EDGE_WR, 0);
    }
}

/* A successful operation precedes all those that are called after it ends. */
static void
link_real_time (Kafka *self)
{
  const QuoOperations *o = self->o;

  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 next = i + 1;

      quo_graph_add (&self->graph, o->n + i, i, QUO_ARC_TIME, 0);
      quo_graph_add (&self->graph, o->n + i, o->n + next, QUO_ARC_TIME, 0);
      if (o->outcome[i] != QUO_OUTCOME_OK)
        continue;
      while (next < o->n && o->call[next] < o->end[i])
        next++;
      quo_graph_add (&self->graph, i, o->n + next, QUO_ARC_TIME, 0);
    }
}

/* Shows a shortest path from @poll to @sender, which are in one component. */
static void
show_path (Kafka *self, guint32 poll, guint32 sender)
{
  QuoGraph *graph = &self->graph;
  g_autofree guint32 *queue = g_new (guint32, graph->n_nodes + 1);
  g_autofree guint32 *parents = g_new0 (guint32, graph->n_nodes); /* node + 1 */
  guint32 n = 0;

  quo_graph_sort (graph);
  queue[n++] = poll;
  parents[poll] = poll + 1;
  for (guint32 i = 0; i < n && parents[sender] == 0; i++)
    for (guint32 k = graph->starts[queue[i]]; k < graph->starts[queue[i] + 1]; k++)
      {
        guint32 next = graph->arcs[graph->sorted[k]].to;

        if (parents[next] != 0)
          continue;
        parents[next] = queue[i] + 1;
        queue[n++] = next;
      }
  g_assert (parents[sender] != 0);
  for (guint32 node = sender; node != poll; node = parents[node] - 1)
    if (node < self->o->n)
      quo_workload_show (self->verdict, node, NULL);
}

static void
report_cycle (Kafka *self, guint32 operation, guint32 part)
{
  guint32 n;
  const QuoValue *pairs = pairs_of (self, part, &n);

  for (guint32 i = 0; i < n && self->parts->kind[part] == QUO_OPERATION_READ; i++)
    {
      guint32 sender = sender_of (self, part, pairs[i]), last = self->last_cyclic;

      if (sender == QUO_NO_OPERATION || self->components[sender] != self->components[operation])
        continue;
      self->last_cyclic = operation + 1;
      self->n_anomalies += last != self->last_cyclic ? 1 : 0;
      quo_map_set (&self->wrong, operation, TRUE);
      if (last != 0)
        return;
      if (self->verdict->n_witnesses == 0)
        {
          show_pair (self, operation, part, i);
          show_path (self, operation, sender);
        }

      const char *anomaly = sender == operation ? "precommitted-read" : "G1c";
      g_autofree char *name = quo_workload_name_operation (self->history, sender);
      /* Translators: a message, an operation and Jepsen's name of the anomaly. */
      g_autofree char *text = g_strdup_printf (
        _ ("the poll returned the message %s from %s, which can commit only after this poll (%s)"),
        message_text (self, parse_entry (self, pairs[i]).message), name, anomaly);

      reject (self, operation, self->parts->key[part], anomaly, text);
    }
}

/* A message is visible only after its send commits, so no path of polls and real time may lead from
 * a poll to that send. Kafka does not isolate sends, so their offsets order no operations. */
static void
find_cycles (Kafka *self)
{
  quo_graph_init (&self->graph, 2 * self->o->n + 1);
  for_each_part (self, link_poll);
  if (!quo_history_is_untimed (self->history))
    link_real_time (self);
  self->components = quo_graph_components (&self->graph, G_MAXUINT);
  for_each_part (self, report_cycle);
  g_free (self->components);
  quo_graph_clear (&self->graph);
}

/* Whether @operation polls an offset of @key that is at least as near to @lost as @nearest, which it
 * then replaces. Any later offset is nearer than an earlier one. */
static gboolean
polls_nearer (Kafka *self, guint32 operation, QuoValue key, gint64 lost, gint64 *nearest)
{
  guint32 first = self->o->first_part[operation];
  gboolean is_nearer = FALSE;

  for (guint32 k = first; k < first + self->o->n_parts[operation]; k++)
    {
      gboolean is_poll = self->parts->kind[k] == QUO_OPERATION_READ && self->parts->key[k] == key;
      guint32 n;
      const QuoValue *pairs = pairs_of (self, k, &n);

      for (guint32 i = 0; is_poll && i < n; i++)
        {
          gint64 offset = parse_entry (self, pairs[i]).offset;

          if (*nearest > lost ? offset <= lost || offset > *nearest : offset < *nearest)
            continue;
          *nearest = offset;
          is_nearer = TRUE;
        }
    }

  return is_nearer;
}

/* Returns the poll that passed the offset @lost, or else the final poll that came nearest to it. */
static guint32
find_missing_poll (Kafka *self, QuoValue key, gint64 lost)
{
  guint32 poll = QUO_NO_OPERATION, final_poll = QUO_NO_OPERATION;
  gint64 nearest = -1, final_nearest = -1;

  for (guint32 i = 0; i < self->o->n; i++)
    {
      if (self->o->outcome[i] != QUO_OUTCOME_OK)
        continue;
      if (polls_nearer (self, i, key, lost, &nearest))
        poll = i;
      if (quo_history_is_final (self->history, i)
          && (polls_nearer (self, i, key, lost, &final_nearest) || final_nearest < 0))
        final_poll = i;
    }

  return lost >= 0 && nearest > lost ? poll : final_poll;
}

/* Shows the first of the @lost pairs, unless another anomaly comes first. */
static void
show_lost (Kafka *self, const QuoSample *lost)
{
  if (lost->n == 0 || self->verdict->n_witnesses > 0)
    return;

  QuoLogEntry entry = parse_entry (self, lost->first);

  self->verdict->key = lost->key.key;
  quo_workload_show (self->verdict, find_missing_poll (self, lost->key.key, entry.offset),
                     quo_workload_remark (self->history, lost->first, 0));
  show_sends (self, lost->key.key, entry.message);
}

/* Some client must have seen every acknowledged message that precedes a polled one, and after the
 * final polls every other. Without their results, Jepsen rejects the others as unseen, and Maelstrom
 * accepts them. */
static void
find_unseen (Kafka *self)
{
  const QuoOperations *o = self->o;
  gboolean has_final_poll = quo_history_has_final_reads (self->history);
  g_auto (QuoSample) lost = { 0 };
  g_auto (QuoSample) unseen = { 0 };
  guint n_acknowledged = 0;

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
      {
        QuoKeyOperations key = { self->history, o, self->parts->key[k] };
        QuoValue pair = self->parts->argument[k];

        if (o->outcome[i] != QUO_OUTCOME_OK || self->parts->kind[k] != QUO_OPERATION_APPEND)
          continue;
        n_acknowledged++;

        QuoLogEntry entry = parse_entry (self, pair);
        gboolean is_passed = entry.offset >= 0 && entry.offset < log_of (self, k)->polled_end;

        if (!quo_map_contains (&self->polled, quo_map_pair (key.key, entry.message)))
          quo_sample_add (has_final_poll || is_passed ? &lost : &unseen, &key, pair);
      }
  show_lost (self, &lost);
  quo_workload_list (self->verdict, "lost",
                     _ ("Acknowledged [offset,message] pairs that no poll returned"), &lost);
  if (self->polled.len == 0 && lost.n == 0)
    quo_workload_say (self->verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("No poll returned a message"));
  else if (unseen.n > 0 && !quo_history_assumes (self->history, "blank-final-polls"))
    quo_workload_say (self->verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("Some acknowledged messages were never polled. Jepsen rejects that, but "
                         "without a final poll they may not be lost"));
  quo_workload_say (self->verdict, QUO_VERDICT_HOLDS, NULL,
                    _ ("Messages: %u acknowledged, %u polled. Wrong responses: %u"), n_acknowledged,
                    self->polled.len, self->wrong.len);
  if (self->n_anomalies > 1)
    quo_workload_say (self->verdict, QUO_VERDICT_HOLDS, NULL, "%s",
                      _ ("Only the first wrong response of each kind is listed"));
  if (unseen.n > 0)
    quo_workload_say (self->verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("Not counted, because no final poll has a result: messages at the ends of "
                         "the logs that no poll reached (%u)"),
                      unseen.n);
  quo_workload_count (self->verdict, "acknowledged-count", n_acknowledged);
  quo_workload_count (self->verdict, "lost-count", lost.n);
  quo_workload_count (self->verdict, "unseen-count", unseen.n);
  quo_workload_count (self->verdict, "error-count", self->n_anomalies);
}

static void
free_log (gpointer log)
{
  quo_offset_log_clear (log);
  g_free (log);
}

void
quo_check_kafka (QuoHistory *history, QuoWorkloadVerdict *verdict)
{
  g_autoptr (QuoNames) messages = quo_names_new ();
  Kafka self
    = { history, quo_history_operations (history), quo_history_parts (history), verdict, messages };

  self.response = (QuoLogResponse){
    .data = &self, .message_text = message_text, .client_text = client_text, .report = report
  };
  for_each_part (&self, register_sends);
  for_each_part (&self, learn_offsets);
  self.response.report = report_order;
  for_each_part (&self, follow);
  find_cycles (&self);
  if (self.needs_rebalance)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("The polls of one operation skip or repeat a message. Jepsen allows that "
                         "only after a rebalance, which Quorate does not read"));
  if (quo_history_assumes (history, "ignored-results"))
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("Jepsen also checks the polls and offsets of failed or indeterminate "
                         "operations, which Quorate does not read"));
  find_unseen (&self);
  quo_map_clear_full (&self.logs, free_log);
  quo_map_clear_full (&self.followed, (GDestroyNotify) g_ptr_array_unref);
  quo_map_clear (&self.polled);
  quo_map_clear (&self.wrong);
  quo_map_clear (&self.senders);
}
