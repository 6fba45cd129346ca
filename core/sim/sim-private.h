/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/random.h"
#include "sim/caps-private.h"
#include "sim/faults-private.h"
#include "sim/misses-private.h"
#include "sim/queue.h"
#include "sim/sim.h"
#include "sim/streams-private.h"
#include "trace/replay.h"
#include "trace/trace-private.h"

G_BEGIN_DECLS

#define QUO_ALL_NODES G_MAXUINT /* in place of a node */
#define QUO_N_PURPOSES 8
/* With at most this many participants each link has its own state. With more, the draws
 * of a message are keyed by how many messages its sender has sent. */
#define QUO_DENSE_PARTICIPANTS 256

/* What an item of the queue is. */
typedef enum
{
  QUO_DUE_DELIVER,        /* ref: send; detail: receiver */
  QUO_DUE_DELIVER_TWIN,   /* ref: send; a second copy of the message */
  QUO_DUE_LOSE,           /* ref: send; detail: reason */
  QUO_DUE_TIMER,          /* ref: node; detail: timer */
  QUO_DUE_WAKE,           /* ref: slot */
  QUO_DUE_SYNC,           /* ref: slot */
  QUO_DUE_ACTION,         /* ref: action */
  QUO_DUE_UNDO,           /* ref: a fault that expires */
  QUO_DUE_CHAOS,          /* ref: position */
  QUO_DUE_CLIENT,         /* ref: client; its workload's next operation */
  QUO_DUE_CLIENT_TIMEOUT, /* ref: client; detail: low bits of the try */
  QUO_DUE_CLIENT_FALLBACK, /* ref: client; detail: low bits of the serial */
  QUO_DUE_PROGRESS,       /* whether anybody was answered lately */
  QUO_DUE_ENDING,         /* ref: step of the ending */
  QUO_DUE_CLIENT_PLAN,    /* ref: client; detail: QuoClientPlan, low bits of the try */
  QUO_DUE_SERVED          /* ref: node; detail: low bits of its incarnation */
} QuoDue;

#define QUO_DUE_BITS 5
#define QUO_DUE(kind, detail) ((guint32) (kind) | (guint32) (detail) << QUO_DUE_BITS)
/* In place of the receiver of a message that is delivered by hand. */
#define QUO_DUE_EARLY ((1u << (32 - QUO_DUE_BITS)) - 1)

typedef struct
{
  QuoTime deadline; /* true time; QUO_TIME_NEVER: not set */
  QuoTime queued;   /* time of the item that stands for it, or NEVER */
  guint32 cause;
} QuoTimerSlot;

/* A wake-up or a durable write on its way. */
typedef struct
{
  guint32 node;
  guint32 incarnation;
  guint32 what;  /* timer or write */
  guint32 cause;
  gint64  arg;   /* argument or token */
  guint64 mark;  /* SYNC: how much of the journal it makes durable */
  gboolean has_item; /* SYNC: arg is the number of a QuoHeld */
} QuoPending;

typedef struct
{
  GArray *items; /* QuoPending */
  guint32 first_free;           /* slot + 1, or 0; its `cause` leads to the next */
} QuoPool;

/* How to take back a durable change that was not synced. */
typedef struct
{
  guint8   field;
  gboolean was_there;
  gint64   key;
  gint64   old[QUO_MAX_COLUMNS];
} QuoUndo;

/* An item of quo_node_sync_item () that waits for the disk. */
typedef struct
{
  GList  link;
  gint64 number;
  guint  write;
  guint  size;
  gint64 item[];
} QuoHeld;

typedef struct
{
  GQueue  held;    /* QuoHeld, the oldest first */
  gint64  n_held;  /* since the run began */
  QuoUndo *entries;
  guint   n_entries;
  guint   capacity;
  guint   n_dead;  /* of them, at the front, are durable */
  guint64 base;    /* entries that are durable, gone from the array or not */
} QuoJournal;

/* A node's clock, where any node's is not the true time. */
typedef struct
{
  QuoTime base;  /* what it showed at the true time `since` */
  QuoTime since;
  double  drift;
  QuoTime jumps; /* its first offset and all jumps since */
} QuoClock;

/*
 * Of each node there is one block: this, its timers, its volatile scalars and its
 * protocol's state, one behind the other. A step touches all of them, and with a
 * million nodes each line of them is far away: together they are fetched as one.
 * What only disks and crashes need is kept apart.
 */
struct _QuoNode
{
  QuoSim  *sim;
  guint32  index;
  guint32  n_sent;
  guint8   life;
  guint16  n_pauses;
  guint32  n_draws[]; /* of each purpose that the protocol has dice for */
};

typedef struct
{
  guint32 incarnation;
  guint32 n_synced;
  gsize   state_bytes; /* that its protocol owned at the last look */
  guint   noted;       /* look that counts it anew */
  guint32 n_losses;    /* changes of its entry in node_loss */
  guint32 n_lost_disks;
} QuoNodeRecord;

struct _QuoCluster
{
  QuoSim *sim;
  QuoCaps caps;
};

typedef struct
{
  QuoDistribution *latency; /* borrowed; NULL: the node's own loopback */
  double           loss;
  double           duplicate;
  double           bandwidth;
  gboolean         is_fifo;
  QuoTime          extra;
} QuoLinkRules;

typedef struct
{
  guint64 key;
  guint32 n_messages;
  guint32 rules; /* index; 0: the network's own */
  QuoTime last_arrival;
  QuoTime free_at;
} QuoLink;

typedef struct
{
  QuoOp     op;
  int       node; /* asked first, or QUO_NO_NODE */
  guint32   cause;
  gboolean  expects_latest; /* a compare-and-set: what the client knows by then */
  gboolean  is_final;       /* one of the ending's reads, which are all queued at once */
  gboolean  is_follow_up;   /* see quo_cluster_follow_up() */
  QuoTime   due;            /* when it was queued */
  QuoIncrement increment;   /* the operation is a part of one */
  gint64    amount;         /* of the increment */
  guint     n_conflicts;    /* its compare-and-sets that failed */
  guint     action;         /* its index among the actions, if it has a cause */
} QuoClientTask;

/* The detail of QUO_DUE_CLIENT. */
typedef enum
{
  QUO_TICK_WORKLOAD,
  QUO_TICK_RELEASE,
  QUO_TICK_FOLLOW_UP
} QuoClientTick;

typedef enum
{
  QUO_CLIENT_ASKING,
  QUO_CLIENT_FAILED,      /* waits for a while before it falls back */
  QUO_CLIENT_FALLING_BACK /* has asked another node instead */
} QuoClientPhase;

/* An item of the queue has room for this many bits of a client's try or serial. */
#define QUO_CLIENT_TAG_BITS 20
#define QUO_CLIENT_TAG_MASK ((1u << QUO_CLIENT_TAG_BITS) - 1)

/* What a client has set itself to do. */
typedef enum
{
  QUO_CLIENT_RETRIES,
  QUO_CLIENT_HEDGES,
  QUO_CLIENT_IS_REFUSED /* by its service's breaker */
} QuoClientPlan;

typedef struct
{
  guint            n_in_flight;
  GQueue           held; /* clients, as GUINT_TO_POINTER () of their index */
  QuoBreakerChange breaker;
  guint            n_failures; /* in a row */
  QuoTime          opened;
  guint32          event;      /* the breaker's latest opening */
  guint            probe;      /* HALF_OPENS: client whose request goes through */
} QuoService;

/* Requests that wait for a node. */
typedef struct
{
  GQueue  items;    /* QuoQueueItem *; the first one is worked on */
  guint64 n_served;
} QuoLine;

typedef struct
{
  guint32   participant;
  gboolean  is_busy;
  gboolean  is_held;    /* others of its service are in flight */
  gint64    floor;      /* has_floor: up to where the session has seen the writes */
  int       hedged;     /* node that this try asked as well, or QUO_NO_NODE */
  guint32   failed;     /* event: why it waits before it tries again */
  QuoOp     op;
  guint32   invoked;    /* event */
  QuoTime   since;
  guint     target;
  guint     n_tries;
  guint     n_redirects; /* of this try */
  guint     try_tag;
  guint32   request;    /* event: sent last for the operation */
  gboolean  is_refused; /* that one did nothing, for certain */
  gboolean  is_unsure;  /* an earlier one, or a copy, may do something */
  int       hints[2];   /* whom to ask first, or QUO_NO_NODE; the second one for
                         * reads where these are asked apart */
  QuoDistribution *gap; /* between the workload's operations; NULL: no workload */
  guint64   n_draws;
  guint64   n_ops;
  guint64   n_values;
  gint64    last_serial;
  QuoTime   last_stamp; /* above 0, by its clock */
  GQueue    tasks;      /* QuoClientTask */
  QuoMap      contexts; /* key -> context */
  QuoMap      levels;   /* serial -> consistency level; it travels beside the request */
  QuoMap      seen;     /* key -> what the session saw */
  QuoMap      latest;   /* key -> value that it read or wrote last */
  QuoMap      added;    /* key -> what it added last */
  double     *shares;   /* with a skew: of the keys, summed up */
  gboolean    is_planned; /* the workload's next operation has its time */
  QuoClientPhase phase;
  guint     primary;    /* FALLING_BACK: node that was asked before */
  guint     n_others;   /* FALLING_BACK: nodes that can still be asked */
  QuoTime    due;          /* when the open operation was queued */
  QuoTime    service_time; /* of its successful operations, in total */
  guint64    n_served;
  guint      n_queued_max;
  guint      n_abandoned;  /* operations of a backlog that were dropped */
  QuoMap     queue_times;  /* serial -> how long the operation was queued, unless that is 0 */
  gboolean   is_waiting;   /* for the programs to be initialized */
  gboolean   missed_tick;  /* an operation of its workload was due while it waited */
  gboolean   is_scripted;  /* the open operation */
  gboolean   is_follow_up; /* the open operation */
  QuoClientTask task;      /* the open operation, as it was queued */
} QuoClient;

/* client/queue.c */
gboolean quo_client_has_backlog   (QuoSim *self,
                                   guint   client);
void     quo_client_abandon_queue (QuoSim *self,
                                   guint   client);

/* network/network.c */
void quo_network_lose_unsent (QuoSim *self,
                              guint   sender);

/* client/increment.c */
void quo_increment_continue (QuoSim    *self,
                             guint      client,
                             QuoStatus  status,
                             gint64     result);

/* What a client draws for each of its operations. */
typedef enum
{
  QUO_DRAW_GAP,
  QUO_DRAW_KIND,
  QUO_DRAW_KEY,
  QUO_DRAW_TARGET,
  QUO_N_CLIENT_DRAWS
} QuoClientDraw;

typedef struct
{
  QuoMessageMatch match;
  QuoActionKind   kind;
  QuoTime         duration;
  guint32         cause;
  guint           action; /* index */
} QuoTrap;

/* What a delay or a duplication by hand still has to do to a message. */
typedef struct
{
  QuoTime  delay;
  guint    n_twins;
  gboolean is_by_hand; /* it comes when the script says so, not when its link does */
} QuoTamper;

struct _QuoSim
{
  struct _QuoDecisionLog *decisions; /* or NULL; first, for contract/decide.h */
  QuoCluster            cluster;
  QuoSimConfig         *config;
  const QuoDeclaration *declaration;
  const QuoBehaviour   *behaviour;
  gpointer              options;
  QuoTrace             *trace;
  gint64             *received_rows; /* of the message that is being handed over */
  gsize               received_capacity;
  QuoQueue             *queue;
  QuoTime               now;
  guint32               step; /* the event that runs, cause of what it does */
  guint64               n_items; /* that came due */
  guint                 look_every; /* items between looks at the limits */
  guint                 n_started; /* nodes */
  gboolean              is_observed; /* see quo_budget_notify() */
  gboolean              is_started;
  gboolean              is_finished;
  gboolean              lacks_program;
  gboolean              has_current_programs; /* not a replay in recording format 1 */
  gboolean              holds_clients; /* see quo_cluster_hold_clients() */
  GArray               *postponed;     /* QuoQueueItem; faults that wait with the clients */

  guint                 n_nodes;
  guint                 n_participants;
  guint64               node_root; /* of the nodes' random streams */
  guint8               *nodes;  /* n_nodes blocks of node_size */
  gsize                 node_size;
  gsize                 timers_offset;
  gsize                 scalars_offset;
  gsize                 state_offset;
  QuoNodeRecord        *records; /* of each node */
  gint64               *disk_scalars; /* of each node n_disk_scalars */
  QuoClock             *clocks; /* of each node, or NULL: all are true */
  gboolean              has_read_clock; /* the protocol has, on any node */
  gpointer              ghost;

  guint                 n_timers;
  guint                 n_fields;
  guint                 n_dice;
  guint                 n_scalars; /* volatile */
  guint                 n_disk_scalars;
  guint8                scalar_slot[QUO_MAX_FIELDS + 1];
  guint32               disk_fields; /* bit mask of the durable ones */
  GByteArray           *facts;      /* room for what a node tells in a step */
  guint                 n_facts;
  gsize                 fact_size;
  guint32               kept_tables; /* a bit for each field that has a QuoTable */
  guint                 role_field;
  guint                 n_tables;
  guint8                table_slot[QUO_MAX_FIELDS + 1];
  QuoTable            **tables;
  QuoJournal          **journals;
  GArray               *initial;    /* QuoInitial by node, while nodes start */
  guint                 n_initial_set;
  gsize                 disk_bytes; /* of writes that are not durable yet */
  gsize                 state_bytes; /* that protocols own, and their tables */
  GArray               *stepped;    /* guint32: nodes, since state_bytes was right */
  guint                 n_looks;    /* at state_bytes */
  gsize                 clients_bytes;
  guint64               clients_due; /* n_items at which they are counted again */
  gsize                 trace_due;   /* size of the trace that forces a look at memory */
  guint64               overshoot_due; /* n_items at which quo_sim_overshoots() is called */
  gboolean              is_out_of_memory;

  QuoPool               wakes;
  QuoPool               syncs;
  GArray               *instant; /* QuoPending: writes that cost nothing */
  QuoHeld              *spare_held; /* memory for the next item, or NULL */
  gsize                 n_deferred; /* items in all arrays of deferred */
  gsize                 n_in_line;  /* requests in all lines */
  GHashTable           *deferred; /* node -> GArray of QuoQueueItem: while paused */

  QuoLink              *links; /* dense: [from][to] */
  guint64               link_seed;
  GHashTable           *sparse_links; /* pair -> QuoLink *: FIFO, bandwidth */
  GArray               *rules; /* QuoLinkRules; 0: the network's own */
  GHashTable           *sparse_rules; /* pair -> index, above the dense size */
  guint32              *groups; /* of each participant, or NULL */
  GHashTable           *cuts;   /* set of pairs; NULL while it is empty */
  double                extra_loss;
  double               *node_loss; /* of each participant, or NULL */
  guint32               n_partitions; /* and how often they were healed */
  guint32               n_losses;     /* spells of loss and ends of them */

  QuoClient            *clients;
  QuoService           *services;
  QuoLine              *lines;     /* of each node, or NULL: requests take no time */
  int                   position;  /* field that says up to where a node has the
                                    * writes, or -1: nobody asks for it */
  GHashTable           *positions; /* reply -> the field when it was sent; never
                                    * iterated */
  GArray               *replies;   /* guint32: of the present step */
  guint64               n_waiting; /* operations behind their clients' present one */
  guint64               n_open;    /* these and the present ones */
  QuoTime               silent_since; /* the last answer, or the first one to wait */
  QuoTime               longest_silence;
  QuoTime               patience;     /* the longest time-out of a client */
  gboolean              is_stalled;
  gboolean              is_watched; /* a look at the progress is in the queue */
  GArray               *silences;  /* QuoSilence */
  GArray               *used_keys; /* gint64, in the order of their first use */
  QuoMap                known_keys; /* the same, to look up */
  QuoMap                key_names;  /* the number of a workload's key -> its name */
  GArray               *traps;    /* QuoTrap */
  guint64               trapped_ends; /* includes the bits of every trap's sender and receiver */
  GArray               *bindings; /* QuoMessageBinding, by action; or NULL */
  GArray               *waiting_actions;   /* of action-order.c; NULL while there are none */
  QuoTime              *command_latencies; /* by index in the script, or -1; NULL if none has one */
  GArray               *in_flight; /* guint32: the sends that the last trap found in flight */
  guint32               n_scanned; /* events that traps have searched for sends */
  GHashTable           *tampered; /* send -> QuoTamper */
  QuoFaultSet           faults;
  guint32               plain_heal; /* the latest event that ended a partition and no cut, or 0 */
  guint                 n_down;
  QuoOutcomes           outcomes;

  guint64               figures[QUO_N_FIGURES];
  guint64               n_sent[256];
  guint64               n_rows_sent;
  guint64               n_syncs[256];
  QuoSamples          **measures;
  gboolean              has_increments; /* in a workload */
  QuoSamples           *latencies[QUO_N_OPS];
  QuoSamples           *response_times;
  GArray               *violations;
  guint32               violated; /* bit mask of invariants already reported */

  GRecMutex             arrivals_lock; /* threads that read a finished run share the cache */
  GHashTable           *arrivals;
  guint32               arrivals_length;
};

#define QUO_PAIR(from, to) ((guint64) (from) << 32 | (guint32) (to))

static inline QuoNode *
quo_sim_node (const QuoSim *self,
              guint         node)
{
  return (QuoNode *) (self->nodes + (gsize) node * self->node_size);
}

static inline QuoNodeRecord *
quo_sim_record (const QuoSim *self,
                guint         node)
{
  return &self->records[node];
}

static inline gpointer
quo_sim_state (const QuoSim *self,
               guint         node)
{
  return (guint8 *) quo_sim_node (self, node) + self->state_offset;
}

static inline QuoTimerSlot *
quo_node_timer (const QuoNode *self,
                guint          timer)
{
  return (QuoTimerSlot *) ((guint8 *) self + self->sim->timers_offset) + timer;
}

static inline gint64 *
quo_node_scalar (const QuoNode *self,
                 guint          field)
{
  const QuoSim *sim = self->sim;

  if ((sim->disk_fields >> field & 1) != 0)
    return sim->disk_scalars + (gsize) self->index * sim->n_disk_scalars
           + sim->scalar_slot[field];

  return (gint64 *) ((guint8 *) self + sim->scalars_offset)
         + sim->scalar_slot[field];
}

static inline guint32
quo_sim_append (QuoSim      *self,
                QuoEventKind kind,
                guint        node,
                guint32      cause)
{
  return quo_trace_append (self->trace, self->now, kind, node, cause);
}

static inline const QuoClientConfig *
quo_sim_client (const QuoSim *self,
                guint         client)
{
  return &self->config->clients[client];
}

static inline QuoDue
quo_item_due (const QuoQueueItem *item)
{
  return (QuoDue) (item->what & ((1u << QUO_DUE_BITS) - 1));
}

/* What a client with a fallback last saw of a key. */
typedef struct
{
  gint64   value;
  QuoTime  since;    /* the operation that brought it began; QUO_TIME_NEVER: it is
                      * from a node whose answer may be of any age */
  gboolean is_known; /* else the session has changed it to something unknown */
} QuoSeen;

/* The files of the engine, from the ground up. */

/* pool.c */
guint32 quo_pool_put  (QuoPool          *pool,
                       const QuoPending *pending);
void    quo_pool_take (QuoPool          *pool,
                       guint32           slot,
                       QuoPending       *ret_pending);

/* limit.c */
void         quo_sim_note_step       (QuoSim              *self,
                                      guint                node);
void         quo_sim_count_state     (QuoSim              *self);
gboolean     quo_sim_exceeds_memory  (QuoSim              *self);
gboolean     quo_sim_overshoots      (QuoSim              *self);
QuoSimStatus quo_sim_status_at_limit (QuoSim              *self,
                                      const volatile gint *is_cancelled);

/* results/progress.c */
void    quo_progress_asked   (QuoSim       *self);
void    quo_progress_ended   (QuoSim       *self,
                              QuoStatus     status,
                              guint32       event);
void    quo_progress_due     (QuoSim       *self);
QuoTime quo_progress_silence (const QuoSim *self);

/* disk.c */
void      quo_disk_note_scalar (QuoNode          *node,
                                guint             field,
                                gint64            old);
void      quo_disk_note_row    (QuoNode          *node,
                                guint             field,
                                gint64            key,
                                const gint64     *old);
void      quo_disk_drop_items  (QuoSim           *sim,
                                QuoJournal       *journal);
void      quo_disk_synced      (QuoSim           *sim,
                                const QuoPending *pending);
void      quo_disk_crash       (QuoNode          *node);
void      quo_node_forget_rows (QuoNode          *self,
                                guint             field);
QuoTable *quo_node_kept_table  (QuoNode          *self,
                                guint             field);

/* node/session-floor.c */
void   quo_floor_init       (QuoSim  *self);
void   quo_floor_clear      (QuoSim  *self);
void   quo_floor_note_reply (QuoSim  *self,
                             guint32  send);
void   quo_floor_end_step   (QuoSim  *self,
                             guint    node);
gint64 quo_floor_position   (QuoSim  *self,
                             guint32  send);

/* network/network.c */
void     quo_network_set_link  (QuoSim              *self,
                                guint                from,
                                guint                to,
                                const QuoLinkConfig *link);
void     quo_network_init      (QuoSim              *self);
void     quo_network_clear     (QuoSim              *self);
gboolean quo_network_is_cut    (QuoSim              *self,
                                guint                from,
                                guint                to);
void     quo_network_trap      (QuoSim              *self,
                                const QuoTrap       *trap);
void     quo_network_transmit  (QuoSim              *self,
                                guint                from,
                                guint                to,
                                guint                kind,
                                guint32              send,
                                guint                n_words);
void     quo_network_partition (QuoSim              *self,
                                guint32             *groups,
                                guint32              cause);
void     quo_network_cut       (QuoSim              *self,
                                guint                from,
                                guint                to,
                                gboolean             is_cut,
                                guint32              cause);
void     quo_network_set_loss  (QuoSim              *self,
                                guint                node,
                                double               share,
                                guint32              cause);
void     quo_network_heal      (QuoSim              *self,
                                guint32              cause);
void     quo_network_lose      (QuoSim              *self,
                                guint32              send,
                                QuoLoss              reason);
void     quo_client_doubt      (QuoSim              *self,
                                guint                participant);

/* node/node.c */
const char *quo_sim_label       (const QuoSim  *self,
                                 guint          participant);
QuoTime     quo_node_peek_clock (const QuoNode *self);
double      quo_node_drift      (const QuoNode *self);
QuoTime     quo_node_true_delay (const QuoNode *self,
                                 QuoTime        delay);

/* node/step.c */
void     quo_sim_end_step (QuoSim             *self,
                           guint               node);
gboolean quo_sim_defer    (QuoSim             *self,
                           guint               node,
                           const QuoQueueItem *item);
void     quo_sim_check    (QuoSim             *self,
                           guint               node);

/* client/service.c */
void     quo_services_init        (QuoSim       *self);
void     quo_services_clear       (QuoSim       *self);
gboolean quo_service_enter        (QuoSim       *self,
                                   guint         client);
gboolean quo_service_leave        (QuoSim       *self,
                                   guint         client,
                                   guint32       cause,
                                   guint        *ret_next);
gboolean quo_service_is_open      (const QuoSim *self,
                                   guint         client);
guint32  quo_service_opening      (const QuoSim *self,
                                   guint         client);
gboolean quo_service_lets_through (QuoSim       *self,
                                   guint         client,
                                   guint32       cause);
void     quo_service_answered     (QuoSim       *self,
                                   guint         client,
                                   guint32       cause);
void     quo_service_failed       (QuoSim       *self,
                                   guint         client,
                                   guint32       cause);

/* client/retry.c */
void quo_retry_plan   (QuoSim  *self,
                       guint    client,
                       guint32  cause);
void quo_retry_refuse (QuoSim  *self,
                       guint    client);
void quo_retry_hedge  (QuoSim  *self,
                       guint    client);

/* client/workload.c */
guint64       quo_client_draw     (QuoSim          *self,
                                   guint            client,
                                   guint64          round,
                                   QuoClientDraw    what);
void          quo_workload_plan   (QuoSim          *self,
                                   guint            client,
                                   QuoTime          from);
void          quo_workload_init   (QuoSim          *self,
                                   guint            client);
void          quo_workload_clear  (QuoClient       *client);
QuoClientTask quo_workload_draw   (QuoSim          *self,
                                   guint            client);
void          quo_workload_ended  (QuoSim          *self,
                                   guint            client,
                                   QuoStatus        status,
                                   gint64           value);
QuoTime       quo_sim_gap_mean    (double           rate);

/* client/attempt.c */
int   quo_sim_find_role       (QuoSim       *self,
                               guint         role);
int   quo_route_first         (QuoSim       *self,
                               guint         client);
int   quo_route_next          (QuoSim       *self,
                               guint         client);
guint quo_client_next_target  (QuoSim       *self,
                               guint         client);
int  *quo_client_hint         (QuoSim       *self,
                               guint         client);
guint quo_client_first_target (QuoSim       *self,
                               guint         client,
                               int           asked);
void  quo_client_ask          (QuoSim       *self,
                               guint         client,
                               guint         target,
                               guint32       cause);
void  quo_client_try          (QuoSim       *self,
                               guint         client,
                               guint32       cause);
void  quo_client_ask_also     (QuoSim       *self,
                               guint         client);

/* client/fallback-plan.c */
const QuoSeen *quo_fallback_seen        (const QuoClient *client);
gboolean       quo_fallback_has_cached  (const QuoClient *client);
gboolean       quo_fallback_is_possible (const QuoSim    *self,
                                         guint            client);
void           quo_fallback_plan        (QuoSim          *self,
                                         guint            client,
                                         QuoTime          delay);
void           quo_fallback_begin       (QuoSim          *self,
                                         guint            client);

/* client/operation.c */
void quo_client_finish       (QuoSim              *self,
                              guint                client,
                              QuoStatus            status,
                              gint64               value,
                              guint32              cause);
void quo_client_task         (QuoSim              *self,
                              guint                client,
                              const QuoClientTask *task);
void quo_client_forget       (QuoSim              *self,
                              guint                client);
void quo_client_tick         (QuoSim              *self,
                              guint                client,
                              guint                detail);

/* client/fallback.c */
guint32  quo_fallback_mark_hedge (QuoSim         *self,
                                  guint           client,
                                  gint64          value);
void     quo_fallback_remember   (QuoSim         *self,
                                  guint           client,
                                  gint64          value);
gboolean quo_fallback_failed     (QuoSim         *self,
                                  guint           client,
                                  gboolean        is_answer,
                                  guint32         cause);
void     quo_fallback_due        (QuoSim         *self,
                                  guint           client,
                                  guint           tag);
void     quo_fallback_next       (QuoSim         *self,
                                  guint           client,
                                  guint32         cause);
gboolean quo_fallback_receive    (QuoSim         *self,
                                  guint           client,
                                  const QuoEvent *reply);

/* client/client.c */
void quo_clients_init    (QuoSim         *self);
void quo_clients_clear   (QuoSim         *self);
void quo_client_give_up  (QuoSim         *self,
                          guint           client,
                          guint32         cause);
void quo_client_timeout  (QuoSim         *self,
                          guint           client,
                          guint           tag);
void quo_client_receive  (QuoSim         *self,
                          guint           client,
                          const QuoEvent *reply);
void quo_client_plan_due (QuoSim         *self,
                          guint           client,
                          guint           detail);

/* delivery/arrival.c */
void    quo_network_hand_over (QuoSim             *self,
                               const QuoEvent     *message);
void    quo_network_lose_copy (QuoSim             *self,
                               const QuoQueueItem *item,
                               QuoLoss             reason);
guint32 quo_network_arrive    (QuoSim             *self,
                               const QuoEvent     *message);

/* capacity.c */
void     quo_lines_init  (QuoSim             *self);
void     quo_lines_clear (QuoSim             *self);
gboolean quo_line_takes  (QuoSim             *self,
                          const QuoQueueItem *item,
                          const QuoEvent     *request);
void     quo_line_due    (QuoSim             *self,
                          const QuoQueueItem *item);
void     quo_line_crash  (QuoSim             *self,
                          guint               node);

/* delivery/delivery.c */
void quo_network_deliver (QuoSim             *self,
                          const QuoQueueItem *item);

/* wake.c */
void quo_sim_timeout (QuoSim             *self,
                      guint               node,
                      guint               timer,
                      gint64              arg,
                      guint32             cause);
void quo_sim_wake    (QuoSim             *self,
                      const QuoQueueItem *item);

/* life.c */
void quo_life_start       (QuoSim  *self,
                           guint    node);
void quo_life_crash       (QuoSim  *self,
                           guint    node,
                           guint32  cause);
void quo_life_restart     (QuoSim  *self,
                           guint    node,
                           guint32  cause);
void quo_life_pause       (QuoSim  *self,
                           guint    node,
                           guint32  cause);
void quo_life_resume      (QuoSim  *self,
                           guint    node,
                           guint32  cause);
void quo_life_skew        (QuoSim  *self,
                           guint    node,
                           QuoTime  jump,
                           double   drift,
                           guint32  cause);
void quo_sim_need_clocks  (QuoSim  *self);
void quo_disk_lose        (QuoNode *node,
                           guint32  cause);
void quo_disk_set_initial (QuoSim  *sim,
                           guint    node);

/* ending.c */
void quo_ending_init (QuoSim *self);
void quo_ending_due  (QuoSim *self,
                      guint   step);

/* script/action.c */
void quo_actions_init   (QuoSim          *self);
void quo_actions_preset (QuoSim          *self);
void quo_action_do      (QuoSim          *self,
                         guint            index);

/* command-latency.c */
void quo_command_latencies_init (QuoSim *self);
QuoTime quo_command_latency (QuoSim *self, guint32 send);

/* action-order.c */
void quo_action_due (QuoSim *self, guint index, guint detail);
void quo_actions_follow_messages (QuoSim *self);

/* chaos.c */
void quo_chaos_init   (QuoSim *self);
void quo_chaos_strike (QuoSim *self,
                       guint   index);

/* outside.c */
gboolean quo_outside_postpone (QuoSim             *self,
                               const QuoQueueItem *item);
void quo_outside_hear (QuoSim   *self,
                       guint     client,
                       QuoEvent *reply);

G_END_DECLS
