/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/pages/picture/instant.h"

#include "answer/anchor.h"
#include "base/each.h"
#include "base/gettext.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/axis/moment.h"
#include "run/index.h"
#include "run/steps.h"
#include "scenario/lesson.h"
#include "story/figure/story.h"
#include "trace/fault-spans.h"

#define DIGITS       6
#define DIGITS_LIMIT 1000000

#define SHOWN_FAULTS (QUO_FAULTS_STOPPING | QUO_FAULTS_BLOCKING | QUO_FAULTS_OF_MESSAGE)

gboolean
quo_view_class_shows_instant (const QuoDiagramClass *view)
{
  return view == quo_diagram_class_find ("network") || view == quo_diagram_class_find ("logs");
}

/* Whether @view can show only one moment, and @picture does not say which. A whole picture that has
 * a time asks for the end of the run. */
gboolean
quo_picture_lacks_instant (const QuoPicture *picture, const QuoDiagramClass *view)
{
  gboolean has_times
    = picture->time > 0 || picture->from > 0 || picture->to > 0 || picture->n_panels > 1;

  return quo_view_class_shows_instant (view) && picture->is_whole && !has_times;
}

/* Returns a moment at which a period has had its whole effect, and still lasts. */
static QuoTime
just_before_end (QuoTime from, QuoTime to)
{
  return to == QUO_TIME_NEVER ? to : MAX (from, (to - 1) / QUO_MILLISECOND * QUO_MILLISECOND);
}

static QuoTime
time_of_finding (QuoTrace *trace, const QuoFinding *finding)
{
  guint32 event = finding->event;

  if (finding->standing == QUO_STANDING_HARM && finding->kind->rank == QUO_CLASS_LIVENESS)
    return just_before_end (finding->time, finding->until);
  /* An operation shows its result when it returns. */
  if (event != QUO_NO_EVENT && quo_trace_kind (trace, event) == QUO_EVENT_INVOKE)
    event = quo_trace_peer (trace, event);
  return event != QUO_NO_EVENT ? quo_trace_time (trace, event) : finding->time;
}

/* A state has all that precedes it, so @time serves unless the outcome is later. A tally, and the fate
 * of a transaction at several nodes, hold only at the end. */
static QuoTime
await_outcome (QuoTime time, const QuoAnswer *answer, QuoRun *run)
{
  const QuoFinding *outcome = answer->subject.outcome;
  QuoAnchor anchor = quo_answer_find_anchor (answer, run, 0, 0);
  gboolean sums_up
    = outcome != NULL
      && (outcome->kind->is_tally ? outcome->count > 1
                                  : outcome->kind->is_fate && outcome->nodes->len > 1);

  if (sums_up)
    return QUO_TIME_NEVER;
  return anchor.has_outcome ? MAX (time, quo_trace_time (quo_run_trace (run), anchor.events[0]))
                            : time;
}

/* Returns the last fault of the trigger that the network view shows, or NULL. */
static const QuoFaultSpan *
find_shown_trigger (const QuoSubject *subject)
{
  const QuoFaultSpan *last = NULL;

  quo_each_pointer (const QuoFaultSpan, fault, subject->faults)
    if ((fault->kind & SHOWN_FAULTS) != 0)
      last = fault;
  return last;
}

static gboolean
reacts_during_fault (const QuoSubject *subject, QuoRun *run)
{
  return subject->reaction != QUO_NO_EVENT
         && quo_trace_fault_at (quo_run_index (run), SHOWN_FAULTS, QUO_ANYBODY, QUO_ANYBODY,
                                subject->reaction)
              != NULL;
}

static QuoTime
find_decisive_time (const QuoPicture *picture, const QuoDiagramClass *view, QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  gboolean is_narrated = scenario != NULL && picture->model == 0 && quo_run_is_narrated (run);

  for (guint i = is_narrated ? quo_scenario_n_story (scenario) : 0; i-- > 0;)
    if (quo_scenario_lesson_step (scenario, i)->is_decisive
        && !quo_scenario_lesson_step (scenario, i)->has_setting && quo_run_has_step (run, i))
      return quo_run_story (run, i)->at;

  g_autoptr (QuoAnswer) own
    = picture->model > 0 ? quo_answer_new (run, (int) picture->model - 1, picture->verdicts) : NULL;
  const QuoAnswer *answer = own != NULL ? own : quo_run_answer (run);
  const QuoSubject *subject = &answer->subject;
  const QuoFinding *finding = answer->main;
  const QuoFaultSpan *fault = find_shown_trigger (subject);
  gboolean has_moment = finding->event != QUO_NO_EVENT || finding->time != QUO_TIME_NEVER;

  /* The sentence counts the nodes that an update has reached in the end, or before the next one. */
  if (!quo_finding_is_bad (finding) && g_str_equal (finding->kind->id, "spread"))
    return finding->until == QUO_TIME_NEVER ? QUO_TIME_NEVER
                                            : just_before_end (finding->time, finding->until);
  /* Logs keep their past, so without trouble their end says most. */
  if (fault == NULL && !quo_finding_is_bad (finding) && view == quo_diagram_class_find ("logs"))
    return QUO_TIME_NEVER;

  QuoTime time;

  if (fault == NULL || (quo_finding_is_bad (finding) && has_moment))
    time = time_of_finding (quo_run_trace (run), finding);
  else if (reacts_during_fault (subject, run))
    time = quo_trace_time (quo_run_trace (run), subject->reaction);
  else
    time = fault->kind == QUO_FAULT_DROP ? fault->to : just_before_end (fault->from, fault->to);
  return await_outcome (time, answer, run);
}

/* Makes @picture show the author's decisive step, or else the harm, the reaction during a fault or the
 * trigger's last moment, but no state before the outcome. If none precedes the end, @picture stays
 * whole. */
void
quo_picture_choose_instant (QuoPicture *picture, const QuoDiagramClass *view, QuoRun *run)
{
  QuoTime time = find_decisive_time (picture, view, run), unit = 1;

  if (time >= quo_run_end (run))
    return;
  /* The time that is printed must give the same picture again. */
  while (time / unit >= DIGITS_LIMIT)
    unit *= 10;
  picture->time = MIN ((time + unit - 1) / unit * unit, quo_run_end (run));
  picture->is_whole = FALSE;
  picture->is_decisive = picture->subtitle == NULL;
}

/* Returns the footnote that names the moment of a view without a time axis, or NULL. */
char *
quo_picture_describe_instant (QuoDiagram *diagram, const QuoView *view)
{
  g_autofree char *time
    = quo_moment_text (quo_diagram_run (diagram), view->interaction.time, DIGITS);

  if (!quo_view_shows (view, QUO_FIGURE_AXIS))
    return NULL;
  if (!view->content.is_whole)
    return g_strdup_printf (_ ("State at %s."), time);
  if (quo_view_class_shows_instant (quo_diagram_class (diagram)))
    return g_strdup_printf (_ ("State at %s, the end of the run."), time);
  return NULL;
}
