/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the clients of all workloads share. */

#include "protocol/program/program-private.h"

#include "base/gettext.h"
#include "protocol/program/diagnosis.h"
#include "protocol/program/storm.h"

static const Workload * const workloads[] = {
  [WORKLOAD_ECHO] = &quo_program_echo,
  [WORKLOAD_UNIQUE_IDS] = &quo_program_unique_ids,
  [WORKLOAD_BROADCAST] = &quo_program_set,
  [WORKLOAD_G_SET] = &quo_program_set,
  [WORKLOAD_G_COUNTER] = &quo_program_counter,
  [WORKLOAD_PN_COUNTER] = &quo_program_counter,
  [WORKLOAD_LIN_KV] = &quo_program_register,
  [WORKLOAD_KAFKA] = &quo_program_kafka,
  [WORKLOAD_LIST_APPEND] = &quo_program_transactions,
  [WORKLOAD_RW_REGISTER] = &quo_program_transactions,
};

void
quo_program_ask (QuoCluster *cluster,
                 gpointer    ghost,
                 QuoOp      *op,
                 guint64     dice)
{
  Clients *clients = ghost;
  g_autoptr (QuoJson) body = quo_json_new_object ();
  Asking asking = {
    .cluster = cluster, .clients = clients, .op = op, .dice = dice, .body = body,
    .number = (op->serial - 1) * quo_cluster_n_clients (cluster)
              + op->client - quo_cluster_n_nodes (cluster) + 1,
    .origin = quo_cluster_op_origin (cluster, op->client),
  };

  /* The first operation fixes the workload, even if the script changes the option. */
  if (clients->additions == NULL)
    {
      clients->additions = g_array_new (FALSE, FALSE, sizeof (Addition));
      clients->log_keys = g_array_new (FALSE, FALSE, sizeof (gint64));
      clients->workload = ((const Options *) quo_cluster_options (cluster))->workload;
    }
  asking.workload = clients->workload;
  asking.is_generated = asking.origin != QUO_ORIGIN_SCRIPT && !quo_cluster_is_format_1 (cluster);
  clients->n_invoked++;
  clients->n_begun++;
  workloads[asking.workload]->ask (&asking);
  quo_json_add (body, "msg_id", quo_json_new_int (op->serial));
  op->context = quo_body_intern (cluster, body);
  if (op->kind == QUO_OP_ADD)
    {
      Addition addition = {
        .value = op->value, .acknowledged = QUO_TIME_NEVER, .observed = QUO_TIME_NEVER,
        .last_present = -1, .last_absent = -1,
      };

      quo_map_set (&clients->open, op->client, clients->additions->len);
      quo_map_set (&clients->added, op->value, TRUE);
      g_array_append_val (clients->additions, addition);
    }
}

static void
end_addition (Hearing *self)
{
  const QuoResult *answer = self->answer;
  Addition *addition = &g_array_index (self->clients->additions, Addition,
                                       quo_map_get (&self->clients->open, answer->op.client));

  addition->call = answer->call;
  addition->is_refused = answer->status == QUO_STATUS_FAILED;
  if (answer->status == QUO_STATUS_OK)
    addition->acknowledged = quo_cluster_now (self->cluster);
}

/* Judges a response that is not an error. Returns FALSE if it is malformed. */
static gboolean
hear_result (Hearing *self)
{
  const char *text = quo_cluster_text (self->cluster, self->answer->body);
  g_autofree char *ok = g_strconcat (quo_body_text (self->request, "type"), "_ok", NULL);
  gboolean has_type = g_str_equal (quo_body_text (self->body, "type"), ok);
  /* A rejected response changes what the client asks next, which would end a replay. */
  g_autofree char *mistake = has_type && !quo_cluster_is_format_1 (self->cluster)
                             ? quo_schema_check (self->workload, ok, self->body) : NULL;

  if (mistake != NULL)
    quo_hearing_reject (self, INVARIANT_WELL_FORMED, "%s: %s", mistake, text);
  else if (has_type && workloads[self->workload]->hear (self))
    return TRUE;
  else
    quo_hearing_reject (self, INVARIANT_WELL_FORMED,
                        _("expected a well-formed “%s” message, found %s"), ok, text);

  return FALSE;
}

void
quo_program_hear (QuoCluster *cluster,
                  gpointer    ghost,
                  QuoResult  *answer)
{
  Clients *clients = ghost;
  const char *text = quo_cluster_text (cluster, answer->body);
  g_autoptr (QuoJson) body = quo_json_from_line (text);
  g_autoptr (QuoJson) request = quo_json_from_line (quo_cluster_text (cluster,
                                                                      answer->op.context));
  const Workload *workload = workloads[clients->workload];
  Hearing hearing = { cluster, clients, clients->workload, answer, request, body };
  gboolean is_read = answer->op.kind == QUO_OP_READ;
  gboolean is_available;

  if (answer->body == 0)
    quo_map_set (&clients->expired, quo_map_pair (answer->op.client, answer->op.serial),
                 answer->began);
  if (answer->status == QUO_STATUS_OK && !hear_result (&hearing))
    answer->status = QUO_STATUS_UNKNOWN;
  is_available = answer->status == QUO_STATUS_OK;
  /* A read of a register that does not exist yet has succeeded. Sets and counters are
   * judged by their final reads, so those have to succeed. */
  if (is_read && clients->workload == WORKLOAD_LIN_KV)
    {
      if (quo_body_int (body, "code") == CODE_NO_KEY)
        answer->status = QUO_STATUS_OK;
    }
  else if (is_read && answer->is_final && answer->status != QUO_STATUS_OK)
    {
      g_autofree char *hint = body == NULL ? quo_diagnosis_hint (cluster, (int) answer->node)
                                           : g_strdup ("");

      quo_cluster_violate (cluster, INVARIANT_ANSWERS,
                           _("%s returned no result for the final read of client %s%s"),
                           quo_cluster_label (cluster, answer->node),
                           quo_cluster_label (cluster, answer->op.client), hint);
    }
  if (answer->op.kind == QUO_OP_ADD)
    end_addition (&hearing);
  if (workload->end != NULL && !quo_cluster_is_format_1 (cluster))
    workload->end (&hearing);
  quo_results_add (&hearing, is_available);
}

void
quo_program_check (QuoCluster *cluster,
                   gpointer    ghost,
                   guint       node)
{
  guint n_facts;
  const Fact *facts = quo_cluster_facts (cluster, Fact, &n_facts);

  for (guint i = 0; i < n_facts; i++)
    quo_cluster_violate (cluster, facts[i].invariant, "%s", facts[i].text);
  quo_handshake_check (cluster, ghost);
}

void
quo_program_finish (QuoCluster *cluster,
                    gpointer    ghost)
{
  Clients *clients = ghost;

  quo_handshake_finish (cluster, clients);
  quo_results_finish (cluster, clients);
  if (clients->additions != NULL && workloads[clients->workload]->finish != NULL)
    workloads[clients->workload]->finish (cluster, clients);
}

void
quo_program_clear_ghost (gpointer ghost)
{
  Clients *clients = ghost;

  g_clear_pointer (&clients->additions, g_array_unref);
  quo_storm_clear (&clients->storm);
  quo_map_clear (&clients->open);
  quo_map_clear (&clients->added);
  quo_map_clear (&clients->ids);
  quo_map_clear (&clients->expired);
  quo_map_clear (&clients->answered);
  quo_map_clear (&clients->latest);
  quo_map_clear_full (&clients->logs, quo_program_free_log);
  quo_map_clear_full (&clients->consumers, quo_program_free_consumer);
  g_clear_pointer (&clients->log_keys, g_array_unref);
  g_clear_pointer (&clients->active_keys, g_array_unref);
  for (guint i = 0; i < TALLIES_MAX; i++)
    g_free (clients->tallies[i].error);
  for (guint i = 0; i < N_SERVICES; i++)
    quo_store_clear (&clients->services[i]);
}

gsize
quo_program_ghost_bytes (gconstpointer ghost,
                         gsize         n_nodes)
{
  const Clients *self = ghost;
  /* An operation adds at most one entry to a Kafka log and its two maps. */
  gsize n_messages = self->workload == WORKLOAD_KAFKA ? self->n_ended : 0;
  gsize n_stored = 0;

  for (guint i = 0; i < N_SERVICES; i++)
    n_stored += quo_store_bytes (&self->services[i]);

  return n_stored + quo_array_bytes (self->additions) + quo_map_bytes (&self->added)
         + quo_map_bytes (&self->ids) + quo_map_bytes (&self->latest)
         + quo_map_bytes (&self->expired)
         + quo_map_blocks_bytes (&self->logs, 4 * QUO_CONTAINER_BYTES)
         + n_messages * 8 * sizeof (gint64);
}
