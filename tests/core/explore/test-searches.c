/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The search against every deliberate fault of every protocol. The key "searches" of its
 * table says in which surroundings a fault can show: options and what clients ask for, and
 * nothing that goes wrong. The ordinary suite takes one fault of each protocol. With "full",
 * as a benchmark, it takes all and prints a table: runs until the first violation, faults
 * that are left, operations that are left, seconds of all processors together, and what is
 * violated.
 */

#include "common/expected.h"
#include "explore/search.h"

#include "answer/experiment/investigate.h"
#include "answer/observe/grades.h"
#include "base/each.h"
#include "common/protocol-table.h"
#include "common/scenario-fixture.h"
#include "run/run.h"
#include "scenario/faults.h"

#include <json-glib/json-glib.h>
#include <string.h>
#include <time.h>

#define N_FAULTS_LEFT_MAX 7
#define N_RUNS            4000
#define N_RUNS_FULL       20000
#define SHARE             .9

typedef struct
{
  const char        *fault;
  const ProtocolRow *row;
} Search;

static gboolean is_full;
static guint n_done;
static guint n_found;

static QuoScenario *
scenario_of (const Search *self)
{
  g_autofree char *text = protocol_table_text (self->row->members, "scenario");
  g_autofree char *whole = g_strdup_printf (
    "{ \"quorate\": 1, \"fault\": \"%s\", \"protocol\": \"%s\", %s",
    self->fault, self->row->protocol, text + 1);
  g_autoptr (GError) error = NULL;
  QuoScenario *made = quo_scenario_new_from_data (self->fault, whole, strlen (whole),
                                                  &error);

  g_assert_no_error (error);

  return made;
}

/* What may go wrong, where it is less than the protocol survives. */
static guint
failures_of (JsonObject *row)
{
  JsonArray *names = json_object_has_member (row, "failures")
                     ? json_object_get_array_member (row, "failures") : NULL;
  guint failures = 0;

  for (guint i = 0; names != NULL && i < json_array_get_length (names); i++)
    for (guint k = 0; quo_failure_ids[k] != NULL; k++)
      if (g_str_equal (quo_failure_ids[k], json_array_get_string_element (names, i)))
        failures |= 1u << k;

  return failures;
}

static guint
count_operations (QuoScenario *scenario)
{
  return quo_scenario_n_actions (scenario) - quo_scenario_n_interventions (scenario);
}

/* A counterexample expects its violation, unless that is lost progress. */
static gboolean
goes_wrong (QuoRun *run)
{
  if (quo_run_n_outcomes (run) > 0)
    return run_is_as_expected (run);
  return quo_recovery_has_failed (
    quo_run_investigate (run, QUO_DEPTH_RECOVERY, QUO_EFFORT_DEFAULT, NULL)->recovery);
}

/* Without the deliberate fault the same does not go wrong: it was to blame. */
static void
assert_fault_is_to_blame (QuoScenario *scenario)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) mended = quo_scenario_with_value (scenario, "fault", "[]",
                                                            &error);
  g_autoptr (QuoRun) with = scenario_run (scenario);
  g_autoptr (QuoRun) without = NULL;

  g_assert_no_error (error);
  g_assert_true (goes_wrong (with));
  without = scenario_run (mended);
  g_assert_false (goes_wrong (without));
}

static void
test_search (gconstpointer data)
{
  const Search *self = data;
  g_autoptr (QuoScenario) scenario = scenario_of (self);
  const char *protocol = quo_scenario_protocol (scenario)->declaration.id;
  g_auto (QuoSearchResult) found = { 0 };
  g_autoptr (GError) error = NULL;
  clock_t begun = clock ();
  QuoSearchPlan plan = {
    .scenario = scenario, .seed = 1, .n_runs = is_full ? N_RUNS_FULL : N_RUNS,
    .failures = failures_of (self->row->members),
    .only = json_object_get_string_member_with_default (self->row->members, "for", NULL),
  };

  g_assert_true (quo_search (&plan, NULL, NULL, NULL, &found, &error));
  g_assert_no_error (error);
  n_done++;
  if (found.scenario == NULL)
    {
      g_test_message ("%s\t%s\tnot found in %u runs\t%.1f s", protocol, self->fault,
                      found.n_runs, (double) (clock () - begun) / CLOCKS_PER_SEC);
      if (!is_full)
        g_test_fail_printf ("%s of %s is not found", self->fault, protocol);
      return;
    }

  g_test_message ("%s\t%s\t%u\t%u\t%u\t%.1f s\t%s", protocol, self->fault, found.n_runs,
                  quo_scenario_n_interventions (found.scenario),
                  count_operations (found.scenario),
                  (double) (clock () - begun) / CLOCKS_PER_SEC, found.finding);
  n_found += quo_scenario_n_interventions (found.scenario) <= N_FAULTS_LEFT_MAX;
  if (!is_full)
    g_assert_cmpuint (quo_scenario_n_interventions (found.scenario), <=, N_FAULTS_LEFT_MAX);
  assert_fault_is_to_blame (found.scenario);
}

static void
nine_of_ten_are_found_and_small (void)
{
  g_test_message ("%u of %u found, with at most %u faults left", n_found, n_done,
                  N_FAULTS_LEFT_MAX);
  g_assert_cmpfloat (n_found, >=, SHARE * n_done);
}

static gboolean
is_listed (const char *protocol,
           const char *fault)
{
  g_autoptr (GArray) rows = protocol_table_rows (protocol, "searches");

  quo_each (const ProtocolRow, row, rows)
    {
      JsonArray *faults = json_object_get_array_member (row->members, "faults");

      for (guint i = 0; i < json_array_get_length (faults); i++)
        if (g_str_equal (json_array_get_string_element (faults, i), fault))
          return TRUE;
    }

  return FALSE;
}

static void
every_declared_fault_is_in_the_table (void)
{
  const QuoProtocol * const *protocols = quo_protocols ();

  for (guint i = 0; protocols[i] != NULL; i++)
    {
      const QuoDeclaration *d = &protocols[i]->declaration;

      for (guint k = 0; d->faults != NULL && d->faults[k].id != NULL; k++)
        if (!is_listed (d->id, d->faults[k].id))
          protocol_table_fail (d->id, "searches", "needs a row for \"%s\"", d->faults[k].id);
    }
}

static void
add_row (const ProtocolRow *row)
{
  JsonArray *faults = json_object_get_array_member (row->members, "faults");
  gboolean is_sample = row->index == 0 && protocol_row_is_checked (row);

  for (guint i = 0; i < json_array_get_length (faults); i++)
    {
      const char *fault = json_array_get_string_element (faults, i);
      g_autofree char *path = g_strdup_printf ("/core/explore/searches/%s/%s",
                                               row->protocol, fault);

      if (!is_full && (!is_sample || i > 0))
        continue;

      Search *self = g_new (Search, 1);

      *self = (Search) { fault, row };
      g_test_add_data_func_full (path, self, test_search, g_free);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_autoptr (GArray) rows = NULL;

  g_test_init (&argc, &argv, NULL);
  is_full = argc > 1 && g_str_equal (argv[1], "full");
  rows = protocol_table_all_rows ("searches");
  quo_each (const ProtocolRow, row, rows)
    add_row (row);
  if (is_full)
    g_test_add_func ("/core/explore/searches/nine-of-ten-are-found-and-small",
                     nine_of_ten_are_found_and_small);
  g_test_add_func ("/core/explore/searches/every-declared-fault-is-in-the-table",
                   every_declared_fault_is_in_the_table);

  return g_test_run ();
}
