/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/exercised.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/map.h"
#include "contract/exercise.h"
#include "contract/meaning.h"
#include "history/data-type.h"
#include "run/run-private.h"
#include "run/service.h"
#include "sim/node/caps.h"
#include "trace/scan.h"

/* What the clients did. A pair is two operations of one client, in that order. */
typedef enum
{
  DID_WRITE = 1 << 0,
  DID_READ = 1 << 1,
  DID_READ_WRITTEN_KEY = 1 << 2,
  DID_WRITE_THEN_READ = 1 << 3, /* of one key */
  DID_READ_THEN_READ = 1 << 4,
  DID_WRITE_THEN_WRITE = 1 << 5,
  DID_READ_THEN_WRITE = 1 << 6,
  DID_GROUP = 1 << 7, /* an increment, a compare-and-set, or a transaction of several operations */
} Did;

typedef struct
{
  QuoMap by_key; /* Did */
  QuoMap by_client;
  QuoMap by_both;
  gint64 all;
} Tally;

static gint64
add_bits (QuoMap *map, gint64 key, gint64 bits)
{
  gint64 before = quo_map_get (map, key);

  quo_map_set (map, key, before | bits);

  return before;
}

static void
add_access (Tally *self, guint32 client, QuoValue key, gboolean is_read)
{
  gint64 did = is_read ? DID_READ : DID_WRITE;
  gint64 by_client = add_bits (&self->by_client, client, did);
  gint64 by_both = add_bits (&self->by_both, quo_map_pair (client, key), did);

  self->all |= did;
  if ((add_bits (&self->by_key, key, did) & (is_read ? DID_WRITE : DID_READ)) != 0)
    self->all |= DID_READ_WRITTEN_KEY;
  if (is_read && (by_both & DID_WRITE) != 0)
    self->all |= DID_WRITE_THEN_READ;
  if ((by_client & DID_READ) != 0)
    self->all |= is_read ? DID_READ_THEN_READ : DID_READ_THEN_WRITE;
  if (!is_read && (by_client & DID_WRITE) != 0)
    self->all |= DID_WRITE_THEN_WRITE;
}

/* Whether a model could have been violated if the unsuccessful operation @i of the script had
 * succeeded. That includes a mismatch or a conflict, for which a node has examined the data.
 * @run: (nullable): the run of the history */
static gboolean
tests_model (QuoRun *run, const QuoOperations *o, guint32 i)
{
  QuoTraceCall call;

  if (run == NULL || !quo_trace_read_call (quo_run_trace (run), o->call_event[i], &call)
      || call.action == QUO_NO_EVENT)
    return FALSE;
  if (quo_run_classify_call (run, &call) == QUO_CALL_SERVED)
    return call.kind == QUO_OP_CAS || call.kind == QUO_OP_TRANSACTION;

  return quo_run_is_withheld (run, call.call);
}

static gint64
tally_history (QuoHistory *history, QuoRun *run)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);
  Tally tally = { 0 };

  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_ok = o->outcome[i] == QUO_OUTCOME_OK;
      gboolean counts = is_ok || tests_model (run, o, i);

      if (o->n_parts[i] > 1 || o->kind[i] == QUO_OPERATION_INCREMENT
          || o->kind[i] == QUO_OPERATION_CAS)
        tally.all |= DID_GROUP;
      /* A failed write counts, because no read may return it. */
      for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
        if (parts->kind[k] != QUO_OPERATION_READ
            || (is_ok ? parts->result[k] != QUO_VALUE_UNKNOWN : counts))
          add_access (&tally, o->process[i], parts->key[k], parts->kind[k] == QUO_OPERATION_READ);
      if (o->kind[i] == QUO_OPERATION_TRANSACTION)
        continue;

      if (counts
          && (quo_operation_is (o->kind[i], QUO_HAS_RESULT | QUO_IS_CONDITIONAL)
              || quo_data_type_is_queue (quo_history_type (history, o->key[i]))))
        add_access (&tally, o->process[i], o->key[i], TRUE);
      if (o->kind[i] != QUO_OPERATION_READ)
        add_access (&tally, o->process[i], o->key[i], FALSE);
    }
  quo_map_clear (&tally.by_key);
  quo_map_clear (&tally.by_client);
  quo_map_clear (&tally.by_both);

  return tally.all;
}

static const char *
explain_missing (gint64 did, QuoModel model)
{
  static const struct
  {
    QuoModel model; /* QUO_N_MODELS: any */
    Did did;
    const char *text;
  } needs[] = {
    { QUO_N_MODELS, DID_WRITE, N_ ("no client wrote anything") },
    { QUO_N_MODELS, DID_READ_WRITTEN_KEY, N_ ("no read of a written key succeeded") },
    { QUO_MODEL_READ_YOUR_WRITES, DID_WRITE_THEN_READ,
      N_ ("no client successfully read a key after writing it") },
    { QUO_MODEL_MONOTONIC_READS, DID_READ_THEN_READ,
      N_ ("no client had more than one successful read") },
    { QUO_MODEL_MONOTONIC_WRITES, DID_WRITE_THEN_WRITE, N_ ("no client wrote more than once") },
    { QUO_MODEL_WRITES_FOLLOW_READS, DID_READ_THEN_WRITE,
      N_ ("no client wrote after a successful read") },
  };

  for (guint i = 0; i < G_N_ELEMENTS (needs); i++)
    if ((needs[i].model == QUO_N_MODELS || needs[i].model == model) && (did & needs[i].did) == 0)
      return _ (needs[i].text);

  return NULL;
}

/**
 * quo_history_explain_unexercised:
 * @history: what the clients saw
 * @model: a model that holds for it
 *
 * Returns: (transfer none) (nullable): a translated clause that names the operations without
 *   which the model is not tested; %NULL if the history has them
 */
const char *
quo_history_explain_unexercised (QuoHistory *history, QuoModel model)
{
  return explain_missing (tally_history (history, NULL), model);
}

/* Whether @verdict rests on what clients read, rather than on what the replicas store. */
gboolean
quo_verdict_needs_reads (const QuoVerdict *verdict)
{
  quo_each_pointer (const QuoAssumption, assumption, verdict->assumptions)
    if (g_str_equal (assumption->id, "replica-states"))
      return FALSE;

  return TRUE;
}

/* Whether any read began late enough after a write to exceed @bound. */
static gboolean
spans_bound (QuoRun *run, QuoTime bound)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  QuoTime first_write = QUO_TIME_NEVER;

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] != QUO_OPERATION_READ)
      first_write = MIN (first_write, o->called_at[i]);
    else if (first_write != QUO_TIME_NEVER && o->called_at[i] - first_write >= bound
             && (o->outcome[i] == QUO_OUTCOME_OK || tests_model (run, o, i)))
      return TRUE;

  return FALSE;
}

/* Whether the client had successful reads, and each of them followed a redirect. */
static gboolean
is_always_redirected (QuoTrace *trace, guint participant)
{
  gboolean is_read = FALSE;
  gboolean is_redirected = FALSE;
  gboolean has_read = FALSE;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      QuoEvent event;

      if (quo_trace_node (trace, i) != participant)
        continue;
      quo_trace_read (trace, kind == QUO_EVENT_DELIVER ? quo_trace_cause (trace, i) : i, &event);
      if (kind == QUO_EVENT_INVOKE)
        {
          is_read = event.what == QUO_OP_READ;
          is_redirected = FALSE;
        }
      else if (kind == QUO_EVENT_DELIVER)
        is_redirected |= event.values[0] == QUO_STATUS_REDIRECT;
      else if (kind == QUO_EVENT_RETURN && is_read && event.what == QUO_STATUS_OK)
        {
          if (!is_redirected)
            return FALSE;
          has_read = TRUE;
        }
    }

  return has_read;
}

/**
 * quo_run_explain_unused_route:
 * @self: a run of a scenario
 * @client: index of a client
 *
 * A scenario that sets the option “reads” asks for its redirects, so they are not reported.
 *
 * Returns: (transfer none) (nullable): a translated clause if the nodes of the client's “read-from”
 *   redirected all of its reads
 */
const char *
quo_run_explain_unused_route (QuoRun *self, guint client)
{
  const QuoDeclaration *declaration = &self->scenario->protocol->declaration;
  const GArray *route = quo_sim_get_config (self->sim)->clients[client].read_route;

  if (route == NULL || quo_declaration_find_option (declaration, "reads") < 0
      || quo_json_get (quo_json_get (self->scenario->root, "options"), "reads") != NULL)
    return NULL;
  quo_each (const QuoSelector, selector, route)
    if (selector->kind == QUO_SELECT_ROLE ? declaration->roles[selector->index].is_leading
                                          : selector->kind != QUO_SELECT_NODE)
      return NULL;

  return is_always_redirected (quo_run_trace (self), self->scenario->n_nodes + client)
           ? _ ("the nodes in “read-from” redirected every read; the option “reads” selects "
                "which nodes serve reads")
           : NULL;
}

static const char *
explain_model (QuoRun *self, const QuoVerdict *verdict)
{
  gint64 did = tally_history (quo_run_history (self), self);
  const char *reason = explain_missing (did, verdict->model);

  /* Single operations can violate an isolation level, but they do not test isolation. */
  if (reason == NULL && quo_model_spec (verdict->model)->scope == QUO_SCOPE_TRANSACTIONS
      && (did & DID_GROUP) == 0)
    return _ ("no transaction has more than one operation; use “increment” to test a read and a "
              "write as one transaction");
  if (reason == NULL && verdict->model == QUO_MODEL_BOUNDED_TIME
      && !spans_bound (self, verdict->within))
    return _ ("no read began late enough after a write to exceed the bound");
  for (guint i = 0; reason == NULL && i < quo_sim_get_config (self->sim)->n_clients; i++)
    reason = quo_run_explain_unused_route (self, i);

  return reason;
}

/**
 * quo_run_explain_unexercised:
 * @self: a run
 * @nth: an expectation, in the scenario's order
 *
 * Returns: (transfer none) (nullable): why it was not exercised, translated; %NULL if it was, or
 *   if it is skipped, cut short, or expects a violation
 */
const char *
quo_run_explain_unexercised (QuoRun *self, guint nth)
{
  const QuoExpectation *expectation = quo_scenario_expectation (self->scenario, nth);
  const QuoOutcome *outcome = &g_array_index (self->outcomes, QuoOutcome, nth);

  if (outcome->is_skipped || outcome->is_cut_short || !expectation->is_held)
    return NULL;
  if (expectation->kind == QUO_EXPECT_INVARIANT
      && !quo_sim_is_exercised (self->sim, (guint) expectation->what))
    return _ ("the run gave it nothing to check");
  if (outcome->check != NULL && outcome->check->kind == QUO_VERDICT_HOLDS
      && quo_verdict_needs_reads (outcome->check))
    return explain_model (self, outcome->check);

  return NULL;
}

/**
 * quo_run_is_unexercised:
 * @self: a run
 * @nth: an expectation, in the scenario's order
 *
 * Returns: whether quo_run_explain_unexercised() has a reason
 */
gboolean
quo_run_is_unexercised (QuoRun *self, guint nth)
{
  return quo_run_explain_unexercised (self, nth) != NULL;
}

static gboolean
is_written (QuoHistory *history, QuoValue key)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->key[i] == key && o->kind[i] != QUO_OPERATION_READ && o->n_parts[i] == 0)
      return TRUE;
  for (guint32 i = 0; i < parts->n; i++)
    if (parts->key[i] == key && parts->kind[i] != QUO_OPERATION_READ)
      return TRUE;

  return FALSE;
}

/* Returns the QuoTestedBy of one read or update. */
static guint
classify_access (QuoHistory *history, gboolean is_read, QuoValue key)
{
  if (!is_read)
    return QUO_TESTED_BY_UPDATE;

  return QUO_TESTED_BY_READ | (is_written (history, key) ? QUO_TESTED_BY_READ_OF_WRITE : 0);
}

/* Whether a node withheld an operation of one of the QuoTestedBy @kinds. */
static gboolean
has_withheld (QuoRun *run, guint kinds)
{
  QuoHistory *history = quo_run_history (run);
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);
  guint found = 0;

  for (guint32 i = 0; i < o->n && (found & kinds) == 0; i++)
    {
      QuoTraceCall call;

      if (!quo_run_is_withheld (run, o->call_event[i]))
        continue;
      quo_trace_read_call (quo_run_trace (run), o->call_event[i], &call);
      if (call.kind == QUO_OP_REMOVE)
        found |= QUO_TESTED_BY_REMOVAL;
      if (call.kind == QUO_OP_TRANSACTION)
        found |= QUO_TESTED_BY_TRANSACTION;
      if (o->n_parts[i] == 0)
        found |= classify_access (history, call.kind == QUO_OP_READ, o->key[i]);
      for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
        found |= classify_access (history, parts->kind[k] == QUO_OPERATION_READ, parts->key[k]);
    }

  return (found & kinds) != 0;
}

/**
 * quo_run_has_withheld_read:
 * @self: a run of a scenario
 *
 * Returns: whether quo_run_is_withheld() holds for a read, or for a transaction that has one
 */
gboolean
quo_run_has_withheld_read (QuoRun *self)
{
  return has_withheld (self, QUO_TESTED_BY_READ);
}

/**
 * quo_run_has_evidence:
 * @self: a run
 * @nth: an expectation, in the scenario's order
 *
 * An operation that a node withheld counts as if it had been served. For a model, the operation
 * itself tells what it exercises. For an invariant, the protocol declares that.
 *
 * Returns: whether the run tested the expectation
 */
gboolean
quo_run_has_evidence (QuoRun *self, guint nth)
{
  if (!quo_run_is_unexercised (self, nth))
    return !g_array_index (self->outcomes, QuoOutcome, nth).is_skipped;

  const QuoExpectation *expectation = quo_scenario_expectation (self->scenario, nth);
  const QuoSemantics *semantics = quo_semantics_of (&self->scenario->protocol->declaration);

  if (expectation->kind != QUO_EXPECT_INVARIANT || expectation->what >= QUO_SCOPES_MAX)
    return FALSE;

  return quo_invariant_applies (quo_sim_get_config (self->sim), (guint) expectation->what)
         && has_withheld (self, semantics->tested_by[expectation->what]);
}

/**
 * quo_run_unexercised_invariants:
 * @self: a run
 *
 * Returns: (transfer full): the ids of the invariants that the options enable and that nothing
 *   exercised, whether or not an expectation names them
 */
GStrv
quo_run_unexercised_invariants (QuoRun *self)
{
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();
  const QuoInvariantSpec *specs
    = self->scenario != NULL ? self->scenario->protocol->declaration.invariants : NULL;

  for (guint i = 0; specs != NULL && specs[i].id != NULL; i++)
    if (quo_invariant_applies (quo_sim_get_config (self->sim), i)
        && !quo_sim_is_exercised (self->sim, i))
      g_strv_builder_add (ids, specs[i].id);

  return g_strv_builder_end (ids);
}
