/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/verdict-bar.h"

#include "base/each.h"
#include "check/explanation.h"
#include "diagram/lanes/marks.h"
#include "document/investigation.h"
#include "document/language.h"
#include "document/preview.h"
#include "document/remedy-preview.h"
#include "history/origin.h"
#include "history/threads.h"
#include "run/explanations.h"
#include "run/traits.h"
#include "scenario/program.h"
#include "widget/label-direction.h"
#include "widget/names.h"
#include "widget/parts.h"
#include "widget/text-size.h"
#include "widget/wrap-layout.h"
#include "window/panels/basis-panel.h"
#include "window/results/fact-label.h"
#include "window/results/verdict-speech.h"

/* Px at the default text size. Only a wide bar has a remedy's effect beside its button.
 * A narrow one stacks its buttons. */
#define WIDE         1200
#define NARROW       800
#define EFFECT_WIDTH 320
/* What a line may lose to wrapping. */
#define WORD_WIDTH 40

#define FACT_GAP        20
#define FACT_GAP_NARROW 8

#define TRY_CHARS        21
#define TRY_CHARS_NARROW 16

/* The font size of .verdict-title in a bar that is not compact. */
#define TITLE_SCALE 1.12

/* The sidebar does not repeat the sentences, so the bar has more room while the answer is open. */
#define LINES            3
#define LINES_EXPLAINING 10

struct _QuoVerdictBar
{
  GtkWidget parent_instance;

  GtkWidget *row;
  GtkLabel *sign;
  GtkWidget *column;
  GtkLabel *title;
  GtkLabel *cause;
  GtkLabel *sentence;
  GtkBox *facts;
  GtkWidget *fact_labels[QUO_N_ASPECTS];
  GtkLabel *note;
  GtkLabel *effect;
  GtkWidget *buttons;
  GtkWidget *try_button;
  GtkLabel *try_label;
  GtkWidget *button;

  QuoDocument *document;
  QuoRemedyPreview *remedies;
  QuoVerdictSpeech speech;
  gboolean is_explaining;
  int arranged_width;
  guint arranged_serial; /* of the Pango context */
};

G_DEFINE_FINAL_TYPE (QuoVerdictBar, quo_verdict_bar, GTK_TYPE_WIDGET)

static gboolean
is_in_headline (const QuoAnswer *answer, const char *text)
{
  g_autofree char *headline = g_utf8_casefold (answer->headline, -1);
  g_autofree char *part = g_utf8_casefold (text, -1);

  return strstr (headline, part) != NULL;
}

/* Returns the details of a check that the headline lacks. Beside a simulation, they are shown only
 * for a model that the user has chosen. */
static char *
describe_check (QuoVerdictBar *self, const QuoAnswer *answer)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  const QuoFinding *first = answer->main;
  const QuoVerdict *verdict = quo_document_answer_verdict (self->document);
  gboolean is_chosen = quo_document_has_chosen_violation (self->document);
  gboolean is_simulated = scenario != NULL && !quo_scenario_has_programs (scenario);
  gboolean is_whole
    = verdict != NULL
      && (is_chosen
          || (first->kind == &quo_kind_model && first->key == NULL && first->nodes->len == 0));
  const QuoExplanation *explanation
    = is_whole ? quo_verdicts_explanation (quo_document_verdicts (self->document), verdict->model)
               : NULL;
  const char *details
    = explanation != NULL && quo_finding_is_bad (first) ? explanation->summary : first->sentence;

  if (!quo_finding_is_check (first) || (is_simulated && first != answer->asked))
    return g_strdup ("");
  if (is_whole && first->standing == QUO_STANDING_HOLDS)
    {
      g_autofree char *coverage = quo_verdict_coverage_text (verdict);
      g_autofree char *bound = quo_verdict_bound_text (verdict);

      return g_strjoin ("; ", coverage, bound, NULL);
    }
  return g_strdup (is_in_headline (answer, details) ? "" : details);
}

/* Returns the title of a finding that the headline must not hide, or NULL. */
static const char *
find_second_title (const QuoAnswer *answer)
{
  if (answer->asked != NULL && answer->asked != answer->main)
    return answer->asked->title;
  quo_each (const QuoFinding, finding, answer->findings)
    if (quo_finding_is_bad (finding) && !quo_finding_is_bad (answer->main))
      return finding->title;
  return NULL;
}

static char *
make_note (QuoVerdictBar *self, const QuoAnswer *answer, gboolean has_doubts)
{
  QuoRun *run = quo_document_run (self->document);
  const char *note = NULL;
  gboolean has_extent_in_title
    = answer->result == QUO_ANSWER_PASSED && !quo_answer_may_still_fail (answer, run);

  if (quo_document_preview_causes_finding (self->document))
    note = _ ("Caused by this edit");
  else if (has_doubts)
    note = _ ("Depends on an assumption");
  else
    note = find_second_title (answer);
  if (quo_run_status (run) != QUO_SIM_MORE || has_extent_in_title)
    return g_strdup (note != NULL ? note : "");

  g_autofree char *end
    = quo_mark_time (run, quo_document_answer_end (self->document) / QUO_SECOND * QUO_SECOND, 0);
  /* TRANSLATORS: how much of a run without an end the verdict covers */
  g_autofree char *extent = g_strdup_printf (_ ("Up to %s"), end);

  return g_strjoin (" · ", extent, note, NULL);
}

static void
show_result (QuoVerdictBar *self, const QuoAnswer *answer, gboolean has_doubts)
{
  QuoRun *run = quo_document_run (self->document);
  gboolean is_known = answer != NULL && !quo_answer_may_still_fail (answer, run);
  QuoGrade grade = is_known ? answer->grade : QUO_GRADE_UNKNOWN;

  if (has_doubts && grade == QUO_GRADE_GOOD)
    grade = QUO_GRADE_UNKNOWN;
  quo_set_css_class (GTK_WIDGET (self), "holds", grade == QUO_GRADE_GOOD);
  quo_set_css_class (GTK_WIDGET (self), "violated", grade == QUO_GRADE_WRONG);
  quo_set_css_class (GTK_WIDGET (self), "undecided",
                     is_known && grade != QUO_GRADE_GOOD && grade != QUO_GRADE_WRONG);
  gtk_label_set_text (self->sign, is_known ? quo_grade_sign (grade) : "–");
  quo_label_set_sentence (self->title, answer != NULL ? quo_answer_known_headline (answer, run)
                                                      : _ ("Checking…"));
}

static void
show_cause (QuoVerdictBar *self, const QuoAnswer *answer)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  gboolean has_cause = answer != NULL && answer->cause != NULL && !self->is_explaining;
  const char *cause = NULL;

  /* If the headline names the faults, only their effect is left to say. */
  if (has_cause)
    cause = answer->trigger != NULL ? answer->cause->mechanism : answer->cause->brief;

  g_autofree char *text = cause != NULL ? g_strdup_printf (_ ("Cause: %s"), cause) : g_strdup ("");

  quo_label_set_sentence (self->cause, text);
}

/* The button is for the remedy that is chosen in the sidebar. */
static void
show_remedy (QuoVerdictBar *self)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  const QuoRemedy *remedy = quo_remedy_preview_remedy (self->remedies);

  if (remedy == NULL && gtk_widget_is_focus (self->try_button))
    gtk_widget_grab_focus (self->button);
  gtk_widget_set_visible (self->try_button, remedy != NULL);
  if (remedy == NULL)
    return;

  g_autofree char *label = g_strdup_printf (_ ("Try %s"), remedy->label);
  g_autofree char *whole = g_strdup_printf (_ ("%s: %s"), label, remedy->text);
  /* TRANSLATORS: the effect and the price of a remedy that has not been applied */
  g_autofree char *effect = g_strdup_printf (_ ("If applied: %s"), remedy->brief);

  gtk_label_set_text (self->try_label, label);
  quo_label_set_sentence (self->effect, effect);
  gtk_widget_set_tooltip_text (self->try_button, whole);
  quo_set_name (self->try_button, label);
  quo_describe (self->try_button, remedy->text);
}

static void
show_tooltip (QuoVerdictBar *self, const char *doubts)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  const char *remarks[] = { gtk_label_get_text (self->cause), gtk_label_get_text (self->sentence),
                            gtk_label_get_text (self->note), doubts };
  g_autoptr (GString) whole = g_string_new (gtk_label_get_text (self->title));

  for (QuoAnswerAspect aspect = 0; aspect < QUO_N_ASPECTS; aspect++)
    {
      QuoShownFact fact = quo_shown_fact (self->document, aspect);

      if (fact.text != NULL)
        g_string_append_printf (g_string_append (whole, "\n"), _ ("%s: %s"), fact.title, fact.text);
    }
  for (guint i = 0; i < G_N_ELEMENTS (remarks); i++)
    if (*remarks[i] != '\0')
      g_string_append_printf (whole, "\n%s", remarks[i]);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self), whole->str);
}

/* A screen reader would read every stage of the answer from a button that has the focus. */
static void
describe_button (QuoVerdictBar *self)
{
  if (!gtk_widget_is_focus (self->button))
    quo_describe (self->button, gtk_widget_get_tooltip_text (GTK_WIDGET (self)));
}

/* Returns the width of the label's text on one line, whatever its present style, px. */
static int
measure_line (QuoVerdictBar *self, GtkLabel *label, PangoWeight weight, double scale)
{
  g_autoptr (PangoLayout) layout
    = gtk_widget_create_pango_layout (self->column, gtk_label_get_text (label));
  g_autoptr (PangoAttrList) style = pango_attr_list_new ();
  int width = 0;

  pango_attr_list_insert (style, pango_attr_weight_new (weight));
  pango_attr_list_insert (style, pango_attr_scale_new (scale));
  pango_layout_set_attributes (layout, style);
  pango_layout_get_pixel_size (layout, &width, NULL);
  return width;
}

/* Limits @label to about @width px. A size request would instead raise the window's minimum width,
 * and keep a wide window from being tiled. */
static void
limit_width (GtkLabel *label, int width)
{
  PangoContext *context = gtk_widget_get_pango_context (GTK_WIDGET (label));
  PangoFontMetrics *font = pango_context_get_metrics (context, NULL, NULL);
  int character = MAX (pango_font_metrics_get_approximate_char_width (font),
                       pango_font_metrics_get_approximate_digit_width (font));

  gtk_label_set_max_width_chars (label, width * PANGO_SCALE / MAX (character, 1) + 1);
  pango_font_metrics_unref (font);
}

static void
arrange_remedy (QuoVerdictBar *self, int width)
{
  double scale = quo_text_scale ();
  gboolean has_remedy = gtk_widget_get_visible (self->try_button);
  gboolean is_narrow = width < NARROW * scale;
  int n_chars = is_narrow ? TRY_CHARS_NARROW : TRY_CHARS;
  gboolean is_long = g_utf8_strlen (gtk_label_get_text (self->try_label), -1) > n_chars;
  int line = has_remedy ? measure_line (self, self->effect, PANGO_WEIGHT_NORMAL, 1) : 0;
  int wrapped = line / 2 + (int) (WORD_WIDTH * scale);

  limit_width (self->effect, MIN (wrapped, (int) (EFFECT_WIDTH * scale)));
  gtk_widget_set_visible (GTK_WIDGET (self->effect), has_remedy && width >= WIDE * scale);
  gtk_label_set_max_width_chars (self->try_label, n_chars);
  /* GTK would also wrap a short label, to fill the height of the bar. */
  gtk_label_set_wrap (self->try_label, is_long);
  gtk_label_set_ellipsize (self->try_label, is_long ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->buttons), is_narrow
                                                                    ? GTK_ORIENTATION_VERTICAL
                                                                    : GTK_ORIENTATION_HORIZONTAL);
}

/* Returns the part of @width that the other children leave to the texts. */
static int
measure_room (QuoVerdictBar *self, int width)
{
  for (GtkWidget *child = gtk_widget_get_first_child (self->row); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      int natural = 0;

      if (child == self->column || !gtk_widget_get_visible (child))
        continue;
      gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, NULL, &natural, NULL, NULL);
      width -= natural + gtk_box_get_spacing (GTK_BOX (self->row));
    }
  return width;
}

/* GTK measures the natural height at the natural width. Of a single line, a width of one character
 * leaves only the ellipsis, whose font may be lower than that of the text. */
static void
set_natural_width (GtkLabel *label, gboolean is_whole)
{
  gtk_label_set_max_width_chars (label, is_whole || gtk_label_get_lines (label) == 1 ? -1 : 1);
}

/* The headline gets smaller before it wraps. The cause is shown only if it fits on the same line. */
static void
arrange_title (QuoVerdictBar *self, int room)
{
  int cause = measure_line (self, self->cause, PANGO_WEIGHT_NORMAL, 1);
  int rest = room - cause - gtk_box_get_spacing (GTK_BOX (self->row));
  gboolean has_cause = cause > 0 && measure_line (self, self->title, PANGO_WEIGHT_BOLD, 1) < rest;

  gtk_widget_set_visible (GTK_WIDGET (self->cause), has_cause);
  gtk_widget_set_hexpand (GTK_WIDGET (self->title), !has_cause);
  set_natural_width (self->title, has_cause);
  set_natural_width (self->sentence, FALSE);
  if (measure_line (self, self->title, PANGO_WEIGHT_BOLD, TITLE_SCALE) > (has_cause ? rest : room))
    gtk_widget_add_css_class (GTK_WIDGET (self), "compact");
  else if (!quo_document_is_previewing (self->document))
    gtk_widget_remove_css_class (GTK_WIDGET (self), "compact");
}

/* Where room is short, the facts lose their titles. */
static void
arrange (QuoVerdictBar *self)
{
  GtkWidget *widget = GTK_WIDGET (self);

  self->arranged_width = gtk_widget_get_width (widget);
  self->arranged_serial = pango_context_get_serial (gtk_widget_get_pango_context (self->column));
  arrange_remedy (self, self->arranged_width);

  int room = measure_room (self, self->arranged_width);
  int facts = measure_line (self, self->note, PANGO_WEIGHT_BOLD, 1);
  gboolean is_narrow
    = self->arranged_width < NARROW * quo_text_scale () && self->arranged_width > 0;

  arrange_title (self, room);
  quo_set_css_class (GTK_WIDGET (self->facts), "small", is_narrow);
  gtk_box_set_spacing (self->facts, is_narrow ? FACT_GAP_NARROW : FACT_GAP);
  for (guint i = 0; i < QUO_N_ASPECTS; i++)
    facts += quo_fact_label_full_width (QUO_FACT_LABEL (self->fact_labels[i]))
             + gtk_box_get_spacing (self->facts);
  for (guint i = 0; i < QUO_N_ASPECTS; i++)
    quo_fact_label_set_has_title (QUO_FACT_LABEL (self->fact_labels[i]), facts <= room);
}

static void
follow_width (GtkWidget *widget)
{
  QuoVerdictBar *self = QUO_VERDICT_BAR (widget);

  if (self->arranged_width != gtk_widget_get_width (widget)
      || self->arranged_serial
           != pango_context_get_serial (gtk_widget_get_pango_context (self->column)))
    arrange (self);
}

/* The bar does not shrink until its answer is complete, and does not grow during a drag either, so
 * that the diagrams below it stay in place. */
static void
limit_height (QuoVerdictBar *self)
{
  gboolean is_dragging = quo_document_is_previewing (self->document);
  gboolean is_incomplete = quo_document_answer (self->document) == NULL
                           || quo_document_is_investigating (self->document);
  gboolean is_held = (is_dragging || is_incomplete) && quo_document_run (self->document) != NULL;

  gtk_widget_set_size_request (self->column, -1,
                               is_held ? gtk_widget_get_height (self->column) : -1);
  if (is_dragging)
    return;
  gtk_label_set_lines (self->title, self->is_explaining ? LINES_EXPLAINING : LINES);
  gtk_label_set_lines (self->sentence, self->is_explaining ? LINES_EXPLAINING : LINES);
  gtk_widget_set_visible (GTK_WIDGET (self->sentence),
                          *gtk_label_get_text (self->sentence) != '\0');
}

static void
update (QuoVerdictBar *self)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  QuoRun *run = quo_document_run (self->document);
  const QuoAnswer *answer = quo_document_answer (self->document);
  g_autofree char *doubts
    = quo_basis_describe_doubts (quo_document_answer_verdict (self->document));
  g_autofree char *sentence = answer != NULL ? describe_check (self, answer) : g_strdup ("");
  g_autofree char *note
    = answer != NULL ? make_note (self, answer, *doubts != '\0') : g_strdup ("");

  show_result (self, answer, *doubts != '\0');
  quo_label_set_sentence (self->sentence, sentence);
  gtk_label_set_text (self->note, note);
  show_cause (self, answer);
  show_tooltip (self, doubts);
  describe_button (self);
  show_remedy (self);
  gtk_widget_set_visible (self->buttons, run == NULL || quo_run_trace (run) != NULL);
  /* Most imported diagrams have nothing to check. */
  gtk_widget_set_visible (GTK_WIDGET (self),
                          !quo_run_is_foreign_trace (run)
                            || (answer != NULL && answer->main->kind != &quo_kind_run));
  limit_height (self);
  arrange (self);
  quo_verdict_speech_update (&self->speech);
}

static void
on_preview (QuoVerdictBar *self)
{
  GtkLabel *labels[] = { self->title, self->sentence };

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    gtk_label_set_lines (labels[i], pango_layout_get_line_count (gtk_label_get_layout (labels[i])));
  update (self);
}

static void
on_try (QuoVerdictBar *self)
{
  quo_document_try_remedy (self->document, quo_remedy_preview_choice (self->remedies));
}

/* A user's program is rerun only by the button in the sidebar that says so. */
static void
on_toggled (QuoVerdictBar *self)
{
  gboolean asks_why = gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->button));
  gboolean had_focus = gtk_widget_is_focus (self->button);

  if (asks_why == self->is_explaining)
    return;
  /* Otherwise the sidebar would turn to the finding that the answer has selected. */
  if (!asks_why)
    quo_document_select (self->document, 0);
  gtk_widget_activate_action (GTK_WIDGET (self), "win.page", "s",
                              asks_why ? "results" : "simulation");
  if (had_focus)
    gtk_widget_grab_focus (self->button);
  if (asks_why && !quo_scenario_has_programs (quo_document_scenario (self->document)))
    quo_document_request_cause (self->document);
}

static void
quo_verdict_bar_dispose (GObject *object)
{
  QuoVerdictBar *self = QUO_VERDICT_BAR (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  quo_verdict_speech_clear (&self->speech);
  g_clear_object (&self->remedies);
  g_clear_object (&self->document);
  g_clear_pointer (&self->row, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_verdict_bar_parent_class)->dispose (object);
}

static void
quo_verdict_bar_class_init (QuoVerdictBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_verdict_bar_dispose;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/io/github/quorate/Quorate/results/verdict-bar.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, row);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, sign);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, column);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, title);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, cause);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, sentence);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, facts);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, note);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, effect);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, buttons);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, try_button);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, try_label);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, button);
  gtk_widget_class_set_css_name (widget_class, "verdictbar");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
  /* A box would report the height of unwrapped labels, but a long remedy wraps at every width. */
  gtk_widget_class_set_layout_manager_type (widget_class, QUO_TYPE_WRAP_LAYOUT);
}

static void
quo_verdict_bar_init (QuoVerdictBar *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  /* Otherwise the label would ask for the width of a single line. */
  gtk_widget_set_layout_manager (self->try_button, g_object_new (QUO_TYPE_WRAP_LAYOUT, NULL));
  quo_set_name (self->try_button, _ ("Try This"));
  quo_set_name (self->button, _ ("Show Why"));
  gtk_widget_set_tooltip_text (self->button, _ ("Show or hide the answer"));
  quo_wrap_tooltip (GTK_WIDGET (self));
  quo_after_each_frame (GTK_WIDGET (self), follow_width);
  g_signal_connect_swapped (self->try_button, "clicked", G_CALLBACK (on_try), self);
  g_signal_connect_swapped (self->button, "toggled", G_CALLBACK (on_toggled), self);
  g_signal_connect_swapped (self->button, "notify::has-focus", G_CALLBACK (describe_button), self);
}

GtkWidget *
quo_verdict_bar_new (QuoDocument *document)
{
  QuoVerdictBar *self = g_object_new (QUO_TYPE_VERDICT_BAR, NULL);

  self->document = g_object_ref (document);
  self->speech = (QuoVerdictSpeech){ .bar = GTK_WIDGET (self), .document = document };
  for (QuoAnswerAspect aspect = 0; aspect < QUO_N_ASPECTS; aspect++)
    {
      self->fact_labels[aspect] = quo_fact_label_new (document, aspect);
      gtk_widget_insert_before (self->fact_labels[aspect], GTK_WIDGET (self->facts),
                                GTK_WIDGET (self->note));
    }
  g_signal_connect_swapped (document, "preview", G_CALLBACK (on_preview), self);
  /* This signal also follows each change of the answer. */
  self->remedies = quo_remedy_preview_of (document);
  g_signal_connect_object (self->remedies, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  quo_verdict_bar_set_explaining (self, FALSE);
  return GTK_WIDGET (self);
}

/* Show Why is pressed while the answer is open. */
void
quo_verdict_bar_set_explaining (QuoVerdictBar *self, gboolean is_explaining)
{
  self->is_explaining = is_explaining;
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (self->button), is_explaining);
  update (self);
}
