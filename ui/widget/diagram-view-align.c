/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/diagram-view-align.h"

#include "diagram/figure/align.h"
#include "widget/diagram-view-private.h"

static gboolean
has_figure (QuoDiagramView *self)
{
  return self->diagram != NULL && quo_diagram_class_tells_story (self->klass);
}

/* Adopts the lanes and the axis of @guide. This is cheap unless they have changed. */
void
quo_diagram_view_align (QuoDiagramView *self, QuoDiagramView *guide)
{
  if (!has_figure (self) || !has_figure (guide)
      || !quo_figure_view_set_guide (self->diagram, guide->diagram))
    return;
  quo_diagram_view_lay_out (self, FALSE);
  quo_diagram_view_scroll_to (self, guide->view.x, guide->view.y);
}
