/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The engine stops a simulation at its memory limit, but it cannot know what a command derives
 * from the run: replay, monitor, history, checks and layouts. While a simulation exists, a thread
 * therefore compares the resident memory of the whole process with a ceiling.
 */

#include "cli/output/memory-guard.h"

#include "base/memory.h"
#include "cli/cli.h"
#include "scenario/reader/reader-private.h"
#include "sim/budget.h"

#include <errno.h>
#include <math.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#ifdef __GLIBC__
#include <malloc.h>
#endif
#ifdef G_OS_UNIX
#include <sys/resource.h>
#endif

/* The ceiling is this multiple of the limit, plus a constant for the program itself. */
#define CEILING_FACTOR 1.5
#define CEILING_BYTES  50e6

/* The guard acts this far below the ceiling, because memory grows between two samples. */
#define MARGIN_BYTES 6e6

/* The next sample is due before growth at this rate could use up the spare memory. */
#define BYTES_PER_US    4000
#define INTERVAL_US_MIN 500
#define INTERVAL_US_MAX 250000

/* Below this limit on its address space, the process uses one heap for all threads. */
#define TIGHT_ADDRESS_SPACE ((rlim_t) 1 << 30)

/* The shadow memory of a sanitizer is not part of the run. */
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define HAS_SANITIZER TRUE
#elif defined(__has_feature)
#define HAS_SANITIZER (__has_feature (address_sanitizer) || __has_feature (thread_sanitizer))
#else
#define HAS_SANITIZER FALSE
#endif

static struct
{
  GMutex lock;
  GCond has_lower_ceiling;
  GThread *thread;
  guint n_simulations;
  guint64 limit;          /* the highest since there was last no simulation */
  double extra_bytes;     /* see quo_cli_allow_memory() */
  double earlier_peak;    /* when there was last no simulation */
  double sampled_ceiling; /* at the time of the last sample */
  char *file;             /* that is being processed, or NULL */
  gint earlier_status;    /* atomic; see quo_cli_keep_status() */
} guard;

/* It is prepared in advance, because printing it must not allocate. */
static char *exhaustion_message;

/* The caller holds the lock. */
static double
ceiling (void)
{
  return CEILING_FACTOR * (double) guard.limit + CEILING_BYTES + guard.extra_bytes;
}

static double
spare_bytes (void)
{
  return guard.n_simulations > 0 ? ceiling () - MARGIN_BYTES - quo_memory_resident () : INFINITY;
}

/* Every other failure is more severe than a limit. */
static int
exit_status (void)
{
  int earlier = g_atomic_int_get (&guard.earlier_status);

  return earlier != QUO_EXIT_OK ? earlier : QUO_EXIT_CUT_SHORT;
}

static G_NORETURN void
exit_at_ceiling (void)
{
  g_autofree char *limit = quo_size_format (guard.limit);

  quo_cli_progress_end ();
  g_printerr (_ ("quorate-cli: stopped at %.0f MB of memory, the most that a run with a limit of "
                 "%s may use with its results; raise “memory” under “limits” in the scenario\n"),
              ceiling () / 1e6, limit);
  if (guard.file != NULL)
    g_printerr (_ ("quorate-cli: %s and any later files have no complete result\n"), guard.file);
  _exit (exit_status ());
}

static gpointer
watch (gpointer data)
{
  g_mutex_lock (&guard.lock);
  while (TRUE)
    {
      double spare = spare_bytes ();

      if (spare < 0)
        {
          /* Memory that is free but still resident is no reason to stop. */
          quo_memory_trim ();
          spare = spare_bytes ();
          if (spare < MARGIN_BYTES / 2)
            exit_at_ceiling ();
        }
      guard.sampled_ceiling = guard.n_simulations > 0 ? ceiling () : INFINITY;
      g_cond_wait_until (&guard.has_lower_ceiling, &guard.lock,
                         g_get_monotonic_time ()
                           + (gint64) CLAMP (spare / BYTES_PER_US, INTERVAL_US_MIN,
                                             INTERVAL_US_MAX));
    }

  return NULL;
}

static void
on_simulation (guint64 max_bytes, gboolean is_starting)
{
  g_mutex_lock (&guard.lock);
  if (is_starting)
    {
      if (guard.n_simulations++ == 0)
        {
          guard.limit = 0;
          guard.extra_bytes = 0;
          guard.earlier_peak = quo_memory_peak ();
        }
      guard.limit = MAX (guard.limit, max_bytes);
      if (guard.thread == NULL)
        guard.thread = g_thread_new ("memory", watch, NULL);
      else if (ceiling () < guard.sampled_ceiling)
        g_cond_signal (&guard.has_lower_ceiling);
    }
  /* On a loaded machine, the samples can miss a peak. */
  else if (--guard.n_simulations == 0 && quo_memory_peak () > MAX (ceiling (), guard.earlier_peak))
    exit_at_ceiling ();
  g_mutex_unlock (&guard.lock);
}

static G_NORETURN void
exit_exhausted (void)
{
  G_GNUC_UNUSED gssize n = write (STDERR_FILENO, exhaustion_message, strlen (exhaustion_message));

  _exit (exit_status ());
}

/* GLib reports a failed allocation, including that of a thread's stack, as a fatal error. */
static void
on_glib_error (const char *domain, GLogLevelFlags level, const char *message, gpointer data)
{
  if (strstr (message, "failed to allocate") != NULL
      || g_str_has_prefix (message, "creating thread"))
    exit_exhausted ();
  g_log_default_handler (domain, level, message, data);
}

#ifdef G_OS_UNIX
/* GLib aborts without logging if it cannot allocate a slice. */
static void
on_abort (int number)
{
  if (errno == ENOMEM)
    exit_exhausted ();
}

static rlim_t
limit_on (int resource)
{
  struct rlimit limit;

  return getrlimit (resource, &limit) == 0 ? limit.rlim_cur : RLIM_INFINITY;
}

static void
prepare_for_system_limits (void)
{
  struct sigaction action = { .sa_handler = on_abort, .sa_flags = (int) SA_RESETHAND };

  sigemptyset (&action.sa_mask);
  if (limit_on (RLIMIT_AS) != RLIM_INFINITY || limit_on (RLIMIT_DATA) != RLIM_INFINITY)
    sigaction (SIGABRT, &action, NULL);
#ifdef __GLIBC__
  /* Each further heap reserves 64 MiB. A thread that cannot get one maps every allocation on its
   * own, until not even GLib's error message fits. */
  if (limit_on (RLIMIT_AS) < TIGHT_ADDRESS_SPACE)
    mallopt (M_ARENA_MAX, 1); /* NOLINT(concurrency-mt-unsafe): one thread */
#endif
}
#endif

/* Call this once, after the locale has been set. */
void
quo_cli_guard_memory (void)
{
  g_autofree char *text = g_strdup_printf ("quorate-cli: %s\n", _ ("out of memory"));

  exhaustion_message = g_locale_from_utf8 (text, -1, NULL, NULL, NULL);
  if (exhaustion_message == NULL)
    exhaustion_message = g_strdup ("quorate-cli: out of memory\n");
  g_log_set_handler ("GLib", G_LOG_LEVEL_ERROR | G_LOG_FLAG_FATAL, on_glib_error, NULL);
#ifdef G_OS_UNIX
  prepare_for_system_limits ();
#endif
  if (!HAS_SANITIZER)
    quo_budget_set_observer (on_simulation);
}

/* Raises the ceiling by @n_bytes while the current simulation exists. The largest request counts,
 * because the ceiling also applies to the peak. */
void
quo_cli_allow_memory (double n_bytes)
{
  g_mutex_lock (&guard.lock);
  guard.extra_bytes = MAX (guard.extra_bytes, n_bytes);
  g_mutex_unlock (&guard.lock);
}

/* Returns by how many bytes the process can still grow; infinity if no simulation exists. */
double
quo_cli_spare_memory (void)
{
  g_mutex_lock (&guard.lock);

  double spare = spare_bytes ();

  g_mutex_unlock (&guard.lock);

  return MAX (spare, 0);
}

/* Names the file of a batch that the message at the ceiling is about. */
void
quo_cli_guard_file (const char *file)
{
  g_mutex_lock (&guard.lock);
  g_free (guard.file);
  guard.file = quo_cli_plain (file);
  g_mutex_unlock (&guard.lock);
}

/* Records a failure that running out of memory later must not hide. The lowest one is kept. */
void
quo_cli_keep_status (int status)
{
  int earlier = g_atomic_int_get (&guard.earlier_status);

  if (status != QUO_EXIT_OK && (earlier == QUO_EXIT_OK || status < earlier))
    g_atomic_int_set (&guard.earlier_status, status);
}

/* Ends the process now if it has exceeded the ceiling between two samples. */
void
quo_cli_enforce_ceiling (void)
{
  g_mutex_lock (&guard.lock);
  if (guard.n_simulations > 0 && quo_memory_peak () > MAX (ceiling (), guard.earlier_peak))
    exit_at_ceiling ();
  g_mutex_unlock (&guard.lock);
}
