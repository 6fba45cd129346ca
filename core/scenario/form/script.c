/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What may stand in "script", "chaos" and "expect". */

#include "base/gettext.h"
#include "base/time.h"
#include "contract/declaration.h"
#include "scenario/form/form-private.h"
#include "scenario/touch-ups.h"

#define OPT QUO_KEY_OPTIONAL
#define REQ QUO_KEY_REQUIRED
#define MAY QUO_KEY_AT_MOST_ONE

static const QuoForm selector_form = {
  .kind = QUO_FORM_STRING, .id = "selector", .n_min = 1,
  .expected = N_("a node name or a selector such as “@leader”, “@random” or “@all”"),
  .keywords = QUO_KEYWORDS_SELECTOR,
};
static const QuoForm selector_list_form = {
  .kind = QUO_FORM_ARRAY, .item = &selector_form, .n_min = 1,
  .expected = N_("an array of nodes"),
};
static const QuoForm * const selectors_choices[] = {
  &selector_form, &selector_list_form, NULL
};
const QuoForm quo_form_selectors = {
  .kind = QUO_FORM_CHOICE, .id = "selectors", .choices = selectors_choices,
  .expected = N_("a node name, a selector (such as “@leader”, “@random” or “@all”), or an array "
                 "of names and selectors"),
};
static const QuoForm groups_form = {
  .kind = QUO_FORM_ARRAY, .item = &selector_list_form, .n_min = 1,
  .expected = N_("an array of groups such as [[\"A\"], [\"B\", \"C\"]]"),
};
static const QuoKey origin_keys[] = {
  { "at", &quo_form_time, REQ, N_("time of the event that led to the message") },
  { "node", &quo_form_name, REQ, N_("node or client at which that event occurs") },
  { "action", &quo_form_ordinal, OPT,
    N_("which of its actions at that time is the event (default: any event)") },
  { "timeouts", &quo_form_count, OPT,
    N_("number of timeouts between the event and the message (default: 0)") },
  { "last-timeout", &quo_form_time, OPT,
    N_("time of the last of those; a timeout at this time matches whatever its causes are") },
  { "hops", &quo_form_ordinal, OPT,
    N_("number of messages since the last timeout or the event, including this one "
       "(default: any)") },
  { NULL }
};
const QuoForm quo_form_origin = {
  .kind = QUO_FORM_OBJECT, .id = "origin", .keys = origin_keys,
  .expected = N_("an object with “at” and “node”"),
};
static const QuoKey message_keys[] = {
  { "kind", QUO_FORM_KEYWORD (MESSAGE), OPT, N_("message type (default: any)") },
  { "from", &quo_form_name, OPT, N_("sender of the message (default: any)") },
  { "to", &quo_form_name, OPT, N_("receiver of the message (default: any)") },
  { "nth", &quo_form_ordinal, OPT,
    N_("which of the matching messages to select (default: 1, the first). Messages already in "
       "flight are counted first, followed by messages sent later") },
  { "triggered-at", &quo_form_time, MAY,
    N_("time of the action or timeout that led to the message (default: any)") },
  { "origin", &quo_form_origin, MAY, N_("chain of causes that identifies the message") },
  { NULL }
};
static const QuoForm message_form = {
  .kind = QUO_FORM_OBJECT, .id = "message", .keys = message_keys,
  .expected = N_("an object with “kind”, “from”, “to” and “nth”"),
};
static const QuoKey after_keys[] = {
  { "kind", QUO_FORM_KEYWORD (MESSAGE), OPT, N_("message type (default: any)") },
  { "from", &quo_form_name, OPT, N_("sender of the message (default: any)") },
  { "to", &quo_form_name, REQ, N_("receiver of the message") },
  { "nth", &quo_form_ordinal, OPT,
    N_("which of the matching messages at that time to select (default: 1, the first)") },
  { NULL }
};
static const QuoForm after_form = {
  .kind = QUO_FORM_OBJECT, .id = "after", .keys = after_keys,
  .expected = N_("an object with “kind”, “from”, “to” and “nth”"),
};
static const QuoForm gain_form = {
  .kind = QUO_FORM_NUMBER, .min = -0.5, .max = 0.5,
  .expected = N_("a number from -0.5 to 0.5"),
  .takes_percent = TRUE,
};
static const QuoForm bandwidth_form = {
  .kind = QUO_FORM_BANDWIDTH, .id = "bandwidth", .min = 0, .max = 1e15,
  .expected = N_("a bandwidth such as “10MB/s”"),
};

#define WHEN_KEYS \
  { "at", &quo_form_distribution, OPT, N_("time of the action (default: 0s)") }, \
  { "every", &quo_form_duration, OPT, N_("interval at which the action repeats") }, \
  { "until", &quo_form_time, OPT, N_("time after which the action stops repeating") }, \
  { "off", &quo_form_bool, OPT, N_("disable the action without removing it from the script") }
#define DO_KEY { "do", QUO_FORM_KEYWORD (ACTION), REQ, N_("action to perform") }
#define LASTS_KEY \
  { "lasts", &quo_form_duration, OPT, N_("duration after which the action is undone") }
#define NODE_KEY { "node", &quo_form_selectors, REQ, N_("target of the action") }
#define AFTER_KEY \
  { "after", &after_form, OPT, \
    N_("message that arrives at the time of the action, and precedes it (default: the action " \
       "precedes all of them)") }

static const QuoKey node_action_keys[] = {
  WHEN_KEYS, DO_KEY, NODE_KEY, AFTER_KEY, { NULL }
};
static const QuoKey lasting_node_keys[] = {
  WHEN_KEYS, DO_KEY, NODE_KEY, LASTS_KEY, AFTER_KEY, { NULL }
};
static const char * const in_flight_fates[] = { "delivered", "lost", NULL };
static const QuoForm in_flight_form = {
  .kind = QUO_FORM_ENUM, .values = in_flight_fates, .expected = N_("“delivered” or “lost”"),
};
static const QuoKey crash_keys[] = {
  WHEN_KEYS, DO_KEY, NODE_KEY, LASTS_KEY, AFTER_KEY,
  { "in-flight", &in_flight_form, OPT,
    N_("what happens to the node's messages that are still in flight (default: “delivered”)") },
  { NULL }
};
static const QuoKey partition_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "groups", &groups_form, REQ,
    N_("sides of the partition; unlisted nodes form one additional group") },
  LASTS_KEY, { NULL }
};
static const QuoKey cut_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "from", &selector_form, REQ, N_("source end of the link") },
  { "to", &selector_form, REQ, N_("destination end of the link") },
  { "one-way", &quo_form_bool, OPT, N_("apply in one direction only") },
  LASTS_KEY, { NULL }
};
static const QuoKey restore_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "from", &selector_form, REQ, N_("source end of the link") },
  { "to", &selector_form, REQ, N_("destination end of the link") },
  { "one-way", &quo_form_bool, OPT, N_("apply in one direction only") },
  { NULL }
};
static const QuoKey heal_keys[] = {
  WHEN_KEYS, DO_KEY, { NULL }
};
static const QuoKey loss_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "node", &quo_form_selectors, OPT, N_("nodes whose incoming and outgoing messages are affected "
                                         "(default: all)") },
  { "amount", &quo_form_fraction, REQ, N_("fraction of messages to drop; 0 stops the loss") },
  LASTS_KEY, { NULL }
};
static const QuoKey drop_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "message", &message_form, REQ, N_("target of the action") },
  { NULL }
};
static const QuoKey delay_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "message", &message_form, REQ, N_("target of the action") },
  { "by", &quo_form_duration, REQ, N_("additional delay of the message") },
  { "arrives", &quo_form_time, OPT,
    N_("arrival time, which replaces “by” unless the message is sent later") },
  { NULL }
};
static const QuoKey skew_keys[] = {
  WHEN_KEYS, DO_KEY, NODE_KEY,
  { "by", &quo_form_offset, OPT, N_("size of the clock jump") },
  { "drift", &gain_form, OPT, N_("new clock drift, in seconds per second") },
  { NULL }
};
static const QuoKey set_link_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "from", &quo_form_name, REQ, N_("source end of the link") },
  { "to", &quo_form_name, REQ, N_("destination end of the link") },
  { "one-way", &quo_form_bool, OPT, N_("apply in one direction only") },
  { "latency", &quo_form_distribution, OPT, N_("one-way message latency") },
  { "loss", &quo_form_fraction, OPT, N_("fraction of messages that are lost") },
  { "duplicate", &quo_form_fraction, OPT, N_("fraction of messages that are duplicated") },
  { "fifo", &quo_form_bool, OPT, N_("messages are delivered in the order they were sent") },
  { "reorder", &quo_form_bool, OPT, N_("messages may be reordered") },
  { "bandwidth", &bandwidth_form, OPT, N_("bandwidth in bytes per second") },
  { "extra", &quo_form_time, OPT, N_("extra delay added to every message") },
  { NULL }
};
static const QuoKey set_option_keys[] = {
  WHEN_KEYS, DO_KEY,
  { "option", QUO_FORM_KEYWORD (OPTION), REQ, N_("an option of the protocol") },
  { "value", &quo_form_value, REQ, N_("new value of the option") },
  { NULL }
};
static const QuoKey fire_keys[] = {
  WHEN_KEYS, DO_KEY, NODE_KEY,
  { "timer", QUO_FORM_KEYWORD (TIMER), REQ, N_("a timer of the protocol") },
  { NULL }
};

#define ASK_KEYS \
  WHEN_KEYS, DO_KEY, \
  { "client", &quo_form_name, OPT, N_("client that issues the operation") }, \
  { "node", &selector_form, OPT, N_("node that receives the request (default: the client's node)") }

static const QuoForm text_or_number = {
  .kind = QUO_FORM_SCALAR, .expected = N_("a string or a number"),
};
#define LEVEL_KEY \
  { "level", &quo_form_name, OPT, \
    N_("consistency level of this operation in a quorum store (default: the client's level)") }

static const QuoKey read_keys[] = {
  ASK_KEYS, LEVEL_KEY,
  { "key", &quo_form_name, OPT, N_("key to read (default: x)") },
  { NULL }
};
static const QuoKey write_keys[] = {
  ASK_KEYS, LEVEL_KEY,
  { "key", &quo_form_name, OPT, N_("key to write (default: x)") },
  { "value", &text_or_number, REQ, N_("value to write") },
  { NULL }
};
static const QuoKey remove_keys[] = {
  ASK_KEYS, LEVEL_KEY,
  { "key", &quo_form_name, OPT, N_("key to modify (default: x)") },
  { "value", &text_or_number, OPT, N_("element to remove (default: the whole key)") },
  { "evict", &quo_form_bool, OPT,
    N_("if “node” is a cache, evict its entry instead of deleting the key (default: true)") },
  { NULL }
};
static const QuoKey cas_keys[] = {
  ASK_KEYS,
  { "key", &quo_form_name, OPT, N_("key to write (default: x)") },
  { "expected", &text_or_number, REQ, N_("value that the key must have for the write to succeed") },
  { "value", &text_or_number, REQ, N_("value to write") },
  { NULL }
};
static const char * const increments[] = { "write", "compare-and-set", "transaction", NULL };
const QuoForm quo_form_increment = {
  .kind = QUO_FORM_ENUM, .values = increments,
  .expected = N_("“write”, “compare-and-set” or “transaction”"),
};
static const QuoForm addend_form = {
  .kind = QUO_FORM_INT, .min = -1e15, .max = 1e15, .expected = N_("an integer"),
};
static const QuoKey increment_keys[] = {
  ASK_KEYS, LEVEL_KEY,
  { "key", &quo_form_name, OPT, N_("key to modify (default: x)") },
  { "by", &addend_form, OPT, N_("amount to add, which may be negative (default: 1)") },
  { "using", &quo_form_increment, OPT,
    N_("how an increment stores the sum (default: “transaction” if the protocol supports it, "
       "otherwise “write”)") },
  { NULL }
};
static const QuoKey transaction_keys[] = {
  ASK_KEYS,
  { "key", &quo_form_name, OPT, N_("name") },
  { "value", &text_or_number, OPT,
    N_("operations of the transaction, such as “read x, write y 1”; the protocol must support "
       "multi-key transactions") },
  { NULL }
};
static const QuoKey initial_keys[] = {
  DO_KEY, NODE_KEY, { NULL }
};

const QuoKey quo_command_keys[] = {
  WHEN_KEYS, DO_KEY, NODE_KEY,
  { "latency", &quo_form_time, OPT,
    N_("latency of the messages that the command sends (default: that of the link)") },
  { NULL }
};

/* In the order of QuoActionKind, then the operations and "initial". */
static const QuoVariant actions[] = {
  { "crash", crash_keys, FALSE, N_("the node crashes and loses any state not synced to disk") },
  { "restart", node_action_keys, FALSE, N_("a crashed node restarts") },
  { "pause", lasting_node_keys, FALSE, N_("the node pauses") },
  { "resume", node_action_keys, FALSE, N_("a paused node resumes") },
  { "partition", partition_keys, FALSE, N_("the network is partitioned into groups of nodes") },
  { "isolate", lasting_node_keys, FALSE, N_("the node is isolated from the rest of the network") },
  { "cut", cut_keys, FALSE, N_("a link goes down") },
  { "restore", restore_keys, FALSE, N_("a link is restored") },
  { "heal", heal_keys, FALSE, N_("all partitions heal and all cut links are restored") },
  { "loss", loss_keys, FALSE, N_("messages are lost on every link") },
  { "drop", drop_keys, FALSE, N_("a message is lost") },
  { "delay", delay_keys, FALSE, N_("a message is delayed") },
  { "duplicate", drop_keys, FALSE, N_("a message is duplicated") },
  { "hold", drop_keys, FALSE, N_("a message is held until “deliver” releases it") },
  { "deliver", drop_keys, FALSE, N_("a message is delivered immediately, regardless of link "
                                    "settings") },
  { "skew", skew_keys, FALSE, N_("a node's clock jumps or drifts") },
  { "lose-disk", lasting_node_keys, FALSE, N_("a node crashes and loses all data on its disk") },
  { "set-link", set_link_keys, FALSE, N_("the settings of a link change") },
  { "set-option", set_option_keys, FALSE, N_("a protocol option changes on every node") },
  { "fire", fire_keys, FALSE, N_("a timer fires now") },
  { "read", read_keys, FALSE, N_("a client reads") },
  { "write", write_keys, FALSE, N_("a client writes") },
  { "compare-and-set", cas_keys, FALSE, N_("a client writes a key only if it has the expected "
                                           "value") },
  { "add", write_keys, FALSE, N_("a client adds to a set or a counter") },
  { "remove", remove_keys, FALSE, N_("a client removes a set element or deletes a key") },
  { "append", write_keys, FALSE, N_("a client appends to a list") },
  { "transaction", transaction_keys, FALSE, N_("a client begins a transaction") },
  { "increment", increment_keys, FALSE, N_("a client reads a number and then writes the sum") },
  { "initial", initial_keys, TRUE, N_("initial durable state") },
  { NULL }
};

const QuoForm quo_form_action = {
  .kind = QUO_FORM_VARIANT, .id = "action", .tag = "do", .variants = actions,
  .has_commands = TRUE,
  .expected = N_("an action such as {\"at\": \"1s\", \"do\": \"crash\", "
                 "\"node\": \"A\"}"),
};
const QuoForm quo_form_script = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_action, .n_max = QUO_MAX_ACTIONS,
  .expected = N_("an array of actions"),
};

/* Chaos. */
static const char * const chaos_kinds[] = {
  "crash", "pause", "partition", "cut", "loss", "skew", "lose-disk", NULL
};
static const QuoForm chaos_kind_form = {
  .kind = QUO_FORM_ENUM, .values = chaos_kinds,
  .expected = N_("a fault type"),
};
static const QuoForm * const amount_choices[] = {
  &quo_form_fraction, &quo_form_time, NULL
};
static const QuoForm amount_form = {
  .kind = QUO_FORM_CHOICE, .choices = amount_choices,
  .expected = N_("a fraction from 0 to 1, or a clock offset"),
};
static const QuoKey chaos_keys[] = {
  { "do", &chaos_kind_form, REQ, N_("type of fault to inject") },
  { "rate", &quo_form_rate, REQ, N_("fault rate across the whole cluster") },
  { "from", &quo_form_time, OPT, N_("earliest time for a fault (default: 0s)") },
  { "to", &quo_form_time, OPT, N_("latest time for a fault") },
  { "nodes", &quo_form_names, OPT, N_("nodes that can be affected (default: all)") },
  { "lasts", &quo_form_distribution, OPT, N_("duration of each fault") },
  { "amount", &amount_form, OPT, N_("fraction of messages lost (for “loss”), or size of the clock "
                                    "jump (for “skew”)") },
  { "max-down", &quo_form_count, OPT, N_("maximum number of nodes down at once (default: "
                                         "unlimited)") },
  { NULL }
};
static const QuoForm chaos_item = {
  .kind = QUO_FORM_OBJECT, .id = "chaos", .keys = chaos_keys,
  .expected = N_("a fault such as {\"do\": \"crash\", \"rate\": \"0.5/s\"}"),
};
const QuoForm quo_form_chaos = {
  .kind = QUO_FORM_ARRAY, .item = &chaos_item, .n_max = 1000,
  .expected = N_("an array of random faults"),
};

/* Expectations. */
static const char * const verdicts[] = { "holds", "violated", NULL };
static const QuoForm verdict_form = {
  .kind = QUO_FORM_ENUM, .values = verdicts,
  .expected = N_("“holds” or “violated”"),
};
static const char * const statistics[] = {
  NC_("name", "count"), NC_("name", "sum"), NC_("name", "mean"),
  NC_("name", "deviation"), NC_("name", "min"), NC_("name", "median"),
  "p90", "p95", "p99", "p99.9", NC_("name", "max"), NULL
};
static const QuoForm statistic_form = {
  .kind = QUO_FORM_ENUM, .values = statistics,
  .expected = N_("a statistic such as “mean” or “p99”"),
};
static const char * const events[] = {
  "sent", "delivered", "lost", "note", "timeout", "sync", "command", "crash",
  "restart", "pause", "resume", "start", "invoke", "return", "violation",
  "fallback", "breaker", NULL
};
static const QuoForm event_form = {
  .kind = QUO_FORM_ENUM, .values = events,
  .expected = N_("a kind of event such as “sent” or “lost”"),
};
static const char * const statuses[] = {
  "ok", "failed", "unknown", "pending", NULL
};
static const QuoForm status_form = {
  .kind = QUO_FORM_ENUM, .values = statuses,
  .expected = N_("“ok”, “failed”, “unknown” or “pending”"),
};
static const QuoForm where_form = {
  .kind = QUO_FORM_MAP, .item = &text_or_number, .n_min = 1,
  .n_max = QUO_MAX_MESSAGE_FIELDS,
  .expected = N_("an object with fields and their values, such as "
                 "{\"granted\": \"refused\"}"),
};
static const QuoKey count_keys[] = {
  { "event", &event_form, OPT, N_("kind of event to count (default: sent)") },
  { "message", QUO_FORM_KEYWORD (MESSAGE), MAY, N_("a message type of the protocol") },
  { "note", QUO_FORM_KEYWORD (NOTE), MAY, N_("a note (protocol-specific event)") },
  { "timer", QUO_FORM_KEYWORD (TIMER), MAY, N_("a timer of the protocol") },
  { "node", &quo_form_name, OPT, N_("node at which the event occurs") },
  { "from", &quo_form_name, OPT, N_("a message's sender") },
  { "to", &quo_form_name, OPT, N_("a message's receiver") },
  { "after", &quo_form_time, OPT, N_("start of the time range") },
  { "before", &quo_form_time, OPT, N_("end of the time range") },
  { "where", &where_form, OPT,
    N_("field values that the message or note must have") },
  { NULL }
};
const QuoForm quo_form_count_of = {
  .kind = QUO_FORM_OBJECT, .id = "count-of", .keys = count_keys,
  .expected = N_("an object with “message”, “note”, “event” …"),
};
static const QuoForm bound_form = {
  .kind = QUO_FORM_SCALAR, .id = "bound",
  .expected = N_("a number, or a time such as “150ms”"),
  .takes_time = TRUE,
};

static const char * const scopes[] = { "guarantee", "seed", NULL };
static const QuoForm scope_form = {
  .kind = QUO_FORM_ENUM, .values = scopes,
  .expected = N_("“guarantee” or “seed”"),
};

#define SCOPE_KEY \
  { "scope", &scope_form, OPT, \
    N_("“guarantee” if the expectation must hold in every run, or “seed” if it applies only to " \
       "this run") }
#define BOUND_KEYS \
  { "is", &bound_form, OPT, N_("exact expected value") }, \
  { "at-least", &bound_form, OPT, N_("minimum expected value") }, \
  { "at-most", &bound_form, OPT, N_("maximum expected value") }

static const QuoKey invariant_keys[] = {
  { "invariant", QUO_FORM_KEYWORD (INVARIANT), REQ, N_("an invariant of the protocol") },
  { "verdict", &verdict_form, OPT, N_("expected verdict (default: holds)") },
  SCOPE_KEY, { NULL }
};
static const QuoKey model_keys[] = {
  { "model", QUO_FORM_KEYWORD (MODEL), REQ, N_("a consistency model") },
  { "verdict", &verdict_form, OPT, N_("expected verdict (default: holds)") },
  { "key", &quo_form_name, OPT, N_("check only this key") },
  { "client", &quo_form_name, OPT, N_("check only this client's reads") },
  { "within", &quo_form_time, OPT,
    N_("time bound for the bounded staleness and eventual consistency models (default: 5s)") },
  { "versions", &quo_form_ordinal, OPT,
    N_("maximum staleness of a read, in versions, for the model “bounded-versions” (default: 1)") },
  SCOPE_KEY, { NULL }
};
static const QuoKey field_keys[] = {
  { "at", &quo_form_time, OPT, N_("time at which the field is checked (default: the end of the "
                                  "run)") },
  { "node", &quo_form_selectors, REQ, N_("node or nodes to check") },
  { "field", QUO_FORM_KEYWORD (FIELD), REQ, N_("a field of the protocol") },
  { "key", &text_or_number, OPT,
    N_("key of a table row, or index of a log entry (the first entry is 1)") },
  { "column", &quo_form_name, OPT, N_("table column to check (default: the first)") },
  { "absent", &quo_form_bool, OPT, N_("whether the row must be absent from the table") },
  { "is", &quo_form_value, OPT,
    N_("expected value. If the field is a table and “key” is omitted, give an array with one value "
       "for each row, in order") },
  { "at-least", &bound_form, OPT, N_("minimum value; for a table, the minimum number of rows") },
  { "at-most", &bound_form, OPT, N_("maximum value; for a table, the maximum number of rows") },
  SCOPE_KEY, { NULL }
};
static const QuoKey measure_keys[] = {
  { "measure", QUO_FORM_KEYWORD (MEASURE), REQ, N_("a protocol-specific or general metric") },
  { "statistic", &statistic_form, OPT, N_("statistic to check (default: mean)") },
  BOUND_KEYS, SCOPE_KEY, { NULL }
};
static const QuoKey counting_keys[] = {
  { "count", &quo_form_count_of, REQ, N_("events to count") },
  BOUND_KEYS, SCOPE_KEY, { NULL }
};
static const char * const fallbacks[] = {
  "none", "cache", "any", "local", "hedge", NULL
};
static const QuoForm fallback_form = {
  .kind = QUO_FORM_ENUM, .values = fallbacks,
  .expected = N_("“none”, “cache”, “any”, “local” or “hedge”"),
};
static const QuoForm age_form = {
  .kind = QUO_FORM_SCALAR, .id = "age",
  .expected = N_("a time such as “150ms”, or “unknown”"),
  .takes_time = TRUE,
};
static const QuoKey result_keys[] = {
  { "client", &quo_form_name, REQ, N_("client that issued the operation") },
  { "nth", &quo_form_ordinal, OPT, N_("sequence number of the client's operation (default: 1)") },
  { "status", &status_form, OPT, N_("expected status of the operation (default: ok)") },
  { "value", &text_or_number, OPT, N_("expected return value") },
  { "fallback", &fallback_form, OPT, N_("expected fallback source of the result") },
  { "age", &age_form, OPT, N_("expected staleness bound of a fallback result") },
  SCOPE_KEY, { NULL }
};
static const QuoVariant expectations[] = {
  { "invariant", invariant_keys, FALSE, N_("whether an invariant held") },
  { "model", model_keys, FALSE, N_("whether a consistency model held") },
  { "field", field_keys, FALSE, N_("the value of a node's field at a given time") },
  { "measure", measure_keys, FALSE, N_("a metric of the run") },
  { "count", counting_keys, FALSE, N_("the number of matching events") },
  { "client", result_keys, FALSE, N_("the result of a client operation") },
  { NULL }
};
static const QuoForm expect_item = {
  .kind = QUO_FORM_VARIANT, .id = "expectation", .variants = expectations,
  .expected = N_("an expectation with one of “invariant”, “model”, “field”, "
                 "“measure”, “count” or “client”"),
};
const QuoForm quo_form_expect = {
  .kind = QUO_FORM_ARRAY, .item = &expect_item, .n_max = 10000,
  .expected = N_("an array of expectations"),
};
