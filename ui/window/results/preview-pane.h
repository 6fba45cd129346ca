/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The figure of the run with a remedy, aligned with that of the present run. It cannot be edited.
 * Its close button activates "answer.close-preview". */

#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

#define QUO_TYPE_PREVIEW_PANE (quo_preview_pane_get_type ())
G_DECLARE_FINAL_TYPE (QuoPreviewPane, quo_preview_pane, QUO, PREVIEW_PANE, GtkBox)

GtkWidget *quo_preview_pane_new (QuoDiagramView *guide, GtkWidget *tool);
void quo_preview_pane_show (QuoPreviewPane *self, QuoDocument *remedied, const char *remedy);
void quo_preview_pane_dim (QuoPreviewPane *self);
QuoDiagramView *quo_preview_pane_view (QuoPreviewPane *self);

G_END_DECLS
