/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The captions that a run cannot show: they have no moment in it, or were written for another. */

#include "run/run.h"
#include "scenario/captions.h"

G_BEGIN_DECLS

GArray *quo_run_lost_captions (QuoRun *run);
char *quo_run_describe_lost_caption (QuoRun *run, guint step);
GArray *quo_run_outdated_captions (QuoRun *run);
char *quo_run_describe_outdated_caption (QuoRun *run, QuoCaptionId id);
char *quo_run_summarize_outdated_captions (QuoRun *run);

G_END_DECLS
