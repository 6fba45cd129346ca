/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The default figure of a run: which view shows it best, and what it concludes. */

#include "diagram/picture/picture.h"

G_BEGIN_DECLS

const QuoDiagramClass *quo_figure_choose (QuoRun *run, QuoPicture *picture);
gboolean quo_figure_show_conflict (QuoRun *run, QuoPicture *picture, GStringChunk *texts);
gboolean quo_figure_has_wrong_answer (QuoTrace *trace, const QuoProblem *problem);
char *quo_figure_own_conclusion (QuoRun *run);
char *quo_figure_conclusion (QuoRun *run, const QuoPicture *picture);
const QuoVerdict *quo_figure_expected_verdict (QuoRun *run);
const QuoProblem *quo_figure_problem (QuoRun *run, const QuoView *view);
guint32 quo_figure_find_recovery (QuoRun *run, const QuoView *view, const QuoProblem *problem);
char *quo_figure_recovery_text (QuoRun *run, const QuoView *view, const QuoProblem *problem);

G_END_DECLS
