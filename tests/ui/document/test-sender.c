/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An operation that is sent to a node arrives there, whatever separates that node from the clients. */

#include "common/generated.h"
#include "document/script.h"
#include "document/selected-action.h"
#include "trace/scan.h"

#include "fixture.h"

#define N_PROBES 4

#define CLUSTER(clients, script)                                                          \
  "{'quorate': 1, 'protocol': 'raft', 'until': '3s', 'nodes': ['A', 'B', 'C', 'D', 'E']," \
  " 'network': {'latency': '20ms', 'client-latency': '20ms'}, 'clients': [" clients "],"  \
  " 'script': [" script "]}"
#define ALICE     "{'id': 'alice', 'at': 'A'}"
#define CAROL     "{'id': 'carol', 'at': 'D'}"
#define SPLIT(at) "{'at': '" at "', 'do': 'partition', 'groups': [['A', 'B'], ['C', 'D', 'E']]}"
#define CUT(from, to) \
  "{'at': '500ms', 'do': 'cut', 'from': '" from "', 'to': '" to "', 'one-way': true}"

/* Each operation is sent to C at 1 s. */
typedef struct
{
  const char *name;
  const char *scenario;
  const char *sender;
} SenderCase;

static const SenderCase cases[] = {
  { "connected", CLUSTER (ALICE, ), "alice" },
  { "partition", CLUSTER (ALICE, SPLIT ("500ms")), "bob" },
  { "partition-at-the-same-time", CLUSTER (ALICE, SPLIT ("1s")), "bob" },
  { "partition-during-the-flight", CLUSTER (ALICE, SPLIT ("1010ms")), "bob" },
  { "partition-after-the-arrival", CLUSTER (ALICE, SPLIT ("1500ms")), "alice" },
  { "healed", CLUSTER (ALICE, SPLIT ("500ms") ", {'at': '900ms', 'do': 'heal'}"), "alice" },
  { "client-on-that-side", CLUSTER (ALICE ", " CAROL, SPLIT ("500ms")), "carol" },
  { "no-client", CLUSTER (, SPLIT ("500ms")), "alice" },
  { "isolated-node", CLUSTER (ALICE, "{'at': '500ms', 'do': 'isolate', 'node': 'C'}"), "bob" },
  { "isolated-client", CLUSTER (ALICE, "{'at': '500ms', 'do': 'isolate', 'node': 'A'}"), "bob" },
  { "cut-request", CLUSTER (ALICE, CUT ("alice", "C")), "bob" },
  { "cut-reply", CLUSTER (ALICE, CUT ("C", "alice")), "bob" },
  { "client-listed-in-the-partition",
    CLUSTER ("{'id': 'alice', 'at': 'C'}",
             "{'at': '500ms', 'do': 'partition', 'groups': [['alice', 'A'], ['B', 'C', 'D']]}"),
    "bob" },
  { "busy-but-connected",
    CLUSTER (ALICE, "{'at': '990ms', 'do': 'read', 'client': 'alice', 'key': 'y'}"), "alice" },
  { "busy-until-the-partition",
    CLUSTER (ALICE,
             "{'at': '990ms', 'do': 'read', 'client': 'alice', 'key': 'y'}, " SPLIT ("1025ms")),
    "bob" },
};

/* Adds the operation as a node's menu does. Returns its index. */
static guint
send_to_node (QuoDocument *document, const char *id, const char *node, QuoTime time)
{
  g_autoptr (QuoScenario) before = quo_scenario_ref (quo_document_scenario (document));
  g_autoptr (JsonObject) action = json_object_new ();
  g_autoptr (GError) error = NULL;

  json_object_set_string_member (action, "do", id);
  json_object_set_string_member (action, "node", node);
  quo_document_set_time (document, time);
  quo_action_complete (document, action);
  quo_document_act (document, action, &error);
  g_assert_no_error (error);
  quo_document_wait (document);
  return quo_script_find_added (before, quo_document_scenario (document));
}

/* Returns the delivery or loss of the first request of the operation @nth. */
static QuoEvent
find_arrival (QuoDocument *document, guint nth, QuoEvent *ret_request)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (document));
  guint32 call = quo_script_mark_of (quo_document_run (document), nth);
  QuoEvent end = { .index = QUO_NO_EVENT };

  g_assert_cmpuint (call, !=, QUO_NO_EVENT);
  quo_each_event (send, trace, QUO_EVENT_SEND, call, QUO_NO_EVENT)
    if (send.cause == call)
      {
        *ret_request = send;
        if (send.peer != QUO_NO_EVENT)
          quo_trace_read (trace, send.peer, &end);
        break;
      }
  return end;
}

static void
reaches_the_node (gconstpointer data)
{
  static const char *const operations[] = { "write", "read", "compare-and-set" };
  const SenderCase *self = data;
  g_autofree char *text = g_strdelimit (g_strdup (self->scenario), "'", '"');

  for (guint i = 0; i < G_N_ELEMENTS (operations); i++)
    {
      g_autoptr (QuoDocument) document = document_of (text);
      QuoEvent request = { 0 };
      QuoEvent arrival
        = find_arrival (document, send_to_node (document, operations[i], "C", QUO_SECOND),
                        &request);
      QuoScenario *scenario = quo_document_scenario (document);

      g_assert_cmpint (arrival.kind, ==, QUO_EVENT_DELIVER);
      g_assert_cmpint (arrival.node, ==, quo_scenario_find (scenario, "C"));
      g_assert_cmpint (request.node, ==, quo_scenario_find (scenario, self->sender));
    }
}

/* The healing would let a client that fails over reach the majority. */
static void
an_added_client_stays_with_its_node (void)
{
  g_autofree char *text
    = g_strdelimit (g_strdup (CLUSTER ("{'id': 'alice', 'at': 'A', 'timeout': '200ms'}",
                                       "{'at': '500ms', 'do': 'pause', 'node': 'C'},"
                                       "{'at': '500ms', 'do': 'isolate', 'node': 'C'},"
                                       "{'at': '1100ms', 'do': 'heal'}")),
                    "'", '"');
  g_autoptr (QuoDocument) document = document_of (text);

  send_to_node (document, "write", "C", QUO_SECOND);

  QuoScenario *scenario = quo_document_scenario (document);
  gint64 n_requests = 0;

  quo_each_event (send, quo_run_trace (quo_document_run (document)), QUO_EVENT_SEND, 0,
                  QUO_NO_EVENT)
    if ((int) send.node == quo_scenario_find (scenario, "bob"))
      {
        g_assert_cmpint (send.to, ==, quo_scenario_find (scenario, "C"));
        g_assert_cmpint (send.time, ==, QUO_SECOND + n_requests++ * 200 * QUO_MILLISECOND);
      }
  g_assert_cmpint (n_requests, >, 1);
}

static void
no_cut_stops_a_request (guint seed, const char *text)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  g_autoptr (QuoDocument) document = document_of (text);
  g_autoptr (QuoScenario) scenario = quo_scenario_ref (quo_document_scenario (document));

  if ((quo_scenario_protocol (scenario)->declaration.ops & QUO_TAKES (QUO_OP_READ)) == 0)
    return;
  for (guint i = 0; i < N_PROBES; i++)
    {
      guint node = (guint) g_rand_int_range (random, 0, (int) quo_scenario_n_nodes (scenario));
      g_autofree char *name = quo_scenario_participant (scenario, node);
      QuoTime time = (QuoTime) (g_rand_double (random) * (double) quo_document_end (document));
      QuoEvent request = { 0 };
      QuoEvent end = find_arrival (document, send_to_node (document, "read", name, time), &request);

      g_assert_cmpuint (request.to, ==, node);
      if (end.index != QUO_NO_EVENT && end.kind == QUO_EVENT_LOSE)
        g_assert_cmpint (end.what, !=, QUO_LOSS_CUT);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/ui/document/sender/reaches/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], reaches_the_node);
    }
  g_test_add_func ("/ui/document/sender/an-added-client-stays-with-its-node",
                   an_added_client_stays_with_its_node);
  generated_add_cases ("/ui/document/sender/no-cut-stops-a-request", 42, 420,
                       no_cut_stops_a_request);
  return g_test_run ();
}
