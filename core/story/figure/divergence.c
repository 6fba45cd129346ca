/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/figure/divergence.h"

#include "base/each.h"
#include "cards/values.h"
#include "run/index.h"
#include "trace/scan.h"

/* The merge is sought among this many changes of its key. */
#define CHANGES_MAX 500

static gboolean
are_apart (const QuoFaultSpan *fault, guint one, guint other)
{
  return quo_fault_span_affects (fault, one, other) || quo_fault_span_affects (fault, other, one);
}

/* Finds the last write that began from the event @first to before @end and has a rival: an earlier
 * write of its key on another side. Without any, finds the last write. A @key of 0 stands for all. */
static QuoDivergence
find_writes (QuoTrace *trace, const QuoFaultSpan *fault, gint64 key, guint32 first, guint32 end)
{
  QuoDivergence found = { QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT };
  g_auto (QuoMap) latest = { 0 };
  g_auto (QuoMap) rivals = { 0 };
  QuoTraceCall previous;

  quo_each_call (call, trace, first)
    {
      if (call.call >= end)
        break;
      if (call.kind == QUO_OP_READ || call.status != QUO_STATUS_OK || (key != 0 && call.key != key))
        continue;
      if (quo_trace_read_call (trace, (guint32) quo_map_get (&latest, call.key), &previous)
          && are_apart (fault, quo_trace_server (trace, &previous),
                        quo_trace_server (trace, &call)))
        quo_map_set (&rivals, call.key, previous.call);
      quo_map_set (&latest, call.key, call.call);
      if (quo_map_contains (&rivals, call.key))
        found.rival = (guint32) quo_map_get (&rivals, call.key);
      if (quo_map_contains (&rivals, call.key) || found.rival == QUO_NO_EVENT)
        found.last_write = call.call;
    }
  return found;
}

static gboolean
find_merge (QuoRun *run, const QuoFaultSpan *fault, gint64 key, guint32 end, QuoFlight *ret_flight)
{
  g_autoptr (QuoCards) cards = quo_cards_new (run);
  const char *keys[] = { quo_trace_name (quo_run_trace (run), key), NULL };
  g_autoptr (GArray) changes
    = quo_cards_changes (cards, keys, MIN (fault->end, end), end, CHANGES_MAX);

  quo_each (const QuoValueChange, change, changes)
    if ((change->effects & QUO_VALUE_STORED) != 0
        && quo_trace_flight (quo_run_index (run), change->delivery, ret_flight)
        && !ret_flight->is_request && are_apart (fault, ret_flight->from, ret_flight->to))
      return TRUE;
  return FALSE;
}

/* Looks at the events from @first to before @end. @fault blocks links. */
QuoDivergence
quo_story_find_divergence (const QuoStory *story,
                           const QuoFaultSpan *fault,
                           guint32 first,
                           guint32 end)
{
  QuoTrace *trace = quo_run_trace (story->run);
  guint32 since = MAX (first, fault->begin);
  QuoDivergence found = find_writes (trace, fault, 0, since, MIN (end, fault->end));
  QuoTraceCall write;
  QuoFlight merge;

  if (!quo_trace_read_call (trace, found.last_write, &write)
      || !find_merge (story->run, fault, write.key, end, &merge))
    return found;
  /* The sides stay apart until the merge, which may come long after the repair. */
  found = find_writes (trace, fault, write.key, since, MAX (merge.send, fault->end));
  found.merge = merge.end;
  return found;
}
