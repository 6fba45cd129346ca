/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a protocol says in a picture: brief reasons for its decisions, and the names of its phases.
 * Nothing here affects a run. */

#include "contract/algorithm.h"
#include "protocol/elections.h"

G_BEGIN_DECLS

typedef struct _QuoTrace QuoTrace;

typedef enum
{
  QUO_BRIEF_BUG,      /* an injected bug takes effect; no table has this kind */
  QUO_BRIEF_OBSTACLE, /* a timeout, a refusal, a conflict or a weak guarantee */
  QUO_BRIEF_RECOVERY,
  QUO_BRIEF_QUORUM, /* the step completes a quorum */
  QUO_BRIEF_RULE,   /* another rule that commits or applies */
  QUO_BRIEF_DETAIL, /* only for the deciding step of harm, and for the steps of a lesson */
} QuoBriefKind;

/* The result that a step must give to a client's read. */
typedef enum
{
  QUO_BRIEF_ANY_RESULT,
  QUO_BRIEF_STALE_READ, /* it misses a write that had been acknowledged when it began */
  QUO_BRIEF_FRESH_READ, /* it returns the latest such write */
} QuoBriefResult;

/* The short form of a decision's sentence. It must be true whenever its conditions hold, and must
 * explain what the step does. */
typedef struct
{
  QuoBriefKind kind;
  guint rule;
  const char *says;  /* a template of about ten words (contract/algorithm.h); NULL ends a table */
  gboolean after_no; /* the rule's test must answer no instead of yes */
  guint with;        /* a rule that the handler must also apply, or 0 */
  guint without;     /* one that it must not apply, or 0 */
  gboolean is_about_value; /* a figure uses it only for a drawn value or result */
  gboolean is_aside;       /* it explains a side effect, and never the result of an operation */
  /* Instead of @rule, for a step without a listing: the id of a note. The placeholders are then
   * {node} and the fields of that note. */
  const char *note;
  /* With @note: the id of a bug that must be injected. Such an entry precedes the ordinary one,
   * which the bug can make false. */
  const char *bug;
  /* With @note: the id of the message that must lead to it. Its sender is {from}. */
  const char *received;
  /* Or the ids of a timer and of the role in which it expires, if they alone decide the step. The
   * only placeholder is then {node}. */
  const char *timer;
  const char *role;
  /* Or the id of a message that the step sends. The placeholders are {node} and its fields. */
  const char *message;
  /* It also says what the node does, so a caption does not add the step's conclusion. */
  gboolean has_conclusion;
  /* A condition on the trace, or NULL. @value is the rule's “{value}”, or that of the note. For
   * a note or a message, @step is that event. */
  gboolean (*holds) (QuoTrace *trace, guint32 step, gint64 key, const char *value);
  /* With @rule: the result that it explains, and a feature with which it does not; or NULL. */
  QuoBriefResult read;
  QuoFeatureTest unless;
} QuoBriefSpec;

#define QUO_PHASE_MESSAGES_MAX 4

/* A round is a transaction, a ballot or a saga. The first field of each message identifies it. */
typedef struct
{
  const char *title;                                /* NULL ends a table */
  const char *title_with_round;                     /* includes "{round}" */
  const char *messages[QUO_PHASE_MESSAGES_MAX + 1]; /* the first of these begins the phase */
  gboolean is_decision; /* it also begins when the node that began the round commits or aborts */
} QuoPhaseSpec;

/* An injected bug that can take a transition without its trigger. The members are ids. */
typedef struct
{
  const char *bug; /* NULL ends a table */
  const char *trigger;
  const char *from; /* the role that the transition leaves; NULL for any */
} QuoBypassSpec;

typedef struct _QuoCommentary
{
  const QuoBriefSpec *briefs;       /* within a step, the first that applies is used */
  const QuoPhaseSpec *phases;       /* in the order in which a round passes them; or NULL */
  const QuoBypassSpec *bypasses;    /* or NULL */
  const QuoElectionSpec *elections; /* or NULL */
  /* The ids of the invariants whose violation is wrong data or a wrong decision, rather than a step
   * towards one. Such harm leads an answer. It ends with NULL, and may be NULL. */
  const char *const *data_invariants;
  /* The id of the disk write after which a node that has joined begins to serve, or NULL. */
  const char *join_write;
  /* Notes and messages that mark progress, or NULL. The narrator tells them beside the step's own
   * sentence, and never as a reason. Their kind is not used. */
  const QuoBriefSpec *milestones;
} QuoCommentary;

const QuoCommentary *quo_commentary_of (const QuoDeclaration *declaration);
const QuoBriefSpec *quo_algorithm_briefs (const QuoAlgorithm *algorithm,
                                          const QuoDeclaration *declaration);

G_END_DECLS
