/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A thread draws the line, so that it also appears, and its clock advances, during work that reports
 * nothing. That thread allocates no memory, because a test of recovery may fork at any time. */

#include "cli/output/progress-line.h"

#include "base/system.h"

/* The line appears when work has gone on without output for this long, and is drawn this often. */
#define PATIENCE (G_TIME_SPAN_SECOND / 2)
#define INTERVAL (G_TIME_SPAN_SECOND / 10)

#define FIGURES_SIZE 48

/* A terminal echoes Ctrl+C as “^C” at the end of the line. */
#define ECHO_WIDTH 2

static struct
{
  gboolean is_open;
  gboolean has_stdout_in_file;

  GMutex lock;  /* guards the rest, and the terminal */
  char *text;   /* NULL while there is no work */
  int width;    /* of @text, in columns */
  double done;  /* from 0 to 1 */
  gint64 since; /* when there was last output, or no work */
  int n_drawn;  /* the columns that it takes up on the terminal; written atomically */
} line;

static void
draw (gint64 elapsed)
{
  char figures[FIGURES_SIZE];
  int minutes = (int) (elapsed / G_TIME_SPAN_MINUTE);
  int seconds = (int) (elapsed % G_TIME_SPAN_MINUTE / G_TIME_SPAN_SECOND);
  int length = line.done > 0 ? snprintf (figures, sizeof figures, " %3d %%  %d:%02d",
                                         (int) (100 * line.done), minutes, seconds)
                             : snprintf (figures, sizeof figures, "  %d:%02d", minutes, seconds);
  int width = line.width + length;

  g_atomic_int_set (&line.n_drawn, MAX (line.n_drawn, width));
  (void) fprintf (stderr, "\r%s%s%*s", line.text, figures, line.n_drawn - width, "");
}

/* Returns the number of columns to erase, or 0. A signal handler may call this. */
int
quo_progress_line_extent (void)
{
  int n_drawn = g_atomic_int_get (&line.n_drawn);

  return n_drawn > 0 ? n_drawn + ECHO_WIDTH : 0;
}

static void
erase (void)
{
  if (line.n_drawn > 0)
    (void) fprintf (stderr, "\r%*s\r", quo_progress_line_extent (), "");
  g_atomic_int_set (&line.n_drawn, 0);
}

static gpointer
keep_drawing (gpointer data)
{
  while (TRUE)
    {
      g_usleep (INTERVAL);
      g_mutex_lock (&line.lock);

      gint64 now = g_get_monotonic_time ();

      if (line.text == NULL)
        line.since = now;
      else if (now - line.since >= PATIENCE)
        draw (now - line.since);
      g_mutex_unlock (&line.lock);
    }
  return NULL;
}

/* Call this once, before any other thread exists. There is no line unless standard error is a
 * terminal. */
void
quo_progress_line_open (void)
{
  line.is_open = quo_stream_is_terminal (stderr);
  if (!line.is_open)
    return;

  g_autofree char *file = quo_path_identity ("-", stdout);

  line.has_stdout_in_file = file != NULL;
  line.since = g_get_monotonic_time ();
  g_thread_unref (g_thread_new ("progress", keep_drawing, NULL));
}

/* @text is in the terminal's encoding, and takes up @width columns. A @done of 0 is not shown. */
void
quo_progress_line_set (const char *text, int width, double done)
{
  g_mutex_lock (&line.lock);
  g_free (line.text);
  line.text = g_strdup (text);
  line.width = width;
  line.done = CLAMP (done, 0, 1);
  g_mutex_unlock (&line.lock);
}

void
quo_progress_line_end (void)
{
  g_mutex_lock (&line.lock);
  erase ();
  g_clear_pointer (&line.text, g_free);
  g_mutex_unlock (&line.lock);
}

/* What goes into a pipe often ends up on the same terminal. */
static gboolean
may_share_terminal (FILE *stream)
{
  return line.is_open && (stream != stdout || !line.has_stdout_in_file);
}

/* Keeps the line off the terminal while the caller writes to @stream, and for a moment after
 * quo_progress_line_release(). */
void
quo_progress_line_hold (FILE *stream)
{
  if (!may_share_terminal (stream))
    return;
  g_mutex_lock (&line.lock);
  erase ();
}

void
quo_progress_line_release (FILE *stream)
{
  if (!may_share_terminal (stream))
    return;
  line.since = g_get_monotonic_time ();
  g_mutex_unlock (&line.lock);
}
