/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The card of a step's rule in Learn and in its presentation. */

#include "window/run/presentation.h"

#include "lesson.h"

#define STALE "West returns Sat for day:"
#define FRESH "West returns Sun for day:"

/* Returns the height on the screen of the picture's @text, or 0 if it is not drawn. */
static double
text_height (Fixture *fixture, const char *text)
{
  double scale = 1;
  QuoScene *scene = quo_lesson_pane_scene (find (fixture, QUO_TYPE_LESSON_PANE), &scale);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_strcmp0 (quo_scene_get_text (scene, i), text) == 0)
      return scale * quo_scene_get_bounds (scene, i).height;
  return 0;
}

static float
top_of_west (Fixture *fixture)
{
  QuoScene *scene = quo_lesson_pane_scene (find (fixture, QUO_TYPE_LESSON_PANE), NULL);
  QuoBox box = { 0 };

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, 1), &box));
  return box.y;
}

/* The answer and the step with the controls show how West answers the read. */
static void
open_with_rules (Fixture *fixture, int width, int height)
{
  g_autoptr (GString) json = g_string_new (LESSON);

  g_string_replace (json, "'because':", "'rule': 'read', 'because':", 1);
  g_string_replace (json, "'controls': true",
                    "'controls': true, 'rule': {'id': 'read', 'node': 'West'}", 1);

  g_autoptr (GFile) file
    = write_file (fixture, "rules.quorate.json", g_strdelimit (json->str, "'", '"'));

  resize_window (fixture, width, height);
  open_file (fixture, file);
}

static void
the_card_appears_with_the_answer_and_moves_nothing (Fixture *fixture, gconstpointer data)
{
  open_with_rules (fixture, 1024, 600);
  hands_press (fixture->window, "n n");
  g_assert_true (state->beat->staging.is_question);
  g_assert_cmpfloat (text_height (fixture, STALE), ==, 0);

  float top = top_of_west (fixture);

  hands_press (fixture->window, "1");
  g_assert_cmpfloat (text_height (fixture, STALE), >=, 14);
  g_assert_cmpfloat (top_of_west (fixture), ==, top);
  hands_press (fixture->window, "F11");
  wait_until (find (fixture, QUO_TYPE_PRESENTATION) != NULL);
  wait_until_idle (fixture->window);
  g_assert_cmpfloat (text_height (fixture, STALE), >=, 14);
}

static void
a_control_shows_the_decision_of_the_new_run (Fixture *fixture, gconstpointer data)
{
  open_with_rules (fixture, 1366, 768);
  hands_press (fixture->window, "End");
  g_assert_cmpfloat (text_height (fixture, STALE), >=, 16);
  gtk_range_set_value (find (fixture, GTK_TYPE_SCALE), 0);
  wait_for_caption (fixture, "Try it. Fresh");
  g_assert_cmpfloat (text_height (fixture, FRESH), >=, 16);

  /* West now forwards the read, so it does not apply the rule. */
  click_label (fixture, "Wait");
  wait_while (text_height (fixture, FRESH) > 0);
  g_assert_cmpfloat (text_height (fixture, "answer from my own store"), ==, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "the-card-appears-with-the-answer-and-moves-nothing",
      the_card_appears_with_the_answer_and_moves_nothing },
    { "a-control-shows-the-decision-of-the-new-run", a_control_shows_the_decision_of_the_new_run },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/rule-cards/", claims, G_N_ELEMENTS (claims));
}
