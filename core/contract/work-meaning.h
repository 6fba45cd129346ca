/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The part of QuoSemantics that describes work in progress. See sim/continuation.h. */

#include "contract/meaning.h"

G_BEGIN_DECLS

typedef struct _QuoWorkSemantics
{
  guint32 load_timers;      /* 1 << timer for each that starts new work, as a client would */
  guint32 retention_timers; /* likewise, for each that only discards old records */
  guint32 repair_fields; /* 1 << field for each that a message changes while a replica catches up */
  guint32 trust_fields; /* likewise, for each map by peer whose first column is 0 for a live peer */

  /* For atomic commit: the map from a transaction to its phase, and the role of each phase. */
  const char *phases;
  const guint8 *role_of_phase;
} QuoWorkSemantics;

G_END_DECLS
