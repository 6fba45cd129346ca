/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The workload kafka: a log for each key. Offsets may be sparse, and a poll may end
 * early. But where a poll has passed over offsets, no message may ever be found.
 *
 * An operation is a transaction on the key: "send 7", "poll", "commit" or "list".
 * kafka-consumer.c generates the requests that name several keys.
 */

#include "protocol/program/workloads/kafka.h"

#include <glib/gi18n-lib.h>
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

/* Reports a violation in the log of one key. */
G_GNUC_PRINTF (4, 5)
static void
reject (Hearing    *self,
        const Log  *log,
        guint       invariant,
        const char *format,
        ...)
{
  g_autofree char *text = NULL;
  va_list args;

  va_start (args, format);
  text = g_strdup_vprintf (format, args);
  va_end (args);
  quo_hearing_reject (self, invariant, _("key “%s”: %s"),
                      quo_cluster_text (self->cluster, log->key), text);
}

/* Links a violation of "unique-offsets" to the operation that reported the conflicting entry. */
static void
blame_conflict (Hearing     *self,
                const Log   *log,
                const Entry *entry)
{
  for (guint i = 0; i < log->entries->len; i++)
    {
      const Entry *other = &g_array_index (log->entries, Entry, i);

      if ((other->offset == entry->offset) != (other->message == entry->message))
        {
          quo_cluster_blame (self->cluster, INVARIANT_UNIQUE_OFFSETS, other->call);
          return;
        }
    }
}

static void
learn_entry (Hearing       *self,
             Log           *log,
             gint64         offset,
             const QuoJson *message)
{
  Entry entry = { offset, quo_body_intern (self->cluster, message), self->answer->call };
  const char *text = quo_cluster_text (self->cluster, entry.message);
  const gint64 *known = quo_map_find (&log->messages, offset);
  gint64 *n_sends = quo_map_find (&log->n_sends, entry.message);

  if (known != NULL && *known != entry.message)
    {
      reject (self, log, INVARIANT_UNIQUE_OFFSETS,
              _("offset %" PRId64 " is assigned to both message %s and message %s"),
              offset, text, quo_cluster_text (self->cluster, *known));
      blame_conflict (self, log, &entry);
    }
  if (known != NULL)
    return;

  if (n_sends == NULL)
    reject (self, log, INVARIANT_NOTHING_INVENTED,
            _("message “%s” was never sent to this key"), text);
  else if (*n_sends == 0 && quo_map_contains (&log->refused, entry.message))
    reject (self, log, INVARIANT_NOTHING_INVENTED,
            _("aborted read: the send of message %s failed"), text);
  else if (--*n_sends < 0)
    {
      reject (self, log, INVARIANT_UNIQUE_OFFSETS,
              _("offset %" PRId64 " is assigned to message %s, which already has another offset"),
              offset, text);
      blame_conflict (self, log, &entry);
    }
  quo_map_set (&log->messages, offset, entry.message);
  g_array_append_val (log->entries, entry);
  log->end = MAX (log->end, offset + 1);
  for (guint i = 0; i < log->gaps->len; i++)
    {
      const Gap *gap = &g_array_index (log->gaps, Gap, i);

      if (offset >= gap->first && offset < gap->end)
        reject (self, log, INVARIANT_NOTHING_LOST,
                _("offset %" PRId64 " holds message %s, but a poll by %s (msg_id "
                  "%" PRId64 ") skipped that offset"), offset, text,
                quo_cluster_label (self->cluster, gap->client), gap->serial);
    }
}

static void
learn_gap (Hearing *self,
           Log     *log,
           gint64   first,
           gint64   end)
{
  Gap gap = { first, end, self->answer->op.client, self->answer->op.serial };

  g_array_append_val (log->gaps, gap);
  for (guint i = 0; i < log->entries->len; i++)
    {
      const Entry *entry = &g_array_index (log->entries, Entry, i);

      if (entry->offset < first || entry->offset >= end)
        continue;
      reject (self, log, INVARIANT_NOTHING_LOST,
              _("the poll returned offset %" PRId64 " but skipped message %s at "
                "offset %" PRId64),
              end, quo_cluster_text (self->cluster, entry->message),
              entry->offset);
      quo_cluster_blame (self->cluster, INVARIANT_NOTHING_LOST, entry->call);
      return;
    }
}

static gboolean
read_offset (const QuoJson *value,
             gint64        *ret_offset)
{
  return quo_json_int (value, ret_offset) && *ret_offset >= 0 && *ret_offset < G_MAXINT64;
}

/* Moves the client's entry of @next behind @offset, and returns where it was. */
static gint64
advance (Hearing *self,
         Log     *log,
         QuoMap  *next,
         gint64   offset)
{
  gint64 lowest = quo_map_get (next, self->answer->op.client);

  if (offset < lowest)
    reject (self, log, INVARIANT_RISING_OFFSETS,
            _("the offset is %" PRId64 " but must be at least %" PRId64),
            offset, lowest);
  quo_map_set (next, self->answer->op.client, offset + 1);

  return lowest;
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
      gint64 position;

      if (quo_json_length (pair) != 2 || !read_offset (quo_json_nth (pair, 0), &offset))
        return FALSE;
      position = advance (self, log, &log->positions, offset);
      if (offset > position)
        learn_gap (self, log, position, offset);
      learn_entry (self, log, offset, quo_json_nth (pair, 1));
      quo_map_set (&log->polled, offset, TRUE);
      log->polled_end = MAX (log->polled_end, offset + 1);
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
    learn_gap (self, log, log->committed, offset);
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
      advance (self, log, &log->sent, offset);
      learn_entry (self, log, offset, quo_json_get (self->request, "msg"));
      return TRUE;
    }
  if (!quo_body_is (result, QUO_JSON_OBJECT) && !quo_body_is (result, QUO_JSON_NULL))
    return FALSE;

  return hear_one_key (self, log, is_poll, quo_json_get (result, key));
}

/* No poll may return the message of a send that definitely failed. */
static void
refuse_send (Hearing *self)
{
  Log *log = quo_kafka_log (self->clients, self->answer->op.key);
  gint64 message = quo_body_intern (self->cluster, quo_json_get (self->request, "msg"));
  gint64 n_sends = quo_map_get (&log->n_sends, message);

  if (n_sends <= 0)
    reject (self, log, INVARIANT_NOTHING_INVENTED,
            _("aborted read: the send failed, but a poll has returned message %s"),
            quo_cluster_text (self->cluster, message));
  quo_map_set (&log->n_sends, message, n_sends - 1);
  quo_map_set (&log->refused, message, TRUE);
}

static void
end (Hearing *self)
{
  if (self->answer->status == QUO_STATUS_FAILED && quo_json_get (self->request, "msg") != NULL)
    refuse_send (self);
  quo_consumer_end (self);
}

/* After the final polls, some client must have seen every acknowledged message. */
static void
finish (QuoCluster *cluster,
        Clients    *clients)
{
  const Entry *first = NULL;
  gint64 first_key = 0;
  guint n_unseen = 0;
  guint n_messages = 0;

  for (guint i = 0; clients->has_final_poll && i < clients->log_keys->len; i++)
    {
      gint64 key = g_array_index (clients->log_keys, gint64, i);
      const Log *log = quo_kafka_log (clients, key);

      n_messages += log->entries->len;
      for (guint k = 0; k < log->entries->len; k++)
        {
          const Entry *entry = &g_array_index (log->entries, Entry, k);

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
