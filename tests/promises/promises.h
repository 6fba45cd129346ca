/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Runs that are judged by what clients saw alone. A row under "promises" or
 * "noticed-faults" in a protocol's table says how it is set and who asks for what.
 * What is common to all, the faults above all, is in surroundings.json.
 */

#include "common/protocol-table.h"
#include "run/run.h"

G_BEGIN_DECLS

QuoScenario *promises_scenario (const ProtocolRow *row,
                                const char        *fault);
void         promises_options  (JsonObject      *row,
                                QuoCheckOptions *ret_options);
QuoVerdict  *promises_judge    (QuoScenario           *scenario,
                                guint64                seed,
                                QuoModel               model,
                                const QuoCheckOptions *options);
QuoModel     promises_model    (const char   *id);

G_END_DECLS
