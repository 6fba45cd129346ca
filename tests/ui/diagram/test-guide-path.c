/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The picture of the guide: every end of it fits, and nothing is left out. */

#include "apart.h"

#include "diagram/views/advice/guide-path.h"

static QuoScene *
draw (QuoEnd end)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoScene *scene = quo_scene_new (metrics);
  QuoAnswers answers;

  quo_answers_for_end (&answers, end);
  quo_guide_path_draw (&answers, scene);

  return scene;
}

static void
every_text_has_its_place (void)
{
  for (guint e = 0; e < QUO_N_ENDS; e++)
    {
      g_autoptr (QuoScene) scene = draw ((QuoEnd) e);

      fixture_assert_texts_apart (scene, NULL);
      fixture_assert_on_page (scene);
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        g_assert_false (g_str_has_suffix (quo_scene_get_text (scene, i), "…"));
    }
}

/* Nobody has to guess what was ruled out. */
static void
every_other_end_is_shown (void)
{
  for (guint e = 0; e < QUO_N_ENDS; e++)
    {
      g_autoptr (QuoScene) scene = draw ((QuoEnd) e);
      guint index;

      for (guint other = 0; other < QUO_N_ENDS; other++)
        g_assert_cmpint (quo_scene_find_by_id (scene, QUO_GUIDE_PATH_END_ID (other), &index),
                         ==, other != e);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/guide-path/every-text-has-its-place", every_text_has_its_place);
  g_test_add_func ("/ui/diagram/guide-path/every-other-end-is-shown",
                   every_other_end_is_shown);

  return g_test_run ();
}
