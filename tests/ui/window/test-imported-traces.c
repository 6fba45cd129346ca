/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Traces of other tools in the window. */

#include "fixture.h"

#include "document/reading.h"
#include "widget/common/parts.h"
#include "window/editor/cluster-text.h"
#include "window/panels/evidence-panel.h"
#include "window/panels/conventions-bar.h"
#include "window/faults/timeline-bar.h"
#include "window/window-private.h"

#define DIAGRAM "%% kept\r\nsequenceDiagram\n  link A: Home @ /\n  A->>B: hi\n"

static void
open_file (Fixture *fixture, GFile *file)
{
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  settle ();
}

static void
open_sample (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = g_file_new_for_path (
    g_test_get_filename (G_TEST_DIST, "core", "evidence", "samples", name, NULL));

  open_file (fixture, file);
}

static gpointer
in_panel (Fixture *fixture, GType type)
{
  return find_widget (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_EVIDENCE_PANEL), type);
}

static guint
n_lanes (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  return quo_trace_n_nodes (quo_run_trace (quo_document_run (fixture->document)));
}

/* The form of the scenario before is still there, and follows the document. */
static void
each_kind_is_stepped_but_not_changed (Fixture *fixture, gconstpointer data)
{
  const char *samples[] = { "ping.log", "stale-read.mmd", "shop.otlp.json", "lock.tlc.json" };
  GActionGroup *actions = G_ACTION_GROUP (fixture->window);

  quo_run_page_show_form (quo_window_page (fixture->window), NULL);
  for (guint i = 0; i < G_N_ELEMENTS (samples); i++)
    {
      open_sample (fixture, samples[i]);
      g_assert_true (gtk_widget_is_visible (gtk_window_get_focus (GTK_WINDOW (fixture->window))));
      for (guint step = 0; step < 30; step++)
        do_action (fixture, "win.step-forward");
      g_assert_cmpint (quo_document_time (fixture->document), >=, 40 * QUO_MILLISECOND);
      g_assert_false (g_action_group_get_action_enabled (actions, "act"));
      g_assert_cmpint (g_action_group_get_action_enabled (actions, "save"), ==, i == 1);
    }
  open_file (fixture, fixture->file);
  g_assert_true (g_action_group_get_action_enabled (actions, "act"));
}

static gboolean
has_label (GtkWidget *root, const char *text)
{
  gboolean is_found = GTK_IS_LABEL (root)
                      && g_str_equal (gtk_label_get_text (GTK_LABEL (root)), text);

  if (GTK_IS_INSCRIPTION (root))
    return g_strcmp0 (gtk_inscription_get_text (GTK_INSCRIPTION (root)), text) == 0;

  for (GtkWidget *w = gtk_widget_get_first_child (root); w != NULL && !is_found;
       w = gtk_widget_get_next_sibling (w))
    is_found = has_label (w, text);
  return is_found;
}

static void
inspector_has_the_variables (Fixture *fixture, gconstpointer data)
{
  GtkWidget *inspector = GTK_WIDGET (quo_run_page_sidebar (quo_window_page (fixture->window)));

  dock_details (fixture);
  open_sample (fixture, "commit.tlc.json");
  quo_document_set_time (fixture->document, 10 * QUO_MILLISECOND);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 0));
  wait_until (has_label (inspector, "state"));
  g_assert_true (has_label (inspector, "prepared"));
}

static void
player_counts_steps (Fixture *fixture, gconstpointer data)
{
  GtkWidget *player = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_TIMELINE_BAR);

  open_sample (fixture, "ping.log");
  quo_document_set_time (fixture->document, 20 * QUO_MILLISECOND);
  g_assert_true (has_label (player, "step 2"));
  open_sample (fixture, "shop.otlp.json");
  quo_document_set_time (fixture->document, 20 * QUO_MILLISECOND);
  g_assert_true (has_label (player, "20.0 ms"));
}

static void
type_at_end (QuoClusterText *text, const char *words)
{
  GtkTextIter end;

  gtk_text_buffer_get_end_iter (quo_cluster_text_buffer (text), &end);
  gtk_text_buffer_insert (quo_cluster_text_buffer (text), &end, words, -1);
}

static void
diagram_is_edited_and_saved_without_loss (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "hi.mmd", DIAGRAM);
  g_autofree char *saved = NULL;
  QuoClusterText *text = NULL;

  open_file (fixture, file);
  text = in_panel (fixture, QUO_TYPE_CLUSTER_TEXT);
  type_at_end (text, "B->>C");
  g_assert_false (quo_window_open (fixture->window, fixture->file));
  g_assert_cmpuint (quo_cluster_text_error_line (text), ==, 5);

  type_at_end (text, ": on");
  do_action (fixture, "win.save");
  g_assert_true (g_file_load_contents (file, NULL, &saved, NULL, NULL, NULL));
  g_assert_cmpstr (saved, ==, DIAGRAM "B->>C: on");
  g_assert_cmpuint (n_lanes (fixture), ==, 3);

  do_action (fixture, "win.undo");
  g_assert_cmpuint (n_lanes (fixture), ==, 2);
  g_assert_true (quo_draft_is_modified (QUO_DRAFT (fixture->document)));
}

static void
new_lines_end_as_the_others (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "dos.mmd", "sequenceDiagram\r\n");
  g_autofree char *saved = NULL;

  open_file (fixture, file);
  type_at_end (in_panel (fixture, QUO_TYPE_CLUSTER_TEXT), "A->>B: 1\r\nB->>A: 2\n");
  do_action (fixture, "win.save");
  g_assert_true (g_file_load_contents (file, NULL, &saved, NULL, NULL, NULL));
  g_assert_cmpstr (saved, ==, "sequenceDiagram\r\nA->>B: 1\r\nB->>A: 2\r\n");
}

#define FENCED(lines) "```mermaid\nsequenceDiagram\n" lines "\n```\n"

static void
chosen_diagram_stays (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "a.md", FENCED ("A->>A: 1") FENCED ("B->>C: 2"));
  QuoClusterText *text = NULL;

  open_file (fixture, file);
  gtk_drop_down_set_selected (in_panel (fixture, GTK_TYPE_DROP_DOWN), 1);
  while (n_lanes (fixture) == 1)
    g_main_context_iteration (NULL, TRUE);
  g_object_unref (write_file (fixture, "a.md", FENCED ("A->>A: 1") FENCED ("B->>C: 2;C->>D: 3")));
  g_assert_true (quo_draft_reload (QUO_DRAFT (fixture->document), NULL));
  g_assert_cmpuint (n_lanes (fixture), ==, 3);

  text = in_panel (fixture, QUO_TYPE_CLUSTER_TEXT);
  gtk_text_buffer_set_text (quo_cluster_text_buffer (text),
                            FENCED ("Z->>Z: 0") FENCED ("A->>A: 1") FENCED ("B->>C: 2;E->>D: 3"),
                            -1);
  g_assert_true (quo_cluster_text_apply (text));
  g_assert_cmpuint (n_lanes (fixture), ==, 4);
}

static void
another_execution_is_chosen (Fixture *fixture, gconstpointer data)
{
  open_sample (fixture, "ping.log");
  gtk_drop_down_set_selected (in_panel (fixture, GTK_TYPE_DROP_DOWN), 1);
  wait_while (n_lanes (fixture) == 3);
  g_assert_cmpuint (n_lanes (fixture), ==, 1);
}

static const QuoEvidenceInfo *
press_in_panel (Fixture *fixture, const char *label)
{
  g_autoptr (QuoRun) before = quo_run_ref (quo_document_run (fixture->document));
  GtkWidget *facts = gtk_widget_get_first_child (
    find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_EVIDENCE_PANEL));
  GtkWidget *button = gtk_widget_get_first_child (facts);

  while (!has_label (button, label))
    button = gtk_widget_get_next_sibling (button);
  gtk_widget_grab_focus (button);
  g_signal_emit_by_name (button, "clicked");
  while (quo_document_run (fixture->document) == before)
    g_main_context_iteration (NULL, TRUE);
  quo_document_wait (fixture->document);
  g_assert_true (GTK_IS_BUTTON (quo_child_with_focus (facts)));
  return quo_document_evidence (fixture->document);
}

static void
stretches_are_browsed_and_the_whole_is_judged (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) log
    = g_string_new ("(?<timestamp>\\d+) (?<host>.) (?<clock>{.*}) (?<event>.*)\n\n");
  g_autoptr (GFile) file = NULL;
  gint64 second;

  for (guint i = 1; i <= 30; i++)
    g_string_append_printf (log, "%u a {\"a\":%u} %s\n", i, i,
                            i % 15 == 1 ? "invoke read" : i % 15 == 0 ? "return ok" : "waits");
  file = write_file (fixture, "long.log", log->str);
  quo_document_read_record (fixture->document, g_file_peek_path (file),
                            &(QuoEvidenceOptions) { .n_bytes_max = 2000 }, NULL);
  second = press_in_panel (fixture, "Next Chunk")->options.resume;
  g_assert_cmpint (press_in_panel (fixture, "Next Chunk")->options.resume, >, second);
  g_assert_cmpint (press_in_panel (fixture, "Previous Chunk")->options.resume, ==, second);
  press_in_panel (fixture, "Check the Whole File");
  g_assert_cmpuint (
    quo_history_operations (quo_run_history (quo_document_run (fixture->document)))->n, ==, 2);
  g_assert_cmpint (press_in_panel (fixture, "First Chunk")->resume, ==, second);
}

static void
unknown_layout_asks_for_the_expression (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "odd.log", "clock={\"a\":1}|a|starts\n");
  g_autoptr (GList) windows = NULL;
  GtkWidget *entry = NULL;

  g_assert_false (quo_window_open (fixture->window, file));
  windows = gtk_window_list_toplevels ();
  for (GList *l = windows; l != NULL; l = l->next)
    if (g_strcmp0 (gtk_window_get_title (l->data), "ShiViz log") == 0)
      entry = find_widget (l->data, GTK_TYPE_ENTRY);
  gtk_editable_set_text (GTK_EDITABLE (entry), "(?<clock>{.*}).(?<host>.).(?<event>.*)");
  g_signal_emit_by_name (entry, "activate");
  g_assert_cmpuint (n_lanes (fixture), ==, 1);
}

static void
exported_spans_open_again (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "spans.json", "");

  quo_window_save_notation (fixture->window, "otlp", g_file_peek_path (file));
  open_file (fixture, file);
  g_assert_cmpstr (quo_document_evidence (fixture->document)->lanes->pdata[1], ==, "B");
}

static void
exported_diagram_is_whole_or_refused (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "run.txt", "earlier");
  g_autoptr (GString) log = g_string_new (NULL);
  g_autofree char *kept = NULL, *whole = NULL;

  for (guint i = 1; i <= 2000; i++)
    g_string_append_printf (log, "a {\"a\":%u}\nlocal event number %u\n", i, i);

  g_autoptr (GFile) input = write_file (fixture, "long.log", log->str);

  open_file (fixture, input);
  quo_window_save_notation (fixture->window, "mermaid", g_file_peek_path (file));
  g_assert_nonnull (strstr (quo_window_error (fixture->window), "--from and --to"));
  g_assert_true (g_file_get_contents (g_file_peek_path (file), &kept, NULL, NULL));
  g_assert_cmpstr (kept, ==, "earlier");
  quo_window_save_notation (fixture->window, "plantuml", g_file_peek_path (file));
  g_assert_true (g_file_get_contents (g_file_peek_path (file), &whole, NULL, NULL));
  g_assert_nonnull (strstr (whole, "local event number 2000\n"));
}

static void
choose (GtkWidget *bar, QuoConvention convention, guint choice)
{
  GtkWidget *group = gtk_widget_get_parent (find_widget (bar, GTK_TYPE_DROP_DOWN));

  for (guint i = 0; i < convention; i++)
    group = gtk_widget_get_next_sibling (group);
  g_assert_true (gtk_widget_is_visible (group));
  gtk_drop_down_set_selected (GTK_DROP_DOWN (find_widget (group, GTK_TYPE_DROP_DOWN)), choice);
}

static QuoVerdictKind
linearizability (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  quo_document_wait_for_verdicts (fixture->document);
  settle ();
  return quo_verdicts_get (quo_document_verdicts (fixture->document),
                           QUO_MODEL_LINEARIZABLE)->kind;
}

static void
conventions_of_a_history_are_overridden (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_for_path (
    g_test_get_filename (G_TEST_DIST, "app", "histories", "lost-write.edn", NULL));

  open_answer (fixture, "Consistency");

  GtkWidget *bar = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_CONVENTIONS_BAR);

  g_assert_false (gtk_widget_get_visible (bar));
  open_file (fixture, file);
  g_assert_cmpint (linearizability (fixture), ==, QUO_VERDICT_UNDECIDED);
  g_assert_true (shows (fixture->window, "--nil-reads empty"));

  choose (bar, QUO_CONVENTION_NIL_READS, QUO_READING_YES);
  g_assert_cmpint (linearizability (fixture), ==, QUO_VERDICT_VIOLATED);
  g_assert_false (shows (fixture->window, "--nil-reads"));

  choose (bar, QUO_CONVENTION_WORKLOAD, QUO_WORKLOAD_QUEUE);
  g_assert_true (shows (bar, "has no operation “write”"));
  g_assert_cmpint (linearizability (fixture), ==, QUO_VERDICT_VIOLATED);

  open_file (fixture, file);
  g_assert_cmpint (linearizability (fixture), ==, QUO_VERDICT_UNDECIDED);
}

static void
refused_history_asks_for_the_workload (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "set.txt",
                                       "0 :invoke :write 1\n0 :ok :write 1\n"
                                       "0 :invoke :read nil\n0 :ok :read #{1}\n");
  g_autoptr (GList) windows = NULL;
  GtkWidget *form = NULL;

  g_assert_false (quo_window_open (fixture->window, file));
  windows = gtk_window_list_toplevels ();
  for (GList *l = windows; l != NULL; l = l->next)
    if (g_strcmp0 (gtk_window_get_title (l->data), "Workload and conventions") == 0)
      form = gtk_window_get_child (l->data);
  g_assert_true (shows (form, "the value of “read” is a set"));

  choose (form, QUO_CONVENTION_WORKLOAD, QUO_WORKLOAD_QUEUE);
  g_signal_emit_by_name (gtk_widget_get_last_child (form), "clicked");
  g_assert_true (shows (form, "has no operation “write”"));

  choose (form, QUO_CONVENTION_WORKLOAD, QUO_WORKLOAD_SET);
  g_signal_emit_by_name (gtk_widget_get_last_child (form), "clicked");
  g_assert_cmpint (linearizability (fixture), ==, QUO_VERDICT_HOLDS);
  g_assert_cmpuint (quo_document_conventions (fixture->document)->choice[QUO_CONVENTION_WORKLOAD],
                    ==, QUO_WORKLOAD_SET);
}

/* No subset of the concurrent even updates has an odd sum, which only a long search can show. */
static void
long_check_shows_progress_and_is_cancelled (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GFile) file = NULL;
  gboolean was_cancelled = FALSE;
  QuoVerdicts *verdicts;

  for (guint i = 0; i < 2 * 61; i++)
    g_string_append_printf (text, "%u :%s :%s %u\n", i % 61, i < 61 ? "invoke" : "ok",
                            i % 61 == 60 ? "read" : i % 61 % 2 ? "increment" : "decrement",
                            i % 61 == 60 ? 1 : 2 * (1 + i % 61 * 2654435761U % 1000003));
  file = write_file (fixture, "hard.txt", text->str);
  g_assert_true (quo_window_open (fixture->window, file));
  wait_until (shows (GTK_WIDGET (fixture->window), "Checking ")
              && quo_document_progress (fixture->document) > 0);
  do_action (fixture, "win.cancel");
  quo_document_wait_for_verdicts (fixture->document);

  verdicts = quo_document_verdicts (fixture->document);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    was_cancelled |= quo_verdicts_get (verdicts, model) != NULL
                     && strstr (quo_verdicts_get (verdicts, model)->sentence, "cancelled") != NULL;
  g_assert_true (was_cancelled);
  g_assert_cmpfloat (quo_document_progress (fixture->document), ==, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "each-kind-is-stepped-but-not-changed", each_kind_is_stepped_but_not_changed },
    { "inspector-has-the-variables", inspector_has_the_variables },
    { "player-counts-steps", player_counts_steps },
    { "diagram-is-edited-and-saved-without-loss", diagram_is_edited_and_saved_without_loss },
    { "new-lines-end-as-the-others", new_lines_end_as_the_others, FULL_ONLY },
    { "chosen-diagram-stays", chosen_diagram_stays },
    { "another-execution-is-chosen", another_execution_is_chosen, FULL_ONLY },
    { "stretches-are-browsed-and-the-whole-is-judged",
      stretches_are_browsed_and_the_whole_is_judged, FULL_ONLY },
    { "unknown-layout-asks-for-the-expression", unknown_layout_asks_for_the_expression },
    { "conventions-of-a-history-are-overridden",
      conventions_of_a_history_are_overridden, FULL_ONLY },
    { "refused-history-asks-for-the-workload", refused_history_asks_for_the_workload },
    { "long-check-shows-progress-and-is-cancelled",
      long_check_shows_progress_and_is_cancelled, FULL_ONLY },
    { "exported-spans-open-again", exported_spans_open_again },
    { "exported-diagram-is-whole-or-refused", exported_diagram_is_whole_or_refused, AS_USER },
  };

  return run_claims (argc, argv, "/ui/window/evidence/", claims, G_N_ELEMENTS (claims));
}
