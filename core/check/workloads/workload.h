/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The checkers of Jepsen's and Maelstrom's workloads. They test an invariant of the workload in a
 * few passes over the history, instead of searching for an order. */

#include "check/verdict.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_CHECKER_SET,
  QUO_CHECKER_SET_FULL,
  QUO_CHECKER_COUNTER,
  QUO_CHECKER_PN_COUNTER,
  QUO_CHECKER_BANK,
  QUO_CHECKER_TOTAL_QUEUE,
  QUO_CHECKER_KAFKA,
  QUO_CHECKER_UNIQUE_IDS,
  QUO_CHECKER_AUTO /* the one that fits the history */
} QuoChecker;

extern const char *const quo_checker_ids[]; /* ends with "auto" and NULL */

typedef struct
{
  const char *id; /* as in Jepsen's results: "lost-count" */
  guint64 n;
} QuoWorkloadCount;

/* A figure has room for this many operations with their labels. */
#define QUO_WITNESSES_MAX 8

/* An operation that shows a violation. */
typedef struct
{
  guint32 operation;
  char *remark; /* (nullable), translated: what matters in a long result, as in "without 20" */
} QuoWorkloadWitness;

typedef struct
{
  QuoChecker checker;
  QuoVerdictKind kind;
  const char *anomaly;           /* of a violation: "lost", "wrong-total"; or NULL */
  GPtrArray *lines;              /* translated sentences, the decisive one first; at least one */
  GArray *counts;                /* QuoWorkloadCount */
  char *initial;                 /* (nullable): an initial value that may remove the violation */
  GPtrArray *assumptions;        /* (nullable): QuoAssumption, including those of the history */
  gboolean ignores_harm;         /* it lists wrong results that the checker's rules do not count */
  gboolean lacks_acknowledgment; /* it holds, but no update succeeded */
  char *note; /* (nullable): a sentence that a caption needs after the first line */

  /* Of the violation in the first line. The wrong result comes first. */
  QuoWorkloadWitness witnesses[QUO_WITNESSES_MAX];
  guint n_witnesses;
  QuoValue key; /* the only one that matters in their transactions, or QUO_VALUE_NONE */
} QuoWorkloadVerdict;

gboolean quo_checker_applies (QuoChecker checker, QuoHistory *history);
gboolean quo_checker_replaces_models (QuoHistory *history);
QuoWorkloadVerdict *quo_check_workload (QuoHistory *history, QuoChecker checker);
char *quo_workload_verdict_text (const QuoWorkloadVerdict *self);
void quo_workload_verdict_free (QuoWorkloadVerdict *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoWorkloadVerdict, quo_workload_verdict_free)

G_END_DECLS
