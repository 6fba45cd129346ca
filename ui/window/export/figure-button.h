/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Exports the figure of the selected verdict, and asks only for a file name. */

#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

#define QUO_TYPE_FIGURE_BUTTON (quo_figure_button_get_type ())
G_DECLARE_FINAL_TYPE (QuoFigureButton, quo_figure_button, QUO, FIGURE_BUTTON, GtkButton)

GtkWidget *quo_figure_button_new (QuoDocument *document, QuoDiagramView *view);

G_END_DECLS
