/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Chooses the part of a run that a page shows if the whole does not fit. */

#include "diagram/pages/picture/picture.h"
#include "evidence/spans/traces.h"

G_BEGIN_DECLS

/* The part of a strip that an excerpt must have, in content px. @from exceeds @to if there is none. */
typedef struct
{
  double from, to;
  QuoTime latest;        /* of the events in it, or 0 */
  gboolean is_beginning; /* as in QuoAnchor */
} QuoExcerptCore;

const QuoTraceSummary *quo_excerpt_choose_trace (QuoRun *run, const QuoView *view);
char *quo_excerpt_describe_trace (const QuoTraceSummary *trace);
QuoExcerptCore quo_excerpt_find_core (QuoDiagram *diagram, const QuoView *view, double room);

G_END_DECLS
