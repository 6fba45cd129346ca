/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The answer for the current run, in one line. Its button activates "win.page". */

#include "document/document.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_VERDICT_BAR (quo_verdict_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoVerdictBar, quo_verdict_bar, QUO, VERDICT_BAR, GtkWidget)

GtkWidget *quo_verdict_bar_new (QuoDocument *document);
void quo_verdict_bar_set_explaining (QuoVerdictBar *self, gboolean is_explaining);

G_END_DECLS
