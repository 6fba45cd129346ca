/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/lasting-faults.h"

#include "answer/finding.h"
#include "base/each.h"
#include "base/gettext.h"
#include "run/index.h"
#include "sim/fault-spans.h"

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

QuoLastingFaults
quo_recovery_name_faults (const QuoRecovery *recovery, QuoRun *run)
{
  QuoLastingFaults self = { .nodes = g_array_new (FALSE, FALSE, sizeof (guint)) };

  if (recovery->faults->len == 0)
    return self;
  quo_each (const guint32, event, recovery->faults)
    {
      const QuoFaultSpan *span = quo_trace_fault_of (quo_run_index (run), *event);

      self.kinds |= span != NULL ? (guint) span->kind : QUO_FAULTS_ALL;
      if (span != NULL && (span->kind & (QUO_FAULTS_STOPPING | QUO_FAULT_ISOLATION)) != 0)
        g_array_append_val (self.nodes, span->node);
    }

  g_autofree char *nodes = quo_run_list_nodes (run, self.nodes);

  self.state = describe_state (self.kinds, recovery->faults->len == 1, nodes);
  self.repair = describe_repair (self.kinds, recovery->faults->len == 1, nodes);
  return self;
}

void
quo_lasting_faults_clear (QuoLastingFaults *self)
{
  g_free (self->state);
  g_free (self->repair);
  g_array_unref (self->nodes);
}
