/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Uses the sidebar's Selection panel with real events. A field is named by its key. */

#include "document/selected-action.h"

#include "journey.h"

static inline GtkWidget *
selection_panel (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
  return quo_sidebar_panel (quo_run_page_sidebar (fixture->window->page), QUO_SIDEBAR_SELECTION);
}

/* Returns the mapped widget of that name below @root, or NULL. */
static inline gpointer
find_named (gpointer root, const char *name)
{
  gpointer found = g_str_equal (gtk_widget_get_name (root), name) ? root : NULL;

  if (!gtk_widget_get_mapped (root))
    return NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_named (child, name);
  return found;
}

static inline gpointer
selection_field (Fixture *fixture, const char *key)
{
  gpointer field = find_named (selection_panel (fixture), key);

  g_test_message ("field %s", key);
  g_assert_nonnull (field);
  return field;
}

static inline void
selection_assert_focus (Fixture *fixture, const char *key)
{
  GtkWidget *field = selection_field (fixture, key);

  g_assert_true (
    gtk_widget_is_ancestor (gtk_window_get_focus (GTK_WINDOW (fixture->window)), field));
}

/* Replaces the text of a field. In @text, \r is Enter and \t is Tab. */
static inline void
selection_type (Fixture *fixture, const char *key, const char *text)
{
  g_autofree char *command = g_strdup_printf ("key ctrl+a BackSpace type --delay 0 -- '%s'", text);

  hands_click (selection_field (fixture, key));
  hands_send (fixture->window, command);
}

/* Clicks the label that begins with @text, which may disappear with the click. */
static inline void
click_item (Fixture *fixture, gpointer root, const char *text)
{
  g_test_message ("item %s", text);
  wait_until (hands_find (root, text) != NULL);
  hands_hover (hands_find (root, text));
  hands_send (fixture->window, "click --delay 0 1");
}

static inline void
selection_choose (Fixture *fixture, const char *key, const char *title)
{
  GtkWidget *choice = selection_field (fixture, key);

  hands_click (choice);
  click_item (fixture, find_widget (choice, GTK_TYPE_POPOVER), title);
}

static inline void
selection_click (Fixture *fixture, const char *text)
{
  click_item (fixture, selection_panel (fixture), text);
}

/* Goes to Learn without the fixture's narration, so that the page has a timeline but no sidebar. */
static inline void
run_freely (Fixture *fixture)
{
  g_autoptr (QuoScenario) plain
    = quo_scenario_without_value (quo_document_scenario (fixture->document), "/story", NULL);

  quo_document_set_scenario (fixture->document, plain, NULL);
  quo_document_wait (fixture->document);
  quo_run_page_set_layout (fixture->window->page, QUO_LAYOUT_LEARN);
  hands_rest (fixture->window);
}
