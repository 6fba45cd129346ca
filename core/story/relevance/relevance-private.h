/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/map.h"
#include "story/relevance/relevance.h"

G_BEGIN_DECLS

/* A short run has at most this many changes of stored values. */
#define QUO_CHANGES_MAX 60

/* A short run has at most so many nodes, and in any story so many all have a lane. */
#define QUO_SHORT_NODES 9

/* The bits of an event's mark. The lowest two are its QuoLevel. */
enum
{
  QUO_MARK_LEVEL = 3,
  QUO_MARK_SCRIPTED = 1 << 2, /* its exchange begins in the script, and is not a repetition */
  QUO_MARK_WORKLOAD = 1 << 3, /* its exchange is any other operation */
  QUO_MARK_PERIODIC = 1 << 4, /* of a send; any other event has the mark of its trigger, if any */
  QUO_MARK_ENDED = 1 << 5,    /* of a send or an invocation */
  QUO_MARK_FANNED = 1 << 6,   /* of a step: its messages are at least context */
  QUO_MARK_RETRY = 1 << 7 /* of a timer, a send or a delivery: see quo_relevance_is_first_retry() */
};

/* Sets of kinds of events. */
#define QUO_KINDS(kind) (1U << QUO_EVENT_##kind)
#define QUO_KINDS_FAULT                                                             \
  (QUO_KINDS (CRASH) | QUO_KINDS (RESTART) | QUO_KINDS (PAUSE) | QUO_KINDS (RESUME) \
   | QUO_KINDS (LINKS) | QUO_KINDS (SKEW) | QUO_KINDS (DISK_LOST))

static inline gboolean
quo_kind_is_in (QuoEventKind kind, guint kinds)
{
  return (kinds >> kind & 1) != 0;
}

/* A block has so many events. */
#define QUO_BLOCK_BITS 10

/* When the messages and operations that begin in a block end. */
typedef struct
{
  guint32 n_open;
  guint32 last_end;
} QuoMarkBlock;

#define QUO_MANY_ROUNDS G_MAXUINT32

/* What the rule has found out about each event: five bytes. */
typedef struct
{
  QuoTrace *trace;
  guint n_nodes;
  guint32 length; /* events that have been judged */
  guint32 capacity;
  guint8 *bits;
  guint32 *roots;  /* the operation, timer or command that began the event's exchange */
  guint32 *rounds; /* by node: 1 + the root of its only periodic exchange, or QUO_MANY_ROUNDS */
  QuoMarkBlock *blocks;
  GArray *turning_points; /* guint32 */
  QuoMap samples;         /* event to level: operations that a run without an end keeps showing */
} QuoMarks;

/* Levels that can be raised: the marks themselves, or a sparse set beside them. */
typedef struct
{
  QuoMarks *marks;
  QuoMap *sparse; /* event to level; NULL: the marks */
} QuoLevels;

typedef struct _QuoRule QuoRule;

struct _QuoRelevance
{
  gatomicrefcount ref_count;
  QuoMarks *marks;
  QuoMap raised;     /* event to level */
  QuoRule *rule;     /* of the run's own levels; it owns the marks */
  QuoRelevance *own; /* of any other set: the run's own levels */
  QuoLevel own_max;  /* the run's own levels count up to this one */
  QuoFind *filter;   /* or NULL */
  gboolean is_live;  /* it adds the samples to `own`, which is then any set */
};

/* causes.c */
guint32 quo_marks_owner (const QuoMarks *self, guint32 event);
guint32 *quo_marks_rounds (const QuoMarks *self, guint32 send);
guint32 quo_marks_trigger (const QuoMarks *self, guint32 event);
guint32 quo_marks_response (const QuoMarks *self, guint32 invoke);
void quo_levels_raise (const QuoLevels *self, guint32 event, QuoLevel level);
void quo_levels_explain (const QuoLevels *self, guint32 event);

/* rule.c */
QuoRule *quo_rule_new (QuoRun *run);
void quo_rule_free (QuoRule *self);
QuoMarks *quo_rule_marks (QuoRule *self);
void quo_rule_extend (QuoRule *self);
void quo_rule_explain_pending (QuoRule *self, const QuoLevels *levels);

/* relevance.c */
QuoRelevance *quo_relevance_new_own (QuoRun *run);
QuoRelevance *quo_relevance_derive (QuoRelevance *own, QuoLevel own_max);

G_END_DECLS
