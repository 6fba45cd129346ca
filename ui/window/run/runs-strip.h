/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Stands above the panes while they compare two runs. Their #QuoKeptRuns start a comparison. */

#include "widget/pane/pane.h"

G_BEGIN_DECLS

#define QUO_TYPE_RUNS_STRIP (quo_runs_strip_get_type ())
G_DECLARE_FINAL_TYPE (QuoRunsStrip, quo_runs_strip, QUO, RUNS_STRIP, GtkWidget)

void quo_runs_strip_set_document (QuoRunsStrip *self,
                                  QuoDocument  *document,
                                  QuoPane      *first,
                                  QuoPane      *second);
void quo_runs_strip_compare      (QuoRunsStrip *self,
                                  int           nth);

/* Signals: "comparing", before a comparison starts, and "compared", after it has ended. */

void       quo_runs_strip_end_comparison (QuoRunsStrip *self);

G_END_DECLS
