/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/settings.h"

static void
count (gpointer user_data)
{
  ++*(guint *) user_data;
}

static void
remembers_what_is_set (void)
{
  GSettings *settings = quo_settings_get_default ();
  guint n_changes = 0;
  g_autofree char *view = NULL;
  g_autofree char *theme = NULL;

  g_signal_connect_swapped (settings, "changed::speed", G_CALLBACK (count),
                            &n_changes);
  g_assert_cmpfloat (g_settings_get_double (settings, "speed"), ==, 0.1);
  quo_settings_update (settings, "speed", g_variant_new_double (0.5));
  quo_settings_update (settings, "speed", g_variant_new_double (0.5));
  g_settings_set_int (settings, "window-width", 1000);
  g_settings_set_boolean (settings, "window-maximized", TRUE);
  g_settings_set_string (settings, "right-view", "states");
  g_settings_set_string (settings, "theme", "dark");
  while (g_main_context_iteration (NULL, FALSE))
    ;
  view = g_settings_get_string (settings, "right-view");
  theme = g_settings_get_string (settings, "theme");
  g_assert_cmpfloat (g_settings_get_double (settings, "speed"), ==, 0.5);
  g_assert_cmpint (g_settings_get_int (settings, "window-width"), ==, 1000);
  g_assert_true (g_settings_get_boolean (settings, "window-maximized"));
  g_assert_cmpstr (view, ==, "states");
  g_assert_cmpstr (theme, ==, "dark");
  g_assert_cmpuint (n_changes, ==, 1);
}

/* Without the dconf module, GLib falls back to another backend, for which this holds too. */
static void
works_without_a_session_bus (void)
{
  if (g_test_subprocess ())
    {
      g_autofree char *folder = g_dir_make_tmp ("quorate-settings-XXXXXX", NULL);

      g_setenv ("XDG_CONFIG_HOME", folder, TRUE);
      g_setenv ("DBUS_SESSION_BUS_ADDRESS", "disabled:", TRUE);
      g_unsetenv ("GSETTINGS_BACKEND");
      remembers_what_is_set ();
      g_settings_sync ();
      g_assert_true (g_settings_get_boolean (quo_settings_get_default (), "window-maximized"));
      return;
    }
  g_test_trap_subprocess (NULL, 0, 0);
  g_test_trap_assert_passed ();
}

static void
width_outside_the_range_is_not_stored (void)
{
  GSettings *settings = quo_settings_get_default ();

  quo_settings_update (settings, "inspector-width", g_variant_new_int32 (300));
  quo_settings_update (settings, "inspector-width", g_variant_new_int32 (2500));
  g_assert_cmpint (g_settings_get_int (settings, "inspector-width"), ==, 300);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/window/settings/works-without-a-session-bus",
                   works_without_a_session_bus);
  g_test_add_func ("/ui/window/settings/remembers-what-is-set",
                   remembers_what_is_set);
  g_test_add_func ("/ui/window/settings/width-outside-the-range-is-not-stored",
                   width_outside_the_range_is_not_stored);
  return g_test_run ();
}
