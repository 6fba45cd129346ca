/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Pictures: every view of every run can be drawn, at any time and in any size, and
 * its SVG is well-formed XML with finite numbers. A picture that would be too large is
 * refused before it is drawn.
 */

#include "small-run.h"
#include "diagram/pages/registry.h"
#include "target.h"

#include "diagram/pages/picture/picture.h"
#include "export/export.h"

#include <string.h>

#define N_EVENTS_MAX 600

/* px. Larger pictures are drawn as SVG only. */
#define AREA_MAX 4e6

static void
check_svg (GBytes     *bytes,
           const char *view)
{
  static const char * const numbers[] = { "\"nan\"", "\"-nan\"", "\"inf\"", "\"-inf\"", };
  static const GMarkupParser ignore = { 0 };
  g_autoptr (GMarkupParseContext) context = NULL;
  g_autoptr (GError) error = NULL;
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  PROMISE (g_utf8_validate (text, (gssize) length, NULL), "%s is not UTF-8", view);
  context = g_markup_parse_context_new (&ignore, 0, NULL, NULL);
  PROMISE (g_markup_parse_context_parse (context, text, (gssize) length, &error)
             && g_markup_parse_context_end_parse (context, &error),
           "%s: %s", view, error->message);
  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    PROMISE (g_strstr_len (text, (gssize) length, numbers[i]) == NULL,
             "%s has %s", view, numbers[i]);
}

static void
check_format (QuoScene        *scene,
              QuoExportFormat  format,
              const char      *view,
              const char      *title)
{
  QuoExportOptions options = { .format = format, .scale = 1 };
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = NULL;

  options.info.title = title;
  bytes = quo_export_scene_to_bytes (scene, &options, &error);
  PROMISE (bytes != NULL, "%s: %s", view, error->message);
  if (format == QUO_EXPORT_SVG)
    check_svg (bytes, view);
}

/* The input's own hash chooses what is drawn, so that an input always draws alike. */
static void
check_view (QuoRun                *run,
            const QuoDiagramClass *view,
            guint                  hash,
            QuoMetrics            *metrics)
{
  const char *title = quo_run_title (run);
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (view, run, metrics);
  g_autoptr (GPtrArray) scenes = NULL;
  g_autoptr (GError) error = NULL;
  QuoScene *scene;
  QuoPicture picture = {
    .is_whole = hash & 1,
    .is_to_scale = (hash >> 1) & 1,
    .is_folded = (hash & 6) == 4,
  };

  if (!picture.is_whole)
    picture.time = quo_run_end (run) / (1 + (hash >> 2) % 5);
  if ((hash >> 5) % 4 == 0)
    {
      picture.width = 1 + (hash >> 7) % 900;
      picture.height = 1 + (hash >> 9) % 700;
    }

  scenes = quo_export_draw (diagram, &picture, FALSE, metrics, &error);
  if (scenes == NULL)
    {
      PROMISE (error->code == QUO_EXPORT_ERROR_SIZE, "%s: %s", view->id, error->message);
      return;
    }
  scene = g_ptr_array_index (scenes, 0);
  check_format (scene, QUO_EXPORT_SVG, view->id, title);
  if (quo_scene_get_width (scene) * quo_scene_get_height (scene) <= AREA_MAX)
    check_format (scene, (hash >> 11) & 1 ? QUO_EXPORT_PNG : QUO_EXPORT_PDF,
                  view->id, title);
}

void
quo_fuzz_target (const char *data,
                 gsize       length)
{
  static QuoMetrics *metrics = NULL;
  const QuoDiagramClass * const *views = quo_diagram_classes ();
  g_autoptr (QuoRun) run = quo_fuzz_small_run (data, length, N_EVENTS_MAX);
  guint hash = 5381;

  if (run == NULL)
    return;
  if (metrics == NULL)
    metrics = quo_metrics_new (NULL);

  for (gsize i = 0; i < length; i++)
    hash = hash * 33 + (guchar) data[i];
  for (guint i = 0; views[i] != NULL; i++)
    if (views[i]->is_offered (run) && (hash >> (i + 13)) & 1)
      check_view (run, views[i], hash, metrics);
  if ((hash >> 12) & 1)
    check_view (run, quo_diagram_class_find ("figure"), hash, metrics);
}
