/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * During a drag, the document shows the run of an edit that it does not contain yet. Its scenario,
 * undo history and journal stay as they are. Any other edit ends the preview.
 *
 * One edit at a time is simulated and drawn. The latest edit then follows, and those in between are
 * skipped, so results keep arriving however fast the pointer moves.
 *
 * The document emits "preview" when a preview begins or ends.
 */

#include "document/document.h"

G_BEGIN_DECLS

void quo_document_begin_preview (QuoDocument *self);
void quo_document_preview (QuoDocument *self, QuoScenario *edited);
void quo_document_end_preview (QuoDocument *self, QuoScenario *edited, const char *name);
void quo_document_hold_preview (QuoDocument *self);
void quo_document_release_preview (QuoDocument *self);
gboolean quo_document_is_previewing (QuoDocument *self);
QuoRun *quo_document_original_run (QuoDocument *self);
gboolean quo_document_preview_causes_finding (QuoDocument *self);
gboolean quo_document_shows_future (QuoDocument *self);
gboolean quo_document_omits_future (QuoDocument *self);
gboolean quo_document_is_moving (QuoDocument *self);
void quo_document_withhold_future (QuoDocument *self, gboolean is_withheld);
void quo_document_hold_future (QuoDocument *self);
void quo_document_keep_in_sight (QuoDocument *self, QuoTime last);
QuoTime quo_document_time_in_sight (QuoDocument *self);
void quo_document_show_future (QuoDocument *self);

G_END_DECLS
