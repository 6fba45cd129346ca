/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "export/request.h"

G_BEGIN_DECLS

gboolean quo_export_check_exercise (const QuoExportRequest *request, GError **error);
QuoScene *quo_export_draw_exercise (QuoExportRequest *request, GString *subtitle);

G_END_DECLS
