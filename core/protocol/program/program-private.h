/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Each node is a person's own program that speaks Maelstrom's protocol: one JSON message
 * a line on standard input and output. node.c carries the lines, service.c is the stores
 * that programs may use, and client.c asks and judges as one of the workloads.
 */

#include "contract/outside.h"
#include "json/members.h"
#include "json/print.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

enum { ROLE_RUNNING, ROLE_FOLLOWER, ROLE_CANDIDATE, ROLE_LEADER, ROLE_ENDED, ROLE_SERVICE };
enum { FIELD_ROLE, FIELD_TERM, FIELD_STARTS, FIELD_SHOWN, FIELD_STORE };
enum { MESSAGE_MESSAGE, MESSAGE_RESPONSE, MESSAGE_SERVICE_REQUEST, MESSAGE_SERVICE_RESPONSE };
enum { TIMER_PROGRAM, TIMER_HANDSHAKE };
enum { NOTE_LOG };
enum { DICE_SEED, DICE_SERVICE, N_DICE };

enum
{
  MEASURE_MESSAGES,
  MEASURE_ALL_MESSAGES,
  MEASURE_AVAILABILITY,
  MEASURE_STABLE_MEDIAN,
  MEASURE_STABLE_P95,
  MEASURE_STABLE_P99,
  MEASURE_STABLE_MAX
};

enum
{
  INVARIANT_WELL_FORMED,
  INVARIANT_KEEPS_RUNNING,
  INVARIANT_ANSWERS,
  INVARIANT_SAME_PAYLOAD,
  INVARIANT_UNIQUE_IDS,
  INVARIANT_NOTHING_LOST,
  INVARIANT_NOTHING_INVENTED,
  INVARIANT_POSSIBLE_TOTAL,
  INVARIANT_UNIQUE_OFFSETS,
  INVARIANT_RISING_OFFSETS
};

typedef enum
{
  WORKLOAD_ECHO,
  WORKLOAD_UNIQUE_IDS,
  WORKLOAD_BROADCAST,
  WORKLOAD_G_SET,
  WORKLOAD_G_COUNTER,
  WORKLOAD_PN_COUNTER,
  WORKLOAD_LIN_KV,
  WORKLOAD_KAFKA,
  WORKLOAD_LIST_APPEND,
  WORKLOAD_RW_REGISTER
} WorkloadKind;

typedef enum
{
  SERVICE_NONE,
  SERVICE_LIN_KV,
  SERVICE_SEQ_KV,
  SERVICE_LWW_KV,
  SERVICE_LIN_TSO,
  N_SERVICES
} Service;

typedef enum
{
  TOPOLOGY_NETWORK,
  TOPOLOGY_GRID,
  TOPOLOGY_LINE,
  TOPOLOGY_TOTAL,
  TOPOLOGY_TREE,
  TOPOLOGY_TREE2,
  TOPOLOGY_TREE3,
  TOPOLOGY_TREE4
} Topology;

/* The request that a program has to answer next. The value is also the request's "msg_id". */
typedef enum
{
  HANDSHAKE_INIT = 1,
  HANDSHAKE_TOPOLOGY,
  HANDSHAKE_DONE
} Handshake;

/* "init" and "topology" come from this sender. They do not cross the network. */
#define HANDSHAKE_SENDER "c0"

/* Maelstrom's error codes. */
enum
{
  CODE_NOT_SUPPORTED = 10,
  CODE_MALFORMED = 12,
  CODE_NO_KEY = 20,
  CODE_PRECONDITION = 22
};

typedef struct
{
  gint     workload;
  gboolean keeps_log;
  gint     topology;
  gint64   n_keys;       /* 0: the clients' workloads choose the keys */
  gint64   n_parts_max;  /* of a transaction */
  gint64   n_writes_max; /* to one key */
} Options;

/* Both messages have these fields. A node that forwards a request keeps its "src". */
typedef struct QUO_PAYLOAD
{
  gint64 type, src, term, body;
} Envelope;

/* A service that is not a node runs beside its caller, which sends these messages to itself. */
typedef struct QUO_PAYLOAD
{
  gint64 service, type, src, body;
} ServiceEnvelope;

/* The contents of a service. */
typedef struct
{
  QuoMap versions; /* key to a GArray of what it has held */
  QuoMap floors;   /* node to the number of writes that it must see */
  gint64 n_writes;
} Store;

/* A node has broken an invariant by itself. */
typedef struct
{
  guint       invariant;
  const char *text; /* owned by the node's State */
} Fact;

/* What a program has done that may explain a failure. See diagnosis.c. */
typedef struct
{
  char       *log;             /* its latest output on standard error, or NULL */
  char       *exception;       /* the reason for the first one in its log, or NULL */
  gboolean    has_later_log;   /* since the first request of a client */
  gboolean    has_trailing_text; /* after a message, on the same line */
  gboolean    has_output;      /* on standard output */
  gboolean    has_later_output; /* since the first request of a client */
  gboolean    lacks_newline;
  guint       client;          /* that sent the latest request, or 0 */
  gint64      request;         /* the "msg_id" of that request */
  guint       bypassed_client; /* whose response went to a node instead, or 0 */
  guint       wrong_dest;      /* that node */
  QuoTime     delay;           /* of the first response that followed its timeout, or 0 */
  guint       misled_client;   /* that got a response to a request that it never sent, or 0 */
  gint64      unknown_request; /* the "in_reply_to" of that response */
  guint       repeated_client; /* that got another response to an earlier request, or 0 */
  gint64      repeated_request; /* the "in_reply_to" of that response */
  gboolean    is_waking;       /* it is running because a timer has expired */
  gboolean    is_timer_due;    /* a timer expires in the step that handles a message */
  gboolean    is_reacting;     /* it is handling a message from a node or a service */
  gint64      trigger;         /* the interned type of that message */
  gint64      trigger_src;     /* its interned "src" */
  gint64      trigger_body;    /* its interned body */
} Symptoms;

/* See storm.c. */
typedef struct
{
  double  debt; /* in messages */
  guint64 n_operations;
  QuoTime time;
} StormAccount;

typedef struct
{
  QuoMap       links;     /* the pairs of nodes that have carried a message */
  QuoMap       triggers;  /* the interned types of messages that have caused a reaction */
  QuoMap       timed;     /* the interned types of messages that a timer may have caused */
  QuoMap       bounced;   /* (link, body) of the messages that were returned unchanged */
  guint        n_rebounds; /* messages that were returned unchanged more than once */
  StormAccount reactions; /* messages that other messages cause */
  StormAccount timers;    /* messages that timers cause */
  guint        n_at_once; /* reactions at the time of the latest one */
  guint64      n_lost;    /* messages that the account of the timers has been credited for */
} Storm;

typedef struct
{
  Service  service;
  /* Of a program. */
  QuoTime  deadline;   /* that the timer is set for */
  Handshake awaited;
  Handshake sent;      /* the latest request of the handshake */
  gboolean has_timer;  /* for the awaited response */
  GQueue   requests;   /* QuoOp; they arrived during the handshake */
  QuoMap   complaints; /* invariant to the message of its first violation */
  Symptoms symptoms;
  /* Of a service. */
  Store    store;
} State;

/* An addition to the set or the counter. */
typedef struct
{
  gint64   value;        /* interned */
  gboolean is_refused;
  QuoTime  acknowledged; /* or QUO_TIME_NEVER */
  guint32  call;
  QuoTime  observed;     /* when a read first returned it, or QUO_TIME_NEVER */
  gint64   last_present; /* the latest invocation of a read that returned it, or -1 */
  gint64   last_absent;  /* the same for a read that did not return it */
  QuoTime  absent_at;    /* the time of that invocation */
} Addition;

/* The outcomes of the generated requests of one type. */
typedef struct
{
  char  type[32];
  guint n_ended;
  guint n_ok;
  guint node;  /* that received the first one */
  char *error; /* the first response that was not a success, or NULL */
} Tally;

/* Stands for all clients in Clients.latest. No client has this index, because nodes come first. */
#define ANY_CLIENT 0

/* No workload has more types of request than this. */
#define TALLIES_MAX 4

/* A key that Maelstrom's generator currently uses. */
typedef struct
{
  gint64 key;
  gint64 n_writes;
} ActiveKey;

/* What the clients remember. */
typedef struct
{
  WorkloadKind workload;
  gboolean     has_started;
  gboolean     is_waiting; /* for the handshakes */
  guint        n_ended;   /* requests */
  guint        n_ok;
  Tally        tallies[TALLIES_MAX];
  guint        n_invoked; /* operations, as Maelstrom counts them */
  guint        n_available;
  guint64      n_forwarded; /* messages between nodes whose "src" is a client */
  guint64      n_handshake_messages;
  guint        n_begun;           /* requests */
  gboolean     is_scripted_last;  /* the script made the request that ended last */
  guint64      n_server_messages; /* sent before that request ended */
  guint64      n_all_messages;    /* the same, including those of clients */
  gint64       next_id;     /* of a message that a program receives */
  gint64       next_value;
  GArray      *active_keys; /* ActiveKey */
  gint64       next_key;
  Store        services[N_SERVICES]; /* those that are not nodes */
  GArray      *additions; /* Addition */
  QuoMap       open;      /* client to the index of its latest addition */
  QuoMap       added;     /* the values that clients have added */
  QuoMap       ids;       /* id to the client and the serial that got it */
  QuoMap       latest;    /* (client, key) to the value that it saw last */
  QuoMap       logs;      /* key to what is known of its log */
  GArray      *log_keys;  /* gint64, in the order of their first use */
  QuoMap       consumers; /* client to its Consumer */
  gboolean     has_final_poll;
  QuoMap       expired;   /* (client, serial) of a request that timed out to its invocation time */
  QuoMap       answered;  /* client to the "in_reply_to" of the latest response to it */
  gboolean     has_read_a_write;     /* in txn-rw-register */
  gboolean     has_missed_own_write; /* a transaction read null after its own write */
  Storm        storm;
} Clients;

/* An operation as it begins. */
typedef struct
{
  QuoCluster  *cluster;
  Clients     *clients;
  WorkloadKind workload;
  QuoOp       *op;
  guint64      dice;
  gint64       number; /* no other operation has it */
  QuoJson     *body;   /* the request, to be filled */
  QuoOpOrigin  origin;
  gboolean     is_generated; /* the workload chooses the values, as Maelstrom does */
} Asking;

/* An operation that has ended. */
typedef struct
{
  QuoCluster    *cluster;
  Clients       *clients;
  WorkloadKind   workload;
  QuoResult     *answer;
  const QuoJson *request;
  const QuoJson *body; /* NULL after a timeout */
} Hearing;

typedef struct
{
  /* Turns any operation into one of this workload, and words its request. */
  void     (*ask)  (Asking *asking);
  /* Sets the answer's value and judges it. Returns FALSE if the body is malformed. */
  gboolean (*hear) (Hearing *hearing);
  /* The remaining functions are optional. end () follows every operation, whatever its outcome,
   * except in recording format 1. */
  void     (*end)  (Hearing *hearing);
  void     (*finish) (QuoCluster *cluster, Clients *clients);
} Workload;

extern const Workload quo_program_echo;
extern const Workload quo_program_unique_ids;
extern const Workload quo_program_set;
extern const Workload quo_program_counter;
extern const Workload quo_program_register;
extern const Workload quo_program_transactions;
extern const Workload quo_program_kafka;

/* body.c */
gboolean    quo_body_is        (const QuoJson *value,
                                QuoJsonKind    kind);
gboolean    quo_body_is_integer (const QuoJson *value);
const char *quo_body_text      (const QuoJson *body,
                                const char    *key);
gint64      quo_body_int       (const QuoJson *body,
                                const char    *key);
QuoJson    *quo_body_value     (const char    *text);
char       *quo_body_plain     (const QuoJson *value);
gint64      quo_body_intern    (QuoCluster    *cluster,
                                const QuoJson *value);
void        quo_body_send      (QuoNode       *node,
                                guint          to,
                                const char    *src,
                                const QuoJson *body);
gint64      quo_asking_key     (Asking        *self,
                                const char    *key);
gint64      quo_asking_value   (Asking        *self,
                                const char    *value,
                                gint64         number);
void        quo_asking_put     (Asking        *self,
                                const char    *key,
                                gint64         value);
void        quo_hearing_reject (Hearing       *self,
                                guint          invariant,
                                const char    *format,
                                ...) G_GNUC_PRINTF (3, 4);

/* service.c */
gsize quo_program_service_bytes (gconstpointer state);
gsize quo_store_bytes (const Store *self);
void  quo_store_clear (Store       *self);
void  quo_program_call_service  (QuoNode               *node,
                                 const char            *service,
                                 const char            *src,
                                 const QuoJson         *body);
void  quo_program_serve_locally (QuoNode               *node,
                                 const ServiceEnvelope *envelope);
Service quo_program_service (const char     *label);
void    quo_program_serve   (QuoNode        *node,
                             State          *state,
                             const Envelope *envelope);

/* handshake.c */
void     quo_handshake_start    (QuoNode       *node,
                                 State         *state);
char    *quo_handshake_next     (QuoNode       *node,
                                 State         *state);
char    *quo_handshake_receive  (QuoNode       *node,
                                 State         *state,
                                 const QuoJson *body);
void     quo_handshake_wait     (QuoNode       *node,
                                 State         *state);
void     quo_handshake_time_out (QuoNode       *node,
                                 State         *state);
void     quo_handshake_check    (QuoCluster    *cluster,
                                 Clients       *clients);
void     quo_handshake_finish   (QuoCluster    *cluster,
                                 const Clients *clients);

/* topology.c */
QuoJson *quo_program_node_ids (const QuoNode *node);
QuoJson *quo_program_topology (const QuoNode *node);

/* schema.c */
char *quo_schema_check_envelope (const QuoJson *message);
char *quo_schema_check_extras   (const QuoJson *message);
char *quo_schema_check (WorkloadKind   workload,
                        const char    *type,
                        const QuoJson *body);

/* results.c */
void quo_results_add    (Hearing       *hearing,
                         gboolean       is_available);
void quo_results_finish (QuoCluster    *cluster,
                         Clients       *clients);

/* workloads/keys.c */
gboolean quo_asking_has_key_pool (const Asking *self);
guint64  quo_asking_draw         (Asking       *self,
                                  guint64       bound);
gint64   quo_asking_draw_key     (Asking       *self,
                                  gint64       *ret_value);

/* workloads/visibility.c */
void quo_visibility_add_read (Hearing      *hearing,
                              const QuoMap *present);
void quo_visibility_finish   (QuoCluster   *cluster,
                              Clients      *clients);

/* node.c */
extern const char * const quo_program_roles[];

void quo_program_start   (QuoNode          *node,
                          gpointer          state);
void quo_program_receive (QuoNode          *node,
                          gpointer          state,
                          const QuoMessage *message);
void quo_program_timeout (QuoNode          *node,
                          gpointer          state,
                          guint             timer,
                          gint64            arg);
void quo_program_request (QuoNode          *node,
                          gpointer          state,
                          const QuoOp      *op);
void quo_program_clear   (gpointer          state);

/* client.c */
void quo_program_ask         (QuoCluster *cluster,
                              gpointer    ghost,
                              QuoOp      *op,
                              guint64     dice);
void quo_program_hear        (QuoCluster *cluster,
                              gpointer    ghost,
                              QuoResult  *answer);
void quo_program_check       (QuoCluster *cluster,
                              gpointer    ghost,
                              guint       node);
void quo_program_finish      (QuoCluster *cluster,
                              gpointer    ghost);
void quo_program_clear_ghost (gpointer    ghost);
gsize quo_program_ghost_bytes (gconstpointer ghost,
                               gsize         n_nodes);

/* workloads/kafka-log.c */
void quo_program_free_log (gpointer data);

/* workloads/kafka-consumer.c */
void quo_program_free_consumer (gpointer data);

/* initial.c */
void quo_program_read_initial (QuoInitialDisk *disk);

G_END_DECLS
