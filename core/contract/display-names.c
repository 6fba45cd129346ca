/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/display-names.h"

#include "base/gettext.h"

#include <stdlib.h>
#include <string.h>

/* A label must suit every declaration that uses its identifier. Catalogs translate the
 * identifier, so the labels are not marked. */
static const QuoDisplayName names[] = {
  { "accepted-in", "accepted ballot" },
  { "acknowledged-kept", "acknowledged entries kept" },
  { "answer-before-sync", "respond before sync" },
  { "answer-early", "confirm dependency early" },
  { "answer-timeout", "response timeout" },
  { "answered", "probe acknowledged" },
  { "answers", "responses" },
  { "ask-interval", "query interval" },
  { "asked-at", "requested at" },
  { "at-once", "immediately" },
  { "back-off", "backoff" },
  { "back-up", "log backtracking" },
  { "blocked-for", "blocking time" },
  { "certificate-life", "tombstone lifetime" },
  { "clock-as-is", "raw clock timestamps" },
  { "clock-counts-deliveries", "vector clock matches deliveries" },
  { "commit-forward", "monotonic commit index" },
  { "confirm-final", "declared failure is final" },
  { "confirms", "declares failed" },
  { "deltas-overtake", "merge deltas out of order" },
  { "dep-checks", "dependency checks" },
  { "doubting", "suspecting" },
  { "drop-certificate-early", "drop tombstone early" },
  { "drop-when-one-has", "discard before stable" },
  { "drops-certificate", "drops tombstone" },
  { "epoch-forward", "monotonic epoch" },
  { "equal-stamps", "equal timestamps" },
  { "erdos-renyi", "Erdős–Rényi" },
  { "fail-over", "failover" },
  { "fail-over-loss", "failover loss" },
  { "fail-over-time", "failover time" },
  { "fail-over-timeout", "failover timeout" },
  { "false-confirms", "false failure declarations" },
  { "fifo", "FIFO" },
  { "fifo-delivery", "FIFO delivery" },
  { "first-confirm", "time to declare failure" },
  { "forget-issued", "forget version counter" },
  { "free-is-prepared", "missing vote counts as YES" },
  { "handed-over", "handed off" },
  { "heard", "last comparison" },
  { "hybrid-maximum-forgotten", "hybrid clock not merged" },
  { "ignore-number", "ignore sequence number" },
  { "in-step", "synchronized" },
  { "keep-order", "FIFO channels" },
  { "knows", "informed" },
  { "lasts", "duration" },
  { "leads-on", "remains leader" },
  { "life", "generation" },
  { "look-at", "highlight" },
  { "maximum-forgotten", "Lamport clock not merged" },
  { "measure", "metric" },
  { "merge-forgotten", "vector clock not merged" },
  { "mistake-time", "false suspicion duration" },
  { "negative-for-ever", "negative entries never expire" },
  { "new-life", "new generation" },
  { "newer-is-enough", "accept any newer version" },
  { "newer-is-taken", "newer version adopted" },
  { "no-invention", "only written values" },
  { "no-op", "no-op entry" },
  { "no-voter", "node voting NO" },
  { "nothing-invented", "only written values" },
  { "own-keys-comparison", "skip missing clock entries" },
  { "p-fresh", "fraction of fresh reads" },
  { "pre-vote", "pre-vote" },
  { "questions", "election messages" },
  { "raise-another", "raise peer's incarnation" },
  { "read-without-round", "read without heartbeat round" },
  { "refusals", "rejection rate" },
  { "rest-time", "idle time" },
  { "silence-is-refusal", "timeout counts as rejection" },
  { "stale-answers", "stale responses" },
  { "stamp", "timestamp" },
  { "stamp-entries", "timestamp entries" },
  { "stamp-own-count", "timestamp omits dependencies" },
  { "stamps-rise", "increasing timestamps" },
  { "story", "narration" },
  { "t-average", "mean delivery time" },
  { "t-last", "last delivery time" },
  { "take-over", "takeover" },
  { "take-over-timeout", "takeover timeout" },
  { "term-forward", "monotonic term" },
  { "term-from-arrival", "lease starts on arrival" },
  { "think", "think time" },
  { "tokens-rise", "increasing tokens" },
  { "tombstone-life", "tombstone lifetime" },
  { "tried", "last ballot started" },
  { "tries", "attempts" },
  { "turnover", "leadership turnover" },
  { "upto", "up to" },
  { "useful-resets", "useful contact resets count" },
  { "versions-rise", "monotonic versions" },
  { "visible-kept", "visible writes are durable" },
  { "wasted", "unnecessary contacts" },
  { "within-10", "within 10 versions" },
  { "within-2", "within 2 versions" },
  { "within-3", "within 3 versions" },
  { "within-5", "within 5 versions" },
};

/**
 * quo_display_names:
 *
 * Returns: (transfer none) (array length=ret_n): the English labels, sorted by identifier
 */
const QuoDisplayName *
quo_display_names (gsize *ret_n)
{
  *ret_n = G_N_ELEMENTS (names);
  return names;
}

static int
compare_id (const void *id, const void *name)
{
  return strcmp (id, ((const QuoDisplayName *) name)->id);
}

/**
 * quo_display_name:
 * @id: an identifier that a protocol or the scenario format declares
 *
 * Use quo_declared_name() instead where the user may need to type the identifier.
 *
 * Returns: (transfer none): the translation of @id, or else its English label, or else the
 *   pointer @id itself
 */
const char *
quo_display_name (const char *id)
{
  g_return_val_if_fail (id != NULL, NULL);

  const char *translation = g_dpgettext2 (GETTEXT_PACKAGE, "name", id);
  if (!g_str_equal (translation, id))
    return translation;

  const QuoDisplayName *name = bsearch (id, names, G_N_ELEMENTS (names), sizeof *names, compare_id);
  return name != NULL ? name->label : id;
}

/* Returns: (transfer none): the name of an invariant in words, for the mark of a violation */
const char *
quo_invariant_name (const char *id)
{
  /* These identifiers say too little as words, or also name something else. They are sorted. */
  static const QuoDisplayName invariants[] = {
    { "comparison", "correct clock comparison" },
    { "counter-is-sum", "counter equals the sum" },
    { "leader-append-only", "leader only appends" },
    { "learned-is-chosen", "learn only chosen values" },
    { "locks", "locks held while in doubt" },
    { "negative-expires", "negative entries expire" },
    { "read-committed", "read only committed values" },
    { "read-latest", "read the latest commit" },
    { "reset", "heartbeat ends suspicion" },
    { "siblings", "siblings kept" },
    { "snapshot", "consistent snapshot" },
    { "unique-ids", "unique IDs" },
    { "well-formed", "valid messages" },
    { "within-ttl", "serve only within the TTL" },
  };
  const char *label = quo_display_name (id);

  if (label != id)
    return label;

  const QuoDisplayName *name
    = bsearch (id, invariants, G_N_ELEMENTS (invariants), sizeof *invariants, compare_id);
  g_autofree char *words = g_strdelimit (g_strdup (id), "-", ' ');

  return name != NULL ? name->label : g_intern_string (words);
}

/* Returns the translated name for an id that a protocol declares, such as a role, a field or a
 * timer. Without a translation, the name is the id. Files and commands accept only the id. */
const char *
quo_declared_name (const char *id)
{
  g_return_val_if_fail (id != NULL, NULL);

  return g_dpgettext2 (GETTEXT_PACKAGE, "name", id);
}
