/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "clients.h"

#include "cluster-private.h"
#include "recorder.h"
#include "json/members.h"

#define FIRST_CONNECT_US  ((gint64) 10 * G_USEC_PER_SEC)
#define RENDEZVOUS_US     ((gint64) 10 * G_USEC_PER_SEC)
#define CHECK_INTERVAL_US 20000
#define ERROR_CHARS_MAX   200

typedef struct
{
  const QuoExperimentStep *step;
  gint64 submitted_at;
  QuoOperationState state;
  guint node;       /* valid once the operation is invoked */
  const char *fate; /* the "request" of the recording, unless the operation succeeds */
} Operation;

typedef struct
{
  QuoClients *clients;
  guint index;
  GThread *thread;
  GAsyncQueue *queue; /* operations; the client itself marks the end */
  gpointer connections[QUO_EXPERIMENT_NODES_MAX];
  guint n_crashes[QUO_EXPERIMENT_NODES_MAX]; /* of each node, when the connection was made */
} Client;

struct _QuoClients
{
  const QuoExperimentAdapter *adapter;
  QuoExperimentCluster *cluster;
  QuoPoller *poller;
  const QuoExperimentPlan *plan;
  Client *clients;
  Operation *operations; /* one for each step of the plan */

  GMutex lock; /* protects n_ready and the states of the operations */
  GCond changed;
  guint n_ready;
};

static void
set_state (QuoClients *self, Operation *operation, QuoOperationState state)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  operation->state = state;
  g_cond_broadcast (&self->changed);
}

/* Waits until the operation of a step has reached a state. Returns FALSE at the deadline. */
gboolean
quo_clients_wait (QuoClients *self, guint step, QuoOperationState state, gint64 deadline)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  while (self->operations[step].state < state)
    if (!g_cond_wait_until (&self->changed, &self->lock, deadline))
      return FALSE;
  return TRUE;
}

/* Returns whether the client of a step is waiting for one of the @paused nodes, in an operation
 * that did not time out in the simulation. */
gboolean
quo_clients_is_stalled (QuoClients *self, guint step, guint32 paused)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  guint client = self->plan->steps[step].client;

  for (const Operation *each = self->operations; each <= self->operations + step; each++)
    if (each->state >= QUO_OPERATION_INVOKED && each->state != QUO_OPERATION_COMPLETED
        && each->step->client == client)
      return (paused & ~each->step->unreachable & (1u << each->node)) != 0
             && each->step->ended_at - each->step->at < self->plan->clients[client].timeout;
  return FALSE;
}

/* Scripted transactions that overlap in the simulation all finish their first reads before any of
 * them writes, unless their server stops. Returns how long this one waited. */
static gint64
meet_overlapping (QuoClients *self, Operation *operation)
{
  const QuoExperimentStep *step = operation->step;
  gint64 began = g_get_monotonic_time ();

  set_state (self, operation, QUO_OPERATION_HAS_READ);
  for (guint i = 0; step->is_scripted && i < self->plan->n_steps; i++)
    {
      const QuoExperimentStep *other = &self->plan->steps[i];

      if (other->kind == QUO_EXPERIMENT_TRANSACTION && other->is_scripted
          && other->client != step->client && other->at < step->ended_at
          && step->at < other->ended_at)
        while (!quo_clients_wait (self, i, QUO_OPERATION_HAS_READ,
                                  g_get_monotonic_time () + CHECK_INTERVAL_US)
               && quo_experiment_cluster_is_up (self->cluster, operation->node)
               && g_get_monotonic_time () < began + RENDEZVOUS_US)
          continue;
    }
  return g_get_monotonic_time () - began;
}

static void
disconnect (Client *client, guint node)
{
  g_clear_pointer (&client->connections[node], client->clients->adapter->disconnect);
}

/* A connection from before a crash is replaced. A write on it would count as indeterminate,
 * although no server could have received it. */
static gboolean
ensure_connection (Client *client, guint node, gint64 deadline, char **ret_error)
{
  QuoClients *self = client->clients;
  guint n_crashes = quo_experiment_cluster_n_crashes (self->cluster, node);
  g_autoptr (GError) error = NULL;

  if (client->n_crashes[node] != n_crashes)
    disconnect (client, node);
  client->n_crashes[node] = n_crashes;
  if (client->connections[node] == NULL)
    client->connections[node]
      = self->adapter->connect (self->cluster, (int) client->index, node, deadline, &error);
  if (error != NULL && ret_error != NULL)
    *ret_error = g_strdup (error->message);
  return client->connections[node] != NULL;
}

/* Makes one call of an operation, and leaves its results in @call. @access may be NULL. */
static gboolean
execute (Client *client,
         Operation *operation,
         QuoExperimentCallKind kind,
         const QuoExperimentAccess *access,
         QuoExperimentCall *call)
{
  guint node = operation->node;
  gboolean may_take_effect
    = kind == (call->in_transaction ? QUO_EXPERIMENT_CALL_COMMIT : QUO_EXPERIMENT_CALL_WRITE);

  g_free (call->result);
  g_free (call->error);
  *call = (QuoExperimentCall){ .kind = kind,
                               .in_transaction = call->in_transaction,
                               .key = access != NULL ? access->key : NULL,
                               .value = access != NULL ? access->value : NULL,
                               .deadline = call->deadline };
  if (client->connections[node] == NULL)
    {
      call->outcome = QUO_EXPERIMENT_OUTCOME_FAIL;
      call->error = g_strdup ("connection lost");
      operation->fate = "unanswered";
      return FALSE;
    }

  client->clients->adapter->execute (client->connections[node], call);
  operation->fate = call->is_answered                              ? "answered"
                    : call->outcome == QUO_EXPERIMENT_OUTCOME_FAIL ? "unsent"
                                                                   : "unanswered";
  if (call->is_broken || call->outcome == QUO_EXPERIMENT_OUTCOME_INFO
      || (call->in_transaction && call->outcome != QUO_EXPERIMENT_OUTCOME_OK))
    disconnect (client, node);
  if (call->outcome == QUO_EXPERIMENT_OUTCOME_INFO && !may_take_effect)
    call->outcome = QUO_EXPERIMENT_OUTCOME_FAIL;
  return call->outcome == QUO_EXPERIMENT_OUTCOME_OK;
}

/* Performs an operation. @results receives the value of each read. */
static void
attempt (Client *client, Operation *operation, QuoExperimentCall *call, GPtrArray *results)
{
  const QuoExperimentStep *step = operation->step;
  gboolean has_written = FALSE;

  call->in_transaction = step->kind == QUO_EXPERIMENT_TRANSACTION;
  if (call->in_transaction && !execute (client, operation, QUO_EXPERIMENT_CALL_BEGIN, NULL, call))
    return;
  for (guint i = 0; i < step->n_accesses; i++)
    {
      const QuoExperimentAccess *access = &step->accesses[i];
      QuoExperimentCallKind kind
        = access->is_write ? QUO_EXPERIMENT_CALL_WRITE : QUO_EXPERIMENT_CALL_READ;

      if (call->in_transaction && access->is_write && !has_written)
        call->deadline += meet_overlapping (client->clients, operation);
      has_written |= access->is_write;
      if (!execute (client, operation, kind, access, call))
        return;
      g_ptr_array_add (results, g_steal_pointer (&call->result));
    }
  if (call->in_transaction)
    {
      set_state (client->clients, operation, QUO_OPERATION_HAS_READ);
      execute (client, operation, QUO_EXPERIMENT_CALL_COMMIT, NULL, call);
    }
}

/* Returns the "value" of an event. @results is NULL unless the operation succeeded. */
static QuoJson *
describe_value (const QuoExperimentStep *step, const GPtrArray *results)
{
  g_autoptr (QuoJson) list = quo_json_new_array ();

  for (guint i = 0; i < step->n_accesses; i++)
    {
      const QuoExperimentAccess *access = &step->accesses[i];
      const char *read = results != NULL ? results->pdata[i] : NULL;
      QuoJson *value = quo_experiment_value_new (access->is_write ? access->value : read);
      QuoJson *item;

      if (step->kind != QUO_EXPERIMENT_TRANSACTION)
        return value;
      item = quo_json_new_array ();
      quo_json_append (item, quo_json_new_string (access->is_write ? "w" : "r"));
      quo_json_append (item, quo_json_new_string (access->key));
      quo_json_append (item, value);
      quo_json_append (list, item);
    }
  return g_steal_pointer (&list);
}

static void
record_invocation (QuoClients *self, const QuoExperimentStep *step, guint node)
{
  static const char *const functions[] = { [QUO_EXPERIMENT_READ] = "read",
                                           [QUO_EXPERIMENT_WRITE] = "write",
                                           [QUO_EXPERIMENT_TRANSACTION] = "txn" };
  QuoJson *event = quo_experiment_event_new ("invoke");

  quo_json_add_text (event, "process", self->plan->clients[step->client].name);
  quo_json_add_text (event, "node", self->plan->nodes[node]);
  quo_json_add_text (event, "f", functions[step->kind]);
  if (step->kind != QUO_EXPERIMENT_TRANSACTION)
    quo_json_add_text (event, "key", step->accesses[0].key);
  if (step->kind != QUO_EXPERIMENT_READ)
    quo_json_add (event, "value", describe_value (step, NULL));
  quo_experiment_record_event (event);
}

static void
record_completion (QuoClients *self,
                   const Operation *operation,
                   const QuoExperimentCall *call,
                   const GPtrArray *results)
{
  static const char *const types[] = { "info", "fail", "ok" };
  const QuoExperimentStep *step = operation->step;
  QuoJson *event = quo_experiment_event_new (types[call->outcome]);

  quo_json_add_text (event, "process", self->plan->clients[step->client].name);
  if (call->outcome == QUO_EXPERIMENT_OUTCOME_OK)
    quo_json_add (event, "value", describe_value (step, results));
  else
    {
      const char *timeout = g_str_equal (operation->fate, "unsent")
                              ? "timeout (the request was not sent)"
                              : "timeout";
      g_autofree char *text
        = quo_experiment_cluster_redact (self->cluster,
                                         call->error != NULL ? call->error : timeout);

      text[strcspn (text, "\r\n")] = '\0';
      if (g_utf8_strlen (text, -1) > ERROR_CHARS_MAX)
        *g_utf8_offset_to_pointer (text, ERROR_CHARS_MAX) = '\0';
      quo_json_add_text (event, "error", text);
      quo_json_add_text (event, "request", operation->fate);
    }
  quo_experiment_record_event (event);
}

static void
perform (Client *client, Operation *operation)
{
  QuoClients *self = client->clients;
  gint64 timeout_us = self->plan->clients[client->index].timeout / QUO_MICROSECOND;
  QuoExperimentRole role = operation->step->node == QUO_EXPERIMENT_AT_BACKUP
                             ? QUO_EXPERIMENT_ROLE_BACKUP
                             : QUO_EXPERIMENT_ROLE_PRIMARY;
  guint node = operation->step->node >= 0 ? (guint) operation->step->node
                                          : quo_poller_guess (self->poller, role);
  g_autoptr (GPtrArray) results = g_ptr_array_new_with_free_func (g_free);
  QuoExperimentCall call = { .outcome = QUO_EXPERIMENT_OUTCOME_FAIL };

  /* A client that keeps timing out would otherwise prolong the run without bound. */
  if (!operation->step->is_scripted
      && g_get_monotonic_time () - operation->submitted_at > timeout_us)
    return;

  operation->node = node;
  operation->fate = "unsent";
  record_invocation (self, operation->step, node);
  set_state (self, operation, QUO_OPERATION_INVOKED);
  call.deadline = g_get_monotonic_time () + timeout_us;
  if ((operation->step->unreachable & (1u << node)) != 0)
    {
      /* The cut link drops the request, which the client observes only as a timeout. */
      operation->fate = "cut";
      set_state (self, operation, QUO_OPERATION_HAS_READ);
      g_usleep ((gulong) timeout_us);
      call.error = g_strdup ("timeout (the link from the client to the node is cut)");
      if (operation->step->kind != QUO_EXPERIMENT_READ)
        call.outcome = QUO_EXPERIMENT_OUTCOME_INFO;
    }
  else if (ensure_connection (client, node, call.deadline, &call.error))
    attempt (client, operation, &call, results);
  record_completion (self, operation, &call, results);
  g_free (call.result);
  g_free (call.error);
}

static gpointer
run_client (gpointer data)
{
  Client *client = data;
  QuoClients *self = client->clients;
  gpointer item;

  for (guint node = 0; node < self->plan->n_nodes; node++)
    ensure_connection (client, node, g_get_monotonic_time () + FIRST_CONNECT_US, NULL);
  g_mutex_lock (&self->lock);
  self->n_ready++;
  g_cond_broadcast (&self->changed);
  g_mutex_unlock (&self->lock);

  while ((item = g_async_queue_pop (client->queue)) != client)
    {
      perform (client, item);
      set_state (self, item, QUO_OPERATION_COMPLETED);
    }
  for (guint node = 0; node < self->plan->n_nodes; node++)
    disconnect (client, node);
  return NULL;
}

/* Returns when each client has tried to connect to each node. */
QuoClients *
quo_clients_new (const QuoExperimentAdapter *adapter,
                 QuoExperimentCluster *cluster,
                 QuoPoller *poller)
{
  QuoClients *self = g_new0 (QuoClients, 1);
  const QuoExperimentPlan *plan = quo_experiment_cluster_plan (cluster);

  self->adapter = adapter;
  self->cluster = cluster;
  self->poller = poller;
  self->plan = plan;
  self->clients = g_new0 (Client, plan->n_clients);
  self->operations = g_new0 (Operation, plan->n_steps);
  g_mutex_init (&self->lock);
  g_cond_init (&self->changed);
  for (guint i = 0; i < plan->n_clients; i++)
    {
      self->clients[i] = (Client){ .clients = self, .index = i, .queue = g_async_queue_new () };
      self->clients[i].thread = g_thread_new ("client", run_client, &self->clients[i]);
    }

  g_mutex_lock (&self->lock);
  while (self->n_ready < plan->n_clients)
    g_cond_wait (&self->changed, &self->lock);
  g_mutex_unlock (&self->lock);
  return self;
}

void
quo_clients_free (QuoClients *self)
{
  for (Client *client = self->clients; client < self->clients + self->plan->n_clients; client++)
    {
      g_async_queue_push (client->queue, client);
      g_thread_join (client->thread);
      g_async_queue_unref (client->queue);
    }
  g_cond_clear (&self->changed);
  g_mutex_clear (&self->lock);
  g_free (self->operations);
  g_free (self->clients);
  g_free (self);
}

/* Queues the operation of a step at its client. */
void
quo_clients_submit (QuoClients *self, guint step)
{
  Operation *operation = &self->operations[step];

  operation->step = &self->plan->steps[step];
  operation->submitted_at = g_get_monotonic_time ();
  g_async_queue_push (self->clients[operation->step->client].queue, operation);
}
