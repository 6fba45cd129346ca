/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "evidence/evidence-private.h"
#include "evidence/spans/traces.h"

G_BEGIN_DECLS

/* Times since 1970 are below this, ns: the year 2116. Sums of two do not overflow. */
#define QUO_SPAN_TIME_MAX (G_MAXINT64 / 2)

/* With the numbers that OTLP has for them. */
typedef enum
{
  QUO_SPAN_UNSPECIFIED,
  QUO_SPAN_INTERNAL,
  QUO_SPAN_SERVER,
  QUO_SPAN_CLIENT,
  QUO_SPAN_PRODUCER,
  QUO_SPAN_CONSUMER
} QuoSpanKind;

/* Who recorded a span. Spans share it, since a file may name it behind them. */
typedef struct
{
  char service[128];
  char namespace[64];
  char instance[128]; /* service.instance.id, or what else tells instances apart */
  char host[128];     /* whose clock was read */
} QuoRecorder;

typedef struct
{
  gint64 time;
  char   text[];
} QuoSpanEvent;

typedef struct _QuoTraceSpan QuoTraceSpan;

/* Its rank is its start as recorded. */
struct _QuoTraceSpan
{
  QuoRecord     record;
  char         *id;        /* "trace/span" */
  char         *trace_id;  /* NULL if it is inferred */
  char         *parent_id; /* or NULL */
  GSList       *link_ids;  /* "trace/span" */
  char         *name;
  char         *peer;      /* the service or database that it called or sent to; or NULL */
  GString      *details;
  GSList       *events;    /* QuoSpanEvent */
  QuoRecorder  *recorder;
  QuoSaid       said;
  char         *client;    /* who asked for the operation; NULL: the service */
  gint64        start;     /* ns */
  gint64        end;
  QuoSpanKind   kind;
  gboolean      is_failed;
  gboolean      is_unfinished; /* it has no recorded end, so @end is @start */
  gboolean      is_untimed;    /* it has no recorded times at all */

  QuoTraceSummary *trace;  /* NULL if it is inferred */
  QuoTraceSpan *parent;
  GSList       *links;     /* spans */
  gboolean      is_visited;
  gboolean      is_inferred; /* the server side of a call that only the client recorded */
  QuoTime       skew;      /* that was taken off its times */
  QuoTime       skew_error[2]; /* the least and greatest difference from the true skew */
  guint         lane;
  guint32       begin;     /* item */
};

static inline const char *
quo_recorder_host (const QuoRecorder *self)
{
  return *self->host != '\0' ? self->host : self->service;
}

void     quo_span_free           (QuoTraceSpan       *self);
QuoJson *quo_span_translate      (QuoInput           *input,
                                  const QuoJson      *json);
void     quo_spans_connect       (QuoEvidence        *evidence,
                                  GPtrArray          *spans);
void     quo_spans_number_steps  (QuoEvidence        *evidence,
                                  GPtrArray          *spans);
void     quo_spans_infer_peers   (QuoEvidence        *evidence,
                                  GPtrArray          *spans);
gboolean quo_spans_add           (QuoEvidence        *evidence,
                                  GPtrArray          *spans);
gboolean quo_span_is_remote      (const QuoTraceSpan *span);
QuoTime  quo_span_overhang       (const QuoTraceSpan *span);
gboolean quo_span_is_awaited     (const QuoTraceSpan *span);
void     quo_spans_estimate_skew (QuoEvidence        *evidence,
                                  GPtrArray          *spans);

/* traces.c */
QuoTraceSummary *quo_spans_add_trace (QuoEvidence *evidence, GHashTable *summaries, const char *id);
void quo_trace_summary_count  (QuoTraceSummary *self, const QuoTraceSpan *span);
void quo_trace_summary_locate (QuoTraceSummary *self, const QuoTraceSpan *span, gboolean is_called);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoTraceSpan, quo_span_free)

G_END_DECLS
