/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The shortcuts of macOS, where GDK reports Command as Meta. */

#include "widget/common/primary-key.h"

#include "fixture.h"

static void
assert_action (const char *accelerator, const char *action)
{
  g_auto (GStrv) actions
    = gtk_application_get_actions_for_accel (GTK_APPLICATION (application), accelerator);

  g_assert_cmpstr (actions[0], ==, action);
}

static void
accelerators_use_command (Fixture *fixture, gconstpointer data)
{
  GtkApplication *app = GTK_APPLICATION (application);
  g_auto (GStrv) actions = gtk_application_list_action_descriptions (app);

  for (guint i = 0; actions[i] != NULL; i++)
    {
      g_auto (GStrv) keys = gtk_application_get_accels_for_action (app, actions[i]);

      for (guint k = 0; keys[k] != NULL; k++)
        {
          g_assert_null (strstr (keys[k], "<Control>"));
          assert_action (keys[k], actions[i]);
        }
    }
  assert_action ("<Meta>s", "win.save");
  assert_action ("<Shift><Meta>z", "win.redo");
  assert_action ("<Meta>3", "win.page::results");
  assert_action ("<Shift><Meta>h", "win.guide");
  assert_action ("<Meta>h", NULL);
  assert_action ("<Meta>m", NULL);
}

static guint
count_labels (GtkWidget *widget, const char *text)
{
  guint n = GTK_IS_LABEL (widget) && g_str_equal (gtk_label_get_text (GTK_LABEL (widget)), text);

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += count_labels (child, text);
  return n;
}

static void
the_list_names_command (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.show-help-overlay");

  GtkWidget *overlay = GTK_WIDGET (
    gtk_application_window_get_help_overlay (GTK_APPLICATION_WINDOW (fixture->window)));

  wait_until (gtk_widget_get_width (overlay) > 0);
  g_assert_cmpuint (count_labels (overlay, "Meta"), >, 0);
  g_assert_cmpuint (count_labels (overlay, "Ctrl"), ==, 0);
  gtk_window_close (GTK_WINDOW (overlay));
}

static void
tooltips_name_command (Fixture *fixture, gconstpointer data)
{
  GtkWidget *button = find_button (GTK_WIDGET (fixture->window), "Present");

  gtk_widget_set_tooltip_text (button, "Undo “write Ctrl+C” (Ctrl+Z)");
  g_assert_cmpstr (gtk_widget_get_tooltip_text (button), ==, "Undo “write Ctrl+C” (Cmd+Z)");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "accelerators-use-command", accelerators_use_command },
    { "the-list-names-command", the_list_names_command },
    { "tooltips-name-command", tooltips_name_command },
  };

  quo_primary_use_command ();
  return run_claims (argc, argv, "/ui/window/command-key/", claims, G_N_ELEMENTS (claims));
}
