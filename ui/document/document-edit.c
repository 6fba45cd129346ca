/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Edits of the document, and the way back to the scenario that is shown. */

#include "document/document-private.h"

#include "answer/experiment/settling.h"
#include "document/detour.h"
#include "document/onward.h"
#include "document/script.h"
#include "document/selector.h"
#include "document/solving.h"
#include "record/record.h"
#include "run/index.h"
#include "scenario/automatic-until.h"
#include "scenario/captions.h"
#include "scenario/origin.h"
#include "trace/flights.h"
#include "json/members.h"
#include "json/scan.h"

#include <string.h>

/* An action in the last quarter of a run, and in its last second, extends the run. */
#define LAST_PART 4

void
quo_document_set_shown (QuoDocument *self, QuoScenario *scenario)
{
  if (scenario != NULL)
    quo_scenario_ref (scenario);
  g_clear_pointer (&self->shown, quo_scenario_unref);
  self->shown = scenario;
}

/* Returns to the scenario of the visible run, after a simulation was cancelled or
 * failed. */
void
quo_document_return_to_shown (QuoDocument *self)
{
  quo_draft_return_to (QUO_DRAFT (self), self->shown);
  if (self->preview.original != NULL)
    quo_document_show_run (self, self->preview.original);
  else
    quo_document_update_answer (self);
}

/* Returns @scenario, with a later end if an action at @time would leave no time to watch its
 * effect. A fault may take effect only after a timeout, for which a short run has no room. An
 * automatic duration uses this estimate only until the edit is finished, or if it never settles. */
QuoScenario *
quo_script_with_room (QuoScenario *scenario, QuoTime time, gboolean is_fault)
{
  QuoTime until = quo_scenario_until (scenario);
  QuoTime room = is_fault && until < QUO_SECOND ? QUO_SECOND : MIN (until / LAST_PART, QUO_SECOND);

  if (quo_document_is_endless (scenario) || time <= until - room)
    return quo_scenario_ref (scenario);

  QuoTime least = is_fault ? QUO_SECOND : CLAMP (until, QUO_SECOND / 5, QUO_SECOND);

  return quo_scenario_with_computed_until (scenario, MAX (time, until) + MAX (until / 2, least));
}

static gboolean
has_same_member (QuoScenario *one, QuoScenario *other, const char *key)
{
  g_autofree char *first = quo_scenario_value_json (one, key);
  g_autofree char *second = quo_scenario_value_json (other, key);

  return g_strcmp0 (first, second) == 0;
}

/* Returns @edited with the digests of the texts that it takes over. A lesson and its variant each
 * have their own. The edit of an exercise that is being solved becomes an attempt. */
QuoScenario *
quo_document_date_edit (QuoDocument *self, QuoScenario *edited)
{
  QuoScenario *before = quo_document_scenario (self);

  if (quo_is_lesson_variant (before) != quo_is_lesson_variant (edited))
    return quo_scenario_ref (edited);

  g_autoptr (QuoScenario) attempt = quo_document_as_attempt (self, edited, NULL);

  return quo_record_edit (attempt != NULL ? attempt : edited, before,
                          quo_document_original_run (self));
}

/* An automatic duration keeps all that has been played on. */
static QuoScenario *
settle (QuoDocument *self, QuoScenario *edited)
{
  g_autoptr (QuoScenario) settled = quo_scenario_with_settled_until (edited);
  gboolean is_cut_short = quo_scenario_has_automatic_until (settled)
                          && quo_scenario_until (settled) < self->onward.reached;

  return is_cut_short ? quo_scenario_with_computed_until (settled, self->onward.reached)
                      : g_steal_pointer (&settled);
}

/* Returns @edited as the undo step should have it. An edit of the texts keeps the duration. */
QuoScenario *
quo_document_amend (QuoDocument *self, QuoScenario *edited)
{
  QuoScenario *before = quo_document_scenario (self);
  gboolean keeps_title = self->is_restoring || has_same_member (before, edited, "protocol");
  g_autoptr (QuoScenario) dated = quo_document_date_edit (self, edited);
  g_autoptr (QuoScenario) titled
    = keeps_title ? quo_scenario_ref (dated) : quo_scenario_without_starter_title (dated);
  g_autoptr (QuoScenario) next = quo_scenario_without_starter_summary (titled);
  gboolean keeps_duration = self->is_restoring || quo_document_is_solving (self)
                            || self->onward.is_active
                            || (quo_scenario_equal_but_for_until (before, edited)
                                && has_same_member (before, edited, "expect")
                                && has_same_member (before, edited, QUO_AUTOMATIC_UNTIL));

  if (keeps_duration)
    return g_steal_pointer (&next);

  QuoScenario *settled = settle (self, next);

  quo_document_await_effect (self, settled);
  return settled;
}

static gboolean
has_same_digests (QuoScenario *one, QuoScenario *other)
{
  return has_same_member (one, other, "story") && has_same_member (one, other, "figures")
         && has_same_member (one, other, QUO_WRITTEN_FOR);
}

/* Applies @edited as the undo step @name. @run is its run, or NULL. It is shown unless the edit gets
 * another duration, or its texts get digests. */
void
quo_document_apply (QuoDocument *self, QuoScenario *edited, QuoRun *run, const char *name)
{
  QuoTime until = quo_scenario_until (edited);

  if (quo_document_refuse (self, edited))
    return;
  g_object_freeze_notify (G_OBJECT (self));
  quo_document_edit (self, edited, name, TRUE);
  self->is_restoring = FALSE;
  if (run != NULL && quo_scenario_until (quo_document_scenario (self)) == until
      && has_same_digests (quo_document_scenario (self), edited))
    {
      quo_document_end_job (self);
      quo_document_show_run (self, run);
    }
  g_object_thaw_notify (G_OBJECT (self));
}

/* Adds @action, with time to watch its effect. @ret_nth gets its index. */
QuoScenario *
quo_script_with_action (QuoScenario *scenario, JsonObject *action, guint *ret_nth, GError **error)
{
  g_autoptr (QuoScenario) with_sender = quo_script_with_sender (scenario, action, error);
  g_autoptr (QuoScenario) next
    = with_sender != NULL ? quo_scenario_with_action (with_sender, action, error) : NULL;

  if (next == NULL)
    return NULL;

  guint nth = quo_script_find_added (scenario, next);
  const char *id = quo_scenario_action_id (next, nth);
  gboolean is_fault = !json_object_has_member (action, "client")
                      && quo_find_command (&quo_scenario_protocol (next)->declaration, id) == NULL;

  *ret_nth = nth;
  return quo_script_with_room (next, quo_scenario_action_time (next, nth), is_fault);
}

static const QuoJson *
get_action (QuoScenario *scenario, guint nth)
{
  return quo_json_nth (quo_json_get (quo_scenario_json (scenario), "script"), nth);
}

/* A "deliver" would cancel the new action @nth of @next if that delays or holds the same message.
 * Returns the scenario in which the new action wins, or NULL if there is no such conflict. */
static QuoScenario *
override_delivery (QuoScenario *before, QuoRun *run, QuoScenario *next, guint nth)
{
  static const char *const postponing[] = { "delay", "hold", NULL };
  const QuoJson *action = get_action (next, nth);
  g_autoptr (QuoScenario) freed = quo_scenario_ref (next);
  QuoFlight flight;

  if (run == NULL || quo_scenario_task (next) != NULL || quo_scenario_action_is_off (next, nth)
      || !g_strv_contains (postponing, quo_scenario_action_id (next, nth))
      || !quo_trace_flight (quo_run_index (run), quo_selector_find (run, action), &flight))
    return NULL;
  for (guint i = quo_scenario_n_actions (next); i-- > 0;)
    if (g_str_equal (quo_scenario_action_id (next, i), "deliver")
        && !quo_scenario_action_is_off (next, i)
        && quo_selector_find (run, get_action (next, i)) == flight.send)
      {
        g_autoptr (QuoScenario) old = freed;

        freed = quo_scenario_without_action (old, i);
      }
  if (freed == next)
    return NULL;

  QuoTime delay = quo_json_get_time (action, "by", -1);

  if (delay < 0 || flight.ended == QUO_TIME_NEVER)
    return g_steal_pointer (&freed);
  return quo_script_with_arrival (before, run, flight.send, flight.ended + delay, NULL, NULL);
}

/**
 * quo_document_act:
 * @action: (transfer none): as a script has it; without "at" it comes at the time
 *   shown
 * @error: a %QUO_SCENARIO_ERROR when the scenario cannot have the action
 *
 * Adds the action to the script and simulates the scenario again. An action at the end of the
 * run extends it, in the same undo step.
 */
gboolean
quo_document_act (QuoDocument *self, JsonObject *action, GError **error)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);
  g_return_val_if_fail (action != NULL, FALSE);
  g_return_val_if_fail (quo_document_scenario (self) != NULL, FALSE);

  if (!json_object_has_member (action, "at"))
    {
      g_autofree char *at = quo_time_format (quo_document_action_time (self));

      json_object_set_string_member (action, "at", at);
    }

  guint nth = 0;
  g_autoptr (QuoScenario) bound = quo_selectors_bind (quo_document_scenario (self), self->run);
  g_autoptr (QuoScenario) next = quo_script_with_action (bound, action, &nth, error);

  if (next == NULL || !quo_document_check_attempt (self, next, error))
    return FALSE;

  g_autofree char *name = quo_scenario_action_text (next, nth);
  g_autoptr (QuoScenario) overridden = override_delivery (bound, self->run, next, nth);

  quo_document_edit (self, overridden != NULL ? overridden : next, name, TRUE);
  return TRUE;
}

static QuoRun *
parse_diagram (const QuoEvidenceInfo *before, const char *text, guint section, GError **error)
{
  QuoEvidenceOptions options = before->options;
  g_autoptr (GError) inner = NULL;

  options.section = section;
  options.before = before;

  QuoEvidence *evidence = quo_evidence_read (before->name, text, strlen (text), &options, &inner);

  if (evidence != NULL)
    return quo_run_new_from_evidence (evidence);
  return quo_scenario_fail_json (
    before->name, g_error_new_literal (QUO_JSON_ERROR, QUO_JSON_ERROR_SYNTAX, inner->message),
    error);
}

/* A duration that the user has typed is no longer automatic. */
static QuoScenario *
parse_scenario (QuoScenario *before, const char *text, GError **error)
{
  g_autoptr (QuoScenario) typed = quo_scenario_with_source (before, text, strlen (text), error);

  if (typed == NULL || !quo_scenario_has_automatic_until (before)
      || quo_scenario_until (typed) == quo_scenario_until (before))
    return g_steal_pointer (&typed);
  return quo_scenario_with_automatic_until (typed, FALSE);
}

/**
 * quo_document_edit_text:
 * @text: the new source text of the open scenario or Mermaid diagram
 * @section: which diagram of @text to show, from 1; 0 keeps the current one
 * @name: of the step, for the undo menu
 * @error: a %QUO_SCENARIO_ERROR with the location
 *
 * Returns: whether @text is valid. If not, the document is unchanged.
 */
gboolean
quo_document_edit_text (QuoDocument *self,
                        const char *text,
                        guint section,
                        const char *name,
                        GError **error)
{
  QuoScenario *scenario = quo_document_scenario (self);
  gpointer next = NULL;

  g_return_val_if_fail (scenario != NULL || quo_document_evidence (self) != NULL, FALSE);

  if (scenario != NULL)
    next = parse_scenario (scenario, text, error);
  else
    next = parse_diagram (quo_document_evidence (self), text, section, error);
  if (next == NULL)
    return FALSE;
  quo_draft_edit (QUO_DRAFT (self), next, name, TRUE);
  self->effect.is_typed = TRUE;
  quo_draft_kind (QUO_DRAFT (self))->unref (next);
  return TRUE;
}
