/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines of each handler, and the bugs that can be injected into them. */

#include "protocol/replicated-register/replicated-private.h"

#include "base/gettext.h"

/* clang-format off */
static const QuoListingSpec listings[] = {
  [LISTING_READ] = {
    .id = "read",
    .title = N_ ("A replica receives a read"),
    .lines = QUO_RULES (RULE_NOT_READY,
                        RULE_READ),
    .fields = 1 << FIELD_STORE,
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_UPDATE_REGISTER] = {
    .id = "update-register",
    .title = N_ ("A client updates a last-writer-wins register"),
    .lines = QUO_RULES (RULE_NOT_READY,
                        RULE_REPEATED,
                        RULE_REFUSED,
                        RULE_RAW_CLOCK,
                        RULE_WALL_CLOCK,
                        RULE_LAMPORT_CLOCK,
                        RULE_HYBRID_CLOCK,
                        RULE_STORE,
                        RULE_SAVE_UPDATE,
                        RULE_CONFIRM),
    .fields = 1 << FIELD_STORE,
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_UPDATE_SIBLINGS] = {
    .id = "update-siblings",
    .title = N_ ("A client updates a multi-value register"),
    .lines = QUO_RULES (RULE_NOT_READY,
                        RULE_REPEATED,
                        RULE_REFUSED,
                        RULE_REPLACE_ALL,
                        RULE_REPLACE_READ,
                        RULE_NEW_SIBLING,
                        RULE_SAVE_UPDATE,
                        RULE_CONFIRM),
    .fields = 1 << FIELD_STORE,
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_UPDATE_COUNTER] = {
    .id = "update-counter",
    .title = N_ ("A client updates a counter"),
    .lines = QUO_RULES (RULE_NOT_READY,
                        RULE_REPEATED,
                        RULE_REFUSED,
                        RULE_COUNT,
                        RULE_SAVE_UPDATE,
                        RULE_CONFIRM),
    .fields = 1 << FIELD_STORE,
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_UPDATE_SET] = {
    .id = "update-set",
    .title = N_ ("A client updates a set"),
    .lines = QUO_RULES (RULE_NOT_READY,
                        RULE_REPEATED,
                        RULE_REFUSED,
                        RULE_DROP_TAGS,
                        RULE_ADD,
                        RULE_MARK_REMOVAL,
                        RULE_SAVE_UPDATE,
                        RULE_CONFIRM),
    .fields = 1 << FIELD_STORE,
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_GOSSIP] = {
    .id = "gossip",
    .title = N_ ("The gossip timer runs out"),
    .lines = QUO_RULES (RULE_ALONE,
                        RULE_PICK,
                        RULE_EMPTY,
                        RULE_SEND_STATE,
                        RULE_NO_DELTAS,
                        RULE_SEND_DELTAS,
                        RULE_SEND_EMPTY),
    .heading = N_ ("{node}'s gossip timer runs out"),
  },
  [LISTING_MERGE_REGISTERS] = {
    .id = "merge-registers",
    .title = N_ ("A replica receives last-writer-wins registers"),
    .lines = QUO_RULES (RULE_GAP,
                        RULE_ACKNOWLEDGE,
                        RULE_EACH_KEY,
                        QUO_INDENT (RULE_KEEP_MINE),
                        RULE_SAVE_MERGE),
    .fields = 1 << FIELD_STORE,
  },
  [LISTING_MERGE_COUNTS] = {
    .id = "merge-counts",
    .title = N_ ("A replica receives counters"),
    .lines = QUO_RULES (RULE_GAP,
                        RULE_ACKNOWLEDGE,
                        RULE_EACH_KEY,
                        QUO_INDENT (RULE_EACH_COUNT),
                        QUO_INDENT (QUO_INDENT (RULE_HIGHER_COUNT)),
                        QUO_INDENT (QUO_INDENT (RULE_KEEP_COUNT)),
                        RULE_SAVE_MERGE),
    .fields = 1 << FIELD_STORE,
  },
  [LISTING_MERGE_DOTS] = {
    .id = "merge-dots",
    .title = N_ ("A replica receives multi-value registers or sets"),
    .lines = QUO_RULES (RULE_GAP,
                        RULE_ACKNOWLEDGE,
                        RULE_EACH_KEY,
                        QUO_INDENT (RULE_EACH_VALUE),
                        QUO_INDENT (QUO_INDENT (RULE_BOTH_HOLD)),
                        QUO_INDENT (QUO_INDENT (RULE_UNSEEN)),
                        QUO_INDENT (QUO_INDENT (RULE_REPLACED)),
                        QUO_INDENT (RULE_JOIN_SEEN),
                        RULE_SAVE_MERGE),
    .fields = 1 << FIELD_STORE,
  },
  [LISTING_EMPTY_DELTA] = {
    .id = "empty-delta",
    .title = N_ ("A replica receives an empty delta"),
    .lines = QUO_RULES (RULE_GAP,
                        RULE_UP_TO_DATE),
  },
  [LISTING_ANSWER] = {
    .id = "answer",
    .title = N_ ("A replica receives an answer to its state or delta"),
    .lines = QUO_RULES (RULE_OLD_SESSION,
                        RULE_ACKED,
                        RULE_REWIND),
  },
  [LISTING_RESTART] = {
    .id = "restart",
    .title = N_ ("A replica starts from its disk"),
    .lines = QUO_RULES (RULE_NEW_ID,
                        RULE_RELOAD,
                        RULE_SAVE_ID,
                        RULE_SERVE),
    .fields = 1 << FIELD_STORE | 1 << FIELD_LIFE,
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_WALL_CLOCK,
    .fault = FAULT_CLOCK_AS_IS,
    .name = N_ ("Never stamp backwards"),
    .line = N_ ("timestamp = my clock's reading"),
    .says = N_ ("{node} stamps {value} with its clock's reading, {reading}: with “Never stamp "
                "backwards”, it would stay above the previous timestamp ({last})"),
    .example = "replicated-clock-as-is",
  },
  {
    .rule = RULE_WALL_CLOCK,
    .fault = FAULT_EQUAL_STAMPS,
    .name = N_ ("Keep timestamps unique"),
    .line = N_ ("timestamp = my clock's reading, or the previous timestamp if that is later"),
    .says = N_ ("{node} stamps {value} with {stamp}: with “Keep timestamps unique”, it could "
                "never repeat the previous timestamp ({last})"),
    .example = "replicated-equal-stamps",
  },
  {
    .rule = RULE_HYBRID_CLOCK,
    .fault = FAULT_CLOCK_AS_IS,
    .name = N_ ("Never stamp backwards"),
    .line = N_ ("timestamp = my clock's reading"),
    .says = N_ ("{node} stamps {value} with its clock's reading, {reading}: with “Never stamp "
                "backwards”, it would stay above the previous timestamp ({last})"),
  },
  {
    .rule = RULE_HYBRID_CLOCK,
    .fault = FAULT_EQUAL_STAMPS,
    .name = N_ ("Keep timestamps unique"),
    .line = N_ ("timestamp = my clock's reading, or the previous timestamp if that is later"),
    .says = N_ ("{node} stamps {value} with {stamp}: with “Keep timestamps unique”, it could "
                "never repeat the previous timestamp ({last})"),
  },
  {
    .rule = RULE_STORE,
    .fault = FAULT_EQUAL_STAMPS,
    .name = N_ ("Keep timestamps unique"),
    .line = N_ ("store the write, whatever its timestamp"),
    .says = N_ ("{node} stores {value} although its timestamp is not later: with “Keep "
                "timestamps unique”, it would store only a write that wins at every replica"),
  },
  {
    .rule = RULE_DROP_TAGS,
    .fault = FAULT_REMOVE_UNSEEN,
    .name = N_ ("Remove only what was seen"),
    .line = N_ ("for a removal, tell all replicas to drop the element"),
    .is_added = TRUE,
    .says = N_ ("{node} marks {value} for removal everywhere: with “Remove only what was seen”, "
                "concurrent additions would survive"),
    .example = "replicated-remove-unseen",
  },
  {
    .rule = RULE_JOIN_SEEN,
    .fault = FAULT_REMOVE_UNSEEN,
    .name = N_ ("Remove only what was seen"),
    .line = N_ ("drop every element that the message marks as removed"),
    .is_added = TRUE,
    .says = N_ ("{node} drops an addition to {key} that the removal had not seen: with “Remove "
                "only what was seen”, the addition would survive"),
  },
  {
    .rule = RULE_GAP,
    .fault = FAULT_DELTAS_OVERTAKE,
    .name = N_ ("Merge deltas in order"),
    .says = N_ ("{node} accepts a delta without {from}'s change {since}: with “Merge deltas in "
                "order”, it would report the gap"),
    .example = "incident-deltas-overtake",
  },
  {
    .rule = RULE_PICK,
    .fault = FAULT_DELTAS_OVERTAKE,
    .name = N_ ("Merge deltas in order"),
    .line = N_ ("count what I send to it as acknowledged"),
    .is_added = TRUE,
    .says = N_ ("{node} assumes that {peer} receives its changes: with “Merge deltas in order”, "
                "it would send them again until {peer} acknowledges them"),
  },
  {
    .rule = RULE_JOIN_SEEN,
    .fault = FAULT_DELTAS_OVERTAKE,
    .name = N_ ("Merge deltas in order"),
    .line = N_ ("count all earlier writes of the same replicas as seen"),
    .is_added = TRUE,
    .says = N_ ("{node} counts writes as seen that it has not received: it will discard them "
                "when they arrive"),
  },
  {
    .rule = RULE_HIGHER_COUNT,
    .fault = FAULT_MERGE_BY_SUM,
    .name = N_ ("Take the maximum"),
    .line = N_ ("add the received count to mine"),
    .says = N_ ("{node} adds {count} to {replica}'s count of {key}, which was {own}: with “Take "
                "the maximum”, no update would be counted twice"),
    .example = "replicated-merge-by-sum",
  },
  {
    .rule = RULE_EACH_VALUE,
    .fault = FAULT_KEYED_BY_VALUE,
    .name = N_ ("Tell writes apart by ID"),
    .line = N_ ("skip a received write if I hold an equal value"),
    .is_added = TRUE,
    .says = N_ ("{node} skips write {dot} of {key}, whose value it already holds: with “Tell "
                "writes apart by ID”, it would keep {value} as a separate write"),
    .example = "replicated-keyed-by-value",
  },
  {
    .rule = RULE_NEW_ID,
    .fault = FAULT_REUSE_REPLICA_ID,
    .name = N_ ("Never reuse an ID"),
    .line = N_ ("use my first replica ID again"),
    .says = N_ ("{node} uses the replica ID {replica} again: with “Never reuse an ID”, its new "
                "updates could not be mistaken for old ones"),
    .example = "replicated-reuse-id",
  },
  {
    .rule = RULE_KEEP_MINE,
    .fault = FAULT_IGNORE_TIMESTAMPS,
    .name = N_ ("Compare timestamps"),
    .line = N_ ("take the received value and its timestamp"),
    .says = N_ ("{node} replaces {own} with {value} in {key}: with “Compare timestamps”, it "
                "would not, because {stamp} loses to {own-stamp}"),
    .example = "../bug-examples/replicated-ignore-timestamps",
  },
  {
    .rule = RULE_TIE_BREAK,
    .fault = FAULT_NO_TIE_BREAK,
    .name = N_ ("Break ties"),
    .line = N_ ("keep my value in a tie"),
    .says = N_ ("{node} keeps {own} in {key}: {value} has the same timestamp, and without “Break"
                " ties”, neither replaces the other"),
    .example = "../bug-examples/replicated-no-tie-break",
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_replicated_algorithm = { quo_replicated_rules, N_RULES, listings, bugs,
                                                .mechanisms = quo_replicated_register_mechanisms };
