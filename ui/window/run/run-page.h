/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An open document: its verdict, and the lesson or the canvas and sidebar of Investigate. */

#include "document/edit-review.h"
#include "scenario/starter.h"
#include "widget/pane/pane.h"
#include "window/common/layout.h"
#include "window/common/settings.h"
#include "window/editor/cluster-text.h"
#include "window/learn/learn-page.h"
#include "window/run/find-bar.h"
#include "window/run/sidebar.h"
#include "window/run/story-strip.h"
#include "window/faults/timeline-bar.h"

G_BEGIN_DECLS

#define QUO_TYPE_RUN_PAGE (quo_run_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoRunPage, quo_run_page, QUO, RUN_PAGE, GtkWidget)

/* Signals: "layout-changed", "sidebar-changed", and "notice" (a text) when a change of layout
 * changes the run. */

void            quo_run_page_set_document (QuoRunPage   *self,
                                           QuoDocument  *document,
                                           QuoPlayer    *player,
                                           GSettings    *settings);
void            quo_run_page_set_theme    (QuoRunPage   *self,
                                           QuoThemeKind  theme);
QuoPane        *quo_run_page_pane         (QuoRunPage   *self,
                                           guint         nth);
QuoPane        *quo_run_page_active_pane  (QuoRunPage   *self);
QuoDiagramView *quo_run_page_shown_view   (QuoRunPage   *self,
                                           QuoPane      *pane);
QuoTimelineBar   *quo_run_page_transport    (QuoRunPage   *self);
QuoFindBar     *quo_run_page_find_bar     (QuoRunPage   *self);
void            quo_run_page_show_view    (QuoRunPage   *self,
                                           const char   *view);
void            quo_run_page_show_beside  (QuoRunPage   *self,
                                           const char   *view);
gboolean        quo_run_page_may_close    (QuoRunPage   *self);
void            quo_run_page_show_step    (QuoRunPage   *self,
                                           guint         step);

QuoLayout       quo_run_page_layout       (QuoRunPage   *self);
void            quo_run_page_set_layout   (QuoRunPage   *self,
                                           QuoLayout     layout);
void            quo_run_page_investigate  (QuoRunPage   *self);
void            quo_run_page_show_details (QuoRunPage   *self);

QuoSidebar *quo_run_page_sidebar (QuoRunPage *self);
void quo_run_page_show_sidebar (QuoRunPage *self, QuoSidebarPanel panel);
void quo_run_page_set_sidebar_visible (QuoRunPage *self, gboolean is_visible);
gboolean quo_run_page_can_use_sidebar (QuoRunPage *self);
void quo_run_page_show_form (QuoRunPage *self, const char *part);
gboolean quo_run_page_is_explaining (QuoRunPage *self);
void quo_run_page_leave_answer (QuoRunPage *self);

gboolean quo_run_page_shows_text (QuoRunPage *self);
void quo_run_page_hide_text (QuoRunPage *self);

QuoLessonPlayer *quo_run_page_lesson (QuoRunPage *self);
QuoLearnPage *quo_run_page_shown_lesson (QuoRunPage *self);
void quo_run_page_adopt_lesson_view (QuoRunPage *self);
gboolean quo_run_page_has_shown_solution (QuoRunPage *self);
void quo_run_page_play_starter (QuoRunPage *self, const QuoStarter *starter);
void quo_run_page_play_file (QuoRunPage *self);
gboolean quo_run_page_has_tabs (QuoRunPage *self);
QuoPane *quo_run_page_main_pane (QuoRunPage *self);
void quo_run_page_focus_picture (QuoRunPage *self);

gboolean quo_run_page_may_go_on (QuoRunPage *self);
void quo_run_page_play (QuoRunPage *self);

G_END_DECLS
