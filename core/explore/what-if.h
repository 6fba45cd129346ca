/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Where one more fault would harm a run. Each variant adds one fault to the scenario, and its answer
 * judges it. A result does not change, does not refer to its run, and has the run's language.
 */

#include "run/run.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_WHAT_IF_CRASH, /* it is permanent, and loses the node's messages in flight */
  QUO_WHAT_IF_DROP,
  QUO_WHAT_IF_ISOLATE, /* it is permanent */
  /* These last long enough for the protocol's timeouts to expire. */
  QUO_WHAT_IF_RESTART,
  QUO_WHAT_IF_PAUSE,
  QUO_WHAT_IF_DELAY,
  QUO_WHAT_IF_REJOIN, /* an isolation that ends */
  /* The further faults go beyond crashes and network faults. They are tried and listed last. */
  QUO_WHAT_IF_LOSE_DISK, /* the node restarts as late as after QUO_WHAT_IF_RESTART */
  QUO_WHAT_IF_SKEW,      /* the node's clock jumps, and stays wrong */
  QUO_N_WHAT_IF_FAULTS
} QuoWhatIfFault;

typedef enum
{
  QUO_WHAT_IF_UNHARMED,
  QUO_WHAT_IF_UNDECIDED,
  QUO_WHAT_IF_STUCK,
  QUO_WHAT_IF_WRONG,
} QuoWhatIfOutcome;

typedef enum
{
  QUO_WHAT_IF_ACCEPTED,
  QUO_WHAT_IF_IMPORTED,
  QUO_WHAT_IF_PROGRAM,
  QUO_WHAT_IF_EXERCISE,
  QUO_WHAT_IF_TOO_COSTLY,
} QuoWhatIfRefusal;

typedef struct
{
  QuoWhatIfFault fault;
  guint node;       /* that fails, or the sender */
  guint32 send;     /* of the lost or delayed message, or QUO_NO_EVENT */
  QuoTime from, to; /* it stands for the faults that begin after @from, up to @to */
  QuoTime time;     /* of its own fault */
  QuoTime jump;     /* of a clock; negative if it is set back */
  QuoJson *action;  /* for the script */
  QuoTime until;    /* the duration with which it was judged */

  /* These are set if it does harm, or deposes a leader. */
  char *condition; /* "If A paused at 90 ms for 1.5 s" */
  char *detail;    /* "Its 2 messages in flight would be lost."; or NULL */
} QuoWhatIfVariant;

typedef struct
{
  QuoWhatIfOutcome outcome;
  const char *finding; /* the id of a QuoFindingKind; NULL if only the test of recovery fails */
  const char *title;   /* "Lost write"; NULL unless it is stuck or wrong */
} QuoWhatIfHarm;

/* One message, or consecutive tried intervals of one node with the same fault and harm. */
typedef struct
{
  QuoWhatIfHarm harm;
  GPtrArray *variants;          /* QuoWhatIfVariant: those that were tried, in order of time */
  const QuoWhatIfVariant *lead; /* the one in the middle */
  QuoTime from, to;
  guint n_intervals; /* including those that were not tried */
  guint row;         /* counts from 1; 0 if the run only waits for a node that it still needs */

  char *sentence;     /* the condition of @lead, the outcome and the title */
  char *extent;       /* "Also when it begins between 80 ms and 95 ms."; NULL for a message */
  char *headline;     /* of the answer with @lead; NULL until the result is finished */
  const char *caveat; /* a sentence that says that it has a further fault, or NULL */
} QuoWhatIfMark;

/* The marks with one harm, either of all messages or of the nodes at which the same kind of fault is
 * the simplest that does it. Each kind of further fault has rows of its own. */
typedef struct
{
  const QuoWhatIfMark
    *marks; /* in the result's array, by node; the first of a node is its simplest */
  guint n_marks;
  char *other_nodes; /* a sentence that names the nodes after the first, or NULL */
  char *others;      /* a sentence that counts the faults of each node's other marks, or NULL */
} QuoWhatIfRow;

typedef struct QuoWhatIf QuoWhatIf;

/* The functions are called on the calling thread, and may be NULL. */
typedef struct
{
  QuoTime from, to; /* the range of the faults; a @to of 0 stands for the end of the run */
  guint n_threads;  /* 0: one for each core */
  const volatile gint *is_cancelled; /* or NULL */
  void (*progress) (double fraction, gpointer user_data);
  void (*round_done) (QuoWhatIf *unfinished, gpointer user_data);
  gpointer user_data;
} QuoWhatIfRequest;

struct QuoWhatIf
{
  QuoWhatIfRefusal refusal;
  QuoTime from, to;     /* the range, limited to the run */
  gboolean has_range;   /* it was requested, or the run has no end */
  gboolean is_finished; /* no round follows */
  gboolean is_harmful;  /* without a further fault; only other kinds of harm are marked */
  GArray *marks;        /* QuoWhatIfMark, row by row, and then those without a row */
  GArray *rows;         /* QuoWhatIfRow: wrong before stuck, and then the same for further faults */
  GArray *needed;       /* guint: the nodes whose tried crashes all get stuck for one reason */
  GArray *disruptive;   /* guint: the nodes that can depose a leader when they rejoin */
  const QuoWhatIfVariant *disruption; /* does so with the first of them, without harm; or NULL */
  guint n_tried[QUO_N_WHAT_IF_FAULTS], n_possible[QUO_N_WHAT_IF_FAULTS];
  guint n_undecided[QUO_N_WHAT_IF_FAULTS];

  char *heading;          /* a question that names the range */
  GPtrArray *conclusions; /* sentences that follow the rows, or the reason for the refusal */
  char *coverage;         /* "Tried 832 of 3,024 faults…"; NULL if all were tried */
  GPtrArray *footnotes;   /* sentences that say what was tried */

  GPtrArray *trials; /* private: they own the variants and the titles */
};

extern const char *const quo_what_if_fault_ids[];

gboolean quo_what_if_suits (QuoRun *run);
QuoWhatIf *quo_what_if_new (QuoRun *run, const QuoWhatIfRequest *request);
QuoWhatIf *quo_what_if_ref (QuoWhatIf *self);
void quo_what_if_unref (QuoWhatIf *self);
QuoScenario *quo_what_if_apply (const QuoWhatIfVariant *variant, QuoScenario *scenario);

static inline gboolean
quo_what_if_is_about_message (QuoWhatIfFault fault)
{
  return fault == QUO_WHAT_IF_DROP || fault == QUO_WHAT_IF_DELAY;
}

static inline gboolean
quo_what_if_is_further (QuoWhatIfFault fault)
{
  return fault == QUO_WHAT_IF_LOSE_DISK || fault == QUO_WHAT_IF_SKEW;
}

/* Whether @mark is the first of its node in @row. The marks of messages count as those of one node. */
static inline gboolean
quo_what_if_row_begins_node (const QuoWhatIfRow *row, const QuoWhatIfMark *mark)
{
  return mark == row->marks
         || (!quo_what_if_is_about_message (mark->lead->fault)
             && mark->lead->node != mark[-1].lead->node);
}

/* Returns the sum of @counts, which has one for each fault, over the further ones or the others. */
static inline guint
quo_what_if_add_up (const guint *counts, gboolean are_further)
{
  guint sum = 0;

  for (QuoWhatIfFault fault = 0; fault < QUO_N_WHAT_IF_FAULTS; fault++)
    if (quo_what_if_is_further (fault) == are_further)
      sum += counts[fault];
  return sum;
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoWhatIf, quo_what_if_unref)

G_END_DECLS
