/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"

G_BEGIN_DECLS

extern const QuoDiagramClass quo_figure_diagram;
extern const QuoDiagramClass quo_history_diagram;
extern const QuoDiagramClass quo_logs_diagram;
extern const QuoDiagramClass quo_models_diagram;
extern const QuoDiagramClass quo_monitor_diagram;
extern const QuoDiagramClass quo_network_diagram;
extern const QuoDiagramClass quo_sequence_diagram;
extern const QuoDiagramClass quo_space_time_diagram;
extern const QuoDiagramClass quo_spread_diagram;
extern const QuoDiagramClass quo_states_diagram;
extern const QuoDiagramClass quo_stores_diagram;

const QuoDiagramClass *const *quo_diagram_classes (void);
const QuoDiagramClass *quo_diagram_class_find (const char *id);
const QuoDiagramClass *quo_diagram_pane_class (guint nth);
gboolean quo_diagram_class_has_axis (const QuoDiagramClass *klass);
gboolean quo_diagram_class_shows_run (const QuoDiagramClass *klass);

G_END_DECLS
