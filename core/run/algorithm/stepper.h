/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Reads the steps of a run. To learn the decisions, it simulates the scenario again and keeps the
 * records of a window of events. Moving forward continues that simulation, and moving back beyond
 * the window restarts it.
 *
 * One thread at a time may use a stepper. sim/results/step-bounds.h finds steps without one.
 */

#include "run/algorithm/step.h"
#include "run/run.h"

G_BEGIN_DECLS

typedef struct _QuoStepper QuoStepper;

QuoStepper *quo_stepper_new (QuoRun *run);
void quo_stepper_free (QuoStepper *self);
gboolean quo_stepper_is_quick (QuoStepper *self, guint32 event);
QuoAlgorithmStep *
quo_stepper_read (QuoStepper *self, guint32 event, const volatile gint *is_cancelled);
GPtrArray *
quo_stepper_executions (QuoStepper *self, guint32 event, const volatile gint *is_cancelled);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoStepper, quo_stepper_free)

G_END_DECLS
