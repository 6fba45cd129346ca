/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Processes compute and exchange messages. Every event gets a Lamport, a vector and
 * a hybrid stamp. Some events write a value, which then travels with its dot. */

#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/vector-clocks/rules.h"
#include "clock/hybrid.h"
#include "clock/vector.h"
#include "clock/version.h"
#include "contract/behaviour.h"

G_BEGIN_DECLS

typedef struct
{
  double local_rate; /* events a second, at each process; 0: none */
  double send_rate;
  double updates;    /* share of the random local events that write, 0 .. 1 */
  double blind;      /* share of the writes whose writer has read nothing, 0 .. 1 */
} QuoClocksOptions;

typedef enum
{
  ROLE_RUNNING,
  ROLE_STOPPED
} QuoClocksRole;

typedef enum
{
  FIELD_ROLE,
  FIELD_LAMPORT,
  FIELD_CLOCK,
  FIELD_EVENTS,
  FIELD_HEARD,
  FIELD_HYBRID,
  FIELD_HYBRID_COUNTER,
  FIELD_VERSIONS,
  FIELD_SIBLINGS,
  FIELD_OLDER
} QuoClocksField;

typedef struct { gint64 value, update; } SiblingsRow;

typedef enum
{
  MESSAGE_STAMPED
} QuoClocksMessage;

typedef struct QUO_PAYLOAD { gint64 lamport, number, name, hybrid, hybrid_counter; } Stamped;
typedef struct QUO_PAYLOAD { gint64 process, count, updates, value; } StampedItem;

typedef enum
{
  TIMER_LOCAL,
  TIMER_SEND
} QuoClocksTimer;

typedef enum
{
  NOTE_EVENT,
  NOTE_NAMED_EVENT,
  NOTE_STOPPED,
  NOTE_UPDATE,
  NOTE_SIBLINGS,
  NOTE_BLIND,
  NOTE_REFUSED
} QuoClocksNote;

typedef struct { gint64 process, count, lamport; } EventNote;
typedef struct { gint64 name, process, count, lamport; } NamedEventNote;
typedef struct { gint64 process; } StoppedNote;
typedef struct { gint64 process, value, update; } UpdateNote;
typedef struct { gint64 process, siblings; } SiblingsNote;
typedef struct { gint64 process, value; } RefusedNote;

typedef enum
{
  COMMAND_LOCAL,
  COMMAND_SEND,
  COMMAND_UPDATE,
  COMMAND_BLIND
} QuoClocksCommand;

/* Every command but "send" has one text: an event's name, or a value. */
typedef struct { gint64 text; } TextCommand;
typedef struct { gint64 to, name; } SendCommand;

typedef enum
{
  FAULT_OWN_KEYS,
  FAULT_NO_TICK,
  FAULT_NO_MERGE,
  FAULT_NO_MAXIMUM,
  FAULT_AMNESIA,
  FAULT_NO_HYBRID_MAXIMUM,
  FAULT_LAST_ARRIVAL,
  FAULT_NO_DOT
} QuoClocksFault;

typedef enum
{
  INVARIANT_CLOCK,
  INVARIANT_STRONG,
  INVARIANT_COMPARISON,
  INVARIANT_HYBRID,
  INVARIANT_HYBRID_BOUND,
  INVARIANT_SIBLINGS
} QuoClocksInvariant;

enum
{
  CAP_SIBLINGS
};

typedef enum
{
  MEASURE_EVENTS,
  MEASURE_CONCURRENT_PAIRS,
  MEASURE_STAMP_ENTRIES
} QuoClocksMeasure;

/* A process tells the monitor of each event. */
typedef struct
{
  enum { FACT_LOCAL, FACT_SEND, FACT_RECEIVE, FACT_UPDATE } kind;
  gboolean is_blind;  /* UPDATE: the writer has read nothing */
  guint    from;      /* RECEIVE: the sender */
  gint64   number;    /* SEND and RECEIVE: counts the sender's messages */
  guint    n_entries; /* SEND: the length of the vector stamp */
  QuoOrder heard;     /* RECEIVE: own latest event against the message */
  gboolean has_heard;
} QuoClocksFact;

typedef struct
{
  QuoVectorClock  clock;
  gint64          lamport;
  QuoHybridClock  hybrid;
  QuoTime         physical; /* the process's own clock at its latest event */
  QuoVersions    *versions; /* NULL until a value is heard of */
  gint64          n_events;
  gint64          n_sent;
} QuoClocksState;

typedef struct
{
  GPtrArray *histories; /* one for each process */
  QuoTime    physical_max; /* the latest time that any clock has shown */
  guint64    n_updates;
  guint64    n_events;
  double     n_ordered; /* pairs of events that are not concurrent */
  gsize      n_bytes;   /* of the histories */
} QuoClocksGhost;

static inline guint
quo_clocks_n_values (const QuoClocksState *self)
{
  return self->versions != NULL ? quo_versions_get_n (self->versions) : 0;
}

/* values.c */
gboolean    quo_clocks_may_update  (QuoNode              *node,
                                    const QuoClocksState *self,
                                    gboolean              is_blind);
void        quo_clocks_update      (QuoNode              *node,
                                    QuoClocksState       *self,
                                    gint64                value,
                                    gboolean              is_blind);
StampedItem quo_clocks_latest_row  (const QuoClocksState *self,
                                    guint                 process,
                                    gint64                count);
guint       quo_clocks_add_older   (const QuoClocksState *self,
                                    StampedItem          *rows);
gboolean    quo_clocks_holds       (const QuoClocksState *self,
                                    guint                 process,
                                    gint64                n);
void        quo_clocks_take_values (QuoNode              *node,
                                    QuoClocksState       *self,
                                    const QuoMessage     *message);

/* process.c */
void quo_clocks_receive (QuoNode          *node,
                         gpointer          state,
                         const QuoMessage *message);
void quo_clocks_start   (QuoNode          *node,
                         gpointer          state);
void quo_clocks_restart (QuoNode          *node,
                         gpointer          state);
void quo_clocks_timeout (QuoNode          *node,
                         gpointer          state,
                         guint             timer,
                         gint64            arg);
void quo_clocks_request (QuoNode          *node,
                         gpointer          state,
                         const QuoOp      *op);
void quo_clocks_command (QuoNode          *node,
                         gpointer          state,
                         guint             command,
                         const gint64     *args);

/* monitor.c */
void quo_clocks_check       (QuoCluster *cluster,
                             gpointer    ghost,
                             guint       node);
void quo_clocks_finish      (QuoCluster *cluster,
                             gpointer    ghost);
void quo_clocks_clear_ghost (gpointer    ghost);
gsize quo_clocks_ghost_bytes (gconstpointer ghost,
                              gsize         n_nodes);

extern const QuoCommentary quo_vector_clocks_commentary;

G_END_DECLS
