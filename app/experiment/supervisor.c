/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * quorate-lab runs as a chain of three processes, so that the death of any one leaves another that
 * kills the servers and removes the directory.
 *
 * - The first process is the one that Quorate started. It cleans up after the guard.
 * - The guard cleans up when the input ends, a signal arrives, or a neighbour in the chain exits.
 *   It has its own session and name, so a signal to the process group or to every process named
 *   quorate-lab does not reach it.
 * - The worker runs the experiment, and the servers are its children.
 */

#include "supervisor.h"

#include "directory.h"
#include "errors.h"
#include "processes.h"
#include "recorder.h"

#include <errno.h>
#include <glib/gi18n.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

/* Reaps the children that have exited, and returns whether @child is one of them. */
static gboolean
reap (pid_t child, int *ret_status)
{
  pid_t pid;

  while ((pid = waitpid (-1, ret_status, WNOHANG)) > 0)
    if (pid == child)
      return TRUE;
  return FALSE;
}

/* Returns TRUE when the child has exited, and FALSE when the guard is told to cancel. */
static gboolean
watch (pid_t child, int signals, gboolean is_guard, int *ret_status)
{
  while (!reap (child, ret_status))
    {
      struct pollfd fds[] = { { signals, POLLIN }, { is_guard ? STDIN_FILENO : -1, POLLIN } };
      struct signalfd_siginfo info;
      char ignored[256];

      if (poll (fds, G_N_ELEMENTS (fds), -1) <= 0)
        continue;
      if (fds[1].revents != 0 && read (STDIN_FILENO, ignored, sizeof ignored) <= 0)
        return FALSE;
      if (fds[0].revents != 0 && read (signals, &info, sizeof info) > 0
          && info.ssi_signo != SIGCHLD)
        {
          if (is_guard)
            return FALSE;
          kill (child, SIGTERM);
        }
    }
  return TRUE;
}

/* Forks, and returns only in the child, which receives @death_signal when its parent dies. */
static void
fork_and_watch (const char *directory, const sigset_t *set, gboolean is_guard, int death_signal)
{
  g_autoptr (GError) error = NULL;
  int signals = signalfd (-1, set, SFD_CLOEXEC);
  pid_t parent = getpid ();
  pid_t child = signals >= 0 && prctl (PR_SET_CHILD_SUBREAPER, 1) == 0 ? fork () : -1;
  gboolean has_exited = FALSE;
  int status = 0;

  if (child == 0)
    {
      close (signals);
      prctl (PR_SET_PDEATHSIG, death_signal);
      if (getppid () != parent)
        kill (getpid (), death_signal);
      return;
    }

  if (child < 0)
    quo_experiment_set_errno (&error, errno, _ ("Could not start a process"));
  else
    has_exited = watch (child, signals, is_guard, &status);
  quo_experiment_kill_descendants ();
  quo_experiment_directory_remove (directory);

  if (has_exited && WIFSIGNALED (status))
    g_set_error (&error, G_IO_ERROR, G_IO_ERROR_FAILED,
                 _ ("quorate-lab was terminated by signal %d (%s)"), WTERMSIG (status),
                 g_strsignal (WTERMSIG (status)));
  if (error != NULL)
    quo_experiment_exit_with_error (error);
  _exit (has_exited ? WEXITSTATUS (status) : EXIT_FAILURE);
}

/* Returns in the worker. The caller must have only one thread. */
void
quo_experiment_supervise (const char *directory)
{
  static const int numbers[] = { SIGCHLD, SIGHUP, SIGINT, SIGQUIT, SIGTERM };
  sigset_t set;

  sigemptyset (&set);
  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    sigaddset (&set, numbers[i]);
  pthread_sigmask (SIG_SETMASK, &set, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    signal (numbers[i], SIG_DFL);

  fork_and_watch (directory, &set, FALSE, SIGTERM);
  setsid ();
  prctl (PR_SET_NAME, "quorate-guard");
  fork_and_watch (directory, &set, TRUE, SIGKILL);
  prctl (PR_SET_NAME, "quorate-lab");
  pthread_sigmask (SIG_UNBLOCK, &set, NULL);
}
