/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides whether the clients of a program did enough for a check of the workload to fail. */

#include "run/workload-coverage.h"

#include "base/gettext.h"
#include "contract/config.h"
#include "contract/parts.h"
#include "run/first-failure.h"
#include "scenario/program.h"
#include "trace/scan.h"

/* All counts except the first include only successful operations. */
typedef struct
{
  guint n_invoked;
  guint n_ok;
  guint n_writes;
  guint n_reads;
  guint n_final_reads;
} Coverage;

static void
count_success (Coverage *self, QuoRun *run, const QuoTraceCall *call)
{
  const char *value = quo_trace_name (quo_run_trace (run), call->argument);
  g_autoptr (GPtrArray) parts
    = call->kind == QUO_OP_TRANSACTION ? quo_parts_parse_lists (value) : NULL;
  gboolean is_read = call->kind == QUO_OP_READ || g_str_has_prefix (value, "poll");
  gboolean is_write = call->kind == QUO_OP_ADD || g_str_has_prefix (value, "send ");

  for (guint i = 0; parts != NULL && i < parts->len; i++)
    {
      const QuoPart *part = parts->pdata[i];

      is_write |= part->is_write;
      is_read |= !part->is_write;
    }
  self->n_ok++;
  self->n_writes += is_write ? 1 : 0;
  self->n_reads += is_read ? 1 : 0;
  if (is_read && call->began >= quo_sim_get_config (quo_run_sim (run))->ending)
    self->n_final_reads++;
}

static Coverage
measure_coverage (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  Coverage coverage = { 0 };

  quo_each_call (call, trace, 0)
    {
      coverage.n_invoked++;
      if (call.status == QUO_STATUS_OK)
        count_success (&coverage, run, &call);
    }

  return coverage;
}

static const char *
find_gap (const Coverage *self, const char *invariant, const char *workload)
{
  gboolean checks_loss
    = g_str_equal (invariant, "nothing-lost") || g_str_equal (invariant, "possible-total");
  gboolean needs_final_read
    = checks_loss && !g_str_equal (workload, "kafka") && !g_str_has_prefix (workload, "txn-");

  if (self->n_invoked == 0)
    return _ ("the clients sent no requests");
  if (g_str_equal (invariant, "answers"))
    return NULL;
  if (self->n_ok == 0)
    return _ ("no operation succeeded");
  if (self->n_ok == 1 && g_str_equal (invariant, "unique-ids"))
    return _ ("only one ID was generated");
  if (self->n_writes == 0 && (checks_loss || g_str_has_suffix (invariant, "-offsets")))
    return _ ("no write was acknowledged");
  if (self->n_reads == 0 && (checks_loss || g_str_equal (invariant, "nothing-invented")))
    return _ ("no read succeeded");

  return needs_final_read && self->n_final_reads == 0 ? _ ("no final read succeeded") : NULL;
}

/* Returns why the run of a program gave @invariant nothing to check, or NULL. */
char *
quo_run_explain_untested (QuoRun *self, const char *invariant)
{
  /* The handshake exercises these invariants. */
  static const char *const general[] = { "well-formed", "keeps-running", NULL };
  QuoScenario *scenario = quo_run_scenario (self);

  if (!quo_scenario_has_programs (scenario) || g_strv_contains (general, invariant))
    return NULL;

  Coverage coverage = measure_coverage (self);
  const char *gap = find_gap (&coverage, invariant, quo_scenario_workload (scenario));

  return gap != NULL ? quo_with_first_failure (quo_run_trace (self), g_strdup (gap)) : NULL;
}
