/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Pictures for a design document: a strategy as a map, and what a model promises. */

#include "apart.h"
#include "input/loader.h"

#include "diagram/views/advice/model-sketch.h"
#include "diagram/views/advice/strategy-map.h"

#include <string.h>

static void
assert_all_has_its_place (QuoScene *scene)
{
  fixture_assert_texts_apart (scene, NULL);
  fixture_assert_on_page (scene);
}

static QuoStrategy *
load (const char *name)
{
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "strategies",
                                            name, NULL);

  return quo_load_strategy (path, NULL);
}

static void
every_promise_has_its_place (void)
{
  for (guint e = 0; e < QUO_N_ENDS; e++)
    {
      g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
      g_autoptr (QuoScene) scene = quo_scene_new (metrics);

      quo_model_sketch_draw ((QuoEnd) e, scene);
      g_test_message ("%s", quo_end_spec ((QuoEnd) e)->id);
      assert_all_has_its_place (scene);
      /* The width of the advice card's content in a window of 1366 px. */
      g_assert_cmpfloat (quo_scene_get_width (scene), <=, 526);
    }
}

/* All texts one after another, without the ends of lines. */
static char *
read_texts (QuoScene *scene)
{
  GString *all = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_text (scene, i) != NULL)
      for (const char *c = quo_scene_get_text (scene, i); *c != 0; c++)
        if (*c != ' ')
          g_string_append_c (all, *c);

  return g_string_free (all, FALSE);
}

/* A shortened setting would mean something else when it is copied. */
static void
settings_are_written_out (void)
{
  static const char * const names[] = { "e-commerce.strategy.json", "bank.strategy.json",
                                        "chat.strategy.json" };
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "advise",
                                            "databases.json", NULL);
  g_autoptr (QuoDatabases) databases = quo_databases_new_from_file (path, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    for (guint d = 0; d < quo_databases_n (databases); d++)
      {
        const QuoDatabase *database = quo_databases_nth (databases, d);
        g_autoptr (QuoStrategy) plain = load (names[i]);
        g_autoptr (QuoStrategy) kept = quo_strategy_with_database (plain, -1, database->id);
        g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
        g_autoptr (QuoScene) scene = quo_scene_new (metrics);
        g_autofree char *texts = NULL;

        quo_strategy_map_draw (kept, databases, scene);
        assert_all_has_its_place (scene);
        texts = read_texts (scene);
        for (guint k = 0; k < quo_strategy_n_kinds (kept); k++)
          {
            QuoNeed need = quo_answers_need (&quo_strategy_kind (kept, k)->answers);
            const QuoRecipe *recipe = quo_database_advise (database, &need).recipe;

            for (guint s = 0; recipe->settings[s] != NULL; s++)
              {
                g_auto (GStrv) words = g_strsplit_set (recipe->settings[s]->setting, " \n", -1);
                g_autofree char *wanted = g_strjoinv (NULL, words);

                g_assert_nonnull (strstr (texts, wanted));
              }
          }
      }
}

static void
small_picture_has_every_kind_of_data (void)
{
  g_autoptr (QuoStrategy) strategy = load ("sensors.strategy.json");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  guint n_cards = 0;

  quo_strategy_map_draw (strategy, NULL, scene);
  assert_all_has_its_place (scene);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n_cards += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE;
  g_assert_cmpuint (n_cards, ==, quo_strategy_n_kinds (strategy));
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/strategy-map/every-promise-has-its-place",
                   every_promise_has_its_place);
  g_test_add_func ("/ui/diagram/strategy-map/settings-are-written-out", settings_are_written_out);
  g_test_add_func ("/ui/diagram/strategy-map/small-picture-has-every-kind-of-data",
                   small_picture_has_every_kind_of_data);

  return g_test_run ();
}
