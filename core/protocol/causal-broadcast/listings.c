/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines of each handler, and the bugs that can be injected into them. */

#include "protocol/causal-broadcast/broadcast-private.h"

#include "base/gettext.h"

/* clang-format off */
static const QuoListingSpec listings[] = {
  [LISTING_BROADCAST] = {
    .id = "broadcast",
    .title = N_ ("A process broadcasts"),
    .lines = QUO_RULES (RULE_WINDOW,
                        RULE_STAMP,
                        RULE_SAVE,
                        RULE_SEND,
                        RULE_DELIVER,
                        RULE_ANNOUNCE),
    .fields = 1 << FIELD_CLOCK | 1 << FIELD_LOG | 1 << FIELD_HELD | 1 << FIELD_STORE,
  },
  [LISTING_BROADCAST_NUMBERED] = {
    .id = "broadcast-numbered",
    .title = N_ ("A process that follows a sequencer broadcasts"),
    .lines = QUO_RULES (RULE_WINDOW,
                        RULE_STAMP,
                        RULE_SAVE,
                        RULE_SEND,
                        RULE_AWAIT_NUMBER),
    .fields = 1 << FIELD_OUTBOX,
  },
  [LISTING_RECEIVE] = {
    .id = "receive",
    .title = N_ ("A process receives a broadcast"),
    .lines = QUO_RULES (RULE_LEARN,
                        RULE_DUPLICATE,
                        RULE_GAP,
                        RULE_CAUSE,
                        RULE_WAITS,
                        QUO_INDENT (RULE_FULL),
                        QUO_INDENT (RULE_HOLD),
                        RULE_ACCEPT,
                        RULE_RELEASE,
                        RULE_SAVE_LOG,
                        RULE_DELIVER,
                        RULE_ANNOUNCE),
    .fields = 1 << FIELD_CLOCK | 1 << FIELD_LOG | 1 << FIELD_HELD | 1 << FIELD_STORE,
    .heading = N_ ("{node} receives {id} from {from}"),
    .operands = { { "id", QUO_OPERAND_NAME, NULL, "message.message" },
                  { "number", QUO_OPERAND_INT } },
  },
  [LISTING_RECEIVE_NUMBERED] = {
    .id = "receive-numbered",
    .title = N_ ("A process that follows a sequencer receives a broadcast"),
    .lines = QUO_RULES (RULE_LEARN,
                        RULE_DUPLICATE,
                        RULE_NO_NUMBER,
                        RULE_WAITS,
                        QUO_INDENT (RULE_FULL),
                        QUO_INDENT (RULE_HOLD),
                        RULE_ACCEPT,
                        RULE_RELEASE,
                        RULE_SAVE_LOG,
                        RULE_DELIVER),
    .fields = 1 << FIELD_CLOCK | 1 << FIELD_LOG | 1 << FIELD_HELD | 1 << FIELD_STORE,
    .heading = N_ ("{node} receives {id} from {from}"),
    .operands = { { "id", QUO_OPERAND_NAME, NULL, "message.message" },
                  { "number", QUO_OPERAND_INT } },
  },
  [LISTING_NUMBERS] = {
    .id = "numbers",
    .title = N_ ("A process receives the sequencer's numbers"),
    .lines = QUO_RULES (RULE_NOTE_NUMBERS,
                        RULE_RELEASE_NUMBERED,
                        QUO_INDENT (RULE_SAVE_LOG),
                        QUO_INDENT (RULE_DELIVER)),
    .fields = 1 << FIELD_CLOCK | 1 << FIELD_LOG | 1 << FIELD_HELD | 1 << FIELD_NUMBERS,
    .operands = { { "number", QUO_OPERAND_INT } },
  },
  [LISTING_READ] = {
    .id = "read",
    .title = N_ ("A client reads a key"),
    .lines = QUO_RULES (RULE_READ),
  },
  [LISTING_STATUS_TIMEOUT] = {
    .id = "status-timeout",
    .title = N_ ("The status timer runs out"),
    .lines = QUO_RULES (RULE_QUIET,
                        RULE_STATUS,
                        RULE_ASK),
  },
  [LISTING_STATUS] = {
    .id = "status",
    .title = N_ ("A process receives STATUS"),
    .lines = QUO_RULES (RULE_LEARN,
                        RULE_NOTE_STATUS,
                        RULE_HELP,
                        QUO_INDENT (RULE_RESEND),
                        QUO_INDENT (RULE_RESEND_NUMBERS)),
    .heading = N_ ("{node} receives STATUS from {from}"),
  },
  [LISTING_REQUEST] = {
    .id = "request",
    .title = N_ ("A process is asked for lost messages"),
    .lines = QUO_RULES (RULE_SUPPLY,
                        RULE_RESEND,
                        RULE_RESEND_NUMBERS),
  },
  [LISTING_RESTART] = {
    .id = "restart",
    .title = N_ ("A process restarts"),
    .lines = QUO_RULES (RULE_INTACT,
                        RULE_HALT),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_CLOCK,
  },
  [LISTING_STOPPED] = {
    .id = "stopped",
    .title = N_ ("A stopped process gets a message or a command"),
    .lines = QUO_RULES (RULE_STOPPED),
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_GAP,
    .fault = FAULT_ON_ARRIVAL,
    .name = N_ ("Hold messages back"),
    .says = N_ ("{node} accepts {id} at once: with “Hold messages back”, it would wait for "
                "message {next} of {message.origin}"),
    .example = "causal-broadcast-on-arrival",
  },
  {
    .rule = RULE_GAP,
    .fault = FAULT_NUMBER_ON_ARRIVAL,
    .name = N_ ("Number in causal order"),
    .says = N_ ("{node} accepts {id} at once: with “Number in causal order”, it would wait for "
                "message {next} of {message.origin}"),
  },
  {
    .rule = RULE_CAUSE,
    .fault = FAULT_ON_ARRIVAL,
    .name = N_ ("Hold messages back"),
    .says = N_ ("{node} accepts {id} at once: with “Hold messages back”, it would wait for "
                "{missing}"),
  },
  {
    .rule = RULE_CAUSE,
    .fault = FAULT_NUMBER_ON_ARRIVAL,
    .name = N_ ("Number in causal order"),
    .says = N_ ("{node} accepts {id} at once: with “Number in causal order”, it would wait for "
                "{missing}"),
  },
  {
    .rule = RULE_CAUSE,
    .fault = FAULT_SENDER_ONLY,
    .name = N_ ("Check the other entries"),
    .says = N_ ("{node} accepts {id} at once: with “Check the other entries”, it would wait for "
                "{missing}"),
  },
  {
    .rule = RULE_CAUSE,
    .fault = FAULT_OWN_KEYS,
    .name = N_ ("Compare all entries"),
    .line = N_ ("compare only the entries that are not 0 in my vector"),
    .says = N_ ("{node} accepts {id} at once: with “Compare all entries”, it would wait for "
                "{missing}"),
  },
  {
    .rule = RULE_NO_NUMBER,
    .fault = FAULT_IGNORE_NUMBER,
    .name = N_ ("Follow the sequencer"),
    .line = N_ ("make it wait only for its causal predecessors"),
    .says = N_ ("{node} handles {id} without regard to its number: with “Follow the sequencer”, "
                "it would deliver only in the sequencer's order"),
  },
  {
    .rule = RULE_AWAIT_NUMBER,
    .fault = FAULT_IGNORE_NUMBER,
    .name = N_ ("Follow the sequencer"),
    .line = N_ ("deliver it without a number"),
    .says = N_ ("{node} accepts its own message without a number: with “Follow the sequencer”, "
                "it would wait for one"),
  },
  {
    .rule = RULE_NOTE_NUMBERS,
    .fault = FAULT_IGNORE_NUMBER,
    .name = N_ ("Follow the sequencer"),
    .line = N_ ("ignore the numbers; stop"),
    .says = N_ ("{node} ignores the numbers: with “Follow the sequencer”, they would decide its "
                "order of delivery"),
  },
  {
    .rule = RULE_HOLD,
    .fault = FAULT_MERGE_AT_RECEIPT,
    .name = N_ ("Count only deliveries"),
    .line = N_ ("hold it back, but merge the other entries of its timestamp into my vector"),
    .says = N_ ("{node} counts predecessors of {id} that it has not delivered: with “Count only "
                "deliveries”, it would wait for them"),
    .example = "causal-broadcast-merge-at-receipt",
  },
  {
    .rule = RULE_DUPLICATE,
    .fault = FAULT_DUPLICATE,
    .name = N_ ("Discard duplicates"),
    .line = N_ ("if I have already counted it, append it to my log again"),
    .says = N_ ("{node} accepts {id} again: with “Discard duplicates”, it would deliver each "
                "message only once"),
  },
  {
    .rule = RULE_STAMP,
    .fault = FAULT_STAMP_OWN,
    .name = N_ ("Stamp with the whole vector"),
    .line = N_ ("stamp the message with my own count only"),
    .says = N_ ("{node} stamps {id} with {stamp}: with “Stamp with the whole vector”, the "
                "timestamp would also count any messages of others in its log"),
  },
  {
    .rule = RULE_LEARN,
    .fault = FAULT_DROP_EARLY,
    .name = N_ ("Wait for all processes"),
    .line = N_ ("treat a message as stable once one other receiver has delivered it"),
    .says = N_ ("{node} treats a message as stable too early: with “Wait for all processes”, it "
                "would keep the message until it knows that every process has delivered it"),
  },
  {
    .rule = RULE_HALT,
    .fault = FAULT_FROM_ZERO,
    .name = N_ ("Stop without a disk"),
    .line = N_ ("number my messages from 1 again"),
    .says = N_ ("{node} numbers its messages from 1 again: with “Stop without a disk”, it could "
                "not use a message ID twice"),
    .example = "causal-broadcast-from-zero",
  },
  {
    .rule = RULE_SAVE,
    .fault = FAULT_BEFORE_SYNC,
    .name = N_ ("Save before sending"),
    .says = N_ ("{node} does not wait for its disk: with “Save before sending”, a crash could "
                "not make it use the ID {id} again"),
  },
  {
    .rule = RULE_SEND,
    .fault = FAULT_BEFORE_SYNC,
    .name = N_ ("Save before sending"),
    .line = N_ ("send it to all others, and only then wait for the disk"),
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_broadcast_algorithm
  = { quo_broadcast_rules, N_RULES, listings, bugs, .mechanisms = quo_causal_broadcast_mechanisms };
