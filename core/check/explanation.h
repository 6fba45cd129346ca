/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The details of a violation. All text is translated. */

#include "check/refutation.h"

G_BEGIN_DECLS

#define QUO_NO_STEP G_MAXUINT32

/* An edge of a verdict on transactions, with the reads and writes that cause it. */
typedef struct
{
  QuoEdge edge;
  guint32 from; /* positions in the explanation's transactions */
  guint32 to;
  guint32 from_step; /* a position in the transaction, or QUO_NO_STEP */
  guint32 to_step;
  QuoValue from_value; /* what that step read or wrote, or QUO_VALUE_UNKNOWN */
  QuoValue to_value;
  gboolean is_assumed; /* it holds only in the write order that the cycle assumes */
  char *sentence;
} QuoDependency;

typedef struct
{
  char *id; /* "G-single" */
  const char *name;
  guint count;
} QuoAnomalyCount;

/* Where a history stops being linearizable. */
typedef struct
{
  guint32 operation;    /* the first that cannot be placed, or QUO_NO_OPERATION if unknown */
  GArray *values;       /* (nullable): QuoValue, what a register could have held during it */
  GArray *writers;      /* (nullable): guint32, the operations that wrote those values */
  gboolean is_complete; /* no other value was possible */
  gboolean is_stale;    /* it read a value that had been overwritten before it began */
  GArray *neighbors;    /* (nullable): guint32, ascending; includes the operation */
} QuoImpasse;

typedef struct
{
  char *title;   /* "Linearizability violated: stale read" */
  char *summary; /* the verdict's sentence without the anomaly's name */

  GArray *transactions; /* guint32: T1, T2, …; empty for violations of other models */
  GArray *dependencies; /* QuoDependency */
  char *conclusion;     /* NULL unless the dependencies form a cycle */
  GArray *counts;       /* QuoAnomalyCount, the most frequent first */

  QuoRefutation *refutation; /* (nullable): of an exercise */

  QuoImpasse impasse;
  GArray *operations;    /* guint32, ascending: those to show, unless there are transactions */
  gboolean is_cropped;   /* they are the most relevant ones, because the violation has too many */
  gboolean needs_others; /* the possible values do not follow from those operations alone */
  char *tally;           /* (nullable): a sentence that sums up the updates of a counter */
  guint32 culprit;       /* that of the verdict */
  guint32 n_violating;   /* the number of operations of the violation */
  GArray *failing_keys;  /* QuoValue; empty unless linearizability is violated */
  guint n_keys;
  guint n_undecided_keys;
} QuoExplanation;

QuoExplanation *
quo_explanation_new (QuoHistory *history, const QuoVerdict *verdict, const QuoCheckOptions *survey);
void quo_explanation_free (QuoExplanation *self);
const char *quo_model_noun (QuoModel model);
const char *quo_classroom_model_name (QuoModel model);
const char *quo_violation_reason (const QuoVerdict *verdict);
const char *quo_violation_name (const QuoVerdict *verdict);
char *quo_violation_title (const QuoVerdict *verdict);
char **quo_explanation_notes (const QuoExplanation *self, QuoHistory *history);

guint32 quo_count_steps (QuoHistory *history, guint32 operation);
char *quo_describe_step (QuoHistory *history, guint32 operation, guint32 nth);
char *quo_describe_steps (QuoHistory *history, guint32 operation);
char *quo_name_transaction (QuoHistory *history, guint32 transaction, guint32 nth);
char *quo_describe_source (QuoHistory *history, guint32 operation);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoExplanation, quo_explanation_free)

G_END_DECLS
