/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Each check takes a reader that has read a valid scenario, and warns only about what cannot
 * take effect under any seed. */

#include "scenario/reader/reader-private.h"

G_BEGIN_DECLS

/* report.c */
void
quo_lint_unused (QuoReader *reader, const QuoJson *object, const char *key, const char *reason);
gboolean quo_lint_after_end (QuoReader *reader, const QuoJson *value, QuoTime time);
gboolean quo_lint_time_key (QuoReader *reader, const QuoJson *object, const char *key);

void quo_lint_clients (QuoReader *reader);
void quo_lint_cluster (QuoReader *reader);
void quo_lint_expectations (QuoReader *reader);
void quo_lint_faults (QuoReader *reader);
void quo_lint_lesson (QuoReader *reader);

G_END_DECLS
