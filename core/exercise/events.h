/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An exercise on logical clocks: the events of each process, and the messages between them. It is
 * the data of an exercise of the kind “events”. */

#include "exercise/exercise.h"

G_BEGIN_DECLS

#define QUO_TYPED_PROCESSES_MAX 12
#define QUO_TYPED_EVENTS_MAX    120
#define QUO_TYPED_CUTS_MAX      12

/* The ids of the answers whose pictures differ. */
#define QUO_EVENTS_POSSIBLE "possible"
#define QUO_EVENTS_CUT      "cut"
#define QUO_EVENTS_RELATION "relation"

/* What can be asked for, beside the relation of events. */
typedef enum
{
  QUO_EVENTS_PART_POSSIBLE = 1 << 0,
  QUO_EVENTS_PART_VECTORS = 1 << 1,
  QUO_EVENTS_PART_LAMPORT = 1 << 2,
  QUO_EVENTS_PART_ORDER = 1 << 3,
  QUO_EVENTS_PART_CONCURRENT = 1 << 4,
  QUO_EVENTS_PART_CUTS = 1 << 5
} QuoEventsPart;

#define QUO_EVENTS_PART_CLOCKS (QUO_EVENTS_PART_VECTORS | QUO_EVENTS_PART_LAMPORT)

typedef struct
{
  guint at[QUO_TYPED_PROCESSES_MAX]; /* by process */
} QuoEventCounts;

typedef struct
{
  const char *name;
  guint first; /* event */
  guint n_events;
} QuoTypedProcess;

typedef struct
{
  const char *name;  /* unique; “P1.2” for the second event of P1 if it was given none */
  const char *label; /* as @name, but “r1” for each of “P2.r1” and “P3.r1” */
  guint process;
  int send; /* the event whose message it receives, or -1 */
  guint lamport;
  QuoEventCounts vector;
  QuoEventCounts given;
} QuoTypedEvent;

/* One for each receipt, and one for each copy that is never received. */
typedef struct
{
  guint send;
  int receipt;      /* or -1 */
  int to;           /* a process; -1 if it is neither received nor addressed */
  const char *name; /* as in “send m1”, or NULL */
} QuoTypedMessage;

typedef struct
{
  const char *name;      /* its last events */
  QuoEventCounts counts; /* of the events that it contains */
} QuoTypedCut;

typedef struct
{
  guint n_processes, n_events, n_cuts;
  QuoTypedProcess processes[QUO_TYPED_PROCESSES_MAX];
  QuoTypedEvent events[QUO_TYPED_EVENTS_MAX]; /* process by process */
  QuoTypedCut cuts[QUO_TYPED_CUTS_MAX];
  GArray *messages;    /* of QuoTypedMessage, in the order of their sends */
  gboolean has_given;  /* every event has a given vector */
  gboolean is_deduced; /* the messages are reconstructed from these */
  int impossible;      /* the first event whose given vector is wrong, or -1 */
  gboolean is_stamped; /* there are timestamps and an order, unless no messages fit the vectors */
  guint order[QUO_TYPED_EVENTS_MAX]; /* by Lamport timestamp, and then by process */
  GStringChunk *texts;
} QuoTypedEvents;

/* How an event stands to another. */
typedef enum
{
  QUO_EVENT_IS_SAME,
  QUO_EVENT_IS_BEFORE,
  QUO_EVENT_IS_AFTER,
  QUO_EVENT_IS_CONCURRENT
} QuoEventRelation;

/* How a message stands to a cut. */
typedef enum
{
  QUO_CROSSING_NONE,
  QUO_CROSSING_ORPHAN, /* the cut contains the receipt, but not the send */
  QUO_CROSSING_IN_TRANSIT
} QuoCutCrossing;

extern const QuoExerciseKind quo_events_kind;

/* events-clocks.c */
QuoEventRelation quo_typed_events_relate (const QuoTypedEvents *self, guint event, guint other);
QuoCutCrossing quo_events_find_crossing (const QuoTypedEvents *self,
                                         const QuoTypedCut *cut,
                                         const QuoTypedMessage *message);

/* events-answers.c */
char *quo_typed_events_explain (const QuoTypedEvents *self, guint index, guint clocks);
char *quo_typed_events_vector_text (const QuoTypedEvents *self, const QuoEventCounts *vector);
char *quo_typed_events_describe_relations (const QuoTypedEvents *self, guint event);
char *quo_typed_events_compare (const QuoTypedEvents *self, guint one, guint other);

/* Returns the number of @event on its process, from 1. */
static inline guint
quo_typed_events_position (const QuoTypedEvents *self, guint event)
{
  return event - self->processes[self->events[event].process].first + 1;
}

G_END_DECLS
