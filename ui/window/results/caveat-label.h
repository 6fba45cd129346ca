/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The caveats of a run, and the assumptions that decide its verdict. It is hidden if there are none. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_CAVEAT_LABEL (quo_caveat_label_get_type ())
G_DECLARE_FINAL_TYPE (QuoCaveatLabel, quo_caveat_label, QUO, CAVEAT_LABEL, GtkBox)

GtkWidget *quo_caveat_label_new (QuoDocument *document, GtkWidget *frame);

G_END_DECLS
