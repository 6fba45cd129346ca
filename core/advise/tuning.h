/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A quorum store, tuned: of N replicas, R answer a read and W confirm a write. What each
 * choice gives is measured.
 */

#include "advise/spectrum.h"

G_BEGIN_DECLS

#define QUO_TUNING_REPLICAS_MAX 7

typedef struct
{
  guint  reads;         /* R */
  guint  writes;        /* W */
  double old;           /* share of reads that miss the newest write that had ended */
  double old_margin;    /* half of its 95 % confidence interval */
  double read_latency;  /* median, ns */
  double write_latency;
} QuoTuned;

GArray *quo_tuning_measure (const char             *patterns_path,
                            const QuoSpectrumLoad  *load,
                            guint                   n_replicas,
                            guint                   n_seeds,
                            const volatile gint    *is_cancelled,
                            QuoExploreProgressFunc  progress,
                            GError                **error);

char   *quo_tuned_stale_text (const QuoTuned       *self,
                              guint                 n_replicas);
char   *quo_tuned_latency_text (double            latency);
char   *quo_tuned_interval_text (const QuoTuned    *self);

G_END_DECLS
