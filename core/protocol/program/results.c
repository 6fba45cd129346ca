/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The checks and metrics that apply to every workload: Jepsen's stats checker, and Maelstrom's
 * availability and network statistics. */

#include "protocol/program/diagnosis.h"

#include "base/error.h"
#include "base/gettext.h"

#define ERROR_LENGTH_MAX 120

static void
add_to_tally (Hearing *self)
{
  const char *type = quo_body_text (self->request, "type");
  Tally *tally = self->clients->tallies;

  while (tally->n_ended > 0 && !g_str_equal (tally->type, type))
    tally++;
  g_assert (tally < self->clients->tallies + TALLIES_MAX);
  if (tally->n_ended++ == 0)
    {
      g_strlcpy (tally->type, type, sizeof tally->type);
      tally->node = self->answer->node;
    }
  if (self->answer->status == QUO_STATUS_OK)
    tally->n_ok++;
  else if (tally->error == NULL && self->body != NULL)
    tally->error
      = quo_shorten_text (quo_cluster_text (self->cluster, self->answer->body), ERROR_LENGTH_MAX);
}

/* A script may contain a request that is meant to fail. A "cas" is also rightly refused if it
 * does not expect the latest value. */
static gboolean
may_fail (Hearing *self)
{
  const QuoOp *op = &self->answer->op;
  gint64 code = quo_body_int (self->body, "code");

  if (quo_cluster_op_origin (self->cluster, op->client) == QUO_ORIGIN_SCRIPT)
    return TRUE;

  return op->kind == QUO_OP_CAS && (code == CODE_NO_KEY || code == CODE_PRECONDITION)
         && quo_map_get (&self->clients->latest, quo_map_pair (ANY_CLIENT, op->key))
              != op->expected;
}

static void
count_messages (QuoCluster *cluster, Clients *clients)
{
  guint64 n_between_nodes = 0;

  for (guint kind = MESSAGE_MESSAGE; kind <= MESSAGE_SERVICE_RESPONSE; kind++)
    n_between_nodes += quo_cluster_n_sent (cluster, kind);
  clients->n_server_messages = n_between_nodes - clients->n_forwarded;
  clients->n_all_messages = n_between_nodes + quo_cluster_n_sent (cluster, QUO_MESSAGE_REQUEST)
                            + quo_cluster_n_sent (cluster, QUO_MESSAGE_REPLY)
                            + clients->n_handshake_messages;
}

/* Counts an operation that has ended. @is_available says whether Maelstrom counts it as a
 * success. */
void
quo_results_add (Hearing *hearing, gboolean is_available)
{
  Clients *clients = hearing->clients;

  clients->n_ended++;
  clients->is_scripted_last
    = quo_cluster_op_origin (hearing->cluster, hearing->answer->op.client) == QUO_ORIGIN_SCRIPT;
  count_messages (hearing->cluster, clients);
  clients->n_ok += hearing->answer->status == QUO_STATUS_OK;
  clients->n_available += is_available ? 1 : 0;
  if (!may_fail (hearing))
    add_to_tally (hearing);
}

/* Maelstrom stops the nodes when the last operation has ended, which is a final read if the
 * workload has any. The messages that a scripted request causes may follow its response. */
static void
measure (QuoCluster *cluster, Clients *clients)
{
  double n_operations = clients->n_invoked;

  if (clients->is_scripted_last || clients->n_ended < clients->n_begun)
    count_messages (cluster, clients);
  quo_cluster_sample (cluster, MEASURE_MESSAGES,
                      (double) clients->n_server_messages / n_operations);
  quo_cluster_sample (cluster, MEASURE_ALL_MESSAGES,
                      (double) clients->n_all_messages / n_operations);
  quo_cluster_sample (cluster, MEASURE_AVAILABILITY, clients->n_available / n_operations);
}

static void
check_tally (QuoCluster *cluster, const Tally *tally)
{
  g_autofree char *hint = NULL;

  if (tally->n_ended == 0 || tally->n_ok > 0)
    return;
  if (tally->error != NULL)
    {
      quo_cluster_violate (cluster, INVARIANT_ANSWERS,
                           _ ("no “%s” request succeeded (%u sent); the first response was %s"),
                           tally->type, tally->n_ended, tally->error);
      return;
    }
  hint = quo_diagnosis_hint (cluster, (int) tally->node);
  quo_cluster_violate (cluster, INVARIANT_ANSWERS,
                       _ ("no “%s” request received a response (%u sent)%s"), tally->type,
                       tally->n_ended, hint);
}

/* A program that refuses its requests returns no wrong result, but it must not pass. */
void
quo_results_finish (QuoCluster *cluster, Clients *clients)
{
  if (clients->n_invoked > 0)
    measure (cluster, clients);
  for (guint i = 0; i < TALLIES_MAX; i++)
    check_tally (cluster, &clients->tallies[i]);
  if (clients->n_ended > 0 && clients->n_ok == 0)
    {
      g_autofree char *hint = quo_diagnosis_hint (cluster, QUO_NO_NODE);

      quo_cluster_violate (cluster, INVARIANT_ANSWERS, "%s%s", _ ("no operation succeeded"), hint);
    }
}
