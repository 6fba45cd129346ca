/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Verdicts and metrics agree with Maelstrom's. The expected values follow from its source. */

#include "fixture.h"

#define REPLY(dest, body) "echo '{\"src\":\"n0\",\"dest\":\"" dest "\",\"body\":{" body "}}'; "
#define INIT_OK           REPLY ("c0", "\"type\":\"init_ok\",\"in_reply_to\":1")
#define ECHO_OK(more)     REPLY ("c1", "\"type\":\"echo_ok\",\"in_reply_to\":1,\"echo\":\"a\"" more)
#define READ              "read -r line; "
#define LOG               "echo \"$line\" >&2; "
#define IDLE              "while read -r line; do :; done"

typedef struct
{
  const char *workload;
  const char *behaviour;
  const char *finding; /* a part of the first failure */
} NegligentCase;

static const char *const workloads[]
  = { "echo",       "unique-ids", "broadcast", "g-set",           "g-counter",
      "pn-counter", "lin-kv",     "kafka",     "txn-list-append", "txn-rw-register" };

static const NegligentCase negligent_cases[] = {
  { "echo", "forget", "same-payload" },
  { "unique-ids", "forget", "was already issued" },
  { "broadcast", "forget", "acknowledged values are missing" },
  { "g-set", "forget", "acknowledged values are missing" },
  { "g-counter", "forget", "possible-total" },
  { "pn-counter", "forget", "possible-total" },
  { "lin-kv", "forget", "Linearizability" },
  { "kafka", "forget", "never returned by" },
  { "txn-list-append", "forget", "Strict serializability" },
  { "txn-rw-register", "forget", "after writing to it" },
  { "broadcast", "broadcast", "no “broadcast” request succeeded" },
  { "broadcast", "init", "must respond to “init” with “init_ok”" },
  { "broadcast", "topology", "must respond to “topology” with “topology_ok”" },
  { "g-set", "add", "no “add” request succeeded" },
  { "g-counter", "add", "no “add” request succeeded" },
  { "g-counter", "read", "no result for the final read" },
  { "lin-kv", "read", "no “read” request succeeded" },
  { "lin-kv", "cas", "no “cas” request succeeded" },
  { "lin-kv", "write", "no “write” request succeeded" },
  { "kafka", "send", "no “send” request succeeded" },
  { "kafka", "poll", "no “poll” request succeeded" },
};

typedef struct
{
  const char *name;
  const char *workload;
  const char *script;  /* for the shell */
  const char *finding; /* NULL if the run must pass */
} ShellCase;

static const ShellCase shell_cases[] = {
  { "slow-init-passes", "echo", READ "sleep 9; " INIT_OK READ ECHO_OK ("") IDLE, NULL },
  { "second-init-ok-is-ignored", "echo", READ INIT_OK INIT_OK READ ECHO_OK ("") IDLE, NULL },
  { "late-init-fails", "echo", READ "sleep 11; " INIT_OK READ ECHO_OK ("") IDLE,
    "did not respond to “init” within 10 s" },
  { "bare-init-ok-fails", "echo", READ REPLY ("c0", "\"type\":\"init_ok\"") IDLE, "in_reply_to" },
  { "missing-topology-ok-fails", "broadcast", READ INIT_OK IDLE,
    "did not respond to “topology” within 5 s" },
  { "own-msg-id-passes", "echo", READ INIT_OK READ ECHO_OK (",\"msg_id\":7") IDLE, NULL },
  { "extra-field-fails", "echo", READ INIT_OK READ ECHO_OK (",\"more\":1") IDLE,
    "must not have the field “more”" },
  { "fractional-offset-fails", "kafka",
    READ INIT_OK READ REPLY ("c1", "\"type\":\"send_ok\",\"in_reply_to\":1,\"offset\":1.0") IDLE,
    "“offset” must be an integer" },
};

/* @text has ' for its quotes. */
static QuoScenario *
parse (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return scenario_parse (json);
}

static QuoScenario *
load_negligent (const char *workload, const char *behaviour)
{
  g_autofree char *path = node_path ("negligent");

  return load_short (workload, (const char *[]){ path, workload, behaviour, NULL });
}

/* One node runs @script, and one client writes once. The client's timeout is shorter than the
 * time that the node may take to initialize. */
static QuoScenario *
load_shell (const char *workload, const char *script)
{
  g_autoptr (QuoScenario) bare
    = parse ("{'quorate': 1, 'protocol': 'program', 'until': '15s', 'nodes': ['n0'], 'options': {},"
             " 'clients': [{'id': 'c1', 'at': 'n0', 'timeout': '1s'}],"
             " 'script': [{'at': '0s', 'do': 'write', 'client': 'c1', 'key': 'x', 'value': 'a'}]}");
  g_autofree char *quoted = g_strdup_printf ("'%s'", workload);
  QuoScenario *scenario
    = quo_scenario_with_command (bare, (const char *[]){ "/bin/sh", "-c", script, NULL });

  set (&scenario, "/options/workload", quoted);

  return scenario;
}

static void
assert_finding (QuoScenario *scenario, const char *part)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autofree char *finding = quo_run_finding (run, NULL);

  g_assert_false (quo_run_is_cut_short (run));
  if (part != NULL)
    assert_has (finding, part);
  else
    g_assert_cmpstr (finding, ==, NULL);
}

/* Returns the last field of each event of @kind: a message's body, or a line of standard error. */
static char *
list_texts (QuoScenario *scenario, QuoEventKind kind)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);
  QuoTrace *trace = quo_run_trace (run);
  GString *text = g_string_new (NULL);
  QuoEvent event;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      quo_trace_read (trace, i, &event);
      if (event.kind == kind)
        g_string_append_printf (text, "%s\n",
                                quo_names_get (quo_trace_names (trace),
                                               (guint32) event.values[event.n_values - 1]));
    }

  return g_strdelimit (g_string_free (text, FALSE), "\"", '\'');
}

static void
test_unresponsive (gconstpointer workload)
{
  g_autoptr (QuoScenario) silent = load_negligent (workload, "silent");
  g_autoptr (QuoScenario) refusing = load_negligent (workload, "refuse");

  assert_finding (silent, "answers");
  assert_finding (refusing, g_str_equal (workload, "echo") ? "same-payload" : "answers");
}

static void
test_negligent (gconstpointer data)
{
  const NegligentCase *self = data;
  g_autoptr (QuoScenario) scenario = load_negligent (self->workload, self->behaviour);

  /* The program also forgets, so the model would fail first. */
  if (!g_str_equal (self->behaviour, "forget"))
    set (&scenario, "/expect", "[]");
  assert_finding (scenario, self->finding);
}

static void
test_shell (gconstpointer data)
{
  const ShellCase *self = data;
  g_autoptr (QuoScenario) scenario = load_shell (self->workload, self->script);

  assert_finding (scenario, self->finding);
}

static void
test_unfinished_handshake (void)
{
  g_autoptr (QuoScenario) short_run = load_shell ("echo", IDLE);
  g_autoptr (QuoScenario) short_workload = load_shell ("echo", READ "sleep 2; " INIT_OK IDLE);

  set (&short_run, "/until", "'1s'");
  assert_finding (short_run, "did not respond to “init” before the run ended");
  set (&short_workload, "/script", "[]");
  set (&short_workload, "/clients/0/workload", "{'rate': '50/s', 'stop': '1s'}");
  set (&short_workload, "/expect", "[{'invariant': 'answers'}]");
  assert_finding (short_workload, "the clients sent no requests");
}

/* The program logs each line as it arrives, and responds to "init" half a second later. */
static void
test_restart (void)
{
  g_autoptr (QuoScenario) scenario = load_shell ("echo", READ "(sleep 0.5; echo ready >&2; " INIT_OK
                                                              ") & " READ "echo asked >&2; " IDLE);
  g_autofree char *lines = NULL;

  set (&scenario, "/script",
       "[{'at': '1s', 'do': 'crash', 'node': 'n0', 'lasts': '1s'},"
       " {'at': '2.1s', 'do': 'write', 'client': 'c1', 'key': 'x', 'value': 'a'}]");
  lines = list_texts (scenario, QUO_EVENT_NOTE);
  g_assert_cmpstr (lines, ==, "ready\nready\nasked\n");
}

static void
test_topologies (void)
{
  static const char *const expected[][2] = {
    { "'grid'",
      "{'n1':['n4','n2'],'n2':['n5','n3','n1'],'n3':['n2'],'n4':['n1','n5'],'n5':['n2','n4']}" },
    { "'line'", "{'n1':['n2'],'n2':['n1','n3'],'n3':['n2','n4'],'n4':['n3','n5'],'n5':['n4']}" },
    { "'total'", "{'n1':['n2','n3','n4','n5'],'n2':['n1','n3','n4','n5']," },
    { "'tree'", "{'n1':['n2','n3'],'n2':['n1','n4','n5'],'n3':['n1'],'n4':['n2'],'n5':['n2']}" },
    { "'tree3'", "{'n1':['n2','n3','n4'],'n2':['n1','n5'],'n3':['n1'],'n4':['n1'],'n5':['n2']}" },
    { "'tree4'", "{'n1':['n2','n3','n4','n5'],'n2':['n1'],'n3':['n1'],'n4':['n1'],'n5':['n1']}" },
  };
  g_autoptr (QuoScenario) scenario = load_shell ("broadcast", READ INIT_OK READ LOG IDLE);

  set (&scenario, "/script", "[]");
  set (&scenario, "/clients", "[]");
  set (&scenario, "/nodes", "{'count': 5}");
  for (guint i = 0; i < G_N_ELEMENTS (expected); i++)
    {
      g_autofree char *lines = NULL;

      set (&scenario, "/options/topology", expected[i][0]);
      lines = list_texts (scenario, QUO_EVENT_NOTE);
      assert_has (lines, expected[i][1]);
    }
}

#define CALL(service, body) REPLY (service, body) READ LOG
#define CREATE              "\"type\":\"cas\",\"key\":1,\"from\":0,\"to\":1,\"create_if_not_exists\":true"

/* The services need no node, and message loss does not affect them. */
static void
test_services (void)
{
  static const char script[]
    = READ INIT_OK CALL ("lin-tso", "\"type\":\"ts\"") CALL ("lin-tso", "\"type\":\"ts\"")
      CALL ("lin-kv", CREATE) CALL ("seq-kv", CREATE) CALL ("lww-kv", CREATE) IDLE;
  static const char expected[]
    = "{'id':1,'src':'lin-tso','dest':'n0','body':{'type':'ts_ok','ts':0}}\n"
      "{'id':2,'src':'lin-tso','dest':'n0','body':{'type':'ts_ok','ts':1}}\n"
      "{'id':3,'src':'lin-kv','dest':'n0','body':{'type':'cas_ok'}}\n"
      "{'id':4,'src':'seq-kv','dest':'n0','body':{'type':'cas_ok'}}\n"
      "{'id':5,'src':'lww-kv','dest':'n0','body':{'type':'error','code':20,"
      "'text':'key does not exist'}}\n";
  g_autoptr (QuoScenario) scenario = load_shell ("echo", script);
  g_autofree char *as_nodes = NULL;
  g_autofree char *implicit = NULL;

  set (&scenario, "/script", "[]");
  set (&scenario, "/nodes", "['n0', 'lin-tso', 'lin-kv', 'seq-kv', 'lww-kv']");
  as_nodes = list_texts (scenario, QUO_EVENT_NOTE);
  g_assert_cmpstr (as_nodes, ==, expected);
  set (&scenario, "/nodes", "['n0']");
  set (&scenario, "/network", "{'loss': 0.99}");
  implicit = list_texts (scenario, QUO_EVENT_NOTE);
  g_assert_cmpstr (implicit, ==, expected);
}

/* A broadcast is acknowledged after 1 ms and reaches n1 after 100 ms. The reads that miss the
 * four values give the stable latencies 49, 79, 0 and 19 ms. Jepsen's median is the third
 * smallest. The ten operations include the two final reads. */
static void
test_metrics (void)
{
  g_autofree char *path = node_path ("node");
  g_autoptr (QuoScenario) bare
    = parse ("{'quorate': 1, 'protocol': 'program', 'until': '7s', 'nodes': ['n0', 'n1'],"
             " 'options': {'workload': 'broadcast'}, 'network': {'latency': '100ms'},"
             " 'clients': [{'id': 'c1', 'at': 'n0'}, {'id': 'c2', 'at': 'n1'}],"
             " 'script': [{'at': '1s', 'do': 'add', 'client': 'c1', 'key': 'x', 'value': 1},"
             "            {'at': '1.05s', 'do': 'read', 'client': 'c2', 'key': 'x'},"
             "            {'at': '2s', 'do': 'add', 'client': 'c1', 'key': 'x', 'value': 2},"
             "            {'at': '2.0805s', 'do': 'read', 'client': 'c2', 'key': 'x'},"
             "            {'at': '3s', 'do': 'add', 'client': 'c1', 'key': 'x', 'value': 3},"
             "            {'at': '3.2s', 'do': 'read', 'client': 'c2', 'key': 'x'},"
             "            {'at': '4s', 'do': 'add', 'client': 'c1', 'key': 'x', 'value': 4},"
             "            {'at': '4.02s', 'do': 'read', 'client': 'c2', 'key': 'x'}],"
             " 'ending': {'at': '5s', 'wait': '1s'},"
             " 'expect': [{'measure': 'stable-latency-median', 'is': '49ms'},"
             "            {'measure': 'stable-latency-p95', 'is': '79ms'},"
             "            {'measure': 'stable-latency-max', 'is': '79ms'},"
             "            {'measure': 'messages-per-operation', 'is': 0.4},"
             "            {'measure': 'all-messages-per-operation', 'is': 3.2},"
             "            {'measure': 'availability', 'is': 1}]}");
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_command (bare, (const char *[]){ path, "once", NULL });

  assert_finding (scenario, NULL);
}

/* The bundled scenario requires total availability, which is its last expectation. */
static void
test_availability (void)
{
  g_autoptr (QuoScenario) scenario = load_negligent ("txn-rw-register", "refuse");
  g_autoptr (QuoRun) run = NULL;

  set (&scenario, "/clients", "[]");
  set (&scenario, "/script", "[{'at': '100ms', 'do': 'read', 'key': 'x'}]");
  run = scenario_run (scenario);
  g_assert_false (quo_run_outcome (run, quo_run_n_outcomes (run) - 1)->is_met);
  g_assert_cmpfloat (quo_run_outcome (run, quo_run_n_outcomes (run) - 1)->amount, ==, 0);
}

/* Every generated request is a "cas" on a key that does not exist. */
static void
test_refused_cas (void)
{
  g_autofree char *path = node_path ("node");
  g_autoptr (QuoScenario) scenario = load_short ("lin-kv", (const char *[]){ path, NULL });

  set (&scenario, "/clients",
       "[{'id': 'c1', 'at': 'n0',"
       "  'workload': {'rate': '30/s', 'mix': {'compare-and-set': 1}}}]");
  assert_finding (scenario, NULL);
}

static void
test_no_final_reads (void)
{
  g_autoptr (QuoScenario) scenario = load_shell ("g-set", READ INIT_OK IDLE);
  g_autoptr (QuoRun) run = NULL;

  set (&scenario, "/expect", "[{'invariant': 'nothing-lost'}]");
  run = scenario_run (scenario);
  g_assert_true (quo_run_outcome (run, 0)->is_undecided);
}

static void
test_transaction_generator (void)
{
  g_autoptr (QuoScenario) scenario = load_negligent ("txn-list-append", "forget");
  g_autofree char *bodies = NULL;

  set (&scenario, "/options",
       "{'workload': 'txn-list-append', 'key-count': 1, 'max-txn-length': 2, 'max-writes-per-key': "
       "3}");
  bodies = list_texts (scenario, QUO_EVENT_SEND);
  assert_has (bodies, "['append',0,1]");
  assert_has (bodies, "['append',0,3]");
  assert_has (bodies, "['append',1,1]");
  assert_has (bodies, "],[");
  g_assert_false (g_regex_match_simple (",4]|\\],\\[.*\\],\\[", bodies, 0, 0));
}

static void
test_kafka_generator (void)
{
  g_autoptr (QuoScenario) scenario = load_negligent ("kafka", "forget");
  g_autofree char *bodies = NULL;

  set (&scenario, "/clients", "[{'id': 'c1', 'at': 'n0', 'workload': {'rate': '900/s'}}]");
  bodies = list_texts (scenario, QUO_EVENT_SEND);
  assert_has (bodies, "'type':'poll','offsets':{},");
  g_assert_true (g_regex_match_simple ("'keys':\\['\\d+','\\d+'", bodies, 0, 0));
  g_assert_true (g_regex_match_simple ("'poll','offsets':\\{'\\d+':0,'\\d+':0", bodies, 0, 0));
}

static void
add_case (const char *group, const char *name, gconstpointer data, GTestDataFunc test)
{
  g_autofree char *path = g_strdup_printf ("/core/program/%s/%s", group, name);

  g_test_add_data_func (path, data, test);
}

static void
test_skipped (void)
{
  g_assert_true (skip_without_virtual_time ());
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  if (!has_virtual_time ())
    {
      g_test_add_func ("/core/program/verdicts", test_skipped);
      return g_test_run ();
    }
  for (guint i = 0; i < G_N_ELEMENTS (workloads); i++)
    add_case (workloads[i], "silence-and-refusal-fail", workloads[i], test_unresponsive);
  for (guint i = 0; i < G_N_ELEMENTS (negligent_cases); i++)
    {
      const NegligentCase *c = &negligent_cases[i];
      g_autofree char *name = g_str_equal (c->behaviour, "forget")
                                ? g_strdup ("forgetting-fails")
                                : g_strdup_printf ("refusing-%s-fails", c->behaviour);

      add_case (c->workload, name, c, test_negligent);
    }
  for (guint i = 0; i < G_N_ELEMENTS (shell_cases); i++)
    add_case ("protocol", shell_cases[i].name, &shell_cases[i], test_shell);
  g_test_add_func ("/core/program/protocol/unfinished-handshake-fails", test_unfinished_handshake);
  g_test_add_func ("/core/program/protocol/restart-delays-requests", test_restart);
  g_test_add_func ("/core/program/topologies-match-maelstrom", test_topologies);
  g_test_add_func ("/core/program/services-are-always-available", test_services);
  g_test_add_func ("/core/program/metrics-match-maelstrom", test_metrics);
  g_test_add_func ("/core/program/refusal-lowers-availability", test_availability);
  g_test_add_func ("/core/program/rightly-refused-cas-passes", test_refused_cas);
  g_test_add_func ("/core/program/set-without-final-reads-is-undecided", test_no_final_reads);
  g_test_add_func ("/core/program/transactions-follow-the-options", test_transaction_generator);
  g_test_add_func ("/core/program/kafka-names-several-keys", test_kafka_generator);

  return g_test_run ();
}
