/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The format of the program recording in a scenario, which the reader already needs. */

#include "scenario/program.h"

#include "scenario/scenario-private.h"

/**
 * quo_scenario_recording_format:
 * @self: a scenario that has a recording
 *
 * Returns: the format version of the recording
 */
guint
quo_scenario_recording_format (QuoScenario *self)
{
  const QuoJson *saved = quo_json_get (self->root, "saved-with");
  gint64 format;

  return quo_json_int (quo_json_get (saved, "recording-format"), &format) ? (guint) format : 1;
}

/**
 * quo_scenario_replays_format_1:
 * @self: a scenario
 *
 * Returns: whether its runs replay a recording in format 1 instead of starting a program
 */
gboolean
quo_scenario_replays_format_1 (QuoScenario *self)
{
  return self->protocol->declaration.has_programs && self->command == NULL
         && quo_json_get (quo_json_get (self->root, "saved-with"), "recording") != NULL
         && quo_scenario_recording_format (self) == 1;
}
