/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fields of a selected node, client or link. They follow the document's scenario. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

/* Returns NULL if the scenario has no settings for @thing. */
GtkWidget *quo_thing_form_new (QuoDocument *document, guint64 thing);

G_END_DECLS
