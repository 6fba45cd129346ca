/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/commands.h"
#include "sim/sim.h"

G_BEGIN_DECLS

/* A fault of the script or of chaos. */
typedef struct
{
  QuoActionKind kind; /* CRASH, PAUSE, PARTITION, ISOLATE, CUT or LOSS */
  guint node;         /* CUT: the sender; LOSS: may be QUO_ALL_NODES */
  guint to;           /* CUT */
  gboolean is_one_way;
  double amount;  /* LOSS */
  guint32 *sides; /* PARTITION: of each participant; owned while the fault is active */
  QuoTime end;    /* or QUO_TIME_NEVER */
  guint32 cause;  /* the event of its action, or QUO_NO_EVENT for chaos */
  guint action;   /* index, if it has a cause */
} QuoFault;

/* What the expiry of a fault has changed. */
typedef enum
{
  QUO_EXPIRY_PENDING,
  QUO_EXPIRY_NOTHING, /* the fault had ended, or others cover it */
  QUO_EXPIRY_PARTIAL, /* other faults remain on its node or links */
  QUO_EXPIRY_COMPLETE,
} QuoExpiry;

typedef struct
{
  GPtrArray *all;    /* the faults that have begun; an item of the queue refers to one by index */
  GPtrArray *splits; /* QuoFault: the active partitions and isolations, oldest first */
  QuoMap crashes;    /* node to its active crash that ends last */
  QuoMap pauses;     /* likewise */
  QuoMap cuts;       /* likewise, by QUO_PAIR () */
  QuoMap losses;     /* node, or QUO_ALL_NODES, to its latest active loss */
  QuoMap expiries;   /* time to the latest fault that ends then */
  gsize all_bytes;
  gboolean has_former_rules;
  gboolean departs; /* from the run that the former rules would give */
} QuoFaultSet;

/* script/faults.c */
void quo_fault_set_init (QuoSim *self);
void quo_fault_set_clear (QuoSim *self);
QuoMissReason quo_fault_begin (QuoSim *self, QuoFault fault);
void quo_fault_expire (QuoSim *self, guint32 index);
void quo_fault_expire_due (QuoSim *self);
QuoMissReason quo_fault_restart (QuoSim *self, guint node, guint32 cause);
QuoMissReason quo_fault_resume (QuoSim *self, guint node, guint32 cause);
QuoMissReason quo_fault_restore (QuoSim *self, const QuoFault *link);
void quo_fault_end_all (QuoSim *self, const GArray *spared);

/* faults-split.c */
QuoMissReason quo_split_partition (QuoSim *self, QuoFault *fault);
QuoMissReason quo_split_isolate (QuoSim *self, QuoFault *fault);
QuoMissReason quo_fault_heal (QuoSim *self, guint32 cause);
QuoExpiry quo_split_expire (QuoSim *self, QuoFault *fault);

/* network/network.c */
void quo_network_change_link (QuoSim *self, guint from, guint to, const QuoAction *action);

/* faults-former.c */
guint32 quo_former_mark (QuoSim *self, const QuoFault *fault);
gboolean quo_former_would_undo (QuoSim *self, const QuoFault *fault, guint32 mark);

G_END_DECLS
