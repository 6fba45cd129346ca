/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Times opening, an edit and F11 in the real window, for each scenario file that is named. Each has
 * the CPU time of all threads until the window is idle, and the longest turn of the main loop. With
 * --play-on, it extends each run in its main views instead, and fails if a turn takes too long. */

#include "../ui/window/idle.h"
#include "../ui/window/inside.h"
#include "bench.h"

#include "document/document-private.h"
#include "document/onward.h"
#include "window/application.h"

#define EXTENSIONS_MAX     40
#define EXTENSION_TURN_MAX 0.05 /* s */

static clock_t started;
static double turn_start, longest_turn; /* in the time of the main thread */

static int
poll_and_time (GPollFD *descriptors, guint n_descriptors, int timeout)
{
  longest_turn = MAX (longest_turn, bench_thread () - turn_start);

  int n_ready = g_poll (descriptors, n_descriptors, timeout);

  turn_start = bench_thread ();
  return n_ready;
}

static void
start (void)
{
  started = clock ();
  turn_start = bench_thread ();
  longest_turn = 0;
}

static void
report (QuoWindow *window, const char *what)
{
  quo_player_pause (quo_window_player (window));
  wait_until_idle (window);
  g_print ("  %-8s %6.2f s, with a longest turn of %4.0f ms\n", what,
           (double) (clock () - started) / CLOCKS_PER_SEC, 1e3 * longest_turn);
}

static void
crash_first_node (QuoDocument *document)
{
  g_autoptr (JsonObject) crash = json_object_new ();
  g_autoptr (GError) error = NULL;
  char buffer[32];

  json_object_set_string_member (crash, "do", "crash");
  json_object_set_string_member (crash, "node",
                                 quo_trace_label (quo_run_trace (quo_document_run (document)), 0,
                                                  buffer));
  quo_document_act (document, crash, &error);
  g_assert_no_error (error);
}

static QuoWindow *
open_file (QuoApplication *application, const char *path)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (path);
  g_autofree char *name = g_file_get_basename (file);
  QuoWindow *window = quo_application_new_window (application);

  gtk_window_set_default_size (GTK_WINDOW (window), 1366, 768);
  quo_window_show_start (window);
  gtk_window_present (GTK_WINDOW (window));
  wait_until_idle (window);
  g_print ("%s\n", name);

  start ();
  g_assert_true (quo_window_open (window, file));
  report (window, "opening");
  return window;
}

/* Skips to the end after each extension, until the run can grow no more. */
static gboolean
play_on (QuoApplication *application, const char *path)
{
  QuoWindow *window = open_file (application, path);
  QuoDocument *document = quo_window_document (window);
  QuoPlayer *player = quo_window_player (window);

  quo_document_set_time (document, quo_document_end (document));
  wait_until_idle (window);
  start ();
  quo_player_set_animated (player, TRUE);
  quo_player_play_on (player);
  for (guint i = 0; i < EXTENSIONS_MAX && quo_document_is_going_on (document); i++)
    {
      QuoTime end = quo_document_end (document);

      quo_document_play_on (document, MAX (end - quo_document_time (document) - 1, 0));
      while (quo_document_is_going_on (document) && quo_document_end (document) == end)
        g_main_context_iteration (NULL, TRUE);
    }

  gboolean is_quick = longest_turn <= EXTENSION_TURN_MAX;

  g_print ("  %u events, with a longest turn of %.0f ms\n",
           quo_run_n_events (quo_document_run (document)), 1e3 * longest_turn);
  gtk_window_destroy (GTK_WINDOW (window));
  return is_quick;
}

static void
use_file (QuoApplication *application, const char *path)
{
  QuoWindow *window = open_file (application, path);
  QuoDocument *document = quo_window_document (window);

  quo_document_set_time (document, quo_document_end (document) / 2);
  wait_until_idle (window);
  start ();
  crash_first_node (document);
  report (window, "an edit");

  start ();
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.present", NULL));
  report (window, "F11");
  gtk_window_destroy (GTK_WINDOW (window));
}

int
main (int argc, char *argv[])
{
  if (!gtk_init_check ())
    return 77;

  g_autoptr (QuoApplication) application = quo_application_new (FALSE);

  g_application_register (G_APPLICATION (application), NULL, NULL);
  g_settings_set_string (quo_settings_get_default (), "motion", "reduced");
  g_main_context_set_poll_func (NULL, poll_and_time);

  gboolean plays_on = argc > 1 && g_str_equal (argv[1], "--play-on"), is_quick = TRUE;

  for (int i = plays_on ? 2 : 1; i < argc; i++)
    if (plays_on)
      is_quick &= play_on (application, argv[i]);
    else
      use_file (application, argv[i]);
  return is_quick ? 0 : 1;
}
