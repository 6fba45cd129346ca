/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The answer in the sidebar: its facts, cause and remedies, further tests and earlier runs. */

#include "scene/theme.h"
#include "window/panels/search-panel.h"

G_BEGIN_DECLS

#define QUO_TYPE_ANSWER_PANEL (quo_answer_panel_get_type ())
G_DECLARE_FINAL_TYPE (QuoAnswerPanel, quo_answer_panel, QUO, ANSWER_PANEL, GtkBox)

GtkWidget *quo_answer_panel_new (QuoDocument *document);
void quo_answer_panel_set_theme (QuoAnswerPanel *self, QuoThemeKind theme);
QuoSearchPanel *quo_answer_panel_search (QuoAnswerPanel *self);
guint quo_answer_panel_n_database_runs (QuoAnswerPanel *self);

G_END_DECLS
