/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The digest of a run up to a time, as “written-for” has it. It covers each event's time, kind,
 * participant and values. It omits actions and the numbers of events and names, which depend on the
 * order of the script, and all wording.
 */

#include "base/digest.h"
#include "run/run.h"
#include "scenario/captions.h"

G_BEGIN_DECLS

/* All zero is the digest of no events. */
typedef struct
{
  QuoDigest digest;
  guint32 n_events; /* that it covers */
  QuoTime time;     /* up to which it covers them */
} QuoRunDigest;

void quo_run_digest_seek (QuoRunDigest *self, QuoRun *run, QuoTime time);
char *quo_run_digest_finish (const QuoRunDigest *self, QuoScenario *scenario, QuoCaptionId id);

G_END_DECLS
