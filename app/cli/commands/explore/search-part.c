/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes and joins the parts of a search. A part keeps totals for each of its pieces, so
 * that joining can stop counting at the run where the undivided search stops. */

#include "cli/commands/explore/search.h"
#include "cli/output/json.h"
#include "explore/goals.h"
#include "json/members.h"

#include <string.h>

/* The members of a piece, by QuoTrialResult. */
static const char *const count_keys[] = { "passed", "failed", "undecided", "cut-short" };
static const char *const reason_keys[QUO_N_TRIAL_RESULTS] = {
  [QUO_TRIAL_UNDECIDED] = "undecided-reason",
  [QUO_TRIAL_CUT_SHORT] = "limit",
};

static void
write_piece (JsonBuilder *json, const QuoTotals *piece)
{
  json_builder_begin_object (json);
  for (guint i = 0; i < QUO_N_TRIAL_RESULTS; i++)
    {
      quo_cli_json_int (json, count_keys[i], piece->counts[i]);
      if (reason_keys[i] != NULL)
        quo_cli_json_text (json, reason_keys[i], piece->reasons[i]);
    }
  quo_cli_json_int (json, "writes-only", piece->n_writes_only);
  json_builder_end_object (json);
}

JsonNode *
quo_search_part_content (const QuoSearchResult *result)
{
  g_autoptr (JsonBuilder) json = json_builder_new ();

  json_builder_begin_object (json);
  quo_cli_json_int (json, "runs", result->n_runs);
  quo_cli_json_begin_array (json, "pieces");
  for (guint i = 0; i < result->pieces->len; i++)
    write_piece (json, &g_array_index (result->pieces, QuoTotals, i));
  json_builder_end_array (json);
  quo_search_store_anomalies (result, json);
  if (result->scenario != NULL)
    {
      g_autofree char *text = quo_scenario_to_json (result->scenario);

      if (result->is_anomaly)
        quo_cli_json_bool (json, "anomaly", TRUE);
      quo_cli_json_int (json, "tried", result->n_tried);
      quo_cli_json_int (json, "drawn", result->n_faults_drawn);
      quo_cli_json_text (json, "finding", result->finding);
      quo_cli_json_text (json, "scenario", text);
    }
  json_builder_end_object (json);

  return json_builder_get_root (json);
}

static guint
count_of (const QuoJson *object, const char *key)
{
  guint count = 0;

  quo_part_count (quo_json_get (object, key), G_MAXINT, &count);

  return count;
}

static gboolean
has_counterexample (const QuoPartFile *file)
{
  return quo_json_get (file->content, "scenario") != NULL;
}

static gboolean
are_pieces_valid (const QuoPartFile *file)
{
  const QuoJson *pieces = quo_json_get (file->content, "pieces");
  guint n_failed = 0;

  for (guint nth = 0; nth < quo_json_length (pieces); nth++)
    {
      const QuoJson *piece = quo_json_nth (pieces, nth);
      QuoTotals totals = { 0 };

      for (guint i = 0; i < QUO_N_TRIAL_RESULTS; i++)
        if (!quo_part_count (quo_json_get (piece, count_keys[i]),
                             QUO_SEARCH_PIECE - quo_totals_n_runs (&totals), &totals.counts[i]))
          return FALSE;
      n_failed += totals.counts[QUO_TRIAL_FAILED];
    }

  return quo_part_holds (pieces, QUO_JSON_ARRAY) && n_failed == (guint) has_counterexample (file);
}

static gboolean
is_valid (const QuoPartFile *file)
{
  guint n_runs = 0;

  if (!quo_part_count (quo_json_get (file->content, "runs"), G_MAXINT, &n_runs)
      || (file->is_versioned && !are_pieces_valid (file)))
    return FALSE;

  return !has_counterexample (file)
         || (n_runs > 0
             && quo_part_holds (quo_json_get (file->content, "scenario"), QUO_JSON_STRING)
             && quo_part_holds (quo_json_get (file->content, "finding"), QUO_JSON_STRING));
}

/* An unversioned part records only the number that its last run has in the undivided search. */
static void
count_unversioned_piece (const QuoPartFile *file, guint index, QuoTotals *totals)
{
  guint last = count_of (file->content, "runs");
  guint n_left = last - MIN (last, index * QUO_SEARCH_PIECE);
  guint n_failed = has_counterexample (file) && n_left > 0 && n_left <= QUO_SEARCH_PIECE;

  quo_totals_add (totals, QUO_TRIAL_PASSED, MIN (n_left, QUO_SEARCH_PIECE) - n_failed, NULL);
  quo_totals_add (totals, QUO_TRIAL_FAILED, n_failed, NULL);
}

/* @index counts the pieces of the undivided search. */
static void
count_piece (const QuoPartFile *file, guint index, QuoTotals *totals)
{
  const QuoJson *pieces = quo_json_get (file->content, "pieces");
  guint nth = index / file->place.n_parts;
  const QuoJson *piece = nth < quo_json_length (pieces) ? quo_json_nth (pieces, nth) : NULL;

  for (guint i = 0; piece != NULL && i < QUO_N_TRIAL_RESULTS; i++)
    quo_totals_add (totals, (QuoTrialResult) i, count_of (piece, count_keys[i]),
                    reason_keys[i] != NULL ? quo_json_get_text (piece, reason_keys[i]) : NULL);
  if (piece != NULL)
    totals->n_writes_only += MIN (count_of (piece, "writes-only"), count_of (piece, "passed"));
}

/* Counts the pieces up to run @last of the undivided search, and names unfinished parts. */
static void
count_runs (GPtrArray *parts, const QuoSearchPlan *plan, guint last, QuoSearchResult *result)
{
  QuoTotals *totals = &result->totals;
  g_autofree gboolean *is_unfinished = g_new0 (gboolean, parts->len);

  g_assert (parts->len > 0);
  for (guint index = 0; index * QUO_SEARCH_PIECE < last; index++)
    {
      const QuoPartFile *file = parts->pdata[index % parts->len];
      guint n_before = quo_totals_n_runs (totals);
      guint n_expected = n_before + MIN (QUO_SEARCH_PIECE, last - index * QUO_SEARCH_PIECE);

      if (file->is_versioned)
        count_piece (file, index, totals);
      else
        count_unversioned_piece (file, index, totals);
      is_unfinished[index % parts->len] |= quo_totals_n_runs (totals) < n_expected;
      if (index * QUO_SEARCH_PIECE < plan->n_examined
          && quo_json_get (file->content, "anomalies") != NULL)
        result->n_examined += quo_totals_n_runs (totals) - n_before;
    }
  for (guint i = 0; i < parts->len; i++)
    if (is_unfinished[i])
      g_printerr (_ ("quorate-cli: %s: part %u of %u is unfinished\n"),
                  ((const QuoPartFile *) parts->pdata[i])->name, i + 1, parts->len);
}

static gboolean
read_counterexample (const QuoPartFile *file, QuoSearchResult *result, GError **error)
{
  const char *text = quo_json_get_text (file->content, "scenario");
  const char *finding = quo_json_get_text (file->content, "finding");

  result->scenario = quo_scenario_new_from_data (file->name, text, strlen (text), error);
  if (result->scenario == NULL)
    return FALSE;
  result->n_runs = count_of (file->content, "runs");
  result->is_anomaly = quo_json_get (file->content, "anomaly") != NULL;
  result->n_tried = count_of (file->content, "tried");
  result->n_faults_drawn = count_of (file->content, "drawn");
  result->finding
    = file->is_versioned ? g_strdup (finding) : quo_part_recaption (result->scenario, finding);

  return TRUE;
}

/* Combines @parts from quo_part_read(). The part that failed after the fewest runs has the
 * counterexample of the undivided search. */
gboolean
quo_search_join (GPtrArray *parts,
                 const QuoSearchPlan *plan,
                 QuoSearchResult *ret_result,
                 GError **error)
{
  const QuoPartFile *first = parts->pdata[0];
  g_autoptr (QuoGoals) goals = quo_goals_new (plan->scenario, plan->only, error);
  const QuoPartFile *best = NULL;
  guint last = plan->n_runs;
  gboolean lacks_anomalies = FALSE;

  if (goals == NULL)
    return FALSE;
  for (guint i = 0; i < parts->len; i++)
    {
      const QuoPartFile *file = parts->pdata[i];

      if (!is_valid (file))
        return quo_part_malformed (file, error);
      /* Unversioned searches rounded --runs up to whole pieces. */
      if (!file->matches_key && count_of (file->content, "runs") >= plan->n_runs + QUO_SEARCH_PIECE)
        return quo_part_mismatch (file, error);
      if (has_counterexample (file) && (best == NULL || count_of (file->content, "runs") < last))
        {
          best = file;
          last = count_of (file->content, "runs");
        }
    }
  if (first->matches_key)
    quo_goals_list (goals, plan->scenario, &ret_result->checklist);
  for (guint i = 0; i < parts->len; i++)
    {
      const QuoPartFile *file = parts->pdata[i];

      if (!quo_search_load_anomalies (file->content, last, ret_result))
        return quo_part_malformed (file, error);
      lacks_anomalies |= quo_json_get (file->content, "anomalies") == NULL;
    }
  if (lacks_anomalies && best == NULL)
    g_printerr ("%s\n", _ ("Anomalies are unknown for the parts that do not record them."));
  count_runs (parts, plan, last, ret_result);
  ret_result->n_runs = quo_totals_n_runs (&ret_result->totals);
  if (best == NULL)
    return TRUE;

  return read_counterexample (best, ret_result, error)
         && (quo_scenario_protocol (ret_result->scenario) == quo_scenario_protocol (plan->scenario)
             || quo_part_mismatch (best, error));
}
