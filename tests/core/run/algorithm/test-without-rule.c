/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Switching a rule off: the stored examples, the statuses and the first changed decision. */

#include "answer/answer.h"
#include "answer/experiment/without-rule.h"
#include "checks.h"
#include "common/generated.h"
#include "common/scenario-fixture.h"
#include "contract/conditions.h"
#include "run/algorithm/bugs.h"
#include "run/algorithm/first-change.h"
#include "sim/sim.h"
#include "trace/text/describe.h"

#define N_EVENTS 2500 /* of a generated run */
#define N_BUGS   3    /* tried on each */

static int
compare_lines (gconstpointer a, gconstpointer b)
{
  return strcmp (*(char *const *) a, *(char *const *) b);
}

static gboolean
is_transcribed (QuoRun *run, guint32 event)
{
  return quo_trace_kind (quo_run_trace (run), event) != QUO_EVENT_SYNC;
}

static void
add_field (GPtrArray *lines, QuoReplay *replay, guint node, guint field)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoFieldSpec *spec = &quo_trace_declaration (trace)->fields[field];
  GString *line = g_string_new (NULL);
  const QuoTable *table = NULL;

  g_string_printf (line, "node %u has %s ", node, spec->id);
  if (spec->shape == QUO_SHAPE_SCALAR)
    quo_describe_value (trace, spec->columns, quo_replay_scalar (replay, node, field), line);
  else
    table = quo_replay_table (replay, node, field);
  for (guint i = 0; table != NULL && i < quo_table_n_rows (table); i++)
    {
      GString *text = g_string_new (line->str);
      gint64 key = 0;
      const gint64 *row = quo_table_nth (table, i, &key);

      quo_describe_value (trace, &spec->key, key, text);
      for (guint j = 0; j < quo_columns_count (spec->columns, QUO_MAX_COLUMNS); j++)
        quo_describe_value (trace, &spec->columns[j], row[j], g_string_append_c (text, ' '));
      g_ptr_array_add (lines, g_string_free (text, FALSE));
    }
  g_ptr_array_add (lines, g_string_free (line, FALSE));
}

/* The label of a message leaves out some of its fields. */
static void
add_event (QuoTrace *trace, const QuoEvent *event, GString *line)
{
  gboolean is_message = event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_DELIVER;
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  quo_describe_event (trace, event, line);
  for (guint i = 0; is_message && i < event->n_values; i++)
    quo_describe_value (trace, &quo_declaration_message (declaration, event->what)->fields[i],
                        event->values[i], g_string_append_c (line, ' '));
}

/* The oracle uses neither steps nor decisions: it has the timed text of each event before @end,
 * and the replayed state after them. */
static GPtrArray *
transcribe (QuoRun *run, guint32 end)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoReplay) replay = quo_replay_new (trace);
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  for (guint32 i = 0; i < end; i++)
    if (is_transcribed (run, i))
      {
        GString *line = g_string_new (NULL);
        QuoEvent event;

        quo_trace_read (trace, i, &event);
        g_string_printf (line, "%016" G_GINT64_FORMAT " %u %u ", event.time, event.node,
                         event.kind);
        add_event (trace, &event, line);
        g_ptr_array_add (lines, g_string_free (line, FALSE));
      }
  quo_replay_seek (replay, end);
  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    for (guint field = 0; field < quo_declaration_n_fields (quo_trace_declaration (trace)); field++)
      add_field (lines, replay, node, field);
  g_ptr_array_sort (lines, compare_lines);
  return lines;
}

static void
assert_same_before (QuoRun *buggy, QuoRun *restored, QuoFirstChange change)
{
  guint32 end = MIN (change.step, quo_run_n_events (buggy));
  guint32 other_end = MIN (change.twin, quo_run_n_events (restored));

  if (change.step != QUO_NO_EVENT && change.twin == QUO_NO_EVENT)
    {
      QuoTime before = quo_trace_time (quo_run_trace (buggy), change.step) - 1;

      end = quo_trace_find (quo_run_trace (buggy), before);
      other_end = quo_trace_find (quo_run_trace (restored), before);
    }

  g_autoptr (GPtrArray) one = transcribe (buggy, end);
  g_autoptr (GPtrArray) other = transcribe (restored, other_end);

  for (guint i = 0; i < MIN (one->len, other->len) && !g_test_failed (); i++)
    g_assert_cmpstr (one->pdata[i], ==, other->pdata[i]);
  g_assert_cmpuint (one->len, ==, other->len);
}

/* Returns a time that the run reaches within N_EVENTS and its limits. */
static QuoTime
affordable_end (QuoScenario *scenario, QuoTime until)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);
  g_autoptr (QuoSim) sim = quo_sim_new (config);
  QuoSimStatus status = quo_sim_run (sim, until, N_EVENTS, NULL);

  if (quo_sim_status_is_limit (status) || quo_trace_length (quo_sim_trace (sim)) >= N_EVENTS)
    return MAX (quo_sim_now (sim) - 1, 0);
  return until;
}

static void
check_bug (QuoRun *restored, QuoTime until, guint fault)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (restored));
  const char *id = declaration->faults[fault].id;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_value (quo_run_scenario (restored), "fault", id, NULL);
  g_autoptr (QuoRun) buggy = quo_run_new (scenario, until, NULL, NULL, NULL);
  QuoFirstChange change = quo_run_first_change (buggy, restored, fault, NULL);
  g_autofree char *digest = quo_trace_digest (quo_run_trace (buggy));
  g_autofree char *other_digest = quo_trace_digest (quo_run_trace (restored));

  g_test_message ("%s %s: event %d, rule %u", declaration->id, id, (int) change.step, change.rule);
  if (g_str_equal (digest, other_digest))
    g_assert_cmpuint (change.step, ==, QUO_NO_EVENT);
  else if (change.step != QUO_NO_EVENT || !quo_run_is_cut_short (buggy))
    assert_same_before (buggy, restored, change);
}

static void
check_generated (guint seed, const char *text)
{
  g_autoptr (QuoScenario) given = scenario_parse (text);
  g_autoptr (QuoScenario) scenario = quo_scenario_with_value_json (given, "fault", "[]", NULL);
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoTime until = affordable_end (scenario, quo_run_planned_end (scenario));
  g_autoptr (QuoRun) restored = quo_run_new (scenario, until, NULL, NULL, NULL);
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (restored));
  const QuoFaultSpec *specs = config->declaration->faults;

  for (guint i = 0; specs != NULL && specs[i].id != NULL; i++)
    if (quo_condition_holds (config, specs[i].needs))
      g_array_append_val (faults, i);
  for (guint i = 0; i < N_BUGS && faults->len > 0; i++)
    {
      guint nth = g_rand_int (random) % faults->len;

      check_bug (restored, until, g_array_index (faults, guint, nth));
      g_array_remove_index_fast (faults, nth);
    }
}

static void
assert_unharmed (QuoRun *run)
{
  g_assert_cmpuint (quo_sim_n_violations (quo_run_sim (run)), ==, 0);
  /* A cache promises no consistency model, so its reads may be stale in any case. */
  if (g_str_equal (quo_trace_declaration (quo_run_trace (run))->id, "best-effort"))
    return;
  quo_each (const QuoFinding, finding, quo_run_answer (run)->findings)
    if (quo_finding_is_bad (finding) && finding->kind->rank <= QUO_CLASS_INVARIANT)
      g_test_fail_printf ("with the rule: %s", finding->sentence);
}

/* A second bug must not make the example's own look harmless, or leave a violation unexplained. */
static void
check_pair (QuoScenario *example, guint fault, const char *other)
{
  const char *id = quo_scenario_protocol (example)->declaration.faults[fault].id;
  g_autofree char *bugs = g_strdup_printf ("[\"%s\", \"%s\"]", id, other);
  g_autoptr (QuoScenario) scenario = quo_scenario_with_value_json (example, "fault", bugs, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (GPtrArray) effects = quo_run_bug_effects (run, NULL);
  gboolean is_explained = quo_sim_n_violations (quo_run_sim (run)) == 0;

  quo_each_pointer (const QuoBugEffect, effect, effects)
    {
      g_test_message ("  %s: %s", bugs, quo_bug_status_text (effect->status));
      is_explained |= effect->harm_event < quo_run_n_events (run);
      if (effect->fault == fault)
        g_assert_true (effect->status == QUO_BUG_HARMFUL || effect->status == QUO_BUG_MASKED);
    }
  g_assert_true (is_explained);
}

static void
check_pairs (QuoScenario *example, guint fault, const GArray *lines)
{
  quo_each (const QuoListingLine, line, lines)
    quo_each (const QuoLineBug, bug, line->bugs)
      if (bug->fault != fault)
        check_pair (example, fault, bug->id);
}

static void
check_example (const QuoDeclaration *declaration, guint fault)
{
  g_autoptr (QuoScenario) example = quo_bug_load_example (declaration, fault, NULL);
  g_autoptr (QuoScenario) correct = quo_scenario_without_value (example, "fault", NULL);
  g_autoptr (QuoRun) buggy = scenario_run (example);
  g_autoptr (QuoRun) restored = scenario_run (correct);
  g_autoptr (QuoBugEffect) effect = quo_run_bug_effect (buggy, fault, NULL);
  g_autoptr (QuoStepper) stepper = quo_stepper_new (buggy);

  g_test_message ("%s, %u events: %s", declaration->faults[fault].id, quo_run_n_events (buggy),
                  effect->harm != NULL ? effect->harm : "no harm");
  g_assert_cmpuint (quo_sim_get_config (quo_run_sim (buggy))->faults, ==, (guint64) 1 << fault);
  /* A scenario of the gallery expects its harm. The others expect the guarantees that they lose. */
  if (strstr (quo_algorithm_find_bug (quo_algorithm_of (declaration), 0, fault)->example,
              "bug-examples/")
      != NULL)
    for (guint i = 0; i < quo_run_n_outcomes (buggy); i++)
      g_assert_true (!quo_run_outcome (buggy, i)->is_met && quo_run_outcome (restored, i)->is_met);
  g_assert_cmpint (effect->status, ==, QUO_BUG_HARMFUL);
  if (effect->status == QUO_BUG_UNAFFECTED)
    return;
  g_assert_cmpuint (effect->change_event, <=, effect->harm_event);
  g_assert_cmpuint (effect->harm_event, <, quo_run_n_events (buggy));
  assert_unharmed (restored);
  assert_same_before (buggy, restored, quo_run_first_change (buggy, restored, fault, NULL));

  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, effect->change_event, NULL);
  const GArray *lines = step->listing != NULL ? step->listing->lines : NULL;
  gboolean is_on_its_line = FALSE;

  quo_each (const QuoListingLine, line, lines)
    quo_each (const QuoLineBug, bug, line->bugs)
      is_on_its_line
        |= line->rule == effect->change_rule && bug->fault == fault && bug->took_effect;
  g_assert_true (is_on_its_line);
  if (is_on_its_line)
    g_test_message ("  %s", step->sentence.text);
  check_pairs (example, fault, lines);
}

static void
test_examples (gconstpointer data)
{
  const QuoDeclaration *declaration = data;
  gboolean needs_all
    = g_str_equal (declaration->id, "raft") || g_str_equal (declaration->id, "two-phase-commit");

  for (guint i = 0; declaration->faults[i].id != NULL; i++)
    if (quo_bug_has_example (declaration, i))
      check_example (declaration, i);
    else if (needs_all)
      g_assert_cmpstr (quo_bug_rule_name (declaration, i), ==, NULL);
}

static QuoBugEffect *
effect_of (QuoScenario *scenario, const char *bug)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);
  const gint is_cancelled = TRUE;
  guint fault = 0;

  while (!g_str_equal (quo_scenario_protocol (scenario)->declaration.faults[fault].id, bug))
    fault++;
  g_assert_null (quo_run_bug_effect (run, fault, &is_cancelled));
  return quo_run_bug_effect (run, fault, NULL);
}

/* Runs the example of a Raft bug with one setting changed, and returns the effect of @bug. */
static QuoBugEffect *
effect_in (const char *example, const char *path, const char *json, const char *bug)
{
  g_autofree char *name = g_strconcat ("../bug-examples/raft-", example, NULL);
  g_autoptr (QuoScenario) stored = scenario_shipped (name);
  g_autoptr (QuoScenario) scenario = quo_scenario_with_value_json (stored, path, json, NULL);

  return effect_of (scenario, bug);
}

static void
test_no_effect (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (
    "{\"quorate\": 1, \"protocol\": \"causal-store\", \"nodes\": [\"A\", \"B\"], \"until\": \"1s\","
    " \"fault\": \"forget-sessions\","
    " \"script\": [{\"at\": \"1ms\", \"do\": \"crash\", \"node\": \"A\", \"lasts\": \"1ms\"}]}");
  g_autoptr (QuoBugEffect) effect = effect_of (scenario, "forget-sessions");

  g_assert_cmpint (effect->status, ==, QUO_BUG_UNAFFECTED);
}

static void
test_blame (void)
{
  static const char bugs[] = "[\"vote-for-short-log\", \"count-duplicate-vote\", \"forget-vote\"]";
  g_autoptr (QuoBugEffect) guilty
    = effect_in ("vote-for-short-log", "fault", bugs, "vote-for-short-log");
  g_autoptr (QuoBugEffect) idle
    = effect_in ("vote-for-short-log", "fault", bugs, "count-duplicate-vote");
  g_autoptr (QuoBugEffect) renumbering
    = effect_in ("vote-for-short-log", "fault", bugs, "forget-vote");
  g_autoptr (QuoBugEffect) bystander
    = effect_in ("ack-before-sync", "fault", "[\"ack-before-sync\", \"read-without-round\"]",
                 "read-without-round");

  g_assert_cmpint (guilty->status, ==, QUO_BUG_HARMFUL);
  g_assert_cmpint (idle->status, ==, QUO_BUG_UNAFFECTED);
  g_assert_cmpuint (idle->change_event, ==, QUO_NO_EVENT);
  g_assert_cmpint (renumbering->status, ==, QUO_BUG_UNAFFECTED);
  g_assert_cmpint (bystander->status, ==, QUO_BUG_HARMLESS);
  g_assert_null (bystander->harm);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
    {
      const QuoDeclaration *declaration = &(*each)->declaration;
      g_autofree char *path
        = g_strdup_printf ("/without-rule/examples/%s/harm-needs-the-bug", declaration->id);

      if (quo_algorithm_of (declaration) != NULL)
        g_test_add_data_func (path, declaration, test_examples);
    }
  g_test_add_func ("/without-rule/only-the-cause-is-blamed", test_blame);
  g_test_add_func ("/without-rule/clearing-nothing-is-no-change", test_no_effect);
  generated_add_cases ("/without-rule/same-before-the-first-change", 40, 200, check_generated);
  return g_test_run ();
}
