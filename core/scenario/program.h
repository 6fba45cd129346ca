/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Scenarios whose nodes are a person's own program.
 *
 * The command is no part of the document, so a file can run nothing. It is attached to a
 * scenario in memory, and edits pass it on. A file keeps a name and a recording.
 */

#include "extern/extern.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

gboolean            quo_scenario_has_programs  (QuoScenario        *self);
const char         *quo_scenario_workload      (QuoScenario        *self);
gboolean            quo_scenario_promises_no_model (QuoScenario    *self);
QuoScenario        *quo_scenario_with_command  (QuoScenario        *self,
                                                const char * const *command);
const char * const *quo_scenario_command       (QuoScenario        *self);
char               *quo_scenario_program_name  (QuoScenario        *self);
QuoExtern          *quo_scenario_open_programs (QuoScenario        *self);
guint               quo_scenario_recording_format (QuoScenario     *self);
QuoRecording       *quo_scenario_read_recording (QuoScenario       *self,
                                                 GError           **error);
gboolean            quo_scenario_replays_format_1 (QuoScenario     *self);
gboolean            quo_scenario_has_plain_requests (QuoScenario   *self);
gboolean            quo_scenario_has_broadcasts (QuoScenario       *self);

G_END_DECLS
