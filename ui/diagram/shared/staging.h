/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What a lesson asks of a view beyond the levels of its events. A view that has a QuoStaging is
 * the only picture on the screen: it is large, fills its space without scrolling, and has no
 * legend.
 */

#include "base/time.h"

#include <glib.h>

G_BEGIN_DECLS

typedef struct _QuoStaging QuoStaging;

struct _QuoStaging
{
  QuoTime from; /* the step plays from this time */
  QuoTime to;   /* and holds at this one; the layout is the same for all times between them */
};

G_END_DECLS
