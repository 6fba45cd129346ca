/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/lasting-faults.h"

#include "answer/finding.h"
#include "base/each.h"
#include "base/gettext.h"
#include "run/index.h"
#include "trace/fault-spans.h"

/* Returns "A, B and C". */
char *
quo_run_list_nodes (QuoRun *run, GArray *nodes)
{
  return quo_finding_list_nodes (&(QuoFinding){ .nodes = nodes }, run);
}

static char *
describe_state (guint kinds, gboolean is_single, const char *nodes)
{
  switch (kinds)
    {
    case QUO_FAULT_CRASH:
      return g_strdup_printf (is_single ? C_ ("while", "%s is down") : C_ ("while", "%s are down"),
                              nodes);
    case QUO_FAULT_PAUSE:
      return g_strdup_printf (is_single ? C_ ("while", "%s is paused")
                                        : C_ ("while", "%s are paused"),
                              nodes);
    case QUO_FAULT_ISOLATION:
      return g_strdup_printf (is_single ? C_ ("while", "%s is isolated")
                                        : C_ ("while", "%s are isolated"),
                              nodes);
    case QUO_FAULT_PARTITION:
      return g_strdup (C_ ("while", "the network is partitioned"));
    case QUO_FAULT_CUT:
      return g_strdup (is_single ? C_ ("while", "a link is cut") : C_ ("while", "links are cut"));
    case QUO_FAULT_LOSS:
      return g_strdup (C_ ("while", "messages are being lost"));
    case QUO_FAULT_SLOW_LINK:
      return g_strdup (C_ ("while", "the network is slow"));
    default:
      return g_strdup (is_single ? C_ ("while", "the fault lasts")
                                 : C_ ("while", "the faults last"));
    }
}

static char *
describe_repair (guint kinds, gboolean is_single, const char *nodes)
{
  switch (kinds)
    {
    case QUO_FAULT_CRASH:
      /* Translators: this clause and the next ones follow “after”, “when” or “if”. */
      return g_strdup_printf (is_single ? C_ ("after", "%s restarts") : C_ ("after", "%s restart"),
                              nodes);
    case QUO_FAULT_PAUSE:
      return g_strdup_printf (is_single ? C_ ("after", "%s resumes") : C_ ("after", "%s resume"),
                              nodes);
    case QUO_FAULT_ISOLATION:
      return g_strdup_printf (is_single ? C_ ("after", "%s reconnects")
                                        : C_ ("after", "%s reconnect"),
                              nodes);
    case QUO_FAULT_PARTITION:
      return g_strdup (C_ ("after", "the partition heals"));
    default:
      return g_strdup ((kinds & QUO_FAULTS_STOPPING) == 0
                         ? C_ ("after", "the network is repaired")
                         : C_ ("after", "the faults are repaired"));
    }
}

static gboolean
is_spared (const QuoRecovery *recovery, const QuoFaultSpan *span)
{
  if (recovery->spared == NULL || span == NULL || (span->kind & QUO_FAULTS_STOPPING) == 0)
    return FALSE;
  quo_each (const guint, node, recovery->spared)
    if (*node == span->node)
      return TRUE;
  return FALSE;
}

/* Adds the faults, or only those that must be repaired, to the kinds and nodes of @self. Returns
 * their number. */
static guint
collect (QuoLastingFaults *self, const QuoRecovery *recovery, QuoRun *run, gboolean only_needed)
{
  guint n = 0;

  self->nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  quo_each (const guint32, event, recovery->faults)
    {
      const QuoFaultSpan *span = quo_trace_fault_of (quo_run_index (run), *event);

      if (only_needed && is_spared (recovery, span))
        continue;
      n++;
      self->kinds |= span != NULL ? (guint) span->kind : QUO_FAULTS_ALL;
      if (span != NULL && (span->kind & (QUO_FAULTS_STOPPING | QUO_FAULT_ISOLATION)) != 0)
        g_array_append_val (self->nodes, span->node);
    }
  return n;
}

QuoLastingFaults
quo_recovery_name_faults (const QuoRecovery *recovery, QuoRun *run)
{
  QuoLastingFaults self = { NULL };
  g_auto (QuoLastingFaults) needed = { NULL };
  guint n = collect (&self, recovery, run, FALSE),
        n_needed = collect (&needed, recovery, run, TRUE);

  if (n == 0)
    return self;

  g_autofree char *nodes = quo_run_list_nodes (run, self.nodes);
  g_autofree char *repaired = quo_run_list_nodes (run, needed.nodes);

  g_assert (n_needed > 0);
  self.state = describe_state (self.kinds, n == 1, nodes);
  self.repair = describe_repair (needed.kinds, n_needed == 1, repaired);
  return self;
}

void
quo_lasting_faults_clear (QuoLastingFaults *self)
{
  g_free (self->state);
  g_free (self->repair);
  g_array_unref (self->nodes);
}
