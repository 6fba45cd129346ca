/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Every order in which messages and timers can come, up to a number of steps. */

#include "explore/checklist.h"
#include "explore/totals.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

/* The limits unless a person asks for others. The runs of orders are short. */
#define QUO_ORDERS_RUNS  200000
#define QUO_ORDERS_STEPS 8

typedef struct
{
  QuoScenario *scenario;
  const char  *only;      /* an invariant or a model that alone is to hold; or NULL */
  guint        n_steps;   /* how far each order is followed */
  guint        n_runs;    /* at the most */
  guint        n_threads; /* 0: as many as there are cores */
} QuoOrdersPlan;

typedef struct
{
  QuoScenario *scenario;    /* the shortest order that breaks something; or NULL */
  char        *finding;     /* what went wrong in it */
  char        *warning;     /* why a program's run may not repeat, or NULL */
  guint        n_steps;     /* up to here every order was tried */
  guint64      n_orders;    /* of so many steps, or that ended before */
  guint        n_different; /* of these, when steps of different nodes may change places */
  guint        n_runs;
  gboolean     has_undecided_invariant; /* in at least one order */
  QuoTotals    totals;       /* a run is a prefix of an order */
  QuoChecklist checklist;
} QuoOrdersResult;

typedef void (*QuoOrdersProgressFunc) (guint    n_steps,
                                       guint    n_runs,
                                       gpointer user_data);

gboolean quo_try_orders          (const QuoOrdersPlan    *plan,
                                  const volatile gint    *is_cancelled,
                                  QuoOrdersProgressFunc   progress,
                                  gpointer                user_data,
                                  QuoOrdersResult        *ret_result,
                                  GError                **error);
char    *quo_orders_result_held  (const QuoOrdersResult  *self);
void     quo_orders_result_clear (QuoOrdersResult        *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoOrdersResult, quo_orders_result_clear)

G_END_DECLS
