/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A write is sent once, and nobody checks whether it arrived.
 *
 *   cache.c        a node's copies: their time to live, their sequence numbers
 *   fetch.c        a cache that asks the origin, and its leases
 *   writer.c       who takes writes: the origin or, without one, everybody
 *   rules.c        the rules that the handlers report, which listings.c arranges
 *   monitor.c      invariants and measures
 *   best-effort.c  what the protocol declares, and who handles what
 *
 * Nodes neither acknowledge nor repair, so two copies may differ for ever. Only a
 * later write or the time to live ends a difference. One node stands for both a
 * cache server and the web server that fills it. Their messages cost nothing here,
 * but a fill can still race with an invalidation.
 *
 * A writer numbers its writes from 1. After a restart it goes on from its clock, in
 * microseconds. So no number is used twice, unless the writer has no disk and its
 * clock is set back.
 *
 * Source: RFC 9111 (HTTP caching), RFC 5861 (stale content), RFC 2308 (negative
 * caching), Nishtala et al., Scaling Memcache at Facebook, NSDI 2013; Vogels,
 * Eventually Consistent, CACM 52(1), 2009, for the word weak.
 */

#include "contract/remedy-spec.h"
#include "protocol/best-effort/rules.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

/* At most this many reads, fetches and writes wait, of each kind. */
#define QUO_CACHE_WAIT_MAX 256
/* A node remembers the latest number of at most so many pairs of key and writer. */
#define QUO_CACHE_SEEN_MAX 4096
/* The origin keeps at most so many keys. */
#define QUO_CACHE_KEYS_MAX 4096

typedef enum
{
  ROLE_EMPTY,
  ROLE_FRESH,
  ROLE_FETCHING,
  ROLE_STALE,
  ROLE_ORIGIN,
  ROLE_PEER
} QuoCacheRole;

enum
{
  FIELD_ROLE,
  FIELD_STORE,
  FIELD_EXPIRES,
  FIELD_SEQUENCE,
  FIELD_FETCHES,
  FIELD_DISK
};

typedef struct { gint64 value, writer, sequence, until; } StoreRow;
typedef struct { gint64 key, is_void; } FetchesRow;
typedef struct { gint64 value, sequence; } DiskRow;

enum
{
  MESSAGE_UPDATE,
  MESSAGE_INVALIDATE,
  MESSAGE_FETCH,
  MESSAGE_VALUE,
  MESSAGE_NOTHING
};

typedef struct QUO_PAYLOAD { gint64 key, fetch; } Fetch;
typedef struct QUO_PAYLOAD { gint64 key, sequence, date, fetch, value; } Value;
typedef struct QUO_PAYLOAD { gint64 key, sequence, date, fetch; } Nothing;

typedef struct QUO_PAYLOAD { gint64 key, value, sequence, date; } Update;
typedef struct QUO_PAYLOAD { gint64 key, sequence; } Invalidate;

enum
{
  TIMER_FETCH,
  TIMER_EXPIRE
};

enum
{
  WRITE_VALUE
};

enum
{
  NOTE_STALE,
  NOTE_EXPIRED,
  NOTE_IGNORED,
  NOTE_LEASE_VOID,
  NOTE_UNREACHABLE,
  NOTE_EVICTED
};

typedef struct { gint64 key, value, age; } StaleNote;
typedef struct { gint64 key; } ExpiredNote;
typedef struct { gint64 key, value, sequence, newest; } IgnoredNote;
typedef struct { gint64 key, value; } LeaseVoidNote;
typedef struct { gint64 key; } UnreachableNote;
typedef struct { gint64 key; } EvictedNote;

enum
{
  FAULT_APPLY_OUT_OF_ORDER,
  FAULT_IGNORE_LEASE,
  FAULT_SLIDING_TTL,
  FAULT_WRITER_CLOCK,
  FAULT_NEGATIVE_FOR_EVER,
  FAULT_SILENT_STALE,
  FAULT_CACHE_ERROR
};

enum
{
  INVARIANT_WITHIN_TTL,
  INVARIANT_NEGATIVE_EXPIRES,
  INVARIANT_NEWEST_WINS,
  INVARIANT_LEASE_RESPECTED,
  INVARIANT_NOTHING_INVENTED
};

enum
{
  CAP_WAITING,
  CAP_SEEN,
  CAP_KEYS
};

enum
{
  MEASURE_STALENESS,
  MEASURE_STALE_ANSWERS,
  MEASURE_HIT_RATIO,
  MEASURE_LOST_UPDATES,
  MEASURE_IGNORED_UPDATES,
  MEASURE_DIVERGENT_REPLICAS,
  MEASURE_READ_LATENCY,
  MEASURE_FETCHES
};

enum
{
  WRITERS_ORIGIN,
  WRITERS_ANY
};

enum
{
  PROPAGATE_UPDATE,
  PROPAGATE_INVALIDATE,
  PROPAGATE_NOTHING
};

enum
{
  ORDER_NEWEST,
  ORDER_ARRIVAL
};

typedef struct
{
  int      writers;
  int      origin;
  int      propagation;
  int      order;
  QuoTime  time_to_live;
  QuoTime  negative_time_to_live;
  QuoTime  stale_while_revalidate;
  QuoTime  stale_if_error;
  QuoTime  fetch_timeout;
  gboolean leases;
  gint64   capacity;
} QuoCacheOptions;

/* A version is one write. The value 0 means that the key is absent. */
typedef struct
{
  gint64 key;
  gint64 value;
  gint64 writer;
  gint64 sequence;
} QuoCacheVersion;

typedef struct
{
  QuoCacheVersion version;
  QuoTime         since; /* own clock: the copy's age counts from here */
  QuoTime         until; /* true time of the expiry, only for showing */
  gint64          mark;  /* numbers the fillings of all copies */
} QuoCacheCopy;

typedef struct
{
  gint64   id;
  gint64   key;
  QuoTime  sent_at; /* own clock */
  gboolean is_void; /* an invalidation has voided the lease */
} QuoCacheFetch;

/* A reader waits for a fetch. */
typedef struct
{
  gint64  client;
  gint64  serial;
  gint64  key;
  gint64  fetch;
  QuoTime since; /* own clock */
} QuoCacheReader;

/* A write waits in this form for the origin's disk. */
typedef struct
{
  gint64          client;
  gint64          serial;
  QuoCacheVersion version;
} QuoCacheWrite;

typedef enum
{
  FACT_WRITTEN,     /* version */
  FACT_ARRIVED,     /* version: an update or an invalidation */
  FACT_IGNORED,     /* version: an update that is older than what is there */
  FACT_STORED,      /* version; clock: the start of its age; is_fill */
  FACT_INVALIDATED, /* version: the newer one that the writer has */
  FACT_ANSWERED     /* version; clock; is_hit, is_marked, waited */
} QuoCacheFactKind;

typedef struct
{
  QuoCacheFactKind kind;
  QuoCacheVersion  version;
  QuoTime          clock;
  QuoTime          waited;
  gboolean         is_fill;
  gboolean         is_hit;
  gboolean         is_marked;
} QuoCacheFact;

typedef struct
{
  guint   index;
  gint64  sequence; /* the number of the latest own write */
  gint64  base;     /* the sequence number at the node's start */
  gint64  last_mark;
  gint64  last_fetch;
  GArray *copies;   /* QuoCacheCopy, unordered */
  QuoMap  places;   /* key to place in copies, from 1 */
  QuoMap  seen;     /* key and writer to the latest number; gint64 */
  QuoMap  answered; /* client to serial of its latest write that is done */
  GArray *fetches;  /* QuoCacheFetch */
  GArray *readers;  /* QuoCacheReader */
  QuoMap  waiting;  /* client and serial of each write that is not on disk */
} QuoCache;

typedef struct
{
  QuoCacheVersion version;
  QuoTime         at;
  QuoTime         superseded; /* QUO_TIME_NEVER: this is the key's latest write */
} QuoCacheRecord;

/* The monitor remembers what each node was told. */
typedef struct
{
  QuoMap since;       /* key to the start of the copy's age, on the node's clock */
  QuoMap newest;      /* key and writer to the newest number applied */
  QuoMap invalidated; /* key to the newest number of an invalidation */
  QuoMap arrived;     /* set of writer and number */
  gsize  n_bytes;     /* when it was last counted */
} QuoCacheView;

typedef struct
{
  GArray       *records;  /* QuoCacheRecord */
  QuoMap        by_id;    /* writer and number to record, from 1 */
  QuoMap        latest;   /* key to record, from 1 */
  QuoMap        first_of; /* key to record, from 1 */
  QuoMap        values;   /* set of key and value */
  QuoCacheView *views;    /* by node */
  guint         n_views;
  guint64       n_arrived;
  guint64       n_ignored;
  guint64       n_answers;
  guint64       n_marked;
  guint64       n_reads;  /* at caches */
  guint64       n_hits;
  gsize         n_view_bytes;
} QuoCacheGhost;

/* Returns a key that names the write. Sequence numbers stay below 2^40 for 12 days. */
static inline gint64
quo_cache_id (const QuoCacheVersion *version)
{
  return version->writer << 40 | version->sequence;
}

/* Returns 0 if @copy is NULL. */
static inline gint64
quo_cache_value (const QuoCacheCopy *copy)
{
  return copy != NULL ? copy->version.value : 0;
}

/* A cache leaves writes to the origin. */
static inline gboolean
quo_cache_is_cache (QuoCacheRole role)
{
  return role != ROLE_ORIGIN && role != ROLE_PEER;
}

static inline const QuoCacheOptions *
quo_cache_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* Returns the index of the origin: the option, or the first node. */
static inline guint
quo_cache_origin (const QuoNode *node)
{
  int origin = quo_cache_options (node)->origin;

  return origin < 0 || (guint) origin >= quo_node_n_nodes (node)
         ? 0 : (guint) origin;
}

typedef void QuoCacheHandler (QuoNode          *node,
                              QuoCache         *self,
                              const QuoMessage *message);

QuoCacheHandler quo_cache_updated;     /* cache.c */
QuoCacheHandler quo_cache_filled;      /* fetch.c */
QuoCacheHandler quo_cache_invalidated; /* fetch.c */
QuoCacheHandler quo_cache_fetched;     /* writer.c */

/* cache.c */
QuoCacheCopy *quo_cache_find        (const QuoCache        *self,
                                     gint64                 key);
gboolean      quo_cache_has_expired (QuoNode               *node,
                                     const QuoCacheCopy    *copy,
                                     QuoTime                grace);
gboolean      quo_cache_may_serve   (QuoNode               *node,
                                     guint                  rule,
                                     const QuoCacheCopy    *copy,
                                     QuoTime                grace);
void          quo_cache_drop        (QuoNode               *node,
                                     QuoCache              *self,
                                     gint64                 key);
void          quo_cache_put         (QuoNode               *node,
                                     QuoCache              *self,
                                     const QuoCacheVersion *version,
                                     QuoTime                since);
void          quo_cache_expire      (QuoNode               *node,
                                     QuoCache              *self,
                                     gint64                 mark);
gboolean      quo_cache_is_new      (QuoNode               *node,
                                     QuoCache              *self,
                                     const QuoCacheVersion *version,
                                     gboolean               is_fill);
void          quo_cache_show        (QuoNode               *node,
                                     QuoCache              *self);

/* fetch.c */
void quo_cache_read    (QuoNode     *node,
                        QuoCache    *self,
                        const QuoOp *op);
gboolean quo_cache_evict (QuoNode   *node,
                          QuoCache  *self,
                          gint64     key);
void quo_cache_gave_up (QuoNode     *node,
                        QuoCache    *self,
                        gint64       id);

/* writer.c */
void quo_cache_load   (QuoNode       *node,
                       QuoCache      *self,
                       gboolean       is_restart);
void quo_cache_write  (QuoNode       *node,
                       QuoCache      *self,
                       const QuoOp   *op);
void quo_cache_synced (QuoNode       *node,
                       gpointer       state,
                       guint          write,
                       gconstpointer  item);

/* monitor.c */
void quo_cache_check       (QuoCluster *cluster,
                            gpointer    ghost,
                            guint       node);
void quo_cache_finish      (QuoCluster *cluster,
                            gpointer    ghost);
void quo_cache_clear_ghost (gpointer    ghost);
gsize quo_cache_ghost_bytes (gconstpointer ghost,
                             gsize         n_nodes);

extern const QuoCommentary quo_best_effort_commentary;
extern const QuoRemedySpec quo_best_effort_remedies[];

G_END_DECLS
