/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether Raft can reach the given logs, and how. */

#include "check/verdict.h"
#include "exercise/logs-search.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_LOG_FLAW_DECREASE,   /* the entry has a lower term than the one before it */
  QUO_LOG_FLAW_MISMATCH,   /* both logs have the entry, but they differ at @other_nth */
  QUO_LOG_FLAW_TWO_LEADERS /* its term begins here, but at @other_nth in the other log */
} QuoLogFlawKind;

/* An entry that no sequence of leaders can have put into a log. */
typedef struct
{
  QuoLogFlawKind kind;
  guint server, nth;
  guint other, other_nth;
} QuoLogFlaw;

/* An election that no server can have won. */
typedef struct
{
  guint term;           /* 0: there is none */
  QuoLogPrefix log;     /* that its winner had */
  QuoServerSet holders; /* of its entries, or its marked leader */
  QuoServerSet newer;   /* for each of their logs, another server must have refused */
} QuoLostTerm;

typedef struct
{
  QuoVerdictKind verdict;
  GArray *flaws;         /* of QuoLogFlaw; at most one for each server */
  QuoServerSet flawless; /* the other servers */
  gboolean
    reaches_flawless; /* there are flaws, but Raft reaches the logs if those with one are empty */
  QuoLostTerm lost;
  GArray *terms; /* of QuoLogsTerm, in order; they produce the logs if the verdict holds */
} QuoLogsPast;

QuoLogsPast quo_logs_past_find (const QuoGivenLogs *logs);
void quo_logs_past_clear (QuoLogsPast *self);

G_END_DECLS
