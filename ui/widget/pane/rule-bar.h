/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Below the Algorithm view, a row for each disabled rule says what the run does without it. */

#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

GtkWidget *quo_rule_bar_new (QuoDiagramView *view);

G_END_DECLS
