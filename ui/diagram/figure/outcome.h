/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a run without narration and without a problem comes to. */

#include "diagram/shared/trace-index.h"
#include "run/run.h"

G_BEGIN_DECLS

/* How a cluster answers a crash. */
typedef struct
{
  guint32 crash;
  guint32 event; /* QUO_NO_EVENT if there is no answer */
  gboolean is_takeover;
} QuoReaction;

QuoReaction quo_figure_find_reaction (QuoTraceIndex *index);
char *quo_figure_outcome (QuoRun *run);

G_END_DECLS
