/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "advise/rehearsal.h"

#include "advise/recipe-scenario.h"
#include "advise/showing.h"
#include "advise/spectrum-private.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "json/members.h"
#include "run/verdicts.h"
#include "sim/node/caps.h"

#include <json-glib/json-glib.h>
#include <math.h>
#include <string.h>

struct _QuoRehearsals
{
  QuoDatabases *databases;
  GPtrArray    *runs;    /* QuoRehearsal */
  GPtrArray    *planned; /* those with a scenario, by scenario of the plan */
  QuoTime       quiet;   /* after which all replicas agree, where that is promised */
};

/* What one run showed. */
typedef struct
{
  QuoVerdictKind verdict;
  char          *finding;
  double         latency;
  double         served;
  int            model;
  gboolean       has_failover;
} Note;

typedef struct
{
  QuoRehearsals          *self;
  QuoExploreProgressFunc  progress;
  gpointer                user_data;
} Listener;

static void
note_free (gpointer data)
{
  Note *self = data;

  g_free (self->finding);
  g_free (self);
}

static double
median_latency (const QuoRunCosts *costs)
{
  g_autoptr (QuoSamples) samples = quo_samples_new ();

  for (guint i = 0; i < costs->marks->len; i++)
    {
      const QuoSpectrumMark *mark = &g_array_index (costs->marks, QuoSpectrumMark, i);

      if (mark->latency >= 0 && mark->at + mark->latency <= costs->cut_from)
        quo_samples_add (samples, (double) mark->latency);
    }

  return quo_samples_get_n (samples) > 0 ? quo_samples_get_median (samples) : NAN;
}

/**
 * quo_rehearsal_models:
 * @self: a rehearsal
 *
 * Returns: the models that its runs are checked against
 */
QuoModelSet
quo_rehearsal_models (const QuoRehearsal *self)
{
  int model = quo_end_spec (self->end)->model;

  if (self->advice.recipe != NULL)
    return quo_model_set_strongest (self->advice.need.single_key);

  return model >= 0 ? 1u << model : 0;
}

/**
 * quo_rehearsal_counts_lost_writes:
 * @self: a rehearsal with a scenario
 *
 * Eventual consistency allows a failover to discard a write, so durability has its own check.
 *
 * Returns: whether a run also fails if a failover loses an acknowledged write
 */
gboolean
quo_rehearsal_counts_lost_writes (const QuoRehearsal *self)
{
  return self->advice.recipe != NULL && self->advice.need.is_durable
         && quo_semantics_of (&quo_scenario_protocol (self->scenario)->declaration)
              ->has_lossy_failover;
}

/* Keeps the first violation, or else the first undecided verdict. */
static void
check_model (Note     *self,
             QuoRun   *run,
             QuoModel  model,
             QuoTime   quiet)
{
  QuoCheckOptions options;

  quo_run_check_options (run, &options);
  options.staleness = QUO_REHEARSAL_BOUND;
  options.quiet = quiet;

  g_autoptr (QuoVerdict) verdict = quo_run_check (run, model, NULL, -1, &options);

  /* The models do not cover merged values, which nobody wrote. The protocol's own
   * invariants decide instead. */
  if (verdict->reason == QUO_REASON_NOT_DEFINED)
    {
      g_free (self->finding);
      self->finding = quo_run_finding (run, NULL);
      self->verdict = self->finding == NULL ? QUO_VERDICT_HOLDS : QUO_VERDICT_VIOLATED;
      if (self->finding != NULL)
        return;
      self->finding = quo_sim_describe_undecided (quo_run_sim (run), QUO_ALL_INVARIANTS);
      if (self->finding != NULL)
        self->verdict = QUO_VERDICT_UNDECIDED;
      return;
    }
  if (self->model < 0)
    self->model = (int) model;
  if (verdict->kind == QUO_VERDICT_HOLDS || verdict->kind == self->verdict)
    return;
  g_free (self->finding);
  self->finding = g_strdup (verdict->sentence);
  self->verdict = verdict->kind;
  self->model = (int) model;
}

/* Returns the value of a metric that is sampled once, or 0. */
static guint
get_count (QuoRun     *run,
           const char *metric)
{
  QuoSamples *samples;
  const char *unit;

  if (!quo_run_measure (run, metric, &samples, &unit) || quo_samples_get_n (samples) == 0)
    return 0;

  return (guint) quo_samples_get_max (samples);
}

static void
check_lost_writes (Note   *self,
                   QuoRun *run)
{
  guint n = get_count (run, "lost-writes");

  if (n == 0)
    return;
  g_free (self->finding);
  self->finding = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                                "A failover lost %u acknowledged write.",
                                                "A failover lost %u acknowledged writes.", n), n);
  self->verdict = QUO_VERDICT_VIOLATED;
}

static gpointer
examine (QuoRun  *run,
         guint    scenario,
         gpointer data)
{
  const QuoRehearsals *all = data;
  const QuoRehearsal *rehearsal = g_ptr_array_index (all->planned, scenario);
  QuoModelSet models = quo_rehearsal_models (rehearsal);
  Note *self = g_new0 (Note, 1);

  *self = (Note) { .verdict = QUO_VERDICT_HOLDS, .latency = NAN, .served = NAN, .model = -1 };
  /* A preset's figures would be mistaken for those of the real database. */
  if (rehearsal->advice.recipe == NULL)
    {
      QuoRunCosts *costs = quo_spectrum_examine_costs (run);

      self->latency = median_latency (costs);
      self->served = costs->costs[QUO_COST_CUT];
      quo_run_costs_free (costs);
    }
  for (guint i = 0; i < QUO_N_MODELS && self->verdict != QUO_VERDICT_VIOLATED; i++)
    if (models & (1u << i))
      check_model (self, run, (QuoModel) i, all->quiet);
  self->has_failover = quo_rehearsal_counts_lost_writes (rehearsal)
                       && get_count (run, "primaries") > 1;
  if (self->verdict != QUO_VERDICT_VIOLATED && self->has_failover)
    check_lost_writes (self, run);

  return self;
}

static void
take_trial (const QuoTrial *trial,
            gpointer        user_data)
{
  Listener *listener = user_data;
  QuoRehearsal *end = g_ptr_array_index (listener->self->planned, trial->scenario);
  const Note *note = trial->note;
  guint n = end->n_kept + end->n_broken + end->n_undecided;

  end->latency = (end->latency * n + note->latency) / (n + 1);
  end->served = (end->served * n + note->served) / (n + 1);
  end->n_failovers += note->has_failover != FALSE;
  if (end->model < 0)
    end->model = note->model;
  if (note->verdict == QUO_VERDICT_HOLDS)
    end->n_kept++;
  else if (note->verdict == QUO_VERDICT_UNDECIDED)
    end->n_undecided++;
  else if (end->n_broken++ == 0)
    {
      end->broken_seed = trial->seed;
      end->model = note->model;
      g_free (end->finding);
      end->finding = g_strdup (note->finding);
    }
  if (end->finding == NULL)
    end->finding = g_strdup (note->finding);
}

static void
tell_progress (guint    n_done,
               guint    n_total,
               gpointer user_data)
{
  Listener *listener = user_data;

  if (listener->progress != NULL)
    listener->progress (n_done, n_total, listener->user_data);
}

static void
rehearsal_free (gpointer data)
{
  QuoRehearsal *self = data;

  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_free (self->database);
  g_free (self->problem);
  g_free (self->finding);
  g_free (self);
}

static const char *
database_of (QuoStrategy       *strategy,
             const QuoDataKind *kind)
{
  return kind->database != NULL ? kind->database : quo_strategy_database (strategy);
}

static QuoScenario *
make_reference (QuoEnd                  end,
                const QuoJson          *patterns,
                const QuoSpectrumLoad  *load,
                GError                **error)
{
  g_autoptr (QuoJson) base = quo_spectrum_load_to_json (load);
  const QuoJson *pattern = quo_json_get (patterns, quo_end_spec (end)->id);

  if (pattern != NULL)
    return quo_spectrum_apply (base, pattern, "S2", error);
  g_set_error_literal (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
                       _("unknown consistency pattern"));

  return NULL;
}

static QuoScenario *
make_recipe (QuoRehearsal        *self,
             const QuoDatabases  *databases,
             const char          *data_folder,
             GError             **error)
{
  const QuoDatabase *database = quo_databases_find (databases, self->database, error);
  QuoNeed need = self->advice.need;

  if (database == NULL)
    return NULL;
  self->advice = quo_database_advise (database, &need);

  return quo_recipe_scenario (self->advice.recipe, data_folder, error);
}

/* A change that does not fit the scenario removes it. Returns whether it fits. */
static gboolean
change_scenario (QuoRehearsal            *self,
                 QuoRehearsalChangeFunc   change,
                 GError                 **error)
{
  g_autoptr (QuoScenario) original = g_steal_pointer (&self->scenario);
  g_autoptr (QuoScenario) before = NULL;
  g_autoptr (QuoScenario) after = NULL;

  self->scenario = change (original, error);
  if (self->scenario == NULL)
    return FALSE;
  before = quo_scenario_with_seed (original, 1);
  after = quo_scenario_with_seed (self->scenario, 1);
  self->is_changed = !quo_json_equal (quo_scenario_json (before), quo_scenario_json (after));

  return TRUE;
}

static QuoRehearsal *
add_rehearsal (QuoRehearsals     *self,
               QuoStrategy       *strategy,
               const QuoDataKind *kind)
{
  QuoRehearsal *run = g_new (QuoRehearsal, 1);

  *run = (QuoRehearsal) {
    .end = kind->end, .advice.need = quo_answers_need (&kind->answers),
    .database = g_strdup (database_of (strategy, kind)), .model = -1
  };
  g_ptr_array_add (self->runs, run);

  return run;
}

/**
 * quo_rehearsals_new:
 * @data_folder: contains the table of databases, the patterns and the presets
 * @strategy: a strategy
 * @n_seeds: how many runs, the same seeds for all data
 * @change: (nullable): applied to every scenario; it is an error if it fits none
 * @is_cancelled: (nullable): ends the work soon when it is not zero
 * @progress: (nullable): called many times a second
 * @user_data: for @progress
 * @error: return location
 *
 * Returns: (transfer full) (nullable): what came of each; %NULL without an error when it
 *   was cancelled
 */
QuoRehearsals *
quo_rehearsals_new (const char              *data_folder,
                    QuoStrategy             *strategy,
                    guint                    n_seeds,
                    QuoRehearsalChangeFunc   change,
                    const volatile gint     *is_cancelled,
                    QuoExploreProgressFunc   progress,
                    gpointer                 user_data,
                    GError                 **error)
{
  static const char * const no_measures[] = { NULL };
  g_autofree char *patterns_path = g_build_filename (data_folder, "advise", "patterns.json", NULL);
  g_autofree char *table_path = g_build_filename (data_folder, "advise", "databases.json", NULL);
  g_autoptr (QuoRehearsals) self = g_new0 (QuoRehearsals, 1);
  g_autoptr (GPtrArray) scenarios = g_ptr_array_new ();
  g_autoptr (QuoJson) patterns = NULL;
  g_autoptr (GError) misfit = NULL;
  Listener listener = { self, progress, user_data };
  QuoSpectrumLoad load;

  quo_spectrum_load_init (&load);
  self->runs = g_ptr_array_new_with_free_func (rehearsal_free);
  self->planned = g_ptr_array_new ();
  self->quiet = load.cut + QUO_SECOND;
  if ((patterns = quo_patterns_read (patterns_path, "ends", error)) == NULL
      || (self->databases = quo_databases_new_from_file (table_path, error)) == NULL)
    return NULL;
  for (guint i = 0; i < quo_strategy_n_kinds (strategy); i++)
    {
      const QuoDataKind *kind = quo_strategy_kind (strategy, i);
      g_autoptr (GError) problem = NULL;
      QuoRehearsal *run;

      if (quo_rehearsals_find (self, strategy, kind) != NULL)
        continue;
      run = add_rehearsal (self, strategy, kind);
      run->scenario = run->database != NULL
                      ? make_recipe (run, self->databases, data_folder, &problem)
                      : make_reference (run->end, patterns, &load, &problem);
      if (run->scenario != NULL && change != NULL && !change_scenario (run, change, &problem)
          && misfit == NULL)
        misfit = g_error_copy (problem);
      if (run->scenario == NULL)
        {
          run->problem = g_strdup (problem->message);
          continue;
        }
      g_ptr_array_add (self->planned, run);
      g_ptr_array_add (scenarios, run->scenario);
    }
  if (scenarios->len == 0 && misfit != NULL)
    {
      g_propagate_error (error, g_steal_pointer (&misfit));
      return NULL;
    }
  if (scenarios->len == 0)
    return g_steal_pointer (&self);

  QuoExplorePlan plan = {
    .scenarios = (QuoScenario **) scenarios->pdata, .n_scenarios = scenarios->len,
    .measures = no_measures, .n_seeds = n_seeds,
    .first_seed = quo_scenario_seed (g_ptr_array_index (scenarios, 0)),
    .examine = examine, .examine_data = self, .free_note = note_free
  };

  if (!quo_explore (&plan, is_cancelled, take_trial, tell_progress, &listener))
    return NULL;

  return g_steal_pointer (&self);
}

/**
 * quo_rehearsals_find:
 * @self: what came of running a strategy
 * @strategy: that strategy, or an edited one
 * @kind: one of its data sets
 *
 * Returns: (transfer none) (nullable): the runs for the requirement and database of @kind
 */
const QuoRehearsal *
quo_rehearsals_find (const QuoRehearsals *self,
                     QuoStrategy         *strategy,
                     const QuoDataKind   *kind)
{
  const char *database = database_of (strategy, kind);
  QuoNeed need = quo_answers_need (&kind->answers);

  for (guint i = 0; i < self->runs->len; i++)
    {
      const QuoRehearsal *run = g_ptr_array_index (self->runs, i);

      if (run->end == kind->end && g_strcmp0 (run->database, database) == 0
          && memcmp (&run->advice.need, &need, sizeof need) == 0)
        return run;
    }

  return NULL;
}

/**
 * quo_rehearsals_open:
 * @self: what came of running a strategy
 * @run: one of its rehearsals
 * @title: of the scenario
 *
 * Returns: (transfer full) (nullable): the run in which the promise was broken, else the
 *   first one, as a scenario that expects the promise; %NULL when there is none
 */
QuoScenario *
quo_rehearsals_open (const QuoRehearsals *self,
                     const QuoRehearsal  *run,
                     const char          *title)
{
  g_autoptr (JsonNode) node = json_node_init_string (json_node_alloc (), title);
  g_autofree char *quoted = json_to_string (node, FALSE);
  g_autoptr (QuoScenario) seeded = NULL;
  g_autoptr (QuoScenario) titled = NULL;

  if (run->scenario == NULL)
    return NULL;

  seeded = quo_scenario_with_seed (run->scenario, run->n_broken > 0
                                                  ? run->broken_seed
                                                  : quo_scenario_seed (run->scenario));
  titled = quo_scenario_with_value (seeded, "/title", quoted, NULL);
  if (titled == NULL)
    titled = quo_scenario_ref (seeded);
  if (quo_rehearsal_counts_lost_writes (run))
    {
      QuoScenario *durable = quo_scenario_with_value (
        titled, "/expect", "[{ \"measure\": \"lost-writes\", \"is\": 0 }]", NULL);

      if (durable != NULL)
        {
          quo_scenario_unref (titled);
          titled = durable;
        }
    }
  if (run->model < 0)
    return g_steal_pointer (&titled);

  return quo_showing_expect (titled, (QuoModel) run->model, QUO_VERDICT_HOLDS,
                             run->model == QUO_MODEL_BOUNDED_TIME ? QUO_REHEARSAL_BOUND
                                                                  : self->quiet);
}

void
quo_rehearsals_free (QuoRehearsals *self)
{
  g_ptr_array_unref (self->planned);
  g_ptr_array_unref (self->runs);
  g_clear_pointer (&self->databases, quo_databases_free);
  g_free (self);
}
