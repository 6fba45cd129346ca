/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Searches briefly for a run that violates an expected model, and suggests an option against it.
 * It is hidden unless it has found one. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SHORT_SEARCH (quo_short_search_get_type ())
G_DECLARE_FINAL_TYPE (QuoShortSearch, quo_short_search, QUO, SHORT_SEARCH, GtkBox)

void quo_short_search_add (GtkWidget *block, QuoDocument *document);

G_END_DECLS
