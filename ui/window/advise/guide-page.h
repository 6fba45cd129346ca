/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Help me choose: the way through the questions, and where it leads beside it. */

#include "scene/scene.h"
#include "window/advise/advice-panel.h"
#include "window/advise/questionnaire.h"

G_BEGIN_DECLS

#define QUO_TYPE_GUIDE_PAGE (quo_guide_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoGuidePage, quo_guide_page, QUO, GUIDE_PAGE, GtkWidget)

GtkWidget        *quo_guide_page_new           (void);
void              quo_guide_page_set_theme     (QuoGuidePage *self,
                                                QuoThemeKind  theme);
void              quo_guide_page_begin_again   (QuoGuidePage *self);
const char       *quo_guide_page_name          (QuoGuidePage *self);
QuoQuestionnaire *quo_guide_page_questionnaire (QuoGuidePage *self);
QuoScene         *quo_guide_page_draw          (QuoGuidePage *self);

G_END_DECLS
