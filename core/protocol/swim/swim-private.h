/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Each member pings one other in each period, and so learns who is in the group.
 *
 *   record.c    what is known of a member, and which of two records counts
 *   spread.c    what a member passes on, and how often
 *   identity.c  a member's lives and incarnations, and refuting a suspicion
 *   group.c     a member's list of the others: order of the pings, suspicions
 *   join.c      starting, joining and leaving
 *   detector.c  the protocol period: ping, ping-req, ack
 *   measures.c  figures of a run
 *   monitor.c   invariants
 *   swim.c      what the protocol declares, and who handles what
 *
 * A restarted node is a new member under the old name: it begins its next life. The
 * paper's rules hold within one life, so Confirm is final. A member that was given
 * up by mistake begins its next life too.
 *
 * Source: Das, Gupta, Motivala, SWIM: Scalable Weakly-consistent Infection-style
 * Process Group Membership Protocol, DSN 2002. Lives follow Gupta, Chandra,
 * Goldszmidt, On Scalable and Efficient Distributed Failure Detectors, PODC 2001.
 */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

/* Each node has a record of every other, so nodes beyond this number take no part. */
#define QUO_SWIM_MEMBERS_MAX   2048
/* A larger group shows only the records that have changed since the start. */
#define QUO_SWIM_SHOWN_MAX     64
#define QUO_SWIM_PIGGYBACK_MAX 16
#define QUO_SWIM_RELAYS_MAX    32

typedef enum
{
  ROLE_OUTSIDE,
  ROLE_JOINING,
  ROLE_MEMBER,
  ROLE_DOUBTING,
  ROLE_LEAVING,
  ROLE_LEFT
} QuoSwimRole;

typedef enum
{
  STATUS_ALIVE,
  STATUS_SUSPECT,
  STATUS_CONFIRM,
  STATUS_LEFT,
  STATUS_UNKNOWN
} QuoSwimStatus;

enum
{
  FIELD_ROLE,
  FIELD_KNOWS,
  FIELD_LIFE,
  FIELD_INCARNATION,
  FIELD_TARGET,
  FIELD_MEMBERS
};

typedef struct { gint64 status, incarnation, life; } MembersRow;

enum
{
  MESSAGE_PING,
  MESSAGE_ACK,
  MESSAGE_PING_REQ,
  MESSAGE_UPDATE,
  MESSAGE_JOIN,
  MESSAGE_MEMBERS,
  N_MESSAGES
};

typedef struct QUO_PAYLOAD { gint64 number, life, incarnation; } Ping;
typedef struct QUO_PAYLOAD { gint64 number, target, life, incarnation; } Ack;
typedef struct QUO_PAYLOAD { gint64 number, target, life, incarnation; } PingReq;
typedef struct QUO_PAYLOAD { gint64 life, incarnation; } Join;

enum
{
  TIMER_PERIOD,
  TIMER_ACK,
  TIMER_SUSPICION,
  TIMER_JOIN
};

enum
{
  WRITE_LIFE
};

enum
{
  NOTE_SUSPECTS,
  NOTE_CONFIRMS,
  NOTE_REFUTES,
  NOTE_SAVED,
  NOTE_JOINS,
  NOTE_LEAVES,
  NOTE_NEW_LIFE,
  NOTE_RAISES
};

typedef struct { gint64 member, incarnation; } SuspectsNote;
typedef struct { gint64 member, incarnation; } ConfirmsNote;
typedef struct { gint64 incarnation; } RefutesNote;
typedef struct { gint64 target, by; } SavedNote;
typedef struct { gint64 by, life; } JoinsNote;
typedef struct { gint64 life; } NewLifeNote;
typedef struct { gint64 member, incarnation; } RaisesNote;

enum
{
  COMMAND_JOIN,
  COMMAND_LEAVE
};

enum
{
  FAULT_RAISE_ANOTHER,
  FAULT_NO_REFUTATION,
  FAULT_ALIVE_OVERRIDES_EQUAL,
  FAULT_FORGET_DEAD,
  FAULT_RANDOM_TARGET,
  FAULT_ACK_WITHOUT_PING,
  FAULT_SAME_IDENTITY
};

enum
{
  INVARIANT_OWN_INCARNATION,
  INVARIANT_PRECEDENCE,
  INVARIANT_CONFIRM_FINAL,
  INVARIANT_REFUTATION,
  INVARIANT_ANSWERED,
  INVARIANT_COMPLETENESS,
  INVARIANT_ROUND_ROBIN,
  INVARIANT_NEW_IDENTITY
};

enum
{
  CAP_MEMBERS,
  CAP_RELAYS
};

enum
{
  MEASURE_FIRST_DETECTION,
  MEASURE_FIRST_CONFIRM,
  MEASURE_DISSEMINATION,
  MEASURE_FALSE_SUSPICIONS,
  MEASURE_FALSE_CONFIRMS,
  MEASURE_REFUTATIONS,
  MEASURE_MESSAGES
};

enum
{
  TARGET_ROUND_ROBIN,
  TARGET_RANDOM
};

enum
{
  SPREAD_PIGGYBACK,
  SPREAD_MULTICAST
};

enum
{
  PHASE_RANDOM,
  PHASE_IN_STEP
};

enum
{
  PURPOSE_PHASE,
  PURPOSE_TARGET,
  PURPOSE_INSERT,
  PURPOSE_RELAY,
  PURPOSE_NUMBER
};

typedef struct
{
  QuoTime  period;
  QuoTime  ack_timeout;
  gint64   n_relays;
  gboolean has_suspicion;
  gint64   suspicion_periods;
  int      target;
  int      dissemination;
  double   lambda;
  gint64   n_piggyback;
  int      phase;
  gint64   n_members;
  gint64   n_seeds;
  gint64   reconnect_periods;
  gint64   local_health;
  gboolean has_buddy;
} QuoSwimOptions;

/* A record says what is known of a member, or is 0. From the high bits down it holds
 * the life, whether the life is over, the incarnation, and whether the member is
 * suspected. So the paper's precedence is the order of the numbers. */
typedef guint64 QuoSwimRecord;

/* Every message has rows like this one. */
typedef struct QUO_PAYLOAD { gint64 member, status, incarnation, life; } NewsItem;

/* News is a record that is still passed on. */
typedef struct
{
  QuoSwimRecord record;
  guint32       member;
  guint32       n_sent;
} QuoSwimNews;

typedef struct
{
  QuoSwimRecord record;
  guint32       member;
  guint32       serial; /* the argument of the suspicion's timer */
} QuoSwimSuspicion;

/* A relay is a ping that another member has asked for. */
typedef struct
{
  guint32 number;
  guint32 asker;
  guint32 asked_number;
  guint32 target;
  guint64 period;
} QuoSwimRelay;

typedef enum
{
  FACT_CHANGED,  /* member's record goes from old to new; is_own */
  FACT_TARGET,   /* member is pinged in this period */
  FACT_ENDED,    /* the period is over; old, new: the target's record before, after */
  FACT_ANSWERED, /* the node believes that member has answered */
  FACT_ACKED,    /* the node has answered a ping */
  FACT_IDENTITY, /* the node begins a life */
  FACT_HEARD,    /* new: what others say of the node */
  FACT_REFUTED
} QuoSwimFactKind;

typedef struct
{
  QuoSwimFactKind kind;
  gboolean        is_own;
  guint32         member;
  QuoSwimRecord   old;
  QuoSwimRecord   new;
} QuoSwimFact;

typedef struct
{
  guint32        index;
  guint32        n_nodes;
  gboolean       is_founder;
  gboolean       is_fresh;     /* came back without a disk */
  guint32        life;         /* 0: the node has no life yet */
  guint32        pending_life; /* on its way to the disk; 0: none */
  guint64        incarnation;

  QuoSwimRecord *records;      /* by node */
  guint32       *order;        /* the targets; those before next have had their turn */
  guint32        n_order;
  guint32        next;
  guint32        limit;        /* lambda log n, computed for limit_size members */
  guint32        limit_size;

  GArray        *news;         /* QuoSwimNews */
  GArray        *suspicions;   /* QuoSwimSuspicion */
  guint32        last_serial;
  GArray        *relays;       /* QuoSwimRelay */

  guint64        n_periods;
  int            target;       /* pinged in this period, or QUO_NO_NODE */
  QuoSwimRecord  target_record;
  guint32        target_number;
  gboolean       is_answered;
  int            last_answered;
  guint32        last_number;
  guint32        health;       /* Lifeguard's local health multiplier, less 1 */
  guint32        next_contact;
  guint32        n_asked;      /* requests to join so far */
  guint64        leaves_at;    /* the last period of a member that leaves */
} QuoSwim;

typedef struct _QuoSwimWatch QuoSwimWatch;
typedef struct _QuoSwimEvent QuoSwimEvent;

typedef struct
{
  QuoSwimWatch  *nodes;  /* by node */
  guint          n_nodes;
  GArray        *open;   /* guint: members whose end is still spreading */
  guint          n_active;
  guint64        n_periods;
  guint64        n_false_suspicions;
  guint64        n_false_confirms;
  guint64        n_refutations;
} QuoSwimGhost;

/* A visit is the latest ping of a member. It notes the period, and how many
 * insertions the pinger's list had had by then. */
typedef struct
{
  guint32 period;
  guint32 n_inserted;
} QuoSwimVisit;

struct _QuoSwimWatch
{
  QuoSwimRecord  issued;     /* the highest record that the node has issued */
  guint32        life;       /* the node's latest life */
  QuoTime        begun_at;   /* when the node last pinged its target */
  QuoTime        acked_at;   /* when the node last answered a ping */
  QuoTime        down_since; /* QUO_TIME_NEVER: the node is up */
  gboolean       is_active;
  guint32        n_most;     /* the greatest length of the node's list */
  guint32        n_inserted;
  QuoSwimVisit  *visits;     /* by member, or NULL */
  QuoMap         confirmed;  /* member to the life that was given up */
  QuoSwimEvent  *end;        /* NULL unless the node is down */
};

static inline gboolean
quo_swim_is_member (QuoSwimRole role)
{
  return role == ROLE_MEMBER || role == ROLE_DOUBTING || role == ROLE_LEAVING;
}

static inline const QuoSwimOptions *
quo_swim_options (const QuoNode *node)
{
  return quo_node_options (node);
}

typedef void QuoSwimHandler (QuoNode          *node,
                             QuoSwim          *self,
                             const QuoMessage *message);

QuoSwimHandler quo_swim_take_news;       /* group.c */
QuoSwimHandler quo_swim_hear_who_it_was; /* join.c */
QuoSwimHandler quo_swim_asked_to_join;   /* join.c */
QuoSwimHandler quo_swim_joined;          /* join.c */
QuoSwimHandler quo_swim_pinged;          /* detector.c */
QuoSwimHandler quo_swim_asked;           /* detector.c */
QuoSwimHandler quo_swim_acked;           /* detector.c */

/* record.c */
QuoSwimRecord quo_swim_record       (guint32         life,
                                     QuoSwimStatus   status,
                                     guint64         incarnation);
guint32       quo_swim_life         (QuoSwimRecord   self);
QuoSwimStatus quo_swim_status       (QuoSwimRecord   self);
guint64       quo_swim_incarnation  (QuoSwimRecord   self);
gboolean      quo_swim_is_over      (QuoSwimRecord   self);
gboolean      quo_swim_is_listed    (QuoSwimRecord   self);
QuoSwimRecord quo_swim_with_status  (QuoSwimRecord   self,
                                     QuoSwimStatus   status);
gboolean      quo_swim_overrides    (QuoSwimRecord   self,
                                     QuoSwimRecord   other);
guint32       quo_swim_log_multiple (double          factor,
                                     guint           n);
gint64        quo_swim_count_suspicion_periods (const QuoSwimOptions *options,
                                                guint                 n_members);
NewsItem      quo_swim_row_of       (guint           member,
                                     QuoSwimRecord   record);
QuoSwimRecord quo_swim_read_row     (const NewsItem *row,
                                     guint           n_nodes);

/* spread.c */
void     quo_swim_enqueue      (QuoSwim       *self,
                                guint          member,
                                QuoSwimRecord  record);
gboolean quo_swim_is_spreading (const QuoSwim *self,
                                guint          member);
void     quo_swim_send         (QuoNode       *node,
                                QuoSwim       *self,
                                guint          to,
                                guint          kind,
                                gconstpointer  fields,
                                gsize          n_fields);
void     quo_swim_multicast    (QuoNode       *node,
                                QuoSwim       *self,
                                guint          member,
                                QuoSwimRecord  record);
void     quo_swim_send_members (QuoNode       *node,
                                QuoSwim       *self,
                                guint          to);

/* identity.c */
QuoSwimRecord quo_swim_own_record     (const QuoSwim *self);
void          quo_swim_announce       (QuoNode       *node,
                                       QuoSwim       *self,
                                       QuoSwimStatus  status);
void          quo_swim_take_life      (QuoNode       *node,
                                       QuoSwim       *self,
                                       guint32        life);
void          quo_swim_hear_of_itself (QuoNode       *node,
                                       QuoSwim       *self,
                                       QuoSwimRecord  record);
void          quo_swim_feel           (QuoNode       *node,
                                       QuoSwim       *self,
                                       int            change);

/* group.c */
void     quo_swim_init           (QuoNode       *node,
                                  QuoSwim       *self);
guint    quo_swim_n_founders     (QuoNode       *node,
                                  const QuoSwim *self);
void     quo_swim_found          (QuoNode       *node,
                                  QuoSwim       *self);
int      quo_swim_next_target    (QuoNode       *node,
                                  QuoSwim       *self);
void     quo_swim_suspicion_over (QuoNode       *node,
                                  QuoSwim       *self,
                                  guint32        serial);
gboolean quo_swim_apply          (QuoNode       *node,
                                  QuoSwim       *self,
                                  guint          member,
                                  QuoSwimRecord  record,
                                  gboolean       is_own,
                                  gboolean       is_news);
void     quo_swim_originate      (QuoNode       *node,
                                  QuoSwim       *self,
                                  guint          member,
                                  QuoSwimRecord  record);
void     quo_swim_take_sender    (QuoNode       *node,
                                  QuoSwim       *self,
                                  guint          from,
                                  gint64         life,
                                  gint64         incarnation);

/* join.c */
QuoTime quo_swim_period_left (QuoNode       *node,
                              QuoSwim       *self,
                              QuoTime        least);
QuoTime quo_swim_scaled      (const QuoSwim *self,
                              QuoTime        time);
void    quo_swim_start       (QuoNode       *node,
                              gpointer       state);
void    quo_swim_restart     (QuoNode       *node,
                              gpointer       state);
void    quo_swim_synced      (QuoNode       *node,
                              gpointer       state,
                              guint          write,
                              gconstpointer  item);
void    quo_swim_ask_to_join (QuoNode       *node,
                              QuoSwim       *self);
void    quo_swim_reconnect   (QuoNode       *node,
                              QuoSwim       *self);
void    quo_swim_join        (QuoNode       *node,
                              QuoSwim       *self);
void    quo_swim_leave       (QuoNode       *node,
                              QuoSwim       *self);
void    quo_swim_go          (QuoNode       *node,
                              QuoSwim       *self);

/* detector.c */
void quo_swim_period     (QuoNode *node,
                          QuoSwim *self);
void quo_swim_ask_others (QuoNode *node,
                          QuoSwim *self);

/* measures.c */
void quo_swim_end_free       (QuoSwimEvent      *self);
void quo_swim_measure_down   (QuoCluster        *cluster,
                              QuoSwimGhost      *self,
                              guint              node);
void quo_swim_measure_up     (QuoSwimGhost      *self,
                              guint              node);
void quo_swim_measure_change (QuoCluster        *cluster,
                              QuoSwimGhost      *self,
                              guint              node,
                              const QuoSwimFact *fact);
void quo_swim_finish         (QuoCluster        *cluster,
                              gpointer           ghost);

/* monitor.c */
void quo_swim_check       (QuoCluster *cluster,
                           gpointer    ghost,
                           guint       node);
void quo_swim_clear_ghost (gpointer    ghost);
gsize quo_swim_ghost_bytes (gconstpointer ghost,
                            gsize         n_nodes);

extern const QuoCommentary quo_swim_commentary;
extern const QuoRemedySpec quo_swim_remedies[];

G_END_DECLS
