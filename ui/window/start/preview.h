/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Simulates a bundled scenario in a worker thread, and draws its thumbnail. */

#include "document/job.h"
#include "scenario/scenario.h"
#include "scene/scene.h"
#include "scene/theme.h"
#include "window/start/gallery.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

const char *quo_preview_choose_view (QuoScenario *scenario, guint step);
QuoScene *quo_preview_draw (QuoScenario *scenario,
                            guint step,
                            QuoMetrics *metrics,
                            const volatile gint *is_cancelled,
                            GError **error);
QuoJob *quo_preview_start (const QuoGalleryItem *item,
                           guint step,
                           QuoThemeKind theme,
                           int scale,
                           QuoJobDone done,
                           gpointer user_data);

G_END_DECLS
