/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A run has a history, and optionally a trace and a scenario. A simulation has all three,
 * another tool's trace has no scenario, and a recorded history has only the history.
 * Callers ask for the part that they need, and get NULL if the run lacks it.
 *
 * A finished run does not change, and any number of threads may read it. It computes its
 * history, monitor, metrics, keyframes and verdicts on first use, each once. Only a run that can
 * still be extended has to be held while another thread reads it: see quo_run_hold().
 */

#include "check/check.h"
#include "evidence/evidence.h"
#include "monitor/monitor.h"
#include "scenario/scenario.h"
#include "sim/results/results.h"
#include "trace/replay.h"

G_BEGIN_DECLS

typedef struct _QuoRun QuoRun;

/* One expectation, judged. */
typedef struct
{
  gboolean   is_met;   /* also TRUE if it is skipped */
  gboolean   is_skipped;   /* a fact about another seed or the unedited run: not judged */
  gboolean   is_undecided; /* not met, because the run cannot decide it */
  gboolean   is_cut_short; /* undecided because of a limit, which is not a failure */
  double     amount;   /* the value of a count or metric, otherwise NaN */
  QuoVerdictKind verdict; /* of an invariant or model */
  char      *text;     /* what was expected: "election-safety holds" */
  char      *caption;  /* what happened: "election-safety is violated" */
  char      *finding;  /* "leader A and C in term 2 at 1.58 s", or "" */
  guint32    event;    /* where to look, or QUO_NO_EVENT */
  char          *blame;   /* why a program broke a model, or NULL */
  QuoVerdict    *check;   /* of a model, with coverage, bound and assumptions; or NULL */
} QuoOutcome;

/* n of about n_total simulated nanoseconds are done; n_total 0: unknown. */
typedef void (*QuoProgressFunc) (QuoTime  done,
                                 QuoTime  total,
                                 gpointer user_data);

QuoRun           *quo_run_new          (QuoScenario         *scenario,
                                        QuoTime              until,
                                        const volatile gint *is_cancelled,
                                        QuoProgressFunc      progress,
                                        gpointer             user_data);
QuoRun           *quo_run_new_from_history (QuoHistory      *history,
                                        const char          *title);
QuoRun           *quo_run_new_from_evidence (QuoEvidence    *evidence);
QuoTime           quo_run_planned_end  (QuoScenario         *scenario);
QuoRun           *quo_run_ref          (QuoRun              *self);
void              quo_run_unref        (QuoRun              *self);
gboolean          quo_run_extend       (QuoRun              *self,
                                        QuoTime              until,
                                        guint64              n_events_max);
QuoRun           *quo_run_hold         (QuoRun              *self);
void              quo_run_release      (QuoRun              *self);
gboolean          quo_run_is_held      (QuoRun              *self);
const char       *quo_run_title        (QuoRun              *self);
const char       *quo_run_question     (QuoRun              *self);
void              quo_run_take_question (QuoRun             *self,
                                         char               *question);
const char       *quo_run_summary      (QuoRun              *self);
guint32           quo_run_n_events     (QuoRun              *self);
const QuoEvidenceInfo *quo_run_evidence (QuoRun             *self);
QuoScenario      *quo_run_scenario     (QuoRun              *self);
QuoTrace         *quo_run_trace        (QuoRun              *self);
QuoReplay        *quo_run_new_replay   (QuoRun              *self);
void              quo_run_prepare_replay (QuoRun            *self,
                                        const volatile gint *is_cancelled);
QuoSim           *quo_run_sim          (QuoRun              *self);
QuoSimStatus      quo_run_status       (QuoRun              *self);
const char       *quo_run_status_text  (QuoRun              *self);
gboolean          quo_run_is_cut_short (QuoRun              *self);
char             *quo_run_limit_text   (QuoRun              *self);
char             *quo_run_progress_text (QuoRun             *self);
char             *quo_run_program_warning (QuoRun           *self);
QuoTime           quo_run_end          (QuoRun              *self);
guint             quo_run_n_outcomes   (QuoRun              *self);
const QuoOutcome *quo_run_outcome      (QuoRun              *self,
                                        guint                nth);
/* What the scenario's task asks for: judged, but not expected. */
guint             quo_run_n_goals      (QuoRun              *self);
const QuoOutcome *quo_run_goal         (QuoRun              *self,
                                        guint                nth);
guint             quo_run_n_used_faults (QuoRun             *self);
gboolean          quo_run_is_solved    (QuoRun              *self);
/* Whether clicking the event answers the question of a step of the story. */
gboolean          quo_run_is_answer    (QuoRun              *self,
                                        guint                step,
                                        guint32              event);
char             *quo_run_finding      (QuoRun              *self,
                                        guint32             *ret_event);

/* A figure by its id, declared or general ("sent", "read-latency"): FALSE when
 * there is none of that name. */
gboolean          quo_run_measure      (QuoRun              *self,
                                        const char          *id,
                                        QuoSamples         **ret_samples,
                                        const char         **ret_unit);
char            **quo_run_measure_ids  (QuoRun              *self);
const QuoMeasureSpec *quo_run_general_measures (void);
char             *quo_amount_text      (double               value,
                                        const char          *unit);

/* How far replicas are behind; NULL when the protocol keeps none. */
QuoMonitor       *quo_run_monitor      (QuoRun              *self);
QuoTime           quo_run_lag_threshold (QuoRun             *self);

/* What the clients saw, and whether it kept a consistency model. */
int               quo_run_model        (QuoRun              *self);
QuoHistory       *quo_run_history      (QuoRun              *self);
QuoHistory       *quo_sim_history      (QuoSim              *sim);
QuoVerdict       *quo_run_check        (QuoRun              *self,
                                        QuoModel             model,
                                        const char          *key,
                                        int                  client,
                                        const QuoCheckOptions *options);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRun, quo_run_unref)

G_END_DECLS
