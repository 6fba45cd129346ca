/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A file stores only the author's words, and no output has words that were written for another run.
 * Whether a run has changed is decided here by the descriptions of its events, and by no digest. */

#include "base/each.h"
#include "common/document.h"
#include "common/generated.h"
#include "diagram/pages/lesson/beats.h"
#include "diagram/pages/lesson/step-list.h"
#include "document/caption.h"
#include "document/script.h"
#include "document/step-edits.h"
#include "export/request.h"
#include "record/lost-captions.h"
#include "record/record.h"
#include "story/playback/play-stops.h"
#include "trace/text/describe.h"
#include "json/members.h"

#include "fixture.h"

#include <glib/gstdio.h>

#define MS         QUO_MILLISECOND
#define N_CAPTIONS 3

#define COMMIT                                                                                   \
  "{'quorate': 1, 'protocol': 'two-phase-commit', 'until': '400ms', 'nodes': ['C', 'P1', 'P2']," \
  " 'network': {'latency': '10ms'}, 'clients': [{'id': 'alice', 'at': 'C'}],"                    \
  " 'script': [{'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1}] %s}"

#define STEP(steps, i) (&g_array_index ((steps), QuoRunStep, (i)))

static QuoMetrics *metrics;

static QuoRun *
run_of (QuoDocument *document)
{
  quo_document_wait (document);
  return quo_document_run (document);
}

static GArray *
list_steps (QuoDocument *document)
{
  return quo_list_slide_steps (run_of (document), quo_run_narrate (run_of (document), NULL));
}

/* Returns the sentences of the deck, and an empty list if it has none. */
static GStrv
read_deck (QuoRun *run)
{
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new_for_export (run, metrics, 0, 0, NULL);
  guint n = beats != NULL ? quo_lesson_beats_count (beats) : 0;
  GStrv sentences = g_new0 (char *, n + 1);

  for (guint i = 0; i < n; i++)
    sentences[i] = g_strdup (quo_lesson_beats_nth (beats, i)->text->text);
  return sentences;
}

static char *
join_deck (QuoDocument *document)
{
  g_auto (GStrv) sentences = read_deck (run_of (document));

  return g_strjoinv ("\n", sentences);
}

/* Returns the texts of the deck, of playback and of the default figure. */
static char *
read_outputs (QuoRun *run)
{
  g_auto (GStrv) deck = read_deck (run);
  g_autofree char *slides = g_strjoinv ("\n", deck);
  GString *all = g_string_new (slides);
  g_auto (QuoPlayStops) stops = { 0 };
  QuoExportRequest request = { .run = run, .options = { .format = QUO_EXPORT_SVG, .scale = 1 } };

  quo_play_stops_init (&stops, run, quo_run_narrate (run, NULL));
  quo_each (const QuoPlayPause, pause, stops.pauses)
    g_string_append (all, pause->sentence);
  quo_export_request_set_figure (&request, &(QuoFigureSpec){ 0 });

  g_autoptr (QuoExportResult) figure = quo_export (&request, NULL);

  g_assert_nonnull (figure);
  g_string_append_len (all, g_bytes_get_data (figure->bytes, NULL),
                       (gssize) g_bytes_get_size (figure->bytes));
  return g_string_free (all, FALSE);
}

/* Returns a line for each event up to @time that is no action of the script. */
static char *
write_log (QuoRun *run, QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  GString *log = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_find (trace, time); i++)
    if (quo_trace_kind (trace, i) != QUO_EVENT_ACTION)
      {
        g_string_append_printf (log, "\n%u %s ", quo_trace_node (trace, i),
                                quo_event_kind_id (quo_trace_kind (trace, i)));
        if (quo_trace_is_notable (trace, i) && quo_trace_kind (trace, i) != QUO_EVENT_VIOLATION)
          quo_describe_with_node (trace, i, log);
      }
  return g_string_free (log, FALSE);
}

static void
reword (QuoDocument *document, const QuoRunStep *step, const char *text)
{
  g_autoptr (GError) error = NULL;

  quo_document_reword_step (document, step, text, &error);
  g_assert_no_error (error);
}

static void
hide (QuoDocument *document, const QuoRunStep *step, gboolean is_hidden)
{
  g_autoptr (GError) error = NULL;

  quo_document_hide_step (document, step, is_hidden, &error);
  g_assert_no_error (error);
}

/* Returns the deck in which step @nth, with the other moments of its event, is @text or is absent. */
static char *
expect_deck (GStrv before, GArray *steps, guint nth, const char *text)
{
  g_autoptr (GStrvBuilder) expected = g_strv_builder_new ();
  const QuoRunStep *edited = STEP (steps, nth);

  for (guint i = 0; i < steps->len; i++)
    {
      const QuoRunStep *step = STEP (steps, i);
      gboolean shares_event = step->event != QUO_NO_EVENT && step->event == edited->event;
      gboolean goes_along
        = shares_event && (text == NULL || (!step->is_headline && !edited->is_headline));

      if (i != nth && !goes_along)
        g_strv_builder_add (expected, before[i]);
      else if (i == nth && text != NULL)
        g_strv_builder_add (expected, text);
    }

  g_auto (GStrv) sentences = g_strv_builder_end (expected);

  return g_strjoinv ("\n", sentences);
}

static void
assert_deck (QuoDocument *document, const char *expected)
{
  g_autofree char *actual = join_deck (document);

  g_assert_cmpstr (actual, ==, expected);
}

static void
check_one_step (QuoDocument *document, guint nth)
{
  g_autoptr (QuoRun) run = quo_run_ref (run_of (document));
  g_autoptr (GArray) steps = list_steps (document);
  g_auto (GStrv) before = read_deck (run);
  g_autofree char *original = g_strjoinv ("\n", before);
  g_autofree char *reworded = expect_deck (before, steps, nth, "Mine.");
  g_autofree char *shorter = expect_deck (before, steps, nth, NULL);

  g_assert_cmpuint (g_strv_length (before), ==, steps->len);
  reword (document, STEP (steps, nth), "Mine.");
  g_assert_cmpuint (quo_scenario_n_story (quo_document_scenario (document)), <=, 1);

  g_autofree char *actual = join_deck (document);

  /* A run that is left stuck says so after its author's conclusion. */
  if (STEP (steps, nth)->is_headline && !g_str_equal (actual, reworded))
    g_assert_nonnull (strstr (actual, "Mine. "));
  else
    g_assert_cmpstr (actual, ==, reworded);
  quo_document_undo (document);
  assert_deck (document, original);
  if (!quo_run_step_can_hide (STEP (steps, nth)))
    return;
  hide (document, STEP (steps, nth), TRUE);
  assert_deck (document, shorter);

  g_autoptr (GArray) with_hidden = list_steps (document);

  hide (document, STEP (with_hidden, nth), FALSE);
  assert_deck (document, original);
}

static void
an_edit_of_a_step_changes_no_other (guint seed, const char *text)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (QuoDocument) document = document_of (text);
  g_autoptr (GArray) steps = list_steps (document);

  for (guint i = 0; steps->len > 0 && i < 2; i++)
    {
      g_autoptr (GArray) now = list_steps (document);
      guint nth = (guint) g_rand_int_range (rand, 0, (gint32) now->len);

      while (nth > 0 && STEP (now, nth)->event == STEP (now, nth - 1)->event)
        nth--;
      check_one_step (document, nth);
    }
}

/* What an author has written, and for which events. */
typedef struct
{
  char text[16];
  QuoTime time; /* QUO_TIME_NEVER: it is about the whole run */
  char *log;
} Written;

static void
clear_written (gpointer written)
{
  g_free (((Written *) written)->log);
}

/* Rewords some steps at random. Returns an array of Written. */
static GArray *
write_captions (QuoDocument *document, GRand *rand)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Written));

  g_array_set_clear_func (all, clear_written);
  for (guint i = 0; i < N_CAPTIONS; i++)
    {
      g_autoptr (GArray) steps = list_steps (document);

      if (steps->len == 0)
        break;

      const QuoRunStep *step = STEP (steps, g_rand_int_range (rand, 0, (gint32) steps->len));
      Written written = { .time = step->is_headline ? QUO_TIME_NEVER : step->moment->time };

      if (step->caption != NULL)
        continue;
      g_snprintf (written.text, sizeof written.text, "Remark%u.", i);
      written.log = write_log (run_of (document), written.time);
      reword (document, step, written.text);
      g_array_append_val (all, written);
    }
  return all;
}

/* Returns a write to a new key, or a crash, at @time. */
static char *
choose_action (QuoScenario *scenario, GRand *rand, QuoTime time)
{
  guint n_nodes = quo_scenario_n_nodes (scenario);
  g_autofree char *node
    = quo_scenario_participant (scenario, (guint) g_rand_int_range (rand, 0, (gint32) n_nodes));
  g_autofree char *at = quo_time_format (time);

  if (quo_scenario_n_clients (scenario) == 0 || g_rand_boolean (rand))
    return g_strdup_printf ("{\"at\": \"%s\", \"do\": \"crash\", \"node\": \"%s\"}", at, node);

  g_autofree char *client = quo_scenario_participant (scenario, n_nodes);

  return g_strdup_printf ("{\"at\": \"%s\", \"do\": \"write\", \"client\": \"%s\", "
                          "\"key\": \"fresh\", \"value\": 987}",
                          at, client);
}

/* Returns @scenario with an action at the start of its script. If the protocol has no such request,
 * it tries again. */
static QuoScenario *
add_action (QuoScenario *scenario, GRand *rand, QuoTime time)
{
  QuoScenario *edited = NULL;

  while (edited == NULL)
    {
      g_autofree char *action = choose_action (scenario, rand, time);

      edited = quo_scenario_with_item (scenario, "/script", 0, action, NULL);
    }
  return edited;
}

static void
an_action_after_a_caption_leaves_it_valid (guint seed, const char *text)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (QuoDocument) document = document_of (text);
  g_autoptr (GArray) all = write_captions (document, rand);
  QuoTime last = 0;

  quo_each (const Written, written, all)
    last = MAX (last, written->time != QUO_TIME_NEVER ? written->time : 0);

  g_autoptr (QuoScenario) edited = add_action (quo_document_scenario (document), rand, last + MS);

  quo_document_edit (document, edited, "Edit", TRUE);

  g_autofree char *deck = join_deck (document);

  quo_each (const Written, written, all)
    if (written->time != QUO_TIME_NEVER && strstr (deck, written->text) == NULL)
      g_error ("%s is missing from %s", written->text,
               quo_scenario_to_json (quo_document_scenario (document)));
}

static QuoScenario *
edit_at_random (QuoScenario *scenario, guint seed, QuoTime end)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  guint n_actions = quo_scenario_n_actions (scenario);

  if (seed % 3 == 0)
    return quo_scenario_with_seed (scenario, quo_scenario_seed (scenario) + 1);
  if (seed % 3 == 1 && n_actions > 0)
    return quo_scenario_without_action (scenario,
                                        (guint) g_rand_int_range (rand, 0, (gint32) n_actions));
  return add_action (scenario, rand, (QuoTime) (g_rand_double (rand) * (double) end / 2));
}

static char *
save (QuoDocument *document)
{
  quo_document_wait (document);
  return QUO_DRAFT_GET_CLASS (document)->write (QUO_DRAFT (document));
}

static QuoDocument *
open_text (const char *text)
{
  g_autofree char *path = NULL;
  g_autoptr (GError) error = NULL;
  QuoDocument *document = quo_document_new ();

  g_close (g_file_open_tmp ("captions-XXXXXX.quorate.json", &path, NULL), NULL);
  g_assert_true (g_file_set_contents (path, text, -1, NULL));

  g_autoptr (GFile) file = g_file_new_for_path (path);

  quo_document_open (document, file, &error);
  g_assert_no_error (error);
  quo_document_wait (document);
  g_assert_cmpint (g_unlink (path), ==, 0);
  return document;
}

/* A caption that is drawn has the events that it was written for, wherever they now are. */
static void
check_outputs (QuoRun *run, GArray *all)
{
  g_autofree char *outputs = read_outputs (run);

  quo_each (const Written, written, all)
    {
      g_autofree char *log = write_log (run, written->time);

      if (strstr (outputs, written->text) != NULL)
        g_assert_cmpstr (log, ==, written->log);
    }
}

static void
assert_same_deck (QuoScenario *scenario, const char *expected)
{
  g_autofree char *text = quo_scenario_to_json (scenario);
  g_autoptr (QuoDocument) document = open_text (text);

  assert_deck (document, expected);
}

static void
no_output_has_an_outdated_text (guint seed, const char *text)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (QuoDocument) document = document_of (text);
  g_autoptr (GArray) all = write_captions (document, rand);
  g_autofree char *valid = join_deck (document), *saved = save (document);
  g_autoptr (QuoScenario) undated = quo_scenario_ref (quo_document_scenario (document));
  QuoTime end = quo_run_end (run_of (document));
  g_autoptr (QuoScenario) edited = edit_at_random (undated, seed, end);

  quo_document_edit (document, edited, "Edit", TRUE);
  check_outputs (run_of (document), all);

  g_autofree char *deck = join_deck (document), *saved_again = save (document);
  g_autoptr (QuoDocument) reopened = open_text (saved_again);

  assert_deck (reopened, deck);
  quo_each (const Written, written, all)
    g_assert_nonnull (strstr (saved_again, written->text));

  /* The command line has no run of the original, and a text editor keeps the saved digests. */
  g_autoptr (QuoScenario) overridden = quo_record_edit (edited, undated, NULL);
  g_autoptr (QuoScenario) file = scenario_of (saved);
  g_autoptr (QuoScenario) typed = edit_at_random (file, seed, end);

  assert_same_deck (overridden, deck);
  assert_same_deck (typed, deck);
  quo_document_undo (document);
  assert_deck (document, valid);
}

static QuoDocument *
open_commit (const char *more)
{
  g_autofree char *text = g_strdelimit (g_strdup_printf (COMMIT, more), "'", '"');

  return open_text (text);
}

/* Returns the step that has @words in its sentence or in its outdated caption. */
static const QuoRunStep *
find_step (GArray *steps, const char *words)
{
  quo_each (const QuoRunStep, step, steps)
    if ((step->text != NULL && strstr (step->text, words) != NULL)
        || (step->outdated != NULL && strstr (step->outdated, words) != NULL))
      return step;
  g_error ("no step has “%s”", words);
}

static void
reword_words (QuoDocument *document, const char *words, const char *text)
{
  g_autoptr (GArray) steps = list_steps (document);

  reword (document, find_step (steps, words), text);
}

static gboolean
says (QuoDocument *document, const char *words)
{
  g_autofree char *deck = join_deck (document);

  return strstr (deck, words) != NULL;
}

static void
set (QuoDocument *document, const char *path, const char *value)
{
  g_autoptr (QuoScenario) next
    = quo_scenario_with_value (quo_document_scenario (document), path, value, NULL);

  quo_document_edit (document, next, "Edit", TRUE);
}

static void
crash_participant (QuoDocument *document, const char *time)
{
  g_autofree char *action
    = g_strdup_printf ("{\"at\": \"%s\", \"do\": \"crash\", \"node\": \"P2\"}", time);
  g_autoptr (JsonObject) crash = action_of (action);

  g_assert_true (quo_document_act (document, crash, NULL));
}

static void
untouched_sentences_follow_the_run (void)
{
  g_autoptr (QuoDocument) document = open_commit ("");

  reword_words (document, "alice begins", "She asks.");
  g_assert_true (says (document, "C commits"));
  crash_participant (document, "25ms");
  g_assert_true (says (document, "She asks."));
  g_assert_true (says (document, "P2 crashes"));
  g_assert_false (says (document, "C commits"));
}

static void
an_outdated_caption_is_kept_rewritten_or_removed (void)
{
  g_autoptr (QuoDocument) document = open_commit ("");

  reword_words (document, "C commits", "Decided.");
  set (document, "script.0.value", "2");
  g_assert_true (says (document, "C commits"));

  g_autoptr (QuoRun) run = quo_run_ref (run_of (document));
  g_autoptr (GArray) steps = list_steps (document);
  const QuoRunStep *step = find_step (steps, "Decided.");
  g_autofree char *notice = quo_run_summarize_outdated_captions (run);
  g_autofree char *saved = save (document);
  g_autoptr (GString) typed = g_string_new (saved);

  g_assert_cmpstr (notice, ==, "1 caption was written for another run, and is not shown.");
  g_assert_true (g_str_has_prefix (step->text, "C commits"));
  g_assert_true (quo_document_keep_caption (document, step, NULL));
  g_assert_true (says (document, "Decided."));
  quo_document_undo (document);
  g_assert_false (says (document, "Decided."));
  g_assert_true (quo_document_remove_caption (document, step, NULL));
  g_assert_null (quo_json_get (quo_scenario_json (quo_document_scenario (document)), "story"));
  g_assert_cmpuint (g_string_replace (typed, "Decided.", "Settled.", 0), ==, 1);

  g_autoptr (QuoDocument) rewritten = open_text (typed->str);

  g_assert_true (says (rewritten, "Settled."));
}

/* Changes the time of action @nth, which is alice's @operation on x, as a drag does. */
static void
move_operation (QuoDocument *document, guint nth, const char *operation, const char *time)
{
  g_autofree char *text
    = g_strdup_printf ("{\"at\": \"%s\", \"do\": \"%s\", \"client\": \"alice\", \"key\": \"x\"%s}",
                       time, operation, g_str_equal (operation, "write") ? ", \"value\": 1" : "");
  g_autoptr (JsonObject) action = action_of (text);

  g_assert_true (quo_document_change_action (document, nth, action, NULL));
}

/* Adds a read at 200 ms, and rewords its step and an earlier one. */
static QuoDocument *
open_edited_steps (void)
{
  QuoDocument *document = open_commit ("");
  g_autoptr (JsonObject) read
    = action_of ("{\"at\": \"200ms\", \"do\": \"read\", \"client\": \"alice\", \"key\": \"x\"}");

  g_assert_true (quo_document_act (document, read, NULL));
  reword_words (document, "C commits", "Decided.");
  reword_words (document, "alice reads", "She looks.");
  return document;
}

static void
a_moved_action_keeps_the_edits_of_its_steps (void)
{
  g_autoptr (QuoDocument) document = open_edited_steps ();
  g_autoptr (GArray) steps = list_steps (document);

  hide (document, find_step (steps, "C asks for votes"), TRUE);
  move_operation (document, 1, "read", "210ms");
  move_operation (document, 0, "write", "30ms");

  g_autoptr (GArray) moved = list_steps (document);

  g_assert_cmpint (find_step (moved, "She looks.")->moment->time, ==, 231 * MS);
  g_assert_true (says (document, "She looks."));
  g_assert_true (says (document, "Decided."));
  g_assert_false (says (document, "C asks for votes"));

  /* The read now comes before the write. */
  move_operation (document, 1, "read", "25ms");
  g_assert_false (says (document, "She looks."));
  g_assert_false (says (document, "Decided."));
}

static void
only_a_stated_time_makes_times_count (void)
{
  static const char *const timed[] = {
    "After 20 ms.",    "After 20ms",       "1.5\u00a0s later", "A 5-second wait",
    "In 3 Minutes",    "For two seconds.", "Half a second.",   "It takes 40 µs",
    "Nach 2 Sekunden", "20毫秒后",         "2 milisegundos",   "3 min",
  };
  static const char *const untimed[] = {
    "2 servers agree.", "P1 sends m.",      "A second vote.", "In term 2 S leads.",
    "P2's 3 messages",  "Entry 1 diverges", "P2 s",           "2 minorities",
  };

  for (guint i = 0; i < G_N_ELEMENTS (timed) + G_N_ELEMENTS (untimed); i++)
    {
      gboolean is_timed = i < G_N_ELEMENTS (timed);
      const char *text = is_timed ? timed[i] : untimed[i - G_N_ELEMENTS (timed)];
      g_autoptr (QuoDocument) document = open_commit ("");

      reword_words (document, "C commits", text);
      set (document, "network.latency", "11ms");
      if (says (document, "C commits") != is_timed)
        g_test_fail_printf ("“%s” is %s", text, is_timed ? "valid" : "outdated");
    }
}

static void
renaming_outdates_only_the_captions_with_the_name (void)
{
  g_autoptr (QuoDocument) document = open_commit ("");

  reword_words (document, "alice begins", "P1 knows nothing yet.");
  reword_words (document, "C commits", "P10 is not P2.");

  g_autoptr (QuoScenario) renamed
    = quo_scenario_with_name (quo_document_scenario (document), 1, "Bank", NULL);

  quo_document_edit (document, renamed, "Rename", TRUE);
  g_assert_false (says (document, "P1 knows"));
  g_assert_true (says (document, "P10 is not P2."));
}

static void
generated_steps_follow_the_last_valid_caption (void)
{
  g_autoptr (QuoDocument) document = open_commit (
    ", 'story': [{'at': '22ms', 'text': 'Early.'}, {'at': '99ms', 'text': 'Late.'}]");

  assert_deck (document, "Early.\nLate.");
  crash_participant (document, "25ms");

  g_autofree char *before = join_deck (document);

  g_assert_true (g_str_has_prefix (before, "Early.\nP2 crashes"));
  g_assert_null (strstr (before, "Late."));

  /* A later caption takes no generated step away. */
  g_autoptr (GArray) steps = list_steps (document);
  g_autoptr (GString) expected = g_string_new (before);

  g_string_replace (expected, find_step (steps, "P2 crashes")->text, "Gone.", 1);
  reword_words (document, "P2 crashes", "Gone.");
  assert_deck (document, expected->str);
}

static void
any_event_of_a_nodes_step_names_its_moment (void)
{
  g_autoptr (QuoDocument) document
    = open_commit (", 'generated-steps': true, 'hidden-steps': [{'after': 'kind:commit at:P1'}],"
                   " 'story': [{'at': {'after': 'kind:commit at:C'}, 'text': 'Decided.'}]");
  g_autoptr (GArray) steps = list_steps (document);

  g_assert_true (says (document, "Decided."));
  g_assert_false (says (document, "C commits"));
  g_assert_false (says (document, "P1 commits"));
  hide (document, find_step (steps, "P1 commits"), FALSE);
  g_assert_true (says (document, "P1 commits"));
}

static void
a_time_hides_the_step_of_that_time (void)
{
  g_autoptr (QuoDocument) document = open_commit (", 'hidden-steps': ['20.5ms']");
  g_autoptr (GArray) steps = list_steps (document);

  g_assert_false (says (document, "C asks for votes"));
  g_assert_true (says (document, "C commits"));
  hide (document, find_step (steps, "C asks for votes"), FALSE);
  g_assert_true (says (document, "C asks for votes"));
}

static void
the_time_of_a_caption_hides_only_the_caption (void)
{
  g_autoptr (QuoDocument) document
    = open_commit (", 'generated-steps': true, 'story': [{'at': '20.5ms', 'text': 'Look.'}]");
  g_autoptr (GArray) steps = list_steps (document);

  hide (document, find_step (steps, "Look."), TRUE);
  g_assert_false (says (document, "Look."));
  g_assert_true (says (document, "C asks for votes"));
}

static void
an_introduction_is_about_the_settings (void)
{
  g_autoptr (QuoDocument) document = open_commit (", 'story': [{'at': '0s', 'text': 'Fast.'}]");

  crash_participant (document, "25ms");
  g_assert_true (says (document, "Fast."));
  set (document, "network.latency", "90ms");
  g_assert_false (says (document, "Fast."));
}

static void
a_dragged_run_has_no_outdated_caption (void)
{
  g_autoptr (QuoDocument) document = open_commit (", 'story': [{'at': '99ms', 'text': 'Late.'}]");
  g_autoptr (QuoScenario) moved
    = quo_scenario_with_value (quo_document_scenario (document), "script.0.at", "90ms", NULL);
  g_autoptr (QuoRun) run = quo_run_new (moved, QUO_TIME_NEVER, NULL, NULL, NULL);

  quo_document_show (document, moved, run, "Drag");
  g_assert_false (says (document, "Late."));
}

/* The second edit comes before the run of the first is there. */
static void
a_digest_is_not_taken_from_a_lagging_run (void)
{
  g_autoptr (QuoDocument) document = open_commit ("");

  set (document, "script.0.at", "90ms");
  set (document, "story", "[{\"at\": \"99ms\", \"text\": \"Late.\"}]");
  set (document, "script.0.at", "20ms");
  g_assert_false (says (document, "Late."));
  set (document, "script.0.at", "90ms");
  g_assert_true (says (document, "Late."));
}

#define ADD(name, test)           g_test_add_func ("/ui/document/captions/" name, test)
#define ADD_PROPERTY(name, holds) generated_add_cases ("/ui/document/captions/" name, 4, 42, holds)

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  metrics = quo_metrics_new (NULL);
  ADD ("untouched-sentences-follow-the-run", untouched_sentences_follow_the_run);
  ADD ("outdated-is-kept-rewritten-or-removed", an_outdated_caption_is_kept_rewritten_or_removed);
  ADD ("a-moved-action-keeps-the-edits", a_moved_action_keeps_the_edits_of_its_steps);
  ADD ("only-a-stated-time-counts", only_a_stated_time_makes_times_count);
  ADD ("renaming", renaming_outdates_only_the_captions_with_the_name);
  ADD ("generated-steps-follow-the-last-valid", generated_steps_follow_the_last_valid_caption);
  ADD ("any-event-of-a-step-names-it", any_event_of_a_nodes_step_names_its_moment);
  ADD ("a-time-hides-the-step-of-that-time", a_time_hides_the_step_of_that_time);
  ADD ("the-time-of-a-caption-hides-only-it", the_time_of_a_caption_hides_only_the_caption);
  ADD ("an-introduction-is-about-the-settings", an_introduction_is_about_the_settings);
  ADD ("a-dragged-run-has-no-outdated-caption", a_dragged_run_has_no_outdated_caption);
  ADD ("no-digest-from-a-lagging-run", a_digest_is_not_taken_from_a_lagging_run);
  ADD_PROPERTY ("one-step-changes-no-other", an_edit_of_a_step_changes_no_other);
  ADD_PROPERTY ("later-action-leaves-it-valid", an_action_after_a_caption_leaves_it_valid);
  ADD_PROPERTY ("no-output-has-an-outdated-text", no_output_has_an_outdated_text);

  int status = g_test_run ();

  quo_metrics_unref (metrics);
  return status;
}
