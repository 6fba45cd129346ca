/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a history must contain to show each anomaly. */

#include "check/verdict.h"
#include "experiment/databases.h"
#include "run/run.h"

G_BEGIN_DECLS

/* A read or a write, on its own or within a transaction. */
typedef struct
{
  guint32 operation;
  gboolean is_write;
  QuoValue key;
  QuoValue value;
  /* The possible sources of a successful read are the writes of its value and the initial state. A
   * read that follows a write to its key in the same transaction has none. */
  guint n_sources;
  guint32 source;    /* one of them; QUO_NO_OPERATION for the initial state */
  gint64 source_end; /* the last rank at which the value can have been written */
  /* Sets of keys: this key, and those that the same client accessed successfully. */
  guint64 bit;
  guint64 written;  /* earlier */
  guint64 observed; /* read earlier, with a value */
  guint64 read_later;
} QuoRecordedAccess;

GArray *quo_experiment_list_accesses (QuoHistory *history);
char *quo_experiment_find_anomaly (QuoHistory *history,
                                   const QuoVerdict *verdict,
                                   QuoExperimentAnomaly anomaly);
char *quo_experiment_find_ambiguity (QuoHistory *history);
gboolean quo_experiment_reads_after_faults (QuoRun *run);
const char *quo_experiment_find_vacuity (QuoRun *run, const QuoExperiment *experiment);
gboolean quo_experiment_lost_conflict (QuoHistory *history, guint32 operation);

G_END_DECLS
