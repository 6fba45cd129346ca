/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The data of an exercise on logs, and its answers in words. */

#include "exercise/exercise.h"
#include "exercise/logs-future.h"
#include "exercise/logs-past.h"

G_BEGIN_DECLS

/* The subjects of the answers, which are also the parts that can be asked for. */
typedef enum
{
  QUO_LOGS_POSSIBLE = 1 << 0,
  QUO_LOGS_ELECTIONS = 1 << 1,
  QUO_LOGS_SAFE_ENTRIES = 1 << 2,
  QUO_LOGS_REPAIRS = 1 << 3
} QuoLogsSubject;

typedef struct
{
  QuoGivenLogs logs;
  QuoLogsPast past;
  /* Of the future. Without any, the entries have no fates: the logs have flaws, or the marked leader
   * could not be elected. */
  QuoServerSet leaders;
  guint n_safe;
  gboolean has_repairs;
} QuoLogsSolution;

void quo_logs_answer (QuoTypedExercise *exercise);

G_END_DECLS
