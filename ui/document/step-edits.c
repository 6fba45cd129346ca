/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/step-edits.h"

#include "base/each.h"
#include "base/gettext.h"
#include "document/caption.h"
#include "document/document-private.h"
#include "scenario/program.h"
#include "story/moments/steps.h"
#include "json/members.h"

/* A lesson and an exercise have their own steps, and those of a workload describe no particular run. */
gboolean
quo_document_can_edit_steps (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);

  return scenario != NULL && self->run != NULL && !quo_scenario_is_lesson (scenario)
         && quo_scenario_task (scenario) == NULL && !quo_scenario_has_programs (scenario);
}

static GArray *
list_steps (QuoRun *run, QuoNarrative *narrative, gboolean is_bare)
{
  QuoStepsRequest request
    = { narrative, .to = QUO_TIME_NEVER, .n_max = QUO_DECK_STEPS_MAX, .is_bare = is_bare };

  return quo_run_list_steps (run, &request);
}

/* Returns the steps of the run without its headline, or NULL until its moments are known. */
GArray *
quo_document_list_moments (QuoDocument *self)
{
  QuoNarrative *narrative = quo_document_known_narrative (self);

  return narrative != NULL ? list_steps (self->run, narrative, FALSE) : NULL;
}

/* The numbers of steps and events belong to the run, so it must not lag behind the scenario. */
static gboolean
check_run (QuoDocument *self, GError **error)
{
  if (self->run != NULL && self->shown == quo_document_scenario (self)
      && !quo_document_is_previewing (self))
    return TRUE;
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_BUSY,
                       _ ("The steps cannot be changed until the run has been simulated."));
  return FALSE;
}

/* Takes @item. */
static void
insert_item (QuoJson **root, const char *key, guint place, QuoJson *item)
{
  const QuoJson *list = quo_json_get (*root, key);

  quo_json_replace (root, key,
                    quo_json_with_inserted (list, MIN (place, quo_json_length (list)), item));
}

static guint32
find_anchored (QuoRun *run, const QuoJson *anchor)
{
  return quo_narrative_find_anchored (quo_run_narrate (run, NULL), run, anchor);
}

static gboolean
is_told (QuoRun *run, GArray *steps, guint32 event)
{
  QuoScenario *scenario = quo_run_scenario (run);

  quo_each (const QuoRunStep, step, steps)
    if (step->event == event)
      return TRUE;
  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    if (quo_run_has_step (run, i)
        && find_anchored (run, quo_json_get (quo_scenario_step_json (scenario, i), "at")) == event)
      return TRUE;
  return FALSE;
}

/* Hides the moments that valid captions have replaced so far. */
static void
hide_replaced_moments (QuoJson **root, QuoRun *run)
{
  QuoNarrative *narrative = quo_run_narrate (run, NULL);
  g_autoptr (GArray) steps = list_steps (run, narrative, FALSE);
  g_autoptr (GArray) all = list_steps (run, narrative, TRUE);

  quo_each (const QuoRunStep, step, all)
    {
      if (step->moment->is_violation || is_told (run, steps, step->event))
        continue;

      QuoJson *anchor = quo_caption_new_anchor (run, step->event);

      if (anchor != NULL)
        insert_item (root, QUO_HIDDEN_STEPS, G_MAXUINT, anchor);
    }
}

/* Returns the scenario's tree for a new text. If the run has generated steps, they stay as they are. */
static QuoJson *
prepare_for_caption (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);
  QuoJson *root = quo_json_ref (quo_scenario_json (scenario));

  if (quo_scenario_has_generated_steps (scenario) || !quo_document_has_generated_steps (self))
    return root;
  if (quo_scenario_n_story (scenario) > 0)
    hide_replaced_moments (&root, self->run);
  quo_json_replace (&root, QUO_GENERATED_STEPS, quo_json_new_bool (TRUE));
  return root;
}

/* Returns the scenario with the new caption @step, whose time is @at. */
QuoScenario *
quo_document_with_caption (QuoDocument *self, const QuoJson *step, QuoTime at, GError **error)
{
  g_autoptr (QuoJson) root = prepare_for_caption (self);

  insert_item (&root, "story", quo_document_find_place (self, at), quo_json_ref (step));
  return quo_scenario_with_json (quo_document_scenario (self), root, error);
}

/* Takes @edited, which is NULL after an error. */
static gboolean
apply (QuoDocument *self, QuoScenario *edited, const char *name)
{
  g_autoptr (QuoScenario) next = edited;

  if (next != NULL)
    quo_document_edit (self, next, name, TRUE);
  return next != NULL;
}

/* Returns the anchor of a step's moment, or else the time or anchor of its caption. */
static QuoJson *
new_place (QuoDocument *self, const QuoRunStep *step, GError **error)
{
  QuoJson *anchor = NULL;

  if (step->event != QUO_NO_EVENT)
    anchor = quo_caption_new_anchor (self->run, step->event);
  else if (step->caption != NULL && step->caption_id.kind == QUO_CAPTION_STEP)
    anchor = quo_json_ref (
      quo_json_get (quo_scenario_step_json (self->shown, step->caption_id.nth), "at"));
  if (anchor == NULL)
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                         _ ("This step has no event that the file can refer to."));
  return anchor;
}

/* Returns the scenario in which the text @id is @text, and is trusted. */
static QuoScenario *
with_text (QuoDocument *self, QuoCaptionId id, const char *text, GError **error)
{
  gboolean is_conclusion = id.kind == QUO_CAPTION_CONCLUSION;
  g_autoptr (QuoJson) root
    = is_conclusion ? prepare_for_caption (self) : quo_json_ref (quo_scenario_json (self->shown));

  quo_scenario_put_caption (&root, id, text);
  return quo_scenario_with_json (self->shown, root, error);
}

static QuoScenario *
with_new_caption (QuoDocument *self, const QuoRunStep *step, const char *text, GError **error)
{
  QuoJson *anchor = new_place (self, step, error);
  g_autoptr (QuoJson) caption = quo_json_new_object ();

  if (anchor == NULL)
    return NULL;
  quo_json_add (caption, "at", anchor);
  quo_json_add_text (caption, "text", text);
  return quo_document_with_caption (self, caption, quo_run_anchor_time (self->run, anchor), error);
}

/**
 * quo_document_reword_step:
 * @text: "" removes the step's valid caption, which restores its generated sentence
 *
 * A step without a valid caption has its outdated one rewritten. Nothing happens if the step
 * already says @text.
 */
gboolean
quo_document_reword_step (QuoDocument *self,
                          const QuoRunStep *step,
                          const char *text,
                          GError **error)
{
  const char *name = _ ("Edit a caption");
  gboolean restores = *text == '\0' || g_strcmp0 (text, step->generated) == 0;

  if (!check_run (self, error))
    return FALSE;
  if (restores ? step->caption == NULL : g_strcmp0 (text, step->caption) == 0)
    return TRUE;
  if (restores)
    return apply (self, quo_scenario_without_caption (self->shown, step->caption_id, error),
                  _ ("Remove a caption"));
  if (step->is_headline)
    return apply (self, with_text (self, QUO_CONCLUSION, text, error), name);
  if (step->caption != NULL)
    return apply (self, with_text (self, step->caption_id, text, error), name);
  if (step->outdated != NULL)
    return apply (self, with_text (self, step->outdated_id, text, error), name);
  return apply (self, with_new_caption (self, step, text, error), name);
}

/* Returns “hidden-steps” without the entries that hide @step at @place, or NULL if none is left. */
static QuoJson *
without_anchors (QuoRun *run, const QuoRunStep *step, const QuoJson *place)
{
  const QuoJson *hidden = quo_scenario_hidden_steps (quo_run_scenario (run));
  guint32 event = find_anchored (run, place);
  g_autoptr (QuoJson) others = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (hidden); i++)
    {
      const QuoJson *anchor = quo_json_nth (hidden, i);
      gboolean has_same_event = event != QUO_NO_EVENT && find_anchored (run, anchor) == event;
      gboolean has_same_time
        = step->moment != NULL && quo_run_moment_is_hidden_by_time (step->moment, run, anchor);

      if (!has_same_event && !has_same_time && !quo_json_equal (anchor, place))
        quo_json_append (others, quo_json_ref (anchor));
    }
  return quo_json_length (others) > 0 ? g_steal_pointer (&others) : NULL;
}

/* Hides or shows a step for which quo_run_step_can_hide() holds. Its caption stays in the file. */
gboolean
quo_document_hide_step (QuoDocument *self,
                        const QuoRunStep *step,
                        gboolean is_hidden,
                        GError **error)
{
  if (!check_run (self, error))
    return FALSE;
  if (!is_hidden == !step->is_hidden)
    return TRUE;

  g_autoptr (QuoJson) place = new_place (self, step, error);
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (self->shown));

  if (place == NULL)
    return FALSE;
  if (is_hidden)
    insert_item (&root, QUO_HIDDEN_STEPS, G_MAXUINT, quo_json_ref (place));
  else
    quo_json_replace (&root, QUO_HIDDEN_STEPS, without_anchors (self->run, step, place));
  return apply (self, quo_scenario_with_json (self->shown, root, error),
                is_hidden ? _ ("Hide a step") : _ ("Show a step"));
}

/* Declares the outdated caption of @step true of this run. One without an event stays unshown. */
gboolean
quo_document_keep_caption (QuoDocument *self, const QuoRunStep *step, GError **error)
{
  g_return_val_if_fail (step->outdated != NULL, FALSE);

  g_autoptr (GArray) ids = g_array_new (FALSE, FALSE, sizeof (QuoCaptionId));

  g_array_append_val (ids, step->outdated_id);
  return check_run (self, error)
         && apply (self, quo_scenario_with_captions_kept (self->shown, ids), _ ("Keep a caption"));
}

/* Removes the outdated caption of @step from the file. */
gboolean
quo_document_remove_caption (QuoDocument *self, const QuoRunStep *step, GError **error)
{
  g_return_val_if_fail (step->outdated != NULL, FALSE);

  return check_run (self, error)
         && apply (self, quo_scenario_without_caption (self->shown, step->outdated_id, error),
                   _ ("Remove a caption"));
}

/* Declares all texts true of the document's scenario. */
void
quo_document_keep_all_captions (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);
  g_autoptr (GArray) ids = quo_scenario_list_captions (scenario);

  apply (self, quo_scenario_with_captions_kept (scenario, ids), _ ("Keep the captions"));
}
