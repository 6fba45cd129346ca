/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Several threads export one run. Run this under ThreadSanitizer too. */

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "common/threads.h"
#include "diagram/pages/registry.h"
#include "export/request.h"
#include "input/loader.h"

/* Returns each view's name and the checksum of its picture. */
static gpointer
export_every_view (gpointer run)
{
  GString *sums = g_string_new (NULL);

  for (const QuoDiagramClass *const *view = quo_diagram_classes (); *view != NULL; view++)
    {
      QuoExportRequest request = {
        .run = run,
        .view = *view,
        .picture = { .is_whole = TRUE, .is_folded = TRUE, .model = QUO_MODEL_LINEARIZABLE + 1 },
        .options.format = QUO_EXPORT_SVG,
      };

      if (!(*view)->is_offered (run))
        continue;

      g_autoptr (GError) error = NULL;
      g_autoptr (QuoExportResult) result = quo_export (&request, &error);

      g_assert_no_error (error);

      g_autofree char *sum = g_compute_checksum_for_bytes (G_CHECKSUM_MD5, result->bytes);

      g_string_append_printf (sums, "%s %s\n", (*view)->id, sum);
    }
  return g_string_free (sums, FALSE);
}

static QuoRun *
load_run (const char *path)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLoaded) loaded = quo_load (path, QUO_INPUT_RUNNABLE, NULL, &error);

  g_assert_no_error (error);
  return loaded->run != NULL ? quo_run_ref (loaded->run) : scenario_run (loaded->scenario);
}

static void
exports_agree_with_a_private_run (gconstpointer path)
{
  g_autoptr (QuoRun) alone = load_run (path);
  g_autoptr (QuoRun) shared = load_run (path);
  g_autofree char *expected = export_every_view (alone);

  quo_run_prepare_replay (shared, NULL);
  assert_threads_agree (export_every_view, shared, expected);
}

static void
add_case (const char *variable, const char *file)
{
  g_autofree char *base = g_path_get_basename (file);
  g_autofree char *name = g_strconcat ("/ui/export/sharing/exports-agree/", base, NULL);

  g_test_add_data_func_full (name, g_build_filename (g_getenv (variable), file, NULL),
                             exports_agree_with_a_private_run, g_free);
}

int
main (int argc, char **argv)
{
  static const char *const scenarios[] = {
    "scenarios/raft-partitioned-leader.quorate.json",
    "scenarios/gossip-four-nodes.quorate.json",
    "scenarios/vector-clocks-abc.quorate.json",
    "scenarios/causal-store-torn-read.quorate.json",
    "scenarios/incident-clock-ahead.quorate.json",
    "scenarios/experiments/postgresql-lost-update.quorate.json",
    "scenarios/experiments/redis-failover.recording.jsonl",
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < sample_size (3, G_N_ELEMENTS (scenarios)); i++)
    add_case ("QUORATE_DATA_DIR", scenarios[i]);
  add_case ("G_TEST_SRCDIR", "app/histories/fractured-list.edn");
  return g_test_run ();
}
