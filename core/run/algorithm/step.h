/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * One step of a run as plain data: what a participant received, decided, changed and sent.
 *
 * All text is translated, has no markup, and belongs to the step. Arrays are never NULL. Steps come
 * from run/algorithm/stepper.h, and stay valid without it.
 */

#include "contract/algorithm.h"
#include "run/algorithm/gist.h"
#include "trace/trace.h"

G_BEGIN_DECLS

typedef struct
{
  const char *label; /* "A", "vote" */
  const char *text;  /* "4", "none", "450 ms" */
  QuoOperandKind kind;
  gint64 number; /* an epoch's number picks its colour */
} QuoLineValue;

/* One execution of a line. */
typedef struct
{
  gboolean has_answer, answer;
  gboolean is_deciding;
  const char *relation; /* what is true of the first two values: "<", "=", "is not in"; or NULL */
  guint n_values;
  QuoLineValue values[QUO_OPERANDS_MAX];
} QuoLineResult;

/* An injectable bug. The switch of its rule is on unless @is_injected. */
typedef struct
{
  guint fault;         /* in the declaration */
  const char *id;      /* for the scenario's "fault" */
  const char *name;    /* of the rule that it breaks: "Compare logs"; without a line, @id */
  const char *summary; /* of the bug */
  const char *line;    /* what runs instead, to show beneath the line if @is_injected; or NULL */
  const char *example; /* the name of a bundled scenario in which it does harm, or NULL */
  gboolean is_injected;
  gboolean took_effect; /* at this line, in this step */
  gboolean is_added;    /* it leaves the line itself in force */
} QuoLineBug;

typedef struct
{
  guint rule;
  const char *id; /* of the rule: "log-behind" */
  guint number;   /* from 1; 0 for a sub-test of the numbered line above */
  guint depth;    /* of indentation */
  QuoRuleKind kind;
  const char *text;     /* "if its log is behind mine: refuse" */
  gsize keyword_length; /* the bytes of "if", which is bold */
  gsize consequence;    /* the offset of "refuse", which runs only after a yes; or of the end */
  const char *source;   /* "Raft paper, section 5.4.1", or NULL */
  const char *names;    /* the source's own: "lastLogIndex, lastLogTerm"; or NULL */
  const char *needs;    /* the options under which the line exists, or NULL */
  gboolean is_merged;   /* into the numbered line above; an executed listing has no such line */
  gboolean is_negated;  /* @id names the opposite of @text */

  gboolean is_executed;
  gboolean is_earlier;  /* it was executed only in the step that began the disk write */
  gboolean is_deciding; /* of one numbered line */
  gboolean is_struck;   /* an injected bug removes or replaces it */
  gboolean is_waiting;  /* the step ends before the disk write of this line */
  guint n_executions;
  GArray *results; /* QuoLineResult; of a loop, two iterations including the deciding one */
  GArray *bugs;    /* QuoLineBug */
} QuoListingLine;

typedef struct
{
  const char *id;    /* "request-vote" */
  const char *title; /* "A server receives RequestVote" */
  GArray *lines;     /* QuoListingLine */
  GStringChunk *texts;
} QuoListing;

/* All members are NULL if the protocol reported no decision. */
typedef struct
{
  const char *conclusion; /* "E refuses its vote" */
  const char *reason;     /* "both logs end in term 3, but A has 3 entries and E has 4." */
  const char *text;       /* both, with the colon */
  const QuoRuleSpec *rule;
  QuoGist gist, conclusion_gist;
} QuoStepSentence;

typedef struct
{
  guint field;
  const char *label;          /* "term", "match index of A" */
  const char *before, *after; /* NULL for a row that is added, or removed */
  const char *text;           /* "3 → 4" */
} QuoStepChange;

typedef struct
{
  guint32 event;     /* the send */
  guint peer;        /* the other participant */
  const char *label; /* "vote refused" */
  const char *text;  /* "vote refused (term 4) to A" */
  gboolean is_reply, is_refusal;
  const char *why; /* of a sent message: the sentence of the handler that sent it, or NULL */
} QuoStepMessage;

#define QUO_STEP_ENTRIES_MAX 8
#define QUO_STEP_ITEMS_MAX   256

typedef struct
{
  gint64 index, epoch;
  const char *text; /* "x = 1"; may be empty */
  gboolean is_committed;
} QuoStepEntry;

typedef struct
{
  guint node;
  const char *name;
  gint64 length;   /* the index of the last entry; 0 if the log is empty or wholly compacted */
  gint64 compared; /* the index that the rule compares, which the log may lack */
  guint n_entries;
  QuoStepEntry entries[QUO_STEP_ENTRIES_MAX]; /* around @compared */
} QuoStepLog;

typedef struct
{
  guint32 first, last;    /* its events; a replay at @last + 1 has the state after it */
  guint32 previous, next; /* the first events of the neighbouring steps, or QUO_NO_EVENT */
  guint32 origin;         /* of the step that began the listing: @first, except after a disk wait */
  QuoEventKind kind;      /* of @first */
  guint node;             /* participant; G_MAXUINT for none */
  QuoTime time;

  const char *heading;      /* "E receives RequestVote from A" */
  const char *violation;    /* a sentence on the first invariant that the step violates, or NULL */
  QuoStepSentence sentence; /* its text begins with @violation */
  gboolean has_losses;      /* its text ends with what a restarted node has lost */
  QuoListing *listing;      /* or NULL */
  GArray *further;          /* QuoStepSentence of the other handlers that ran in this step */
  GArray *other_bugs;       /* QuoLineBug: those that no listing of the protocol has */

  guint n_logs;
  QuoStepLog logs[2]; /* the sender's as it was when sent, then the node's before the step */

  QuoStepMessage received;           /* its event is QUO_NO_EVENT unless the step is a delivery */
  GArray *changes;                   /* QuoStepChange */
  GArray *sent;                      /* QuoStepMessage */
  guint n_more_changes, n_more_sent; /* beyond QUO_STEP_ITEMS_MAX */
  GStringChunk *texts;
} QuoAlgorithmStep;

void quo_algorithm_step_free (QuoAlgorithmStep *self);
char *quo_algorithm_step_to_text (const QuoAlgorithmStep *self);

GPtrArray *quo_algorithm_listings (const QuoAlgorithm *self, const QuoDeclaration *declaration);
void quo_listing_free (QuoListing *self);
char *quo_listing_to_text (const QuoListing *self, gboolean has_ids);
char *quo_line_result_to_text (const QuoLineResult *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoAlgorithmStep, quo_algorithm_step_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoListing, quo_listing_free)

G_END_DECLS
