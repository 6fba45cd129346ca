/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The narration and the selected model decide what the panes label. */

#include "document/step-edits.h"

#include "fixture.h"

#define MS QUO_MILLISECOND

/* A leads from 10 ms on. The second step is about heartbeats, which are routine in the run. */
/* With Bob's workload the run is not short, so not every change of a value is the subject. */
#define NARRATED                                                                            \
  "{'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C'],"             \
  " 'clients': [{'id': 'alice', 'at': 'A'},"                                                \
  "             {'id': 'bob', 'at': 'A', 'workload': {'rate': '0.01/s', 'reads': 1}}],"     \
  " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"             \
  "            {'at': '200ms', 'do': 'write', 'client': 'alice', 'value': 7}],"             \
  " 'story': [{'at': '400ms', 'text': 'Alice writes.', 'look-at': ['alice', '@leader'],"    \
  "            'show': 'sequence'},"                                                        \
  "           {'at': '480ms', 'text': 'The leader stays in touch.', 'look-at': ['B', 'C']," \
  "            'focus': ['kind:AppendEntries to:C']}]}"

/* A long run, in which Alice gets a stale value at 4.331 s. */
#define LOCAL_READS                                                                     \
  "{'quorate': 1, 'seed': 5, 'until': '5s', 'protocol': 'raft',"                        \
  " 'options': {'reads': 'local'}, 'nodes': ['A', 'B', 'C', 'D', 'E'],"                 \
  " 'network': {'latency': '1ms'}, 'disk': {'sync': '1ms'},"                            \
  " 'clients': [{'id': 'alice', 'at': 'A', 'workload': {'rate': '5/s', 'reads': 0.5}}," \
  "             {'id': 'bob', 'at': 'E', 'workload': {'rate': '5/s', 'reads': 0.5}}],"  \
  " 'script': [{'at': '2s', 'do': 'partition', 'groups': [['A', 'B']]}]}"

static QuoDiagramView *
view_at (Fixture *fixture, guint side)
{
  return quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), side));
}

static void
open_text (Fixture *fixture, const char *text, const char *layout)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "own.quorate.json", json);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  show_views (fixture->window, "network", "sequence");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.layout", "s", layout);
  wait_until_idle (fixture->window);
}

/* Whether the sequence diagram labels a message that was sent in the given interval. */
static gboolean
has_label (Fixture *fixture, QuoTime from, QuoTime to)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view_at (fixture, 1)));
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 thing = quo_scene_get_id (scene, i);
      guint32 event = (guint32) quo_thing_index (thing);

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
          && quo_thing_kind (thing) == QUO_THING_EVENT
          && quo_trace_kind (trace, event) == QUO_EVENT_SEND
          && quo_trace_time (trace, event) >= from && quo_trace_time (trace, event) <= to)
        return TRUE;
    }
  return FALSE;
}

static gboolean
labels_write (Fixture *fixture)
{
  /* The acknowledgement that commits it comes later. It is heavy, and so always has a label. */
  return has_label (fixture, 200 * MS, 205 * MS);
}

static gboolean
labels_heartbeat (Fixture *fixture)
{
  return has_label (fixture, 400 * MS, 480 * MS);
}

/* @expected has a character for each of A, B, C and alice. */
static void
assert_emphasized (Fixture *fixture, const char *expected)
{
  for (guint side = 0; side < 2; side++)
    {
      char found[] = "....";

      for (guint i = 0; i < 4; i++)
        if (quo_view_emphasizes (quo_canvas_view (
                                   quo_diagram_view_canvas (view_at (fixture, side))),
                                 i))
          found[i] = '*';
      g_assert_cmpstr (found, ==, expected);
    }
}

static void
each_step_has_its_own_subject (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, NARRATED, "investigate");
  do_action (fixture, "win.story-next");
  assert_emphasized (fixture, "*..*");
  g_assert_true (labels_write (fixture));

  do_action (fixture, "win.story-next");
  assert_emphasized (fixture, ".**.");
  g_assert_true (labels_heartbeat (fixture));
  g_assert_false (labels_write (fixture));
  g_assert_true (
    quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 0)))->content.focus
    == quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 1)))->content.focus);

  quo_document_set_time (fixture->document, 481 * MS);
  g_assert_null (quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 1)))->content.focus);
}

static void
investigate_follows_a_step_until_the_time_moves (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, NARRATED, "investigate");
  quo_document_set_time (fixture->document, 480 * MS);
  g_assert_true (labels_write (fixture));
  quo_run_page_show_step (quo_window_page (fixture->window), 1);
  g_assert_true (labels_heartbeat (fixture));
  g_assert_false (labels_write (fixture));
  assert_emphasized (fixture, ".**.");
  quo_document_set_time (fixture->document, 479 * MS);
  g_assert_true (labels_write (fixture));
  assert_emphasized (fixture, "....");
}

static void
a_selected_model_replaces_the_step (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, NARRATED, "investigate");
  do_action (fixture, "win.story-next");
  g_assert_nonnull (
    quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 1)))->content.focus);
  quo_document_set_model (fixture->document, QUO_MODEL_LINEARIZABLE + 1);
  g_assert_null (quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 1)))->content.focus);
  do_action (fixture, "win.story-next");
  g_assert_true (labels_heartbeat (fixture));
}

static void
keep_captions (Fixture *fixture)
{
  quo_document_keep_all_captions (fixture->document);
  quo_document_wait_for_verdicts (fixture->document);
}

/* An outdated step directs nothing until it is kept. */
static void
the_focus_follows_an_edit (Fixture *fixture, gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);

  open_text (fixture, NARRATED, "investigate");
  quo_run_page_show_step (quo_window_page (fixture->window), 1);
  gtk_widget_activate_action (window, "win.act", "s", "{\"do\": \"crash\", \"node\": \"B\"}");
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_null (quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 1)))->content.focus);
  keep_captions (fixture);
  g_assert_true (labels_heartbeat (fixture));

  /* Without A, the narrated election never happens, but a kept step still applies. */
  quo_document_set_time (fixture->document, 0);
  gtk_widget_activate_action (window, "win.act", "s", "{\"do\": \"crash\", \"node\": \"A\"}");
  quo_document_wait_for_verdicts (fixture->document);
  keep_captions (fixture);
  quo_run_page_show_step (quo_window_page (fixture->window), 1);
  g_assert_nonnull (
    quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 1)))->content.focus);
}

static void
details_open_beside_the_diagram (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = view_at (fixture, 1);

  open_text (fixture, NARRATED, "learn");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.page", "s", "simulation");
  wait_until_idle (fixture->window);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 2));
  g_signal_emit_by_name (view, "activated", quo_thing_id (QUO_THING_PARTICIPANT, 2),
                         &(gboolean){ FALSE });

  wait_until (shows (quo_run_page_sidebar (quo_window_page (fixture->window)), "Crash"));
  g_assert_null (find_widget (GTK_WIDGET (view), GTK_TYPE_POPOVER));
}

/* The answer selects the violation, and gives the panes other widths and views. */
static void
the_violation_stays_in_sight (Fixture *fixture, gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);

  gtk_window_set_default_size (GTK_WINDOW (window), 1366, 768);
  open_text (fixture, LOCAL_READS, "investigate");
  gtk_widget_activate_action (window, "win.page", "s", "results");
  quo_document_explain (fixture->document);
  wait_until_idle (fixture->window);
  gtk_widget_activate_action (window, "win.page", "s", "simulation");
  wait_until_idle (fixture->window);
  g_assert_true (has_label (fixture, 4330 * MS, 4332 * MS));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "each-step-has-its-own-subject", each_step_has_its_own_subject },
    { "investigate-follows-a-step-until-the-time-moves",
      investigate_follows_a_step_until_the_time_moves },
    { "a-selected-model-replaces-the-step", a_selected_model_replaces_the_step },
    { "the-focus-follows-an-edit", the_focus_follows_an_edit },
    { "the-violation-stays-in-sight", the_violation_stays_in_sight },
    { "details-open-beside-the-diagram", details_open_beside_the_diagram },
  };

  return run_claims (argc, argv, "/ui/window/focus/", claims, G_N_ELEMENTS (claims));
}
