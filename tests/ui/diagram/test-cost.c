/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The picture of what consistency costs says what was measured, and all of it fits. */

#include "apart.h"

#include "diagram/views/cost/cost.h"

static QuoScene *
draw (double        width,
      QuoSpectrum **ret_spectrum)
{
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "advise",
                                            "patterns.json", NULL);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoScene *scene = quo_scene_new (metrics);
  QuoSpectrumLoad load;

  quo_spectrum_load_init (&load);
  *ret_spectrum = quo_spectrum_new (path, &load, NULL);
  g_assert_true (quo_spectrum_measure (*ret_spectrum, 2, NULL, NULL, NULL));
  quo_cost_draw (*ret_spectrum, width, TRUE, scene);

  return scene;
}

/* Every answer in the time shown has its mark, which names it. */
static void
each_answer_has_its_mark (void)
{
  g_autoptr (QuoSpectrum) spectrum = NULL;
  g_autoptr (QuoScene) scene = draw (QUO_COST_WIDTH, &spectrum);

  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    {
      guint n, n_found = 0;
      const QuoSpectrumMark *marks = quo_spectrum_marks (spectrum, (QuoPattern) p, &n);

      for (guint i = 0; i < n && marks[i].at < 10 * QUO_SECOND; i++)
        {
          guint index;
          gboolean is_found = quo_scene_find_by_id (scene, QUO_COST_MARK_ID (p, i),
                                                    &index);

          /* An operation without an answer has no latency. */
          g_assert_cmpint (is_found, ==, marks[i].latency >= 0);
          n_found += is_found;
        }
      g_assert_cmpuint (n_found, >, 50);
    }
}

static void
everything_lies_on_the_page (void)
{
  g_autoptr (QuoSpectrum) spectrum = NULL;
  g_autoptr (QuoScene) scene = draw (QUO_COST_WIDTH, &spectrum);

  fixture_assert_on_page (scene);
}

static void
no_text_covers_another (void)
{
  static const double widths[] = { QUO_COST_WIDTH, QUO_COST_WIDTH_MIN };

  for (guint i = 0; i < G_N_ELEMENTS (widths); i++)
    {
      g_autoptr (QuoSpectrum) spectrum = NULL;
      g_autoptr (QuoScene) scene = draw (widths[i], &spectrum);

      fixture_assert_texts_apart (scene, NULL);
    }
}

/* Also in the narrow columns of a small window. */
static void
every_reason_is_told_to_its_end (void)
{
  g_autoptr (QuoSpectrum) spectrum = NULL;
  g_autoptr (QuoScene) large = draw (QUO_COST_WIDTH, &spectrum);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) small = quo_scene_new (metrics);

  quo_cost_draw (spectrum, QUO_COST_WIDTH_MIN, FALSE, small);
  g_assert_cmpfloat (quo_scene_get_width (small), <, quo_scene_get_width (large));
  for (guint i = 0; i < quo_scene_get_n_items (small); i++)
    if (quo_scene_get_text (small, i) != NULL)
      g_assert_false (g_str_has_suffix (quo_scene_get_text (small, i), "…"));
}

/* This scenario has no ending, and all its reads come after its last write. */
static void
late_reads_are_in_the_chart (void)
{
  const char *data = g_getenv ("QUORATE_DATA_DIR");
  g_autofree char *patterns = g_build_filename (data, "advise", "patterns.json", NULL);
  g_autofree char *path = g_build_filename (data, "scenarios",
                                            "raft-stale-read" QUO_SCENARIO_SUFFIX, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoSpectrum) spectrum = quo_spectrum_new_for (patterns, scenario, NULL, NULL);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  guint n, index;

  quo_spectrum_measure (spectrum, 1, NULL, NULL, NULL);
  quo_cost_draw (spectrum, QUO_COST_WIDTH, TRUE, scene);
  quo_spectrum_marks (spectrum, QUO_PATTERN_WEAK, &n);
  g_assert_true (quo_scene_find_by_id (scene, QUO_COST_MARK_ID (QUO_PATTERN_WEAK, n - 1),
                                       &index));
}

/* Weak guarantees nothing, so each of its cells must come from the runs. */
static void
violations_are_counted (void)
{
  g_autoptr (QuoSpectrum) spectrum = NULL;
  g_autoptr (QuoScene) scene = draw (QUO_COST_WIDTH, &spectrum);
  guint n_guaranteed = 0, n_violated = 0, n_held = 0, n_expected = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *text = quo_scene_get_text (scene, i);

      n_guaranteed += g_strcmp0 (text, "guaranteed") == 0;
      n_violated += text != NULL && g_pattern_match_simple ("violated in ? of 2", text);
      n_held += g_strcmp0 (text, "held in 2 of 2") == 0;
    }
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
      n_expected += quo_spectrum_n_violated (spectrum, (QuoPattern) p, m) > 0;
  g_assert_cmpuint (n_guaranteed, ==, 6 + 5 + 4 + 1 + 1);
  g_assert_cmpuint (n_violated, ==, n_expected);
  g_assert_cmpuint (n_guaranteed + n_violated + n_held, ==, 6 * 6);
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/cost/each-answer-has-its-mark", each_answer_has_its_mark);
  g_test_add_func ("/ui/diagram/cost/everything-lies-on-the-page",
                   everything_lies_on_the_page);
  g_test_add_func ("/ui/diagram/cost/late-reads-are-in-the-chart", late_reads_are_in_the_chart);
  g_test_add_func ("/ui/diagram/cost/violations-are-counted", violations_are_counted);
  g_test_add_func ("/ui/diagram/cost/no-text-covers-another", no_text_covers_another);
  g_test_add_func ("/ui/diagram/cost/every-reason-is-told-to-its-end",
                   every_reason_is_told_to_its_end);

  return g_test_run ();
}
