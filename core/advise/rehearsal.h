/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A rehearsal tests a strategy. Data with a database is simulated with the settings of its
 * recipe, if Quorate has a model of them. Data without one runs under a reference protocol
 * that provides its model.
 */

#include "advise/spectrum.h"
#include "advise/strategy.h"

G_BEGIN_DECLS

/* How old a value may be where staleness is bounded. */
#define QUO_REHEARSAL_BOUND (2 * QUO_SECOND)

/* The runs for one requirement and database; data sets that agree on both share them. */
typedef struct
{
  QuoEnd       end;
  QuoAdvice    advice;      /* without a database, only the need is set */
  char        *database;    /* its id, or NULL */
  char        *problem;     /* why it could not be run, or NULL */
  QuoScenario *scenario;    /* to be opened, or NULL */
  gboolean     is_changed;  /* by the caller, in more than its seed */
  guint        n_kept;      /* runs in which the promise held */
  guint        n_broken;
  guint        n_undecided;
  guint        n_failovers; /* runs with a failover, if lost writes are counted */
  guint64      broken_seed; /* the first of them */
  char        *finding;     /* what was wrong there, or NULL */
  double       latency;     /* ns, median of the answers before the faults; or NaN */
  double       served;      /* share of the clients' time during the partition; or NaN */
  int          model;       /* the #QuoModel of @finding, or else the first that was checked;
                             * -1: the protocol's invariants decided */
} QuoRehearsal;

typedef enum
{
  QUO_REHEARSAL_NOT_RUN,
  QUO_REHEARSAL_HELD,
  QUO_REHEARSAL_INCONCLUSIVE,
  QUO_REHEARSAL_VIOLATED
} QuoRehearsalResult;

typedef struct _QuoRehearsals QuoRehearsals;

/* Returns a changed scenario, whose seed is that of the first run. */
typedef QuoScenario *(*QuoRehearsalChangeFunc) (QuoScenario  *scenario,
                                                GError      **error);

QuoRehearsals      *quo_rehearsals_new     (const char             *data_folder,
                                            QuoStrategy            *strategy,
                                            guint                   n_seeds,
                                            QuoRehearsalChangeFunc  change,
                                            const volatile gint    *is_cancelled,
                                            QuoExploreProgressFunc  progress,
                                            gpointer                user_data,
                                            GError                **error);
const QuoRehearsal *quo_rehearsals_find    (const QuoRehearsals    *self,
                                            QuoStrategy            *strategy,
                                            const QuoDataKind      *kind);
QuoScenario        *quo_rehearsals_open    (const QuoRehearsals    *self,
                                            const QuoRehearsal     *run,
                                            const char             *title);
void                quo_rehearsals_free    (QuoRehearsals          *self);

QuoModelSet         quo_rehearsal_models   (const QuoRehearsal     *self);
gboolean            quo_rehearsal_counts_lost_writes (const QuoRehearsal *self);
gboolean            quo_rehearsal_assumes_lossless (const QuoRehearsal *self);
GStrv               quo_rehearsal_unchecked (const QuoRehearsal    *self,
                                            gboolean                is_translated);
QuoRehearsalResult  quo_rehearsal_result   (const QuoRehearsal     *self);
const char         *quo_rehearsal_sign     (const QuoRehearsal     *self);
char               *quo_rehearsal_describe (const QuoRehearsal     *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRehearsals, quo_rehearsals_free)

G_END_DECLS
