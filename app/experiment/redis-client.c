/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Each write also increments a counter in the same MULTI block, and that counter is the position of
 * a node. The replication offset is unsuitable, because it also counts pings and the messages of
 * Sentinels, and a restart resets it.
 */

#include "redis-client.h"

#include "client-socket.h"

#include <glib/gi18n.h>

#define ASK_TIMEOUT (30 * G_TIME_SPAN_SECOND)
#define COUNTER_KEY "writes"
#define KEY_PREFIX  "key:"

/* WAIT ends this long before the deadline, so that its count still arrives. */
#define WAIT_MARGIN_MS 20

static gboolean
fail_connection (QuoRedisSession *self, GError **error)
{
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_CLOSED, self->context->errstr);
  return FALSE;
}

/* Sends the queued commands and returns the next reply, which may be an error reply. */
static redisReply *
receive (QuoRedisSession *self, gint64 deadline, GError **error)
{
  for (;;)
    {
      void *reply = NULL;
      int is_sent = 0;

      if (redisGetReplyFromReader (self->context, &reply) != REDIS_OK)
        break;
      if (reply != NULL)
        return reply;
      if (redisBufferWrite (self->context, &is_sent) != REDIS_OK)
        break;
      if (!quo_client_socket_wait (self->context->fd, is_sent ? G_IO_IN : G_IO_IN | G_IO_OUT,
                                   deadline, error))
        return NULL;
      if (redisBufferRead (self->context) != REDIS_OK)
        break;
    }

  fail_connection (self, error);
  return NULL;
}

/* Like receive (), but an error reply is a failure with the code G_IO_ERROR_FAILED. */
static redisReply *
receive_success (QuoRedisSession *self, gint64 deadline, GError **error)
{
  g_autoptr (redisReply) reply = receive (self, deadline, error);

  if (reply != NULL && reply->type == REDIS_REPLY_ERROR)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, reply->str);
      return NULL;
    }

  return g_steal_pointer (&reply);
}

/* Receives the replies to a MULTI block of two commands, and returns the reply to EXEC. Stops at
 * the first error, after which the connection is unusable. */
static redisReply *
receive_block (QuoRedisSession *self, gint64 deadline, GError **error)
{
  for (guint i = 0; i < 3; i++)
    {
      g_autoptr (redisReply) queued = receive_success (self, deadline, error);

      if (queued == NULL)
        return NULL;
    }

  return receive_success (self, deadline, error);
}

static gboolean
open_connection (QuoRedisSession *self, gint64 deadline, GError **error)
{
  g_autofree char *path
    = g_strdup_printf ("%s/%c%u.sock", quo_experiment_cluster_directory (self->cluster), self->kind,
                       self->node);
  g_autoptr (redisReply) reply = NULL;

  g_clear_pointer (&self->context, redisFree);
  self->context = redisConnectUnixNonBlock (path);
  if (self->context == NULL)
    g_error ("Out of memory");
  if (self->context->err != 0)
    return fail_connection (self, error);

  redisAppendCommand (self->context, "AUTH %s", quo_experiment_cluster_secret (self->cluster));
  reply = receive_success (self, deadline, error);
  return reply != NULL;
}

/* Sentinel disconnects the clients of a server that it reconfigures. No request is pending, so a
 * new connection is not a retry. */
static gboolean
ensure_connection (QuoRedisSession *self, gint64 deadline, GError **error)
{
  return !quo_client_socket_is_closed (self->context->fd)
         || open_connection (self, deadline, error);
}

/* The Redis documentation describes these errors as refusals: READONLY comes from a replica, and
 * NOREPLICAS from a primary with fewer replicas than min-replicas-to-write ("Replication"). When a
 * command is refused inside MULTI, EXEC discards the block with EXECABORT ("Transactions"). */
static gboolean
is_definite (const GError *error)
{
  return g_error_matches (error, G_IO_ERROR, G_IO_ERROR_FAILED)
         && (g_str_has_prefix (error->message, "READONLY ")
             || g_str_has_prefix (error->message, "NOREPLICAS ")
             || g_str_has_prefix (error->message, "EXECABORT "));
}

/* WAIT does not undo a write, so a write that too few replicas acknowledge is indeterminate. */
static gboolean
wait_for_replicas (QuoRedisSession *self, gint64 deadline, GError **error)
{
  int n_wanted
    = (int) quo_experiment_plan_number (quo_experiment_cluster_plan (self->cluster), "wait");
  gint64 left_ms = (deadline - g_get_monotonic_time ()) / 1000 - WAIT_MARGIN_MS;
  g_autoptr (redisReply) reply = NULL;

  if (n_wanted == 0)
    return TRUE;

  /* A timeout of 0 would mean no timeout. */
  redisAppendCommand (self->context, "WAIT %d %d", n_wanted, (int) CLAMP (left_ms, 1, G_MAXINT));
  reply = receive_success (self, deadline, error);
  if (reply == NULL)
    return FALSE;
  if (reply->integer >= n_wanted)
    return TRUE;

  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, _ ("WAIT %d returned %d"), n_wanted,
               (int) reply->integer);
  return FALSE;
}

static void
write_key (QuoRedisSession *self, QuoExperimentCall *call, GError **ret_error)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (redisReply) reply = NULL;

  redisAppendCommand (self->context, "MULTI");
  redisAppendCommand (self->context, "SET " KEY_PREFIX "%s %s", call->key, call->value);
  redisAppendCommand (self->context, "INCR " COUNTER_KEY);
  redisAppendCommand (self->context, "EXEC");
  reply = receive_block (self, call->deadline, &error);

  if (reply == NULL && is_definite (error))
    call->outcome = QUO_EXPERIMENT_OUTCOME_FAIL;
  else if (reply != NULL && wait_for_replicas (self, call->deadline, &error))
    call->outcome = QUO_EXPERIMENT_OUTCOME_OK;

  if (error != NULL)
    g_propagate_error (ret_error, g_steal_pointer (&error));
}

static void
read_key (QuoRedisSession *self, QuoExperimentCall *call, GError **error)
{
  g_autoptr (redisReply) reply = NULL;

  redisAppendCommand (self->context, "GET " KEY_PREFIX "%s", call->key);
  reply = receive_success (self, call->deadline, error);
  if (reply == NULL)
    return;

  call->outcome = QUO_EXPERIMENT_OUTCOME_OK;
  call->result = g_strdup (reply->str);
}

/* Connects to a server's Unix socket and authenticates. */
QuoRedisSession *
quo_redis_session_new (QuoExperimentCluster *cluster,
                       QuoRedisKind kind,
                       guint node,
                       gint64 deadline,
                       GError **error)
{
  g_autoptr (QuoRedisSession) self = g_new0 (QuoRedisSession, 1);

  self->cluster = cluster;
  self->kind = kind;
  self->node = node;
  return open_connection (self, deadline, error) ? g_steal_pointer (&self) : NULL;
}

void
quo_redis_session_free (QuoRedisSession *self)
{
  g_clear_pointer (&self->context, redisFree);
  g_free (self);
}

/* Performs a read or a write. A plan for Redis has no transactions. */
void
quo_redis_session_execute (QuoRedisSession *self, QuoExperimentCall *call)
{
  g_autoptr (GError) error = NULL;

  g_return_if_fail (call->kind == QUO_EXPERIMENT_CALL_READ
                    || call->kind == QUO_EXPERIMENT_CALL_WRITE);

  if (!ensure_connection (self, call->deadline, &error))
    call->outcome = QUO_EXPERIMENT_OUTCOME_FAIL;
  else if (call->kind == QUO_EXPERIMENT_CALL_READ)
    read_key (self, call, &error);
  else
    write_key (self, call, &error);

  if (error != NULL)
    quo_client_socket_fail_call (call, error);
}

/* Fills in everything but the epoch. Returns the output of INFO replication at the same instant, or
 * NULL if the server did not respond. */
char *
quo_redis_session_sample (QuoRedisSession *self, gint64 deadline, QuoExperimentSample *sample)
{
  const QuoExperimentPlan *plan = quo_experiment_cluster_plan (self->cluster);
  g_autoptr (GPtrArray) words = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (redisReply) reply = NULL;
  redisReply **values;
  const char *info;

  if (!ensure_connection (self, deadline, NULL))
    return NULL;

  g_ptr_array_add (words, g_strdup ("MGET"));
  g_ptr_array_add (words, g_strdup (COUNTER_KEY));
  for (guint i = 0; i < plan->n_keys; i++)
    g_ptr_array_add (words, g_strconcat (KEY_PREFIX, plan->keys[i], NULL));

  redisAppendCommand (self->context, "MULTI");
  redisAppendCommand (self->context, "INFO replication");
  redisAppendCommandArgv (self->context, (int) words->len, (const char **) words->pdata, NULL);
  redisAppendCommand (self->context, "EXEC");
  reply = receive_block (self, deadline, NULL);
  if (reply == NULL || reply->elements != 2 || reply->element[0]->str == NULL
      || reply->element[1]->elements != plan->n_keys + 1)
    return NULL;

  info = reply->element[0]->str;
  values = reply->element[1]->element;
  sample->role = quo_redis_info_has (info, "role", "master") ? QUO_EXPERIMENT_ROLE_PRIMARY
                                                             : QUO_EXPERIMENT_ROLE_BACKUP;
  sample->position = values[0]->str != NULL ? g_ascii_strtoull (values[0]->str, NULL, 10) : 0;
  for (guint i = 0; i < plan->n_keys; i++)
    sample->values[i] = g_strdup (values[i + 1]->str);

  return g_strdup (info);
}

/* Sends an administrative command, whose words are separated by spaces, on a connection of its own.
 * An error reply is a failure. */
redisReply *
quo_redis_ask (QuoExperimentCluster *cluster,
               QuoRedisKind kind,
               guint node,
               const char *command,
               GError **error)
{
  gint64 deadline = g_get_monotonic_time () + ASK_TIMEOUT;
  g_autoptr (QuoRedisSession) session
    = quo_redis_session_new (cluster, kind, node, deadline, error);
  g_auto (GStrv) words = g_strsplit (command, " ", -1);

  if (session == NULL)
    return NULL;

  redisAppendCommandArgv (session->context, (int) g_strv_length (words), (const char **) words,
                          NULL);
  return receive_success (session, deadline, error);
}

/* Like quo_redis_ask (), but discards the reply. */
gboolean
quo_redis_tell (QuoExperimentCluster *cluster,
                QuoRedisKind kind,
                guint node,
                const char *command,
                GError **error)
{
  g_autoptr (redisReply) reply = quo_redis_ask (cluster, kind, node, command, error);

  return reply != NULL;
}

/* Returns the output of INFO, or NULL on failure. */
char *
quo_redis_info (QuoExperimentCluster *cluster, QuoRedisKind kind, guint node, GError **error)
{
  g_autoptr (redisReply) reply = quo_redis_ask (cluster, kind, node, "INFO", error);

  return reply != NULL ? g_strdup (reply->str) : NULL;
}

/* Returns the value of a field in the output of INFO. Returns NULL if either is missing. */
char *
quo_redis_info_field (const char *info, const char *name)
{
  g_autofree char *label = g_strdup_printf ("\n%s:", name);
  const char *value = info != NULL ? strstr (info, label) : NULL;

  if (value == NULL)
    return NULL;

  value += strlen (label);
  return g_strndup (value, strcspn (value, "\r\n"));
}

gboolean
quo_redis_info_has (const char *info, const char *name, const char *value)
{
  g_autofree char *actual = quo_redis_info_field (info, name);

  return g_strcmp0 (actual, value) == 0;
}
