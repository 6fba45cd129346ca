/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/gossip/rules.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

/* This is the value of a deletion, and the key of a free entry. */
#define QUO_GOSSIP_NOTHING 0

typedef enum
{
  ROLE_SUSCEPTIBLE,
  ROLE_INFECTIVE,
  ROLE_REMOVED
} QuoGossipRole;

enum
{
  FIELD_ROLE,
  FIELD_KNOWS,
  FIELD_WASTED,
  FIELD_DATA,
  FIELD_ISSUED,
  FIELD_OWN
};

typedef struct { gint64 value, counter, origin, deleted; } DataRow;
typedef struct { gint64 value, counter; } OwnRow;

enum
{
  MESSAGE_PUSH,
  MESSAGE_FEEDBACK,
  MESSAGE_PULL,
  MESSAGE_REPLY,
  MESSAGE_REFUSE,
  MESSAGE_DIGEST,
  MESSAGE_WANT,
  MESSAGE_MAIL,
  MESSAGE_TREE,
  MESSAGE_LEAVES,
  N_MESSAGES
};

typedef struct QUO_PAYLOAD { gint64 key, counter, origin, knew; } Feedback;
typedef struct QUO_PAYLOAD { gint64 level; } Tree;
typedef struct QUO_PAYLOAD { gint64 key; } WantItem;
typedef struct QUO_PAYLOAD { gint64 place, hash; } TreeItem;

enum
{
  TIMER_CYCLE
};

enum
{
  WRITE_ISSUED
};

enum
{
  NOTE_WRITES,
  NOTE_DELETES,
  NOTE_CONCURRENT,
  NOTE_DROPS
};

typedef struct { gint64 key, value, counter; } WritesNote;
typedef struct { gint64 key, winner, loser; } ConcurrentNote;
typedef struct { gint64 key; } DropsNote;

enum
{
  COMMAND_UPDATE,
  COMMAND_DELETE,
  COMMAND_TELL
};

typedef struct { gint64 key, value; } UpdateCommand;
typedef struct { gint64 to; } TellCommand;

enum
{
  FAULT_MERGE_BY_COUNTER,
  FAULT_MERGE_BY_ARRIVAL,
  FAULT_DROP_CERTIFICATE_EARLY,
  FAULT_FORGET_ISSUED,
  FAULT_FORGET_RESET
};

enum
{
  INVARIANT_ONE_VALUE,
  INVARIANT_NO_INVENTION,
  INVARIANT_NEWER_TAKEN,
  INVARIANT_VERSIONS_RISE,
  INVARIANT_DELETED,
  INVARIANT_USEFUL_RESETS
};

enum
{
  MEASURE_RESIDUE,
  MEASURE_TRAFFIC,
  MEASURE_T_LAST,
  MEASURE_T_AVERAGE,
  MEASURE_CYCLES_TO_ALL,
  MEASURE_MESSAGES,
  MEASURE_DIVERGENT
};

enum
{
  PURPOSE_PEER,
  PURPOSE_COIN,
  PURPOSE_TIMER,
  N_PURPOSES
};

typedef enum
{
  QUO_GOSSIP_MODE_PUSH,
  QUO_GOSSIP_MODE_PULL,
  QUO_GOSSIP_MODE_PUSH_PULL
} QuoGossipMode;

typedef enum
{
  QUO_GOSSIP_RUMOR,
  QUO_GOSSIP_ANTI_ENTROPY,
  QUO_GOSSIP_NONE
} QuoGossipStrategy;

typedef enum
{
  QUO_GOSSIP_FEEDBACK,
  QUO_GOSSIP_BLIND
} QuoGossipFeedback;

typedef enum
{
  QUO_GOSSIP_COUNTER,
  QUO_GOSSIP_COIN,
  QUO_GOSSIP_NEVER
} QuoGossipStop;

typedef enum
{
  QUO_GOSSIP_SYNCHRONOUS,
  QUO_GOSSIP_ASYNCHRONOUS
} QuoGossipCycle;

typedef enum
{
  QUO_GOSSIP_FULL,
  QUO_GOSSIP_DIGEST,
  QUO_GOSSIP_MERKLE
} QuoGossipCompare;

#define QUO_GOSSIP_MAX_FANOUT 16

#define QUO_GOSSIP_N_LEAVES 256

typedef struct
{
  gint     mode;
  gint     strategy;
  gint     feedback;
  gint     stop;
  gint     cycle;
  gint     compare;
  gint64   k;
  gint64   fanout;
  gint64   connection_limit;
  gint64   hunting;
  gint64   backup;
  QuoTime  interval;
  double   jitter;
  QuoTime  certificate_life;
  gboolean has_mail;
} QuoGossipOptions;

typedef enum
{
  QUO_GOSSIP_HOT    = 1 << 0, /* a rumor: passed on without being asked */
  QUO_GOSSIP_NEEDED = 1 << 1, /* some site needed the update in this cycle */
  QUO_GOSSIP_FRESH  = 1 << 2  /* arrived in the present step */
} QuoGossipFlags;

/* Push, Reply and Mail carry updates: the first in their fields, the others as rows.
 * Feedback does the same. */
typedef struct QUO_PAYLOAD { gint64 key, value, counter, origin; } Update;

/* These are the rows of Digest and Leaves. An empty leaf has one row without a key. */
typedef struct QUO_PAYLOAD { gint64 key, counter, origin; } DigestItem;
G_STATIC_ASSERT (offsetof (DigestItem, key) == 0); /* for quo_keys_below () */

typedef struct QUO_PAYLOAD { gint64 place, key, counter, origin; } LeavesItem;

/* An entry is the newest version of a key that the site knows. */
typedef struct
{
  guint32 key;    /* interned; QUO_GOSSIP_NOTHING: a free place */
  guint32 value;  /* interned; QUO_GOSSIP_NOTHING: a death certificate */
  guint32 counter;
  guint32 origin;
  guint32 learnt; /* the cycle in which the version arrived */
  guint8  flags;
  guint8  n_wasted; /* unnecessary contacts in a row */
  guint8  n_counted; /* contacts that count, since the last tick */
} QuoGossipEntry;

/* An update waits in this form until its counter is on disk. */
typedef struct
{
  guint32 key;
  guint32 value;
  guint32 counter;
  gint32  client; /* QUO_NO_NODE: nobody waits for an answer */
  gint64  serial;
} QuoGossipPending;

typedef struct
{
  enum { FACT_SENT, FACT_TAKEN, FACT_LEFT_NEWER, FACT_USEFUL } kind;
  int            n_updates; /* SENT; negative when a contact is refused */
  QuoGossipEntry entry;     /* TAKEN */
} QuoGossipFact;

/* The first key is stored in the site itself, so a rumor among a million sites costs
 * each of them one cache line. */
typedef struct
{
  QuoGossipEntry  first;
  GArray         *more;       /* QuoGossipEntry, by key; NULL until a second key */
  guint32         cycle;      /* the cycle of the latest step */
  guint8          n_accepted; /* contacts of others in this cycle */
  guint8          n_hunts;
  guint8          has_news;   /* an entry is QUO_GOSSIP_FRESH */
  guint8          has_timer;
} QuoGossip;

G_STATIC_ASSERT (sizeof (QuoGossip) <= 48);

typedef struct
{
  QuoMap   versions; /* version -> value, for all that were written */
  QuoMap   columns;  /* key -> the latest version at each site */
  guint64  n_cells;
  guint64  n_sent;   /* updates */
  guint8  *reached;  /* bitmap */
  guint    n_reached;
  guint32  key;      /* these four describe the run's first update */
  guint32  counter;
  guint32  origin;
  QuoTime  since;
  double   sum;      /* cycles until a site was reached, over all sites */
  double   last;
} QuoGossipGhost;

static inline guint
quo_gossip_n_entries (const QuoGossip *self)
{
  return 1 + (self->more != NULL ? self->more->len : 0);
}

static inline QuoGossipEntry *
quo_gossip_next (QuoGossip      *self,
                 QuoGossipEntry *entry)
{
  if (self->more == NULL)
    return NULL;

  QuoGossipEntry *more = (QuoGossipEntry *) self->more->data;
  QuoGossipEntry *next = entry == &self->first ? more : entry + 1;

  return next < more + self->more->len ? next : NULL;
}

/* Visits the entries that have a key. Keys rise from the second entry on. */
#define quo_gossip_each(entry, self) \
  for (QuoGossipEntry *entry = (self)->first.key != QUO_GOSSIP_NOTHING \
                               ? &(self)->first \
                               : quo_gossip_next (self, &(self)->first); \
       entry != NULL; entry = quo_gossip_next (self, entry))

static inline Update
quo_gossip_update_of (const QuoGossipEntry *entry)
{
  return (Update) {
    .key = entry->key, .value = entry->value, .counter = entry->counter, .origin = entry->origin
  };
}

static inline const QuoGossipOptions *
quo_gossip_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* In synchronous cycles a site acts on what it knew when the cycle began. An entry
 * that came since counts from the next cycle. */
static inline gboolean
quo_gossip_was_there (const QuoGossipOptions *options,
                      const QuoGossip        *self,
                      const QuoGossipEntry   *entry)
{
  return options->cycle == QUO_GOSSIP_ASYNCHRONOUS || entry->learnt != self->cycle;
}

/* Returns whether the node passes the entry on now. */
static inline gboolean
quo_gossip_is_active (const QuoGossipOptions *options,
                      const QuoGossip        *self,
                      const QuoGossipEntry   *entry)
{
  return quo_gossip_was_there (options, self, entry)
         && (options->strategy != QUO_GOSSIP_RUMOR
             || (entry->flags & QUO_GOSSIP_HOT) != 0);
}

/* operands.c */
gint64 quo_gossip_update_text   (QuoNode *node, gint64 key, gint64 value);
gint64 quo_gossip_updates_text  (QuoNode *node, const Update *rows, guint n);
gint64 quo_gossip_version_text  (QuoNode *node, const QuoGossipEntry *entry);
gint64 quo_gossip_partners_text (QuoNode *node, const guint *partners, guint n);

/* store.c */
QuoGossipEntry *quo_gossip_find     (const QuoGossip      *self,
                                     gint64                key);
gboolean        quo_gossip_is_newer (guint32               counter,
                                     guint32               origin,
                                     const QuoGossipEntry *entry);
gboolean        quo_gossip_takes    (QuoNode              *node,
                                     guint                 rule,
                                     guint32               counter,
                                     guint32               origin,
                                     const QuoGossipEntry *entry);
gboolean        quo_gossip_merge    (QuoNode              *node,
                                     QuoGossip            *self,
                                     const Update         *row,
                                     gboolean              is_rumor);
void            quo_gossip_age      (QuoNode              *node,
                                     QuoGossip            *self);
void            quo_gossip_show     (QuoNode              *node,
                                     QuoGossip            *self);
void            quo_gossip_send     (QuoNode              *node,
                                     guint                 to,
                                     guint                 message,
                                     const Update         *rows,
                                     guint                 n);
guint           quo_gossip_leaf     (guint32               key);

/* anti-entropy.c */
void quo_gossip_digest  (QuoNode          *node,
                         QuoGossip        *self,
                         guint             to);
void quo_gossip_give    (QuoNode          *node,
                         QuoGossip        *self,
                         guint             to,
                         const DigestItem *rows,
                         guint             n,
                         const guint8     *is_covered);
void quo_gossip_ask     (QuoNode          *node,
                         QuoGossip        *self,
                         guint             to,
                         const DigestItem *rows,
                         guint             n);
void quo_gossip_compare (QuoNode          *node,
                         QuoGossip        *self,
                         const QuoMessage *digest);
void quo_gossip_wanted  (QuoNode          *node,
                         QuoGossip        *self,
                         const QuoMessage *want);

/* cycle.c */
guint32  quo_gossip_cycle_at    (const QuoGossipOptions *options,
                                 QuoTime                 time);
void     quo_gossip_begin       (QuoNode                *node,
                                 QuoGossip              *self);
gboolean quo_gossip_needs_timer (QuoNode                *node,
                                 QuoGossip              *self);
void     quo_gossip_set_timer   (QuoNode                *node,
                                 QuoGossip              *self,
                                 gboolean                is_first);
void     quo_gossip_end         (QuoNode                *node,
                                 QuoGossip              *self);

/* rumor.c */
gboolean quo_gossip_knew       (QuoNode                *node,
                                const QuoGossip        *self,
                                const QuoGossipEntry   *entry,
                                const Update           *row);
void     quo_gossip_judge      (QuoNode                *node,
                                QuoGossip              *self);
void     quo_gossip_was_known  (QuoNode                *node,
                                QuoGossip              *self,
                                QuoGossipEntry         *entry);
void     quo_gossip_sent_blind (QuoNode                *node,
                                QuoGossip              *self,
                                QuoGossipEntry         *entry);
void     quo_gossip_answer     (QuoNode                *node,
                                guint                   to,
                                const Feedback         *rows,
                                guint                   n);
void     quo_gossip_feedback   (QuoNode                *node,
                                QuoGossip              *self,
                                const QuoMessage       *message);

/* merkle.c */
void quo_gossip_tree    (QuoNode          *node,
                         QuoGossip        *self,
                         guint             to);
void quo_gossip_descend (QuoNode          *node,
                         QuoGossip        *self,
                         const QuoMessage *tree);
void quo_gossip_leaves  (QuoNode          *node,
                         QuoGossip        *self,
                         const QuoMessage *leaves);

/* write.c */
void quo_gossip_write   (QuoNode                *node,
                         QuoGossip              *self,
                         const QuoGossipPending *wish);
void quo_gossip_synced  (QuoNode                *node,
                         gpointer                state,
                         guint                   write,
                         gconstpointer           item);
void quo_gossip_request (QuoNode                *node,
                         gpointer                state,
                         const QuoOp            *op);

/* node.c */
gboolean quo_gossip_pass_on (QuoNode          *node,
                             QuoGossip        *self,
                             guint             to,
                             guint             message,
                             const QuoMessage *asked,
                             gboolean          is_told);
void     quo_gossip_timeout (QuoNode          *node,
                             gpointer          state,
                             guint             timer,
                             gint64            arg);
void     quo_gossip_receive (QuoNode          *node,
                             gpointer          state,
                             const QuoMessage *message);

/* monitor.c */
void quo_gossip_check       (QuoCluster *cluster,
                             gpointer    ghost,
                             guint       node);
void quo_gossip_finish      (QuoCluster *cluster,
                             gpointer    ghost);
void quo_gossip_clear_ghost (gpointer    ghost);
gsize quo_gossip_ghost_bytes (gconstpointer ghost,
                              gsize         n_nodes);

extern const QuoCommentary quo_gossip_commentary;
extern const QuoRemedySpec quo_gossip_remedies[];

G_END_DECLS
