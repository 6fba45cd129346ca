/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/derived.h"
#include "run/language.h"
#include "scenario/scenario-private.h"
#include "run/verdicts.h"

G_BEGIN_DECLS

/* Something that a run computes on first use. */
typedef struct
{
  gpointer  value; /* atomic; NULL until it is computed */
  GRecMutex lock;  /* held while it is computed */
} QuoOnce;

/* Bounds the checks of a run's expectations. Zeros leave the defaults. */
typedef struct
{
  QuoSharedSteps      *steps;
  const volatile gint *is_cancelled;
} QuoJudgeLimits;

struct _QuoRun
{
  gatomicrefcount     ref_count;
  gint                n_holds;  /* atomic; see quo_run_hold() */
  QuoScenario        *scenario; /* or NULL */
  QuoSim             *sim;      /* holds the trace; or NULL */
  QuoReplay          *replay;   /* only while expectations are evaluated */
  gboolean            is_evaluating;
  gboolean            has_old_outcomes; /* it has grown since they were judged */
  QuoJudgeLimits      judge_limits;
  QuoSimStatus        status;
  QuoTime             horizon;  /* how far it was asked to go */
  GArray             *outcomes; /* QuoOutcome */
  GArray             *conditions; /* QuoOutcome, of a lesson's outcomes; or NULL */
  guint64             provisional; /* bit mask of the declared metrics sampled at the end */
  QuoOverrides        overrides; /* its text is interned */
  QuoEvidence        *evidence; /* what the trace was read from, or NULL */
  char               *title;    /* of a run without a scenario */
  char               *question; /* of a typed history, or NULL */
  gboolean            is_english; /* see language.h */
  QuoTime             history_end; /* of a run without a trace */

  QuoOnce             history;   /* QuoHistory */
  QuoOnce             monitor;   /* QuoMonitor */
  QuoOnce             keyframes; /* QuoReplay, which readers copy and never move */
  QuoOnce             preview;   /* QuoVerdicts, found with a small budget */
  QuoOnce             verdicts;  /* QuoVerdicts */
  QuoOnce             steps;     /* of the narration, with their times */
  QuoOnce             controls;  /* QuoControls; its lock also guards @narrated */
  GHashTable         *narrated;  /* the runs of steps with “set”, by scenario; or NULL */
  QuoOnce             single[QUO_N_MODELS]; /* QuoVerdicts, of one model each */
  QuoOnce             derived[QUO_N_DERIVED];
  const QuoDerivedClass *classes[QUO_N_DERIVED];
  QuoOnce             figures[QUO_N_GENERAL]; /* QuoSamples */
};

/* run.c */
QuoRun    *quo_run_new_unjudged   (QuoScenario          *scenario,
                                   QuoTime               until,
                                   const volatile gint  *is_cancelled,
                                   QuoProgressFunc       progress,
                                   gpointer              user_data);

/* once.c */
gpointer   quo_once_get           (QuoOnce              *self);
gboolean   quo_once_enter         (QuoOnce              *self);
void       quo_once_leave         (QuoOnce              *self,
                                   gpointer              value);
void       quo_run_for_each_lock  (QuoRun               *self,
                                   void                (*func) (GRecMutex *));
QuoRun    *quo_run_alloc          (void);

/* derived.c */
void       quo_run_forget_verdicts (QuoRun              *self);
void       quo_run_follow_trace   (QuoRun               *self);
void       quo_run_clear_derived  (QuoRun               *self);
void       quo_run_follow_derived (QuoRun               *self,
                                   gboolean              has_new_problems);

/* history.c */
void       quo_run_apply_overrides (QuoRun              *self,
                                    QuoHistory          *history);

/* finality.c */
void       quo_run_finish         (QuoRun               *self);
gboolean   quo_run_is_final       (const QuoRun         *self,
                                   const QuoExpectation *expectation,
                                   const QuoOutcome     *outcome);

/* outcomes.c */
void       quo_run_judge          (QuoRun               *self);

/* expect-result.c */
gboolean   quo_run_result_is      (QuoRun               *self,
                                   guint32               call,
                                   const char           *result,
                                   const char           *expected);

/* expect.c */
void       quo_run_evaluate       (QuoRun               *self,
                                   const QuoExpectation *expectation,
                                   QuoOutcome           *outcome);
gboolean   quo_run_counts         (QuoRun               *self,
                                   const QuoExpectation *expectation,
                                   guint32               event);

void quo_run_convergence_bounds (QuoRun               *self,
                                 QuoHistory           *history,
                                 const QuoExpectation *expectation,
                                 QuoTime              *ret_quiet,
                                 QuoTime              *ret_final_reads);

G_END_DECLS
