/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines of each handler, and the bugs that can be injected into them. */

#include "protocol/quorum-store/quorum-private.h"

#include "base/gettext.h"

/* clang-format off */
static const QuoListingSpec listings[] = {
  [LISTING_CLIENT_READ] = {
    .id = "client-read",
    .title = N_ ("A coordinator receives a client's read"),
    .lines = QUO_RULES (RULE_QUORUM,
                        RULE_ASK),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_CLIENT_WRITE] = {
    .id = "client-write",
    .title = N_ ("A coordinator receives a write, under last writer wins"),
    .lines = QUO_RULES (RULE_QUORUM,
                        RULE_STAMP,
                        RULE_ASK,
                        RULE_OWN_COPY,
                        QUO_INDENT (RULE_NEWER),
                        QUO_INDENT (RULE_DISCARD)),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_CLIENT_PUT] = {
    .id = "client-put",
    .title = N_ ("A coordinator receives a write, with siblings"),
    .lines = QUO_RULES (RULE_REDIRECT,
                        RULE_QUORUM,
                        RULE_SUPERSEDE,
                        RULE_FULL,
                        RULE_PUT),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_VERSION] = {
    .id = "version",
    .title = N_ ("A replica receives Write, Repair or Handoff"),
    .lines = QUO_RULES (RULE_NEWER,
                        RULE_DISCARD,
                        RULE_UNAWAITED,
                        RULE_SAVE,
                        RULE_ACKNOWLEDGE),
  },
  [LISTING_WRITE_ACK] = {
    .id = "write-ack",
    .title = N_ ("A coordinator counts an ack"),
    .lines = QUO_RULES (RULE_CLOSED,
                        RULE_SAME_ACK,
                        RULE_SPREAD,
                        RULE_UNCOUNTED,
                        RULE_LATE_ACK,
                        RULE_FEW_ACKS),
    .operands = { { "replica", QUO_OPERAND_NODE } },
  },
  [LISTING_READ] = {
    .id = "read",
    .title = N_ ("A replica receives Read"),
    .lines = QUO_RULES (RULE_UNSETTLED,
                        RULE_ANSWER),
  },
  [LISTING_READ_REPLY] = {
    .id = "read-reply",
    .title = N_ ("A coordinator counts an answer to a read"),
    .lines = QUO_RULES (RULE_CLOSED,
                        RULE_SAME_ANSWER,
                        RULE_MERGE,
                        RULE_READING,
                        QUO_INDENT (RULE_UNCOUNTED),
                        QUO_INDENT (RULE_FEW_ANSWERS),
                        QUO_INDENT (QUO_INDENT (RULE_WRITE_BACK)),
                        QUO_INDENT (QUO_INDENT (RULE_RETURN)),
                        RULE_REPAIR),
    .operands = { { "replica", QUO_OPERAND_NODE } },
  },
  [LISTING_WRITE_BACK_ACK] = {
    .id = "write-back-ack",
    .title = N_ ("A coordinator counts an ack of a write-back"),
    .lines = QUO_RULES (RULE_CLOSED,
                        RULE_WRITING_BACK,
                        QUO_INDENT (RULE_WRITTEN_BACK),
                        RULE_REPAIR),
    .operands = { { "replica", QUO_OPERAND_NODE } },
  },
  [LISTING_DEADLINE] = {
    .id = "deadline",
    .title = N_ ("The deadline of a request passes"),
    .lines = QUO_RULES (RULE_IN_TIME,
                        RULE_UNANSWERED,
                        QUO_INDENT (RULE_READ_FAILS),
                        QUO_INDENT (RULE_WRITE_UNKNOWN),
                        RULE_REPAIR),
    .operands = { { "timeout", QUO_OPERAND_TIME } },
  },
  [LISTING_FALLBACK] = {
    .id = "fallback",
    .title = N_ ("The fallback timer runs out"),
    .lines = QUO_RULES (RULE_FIND_SILENT,
                        RULE_SUSPECT,
                        QUO_INDENT (RULE_FALL_BACK),
                        QUO_INDENT (RULE_HINT_HERE)),
  },
  [LISTING_SUSPICION] = {
    .id = "suspicion",
    .title = N_ ("A suspicion expires"),
    .lines = QUO_RULES (RULE_TRUST),
    .operands = { { "suspect", QUO_OPERAND_NODE },
                  { "timeout", QUO_OPERAND_TIME } },
  },
  [LISTING_HINT] = {
    .id = "hint",
    .title = N_ ("A fallback node receives Hint"),
    .lines = QUO_RULES (RULE_KEEP_HINT,
                        RULE_SAVE,
                        RULE_ACKNOWLEDGE),
  },
  [LISTING_HANDOFF] = {
    .id = "handoff",
    .title = N_ ("The handoff timer runs out"),
    .lines = QUO_RULES (RULE_HAS_HINTS,
                        QUO_INDENT (RULE_HAND_OFF)),
  },
  [LISTING_HANDOFF_ACK] = {
    .id = "handoff-ack",
    .title = N_ ("A node receives HandoffAck"),
    .lines = QUO_RULES (RULE_NO_HINT,
                        RULE_DROP_HINT),
  },
  [LISTING_ANTI_ENTROPY] = {
    .id = "anti-entropy",
    .title = N_ ("The anti-entropy timer runs out"),
    .lines = QUO_RULES (RULE_NO_NEIGHBOUR,
                        RULE_SEND_DIGEST),
  },
  [LISTING_DIGEST] = {
    .id = "digest",
    .title = N_ ("A replica receives Digest"),
    .lines = QUO_RULES (RULE_COMPARE,
                        RULE_GIVE,
                        RULE_WANT),
  },
  [LISTING_WANT] = {
    .id = "want",
    .title = N_ ("A replica receives Want"),
    .lines = QUO_RULES (RULE_LOOK_UP,
                        RULE_SUPPLY),
  },
  [LISTING_TOMBSTONE] = {
    .id = "tombstone",
    .title = N_ ("The timer of a tombstone runs out"),
    .lines = QUO_RULES (RULE_NO_TOMBSTONE,
                        RULE_YOUNG_TOMBSTONE,
                        RULE_BURY),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_RESTART] = {
    .id = "restart",
    .title = N_ ("A node restarts"),
    .lines = QUO_RULES (RULE_RELOAD,
                        RULE_REJOIN),
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_FEW_ACKS,
    .fault = FAULT_ACK_BEFORE_QUORUM,
    .name = N_ ("Wait for W acks"),
    .line = N_ ("acknowledge the write to the client"),
    .says = N_ ("{node} acknowledges the write after {answers|# ack|# acks}: with “Wait for W "
                "acks”, it would wait for {needed}"),
  },
  {
    .rule = RULE_SAVE,
    .fault = FAULT_ACK_BEFORE_SYNC,
    .name = N_ ("Save before acknowledging"),
    .says = N_ ("{node} acknowledges without waiting for its disk: a crash could lose a version "
                "that {from} relies on"),
  },
  {
    .rule = RULE_HINT_HERE,
    .fault = FAULT_COUNT_HINT,
    .name = N_ ("Count no hint as a replica"),
    .line = N_ ("count the hint towards W"),
    .is_added = TRUE,
    .says = N_ ("{node} counts its hint for {silent} as an ack: with “Count no hint as a "
                "replica”, only replicas would count towards W"),
  },
  {
    .rule = RULE_SAME_ACK,
    .fault = FAULT_COUNT_TWICE,
    .name = N_ ("Count each ack once"),
    .says = N_ ("{node} counts {replica}'s ack again: with “Count each ack once”, it would "
                "ignore the duplicate"),
  },
  {
    .rule = RULE_SUPERSEDE,
    .fault = FAULT_NO_DOT,
    .name = N_ ("Keep unread siblings"),
    .line = N_ ("also replace every sibling that I have numbered"),
    .says = N_ ("{node} replaces every version that it has numbered, up to {own}: with “Keep "
                "unread siblings”, it would use the number in the client's context, which is "
                "{seen}"),
    .example = "quorum-plain-version-vector",
  },
  {
    .rule = RULE_STAMP,
    .fault = FAULT_TRUST_CLOCK,
    .name = N_ ("Keep the client's timestamp"),
    .line = N_ ("take a new timestamp from my own clock"),
    .says = N_ ("{node} stamps the write from its own clock: with “Keep the client's timestamp”, "
                "every attempt would carry {stamp}"),
  },
  {
    .rule = RULE_YOUNG_TOMBSTONE,
    .fault = FAULT_DROP_TOMBSTONE_EARLY,
    .name = N_ ("Keep tombstones"),
    .says = N_ ("{node} drops the tombstone of {key} at once: with “Keep tombstones”, it would "
                "keep it for {life}"),
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_quorum_algorithm = { quo_quorum_rules,
                                            N_RULES,
                                            listings,
                                            bugs,
                                            1 << FIELD_REQUESTS | 1 << FIELD_FLOOR,
                                            .mechanisms = quo_quorum_store_mechanisms };
