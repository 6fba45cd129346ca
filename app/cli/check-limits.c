/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check-limits.h"

#include "cli.h"
#include "interrupt.h"
#include "memory-guard.h"
#include "reading.h"
#include "scenario/reader/reader-private.h"

#define N_THREADS_MAX 1024

/* A check stops only at its next step, so it gets less than all of a run's spare memory. */
#define SPARE_SHARE 0.75

/* @time and @memory are NULL for the defaults. Returns FALSE after reporting an invalid value. */
gboolean
quo_cli_parse_limits (const char *time,
                      const char *memory,
                      int n_threads,
                      QuoCheckLimits *ret_limits)
{
  QuoCheckLimits limits = { QUO_LIMITS_DEFAULT, time != NULL, (guint) n_threads, memory != NULL };

  if (time != NULL && (!quo_time_parse (time, &limits.total.time, NULL) || limits.total.time <= 0))
    quo_cli_usage (_ ("--time-limit must be a positive time such as 30s, not “%s”"), time);
  else if (memory != NULL
           && (!quo_size_parse (memory, &limits.total.n_bytes) || limits.total.n_bytes < 0x1p20))
    quo_cli_usage (_ ("--memory-limit must be a size of at least 1MiB, not “%s”"), memory);
  else if (n_threads < 0 || n_threads > N_THREADS_MAX)
    quo_cli_usage (_ ("--jobs must be between 0 and %d, not %d"), N_THREADS_MAX, n_threads);
  else
    {
      *ret_limits = limits;
      return TRUE;
    }

  return FALSE;
}

/* A check that reaches its own limit keeps its verdicts, unlike one that the guard stops. */
static void
restart_after_simulation (QuoCheckLimits *limits)
{
  if (limits->has_memory_limit)
    quo_cli_allow_memory (limits->total.n_bytes / SPARE_SHARE);
  else
    limits->total.n_bytes = MIN (limits->total.n_bytes, SPARE_SHARE * quo_cli_spare_memory ());
  quo_limits_start (&limits->total);
}

/* Starts @limits and loads @file within them. A simulation has limits of its own, so @limits start
 * again after it. @ret_exit is set if the result is NULL. */
QuoRun *
quo_cli_load_within (const char *file, QuoCheckLimits *limits, QuoExit *ret_exit, GError **error)
{
  g_autoptr (QuoWatchdog) watchdog = NULL;
  QuoRun *run;
  int stop;

  quo_limits_start (&limits->total);
  watchdog = quo_watchdog_new (&limits->total, NULL, NULL);
  quo_cli_read_until (quo_watchdog_flag (watchdog));
  run = quo_cli_load_run (file, QUO_INPUT_RUNNABLE, error);
  quo_cli_read_until (NULL);
  if (run != NULL && quo_run_scenario (run) != NULL)
    restart_after_simulation (limits);

  *ret_exit = QUO_EXIT_INPUT;
  stop = g_atomic_int_get (quo_watchdog_flag (watchdog));
  if (stop == 0 || !g_error_matches (*error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return run;
  *ret_exit = QUO_EXIT_CUT_SHORT;
  g_clear_error (error);
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED,
               stop == QUO_STOP_TIME_LIMIT
                 ? _ ("%s: the time limit was reached while reading the file; raise --time-limit")
                 : _ ("%s: the memory limit was reached while reading the file; raise "
                      "--memory-limit"),
               file);

  return NULL;
}

/* @progress: the model that is being checked, plus 1 */
static gboolean
show_progress (double time_used, gpointer progress)
{
  int model = g_atomic_int_get ((gint *) progress);

  if (model > 0)
    {
      g_autofree char *text = g_strdup_printf (_ ("Checking %s; time limit used:"),
                                               quo_model_spec ((QuoModel) (model - 1))->id);

      quo_cli_progress (text, time_used);
    }

  return !quo_cli_was_interrupted ();
}

/* As quo_run_check_models(). Verdicts that were reached before a limit or a signal are kept. */
void
quo_cli_check_within (QuoRun *run,
                      guint32 models,
                      const QuoCheckLimits *limits,
                      QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  QuoCheckOptions options;
  QuoWatchdog *watchdog;
  gint model = 0;

  quo_run_check_options (run, &options);
  quo_cli_catch_interrupts ();
  watchdog = quo_watchdog_new (&limits->total, show_progress, &model);
  options.persists = limits->uses_all_time;
  options.n_threads = limits->n_threads;
  options.is_cancelled = quo_watchdog_flag (watchdog);
  options.progress = &model;
  quo_run_check_models (run, models, &options, ret_verdicts);
  quo_watchdog_free (watchdog);
  quo_cli_progress_end ();
  quo_cli_release_interrupts ();
}
