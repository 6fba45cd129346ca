/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A minimal set of faults that preserves a finding, and the decision through which they act. */

#include "answer/finding.h"

G_BEGIN_DECLS

typedef struct
{
  char *path;          /* in the scenario: "script.2" */
  char *repair;        /* the path of an action that only undoes it, or NULL */
  guint32 event;       /* at which it takes effect, or QUO_NO_EVENT */
  gboolean is_chance;  /* with another seed, the finding also occurs without it */
  gboolean is_command; /* an operator has given it, so it is no fault */
  char *text;          /* translated */
} QuoCauseMember;

typedef struct _QuoAnswerCause QuoAnswerCause;

struct _QuoAnswerCause
{
  /* From an earlier answer of the run. NULL for operations or probes that failed without harm. */
  const QuoFinding *finding;
  GArray *members;           /* QuoCauseMember; empty if the finding needs no fault */
  GStrv excluded;            /* the paths of the other faults and their repairs */
  gboolean is_minimal;       /* FALSE if a limit left a removal undecided */
  gboolean is_confirmed;     /* all removals were repeated with the other seeds */
  gboolean has_fault;        /* a member is more than a slow setting */
  gboolean has_moved_client; /* the mechanism says so, and belongs in the brief */
  guint32 decision;          /* the event of the deciding step, or QUO_NO_EVENT */
  char *mechanism;           /* translated, or NULL */
  char *text;                /* translated: the members and the mechanism */
  char *brief;               /* translated: the members, or else the mechanism */
  char *rest;                /* translated: what @text adds to @brief */
  QuoAnswerCause *next;      /* of a less important finding, or NULL */
};

QuoAnswerCause *quo_answer_cause_new (const QuoFinding *finding);
QuoAnswerCause *quo_answer_cause_extend (const QuoAnswerCause *self,
                                         const QuoFinding *finding,
                                         const char *sentence);
void quo_answer_cause_free (QuoAnswerCause *self);

gboolean quo_finding_names_fault (const QuoFinding *self, QuoRun *run);
const QuoAnswerCause *
quo_findings_take_causes (GArray *findings, QuoRun *run, const QuoAnswerCause *causes);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoAnswerCause, quo_answer_cause_free)

G_END_DECLS
