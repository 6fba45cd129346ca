/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An exported picture contains the outcome that its caption states, and an election its votes. */

#include "drawn-events.h"
#include "picture.h"

#include "answer/experiment/investigate.h"
#include "common/generated.h"
#include "diagram/pages/picture/picture.h"
#include "export/defaults-private.h"
#include "export/own-captions.h"
#include "scene/metrics-standard.h"
#include "scene/words.h"
#include "trace/moment.h"
#include "trace/scan.h"

/* A footnote gives a time with three digits. */
#define ROUNDING 0.005

static const char late_crash[]
  = "{'quorate': 1, 'protocol': 'raft', 'seed': 3, 'until': '6s', 'nodes': 3,"
    " 'clients': [{'id': 'ann'}], 'script': ["
    " {'at': '500ms', 'every': '300ms', 'until': '3s', 'do': 'write', 'client': 'ann',"
    "  'key': 'x', 'value': '1'},"
    " {'at': '4s', 'do': 'crash', 'node': '@leader'}]}";

/* The scenario's latency is left open. */
static const char split_vote[]
  = "{'quorate': 1, 'protocol': 'raft', 'seed': %u, 'until': '1500ms',"
    " 'nodes': {'count': 5, 'prefix': 'S'}, 'network': {'latency': %s}, 'script': ["
    " {'at': '20ms', 'do': 'fire', 'node': 'S1', 'timer': 'election'},"
    " {'at': '300ms', 'do': 'crash', 'node': 'S1'},"
    " {'at': '400ms', 'do': 'fire', 'node': 'S2', 'timer': 'election'},"
    " {'at': '700ms', 'do': 'crash', 'node': 'S2'},"
    " {'at': '800ms', 'do': 'fire', 'node': 'S3', 'timer': 'election'},"
    " {'at': '800ms', 'do': 'fire', 'node': 'S4', 'timer': 'election'}]}";

static QuoRun *
run_quoted (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return fixture_run (json);
}

/* Takes the steps of quo_export(), but returns the scene, whose items know their events. */
static QuoScene *
export_scene (QuoRun *run, const char *view, const char *size)
{
  QuoExportRequest request = { .run = run, .options = { .format = QUO_EXPORT_SVG, .scale = 1 } };
  g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (GError) error = NULL;
  QuoFigureSpec figure = { .view = view };

  g_test_message ("%s, %s", view, size != NULL ? size : "default size");
  if (size != NULL)
    g_assert_true (quo_figure_size_parse (size, &figure.width, &figure.height));
  quo_export_request_set_figure (&request, &figure);
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);
  quo_export_fill_in (&request, texts);
  quo_metrics_assume_standard_font (metrics);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);
  g_autoptr (GPtrArray) scenes = quo_export_draw_captioned (diagram, &request, metrics, &error);

  g_assert_no_error (error);
  return quo_scene_ref (scenes->pdata[0]);
}

/* Returns a flag for each event, which says whether it has a mark that is not clipped away. */
static guint8 *
find_visible (QuoRun *run, QuoScene *scene)
{
  guint8 *is_visible = g_new0 (guint8, quo_run_n_events (run));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (event_of (scene, i) != QUO_NO_EVENT && box.width > 0 && box.height > 0)
        is_visible[event_of (scene, i)] = TRUE;
    }
  return is_visible;
}

static double
read_seconds (const GMatchInfo *match, int group)
{
  g_autofree char *number = g_match_info_fetch (match, group);
  g_autofree char *unit = g_match_info_fetch (match, group + 1);
  const char *const units[] = { "min", "s", "ms", "µs" };
  const double seconds[] = { 60, 1, 1e-3, 1e-6 };

  for (guint i = 0; i < G_N_ELEMENTS (units); i++)
    if (g_str_equal (unit, units[i]))
      return g_ascii_strtod (number, NULL) * seconds[i];
  g_error ("unknown unit “%s”", unit);
}

/* Checks that @time lies in each period that a footnote reports, and returns their number. */
static guint
check_reported_periods (QuoScene *scene, QuoTime time)
{
  g_autoptr (GRegex) period
    = g_regex_new ("Only the (?:part|interval) from ([\\d.]+)\\W(\\w+) to ([\\d.]+)\\W(\\w+)", 0, 0,
                   NULL);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GMatchInfo) match = NULL;
  double seconds = (double) time / QUO_SECOND;
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_text (scene, i) != NULL)
      g_string_append_printf (text, "%s ", quo_scene_get_text (scene, i));
  for (g_regex_match (period, text->str, 0, &match); g_match_info_matches (match); n++)
    {
      g_assert_cmpfloat (read_seconds (match, 1) * (1 - ROUNDING), <=, seconds);
      g_assert_cmpfloat (read_seconds (match, 3) * (1 + ROUNDING), >=, seconds);
      g_match_info_next (match, NULL);
    }
  return n;
}

/* Whether a mark stands for the step of @event, or for the message or operation that it ends. */
static gboolean
is_marked (QuoTrace *trace, const guint8 *is_visible, guint32 event)
{
  guint32 step = quo_event_moment (trace, event);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      guint32 end = quo_trace_peer (trace, i);

      if (is_visible[i]
          && (quo_event_moment (trace, i) == step
              || (end != QUO_NO_EVENT && quo_event_moment (trace, end) == step)))
        return TRUE;
    }
  return FALSE;
}

/* Whether marks stand for events before and after @event, or in its instant. */
static gboolean
is_enclosed (QuoTrace *trace, const guint8 *is_visible, guint32 event)
{
  gboolean has_earlier = FALSE, has_later = FALSE;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      has_earlier |= is_visible[i] && quo_trace_time (trace, i) <= quo_trace_time (trace, event);
      has_later |= is_visible[i] && quo_trace_time (trace, i) >= quo_trace_time (trace, event);
    }
  return has_earlier && has_later;
}

/* Whether the script's action that leads to @event has a mark. */
static gboolean
has_action_mark (QuoTrace *trace, QuoScene *scene, guint32 event)
{
  guint32 cause = quo_trace_cause (trace, event);
  QuoEvent action;
  QuoBox box;

  if (cause == QUO_NO_EVENT || quo_trace_kind (trace, cause) != QUO_EVENT_ACTION)
    return FALSE;
  quo_trace_read (trace, cause, &action);
  return quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_ACTION, action.what), &box);
}

static void
check_contains (QuoRun *run, QuoScene *scene, guint32 event)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoEventKind kind = quo_trace_kind (trace, event);
  g_autofree guint8 *is_visible = find_visible (run, scene);

  /* An overview has the whole run, but no single event. */
  if (quo_picture_is_overview (scene))
    return;
  picture_count ("excerpts", check_reported_periods (scene, quo_trace_time (trace, event)));
  if (kind == QUO_EVENT_START || is_marked (trace, is_visible, event)
      || has_action_mark (trace, scene, event))
    return;
  /* A lost disk is one fault, with the mark of the crash that precedes it. */
  if (kind == QUO_EVENT_DISK_LOST && quo_trace_kind (trace, event - 1) == QUO_EVENT_CRASH
      && is_marked (trace, is_visible, event - 1))
    return;

  /* These need no mark of their own: simultaneous changes of links share one. */
  gboolean may_lack_mark = kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_LINKS;

  if (!may_lack_mark || !is_enclosed (trace, is_visible, event))
    g_error ("the picture lacks the outcome, which is event %u", event);
}

/* A picture of one instant must not precede @event. */
static void
check_instant (QuoRun *run, const char *view, guint32 event)
{
  g_autoptr (QuoScene) scene = export_scene (run, view, NULL);
  g_autoptr (GRegex) instant = g_regex_new ("State at ([\\d.]+)\\W(\\w+)", 0, 0, NULL);
  g_autofree char *words = quo_scene_to_words (scene);
  g_autoptr (GMatchInfo) match = NULL;
  double seconds = (double) quo_trace_time (quo_run_trace (run), event) / QUO_SECOND;

  if (quo_picture_is_overview (scene))
    return;
  g_assert_true (g_regex_match (instant, words, 0, &match));
  g_assert_cmpfloat (read_seconds (match, 1) * (1 + ROUNDING), >=, seconds);
}

static void
pictures_contain_outcome (guint seed, const char *scenario)
{
  static const char *const views[] = { "figure", "sequence", "space-time" };
  static const char *const sizes[] = { NULL, "slide" };
  g_autoptr (QuoRun) run = fixture_run (scenario);
  const QuoFinding *outcome
    = quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL)->subject.outcome;

  if (outcome == NULL || outcome->event == QUO_NO_EVENT)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    for (guint k = 0; k < G_N_ELEMENTS (sizes); k++)
      {
        if (!quo_diagram_class_find (views[i])->is_offered (run))
          continue;

        g_autoptr (QuoScene) scene = export_scene (run, views[i], sizes[k]);

        check_contains (run, scene, outcome->event);
      }
  if (quo_diagram_class_find ("network")->is_offered (run))
    check_instant (run, "network", outcome->event);
}

/* The first has no leader from its start on, and the second converges in the step of a timer. */
static void
outcome_needs_no_message (void)
{
  pictures_contain_outcome (1, "{'quorate': 1, 'protocol': 'raft', 'until': '20s', 'nodes': 3,"
                               " 'network': {'latency': '300ms'}}");
  pictures_contain_outcome (
    2, "{'quorate': 1, 'protocol': 'primary-backup', 'until': '2s', 'nodes': ['A', 'B', 'C'],"
       " 'options': {'execution-time': '20ms'},"
       " 'clients': [{'id': 'ann', 'at': 'A', 'workload': {'rate': '8/s', 'keys': 3}}],"
       " 'script': [{'at': '500ms', 'do': 'pause', 'node': 'C', 'lasts': '50ms'}]}");
}

/* P2 learns the decision only after its restart. */
static void
network_waits_for_the_last_decision (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'until': '1s', 'nodes': ['C', 'P1', 'P2'],"
    " 'network': {'latency': '20ms'}, 'script': [{'at': '10ms', 'do': 'begin', 'node': 'C'},"
    " {'at': '60ms', 'do': 'crash', 'node': 'P2', 'lasts': '300ms'}]}");
  guint32 last = QUO_NO_EVENT;
  QuoNote note;

  quo_each_note (event, quo_run_trace (run), QUO_MEANS_COMMITTED, 0, &note)
    last = event;
  g_assert_cmpint (quo_trace_time (quo_run_trace (run), last), >, 360 * QUO_MILLISECOND);
  check_instant (run, "network", last);
}

static void
slide_has_crash_and_new_leader (gconstpointer view)
{
  g_autoptr (QuoRun) run = run_quoted (late_crash);
  g_autoptr (QuoScene) scene = export_scene (run, view, "slide");

  g_assert_cmpuint (check_reported_periods (scene, 4 * QUO_SECOND), ==, 1);
  g_assert_true (fixture_says (scene, "leader, term 2"));
  check_contains (run, scene, quo_trace_next (quo_run_trace (run), QUO_EVENT_CRASH, 0));
}

/* Returns the term of @event if it sends the message @id of Raft, and otherwise 0. */
static gint64
read_term (QuoTrace *trace, guint32 event, const char *id)
{
  QuoEvent send;

  quo_trace_read (trace, event, &send);
  if (send.kind != QUO_EVENT_SEND
      || !g_str_equal (quo_declaration_message (quo_trace_declaration (trace), send.what)->id, id))
    return 0;
  return send.values[0];
}

static gboolean
is_note (QuoTrace *trace, const QuoEvent *event, const char *id)
{
  return event->kind == QUO_EVENT_NOTE
         && g_str_equal (quo_trace_declaration (trace)->notes[event->what].id, id);
}

/* Whether the step that ends in @arrival finds its node a candidate in @term. */
static gboolean
is_counted (QuoRun *run, guint32 arrival, gint64 term)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *raft = quo_trace_declaration (trace);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  guint node = quo_trace_node (trace, arrival);

  quo_replay_seek (replay, arrival);

  gint64 role = quo_replay_scalar (replay, node, (guint) quo_declaration_find_field (raft, "role"));

  return g_str_equal (raft->roles[role].id, "candidate")
         && quo_replay_scalar (replay, node, (guint) quo_declaration_find_field (raft, "term"))
              == term;
}

/* Every vote that the sender of @request counts in its term is drawn. */
static void
check_counted_votes (QuoRun *run, const guint8 *is_visible, guint32 request)
{
  QuoTrace *trace = quo_run_trace (run);
  gint64 term = read_term (trace, request, "RequestVote");

  quo_each_event (arrival, trace, QUO_EVENT_DELIVER, request, quo_trace_length (trace))
    if (arrival.node == quo_trace_node (trace, request)
        && read_term (trace, arrival.cause, "RequestVoteReply") == term && arrival.values[1] != 0
        && is_counted (run, arrival.index, term))
      {
        if (!is_visible[arrival.cause])
          g_error ("the request %u is drawn without the vote %u", request, arrival.cause);
        picture_count ("granted votes", 1);
      }
}

/* If the sender of @refusal has given its vote away, the request that got it is drawn. */
static void
check_taken_vote (QuoTrace *trace, const guint8 *is_visible, guint32 refusal)
{
  gint64 term = read_term (trace, refusal, "RequestVoteReply");

  if (read_term (trace, quo_event_trigger (trace, refusal), "RequestVote") != term)
    return;
  quo_each_event (note, trace, QUO_EVENT_NOTE, 0, refusal)
    if (note.node == quo_trace_node (trace, refusal) && is_note (trace, &note, "vote")
        && note.values[1] == term)
      {
        if (!is_visible[quo_event_trigger (trace, note.index)])
          g_error ("the refusal %u is drawn without the vote %u", refusal, note.index);
        picture_count ("votes for a rival", 1);
      }
}

static void
check_elections (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoScene) scene = export_scene (run, "figure", NULL);
  g_autofree guint8 *is_visible = find_visible (run, scene);

  quo_each_event (send, trace, QUO_EVENT_SEND, 0, quo_trace_length (trace))
    {
      if (!is_visible[send.index])
        continue;
      if (read_term (trace, send.index, "RequestVote") > 0)
        check_counted_votes (run, is_visible, send.index);
      if (read_term (trace, send.index, "RequestVoteReply") > 0 && send.values[1] == 0)
        check_taken_vote (trace, is_visible, send.index);
    }
}

static void
elections_have_their_votes (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  check_elections (run);
}

static void
split_vote_has_granted_votes (void)
{
  for (guint seed = 1; seed <= 8; seed++)
    {
      g_autofree char *text
        = g_strdup_printf (split_vote, seed, seed == 1 ? "'20ms'" : "{'uniform': ['5ms', '30ms']}");
      g_autoptr (QuoRun) run = run_quoted (text);

      check_elections (run);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/ui/diagram/anchors/sequence-has-crash-and-new-leader", "sequence",
                        slide_has_crash_and_new_leader);
  g_test_add_data_func ("/ui/diagram/anchors/space-time-has-crash-and-new-leader", "space-time",
                        slide_has_crash_and_new_leader);
  g_test_add_func ("/ui/diagram/anchors/split-vote-has-granted-votes",
                   split_vote_has_granted_votes);
  g_test_add_func ("/ui/diagram/anchors/outcome-needs-no-message", outcome_needs_no_message);
  g_test_add_func ("/ui/diagram/anchors/network-waits-for-the-last-decision",
                   network_waits_for_the_last_decision);
  generated_add_cases ("/ui/diagram/anchors/pictures-contain-outcome", 21, 63,
                       pictures_contain_outcome);
  generated_add_protocol_cases ("/ui/diagram/anchors/raft-pictures-contain-outcome", "raft", 6, 40,
                                pictures_contain_outcome);
  generated_add_protocol_cases ("/ui/diagram/anchors/elections-have-their-votes", "raft", 12, 40,
                                elections_have_their_votes);
  return picture_run_tests ();
}
