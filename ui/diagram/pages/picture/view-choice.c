/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Picks the view that shows a run best. */

#include "diagram/pages/picture/view-choice.h"

#include "check/workloads/workload.h"
#include "contract/meaning.h"
#include "diagram/classes-private.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/graph/layout.h"
#include "diagram/shared/rounds.h"
#include "run/explanations.h"
#include "run/index.h"
#include "run/strongest.h"
#include "run/traits.h"
#include "story/figure/story.h"

/* A larger cluster does not fit into lanes. */
#define LANES_MAX 12

/* So many lanes leave room for labels. */
#define LANES_GOOD 8

/* A short log is drawn whole. Only a few of its texts and clocks fit side by side. */
#define LOG_EVENTS_SHORT 100
#define LOG_EVENTS_FEW   12
#define LOG_HOSTS_FEW    6

/* Returns how many steps of a narration @picture has. */
static guint
count_steps (QuoRun *run, const QuoPicture *picture)
{
  return !picture->is_bare && quo_run_is_narrated (run)
           ? quo_scenario_n_story (quo_run_scenario (run))
           : 0;
}

static guint
count_steps_showing (QuoRun *run, const QuoPicture *picture, const char *id)
{
  QuoScenario *scenario = quo_run_scenario (run);
  guint n = 0;

  for (guint i = count_steps (run, picture); i-- > 0;)
    n += g_strcmp0 (quo_scenario_story (scenario, i)->show, id) == 0 ? 1 : 0;
  return n;
}

static gboolean
is_about_clocks (QuoRun *run, const QuoPicture *picture)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));

  return (quo_run_evidence (run) != NULL
            ? quo_declaration_find_use (declaration, QUO_USE_STAMP) >= 0
            : quo_declaration_is_about (declaration, QUO_ABOUT_CLOCKS))
         && quo_space_time_diagram.is_offered (run)
         && count_steps_showing (run, picture, "space-time")
              >= count_steps_showing (run, picture, "sequence");
}

/* Whether a node changes a version vector, which is any vector but its clock. */
static gboolean
has_versions (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoFieldSpec *fields = quo_trace_declaration (trace)->fields;

  for (guint32 i = 0; quo_run_scenario (run) != NULL && i < quo_trace_length (trace); i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      quo_trace_changes (trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        if (fields[change.field].shape == QUO_SHAPE_VECTOR
            && fields[change.field].use != QUO_USE_STAMP
            && quo_trace_kind (trace, i) != QUO_EVENT_CRASH)
          return TRUE;
    }
  return FALSE;
}

static const QuoVerdict *
get_verdict (QuoRun *run, const QuoPicture *picture, QuoModel model)
{
  return quo_verdicts_get (picture->verdicts != NULL ? picture->verdicts
                                                     : quo_run_verdicts_on (run, model),
                           model);
}

/* A cycle of transactions lies in what they read and wrote, and not in any message. So does the
 * absence of one, if the user asks for that model. Returns that model + 1, or 0. */
static guint
find_transaction_model (QuoRun *run, const QuoPicture *picture)
{
  const QuoVerdict *verdict = picture->model > 0 ? get_verdict (run, picture, picture->model - 1)
                                                 : quo_run_answer (run)->main->verdict;

  return verdict != NULL && quo_model_spec (verdict->model)->scope == QUO_SCOPE_TRANSACTIONS
             && (verdict->kind == QUO_VERDICT_HOLDS ? picture->model > 0 : verdict->n_edges > 0)
           ? verdict->model + 1
           : 0;
}

/* Unless a narration or a violation has another point, that of an epidemic is how it spreads. */
static gboolean
is_about_spread (QuoRun *run, const QuoPicture *picture)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  /* Only lanes show a partition. */
  for (guint i = 0; quo_trace_n_nodes (trace) <= LANES_GOOD && i < n; i++)
    if ((faults[i]->kind & QUO_FAULTS_BLOCKING) != 0)
      return FALSE;
  return quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_SPREAD)
         && quo_trace_n_nodes (trace) > LANES_MAX / 2 && !quo_run_is_short (run)
         && quo_run_answer (run)->main->standing != QUO_STANDING_VIOLATED
         && count_steps (run, picture) == 0;
}

/* Whether an update reaches a second node. */
static gboolean
has_spread (QuoRun *run)
{
  if (!quo_spread_diagram.is_offered (run))
    return FALSE;

  g_autoptr (QuoRounds) rounds = quo_rounds_new (run);

  return rounds->contacts->len > 1;
}

/* Whether the links decide how the updates of one key spread, and the end of the run shows its outcome. A few nodes
 * have room for all their messages in lanes. */
static gboolean
is_about_topology (QuoRun *run, const QuoPicture *picture)
{
  static const char *const outcomes[] = { "spread", "no-convergence", NULL };
  QuoTrace *trace = quo_run_trace (run);
  guint n = quo_trace_n_nodes (trace);

  if (!quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_SPREAD)
      || quo_run_scenario (run) == NULL || n <= LANES_MAX / 2 || n > QUO_GRAPH_LAYOUT_SPACING_MAX
      || quo_sim_get_config (quo_run_sim (run))->network.neighbour_start == NULL
      || count_steps (run, picture) > 0
      || !g_strv_contains (outcomes, quo_run_answer (run)->main->kind->id))
    return FALSE;

  g_autoptr (QuoRounds) rounds = quo_rounds_new (run);
  const GPtrArray *updates = rounds->updates->all;

  for (guint i = 1; i < updates->len; i++)
    if (((QuoUpdate *) updates->pdata[i])->key != ((QuoUpdate *) updates->pdata[0])->key)
      return FALSE;
  return rounds->contacts->len > 1;
}

/* A cycle explains more than one wrong read. Returns the number + 1 of the weakest level whose
 * violation is a cycle, if that of the history's own model is none, and else 0. */
static guint
find_cycle_model (QuoRun *run, const QuoPicture *picture)
{
  static const QuoModel levels[] = { QUO_MODEL_READ_UNCOMMITTED, QUO_MODEL_READ_COMMITTED,
                                     QUO_MODEL_SNAPSHOT_ISOLATION, QUO_MODEL_SERIALIZABLE };
  const QuoVerdict *own = get_verdict (run, picture, quo_run_default_model (run));

  if (own == NULL || own->kind != QUO_VERDICT_VIOLATED || own->n_edges > 1
      || quo_model_spec (own->model)->scope != QUO_SCOPE_TRANSACTIONS)
    return 0;
  for (guint i = 0; i < G_N_ELEMENTS (levels); i++)
    {
      /* Only the level that is chosen needs an explanation. */
      g_autoptr (QuoVerdict) bare
        = picture->verdicts == NULL ? quo_run_check (run, levels[i], NULL, -1, NULL) : NULL;
      const QuoVerdict *verdict = bare != NULL ? bare : get_verdict (run, picture, levels[i]);

      if (verdict != NULL && verdict->kind == QUO_VERDICT_VIOLATED && verdict->n_edges > 1)
        return levels[i] + 1;
      /* The stronger levels fail at the same read. */
      if (verdict != NULL && verdict->kind == QUO_VERDICT_VIOLATED
          && verdict->culprit == own->culprit)
        break;
    }
  return 0;
}

/* A history shows the verdict that decides it. That of a workload may have nothing to mark. */
static void
choose_verdict (QuoRun *run, QuoPicture *picture)
{
  g_autoptr (QuoAnswer) answer = quo_answer_new (run, -1, picture->verdicts);

  if (answer->main->kind != &quo_kind_workload)
    picture->model = quo_run_trace (run) == NULL ? find_cycle_model (run, picture) : 0;
  else if (!quo_finding_is_bad (answer->main)
           && !quo_checker_replaces_models (quo_run_history (run)))
    picture->hidden |= QUO_FIGURE_VERDICT;
}

static const QuoDiagramClass *
choose_view (QuoRun *run, QuoPicture *picture)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  if (trace == NULL || quo_run_has_unobserved_messages (run))
    {
      if (picture->model == 0 && (picture->verdicts != NULL || !picture->never_checks))
        choose_verdict (run, picture);
      return &quo_history_diagram;
    }
  if (info != NULL && info->n_records <= LOG_EVENTS_SHORT
      && (info->n_records > LOG_EVENTS_FEW || info->lanes->len > LOG_HOSTS_FEW))
    return &quo_sequence_diagram;
  if (is_about_clocks (run, picture))
    return &quo_space_time_diagram;
  if (info != NULL && info->statements != NULL)
    return &quo_sequence_diagram;
  if (info == NULL && find_transaction_model (run, picture) > 0)
    {
      picture->model = find_transaction_model (run, picture);
      return &quo_history_diagram;
    }
  if (picture->from <= 0 && picture->to <= 0 && is_about_topology (run, picture))
    return quo_diagram_class_find ("network");
  if ((quo_trace_n_nodes (trace) > LANES_MAX || is_about_spread (run, picture)) && has_spread (run))
    return &quo_spread_diagram;
  if (quo_trace_n_nodes (trace) > LANES_MAX && quo_states_diagram.is_offered (run))
    return &quo_states_diagram;
  return &quo_figure_diagram;
}

/**
 * quo_figure_choose:
 * @picture: (inout): gets the parts to hide, the model to explain, and its verdict, which
 *   @run owns
 *
 * Returns: the view for the default figure of @run
 */
const QuoDiagramClass *
quo_figure_choose (QuoRun *run, QuoPicture *picture)
{
  g_return_val_if_fail (run != NULL && picture != NULL, NULL);

  const QuoDiagramClass *klass = choose_view (run, picture);

  /* The figure shows one model, and the others can take far longer to check. */
  if (picture->verdicts == NULL && !picture->never_checks
      && (picture->model > 0 || quo_run_scenario (run) == NULL))
    picture->verdicts = quo_run_verdicts_on (run, picture->model > 0 ? picture->model - 1
                                                                     : quo_run_default_model (run));
  if (klass == &quo_history_diagram || klass == &quo_space_time_diagram)
    picture->hidden |= QUO_FIGURE_MODELS | QUO_FIGURE_CARDS;
  /* One kind of clock is enough: version vectors if there are any, and else vector clocks. A
   * violation may be about any of them. */
  if (klass == &quo_space_time_diagram && quo_sim_n_violations (quo_run_sim (run)) == 0)
    picture->hidden |= QUO_FIGURE_LAMPORT | (has_versions (run) ? QUO_FIGURE_VECTORS : 0);
  return klass;
}
