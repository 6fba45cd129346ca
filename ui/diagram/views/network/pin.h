/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"
#include "diagram/views/network/graph/boxes.h"

G_BEGIN_DECLS

QuoScenario *quo_network_store_drag (QuoDiagram *diagram, QuoScenario *scenario, guint node);
gboolean quo_network_find_rumor_area (QuoDiagram *diagram, const QuoView *view, QuoBox *ret_area);
QuoScenario *quo_network_place_in_area (QuoScenario *scenario, QuoBox area, const QuoBox *boxes);
gboolean quo_network_can_arrange (QuoDiagram *diagram, const QuoView *view);
QuoScenario *
quo_network_arrange_by_spread (QuoDiagram *diagram, const QuoView *view, QuoScenario *scenario);
GArray *quo_network_node_boxes (QuoDiagram *diagram, const QuoView *view, gboolean *ret_are_discs);
QuoBox quo_network_graph_box (QuoDiagram *diagram, const QuoView *view);
QuoScenario *quo_network_pin (QuoScenario *scenario, const QuoView *view, const QuoBox *boxes);
gpointer quo_network_copy_seating (QuoDiagram *diagram);
gpointer quo_network_duplicate_seating (gconstpointer seating);
gboolean quo_network_has_many_cards (QuoRun *run);
void quo_network_reuse_seating (QuoDiagram *diagram, gconstpointer seating);

G_END_DECLS
