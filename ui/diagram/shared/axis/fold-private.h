/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/shared/axis/fold-outline.h"

G_BEGIN_DECLS

struct _QuoFold
{
  QuoTrace       *trace;
  QuoTraceIndex  *index;
  QuoFoldOptions  options;
  QuoFoldOutline  outline;
  GByteArray     *marks;      /* by event: 0 if it is not drawn, else its level + 1 */
  GArray         *shown;      /* of guint32: the events that are drawn */
  GArray         *outcomes;   /* of guint32: see quo_fold_names_outcome() */
  GArray         *rows;       /* of QuoFoldRow */
  GArray         *quiets;     /* of QuoQuiet */
  guint           n_openings;
};

void     quo_fold_find_quiets (QuoFold *self);
void     quo_fold_mark_outcomes (QuoFold *self);
void     quo_fold_lay_out     (QuoFold *self);

G_END_DECLS
