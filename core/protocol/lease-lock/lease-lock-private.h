/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* This lock has leases and fencing tokens. The first node grants the lock, and the
 * second stores a counter. Each other node is a worker: it takes the lock, reads the
 * counter, works, and writes the counter plus one. */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

enum { NODE_SERVER, NODE_STORAGE, NODE_FIRST_WORKER };
enum { TIMER_EXPIRY, TIMER_RETRY, TIMER_RENEW, TIMER_WORK, TIMER_REST };
enum { WRITE_GRANT, WRITE_ACCESS };
enum { NOTE_EXPIRED, NOTE_FENCED, NOTE_STORED };
enum { COMMAND_ACQUIRE };
enum { ON_EXPIRY_STOP, ON_EXPIRY_CONTINUE };
enum { INVARIANT_ONE_LEASE, INVARIANT_TOKENS_RISE, INVARIANT_NO_LOST_UPDATE };
enum { MEASURE_LOCK_WAIT, MEASURE_UPDATES, MEASURE_EXPIRIES, MEASURE_FENCED };

enum
{
  ROLE_IDLE,
  ROLE_WAITING,
  ROLE_READING,
  ROLE_WORKING,
  ROLE_WRITING,
  ROLE_FREE,
  ROLE_LOCKED,
  ROLE_STORAGE
};

enum
{
  FIELD_ROLE,
  FIELD_TOKEN,
  FIELD_HOLDER,
  FIELD_LEASE,
  FIELD_COUNTER,
  FIELD_WRITERS
};

enum
{
  MESSAGE_ACQUIRE,
  MESSAGE_GRANT,
  MESSAGE_BUSY,
  MESSAGE_RENEW,
  MESSAGE_RENEWED,
  MESSAGE_RELEASE,
  MESSAGE_READ,
  MESSAGE_VALUE,
  MESSAGE_WRITE,
  MESSAGE_WRITTEN,
  MESSAGE_REFUSED
};

enum
{
  FAULT_TERM_FROM_ARRIVAL,
  FAULT_FORGET_LEASE,
  FAULT_RELEASE_ANY,
  FAULT_TOKEN_IN_MEMORY,
  FAULT_FENCE_WRITES_ONLY,
  FAULT_FENCE_IN_MEMORY
};

typedef struct
{
  gboolean has_fencing;
  QuoTime  lease;
  double   drift_margin;
  gboolean renews;
  QuoTime  retry_interval;
  QuoTime  work_time;
  QuoTime  rest_time;
  int      on_expiry;
} Options;

/* The time of asking is on the worker's clock. The server only sends it back. */
typedef struct QUO_PAYLOAD
{
  gint64 asked_at;
} Acquire;

typedef struct QUO_PAYLOAD
{
  gint64 token;
  gint64 asked_at;
} Renew;

typedef struct QUO_PAYLOAD
{
  gint64 token;
  gint64 asked_at;
  gint64 duration;
} Grant;

typedef struct QUO_PAYLOAD
{
  gint64 token;
} Token;

typedef struct QUO_PAYLOAD
{
  gint64 token;
  gint64 value;
} Access;

typedef struct QUO_PAYLOAD
{
  gint64 token;
  gint64 fence;
} Refusal;

/* The server's or the storage's answer waits for the disk. */
typedef struct
{
  guint to;
  guint message;
  union
  {
    Grant  grant;
    Access access;
  };
} Answer;

/* Both times are on the node's own clock. */
typedef struct
{
  QuoTime expires_at;
  QuoTime wanted_at; /* when the worker began to ask for the lock */
} Lease;

typedef struct
{
  enum { FACT_WANTED, FACT_GRANTED, FACT_ENTERED, FACT_EXPIRED, FACT_WRITTEN } kind;
  gint64 token;
} Fact;

typedef struct
{
  QuoMap wanted_at; /* by worker */
  guint  holder;    /* the worker that was last seen with a lease, or 0 */
  gint64 token;     /* the latest that was granted */
  gint64 counter;   /* after the storage's previous step */
  guint  n_writes;
  guint  n_expiries;
  QuoTime longest_wait; /* of those that have ended */
} Ghost;

/* lease.c */
void quo_lease_extend         (QuoNode *node,
                               Lease   *self,
                               QuoTime  until);
void quo_lease_end            (QuoNode *node);

/* server.c */
void quo_lease_server_start   (QuoNode *node,
                               Lease   *self);
void quo_lease_server_answer  (QuoNode      *node,
                               const Answer *answer);
void quo_lease_server_receive (QuoNode          *node,
                               Lease            *self,
                               const QuoMessage *message);
void quo_lease_server_expire  (QuoNode *node,
                               Lease   *self);

/* storage.c */
void quo_lease_storage_start  (QuoNode *node);
void quo_lease_storage_read   (QuoNode *node,
                               guint    from,
                               gint64   token);
void quo_lease_storage_write  (QuoNode      *node,
                               guint         from,
                               const Access *access);

/* worker.c */
void quo_lease_worker_rest    (QuoNode *node);
void quo_lease_worker_begin   (QuoNode *node,
                               Lease   *self);
void quo_lease_worker_receive (QuoNode          *node,
                               Lease            *self,
                               const QuoMessage *message);
void quo_lease_worker_timeout (QuoNode *node,
                               Lease   *self,
                               guint    timer);

/* monitor.c */
void quo_lease_check          (QuoCluster *cluster,
                               gpointer    ghost,
                               guint       node);
void quo_lease_finish         (QuoCluster *cluster,
                               gpointer    ghost);
void quo_lease_clear_ghost    (gpointer ghost);
gsize quo_lease_ghost_bytes (gconstpointer ghost,
                             gsize         n_nodes);

extern const QuoCommentary quo_lease_lock_commentary;
extern const QuoRemedySpec quo_lease_lock_remedies[];
