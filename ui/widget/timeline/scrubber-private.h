/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "document/fit.h"
#include "document/onward.h"
#include "widget/common/text-size.h"
#include "widget/timeline/scrubber.h"
#include "widget/timeline/time-marks.h"

#include <math.h>

/* All in px. */
#define MARGIN      14.0
#define KNOB_RADIUS 8.0
#define TICK_ROOM   10.0 /* the width of a marker's target */
#define TICK_HEIGHT 11.0
#define LABEL_WIDTH 300
#define SNAP        6.0

/* Stands for @n neighbours in the array of actions. */
typedef struct
{
  guint first;
  guint n;
  double x;
  double width;
} Marker;

struct _QuoScrubber
{
  GtkWidget parent_instance;

  QuoDocument *document;
  QuoPlayer *player; /* only of a plain timeline */
  QuoTime reach;     /* how far a plain timeline has been watched */
  QuoTime start;     /* of the range that is shown */
  QuoTime length;    /* of that range; 0 for the whole run */
  QuoTime known_end; /* of the timeline, when the time last moved */
  QuoThemeKind theme;
  GArray *marks;         /* of QuoTimeMark, by time */
  GPtrArray *actions;    /* those of the marks that are actions */
  GArray *markers;       /* of Marker, as last drawn */
  GArray *outlined;      /* of QuoDrawnPeriod, or NULL */
  GskRenderNode *ground; /* all but the current time, or NULL */
  QuoTimeMark *held;     /* the action under the pressed button, or NULL */
  gboolean hides_findings;
  gboolean was_selected;
  gboolean is_on_count;
  gboolean has_moved;
};

static inline QuoTime
get_end (QuoScrubber *self)
{
  QuoTime end = self->document != NULL ? quo_document_timeline_end (self->document) : 0;

  return MAX (self->reach > 0 ? MIN (self->reach, end) : end, 1);
}

static inline gboolean
is_zoomed (QuoScrubber *self)
{
  return self->length > 0 && self->length < get_end (self);
}

static inline QuoTime
get_length (QuoScrubber *self)
{
  return is_zoomed (self) ? self->length : get_end (self);
}

static inline QuoTime
get_start (QuoScrubber *self)
{
  return MIN (self->start, get_end (self) - get_length (self));
}

/* A time after the end of the run counts as the end, unless the run is on its way there. */
static inline gboolean
is_in_range (QuoScrubber *self, QuoTime time)
{
  QuoTime offset = MIN (time, get_end (self)) - get_start (self);

  if (time > get_end (self) && quo_document_is_going_on (self->document))
    return FALSE;
  return offset >= 0 && offset <= get_length (self);
}

static inline void
redraw (QuoScrubber *self)
{
  g_clear_pointer (&self->ground, gsk_render_node_unref);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static inline double
get_span (QuoScrubber *self)
{
  return MAX (gtk_widget_get_width (GTK_WIDGET (self)) - 2 * MARGIN, 1);
}

static inline double
track_y (QuoScrubber *self)
{
  return self->player != NULL ? KNOB_RADIUS + 2 : TICK_HEIGHT + KNOB_RADIUS + 2;
}

static inline QuoTimeMark *
action_of (QuoScrubber *self, const Marker *marker)
{
  return self->actions->pdata[marker->first];
}

void quo_scrubber_add_scrolling (QuoScrubber *self);
void quo_scrubber_reveal (QuoScrubber *self, QuoTime time);
void quo_scrubber_snapshot (GtkWidget *widget, GtkSnapshot *snapshot);
