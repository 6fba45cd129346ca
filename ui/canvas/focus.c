/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a diagram view draws attention to, and what it leaves out. */

#include "canvas/canvas-private.h"
#include "canvas/excerpt.h"
#include "canvas/viewport/viewport.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/shared/edit-controls.h"

/**
 * quo_canvas_toggle_quiet:
 * @event: the index of a count's thing
 *
 * Expands a count of routine messages, or collapses it again.
 */
void
quo_canvas_toggle_quiet (QuoCanvas *self, guint32 event)
{
  if (quo_diagram_class_tells_story (self->klass))
    {
      quo_unfolding_open (quo_canvas_unfolding (self), event);
      return;
    }

  GArray *expanded = g_array_new (FALSE, FALSE, sizeof (guint32));
  gboolean was_open = FALSE;

  /* A picture that is being made may still use the old one. */
  for (guint i = 0; self->view.content.expanded != NULL && i < self->view.content.expanded->len;
       i++)
    {
      guint32 other = g_array_index (self->view.content.expanded, guint32, i);

      if (other == event)
        was_open = TRUE;
      else
        g_array_append_val (expanded, other);
    }
  if (!was_open)
    g_array_append_val (expanded, event);
  g_clear_pointer (&self->view.content.expanded, g_array_unref);
  self->view.content.expanded = expanded;
  self->view.interaction.hovered = 0;
  quo_canvas_lay_out (self, FALSE);
}

/**
 * quo_canvas_set_focus:
 * @focus: (nullable): levels of the events of the document's run; %NULL for the run's own
 *
 * The focus lasts until the document has another run.
 */
void
quo_canvas_set_focus (QuoCanvas *self, QuoRelevance *focus)
{
  if (self->view.content.focus == focus)
    return;
  g_clear_pointer (&self->view.content.focus, quo_relevance_unref);
  self->view.content.focus = focus != NULL ? quo_relevance_ref (focus) : NULL;
  quo_canvas_lay_out (self, TRUE);
}

/**
 * quo_canvas_emphasize:
 * @participants: (nullable) (element-type guint): is kept, and must not change
 *
 * The emphasis lasts until the document has another run.
 */
void
quo_canvas_emphasize (QuoCanvas *self, GArray *participants)
{
  if (self->view.interaction.emphasized == participants)
    return;
  g_clear_pointer (&self->view.interaction.emphasized, g_array_unref);
  self->view.interaction.emphasized = participants != NULL ? g_array_ref (participants) : NULL;
  quo_canvas_invalidate (self);
}

/* Returns whether the parts that the view hides have changed. */
gboolean
quo_canvas_choose_parts (QuoCanvas *self)
{
  guint *hidden = &self->view.content.hidden, before = *hidden;

  *hidden = self->hidden_parts | (before & (QUO_HIDDEN_LATER_STEPS | QUO_HIDDEN_EDIT_CONTROLS));
  if (self->hides_lane_legend && self->klass != NULL && self->klass->map_lanes != NULL)
    *hidden |= QUO_FIGURE_LEGEND;
  return *hidden != before;
}

/* @parts is a set of #QuoFigurePart that the page around the view already shows. */
void
quo_canvas_hide_parts (QuoCanvas *self, guint parts)
{
  self->hidden_parts = parts;
  if (quo_canvas_choose_parts (self))
    quo_canvas_lay_out (self, TRUE);
}

/* Switches the legend of the diagrams with lanes, which is on at first. */
void
quo_canvas_show_lane_legend (QuoCanvas *self, gboolean is_shown)
{
  gboolean follows = quo_canvas_is_following (self);

  self->hides_lane_legend = !is_shown;
  if (quo_canvas_choose_parts (self))
    quo_canvas_lay_out (self, follows);
}

/**
 * quo_canvas_set_presented:
 * @is_presented: whether the diagram is large, and has no legend, counts or narration
 */
void
quo_canvas_set_presented (QuoCanvas *self, gboolean is_presented)
{
  if (self->view.content.is_presented == is_presented)
    return;
  quo_view_set_medium (&self->view, is_presented ? QUO_MEDIUM_PRESENTED_PANE : QUO_MEDIUM_PANE);
  self->hidden_parts
    = is_presented ? QUO_FIGURE_LEGEND | QUO_FIGURE_COUNTS | QUO_FIGURE_NARRATION : 0;
  quo_canvas_choose_parts (self);
  quo_canvas_lay_out (self, TRUE);
}

/* @is_beside is whether another pane shows the network view, which this one need not repeat. */
void
quo_canvas_set_beside_graph (QuoCanvas *self, gboolean is_beside)
{
  self->view.viewport.is_beside_graph = is_beside;
  quo_canvas_invalidate (self);
}

/**
 * quo_canvas_set_fault_input:
 * @has_input: whether a click on a message drops it, as in a playground
 *
 * The other gestures work in every editable scenario.
 */
void
quo_canvas_set_fault_input (QuoCanvas *self, gboolean has_input)
{
  if (has_input == self->is_playground)
    return;
  self->is_playground = has_input;
  quo_canvas_forget_label (self);
  if (self->document != NULL)
    quo_canvas_tell (self);
  quo_canvas_redraw (self);
}
