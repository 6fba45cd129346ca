/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/kept-runs.h"

#include "base/gettext.h"
#include "document/investigation.h"
#include "document/onward.h"
#include "document/preview.h"
#include "scenario/automatic-until.h"
#include "document/job.h"
#include "document/same-run.h"

/* More would not be told apart. */
#define KEPT_RUNS_MAX 50
/* To free a run of more events takes a good part of a frame. */
#define FREED_AT_ONCE 200000
/* The key under which a document points to its shared runs. */
#define SHARED "quo-kept-runs"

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
        || quo_only_presentation_differs (nth_kept (self, i)->scenario, scenario))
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

static QuoKeptResult
result_of (const QuoAnswer *answer, QuoRun *run)
{
  static const QuoKeptResult results[] = {
    [QUO_GRADE_GOOD] = QUO_KEPT_PASSED,       [QUO_GRADE_UNKNOWN] = QUO_KEPT_UNDECIDED,
    [QUO_GRADE_IMPAIRED] = QUO_KEPT_IMPAIRED, [QUO_GRADE_WRONG] = QUO_KEPT_FAILED,
  };

  if (answer == NULL || quo_answer_may_still_fail (answer, run))
    return QUO_KEPT_UNCHECKED;
  return answer->result == QUO_ANSWER_REPRODUCED ? QUO_KEPT_EXPECTED : results[answer->grade];
}

/* Returns whether the result has changed. */
static gboolean
mark (QuoKeptRun *self, const QuoAnswer *answer, int model)
{
  g_autofree char *before = self->finding;
  QuoKeptResult result_before = self->result;

  self->model = model;
  self->result = result_of (answer, self->run);
  self->finding = answer != NULL ? g_strdup (quo_answer_shown_headline (answer)) : NULL;
  return self->result != result_before || g_strcmp0 (before, self->finding) != 0;
}

/* Marks every run by its answer for the chosen model. */
static void
on_answer (QuoKeptRuns *self)
{
  const QuoAnswer *shown = quo_document_answer (self->document);
  int model = quo_document_asked_model (self->document);
  gboolean has_changed = FALSE;

  for (guint i = 0; shown != NULL && i < self->runs->len; i++)
    {
      QuoKeptRun *kept = nth_kept (self, i);
      QuoVerdicts *verdicts = kept->run != NULL ? quo_run_known_verdicts (kept->run) : NULL;

      if (kept->run == quo_document_run (self->document))
        has_changed |= mark (kept, shown, model);
      else if (kept->model != model)
        {
          g_autoptr (QuoAnswer) answer
            = verdicts != NULL ? quo_answer_new (kept->run, model, verdicts) : NULL;

          has_changed |= mark (kept, answer, model);
        }
    }
  if (has_changed)
    g_signal_emit (self, changed_signal, 0);
}

/* Playing on makes no new run to return to. */
static gboolean
is_played_on (QuoKeptRuns *self, QuoScenario *scenario)
{
  return self->current >= 0 && quo_document_has_gone_on (self->document)
         && quo_scenario_equal_but_for_until (nth_kept (self, (guint) self->current)->scenario,
                                              scenario);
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
  if (scenario == NULL || quo_document_is_previewing (self->document))
    return;

  if (!is_played_on (self, scenario))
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
    }
  mark (kept, quo_document_answer (self->document), quo_document_asked_model (self->document));
  keep_within_bounds (self);
  g_signal_emit (self, changed_signal, 0);
}

/* A touch-up causes no new run, but must be there when the user returns to this one. */
static void
on_scenario (QuoKeptRuns *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoKeptRun *kept = self->current >= 0 ? nth_kept (self, (guint) self->current) : NULL;

  if (scenario == NULL || kept == NULL || !quo_only_presentation_differs (kept->scenario, scenario))
    return;
  quo_scenario_unref (kept->scenario);
  kept->scenario = quo_scenario_ref (scenario);
}

static void
quo_kept_runs_dispose (GObject *object)
{
  QuoKeptRuns *self = QUO_KEPT_RUNS (object);

  if (self->document != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->document, self);
      if (g_object_get_data (G_OBJECT (self->document), SHARED) == self)
        g_object_set_data (G_OBJECT (self->document), SHARED, NULL);
    }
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
  g_signal_new ("compare", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_UINT);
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
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario), self);
  g_signal_connect_swapped (document, "notify::answer", G_CALLBACK (on_answer), self);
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

/**
 * quo_kept_runs_of:
 *
 * Returns: (transfer full): the runs that all widgets of @document share
 */
QuoKeptRuns *
quo_kept_runs_of (QuoDocument *document)
{
  QuoKeptRuns *self = g_object_get_data (G_OBJECT (document), SHARED);

  if (self != NULL)
    return g_object_ref (self);
  self = quo_kept_runs_new (document);
  g_object_set_data (G_OBJECT (document), SHARED, self);
  return self;
}

/**
 * quo_kept_runs_title:
 *
 * Runs have numbers, because nodes have letters.
 *
 * Returns: (transfer full): its sign, number and name, as in "✓ Run 2: Crash B"
 */
char *
quo_kept_runs_title (QuoKeptRuns *self, guint nth)
{
  static const char *const signs[] = { "✓", "…", "?", "✗", "✗", "!" };
  const QuoKeptRun *kept = quo_kept_runs_get (self, nth);
  /* TRANSLATORS: a run whose scenario expects a violation: "Original run (expected)" */
  g_autofree char *name = kept->result == QUO_KEPT_EXPECTED
                            ? g_strdup_printf (_ ("%s (expected)"), kept->name)
                            : g_strdup (kept->name);

  /* TRANSLATORS: "✓ Run 2: Crash B" */
  return g_strdup_printf (_ ("%s Run %u: %s"), signs[kept->result], nth + 1, name);
}

/**
 * quo_kept_runs_compare:
 *
 * Emits "compare", unless @nth is the current run or does not exist.
 */
void
quo_kept_runs_compare (QuoKeptRuns *self, guint nth)
{
  if (nth < self->runs->len && (int) nth != self->current)
    g_signal_emit_by_name (self, "compare", nth);
}
