/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The views that a file is saved with, and those in which it opens. */

#include "window/run/run-page-private.h"

#include "record/record.h"
#include "scenario/view.h"
#include "sim/meaning.h"
#include "window/common/shipped.h"
#include "window/run/run-page-algorithm.h"
#include "json/members.h"

/* With more nodes the columns of a sequence diagram cannot be told apart. */
#define COLUMNS_MAX 40

/* The window draws these in Space-time, but versions before 0.5.0 did not save their views. */
static gboolean
is_sketch_of_clocks (QuoScenario *scenario)
{
  return quo_json_get (quo_scenario_json (scenario), "saved-with") != NULL
         && quo_declaration_is_about (&quo_scenario_protocol (scenario)->declaration,
                                      QUO_ABOUT_CLOCKS);
}

/* Chooses the story's first view, or else one that suits many nodes or clocks, or else the last
 * one used. */
static char *
choose_right_view (QuoRunPage *self, QuoScenario *scenario)
{
  static const char *const for_many[] = { "spread", "states" };

  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      const char *view = quo_scenario_story (scenario, i)->show;

      if (view != NULL && g_strcmp0 (view, quo_pane_view (self->left)) != 0
          && quo_diagram_class_find (view) != NULL)
        return g_strdup (view);
    }
  for (guint i = 0; scenario != NULL && i < G_N_ELEMENTS (for_many); i++)
    if (quo_scenario_n_nodes (scenario) > COLUMNS_MAX
        && quo_view_is_offered (for_many[i], &quo_scenario_protocol (scenario)->declaration))
      return g_strdup (for_many[i]);
  if (scenario != NULL && is_sketch_of_clocks (scenario))
    return g_strdup ("space-time");
  return quo_settings_get_string (self->settings, "right-view");
}

/* A file without views leaves the panes as the user has folded them. */
static void
fold_panes (QuoRunPage *self, const QuoJson *views)
{
  const char *left = quo_json_get_text (views, "left"), *right = quo_json_get_text (views, "right");

  if (self->is_free || (views == NULL && !self->is_folded_by_file))
    return;
  self->crowded = NULL;
  self->is_folded_by_file = (left == NULL) != (right == NULL);
  quo_run_page_set_pane_visible (self, self->left, TRUE);
  quo_run_page_set_pane_visible (self, self->right, TRUE);
  if (self->is_folded_by_file)
    quo_run_page_set_pane_visible (self, left == NULL ? self->left : self->right, FALSE);
  quo_run_page_show_panels (self);
}

/* Returns whether the file names a main diagram, or is one of the start page. */
static gboolean
open_stored_tabs (QuoRunPage *self, const QuoJson *views)
{
  const char *front = quo_json_get_text (views, "front"), *left = quo_json_get_text (views, "left");
  gboolean has_main = front != NULL || quo_is_starter_file (quo_document_file (self->document));

  if (!has_main || self->layout == QUO_LAYOUT_LEARN)
    return FALSE;
  quo_run_page_open_tabs (self, front,
                          g_strcmp0 (front, left) == 0 ? quo_json_get_text (views, "right") : left);
  return TRUE;
}

/* Shows the views of a file that was just opened. A pane ignores a view that it does not know. */
void
quo_run_page_open_views (QuoRunPage *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  const QuoJson *views = quo_record_views (scenario);
  g_autofree char *left = quo_settings_get_string (self->settings, "left-view");

  if (open_stored_tabs (self, views))
    return;
  self->is_choosing = TRUE;
  quo_pane_set_view (self->left, left);
  quo_pane_set_view (self->left, quo_json_get_text (views, "left"));

  g_autofree char *right = choose_right_view (self, scenario);

  quo_pane_set_view (self->right, right);
  quo_pane_set_view (self->right, quo_json_get_text (views, "right"));
  self->is_choosing = FALSE;
  fold_panes (self, views);
}

/* Returns the member "views" of "saved-with". Returns NULL in Learn, which chooses its own. */
QuoJson *
quo_run_page_describe_views (QuoRunPage *self)
{
  if (self->layout == QUO_LAYOUT_LEARN)
    return NULL;

  QuoJson *views = quo_json_new_object ();
  const QuoTabState *state = &self->tabbed;

  if (state->tabs != NULL)
    {
      quo_json_add_text (views, "left", state->main_view);
      if (state->companion != NULL && state->companion_tab == state->main_view)
        quo_json_add_text (views, "right", state->companion);
      quo_json_add_text (views, "front", state->main_view);
      return views;
    }
  for (guint i = 0; i < 2; i++)
    {
      QuoPane *pane = quo_run_page_pane (self, i);

      if (gtk_widget_get_visible (GTK_WIDGET (pane)) || pane == self->crowded)
        quo_json_add_text (views, i == 0 ? "left" : "right", quo_pane_view (pane));
    }
  if (self->crowded != NULL)
    quo_json_add_text (views, "front", quo_pane_view (quo_run_page_active_pane (self)));
  return views;
}

/* Shows Algorithm, paused, beside the main diagram or else beside Sequence. The user's choice of
 * views for other files stays. */
void
quo_run_page_show_algorithm (QuoRunPage *self)
{
  quo_run_page_set_layout (self, QUO_LAYOUT_SCENARIO);
  quo_run_page_leave_answer (self);
  quo_player_pause (self->player);
  if (quo_run_page_has_tabs (self))
    {
      quo_run_page_set_algorithm (self, TRUE);
      return;
    }
  self->is_choosing = TRUE;
  quo_pane_set_view (self->left, "sequence");
  quo_pane_set_view (self->right, "algorithm");
  self->is_choosing = FALSE;
  self->active = self->right;
}
