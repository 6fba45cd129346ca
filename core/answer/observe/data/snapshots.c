/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reports the last complete snapshot, and the next one if it is unfinished. Snapshots are numbered
 * from 1, and each node finishes them in order. */

#include "answer/observe/data/data-private.h"

#include "sim/pending-events.h"
#include "trace/notes.h"

#include <inttypes.h>

static const QuoFindingKind kind_snapshot = { "snapshot", QUO_CLASS_PURPOSE };

static gboolean
has_inconsistent_cut (QuoSurvey *self)
{
  for (guint i = 0; i < quo_sim_n_violations (self->sim); i++)
    if (quo_sim_violation (self->sim, i)->invariant == self->data->cut_invariant)
      return TRUE;

  return FALSE;
}

static guint32
find_start (QuoSurvey *self, gint64 number)
{
  QuoNote note;

  quo_each_note (i, self->trace, QUO_MEANS_RECORDED, 0, &note)
    if (note.number == number)
      return i;
  return QUO_NO_EVENT;
}

static void
add_complete (QuoSurvey *self, gint64 number)
{
  QuoFinding *finding = quo_survey_add (self, &kind_snapshot, FALSE, QUO_NO_EVENT);
  g_autofree guint8 *is_done = g_new0 (guint8, self->n_nodes);
  gboolean is_consistent = !has_inconsistent_cut (self);
  gint64 states = 0, channels = 0;
  QuoEvent event;
  QuoNote note;

  for (guint32 i = 0, n_done = 0; n_done < self->n_nodes;
       i = quo_trace_next (self->trace, QUO_EVENT_NOTE, i + 1))
    {
      if (quo_trace_note (self->trace, i, &note) == QUO_MEANS_NOTHING || note.number != number
          || is_done[note.node])
        continue;
      if (note.meaning != QUO_MEANS_SNAPSHOT_DONE)
        {
          quo_finding_add_evidence (finding, i);
          continue;
        }
      quo_trace_read (self->trace, i, &event);
      states += event.values[self->data->state_column];
      channels += event.values[self->data->channels_column];
      finding->event = i;
      finding->time = event.time;
      is_done[note.node] = TRUE;
      n_done++;
    }
  /* A node that restarts has forgotten its side of the cut. */
  is_consistent &= quo_trace_next (self->trace, QUO_EVENT_RESTART, 0) > finding->event;
  finding->count = number;
  quo_survey_report (self, (QuoWork){ QUO_WORK_SNAPSHOT, .number = number,
                                      .since
                                      = quo_trace_time (self->trace, MIN (find_start (self, number),
                                                                          finding->event)),
                                      .closed = finding->time });
  quo_finding_describe (finding, is_consistent ? _ ("Consistent cut") : _ ("Snapshot complete"),
                        is_consistent
                          ? _ ("Snapshot %" PRId64 " is a consistent cut and adds up to %" PRId64
                               ", with %" PRId64 " in transit")
                          : _ ("Snapshot %" PRId64 " adds up to %" PRId64 ", with %" PRId64
                               " in transit"),
                        number, states + channels, channels);
}

static void
add_unfinished (QuoSurvey *self, gint64 number, const gint64 *done)
{
  guint32 first = find_start (self, number);

  if (first == QUO_NO_EVENT)
    return;

  QuoFinding *finding = quo_survey_add (self, &quo_kind_unfinished_snapshot, FALSE, first);
  g_autoptr (GArray) waiting = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoWork work = { QUO_WORK_SNAPSHOT, NULL, number, waiting, finding->time, QUO_TIME_NEVER };

  for (guint i = 0; i < self->n_nodes; i++)
    {
      if (done[i] >= number)
        continue;
      quo_finding_add_node (finding, i);
      if (quo_sim_is_running (self->sim, i))
        g_array_append_val (waiting, i);
    }

  QuoWorkStatus work_status
    = waiting->len > 0 ? quo_survey_report (self, work) : QUO_WORK_STATUS_CLOSED;

  quo_survey_judge (self, finding, work_status);
  quo_finding_describe (finding, _ ("Snapshot unfinished"),
                        work_status == QUO_WORK_STATUS_STUCK
                          ? _ ("Snapshot %" PRId64 " began at %s, and %s cannot finish it")
                          : _ ("Snapshot %" PRId64
                               " began at %s, and the run ended before %s finished it"),
                        number, quo_survey_time (self, finding->time),
                        quo_survey_nodes (self, finding->nodes));
}

void
quo_survey_snapshots (QuoSurvey *self)
{
  g_autofree gint64 *done = g_new0 (gint64, self->n_nodes);
  gint64 complete = G_MAXINT32;
  QuoNote note;

  quo_each_note (i, self->trace, QUO_MEANS_SNAPSHOT_DONE, 0, &note)
    if (note.number == done[note.node] + 1)
      done[note.node]++;
  for (guint i = 0; i < self->n_nodes; i++)
    complete = MIN (complete, done[i]);
  if (complete > 0)
    add_complete (self, complete);
  add_unfinished (self, complete + 1, done);
}
