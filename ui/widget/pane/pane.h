/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A diagram with the head from which it is chosen and zoomed. */

#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

#define QUO_TYPE_PANE (quo_pane_get_type ())
G_DECLARE_FINAL_TYPE (QuoPane, quo_pane, QUO, PANE, GtkWidget)

/* Property, with notify: "view" (string, a diagram's id). */

void            quo_pane_set_document (QuoPane      *self,
                                       QuoDocument  *document);
void            quo_pane_set_theme    (QuoPane      *self,
                                       QuoThemeKind  theme);
void            quo_pane_set_view     (QuoPane      *self,
                                       const char   *id);
const char     *quo_pane_view         (QuoPane      *self);
void            quo_pane_set_run_name (QuoPane      *self,
                                       const char   *name);
void            quo_pane_set_learning (QuoPane      *self,
                                       gboolean      is_learning);
QuoDiagramView *quo_pane_diagram_view (QuoPane      *self);

QuoCanvas *quo_pane_canvas (QuoPane *self);
void quo_pane_set_tabs (QuoPane *self, const char *const *ids);
void quo_pane_make_companion (QuoPane *self);
void quo_pane_add_tool (QuoPane *self, GtkWidget *tool);
void quo_pane_set_playing (QuoPane *self, gboolean is_playing);

G_END_DECLS
