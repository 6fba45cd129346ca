/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The disc of an event has its name, and widens to an oval if that needs the room. */

#include "diagram/views/space-time/space-time-private.h"

#include <math.h>
#include <string.h>

#define ROUND_MAX 24.0 /* px of a text in a round disc */
#define TEXT_MAX  64.0 /* px; a wider given name stands beside its event */
#define PADDING   4.0  /* px on either side of a text */

static double
text_width (QuoSpaceTime *self, const char *text)
{
  return ceil (quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0, text));
}

/* Returns the width of a disc of the usual height for a text of @width. */
static double
width_around (double width)
{
  return width <= ROUND_MAX ? 2 * QUO_SPACE_DISC : width + 2 * PADDING;
}

/* Decides whether discs have room for the name of every process. If not, a disc has the number of
 * its event, and its lane has the rest of the name. Returns how far such a disc reaches along its
 * lane, px. */
double
quo_space_measure_discs (QuoSpaceTime *self)
{
  double number = text_width (self, ".00"), widest = 0;
  char buffer[32];

  for (guint node = 0; node < self->n_cells; node++)
    {
      const char *label = quo_trace_label (self->trace, node, buffer);

      if (strlen (label) > 1)
        widest = fmax (widest, text_width (self, label) + number);
    }
  self->discs_name_processes = widest <= TEXT_MAX;
  return width_around (self->discs_name_processes ? widest : 0) / 2;
}

/* Returns the text in the disc of @event, or NULL if the event is a dot. */
char *
quo_space_disc_text (QuoSpaceTime *self, guint32 event)
{
  gint64 number = self->n_cells > 0 ? quo_event_number (self->trace, event) : 0;

  if (number == 0)
    return NULL;

  g_autofree char *text
    = self->discs_name_processes || quo_event_given_name (self->trace, event) != NULL
        ? quo_event_name (self->trace, event)
        : g_strdup_printf ("%" G_GINT64_FORMAT, number);

  return text_width (self, text) <= TEXT_MAX ? g_steal_pointer (&text) : NULL;
}

/* Returns the width of a disc of the usual height for @event, px, or 0 for a dot. */
double
quo_space_disc_width (QuoSpaceTime *self, guint32 event)
{
  g_autofree char *text = quo_space_disc_text (self, event);

  return text != NULL ? width_around (text_width (self, text)) : 0;
}

/* Returns the radii of the disc of @event in @frame. A dot has the room of a round disc. */
QuoPoint
quo_space_radii (const QuoSpaceFrame *frame, guint32 event)
{
  double radius = quo_space_disc (frame);
  double stretch = fmax (quo_space_disc_width (frame->self, event) / (2 * QUO_SPACE_DISC), 1);

  return quo_glyph_point (stretch * radius, radius);
}
