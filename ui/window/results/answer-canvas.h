/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The diagram that explains an answer, above the preview of its remedy. The sidebar directs it with
 * the actions "answer.show-answer", "show-model", "show-event" (uint32) and "show-preview". */

#include "widget/pane/pane.h"

G_BEGIN_DECLS

#define QUO_TYPE_ANSWER_CANVAS (quo_answer_canvas_get_type ())
G_DECLARE_FINAL_TYPE (QuoAnswerCanvas, quo_answer_canvas, QUO, ANSWER_CANVAS, GtkBox)

QuoAnswerCanvas *quo_answer_canvas_new (QuoDocument *document);
void quo_answer_canvas_set_theme (QuoAnswerCanvas *self, QuoThemeKind theme);
void quo_answer_canvas_set_following (QuoAnswerCanvas *self, gboolean is_following);
QuoPane *quo_answer_canvas_pane (QuoAnswerCanvas *self);
GActionGroup *quo_answer_canvas_actions (QuoAnswerCanvas *self);

G_END_DECLS
