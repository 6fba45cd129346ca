/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What consistency costs: six patterns under one workload, measured while it is moved. */

#include "scenario/scenario.h"
#include "scene/scene.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SPECTRUM_PAGE (quo_spectrum_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoSpectrumPage, quo_spectrum_page, QUO, SPECTRUM_PAGE, GtkWidget)

/* Signals: "open-run" (pointer, a QuoScenario; uint, an event of its run); "measured",
 * when there are new figures. */

GtkWidget  *quo_spectrum_page_new          (void);
void        quo_spectrum_page_set_theme    (QuoSpectrumPage *self,
                                            QuoThemeKind     theme);
void        quo_spectrum_page_set_scenario (QuoSpectrumPage *self,
                                            QuoScenario     *scenario);
void        quo_spectrum_page_use_scenario (QuoSpectrumPage *self,
                                            gboolean         is_used);
GtkWidget  *quo_spectrum_page_scale        (QuoSpectrumPage *self,
                                            const char      *name);
guint       quo_spectrum_page_n_seeds      (QuoSpectrumPage *self);
gboolean    quo_spectrum_page_is_measuring (QuoSpectrumPage *self);
QuoScene   *quo_spectrum_page_draw         (QuoSpectrumPage *self);

G_END_DECLS
