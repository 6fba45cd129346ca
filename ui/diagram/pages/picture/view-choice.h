/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which view shows a run best. */

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

const QuoDiagramClass *quo_figure_choose (QuoRun *run, QuoPicture *picture);
gboolean quo_figure_show_conflict (QuoRun *run, QuoPicture *picture, GStringChunk *texts);

G_END_DECLS
