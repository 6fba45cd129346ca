/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the clients of the kafka workload know about each key, and their requests to append. */

#include "protocol/program/workloads/kafka.h"

/* Returns the log of the interned @key, which is empty at first. */
Log *
quo_kafka_log (Clients *clients, gint64 key)
{
  Log *log = quo_map_ensure (&clients->logs, key, sizeof (Log));

  if (log->entries == NULL)
    {
      log->key = key;
      log->entries = g_array_new (FALSE, FALSE, sizeof (Entry));
      log->gaps = g_array_new (FALSE, FALSE, sizeof (Gap));
      g_array_append_val (clients->log_keys, key);
    }

  return log;
}

void
quo_program_free_log (gpointer data)
{
  Log *log = data;

  g_array_unref (log->entries);
  g_array_unref (log->gaps);
  quo_map_clear (&log->messages);
  quo_map_clear (&log->polled);
  quo_map_clear (&log->n_sends);
  quo_map_clear (&log->refused);
  quo_map_clear (&log->positions);
  quo_map_clear (&log->sent);
  g_free (log);
}

/* @key and @message are interned. */
void
quo_kafka_ask_send (Asking *self, gint64 key, gint64 message)
{
  Log *log = quo_kafka_log (self->clients, key);
  g_autofree char *text = g_strconcat (SEND, quo_cluster_text (self->cluster, message), NULL);

  self->op->key = key;
  self->op->value = quo_cluster_intern (self->cluster, text);
  quo_map_set (&log->n_sends, message, quo_map_get (&log->n_sends, message) + 1);
  quo_json_add_text (self->body, "type", "send");
  quo_json_add_text (self->body, "key", quo_cluster_text (self->cluster, key));
  quo_asking_put (self, "msg", message);
}
