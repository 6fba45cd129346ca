/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/fault-log.h"

#include "base/gettext.h"
#include "trace/links.h"
#include "trace/trace-private.h"

const QuoFaultSpan *const *
quo_trace_faults (QuoTraceIndex *index, guint *ret_n)
{
  const GPtrArray *all = quo_trace_index_fault_log (index)->all;

  *ret_n = all->len;

  return (const QuoFaultSpan *const *) all->pdata;
}

gboolean
quo_fault_span_affects (const QuoFaultSpan *self, guint from, guint to)
{
  guint one = MIN (from, to);

  if (from == QUO_ANYBODY || to == QUO_ANYBODY)
    return one == QUO_ANYBODY || self->node == QUO_ANYBODY || self->sides != NULL
           || self->node == one || self->peer == one;
  if (self->sides != NULL)
    return self->sides[from] != self->sides[to];
  if (self->peer == QUO_ANYBODY)
    return self->node == QUO_ANYBODY || self->node == from || self->node == to;

  return (self->node == from && self->peer == to)
         || (self->is_two_way && self->node == to && self->peer == from);
}

static const QuoFaultSpan *
find_outwards (const QuoLoggedFault *fault, guint kinds, guint from, guint to, guint32 event)
{
  for (; fault != NULL; fault = fault->outer)
    if ((fault->span.kind & kinds) != 0 && fault->span.end > MIN (event, QUO_NO_EVENT - 1)
        && quo_fault_span_affects (&fault->span, from, to))
      return &fault->span;

  return NULL;
}

const QuoFaultSpan *
quo_trace_fault_at (QuoTraceIndex *index, guint kinds, guint from, guint to, guint32 event)
{
  const QuoFaultLog *log = quo_trace_index_fault_log (index);
  guint low = 0, high = (log->kinds & kinds) != 0 ? log->all->len : 0;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (((const QuoFaultSpan *) log->all->pdata[middle])->begin <= event)
        low = middle + 1;
      else
        high = middle;
    }

  return low > 0 ? find_outwards (log->all->pdata[low - 1], kinds, from, to, event) : NULL;
}

/* Returns the oldest fault that blocks a link, since later ones have changed nothing for it. */
const QuoFaultSpan *
quo_trace_cut_at (QuoTraceIndex *index, guint from, guint to, guint32 event)
{
  const QuoFaultSpan *oldest = NULL;

  for (const QuoFaultSpan *cut = quo_trace_fault_at (index, QUO_FAULTS_BLOCKING, from, to, event);
       cut != NULL; cut = find_outwards (((const QuoLoggedFault *) cut)->outer, QUO_FAULTS_BLOCKING,
                                         from, to, event))
    oldest = cut;

  return oldest;
}

/* Returns the loss that is in force on a link: the highest, if it exceeds the network's own. */
const QuoFaultSpan *
quo_trace_loss_at (QuoTraceIndex *index, guint from, guint to, guint32 event)
{
  const QuoFaultSpan *highest = NULL;
  gint64 usual = quo_trace_index_trace (index)->usual_loss;

  for (const QuoFaultSpan *loss = quo_trace_fault_at (index, QUO_FAULT_LOSS, from, to, event);
       loss != NULL; loss = find_outwards (((const QuoLoggedFault *) loss)->outer, QUO_FAULT_LOSS,
                                           from, to, event))
    if (loss->amount > (highest != NULL ? highest->amount : usual))
      highest = loss;

  return highest;
}

const QuoFaultSpan *
quo_trace_fault_of (QuoTraceIndex *index, guint32 event)
{
  return quo_map_lookup (&quo_trace_index_fault_log (index)->by_event, event);
}

gboolean
quo_fault_span_is_disk_loss (const QuoFaultSpan *self)
{
  return self->kind == QUO_FAULT_DISK_LOSS || self->loses_disk;
}

const char *
quo_trace_name_stop (QuoTraceIndex *index, guint node, guint32 n_events)
{
  const QuoFaultSpan *crash
    = quo_trace_fault_at (index, QUO_FAULT_CRASH, node, node, MAX (n_events, 1) - 1);

  if (quo_trace_index_span_at (index, node, n_events).life == QUO_LIFE_PAUSED)
    return _ ("paused");

  return crash != NULL && crash->loses_disk ? _ ("disk lost") : _ ("crashed");
}

static char *
label_partition (const QuoFaultSpan *self, QuoTrace *trace)
{
  guint n = trace->n_nodes + trace->n_clients;
  g_autofree gint64 *groups = g_new0 (gint64, n);
  GString *text = g_string_new (_ ("partition "));

  for (guint i = 0; i < n; i++)
    groups[i] = self->sides[i];
  quo_links_describe_groups (trace, groups, text);

  return g_string_free (text, FALSE);
}

char *
quo_fault_span_label (const QuoFaultSpan *self, QuoTrace *trace)
{
  char one[32], other[32];
  const char *node = self->node != QUO_ANYBODY ? quo_trace_label (trace, self->node, one) : "";
  g_autofree char *time = quo_time_format_short (ABS (self->amount), 3);
  g_autofree char *place = self->peer == QUO_ANYBODY
                             ? g_strdup (node)
                             : g_strconcat (node, self->is_two_way ? " ↔ " : " → ",
                                            quo_trace_label (trace, self->peer, other), NULL);
  double percent = (double) self->amount / 1e4;

  switch (self->loses_disk ? QUO_FAULT_DISK_LOSS : self->kind)
    {
    case QUO_FAULT_CRASH:
      return g_strdup_printf (_ ("%s crashed"), place);
    case QUO_FAULT_PAUSE:
      return g_strdup_printf (_ ("%s paused"), place);
    case QUO_FAULT_DISK_LOSS:
      return g_strdup_printf (_ ("%s: disk lost"), place);
    case QUO_FAULT_SKEW:
      if (self->amount == 0)
        return g_strdup_printf (_ ("%s: clock drifts"), place);
      /* Translators: a node, a sign and a duration, as in “A: clock +2 s”. */
      return g_strdup_printf (_ ("%s: clock %s%s"), place, self->amount > 0 ? "+" : "−", time);
    case QUO_FAULT_PARTITION:
      return label_partition (self, trace);
    case QUO_FAULT_ISOLATION:
      return g_strdup_printf (_ ("%s isolated"), place);
    case QUO_FAULT_CUT:
      return g_strdup_printf (_ ("%s cut"), place);
    case QUO_FAULT_LOSS:
      return *place == '\0' ? g_strdup_printf (_ ("%.3g %% message loss"), percent)
                            : g_strdup_printf (_ ("%s: %.3g %% message loss"), place, percent);
    case QUO_FAULT_SLOW_LINK:
      return g_strdup_printf (_ ("%s slower by %s"), place, time);
    case QUO_FAULT_DROP:
      return g_strdup_printf (_ ("%s: message dropped"), place);
    case QUO_FAULT_DELAY:
      return g_strdup_printf (_ ("%s: message delayed"), place);
    case QUO_FAULT_DUPLICATE:
      return g_strdup_printf (_ ("%s: message duplicated"), place);
    case QUO_FAULT_BREAKER:
    default:
      return g_strdup (_ ("circuit breaker open"));
    }
}

/* Whether the nodes that run at the end are those that have been running since @time. */
gboolean
quo_trace_has_same_nodes_since (QuoTraceIndex *index, QuoTime time)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (index, &n);

  for (guint i = 0; i < n; i++)
    {
      gboolean ends_later = faults[i]->end != QUO_NO_EVENT && faults[i]->to > time;

      if ((faults[i]->kind & QUO_FAULTS_STOPPING) != 0 && (faults[i]->from > time || ends_later))
        return FALSE;
    }
  return TRUE;
}
