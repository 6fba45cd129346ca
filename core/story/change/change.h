/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What an edit has changed in a run: where the run first differs, why it goes on differently, and
 * how its outcome compares with the previous one. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 event; /* of a moment, or the first of a step */
  QuoTime time;
  char *text;          /* translated */
  QuoTime until;       /* when a count in it ceases to hold, or QUO_TIME_NEVER */
  gsize reason_length; /* as in QuoRunMoment */
} QuoChangeCaption;

typedef struct
{
  /* Translated sentences, each of which may be NULL. They add to the headline of the new run. */
  char *now;      /* a result or a role that has changed */
  char *before;   /* what that was, or an outcome that no longer holds */
  char *contrast; /* all that is to be shown */

  gboolean is_too_late; /* the edit is an action that comes after all that matters */
  gboolean needs_intro; /* no caption tells the edit itself when the playback begins */

  QuoTime from, to; /* of the playback; the runs are the same before @from */
  GArray *captions; /* of QuoChangeCaption, in order of time */
  GArray *pace;     /* see pace.h; NULL if the run ends before it differs */
} QuoRunChange;

gboolean quo_run_is_comparable (QuoRun *run, QuoRun *previous);
QuoRunChange *quo_run_change_new (QuoRun *run, QuoRun *previous, const volatile gint *is_cancelled);
const QuoChangeCaption *quo_run_change_caption (const QuoRunChange *self, QuoTime time);
void quo_run_change_free (QuoRunChange *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRunChange, quo_run_change_free)

G_END_DECLS
