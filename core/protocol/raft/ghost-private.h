/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The invariants and measures remember this of a server, across its crashes. */

#include "protocol/raft/raft-private.h"

G_BEGIN_DECLS

typedef struct
{
  gint64      term;
  gint64      commit;
  gint64      applied;
  gint64      length;
  guint64     hash;
  QuoRaftRole role;
  gint64      vote_term;  /* the term of its latest vote */
  int         vote;
  gint64      acked_term; /* the term of its latest acknowledgement */
  gint64      acked_index;
  gint64      kept_term;  /* that of the latest vote on its present disk */
  guint       n_lost_disks;
} QuoRaftSeen;

typedef struct
{
  gint64  term;
  guint64 hash;
  guint   node; /* the first server that had this hash */
} QuoRaftMark;

typedef struct { gint64 term; QuoTime at; } QuoRaftAppended;

typedef struct
{
  QuoRaftSeen *nodes;
  guint        n_nodes;
  QuoRaftRole  stepped_role; /* the role of the server that made the step */
  QuoMap       leaders;      /* term to leader */
  QuoMap       stood;        /* terms in which somebody stood */
  GArray      *first;        /* QuoRaftMark: first entry seen at each index, from 1 */
  QuoMap       others;       /* index and term to a position in @further */
  GArray      *further;      /* QuoRaftMark: entries of other terms than the first */
  GArray      *committed;    /* QuoRaftMark: hash, and the term that committed it */
  GArray      *appended;     /* QuoRaftAppended, by index */

  int          leader;       /* the latest leader */
  gint64       leader_term;
  gboolean     is_replacing;
  QuoTime      crashed_at;
  guint64      n_leaders;
  guint64      n_turnover;
  gint64       counts[N_MEASURES];
  GArray      *states;       /* QuoRaftMark: the store after each entry; hash 0: not seen */
  QuoMap       reads;        /* server and read to the commit when the read began */
} QuoRaftGhost;

/* measures.c */
void quo_raft_measure_step (QuoCluster        *cluster,
                            QuoRaftGhost      *ghost,
                            const QuoRaft     *self,
                            const QuoRaftSeen *seen);
void quo_raft_finish       (QuoCluster        *cluster,
                            gpointer           ghost);

/* invariants.c */
void quo_raft_clear_ghost (gpointer    ghost);
gsize quo_raft_ghost_bytes (gconstpointer ghost,
                            gsize         n_nodes);
void quo_raft_check       (QuoCluster *cluster,
                           gpointer    ghost,
                           guint       node);

G_END_DECLS
