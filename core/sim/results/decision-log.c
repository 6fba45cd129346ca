/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/results/decision-log.h"

#include "contract/conditions.h"
#include "sim/results/step-bounds.h"
#include "sim/sim-private.h"

/* QUO_LOG_OF () relies on these. */
G_STATIC_ASSERT (offsetof (QuoNode, sim) == 0);
G_STATIC_ASSERT (offsetof (QuoSim, decisions) == 0);

struct _QuoDecisionLog
{
  QuoSim *sim;
  guint32 kept_from;
  GPtrArray *kept;     /* QuoExecution, by step */
  GHashTable *waiting; /* QuoWriteKey -> QuoExecution, also from before @kept_from */

  QuoExecution *current; /* or NULL */
  guint32 step;
  guint32 n_events; /* of the simulation, at the latest report */
  guint64 n_items;

  gconstpointer options;
  QuoMap conditions; /* the address of a rule's needs -> 1 + whether it holds under @options */
};

static void
clear_execution (gpointer data)
{
  QuoExecution *self = data;

  g_array_unref (self->decisions);
  g_ptr_array_unref (self->texts);
  quo_sim_config_unref (self->config);
}

static void
release_execution (gpointer data)
{
  g_atomic_rc_box_release_full (data, clear_execution);
}

/* Returns whether the options of the execution meet @needs, which may be NULL. */
gboolean
quo_execution_meets (const QuoExecution *self, const char *needs)
{
  const QuoSimConfig unscripted = {
    .declaration = self->config->declaration,
    .names = self->config->names,
    .options = self->options,
  };

  return needs == NULL || quo_condition_holds (&unscripted, needs);
}

/* Returns the declared operands of @rule, or of the listing if it is 0. */
const QuoOperandSpec *
quo_execution_operands (const QuoExecution *self, guint rule)
{
  return rule != 0 ? self->algorithm->rules[rule].operands : self->listing->operands;
}

static guint
hash_write (gconstpointer data)
{
  const QuoWriteKey *key = data;

  return (guint) quo_mix64 (quo_mix64 (QUO_PAIR (key->node, key->cause)) + (guint64) key->id);
}

static gboolean
is_same_write (gconstpointer one, gconstpointer other)
{
  const QuoWriteKey *a = one, *b = other;

  return a->node == b->node && a->write == b->write && a->cause == b->cause && a->id == b->id;
}

/* Records the decisions of @sim, which must not have started, and must outlive the log. */
QuoDecisionLog *
quo_decision_log_new (QuoSim *sim)
{
  g_return_val_if_fail (sim->decisions == NULL && sim->n_started == 0, NULL);

  QuoDecisionLog *self = g_new0 (QuoDecisionLog, 1);

  self->sim = sim;
  self->kept = g_ptr_array_new_with_free_func (release_execution);
  self->waiting = g_hash_table_new_full (hash_write, is_same_write, g_free, release_execution);
  sim->decisions = self;
  return self;
}

void
quo_decision_log_free (QuoDecisionLog *self)
{
  self->sim->decisions = NULL;
  g_clear_pointer (&self->current, release_execution);
  g_ptr_array_unref (self->kept);
  g_hash_table_unref (self->waiting);
  quo_map_clear (&self->conditions);
  g_free (self);
}

static guint
count_before (const QuoDecisionLog *self, guint32 event)
{
  guint low = 0, high = self->kept->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;
      const QuoExecution *execution = self->kept->pdata[middle];

      if (execution->step < event)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* Discards the steps that begin before @event, including those that are yet to be simulated. */
void
quo_decision_log_keep_from (QuoDecisionLog *self, guint32 event)
{
  g_return_if_fail (event >= self->kept_from);

  guint n_before = count_before (self, event);

  self->kept_from = event;
  if (n_before > 0)
    g_ptr_array_remove_range (self->kept, 0, n_before);
}

/* Returns a new array with each QuoExecution of the step that begins at the event @step. */
GPtrArray *
quo_decision_log_find (QuoDecisionLog *self, guint32 step)
{
  GPtrArray *found = g_ptr_array_new_with_free_func (release_execution);
  guint end = count_before (self, step + 1);

  for (guint i = count_before (self, step); i < end; i++)
    g_ptr_array_add (found, g_atomic_rc_box_acquire (self->kept->pdata[i]));
  return found;
}

/* Ends the current execution if its step is over. This spares the engine a call for each step. */
static void
catch_up (QuoDecisionLog *self)
{
  guint32 step = self->step;

  for (; self->n_events < quo_trace_length (self->sim->trace); self->n_events++)
    if (!quo_sim_continues_step (self->sim, self->n_events))
      self->step = self->n_events;
  if (self->step != step || self->n_items != self->sim->n_items)
    g_clear_pointer (&self->current, release_execution);
  self->n_items = self->sim->n_items;
}

/* Takes over the arrays of @execution. */
static void
start_execution (QuoDecisionLog *self, QuoExecution *execution)
{
  g_clear_pointer (&self->current, release_execution);
  self->current = g_atomic_rc_box_dup (sizeof *execution, execution);
  self->current->config = quo_sim_config_ref (self->sim->config);
  self->current->step = self->step;
  if (self->step >= self->kept_from)
    g_ptr_array_add (self->kept, g_atomic_rc_box_acquire (self->current));
}

/* Implements QUO_BEGIN (). @algorithm is NULL for that of the protocol. */
void
quo_decision_log_begin (QuoDecisionLog *self, const QuoAlgorithm *algorithm, guint listing)
{
  if (algorithm == NULL)
    algorithm = quo_algorithm_of (self->sim->declaration);
  /* A protocol without listings may share code with one that has them. */
  if (algorithm == NULL)
    return;
  catch_up (self);

  QuoExecution execution = {
    .algorithm = algorithm,
    .listing = &algorithm->listings[listing],
    .options = self->sim->options,
    .origin = self->step,
    .decisions = g_array_sized_new (FALSE, FALSE, sizeof (QuoDecision), 8),
    .texts = g_ptr_array_new_with_free_func (g_free),
  };

  start_execution (self, &execution);
}

static gboolean
is_selected (QuoDecisionLog *self, guint rule)
{
  const char *needs = self->current->algorithm->rules[rule].needs;
  gint64 key = (gintptr) needs;

  if (needs == NULL)
    return TRUE;
  if (self->options != self->current->options)
    quo_map_clear (&self->conditions);
  self->options = self->current->options;
  if (quo_map_get (&self->conditions, key) == 0)
    quo_map_set (&self->conditions, key, 1 + quo_execution_meets (self->current, needs));
  return quo_map_get (&self->conditions, key) > 1;
}

static gboolean
is_listed (QuoDecisionLog *self, guint rule)
{
  if (self->current == NULL)
    return FALSE;
  if (rule == 0)
    return TRUE;

  const QuoAlgorithm *algorithm = self->current->algorithm;

  return quo_algorithm_position (algorithm, self->current->listing, rule) >= 0
         && is_selected (self, rule) && is_selected (self, algorithm->rules[rule].parent);
}

static void
append (QuoDecisionLog *self, QuoDecision decision, const gint64 *operands, gsize n_operands)
{
  g_assert (n_operands <= QUO_OPERANDS_MAX && self->n_events > 0);

  decision.event = self->n_events - 1;
  decision.n_operands = (guint) n_operands;
  for (gsize i = 0; i < n_operands; i++)
    decision.operands[i] = operands[i];
  if (self->step >= self->kept_from)
    {
      QuoChangeReader changes;

      quo_trace_changes (self->sim->trace, decision.event, &changes);
      decision.change_bytes = (guint32) (changes.end - changes.next);
    }
  g_array_append_val (self->current->decisions, decision);
}

/* Implements QUO_TEST (), QUO_CHECK () and QUO_DID (). */
void
quo_decision_log_add (QuoDecisionLog *self,
                      guint rule,
                      gboolean answer,
                      const char *comparison,
                      const gint64 *operands,
                      gsize n_operands)
{
  catch_up (self);
  if (is_listed (self, rule))
    append (self, (QuoDecision){ rule, answer, .comparison = comparison }, operands, n_operands);
}

/* Implements QUO_BUG (). */
void
quo_decision_log_add_bug (QuoDecisionLog *self,
                          guint rule,
                          guint fault,
                          const gint64 *operands,
                          gsize n_operands)
{
  catch_up (self);
  if (!is_listed (self, rule))
    return;

  const QuoBugSpec *bug = quo_algorithm_find_bug (self->current->algorithm, rule, fault);

  g_assert (bug != NULL);
  append (self, (QuoDecision){ rule, .bug = bug }, operands, n_operands);
}

/* Takes ownership of @text, and returns the operand that stands for it. */
gint64
quo_decision_log_take_text (QuoDecisionLog *self, char *text)
{
  catch_up (self);
  if (self->current == NULL)
    {
      g_free (text);
      return 0;
    }
  g_ptr_array_add (self->current->texts, text);
  return self->current->texts->len - 1;
}

/* Remembers that the current execution has begun a disk write. */
void
quo_decision_log_suspend (QuoDecisionLog *self, const QuoWriteKey *key)
{
  catch_up (self);
  if (self->current != NULL)
    g_hash_table_insert (self->waiting, g_memdup2 (key, sizeof *key),
                         g_atomic_rc_box_acquire (self->current));
}

/* Returns the rule at which @execution waits for @write, or 0. */
static guint
find_wait (const QuoExecution *execution, guint write)
{
  for (guint i = execution->decisions->len; i-- > execution->n_earlier;)
    {
      const QuoDecision *decision = quo_execution_decision (execution, i);
      guint32 writes = execution->algorithm->rules[decision->rule].waits_for;

      if (decision->answer && !decision->is_resumption && (writes >> write & 1))
        return decision->rule;
    }
  return 0;
}

static void
continue_execution (QuoDecisionLog *self, QuoExecution *waiting)
{
  if (waiting->step == self->step)
    {
      self->current = g_atomic_rc_box_acquire (waiting);
      return;
    }

  QuoExecution later = *waiting;

  later.decisions = g_array_copy (waiting->decisions);
  later.n_earlier = waiting->decisions->len;
  later.texts = g_ptr_array_ref (waiting->texts);
  start_execution (self, &later);
}

/* Continues the listing that waits for a disk write, if one does. */
void
quo_decision_log_resume (QuoDecisionLog *self, const QuoWriteKey *key)
{
  QuoExecution *waiting = g_hash_table_lookup (self->waiting, key);
  guint rule = waiting != NULL ? find_wait (waiting, key->write) : 0;

  catch_up (self);
  g_clear_pointer (&self->current, release_execution);
  if (rule != 0)
    {
      continue_execution (self, waiting);
      append (self, (QuoDecision){ rule, TRUE, .is_resumption = TRUE }, NULL, 0);
    }
  g_hash_table_remove (self->waiting, key);
}
