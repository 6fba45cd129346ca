/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The outline of many events at once, for a pass that reads few of them in full. */

#include "trace/trace.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 changed_fields;      /* bit mask of the fields whose changes are of interest */
  guint16 signed_columns[256]; /* by kind of message: bit mask of the values in a signature */
} QuoOutlineQuery;

typedef struct
{
  guint32 node;
  guint32 cause;
  guint8 kind;       /* QuoEventKind */
  guint8 may_change; /* FALSE: it changes none of the fields of interest */

  /* The rest is set for a send only. */
  guint8 what;
  guint8 has_rows;
  guint32 to;
  guint64 signature; /* a hash of the chosen values and the number of rows */
} QuoEventOutline;

void quo_trace_outline (QuoTrace *self,
                        const QuoOutlineQuery *query,
                        guint32 first,
                        guint n,
                        QuoEventOutline *ret_outlines);

G_END_DECLS
