/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The range of time that the timeline shows, and how scrolling and zooming change it. */

#include "widget/timeline/scrubber-private.h"

#include "diagram/shared/axis/moment.h"
#include "widget/common/zoom-input.h"

/* The shortest range, in time or in the steps of a trace without times. */
#define LENGTH_MIN (QUO_SECOND / 1000)
#define STEPS_MIN  4
/* This many clicks of a wheel move the current time across the range. */
#define CLICKS_ACROSS 200

/* Returns where @time stands, px. On a zoomed timeline, that may be outside the widget. */
double
quo_scrubber_x_at (QuoScrubber *self, QuoTime time)
{
  return MARGIN + (double) (time - get_start (self)) / (double) get_length (self) * get_span (self);
}

/* Returns the time at @x, within the run. */
QuoTime
quo_scrubber_time_at (QuoScrubber *self, double x)
{
  double time
    = (double) get_start (self) + (x - MARGIN) / get_span (self) * (double) get_length (self);

  return (QuoTime) CLAMP (time, 0, (double) get_end (self));
}

static void
pan_to (QuoScrubber *self, QuoTime start)
{
  self->start = CLAMP (start, 0, get_end (self) - get_length (self));
  redraw (self);
}

/* Pans just far enough to show @time. */
void
quo_scrubber_reveal (QuoScrubber *self, QuoTime time)
{
  if (is_zoomed (self) && !is_in_range (self, time))
    pan_to (self, time < get_start (self) ? time : time - get_length (self));
}

static void
on_zoom (GtkWidget *widget, double factor, double x, double y)
{
  QuoScrubber *self = QUO_SCRUBBER (widget);
  QuoRun *run = self->document != NULL ? quo_document_run (self->document) : NULL;

  /* A plain timeline has no axis that could show its range. */
  if (run == NULL || self->player != NULL || self->held != NULL)
    return;

  QuoTime least = quo_moment_is_step (run) ? STEPS_MIN * quo_run_evidence (run)->step : LENGTH_MIN;
  QuoTime anchor = quo_scrubber_time_at (self, x);
  double share = (quo_scrubber_x_at (self, anchor) - MARGIN) / get_span (self);
  double length = fmax ((double) get_length (self) / factor, (double) least);
  gboolean hides_a_pixel = length * (1 + 1 / get_span (self)) < (double) get_end (self);

  self->length = factor > 1 || hides_a_pixel ? (QuoTime) length : 0;
  pan_to (self, anchor - (QuoTime) (share * (double) get_length (self)));
}

/* Two fingers pan a zoomed timeline. Otherwise, scrolling moves the current time. */
static gboolean
on_scroll (GtkEventControllerScroll *scroll, double dx, double dy, QuoScrubber *self)
{
  gboolean is_wheel = quo_scroll_is_wheel (scroll);
  double share
    = is_wheel ? (dx + dy) / CLICKS_ACROSS : quo_scroll_to_px (scroll, dx + dy) / get_span (self);
  QuoTime shift = (QuoTime) (share * (double) get_length (self));

  if (is_zoomed (self) && !is_wheel)
    pan_to (self, get_start (self) + shift);
  else
    quo_document_set_time (self->document, quo_document_time (self->document) + shift);
  return GDK_EVENT_STOP;
}

void
quo_scrubber_add_scrolling (QuoScrubber *self)
{
  GtkEventController *scroll
    = gtk_event_controller_scroll_new (GTK_EVENT_CONTROLLER_SCROLL_BOTH_AXES);

  g_signal_connect (scroll, "scroll", G_CALLBACK (on_scroll), self);
  gtk_widget_add_controller (GTK_WIDGET (self), scroll);
  quo_zoom_input_add (GTK_WIDGET (self), on_zoom, NULL);
}
