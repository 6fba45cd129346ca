/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The decisions that handlers report. They count towards neither a run's digest nor its limits. */

#include "contract/config.h"
#include "contract/decide.h"

G_BEGIN_DECLS

typedef struct
{
  guint rule;             /* 0: the listing's own operands */
  gboolean answer;        /* TRUE for an action */
  gboolean is_resumption; /* the disk write that the rule waited for has ended */
  const char *comparison; /* the C operator of a QUO_TEST (), or NULL */
  const QuoBugSpec *bug;  /* of a QUO_BUG (), or NULL */
  guint32 event;          /* the latest at the time of the report */
  guint32 change_bytes;   /* how much of that event's changes had been written */
  guint n_operands;
  gint64 operands[QUO_OPERANDS_MAX];
} QuoDecision;

/* One pass through a listing, up to the end of one step. */
typedef struct
{
  const QuoAlgorithm *algorithm;
  const QuoListingSpec *listing;
  QuoSimConfig *config;
  gpointer options;  /* in force when the listing began */
  guint32 step;      /* its first event */
  guint32 origin;    /* likewise, of the step that began the listing */
  GArray *decisions; /* QuoDecision */
  guint n_earlier;   /* of them precede a slow disk write, and belong to earlier steps */
  GPtrArray *texts;  /* indexed by text and vector operands */
} QuoExecution;

/* Identifies a disk write in progress. */
typedef struct
{
  guint node, write;
  guint32 cause; /* QUO_NO_EVENT for an item, which any later write can release */
  gint64 id;     /* or the item's number */
} QuoWriteKey;

QuoDecisionLog *quo_decision_log_new (QuoSim *sim);
void quo_decision_log_free (QuoDecisionLog *self);
void quo_decision_log_keep_from (QuoDecisionLog *self, guint32 event);
GPtrArray *quo_decision_log_find (QuoDecisionLog *self, guint32 step);
void quo_decision_log_suspend (QuoDecisionLog *self, const QuoWriteKey *key);
void quo_decision_log_resume (QuoDecisionLog *self, const QuoWriteKey *key);

gboolean quo_execution_meets (const QuoExecution *self, const char *needs);
const QuoOperandSpec *quo_execution_operands (const QuoExecution *self, guint rule);

static inline const QuoDecision *
quo_execution_decision (const QuoExecution *self, guint nth)
{
  g_assert (nth < self->decisions->len);

  return &g_array_index (self->decisions, QuoDecision, nth);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoDecisionLog, quo_decision_log_free)

G_END_DECLS
