/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/recovery.h"

G_BEGIN_DECLS

/* Numbers that distinguish other work of a kind from its plain wait, whose number is 0. */
#define QUO_LEADER_RIVALRY    1 /* several nodes lead the highest epoch */
#define QUO_CHOICE_SPREAD     1 /* nodes learn the chosen value */
#define QUO_LOCK_SECTION      1 /* a worker is in its critical section */
#define QUO_REPLICAS_STRANDED 1 /* only stopped nodes have an acknowledged write */

GArray *quo_work_array_new (void);
void quo_work_array_add_copy (GArray *array, const QuoWork *work);
gboolean quo_work_is_same (const QuoWork *one, const QuoWork *other);

G_END_DECLS
