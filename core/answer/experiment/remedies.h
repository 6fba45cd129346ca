/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tries a protocol's declared remedies on a run. */

#include "answer/experiment/investigate.h"

G_BEGIN_DECLS

/* A remedy must help with this many seeds, including that of the run. */
#define QUO_REMEDY_N_SEEDS 6U

GPtrArray *quo_run_find_remedies (QuoRun *run, QuoEffort effort, const volatile gint *is_cancelled);

G_END_DECLS
