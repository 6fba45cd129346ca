/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks the listings of every protocol that has them. tests/README.md explains how to add cases. */

#include "checks.h"
#include "common/generated.h"
#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "scenario/controls.h"
#include "sim/results/step-bounds.h"
#include "sim/sim.h"

#include <locale.h>

#define CLIENT   "client"                 /* the group of the engine's own listings */
#define N_EVENTS sample_size (1500, 6000) /* checked of each run */
#define N_WORDED 3                        /* steps with the same decisions */

static GHashTable *reached;   /* "listing's address, rule" */
static GHashTable *reported;  /* the messages of failures */
static GHashTable *paths;     /* the decisions of a step -> how often they occurred */
static GHashTable *sentences; /* the combinations of templates that were printed */
static const QuoAlgorithm *client_algorithm;
static GHashTable *cards; /* the combinations of lines that were printed */
static gboolean prints_sentences, prints_cards;

/* Takes @mistake, and reports it once. */
static void
report (char *mistake, const char *name, QuoStepper *stepper, guint32 event)
{
  if (mistake == NULL)
    return;
  g_test_fail ();
  if (!g_hash_table_add (reported, mistake))
    return;
  g_printerr ("MISTAKE in %s: %s\n", name, mistake);
  if (stepper != NULL)
    {
      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, event, NULL);
      g_autofree char *text = quo_algorithm_step_to_text (step);

      g_printerr ("event %u: %s\n", event, text);
    }
}

static char *
line_key (const QuoListingSpec *listing, guint rule)
{
  return g_strdup_printf ("%p %u", (gconstpointer) listing, rule);
}

/* Returns whether few executions so far have made the same decisions. */
static gboolean
note_path (const QuoExecution *execution)
{
  guint hash = g_direct_hash (execution->listing) + execution->n_earlier;

  quo_each (const QuoDecision, decision, execution->decisions)
    hash = hash * 1000003 + 2 * decision->rule + decision->answer + g_direct_hash (decision->bug);

  guint n = GPOINTER_TO_UINT (g_hash_table_lookup (paths, GUINT_TO_POINTER (hash)));

  g_hash_table_insert (paths, GUINT_TO_POINTER (hash), GUINT_TO_POINTER (n + 1));
  if (n == 0)
    quo_each (const QuoDecision, decision, execution->decisions)
      g_hash_table_add (reached, line_key (execution->listing, decision->rule));
  if (execution->algorithm != quo_algorithm_of (execution->config->declaration))
    client_algorithm = execution->algorithm;
  return n < N_WORDED;
}

/* Prints one sentence for each combination of templates. */
static void
print_sentence (const QuoExecution *execution, QuoTrace *trace)
{
  g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
  const QuoDecision *deciding
    = quo_execution_decision (execution, quo_execution_deciding (execution));
  const char *text = quo_execution_sentence (execution, trace, texts).text;
  GString *key = g_string_new (execution->listing->id);

  quo_each (const QuoDecision, decision, execution->decisions)
    {
      const QuoRuleSpec *rule = &execution->algorithm->rules[decision->rule];

      if (decision == deciding || rule->clause != NULL || (rule->also != NULL && decision->answer))
        g_string_append_printf (key, " %u %d %p", decision->rule, decision->answer,
                                (gconstpointer) decision->bug);
    }
  if (g_hash_table_add (sentences, g_string_free (key, FALSE)))
    g_print ("# SENTENCE %s: %s\n", execution->listing->id, text);
}

/* Prints one card for each rule and answer. */
static void
print_card (const QuoRuleSpec *rule, const QuoRuling *ruling)
{
  if (g_hash_table_add (cards,
                        g_strdup_printf ("%p %d", (gconstpointer) rule, ruling->result.answer)))
    g_print ("# CARD %s: %s\n", rule->id, ruling->text);
}

static char *
check_cards (const QuoExecution *execution, QuoTrace *trace)
{
  char *mistake = NULL;

  for (guint i = MAX (execution->n_earlier, 1); i < execution->decisions->len && !mistake; i++)
    {
      const QuoRuleSpec *rule
        = &execution->algorithm->rules[quo_execution_decision (execution, i)->rule];
      g_autoptr (QuoRuling) ruling = quo_ruling_new (trace, execution, i);

      if (rule->id == NULL || ruling == NULL)
        continue;
      if (prints_cards && rule->parent == 0)
        print_card (rule, ruling);
      mistake = check_card (ruling);
    }
  return mistake;
}

static char *
check_wording (const QuoExecution *execution, QuoStepper *stepper, QuoTrace *trace)
{
  if (quo_execution_deciding (execution) == 0)
    return g_strdup_printf ("%s has a path without a sentence", execution->listing->id);

  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, execution->step, NULL);
  g_autofree char *text = quo_algorithm_step_to_text (step);
  const char *unfilled = strstr (text, "{?");

  if (prints_sentences)
    print_sentence (execution, trace);
  return unfilled != NULL
           ? g_strdup_printf ("%.*s} is not reported", (int) strcspn (unfilled, "}"), unfilled)
           : NULL;
}

static char *
check_explained (QuoStepper *stepper, QuoRun *run, guint32 index, GPtrArray *executions)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  if (event.node >= quo_trace_n_nodes (trace) || !quo_sim_is_stop (quo_run_sim (run), index))
    return NULL;
  quo_each_pointer (const QuoExecution, execution, executions)
    if (quo_execution_decision (execution, execution->n_earlier)->event == index)
      return NULL;

  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, index, NULL);

  return step->listing == NULL
           ? g_strdup_printf ("no listing (kind %u, number %u)", event.kind, event.what)
           : NULL;
}

static char *
digest_of (QuoScenario *scenario, gboolean is_recorded, QuoTime *ret_end)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);
  g_autoptr (QuoSim) sim = quo_sim_new (config);
  g_autoptr (QuoDecisionLog) log = is_recorded ? quo_decision_log_new (sim) : NULL;

  quo_sim_run (sim, quo_run_planned_end (scenario), N_EVENTS, NULL);
  *ret_end = quo_sim_now (sim);
  return quo_trace_digest (quo_sim_trace (sim));
}

/* With @is_taught, every step of a node must have a listing. */
static void
check_scenario (QuoScenario *scenario, const char *name, gboolean is_taught)
{
  QuoTime end = 0;
  g_autofree char *plain = digest_of (scenario, FALSE, &end);
  g_autofree char *recorded = digest_of (scenario, TRUE, &end);
  g_autoptr (QuoRun) run = quo_run_new (scenario, end, NULL, NULL, NULL);
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autoptr (GHashTable) answers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  if (!g_str_equal (plain, recorded))
    report (g_strdup ("recording changes the digest"), name, NULL, 0);
  for (guint32 i = 0; i < quo_run_n_events (run); i = quo_sim_step_last (quo_run_sim (run), i) + 1)
    {
      g_autoptr (GPtrArray) executions = quo_stepper_executions (stepper, i, NULL);

      if (is_taught)
        report (check_explained (stepper, run, i, executions), name, stepper, i);
      quo_each_pointer (const QuoExecution, execution, executions)
        {
          report (check_path (execution), name, stepper, i);
          report (check_fields (execution, replay), name, stepper, i);
          report (check_answers (execution, answers), name, stepper, i);
          if (note_path (execution))
            {
              report (check_display (execution, quo_run_trace (run)), name, stepper, i);
              report (check_wording (execution, stepper, quo_run_trace (run)), name, stepper, i);
              report (check_cards (execution, quo_run_trace (run)), name, stepper, i);
            }
        }
    }
}

static void
check_generated (guint seed, const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);

  check_scenario (scenario, g_test_get_path (), FALSE);
}

static void
check_crashes (QuoScenario *starter, const char *name)
{
  guint n_times = sample_size (5, 20);
  QuoTime end = quo_run_planned_end (starter);

  for (guint i = 0; i < quo_scenario_n_nodes (starter) * n_times; i++)
    {
      g_autofree char *node = quo_scenario_participant (starter, i / n_times);
      g_autofree char *text = g_strdup_printf (
        "{\"do\": \"crash\", \"node\": \"%s\", \"at\": \"%ums\", \"lasts\": \"%ums\"}", node,
        (guint) (end / QUO_MILLISECOND * (i % n_times) / n_times + 1),
        (guint) (end / QUO_MILLISECOND / (i % 2 ? 3 : 20)));
      g_autofree char *variant = g_strconcat (name, " with ", text, NULL);
      g_autoptr (JsonNode) action = json_from_string (text, NULL);
      g_autoptr (GError) error = NULL;
      g_autoptr (QuoScenario) crashed
        = quo_scenario_with_action (starter, json_node_get_object (action), &error);

      g_assert_no_error (error);
      check_scenario (crashed, variant, TRUE);
    }
}

static void
check_settings (QuoScenario *lesson, const char *name)
{
  g_autoptr (QuoControls) controls = quo_controls_new (lesson, NULL);
  QuoControlSetting setting = { { 0 } };
  guint n = 0;

  do
    if (n++ < 3 || (sample_is_full () && n % 4 == 0))
      {
        g_autoptr (QuoScenario) scenario = quo_controls_apply (controls, setting, NULL);

        check_scenario (scenario, name, TRUE);
      }
  while (quo_controls_next (controls, &setting));
}

/* Injects each bug, and makes the disk slow. */
static void
check_variants (QuoScenario *scenario, const char *name)
{
  const QuoFaultSpec *faults = quo_scenario_protocol (scenario)->declaration.faults;
  g_autoptr (QuoScenario) slow = quo_scenario_with_value (scenario, "disk.sync", "7ms", NULL);

  check_scenario (slow, name, FALSE);
  for (guint i = 0; faults != NULL && faults[i].id != NULL; i++)
    {
      g_autoptr (QuoScenario) buggy
        = quo_scenario_with_value (scenario, "fault", faults[i].id, NULL);

      check_scenario (buggy, name, FALSE);
    }
}

static QuoScenario *
load (const char *path)
{
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario = quo_scenario_new_from_file (path, &error);

  g_assert_no_error (error);
  return scenario;
}

static void
check_bundled (const char *protocol, const char *folder)
{
  g_autoptr (GPtrArray) files = scenario_paths (folder);
  g_autofree char *member = g_strdup_printf ("\"protocol\": \"%s\"", protocol);

  quo_each_pointer (const char, path, files)
    {
      g_autofree char *text = NULL;

      g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
      if (strstr (text, member) == NULL)
        continue;

      g_autoptr (QuoScenario) scenario = load (path);

      check_scenario (scenario, path,
                      g_str_equal (folder, "starters") || g_str_equal (folder, "scenarios/course"));
      if (g_str_equal (folder, "scenarios/course"))
        check_settings (scenario, path);
      if (g_str_equal (folder, "starters"))
        {
          check_crashes (scenario, path);
          check_variants (scenario, path);
        }
    }
}

/* The transcript has the sentence of every step, and all of a step that @expected marks with "@". */
static char *
transcribe (QuoScenario *scenario, const char *expected)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  GString *out = g_string_new (NULL);

  for (guint32 i = 0; i < quo_run_n_events (run); i = quo_sim_step_last (quo_run_sim (run), i) + 1)
    {
      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, i, NULL);
      g_autofree char *mark = g_strdup_printf ("@%u ", i);
      g_autofree char *whole = quo_algorithm_step_to_text (step);

      if (strstr (expected, mark) != NULL)
        g_string_append_printf (out, "\n%s%s\n", mark, whole);
      else if (step->listing != NULL)
        g_string_append_printf (out, "%u %s\n", i, step->sentence.text);
    }
  return g_string_free (out, FALSE);
}

static void
check_transcript (QuoScenario *scenario, const char *path)
{
  g_autofree char *file
    = g_strdup_printf ("%.*s.txt", (int) (strlen (path) - strlen (QUO_SCENARIO_SUFFIX)), path);
  g_autofree char *expected = NULL;

  if (!g_file_get_contents (file, &expected, NULL, NULL))
    return;

  g_autofree char *actual = transcribe (scenario, expected);

  if (g_strcmp0 (g_getenv ("QUORATE_UPDATE"), "1") == 0)
    g_assert_true (g_file_set_contents (file, actual, -1, NULL));
  else if (!g_str_equal (actual, expected))
    report (g_strconcat ("the transcript is now\n", actual, NULL), file, NULL, 0);
}

static gboolean
has_cases (const char *group)
{
  g_autofree char *folder
    = g_test_build_filename (G_TEST_DIST, "core", "run", "algorithm", group, NULL);

  return g_file_test (folder, G_FILE_TEST_IS_DIR);
}

static void
check_cases (const char *group)
{
  g_autofree char *folder = g_strconcat ("../tests/core/run/algorithm/", group, NULL);
  g_autoptr (GPtrArray) files = has_cases (group) ? scenario_paths (folder) : NULL;

  quo_each_pointer (const char, path, files)
    {
      g_autoptr (QuoScenario) scenario = load (path);

      check_scenario (scenario, path, FALSE);
      check_transcript (scenario, path);
      if (sample_is_full ())
        check_variants (scenario, path);
    }
}

static void
check_coverage (const QuoAlgorithm *algorithm)
{
  for (const QuoListingSpec *listing = algorithm->listings; listing->id != NULL; listing++)
    for (guint i = 1; i < algorithm->n_rules; i++)
      {
        const char *line = algorithm->rules[i].line;
        g_autofree char *key = line_key (listing, i);

        if (line != NULL && quo_algorithm_position (algorithm, listing, i) >= 0
            && !g_hash_table_contains (reached, key))
          report (g_strdup_printf ("no scenario reaches “%s”", line), listing->id, NULL, 0);
      }
}

static void
test_protocol (gconstpointer data)
{
  const QuoDeclaration *declaration = data;

  report (check_declaration (quo_algorithm_of (declaration), declaration), declaration->id, NULL,
          0);
  check_bundled (declaration->id, "starters");
  check_bundled (declaration->id, "scenarios/course");
  check_bundled (declaration->id, "scenarios");
  check_bundled (declaration->id, "bug-examples");
  check_cases (declaration->id);
  check_coverage (quo_algorithm_of (declaration));
}

static void
test_client (void)
{
  check_cases (CLIENT);
  g_assert_nonnull (client_algorithm);
  report (check_declaration (client_algorithm, &quo_protocols ()[0]->declaration), CLIENT, NULL, 0);
  check_coverage (client_algorithm);
}

/* The generator's seeds go through the simulated protocols in turn. */
static void
add_protocols (const char *only, guint n_rounds)
{
  g_autoptr (GPtrArray) simulated = g_ptr_array_new ();
  g_autoptr (GString) seeds = g_string_new (NULL);

  for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
    if (!(*each)->declaration.has_programs)
      g_ptr_array_add (simulated, (gpointer) & (*each)->declaration);
  for (guint i = 0; i < simulated->len; i++)
    {
      const QuoDeclaration *declaration = simulated->pdata[i];
      g_autofree char *path
        = g_strdup_printf ("/algorithm/%s/listings-match-the-code", declaration->id);

      if (quo_algorithm_of (declaration) == NULL
          || (only != NULL && !g_str_equal (only, declaration->id)))
        continue;
      g_test_add_data_func (path, declaration, test_protocol);
      for (guint round = 0; round < n_rounds; round++)
        g_string_append_printf (seeds, ",%u", round * simulated->len + i + 1);
    }
  if (g_getenv ("QUORATE_SEEDS") != NULL)
    generated_add_cases ("/algorithm/generated", 1, 1, check_generated);
  else if (seeds->len > 0)
    generated_add_seeds ("/algorithm/generated", seeds->str + 1, check_generated);
}

int
main (int argc, char **argv)
{
  g_autofree char *only = NULL;
  int n_rounds = (int) sample_size (3, 15);
  const GOptionEntry entries[] = {
    { "protocol", 0, 0, G_OPTION_ARG_STRING, &only, "Check only this protocol", "ID" },
    { "rounds", 0, 0, G_OPTION_ARG_INT, &n_rounds, "Generated scenarios per protocol", "N" },
    { "sentences", 0, 0, G_OPTION_ARG_NONE, &prints_sentences, "Print each kind of sentence" },
    { "cards", 0, 0, G_OPTION_ARG_NONE, &prints_cards, "Print each kind of compact card" },
    { NULL },
  };
  g_autoptr (GOptionContext) context = g_option_context_new (NULL);

  setlocale (LC_ALL, ""); /* NOLINT(concurrency-mt-unsafe): the test has one thread */
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  g_option_context_add_main_entries (context, entries, NULL);
  g_assert_true (g_option_context_parse (context, &argc, &argv, NULL));
  g_assert_true (only == NULL || g_str_equal (only, CLIENT) || quo_protocol_find (only) != NULL);

  reached = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  reported = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  sentences = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  cards = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  paths = g_hash_table_new (NULL, NULL);
  add_protocols (only, n_rounds);
  if (has_cases (CLIENT) && (only == NULL || g_str_equal (only, CLIENT)))
    g_test_add_func ("/algorithm/client/listings-match-the-code", test_client);
  return g_test_run ();
}
