/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides how much the page shows of what an edit has changed, and lets any input interrupt it. */

#include "window/run/run-page-private.h"

static gboolean
is_in_popover (QuoRunPage *self)
{
  GtkWidget *focus = gtk_root_get_focus (gtk_widget_get_root (GTK_WIDGET (self)));

  return focus != NULL && gtk_widget_get_mapped (focus)
         && GTK_IS_POPOVER (gtk_widget_get_native (focus));
}

/* A page that a presentation replaces stays mapped until it has faded out. */
gboolean
quo_run_page_is_shown (QuoRunPage *self)
{
  GtkStack *stack = GTK_STACK (gtk_widget_get_ancestor (GTK_WIDGET (self), GTK_TYPE_STACK));

  return gtk_widget_get_mapped (GTK_WIDGET (self))
         && gtk_stack_get_visible_child (stack) == GTK_WIDGET (self);
}

/* Lessons, exercises, playgrounds, comparisons, Algorithm and What If control the time
 * themselves. The answer compares a remedy with the run in its own way, and needs its room. */
static QuoReviewExtent
choose_extent (gpointer data)
{
  QuoRunPage *self = data;
  QuoScenario *scenario = quo_document_scenario (self->document);

  if (scenario == NULL || quo_scenario_task (scenario) != NULL || !quo_run_page_has_tabs (self)
      || self->tabbed.shows_algorithm || self->shows_what_if || self->is_explaining)
    return QUO_REVIEW_NOTHING;

  /* A presentation hides the page, and goes on only when the presenter says so. */
  gboolean is_watching = quo_run_page_is_shown (self) && quo_run_page_may_play (self)
                         && !quo_run_page_shows_text (self) && !is_in_popover (self);

  return is_watching ? QUO_REVIEW_PLAYBACK : QUO_REVIEW_ENDING;
}

/* These inputs toggle playback, so a pause before them would make them resume it. */
static gboolean
controls_playback (QuoRunPage *self, GdkEvent *event)
{
  GtkWidget *root = GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self)));
  GtkWidget *target = gtk_root_get_focus (GTK_ROOT (root));
  double x = 0, y = 0, left = 0, top = 0;

  if (gdk_event_get_event_type (event) == GDK_KEY_PRESS)
    {
      guint key = gdk_key_event_get_keyval (event);
      gboolean is_presenting = !quo_run_page_is_shown (self);

      if (is_presenting ? gdk_keyval_to_lower (key) == GDK_KEY_p : key == GDK_KEY_space)
        return !GTK_IS_EDITABLE (target);
      if (key != GDK_KEY_Return)
        return FALSE;
    }
  else if (gdk_event_get_position (event, &x, &y))
    {
      gtk_native_get_surface_transform (GTK_NATIVE (root), &left, &top);
      target = gtk_widget_pick (root, x - left, y - top, GTK_PICK_DEFAULT);
    }
  return target != NULL && gtk_widget_is_ancestor (target, GTK_WIDGET (self->transport));
}

static gboolean
is_step (GdkEvent *event)
{
  guint key
    = gdk_event_get_event_type (event) == GDK_KEY_PRESS ? gdk_key_event_get_keyval (event) : 0;

  return key == GDK_KEY_Left || key == GDK_KEY_Right;
}

static gboolean
on_event (QuoRunPage *self, GdkEvent *event)
{
  GdkEventType type = gdk_event_get_event_type (event);
  gboolean is_press = type == GDK_BUTTON_PRESS || type == GDK_TOUCH_BEGIN
                      || (type == GDK_KEY_PRESS && !gdk_key_event_is_modifier (event));

  if (self->review == NULL || (!is_press && type != GDK_SCROLL && type != GDK_TOUCHPAD_PINCH))
    return GDK_EVENT_PROPAGATE;

  gboolean is_control = controls_playback (self, event);

  quo_edit_review_interrupt (self->review, !is_control);
  if (is_press && !is_control && !is_step (event))
    quo_verdict_bar_reveal (self->verdict);
  return GDK_EVENT_PROPAGATE;
}

static void
show_previous_run (QuoRunPage *self)
{
  QuoRun *previous = self->is_comparing ? NULL : quo_edit_review_previous_run (self->review);

  for (guint i = 0; i < 2; i++)
    quo_canvas_set_previous_run (quo_pane_canvas (quo_run_page_pane (self, i)), previous);
}

static void
on_mode_changed (QuoRunPage *self)
{
  if (self->review != NULL)
    quo_edit_review_dismiss (self->review);
}

/* To be called once the page has its document and its player. */
void
quo_run_page_init_review (QuoRunPage *self)
{
  GtkEventController *input = gtk_event_controller_legacy_new ();

  self->review = quo_edit_review_new (self->document, self->player, choose_extent, self);
  g_signal_connect_swapped (self->review, "changed", G_CALLBACK (show_previous_run), self);
  g_signal_connect (self, "layout-changed", G_CALLBACK (on_mode_changed), NULL);
  g_signal_connect_swapped (self->runs, "comparing", G_CALLBACK (on_mode_changed), self);
  gtk_event_controller_set_propagation_phase (input, GTK_PHASE_CAPTURE);
  g_signal_connect_object (input, "event", G_CALLBACK (on_event), self, G_CONNECT_SWAPPED);
  gtk_widget_add_controller (GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self))), input);
}

/* Other widgets may still refer to the review, which must not ask the page any more. */
void
quo_run_page_clear_review (QuoRunPage *self)
{
  if (self->review != NULL)
    g_object_run_dispose (G_OBJECT (self->review));
  g_clear_object (&self->review);
}
