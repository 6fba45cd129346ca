/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "widget/common/mosaic.h"
#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

struct _QuoDiagramView
{
  GtkWidget parent_instance;

  QuoCanvas *canvas;
  guint tick;

  QuoThemeKind theme;
  QuoMosaic *mosaic;
  GskRenderNode *backdrop; /* the latest picture, shown while a preview is laid out */

  GtkAdjustment *adjustments[2]; /* by GtkOrientation */
  GtkScrollablePolicy policies[2];
  gboolean is_adjusting;

  GtkWidget *menu; /* popover, while one is open */
};

void quo_diagram_view_add_input (QuoDiagramView *self);
void quo_diagram_view_paint (GtkWidget *widget, GtkSnapshot *snapshot);
void
quo_diagram_view_pop_up_menu (gpointer view, GMenuModel *model, QuoBox at, gboolean drops_down);
GtkPopover *quo_prompt_popover_new (QuoPrompt *prompt, GtkWidget **ret_focus);
void quo_diagram_view_prompt (gpointer view, QuoPrompt *prompt);

G_END_DECLS
