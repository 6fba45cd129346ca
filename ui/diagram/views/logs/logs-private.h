/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of the logs view: see logs.c. */

#include "diagram/shared/table/table.h"

G_BEGIN_DECLS

/* The part of the gutter for the button of an initial epoch, px. */
#define QUO_LOGS_EPOCH_WIDTH 80.0

/* initial.c */
gboolean quo_logs_is_editable (const QuoLogs *self, const QuoView *view);
char *quo_logs_find_warning (const QuoLogs *self);
double quo_logs_measure_warning (const QuoLogs *self, double width);
void quo_logs_draw_edit_controls (QuoLogsFrame *frame);

/* layout.c */
QuoLogsLayout quo_logs_lay_out (QuoLogs *self, const QuoView *view);

/* notes.c */
double quo_logs_notes_width (const QuoLogs *self, const QuoView *view, gboolean is_stacked);
void quo_logs_draw_notes (QuoLogsFrame *frame);
void quo_logs_add_commit_signs (const QuoDeclaration *declaration,
                                const QuoLogsSchema *schema,
                                QuoSigns *signs);
void quo_logs_collect_signs (const QuoLogs *self, const QuoView *view, QuoSigns *signs);

G_END_DECLS
