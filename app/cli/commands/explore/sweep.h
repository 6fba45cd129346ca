/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cli/cli.h"

#include "cli/commands/explore/sweep-anomalies.h"
#include "explore/checklist.h"
#include "explore/estimate.h"
#include "explore/explore.h"
#include "explore/grid.h"
#include "explore/sameness.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

enum { QUO_SWEEP_TEXT, QUO_SWEEP_TSV, QUO_SWEEP_JSON };

typedef struct
{
  guint64 seed;
  double  value;
} QuoSweepValue;

typedef struct
{
  guint    row;
  guint64  seed;
  char    *finding;
} QuoSweepFailure;

/* What was asked for, and what came of it. */
typedef struct
{
  const char  *file;
  QuoGrid     *grid;
  QuoScenario *with_bugs;         /* has the injected bugs of every row; NULL if they differ */
  char       **measures;
  guint        n_measures;
  const char **units;             /* of the measures */
  gboolean     is_listing_failed;
  gboolean     is_testing;        /* --failed or --fail-on-anomaly was given */
  gboolean     fails_on_anomaly;
  guint        n_planned;

  GPtrArray   *estimates;         /* QuoEstimate; measure by measure of each row */
  GPtrArray   *values;            /* arrays of QuoSweepValue, likewise; or NULL */
  GArray      *failures;          /* QuoSweepFailure: all, or only the first */
  GArray      *undecided;         /* likewise, without findings */
  QuoSameness *sameness;          /* of each row */
  QuoChecklist checklist;
  QuoTotals    totals;
  QuoSweepAnomalies anomalies;
  guint        n_cut_short;       /* including runs that failed before the limit */
  gboolean     is_partial;        /* it was interrupted */
  gboolean     is_unverified;     /* it was joined from parts whose origin is unknown */
  gboolean     has_unknown_goals; /* those parts are of an earlier edition of the scenario */
} QuoSweep;

void     quo_sweep_print       (const QuoSweep *self,
                                guint           format);
void     quo_sweep_write_trial (const QuoTrial *trial,
                                guint           n_measures,
                                JsonBuilder    *json);
gboolean quo_sweep_tell_parts  (GPtrArray             *parts,
                                const QuoExplorePlan  *plan,
                                QuoTrialFunc           func,
                                gpointer               user_data,
                                GError               **error);

G_END_DECLS
