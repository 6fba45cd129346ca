/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What runs show of the cluster: its quorum, fault tolerance and latency. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_cluster_tolerance_new (QuoDocument *document);
GtkWidget *quo_cluster_medians_new (QuoDocument *document);

G_END_DECLS
