/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "explore/what-if.h"

G_BEGIN_DECLS

/* The reasons for which a variant is stuck. */
#define QUO_STUCK_SERVICE    (1U << 0) /* no probing read succeeds, or no probing write */
#define QUO_STUCK_WRITES     (1U << 1) /* the latter; it only chooses the wording */
#define QUO_STUCK_PROBES     (QUO_STUCK_SERVICE | QUO_STUCK_WRITES)
#define QUO_STUCK_WORK(kind) (1U << (2 + (kind)))

/* A variant, and what its run has shown. It does not change once it has been judged. */
typedef struct
{
  QuoWhatIfVariant variant;
  QuoWhatIfOutcome outcome;
  guint reasons;          /* apart from those of the unchanged run */
  guint64 cost;           /* as for quo_sim_cost() */
  gboolean is_disruptive; /* it does no harm, but its node deposes the leader when it rejoins */

  /* Its findings. A title is NULL if there is no such finding. */
  QuoWhatIfHarm wrong, stuck_work, stuck_service;
} QuoWhatIfTrial;

/* A place for a fault: an interval of a node, or a message. */
typedef struct
{
  QuoTime from, to;
  guint32 send;          /* or QUO_NO_EVENT */
  gboolean is_busy;      /* more happens there than periodic traffic */
  gboolean is_reference; /* it is outside the range, and only tests for a needed node */
  QuoWhatIfTrial *trial; /* NULL until it is chosen */
} QuoWhatIfSite;

/* One fault, at all intervals of one node or at all messages. */
typedef struct
{
  QuoWhatIfFault fault;
  guint node;
  GArray *sites; /* QuoWhatIfSite, in order of time; those of crashes span the node's whole life */
  QuoTime jump;  /* of a clock, as in QuoWhatIfVariant */
  guint shared;  /* of crashes: the reasons for which all that were decided are stuck */
} QuoWhatIfSeries;

/* The run without a further fault. */
typedef struct
{
  QuoRun *run;
  QuoTime fault_length;     /* of a restart, a pause, a delay and the outage after a lost disk */
  QuoTime isolation_length; /* of one that ends */
  QuoTime jump;             /* the size of a clock's jump; 0 if the protocol reads no clock */
  gboolean settles;         /* otherwise the variants, apart from crashes, keep its duration */
  gboolean is_harmful;
  guint reasons;
  GPtrArray *harms; /* identifies each of its bad findings */
  guint64 cost;
} QuoWhatIfBaseline;

typedef struct _QuoWhatIfOrder QuoWhatIfOrder;

/* what-if-faults.c */
QuoTime quo_what_if_find_fault_length (QuoRun *run);
QuoTime quo_what_if_find_isolation_length (QuoRun *run);
GArray *quo_what_if_list_series (const QuoWhatIfBaseline *baseline, QuoTime from, QuoTime to);
QuoWhatIfTrial *quo_what_if_trial_new (const QuoWhatIfSeries *series, const QuoWhatIfSite *site);
void quo_what_if_trial_unref (QuoWhatIfTrial *self);
void quo_what_if_make_action (QuoWhatIfVariant *variant, const QuoWhatIfBaseline *baseline);

/* what-if-order.c */
QuoWhatIfOrder *quo_what_if_order_new (GArray *series, QuoWhatIfFault first, QuoWhatIfFault last);
void quo_what_if_order_free (QuoWhatIfOrder *self);
GPtrArray *quo_what_if_order_next_round (QuoWhatIfOrder *self, guint size);

/* what-if-trial.c */
void
quo_what_if_baseline_init (QuoWhatIfBaseline *self, QuoRun *run, const volatile gint *is_cancelled);
void quo_what_if_baseline_clear (QuoWhatIfBaseline *self);
void quo_what_if_judge (QuoWhatIfTrial *trial,
                        const QuoWhatIfBaseline *baseline,
                        const volatile gint *is_cancelled);
char *quo_what_if_find_headline (const QuoWhatIfVariant *variant,
                                 QuoRun *run,
                                 const volatile gint *is_cancelled);

/* what-if-marks.c */
void quo_what_if_series_review (QuoWhatIfSeries *self);
QuoWhatIfHarm quo_what_if_series_harm (const QuoWhatIfSeries *self, const QuoWhatIfTrial *trial);
gboolean quo_what_if_harm_equal (QuoWhatIfHarm one, QuoWhatIfHarm other);
guint quo_what_if_add_marks (QuoWhatIf *self, const GArray *series);

/* what-if-text.c */
const char *quo_what_if_name_reasons (guint reasons);
void quo_what_if_word_variant (QuoWhatIfVariant *variant,
                               const QuoWhatIfBaseline *baseline,
                               QuoRun *run);
void quo_what_if_word_refusal (QuoWhatIf *self);
void quo_what_if_word_result (QuoWhatIf *self, const QuoWhatIfBaseline *baseline, guint needed_for);

/* Whether the fault ends by itself. */
static inline gboolean
quo_what_if_is_temporary (QuoWhatIfFault fault)
{
  return fault == QUO_WHAT_IF_RESTART || fault == QUO_WHAT_IF_PAUSE || fault == QUO_WHAT_IF_DELAY
         || fault == QUO_WHAT_IF_REJOIN || fault == QUO_WHAT_IF_LOSE_DISK;
}

/* Returns how long @fault lasts if it is temporary. */
static inline QuoTime
quo_what_if_length (const QuoWhatIfBaseline *baseline, QuoWhatIfFault fault)
{
  return fault == QUO_WHAT_IF_REJOIN ? baseline->isolation_length : baseline->fault_length;
}

static inline QuoWhatIfSite *
quo_what_if_site (const QuoWhatIfSeries *series, guint nth)
{
  g_assert (nth < series->sites->len);
  return &g_array_index (series->sites, QuoWhatIfSite, nth);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoWhatIfOrder, quo_what_if_order_free)
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoWhatIfBaseline, quo_what_if_baseline_clear)

G_END_DECLS
