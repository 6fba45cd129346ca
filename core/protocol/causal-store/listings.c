/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines of each handler, and the bugs that can be injected into them. */

#include "protocol/causal-store/causal-private.h"

#include "base/gettext.h"

/* clang-format off */
static const QuoListingSpec listings[] = {
  [LISTING_READ] = {
    .id = "read",
    .title = N_ ("A client reads"),
    .lines = QUO_RULES (RULE_OUT,
                        RULE_REPEATED,
                        RULE_KEY_OUT,
                        RULE_FORWARD,
                        RULE_BLOCKED,
                        RULE_LOOK_UP,
                        RULE_DEPEND,
                        RULE_CONTEXT_FULL,
                        RULE_SAVE_CONTEXT,
                        QUO_INDENT (RULE_ANSWER_LATER),
                        RULE_ANSWER_NOW),
    .fields = 1 << FIELD_CONTEXTS,
    .operands = { { "client", QUO_OPERAND_NODE },
                  { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_WRITE] = {
    .id = "write",
    .title = N_ ("A client writes"),
    .lines = QUO_RULES (RULE_OUT,
                        RULE_REPEATED,
                        RULE_KEY_OUT,
                        RULE_DEPENDENCIES,
                        RULE_DEPS_FULL,
                        RULE_FORWARD,
                        RULE_KNOWN_PUT,
                        RULE_OUTBOX_FULL,
                        RULE_CATCH_UP,
                        RULE_VERSION,
                        RULE_PREVIOUS,
                        RULE_SAVE_PUT,
                        RULE_COMMIT,
                        RULE_CONFIRM,
                        RULE_REPLICATE),
    .fields = 1 << FIELD_CLOCK | 1 << FIELD_STORE | 1 << FIELD_CONTEXTS,
    .operands = { { "client", QUO_OPERAND_NODE },
                  { "key", QUO_OPERAND_NAME, NULL, "message.key" },
                  { "value", QUO_OPERAND_NAME, NULL, "message.value" } },
  },
  [LISTING_GET] = {
    .id = "get",
    .title = N_ ("The key's node receives a forwarded read"),
    .lines = QUO_RULES (RULE_BLOCKED,
                        RULE_GONE,
                        RULE_LOOK_UP),
    .operands = { { "client", QUO_OPERAND_NODE },
                  { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_PUT] = {
    .id = "put",
    .title = N_ ("The key's node receives a forwarded write"),
    .lines = QUO_RULES (RULE_KNOWN_PUT,
                        RULE_OUTBOX_FULL,
                        RULE_CATCH_UP,
                        RULE_VERSION,
                        RULE_PREVIOUS,
                        RULE_SAVE_PUT,
                        RULE_COMMIT,
                        RULE_CONFIRM,
                        RULE_REPLICATE),
    .fields = 1 << FIELD_CLOCK | 1 << FIELD_STORE,
    .operands = { { "client", QUO_OPERAND_NODE },
                  { "key", QUO_OPERAND_NAME, NULL, "message.key" },
                  { "value", QUO_OPERAND_NAME, NULL, "message.value" } },
  },
  [LISTING_REPLICATE] = {
    .id = "replicate",
    .title = N_ ("A write arrives from another data centre"),
    .lines = QUO_RULES (RULE_RAISE_CLOCK,
                        RULE_HAS_WRITE,
                        RULE_HOLDING,
                        RULE_NO_ROOM,
                        RULE_EACH_DEPENDENCY,
                        QUO_INDENT (RULE_ASK_KEEPER),
                        QUO_INDENT (RULE_MISSING),
                        RULE_COMPLETE,
                        QUO_INDENT (RULE_APPLY),
                        RULE_HOLD),
    .heading = N_ ("{node} receives a write from {from}"),
    .fields = 1 << FIELD_CLOCK | 1 << FIELD_STORE | 1 << FIELD_WAITING,
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" },
                  { "value", QUO_OPERAND_NAME, NULL, "message.value" } },
  },
  [LISTING_DEPENDENCY_CHECK] = {
    .id = "dependency-check",
    .title = N_ ("A node receives a dependency check"),
    .lines = QUO_RULES (RULE_RAISE_CLOCK,
                        RULE_NOT_YET,
                        RULE_MET),
    .fields = 1 << FIELD_CLOCK,
  },
  [LISTING_DEPENDENCY_MET] = {
    .id = "dependency-met",
    .title = N_ ("A dependency check is answered"),
    .lines = QUO_RULES (RULE_NOT_HELD,
                        RULE_CHECK_OFF,
                        RULE_COMPLETE,
                        QUO_INDENT (RULE_APPLY),
                        RULE_HOLD),
    .fields = 1 << FIELD_STORE | 1 << FIELD_WAITING,
  },
  [LISTING_ACKNOWLEDGEMENT] = {
    .id = "acknowledgement",
    .title = N_ ("A node receives an acknowledgement"),
    .lines = QUO_RULES (RULE_OWED,
                        QUO_INDENT (RULE_PLAN)),
    .fields = 1 << FIELD_OUTBOX,
  },
  [LISTING_RETRY] = {
    .id = "retry",
    .title = N_ ("The retry timer runs out"),
    .lines = QUO_RULES (RULE_RETRY_REQUEST,
                        RULE_RETRY_CHECK,
                        RULE_RESEND,
                        RULE_KEEP_TRYING),
    .heading = N_ ("{node}'s retry timer runs out"),
  },
  [LISTING_CHECKPOINT_TIMEOUT] = {
    .id = "checkpoint-timeout",
    .title = N_ ("The checkpoint timer runs out"),
    .lines = QUO_RULES (RULE_ANNOUNCE,
                        RULE_PLAN),
    .heading = N_ ("{node}'s checkpoint timer runs out"),
    .fields = 1 << FIELD_STABLE | 1 << FIELD_CONTEXTS,
  },
  [LISTING_CHECKPOINT] = {
    .id = "checkpoint",
    .title = N_ ("A node receives a checkpoint"),
    .lines = QUO_RULES (RULE_OLD_CHECKPOINT,
                        RULE_PRUNE),
    .fields = 1 << FIELD_STABLE | 1 << FIELD_CONTEXTS,
  },
  [LISTING_RESTART] = {
    .id = "restart",
    .title = N_ ("A node restarts"),
    .lines = QUO_RULES (RULE_DISK_LOST,
                        RULE_RELOAD,
                        RULE_RELOAD_CONTEXTS,
                        RULE_RESUME,
                        RULE_PLAN),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_STORE | 1 << FIELD_CONTEXTS,
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_EACH_DEPENDENCY,
    .fault = FAULT_SKIP_DEP_CHECK,
    .name = N_ ("Check dependencies"),
    .says = N_ ("{node} accepts {key} = {value} unchecked: with “Check dependencies”, it would "
                "first make sure of {needs}"),
    .example = "causal-store-reply-first",
  },
  {
    .rule = RULE_EACH_DEPENDENCY,
    .fault = FAULT_OWN_KEY_ONLY,
    .name = N_ ("Check every key"),
    .line = N_ ("check only the dependencies on the same key"),
    .says = N_ ("{node} skips a dependency of {key} = {value}: with “Check every key”, it would "
                "first make sure of {needs}"),
  },
  {
    .rule = RULE_MISSING,
    .fault = FAULT_ANSWER_EARLY,
    .name = N_ ("Wait until it is visible"),
    .line = N_ ("count a write as applied once it has arrived"),
    .is_added = TRUE,
    .says = N_ ("{node} counts {needs} as applied, although it has only arrived: with “Wait "
                "until it is visible”, {node} would wait"),
  },
  {
    .rule = RULE_MISSING,
    .fault = FAULT_NEWER_IS_ENOUGH,
    .name = N_ ("Require the exact version"),
    .line = N_ ("accept any higher version of the key instead"),
    .is_added = TRUE,
    .says = N_ ("{node} accepts a higher version in place of {needs}: with “Require the exact "
                "version”, it would wait, because the two may depend on different writes"),
    .example = "causal-store-hidden-dependency",
  },
  {
    .rule = RULE_NOT_YET,
    .fault = FAULT_ANSWER_EARLY,
    .name = N_ ("Wait until it is visible"),
    .line = N_ ("count a write as applied once it has arrived"),
    .is_added = TRUE,
    .says = N_ ("{node} counts {needs} as applied, although it has only arrived: with “Wait "
                "until it is visible”, {node} would wait"),
  },
  {
    .rule = RULE_NOT_YET,
    .fault = FAULT_NEWER_IS_ENOUGH,
    .name = N_ ("Require the exact version"),
    .line = N_ ("accept any higher version of the key instead"),
    .is_added = TRUE,
    .says = N_ ("{node} accepts a higher version in place of {needs}: with “Require the exact "
                "version”, it would wait, because the two may depend on different writes"),
  },
  {
    .rule = RULE_RELEASE,
    .fault = FAULT_ANSWER_EARLY,
    .name = N_ ("Wait until it is visible"),
    .line = N_ ("count a write as applied once it has arrived"),
    .is_added = TRUE,
    .says = N_ ("{node} counts a dependency as applied, although it has only arrived: with "
                "“Wait until it is visible”, {node} would wait"),
  },
  {
    .rule = RULE_RELEASE,
    .fault = FAULT_NEWER_IS_ENOUGH,
    .name = N_ ("Require the exact version"),
    .line = N_ ("accept any higher version of the key instead"),
    .is_added = TRUE,
    .says = N_ ("{node} accepts a higher version in place of a dependency: with “Require the "
                "exact version”, it would wait, because the two may depend on different writes"),
  },
  {
    .rule = RULE_DEPEND,
    .fault = FAULT_FORGET_READS,
    .name = N_ ("Remember reads"),
    .says = N_ ("{node} reads {key} = {value} without recording it: with “Remember reads”, "
                "{client}'s next write would depend on it"),
  },
  {
    .rule = RULE_DEPENDENCIES,
    .fault = FAULT_NEAREST_BY_TIMESTAMP,
    .name = N_ ("Name every dependency"),
    .line = N_ ("dependencies = only the highest version in the client's context"),
    .says = N_ ("{node} makes {key} = {value} depend only on {deps}: with “Name every "
                "dependency”, it would include the lower versions in the context"),
  },
  {
    .rule = RULE_DEPENDENCIES,
    .fault = FAULT_NEAREST_IN_TRANSACTION,
    .name = N_ ("Keep indirect dependencies"),
    .line = N_ ("leave out what those writes depend on"),
    .is_added = TRUE,
    .says = N_ ("{node} lists only the nearest dependencies: with “Keep indirect dependencies”, "
                "it would add theirs, which a read transaction needs for a consistent snapshot"),
  },
  {
    .rule = RULE_VERSION,
    .fault = FAULT_WALL_CLOCK,
    .name = N_ ("Use a Lamport clock"),
    .line = N_ ("version = my wall clock, in microseconds"),
    .says = N_ ("{node} gives {key} = {value} version {counter} from its wall clock: with “Use "
                "a Lamport clock”, the version would be sure to exceed all that {node} has seen"),
    .example = "causal-store-wall-clock",
  },
  {
    .rule = RULE_RAISE_CLOCK,
    .fault = FAULT_IGNORE_REMOTE_CLOCK,
    .name = N_ ("Follow other clocks"),
    .says = N_ ("{node} leaves its clock at {clock}, below a version that it has seen: with "
                "“Follow other clocks”, its next write would get a higher version than that"),
  },
  {
    .rule = RULE_RAISE_CLOCK,
    .fault = FAULT_WALL_CLOCK,
    .name = N_ ("Use a Lamport clock"),
  },
  {
    .rule = RULE_CATCH_UP,
    .fault = FAULT_IGNORE_REMOTE_CLOCK,
    .name = N_ ("Follow other clocks"),
    .says = N_ ("{node} leaves its clock at {clock}, below a version that it has seen: with "
                "“Follow other clocks”, its next write would get a higher version than that"),
  },
  {
    .rule = RULE_CATCH_UP,
    .fault = FAULT_WALL_CLOCK,
    .name = N_ ("Use a Lamport clock"),
  },
  {
    .rule = RULE_SUPERSEDED,
    .fault = FAULT_LAST_ARRIVAL_WINS,
    .name = N_ ("Let the higher version win"),
    .line = N_ ("always replace my value"),
    .says = N_ ("{node} lets {key} = {value} replace a higher version: with “Let the higher "
                "version win”, the order of arrival would not matter"),
  },
  {
    .rule = RULE_CONCURRENT,
    .fault = FAULT_OVERWRITE_UNSEEN,
    .name = N_ ("Keep conflicting values"),
    .line = N_ ("always replace my values"),
    .says = N_ ("{node} overwrites {key} = {own} with {value}: with “Keep conflicting values”, "
                "it would keep both"),
  },
  {
    .rule = RULE_SAVE_PUT,
    .fault = FAULT_COMMIT_BEFORE_SYNC,
    .name = N_ ("Wait for the disk"),
    .says = N_ ("{node} confirms {key} = {value} before it is on disk: with “Wait for the "
                "disk”, a crash could not lose a confirmed write"),
  },
  {
    .rule = RULE_SAVE_CONTEXT,
    .fault = FAULT_COMMIT_BEFORE_SYNC,
    .name = N_ ("Wait for the disk"),
    .says = N_ ("{node} answers without saving {client}'s context: with “Wait for the disk”, a "
                "crash could not lose what the client depends on"),
  },
  {
    .rule = RULE_RELOAD_CONTEXTS,
    .fault = FAULT_FORGET_SESSIONS,
    .name = N_ ("Keep contexts"),
    .line = N_ ("discard my clients' contexts"),
    .says = N_ ("{node} restarts without its clients' contexts: with “Keep contexts”, their "
                "next writes would still depend on what they had seen"),
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_causal_store_algorithm
  = { quo_causal_store_rules, N_RULES, listings, bugs, .mechanisms = quo_causal_store_mechanisms };
