/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns a declared remedy into the settings that apply it to one scenario. */

#include "contract/remedy-spec.h"
#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  GStrv settings;        /* for quo_scenario_with_settings(); never empty */
  char *label;           /* translated */
  QuoScenario *scenario; /* with the settings */
  gboolean keeps_design; /* it keeps the protocol's main choice, such as the kind of replication */
} QuoRemedyPlan;

QuoTime quo_run_slowest_round_trip (QuoRun *run);
QuoRemedyPlan *
quo_remedy_plan_new (QuoRun *run, QuoTime round_trip, const QuoRemedySpec *spec, guint variant);
void quo_remedy_plan_free (QuoRemedyPlan *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRemedyPlan, quo_remedy_plan_free)

G_END_DECLS
