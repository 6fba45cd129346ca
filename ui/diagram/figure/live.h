/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The view "figure" in the window, where it plays and can be edited. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

/* In QuoView.hidden, for a pane without playback controls. Its figure is a still picture. */
#define QUO_HIDDEN_PLAYBACK (1U << 28)

static inline gboolean
quo_figure_is_live (const QuoView *view)
{
  return view->has_buttons && !view->is_picture && (view->hidden & QUO_HIDDEN_PLAYBACK) == 0;
}

gboolean quo_diagram_class_tells_story (const QuoDiagramClass *klass);
void quo_figure_view_keep (QuoDiagram *diagram, GArray *events);

G_END_DECLS
