/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs to draw, and what a scene says about itself. */

#include "common/scenario-fixture.h"
#include "diagram/pages/registry.h"

G_BEGIN_DECLS

/* Five Raft nodes, two clients, a partition, a crash and a pause. */
QuoRun   *fixture_raft      (void);
/* Raft under load: at least @n_events events. */
QuoRun   *fixture_long      (guint64        n_events);
/* @n nodes with no protocol that matters, idle. */
QuoRun   *fixture_idle      (guint          n);

QuoRun     *fixture_run_until (const char    *json,
                               QuoTime        until);
QuoRun     *fixture_run       (const char    *json);
QuoRun     *fixture_shipped   (const char    *name);
QuoDiagram *fixture_diagram   (const char    *id,
                               QuoRun        *run);
QuoScene   *fixture_draw      (QuoDiagram    *diagram,
                               const QuoView *view);
char       *fixture_draw_text (QuoDiagram    *diagram,
                               const QuoView *view);
guint       fixture_count     (const char    *scene,
                               const char    *pattern);
QuoScene   *fixture_picture   (const char    *id,
                               QuoRun        *run);
gboolean    fixture_says      (QuoScene      *scene,
                               const char    *part);
QuoBox      fixture_find_text (QuoScene      *scene,
                               const char    *glob);
QuoBox      fixture_find_count (QuoScene     *scene,
                               const char    *glob);

G_END_DECLS
