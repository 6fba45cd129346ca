/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* In the Learn layout, a lesson replaces the panes. Anything else runs freely in one pane. */

#include "window/run/run-page-private.h"

#include "diagram/pages/registry.h"
#include "widget/common/parts.h"

/* A slow first run shows its progress instead of an empty lesson. */
static gboolean
has_lesson (QuoRunPage *self)
{
  if (quo_document_run (self->document) != NULL)
    return quo_lesson_player_state (self->lesson)->beat != NULL;
  return self->layout == QUO_LAYOUT_LEARN && quo_document_progress (self->document) == 0
         && quo_lesson_player_suits (quo_document_scenario (self->document));
}

static void
cover (QuoRunPage *self, gboolean is_covered)
{
  GtkWidget *page = GTK_WIDGET (self->learn_page);
  gboolean had_focus = quo_child_with_focus (GTK_WIDGET (self)) != NULL;

  if (is_covered == gtk_widget_get_visible (page))
    return;
  gtk_widget_set_child_visible (self->box, TRUE);
  gtk_widget_set_visible (page, TRUE);
  if (had_focus)
    gtk_widget_grab_focus (
      is_covered ? page : GTK_WIDGET (quo_pane_diagram_view (quo_run_page_active_pane (self))));
  gtk_widget_set_child_visible (self->box, !is_covered);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->box), GTK_ACCESSIBLE_STATE_HIDDEN, is_covered,
                               -1);
  gtk_widget_set_visible (page, is_covered);
  if (is_covered)
    quo_player_pause (self->player);
}

static void
set_free (QuoRunPage *self, gboolean is_free)
{
  if (is_free == self->is_free)
    return;
  self->is_free = is_free;
  self->followed_step = -1;
  quo_run_page_arrange_tabs (self);
  if (!is_free)
    return;
  quo_pane_set_view (self->left, "network");
  quo_run_page_set_pane_visible (self, self->right, FALSE);
}

/* Shows the lesson or the panes, with their bars. */
void
quo_run_page_choose_page (QuoRunPage *self)
{
  gboolean is_covered = has_lesson (self);

  set_free (self, self->layout == QUO_LAYOUT_LEARN && !is_covered);
  cover (self, is_covered);
  quo_run_page_show_bars (self);
}

/* Some views exist only in lessons. */
static gboolean
is_view_of_panes (const QuoDiagramClass *view)
{
  for (const QuoDiagramClass *const *listed = quo_diagram_classes (); *listed != NULL; listed++)
    if (*listed == view)
      return TRUE;
  return FALSE;
}

/* Makes the view of the lesson's step the main diagram, for Investigate or an export to start from. */
void
quo_run_page_adopt_lesson_view (QuoRunPage *self)
{
  QuoLessonBeat *beat = quo_lesson_player_state (self->lesson)->beat;

  if (beat != NULL && is_view_of_panes (beat->view))
    quo_run_page_set_main_view (self, beat->view->id);
}

static void
on_unmap (QuoRunPage *self)
{
  if (self->lesson != NULL)
    quo_lesson_player_set_automatic (self->lesson, FALSE);
}

/* To be called once the page has its document. */
void
quo_run_page_init_lesson (QuoRunPage *self)
{
  self->lesson = quo_lesson_player_new (self->document);
  self->learn_page = quo_learn_page_new (self->lesson);
  gtk_widget_set_visible (GTK_WIDGET (self->learn_page), FALSE);
  gtk_widget_set_parent (GTK_WIDGET (self->learn_page), GTK_WIDGET (self));
  g_signal_connect_swapped (self->lesson, "changed", G_CALLBACK (quo_run_page_choose_page), self);
  g_signal_connect_swapped (self->document, "notify::progress",
                            G_CALLBACK (quo_run_page_choose_page), self);
  g_signal_connect_swapped (self->document, "notify::file", G_CALLBACK (quo_run_page_choose_page),
                            self);
  g_signal_connect (self, "unmap", G_CALLBACK (on_unmap), NULL);
}

/* The player has a beat only in the Learn layout. */
QuoLessonPlayer *
quo_run_page_lesson (QuoRunPage *self)
{
  return self->lesson;
}

/* Returns the lesson's page if it covers the panes, or else NULL. */
QuoLearnPage *
quo_run_page_shown_lesson (QuoRunPage *self)
{
  return self->learn_page != NULL && gtk_widget_get_visible (GTK_WIDGET (self->learn_page))
           ? self->learn_page
           : NULL;
}

/* Gives the focus to the lesson or to the active pane. */
void
quo_run_page_focus_picture (QuoRunPage *self)
{
  gtk_widget_grab_focus (quo_run_page_shown_lesson (self) != NULL
                           ? GTK_WIDGET (self->learn_page)
                           : GTK_WIDGET (quo_pane_diagram_view (quo_run_page_active_pane (self))));
}
