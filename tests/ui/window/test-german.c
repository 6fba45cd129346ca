/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The window in another language than that of its files. */

#include "window/window-private.h"

#include "speak.h"

static guint
confirm_entries (GtkWidget *widget)
{
  guint n = GTK_IS_ENTRY (widget);

  if (n > 0)
    g_signal_emit_by_name (widget, "activate");
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += confirm_entries (child);
  return n;
}

static void
translated_strategy_is_not_an_edit (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (
    g_getenv ("QUORATE_DATA_DIR"), "strategies", "bank.strategy.json", NULL);

  if (!speak (fixture, "de_DE.UTF-8"))
    {
      g_test_skip ("there is no German catalog or no locale for it");
      return;
    }
  g_assert_true (quo_window_open (fixture->window, file));
  g_assert_cmpuint (confirm_entries (GTK_WIDGET (fixture->window->strategy_page)), ==, 4);
  g_assert_false (quo_window_has_changes (fixture->window));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "translated-strategy-is-not-an-edit", translated_strategy_is_not_an_edit },
  };

  return run_claims (argc, argv, "/ui/window/german/", claims, G_N_ELEMENTS (claims));
}
