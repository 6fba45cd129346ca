/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The clients of Maelstrom's kafka workload (kafka.clj, and jepsen.tests.kafka). A consumer polls
 * all of its assigned keys in one request, and commits the offsets that it received. It sometimes
 * assigns itself new keys or restarts. At the end, it polls every key from the beginning.
 */

#include "protocol/program/workloads/kafka.h"

/* One operation in this many is an assignment. */
#define ASSIGN_PERIOD            64
#define RESTART_INTERVAL_MEAN_MS 30000
#define FINAL_POLLS_DURATION     (10 * QUO_SECOND)
/* A consumer waits this long after a final poll that returned nothing new. */
#define FINAL_POLL_PAUSE (200 * QUO_MILLISECOND)
/* A final poll names at most this many keys, so that a slow store can respond in time. */
#define FINAL_POLL_KEYS_MAX 64

typedef struct
{
  GArray *keys;      /* gint64: the assigned keys, or those that the final polls have yet to read */
  GArray *assigning; /* gint64: the keys of the open assignment, or NULL */
  QuoJson *uncommitted; /* the offsets of the latest poll, or NULL */
  QuoTime restart_at;
  QuoTime final_deadline; /* 0 before the final polls */
  gboolean has_follow_up; /* a final poll is scheduled */
} Consumer;

static GArray *
new_keys (void)
{
  return g_array_new (FALSE, FALSE, sizeof (gint64));
}

static Consumer *
consumer_of (Clients *clients, guint client)
{
  Consumer *self = quo_map_ensure (&clients->consumers, client, sizeof (Consumer));

  if (self->keys == NULL)
    self->keys = new_keys ();

  return self;
}

void
quo_program_free_consumer (gpointer data)
{
  Consumer *self = data;

  g_array_unref (self->keys);
  g_clear_pointer (&self->assigning, g_array_unref);
  g_clear_pointer (&self->uncommitted, quo_json_unref);
  g_free (self);
}

static gboolean
contains (const GArray *keys, gint64 key)
{
  for (guint i = 0; i < keys->len; i++)
    if (g_array_index (keys, gint64, i) == key)
      return TRUE;

  return FALSE;
}

/* Takes @keys. The consumer keeps its position in each key that stays assigned. */
static void
assign (Clients *clients, guint client, GArray *keys)
{
  Consumer *self = consumer_of (clients, client);

  for (guint i = 0; i < keys->len; i++)
    {
      gint64 key = g_array_index (keys, gint64, i);

      if (!contains (self->keys, key))
        quo_map_set (&quo_kafka_log (clients, key)->positions, client, 0);
    }
  g_array_unref (self->keys);
  self->keys = keys;
}

/* Appends the keys that have unpolled messages, or else those that have none. */
static void
append_keys (Clients *clients, GArray *keys, gboolean is_unpolled)
{
  for (guint i = 0; i < clients->log_keys->len; i++)
    {
      gint64 key = g_array_index (clients->log_keys, gint64, i);
      const Log *log = quo_kafka_log (clients, key);

      if (log->end > 0 && (log->end > log->polled_end) == is_unpolled)
        g_array_append_val (keys, key);
    }
}

/* Takes @value. */
static void
ask_for (Asking *self, const char *verb, const char *type, const char *field, QuoJson *value)
{
  self->op->key = quo_cluster_intern (self->cluster, CONSUMER_KEY);
  self->op->value = quo_cluster_intern (self->cluster, verb);
  quo_json_add_text (self->body, "type", type);
  quo_json_add (self->body, field, value);
}

static void
ask_poll (Asking *self, const GArray *keys, guint n_keys)
{
  QuoJson *offsets = quo_json_new_object ();

  for (guint i = 0; i < n_keys; i++)
    {
      gint64 key = g_array_index (keys, gint64, i);
      const Log *log = quo_kafka_log (self->clients, key);

      quo_json_add (offsets, quo_cluster_text (self->cluster, key),
                    quo_json_new_int (quo_map_get (&log->positions, self->op->client)));
    }

  g_autofree char *line = quo_json_to_line (offsets);
  g_autofree char *verb = g_strconcat ("poll ", line, NULL);

  ask_for (self, quo_cluster_is_format_1 (self->cluster) ? "poll" : verb, "poll", "offsets",
           offsets);
}

static gint64
intern_number (Asking *self, gint64 number)
{
  g_autoptr (QuoJson) json = quo_json_new_int (number);

  return quo_body_intern (self->cluster, json);
}

/* An assignment has one active key. One in three also has every key with unpolled messages. */
static void
ask_assignment (Asking *self, Consumer *consumer)
{
  gint64 key = intern_number (self, quo_asking_draw_key (self, NULL));
  QuoJson *list = quo_json_new_array ();
  GArray *keys = new_keys ();

  if (quo_asking_draw (self, 3) == 0)
    append_keys (self->clients, keys, TRUE);
  if (!contains (keys, key))
    g_array_prepend_val (keys, key);
  for (guint i = 0; i < keys->len; i++)
    quo_json_append (list, quo_json_new_string (
                             quo_cluster_text (self->cluster, g_array_index (keys, gint64, i))));
  consumer->assigning = keys;
  ask_for (self, "list", "list_committed_offsets", "keys", list);
}

static void
ask_commit (Asking *self, QuoJson *offsets)
{
  for (guint i = 0; i < quo_json_length (offsets); i++)
    {
      const char *key = quo_json_key (offsets, i);
      Log *log = quo_kafka_log (self->clients, quo_cluster_intern (self->cluster, key));

      log->committed = MAX (log->committed, quo_body_int (offsets, key) + 1);
    }
  ask_for (self, "commit", "commit_offsets", "offsets", offsets);
  /* Maelstrom counts a poll and its commit as one operation, whose outcome is the commit's. */
  self->clients->n_invoked--;
  self->clients->n_available--;
}

static void
ask_final_poll (Asking *self, Consumer *consumer)
{
  if (consumer->final_deadline == 0)
    {
      GArray *keys = new_keys ();

      append_keys (self->clients, keys, TRUE);
      append_keys (self->clients, keys, FALSE);
      g_array_set_size (consumer->keys, 0);
      assign (self->clients, self->op->client, keys);
      consumer->final_deadline = quo_cluster_now (self->cluster) + FINAL_POLLS_DURATION;
    }
  if (self->origin == QUO_ORIGIN_FOLLOW_UP)
    consumer->has_follow_up = FALSE;
  ask_poll (self, consumer->keys, MIN (consumer->keys->len, FINAL_POLL_KEYS_MAX));
}

static void
restart_if_due (Asking *self, Consumer *consumer)
{
  QuoTime now = quo_cluster_now (self->cluster);

  if (now < consumer->restart_at)
    return;
  g_array_set_size (consumer->keys, 0);
  consumer->restart_at
    = now
      + (QuoTime) quo_asking_draw (self, (guint64) 2 * RESTART_INTERVAL_MEAN_MS) * QUO_MILLISECOND;
}

/* Returns FALSE if the operation is a single-key request, which kafka.c generates. */
gboolean
quo_consumer_ask (Asking *self)
{
  gboolean is_read = self->op->kind == QUO_OP_READ;
  gboolean is_final;
  Consumer *consumer;

  if (!self->is_generated)
    return FALSE;
  consumer = consumer_of (self->clients, self->op->client);
  is_final = self->origin == QUO_ORIGIN_ENDING || consumer->final_deadline > 0;
  if (!is_final && !quo_asking_has_key_pool (self))
    return FALSE;

  self->op->kind = QUO_OP_TRANSACTION;
  if (!is_final)
    restart_if_due (self, consumer);
  if (is_final)
    ask_final_poll (self, consumer);
  else if (consumer->uncommitted != NULL)
    ask_commit (self, g_steal_pointer (&consumer->uncommitted));
  else if (quo_asking_draw (self, ASSIGN_PERIOD) == 0)
    ask_assignment (self, consumer);
  else if (is_read)
    ask_poll (self, consumer->keys, consumer->keys->len);
  else
    {
      gint64 message = 0;
      gint64 key = intern_number (self, quo_asking_draw_key (self, &message));

      quo_kafka_ask_send (self, key, intern_number (self, message));
    }

  return TRUE;
}

/* Returns the highest offset that the poll returned for each key, or NULL if it was empty. */
static QuoJson *
polled_offsets (Hearing *self)
{
  const QuoJson *asked = quo_json_get (self->request, "offsets");
  g_autoptr (QuoJson) offsets = quo_json_new_object ();

  for (guint i = 0; i < quo_json_length (asked); i++)
    {
      const char *key = quo_json_key (asked, i);
      const Log *log = quo_kafka_log (self->clients, quo_cluster_intern (self->cluster, key));
      gint64 position = quo_map_get (&log->positions, self->answer->op.client);

      if (position > quo_body_int (asked, key))
        quo_json_add (offsets, key, quo_json_new_int (position - 1));
    }

  return quo_json_length (offsets) > 0 ? g_steal_pointer (&offsets) : NULL;
}

/* The polled keys go to the back of the queue, unless the consumer has reached their end. */
static void
end_final_poll (Hearing *self, Consumer *consumer)
{
  guint client = self->answer->op.client;
  guint n_keys = quo_json_length (quo_json_get (self->request, "offsets"));
  g_autoptr (QuoJson) offsets = polled_offsets (self);

  self->clients->has_final_poll = TRUE;
  for (guint i = 0; i < n_keys; i++)
    {
      gint64 key = g_array_index (consumer->keys, gint64, i);
      const Log *log = quo_kafka_log (self->clients, key);

      if (quo_map_get (&log->positions, client) < log->end)
        g_array_append_val (consumer->keys, key);
    }
  if (n_keys > 0)
    g_array_remove_range (consumer->keys, 0, n_keys);
  if (consumer->keys->len == 0 || consumer->has_follow_up
      || quo_cluster_now (self->cluster) >= consumer->final_deadline)
    return;
  consumer->has_follow_up = TRUE;
  quo_cluster_follow_up (self->cluster, client, offsets != NULL ? 0 : FINAL_POLL_PAUSE);
}

/* Call this after every operation. */
void
quo_consumer_end (Hearing *self)
{
  const QuoOp *op = &self->answer->op;
  Consumer *consumer = consumer_of (self->clients, op->client);
  g_autoptr (GArray) assigning = g_steal_pointer (&consumer->assigning);
  gboolean is_ok = self->answer->status == QUO_STATUS_OK;
  gboolean is_poll = g_str_equal (quo_body_text (self->request, "type"), "poll")
                     && g_str_equal (quo_cluster_text (self->cluster, op->key), CONSUMER_KEY);

  if (quo_cluster_op_origin (self->cluster, op->client) == QUO_ORIGIN_SCRIPT)
    return;
  if (consumer->final_deadline > 0)
    end_final_poll (self, consumer);
  else if (is_ok && assigning != NULL)
    assign (self->clients, op->client, g_steal_pointer (&assigning));
  else if (is_ok && is_poll)
    {
      consumer->uncommitted = polled_offsets (self);
      if (consumer->uncommitted != NULL)
        quo_cluster_follow_up (self->cluster, op->client, 0);
    }
  /* Jepsen replaces a client after an indeterminate operation. */
  else if (self->answer->status == QUO_STATUS_UNKNOWN && assigning == NULL)
    g_array_set_size (consumer->keys, 0);
}
