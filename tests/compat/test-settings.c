/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Starts from the settings files of earlier releases and inspects the migrated file. */

#include "window/common/settings.h"

#include "identity.h"

#include <glib/gstdio.h>

#define GROUP   "quorate"
#define SIDEBAR "side-panel-visible"

#define HIDDEN(version) "[quorate]\nsettings-version=" #version "\n" SIDEBAR "=false\n"

typedef struct
{
  const char *name;
  const char *stored;
  const char *key;
  const char *expected; /* NULL: unset */
} Case;

static const Case cases[] = {
  { "first-start-records-the-version", "", "settings-version", "2" },
  { "defaults-are-not-stored", "[org/example/Quorate]\nspeed=2.0\n", "theme", NULL },
  { "later-release-wins",
    "[io/github/quorate/Quorate]\ntheme='dark'\n[org/example/Quorate]\ntheme='light'\n", "theme",
    "'light'" },
  { "both-releases-are-merged",
    "[io/github/quorate/Quorate]\ntheme='dark'\n[org/example/Quorate]\nspeed=2.0\n", "theme",
    "'dark'" },
  { "current-value-wins", "[quorate]\ntheme='light'\n[org/example/Quorate]\ntheme='dark'\n",
    "theme", "'light'" },
  { "migration-runs-once", "[quorate]\nsettings-version=1\n[org/example/Quorate]\ntheme='dark'\n",
    "theme", NULL },
  { "invalid-value-is-skipped", "[org/example/Quorate]\ntheme='green'\n", "theme", NULL },
  { "newer-version-is-kept", "[quorate]\nsettings-version=3\n", "settings-version", "3" },
  { "version-1-is-raised", "[quorate]\nsettings-version=1\n", "settings-version", "2" },
  { "inspector-shows-the-sidebar", HIDDEN (1) "inspector-visible=true\n", SIDEBAR, "true" },
  { "hidden-sidebar-stays-hidden", HIDDEN (1) "inspector-visible=false\n", SIDEBAR, "false" },
  { "hidden-inspector-hides-nothing", "[quorate]\nsettings-version=1\ninspector-visible=false\n",
    SIDEBAR, NULL },
  { "inspector-is-folded-once", HIDDEN (2) "inspector-visible=true\n", SIDEBAR, "false" },
  { "unversioned-inspector-shows-the-sidebar",
    "[org/example/Quorate]\nside-panel-visible=false\ninspector-visible=true\n", SIDEBAR, "true" },
  { "later-inspector-wins",
    "[io/github/quorate/Quorate]\ninspector-visible=true\n"
    "[org/example/Quorate]\nside-panel-visible=false\ninspector-visible=false\n",
    SIDEBAR, "false" },
  { "version-1-ignores-an-unversioned-inspector",
    HIDDEN (1) "[org/example/Quorate]\ninspector-visible=true\n", SIDEBAR, "false" },
};

/* GSettings chooses its backend once per process, so each test needs its own. */
static gboolean
enter_subprocess (void)
{
  if (g_test_subprocess ())
    return TRUE;
  g_test_trap_subprocess (NULL, 0, 0);
  g_test_trap_assert_passed ();
  return FALSE;
}

static GKeyFile *
start_with (const char *stored)
{
  g_autofree char *folder
    = g_build_filename (g_get_user_config_dir (), "glib-2.0", "settings", NULL);
  g_autofree char *path = g_build_filename (folder, "keyfile", NULL);
  GKeyFile *result = g_key_file_new ();

  g_assert_cmpint (g_mkdir_with_parents (folder, 0700), ==, 0);
  g_assert_true (g_file_set_contents (path, stored, -1, NULL));
  g_assert_true (quo_settings_is_lasting (quo_settings_get_default ()));
  g_settings_sync ();
  g_assert_true (g_key_file_load_from_file (result, path, G_KEY_FILE_NONE, NULL));
  return result;
}

/* Nothing reads the first, and the second is folded into SIDEBAR. */
static gboolean
is_retired (const char *key)
{
  return g_str_equal (key, "left-view") || g_str_equal (key, "inspector-visible");
}

static void
test_release (gconstpointer release)
{
  const char *path
    = g_test_get_filename (G_TEST_DIST, "compat", release, "files", "settings.ini", NULL);
  g_autofree char *stored = NULL;

  if (!enter_subprocess ())
    return;
  g_assert_true (g_file_get_contents (path, &stored, NULL, NULL));

  g_autoptr (GKeyFile) result = start_with (stored);
  g_autofree char *old_group = g_key_file_get_start_group (result);
  g_auto (GStrv) keys = g_key_file_get_keys (result, old_group, NULL, NULL);
  g_autofree char *theme = g_settings_get_string (quo_settings_get_default (), "theme");

  g_assert_cmpstr (theme, ==, "dark");
  g_assert_cmpstr (old_group, !=, GROUP);
  g_assert_cmpuint (g_strv_length (keys), >=, 14);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      g_autofree char *before = g_key_file_get_value (result, old_group, keys[i], NULL);
      g_autofree char *after = g_key_file_get_value (result, GROUP, keys[i], NULL);

      g_assert_cmpstr (after, ==, is_retired (keys[i]) ? NULL : before);
    }
}

/* Since 0.2.0, the settings have their present path. The schema must still accept each value. */
static void
test_versioned_release (gconstpointer release)
{
  const char *path
    = g_test_get_filename (G_TEST_DIST, "compat", release, "files", "settings.ini", NULL);
  g_autoptr (GKeyFile) before = g_key_file_new ();
  g_autofree char *stored = NULL;

  if (!enter_subprocess ())
    return;
  g_assert_true (g_file_get_contents (path, &stored, NULL, NULL));
  g_assert_true (g_key_file_load_from_file (before, path, G_KEY_FILE_NONE, NULL));
  g_key_file_unref (start_with (stored));

  g_autoptr (GSettings) settings = g_settings_new (QUO_APPLICATION_ID);
  g_auto (GStrv) keys = g_key_file_get_keys (before, GROUP, NULL, NULL);

  g_assert_cmpuint (g_strv_length (keys), >=, 21);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      if (is_retired (keys[i]))
        continue;

      g_autofree char *expected = g_key_file_get_value (before, GROUP, keys[i], NULL);
      g_autoptr (GVariant) value = g_settings_get_value (settings, keys[i]);
      g_autofree char *found = g_variant_print (value, FALSE);

      g_assert_cmpstr (found, ==, expected);
    }
}

static void
test_case (gconstpointer data)
{
  const Case *row = data;

  if (!enter_subprocess ())
    return;

  g_autoptr (GKeyFile) result = start_with (row->stored);
  g_autofree char *value = g_key_file_get_value (result, GROUP, row->key, NULL);

  g_assert_cmpstr (value, ==, row->expected);
}

static void
add_releases (void)
{
  g_autofree char *compat = g_test_build_filename (G_TEST_DIST, "compat", NULL);
  g_autoptr (GDir) folder = g_dir_open (compat, 0, NULL);

  g_assert_nonnull (folder);
  for (const char *name = g_dir_read_name (folder); name != NULL; name = g_dir_read_name (folder))
    {
      g_autofree char *file = g_build_filename (compat, name, "files", "settings.ini", NULL);
      gboolean is_migrated = g_str_equal (name, "816006e") || g_str_equal (name, "2ebdc53");
      g_autofree char *path
        = g_strconcat ("/compat/settings/", name, is_migrated ? "-is-migrated" : "-is-kept", NULL);

      if (g_file_test (file, G_FILE_TEST_EXISTS))
        g_test_add_data_func_full (path, g_strdup (name),
                                   is_migrated ? test_release : test_versioned_release, g_free);
    }
}

int
main (int argc, char **argv)
{
  g_setenv ("GSETTINGS_BACKEND", "keyfile", TRUE);
  g_test_init (&argc, &argv, G_TEST_OPTION_ISOLATE_DIRS, NULL);
  add_releases ();
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/compat/settings/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], test_case);
    }
  return g_test_run ();
}
