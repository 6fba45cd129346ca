/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The changes of settings that prevent a finding in principle. Reruns alone cannot find them,
 * because any change of timing can hide a finding. An answer offers one only after it has helped.
 */

#include "contract/config.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_PREVENTS_STALE_READ = 1 << 0,
  QUO_PREVENTS_SESSION_ANOMALY = 1 << 1,
  QUO_PREVENTS_ISOLATION_ANOMALY = 1 << 2,
  QUO_PREVENTS_LOST_WRITE = 1 << 3,
  QUO_PREVENTS_LOST_UPDATE = 1 << 4,
  QUO_PREVENTS_RESURRECTION = 1 << 5,
  QUO_PREVENTS_DIVERGENCE = 1 << 6,
  QUO_PREVENTS_TWO_LEADERS = 1 << 7,
  QUO_PREVENTS_TWO_HOLDERS = 1 << 8,
  QUO_PREVENTS_DISAGREEMENT = 1 << 9,
  QUO_PREVENTS_LOST_MESSAGE = 1 << 10,
  QUO_PREVENTS_WRONG_SNAPSHOT = 1 << 11,
  QUO_PREVENTS_FALSE_DETECTION = 1 << 12,
  QUO_PREVENTS_BLOCKING = 1 << 13,
  QUO_PREVENTS_NO_LEADER = 1 << 14,
  QUO_PREVENTS_NO_CHOICE = 1 << 15,
  QUO_PREVENTS_STARVATION = 1 << 16,
  QUO_PREVENTS_OUTAGE = 1 << 17, /* including any operation that does not succeed */
  QUO_PREVENTS_CAUSAL_ANOMALY = 1 << 18,
  QUO_PREVENTS_DIFFERENT_ORDERS = 1 << 19,
  QUO_PREVENTS_DOUBLE_COUNT = 1 << 20,
  QUO_PREVENTS_SPLIT_GROUP = 1 << 21, /* members that consider each other failed stay apart */
  QUO_PREVENTS_DISRUPTION = 1 << 22,  /* a working leader is deposed without a successor */
} QuoPrevents;

typedef struct
{
  QuoPrevents flag;    /* 0 ends the table */
  const char *absence; /* a sentence about a run without these findings, marked with N_() */
  const char *ids[8];  /* of kinds of findings, invariants, and models with those they imply */
} QuoPreventable;

extern const QuoPreventable quo_preventables[];

#define QUO_REMEDY_VARIANTS_MAX 5

/*
 * A variant is a list of terms, separated by spaces:
 *
 *   KEY=VALUE   sets the key, and whatever overrides it in a client or in the script
 *   KEY>=VALUE  raises a smaller number or duration; a range becomes VALUE to twice VALUE
 *   KEY<=VALUE  lowers a greater one
 *   KEY==VALUE  must already hold, without an override
 *
 * A key is an option, "clients.KEY" for every client, "increments.using" for every increment, or
 * another path. A value is literal, "majority(OPTION)", or "FACTOR*TIME". A time is an option,
 * "run-length", or "round-trip": twice the run's slowest message and disk write.
 */
typedef struct _QuoRemedySpec
{
  const char *id;    /* in JSON, so it never changes; NULL ends a table */
  const char *title; /* completes "Try …", marked with N_() */
  const char *variants[QUO_REMEDY_VARIANTS_MAX + 1]; /* the first that helps is offered */
  guint prevents;                                    /* QuoPrevents */
  const char *trade_off; /* completes "…, but …", marked with N_() */

  /* Optional. */
  const char *needs;                                /* a precondition, as in QuoOptionSpec */
  gboolean (*applies) (const QuoSimConfig *config); /* one that is not about options */
  guint ops;           /* QUO_TAKES() of the operations that the protocol must support */
  const char *formula; /* replaces the title of the first variant: "R = {read-quorum}" */

  /* For the cause, which names the settings that the remedy changes. */
  const char *together;   /* options, separated by spaces, that are one mechanism: "r w" */
  const char *lack;       /* a sentence on what is missing that replaces them, marked with N_() */
  gboolean is_workaround; /* the settings took no part in the finding, so none is named */
} QuoRemedySpec;

gboolean quo_invariant_guards_writes (const char *invariant);
gboolean quo_remedy_spec_is_of_clients (const QuoRemedySpec *self);
GPtrArray *quo_declaration_remedies (const QuoDeclaration *self);

G_END_DECLS
