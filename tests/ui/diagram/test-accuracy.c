/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Compares the numbers and words in the diagrams of the bundled scenarios with their traces. */

#include "fixture.h"

#include "diagram/pages/picture/picture.h"
#include "diagram/shared/axis/fold.h"
#include "trace/text/describe.h"

#include <string.h>

/* Longer runs are drawn as densities. */
#define EVENTS_MAX 20000

static GPtrArray *runs;

static GPtrArray *
all_runs (void)
{
  if (runs != NULL)
    return runs;

  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");

  runs = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_run_unref);
  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (paths->pdata[i], NULL);

      if (quo_scenario_n_nodes (scenario) <= 100)
        g_ptr_array_add (runs, scenario_run (scenario));
    }
  return runs;
}

static void
expect_equal (QuoRun *run, const char *what, guint drawn, guint traced)
{
  if (drawn == traced)
    return;
  g_test_message ("%s: %s: %u in the diagram, %u in the trace", quo_run_title (run), what, drawn,
                  traced);
  g_test_fail ();
}

/* Returns the first number that @pattern captures in @text, or 0. */
static guint
number_in (const char *text, const char *pattern)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  if (!g_regex_match (regex, text, 0, &match))
    return 0;

  g_autofree char *digits = g_match_info_fetch (match, 1);

  return (guint) g_ascii_strtoull (digits, NULL, 10);
}

/* Whether @event is, or is the outcome of, a message that was sent in the range of @picture. */
static gboolean
is_sent_within (QuoTrace *trace, guint32 event, const QuoPicture *picture)
{
  guint32 send
    = quo_trace_kind (trace, event) == QUO_EVENT_SEND ? event : quo_trace_cause (trace, event);
  QuoTime time = quo_trace_time (trace, send);

  return time >= picture->from && (picture->to == 0 || time <= picture->to);
}

static void
check_counts (QuoRun *run, QuoFold *fold, const QuoPicture *picture)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n_folded[2] = { 0 }, n_counted[2] = { 0 };
  guint32 end = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);

      if ((kind == QUO_EVENT_SEND || kind == QUO_EVENT_LOSE) && is_sent_within (trace, i, picture)
          && !quo_is_duplicate (trace, i))
        n_folded[kind == QUO_EVENT_LOSE] += !quo_fold_shows (fold, i);
    }
  for (guint i = 0; i < quo_fold_n_rows (fold); i++)
    {
      const QuoFoldRow *row = quo_fold_row (fold, i);
      const QuoQuiet *quiet = row->kind == QUO_FOLD_QUIET ? quo_fold_quiet (fold, row) : NULL;

      if (quiet == NULL || quiet->is_open)
        continue;
      g_assert_cmpuint (quiet->first, >=, end);
      end = quiet->end;
      n_counted[0] += quiet->n_messages;
      n_counted[1] += quiet->n_lost;
    }
  expect_equal (run, "folded messages", n_counted[0], n_folded[0]);
  expect_equal (run, "folded losses", n_counted[1], n_folded[1]);
}

/* The law holds for the whole run, with expanded counts, and in a range. */
static void
every_message_is_drawn_or_counted_once (void)
{
  for (guint i = 0; i < all_runs ()->len; i++)
    {
      QuoRun *run = runs->pdata[i];
      g_autoptr (QuoTraceIndex) index = quo_trace_index_new (quo_run_trace (run));
      QuoFoldOptions options = { quo_run_relevance (run), QUO_LEVEL_CONTEXT, .has_counts = TRUE };
      g_autoptr (QuoFold) fold = quo_fold_new (index, &options);
      g_autoptr (GArray) opened = g_array_new (FALSE, FALSE, sizeof (guint32));
      QuoPicture whole = { 0 };
      QuoPicture part = { .from = quo_run_end (run) / 7, .to = quo_run_end (run) * 3 / 5 };

      check_counts (run, fold, &whole);
      for (guint row = 0, n = 0; row < quo_fold_n_rows (fold) && opened->len < 8; row++)
        if (quo_fold_row (fold, row)->kind == QUO_FOLD_QUIET && n++ % 2 == 0)
          g_array_append_vals (opened, &quo_fold_row (fold, row)->event, 1);
      options.expanded = opened;
      quo_fold_update (fold, &options);
      check_counts (run, fold, &whole);
      options.expanded = NULL;
      options.from = part.from;
      options.to = part.to;
      quo_fold_update (fold, &options);
      check_counts (run, fold, &part);
    }
}

static void
check_losses (QuoRun *run, QuoDiagram *diagram, const QuoPicture *picture)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_picture_draw (diagram, picture, metrics);
  g_autofree char *note = quo_picture_tally (diagram, picture);
  g_autofree guint8 *is_drawn = g_new0 (guint8, quo_trace_length (trace));
  const char *footnote = note != NULL ? note : "";
  guint n_shown
    = number_in (footnote, "(\\d+) \\w+ lost") + (strstr (footnote, ", which was lost") != NULL);
  guint n_lost = 0, n_sent = 0;
  guint n_known = number_in (footnote, "(\\d+) periodic")
                  + number_in (footnote, "(\\d+) (?:other|routine|message)");

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 id = quo_scene_get_id (scene, i);

      if (quo_thing_kind (id) == QUO_THING_EVENT
          && quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_TEXT)
        is_drawn[quo_thing_index (id)] = TRUE;
    }
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && is_sent_within (trace, i, picture))
      {
        n_sent++;
        n_known += is_drawn[i];
      }
    else if (quo_trace_kind (trace, i) == QUO_EVENT_LOSE && is_sent_within (trace, i, picture)
             && !quo_is_duplicate (trace, i))
      {
        n_lost++;
        n_shown += is_drawn[quo_trace_cause (trace, i)];
      }
  expect_equal (run, picture->to > 0 ? "losses in a range" : "losses", n_shown, n_lost);
  expect_equal (run, picture->to > 0 ? "messages in a range" : "messages", n_known, n_sent);
}

static void
an_export_shows_every_loss (void)
{
  guint n_runs = 0;

  for (guint i = 0; i < all_runs ()->len; i++)
    {
      QuoRun *run = runs->pdata[i];
      QuoTrace *trace = quo_run_trace (run);
      gboolean has_loss = FALSE;

      for (guint32 k = 0; k < quo_trace_length (trace); k++)
        has_loss |= quo_trace_kind (trace, k) == QUO_EVENT_LOSE;
      if (!has_loss || quo_trace_length (trace) > EVENTS_MAX || quo_trace_n_nodes (trace) > 12)
        continue;

      g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
      QuoPicture picture = { .is_whole = TRUE, .is_folded = TRUE };

      check_losses (run, diagram, &picture);
      picture.from = quo_run_end (run) * 2 / 7;
      picture.to = quo_run_end (run) * 3 / 5;
      check_losses (run, diagram, &picture);
      n_runs++;
    }
  g_assert_cmpuint (n_runs, >, 30);
}

/* Counts the notes that match @glob, or their different texts. */
static guint
count_notes (QuoTrace *trace, const char *glob, gboolean are_distinct)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_NOTE)
      {
        g_autoptr (GString) text = g_string_new (NULL);
        QuoEvent note;

        quo_trace_read (trace, i, &note);
        quo_describe_note (trace, &note, text);
        if (g_pattern_match_simple (glob, text->str))
          n += g_hash_table_add (seen, g_strdup (text->str)) || !are_distinct;
      }
  return n;
}

/* Returns the count that is written beside the transitions that are named @trigger. */
static guint
count_beside (QuoScene *scene, QuoTrace *trace, const char *trigger)
{
  const QuoTransitionSpec *specs = quo_trace_declaration (trace)->transitions;
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 id = quo_scene_get_id (scene, i);

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
          && quo_thing_kind (id) == QUO_THING_TRANSITION
          && g_str_equal (specs[quo_thing_index (id)].id, trigger))
        n += number_in (quo_scene_get_text (scene, i), "^×(\\d+)$");
    }
  return n;
}

static void
raft_transitions_are_counted_by_their_cause (void)
{
  static const char *const reasons[]
    = { "higher term seen", "no response from a majority", "no longer a voter" };
  guint n_seen[G_N_ELEMENTS (reasons)] = { 0 };

  for (guint i = 0; i < all_runs ()->len; i++)
    {
      QuoTrace *trace = quo_run_trace (runs->pdata[i]);

      if (!g_str_equal (quo_trace_declaration (trace)->id, "raft"))
        continue;

      g_autoptr (QuoScene) scene = fixture_picture ("states", runs->pdata[i]);

      for (guint k = 0; k < G_N_ELEMENTS (reasons); k++)
        {
          g_autofree char *glob = g_strconcat ("steps down in term *: ", reasons[k], NULL);
          guint n = count_notes (trace, glob, FALSE);

          expect_equal (runs->pdata[i], reasons[k], count_beside (scene, trace, reasons[k]), n);
          n_seen[k] += n;
        }
    }
  for (guint k = 0; k < G_N_ELEMENTS (reasons); k++)
    g_assert_cmpuint (n_seen[k], >, 0);

  g_autoptr (QuoRun) run = fixture_shipped ("raft-leadership-transfer");
  g_autoptr (QuoScene) scene = fixture_picture ("states", run);

  g_assert_cmpuint (count_beside (scene, quo_run_trace (run), "election timeout"), ==, 1);
  g_assert_cmpuint (count_beside (scene, quo_run_trace (run), "leadership transfer"), ==, 1);
}

static void
transitions_at_a_start_or_restart_are_counted (void)
{
  g_autoptr (QuoRun) first = fixture_shipped ("primary-backup-lost-write");
  g_autoptr (QuoScene) started = fixture_picture ("states", first);
  g_autoptr (QuoRun) second
    = fixture_run ("{ \"quorate\": 1, \"until\": \"1s\", \"protocol\": \"vector-clocks\","
                   "  \"nodes\": [{ \"id\": \"A\" }, { \"id\": \"B\" }],"
                   "  \"script\": [{ \"at\": \"30ms\", \"do\": \"crash\", \"node\": \"B\", "
                   "\"lasts\": \"5ms\" }] }");
  g_autoptr (QuoScene) restarted = fixture_picture ("states", second);

  g_assert_cmpuint (count_beside (started, quo_run_trace (first), "initial primary"), ==, 1);
  g_assert_cmpuint (count_beside (restarted, quo_run_trace (second), "restart after a crash"), ==,
                    1);
}

/* Labels give way to each other, so the strip may name fewer elections than the run has. */
static void
the_strip_names_only_real_elections (void)
{
  guint n_complete = 0;

  for (guint i = 0; i < all_runs ()->len; i++)
    {
      QuoTrace *trace = quo_run_trace (runs->pdata[i]);
      guint n = 0;

      if (!g_str_equal (quo_trace_declaration (trace)->id, "raft"))
        continue;

      g_autoptr (QuoScene) scene = fixture_picture ("states", runs->pdata[i]);

      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        if (quo_scene_get_primitive (scene, k) == QUO_PRIMITIVE_TEXT
            && quo_scene_get_id (scene, k) == 0)
          n += number_in (quo_scene_get_text (scene, k), "^(\\d+) elections")
               + g_regex_match_simple ("^election(,|$)", quo_scene_get_text (scene, k), 0, 0);
      g_assert_cmpuint (n, <=, count_notes (trace, "starts election *", FALSE));
      n_complete += n == count_notes (trace, "starts election *", TRUE);
    }
  g_assert_cmpuint (n_complete, >, 20);

  g_autoptr (QuoRun) run = fixture_shipped ("raft-partial-partition-pre-vote");
  g_autoptr (QuoScene) scene = fixture_picture ("states", run);

  fixture_find_text (scene, "N? ↔ N? cut");
}

static void
the_siblings_lesson_shows_its_versions (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("vector-clocks-siblings");
  g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);

  fixture_find_text (scene, "version {A:1,B:1}");
  fixture_find_text (scene, "red (A:1)");
  fixture_find_text (scene, "blue (B:1)");
  fixture_find_text (scene, "version {A:1,B:1,C:1}");
  fixture_find_text (scene, "violet");
}

static void
duplicates_and_ignored_commands_are_named (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"until\": \"1s\", \"protocol\": \"vector-clocks\","
    "  \"nodes\": [{ \"id\": \"P1\" }, { \"id\": \"P2\" }], \"network\": { \"duplicate\": 1 },"
    "  \"script\": [{ \"at\": \"10ms\", \"do\": \"local\", \"node\": \"P1\" },"
    "    { \"at\": \"50ms\", \"do\": \"send\", \"node\": \"P1\", \"to\": \"P2\", \"name\": \"m\" },"
    "    { \"at\": \"300ms\", \"do\": \"crash\", \"node\": \"P2\", \"lasts\": \"50ms\" },"
    "    { \"at\": \"500ms\", \"do\": \"send\", \"node\": \"P2\", \"to\": \"P1\" }] }");
  g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);

  fixture_find_text (scene, "duplicate");
  fixture_find_text (scene, "send to P1: no effect");
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      g_assert_cmpstr (quo_scene_get_text (scene, i), !=, "P11");
}

/* Each number stands at its box, and again on the time axis. */
static void
a_filter_keeps_the_numbers_of_the_narration (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoFind) only = quo_find_new ("kind:RequestVote", quo_run_trace (run), NULL, NULL);
  QuoPicture picture = { .is_whole = TRUE, .is_folded = TRUE, .only = only };
  g_autoptr (QuoScene) scene = quo_picture_draw (diagram, &picture, metrics);
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
         && quo_scene_get_style (scene, i) == QUO_STYLE_INVERSE
         && number_in (quo_scene_get_text (scene, i), "^(\\d+)$") > 0;
  g_assert_cmpuint (n, ==, 2 * (gsize) quo_scenario_n_story (quo_run_scenario (run)));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/accuracy/every-message-is-drawn-or-counted-once",
                   every_message_is_drawn_or_counted_once);
  g_test_add_func ("/ui/diagram/accuracy/an-export-shows-every-loss", an_export_shows_every_loss);
  g_test_add_func ("/ui/diagram/accuracy/raft-transitions-are-counted-by-their-cause",
                   raft_transitions_are_counted_by_their_cause);
  g_test_add_func ("/ui/diagram/accuracy/the-strip-names-only-real-elections",
                   the_strip_names_only_real_elections);
  g_test_add_func ("/ui/diagram/accuracy/the-siblings-lesson-shows-its-versions",
                   the_siblings_lesson_shows_its_versions);
  g_test_add_func ("/ui/diagram/accuracy/duplicates-and-ignored-commands-are-named",
                   duplicates_and_ignored_commands_are_named);
  g_test_add_func ("/ui/diagram/accuracy/a-filter-keeps-the-numbers-of-the-narration",
                   a_filter_keeps_the_numbers_of_the_narration);
  g_test_add_func ("/ui/diagram/accuracy/transitions-at-a-start-or-restart-are-counted",
                   transitions_at_a_start_or_restart_are_counted);

  int status = g_test_run ();

  g_clear_pointer (&runs, g_ptr_array_unref);
  return status;
}
