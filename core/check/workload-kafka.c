/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Checks a history of jepsen.tests.kafka, in the form that history/kafka.c gives it. As in Jepsen,
 * a consumer may begin anywhere in a key that is newly assigned to it. A subscriber may be moved
 * between any two polls.
 */

#include "base/each.h"
#include "base/offset-log.h"
#include "check/transactions.h"
#include "check/workload-private.h"
#include "history/origin.h"
#include "history/values.h"

#include <glib/gi18n-lib.h>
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
  if (last == 0)
    reject (self, self->response.call, (QuoValue) key, ids[anomaly], text);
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
        visit (self, i, self->o->first_part[i] + k);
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
