/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

/* The mean-field model of an epidemic, from the options of a run alone. */

#include "diagram/shared/rounds.h"

G_BEGIN_DECLS

const char *quo_theory_obstacle (const QuoRounds *rounds, const QuoSimConfig *config);
double *quo_theory_predict (const QuoEpidemic *epidemic, guint n_nodes, guint n_rounds);

G_END_DECLS
