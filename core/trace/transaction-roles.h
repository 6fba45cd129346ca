/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* In an atomic commit, a node has one role for each transaction, but its role field follows only the
 * highest. This finds the others, and the one to show: that which last changed, unless it is decided
 * while another is not. */

#include "trace/index.h"

G_BEGIN_DECLS

typedef struct _QuoTransactionRoles QuoTransactionRoles;

/* A transition of one transaction at one node. */
typedef struct
{
  int from; /* -1: the initial role of the node's machine */
  int to;
} QuoTransactionMove;

#define QUO_OTHER_TRANSACTIONS_MAX 3

typedef struct
{
  gint64 transaction;
  int role;
  gboolean is_decided;
} QuoTransactionRole;

/* The transactions of a node besides the shown one, in ascending order: those that are undecided, and
 * those that it has decided at the time of its latest change. */
typedef struct
{
  guint n;
  gboolean has_more;
  QuoTransactionRole at[QUO_OTHER_TRANSACTIONS_MAX];
} QuoOtherTransactions;

QuoTransactionRoles *quo_transaction_roles_new (QuoTrace *trace);
void quo_transaction_roles_free (QuoTransactionRoles *self);
gboolean quo_transaction_roles_read (QuoTransactionRoles *self, guint32 event, GArray *moves);
int quo_transaction_roles_role (const QuoTransactionRoles *self, guint node);
gint64
quo_transaction_roles_shown_at (const QuoTransactionRoles *self, guint node, guint32 n_events);
QuoOtherTransactions
quo_transaction_roles_others_at (const QuoTransactionRoles *self, guint node, guint32 n_events);

/* The transaction of the node's role span after @n_events, or 0. */
gint64 quo_trace_index_transaction_at (QuoTraceIndex *self, guint node, guint32 n_events);
QuoOtherTransactions
quo_trace_index_other_transactions (QuoTraceIndex *self, guint node, guint32 n_events);
/* The highest transaction of a trace that has several, or else 0. */
gint64 quo_trace_index_last_of_several (QuoTraceIndex *self);
gint64 quo_transaction_roles_last_of_several (const QuoTransactionRoles *self);

G_END_DECLS
