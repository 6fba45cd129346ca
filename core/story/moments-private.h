/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/algorithm/brief.h"
#include "run/algorithm/stepper.h"
#include "sim/label-list.h"
#include "story/moments.h"
#include "story/story.h"

G_BEGIN_DECLS

/* The order of consequences. */
enum
{
  QUO_RANK_DECISION,
  QUO_RANK_EXCEPTION,
  QUO_RANK_PROGRESS,
};

/* A moment whose text is not final. */
typedef struct
{
  QuoRunMoment moment;   /* its text is only the statement */
  char *reason;          /* or NULL */
  guint32 reason_step;   /* the step that @reason explains, or QUO_NO_EVENT */
  gconstpointer rule;    /* of @reason, if that only explains a usual result; or NULL */
  char *cause;           /* of a wrong result, or NULL */
  QuoLabelList likewise; /* the other nodes that do the same */
  char *replaced;        /* the node that they stand in for, if a reader needs its name; or NULL */
} QuoMomentDraft;

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoTraceIndex *index;
  const QuoAnswer *answer;
  QuoBriefReader *briefs; /* both are NULL if decisions are not read */
  QuoStepper *stepper;
  GPtrArray *drafts; /* of QuoMomentDraft */
  guint n_turn_steps;
} QuoNarrator;

/* moment-drafts.c */
void quo_moment_draft_free (gpointer draft);
char *quo_list_names (const QuoLabelList *names);
char *quo_moment_draft_text (const QuoMomentDraft *self);
void quo_moment_draft_cover (QuoMomentDraft *self, guint32 event);
QuoMomentDraft *
quo_narrator_add (QuoNarrator *self, guint32 event, QuoMomentPriority priority, char *text);
QuoMomentDraft *
quo_narrator_add_claim (QuoNarrator *self, const QuoClaim *claim, gboolean explains);
QuoMomentDraft *quo_narrator_find (const QuoNarrator *self, guint32 event);
QuoMomentDraft *quo_narrator_find_step (const QuoNarrator *self, guint32 event);
gboolean quo_narrator_join_last (QuoNarrator *self, QuoTime span);
char *quo_narrator_word_step (QuoNarrator *self, guint32 event);

/* moment-turns.c */
void quo_narrator_add_turns (QuoNarrator *self, QuoTime from, QuoTime to);
void quo_narrator_add_script (QuoNarrator *self);
QuoMomentDraft *quo_narrator_tell_fault (QuoNarrator *self, const QuoFaultSpan *fault);

/* moment-consequences.c */
void quo_narrator_add_consequences (QuoNarrator *narrator);

/* moment-rounds.c */
void quo_narrator_add_rounds (QuoNarrator *self);

/* turns.c */
GArray *quo_run_list_leader_claims (QuoRun *run);

G_END_DECLS
