/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The numbered rows of the result of What If that a view marks. Each expands into its marks. */

#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

#define QUO_TYPE_WHAT_IF_ROWS (quo_what_if_rows_get_type ())
G_DECLARE_FINAL_TYPE (QuoWhatIfRows, quo_what_if_rows, QUO, WHAT_IF_ROWS, GtkBox)

GtkWidget *quo_what_if_rows_new (QuoDiagramView *view);
void quo_what_if_rows_update (QuoWhatIfRows *self);

G_END_DECLS
