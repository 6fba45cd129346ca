/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Edits in the sidebar with real input. Check them with starter_check_edits(). */

#include "starters.h"

/* Replaces the text of the first entry in @row with @text, and then presses @key. */
static inline void
sidebar_type (Fixture *fixture, GtkWidget *row, const char *text, const char *key)
{
  g_autofree char *quoted = g_shell_quote (text);
  g_autofree char *command = g_strconcat ("key ctrl+a type -- ", quoted, NULL);

  g_assert_nonnull (row);
  hands_focus (fixture->window);
  hands_click (find_widget (row, GTK_TYPE_TEXT));
  hands_send (fixture->window, command);
  hands_press (fixture->window, key);
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
}

/* Clicks @control, which is or has a drop-down or a menu button, and then its item @label. */
static inline void
sidebar_choose (Fixture *fixture, GtkWidget *control, const char *label)
{
  g_assert_nonnull (control);
  hands_click (find_widget (control, GTK_TYPE_TOGGLE_BUTTON));

  GtkWidget *popover = find_widget (control, GTK_TYPE_POPOVER);

  wait_until (gtk_widget_get_mapped (popover));
  hands_click (hands_find (popover, label));
  quo_document_wait_for_verdicts (fixture->document);
  /* GTK 4.8 misses a click that follows the popover after only one jump of the pointer. */
  hands_glide (quo_run_page_sidebar (fixture->window->page), 8, 8);
  hands_rest (fixture->window);
}
