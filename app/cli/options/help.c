/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/options/help.h"

#include "cli/options/reading.h"

#include "cli/cli.h"
#include "cli/output/columns.h"
#include "cli/output/shell.h"
#include "scenario/starter.h"

#define OPTION_WIDTH 24

typedef struct
{
  const char *command;
  const char *description;
  const char *examples[2];
} Help;

static const Help pages[] = {
  { "run",
    N_ ("Simulate each scenario and check its expectations and invariants. The report gives "
        "the verdict and its cause; --verbose adds every expectation, event counts and metrics."),
    { "run raft-leader-crash", "run raft-split-vote --seed 42 --events notable" } },
  { "export",
    N_ ("Draw a scenario, trace or history as an SVG, PNG or PDF figure, or as an animated "
        "HTML page. Typed exercises become a worksheet with --size a4 and --hide verdict."),
    { "export raft-stale-read -o stale-read.png",
      "export raft-leader-crash --view network --at 1.2s -o cluster.png" } },
  { "convert",
    N_ ("Convert a run to a text format that other tools can read: a Mermaid or PlantUML "
        "diagram, a ShiViz log or an OpenTelemetry trace."),
    { "convert raft-split-vote --format mermaid -o election.mmd",
      "convert quorum-stale-read --format otlp -o trace.json" } },
  { "views",
    N_ ("List the views that “export” can draw for a scenario, trace or history."),
    { "views raft-leader-crash", "views quorum-stale-read" } },
  { "validate",
    N_ ("Read scenarios, strategies, histories or traces without simulating them, and report "
        "errors and warnings with their locations."),
    { "validate raft-leader-crash", "validate raft-split-vote quorum-stale-read --format json" } },
  { "describe",
    N_ ("Describe a protocol's states, messages, options, invariants and metrics, or define a "
        "consistency model. “scenario” describes the file format, “actions” lists what a script "
        "can do, and an action's name gives its keys. Without an argument, list the protocols."),
    { "describe raft --algorithm", "describe linearizable" } },
  { "list",
    N_ ("List the bundled scenarios, or those that match all of the words, best first. Other "
        "commands accept their names in place of a file."),
    { "list", "list stale read" } },
  { "new",
    N_ ("Print a small scenario to start from. Every built-in protocol has a starter of the same "
        "name. With --from, copy any bundled scenario instead."),
    { "new raft -o mine.quorate.json", "new --from raft-leader-crash -o copy.quorate.json" } },
  { "script",
    N_ ("Simulate a scenario and write a copy in which the random faults (“chaos”) are "
        "replaced by explicit script actions that you can edit."),
    { "script raft-election --set 'chaos=[{\"do\":\"crash\",\"rate\":\"2/s\"}]'",
      "script raft-election --set 'chaos=[{\"do\":\"pause\",\"rate\":\"2/s\"}]' -o out.json" } },
  { "search",
    N_ ("Inject random faults until a guarantee or an invariant is violated, then shrink the "
        "counterexample and write it as a scenario. With --every-order, explore all "
        "interleavings up to a given depth instead."),
    { "search raft-leader-crash --faults crash,partition --runs 100",
      "search quorum-stale-read --for linearizable -o found.quorate.json" } },
  { "sweep",
    N_ ("Run a scenario for a range of seeds and for each combination of settings, then "
        "summarize the chosen metrics or list the seeds that failed."),
    { "sweep raft-leader-crash --seeds 1..20 --failed",
      "sweep raft-leader-crash --set network.loss=0,0.1 --measure elections" } },
  { "test",
    N_ ("Run a program on every node of a simulated cluster and check it with a Maelstrom "
        "workload. The options are those of “maelstrom test”. A failing run is saved as a "
        "scenario that the window can open."),
    { "test -w echo --bin ./node --node-count 1 --time-limit 10",
      "test -w broadcast --bin ./node --node-count 5 --time-limit 20 --nemesis partition" } },
  { "check",
    N_ ("Check the client operations of a history, trace or scenario against consistency "
        "models. Each verdict is “holds”, “violated” or “undecided”. The report gives the weakest "
        "models that are violated and the strongest that hold; --verbose lists all. A typed "
        "exercise is answered instead: it has one line of events for each process, as in “P1: a "
        "s1 r2”, or one line of terms for each Raft server, as in “S1: 1 1 2”."),
    { "check raft-leader-crash", "check quorum-stale-read --model linearizable --explain" } },
  { "handout",
    N_ ("Write an exercise without its solution and its explanation, as a file or as a link to "
        "the web page. It keeps the goal, the allowed actions, the hint and the narration."),
    { "handout task-stop-the-cluster -o homework.quorate.json",
      "handout task-stop-the-cluster --link https://example.org/quorate/" } },
  { "grade",
    N_ ("Run the exercise with the script of each answer, and say whether that solves it. An "
        "answer is a saved file or a link. A folder gives one row for each of its files. A table "
        "in CSV, or a list with one link on each line, gives one row for each record, and "
        "--format csv returns it with the marks as added columns."),
    { "grade task-stop-the-cluster answers.csv",
      "grade task-stop-the-cluster answers.csv --format csv" } },
  { "monitor",
    N_ ("Simulate a scenario and report each replica's lag, the periods in which replicas "
        "diverged, stale reads, split brains and lost writes."),
    { "monitor raft-leader-crash --threshold 1s",
      "monitor quorum-stale-read --format openmetrics" } },
  { "advise",
    N_ ("Recommend a consistency model and matching database settings, based on your answers "
        "to a short questionnaire or on a strategy file. An answer can also be a model: strong, "
        "causal, eventual or weak."),
    { "advise fresh single-key", "advise e-commerce --database mongodb" } },
  { "spectrum",
    N_ ("Run the same workload at several consistency levels and compare latency, "
        "availability and staleness."),
    { "spectrum --seeds 2", "spectrum --quorum 3 --seeds 2" } },
  { "try",
    N_ ("Run an experiment on a temporary local cluster of PostgreSQL, etcd, Redis or MongoDB, "
        "and compare the result with the simulation. EXPERIMENT is a bundled name, a scenario "
        "file or a recording. Without an argument, list the bundled experiments."),
    { "try", "try postgresql-async-standby --recorded" } },
};

static const Help *
find_page (const char *command)
{
  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    if (g_str_equal (pages[i].command, command))
      return &pages[i];

  g_assert_not_reached ();
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (*(char *const *) a, *(char *const *) b);
}

/* Returns: (transfer full): the names of the bundled "strategies" or "starters", sorted */
char **
quo_cli_bundled_names (const char *kind)
{
  g_autofree char *path = quo_data_path (kind);
  g_autoptr (GDir) folder = g_dir_open (path, 0, NULL);
  GPtrArray *names = g_ptr_array_new ();
  const char *file;

  while (folder != NULL && (file = g_dir_read_name (folder)) != NULL)
    g_ptr_array_add (names, g_strndup (file, strcspn (file, ".")));
  g_ptr_array_sort (names, compare_names);
  g_ptr_array_add (names, NULL);

  return (char **) g_ptr_array_free (names, FALSE);
}

/* Returns: (transfer full): the names that "new" accepts, those of the start page last */
char **
quo_cli_starter_names (void)
{
  g_auto (GStrv) released = quo_cli_bundled_names ("starters");
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();

  g_strv_builder_addv (names, (const char **) released);
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    g_strv_builder_add (names, quo_starter_get (i)->name);
  return g_strv_builder_end (names);
}

/* Inserts @joint before the last @separator that leaves @text within the width. */
static void
break_line (GString *text, const char *separator, const char *joint)
{
  gssize room = QUO_CLI_COLUMNS - 2;
  const char *last = g_strrstr_len (text->str, room, separator);

  if ((gssize) text->len > room && last != NULL)
    g_string_insert (text, last - text->str, joint);
}

static void
print_option (const GOptionEntry *option)
{
  g_autoptr (GString) name = g_string_new (NULL);

  if (option->short_name != '\0')
    g_string_append_printf (name, "-%c, ", option->short_name);
  g_string_append_printf (name, "--%s", option->long_name);
  if (option->arg_description != NULL)
    g_string_append_printf (name, "=%s", _ (option->arg_description));
  break_line (name, "|", "\n      ");
  quo_cli_entry (name->str, OPTION_WIDTH, _ (option->description));
}

static gboolean
is_for_imports (const GOptionEntry *option)
{
  const GOptionEntry *tables[] = { quo_cli_convention_options (), quo_cli_reading_options };

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    for (const GOptionEntry *each = tables[i]; each->long_name != NULL; each++)
      if (each->description == option->description)
        return TRUE;
  return FALSE;
}

/* Prints nothing if the group is empty. */
static void
print_group (const char *heading, const GOptionEntry *options, gboolean wants_imports)
{
  for (const GOptionEntry *option = options; option->long_name != NULL; option++)
    {
      if ((option->flags & G_OPTION_FLAG_HIDDEN) != 0 || is_for_imports (option) != wants_imports)
        continue;
      if (heading != NULL)
        g_print ("\n%s\n", g_steal_pointer (&heading));
      print_option (option);
    }
}

/* @usage is the name of the command, followed by its operands. */
void
quo_cli_print_help (const char *usage, const GOptionEntry *options)
{
  g_autofree char *command = g_strndup (usage, strcspn (usage, " "));
  const Help *page = find_page (command);

  g_print (_ ("Usage:\n  quorate-cli %s [OPTION…]\n\n"), usage);
  quo_cli_wrap (_ (page->description), 0);
  if (g_str_equal (command, "advise"))
    {
      g_auto (GStrv) names = quo_cli_bundled_names ("strategies");
      g_autofree char *list = g_strjoinv (", ", names);

      quo_cli_item ("", _ ("Bundled strategies: %s."), list);
    }
  print_group (_ ("Options:"), options, FALSE);
  print_group (_ ("Options for imported histories and traces:"), options, TRUE);
  g_print ("\n%s\n", _ ("Examples:"));
  for (guint i = 0; i < G_N_ELEMENTS (page->examples); i++)
    {
      g_autoptr (GString) line = g_string_new ("quorate-cli ");
      g_autofree char *words = quo_cli_shell_words (page->examples[i]);

      break_line (g_string_append (line, words), " -", quo_cli_shell_continuation ());
      g_print ("  %s\n", line->str);
    }
}
