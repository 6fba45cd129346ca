/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The views that a file is saved with, and those in which it opens. */

#include "window/run/run-page-private.h"

#include "diagram/registry.h"
#include "presenter/view-choice.h"
#include "record/record.h"
#include "window/run/run-page-algorithm.h"
#include "json/members.h"

static void
read_companions (QuoRunPage *self, const QuoJson *companions)
{
  for (guint i = 0; companions != NULL && quo_diagram_pane_class (i) != NULL; i++)
    {
      const char *tab = quo_diagram_pane_class (i)->id;

      quo_run_page_assign_companion (self, tab, quo_views_read_one (companions, tab));
    }
}

/* Shows the views of a file that was just opened. */
void
quo_run_page_open_views (QuoRunPage *self)
{
  const QuoJson *views = quo_record_views (quo_document_scenario (self->document));
  gboolean has_lamport = quo_views_have_lamport (quo_document_scenario (self->document), views);
  const char *front = NULL, *other = NULL;

  quo_views_read (views, &front, &other);

  gboolean leads_with_algorithm = g_strcmp0 (front, "algorithm") == 0;
  gboolean has_algorithm = leads_with_algorithm || g_strcmp0 (other, "algorithm") == 0;
  const char *main_view = leads_with_algorithm ? other : front;

  g_simple_action_set_state (self->lamport, g_variant_new_boolean (has_lamport));
  quo_run_page_open_tabs (self, main_view);
  if (!has_algorithm && g_strcmp0 (main_view, self->tabbed.main_view) == 0)
    quo_run_page_assign_companion (self, main_view, other);
  read_companions (self, quo_json_get (views, "companions"));
  quo_run_page_set_algorithm (self, has_algorithm);
  quo_run_page_arrange_tabs (self);
}

/* Returns NULL if "right" and the protocol's defaults already give each tab its companion. */
static QuoJson *
describe_companions (QuoRunPage *self)
{
  g_autoptr (QuoJson) companions = quo_json_new_object ();
  gboolean are_implied = TRUE;

  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    {
      const char *tab = quo_diagram_pane_class (i)->id;
      const char *companion = quo_run_page_companion (self, tab);
      gboolean is_right
        = g_str_equal (tab, self->tabbed.main_view) && !self->tabbed.shows_algorithm;

      quo_json_add_text (companions, tab, companion);
      are_implied
        &= is_right || g_strcmp0 (companion, quo_run_page_default_companion (self, tab)) == 0;
    }
  return are_implied ? NULL : g_steal_pointer (&companions);
}

/* Returns the member "views" of "saved-with". Returns NULL in Learn, which chooses its own. */
QuoJson *
quo_run_page_describe_views (QuoRunPage *self)
{
  if (self->layout == QUO_LAYOUT_LEARN)
    return NULL;

  const QuoTabState *state = &self->tabbed;
  g_autoptr (GVariant) lamport = g_action_get_state (G_ACTION (self->lamport));
  QuoJson *views = quo_json_new_object (), *companions = describe_companions (self);

  quo_json_add_text (views, "left", state->main_view);
  quo_json_add_text (views, "right",
                     state->shows_algorithm ? "algorithm"
                                            : quo_run_page_companion (self, state->main_view));
  quo_json_add_text (views, "front", state->main_view);
  if (companions != NULL)
    quo_json_add (views, "companions", companions);
  if (g_variant_get_boolean (lamport)
      != quo_views_have_lamport (quo_document_scenario (self->document), NULL))
    quo_json_add (views, "lamport", quo_json_new_bool (g_variant_get_boolean (lamport)));
  return views;
}

/* Shows Algorithm, paused, beside the main diagram. */
void
quo_run_page_show_algorithm (QuoRunPage *self)
{
  quo_run_page_set_layout (self, QUO_LAYOUT_SCENARIO);
  quo_run_page_leave_answer (self);
  quo_runs_strip_end_comparison (self->runs);
  quo_player_pause (self->player);
  quo_run_page_set_algorithm (self, TRUE);
}
