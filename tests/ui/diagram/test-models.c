/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/views/history/models.h"

#include "fixture.h"

static QuoScene *
draw_map (double   width,
          QuoScope scope)
{
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoScene *scene = quo_scene_new (metrics);
  QuoModelMap map = { .metrics = metrics, .scope = scope, .chosen = -1, .width = width };

  quo_scene_set_size (scene, width, quo_model_map_height (&map));
  quo_model_map_draw (&map, scene);
  return scene;
}

static gboolean
find_model (QuoScene *scene,
            guint     model,
            QuoBox   *ret_box)
{
  return quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_MODEL, model), ret_box);
}

static void
test_boxes (void)
{
  for (guint scope = 0; scope <= QUO_SCOPE_TRANSACTIONS; scope++)
    for (double width = 320; width < 1400; width += 90)
      {
        g_autoptr(QuoScene) scene = draw_map (width, (QuoScope) scope);
        for (guint i = 0; i < QUO_N_MODELS; i++)
          {
            QuoBox a, b;
            gboolean is_there = find_model (scene, i, &a);
            g_assert_cmpint (is_there, ==,
                             quo_model_spec ((QuoModel) i)->scope == (QuoScope) scope);
            if (!is_there)
              continue;
            g_assert_cmpfloat (a.x, >=, 0);
            g_assert_cmpfloat (a.x + a.width, <=, width);
            g_assert_cmpfloat (a.y + a.height, <=, quo_scene_get_height (scene));
            for (guint k = 0; k < i; k++)
              if (find_model (scene, k, &b))
                g_assert_true (a.x + a.width <= b.x || b.x + b.width <= a.x ||
                               a.y + a.height <= b.y || b.y + b.height <= a.y);
          }
      }
}

/* Levels run to the right in a wide map, and down in a narrow one. */
static void
test_direction (void)
{
  for (guint is_wide = 0; is_wide <= 1; is_wide++)
    {
      g_autoptr(QuoScene) scene = draw_map (is_wide ? 1000 : 460, QUO_SCOPE_OPERATIONS);
      for (guint i = 0; i < QUO_N_MODELS; i++)
        for (guint k = 0; k < QUO_N_MODELS; k++)
          {
            QuoBox a, b;
            if (i == k || !quo_model_implies ((QuoModel) i, (QuoModel) k) ||
                !find_model (scene, i, &a) || !find_model (scene, k, &b))
              continue;
            if (is_wide)
              g_assert_cmpfloat (a.x + a.width, <, b.x);
            else
              g_assert_cmpfloat (a.y + a.height, <, b.y);
          }
    }
}

static void
test_arrows (void)
{
  g_autoptr(QuoScene) scene = draw_map (1000, QUO_SCOPE_OPERATIONS);
  guint n_arrows = 0, n_implied = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n_arrows += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYLINE;
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (quo_model_spec ((QuoModel) i)->scope == QUO_SCOPE_OPERATIONS)
      n_implied += quo_model_spec ((QuoModel) i)->n_implied;
  g_assert_cmpuint (n_arrows, ==, n_implied);
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/models/boxes-of-one-scope-never-overlap", test_boxes);
  g_test_add_func ("/ui/diagram/models/stronger-models-come-first", test_direction);
  g_test_add_func ("/ui/diagram/models/each-implication-has-an-arrow", test_arrows);
  return g_test_run ();
}
