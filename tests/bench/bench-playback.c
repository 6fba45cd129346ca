/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The CPU time of playback in a 1366 × 768 window, in both layouts. A frame is compared with one
 * in which both panes are painted in full. */

#include "bench.h"

#include "window/application.h"
#include "window/common/shipped.h"

#define N_FRAMES      150
#define N_FULL_FRAMES 20
#define PAUSE_MS      1000

static guint n_frames;
static gboolean is_painted;

static void
on_time (void)
{
  n_frames++;
}

static void
on_painted (void)
{
  is_painted = TRUE;
}

static gboolean
on_timeout (gpointer is_over)
{
  *(gboolean *) is_over = TRUE;
  return G_SOURCE_REMOVE;
}

/* Returns the share of a core that the main thread uses while nothing is done. */
static double
idle (void)
{
  gboolean is_over = FALSE;
  double start = bench_thread ();

  g_timeout_add (PAUSE_MS, on_timeout, &is_over);
  while (!is_over)
    g_main_context_iteration (NULL, TRUE);
  return (bench_thread () - start) * 1000 / PAUSE_MS;
}

/* A change of theme discards everything that the panes have painted. */
static double
full_frame_s (QuoRunPage *page)
{
  double start = bench_thread ();

  for (guint i = 0; i < N_FULL_FRAMES; i++)
    {
      quo_run_page_set_theme (page, i % 2 == 0 ? QUO_THEME_DARK : QUO_THEME_LIGHT);
      for (is_painted = FALSE; !is_painted;)
        g_main_context_iteration (NULL, TRUE);
    }
  return (bench_thread () - start) / N_FULL_FRAMES;
}

static void
play (QuoWindow *window, const char *scenario, QuoLayout layout)
{
  QuoDocument *document = quo_window_document (window);
  QuoPlayer *player = quo_window_player (window);
  g_autoptr (GFile) file = quo_bundled_file (scenario);

  quo_window_open (window, file);
  quo_document_wait_for_verdicts (document);
  quo_run_page_set_layout (quo_window_page (window), layout);
  quo_document_set_time (document, quo_document_end (document) / 4);
  idle ();

  double start = bench_thread (), began = bench_now ();

  quo_player_play (player);
  for (n_frames = 0; n_frames < N_FRAMES && quo_player_is_playing (player);)
    g_main_context_iteration (NULL, TRUE);
  quo_player_pause (player);

  double used = bench_thread () - start, lasted = bench_now () - began;
  double frame_s = used / MAX (n_frames, 1);

  g_print ("%s, %s\n", scenario, layout == QUO_LAYOUT_LEARN ? "Learn" : "Investigate");
  bench_print ("  a frame", frame_s * 1e3, "ms");
  bench_print ("  frame rate", n_frames / lasted, "per second");
  bench_print ("  playing", 100 * used / lasted, "% of a core");
  bench_print ("  a frame", 100 * frame_s / full_frame_s (quo_window_page (window)),
               "% of a full repaint");
  idle ();
  bench_print ("  paused", 100 * idle (), "% of a core");
}

int
main (void)
{
  static const char *const scenarios[] = { "raft-election", "gossip-64", "gossip-1000" };

  if (!gtk_init_check ())
    return 77;

  g_autoptr (QuoApplication) application = quo_application_new (FALSE);

  g_application_register (G_APPLICATION (application), NULL, NULL);

  QuoWindow *window = quo_application_new_window (application);

  gtk_window_set_default_size (GTK_WINDOW (window), 1366, 768);
  gtk_window_present (GTK_WINDOW (window));
  g_signal_connect (quo_window_document (window), "notify::time", on_time, NULL);
  g_signal_connect (gtk_widget_get_frame_clock (GTK_WIDGET (window)), "after-paint", on_painted,
                    NULL);
  for (guint i = 0; i < G_N_ELEMENTS (scenarios); i++)
    {
      play (window, scenarios[i], QUO_LAYOUT_LEARN);
      play (window, scenarios[i], QUO_LAYOUT_SCENARIO);
    }
  gtk_window_destroy (GTK_WINDOW (window));
  return 0;
}
