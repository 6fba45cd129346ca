/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The export dialog and quorate-cli write the same files. */

#include "fixture.h"

#include "window/export/export-dialog.h"
#include "window/window-private.h"

#define STALE                                                                              \
  "{ 'quorate': 1, 'protocol': 'quorum-store',"                                            \
  "  'options': { 'read-quorum': 1, 'write-quorum': 1 }, 'nodes': ['A', 'B', 'C'],"        \
  "  'clients': [{ 'id': 'alice', 'at': 'A' }, { 'id': 'bob', 'at': 'C' }],"               \
  "  'script': [{ 'at': '1s', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1 }," \
  "    { 'at': '2s', 'do': 'partition', 'groups': [['A', 'B'], ['C']] },"                  \
  "    { 'at': '3s', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 2 },"          \
  "    { 'at': '4s', 'do': 'read', 'client': 'bob', 'key': 'x' }] }"
#define HISTORY "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 7\n"

/* Rows of the dialog's list of extents. */
enum
{
  WHOLE = 1,
  SLIDES
};

static const char *cli;

static QuoPane *
active_pane (Fixture *fixture)
{
  return quo_run_page_active_pane (quo_window_page (fixture->window));
}

static void
choose (QuoExportDialog *dialog, const char *list, guint row)
{
  GObject *child
    = gtk_widget_get_template_child (GTK_WIDGET (dialog), QUO_TYPE_EXPORT_DIALOG, list);

  gtk_drop_down_set_selected (GTK_DROP_DOWN (child), row);
}

static void
export_from_dialog (Fixture *fixture, guint extent, const char *path)
{
  g_autoptr (QuoExportDialog) dialog
    = g_object_ref (quo_export_dialog_present (GTK_WINDOW (fixture->window), fixture->document,
                                               quo_pane_diagram_view (active_pane (fixture)),
                                               quo_settings_get_default ()));

  choose (dialog, "extent", extent);
  choose (dialog, "theme", QUO_THEME_LIGHT);
  quo_export_dialog_save (dialog, path);
  wait_while (gtk_widget_get_visible (GTK_WIDGET (dialog)));
}

static char *
export_from_cli (GFile *input, const char *view, const char *model)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GSubprocess) process
    = g_subprocess_new (G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_SILENCE, &error,
                        cli, "export", g_file_peek_path (input), "--view", view, "--theme=light",
                        "--format=svg", "--output=-", model != NULL ? "--model" : NULL, model,
                        NULL);
  char *svg = NULL;

  g_assert_no_error (error);
  g_assert_true (g_subprocess_communicate_utf8 (process, NULL, NULL, &svg, NULL, NULL));
  g_assert_true (g_subprocess_get_successful (process));
  return svg;
}

static void
open_file (Fixture *fixture, GFile *file, const char *model)
{
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.page", "s", "scenario");
  if (model != NULL)
    quo_document_set_model (fixture->document, (guint) quo_model_find (model) + 1);
  quo_document_wait_for_verdicts (fixture->document);
}

/* Returns: (transfer full): the picture, which is the same in both */
static char *
compare_view (Fixture *fixture, GFile *file, const char *view, const char *model)
{
  g_autofree char *path = g_build_filename (fixture->folder, "view.svg", NULL);
  g_autofree char *expected = export_from_cli (file, view, model);
  char *found = NULL;

  quo_pane_set_view (active_pane (fixture), view);
  wait_for_frames (fixture, 2);
  export_from_dialog (fixture, WHOLE, path);
  g_assert_true (g_file_get_contents (path, &found, NULL, NULL));

  g_auto (GStrv) found_lines = g_strsplit (found, "\n", -1);
  g_auto (GStrv) expected_lines = g_strsplit (expected, "\n", -1);

  g_test_message ("%s: %s", g_file_peek_path (file), view);
  for (guint i = 0; found_lines[i] != NULL || expected_lines[i] != NULL; i++)
    g_assert_cmpstr (found_lines[i], ==, expected_lines[i]);
  return found;
}

static void
every_view_is_the_same (Fixture *fixture, gconstpointer data)
{
  static const char *const names[]
    = { "raft-partitioned-leader", "vector-clocks-abc", "gossip-four-nodes" };
  g_autoptr (GHashTable) compared = g_hash_table_new (NULL, NULL);
  const QuoDiagramClass *const *views = quo_diagram_classes ();

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *name = g_strconcat (names[i], QUO_SCENARIO_SUFFIX, NULL);
      g_autoptr (GFile) file
        = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", name, NULL);

      open_file (fixture, file, NULL);
      for (guint k = 0; views[k] != NULL; k++)
        if (views[k]->is_offered (quo_document_run (fixture->document))
            && g_hash_table_add (compared, (gpointer) views[k]))
          g_free (compare_view (fixture, file, views[k]->id, NULL));
    }
  for (guint k = 0; views[k] != NULL; k++)
    if (!g_hash_table_contains (compared, views[k]))
      g_test_fail_printf ("no scenario offers the view %s", views[k]->id);
}

static void
selected_model_is_drawn (Fixture *fixture, gconstpointer data)
{
  g_autofree char *json = g_strdelimit (g_strdup (STALE), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "stale.quorate.json", json);
  g_autofree char *plain = export_from_cli (file, "sequence", NULL);

  open_file (fixture, file, "linearizable");

  g_autofree char *marked = compare_view (fixture, file, "sequence", "linearizable");

  g_assert_false (g_str_equal (marked, plain));
  for (const QuoDiagramClass *const *view = quo_diagram_classes (); *view != NULL; view++)
    if ((*view)->is_offered (quo_document_run (fixture->document)))
      g_free (compare_view (fixture, file, (*view)->id, "linearizable"));
}

static void
imported_history_is_the_same (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "thin-air.txt", HISTORY);

  open_file (fixture, file, NULL);

  g_autofree char *svg = compare_view (fixture, file, "history", NULL);

  g_assert_nonnull (strstr (svg, "thin-air read"));
}

static void
earlier_pages_are_reported_and_kept (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) earlier = write_file (fixture, "page-99.svg", "earlier");
  g_autofree char *path = g_build_filename (fixture->folder, "page.svg", NULL);

  export_from_dialog (fixture, SLIDES, path);
  g_assert_true (shows (fixture->window, "was left unchanged: page-99.svg"));
  g_assert_true (g_file_query_exists (earlier, NULL));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-view-is-the-same", every_view_is_the_same },
    { "selected-model-is-drawn", selected_model_is_drawn },
    { "imported-history-is-the-same", imported_history_is_the_same },
    { "earlier-pages-are-reported-and-kept", earlier_pages_are_reported_and_kept },
  };

  cli = argv[1];
  return run_claims (argc, argv, "/ui/window/exporting/", claims, G_N_ELEMENTS (claims));
}
