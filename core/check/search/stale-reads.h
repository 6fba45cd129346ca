/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The definition of a stale read, for the checker, the monitor and the diagrams: a read is stale if
 * it misses a change that had been acknowledged when it began. Operations at the same time keep the
 * order of the history, so a stale read has an age of at least QUO_AGE_MIN.
 */

#include "history/history.h"

G_BEGIN_DECLS

#define QUO_AGE_NONE  (-1) /* not a successful read, or its result has no age */
#define QUO_AGE_FRESH 0
#define QUO_AGE_MIN   1

QuoTime *quo_register_read_ages (QuoHistory *history);
QuoTime *quo_read_ages (QuoHistory *history);

G_END_DECLS
