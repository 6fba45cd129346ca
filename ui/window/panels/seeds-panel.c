/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/seeds-panel.h"

#include "canvas/menus/thing-menu.h"
#include "document/answer.h"
#include "document/same-run.h"
#include "check/explanation.h"
#include "diagram/diagram.h"
#include "scenario/automatic-until.h"
#include "scenario/program.h"
#include "explore/goals.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/seed-map.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define N_SEEDS 1000
/* Kinds of failure that are named, the most frequent first. */
#define REASONS_MAX 4
/* Failing seeds that get a button. */
#define CHIPS_MAX 4

struct _QuoSeedsPanel
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkLabel *headline;
  GtkLabel *heading;
  GtkWidget *failures;
  GtkWidget *chips;
  GtkEditable *seed;
  GtkButton *try_button;
  GtkWidget *results;
  GtkDropDown *measures;
  QuoSeedMap *map;
  GtkLabel *summary;
  GtkLabel *reasons;
  GtkWidget *previous_button;
  GtkWidget *next_button;
  GtkWidget *highest_button;

  QuoDocument *document;
  QuoSeeds *seeds;
  const char *model;    /* that @seeds tests besides the guarantees, or NULL */
  guint64 first_seed;   /* of @seeds */
  char **ids;           /* of the measures, in the order of the drop-down */
  gboolean seeks_fault; /* the next run is shown where it goes wrong */
};

G_DEFINE_FINAL_TYPE (QuoSeedsPanel, quo_seeds_panel, GTK_TYPE_WIDGET)

/* -1 while the marks stand in the order of the seeds. */
static int
chosen_measure (QuoSeedsPanel *self)
{
  guint selected = gtk_drop_down_get_selected (self->measures);

  return selected == GTK_INVALID_LIST_POSITION ? -1 : (int) selected - 1;
}

typedef struct
{
  const char *what;
  guint n;
} Reason;

static int
compare_reasons (gconstpointer a, gconstpointer b)
{
  const Reason *one = a, *other = b;

  if (one->n != other->n)
    return one->n > other->n ? -1 : 1;
  return strcmp (one->what, other->what);
}

/* Returns the kinds of failure, the most frequent first. */
static GArray *
count_failures (QuoSeedsPanel *self)
{
  GArray *reasons = g_array_new (FALSE, FALSE, sizeof (Reason));

  for (guint i = 0; i < quo_seeds_n (self->seeds); i++)
    {
      const char *what = quo_seeds_get (self->seeds, i)->failure;
      guint k = 0;

      while (what != NULL && k < reasons->len
             && !g_str_equal (g_array_index (reasons, Reason, k).what, what))
        k++;
      if (what == NULL)
        continue;
      if (k == reasons->len)
        g_array_append_val (reasons, ((Reason){ what, 0 }));
      g_array_index (reasons, Reason, k).n++;
    }
  g_array_sort (reasons, compare_reasons);
  return reasons;
}

static void
list_failures (GArray *reasons, GStrvBuilder *lines)
{
  for (guint i = 0; i < reasons->len && i < REASONS_MAX; i++)
    {
      const Reason *reason = &g_array_index (reasons, Reason, i);
      g_autofree char *line = g_strdup_printf ("%u × %s", reason->n, reason->what);

      g_strv_builder_add (lines, line);
    }
}

static void
list_anomalies (const QuoAnomalyTotals *totals, GStrvBuilder *lines)
{
  g_autoptr (GArray) reasons = g_array_new (FALSE, FALSE, sizeof (Reason));

  for (guint i = 0; totals->groups != NULL && i < totals->groups->len; i++)
    {
      const QuoAnomalyGroup *group = &g_array_index (totals->groups, QuoAnomalyGroup, i);

      g_array_append_val (reasons, ((Reason){ group->title, group->n_runs }));
    }
  g_array_sort (reasons, compare_reasons);
  list_failures (reasons, lines);
}

static void
explain_model (QuoSeedsPanel *self, GStrvBuilder *lines)
{
  if (self->model == NULL || quo_seeds_totals (self->seeds)->counts[QUO_TRIAL_FAILED] == 0)
    return;

  g_autoptr (QuoGoals) goals = quo_goals_new_sweep (quo_seeds_scenario (self->seeds), self->model);
  g_autofree char *line = g_strdup_printf (
    _ ("This scenario does not guarantee the displayed model (%s)."),
    quo_model_noun ((QuoModel) quo_model_find (self->model)));

  if (quo_goals_has_extra (goals))
    g_strv_builder_add (lines, line);
}

static char *
join_lines (GStrvBuilder *builder, const char *separator)
{
  g_auto (GStrv) lines = g_strv_builder_end (builder);
  g_autofree char *joined = g_strjoinv (separator, lines);
  GString *text = g_string_new (joined);

  g_string_replace (text, ". · ", ". ", 0);
  return g_string_free (text, FALSE);
}

static char *
summary_text (QuoSeeds *seeds)
{
  const QuoTotals *totals = quo_seeds_totals (seeds);
  guint n = quo_totals_n_runs (totals), n_harmless = 0;

  for (guint i = 0; i < n; i++)
    n_harmless += quo_seeds_get (seeds, i)->result == QUO_TRIAL_PASSED
                  && quo_seeds_get (seeds, i)->harm.anomalies == NULL;
  if (quo_seeds_anomalies (seeds)->n_anomalous > 0)
    return g_strdup_printf (_ ("%u failed, %u with an anomaly, %u passed"),
                            totals->counts[QUO_TRIAL_FAILED],
                            quo_seeds_anomalies (seeds)->n_anomalous, n_harmless);
  if (n > 0 && quo_totals_n_decided (totals) == 0)
    return g_strdup (_ ("Inconclusive: no run finished with a verdict"));
  if (n > 0 && totals->counts[QUO_TRIAL_PASSED] == n)
    return g_strdup_printf (ngettext ("%u seed passed", "All %u seeds passed", n),
                            n);
  return g_strdup_printf (_ ("%u failed, %u passed"), totals->counts[QUO_TRIAL_FAILED],
                          totals->counts[QUO_TRIAL_PASSED]);
}

static const char *
model_noun (QuoSeedsPanel *self)
{
  return quo_model_noun ((QuoModel) quo_model_find (self->model));
}

static gboolean
is_about_model (QuoSeedsPanel *self, const char *failure)
{
  g_autofree char *violated
    = self->model != NULL ? g_strdup_printf (_ ("%s is violated"), model_noun (self)) : NULL;

  return g_strcmp0 (violated, failure) == 0;
}

/* Names what was violated, or what was tested without a violation. */
static char *
headline_text (QuoSeedsPanel *self, GArray *reasons)
{
  const QuoTotals *totals = quo_seeds_totals (self->seeds);
  guint n = quo_totals_n_runs (totals), n_passed = totals->counts[QUO_TRIAL_PASSED];
  guint n_failed = totals->counts[QUO_TRIAL_FAILED];
  g_autofree char *anomalies = quo_anomaly_totals_headline (quo_seeds_anomalies (self->seeds));

  if (reasons->len == 1 && is_about_model (self, g_array_index (reasons, Reason, 0).what))
    /* TRANSLATORS: a number of seeds: "✗ Linearizability violated in 920" */
    return g_strdup_printf (_ ("✗ %s violated in %'u"), model_noun (self), n_failed);
  if (reasons->len == 1)
    /* TRANSLATORS: "✗ 6 of 1,000 runs: Linearizability is violated" */
    return g_strdup_printf (ngettext ("✗ %'u of %'u run: %s", "✗ %'u of %'u runs: %s", n), n_failed,
                            n, g_array_index (reasons, Reason, 0).what);
  if (n_failed > 0)
    return g_strdup_printf (ngettext ("✗ Violations in %'u of %'u run",
                                      "✗ Violations in %'u of %'u runs", n), n_failed, n);
  if (anomalies != NULL)
    return g_strconcat ("! ", anomalies, NULL);
  if (n_passed < n)
    return g_strdup_printf (ngettext ("? No verdict in %'u of %'u run",
                                      "? No verdict in %'u of %'u runs", n), n - n_passed, n);
  if (self->model == NULL)
    return g_strdup_printf (ngettext ("✓ No guarantee violated in %'u run",
                                      "✓ No guarantee violated in %'u runs", n), n);

  g_autoptr (QuoGoals) goals = quo_goals_new_sweep (quo_seeds_scenario (self->seeds), self->model);
  const char *title = model_noun (self);

  if (quo_goals_expects_violation (goals, self->model))
    /* TRANSLATORS: "✗ Linearizable: violated in 1,000 runs, as expected" */
    return g_strdup_printf (ngettext ("✗ %s: violated in %'u run, as expected",
                                      "✗ %s: violated in %'u runs, as expected", n), title, n);
  /* TRANSLATORS: "✓ Linearizable: no violation in 1,000 runs" */
  return g_strdup_printf (ngettext ("✓ %s: no violation in %'u run",
                                    "✓ %s: no violation in %'u runs", n), title, n);
}

static void open_seed (QuoSeedsPanel *self, guint64 seed);

static void
on_chip (GtkWidget *chip, QuoSeedsPanel *self)
{
  open_seed (self, quo_seeds_get (self->seeds, quo_get_index (chip))->seed);
}

/* The buttons show a page of failing seeds, with the open one. They are reused, so that a click
 * is not lost while the sweep runs. */
static void
show_chips (QuoSeedsPanel *self)
{
  GtkWidget *chip = gtk_widget_get_first_child (self->chips);
  guint64 shown = quo_scenario_seed (quo_document_scenario (self->document));
  g_autoptr (GArray) failed = g_array_new (FALSE, FALSE, sizeof (guint));
  guint first = 0;

  for (guint i = 0; i < quo_seeds_n (self->seeds); i++)
    if (quo_seeds_get (self->seeds, i)->finding != NULL)
      {
        if (quo_seeds_get (self->seeds, i)->seed == shown)
          first = failed->len / CHIPS_MAX * CHIPS_MAX;
        g_array_append_val (failed, i);
      }
  for (guint i = first; chip != NULL; i++, chip = gtk_widget_get_next_sibling (chip))
    {
      gtk_widget_set_visible (chip, i < failed->len);
      if (i >= failed->len)
        continue;

      guint64 seed = quo_seeds_get (self->seeds, g_array_index (failed, guint, i))->seed;
      g_autofree char *number = g_strdup_printf ("%" G_GUINT64_FORMAT, seed);
      const QuoSeed *tried = quo_seeds_get (self->seeds, g_array_index (failed, guint, i));
      gboolean is_anomalous = tried->result != QUO_TRIAL_FAILED;
      g_autofree char *name = g_strdup_printf (
        is_anomalous ? _ ("Open anomalous seed %s") : _ ("Open failing seed %s"), number);

      gtk_button_set_label (GTK_BUTTON (chip), number);
      quo_set_name (chip, name);
      gtk_widget_set_tooltip_text (chip, name);
      quo_set_index (chip, g_array_index (failed, guint, i));
      quo_set_css_class (chip, "anomalous", is_anomalous);
      quo_set_css_class (chip, "shown", seed == shown);
    }
}

static void
add_first_warning (QuoSeeds *seeds, GStrvBuilder *lines)
{
  for (guint i = 0; i < quo_seeds_n (seeds); i++)
    if (quo_seeds_get (seeds, i)->warning != NULL)
      {
        g_strv_builder_add (lines, quo_seeds_get (seeds, i)->warning);
        return;
      }
}

static void
show_results (QuoSeedsPanel *self)
{
  g_autoptr (GArray) failures = count_failures (self);
  guint n = quo_seeds_n (self->seeds);
  gboolean is_one_run = n > 0 && quo_seeds_get (self->seeds, n - 1)->is_repeat;
  g_autofree char *verdict = headline_text (self, failures);
  g_autofree char *headline = g_strjoin (
    "\n", verdict, is_one_run ? _ ("All seeds gave the same events: this is one run") : NULL, NULL);
  g_autoptr (GStrvBuilder) lines = g_strv_builder_new ();
  g_autofree char *counts = summary_text (self->seeds);
  guint first = (guint) self->first_seed;
  g_autofree char *range
    = g_strdup_printf (_ ("Seeds %'u to %'u"), first, first + MAX (quo_seeds_n (self->seeds), 1) - 1);
  g_autofree char *reasons = NULL;
  g_autofree char *details = NULL;
  g_auto (QuoChecklist) named = { 0 };

  quo_checklist_add_for_display (&named, quo_seeds_checklist (self->seeds));
  list_anomalies (quo_seeds_anomalies (self->seeds), lines);
  if (is_one_run)
    g_strv_builder_add (lines,
                        _ ("To vary the runs, give the latency a range or add random faults"));
  add_first_warning (self->seeds, lines);
  /* The headline names a single kind of failure. */
  if (failures->len > 1)
    list_failures (failures, lines);
  explain_model (self, lines);
  quo_totals_describe (quo_seeds_totals (self->seeds), lines);
  quo_checklist_summarize (&named, FALSE, lines);
  reasons = join_lines (lines, " · ");
  quo_checklist_describe (&named, lines);
  details = join_lines (lines, "\n");

  g_autofree char *tip = g_strconcat (reasons, "\n\n", details, NULL);

  quo_set_css_class (GTK_WIDGET (self->headline), "tone-warn",
                     (is_one_run || quo_seeds_anomalies (self->seeds)->n_anomalous > 0)
                       && failures->len == 0);
  if (n > 0)
    gtk_label_set_text (self->headline, headline);
  if (!quo_seeds_is_running (self->seeds) && gtk_widget_get_mapped (GTK_WIDGET (self)))
    quo_say (GTK_WIDGET (self), headline);
  show_chips (self);
  gtk_label_set_text (self->summary, quo_seeds_n (self->seeds) > 0 ? counts : "");
  gtk_label_set_text (self->heading, range);
  gtk_label_set_text (self->reasons, reasons);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->reasons), tip);
}

/* A finished sweep is continued with the next seeds. */
static gboolean
can_continue (QuoSeedsPanel *self)
{
  return self->seeds != NULL && quo_seeds_n (self->seeds) == N_SEEDS;
}

static void
update (QuoSeedsPanel *self)
{
  gboolean has_seeds = self->seeds != NULL;
  gboolean is_running = has_seeds && quo_seeds_is_running (self->seeds);
  guint n = has_seeds ? quo_seeds_n (self->seeds) : 0;
  guint n_failed = has_seeds ? quo_seeds_totals (self->seeds)->counts[QUO_TRIAL_FAILED] : 0;
  guint n_harmful = has_seeds ? n_failed + quo_seeds_anomalies (self->seeds)->n_anomalous : 0;
  g_autofree char *label = NULL;

  gtk_widget_set_visible (self->results, has_seeds);
  quo_set_css_class (GTK_WIDGET (self->headline), "tone-bad", n_failed > 0);
  gtk_widget_set_visible (self->failures, n_harmful > 0);
  gtk_widget_set_visible (GTK_WIDGET (self->measures), has_seeds);
  gtk_widget_set_visible (GTK_WIDGET (self->heading), has_seeds);
  gtk_label_set_text (self->headline, "");
  label = is_running
            ? g_strdup_printf (_ ("_Stop at %u of %u"), n,
                               quo_seeds_n_wanted (self->seeds))
          : can_continue (self) ? g_strdup_printf (_ ("_Try %'u More Seeds"), (guint) N_SEEDS)
                                : g_strdup_printf (_ ("_Try %'u Seeds"), (guint) N_SEEDS);
  gtk_button_set_label (self->try_button, label);
  quo_set_name (GTK_WIDGET (self->try_button), label);
  gtk_widget_set_sensitive (self->previous_button, n_harmful > 0);
  gtk_widget_set_sensitive (self->next_button, n_harmful > 0);
  gtk_widget_set_visible (self->highest_button, n > 0 && chosen_measure (self) >= 0);
  if (has_seeds)
    show_results (self);
}

static void
set_seeds (QuoSeedsPanel *self, QuoSeeds *seeds)
{
  if (self->seeds != NULL)
    g_signal_handlers_disconnect_by_data (self->seeds, self);
  g_set_object (&self->seeds, seeds);
  quo_seed_map_set_seeds (self->map, seeds);
  if (seeds != NULL)
    g_signal_connect_swapped (seeds, "changed", G_CALLBACK (update), self);
  update (self);
}

/* Lists the measures by which the marks can be sorted. */
static void
offer_measures (QuoSeedsPanel *self, QuoRun *run)
{
  g_auto (GStrv) ids = quo_run_measure_ids (run);
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);

  if (self->ids != NULL
      && g_strv_equal ((const char *const *) ids, (const char *const *) self->ids))
    return;
  g_strfreev (self->ids);
  self->ids = g_steal_pointer (&ids);
  gtk_string_list_append (names, _ ("By seed"));
  for (guint i = 0; self->ids[i] != NULL; i++)
    {
      g_autofree char *words = quo_words_of (self->ids[i]);
      g_autofree char *name = g_strdup_printf (_ ("By %s"), words);

      gtk_string_list_append (names, name);
    }
  gtk_drop_down_set_model (self->measures, G_LIST_MODEL (names));
}

/* A scenario without an end is tried as far as the command line goes, or as far as it has been
 * looked at. */
static QuoScenario *
with_end (QuoScenario *scenario, QuoRun *run)
{
  g_autofree char *end = g_strdup_printf ("%" G_GINT64_FORMAT "ns",
                                          MAX (quo_run_end (run), quo_run_planned_end (scenario)));
  QuoScenario *ended = NULL;

  if (quo_document_is_endless (scenario))
    ended = quo_scenario_with_value (scenario, "/until", end, NULL);
  return ended != NULL ? ended : quo_scenario_ref (scenario);
}

static void
on_try (QuoSeedsPanel *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run = quo_document_run (self->document);

  if (self->seeds != NULL && quo_seeds_is_running (self->seeds))
    {
      quo_seeds_cancel (self->seeds);
      return;
    }
  if (scenario == NULL || run == NULL)
    return;

  g_autoptr (QuoScenario) ended = with_end (scenario, run);
  g_autoptr (QuoSeeds) seeds = NULL;

  offer_measures (self, run);
  self->first_seed = can_continue (self) ? self->first_seed + N_SEEDS : 1;
  self->model = quo_document_model_to_test (self->document);
  seeds = quo_seeds_new (ended, self->model, (const char *const *) self->ids, self->first_seed,
                         N_SEEDS);
  set_seeds (self, seeds);
}

static void
open_seed (QuoSeedsPanel *self, guint64 seed)
{
  QuoScenario *scenario = quo_document_scenario (self->document);

  if (scenario == NULL || quo_scenario_seed (scenario) == seed)
    return;

  g_autoptr (QuoScenario) next = quo_scenario_with_seed (scenario, seed);
  g_autofree char *number = g_strdup_printf ("%" G_GUINT64_FORMAT, seed);
  g_autofree char *name = g_strdup_printf (_ ("Seed %s"), number);

  /* Selecting the model makes the views explain its violation. */
  if (self->seeds != NULL && self->model != NULL)
    quo_document_set_model (self->document, (guint) quo_model_find (self->model) + 1);
  self->seeks_fault = TRUE;
  quo_document_edit (self->document, next, name, TRUE);
}

static void
on_activated (QuoSeedsPanel *self, guint64 seed)
{
  open_seed (self, seed);
}

static void
on_seed_typed (QuoSeedsPanel *self)
{
  const char *text = gtk_editable_get_text (self->seed);
  guint64 seed = 0;

  if (g_ascii_string_to_unsigned (text, 10, 0, G_MAXUINT64, &seed, NULL))
    {
      gtk_widget_remove_css_class (GTK_WIDGET (self->seed), "error");
      open_seed (self, seed);
      return;
    }
  gtk_widget_add_css_class (GTK_WIDGET (self->seed), "error");
  quo_say (GTK_WIDGET (self->seed), _ ("The seed must be a non-negative integer."));
}

static void
go_to_failure (QuoSeedsPanel *self, int step)
{
  int n = (int) quo_seeds_n (self->seeds);
  int at = quo_seeds_find (self->seeds,
                           quo_scenario_seed (quo_document_scenario (self->document)));

  if (at < 0)
    at = step > 0 ? -1 : n;
  for (int i = 1; i <= n; i++)
    {
      int nth = ((at + i * step) % n + n) % n;
      const QuoSeed *seed = quo_seeds_get (self->seeds, (guint) nth);

      if (seed->finding == NULL)
        continue;
      open_seed (self, seed->seed);
      return;
    }
}

static void
on_previous (QuoSeedsPanel *self)
{
  go_to_failure (self, -1);
}

static void
on_next (QuoSeedsPanel *self)
{
  go_to_failure (self, 1);
}

static void
on_highest (QuoSeedsPanel *self)
{
  int measure = chosen_measure (self);
  const QuoSeed *highest = NULL;

  for (guint i = 0; measure >= 0 && i < quo_seeds_n (self->seeds); i++)
    {
      const QuoSeed *seed = quo_seeds_get (self->seeds, i);

      if (!isnan (seed->values[measure])
          && (highest == NULL || seed->values[measure] > highest->values[measure]))
        highest = seed;
    }
  if (highest != NULL)
    open_seed (self, highest->seed);
}

static void
on_measure (QuoSeedsPanel *self)
{
  int measure = chosen_measure (self);
  QuoRun *run = self->document != NULL ? quo_document_run (self->document) : NULL;
  QuoSamples *samples = NULL;
  const char *unit = NULL;

  if (measure >= 0 && run != NULL)
    quo_run_measure (run, self->ids[measure], &samples, &unit);
  quo_seed_map_set_measure (self->map, measure, unit);
  update (self);
}

/* The marks must not stand beside a model that they are not about. */
static void
follow_model (QuoSeedsPanel *self)
{
  if (quo_document_verdicts (self->document) != NULL
      && g_strcmp0 (self->model, quo_document_model_to_test (self->document)) != 0)
    set_seeds (self, NULL);
  else
    update (self);
}

static gboolean
has_same_command (QuoScenario *one, QuoScenario *other)
{
  const char *const *a = quo_scenario_command (one);
  const char *const *b = quo_scenario_command (other);

  return a == NULL || b == NULL ? a == b : g_strv_equal (a, b);
}

/* Returns @scenario with the seed 0, and with the end @until unless that is 0; or NULL. */
static QuoScenario *
make_comparable (QuoScenario *scenario, QuoTime until)
{
  g_autoptr (QuoScenario) seeded = quo_scenario_with_seed (scenario, 0);
  g_autofree char *end = quo_time_format (until);

  return until == 0 ? g_steal_pointer (&seeded)
                    : quo_scenario_with_value (seeded, "/until", end, NULL);
}

/* The results are dropped when more than the seed has changed. */
static void
on_scenario (QuoSeedsPanel *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  g_autofree char *seed = NULL;

  if (scenario == NULL)
    {
      set_seeds (self, NULL);
      return;
    }
  seed = g_strdup_printf ("%" G_GUINT64_FORMAT, quo_scenario_seed (scenario));
  gtk_editable_set_text (self->seed, seed);
  quo_seed_map_set_shown (self->map, quo_scenario_seed (scenario));
  /* A recording holds one seed. Others need the program. */
  gtk_widget_set_sensitive (GTK_WIDGET (self->try_button),
                            !quo_scenario_has_programs (scenario)
                              || quo_scenario_command (scenario) != NULL);
  if (self->seeds == NULL)
    return;

  gboolean has_fixed_end
    = !quo_document_is_endless (scenario) && !quo_scenario_has_automatic_until (scenario);
  QuoScenario *tried = quo_seeds_scenario (self->seeds);
  QuoTime until = has_fixed_end ? 0 : quo_scenario_until (tried);
  g_autoptr (QuoScenario) before = make_comparable (tried, until);
  g_autoptr (QuoScenario) now = make_comparable (scenario, until);

  if (before == NULL || now == NULL || !quo_only_presentation_differs (now, before)
      || !has_same_command (scenario, tried))
    set_seeds (self, NULL);
}

static void
on_run (QuoSeedsPanel *self)
{
  QuoRun *run = quo_document_run (self->document);

  if (run == NULL || !self->seeks_fault || quo_document_is_running (self->document))
    return;
  self->seeks_fault = FALSE;

  QuoScenario *scenario = quo_document_scenario (self->document);
  int nth = self->seeds != NULL ? quo_seeds_find (self->seeds, quo_scenario_seed (scenario)) : -1;

  /* A violation of the displayed model is not a finding of the run itself. */
  if (nth >= 0 && quo_seeds_get (self->seeds, (guint) nth)->event < quo_run_n_events (run))
    quo_document_go_to_event (self->document, quo_seeds_get (self->seeds, (guint) nth)->event);
  else
    quo_document_go_to_answer (self->document);
}

static void
quo_seeds_panel_dispose (GObject *object)
{
  QuoSeedsPanel *self = QUO_SEEDS_PANEL (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  if (self->seeds != NULL)
    g_signal_handlers_disconnect_by_data (self->seeds, self);
  g_clear_object (&self->document);
  g_clear_object (&self->seeds);
  g_clear_pointer (&self->ids, g_strfreev);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_seeds_panel_parent_class)->dispose (object);
}

static void
quo_seeds_panel_class_init (QuoSeedsPanelClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_seeds_panel_dispose;
  g_type_ensure (QUO_TYPE_SEED_MAP);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/panels/seeds-panel.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, box);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, headline);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, heading);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, failures);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, chips);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, seed);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, try_button);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, results);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, measures);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, map);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, summary);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, reasons);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, previous_button);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, next_button);
  gtk_widget_class_bind_template_child (widget_class, QuoSeedsPanel, highest_button);
  gtk_widget_class_bind_template_callback (widget_class, on_seed_typed);
  gtk_widget_class_bind_template_callback (widget_class, on_try);
  gtk_widget_class_bind_template_callback (widget_class, on_measure);
  gtk_widget_class_bind_template_callback (widget_class, on_activated);
  gtk_widget_class_bind_template_callback (widget_class, on_previous);
  gtk_widget_class_bind_template_callback (widget_class, on_next);
  gtk_widget_class_bind_template_callback (widget_class, on_highest);
  gtk_widget_class_set_css_name (widget_class, "seeds");
}

static void
quo_seeds_panel_init (QuoSeedsPanel *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_wrap_tooltip (GTK_WIDGET (self->reasons));
  for (guint i = 0; i < CHIPS_MAX; i++)
    g_signal_connect (quo_box_add (self->chips, quo_button_new ("0", "seed-chip")), "clicked",
                      G_CALLBACK (on_chip), self);
  quo_set_choice (self->measures, _ ("Sort order of the seeds"));
  quo_name_controls (GTK_WIDGET (self));
  update (self);
}

/**
 * quo_seeds_panel_set_document:
 * @document: whose scenario is tried; to be called once
 */
void
quo_seeds_panel_set_document (QuoSeedsPanel *self, QuoDocument *document)
{
  g_return_if_fail (QUO_IS_SEEDS_PANEL (self));
  g_return_if_fail (self->document == NULL);

  self->document = g_object_ref (document);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario),
                            self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "notify::verdicts", G_CALLBACK (follow_model), self);
  g_signal_connect_swapped (document, "notify::model", G_CALLBACK (follow_model), self);
  on_scenario (self);
}

/**
 * quo_seeds_panel_set_theme:
 * @theme: what to paint with
 */
void
quo_seeds_panel_set_theme (QuoSeedsPanel *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_SEEDS_PANEL (self));

  quo_seed_map_set_theme (self->map, theme);
}
