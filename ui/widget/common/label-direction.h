/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

void quo_labels_watch (QuoDocument *document);
void quo_label_set_sentence (GtkLabel *label, const char *text);
gboolean quo_label_shows (GtkLabel *label, const char *text);
PangoLayout *quo_sentence_layout_new (GtkWidget *widget, const char *text);

G_END_DECLS
