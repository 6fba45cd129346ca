/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The moments of a run: the one list from which playback, edits, animations and slides take their
 * sentences. It depends on the run alone, and ignores an author's captions.
 */

#include "run/algorithm/gist.h"
#include "run/run.h"

G_BEGIN_DECLS

/* The numbers appear in JSON. */
typedef enum
{
  QUO_MOMENT_SUBJECT = 1,
  QUO_MOMENT_TURN, /* an action of the script, or a turning point */
  QUO_MOMENT_CONSEQUENCE,
  QUO_MOMENT_ROUTINE,
} QuoMomentPriority;

typedef struct
{
  guint32 event; /* at which the text becomes true */
  QuoTime time;
  QuoMomentPriority priority;
  guint rank; /* within the priority; the lowest is the most important */
  char *text; /* translated sentences */
  GArray
    *events; /* of guint32: all that it tells of, with a message's send or an operation's call */
  QuoGist gist;
  gsize reason_length;   /* the bytes at the end of @text that are the protocol's reason */
  QuoTime until;         /* when a count in the text ceases to hold, or QUO_TIME_NEVER */
  guint32 written;       /* the write whose spread it counts, or 0 */
  gboolean is_action;    /* of the script */
  gboolean is_decisive;  /* the default figure is about it */
  gboolean is_outcome;   /* it states the finding that the headline is about */
  gboolean is_violation; /* that finding is a violation */
  gboolean is_ending;    /* it states harm that lasts; consumers end with the headline instead */
} QuoRunMoment;

/* Read-only. It outlives its run, and any thread may use it. */
typedef struct
{
  GPtrArray *moments;  /* of QuoRunMoment, in the order of their events */
  GArray *untold;      /* of QuoTime: the requests of a long script that have no moment */
  gboolean ends_early; /* most of what deserves a moment follows the last one, and is not told */
} QuoNarrative;

QuoNarrative *quo_run_narrate (QuoRun *run, const volatile gint *is_cancelled);
QuoNarrative *quo_run_known_narrative (QuoRun *run);
QuoNarrative *quo_narrative_new_for_range (QuoRun *run, QuoTime from, QuoTime to);
QuoNarrative *quo_narrative_ref (QuoNarrative *self);
void quo_narrative_unref (QuoNarrative *self);

int quo_run_moment_compare_importance (gconstpointer a, gconstpointer b);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoNarrative, quo_narrative_unref)

G_END_DECLS
