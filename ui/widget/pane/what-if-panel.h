/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The list of What If. While it is visible, it keeps the marks of its view up to date. */

#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

#define QUO_TYPE_WHAT_IF_PANEL (quo_what_if_panel_get_type ())
G_DECLARE_FINAL_TYPE (QuoWhatIfPanel, quo_what_if_panel, QUO, WHAT_IF_PANEL, GtkBox)

GtkWidget *quo_what_if_panel_new (QuoDocument *document, QuoDiagramView *view);

G_END_DECLS
