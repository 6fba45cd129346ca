/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A thread finds the moments of the run, because they depend on its cause. */

#include "document/document-private.h"

#include "document/caption.h"

static gpointer
narrate (QuoJob *job, gpointer run, GError **error)
{
  QuoNarrative *narrative = quo_run_narrate (run, quo_job_cancel_flag (job));

  return narrative != NULL ? quo_narrative_ref (narrative) : NULL;
}

static void
on_narrated (gpointer result, const GError *unused, gpointer user_data)
{
  QuoDocument *self = user_data;

  g_clear_pointer (&self->narrating, quo_job_stop);
  self->narrative = result;
  g_signal_emit_by_name (self, "narrated");
}

/* To be called when the run is replaced. */
void
quo_document_forget_narrative (QuoDocument *self)
{
  g_clear_pointer (&self->narrating, quo_job_stop);
  g_clear_pointer (&self->narrative, quo_narrative_unref);
}

/* Returns: (transfer none) (nullable): the moments of the run, or of its beginning if it has grown
 * since they were found */
QuoNarrative *
quo_document_known_narrative (QuoDocument *self)
{
  if (self->run == NULL || quo_run_scenario (self->run) == NULL)
    return NULL;

  QuoNarrative *known = quo_run_known_narrative (self->run);

  return known != NULL ? known : self->narrative;
}

/* As quo_document_known_narrative(). If a simulation's moments are unknown, it starts to look for
 * them, and "narrated" is emitted when they are there. */
QuoNarrative *
quo_document_request_narrative (QuoDocument *self)
{
  QuoNarrative *known = quo_document_known_narrative (self);

  if (known == NULL && self->narrating == NULL && self->run != NULL
      && quo_run_scenario (self->run) != NULL)
    self->narrating
      = quo_job_start (narrate, quo_run_hold (self->run), (GDestroyNotify) quo_run_release,
                       (GDestroyNotify) quo_narrative_unref, on_narrated, self);
  return known;
}
