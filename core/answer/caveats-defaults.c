/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where the simulation is kinder than real systems, and what a run does under harsher settings. */

#include "answer/caveats.h"
#include "base/each.h"
#include "base/gettext.h"
#include "contract/conditions.h"
#include "contract/meaning.h"
#include "run/run-private.h"
#include "sim/results/dependence.h"
#include "trace/scan.h"

/* Bounds on the work that no expectation asked for. */
#define RERUN_EVENTS_MAX 20000

/* The defaults of the simulator. Each protocol declares its own. */
static const QuoDefaultSpec general[] = {
  { "lose-disk", NULL, QUO_WHEN_CRASH | QUO_WHEN_DISK_KEPT, NULL,
    N_ ("a crash loses nothing on disk") },
  { "loss", NULL, QUO_WHEN_PEERS | QUO_WHEN_NO_LOSS, NULL, N_ ("no message is lost") },
  { "network.latency", "1s", QUO_WHEN_PEERS },
  { "network.client-latency", "100ms" },
  { NULL },
};

static guint
find_facts (QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (run->sim);
  QuoTrace *trace = quo_run_trace (run);
  guint kinds = 0;

  /* Each round finds a kind that has not occurred yet. */
  quo_each_of (i, trace, ~kinds)
    kinds |= 1U << quo_trace_kind (trace, i);
  for (guint i = 0; config->nodes != NULL && i < config->n_nodes; i++)
    if (config->nodes[i].clock_offset != 0 || config->nodes[i].clock_drift != 0)
      kinds |= 1U << QUO_EVENT_SKEW;

  /* A crash that empties a cache is not kind to it. */
  gboolean keeps_disk = (kinds & 1U << QUO_EVENT_DISK_LOST) == 0
                        && quo_declaration_has_disk (config->declaration)
                        && !quo_declaration_is_about (config->declaration, QUO_ABOUT_CACHES);

  return (quo_run_has_faults (run) ? QUO_WHEN_FAULT : 0U)
         | (config->n_nodes > 1 ? QUO_WHEN_PEERS : 0U)
         | ((kinds & 1U << QUO_EVENT_CRASH) != 0 ? QUO_WHEN_CRASH : 0U)
         | (keeps_disk ? QUO_WHEN_DISK_KEPT : 0U)
         | ((kinds & 1U << QUO_EVENT_LOSE) == 0 ? QUO_WHEN_NO_LOSS : 0U)
         | ((kinds & 1U << QUO_EVENT_SKEW) == 0 ? QUO_WHEN_TRUE_CLOCKS : QUO_WHEN_WRONG_CLOCK);
}

static gboolean
is_set (QuoRun *run, const char *path)
{
  g_auto (GStrv) steps = g_strsplit (path, ".", -1);
  const QuoJson *json = run->scenario->root;

  for (guint i = 0; steps[i] != NULL; i++)
    json = quo_json_get (json, steps[i]);

  return json != NULL;
}

/* Returns: (element-type QuoDefaultSpec): those that apply to the run */
static GPtrArray *
find_defaults (QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (run->sim);
  const QuoDefaultSpec *tables[] = { quo_semantics_of (config->declaration)->defaults, general };
  GPtrArray *defaults = g_ptr_array_new ();
  guint facts = find_facts (run);

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    for (const QuoDefaultSpec *d = tables[i]; d != NULL && d->key != NULL; d++)
      if ((d->when & ~facts) == 0 && quo_condition_holds (config, d->needs)
          && !is_set (run, d->key))
        g_ptr_array_add (defaults, (gpointer) d);

  return defaults;
}

/**
 * quo_run_describe_defaults:
 * @self: a finished run of a simulated protocol
 *
 * Returns: (transfer full) (nullable): sentences on the forgiving defaults that apply to the run, and
 *   on the options or actions that change them
 */
char *
quo_run_describe_defaults (QuoRun *self)
{
  g_autoptr (GPtrArray) defaults = find_defaults (self);
  g_autoptr (GHashTable) stated = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GString) claims = g_string_new (NULL), keys = g_string_new (NULL);

  quo_each_pointer (const QuoDefaultSpec, d, defaults)
    {
      const char *key = strchr (d->key, '.') != NULL ? strchr (d->key, '.') + 1 : d->key;

      if (d->text == NULL)
        continue;
      if (g_hash_table_add (stated, (gpointer) d->text))
        /* Translators: this separates two assumptions, such as “clocks agree”. */
        g_string_append_printf (claims, "%s%s", claims->len > 0 ? _ (", and that ") : "",
                                _ (d->text));
      /* Translators: this separates the names of two options. */
      g_string_append_printf (keys, "%s%s", keys->len > 0 ? _ (" or ") : "", key);
    }
  if (claims->len == 0)
    return NULL;
  /* Translators: assumptions, and a list of the options and actions that change them. */
  return g_strdup_printf (_ ("This run assumes that %s. To test that, use %s."), claims->str,
                          keys->str);
}

static gboolean
has_wrong_result (QuoRun *run)
{
  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    {
      const QuoOutcome *outcome = quo_run_outcome (run, i);
      const QuoExpectation *expectation = quo_scenario_expectation (run->scenario, i);
      QuoEvent end;

      if (outcome->is_met || expectation->kind != QUO_EXPECT_RESULT || expectation->value == NULL
          || outcome->event == QUO_NO_EVENT)
        continue;
      quo_trace_read (quo_run_trace (run), outcome->event, &end);
      if (end.kind == QUO_EVENT_RETURN && end.what == QUO_STATUS_OK)
        return TRUE;
    }

  return FALSE;
}

/* Returns what is wrong in a rerun, or NULL. Harsher settings may well delay progress, so that counts
 * only if it leaves an expected model undecided. */
static char *
describe_damage (QuoRun *run)
{
  const GArray *findings = quo_run_answer (run)->findings;
  guint32 undecided = 0;

  quo_each (const QuoFinding, finding, findings)
    if (finding->standing == QUO_STANDING_UNDECIDED && finding->verdict != NULL)
      undecided |= QUO_MODEL_BIT (finding->verdict->model);
  quo_each (const QuoFinding, finding, findings)
    {
      if (finding->standing == QUO_STANDING_VIOLATED && finding->subject != NULL
          && (finding->is_required || finding->kind == &quo_kind_invariant))
        return g_strdup_printf (_ ("%s is violated"), finding->subject);
      if (finding->standing != QUO_STANDING_HARM)
        continue;
      if (finding->kind->rank == QUO_CLASS_SAFETY)
        return g_strdup_printf (_ ("the result is “%s”"), finding->title);
      if ((finding->kind->models & undecided) != 0)
        return g_strdup (_ ("the replicas still differ when the run ends"));
    }
  if (quo_run_expects_fresh_values (run) && has_wrong_result (run))
    return g_strdup (_ ("an operation returns another value than expected"));

  return NULL;
}

/* Runs the scenario with the @changes in the bit set @chosen. Returns what went wrong, or NULL. */
static char *
try_changes (QuoRun *run, GPtrArray *changes, guint chosen)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_ref (run->scenario);

  for (guint i = 0; i < changes->len; i++)
    if ((chosen >> i & 1) != 0)
      {
        g_auto (GStrv) change = g_strsplit (changes->pdata[i], "=", 2);
        g_autoptr (QuoScenario) old = g_steal_pointer (&scenario);

        scenario = quo_scenario_with_value (old, change[0], change[1], NULL);
        if (scenario == NULL)
          return NULL;
      }

  g_autoptr (QuoRun) other = quo_run_new (scenario, quo_run_end (run), NULL, NULL, NULL);

  return describe_damage (other);
}

/* Returns what goes wrong with the changes in @chosen, and reduces them to those that it takes. */
static char *
try_and_reduce (QuoRun *run, GPtrArray *changes, guint *chosen)
{
  char *effect = *chosen != 0 ? try_changes (run, changes, *chosen) : NULL;

  for (guint i = changes->len; effect != NULL && i-- > 0;)
    {
      guint fewer = *chosen & ~(1U << i);
      char *other = fewer != *chosen && fewer != 0 ? try_changes (run, changes, fewer) : NULL;

      if (other == NULL)
        continue;
      g_free (effect);
      effect = other;
      *chosen = fewer;
    }

  return effect;
}

/* Tries the options together, and then each change alone, because one
 * change can hide the effect of another. A slower network is tried only if there is no other caveat. */
void
quo_caveats_add_defaults (GArray *caveats, QuoRun *run)
{
  if (quo_run_n_events (run) > RERUN_EVENTS_MAX)
    return;

  g_autoptr (GPtrArray) changes = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) names = g_string_new (NULL);
  g_autoptr (GString) settings = g_string_new (NULL);
  g_autofree char *effect = NULL;
  g_autoptr (GPtrArray) defaults = find_defaults (run);
  guint options = 0;
  guint chosen = 0;

  quo_each_pointer (const QuoDefaultSpec, d, defaults)
    if (d->harsher != NULL)
      {
        options |= g_str_has_prefix (d->key, "options.") ? 1U << changes->len : 0;
        g_ptr_array_add (changes, g_strconcat (d->key, "=", d->harsher, NULL));
      }
  for (guint i = 0; effect == NULL && i <= changes->len; i++)
    {
      chosen = i == 0 ? options : 1U << (i - 1);
      if ((i == 0 || chosen != options) && (caveats->len == 0 || (chosen & options) != 0))
        effect = try_and_reduce (run, changes, &chosen);
    }
  if (effect == NULL)
    return;
  for (guint i = 0; i < changes->len; i++)
    if ((chosen >> i & 1) != 0)
      {
        const char *change = changes->pdata[i];

        g_string_append_printf (names, ", %s",
                                (options >> i & 1) != 0 ? strchr (change, '.') + 1 : change);
        g_string_append_printf (settings, " --set %s", change);
      }

  /* Translators: as in “with fencing=false, no-lost-update is violated”. */
  QuoCaveat *caveat
    = quo_caveats_add (caveats, QUO_CAVEAT_DEFAULT, _ ("with %s, %s"), names->str + 2, effect);

  caveat->settings = g_strdup (settings->str);
  /* The name of an injected bug does not say what it replaces. */
  quo_each_pointer (const QuoDefaultSpec, d, defaults)
    if (g_str_equal (d->key, "fault") && strstr (settings->str, d->harsher) != NULL)
      caveat->detail = g_strdup_printf (_ ("In this simulation, %s."), _ (d->text));
}
