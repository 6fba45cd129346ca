/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/tab-state.h"

#include "diagram/pages/registry.h"
#include "presenter/view-choice.h"
#include "record/record.h"
#include "run/traits.h"
#include "json/members.h"

/* With more nodes, their lanes cannot be told apart. */
#define LANES_MAX 40

/* These have no protocol. */
static const QuoTabs trace_tabs = { { "sequence", "space-time", "network" }, NULL };
static const QuoTabs recording_tabs = { { "sequence", "figure", "history" }, "network" };

static const QuoTabs *
find_tabs (QuoDocument *document)
{
  QuoScenario *scenario = quo_document_scenario (document);
  QuoRun *run = quo_document_run (document);

  if (scenario != NULL)
    return quo_protocol_tabs (&quo_scenario_protocol (scenario)->declaration);
  return run == NULL || quo_run_is_foreign_trace (run) ? &trace_tabs : &recording_tabs;
}

/* Returns NULL for NULL, and for a view of a later version. */
static const char *
intern_view (const char *id)
{
  return id != NULL && quo_diagram_class_find (id) != NULL ? g_intern_string (id) : NULL;
}

static gboolean
is_algorithm (const char *view)
{
  return g_strcmp0 (view, "algorithm") == 0;
}

/* Every view is offered until there is a run. @view may be NULL. */
gboolean
quo_tab_state_offers (const QuoTabState *self, const char *view)
{
  QuoRun *run = quo_document_run (self->document);

  return intern_view (view) != NULL
         && (run == NULL || quo_diagram_class_find (view)->is_offered (run));
}

static gboolean
can_lead (const QuoTabState *self, const char *view)
{
  return quo_tab_state_offers (self, view) && !is_algorithm (view);
}

/* Returns the view in which a new file opens. */
static const char *
choose_first (const QuoTabState *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  const char *const *first = self->tabs->views;

  while (first[1] != NULL && !quo_tab_state_offers (self, *first))
    first++;

  gboolean has_too_many_lanes = scenario != NULL && quo_scenario_n_nodes (scenario) > LANES_MAX
                                && quo_diagram_class_has_axis (quo_diagram_class_find (*first));

  return intern_view (has_too_many_lanes ? "network" : *first);
}

static const char *
check_companion (const char *tab, const char *view)
{
  return g_strcmp0 (view, tab) != 0 && !is_algorithm (view) ? intern_view (view) : NULL;
}

static void
assign_companion (QuoTabState *self, const char *tab, const char *view)
{
  g_datalist_set_data (&self->companions, tab, (gpointer) check_companion (tab, view));
}

void
quo_tab_state_clear (QuoTabState *self)
{
  g_datalist_clear (&self->companions);
}

/* Resets to the tabs of @document. @first, if it can, replaces the view in which a new file
 * opens; it may be NULL. Only that view has a companion. @self is zeroed or was reset before. */
void
quo_tab_state_reset (QuoTabState *self, QuoDocument *document, const char *first)
{
  quo_tab_state_clear (self);
  *self = (QuoTabState){ .document = document, .tabs = find_tabs (document), .left_time = -1 };
  self->main_view = can_lead (self, first) ? intern_view (first) : choose_first (self);
  assign_companion (self, self->main_view, self->tabs->companion);
}

/* To be called when the run has changed. Returns FALSE if the state must be reset, as it must for
 * another protocol. */
gboolean
quo_tab_state_follow_run (QuoTabState *self)
{
  self->left_time = -1;
  if (quo_document_run (self->document) == NULL)
    return TRUE;
  self->shows_algorithm &= quo_tab_state_offers (self, "algorithm");
  return find_tabs (self->document) == self->tabs && quo_tab_state_offers (self, self->main_view);
}

/* Returns the view that belongs beside the main view @tab, or NULL. */
const char *
quo_tab_state_companion (QuoTabState *self, const char *tab)
{
  return g_datalist_get_data (&self->companions, tab);
}

/* Returns the view beside the main one, or NULL. Only a companion needs room. */
const char *
quo_tab_state_side_view (QuoTabState *self, gboolean has_room)
{
  const char *companion = quo_tab_state_companion (self, self->main_view);

  if (self->shows_algorithm)
    return intern_view ("algorithm");
  return has_room && quo_tab_state_offers (self, companion) ? companion : NULL;
}

/* Ignores a view that the run does not offer. */
void
quo_tab_state_set_main_view (QuoTabState *self, const char *view)
{
  if (quo_tab_state_offers (self, view))
    self->main_view = intern_view (view);
}

/* Gives the main view the companion @view, or none if that is NULL. It replaces Algorithm. */
void
quo_tab_state_set_companion (QuoTabState *self, const char *view)
{
  self->shows_algorithm = FALSE;
  assign_companion (self, self->main_view, view);
}

/* Algorithm takes the place of the companion, and keeps the main view. Closing it restores the time
 * and the selection, unless the run has changed. @player and @review are those of the document. */
void
quo_tab_state_set_algorithm (QuoTabState *self,
                             gboolean is_shown,
                             QuoPlayer *player,
                             QuoEditReview *review)
{
  if (is_shown == self->shows_algorithm || (is_shown && !quo_tab_state_offers (self, "algorithm")))
    return;
  quo_player_pause (player);
  if (is_shown)
    {
      quo_edit_review_dismiss (review);
      self->left_time = quo_document_time (self->document);
      self->left_selection = quo_document_selection (self->document);
    }
  else if (self->left_time >= 0)
    {
      quo_document_set_time (self->document, self->left_time);
      quo_document_select (self->document, self->left_selection);
    }
  self->shows_algorithm = is_shown;
}

/* Saved views */

static const char *
read_view (const QuoJson *views, const char *key)
{
  return intern_view (quo_json_get_text (views, key));
}

/* Before 0.6.0, two views had equal rank unless the window was too narrow for both. */
static const char *
choose_front (const char *left, const char *right)
{
  gboolean has_graph_and_charts
    = g_strcmp0 (left, "network") == 0 && g_strcmp0 (right, "spread") == 0;

  return right == NULL || has_graph_and_charts ? left : right;
}

/* Takes the views that the scenario was saved with, after a reset. Returns whether Algorithm is one
 * of them, which the caller may then show. */
gboolean
quo_tab_state_restore (QuoTabState *self)
{
  const QuoJson *views = quo_record_views (quo_document_scenario (self->document));
  const QuoJson *companions = quo_json_get (views, "companions");
  const char *left = read_view (views, "left"), *right = read_view (views, "right");
  const char *front = read_view (views, "front");

  if (front == NULL)
    front = choose_front (left, right);

  const char *other = front == left ? right : left;
  const char *main_view = is_algorithm (front) ? other : front;
  gboolean has_algorithm = is_algorithm (front) || is_algorithm (other);

  if (can_lead (self, main_view))
    self->main_view = main_view;
  if (!has_algorithm && self->main_view == main_view)
    assign_companion (self, main_view, other);
  for (guint i = 0; companions != NULL && quo_diagram_pane_class (i) != NULL; i++)
    {
      const char *tab = quo_diagram_pane_class (i)->id;

      assign_companion (self, tab, read_view (companions, tab));
    }
  return has_algorithm;
}

/* Returns NULL if "right" and the protocol's defaults already give each tab its companion. */
static QuoJson *
describe_companions (QuoTabState *self)
{
  g_autoptr (QuoJson) companions = quo_json_new_object ();
  const char *first = choose_first (self);
  gboolean are_implied = TRUE;

  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    {
      const char *tab = intern_view (quo_diagram_pane_class (i)->id);
      const char *companion = quo_tab_state_companion (self, tab);
      const char *usual = tab == first ? check_companion (tab, self->tabs->companion) : NULL;
      gboolean is_right = tab == self->main_view && !self->shows_algorithm;

      quo_json_add_text (companions, tab, companion);
      are_implied &= is_right || companion == usual;
    }
  return are_implied ? NULL : g_steal_pointer (&companions);
}

/* Returns the member "views" of "saved-with". */
QuoJson *
quo_tab_state_describe (QuoTabState *self, gboolean has_lamport)
{
  QuoJson *views = quo_json_new_object (), *companions = describe_companions (self);

  quo_json_add_text (views, "left", self->main_view);
  quo_json_add_text (views, "right",
                     self->shows_algorithm ? "algorithm"
                                           : quo_tab_state_companion (self, self->main_view));
  quo_json_add_text (views, "front", self->main_view);
  if (companions != NULL)
    quo_json_add (views, "companions", companions);
  if (has_lamport != quo_views_have_lamport (quo_document_scenario (self->document), NULL))
    quo_json_add (views, "lamport", quo_json_new_bool (has_lamport));
  return views;
}
