/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* While the Algorithm view is open, a document is at a step and not only at a time. A thread then
 * finds out what each disabled rule changes in its run. */

#include "answer/experiment/without-rule.h"
#include "document/document.h"

G_BEGIN_DECLS

/* Signals: "changed", when the effects have changed; "found" (guint), with the event of the change
 * that quo_document_seek_change() has asked for. */
G_DECLARE_FINAL_TYPE (QuoStepping, quo_stepping, QUO, STEPPING, GObject)

QuoStepping *quo_document_stepping (QuoDocument *document);
void quo_document_set_stepping (QuoDocument *document, gboolean is_stepping);
gboolean quo_document_is_stepping (QuoDocument *document);
guint32 quo_document_shown_step (QuoDocument *document);

GPtrArray *quo_document_rule_effects (QuoDocument *document);
gboolean quo_document_has_cancelled_comparison (QuoDocument *document);
const QuoBugEffect *quo_document_rule_effect (QuoDocument *document, guint fault);
void quo_document_seek_change (QuoDocument *document, guint fault);

G_END_DECLS
