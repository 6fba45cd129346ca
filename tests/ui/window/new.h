/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes unsaved scenarios. */

#include "window/start/new-dialog.h"

#include "fixture.h"

static inline GtkWidget *
find_new_dialog (void)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_NEW_DIALOG (l->data) && gtk_widget_get_mapped (l->data))
      return l->data;
  return NULL;
}

/* Returns the button on screen that has exactly this title, or NULL. */
static inline GtkWidget *
find_new_card (GtkWidget *root, const char *title)
{
  GtkWidget *found = NULL;

  if (GTK_IS_LABEL (root) && g_str_equal (gtk_label_get_text (GTK_LABEL (root)), title))
    return gtk_widget_get_ancestor (root, GTK_TYPE_BUTTON);
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = gtk_widget_get_mapped (child) ? find_new_card (child, title) : NULL;
  return found;
}

/* Opens Start, and activates the cards whose titles @path separates with slashes. All but the first
 * are in a dialog. */
static inline void
choose_new (Fixture *fixture, const char *path)
{
  g_auto (GStrv) titles = g_strsplit (path, "/", -1);
  GtkWidget *start = GTK_WIDGET (quo_window_start_page (fixture->window));

  do_action (fixture, "win.new");
  wait_until (gtk_widget_get_mapped (start));
  g_signal_emit_by_name (find_new_card (start, titles[0]), "clicked");
  for (guint i = 1; titles[i] != NULL; i++)
    {
      wait_until (find_new_dialog () != NULL);
      g_signal_emit_by_name (find_new_card (find_new_dialog (), titles[i]), "clicked");
    }
  g_assert_null (find_new_dialog ());
}

/* Opens a scenario of the folder "clusters" in the sidebar. These have workloads. */
static inline void
open_cluster (Fixture *fixture, const char *name)
{
  g_autofree char *base = g_strconcat (name, QUO_SCENARIO_SUFFIX, NULL);
  g_autoptr (QuoScenario) scenario
    = quo_load_scenario (g_test_get_filename (G_TEST_DIST, "ui/window/clusters", base, NULL), NULL);

  quo_document_set_scenario (fixture->document, scenario, NULL);
  quo_document_wait (fixture->document);
  go_to_page (fixture, "cluster");
}
