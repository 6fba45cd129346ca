/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "record/lost-captions.h"

#include "base/gettext.h"
#include "run/steps.h"

/* Solving an exercise, or trying something in a lesson, is meant to take events away. */
static gboolean
is_lost (QuoRun *run, guint step)
{
  QuoScenario *scenario = quo_run_scenario (run);
  QuoTime place = quo_run_step_place (run, step);
  gboolean is_expected
    = quo_scenario_task (scenario) != NULL
      || (quo_scenario_is_lesson (scenario) && quo_run_is_outdated (run, QUO_STEP_CAPTION (step)));

  return !is_expected && !quo_scenario_lesson_step (scenario, step)->has_setting
         && (place == QUO_TIME_NEVER || place > quo_scenario_until (scenario));
}

/**
 * quo_run_lost_captions:
 * @run: any run
 *
 * Returns: (transfer full) (element-type guint): the steps whose anchor matches nothing, or whose
 *   time is after the end of the scenario
 */
GArray *
quo_run_lost_captions (QuoRun *run)
{
  GArray *lost = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < quo_scenario_n_story (quo_run_scenario (run)); i++)
    if (is_lost (run, i))
      g_array_append_val (lost, i);
  return lost;
}

/* Returns a warning about one of quo_run_lost_captions(). */
char *
quo_run_describe_lost_caption (QuoRun *run, guint step)
{
  const char *text = quo_run_story (run, step)->text;

  if (quo_run_step_place (run, step) != QUO_TIME_NEVER)
    return g_strdup_printf (_ ("The caption “%s” comes after the end of the run."), text);
  return g_strdup_printf (_ ("The caption “%s” is not shown, because its event does not occur in "
                             "this run."),
                          text);
}

/**
 * quo_run_outdated_captions:
 * @run: any run
 *
 * Returns: (transfer full) (element-type QuoCaptionId): the texts that were written for another
 *   run, except those of quo_run_lost_captions()
 */
GArray *
quo_run_outdated_captions (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  GArray *ids = quo_scenario_list_captions (scenario);

  for (guint i = ids->len; i-- > 0;)
    {
      QuoCaptionId id = g_array_index (ids, QuoCaptionId, i);

      if (!quo_run_is_outdated (run, id) || *quo_scenario_caption_text (scenario, id) == '\0'
          || (id.kind == QUO_CAPTION_STEP && is_lost (run, id.nth)))
        g_array_remove_index (ids, i);
    }
  return ids;
}

/* Returns a warning about one of quo_run_outdated_captions(). */
char *
quo_run_describe_outdated_caption (QuoRun *run, QuoCaptionId id)
{
  return g_strdup_printf (_ ("The caption “%s” is not shown, because it was written for another "
                             "run."),
                          quo_scenario_caption_text (quo_run_scenario (run), id));
}

/* Returns a sentence that counts quo_run_outdated_captions(), or NULL. @run may be NULL. */
char *
quo_run_summarize_outdated_captions (QuoRun *run)
{
  g_autoptr (GArray) ids = run != NULL ? quo_run_outdated_captions (run) : NULL;

  if (ids == NULL || ids->len == 0)
    return NULL;
  return g_strdup_printf (ngettext ("%u caption was written for another run, and is not shown.",
                                    "%u captions were written for another run, and are not shown.",
                                    ids->len),
                          ids->len);
}
