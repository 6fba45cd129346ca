/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The workload kafka: a log for each key, which base/offset-log.c checks.
 *
 * An operation is a transaction on the key: "send 7", "poll", "commit" or "list".
 * kafka-consumer.c generates the requests that name several keys.
 */

#include "protocol/program/workloads/kafka.h"

#include "base/each.h"
#include "base/gettext.h"

#include <inttypes.h>
#include <string.h>

/* A client commits what it has polled. With nothing to commit it polls. */
static void
ask_consumer (Asking     *self,
              Log        *log,
              const char *key,
              const char *verb)
{
  gint64 position = quo_map_get (&log->positions, self->op->client);
  gboolean is_list = g_str_equal (verb, "list");
  gboolean is_commit = g_str_equal (verb, "commit") && position > 0;
  QuoJson *which = is_list ? quo_json_new_array () : quo_json_new_object ();

  self->op->value = quo_cluster_intern (self->cluster, is_list || is_commit ? verb : "poll");
  if (is_commit)
    log->committed = MAX (log->committed, position);
  if (is_list)
    quo_json_append (which, quo_json_new_string (key));
  else
    quo_json_add (which, key, quo_json_new_int (is_commit ? position - 1 : position));
  quo_json_add_text (self->body, "type",
                     is_list     ? "list_committed_offsets"
                     : is_commit ? "commit_offsets"
                                 : "poll");
  quo_json_add (self->body, is_list ? "keys" : "offsets", which);
}

static void
ask (Asking *self)
{
  static const char * const reads[] = { "poll", "poll", "poll", "commit", "list", NULL };
  QuoOp *op = self->op;
  const char *verb = op->kind == QUO_OP_READ ? reads[self->dice % (G_N_ELEMENTS (reads) - 1)]
                                             : quo_cluster_text (self->cluster, op->value);
  const char *key;

  if (quo_consumer_ask (self))
    return;
  op->kind = QUO_OP_TRANSACTION;
  op->key = quo_asking_key (self, quo_cluster_text (self->cluster, op->key));
  key = quo_cluster_text (self->cluster, op->key);
  if (g_strv_contains (reads, verb) || g_str_has_prefix (verb, "poll "))
    ask_consumer (self, quo_kafka_log (self->clients, op->key), key, verb);
  else
    quo_kafka_ask_send (self, op->key,
                        quo_asking_value (self, g_str_has_prefix (verb, SEND)
                                                ? verb + strlen (SEND) : verb, self->number));
}

static const char *
message_text (gpointer self,
              gint64   message)
{
  return quo_cluster_text (((Hearing *) self)->cluster, message);
}

static const char *
client_text (gpointer self,
             guint    client)
{
  return quo_cluster_label (((Hearing *) self)->cluster, client);
}

static void
reject (gpointer       data,
        gint64         key,
        QuoLogAnomaly  anomaly,
        guint32        other,
        const char    *text)
{
  static const guint invariants[] = {
    [QUO_LOG_CONFLICT] = INVARIANT_UNIQUE_OFFSETS,
    [QUO_LOG_INVENTED] = INVARIANT_NOTHING_INVENTED,
    [QUO_LOG_SKIPPED] = INVARIANT_NOTHING_LOST,
    [QUO_LOG_NONMONOTONIC] = INVARIANT_RISING_OFFSETS,
  };
  Hearing *self = data;

  quo_hearing_reject (self, invariants[anomaly], _("key “%s”: %s"),
                      quo_cluster_text (self->cluster, key), text);
  if (other != QUO_LOG_NO_CALL)
    quo_cluster_blame (self->cluster, invariants[anomaly], other);
}

#define RESPONSE(self) \
  (&(QuoLogResponse) { (self)->answer->op.client, (self)->answer->op.serial, (self)->answer->call, \
                       (self), message_text, client_text, reject })

static gboolean
read_offset (const QuoJson *value,
             gint64        *ret_offset)
{
  return quo_json_int (value, ret_offset) && *ret_offset >= 0 && *ret_offset < G_MAXINT64;
}

static gboolean
hear_poll (Hearing       *self,
           Log           *log,
           const QuoJson *pairs)
{
  for (guint i = 0; i < quo_json_length (pairs); i++)
    {
      const QuoJson *pair = quo_json_nth (pairs, i);
      gint64 offset;

      if (quo_json_length (pair) != 2 || !read_offset (quo_json_nth (pair, 0), &offset))
        return FALSE;
      quo_offset_log_poll (log, RESPONSE (self), offset,
                           quo_body_intern (self->cluster, quo_json_nth (pair, 1)));
    }

  return TRUE;
}

/* A new consumer would start at the committed offset, so no uncommitted message may precede it. */
static void
hear_list (Hearing *self,
           Log     *log,
           gint64   offset)
{
  if (offset > log->committed)
    quo_offset_log_skip (log, RESPONSE (self), log->committed, offset);
}

/* A client that lists one key by itself continues to poll from the committed offset. */
static gboolean
hear_one_key (Hearing       *self,
              Log           *log,
              gboolean       is_poll,
              const QuoJson *result)
{
  gint64 offset;

  self->answer->value = quo_body_intern (self->cluster, result);
  if (is_poll)
    return hear_poll (self, log, result);
  if (!read_offset (result, &offset))
    offset = 0;
  hear_list (self, log, offset);
  quo_map_set (&log->positions, self->answer->op.client, offset);

  return TRUE;
}

/* Keys that the request does not name are ignored. */
static gboolean
hear_keys (Hearing       *self,
           gboolean       is_poll,
           const QuoJson *results)
{
  const QuoJson *asked = quo_json_get (self->request, is_poll ? "offsets" : "keys");

  self->answer->value = quo_body_intern (self->cluster, results);
  for (guint i = 0; i < quo_json_length (asked); i++)
    {
      const char *key = is_poll ? quo_json_key (asked, i) : quo_json_text (quo_json_nth (asked, i));
      Log *log = quo_kafka_log (self->clients, quo_cluster_intern (self->cluster, key));
      const QuoJson *result = quo_json_get (results, key);
      gint64 offset;

      if (result == NULL || (is_poll && quo_body_is (result, QUO_JSON_NULL)))
        continue;
      if (is_poll ? !quo_body_is (result, QUO_JSON_ARRAY) || !hear_poll (self, log, result)
                  : !quo_body_is_integer (result))
        return FALSE;
      if (!is_poll && read_offset (result, &offset))
        hear_list (self, log, offset);
    }

  return TRUE;
}

static gboolean
hear (Hearing *self)
{
  const char *type = quo_body_text (self->request, "type");
  const char *key = quo_cluster_text (self->cluster, self->answer->op.key);
  gboolean is_poll = g_str_equal (type, "poll");
  const QuoJson *result = quo_json_get (self->body, is_poll ? "msgs" : "offsets");
  Log *log;
  gint64 offset;

  if (g_str_equal (type, "commit_offsets"))
    return TRUE;
  if (g_str_equal (key, CONSUMER_KEY) && !g_str_equal (type, "send")
      && !quo_cluster_is_format_1 (self->cluster))
    return hear_keys (self, is_poll, result);

  log = quo_kafka_log (self->clients, self->answer->op.key);
  if (g_str_equal (type, "send"))
    {
      result = quo_json_get (self->body, "offset");
      if (!read_offset (result, &offset))
        return FALSE;
      self->answer->value = quo_body_intern (self->cluster, result);
      quo_offset_log_send (log, RESPONSE (self), offset,
                           quo_body_intern (self->cluster, quo_json_get (self->request, "msg")));
      return TRUE;
    }
  if (!quo_body_is (result, QUO_JSON_OBJECT) && !quo_body_is (result, QUO_JSON_NULL))
    return FALSE;

  return hear_one_key (self, log, is_poll, quo_json_get (result, key));
}

static void
end (Hearing *self)
{
  const QuoJson *message = quo_json_get (self->request, "msg");

  if (self->answer->status == QUO_STATUS_FAILED && message != NULL)
    quo_offset_log_refuse_send (quo_kafka_log (self->clients, self->answer->op.key),
                                RESPONSE (self), quo_body_intern (self->cluster, message));
  quo_consumer_end (self);
}

/* After the final polls, some client must have seen every acknowledged message. */
static void
finish (QuoCluster *cluster,
        Clients    *clients)
{
  const QuoLogEntry *first = NULL;
  gint64 first_key = 0;
  guint n_unseen = 0;
  guint n_messages = 0;

  for (guint i = 0; clients->has_final_poll && i < clients->log_keys->len; i++)
    {
      gint64 key = g_array_index (clients->log_keys, gint64, i);
      const Log *log = quo_kafka_log (clients, key);

      quo_each (const QuoLogEntry, entry, log->entries)
        {
          n_messages++;
          if (quo_map_contains (&log->polled, entry->offset) || n_unseen++ > 0)
            continue;
          first = entry;
          first_key = key;
        }
    }
  if (first == NULL)
    return;
  quo_cluster_violate (cluster, INVARIANT_NOTHING_LOST,
                       _("some acknowledged messages (%u of %u) were never returned by a poll; "
                         "one example is message %s at offset %" PRId64 " of key “%s”"),
                       n_unseen, n_messages, quo_cluster_text (cluster, first->message),
                       first->offset, quo_cluster_text (cluster, first_key));
  quo_cluster_blame (cluster, INVARIANT_NOTHING_LOST, first->call);
}

const Workload quo_program_kafka = { ask, hear, end, finish };
