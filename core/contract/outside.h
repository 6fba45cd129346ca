/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the engine does for a protocol whose nodes are programs outside Quorate. */

#include "contract/behaviour.h"
#include "extern/extern.h"

G_BEGIN_DECLS

/* How a client's operation has ended. */
struct _QuoResult
{
  QuoOp     op;       /* its context is the body of the request */
  guint32   call;     /* names the operation for quo_cluster_blame() */
  QuoTime   began;
  gboolean  is_final; /* it began after the wait of the scenario's ending */
  guint     node;     /* that answered, or was asked in vain */
  gint64    body;     /* interned; 0: no answer came */
  QuoStatus status;   /* hear () may change this and the value */
  gint64    value;
};

/* Where an operation comes from. */
typedef enum
{
  QUO_ORIGIN_SCRIPT,
  QUO_ORIGIN_WORKLOAD,
  QUO_ORIGIN_ENDING,
  QUO_ORIGIN_FOLLOW_UP /* see quo_cluster_follow_up() */
} QuoOpOrigin;

gboolean quo_node_step_program  (QuoNode          *self,
                                 QuoInputKind      kind,
                                 guint64           seed,
                                 const char       *line,
                                 QuoStep          *ret_step);
QuoTime  quo_node_monotonic_now (const QuoNode    *self);
int      quo_node_find          (const QuoNode    *self,
                                 const char       *label);
gboolean quo_node_is_linked     (const QuoNode    *self,
                                 guint             from,
                                 guint             to);
guint    quo_cluster_n_clients  (const QuoCluster *self);
gint64   quo_cluster_intern     (QuoCluster       *self,
                                 const char       *text);
void     quo_cluster_blame      (QuoCluster       *self,
                                 guint             invariant,
                                 guint32           call);

QuoCluster *quo_node_cluster            (QuoNode          *self);
gpointer    quo_cluster_ghost           (QuoCluster       *self);
gboolean    quo_cluster_is_format_1     (const QuoCluster *self);
QuoOpOrigin quo_cluster_op_origin       (const QuoCluster *self,
                                         guint             client);
void        quo_cluster_hold_clients    (QuoCluster       *self);
void        quo_cluster_release_clients (QuoCluster       *self);
void        quo_cluster_follow_up       (QuoCluster       *self,
                                         guint             client,
                                         QuoTime           delay);

/* For diagnostics. */
QuoExtern *quo_node_programs         (const QuoNode    *self);
void       quo_node_abort_programs   (QuoNode          *self,
                                      const char       *reason);
gint64     quo_cluster_latest_serial (const QuoCluster *self,
                                      guint             client);
gint64     quo_cluster_n_in_flight   (const QuoCluster *self);
guint64    quo_cluster_n_lost        (const QuoCluster *self);
gboolean   quo_cluster_allows_storms (const QuoCluster *self);

G_END_DECLS
