/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A program receives "init" when it starts, and then "topology" in the broadcast workload. The
 * clients and the faults wait until every program has responded (Maelstrom, db.clj and
 * broadcast.clj). */

#include "protocol/program/diagnosis.h"

#include "base/gettext.h"

#define INIT_TIMEOUT_S     10
#define TOPOLOGY_TIMEOUT_S 5

static const char *
type_of (Handshake request)
{
  return request == HANDSHAKE_INIT ? "init" : "topology";
}

static int
timeout_s (Handshake request)
{
  return request == HANDSHAKE_INIT ? INIT_TIMEOUT_S : TOPOLOGY_TIMEOUT_S;
}

/* Call this whenever a node starts. */
void
quo_handshake_start (QuoNode *node, State *state)
{
  QuoCluster *cluster = quo_node_cluster (node);
  Clients *clients = quo_cluster_ghost (cluster);

  state->awaited = state->service == SERVICE_NONE ? HANDSHAKE_INIT : HANDSHAKE_DONE;
  if (clients->has_started || quo_cluster_is_format_1 (cluster) || quo_cluster_now (cluster) > 0)
    return;
  clients->has_started = TRUE;
  clients->is_waiting = TRUE;
  quo_cluster_hold_clients (cluster);
}

/* Returns the body of the request that the program must receive now, or NULL. */
char *
quo_handshake_next (QuoNode *node, State *state)
{
  Clients *clients = quo_cluster_ghost (quo_node_cluster (node));
  g_autoptr (QuoJson) body = NULL;

  if (state->awaited == HANDSHAKE_DONE || state->awaited == state->sent)
    return NULL;
  state->sent = state->awaited;
  clients->n_handshake_messages += 2;
  body = quo_json_new_object ();
  quo_json_add_text (body, "type", type_of (state->sent));
  quo_json_add (body, "msg_id", quo_json_new_int (state->sent));
  if (state->sent == HANDSHAKE_INIT)
    {
      quo_json_add_text (body, "node_id", quo_node_label (node, quo_node_index (node)));
      quo_json_add (body, "node_ids", quo_program_node_ids (node));
    }
  else
    quo_json_add (body, "topology", quo_program_topology (node));

  return quo_json_to_line (body);
}

static void
advance (QuoNode *node, State *state, Handshake next)
{
  const Options *options = quo_node_options (node);
  QuoCluster *cluster = quo_node_cluster (node);

  if (((Clients *) quo_cluster_ghost (cluster))->is_waiting)
    quo_extern_note_handshake (quo_node_programs (node), quo_cluster_now (cluster));
  state->awaited = options->workload == WORKLOAD_BROADCAST ? next : HANDSHAKE_DONE;
  if (state->has_timer)
    quo_node_cancel_timer (node, TIMER_HANDSHAKE);
  state->has_timer = FALSE;
}

/* Returns what is wrong with a response to @request, or NULL. */
static char *
check_response (Handshake request, const QuoJson *body)
{
  g_autofree char *expected = g_strconcat (type_of (request), "_ok", NULL);

  if (!g_str_equal (quo_body_text (body, "type"), expected))
    return g_strdup_printf (_ ("the program must respond to “%s” with “%s”"), type_of (request),
                            expected);
  if (quo_body_int (body, "in_reply_to") != request)
    return g_strdup_printf (_ ("the response to “%s” must set “in_reply_to” to the request's "
                               "“msg_id”, which is %d"),
                            type_of (request), (int) request);

  /* Maelstrom does not check the fields of "init_ok". */
  return request == HANDSHAKE_INIT ? NULL : quo_schema_check (WORKLOAD_BROADCAST, expected, body);
}

/* Handles a message to HANDSHAKE_SENDER. Returns what is wrong with it, or NULL. */
char *
quo_handshake_receive (QuoNode *node, State *state, const QuoJson *body)
{
  const char *type = quo_body_text (body, "type");
  gint64 request = quo_body_int (body, "in_reply_to");
  char *mistake = NULL;

  if (quo_cluster_is_format_1 (quo_node_cluster (node)))
    {
      if (!g_str_equal (type, "init_ok") && !g_str_equal (type, "topology_ok"))
        return g_strdup (_ ("the program did not accept the “init” or “topology” message"));
      if (state->awaited == HANDSHAKE_INIT)
        advance (node, state, HANDSHAKE_TOPOLOGY);
      return NULL;
    }

  /* A client ignores a second response to the same request. */
  if (state->awaited != state->sent
      || (state->awaited == HANDSHAKE_TOPOLOGY && request == HANDSHAKE_INIT
          && !g_str_equal (type, "topology_ok")))
    return NULL;
  mistake = check_response (state->awaited, body);
  advance (node, state, state->awaited == HANDSHAKE_INIT ? HANDSHAKE_TOPOLOGY : HANDSHAKE_DONE);

  return mistake;
}

/* Starts the timeout if a response is outstanding at the end of a step. */
void
quo_handshake_wait (QuoNode *node, State *state)
{
  if (state->awaited == HANDSHAKE_DONE || quo_cluster_is_format_1 (quo_node_cluster (node)))
    return;
  if (quo_node_get (node, FIELD_ROLE) == ROLE_ENDED)
    advance (node, state, HANDSHAKE_DONE);
  else if (!state->has_timer)
    {
      quo_node_set_timer (node, TIMER_HANDSHAKE, timeout_s (state->awaited) * QUO_SECOND);
      state->has_timer = TRUE;
    }
}

void
quo_handshake_time_out (QuoNode *node, State *state)
{
  g_autofree char *hint = NULL;

  /* A script can fire the timer at any time. */
  if (!state->has_timer)
    return;
  hint = quo_diagnosis_hint (quo_node_cluster (node), (int) quo_node_index (node));
  quo_diagnosis_complain (node, state, INVARIANT_ANSWERS,
                          g_strdup_printf (_ ("the program did not respond to “%s” within %d s%s"),
                                           type_of (state->awaited), timeout_s (state->awaited),
                                           hint),
                          "");
  advance (node, state, HANDSHAKE_DONE);
}

/* Returns the first running node that has not completed its handshake, or QUO_NO_NODE. */
static int
find_pending (QuoCluster *cluster)
{
  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      const State *state = quo_cluster_state (cluster, i);

      if (quo_cluster_is_up (cluster, i) && state->awaited != HANDSHAKE_DONE)
        return (int) i;
    }

  return QUO_NO_NODE;
}

/* Releases the clients when the last handshake ends. */
void
quo_handshake_check (QuoCluster *cluster, Clients *clients)
{
  if (!clients->is_waiting || find_pending (cluster) != QUO_NO_NODE)
    return;
  clients->is_waiting = FALSE;
  quo_cluster_release_clients (cluster);
}

/* A run must not pass if it ends before the handshake does. */
void
quo_handshake_finish (QuoCluster *cluster, const Clients *clients)
{
  int node = clients->is_waiting ? find_pending (cluster) : QUO_NO_NODE;

  if (node != QUO_NO_NODE)
    {
      const State *state = quo_cluster_state (cluster, (guint) node);
      g_autofree char *hint = quo_diagnosis_hint (cluster, node);

      quo_cluster_violate (cluster, INVARIANT_ANSWERS,
                           _ ("%s: the program did not respond to “%s” before the run ended%s"),
                           quo_cluster_label (cluster, (guint) node), type_of (state->awaited),
                           hint);
    }
}
