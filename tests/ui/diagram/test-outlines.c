/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Compares what the bundled figures and lesson steps show with the text in tests/outlines. An
 * outline has no positions or line breaks of the picture. QUORATE_UPDATE=1 rewrites the files.
 */

#include "fixture.h"

#include "base/each.h"
#include "common/sample.h"
#include "diagram/pages/lesson/beats.h"
#include "diagram/shared/captions/captions.h"
#include "export/defaults-private.h"
#include "export/settings.h"
#include "story/figure/reasons.h"

#include <string.h>

/* Of a longer list, an outline has only the length. */
#define LISTED_MAX 80

static int
compare_numbers (gconstpointer a, gconstpointer b)
{
  return (a > b) - (a < b);
}

static void
add_things (GString *outline, QuoScene *scene, QuoTrace *trace, QuoThing kind)
{
  g_autoptr (GHashTable) drawn = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_thing_kind (quo_scene_get_id (scene, i)) == kind)
      g_hash_table_add (drawn, GUINT_TO_POINTER (quo_thing_index (quo_scene_get_id (scene, i))));

  g_autoptr (GList) sorted = g_list_sort (g_hash_table_get_keys (drawn), compare_numbers);
  char name[32];

  g_string_append_printf (outline, "  %s (%u):", kind == QUO_THING_EVENT ? "events" : "lanes",
                          g_hash_table_size (drawn));
  for (GList *l = sorted; l != NULL && g_hash_table_size (drawn) <= LISTED_MAX; l = l->next)
    if (kind == QUO_THING_EVENT)
      g_string_append_printf (outline, " %u", GPOINTER_TO_UINT (l->data));
    else
      g_string_append_printf (outline, " %s",
                              quo_trace_label (trace, GPOINTER_TO_UINT (l->data), name));
  g_string_append_c (outline, '\n');
}

static void
add_captions (GString *outline, QuoRun *run, const QuoPicture *picture)
{
  QuoStoryRequest request = { picture->from,  picture->to,       picture->only,
                              picture->model, picture->verdicts, picture->is_bare };
  g_autoptr (QuoStory) story = quo_story_new (run, &request);
  g_autoptr (GArray) reasons = quo_story_find_reasons (story);

  for (guint i = 0; i < story->beats->len; i++)
    {
      g_autofree char *heading = quo_caption_beat (story, i);

      if (*heading != '\0')
        g_string_append_printf (outline, "  caption %u: %s\n", i + 1, heading);
    }
  quo_each (const QuoStoryReason, reason, reasons)
    g_string_append_printf (outline, "  note at %u: %s\n", reason->event, reason->text);
}

static void
add_figure (GString *outline, QuoRun *run, QuoMetrics *metrics)
{
  QuoExportRequest request = { .run = run, .picture = { .is_whole = TRUE, .is_folded = TRUE } };
  g_autoptr (GStringChunk) kept = g_string_chunk_new (256);
  g_autoptr (GError) error = NULL;

  g_assert_true (quo_export_investigate (run, &request.options, NULL));
  quo_export_take_stored_default (&request);

  g_autoptr (QuoFind) only = request.filter != NULL
                               ? quo_find_new (request.filter, quo_run_trace (run), NULL, NULL)
                               : NULL;

  request.picture.only = only;
  quo_export_fill_in (&request, kept);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);
  g_autoptr (GPtrArray) scenes
    = quo_export_draw (diagram, &request.picture, FALSE, metrics, &error);

  g_assert_no_error (error);
  g_string_append_printf (outline, "default figure: %s\n", request.view->id);
  if (request.picture.subtitle != NULL && *request.picture.subtitle != '\0')
    g_string_append_printf (outline, "  conclusion: %s\n", request.picture.subtitle);
  if (g_str_equal (request.view->id, "figure"))
    add_captions (outline, run, &request.picture);
  add_things (outline, scenes->pdata[0], quo_run_trace (run), QUO_THING_PARTICIPANT);
  add_things (outline, scenes->pdata[0], quo_run_trace (run), QUO_THING_EVENT);
}

static void
add_steps (GString *outline, QuoRun *run, QuoMetrics *metrics)
{
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);

  for (guint i = 0; i < quo_lesson_beats_count (beats); i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (beats, i);
      QuoView view = quo_lesson_beat_view (beat, beat->staging.to, 1366, 500);
      g_autoptr (QuoScene) scene = quo_scene_new (metrics);

      quo_lesson_beat_draw (beat, &view, scene);
      g_string_append_printf (outline, "step %u: %s\n  caption: %s\n", beat->number + 1,
                              beat->view->id, beat->text->text);
      add_things (outline, scene, quo_run_trace (beat->run), QUO_THING_PARTICIPANT);
      add_things (outline, scene, quo_run_trace (beat->run), QUO_THING_EVENT);
    }
}

static void
matches_its_outline (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new ("DejaVu Sans");
  g_autoptr (GString) outline = g_string_new (NULL);
  g_autoptr (GString) name = g_string_new (g_strrstr (path, "scenarios/") + strlen ("scenarios/"));

  add_figure (outline, run, metrics);
  if (g_str_has_prefix (name->str, "course/"))
    add_steps (outline, run, metrics);
  g_string_replace (outline, "\u00a0", " ", 0);
  g_string_replace (name, QUO_SCENARIO_SUFFIX, ".txt", 1);

  g_autofree char *file = g_test_build_filename (G_TEST_DIST, "outlines", name->str, NULL);
  g_autofree char *stored = NULL;

  if (g_getenv ("QUORATE_UPDATE") != NULL)
    g_assert_true (g_file_set_contents (file, outline->str, -1, NULL));
  g_assert_true (g_file_get_contents (file, &stored, NULL, NULL));
  g_assert_cmpstr (outline->str, ==, stored);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();

  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");

  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/course"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/experiments"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/papers"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/presets"));
  for (guint i = 0; i < paths->len; i++)
    if (sample_has (i, 16))
      scenario_add_case ("/outlines", paths->pdata[i], "unchanged", matches_its_outline);
  return g_test_run ();
}
