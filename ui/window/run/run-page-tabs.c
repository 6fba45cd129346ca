/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The left pane as the main diagram, which tabs choose. The right pane is then its companion or the
 * algorithm, or is hidden. Learn and a comparison arrange the panes themselves. */

#include "window/run/run-page-private.h"

#include "widget/names.h"
#include "widget/parts.h"

#include <glib/gi18n-lib.h>

#define COMPANION_WIDTH 340

/* Returns whether the page shows tabs now. */
gboolean
quo_run_page_has_tabs (QuoRunPage *self)
{
  return self->tabbed.tabs != NULL && self->layout != QUO_LAYOUT_LEARN
         && !self->tabbed.is_comparing;
}

static gboolean
is_offered (QuoRunPage *self, const char *view)
{
  QuoRun *run = quo_document_run (self->document);

  return run == NULL || quo_diagram_class_find (view)->is_offered (run);
}

/* Returns the view beside the main diagram, or NULL. */
static const char *
choose_side_view (QuoRunPage *self)
{
  const QuoTabState *state = &self->tabbed;

  if (state->shows_algorithm)
    return "algorithm";

  gboolean has_companion = state->companion != NULL && state->companion_tab == state->main_view
                           && is_offered (self, state->companion);

  return has_companion && !quo_run_page_is_narrow (self) ? state->companion : NULL;
}

static void
arrange_panes (QuoRunPage *self)
{
  const char *side_view = choose_side_view (self);

  self->crowded = NULL;
  quo_run_page_set_pane_visible (self, self->left, TRUE);
  if (side_view == NULL)
    quo_run_page_set_pane_visible (self, self->right, FALSE);
  quo_pane_set_view (self->left, self->tabbed.main_view);
  quo_pane_set_view (self->right, side_view);
  if (side_view != NULL)
    quo_run_page_set_pane_visible (self, self->right, TRUE);
}

/* Makes the panes and their heads agree with the state. */
void
quo_run_page_arrange_tabs (QuoRunPage *self)
{
  QuoTabState *state = &self->tabbed;
  gboolean has_tabs = quo_run_page_has_tabs (self);

  if (state->is_arranging || state->algorithm_toggle == NULL)
    return;
  state->is_arranging = TRUE;
  if (has_tabs)
    arrange_panes (self);
  quo_pane_set_tabs (self->left, has_tabs ? state->tabs->views : NULL);
  quo_pane_set_companion (self->right, has_tabs);
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (state->algorithm_toggle),
                                state->shows_algorithm);
  gtk_widget_set_visible (state->algorithm_toggle, has_tabs && is_offered (self, "algorithm"));
  gtk_widget_set_visible (state->close_button, has_tabs);
  state->is_arranging = FALSE;
}

/* The split is placed again after the next frame. */
static void
rearrange (QuoRunPage *self)
{
  self->split_length = 0;
  quo_run_page_arrange_tabs (self);
  quo_run_page_stack_panes (self);
}

static const QuoTabs *
find_tabs (QuoRunPage *self)
{
  return quo_protocol_tabs (
    &quo_scenario_protocol (quo_document_scenario (self->document))->declaration);
}

static const char *
intern_view (const char *id)
{
  return id != NULL && quo_diagram_class_find (id) != NULL ? g_intern_string (id) : NULL;
}

/**
 * quo_run_page_open_tabs:
 * @main_view: (nullable): %NULL, or an unknown view, stands for the first tab with its companion
 * @companion: (nullable): of @main_view
 */
void
quo_run_page_open_tabs (QuoRunPage *self, const char *main_view, const char *companion)
{
  QuoTabState *state = &self->tabbed;
  const QuoTabs *tabs = find_tabs (self);
  gboolean is_chosen = intern_view (main_view) != NULL;

  state->tabs = tabs;
  state->main_view = intern_view (is_chosen ? main_view : tabs->views[0]);
  state->companion = intern_view (companion != NULL && is_chosen ? companion : tabs->companion);
  state->companion_tab = companion != NULL ? state->main_view : intern_view (tabs->views[0]);
  state->shows_algorithm = FALSE;
  /* A file that was saved on the first tab without its companion had it closed. */
  if (is_chosen && companion == NULL && state->companion_tab == state->main_view)
    state->companion = NULL;
  self->active = self->left;
  rearrange (self);
  quo_run_page_show_bars (self);
}

/* Returns to two equal panes. */
void
quo_run_page_close_tabs (QuoRunPage *self)
{
  if (self->tabbed.tabs == NULL)
    return;
  self->tabbed.tabs = NULL;
  self->tabbed.shows_algorithm = FALSE;
  self->is_folded_by_file = TRUE;
  rearrange (self);
  quo_run_page_show_bars (self);
}

/* Shows @view beside the main diagram, or in its place if there is no room. NULL closes it. */
void
quo_run_page_set_companion (QuoRunPage *self, const char *view)
{
  QuoTabState *state = &self->tabbed;

  state->shows_algorithm = g_strcmp0 (view, "algorithm") == 0;
  if (!state->shows_algorithm && view != NULL && quo_run_page_is_narrow (self))
    state->main_view = intern_view (view);
  else if (!state->shows_algorithm)
    {
      state->companion = intern_view (view);
      state->companion_tab = state->main_view;
    }
  rearrange (self);
}

/* Algorithm takes the place of the companion, and keeps the main diagram. */
void
quo_run_page_set_algorithm (QuoRunPage *self, gboolean is_shown)
{
  if (!quo_run_page_has_tabs (self) || is_shown == self->tabbed.shows_algorithm)
    return;
  if (is_shown)
    quo_player_pause (self->player);
  self->tabbed.shows_algorithm = is_shown;
  rearrange (self);
}

/* Returns the pane that Export and Copy Image draw. Of two equal panes it is the right one, unless
 * that only adds to the left one. */
QuoPane *
quo_run_page_main_pane (QuoRunPage *self)
{
  static const char *const additions[] = { "spread", "algorithm", NULL };
  gboolean has_both = gtk_widget_get_visible (GTK_WIDGET (self->left))
                      && gtk_widget_get_visible (GTK_WIDGET (self->right));

  if (!has_both || self->layout == QUO_LAYOUT_LEARN || quo_run_page_answer_pane (self) != NULL)
    return quo_run_page_active_pane (self);
  return quo_run_page_has_tabs (self) || g_strv_contains (additions, quo_pane_view (self->right))
           ? self->left
           : self->right;
}

static gboolean
is_user_change (QuoRunPage *self)
{
  return quo_run_page_has_tabs (self) && !self->tabbed.is_arranging;
}

static void
on_main_view (QuoRunPage *self)
{
  if (!is_user_change (self))
    return;
  self->tabbed.main_view = intern_view (quo_pane_view (self->left));
  self->tabbed.shows_algorithm &= !g_str_equal (self->tabbed.main_view, "algorithm");
  self->active = self->left;
  rearrange (self);
}

static void
on_side_view (QuoRunPage *self)
{
  if (is_user_change (self))
    quo_run_page_set_companion (self, quo_pane_view (self->right));
}

static void
on_algorithm_toggled (QuoRunPage *self, GtkToggleButton *toggle)
{
  if (is_user_change (self))
    quo_run_page_set_algorithm (self, gtk_toggle_button_get_active (toggle));
}

static void
on_close (QuoRunPage *self)
{
  if (self->tabbed.shows_algorithm)
    quo_run_page_set_algorithm (self, FALSE);
  else
    quo_run_page_set_companion (self, NULL);
}

static void
on_show_beside (GSimpleAction *action, GVariant *view, gpointer self)
{
  quo_run_page_set_companion (self, g_variant_get_string (view, NULL));
}

/* Another protocol has other tabs. */
static void
on_run (QuoRunPage *self)
{
  gboolean has_scenario = quo_document_scenario (self->document) != NULL;

  if (self->tabbed.tabs == NULL || !has_scenario || quo_document_run (self->document) == NULL)
    return;
  if (find_tabs (self) != self->tabbed.tabs || !is_offered (self, self->tabbed.main_view))
    quo_run_page_open_tabs (self, NULL, NULL);
  else
    quo_run_page_arrange_tabs (self);
}

static void
set_comparing (QuoRunPage *self, gboolean is_comparing)
{
  if (self->tabbed.tabs == NULL)
    return;
  /* Both panes of a comparison show the view of the right one. */
  if (is_comparing && quo_run_page_has_tabs (self))
    {
      self->tabbed.is_comparing = TRUE;
      quo_pane_set_view (self->right, self->tabbed.main_view);
    }
  self->tabbed.is_comparing = is_comparing;
  rearrange (self);
}

static void
on_comparing (QuoRunPage *self)
{
  set_comparing (self, TRUE);
}

static void
on_compared (QuoRunPage *self)
{
  set_comparing (self, FALSE);
  self->tabbed.is_comparing = FALSE;
}

static void
add_buttons (QuoRunPage *self)
{
  const QuoDiagramClass *algorithm = quo_diagram_class_find ("algorithm");
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", _ (algorithm->title), "ellipsize",
                                   PANGO_ELLIPSIZE_END, NULL);
  GtkWidget *toggle
    = g_object_new (GTK_TYPE_TOGGLE_BUTTON, "child", label, "valign", GTK_ALIGN_CENTER,
                    "tooltip-text", _ (algorithm->summary), "visible", FALSE, NULL);
  GtkWidget *close = g_object_new (GTK_TYPE_BUTTON, "icon-name", "window-close-symbolic",
                                   "has-frame", FALSE, "valign", GTK_ALIGN_CENTER, "tooltip-text",
                                   _ ("Close This View"), "visible", FALSE, NULL);

  gtk_widget_add_css_class (toggle, "algorithm-toggle");
  quo_set_name (toggle, _ (algorithm->title));
  quo_set_name (close, _ ("Close This View"));
  quo_pane_add_tool (self->left, toggle);
  quo_pane_add_tool (self->right, close);
  g_signal_connect_swapped (toggle, "toggled", G_CALLBACK (on_algorithm_toggled), self);
  g_signal_connect_swapped (close, "clicked", G_CALLBACK (on_close), self);
  self->tabbed.algorithm_toggle = toggle;
  self->tabbed.close_button = close;
}

/* To be called once the page has its document, and before quo_run_page_init_layouts(). */
void
quo_run_page_init_tabs (QuoRunPage *self)
{
  const GActionEntry entries[] = { { "show-beside", on_show_beside, "s" } };
  g_autoptr (GSimpleActionGroup) actions = g_simple_action_group_new ();

  self->tabbed.companion_width = COMPANION_WIDTH;
  add_buttons (self);
  g_action_map_add_action_entries (G_ACTION_MAP (actions), entries, G_N_ELEMENTS (entries), self);
  gtk_widget_insert_action_group (GTK_WIDGET (self->left), "tabs", G_ACTION_GROUP (actions));
  g_signal_connect_swapped (self->left, "notify::view", G_CALLBACK (on_main_view), self);
  g_signal_connect_swapped (self->right, "notify::view", G_CALLBACK (on_side_view), self);
  g_signal_connect_swapped (self->document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (self->runs, "comparing", G_CALLBACK (on_comparing), self);
  g_signal_connect_swapped (self->runs, "compared", G_CALLBACK (on_compared), self);
}
