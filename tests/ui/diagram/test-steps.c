/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Pictures of one moment: they draw and label the subject of their narration step. */

#include "fixture.h"

#include "common/sample.h"
#include "export/defaults-private.h"
#include "run/steps.h"
#include "scene/finish.h"
#include "scene/scene-private.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

/* The height of the title, the sentence and the heads together is never less, layout px. */
#define HEAD_MIN 60

#define NODES_MAX         200
#define ROWS_NODES_MAX    100 /* in Sequence, where each message of a broadcast has a row */
#define NATURAL_NODES_MAX 40

/* Without @page, the picture has the size that export chooses. */
static QuoScene *
draw_on (const char *page, QuoRun *run, const char *view, QuoPicture picture)
{
  QuoExportRequest request = { .run = run,
                               .view = view != NULL ? quo_diagram_class_find (view) : NULL,
                               .picture = picture };
  g_autoptr (GStringChunk) kept = g_string_chunk_new (256);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (GError) error = NULL;

  request.picture.is_folded = TRUE;
  if (view != NULL && page != NULL)
    quo_export_set_page (&request.picture, page);
  quo_export_fill_in (&request, kept);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);
  g_autoptr (GPtrArray) scenes
    = quo_export_draw (diagram, &request.picture, FALSE, metrics, &error);

  g_assert_no_error (error);
  return quo_scene_ref (scenes->pdata[0]);
}

static QuoScene *
draw (QuoRun *run, const char *view, QuoPicture picture)
{
  return draw_on ("slide", run, view, picture);
}

/* Returns the message that @item stands for, if it is a label or an arrow, as asked, on the page. */
static guint32
message_of (QuoScene *scene, QuoTrace *trace, guint item, gboolean is_text)
{
  guint64 id = quo_scene_get_id (scene, item);
  QuoBox box = quo_scene_get_bounds (scene, item);

  if ((quo_scene_get_primitive (scene, item) == QUO_PRIMITIVE_TEXT) != is_text
      || quo_thing_kind (id) != QUO_THING_EVENT
      || quo_trace_kind (trace, (guint32) quo_thing_index (id)) != QUO_EVENT_SEND || box.x < 0
      || box.y < HEAD_MIN || box.x + box.width > quo_scene_get_width (scene)
      || box.y + box.height > quo_scene_get_height (scene))
    return QUO_NO_EVENT;
  return (guint32) quo_thing_index (id);
}

static gboolean
is_drawn (QuoScene *scene, QuoTrace *trace, guint32 send)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (message_of (scene, trace, i, FALSE) == send)
      return TRUE;
  return FALSE;
}

/* A label of several lines has its own punctuation and order. */
static gboolean
has_every_word (const char *drawn, const char *label)
{
  g_auto (GStrv) words = g_strsplit_set (label, " ():", -1);

  for (guint i = 0; words[i] != NULL; i++)
    if (strstr (drawn, words[i]) == NULL)
      return FALSE;
  return TRUE;
}

/* The equal messages of a broadcast share a label, and so do the equal responses to it. */
static gboolean
is_labelled (QuoScene *scene, QuoTrace *trace, const QuoEvent *send, gboolean may_shorten)
{
  g_autoptr (GString) wanted = g_string_new (NULL), label = g_string_new (NULL);
  g_autoptr (GString) drawn = g_string_new (NULL);

  quo_describe_arrow (trace, send, wanted);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint32 message = message_of (scene, trace, i, TRUE);
      QuoEvent other;

      if (message == QUO_NO_EVENT)
        continue;
      quo_trace_read (trace, message, &other);
      quo_describe_arrow (trace, &other, g_string_truncate (label, 0));
      if (g_string_equal (label, wanted) && (other.node == send->node || other.to == send->to))
        g_string_append (drawn, quo_scene_get_text (scene, i));
    }
  return drawn->len > 0 && (may_shorten || has_every_word (drawn->str, wanted->str));
}

static void
fail_message (const char *page, guint nth, const char *view, guint32 send, const char *fault)
{
  g_test_message ("step %u, %s, %s: message %u %s", nth + 1, view != NULL ? view : "default",
                  page != NULL ? page : "natural size", send, fault);
  g_test_fail ();
}

/* Returns the number of messages in the subject of step @nth. */
static guint
check_step (const char *page, QuoRun *run, guint nth, const char *view, QuoPicture picture)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoStoryStep *step = quo_run_story (run, nth);
  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (run, nth);
  guint n = 0;

  picture.time = step->at;

  g_autoptr (QuoScene) scene = draw_on (page, run, view, picture);

  /* A slide has no room for so many lifelines, and must say so. */
  if (quo_trace_n_nodes (trace) > (g_strcmp0 (view, "sequence") == 0 ? ROWS_NODES_MAX : NODES_MAX)
      && quo_scene_get_omissions (scene)[0] != NULL)
    {
      g_test_message ("step %u: %s", nth + 1, quo_scene_get_omissions (scene)[0]);
      return 0;
    }
  for (guint32 i = 0; i < quo_trace_find (trace, step->at); i++)
    {
      QuoEvent send;

      quo_trace_read (trace, i, &send);
      if (send.kind != QUO_EVENT_SEND || quo_relevance_level (levels, i) != QUO_LEVEL_SUBJECT)
        continue;
      n++;
      if (!is_drawn (scene, trace, i))
        fail_message (page, nth, view, i, "is not drawn");
      else if (!is_labelled (scene, trace, &send, g_strcmp0 (view, "sequence") != 0))
        fail_message (page, nth, view, i, "has no complete label");
    }
  return n;
}

static void
bundled_steps_show_their_subject (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  guint n = quo_scenario_n_story (scenario), n_messages = 0;

  /* Of two steps at one time, a picture has the later. */
  for (guint i = 0; i < n; i++)
    if (quo_run_has_step (run, i)
        && quo_picture_step (&(QuoPicture){ 0 }, run, quo_run_story (run, i)->at)
             == quo_run_story (run, i))
      {
        n_messages += check_step ("slide", run, i, "sequence", (QuoPicture){ 0 });
        /* At its natural size, a picture of a large cluster may exceed the limits. */
        if (quo_trace_n_nodes (quo_run_trace (run)) <= NATURAL_NODES_MAX)
          check_step (NULL, run, i, "sequence", (QuoPicture){ 0 });
      }
  g_test_message ("%u steps, %u messages", n, n_messages);
}

static QuoRun *
run_raft (void)
{
  g_autofree char *json = g_strdup (
    "{'quorate': 1, 'protocol': 'raft', 'until': '1s',"
    " 'nodes': [{'id': 'A'}, {'id': 'B'}, {'id': 'C'}],"
    " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
    "            {'at': '700ms', 'do': 'crash', 'node': 'A'}],"
    " 'story': [{'at': '100ms', 'text': 'B and C vote.', 'focus': ['kind:RequestVoteReply']},"
    "           {'at': '485ms', 'text': 'In flight.', 'focus': ['from:A to:B time:>450ms']},"
    "           {'at': '600ms', 'text': 'A leads.', 'focus': ['from:A to:C time:>560ms']}]}");

  return fixture_run (g_strdelimit (json, "'", '"'));
}

static void
routine_subject_is_in_every_view (void)
{
  static const char *const views[] = { "sequence", "space-time", "network", "figure", NULL };
  g_autoptr (QuoRun) run = run_raft ();

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    for (guint nth = 0; nth < 3; nth++)
      g_assert_cmpuint (check_step ("slide", run, nth, views[i], (QuoPicture){ 0 }), >, 0);
}

static void
panels_show_their_subjects (void)
{
  g_autoptr (QuoRun) run = run_raft ();
  QuoPicture picture
    = { .n_panels = 3,
        .panels = { 100 * QUO_MILLISECOND, 485 * QUO_MILLISECOND, 600 * QUO_MILLISECOND } };

  for (guint nth = 0; nth < 3; nth++)
    {
      g_assert_cmpuint (check_step ("slide", run, nth, "sequence", picture), >, 0);
      g_assert_cmpuint (check_step ("slide", run, nth, "network", picture), >, 0);
    }
}

static void
step_ends_with_what_could_refute_it (void)
{
  g_autoptr (QuoRun) run = run_raft ();
  QuoPicture picture = { 0 };

  g_assert_cmpstr (quo_picture_step (&picture, run, 485 * QUO_MILLISECOND)->text, ==, "In flight.");
  g_assert_null (quo_picture_step (&picture, run, 500 * QUO_MILLISECOND));
  g_assert_cmpstr (quo_picture_step (&picture, run, 699 * QUO_MILLISECOND)->text, ==, "A leads.");
  g_assert_null (quo_picture_step (&picture, run, 700 * QUO_MILLISECOND));
}

static QuoBox
find_participant (QuoScene *scene, QuoRun *run, const char *name)
{
  guint64 id
    = quo_thing_id (QUO_THING_PARTICIPANT, quo_scenario_find (quo_run_scenario (run), name));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == id)
      return quo_scene_get_bounds (scene, i);
  g_error ("%s is not drawn", name);
}

static void
client_is_joined_to_the_node_that_serves_it (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("experiments/postgresql-async-standby");
  g_autoptr (QuoScene) scene = draw (run, "network", (QuoPicture){ .time = 813 * QUO_MILLISECOND });
  QuoBox b = find_participant (scene, run, "B");
  QuoPoint tail = { 0, 0 }, head;

  /* Alice stands beside A, and B has answered her read. */
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_MESSAGE
        && g_str_has_suffix (quo_scene_get_id_label (scene, quo_scene_get_id (scene, i)),
                             "B → alice"))
      quo_scene_get_ends (scene, i, &tail, &head);
  g_assert_true (quo_boxes_overlap (&b, &(QuoBox){ tail.x - 12, tail.y - 12, 24, 24 }));
}

static gboolean
has_text (QuoScene *scene, const char *part)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && strstr (quo_scene_get_text (scene, i), part) != NULL)
      return TRUE;
  return FALSE;
}

static void
footnote_counts_the_future_that_is_drawn (void)
{
  static const char *const views[] = { "sequence", "space-time" };
  g_autoptr (QuoRun) run = run_raft ();
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (QuoDiagram) diagram
        = quo_diagram_new (quo_diagram_class_find (views[i]), run, metrics);
      g_autofree char *whole
        = quo_picture_tally (diagram, &(QuoPicture){ .is_folded = TRUE, .is_whole = TRUE });
      g_autofree char *moment
        = quo_picture_tally (diagram, &(QuoPicture){ .is_folded = TRUE, .time = 1 });

      g_assert_nonnull (whole);
      g_assert_nonnull (moment);
      g_assert_true (g_str_has_prefix (whole, moment));
    }
}

/* S5 crashes at 80 ms, and is down until after 310 ms. */
static void
earlier_fault_leaves_only_its_state (void)
{
  static const char *const views[] = { "sequence", "space-time" };
  const QuoPicture pictures[] = {
    { .time = 441 * QUO_MILLISECOND },
    { .is_whole = TRUE, .from = 300 * QUO_MILLISECOND, .to = 441 * QUO_MILLISECOND },
  };
  g_autoptr (QuoRun) run = fixture_shipped ("raft-figure-8-committed");
  QuoTrace *trace = quo_run_trace (run);

  for (guint k = 0; k < 4; k++)
    {
      g_autoptr (QuoScene) scene = draw (run, views[k / 2], pictures[k % 2]);

      g_assert_true (has_text (scene, "crashed"));
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          guint64 id = quo_scene_get_id (scene, i);
          guint32 event = (guint32) quo_thing_index (id);

          if (quo_thing_kind (id) == QUO_THING_EVENT
              && quo_trace_kind (trace, event) == QUO_EVENT_CRASH)
            g_assert_cmpint (quo_trace_time (trace, event), >, 80 * QUO_MILLISECOND);
        }
    }
}

/* The stale read precedes the step, and is drawn only if there is room for context. */
static void
card_needs_its_operation (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("causal-store-moved-client");
  g_autoptr (QuoScene) later = draw (run, NULL, (QuoPicture){ .time = 521 * QUO_MILLISECOND });
  g_autoptr (QuoScene) whole = draw (run, "sequence", (QuoPicture){ .is_whole = TRUE });

  g_autofree char *items = quo_scene_to_text (later);

  g_assert_cmpint (fixture_says (later, "is violated"), ==,
                   g_regex_match_simple ("rectangle bad .*alice: read", items, 0, 0));
  g_assert_false (has_text (whole, "Stale read"));
  g_assert_true (fixture_says (whole, "is violated"));
}

static void
message_in_flight_points_at_its_recipient (void)
{
  g_autoptr (QuoRun) run = run_raft ();
  g_autoptr (QuoScene) scene
    = draw (run, "sequence", (QuoPicture){ .time = 485 * QUO_MILLISECOND });
  QuoTrace *trace = quo_run_trace (run);
  QuoBox b = find_participant (scene, run, "B");
  double reach = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint32 send = message_of (scene, trace, i, FALSE);
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (send != QUO_NO_EVENT
          && quo_trace_time (trace, quo_trace_peer (trace, send)) > 485 * QUO_MILLISECOND)
        reach = MAX (reach, box.x + box.width);
    }
  g_assert_cmpfloat (reach, >, b.x);
}

static void
action_names_a_message_as_its_arrow_does (void)
{
  g_autofree char *json = g_strdup (
    "{'quorate': 1, 'protocol': 'replicated-register', 'until': '1s',"
    " 'nodes': [{'id': 'A'}, {'id': 'B'}],"
    " 'script': [{'at': '10ms', 'do': 'drop', 'message': {'kind': 'DotsDelta', 'to': 'B'}}]}");
  g_autoptr (QuoRun) run = fixture_run (g_strdelimit (json, "'", '"'));
  g_autofree char *text = quo_scenario_action_text (quo_run_scenario (run), 0);

  g_assert_cmpstr (text, ==, "drop delta to B");
}

static QuoScene *
draw_shipped (const char *name, const char *view, QuoTime ms)
{
  g_autoptr (QuoRun) run = fixture_shipped (name);

  return draw (run, view, (QuoPicture){ .time = ms * QUO_MILLISECOND });
}

static void
simultaneous_notes_are_all_labelled (void)
{
  g_autoptr (QuoScene) chain = draw_shipped ("causal-broadcast-chain", "space-time", 380);
  g_autoptr (QuoScene) commit = draw_shipped ("two-phase-commit-presumed-commit", NULL, 1830);

  g_assert_true (fixture_says (chain, "a = A"));
  g_assert_true (fixture_says (chain, "b = B"));
  g_assert_true (fixture_says (commit, "recovers T1"));
  g_assert_true (fixture_says (commit, "recovers T2"));
}

static void
transient_role_has_no_label (void)
{
  g_autoptr (QuoScene) saga = draw_shipped ("saga-no-isolation", NULL, 57);
  g_autoptr (QuoScene) raft = draw_shipped ("incident-leader-moved", "sequence", 1300);

  g_assert_true (has_text (saga, "running"));
  g_assert_false (has_text (saga, "compensating"));
  g_assert_true (has_text (raft, "term 2"));
  g_assert_false (has_text (raft, "follower, term 1"));
}

static void
role_needs_a_single_transaction (void)
{
  g_autoptr (QuoScene) several = draw_shipped ("two-phase-commit-long-fork", NULL, 63);
  g_autoptr (QuoScene) one = draw_shipped ("two-phase-commit", "sequence", 56);

  g_assert_true (has_text (several, "commits T2"));
  g_assert_false (has_text (several, "prepared"));
  g_assert_true (has_text (one, "prepared"));
}

static void
action_on_two_nodes_occurs_once (void)
{
  g_autoptr (QuoScene) scene = draw_shipped ("raft-split-vote", "sequence", 119);

  g_assert_true (has_text (scene, "election timer of S1, S2"));
  g_assert_false (has_text (scene, "times)"));
}

static void
message_that_has_just_left_has_an_arrow (void)
{
  g_autofree char *json = g_strdup (
    "{'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': [{'id': 'A'}, {'id': 'B'}],"
    " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}],"
    " 'story': [{'at': '10ms', 'text': 'A asks.', 'focus': ['kind:RequestVote']}]}");
  g_autoptr (QuoRun) run = fixture_run (g_strdelimit (json, "'", '"'));
  g_autoptr (QuoScene) scene = draw (run, "sequence", (QuoPicture){ .time = 10 * QUO_MILLISECOND });
  double length = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (message_of (scene, quo_run_trace (run), i, FALSE) != QUO_NO_EVENT)
      length = MAX (length, quo_scene_get_bounds (scene, i).width);
  g_assert_cmpfloat (length, >, 100);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");

  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/experiments"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/papers"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/presets"));
  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (paths->pdata[i], NULL);

      if (quo_scenario_n_story (scenario) > 0 && sample_has (i, 8))
        scenario_add_case ("/steps/bundled", paths->pdata[i], "show-their-subject",
                           bundled_steps_show_their_subject);
    }
  g_test_add_func ("/steps/routine-subject-is-in-every-view", routine_subject_is_in_every_view);
  g_test_add_func ("/steps/panels-show-their-subjects", panels_show_their_subjects);
  g_test_add_func ("/steps/step-ends-with-what-could-refute-it",
                   step_ends_with_what_could_refute_it);
  g_test_add_func ("/steps/client-is-joined-to-the-node-that-serves-it",
                   client_is_joined_to_the_node_that_serves_it);
  g_test_add_func ("/steps/footnote-counts-the-future-that-is-drawn",
                   footnote_counts_the_future_that_is_drawn);
  g_test_add_func ("/steps/earlier-fault-leaves-only-its-state",
                   earlier_fault_leaves_only_its_state);
  g_test_add_func ("/steps/card-needs-its-operation", card_needs_its_operation);
  g_test_add_func ("/steps/message-in-flight-points-at-its-recipient",
                   message_in_flight_points_at_its_recipient);
  g_test_add_func ("/steps/action-names-a-message-as-its-arrow-does",
                   action_names_a_message_as_its_arrow_does);
  g_test_add_func ("/steps/simultaneous-notes-are-all-labelled",
                   simultaneous_notes_are_all_labelled);
  g_test_add_func ("/steps/transient-role-has-no-label", transient_role_has_no_label);
  g_test_add_func ("/steps/role-needs-a-single-transaction", role_needs_a_single_transaction);
  g_test_add_func ("/steps/action-on-two-nodes-occurs-once", action_on_two_nodes_occurs_once);
  g_test_add_func ("/steps/message-that-has-just-left-has-an-arrow",
                   message_that_has_just_left_has_an_arrow);
  return g_test_run ();
}
