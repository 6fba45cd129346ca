/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The remedies of an answer, with a table that compares the run with its preview. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_REMEDY_BLOCK (quo_remedy_block_get_type ())
G_DECLARE_FINAL_TYPE (QuoRemedyBlock, quo_remedy_block, QUO, REMEDY_BLOCK, GtkBox)

void quo_remedy_block_add (GtkWidget *column, QuoDocument *document);

G_END_DECLS
