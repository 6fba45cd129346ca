/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Summaries of the traces in a file of spans. */

#include "evidence/evidence.h"

G_BEGIN_DECLS

typedef struct
{
  char *id;
  guint section; /* from 1; 0: the file has too many traces to select this one */
  char *root;    /* the name of its earliest span without a parent, or else of the earliest */
  gboolean has_root;
  gint64 root_start, start, end; /* as recorded, ns; all are 0 without timestamps */
  guint n_spans;
  gboolean is_failed; /* any of its spans is */

  /* These describe the spans that the run has. */
  guint n_messages;
  QuoTime from, to;
  QuoTime focus; /* of the first failure, or else the first message; or QUO_TIME_NEVER */
  gboolean is_focus_failure;
} QuoTraceSummary;

GPtrArray *quo_evidence_traces (const QuoEvidenceInfo *info);
GPtrArray *quo_evidence_rank_traces (const QuoEvidenceInfo *info);
char *quo_trace_summary_describe (const QuoTraceSummary *self, guint name_max);

G_END_DECLS
