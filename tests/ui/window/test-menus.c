/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The keys work after every menu, however it closes. */

#include "experiment-steps.h"

static void
open_starter (Fixture *fixture)
{
  open_card (fixture, "Sequence diagram");
  pause_at_end (fixture);
  hands_focus (fixture->window);
}

/* Home and End work only with the focus in the page. Ctrl+F needs it in any visible widget. */
static void
assert_keys_work (Fixture *fixture)
{
  GtkWidget *find_bar = GTK_WIDGET (quo_run_page_find_bar (fixture->window->page));

  pause_at_end (fixture);
  hands_press (fixture->window, "Home");
  g_assert_cmpint (quo_document_time (fixture->document), ==, 0);
  hands_press (fixture->window, "End");
  g_assert_cmpint (quo_document_time (fixture->document), ==, quo_document_end (fixture->document));
  hands_press (fixture->window, "ctrl+f");
  g_assert_true (has_focus_within (fixture, find_bar));
  hands_press (fixture->window, "Escape");
}

/* Returns the menu button on the screen that has @name as its label or its tooltip, or NULL. */
static GtkWidget *
find_menu_button (GtkWidget *root, const char *name)
{
  GtkWidget *found = NULL;

  if (!gtk_widget_get_mapped (root))
    return NULL;
  if (GTK_IS_MENU_BUTTON (root)
      && (g_strcmp0 (gtk_widget_get_tooltip_text (root), name) == 0 || hands_find (root, name)))
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_menu_button (child, name);
  return found;
}

static GtkWidget *
find_open_menu (GtkWidget *root)
{
  GtkWidget *found = GTK_IS_POPOVER_MENU (root) ? root : NULL;

  if (!gtk_widget_get_mapped (root))
    return NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_open_menu (child);
  return found;
}

/* Follows @items in the open menu. "Escape" is pressed instead. */
static void
follow_items (Fixture *fixture, InputDevice device, const char *const *items)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);

  for (guint i = 0; items[i] != NULL; i++)
    {
      GtkWidget *menu = find_open_menu (window);

      g_assert_nonnull (menu);
      if (g_str_equal (items[i], "Escape"))
        hands_send (window, "key Escape");
      else if (device == POINTER)
        click_item (fixture, menu, items[i]);
      else
        {
          press_until (fixture, "Down", is_item_focused (fixture, items[i]));
          hands_send (window, "key Return");
        }
    }
  g_assert_null (find_open_menu (window));
}

static void
click_menu_button (Fixture *fixture, const char *name)
{
  g_test_message ("menu %s", name);
  hands_glide (main_view (fixture), 1, 1);
  hands_click (find_menu_button (GTK_WIDGET (fixture->window), name));
}

static void
keys_work_after_the_menu_of_a_button (Fixture *fixture, gconstpointer data)
{
  static const char *const paths[][4] = {
    { "View Options", "Show Beside", "Network" },
    { "View Options", "Show Beside", "Escape" },
    { "View Options", "Fit" },
    { "Export", "Other Formats", "Copy as Text" },
    { "Export", "Other Formats", "Escape" },
    { "Export", "Copy Image" },
    { "Main Menu", "Open", "Escape" },
    { "Main Menu", "Escape" },
    { "Add an action", "Node", "Escape" },
    { "More", "Figure" },
  };

  open_starter (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      click_menu_button (fixture, paths[i][0]);
      follow_items (fixture, POINTER, &paths[i][1]);
      assert_keys_work (fixture);
    }
}

static void
keys_work_after_a_menu_that_keys_opened (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture);

  GtkWidget *options = find_menu_button (GTK_WIDGET (fixture->window), "View Options");

  press_until (fixture, "shift+Tab", has_focus_within (fixture, options));
  hands_press (fixture->window, "Return");
  follow_items (fixture, KEYBOARD, (const char *[]){ "Show Beside", "Escape", NULL });
  g_assert_true (has_focus_within (fixture, options));
  hands_press (fixture->window, "Return");
  follow_items (fixture, KEYBOARD, (const char *[]){ "Show Beside", "Network", NULL });
  assert_views (fixture, "sequence", "network");
  g_assert_true (has_focus_within (fixture, main_view (fixture)));
  assert_keys_work (fixture);

  hands_press (fixture->window, "F10");
  follow_items (fixture, KEYBOARD, (const char *[]){ "Open", "Escape", NULL });
  assert_keys_work (fixture);
}

static void
keys_work_after_a_context_menu (Fixture *fixture, gconstpointer data)
{
  static const char *const paths[][4] = {
    { "More Actions", "Escape" },
    { "More Actions", "Fire Timer", "Escape" },
    { "More Actions", "Lose Disk" },
  };

  open_starter (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      click_point (fixture, GDK_BUTTON_SECONDARY, locate_on_lane (fixture, "P2", 30 * MS));
      follow_items (fixture, POINTER, paths[i]);
      assert_keys_work (fixture);
    }
}

static void
keys_work_after_the_menu_of_a_panel (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture);
  click_item (fixture, scenario_panel_of (fixture), "Nodes and clients");
  click_item (fixture, scenario_panel_of (fixture), "P2");
  click_menu_button (fixture, "More Actions");
  follow_items (fixture, POINTER, (const char *[]){ "Fire Timer", "Escape", NULL });
  assert_keys_work (fixture);
}

/* A field's own menu must neither take the focus away nor select the text. */
static void
typing_goes_on_after_a_menu (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture);

  GtkWidget *text
    = find_widget (find_form_field (fixture->window, "/options/vote-timeout"), GTK_TYPE_TEXT);

  hands_click (text);
  hands_press (fixture->window, "Home");
  hands_press (fixture->window, "Menu");
  follow_items (fixture, KEYBOARD, (const char *[]){ "Escape", NULL });
  hands_press (fixture->window, "1 Return");
  assert_value (fixture, "/options/vote-timeout", "180 ms");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "keys-work-after-the-menu-of-a-button", keys_work_after_the_menu_of_a_button, WITH_SIDEBAR },
    { "keys-work-after-a-menu-that-keys-opened", keys_work_after_a_menu_that_keys_opened,
      WITH_SIDEBAR },
    { "keys-work-after-a-context-menu", keys_work_after_a_context_menu, AS_USER },
    { "keys-work-after-the-menu-of-a-panel", keys_work_after_the_menu_of_a_panel, WITH_SIDEBAR },
    { "typing-goes-on-after-a-menu", typing_goes_on_after_a_menu, WITH_SIDEBAR },
  };

  return run_journeys (argc, argv, "/ui/window/menus/", claims, G_N_ELEMENTS (claims));
}
