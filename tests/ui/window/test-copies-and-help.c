/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What leaves the window: copies, animations, and pages of the manual. */

#include "export.h"
#include "diagram/pages/registry.h"
#include "fixture.h"

#include "widget/stage.h"
#include "window/start/new-dialog.h"
#include "window/run/program-dialog.h"
#include "window/window-private.h"

static void
keep_result (GObject *source, GAsyncResult *result, gpointer ret_result)
{
  *(GAsyncResult **) ret_result = g_object_ref (result);
}

/* Copies, and pastes as another widget would. */
static void
copy (Fixture *fixture, const char *action, GType type, GValue *ret_value)
{
  GdkClipboard *clipboard = gtk_widget_get_clipboard (GTK_WIDGET (fixture->window));
  g_autoptr (GAsyncResult) result = NULL;
  g_autoptr (GError) error = NULL;
  const GValue *value;

  gdk_clipboard_set_text (clipboard, "");

  g_autoptr (GdkContentProvider) empty = g_object_ref (gdk_clipboard_get_content (clipboard));

  do_action (fixture, action);
  wait_while (gdk_clipboard_get_content (clipboard) == empty);
  gdk_clipboard_read_value_async (clipboard, type, G_PRIORITY_DEFAULT, NULL, keep_result, &result);
  wait_while (result == NULL);
  value = gdk_clipboard_read_value_finish (clipboard, result, &error);
  g_assert_no_error (error);
  g_value_copy (value, g_value_init (ret_value, type));
}

/* Returns the width of the copied picture. */
static int
assert_copies (Fixture *fixture, const char *pattern)
{
  g_auto (GValue) text = G_VALUE_INIT;
  g_auto (GValue) picture = G_VALUE_INIT;

  copy (fixture, "win.copy-text", G_TYPE_STRING, &text);
  g_test_message ("%s", g_value_get_string (&text));
  if (!g_regex_match_simple (pattern, g_value_get_string (&text), G_REGEX_DOTALL, 0))
    g_test_fail_printf ("the text does not match “%s”", pattern);
  copy (fixture, "win.copy-picture", GDK_TYPE_TEXTURE, &picture);
  g_assert_cmpint (gdk_texture_get_width (g_value_get_object (&picture)), >, 200);
  return gdk_texture_get_width (g_value_get_object (&picture));
}

static QuoPane *
active_pane (Fixture *fixture)
{
  return quo_run_page_active_pane (quo_window_page (fixture->window));
}

static void
views_are_copied (Fixture *fixture, gconstpointer data)
{
  static const char *const views[][2] = {
    { "network", "\n[ABC]: leader, term 1" },
    { "sequence", "alice: write x.*response “ok" },
    { "space-time", "write x" },
    { "states", "follower.*leader" },
    { "logs", "no-op.*x = 1" },
    { "stores", "A · x: 1" },
    { "history", "alice.*write x" },
    { "models", "Linearizable.*Sequential" },
    { "monitor", "up to date" },
    { "algorithm", "receives" },
  };

  quo_document_wait_for_verdicts (fixture->document);
  /* Raft has every view but Spread, which has a case of its own. */
  g_assert_null (quo_diagram_classes ()[G_N_ELEMENTS (views) + 1]);
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      quo_pane_set_view (active_pane (fixture), views[i][0]);
      quo_document_set_time (fixture->document, QUO_SECOND * 6 / 10 + i);
      wait_until_idle (fixture->window);
      /* It has the page of an export, at twice the resolution. */
      g_assert_cmpint (assert_copies (fixture, views[i][1]), >=, 2 * 1280);
    }
  show_views (fixture->window, "network", NULL);
  do_action (fixture, "win.present");
  wait_until_idle (fixture->window);
  wait_while (
    gtk_widget_get_width (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_STAGE))
    == 0);
  assert_copies (fixture, "alice");
  do_action (fixture, "win.present");
  do_action (fixture, "win.guide");
  assert_copies (fixture, "\\?");
}

static void
spread_is_copied (Fixture       *fixture,
                  gconstpointer  data)
{
  g_autoptr (GFile) file = write_file (
    fixture, "news.quorate.json",
    "{ \"quorate\": 1, \"protocol\": \"gossip\", \"until\": \"5s\","
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" } ], \"script\": [ { \"at\": \"1s\","
    "  \"do\": \"update\", \"node\": \"A\", \"key\": \"x\", \"value\": \"1\" } ] }");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  quo_pane_set_view (active_pane (fixture), "spread");
  quo_document_set_time (fixture->document, 5 * QUO_SECOND);
  wait_until_idle (fixture->window);
  assert_copies (fixture, "2 of 2 nodes updated.*A informed B in round.*All nodes reached");
}

/* The two cards stand side by side. Their lines must not be mixed. */
static void
strategy_is_copied (Fixture       *fixture,
                    gconstpointer  data)
{
  g_autoptr (GFile) file = write_file (
    fixture, "shop.strategy.json",
    "{ \"quorate-strategy\": 1, \"title\": \"Shop\", \"database\": \"mongodb\", \"data\": ["
    "  { \"name\": \"Stock\", \"model\": \"linearizable\" },"
    "  { \"name\": \"Feed\", \"model\": \"eventual\" } ] }");

  g_assert_true (quo_window_open (fixture->window, file));
  settle ();
  assert_copies (fixture, "^Shop\n\nStock\nLinearizable.*MongoDB.*\n\nFeed\nEventual");
}

static void
costs_are_copied (Fixture       *fixture,
                  gconstpointer  data)
{
  do_action (fixture, "win.spectrum");
  while (quo_spectrum_page_n_seeds (fixture->window->spectrum_page) == 0)
    g_main_context_iteration (NULL, TRUE);
  assert_copies (fixture, "\n\tStrong\t.*\nWrite latency, median(\t\\d[^\t\n]*s){4,}\n");
}

static void
whole_recorded_history_has_its_verdict (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "lost.edn",
                                       "{:process 0, :type :invoke, :f :write, :value 1}\n"
                                       "{:process 0, :type :ok, :f :write, :value 1}\n"
                                       "{:process 1, :type :invoke, :f :read, :value nil}\n"
                                       "{:process 1, :type :ok, :f :read, :value 7}\n");
  QuoPictureChoice choice = { .format = QUO_EXPORT_SVG, .is_whole = TRUE };
  g_autoptr (GBytes) svg = NULL;

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  settle ();
  svg = export_picture (fixture->document, quo_pane_diagram_view (active_pane (fixture)),
                        &choice, NULL);
  g_assert_nonnull (g_strstr_len (g_bytes_get_data (svg, NULL), g_bytes_get_size (svg),
                                  "Linearizability violated: thin-air read"));
}

static char *
wait_for_file (Fixture *fixture, const char *name)
{
  g_autofree char *path = g_build_filename (fixture->folder, name, NULL);
  char *text = NULL;

  wait_until (g_file_get_contents (path, &text, NULL, NULL));
  return text;
}

static void
dialog_writes_animations (Fixture *fixture, gconstpointer data)
{
  static const char *const kinds[][3] = {
    { "animation", "run.svg", "max=\"30\"" },
    { "page", "run.html", "<li><button dir=\"auto\">Alice writes." },
    { "frames", "run-31.png", "PNG" },
  };
  GSettings *settings = quo_settings_get_default ();
  g_autofree char *path = g_build_filename (fixture->folder, "run", NULL);

  g_settings_set_double (settings, "export-scale", 0.2);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr (QuoExportDialog) dialog = NULL;
      g_autofree char *text = NULL;
      GObject *duration;

      g_settings_set_string (settings, "export-format", kinds[i][0]);
      dialog = g_object_ref (
        quo_export_dialog_present (GTK_WINDOW (fixture->window), fixture->document,
                                   quo_pane_diagram_view (active_pane (fixture)), settings));
      duration = gtk_widget_get_template_child (GTK_WIDGET (dialog), QUO_TYPE_EXPORT_DIALOG,
                                                "duration");
      gtk_editable_set_text (GTK_EDITABLE (duration), "1");
      quo_export_dialog_save (dialog, path);
      text = wait_for_file (fixture, kinds[i][1]);
      g_assert_nonnull (strstr (text, kinds[i][2]));
      gtk_window_destroy (GTK_WINDOW (dialog));
    }
}

static void
assert_dialog_opens (Fixture *fixture, gpointer dialog, const char *page)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (dialog);
  g_autoptr (GtkShortcutTrigger) key = gtk_shortcut_trigger_parse_string ("F1");
  guint n_activated = 0;

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GListModel) keys = g_list_model_get_item (controllers, i);

      for (guint k = 0; G_IS_LIST_MODEL (keys) && k < g_list_model_get_n_items (keys); k++)
        {
          g_autoptr (GtkShortcut) shortcut = g_list_model_get_item (keys, k);

          if (gtk_shortcut_trigger_equal (gtk_shortcut_get_trigger (shortcut), key))
            n_activated += gtk_shortcut_action_activate (gtk_shortcut_get_action (shortcut), 0,
                                                         dialog, NULL);
        }
    }
  g_assert_cmpuint (n_activated, ==, 1);
  g_free (wait_for_file (fixture, page));
  gtk_window_destroy (dialog);
}

/* The browser of this test makes a link to the page that it is given. */
static void
manual_opens_at_what_is_in_use (Fixture *fixture, gconstpointer data)
{
  g_autofree char *command = g_strdup_printf ("ln -s -t %s", fixture->folder);
  g_autoptr (GAppInfo) browser = g_app_info_create_from_commandline (command, NULL, 0, NULL);
  g_auto (GStrv) actions
    = gtk_application_get_actions_for_accel (GTK_APPLICATION (application), "F1");
  g_autofree char *view = NULL;
  g_autofree char *guide = NULL;
  GtkWindow *window = GTK_WINDOW (fixture->window);

  g_assert_true (g_app_info_set_as_default_for_type (browser, "x-scheme-handler/file", NULL));
  quo_pane_set_view (active_pane (fixture), "logs");
  do_action (fixture, actions[0]);
  view = wait_for_file (fixture, "view-logs.html");
  g_assert_nonnull (strstr (view, ">Logs and Stores</h1>"));
  quo_pane_set_view (active_pane (fixture), "models");
  do_action (fixture, actions[0]);
  g_free (wait_for_file (fixture, "view-history.html"));
  gtk_widget_activate_action (GTK_WIDGET (window), "win.page", "s", "results");
  gtk_window_set_focus (window, find_button (GTK_WIDGET (window), "Find a Counterexa"));
  do_action (fixture, actions[0]);
  g_free (wait_for_file (fixture, "testing.html"));
  assert_dialog_opens (fixture, quo_new_dialog_present (window, fixture->document, "protocols"),
                       "scenario.html");
  assert_dialog_opens (fixture, quo_program_dialog_present (window, fixture->document),
                       "programs.html");
  do_action (fixture, "win.guide");
  do_action (fixture, actions[0]);
  guide = wait_for_file (fixture, "choosing.html");
  g_assert_nonnull (strstr (guide, ">Help Me Choose</h2>"));
  g_app_info_delete (browser);
}

static void
copying_does_not_cancel_an_export (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = g_build_filename (fixture->folder, "view.svg", NULL);
  g_autoptr (QuoExportDialog) dialog = NULL;

  g_settings_set_string (quo_settings_get_default (), "export-format", "svg");
  dialog = g_object_ref (quo_export_dialog_present (
    GTK_WINDOW (fixture->window), fixture->document,
    quo_pane_diagram_view (active_pane (fixture)), quo_settings_get_default ()));
  quo_export_dialog_save (dialog, path);
  press_button (GTK_WIDGET (dialog), "Cop_y");
  wait_while (gtk_widget_get_visible (GTK_WIDGET (dialog)));
  g_assert_true (g_file_test (path, G_FILE_TEST_EXISTS));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "views-are-copied-as-picture-and-text", views_are_copied },
    { "spread-is-copied-as-picture-and-text", spread_is_copied },
    { "strategy-is-copied-card-by-card", strategy_is_copied, FULL_ONLY },
    { "costs-are-copied-as-a-table", costs_are_copied, FULL_ONLY },
    { "whole-recorded-history-has-its-verdict", whole_recorded_history_has_its_verdict },
    { "dialog-writes-animations", dialog_writes_animations },
    { "manual-opens-at-what-is-in-use", manual_opens_at_what_is_in_use, FULL_ONLY },
    { "copying-does-not-cancel-an-export", copying_does_not_cancel_an_export },
  };

  return run_claims (argc, argv, "/ui/window/taking/", claims, G_N_ELEMENTS (claims));
}
