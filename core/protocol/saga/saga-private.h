/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The first node is the orchestrator, and each other node is a service. A saga books
 * one unit at each service in turn, so a step is named by its node. */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

enum { NODE_ORCHESTRATOR, NODE_FIRST_SERVICE };
enum { RECOVERY_BACKWARD, RECOVERY_FORWARD };
enum { SAGA_RUNNING, SAGA_COMPENSATING, SAGA_COMPLETED, SAGA_COMPENSATED };
enum { STEP_UNSEEN, STEP_DONE, STEP_REFUSED, STEP_COMPENSATED };
enum { ROLE_IDLE, ROLE_RUNNING, ROLE_COMPENSATING, ROLE_BOOKED };
enum { TIMER_STEP, TIMER_BEGIN };
enum { WRITE_LOG, WRITE_STEP };
enum { COMMAND_BEGIN };
enum { INVARIANT_ALL_OR_NOTHING, INVARIANT_STEP_ORDER, INVARIANT_AT_MOST_ONCE };

enum
{
  CAP_OPEN_SAGAS
};

/* No saga begins while this many are open. */
#define OPEN_SAGAS_MAX 256

enum
{
  FIELD_ROLE,
  FIELD_SAGAS,
  FIELD_OPEN,
  FIELD_STEPS,
  FIELD_BOOKINGS,
  FIELD_BOOKED
};

enum
{
  MESSAGE_BOOK,
  MESSAGE_BOOKED,
  MESSAGE_REFUSED,
  MESSAGE_CANCEL,
  MESSAGE_CANCELLED
};

enum
{
  NOTE_BOOKED,
  NOTE_CANCELLED,
  NOTE_ABANDONED,
  NOTE_COMPLETED,
  NOTE_COMPENSATED,
  NOTE_OVERLOADED
};

enum
{
  FAULT_REPEAT_STEP,
  FAULT_CANCEL_BLINDLY,
  FAULT_FORGET_CANCEL,
  FAULT_SILENCE_IS_REFUSAL,
  FAULT_STEPS_NOT_LOGGED,
  FAULT_SKIP_SYNC
};

enum
{
  MEASURE_SAGA_TIME,
  MEASURE_EXPOSURE,
  MEASURE_COMPLETED,
  MEASURE_COMPENSATED,
  MEASURE_UNFINISHED
};

typedef struct
{
  gint64  n_sagas;
  QuoTime interval;
  double  refusals;
  gint64  stock;
  gint    recovery;
  QuoTime step_timeout;
  gint64  n_tries;
} Options;

/* This is a row of the orchestrator's log. */
typedef struct
{
  gint64 state;
  gint64 step;
  gint64 refused_by;
} Saga;

typedef struct QUO_PAYLOAD
{
  gint64 saga;
  gint64 must_fail;
} Book;

/* All other messages, and all notes, only name their saga. */
typedef struct QUO_PAYLOAD
{
  gint64 saga;
} About;

/* A service's answer waits for the disk. */
typedef struct
{
  guint message;
  About about;
} Answer;

typedef struct
{
  enum { FACT_BEGUN, FACT_COMPLETED, FACT_COMPENSATED, FACT_BOOKED, FACT_CANCELLED } kind;
  gint64 saga;
} Fact;

typedef struct
{
  QuoMap begun_at;  /* by saga */
  QuoMap booked_at; /* by saga and service */
  QuoMap ended;     /* by saga: the units that it must have at each service */
  QuoMap checksums; /* by node: of the bookings that the monitor has checked */
  guint  n_completed;
} Ghost;

/* service.c */
void quo_saga_service_show (QuoNode *node);
void quo_saga_on_book      (QuoNode    *node,
                            const Book *book);
void quo_saga_on_cancel    (QuoNode *node,
                            gint64   saga);

/* orchestrator.c */
void quo_saga_act          (QuoNode *node,
                            gint64   id);
void quo_saga_begin        (QuoNode *node,
                            gint64   refused_by);
void quo_saga_on_answer    (QuoNode          *node,
                            const QuoMessage *message);
void quo_saga_on_silence   (QuoNode *node);
void quo_saga_recover      (QuoNode *node);

/* monitor.c */
void quo_saga_check        (QuoCluster *cluster,
                            gpointer    ghost,
                            guint       node);
void quo_saga_finish       (QuoCluster *cluster,
                            gpointer    ghost);
void quo_saga_clear_ghost  (gpointer ghost);
gsize quo_saga_ghost_bytes (gconstpointer ghost,
                            gsize         n_nodes);

extern const QuoCommentary quo_saga_commentary;
extern const QuoRemedySpec quo_saga_remedies[];
