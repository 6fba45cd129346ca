/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "widget/diagram-view.h"

G_BEGIN_DECLS

void quo_diagram_view_note_click (QuoDiagramView *self);

G_END_DECLS
