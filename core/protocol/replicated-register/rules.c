/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of the replicated data types report. */

#include "protocol/replicated-register/replicated-private.h"

#include "base/gettext.h"

/* clang-format off */
#define SHAPIRO "Shapiro et al. 2011"
#define SETS    N_ ("Shapiro et al. 2011, section 3.3.5")
#define ALMEIDA "Almeida et al. 2018"

const QuoRuleSpec quo_replicated_rules[N_RULES] = {
  /* Requests */
  [RULE_NOT_READY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my replica ID is not on disk yet: answer “busy”; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} answers “busy”: its replica ID is not on disk yet"),
  },
  [RULE_READ] = {
    .line = N_ ("answer from my own copy"),
    .operands = { { "value", QUO_OPERAND_NAME, "{key}" } },
    .says = N_ ("{node} returns {value} for {key}: it reads its own copy, and asks no other "
                "replica"),
  },
  [RULE_REPEATED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have seen this request: only answer again; stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "serial", QUO_OPERAND_INT, N_ ("request") },
                  { "done", QUO_OPERAND_INT, N_ ("last applied"), "done[from].operation" } },
    .says = N_ ("{node} does not apply the update of {key}: it is {from}'s request {serial}, "
                "and {node} has already applied request {done}"),
  },
  [RULE_REFUSED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the data type cannot take the update: fail; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} refuses the update of {key}: the data type does not allow this "
                "operation with this value"),
  },
  [RULE_FULL] = {
    .parent = RULE_REFUSED,
    .says = N_ ("{node} refuses the update of {key}: the result would exceed a limit of the "
                "simulator"),
    .weight = 1,
  },
  [RULE_RAW_CLOCK] = {
    .line = N_ ("timestamp = my clock's reading"),
    .needs = "clock=raw-wall",
    .clause = "clock",
    .says = N_ ("that is what its own clock reads, whether or not the clock is right"),
  },
  [RULE_WALL_CLOCK] = {
    .line = N_ ("timestamp = my clock's reading, but above that of my value"),
    .needs = "clock=wall",
    .clause = "clock",
    .operands = { { "reading", QUO_OPERAND_TIME, N_ ("clock") },
                  { "last", QUO_OPERAND_TEXT, N_ ("my value") } },
    .says = N_ ("its clock reads {reading}, and a write must be stamped above any value that it "
                "replaces"),
  },
  [RULE_LAMPORT_CLOCK] = {
    .line = N_ ("timestamp = the highest that I have seen + 1"),
    .needs = "clock=lamport",
    .clause = "clock",
    .operands = { { "last", QUO_OPERAND_INT, N_ ("highest") } },
    .says = N_ ("its Lamport clock was at {last}, and a write adds 1"),
  },
  [RULE_HYBRID_CLOCK] = {
    .line = N_ ("timestamp = my clock's reading, but above all that I have seen"),
    .needs = "clock=hybrid",
    .clause = "clock",
    .operands = { { "reading", QUO_OPERAND_TIME, N_ ("clock") },
                  { "last", QUO_OPERAND_TEXT, N_ ("highest") } },
    .says = N_ ("its clock reads {reading}, and a write must be stamped above all that {node} "
                "has seen"),
  },
  [RULE_STORE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* that is later than my value's timestamp: store the write"),
    .operands = { { "stamp", QUO_OPERAND_TEXT, "{value}" },
                  { "own-stamp", QUO_OPERAND_TEXT, "{own}" },
                  { "value", QUO_OPERAND_TEXT },
                  { "own", QUO_OPERAND_TEXT } },
    .relations = { N_ ("loses to"), N_ ("beats") },
    .says = N_ ("{node} stores {value} in {key} with timestamp {stamp}: {clock}"),
    .otherwise = N_ ("{node} discards {value}, but will still confirm the write: its timestamp "
                     "{stamp} does not beat that of {own} ({own-stamp})"),
    .source = SHAPIRO,
  },
  [RULE_REPLACE_ALL] = {
    .line = N_ ("drop all my values of the key"),
    .needs = "context=replica",
    .clause = "replaced",
    .operands = { { "dropped", QUO_OPERAND_INT, N_ ("dropped") } },
    .says = N_ ("an update replaces all that its replica holds, here {dropped|# value|# values}"),
    .source = SHAPIRO,
  },
  [RULE_REPLACE_READ] = {
    .line = N_ ("drop the values that the client has seen, or all for an append"),
    .needs = "context=client",
    .clause = "replaced",
    .operands = { { "dropped", QUO_OPERAND_INT, N_ ("dropped") },
                  { "kept", QUO_OPERAND_INT, N_ ("kept") } },
    .says = N_ ("an update replaces only what it has seen, so {dropped|# value goes|# values "
                "go} and {kept|# stays|# stay}"),
    .source = "Preguiça et al. 2010",
  },
  [RULE_NEW_SIBLING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is not a deletion: store the value under a new write ID"),
    .operands = { { "dot", QUO_OPERAND_TEXT, N_ ("ID") },
                  { "value", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} stores {value} in {key} as write {dot}: {replaced}"),
    .otherwise = N_ ("{node} applies the deletion of {key}: {replaced}"),
    .source = ALMEIDA,
    .names = "dot",
  },
  [RULE_COUNT] = {
    .line = N_ ("record the amount in my own count only"),
    .operands = { { "count", QUO_OPERAND_TEXT, "{replica}" },
                  { "replica", QUO_OPERAND_TEXT },
                  { "total", QUO_OPERAND_INT, N_ ("total") } },
    .says = N_ ("{node} sets its own count of {key} to {count}: each replica counts for itself, "
                "and the counts that {node} knows add up to {total}"),
    .source = SHAPIRO,
  },
  [RULE_DROP_TAGS] = {
    .line = N_ ("drop the updates of this element that I hold"),
    .operands = { { "value", QUO_OPERAND_TEXT, N_ ("element") } },
    .says = N_ ("{node} drops any additions of {value} that it holds in {key}: a removal "
                "affects only the additions that it has seen"),
    .source = SETS,
  },
  [RULE_ADD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is an addition: store it under a new write ID"),
    .operands = { { "dot", QUO_OPERAND_TEXT, N_ ("ID") } },
    .says = N_ ("{node} adds {value} to {key} as write {dot}: each addition has its own ID, "
                "which shows whether a removal has seen it"),
    .source = ALMEIDA,
    .names = "dot",
  },
  [RULE_MARK_REMOVAL] = {
    .line = N_ ("*else* store the removal under a new write ID"),
    .is_else = TRUE,
    .needs = "type=rw-set",
    .operands = { { "dot", QUO_OPERAND_TEXT, N_ ("ID") } },
    .says = N_ ("{node} stores the removal of {value} from {key} as write {dot}: in a "
                "remove-wins set, it must also hide concurrent additions"),
    .names = "dot",
    .source = ALMEIDA,
  },
  [RULE_SAVE_UPDATE] = {
    .line = N_ ("wait until my state is on disk"),
    .waits_for = 1 << WRITE_STATE,
  },
  [RULE_CONFIRM] = {
    .line = N_ ("answer, without waiting for any other replica"),
    .says = N_ ("{node} can confirm the update of {key}: its state is now on disk, and it waits "
                "for no other replica"),
    .weight = -1,
  },

  /* Sending */
  [RULE_ALONE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no neighbour: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} sends nothing: it has no neighbour"),
  },
  [RULE_PICK] = {
    .line = N_ ("pick a neighbour at random"),
    .operands = { { "peer", QUO_OPERAND_NODE, N_ ("neighbour") } },
  },
  [RULE_UNSAVED] = {
    .parent = RULE_PICK,
    .also = N_ ("the message leaves once the latest change is on disk"),
  },
  [RULE_EMPTY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I hold no update: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} sends nothing to {peer}: it holds no update"),
  },
  [RULE_NO_ROWS] = {
    .parent = RULE_EMPTY,
    .says = N_ ("{node} sends no data to {peer}: the updates that it would send had no effect"),
    .weight = 1,
  },
  [RULE_SEND_STATE] = {
    .line = N_ ("send my whole state"),
    .needs = "sync=state",
    .says = N_ ("{node} sends its whole state to {peer}: it does not track what its neighbours "
                "already have"),
  },
  [RULE_NO_DELTAS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my buffer may lack a change that the neighbour needs: send my whole state"),
    .needs = "sync=delta",
    .operands = { { "acked", QUO_OPERAND_TEXT, N_ ("acknowledged") },
                  { "dropped", QUO_OPERAND_INT, N_ ("buffer starts after") } },
    .says = N_ ("{node} sends its whole state to {peer}: its buffer of deltas may not reach "
                "back to what {peer} has"),
    .source = ALMEIDA,
  },
  [RULE_SEND_DELTAS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* it has not acknowledged every change: send those as a delta"),
    .is_else = TRUE,
    .needs = "sync=delta",
    .operands = { { "acked", QUO_OPERAND_INT, N_ ("acknowledged") },
                  { "changes", QUO_OPERAND_INT, N_ ("latest change") } },
    .says = N_ ("{node} sends a delta to {peer}: its latest change is number {changes}, and it "
                "counts changes as acknowledged only up to number {acked}"),
    .source = ALMEIDA,
  },
  [RULE_SEND_EMPTY] = {
    .line = N_ ("*else* send an empty delta"),
    .is_else = TRUE,
    .needs = "sync=delta",
    .says = N_ ("{node} sends an empty delta to {peer}: it counts all its changes as "
                "acknowledged"),
  },
  [RULE_OLD_SESSION] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it answers a message from before my restart: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores {from}'s answer: it refers to changes from before {node} "
                "restarted"),
  },
  [RULE_ACKED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is an acknowledgement: stop sending those changes"),
    .says = N_ ("{node} leaves changes up to number {message.upto} out of its deltas to {from}: "
                "{from} has acknowledged them"),
    .source = ALMEIDA,
  },
  [RULE_REWIND] = {
    .line = N_ ("*else* send the missing changes again in a later round"),
    .is_else = TRUE,
    .says = N_ ("{node} will send earlier changes to {from} again: {from} reports that some are "
                "missing"),
  },

  /* Merging */
  [RULE_GAP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I lack the sender's earlier changes: report the gap; stop"),
    .then = QUO_THEN_STOP,
    .needs = "sync=delta",
    .operands = { { "since", QUO_OPERAND_TEXT, N_ ("follows change") },
                  { "heard", QUO_OPERAND_TEXT, N_ ("received") } },
    .says = N_ ("{node} reports a gap and merges nothing: the delta follows change {since}, and "
                "{node} has no record of receiving that from {from}"),
    .source = ALMEIDA,
  },
  [RULE_UP_TO_DATE] = {
    .line = N_ ("do nothing"),
    .says = N_ ("{node} changes nothing: the delta is empty, and {node} has {from}'s changes up "
                "to number {since}"),
  },
  [RULE_ACKNOWLEDGE] = {
    .line = N_ ("acknowledge the message"),
    .needs = "sync=delta",
    .source = ALMEIDA,
  },
  [RULE_EACH_KEY] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* key in the message:"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
  },
  [RULE_KEEP_MINE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the received timestamp is not later: keep my value"),
    .operands = { { "stamp", QUO_OPERAND_TEXT, "{value}" },
                  { "own-stamp", QUO_OPERAND_TEXT, "{own}" },
                  { "value", QUO_OPERAND_TEXT },
                  { "own", QUO_OPERAND_TEXT } },
    .relations = { ">", "≤" },
    .source = SHAPIRO,
  },
  [RULE_STAMPS] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_KEEP_MINE,
    .clause = "stamps",
    .says = N_ ("{value} is stamped {stamp} and {own} is stamped {own-stamp}, so the writers' "
                "IDs break the tie"),
    .otherwise = N_ ("{value} is stamped {stamp}, and {own} is stamped {own-stamp}"),
  },
  [RULE_SAME_STAMP] = {
    .parent = RULE_KEEP_MINE,
    .says = N_ ("{node} keeps {own} in {key}: {from}'s value has the same timestamp and writer, "
                "so it counts as the same write"),
  },
  [RULE_DISCARD] = {
    .parent = RULE_KEEP_MINE,
    .says = N_ ("{node} keeps {own} in {key} and discards {value}: {stamps}"),
    .weight = 1,
  },
  [RULE_TAKE_THEIRS] = {
    .line = N_ ("*else* take the received value and its timestamp"),
    .is_else = TRUE,
    .source = SHAPIRO,
  },
  [RULE_FIRST_VALUE] = {
    .parent = RULE_TAKE_THEIRS,
    .says = N_ ("{node} stores {value} in {key}: it had no write of that key"),
    .weight = 2,
  },
  [RULE_OVERWRITE] = {
    .parent = RULE_TAKE_THEIRS,
    .says = N_ ("{node} replaces {own} with {value} in {key}: {stamps}"),
    .weight = 3,
  },
  [RULE_EACH_COUNT] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* replica's count in it:"),
    .operands = { { "replica", QUO_OPERAND_TEXT, N_ ("replica") } },
  },
  [RULE_HIGHER_COUNT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the received count has grown past mine: take it"),
    .operands = { { "count", QUO_OPERAND_TEXT, N_ ("received") },
                  { "own", QUO_OPERAND_TEXT, "{node}" } },
    .relations = { N_ ("is not ahead of"), N_ ("is ahead of") },
    .says = N_ ("{node} updates {replica}'s count of {key} from {own} to {count}: a replica's "
                "increments and decrements only accumulate, so the merge takes the maximum of "
                "each"),
    .weight = 1,
    .source = SHAPIRO,
  },
  [RULE_KEEP_COUNT] = {
    .line = N_ ("*else* keep mine"),
    .is_else = TRUE,
    .says = N_ ("{node} keeps {replica}'s count of {key} at {own}: the received count, {count}, "
                "is not ahead of it"),
    .source = SHAPIRO,
  },
  [RULE_EACH_VALUE] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* value on either side, by write ID:"),
    .operands = { { "value", QUO_OPERAND_TEXT, "{dot}" },
                  { "dot", QUO_OPERAND_TEXT } },
    .source = ALMEIDA,
    .names = "dot",
  },
  [RULE_BOTH_HOLD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* both sides hold it: keep it"),
    .says = N_ ("{node} keeps {value} in {key}: the message has the same write ID, {dot}"),
    .source = ALMEIDA,
  },
  [RULE_UNSEEN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* the other side has not seen it: keep it"),
    .is_else = TRUE,
    .operands = { { "dot", QUO_OPERAND_TEXT, "{value}" },
                  { "seen", QUO_OPERAND_TEXT, N_ ("seen by {other}") },
                  { "other", QUO_OPERAND_TEXT } },
    .relations = { N_ ("is in"), N_ ("is not in") },
    .source = ALMEIDA,
    .names = "causal context",
  },
  [RULE_KEEP_OWN] = {
    .parent = RULE_UNSEEN,
    .says = N_ ("{node} keeps {value} in {key}: {from}'s message does not list write {dot} as "
                "seen, so it cannot replace that write"),
    .weight = 1,
  },
  [RULE_TAKE_NEW] = {
    .parent = RULE_UNSEEN,
    .says = N_ ("{node} stores {value} in {key}: it had not seen write {dot}"),
    .weight = 3,
  },
  [RULE_SIBLINGS] = {
    .parent = RULE_UNSEEN,
    .operands = { { "rival", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} keeps {rival} and {value} as siblings in {key}: neither write had seen "
                "the other"),
    .weight = 5,
  },
  [RULE_REMOVE_WINS] = {
    .parent = RULE_UNSEEN,
    .operands = { { "rival", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} leaves an element out of {key}: {rival} and {value} are concurrent, and "
                "the removal wins"),
    .weight = 5,
  },
  [RULE_REPLACED] = {
    .line = N_ ("*else* drop it, as it was overwritten or removed"),
    .is_else = TRUE,
    .source = ALMEIDA,
  },
  [RULE_IGNORE_OLD] = {
    .parent = RULE_REPLACED,
    .says = N_ ("{node} ignores {value} for {key}: it counts write {dot} as seen but does not "
                "hold it, which means overwritten or removed"),
    .weight = 2,
  },
  [RULE_DROP_OWN] = {
    .parent = RULE_REPLACED,
    .says = N_ ("{node} drops {value} from {key}: {from} counts write {dot} as seen but does "
                "not hold it, which means overwritten or removed"),
    .weight = 2,
    .also = N_ ("it drops what {from} counts as overwritten or removed, such as {value}"),
  },
  [RULE_JOIN_SEEN] = {
    .line = N_ ("add the write IDs that the message lists as seen to mine"),
    .source = ALMEIDA,
    .names = "causal context",
  },
  [RULE_TOO_MANY] = {
    .parent = RULE_JOIN_SEEN,
    .says = N_ ("{node} abandons the merge of {key}: the result would exceed a limit of the "
                "simulator"),
    .weight = 6,
  },
  [RULE_SAVE_MERGE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* anything changed: save it"),
    .waits_for = 1 << WRITE_STATE,
    .says = N_ ("{node} saves its state: {from}'s message tells of an update that it had not "
                "seen"),
    .otherwise = N_ ("{node} changes nothing: it finds nothing new in {from}'s message"),
    .weight = -1,
  },
  [RULE_MERGE_SAVED] = {
    .parent = RULE_SAVE_MERGE,
    .says = N_ ("{node} can pass on what it merged from {from}: its state is now on disk"),
    .weight = -2,
  },

  /* Restarting */
  [RULE_NEW_ID] = {
    .line = N_ ("take a replica ID that I have never used"),
  },
  [RULE_HAS_ID] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_NEW_ID,
    .says = N_ ("{node} takes the new replica ID {replica}: reusing an ID could make new "
                "updates look like old ones"),
    .otherwise = N_ ("{node} draws the random replica ID {replica}: its disk does not say which "
                     "IDs it has used"),
  },
  [RULE_RELOAD] = {
    .line = N_ ("read my state from disk"),
    .operands = { { "keys", QUO_OPERAND_INT, N_ ("keys") } },
  },
  [RULE_SAVE_ID] = {
    .line = N_ ("wait until the ID is on disk"),
    .waits_for = 1 << WRITE_STATE,
    .operands = { { "replica", QUO_OPERAND_TEXT, N_ ("ID") } },
  },
  [RULE_SERVE] = {
    .line = N_ ("serve clients, and start my gossip timer"),
    .says = N_ ("{node} can serve clients: its replica ID {replica} is now on disk"),
    .weight = -1,
  },
};
/* clang-format on */
