/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of vector clocks report. */

#include "protocol/vector-clocks/clocks-private.h"

#include "base/gettext.h"
#include "contract/conditions.h"

/* Without skew, a hybrid timestamp only repeats the time. */
static gboolean
skews_clocks (const QuoSimConfig *config)
{
  for (guint i = 0; config->nodes != NULL && i < config->n_nodes; i++)
    if (config->nodes[i].clock_offset != 0 || config->nodes[i].clock_drift != 0)
      return TRUE;
  quo_each (const QuoAction, action, config->actions)
    if (action->kind == QUO_ACTION_SKEW && !action->is_off)
      return TRUE;
  quo_each (const QuoChaos, chaos, config->chaos)
    if (chaos->kind == QUO_CHAOS_SKEW)
      return TRUE;
  return FALSE;
}

gboolean
quo_clocks_write_values (const QuoSimConfig *config)
{
  return quo_script_has_command (config, 1 << COMMAND_UPDATE | 1 << COMMAND_BLIND)
         || quo_condition_holds (config, "updates!=0");
}

/* clang-format off */
#define IR1      N_ ("Lamport 1978, rule IR1")
#define IR2      N_ ("Lamport 1978, rule IR2")
#define MATTERN  "Mattern 1989"
#define KULKARNI "Kulkarni et al. 2014"
#define DOTS     "Preguiça et al. 2010"

/* By QuoOrder. */
static const char *const order_names[] = { "equal", "before", "after", "concurrent", NULL };

const QuoRuleSpec quo_clocks_rules[N_RULES] = {
  [RULE_STOPPED] = { .id = "stopped",
    .line = N_ ("do nothing"),
    .says = N_ ("{node} does nothing: it has stopped, because it lost its clocks in a crash"),
  },
  [RULE_TICK] = { .id = "tick",
    .line = N_ ("add 1 to my own entry of my vector"),
    .operands = { { "vector", QUO_OPERAND_VECTOR, N_ ("vector"), "clock" } },
    .source = MATTERN,
  },
  [RULE_TICK_LAMPORT] = { .id = "tick-lamport",
    .line = N_ ("add 1 to my Lamport clock"),
    .operands = { { "lamport", QUO_OPERAND_INT, N_ ("clock"), "lamport" } },
    .source = IR1,
  },
  [RULE_TICK_HYBRID] = { .id = "tick-hybrid",
    .line = N_ ("advance my hybrid clock, at least to my physical time"),
    .feature = skews_clocks,
    .operands = { { "hybrid", QUO_OPERAND_TIME, N_ ("time") },
                  { "counter", QUO_OPERAND_INT, N_ ("counter") } },
    .source = KULKARNI,
  },
  [RULE_STAMP] = { .id = "stamp",
    .line = N_ ("stamp the event with my clocks"),
    .says = N_ ("{node} stamps a local event with {vector}: an event adds 1 to its own entry, "
                "and to its Lamport clock, which is now {lamport}"),
  },
  [RULE_SEND] = { .id = "send",
    .line = N_ ("send my timestamps, and any values that I hold"),
    .operands = { { "to", QUO_OPERAND_NODE, N_ ("to") } },
    .says = N_ ("{node} sends {vector} to {to}: sending is an event, so it first adds 1 to its own "
                "entry, and to its Lamport clock, which is now {lamport}"),
    .source = IR2,
  },
  [RULE_FULL] = { .id = "full",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no room for another sibling: reject the write; stop"),
    .says = N_ ("{node} rejects “{value}”: it has reached its limit of siblings"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
  },
  [RULE_HAS_READ] = { .id = "has-read",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the writer has read my values: replace them all"),
    .operands = { { "has-read", QUO_OPERAND_BOOL },
                  { "n", QUO_OPERAND_INT, N_ ("values") } },
    .says = N_ ("{node} writes “{value}” over {n|# value|# values}: a write replaces all that "
                "its writer has read"),
    .source = DOTS,
  },
  [RULE_FIRST_VALUE] = {
    .parent = RULE_HAS_READ,
    .says = N_ ("{node} writes “{value}” and replaces nothing: it knows of no other value"),
    .weight = 1,
  },
  [RULE_BLIND] = { .id = "blind",
    .line = N_ ("*else* keep them as siblings"),
    .says = N_ ("{node} writes “{value}” beside {n|# other value|# other values}: the writer has "
                "read nothing, so it replaces nothing"),
    .is_else = TRUE,
    .source = DOTS,
  },
  [RULE_STORE] = { .id = "store",
    .line = N_ ("store the value under my next dot (update ID)"),
    .operands = { { "dot", QUO_OPERAND_TEXT, N_ ("dot") } },
    .source = DOTS,
  },
  [RULE_CONCURRENT] = { .id = "concurrent",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* each vector is greater in some entry: the events are concurrent"),
    .operands = { { "mine", QUO_OPERAND_VECTOR, "{node}", "clock" },
                  { "theirs", QUO_OPERAND_VECTOR, N_ ("message") },
                  { "order", QUO_OPERAND_ENUM, N_ ("mine is"), NULL, order_names },
                  { "mistaken", QUO_OPERAND_ENUM, NULL, NULL, order_names } },
    .source = MATTERN,
  },
  [RULE_COMPARE] = { .id = "compare",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have had an event: compare my vector with the message's"),
    .parent = RULE_CONCURRENT,
    .display = QUO_LINE_MERGED,
  },
  [RULE_MERGE] = { .id = "merge",
    .line = N_ ("take the maximum of the two vectors, entry by entry"),
    .operands = { { "mine", QUO_OPERAND_VECTOR, "{node}", "clock" },
                  { "theirs", QUO_OPERAND_VECTOR, N_ ("message") } },
    .source = MATTERN,
  },
  [RULE_COUNT] = { .id = "count",
    .line = N_ ("add 1 to my own entry, because a receipt is an event"),
    .operands = { { "vector", QUO_OPERAND_VECTOR, N_ ("vector") } },
    .says = N_ ("{node} advances from {mine} to {vector}: it takes the maximum with the "
                "message's {theirs}, then counts the receipt as an event, so that its timestamp "
                "is later than both"),
    .source = MATTERN,
  },
  [RULE_LAMPORT] = { .id = "lamport",
    .line = N_ ("set my Lamport clock to 1 + the maximum of mine and the message's"),
    .operands = { { "lamport", QUO_OPERAND_INT, "{node}", "lamport" },
                  { "their-lamport", QUO_OPERAND_INT, N_ ("message"), "message.lamport" } },
    .says = N_ ("{node} moves its Lamport clock past {lamport} and {their-lamport}: a receipt "
                "follows both its own last event and the send"),
    .weight = -1,
    .source = IR2,
  },
  [RULE_HYBRID] = { .id = "hybrid",
    .line = N_ ("advance my hybrid clock past the message's, and at least to my physical time"),
    .feature = skews_clocks,
    .operands = { { "hybrid", QUO_OPERAND_TIME, "{node}", "hybrid" },
                  { "their-hybrid", QUO_OPERAND_TIME, N_ ("message"), "message.hybrid" } },
    .source = KULKARNI,
  },
  [RULE_NO_VALUES] = { .id = "no-values",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender knew of no write: stop"),
    .feature = quo_clocks_write_values,
    .then = QUO_THEN_STOP,
  },
  [RULE_EACH_VALUE] = { .id = "each-value",
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* value that I hold or the message carries:"),
    .feature = quo_clocks_write_values,
    .operands = { { "value", QUO_OPERAND_NAME, N_ ("value") } },
  },
  [RULE_SHARED] = { .id = "shared",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* both have it: keep it"),
    .source = DOTS,
  },
  [RULE_OVERWRITTEN] = { .id = "overwritten",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* the side that lacks it has seen its write: drop it"),
    .operands = { { "dot", QUO_OPERAND_TEXT, N_ ("write") },
                  { "seen", QUO_OPERAND_VECTOR, N_ ("seen by {other}") },
                  { "other", QUO_OPERAND_NODE },
                  { "n-seen", QUO_OPERAND_INT } },
    .says = N_ ("{node} drops “{value}”: {other} has seen its write {dot} but no longer holds "
                "it, so it was overwritten"),
    .relations = { N_ ("is not in"), N_ ("is in") },
    .is_else = TRUE,
    .weight = 2,
    .source = DOTS,
  },
  [RULE_KEEP] = { .id = "keep",
    .line = N_ ("*else* keep it"),
    .is_else = TRUE,
    .source = DOTS,
  },
  [RULE_LEARN] = {
    .parent = RULE_KEEP,
    .says = N_ ("{node} takes “{value}”: it had not seen the write {dot}"),
    .weight = 1,
    .also = N_ ("“{value}” is new to {node}"),
  },
  [RULE_SIBLINGS] = {
    .parent = RULE_KEEP,
    .says = N_ ("{node} keeps {values} as siblings: none of their writers had read any of the "
                "others"),
    .operands = { { "values", QUO_OPERAND_TEXT } },
    .weight = 3,
  },
  [RULE_JOIN] = { .id = "join",
    .line = N_ ("take the maximum of the two version vectors"),
    .feature = quo_clocks_write_values,
    .operands = { { "versions", QUO_OPERAND_VECTOR, N_ ("writes seen") } },
    .source = DOTS,
  },
  [RULE_HALT] = { .id = "halt",
    .line = N_ ("halt, because my clocks are lost"),
    .says = N_ ("{node} halts: it has lost its clocks, and counting from 0 again could "
                "give two events the same timestamp"),
  },
};
/* clang-format on */
