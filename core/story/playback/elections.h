/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The elections of a run, and the other moments for which playback slows down. */

#include "run/run.h"

G_BEGIN_DECLS

gboolean quo_event_takes_role (QuoTrace *trace, guint32 event);
QuoTime quo_run_find_election (QuoRun *self, QuoTime from, QuoTime to);
QuoTime quo_run_find_moment (QuoRun *self, QuoTime from, QuoTime to);

G_END_DECLS
