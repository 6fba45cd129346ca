/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The patterns of the spectrum, and the models that their runs are judged by. */

#include "advise/spectrum.h"

#include <glib/gi18n-lib.h>

const QuoModel quo_spectrum_models[QUO_SPECTRUM_N_MODELS] = {
  QUO_MODEL_LINEARIZABLE, QUO_MODEL_SEQUENTIAL, QUO_MODEL_CAUSAL,
  QUO_MODEL_MONOTONIC_READS, QUO_MODEL_READ_YOUR_WRITES, QUO_MODEL_EVENTUAL
};

static const QuoPatternSpec patterns[] = {
  [QUO_PATTERN_STRONG] = {
    "strong", N_("Strong"), N_("the newest value"),
    N_("Any read returns the most recent write that had ended. Replicas may lag behind "
       "each other, as long as no client can see it."),
    { N_("Linearizable: each operation takes effect at one moment"),
      N_("Nothing to wait for: what was written is what is read next"),
      N_("Transactions need more: that several changes appear as one") },
    { N_("High"), N_("Low"), N_("Low") },
    N_("Financial systems, transactions") },
  [QUO_PATTERN_SEQUENTIAL] = {
    "sequential", N_("Sequential"), N_("one order for all"),
    N_("Everybody sees all writes in one order, some of them later than others do."),
    { N_("One place gives each write its number"),
      N_("Reads are answered nearby, and may be old") },
    { N_("Medium"), N_("Medium"), N_("Medium") },
    N_("Databases with an order of writes") },
  [QUO_PATTERN_CAUSAL] = {
    "causal", N_("Causal"), N_("cause before effect"),
    N_("What depends on something is seen after it, by everybody. The rest may come in "
       "any order."),
    { N_("A write carries what it depends on"),
      N_("What comes too early is kept back; nobody waits") },
    { N_("Medium"), N_("High"), N_("High") },
    N_("Social media, editing together") },
  [QUO_PATTERN_EVENTUAL] = {
    "eventual", N_("Eventual"), N_("agree in the end"),
    N_("When nobody writes any more, all replicas come to the same value. Until then an "
       "answer can be old, and the next one older."),
    { N_("Highly available: each node that is up answers"),
      N_("Goes on while the network is cut, on both sides"),
      N_("Copies differ for a while, and conflicts have to be settled") },
    { N_("Low"), N_("High"), N_("High") },
    N_("Name service, content delivery, feeds") },
  [QUO_PATTERN_QUORUM] = {
    "quorum-one", N_("Quorum, one"), N_("agree in the end"),
    N_("Eventual as well: a quorum store of which a read asks one replica, and a write "
       "waits for one."),
    { N_("Each request may ask for more replicas, and is fresher and slower then"),
      N_("Goes on while the network is cut, wherever a replica is left") },
    { N_("Low"), N_("High"), N_("High") },
    N_("Product catalogues, sessions, sensor readings") },
  [QUO_PATTERN_WEAK] = {
    "weak", N_("Weak"), N_("no promise"),
    N_("A write is sent once. A replica that misses it stays behind until the next."),
    { N_("Nothing is repeated, compared or repaired"),
      N_("Good for what is soon replaced by the next value") },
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
