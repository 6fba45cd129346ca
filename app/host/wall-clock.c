/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Where programs cannot be traced they run freely. The simulation is slowed down to the
 * wall clock, and looks at short intervals for what they have written.
 */

#include "child.h"

#include <poll.h>
#include <signal.h>
#include <sys/wait.h>

#define INTERVAL (10 * QUO_MILLISECOND)
/* How long the answer to a line is waited for. The first one includes the start. */
#define ANSWER_MS       2
#define FIRST_ANSWER_MS 10000

/* Time that was lost is not made up for: the programs would get too little of it. */
static void
keep_pace (QuoTime now)
{
  static QuoTime simulated;
  static gint64 wall_us;
  gint64 ahead_us;

  if (now <= simulated)
    return;
  ahead_us = wall_us + (now - simulated) / QUO_MICROSECOND - g_get_monotonic_time ();
  if (ahead_us >= 1000)
    poll (&(struct pollfd) { 0, POLLIN }, 1, (int) MIN (ahead_us / 1000, G_MAXINT));
  simulated = now;
  wall_us = g_get_monotonic_time () + MAX (ahead_us, 0) % 1000;
}

static void
start (QuoChild           *child,
       const QuoStepInput *input)
{
  if (quo_child_fork (child))
    quo_child_exec (child);
}

static void
step (QuoChild           *child,
      const QuoStepInput *input)
{
  struct pollfd fds[] = { { child->out.fd, POLLIN }, { 0, POLLIN } };
  int status;

  keep_pace (input->now);
  if (input->kind == QUO_INPUT_FEED)
    {
      poll (fds, G_N_ELEMENTS (fds), child->has_spoken ? ANSWER_MS : FIRST_ANSWER_MS);
      child->has_spoken = TRUE;
    }
  if (waitpid (child->pid, &status, WNOHANG) == child->pid)
    quo_child_ended (child, status);
  quo_child_drain (child);
  child->output.deadline = input->now + INTERVAL;
  child->output.doubts = QUO_DOUBT_WALL_CLOCK;
}

static void
kill_child (QuoChild *child)
{
  kill (-child->pid, SIGKILL);
  waitpid (child->pid, NULL, 0);
}

const QuoRunner quo_wall_clock = { start, step, kill_child };
