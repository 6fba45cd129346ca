/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Marks, steps, controls through edits, and the translations of lessons. */

#include "common/scenario-fixture.h"
#include "contract/card-part.h"
#include "run/steps.h"
#include "story/change/lesson-outcome.h"

#include <string.h>

#define CLUSTER                                                                                  \
  "{'quorate': 1, 'protocol': 'raft', 'until': '2s',"                                            \
  " 'nodes': [{'id': 'A'}, {'id': 'B'}, {'id': 'S1'}], 'clients': [{'id': 'alice', 'at': 'A'}]," \
  " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"                  \
  "            {'at': '500ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 'red'}]"

static const char lesson_text[] = CLUSTER
  ", 'lesson': {'parts': ['log'], 'controls': ["
  "  {'label': 'When', 'set': 'script.1.at', 'from': '400ms', 'to': '0.6s', 'step': '100ms'},"
  "  {'label': 'Where', 'set': 'clients.alice.at', 'values': ['B', 'A']}],"
  " 'outcomes': [{'if': [{'client': 'alice'}], 'text': '[alice] writes at {1}'}]},"
  " 'story': [{'at': '100ms', 'text': '[A] **leads**', 'show': 'ladder', 'parts': [],"
  "   'ask': {'choices': ['[A]', 'No'], 'answer': '[A]', 'until': '300ms',"
  "           'because': '!![B]!!', 'focus': ['from:B']}},"
  "  {'at': '1s', 'text': 'End', 'controls': true, 'absent': ['S1']}]}";

static QuoScenario *
parse (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return scenario_parse (json);
}

/* Spans that are more than words appear as <kind text>. */
static void
assert_spans (QuoScenario *scenario, const char *text, const char *expected)
{
  static const char *const kinds[] = { "", "n", "c", "v", "m" };
  g_autoptr (QuoRichText) rich = quo_rich_text_new (scenario, text);
  g_autoptr (GString) found = g_string_new (NULL);

  for (guint i = 0; i < rich->n_spans; i++)
    {
      const QuoTextSpan *span = &rich->spans[i];
      g_autofree char *tag = g_strconcat (kinds[span->kind], span->is_term ? "*" : "",
                                          span->is_wrong ? "!" : "", NULL);
      g_autofree char *words = g_strndup (rich->text + span->start, span->end - span->start);

      if (*tag != '\0')
        g_string_append_printf (found, "<%s %s>", tag, words);
      else
        g_string_append (found, words);
    }
  g_assert_cmpstr (found->str, ==, expected);
}

static void
test_marks (void)
{
  g_autoptr (QuoScenario) lesson = parse (lesson_text);
  g_autoptr (QuoScenario) former = parse (CLUSTER "}");

  assert_spans (lesson, "[A] sends [RequestVote], !!not [red]!!, to **B now**.",
                "<n A> sends <m RequestVote>, <! not ><v! red>, to <n* B><*  now>.");
  assert_spans (lesson, "\\[red] 2**3 [] wow!! [", "[red] 2**3 [] wow!! [");
  assert_spans (lesson, "", "");
  assert_spans (former, "It sends alice.4 to B. 4 stays.", "It sends alice.4 to <n B>. 4 stays.");
  assert_spans (former, "[red] **x**", "[red] **x**");
  assert_spans (
    former, "A majority follows A. A vote for B's term. A wins; S10 is not S1.",
    "A majority follows <n A>. A vote for <n B>'s term. <n A> wins; S10 is not <n S1>.");
  assert_spans (former, "B’est, B'était. B’s vote is ‘B’.",
                "B’est, B'était. <n B>’s vote is ‘<n B>’.");
  assert_spans (former, "Alice has no malice. Bé", "<c Alice> has no malice. Bé");
  assert_spans (former, "AはS1に投票。A 向B发送", "<n A>は<n S1>に投票。<n A> 向<n B>发送");
  assert_spans (former, "A يرسل وB", "<n A> يرسل و<n B>");
}

static void
test_steps (void)
{
  g_autoptr (QuoScenario) lesson = parse (lesson_text);
  const QuoLessonStep *last = quo_scenario_lesson_step (lesson, 1);

  g_assert_cmpstrv (quo_lesson_part_ids, quo_card_part_ids ());
  g_assert_cmpstr (quo_scenario_story (lesson, 0)->text, ==, "A leads");
  g_assert_cmpstr (quo_scenario_story (lesson, 0)->question.answers[0], ==, "A");
  g_assert_cmpuint (quo_scenario_lesson_step (lesson, 0)->parts, ==, 0);
  g_assert_cmpuint (last->parts, ==, QUO_CARD_LOG);
  g_assert_cmpstr (last->view, ==, "ladder");
  g_assert_cmpint (last->from, ==, 300 * QUO_MILLISECOND);
}

static void
test_outcome (void)
{
  g_autoptr (QuoScenario) lesson = parse (lesson_text);
  g_autoptr (QuoControls) controls = quo_controls_new (lesson, NULL);
  QuoControlSetting setting = { { 2, 1 } };
  g_autoptr (QuoScenario) later = quo_controls_apply (controls, setting, NULL);
  g_autoptr (QuoRun) run = scenario_run (later);
  g_autoptr (QuoLessonOutcome) outcome = quo_lesson_outcome_new (run, controls, setting);
  guint32 response = quo_trace_length (quo_run_trace (run)) - 1;

  while (quo_trace_kind (quo_run_trace (run), response) != QUO_EVENT_RETURN)
    response--;
  g_assert_cmpuint (quo_controls_initial (controls).positions[0], ==, 1);
  g_assert_true (g_str_has_prefix (outcome->text->text, "alice writes at 600"));
  g_assert_cmpint (outcome->from, ==, 600 * QUO_MILLISECOND);
  g_assert_cmpint (outcome->hold, ==, quo_trace_time (quo_run_trace (run), response));
  g_assert_cmpint (quo_relevance_level (outcome->relevance, response), ==, QUO_LEVEL_SUBJECT);
}

static void
assert_value (QuoScenario *scenario, const char *path, const char *expected)
{
  g_autofree char *found = quo_scenario_value_text (scenario, path);

  g_assert_cmpstr (found, ==, expected);
  g_assert_true (quo_controls_check (scenario, NULL));
}

static void
test_edits (void)
{
  g_autoptr (QuoScenario) lesson = parse (lesson_text);
  g_autoptr (QuoScenario) bob = quo_scenario_with_name (lesson, 3, "Bob", NULL);
  g_autoptr (QuoScenario) west = quo_scenario_with_name (lesson, 1, "West", NULL);
  g_autoptr (QuoScenario) shifted = quo_scenario_without_action (lesson, 0);
  g_autoptr (QuoScenario) unset = quo_scenario_without_action (lesson, 1);
  g_autoptr (QuoScenario) smaller = quo_scenario_without_participant (lesson, 2, NULL);
  g_autoptr (QuoScenario) alone = quo_scenario_without_participant (lesson, 3, NULL);
  g_autoptr (QuoScenario) other
    = quo_scenario_with_protocol (lesson, quo_protocol_find ("gossip"), NULL);

  assert_value (bob, "lesson.controls.1.set", "clients.Bob.at");
  assert_value (bob, "lesson.outcomes.0.text", "[Bob] writes at {1}");
  assert_value (west, "lesson.controls.1.values.0", "West");
  assert_value (west, "story.0.ask.focus.0", "from:West");
  assert_value (shifted, "lesson.controls.0.set", "script.0.at");
  assert_value (unset, "lesson.controls", NULL);
  assert_value (smaller, "story.1.absent", NULL);
  assert_value (smaller, "story.1.controls", "true");
  assert_value (alone, "lesson.outcomes", NULL);
  assert_value (other, "lesson.controls", NULL);
  g_assert_cmpstr (quo_scenario_story (other, 0)->text, ==, "A leads");
}

static char *
signature_of_literal (const char *literal)
{
  g_auto (GStrv) lines = g_strsplit (literal, "\"\n\"", -1);
  g_autofree char *joined = g_strjoinv ("", lines);
  g_autofree char *text = g_strcompress (joined);

  return *text != '\0' ? quo_marked_text_signature (text) : NULL;
}

/* Returns how many translations of lessons in @catalog lose or add a mark. */
static guint
count_changed_marks (const char *catalog)
{
  /* Under AddressSanitizer, g_strsplit () takes quadratic time. */
  g_auto (GStrv) entries = g_regex_split_simple ("\n\n", catalog, G_REGEX_RAW, 0);
  guint n = 0;

  for (guint i = 0; entries[i] != NULL; i++)
    {
      const char *id = strstr (g_strchomp (entries[i]), "msgctxt \"scenario\"\nmsgid \"");

      if (id == NULL || strstr (entries[i], "#, fuzzy") != NULL)
        continue;
      *strrchr (entries[i], '"') = '\0';

      g_auto (GStrv) pair = g_strsplit (strstr (id, "msgid \"") + 7, "\"\nmsgstr \"", 2);
      g_autofree char *source = signature_of_literal (pair[0]);
      g_autofree char *translation = signature_of_literal (pair[1]);

      /* Scenarios that are not lessons have brackets only around vectors and logs. */
      if (translation != NULL && g_strcmp0 (source, translation) != 0
          && !g_regex_match_simple ("\\[[^]]*[,:]", pair[0], 0, 0))
        {
          g_test_message ("%s -> %s", pair[0], pair[1]);
          n++;
        }
    }
  return n;
}

static void
test_translations (void)
{
  g_autofree char *folder = data_path ("../po");
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name;

  g_assert_cmpuint (count_changed_marks (
                      "msgctxt \"scenario\"\nmsgid \"[East] **x**\"\nmsgstr \"[Ost] **x**\"\n"),
                    ==, 1);
  while ((name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *catalog = NULL;

      if (!g_str_has_suffix (name, ".po"))
        continue;
      g_assert_true (g_file_get_contents (path, &catalog, NULL, NULL));
      g_assert_cmpuint (count_changed_marks (catalog), ==, 0);
    }
}

static void
test_anchor_edits (void)
{
  g_autoptr (QuoScenario) lesson = parse (
    CLUSTER
    ", 'lesson': {'controls': [{'label': 'T', 'set': 'script.0.at', 'values': ['10ms', '30ms']}]},"
    " 'story': [{'at': {'before': 'to:B'}, 'text': 'One'},"
    "  {'at': {'before': 'to:B'}, 'set': {'T': '30ms'}, 'look-at': ['B'], 'text': 'Two'},"
    "  {'at': '1s', 'text': 'End'}]}");
  g_autoptr (QuoScenario) renamed = quo_scenario_with_name (lesson, 1, "West", NULL);
  g_autoptr (QuoScenario) fewer = quo_scenario_without_participant (lesson, 1, NULL);
  g_autoptr (QuoScenario) fixed = quo_scenario_without_action (lesson, 0);
  g_autoptr (QuoRun) run = scenario_run (renamed);

  g_assert_false (quo_run_has_step (run, 1));
  g_assert_cmpint (quo_run_story (quo_run_of_step (run, 1, NULL), 1)->at, ==,
                   quo_run_story (run, 0)->at + 20 * QUO_MILLISECOND);
  g_assert_cmpuint (quo_scenario_n_story (fewer), ==, 3);
  g_assert_cmpstr (quo_scenario_story (fixed, 1)->text, ==, "End");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/run/lesson/names-become-spans", test_marks);
  g_test_add_func ("/core/run/lesson/steps-inherit", test_steps);
  g_test_add_func ("/core/run/lesson/outcome-holds-at-the-response", test_outcome);
  g_test_add_func ("/core/run/lesson/controls-follow-edits", test_edits);
  g_test_add_func ("/core/run/lesson/translations-keep-marks", test_translations);
  g_test_add_func ("/core/run/lesson/anchors-follow-edits", test_anchor_edits);
  return g_test_run ();
}
