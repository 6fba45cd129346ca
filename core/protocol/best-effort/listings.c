/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The listing of each handler, and the lines on which the bugs act. */

#include "protocol/best-effort/cache-private.h"

#include "base/gettext.h"

/* clang-format off */
static const QuoListingSpec listings[] = {
  [LISTING_READ] = {
    .id = "read",
    .title = N_ ("A cache receives a read"),
    .lines = QUO_RULES (
      RULE_HAS_ENTRY,
      QUO_INDENT (RULE_FRESH),
      QUO_INDENT (RULE_REVALIDATE),
      RULE_READ_WAITS,
      RULE_READS_FULL,
      RULE_JOIN,
      RULE_FETCHES_FULL,
      RULE_FETCH),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME, NULL, "store[key].value" } },
  },
  [LISTING_WRITER_READ] = {
    .id = "writer-read",
    .title = N_ ("The origin or a peer receives a read"),
    .lines = QUO_RULES (RULE_READ_OWN),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME, NULL, "store[key].value" } },
  },
  [LISTING_CACHE_WRITE] = {
    .id = "cache-write",
    .title = N_ ("A cache receives a write"),
    .lines = QUO_RULES (RULE_REDIRECT),
  },
  [LISTING_ORIGIN_WRITE] = {
    .id = "origin-write",
    .title = N_ ("The origin receives a write"),
    .lines = QUO_RULES (
      RULE_REPEATED,
      RULE_WRITES_FULL,
      RULE_KEYS_FULL,
      RULE_NUMBER,
      RULE_SAVE,
      RULE_APPLY,
      RULE_SILENT,
      RULE_PUSH,
      RULE_INVALIDATE),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME } },
  },
  [LISTING_PEER_WRITE] = {
    .id = "peer-write",
    .title = N_ ("A peer receives a write"),
    .lines = QUO_RULES (
      RULE_REPEATED,
      RULE_KEYS_FULL,
      RULE_NUMBER,
      RULE_APPLY,
      RULE_SILENT,
      RULE_PUSH),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME } },
  },
  [LISTING_UPDATE] = {
    .id = "update",
    .title = N_ ("A node receives UPDATE"),
    .lines = QUO_RULES (
      RULE_SEEN_FULL,
      RULE_OLD_UPDATE,
      RULE_UNCACHEABLE,
      RULE_MAKE_ROOM,
      RULE_STORE,
      RULE_START_TTL),
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" },
                  { "value", QUO_OPERAND_NAME, NULL, "message.value" } },
  },
  [LISTING_INVALIDATE] = {
    .id = "invalidate",
    .title = N_ ("A cache receives INVALIDATE"),
    .lines = QUO_RULES (
      RULE_DROP,
      RULE_VOID_LEASE),
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" } },
  },
  [LISTING_FETCH] = {
    .id = "fetch",
    .title = N_ ("The origin receives FETCH"),
    .lines = QUO_RULES (
      RULE_NOT_ORIGIN,
      RULE_FOUND,
      RULE_NOT_FOUND),
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" },
                  { "value", QUO_OPERAND_NAME, NULL, "store[key].value" } },
  },
  [LISTING_FILL] = {
    .id = "fill",
    .title = N_ ("A cache receives the response to a fetch"),
    .lines = QUO_RULES (
      RULE_LATE,
      RULE_KEEP,
      QUO_INDENT (RULE_LEASE_VOID),
      QUO_INDENT (RULE_SEEN_FULL),
      QUO_INDENT (RULE_OLD_FILL),
      QUO_INDENT (RULE_UNCACHEABLE),
      QUO_INDENT (RULE_MAKE_ROOM),
      QUO_INDENT (RULE_STORE),
      QUO_INDENT (RULE_START_TTL),
      RULE_OVERTAKEN,
      RULE_RELEASE),
    .operands = { { "key", QUO_OPERAND_NAME, NULL, "message.key" },
                  { "value", QUO_OPERAND_NAME } },
  },
  [LISTING_FETCH_TIMEOUT] = {
    .id = "fetch-timeout",
    .title = N_ ("A cache's fetch timer fires"),
    .lines = QUO_RULES (
      RULE_ANSWERED,
      RULE_TIMED_OUT,
      RULE_HAS_ENTRY,
      QUO_INDENT (RULE_IF_ERROR),
      RULE_FAIL),
  },
  [LISTING_EXPIRY] = {
    .id = "expiry",
    .title = N_ ("A cache's expiry timer fires"),
    .lines = QUO_RULES (
      RULE_REPLACED,
      RULE_EARLY,
      RULE_EXPIRE),
  },
  [LISTING_EVICT] = {
    .id = "evict",
    .title = N_ ("The application evicts from a cache"),
    .lines = QUO_RULES (
      RULE_NOT_CACHE,
      RULE_EVICT_KEY,
      RULE_EVICT_ALL),
    .operands = { { "key", QUO_OPERAND_NAME } },
  },
  [LISTING_RESTART] = {
    .id = "restart",
    .title = N_ ("A node restarts"),
    .lines = QUO_RULES (
      RULE_START_EMPTY,
      RULE_RELOAD,
      RULE_RENUMBER),
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_OLD_UPDATE,
    .fault = FAULT_APPLY_OUT_OF_ORDER,
    .name = N_ ("Compare versions"),
    .says = N_ ("{node} accepts {key} = {value}, version {version}, after version {newest}: with "
                "“Compare versions”, it would not store that value"),
    .example = "best-effort-out-of-order",
  },
  {
    .rule = RULE_OLD_FILL,
    .fault = FAULT_APPLY_OUT_OF_ORDER,
    .name = N_ ("Compare versions"),
    .says = N_ ("{node} accepts {key} = {value}, version {version}, after version {newest}: with "
                "“Compare versions”, it would not store that value"),
  },
  {
    .rule = RULE_LEASE_VOID,
    .fault = FAULT_IGNORE_LEASE,
    .name = N_ ("Check the lease"),
    .says = N_ ("{node} tries to cache {key} = {value} although its lease was invalidated: with "
                "“Check the lease”, it would store nothing"),
  },
  {
    .rule = RULE_FRESH,
    .fault = FAULT_SLIDING_TTL,
    .name = N_ ("Keep the expiry time"),
    .says = N_ ("{node} returns {key} = {value} and resets the entry's age: with “Keep the expiry "
                "time”, a read would not change the age"),
    .line = N_ ("reset the entry's age to zero"),
    .is_added = TRUE,
    .example = "best-effort-sliding-ttl",
  },
  {
    .rule = RULE_START_TTL,
    .fault = FAULT_WRITER_CLOCK,
    .name = N_ ("Use the cache's clock"),
    .says = N_ ("{node} counts the age of {key} = {value} from {from}'s timestamp: with “Use the "
                "cache's clock”, a difference between their clocks would not affect the expiry"),
    .line = N_ ("if it has a TTL: count its age from the writer's timestamp"),
  },
  {
    .rule = RULE_UNCACHEABLE,
    .fault = FAULT_NEGATIVE_FOR_EVER,
    .name = N_ ("Limit negative caching"),
    .says = N_ ("{node} caches the absence of {key} without a TTL: with “Limit negative caching”, "
                "such an entry would expire or not be stored"),
    .line = N_ ("if the origin lacks the key: give its entry no TTL"),
  },
  {
    .rule = RULE_REVALIDATE,
    .fault = FAULT_SILENT_STALE,
    .name = N_ ("Mark stale responses"),
    .says = N_ ("{node} treats the expired {key} = {value} as fresh: with “Mark stale responses”, "
                "it would mark that value as stale or not serve it"),
    .line = N_ ("return it as if it were fresh, and refresh it; stop"),
  },
  {
    .rule = RULE_IF_ERROR,
    .fault = FAULT_SILENT_STALE,
    .name = N_ ("Mark stale responses"),
    .says = N_ ("{node} treats the expired {key} = {value} as fresh: with “Mark stale responses”, "
                "it would mark that value as stale or not serve it"),
    .line = N_ ("do not mark an expired value as stale"),
    .is_added = TRUE,
  },
  {
    .rule = RULE_FAIL,
    .fault = FAULT_CACHE_ERROR,
    .name = N_ ("Never cache errors"),
    .says = N_ ("{node} caches the error 504 as the value of {key}: with “Never cache errors”, a "
                "fetch that times out would store nothing"),
    .line = N_ ("cache the error, and return it as the value"),
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_cache_algorithm
  = { quo_cache_rules,    N_RULES,
      listings,           bugs,
      1 << FIELD_FETCHES, .mechanisms = quo_best_effort_mechanisms };
