/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Transactions on lists that are appended to and on registers, and the orders that
 * their reads leave open.
 *
 * transactions.c finds out who read from whom, cycle.c looks for cycles,
 * order.c decides orders that nobody saw, levels.c knows what
 * each level asks for, and transaction-sentence.c tells of a violation.
 */

#include "check/check-private.h"

G_BEGIN_DECLS

/* All but the last five leave the order of writes that nobody read open. */
typedef enum
{
  QUO_LEVEL_READ_UNCOMMITTED,
  QUO_LEVEL_SESSION_PL_1,
  QUO_LEVEL_READ_COMMITTED,
  QUO_LEVEL_SESSION_PL_2,
  QUO_LEVEL_SESSION_READ_COMMITTED, /* of Biswas and Enea: reads are also monotonic */
  QUO_LEVEL_READ_ATOMIC,
  QUO_LEVEL_SESSION_READ_ATOMIC,
  QUO_LEVEL_SESSION_CAUSAL,
  QUO_LEVEL_SESSION_PREFIX,
  QUO_LEVEL_SNAPSHOT,
  QUO_LEVEL_SESSION_SNAPSHOT,
  QUO_LEVEL_SERIALIZABLE,
  QUO_LEVEL_SESSION_SERIALIZABLE,
  QUO_LEVEL_STRICT,
  QUO_N_LEVELS
} QuoIsolation;

#define QUO_NO_VERSION G_MAXUINT32 /* what was there before all writes */

/* What one transaction left in one key: others may see nothing else of it. */
typedef struct
{
  guint32  transaction;
  guint32  key;
  guint32  n_writes;
  QuoValue last;
} QuoKeyVersion;

typedef struct
{
  guint32 transaction;
  guint32 key;
  guint32 version; /* or QUO_NO_VERSION */
} QuoVersionRead;

/* Something wrong by itself, whatever the order. */
typedef struct
{
  const char   *anomaly;
  QuoReason     reason;
  guint32       reader;
  guint32       writer; /* or QUO_NO_OPERATION */
  guint32       key;
  QuoIsolation  from;   /* the weakest level that forbids it */
} QuoMisread;

/* What to do with a read of a register whose value several versions have. */
typedef enum
{
  QUO_MATCH_NONE,      /* leave it out: a violation then stands under every matching */
  QUO_MATCH_LATEST,    /* guess the last write that began before the reader ended */
  QUO_MATCH_COMPLETED, /* guess the last write that ended before the reader began */
  QUO_N_MATCHES
} QuoMatch;

/* Transactions are numbered as the operations of the history. */
typedef struct
{
  QuoHistory *history;
  guint32     n;
  gboolean   *counts;         /* committed, or seen by one that is */
  GArray     *versions;       /* QuoKeyVersion, by transaction */
  GArray     *reads;          /* QuoVersionRead, by transaction, in their order */
  GArray     *misreads;       /* QuoMisread */
  GArray     *overwrites;     /* QuoEdge with a key's number: the order of acknowledged appends */
  GArray     *keys;           /* QuoValue */
  GArray    **known;          /* of a key: guint32, versions in their order */
  GArray    **open;           /* guint32, versions that come after all these */
  gboolean   *is_list;        /* of a key: nobody has read what is open */
  QuoReason   undecided;      /* why such a history cannot be judged, or none */
  GArray     *by_value;       /* see ambiguity.c; NULL unless a register repeats a value */
  guint32     n_ambiguous;    /* reads that were left out or guessed */
} QuoTransactions;

void     quo_transactions_init  (QuoTransactions *self,
                                 QuoIsolation     level,
                                 QuoHistory      *history);
void     quo_transactions_init_matching (QuoTransactions *self,
                                         QuoIsolation     level,
                                         QuoMatch         match,
                                         QuoHistory      *history);
void     quo_transactions_clear (QuoTransactions *self);

/* ambiguity.c */
void     quo_transactions_index_values (QuoTransactions *self);
guint32  quo_transactions_match (const QuoTransactions *self,
                                 QuoIsolation           level,
                                 QuoMatch               match,
                                 QuoValue               value,
                                 QuoVersionRead        *read);
gboolean quo_transactions_share_version (const QuoTransactions *self,
                                         guint32                a,
                                         guint32                b,
                                         QuoValue               key);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoTransactions, quo_transactions_clear)

/* A graph whose nodes are transactions, or their beginnings and their commits. */
typedef struct
{
  guint32 from; /* nodes */
  guint32 to;
  guint32 kind; /* QuoEdgeKind, or one of these */
  guint32 key;
} QuoGraphArc;

enum
{
  QUO_ARC_INNER = QUO_N_EDGE_KINDS, /* a transaction begins before it commits */
  QUO_ARC_TIME,                     /* leads through moments */
  QUO_ARC_TAKEN_WW,                 /* of an order that nobody saw */
  QUO_ARC_TAKEN_RW
};

#define QUO_ARC_BIT(kind) (1u << (kind))

typedef struct
{
  guint32   n_nodes;
  guint32   n_arcs;
  gsize     n_allocated;
  QuoGraphArc *arcs;
  guint32  *starts;  /* of a node: where its arcs begin in sorted; NULL: not sorted */
  guint32  *sorted;  /* arcs by the node that they leave */
} QuoGraph;

void     quo_graph_init         (QuoGraph        *self,
                                 guint32          n_nodes);
void     quo_graph_clear        (QuoGraph        *self);
void     quo_graph_add          (QuoGraph        *self,
                                 guint32          from,
                                 guint32          to,
                                 guint32          kind,
                                 guint32          key);
void     quo_graph_add_all      (QuoGraph        *self,
                                 const QuoGraph  *other);
void     quo_graph_sort         (QuoGraph        *self);
gboolean quo_graph_order        (QuoGraph        *self,
                                 const guint32   *ranks,
                                 guint32         *ret_order);
guint32 *quo_graph_components   (QuoGraph        *self,
                                 guint            kinds);

typedef struct
{
  guint64 key;
  guint32 node;
} QuoHeapEntry;

/* Yields the lowest key first. Zeros are an empty heap. */
typedef struct
{
  QuoHeapEntry *entries;
  guint         n;
  guint         n_allocated;
} QuoHeap;

void         quo_heap_clear     (QuoHeap         *heap);
void         quo_heap_push      (QuoHeap         *heap,
                                 guint64          key,
                                 guint32          node);
QuoHeapEntry quo_heap_pop       (QuoHeap         *heap);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoHeap, quo_heap_clear)
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoGraph, quo_graph_clear)

/* What a level makes of the transactions. */
typedef struct
{
  const QuoTransactions *transactions;
  QuoIsolation           level;
  gboolean               is_split;    /* beginnings and commits are apart */
  gboolean               is_exclusive; /* who writes a key waits for the one before */
  gboolean               is_taken;    /* what is added now follows from no read */
  QuoGraph               graph;
  guint32               *ranks;       /* of nodes: what is first if it may */
} QuoLevelGraph;

void     quo_level_graph_add    (QuoLevelGraph   *self,
                                 guint32          from,
                                 guint32          to,
                                 QuoEdgeKind      kind,
                                 guint32          key);
void     quo_level_graph_add_time (const QuoLevelGraph *self,
                                 QuoGraph        *graph,
                                 const gboolean  *is_included,
                                 gboolean         orders_commits);
QuoVerdictKind quo_level_graph_complete (QuoLevelGraph *self,
                                 QuoBudget       *budget,
                                 guint32         *order);

void     quo_search_level       (QuoHistory      *history,
                                 QuoIsolation     level,
                                 QuoBudget       *budget,
                                 QuoFinding      *finding);
void     quo_level_graph_take_cycle (QuoLevelGraph *self,
                                 QuoFinding      *finding);
QuoIsolation quo_isolation_of   (QuoHistory      *history,
                                 QuoModel         model);
void     quo_explain_transactions (QuoHistory    *history,
                                 QuoVerdict      *verdict);

static inline guint32
quo_level_node (const QuoLevelGraph *self,
                guint32              transaction,
                gboolean             is_commit)
{
  return self->is_split ? 2 * transaction + (is_commit ? 1 : 0) : transaction;
}

G_END_DECLS
