/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Compares the export of each starter of the start page, in each of its tabs, with the scene in
 * tests/scenes, and likewise its network at a few instants in mid-run. QUORATE_UPDATE=1 rewrites the files.
 */

#include "fixture.h"

#include "diagram/pages/picture/instant.h"
#include "diagram/shared/run-names.h"
#include "export/defaults-private.h"
#include "export/settings.h"
#include "scenario/starter.h"
#include "scene/metrics-standard.h"

#include <glib/gstdio.h>
#include <string.h>

/* The file with the size of this text in each font, on the machine that drew the scenes. */
#define PROBE_FILE "fonts.txt"
#define PROBE_TEXT "Quorum x = 17 → “A” − µs…"

/* In mid-run, the messages at these shares of a run's messages are in flight, %. */
static const guint instants[] = { 10, 40, 70 };

static QuoMetrics *metrics;

static gboolean
is_updating (void)
{
  return g_getenv ("QUORATE_UPDATE") != NULL;
}

static char *
stored_path (const char *file)
{
  return g_test_build_filename (G_TEST_DIST, "scenes", file, NULL);
}

static char *
scene_file (const QuoStarter *starter, const char *view)
{
  return g_strconcat (starter->name + strlen ("start/"), ".", view, ".txt", NULL);
}

static char *
instant_file (const QuoStarter *starter, guint nth)
{
  g_autofree char *name = g_strdup_printf ("network-%u", nth + 1);

  return scene_file (starter, name);
}

/* Returns the middle of the flight of the message at @percent of those that have ended. */
static QuoTime
find_instant (QuoTrace *trace, guint percent)
{
  g_autoptr (GArray) sends = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_trace_peer (trace, i) != QUO_NO_EVENT)
      g_array_append_val (sends, i);
  g_assert_cmpuint (sends->len, >, 0);

  guint32 send = g_array_index (sends, guint32, sends->len * percent / 100);

  return (quo_trace_time (trace, send) + quo_trace_time (trace, quo_trace_peer (trace, send))) / 2;
}

/* Draws the network as a pane of the window does. */
static char *
draw_instant (QuoRun *run, guint percent)
{
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("network"), run, metrics);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  QuoView view = { .viewport = { 1060, 520, .zoom = 1 },
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .interaction.time = find_instant (quo_run_trace (run), percent) };

  quo_view_set_medium (&view, QUO_MEDIUM_PANE);
  quo_diagram_draw (diagram, &view, scene);
  return quo_scene_to_text (scene);
}

static char *
measure_probe (void)
{
  GString *sizes = g_string_new (NULL);

  for (QuoFont font = 0; font < QUO_N_FONTS; font++)
    g_string_append_printf (sizes, "%s %.2fx%.2f\n", quo_font_get_name (font),
                            quo_metrics_get_width (metrics, font, 100, PROBE_TEXT),
                            quo_metrics_get_height (metrics, font, 100));
  return g_string_free (sizes, FALSE);
}

/* Skips the case where texts have other sizes. An update keeps the probe, so that such a machine
 * does not rewrite every scene by accident. */
static gboolean
require_same_fonts (void)
{
  g_autofree char *path = stored_path (PROBE_FILE);
  g_autofree char *measured = measure_probe (), *stored = NULL;

  if (is_updating () && !g_file_test (path, G_FILE_TEST_EXISTS))
    g_assert_true (g_file_set_contents (path, measured, -1, NULL));
  g_assert_true (g_file_get_contents (path, &stored, NULL, NULL));
  if (g_strcmp0 (measured, stored) == 0)
    return TRUE;
  if (g_getenv ("QUORATE_REQUIRE_FONTS") != NULL)
    g_assert_cmpstr (measured, ==, stored);
  else
    g_test_skip ("texts have other sizes than in tests/scenes/" PROBE_FILE);
  return FALSE;
}

/* Takes the steps of quorate-cli export STARTER --view VIEW, up to the writing of the SVG. */
static char *
draw_export (QuoRun *run, const char *view)
{
  QuoExportRequest request = { .run = run, .options.format = QUO_EXPORT_SVG };
  g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
  g_autoptr (GError) error = NULL;

  quo_export_request_set_figure (&request, &(QuoFigureSpec){ .view = view });
  g_assert_true (request.view->is_offered (run));
  g_assert_true (quo_export_investigate (run, &request.options, NULL));
  if (quo_picture_lacks_instant (&request.picture, request.view))
    quo_picture_choose_instant (&request.picture, request.view, run);
  quo_export_fill_in (&request, texts);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);
  g_autoptr (GPtrArray) pages = quo_export_draw (diagram, &request.picture, FALSE, metrics, &error);

  g_assert_no_error (error);
  g_assert_cmpuint (pages->len, ==, 1);
  return quo_scene_to_text (pages->pdata[0]);
}

static void
report_difference (const char *file, const char *drawn, const char *stored)
{
  gsize start = 0;
  guint line = 1;

  for (gsize i = 0; drawn[i] == stored[i] && drawn[i] != '\0'; i++)
    if (drawn[i] == '\n')
      {
        start = i + 1;
        line++;
      }
  g_test_message ("tests/scenes/%s:%u differs.", file, line);
  g_test_message ("stored: %.*s", (int) strcspn (stored + start, "\n"), stored + start);
  g_test_message ("drawn:  %.*s", (int) strcspn (drawn + start, "\n"), drawn + start);
  g_test_fail_printf ("%s has changed; see “Changed pictures” in tests/README.md", file);
}

static void
compare_with_file (const char *file, const char *drawn)
{
  g_autofree char *path = stored_path (file), *stored = NULL;

  if (is_updating ())
    g_assert_true (g_file_set_contents (path, drawn, -1, NULL));
  if (!g_file_get_contents (path, &stored, NULL, NULL))
    g_test_fail_printf ("tests/scenes/%s is missing", file);
  else if (!g_str_equal (drawn, stored))
    report_difference (file, drawn, stored);
}

/* Every tab has a scene. A view in More has one if its file exists. */
static gboolean
has_scene (const QuoStarter *starter, const char *view)
{
  g_autofree char *file = scene_file (starter, view), *path = stored_path (file);

  return g_strv_contains (starter->tabs->views, view) || g_file_test (path, G_FILE_TEST_EXISTS);
}

static void
matches_its_scenes (gconstpointer data)
{
  const QuoStarter *starter = data;

  if (!require_same_fonts ())
    return;

  g_autofree char *source = quo_starter_path (starter->name);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (source, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);

  quo_declare_run_names (run);
  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    {
      const char *view = quo_diagram_pane_class (i)->id;

      if (!has_scene (starter, view))
        continue;

      g_autofree char *file = scene_file (starter, view), *drawn = draw_export (run, view);

      compare_with_file (file, drawn);
    }
  for (guint i = 0; i < G_N_ELEMENTS (instants); i++)
    {
      g_autofree char *file = instant_file (starter, i), *drawn = draw_instant (run, instants[i]);

      compare_with_file (file, drawn);
    }
}

static void
every_scene_has_a_view (void)
{
  g_autoptr (GHashTable) files = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autofree char *folder = stored_path ("");
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);

  g_hash_table_add (files, g_strdup (PROBE_FILE));
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      for (guint nth = 0; quo_diagram_pane_class (nth) != NULL; nth++)
        g_hash_table_add (files,
                          scene_file (quo_starter_get (i), quo_diagram_pane_class (nth)->id));
      for (guint nth = 0; nth < G_N_ELEMENTS (instants); nth++)
        g_hash_table_add (files, instant_file (quo_starter_get (i), nth));
    }
  for (const char *file; (file = g_dir_read_name (dir)) != NULL;)
    {
      g_autofree char *path = stored_path (file);

      if (g_hash_table_contains (files, file))
        continue;
      if (is_updating ())
        g_assert_no_errno (g_remove (path));
      else
        g_test_fail_printf ("tests/scenes/%s belongs to no view of a starter", file);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  metrics = quo_metrics_new (NULL);
  quo_metrics_assume_standard_font (metrics);
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      g_autofree char *name
        = g_strconcat ("/stored-scenes/", quo_starter_get (i)->name, "/unchanged", NULL);

      g_test_add_data_func (name, quo_starter_get (i), matches_its_scenes);
    }
  g_test_add_func ("/stored-scenes/every-scene-has-a-view", every_scene_has_a_view);
  return g_test_run ();
}
