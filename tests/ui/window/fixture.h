/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A window for each claim. With AS_USER, it is that of a first launch. Otherwise it has a small
 * scenario open in two panes, with reduced motion. */

#include "common/document.h"
#include "document/fit.h"
#include "window/application.h"

#include <string.h>

#include "../../common/sample.h"
#include "idle.h"
#include "inside.h"
#include "leaks.h"
#include "wait.h"

#define SCENARIO                                                              \
  "{ \"quorate\": 1, \"title\": \"Three\", \"protocol\": \"raft\","           \
  "  \"seed\": 3, \"until\": \"2s\","                                         \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ]," \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"                  \
  "  \"script\": [ { \"at\": \"500ms\", \"do\": \"write\","                   \
  "                  \"client\": \"alice\", \"key\": \"x\","                  \
  "                  \"value\": \"1\" } ],"                                   \
  "  \"story\": [ { \"at\": \"500ms\", \"text\": \"Alice writes.\","          \
  "                 \"look-at\": [\"A\"] },"                                  \
  "             { \"at\": \"1s\", \"text\": \"Nothing.\" } ],"                \
  "  \"expect\": [ { \"invariant\": \"election-safety\" } ] }"

typedef struct
{
  QuoWindow *window;
  QuoDocument *document;
  char *folder;
  GFile *file;
} Fixture;

static QuoApplication *application;

static inline void
settle (void)
{
  while (g_main_context_iteration (NULL, FALSE))
    ;
}

/* Waits until the window has a size and its diagrams with it. */
static inline void
wait_for_size (Fixture *fixture)
{
  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0));

  wait_while (quo_canvas_view (quo_diagram_view_canvas (view))->viewport.width <= 0);
  settle ();
}

static inline GFile *
write_file (Fixture *fixture, const char *name, const char *text)
{
  g_autofree char *path = g_build_filename (fixture->folder, name, NULL);

  g_assert_true (g_file_set_contents (path, text, -1, NULL));
  return g_file_new_for_path (path);
}

/* Chooses the main diagram and its companion, which gets half of the width. NULL closes that. */
static inline void
show_views (QuoWindow *window, const char *first, const char *companion)
{
  GtkWidget *pane = GTK_WIDGET (quo_run_page_pane (quo_window_page (window), 0));
  GtkWidget *split = gtk_widget_get_parent (pane);

  if (gtk_widget_get_visible (gtk_paned_get_end_child (GTK_PANED (split))))
    quo_run_page_toggle_only (quo_window_page (window), 0);
  g_assert_true (gtk_widget_activate_action (pane, "pane.view", "s", first));
  /* The tab may have a companion of its own, whereas Algorithm opens in that place. */
  if (gtk_widget_get_visible (gtk_paned_get_end_child (GTK_PANED (split)))
      && !g_str_equal (first, "algorithm"))
    quo_run_page_toggle_only (quo_window_page (window), 0);
  if (companion != NULL)
    {
      g_assert_true (gtk_widget_activate_action (pane, "tabs.show-beside", "s", companion));
      wait_for_layout (window);
      gtk_paned_set_position (GTK_PANED (split), (int) (gtk_widget_get_width (split) * 0.48));
    }
  wait_until_idle (window);
}

static inline void
set_up (Fixture *fixture, gconstpointer data)
{
  g_settings_set_boolean (quo_settings_get_default (), "side-panel-visible", TRUE);
  g_settings_set_double (quo_settings_get_default (), "tempo", 1);
  fixture->folder = g_dir_make_tmp ("quorate-window-XXXXXX", NULL);
  fixture->file = write_file (fixture, "three.quorate.json", SCENARIO);
  fixture->window = quo_application_new_window (application);
  fixture->document = quo_window_document (fixture->window);
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  quo_document_wait (fixture->document);
  gtk_window_present (GTK_WINDOW (fixture->window));
  idle_set_skips_jobs (FALSE);
  wait_for_size (fixture);
  show_views (fixture->window, "network", "sequence");
}

static inline void
tear_down (Fixture *fixture, gconstpointer data)
{
  g_object_add_weak_pointer (G_OBJECT (fixture->document),
                             (gpointer *) &fixture->document);
  gtk_window_destroy (GTK_WINDOW (fixture->window));
  /* A thread may hold the document until it has noticed. */
  wait_until (fixture->document == NULL);
  settle ();
  assert_no_widget_is_left ();
  g_object_unref (fixture->file);
  g_free (fixture->folder);
}

static inline void
reset_settings (void)
{
  g_autoptr (GSettings) settings
    = g_settings_new (g_application_get_application_id (G_APPLICATION (application)));
  g_autoptr (GSettingsSchema) schema = NULL;

  g_object_get (settings, "settings-schema", &schema, NULL);

  g_auto (GStrv) keys = g_settings_schema_list_keys (schema);

  for (guint i = 0; keys[i] != NULL; i++)
    g_settings_reset (settings, keys[i]);
  settle ();
}

/* The window shows the start page on a laptop's screen, with the default settings. Files therefore
 * open in their own tabs, and play. The fixture's file is written, but not opened. */
static inline void
set_up_as_user (Fixture *fixture, gconstpointer data)
{
  reset_settings ();
  fixture->folder = g_dir_make_tmp ("quorate-window-XXXXXX", NULL);
  fixture->file = write_file (fixture, "three.quorate.json", SCENARIO);
  fixture->window = quo_application_new_window (application);
  fixture->document = quo_window_document (fixture->window);
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  quo_window_show_start (fixture->window);
  gtk_window_present (GTK_WINDOW (fixture->window));
  idle_set_skips_jobs (FALSE);
  wait_until (gtk_widget_get_mapped (GTK_WIDGET (fixture->window)));
  wait_until_idle (fixture->window);
}

static inline void
set_up_with_sidebar (Fixture *fixture, gconstpointer data)
{
  set_up_as_user (fixture, data);
  g_settings_set_boolean (quo_settings_get_default (), "side-panel-visible", TRUE);
}

static inline void
tear_down_as_user (Fixture *fixture, gconstpointer data)
{
  tear_down (fixture, data);
  g_settings_set_string (quo_settings_get_default (), "motion", "reduced");
}

/* Opens @file, and pauses at the end of its timeline. */
static inline void
open_paused (Fixture *fixture, GFile *file)
{
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  quo_player_pause (quo_window_player (fixture->window));
  quo_document_set_time (fixture->document, quo_document_timeline_end (fixture->document));
  wait_until_idle (fixture->window);
}

static inline void
do_action (Fixture *fixture, const char *name)
{
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window), name,
                                             NULL));
}

static inline void
go_to_page (Fixture *fixture, const char *name)
{
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.page", "s", name));
  settle ();
}

/* The first widget of a type below @root. */
static inline GtkWidget *
find_widget (GtkWidget *root, GType type)
{
  GtkWidget *child = gtk_widget_get_first_child (root);

  if (G_TYPE_CHECK_INSTANCE_TYPE (root, type))
    return root;
  for (; child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_widget (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static inline GtkWidget *
find_labelled (GtkWidget *root, const char *text, gboolean is_whole)
{
  const char *label = NULL;

  if (!gtk_widget_get_visible (root))
    return NULL;
  if (GTK_IS_BUTTON (root))
    label = gtk_button_get_label (GTK_BUTTON (root)) != NULL
              ? gtk_button_get_label (GTK_BUTTON (root))
              : gtk_widget_get_tooltip_text (root);
  if (label != NULL
      && (is_whole ? g_str_equal (label, text) : strstr (label, text) != NULL))
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_labelled (child, text, is_whole);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* A button in sight with this label, or this tooltip where it has none; else one that
 * has @text in it. */
static inline GtkWidget *
find_button (GtkWidget *root, const char *text)
{
  GtkWidget *found = find_labelled (root, text, TRUE);

  return found != NULL ? found : find_labelled (root, text, FALSE);
}

static inline GtkDialog *
find_alert_above (GtkWindow *parent)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (GTK_IS_MESSAGE_DIALOG (l->data) && gtk_widget_get_visible (l->data)
        && gtk_window_get_transient_for (l->data) == parent)
      return l->data;
  return NULL;
}

/* Presses the nth button of the alert above @parent, which may wait for the parent's first frame. */
static inline void
answer_alert (GtkWindow *parent, guint nth)
{
  wait_until (find_alert_above (parent) != NULL);
  gtk_dialog_response (find_alert_above (parent), (int) nth);
}

static inline void
dock_details (Fixture *fixture)
{
  g_settings_set_boolean (quo_settings_get_default (), "side-panel-visible", TRUE);
  wait_until_idle (fixture->window);
}

/* A recording has the panel of an imported file. */
static inline void
open_sentinel_recording (QuoWindow *window)
{
  g_autoptr (GFile) file
    = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", "experiments",
                                 "redis-sentinel.recording.jsonl", NULL);

  g_assert_true (quo_window_open (window, file));
  quo_document_wait_for_verdicts (quo_window_document (window));
}

static inline void
click (GtkWidget *button)
{
  g_assert_nonnull (button);
  g_assert_true (gtk_widget_is_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
  settle ();
}

/* Whether a visible label below @root contains @text. */
static inline gboolean
shows (gpointer root, const char *text)
{
  if (!gtk_widget_get_visible (root))
    return FALSE;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows (child, text))
      return TRUE;

  return GTK_IS_LABEL (root) && strstr (gtk_label_get_text (root), text) != NULL;
}

/* The bar sets one sentence apart, so each sentence of @text is looked for alone. */
static inline gboolean
shows_sentences (gpointer root, const char *text)
{
  g_auto (GStrv) sentences = g_regex_split_simple ("(?<=\\.) ", text, 0, 0);

  for (guint i = 0; sentences[i] != NULL; i++)
    if (!shows (root, sentences[i]))
      return FALSE;
  return TRUE;
}

/* Like shows (), but it also looks into closed popovers and sections. */
static inline gboolean
shows_anywhere (gpointer root, const char *text)
{
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows_anywhere (child, text))
      return TRUE;
  return GTK_IS_LABEL (root) && strstr (gtk_label_get_text (root), text) != NULL;
}

static inline void
press_button (GtkWidget *panel, const char *part)
{
  GtkWidget *button = find_button (panel, part);

  g_assert_nonnull (button);
  g_assert_true (gtk_widget_get_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
}

/* Whether the popover of the menu button @label contains @text. */
static inline gboolean
popover_shows (Fixture *fixture, const char *label, const char *text, GtkWidget *root)
{
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_get_mapped (child) && popover_shows (fixture, label, text, child))
      return TRUE;
  if (!GTK_IS_MENU_BUTTON (root) || !shows (root, label))
    return FALSE;
  gtk_menu_button_popup (GTK_MENU_BUTTON (root));
  wait_until_idle (fixture->window);

  gboolean is_shown = shows (root, text);

  gtk_menu_button_popdown (GTK_MENU_BUTTON (root));
  wait_until_idle (fixture->window);
  return is_shown;
}

/* Unfolds the first section or fact below @root whose heading contains @title. */
static inline gboolean
unfold_heading (gpointer root, const char *title)
{
  if (GTK_IS_TOGGLE_BUTTON (root) && shows (root, title))
    {
      gtk_toggle_button_set_active (root, TRUE);
      return TRUE;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_get_mapped (child) && unfold_heading (child, title))
      return TRUE;
  return FALSE;
}

/* Opens the answer, and unfolds @title unless that is NULL. Returns the answer's panel. */
static inline GtkWidget *
open_answer (Fixture *fixture, const char *title)
{
  go_to_page (fixture, "results");

  GtkWidget *panel
    = quo_sidebar_panel (quo_run_page_sidebar (quo_window_page (fixture->window)), QUO_SIDEBAR_ANSWER);

  g_assert_true (title == NULL || unfold_heading (panel, title));
  return panel;
}

static inline gboolean
was_checked (Fixture *fixture, const char *text)
{
  GtkWidget *details = open_answer (fixture, "Consistency");

  g_assert_true (unfold_heading (details, "What Was Checked"));
  return shows (find_widget (details, GTK_TYPE_GRID), text);
}

typedef struct
{
  const char *claim;
  void (*test) (Fixture *fixture, gconstpointer data);
  guint flags;
} Claim;

/* Leaves a slow claim out of the default sample. */
#define FULL_ONLY (1U << 0)
/* Gives a claim the window of set_up_as_user (). Every new claim has this flag. */
#define AS_USER (1U << 1)
/* The same window, for a user who has opened the sidebar before. */
#define WITH_SIDEBAR (AS_USER | 1U << 2)

/* Test programs run in parallel, and must not see each other's recent files and journals. */
static inline void
use_private_home (void)
{
  static char *home;

  if (home != NULL)
    return;
  home = g_dir_make_tmp ("quorate-home-XXXXXX", NULL);
  g_setenv ("XDG_DATA_HOME", home, TRUE);
  g_setenv ("XDG_STATE_HOME", home, TRUE);
  /* GLib reads each variable only once. */
  g_assert_cmpstr (g_get_user_data_dir (), ==, home);
  g_assert_cmpstr (g_get_user_state_dir (), ==, home);
}

/* Without a display there is nothing to test, and the suite is told so. */
static inline int
run_claims (int argc, char **argv, const char *folder, const Claim *claims,
            guint n_claims)
{
  int status = 0;

  if (!g_test_initialized ())
    g_test_init (&argc, &argv, NULL);
  use_private_home ();
  if (!gtk_init_check ())
    {
      g_print ("1..0 # SKIP there is no display\n");
      return 0;
    }
  watch_widgets ();
  application = quo_application_new (FALSE);
  g_assert_true (
    g_application_register (G_APPLICATION (application), NULL, NULL));
  g_settings_set_string (quo_settings_get_default (), "motion", "reduced");
  for (guint i = 0; i < n_claims; i++)
    {
      g_autofree char *path = g_strconcat (folder, claims[i].claim, NULL);

      if ((claims[i].flags & FULL_ONLY) && !sample_is_full ())
        continue;
      if (claims[i].flags & AS_USER)
        g_test_add (path, Fixture, NULL,
                    (claims[i].flags & WITH_SIDEBAR) == WITH_SIDEBAR ? set_up_with_sidebar
                                                                     : set_up_as_user,
                    claims[i].test, tear_down_as_user);
      else
        g_test_add (path, Fixture, NULL, set_up, claims[i].test, tear_down);
    }
  status = g_test_run ();
  g_object_unref (application);
  return status;
}
