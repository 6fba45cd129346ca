/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The narration steps of a run: when its anchors occur, and the runs of steps that set controls. */

#include "run/run.h"
#include "scenario/captions.h"
#include "scenario/controls.h"
#include "scenario/lesson.h"

G_BEGIN_DECLS

guint32 quo_run_anchor_event (QuoRun *self, const QuoJson *anchor);
guint32 quo_run_anchor_moment (QuoRun *self, const QuoJson *anchor);
QuoTime quo_run_anchor_time (QuoRun *self, const QuoJson *anchor);
QuoTime quo_run_find_time (QuoRun *self, const QuoJson *object, const char *key, QuoTime otherwise);
gboolean quo_anchor_counts (QuoFind *filter, QuoTrace *trace, guint32 event);
const QuoStoryStep *quo_run_story (QuoRun *self, guint step);
QuoTime quo_run_step_from (QuoRun *self, guint step);
gboolean quo_run_has_step (QuoRun *self, guint step);
gboolean quo_run_has_any_step (QuoRun *self);
QuoTime quo_run_step_place (QuoRun *self, guint step);
QuoTime quo_run_caption_horizon (QuoRun *self, QuoCaptionId id);
gboolean quo_run_hides_step (QuoRun *self, guint step);
gboolean quo_run_is_outdated (QuoRun *self, QuoCaptionId id);
gboolean quo_run_departs_from_story (QuoRun *self);
const char *quo_run_conclusion (QuoRun *self);
QuoRun *quo_run_of_step (QuoRun *self, guint step, const volatile gint *is_cancelled);
QuoControls *quo_run_controls (QuoRun *self, GError **error);

G_END_DECLS
