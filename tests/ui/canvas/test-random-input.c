/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* After random pointer and key events in any view, the scenario is valid, and undoing everything
 * restores it. Each scenario has a fixed sequence of random numbers. */

#include "common/document.h"
#include "fixture.h"

#include "common/generated.h"
#include "diagram/pages/registry.h"

#define N_EVENTS sample_size (40, 100)

static guint n_edits;

static guint
pick (GRand *rand, guint n)
{
  return (guint) g_rand_int_range (rand, 0, (gint32) n);
}

/* Most points are on a mark or a handle. Some are outside the view. */
static void
glide_somewhere (QuoCanvas *canvas, GRand *rand)
{
  g_autoptr (QuoScene) handles = quo_canvas_gesture_scene (canvas);
  QuoScene *scene = pick (rand, 3) == 0 ? handles : quo_canvas_scene (canvas);
  const QuoViewport *viewport = &quo_canvas_view (canvas)->viewport;
  QuoBox box = { -20, -20, (float) viewport->width + 40, (float) viewport->height + 40 };

  if (quo_scene_get_n_items (scene) > 0 && pick (rand, 4) > 0)
    box = quo_scene_get_bounds (scene, pick (rand, quo_scene_get_n_items (scene)));

  double x = box.x + g_rand_double (rand) * box.width;

  hands_glide (canvas, x, box.y + g_rand_double (rand) * box.height);
}

static void
press_some_key (QuoCanvas *canvas, GRand *rand)
{
  static const char *const keys[] = {
    "Down",
    "Down",
    "Up",
    "Left",
    "Right",
    "Return",
    "Return",
    "Escape",
    "Tab",
    "shift+Tab",
    "Delete",
    "Menu",
    "F2",
    "ctrl+Up",
    "ctrl+Down",
    "ctrl+Left",
    "ctrl+shift+Right",
    "shift+Down",
    "ctrl+[",
    "ctrl+]",
    "shift+a",
    "shift+n",
    "shift+s",
    "a",
    "c",
    "f",
    "h",
    "i",
    "l",
    "q",
    "r",
    "s",
    "v",
    "w",
    "x",
    "z",
    "2",
  };

  hands_press (canvas, keys[pick (rand, G_N_ELEMENTS (keys))]);
}

static void
choose_some_item (Fixture *fixture, GMenuModel *menu, GRand *rand)
{
  if (g_menu_model_get_n_items (menu) == 0)
    return;

  int nth = (int) pick (rand, (guint) g_menu_model_get_n_items (menu));
  g_autoptr (GMenuLinkIter) links = g_menu_model_iterate_item_links (menu, nth);
  g_autoptr (GVariant) target = g_menu_model_get_item_attribute_value (menu, nth, "target", NULL);
  g_autoptr (GMenuModel) inner = NULL;
  g_autofree char *action = NULL;

  if (g_menu_link_iter_get_next (links, NULL, &inner))
    choose_some_item (fixture, inner, rand);
  else if (g_menu_model_get_item_attribute (menu, nth, "action", "s", &action))
    fixture_activate (fixture, action, target);
}

/* A menu or a prompt takes all input until it closes. */
static void
use_popups (Fixture *fixture, GRand *rand)
{
  static const char *const texts[] = { "", "2", "A", " x = 1 ", "\"<é>\"" };
  g_autoptr (GMenuModel) menu = g_steal_pointer (&fixture->menu);

  if (menu != NULL)
    {
      fixture_close_menu (fixture);
      choose_some_item (fixture, menu, rand);
    }
  if (fixture->prompt != NULL)
    {
      const char *answers[] = { texts[pick (rand, G_N_ELEMENTS (texts))], "x = 2" };
      gboolean removes = fixture->prompt->can_remove && pick (rand, 3) == 0;
      g_autoptr (GError) error = NULL;
      gboolean is_taken
        = fixture->prompt->answer (fixture->prompt, removes ? NULL : answers, &error);

      g_assert_cmpint (is_taken, ==, error == NULL);
    }
  fixture_close_menu (fixture);
}

static void
send_some_event (Fixture *fixture, GRand *rand)
{
  static const int buttons[] = { BUTTON_PRIMARY, BUTTON_PRIMARY,   BUTTON_PRIMARY,
                                 BUTTON_MIDDLE,  BUTTON_SECONDARY, BUTTON_SECONDARY };
  QuoCanvas *canvas = fixture->canvas;
  guint kind = pick (rand, 20);
  QuoTooltip tip;

  if (kind < 9)
    {
      if (!fixture->is_down || kind < 6)
        glide_somewhere (canvas, rand);
      if (fixture->is_down)
        hands_button_up (canvas, 1 + (int) pick (rand, 2));
      else
        hands_button_down (canvas, buttons[pick (rand, G_N_ELEMENTS (buttons))]);
    }
  else if (kind < 12)
    glide_somewhere (canvas, rand);
  else if (kind < 17)
    press_some_key (canvas, rand);
  else if (kind == 17)
    quo_canvas_set_modifiers (canvas, fixture->modifiers ^= QUO_MODIFIER_SHIFT);
  else if (kind == 18)
    quo_canvas_zoom_at (canvas, g_rand_double_range (rand, 0.5, 2), fixture->pointer.x,
                        fixture->pointer.y);
  else
    (pick (rand, 2) == 0 ? quo_canvas_leave : quo_canvas_cancel_drag) (canvas);
  use_popups (fixture, rand);
  /* Otherwise the next event would depend on the speed of the threads. */
  hands_rest (canvas);
  g_assert_true (
    isfinite (quo_canvas_view (canvas)->viewport.x + quo_canvas_view (canvas)->viewport.y));
  if (quo_canvas_tooltip (canvas, fixture->pointer, FALSE, &tip))
    g_free (tip.text);
}

static void
check_and_undo (Fixture *fixture)
{
  g_autofree char *text = quo_scenario_to_json (quo_document_scenario (fixture->document));
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) read = quo_scenario_new_from_data ("edited", text, strlen (text), &error);

  g_assert_no_error (error);
  g_assert_nonnull (read);
  g_assert_false (quo_document_is_previewing (fixture->document));
  g_assert_nonnull (quo_document_run (fixture->document));
  for (; quo_document_undo_name (fixture->document) != NULL; n_edits++)
    quo_document_undo (fixture->document);
  hands_rest (fixture->canvas);
  starter_check_unchanged (fixture);
}

static void
use_every_view (Fixture *fixture, const char *name)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (g_str_hash (name));

  for (const QuoDiagramClass *const *klass = quo_diagram_classes (); *klass != NULL; klass++)
    {
      if (!(*klass)->is_offered (quo_document_run (fixture->document)))
        continue;
      g_test_message ("view %s", (*klass)->id);
      quo_canvas_set_fault_input (starter_view (fixture, (*klass)->id), pick (rand, 4) == 0);
      quo_document_set_time (fixture->document,
                             (QuoTime) (g_rand_double (rand)
                                        * (double) quo_document_end (fixture->document)));
      fixture->animates = pick (rand, 2) == 0;
      for (guint i = 0; i < N_EVENTS; i++)
        send_some_event (fixture, rand);
      hands_release (fixture->canvas);
      use_popups (fixture, rand);
      quo_canvas_lose_focus (fixture->canvas);
      hands_rest (fixture->canvas);
      check_and_undo (fixture);
    }
}

static void
starters_stay_valid (Fixture *fixture, gconstpointer data)
{
  n_edits = 0;
  starters_each (fixture, 3, NULL, use_every_view);
  g_test_message ("%u edits", n_edits);
  g_assert_cmpuint (n_edits, >, 0);
}

static void
generated_scenario_stays_valid (guint seed, const char *scenario)
{
  g_autofree char *name = g_strdup_printf ("seed-%u", seed);
  Fixture fixture;

  set_up (&fixture, NULL);
  starter_open_text (&fixture, name, scenario);
  use_every_view (&fixture, name);
  tear_down (&fixture, NULL);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add ("/ui/canvas/random-input/starters-stay-valid", Fixture, NULL, set_up,
              starters_stay_valid, tear_down);
  generated_add_cases ("/ui/canvas/random-input/generated-scenarios-stay-valid", 4, 21,
                       generated_scenario_stays_valid);
  return g_test_run ();
}
