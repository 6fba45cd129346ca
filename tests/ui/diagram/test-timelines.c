/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The history, space-time and models views as figures. */

#include "apart.h"
#include "common/history.h"
#include "evidence/evidence.h"
#include "fixture.h"
#include "history/formats/reader.h"

#include <math.h>
#include <string.h>

/* What the default figure leaves for a view. */
static const QuoView slide = { .viewport.width = 965,
                               .viewport.height = 470,
                               .viewport.zoom = 1,
                               .content.is_whole = TRUE,
                               .content.is_picture = TRUE,
                               .content.lowest = QUO_LEVEL_CONTEXT,
                               .content.hidden = QUO_FIGURE_MODELS | QUO_FIGURE_CARDS };

static const char overtaken[]
  = "{'quorate': 1, 'until': '100ms', 'protocol': 'causal-broadcast',"
    " 'options': {'order': 'none', 'recovery': 'off'}, 'nodes': ['A', 'B', 'C'],"
    " 'network': {'links': [{'from': 'A', 'to': 'C', 'latency': '60ms'}]}, 'script': ["
    "  {'at': '10ms', 'do': 'broadcast', 'node': 'A', 'value': 'm1'},"
    "  {'at': '30ms', 'do': 'broadcast', 'node': 'B', 'value': 'm2'}]}";

static const char own_write[]
  = "{'quorate': 1, 'until': '200ms', 'protocol': 'primary-backup',"
    " 'options': {'replication': 'asynchronous', 'reads': 'local'},"
    " 'nodes': ['Leader', 'Follower 1', 'Follower 2'], 'clients': [{'id': 'U', 'at': 'Leader'}],"
    " 'network': {'links': [{'from': 'Leader', 'to': 'Follower 2', 'latency': '100ms'}]},"
    " 'script': [{'at': '10ms', 'do': 'write', 'client': 'U', 'key': 'x', 'value': 'hello'},"
    "  {'at': '60ms', 'do': 'read', 'client': 'U', 'node': 'Follower 2', 'key': 'x'}]}";

static void
add_event (GString *out, guint process, const char *type, const char *name, const char *value)
{
  g_string_append_printf (out, "{:process %u :type :%s :f :%s :value %s}\n", process, type, name,
                          value);
}

static void
add_operation (GString *out, guint process, const char *type, const char *name, const char *value)
{
  gboolean is_read = g_str_equal (name, "read") || g_str_equal (name, "dequeue");

  add_event (out, process, "invoke", name, is_read ? "nil" : value);
  add_event (out, process, type, name, value);
}

static QuoRun *
read_history (const GString *text)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history = history_read ("test", text->str, text->len, NULL, &error);

  g_assert_no_error (error);
  return quo_run_new_from_history (history, "test");
}

static QuoScene *
draw (const char *id, QuoRun *run, const QuoView *view, char **ret_footnote)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (id, run);

  if (ret_footnote != NULL)
    *ret_footnote = quo_diagram_tally (diagram, view);
  return fixture_draw (diagram, view);
}

static guint
count_texts (QuoScene *scene, const char *glob)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
             && g_pattern_match_simple (glob, quo_scene_get_text (scene, i))
           ? 1
           : 0;
  return n;
}

static void
assert_is_complete (QuoScene *scene, const QuoView *view)
{
  g_assert_cmpstr (quo_scene_get_omissions (scene)[0], ==, NULL);
  fixture_assert_texts_apart (scene, view);
}

/* Herlihy and Wing 1990, figure 1 (a). The only linearization is E(x), E(y), D(x), D(y). */
static void
queue_has_labels_and_linearization_points (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  add_event (text, 0, "invoke", "enqueue", "\"x\"");
  add_operation (text, 1, "ok", "enqueue", "\"y\"");
  add_event (text, 0, "ok", "enqueue", "\"x\"");
  add_operation (text, 1, "ok", "dequeue", "\"x\"");
  add_operation (text, 0, "ok", "dequeue", "\"y\"");
  add_event (text, 0, "invoke", "enqueue", "\"z\"");

  g_autoptr (QuoRun) run = read_history (text);

  for (guint less = 0; less <= 300; less += 150)
    {
      QuoView view = slide;

      view.viewport.width -= less;
      view.viewport.height -= less;

      g_autoptr (QuoScene) scene = draw ("history", run, &view, NULL);
      float last = 0;
      guint n = 0;

      assert_is_complete (scene, &view);
      g_assert_cmpuint (count_texts (scene, "??queue *"), ==, 5);
      g_assert_cmpfloat (fixture_find_text (scene, "enqueue y").y
                           - fixture_find_text (scene, "enqueue x").y,
                         >, view.viewport.height / 4);
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          QuoBox point = quo_scene_get_bounds (scene, i), bar;

          if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_ELLIPSE)
            continue;
          g_assert_true (
            quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_OPERATION, n++), &bar));
          g_assert_true (quo_boxes_overlap (&point, &bar));
          g_assert_cmpfloat (point.x, >, last);
          last = point.x;
        }
      g_assert_cmpuint (n, ==, 4);
    }
}

static void
only_the_wrong_result_is_red (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  add_operation (text, 0, "ok", "write", "1");
  add_operation (text, 1, "ok", "write", "2");
  add_operation (text, 2, "ok", "read", "1");

  g_autoptr (QuoRun) run = read_history (text);
  QuoView view = slide;

  for (guint is_shown = 0; is_shown < 2; is_shown++)
    {
      view.content.hidden = slide.content.hidden | (is_shown == 1 ? 0 : QUO_FIGURE_VERDICT);

      g_autoptr (QuoScene) scene = draw ("history", run, &view, NULL);
      guint n = 0;

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        if (quo_scene_get_style (scene, i) == QUO_STYLE_BAD && quo_scene_get_id (scene, i) != 0)
          {
            g_assert_cmpuint (quo_thing_index (quo_scene_get_id (scene, i)), ==, 2);
            n++;
          }
      g_assert_cmpuint (n > 0, ==, is_shown);
    }
}

static void
counter_violation_shows_few_operations (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < 300; i++)
    add_operation (text, i % 3, "ok", "add", "2");
  add_operation (text, 0, "ok", "read", "500");

  g_autoptr (QuoRun) run = read_history (text);
  QuoView view = slide;

  for (guint i = 0; i < 2; i++, view.content.model = QUO_MODEL_BOUNDED_VERSIONS + 1)
    {
      g_autofree char *footnote = NULL;
      g_autoptr (QuoScene) scene = draw ("history", run, &view, &footnote);
      guint n = count_texts (scene, "increment by 2");
      g_autofree char *sum = g_strdup_printf ("add up to %u.", 600 - 2 * n);

      assert_is_complete (scene, &slide);
      fixture_find_text (scene, "✗ read → 500");
      g_assert_cmpuint (n, >, 0);
      g_assert_cmpuint (n, <=, 8);
      g_assert_nonnull (strstr (footnote, sum));
    }
}

static void
aborted_read_shows_the_refused_write (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < 20; i++)
    add_operation (text, 2, "ok", "write", "1");
  add_operation (text, 0, "fail", "write", "7");
  add_operation (text, 1, "ok", "read", "7");

  g_autoptr (QuoRun) run = read_history (text);
  QuoView view = slide;

  for (QuoModel model = QUO_MODEL_LINEARIZABLE; model <= QUO_MODEL_SEQUENTIAL; model++)
    {
      view.content.model = model + 1;

      g_autoptr (QuoScene) scene = draw ("history", run, &view, NULL);

      fixture_find_text (scene, "write 7");
      fixture_find_text (scene, "✗ read → 7");
    }
}

static void
long_history_shows_its_beginning (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < 500; i++)
    add_operation (text, i % 25, "ok", "write", "1");

  g_autoptr (QuoRun) run = read_history (text);
  g_autofree char *footnote = NULL;
  g_autoptr (QuoScene) scene = draw ("history", run, &slide, &footnote);
  guint n = count_texts (scene, "write 1");
  g_autofree char *expected = g_strdup_printf ("Operations shown: the first %u of 500.", n);

  assert_is_complete (scene, &slide);
  g_assert_cmpuint (n, >, 5);
  g_assert_cmpstr (footnote, ==, expected);
}

static void
renumbered_process_keeps_its_lane (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < 12; i++)
    add_event (text, i / 4 * 2 + i % 2, i % 4 < 2 ? "invoke" : i < 8 ? "info" : "ok", "write", "1");

  g_autoptr (QuoRun) run = read_history (text);
  QuoView pane = { .viewport.width = 900,
                   .viewport.height = 700,
                   .viewport.zoom = 1,
                   .interaction.shows_future = TRUE };
  g_autoptr (QuoScene) scene = draw ("history", run, &pane, NULL);
  QuoBox bars[6];

  for (guint i = 0; i < G_N_ELEMENTS (bars); i++)
    g_assert_true (
      quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_OPERATION, i), &bars[i]));
  for (guint i = 2; i < G_N_ELEMENTS (bars); i++)
    g_assert_cmpfloat_with_epsilon (bars[i].y, bars[i - 2].y, 3);
  g_assert_cmpfloat (bars[1].y, >, bars[0].y + 20);
}

static void
untimed_transactions_hold_their_labels (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < 4; i++)
    add_operation (text, 0, "ok", "txn", "[[:w 250 1] [:w 251 2] [:w 252 3]]");

  g_autoptr (QuoRun) run = read_history (text);
  QuoView pane = { .viewport.width = 900, .viewport.height = 700, .viewport.zoom = 1 };
  g_autoptr (QuoScene) scene = draw ("history", run, &pane, NULL);

  fixture_assert_texts_apart (scene, &pane);
  g_assert_cmpuint (count_texts (scene, "*252*"), ==, 4);
}

static void
replica_names_are_whole (void)
{
  g_autoptr (QuoRun) run = fixture_run (own_write);
  QuoView view = slide;

  view.content.model = QUO_MODEL_READ_YOUR_WRITES + 1;

  g_autoptr (QuoScene) scene = draw ("history", run, &view, NULL);

  assert_is_complete (scene, &view);
  fixture_find_text (scene, "Follower 2");
}

static void
final_read_has_its_label (void)
{
  static const char *const names[]
    = { "causal-store-torn-read", "raft-stale-read", "practice-money" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (names[i]);
      QuoView pane = { .viewport.width = 650,
                       .viewport.height = 590,
                       .viewport.zoom = 1,
                       .interaction.time = quo_run_end (run),
                       .content.hides_future = TRUE,
                       .content.hidden = QUO_FIGURE_VERDICT };
      g_autoptr (QuoScene) scene = draw ("history", run, &pane, NULL);
      const QuoOperations *o = quo_history_operations (quo_run_history (run));
      guint n = 0;

      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        n += quo_scene_get_primitive (scene, k) == QUO_PRIMITIVE_TEXT
                 && quo_scene_get_id (scene, k)
                      == quo_thing_id (QUO_THING_EVENT, o->call_event[o->n - 1])
               ? 1
               : 0;
      g_assert_cmpuint (n, >, 0);
    }
}

/* Returns the id of the topmost arrow within @tolerance of a point, or 0. */
static guint64
find_arrow (QuoScene *arrows, double x, double y, double tolerance)
{
  guint64 id = 0;

  return quo_scene_hit (arrows, x, y, tolerance, &id) ? id : 0;
}

static gboolean
is_thing (guint64 id, gpointer thing)
{
  return id == *(const guint64 *) thing;
}

/* B broadcasts exactly half way through the flight of A's message to C. */
static void
arrow_passes_beside_an_unrelated_event (void)
{
  g_autoptr (QuoRun) run = fixture_run (overtaken);
  QuoTrace *trace = quo_run_trace (run);
  guint64 slow = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND
        && quo_trace_time (trace, quo_trace_peer (trace, i)) == 70 * QUO_MILLISECOND)
      slow = quo_thing_id (QUO_THING_EVENT, i);
  for (guint i = 0; i < 4; i++)
    {
      QuoView view = slide;

      quo_view_set_medium (&view, i < 2 ? QUO_MEDIUM_WHOLE_PICTURE : QUO_MEDIUM_PLAIN_PANE);
      view.content.hidden |= i % 2 == 0 ? QUO_FIGURE_VECTORS : 0;

      g_autoptr (QuoScene) scene = draw ("space-time", run, &view, NULL);
      g_autoptr (QuoScene) arrow = draw ("space-time", run, &view, NULL);
      float lane = fixture_find_text (scene, "B").y;
      guint n = 0;

      quo_scene_keep (arrow, is_thing, &slow);
      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        {
          QuoBox box = quo_scene_get_bounds (scene, k);

          if (quo_scene_get_primitive (scene, k) != QUO_PRIMITIVE_ELLIPSE
              || fabsf (box.y - lane) > 30)
            continue;
          g_assert_cmpuint (find_arrow (arrow, box.x + box.width / 2, box.y + box.height / 2,
                                        box.width / 2),
                            !=, slow);
          n++;
        }
      g_assert_cmpuint (n, >=, 2);
    }
}

static void
clocks_can_be_hidden (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("vector-clocks-siblings");

  for (guint i = 0; i < 4; i++)
    {
      gboolean has_lamport = i % 2 == 0, has_vectors = i < 2;
      QuoView view = slide;

      view.content.hidden
        |= (has_lamport ? 0 : QUO_FIGURE_LAMPORT) | (has_vectors ? 0 : QUO_FIGURE_VECTORS);

      g_autoptr (QuoScene) scene = draw ("space-time", run, &view, NULL);

      assert_is_complete (scene, &view);
      g_assert_cmpint (count_texts (scene, "L?") > 0, ==, has_lamport);
      g_assert_cmpint (count_texts (scene, "0") > 0, ==, has_vectors);
      fixture_find_text (scene, "* (?:?)");
    }
}

static void
small_picture_keeps_its_labels (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("vector-clocks-past-and-future");
  QuoView view = slide;

  view.viewport.width = 700;
  view.viewport.height = 300;

  g_autoptr (QuoScene) scene = draw ("space-time", run, &view, NULL);

  assert_is_complete (scene, &view);
  for (char name[] = "m1*"; name[1] <= '4'; name[1]++)
    g_assert_cmpuint (count_texts (scene, name), ==, 1);
}

static void
long_run_shows_its_problem (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("practice-monitor");
  g_autofree char *footnote = NULL;
  g_autoptr (QuoScene) scene = draw ("space-time", run, &slide, &footnote);

  assert_is_complete (scene, &slide);
  g_assert_true (fixture_says (scene, "incorrect result"));
  g_assert_true (g_str_has_prefix (footnote, "Only the interval from "));
}

static void
hidden_parts_give_their_space_back (void)
{
  static const struct
  {
    const char *view;
    const char *scenario;
    guint parts;
  } cases[] = {
    { "history", "raft-stale-read", QUO_FIGURE_AXIS | QUO_FIGURE_CARDS | QUO_FIGURE_MODELS },
    { "history", "two-phase-commit-write-skew", QUO_FIGURE_CARDS | QUO_FIGURE_MODELS },
    { "space-time", "vector-clocks-abc", QUO_FIGURE_AXIS | QUO_FIGURE_CARDS | QUO_FIGURE_LEGEND },
    { "monitor", "raft-stale-read", QUO_FIGURE_AXIS | QUO_FIGURE_LEGEND | QUO_FIGURE_VERDICT },
    { "models", "raft-stale-read", QUO_FIGURE_CARDS | QUO_FIGURE_LEGEND },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (cases[i].scenario);
      g_autoptr (QuoDiagram) diagram = fixture_diagram (cases[i].view, run);
      QuoView view = slide;
      double width, full, height;

      view.viewport.height = view.content.hidden = 0;
      quo_diagram_extent (diagram, &view, &width, &full);
      for (view.content.hidden = 1; view.content.hidden <= cases[i].parts; view.content.hidden *= 2)
        {
          quo_diagram_extent (diagram, &view, &width, &height);
          g_assert_true ((view.content.hidden & cases[i].parts) == 0 || height < full);
        }
    }
}

static void
hierarchy_has_every_model_and_traceable_arrows (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  QuoView view = slide;
  guint n_arrows = 0, n_implied = 0;
  QuoBox boxes[QUO_N_MODELS];

  view.content.hidden = QUO_FIGURE_VERDICT | QUO_FIGURE_LEGEND;

  g_autoptr (QuoScene) scene = draw ("models", run, &view, NULL);

  assert_is_complete (scene, &view);
  g_assert_cmpuint (count_texts (scene, "*…"), ==, 0);
  for (guint model = 0; model < QUO_N_MODELS; model++)
    {
      g_assert_true (
        quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_MODEL, model), &boxes[model]));
      n_implied += quo_model_spec (model)->n_implied;
    }
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoPoint tail, head;
      int ends[2] = { -1, -1 };

      if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_LINE
          || !quo_scene_get_ends (scene, i, &tail, &head))
        continue;
      for (guint step = 0; step <= 50; step++)
        for (guint model = 0; model < QUO_N_MODELS; model++)
          {
            QuoBox at = { tail.x + (head.x - tail.x) * (float) step / 50 - 2,
                          tail.y + (head.y - tail.y) * (float) step / 50 - 2, 4, 4 };
            int *end = &ends[step > 25];

            if (!quo_boxes_overlap (&at, &boxes[model]))
              continue;
            g_assert_true (*end < 0 || *end == (int) model);
            *end = (int) model;
          }
      g_assert_true (ends[0] >= 0 && ends[1] >= 0 && ends[0] != ends[1]);
      g_assert_true (quo_model_implies ((QuoModel) ends[0], (QuoModel) ends[1]));
      n_arrows++;
    }
  g_assert_cmpuint (n_arrows, ==, n_implied);
}

static void
local_events_make_room_for_messages (void)
{
  g_autoptr (GString) log = g_string_new (NULL);
  g_autoptr (GError) error = NULL;
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_SHIVIZ };
  guint a = 0, b = 0;

  for (guint i = 0; i < 20; i++)
    {
      for (guint k = 0; k <= 30; k++)
        g_string_append_printf (log, "%s\na {\"a\":%u}\n", k < 30 ? "thinks" : "sends", ++a);
      g_string_append_printf (log, "receives\nb {\"a\":%u, \"b\":%u}\n", a, ++b);
    }

  QuoEvidence *evidence = quo_evidence_read ("test", log->str, log->len, &options, &error);

  g_assert_no_error (error);

  g_autoptr (QuoRun) run = quo_run_new_from_evidence (evidence);
  g_autofree char *footnote = NULL;
  g_autoptr (QuoScene) scene = draw ("space-time", run, &slide, &footnote);

  g_assert_cmpuint (count_texts (scene, "thinks"), ==, 0);
  g_assert_cmpuint (count_texts (scene, "sends"), >=, 3);
  g_assert_nonnull (strstr (footnote, "Local events and the texts of receive events"));
}

static void
text_of_the_last_host_stays_on_its_right (void)
{
  static const char log[] = "starts\na {\"a\":1}\nstarts\nb {\"b\":1}\n"
                            "Last of it is a t e x t t h a t f i l l s e v e r y l i n e u p t o "
                            "t h e v e r y e n d o f i t s r o o m\nc {\"c\":1}\n";
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_SHIVIZ };
  g_autoptr (QuoRun) run
    = quo_run_new_from_evidence (quo_evidence_read ("test", log, strlen (log), &options, NULL));

  for (guint width = 600; width <= 1000; width += 50)
    {
      QuoView view = { .viewport.width = width, .viewport.height = 560, .viewport.zoom = 1 };
      g_autoptr (QuoScene) scene = draw ("sequence", run, &view, NULL);

      g_assert_cmpfloat (fixture_find_text (scene, "Last*").x, >, fixture_find_text (scene, "c").x);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/timelines/queue-has-labels-and-linearization-points",
                   queue_has_labels_and_linearization_points);
  g_test_add_func ("/ui/diagram/timelines/only-the-wrong-result-is-red",
                   only_the_wrong_result_is_red);
  g_test_add_func ("/ui/diagram/timelines/counter-violation-shows-few-operations",
                   counter_violation_shows_few_operations);
  g_test_add_func ("/ui/diagram/timelines/aborted-read-shows-the-refused-write",
                   aborted_read_shows_the_refused_write);
  g_test_add_func ("/ui/diagram/timelines/long-history-shows-its-beginning",
                   long_history_shows_its_beginning);
  g_test_add_func ("/ui/diagram/timelines/renumbered-process-keeps-its-lane",
                   renumbered_process_keeps_its_lane);
  g_test_add_func ("/ui/diagram/timelines/replica-names-are-whole", replica_names_are_whole);
  g_test_add_func ("/ui/diagram/timelines/final-read-has-its-label", final_read_has_its_label);
  g_test_add_func ("/ui/diagram/timelines/arrow-passes-beside-an-unrelated-event",
                   arrow_passes_beside_an_unrelated_event);
  g_test_add_func ("/ui/diagram/timelines/clocks-can-be-hidden", clocks_can_be_hidden);
  g_test_add_func ("/ui/diagram/timelines/small-picture-keeps-its-labels",
                   small_picture_keeps_its_labels);
  g_test_add_func ("/ui/diagram/timelines/long-run-shows-its-problem", long_run_shows_its_problem);
  g_test_add_func ("/ui/diagram/timelines/hidden-parts-give-their-space-back",
                   hidden_parts_give_their_space_back);
  g_test_add_func ("/ui/diagram/timelines/hierarchy-has-every-model-and-traceable-arrows",
                   hierarchy_has_every_model_and_traceable_arrows);
  g_test_add_func ("/ui/diagram/timelines/untimed-transactions-hold-their-labels",
                   untimed_transactions_hold_their_labels);
  g_test_add_func ("/ui/diagram/timelines/local-events-make-room-for-messages",
                   local_events_make_room_for_messages);
  g_test_add_func ("/ui/diagram/timelines/text-of-the-last-host-stays-on-its-right",
                   text_of_the_last_host_stays_on_its_right);
  return g_test_run ();
}
