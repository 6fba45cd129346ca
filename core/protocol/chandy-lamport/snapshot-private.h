/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Chandy and Lamport's snapshot. The running system is a bank whose nodes send money to
 * their neighbours, so a right snapshot always has the same total. */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

enum { ROLE_RUNNING, ROLE_RECORDING, ROLE_RECORDED };
enum { FIELD_ROLE, FIELD_BALANCE, FIELD_SNAPSHOT, FIELD_PARTS, FIELD_MARKERS };
enum { MESSAGE_TRANSFER, MESSAGE_MARKER };
enum { TIMER_TRANSFER, TIMER_SNAPSHOT, TIMER_MARKERS };
enum { NOTE_RECORDED, NOTE_CAUGHT, NOTE_FINISHED, NOTE_DECLINED };
enum { COMMAND_SNAPSHOT, COMMAND_TRANSFER };
enum { INVARIANT_CONSISTENT_CUT, INVARIANT_CHANNEL_STATE, INVARIANT_CONSERVATION };
enum { MEASURE_SNAPSHOT_TIME, MEASURE_TOTAL, MEASURE_IN_TRANSIT };

enum
{
  FAULT_FORGET_CHANNELS,
  FAULT_LATE_MARKERS,
  FAULT_ONE_MARKER_ENDS,
  FAULT_RECORD_PAST_MARKER
};

typedef struct
{
  gint64   balance;
  QuoTime  transfer_interval;
  QuoTime  snapshot_interval;
  gboolean keeps_order;
} Options;

/* Both messages are numbered along their channel. The value is the amount of a
 * Transfer, or the snapshot of a Marker. */
typedef struct QUO_PAYLOAD
{
  gint64 number;
  gint64 value;
} Packet;

typedef struct
{
  guint  kind;
  Packet packet;
} Arrival;

/* Each node records a part of each snapshot. @open counts the missing markers. */
typedef struct
{
  gint64 balance;
  gint64 in_transit;
  gint64 open;
} Part;

typedef struct
{
  QuoMap n_sent;     /* by neighbour */
  QuoMap n_received; /* by neighbour */
  QuoMap early;      /* an Arrival that overtook another, by neighbour and number */
} Channels;

typedef struct
{
  enum { FACT_OPENED, FACT_SENT, FACT_RECEIVED, FACT_RECORDED, FACT_FINISHED } kind;
  gint64 value;  /* an amount, or the snapshot that is recorded or finished */
  guint  peer;   /* a transfer's other end */
  gint64 number; /* a transfer's number on its channel */
} Fact;

typedef struct
{
  gint64 total;
  QuoMap recorded;   /* the latest snapshot of each node */
  QuoMap finished;   /* the latest that each node has finished */
  QuoMap sent_after; /* by transfer: the sender's latest snapshot at the time */
  QuoMap crossing;   /* the money that crossed the cut, by snapshot and receiver */
  QuoMap sums;       /* by snapshot */
} Ghost;

/* channel.c */
gint64   quo_snapshot_send    (QuoNode       *node,
                               Channels      *self,
                               guint          to,
                               guint          message,
                               gint64         value);
void     quo_snapshot_enqueue (Channels      *self,
                               guint          from,
                               const Arrival *arrival);
gboolean quo_snapshot_dequeue (Channels      *self,
                               guint          from,
                               Arrival       *ret_arrival);
gsize    quo_snapshot_size    (gconstpointer  state);
void     quo_snapshot_clear   (gpointer       state);

/* process.c */
void quo_snapshot_transfer     (QuoNode       *node,
                                Channels      *channels,
                                gint64         to,
                                gint64         amount);
void quo_snapshot_send_markers (QuoNode       *node,
                                Channels      *channels);
void quo_snapshot_begin        (QuoNode       *node,
                                Channels      *channels);
void quo_snapshot_deliver      (QuoNode       *node,
                                Channels      *channels,
                                guint          from,
                                const Arrival *arrival);

/* monitor.c */
void quo_snapshot_check       (QuoCluster *cluster,
                               gpointer    ghost,
                               guint       node);
void quo_snapshot_clear_ghost (gpointer    ghost);
gsize quo_snapshot_ghost_bytes (gconstpointer ghost,
                                gsize         n_nodes);

extern const QuoCommentary quo_chandy_lamport_commentary;
extern const QuoRemedySpec quo_chandy_lamport_remedies[];
