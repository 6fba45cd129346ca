/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/recovery-fork.h"

#include "answer/experiment/recovery-trial.h"
#include "answer/observe/forecasts.h"
#include "answer/observe/work.h"
#include "base/each.h"

#include <errno.h>
#include <stdio.h>

#ifdef __GLIBC__
#include <sys/wait.h>
#include <unistd.h>
#endif

static _Thread_local guint32 fork_threshold = G_MAXUINT32;

/**
 * quo_recovery_allow_fork:
 *
 * Lets the calling thread test runs of at least @n_events_min events in a child process. The results
 * are the same. The child inherits every lock, so no other thread may use a run or hold a lock of
 * GLib during a test. It does not see a cancellation by another thread.
 */
void
quo_recovery_allow_fork (guint32 n_events_min)
{
  fork_threshold = n_events_min;
}

/* The child allocates memory, which glibc supports even if the parent has other threads. */
#ifdef __GLIBC__

/* Errors stay in the stream, which the caller checks at the end. */
static void
put (FILE *stream, gconstpointer items, gsize size, guint n)
{
  if (fwrite (&n, sizeof n, 1, stream) == 1 && n > 0)
    fwrite (items, size, n, stream);
}

static void
put_text (FILE *stream, const char *text)
{
  put (stream, text, 1, text != NULL ? (guint) strlen (text) + 1 : 0);
}

static void
put_work (FILE *stream, GArray *all)
{
  put (stream, all->data, sizeof (QuoWork), all->len);
  quo_each (const QuoWork, work, all)
    {
      put_text (stream, work->key);
      put (stream, work->nodes->data, sizeof (guint), work->nodes->len);
    }
}

static void
write_result (FILE *stream, const QuoRecovery *result)
{
  const QuoRecoveryDetails *details = quo_recovery_details (result);

  put (stream, details, sizeof *details, 1);
  put (stream, details->forecasts->data, sizeof (QuoForecast), details->forecasts->len);
  quo_each (const QuoForecast, forecast, details->forecasts)
    {
      put_text (stream, forecast->key);
      put_text (stream, forecast->sentence);
    }
  put (stream, result->faults->data, sizeof (guint32), result->faults->len);
  put_work (stream, result->work);
  put_work (stream, details->stopped_work);
}

/* Returns the items of one put(), or an empty array after an error. */
static GArray *
take (FILE *stream, guint size)
{
  GArray *items = g_array_new (FALSE, FALSE, size);
  guint n = 0;

  if (feof (stream) || ferror (stream) || fread (&n, sizeof n, 1, stream) != 1 || n == 0)
    return items;
  g_array_set_size (items, n);
  if (fread (items->data, size, n, stream) != n)
    g_array_set_size (items, 0);
  return items;
}

static char *
take_text (FILE *stream)
{
  g_autoptr (GArray) text = take (stream, 1);

  return text->len > 0 ? g_strndup (text->data, text->len) : NULL;
}

static GArray *
take_work (FILE *stream)
{
  g_autoptr (GArray) all = take (stream, sizeof (QuoWork));
  GArray *copies = quo_work_array_new ();

  quo_each (QuoWork, work, all)
    {
      g_autofree char *key = take_text (stream);
      g_autoptr (GArray) nodes = take (stream, sizeof (guint));

      work->key = key;
      work->nodes = nodes;
      quo_work_array_add_copy (copies, work);
    }
  return copies;
}

/* A kind is a constant, so it has the same address in both processes. */
static GArray *
read_forecasts (FILE *stream)
{
  g_autoptr (GArray) all = take (stream, sizeof (QuoForecast));

  quo_each (QuoForecast, forecast, all)
    {
      forecast->key = take_text (stream);
      forecast->sentence = take_text (stream);
    }
  return g_array_append_vals (quo_forecasts_new (), all->data, all->len);
}

/* The pointers in the structs are the child's, so each is replaced. */
static QuoRecovery *
read_result (FILE *stream)
{
  g_autoptr (GArray) head = take (stream, sizeof (QuoRecoveryDetails));

  if (head->len != 1)
    return NULL;

  g_autoptr (QuoRecovery) result = g_memdup2 (head->data, sizeof (QuoRecoveryDetails));

  quo_recovery_details (result)->forecasts = read_forecasts (stream);
  result->faults = take (stream, sizeof (guint32));
  result->work = take_work (stream);
  quo_recovery_details (result)->stopped_work = take_work (stream);
  return feof (stream) || ferror (stream) ? NULL : g_steal_pointer (&result);
}

static G_NORETURN void
report_and_exit (int fd, const QuoRecovery *result)
{
  FILE *stream = fdopen (fd, "w");

  if (stream != NULL)
    write_result (stream, result);
  _exit (stream == NULL || fclose (stream) != 0);
}

/* Closes @fd. */
static QuoRecovery *
receive (int fd)
{
  FILE *stream = fdopen (fd, "r");

  if (stream == NULL)
    {
      close (fd);
      return NULL;
    }

  QuoRecovery *result = read_result (stream);

  fclose (stream);
  return result;
}

#endif

/* As quo_recovery_try(), but leaves @run unchanged. Returns NULL if a fork is not allowed or fails. */
QuoRecovery *
quo_recovery_try_in_child (QuoRun *run, const GArray *spared, const volatile gint *is_cancelled)
{
  QuoRecovery *result = NULL;

  if (quo_run_n_events (run) < fork_threshold)
    return NULL;
#ifdef __GLIBC__
  int fds[2];

  if (pipe (fds) != 0)
    return NULL;

  pid_t child = fork ();

  close (fds[child == 0 ? 0 : 1]);
  if (child == 0)
    report_and_exit (fds[1], quo_recovery_try (run, spared, is_cancelled));
  result = receive (fds[0]);
  while (child > 0 && waitpid (child, NULL, 0) < 0 && errno == EINTR)
    ;
#endif
  return result;
}
