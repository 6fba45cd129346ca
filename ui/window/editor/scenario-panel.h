/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The open scenario as a form in the sidebar. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_scenario_panel_new (QuoDocument *document);
void quo_scenario_panel_show_part (GtkWidget *panel, const char *part);

G_END_DECLS
