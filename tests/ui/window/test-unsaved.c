/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Source text that was edited but not applied, and its recovery after a crash. */

#include "window/common/shipped.h"
#include "window/editor/cluster-text.h"
#include "window/start/recovery-dialog.h"
#include "window/window-private.h"

#include "fixture.h"

#define DIAGRAM "sequenceDiagram\n  A->>B: hi\n"
#define TYPED   " unfinished \\n \"é\n  "

static QuoClusterText *
editor_of (QuoWindow *window)
{
  return QUO_CLUSTER_TEXT (find_widget (GTK_WIDGET (window), QUO_TYPE_CLUSTER_TEXT));
}

static char *
text_of (QuoClusterText *editor)
{
  char *text = NULL;

  g_object_get (quo_cluster_text_buffer (editor), "text", &text, NULL);
  return text;
}

/* Gives the window a journal in a folder that no other test uses. */
static QuoJournal *
type_with_journal (Fixture *fixture, const char *folder)
{
  QuoJournal *journal = quo_journal_new (folder);

  quo_journal_follow (journal, QUO_DRAFT (fixture->document));
  gtk_text_buffer_insert_at_cursor (quo_cluster_text_buffer (editor_of (fixture->window)), TYPED,
                                    -1);
  quo_journal_wait (journal);
  return journal;
}

/* Releases the lock but keeps the files, as a killed process does. */
static void
abandon (QuoJournal *journal)
{
  g_object_run_dispose (G_OBJECT (journal));
  g_object_unref (journal);
}

static void
assert_recovered (Fixture *fixture)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "journals", NULL);

  abandon (type_with_journal (fixture, folder));

  g_autofree char *typed = text_of (editor_of (fixture->window));
  g_autoptr (GPtrArray) left = quo_journal_find_left (folder, NULL);
  QuoWindow *window = quo_application_new_window (application);

  g_assert_nonnull (strstr (typed, TYPED));
  g_assert_cmpuint (left->len, ==, 1);
  quo_window_recover (window, left->pdata[0]);
  gtk_window_present (GTK_WINDOW (window));
  quo_document_wait (quo_window_document (window));
  wait_until_idle (fixture->window);

  g_autofree char *recovered = text_of (editor_of (window));

  g_assert_cmpstr (recovered, ==, typed);
  g_assert_true (quo_cluster_text_is_changed (editor_of (window)));
  g_assert_true (gtk_widget_is_visible (GTK_WIDGET (editor_of (window))));
  gtk_window_destroy (GTK_WINDOW (window));
}

static void
json_is_recovered (Fixture *fixture, gconstpointer data)
{
  quo_run_page_show_form (quo_window_page (fixture->window), "text");
  assert_recovered (fixture);
}

static void
mermaid_is_recovered (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "hi.mmd", DIAGRAM);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  assert_recovered (fixture);
}

static void
discarded_text_is_not_offered (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "journals", NULL);

  quo_run_page_show_form (quo_window_page (fixture->window), "text");

  QuoJournal *journal = type_with_journal (fixture, folder);

  quo_cluster_text_discard (editor_of (fixture->window));
  quo_journal_wait (journal);
  abandon (journal);

  g_autoptr (GPtrArray) left = quo_journal_find_left (folder, NULL);

  g_assert_cmpuint (left->len, ==, 0);
}

static void
opening_a_file_does_not_strand_the_text (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "hi.mmd", DIAGRAM);

  quo_run_page_show_form (quo_window_page (fixture->window), "text");
  gtk_text_buffer_insert_at_cursor (quo_cluster_text_buffer (editor_of (fixture->window)), TYPED,
                                    -1);
  quo_window_show_start (fixture->window);
  g_assert_false (quo_window_open (fixture->window, file));
  g_assert_nonnull (strstr (quo_window_error (fixture->window), "unapplied"));
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_PAGE);
  quo_cluster_text_discard (editor_of (fixture->window));
  g_assert_true (quo_window_open (fixture->window, file));
}

static GtkWidget *
find_dialog (void)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (GTK_IS_MESSAGE_DIALOG (l->data))
      return l->data;
  g_assert_not_reached ();
}

static void
recovery_dialog_shows_its_whole_warning (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "journals", NULL);
  const char *name
    = "a-scenario-whose-name-is-longer-than-one-line-of-the-recovery-dialog.quorate.json";
  g_autoptr (GFile) file = write_file (fixture, name, SCENARIO);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_run_page_show_form (quo_window_page (fixture->window), "text");
  abandon (type_with_journal (fixture, folder));
  g_object_unref (write_file (fixture, name, SCENARIO "\n"));

  g_autoptr (QuoRecoveryDialog) recovery = quo_recovery_dialog_new (folder);

  quo_recovery_dialog_offer (recovery, GTK_WINDOW (fixture->window));

  GtkWidget *scroller = find_widget (find_dialog (), GTK_TYPE_SCROLLED_WINDOW);
  GtkAdjustment *rows = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scroller));

  wait_until (gtk_adjustment_get_page_size (rows) > 0);
  g_assert_true (shows (scroller, "has since been modified"));
  g_assert_cmpfloat (gtk_adjustment_get_upper (rows), <=, gtk_adjustment_get_page_size (rows));
  /* Enter opens the file, rather than clearing its check box. */
  g_assert_true (shows (gtk_root_get_focus (gtk_widget_get_root (scroller)), "Open"));
  answer_alert (GTK_WINDOW (fixture->window), 0);
}

static void
an_edit_is_recovered_in_investigate (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "journals", NULL);
  g_autoptr (GFile) file = quo_bundled_file ("raft-partitioned-leader");
  QuoJournal *journal = quo_journal_new (folder);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_journal_follow (journal, QUO_DRAFT (fixture->document));

  g_autoptr (QuoScenario) next
    = quo_scenario_with_seed (quo_document_scenario (fixture->document), 77);

  quo_document_edit (fixture->document, next, "Seed", FALSE);
  quo_journal_wait (journal);
  abandon (journal);

  g_autoptr (GPtrArray) left = quo_journal_find_left (folder, NULL);
  QuoWindow *window = quo_application_new_window (application);

  quo_run_page_set_layout (quo_window_page (window), QUO_LAYOUT_LEARN);
  quo_window_recover (window, left->pdata[0]);
  gtk_window_present (GTK_WINDOW (window));
  quo_document_wait (quo_window_document (window));
  wait_until_idle (fixture->window);
  g_assert_cmpint (quo_run_page_layout (quo_window_page (window)), !=, QUO_LAYOUT_LEARN);
  gtk_window_destroy (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "json-is-recovered", json_is_recovered },
    { "mermaid-is-recovered", mermaid_is_recovered, FULL_ONLY },
    { "an-edit-is-recovered-in-investigate", an_edit_is_recovered_in_investigate },
    { "discarded-text-is-not-offered", discarded_text_is_not_offered },
    { "opening-a-file-does-not-strand-the-text", opening_a_file_does_not_strand_the_text },
    { "recovery-dialog-shows-its-whole-warning", recovery_dialog_shows_its_whole_warning },
  };

  return run_claims (argc, argv, "/ui/window/unsaved/", claims, G_N_ELEMENTS (claims));
}
