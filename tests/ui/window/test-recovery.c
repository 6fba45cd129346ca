/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Kills the program at random moments of editing and saving, starts it again and looks
 * whether anything is lost. It is driven over D-Bus, as a desktop would do.
 *
 *   test-window-recovery PROGRAM [--kills=N]
 *
 * With -m perf it also holds the journal to its promise of one second, which a busy
 * machine may break.
 */

#include "../../common/sample.h"
#include "identity.h"
#include "scenario/scenario.h"

#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>

#define NAME   QUO_APPLICATION_ID
#define PATH   QUO_APPLICATION_PATH
#define WINDOW PATH "/window/1"

#define SCENARIO                                                          \
  "{ \"quorate\": 1, \"title\": \"Three\", \"protocol\": \"raft\","       \
  "  \"seed\": 1, \"until\": \"100ms\","                                  \
  "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" } }"

/* What was on the screen, told by its seed, which each edit changes. */
typedef struct
{
  guint64 seed;
  gint64 since; /* monotonic time, µs */
} State;

typedef struct
{
  const char *program;
  GTestDBus *session;
  GDBusConnection *bus;
  GSubprocess *process;
  char *folder;
  char *path;     /* of the scenario */
  char *recovery; /* of the journals */
  GArray *states; /* of State, since the last start */
  guint known;    /* the state, by its index, that must not be lost any more */
  guint n_undo;
  guint n_redo;
  gint64 worst;   /* the age of the oldest change that was lost, µs */
} Drive;

static guint n_kills;
static char *display;

static GVariant *
call (Drive *drive, const char *path, const char *method, GVariant *arguments)
{
  return g_dbus_connection_call_sync (drive->bus, NAME, path, "org.gtk.Actions",
                                      method, arguments, NULL,
                                      G_DBUS_CALL_FLAGS_NO_AUTO_START, -1, NULL,
                                      NULL);
}

static void
activate (Drive *drive, const char *path, const char *action)
{
  g_autoptr (GVariant) reply
    = call (drive, path, "Activate",
            g_variant_new ("(sava{sv})", action, NULL, NULL));

  g_assert_nonnull (reply);
}

/* Without waiting for the program to do it. */
static void
send (Drive *drive, const char *action)
{
  g_dbus_connection_call (drive->bus, NAME, WINDOW, "org.gtk.Actions",
                          "Activate",
                          g_variant_new ("(sava{sv})", action, NULL, NULL),
                          NULL, G_DBUS_CALL_FLAGS_NO_AUTO_START, -1, NULL, NULL,
                          NULL);
  g_assert_true (g_dbus_connection_flush_sync (drive->bus, NULL, NULL));
}

static gboolean
is_enabled (Drive *drive, const char *action)
{
  g_autoptr (GVariant) reply
    = call (drive, WINDOW, "Describe", g_variant_new ("(s)", action));
  gboolean enabled = FALSE;

  if (reply != NULL)
    g_variant_get (reply, "((bgav))", &enabled, NULL, NULL);
  return enabled;
}

static void
start (Drive *drive, char **paths, guint n_paths)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = NULL;
  g_autoptr (GPtrArray) arguments = g_ptr_array_new ();

  g_ptr_array_add (arguments, (gpointer) drive->program);
  for (guint i = 0; i < n_paths; i++)
    g_ptr_array_add (arguments, paths[i]);
  g_ptr_array_add (arguments, NULL);
  drive->process
    = g_subprocess_newv ((const char *const *) arguments->pdata,
                         G_SUBPROCESS_FLAGS_NONE, &error);
  g_assert_no_error (error);
  while (reply == NULL)
    {
      g_assert_nonnull (g_subprocess_get_identifier (drive->process));
      g_usleep (10000);
      reply = call (drive, WINDOW, "List", NULL);
    }
}

/* Returns the lines that xdotool prints about @subject, or NULL if it fails. It does when it meets a
 * window that is gone. */
static GStrv
run_xdotool (const char *arguments, const char *subject)
{
  g_autofree char *command = g_strjoin (" ", "xdotool", arguments, subject, NULL);
  g_autofree char *output = NULL;
  g_autofree char *errors = NULL;
  int status = 0;

  g_assert_true (g_spawn_command_line_sync (command, &output, &errors, &status, NULL));
  return status == 0 ? g_strsplit (g_strchomp (output), "\n", -1) : NULL;
}

static guint
count_journals (Drive *drive)
{
  g_autoptr (GDir) dir = g_dir_open (drive->recovery, 0, NULL);
  const char *name = NULL;
  guint n = 0;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (name[0] != '.' && g_str_has_suffix (name, ".journal"))
      n++;
  return n;
}

/* A program that has started has removed the outdated journals, and offers the others in a dialog
 * above its only window. This presses Open there. */
static void
accept_recovery (Drive *drive)
{
  if (count_journals (drive) == 0)
    return;

  const char *process = g_subprocess_get_identifier (drive->process);
  g_auto (GStrv) windows = NULL;
  GStrv reply = NULL;

  while (windows == NULL || g_strv_length (windows) < 2)
    {
      g_strfreev (windows);
      windows = run_xdotool ("search --onlyvisible --pid", process);
    }
  g_strfreev (run_xdotool ("windowfocus --sync", windows[1]));
  g_strfreev (run_xdotool ("key", "alt+o"));
  while ((reply = run_xdotool ("getwindowpid", windows[1])) != NULL)
    g_strfreev (reply);
}

static void
kill_program (Drive *drive)
{
  g_subprocess_force_exit (drive->process);
  g_assert_true (g_subprocess_wait (drive->process, NULL, NULL));
  g_clear_object (&drive->process);
}

static void
add_state (Drive *drive, guint64 seed)
{
  State state = { seed, g_get_monotonic_time () };

  g_array_append_val (drive->states, state);
}

static State *
last_state (Drive *drive)
{
  return &g_array_index (drive->states, State, drive->states->len - 1);
}

static guint64
seed_of_text (const char *text)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("saved", text, strlen (text), &error);

  g_assert_no_error (error);
  return quo_scenario_seed (scenario);
}

/* Hidden files are allowed only until the scenario is opened again. */
static void
assert_stands_alone (Drive *drive, gboolean is_opened)
{
  g_autoptr (GDir) dir = g_dir_open (drive->folder, 0, NULL);
  g_autofree char *own = g_path_get_basename (drive->path);
  const char *name = NULL;

  while ((name = g_dir_read_name (dir)) != NULL)
    if (is_opened || name[0] != '.')
      g_assert_cmpstr (name, ==, own);
}

/* The file is whole at every moment. */
static guint64
seed_on_disk (Drive *drive)
{
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (drive->path, &text, NULL, NULL));
  return seed_of_text (text);
}

/* 0: no journal */
static guint64
seed_in_journal (Drive *drive)
{
  g_autoptr (GDir) dir = g_dir_open (drive->recovery, 0, NULL);
  const char *name = NULL;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (drive->recovery, name, NULL);
      g_autoptr (GKeyFile) keys = g_key_file_new ();
      g_autofree char *text = NULL;

      if (name[0] == '.' || !g_str_has_suffix (name, ".journal")
          || !g_key_file_load_from_file (keys, path, G_KEY_FILE_NONE, NULL))
        continue;
      text = g_key_file_get_string (keys, "Document", "scenario", NULL);
      return seed_of_text (text);
    }
  return 0;
}

/* One thing that a person does, and what is on the screen then. */
static void
do_something (Drive *drive)
{
  guint64 seed = last_state (drive)->seed;
  int what = g_test_rand_int_range (0, 10);

  if (what < 2)
    {
      activate (drive, WINDOW, "save");
      drive->known = drive->states->len - 1;
    }
  else if (what < 4 && drive->n_undo > 0)
    {
      activate (drive, WINDOW, "undo");
      drive->n_undo--;
      drive->n_redo++;
      add_state (drive, seed - 1);
    }
  else if (what < 5 && drive->n_redo > 0)
    {
      activate (drive, WINDOW, "redo");
      drive->n_undo++;
      drive->n_redo--;
      add_state (drive, seed + 1);
    }
  else
    {
      activate (drive, WINDOW, "reseed");
      drive->n_undo++;
      drive->n_redo = 0;
      add_state (drive, seed + 1);
    }
}

/* What the journal was seen to hold is safe, at whatever moment the end comes. */
static void
wait_for_journal (Drive *drive)
{
  guint64 seed = last_state (drive)->seed;

  for (guint64 kept = 0; kept != seed; g_usleep (2000))
    {
      kept = seed_in_journal (drive);
      if (kept == 0)
        kept = seed_on_disk (drive);
    }
  drive->known = drive->states->len - 1;
}

static void
work_until_killed (Drive *drive)
{
  guint n_steps = (guint) g_test_rand_int_range (0, 25);

  for (guint i = 0; i < n_steps; i++)
    {
      do_something (drive);
      if (g_test_rand_int_range (0, 8) == 0)
        wait_for_journal (drive);
      if (g_test_rand_bit ())
        g_usleep ((gulong) g_test_rand_int_range (0, 60000));
    }
  /* The end comes before, while or after the last thing is done. */
  if (g_test_rand_bit ())
    {
      send (drive, "reseed");
      add_state (drive, last_state (drive)->seed + 1);
    }
  else if (g_test_rand_bit ())
    send (drive, "save");
  g_usleep ((gulong) g_test_rand_int_range (0, 30000));
}

/* Returns: the seed that is on the screen */
static guint64
come_back (Drive *drive)
{
  guint64 kept = seed_in_journal (drive);
  guint64 saved = seed_on_disk (drive);

  assert_stands_alone (drive, FALSE);
  start (drive, NULL, 0);
  accept_recovery (drive);
  if (!is_enabled (drive, "save"))
    {
      g_autofree char *uri = g_filename_to_uri (drive->path, NULL, NULL);
      g_autoptr (GVariant) reply = NULL;
      GVariantBuilder parameter;

      g_variant_builder_init (&parameter, G_VARIANT_TYPE ("av"));
      g_variant_builder_add (&parameter, "v", g_variant_new_string (uri));
      reply = call (drive, WINDOW, "Activate",
                    g_variant_new ("(sava{sv})", "open-uri", &parameter, NULL));
      g_assert_nonnull (reply);
      g_assert_true (is_enabled (drive, "save"));
      return saved;
    }
  g_assert_cmpuint (kept, !=, 0);
  if (g_test_rand_bit ())
    {
      activate (drive, WINDOW, "save");
      g_assert_cmpuint (seed_on_disk (drive), ==, kept);
    }
  return kept;
}

static void
compare (Drive *drive, guint64 seed, gint64 killed_at)
{
  guint found = drive->states->len;

  while (found > 0
         && g_array_index (drive->states, State, found - 1).seed != seed)
    found--;
  /* One of the states that were on the screen, and none before the last safe one. */
  g_assert_cmpuint (found, >, 0);
  g_assert_cmpuint (found - 1, >=, drive->known);
  if (found < drive->states->len)
    drive->worst
      = MAX (drive->worst,
             killed_at - g_array_index (drive->states, State, found).since);
}

static void
set_up (Drive *drive, gconstpointer program)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *state = g_dir_make_tmp ("quorate-state-XXXXXX", NULL);

  g_setenv ("XDG_STATE_HOME", state, TRUE);
  /* An empty gallery: nothing else is to be drawn. */
  g_setenv ("QUORATE_DATA_DIR", state, TRUE);
  drive->program = program;
  drive->session = g_test_dbus_new (G_TEST_DBUS_NONE);
  g_test_dbus_up (drive->session);
  /* The bus has taken it away. */
  g_setenv ("DISPLAY", display, TRUE);
  drive->bus = g_dbus_connection_new_for_address_sync (
    g_test_dbus_get_bus_address (drive->session),
    G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
      | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION,
    NULL, NULL, &error);
  g_assert_no_error (error);
  drive->folder = g_dir_make_tmp ("quorate-recovery-XXXXXX", NULL);
  drive->path = g_build_filename (drive->folder, "three.quorate.json", NULL);
  drive->recovery = g_build_filename (state, "quorate", "recovery", NULL);
  drive->states = g_array_new (FALSE, FALSE, sizeof (State));
  g_assert_true (g_file_set_contents (drive->path, SCENARIO, -1, NULL));
}

static void
tear_down (Drive *drive)
{
  g_array_unref (drive->states);
  g_free (drive->recovery);
  g_free (drive->path);
  g_free (drive->folder);
  g_assert_true (g_dbus_connection_close_sync (drive->bus, NULL, NULL));
  g_clear_object (&drive->bus);
  g_test_dbus_down (drive->session);
  g_clear_object (&drive->session);
}

static void
killed_program_loses_nothing (gconstpointer program)
{
  Drive drive = { 0 };
  guint64 seed = 1;

  set_up (&drive, program);
  for (guint i = 0; i <= n_kills; i++)
    {
      gint64 killed_at = g_get_monotonic_time ();

      seed = come_back (&drive);
      assert_stands_alone (&drive, TRUE);
      if (i > 0)
        compare (&drive, seed, killed_at);
      g_array_set_size (drive.states, 0);
      drive.known = drive.n_undo = drive.n_redo = 0;
      add_state (&drive, seed);
      if (i < n_kills)
        work_until_killed (&drive);
      kill_program (&drive);
    }
  g_test_message ("%u kills; the oldest change that was lost was %.0f ms old",
                  n_kills, (double) drive.worst / 1000);
  if (g_test_perf ())
    g_assert_cmpint (drive.worst, <, G_USEC_PER_SEC);
  tear_down (&drive);
}

/* The program is started again with one of the files: that window takes its changes,
 * and the others get windows of their own. */
static void
every_window_comes_back (gconstpointer program)
{
  static const char *const windows[]
    = { PATH "/window/1", PATH "/window/2", PATH "/window/3" };
  Drive drive = { 0 };
  char *paths[G_N_ELEMENTS (windows)] = { NULL };

  set_up (&drive, program);
  for (guint i = 0; i < G_N_ELEMENTS (windows); i++)
    {
      g_autofree char *name = g_strdup_printf ("%u.quorate.json", i);

      paths[i] = g_build_filename (drive.folder, name, NULL);
      g_assert_true (g_file_set_contents (paths[i], SCENARIO, -1, NULL));
    }
  start (&drive, paths, G_N_ELEMENTS (paths));
  for (guint i = 0; i < G_N_ELEMENTS (windows); i++)
    for (guint j = 0; j <= i; j++)
      activate (&drive, windows[i], "reseed");
  while (count_journals (&drive) < G_N_ELEMENTS (windows))
    g_usleep (2000);
  kill_program (&drive);

  start (&drive, paths + 1, 1);
  accept_recovery (&drive);
  for (guint i = 0; i < G_N_ELEMENTS (windows); i++)
    activate (&drive, windows[i], "save");
  for (guint i = 0; i < G_N_ELEMENTS (windows); i++)
    {
      g_autofree char *text = NULL;

      g_assert_true (g_file_get_contents (paths[i], &text, NULL, NULL));
      /* The journal of a later change may not have been written yet. */
      g_assert_cmpuint (seed_of_text (text), >=, 2);
      g_assert_cmpuint (seed_of_text (text), <=, 2 + i);
      g_free (paths[i]);
    }
  kill_program (&drive);
  tear_down (&drive);
}

int
main (int argc, char **argv)
{
  g_autofree char *daemon = g_find_program_in_path ("dbus-daemon");

  g_test_init (&argc, &argv, NULL);
  if (daemon == NULL || g_getenv ("DISPLAY") == NULL || argc < 2)
    {
      g_print ("1..0 # SKIP this needs a display, dbus-daemon and the program\n");
      return 0;
    }
  display = g_strdup (g_getenv ("DISPLAY"));
  n_kills = sample_size (1, 4);
  if (argc > 2 && g_str_has_prefix (argv[2], "--kills="))
    n_kills = (guint) g_ascii_strtoull (argv[2] + strlen ("--kills="), NULL, 10);
  g_test_add_data_func ("/ui/window/recovery/killed-program-loses-nothing",
                        argv[1], killed_program_loses_nothing);
  g_test_add_data_func ("/ui/window/recovery/every-window-comes-back", argv[1],
                        every_window_comes_back);
  return g_test_run ();
}
