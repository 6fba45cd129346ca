/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The picture of a narration step: its subject, up to the time shown. */

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

typedef struct _QuoPictureStep QuoPictureStep;

QuoPictureStep *quo_picture_step_new (QuoDiagram *diagram, const QuoPicture *picture, QuoTime time);
void quo_picture_step_free (QuoPictureStep *self);
gboolean quo_picture_step_show (QuoPictureStep *self, QuoView *view);
void quo_picture_step_report (QuoScene *scene);
QuoRelevance *quo_picture_narrated_levels (QuoRun *run);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoPictureStep, quo_picture_step_free)

G_END_DECLS
