/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/threads.h"
#include "base/rows.h"
#include "check/check.h"
#include "history/machine.h"

G_BEGIN_DECLS

/* Some seconds' worth. Without threads, nothing can interrupt a check. */
#define QUO_CHECK_STEPS_MAX (quo_threads_are_allowed () ? 20000000U : 200000U)

/* For quo_check_note_stop(): the search has used up its part of the shared steps. */
#define QUO_STOP_SHARED_STEPS (-3)

/* What a search has found of some operations. */
typedef struct
{
  QuoVerdictKind kind;
  QuoReason      reason;
  GArray        *order;  /* HOLDS: guint32, operations, in an order that proves it */
  GArray        *core;   /* VIOLATED: guint32, operations that cannot be ordered;
                          * not always the fewest */
  GArray        *edges;  /* VIOLATED: QuoEdge, of a cycle where there is one */
  const char    *anomaly; /* of transactions: what is wrong without a cycle, or NULL */
  guint32        n_done; /* operations that had returned when it stopped */
  GArray        *covered; /* guint32, if the search examines only some operations; or NULL */
  GPtrArray     *cycles; /* (unowned) (nullable): gets disjoint cycles, each a GArray of QuoEdge */
  gboolean       is_acyclic; /* of transactions: only the order of unread writes is in doubt */
} QuoFinding;

/* Steps that all searches of one verdict have together. */
typedef struct
{
  guint64              n_left;
  const volatile gint *is_cancelled;
} QuoBudget;

void     quo_finding_init    (QuoFinding *self);
void     quo_finding_clear   (QuoFinding *self);
void     quo_finding_violate (QuoFinding *self,
                              QuoReason   reason);
void     quo_finding_blame   (QuoFinding *self,
                              guint32     operation);
gboolean quo_budget_spend    (QuoBudget  *self,
                              guint64     n);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoFinding, quo_finding_clear)

/* index.c: numbers from 0 for values in the order in which they come. */
typedef struct
{
  guint32 *keys;
  guint32 *numbers; /* + 1; 0: free */
  guint32  mask;
  guint32  n;
} QuoIndex;

#define QUO_NO_INDEX G_MAXUINT32

void    quo_index_init      (QuoIndex        *self,
                             guint32          n_expected);
void    quo_index_clear     (QuoIndex        *self);
guint32 quo_index_add       (QuoIndex        *self,
                             guint32          key);
guint32 quo_index_find      (const QuoIndex  *self,
                             guint32          key);
void    quo_group           (const guint32   *group_of,
                             guint32          n,
                             guint32          n_groups,
                             guint32        **ret_starts,
                             guint32        **ret_members);
int     quo_compare_numbers (gconstpointer    a,
                             gconstpointer    b);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoIndex, quo_index_clear)

/* Two pairs of key and value may have the same hash. */
static inline guint32
quo_pair_hash (guint32 key,
               guint32 value)
{
  return key * 0x9E3779B1u ^ value;
}

/* Whether an operation on a register replaces its value. */
static inline gboolean
quo_replaces_value (const QuoOperations *o,
                    guint32              i)
{
  return o->kind[i] == QUO_OPERATION_WRITE || o->kind[i] == QUO_OPERATION_CAS
         || o->kind[i] == QUO_OPERATION_REMOVE;
}

/* linearizable-*.c: these judge the operations of one object. They return FALSE when
 * their method does not apply. */
gboolean    quo_search_zones        (QuoHistory            *history,
                                     const guint32         *operations,
                                     guint32                n,
                                     QuoFinding            *finding);
gboolean    quo_search_growing      (QuoHistory            *history,
                                     const guint32         *operations,
                                     guint32                n,
                                     QuoFinding            *finding);
gboolean    quo_search_queue        (QuoHistory            *history,
                                     const guint32         *operations,
                                     guint32                n,
                                     QuoFinding            *finding);

/* session-objects.c: for histories whose values do not name one writer. */
void        quo_search_session_objects (QuoHistory         *history,
                                        QuoModel            guarantee,
                                        QuoBudget          *budget,
                                        QuoFinding         *finding);

/* Whether a history keeps a model. Each is a QuoSearch. */
typedef void (*QuoSearch) (QuoHistory            *history,
                           const QuoCheckOptions *options,
                           QuoBudget             *budget,
                           QuoFinding            *finding);

void        quo_search_linearizable (QuoHistory            *history,
                                     const QuoCheckOptions *options,
                                     QuoBudget             *budget,
                                     QuoFinding            *finding);

void        quo_search_read_your_writes (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_monotonic_reads  (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_monotonic_writes (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_writes_follow_reads (QuoHistory            *history,
                                            const QuoCheckOptions *options,
                                            QuoBudget             *budget,
                                            QuoFinding            *finding);
void        quo_search_causal           (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_causal_objects   (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_causal_convergence (QuoHistory            *history,
                                           const QuoCheckOptions *options,
                                           QuoBudget             *budget,
                                           QuoFinding            *finding);
void        quo_search_causal_memory    (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_pram_registers   (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_pram             (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_sequential       (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);

void        quo_search_bounded_time     (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_bounded_versions (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);
void        quo_search_eventual         (QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);

gboolean    quo_search_weaker           (const QuoSearch       *weaker,
                                         guint                  n,
                                         QuoHistory            *history,
                                         const QuoCheckOptions *options,
                                         QuoBudget             *budget,
                                         QuoFinding            *finding);

/* check.c */
QuoVerdict *quo_check_undecided     (QuoModel               model,
                                     QuoReason              reason);
QuoBudget   quo_check_budget        (const QuoCheckOptions *options);
void        quo_check_note_stop     (QuoVerdict            *verdict,
                                     int                    stop);

/* missed.c */
gboolean    quo_missed_is_defined   (QuoHistory            *history);
GArray     *quo_missed_changes      (QuoHistory            *history,
                                     guint32                read,
                                     QuoBudget             *budget);
gboolean    quo_is_impossible_read  (QuoHistory            *history,
                                     guint32                read,
                                     QuoBudget             *budget);
gboolean    quo_is_stale_count      (QuoHistory            *history,
                                     guint32                read,
                                     guint                  n_max,
                                     QuoTime                age,
                                     QuoBudget             *budget);
QuoTime     quo_count_age           (QuoHistory            *history,
                                     guint32                read,
                                     QuoBudget             *budget);

/* flatten.c */
QuoHistory *quo_flatten             (QuoHistory            *history,
                                     GArray               **ret_origins);
void        quo_unflatten           (QuoVerdict            *verdict,
                                     GArray                *origins);

/* explain.c, sentence.c */
void        quo_explain             (QuoHistory            *history,
                                     QuoSearch              search,
                                     const QuoCheckOptions *options,
                                     QuoFinding            *finding);
GArray     *quo_explain_without     (QuoHistory            *history,
                                     GArray                *operations,
                                     guint32                operation);
void        quo_explain_in_words    (QuoHistory            *history,
                                     const QuoCheckOptions *options,
                                     guint32                first_failure,
                                     QuoVerdict            *verdict);

G_END_DECLS
