/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "inside.h"

#include "widget/timeline/scrubber-private.h"
#include "window/advise/pattern-card.h"
#include "window/run/run-page-private.h"
#include "window/window-private.h"

/* Returns the widget of @type below @root that *@n_skipped others precede, or NULL. */
static gpointer
search_below (GtkWidget *root, GType type, guint *n_skipped)
{
  GtkWidget *found = NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    if (G_TYPE_CHECK_INSTANCE_TYPE (child, type) && (*n_skipped)-- == 0)
      found = child;
    else
      found = search_below (child, type, n_skipped);
  return found;
}

static gpointer
nth_below (gpointer root, GType type, guint nth)
{
  gpointer found = search_below (root, type, &nth);

  g_assert_nonnull (found);
  return found;
}

/* Returns the first widget of @type below @root that has @css_class. */
static gpointer
styled_below (gpointer root, GType type, const char *css_class)
{
  guint nth = 0;

  while (!gtk_widget_has_css_class (nth_below (root, type, nth), css_class))
    nth++;
  return nth_below (root, type, nth);
}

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

QuoEditReview *
quo_run_page_review (QuoRunPage *self)
{
  return self->review;
}

QuoAdvicePanel *
quo_guide_page_panel (QuoGuidePage *self)
{
  return nth_below (self, QUO_TYPE_ADVICE_PANEL, 0);
}

const char *
quo_quorum_tuner_text (QuoQuorumTuner *self)
{
  GtkWidget *columns = gtk_widget_get_parent (nth_below (self, GTK_TYPE_GRID, 0));

  return gtk_label_get_text (GTK_LABEL (gtk_widget_get_next_sibling (columns)));
}

/* The order is N, R, W. */
GtkWidget *
quo_quorum_tuner_spin (QuoQuorumTuner *self, guint nth)
{
  return nth_below (self, GTK_TYPE_SPIN_BUTTON, nth);
}

GtkWidget *
quo_spectrum_page_head (QuoSpectrumPage *self, guint pattern)
{
  return nth_below (self, QUO_TYPE_PATTERN_CARD, pattern);
}

void
quo_strategy_page_select (QuoStrategyPage *self, guint nth)
{
  GtkListBox *list = nth_below (self, GTK_TYPE_LIST_BOX, 0);

  gtk_list_box_select_row (list, gtk_list_box_get_row_at_index (list, (int) nth));
}

QuoQuestionnaire *
quo_strategy_page_questionnaire (QuoStrategyPage *self)
{
  return nth_below (self, QUO_TYPE_QUESTIONNAIRE, 0);
}

QuoAdvicePanel *
quo_strategy_page_panel (QuoStrategyPage *self)
{
  return nth_below (self, QUO_TYPE_ADVICE_PANEL, 0);
}

/* Returns "" while no outcome is shown. */
const char *
quo_strategy_page_outcome (QuoStrategyPage *self)
{
  GtkWidget *box = styled_below (self, GTK_TYPE_BOX, "scene");
  GtkLabel *label = nth_below (box, GTK_TYPE_LABEL, 0);

  return gtk_widget_get_visible (box) ? gtk_label_get_text (label) : "";
}

GtkTextBuffer *
quo_cluster_text_buffer (QuoClusterText *self)
{
  return gtk_text_view_get_buffer (nth_below (self, GTK_TYPE_TEXT_VIEW, 0));
}

/* Returns NULL while no error is shown. */
const char *
quo_form_field_error (QuoFormField *self)
{
  gpointer label = styled_below (self, GTK_TYPE_LABEL, "tone-bad");

  return gtk_widget_get_visible (label) ? gtk_label_get_text (label) : NULL;
}

gboolean
quo_find_bar_is_open (QuoFindBar *self)
{
  return gtk_search_bar_get_search_mode (nth_below (self, GTK_TYPE_SEARCH_BAR, 0));
}

GtkEditable *
quo_find_bar_entry (QuoFindBar *self)
{
  return nth_below (self, GTK_TYPE_SEARCH_ENTRY, 0);
}

const char *
quo_find_bar_note (QuoFindBar *self)
{
  GtkWidget *row = gtk_widget_get_parent (GTK_WIDGET (quo_find_bar_entry (self)));

  return gtk_label_get_text (GTK_LABEL (gtk_widget_get_last_child (row)));
}

void
quo_presentation_press (QuoPresentation *self, guint keyval)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (self));
  gboolean is_handled = FALSE;

  for (guint i = 0; i < g_list_model_get_n_items (controllers) && !is_handled; i++)
    {
      g_autoptr (GObject) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_KEY (controller))
        g_signal_emit_by_name (controller, "key-pressed", keyval, 0, 0, &is_handled);
    }
  g_assert_true (is_handled);
}

const char *
quo_story_strip_text (QuoStoryStrip *self)
{
  return gtk_label_get_text (
    GTK_LABEL (gtk_widget_get_template_child (GTK_WIDGET (self), QUO_TYPE_STORY_STRIP, "text")));
}
