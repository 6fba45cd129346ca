/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The step in which a protocol leaves its routine, in a run without harm. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 event; /* or QUO_NO_EVENT */
  char *text;    /* translated, and without a full stop; NULL unless it can stand alone */
} QuoReaction;

/* Reads the decisions of @run, which must have a scenario. The caller frees the text. */
QuoReaction quo_run_find_reaction (QuoRun *run);

guint32 quo_run_first_fault (QuoRun *run);

G_END_DECLS
