/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/pattern-card.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

#define WORDS_WIDTH    400
/* The figures scroll beyond this height, px. */
#define FIGURES_HEIGHT 330

struct _QuoPatternCard
{
  GtkWidget parent_instance;

  QuoPattern pattern;
  GtkWidget *button;
  GtkWidget *protocol;
  GtkWidget *words;     /* in the popover */
  GtkWidget *textbook;
  GtkWidget *figures[QUO_N_COSTS];
  GtkWidget *models[QUO_SPECTRUM_N_MODELS];
  GtkWidget *run;
};

static guint open_run_signal;

G_DEFINE_FINAL_TYPE (QuoPatternCard, quo_pattern_card, GTK_TYPE_WIDGET)

/**
 * quo_pattern_facts_read:
 * @self: (out): is filled
 * @spectrum: with figures
 * @pattern: a pattern
 */
void
quo_pattern_facts_read (QuoPatternFacts *self, QuoSpectrum *spectrum, QuoPattern pattern)
{
  for (guint c = 0; c < QUO_N_COSTS; c++)
    self->figures[c] = quo_spectrum_figure (spectrum, pattern, (QuoCost) c);
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    self->violations[m] = quo_spectrum_violations (spectrum, pattern, m);
  for (guint t = 0; t < QUO_N_TEXTBOOK; t++)
    {
      self->why[t] = NULL;
      self->matches[t] = quo_spectrum_problem (spectrum, pattern) != NULL
                           ? QUO_MATCH_UNKNOWN
                           : quo_spectrum_textbook (spectrum, pattern, (QuoTextbook) t,
                                                    &self->why[t]);
    }
}

void
quo_pattern_facts_clear (QuoPatternFacts *self)
{
  for (guint c = 0; c < QUO_N_COSTS; c++)
    g_clear_pointer (&self->figures[c], g_free);
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    g_clear_pointer (&self->violations[m], g_free);
}

static void
on_run (QuoPatternCard *self)
{
  gtk_menu_button_popdown (GTK_MENU_BUTTON (self->button));
  g_signal_emit (self, open_run_signal, 0);
}

static void
quo_pattern_card_dispose (GObject *object)
{
  g_clear_pointer (&QUO_PATTERN_CARD (object)->button, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_pattern_card_parent_class)->dispose (object);
}

static void
quo_pattern_card_class_init (QuoPatternCardClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_pattern_card_dispose;
  open_run_signal
    = g_signal_new ("open-run", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                    NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "patterncard");
}

static void
quo_pattern_card_init (QuoPatternCard *self)
{
}

/* Returns: where the value is written */
static GtkWidget *
add_figure (GtkWidget *grid, int row, const char *title)
{
  GtkWidget *value = quo_label_new ("–", NULL);

  gtk_grid_attach (GTK_GRID (grid), quo_label_new (title, "muted"), 0, row, 1, 1);
  gtk_grid_attach (GTK_GRID (grid), value, 1, row, 1, 1);
  return value;
}

/* Lists the figures with their confidence intervals, and the violations of each model. */
static GtkWidget *
make_figures (QuoPatternCard *self)
{
  GtkWidget *grid = gtk_grid_new ();
  GtkWidget *scroller = gtk_scrolled_window_new ();

  gtk_grid_set_column_spacing (GTK_GRID (grid), 16);
  for (guint c = 0; c < QUO_N_COSTS; c++)
    self->figures[c]
      = add_figure (grid, (int) c, _ (quo_cost_spec ((QuoCost) c)->title));
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    self->models[m] = add_figure (grid, (int) (QUO_N_COSTS + m),
                                  _ (quo_model_spec (quo_spectrum_models[m])->title));
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scroller), GTK_POLICY_NEVER,
                                  GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_propagate_natural_height (GTK_SCROLLED_WINDOW (scroller), TRUE);
  gtk_scrolled_window_set_max_content_height (GTK_SCROLLED_WINDOW (scroller),
                                              FIGURES_HEIGHT);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scroller), grid);
  return scroller;
}

static GtkWidget *
make_words (QuoPatternCard *self)
{
  const QuoPatternSpec *spec = quo_pattern_spec (self->pattern);
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  gtk_widget_set_size_request (words, WORDS_WIDTH, -1);
  quo_box_add (words, quo_paragraph_new (_ (spec->title), "inspector-title"));
  quo_box_add (words, quo_paragraph_new (_ (spec->definition), NULL));
  for (guint i = 0; i < QUO_SPECTRUM_POINTS_MAX && spec->characteristics[i] != NULL; i++)
    {
      GtkWidget *row = quo_box_add (words, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));

      gtk_widget_set_valign (quo_box_add (row, gtk_label_new ("•")), GTK_ALIGN_START);
      quo_box_add (row, quo_paragraph_new (_ (spec->characteristics[i]), NULL));
    }
  quo_box_add (words, quo_paragraph_new (_ ("Rules of thumb compared with measurements"),
                                         "strong"));
  self->textbook = quo_box_add (words, gtk_box_new (GTK_ORIENTATION_VERTICAL, 4));
  quo_box_add (words, quo_paragraph_new (_ (spec->uses), "muted"));
  quo_box_add (words, make_figures (self));
  self->run = quo_box_add (words, quo_button_new (_ ("Open _the Run"), NULL));
  gtk_widget_set_halign (self->run, GTK_ALIGN_START);
  g_signal_connect_swapped (self->run, "clicked", G_CALLBACK (on_run), self);
  return words;
}

/**
 * quo_pattern_card_new:
 * @pattern: a pattern
 *
 * Returns: (transfer floating): its name
 */
GtkWidget *
quo_pattern_card_new (QuoPattern pattern)
{
  QuoPatternCard *self = g_object_new (QUO_TYPE_PATTERN_CARD, NULL);
  const char *title = _ (quo_pattern_spec (pattern)->title);
  GtkWidget *names = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *popover = gtk_popover_new ();

  self->pattern = pattern;
  quo_box_add (names, quo_label_new (title, "pattern-title"));
  self->protocol = quo_box_add (names, quo_label_new (NULL, "muted"));
  gtk_label_set_ellipsize (GTK_LABEL (self->protocol), PANGO_ELLIPSIZE_END);
  gtk_label_set_max_width_chars (GTK_LABEL (self->protocol), 1);
  gtk_widget_set_hexpand (self->protocol, TRUE);
  gtk_widget_set_halign (names, GTK_ALIGN_FILL);
  gtk_widget_set_hexpand (names, TRUE);
  self->button = gtk_menu_button_new ();
  gtk_widget_set_hexpand (self->button, TRUE);
  gtk_menu_button_set_child (GTK_MENU_BUTTON (self->button), names);
  /* GTK would centre the names. */
  for (GtkWidget *part = names; part != self->button; part = gtk_widget_get_parent (part))
    gtk_widget_set_halign (part, GTK_ALIGN_FILL);
  self->words = make_words (self);
  gtk_popover_set_child (GTK_POPOVER (popover), self->words);
  gtk_menu_button_set_popover (GTK_MENU_BUTTON (self->button), popover);
  gtk_widget_set_parent (self->button, GTK_WIDGET (self));
  quo_set_name (self->button, title);
  quo_set_name (gtk_widget_get_first_child (self->button), title);
  return GTK_WIDGET (self);
}

/**
 * quo_pattern_card_show:
 * @facts: what was measured
 * @scenario: (nullable): what was run
 * @problem: (nullable): why it could not be run
 */
void
quo_pattern_card_show (QuoPatternCard *self,
                       const QuoPatternFacts *facts,
                       QuoScenario *scenario,
                       const char *problem)
{
  static const char *const columns[]
    = { N_ ("latency"), N_ ("availability"), N_ ("partition tolerance") };
  static const char *const signs[] = { "✓", "≠", "?" };
  const QuoPatternSpec *spec = quo_pattern_spec (self->pattern);

  g_return_if_fail (QUO_IS_PATTERN_CARD (self) && facts != NULL);

  gtk_label_set_text (GTK_LABEL (self->protocol),
                      problem != NULL
                        ? problem
                        : _ (quo_scenario_protocol (scenario)->declaration.title));
  gtk_widget_set_tooltip_text (self->protocol, problem);
  gtk_widget_set_sensitive (self->run, problem == NULL);
  for (guint c = 0; c < QUO_N_COSTS; c++)
    gtk_label_set_text (GTK_LABEL (self->figures[c]), facts->figures[c]);
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    gtk_label_set_text (GTK_LABEL (self->models[m]), facts->violations[m]);
  quo_box_clear (self->textbook);
  for (guint t = 0; t < QUO_N_TEXTBOOK; t++)
    {
      g_autofree char *text = g_strdup_printf (
        "%s %s: %s%s%s", signs[facts->matches[t]], _ (columns[t]), _ (spec->textbook[t]),
        facts->why[t] != NULL ? " – " : "",
        facts->why[t] != NULL ? _ (facts->why[t]) : "");

      quo_box_add (self->textbook, quo_paragraph_new (text, NULL));
    }
}
