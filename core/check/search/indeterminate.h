/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/check-private.h"

G_BEGIN_DECLS

static inline gboolean
quo_is_indeterminate_cas (const QuoOperations *o, guint32 i)
{
  return o->kind[i] == QUO_OPERATION_CAS && o->outcome[i] == QUO_OUTCOME_UNKNOWN;
}

guint32 *quo_find_cas_observers (QuoHistory *history);

G_END_DECLS
