/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/solving.h"

#include "base/gettext.h"
#include "document/document-private.h"
#include "document/same-run.h"
#include "scenario/attempt.h"
#include "scenario/program.h"
#include "json/members.h"

/* It has an effect only while the scenario has a task. */
void
quo_document_set_solving (QuoDocument *self, gboolean is_solving)
{
  self->is_solving = is_solving;
}

gboolean
quo_document_is_solving (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);

  return self->is_solving && scenario != NULL && quo_scenario_task (scenario) != NULL;
}

gboolean
quo_document_may_add (QuoDocument *self, const char *action_id)
{
  return !quo_document_is_solving (self)
         || quo_scenario_task_allows (quo_document_scenario (self), action_id);
}

gboolean
quo_document_may_change (QuoDocument *self, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (self);

  return !quo_document_is_solving (self)
         || (quo_scenario_is_attempt (scenario) && !quo_scenario_action_is_given (scenario, nth));
}

gboolean
quo_document_may_move (QuoDocument *self, guint nth)
{
  return quo_document_may_change (self, nth)
         || quo_scenario_task_allows_moves (quo_document_scenario (self));
}

static gboolean
is_attempted (QuoDocument *self, QuoScenario *edited)
{
  return quo_document_is_solving (self) && quo_scenario_task (edited) != NULL;
}

/* Returns a new reference to @scenario, which is the document's or an edit of it. While an exercise is
 * being solved, the result tells its given actions from the others. */
QuoScenario *
quo_document_with_given (QuoDocument *self, QuoScenario *scenario)
{
  QuoScenario *attempt = is_attempted (self, scenario)
                           ? quo_scenario_as_attempt (scenario, quo_document_scenario (self), NULL)
                           : NULL;

  return attempt != NULL ? attempt : quo_scenario_ref (scenario);
}

/* An exercise without an end gets the one at which quo_marking_prepare() has it judged. */
static QuoScenario *
with_end_of (QuoScenario *edited, QuoScenario *given, GError **error)
{
  QuoTime until = quo_scenario_until (given);
  QuoTime end = until != QUO_TIME_NEVER ? until : quo_run_planned_end (given);

  if (quo_scenario_until (edited) == end)
    return quo_scenario_ref (edited);

  g_autoptr (QuoJson) root
    = quo_json_with (quo_scenario_json (edited), "until", quo_json_new_time (end));

  return quo_scenario_with_json (edited, root, error);
}

static gboolean
has_same_script (QuoScenario *one, QuoScenario *other)
{
  const QuoJson *first = quo_json_get (quo_scenario_json (one), "script");
  const QuoJson *second = quo_json_get (quo_scenario_json (other), "script");

  return quo_json_length (first) == quo_json_length (second)
         && (quo_json_length (first) == 0 || quo_json_equal (first, second));
}

/* Returns a new reference to @edited as the document would keep it, or NULL if that is not valid. With
 * the given script, it is no attempt. */
QuoScenario *
quo_document_as_attempt (QuoDocument *self, QuoScenario *edited, GError **error)
{
  if (!is_attempted (self, edited))
    return quo_scenario_ref (edited);

  QuoScenario *before = quo_document_scenario (self);
  g_autoptr (QuoScenario) given = quo_scenario_as_given (before, error);
  g_autoptr (QuoScenario) ended = given != NULL ? with_end_of (edited, given, error) : NULL;

  if (ended == NULL)
    return NULL;
  return has_same_script (ended, given) ? quo_scenario_as_given (ended, error)
                                        : quo_scenario_as_attempt (ended, before, error);
}

/* Returns whether the document takes @edited. An attempt that was opened with a forbidden action can
 * still be repaired step by step. A program is itself the answer, so it may be replaced. */
gboolean
quo_document_check_attempt (QuoDocument *self, QuoScenario *edited, GError **error)
{
  if (!is_attempted (self, edited))
    return TRUE;

  QuoScenario *before = quo_document_scenario (self);
  g_autoptr (QuoScenario) attempt = quo_document_as_attempt (self, edited, error);

  if (attempt == NULL)
    return FALSE;

  g_autofree char *earlier = quo_scenario_reject_attempt (before);
  g_autofree char *reason = earlier == NULL ? quo_scenario_reject_attempt (attempt) : NULL;

  if (!quo_scenario_has_programs (before) && !quo_only_script_differs (before, edited))
    g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                         _ ("An exercise is solved by changing only its script."));
  else if (reason != NULL)
    g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE, reason);
  else
    return TRUE;
  return FALSE;
}

/* Returns whether the document does not take @edited, and then emits "failed" with the reason. */
gboolean
quo_document_refuse (QuoDocument *self, QuoScenario *edited)
{
  g_autoptr (GError) error = NULL;

  if (quo_document_check_attempt (self, edited, &error))
    return FALSE;
  self->is_restoring = FALSE;
  quo_document_end_preview (self, NULL, NULL);
  g_signal_emit (self, quo_document_signals[QUO_DOCUMENT_FAILED], 0, error);
  return TRUE;
}
