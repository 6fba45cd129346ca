/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "exercise/logs-given.h"

G_BEGIN_DECLS

typedef struct
{
  const QuoExerciseLine *line;
  const char *at;
} QuoLogsPlace;

/* How the logs were written. A place that does not exist has no line. */
typedef struct
{
  QuoLogsPlace first_entry;
  QuoLogsPlace bare_logs[QUO_GIVEN_SERVERS_MAX]; /* that begin with neither a bracket nor “t” */
  gboolean has_index;
} QuoWrittenLogs;

gboolean quo_given_logs_check_meaning (const QuoGivenLogs *logs,
                                       const QuoWrittenLogs *written,
                                       const QuoExerciseText *text,
                                       GError **error);

G_END_DECLS
