/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The faults of a trace, each paired with its end.
 *
 * A span lasts as long as its effect. Overlapping crashes of one node are therefore one span, while
 * overlapping partitions with different sides are one span each. Spans belong to the index and
 * never move. If the trace grows, an open span may get an end.
 */

#include "trace/index.h"

G_BEGIN_DECLS

#define QUO_ANYBODY G_MAXUINT

/* These are flags, so that a query can name several. */
typedef enum
{
  QUO_FAULT_CRASH = 1 << 0,      /* of @node */
  QUO_FAULT_PAUSE = 1 << 1,      /* of @node */
  QUO_FAULT_DISK_LOSS = 1 << 2,  /* of @node, which was down already; it ends where it begins */
  QUO_FAULT_SKEW = 1 << 3,       /* of @node; @amount is how far faults have moved its clock, ns */
  QUO_FAULT_PARTITION = 1 << 4,  /* into @sides */
  QUO_FAULT_ISOLATION = 1 << 5,  /* of @node; it has @sides too */
  QUO_FAULT_CUT = 1 << 6,        /* from @node to @peer */
  QUO_FAULT_LOSS = 1 << 7,       /* on all links, those of @node, or to @peer; @amount in 10^6 */
  QUO_FAULT_SLOW_LINK = 1 << 8,  /* from @node to @peer; @amount is the added mean latency, ns */
  QUO_FAULT_DROP = 1 << 9,       /* of the message @send from @node to @peer, until it ends */
  QUO_FAULT_DELAY = 1 << 10,     /* likewise; by @amount ns, or held if that is 0 */
  QUO_FAULT_DUPLICATE = 1 << 11, /* likewise */
  QUO_FAULT_BREAKER = 1 << 12,   /* the circuit breaker that the client @node has opened */
} QuoFaultKind;

#define QUO_FAULTS_STOPPING   (QUO_FAULT_CRASH | QUO_FAULT_PAUSE)
#define QUO_FAULTS_SPLITTING  (QUO_FAULT_PARTITION | QUO_FAULT_ISOLATION)
#define QUO_FAULTS_BLOCKING   (QUO_FAULTS_SPLITTING | QUO_FAULT_CUT)
#define QUO_FAULTS_OF_MESSAGE (QUO_FAULT_DROP | QUO_FAULT_DELAY | QUO_FAULT_DUPLICATE)
#define QUO_FAULTS_ALL        G_MAXUINT

typedef struct _QuoFaultSpan QuoFaultSpan;

struct _QuoFaultSpan
{
  QuoFaultKind kind;
  guint32 begin, end; /* events; @end is QUO_NO_EVENT if it never ends */
  QuoTime from, to;   /* their times; @to may be QUO_TIME_NEVER */
  guint32 action;     /* the event of the script's action, or QUO_NO_EVENT */
  guint node, peer;   /* participants, or QUO_ANYBODY */
  gboolean is_two_way;
  gboolean loses_disk; /* CRASH: it is the loss of the node's disk, and is named as such */
  /* It has ended, and not by giving way to a crash, another partition or another amount. Other
   * faults may remain: see quo_trace_fault_at(). */
  gboolean is_repaired;
  gint64 amount;
  double drift;   /* SKEW: seconds gained per second */
  guint32 send;   /* only for QUO_FAULTS_OF_MESSAGE */
  guint32 *sides; /* by participant, or NULL */
};

/* All spans, in the order of @begin. The array is valid until the index is extended. */
const QuoFaultSpan *const *quo_trace_faults (QuoTraceIndex *index, guint *ret_n);
gboolean quo_trace_has_same_nodes_since (QuoTraceIndex *index, QuoTime time);

/* The latest span of one of @kinds that holds just after @event and affects @from and @to. */
const QuoFaultSpan *
quo_trace_fault_at (QuoTraceIndex *index, guint kinds, guint from, guint to, guint32 event);

/* A span that @event begins, or else one that it ends; or NULL. */
const QuoFaultSpan *quo_trace_fault_of (QuoTraceIndex *index, guint32 event);

/* Whether the fault applies to one of the two, or to messages in that direction. If @to is
 * QUO_ANYBODY, it asks about @from and all its links; if both are, the answer is TRUE. */
gboolean quo_fault_span_affects (const QuoFaultSpan *self, guint from, guint to);

/* A translated label: "A crashed", "partition A | B, C", "A ↔ B cut", "30 % message loss". */
char *quo_fault_span_label (const QuoFaultSpan *self, QuoTrace *trace);

/* Whether the fault erases a disk, of a running node or of one that is down. */
gboolean quo_fault_span_is_disk_loss (const QuoFaultSpan *self);

/* Whether @event is the crash with which a running node loses its disk. */
gboolean quo_trace_is_disk_crash (QuoTrace *trace, guint32 event);

/* Whether @event erases a disk right after such a crash. A picture shows only the crash. */
gboolean quo_trace_follows_disk_crash (QuoTrace *trace, guint32 event);

/* Names the state of @node, which is not running after the first @n_events: "crashed", "disk lost"
 * or "paused". */
const char *quo_trace_name_stop (QuoTraceIndex *index, guint node, guint32 n_events);

G_END_DECLS
