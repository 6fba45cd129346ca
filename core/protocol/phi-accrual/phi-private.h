/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The phi accrual failure detector. Each node sends heartbeats to its neighbours and
 * watches theirs. Phi is -log10 of the probability that a heartbeat comes even later
 * than now. All times are on the observer's clock. */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

/* A gap that led to suspicion is an outage if it is longer than this many heartbeat intervals,
 * which means that at least two heartbeats are missing. */
#define OUTAGE_INTERVALS 2.5

enum { MODEL_NORMAL, MODEL_EXPONENTIAL };
enum { ROLE_TRUSTING, ROLE_SUSPECTING };
enum { FIELD_ROLE, FIELD_INCARNATION, FIELD_PEERS, FIELD_SUSPECTS };
enum { MESSAGE_HEARTBEAT };
enum { TIMER_HEARTBEAT, TIMER_THRESHOLD };
enum { WRITE_INCARNATION };
enum { NOTE_SUSPECTED, NOTE_TRUSTED };
enum { INVARIANT_COMPLETENESS, INVARIANT_ACCRUAL, INVARIANT_RESET };
enum { MEASURE_DETECTION_TIME, MEASURE_FALSE_SUSPICIONS, MEASURE_MISTAKE_TIME };

enum
{
  FAULT_COUNT_DOWNTIME,
  FAULT_COUNT_OLD_HEARTBEATS,
  FAULT_WAIT_FOR_FIRST,
  FAULT_SUSPECT_FOR_EVER
};

typedef struct
{
  QuoTime heartbeat_interval;
  double  threshold;
  gint64  window;
  gint    model;
  QuoTime min_deviation;
  QuoTime acceptable_pause;
} Options;

typedef struct QUO_PAYLOAD
{
  gint64 incarnation;
  gint64 number;
} Heartbeat;

/* A window holds the latest gaps between one peer's heartbeats, in ns. */
typedef struct
{
  GArray *gaps; /* double, the oldest first */
  double  sum;
  double  sum_of_squares;
} Window;

typedef struct
{
  Window    window;
  Heartbeat latest;
  QuoTime   heard_at;
  QuoTime   suspect_at; /* when phi reaches the threshold */
  gboolean  had_outage; /* the latest gap belonged to an outage */
} Peer;

typedef struct
{
  QuoMap peers;  /* by node */
  gint64 n_sent; /* rounds of heartbeats; 0 until the incarnation is on disk */
  gsize  n_gaps; /* in all windows */
} Detector;

typedef struct
{
  enum { FACT_WATCHED, FACT_HEARD, FACT_JUDGED, FACT_SUSPECTED } kind;
  guint     peer;
  QuoTime   now;
  Heartbeat heartbeat; /* HEARD */
  guint     phi;       /* JUDGED, in tenths */
} Fact;

typedef struct
{
  QuoMap links;      /* by observer and peer */
  QuoMap crashed_at; /* by node, while it is down */
  guint  n_mistakes;
} Ghost;

/* window.c */
void    quo_phi_add_gap   (Window        *self,
                           const Options *options,
                           double         gap);
double  quo_phi_mean      (const Window  *self);
double  quo_phi_deviation (const Window  *self,
                           const Options *options);
QuoTime quo_phi_silence   (const Window  *self,
                           const Options *options,
                           double         phi);
guint   quo_phi_tenths    (const Window  *self,
                           const Options *options,
                           QuoTime        silence);

/* detector.c */
void   quo_phi_clear        (gpointer         state);
gint64 quo_phi_judge        (QuoNode         *node,
                             Detector        *self,
                             guint            index);
void   quo_phi_judge_all    (QuoNode         *node,
                             Detector        *self);
void   quo_phi_watch        (QuoNode         *node,
                             Detector        *self);
void   quo_phi_on_heartbeat (QuoNode         *node,
                             Detector        *self,
                             guint            from,
                             const Heartbeat *heartbeat);
void   quo_phi_beat         (QuoNode         *node,
                             Detector        *self);

/* monitor.c */
void quo_phi_check       (QuoCluster *cluster,
                          gpointer    ghost,
                          guint       node);
void quo_phi_finish      (QuoCluster *cluster,
                          gpointer    ghost);
void quo_phi_clear_ghost (gpointer    ghost);
gsize quo_phi_ghost_bytes (gconstpointer ghost,
                           gsize         n_nodes);

extern const QuoCommentary quo_phi_accrual_commentary;
extern const QuoRemedySpec quo_phi_accrual_remedies[];
