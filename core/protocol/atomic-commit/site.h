/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A site is what a node keeps in any atomic commitment protocol. Two-phase commit,
 * three-phase commit and Paxos Commit add their rules to it.
 *
 *   deadlines.c  what a node waits for, and for how long
 *   intake.c     each operation once, each transaction under a number of its own
 *   site.c       transactions, their phases, the log, and what is shown
 *   watch.c      the invariants and measures that all three have
 *   guard.c      a participant's data and its locks
 */

#include "protocol/atomic-commit/watch.h"

G_BEGIN_DECLS

#define QUO_DEADLINES_MAX 4

typedef enum
{
  QUO_COMMIT_OUTCOME_NONE,
  QUO_COMMIT_OUTCOME_PENDING,
  QUO_COMMIT_OUTCOME_COMMITTED,
  QUO_COMMIT_OUTCOME_ABORTED
} QuoCommitOutcome;

typedef struct
{
  gint64   key;
  gint64   value;
  gint64   serial;
  int      client;  /* QUO_NO_NODE for a command's */
  gboolean is_list; /* the value may be a list of reads and writes */
} QuoCommitBegin;

/* A protocol's transaction begins with QUO_COMMIT_TRANSACTION. It has these members
 * as its own, and passes &transaction->base to the functions below. */
#define QUO_COMMIT_MEMBERS \
  gint64   id; \
  guint    phase; \
  gint64   key; \
  gint64   value; \
  int      client;     /* QUO_NO_NODE if none waits here */ \
  gint64   serial; \
  gboolean is_commit;  /* the decision, once there is one */ \
  gboolean is_durable; /* its record is on disk */ \
  int      asker;      /* the node to tell when it is, or QUO_NO_NODE */
#define QUO_COMMIT_TRANSACTION \
  union { QuoCommitTransaction base; struct { QUO_COMMIT_MEMBERS }; }

typedef struct { QUO_COMMIT_MEMBERS } QuoCommitTransaction;

/* This is a row of the log. */
typedef struct { gint64 record, transaction, client, serial; } QuoCommitRecord;

/* Many messages and notes name only a transaction. */
typedef struct { gint64 transaction; } QuoCommitAbout;

/* These are positions in the declaration, by decision. */
typedef struct { guint phase, record, note; } QuoCommitEnding;

typedef struct _QuoCommitSite QuoCommitSite;

/* A protocol tells the site where things are in its declaration, and what it does. */
typedef struct
{
  guint           latest_field;   /* the transaction that the role is about */
  guint           deadline_field;
  guint           transactions_field;
  guint           log_field;
  guint           store_field;    /* durable: key to value */
  guint           locks_field;    /* key to transaction */
  guint           intents_field;  /* durable: transaction to key and value */
  guint           reserved_field; /* durable: no number above it was given out */
  guint           reserve_write;
  QuoCommitEnding commit;
  QuoCommitEnding abort;
  gsize           transaction_size;
  GDestroyNotify  free_transaction;
  void            (*show) (QuoNode *node, gpointer state, gpointer transaction);
} QuoCommitRules;

/* This fills in the positions, which all three protocols name alike. */
#define QUO_COMMIT_POSITIONS \
  FIELD_TRANSACTION, FIELD_DEADLINE, FIELD_TRANSACTIONS, FIELD_LOG, FIELD_STORE, \
  FIELD_LOCKS, FIELD_INTENTS, FIELD_RESERVED, WRITE_RESERVE, \
  { PHASE_COMMITTED, RECORD_COMMIT, NOTE_COMMIT }, \
  { PHASE_ABORTED, RECORD_ABORT, NOTE_ABORT }

/* Begins a transaction that has just been given its number. */
typedef void (*QuoCommitBeginFunc) (QuoNode *node, gpointer state, gint64 id,
                                    const QuoCommitBegin *begin);

/* Takes in a record after a restart, and returns whether it is a decision. */
typedef gboolean (*QuoCommitRecordFunc) (QuoCommitSite *site, gpointer transaction,
                                         const QuoCommitRecord *row);

/* A protocol's state is a site, or begins with one. */
struct _QuoCommitSite
{
  const QuoCommitRules *rules;
  QuoMap                transactions; /* by number */
  gint64                n_log;
  gint64                highest;      /* number that may be in use after a restart */
  gboolean              is_refusing;  /* it votes NO next time */
  GArray               *due[QUO_DEADLINES_MAX]; /* a queue for each timer */
  QuoMap                holders;      /* key to the transaction that locked it */

  QuoMap                answered;     /* client and serial to a QuoCommitOutcome */
  QuoMap                doubted;      /* client to its first serial after the restart */
  GArray               *queued;       /* QuoCommitBegin: these wait for numbers */
  gint64                next;         /* number of the next transaction */
  gboolean              is_reserving;
  gboolean              is_doubting;  /* others may finish what it began before a
                                       * restart */
};

typedef struct
{
  QuoTime at; /* by the node's clock */
  gint64  transaction;
} QuoCommitDue;

/* Returns the node that the option "coordinator" names, or else the first one. */
static inline guint
quo_commit_coordinator (int   option,
                        guint n_nodes)
{
  return option >= 0 && (guint) option < n_nodes ? (guint) option : 0;
}

/* Returns the transaction, or NULL if the node does not know it. */
static inline gpointer
quo_commit_find (const QuoCommitSite *self,
                 gint64               id)
{
  return quo_map_lookup (&self->transactions, id);
}

/* Tells the monitor what happened to a transaction. */
static inline void
quo_commit_tell (QuoNode           *node,
                 QuoCommitFactKind  kind,
                 gint64             id)
{
  quo_node_tell (node, &(QuoCommitFact) { kind, id });
}

/* Makes a note whose only field is the transaction. */
static inline void
quo_commit_note (QuoNode *node,
                 guint    note,
                 gint64   id)
{
  quo_node_note (node, note, &(QuoCommitAbout) { .transaction = id });
}

/* deadlines.c */
void     quo_commit_wait         (QuoNode       *node,
                                  QuoCommitSite *self,
                                  guint          timer,
                                  QuoTime        delay,
                                  gint64         id);
void     quo_commit_stop_waiting (QuoNode       *node,
                                  QuoCommitSite *self,
                                  guint          timer,
                                  gint64         id);
gpointer quo_commit_next_due     (QuoNode       *node,
                                  QuoCommitSite *self,
                                  guint          timer);

/* intake.c */
void quo_commit_remember  (QuoCommitSite              *self,
                           const QuoCommitTransaction *transaction,
                           QuoCommitOutcome            outcome);
void quo_commit_answer    (QuoNode                    *node,
                           QuoCommitSite              *self,
                           const QuoCommitTransaction *transaction,
                           gboolean                    is_commit);
void quo_commit_turn_away (QuoNode                    *node,
                           QuoCommitSite              *self,
                           const QuoCommitBegin       *begin);
void quo_commit_request   (QuoNode                    *node,
                           QuoCommitSite              *self,
                           const QuoOp                *op,
                           QuoCommitBeginFunc          func);
void quo_commit_reserve   (QuoNode                    *node,
                           QuoCommitSite              *self);
void quo_commit_begin     (QuoNode                    *node,
                           QuoCommitSite              *self,
                           const QuoCommitBegin       *begin,
                           QuoCommitBeginFunc          func);
void quo_commit_reserved  (QuoNode                    *node,
                           QuoCommitSite              *self,
                           QuoCommitBeginFunc          func);
void quo_commit_count_on  (QuoNode                    *node,
                           QuoCommitSite              *self);

/* site.c */
void     quo_commit_site_init  (QuoCommitSite              *self,
                                const QuoCommitRules       *rules);
void     quo_commit_site_clear (gpointer                    site);
gsize    quo_commit_site_size  (gconstpointer               site);
gpointer quo_commit_get        (QuoCommitSite              *self,
                                gint64                      id);
void     quo_commit_forget     (QuoCommitSite              *self,
                                gint64                      id);
gpointer quo_commit_add        (QuoCommitSite              *self,
                                gint64                      id);
gboolean quo_commit_show_row   (QuoNode                    *node,
                                QuoCommitSite              *self,
                                gint64                      id,
                                const gint64               *columns);
void     quo_commit_set_phase  (QuoNode                    *node,
                                QuoCommitSite              *self,
                                QuoCommitTransaction       *transaction,
                                guint                       phase);
void     quo_commit_append     (QuoNode                    *node,
                                QuoCommitSite              *self,
                                guint                       record,
                                const QuoCommitTransaction *transaction);
void     quo_commit_conclude   (QuoNode                    *node,
                                QuoCommitSite              *self,
                                QuoCommitTransaction       *transaction,
                                gboolean                    is_commit);
GArray  *quo_commit_read_log   (QuoNode                    *node,
                                QuoCommitSite              *self,
                                QuoCommitRecordFunc         take);

/* guard.c */
gint64 quo_commit_holder (const QuoCommitSite        *self,
                          gint64                      key);
void   quo_commit_lock   (QuoNode                    *node,
                          QuoCommitSite              *self,
                          gint64                      id,
                          gint64                      key);
void   quo_commit_unlock (QuoNode                    *node,
                          QuoCommitSite              *self,
                          const QuoCommitTransaction *transaction,
                          gint64                      key,
                          gint64                      value);
void   quo_commit_intend (QuoNode                    *node,
                          QuoCommitSite              *self,
                          const QuoCommitTransaction *transaction);
void   quo_commit_recall (QuoNode                    *node,
                          QuoCommitSite              *self,
                          QuoCommitTransaction       *transaction);
void   quo_commit_finish (QuoNode                    *node,
                          QuoCommitSite              *self,
                          const QuoCommitTransaction *transaction);
void   quo_commit_read   (QuoNode                    *node,
                          QuoCommitSite              *self,
                          const QuoOp                *op);

G_END_DECLS
