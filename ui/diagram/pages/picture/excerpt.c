/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/pages/picture/excerpt.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/subject.h"
#include "run/traits.h"

#define ROOT_NAME_MAX 40

/* An event needs this share of the page on each side, for its labels. */
#define MARGIN_SHARE 0.08

/* Returns the first send in a Mermaid diagram that is lost, or else the first arrival that another
 * has overtaken at its recipient, or else the first late arrival, or QUO_NO_EVENT. */
static guint32
find_loss_or_race (QuoRun *run)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);
  QuoTrace *trace = quo_run_trace (run);
  guint32 latest = 0, first_late = QUO_NO_EVENT, first_lost = QUO_NO_EVENT;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_LOSE)
      first_lost = MIN (first_lost, quo_trace_cause (trace, i));
  if (first_lost != QUO_NO_EVENT)
    return first_lost;

  g_autofree guint32 *latest_of_lane = g_new0 (guint32, info->lanes->len);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      if (quo_trace_kind (trace, i) != QUO_EVENT_DELIVER)
        continue;

      guint32 send = quo_trace_cause (trace, i);
      guint lane = quo_trace_node (trace, i);

      if (send < latest_of_lane[lane])
        return i;
      if (send < latest)
        first_late = MIN (first_late, i);
      latest_of_lane[lane] = send;
      latest = MAX (latest, send);
    }
  return first_late;
}

/* Returns the first event in the period of @view that matches its filter. Without a filter, it is
 * the first message. */
static guint32
find_first_subject (QuoTrace *trace, const QuoView *view)
{
  guint32 end = quo_trace_find (trace, view->content.to > 0 ? view->content.to : QUO_TIME_NEVER);

  for (guint32 i = quo_trace_find (trace, view->content.from - 1); i < end; i++)
    if (view->content.find != NULL ? quo_find_matches (view->content.find, i)
                                   : quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      return i;

  return QUO_NO_EVENT;
}

/* Returns: (nullable): the trace of spans that ranks first in the period of @view */
static const QuoTraceSummary *
find_main_trace (QuoRun *run, const QuoView *view)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  if (info == NULL || quo_evidence_traces (info) == NULL || view->content.find != NULL)
    return NULL;

  g_autoptr (GPtrArray) traces = quo_evidence_rank_traces (info);

  quo_each_pointer (const QuoTraceSummary, trace, traces)
    if (trace->focus != QUO_TIME_NEVER && trace->focus >= view->content.from
        && (view->content.to <= 0 || trace->focus <= view->content.to))
      return trace;

  return NULL;
}

/* Returns: (nullable): the trace that stands for a file of several, unless the run has an outcome
 * or the user has chosen what to show */
const QuoTraceSummary *
quo_excerpt_choose_trace (QuoRun *run, const QuoView *view)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);
  gboolean has_several = info != NULL && info->options.section == 0 && info->sections->len > 1;
  gboolean is_chosen = view->content.from > 0 || view->content.to > 0;

  if (!has_several || is_chosen || quo_subject_find_anchor (run, view).has_outcome)
    return NULL;

  return find_main_trace (run, view);
}

/* Returns: (transfer full): the footnote of a page that was narrowed to @trace */
char *
quo_excerpt_describe_trace (const QuoTraceSummary *trace)
{
  g_autofree char *summary = quo_trace_summary_describe (trace, ROOT_NAME_MAX);

  if (trace->section == 0)
    return g_strdup_printf (_ ("Only the period of one trace is shown (%s)."), summary);

  return g_strdup_printf (_ ("Only the period of trace %u is shown (%s)."), trace->section,
                          summary);
}

/* Returns the time that stands for an imported trace without an outcome, or QUO_TIME_NEVER. */
static QuoTime
find_foreign_focus (QuoRun *run, const QuoView *view)
{
  const QuoTraceSummary *main_trace = find_main_trace (run, view);
  guint32 event = QUO_NO_EVENT;

  if (main_trace != NULL)
    return main_trace->focus;
  if (quo_run_evidence (run)->options.format == QUO_EVIDENCE_MERMAID)
    event = find_loss_or_race (run);
  if (event == QUO_NO_EVENT)
    event = find_first_subject (quo_run_trace (run), view);
  return event != QUO_NO_EVENT ? quo_trace_time (quo_run_trace (run), event) : QUO_TIME_NEVER;
}

/* Widens @core to @place, which has an event at @time, unless it would then be longer than @room. */
static void
widen_core (QuoExcerptCore *core, double place, QuoTime time, double room)
{
  double from = MIN (core->from, place - MARGIN_SHARE * room);
  double to = MAX (core->to, place + MARGIN_SHARE * room);

  if (to - from > room)
    return;
  core->from = from;
  core->to = to;
  core->latest = MAX (core->latest, time);
}

/* Returns the part of the strip that has as much of the anchor as fits into @room. */
QuoExcerptCore
quo_excerpt_find_core (QuoDiagram *diagram, const QuoView *view, double room)
{
  QuoRun *run = quo_diagram_run (diagram);
  QuoExcerptCore core = { G_MAXDOUBLE, -G_MAXDOUBLE };
  QuoStrip rest;

  if (quo_run_trace (run) == NULL)
    return core;

  QuoAnchor anchor = quo_subject_find_anchor (run, view);

  for (guint i = 0; i < anchor.n_events; i++)
    widen_core (&core, quo_diagram_event_place (diagram, view, anchor.events[i]),
                quo_trace_time (quo_run_trace (run), anchor.events[i]), room);
  core.is_beginning = anchor.is_beginning && anchor.n_events > 0;
  if (anchor.n_events > 0 || !quo_run_is_foreign_trace (run))
    return core;

  QuoTime focus = find_foreign_focus (run, view);

  if (focus != QUO_TIME_NEVER && quo_diagram_strip (diagram, view, focus, 0, &rest))
    widen_core (&core, rest.from, focus, room);
  return core;
}
