/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Refuses files from a newer version of Quorate, and files that name a program. */

#include "base/gettext.h"
#include "extern/recording.h"
#include "scenario/reader/reader-private.h"

/* This precedes all other checks, because a newer format may have any keys. */
gboolean
quo_reader_check_format (QuoReader *reader)
{
  const QuoJson *root = reader->scenario->root;
  const QuoJson *format = quo_json_get (root, "quorate");
  const QuoJson *recording = quo_json_get (quo_json_get (root, "saved-with"), "recording-format");

  if (quo_json_double (format) > QUO_SCENARIO_FORMAT)
    return quo_reader_fail (
      reader, QUO_SCENARIO_ERROR_RANGE, format,
      _ ("scenario format %.20s needs a newer version of Quorate; this version reads format %d"),
      quo_json_text (format), QUO_SCENARIO_FORMAT);
  if (quo_json_double (recording) > QUO_RECORDING_FORMAT)
    return quo_reader_fail (
      reader, QUO_SCENARIO_ERROR_RANGE, recording,
      _ ("recording format %.20s needs a newer version of Quorate; this version reads format %d"),
      quo_json_text (recording), QUO_RECORDING_FORMAT);

  return TRUE;
}

/* A person who puts the command into the file is told where it belongs. */
gboolean
quo_reader_refuse_command (QuoReader *reader)
{
  const QuoJson *root = reader->scenario->root;
  const QuoJson *places[] = { root, quo_json_get (root, "options") };
  static const char *const keys[] = { "command", "program" };

  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    for (guint k = 0; k < G_N_ELEMENTS (keys); k++)
      if (quo_json_get (places[i], keys[k]) != NULL)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN,
                                quo_json_get (places[i], keys[k]),
                                _ ("a scenario file cannot specify a program to execute; use "
                                   "“Choose Program” or “--program”"));

  return TRUE;
}
