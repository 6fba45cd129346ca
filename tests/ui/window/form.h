/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds the fields of the sidebar's forms. */

#include "window/editor/form-field.h"

#include "fixture.h"

/* Returns the field on the screen that edits @path, or NULL. */
static inline GtkWidget *
find_form_field (gpointer root, const char *path)
{
  GtkWidget *found = NULL;

  if (!gtk_widget_get_mapped (root))
    return NULL;
  if (QUO_IS_FORM_FIELD (root) && g_str_equal (quo_form_field_path (root), path))
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_form_field (child, path);
  return found;
}

static inline GtkWidget *
scenario_panel_of (Fixture *fixture)
{
  return quo_sidebar_panel (quo_run_page_sidebar (quo_window_page (fixture->window)),
                            QUO_SIDEBAR_SCENARIO);
}

static inline void
assert_value (Fixture *fixture, const char *path, const char *value)
{
  g_autofree char *text = quo_scenario_value_text (quo_document_scenario (fixture->document), path);

  g_assert_cmpstr (text, ==, value);
}
