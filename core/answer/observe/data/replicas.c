/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Words what the monitor knows about the stores: convergence and siblings. */

#include "answer/observe/data/data-private.h"

#include "answer/observe/checks.h"
#include "run/verdict-stores.h"
#include "sim/pending-events.h"

/* Bounds on the values in a sentence and the copies in a finding. */
#define LISTED_MAX 3
#define COPIES_MAX 16

const QuoFindingKind quo_kind_siblings = { "siblings", QUO_CLASS_DETAIL };
static const QuoFindingKind kind_unseen
  = { "not-yet-converged", QUO_CLASS_DETAIL, .is_aside = TRUE };
static const QuoFindingKind kind_unsettled
  = { "not-yet-converged", QUO_CLASS_PURPOSE, QUO_MODEL_BIT (QUO_MODEL_EVENTUAL) };

static void
explain_divergence (QuoSurvey *self, QuoFinding *finding, const QuoFinalKey *key)
{
  if (self->is_only_reordered)
    finding->cause = g_strdup (_ ("They delivered the same writes in different orders"));
  else if (key->state == QUO_KEY_STUCK && self->data->no_repair != NULL)
    finding->cause = g_strdup (_ (self->data->no_repair));
}

/* The nodes that are behind are those without the value that was stored last. */
static GArray *
list_behind (QuoSurvey *self, const QuoFinalKey *key)
{
  g_autoptr (GArray) copies = quo_monitor_final_copies (self->monitor, key->key);
  GArray *behind = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoFinalCopy latest = key->newer;

  quo_each (const QuoFinalCopy, copy, copies)
    if (copy->event > latest.event)
      latest = *copy;
  quo_each (const QuoFinalCopy, copy, copies)
    if (copy->value != latest.value || key->state < QUO_KEY_UNEQUAL)
      g_array_append_val (behind, copy->node);
  return behind;
}

static QuoWorkStatus
report (QuoSurvey *self, const QuoFinalKey *key, gboolean is_open)
{
  g_autoptr (GArray) behind = is_open && self->work != NULL ? list_behind (self, key) : NULL;

  return quo_survey_report (self,
                            (QuoWork){ QUO_WORK_REPLICAS,
                                       (char *) quo_trace_name (self->trace, key->key), 0, behind,
                                       key->diverged, is_open ? QUO_TIME_NEVER : key->changed });
}

static void
add_copy (QuoSurvey *self, QuoFinding *finding, const QuoFinalCopy *copy)
{
  quo_finding_add_node (finding, copy->node);
  quo_finding_add_value (finding, copy->node, quo_trace_name (self->trace, copy->value));
  if (copy->event > 0)
    quo_finding_add_evidence (finding, copy->event);
}

static QuoFinding *
add_key (QuoSurvey *self, const QuoFindingKind *kind, const QuoFinalKey *key, GArray *copies)
{
  QuoFinding *finding = quo_survey_add (self, kind, FALSE, key->newer.event);

  finding->key = g_strdup (quo_trace_name (self->trace, key->key));
  finding->time = key->since;
  quo_each (const QuoFinalCopy, copy, copies)
    if (copies->len <= COPIES_MAX || copy->node == key->older.node || copy->node == key->newer.node)
      add_copy (self, finding, copy);

  return finding;
}

/* Returns "“1” on A and B; no value on C". It consumes @copies. */
static const char *
list_copies (QuoSurvey *self, GArray *copies)
{
  const char *list = "";

  for (guint n = 0; copies->len > 0 && n < LISTED_MAX; n++)
    {
      g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));
      gint64 value = g_array_index (copies, QuoFinalCopy, 0).value;
      guint n_left = 0;

      quo_each (const QuoFinalCopy, copy, copies)
        if (copy->value == value)
          g_array_append_val (nodes, copy->node);
        else
          g_array_index (copies, QuoFinalCopy, n_left++) = *copy;
      g_array_set_size (copies, n_left);
      list = quo_survey_text (self, "%s%s%s", list, n > 0 ? "; " : "",
                              /* Translators: a value and a list of nodes. */
                              quo_survey_text (self, _ ("%s on %s"), quo_survey_value (self, value),
                                               quo_survey_nodes (self, nodes)));
    }

  return copies->len > 0 ? quo_survey_text (self, "%s; …", list) : list;
}

/* Returns the nodes that lack the latest value of @key even after the continuation, or NULL. */
static GArray *
find_stuck_nodes (QuoSurvey *self, const char *key)
{
  if (self->recovery == NULL)
    return NULL;
  quo_each (const QuoWork, work, self->recovery->work)
    if (work->kind == QUO_WORK_REPLICAS && work->closed == QUO_TIME_NEVER && work->number == 0
        && g_strcmp0 (work->key, key) == 0 && work->nodes->len > 0)
      return work->nodes;
  return NULL;
}

/* Returns the finding on an update of @key that has not reached all nodes, or NULL. */
static const QuoFinding *
find_spread (QuoSurvey *self, const char *key)
{
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind == &quo_kind_spread && finding->count < self->n_nodes
        && g_str_equal (finding->key, key))
      return finding;
  return NULL;
}

/* Whether none of @nodes has @value at the end. */
static gboolean
is_absent_from (QuoSurvey *self, GArray *nodes, const QuoFinalKey *key, const char *value)
{
  quo_each (const guint, node, nodes)
    {
      gint64 stored = 0;

      quo_monitor_stored_value (self->monitor, *node, key->key, &stored);
      if (g_str_equal (quo_trace_name (self->trace, stored), value))
        return FALSE;
    }
  return TRUE;
}

/* Whether a running node ends with a value other than @value. */
static gboolean
has_rival (QuoSurvey *self, const QuoFinalKey *key, const char *value)
{
  g_autoptr (GArray) copies = quo_monitor_final_copies (self->monitor, key->key);

  quo_each (const QuoFinalCopy, copy, copies)
    if (copy->value != 0 && !g_str_equal (quo_trace_name (self->trace, copy->value), value))
      return TRUE;
  return FALSE;
}

static void
describe_divergence (QuoSurvey *self, QuoFinding *finding, const QuoFinalKey *key, const char *list)
{
  const char *title = quo_alert_kind_title (QUO_ALERT_NO_CONVERGENCE);
  const QuoFinding *spread = find_spread (self, finding->key);
  GArray *stuck = find_stuck_nodes (self, finding->key);
  const char *value
    = spread != NULL ? g_array_index (spread->values, QuoFindingValue, 0).text : NULL;
  gboolean misses_update
    = spread != NULL && stuck != NULL && is_absent_from (self, stuck, key, value);
  /* The sentence about the update ends with its rival, to which "it" would seem to refer. */
  gboolean names_nodes = misses_update && !has_rival (self, key, value);

  finding->names_stuck_nodes = names_nodes;
  if (names_nodes)
    /* Translators: a sentence about an update, and the nodes that it does not reach. */
    quo_finding_describe (finding, title, _ ("%s, and never reaches %s"), spread->sentence,
                          quo_survey_nodes (self, stuck));
  else if (misses_update)
    quo_finding_describe (finding, title, "%s", spread->sentence);
  else
    quo_finding_describe (finding, title, _ ("The replicas of key %s have differed since %s: %s"),
                          finding->key, quo_survey_time (self, key->diverged), list);
}

static void
add_divergence (QuoSurvey *self, const QuoFinalKey *key, guint n_keys, QuoWorkStatus work_status)
{
  g_autoptr (GArray) copies = quo_monitor_final_copies (self->monitor, key->key);
  QuoFinding *finding = add_key (self, &quo_kind_no_convergence, key, copies);
  const char *list = list_copies (self, copies);

  finding->time = key->diverged;

  /* A scenario may expect an old copy in order to show that quorums hide it. */
  gboolean may_be_hidden
    = work_status == QUO_WORK_STATUS_UNTESTED && !self->semantics->has_lone_reads;
  gboolean is_harm = !may_be_hidden && quo_survey_judge (self, finding, work_status);

  /* The list has only applied values, so it could contradict the entries of a log. */
  gboolean is_misleading = work_status == QUO_WORK_STATUS_UNSEEN
                           && quo_declaration_find_use (self->declaration, QUO_USE_LOG) >= 0;

  if (!is_harm)
    finding->kind = is_misleading ? &kind_unseen : &kind_unsettled;
  finding->count = n_keys;
  if (n_keys > 1)
    list = quo_survey_text (self,
                            g_dngettext (GETTEXT_PACKAGE, "%s (%u key differs)",
                                         "%s (%u keys differ)", n_keys),
                            list, n_keys);
  if (is_harm)
    describe_divergence (self, finding, key, list);
  else if (work_status == QUO_WORK_STATUS_UNSEEN)
    quo_finding_describe (finding, _ ("Replica behind"),
                          _ ("New reads of key %s agree, although its replicas differ: %s"),
                          finding->key, list);
  else
    quo_finding_describe (finding, _ ("Not yet converged"),
                          _ ("The replicas of key %s still differ when the run ends: %s"),
                          finding->key, list);
  explain_divergence (self, finding, key);
}

/* Returns "x = “1”, y = “2”", or only the number of keys. */
static const char *
list_keys (QuoSurvey *self, GArray *keys)
{
  const char *list = NULL;

  if (keys->len > LISTED_MAX)
    return quo_survey_text (self, g_dngettext (GETTEXT_PACKAGE, "%u key", "%u keys", keys->len),
                            keys->len);
  quo_each (const QuoFinalKey, key, keys)
    {
      const char *name = quo_trace_name (self->trace, key->key);
      const char *item
        = key->newer.value == 0
            ? quo_survey_text (self, _ ("the absence of %s"), name)
            : quo_survey_text (self, "%s = %s", name, quo_survey_value (self, key->newer.value));

      list = list != NULL ? quo_survey_text (self, "%s, %s", list, item) : item;
    }

  return list;
}

static void
add_convergence (QuoSurvey *self, const QuoFinalKey *last, GArray *keys)
{
  g_autoptr (GArray) copies = quo_monitor_final_copies (self->monitor, last->key);
  QuoFinding *finding = add_key (self, &quo_kind_converged, last, copies);
  gboolean is_alone = TRUE, has_absent = FALSE;

  quo_each (const QuoFinalKey, key, keys)
    is_alone &= key->older.node == last->newer.node && key->newer.node == last->newer.node;
  for (guint i = 0; i < self->n_nodes; i++)
    has_absent |= !quo_sim_is_running (self->sim, i);
  finding->count = keys->len;
  if (is_alone && copies->len == 1)
    /* Translators: a node, and a list such as “x = 1, y = 2”. */
    quo_finding_describe (finding, _ ("One copy"), _ ("%s has the only live copy at the end: %s"),
                          quo_survey_node (self, last->newer.node), list_keys (self, keys));
  else if (!quo_trace_has_same_nodes_since (self->index, last->since))
    quo_finding_describe (finding, _ ("Converged"),
                          /* Translators: a list such as “x = 1, y = 2”. */
                          has_absent ? _ ("The running replicas agree on %s at the end")
                                     : _ ("The replicas agree on %s at the end"),
                          list_keys (self, keys));
  else
    quo_finding_describe (finding, _ ("Converged"),
                          /* Translators: a list such as “x = 1, y = 2”, and a time. */
                          has_absent ? _ ("The running replicas converged on %s at %s")
                                     : _ ("The replicas converged on %s at %s"),
                          list_keys (self, keys), quo_survey_time (self, last->since));
}

/* Equal counters may consist of different updates, so a lag leaves the outcome open. @is_lagging
 * is set if a replica lacks a removal, which the monitor does not count as lag. */
static void
add_wrong_value (QuoSurvey *self, const QuoFinalKey *key, gboolean is_lagging)
{
  g_autoptr (GArray) copies = quo_monitor_final_copies (self->monitor, key->key);
  g_autofree QuoReplicaHealth *replicas = g_new0 (QuoReplicaHealth, self->n_nodes);
  QuoFinding *finding = add_key (self, &quo_kind_wrong_value, key, copies);
  gboolean is_open = FALSE;
  QuoHealth health;

  quo_monitor_health (self->monitor, quo_run_lag_threshold (self->run), &health, replicas);
  quo_each (const QuoFinalCopy, copy, copies)
    {
      is_lagging |= replicas[copy->node].n_missing > 0;
      is_open |= replicas[copy->node].n_missing > 0 && !replicas[copy->node].is_over;
    }

  QuoWorkStatus work_status = report (self, key, is_lagging);

  if (self->recovery != NULL)
    is_open = work_status == QUO_WORK_STATUS_SETTLING;
  self->has_stuck_finding |= work_status == QUO_WORK_STATUS_STUCK;
  finding->standing = is_open ? QUO_STANDING_OUTCOME : QUO_STANDING_HARM;

  /* An update that a crashed or partitioned replica still has is stuck, and not lost. */
  gboolean is_stranded = is_lagging && !is_open && !quo_run_expects_finding (self->run, finding);

  if (is_stranded)
    {
      finding->kind = &quo_kind_no_convergence;
      quo_finding_describe (finding, quo_alert_kind_title (QUO_ALERT_NO_CONVERGENCE),
                            _ ("Key %s has %s, which lacks an update that cannot reach every "
                               "running replica"),
                            finding->key, list_copies (self, copies));
      return;
    }
  quo_finding_describe (finding, is_open ? _ ("Not yet converged") : _ ("Wrong value"),
                        is_open
                          ? _ (
                            "Key %s has %s, which does not yet include every acknowledged update")
                          : _ (
                            "Key %s ends with %s, which does not match the acknowledged updates"),
                        finding->key, list_copies (self, copies));
}

/* The monitor follows only the writes of registers. Sets and counters are judged by their values. */
static gint64
find_wrong_key (QuoSurvey *self, GArray *keys, gboolean *ret_is_lagging)
{
  *ret_is_lagging = FALSE;
  if (quo_sim_result_syntax (self->sim).type == QUO_RESULT_REGISTER)
    return -1;

  gint64 wrong = quo_run_find_wrong_key (self->run, keys);

  return wrong >= 0 ? wrong : quo_survey_find_undone_removal (self, keys, ret_is_lagging);
}

/* Reports the worst divergence, and the oldest of those; or else the last key to converge. */
static void
add_final_state (QuoSurvey *self)
{
  g_autoptr (GArray) keys
    = quo_monitor_final_keys (self->monitor, quo_run_lag_threshold (self->run));
  const QuoFinalKey *worst = NULL, *last = NULL;
  gboolean is_lagging = FALSE;
  gint64 wrong = find_wrong_key (self, keys, &is_lagging);
  QuoWorkStatus worst_work_status = QUO_WORK_STATUS_CLOSED;
  guint n_divergent = 0;

  quo_each (const QuoFinalKey, key, keys)
    {
      if (key->key == wrong)
        add_wrong_value (self, key, is_lagging);
      else if (key->state < QUO_KEY_UNEQUAL)
        report (self, key, FALSE);
      if (last == NULL || key->since > last->since)
        last = key;
      if (key->state < QUO_KEY_UNEQUAL)
        continue;

      QuoWorkStatus work_status = report (self, key, TRUE);

      /* Under constant writes, copies may differ all the time although each one keeps up. */
      if (work_status == QUO_WORK_STATUS_OVERDUE && !key->is_overdue)
        work_status = QUO_WORK_STATUS_UNTESTED;
      if (worst == NULL || work_status > worst_work_status
          || (work_status == worst_work_status && key->diverged < worst->diverged))
        worst = key;
      worst_work_status = MAX (worst_work_status, work_status);
      n_divergent++;
    }
  if (worst != NULL)
    add_divergence (self, worst, n_divergent, worst_work_status);
  else if (wrong < 0 && last != NULL && last->since > 0 && self->n_nodes > 1)
    add_convergence (self, last, keys);
}

static void
add_siblings (QuoSurvey *self)
{
  gint64 key, value;
  guint32 event = quo_monitor_first_siblings (self->monitor, &key, &value);

  if (event == QUO_NO_EVENT)
    return;

  QuoFinding *finding = quo_survey_add (self, &quo_kind_siblings, FALSE, event);
  QuoFinalCopy copy = { quo_trace_node (self->trace, event), value, event };

  finding->key = g_strdup (quo_trace_name (self->trace, key));
  add_copy (self, finding, &copy);
  quo_finding_describe (finding, _ ("Siblings"),
                        _ ("%s kept concurrent writes to %s as siblings at %s: %s"),
                        quo_survey_node (self, copy.node), finding->key,
                        quo_survey_time (self, finding->time), quo_survey_value (self, value));
}

void
quo_survey_replicas (QuoSurvey *self)
{
  add_final_state (self);
  add_siblings (self);
}
