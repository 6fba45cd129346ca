/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of best effort report. */

#include "protocol/best-effort/cache-private.h"

#include "base/gettext.h"

/* clang-format off */
#define FRESHNESS N_ ("RFC 9111, section 4.2")
#define LEASES    N_ ("Nishtala et al. 2013, section 3.2.1")

const QuoRuleSpec quo_cache_rules[N_RULES] = {
  [RULE_HAS_ENTRY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have an entry for the key:"),
    .otherwise = N_ ("{node} has no entry for {key}"),
    .clause = "miss",
  },
  [RULE_FRESH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* its TTL has not expired: return its value; stop"),
    .operands = { { "age", QUO_OPERAND_TIME, N_ ("age") },
                  { "limit", QUO_OPERAND_TIME, N_ ("TTL") } },
    .says = N_ ("{node} returns {key} = {value} without asking the origin: its entry's age is "
                "{age}, and the TTL is {limit}"),
    .source = FRESHNESS,
    .then = QUO_THEN_STOP,
    .names = "current_age, freshness_lifetime",
  },
  [RULE_NO_TTL] = {
    .parent = RULE_FRESH,
    .says = N_ ("{node} returns {key} = {value} without asking the origin: its entry has no TTL, "
                "so it never expires"),
  },
  [RULE_EXPIRED] = {
    .parent = RULE_HAS_ENTRY,
    .says = N_ ("the entry is too old to serve, at {age} against a limit of {limit}"),
    .clause = "miss",
  },
  [RULE_REVALIDATE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* stale-while-revalidate allows its age: return it as stale, and refresh it; "
                "stop"),
    .operands = { { "age", QUO_OPERAND_TIME, N_ ("age") },
                  { "limit", QUO_OPERAND_TIME, N_ ("limit") } },
    .says = N_ ("{node} returns {key} = {value}, marked as stale: its entry has expired, but its "
                "age is {age}, and stale-while-revalidate allows {limit} in all"),
    .source = N_ ("RFC 5861, section 3"),
    .then = QUO_THEN_STOP,
  },
  [RULE_READ_WAITS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* this read is already waiting: stop"),
    .says = N_ ("{node} ignores the repeated read: it is already fetching {key} for it"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
  },
  [RULE_READS_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too many reads are waiting: reply that I am busy; stop"),
    .operands = { { "waiting", QUO_OPERAND_INT, N_ ("waiting") },
                  { "cap", QUO_OPERAND_INT, N_ ("limit") } },
    .says = N_ ("{node} refuses the read: {waiting} reads are waiting, and the limit is {cap}"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
  },
  [RULE_JOIN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a fetch of the key has a valid lease: wait for that fetch; stop"),
    .says = N_ ("{node} lets the read wait for an earlier fetch: that fetch holds the lease on "
                "{key}"),
    .needs = "leases=true",
    .source = LEASES,
    .then = QUO_THEN_STOP,
  },
  [RULE_FETCHES_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too many fetches are pending: reply that I am busy; stop"),
    .says = N_ ("{node} refuses the read: it has reached its limit of pending fetches"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
  },
  [RULE_FETCH] = {
    .line = N_ ("fetch the key from the origin, and let the read wait"),
    .operands = { { "origin", QUO_OPERAND_NODE, N_ ("origin") } },
    .says = N_ ("{node} fetches {key} from {origin}: {miss}"),
  },
  [RULE_READ_OWN] = {
    .line = N_ ("return my own value, without asking another node"),
    .says = N_ ("{node} returns {key} = {value}: a node that accepts writes answers from its own "
                "data"),
  },
  [RULE_REDIRECT] = {
    .line = N_ ("redirect the client to the origin"),
    .operands = { { "origin", QUO_OPERAND_NODE, N_ ("origin") } },
    .says = N_ ("{node} redirects {from} to {origin}: a cache accepts no writes"),
  },
  [RULE_REPEATED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I accepted this write or a later one of this client: do not apply it; stop"),
    .says = N_ ("{node} does not apply the request: it has already accepted this write or a later "
                "one from {from}"),
    .then = QUO_THEN_STOP,
  },
  [RULE_CONFIRM_AGAIN] = {
    .parent = RULE_APPLY,
    .also = N_ ("it repeats its confirmation"),
  },
  [RULE_WRITES_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too many writes are waiting: reply that I am busy; stop"),
    .operands = { { "waiting", QUO_OPERAND_INT, N_ ("waiting") },
                  { "cap", QUO_OPERAND_INT, N_ ("limit") } },
    .says = N_ ("{node} refuses the write: {waiting} writes are waiting for its disk, and the "
                "limit is {cap}"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
  },
  [RULE_KEYS_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no room for another key: fail; stop"),
    .says = N_ ("{node} refuses to write {key}: it has reached its limit of keys"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
  },
  [RULE_NUMBER] = {
    .line = N_ ("give the write my next version number"),
    .operands = { { "version", QUO_OPERAND_INT, N_ ("version"), "sequence" } },
  },
  [RULE_SAVE] = {
    .line = N_ ("*wait* until the value is on disk"),
    .says = N_ ("{node} saves {key} = {value} as version {version}: the origin confirms a write "
                "only when it is on disk"),
    .waits_for = 1 << WRITE_VALUE,
  },
  [RULE_APPLY] = {
    .line = N_ ("store the value, and confirm the write"),
  },
  [RULE_SILENT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* propagation is off: stop"),
    .says = N_ ("{node} confirms {key} = {value} and tells no other node: propagation is off"),
    .then = QUO_THEN_STOP,
  },
  [RULE_PUSH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I propagate values: send the value once to every other node"),
    .says = N_ ("{node} confirms {key} = {value} and sends it once to every other node: it has "
                "stored version {version}, and waits for no acknowledgement"),
  },
  [RULE_INVALIDATE] = {
    .line = N_ ("*else* send an invalidation once to every other node"),
    .says = N_ ("{node} confirms {key} = {value} and sends one invalidation to every cache: it "
                "has stored version {version}, and waits for no acknowledgement"),
    .is_else = TRUE,
  },
  [RULE_NOT_ORIGIN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not the origin: stop"),
    .says = N_ ("{node} ignores the fetch: it is not the origin"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
  },
  [RULE_FOUND] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the key has a value: send it with its version"),
    .says = N_ ("{node} sends {key} = {value} to {from}: that is its current value"),
  },
  [RULE_NOT_FOUND] = {
    .line = N_ ("*else* reply that the key is absent"),
    .says = N_ ("{node} tells {from} that {key} is absent: it has no value for that key"),
    .is_else = TRUE,
  },
  [RULE_LATE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the fetch is no longer pending: stop"),
    .says = N_ ("{node} ignores the response: its fetch of {key} is no longer pending"),
    .then = QUO_THEN_STOP,
  },
  [RULE_KEEP] = {
    .line = N_ ("try to cache the response:"),
  },
  [RULE_LEASE_VOID] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the fetch had a lease that was invalidated: store nothing"),
    .says = N_ ("{node} does not cache {key} = {value}: its lease was invalidated during the "
                "fetch, so the value may be stale"),
    .then = QUO_THEN_LEAVE,
    .source = LEASES,
  },
  [RULE_SEEN_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I cannot track another key: store nothing"),
    .says = N_ ("{node} does not store {key} = {value}: it has reached its limit of tracked keys"),
    .then = QUO_THEN_LEAVE,
    .is_rare = TRUE,
  },
  [RULE_OLD_UPDATE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I accepted this version or a later one from this writer: stop"),
    .operands = { { "version", QUO_OPERAND_INT, "{from}", "message.sequence" },
                  { "newest", QUO_OPERAND_INT, "{node}" } },
    .says = N_ ("{node} ignores {key} = {value}: this is version {version}, and it has already "
                "accepted version {newest} from {from}"),
    .needs = "order=newest",
    .then = QUO_THEN_STOP,
  },
  [RULE_OLD_FILL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I accepted a later version: store nothing"),
    .operands = { { "version", QUO_OPERAND_INT, "{from}", "message.sequence" },
                  { "newest", QUO_OPERAND_INT, "{node}" } },
    .says = N_ ("{node} does not cache {key} = {value}: this is version {version}, and it has "
                "already accepted version {newest}"),
    .needs = "order=newest",
    .then = QUO_THEN_LEAVE,
  },
  [RULE_UNCACHEABLE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the origin lacks the key and negative caching is off: only drop my entry"),
    .says = N_ ("{node} keeps no entry for {key}: {from} reports that the key is absent, and "
                "negative caching is off"),
    .then = QUO_THEN_LEAVE,
    .needs = "writers=origin",
    .source = N_ ("RFC 2308, section 5"),
  },
  [RULE_MAKE_ROOM] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*while* my cache is full: evict the entry that was filled first"),
    .operands = { { "evicted", QUO_OPERAND_NAME, N_ ("key") } },
    .also = N_ ("it evicts {evicted} to make room"),
    .is_rare = TRUE,
  },
  [RULE_STORE] = {
    .line = N_ ("store the value"),
    .says = N_ ("{node} stores {key} = {value}: {order}"),
  },
  [RULE_BY_VERSION] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_STORE,
    .says = N_ ("this is version {version}, and the latest that it had accepted from {from} is "
                "version {newest}"),
    .otherwise = N_ ("it remembers no other value of {key} from {from}"),
    .clause = "order",
  },
  [RULE_BY_ARRIVAL] = {
    .parent = RULE_STORE,
    .says = N_ ("the last value to arrive wins, whatever its version"),
    .clause = "order",
  },
  [RULE_START_TTL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it has a TTL: count its age on my own clock"),
    .operands = { { "left", QUO_OPERAND_TIME, N_ ("time left") } },
    .also = N_ ("the entry expires in {left}"),
    .needs = "writers=origin",
    .source = FRESHNESS,
  },
  [RULE_OVERTAKEN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my entry is newer than the response: use its value instead"),
  },
  [RULE_RELEASE] = {
    .line = N_ ("answer the reads that wait for this fetch"),
    .operands = { { "result", QUO_OPERAND_NAME, N_ ("value") } },
  },
  [RULE_RELEASED] = {
    .parent = RULE_RELEASE,
    .also = N_ ("each waiting read returns {result}"),
  },
  [RULE_DROP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have an entry for the key: drop it"),
    .says = N_ ("{node} drops its entry for {key}: {from} reports a write to that key"),
    .otherwise = N_ ("{node} drops nothing: it has no entry for {key}"),
  },
  [RULE_VOID_LEASE] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* pending fetch of the key: invalidate its lease"),
    .operands = { { "fetch", QUO_OPERAND_INT, N_ ("fetch") } },
    .also = N_ ("it invalidates the lease of its pending fetch, so that response must not be "
                "cached"),
    .needs = "leases=true",
    .source = LEASES,
  },
  [RULE_ANSWERED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the fetch is no longer pending: stop"),
    .says = N_ ("{node} ignores the timer: that fetch is no longer pending"),
    .then = QUO_THEN_STOP,
  },
  [RULE_TIMED_OUT] = {
    .line = N_ ("abandon the fetch"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") },
                  { "value", QUO_OPERAND_NAME, NULL, "store[key].value" } },
  },
  [RULE_IF_ERROR] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is unexpired, or stale-if-error allows its age: return its value; stop"),
    .operands = { { "age", QUO_OPERAND_TIME, N_ ("age") },
                  { "limit", QUO_OPERAND_TIME, N_ ("limit") } },
    .says = N_ ("{node} answers any waiting reads with {key} = {value}, marked as stale: the "
                "fetch timed out, the entry's age is {age}, and stale-if-error allows {limit} in "
                "all"),
    .source = N_ ("RFC 5861, section 4"),
    .then = QUO_THEN_STOP,
  },
  [RULE_REFILLED] = {
    .parent = RULE_IF_ERROR,
    .says = N_ ("{node} answers any waiting reads with {key} = {value}: the fetch timed out, but "
                "it now has an unexpired entry"),
  },
  [RULE_FAIL] = {
    .line = N_ ("fail the reads that wait for this fetch"),
    .says = N_ ("{node} fails any reads that wait for this fetch: the origin did not respond in "
                "time, and {miss}"),
  },
  [RULE_REPLACED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the entry was replaced or dropped, or has no TTL now: stop"),
    .says = N_ ("{node} ignores the timer: the entry for which it was set is gone or no longer "
                "expires"),
    .then = QUO_THEN_STOP,
  },
  [RULE_EARLY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* its TTL has not expired on my clock: set the timer again"),
    .operands = { { "age", QUO_OPERAND_TIME, N_ ("age") },
                  { "limit", QUO_OPERAND_TIME, N_ ("TTL") },
                  { "key", QUO_OPERAND_NAME } },
    .says = N_ ("{node} keeps {key} unexpired: on its clock, the entry's age is {age}, and the "
                "TTL is {limit}"),
    .otherwise = N_ ("{node} lets {key} expire: the entry's age is {age}, and the TTL is {limit}"),
    .source = FRESHNESS,
  },
  [RULE_EXPIRE] = {
    .line = N_ ("*else* keep it as an expired entry"),
    .is_else = TRUE,
  },
  [RULE_NOT_CACHE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not a cache: stop"),
    .says = N_ ("{node} evicts nothing: it is not a cache"),
    .then = QUO_THEN_STOP,
  },
  [RULE_EVICT_KEY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a key is given: drop its entry, and invalidate its leases"),
    .says = N_ ("{node} evicts {key}: the application asks for it"),
    .otherwise = N_ ("{node} evicts all keys: the application asks for it"),
  },
  [RULE_EVICT_ALL] = {
    .line = N_ ("*else* do so for every key"),
    .is_else = TRUE,
  },
  [RULE_NOT_CACHED] = {
    .parent = RULE_EVICT_KEY,
    .says = N_ ("{node} evicts nothing: it has no matching entry or lease"),
  },
  [RULE_START_EMPTY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am a cache: start without entries; stop"),
    .says = N_ ("{node} restarts empty: a cache keeps nothing on disk"),
    .then = QUO_THEN_STOP,
  },
  [RULE_RELOAD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am the origin: load the values on my disk"),
    .says = N_ ("{node} reloads whatever is on its disk: the origin saves each write before "
                "confirming it"),
    .otherwise = N_ ("{node} restarts empty: a peer saves no writes, and no other node resends "
                     "them"),
  },
  [RULE_RENUMBER] = {
    .line = N_ ("continue my version numbers from my clock, or from my disk if that is higher"),
    .operands = { { "version", QUO_OPERAND_INT, N_ ("version") } },
  },
};
/* clang-format on */
