/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The remedy that the user is considering, and its run in a document of its own. A document's widgets
 * share one. It emits "changed" whenever one of its results may have changed. */

#include "document/investigation.h"

G_BEGIN_DECLS

#define QUO_TYPE_REMEDY_PREVIEW (quo_remedy_preview_get_type ())
G_DECLARE_FINAL_TYPE (QuoRemedyPreview, quo_remedy_preview, QUO, REMEDY_PREVIEW, GObject)

QuoRemedyPreview *quo_remedy_preview_of (QuoDocument *document);
void quo_remedy_preview_set_active (QuoRemedyPreview *self, gboolean is_active);
void quo_remedy_preview_choose (QuoRemedyPreview *self, guint nth);
guint quo_remedy_preview_choice (QuoRemedyPreview *self);
const QuoRemedy *quo_remedy_preview_remedy (QuoRemedyPreview *self);
QuoDocument *quo_remedy_preview_document (QuoRemedyPreview *self);

G_END_DECLS
