/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Collects and reports the anomalies of a sweep, and stores them in its parts. */

#include "explore/explore.h"
#include "explore/grid.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

typedef struct
{
  QuoAnomalyTotals totals;
  JsonBuilder *runs; /* an open array of the anomalous runs, or NULL unless JSON is printed */
} QuoSweepAnomalies;

void quo_sweep_anomalies_init (QuoSweepAnomalies *self, gboolean lists_runs);
void quo_sweep_anomalies_add (QuoSweepAnomalies *self, QuoGrid *grid, const QuoTrial *trial);
void quo_sweep_anomalies_print (const QuoSweepAnomalies *self, QuoGrid *grid);
void quo_sweep_anomalies_write (const QuoSweepAnomalies *self, JsonBuilder *json);
void quo_sweep_anomalies_clear (QuoSweepAnomalies *self);

/* A search reports its anomalies in the same form. */
void quo_cli_write_anomaly_totals (const QuoAnomalyTotals *totals, JsonBuilder *json);
void quo_cli_write_anomaly_findings (const GArray *anomalies, JsonBuilder *json);
void quo_sweep_write_harm (const QuoTrialHarm *harm, JsonBuilder *json);
gboolean quo_sweep_read_harm (const QuoJson *json, QuoTrialHarm *harm);

G_END_DECLS
