/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Applies the memory limit of a run to more than one simulation. */

#include <glib.h>

G_BEGIN_DECLS

typedef struct _QuoBudget QuoBudget;

/* Called in the simulation's thread when it starts, and when it is freed. */
typedef void (*QuoLimitObserver) (guint64 max_bytes, gboolean is_starting);

QuoBudget *quo_budget_new (void);
void quo_budget_free (QuoBudget *self);
void quo_budget_enter (QuoBudget *self);
void quo_budget_leave (void);
void quo_budget_charge (gsize n_bytes, guint64 max_bytes);

void quo_budget_set_observer (QuoLimitObserver observer);
void quo_budget_notify (guint64 max_bytes, gboolean is_starting);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoBudget, quo_budget_free)

G_END_DECLS
