/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "export/request.h"

G_BEGIN_DECLS

const char *quo_export_run_title (QuoRun *run);
gboolean quo_export_fits_title (const char *question);
void quo_export_take_stored_default (QuoExportRequest *request);
void quo_export_fill_in (QuoExportRequest *request, GStringChunk *texts);
const QuoDiagramClass *quo_export_choose_slide_view (const QuoExportRequest *request);

G_END_DECLS
