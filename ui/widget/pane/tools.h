/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The buttons that some views have in the head of their pane. */

#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

GtkWidget *quo_pane_tools_new (QuoDiagramView *view);

/* touch-up-tools.c */
GtkWidget *quo_touch_up_tools_new (QuoDiagramView *view);

G_END_DECLS
