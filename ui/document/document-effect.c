/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reports an edit that makes no difference to the run, or that removes a named figure. */

#include "document/document-private.h"

#include "answer/experiment/no-effect.h"
#include "document/selector.h"
#include "scenario/automatic-until.h"
#include "scenario/removed.h"

void
quo_edit_effect_clear (QuoEditEffect *self)
{
  g_clear_pointer (&self->before, quo_run_unref);
  g_clear_pointer (&self->edited, quo_scenario_unref);
  g_clear_pointer (&self->loss, g_free);
  self->is_typed = FALSE;
}

/* To be called just before @edited becomes the document's scenario. An exercise has its own feedback,
 * and the effect of an edit in an endless run may be yet to come. */
void
quo_document_await_effect (QuoDocument *self, QuoScenario *edited)
{
  QuoRun *before = quo_document_original_run (self);

  quo_edit_effect_clear (&self->effect);
  self->effect.edited = quo_scenario_ref (edited);
  self->effect.loss = quo_scenario_describe_dropped_figures (quo_document_scenario (self), edited);
  if (before == NULL || quo_document_is_running (self) || quo_document_is_endless (edited)
      || quo_scenario_task (edited) != NULL)
    return;

  /* A gesture that is not about the run may still have given origins to the actions. */
  g_autoptr (QuoScenario) bound = quo_selectors_bind (quo_document_scenario (self), before);

  if (quo_scenario_equal_but_for_until (bound, edited)
      || quo_scenario_equal_but_for_until (quo_document_scenario (self), edited))
    return;
  self->effect.before = quo_run_ref (before);
}

/* To be called when a run is shown. */
void
quo_document_report_effect (QuoDocument *self)
{
  g_autoptr (QuoRun) before = g_steal_pointer (&self->effect.before);
  g_autoptr (QuoScenario) edited = g_steal_pointer (&self->effect.edited);
  g_autofree char *reason = g_steal_pointer (&self->effect.loss);
  gboolean is_new_edit = edited != NULL && edited == quo_document_scenario (self);

  if (self->preview.is_active)
    return;
  g_signal_emit_by_name (self, "run-replaced", is_new_edit && !self->effect.is_typed);
  if (!is_new_edit)
    return;
  if (reason == NULL && before != NULL)
    reason = quo_run_explain_no_effect (self->run, before);
  self->effect.is_reported = reason != NULL;
  if (reason != NULL)
    g_signal_emit_by_name (self, "no-effect", reason);
}

/* To be called when the scenario changes. */
void
quo_document_withdraw_effect (QuoDocument *self)
{
  if (!self->effect.is_reported)
    return;
  self->effect.is_reported = FALSE;
  g_signal_emit_by_name (self, "no-effect", NULL);
}
