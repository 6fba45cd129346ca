/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Calls that wait for a file. The tracer polls its own copy of the descriptor, and lets
 * the kernel do the call only when it will return at once.
 */

#include "tracer.h"

#include <fcntl.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/sysmacros.h>

/* Returns the copy. Without one the descriptor is bad, which the kernel will say. */
static int
watch (QuoThread *thread,
       int        number,
       short      events)
{
  struct pollfd entry = { quo_thread_copy_fd (thread, number), events };

  if (entry.fd < 0)
    {
      quo_thread_release (thread);
      return -1;
    }
  g_array_append_val (thread->fds, entry);
  g_array_append_val (thread->numbers, number);

  return entry.fd;
}

gboolean
quo_files_are_ready (QuoThread *thread)
{
  const QuoTracee *tracee = thread->tracee;
  int n;

  /* Only the tracer writes to the node's input. */
  if (thread->polled_at >= (thread->is_reading_input ? tracee->fed_at : tracee->epoch))
    return FALSE;
  do
    n = poll ((struct pollfd *) thread->fds->data, thread->fds->len, 0);
  while (n < 0 && errno == EINTR);
  if (n == 0)
    thread->polled_at = tracee->epoch;

  return n > 0;
}

static void
wait_for_files (QuoThread *thread,
                QuoWait    wait,
                QuoTime    deadline)
{
  if (quo_files_are_ready (thread))
    {
      quo_thread_release (thread);
    }
  else if (deadline <= thread->tracee->clock)
    {
      quo_thread_release (thread);
      quo_thread_poll (thread);
    }
  else
    {
      quo_thread_wait (thread, wait, deadline);
    }
}

static gboolean
is_random_device (const struct stat *status)
{
  return S_ISCHR (status->st_mode)
         && (status->st_rdev == makedev (1, 8) || status->st_rdev == makedev (1, 9));
}

/* read() and its kin, and accept(). */
void
quo_files_read (QuoThread *thread)
{
  const struct user_regs_struct *regs = &thread->regs;
  int fd = watch (thread, (int) regs->rdi, POLLIN);
  guint64 flags = regs->orig_rax == SYS_recvfrom  ? regs->r10
                  : regs->orig_rax == SYS_recvmsg ? regs->rdx : 0;
  const struct stat *input = &thread->tracee->input;
  struct stat status = { 0 };

  if (fd < 0)
    return;
  fstat (fd, &status);
  thread->is_reading_input = status.st_ino == input->st_ino && status.st_dev == input->st_dev;
  if (regs->orig_rax == SYS_read && is_random_device (&status))
    quo_thread_return (thread, quo_thread_draw (thread, regs->rsi, regs->rdx));
  else if (quo_files_are_ready (thread))
    quo_thread_release (thread);
  else if ((flags & MSG_DONTWAIT) || (fcntl (fd, F_GETFL) & O_NONBLOCK)
           || (regs->orig_rax == SYS_read && regs->rdx == 0))
    wait_for_files (thread, QUO_WAIT_READ, 0);
  else
    wait_for_files (thread, QUO_WAIT_READ, QUO_TIME_NEVER);
}

/* @timeout is the address of a timespec, or else a number of milliseconds. */
static QuoTime
deadline_of (QuoThread *thread,
             guint64    timeout,
             gboolean   is_address)
{
  if (is_address)
    return quo_clocks_deadline (thread, timeout, QUO_CLOCK_RELATIVE);

  return (int) timeout < 0 ? QUO_TIME_NEVER
                           : thread->tracee->clock + (int) timeout * QUO_MILLISECOND;
}

void
quo_files_poll (QuoThread *thread)
{
  const struct user_regs_struct *regs = &thread->regs;
  struct pollfd fds[FD_SETSIZE];
  guint n = (guint) regs->rsi;

  if (n > FD_SETSIZE
      || (n > 0 && !quo_thread_read (thread, regs->rdi, fds, n * sizeof *fds)))
    return;
  for (guint i = 0; i < n; i++)
    {
      fds[i].revents = 0;
      if (fds[i].fd >= 0 && watch (thread, fds[i].fd, fds[i].events) < 0)
        return;
    }
  /* This is the result if the time runs out. */
  quo_thread_write (thread, regs->rdi, fds, n * sizeof *fds);
  wait_for_files (thread, QUO_WAIT_POLL,
                  deadline_of (thread, regs->rdx, regs->orig_rax == SYS_ppoll));
}

static gsize
bytes_of_set (const QuoThread *thread)
{
  return (MIN ((guint) thread->regs.rdi, FD_SETSIZE) + 63) / 64 * 8;
}

void
quo_files_select (QuoThread *thread)
{
  static const short events[] = { POLLIN, POLLOUT, POLLPRI };
  const struct user_regs_struct *regs = &thread->regs;
  const guint64 sets[] = { regs->rsi, regs->rdx, regs->r10 };

  for (guint i = 0; i < G_N_ELEMENTS (sets); i++)
    {
      fd_set set;

      if (!quo_thread_read (thread, sets[i], &set, bytes_of_set (thread)))
        continue;
      for (int fd = 0; fd < MIN ((int) regs->rdi, FD_SETSIZE); fd++)
        if (FD_ISSET (fd, &set) && watch (thread, fd, events[i]) < 0)
          return;
    }
  wait_for_files (thread, QUO_WAIT_POLL, deadline_of (thread, regs->r8, TRUE));
}

/* An epoll descriptor is itself readable while it has events. */
void
quo_files_epoll (QuoThread *thread)
{
  const struct user_regs_struct *regs = &thread->regs;

  if (watch (thread, (int) regs->rdi, POLLIN) >= 0)
    wait_for_files (thread, QUO_WAIT_POLL,
                    deadline_of (thread, regs->r10, regs->orig_rax == SYS_epoll_pwait2));
}

void
quo_files_time_out (QuoThread *thread)
{
  static const fd_set zero;
  const struct user_regs_struct *regs = &thread->regs;

  if (regs->orig_rax == SYS_select || regs->orig_rax == SYS_pselect6)
    {
      quo_thread_write (thread, regs->rsi, &zero, bytes_of_set (thread));
      quo_thread_write (thread, regs->rdx, &zero, bytes_of_set (thread));
      quo_thread_write (thread, regs->r10, &zero, bytes_of_set (thread));
      quo_thread_write (thread, regs->r8, &zero, sizeof (struct timespec));
    }
  quo_thread_return (thread, 0);
}
