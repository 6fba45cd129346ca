/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a person made is not lost, whatever is pressed in whatever order. */

#include "window/common/alert.h"
#include "window/common/file-chooser.h"
#include "window/export/export-dialog.h"
#include "window/start/recent-files.h"
#include "window/start/recovery-dialog.h"
#include "window/window-private.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "fixture.h"

#define FOREIGN                                                               \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\","              \
  "  \"nodes\": { \"count\": 5, \"prefix\": \"n\" } }"

static void
edit (Fixture *fixture)
{
  do_action (fixture, "win.reseed");
  quo_document_wait (fixture->document);
  g_assert_true (quo_document_is_modified (fixture->document));
}

static char *
read_file (GFile *file)
{
  char *text = NULL;

  g_assert_true (g_file_load_contents (file, NULL, &text, NULL, NULL, NULL));
  return text;
}

static void
assert_holds (GFile *file, const char *text)
{
  g_autofree char *found = read_file (file);

  g_assert_cmpstr (found, ==, text);
}

static void
answer (Fixture *fixture, guint nth)
{
  answer_alert (GTK_WINDOW (fixture->window), nth);
  quo_document_wait (fixture->document);
  settle ();
}

static void
other_programs_change_is_asked_about (Fixture *fixture, gconstpointer data)
{
  guint64 seed = 0;
  g_autofree char *name = NULL;

  edit (fixture);
  seed = quo_scenario_seed (quo_document_scenario (fixture->document));
  g_object_unref (write_file (fixture, "three.quorate.json", FOREIGN));

  do_action (fixture, "win.save");
  answer (fixture, 0);
  assert_holds (fixture->file, FOREIGN);
  g_assert_true (quo_document_is_modified (fixture->document));

  /* Under another name: both versions are kept. */
  do_action (fixture, "win.save");
  answer (fixture, 3);
  name = gtk_file_chooser_get_current_name (
    GTK_FILE_CHOOSER (fixture->window->chooser));
  g_assert_cmpstr (name, ==, "three 2.quorate.json");
  quo_file_chooser_dismiss (&fixture->window->chooser);
  assert_holds (fixture->file, FOREIGN);

  /* Reload, and then undo: both versions can be looked at. */
  do_action (fixture, "win.save");
  answer (fixture, 2);
  g_assert_cmpuint (quo_scenario_n_nodes (
                      quo_document_scenario (fixture->document)),
                    ==, 5);
  g_assert_false (quo_document_is_modified (fixture->document));
  do_action (fixture, "win.undo");
  quo_document_wait (fixture->document);
  g_assert_cmpuint (
    quo_scenario_seed (quo_document_scenario (fixture->document)), ==, seed);

  g_object_unref (write_file (fixture, "three.quorate.json", FOREIGN " "));
  do_action (fixture, "win.save");
  answer (fixture, 1);
  g_assert_false (quo_document_is_modified (fixture->document));
}

/* Returns: whether a bar with this text is shown */
static gboolean
has_banner (GtkWidget *widget, const char *text)
{
  if (GTK_IS_LABEL (widget)
      && strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL)
    {
      GtkWidget *bar = gtk_widget_get_ancestor (widget, GTK_TYPE_INFO_BAR);

      return bar != NULL && gtk_info_bar_get_revealed (GTK_INFO_BAR (bar));
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (has_banner (child, text))
      return TRUE;
  return FALSE;
}

static void
banner_tells_of_changes_on_disk (Fixture *fixture, gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);

  g_assert_false (has_banner (window, "Another program has changed"));
  g_object_unref (write_file (fixture, "three.quorate.json", FOREIGN));
  wait_until (has_banner (window, "Another program has changed"));
  do_action (fixture, "win.reload");
  g_assert_false (has_banner (window, "Another program has changed"));
  quo_document_wait (fixture->document);

  g_assert_true (g_file_delete (fixture->file, NULL, NULL));
  wait_until (has_banner (window, "was deleted or moved"));
  do_action (fixture, "win.save");
  g_assert_false (has_banner (window, "was deleted or moved"));
  g_assert_true (g_file_query_exists (fixture->file, NULL));
}

/* What a file says of its run when another version has saved it: a digest that this
 * one does not come to. */
static char *
with_other_digest (GFile *file)
{
  char *text = read_file (file);
  char *digest = strstr (text, "\"run\": \"");

  g_assert_nonnull (digest);
  digest += strlen ("\"run\": \"");
  digest[0] = digest[0] == '0' ? '1' : '0';
  return text;
}

static void
banner_tells_of_a_run_that_is_not_what_was_saved (Fixture *fixture,
                                                  gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);
  g_autofree char *text = NULL;
  g_autoptr (GFile) other = NULL;

  edit (fixture);
  do_action (fixture, "win.save");
  text = with_other_digest (fixture->file);
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  quo_document_wait (fixture->document);
  g_assert_false (has_banner (window, "ran differently"));

  other = write_file (fixture, "other.quorate.json", text);
  g_assert_true (quo_window_open (fixture->window, other));
  quo_document_wait (fixture->document);
  g_assert_true (has_banner (window, "ran differently"));
}

static void
examples_stay_as_they_are (Fixture *fixture, gconstpointer data)
{
  g_autofree char *shipped
    = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios",
                        "raft-leader-crash.quorate.json", NULL);
  g_autofree char *link = g_build_filename (fixture->folder, "link.json", NULL);
  g_autofree char *folder = g_build_filename (fixture->folder, "folder", NULL);
  g_autofree char *parent = g_path_get_dirname (shipped);
  g_autofree char *inside
    = g_build_filename (folder, "raft-leader-crash.quorate.json", NULL);
  /* A checkout of the sources that is not the one in use. */
  g_autofree char *sources
    = g_build_filename (fixture->folder, "data", "scenarios", NULL);
  g_autofree char *other = g_build_filename (sources, "a.quorate.json", NULL);
  g_autofree char *neighbour
    = g_build_filename (fixture->folder, "data",
                        "quorate.gschema.xml.in", NULL);
  const char *const ways[] = { shipped, link, inside, other };

  g_assert_cmpint (symlink (shipped, link), ==, 0);
  g_assert_cmpint (symlink (parent, folder), ==, 0);
  g_assert_cmpint (g_mkdir_with_parents (sources, 0700), ==, 0);
  g_assert_true (g_file_set_contents (other, SCENARIO, -1, NULL));
  g_assert_true (g_file_set_contents (neighbour, "", -1, NULL));

  for (guint i = 0; i < G_N_ELEMENTS (ways); i++)
    {
      g_autoptr (GFile) file = g_file_new_for_path (ways[i]);
      g_autofree char *text = read_file (file);

      g_assert_true (quo_window_open (fixture->window, file));
      quo_document_wait (fixture->document);
      edit (fixture);
      do_action (fixture, "win.save");
      g_assert_nonnull (fixture->window->chooser);
      quo_file_chooser_dismiss (&fixture->window->chooser);
      assert_holds (file, text);
      /* Nor when its name is chosen in the dialog. */
      g_assert_false (quo_window_save_to (fixture->window, file));
      g_assert_nonnull (quo_window_error (fixture->window));
      assert_holds (file, text);
      do_action (fixture, "win.undo");
      quo_document_wait (fixture->document);
    }
}

/* The portal of a sandbox would hide a file of any other name. */
static void
granted_file_keeps_its_name (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (g_get_user_runtime_dir (), "doc", "1a2b", NULL);
  g_autoptr (GFile) granted = g_file_new_build_filename (folder, "mine", NULL);
  g_autoptr (QuoIntent) intent = quo_intent_new (fixture->window, QUO_INTENT_NOTHING, NULL);

  if (g_mkdir_with_parents (folder, 0700) != 0)
    {
      g_test_skip ("a real portal has the folder");
      return;
    }
  quo_window_save_chosen (fixture->window, granted, intent);
  g_assert_true (g_file_equal (quo_document_file (fixture->document), granted));
  g_assert_true (g_file_delete (granted, NULL, NULL));
}

static void
added_suffix_overwrites_nothing_unasked (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) there = write_file (fixture, "a.quorate.json", "precious");
  g_autofree char *path = g_build_filename (fixture->folder, "a", NULL);
  g_autoptr (GFile) typed = g_file_new_for_path (path);
  g_autoptr (QuoIntent) intent
    = quo_intent_new (fixture->window, QUO_INTENT_NOTHING, NULL);

  quo_window_save_chosen (fixture->window, typed, intent);
  assert_holds (there, "precious");
  /* Cancel leads back to the choice of a name. */
  answer (fixture, 0);
  g_assert_nonnull (fixture->window->chooser);
  quo_file_chooser_dismiss (&fixture->window->chooser);
  assert_holds (there, "precious");

  quo_window_save_chosen (fixture->window, typed, intent);
  answer (fixture, 1);
  g_assert_true (g_file_equal (quo_document_file (fixture->document), there));
  g_assert_false (g_file_query_exists (typed, NULL));
}

static void
exported_picture_replaces_nothing_unasked (Fixture *fixture,
                                           gconstpointer data)
{
  QuoDiagramView *view = quo_pane_diagram_view (
    quo_run_page_pane (quo_window_page (fixture->window), 0));
  GSettings *settings = quo_settings_get_default ();
  g_autoptr (GFile) there = write_file (fixture, "a.svg", "precious");
  g_autofree char *typed = g_build_filename (fixture->folder, "a", NULL);
  QuoExportDialog *dialog = NULL;
  g_autofree char *picture = NULL;

  g_settings_set_string (settings, "export-format", "svg");
  dialog = quo_export_dialog_present (GTK_WINDOW (fixture->window),
                                      fixture->document, view, settings);
  quo_export_dialog_save (dialog, typed);
  assert_holds (there, "precious");
  answer_alert (GTK_WINDOW (dialog), 1);
  do
    {
      settle ();
      g_free (picture);
      picture = read_file (there);
    }
  while (g_str_equal (picture, "precious"));
  g_assert_true (g_str_has_prefix (picture, "<?xml"));
}

static guint
count_windows (void)
{
  guint n = 0;

  for (GList *l = gtk_application_get_windows (GTK_APPLICATION (application));
       l != NULL; l = l->next)
    if (QUO_IS_WINDOW (l->data))
      n++;
  return n;
}

/* The picture is written elsewhere, and the window hears of it when it is closed. */
static void
window_closes_while_its_picture_is_written (Fixture *fixture,
                                            gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "b.quorate.json", SCENARIO);
  g_autofree char *path = g_build_filename (fixture->folder, "b.svg", NULL);
  Fixture other = { .window = quo_application_new_window (application) };
  QuoExportDialog *dialog = NULL;

  other.document = quo_window_document (other.window);
  g_assert_true (quo_window_open (other.window, file));
  quo_document_wait (other.document);
  gtk_window_present (GTK_WINDOW (other.window));
  wait_for_size (&other);
  dialog = quo_export_dialog_present (
    GTK_WINDOW (other.window), other.document,
    quo_pane_diagram_view (quo_run_page_pane (quo_window_page (other.window), 0)),
    quo_settings_get_default ());
  settle ();
  quo_export_dialog_save (dialog, path);
  while (!g_file_test (path, G_FILE_TEST_EXISTS))
    g_thread_yield ();

  gtk_window_destroy (GTK_WINDOW (other.window));
  settle ();
  g_assert_cmpuint (count_windows (), ==, 1);
}

static void
close_others (Fixture *fixture)
{
  g_autoptr (GList) windows
    = g_list_copy (gtk_application_get_windows (GTK_APPLICATION (application)));

  for (GList *l = windows; l != NULL; l = l->next)
    if (l->data != fixture->window)
      gtk_window_destroy (l->data);
  settle ();
}

static void
file_is_open_in_one_window (Fixture *fixture, gconstpointer data)
{
  QuoWindow *second = quo_application_new_window (application);
  g_autofree char *path = g_build_filename (fixture->folder, "link.json", NULL);
  g_autoptr (GFile) link = g_file_new_for_path (path);

  g_assert_cmpint (symlink ("three.quorate.json", path), ==, 0);
  edit (fixture);
  g_assert_true (quo_window_open (second, fixture->file));
  g_assert_true (quo_window_is_empty (second));
  g_assert_true (quo_window_open (second, link));
  g_assert_true (quo_window_is_empty (second));
  /* Nor is what was changed there asked about or lost. */
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  g_assert_true (quo_document_is_modified (fixture->document));
  close_others (fixture);
}

static void
missing_file_keeps_none_from_opening (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) a = write_file (fixture, "a.quorate.json", SCENARIO);
  g_autoptr (GFile) b = write_file (fixture, "b.quorate.json", SCENARIO);
  g_autoptr (GFile) c = write_file (fixture, "c.quorate.json", SCENARIO);
  g_autofree char *path = g_build_filename (fixture->folder, "missing", NULL);
  g_autoptr (GFile) missing = g_file_new_for_path (path);
  GFile *files[] = { a, b, missing, c };
  GtkApplication *all = GTK_APPLICATION (application);
  guint n_messages = 0;

  quo_application_open_files (application, NULL, files, G_N_ELEMENTS (files));
  g_assert_nonnull (quo_window_find (all, a));
  g_assert_nonnull (quo_window_find (all, b));
  g_assert_nonnull (quo_window_find (all, c));
  g_assert_cmpuint (count_windows (), ==, 4);
  for (GList *l = gtk_application_get_windows (all); l != NULL; l = l->next)
    if (quo_window_error (l->data) != NULL)
      {
        g_assert_nonnull (strstr (quo_window_error (l->data), "missing"));
        n_messages++;
      }
  g_assert_cmpuint (n_messages, ==, 1);
  close_others (fixture);
}

static void
every_dropped_file_opens (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) a = write_file (fixture, "a.quorate.json", SCENARIO);
  g_autoptr (GFile) b = write_file (fixture, "b.quorate.json", SCENARIO);
  GFile *files[] = { a, b };

  quo_application_open_files (application, fixture->window, files, 2);
  g_assert_true (g_file_equal (quo_document_file (fixture->document), a));
  g_assert_nonnull (quo_window_find (GTK_APPLICATION (application), b));
  g_assert_cmpuint (count_windows (), ==, 2);
  close_others (fixture);
}

/* An archive from another system may have its file names in Latin-1. */
static void
name_in_another_encoding_is_shown (Fixture *fixture, gconstpointer data)
{
  static const struct
  {
    const char *name, *shown, *text;
  } files[] = {
    { "caf\351.quorate.json", "caf\uFFFD.quorate.json", FOREIGN },
    { "caf\351.mmd", "caf\uFFFD.mmd", "sequenceDiagram\nA->>B: hello\n" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autoptr (GFile) file = write_file (fixture, files[i].name, files[i].text);
      g_autofree char *label = NULL;

      g_assert_true (quo_window_open (fixture->window, file));
      quo_document_wait_for_verdicts (fixture->document);
      wait_until_idle (fixture->window);
      g_menu_model_get_item_attribute (fixture->window->recent_menu, 0, "label", "s", &label);
      g_assert_cmpstr (label, ==, files[i].shown);
      g_assert_nonnull (strstr (gtk_window_get_title (GTK_WINDOW (fixture->window)), "caf\uFFFD"));
    }

  g_autoptr (GFile) broken = write_file (fixture, "cass\351.quorate.json", "{ \"quorate\": ");

  g_assert_false (quo_window_open (fixture->window, broken));
  wait_until_idle (fixture->window);
  g_assert_true (shows (fixture->window, "cass\uFFFD.quorate.json"));
}

static void
last_file_is_the_first_of_the_recent (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) a = write_file (fixture, "a.quorate.json", SCENARIO);
  g_autofree char *name = NULL;
  g_autofree char *label = NULL;

  g_assert_true (quo_window_open (fixture->window, a));
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  name = g_file_get_basename (fixture->file);
  g_assert_true (g_menu_model_get_item_attribute (fixture->window->recent_menu,
                                                  0, "label", "s", &label));
  g_assert_cmpstr (label, ==, name);

  g_assert_true (g_file_delete (a, NULL, NULL));
  for (guint n_max = 1; n_max < 10; n_max++)
    {
      g_autoptr (GPtrArray) files = quo_recent_files_list (n_max);

      g_assert_cmpuint (files->len, <=, n_max);
      g_assert_true (
        g_file_equal (g_ptr_array_index (files, 0), fixture->file));
      for (guint i = 0; i < files->len; i++)
        g_assert_true (
          g_file_query_exists (g_ptr_array_index (files, i), NULL));
    }
  quo_document_wait (fixture->document);
}

/* A document with a change that nobody saved, as a killed program leaves it. */
static void
leave_behind (const char *folder, GFile *file, guint64 seed)
{
  g_autoptr (QuoDocument) document = quo_document_new ();
  g_autoptr (QuoJournal) journal = quo_journal_new (folder);
  g_autoptr (QuoScenario) scenario = NULL;
  g_autoptr (QuoScenario) next = NULL;
  gpointer alive = journal;

  scenario = quo_scenario_new_from_data ("left", SCENARIO, strlen (SCENARIO),
                                         NULL);
  next = quo_scenario_with_seed (scenario, seed);
  quo_document_set_scenario (document, scenario, file);
  quo_journal_follow (journal, QUO_DRAFT (document));
  quo_document_edit (document, next, "seed", FALSE);
  quo_journal_wait (journal);
  g_object_add_weak_pointer (G_OBJECT (journal), &alive);
  g_clear_object (&journal);
  while (g_atomic_pointer_get (&alive) != NULL)
    g_thread_yield ();
}

static void
on_opened (QuoRecoveryDialog *recovery, QuoJournal *journal, Fixture *fixture)
{
  quo_window_recover (fixture->window, journal);
}

static void
unsaved_work_is_offered_until_it_is_decided_about (Fixture *fixture,
                                                   gconstpointer data)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "left", NULL);
  GtkWindow *parent = GTK_WINDOW (fixture->window);

  leave_behind (folder, fixture->file, 61);
  leave_behind (folder, NULL, 62);

  for (guint answer_given = 0; answer_given < 3; answer_given++)
    {
      g_autoptr (QuoRecoveryDialog) recovery = quo_recovery_dialog_new (folder);

      g_signal_connect (recovery, "opened", G_CALLBACK (on_opened), fixture);
      g_assert_cmpuint (quo_recovery_dialog_n_left (recovery), ==, 2);
      quo_recovery_dialog_offer (recovery, parent);
      answer (fixture, answer_given);
      /* "Discard" is asked about again, and was not meant here. */
      if (answer_given == 1)
        {
          answer (fixture, 0);
          answer (fixture, 0);
        }
      g_assert_cmpuint (quo_recovery_dialog_n_left (recovery), ==,
                        answer_given == 2 ? 0 : 2);
    }
  g_assert_true (quo_document_is_modified (fixture->document));
  g_assert_cmpuint (
    quo_scenario_seed (quo_document_scenario (fixture->document)), >=, 61);
}

static void
window_that_reads_a_large_history_is_taken (Fixture *fixture, gconstpointer data)
{
  QuoWindow *window = quo_application_new_window (application);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GFile) file = NULL;

  while (text->len <= 1 << 20)
    g_string_append (text, "{:process 0, :type :invoke, :f :write, :value 1}\n"
                           "{:process 0, :type :ok, :f :write, :value 1}\n");
  file = write_file (fixture, "large.edn", text->str);
  g_assert_true (quo_window_open (window, file));
  g_assert_false (quo_window_is_empty (window));
  gtk_window_destroy (GTK_WINDOW (window));
}

static gboolean
has_unplaced_path_button (void)
{
  g_autoptr (GList) widgets = g_hash_table_get_keys (living_widgets);

  for (GList *l = widgets; l != NULL; l = l->next)
    if (g_object_is_floating (l->data) && is_path_bar_button (l->data))
      return TRUE;
  return FALSE;
}

/* The chooser's path bar looks up one folder after another, and has only got to the first. */
static void
chooser_is_cancelled_while_it_loads (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.save-as");
  wait_until (has_unplaced_path_button ());

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (GTK_IS_FILE_CHOOSER (l->data) && gtk_widget_get_visible (l->data))
      gtk_dialog_response (l->data, GTK_RESPONSE_CANCEL);
  g_assert_null (fixture->window->chooser);
  wait_until_idle (fixture->window);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "other-programs-change-is-asked-about",
      other_programs_change_is_asked_about, FULL_ONLY },
    { "banner-tells-of-changes-on-disk", banner_tells_of_changes_on_disk },
    { "banner-tells-of-a-run-that-is-not-what-was-saved",
      banner_tells_of_a_run_that_is_not_what_was_saved },
    { "examples-stay-as-they-are", examples_stay_as_they_are, FULL_ONLY },
    { "granted-file-keeps-its-name", granted_file_keeps_its_name },
    { "added-suffix-overwrites-nothing-unasked",
      added_suffix_overwrites_nothing_unasked },
    { "exported-picture-replaces-nothing-unasked",
      exported_picture_replaces_nothing_unasked },
    { "window-closes-while-its-picture-is-written",
      window_closes_while_its_picture_is_written, FULL_ONLY },
    { "chooser-is-cancelled-while-it-loads", chooser_is_cancelled_while_it_loads },
    { "file-is-open-in-one-window", file_is_open_in_one_window },
    { "missing-file-keeps-none-from-opening",
      missing_file_keeps_none_from_opening, FULL_ONLY },
    { "every-dropped-file-opens", every_dropped_file_opens, FULL_ONLY },
    { "unsaved-work-is-offered-until-it-is-decided-about",
      unsaved_work_is_offered_until_it_is_decided_about },
    { "name-in-another-encoding-is-shown", name_in_another_encoding_is_shown },
    { "last-file-is-the-first-of-the-recent",
      last_file_is_the_first_of_the_recent },
    { "window-that-reads-a-large-history-is-taken",
      window_that_reads_a_large_history_is_taken },
  };

  return run_claims (argc, argv, "/ui/window/files/", claims,
                     G_N_ELEMENTS (claims));
}
