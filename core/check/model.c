/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/model.h"

#include "base/gettext.h"

#include <string.h>

#define OPERATIONS   QUO_SCOPE_OPERATIONS
#define TRANSACTIONS QUO_SCOPE_TRANSACTIONS
#define NONE         QUO_AVAILABILITY_NONE
#define STICKY       QUO_AVAILABILITY_STICKY
#define TOTAL        QUO_AVAILABILITY_TOTAL

static const QuoModelSpec specs[] = {
  [QUO_MODEL_LINEARIZABLE] = {
    "linearizable", N_("Linearizable"),
    N_("Every operation takes effect atomically between its invocation and its response."),
    OPERATIONS, NONE, 4,
    { QUO_MODEL_SEQUENTIAL, QUO_MODEL_BOUNDED_TIME, QUO_MODEL_BOUNDED_VERSIONS,
      QUO_MODEL_EVENTUAL },
    "Herlihy and Wing 1990" },
  [QUO_MODEL_SEQUENTIAL] = {
    "sequential", N_("Sequential"),
    N_("All results are consistent with a single total order of operations that preserves each "
       "client's program order."),
    OPERATIONS, NONE, 2,
    { QUO_MODEL_CAUSAL_MEMORY, QUO_MODEL_CAUSAL_CONVERGENCE },
    "Lamport 1979" },
  [QUO_MODEL_CAUSAL_MEMORY] = {
    "causal-memory", N_("Causal memory (CM)"),
    N_("For each client, some causal order of all writes explains that client's reads. Different "
       "clients may observe concurrent writes in different orders."),
    OPERATIONS, STICKY, 2, { QUO_MODEL_CAUSAL, QUO_MODEL_PRAM },
    "Ahamad and others 1995" },
  [QUO_MODEL_CAUSAL_CONVERGENCE] = {
    "causal-convergence", N_("Causal convergence (CCv)"),
    N_("Writes are observed in causal order, and all clients agree on the order of concurrent "
       "writes."),
    OPERATIONS, STICKY, 1, { QUO_MODEL_CAUSAL },
    "Bouajjani and others 2017" },
  [QUO_MODEL_CAUSAL] = {
    "causal", N_("Causal (CC)"),
    N_("A client that observes a write also observes every write that causally precedes it."),
    OPERATIONS, STICKY, 4,
    { QUO_MODEL_READ_YOUR_WRITES, QUO_MODEL_MONOTONIC_READS,
      QUO_MODEL_MONOTONIC_WRITES, QUO_MODEL_WRITES_FOLLOW_READS },
    "Bouajjani and others 2017" },
  [QUO_MODEL_PRAM] = {
    "pram", N_("PRAM (FIFO)"),
    N_("All clients observe the writes of any one client in the order in which they were issued."),
    OPERATIONS, STICKY, 3,
    { QUO_MODEL_READ_YOUR_WRITES, QUO_MODEL_MONOTONIC_READS,
      QUO_MODEL_MONOTONIC_WRITES },
    "Lipton and Sandberg 1988" },
  [QUO_MODEL_READ_YOUR_WRITES] = {
    "read-your-writes", N_("Read your writes"),
    N_("A client never reads a value older than its own latest write."),
    OPERATIONS, STICKY, 0, { 0 }, "Terry and others 1994" },
  [QUO_MODEL_MONOTONIC_READS] = {
    "monotonic-reads", N_("Monotonic reads"),
    N_("A client never reads a value older than one it has already read."),
    OPERATIONS, TOTAL, 0, { 0 }, "Terry and others 1994" },
  [QUO_MODEL_MONOTONIC_WRITES] = {
    "monotonic-writes", N_("Monotonic writes"),
    N_("A client that observes a write also observes all earlier writes by the same writer."),
    OPERATIONS, TOTAL, 0, { 0 }, "Terry and others 1994" },
  [QUO_MODEL_WRITES_FOLLOW_READS] = {
    "writes-follow-reads", N_("Writes follow reads"),
    N_("A client that observes a write also observes the writes that the writer had previously "
       "read."),
    OPERATIONS, TOTAL, 0, { 0 }, "Terry and others 1994" },
  [QUO_MODEL_BOUNDED_TIME] = {
    "bounded-staleness", N_("Bounded staleness (time)"),
    N_("No read returns a value that has been stale for longer than the time bound."),
    OPERATIONS, NONE, 0, { 0 }, "Golab and others 2011" },
  [QUO_MODEL_BOUNDED_VERSIONS] = {
    "bounded-versions", N_("Bounded staleness (versions)"),
    N_("No read lags the latest write by more than the allowed number of versions."),
    OPERATIONS, NONE, 0, { 0 }, "Aiyer and others 2005" },
  [QUO_MODEL_EVENTUAL] = {
    "eventual", N_("Eventual"),
    N_("Once writes stop, all reads of a key eventually return the same value. That value is the "
       "result of applying the writes in some order."),
    OPERATIONS, TOTAL, 0, { 0 }, "Vogels 2009" },
  [QUO_MODEL_STRICT_SERIALIZABLE] = {
    "strict-serializable", N_("Strict serializable"),
    N_("Every transaction takes effect atomically between its start and its completion."),
    TRANSACTIONS, NONE, 2,
    { QUO_MODEL_SESSION_SERIALIZABLE, QUO_MODEL_LINEARIZABLE }, "Papadimitriou 1979" },
  [QUO_MODEL_SERIALIZABLE] = {
    "serializable", N_("Serializable"),
    N_("The results are equivalent to some serial execution of the transactions."),
    TRANSACTIONS, NONE, 2,
    { QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_REPEATABLE_READ },
    "Adya 1999, PL-3" },
  [QUO_MODEL_SNAPSHOT_ISOLATION] = {
    "snapshot-isolation", N_("Snapshot isolation"),
    N_("Each transaction reads from a consistent snapshot, and two concurrent transactions "
       "cannot both commit a write to the same key."),
    TRANSACTIONS, NONE, 1, { QUO_MODEL_READ_ATOMIC },
    "Berenson and others 1995" },
  [QUO_MODEL_REPEATABLE_READ] = {
    "repeatable-read", N_("Repeatable read"),
    N_("Values that a transaction has read by key do not change until the transaction ends."),
    TRANSACTIONS, NONE, 1, { QUO_MODEL_READ_ATOMIC }, "Adya 1999, PL-2.99" },
  [QUO_MODEL_READ_ATOMIC] = {
    "read-atomic", N_("Read atomic"),
    N_("A transaction observes either all or none of another transaction's writes."),
    TRANSACTIONS, TOTAL, 1, { QUO_MODEL_READ_COMMITTED },
    "Bailis and others 2014" },
  [QUO_MODEL_READ_COMMITTED] = {
    "read-committed", N_("Read committed"),
    N_("Transactions never read aborted, uncommitted or intermediate values."),
    TRANSACTIONS, TOTAL, 1, { QUO_MODEL_READ_UNCOMMITTED }, "Adya 1999, PL-2" },
  [QUO_MODEL_READ_UNCOMMITTED] = {
    "read-uncommitted", N_("Read uncommitted"),
    N_("The writes of committed transactions are applied in the same order on every key."),
    TRANSACTIONS, TOTAL, 0, { 0 }, "Adya 1999, PL-1" },
  [QUO_MODEL_SESSION_SERIALIZABLE] = {
    "strong-session-serializable", N_("Strong session serializable"),
    N_("The results are equivalent to a serial execution that preserves the order of each "
       "client's transactions."),
    TRANSACTIONS, NONE, 2, { QUO_MODEL_SERIALIZABLE, QUO_MODEL_SESSION_SNAPSHOT_ISOLATION },
    "Daudjee and Salem 2004" },
  [QUO_MODEL_SESSION_SNAPSHOT_ISOLATION] = {
    "strong-session-snapshot-isolation", N_("Strong session SI"),
    N_("Snapshot isolation in which each snapshot includes the client's earlier transactions."),
    TRANSACTIONS, NONE, 2, { QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_SESSION_READ_COMMITTED },
    "Daudjee and Salem 2006" },
  [QUO_MODEL_SESSION_READ_COMMITTED] = {
    "strong-session-read-committed", N_("Strong session RC"),
    N_("Read committed, with a session guarantee: a transaction never depends, even indirectly, on "
       "the writes of a later transaction by the same client."),
    TRANSACTIONS, TOTAL, 2, { QUO_MODEL_READ_COMMITTED, QUO_MODEL_SESSION_READ_UNCOMMITTED },
    "Elle, strong session PL-2" },
  [QUO_MODEL_SESSION_READ_UNCOMMITTED] = {
    "strong-session-read-uncommitted", N_("Strong session RU"),
    N_("Read uncommitted, with a session guarantee: writes are ordered consistently with the order "
       "of each client's transactions."),
    TRANSACTIONS, TOTAL, 1, { QUO_MODEL_READ_UNCOMMITTED }, "Elle, strong session PL-1" },
};

/* The name that textbooks give PRAM, and Elle's other names for the same levels. */
static const struct
{
  const char *name;
  QuoModel    model;
} aliases[] = {
  { "fifo", QUO_MODEL_PRAM },
  { "strong-serializable", QUO_MODEL_STRICT_SERIALIZABLE },
  { "PL-SS", QUO_MODEL_STRICT_SERIALIZABLE },
  { "conflict-serializable", QUO_MODEL_SERIALIZABLE },
  { "PL-3", QUO_MODEL_SERIALIZABLE },
  { "PL-SI", QUO_MODEL_SNAPSHOT_ISOLATION },
  { "PL-2.99", QUO_MODEL_REPEATABLE_READ },
  { "PL-2", QUO_MODEL_READ_COMMITTED },
  { "PL-1", QUO_MODEL_READ_UNCOMMITTED },
  { "strong-session-PL-2", QUO_MODEL_SESSION_READ_COMMITTED },
  { "strong-session-PL-1", QUO_MODEL_SESSION_READ_UNCOMMITTED },
};

/* The rest of elle.consistency-model/all-models, with the nearest checked levels in its graph. */
static const struct
{
  const char *names[2];
  QuoModel    stronger;
  QuoModel    weaker; /* QUO_N_MODELS: none */
} unchecked[] = {
  { { "strong-snapshot-isolation" },
    QUO_MODEL_STRICT_SERIALIZABLE, QUO_MODEL_SESSION_SNAPSHOT_ISOLATION },
  { { "strong-read-committed", "strong-PL-2" },
    QUO_MODEL_STRICT_SERIALIZABLE, QUO_MODEL_SESSION_READ_COMMITTED },
  { { "strong-read-uncommitted", "strong-PL-1" },
    QUO_MODEL_STRICT_SERIALIZABLE, QUO_MODEL_SESSION_READ_UNCOMMITTED },
  { { "session-serializable" }, QUO_MODEL_STRICT_SERIALIZABLE, QUO_N_MODELS },
  { { "1SR" }, QUO_MODEL_STRICT_SERIALIZABLE, QUO_N_MODELS },
  { { "view-serializable" }, QUO_MODEL_SERIALIZABLE, QUO_N_MODELS },
  { { "update-serializable", "PL-3U" }, QUO_MODEL_SERIALIZABLE, QUO_MODEL_READ_COMMITTED },
  { { "forward-consistent-view", "PL-FCV" },
    QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_COMMITTED },
  { { "consistent-view", "PL-2+" }, QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_COMMITTED },
  { { "monotonic-view", "PL-2L" }, QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_COMMITTED },
  { { "monotonic-snapshot-read", "PL-MSR" },
    QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_COMMITTED },
  { { "parallel-snapshot-isolation" }, QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_ATOMIC },
  { { "prefix" }, QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_ATOMIC },
  { { "causal-cerone" }, QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_ATOMIC },
  { { "update-atomic" }, QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_READ_ATOMIC },
  { { "cursor-stability", "PL-CS" }, QUO_MODEL_REPEATABLE_READ, QUO_MODEL_READ_COMMITTED },
  { { "monotonic-atomic-view" }, QUO_MODEL_READ_ATOMIC, QUO_MODEL_READ_COMMITTED },
};

G_STATIC_ASSERT (G_N_ELEMENTS (specs) == QUO_N_MODELS);

/**
 * quo_model_spec:
 * @model: a model
 *
 * Returns: (transfer none): what is known of it
 */
const QuoModelSpec *
quo_model_spec (QuoModel model)
{
  g_return_val_if_fail ((guint) model < QUO_N_MODELS, NULL);

  return &specs[model];
}

/**
 * quo_model_find:
 * @id: (nullable): a model's id or another name for it, optionally written as a keyword
 *
 * Returns: the #QuoModel, or -1 when there is none of that name
 */
int
quo_model_find (const char *id)
{
  if (id == NULL)
    return -1;
  if (id[0] == ':')
    id++;
  for (int i = 0; i < QUO_N_MODELS; i++)
    if (g_ascii_strcasecmp (specs[i].id, id) == 0)
      return i;
  for (guint i = 0; i < G_N_ELEMENTS (aliases); i++)
    if (g_ascii_strcasecmp (aliases[i].name, id) == 0)
      return (int) aliases[i].model;

  return -1;
}

/**
 * quo_model_explain_refusal:
 * @id: a name that quo_model_find() does not know
 *
 * Returns: (transfer full) (nullable): a message if @id is one of Elle's other levels
 */
char *
quo_model_explain_refusal (const char *id)
{
  id += id[0] == ':';
  for (guint i = 0; i < G_N_ELEMENTS (unchecked); i++)
    for (guint k = 0; k < 2 && unchecked[i].names[k] != NULL; k++)
      {
        if (g_ascii_strcasecmp (unchecked[i].names[k], id) != 0)
          continue;
        if (unchecked[i].weaker == QUO_N_MODELS)
          return g_strdup_printf (_("Elle's level “%s” is not supported; the nearest stronger "
                                    "level is “%s”"), id, specs[unchecked[i].stronger].id);
        return g_strdup_printf (_("Elle's level “%s” is not supported; the nearest stronger level "
                                  "is “%s”, and the nearest weaker level is “%s”"),
                                id, specs[unchecked[i].stronger].id, specs[unchecked[i].weaker].id);
      }

  return NULL;
}

/**
 * quo_model_implies:
 * @model: a model
 * @other: another one, or the same
 *
 * Returns: whether every history that keeps @model keeps @other; a model implies
 *   itself
 */
gboolean
quo_model_implies (QuoModel model,
                   QuoModel other)
{
  const QuoModelSpec *spec = quo_model_spec (model);

  if (model == other)
    return TRUE;

  for (guint i = 0; i < spec->n_implied; i++)
    if (quo_model_implies (spec->implied[i], other))
      return TRUE;

  return FALSE;
}
