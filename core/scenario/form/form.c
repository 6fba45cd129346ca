/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/form.h"

#include "base/gettext.h"
#include "base/time.h"
#include "extern/step.h"
#include "json/members.h"
#include "scenario/form/form-private.h"
#include "scenario/touch-ups.h"

#define OPT QUO_KEY_OPTIONAL
#define REQ QUO_KEY_REQUIRED
#define ONE QUO_KEY_ONE_OF
#define MAY QUO_KEY_AT_MOST_ONE

static const QuoForm title_form = {
  .kind = QUO_FORM_STRING, .n_max = 500, .is_prose = TRUE,
  .expected = N_("a quoted string"),
};
static const QuoForm size_form = {
  .kind = QUO_FORM_SIZE, .id = "size", .min = 0, .max = 0x1p50,
  .expected = N_("a size such as “1GiB”, or a number of bytes"),
};
static const QuoForm bandwidth_form = {
  .kind = QUO_FORM_BANDWIDTH, .id = "bandwidth", .min = 0, .max = 1e15,
  .expected = N_("a bandwidth such as “10MB/s”"),
};
static const QuoForm drift_form = {
  .kind = QUO_FORM_NUMBER, .id = "drift", .min = -0.5, .max = 0.5,
  .expected = N_("a clock drift from -0.5 to 0.5, in seconds per second"),
  .takes_percent = TRUE,
};

/* Nodes. */
static const QuoKey clock_keys[] = {
  { "offset", &quo_form_offset, OPT, N_("initial clock offset") },
  { "drift", &drift_form, OPT,
    N_("clock drift in seconds per second; for example, 2e-5 makes the clock run 20 ppm fast") },
  { NULL }
};
static const QuoForm clock_form = {
  .kind = QUO_FORM_OBJECT, .id = "clock", .keys = clock_keys,
  .expected = N_("an object with “offset” and “drift”"),
};
static const QuoKey node_keys[] = {
  { "id", &quo_form_name, REQ, N_("name") },
  { "at", &quo_form_position, OPT, N_("position in the network diagram") },
  { "region", &quo_form_name, OPT, N_("region that the node belongs to") },
  { "clock", &clock_form, OPT, N_("offset and drift of the node's clock") },
  { NULL }
};
static const QuoForm node_form = {
  .kind = QUO_FORM_OBJECT, .id = "node", .keys = node_keys,
  .expected = N_("a node such as {\"id\": \"A\"}"),
  .has_shorthand = TRUE,
};
static const QuoForm node_list_form = {
  .kind = QUO_FORM_ARRAY, .item = &node_form, .n_min = 1, .n_max = QUO_MAX_NODES,
  .expected = N_("an array of nodes"),
};
static const QuoForm node_count_form = {
  .kind = QUO_FORM_INT, .min = 1, .max = QUO_MAX_NODES,
  .expected = N_("a number of nodes from 1 to 2000000"),
};
static const QuoForm positions_form = {
  .kind = QUO_FORM_MAP, .item = &quo_form_position,
  .expected = N_("an object that maps node names to positions"),
};
static const QuoKey node_rule_keys[] = {
  { "count", &node_count_form, REQ, N_("number of nodes") },
  { "prefix", &quo_form_name, OPT, N_("prefix of the node names, which are numbered from 1") },
  { "at", &positions_form, OPT, N_("positions of individual nodes in the network diagram") },
  { NULL }
};
static const QuoForm node_rule_form = {
  .kind = QUO_FORM_OBJECT, .keys = node_rule_keys,
  .expected = N_("a rule such as {\"count\": 100, \"prefix\": \"n\"}"),
  .has_shorthand = TRUE,
};
static const QuoForm * const nodes_choices[] = {
  &node_list_form, &node_rule_form, NULL
};
static const QuoForm nodes_form = {
  .kind = QUO_FORM_CHOICE, .id = "nodes", .choices = nodes_choices,
  .expected = N_("an array of nodes or a rule such as {\"count\": 100}"),
};

/* The network. */
static const QuoForm big_number = {
  .kind = QUO_FORM_INT, .min = 1, .max = QUO_MAX_NODES,
  .expected = N_("a positive integer"),
};
static const QuoForm empty_form = {
  .kind = QUO_FORM_OBJECT, .keys = (const QuoKey[]) { { NULL } },
  .expected = N_("{}"),
};
static const QuoForm star_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = (const QuoKey[]) {
    { "centre", &quo_form_name, OPT, N_("hub node (default: the first node)") },
    { NULL }
  },
  .expected = N_("an object with “centre”"),
};
static const QuoForm grid_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = (const QuoKey[]) {
    { "width", &big_number, OPT, N_("nodes per row (default: a roughly square grid)") },
    { "wrap", &quo_form_bool, OPT, N_("wrap the edges of the grid to form a torus") },
    { NULL }
  },
  .expected = N_("an object with “width” and “wrap”"),
};
static const QuoForm tree_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = (const QuoKey[]) {
    { "branches", &big_number, OPT, N_("children per node (default: 2)") },
    { NULL }
  },
  .expected = N_("an object with “branches”"),
};
static const QuoForm regular_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = (const QuoKey[]) {
    { "degree", &big_number, REQ, N_("number of neighbours per node") },
    { NULL }
  },
  .expected = N_("an object with “degree”"),
};
static const QuoForm erdos_renyi_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = (const QuoKey[]) {
    { "p", &quo_form_fraction, REQ, N_("probability that two nodes are linked") },
    { NULL }
  },
  .expected = N_("an object with “p”"),
};
static const QuoForm small_world_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = (const QuoKey[]) {
    { "degree", &big_number, REQ, N_("number of ring neighbours per node; must be even") },
    { "rewire", &quo_form_fraction, REQ, N_("fraction of links that are rewired at random") },
    { NULL }
  },
  .expected = N_("an object with “degree” and “rewire”"),
};
static const QuoForm scale_free_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = (const QuoKey[]) {
    { "links", &big_number, REQ, N_("number of links added with each new node") },
    { NULL }
  },
  .expected = N_("an object with “links”"),
};
static const QuoForm link_pair_form = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_name, .n_min = 2, .n_max = 2,
  .expected = N_("a pair of nodes"),
};
static const QuoForm link_pairs_form = {
  .kind = QUO_FORM_ARRAY, .item = &link_pair_form,
  .expected = N_("an array of pairs of nodes"),
};
static const QuoForm region_row_form = {
  .kind = QUO_FORM_MAP, .item = &quo_form_distribution,
  .expected = N_("an object that maps regions to latencies"),
};
static const QuoForm regions_form = {
  .kind = QUO_FORM_MAP, .item = &region_row_form, .n_min = 1, .n_max = 256,
  .expected = N_("an object with a row of latencies for each region"),
};
static const QuoKey topology_keys[] = {
  { "complete", &empty_form, MAY, N_("full mesh: every node is linked to every other node") },
  { "ring", &empty_form, MAY, N_("each node is linked to its predecessor and its successor") },
  { "star", &star_form, MAY, N_("every node is linked to a central hub") },
  { "grid", &grid_form, MAY, N_("nodes are arranged in rows and columns") },
  { "tree", &tree_form, MAY, N_("each node is linked to its parent and its children") },
  { "random-regular", &regular_form, MAY, N_("random graph in which all nodes have the same "
                                             "degree") },
  { "erdos-renyi", &erdos_renyi_form, MAY, N_("random graph in which each pair of nodes is "
                                              "linked with probability p") },
  { "small-world", &small_world_form, MAY, N_("Watts–Strogatz small-world graph") },
  { "scale-free", &scale_free_form, MAY, N_("Barabási–Albert scale-free graph") },
  { "links", &link_pairs_form, MAY, N_("explicit list of linked node pairs") },
  { "regions", &regions_form, OPT,
    N_("matrix of latencies between regions. A node that has no region is assigned to one "
       "according to its position in the node list") },
  { NULL }
};
static const char * const topology_names[] = {
  "complete", "ring", "star", "grid", "tree", NULL
};
static const QuoForm topology_name = {
  .kind = QUO_FORM_ENUM, .values = topology_names,
  .expected = N_("the name of a topology"),
};
static const QuoForm topology_object = {
  .kind = QUO_FORM_OBJECT, .keys = topology_keys,
  .expected = N_("a topology such as {\"random-regular\": {\"degree\": 8}}"),
};
static const QuoForm * const topology_choices[] = {
  &topology_name, &topology_object, NULL
};
static const QuoForm topology_form = {
  .kind = QUO_FORM_CHOICE, .id = "topology", .choices = topology_choices,
  .expected = N_("the name of a topology or an object such as "
                 "{\"random-regular\": {\"degree\": 8}}"),
};

#define LINK_KEYS \
  { "latency", &quo_form_distribution, OPT, N_("one-way message latency") }, \
  { "loss", &quo_form_fraction, OPT, N_("fraction of messages that are lost") }, \
  { "duplicate", &quo_form_fraction, OPT, N_("fraction of messages that are duplicated") }, \
  { "fifo", &quo_form_bool, OPT, N_("messages are delivered in the order they were sent") }, \
  { "reorder", &quo_form_bool, OPT, N_("messages may be reordered") }, \
  { "bandwidth", &bandwidth_form, OPT, N_("bandwidth in bytes per second (default: " \
                                          "unlimited)") }, \
  { "extra", &quo_form_time, OPT, \
    N_("extra delay added to every message, regardless of its type") }

static const QuoKey link_keys[] = {
  { "from", &quo_form_name, REQ, N_("a node or client") },
  { "to", &quo_form_name, REQ, N_("a node or client") },
  { "one-way", &quo_form_bool, OPT, N_("apply in one direction only") },
  LINK_KEYS,
  { NULL }
};
static const QuoForm link_form = {
  .kind = QUO_FORM_OBJECT, .id = "link", .keys = link_keys,
  .expected = N_("a link such as {\"from\": \"A\", \"to\": \"B\", "
                 "\"latency\": \"80ms\"}"),
};
static const QuoForm links_form = {
  .kind = QUO_FORM_ARRAY, .item = &link_form, .n_max = 100000,
  .expected = N_("an array of links"),
};
static const QuoForm kinds_form = {
  .kind = QUO_FORM_MAP, .item = &quo_form_distribution,
  .expected = N_("an object that maps message types to latencies"),
  .keywords = QUO_KEYWORDS_MESSAGE,
};
static const QuoKey network_keys[] = {
  LINK_KEYS,
  { "client-latency", &quo_form_distribution, OPT,
    N_("latency between a client and its local node") },
  { "messages", &kinds_form, OPT,
    N_("latency per message type; overrides the link latency") },
  { "topology", &topology_form, OPT, N_("network topology, which determines each node's "
                                        "neighbours") },
  { "links", &links_form, OPT, N_("per-link overrides of the network settings") },
  { NULL }
};
static const QuoForm network_form = {
  .kind = QUO_FORM_OBJECT, .id = "network", .keys = network_keys,
  .expected = N_("an object with “latency”, “loss” …"),
};

/* Disks. */
static const QuoForm writes_form = {
  .kind = QUO_FORM_MAP, .item = &quo_form_distribution,
  .expected = N_("an object that maps write types to latencies"),
  .keywords = QUO_KEYWORDS_WRITE,
};
static const QuoKey disk_keys[] = {
  { "sync", &quo_form_distribution, OPT, N_("latency of a forced disk write (fsync)") },
  { "writes", &writes_form, OPT, N_("disk latency per write type") },
  { NULL }
};
static const QuoForm disk_form = {
  .kind = QUO_FORM_OBJECT, .id = "disk", .keys = disk_keys,
  .expected = N_("an object with “sync” and “writes”"),
};

/* Clients. */
static const QuoForm keys_form = {
  .kind = QUO_FORM_INT, .min = 1, .max = 1000000,
  .expected = N_("a number of keys from 1 to 1000000"),
};
static const QuoForm share_form = {
  .kind = QUO_FORM_NUMBER, .min = 0, .max = 1e6,
  .expected = N_("a number from 0 to 1000000"),
  .takes_percent = TRUE,
};
static const QuoKey mix_keys[] = {
  { "read", &share_form, OPT, N_("reads") },
  { "write", &share_form, OPT, N_("writes of unique values") },
  { "compare-and-set", &share_form, OPT,
    N_("compare-and-set operations; the expected value is the one that the client last read or "
       "wrote") },
  { "append", &share_form, OPT, N_("appends to a value") },
  { "add", &share_form, OPT, N_("set additions or counter increments") },
  { "remove", &share_form, OPT, N_("removals; on a set, the client removes the element it last "
                                   "added") },
  { "transaction", &share_form, OPT, N_("transactions; each contains several reads and writes if "
                                        "the protocol supports multi-key transactions") },
  { "increment", &share_form, OPT, N_("increments; each reads a number and then writes the sum") },
  { NULL }
};
static const QuoForm mix_form = {
  .kind = QUO_FORM_OBJECT, .id = "mix", .keys = mix_keys,
  .expected = N_("an object such as {\"read\": 2, \"compare-and-set\": 1}"),
};
static const QuoForm skew_form = {
  .kind = QUO_FORM_NUMBER, .min = 0, .max = 10,
  .expected = N_("a number from 0 to 10"),
};
static const QuoKey workload_keys[] = {
  { "rate", &quo_form_rate, ONE, N_("operation rate") },
  { "think", &quo_form_distribution, ONE,
    N_("think time between a response and the next request") },
  { "reads", &quo_form_fraction, OPT, N_("fraction of operations that are reads; the rest are "
                                         "writes (default: 0.5)") },
  { "mix", &mix_form, OPT,
    N_("relative weight of each operation type; replaces “reads”") },
  { "using", &quo_form_increment, OPT,
    N_("how an increment stores the sum (default: “transaction” if the protocol supports it, "
       "otherwise “write”)") },
  { "keys", &keys_form, OPT, N_("number of keys (default: 1)") },
  { "skew", &skew_form, OPT,
    N_("Zipf exponent of key popularity (default: 0, uniform)") },
  { "fresh", &quo_form_fraction, OPT,
    N_("fraction of operations that use a new key (default: 0)") },
  { "regular", &quo_form_bool, OPT, N_("issue operations at regular intervals instead of at "
                                       "random") },
  { "start", &quo_form_time, OPT, N_("start time of the workload") },
  { "stop", &quo_form_time, OPT, N_("end time of the workload") },
  { "operations", &quo_form_count, OPT, N_("maximum number of operations") },
  { NULL }
};
static const QuoForm workload_form = {
  .kind = QUO_FORM_OBJECT, .id = "workload", .keys = workload_keys,
  .expected = N_("an object with “rate”, “reads”, “keys” …"),
};
static const char * const fallback_whens[] = { "timeout", "failure", NULL };
static const QuoForm fallback_when = {
  .kind = QUO_FORM_ENUM, .values = fallback_whens,
  .expected = N_("“timeout” or “failure”"),
};
static const char * const fallback_tos[] = { "cache", "any", "local", NULL };
static const QuoForm fallback_to = {
  .kind = QUO_FORM_ENUM, .values = fallback_tos,
  .expected = N_("“cache”, “any” or “local”"),
};
static const QuoKey fallback_keys[] = {
  { "when", &fallback_when, REQ,
    N_("when a read uses the fallback. With “timeout”, it falls back if no response arrives in "
       "time. With “failure”, it falls back after an error response, or after all attempts time "
       "out") },
  { "after", &quo_form_duration, OPT,
    N_("delay before the fallback is used. With “timeout”, the delay is measured from the start of "
       "the read (default: the client's timeout). With “failure”, it is measured from the failure "
       "(default: 0s)") },
  { "to", &fallback_to, REQ,
    N_("source of the fallback value: “cache” (the value the client last read or wrote), "
       "“local” (the client's local node) or “any” (the other nodes in turn). The result is "
       "labelled with its maximum staleness") },
  { "session", &quo_form_bool, OPT,
    N_("whether fallback reads preserve session guarantees (default: true). If true, the client "
       "rejects a value that differs from the last one that it saw for the key. If false, the "
       "client does not cache its own writes, and staleness is not reported") },
  { NULL }
};
static const QuoForm fallback_form = {
  .kind = QUO_FORM_OBJECT, .id = "fallback", .keys = fallback_keys,
  .expected = N_("an object with “when”, “after”, “to” and “session”"),
};
static const QuoForm tries_form = {
  .kind = QUO_FORM_INT, .min = 1, .max = 1000000,
  .expected = N_("a number of attempts from 1 to 1000000"),
};
static const QuoForm roamed_form = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_name, .n_min = 1,
  .expected = N_("an array of nodes"),
};
static const QuoForm * const roaming_choices[] = {
  &quo_form_bool, &roamed_form, NULL
};
static const QuoForm roaming_form = {
  .kind = QUO_FORM_CHOICE, .choices = roaming_choices,
  .expected = N_("true, false or an array of nodes"),
};
static const QuoKey client_keys[] = {
  { "id", &quo_form_name, REQ, N_("name") },
  { "at", &quo_form_name, OPT, N_("the client's local node (default: the first node)") },
  { "workload", &workload_form, OPT, N_("operations that the client generates automatically") },
  { "timeout", &quo_form_duration, OPT, N_("request timeout (default: 1s)") },
  { "tries", &tries_form, OPT, N_("maximum number of attempts per operation (default: 5)") },
  { "roaming", &roaming_form, OPT,
    N_("send each request to a random node, chosen from all nodes or from the given list") },
  { "read-from", &quo_form_selectors, OPT,
    N_("nodes or roles that receive the client's reads; each read goes to one of them at random") },
  { "write-to", &quo_form_selectors, OPT,
    N_("nodes or roles that receive the client's other operations") },
  { "read-level", &quo_form_name, OPT,
    N_("consistency level of the client's reads in a quorum store (default: the protocol option "
       "“read-level”)") },
  { "write-level", &quo_form_name, OPT,
    N_("consistency level of the client's writes in a quorum store (default: the protocol option "
       "“write-level”)") },
  { "staying", &quo_form_bool, OPT,
    N_("keep using an unresponsive node instead of failing over to another node") },
  { "retry", &quo_form_retry, OPT,
    N_("exponential backoff with jitter between attempts (default: retry immediately)") },
  { "hedge", &quo_form_duration, OPT,
    N_("delay before a pending read is also sent to another node (a hedged read). The first "
       "response wins and may be stale, unless session tokens (“floor”) are enabled") },
  { "floor", &quo_form_bool, OPT,
    N_("use a session token. If a node has not caught up with the client's earlier reads and "
       "writes, the client tries the next node") },
  { "service", &quo_form_name, OPT,
    N_("service that the client belongs to; clients of a service share a concurrency limit and "
       "a circuit breaker") },
  { "fallback", &fallback_form, OPT,
    N_("fallback for reads when the store is unavailable") },
  { NULL }
};
static const QuoForm client_form = {
  .kind = QUO_FORM_OBJECT, .id = "client", .keys = client_keys,
  .expected = N_("a client such as {\"id\": \"alice\", \"at\": \"A\"}"),
  .has_shorthand = TRUE,
};
const QuoForm quo_form_clients = {
  .kind = QUO_FORM_ARRAY, .item = &client_form, .n_max = QUO_MAX_CLIENTS,
  .expected = N_("an array of clients"),
};
static const QuoForm key_names_form = {
  .kind = QUO_FORM_MAP, .item = &quo_form_name, .n_max = 1000,
  .expected = N_("an object such as {\"x\": \"cart\"}"),
};

/* The whole. */
static const QuoForm version_form = {
  .kind = QUO_FORM_INT, .min = 1, .max = QUO_SCENARIO_FORMAT,
  .expected = N_("1 (the only supported format version)"),
};
static const QuoForm seed_form = {
  .kind = QUO_FORM_INT, .min = 0, .max = 0x1p64,
  .expected = N_("an integer from 0 to 18446744073709551615"),
};
static const QuoForm events_form = {
  .kind = QUO_FORM_INT, .min = 1, .max = 4294967294.0,
  .expected = N_("a number of events from 1 to 4294967294"),
};
static const QuoKey limits_keys[] = {
  { "events", &events_form, OPT, N_("maximum number of events in a run") },
  { "memory", &size_form, OPT, N_("maximum memory for the trace and related data") },
  { "time", &quo_form_duration, OPT, N_("maximum simulated time") },
  { NULL }
};
static const QuoForm limits_form = {
  .kind = QUO_FORM_OBJECT, .id = "limits", .keys = limits_keys,
  .expected = N_("an object with “events”, “memory” and “time”"),
};
static const QuoForm options_form = {
  .kind = QUO_FORM_OPTIONS, .expected = N_("an object of options"),
  .keywords = QUO_KEYWORDS_OPTION,
};
static const QuoForm faults_form = {
  .kind = QUO_FORM_ARRAY, .item = QUO_FORM_KEYWORD (FAULT), .expected = N_("an array of names"),
};
static const QuoForm * const fault_choices[] = {
  QUO_FORM_KEYWORD (FAULT), &faults_form, NULL
};
static const QuoForm fault_form = {
  .kind = QUO_FORM_CHOICE, .choices = fault_choices,
  .expected = N_("the name of a bug to inject, or an array of names ([] for none)"),
};
static const QuoForm fields_form = {
  .kind = QUO_FORM_FIELDS, .expected = N_("an object of durable fields"),
  .keywords = QUO_KEYWORDS_FIELD,
};
static const QuoForm initial_form = {
  .kind = QUO_FORM_MAP, .item = &fields_form,
  .expected = N_("an object that maps node names to their fields"),
  .keywords = QUO_KEYWORDS_SELECTOR,
};

static const QuoKey ending_keys[] = {
  { "at", &quo_form_time, REQ, N_("start time of the final recovery phase. At this time, workloads "
                                  "and random faults stop, partitions heal and all nodes "
                                  "recover") },
  { "wait", &quo_form_duration, OPT,
    N_("delay after recovery before clients read every key from every node (default: 1s)") },
  { NULL }
};
static const QuoForm ending_form = {
  .kind = QUO_FORM_OBJECT, .id = "ending", .keys = ending_keys,
  .expected = N_("an object with “at” and “wait”"),
};

static const QuoKey monitor_keys[] = {
  { "threshold", &quo_form_duration, REQ,
    N_("replication lag above which an alert is raised (default: 5s)") },
  { NULL }
};
static const QuoForm monitor_form = {
  .kind = QUO_FORM_OBJECT, .id = "monitor", .keys = monitor_keys,
  .expected = N_("an object with “threshold”"),
};

/* What decides how a run goes. */
#define SEED_AND_END_KEYS \
  { "seed", &seed_form, OPT, N_("random seed (default: 1)") }, \
  { "until", &quo_form_duration, OPT, \
    N_("end time of the run. By default, the run ends 2s after the last scheduled action, " \
       "narration step or expectation, but no earlier than 10s") }
#define SYSTEM_KEYS(needed) \
  { "limits", &limits_form, OPT, N_("resource limits for a run") }, \
  { "protocol", QUO_FORM_KEYWORD (PROTOCOL), needed, "protocol to simulate" }, \
  { "options", &options_form, OPT, N_("the protocol's options") }, \
  { "fault", &fault_form, OPT, N_("known bugs to inject into the protocol") }, \
  { "nodes", &nodes_form, needed, "the cluster" }, \
  { "network", &network_form, OPT, N_("network latency, loss and topology") }, \
  { "disk", &disk_form, OPT, N_("latency of durable writes") }, \
  { "capacity", &quo_form_capacity, OPT, N_("each node's capacity for processing client " \
                                            "requests") }, \
  { "services", &quo_form_services, OPT, N_("groups of clients that share a concurrency " \
                                            "limit and a circuit breaker") }, \
  { "clients", &quo_form_clients, OPT, N_("clients that send requests to the nodes") }, \
  { "key-names", &key_names_form, OPT, N_("names that replace the keys x, y, z, k4, … in all " \
                                          "workloads") }, \
  { "initial", &initial_form, OPT, N_("initial durable state of each node") }, \
  { "script", &quo_form_script, OPT, N_("scheduled faults and client operations") }, \
  { "chaos", &quo_form_chaos, OPT, N_("random faults, injected at given rates") }, \
  { "ending", &ending_form, OPT, N_("final recovery phase: heal all faults, wait, then read " \
                                    "every key from every node") }

static const QuoKey other_keys[] = { SEED_AND_END_KEYS, SYSTEM_KEYS (OPT), { NULL } };
const QuoForm quo_form_other_run = {
  .kind = QUO_FORM_OBJECT, .keys = other_keys,
  .expected = N_("an object with the settings of another run"),
};
/* What the program writes for itself is not translated. */
static const QuoForm recorded_form = {
  .kind = QUO_FORM_STRING, .n_max = 1000, .expected = N_("a string"),
};
static const QuoKey told_keys[] = {
  { "story", &recorded_form, REQ, N_("digest of the narration") },
  { "with", &quo_form_other_run, OPT, N_("original values of the settings that have changed since "
                                         "the narration was written") },
  { "without", &quo_form_names, OPT, N_("keys added since the narration was written") },
  { NULL }
};
static const QuoForm told_form = {
  .kind = QUO_FORM_OBJECT, .keys = told_keys,
  .expected = N_("an object with “story”, “with” and “without”"),
};
static const QuoForm recording_form = {
  .kind = QUO_FORM_ARRAY, .item = &recorded_form, .is_generated = TRUE,
  .expected = N_("an array of strings"),
};
static const QuoForm log_node_form = {
  .kind = QUO_FORM_INT, .max = QUO_EXTERN_NODES_MAX - 1,
  .expected = N_("the position of a node, from 0 to 99"),
};
static const QuoForm log_step_form = {
  .kind = QUO_FORM_INT, .max = G_MAXINT32, .expected = N_("a non-negative integer"),
};
static const QuoForm output_form = { .kind = QUO_FORM_STRING, .expected = N_("a string") };
static const QuoKey log_keys[] = {
  { "node", &log_node_form, REQ, N_("position of the node, starting at 0") },
  { "step", &log_step_form, REQ, N_("number of the node's step, starting at 0") },
  { "stdout", &output_form, OPT,
    N_("standard output of the step, if it contains an error message or a line that is not a message") },
  { "stderr", &output_form, OPT, N_("standard error of the step") },
  { NULL }
};
static const QuoForm log_form = {
  .kind = QUO_FORM_OBJECT, .keys = log_keys, .expected = N_("an object with “node” and “step”"),
};
static const QuoForm logs_form = {
  .kind = QUO_FORM_ARRAY, .item = &log_form, .is_generated = TRUE,
  .expected = N_("an array of objects"),
};
static const QuoForm hashes_form = { .kind = QUO_FORM_STRING, .expected = N_("a string") };
static const QuoForm facts_form = {
  .kind = QUO_FORM_MAP, .item = &hashes_form, .expected = N_("an object of hashes"),
};
static const QuoForm companions_form = {
  .kind = QUO_FORM_MAP, .item = &recorded_form, .expected = N_("an object of views"),
};
static const QuoKey views_keys[] = {
  { "left", &recorded_form, OPT, N_("view of the left pane") },
  { "right", &recorded_form, OPT, N_("view of the right pane, if that was open") },
  { "front", &recorded_form, OPT, N_("which of the two views is the main diagram") },
  { "companions", &companions_form, OPT, N_("for each main diagram, the view beside it") },
  { "lamport", &quo_form_bool, OPT, N_("whether the diagrams show Lamport timestamps") },
  { NULL }
};
static const QuoForm views_form = {
  .kind = QUO_FORM_OBJECT, .keys = views_keys,
  .expected = N_("an object with “left” and “right”"),
};
static const QuoKey record_keys[] = {
  { "version", &recorded_form, REQ, N_("version of Quorate that saved the file") },
  { "scenario", &recorded_form, OPT, N_("digest of the scenario when it was saved") },
  { "run", &recorded_form, OPT, N_("digest of the run when the scenario was saved") },
  { "told-of", &told_form, OPT,
    N_("changes since the narration was written, as Quorate 0.8.0 and earlier recorded them") },
  { "views", &views_form, OPT, N_("views in which the window reopens the file") },
  { "facts", &facts_form, OPT,
    N_("records which run each seed-specific expectation describes. Remove this key to check all "
       "expectations again") },
  { "program", &recorded_form, OPT,
    N_("name of the recorded program; displayed only, never executed") },
  { "recording-format", &quo_form_ordinal, OPT,
    N_("the format version of the recording (default: 1)") },
  { "logs", &logs_form, OPT, N_("what the recorded program logged, as plain text") },
  { "recording", &recording_form, OPT, N_("compressed recording of the program's behaviour") },
  { NULL }
};
static const QuoForm record_form = {
  .kind = QUO_FORM_OBJECT, .keys = record_keys,
  .expected = N_("an object with “version”"),
};

static const QuoKey lifelines_keys[] = {
  { "order", &quo_form_names, OPT, N_("order of the lifelines, from left to right") },
  { "folded", &quo_form_names, OPT, N_("lifelines that are collapsed") },
  { NULL }
};
static const QuoForm lifelines_form = {
  .kind = QUO_FORM_OBJECT, .id = "lifelines", .keys = lifelines_keys,
  .expected = N_("an object with “order” and “folded”"),
};

static const QuoKey scenario_keys[] = {
  { "$schema", &recorded_form, OPT, N_("the location of the JSON Schema, for editors") },
  { "quorate", &version_form, REQ, N_("format version; must be 1") },
  { "title", &title_form, OPT, N_("one-line title") },
  { "summary", &quo_form_text, OPT, N_("one-paragraph summary") },
  { "conclusion", &quo_form_text, OPT,
    N_("the point of the run in one sentence, shown under the title of the default figure") },
  { "tags", &quo_form_names, OPT, N_("search keywords") },
  { "preset", &quo_form_preset, OPT,
    N_("how the scenario relates to a real database; has no effect on the run") },
  { "experiment", &quo_form_experiment, OPT,
    N_("how to run the scenario on a real database; has no effect on the simulation") },
  SEED_AND_END_KEYS,
  { "automatic-until", &quo_form_bool, OPT,
    N_("whether each edit in the window sets “until” to the time at which the run settles") },
  SYSTEM_KEYS (REQ),
  { "monitor", &monitor_form, OPT, N_("alert settings for replication lag") },
  { "pinned", &quo_form_bool, OPT, N_("keep the cards of the nodes exactly at their positions") },
  { "lifelines", &lifelines_form, OPT, N_("layout of the lifelines in the sequence diagram") },
  { "lesson", &quo_form_lesson, OPT, N_("the question, cards and controls of a lesson") },
  { "story", &quo_form_story, OPT, N_("narration steps that guide the viewer through the run") },
  { "generated-steps", &quo_form_bool, OPT,
    N_("whether “story” adds to the generated steps instead of replacing them") },
  { "hidden-steps", &quo_form_hidden_steps, OPT, N_("anchors of the steps that are omitted") },
  { "written-for", &quo_form_written_for, OPT,
    N_("digests of the whole run and of “conclusion”, added automatically") },
  { "figures", &quo_form_figures, OPT, N_("named figures that “export --figure” draws") },
  { "touch-ups", &quo_form_touch_ups, OPT, N_("emphasis, notes and hidden marks in the figure") },
  { "expect", &quo_form_expect, OPT, N_("expectations that the run must meet") },
  { "task", &quo_form_task, OPT, N_("an exercise for the viewer to solve") },
  { "ignore-warnings", &quo_form_names, OPT,
    N_("IDs or JSON Pointers of warnings to suppress") },
  { "saved-with", &record_form, OPT,
    N_("Quorate version and run digest, added automatically on saving") },
  { NULL }
};

const QuoForm quo_form_scenario = {
  .kind = QUO_FORM_OBJECT, .id = "scenario", .keys = scenario_keys,
  .expected = N_("an object with “quorate”, “protocol” and “nodes”"),
};

/* Returns the variant of @form that @object is, or NULL. */
const QuoVariant *
quo_form_variant (const QuoForm *form,
                  const QuoJson *object)
{
  const char *tag = form->tag != NULL
                      ? quo_json_get_text (object, form->tag)
                      : NULL;

  for (const QuoVariant *v = form->variants; v->name != NULL; v++)
    if (form->tag != NULL ? g_strcmp0 (v->name, tag) == 0
                          : quo_json_get (object, v->name) != NULL)
      return v;

  return NULL;
}
