/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes the lines of the recording, and the progress and error lines, to standard output. Any
 * thread may call these functions. */

#include "lab/plan.h"

G_BEGIN_DECLS

void quo_lab_print (QuoJson *line);
void quo_lab_print_progress (guint run, double fraction, const char *text);
G_GNUC_NORETURN void quo_lab_exit_with_error (const GError *error);

void quo_lab_record_header (const QuoLabPlan *plan, const char *version);
void quo_lab_record_start (guint run);
QuoTime quo_lab_run_time (gint64 monotonic_time);
QuoJson *quo_lab_event_new (const char *type);
void quo_lab_record_event (QuoJson *event);

QuoJson *quo_lab_value_new (const char *value);

G_END_DECLS
