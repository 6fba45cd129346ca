/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that client/client.c and client/fallback.c report, and their listings. */

#include "contract/client-fallback-rules.h"

#include "base/gettext.h"
#include "contract/mechanisms.h"

/* clang-format off */
static const QuoRuleSpec rules[N_RULES] = {
  [RULE_NO_SOURCE] = { .id = "client-no-source",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my fallback has no cached value or other node to use: give up; stop"),
    .says = N_ ("{node} gives up reading {key}: {reason}, and its fallback has no cached value or "
                "other node to use"),
    .then = QUO_THEN_STOP,
  },
  [RULE_ONLY_TIMEOUTS] = { .id = "client-only-timeouts",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a node reported an error, and I fall back only on timeouts: give up; stop"),
    .says = N_ ("{node} gives up reading {key}: {from} reported an error, and the fallback "
                "applies only to timeouts"),
    .then = QUO_THEN_STOP,
  },
  [RULE_DELAY] = { .id = "client-delay",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my fallback has a delay after a failure: wait for it; stop"),
    .operands = { { "delay", QUO_OPERAND_TIME, N_ ("delay") } },
    .says = N_ ("{node} will fall back in {delay}: {reason}"),
    .then = QUO_THEN_STOP,
  },
  [RULE_BREAKER_OPEN] = { .id = "client-breaker-open",
    .line = N_ ("send no ordinary request"),
    .says = N_ ("its circuit breaker has opened, and blocks the ordinary request"),
    .clause = "reason",
  },
  [RULE_USES_CACHE] = { .id = "client-uses-cache",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my fallback is my own cache:"),
  },
  [RULE_RETURN_CACHED] = { .id = "client-return-cached",
    .line = N_ ("return my cached value"),
    .operands = { { "cached", QUO_OPERAND_NAME, N_ ("value") } },
    .says = N_ ("{node} returns {key} = {cached} from its own cache: {reason}"),
  },
  [RULE_OVERDUE] = {
    .parent = RULE_RETURN_CACHED,
    .operands = { { "waited", QUO_OPERAND_TIME } },
    .says = N_ ("its read has no usable result after {waited}"),
    .clause = "reason",
  },
  [RULE_UNANSWERED] = {
    .parent = RULE_RETURN_CACHED,
    .operands = { { "asked", QUO_OPERAND_NODE } },
    .says = N_ ("{asked} did not return a value in time"),
    .clause = "reason",
  },
  [RULE_BOUND] = {
    .parent = RULE_RETURN_CACHED,
    .operands = { { "bound", QUO_OPERAND_TIME } },
    .also = N_ ("it reports a staleness bound of {bound}"),
  },
  [RULE_ASK] = { .id = "client-ask",
    .line = N_ ("*else* ask my local node or the next node, as configured"),
    .operands = { { "target", QUO_OPERAND_NODE, N_ ("node") } },
    .says = N_ ("{node} falls back to {target} for {key}: {reason}"),
    .is_else = TRUE,
  },
  [RULE_ORIGINAL] = { .id = "client-original",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it must be the reply to my original request: use it only if it succeeded; "
                "stop"),
    .says = N_ ("{node} ignores the response: it answers the original request without a value, "
                "and the client has already decided to fall back"),
    .then = QUO_THEN_STOP,
  },
  [RULE_LATE_SUCCESS] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_ORIGINAL,
    .says = N_ ("{node} treats the response as an ordinary one: it answers the original request, "
                "and no fallback result came first"),
  },
  [RULE_SUCCEEDED] = { .id = "client-succeeded",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the read succeeded there:"),
    .otherwise = N_ ("{from} could not serve the read"),
    .clause = "reason",
  },
  [RULE_ACCEPT] = { .id = "client-accept",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my session allows the value: return it; stop"),
    .says = N_ ("{node} accepts {key} = {value} from {from}: {reason}"),
    .source = N_ ("Terry et al. 1994"),
    .then = QUO_THEN_STOP,
  },
  [RULE_FLOOR] = { .id = "client-floor",
    .kind = QUO_RULE_TEST,
    .parent = RULE_ACCEPT,
    .line = N_ ("With a session token, has the node reached it?"),
    .operands = { { "position", QUO_OPERAND_INT, "{from}" },
                  { "floor", QUO_OPERAND_INT, N_ ("token") } },
    .says = N_ ("{from} is at position {position}, and the session token requires {floor}"),
    .otherwise = N_ ("{from} is only at position {position}, and the session token requires "
                     "{floor}"),
    .clause = "reason",
  },
  [RULE_UNCHECKED] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_ACCEPT,
    .says = N_ ("session guarantees are off, so it accepts any value"),
    .clause = "reason",
  },
  [RULE_UNSEEN] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_ACCEPT,
    .says = N_ ("its session has seen no value of {key} that could be newer"),
    .clause = "reason",
  },
  [RULE_UNKNOWN] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_ACCEPT,
    .says = N_ ("it does not know the result of its own update, so {from}'s value could be older"),
    .clause = "reason",
  },
  [RULE_SAME] = { .id = "client-same",
    .kind = QUO_RULE_TEST,
    .parent = RULE_ACCEPT,
    .line = N_ ("Without a token, is it the value that I saw last?"),
    .operands = { { "value", QUO_OPERAND_NAME, "{from}" },
                  { "seen", QUO_OPERAND_NAME, "{node}" } },
    .says = N_ ("that is the value that its session saw last"),
    .otherwise = N_ ("{from} returned {value}, which has no version and could be older than "
                     "{seen}"),
    .clause = "reason",
  },
  [RULE_MOVED_ON] = { .id = "client-moved-on",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am waiting for another node: stop"),
    .operands = { { "sender", QUO_OPERAND_NODE, N_ ("sender") },
                  { "target", QUO_OPERAND_NODE, N_ ("asked") } },
    .says = N_ ("{node} keeps waiting for {target}: {reason}"),
    .then = QUO_THEN_STOP,
  },
  [RULE_BUSY] = { .id = "client-busy",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the node is busy: wait for my timeout; stop"),
    .says = N_ ("{node} waits for its timeout: {from} is busy"),
    .then = QUO_THEN_STOP,
  },
  [RULE_ASK_NEXT] = { .id = "client-ask-next",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a fallback node remains: ask it; stop"),
    .operands = { { "remaining", QUO_OPERAND_INT, N_ ("remaining") } },
    .says = N_ ("{node} asks the next node for {key}: {reason}"),
    .then = QUO_THEN_STOP,
  },
  [RULE_HAS_CACHED] = { .id = "client-has-cached",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have a cached value:"),
  },
  [RULE_GIVE_UP] = { .id = "client-give-up",
    .line = N_ ("*else* give up"),
    .says = N_ ("{node} gives up reading {key}: {reason}, and neither a fallback node nor a "
                "cached value remains"),
    .is_else = TRUE,
  },
  [RULE_BEHIND_TOKEN] = { .id = "client-behind-token",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I read from a node that is behind my token: reject the result"),
    .operands = { { "position", QUO_OPERAND_INT, "{from}" },
                  { "floor", QUO_OPERAND_INT, N_ ("token") } },
    .says = N_ ("{node} rejects the result: {from} is only at position {position}, and the "
                "session token requires {floor}"),
    .source = N_ ("Terry et al. 1994"),
    .then = QUO_THEN_STOP,
  },
  [RULE_RAISE_TOKEN] = { .id = "client-raise-token",
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the node is ahead of my token: raise the token to its position"),
    .operands = { { "position", QUO_OPERAND_INT, "{from}" },
                  { "floor", QUO_OPERAND_INT, N_ ("token") } },
    .says = N_ ("{node} raises its session token from {floor} to {position}: it has accepted a "
                "result from that position"),
    .otherwise = N_ ("{node} keeps its session token at {floor}: it has accepted a result from "
                     "position {position}"),
    .source = N_ ("Terry et al. 1994"),
  },
};

static const QuoListingSpec listings[] = {
  [LISTING_FALLBACK_DUE] = {
    .id = "fallback-due",
    .title = N_ ("A client's fallback timer fires"),
    .lines = QUO_RULES (
      RULE_USES_CACHE,
      QUO_INDENT (RULE_RETURN_CACHED),
      RULE_ASK),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_READ_FAILED] = {
    .id = "read-failed",
    .title = N_ ("The read of a client with a fallback fails"),
    .lines = QUO_RULES (
      RULE_NO_SOURCE,
      RULE_ONLY_TIMEOUTS,
      RULE_DELAY,
      RULE_USES_CACHE,
      QUO_INDENT (RULE_RETURN_CACHED),
      RULE_ASK),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_BREAKER_OPEN] = {
    .id = "breaker-open",
    .title = N_ ("An open circuit breaker makes a read fall back"),
    .lines = QUO_RULES (
      RULE_BREAKER_OPEN,
      RULE_USES_CACHE,
      QUO_INDENT (RULE_RETURN_CACHED),
      RULE_ASK),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_FALLBACK_RESPONSE] = {
    .id = "fallback-response",
    .title = N_ ("A client receives a response during its fallback"),
    .lines = QUO_RULES (
      RULE_ORIGINAL,
      RULE_SUCCEEDED,
      QUO_INDENT (RULE_ACCEPT),
      RULE_MOVED_ON,
      RULE_BUSY,
      RULE_ASK_NEXT,
      RULE_HAS_CACHED,
      QUO_INDENT (RULE_RETURN_CACHED),
      RULE_GIVE_UP),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME } },
  },
  [LISTING_FALLBACK_TIMEOUT] = {
    .id = "fallback-timeout",
    .title = N_ ("A client's fallback request times out"),
    .lines = QUO_RULES (
      RULE_ASK_NEXT,
      RULE_HAS_CACHED,
      QUO_INDENT (RULE_RETURN_CACHED),
      RULE_GIVE_UP),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_TOKEN] = {
    .id = "session-token",
    .title = N_ ("A client with a session token receives a result"),
    .lines = QUO_RULES (
      RULE_BEHIND_TOKEN,
      RULE_RAISE_TOKEN),
  },
  { NULL },
};
/* clang-format on */

static const QuoMechanismSpec mechanisms[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_RETURN_CACHED,
    N_ ("{node} fell back to its own cache, which held {key} = {cached}") },
  { QUO_EXPLAINS_STALE_READ, RULE_ACCEPT,
    N_ ("{node} fell back to {from}'s copy, which held {key} = {value}") },
  { 0 },
};

const QuoAlgorithm quo_fallback_algorithm = { rules, N_RULES, listings, .mechanisms = mechanisms };

/* The engine's clients can fall back in any simulated protocol that has reads. Otherwise NULL. */
const QuoAlgorithm *
quo_fallback_algorithm_of (const QuoDeclaration *protocol)
{
  gboolean has_reads = (protocol->ops & QUO_TAKES (QUO_OP_READ)) != 0;

  return has_reads && !protocol->has_programs ? &quo_fallback_algorithm : NULL;
}
