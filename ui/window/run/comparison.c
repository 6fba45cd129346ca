/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/comparison.h"

#include "canvas/menus/thing-menu.h"
#include "story/moments/sentences.h"
#include "canvas/clock-text.h"
#include "answer/observe/checks.h"
#include "window/results/fact-label.h"

#include <glib/gi18n-lib.h>

struct _QuoComparison
{
  GObject parent_instance;

  QuoDocument *document;
  QuoDocument *other;
  QuoPane *pane;
  QuoDifference difference; /* of both runs, found once */
  gboolean is_different;
};

G_DEFINE_FINAL_TYPE (QuoComparison, quo_comparison, G_TYPE_OBJECT)

static guint changed_signal;

static QuoTime
time_of_other (QuoComparison *self)
{
  return MIN (quo_document_time (self->document), quo_document_end (self->other));
}

static void
on_time (QuoComparison *self)
{
  quo_document_set_time (self->other, time_of_other (self));
}

/* Both runs show the same time, until the shorter one ends. */
static void
on_other_time (QuoComparison *self)
{
  if (quo_document_time (self->other) != time_of_other (self))
    quo_document_set_time (self->document, quo_document_time (self->other));
}

static void
on_run (QuoComparison *self)
{
  QuoRun *run = quo_document_run (self->document);
  QuoRun *other = quo_document_run (self->other);

  self->is_different = run != NULL && other != NULL && quo_run_trace (run) != NULL
                       && quo_trace_difference (quo_run_trace (run),
                                                quo_run_trace (other),
                                                &self->difference);
  if (other == NULL)
    return;
  on_time (self);
  g_signal_emit (self, changed_signal, 0);
}

static void
on_model (QuoComparison *self)
{
  quo_document_set_model (self->other, quo_document_model (self->document));
}

static void
quo_comparison_dispose (GObject *object)
{
  QuoComparison *self = QUO_COMPARISON (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  if (self->other != NULL)
    g_signal_handlers_disconnect_by_data (self->other, self);
  g_clear_object (&self->document);
  g_clear_object (&self->other);
  g_clear_object (&self->pane);
  G_OBJECT_CLASS (quo_comparison_parent_class)->dispose (object);
}

static void
quo_comparison_class_init (QuoComparisonClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_comparison_dispose;

  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass),
                                 G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                 G_TYPE_NONE, 0);
}

static void
quo_comparison_init (QuoComparison *self)
{
}

/* Disables the editing actions, which would change the scenario of the other pane. */
static GSimpleActionGroup *
without_changes (void)
{
  static const struct
  {
    const char *name;
    const char *type;
  } changes[] = {
    { "act", "s" },
    { "act-on-message", "(su)" },
    { "add-client", NULL },
    { "ask", "s" },
    { "delete-action", "u" },
    { "edit-action", "u" },
    { "fold-lifeline", "(sb)" },
    { "switch-action", "u" },
  };
  GSimpleActionGroup *group = g_simple_action_group_new ();

  for (guint i = 0; i < G_N_ELEMENTS (changes); i++)
    {
      g_autoptr (GSimpleAction) action = g_simple_action_new (
        changes[i].name,
        changes[i].type != NULL ? G_VARIANT_TYPE (changes[i].type) : NULL);

      g_simple_action_set_enabled (action, FALSE);
      g_action_map_add_action (G_ACTION_MAP (group), G_ACTION (action));
    }
  return group;
}

/**
 * quo_comparison_new:
 * @document: what is open
 * @other: a run that it had
 * @pane: shows @other until quo_comparison_end()
 *
 * Returns: (transfer full): the comparison
 */
QuoComparison *
quo_comparison_new (QuoDocument *document, const QuoKeptRun *other, QuoPane *pane)
{
  QuoComparison *self = g_object_new (QUO_TYPE_COMPARISON, NULL);
  g_autoptr (GSimpleActionGroup) disabled = without_changes ();

  self->document = g_object_ref (document);
  self->pane = g_object_ref (pane);
  self->other = quo_document_new ();
  quo_document_show (self->other, other->scenario, other->run, other->name);
  on_model (self);
  g_signal_connect_swapped (document, "notify::model", G_CALLBACK (on_model), self);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (on_time), self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (self->other, "notify::time", G_CALLBACK (on_other_time),
                            self);
  g_signal_connect_swapped (self->other, "notify::run", G_CALLBACK (on_run), self);
  gtk_widget_insert_action_group (GTK_WIDGET (pane), "win", G_ACTION_GROUP (disabled));
  quo_pane_set_document (pane, self->other);
  on_run (self);
  return self;
}

/**
 * quo_comparison_end:
 *
 * Gives the pane back to the document.
 */
void
quo_comparison_end (QuoComparison *self)
{
  gtk_widget_insert_action_group (GTK_WIDGET (self->pane), "win", NULL);
  quo_pane_set_document (self->pane, self->document);
}

/**
 * quo_comparison_other:
 *
 * Returns: (transfer none): the document of the other run
 */
QuoDocument *
quo_comparison_other (QuoComparison *self)
{
  return self->other;
}

/**
 * quo_comparison_difference:
 * @ret_difference: (out): where the runs part
 *
 * Returns: whether both runs are there, and differ
 */
gboolean
quo_comparison_difference (QuoComparison *self, QuoDifference *ret_difference)
{
  *ret_difference = self->difference;
  return self->is_different;
}

/* An action is known by the scenario, not by the trace. */
static char *
difference_text (QuoComparison *self, const QuoDifference *difference)
{
  QuoDocument *document = difference->is_second ? self->other : self->document;
  QuoScenario *scenario = quo_run_scenario (quo_document_run (document));
  QuoEvent event;

  quo_trace_read (quo_run_trace (quo_document_run (document)),
                  difference->events[difference->is_second], &event);
  if (event.kind == QUO_EVENT_ACTION && event.what < quo_scenario_n_actions (scenario))
    return quo_scenario_action_text (scenario, event.what);
  if (event.kind == QUO_EVENT_SEND || event.kind == QUO_EVENT_NOTE)
    return quo_figure_event_sentence (quo_run_trace (quo_document_run (document)), event.index);
  return quo_trace_difference_text (quo_run_trace (quo_document_run (self->document)),
                                    quo_run_trace (quo_document_run (self->other)), difference);
}

/**
 * quo_comparison_text:
 *
 * Returns: (transfer full): one sentence about where the runs part
 */
char *
quo_comparison_text (QuoComparison *self, int number, int other_number)
{
  QuoDifference difference;

  if (quo_document_run (self->document) == NULL
      || quo_document_run (self->other) == NULL)
    return g_strdup ("");
  if (!quo_comparison_difference (self, &difference))
    return g_strdup (_ ("The runs are identical"));

  g_autofree char *time
    = quo_clock_text_in (self->document, difference.time);
  g_autofree char *what = difference_text (self, &difference);

  /* TRANSLATORS: a time, the number of a run, and what happens then in that run */
  return g_strdup_printf (_ ("The runs are identical until %s. Then, in run %d, %s"), time,
                          difference.is_second ? other_number : number, what);
}

static void
attach (GtkGrid *grid, int column, int row, const char *text, const char *css_class)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_xalign (GTK_LABEL (label), column == 0 ? 0 : 1);
  if (css_class != NULL)
    gtk_widget_add_css_class (label, css_class);
  gtk_grid_attach (grid, label, column, row, 1, 1);
}

static void
attach_outcomes (GtkGrid *grid, QuoRun *const runs[2], int *row)
{
  for (guint i = 0; i < MIN (quo_run_n_outcomes (runs[0]), quo_run_n_outcomes (runs[1]));
       i++)
    {
      const QuoOutcome *one = quo_run_outcome (runs[0], i);
      const QuoOutcome *other = quo_run_outcome (runs[1], i);

      if ((one->is_met == other->is_met && one->is_undecided == other->is_undecided)
          || one->is_skipped || other->is_skipped || !g_str_equal (one->text, other->text))
        continue;
      const char *text = one->text;
      g_autofree char *name = g_strdup_printf (_ ("Expected: %s"), text);

      attach (grid, 0, *row, name, NULL);
      for (int k = 0; k < 2; k++)
        {
          const QuoOutcome *outcome = quo_run_outcome (runs[k], i);

          if (outcome->is_met)
            attach (grid, k + 1, *row, _ ("✓ met"), "tone-good");
          else if (outcome->is_undecided)
            attach (grid, k + 1, *row, _ ("undecided"), "muted");
          else
            attach (grid, k + 1, *row, _ ("✗ not met"), "tone-bad");
        }
      ++*row;
    }
}

static void
attach_facts (QuoComparison *self, GtkGrid *grid, int *row)
{
  for (QuoAnswerAspect aspect = 0; aspect < QUO_N_ASPECTS; aspect++, ++*row)
    {
      gtk_grid_attach (grid, quo_fact_label_new (self->document, aspect), 1, *row, 1, 1);
      gtk_grid_attach (grid, quo_fact_label_new (self->other, aspect), 2, *row, 1, 1);
    }
}

/* The main model, and those that are the strongest to hold in either run. */
static void
attach_verdicts (GtkGrid *grid, QuoRun *const runs[2], int *row)
{
  static const char *const words[] = { N_ ("holds"), N_ ("violated"), N_ ("undecided") };
  static const char *const tones[] = { "tone-good", "tone-bad", "muted" };
  QuoVerdicts *verdicts[2]
    = { quo_run_known_verdicts (runs[0]), quo_run_known_verdicts (runs[1]) };

  if (verdicts[0] == NULL || verdicts[1] == NULL
      || quo_history_operations (quo_run_history (runs[0]))->n == 0)
    return;
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      if (model != quo_verdicts_model (verdicts[0])
          && !quo_verdicts_is_strongest (verdicts[0], model)
          && !quo_verdicts_is_strongest (verdicts[1], model))
        continue;
      attach (grid, 0, *row, _ (quo_model_spec (model)->title), NULL);
      for (int k = 0; k < 2; k++)
        {
          const QuoVerdict *verdict = quo_verdicts_get (verdicts[k], model);
          g_autoptr (GArray) findings = quo_findings_new ();

          if (verdict != NULL
              && quo_findings_add_verdict (findings, runs[k], verdict, NULL)->standing
                   == QUO_STANDING_UNEXERCISED)
            attach (grid, k + 1, *row, _ ("not exercised"), "muted");
          else if (verdict != NULL)
            attach (grid, k + 1, *row, _ (words[verdict->kind]), tones[verdict->kind]);
        }
      ++*row;
    }
}

/* A measure with several samples is compared by its maximum. */
static void
attach_measure (GtkGrid *grid, QuoRun *const runs[2], const char *id, int *row)
{
  const char *unit = NULL;
  double values[2] = { 0, 0 };
  guint n[2] = { 0, 0 };

  for (guint k = 0; k < 2; k++)
    {
      QuoSamples *samples = NULL;

      n[k] = quo_run_measure (runs[k], id, &samples, &unit) ? quo_samples_get_n (samples) : 0;
      values[k] = n[k] > 0 ? quo_samples_get_max (samples) : 0;
    }
  if (values[0] == values[1])
    return;

  g_autofree char *words = quo_words_of (id);
  /* TRANSLATORS: the name of a metric, as in "read latency, maximum" */
  g_autofree char *maximum = g_strdup_printf (_ ("%s, maximum"), words);

  attach (grid, 0, *row, MAX (n[0], n[1]) > 1 ? maximum : words, NULL);
  for (int k = 0; k < 2; k++)
    {
      g_autofree char *text = n[k] > 0 ? quo_amount_text (values[k], unit) : g_strdup ("–");

      attach (grid, k + 1, *row, text, NULL);
    }
  ++*row;
}

/**
 * quo_comparison_table:
 *
 * Returns: (transfer floating): the verdicts, and the expectations and measures in which
 *   the runs differ, side by side
 */
GtkWidget *
quo_comparison_table (QuoComparison *self, int number, int other_number)
{
  GtkGrid *grid = GTK_GRID (gtk_grid_new ());
  QuoRun *runs[2]
    = { quo_document_run (self->document), quo_document_run (self->other) };
  int row = 1;

  gtk_grid_set_column_spacing (grid, 18);
  gtk_grid_set_row_spacing (grid, 4);
  if (runs[0] == NULL || runs[1] == NULL)
    return GTK_WIDGET (grid);

  g_auto (GStrv) ids = quo_run_measure_ids (runs[0]);

  for (int k = 0; k < 2; k++)
    {
      g_autofree char *name = g_strdup_printf (_ ("Run %d"), k == 0 ? number : other_number);

      attach (grid, k + 1, 0, name, "muted");
    }
  attach_facts (self, grid, &row);
  attach_verdicts (grid, runs, &row);
  attach_outcomes (grid, runs, &row);
  for (guint i = 0; ids[i] != NULL; i++)
    attach_measure (grid, runs, ids[i], &row);
  return GTK_WIDGET (grid);
}
