/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The results of a continuation that only core/answer reads. */

#include "answer/finding.h"
#include "answer/recovery.h"

G_BEGIN_DECLS

/* A finding on the data of the continued copy. */
typedef struct
{
  const QuoFindingKind *kind;
  QuoStanding standing;
  guint32 event; /* of the copy */
  char *key;     /* or NULL */
  char *sentence;
} QuoForecast;

typedef struct
{
  QuoRecovery recovery;
  GArray *forecasts;     /* QuoForecast */
  QuoRecovery *repaired; /* the result after every fault was repaired, or NULL */
  GArray *stopped_work;  /* QuoWork that only stopped nodes have left unfinished */
  QuoTime calm;          /* as in QuoSettledTimes */
  gboolean follows_load; /* the last work was the routine of a workload, after all faults */
} QuoRecoveryDetails;

/* Every QuoRecovery is allocated with its details. */
static inline QuoRecoveryDetails *
quo_recovery_details (const QuoRecovery *self)
{
  return (QuoRecoveryDetails *) self;
}

G_END_DECLS
