/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "inside.h"

#include "widget/scrubber-private.h"
#include "window/run/run-page-private.h"
#include "window/window-private.h"

QuoDocument *
quo_window_document (QuoWindow *self)
{
  g_assert (QUO_IS_WINDOW (self));
  return self->document;
}

QuoPlayer *
quo_window_player (QuoWindow *self)
{
  g_assert (QUO_IS_WINDOW (self));
  return self->player;
}

QuoRunPage *
quo_window_page (QuoWindow *self)
{
  g_assert (QUO_IS_WINDOW (self));
  return self->page;
}

QuoStartPage *
quo_window_start_page (QuoWindow *self)
{
  g_assert (QUO_IS_WINDOW (self));
  return self->start_page;
}

QuoStoryStrip *
quo_run_page_story (QuoRunPage *self)
{
  return self->story;
}

/* Returns NULL until the editor has been shown. */
QuoClusterText *
quo_run_page_text (QuoRunPage *self)
{
  return self->text;
}

/* Gives all the room to the view of the left (0) or right (1) pane, or opens a companion if there
 * is none. */
void
quo_run_page_toggle_only (QuoRunPage *self, guint nth)
{
  GtkWidget *other = GTK_WIDGET (nth == 0 ? self->right : self->left);
  const char *main_view = self->tabbed.main_view;
  const char *side_view = g_intern_string (quo_pane_view (self->right));

  if (self->is_free)
    quo_run_page_set_pane_visible (self, QUO_PANE (other), !gtk_widget_get_visible (other));
  else if (gtk_widget_get_visible (GTK_WIDGET (self->right)))
    {
      quo_runs_strip_end_comparison (self->runs);
      quo_run_page_set_companion (self, NULL);
      quo_run_page_set_main_view (self, nth == 0 ? main_view : side_view);
      if (!self->tabbed.shows_algorithm)
        quo_tab_state_set_companion (&self->tabbed, NULL);
      quo_run_page_arrange_tabs (self);
    }
  else if (side_view != main_view)
    quo_run_page_set_companion (self, side_view);
  else
    quo_run_page_set_companion (self, g_str_equal (main_view, "network") ? "sequence" : "network");
}

guint
quo_scrubber_n_marks (QuoScrubber *self)
{
  return self->marks->len;
}

/* Returns the label of the nth mark by time. The outputs may be NULL. */
const char *
quo_scrubber_mark (QuoScrubber *self, guint nth, QuoTime *ret_time, QuoTone *ret_tone)
{
  g_assert (nth < self->marks->len);

  const QuoTimeMark *mark = &g_array_index (self->marks, QuoTimeMark, nth);

  if (ret_time != NULL)
    *ret_time = mark->time;
  if (ret_tone != NULL)
    *ret_tone = mark->tone;
  return mark->label;
}
