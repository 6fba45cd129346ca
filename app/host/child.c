/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "child.h"

#include <errno.h>
#include <fcntl.h>
#include <glib-unix.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

static void
give_up (void)
{
  perror ("quorate-host");
  exit (EXIT_FAILURE);
}

/* Returns the program's end of the pipe. */
static int
open_pipe (QuoPipe *own,
           int      own_end)
{
  int ends[2];

  if (!g_unix_open_pipe (ends, FD_CLOEXEC, NULL))
    give_up ();
  own->fd = ends[own_end];
  own->pending = g_string_new (NULL);
  g_unix_set_fd_nonblocking (own->fd, TRUE, NULL);

  return ends[1 - own_end];
}

/* The program inherits nothing that depends on how Quorate was started. */
static void
enter (QuoChild *self)
{
  sigset_t none;

  setpgid (0, 0);
#ifdef __linux__
  prctl (PR_SET_PDEATHSIG, SIGKILL);
#endif
  for (int i = 1; i < NSIG; i++)
    signal (i, SIG_DFL);
  sigemptyset (&none);
  sigprocmask (SIG_SETMASK, &none, NULL);
  setrlimit (RLIMIT_CORE, &(struct rlimit) { 0, 0 });
  if (chdir (self->folder) != 0)
    {
      perror (self->folder);
      _exit (127);
    }
}

/* Returns TRUE in the new process, which goes on with quo_child_exec(). */
gboolean
quo_child_fork (QuoChild *self)
{
  int ends[] = {
    open_pipe (&self->in, 1), open_pipe (&self->out, 0), open_pipe (&self->err, 0)
  };

  self->has_spoken = FALSE;
  self->pid = fork ();
  if (self->pid < 0)
    give_up ();
  for (int i = 0; i < 3; i++)
    if (self->pid == 0)
      dup2 (ends[i], i);
    else
      close (ends[i]);
  if (self->pid == 0)
    enter (self);
  else
    setpgid (self->pid, self->pid);

  return self->pid == 0;
}

void
quo_child_exec (QuoChild *self)
{
  char *environment[] = {
    g_strconcat ("PATH=", g_getenv ("PATH"), NULL),
    g_strconcat ("HOME=", g_getenv ("HOME"), NULL),
    "LANG=C.UTF-8",
    "TZ=UTC",
    /* Otherwise the first run would compile what later runs only load. */
    "PYTHONDONTWRITEBYTECODE=1",
    NULL
  };

  execve (self->command[0], self->command, environment);
  perror (self->command[0]);
  _exit (127);
}

/* Writes as much input as the pipe takes. Returns whether that was any. */
gboolean
quo_child_feed (QuoChild *self)
{
  GString *pending = self->in.pending;
  gssize n = pending->len > 0 ? write (self->in.fd, pending->str, pending->len) : 0;

  if (n > 0)
    g_string_erase (pending, 0, n);

  return n > 0;
}

static QuoOverflow
overflow_of (const QuoChild *self,
             const QuoPipe  *full)
{
  gsize half = full->pending->len / 2;

  if (full == &self->err)
    return QUO_OVERFLOW_LOG;

  return memchr (full->pending->str + half, '\n', half) == NULL ? QUO_OVERFLOW_LINE
                                                                : QUO_OVERFLOW_OUTPUT;
}

/* Reads what the program has written. Returns the number of bytes. */
gsize
quo_child_drain (QuoChild *self)
{
  QuoPipe *pipes[] = { &self->out, &self->err };
  gsize n_read = 0;

  for (guint i = 0; i < G_N_ELEMENTS (pipes); i++)
    {
      char buffer[QUO_CHILD_READ_MAX];
      gssize n = read (pipes[i]->fd, buffer, sizeof buffer);

      if (n <= 0)
        continue;
      n_read += (gsize) n;
      if (pipes[i]->pending->len + (gsize) n > QUO_EXTERN_OUTPUT_MAX)
        quo_child_stop (self, QUO_FATE_OVERFLOWED, overflow_of (self, pipes[i]));
      else
        g_string_append_len (pipes[i]->pending, buffer, n);
    }
  self->has_spoken |= self->out.pending->len > 0;

  return n_read;
}

/* Ends the step. Only the first reason counts. */
void
quo_child_stop (QuoChild *self,
                QuoFate   fate,
                guint     code)
{
  if (self->output.fate != QUO_FATE_RUNS)
    return;
  self->output.fate = fate;
  self->output.code = code;
}

/* Notes how the program has ended. @status is from waitpid(). */
void
quo_child_ended (QuoChild *self,
                 int       status)
{
  if (WIFEXITED (status))
    quo_child_stop (self, QUO_FATE_EXITED, WEXITSTATUS (status));
  else
    quo_child_stop (self, QUO_FATE_SIGNALLED, WTERMSIG (status));
}

void
quo_child_close (QuoChild *self)
{
  QuoPipe *pipes[] = { &self->in, &self->out, &self->err };

  for (guint i = 0; i < G_N_ELEMENTS (pipes); i++)
    {
      close (pipes[i]->fd);
      g_string_free (g_steal_pointer (&pipes[i]->pending), TRUE);
    }
  self->pid = 0;
}

/* Quorate sends nothing during a step. So a socket that can be read then is closed. */
gboolean
quo_host_is_left (void)
{
  return poll (&(struct pollfd) { STDIN_FILENO, POLLIN }, 1, 0) > 0;
}
