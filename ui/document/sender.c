/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/sender.h"

#include "document/script.h"
#include "document/selected-action.h"
#include "run/index.h"
#include "scenario/graph.h"
#include "trace/flights.h"
#include "json/members.h"

/* Each of these qualities of a client outweighs all the lesser ones. */
enum
{
  IS_ATTACHED = 1 << 0,
  IS_FREE = 1 << 1,
  IS_CONNECTED = 1 << 2
};

static QuoTime
time_of (QuoDocument *document, JsonObject *action)
{
  JsonNode *at = json_object_get_member (action, "at");
  QuoTime time = quo_document_time (document);

  if (at != NULL && json_node_get_value_type (at) == G_TYPE_STRING)
    quo_time_parse (json_node_get_string (at), &time, NULL);
  return time;
}

static QuoReplay *
replay_at (QuoRun *run, QuoTime time)
{
  QuoReplay *replay = quo_run_new_replay (run);

  quo_replay_seek_time (replay, time);
  return replay;
}

/* Returns the state at the time of @action, or NULL if the run is still that of other participants. */
static QuoReplay *
replay_before (QuoDocument *document, JsonObject *action)
{
  QuoScenario *scenario = quo_document_scenario (document);
  QuoRun *run = quo_document_run (document);
  QuoTrace *trace = run != NULL ? quo_run_trace (run) : NULL;

  if (trace == NULL || quo_trace_n_nodes (trace) != quo_scenario_n_nodes (scenario)
      || quo_trace_n_clients (trace) < quo_scenario_n_clients (scenario))
    return NULL;
  return replay_at (run, time_of (document, action));
}

static gboolean
are_connected (QuoReplay *replay, guint client, guint node)
{
  return !quo_replay_is_cut (replay, client, node) && !quo_replay_is_cut (replay, node, client);
}

/* Whether @client has an operation in progress after the first @end events. */
static gboolean
is_busy (QuoTrace *trace, guint client, guint32 end)
{
  for (guint32 i = end; i-- > 0;)
    if (quo_trace_kind (trace, i) == QUO_EVENT_INVOKE && quo_trace_node (trace, i) == client)
      return quo_trace_peer (trace, i) >= end;
  return FALSE;
}

/**
 * quo_action_best_client:
 * @node: the name of the node that the user has pointed at
 *
 * If @action names its node, prefers a client that is connected to it, and then a free one. After
 * that it prefers one attached to @node, and then the first.
 *
 * Returns: the index of a participant; the number of nodes if there is no client
 */
guint
quo_action_best_client (QuoDocument *document, JsonObject *action, const char *node)
{
  QuoScenario *scenario = quo_document_scenario (document);
  const QuoJson *clients = quo_json_get (quo_scenario_json (scenario), "clients");
  int target = quo_action_find_named (scenario, action, "node");
  g_autoptr (QuoReplay) replay = target >= 0 ? replay_before (document, action) : NULL;
  QuoTrace *trace = replay != NULL ? quo_run_trace (quo_document_run (document)) : NULL;
  guint first = quo_scenario_n_nodes (scenario), best = first, best_score = 0;

  for (guint i = 0; i < quo_scenario_n_clients (scenario); i++)
    {
      guint score = 0;

      if (i < quo_json_length (clients)
          && g_strcmp0 (quo_json_get_text (quo_json_nth (clients, i), "at"), node) == 0)
        score |= IS_ATTACHED;
      if (replay != NULL && !is_busy (trace, first + i, quo_replay_position (replay)))
        score |= IS_FREE;
      if (replay != NULL && are_connected (replay, first + i, (guint) target))
        score |= IS_CONNECTED;
      if (score > best_score)
        {
          best = first + i;
          best_score = score;
        }
    }
  return best;
}

/* Whether the operation @nth of @run begins, and no cut keeps its first request from its node, or
 * the answer from its client. */
static gboolean
gets_through (QuoRun *run, guint nth)
{
  QuoTraceIndex *index = quo_run_index (run);
  QuoTraceCall call;
  QuoFlight request;

  if (!quo_trace_call (index, quo_script_mark_of (run, nth), &call))
    return FALSE;

  g_autoptr (GArray) requests = quo_trace_requests (index, &call);

  /* The client's own circuit breaker or fallback has answered. */
  if (requests->len == 0
      || !quo_trace_flight (index, g_array_index (requests, guint32, 0), &request))
    return TRUE;
  if (request.fate == QUO_FLIGHT_LOST && request.loss == QUO_LOSS_CUT)
    return FALSE;

  g_autoptr (QuoReplay) replay = replay_at (run, request.sent);

  return are_connected (replay, request.from, request.to);
}

/* Like gets_through(), but judged by the document's run. That does not tell when a busy client would
 * come to @action, so only a free one counts. */
static gboolean
would_get_through (QuoDocument *document, JsonObject *action)
{
  QuoScenario *scenario = quo_document_scenario (document);
  g_autoptr (QuoReplay) replay = replay_before (document, action);

  if (replay == NULL)
    return TRUE;

  QuoTrace *trace = quo_run_trace (quo_document_run (document));
  /* Without a client, the operation is sent from the first node's side. */
  guint client = (guint) MAX (quo_action_find_named (scenario, action, "client"), 0);
  guint node = (guint) quo_action_find_named (scenario, action, "node");

  return !is_busy (trace, client, quo_trace_find (trace, time_of (document, action) - 1))
         && are_connected (replay, client, node);
}

/* A request may have to wait for its client, and a cut may begin while it is in flight, so a small
 * run is simulated with @action. */
static gboolean
reaches_node (QuoDocument *document, JsonObject *action, int replaced)
{
  QuoScenario *scenario = quo_document_scenario (document);
  g_autoptr (QuoScenario) others = replaced >= 0
                                     ? quo_scenario_without_action (scenario, (guint) replaced)
                                     : quo_scenario_ref (scenario);
  guint nth = 0;
  g_autoptr (QuoScenario) edited = quo_script_with_action (others, action, &nth, NULL);

  if (edited == NULL || quo_scenario_action_is_off (edited, nth))
    return TRUE;

  g_autoptr (QuoRun) trial
    = quo_trial_run (NULL, edited, quo_document_run (document), time_of (document, action));

  return trial != NULL ? gets_through (trial, nth) : would_get_through (document, action);
}

static void
take_best_client (QuoDocument *document, JsonObject *action)
{
  QuoScenario *scenario = quo_document_scenario (document);
  int node = quo_action_find_named (scenario, action, "node");
  g_autofree char *node_name = quo_scenario_participant (scenario, (guint) MAX (node, 0));

  if (quo_scenario_n_clients (scenario) == 0)
    {
      json_object_remove_member (action, "client");
      return;
    }

  g_autofree char *name
    = quo_scenario_participant (scenario, quo_action_best_client (document, action, node_name));

  json_object_set_string_member (action, "client", name);
}

/**
 * quo_action_choose_sender:
 * @action: complete, except perhaps for its client; only an operation is changed
 * @nth: the action of the script that it will replace, or -1
 *
 * Gives @action a client that can reach its node, unless it has one. If no client can, it names a new
 * one, which quo_script_with_sender() adds. An exercise keeps its clients.
 */
void
quo_action_choose_sender (QuoDocument *document, JsonObject *action, int nth)
{
  QuoScenario *scenario = quo_document_scenario (document);
  const char *id = json_object_get_string_member (action, "do");

  if (!quo_action_has_key (&quo_scenario_protocol (scenario)->declaration, id, "client"))
    return;

  gboolean has_client = quo_action_find_named (scenario, action, "client") >= 0;
  gboolean has_node = quo_action_find_named (scenario, action, "node") >= 0;

  if (!has_node || quo_document_run (document) == NULL)
    {
      if (!has_client && json_object_has_member (action, "client"))
        take_best_client (document, action);
      return;
    }
  if (has_client && reaches_node (document, action, nth))
    return;
  take_best_client (document, action);
  if (quo_scenario_task (scenario) != NULL || reaches_node (document, action, nth))
    return;

  g_autofree char *name = quo_scenario_next_client_name (scenario);

  json_object_set_string_member (action, "client", name);
}
