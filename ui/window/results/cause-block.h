/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The cause of an answer, with links to its events. It is hidden if there is none. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_CAUSE_BLOCK (quo_cause_block_get_type ())
G_DECLARE_FINAL_TYPE (QuoCauseBlock, quo_cause_block, QUO, CAUSE_BLOCK, GtkBox)

void quo_cause_block_add (GtkWidget *column, QuoDocument *document);

G_END_DECLS
