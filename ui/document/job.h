/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Background work with cancellation and progress. Nothing else in ui starts a thread. */

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct _QuoJob QuoJob;

typedef struct
{
  double fraction;  /* from 0 to 1 */
  int stage;        /* defined by the job; starts at 0 */
  const char *text; /* what the job is doing, or NULL */
} QuoProgress;

/* Runs on the job's thread. Returns the result, or NULL with or without an error. */
typedef gpointer (*QuoJobFunc) (QuoJob *job, gpointer input, GError **error);
/* Called once in the starter's context, unless the job was stopped. Owns @result. */
typedef void (*QuoJobDone) (gpointer result, const GError *error, gpointer user_data);
typedef void (*QuoJobWatcher) (const QuoProgress *progress, gpointer user_data);

/* For the thread that starts the job. */
QuoJob *quo_job_start (QuoJobFunc func,
                       gpointer input,
                       GDestroyNotify free_input,
                       GDestroyNotify free_result,
                       QuoJobDone done,
                       gpointer user_data);
gboolean quo_jobs_are_pending (void);
void quo_job_watch (QuoJob *self, guint interval_ms, QuoJobWatcher watcher);
void quo_job_set_timer (QuoJob *self,
                        guint interval_ms,
                        GSourceFunc tick,
                        gpointer data,
                        GDestroyNotify end);
void quo_job_cancel (QuoJob *self);
void quo_job_wait (QuoJob *self);
void quo_job_stop (QuoJob *self);
const QuoProgress *quo_job_progress (QuoJob *self);

/* For any thread. */
gboolean quo_job_is_cancelled (QuoJob *self);
GCancellable *quo_job_cancellable (QuoJob *self);
const volatile gint *quo_job_cancel_flag (QuoJob *self);
volatile gint *quo_job_stage (QuoJob *self);
void quo_job_report (double fraction, const char *text, gpointer self);
void quo_job_report_fraction (double fraction, gpointer self);
void quo_job_report_count (guint n_done, guint n_total, gpointer self);

G_END_DECLS
