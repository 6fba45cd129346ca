/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds lost updates. If more increments build on a value than there were writes of that value, two
 * of them have read the same version, and the result of one does not include the other. */

#include "answer/observe/data/data-private.h"

#include "base/map.h"
#include "sim/client/increment.h"

typedef struct
{
  QuoSurvey *survey;
  QuoMap versions;       /* by key and value: how many no increment has built on yet */
  QuoMap readers;        /* by key and value: the read of the last increment that did */
  QuoMap written;        /* by key: the first acknowledgement of a write */
  QuoMap reads;          /* by the write of an increment: its read */
  guint32 first, second; /* the reads of the first lost update */
  guint n_lost;
} Increments;

static guint32
find_write (QuoTrace *trace, guint32 read)
{
  QuoEvent event;

  quo_trace_read (trace, read, &event);
  return quo_increment_find_write (trace, &event);
}

static void
use_version (Increments *self, guint32 event)
{
  QuoTraceCall read = { 0 };

  quo_trace_read_call (self->survey->trace, event, &read);

  gint64 value = quo_map_pair (read.key, read.result);
  gint64 n = quo_map_get (&self->versions, value), written = quo_map_get (&self->written, read.key);
  guint32 rival = (guint32) quo_map_get (&self->readers, value);
  gboolean may_be_initial = rival == 0 && (n == 0 || written == 0 || written > event);

  quo_map_set (&self->readers, value, event);
  if (may_be_initial)
    return;
  if (n > 0)
    quo_map_set (&self->versions, value, n - 1);
  else if (self->n_lost++ == 0)
    {
      self->first = rival;
      self->second = event;
    }
}

static void
follow_write (Increments *self, const QuoTraceCall *call)
{
  gint64 value = quo_map_pair (call->key, call->kind == QUO_OP_REMOVE ? 0 : call->argument);
  guint32 read = (guint32) quo_map_get (&self->reads, call->call);

  if (call->status == QUO_STATUS_OK && read != 0)
    use_version (self, read);
  if (call->status == QUO_STATUS_OK && !quo_map_contains (&self->written, call->key))
    quo_map_set (&self->written, call->key, call->end);
  if (call->status != QUO_STATUS_FAILED || call->kind != QUO_OP_CAS)
    quo_map_set (&self->versions, value, quo_map_get (&self->versions, value) + 1);
}

static void
add_lost_update (Increments *self)
{
  QuoSurvey *survey = self->survey;
  QuoTraceCall first = { 0 }, second = { 0 };
  guint32 write = find_write (survey->trace, self->second);
  QuoFinding *finding
    = quo_survey_add (survey, &quo_kind_lost_update, TRUE, quo_trace_peer (survey->trace, write));

  quo_trace_read_call (survey->trace, self->first, &first);
  quo_trace_read_call (survey->trace, self->second, &second);
  finding->key = g_strdup (quo_trace_name (survey->trace, first.key));
  finding->count = self->n_lost;
  quo_finding_add_node (finding, first.client);
  if (second.client != first.client)
    quo_finding_add_node (finding, second.client);
  quo_finding_add_value (finding, first.client, quo_trace_name (survey->trace, first.result));
  quo_finding_add_evidence (finding, first.call);
  quo_finding_add_evidence (finding, find_write (survey->trace, first.call));
  quo_finding_add_evidence (finding, second.call);
  quo_finding_add_evidence (finding, write);
  quo_finding_describe (finding, _ ("Lost update"),
                        /* Translators: a key, one or two clients, and a value. */
                        _ ("Two increments of %s by %s both started from %s, so one was lost"),
                        finding->key, quo_survey_nodes (survey, finding->nodes),
                        first.result != 0 ? quo_survey_value (survey, first.result) : "0");
}

static gboolean
has_verdict (QuoSurvey *self)
{
  quo_each (const QuoFinding, check, self->findings)
    if (check->verdict != NULL && g_strcmp0 (check->verdict->anomaly, "lost-update") == 0)
      return TRUE;
  return FALSE;
}

static void
follow_calls (Increments *self)
{
  QuoTrace *trace = self->survey->trace;
  guint32 command
    = self->survey->data->writes != 0 ? quo_trace_next (trace, QUO_EVENT_COMMAND, 0) : QUO_NO_EVENT;

  quo_each_call (call, trace, 0)
    {
      /* A command or a transaction may write any value again. */
      if (command < call.call || call.kind == QUO_OP_TRANSACTION)
        quo_map_clear (&self->readers);
      if (command < call.call)
        command = quo_trace_next (trace, QUO_EVENT_COMMAND, call.call);
      if (call.kind != QUO_OP_READ)
        follow_write (self, &call);
    }
}

void
quo_survey_increments (QuoSurvey *self)
{
  Increments increments = { self };

  quo_each (const QuoRequest, request, self->requests)
    {
      guint32 write = request->is_read ? find_write (self->trace, request->begun) : QUO_NO_EVENT;

      if (write != QUO_NO_EVENT)
        quo_map_set (&increments.reads, write, request->begun);
    }
  if (increments.reads.len > 1 && !has_verdict (self))
    follow_calls (&increments);
  if (increments.n_lost > 0)
    add_lost_update (&increments);
  quo_map_clear (&increments.versions);
  quo_map_clear (&increments.readers);
  quo_map_clear (&increments.written);
  quo_map_clear (&increments.reads);
}
