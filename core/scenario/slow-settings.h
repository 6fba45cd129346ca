/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The settings that make disks, nodes or the whole network slow enough to count as faults. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

typedef struct
{
  char *path; /* "disk.sync"; the scenario stays valid without it */
  char *text; /* translated: "A forced disk write takes 250 ms" */
} QuoSlowSetting;

QuoTime quo_slow_time (const QuoDistribution *times);
QuoTime quo_sim_config_slowest_write (const QuoSimConfig *config);
GArray *quo_scenario_list_slow_settings (QuoScenario *self, const QuoSimConfig *config);

G_END_DECLS
