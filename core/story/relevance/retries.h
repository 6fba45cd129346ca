/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Tells the first round of a retry from its repetitions.
 *
 * A participant retries if it has waited in vain, and then sends messages without changing its role
 * or its epoch. A round repeats an earlier one if it has the same sender, timer, kind of message
 * and transaction.
 */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct _QuoRetries QuoRetries;

QuoRetries *quo_retries_new (QuoRun *run);
void quo_retries_free (QuoRetries *self);
gboolean quo_retries_add (QuoRetries *self, guint32 timeout, guint32 operation);

G_END_DECLS
