/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The program recording in a scenario, and its format, which the reader already needs. */

#include "scenario/program.h"

#include "base/gettext.h"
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

/* The reader has checked the types and ranges of the members of @entry. */
static gboolean
restore_log (QuoRecording *recording, const QuoJson *entry, GError **error)
{
  guint node = (guint) quo_json_double (quo_json_get (entry, "node"));
  guint step = (guint) quo_json_double (quo_json_get (entry, "step"));

  if (quo_recording_restore (recording, node, step, quo_json_get_text (entry, "stdout"),
                             quo_json_get_text (entry, "stderr")))
    return TRUE;
  g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
               _ ("“saved-with.logs” has an entry for step %u of node %u, but the recording has "
                  "no such step"),
               step, node);

  return FALSE;
}

/**
 * quo_scenario_read_recording:
 * @self: a scenario that has a recording
 * @error: a clause that says why the recording cannot be replayed
 *
 * Returns: (transfer full) (nullable): the recording with its logs
 */
QuoRecording *
quo_scenario_read_recording (QuoScenario *self, GError **error)
{
  const QuoJson *saved = quo_json_get (self->root, "saved-with");
  const QuoJson *lines = quo_json_get (saved, "recording");
  const QuoJson *logs = quo_json_get (saved, "logs");
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < quo_json_length (lines); i++)
    g_string_append (text, quo_json_text (quo_json_nth (lines, i)));

  g_autoptr (QuoRecording) recording = quo_recording_decode (text->str);

  if (recording == NULL)
    {
      g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                           _ ("the recording is corrupt, so the program must be run again"));
      return NULL;
    }
  for (guint i = 0; i < quo_json_length (logs); i++)
    if (!restore_log (recording, quo_json_nth (logs, i), error))
      return NULL;

  return g_steal_pointer (&recording);
}
