/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Several steps can have the same time. The selection says which of them the playhead is at. */

#include "diagram/shared/style/selection.h"

G_BEGIN_DECLS

/* In QuoView.hidden, beside the parts of a figure: the simultaneous steps after the selected one. */
#define QUO_HIDDEN_LATER_STEPS (1U << 30)

static inline gboolean
quo_view_is_stepping (const QuoView *view)
{
  return (view->content.hidden & QUO_HIDDEN_LATER_STEPS) != 0;
}

guint32 quo_playhead_selected_step (QuoRun *run, const QuoView *view);
gboolean quo_playhead_is_at_selection (QuoRun *run, const QuoView *view);
guint32 quo_playhead_step (QuoRun *run, const QuoView *view);
void quo_playhead_light (QuoRun *run,
                         const QuoView *view,
                         QuoScene *scene,
                         QuoLightFunc light,
                         gpointer frame);
guint32 quo_playhead_n_events (QuoRun *run, const QuoView *view);
guint32 quo_playhead_last_step (QuoRun *run, QuoTime time, guint64 participant);
guint64 quo_playhead_step_thing (QuoRun *run, guint32 step);

G_END_DECLS
