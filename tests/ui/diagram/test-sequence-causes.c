/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sequence draws the first round of each retry, and how each transaction ends at its
 * coordinator. */

#include "fixture.h"
#include "picture.h"
#include "scene-check.h"
#include "trace/notes.h"

#include "common/generated.h"
#include "common/sample.h"
#include "diagram/pages/picture/picture.h"
#include "run/index.h"
#include "story/figure/story.h"
#include "trace/scan.h"

#include <math.h>
#include <string.h>

/* A short run with more events may be reduced to the messages of its figure. */
#define EVENTS_MAX 1200

static const PictureMark *
find_mark (GArray *marks, guint32 event)
{
  quo_each (const PictureMark, mark, marks)
    if (mark->event == event)
      return mark;
  return NULL;
}

/* Whether a client, or a node that keeps its role and its epoch, has waited in vain for @send. */
static gboolean
follows_timeout (QuoRun *run, const QuoEvent *send)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 end = send->index;
  QuoEvent timer;

  quo_trace_read (trace, MIN (send->cause, send->index), &timer);
  if (timer.kind != QUO_EVENT_TIMEOUT || timer.node >= quo_trace_n_nodes (trace))
    return timer.kind == QUO_EVENT_TIMEOUT;
  while (end < quo_trace_length (trace) && quo_trace_step (trace, end) == timer.index)
    end++;

  QuoRoleSpan before = quo_trace_index_span_at (quo_run_index (run), timer.node, timer.index);
  QuoRoleSpan after = quo_trace_index_span_at (quo_run_index (run), timer.node, end);

  return quo_trace_declaration (trace)->timers[timer.what].is_waiting && before.role == after.role
         && before.epoch == after.epoch;
}

/* A timeout's messages are drawn in full ink, unless an earlier one has sent the same. */
static void
check_retries (const Shot *shot)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  g_autoptr (GArray) arrows = picture_list (shot->scene, QUO_LANDMARK_MESSAGE);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint32 step = QUO_NO_EVENT;
  gboolean is_first = FALSE;

  quo_each_event (send, trace, QUO_EVENT_SEND, 0, quo_trace_length (trace))
    {
      if (!follows_timeout (shot->run, &send))
        continue;
      if (send.cause != step)
        is_first
          = g_hash_table_add (seen,
                              g_strdup_printf ("%u %u %" G_GINT64_FORMAT, send.node, send.what,
                                               quo_trace_transaction (trace, send.index)));
      step = send.cause;

      const PictureMark *arrow = find_mark (arrows, send.index);

      if (is_first && (arrow == NULL || arrow->shape->opacity < 0.9F))
        shot_fail (shot, "the retry %u is missing or faint", send.index);
    }
  picture_count ("retries", g_hash_table_size (seen));
}

/* Returns the node that has begun @transaction. */
static guint
find_coordinator (QuoTrace *trace, gint64 transaction)
{
  QuoNote note;

  quo_each_note (event, trace, QUO_MEANS_BEGUN, 0, &note)
    if (note.number == transaction)
      return note.node;
  return G_MAXUINT;
}

/* Among several transactions, each outcome at a coordinator has a label with its number. */
static void
check_outcomes (const Shot *shot, QuoMeaning outcome, const char *verb)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  g_autoptr (GArray) labels = picture_list (shot->scene, QUO_LANDMARK_LABEL);
  guint n_begun = 0;
  QuoNote note;

  quo_each_note (event, trace, QUO_MEANS_BEGUN, 0, &note)
    n_begun++;
  if (n_begun < 2 || !quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_COMMIT))
    return;
  quo_each_note (event, trace, outcome, 0, &note)
    {
      g_autofree char *text = g_strdup_printf ("%s T%" G_GINT64_FORMAT, verb, note.number);
      const PictureMark *label = find_mark (labels, event);

      if (note.node != find_coordinator (trace, note.number))
        continue;
      picture_count (verb, 1);
      if (label == NULL || !g_str_equal (label->text, text))
        shot_fail (shot, "“%s” is missing at event %u", text, event);
    }
}

static void
causes_are_drawn (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  if (!quo_run_is_short (run) || quo_run_n_events (run) > EVENTS_MAX)
    return;

  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView pane
    = { .viewport.width = 1066, .content.lowest = QUO_LEVEL_CONTEXT, .content.has_buttons = TRUE };

  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (QuoScene) scene = i == 0 ? fixture_picture ("sequence", run)
                                          : picture_draw_whole (diagram, &pane, 0, INFINITY);
      g_autofree char *name = g_strdup_printf ("seed %u, %s", seed, i == 0 ? "export" : "pane");
      Shot shot = { name, run, scene };

      check_retries (&shot);
      check_outcomes (&shot, QUO_MEANS_COMMITTED, "commits");
      check_outcomes (&shot, QUO_MEANS_ABORTED, "aborts");
    }
}

/* Two to four clients write within one round trip, and most runs have a fault soon after. */
static char *
make_overlap (guint seed)
{
  static const char *const protocols[]
    = { "two-phase-commit", "three-phase-commit", "paxos-commit" };
  static const char *const faults[] = { "crash", "isolate", "pause" };
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  GString *text = g_string_new (NULL);

  g_string_printf (
    text,
    "{'quorate': 1, 'protocol': '%s', 'seed': %u, 'until': '1500ms',"
    " 'nodes': ['A', 'B', 'C'], 'network': {'latency': {'uniform': ['5ms', '40ms']}},"
    " 'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'A'},"
    " {'id': 'c', 'at': 'A'}, {'id': 'd', 'at': 'A'}], 'script': [",
    protocols[seed % G_N_ELEMENTS (protocols)], seed);
  for (int i = 0, n = g_rand_int_range (random, 2, 5); i < n; i++)
    {
      int at = g_rand_int_range (random, 10, 50), key = g_rand_int_range (random, 'x', 'z' + 1);

      g_string_append_printf (
        text, "%s{'at': '%dms', 'do': 'write', 'client': '%c', 'key': '%c', 'value': %d}",
        i > 0 ? ", " : "", at, 'a' + i, key, i + 1);
    }

  int at = g_rand_int_range (random, 20, 140), node = g_rand_int_range (random, 'A', 'D');

  if (seed % 4 != 0)
    g_string_append_printf (text, ", {'at': '%dms', 'do': '%s', 'node': '%c', 'lasts': '900ms'}",
                            at, faults[seed % 4 - 1], node);
  return g_string_free (g_string_append (text, "]}"), FALSE);
}

static void
overlapping_transactions (void)
{
  for (guint seed = 1; seed <= sample_size (24, 240); seed++)
    {
      g_autofree char *scenario = make_overlap (seed);

      causes_are_drawn (seed, scenario);
    }
}

/* Each of three participants asks the coordinator and the two others. */
static void
blocked_participants_ask (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'until': '1200ms',"
    " 'options': {'cooperative-termination': true}, 'nodes': ['C', 'P1', 'P2', 'P3'],"
    " 'network': {'latency': '15ms'}, 'clients': [{'id': 'app', 'at': 'C', 'tries': 1}],"
    " 'script': [{'at': '20ms', 'do': 'write', 'client': 'app', 'value': 1},"
    " {'at': '48ms', 'do': 'crash', 'node': 'C'}]}");

  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (QuoScene) scene = fixture_picture (i == 0 ? "sequence" : "figure", run);
      g_autoptr (GArray) arrows = picture_list (scene, QUO_LANDMARK_MESSAGE);
      guint n = 0;

      quo_each (const PictureMark, arrow, arrows)
        n += strstr (arrow->title, "decision request") != NULL;
      g_assert_cmpuint (n, ==, 9);
      g_assert_true (fixture_says (scene, "decision request"));
    }
}

/* Wherever a time range begins, each arrow stands below the heading of its phase. */
static void
range_keeps_its_phases (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '200ms',"
    " 'network': {'latency': '20ms', 'client-latency': '5ms'},"
    " 'clients': [{'id': 'alice', 'at': 'C'}],"
    " 'script': [{'at': '20ms', 'do': 'write', 'client': 'alice', 'value': 1}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (QuoTime from = 10; from <= 80; from += 10)
    {
      QuoPicture range = { .is_whole = TRUE, .is_folded = TRUE, .from = from * QUO_MILLISECOND };
      g_autoptr (QuoScene) scene = quo_picture_draw (diagram, &range, metrics);
      g_autoptr (GArray) arrows = picture_list (scene, QUO_LANDMARK_MESSAGE);
      g_autoptr (GArray) headings = picture_list (scene, QUO_LANDMARK_HEADING);

      quo_each (const PictureMark, arrow, arrows)
        {
          gboolean is_vote
            = strstr (arrow->title, "PREPARE") != NULL || strstr (arrow->title, "vote") != NULL;
          const char *above = "";

          quo_each (const PictureMark, heading, headings)
            above = heading->text_box.y < arrow->head.y ? heading->text : above;
          if (strstr (arrow->title, "alice") == NULL)
            g_assert_cmpstr (above, ==, is_vote ? "Phase 1: voting" : "Phase 2: decision");
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/sequence-causes/generated", 24, 240, causes_are_drawn);
  g_test_add_func ("/sequence-causes/overlapping-transactions", overlapping_transactions);
  g_test_add_func ("/sequence-causes/blocked-participants-ask", blocked_participants_ask);
  g_test_add_func ("/sequence-causes/a-range-keeps-its-phases", range_keeps_its_phases);
  return picture_run_tests ();
}
