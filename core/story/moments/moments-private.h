/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/label-list.h"
#include "run/algorithm/brief.h"
#include "story/figure/story.h"
#include "story/moments/moments.h"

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
  QuoRunMoment moment; /* its text and its gist are only those of the statement */
  char *reason;        /* or NULL */
  QuoGist reason_gist;
  guint32 reason_step;   /* the step that @reason explains, or QUO_NO_EVENT */
  gconstpointer rule;    /* of @reason, if that only explains a usual result; or NULL */
  char *cause;           /* of a wrong result, or NULL */
  QuoLabelList likewise; /* the other nodes that do the same */
} QuoMomentDraft;

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoTraceIndex *index;
  const QuoAnswer *answer;
  QuoBriefReader *briefs; /* NULL if decisions are not read */
  GPtrArray *drafts;      /* of QuoMomentDraft */
  GArray *untold;         /* see QuoNarrative */
  GArray *dropped;        /* of guint32: the events of the consequences that exceed their limit */
} QuoNarrator;

/* drafts.c */
void quo_moment_draft_free (gpointer draft);
char *quo_list_names (const QuoLabelList *names);
QuoRunMoment *quo_moment_draft_finish (const QuoMomentDraft *self);
void quo_moment_draft_cover (QuoMomentDraft *self, guint32 event);
void quo_moment_draft_reword (QuoMomentDraft *self, char *text, QuoGist gist);
void quo_moment_draft_move (QuoMomentDraft *self, QuoTrace *trace, guint32 event);
QuoMomentDraft *quo_narrator_add (QuoNarrator *self,
                                  guint32 event,
                                  QuoMomentPriority priority,
                                  char *text,
                                  QuoGist gist);
QuoMomentDraft *quo_narrator_add_event (QuoNarrator *self, guint32 event, guint32 stated);
QuoMomentDraft *quo_narrator_add_brief (QuoNarrator *self, guint32 event, const QuoBrief *brief);
QuoMomentDraft *quo_narrator_add_step (QuoNarrator *self, guint32 event);
QuoMomentDraft *
quo_narrator_add_claim (QuoNarrator *self, const QuoClaim *claim, gboolean explains);
QuoMomentDraft *quo_narrator_find (const QuoNarrator *self, guint32 event);
QuoMomentDraft *quo_narrator_find_step (const QuoNarrator *self, guint32 event);
QuoTime quo_narrator_join_span (const QuoNarrator *self);
gboolean quo_narrator_join_last (QuoNarrator *self, QuoTime span);

/* turns.c */
void quo_narrator_add_turns (QuoNarrator *self, QuoTime from, QuoTime to);
void quo_narrator_add_script (QuoNarrator *self, QuoTime from, QuoTime to);
QuoMomentDraft *quo_narrator_tell_fault (QuoNarrator *self, const QuoFaultSpan *fault);

/* consequences.c */
void quo_narrator_add_consequences (QuoNarrator *narrator);

/* endings.c */
void quo_narrator_add_endings (QuoNarrator *self);

/* rounds.c */
void quo_narrator_add_rounds (QuoNarrator *self);
void quo_narrator_add_idle_rounds (QuoNarrator *self);

/* moments.c */
QuoGist quo_finding_gist (const QuoFinding *finding, QuoRun *run);

G_END_DECLS
