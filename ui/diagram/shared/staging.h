/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What a lesson asks of a view beyond the levels of its events. A view that has a QuoStaging is
 * the only picture on the screen: it is large, fills its space without scrolling, and has no
 * legend. Its natural size is that of a pane of 1366 by 500 px; on a larger screen the player
 * scales the whole scene.
 *
 * The QuoView has the step's levels in @focus, the participants to look at in @emphasized, and
 * @hides_future set. Its @from is when the step's subject began, and its @to is the staging's.
 * During a step only its @time changes, so a view may keep a layout for a size and a @serial.
 */

#include "run/run.h"

#include <glib.h>

G_BEGIN_DECLS

/* A set of parts that is empty on purpose: cards show only their names. */
#define QUO_STAGING_NO_PARTS (1u << 31)

/* In QuoViewContent.hidden: the picture has the cards of a lesson, although it has no staging. */
#define QUO_HIDDEN_DISCS (1U << 27)

typedef struct _QuoStaging QuoStaging;

struct _QuoStaging
{
  QuoTime from; /* the step plays from this time */
  QuoTime to;   /* and holds at this one; the layout is the same for all times between them */
  QuoTime lesson_from; /* the earliest and the latest time that a step of the lesson shows */
  QuoTime lesson_to;
  guint serial; /* differs between any two steps, also of different lessons; 0: keep nothing */

  guint parts;     /* the card parts of this step, as the scenario's flags; 0: the default ones */
  guint all_parts; /* those of all steps, for which room is kept; 0: the default ones */
  const char *const *keys;     /* the keys that cards show, ending with NULL; or NULL: any */
  const char *const *all_keys; /* likewise, of all steps */
  const guint8 *is_absent;     /* by participant: not drawn, but its place is kept; or NULL */

  QuoRun *base;    /* for a control's outcome, the lesson's run, whose layout it keeps; or NULL */
  QuoTime base_to; /* the @lesson_to of that run */
  const guint32
    *talks; /* by participant, a bit for each that a step joins it to; or NULL: unknown */
  const GArray *judged; /* guint32: the sends that the step's rule card is about; or NULL */

  gboolean is_question;  /* the step asks for a prediction: nothing may hint at the answer */
  gboolean allows_discs; /* see quo_scenario_stages_cards() */
  gboolean has_strip;    /* the operations are drawn under the view */
};

/* @self may be NULL. */
static inline gboolean
quo_staging_is_absent (const QuoStaging *self, guint participant)
{
  return self != NULL && self->is_absent != NULL && self->is_absent[participant] != 0;
}

G_END_DECLS
