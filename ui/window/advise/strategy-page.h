/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An application's strategy: its kinds of data, what each needs, and where it is kept. */

#include "advise/strategy.h"
#include "document/draft.h"
#include "scene/scene.h"
#include "window/advise/advice-panel.h"
#include "window/advise/questionnaire.h"

G_BEGIN_DECLS

#define QUO_TYPE_STRATEGY_PAGE (quo_strategy_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoStrategyPage, quo_strategy_page, QUO, STRATEGY_PAGE, GtkWidget)

/* Signal: "open-run" (pointer, a QuoScenario). */

GtkWidget   *quo_strategy_page_new       (QuoDraft         *draft);
void         quo_strategy_page_set_theme (QuoStrategyPage  *self,
                                          QuoThemeKind      theme);
QuoScene    *quo_strategy_page_draw      (QuoStrategyPage  *self);

/* What a person does. */
void              quo_strategy_page_add           (QuoStrategyPage  *self,
                                                   const char       *name,
                                                   const QuoAnswers *answers);
void              quo_strategy_page_remove        (QuoStrategyPage  *self);
gboolean          quo_strategy_page_rename        (QuoStrategyPage  *self,
                                                   const char       *name);
void              quo_strategy_page_run           (QuoStrategyPage  *self);
void              quo_strategy_page_open_run      (QuoStrategyPage  *self);

G_END_DECLS
