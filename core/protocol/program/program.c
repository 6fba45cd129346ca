/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The declaration of a person's own program as a protocol. */

#include "protocol/program/program-private.h"

#include "base/gettext.h"
#include "contract/config.h"
#include "contract/meaning.h"
#include "contract/parts.h"

static const char * const sources[] = {
  "Kingsbury: Maelstrom, its protocol, workloads and services",
  "Fly.io and Kingsbury 2023: Gossip Glomers",
  NULL
};

static const QuoRoleSpec roles[] = {
  { "running", N_("The program is running and has not reported a role"), QUO_TONE_NEUTRAL },
  { "follower", N_("The program reports that it is a follower"), QUO_TONE_NEUTRAL },
  { "candidate", N_("The program reports that it is a candidate"), QUO_TONE_WARN },
  { "leader", N_("The program reports that it is the leader"), QUO_TONE_GOOD, TRUE },
  { "ended", N_("The program has exited"), QUO_TONE_BAD },
  { "service", N_("The node is a built-in service that programs can call"), QUO_TONE_INFO },
  { NULL }
};

static const QuoTransitionSpec transitions[] = {
  { N_("becomes follower"), ROLE_RUNNING, ROLE_FOLLOWER },
  { N_("requests votes"), ROLE_FOLLOWER, ROLE_CANDIDATE },
  { N_("becomes leader"), ROLE_CANDIDATE, ROLE_LEADER },
  { N_("becomes follower"), ROLE_CANDIDATE, ROLE_FOLLOWER },
  { N_("steps down"), ROLE_LEADER, ROLE_FOLLOWER },
  { N_("exits"), ROLE_RUNNING, ROLE_ENDED },
  { N_("node has a service's name"), ROLE_RUNNING, ROLE_SERVICE },
  { NULL }
};

static const QuoFieldSpec fields[] = {
  { .id = "role", .summary = N_("The role that the program has reported on standard error"),
    .use = QUO_USE_ROLE, .columns = { { "role", QUO_TYPE_ENUM, quo_program_roles } } },
  { .id = "term", .summary = N_("The term that the program has reported on standard error"),
    .use = QUO_USE_EPOCH, .columns = { { "term", QUO_TYPE_INT } } },
  { .id = "starts", .summary = N_("Number of times that the program has started. The count is "
                                  "reset when the node loses its disk"),
    .storage = QUO_STORAGE_DURABLE, .columns = { { "starts", QUO_TYPE_INT } } },
  { .id = "state", .summary = N_("Other state that the program has reported on standard error"),
    .shape = QUO_SHAPE_MAP, .key = { "key", QUO_TYPE_NAME },
    .columns = { { "value", QUO_TYPE_NAME } } },
  { .id = "store", .summary = N_("The data stored by a built-in service"),
    .shape = QUO_SHAPE_MAP, .storage = QUO_STORAGE_DURABLE,
    .key = { "key", QUO_TYPE_NAME }, .columns = { { "value", QUO_TYPE_NAME } } },
  { NULL }
};

#define ENVELOPE \
  { QUO_MEMBER (Envelope, type, "type", QUO_TYPE_NAME), \
    QUO_MEMBER (Envelope, src, "src", QUO_TYPE_NAME), \
    QUO_MEMBER (Envelope, term, "term", QUO_TYPE_INT), \
    QUO_MEMBER (Envelope, body, "body", QUO_TYPE_NAME, .is_body = TRUE) }

#define SERVICE_ENVELOPE \
  { QUO_MEMBER (ServiceEnvelope, service, "service", QUO_TYPE_NAME), \
    QUO_MEMBER (ServiceEnvelope, type, "type", QUO_TYPE_NAME), \
    QUO_MEMBER (ServiceEnvelope, src, "src", QUO_TYPE_NAME), \
    QUO_MEMBER (ServiceEnvelope, body, "body", QUO_TYPE_NAME, .is_body = TRUE) }

static const QuoMessageSpec messages[] = {
  { .id = "Message", .epoch = "term", .fields = ENVELOPE,
    .summary = N_("A message that a program sends to another node") },
  { .id = "Response", .epoch = "term", .fields = ENVELOPE,
    .summary = N_("A reply between nodes: a message with an “in_reply_to” field"),
    .is_reply = TRUE },
  { .id = "ServiceRequest", .label = "at {service}", .fields = SERVICE_ENVELOPE,
    .summary = N_("A request to a service that is not a node of the scenario") },
  { .id = "ServiceResponse", .label = "at {service}", .fields = SERVICE_ENVELOPE,
    .summary = N_("A response from a service that is not a node of the scenario"),
    .is_reply = TRUE },
  { NULL }
};

static const QuoTimerSpec timers[] = {
  { "program", N_("A sleep or timeout in the program expires") },
  { "handshake", N_("The program has not responded to “init” or “topology” in time") },
  { NULL }
};

static const QuoNoteSpec notes[] = {
  { .id = "stderr", .label = "{line}",
    .summary = N_("A line that the program has written to standard error"),
    .fields = { { "line", QUO_TYPE_NAME } } },
  { NULL }
};

static const char * const workload_names[] = {
  "echo", "unique-ids", "broadcast", "g-set", "g-counter", "pn-counter", "lin-kv", "kafka",
  "txn-list-append", "txn-rw-register", NULL
};

static const char * const topology_names[] = {
  "network", "grid", "line", "total", "tree", "tree2", "tree3", "tree4", NULL
};

static const QuoOptionSpec options[] = {
  { "workload", N_("The Maelstrom workload that the clients run"), QUO_OPTION_ENUM,
    G_STRUCT_OFFSET (Options, workload), "echo", .values = workload_names },
  { "stderr", N_("Show lines written to standard error as notes"), QUO_OPTION_BOOL,
    G_STRUCT_OFFSET (Options, keeps_log), "true" },
  { "topology", N_("The topology that is sent to the nodes in the “topology” message. The value "
                   "“network” selects the topology of the scenario's network"), QUO_OPTION_ENUM,
    G_STRUCT_OFFSET (Options, topology), "network", .values = topology_names,
    .needs = "workload=broadcast" },
  { "key-count", N_("Number of keys that Maelstrom's generator uses at a time. If this is 0, each "
                    "client uses the keys listed in its own workload"), QUO_OPTION_INT,
    G_STRUCT_OFFSET (Options, n_keys), "0", .minimum = 0, .maximum = 1000,
    .needs = "workload=kafka|txn-list-append|txn-rw-register" },
  { "max-txn-length", N_("Maximum number of reads and writes in a generated transaction"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, n_parts_max), "4", .minimum = 1,
    .maximum = QUO_PARTS_MAX,
    .needs = "workload=txn-list-append|txn-rw-register key-count!=0" },
  { "max-writes-per-key", N_("Maximum number of writes to a key before the generator switches to a "
                             "new key"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, n_writes_max), "16", .minimum = 1,
    .maximum = 1000000000, .needs = "key-count!=0" },
  { NULL }
};

/* Only the final reads show that a set or a counter has lost an update. */
static char *
explain_no_final_reads (const QuoSimConfig *config)
{
  WorkloadKind workload = ((const Options *) config->options)->workload;

  if (config->ending != QUO_TIME_NEVER || workload == WORKLOAD_KAFKA
      || workload == WORKLOAD_RW_REGISTER
      || (config->programs != NULL && quo_extern_format (config->programs) == 1))
    return NULL;

  return g_strdup (_("the scenario has no “ending”, so there are no final reads"));
}

static const QuoInvariantSpec invariants[] = {
  { "well-formed", N_("Every output line is a message with a valid destination, and every "
                      "response matches its request"),
    "Maelstrom, protocol" },
  { "keeps-running", N_("The program does not exit, crash or enter an infinite loop"),
    "Maelstrom, protocol" },
  { "answers", N_("Every node completes the handshake. Each type of request succeeds at least "
                  "once, and every final read of a set or counter succeeds"),
    "Maelstrom, results" },
  { "same-payload", N_("An echo response contains the payload of its request"), "Maelstrom, echo",
    .needs = "workload=echo" },
  { "unique-ids", N_("No ID is generated twice"), "Maelstrom, unique-ids",
    .needs = "workload=unique-ids" },
  { "nothing-lost",
    N_("No write is lost. Final reads and polls return all acknowledged values, and at least one "
       "read in a transaction returns a written value"),
    "Maelstrom, broadcast, g-set, kafka and txn-rw-register",
    .needs = "workload=broadcast|g-set|kafka|txn-rw-register",
    .explain_unchecked = explain_no_final_reads },
  { "nothing-invented", N_("Reads and polls return only values that a client has sent"),
    "Maelstrom, broadcast, g-set and kafka",
    .needs = "workload=broadcast|g-set|kafka" },
  { "possible-total",
    N_("A final read equals the sum of all acknowledged additions plus some subset of the "
       "indeterminate additions"),
    "Maelstrom, g-counter and pn-counter",
    .needs = "workload=g-counter|pn-counter", .explain_unchecked = explain_no_final_reads },
  { "unique-offsets", N_("Each offset holds one message, and each message has one offset"),
    "Maelstrom, kafka",
    .needs = "workload=kafka" },
  { "rising-offsets", N_("The offsets of a client's sends and polls never decrease"),
    "Maelstrom, kafka",
    .needs = "workload=kafka" },
  { NULL }
};

static const QuoMeasureSpec measures[] = {
  { "messages-per-operation", "messages",
    N_("Number of messages between nodes (including services) per client operation") },
  { "all-messages-per-operation", "messages",
    N_("Total number of messages (including client messages) per client operation") },
  { "availability", "1", N_("Fraction of the invoked operations that succeeded") },
  { "stable-latency-median", "ns",
    N_("Median stable latency: the time from the acknowledgement of a value until the last read "
       "that misses the value") },
  { "stable-latency-p95", "ns", N_("95th percentile of the stable latency") },
  { "stable-latency-p99", "ns", N_("99th percentile of the stable latency") },
  { "stable-latency-max", "ns", N_("Maximum stable latency") },
  { NULL }
};

static QuoResultSyntax
result_syntax (gconstpointer block)
{
  WorkloadKind workload = ((const Options *) block)->workload;
  QuoResultSyntax syntax = { QUO_RESULT_REGISTER, NULL, "," };

  if (workload == WORKLOAD_BROADCAST || workload == WORKLOAD_G_SET)
    syntax.type = QUO_RESULT_SET;
  else if (workload == WORKLOAD_G_COUNTER || workload == WORKLOAD_PN_COUNTER)
    syntax.type = QUO_RESULT_COUNTER;
  else if (workload == WORKLOAD_LIST_APPEND)
    syntax.type = QUO_RESULT_LIST;

  return syntax;
}

static const QuoGuideSpec guide[] = { { "workload" }, { NULL } };

static const QuoSemantics semantics = {
  .epochs = NC_ ("name", "terms"),
  .guide = guide,
  .unique_results = 1 << INVARIANT_UNIQUE_IDS,
  .totals = 1 << INVARIANT_POSSIBLE_TOTAL,
  .section = QUO_SECTION_PROGRAMS,
};

const QuoProtocol quo_program = {
  .declaration = {
    .id = "program",
    .title = N_("Your own program"),
    .summary = N_("Each node runs your program, which can be written in any language and "
                  "exchanges Maelstrom JSON messages. Programs run in virtual time, so runs are "
                  "reproducible."),
    .family = "programs",
    .semantics = &semantics,
    .sources = sources,
    .uses_topology = TRUE,
    .survives = QUO_FAILURE_PAUSE | QUO_FAILURE_PARTITION | QUO_FAILURE_LOSS
                | QUO_FAILURE_DELAY,
    .has_programs = TRUE,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE) | QUO_TAKES (QUO_OP_CAS)
           | QUO_TAKES (QUO_OP_ADD) | QUO_TAKES (QUO_OP_TRANSACTION) | QUO_TAKES_PARTS,
    .n_nodes_max = QUO_EXTERN_NODES_MAX,
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .messages = messages,
    .timers = timers,
    .notes = notes,
    .options = options,
    .options_size = sizeof (Options),
    .invariants = invariants,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (State),
    .ghost_size = sizeof (Clients),
    .n_dice = N_DICE,
    .kept_tables = 1 << FIELD_SHOWN,
    .read_initial = quo_program_read_initial,
    .start = quo_program_start,
    .restart = quo_program_start,
    .receive = quo_program_receive,
    .timeout = quo_program_timeout,
    .request = quo_program_request,
    .clear = quo_program_clear,
    .ask = quo_program_ask,
    .hear = quo_program_hear,
    .size = quo_program_service_bytes,
    .check = quo_program_check,
    .finish = quo_program_finish,
    .result_syntax = result_syntax,
    .clear_ghost = quo_program_clear_ghost,
    .ghost_bytes = quo_program_ghost_bytes,
  },
};
