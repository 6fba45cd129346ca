/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether a system recovers, which experiment/ decides by continuing a copy of its run. */

#include "run/run.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_WORK_TRANSACTION, /* it is undecided, or a participant is in doubt */
  QUO_WORK_SAGA,
  QUO_WORK_LEADER, /* there is none with a quorum */
  QUO_WORK_CHOICE,
  QUO_WORK_DETECTION, /* a node's opinion of another is wrong */
  QUO_WORK_LOCK,
  QUO_WORK_REPLICAS, /* copies differ */
  QUO_WORK_BROADCAST,
  QUO_WORK_SNAPSHOT,
} QuoWorkKind;

/* Work of the protocol on running nodes. Its kind, key and number identify it. */
typedef struct
{
  QuoWorkKind kind;
  char *key;     /* or NULL */
  gint64 number; /* of a transaction, saga or snapshot; or 0 */
  GArray *nodes; /* guint: those that wait or are behind */
  QuoTime since;
  QuoTime closed;       /* QUO_TIME_NEVER while it is open */
  gboolean is_harmless; /* it stays open, but no read sees it */
} QuoWork;

/* What clients got. */
typedef struct
{
  guint n_operations; /* all that were due */
  guint n_served;     /* including refusals that the scenario or the data asks for */
  guint n_declined;   /* the number of those refusals */
  guint n_pending;    /* neither served nor failed */
  guint n_queued;     /* that have not begun; they are pending, unless they were dropped */
  QuoTime longest_wait;
  gboolean is_waiting; /* the longest wait has not ended */
} QuoServiceCount;

static inline guint
quo_service_count_successes (const QuoServiceCount *self)
{
  return self->n_served - self->n_declined;
}

typedef enum
{
  QUO_RECOVERY_UNKNOWN, /* the run cannot be continued to a result */
  QUO_RECOVERY_SETTLED,
  QUO_RECOVERY_STUCK,
} QuoRecoveryState;

typedef struct
{
  QuoRecoveryState state;
  QuoTime settled;         /* when the last work, repair or wait ended, or QUO_TIME_NEVER */
  GArray *work;            /* QuoWork that was open at the end of the run, or opened later */
  QuoServiceCount service; /* of the run's own operations, after the pending ones have finished */
  guint n_reads, n_reads_served, n_writes, n_writes_served; /* the probes */
  QuoTime watched_until; /* when the work was recorded; the probes or the repair begin then */

  /* If work remains or a probe fails, every fault is repaired and the test is repeated. */
  GArray *faults;                /* guint32: the run's events that began the repaired faults */
  QuoRecoveryState after_repair; /* meaningful only if a fault was repaired */
  QuoTime repair_time;           /* from the repair until the system has settled */

  /* The system also settles if these nodes stay down or paused, after this time. */
  GArray *spared; /* guint; NULL if there are none */
  QuoTime spared_repair_time;
} QuoRecovery;

G_END_DECLS
