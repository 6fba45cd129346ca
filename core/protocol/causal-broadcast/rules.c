/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of causal broadcast report. */

#include "protocol/causal-broadcast/broadcast-private.h"

#include "base/gettext.h"

/* clang-format off */
#define STEP_1    N_ ("Birman, Schiper and Stephenson 1991, CBCAST, step 1")
#define STEP_2    N_ ("Birman, Schiper and Stephenson 1991, CBCAST, step 2")
#define STEP_3    N_ ("Birman, Schiper and Stephenson 1991, CBCAST, step 3")
#define ABCAST    N_ ("Birman, Schiper and Stephenson 1991, ABCAST")
#define STABILITY N_ ("Birman, Schiper and Stephenson 1991")

const QuoRuleSpec quo_broadcast_rules[N_RULES] = {
  [RULE_STOPPED] = {
    .line = N_ ("take no part"),
    .says = N_ ("{node} takes no part: it has stopped, because it does not know which message "
                "IDs it has used"),
  },
  [RULE_WINDOW] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too many of my messages are unstable: refuse; stop"),
    .operands = { { "unstable", QUO_OPERAND_INT, N_ ("unstable") },
                  { "window", QUO_OPERAND_INT, N_ ("window") } },
    .says = N_ ("{node} cannot broadcast: {unstable|# of its messages is|# of its messages are} "
                "not known to be delivered everywhere, and its window is {window}"),
    .then = QUO_THEN_STOP,
    .needs = "recovery!=off",
  },
  [RULE_STAMP] = {
    .line = N_ ("stamp the message with my vector, counting it in my own entry"),
    .operands = { { "id", QUO_OPERAND_NAME, N_ ("message") },
                  { "stamp", QUO_OPERAND_VECTOR, N_ ("timestamp") } },
    .says = N_ ("{node} stamps {id} with {stamp}: the timestamp counts its own broadcasts and "
                "the messages of others in its log"),
    .source = STEP_1,
    .weight = 1,
    .names = "VT(m)",
  },
  [RULE_SAVE] = {
    .line = N_ ("wait until the message is on disk"),
    .waits_for = 1 << WRITE_LOG,
  },
  [RULE_SEND] = {
    .line = N_ ("send it to all others"),
    .says = N_ ("{node} sends {id} to all others: the message is on disk, so its ID will not be "
                "used again"),
    .also = N_ ("it sends {id} to all others"),
  },
  [RULE_AWAIT_NUMBER] = {
    .line = N_ ("keep it undelivered until the sequencer has numbered it"),
    .also = N_ ("its own delivery needs the sequencer's number"),
    .source = ABCAST,
  },
  [RULE_LEARN] = {
    .line = N_ ("note what the sender has delivered; what all have delivered is stable"),
    .needs = "recovery!=off",
    .source = STABILITY,
  },
  [RULE_DUPLICATE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I already have a message with this ID: discard it; stop"),
    .then = QUO_THEN_STOP,
  },
  [RULE_COUNTED] = {
    .parent = RULE_DUPLICATE,
    .says = N_ ("{node} discards {id}: its vector or its log already counts a message with that "
                "ID"),
  },
  [RULE_OWN] = {
    .parent = RULE_DUPLICATE,
    .says = N_ ("{node} discards {id}: it is one of its own messages"),
  },
  [RULE_ALREADY_HELD] = {
    .parent = RULE_DUPLICATE,
    .says = N_ ("{node} discards this copy of {id}: it is already holding that message back"),
  },
  [RULE_GAP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is not the next message of its original sender: it must wait"),
    .operands = { { "count", QUO_OPERAND_INT, N_ ("message"), "message.count" },
                  { "next", QUO_OPERAND_INT, N_ ("next") } },
    .says = N_ ("it is message {count} of {message.origin}, and {node} needs message {next} "
                "first"),
    .otherwise = N_ ("it is the next message of {message.origin}, and FIFO order asks for no "
                     "more"),
    .clause = "order",
    .needs = "order!=none",
    .source = STEP_2,
    .relations = { "=", "≠" },
  },
  [RULE_CAUSE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* another entry of its timestamp exceeds mine: it must wait"),
    .operands = { { "stamp", QUO_OPERAND_VECTOR, N_ ("message") },
                  { "mine", QUO_OPERAND_VECTOR, "{node}" },
                  { "missing", QUO_OPERAND_TEXT } },
    .says = N_ ("its timestamp {stamp} shows that it follows {missing}, which {node} has not "
                "delivered"),
    .otherwise = N_ ("it is the next message of {message.origin}, and no other entry of its "
                     "timestamp {stamp} exceeds {node}'s {mine}"),
    .clause = "order",
    .is_else = TRUE,
    .needs = "order=causal|total",
    .source = STEP_2,
  },
  [RULE_NO_NUMBER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I do not know that it has the next number: it must wait"),
    .says = N_ ("{node} must deliver number {number} next, and has not heard that this message "
                "has that number"),
    .otherwise = N_ ("the sequencer gave it number {number}, which is next"),
    .clause = "order",
    .source = ABCAST,
  },
  [RULE_WAITS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it must wait:"),
    .then = QUO_THEN_STOP,
    .needs = "order!=none",
  },
  [RULE_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my buffer is full: drop it; stop"),
    .operands = { { "held", QUO_OPERAND_INT, N_ ("held") },
                  { "buffer", QUO_OPERAND_INT, N_ ("capacity") } },
    .says = N_ ("{node} drops {id}: the message must wait, but the buffer is full with {held|# "
                "message|# messages}"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .needs = "order!=none",
  },
  [RULE_HOLD] = {
    .line = N_ ("hold it back, leaving my vector unchanged; stop"),
    .says = N_ ("{node} holds back {id}: {order}"),
    .then = QUO_THEN_STOP,
    .needs = "order!=none",
    .source = STEP_2,
    .names = "delay queue",
  },
  [RULE_ACCEPT] = {
    .line = N_ ("append it to my log, and count it in my vector"),
    .says = N_ ("{node} accepts {id} for delivery: {order}"),
    .weight = 1,
    .source = STEP_3,
  },
  [RULE_UNORDERED] = {
    .parent = RULE_ACCEPT,
    .says = N_ ("the order is “none”, so no message waits for another"),
    .clause = "order",
    .needs = "order=none",
  },
  [RULE_NOTE_NUMBERS] = {
    .line = N_ ("note the new numbers, as far as my buffer reaches"),
    .operands = { { "first", QUO_OPERAND_INT, N_ ("from number"), "message.number" } },
    .source = ABCAST,
  },
  [RULE_RELEASE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* waiting messages are now due: append them to my log"),
    .operands = { { "released", QUO_OPERAND_TEXT, N_ ("due") } },
    .also = N_ ("this releases {released}"),
  },
  [RULE_RELEASE_NUMBERED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have the messages with the next numbers: append them to my log"),
    .operands = { { "released", QUO_OPERAND_TEXT, N_ ("due") } },
    .says = N_ ("{node} accepts {released} for delivery: the sequencer's order continues there, "
                "at number {number}"),
    .otherwise = N_ ("{node} accepts nothing for delivery: number {number} is next, and it lacks "
                     "that number or its message"),
    .source = ABCAST,
  },
  [RULE_SAVE_LOG] = {
    .line = N_ ("wait until each new entry is on disk"),
    .waits_for = 1 << WRITE_LOG,
  },
  [RULE_DELIVER] = {
    .line = N_ ("deliver it"),
    .operands = { { "delivered", QUO_OPERAND_NAME, N_ ("message") },
                  { "position", QUO_OPERAND_INT, N_ ("position"), "delivered" } },
    .says = N_ ("{node} delivers {delivered}: entry {position} of its log is now on disk"),
    .weight = -1,
  },
  [RULE_ANNOUNCE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am the sequencer: send its number to all others"),
    .also = N_ ("as the sequencer, {node} gives {delivered} number {position}"),
    .needs = "order=total",
    .source = ABCAST,
  },
  [RULE_READ] = {
    .line = N_ ("answer from the writes that I have delivered"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") },
                  { "value", QUO_OPERAND_NAME, N_ ("value"), "store[key].value" } },
    .says = N_ ("{node} answers the read of {key} with {value}: it uses only the writes that it "
                "has delivered, and asks nobody"),
  },
  [RULE_QUIET] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* nothing is unstable, waiting or left to report: stop"),
    .says = N_ ("{node} sends no STATUS: all that it has delivered is stable, and nothing is "
                "waiting"),
    .then = QUO_THEN_STOP,
    .source = STABILITY,
  },
  [RULE_STATUS] = {
    .line = N_ ("tell all others what I have, and what I have delivered"),
    .operands = { { "vector", QUO_OPERAND_VECTOR, N_ ("delivered"), "clock" } },
    .says = N_ ("{node} reports that it has delivered {vector}: the processes compare these "
                "counts to find lost and stable messages"),
  },
  [RULE_ASK] = {
    .line = N_ ("ask for messages that have been missing for an interval, and for missing "
                "numbers"),
    .needs = "recovery=request",
  },
  [RULE_ASKED] = {
    .parent = RULE_ASK,
    .operands = { { "to", QUO_OPERAND_NODE } },
    .also = N_ ("it asks {to} for what it lacks"),
  },
  [RULE_HELP] = {
    .line = N_ ("find what the sender still lacks of my messages and, in my turn, of the others'"),
    .needs = "recovery=status",
  },
  [RULE_NOTE_STATUS] = {
    .line = N_ ("note which messages the sender has"),
    .operands = { { "has", QUO_OPERAND_VECTOR, "{from}" } },
    .says = N_ ("{node} notes that {from} has {has}, and resends nothing: it resends only what "
                "is overdue, and the messages of others only in its turn"),
  },
  [RULE_ON_REQUEST] = {
    .parent = RULE_NOTE_STATUS,
    .says = N_ ("{node} notes that {from} has {has}, and resends nothing: with these options, a "
                "STATUS causes no retransmission"),
  },
  [RULE_SUPPLY] = {
    .line = N_ ("look up what the sender asks for"),
    .says = N_ ("{node} sends nothing to {from}: it has no saved copy of what {from} asks for"),
  },
  [RULE_RESEND] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* such message that I keep: send it again"),
    .operands = { { "resent", QUO_OPERAND_NAME, N_ ("message") } },
    .says = N_ ("{node} sends {resent} to {from} again: {from} has reported a gap at or before "
                "that message"),
    .weight = 1,
  },
  [RULE_RESEND_NUMBERS] = {
    .line = N_ ("send the numbers that follow the sender's log"),
    .operands = { { "first", QUO_OPERAND_INT, N_ ("from number") } },
    .says = N_ ("{node} sends {from} the order from number {first}: {from} has not reported "
                "delivering that far"),
    .also = N_ ("it also sends the order from number {first}"),
    .is_rare = TRUE,
  },
  [RULE_INTACT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my disk shows that I have joined: restore my log and vector"),
  },
  [RULE_RESTORED] = {
    .parent = RULE_INTACT,
    .says = N_ ("{node} restarts with the vector {vector}: its disk holds {n|# delivered "
                "message|# delivered messages}, but not its hold-back buffer"),
    .operands = { { "vector", QUO_OPERAND_VECTOR, NULL, "clock" },
                  { "n", QUO_OPERAND_INT, NULL, "delivered" } },
  },
  [RULE_HALT] = {
    .line = N_ ("*else* halt"),
    .says = N_ ("{node} halts: its disk does not show that it has joined, so it cannot "
                "know which message IDs it has used"),
    .is_else = TRUE,
  },
};
/* clang-format on */
