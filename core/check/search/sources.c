/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The quick searches need to know the write that each read returned: its source. So each write gets
 * a value of its own, and a read with several possible sources is left out until one is chosen for
 * it. A violation that remains without those reads is forced, whatever they returned.
 */

#include "check/search/sources.h"

#include "base/each.h"
#include "check/search/forced-order.h"

/* Operations to examine in all, while choosing sources. A fraction of a second. */
#define N_EXAMINED_MAX 100000

/* The search for a forced violation gets this part of the budget. */
#define FORCED_DIVISOR 4

typedef struct
{
  QuoHistory *history;
  const QuoOperations *o;
  QuoSearch search;
  const QuoCheckOptions *options;
  QuoBudget budget;
  guint64 n_examined;
  gint64 *pairs;          /* by operation: its key and value */
  GHashTable *candidates; /* a pair to a GArray of its writes and QUO_SOURCE_INITIAL */
  guint32 *sources;       /* by read; QUO_SOURCE_UNKNOWN leaves it out */
  gboolean has_repeats;
  QuoNames *names;
  QuoValue *values; /* by write, and then one that is never written */
} SourceChooser;

static const QuoSearch usual_searches[QUO_N_MODELS] = {
  [QUO_MODEL_SEQUENTIAL] = quo_search_sequential,
  [QUO_MODEL_CAUSAL_MEMORY] = quo_search_causal_memory,
  [QUO_MODEL_CAUSAL_CONVERGENCE] = quo_search_causal_convergence,
  [QUO_MODEL_CAUSAL] = quo_search_causal,
  [QUO_MODEL_PRAM] = quo_search_pram,
};

/* In older versions of GLib, g_int64_hash() would ignore the key. */
static guint
hash_pair (gconstpointer data)
{
  guint64 pair = *(const guint64 *) data;

  return quo_pair_hash ((guint32) (pair >> 32), (guint32) pair);
}

static gboolean
is_read (const SourceChooser *self, guint32 i)
{
  return self->o->kind[i] == QUO_OPERATION_READ;
}

static GArray *
candidates_of (const SourceChooser *self, guint32 i)
{
  return g_hash_table_lookup (self->candidates, &self->pairs[i]);
}

static void
list_candidates (SourceChooser *self)
{
  for (guint32 i = 0; i < self->o->n; i++)
    {
      QuoValue value = is_read (self, i) ? self->o->result[i] : self->o->argument[i];

      self->pairs[i] = (gint64) ((guint64) self->o->key[i] << 32 | value);

      GArray *candidates = candidates_of (self, i);

      if (candidates == NULL)
        {
          candidates = g_array_new (FALSE, FALSE, sizeof (guint32));
          g_hash_table_insert (self->candidates, &self->pairs[i], candidates);
          if (value == quo_history_initial (self->history, self->o->key[i]))
            g_array_append_vals (candidates, &(guint32){ QUO_SOURCE_INITIAL }, 1);
        }
      if (!is_read (self, i))
        g_array_append_val (candidates, i);
      self->has_repeats |= candidates->len > 1;
    }
}

static void
chooser_init (SourceChooser *self,
              QuoHistory *history,
              QuoModel model,
              const QuoCheckOptions *options)
{
  const QuoOperations *o = quo_history_operations (history);

  *self = (SourceChooser){
    .history = history,
    .o = o,
    .search = usual_searches[model],
    .options = options,
    .pairs = g_new (gint64, o->n),
    .candidates
    = g_hash_table_new_full (hash_pair, g_int64_equal, NULL, (GDestroyNotify) g_array_unref),
    .sources = g_new (guint32, o->n),
    .names = quo_names_new (),
    .values = g_new (QuoValue, o->n + 1),
  };
  list_candidates (self);
  for (guint32 i = 0; i < o->n; i++)
    {
      const GArray *candidates = candidates_of (self, i);

      self->sources[i] = candidates->len > 1    ? QUO_SOURCE_UNKNOWN
                         : candidates->len == 1 ? g_array_index (candidates, guint32, 0)
                                                : o->n;
    }
  for (guint32 i = 0; i <= o->n && self->has_repeats; i++)
    {
      g_autofree char *text = g_strdup_printf ("%u", i);

      self->values[i] = quo_names_intern (self->names, text);
    }
}

static void
chooser_clear (SourceChooser *self)
{
  g_hash_table_unref (self->candidates);
  g_free (self->pairs);
  g_free (self->sources);
  quo_names_unref (self->names);
  g_free (self->values);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SourceChooser, chooser_clear)

static QuoValue
result_of (const SourceChooser *self, guint32 i)
{
  if (!is_read (self, i) || self->sources[i] == QUO_SOURCE_INITIAL)
    return QUO_VALUE_NONE;
  return self->sources[i] == QUO_SOURCE_UNKNOWN ? QUO_VALUE_UNKNOWN
                                                : self->values[self->sources[i]];
}

/* Searches the operations with distinct values, and with the sources that are known so far. */
static void
search_distinct (SourceChooser *self, QuoFinding *finding)
{
  const QuoOperations *o = self->o;
  g_autoptr (QuoHistory) distinct = quo_history_new (self->names);
  g_auto (QuoIndex) keys = { 0 };

  quo_index_init (&keys, 0);
  for (guint32 process = 0; process < quo_history_n_processes (self->history); process++)
    quo_history_add_process (distinct, quo_history_process_label (self->history, process));
  for (guint32 i = 0; i < o->n; i++)
    {
      QuoCall call = { o->process[i],
                       (QuoOperationKind) o->kind[i],
                       self->values[quo_index_add (&keys, o->key[i])],
                       is_read (self, i) ? QUO_VALUE_NONE : self->values[i],
                       .rank = o->call[i],
                       .time = o->call[i],
                       .event = G_MAXUINT32 };
      QuoReturn end = { QUO_OUTCOME_OK, result_of (self, i), o->end[i], o->end[i], G_MAXUINT32 };

      quo_history_return (distinct, quo_history_call (distinct, &call), &end);
    }
  self->n_examined += o->n;
  self->search (distinct, self->options, &self->budget, finding);
}

/* Tries every choice for the reads from @first on. Keeps the one with which the model holds. */
static QuoVerdictKind
choose_sources (SourceChooser *self, guint32 first)
{
  g_auto (QuoFinding) finding = { 0 };
  guint32 read = first;

  if (self->n_examined > N_EXAMINED_MAX)
    return QUO_VERDICT_UNDECIDED;
  quo_finding_init (&finding);
  search_distinct (self, &finding);
  while (read < self->o->n && !(is_read (self, read) && candidates_of (self, read)->len > 1))
    read++;
  if (finding.kind != QUO_VERDICT_HOLDS || read == self->o->n)
    return finding.kind;
  quo_each (const guint32, source, candidates_of (self, read))
    {
      self->sources[read] = *source;

      QuoVerdictKind kind = choose_sources (self, read + 1);

      if (kind != QUO_VERDICT_VIOLATED)
        return kind;
    }
  self->sources[read] = QUO_SOURCE_UNKNOWN;
  return QUO_VERDICT_VIOLATED;
}

static gboolean
find_forced_violation (SourceChooser *self, QuoBudget *budget, QuoFinding *finding)
{
  guint64 n_steps = budget->n_left / FORCED_DIVISOR;
  g_auto (QuoFinding) forced = { 0 };

  self->budget = (QuoBudget){ n_steps, budget->is_cancelled };
  quo_finding_init (&forced);
  search_distinct (self, &forced);
  quo_budget_spend (budget, n_steps - self->budget.n_left);
  if (forced.kind != QUO_VERDICT_VIOLATED)
    return FALSE;
  finding->kind = forced.kind;
  finding->reason = forced.reason;
  g_array_append_vals (finding->core, forced.core->data, forced.core->len);
  return TRUE;
}

/* The causal models have no search of their own that copes with repeated values. */
static void
decide_by_choices (SourceChooser *self, QuoBudget *budget, QuoFinding *finding)
{
  self->budget = *budget;
  finding->kind = choose_sources (self, 0);
  *budget = self->budget;
  if (finding->kind == QUO_VERDICT_UNDECIDED)
    return;
  finding->reason = finding->kind == QUO_VERDICT_HOLDS ? QUO_REASON_NONE : QUO_REASON_NO_ORDER;
  g_array_set_size (finding->core, 0);
  for (guint32 i = 0; i < self->o->n && finding->kind == QUO_VERDICT_VIOLATED; i++)
    g_array_append_val (finding->core, i);
}

static void
search_exercise (QuoModel model,
                 QuoHistory *history,
                 const QuoCheckOptions *options,
                 QuoBudget *budget,
                 QuoFinding *finding)
{
  g_auto (SourceChooser) self;

  chooser_init (&self, history, model, options);
  if (self.has_repeats && find_forced_violation (&self, budget, finding))
    return;
  self.search (history, options, budget, finding);
  if (self.has_repeats && finding->kind == QUO_VERDICT_UNDECIDED
      && finding->reason != QUO_REASON_BUDGET)
    decide_by_choices (&self, budget, finding);
}

/* A QuoSearch is not told its model. */
#define DEFINE_SEARCH(name, model)                                                          \
  static void name (QuoHistory *history, const QuoCheckOptions *options, QuoBudget *budget, \
                    QuoFinding *finding)                                                    \
  {                                                                                         \
    search_exercise (model, history, options, budget, finding);                             \
  }

DEFINE_SEARCH (search_sequential, QUO_MODEL_SEQUENTIAL)
DEFINE_SEARCH (search_causal_memory, QUO_MODEL_CAUSAL_MEMORY)
DEFINE_SEARCH (search_causal_convergence, QUO_MODEL_CAUSAL_CONVERGENCE)
DEFINE_SEARCH (search_causal, QUO_MODEL_CAUSAL)
DEFINE_SEARCH (search_pram, QUO_MODEL_PRAM)

/* Returns NULL if @model has only its usual search. */
QuoSearch
quo_search_for_exercise (QuoModel model)
{
  static const QuoSearch searches[QUO_N_MODELS] = {
    [QUO_MODEL_SEQUENTIAL] = search_sequential,
    [QUO_MODEL_CAUSAL_MEMORY] = search_causal_memory,
    [QUO_MODEL_CAUSAL_CONVERGENCE] = search_causal_convergence,
    [QUO_MODEL_CAUSAL] = search_causal,
    [QUO_MODEL_PRAM] = search_pram,
  };

  return searches[model];
}

/* Returns, by read, a write or QUO_SOURCE_INITIAL with which @model holds; or NULL if none is found.
 * If no value is repeated, @model is not checked, and an unwritten value has the number of
 * operations as its source. */
guint32 *
quo_choose_sources (QuoHistory *history, QuoModel model)
{
  g_auto (SourceChooser) self;
  QuoCheckOptions options;

  g_assert (usual_searches[model] != NULL);
  quo_check_options_init (&options);
  chooser_init (&self, history, model, &options);
  self.budget.n_left = QUO_CHECK_STEPS_MAX;
  if (self.has_repeats && choose_sources (&self, 0) != QUO_VERDICT_HOLDS)
    return NULL;
  return g_steal_pointer (&self.sources);
}
