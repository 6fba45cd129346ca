/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sorts a run's warnings into the parts of the Scenario panel. */

#include "document/document.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_SCENARIO_PART_PROTOCOL,
  QUO_SCENARIO_PART_NODES,
  QUO_SCENARIO_PART_NETWORK,
  QUO_SCENARIO_PART_SCRIPT,
  QUO_SCENARIO_PART_EXPECTATIONS,
  QUO_SCENARIO_PART_GENERAL,
  QUO_N_SCENARIO_PARTS
} QuoScenarioPart;

GStrv quo_warnings_by_part (QuoDocument *document);

G_END_DECLS
