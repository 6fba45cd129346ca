/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/kept-runs.h"

#include "document/job.h"
#include "run/lifelines.h"
#include "sim/caps.h"

#include <glib/gi18n-lib.h>

/* More would not be told apart. */
#define KEPT_RUNS_MAX 50
/* To free a run of more events takes a good part of a frame. */
#define FREED_AT_ONCE 200000

struct _QuoKeptRuns
{
  GObject parent_instance;

  QuoDocument *document;
  GPtrArray *runs; /* QuoKeptRun, in the order in which they were made */
  int current;
};

G_DEFINE_FINAL_TYPE (QuoKeptRuns, quo_kept_runs, G_TYPE_OBJECT)

static guint changed_signal;

static gpointer
unref_run (QuoJob *job, gpointer run, GError **error)
{
  quo_run_unref (run);
  return NULL;
}

static gboolean
unref_on_thread (gpointer run)
{
  quo_job_stop (quo_job_start (unref_run, run, NULL, NULL, NULL, NULL));
  return G_SOURCE_REMOVE;
}

/* A long run is freed on a thread, when the views have let go of it too. */
static void
release (QuoRun *run)
{
  if (quo_run_n_events (run) > FREED_AT_ONCE)
    g_idle_add_full (G_PRIORITY_DEFAULT, unref_on_thread, run, NULL);
  else
    quo_run_unref (run);
}

static void
kept_free (gpointer data)
{
  QuoKeptRun *self = data;

  g_free (self->name);
  g_free (self->finding);
  quo_scenario_unref (self->scenario);
  g_clear_pointer (&self->run, release);
  g_free (self);
}

static QuoKeptRun *
nth_kept (QuoKeptRuns *self, guint nth)
{
  return self->runs->pdata[nth];
}

static int
find (QuoKeptRuns *self, QuoScenario *scenario)
{
  for (guint i = 0; i < self->runs->len; i++)
    if (nth_kept (self, i)->scenario == scenario
        || quo_lifelines_alone_differ (nth_kept (self, i)->scenario, scenario))
      return (int) i;
  return -1;
}

static void
keep_within_bounds (QuoKeptRuns *self)
{
  gsize bytes = 0;

  if (self->runs->len > KEPT_RUNS_MAX)
    {
      /* The first run is that of the file as it was opened, and stays. */
      g_ptr_array_remove_index (self->runs, 1);
      self->current--;
    }
  for (guint i = self->runs->len; i > 0; i--)
    {
      QuoKeptRun *kept = nth_kept (self, i - 1);

      if (kept->run == NULL)
        continue;
      bytes += quo_trace_bytes (quo_run_trace (kept->run));
      if (bytes > QUO_KEPT_RUNS_BYTES && (int) i - 1 != self->current)
        g_clear_pointer (&kept->run, release);
    }
}

static void
on_run (QuoKeptRuns *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run = quo_document_run (self->document);
  const char *name = quo_document_undo_name (self->document);
  QuoKeptRun *kept;

  /* Another file is opened, and begins anew. */
  if (run == NULL)
    {
      g_ptr_array_set_size (self->runs, 0);
      self->current = -1;
      g_signal_emit (self, changed_signal, 0);
      return;
    }
  if (scenario == NULL)
    return;

  self->current = find (self, scenario);
  if (self->current < 0)
    {
      kept = g_new0 (QuoKeptRun, 1);
      kept->name
        = g_strdup (self->runs->len > 0 && name != NULL ? name : _ ("Original run"));
      kept->scenario = quo_scenario_ref (scenario);
      g_ptr_array_add (self->runs, kept);
      self->current = (int) self->runs->len - 1;
    }
  kept = nth_kept (self, (guint) self->current);
  if (kept->run != run)
    {
      g_clear_pointer (&kept->run, release);
      kept->run = quo_run_ref (run);
      quo_scenario_unref (kept->scenario);
      kept->scenario = quo_scenario_ref (scenario);
      g_free (kept->finding);
      kept->finding = quo_run_finding (run, NULL);
      kept->has_failed = kept->finding != NULL;
      if (!kept->has_failed)
        kept->finding = quo_run_limit_text (run);
      if (kept->finding == NULL)
        kept->finding = quo_sim_describe_undecided (quo_run_sim (run), QUO_ALL_INVARIANTS);
    }
  keep_within_bounds (self);
  g_signal_emit (self, changed_signal, 0);
}

static void
quo_kept_runs_dispose (GObject *object)
{
  QuoKeptRuns *self = QUO_KEPT_RUNS (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  g_clear_pointer (&self->runs, g_ptr_array_unref);
  G_OBJECT_CLASS (quo_kept_runs_parent_class)->dispose (object);
}

static void
quo_kept_runs_class_init (QuoKeptRunsClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_kept_runs_dispose;

  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass),
                                 G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                 G_TYPE_NONE, 0);
}

static void
quo_kept_runs_init (QuoKeptRuns *self)
{
  self->runs = g_ptr_array_new_with_free_func (kept_free);
  self->current = -1;
}

/**
 * quo_kept_runs_new:
 * @document: whose runs are kept from now on
 *
 * Returns: (transfer full): the runs, none yet
 */
QuoKeptRuns *
quo_kept_runs_new (QuoDocument *document)
{
  QuoKeptRuns *self = g_object_new (QUO_TYPE_KEPT_RUNS, NULL);

  self->document = g_object_ref (document);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  if (quo_document_run (document) != NULL)
    on_run (self);
  return self;
}

/**
 * quo_kept_runs_n:
 *
 * Returns: how many there are
 */
guint
quo_kept_runs_n (QuoKeptRuns *self)
{
  return self->runs->len;
}

/**
 * quo_kept_runs_get:
 * @nth: below quo_kept_runs_n()
 *
 * Returns: (transfer none): one of them
 */
const QuoKeptRun *
quo_kept_runs_get (QuoKeptRuns *self, guint nth)
{
  g_return_val_if_fail (nth < self->runs->len, NULL);
  return nth_kept (self, nth);
}

/**
 * quo_kept_runs_current:
 *
 * Returns: the one that the document shows, or -1
 */
int
quo_kept_runs_current (QuoKeptRuns *self)
{
  return self->current;
}

/**
 * quo_kept_runs_show:
 * @nth: below quo_kept_runs_n()
 *
 * Goes back, or over, to it: at once while its run is kept. It is a step that can be
 * undone.
 */
void
quo_kept_runs_show (QuoKeptRuns *self, guint nth)
{
  g_return_if_fail (nth < self->runs->len);

  const QuoKeptRun *kept = nth_kept (self, nth);

  if ((int) nth == self->current)
    return;
  quo_document_show (self->document, kept->scenario, kept->run, kept->name);
}
