/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes the events of a recording in the form that the simulator gives them. */

#include "evidence/recording/recording-private.h"

#include <string.h>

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

/* If the recording omits the links of clients, each client is shown beside the node that it asks
 * next, or in another group if a cut link drops that request. */
static void
put_groups (const QuoEvidence *evidence, const QuoEvidenceItem *item, QuoTrace *trace)
{
  const QuoEvidenceItem *end = QUO_ITEM (evidence, evidence->items->len);
  const char *known = quo_names_get (evidence->names, item->texts[0]);
  gsize n_known = strlen (known);
  g_autofree int *groups = g_new0 (int, evidence->lanes->len);

  for (const QuoEvidenceItem *next = MIN (end - item, LOOK_AHEAD_ITEMS) + item; next-- > item;)
    if (next->kind == QUO_EVENT_SEND && next->what == QUO_MESSAGE_REQUEST)
      groups[next->lane] = next->texts[0] != 0 ? known[next->to] == '0' : known[next->to] - '0';
  for (guint lane = 0; lane < evidence->lanes->len; lane++)
    quo_trace_put (trace, lane < n_known ? known[lane] - '0' : groups[lane]);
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
