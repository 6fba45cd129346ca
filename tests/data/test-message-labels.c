/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The labels of all protocols are words, and every node stays within its own state machine. */

#include "base/each.h"
#include "common/scenario-fixture.h"
#include "contract/label.h"
#include "contract/machines.h"
#include "protocol/protocol.h"
#include "trace/text/describe.h"

#include <string.h>

#define EVENTS_MAX 1500
#define NODES_MAX  10
/* A value is never cut, so a detail with a long one exceeds QUO_DETAIL_MAX. */
#define DETAIL_MAX (2L * QUO_DETAIL_MAX)

/* Each kind of notation is a pattern for templates and for the texts that they give. */
static const struct
{
  const char *kind, *pattern, *example;
} banned[] = {
  { "an assignment without spaces", "[^ +]=|=[^ ]", "RequestVote t=2" },
  { "two numbers with a slash", "[\\d}]/[\\d{]", "POSITION {epoch}/{index}" },
  { "a count after a plus", " \\+[\\d{]", "ping +1" },
  { "a number sign", "#(?!})", "UPDATE #3" },
  { "a version with an at sign", "@", "version 1@E2" },
  { "a question mark after a name", "[A-Z]{2}\\?", "DECISION? 1" },
  { "a count after a colon", "\\b(deps|keys|members): (\\d|\\{#)", "Digest, keys: 3" },
  { "a number without a noun", "^[A-Z][\\w-]* (\\d+|\\{[\\w-]+\\})$", "PREPARE 1" },
  { "a name of the implementation", "\\b(Dots|Counts|Registers|\\w+Reply|\\w+Ack)\\b", "Dots" },
  { "a write without a sign", "^write (?!.* = )\\S+ (?!to |from )\\S+$", "write ann here" },
  { "an unfilled placeholder or separator", "\\( |[ (]\\)|[:=,]\\)|  ", "Want ()" },
};

static GRegex *patterns[G_N_ELEMENTS (banned)];

static void
check_words (const char *where, const char *text)
{
  for (guint i = 0; text != NULL && i < G_N_ELEMENTS (banned); i++)
    if (g_regex_match (patterns[i], text, 0, NULL))
      {
        g_test_message ("%s: “%s” has %s", where, text, banned[i].kind);
        g_test_fail ();
      }
}

static void
patterns_match_their_examples (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (banned); i++)
    g_assert_true (g_regex_match (patterns[i], banned[i].example, 0, NULL));
}

static void
check_template (const char *where, const char *label)
{
  g_autoptr (GString) text = g_string_new (label);

  g_string_replace (text, "{key=value}", "{key} = {value}", 0);
  check_words (where, text->str);
}

static void
check_cases (const char *where, const QuoLabelCase *cases)
{
  for (const QuoLabelCase *each = cases; each != NULL && each->when != NULL; each++)
    {
      check_template (where, each->label);
      for (const QuoLabelCase *row = each->rows; row != NULL && row->when != NULL; row++)
        check_template (where, row->label);
    }
}

static void
declarations_use_words (void)
{
  for (const QuoProtocol *const *protocol = quo_protocols (); *protocol != NULL; protocol++)
    {
      const QuoDeclaration *d = &(*protocol)->declaration;

      for (const QuoMessageSpec *each = d->messages; each->id != NULL; each++)
        {
          check_template (d->id, each->label);
          check_template (d->id, each->item);
          check_cases (d->id, each->cases);
        }
      for (const QuoNoteSpec *each = d->notes; each != NULL && each->id != NULL; each++)
        {
          check_template (d->id, each->label);
          check_cases (d->id, each->cases);
        }
    }
}

/* @seen: label to whether it is that of a refusal, plus 1 */
static void
check_message (const char *where, QuoTrace *trace, const QuoEvent *send, GHashTable *seen)
{
  g_autoptr (GString) label = g_string_new (NULL);
  g_autoptr (GString) head = g_string_new (NULL);
  g_autoptr (GString) detail = g_string_new (NULL);
  int is_refusal = quo_message_is_refusal (trace, send);

  quo_describe_message (trace, send, label);
  if (g_hash_table_contains (seen, label->str))
    {
      g_assert_cmpint (GPOINTER_TO_INT (g_hash_table_lookup (seen, label->str)), ==,
                       is_refusal + 1);
      return;
    }
  g_hash_table_insert (seen, g_strdup (label->str), GINT_TO_POINTER (is_refusal + 1));
  check_words (where, label->str);
  quo_describe_message_parts (trace, send, head, detail);
  g_assert_cmpuint (head->len, >, 0);
  g_assert_cmpint (g_utf8_strlen (head->str, -1), <=, QUO_DETAIL_MAX);
  g_assert_cmpint (g_utf8_strlen (detail->str, -1), <=, DETAIL_MAX);
  if (strstr (head->str, "refused") != NULL || strstr (head->str, "rejected") != NULL)
    g_assert_true (is_refusal);
}

static void
check_roles (QuoRun *run, const QuoEvent *event)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *d = quo_trace_declaration (trace);
  QuoChangeReader reader;
  QuoChange change;

  /* A crash resets the role to the default of its field. */
  if (event->node >= quo_trace_n_nodes (trace) || event->kind == QUO_EVENT_CRASH
      || event->kind == QUO_EVENT_DISK_LOST)
    return;

  guint machine = quo_machine_of_node (quo_sim_get_config (quo_run_sim (run)), event->node);

  quo_trace_changes (trace, event->index, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (d->fields[change.field].use == QUO_USE_ROLE)
      g_assert_true (quo_machine_has_role (d, machine, (guint) change.value));
}

static void
bundled_runs_use_words (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");
  guint n_labels = 0;

  quo_each_pointer (const char, path, paths)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

      if (quo_scenario_n_nodes (scenario) > NODES_MAX)
        continue;

      g_autoptr (QuoRun) run
        = quo_run_new (scenario, MIN (quo_scenario_until (scenario), 5 * QUO_SECOND), NULL, NULL,
                       NULL);
      g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      QuoTrace *trace = quo_run_trace (run);

      for (guint32 i = 0; i < MIN (quo_trace_length (trace), EVENTS_MAX); i++)
        {
          QuoEvent event;

          quo_trace_read (trace, i, &event);
          check_roles (run, &event);
          if (event.kind == QUO_EVENT_SEND)
            check_message (path, trace, &event, seen);
        }
      n_labels += g_hash_table_size (seen);
    }
  g_assert_cmpuint (n_labels, >, 2000);
}

static gboolean
has_event (QuoTrace *trace, const char *pattern)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      quo_describe_event (trace, &event, g_string_truncate (text, 0));
      if (g_pattern_match_simple (pattern, text->str))
        return TRUE;
    }
  return FALSE;
}

/* The values are those of each scenario's script. */
static void
labels_say_what_is_carried (void)
{
  static const struct
  {
    const char *scenario, *text;
  } cases[] = {
    { "raft-stale-read", "AppendEntries (x = 2) to S4" },
    { "raft-stale-read", "AppendEntries (no-op) to S2" },
    { "raft-stale-read", "commits x = 1" },
    { "raft-stale-read", "write x = 2 to *" },
    { "raft-stale-read", "response “ok (value 1)” to alice" },
    { "raft-stale-read", "* to S1: blocked by partition" },
    { "raft-split-vote", "vote refused (term 1) to *" },
    { "replicated-last-by-lamport", "state (x = * at time 1) to *" },
    { "causal-broadcast-total", "order (A:1 is number *) to *" },
    { "replicated-same-tick", "state (x = final at 1 s + 1 ns) to *" },
    { "swim-lost-disk", "ack to *" },
    { "swim-lost-disk", "members (C alive (generation 2) and 4 more) to C" },
    { "incident-probes-blocked", "* (A failed) to A" },
    { "causal-broadcast-lost", "holds back B:1, waits for A:1" },
    { "causal-broadcast-merge-at-receipt", "merges the timestamp of B:1 too early" },
    { "experiments/mongodb-secondary-read-prevented", "response “ok (empty)” to alice" },
    { "experiments/mongodb-secondary-read-prevented",
      "response “ok (empty)” from C, rejected by client" },
    { "experiments/mongodb-secondary-read-prevented", "response “ok (value 1)” from C" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoScenario) scenario = scenario_shipped (cases[i].scenario);
      g_autoptr (QuoRun) run = scenario_run (scenario);

      g_test_message ("%s", cases[i].text);
      g_assert_true (has_event (quo_run_trace (run), cases[i].text));
    }
}

static void
counter_is_no_time (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{\"quorate\": 1, \"protocol\": \"quorum-store\", \"until\": \"1s\","
    " \"nodes\": {\"count\": 3}, \"clients\": [{\"id\": \"c\"}], \"script\": ["
    "{\"at\": \"0s\", \"do\": \"write\", \"client\": \"c\", \"value\": \"1\"},"
    "{\"at\": \"500ms\", \"do\": \"write\", \"client\": \"c\", \"value\": \"2\"}]}");

  g_assert_true (has_event (quo_run_trace (run), "Write (x = 1, timestamp 1) to *"));
  g_assert_true (has_event (quo_run_trace (run), "Write (x = 2 at 500 ms) to *"));
}

static void
bad_news_comes_first_and_once (void)
{
  static const char *const scenarios[]
    = { "swim-lost-disk", "swim-slow-ears", "incident-probes-blocked" };
  static const char *const wrong[]
    = { "* alive*, * failed*", "* alive*, * suspected*", "*A failed, A failed*", "ack for *" };

  for (guint i = 0; i < G_N_ELEMENTS (scenarios); i++)
    {
      g_autoptr (QuoScenario) scenario = scenario_shipped (scenarios[i]);
      g_autoptr (QuoRun) run = scenario_run (scenario);

      for (guint j = 0; j < G_N_ELEMENTS (wrong); j++)
        g_assert_false (has_event (quo_run_trace (run), wrong[j]));
    }
}

/* A caption puts the name of the node before the label. A label that is only a name is exempt. */
static void
notes_begin_with_a_verb (void)
{
  for (const QuoProtocol *const *protocol = quo_protocols (); *protocol != NULL; protocol++)
    for (const QuoNoteSpec *each = (*protocol)->declaration.notes; each != NULL && each->id != NULL;
         each++)
      if (!g_regex_match_simple ("^([a-z]+s( |$)|(\\{\\w+\\})+$)", each->label, 0, 0))
        g_test_fail_printf ("“%s” does not begin with a verb", each->label);
}

static void
participant_lacks_the_states_of_its_coordinator (void)
{
  const QuoDeclaration *d = &quo_protocol_find ("two-phase-commit")->declaration;
  g_autoptr (GString) triggers = g_string_new (NULL);

  g_assert_cmpuint (quo_declaration_n_machines (d), ==, 2);
  g_assert_cmpstr (d->machines[1].id, ==, "participant");
  for (guint i = 0; d->transitions[i].id != NULL; i++)
    if (quo_machine_has_transition (d, 1, i))
      g_string_append_printf (triggers, "%s; ", d->transitions[i].id);
  g_assert_cmpstr (triggers->str, ==,
                   "vote YES; vote NO; COMMIT; ABORT; next transaction; next transaction; "
                   "next transaction; ");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (banned); i++)
    patterns[i] = g_regex_new (banned[i].pattern, 0, 0, NULL);
  g_test_add_func ("/data/labels/patterns-match-their-examples", patterns_match_their_examples);
  g_test_add_func ("/data/labels/declarations-use-words", declarations_use_words);
  g_test_add_func ("/data/labels/bundled-runs-use-words", bundled_runs_use_words);
  g_test_add_func ("/data/labels/labels-say-what-is-carried", labels_say_what_is_carried);
  g_test_add_func ("/data/labels/counter-is-no-time", counter_is_no_time);
  g_test_add_func ("/data/labels/bad-news-comes-first-and-once", bad_news_comes_first_and_once);
  g_test_add_func ("/data/labels/notes-begin-with-a-verb", notes_begin_with_a_verb);
  g_test_add_func ("/data/labels/participant-lacks-the-states-of-its-coordinator",
                   participant_lacks_the_states_of_its_coordinator);

  int status = g_test_run ();

  for (guint i = 0; i < G_N_ELEMENTS (banned); i++)
    g_regex_unref (patterns[i]);
  return status;
}
