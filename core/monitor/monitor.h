/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * How far replicas are behind: what each one lacks of what the others have.
 *
 * No clocks are compared. A write exists from the moment at which the first replica
 * has it. The lag of another replica is the age of the oldest write that exists and
 * that it lacks: while nobody writes there is none, and one write that does not
 * arrive makes a lag that grows until it does. A replica that is down counts with
 * what it had. A write that a failover has discarded no longer exists.
 *
 * Divergence is independent of lag: it compares the values that live replicas store.
 */

#include "base/quantile.h"
#include "history/history.h"
#include "sim/results/results.h"

G_BEGIN_DECLS

#define QUO_MONITOR_THRESHOLD (5 * QUO_SECOND)
#define QUO_UNDECIDED_LISTED  5

typedef struct _QuoMonitor QuoMonitor;

/* How a replica stands from @time to the next point. */
typedef struct
{
  QuoTime time;
  QuoTime since;     /* when the oldest write that it lacks came into being;
                      * QUO_TIME_NEVER: it lacks none */
  guint32 n_missing; /* versions that it lacks */
  guint32 is_away;   /* down, paused or no member */
} QuoLagPoint;

/* A time in which something was the case. */
typedef struct
{
  QuoTime from;
  QuoTime to; /* QUO_TIME_NEVER: it still is */
} QuoSpell;

/* A replica lost writes that it had stored and that still exist, so its lag jumped. */
typedef struct
{
  guint   node;
  QuoTime time;
  QuoTime since; /* when the oldest of them appeared */
} QuoRegression;

/* A replica whose lag was above the threshold. */
typedef struct
{
  guint    node;
  QuoSpell spell;
} QuoLagAlert;

/* A time in which at least one replica's lag was above the threshold. */
typedef struct
{
  guint    node;       /* the first of them */
  guint    n_replicas; /* in all */
  QuoSpell spell;
} QuoLagAlarm;

typedef enum
{
  QUO_ALERT_SPLIT_BRAIN,    /* two leaders; if @acknowledged_at is set, @node served then */
  QUO_ALERT_LOST_WRITE,     /* the client @node wrote @value to @key, which ends with
                             * @other_value on @other (G_MAXUINT: on no replica) */
  QUO_ALERT_NO_CONVERGENCE, /* @key has @value on @node and @other_value on @other */
  QUO_N_ALERT_KINDS
} QuoAlertKind;

typedef struct
{
  QuoAlertKind kind;
  QuoSpell     spell;
  guint        node;        /* participants */
  guint        other;
  gint64       key;         /* interned */
  gint64       value;       /* interned; 0: none */
  gint64       other_value;
  QuoTime      acknowledged_at;
  gboolean     is_unacknowledged; /* the deposed leader acknowledged no conflicting entry */
} QuoSafetyAlert;

/* Acknowledged updates whose loss the monitor might not detect. */
typedef struct
{
  guint n_excluded;  /* of sets, counters, lists and cached keys */
  guint n_undecided; /* that an equal value or a list of siblings may hide */
  QuoSafetyAlert undecided[QUO_UNDECIDED_LISTED]; /* the first of them, as if they were lost */
} QuoUnchecked;

typedef struct
{
  gboolean is_replica; /* else it has nothing to be behind with */
  gboolean is_away;
  gboolean is_over;    /* above the threshold now */
  QuoTime  lag;        /* now */
  guint    n_missing;
  double   mean;       /* over the time until now, ns */
  QuoTime  worst;
  QuoTime  worst_at;
  QuoTime  unobserved; /* the longest gap in the polls of a recorded run; the lag is unknown then */
  guint    n_missing_max;
  guint    n_alerts;
} QuoReplicaHealth;

typedef struct
{
  guint    n_replicas;
  guint    n_over;
  double   mean;          /* of the replicas' means, ns */
  QuoTime  worst;
  guint    worst_node;
  gboolean has_gaps;      /* a replica was unobserved */
  guint    n_alerts;
  gboolean is_divergent;  /* now */
  guint    n_divergences;
  QuoTime  divergence;    /* in all, ns */
  QuoTime  divergence_max;
} QuoHealth;

gboolean           quo_monitor_is_for       (const QuoDeclaration *declaration);
QuoMonitor        *quo_monitor_new          (QuoSim               *sim);
void               quo_monitor_free         (QuoMonitor           *self);
void               quo_monitor_extend       (QuoMonitor           *self);
guint              quo_monitor_n_nodes      (QuoMonitor           *self);
const QuoLagPoint *quo_monitor_points       (QuoMonitor           *self,
                                             guint                 node,
                                             guint                *ret_n);
const QuoSpell    *quo_monitor_divergences  (QuoMonitor           *self,
                                             guint                *ret_n);

/* alerts.c */
GArray            *quo_monitor_safety_alerts (QuoMonitor          *self,
                                             QuoTime               threshold,
                                             QuoUnchecked         *ret_unchecked);
char              *quo_monitor_describe     (QuoMonitor           *self,
                                             const QuoSafetyAlert *alert);
char              *quo_monitor_describe_write (QuoMonitor         *self,
                                             const QuoSafetyAlert *write);
const GArray      *quo_monitor_regressions  (QuoMonitor           *self);
char              *quo_monitor_describe_regression (QuoMonitor    *self,
                                             const QuoRegression  *regression);
const char        *quo_alert_kind_title     (QuoAlertKind          kind);

/* health.c */
const QuoLagPoint *quo_monitor_at           (QuoMonitor           *self,
                                             guint                 node,
                                             QuoTime               time);
QuoTime            quo_lag_point_lag        (const QuoLagPoint    *point,
                                             QuoTime               time);
GArray            *quo_monitor_alerts       (QuoMonitor           *self,
                                             QuoTime               threshold);
GArray            *quo_monitor_alarms       (QuoMonitor           *self,
                                             QuoTime               threshold);
void               quo_monitor_health       (QuoMonitor           *self,
                                             QuoTime               threshold,
                                             QuoHealth            *ret_health,
                                             QuoReplicaHealth     *ret_replicas);
void               quo_monitor_sample_lags  (QuoMonitor           *self,
                                             QuoSamples           *samples);
void               quo_monitor_sample_divergences (QuoMonitor     *self,
                                             QuoSamples           *samples);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoMonitor, quo_monitor_free)

G_END_DECLS
