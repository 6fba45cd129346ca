/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The views that a file is saved with, and those in which it opens. */

#include "window/run/run-page-private.h"

#include "presenter/view-choice.h"
#include "record/record.h"
#include "window/run/run-page-algorithm.h"

/* Shows the views of a file that was just opened. */
void
quo_run_page_open_views (QuoRunPage *self)
{
  const QuoJson *views = quo_record_views (quo_document_scenario (self->document));
  gboolean has_lamport = quo_views_have_lamport (quo_document_scenario (self->document), views);

  g_simple_action_set_state (self->lamport, g_variant_new_boolean (has_lamport));
  quo_run_page_reset_tabs (self);

  gboolean has_algorithm = quo_tab_state_restore (&self->tabbed);

  self->view_before_comparison = self->tabbed.main_view;
  quo_run_page_arrange_tabs (self);
  quo_run_page_set_algorithm (self, has_algorithm);
}

/* Returns the member "views" of "saved-with". Returns NULL in Learn, which chooses its own. */
QuoJson *
quo_run_page_describe_views (QuoRunPage *self)
{
  if (self->layout == QUO_LAYOUT_LEARN)
    return NULL;

  g_autoptr (GVariant) lamport = g_action_get_state (G_ACTION (self->lamport));

  return quo_tab_state_describe (&self->tabbed, g_variant_get_boolean (lamport));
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
