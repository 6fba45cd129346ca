/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A frame of the history view at 1920x1080: 10^6 operations of ten clients and of a
 * thousand, all in sight and zoomed in. The scene and its painting. */

#include "bench.h"

#include "diagram/pages/registry.h"
#include "scene/painter.h"

#include <cairo.h>

#define N_OPERATIONS 1000000
#define N_FRAMES     40

static QuoRun *
record (guint n_clients)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);
  QuoValue key = quo_names_intern (names, "x");
  QuoValue value = quo_names_intern (names, "1");

  for (guint i = 0; i < n_clients; i++)
    {
      g_autofree char *name = g_strdup_printf ("c%u", i);

      quo_history_add_process (history, name);
    }
  for (guint32 i = 0; i < N_OPERATIONS; i++)
    {
      QuoTime time = (QuoTime) i * QUO_MILLISECOND;
      guint32 at = quo_history_call (history, &(QuoCall) {
        .process = i % n_clients, .kind = i == 0 ? QUO_OPERATION_WRITE : QUO_OPERATION_READ,
        .key = key, .argument = i == 0 ? value : QUO_VALUE_NONE, .rank = 2 * i,
        .time = time });

      quo_history_return (history, at, &(QuoReturn) {
        .result = i == 0 ? QUO_VALUE_NONE : value, .rank = 2 * i + 1,
        .time = time + QUO_MILLISECOND / 2 });
    }

  return quo_run_new_from_history (history, "bench");
}

static void
frames (QuoDiagram *diagram,
        guint       n_clients,
        double      zoom)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_RGB24, 1920, 1080);
  const QuoTheme *theme = quo_theme_get (QUO_THEME_LIGHT);
  const volatile gint is_cancelled = TRUE;
  g_autoptr (QuoVerdicts) verdicts = quo_verdicts_new (quo_diagram_run (diagram), 1, &is_cancelled);
  double draw[N_FRAMES];
  double paint[N_FRAMES];
  g_autofree char *name = g_strdup_printf ("%u clients, zoom %g, scene", n_clients, zoom);
  g_autofree char *both = g_strdup_printf ("%u clients, zoom %g, painting", n_clients, zoom);

  for (guint i = 0; i < N_FRAMES; i++)
    {
      QuoView view = { .viewport.width = 1920,
                       .viewport.height = 1080,
                       .viewport.zoom = zoom,
                       .content.lowest = QUO_LEVEL_CONTEXT,
                       .viewport.x = (zoom - 1) * 1800 * i / N_FRAMES,
                       .content.verdicts = verdicts };
      double begun = bench_thread ();
      cairo_t *cr;

      quo_scene_clear (scene);
      quo_diagram_draw (diagram, &view, scene);
      draw[i] = (bench_thread () - begun) * 1e3;
      begun = bench_thread ();
      cr = cairo_create (surface);
      quo_painter_paint (scene, cr, theme, QUO_LAYERS_ALL, NULL);
      cairo_destroy (cr);
      paint[i] = (bench_thread () - begun) * 1e3;
    }
  bench_print (name, bench_quantile (draw, N_FRAMES, 0.5), "ms");
  bench_print (both, bench_quantile (paint, N_FRAMES, 0.5), "ms");
  cairo_surface_destroy (surface);
}

int
main (void)
{
  static const guint clients[] = { 10, 1000 };
  static const double zooms[] = { 1, 100, 10000 };

  for (guint i = 0; i < G_N_ELEMENTS (clients); i++)
    {
      g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
      g_autoptr (QuoRun) run = record (clients[i]);
      double begun = bench_now ();
      g_autoptr (QuoDiagram) diagram
        = quo_diagram_new (quo_diagram_class_find ("history"), run, metrics);

      bench_print ("index of 10^6 operations", (bench_now () - begun) * 1e3, "ms");
      for (guint k = 0; k < G_N_ELEMENTS (zooms); k++)
        frames (diagram, clients[i], zooms[k]);
    }

  return 0;
}
