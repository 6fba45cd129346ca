/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The faults of a scenario, each of which a rerun can leave out. */

#include "run/run.h"
#include "trace/fault-spans.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_SUSPECT_BUG,
  QUO_SUSPECT_CLOCK,
  QUO_SUSPECT_LINK,
  QUO_SUSPECT_LOSS,
  QUO_SUSPECT_DUPLICATION,
  QUO_SUSPECT_SLOWNESS,
  QUO_SUSPECT_CHAOS,
  QUO_SUSPECT_ACTION,
} QuoSuspectKind;

typedef struct
{
  QuoSuspectKind kind;
  guint nth;           /* in its list */
  char *path;          /* "network.links.0" */
  const QuoJson *json; /* at that path; NULL for a slow setting */
  char *text;          /* describes a slow setting; otherwise NULL */

  /* Of an action, in the original run. */
  int repair;               /* the action that undoes it and would be a fault alone, or -1 */
  guint32 action;           /* its first event, or QUO_NO_EVENT */
  guint n_times;            /* that it came due */
  const QuoFaultSpan *span; /* its first effect, or NULL */
  guint n_spans;            /* effects of the same kind */
  const char *deed;         /* of an operator's command, as in QuoCommandSpec; or NULL */
} QuoSuspect;

GArray *quo_run_suspects (QuoRun *run);
char *quo_suspect_repair_path (const QuoSuspect *self);
guint32 quo_fault_span_event (const QuoFaultSpan *self);
guint32 quo_suspect_event (const QuoSuspect *self);
QuoScenario *
quo_scenario_with_suspects (QuoScenario *scenario, const GArray *suspects, const guint8 *is_kept);

G_END_DECLS
