/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "experiment/process-private.h"

#include "base/gettext.h"

#ifdef __linux__

#include "extern/wire.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define TICK_MS 100

/* A process that ignores the end of its input for this long is killed. Its servers die with it. */
#define STOP_TIMEOUT_US (30 * G_TIME_SPAN_SECOND)

typedef struct
{
  GPid pid;
  int input; /* a socket, so that writing to it cannot raise SIGPIPE */
  int output;
} Process;

/* Ctrl-C on a terminal must reach only the parent, which then closes the input. */
static void
leave_process_group (gpointer user_data)
{
  setsid ();
}

/* A package may only recommend the libraries that quorate-lab links. The GNU loader lists those
 * that are missing, and Debian names the package of libpq.so.5 libpq5. */
static gboolean
check_libraries (const char *path, GError **error)
{
  const char *argv[] = { path, NULL };
  g_auto (GStrv) env = g_environ_setenv (g_get_environ (), "LD_TRACE_LOADED_OBJECTS", "1", TRUE);
  g_autoptr (GRegex) regex = g_regex_new ("(\\S+?)(\\d?)\\.so\\.(\\S+) => not found", 0, 0, NULL);
  g_autoptr (GString) packages = g_string_new (NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *listing = NULL;

  if (!g_spawn_sync (NULL, (char **) argv, env, G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL, &listing,
                     NULL, NULL, NULL)
      || !g_utf8_validate (listing, -1, NULL) || !g_regex_match (regex, listing, 0, &match))
    return TRUE;

  for (; g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *digit = g_match_info_fetch (match, 2);
      g_autofree char *package
        = g_match_info_expand_references (match, *digit != '\0' ? " \\1\\2-\\3" : " \\1\\3", NULL);

      g_string_append (packages, package);
    }
  g_set_error (error, QUO_EXPERIMENT_SESSION_ERROR, QUO_EXPERIMENT_SESSION_ERROR_NO_CLIENT,
               _ ("Experiments need client libraries that are not installed. Install these "
                  "packages (Debian): %s"),
               packages->str + 1);

  return FALSE;
}

static gboolean
start (Process *self, const char *const *arguments, GError **error)
{
  const char *override = g_getenv ("QUORATE_LAB");
  const char *path = override != NULL ? override : QUO_EXPERIMENT_PATH;
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr (GError) cause = NULL;
  g_auto (GStrv) argv = NULL;
  int pair[2];

  if (!check_libraries (path, error))
    return FALSE;
  if (socketpair (AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0)
    {
      g_set_error (error, QUO_EXPERIMENT_SESSION_ERROR, QUO_EXPERIMENT_SESSION_ERROR_FAILED,
                   _ ("Cannot start quorate-lab: %s"), g_strerror (errno));
      return FALSE;
    }
  g_strv_builder_add (builder, path);
  g_strv_builder_addv (builder, (const char **) arguments);
  argv = g_strv_builder_end (builder);
  self->input = pair[0];
  g_spawn_async_with_pipes_and_fds (NULL, (const char *const *) argv, NULL,
                                    G_SPAWN_DO_NOT_REAP_CHILD | G_SPAWN_CLOEXEC_PIPES,
                                    leave_process_group, NULL, pair[1], -1, -1, NULL, NULL, 0,
                                    &self->pid, NULL, &self->output, NULL, &cause);
  close (pair[1]);
  if (cause == NULL)
    return TRUE;

  close (pair[0]);
  if (g_error_matches (cause, G_SPAWN_ERROR, G_SPAWN_ERROR_NOENT))
    g_set_error (error, QUO_EXPERIMENT_SESSION_ERROR, QUO_EXPERIMENT_SESSION_ERROR_NO_CLIENT,
                 _ ("This installation of Quorate cannot run real databases: %s is missing."),
                 path);
  else
    g_set_error (error, QUO_EXPERIMENT_SESSION_ERROR, QUO_EXPERIMENT_SESSION_ERROR_FAILED,
                 _ ("Cannot start quorate-lab: %s"), cause->message);

  return FALSE;
}

/* Waits for at most one tick. Returns FALSE at the end of the output. */
static gboolean
receive (Process *self, GString *pending)
{
  struct pollfd wanted = { .fd = self->output, .events = POLLIN };
  char buffer[1 << 14];
  gssize n;

  if (poll (&wanted, 1, TICK_MS) <= 0)
    return TRUE;
  n = read (self->output, buffer, sizeof buffer);
  g_string_append_len (pending, buffer, MAX (n, 0));

  return n > 0 || (n < 0 && errno == EINTR);
}

static gboolean
deliver_lines (GString *pending, QuoExperimentLineFunc func, gpointer user_data, GError **error)
{
  char *line = pending->str;
  char *end;

  while ((end = memchr (line, '\n', pending->len - (gsize) (line - pending->str))) != NULL)
    {
      *end = '\0';
      if (!func (line, user_data, error))
        return FALSE;
      line = end + 1;
    }
  g_string_erase (pending, 0, line - pending->str);

  return TRUE;
}

/* Reads until the output ends or @func fails. A cancellation ends the input, but the lines that the
 * process has already written are still delivered, since they may complete a run. */
static gboolean
follow (Process *self,
        QuoExperimentLineFunc func,
        gpointer user_data,
        GCancellable *cancellable,
        GError **error)
{
  g_autoptr (GString) pending = g_string_new (NULL);
  gint64 next_tick = 0;
  gint64 deadline = G_MAXINT64;
  gboolean is_read = TRUE;

  while (receive (self, pending))
    {
      gint64 now = g_get_monotonic_time ();

      is_read = is_read && deliver_lines (pending, func, user_data, error);
      if (!is_read)
        g_string_truncate (pending, 0);
      else if (now >= next_tick)
        {
          next_tick = now + TICK_MS * G_TIME_SPAN_MILLISECOND;
          is_read = func (NULL, user_data, error);
        }
      if (deadline == G_MAXINT64 && (!is_read || g_cancellable_is_cancelled (cancellable)))
        {
          shutdown (self->input, SHUT_RDWR);
          deadline = now + STOP_TIMEOUT_US;
        }
      if (now > deadline)
        {
          kill (self->pid, SIGKILL);
          break;
        }
    }

  return is_read;
}

/* Returns the wait status. */
static int
finish (Process *self)
{
  int status = 0;

  shutdown (self->input, SHUT_RDWR);
  close (self->input);
  close (self->output);
  while (waitpid (self->pid, &status, 0) < 0 && errno == EINTR)
    continue;

  return status;
}

/* Sends @input, if there is any, with its terminating NUL. The input stays open until the process
 * ends or has to stop. Returns whether the process succeeded. */
gboolean
quo_experiment_process_run (const char *const *arguments,
                            const char *input,
                            QuoExperimentLineFunc func,
                            gpointer user_data,
                            GCancellable *cancellable,
                            GError **error)
{
  Process process = { 0 };
  gboolean is_read;
  int status;

  if (g_cancellable_set_error_if_cancelled (cancellable, error)
      || !start (&process, arguments, error))
    return FALSE;

  /* If the process has already ended, its output or its status gives the reason. */
  if (input != NULL)
    quo_wire_send (process.input, input, strlen (input) + 1);
  is_read = follow (&process, func, user_data, cancellable, error);
  status = finish (&process);
  if (!is_read || g_cancellable_set_error_if_cancelled (cancellable, error))
    return FALSE;
  if (status == 0)
    return TRUE;

  if (WIFSIGNALED (status))
    g_set_error (error, QUO_EXPERIMENT_SESSION_ERROR, QUO_EXPERIMENT_SESSION_ERROR_FAILED,
                 _ ("quorate-lab was terminated by signal %d"), WTERMSIG (status));
  else
    g_set_error (error, QUO_EXPERIMENT_SESSION_ERROR, QUO_EXPERIMENT_SESSION_ERROR_FAILED,
                 _ ("quorate-lab exited with status %d"), WEXITSTATUS (status));

  return FALSE;
}

#else

gboolean
quo_experiment_process_run (const char *const *arguments,
                            const char *input,
                            QuoExperimentLineFunc func,
                            gpointer user_data,
                            GCancellable *cancellable,
                            GError **error)
{
  g_set_error_literal (error, QUO_EXPERIMENT_SESSION_ERROR, QUO_EXPERIMENT_SESSION_ERROR_NO_CLIENT,
                       _ ("Quorate runs real databases only on Linux."));

  return FALSE;
}

#endif
