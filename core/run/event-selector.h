/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Identifies an event by its kind, its participants and its chain of causes, so that it can be found
 * again after an edit of the scenario. All runs here must have a scenario. */

#include "run/run.h"
#include "trace/origin.h"

G_BEGIN_DECLS

QuoMessageOrigin quo_run_decode_origin (QuoRun *run, const QuoJson *json);
QuoJson *quo_run_encode_origin (QuoRun *run, guint32 event, gint64 *ret_n_hops);
QuoJson *quo_event_selector_new (QuoRun *run, guint32 event);
guint32 quo_event_selector_find (QuoRun *run, const QuoJson *selector, guint *ret_n_matches);
char *quo_event_selector_describe (const QuoJson *selector);

G_END_DECLS
