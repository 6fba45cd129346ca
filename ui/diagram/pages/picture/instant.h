/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The moment that a picture without a time axis shows. */

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

gboolean quo_picture_lacks_instant (const QuoPicture *picture, const QuoDiagramClass *view);
void quo_picture_choose_instant (QuoPicture *picture, const QuoDiagramClass *view, QuoRun *run);
char *quo_picture_describe_instant (QuoDiagram *diagram, const QuoView *view);
gboolean quo_view_class_shows_instant (const QuoDiagramClass *view);

G_END_DECLS
