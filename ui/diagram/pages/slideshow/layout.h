/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * One view of a run, laid out once for all steps of a slideshow or an animation, with the largest
 * text that fits.
 *
 * A view with lanes is drawn whole, and then revealed up to a time. If it does not fit, it has
 * several parts. Any other view draws its state at that time.
 */

#include "diagram/diagram.h"

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct _QuoShowLayout QuoShowLayout;

/* The value of QuoShowCue.told for a frame that belongs to no step. */
#define QUO_SHOW_NO_STEP G_MAXUINT

/* What a step tells of. */
typedef struct
{
  QuoTime first, last; /* the times of its first and its last event; it may show more after those */
  guint32 n_events;    /* that it shows; the next step may show more of the same instant */
  gboolean is_caption; /* it is the author's own step, and names no event */
  gboolean is_timeless; /* it concludes the whole run, and so may show any part of it */
  GArray *messages;     /* of guint32: the sends that it draws whole, even if they end later */
  GArray *recalled;     /* of guint32: earlier events that it needs, the main one first; or NULL */
  guint64 update;       /* the thing that selects the update of an epidemic; or 0 */
  QuoRelevance *levels; /* of a view that is not revealed; or NULL */
} QuoShowTelling;

/* What is drawn. */
typedef struct
{
  QuoTime time;
  guint told; /* the step of the request that it is, or that it leads to */
  gboolean shows_findings;
  gboolean recedes;    /* what earlier slides have added is grey */
  guint32 n_earlier;   /* the events of those slides */
  gboolean has_tokens; /* it is a frame of an animation, whose messages carry their names */
} QuoShowCue;

/* Sizes are in px of the page. */
typedef struct
{
  QuoDiagram *diagram;  /* must outlive the layout, as must all that @view points to */
  QuoView view;         /* has the time range, but no size */
  gboolean is_revealed; /* only if quo_show_can_reveal() */
  QuoPoint room;
  double least, most;     /* of the smallest text; it shrinks below @least only if it must */
  double least_whole;     /* it shrinks so far if the lanes then need only one part; or 0 */
  GArray *times;          /* of QuoTime: those of the steps, in order; at least one */
  const GArray *told;     /* of QuoShowTelling, likewise; or NULL */
  GArray *events;         /* of guint32: what the steps tell of; or NULL */
  const GArray *captions; /* of QuoStepPeriod: those of an animation, if @told is NULL */
  QuoTime finding_time;   /* of the step that states the finding, or 0 */
  guint n_added_max;      /* parts that may be added where a step does not fit */
  GCancellable *cancellable;
} QuoShowRequest;

gboolean quo_show_can_reveal (const QuoDiagramClass *view);

QuoShowLayout *quo_show_layout_new (const QuoShowRequest *request);
void quo_show_layout_free (QuoShowLayout *self);
double quo_show_layout_text_size (QuoShowLayout *self);
QuoTime quo_show_layout_time (QuoShowLayout *self, guint told);
QuoScene *quo_show_layout_draw (QuoShowLayout *self, const QuoShowCue *cue);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoShowLayout, quo_show_layout_free)

G_END_DECLS
