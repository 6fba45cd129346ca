/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which events the scene of a figure draws. */

#include "fixture.h"

guint32 event_of (QuoScene *scene, guint item);
guint16 *find_drawn (QuoRun *run, QuoScene *const *scenes, guint n);
char **read_chip (QuoScene *scene, guint item);
QuoRun *rerun_with_long_names (QuoRun *run);
void assert_same_events (QuoRun *run, QuoScene *scene, QuoScene *const *others, guint n);
void check_routes (QuoRun *run, QuoScene *scene, const char *text);
void check_order (QuoRun *run, QuoScene *scene);
