/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A trace may describe more than one history: the clocks may be skewed, or a diagram may have
 * branches. A verdict stands only if it is the same for each group of variants. Within a group
 * the variants are orders of concurrent events, and a model holds if it holds in one of them.
 */

#include "evidence/evidence.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_DOUBT_NONE,
  QUO_DOUBT_SKEW,      /* the trace's own history is a further group */
  QUO_DOUBT_BRANCHES,  /* the trace's own history has all branches, and is not checked */
  QUO_DOUBT_TRUNCATED, /* operations may be missing; there are no variants */
  QUO_N_DOUBTS
} QuoVariantDoubt;

/* The id of the assumption that records each doubt in a history and in its exports. */
extern const char *const quo_doubt_ids[QUO_N_DOUBTS];

/* The id of the assumption that the times of a history only number its steps. */
#define QUO_ASSUME_NO_TIMESTAMPS "no-timestamps"

typedef struct
{
  QuoEvidence *evidence; /* only operations, on the same lanes */
  guint group;           /* ascending */
  GArray *origins;       /* (nullable): for each step, the QuoTime of its event in the trace */
} QuoTraceVariant;

typedef struct
{
  QuoVariantDoubt doubt;
  GArray *items;         /* QuoTraceVariant */
  gboolean lacks_groups; /* there were too many to list */
  gboolean lacks_orders; /* the same, within a group */
  guint line;            /* of the first block with branches */
} QuoTraceVariants;

const QuoTraceVariants *quo_evidence_variants (const QuoEvidence *self);

G_END_DECLS
