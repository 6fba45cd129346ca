/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps one view of Figure aligned with another. */

#include "widget/diagram-view.h"

G_BEGIN_DECLS

void quo_diagram_view_align (QuoDiagramView *self, QuoDiagramView *guide);

G_END_DECLS
