/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Every request uses libpq's asynchronous interface and ends at the caller's deadline. The server's
 * own means are unsuitable: statement_timeout does not end the wait for a synchronous standby, and
 * a cancel request makes the commit report success although no standby has it.
 */

#include "postgresql-client.h"

#include "client-socket.h"

#include <glib/gi18n.h>

#define ASK_TIMEOUT (30 * G_TIME_SPAN_SECOND)

G_DEFINE_AUTOPTR_CLEANUP_FUNC (PGresult, PQclear)

struct _QuoPostgresqlSession
{
  QuoExperimentCluster *cluster;
  int client;
  guint node;
  PGconn *connection;
};

/* Reports the first line of libpq's message. Recordings must not name the cluster's directory. */
static gboolean
fail_connection (QuoPostgresqlSession *self, GError **error)
{
  g_autoptr (GString) message = g_string_new (PQerrorMessage (self->connection));

  g_string_truncate (message, strcspn (message->str, "\n"));
  g_string_replace (message, quo_experiment_cluster_directory (self->cluster), ".", 0);
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_CLOSED, message->str);
  return FALSE;
}

static void
ignore_notice (void *data, const char *message)
{
}

static const char *
isolation_option (QuoPostgresqlSession *self)
{
  const char *level
    = quo_experiment_plan_setting (quo_experiment_cluster_plan (self->cluster), "isolation");

  if (self->client == QUO_EXPERIMENT_POLLER || g_str_equal (level, "read-committed"))
    return "--default_transaction_isolation=read\\ committed";
  if (g_str_equal (level, "repeatable-read"))
    return "--default_transaction_isolation=repeatable\\ read";
  return "--default_transaction_isolation=serializable";
}

static gboolean
open_connection (QuoPostgresqlSession *self, gint64 deadline, GError **error)
{
  static const char *const keywords[] = {
    "host", "port", "user", "password", "dbname", "options", NULL,
  };
  g_autofree char *port = g_strdup_printf ("%u", QUO_POSTGRESQL_PORT (self->node));
  /* The server asks for no password. Supplying one keeps libpq from reading ~/.pgpass. */
  const char *values[] = {
    quo_experiment_cluster_directory (self->cluster),
    port,
    QUO_POSTGRESQL_USER,
    "unused",
    "postgres",
    isolation_option (self),
    NULL,
  };
  PostgresPollingStatusType status = PGRES_POLLING_WRITING;

  g_clear_pointer (&self->connection, PQfinish);
  self->connection = PQconnectStartParams (keywords, values, 0);
  if (PQstatus (self->connection) == CONNECTION_BAD)
    return fail_connection (self, error);
  PQsetNoticeProcessor (self->connection, ignore_notice, NULL);

  while (status != PGRES_POLLING_OK)
    {
      GIOCondition events = status == PGRES_POLLING_READING ? G_IO_IN : G_IO_OUT;

      if (!quo_client_socket_wait (PQsocket (self->connection), events, deadline, error))
        return FALSE;
      status = PQconnectPoll (self->connection);
      if (status == PGRES_POLLING_FAILED)
        return fail_connection (self, error);
    }

  return PQsetnonblocking (self->connection, 1) == 0 || fail_connection (self, error);
}

/* Waits until PQgetResult () will not block. */
static gboolean
await_result (QuoPostgresqlSession *self, gint64 deadline, GError **error)
{
  for (;;)
    {
      int unsent = PQflush (self->connection);
      GIOCondition events = unsent > 0 ? G_IO_IN | G_IO_OUT : G_IO_IN;

      if (unsent < 0)
        return fail_connection (self, error);
      if (!PQisBusy (self->connection))
        return TRUE;
      if (!quo_client_socket_wait (PQsocket (self->connection), events, deadline, error))
        return FALSE;
      if (!PQconsumeInput (self->connection))
        return fail_connection (self, error);
    }
}

/* Returns the server's response to one statement, which may be an error, or NULL if the response
 * is incomplete. The last result counts, because an implicit commit can still fail after the
 * statement has produced its result. */
static PGresult *
query (QuoPostgresqlSession *self,
       const char *sql,
       const char *const *parameters,
       int n_parameters,
       gint64 deadline,
       GError **error)
{
  g_autoptr (PGresult) last = NULL;

  if (!PQsendQueryParams (self->connection, sql, n_parameters, NULL, parameters, NULL, NULL, 0))
    {
      fail_connection (self, error);
      return NULL;
    }

  while (await_result (self, deadline, error))
    {
      PGresult *next = PQgetResult (self->connection);

      if (next == NULL)
        return g_steal_pointer (&last);
      PQclear (last);
      last = next;
    }

  return NULL;
}

static gboolean
has_succeeded (const PGresult *result)
{
  return PQresultStatus (result) == PGRES_COMMAND_OK || PQresultStatus (result) == PGRES_TUPLES_OK;
}

static char *
describe_error (const PGresult *result)
{
  const char *state = PQresultErrorField (result, PG_DIAG_SQLSTATE);
  const char *message = PQresultErrorField (result, PG_DIAG_MESSAGE_PRIMARY);

  if (state == NULL || message == NULL)
    return g_strdup (_ ("The connection was lost"));
  return g_strdup_printf ("%s: %s", state, message);
}

/* The PostgreSQL manual documents these errors as leaving no effect:
 *
 * - 40001 (serialization_failure) and 40P01 (deadlock_detected) roll the transaction back, so that
 *   it can be retried ("Serialization Failure Handling").
 * - 25006 (read_only_sql_transaction) and 0A000 (feature_not_supported) are how a standby refuses
 *   writes and serializable transactions. Its sessions are strictly read-only ("Hot Standby"). */
static gboolean
is_definite (const PGresult *result)
{
  static const char *const states[] = { "40001", "40P01", "25006", "0A000", NULL };
  const char *state = PQresultErrorField (result, PG_DIAG_SQLSTATE);

  return state != NULL && g_strv_contains (states, state);
}

static PGresult *
send_call (QuoPostgresqlSession *self, const QuoExperimentCall *call, GError **error)
{
  const char *parameters[] = { call->key, call->value };

  switch (call->kind)
    {
    case QUO_EXPERIMENT_CALL_READ:
      return query (self, "SELECT value FROM registers WHERE key = $1", parameters, 1,
                    call->deadline, error);
    case QUO_EXPERIMENT_CALL_WRITE:
      return query (self,
                    "INSERT INTO registers VALUES ($1, $2) "
                    "ON CONFLICT (key) DO UPDATE SET value = excluded.value",
                    parameters, 2, call->deadline, error);
    case QUO_EXPERIMENT_CALL_BEGIN:
      return query (self, "BEGIN", NULL, 0, call->deadline, error);
    case QUO_EXPERIMENT_CALL_COMMIT:
    default:
      return query (self, "COMMIT", NULL, 0, call->deadline, error);
    }
}

/* Connects a client of the plan, or QUO_EXPERIMENT_POLLER, to a node's own socket. */
QuoPostgresqlSession *
quo_postgresql_session_new (QuoExperimentCluster *cluster,
                            int client,
                            guint node,
                            gint64 deadline,
                            GError **error)
{
  g_autoptr (QuoPostgresqlSession) self = g_new0 (QuoPostgresqlSession, 1);

  self->cluster = cluster;
  self->client = client;
  self->node = node;
  return open_connection (self, deadline, error) ? g_steal_pointer (&self) : NULL;
}

void
quo_postgresql_session_free (QuoPostgresqlSession *self)
{
  PQfinish (self->connection);
  g_free (self);
}

guint
quo_postgresql_session_node (QuoPostgresqlSession *self)
{
  return self->node;
}

QuoExperimentCluster *
quo_postgresql_session_cluster (QuoPostgresqlSession *self)
{
  return self->cluster;
}

void
quo_postgresql_session_execute (QuoPostgresqlSession *self, QuoExperimentCall *call)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (PGresult) result = NULL;
  gboolean is_idle = PQtransactionStatus (self->connection) == PQTRANS_IDLE;

  /* The server may have restarted since the last operation. Nothing has been sent yet, so a new
   * connection is not a retry. */
  if (is_idle && quo_client_socket_is_closed (PQsocket (self->connection))
      && !open_connection (self, call->deadline, &error))
    call->outcome = QUO_EXPERIMENT_OUTCOME_FAIL;
  else
    result = send_call (self, call, &error);

  if (result == NULL)
    quo_client_socket_fail_call (call, error);
  else if (!has_succeeded (result))
    {
      call->outcome
        = is_definite (result) ? QUO_EXPERIMENT_OUTCOME_FAIL : QUO_EXPERIMENT_OUTCOME_INFO;
      call->is_broken = PQstatus (self->connection) != CONNECTION_OK;
      call->is_answered = PQresultErrorField (result, PG_DIAG_SQLSTATE) != NULL;
      call->error = describe_error (result);
    }
  else
    {
      call->outcome = QUO_EXPERIMENT_OUTCOME_OK;
      if (PQntuples (result) > 0)
        call->result = g_strdup (PQgetvalue (result, 0, 0));
    }
}

/* Fills in everything but the epoch. The position is a byte offset in the write-ahead log. */
gboolean
quo_postgresql_session_sample (QuoPostgresqlSession *self,
                               gint64 deadline,
                               QuoExperimentSample *sample)
{
  const QuoExperimentPlan *plan = quo_experiment_cluster_plan (self->cluster);
  g_autoptr (PGresult) result
    = query (self,
             "SELECT standby, "
             "CASE WHEN standby THEN pg_last_wal_replay_lsn () ELSE pg_current_wal_lsn () END "
             "- '0/0', key, value "
             "FROM pg_is_in_recovery () AS standby LEFT JOIN registers ON true",
             NULL, 0, deadline, NULL);

  if (result == NULL || !has_succeeded (result))
    return FALSE;

  sample->role
    = *PQgetvalue (result, 0, 0) == 't' ? QUO_EXPERIMENT_ROLE_BACKUP : QUO_EXPERIMENT_ROLE_PRIMARY;
  sample->position = g_ascii_strtoull (PQgetvalue (result, 0, 1), NULL, 10);
  for (int row = 0; row < PQntuples (result); row++)
    for (guint i = 0; i < plan->n_keys; i++)
      if (!PQgetisnull (result, row, 2) && g_str_equal (PQgetvalue (result, row, 2), plan->keys[i]))
        sample->values[i] = g_strdup (PQgetvalue (result, row, 3));

  return TRUE;
}

/* Runs an administrative statement in a session of its own. Returns the first value of the result,
 * an empty string if there is none, or NULL on failure. */
char *
quo_postgresql_ask (QuoExperimentCluster *cluster, guint node, const char *sql, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + ASK_TIMEOUT;
  g_autoptr (QuoPostgresqlSession) session
    = quo_postgresql_session_new (cluster, QUO_EXPERIMENT_POLLER, node, deadline, error);
  g_autoptr (PGresult) result
    = session != NULL ? query (session, sql, NULL, 0, deadline, error) : NULL;

  if (result == NULL)
    return NULL;
  if (!has_succeeded (result))
    {
      g_autofree char *message = describe_error (result);

      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, message);
      return NULL;
    }

  return g_strdup (PQntuples (result) > 0 ? PQgetvalue (result, 0, 0) : "");
}
