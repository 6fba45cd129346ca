/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Ways through the window with real pointer events. */

#include "window/common/shipped.h"
#include "window/start/course.h"
#include "window/window-private.h"

#include "fixture.h"
#include "hands.h"

static inline void
click_label (Fixture *fixture, const char *text)
{
  g_test_message ("click “%s”", text);
  wait_while (hands_find (fixture->window, text) == NULL);
  hands_rest (fixture->window);
  hands_click (hands_find (fixture->window, text));
  quo_document_wait (fixture->document);
}

static inline GtkWidget *
find_action_button (GtkWidget *root, const char *action)
{
  GtkWidget *found = NULL;

  if (!gtk_widget_get_mapped (root))
    return NULL;
  if (GTK_IS_BUTTON (root)
      && g_strcmp0 (gtk_actionable_get_action_name (GTK_ACTIONABLE (root)), action) == 0)
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_action_button (child, action);
  return found;
}

static inline void
click_action (Fixture *fixture, const char *action)
{
  g_test_message ("click %s", action);
  hands_rest (fixture->window);
  hands_click (find_action_button (GTK_WIDGET (fixture->window), action));
  quo_document_wait (fixture->document);
}

static inline void
start_afresh (Fixture *fixture)
{
  const char *const none[] = { NULL };

  g_settings_set_strv (quo_settings_get_default (), "completed-lessons", none);
  g_settings_set_strv (quo_settings_get_default (), "earlier-lessons", none);
  g_settings_set_string (quo_settings_get_default (), "current-lesson", "");
  click_action (fixture, "win.back");
}

static inline void
assert_open (Fixture *fixture, const char *scenario)
{
  g_autofree char *name = quo_bundled_name (quo_document_file (fixture->document));

  g_assert_cmpstr (name, ==, scenario);
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_PAGE);
}

static inline void
open_bundled (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = quo_bundled_file (name);

  start_afresh (fixture);
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  hands_rest (fixture->window);
}

static inline int
run_journeys (int argc, char **argv, const char *folder, const Claim *claims, guint n_claims)
{
  g_autofree char *xdotool = g_find_program_in_path ("xdotool");

  if (xdotool == NULL)
    {
      g_print ("1..0 # SKIP xdotool is not installed\n");
      return 0;
    }
  return run_claims (argc, argv, folder, claims, n_claims);
}
