/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a simulation has recorded. These queries are all that the layers above a run see of it. */

#include "base/quantile.h"
#include "contract/config.h"
#include "trace/trace.h"

G_BEGIN_DECLS

/* Events of a run, whatever its limits say. */
#define QUO_SIM_EVENTS_MAX (QUO_TRACE_MAX_EVENTS / 2)

typedef struct _QuoSim QuoSim;

typedef enum
{
  QUO_SIM_MORE,    /* reached the time asked for */
  QUO_SIM_QUIET,   /* nothing is left to happen */
  QUO_SIM_DONE,    /* reached the scenario's until */
  QUO_SIM_EVENTS,  /* past the limit on events */
  QUO_SIM_BYTES,   /* past the limit on memory */
  QUO_SIM_NAMES,   /* no room for further keys and values */
  QUO_SIM_PROGRAM, /* a node's program is needed and not there */
  QUO_SIM_CANCELLED,
  QUO_SIM_RUNAWAY /* the programs are in a busy loop or a message storm */
} QuoSimStatus;

/* Figures that every protocol has, before the declared ones. */
typedef enum
{
  QUO_FIGURE_SENT,
  QUO_FIGURE_DELIVERED,
  QUO_FIGURE_LOST,
  QUO_FIGURE_SYNCS,
  QUO_FIGURE_OPS_OK,
  QUO_FIGURE_OPS_FAILED,
  QUO_FIGURE_OPS_UNKNOWN,
  QUO_FIGURE_OPS_OPEN, /* asked for and not ended yet */
  QUO_FIGURE_SILENCE,  /* ns; the longest time in which operations waited and the
                        * cluster answered none */
  QUO_N_FIGURES
} QuoFigure;

/* A time without progress: see progress.c. */
typedef struct
{
  QuoTime from;          /* the last answer, or the first operation that got none */
  QuoTime to;            /* QUO_TIME_NEVER: it goes on */
  gboolean is_abandoned; /* it ended because clients gave up, and not with a response */
} QuoSilence;

typedef struct
{
  guint invariant;
  guint32 event;
  char *text;
  guint32 missed; /* the call whose effect a wrong answer lacks, or QUO_NO_EVENT */
  const char
    *format; /* static: it identifies the test that failed; NULL in a trace that was read */
} QuoViolation;

QuoTime quo_sim_now (QuoSim *self);
QuoSimConfig *quo_sim_get_config (QuoSim *self);
QuoTrace *quo_sim_trace (QuoSim *self);
guint64 quo_sim_figure (QuoSim *self, QuoFigure figure);
QuoSamples *quo_sim_measure (QuoSim *self, guint measure);
QuoSamples *quo_sim_latency (QuoSim *self, QuoOpKind op);
QuoSamples *quo_sim_response_times (QuoSim *self);
gboolean
quo_sim_is_overloaded (QuoSim *self, guint client, double *ret_throughput, guint *ret_n_queued);
guint quo_sim_n_violations (QuoSim *self);
const QuoViolation *quo_sim_violation (QuoSim *self, guint nth);
guint quo_sim_n_silences (QuoSim *self);
QuoSilence quo_sim_silence (QuoSim *self, guint nth);
/* Whether the node has to have a copy of what others have of the key. */
gboolean quo_sim_is_keeper (QuoSim *self, guint node, gint64 key);
QuoResultSyntax quo_sim_result_syntax (QuoSim *self);
/* Arrival planned for a message still in flight at the end of the trace. */
QuoTime quo_sim_arrival (QuoSim *self, guint32 send);
/* What comes next that is no message, and when a node's timer runs out. */
QuoTime quo_sim_next (QuoSim *self);
QuoTime quo_sim_deadline (QuoSim *self, guint node, guint timer);

const char *quo_sim_status_text (QuoSimStatus status);
gboolean quo_sim_status_is_limit (QuoSimStatus status);
gsize quo_sim_bytes (QuoSim *self);

G_END_DECLS
