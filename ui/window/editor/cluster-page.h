/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The open scenario as a form, beside the picture that it makes, and as its text. */

#include "scene/theme.h"
#include "widget/diagram-view.h"
#include "window/editor/cluster-text.h"

G_BEGIN_DECLS

#define QUO_TYPE_CLUSTER_PAGE (quo_cluster_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoClusterPage, quo_cluster_page, QUO, CLUSTER_PAGE, GtkWidget)

GtkWidget      *quo_cluster_page_new       (QuoDocument    *document);
void            quo_cluster_page_set_theme (QuoClusterPage *self,
                                            QuoThemeKind    theme);
/* "nodes", "options", "text"; NULL: where it was. */
void            quo_cluster_page_show_part (QuoClusterPage *self,
                                            const char     *part);
QuoClusterText *quo_cluster_page_text      (QuoClusterPage *self);
QuoDiagramView *quo_cluster_page_view      (QuoClusterPage *self);

G_END_DECLS
