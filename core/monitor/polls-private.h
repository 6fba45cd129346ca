/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The monitor of a recorded run, whose nodes were polled.
 *
 * A poll shows a state that the node had at some moment between the question and the answer. The
 * state is therefore known to hold from its first answer to its last question. The monitor reports
 * only what follows from such intervals, so its durations are lower bounds.
 */

#include "base/map.h"
#include "monitor/leaders.h"

G_BEGIN_DECLS

#define QUO_POLLED_KEYS_MAX 64

typedef struct _QuoPolledValue QuoPolledValue;

/* A write that did not definitely fail. Times that never came are QUO_TIME_NEVER. */
typedef struct
{
  QuoPolledValue *value;
  guint client;
  guint node; /* that the client asked */
  QuoTime invoked;
  QuoTime acknowledged;
  QuoTime since;     /* it was acknowledged or seen on a node */
  QuoTime settled;   /* the latest @since among the writes of this value so far */
  QuoTime discarded; /* the newest primary lacked it, and never had it afterwards */
  QuoTime vanished;  /* it causes no lag after this time, which is at most @discarded */
  gboolean is_undecided;
} QuoPolledWrite;

/* One value of one key. */
struct _QuoPolledValue
{
  guint key;            /* an index into QuoPolls.keys */
  guint32 name;         /* interned; 0: none */
  GPtrArray *writes;    /* QuoPolledWrite, by invocation */
  QuoPolledValue *next; /* the first newer value that replaced it on a node, or NULL */
  QuoTime on_primary;   /* when the newest primary last had it; -1: never */
};

/* From the first answer to the last question. After a single poll, @to is earlier than @from. */
typedef QuoSpell QuoPolledInterval;

/* What consecutive polls of a node showed. */
typedef struct
{
  QuoTime asked; /* the first question */
  QuoTime over;  /* the first question of the next state, or QUO_TIME_NEVER */
  QuoPolledInterval held;
  QuoPolledInterval role_held; /* includes the adjacent states with the same role */
  gint64 epoch;
  gboolean is_answered;
  gboolean is_primary;
  gboolean is_final;       /* a poll confirmed it after the last operation and the last fault */
  QuoPolledValue **values; /* by key; the last known ones if the node did not answer */
} QuoPolledState;

/* A period in which a node is the newest primary. */
typedef struct
{
  guint node;
  guint state;      /* its first */
  QuoTime earliest; /* at which it may have begun */
} QuoTenure;

/* An operation that succeeded. */
typedef struct
{
  QuoSpell spell;
  gboolean is_update;
} QuoServed;

typedef struct
{
  GArray *states;   /* QuoPolledState */
  GArray *outages;  /* QuoSpell: it is down or paused */
  GArray *served;   /* QuoServed, by invocation */
  gboolean is_down; /* or paused, at the end of the run */
} QuoPolledNode;

typedef struct
{
  QuoTrace *trace;
  guint n_nodes;
  QuoPolledNode *nodes;
  guint n_keys;
  guint32 keys[QUO_POLLED_KEYS_MAX]; /* interned */
  QuoMap values;                     /* QuoPolledValue, by the index of its key and its name */
  GPtrArray *writes;                 /* QuoPolledWrite, by invocation */
  GArray *tenures;                   /* QuoTenure */
  GArray *overlaps;                  /* QuoLeaderOverlap */
  gboolean can_discard;              /* a failover can discard writes that a primary has applied */
} QuoPolls;

#define QUO_POLLED_STATE(polls, node, i) \
  (&g_array_index ((polls)->nodes[node].states, QuoPolledState, i))

/* polls.c */
QuoPolls *quo_polls_new (QuoTrace *trace);
void quo_polls_free (QuoPolls *self);
guint quo_polled_count_invoked (const GPtrArray *writes, QuoTime time);
QuoTime quo_polled_state_settled (const QuoPolledState *state, guint key);

/* polls-lag.c */
void quo_polls_measure_lag (const QuoPolls *self, guint node, GArray *points);
QuoTime quo_polls_longest_gap (const QuoPolls *self, guint node);

/* polls-losses.c */
void quo_polls_judge_writes (QuoPolls *self);
QuoUnchecked quo_polls_find_losses (const QuoPolls *self, GArray *alerts);

/* polls-pairs.c */
void quo_polls_compare_nodes (QuoPolls *self, GArray *divergences);
void quo_polls_find_divergent_keys (const QuoPolls *self, QuoTime threshold, GArray *alerts);

/* polls-primaries.c */
gboolean quo_polled_state_is_older (const QuoPolledState *a, const QuoPolledState *b);
void quo_polls_list_served_periods (const QuoPolls *self, GArray *periods);
void quo_polls_join_overlaps (QuoPolls *self);
void quo_polls_find_split_brains (const QuoPolls *self, GArray *alerts);

G_END_DECLS
