/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lists the other runs that a document has had, to compare with or to restore. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_EARLIER_RUNS (quo_earlier_runs_get_type ())
G_DECLARE_FINAL_TYPE (QuoEarlierRuns, quo_earlier_runs, QUO, EARLIER_RUNS, GtkBox)

GtkWidget *quo_earlier_runs_new (QuoDocument *document);

G_END_DECLS
