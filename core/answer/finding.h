/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A finding is one claim about a run: the result of a check, or something that the protocol did.
 * Its texts are only for display. Ranking, stories and scripts use the other members.
 */

#include "run/run.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_STANDING_HOLDS,
  QUO_STANDING_VIOLATED, /* a model, an invariant or an expectation */
  QUO_STANDING_UNDECIDED,
  QUO_STANDING_UNEXERCISED, /* the run did not test it; that of a protocol becomes a caveat */
  QUO_STANDING_HARM,        /* observed damage, such as a blocked commit */
  QUO_STANDING_OUTCOME,     /* what happened, without damage */
} QuoStanding;

/* Orders the findings of one standing. Those of one class stay in the order of their addition. */
typedef enum
{
  QUO_CLASS_WORKLOAD,
  QUO_CLASS_MODEL,
  QUO_CLASS_INVARIANT,
  QUO_CLASS_EXPECTATION,
  /* The classes of a protocol's own findings. */
  QUO_CLASS_SAFETY,   /* a lost write, two leaders */
  QUO_CLASS_LIVENESS, /* in doubt, no leader, no convergence */
  QUO_CLASS_PURPOSE,  /* what the protocol is for: committed, elected, converged */
  QUO_CLASS_DETAIL,   /* siblings, messages held back */
} QuoFindingClass;

/*
 * A finder defines its kinds as constants, which are compared by address.
 *
 * Harm is expected if an expectation is met that
 * - expects a violation of one of @models, or of an invariant in @subjects;
 * - requires a metric in @subjects to be above zero;
 * - counts the note that is the finding's event;
 * - states the failure or the value of an operation among its events; or
 * - states the role of one of its nodes, or its value of the key, while the harm lasts.
 * A finder may also set is_expected itself.
 */
typedef struct
{
  const char *id; /* in JSON, so it never changes: "in-doubt" */
  QuoFindingClass rank;
  guint32 models;              /* a QUO_MODEL_BIT() for each */
  const char *const *subjects; /* (nullable): ends with NULL */
  /* It says what became of a transaction, a write or an update. Every headline that is not about
   * other harm includes the first such outcome. */
  gboolean is_fate;
  gboolean is_tally;   /* it counts the work of the whole run, such as its transactions */
  gboolean is_command; /* it says what an operator has done */
  gboolean is_aside;   /* it is never the outcome of a run */
  /* It is no harm, but is worth a cause and a remedy. */
  gboolean is_disturbance;
} QuoFindingKind;

extern const QuoFindingKind quo_kind_workload;    /* the checker of a Jepsen workload */
extern const QuoFindingKind quo_kind_model;       /* a consistency model */
extern const QuoFindingKind quo_kind_invariant;   /* one that applies with the run's options */
extern const QuoFindingKind quo_kind_expectation; /* any other; or a violation that did not occur */
extern const QuoFindingKind quo_kind_run;         /* it was cut short, or the sum of its checks */

/* A stored or written value that a finding is about. */
typedef struct
{
  guint node; /* the participant that holds or wrote it, or G_MAXUINT */
  char *text; /* as in the trace, untranslated; "" for none */
  gboolean has_timestamp;
  gint64 timestamp; /* that decided its fate */
} QuoFindingValue;

typedef struct
{
  const QuoFindingKind *kind;
  QuoStanding standing;
  gboolean is_expected; /* an expectation that is met asks for it */
  guint32 event;        /* the decisive one, or QUO_NO_EVENT */
  GArray *evidence;     /* guint32: other events that a picture of the finding must show */
  GArray *nodes;        /* guint: the participants that it is about */
  char *key;            /* or NULL */
  GArray *values;       /* QuoFindingValue */
  QuoTime time;         /* when it happened or began, or QUO_TIME_NEVER */
  QuoTime until;        /* when it ended; QUO_TIME_NEVER if it lasts, or is an instant */
  QuoTime duration;     /* a total, such as the time without a leader; or -1 */
  guint informant;      /* the node that has ended a doubt by telling the decision, or G_MAXUINT */
  gint64 count;         /* of writes, transactions, messages or nodes; or -1 */

  gboolean is_lower_bound;       /* some of @nodes waited for longer than @duration */
  gboolean outlasts_coordinator; /* the running participants have decided after its crash */
  gboolean names_stuck_nodes;    /* the sentence ends with the nodes that never catch up */

  /* Set only if the trace links the cause to the finding's messages, nodes, state or timestamps. */
  guint32 cause_event;       /* a fault or a delayed message, or QUO_NO_EVENT */
  const char *cause_setting; /* static: a path such as "options.fail-over-timeout"; or NULL */

  gboolean has_tested_cause; /* @cause is only the brief of a QuoAnswerCause */

  /* Translated, and without a final period. */
  char *title;    /* a few words: "Commit blocked" */
  char *sentence; /* stands alone: "P2 has been in doubt since 1.02 s"; may be "" for a check */
  char *cause;    /* a sentence, or NULL */
  char *course;   /* a sentence on how the protocol came to an outcome, or NULL */

  /* Of checks. */
  gboolean is_required;      /* the run does not pass if it is undecided or unexpectedly violated */
  const char *subject;       /* the id of the model, invariant or checker; or NULL */
  int expectation;           /* an index for quo_run_outcome(), or -1 */
  const QuoVerdict *verdict; /* of a model, or NULL */
} QuoFinding;

extern const char *const quo_standing_ids[];

GArray *quo_findings_new (void);
QuoFinding *quo_findings_add (GArray *findings,
                              QuoRun *run,
                              const QuoFindingKind *kind,
                              QuoStanding standing,
                              guint32 event);
void quo_findings_add_copy (GArray *findings, const QuoFinding *finding);

void quo_finding_describe (QuoFinding *self, const char *title, const char *format, ...)
  G_GNUC_PRINTF (3, 4);
void quo_finding_add_evidence (QuoFinding *self, guint32 event);
void quo_finding_add_node (QuoFinding *self, guint node);
QuoFindingValue *quo_finding_add_value (QuoFinding *self, guint node, const char *text);
gboolean quo_finding_has_nodes (const QuoFinding *self, const GArray *nodes);
char *quo_finding_list_nodes (const QuoFinding *self, QuoRun *run);

gboolean quo_finding_is_check (const QuoFinding *self);
gboolean quo_finding_is_about_data (const QuoFinding *self);
gboolean quo_finding_is_bad (const QuoFinding *self);
const char *quo_finding_statement (const QuoFinding *self);

G_END_DECLS
