/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The list of shortcuts agrees with the keys that GTK has been given. */

#include "fixture.h"

/* Adds the accelerators that the list shows below @widget, in GTK's spelling. */
static void
collect_listed (GtkWidget *widget, GHashTable *listed)
{
  g_autofree char *text = NULL;
  GdkModifierType modifiers = 0;
  guint keyval = 0;

  if (GTK_IS_SHORTCUTS_SHORTCUT (widget))
    g_object_get (widget, "accelerator", &text, NULL);
  /* A range, such as “<Alt>1...3”, differs in its last character. */
  if (text != NULL && g_regex_match_simple ("\\d\\.\\.\\.\\d$", text, 0, 0))
    {
      char *digit = strstr (text, "...") - 1, last = digit[4];

      for (digit[1] = '\0'; *digit <= last; ++*digit)
        g_hash_table_add (listed, g_strdup (text));
    }
  else if (text != NULL && strpbrk (text, ". ") == NULL)
    {
      g_assert_true (gtk_accelerator_parse (text, &keyval, &modifiers));
      g_hash_table_add (listed, gtk_accelerator_name (keyval, modifiers));
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    collect_listed (child, listed);
}

static void
assert_exists (Fixture *fixture, const char *detailed_name)
{
  GActionGroup *group = g_str_has_prefix (detailed_name, "app.") ? G_ACTION_GROUP (application)
                                                                 : G_ACTION_GROUP (fixture->window);
  g_autoptr (GVariant) target = NULL;
  g_autofree char *name = NULL;

  g_assert_true (g_action_parse_detailed_name (detailed_name + 4, &name, &target, NULL));
  g_assert_true (g_action_group_has_action (group, name));
  g_assert_cmpint (g_action_group_get_action_parameter_type (group, name) != NULL, ==,
                   target != NULL);
}

/* The list shows the keys for zooming without Control, and names Shift in the title of Find Next. */
static gboolean
is_listed (GHashTable *listed, const char *action, const char *key)
{
  g_autoptr (GString) shown = g_string_new (key);

  if (g_str_has_prefix (action, "win.zoom") || g_str_equal (action, "win.fit"))
    g_string_replace (shown, "<Control>", "", 1);
  if (g_str_equal (action, "win.find-previous"))
    g_string_replace (shown, "<Shift>", "", 1);
  return g_hash_table_contains (listed, shown->str);
}

static void
every_accelerator_is_listed_and_has_one_action (Fixture *fixture, gconstpointer data)
{
  GtkApplicationWindow *window = GTK_APPLICATION_WINDOW (fixture->window);
  GtkApplication *app = GTK_APPLICATION (application);
  g_auto (GStrv) actions = gtk_application_list_action_descriptions (app);
  g_autoptr (GHashTable) listed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  do_action (fixture, "win.show-help-overlay");
  collect_listed (GTK_WIDGET (gtk_application_window_get_help_overlay (window)), listed);
  g_assert_cmpuint (g_strv_length (actions), >=, 29);
  for (char **action = actions; *action != NULL; action++)
    {
      g_auto (GStrv) keys = gtk_application_get_accels_for_action (app, *action);

      g_test_message ("%s: %s", *action, keys[0]);
      assert_exists (fixture, *action);
      g_assert_true (is_listed (listed, *action, keys[0]));
      for (char **key = keys; *key != NULL; key++)
        {
          g_auto (GStrv) bound = gtk_application_get_actions_for_accel (app, *key);

          g_assert_cmpuint (g_strv_length (bound), ==, 1);
        }
    }
  gtk_window_close (GTK_WINDOW (gtk_application_window_get_help_overlay (window)));
}

static void
the_list_is_made_once_and_on_demand (Fixture *fixture, gconstpointer data)
{
  GtkApplicationWindow *window = GTK_APPLICATION_WINDOW (fixture->window);
  GtkShortcutsWindow *first = NULL;

  g_assert_null (gtk_application_window_get_help_overlay (window));
  for (guint i = 0; i < 2; i++)
    {
      do_action (fixture, "win.show-help-overlay");

      GtkShortcutsWindow *list = gtk_application_window_get_help_overlay (window);

      first = first != NULL ? first : list;
      g_assert_true (list == first && gtk_widget_get_visible (GTK_WIDGET (list)));
      g_assert_true (gtk_window_get_transient_for (GTK_WINDOW (list)) == GTK_WINDOW (window));
      g_assert_true (shows_anywhere (list, "Play or pause"));
      g_assert_true (shows_anywhere (list, "Answer a lesson's question"));
      gtk_window_close (GTK_WINDOW (list));
      g_assert_false (gtk_widget_get_visible (GTK_WIDGET (list)));
    }
}

static void
append_groups (GtkWidget *widget, GString *titles)
{
  g_autofree char *title = NULL;

  if (GTK_IS_SHORTCUTS_GROUP (widget))
    {
      g_object_get (widget, "title", &title, NULL);
      g_string_append_printf (titles, "%s; ", title);
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    append_groups (child, titles);
}

static void
groups_keep_their_order (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) titles = g_string_new (NULL);

  do_action (fixture, "win.show-help-overlay");

  GtkShortcutsWindow *list
    = gtk_application_window_get_help_overlay (GTK_APPLICATION_WINDOW (fixture->window));

  append_groups (GTK_WIDGET (list), titles);
  g_assert_cmpstr (titles->str, ==,
                   "Gestures; Time; Narration; View; Window; Diagram; Scenario; Files; "
                   "Editing on the diagram; Faults; Figure; Timeline markers; General; ");
  gtk_window_close (GTK_WINDOW (list));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-accelerator-is-listed-and-has-one-action",
      every_accelerator_is_listed_and_has_one_action },
    { "groups-keep-their-order", groups_keep_their_order },
    { "the-list-is-made-once-and-on-demand", the_list_is_made_once_and_on_demand },
  };

  return run_claims (argc, argv, "/ui/window/shortcuts/", claims, G_N_ELEMENTS (claims));
}
