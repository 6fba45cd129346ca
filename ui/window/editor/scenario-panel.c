/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/scenario-panel.h"

#include "window/editor/cluster-page.h"

GtkWidget *
quo_scenario_panel_new (QuoDocument *document)
{
  return quo_cluster_page_new (document);
}

void
quo_scenario_panel_show_part (GtkWidget *panel, const char *part)
{
  quo_cluster_page_show_part (QUO_CLUSTER_PAGE (panel), part);
}
