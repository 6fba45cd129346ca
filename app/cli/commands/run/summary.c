/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Formats the answer of a run, and suggests a command to try next. */

#include "cli/report/summary.h"
#include "answer/caveats.h"
#include "answer/wording/outcome-text.h"
#include "base/each.h"
#include "base/sentences.h"
#include "cli/options/overrides.h"
#include "cli/options/program.h"
#include "cli/output/columns.h"
#include "cli/output/shell.h"
#include "cli/report/outcomes.h"
#include "explore/what-if.h"
#include "run/blame-timestamp.h"
#include "run/exercised.h"
#include "run/verdicts.h"
#include "scenario/program.h"
#include "sim/client/queue.h"
#include "trace/annotations.h"
#include "trace/text/describe.h"

#include <string.h>

/* The limit of the short report. */
#define CAVEAT_LINES 2

static void
print_cause (const QuoFinding *finding, GHashTable *seen)
{
  if (finding->cause != NULL && g_hash_table_add (seen, finding->cause))
    quo_cli_item ("  ", _ ("Cause: %s"), finding->cause);
}

static void
print_details (const QuoFinding *finding, GHashTable *seen)
{
  if (quo_finding_is_check (finding) && *finding->sentence != '\0')
    quo_cli_item ("  ", "%s", finding->sentence);
  if (finding->course != NULL)
    quo_cli_item ("  ", "%s", finding->course);
  print_cause (finding, seen);
}

/* Returns the id that a scenario uses for a model or invariant, with its scope. */
static char *
name_subject (QuoRun *run, const QuoFinding *finding)
{
  g_autofree char *client = finding->nodes->len > 0 ? quo_finding_list_nodes (finding, run) : NULL;
  g_autofree char *bound
    = finding->verdict != NULL ? quo_verdict_bound_text (finding->verdict) : NULL;
  const char *limits[] = { finding->key, client, bound };
  GString *name = g_string_new (finding->subject);

  for (guint i = 0; i < G_N_ELEMENTS (limits); i++)
    if (limits[i] != NULL)
      g_string_append_printf (name, " (%s)", limits[i]);

  return g_string_free (name, FALSE);
}

static gboolean
has_location (const QuoFinding *finding)
{
  return finding->subject != NULL && finding->event != QUO_NO_EVENT
         && (finding->verdict == NULL || finding->verdict->n_operations > 0);
}

static void
print_statement (QuoRun *run, const QuoFinding *finding)
{
  const char *sign = quo_finding_is_about_service (finding)      ? "! "
                     : finding->standing == QUO_STANDING_OUTCOME ? "* "
                     : !quo_finding_is_bad (finding)             ? "? "
                     : finding->is_required                      ? "✗ "
                                                                 : "! ";

  if (!has_location (finding))
    {
      quo_cli_item (sign, "%s", quo_finding_statement (finding));
      return;
    }

  g_autofree char *name = name_subject (run, finding);
  g_autofree char *time = quo_trace_time_text (quo_run_trace (run), finding->time, 4);

  quo_cli_item (sign, _ ("%s is violated at %s (event %u)"), name, time, finding->event);
}

/* @seen: the set of causes that the report has stated, and does not repeat */
void
quo_cli_print_finding (QuoRun *run, const QuoFinding *finding, GHashTable *seen)
{
  print_statement (run, finding);
  print_details (finding, seen);
}

/* Whether a check has failed or is undecided. */
static gboolean
is_unmet (const QuoFinding *finding)
{
  return finding->is_required && !finding->is_expected && finding->standing != QUO_STANDING_HOLDS;
}

/* Whether it is a violation or harm that no requirement is about. */
static gboolean
is_anomaly (const QuoFinding *finding)
{
  return !finding->is_required && quo_finding_is_bad (finding);
}

/* Whether a problem gets a line below the facts. They already name the violated models. */
static gboolean
is_further_problem (const QuoAnswer *answer, const QuoFinding *finding)
{
  if (quo_answer_states (answer, finding))
    return FALSE;
  if (quo_finding_is_about_service (finding))
    return finding->event != QUO_NO_EVENT;
  if (finding == answer->main || g_str_equal (finding->sentence, answer->main->sentence))
    return FALSE;
  return is_unmet (finding) || is_anomaly (finding);
}

/* Whether it is an outcome that the answer's sentence does not state. */
static gboolean
is_further_outcome (const QuoAnswer *answer, const QuoFinding *finding)
{
  return quo_finding_is_notable_outcome (finding) && !quo_answer_states (answer, finding);
}

/* Returns a set with the explanations that the facts and the advice have stated. */
GHashTable *
quo_cli_list_stated (const QuoAnswer *answer)
{
  GHashTable *seen = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_add (seen, answer->main->sentence);
  if (answer->main->cause != NULL)
    g_hash_table_add (seen, answer->main->cause);
  if (answer->cause == NULL)
    return seen;
  g_hash_table_add (seen, answer->cause->brief);
  quo_each (const QuoCauseMember, member, answer->cause->members)
    g_hash_table_add (seen, member->text);
  if (answer->cause->mechanism != NULL)
    g_hash_table_add (seen, answer->cause->mechanism);
  return seen;
}

/* Prints the unmet expectations that the headline does not state. */
static void
print_unmet_expectations (QuoRun *run, const QuoAnswer *answer)
{
  quo_each (const QuoFinding, finding, answer->findings)
    {
      if (finding->expectation < 0 || !is_unmet (finding) || !is_further_problem (answer, finding))
        continue;
      print_statement (run, finding);
      if (*finding->sentence != '\0')
        quo_cli_item ("  ", "%s", finding->sentence);
    }
}

/* Whether a model or an invariant holds as the scenario expects. */
static gboolean
has_kept_guarantee (QuoRun *run)
{
  const GArray *findings = quo_run_answer (run)->findings;

  quo_each (const QuoFinding, finding, findings)
    if (finding->standing == QUO_STANDING_HOLDS && finding->subject != NULL && finding->is_expected
        && finding->is_required)
      return TRUE;

  return FALSE;
}

static void
print_number_of_warnings (void)
{
  guint n = quo_cli_n_warnings ();

  if (n > 0)
    quo_cli_item ("", g_dngettext (NULL, "%u warning", "%u warnings", n), n);
}

/* Counts the expectations and warnings. */
static void
print_tally (QuoRun *run)
{
  g_autoptr (GString) text = g_string_new (NULL);
  guint n_met = 0, n_skipped = 0, n_warnings = quo_cli_n_warnings ();

  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    {
      n_met += quo_run_outcome (run, i)->is_met && quo_run_has_evidence (run, i);
      n_skipped += quo_run_outcome (run, i)->is_skipped ? 1 : 0;
    }
  if (quo_run_n_outcomes (run) == 0)
    print_number_of_warnings ();
  if (quo_run_n_outcomes (run) == 0 || n_met + n_skipped + n_warnings == 0)
    return;
  g_string_printf (text, g_dngettext (NULL, "%u expectation met", "%u expectations met", n_met),
                   n_met);
  if (n_skipped > 0)
    g_string_append_printf (text, _ (", %u skipped"), n_skipped);
  if (n_warnings > 0)
    g_string_append_printf (text, g_dngettext (NULL, "; %u warning", "; %u warnings", n_warnings),
                            n_warnings);
  quo_cli_item (n_met > 0 ? "✓ " : "", "%s", text->str);
}

/* Returns the caveats as sentences, and then what a pass assumes of the system. */
static GPtrArray *
word_caveats (QuoRun *run, const GArray *caveats)
{
  GPtrArray *texts = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *defaults = NULL;

  quo_each (const QuoCaveat, caveat, caveats)
    {
      g_autofree char *both = quo_join_sentences (caveat->text, caveat->detail);

      g_ptr_array_add (texts, g_strdup_printf (_ ("Caveat: %s"), both));
    }
  if (quo_run_answer (run)->result == QUO_ANSWER_PASSED && quo_run_n_outcomes (run) > 0
      && !quo_scenario_has_programs (quo_run_scenario (run)))
    defaults = quo_run_describe_defaults (run);
  if (defaults != NULL)
    g_ptr_array_add (texts, g_steal_pointer (&defaults));

  return texts;
}

/* Prints the first caveat, which loses its last sentences, clauses or words if it is long. */
static void
print_short_caveat (QuoRun *run, const GArray *caveats)
{
  g_autoptr (GPtrArray) texts = word_caveats (run, caveats);

  if (texts->len == 0)
    return;

  g_autoptr (GString) text = g_string_new (texts->pdata[0]);

  while (quo_cli_count_lines ("– ", text->str) > CAVEAT_LINES)
    {
      const char *stop = g_strrstr (text->str, ". ");
      const char *clause = stop != NULL ? stop : g_strrstr (text->str, "; ");
      const char *end = clause != NULL ? clause : strrchr (text->str, ' ');

      g_string_truncate (text, (gsize) (end - text->str));
      g_string_append (text, stop != NULL ? "" : "…");
    }
  quo_cli_item ("– ", "%s", text->str);
}

static void
print_queued_action (QuoRun *run)
{
  guint32 queued = quo_run_scenario (run) != NULL ? quo_sim_first_queued_action (quo_run_sim (run))
                                                  : QUO_NO_EVENT;
  g_autoptr (GString) what = g_string_new (NULL);
  QuoEvent action;

  if (queued == QUO_NO_EVENT)
    return;
  quo_trace_read (quo_run_trace (run), queued, &action);
  quo_describe_event (quo_run_trace (run), &action, what);
  /* Translators: as in “script action 3 is still queued at its client”. */
  quo_cli_item ("! ", _ ("%s is still queued at its client"), what->str);
}

static void
print_saved_writes (QuoRun *run)
{
  g_autofree char *text = quo_run_describe_saved_writes (run);

  if (text != NULL)
    quo_cli_item ("! ", "%s", text);
}

/* The full report lists the expectations and the violations, but no other undecided invariant. */
static gboolean
is_listed_as_check (const QuoFinding *finding)
{
  return finding->is_required
         && (finding->expectation >= 0 || finding->standing != QUO_STANDING_UNDECIDED);
}

/* Begins the full report, which goes on to list every check. */
void
quo_cli_print_answer (QuoRun *run, const GArray *caveats)
{
  const QuoAnswer *answer = quo_run_answer (run);
  g_autoptr (GPtrArray) texts = word_caveats (run, caveats);
  g_autoptr (GHashTable) seen = quo_cli_list_stated (answer);

  quo_each (const QuoFinding, finding, answer->findings)
    if (is_further_outcome (answer, finding)
        || (!is_listed_as_check (finding) && is_further_problem (answer, finding)))
      quo_cli_print_finding (run, finding, seen);
  print_tally (run);
  quo_each_pointer (const char, text, texts)
    quo_cli_item ("– ", "%s", text);
  print_saved_writes (run);
  print_queued_action (run);
}

void
quo_cli_summarize_run (QuoRun *run, const GArray *caveats)
{
  print_unmet_expectations (run, quo_run_answer (run));
  print_saved_writes (run);
  print_number_of_warnings ();
  print_short_caveat (run, caveats);
  if (quo_run_status (run) == QUO_SIM_MORE
      && quo_scenario_until (quo_run_scenario (run)) == QUO_TIME_NEVER)
    {
      g_autofree char *end = quo_time_format_short (quo_run_end (run), 4);

      quo_cli_item ("", _ ("The run stopped at %s, because the scenario has no “until”."), end);
    }
}

static void
print_command (const char *command, const char *input, const char *options)
{
  g_autofree char *arguments = g_strconcat (input, options, NULL);
  g_autofree char *words = quo_cli_shell_words (arguments);

  /* A line break would keep the command from being pasted. */
  quo_cli_line ("%s quorate-cli %s %s", _ ("Next:"), command, words);
}

/* Prints one command that works on the same run, unless @file cannot be read again. */
void
quo_cli_suggest_commands (QuoRun *run,
                          const GArray *caveats,
                          const char *file,
                          gboolean has_what_if)
{
  const QuoCaveat *caveat = caveats->len > 0 ? &g_array_index (caveats, QuoCaveat, 0) : NULL;
  g_autofree char *path = quo_shipped_find (file);
  g_autofree char *input = quo_cli_repeat_input (file, TRUE);
  g_autofree char *variant = quo_cli_repeat_input (file, FALSE);

  if (input == NULL || g_str_equal (path, "-") || g_str_has_prefix (path, "/dev/")
      || !g_file_test (path, G_FILE_TEST_IS_REGULAR) || quo_cli_has_program ()
      || quo_run_is_cut_short (run))
    {
      quo_cli_item ("", "%s", _ ("Add --verbose for the full report."));
      return;
    }

  gboolean suggests_what_if = !has_what_if && quo_what_if_suits (run);

  if (caveat != NULL && caveat->settings != NULL)
    {
      if (suggests_what_if)
        quo_cli_item ("", "%s",
                      _ ("Add --what-if to see where one more fault would harm this run."));
      print_command ("run", input, caveat->settings);
    }
  else if (suggests_what_if)
    print_command ("run", input, " --what-if");
  else if (has_kept_guarantee (run) && variant != NULL
           && quo_run_answer (run)->result == QUO_ANSWER_PASSED
           && !quo_scenario_has_programs (quo_run_scenario (run)))
    print_command ("search", variant, " --time 10s");
  else
    print_command ("export", input, " -o run.png");
}
