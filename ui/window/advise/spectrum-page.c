/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/spectrum-page.h"

#include "advise/spectrum.h"
#include "diagram/views/cost/cost.h"
#include "document/job.h"
#include "document/pending.h"
#include "widget/common/drawing.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/text-size.h"
#include "widget/progress-strip.h"
#include "window/advise/pattern-card.h"
#include "window/advise/workload-panel.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>

/* The first seed is there at once; the figures become sure with more. */
#define SEEDS_MAX   40
#define SEEDS_BATCH 8
/* Measuring starts when the sliders have rested this long, ms. */
#define PATIENCE_MS 120
/* The window has the processors to itself while it paints the first figures, ms. */
#define PAINT_MS    40
#define SIDE_WIDTH  226

/* Lives as long as the thread or the page needs it. The page reads only what does not
 * change after the first seed. */
typedef struct
{
  QuoSpectrum *spectrum;
  gint width; /* of the drawing; atomic, for it may change while seeds are run */
} Shared;

typedef struct
{
  Shared *shared;
  QuoSpectrumLoad load;
  QuoScenario *scenario; /* the workload, or NULL: @load */
  GStrv settings;        /* what is changed in @scenario */
  guint n_seeds;         /* 0: it is only drawn again */
  QuoThemeKind theme;
  double scale;
  QuoMetrics *metrics; /* for the screen */
} Input;

/* The thread also draws and paints the figures, which keeps the window responsive. */
typedef struct
{
  QuoScene *scene;
  GdkTexture *texture; /* of @scene */
  QuoThemeKind theme;
  QuoScene *picture; /* for export; NULL for the first seed */
  QuoPatternFacts facts[QUO_N_PATTERNS];
  guint n_seeds;
  gboolean is_sure;
} Output;

struct _QuoSpectrumPage
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *source;   /* the usual workload, or the open scenario */
  QuoWorkloadPanel *load;
  GtkWidget *status;
  GtkWidget *heads;
  QuoPatternCard *cards[QUO_N_PATTERNS];
  GtkWidget *main;     /* scrolls the drawing */
  QuoDrawing *drawing;
  GtkWidget *problem;
  QuoProgressStrip *progress;

  QuoScenario *scenario; /* that is open, or NULL */
  QuoScene *picture;
  Shared *shared;        /* what is shown, or NULL */
  QuoJob *work;         /* NULL: nothing is being measured */
  guint n_seeds;         /* that are shown */
  gint64 begun_at;       /* µs */
  guint timer;
  double width;          /* that the drawing is made for, px */
  QuoThemeKind theme;
  gboolean is_filling;
  gboolean is_cancelled; /* the spectrum may hold part of a batch, so it is not drawn again */
};

enum
{
  OPEN_RUN,
  MEASURED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (QuoSpectrumPage, quo_spectrum_page, GTK_TYPE_WIDGET)

static void
clear_shared (gpointer data)
{
  g_clear_pointer (&((Shared *) data)->spectrum, quo_spectrum_free);
}

static void
shared_unref (gpointer data)
{
  g_atomic_rc_box_release_full (data, clear_shared);
}

static void
input_free (gpointer data)
{
  Input *self = data;

  g_strfreev (self->settings);
  shared_unref (self->shared);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  quo_metrics_unref (self->metrics);
  g_free (self);
}

static void
output_free (gpointer data)
{
  Output *self = data;

  g_clear_pointer (&self->scene, quo_scene_unref);
  g_clear_object (&self->texture);
  g_clear_pointer (&self->picture, quo_scene_unref);
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    quo_pattern_facts_clear (&self->facts[p]);
  g_free (self);
}

static QuoScene *
draw (QuoSpectrum *spectrum, QuoMetrics *metrics, double width, gboolean has_heads)
{
  QuoScene *scene = quo_scene_new (metrics);

  quo_cost_draw (spectrum, width, has_heads, scene);
  return scene;
}

/* On the thread. */
static gpointer
measure (QuoJob *work, gpointer data, GError **error)
{
  Input *input = data;
  g_autofree char *path = quo_data_path ("advise/patterns.json");
  QuoSpectrum *spectrum = input->shared->spectrum;
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  Output *output = NULL;

  if (spectrum == NULL)
    spectrum = input->scenario != NULL
                 ? quo_spectrum_new_for (path, input->scenario,
                                         (const char *const *) input->settings, error)
                 : quo_spectrum_new (path, &input->load, error);
  input->shared->spectrum = spectrum;
  if (spectrum == NULL
      || (input->n_seeds > 0
          && !quo_spectrum_measure (spectrum, input->n_seeds,
                                    quo_job_cancel_flag (work), NULL, NULL)))
    return NULL;
  output = g_new0 (Output, 1);
  output->scene = draw (spectrum, input->metrics, g_atomic_int_get (&input->shared->width), FALSE);
  output->texture = quo_drawing_paint (output->scene, input->theme, input->scale);
  output->theme = input->theme;
  if (quo_spectrum_n_seeds (spectrum) > 1)
    output->picture = draw (spectrum, metrics, QUO_COST_WIDTH, TRUE);
  output->n_seeds = quo_spectrum_n_seeds (spectrum);
  output->is_sure = quo_spectrum_is_sure (spectrum);
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    quo_pattern_facts_read (&output->facts[p], spectrum, (QuoPattern) p);
  return output;
}

static void on_measured (gpointer result, const GError *error, gpointer user_data);

static void
go_on (QuoSpectrumPage *self, guint n_seeds)
{
  Input *input = g_new0 (Input, 1);

  input->shared = g_atomic_rc_box_acquire (self->shared);
  quo_workload_panel_get (self->load, &input->load);
  if (gtk_drop_down_get_selected (GTK_DROP_DOWN (self->source)) == 1
      && self->scenario != NULL)
    input->scenario = quo_scenario_ref (self->scenario);
  input->settings = quo_workload_panel_settings (self->load);
  input->n_seeds = n_seeds;
  input->metrics = quo_screen_metrics_new ();
  input->theme = self->theme;
  input->scale = quo_drawing_get_scale (self->drawing);
  self->work
    = quo_job_start (measure, input, input_free, output_free, on_measured, self);
}

/* The picture for export is drawn after the first figures are shown. That must happen
 * before the next thread uses the spectrum. */
static void
ensure_picture (QuoSpectrumPage *self)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  if (self->picture == NULL && self->n_seeds > 0)
    self->picture = draw (self->shared->spectrum, metrics, QUO_COST_WIDTH, TRUE);
}

static gboolean
measure_more (gpointer data)
{
  QuoSpectrumPage *self = data;

  self->timer = 0;
  ensure_picture (self);
  go_on (self, self->n_seeds < SEEDS_BATCH ? SEEDS_BATCH - self->n_seeds : 2 * SEEDS_BATCH);
  return G_SOURCE_REMOVE;
}

static void
say (QuoSpectrumPage *self, gboolean is_done)
{
  double seconds = (double) (g_get_monotonic_time () - self->begun_at) / G_USEC_PER_SEC;
  g_autofree char *text
    = is_done ? g_strdup_printf (ngettext ("✓ %u seed, measured in %.1f s",
                                           "✓ %u seeds, measured in %.1f s",
                                           self->n_seeds),
                                 self->n_seeds,
                                 seconds)
              : g_strdup_printf (ngettext ("Measuring… %u seed",
                                           "Measuring… %u seeds",
                                           self->n_seeds),
                                 self->n_seeds);

  gtk_label_set_text (GTK_LABEL (self->status), text);
}

static void
on_measured (gpointer result, const GError *error, gpointer user_data)
{
  QuoSpectrumPage *self = user_data;
  Output *output = result;
  gboolean has_more = output != NULL && output->n_seeds > self->n_seeds;
  gboolean is_done = FALSE;

  g_clear_pointer (&self->work, quo_job_stop);
  gtk_widget_set_visible (self->problem, error != NULL);
  if (output == NULL)
    {
      if (error != NULL)
        gtk_label_set_text (GTK_LABEL (self->problem), error->message);
      gtk_label_set_text (GTK_LABEL (self->status), "");
      quo_progress_strip_end_pulse (self->progress);
      return;
    }
  if (output->theme == self->theme)
    quo_drawing_set_painted (self->drawing, output->scene, output->texture);
  else
    quo_drawing_set_scene (self->drawing, output->scene);
  gtk_widget_set_opacity (GTK_WIDGET (self->drawing), 1);
  gtk_widget_set_visible (self->heads, TRUE);
  g_clear_pointer (&self->picture, quo_scene_unref);
  self->picture = g_steal_pointer (&output->picture);
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    quo_pattern_card_show (self->cards[p], &output->facts[p],
                           quo_spectrum_scenario (self->shared->spectrum, (QuoPattern) p),
                           quo_spectrum_problem (self->shared->spectrum, (QuoPattern) p));
  self->n_seeds = output->n_seeds;
  is_done = output->is_sure || output->n_seeds >= SEEDS_MAX;
  if (is_done && quo_scene_get_width (output->scene) != self->shared->width)
    go_on (self, 0);
  output_free (output);
  if (is_done)
    quo_progress_strip_end_pulse (self->progress);
  else
    self->timer = quo_pending_add_timeout (self->n_seeds == 1 ? PAINT_MS : 0, measure_more, self);
  if (has_more)
    say (self, is_done);
  g_signal_emit (self, signals[MEASURED], 0);
}

static int
drawing_width (QuoSpectrumPage *self)
{
  return (int) MAX (gtk_widget_get_width (self->main) / quo_text_scale (), QUO_COST_WIDTH_MIN);
}

static void
tell_width (QuoSpectrumPage *self)
{
  if (self->shared != NULL && !self->is_filling)
    g_atomic_int_set (&self->shared->width, drawing_width (self));
}

static gboolean
on_timer (gpointer data)
{
  QuoSpectrumPage *self = data;

  self->timer = 0;
  g_clear_pointer (&self->work, quo_job_stop);
  g_clear_pointer (&self->shared, shared_unref);
  self->shared = g_atomic_rc_box_new0 (Shared);
  tell_width (self);
  self->is_cancelled = FALSE;
  gtk_widget_set_visible (self->problem, FALSE);
  self->begun_at = g_get_monotonic_time ();
  quo_progress_strip_keep_pulsing (self->progress, _ ("Simulating…"), "spectrum.cancel");
  say (self, FALSE);
  go_on (self, 1);
  return G_SOURCE_REMOVE;
}

/* The old figures stay, pale, until the new ones are there. */
static void
begin (QuoSpectrumPage *self, guint patience)
{
  if (self->is_filling)
    return;
  /* Otherwise its result would be taken for the new figures. */
  g_clear_pointer (&self->work, quo_job_stop);
  self->n_seeds = 0;
  gtk_widget_set_opacity (GTK_WIDGET (self->drawing), 0.4);
  g_clear_handle_id (&self->timer, g_source_remove);
  self->timer = quo_pending_add_timeout (patience, on_timer, self);
}

/* The figures of this workload stay, but not those of the previous one. */
static void
on_cancel (GtkWidget *widget, const char *action, GVariant *parameter)
{
  QuoSpectrumPage *self = QUO_SPECTRUM_PAGE (widget);
  g_autofree char *text = g_strdup_printf (
    ngettext ("Cancelled after %u seed", "Cancelled after %u seeds", self->n_seeds), self->n_seeds);

  if (!quo_spectrum_page_is_measuring (self))
    return;
  g_clear_pointer (&self->work, quo_job_stop);
  g_clear_handle_id (&self->timer, g_source_remove);
  self->is_cancelled = TRUE;
  quo_progress_strip_end_pulse (self->progress);
  gtk_label_set_text (GTK_LABEL (self->status), text);
  if (self->n_seeds > 0)
    return;
  g_clear_pointer (&self->picture, quo_scene_unref);
  quo_drawing_set_scene (self->drawing, NULL);
  gtk_widget_set_visible (self->heads, FALSE);
  gtk_label_set_text (GTK_LABEL (self->problem),
                      _ ("The measurement was cancelled. Change the workload to start it again."));
  gtk_widget_set_visible (self->problem, TRUE);
}

static void
on_load (QuoSpectrumPage *self)
{
  begin (self, PATIENCE_MS);
}

static void
on_source (QuoSpectrumPage *self)
{
  if (self->is_filling)
    return;
  quo_workload_panel_reset (self->load,
                            gtk_drop_down_get_selected (GTK_DROP_DOWN (self->source))
                              == 1);
  begin (self, 0);
}

static void
open_run (QuoSpectrumPage *self, QuoPattern pattern, guint event)
{
  QuoScenario *scenario
    = self->shared != NULL && self->n_seeds > 0
        ? quo_spectrum_scenario (self->shared->spectrum, pattern)
        : NULL;
  g_autoptr (QuoScenario) first = NULL;
  g_autoptr (QuoScenario) titled = NULL;

  if (scenario == NULL)
    return;
  first = quo_scenario_with_seed (scenario, 1);
  titled = quo_scenario_with_value (first, "/title", _ (quo_pattern_spec (pattern)->title),
                                    NULL);
  g_signal_emit (self, signals[OPEN_RUN], 0, titled != NULL ? titled : first, event);
}

/* A mark stands for an operation in the run of the first seed. */
static void
on_mark (QuoSpectrumPage *self, guint64 id)
{
  guint pattern = (guint) (id >> 32);
  guint n = 0, nth = (guint32) id;
  const QuoSpectrumMark *marks = NULL;

  if (pattern == 0 || pattern > QUO_N_PATTERNS || self->n_seeds == 0)
    return;
  marks = quo_spectrum_marks (self->shared->spectrum, (QuoPattern) (pattern - 1), &n);
  if (nth < n)
    open_run (self, (QuoPattern) (pattern - 1), marks[nth].event);
}

static void
on_card (QuoPatternCard *card, QuoSpectrumPage *self)
{
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    if (self->cards[p] == card)
      open_run (self, (QuoPattern) p, 0);
}

/* The names stand above their columns. */
static void
place_heads (QuoSpectrumPage *self)
{
  gtk_widget_set_size_request (self->heads, (int) (self->width * quo_text_scale ()), -1);
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    {
      double column = 0, scale = quo_text_scale ();
      double x = quo_cost_column (self->width, p, &column);

      gtk_widget_set_size_request (GTK_WIDGET (self->cards[p]), (int) (column * scale), -1);
      gtk_fixed_move (GTK_FIXED (self->heads), GTK_WIDGET (self->cards[p]), x * scale, 0);
    }
}

static void
follow_width (GtkWidget *widget)
{
  QuoSpectrumPage *self = QUO_SPECTRUM_PAGE (widget);
  double width = drawing_width (self);

  if (gtk_widget_get_width (self->main) <= 0 || width == self->width || self->is_cancelled)
    return;
  self->width = width;
  place_heads (self);
  tell_width (self);
  if (self->n_seeds > 0 && !quo_spectrum_page_is_measuring (self))
    go_on (self, 0);
}

static void
quo_spectrum_page_dispose (GObject *object)
{
  QuoSpectrumPage *self = QUO_SPECTRUM_PAGE (object);

  g_clear_pointer (&self->work, quo_job_stop);
  g_clear_handle_id (&self->timer, g_source_remove);
  self->is_filling = TRUE;
  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_pointer (&self->shared, shared_unref);
  g_clear_pointer (&self->picture, quo_scene_unref);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  G_OBJECT_CLASS (quo_spectrum_page_parent_class)->dispose (object);
}

static void
quo_spectrum_page_class_init (QuoSpectrumPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_spectrum_page_dispose;
  signals[OPEN_RUN]
    = g_signal_new ("open-run", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                    NULL, NULL, G_TYPE_NONE, 2, G_TYPE_POINTER, G_TYPE_UINT);
  signals[MEASURED]
    = g_signal_new ("measured", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                    NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_install_action (widget_class, "spectrum.cancel", NULL, on_cancel);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "spectrumpage");
}

static GtkWidget *
make_side (QuoSpectrumPage *self)
{
  static const char *const sources[] = { N_ ("Default workload"), NULL };
  GtkWidget *side = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  GtkWidget *scroller = gtk_scrolled_window_new ();
  const char *translated[] = { _ (sources[0]), NULL };

  gtk_widget_add_css_class (side, "strategy-side");
  gtk_widget_set_size_request (side, SIDE_WIDTH, -1);
  self->source = quo_box_add (side, gtk_drop_down_new_from_strings (translated));
  quo_name_controls (self->source);
  quo_set_choice (GTK_DROP_DOWN (self->source), _ ("Workload"));
  self->load = QUO_WORKLOAD_PANEL (quo_box_add (side, quo_workload_panel_new ()));
  g_signal_connect_swapped (quo_box_add (side, gtk_button_new_with_mnemonic (_ ("_Reset"))),
                            "clicked", G_CALLBACK (on_source), self);
  self->status = quo_box_add (side, quo_paragraph_new (NULL, "muted"));
  g_signal_connect_swapped (self->source, "notify::selected", G_CALLBACK (on_source),
                            self);
  g_signal_connect_swapped (self->load, "changed", G_CALLBACK (on_load), self);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scroller), GTK_POLICY_NEVER,
                                  GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scroller), side);
  /* Its sliders would take half of the window. */
  gtk_widget_set_hexpand (scroller, FALSE);
  return scroller;
}

/* The headings stay in sight, and only scroll sideways with their columns. */
static GtkWidget *
make_heads (QuoSpectrumPage *self)
{
  GtkScrolledWindow *scroller = GTK_SCROLLED_WINDOW (gtk_scrolled_window_new ());

  self->heads = gtk_fixed_new ();
  gtk_widget_add_css_class (self->heads, "pattern-heads");
  gtk_scrolled_window_set_policy (scroller, GTK_POLICY_EXTERNAL, GTK_POLICY_NEVER);
  gtk_scrolled_window_set_child (scroller, self->heads);
  g_object_bind_property (gtk_scrolled_window_get_hadjustment (GTK_SCROLLED_WINDOW (self->main)),
                          "value", gtk_scrolled_window_get_hadjustment (scroller), "value",
                          G_BINDING_BIDIRECTIONAL);
  return GTK_WIDGET (scroller);
}

static void
quo_spectrum_page_init (QuoSpectrumPage *self)
{
  GtkWidget *content = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->is_filling = TRUE;
  self->box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  quo_box_add (self->box, make_side (self));
  quo_box_add (self->box, content);
  self->problem = quo_box_add (content, quo_paragraph_new (NULL, "warning-text"));
  gtk_widget_set_visible (self->problem, FALSE);
  self->main = gtk_scrolled_window_new ();
  quo_box_add (content, make_heads (self));
  quo_box_add (content, self->main);
  self->progress = QUO_PROGRESS_STRIP (quo_box_add (content, quo_progress_strip_new (NULL)));
  gtk_widget_set_hexpand (self->main, TRUE);
  gtk_widget_set_vexpand (self->main, TRUE);
  self->drawing = QUO_DRAWING (quo_drawing_new (_ ("What consistency costs")));
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (self->main), GTK_WIDGET (self->drawing));
  gtk_widget_set_valign (GTK_WIDGET (self->drawing), GTK_ALIGN_START);
  gtk_widget_set_halign (GTK_WIDGET (self->drawing), GTK_ALIGN_START);
  g_signal_connect_swapped (self->drawing, "clicked", G_CALLBACK (on_mark), self);
  quo_after_each_frame (GTK_WIDGET (self), follow_width);
  g_signal_connect_object (gtk_scrolled_window_get_hadjustment (GTK_SCROLLED_WINDOW (self->main)),
                           "changed", G_CALLBACK (tell_width), self, G_CONNECT_SWAPPED);
  self->is_filling = FALSE;
  /* The first seed runs while the page is made and laid out. */
  on_timer (self);
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    {
      self->cards[p] = QUO_PATTERN_CARD (quo_pattern_card_new ((QuoPattern) p));
      gtk_fixed_put (GTK_FIXED (self->heads), GTK_WIDGET (self->cards[p]), 0, 0);
      g_signal_connect (self->cards[p], "open-run", G_CALLBACK (on_card), self);
    }
}

/**
 * quo_spectrum_page_new:
 *
 * Returns: (transfer floating): a page that has begun to measure
 */
GtkWidget *
quo_spectrum_page_new (void)
{
  return g_object_new (QUO_TYPE_SPECTRUM_PAGE, NULL);
}

void
quo_spectrum_page_set_theme (QuoSpectrumPage *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_SPECTRUM_PAGE (self));
  self->theme = theme;
  quo_drawing_set_theme (self->drawing, theme);
}

/**
 * quo_spectrum_page_set_scenario:
 * @scenario: (nullable): what is open in the window, and can be the workload
 */
void
quo_spectrum_page_set_scenario (QuoSpectrumPage *self, QuoScenario *scenario)
{
  g_return_if_fail (QUO_IS_SPECTRUM_PAGE (self));

  g_autoptr (GtkStringList) sources = gtk_string_list_new (NULL);
  gboolean was_used = gtk_drop_down_get_selected (GTK_DROP_DOWN (self->source)) == 1;

  if (scenario == self->scenario)
    return;
  if (scenario != NULL)
    quo_scenario_ref (scenario);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  self->scenario = scenario;
  gtk_string_list_append (sources, _ ("Default workload"));
  if (scenario != NULL)
    gtk_string_list_append (sources, _ ("Current scenario"));
  self->is_filling = TRUE;
  gtk_drop_down_set_model (GTK_DROP_DOWN (self->source), G_LIST_MODEL (sources));
  gtk_drop_down_set_selected (GTK_DROP_DOWN (self->source),
                              was_used && scenario != NULL ? 1 : 0);
  self->is_filling = FALSE;
  if (was_used)
    on_source (self);
}

/**
 * quo_spectrum_page_use_scenario:
 * @is_used: whether the open scenario is the workload; else the sliders make one
 */
void
quo_spectrum_page_use_scenario (QuoSpectrumPage *self, gboolean is_used)
{
  g_return_if_fail (QUO_IS_SPECTRUM_PAGE (self));
  gtk_drop_down_set_selected (GTK_DROP_DOWN (self->source), is_used ? 1 : 0);
}

/**
 * quo_spectrum_page_scale:
 * @name: as quo_workload_panel_scale() takes it
 *
 * Returns: (transfer none) (nullable): the slider
 */
GtkWidget *
quo_spectrum_page_scale (QuoSpectrumPage *self, const char *name)
{
  g_return_val_if_fail (QUO_IS_SPECTRUM_PAGE (self), NULL);
  return quo_workload_panel_scale (self->load, name);
}

/**
 * quo_spectrum_page_n_seeds:
 *
 * Returns: how many runs of each pattern the figures shown come from
 */
guint
quo_spectrum_page_n_seeds (QuoSpectrumPage *self)
{
  g_return_val_if_fail (QUO_IS_SPECTRUM_PAGE (self), 0);
  return self->n_seeds;
}

/**
 * quo_spectrum_page_is_measuring:
 *
 * Returns: whether the figures will change by themselves
 */
gboolean
quo_spectrum_page_is_measuring (QuoSpectrumPage *self)
{
  g_return_val_if_fail (QUO_IS_SPECTRUM_PAGE (self), FALSE);
  return self->work != NULL || self->timer != 0;
}

/**
 * quo_spectrum_page_draw:
 *
 * Returns: (transfer full) (nullable): all of it, for a design document; %NULL before
 *   there are figures
 */
QuoScene *
quo_spectrum_page_draw (QuoSpectrumPage *self)
{
  g_return_val_if_fail (QUO_IS_SPECTRUM_PAGE (self), NULL);
  ensure_picture (self);
  return self->picture != NULL ? quo_scene_ref (self->picture) : NULL;
}
