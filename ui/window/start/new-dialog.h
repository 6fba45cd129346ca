/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Offers the starters of other protocols, the database presets and the workloads for programs as a
 * new scenario. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_NEW_DIALOG (quo_new_dialog_get_type ())
G_DECLARE_FINAL_TYPE (QuoNewDialog, quo_new_dialog, QUO, NEW_DIALOG, GtkWindow)

/* Signal: "created" (boolean: whether it is a starter), once the document has the scenario. */

QuoNewDialog *quo_new_dialog_present (GtkWindow *parent, QuoDocument *document, const char *page);

G_END_DECLS
