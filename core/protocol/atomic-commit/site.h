/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A site is what a node keeps in any atomic commitment protocol. Two-phase commit,
 * three-phase commit and Paxos Commit add their rules to it.
 *
 *   deadlines.c  what a node waits for, and for how long
 *   intake.c     each operation once, each transaction under a number of its own
 *   site.c       transactions, their phases, the log, and what is shown
 *   sides.c      which side handles an event, where one node coordinates
 *   watch.c      the invariants and measures that all three have
 *   guard.c      a participant's data and its locks
 *
 * In all functions @node is the node that makes the step, and @self is its site.
 */

#include "protocol/atomic-commit/watch.h"

G_BEGIN_DECLS

#define QUO_DEADLINES_MAX 4

/* This many transactions may wait for numbers. Further clients are told to come back. */
#define QUO_COMMIT_QUEUED_MAX 256

/* The table of caps of every commit protocol begins with QUO_COMMIT_CAPS. */
enum
{
  QUO_COMMIT_CAP_QUEUED,
  QUO_COMMIT_N_CAPS
};

/* Limit "queued-transactions": Transactions that wait while the coordinator reserves the next block
 * of transaction numbers on disk */
#define QUO_COMMIT_CAPS \
  { "queued-transactions", QUO_COMMIT_QUEUED_MAX, N_("a transaction was refused as busy") }

enum { COMMAND_BEGIN, COMMAND_REFUSE };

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
  int      client;  /* QUO_NO_NODE if a command began it */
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
typedef struct QUO_PAYLOAD { gint64 transaction; } QuoCommitAbout;

/* Each decision has these positions in the declaration. */
typedef struct { guint phase, record, note; } QuoCommitEnding;

/* PREPARE and the note of a beginning have these fields. */
typedef struct QUO_PAYLOAD { gint64 transaction, key, value; } QuoCommitWrite;

/* A roll has a mark for each node, such as its vote. Zeroed memory is an empty roll. */
typedef struct
{
  guint8 *marks; /* by node; 0 is no mark */
  guint   n_marked;
} QuoCommitRoll;

void quo_commit_show_votes (QuoNode *node, gint64 id, const QuoCommitRoll *votes, guint from,
                            guint vote);

/* A side handles the events of the coordinator, or those of a participant. */
typedef struct
{
  void (*receive) (QuoNode *node, gpointer state, const QuoMessage *message);
  void (*timeout) (QuoNode *node, gpointer state, gpointer transaction, guint timer);
  void (*synced)  (QuoNode *node, gpointer state, gpointer transaction, guint write);
} QuoCommitSide;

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
  guint           refuse_note;
  guint           ignored_note;
  QuoCommitEnding commit;
  QuoCommitEnding abort;
  gsize           transaction_size;
  GDestroyNotify  free_transaction;

  const QuoCommitSide *coordinator_side; /* only sides.c uses these two */
  const QuoCommitSide *participant_side;

  guint (*coordinator) (const QuoNode *node);
  void  (*show)        (QuoNode *node, gpointer state, gpointer transaction);
  /* Begins a transaction that has just been given its number. */
  void  (*begin)       (QuoNode *node, gpointer state, gint64 id,
                        const QuoCommitBegin *begin);
} QuoCommitRules;

/* This fills in the positions, which all three protocols name alike. */
#define QUO_COMMIT_POSITIONS \
  FIELD_TRANSACTION, FIELD_DEADLINE, FIELD_TRANSACTIONS, FIELD_LOG, FIELD_STORE, \
  FIELD_LOCKS, FIELD_INTENTS, FIELD_RESERVED, WRITE_RESERVE, NOTE_REFUSE, NOTE_IGNORED, \
  { PHASE_COMMITTED, RECORD_COMMIT, NOTE_COMMIT }, \
  { PHASE_ABORTED, RECORD_ABORT, NOTE_ABORT }

/* Takes in a record after a restart, and returns whether it is a decision. */
typedef gboolean (*QuoCommitRecordFunc) (QuoCommitSite *site, gpointer transaction,
                                         const QuoCommitRecord *row);

/* Retries that wait for a place in a timer's queue. */
typedef struct
{
  GQueue ids;    /* gint64 *, the oldest first */
  QuoMap delays; /* transaction to its delay; a cancelled retry is only in ids */
} QuoCommitBacklog;

/* A protocol's state is a site, or begins with one. */
struct _QuoCommitSite
{
  const QuoCommitRules *rules;
  QuoMap                transactions; /* by number */
  gint64                n_log;
  gint64                highest;      /* the highest number that may be in use */
  gboolean              is_refusing;  /* the node votes NO next time */
  GArray               *due[QUO_DEADLINES_MAX]; /* a queue for each timer */
  QuoCommitBacklog backlog[QUO_DEADLINES_MAX];
  QuoMap                holders;      /* key to the transaction that locked it */

  QuoMap                answered;     /* client and serial to a QuoCommitOutcome */
  QuoMap                doubted;      /* client to its first serial after the restart */
  GArray               *queued;       /* QuoCommitBegin: these wait for numbers */
  gint64                next;         /* number of the next transaction */
  gboolean              is_reserving;
  gboolean              is_doubting;  /* others may finish a transaction that this node
                                       * began before its restart */
};

typedef struct
{
  QuoTime at; /* by the node's clock */
  gint64  transaction;
} QuoCommitDue;

static inline guint
quo_commit_coordinator (const QuoNode *node)
{
  return quo_commit_coordinator_of (quo_node_options (node), quo_node_n_nodes (node));
}

static inline gboolean
quo_commit_is_coordinator (const QuoNode *node)
{
  return quo_node_index (node) == quo_commit_coordinator (node);
}

/* Every message begins with its transaction. */
#define QUO_COMMIT_ASSERT_MESSAGE(Type) G_STATIC_ASSERT (offsetof (Type, transaction) == 0)

QUO_COMMIT_ASSERT_MESSAGE (QuoCommitWrite);

static inline gint64
quo_commit_id_of (const QuoMessage *message)
{
  return ((const QuoCommitAbout *) message->fields)->transaction;
}

static inline guint8
quo_commit_mark_of (const QuoCommitRoll *roll,
                    guint                who)
{
  return roll->marks != NULL ? roll->marks[who] : 0;
}

/* Returns FALSE, and changes nothing, if @who has a mark already. */
static inline gboolean
quo_commit_mark (const QuoNode *node,
                 QuoCommitRoll *roll,
                 guint          who,
                 guint8         mark)
{
  g_assert (who < quo_node_n_nodes (node) && mark != 0);

  if (roll->marks == NULL)
    roll->marks = g_new0 (guint8, quo_node_n_nodes (node));
  if (roll->marks[who] != 0)
    return FALSE;

  roll->marks[who] = mark;
  roll->n_marked++;

  return TRUE;
}

static inline void
quo_commit_roll_clear (QuoCommitRoll *roll)
{
  g_clear_pointer (&roll->marks, g_free);
  roll->n_marked = 0;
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
void quo_commit_retry (QuoNode       *node,
                       QuoCommitSite *self,
                       guint          timer,
                       QuoTime        delay,
                       gint64         id);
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
void quo_commit_reserve   (QuoNode                    *node,
                           QuoCommitSite              *self);
void quo_commit_reserved  (QuoNode                    *node,
                           QuoCommitSite              *self);
void quo_commit_count_on  (QuoNode                    *node,
                           QuoCommitSite              *self);
void quo_commit_request   (QuoNode                    *node,
                           QuoCommitSite              *self,
                           const QuoOp                *op);
void quo_commit_command   (QuoNode                    *node,
                           gpointer                    state,
                           guint                       kind,
                           const gint64               *args);

/* site.c */
void       quo_commit_site_init  (QuoCommitSite              *self,
                                  const QuoCommitRules       *rules);
void       quo_commit_site_clear (gpointer                    site);
gsize      quo_commit_site_size  (gconstpointer               site);
gpointer   quo_commit_get        (QuoCommitSite              *self,
                                  gint64                      id);
void       quo_commit_forget     (QuoCommitSite              *self,
                                  gint64                      id);
gpointer   quo_commit_add        (QuoCommitSite              *self,
                                  gint64                      id,
                                  const QuoCommitBegin       *begin);
gboolean   quo_commit_show_row   (QuoNode                    *node,
                                  QuoCommitSite              *self,
                                  gint64                      id,
                                  const gint64               *columns);
void       quo_commit_set_phase  (QuoNode                    *node,
                                  QuoCommitSite              *self,
                                  QuoCommitTransaction       *transaction,
                                  guint                       phase);
void       quo_commit_append     (QuoNode                    *node,
                                  QuoCommitSite              *self,
                                  guint                       record,
                                  const QuoCommitTransaction *transaction);
void       quo_commit_conclude   (QuoNode                    *node,
                                  QuoCommitSite              *self,
                                  QuoCommitTransaction       *transaction,
                                  gboolean                    is_commit);
GPtrArray *quo_commit_read_log   (QuoNode                    *node,
                                  QuoCommitSite              *self,
                                  QuoCommitRecordFunc         take);

/* sides.c */
void quo_commit_side_receive (QuoNode             *node,
                              gpointer             state,
                              const QuoMessage    *message);
void quo_commit_side_timeout (QuoNode             *node,
                              gpointer             state,
                              guint                timer,
                              gint64               arg);
void quo_commit_side_synced  (QuoNode             *node,
                              gpointer             state,
                              guint                write,
                              gconstpointer        item);
void quo_commit_side_request (QuoNode             *node,
                              gpointer             state,
                              const QuoOp         *op);
void quo_commit_find_owed    (QuoNode             *node,
                              const QuoCommitRoll *votes,
                              QuoCommitRoll       *owed);

/* guard.c */
gint64   quo_commit_holder  (const QuoCommitSite        *self,
                             gint64                      key);
void     quo_commit_lock    (QuoNode                    *node,
                             QuoCommitSite              *self,
                             gint64                      id,
                             gint64                      key);
void     quo_commit_unlock  (QuoNode                    *node,
                             QuoCommitSite              *self,
                             const QuoCommitTransaction *transaction,
                             gint64                      key,
                             gint64                      value);
void     quo_commit_intend  (QuoNode                    *node,
                             QuoCommitSite              *self,
                             const QuoCommitTransaction *transaction);
void     quo_commit_recall  (QuoNode                    *node,
                             QuoCommitSite              *self,
                             QuoCommitTransaction       *transaction);
void     quo_commit_finish  (QuoNode                    *node,
                             QuoCommitSite              *self,
                             const QuoCommitTransaction *transaction);
void     quo_commit_read    (QuoNode                    *node,
                             QuoCommitSite              *self,
                             const QuoOp                *op);
gboolean quo_commit_refuses (QuoNode                    *node,
                             QuoCommitSite              *self,
                             gint64                      id,
                             gint64                      holder);

/* initial.c */
void quo_commit_read_initial (QuoInitialDisk       *disk,
                              const QuoCommitRules *rules,
                              guint                 coordinator);

G_END_DECLS
