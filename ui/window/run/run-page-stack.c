/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Figure and Space-time need the whole width, so the network of a small cluster stands above them.
 * Its head then has buttons for the views that explain the same run in more detail. */

#include "window/run/run-page-private.h"

#include "sim/meaning.h"
#include "widget/diagram-view-excerpt.h"
#include "widget/parts.h"
#include "window/run/run-page-algorithm.h"

#include <glib/gi18n-lib.h>

/* More nodes do not fit into a low pane. */
#define STACKED_NODES_MAX 5

/* The network's share of the height, until the user moves the divider. Space-time needs room for
 * the cards that explain a clock. */
#define NETWORK_SHARE     (1.0 / 3)
#define LOW_NETWORK_SHARE 0.24

static gboolean
is_offered (QuoRunPage *self, const char *view)
{
  QuoRun *run = quo_document_run (self->document);

  return run != NULL && quo_diagram_class_find (view)->is_offered (run);
}

static gboolean
wants_stack (QuoRunPage *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  const char *lower = quo_pane_view (self->right);

  return self->layout != QUO_LAYOUT_LEARN && !quo_run_page_has_tabs (self) && scenario != NULL
         && quo_scenario_n_nodes (scenario) <= STACKED_NODES_MAX
         && g_strcmp0 (quo_pane_view (self->left), "network") == 0
         && (g_strcmp0 (lower, "figure") == 0 || g_strcmp0 (lower, "space-time") == 0);
}

gboolean
quo_run_page_is_stacked (QuoRunPage *self)
{
  return gtk_orientable_get_orientation (GTK_ORIENTABLE (self->split)) == GTK_ORIENTATION_VERTICAL;
}

/* Returns the length that the panes share, px. */
int
quo_run_page_measure_split (QuoRunPage *self)
{
  return gtk_widget_get_size (GTK_WIDGET (self->split),
                              gtk_orientable_get_orientation (GTK_ORIENTABLE (self->split)));
}

static gboolean
explains_clocks (QuoRunPage *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);

  return scenario != NULL && g_strcmp0 (quo_pane_view (self->right), "space-time") == 0
         && quo_declaration_is_about (&quo_scenario_protocol (scenario)->declaration,
                                      QUO_ABOUT_CLOCKS);
}

/* Returns the first pane's share of that length. */
double
quo_run_page_split_share (QuoRunPage *self)
{
  int length = MAX (quo_run_page_measure_split (self), 1);

  if (quo_run_page_has_tabs (self))
    return self->tabbed.shows_algorithm
             ? 0.5
             : MAX (1 - self->tabbed.companion_width * self->text_scale / length, 0);
  if (!quo_run_page_is_stacked (self))
    return quo_settings_get_double (self->settings, "split-position");
  if (self->stacked_share > 0)
    return self->stacked_share;
  return explains_clocks (self) ? LOW_NETWORK_SHARE : NETWORK_SHARE;
}

/* Puts the panes above or beside each other, as their views require. */
void
quo_run_page_stack_panes (QuoRunPage *self)
{
  gboolean is_stacked = wants_stack (self);

  gtk_widget_set_visible (self->states_button, is_stacked && is_offered (self, "states"));
  gtk_widget_set_visible (self->algorithm_button, is_stacked && is_offered (self, "algorithm"));
  if (is_stacked == quo_run_page_is_stacked (self))
    return;

  int old_length = quo_run_page_measure_split (self);

  self->split_length = 0;
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->split), is_stacked
                                                                  ? GTK_ORIENTATION_VERTICAL
                                                                  : GTK_ORIENTATION_HORIZONTAL);
  /* GtkPaned scales its position from the length that it had last. */
  gtk_paned_set_position (self->split, (int) (old_length * quo_run_page_split_share (self)));
  quo_run_page_show_panels (self);
}

static void
show_states (QuoRunPage *self)
{
  quo_pane_set_view (self->right, "states");
}

static GtkWidget *
add_button (QuoRunPage *self, GtkWidget *box, const char *view, void (*show) (QuoRunPage *))
{
  const QuoDiagramClass *klass = quo_diagram_class_find (view);
  GtkWidget *button = quo_button_new (_ (klass->title), NULL);

  gtk_widget_set_tooltip_text (button, _ (klass->summary));
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  /* The button disappears when it is used, so the focus goes to the new view first. */
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (gtk_widget_grab_focus),
                            quo_pane_diagram_view (self->right));
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (show), self);
  return quo_box_add (box, button);
}

static void
outline_excerpt (QuoRunPage *self)
{
  GArray *outlined = NULL;

  for (guint i = 0; i < 2 && outlined == NULL; i++)
    {
      QuoPane *pane = quo_run_page_pane (self, i);
      GArray *periods = quo_diagram_view_drawn_periods (quo_pane_diagram_view (pane));

      if (gtk_widget_get_visible (GTK_WIDGET (pane)) && periods->len > 0)
        outlined = periods;
    }
  quo_scrubber_outline (quo_timeline_bar_scrubber (self->transport), outlined);
}

/* The split is placed again after the next frame. */
static void
restack (QuoRunPage *self)
{
  self->split_length = 0;
  quo_run_page_stack_panes (self);
}

static void
watch_pane (QuoRunPage *self, QuoPane *pane)
{
  g_signal_connect_object (pane, "notify::view", G_CALLBACK (restack), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (pane, "notify::visible", G_CALLBACK (outline_excerpt), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (quo_pane_diagram_view (pane), "excerpt-changed",
                           G_CALLBACK (outline_excerpt), self, G_CONNECT_SWAPPED);
}

void
quo_run_page_init_stack (QuoRunPage *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  gtk_widget_add_css_class (box, "pane-tools");
  quo_pane_add_tool (self->left, box);
  self->states_button = add_button (self, box, "states", show_states);
  self->algorithm_button = add_button (self, box, "algorithm", quo_run_page_show_algorithm);
  for (guint i = 0; i < 2; i++)
    watch_pane (self, quo_run_page_pane (self, i));
  g_signal_connect_swapped (self->document, "notify::file", G_CALLBACK (restack), self);
  g_signal_connect_swapped (self->document, "notify::run", G_CALLBACK (quo_run_page_stack_panes),
                            self);
  quo_run_page_stack_panes (self);
}
