/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sagas, as the orchestrator's log has them at the end. */

#include "answer/observe/control/control-private.h"

#include "trace/notes.h"

static const QuoFindingKind kind_sagas
  = { "sagas", QUO_CLASS_PURPOSE, .is_fate = TRUE, .is_tally = TRUE };

typedef struct
{
  gint64 state;     /* QuoMeaning */
  gint64 event;     /* its latest move */
  gint64 begun;     /* its first */
  gint64 is_forced; /* a timeout or a restart began its compensation, not a failing step */
} Saga;

static gboolean
is_unfinished (const Saga *saga)
{
  return saga->state != QUO_MEANS_COMMITTED && saga->state != QUO_MEANS_COMPENSATED;
}

static void
move (QuoSurvey *c, QuoTable *sagas, QuoFinishedWait *longest, gint64 id, Saga next)
{
  const Saga *saga = (const Saga *) quo_table_get (sagas, id);

  if (saga != NULL && is_unfinished (saga))
    quo_control_keep_longer (c, longest,
                             (QuoFinishedWait){ (guint32) saga->event, (guint32) next.event, id });
  next.begun = saga != NULL ? saga->begun : next.event;
  next.is_forced = saga != NULL && saga->is_forced;
  if (saga != NULL && saga->state == QUO_MEANS_BEGUN && next.state == QUO_MEANS_COMPENSATING)
    next.is_forced = quo_trace_trigger (c->trace, (guint32) next.event) == QUO_NO_EVENT
                     && quo_trace_kind (c->trace, (guint32) next.event) != QUO_EVENT_DELIVER;
  quo_table_set (sagas, id, (gint64[]){ next.state, next.event, next.begun, next.is_forced });
}

static void
follow (QuoSurvey *c, QuoTable *sagas, QuoFinishedWait *longest, guint32 event, int field)
{
  QuoChangeReader reader;
  QuoChange change;
  QuoNote note;
  QuoEventKind kind = quo_trace_kind (c->trace, event);
  QuoMeaning meaning
    = kind == QUO_EVENT_NOTE ? quo_trace_note (c->trace, event, &note) : QUO_MEANS_NOTHING;

  if (meaning == QUO_MEANS_COMMITTED || meaning == QUO_MEANS_COMPENSATED)
    move (c, sagas, longest, note.number, (Saga){ meaning, event });
  /* The loss of the log does not finish a saga. */
  if (kind == QUO_EVENT_DISK_LOST)
    return;
  quo_trace_changes (c->trace, event, &reader);
  while (quo_change_reader_next_of (&reader, quo_field_bit (field), &change))
    if (change.kind == QUO_CHANGE_ROW)
      move (c, sagas, longest, change.key,
            (Saga){ c->semantics->record_meanings[change.columns[0]], event });
    else if (change.kind == QUO_CHANGE_REMOVE)
      quo_table_remove (sagas, change.key);
}

/* The services keep the effects of an unfinished saga, even if its orchestrator is down. */
static QuoWorkStatus
report (QuoSurvey *c, gint64 id, const Saga *saga)
{
  QuoTime moved = quo_trace_time (c->trace, (guint32) saga->event);
  QuoRequest request = { (guint32) saga->begun, QUO_NO_EVENT, QUO_CALL_PENDING };
  QuoWork work = { QUO_WORK_SAGA, .number = id, .since = moved, .closed = QUO_TIME_NEVER };

  if (!is_unfinished (saga))
    {
      request.end = (guint32) saga->event;
      request.service = saga->is_forced ? QUO_CALL_REFUSED : QUO_CALL_SERVED;
      request.is_declined = saga->state == QUO_MEANS_COMPENSATED && !saga->is_forced;
      work.since = quo_trace_time (c->trace, request.begun);
      work.closed = moved;
    }
  g_array_append_val (c->requests, request);
  return quo_survey_report (c, work);
}

static void
add_stuck (QuoSurvey *c, gint64 id, const Saga *saga, QuoWorkStatus work_status)
{
  QuoFinding *finding = quo_survey_add (c, &quo_kind_saga_stuck, TRUE, (guint32) saga->event);
  guint node = quo_trace_node (c->trace, finding->event);

  quo_finding_add_node (finding, node);
  quo_finding_describe (finding, _ ("Saga stuck"),
                        saga->state == QUO_MEANS_COMPENSATING
                          ? _ ("The compensation of saga %u has made no progress since %s")
                          : _ ("Saga %u has made no progress since %s"),
                        (guint) id, quo_survey_time (c, finding->time));
  /* The continuation shows when the saga ends, but not whether it stalls on the way. */
  if (work_status == QUO_WORK_STATUS_OVERDUE && c->end - finding->time <= c->bound)
    quo_finding_describe (finding, _ ("Slow saga"),
                          _ ("Saga %u takes more than %s, and finishes only if the run continues"),
                          (guint) id, quo_survey_time (c, c->bound));
  if (!quo_survey_judge (c, finding, work_status))
    g_array_set_size (c->findings, c->findings->len - 1);
}

static void
add_delayed (QuoSurvey *c, const QuoFinishedWait *wait)
{
  QuoFinding *finding = quo_control_add_wait (c, &quo_kind_saga_was_stuck, wait);
  guint node = quo_trace_node (c->trace, wait->first);

  if (finding == NULL)
    return;
  quo_finding_add_node (finding, node);
  quo_finding_describe (finding, _ ("Saga stuck"), _ ("Saga %u made no progress from %s to %s"),
                        (guint) wait->subject, quo_survey_time (c, finding->time),
                        quo_survey_time (c, finding->until));
}

void
quo_control_sagas (QuoSurvey *control)
{
  g_autoptr (QuoTable) sagas = quo_table_new (4);
  int field = quo_declaration_find_field (control->declaration, control->semantics->records);
  Saga oldest = { .event = QUO_NO_EVENT };
  guint n, counts[QUO_N_MEANINGS] = { 0 };
  guint32 shown = QUO_NO_EVENT; /* the first compensation, or else the first saga */
  gint64 id, oldest_id = 0;
  QuoFinishedWait longest = { 0 };
  QuoWorkStatus worst = QUO_WORK_STATUS_CLOSED;

  quo_each_record (i, control->index)
    follow (control, sagas, &longest, i, field);
  for (n = 0; n < quo_table_n_rows (sagas); n++)
    {
      const Saga *saga = (const Saga *) quo_table_nth (sagas, n, &id);
      QuoWorkStatus work_status = report (control, id, saga);

      if (counts[saga->state]++ == 0 && (n == 0 || saga->state == QUO_MEANS_COMPENSATED))
        shown = (guint32) saga->event;
      if (work_status > worst)
        {
          worst = work_status;
          oldest = *saga;
          oldest_id = id;
        }
    }

  QuoFinding *finding = quo_survey_add (control, &kind_sagas, FALSE, shown);
  /* Translators: these follow a number of sagas. */
  const char *list
    = quo_control_tally (control, "", _ ("compensated"), counts[QUO_MEANS_COMPENSATED]);

  list = quo_control_tally (control, list, _ ("unfinished"),
                            counts[QUO_MEANS_BEGUN] + counts[QUO_MEANS_COMPENSATING]);
  finding->count = n;
  if (n == 1 && oldest.event == QUO_NO_EVENT)
    quo_finding_describe (finding, _ ("Sagas"),
                          counts[QUO_MEANS_COMMITTED] > 0 ? _ ("The saga completed at %s")
                                                          : _ ("The saga was compensated at %s"),
                          quo_survey_time (control, finding->time));
  else
    quo_finding_describe (finding, _ ("Sagas"),
                          n == 0
                            ? _ ("No saga began")
                            : g_dngettext (GETTEXT_PACKAGE, "%u saga completed%s",
                                           "%u sagas completed%s", counts[QUO_MEANS_COMMITTED]),
                          counts[QUO_MEANS_COMMITTED], list);
  if (oldest.event != QUO_NO_EVENT)
    add_stuck (control, oldest_id, &oldest, worst);
  add_delayed (control, &longest);
}
