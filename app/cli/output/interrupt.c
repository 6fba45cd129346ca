/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/output/interrupt.h"

#include "cli/output/progress-line.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#define COLUMNS_MAX 256

/* Both are atomic, because any thread can receive the signal. */
static gint caught_signal;
static gint is_cancelled;

static void
on_signal (int number)
{
  g_atomic_int_set (&caught_signal, number);
  g_atomic_int_set (&is_cancelled, TRUE);
}

/* The handler stays installed, because timeout(1) sends its signal twice. */
static void
set_handler (int number, void (*handler) (int))
{
#ifdef G_OS_UNIX
  struct sigaction action = { .sa_handler = handler, .sa_flags = SA_RESTART };

  sigemptyset (&action.sa_mask);
  sigaction (number, &action, NULL);
#else
  (void) signal (number, handler);
#endif
}

/* Erases the line of progress without its lock or stdio, which the interrupted thread may hold. */
static void
on_fatal_signal (int number)
{
  char blank[COLUMNS_MAX + 2];
  gsize width = (gsize) MIN (quo_progress_line_extent (), COLUMNS_MAX);

  memset (blank, ' ', sizeof blank);
  blank[0] = blank[width + 1] = '\r';
  if (width > 0)
    (void) !write (STDERR_FILENO, blank, width + 2);
  set_handler (number, SIG_DFL);
  (void) raise (number);
}

/* Call this once. A signal that the parent has chosen to ignore stays ignored. */
void
quo_cli_prepare_interrupts (void)
{
  set_handler (SIGINT, signal (SIGINT, SIG_DFL) == SIG_IGN ? SIG_IGN : on_fatal_signal);
  set_handler (SIGTERM, signal (SIGTERM, SIG_DFL) == SIG_IGN ? SIG_IGN : on_fatal_signal);
}

/* Returns a cancellation flag that either signal sets. The caller may set it too. */
volatile gint *
quo_cli_catch_interrupts (void)
{
  set_handler (SIGINT, on_signal);
  set_handler (SIGTERM, on_signal);

  return &is_cancelled;
}

/* Makes the signals terminate the program again, unless one was caught. */
void
quo_cli_release_interrupts (void)
{
  if (quo_cli_was_interrupted ())
    return;
  set_handler (SIGINT, on_fatal_signal);
  set_handler (SIGTERM, on_fatal_signal);
}

gboolean
quo_cli_was_interrupted (void)
{
  return g_atomic_int_get (&caught_signal) != 0;
}

/* Returns @status if no signal was caught. Otherwise it prints @message and terminates
 * by that signal, since a shell only aborts its script for a child that does so. */
QuoExit
quo_cli_exit_interrupted (QuoExit status, const char *message)
{
  int number = g_atomic_int_get (&caught_signal);

  if (number == 0)
    return status;
  g_printerr ("quorate-cli: %s\n", message);
  quo_cli_close (status);
  set_handler (number, SIG_DFL);
  (void) raise (number);

  /* Process 1 of a container is immune to the default action. */
  return QUO_EXIT_CUT_SHORT;
}

/* As quo_cli_exit_interrupted(), for a command that has printed a partial result. */
QuoExit
quo_cli_raise_interrupt (QuoExit status)
{
  return quo_cli_exit_interrupted (status, _ ("interrupted; the result is partial"));
}
