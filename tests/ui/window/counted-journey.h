/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Counts the gestures of an author who follows a starter's chain, makes two changes, saves, and
 * exports a PNG and a GIF. */

#include "export/gif.h"
#include "window/common/sidebar-parts.h"

#include "choosers.h"
#include "starter-journey.h"

static inline void
write_suggested_file (Fixture *fixture, const char *suffix)
{
  g_autofree char *path = prepare_chooser (fixture);

  g_assert_true (g_str_has_suffix (path, suffix));
  accept_chooser ();
  wait_until (g_file_test (path, G_FILE_TEST_EXISTS));
  wait_until (find_window (QUO_TYPE_EXPORT_DIALOG) == NULL);
  hands_rest (fixture->window);
}

/* A node crashes in the past, and the sidebar adds another. */
static inline void
make_two_changes (Fixture *fixture, const char *node)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  guint n_actions = quo_scenario_n_actions (scenario), n_nodes = quo_scenario_n_nodes (scenario);

  if (!gtk_widget_get_mapped (scenario_panel_of (fixture)))
    hands_press (fixture->window, "F4");

  GtkWidget *nodes = gtk_widget_get_ancestor (hands_find (scenario_panel_of (fixture), "Nodes and"),
                                              QUO_TYPE_SIDEBAR_SECTION);

  hands_click (find_widget (nodes, GTK_TYPE_MENU_BUTTON));
  click_item (fixture, nodes, "Add Node");
  pause_at_end (fixture);
  rewind_to (fixture, POINTER, quo_document_timeline_end (fixture->document) / 2);
  act_on_node (fixture, POINTER, node, "Crash", NULL);
  pause_at_end (fixture);
  scenario = quo_document_scenario (fixture->document);
  g_assert_cmpuint (quo_scenario_n_actions (scenario), ==, n_actions + 1);
  g_assert_cmpuint (quo_scenario_n_nodes (scenario), ==, n_nodes + 1);
}

static inline void
export_png_and_gif (Fixture *fixture)
{
  GSettings *settings = quo_settings_get_default ();
  double scale = g_settings_get_double (settings, "export-scale");

  g_settings_set_string (settings, "export-format", "svg");
  g_settings_set_double (settings, "export-scale", 0.25);

  GtkWidget *dialog = open_dialog (fixture, "Image (PNG");

  hands_click (control (dialog, "format"));
  click_item (fixture, dialog, "PNG, for");
  hands_click (control (dialog, "export_button"));
  write_suggested_file (fixture, ".png");
  if (quo_gif_check_support (NULL))
    {
      hands_click (control (open_dialog (fixture, "Animation (GIF"), "export_button"));
      write_suggested_file (fixture, ".gif");
    }
  g_settings_set_double (settings, "export-scale", scale);
}

/* @n_max is what the same journey took in version 0.7.0. */
static inline void
count_gestures (Fixture *fixture, const Journey *journey, const char *node, guint n_max)
{
  guint n_before = hands_n_gestures ();

  open_card (fixture, journey->card);
  watch (fixture);
  for (const StarterExperiment *each = journey->experiments; each->offer != NULL; each++)
    {
      each->perform (fixture, POINTER);
      check_outcome (fixture, each);
    }
  g_test_message ("%u gestures to the end of the chain", hands_n_gestures () - n_before);
  make_two_changes (fixture, node);
  hands_press (fixture->window, "ctrl+s");
  write_suggested_file (fixture, ".quorate.json");
  export_png_and_gif (fixture);
  g_test_message ("%u gestures in all", hands_n_gestures () - n_before);
  g_assert_cmpuint (hands_n_gestures () - n_before, <=, n_max);
}
