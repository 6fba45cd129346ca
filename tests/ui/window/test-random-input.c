/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Random pointer motion, clicks and keys on every page. A crash, a critical or a warning fails the
 * test. The seeds are fixed; QUORATE_INPUT_SEED=N chooses another first one. */

#include "common/sample.h"
#include "diagram/pages/registry.h"
#include "document/preview.h"

#include "starters.h"

/* These end the test's window, or reach files, programs or servers outside it. */
static const char *const avoided_actions[] = {
  "app.about", "app.new-window", "app.quit",  "win.close", "win.export*",
  "win.help",  "win.open",       "win.save*", "win.try*",  "window.*",
};

/* In a menu, a letter could be the mnemonic of an avoided action. */
static const char *const menu_keys[] = { "Escape", "Escape", "Down", "Up", "Tab", "Return" };
static const char *const keys[] = {
  "Escape", "Tab",   "Tab",    "shift+Tab", "Return",    "space",  "Down",        "Up",
  "Left",   "Right", "Home",   "End",       "Page_Down", "plus",   "shift+Right", "minus",
  "0",      "7",     "n",      "p",         "v",         "o",      "Delete",      "BackSpace",
  "Menu",   "F2",    "F3",     "F4",        "F6",        "F9",     "F11",         "alt+1",
  "alt+2",  "alt+3", "ctrl+z", "ctrl+y",    "ctrl+f",    "ctrl+k",
};

static gboolean
is_avoided_action (const char *name)
{
  for (guint i = 0; name != NULL && i < G_N_ELEMENTS (avoided_actions); i++)
    if (g_pattern_match_simple (avoided_actions[i], name))
      return TRUE;
  return FALSE;
}

static gboolean
is_avoided (GtkWidget *widget)
{
  gboolean is_button = FALSE;

  for (; widget != NULL && !GTK_IS_NATIVE (widget); widget = gtk_widget_get_parent (widget))
    {
      is_button |= GTK_IS_ACTIONABLE (widget);
      /* A title bar needs a window manager. */
      if ((GTK_IS_WINDOW_HANDLE (widget) && !is_button) || GTK_IS_LINK_BUTTON (widget)
          || (GTK_IS_LABEL (widget)
              && strstr (gtk_label_get_label (GTK_LABEL (widget)), "<a ") != NULL)
          || (GTK_IS_ACTIONABLE (widget)
              && is_avoided_action (gtk_actionable_get_action_name (GTK_ACTIONABLE (widget)))))
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_popover (GtkWidget *widget)
{
  return GTK_IS_POPOVER (widget) && gtk_popover_get_autohide (GTK_POPOVER (widget));
}

/* Returns the dialog or popover that takes the input, or else @window. */
static GtkWidget *
find_front (GtkWidget *window)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();
  g_autoptr (GPtrArray) popovers = g_ptr_array_new_with_free_func (g_object_unref);

  for (GList *l = windows; l != NULL; l = l->next)
    if (gtk_widget_get_mapped (l->data)
        && gtk_window_get_transient_for (l->data) == GTK_WINDOW (window))
      {
        if (!GTK_IS_FILE_CHOOSER (l->data))
          return find_front (l->data);
        gtk_dialog_response (l->data, GTK_RESPONSE_CANCEL);
        return window;
      }
  collect_widgets (window, is_popover, popovers);
  return popovers->len > 0 ? popovers->pdata[popovers->len - 1] : window;
}

/* Chooses a point on @front: anywhere, which favours the views, or on one of its widgets. */
static graphene_point_t
choose_point (GRand *random, GtkWidget *front)
{
  g_autoptr (GPtrArray) leaves = g_ptr_array_new_with_free_func (g_object_unref);
  graphene_rect_t all = GRAPHENE_RECT_INIT (0, 0, (float) gtk_widget_get_width (front),
                                            (float) gtk_widget_get_height (front));
  graphene_rect_t box;

  collect_widgets (front, is_leaf, leaves);
  if (g_rand_boolean (random) || leaves->len == 0
      || !gtk_widget_compute_bounds (leaves->pdata[g_rand_int (random) % leaves->len], front, &box)
      || !graphene_rect_intersection (&box, &all, &box))
    box = all;
  return GRAPHENE_POINT_INIT ((float) (int) (box.origin.x
                                             + g_rand_double (random) * box.size.width),
                              (float) (int) (box.origin.y
                                             + g_rand_double (random) * box.size.height));
}

/* Returns FALSE if the widget has gone meanwhile. */
static gboolean
glide (GtkWidget *front, graphene_point_t from, graphene_point_t to)
{
  for (int step = 0; step <= 3 && gtk_widget_get_mapped (front); step++)
    hands_glide (front, from.x + (to.x - from.x) * (float) step / 3,
                 from.y + (to.y - from.y) * (float) step / 3);
  return gtk_widget_get_mapped (front);
}

static void
use_pointer (Fixture *fixture, GRand *random, GtkWidget *front)
{
  static const char *const commands[] = {
    NULL,      "click 1", "click 1", "click 1",     "click --repeat 2 --delay 20 1",
    "click 3", "click 4", "click 5", "mousedown 1", "keydown shift click 1 keyup shift",
  };
  const char *command = commands[g_rand_int (random) % G_N_ELEMENTS (commands)];
  graphene_point_t at = choose_point (random, front);

  if (!glide (front, GRAPHENE_POINT_INIT (at.x, at.y - 24), at) || command == NULL)
    return;

  GtkWidget *picked = gtk_widget_pick (front, at.x, at.y, GTK_PICK_DEFAULT);

  if (picked == NULL || is_avoided (picked))
    return;
  /* Other gestures could open a menu and choose from it unseen, or open the window's own menu. */
  if (GTK_IS_POPOVER (front) || gtk_widget_get_ancestor (picked, GTK_TYPE_HEADER_BAR) != NULL
      || gtk_widget_get_ancestor (picked, GTK_TYPE_MENU_BUTTON) != NULL)
    command = "click 1";

  gboolean is_drag = g_str_has_prefix (command, "mousedown");

  g_test_message ("%s at %.0f, %.0f on a %s", command, at.x, at.y, G_OBJECT_TYPE_NAME (picked));
  hands_send (fixture->window, command);
  if (!is_drag)
    return;
  if (gtk_widget_get_mapped (front))
    glide (front, at, choose_point (random, front));
  hands_release (fixture->window);
}

static void
use_keyboard (Fixture *fixture, GRand *random, GtkWidget *front)
{
  GtkRoot *root = gtk_widget_get_root (front);
  guint32 choice = g_rand_int (random);
  const char *key = GTK_IS_POPOVER (front) ? menu_keys[choice % G_N_ELEMENTS (menu_keys)]
                                           : keys[choice % G_N_ELEMENTS (keys)];
  g_autofree char *command = g_strconcat ("key ", key, NULL);

  if (!GTK_IS_POPOVER (front) && !gtk_window_is_active (GTK_WINDOW (root)))
    hands_focus (root);
  if (is_avoided (gtk_root_get_focus (root))
      && (g_str_equal (key, "Return") || g_str_equal (key, "space")))
    return;
  g_test_message ("%s", command);
  hands_send (fixture->window, command);
}

/* Opening a file may open another window, which would cover the first. */
static void
close_other_windows (Fixture *fixture)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (l->data != fixture->window && QUO_IS_WINDOW (l->data))
      {
        gtk_window_destroy (l->data);
        return;
      }
}

/* A click outside closes a popover before it can close the window. Otherwise, in GTK 4.8, the list
 * of a drop-down outlives its surface, which a pending tooltip then asks for. */
static void
close_popovers (Fixture *fixture)
{
  for (GtkWidget *front = find_front (GTK_WIDGET (fixture->window)); GTK_IS_POPOVER (front);
       front = find_front (GTK_WIDGET (fixture->window)))
    {
      gtk_popover_popdown (GTK_POPOVER (front));
      hands_rest (fixture->window);
    }
}

static void
play (Fixture *fixture, guint32 seed)
{
  static const int sizes[][2] = { { 1366, 768 }, { 1024, 600 }, { 683, 768 } };
  const Page *page = &pages[seed % G_N_ELEMENTS (pages)];
  const int *size = sizes[(seed + seed / G_N_ELEMENTS (pages)) % G_N_ELEMENTS (sizes)];
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);

  g_test_message ("%s, seed %u", page->name, seed);
  idle_set_skips_jobs (TRUE);
  resize_window (fixture, size[0], size[1]);
  show_page (fixture, page);
  for (guint i = 0; i < sample_size (6, 12); i++)
    {
      g_autoptr (GtkWidget) front = g_object_ref (find_front (GTK_WIDGET (fixture->window)));

      if (g_rand_int_range (random, 0, 3) == 0)
        use_keyboard (fixture, random, front);
      else
        use_pointer (fixture, random, front);
      close_other_windows (fixture);
    }
}

static void
every_page_survives_random_input (Fixture *fixture, gconstpointer data)
{
  const char *first = g_getenv ("QUORATE_INPUT_SEED");
  guint32 seed = first != NULL ? (guint32) g_ascii_strtoull (first, NULL, 10) : 0;

  for (guint i = 0; i < G_N_ELEMENTS (pages) * sample_size (1, 2); i++)
    {
      play (fixture, seed + i);
      close_popovers (fixture);
      tear_down (fixture, NULL);
      set_up (fixture, NULL);
    }
}

/* Returns the end of an arrow, or the centre of another thing that is drawn. */
static graphene_point_t
choose_thing (GRand *random, QuoDiagramView *view)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));

  for (guint i = 0; i < 100; i++)
    {
      guint item = g_rand_int (random) % quo_scene_get_n_items (scene);
      QuoBox box = quo_scene_get_bounds (scene, item);
      QuoPoint tail, at = { box.x + box.width / 2, box.y + box.height / 2 };

      quo_scene_get_ends (scene, item, &tail, &at);
      if (quo_scene_get_id (scene, item) != 0
          && gtk_widget_contains (GTK_WIDGET (view), at.x, at.y))
        return GRAPHENE_POINT_INIT (at.x, at.y);
    }
  return choose_point (random, GTK_WIDGET (view));
}

static void
drag_at_random (Fixture *fixture, const char *name)
{
  static const char *const views[] = { "sequence", "space-time", "network", "figure" };
  static const char *const endings[] = {
    "mouseup 1",
    "mouseup 1",
    "key Escape mouseup 1",
    "key ctrl+z mouseup 1",
    "click 5 mouseup 1",
    "key space Delete mouseup 1",
    "mouseup 1 key ctrl+z",
  };
  const char *seed = g_getenv ("QUORATE_INPUT_SEED");
  g_autoptr (GRand) random
    = g_rand_new_with_seed (g_str_hash (name) + (seed != NULL ? g_str_hash (seed) : 0));

  hands_focus (fixture->window);
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      const char *id = views[i];

      if (!quo_diagram_class_find (id)->is_offered (quo_document_run (fixture->document)))
        continue;

      QuoDiagramView *view = starter_view (fixture, id);
      graphene_point_t from = choose_thing (random, view);

      hands_glide (view, from.x, from.y);
      hands_send (view, "mousedown 1");
      glide (GTK_WIDGET (view), from, choose_point (random, GTK_WIDGET (view)));
      hands_send (view, endings[g_rand_int (random) % G_N_ELEMENTS (endings)]);
      close_popovers (fixture);
      g_assert_false (quo_document_is_previewing (fixture->document));
      wait_until (quo_canvas_view (quo_diagram_view_canvas (view))->interaction.frozen == NULL);
    }
  g_free (starter_save (fixture));
  starter_check_digest (fixture);
}

static void
starters_survive_random_drags (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 11, NULL, drag_at_random);
}

/* Visits the scenario, a participant, an action, an event and the answer. */
static void
use_sidebar_at_random (Fixture *fixture, const char *name)
{
  const char *seed = g_getenv ("QUORATE_INPUT_SEED");
  g_autoptr (GRand) random
    = g_rand_new_with_seed (g_str_hash (name) + (seed != NULL ? g_str_hash (seed) : 0));
  GtkWidget *window = GTK_WIDGET (fixture->window);
  GtkWidget *sidebar = GTK_WIDGET (quo_run_page_sidebar (fixture->window->page));
  static const QuoThing kinds[]
    = { QUO_THING_NONE, QUO_THING_PARTICIPANT, QUO_THING_ACTION, QUO_THING_EVENT };

  hands_focus (window);
  for (guint i = 0; i <= G_N_ELEMENTS (kinds); i++)
    {
      guint event = g_rand_int (random) % quo_trace_length (starter_trace (fixture));

      go_to_page (fixture, i < G_N_ELEMENTS (kinds) ? "cluster" : "results");
      if (i < G_N_ELEMENTS (kinds))
        quo_document_select (fixture->document,
                             quo_thing_id (kinds[i], kinds[i] == QUO_THING_EVENT ? event : 0));
      hands_rest (window);
      for (guint k = 0; k < 5 && gtk_widget_get_mapped (sidebar); k++)
        {
          g_autoptr (GtkWidget) front = g_object_ref (find_front (window));

          if (g_rand_int_range (random, 0, 3) == 0)
            use_keyboard (fixture, random, front);
          else
            use_pointer (fixture, random, front == window ? sidebar : front);
        }
      close_popovers (fixture);
      quo_window_show_page (fixture->window);
    }
}

static void
the_sidebar_survives_random_input (Fixture *fixture, gconstpointer data)
{
  static const char *const names[] = { "quorum-store", "raft", "two-phase-commit", "gossip" };

  for (guint i = 0; i < sample_size (1, G_N_ELEMENTS (names)); i++)
    {
      starter_open (fixture, names[i]);
      use_sidebar_at_random (fixture, names[i]);
      tear_down (fixture, NULL);
      set_up (fixture, NULL);
    }
}

/* GTK warns if a widget is measured or allocated below the minimum that it reports. */
static void
every_page_survives_any_size (Fixture *fixture, gconstpointer data)
{
  static const int sizes[][2] = { { 1, 1 }, { 1900, 1 }, { 900, 1 }, { 1, 1000 }, { 830, 500 } };

  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      show_page (fixture, &pages[i]);
      for (guint k = 0; k < G_N_ELEMENTS (sizes); k += sample_size (4, 1))
        {
          g_test_message ("%s at %d x %d", pages[i].name, sizes[k][0], sizes[k][1]);
          resize_window (fixture, sizes[k][0], sizes[k][1]);
          hands_rest (fixture->window);
        }
      g_assert_cmpint (gtk_widget_get_width (GTK_WIDGET (fixture->window)), <=, 1366);
      g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (fixture->window)), <=, 768);
    }
}

static gboolean
is_card_grid (GtkWidget *widget)
{
  return gtk_widget_get_mapped (widget) && gtk_widget_has_css_class (widget, "cards");
}

static void
every_category_opens_without_a_warning (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GPtrArray) grids = g_ptr_array_new_with_free_func (g_object_unref);

  resize_window (fixture, 1366, 768);
  show_page (fixture, &pages[0]);
  /* The categories are the rows of the sidebar. */
  for (int y = 142; y < 430; y += 28)
    {
      hands_click_at (fixture->window, GDK_BUTTON_PRIMARY, 200, y);
      hands_rest (fixture->window);
    }
  collect_widgets (GTK_WIDGET (fixture->window), is_card_grid, grids);
  g_assert_cmpuint (grids->len, ==, 1);
}

static void
every_dialog_opens_without_a_warning (Fixture *fixture, gconstpointer data)
{
  static const char *const actions[] = {
    "win.new-from::protocols", "win.ask('{}')",   "win.export::active",
    "win.show-help-overlay",   "app.preferences", "app.about",
  };
  GtkWidget *window = GTK_WIDGET (fixture->window);

  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      g_test_message ("%s", actions[i]);
      show_page (fixture, &(Page){ .action = actions[i] });
      wait_until (find_front (window) != window);

      GtkWidget *dialog = find_front (window);

      hands_rest (dialog);
      if (GTK_IS_POPOVER (dialog))
        gtk_popover_popdown (GTK_POPOVER (dialog));
      else
        gtk_window_close (GTK_WINDOW (dialog));
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-page-survives-random-input", every_page_survives_random_input },
    { "starters-survive-random-drags", starters_survive_random_drags },
    { "the-sidebar-survives-random-input", the_sidebar_survives_random_input },
    { "every-page-survives-any-size", every_page_survives_any_size },
    { "every-category-opens-without-a-warning", every_category_opens_without_a_warning },
    { "every-dialog-opens-without-a-warning", every_dialog_opens_without_a_warning },
  };

  if (!has_xdotool ())
    return 0;
  /* No click can start a database server. */
  g_setenv ("QUORATE_LAB", "/bin/false", TRUE);
  return run_claims (argc, argv, "/ui/window/random-input/", claims, G_N_ELEMENTS (claims));
}
