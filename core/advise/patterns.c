/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The patterns of the spectrum, and the models that their runs are judged by. */

#include "advise/spectrum.h"

#include "base/gettext.h"

const QuoModel quo_spectrum_models[QUO_SPECTRUM_N_MODELS] = {
  QUO_MODEL_LINEARIZABLE, QUO_MODEL_SEQUENTIAL, QUO_MODEL_CAUSAL,
  QUO_MODEL_MONOTONIC_READS, QUO_MODEL_READ_YOUR_WRITES, QUO_MODEL_EVENTUAL
};

static const QuoPatternSpec patterns[] = {
  [QUO_PATTERN_STRONG] = {
    "strong", N_("Strong"), N_("Raft"), N_("latest value"),
    N_("Every read returns the most recent completed write. Replicas may lag, provided that no "
       "client can observe the lag."),
    { N_("Linearizable: each operation takes effect at a single instant"),
      N_("A completed write is immediately visible to all reads"),
      N_("Transactions also need atomicity across multiple writes") },
    { N_("High"), N_("Low"), N_("Low") },
    N_("Financial systems, transactions"),
    QUO_MODEL_BIT (QUO_MODEL_LINEARIZABLE) | QUO_MODEL_BIT (QUO_MODEL_EVENTUAL) },
  [QUO_PATTERN_SEQUENTIAL] = {
    "sequential", N_("Sequential"), N_("Primary-backup"), N_("total order"),
    N_("All clients observe all writes in the same order, though not necessarily at the same "
       "time."),
    { N_("A single sequencer orders all writes"),
      N_("A nearby replica serves reads, which may be stale"),
      N_("Sessions are sticky: each client reads from one replica") },
    { N_("Medium"), N_("Medium"), N_("Medium") },
    N_("Databases with ordered writes"),
    QUO_MODEL_BIT (QUO_MODEL_SEQUENTIAL) | QUO_MODEL_BIT (QUO_MODEL_EVENTUAL) },
  [QUO_PATTERN_CAUSAL] = {
    "causal", N_("Causal"), N_("COPS"), N_("causal order"),
    N_("All clients observe causally related writes in order. Concurrent writes may be observed "
       "in any order."),
    { N_("Each write carries its causal dependencies"),
      N_("Replicas buffer out-of-order updates, so clients do not wait"),
      N_("Sessions are sticky: each client stays in one region") },
    { N_("Medium"), N_("High"), N_("High") },
    N_("Social media, collaborative editing"),
    QUO_MODEL_BIT (QUO_MODEL_CAUSAL) | QUO_MODEL_BIT (QUO_MODEL_EVENTUAL) },
  [QUO_PATTERN_EVENTUAL] = {
    "eventual", N_("Eventual"), N_("Gossip"), N_("convergence"),
    N_("Once writes stop, all replicas converge to the same value. Until then, reads can be "
       "stale and non-monotonic."),
    { N_("Highly available: every live node responds"),
      N_("Both sides of a partition stay available"),
      N_("Replicas diverge temporarily, and conflicts must be resolved") },
    { N_("Low"), N_("High"), N_("High") },
    N_("DNS, CDNs, feeds"),
    QUO_MODEL_BIT (QUO_MODEL_EVENTUAL) },
  [QUO_PATTERN_QUORUM] = {
    "quorum-one", N_("R = W = 1"), N_("Quorum store"), N_("convergence"),
    N_("An eventually consistent quorum store in which each read and each write waits for only "
       "one replica."),
    { N_("A request can use a larger quorum for fresher data at higher latency"),
      N_("Stays available during a partition wherever a replica is reachable") },
    { N_("Low"), N_("High"), N_("High") },
    N_("Product catalogues, sessions, sensor readings"),
    QUO_MODEL_BIT (QUO_MODEL_EVENTUAL) },
  [QUO_PATTERN_WEAK] = {
    "weak", N_("Weak"), N_("Best effort"), N_("no guarantee"),
    N_("Each write is sent once. A replica that misses a write stays stale until the next one."),
    { N_("No retries, anti-entropy or repair"),
      N_("Suits values that are overwritten frequently") },
    { N_("Very low"), N_("Very high"), N_("Very high") },
    N_("Games, live metrics") },
};

G_STATIC_ASSERT (G_N_ELEMENTS (patterns) == QUO_N_PATTERNS);

/**
 * quo_pattern_spec:
 * @pattern: a pattern
 *
 * Returns: (transfer none): what is said of it
 */
const QuoPatternSpec *
quo_pattern_spec (QuoPattern pattern)
{
  g_return_val_if_fail ((guint) pattern < QUO_N_PATTERNS, NULL);

  return &patterns[pattern];
}

/**
 * quo_pattern_guarantees:
 * @pattern: a pattern
 * @model: a model
 *
 * Returns: whether the pattern's protocol rules out violations of @model
 */
gboolean
quo_pattern_guarantees (QuoPattern pattern,
                        QuoModel   model)
{
  for (QuoModel own = 0; own < QUO_N_MODELS; own++)
    if ((quo_pattern_spec (pattern)->models & QUO_MODEL_BIT (own)) != 0
        && (own == model || quo_model_implies (own, model)))
      return TRUE;

  return FALSE;
}
