/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The problems of a run: broken invariants, failed expectations and violated models.
 * Diagrams call them out beside their events, and mark the wrong answers. */

#include "run/run.h"
#include "run/verdicts.h"

G_BEGIN_DECLS

typedef struct
{
  guint32   event;  /* where to look */
  guint32   invoke; /* the client's operation that got a wrong answer, or QUO_NO_EVENT */
  guint32   reply;  /* the message with that answer, or QUO_NO_EVENT */
  char     *title;  /* "read-latest violated" */
  char     *text;   /* the reason, as a sentence */
  char     *mark;   /* stands beside the answer: "old by 20 ms" */
  gboolean  is_warning; /* it is not itself the subject of a finding */
  gboolean  is_stale;   /* the warning is about the age of a read */
  gboolean  is_cause;   /* it is the cause of another problem, and not wrong itself */
  GArray   *related;    /* guint32: the other operations of the violation, and its causes */
  gboolean  is_violation; /* a model or an invariant of the run's answer forbids it */
} QuoProblem;

typedef struct _QuoProblems QuoProblems;

QuoProblems      *quo_problems_new           (QuoRun            *run);
QuoProblems      *quo_problems_new_for_model (QuoRun            *run,
                                              QuoVerdicts       *verdicts,
                                              int                model);
QuoProblems      *quo_problems_ref           (QuoProblems       *self);
void              quo_problems_unref         (QuoProblems       *self);
void              quo_problems_add           (QuoProblems       *self,
                                              guint32            event,
                                              const char        *title,
                                              const char        *text);
guint             quo_problems_count         (const QuoProblems *self);
const QuoProblem *quo_problems_nth           (const QuoProblems *self,
                                              guint              nth);
const QuoProblem *quo_problems_answer        (const QuoProblems *self,
                                              guint32            event);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoProblems, quo_problems_unref)

G_END_DECLS
