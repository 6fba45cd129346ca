/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether the runs of one scenario under several seeds have the same events. */

#include "trace/trace.h"

G_BEGIN_DECLS

/* All zeros is the state before the first run. */
typedef struct
{
  guint n_runs;
  char digest[33]; /* of the events of every run; empty if they differ or one is unknown */
} QuoSameness;

char *quo_sameness_digest (QuoTrace *trace);
void quo_sameness_add (QuoSameness *self, const char *digest);
gboolean quo_sameness_holds (const QuoSameness *self);

G_END_DECLS
