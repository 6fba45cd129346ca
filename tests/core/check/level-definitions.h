/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Random small histories of transactions, and the isolation levels by their definitions. */

#include "check/transactions/transactions.h"

#define N_KEYS 3

QuoHistory *random_transactions (GRand *rand);
gboolean satisfies_level (QuoHistory *history, QuoIsolation level);

/* Whether a part of @transaction with a number below @before writes @key. */
gboolean writes_key (QuoHistory *history, guint32 transaction, QuoValue key, guint32 before);
