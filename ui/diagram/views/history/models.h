/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The map of consistency models, to be drawn beneath or beside something else. */

#include "run/verdicts.h"
#include "scene/scene.h"

G_BEGIN_DECLS

/* Lines that a view gives to the coverage, bound and assumptions of a verdict. */
#define QUO_BASIS_LINES_MAX 8

typedef struct
{
  QuoMetrics  *metrics;
  QuoRun      *run;      /* of @verdicts */
  QuoVerdicts *verdicts; /* NULL: not there yet */
  QuoScope     scope;
  int          chosen;   /* model that is explained, or -1 */
  gboolean     is_chosen_by_user;
  gboolean     hides_title;
  gboolean     has_workload; /* an imported one, which promises at most the chosen model */
  gboolean     hides_legend;
  double       x;
  double       y;
  double       width;
  double       height;   /* to fill; 0: the natural one */
  /* Unless it is NULL, verdicts that depend on operations after @time are left out. */
  const QuoOperations *operations;
  QuoTime              time;
} QuoModelMap;

double quo_model_map_height (const QuoModelMap *self);
void   quo_model_map_draw   (const QuoModelMap *self,
                             QuoScene          *scene);
gboolean quo_model_map_is_past (const QuoModelMap *map,
                                const guint32     *operations,
                                guint32            n);
gboolean quo_model_is_promised (QuoRun      *run,
                                QuoVerdicts *verdicts,
                                QuoModel     model);

G_END_DECLS
