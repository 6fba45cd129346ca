/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* States what the selected verdict checked and assumed. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_basis_panel_new (QuoDocument *document);

G_END_DECLS
