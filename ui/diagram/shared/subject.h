/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a narrated interval is about. Beats and pictures of a moment both decide that here. */

#include "answer/anchor.h"
#include "diagram/shared/style/palette.h"
#include "diagram/view.h"
#include "run/narration.h"
#include "story/relevance/relevance.h"

G_BEGIN_DECLS

gboolean quo_subject_changes_field (QuoTrace *trace, guint32 event, int field);
gboolean quo_subject_changes_role (QuoTrace *trace, const QuoPalette *palette, guint32 event);
GArray *quo_subject_looked_at (QuoRun *run, const QuoNarration *narration, QuoAskKind question);
guint32 quo_subject_find (QuoTrace *trace,
                          QuoRelevance *levels,
                          guint32 from,
                          guint32 end,
                          QuoLevel lowest);
void quo_subject_raise_notes (QuoTrace *trace, QuoRelevance *levels, guint32 first, guint32 end);
QuoAnchor quo_subject_find_anchor (QuoRun *run, const QuoView *view);

G_END_DECLS
