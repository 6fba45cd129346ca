/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a screen reader is told by the real program, over the real accessibility bus. The
 * time is moved as a desktop would do it; the walk is an action that readers offer.
 *
 *   test-window-reader PROGRAM
 */

#include "../../common/sample.h"
#include "identity.h"
#include "diagram/diagram.h"

#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#define NAME   QUO_APPLICATION_ID
#define WINDOW QUO_APPLICATION_PATH "/window/1"

#define ACCESSIBLE "org.a11y.atspi.Accessible"
#define ROOT       "/org/a11y/atspi/accessible/root"
#define REGISTRY   "org.a11y.atspi.Registry"

#define SCENARIO                                                              \
  "{ \"quorate\": 1, \"title\": \"Three\", \"protocol\": \"raft\","           \
  "  \"seed\": 3, \"until\": \"2s\","                                         \
  "  \"saved-with\": { \"version\": \"0.5.0\", \"views\": { \"left\": \"network\"," \
  "                  \"right\": \"sequence\", \"front\": \"network\" } },"      \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"     \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\","                      \
  "                   \"workload\": { \"rate\": \"20/s\" } } ],"           \
  "  \"script\": [ { \"at\": \"1.5s\", \"do\": \"write\", \"client\": \"alice\"," \
  "                  \"value\": 1 },"                                         \
  "                { \"at\": \"1.85s\", \"do\": \"write\", \"client\": \"alice\"," \
  "                  \"value\": 2 } ] }"

/* The window's two diagrams, as the file stores them. */
enum
{
  NETWORK,
  SEQUENCE,
  N_VIEWS
};

typedef struct
{
  GTestDBus *session;
  GDBusConnection *desktop;
  GDBusConnection *bus;    /* of accessibility */
  GSubprocess *process;
  char *application;       /* its name on that bus */
  char *views[N_VIEWS];    /* paths of the diagrams */
  char *said;              /* the last description that changed */
  GString *heard;          /* what a reader would have said of the focus, a line each */
  char *focus;             /* the path of the object that last reported the focus */
  char *description; /* of @focus, as last heard */
  gboolean has_lost_focus, has_regained_focus;
  guint n_announcements;
  char *names[N_VIEWS];    /* what the diagrams are called, as last told */
} Reader;

static char *display;
static char *services; /* a folder with the accessibility bus alone */

static GVariant *
ask (Reader *reader, const char *name, const char *path, const char *interface,
     const char *method, GVariant *arguments)
{
  return g_dbus_connection_call_sync (reader->bus, name, path, interface, method, arguments,
                                      NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL);
}

static char *
property_of (Reader *reader, const char *name, const char *path, const char *property)
{
  g_autoptr (GVariant) reply
    = ask (reader, name, path, "org.freedesktop.DBus.Properties", "Get",
           g_variant_new ("(ss)", ACCESSIBLE, property));
  g_autoptr (GVariant) value = NULL;

  if (reply == NULL)
    return g_strdup ("");
  g_variant_get (reply, "(v)", &value);
  return g_variant_dup_string (value, NULL);
}

static char *
name_of (Reader *reader, const char *name, const char *path)
{
  return property_of (reader, name, path, "Name");
}

/* The program among those that have told the registry of themselves. */
static gboolean
find_application (Reader *reader)
{
  g_autoptr (GVariant) reply = ask (reader, REGISTRY, "/org/a11y/atspi/accessible/root",
                                    ACCESSIBLE, "GetChildren", NULL);
  g_autoptr (GVariantIter) iter = NULL;
  const char *name = NULL, *path = NULL;

  if (reply == NULL)
    return FALSE;
  g_variant_get (reply, "(a(so))", &iter);
  while (reader->application == NULL && g_variant_iter_next (iter, "(&s&o)", &name, &path))
    {
      g_autofree char *title = name_of (reader, name, path);

      if (strstr (title, "quorate") != NULL)
        reader->application = g_strdup (name);
    }
  return reader->application != NULL;
}

/* Below an object, the diagrams in the order in which they stand. */
static void
find_views (Reader *reader, const char *path)
{
  g_autoptr (GVariant) reply
    = ask (reader, reader->application, path, ACCESSIBLE, "GetChildren", NULL);
  g_autoptr (GVariantIter) iter = NULL;
  const char *name = NULL, *child = NULL;

  if (reply == NULL)
    return;
  g_variant_get (reply, "(a(so))", &iter);
  while (reader->views[SEQUENCE] == NULL
         && g_variant_iter_next (iter, "(&s&o)", &name, &child))
    {
      g_autofree char *title = name_of (reader, reader->application, child);
      int view = g_str_has_prefix (title, "Network")    ? NETWORK
                 : g_str_has_prefix (title, "Sequence") ? SEQUENCE
                                                        : -1;
      g_autoptr (GVariant) role
        = ask (reader, reader->application, child, ACCESSIBLE, "GetRoleName", NULL);
      const char *word = "";

      if (role != NULL)
        g_variant_get (role, "(&s)", &word);
      if (view >= 0 && g_str_equal (word, "image"))
        reader->views[view] = g_strdup (child);
      else
        find_views (reader, child);
    }
}

static void
on_change (GDBusConnection *bus, const char *sender, const char *path,
           const char *interface, const char *signal, GVariant *arguments,
           gpointer user_data)
{
  Reader *reader = user_data;
  g_autoptr (GVariant) what = g_variant_get_child_value (arguments, 0);
  g_autoptr (GVariant) boxed = g_variant_get_child_value (arguments, 3);
  g_autoptr (GVariant) value = g_variant_get_variant (boxed);
  const char *property = g_variant_get_string (what, NULL);

  if (!g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return;

  gboolean is_description = g_str_equal (property, "accessible-description");
  gboolean is_focused = g_strcmp0 (path, reader->focus) == 0;
  /* A reader that is slow to answer a new focus has already read the changes that follow it. */
  gboolean is_known
    = is_description && g_strcmp0 (g_variant_get_string (value, NULL), reader->description) == 0;

  if (is_focused && !is_known)
    g_string_append_printf (reader->heard, "%s\n", g_variant_get_string (value, NULL));
  if (is_focused && is_description)
    {
      g_free (reader->description);
      reader->description = g_variant_dup_string (value, NULL);
    }
  if (is_description && *g_variant_get_string (value, NULL) != '\0')
    {
      g_free (reader->said);
      reader->said = g_variant_dup_string (value, NULL);
    }
  for (guint i = 0; g_str_equal (property, "accessible-name") && i < N_VIEWS; i++)
    if (g_strcmp0 (reader->views[i], path) == 0)
      {
        g_free (reader->names[i]);
        reader->names[i] = g_variant_dup_string (value, NULL);
      }
}

/* Actions of the window return when what they do is done, and what it told has come. */
static void
act (Reader *reader, const char *action, GVariant *parameter)
{
  GVariantBuilder parameters;
  g_autoptr (GVariant) reply = NULL;
  g_autoptr (GVariant) answered = NULL;

  g_variant_builder_init (&parameters, G_VARIANT_TYPE ("av"));
  if (parameter != NULL)
    g_variant_builder_add (&parameters, "v", parameter);
  reply = g_dbus_connection_call_sync (
    reader->desktop, NAME, WINDOW, "org.gtk.Actions", "Activate",
    g_variant_new ("(sava{sv})", action, &parameters, NULL), NULL,
    G_DBUS_CALL_FLAGS_NO_AUTO_START, -1, NULL, NULL);
  g_assert_nonnull (reply);
  /* On one connection answers do not overtake signals. */
  answered = ask (reader, reader->application, ROOT, ACCESSIBLE, "GetRoleName", NULL);
  g_assert_nonnull (answered);
  while (g_main_context_iteration (NULL, FALSE))
    ;
}

/* One step through the sequence diagram. Returns: whether there was one */
static gboolean
walk (Reader *reader, const char *action)
{
  g_autoptr (GVariant) reply
    = ask (reader, reader->application, reader->views[SEQUENCE], "org.a11y.atspi.Action",
           "GetActions", NULL);
  g_autoptr (GVariantIter) iter = NULL;
  const char *name = NULL;
  int index = 0;
  g_autofree char *before = g_strdup (reader->names[SEQUENCE]);

  g_assert_nonnull (reply);
  g_variant_get (reply, "(a(sss))", &iter);
  while (g_variant_iter_next (iter, "(&s&s&s)", &name, NULL, NULL)
         && !g_str_has_suffix (name, action))
    index++;
  g_assert_nonnull (name);
  g_clear_pointer (&reply, g_variant_unref);
  reply = ask (reader, reader->application, reader->views[SEQUENCE],
               "org.a11y.atspi.Action", "DoAction", g_variant_new ("(i)", index));
  g_assert_nonnull (reply);
  while (g_main_context_iteration (NULL, FALSE))
    ;
  return g_strcmp0 (before, reader->names[SEQUENCE]) != 0;
}

static void
on_state (GDBusConnection *bus, const char *sender, const char *path, const char *interface,
          const char *signal, GVariant *arguments, gpointer user_data)
{
  Reader *reader = user_data;
  const char *state = NULL;
  int is_set = 0;

  g_variant_get_child (arguments, 0, "&s", &state);
  g_variant_get_child (arguments, 1, "i", &is_set);
  if (!g_str_equal (state, "focused"))
    return;
  reader->has_lost_focus |= !is_set;
  reader->has_regained_focus |= is_set && reader->has_lost_focus;
  if (!is_set || g_strcmp0 (path, reader->focus) == 0)
    return;

  g_autofree char *name = name_of (reader, sender, path);
  g_autofree char *description = property_of (reader, sender, path, "Description");

  g_free (reader->focus);
  reader->focus = g_strdup (path);
  g_string_append_printf (reader->heard, "%s\n%s\n", name, description);
  g_free (reader->description);
  reader->description = g_steal_pointer (&description);
}

static void
on_announcement (GDBusConnection *bus, const char *sender, const char *path, const char *interface,
                 const char *signal, GVariant *arguments, gpointer user_data)
{
  Reader *reader = user_data;
  g_autoptr (GVariant) text = NULL;

  g_variant_get_child (arguments, 3, "v", &text);
  g_string_append_printf (reader->heard, "%s\n", g_variant_get_string (text, NULL));
  reader->n_announcements++;
}

/* A registry that has just started has its name before it has its objects. */
static void
register_event (Reader *reader, const char *event)
{
  gint64 end = g_get_monotonic_time () + 30 * G_USEC_PER_SEC;
  g_autoptr (GVariant) reply = NULL;

  while ((reply = ask (reader, REGISTRY, "/org/a11y/atspi/registry", REGISTRY, "RegisterEvent",
                       g_variant_new ("(sass)", event, NULL, ""))) == NULL
         && g_get_monotonic_time () < end)
    g_usleep (20000);
  g_assert_nonnull (reply);
}

static void
listen (Reader *reader)
{
  static const char *const events[]
    = { "object:property-change:accessible-name",
        "object:property-change:accessible-description", "object:state-changed:focused" };

  g_dbus_connection_signal_subscribe (reader->bus, NULL, "org.a11y.atspi.Event.Object",
                                      "PropertyChange", NULL, NULL, G_DBUS_SIGNAL_FLAGS_NONE,
                                      on_change, reader, NULL);
  g_dbus_connection_signal_subscribe (reader->bus, NULL, "org.a11y.atspi.Event.Object",
                                      "StateChanged", NULL, NULL, G_DBUS_SIGNAL_FLAGS_NONE,
                                      on_state, reader, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (events); i++)
    register_event (reader, events[i]);
}

static GDBusConnection *
connect_to (const char *address)
{
  g_autoptr (GError) error = NULL;
  GDBusConnection *bus = g_dbus_connection_new_for_address_sync (
    address,
    G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
      | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION,
    NULL, NULL, &error);

  g_assert_no_error (error);
  return bus;
}

/* A file then opens paused. */
static void
reduce_motion (GSubprocessLauncher *launcher, const char *home)
{
  g_autofree char *folder = g_build_filename (home, "gtk-4.0", NULL);
  g_autofree char *path = g_build_filename (folder, "settings.ini", NULL);

  g_assert_cmpint (g_mkdir_with_parents (folder, 0700), ==, 0);
  g_assert_true (g_file_set_contents (path, "[Settings]\ngtk-enable-animations=0\n", -1, NULL));
  g_subprocess_launcher_setenv (launcher, "XDG_CONFIG_HOME", home, TRUE);
}

/* Opens @lesson, or SCENARIO if that is NULL. */
static void
start (Reader *reader, const char *program, const char *address, const char *lesson)
{
  g_autoptr (GSubprocessLauncher) launcher
    = g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_STDOUT_SILENCE);
  g_autofree char *folder = g_dir_make_tmp ("quorate-reader-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "three.quorate.json", NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (g_file_set_contents (path, SCENARIO, -1, NULL));
  g_subprocess_launcher_setenv (launcher, "AT_SPI_BUS_ADDRESS", address, TRUE);
  g_subprocess_launcher_setenv (launcher, "DISPLAY", display, TRUE);
  g_subprocess_launcher_setenv (launcher, "XDG_STATE_HOME", folder, TRUE);
  if (lesson == NULL)
    reduce_motion (launcher, folder);
  g_subprocess_launcher_unsetenv (launcher, "GTK_A11Y");
  reader->process = g_subprocess_launcher_spawn (launcher, &error, program,
                                                 lesson != NULL ? lesson : path, NULL);
  g_assert_no_error (error);
}

/* What the bus starts would write among the test's results, and keep them open. */
static void
start_session (Reader *reader)
{
  int out = dup (STDOUT_FILENO), err = dup (STDERR_FILENO);
  int nowhere = g_open ("/dev/null", O_WRONLY, 0);
  g_autofree char *runtime = g_dir_make_tmp ("quorate-XXXXXX", NULL);

  /* The name of a socket must be short. It must also be new, because the previous accessibility
   * bus may still be removing its own. */
  g_setenv ("XDG_RUNTIME_DIR", runtime, TRUE);
  dup2 (nowhere, STDOUT_FILENO);
  dup2 (nowhere, STDERR_FILENO);
  reader->session = g_test_dbus_new (G_TEST_DBUS_NONE);
  g_test_dbus_add_service_dir (reader->session, services);
  /* Without a display, so that nobody else's programs find the bus made here. */
  g_test_dbus_up (reader->session);
  dup2 (out, STDOUT_FILENO);
  dup2 (err, STDERR_FILENO);
  close (out);
  close (err);
  close (nowhere);
}

static gboolean
is_alive (Reader *reader)
{
  return g_subprocess_get_identifier (reader->process) != NULL;
}

static void
launch (Reader *reader, const char *program, const char *lesson)
{
  g_autoptr (GVariant) reply = NULL;
  g_autoptr (GError) error = NULL;
  const char *address = NULL;

  start_session (reader);
  reader->desktop = connect_to (g_test_dbus_get_bus_address (reader->session));
  reply = g_dbus_connection_call_sync (reader->desktop, "org.a11y.Bus", "/org/a11y/bus",
                                       "org.a11y.Bus", "GetAddress", NULL, NULL,
                                       G_DBUS_CALL_FLAGS_NONE, -1, NULL, &error);
  g_assert_no_error (error);
  g_variant_get (reply, "(&s)", &address);
  reader->bus = connect_to (address);
  reader->heard = g_string_new (NULL);
  listen (reader);
  start (reader, program, address, lesson);
  while (is_alive (reader) && !find_application (reader))
    g_usleep (20000);
}

static void
set_up (Reader *reader, gconstpointer program)
{
  launch (reader, program, NULL);
  while (is_alive (reader)
         && (reader->views[SEQUENCE] == NULL || reader->views[NETWORK] == NULL))
    {
      g_clear_pointer (&reader->views[NETWORK], g_free);
      find_views (reader, "/org/a11y/atspi/accessible/root");
      g_usleep (20000);
    }
}

static void
tear_down (Reader *reader, gconstpointer program)
{
  if (!is_alive (reader))
    g_test_fail_printf ("CRITICAL: the program ended early, with the wait status %d",
                        g_subprocess_get_status (reader->process));
  g_subprocess_force_exit (reader->process);
  g_assert_true (g_subprocess_wait (reader->process, NULL, NULL));
  g_clear_object (&reader->process);
  /* Signals that are still queued refer to @reader. */
  g_dbus_connection_close_sync (reader->bus, NULL, NULL);
  while (g_main_context_iteration (NULL, FALSE))
    ;
  for (guint i = 0; i < N_VIEWS; i++)
    {
      g_free (reader->views[i]);
      g_free (reader->names[i]);
    }
  g_string_free (reader->heard, TRUE);
  g_free (reader->focus);
  g_free (reader->description);
  g_free (reader->said);
  g_free (reader->application);
  g_clear_object (&reader->bus);
  g_assert_true (g_dbus_connection_close_sync (reader->desktop, NULL, NULL));
  g_clear_object (&reader->desktop);
  g_test_dbus_down (reader->session);
  g_clear_object (&reader->session);
}

/* "50 ms, S2: …", "1.2 s, …". Returns: -1 without a time */
static double
seconds_of (const char *told)
{
  if (told == NULL)
    return -1;

  const char *colon = strstr (told, ": ");
  char *unit = NULL;
  double number = g_ascii_strtod (colon != NULL ? colon + 2 : told, &unit);

  return g_str_has_prefix (unit, " ms, ")   ? number / 1e3
         : g_str_has_prefix (unit, " µs, ") ? number / 1e6
         : g_str_has_prefix (unit, " s, ")  ? number
                                            : -1;
}

static void
every_step_tells_the_event_and_the_time (Reader *reader, gconstpointer program)
{
  double last = 0;
  g_autofree char *before = g_strdup ("");

  for (guint i = 0; i < 20; i++)
    {
      g_autofree char *plain = NULL;
      double now = 0;

      g_clear_pointer (&reader->said, g_free);
      act (reader, "step-forward", NULL);
      /* A moment has no name before it. */
      plain = g_strconcat (": ", reader->said, NULL);
      now = seconds_of (plain);
      g_assert_cmpfloat (now, >=, last);
      /* Who, and what. */
      g_assert_nonnull (strstr (plain + 2, ": "));
      g_assert_cmpstr (reader->said, !=, before);
      last = now;
      g_free (before);
      before = g_strdup (reader->said);
    }
  g_assert_cmpfloat (last, >, 0);
}

static gboolean
is_named (Reader *reader, const char *word)
{
  return reader->names[NETWORK] != NULL && strstr (reader->names[NETWORK], word) != NULL;
}

static void
moved_time_tells_the_new_state (Reader *reader, gconstpointer program)
{
  guint n_leaders = 0;

  for (guint node = 0; node < 3; node++)
    {
      act (reader, "seek", g_variant_new_int64 (0));
      act (reader, "select",
           g_variant_new_uint64 (quo_thing_id (QUO_THING_PARTICIPANT, node)));
      g_assert_true (is_named (reader, "follower"));
      act (reader, "end-of-time", NULL);
      n_leaders += is_named (reader, "leader");
    }
  g_assert_cmpuint (n_leaders, ==, 1);
}

/* The window shows a few dozen events; the run has hundreds. */
static void
walk_goes_on_past_the_edge_of_the_view (Reader *reader, gconstpointer program)
{
  double last = 0;
  guint n_steps = 0;

  while (walk (reader, "later"))
    {
      double now = seconds_of (reader->names[SEQUENCE]);

      g_assert_cmpfloat (now, >=, last);
      last = now;
      n_steps++;
    }
  g_assert_cmpuint (n_steps, >, 50);
  g_assert_cmpfloat (last, >, 1.8);
  g_assert_true (walk (reader, "earlier"));
  g_assert_cmpfloat (seconds_of (reader->names[SEQUENCE]), <=, last);
}

/* Parts of the first captions of course/stale-read. */
#define FIRST_CAPTION  "so we add West"
#define SECOND_CAPTION "Rain is forecast"
#define THIRD_CAPTION  "East sends a copy"

static void
wait_to_hear (Reader *reader, const char *text)
{
  gint64 end = g_get_monotonic_time () + 30 * G_USEC_PER_SEC;

  while (strstr (reader->heard->str, text) == NULL && g_get_monotonic_time () < end)
    if (!g_main_context_iteration (NULL, FALSE))
      g_usleep (10000);
  g_assert_nonnull (strstr (reader->heard->str, text));
}

static guint
count_heard (Reader *reader, const char *text)
{
  g_auto (GStrv) parts = g_strsplit (reader->heard->str, text, -1);

  return MAX (g_strv_length (parts), 1) - 1;
}

/* The focus must be reported without a key press. */
static void
set_up_lesson (Reader *reader, gconstpointer program)
{
  launch (reader, program, "course/stale-read");
  wait_to_hear (reader, FIRST_CAPTION);
}

/* The first request may only finish the animation of the current step. */
static void
go_to_caption (Reader *reader, const char *text)
{
  for (guint i = 0; i < 2 && count_heard (reader, text) == 0; i++)
    act (reader, "story-next", NULL);
}

static void
captions_are_said_once_and_the_diagram_on_request (Reader *reader, gconstpointer program)
{
  go_to_caption (reader, SECOND_CAPTION);
  go_to_caption (reader, THIRD_CAPTION);
  g_assert_cmpuint (count_heard (reader, "West: picnic = Saturday"), ==, 0);
  act (reader, "describe", NULL);
  act (reader, "describe", NULL);
  g_test_message ("%s", reader->heard->str);
  g_assert_cmpuint (count_heard (reader, FIRST_CAPTION), ==, 1);
  g_assert_cmpuint (count_heard (reader, SECOND_CAPTION), ==, 1);
  g_assert_cmpuint (count_heard (reader, THIRD_CAPTION), ==, 1);
  g_assert_cmpuint (count_heard (reader, "West: picnic = Saturday"), ==, 2);
  g_assert_cmpuint (count_heard (reader, "East → West: Sunday, on its way"), ==, 2);
  g_assert_cmpuint (count_heard (reader, "REPLICATE") + count_heard (reader, "epoch"), ==, 0);
}

/* Like a newer Orca, this reader also listens for announcements, which GTK has since 4.14. */
static void
announcements_replace_descriptions (Reader *reader, gconstpointer program)
{
  g_autoptr (GVariant) reply = NULL;
  g_autoptr (GVariant) version = NULL;

  g_dbus_connection_signal_subscribe (reader->bus, NULL, "org.a11y.atspi.Event.Object",
                                      "Announcement", NULL, NULL, G_DBUS_SIGNAL_FLAGS_NONE,
                                      on_announcement, reader, NULL);
  register_event (reader, "object:announcement");
  reply = ask (reader, reader->application, ROOT, "org.freedesktop.DBus.Properties", "Get",
               g_variant_new ("(ss)", "org.a11y.atspi.Application", "Version"));
  g_variant_get (reply, "(v)", &version);

  guint64 minor = g_ascii_strtoull (g_variant_get_string (version, NULL) + strlen ("4."), NULL, 10);

  captions_are_said_once_and_the_diagram_on_request (reader, program);
  g_assert_cmpint (reader->n_announcements > 0, ==, minor >= 14);
}

/* Collects the paths of the objects below @path whose role contains @role. */
static void
find_by_role (Reader *reader, const char *path, const char *role, GPtrArray *found)
{
  g_autoptr (GVariant) own = ask (reader, reader->application, path, ACCESSIBLE, "GetRoleName", NULL);
  g_autoptr (GVariant) reply
    = ask (reader, reader->application, path, ACCESSIBLE, "GetChildren", NULL);
  g_autoptr (GVariantIter) iter = NULL;
  const char *word = NULL, *child = NULL;

  if (own == NULL || reply == NULL)
    return;
  g_variant_get (own, "(&s)", &word);
  if (strstr (word, role) != NULL)
    g_ptr_array_add (found, g_strdup (path));
  g_variant_get (reply, "(a(so))", &iter);
  while (g_variant_iter_next (iter, "(&s&o)", NULL, &child))
    find_by_role (reader, child, role, found);
}

static void
menu_items_have_names (Reader *reader, gconstpointer program)
{
  g_autoptr (GPtrArray) buttons = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) names = g_string_new (NULL);

  find_by_role (reader, ROOT, "button", buttons);
  /* The inner button of a menu button has the action. */
  for (guint i = buttons->len; i > 0; i--)
    {
      g_autofree char *name = name_of (reader, reader->application, buttons->pdata[i - 1]);

      if (!g_str_equal (name, "Main Menu"))
        continue;

      g_autoptr (GVariant) reply = ask (reader, reader->application, buttons->pdata[i - 1],
                                        "org.a11y.atspi.Action", "DoAction", g_variant_new ("(i)", 0));

      g_assert_nonnull (reply);
      break;
    }
  wait_to_hear (reader, "\nNew");
  find_by_role (reader, ROOT, "menu item", items);
  for (guint i = 0; i < items->len; i++)
    {
      g_autofree char *name = name_of (reader, reader->application, items->pdata[i]);

      g_string_append_printf (names, "<%s>", name);
    }
  g_test_message ("%s", names->str);
  g_assert_nonnull (strstr (names->str, "<Preferences>"));
  g_assert_null (strstr (names->str, "<>"));
}

static gboolean
has_button (Reader *reader, const char *wanted)
{
  g_autoptr (GPtrArray) buttons = g_ptr_array_new_with_free_func (g_free);

  find_by_role (reader, ROOT, "button", buttons);
  for (guint i = 0; i < buttons->len; i++)
    {
      g_autofree char *name = name_of (reader, reader->application, buttons->pdata[i]);

      if (g_str_equal (name, wanted))
        return TRUE;
    }
  return FALSE;
}

/* The sidebar makes its drop-downs for each scenario, and then selects their items. */
static void
drop_downs_name_their_choice (Reader *reader, gconstpointer program)
{
  gint64 end = g_get_monotonic_time () + 30 * G_USEC_PER_SEC;

  act (reader, "open-starter", g_variant_new_string ("two-phase-commit"));
  act (reader, "sidebar", NULL);
  while (!has_button (reader, "Variant: Basic") && g_get_monotonic_time () < end)
    g_usleep (20000);
  g_assert_true (has_button (reader, "Protocol: Two-phase commit"));
  g_assert_false (has_button (reader, "Protocol: Raft"));
}

static gboolean
is_in_text_field (Reader *reader)
{
  if (reader->focus == NULL)
    return FALSE;

  g_autoptr (GVariant) reply
    = ask (reader, reader->application, reader->focus, ACCESSIBLE, "GetInterfaces", NULL);
  g_autofree const char **interfaces = NULL;

  if (reply == NULL)
    return FALSE;
  g_variant_get (reply, "(^a&s)", &interfaces);
  return g_strv_contains (interfaces, "org.a11y.atspi.EditableText");
}

static void
speech_goes_on_in_a_text_field (Reader *reader, gconstpointer program)
{
  gint64 end = g_get_monotonic_time () + 30 * G_USEC_PER_SEC;

  /* A new window reports its focus once more, which would hide a Find that reports none. */
  while (!reader->has_regained_focus && g_get_monotonic_time () < end)
    if (!g_main_context_iteration (NULL, FALSE))
      g_usleep (10000);
  g_assert_true (reader->has_regained_focus);
  /* Find is disabled until the run is ready. */
  while (!is_in_text_field (reader) && g_get_monotonic_time () < end)
    {
      act (reader, "find", NULL);
      g_usleep (20000);
    }
  g_assert_true (is_in_text_field (reader));
  g_string_truncate (reader->heard, 0);
  act (reader, "describe", NULL);
  g_test_message ("%s", reader->heard->str);
  g_assert_cmpuint (count_heard (reader, "follower"), >, 0);
}

/* A folder with the one service that is wanted, not all that the machine has. */
static char *
find_service (void)
{
  static const char file[] = "org.a11y.Bus.service";
  const char *const *folders = g_get_system_data_dirs ();

  for (guint i = 0; folders[i] != NULL; i++)
    {
      g_autofree char *path = g_build_filename (folders[i], "dbus-1", "services", file, NULL);
      g_autofree char *text = NULL;

      if (g_file_get_contents (path, &text, NULL, NULL))
        {
          char *folder = g_dir_make_tmp ("quorate-services-XXXXXX", NULL);
          g_autofree char *copy = g_build_filename (folder, file, NULL);

          g_assert_true (g_file_set_contents (copy, text, -1, NULL));
          return folder;
        }
    }
  return NULL;
}

int
main (int argc, char **argv)
{
  g_autofree char *daemon = g_find_program_in_path ("dbus-daemon");

  g_test_init (&argc, &argv, NULL);
  /* Who aborts leaves a program behind, and a bus that the suite would wait for. */
  g_test_set_nonfatal_assertions ();
  services = find_service ();
  if (daemon == NULL || services == NULL || g_getenv ("DISPLAY") == NULL || argc < 2)
    {
      g_print ("1..0 # SKIP this needs a display, the accessibility bus and the program\n");
      return 0;
    }
  display = g_strdup (g_getenv ("DISPLAY"));
  g_test_add ("/ui/window/reader/every-step-tells-the-event-and-the-time", Reader, argv[1],
              set_up, every_step_tells_the_event_and_the_time, tear_down);
  g_test_add ("/ui/window/reader/moved-time-tells-the-new-state", Reader, argv[1], set_up,
              moved_time_tells_the_new_state, tear_down);
  g_test_add ("/ui/window/reader/captions-are-said-once-and-the-diagram-on-request", Reader, argv[1],
              set_up_lesson, captions_are_said_once_and_the_diagram_on_request, tear_down);
  g_test_add ("/ui/window/reader/announcements-replace-descriptions", Reader, argv[1],
              set_up_lesson, announcements_replace_descriptions, tear_down);
  g_test_add ("/ui/window/reader/menu-items-have-names", Reader, argv[1], set_up_lesson,
              menu_items_have_names, tear_down);
  g_test_add ("/ui/window/reader/drop-downs-name-their-choice", Reader, argv[1], set_up,
              drop_downs_name_their_choice, tear_down);
  g_test_add ("/ui/window/reader/speech-goes-on-in-a-text-field", Reader, argv[1], set_up,
              speech_goes_on_in_a_text_field, tear_down);
  if (sample_is_full ())
    g_test_add ("/ui/window/reader/walk-goes-on-past-the-edge-of-the-view", Reader, argv[1],
                set_up, walk_goes_on_past_the_edge_of_the_view, tear_down);
  return g_test_run ();
}
