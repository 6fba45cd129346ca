/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Relates the selection to the script, and keeps it across edits. A selected action is an index into
 * the document's scenario, and a selected event one into its run, which may be older. */

#include "document/document.h"

G_BEGIN_DECLS

guint32 quo_script_mark_of (QuoRun *run, guint nth);
int quo_document_selected_action (QuoDocument *self);
guint32 quo_document_selected_event (QuoDocument *self);
void quo_document_select_action (QuoDocument *self, guint nth);
void quo_document_select_added (QuoDocument *self, QuoScenario *before);

/* For the document itself. */
void quo_document_follow_script (QuoDocument *self);
guint64 quo_document_carry_over (QuoDocument *self, QuoRun *next, guint64 thing);

G_END_DECLS
