/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/harm-order.h"

#include "answer/observe/kinds.h"
#include "base/each.h"
#include "protocol/commentary.h"

/* From the worst to the least. An invariant speaks of a node's state, whereas the protocol's own
 * finding on the same harm names clients and transactions. */
typedef enum
{
  SEVERITY_DATA,
  SEVERITY_DATA_INVARIANT,
  SEVERITY_MODEL,
  SEVERITY_SAFETY,
  SEVERITY_INVARIANT,
  SEVERITY_OTHER,
} HarmSeverity;

static HarmSeverity
judge_harm (const QuoFinding *finding, QuoRun *run)
{
  if (finding->kind == &quo_kind_invariant)
    {
      const char *const *guards
        = quo_commentary_of (quo_trace_declaration (quo_run_trace (run)))->data_invariants;

      return guards != NULL && g_strv_contains (guards, finding->subject) ? SEVERITY_DATA_INVARIANT
                                                                          : SEVERITY_INVARIANT;
    }
  if (finding->kind == &quo_kind_model)
    return SEVERITY_MODEL;
  if (finding->kind->rank == QUO_CLASS_SAFETY)
    return quo_finding_kind_harms_data (finding->kind) ? SEVERITY_DATA : SEVERITY_SAFETY;
  return SEVERITY_OTHER;
}

/* What the scenario names gives way only to the damaged data that it is a symptom of. */
static gboolean
may_give_way (const QuoFinding *first, HarmSeverity own, HarmSeverity other)
{
  if (first->kind == &quo_kind_workload || first->kind == &quo_kind_expectation)
    return FALSE;
  return first->expectation < 0 || (other == SEVERITY_DATA && own <= SEVERITY_MODEL);
}

void
quo_findings_lead_with_worst_harm (GArray *findings, QuoRun *run)
{
  QuoFinding *first = &g_array_index (findings, QuoFinding, 0);
  const QuoFinding *worst = first;

  if (!quo_finding_is_bad (first))
    return;

  /* The result says whether the first harm is expected, so only the same harm may differ in that. */
  gboolean is_same_harm = judge_harm (first, run) == SEVERITY_DATA_INVARIANT;

  quo_each (const QuoFinding, finding, findings)
    if (quo_finding_is_bad (finding) && (finding->is_expected == first->is_expected || is_same_harm)
        && judge_harm (finding, run) < judge_harm (worst, run))
      worst = finding;
  if (!may_give_way (first, judge_harm (first, run), judge_harm (worst, run)))
    return;

  QuoFinding moved = *worst;

  memmove (first + 1, first, (gsize) (worst - first) * sizeof *first);
  *first = moved;
}
