/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The sidebar of Investigate: a heading above one of its panels, which it makes on first use. */

#include "document/document.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_SIDEBAR_SCENARIO,
  QUO_SIDEBAR_IMPORT, /* takes the place of the scenario for an imported trace */
  QUO_SIDEBAR_SELECTION,
  QUO_SIDEBAR_ANSWER,
  QUO_N_SIDEBAR_PANELS
} QuoSidebarPanel;

#define QUO_TYPE_SIDEBAR (quo_sidebar_get_type ())
G_DECLARE_FINAL_TYPE (QuoSidebar, quo_sidebar, QUO, SIDEBAR, GtkWidget)

/* Signals: "back" and "toggle-text", for the two buttons of the heading. */

void quo_sidebar_set_document (QuoSidebar *self, QuoDocument *document);
void quo_sidebar_set_theme (QuoSidebar *self, QuoThemeKind theme);
void quo_sidebar_set_text_shown (QuoSidebar *self, gboolean is_shown);
void quo_sidebar_show (QuoSidebar *self, QuoSidebarPanel panel, QuoSidebarPanel previous);
QuoSidebarPanel quo_sidebar_shown (QuoSidebar *self);
GtkWidget *quo_sidebar_panel (QuoSidebar *self, QuoSidebarPanel panel);
void quo_sidebar_focus (QuoSidebar *self);

G_END_DECLS
