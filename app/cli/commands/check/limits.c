/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/check/limits.h"

#include "base/sentences.h"
#include "check/readings.h"
#include "cli/cli.h"
#include "cli/options/reading.h"
#include "cli/output/interrupt.h"
#include "cli/output/memory-guard.h"
#include "evidence/variants.h"
#include "run/strongest.h"
#include "scenario/reader/reader-private.h"

#define N_THREADS_MAX 1024

#define N_STEPS_SHARED    10000000
#define N_OPERATIONS_LONG 100
#define SLOW_US           500000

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
  run = quo_cli_load_run (file, QUO_INPUT_CHECKABLE, error);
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

/* The checking thread and the watchdog both write to standard error. */
typedef struct
{
  GMutex mutex;
  QuoRun *run;
  const char *name;
  gint model;       /* the one that is being checked, plus 1 */
  gint64 slow_at;   /* the monotonic time from which the check counts as slow */
  GString *pending; /* verdicts that have not been printed */
  guint n_verdicts;
} Progress;

static void
flush_verdicts (Progress *self)
{
  if (self->pending->len == 0)
    return;
  g_printerr ("%s", self->pending->str);
  g_string_truncate (self->pending, 0);
}

static gboolean
show_progress (double time_used, gpointer data)
{
  Progress *self = data;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);
  int model = g_atomic_int_get (&self->model);

  if (g_get_monotonic_time () >= self->slow_at)
    flush_verdicts (self);
  if (model > 0)
    {
      g_autofree char *text = g_strdup_printf (_ ("Checking %s; time limit used:"),
                                               quo_model_spec ((QuoModel) (model - 1))->id);

      quo_cli_progress (text, time_used);
    }

  return !quo_cli_was_interrupted ();
}

/* Whether quo_run_check_models() may still withdraw @verdict, which the search has reached. */
static gboolean
is_provisional (QuoRun *run, const QuoVerdict *verdict)
{
  QuoHistory *history = quo_run_history (run);

  for (QuoVariantDoubt doubt = QUO_DOUBT_NONE + 1; doubt < QUO_N_DOUBTS; doubt++)
    if (quo_history_assumes (history, quo_doubt_ids[doubt]))
      return TRUE;
  if (quo_verdict_needs_confirmation (verdict, history))
    return TRUE;
  if (verdict->model == QUO_MODEL_EVENTUAL && quo_run_scenario (run) != NULL)
    return TRUE;

  return (verdict->model == QUO_MODEL_EVENTUAL || verdict->model == QUO_MODEL_BOUNDED_TIME)
         && quo_history_assumes (history, QUO_ASSUME_NO_TIMESTAMPS);
}

/* A quick check prints only its summary. If the strongest model is violated in a long history,
 * the others will take much longer, so that verdict does not wait. */
static void
report_verdict (const QuoVerdict *verdict, gpointer data)
{
  Progress *self = data;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);
  gboolean is_urgent = FALSE;

  if (verdict == NULL)
    self->slow_at = 0;
  else if (!is_provisional (self->run, verdict))
    {
      gboolean is_violated = verdict->kind == QUO_VERDICT_VIOLATED;
      /* What a simulation shows may still rename the anomaly. */
      gboolean is_told = is_violated && self->n_verdicts == 0 && !quo_run_scenario (self->run);
      g_autofree char *result = quo_join_sentences (is_violated ? _ ("violated") : _ ("holds"),
                                                    is_told ? verdict->sentence : NULL);
      g_autofree char *line
        = g_strdup_printf ("%s: %s: %s", self->name, quo_model_spec (verdict->model)->id, result);
      g_autofree char *plain = quo_cli_plain (line);

      g_string_append_printf (self->pending, "%s\n", plain);
      is_urgent = self->n_verdicts++ == 0 && is_violated
                  && quo_history_operations (quo_run_history (self->run))->n >= N_OPERATIONS_LONG;
    }
  if (is_urgent || g_get_monotonic_time () >= self->slow_at)
    flush_verdicts (self);
}

/* As quo_run_check_models(). Verdicts that were reached before a limit or a signal are kept.
 *
 * With @name, a person is waiting for a summary: all @models but the default share their steps, and
 * a slow check reports each verdict under that name on standard error. */
void
quo_cli_check_within (QuoRun *run,
                      guint32 models,
                      const QuoCheckLimits *limits,
                      const char *name,
                      QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  g_autoptr (GString) pending = g_string_new (NULL);
  Progress progress
    = { .run = run, .name = name, .slow_at = limits->total.start_us + SLOW_US, .pending = pending };
  QuoSharedSteps shared = { ~QUO_MODEL_BIT (quo_run_default_model (run)), N_STEPS_SHARED };
  QuoCheckOptions options;
  QuoWatchdog *watchdog;

  g_mutex_init (&progress.mutex);
  quo_run_check_options (run, &options);
  quo_cli_catch_interrupts ();
  watchdog = quo_watchdog_new (&limits->total, show_progress, &progress);
  options.persists = limits->uses_all_time;
  options.n_threads = limits->n_threads;
  options.is_cancelled = quo_watchdog_flag (watchdog);
  options.progress = &progress.model;
  options.shared = name != NULL ? &shared : NULL;
  options.report = name != NULL ? report_verdict : NULL;
  options.report_data = &progress;
  quo_run_check_models (run, models, &options, ret_verdicts);
  quo_watchdog_free (watchdog);
  g_mutex_clear (&progress.mutex);
  quo_cli_progress_end ();
  quo_cli_release_interrupts ();
}
