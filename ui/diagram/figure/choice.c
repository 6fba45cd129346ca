/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/figure/figure.h"

#include "diagram/classes-private.h"

const QuoDiagramClass *
quo_figure_choose (QuoRun *run, QuoPicture *picture)
{
  picture->hidden |= QUO_FIGURE_MODELS | QUO_FIGURE_CARDS;
  return quo_run_trace (run) == NULL ? &quo_history_diagram : &quo_sequence_diagram;
}

char *
quo_figure_conclusion (QuoRun *run, const QuoPicture *picture)
{
  return picture->is_bare ? NULL : g_strdup (quo_run_summary (run));
}
