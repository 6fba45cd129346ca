/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The open scenario as its file has it. What is typed is kept until it is applied, which
 * is one step of the history, or discarded. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_CLUSTER_TEXT (quo_cluster_text_get_type ())
G_DECLARE_FINAL_TYPE (QuoClusterText, quo_cluster_text, QUO, CLUSTER_TEXT, GtkWidget)

GtkWidget     *quo_cluster_text_new        (QuoDocument    *document);
gboolean       quo_cluster_text_apply      (QuoClusterText *self);
void           quo_cluster_text_discard    (QuoClusterText *self);
gboolean       quo_cluster_text_is_changed (QuoClusterText *self);
/* The line that the message is about, from 1; 0: there is none. */
guint          quo_cluster_text_error_line (QuoClusterText *self);
void           quo_cluster_text_show       (QuoClusterText *self,
                                            int             from,
                                            int             to);

G_END_DECLS
