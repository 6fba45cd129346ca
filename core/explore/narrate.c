/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Gives a failing scenario a title, a story and an expectation of the failure. */

#include "explore/narrate.h"

#include "base/gettext.h"
#include "explore/variant.h"
#include "json/members.h"
#include "scenario/captions.h"
#include "scenario/program.h"
#include "record/record.h"

#include <string.h>

/* A story with more steps than this leaves the operations out. */
#define N_STEPS_MAX 12

static char *
describe_result (const QuoBreach *breach)
{
  /* Translators: a clause that says what went wrong. */
  return g_strdup_printf (_("Result: %s"), breach->text);
}

static QuoJson *
step (QuoTime     at,
      const char *text)
{
  QuoJson *self = quo_json_new_object ();

  quo_json_add (self, "at", quo_json_new_time (at));
  quo_json_add_text (self, "text", text);

  return self;
}

static int
compare_times (gconstpointer a,
               gconstpointer b,
               gpointer      scenario)
{
  guint first = *(const guint *) a;
  guint second = *(const guint *) b;
  QuoTime earlier = quo_scenario_action_time (scenario, first);
  QuoTime later = quo_scenario_action_time (scenario, second);

  return earlier != later ? (earlier < later ? -1 : 1) : (first < second ? -1 : 1);
}

/* Returns the indices of the actions, sorted by time. */
static guint *
order_of (QuoScenario *scenario)
{
  guint n = quo_scenario_n_actions (scenario);
  guint *order = g_new (guint, n + 1);

  for (guint i = 0; i < n; i++)
    order[i] = i;
  g_qsort_with_data (order, (int) n, sizeof (guint), compare_times, scenario);

  return order;
}

static void
put_script_and_story (QuoJson         **root,
                      QuoScenario      *scenario,
                      const QuoBreach  *breach)
{
  const QuoJson *old = quo_json_get (*root, "script");
  g_autofree guint *order = order_of (scenario);
  QuoJson *script = quo_json_new_array ();
  QuoJson *story = quo_json_new_array ();
  guint n = quo_json_length (old);
  g_autofree char *result = describe_result (breach);

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *action = quo_scenario_action_text (scenario, order[i]);
      /* Translators: an action of the script, as in “crash B for 200ms”. */
      g_autofree char *text = g_strdup_printf (_("Action: %s"), action);

      quo_json_append (script, quo_json_ref (quo_json_nth (old, order[i])));
      if (quo_scenario_action_time (scenario, order[i])
          > (breach->is_general ? quo_scenario_until (scenario) : breach->time))
        continue;
      if (n <= N_STEPS_MAX || !quo_variant_is_operation (quo_json_nth (old, order[i])))
        quo_json_append (story, step (quo_scenario_action_time (scenario, order[i]), text));
    }
  quo_json_append (story, step (breach->time, result));
  quo_json_replace (root, "story", story);
  if (n > 0)
    quo_json_replace (root, "script", script);
  else
    quo_json_unref (script);
}

/* @breach is the result of judging @run by @goals. */
QuoScenario *
quo_narrate (QuoRun          *run,
             const QuoGoals  *goals,
             const QuoBreach *breach)
{
  QuoScenario *scenario = quo_run_scenario (run);
  QuoJson *root = quo_json_ref (quo_scenario_json (scenario));
  QuoJson *expect = NULL;
  g_autofree char *title = NULL;
  g_autofree char *summary = describe_result (breach);
  g_autofree char *text = NULL;
  g_autoptr (QuoScenario) told = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) own = NULL;
  g_autoptr (QuoScenario) live = NULL;
  g_autoptr (QuoRun) again = NULL;

  /* No expectation states harm, so that run reports it as found. */
  if (!quo_goals_seeks_harm (goals))
    {
      expect = quo_json_new_array ();
      quo_json_append (expect, quo_goals_record (goals, breach));
    }
  put_script_and_story (&root, scenario, breach);
  quo_json_replace (&root, "expect", expect);
  title = quo_goals_title (goals, breach);
  quo_json_replace (&root, "title", quo_json_new_string (title));
  quo_json_replace (&root, "summary", quo_json_new_string (summary));
  quo_json_replace (&root, "conclusion", NULL);
  quo_json_replace (&root, "lesson", NULL);
  quo_json_replace (&root, QUO_GENERATED_STEPS, NULL);
  quo_json_replace (&root, QUO_HIDDEN_STEPS, NULL);
  quo_json_replace (&root, QUO_WRITTEN_FOR, NULL);
  told = quo_scenario_with_json (scenario, root, &error);
  quo_json_unref (root);
  if (told == NULL)
    return quo_scenario_ref (scenario);

  /* Reading the tidy text again drops the layout of the original file. */
  text = quo_scenario_to_tidy_json (told);
  own = quo_scenario_new_from_data (title, text, strlen (text), NULL);
  if (own == NULL)
    return g_steal_pointer (&told);

  /* The failure depends on exact timing, so the file records the digest of its run. With
   * its recording it also shows the failure to somebody without the program. */
  live = quo_scenario_command (scenario) != NULL
         ? quo_scenario_with_command (own, quo_scenario_command (scenario))
         : quo_scenario_ref (own);
  again = quo_run_new (live, QUO_TIME_NEVER, NULL, NULL, NULL);

  return quo_record_add (live, again);
}
