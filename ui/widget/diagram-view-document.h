/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

#include "widget/diagram-view-private.h"

G_BEGIN_DECLS

/* Connects to the view's new document, and shows its run. */
void quo_diagram_view_watch_document (QuoDiagramView *self);
void quo_diagram_view_make_diagram (QuoDiagramView *self);
void quo_diagram_view_choose_lowest (QuoDiagramView *self);
void quo_diagram_view_reveal_selection (QuoDiagramView *self);

/* diagram-view.c */
void quo_diagram_view_reveal_time (QuoDiagramView *self);
gboolean quo_diagram_view_is_following (QuoDiagramView *self);

G_END_DECLS
