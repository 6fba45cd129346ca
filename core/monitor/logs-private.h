/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/table.h"
#include "monitor/leaders.h"
#include "monitor/ledger-private.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTable *entries; /* a hash and a request for each index */
  gint64 position;   /* the last index that the node has applied */
  QuoTable *applied; /* without a trunk: the entries that its state machine or snapshot contains,
                      * each with the number of client writes up to it */
  gint64 n_valid;    /* the length of the prefix of @applied that the ledger does not contradict */
  gint64 epoch;
  gint64 log_epoch;
  gint64 n_agreed; /* the length of its common prefix with the trunk */
  guint32 forked;  /* the event since which it has applied entries outside the trunk, or 0 */
  gboolean is_leader;
  gboolean is_promoted; /* it has become a leader in the current event */
} QuoNodeLog;

/* An entry that a deposed leader had outside the trunk during a split brain. */
typedef struct
{
  guint alert; /* index in split_brains */
  guint successor;
  gint64 request;
} QuoConflict;

/* A node has dropped a log entry of the request. */
typedef struct
{
  gint64 request;
  guint32 event;
} QuoDrop;

/* A split brain that has not ended. */
typedef struct
{
  guint alert;     /* index in split_brains */
  QuoMap requests; /* the requests that have a QuoConflict for this alert */
} QuoOpenSplit;

/* The logs of a protocol with leaders. */
typedef struct
{
  guint n_nodes;
  guint n_columns;
  guint32 leader_roles;
  int log_field, position_field, role_field, epoch_field, log_epoch_field;
  int request_field; /* the log itself, or a parallel log with the client of each entry */
  int client_column, serial_column;
  QuoNodeLog *nodes;
  GArray *leaders; /* guint: the nodes in a leader's role, by when they took it */

  GArray *trunk; /* gint64: the hashes of the log of the latest epoch */
  gint64 trunk_epoch;
  const QuoNodeLog *successor; /* the leader that took over without a new epoch, or NULL */
  QuoLedger ledger;            /* empty if there is a trunk */
  gboolean has_new_limits;     /* a result of quo_logs_valid_limit() may have changed */
  QuoMap updates;              /* the requests that are not reads, as a bit set in words of 64 */
  GArray *drops;               /* QuoDrop, by event */
  guint32 disk_lost;           /* the last event in which a node lost its disk, or 0 */

  gint64 leader_epoch; /* the highest that any leader has had */
  guint32 settled;     /* a leader has applied everything that was committed by this event */
  guint32 probe;       /* becomes @settled when the leader has applied @probe_length entries */
  gint64 probe_length;
  guint probe_node;

  GArray *split_brains;  /* QuoSafetyAlert */
  GArray *conflicts;     /* QuoConflict */
  GArray *open_splits;   /* QuoOpenSplit */
  QuoMap split_pairs;    /* by pair of nodes: whether the pair is in @open_splits */
  GArray *overlaps;      /* QuoLeaderOverlap */
  GArray *open_overlaps; /* guint: the indices of those that have not ended */
  QuoMap overlap_pairs;  /* the pairs of nodes in @open_overlaps */
} QuoLogs;

int quo_monitor_find_column (const QuoFieldSpec *field, const char *id);

QuoLogs *quo_logs_new (const QuoDeclaration *declaration, guint n_nodes);
void quo_logs_free (QuoLogs *self);
void quo_logs_add_update (QuoLogs *self, gint64 request);
void quo_logs_change (QuoLogs *self, guint node, const QuoChange *change, guint32 event);
void quo_logs_install (QuoLogs *self, guint node, guint sender);
void quo_logs_crash (QuoLogs *self, guint node);
void quo_logs_lose_disk (QuoLogs *self, guint node, guint32 event);
gint64 quo_logs_valid_limit (const QuoLogs *self, guint node);
gint64 quo_logs_count_writes (const QuoLogs *self, guint node, gint64 position);
gboolean quo_logs_follow_trunk (QuoLogs *self, guint node);
void quo_logs_watch_leaders (QuoLogs *self, guint32 event, QuoTime now);

/* leaders.c */
void quo_logs_watch_overlaps (QuoLogs *self, QuoTime now);
void quo_logs_watch_conflicts (QuoLogs *self);
void quo_monitor_find_conflicting_leaders (QuoMonitor *self, GArray *alerts);
void quo_monitor_find_serving_primaries (QuoMonitor *self, GArray *alerts);

G_END_DECLS
