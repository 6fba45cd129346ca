/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Keeps a view in step with its document: the run, the time, the selection and the verdicts. */

#include "canvas/canvas-private.h"
#include "canvas/excerpt.h"
#include "canvas/pointer/pointer.h"
#include "canvas/steps.h"
#include "canvas/viewport/viewport.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/edit-controls.h"
#include "document/onward.h"
#include "scenario/automatic-until.h"

static void
adopt_verdicts (QuoCanvas *self)
{
  g_autoptr (QuoVerdicts) old = self->view.content.verdicts;
  QuoVerdicts *verdicts = self->document != NULL ? quo_document_verdicts (self->document) : NULL;

  self->view.content.verdicts = verdicts != NULL ? quo_verdicts_ref (verdicts) : NULL;
}

void
quo_canvas_make_diagram (QuoCanvas *self)
{
  QuoRun *run = self->document != NULL ? quo_document_run (self->document) : NULL;

  g_clear_pointer (&self->diagram, quo_diagram_free);
  adopt_verdicts (self);
  quo_canvas_track_edits (self, run);
  quo_unfolding_adopt_run (quo_canvas_unfolding (self), run);
  self->view.interaction.hovered = 0;
  if (!quo_thing_is_edit_control (self->focused))
    self->focused = 0;
  /* A node that is held may be gone. */
  if (quo_pointer_has_node (self))
    quo_canvas_pointer (self)->state
      = quo_pointer_is_editing (self) ? QUO_POINTER_PANS : QUO_POINTER_PRESSES;
  if (run == NULL)
    quo_canvas_unfreeze (self);
  quo_freeze_end_thaw (self);
  if (run == NULL || !quo_freeze_is_steady (self, quo_document_scenario (self->document)))
    quo_freeze_forget_steady (self);
  quo_canvas_lay_out (self, TRUE);
}

/* Whether the new run is the one that is drawn, played on or paused. */
static gboolean
is_extension (QuoCanvas *self)
{
  if (!quo_document_has_gone_on (self->document) || quo_document_is_previewing (self->document))
    return FALSE;
  return quo_document_is_going_on (self->document)
         || quo_scenario_equal_but_for_until (quo_run_scenario (quo_canvas_run (self)),
                                              quo_document_scenario (self->document));
}

/* Frees the diagram if it is that of an earlier run. */
static void
leave_old_run (QuoCanvas *self)
{
  if (self->diagram == NULL || quo_diagram_run (self->diagram) == quo_document_run (self->document))
    return;
  if (is_extension (self))
    quo_freeze_for_extension (self);
  g_clear_pointer (&self->diagram, quo_diagram_free);
}

static void
on_run (QuoCanvas *self)
{
  leave_old_run (self);
  if (!quo_document_has_gone_on (self->document))
    self->view.viewport.stretch = 0;
  if (!quo_document_is_previewing (self->document))
    quo_gestures_cancel (quo_canvas_gestures (self));
  if (quo_document_run (self->document) == NULL)
    {
      quo_canvas_set_stretch (self, 0, 0);
      quo_viewport_keep_fitted (self);
    }
  /* These belong to the previous run. */
  g_clear_pointer (&self->view.content.focus, quo_relevance_unref);
  g_clear_pointer (&self->view.interaction.emphasized, g_array_unref);
  g_clear_pointer (&self->view.content.expanded, g_array_unref);
  quo_canvas_end_stroke (self, FALSE);
  quo_canvas_make_diagram (self);
}

static void
on_scenario (QuoCanvas *self)
{
  if (self->diagram == NULL
      || !quo_diagram_arrange (self->diagram, quo_document_scenario (self->document)))
    return;
  quo_canvas_invalidate (self);
  if (quo_diagram_class_tells_story (self->klass)
      && quo_diagram_run (self->diagram) == quo_document_run (self->document))
    quo_canvas_lay_out (self, FALSE);
}

static void
on_run_extended (QuoCanvas *self)
{
  if (self->diagram == NULL)
    return;
  quo_diagram_extended (self->diagram);
  quo_unfolding_follow_layout (quo_canvas_unfolding (self));
  quo_canvas_invalidate (self);
  quo_canvas_scroll_by (self, 0, 0);
}

/* The Algorithm view follows the time or the selected event, whichever changed last. */
static void
follow_step (QuoCanvas *self, gboolean has_time_moved)
{
  QuoRun *run = quo_document_run (self->document);

  if (!quo_canvas_shows_steps (self))
    return;
  /* The two may have changed together, and a new run may be announced after them. */
  self->view.interaction.time = quo_document_time (self->document);
  self->view.interaction.selected = quo_document_selection (self->document);
  if (self->diagram != NULL && quo_diagram_run (self->diagram) != run)
    g_clear_pointer (&self->diagram, quo_diagram_free);
  if (has_time_moved && run != NULL
      && quo_thing_kind (self->view.interaction.selected) == QUO_THING_EVENT
      && !quo_playhead_is_at_selection (run, &self->view))
    self->view.interaction.selected = 0;
  if (quo_canvas_lacks_step (self))
    quo_canvas_lay_out (self, FALSE);
  quo_canvas_scroll_by (self, 0, 0);
  g_signal_emit_by_name (self, "content-changed");
}

static void
on_preview (QuoCanvas *self)
{
  if (!quo_document_is_previewing (self->document))
    quo_gestures_cancel (quo_canvas_gestures (self));
  quo_canvas_follow_preview (self);
}

static void
on_time (QuoCanvas *self)
{
  self->view.interaction.time = quo_document_time (self->document);
  follow_step (self, TRUE);
  quo_unfolding_follow_time (quo_canvas_unfolding (self));
  if (!quo_document_is_going_on (self->document))
    quo_freeze_end_thaw (self);
  quo_canvas_invalidate (self);
  /* A page that turns at once would look like a jump of a cluster that lives on. */
  if (quo_document_is_going_on (self->document) && quo_document_is_moving (self->document))
    quo_freeze_glide_to_time (self);
  else
    quo_canvas_reveal_time (self);
  quo_canvas_tell (self);
}

static void
on_playback (QuoCanvas *self)
{
  self->view.interaction.is_moving = quo_document_is_moving (self->document);
  self->view.interaction.omits_future = quo_document_omits_future (self->document);
  quo_canvas_invalidate (self);
}

static void
on_selection (QuoCanvas *self)
{
  if (!quo_thing_is_edit_control (self->focused))
    self->focused = 0;
  self->view.interaction.selected = quo_document_selection (self->document);
  self->view.interaction.selected_second = quo_document_second_selection (self->document);
  follow_step (self, FALSE);
  quo_unfolding_follow_selection (quo_canvas_unfolding (self));
  quo_canvas_invalidate (self);
  quo_viewport_follow_selection (self);
  quo_canvas_tell (self);
}

/* Any layer may highlight what a verdict blames. */
static void
on_verdicts (QuoCanvas *self)
{
  /* A new run may be notified after its verdicts, which do not fit the old diagram. */
  leave_old_run (self);

  /* The rows of a violation move everything below them. */
  gboolean follows = quo_canvas_is_following (self);

  self->view.content.model = quo_document_model (self->document);
  adopt_verdicts (self);
  /* The figure tells another story then, which takes long for a long run. */
  if (quo_diagram_class_tells_story (self->klass) && (self->diagram != NULL || self->job != NULL))
    quo_canvas_lay_out (self, FALSE);
  quo_canvas_invalidate (self);
  quo_canvas_scroll_by (self, 0, 0);
  if (follows)
    quo_canvas_reveal_time (self);
}

/* The figure takes its subject and its captions from the answer, and Sequence its notes. */
static void
on_answer_deepened (QuoCanvas *self)
{
  if (self->klass == quo_diagram_class_find ("sequence"))
    on_verdicts (self);
  if (!quo_diagram_class_tells_story (self->klass) || (self->diagram == NULL && self->job == NULL))
    return;
  quo_canvas_remake_diagram (self);
  quo_canvas_invalidate (self);
}

void
quo_canvas_choose_lowest (QuoCanvas *self)
{
  gboolean is_filtered = self->view.content.find != NULL && self->document != NULL
                         && quo_document_shows_only (self->document);

  self->view.content.lowest = is_filtered       ? QUO_LEVEL_SUBJECT
                              : self->is_folded ? QUO_LEVEL_CONTEXT
                                                : QUO_LEVEL_ROUTINE;
}

static void
on_find (QuoCanvas *self)
{
  g_autoptr (QuoFind) old = self->view.content.find;
  QuoFind *find = quo_document_find (self->document);
  QuoFind *kept = quo_view_is_filtered (&self->view) ? old : NULL;

  self->view.content.find = find != NULL ? quo_find_ref (find) : NULL;
  quo_canvas_choose_lowest (self);
  quo_canvas_invalidate (self);
  /* With less to show, everything has another place. */
  if (kept != (quo_view_is_filtered (&self->view) ? find : NULL))
    quo_canvas_lay_out (self, TRUE);
}

void
quo_canvas_watch_document (QuoCanvas *self)
{
  QuoDocument *document = self->document;

  g_assert (document != NULL);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario), self);
  g_signal_connect_swapped (document, "preview", G_CALLBACK (on_preview), self);
  g_signal_connect_swapped (document, "run-extended", G_CALLBACK (on_run_extended), self);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (on_time), self);
  g_signal_connect_swapped (document, "notify::selection", G_CALLBACK (on_selection), self);
  g_signal_connect_swapped (document, "notify::second-selection", G_CALLBACK (on_selection), self);
  g_signal_connect_swapped (document, "notify::model", G_CALLBACK (on_verdicts), self);
  g_signal_connect_swapped (document, "notify::verdicts", G_CALLBACK (on_verdicts), self);
  g_signal_connect_swapped (document, "answer-deepened", G_CALLBACK (on_answer_deepened), self);
  g_signal_connect_swapped (document, "notify::find", G_CALLBACK (on_find), self);
  g_signal_connect_swapped (document, "playback", G_CALLBACK (on_playback), self);
  g_signal_connect_swapped (document, "withheld", G_CALLBACK (on_playback), self);
  self->view.interaction.is_moving = FALSE;
  quo_canvas_watch_effects (self);
  self->view.content.model = quo_document_model (document);
  quo_canvas_make_diagram (self);
  on_selection (self);
  on_time (self);
}
