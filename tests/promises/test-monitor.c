/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor and the checker agree on stale reads, for every protocol and mode under "promises"
 * in the tables. An invariant is exercised in some busy run, and not in an idle one. */

#include "promises.h"
#include "sim/node/caps.h"

#include "base/each.h"
#include "check/search/stale-reads.h"
#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "common/schedules.h"
#include "contract/exercise.h"

#define N_SCHEDULES sample_size (2, 30)

static guint n_stale_runs;

static gboolean
is_write_of (const QuoOperations *o, guint32 i, QuoValue key)
{
  return o->key[i] == key && o->outcome[i] != QUO_OUTCOME_REFUSED
         && (o->kind[i] == QUO_OPERATION_WRITE || o->kind[i] == QUO_OPERATION_CAS
             || o->kind[i] == QUO_OPERATION_REMOVE);
}

/* Whether an acknowledged write lies between the rank @after and the invocation of @read. */
static gboolean
is_overwritten (const QuoOperations *o, gint64 after, guint32 read)
{
  for (guint32 i = 0; i < o->n; i++)
    if (is_write_of (o, i, o->key[read]) && o->outcome[i] == QUO_OUTCOME_OK && o->call[i] > after
        && o->end[i] < o->call[read])
      return TRUE;

  return FALSE;
}

/* The definition, by brute force: every possible source of the value was overwritten. */
static gboolean
is_stale (QuoHistory *history, guint32 read)
{
  const QuoOperations *o = quo_history_operations (history);

  if (o->result[read] == quo_history_initial (history, o->key[read])
      && !is_overwritten (o, -1, read))
    return FALSE;
  for (guint32 i = 0; i < o->n; i++)
    if (is_write_of (o, i, o->key[read]) && o->call[i] <= o->end[read]
        && (o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i]) == o->result[read]
        && !is_overwritten (o, o->outcome[i] == QUO_OUTCOME_OK ? o->end[i] : QUO_RANK_NEVER, read))
      return FALSE;

  return TRUE;
}

static char *
compare_with_checker (QuoRun *run, const QuoTime *ages, gboolean has_stale_read)
{
  static const QuoModel models[] = { QUO_MODEL_BOUNDED_VERSIONS, QUO_MODEL_BOUNDED_TIME };
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  QuoCheckOptions options;

  quo_check_options_init (&options);
  options.n_versions = 0;
  options.staleness = 0;
  for (guint i = 0; i < G_N_ELEMENTS (models); i++)
    {
      g_autoptr (QuoVerdict) verdict = quo_run_check (run, models[i], NULL, -1, &options);

      if (has_stale_read && verdict->kind == QUO_VERDICT_HOLDS)
        return g_strdup_printf ("a read is stale, but %s holds", quo_model_spec (models[i])->id);
      /* A bound on time also orders the reads among themselves. */
      if (models[i] == QUO_MODEL_BOUNDED_VERSIONS && verdict->kind == QUO_VERDICT_VIOLATED
          && verdict->reason != QUO_REASON_THIN_AIR
          && o->kind[verdict->culprit] == QUO_OPERATION_READ && ages[verdict->culprit] <= 0)
        return g_strdup_printf ("the monitor misses: %s", verdict->sentence);
    }

  return NULL;
}

static char *
check_agreement (guint64 seed, double *tallies, gconstpointer scenario)
{
  g_autoptr (QuoScenario) seeded = quo_scenario_with_seed ((QuoScenario *) scenario, seed);
  g_autoptr (QuoRun) run = scenario_run (seeded);
  QuoHistory *history = quo_run_history (run);
  const QuoOperations *o = quo_history_operations (history);
  g_autofree QuoTime *ages = quo_read_ages (history);
  QuoSamples *samples;
  const char *unit;
  guint n_stale = 0;

  g_assert_true (quo_run_measure (run, "read-staleness", &samples, &unit));
  for (guint i = 0; i < quo_samples_get_n (samples); i++)
    n_stale += quo_samples_get_value (samples, i) > 0;
  for (guint32 i = 0; i < o->n; i++)
    if (ages[i] != QUO_AGE_NONE && quo_history_object (history, o->key[i]) == QUO_OBJECT_REGISTER
        && (ages[i] > 0) != is_stale (history, i))
      return g_strdup_printf ("operation %u has the age %" G_GINT64_FORMAT, i, ages[i]);
  tallies[0] += n_stale > 0;

  return compare_with_checker (run, ages, n_stale > 0);
}

static void
test_agreement (gconstpointer scenario)
{
  double tallies[SCHEDULES_N_TALLIES];

  if (schedules_check (N_SCHEDULES, check_agreement, scenario, tallies) > 0)
    n_stale_runs += (guint) tallies[0];
  g_test_message ("runs with stale reads so far: %u", n_stale_runs);
}

static guint32
find_exercised (QuoRun *run)
{
  const QuoInvariantSpec *specs = quo_trace_declaration (quo_run_trace (run))->invariants;
  guint32 found = 0;

  for (guint i = 0; specs[i].id != NULL; i++)
    found |= (guint32) quo_sim_is_exercised (quo_run_sim (run), i) << i;
  quo_run_unref (run);

  return found;
}

/* An invariant that its monitor never marks would make every expectation on it undecided. */
static void
test_exercised (gconstpointer data)
{
  static const char negative_entry[]
    = "{ \"quorate\": 1, \"protocol\": \"best-effort\", \"nodes\": [\"db\", \"cache\"],"
      "  \"options\": { \"negative-time-to-live\": \"1s\" }, \"until\": \"1s\", \"clients\": ["
      "  { \"id\": \"c\", \"at\": \"cache\", \"workload\": { \"rate\": \"20/s\", \"reads\": 1 } }"
      "] }";
  const QuoDeclaration *declaration = data;
  g_autofree char *member = g_strdup_printf ("\"protocol\": \"%s\"", declaration->id);
  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");
  g_autoptr (GArray) rows = protocol_table_rows (declaration->id, "promises");
  guint32 missing = 0;

  for (guint i = 0; declaration->invariants[i].id != NULL; i++)
    missing |= 1U << i;
  if (strstr (negative_entry, member) != NULL)
    missing &= ~find_exercised (scenario_run_text (negative_entry));
  for (guint i = 0; i < paths->len && missing != 0; i++)
    {
      g_autofree char *text = NULL;

      g_assert_true (g_file_get_contents (paths->pdata[i], &text, NULL, NULL));
      if (strstr (text, member) != NULL)
        missing &= ~find_exercised (scenario_run_text (text));
    }
  for (guint i = 0; i < rows->len && missing != 0; i++)
    {
      g_autoptr (QuoScenario) scenario
        = promises_scenario (&g_array_index (rows, ProtocolRow, i), NULL);

      missing &= ~find_exercised (scenario_run (scenario));
    }
  for (guint i = 0; declaration->invariants[i].id != NULL; i++)
    if ((missing >> i & 1) != 0)
      g_test_fail_printf ("no scenario exercises %s", declaration->invariants[i].id);
}

/* For example, the first primary and its epoch are known from the start. */
static gboolean
is_exercised_at_start (const char *protocol, const char *invariant)
{
  JsonNode *node = json_object_get_member (protocol_table (protocol), "exercised-at-start");

  for (guint i = 0; node != NULL && i < json_array_get_length (json_node_get_array (node)); i++)
    if (g_str_equal (json_array_get_string_element (json_node_get_array (node), i), invariant))
      return TRUE;

  return FALSE;
}

/* In its first microsecond, a cluster does nothing that an invariant could be about. */
static void
test_idle (gconstpointer data)
{
  const QuoDeclaration *declaration = data;
  g_autofree char *text = g_strdup_printf (
    "{ \"quorate\": 1, \"protocol\": \"%s\", \"until\": \"1us\", \"nodes\": [\"A\", \"B\", \"C\","
    "  \"D\", \"E\", \"F\"] }",
    declaration->id);
  guint32 found = find_exercised (scenario_run_text (text));

  for (guint i = 0; declaration->invariants[i].id != NULL; i++)
    if ((found >> i & 1) != 0
        && !is_exercised_at_start (declaration->id, declaration->invariants[i].id))
      protocol_table_fail (declaration->id, "exercised-at-start",
                           "does not list \"%s\", which an idle cluster exercises",
                           declaration->invariants[i].id);
}

int
main (int argc, char **argv)
{
  schedules_init (&argc, &argv, N_SCHEDULES);

  g_autoptr (GArray) rows = protocol_table_all_rows ("promises");

  quo_each (const ProtocolRow, row, rows)
    {
      QuoScenario *scenario = promises_scenario (row, NULL);
      g_autofree char *path
        = g_strdup_printf ("/promises/stale-reads/%s/%s", row->protocol,
                           json_object_get_string_member (row->members, "mode"));

      g_test_add_data_func_full (path, scenario, test_agreement,
                                 (GDestroyNotify) quo_scenario_unref);
    }
  for (const QuoProtocol *const *protocol = quo_protocols (); *protocol != NULL; protocol++)
    {
      const QuoDeclaration *declaration = &(*protocol)->declaration;
      g_autofree char *busy = g_strconcat ("/promises/exercised/", declaration->id, NULL);
      g_autofree char *idle = g_strconcat ("/promises/idle/", declaration->id, NULL);

      if (declaration->has_programs || declaration->invariants == NULL)
        continue;
      g_test_add_data_func (busy, declaration, test_exercised);
      g_test_add_data_func (idle, declaration, test_idle);
    }

  return g_test_run ();
}
