/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes the events of a recording in the form that the simulator gives them. */

#include "evidence/recording-private.h"

#define LOOK_AHEAD_ITEMS 2000

static void
put_message (const QuoEvidence *evidence,
             const QuoEvidenceItem *item,
             QuoTrace *trace,
             const gint64 *serials)
{
  quo_trace_put (trace, item->to);
  quo_trace_put (trace, item->what);
  if (item->what == QUO_MESSAGE_REQUEST)
    {
      const QuoEvidenceItem *call = QUO_ITEM (evidence, item->cause);

      quo_trace_put (trace, call->what);
      quo_trace_put (trace, serials[item->lane]);
      for (guint i = 0; i < G_N_ELEMENTS (call->texts); i++)
        quo_trace_put (trace, call->texts[i]);
      return;
    }
  quo_trace_put (trace, item->texts[1]);
  quo_trace_put (trace, serials[item->to]);
  quo_trace_put (trace, item->texts[0]);
  quo_trace_put (trace, QUO_NO_NODE);
}

/* A partition separates only servers. Each client is shown beside the node that it asks next. */
static void
put_groups (const QuoEvidence *evidence, const QuoEvidenceItem *item, QuoTrace *trace)
{
  const QuoEvidenceItem *end = QUO_ITEM (evidence, evidence->items->len);
  g_autofree guint *beside = g_new0 (guint, evidence->lanes->len);

  for (const QuoEvidenceItem *next = MIN (end - item, LOOK_AHEAD_ITEMS) + item; next-- > item;)
    if (next->kind == QUO_EVENT_SEND && next->what == QUO_MESSAGE_REQUEST)
      beside[next->lane] = next->to;
  for (guint lane = 0; lane < evidence->lanes->len; lane++)
    {
      guint node = lane < evidence->info.n_nodes ? lane : beside[lane];

      quo_trace_put (trace, (item->texts[0] >> (node * QUO_RECORDED_GROUP_BITS))
                              & ((1U << QUO_RECORDED_GROUP_BITS) - 1));
    }
}

static void
put_links (const QuoEvidence *evidence, const QuoEvidenceItem *item, QuoTrace *trace)
{
  quo_trace_put (trace, item->what);
  if (item->what == QUO_LINKS_PARTITION)
    put_groups (evidence, item, trace);
  else if (item->what != QUO_LINKS_HEAL)
    {
      quo_trace_put (trace, item->texts[0]);
      quo_trace_put (trace, item->texts[1]);
    }
}

static void
put_note (const QuoEvidence *evidence, const QuoEvidenceItem *item, QuoTrace *trace)
{
  quo_trace_put (trace, item->what);
  for (guint i = 0; item->what < QUO_RECORDED_ERROR && i < 2; i++)
    quo_trace_put (trace,
                   g_array_index (evidence->settings, QuoAssignment, item->texts[1] + i).value);
  if (item->what == QUO_RECORDED_CHANGE || item->what == QUO_RECORDED_ERROR)
    quo_trace_put (trace, item->texts[0]);
}

/* Writes the values of the event that was just appended. @serials counts the operations of each
 * lane. Returns FALSE for the kinds that a recording shares with the other formats. */
gboolean
quo_recording_put_values (const QuoEvidence *evidence,
                          const QuoEvidenceItem *item,
                          QuoTrace *trace,
                          const gint64 *serials)
{
  if (item->kind == QUO_EVENT_SEND)
    put_message (evidence, item, trace, serials);
  else if (item->kind == QUO_EVENT_LINKS)
    put_links (evidence, item, trace);
  else if (item->kind == QUO_EVENT_NOTE)
    put_note (evidence, item, trace);
  else
    return item->kind >= QUO_EVENT_CRASH && item->kind <= QUO_EVENT_RESUME;

  return TRUE;
}
