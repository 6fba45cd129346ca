/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes and reads the runs of a part of a sweep. They are joined in the order of the
 * undivided sweep, so the figures agree to the last digit. */

#include "cli/commands/explore/part.h"
#include "cli/commands/explore/sweep.h"
#include "explore/parallel.h"

/* Adds the run to an open array, as [row, seed, cut short, finding, the samples of each
 * measure…]. A run that is cut short or undecided ends with the reason, and one that passed
 * without a read ends with true. */
void
quo_sweep_write_trial (const QuoTrial *trial,
                       guint           n_measures,
                       JsonBuilder    *json)
{
  json_builder_begin_array (json);
  json_builder_add_int_value (json, trial->scenario);
  json_builder_add_int_value (json, (gint64) trial->seed);
  json_builder_add_boolean_value (json, trial->is_cut_short);
  if (trial->finding != NULL)
    json_builder_add_string_value (json, trial->finding);
  else
    json_builder_add_null_value (json);
  for (guint i = 0; i < n_measures; i++)
    {
      json_builder_begin_array (json);
      for (guint k = 0; k < quo_samples_get_n (trial->samples[i]); k++)
        json_builder_add_double_value (json, quo_samples_get_value (trial->samples[i], k));
      json_builder_end_array (json);
    }
  if (trial->reason != NULL)
    json_builder_add_string_value (json, trial->reason);
  if (trial->is_writes_only)
    json_builder_add_boolean_value (json, TRUE);
  json_builder_end_array (json);
}

static gboolean
read_samples (const QuoJson *values,
              QuoSamples    *samples)
{
  for (guint i = 0; i < quo_json_length (values); i++)
    {
      if (!quo_part_holds (quo_json_nth (values, i), QUO_JSON_NUMBER))
        return FALSE;
      quo_samples_add (samples, quo_json_double (quo_json_nth (values, i)));
    }

  return quo_part_holds (values, QUO_JSON_ARRAY);
}

static gboolean
is_number (const QuoJson *value,
           guint64        expected)
{
  guint64 number;

  return quo_part_holds (value, QUO_JSON_NUMBER) && quo_json_uint (value, &number)
         && number == expected;
}

/* Completes @trial, which has its row, its seed and empty samples. The strings stay in
 * @run. Returns FALSE unless @run is what quo_sweep_write_trial() writes for it. */
static gboolean
read_trial (const QuoJson *run,
            guint          n_measures,
            QuoTrial      *trial)
{
  guint n = 4 + n_measures;

  if (!quo_part_holds (run, QUO_JSON_ARRAY) || quo_json_length (run) < n
      || !is_number (quo_json_nth (run, 0), trial->scenario)
      || !is_number (quo_json_nth (run, 1), trial->seed)
      || !quo_part_holds (quo_json_nth (run, 2), QUO_JSON_BOOL))
    return FALSE;
  for (guint i = 0; i < n_measures; i++)
    if (!read_samples (quo_json_nth (run, 4 + i), trial->samples[i]))
      return FALSE;

  trial->is_cut_short = quo_json_truth (quo_json_nth (run, 2));
  if (quo_part_holds (quo_json_nth (run, 3), QUO_JSON_STRING))
    trial->finding = (char *) quo_json_text (quo_json_nth (run, 3));
  else if (!quo_part_holds (quo_json_nth (run, 3), QUO_JSON_NULL))
    return FALSE;
  if (quo_json_length (run) > n && quo_part_holds (quo_json_nth (run, n), QUO_JSON_STRING))
    trial->reason = (char *) quo_json_text (quo_json_nth (run, n++));
  if (quo_json_length (run) > n && quo_part_holds (quo_json_nth (run, n), QUO_JSON_BOOL))
    trial->is_writes_only = quo_json_truth (quo_json_nth (run, n++));

  return quo_json_length (run) == n;
}

/* Parts written before 0.4.0 have no digests. Returns FALSE if they are damaged. */
static gboolean
read_digest (const QuoPartFile *file,
             guint              n_rows,
             QuoTrial          *trial)
{
  const QuoJson *digests = quo_json_get (file->root, "event-digests");

  if (digests == NULL)
    return TRUE;
  if (!quo_part_holds (digests, QUO_JSON_ARRAY) || quo_json_length (digests) != n_rows
      || !quo_part_holds (quo_json_nth (digests, trial->scenario), QUO_JSON_STRING))
    return FALSE;
  trial->digest = (char *) quo_json_text (quo_json_nth (digests, trial->scenario));

  return TRUE;
}

/* Parts written before 0.5.0, or without --failed, have no harm. Returns FALSE if it is damaged. */
static gboolean
read_harm (const QuoPartFile *file,
           guint              nth,
           QuoTrialHarm      *harm)
{
  const QuoJson *runs = quo_json_get (file->root, "harm");

  if (runs == NULL)
    return TRUE;

  return quo_part_holds (runs, QUO_JSON_ARRAY)
         && quo_json_length (runs) == quo_json_length (file->content)
         && quo_sweep_read_harm (quo_json_nth (runs, nth), harm);
}

/* @index counts the runs of the undivided sweep. */
static gboolean
tell_run (const QuoPartFile    *file,
          const QuoExplorePlan *plan,
          guint                 index,
          QuoTrialFunc          func,
          gpointer              user_data)
{
  g_autoptr (GPtrArray) samples =
    g_ptr_array_new_with_free_func ((GDestroyNotify) quo_samples_free);
  g_autofree char *finding = NULL;
  g_auto (QuoTrialHarm) harm = { .event = QUO_NO_EVENT };
  guint nth = index / file->place.n_parts;
  QuoTrial trial = {
    .scenario = index / plan->n_seeds, .seed = plan->first_seed + index % plan->n_seeds
  };

  for (guint i = 0; plan->measures[i] != NULL; i++)
    g_ptr_array_add (samples, quo_samples_new ());
  trial.samples = (QuoSamples **) samples->pdata;
  if (!quo_part_holds (file->content, QUO_JSON_ARRAY) || nth >= quo_json_length (file->content)
      || !read_trial (quo_json_nth (file->content, nth), samples->len, &trial)
      || !read_digest (file, plan->n_scenarios, &trial) || !read_harm (file, nth, &harm))
    return FALSE;
  trial.harm = harm;
  if (!file->is_versioned && trial.finding != NULL)
    trial.finding = finding = quo_part_recaption (plan->scenarios[trial.scenario], trial.finding);
  func (&trial, user_data);

  return TRUE;
}

static gboolean
refuse (const QuoPartFile  *file,
        GError            **error)
{
  return file->matches_key ? quo_part_malformed (file, error) : quo_part_mismatch (file, error);
}

/* Calls @func with each run of @parts, in the order of the undivided sweep. Fails if a
 * run is missing, surplus or damaged. */
gboolean
quo_sweep_tell_parts (GPtrArray             *parts,
                      const QuoExplorePlan  *plan,
                      QuoTrialFunc           func,
                      gpointer               user_data,
                      GError               **error)
{
  guint n_runs = plan->n_scenarios * plan->n_seeds;

  for (guint i = 0; i < n_runs; i++)
    {
      const QuoPartFile *file = parts->pdata[i % parts->len];

      if (file->is_partial)
        {
          g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_FILE,
                       _("%s: part %u of %u was interrupted; run it again"), file->name,
                       file->place.part, parts->len);
          return FALSE;
        }
      if (!tell_run (file, plan, i, func, user_data))
        return refuse (file, error);
    }
  for (guint i = 0; i < parts->len; i++)
    {
      const QuoPartFile *file = parts->pdata[i];

      if (quo_json_length (file->content) != quo_parallel_share (i + 1, parts->len, n_runs))
        return refuse (file, error);
    }

  return TRUE;
}
