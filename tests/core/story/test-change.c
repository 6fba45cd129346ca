/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What Quorate says about an edit, against separate runs of both scenarios. */

#include "answer/experiment/investigate.h"
#include "answer/reason.h"
#include "answer/wording/check-text.h"
#include "base/each.h"
#include "run/algorithm/brief.h"
#include "run/index.h"
#include "scenario/automatic-until.h"
#include "scenario/starter.h"
#include "story/change/change.h"
#include "story/moments/moments.h"
#include "story/playback/pace.h"
#include "trace/text/describe.h"

#include "common/generated.h"
#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "common/transcript.h"

#include <string.h>

#define PROGRAM "story/change"

#define MS QUO_MILLISECOND

#define N_EDIT_KINDS 6

/* The action or the first new reason, and four moments. */
#define CAPTIONS_MAX 5

static guint n_checked;

static QuoRun *
run_apart (QuoScenario *scenario)
{
  g_autofree char *text = quo_scenario_to_json (scenario);

  return scenario_run_text (text);
}

static gboolean
is_sentence_of (const char *claim, const char *clause)
{
  return clause != NULL && g_str_has_prefix (claim, clause)
         && strlen (claim) <= strlen (clause) + 1;
}

static gboolean
answer_says (QuoRun *run, const char *claim)
{
  const QuoAnswer *answer = quo_run_investigate (run, QUO_DEPTH_RECOVERY, QUO_EFFORT_DEFAULT, NULL);

  quo_each (const QuoFinding, finding, answer->findings)
    {
      g_autofree char *statement = quo_finding_word (finding, run);

      if (is_sentence_of (claim, statement))
        return TRUE;
    }

  g_autofree char *outcome = g_strconcat (". ", answer->plain_sentence, ".", NULL);
  g_autofree char *sentences = g_strconcat (". ", claim, NULL);

  return strstr (outcome, sentences) != NULL;
}

/* @outcome follows the name of the operation @call. It is compared with the event list. */
static gboolean
operation_ends_so (QuoTrace *trace, guint32 call, const char *outcome)
{
  guint32 end = quo_trace_peer (trace, call);
  g_autoptr (GString) listed = g_string_new (NULL);
  QuoEvent event;

  if (end == QUO_NO_EVENT)
    return g_str_equal (outcome, "had no reply by the end.");
  quo_trace_read (trace, end, &event);
  quo_describe_event (trace, &event, listed);
  if (event.what != QUO_STATUS_OK)
    return g_str_equal (outcome, event.what == QUO_STATUS_UNKNOWN ? "ended with an unknown result."
                                                                  : "failed.");
  if (event.values[1] == 0)
    return g_str_equal (outcome,
                        strstr (listed->str, "(empty)") ? "found no value." : "succeeded.");

  g_autofree char *plain = g_strdup_printf ("returned %s", strstr (listed->str, ": ") + 2);
  g_autofree char *quoted = g_strdup_printf ("returned “%s”", strstr (listed->str, ": ") + 2);

  return is_sentence_of (outcome, plain) || is_sentence_of (outcome, quoted);
}

/* Returns what follows the name of the operation @call in @claim, or NULL if it begins otherwise. */
static const char *
skip_operation (QuoTrace *trace, guint32 call, const char *claim)
{
  QuoEvent event;

  quo_trace_read (trace, call, &event);

  g_autoptr (GString) name = g_string_new (quo_trace_label (trace, event.node, (char[32]){ 0 }));

  quo_describe_event (trace, &event, g_string_append (name, "'s "));
  g_string_append_c (name, ' ');
  return g_str_has_prefix (claim, name->str) ? claim + name->len : NULL;
}

static gboolean
operation_says (QuoRun *run, const char *claim)
{
  QuoTrace *trace = quo_run_trace (run);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      const char *outcome
        = quo_trace_kind (trace, i) == QUO_EVENT_INVOKE ? skip_operation (trace, i, claim) : NULL;

      if (outcome != NULL && operation_ends_so (trace, i, outcome))
        return TRUE;
    }
  return FALSE;
}

static gboolean
replay_says (QuoRun *run, const char *claim)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);

  quo_replay_seek (replay, quo_trace_length (trace));
  for (guint node = 0; field >= 0 && node < quo_trace_n_nodes (trace); node++)
    {
      const char *name = quo_trace_label (trace, node, (char[32]){ 0 });
      gint64 role = quo_replay_scalar (replay, node, (guint) field);

      if (!g_str_has_prefix (claim, name))
        continue;

      const char *rest = claim + strlen (name);

      if (quo_replay_life (replay, node) == QUO_LIFE_DOWN
            ? g_str_equal (rest, " is down at the end.")
            : g_str_has_prefix (rest, " ends ")
                && strstr (rest, quo_declared_name (declaration->roles[role].id)) != NULL)
        return TRUE;
    }
  return FALSE;
}

static void
check_claim (QuoRun *run, const char *claim)
{
  g_test_message ("%s", claim);
  g_assert_true (answer_says (run, claim) || operation_says (run, claim)
                 || replay_says (run, claim));
}

/* Counts the operations with the name that begins @claim. */
static guint
count_calls (QuoRun *run, const char *claim)
{
  guint n_calls = 0, n_named = 0;
  const guint32 *calls = quo_trace_index_marks (quo_run_index (run), QUO_EVENT_INVOKE, &n_calls);

  for (guint i = 0; i < n_calls; i++)
    n_named += skip_operation (quo_run_trace (run), calls[i], claim) != NULL;
  return n_named;
}

/* A crash does not change what the other replicas have converged on. */
static char *
state_outcome (QuoRun *run)
{
  const char *plain = quo_run_investigate (run, QUO_DEPTH_RECOVERY, 0, NULL)->plain_sentence;
  g_autoptr (GRegex) wording = g_regex_new (
    "^The (running )?replicas (converged|agree) on "
    "|^.* has the only live copy at the end: | at ([0-9.]+ [mµ]?s|the end)(?=$|\\. )",
    0, 0, NULL);

  return g_regex_replace_literal (wording, plain, -1, 0, "", 0, NULL);
}

static void
check_ending (const QuoRunChange *change, QuoRun *now, QuoRun *before)
{
  g_autofree char *outcome = state_outcome (now), *old_outcome = state_outcome (before);
  gboolean is_same = change->contrast != NULL && strstr (change->contrast, "is the same") != NULL;

  if (is_same)
    g_assert_cmpstr (outcome, ==, old_outcome);
  g_assert_true (!is_same || (change->now == NULL && change->before == NULL));
  g_assert_true (is_same || !change->is_too_late);
  if (change->now != NULL)
    {
      check_claim (now, change->now);
      g_assert_cmpstr (change->now, !=, change->before);
      g_assert_false (is_sentence_of (change->now, quo_run_answer (now)->plain_sentence));
    }
  if (change->before != NULL)
    {
      check_claim (before, change->before);
      g_assert_false (answer_says (now, change->before));
    }
  else if (change->now != NULL)
    g_assert_cmpuint (count_calls (now, change->now), >, count_calls (before, change->now));
}

/* Returns whether @caption ends with the text of a moment of its event. */
static gboolean
is_moment (const QuoChangeCaption *caption, QuoRun *run)
{
  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (run, NULL)->moments)
    if (moment->event == caption->event && g_str_has_suffix (caption->text, moment->text))
      return TRUE;
  return FALSE;
}

/* Any other caption has the words of its step. */
static void
check_reason (const QuoChangeCaption *caption, QuoRun *run)
{
  g_autoptr (QuoBriefReader) briefs = quo_brief_reader_new (run);
  g_autoptr (QuoEventReason) reason = quo_event_reason_new (run, caption->event, NULL);
  g_autofree char *conclusion = g_strndup (caption->text, strlen (caption->text) - 1);
  QuoBrief brief;

  g_test_message ("%s", caption->text);
  if (!quo_brief_of_step (briefs, caption->event, NULL, &brief)
      || !g_str_has_suffix (caption->text, brief.text))
    g_assert_nonnull (strstr (reason->text, conclusion));
}

static void
check_captions (const QuoRunChange *change, QuoRun *now)
{
  QuoTime last = change->from;
  guint n_reasons = 0;

  g_assert_cmpuint (change->captions->len, <=, CAPTIONS_MAX);
  quo_each (const QuoChangeCaption, caption, change->captions)
    {
      if (!is_moment (caption, now))
        {
          check_reason (caption, now);
          n_reasons++;
        }
      g_assert_cmpint (caption->time, ==, quo_trace_time (quo_run_trace (now), caption->event));
      g_assert_cmpint (caption->time, >=, last);
      last = caption->time;
    }
  g_assert_true (n_reasons <= 1 || change->captions->len <= 3);
}

/* Returns the event list before @time. An action's own text has its number. */
static char *
list_events (QuoScenario *scenario, QuoTime time, QuoTime until)
{
  g_autoptr (QuoScenario) longer = quo_scenario_with_computed_until (scenario, until);
  g_autoptr (QuoRun) run = run_apart (longer);
  QuoTrace *trace = quo_run_trace (run);
  GString *list = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_length (trace) && quo_trace_time (trace, i) < time; i++)
    {
      g_string_append_printf (list, "\n%" G_GINT64_FORMAT " ", quo_trace_time (trace, i));
      if (quo_trace_kind (trace, i) != QUO_EVENT_ACTION)
        quo_describe_with_node (trace, i, list);
    }
  return g_string_free (list, FALSE);
}

static void
check_edit (QuoRun *previous, QuoScenario *edited)
{
  QuoScenario *original = quo_run_scenario (previous);
  g_autoptr (QuoRun) run = scenario_run (edited);

  if (!quo_run_is_comparable (run, previous))
    return;

  g_autoptr (QuoRunChange) change = quo_run_change_new (run, previous, NULL);
  QuoTime until = MAX (quo_run_end (run), quo_run_end (previous));
  QuoTime start = change != NULL ? change->from : QUO_TIME_NEVER;
  g_autofree char *new_events = list_events (edited, start, until);
  g_autofree char *old_events = list_events (original, start, until);

  g_assert_cmpstr (new_events, ==, old_events);
  if (change == NULL)
    return;

  g_autoptr (QuoRun) now = run_apart (edited);
  g_autoptr (QuoRun) before = run_apart (original);

  check_ending (change, now, before);
  check_captions (change, now);
  if (change->pace != NULL)
    g_assert_cmpfloat (quo_pace_duration (change->pace), <=, 1 + 8 + 3 * CAPTIONS_MAX + 1e-6);
  n_checked++;
}

static QuoScenario *
add_action (QuoScenario *scenario, const char *action)
{
  return quo_scenario_with_item (scenario, "/script", quo_scenario_n_actions (scenario), action,
                                 NULL);
}

/* Returns NULL if the scenario cannot have this kind of edit. */
static QuoScenario *
make_edit (QuoRun *run, guint kind, GRand *dice)
{
  static const char *const faults[] = { "crash", "isolate" };
  QuoScenario *scenario = quo_run_scenario (run);
  guint n_actions = quo_scenario_n_actions (scenario), n_nodes = quo_scenario_n_nodes (scenario);
  guint nth = g_rand_int (dice) % MAX (n_actions, 1);
  QuoTime near = n_actions > 0 ? quo_scenario_action_time (scenario, nth) : 0;
  g_autofree char *at = quo_time_format (near + g_rand_int_range (dice, 1, 60) * MS);
  g_autofree char *node = quo_scenario_participant (scenario, g_rand_int (dice) % n_nodes);
  g_autofree char *path = g_strdup_printf ("/script/%u/at", nth);
  g_autofree char *action = g_strdup_printf ("{\"at\": \"%s\", \"do\": \"%s\", \"node\": \"%s\"}",
                                             at, faults[kind % 2], node);

  if (kind < 2)
    return add_action (scenario, action);
  if (kind == 2)
    return quo_scenario_with_value (scenario, "/network/latency", "37ms", NULL);
  if (n_actions == 0)
    return NULL;
  if (kind == 3)
    return quo_scenario_without_action (scenario, nth);
  if (kind == 4)
    return quo_scenario_with_value (scenario, path, at, NULL);

  g_autoptr (JsonObject) again = quo_scenario_action_json (scenario, nth);

  json_object_set_string_member (again, "at", at);
  return quo_scenario_with_action (scenario, again, NULL);
}

static void
edits_are_told_truly (guint seed, const char *text)
{
  g_autoptr (QuoRun) run = scenario_run_text (text);
  g_autoptr (GRand) dice = g_rand_new_with_seed (seed);

  for (guint kind = 0; kind < N_EDIT_KINDS && quo_run_is_comparable (run, run); kind++)
    {
      g_autoptr (QuoScenario) edited = make_edit (run, kind, dice);

      g_test_message ("edit %u", kind);
      if (edited != NULL)
        check_edit (run, edited);
    }
}

static void
enough_edits_were_checked (void)
{
  g_test_message ("%u edits", n_checked);
  if (n_checked == 0 || g_getenv ("QUORATE_SEEDS") != NULL
      || g_getenv ("QUORATE_MAX_SEEDS") != NULL)
    g_test_skip ("The usual seeds did not run");
  else
    g_assert_cmpuint (n_checked, >=, sample_size (40, 200));
}

static QuoRunChange *
compare_raft (const char *const *actions, QuoTime until_before, QuoTime until)
{
  g_autofree char *path = quo_starter_path ("start/raft");
  g_autoptr (QuoScenario) after = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoScenario) before = NULL;

  for (; *actions != NULL; actions++)
    {
      g_clear_pointer (&before, quo_scenario_unref);
      before = quo_scenario_with_computed_until (after, until_before);
      quo_scenario_unref (after);
      after = add_action (before, *actions);
    }

  g_autoptr (QuoScenario) edited = quo_scenario_with_computed_until (after, until);
  g_autoptr (QuoRun) run = scenario_run (edited);
  g_autoptr (QuoRun) previous = scenario_run (before);

  return quo_run_change_new (run, previous, NULL);
}

static void
a_healed_leader_steps_down (void)
{
  const char *const actions[] = { "{\"at\": \"600ms\", \"do\": \"isolate\", \"node\": \"A\"}",
                                  "{\"at\": \"1s\", \"do\": \"heal\"}", NULL };
  g_autoptr (QuoRunChange) change = compare_raft (actions, 1000 * MS, 1300 * MS);
  const char *first = quo_run_change_caption (change, change->from)->text;
  gboolean tells_step_down = FALSE;

  g_assert_cmpint (change->from, ==, 1000 * MS);
  transcript_check (PROGRAM, "healed-leader", "contrast", change->contrast);
  assert_mentions (change->contrast, "A", "follower", "2", "A", "leader", "1");
  quo_each (const QuoChangeCaption, caption, change->captions)
    tells_step_down |= g_str_has_prefix (caption->text, "A is no longer leader. Term 2 is higher");
  g_assert_true (tells_step_down);
  transcript_check (PROGRAM, "healed-leader", "first caption", first);
  assert_mentions (first, "isolation", "A", "ends");
}

static void
an_edit_tells_its_action_and_its_new_moments (void)
{
  const char *const actions[]
    = { "{\"at\": \"600ms\", \"do\": \"isolate\", \"node\": \"A\"}", NULL };
  g_autoptr (QuoRunChange) change = compare_raft (actions, 600 * MS, 1000 * MS);
  g_autoptr (GString) all = g_string_new (NULL);

  quo_each (const QuoChangeCaption, caption, change->captions)
    g_string_append_printf (all, "%s%s", all->len > 0 ? "\n" : "", caption->text);
  transcript_check (PROGRAM, "isolated-leader", "captions", all->str);
  assert_mentions (g_array_index (change->captions, QuoChangeCaption, 0).text, "A", "isolated");
  assert_mentions (strstr (all->str, "election"), "leader", "term 2", "A", "leader");
}

/* Neither the end of the old run nor the name of the new key is the difference. */
static void
a_late_write_plays_from_its_call (void)
{
  const char *const actions[]
    = { "{\"at\": \"1s\", \"do\": \"write\", \"client\": \"alice\", \"key\": \"a\", \"value\": 3}",
        NULL };
  g_autoptr (QuoRunChange) change = compare_raft (actions, 600 * MS, 1200 * MS);

  g_assert_cmpint (change->from, ==, 1000 * MS);
}

/* @text has single quotes. */
static QuoRunChange *
compare_addition (const char *text, const char *action)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autofree char *added = g_strdelimit (g_strdup (action), "'", '"');
  g_autoptr (QuoScenario) before = scenario_parse (json);
  g_autoptr (QuoScenario) after = add_action (before, added);
  g_autoptr (QuoRun) run = scenario_run (after);
  g_autoptr (QuoRun) previous = scenario_run (before);

  return quo_run_change_new (run, previous, NULL);
}

static void
a_late_crash_of_a_replica_contrasts_nothing (void)
{
  g_autoptr (QuoRunChange) change = compare_addition (
    "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'], 'until': '1s',"
    " 'clients': [{'id': 'a', 'at': 'A'}],"
    " 'script': [{'at': '10ms', 'do': 'write', 'client': 'a', 'key': 'x', 'value': 1}]}",
    "{'at': '900ms', 'do': 'crash', 'node': 'C'}");

  transcript_check (PROGRAM, "late-crash", "contrast", change->contrast);
  assert_mentions (change->contrast, "same");
  g_assert_true (change->is_too_late);
  g_assert_null (change->now);
  g_assert_null (change->before);
}

#define TWO_REPLICAS(protocol, second)                                             \
  "{'quorate': 1, 'protocol': '" protocol "', 'nodes': ['A', 'B'], 'until': '2s'," \
  " 'network': {'latency': '20ms', 'client-latency': '5ms'},"                      \
  " 'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],"                  \
  " 'script': [{'at': '10ms', 'do': 'write', 'client': 'a', 'key': 'x', 'value': 1}," second "]}"

/* The headline turns to the crash, but the data ends as it did. */
static void
a_late_crash_does_not_undo_the_past (void)
{
  const char *const texts[] = {
    TWO_REPLICAS ("primary-backup", "{'at': '100ms', 'do': 'read', 'client': 'b', 'key': 'x'}"),
    TWO_REPLICAS ("replicated-register",
                  "{'at': '15ms', 'do': 'write', 'client': 'b', 'key': 'x', 'value': 2}"),
  };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr (QuoRunChange) change
        = compare_addition (texts[i], "{'at': '1s', 'do': 'crash', 'node': 'A'}");

      g_test_message ("%s", change->contrast);
      g_assert_null (strstr (change->contrast, "x = "));
    }
}

static void
a_failure_in_the_headline_is_not_repeated (void)
{
  g_autoptr (QuoRunChange) change = compare_addition (
    "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'], 'until': '3s',"
    " 'clients': [{'id': 'a', 'at': 'A'}],"
    " 'script': [{'at': '10ms', 'do': 'write', 'client': 'a', 'key': 'x', 'value': 1},"
    " {'at': '500ms', 'do': 'read', 'client': 'a', 'key': 'x'}, {'at': '2.5s', 'do': 'heal'}]}",
    "{'at': '400ms', 'do': 'isolate', 'node': 'A'}");

  transcript_check (PROGRAM, "failed-read", "contrast", change->contrast);
  assert_mentions (change->contrast, "a", "read", "x", "1");
  g_assert_nonnull (change->before);
  g_assert_null (change->now);
}

/* Only P1 gets PRE-COMMIT, so the sides of the partition decide differently. */
static void
an_outcome_comes_before_a_result (void)
{
  g_autoptr (QuoRunChange) change = compare_addition (
    "{'quorate': 1, 'protocol': 'three-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '5s',"
    " 'network': {'latency': '10ms', 'client-latency': '1ms'}, 'clients': [{'id': 'a', 'at': 'C'}],"
    " 'script': [{'at': '10ms', 'do': 'write', 'client': 'a', 'key': 'x', 'value': 1},"
    " {'at': '2s', 'do': 'write', 'client': 'a', 'key': 'x', 'value': 2}]}",
    "{'at': '33ms', 'do': 'partition', 'groups': [['C', 'P1'], ['P2']]}");

  g_assert_null (change->now);
  g_assert_nonnull (change->before);
  transcript_check (PROGRAM, "partitioned-commit", "contrast", change->contrast);
  assert_mentions (change->contrast, "2", "committed");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  g_test_add_func ("/core/run/change/a-healed-leader-steps-down", a_healed_leader_steps_down);
  g_test_add_func ("/core/run/change/an-edit-tells-its-action-and-its-new-moments",
                   an_edit_tells_its_action_and_its_new_moments);
  g_test_add_func ("/core/run/change/a-late-write-plays-from-its-call",
                   a_late_write_plays_from_its_call);
  g_test_add_func ("/core/run/change/a-late-crash-of-a-replica-contrasts-nothing",
                   a_late_crash_of_a_replica_contrasts_nothing);
  g_test_add_func ("/core/run/change/a-late-crash-does-not-undo-the-past",
                   a_late_crash_does_not_undo_the_past);
  g_test_add_func ("/core/run/change/a-failure-in-the-headline-is-not-repeated",
                   a_failure_in_the_headline_is_not_repeated);
  g_test_add_func ("/core/run/change/an-outcome-comes-before-a-result",
                   an_outcome_comes_before_a_result);
  generated_add_saved ("/core/run/change/one-call-replaces-another", "931053",
                       edits_are_told_truly);
  generated_add_cases ("/core/run/change/generated/edits-are-told-truly", 16, 70,
                       edits_are_told_truly);
  g_test_add_func ("/core/run/change/total/enough-edits-were-checked", enough_edits_were_checked);
  return g_test_run ();
}
