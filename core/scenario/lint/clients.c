/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks "clients" and "services". */

#include "base/each.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "scenario/lint/lint-private.h"

static void
lint_workload (QuoReader *reader, const QuoClientConfig *client, const QuoJson *json)
{
  const QuoJson *workload = quo_json_get (json, "workload");

  if (!quo_lint_time_key (reader, workload, "start")
      && client->start >= MIN (client->stop, reader->config->ending))
    quo_lint_unused (reader, json, "workload",
                     _ ("“stop” or “ending” ends the workload before "
                        "it starts"));
  if (client->think == NULL && client->rate <= 0)
    quo_lint_unused (reader, json, "workload", _ ("the rate is 0"));
  if (client->think != NULL)
    quo_lint_unused (reader, workload, "regular",
                     _ ("this key applies only to workloads that use “rate”, not “think”"));
  if (client->n_ops_max == 0)
    /* Translators: completes ““operations” has no effect: …”. */
    quo_lint_unused (reader, workload, "operations", _ ("0 means no limit"));
  if (client->increments <= 0)
    quo_lint_unused (reader, workload, "using", _ ("the workload has no increments"));
  if (client->n_keys == 1 && client->skew > 0)
    quo_lint_unused (reader, workload, "skew", _ ("the workload has only one key"));
  if (client->fresh >= 1 && client->mix[QUO_OP_TRANSACTION] <= 0)
    {
      quo_lint_unused (reader, workload, "keys", _ ("every operation uses a fresh key"));
      quo_lint_unused (reader, workload, "skew", _ ("every operation uses a fresh key"));
    }
}

/* @ops has a QUO_TAKES() bit for each operation that the client may invoke. */
static void
lint_policies (QuoReader *reader, const QuoClientConfig *client, const QuoJson *json, guint ops)
{
  for (guint i = 0; ops == 0 && i < quo_json_length (json); i++)
    if (!g_str_equal (quo_json_key (json, i), "id") && !g_str_equal (quo_json_key (json, i), "at"))
      quo_lint_unused (reader, json, quo_json_key (json, i), _ ("the client has no operations"));
  if ((ops & QUO_TAKES (QUO_OP_READ)) == 0)
    {
      quo_lint_unused (reader, json, "hedge", _ ("the client never reads"));
      quo_lint_unused (reader, json, "read-from", _ ("the client never reads"));
      quo_lint_unused (reader, json, "read-level", _ ("the client never reads"));
      quo_lint_unused (reader, json, "fallback", _ ("the client never reads"));
    }
  if ((ops & ~QUO_TAKES (QUO_OP_READ)) == 0)
    {
      quo_lint_unused (reader, json, "write-to", _ ("the client never writes"));
      quo_lint_unused (reader, json, "write-level", _ ("the client never writes"));
    }
  if (reader->scenario->n_nodes == 1)
    quo_lint_unused (reader, json, "hedge", _ ("the cluster has only one node"));
  if (client->hedge_after > client->timeout)
    quo_lint_unused (reader, json, "hedge",
                     _ ("the request times out before the hedged read is "
                        "sent"));
  if (client->n_tries_max == 1)
    quo_lint_unused (reader, json, "retry", _ ("the client never retries, because “tries” is 1"));
  else if (client->n_tries_max == 2 || client->retry_wait >= client->retry_wait_max)
    quo_lint_unused (reader, quo_json_get (json, "retry"), "factor",
                     _ ("the backoff delay cannot grow with these values of “tries” and "
                        "“at-most”"));
}

static guint
get_increment_ops (QuoIncrement increment)
{
  if (increment == QUO_INCREMENT_TRANSACTION)
    return QUO_TAKES (QUO_OP_TRANSACTION);

  return increment != QUO_INCREMENT_NONE ? QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE) : 0;
}

static guint
get_workload_ops (const QuoClientConfig *client, const QuoJson *workload)
{
  guint ops = get_increment_ops (client->increment);

  if (workload != NULL && quo_json_get (workload, "mix") == NULL)
    return (client->reads > 0 ? QUO_TAKES (QUO_OP_READ) : 0)
           | (client->reads < 1 ? QUO_TAKES (QUO_OP_WRITE) : 0);
  for (guint op = 0; op < QUO_N_OPS; op++)
    ops |= client->mix[op] > 0 ? QUO_TAKES (op) : 0;

  return ops;
}

/* A coordinator stores no data, so alone it commits transactions without executing them. */
static void
lint_participants (QuoReader *reader, guint ops)
{
  /* Warning "no-participant": The only node is the coordinator, so transactions have no data to
   * work on. */
  if (reader->scenario->n_nodes == 1 && (ops & QUO_TAKES (QUO_OP_TRANSACTION)) != 0
      && quo_semantics_of (&reader->protocol->declaration)->has_plain_coordinator)
    quo_reader_warn (reader, "no-participant", quo_json_get (reader->scenario->root, "nodes"),
                     _ ("the only node is the coordinator, which stores no data; add a node so "
                        "that transactions can read and write"));
}

void
quo_lint_clients (QuoReader *reader)
{
  const QuoSimConfig *config = reader->config;
  const QuoJson *clients = quo_json_get (reader->scenario->root, "clients");
  const QuoJson *services = quo_json_get (reader->scenario->root, "services");
  g_autofree guint *ops = g_new0 (guint, config->n_clients + 1);
  g_autofree gboolean *is_service_used = g_new0 (gboolean, config->n_services + 1);

  quo_each (const QuoAction, action, config->actions)
    if (action->kind == QUO_ACTION_OP)
      ops[action->client - reader->scenario->n_nodes]
        |= QUO_TAKES (action->op) | get_increment_ops (action->increment);
  for (guint i = 0; i < quo_json_length (clients); i++)
    {
      const QuoClientConfig *client = &config->clients[i];
      const QuoJson *json = quo_json_nth (clients, i);

      ops[i] |= get_workload_ops (client, quo_json_get (json, "workload"));
      if (config->ending != QUO_TIME_NEVER)
        ops[i] |= QUO_TAKES (QUO_OP_READ);
      lint_workload (reader, client, json);
      lint_policies (reader, client, json, ops[i]);
      lint_participants (reader, ops[i]);
      is_service_used[client->service] = TRUE;
    }
  for (guint i = 0; i < config->n_services; i++)
    if (!is_service_used[i + 1])
      quo_lint_unused (reader, services, quo_json_key (services, i),
                       _ ("no client belongs to this service"));
}
