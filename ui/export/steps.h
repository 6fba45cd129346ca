/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The exports of a run step by step. quo_export() calls these; others make a QuoExportRequest. */

#include "diagram/pages/lesson/beats.h"
#include "export/request.h"
#include "scene/finish.h"

G_BEGIN_DECLS

/* steps.c */
QuoLessonBeats *
quo_export_beats_new (const QuoExportRequest *request, QuoMetrics *metrics, GError **error);
gboolean
quo_export_steps (const QuoExportRequest *request, QuoExportResult *result, GError **error);

/* scenes.c */
gboolean quo_export_write_scenes (const QuoExportRequest *request,
                                  GPtrArray *scenes,
                                  QuoExportResult *result,
                                  GError **error);
void quo_export_list_omissions (GPtrArray *scenes, QuoCoverage coverage, QuoExportResult *result);

void quo_export_choose_slide_size (QuoExportRequest *request);

G_END_DECLS
