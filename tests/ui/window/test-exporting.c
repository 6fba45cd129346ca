/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The export dialog and quorate-cli write the same files. */

#include "fixture.h"
#include "speak.h"

#include "diagram/pages/registry.h"
#include "window/common/file-chooser.h"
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

static gpointer
control (QuoExportDialog *dialog, const char *id)
{
  return gtk_widget_get_template_child (GTK_WIDGET (dialog), QUO_TYPE_EXPORT_DIALOG, id);
}

static void
choose (QuoExportDialog *dialog, const char *list, guint row)
{
  gtk_drop_down_set_selected (control (dialog, list), row);
}

static void
type (QuoExportDialog *dialog, const char *entry, const char *text)
{
  gtk_editable_set_text (control (dialog, entry), text);
}

/* Returns: (transfer full): the dialog that the action opens for @target, or that of slides */
static QuoExportDialog *
open_dialog (Fixture *fixture, const char *target)
{
  if (target == NULL)
    do_action (fixture, "win.export-slides");
  else
    gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.export", "s", target);

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_EXPORT_DIALOG (l->data) && gtk_widget_get_visible (l->data))
      return g_object_ref (l->data);
  g_assert_not_reached ();
}

/* Returns: (transfer full): the dialog, with the run's default figure */
static QuoExportDialog *
open_default_figure (Fixture *fixture)
{
  QuoExportDialog *dialog = open_dialog (fixture, "figure");

  gtk_drop_down_set_selected (control (dialog, "source"), 0);
  return dialog;
}

static void
save (QuoExportDialog *dialog, const char *path)
{
  quo_export_dialog_save (dialog, path);
  wait_while (gtk_widget_get_visible (GTK_WIDGET (dialog)));
}

static void
export_from_dialog (Fixture *fixture, guint extent, const char *path)
{
  g_autoptr (QuoExportDialog) dialog = open_dialog (fixture, "active");

  choose (dialog, "extent", extent);
  save (dialog, path);
}

/* @options are split as by a shell. */
static char *
run_cli (GFile *input, const char *options, char **ret_warnings)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *program = g_shell_quote (cli);
  g_autofree char *path = g_shell_quote (g_file_peek_path (input));
  g_autofree char *command
    = g_strdup_printf ("%s export %s --theme=light --format=svg -o - %s", program, path, options);
  g_autofree char *warnings = NULL;
  char *svg = NULL;
  int status = 0;

  g_spawn_command_line_sync (command, &svg, &warnings, &status, &error);
  g_assert_no_error (error);
  g_assert_cmpint (status, ==, 0);
  if (ret_warnings != NULL)
    *ret_warnings = g_steal_pointer (&warnings);
  return svg;
}

static char *
export_from_cli (GFile *input, const char *view, const char *model)
{
  g_autofree char *options
    = g_strconcat ("--view ", view, model != NULL ? " --model " : NULL, model, NULL);

  return run_cli (input, options, NULL);
}

static void
assert_same_lines (const char *found, const char *expected)
{
  g_auto (GStrv) found_lines = g_strsplit (found, "\n", -1);
  g_auto (GStrv) expected_lines = g_strsplit (expected, "\n", -1);

  for (guint i = 0; found_lines[i] != NULL || expected_lines[i] != NULL; i++)
    g_assert_cmpstr (found_lines[i], ==, expected_lines[i]);
}

/* Saves and closes @dialog. Returns: (transfer full): the picture, which is the same in both */
static char *
compare (Fixture *fixture, QuoExportDialog *dialog, GFile *file, const char *options)
{
  g_autofree char *path = g_build_filename (fixture->folder, "figure.svg", NULL);
  g_autofree char *expected = run_cli (file, options, NULL);
  char *found = NULL;

  save (dialog, path);
  g_object_unref (dialog);
  g_assert_true (g_file_get_contents (path, &found, NULL, NULL));
  assert_same_lines (found, expected);
  return found;
}

static void
open_file (Fixture *fixture, GFile *file, const char *model)
{
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.page", "s", "simulation");
  if (model != NULL)
    quo_document_set_model (fixture->document, (guint) quo_model_find (model) + 1);
  quo_document_wait_for_verdicts (fixture->document);
}

static GFile *
open_bundled (Fixture *fixture, const char *id)
{
  g_autofree char *name = g_strconcat (id, QUO_SCENARIO_SUFFIX, NULL);
  GFile *file = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", name, NULL);

  open_file (fixture, file, NULL);
  return file;
}

/* Returns: (transfer full): the picture, which is the same in both */
static char *
compare_view (Fixture *fixture, GFile *file, const char *view, const char *model)
{
  g_autofree char *path = g_build_filename (fixture->folder, "view.svg", NULL);
  g_autofree char *expected = export_from_cli (file, view, model);
  char *found = NULL;

  show_views (fixture->window, view, NULL);

  g_autoptr (QuoExportDialog) dialog
    = open_dialog (fixture, g_str_equal (view, "algorithm") ? "right" : "left");

  choose (dialog, "extent", WHOLE);
  save (dialog, path);
  g_assert_true (g_file_get_contents (path, &found, NULL, NULL));
  g_test_message ("%s: %s", g_file_peek_path (file), view);
  assert_same_lines (found, expected);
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
      g_autoptr (GFile) file = open_bundled (fixture, names[i]);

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

static gboolean
offers_times (Fixture *fixture, GFile *file)
{
  open_file (fixture, file, NULL);
  wait_until (g_action_group_get_action_enabled (G_ACTION_GROUP (fixture->window), "export"));

  g_autoptr (QuoExportDialog) dialog = open_dialog (fixture, "active");
  gboolean has_range = FALSE, has_panels = FALSE;

  choose (dialog, "extent", WHOLE);
  g_object_get (dialog, "has-range", &has_range, "has-times", &has_panels, NULL);
  gtk_window_close (GTK_WINDOW (dialog));
  return has_range || has_panels;
}

static void
typed_history_is_offered_no_times (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) typed = write_file (fixture, "typed.txt", "P1: W(x)1\nP2: R(x)1\n");

  g_assert_true (offers_times (fixture, fixture->file));
  g_assert_false (offers_times (fixture, typed));
}

static void
imported_history_is_the_same (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "thin-air.txt", HISTORY);

  /* A history opens on the Results page, which selects the violated model. */
  open_file (fixture, file, "linearizable");

  g_autofree char *svg = compare_view (fixture, file, "history", "linearizable");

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

static GtkWidget *
find_part (QuoExportDialog *dialog, const char *label)
{
  for (GtkWidget *child = gtk_widget_get_first_child (control (dialog, "parts")); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows (child, label))
      return gtk_widget_get_first_child (child);
  return NULL;
}

static void
default_figure_is_the_same (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_bundled (fixture, "raft-stale-read");
  g_autoptr (GFile) history = write_file (fixture, "thin-air.txt", HISTORY);

  g_free (compare (fixture, open_default_figure (fixture), file, ""));
  open_file (fixture, history, "linearizable");
  g_free (compare (fixture, open_default_figure (fixture), history, "--model linearizable"));
}

static void
unsaved_edit_drops_the_narration (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_bundled (fixture, "quorum-overlap");
  g_autofree char *before = compare (fixture, open_default_figure (fixture), file, "");
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *json = quo_scenario_to_json (quo_document_scenario (fixture->document));

  g_assert_nonnull (strstr (before, "acknowledges"));
  g_string_assign (text, json);
  g_string_replace (text, "{ \"at\": \"300ms\"",
                    "{ \"at\": \"132.5ms\", \"do\": \"drop\", \"message\": { \"kind\": "
                    "\"WriteAck\", \"from\": \"B\", \"to\": \"A\" } }, { \"at\": \"300ms\"",
                    1);
  g_assert_true (quo_document_edit_text (fixture->document, text->str, 0, "Drop", NULL));
  quo_document_wait_for_verdicts (fixture->document);

  g_autoptr (QuoScenario) recorded = quo_document_recorded_scenario (fixture->document);
  g_autofree char *saved_json = quo_scenario_to_json (recorded);
  g_autoptr (GFile) saved
    = g_file_new_build_filename (fixture->folder, "quorum-overlap.quorate.json", NULL);

  g_assert_true (g_file_set_contents (g_file_peek_path (saved), saved_json, -1, NULL));

  g_autofree char *after = compare (fixture, open_default_figure (fixture), saved, "");

  g_assert_null (strstr (after, "acknowledges"));
}

static void
controls_match_the_options (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_bundled (fixture, "raft-stale-read");
  QuoExportDialog *dialog = open_default_figure (fixture);

  wait_until (find_part (dialog, "Legend") != NULL);
  g_assert_null (find_part (dialog, "Vector clocks"));
  gtk_check_button_set_active (GTK_CHECK_BUTTON (find_part (dialog, "Legend")), FALSE);
  gtk_check_button_set_active (control (dialog, "transparent"), TRUE);
  type (dialog, "heading", "Two leaders");
  type (dialog, "subheading", "One is wrong.");
  type (dialog, "text_size", "16");
  type (dialog, "from", "0.7 s");
  type (dialog, "to", "1.7s");

  g_autofree char *svg = compare (fixture, dialog, file,
                                  "--hide legend --transparent --title 'Two leaders' --caption "
                                  "'One is wrong.' --text-size 16 --from 0.7s --to 1.7s");

  g_assert_nonnull (strstr (svg, "One is wrong."));

  dialog = open_default_figure (fixture);
  type (dialog, "times", "100ms, 0.9 s,1.6s");

  g_autofree char *panels = compare (fixture, dialog, file, "--at 100ms,900ms,1.6s");

  g_assert_nonnull (strstr (panels, "(c)"));
}

static void
stored_figure_is_the_same (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_bundled (fixture, "raft-figure-8");
  QuoExportDialog *dialog = open_default_figure (fixture);

  choose (dialog, "source", 1);
  g_assert_true (shows (control (dialog, "source"), "overwritten"));
  g_free (compare (fixture, dialog, file, "--figure overwritten"));

  /* Its settings do not stay behind. */
  dialog = open_default_figure (fixture);
  choose (dialog, "source", 1);
  choose (dialog, "source", 0);
  g_free (compare (fixture, dialog, file, ""));
}

static void
preview_warns_as_the_command_does (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_bundled (fixture, "gossip-64");
  g_autoptr (QuoExportDialog) dialog = open_default_figure (fixture);
  g_autofree char *printed = NULL;

  g_free (run_cli (file, "--text-size 40", &printed));

  const char *first = strstr (printed, "warning: ");

  g_assert_nonnull (first);
  first += strlen ("warning: x");

  g_autofree char *warning = g_strndup (first, strcspn (first, "\n"));

  type (dialog, "text_size", "40");
  wait_until (shows (dialog, warning));
  g_assert_true (shows (dialog, "1280 × 720"));
  type (dialog, "text_size", "");
  type (dialog, "times", "1s, 1min");
  wait_until (shows (dialog, "after the end of the run at"));
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
only_the_automatic_theme_follows_the_viewer (Fixture *fixture, gconstpointer data)
{
  g_autofree char *light = compare (fixture, open_default_figure (fixture), fixture->file, "");
  QuoExportDialog *dialog = open_default_figure (fixture);

  choose (dialog, "theme", QUO_N_THEMES);

  g_autofree char *automatic = compare (fixture, dialog, fixture->file, "--theme auto");

  g_assert_null (strstr (light, "@media"));
  g_assert_nonnull (strstr (automatic, "@media"));
}

static void
missing_glyphs_are_reported (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "tokyo.mmd", "sequenceDiagram\nA->>B: 東京\n");

  open_file (fixture, file, NULL);
  quo_pane_set_view (active_pane (fixture), "sequence");
  wait_until_idle (fixture->window);
  do_action (fixture, "win.copy-picture");
  wait_until (shows (fixture->window, "drawn as boxes"));

  g_autoptr (QuoExportDialog) dialog = open_dialog (fixture, "active");

  choose (dialog, "format", 0);
  wait_until (shows (dialog, "drawn as boxes"));
  choose (dialog, "format", 1);
  wait_until (shows (dialog, "units, scalable"));
  g_assert_false (shows (dialog, "drawn as boxes"));
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
invalid_entries_are_refused (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][3] = {
    { "from", "soon", "is not a time" },
    { "from", "-1s", "negative" },
    { "to", "0s", "later than the start" },
    { "times", "1s, 2", "is not a time" },
    { "times", "1s,1s,1s,1s,1s,1s,1s,1s,1s,1s,1s,1s,1s", "at most 12 panels" },
    { "text_size", "5", "from 6 to 96" },
    { "text_size", "12pt", "from 6 to 96" },
    { "text_size", "nan", "from 6 to 96" },
  };
  g_autoptr (QuoExportDialog) dialog = open_default_figure (fixture);
  g_autofree char *path = g_build_filename (fixture->folder, "refused.svg", NULL);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      type (dialog, cases[i][0], cases[i][1]);
      g_assert_false (gtk_widget_get_sensitive (control (dialog, "export_button")));
      quo_export_dialog_save (dialog, path);
      g_assert_true (shows (dialog, cases[i][2]));
      g_assert_true (gtk_widget_has_css_class (control (dialog, cases[i][0]), "error"));
      type (dialog, cases[i][0], "");
      g_assert_true (gtk_widget_get_sensitive (control (dialog, "export_button")));
    }
  g_assert_false (g_file_test (path, G_FILE_TEST_EXISTS));
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
dialog_fits_its_window (Fixture *fixture, gconstpointer data)
{
  static const int sizes[][2] = { { 1366, 768 }, { 1024, 600 } };
  GtkWidget *window = GTK_WIDGET (fixture->window);

  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      gtk_window_set_default_size (GTK_WINDOW (window), sizes[i][0], sizes[i][1]);
      wait_until (ABS (gtk_widget_get_width (window) - sizes[i][0]) <= 20);

      g_autoptr (QuoExportDialog) dialog = open_dialog (fixture, "active");
      GtkRequisition size;

      choose (dialog, "extent", SLIDES);
      choose (dialog, "format", 0);
      gtk_widget_get_preferred_size (GTK_WIDGET (dialog), NULL, &size);
      g_assert_cmpint (size.width, <=, sizes[i][0]);
      g_assert_cmpint (size.height, <=, sizes[i][1]);
      gtk_window_destroy (GTK_WINDOW (dialog));
    }
}

/* Returns the dialog with the progress of an export, or NULL. */
static GtkWidget *
find_progress (void)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (gtk_widget_get_visible (l->data) && GTK_IS_MESSAGE_DIALOG (l->data)
        && find_widget (l->data, GTK_TYPE_PROGRESS_BAR) != NULL)
      return l->data;
  return NULL;
}

/* Returns the contents of @name, or NULL if there is no such file. */
static char *
read_export (Fixture *fixture, const char *name)
{
  g_autofree char *path = g_build_filename (fixture->folder, name, NULL);
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, NULL);
  return text;
}

static char *
export_steps (Fixture *fixture, const char *name)
{
  g_autofree char *path = g_build_filename (fixture->folder, name, NULL);

  if (!g_str_has_suffix (name, ".html"))
    {
      g_autoptr (QuoExportDialog) dialog = open_dialog (fixture, NULL);

      save (dialog, path);
      return read_export (fixture, name);
    }
  quo_window_export_steps (fixture->window, path);
  g_assert_nonnull (find_progress ());
  wait_while (find_progress () != NULL);
  return read_export (fixture, name);
}

static void
slides_of_a_view_are_those_of_the_command (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_bundled (fixture, "../start/two-phase-commit");

  show_views (fixture->window, "sequence", NULL);
  wait_until_idle (fixture->window);

  g_autofree char *loop = export_steps (fixture, "loop.svg");
  g_autofree char *expected = run_cli (file, "--steps --view=sequence", NULL);

  assert_same_lines (loop, expected);
}

static GFile *
open_lesson (Fixture *fixture)
{
  GFile *file = open_bundled (fixture, "course/stale-read");

  quo_run_page_set_layout (quo_window_page (fixture->window), QUO_LAYOUT_LEARN);
  settle ();
  wait_until_idle (fixture->window);
  return file;
}

static void
steps_are_exported_in_each_format (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_lesson (fixture);
  g_autofree char *page = export_steps (fixture, "lesson.html");
  g_autofree char *slides = export_steps (fixture, "lesson.pdf");
  g_autofree char *loop = export_steps (fixture, "lesson.svg");
  g_autofree char *expected = run_cli (file, "--steps", NULL);

  g_assert_true (
    g_action_group_get_action_enabled (G_ACTION_GROUP (fixture->window), "export-steps"));
  g_assert_nonnull (strstr (page, "Do two servers behave like one?"));
  g_assert_true (g_str_has_prefix (slides, "%PDF"));
  g_assert_true (shows (fixture->window, "lesson.svg"));
  assert_same_lines (loop, expected);
  g_assert_nonnull (strstr (loop, "Rain is forecast"));

  g_autoptr (QuoScenario) faster
    = quo_scenario_with_value (quo_document_scenario (fixture->window->document), "network.latency",
                               "20ms", NULL);

  quo_document_edit (fixture->window->document, faster, "Edit", TRUE);
  wait_while (quo_document_is_running (fixture->window->document));

  g_autofree char *edited = export_steps (fixture, "edited.svg");

  g_assert_null (strstr (edited, "Rain is forecast"));
  g_assert_nonnull (strstr (edited, "Bob reads picnic\u00a0=\u00a0Sunday"));
}

static void
unfinished_steps_leave_earlier_files (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = open_lesson (fixture);
  g_autoptr (GFile) page = write_file (fixture, "old.html", "earlier");
  g_autoptr (GFile) slide = write_file (fixture, "old-02.png", "earlier");

  quo_window_export_steps (fixture->window, g_file_peek_path (page));
  answer_alert (GTK_WINDOW (fixture->window), 0);
  g_assert_null (find_progress ());

  g_autoptr (QuoExportDialog) dialog = open_dialog (fixture, NULL);
  g_autofree char *path = g_build_filename (fixture->folder, "old.png", NULL);

  wait_until (shows (dialog, "slides;"));
  quo_export_dialog_save (dialog, path);
  wait_until (shows (dialog, "old-02.png"));
  gtk_window_destroy (GTK_WINDOW (dialog));
  /* An uncancelled export would have finished before this one, which started later. */
  g_free (export_steps (fixture, "new.html"));

  g_autofree char *old_page = read_export (fixture, "old.html");
  g_autofree char *old_slide = read_export (fixture, "old-02.png");

  g_assert_cmpstr (old_page, ==, "earlier");
  g_assert_cmpstr (old_slide, ==, "earlier");
  g_assert_null (read_export (fixture, "old-01.png"));
}

static void
typed_history_keeps_its_question (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) typed
    = write_file (fixture, "typed.txt",
                  "# Is this sequential?\nP1: W(x)1 R(y)0\nP2: W(y)1 R(x)0\n");
  g_autofree char *path = g_build_filename (fixture->folder, "sheet.svg", NULL);

  g_assert_true (quo_window_open (fixture->window, typed));
  wait_until_idle (fixture->window);

  g_autoptr (QuoExportDialog) dialog = open_dialog (fixture, "figure");

  save (dialog, path);

  g_autofree char *sheet = read_export (fixture, "sheet.svg");

  g_assert_nonnull (strstr (sheet, ">Is this sequential?</text>"));
}

static guint
count_slides (Fixture *fixture)
{
  g_autoptr (GDir) folder = g_dir_open (fixture->folder, 0, NULL);
  guint n = 0;

  for (const char *name; (name = g_dir_read_name (folder)) != NULL;)
    n += g_pattern_match_simple ("s-*.png", name);
  return n;
}

static void
a_deck_replaces_the_earlier_one (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) longer = open_bundled (fixture, "raft-leader-crash");

  g_free (export_steps (fixture, "s.png"));

  guint n_longer = count_slides (fixture);
  g_autoptr (GFile) edited = write_file (fixture, "s-09.png", "edited");
  g_autoptr (GFile) shorter = open_bundled (fixture, "../start/two-phase-commit");

  g_free (export_steps (fixture, "s.png"));
  g_assert_cmpuint (n_longer, >, 9);
  g_assert_cmpuint (count_slides (fixture), <, 9);
  g_assert_true (g_file_query_exists (edited, NULL));
  g_assert_true (shows (fixture->window, "was left unchanged: s-09.png"));
}

static void
course_is_exported_as_a_site (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "site", NULL);
  g_autoptr (GFile) course
    = write_file (fixture, "own" QUO_COURSE_SUFFIX,
                  "{\"quorate-course\": 1, \"title\": \"Own course\", \"chapters\": "
                  "[{\"title\": \"One\", \"lessons\": [\"course/stale-read\"]}]}");

  g_assert_true (quo_window_open_course (fixture->window, course));
  quo_window_export_course (fixture->window, folder);
  g_assert_nonnull (find_progress ());
  wait_while (find_progress () != NULL);

  g_autofree char *index = read_export (fixture, "site/index.html");

  g_assert_null (quo_window_error (fixture->window));
  g_assert_nonnull (strstr (index, "Own course"));
  g_assert_nonnull (strstr (index, "Do two servers behave like one?"));
}

/* quorate-cli runs in English. */
static void
compare_in_english (Fixture *fixture, GFile *file, guint source, const char *options)
{
  QuoExportDialog *dialog = open_default_figure (fixture);
  g_autofree char *path = g_build_filename (fixture->folder, "translated.svg", NULL);

  choose (dialog, "source", source);
  choose (dialog, "extent", WHOLE);
  g_assert_true (gtk_widget_get_visible (control (dialog, "english")));
  gtk_check_button_set_active (control (dialog, "english"), TRUE);

  g_autofree char *english = compare (fixture, dialog, file, options);
  g_autoptr (QuoExportDialog) again = open_default_figure (fixture);

  choose (again, "source", source);
  choose (again, "extent", WHOLE);
  save (again, path);

  g_autofree char *translated = read_export (fixture, "translated.svg");

  g_assert_false (g_str_equal (translated, english));
}

static void
english_is_offered_in_other_languages (Fixture *fixture, gconstpointer data)
{
  static const char *const locales[] = { "zh_CN.UTF-8", "ar_EG.UTF-8", "de_DE.UTF-8" };
  g_autofree char *text = g_strdelimit (g_strdup (STALE), "'", '"');
  g_autoptr (GFile) own = write_file (fixture, "stale.quorate.json", text);
  g_autoptr (GFile) history = write_file (fixture, "thin-air.txt", HISTORY);
  g_autoptr (QuoExportDialog) dialog = open_default_figure (fixture);

  g_assert_false (gtk_widget_get_visible (control (dialog, "english")));
  gtk_window_destroy (GTK_WINDOW (dialog));
  for (guint i = 0; i < G_N_ELEMENTS (locales); i++)
    {
      if (!speak (fixture, locales[i]))
        {
          g_test_skip ("there is no catalog or no locale for it");
          return;
        }
      open_file (fixture, own, NULL);
      compare_in_english (fixture, own, 0, "");
      open_file (fixture, history, "linearizable");
      compare_in_english (fixture, history, 0, "--model linearizable");
    }

  g_autoptr (GFile) bundled = open_bundled (fixture, "raft-figure-8");

  compare_in_english (fixture, bundled, 1, "--figure overwritten");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.export-steps", NULL);
  g_assert_nonnull (
    gtk_file_chooser_get_choice (GTK_FILE_CHOOSER (fixture->window->chooser), "english"));
  quo_file_chooser_dismiss (&fixture->window->chooser);
  speak (fixture, "C");
}

static gboolean
has_chinese (const char *text)
{
  for (; *text != '\0'; text = g_utf8_next_char (text))
    if (g_unichar_get_script (g_utf8_get_char (text)) == G_UNICODE_SCRIPT_HAN)
      return TRUE;
  return FALSE;
}

/* Returns the number of views that draw a Chinese text at the end of the run. */
static guint
count_chinese_views (Fixture *fixture)
{
  guint n = 0;

  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    {
      const QuoDiagramClass *klass = quo_diagram_pane_class (i);

      if (!klass->is_offered (quo_document_run (fixture->document)))
        continue;
      show_views (fixture->window, klass->id, NULL);

      QuoDiagramView *view = quo_pane_diagram_view (active_pane (fixture));

      wait_while (quo_canvas_diagram (quo_diagram_view_canvas (view)) == NULL
                  || quo_diagram_class (quo_canvas_diagram (quo_diagram_view_canvas (view)))
                       != klass
                  || quo_canvas_view (quo_diagram_view_canvas (view))->viewport.width <= 0);

      g_autoptr (QuoScene) scene = quo_canvas_capture (quo_diagram_view_canvas (view), FALSE, 0);
      g_autofree char *text = quo_scene_to_text (scene);

      g_test_message ("%s: %s", klass->id, has_chinese (text) ? "Chinese" : "English");
      n += has_chinese (text) ? 1 : 0;
    }
  return n;
}

static void
untranslated_scenario_is_drawn_in_english (Fixture *fixture, gconstpointer data)
{
  if (!speak (fixture, "zh_CN.UTF-8"))
    {
      g_test_skip ("there is no catalog or no locale for it");
      return;
    }

  g_autoptr (GFile) file = open_bundled (fixture, "raft-stale-read");
  QuoExportDialog *dialog = open_default_figure (fixture);

  g_assert_true (has_chinese (gtk_window_get_title (GTK_WINDOW (dialog))));
  g_assert_false (gtk_widget_get_visible (control (dialog, "english")));
  choose (dialog, "extent", WHOLE);
  g_free (compare (fixture, dialog, file, ""));
  g_assert_cmpuint (count_chinese_views (fixture), ==, 0);

  open_file (fixture, fixture->file, NULL);
  g_assert_cmpuint (count_chinese_views (fixture), >, 3);
  speak (fixture, "C");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-view-is-the-same", every_view_is_the_same },
    { "selected-model-is-drawn", selected_model_is_drawn },
    { "imported-history-is-the-same", imported_history_is_the_same },
    { "typed-history-is-offered-no-times", typed_history_is_offered_no_times },
    { "default-figure-is-the-same", default_figure_is_the_same },
    { "unsaved-edit-drops-the-narration", unsaved_edit_drops_the_narration },
    { "controls-match-the-options", controls_match_the_options },
    { "stored-figure-is-the-same", stored_figure_is_the_same },
    { "preview-warns-as-the-command-does", preview_warns_as_the_command_does },
    { "only-the-automatic-theme-follows-the-viewer", only_the_automatic_theme_follows_the_viewer },
    { "missing-glyphs-are-reported", missing_glyphs_are_reported },
    { "invalid-entries-are-refused", invalid_entries_are_refused },
    { "dialog-fits-its-window", dialog_fits_its_window },
    { "steps-are-exported-in-each-format", steps_are_exported_in_each_format },
    { "slides-of-a-view-are-those-of-the-command", slides_of_a_view_are_those_of_the_command },
    { "unfinished-steps-leave-earlier-files", unfinished_steps_leave_earlier_files },
    { "typed-history-keeps-its-question", typed_history_keeps_its_question, AS_USER },
    { "a-deck-replaces-the-earlier-one", a_deck_replaces_the_earlier_one, AS_USER },
    { "course-is-exported-as-a-site", course_is_exported_as_a_site },
    { "earlier-pages-are-reported-and-kept", earlier_pages_are_reported_and_kept },
    { "english-is-offered-in-other-languages", english_is_offered_in_other_languages },
    { "untranslated-scenario-is-drawn-in-english", untranslated_scenario_is_drawn_in_english },
  };

  cli = argv[1];
  return run_claims (argc, argv, "/ui/window/exporting/", claims, G_N_ELEMENTS (claims));
}
