/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Several threads export one run. Run this under ThreadSanitizer too. */

#include "common/scenario-fixture.h"
#include "common/threads.h"
#include "export/request.h"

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

static void
exports_agree_with_a_private_run (gconstpointer name)
{
  g_autoptr (QuoScenario) scenario = scenario_shipped (name);
  g_autoptr (QuoRun) alone = scenario_run (scenario);
  g_autoptr (QuoRun) shared = scenario_run (scenario);
  g_autofree char *expected = export_every_view (alone);

  quo_run_prepare_replay (shared, NULL);
  assert_threads_agree (export_every_view, shared, expected);
}

int
main (int argc, char **argv)
{
  static const char *const names[]
    = { "raft-partitioned-leader", "causal-store-torn-read", "incident-clock-ahead",
        "gossip-four-nodes", "vector-clocks-abc" };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *path = g_strconcat ("/ui/export/sharing/exports-agree/", names[i], NULL);

      g_test_add_data_func (path, names[i], exports_agree_with_a_private_run);
    }
  return g_test_run ();
}
