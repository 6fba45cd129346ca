/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which panes a page has room for, and the dividers between them. */

#include "window/run/run-page-private.h"

#include "document/stepping.h"
#include "canvas/excerpt.h"
#include "canvas/steps.h"
#include "widget/common/parts.h"
#include "widget/common/wrap-layout.h"

/* A narrower page has no room for two views side by side, px at the usual size of text. */
#define TWO_VIEWS_ROOM 1000

gboolean
quo_run_page_is_narrow (QuoRunPage *self)
{
  return self->sides_width > 0 && self->sides_width < TWO_VIEWS_ROOM * self->text_scale;
}

void
quo_run_page_show_panels (QuoRunPage *self)
{
  if (self->document == NULL)
    return;
  quo_run_page_fit_sidebar (self);
  quo_run_page_arrange_tabs (self);
}

/* A pane hands the focus to the other one before it is hidden. GTK would move the focus
 * only after the next frame, and GTK 4.8 leaks a pane that is hidden again until then. */
void
quo_run_page_set_pane_visible (QuoRunPage *self, QuoPane *pane, gboolean is_visible)
{
  QuoPane *other = pane == self->left ? self->right : self->left;

  if (!is_visible && quo_child_with_focus (GTK_WIDGET (pane)) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (quo_pane_diagram_view (other)));
  gtk_widget_set_visible (GTK_WIDGET (pane), is_visible);
}

/* A GtkPaned with a hidden child still captures clicks and drags where its handle last was. */
static void
update_gestures (GtkPaned *paned)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (paned));
  gboolean has_handle = gtk_widget_get_visible (gtk_paned_get_start_child (paned))
                        && gtk_widget_get_visible (gtk_paned_get_end_child (paned));

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_GESTURE_DRAG (controller))
        gtk_event_controller_set_propagation_phase (controller, has_handle ? GTK_PHASE_CAPTURE
                                                                           : GTK_PHASE_NONE);
    }
}

static void
update_neighbour (QuoPane *pane, GParamSpec *pspec, QuoPane *neighbour)
{
  quo_canvas_set_beside_graph (quo_pane_canvas (neighbour),
                               gtk_widget_get_visible (GTK_WIDGET (pane))
                                 && g_strcmp0 (quo_pane_view (pane), "network") == 0);
}

static gboolean
shows_steps (QuoPane *pane)
{
  return gtk_widget_get_visible (GTK_WIDGET (pane))
         && quo_canvas_shows_steps (quo_pane_canvas (pane));
}

static void
update_stepping (QuoRunPage *self)
{
  gboolean is_stepping = shows_steps (self->left) || shows_steps (self->right);

  quo_canvas_set_stepping (quo_pane_canvas (self->left), is_stepping);
  quo_canvas_set_stepping (quo_pane_canvas (self->right), is_stepping);
  if (self->document == NULL || quo_document_is_stepping (self->document) == is_stepping)
    return;
  quo_document_set_stepping (self->document, is_stepping);
  if (is_stepping)
    self->is_sidebar_asked = FALSE;
  quo_run_page_fit_sidebar (self);
}

static void
outline_excerpt (QuoRunPage *self)
{
  GArray *outlined = NULL;

  for (guint i = 0; i < 2 && outlined == NULL; i++)
    {
      QuoPane *pane = quo_run_page_pane (self, i);
      GArray *periods = quo_canvas_drawn_periods (quo_pane_canvas (pane));

      if (gtk_widget_get_visible (GTK_WIDGET (pane)) && periods->len > 0)
        outlined = periods;
    }
  quo_scrubber_outline (quo_timeline_bar_scrubber (self->transport), outlined);
}

void
quo_run_page_init_dividers (QuoRunPage *self)
{
  GtkLayoutManager *layout = gtk_widget_get_layout_manager (GTK_WIDGET (self));
  GtkPaned *paneds[] = { self->sides, self->split };
  QuoPane *panes[] = { self->left, self->right };

  for (guint i = 0; i < 4; i++)
    {
      g_signal_connect_object (panes[i % 2], i < 2 ? "notify::view" : "notify::visible",
                               G_CALLBACK (update_neighbour), panes[1 - i % 2], 0);
      update_neighbour (panes[i % 2], NULL, panes[1 - i % 2]);
    }
  for (guint i = 0; i < G_N_ELEMENTS (panes); i++)
    {
      g_signal_connect_object (panes[i], "notify::visible", G_CALLBACK (update_stepping), self,
                               G_CONNECT_SWAPPED);
      g_signal_connect_object (quo_pane_canvas (panes[i]), "diagram-changed",
                               G_CALLBACK (update_stepping), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (panes[i], "notify::visible", G_CALLBACK (outline_excerpt), self,
                               G_CONNECT_SWAPPED);
      g_signal_connect_object (quo_pane_canvas (panes[i]), "excerpt-changed",
                               G_CALLBACK (outline_excerpt), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (panes[i], "map", G_CALLBACK (update_stepping), self,
                               G_CONNECT_SWAPPED);
    }
  update_stepping (self);
  for (guint i = 0; i < G_N_ELEMENTS (paneds); i++)
    {
      quo_wrap_layout_watch_paned (QUO_WRAP_LAYOUT (layout), paneds[i]);
      g_signal_connect_object (gtk_paned_get_start_child (paneds[i]), "notify::visible",
                               G_CALLBACK (update_gestures), paneds[i], G_CONNECT_SWAPPED);
      g_signal_connect_object (gtk_paned_get_end_child (paneds[i]), "notify::visible",
                               G_CALLBACK (update_gestures), paneds[i], G_CONNECT_SWAPPED);
    }
}
