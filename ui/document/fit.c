/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/fit.h"

#include "document/document-private.h"
#include "run/steps.h"

/* A timeline is fitted only if that magnifies it at least this many times. */
#define MAGNIFICATION_MIN 4

static gboolean
is_activity (QuoRun *run, guint32 event)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoRelevance *levels = quo_run_relevance (run);

  switch ((int) quo_trace_kind (trace, event))
    {
    case QUO_EVENT_ACTION:
    case QUO_EVENT_INVOKE:
    case QUO_EVENT_RETURN:
      return TRUE;
    case QUO_EVENT_DELIVER:
      if (!quo_relevance_is_periodic (levels, quo_trace_cause (trace, event)))
        return TRUE;
      break;
    default:
      break;
    }
  return quo_relevance_level (levels, event) == QUO_LEVEL_SUBJECT;
}

/* Returns the time of the last caption, or event that is more than periodic traffic. An outdated
 * caption counts too, since the user can still go to it. */
static QuoTime
find_last_activity (QuoRun *run)
{
  guint32 end = quo_run_n_events (run);

  while (end > 0 && !is_activity (run, end - 1))
    end--;

  QuoTime last = end > 0 ? quo_trace_time (quo_run_trace (run), end - 1) : 0;

  for (guint i = 0; i < quo_scenario_n_story (quo_run_scenario (run)); i++)
    if (quo_run_step_place (run, i) <= quo_run_end (run))
      last = MAX (last, quo_run_step_place (run, i));
  return last;
}

/* Returns 0 if the whole run is to be shown. */
static QuoTime
find_fitted_end (QuoRun *run)
{
  if (run == NULL || quo_run_scenario (run) == NULL || quo_run_trace (run) == NULL)
    return 0;

  QuoTime last = find_last_activity (run), unit = 1;

  if (last == 0 || last > quo_run_end (run) / MAGNIFICATION_MIN)
    return 0;
  /* The margin is at least a tenth, and the end has two digits. */
  while (last / unit >= 100)
    unit *= 10;
  return ((last + last / 10) / unit + 1) * unit;
}

/* To be called for each new run. The timeline keeps its length during a drag. */
void
quo_document_update_fit (QuoDocument *self)
{
  if (!self->preview.is_active)
    self->fitted_end = self->is_fitted ? find_fitted_end (self->run) : 0;
}

/* The fit lasts until another file is opened, or the user goes to a time beyond it. */
void
quo_document_set_fitted (QuoDocument *self, gboolean is_fitted)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));

  self->is_fitted = is_fitted;
  quo_document_update_fit (self);
}

/* Returns the end of the fitted timeline, or else that of the run. While the run is played on, it
 * reaches as far as that has been watched. */
QuoTime
quo_document_timeline_end (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);
  if (self->onward.is_active)
    return self->onward.reached;
  return self->fitted_end > 0 ? self->fitted_end : quo_document_end (self);
}
