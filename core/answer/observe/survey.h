/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the finders in control/ and data/ share. It is private to core/answer. */

#include "answer/observe/kinds.h"
#include "answer/recovery.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/map.h"
#include "contract/data-meaning.h"
#include "monitor/stores.h"
#include "run/index.h"
#include "run/service.h"
#include "trace/scan.h"

G_BEGIN_DECLS

/* A client's operation, or a transaction or saga that a node began without a client. */
typedef struct
{
  guint32 begun;
  guint32 end; /* QUO_NO_EVENT while it is pending */
  QuoCallService service;
  gboolean is_read;
  gboolean is_declined; /* it was served with a refusal that the scenario or the data asks for */
  QuoTime queue_time;   /* for which it was due before it began */
} QuoRequest;

typedef struct
{
  GArray *findings;
  QuoRun *run;
  QuoSim *sim;
  QuoTrace *trace;
  QuoTraceIndex *index;
  QuoMonitor *monitor;        /* or NULL */
  const QuoSimConfig *config; /* NULL for an imported run */
  const QuoDeclaration *declaration;
  const QuoSemantics *semantics;
  const QuoDataSemantics *data;
  guint n_nodes;
  guint32 n_events, last;
  QuoTime end;
  QuoTime timeouts;            /* the time that the protocol's timeouts normally take, at most */
  QuoTime bound;               /* a longer wait is harm */
  const QuoRecovery *recovery; /* NULL if it is untested or unknown */
  GArray *work;                /* collects QuoWork; NULL if the caller needs only findings */
  GArray *stopped_work;        /* collects the QuoWork of stopped nodes; or NULL */
  GArray *vacancies;           /* collects QuoLeaderlessPeriod; or NULL */
  GPtrArray *survived;         /* const QuoFaultSpan: coordinators' crashes that blocked nobody */
  GArray *requests;            /* QuoRequest */
  QuoMap later_work;    /* by the hash of its identity: a GPtrArray of the QuoWork of @recovery */
  gboolean is_forecast; /* the run is a continued copy, whose expectations are not judged */
  gboolean has_open_work;
  gboolean has_stuck_finding;
  gboolean is_only_reordered; /* all processes delivered the same broadcasts, in different orders */
  GPtrArray *texts;
} QuoSurvey;

/* These texts last as long as the survey. */
const char *quo_survey_keep (QuoSurvey *self, char *text);
const char *quo_survey_text (QuoSurvey *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
const char *quo_survey_time (QuoSurvey *self, QuoTime time);
const char *quo_survey_node (QuoSurvey *self, guint node);
const char *quo_survey_nodes (QuoSurvey *self, GArray *nodes);
const char *quo_survey_value (QuoSurvey *self, gint64 value);

QuoFinding *
quo_survey_add (QuoSurvey *self, const QuoFindingKind *kind, gboolean is_harm, guint32 event);

void quo_survey_init (QuoSurvey *self, QuoRun *run, GArray *findings);
void quo_survey_clear (QuoSurvey *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoSurvey, quo_survey_clear)

G_END_DECLS
