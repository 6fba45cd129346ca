/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the base class offers to the classes of diagrams. */

#include "diagram/diagram.h"
#include "scenario/view.h"

G_BEGIN_DECLS

/* A picture of up to this width is never cut into bands. Its page is then about four times as wide
 * as it is high. In px of the layout. */
#define QUO_WRAPPING_LENGTH 2200.0

/* Lifelines closer than this, in px, show only the colours of their roles. */
#define QUO_CROWD_SPACING 3

/* Up to this many lifelines, an important label may cover an arrow. */
#define QUO_FEW_LIFELINES 8

gboolean quo_diagram_is_always_offered (QuoRun *run);
gboolean quo_diagram_has_trace_view (QuoRun     *run,
                                     const char *id);

QuoMetrics *quo_diagram_metrics (QuoDiagram *self);

gpointer quo_diagram_get_state (QuoDiagram *self, const QuoDiagramClass *klass);

QuoRelevance *quo_diagram_copy_levels (QuoDiagram *self, const QuoView *view);

G_END_DECLS
