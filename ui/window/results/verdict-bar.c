/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/verdict-bar.h"

#include "document/investigation.h"
#include "document/language.h"
#include "document/preview.h"
#include "document/remedy-preview.h"
#include "run/traits.h"
#include "scenario/program.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/text-size.h"
#include "widget/common/wrap-layout.h"
#include "window/results/fact-label.h"
#include "window/results/sentence-bar.h"

/* A narrower bar stacks its buttons, px at the default text size. */
#define NARROW 800

#define TRY_CHARS        21
#define TRY_CHARS_NARROW 16

struct _QuoVerdictBar
{
  GtkWidget parent_instance;

  GtkWidget *row;
  GtkLabel *sign;
  QuoSentenceBar *text;
  GtkWidget *buttons;
  GtkWidget *show_me;
  GtkWidget *lesson_button;
  GtkWidget *try_button;
  GtkLabel *try_label;
  GtkWidget *button;

  QuoDocument *document;
  QuoVerdictState *state;
  QuoRemedyPreview *remedies;
  const QuoSuggestion *marked; /* or NULL */
  gboolean has_answer;
};

G_DEFINE_FINAL_TYPE (QuoVerdictBar, quo_verdict_bar, GTK_TYPE_WIDGET)

static void
show_sign (QuoVerdictBar *self, const QuoBarContent *content)
{
  for (QuoGrade grade = 0; grade < G_N_ELEMENTS (quo_verdict_tones); grade++)
    quo_set_css_class (GTK_WIDGET (self), quo_verdict_tones[grade],
                       content->tone == quo_verdict_tones[grade]);
  gtk_label_set_text (self->sign, content->sign != NULL ? content->sign : "");
  gtk_widget_set_visible (GTK_WIDGET (self->sign), content->sign != NULL);
}

static void
show_button (QuoVerdictBar *self, GtkWidget *button, gboolean is_shown)
{
  if (!is_shown && gtk_widget_is_focus (button))
    gtk_widget_grab_focus (self->button);
  gtk_widget_set_visible (button, is_shown);
}

/* @remedy may be NULL. */
static void
show_remedy (QuoVerdictBar *self, const QuoRemedy *remedy)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);

  show_button (self, self->try_button, remedy != NULL);
  if (remedy == NULL)
    return;

  g_autofree char *label = g_strdup_printf (_ ("Try %s"), remedy->label);
  g_autofree char *whole = g_strdup_printf (_ ("%s: %s"), label, remedy->text);

  gtk_label_set_text (self->try_label, label);
  gtk_widget_set_tooltip_text (self->try_button, whole);
  quo_set_name (self->try_button, label);
  quo_describe (self->try_button, remedy->text);
  quo_set_css_class (self->try_button, "suggested-action", !gtk_widget_get_visible (self->show_me));
}

static void
show_chain (QuoVerdictBar *self, const QuoBarContent *content)
{
  if (content->lesson != NULL)
    {
      gtk_actionable_set_action_target (GTK_ACTIONABLE (self->lesson_button), "s", content->lesson);
      gtk_actionable_set_action_name (GTK_ACTIONABLE (self->lesson_button), "win.open-lesson");
    }
  show_button (self, self->show_me, content->offers_show_me);
  show_button (self, self->lesson_button, content->lesson != NULL);
  if (content->marked == self->marked)
    return;
  self->marked = content->marked;
  g_signal_emit_by_name (self, "suggestion-changed");
}

static void
arrange_buttons (GtkWidget *widget)
{
  QuoVerdictBar *self = QUO_VERDICT_BAR (widget);
  int width = gtk_widget_get_width (widget);
  gboolean is_narrow = width > 0 && width < NARROW * quo_text_scale ();
  int n_chars = is_narrow ? TRY_CHARS_NARROW : TRY_CHARS;
  gboolean is_long = g_utf8_strlen (gtk_label_get_text (self->try_label), -1) > n_chars;

  gtk_label_set_max_width_chars (self->try_label, n_chars);
  /* GTK would also wrap a short label, to fill the height of the bar. */
  gtk_label_set_wrap (self->try_label, is_long);
  gtk_label_set_ellipsize (self->try_label, is_long ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->buttons), is_narrow
                                                                    ? GTK_ORIENTATION_VERTICAL
                                                                    : GTK_ORIENTATION_HORIZONTAL);
}

/* A screen reader would read every stage of the answer from a button that has the focus. */
static void
describe_button (QuoVerdictBar *self)
{
  gboolean has_headline = quo_verdict_state_content (self->state)->has_headline;

  if (!gtk_widget_is_focus (self->button))
    quo_describe (self->button, has_headline ? quo_sentence_bar_text (self->text) : "");
}

static void
update (QuoVerdictBar *self)
{
  QuoDocument *document = self->document;
  QuoRun *run = quo_document_run (document);
  const QuoAnswer *answer = quo_document_answer (document);
  const QuoBarContent *content = quo_verdict_state_content (self->state);

  show_sign (self, content);
  quo_sentence_bar_show (self->text, &content->text, !quo_document_is_previewing (document));
  describe_button (self);
  show_chain (self, content);
  show_remedy (self, content->has_headline ? quo_remedy_preview_remedy (self->remedies) : NULL);
  arrange_buttons (GTK_WIDGET (self));
  gtk_widget_set_visible (self->buttons, run == NULL || quo_run_trace (run) != NULL);
  /* Most imported diagrams have nothing to check. */
  gtk_widget_set_visible (GTK_WIDGET (self),
                          !quo_run_is_foreign_trace (run)
                            || (answer != NULL && answer->main->kind != &quo_kind_run));
  g_signal_emit_by_name (self, "withholding", content->is_withholding);
}

/* Learn hides the bar, because it would answer a lesson's questions. */
static void
on_say (GtkWidget *self, const char *news)
{
  if (gtk_widget_get_mapped (self))
    quo_say (self, news);
}

static void
on_mapping (QuoVerdictBar *self)
{
  if (self->state != NULL)
    quo_verdict_state_set_shown (self->state, gtk_widget_get_mapped (GTK_WIDGET (self)));
}

static void
on_show_me (QuoVerdictBar *self)
{
  quo_verdict_state_show_me (self->state);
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

  if (asks_why == self->has_answer)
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

  if (self->state != NULL)
    g_signal_handlers_disconnect_by_data (self->remedies, self);
  g_clear_object (&self->state);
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
  g_signal_new ("suggestion-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                NULL, G_TYPE_NONE, 0);
  g_signal_new ("withholding", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_BOOLEAN);
  g_type_ensure (QUO_TYPE_SENTENCE_BAR);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/io/github/quorate/Quorate/results/verdict-bar.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, row);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, sign);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, text);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, buttons);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, show_me);
  gtk_widget_class_bind_template_child (widget_class, QuoVerdictBar, lesson_button);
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
  quo_set_name (self->show_me, _ ("Show Me"));
  quo_set_name (self->lesson_button, _ ("Open Lesson"));
  quo_set_name (self->try_button, _ ("Try This"));
  quo_set_name (self->button, _ ("Show Why"));
  gtk_widget_set_tooltip_text (self->button, _ ("Show or hide the answer"));
  quo_wrap_tooltip (self->try_button);
  quo_after_each_frame (GTK_WIDGET (self), arrange_buttons);
  g_signal_connect_swapped (self->show_me, "clicked", G_CALLBACK (on_show_me), self);
  g_signal_connect_swapped (self->try_button, "clicked", G_CALLBACK (on_try), self);
  g_signal_connect_swapped (self->button, "toggled", G_CALLBACK (on_toggled), self);
  g_signal_connect_swapped (self->button, "notify::has-focus", G_CALLBACK (describe_button), self);
}

/* @player and @review are those of @document. */
QuoVerdictBar *
quo_verdict_bar_new (QuoDocument *document, QuoPlayer *player, QuoEditReview *review)
{
  QuoVerdictBar *self = g_object_new (QUO_TYPE_VERDICT_BAR, NULL);

  self->document = g_object_ref (document);
  self->remedies = quo_remedy_preview_of (document);
  self->state = quo_verdict_state_new (document, player, review);
  g_signal_connect_swapped (self->state, "changed", G_CALLBACK (update), self);
  g_signal_connect_swapped (self->state, "say", G_CALLBACK (on_say), self);
  g_signal_connect_swapped (self->remedies, "changed", G_CALLBACK (update), self);
  g_signal_connect_after (self, "map", G_CALLBACK (on_mapping), NULL);
  g_signal_connect_after (self, "unmap", G_CALLBACK (on_mapping), NULL);
  update (self);
  return self;
}

/* See quo_verdict_state_reset(). */
void
quo_verdict_bar_reset (QuoVerdictBar *self, const QuoStarter *starter, gboolean will_play)
{
  quo_sentence_bar_shrink (self->text);
  quo_verdict_state_reset (self->state, starter, will_play);
}

void
quo_verdict_bar_set_surroundings (QuoVerdictBar *self, QuoBarSurroundings around)
{
  self->has_answer = around.has_answer;
  quo_sentence_bar_set_low (self->text, around.has_answer);
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (self->button), around.has_answer);
  quo_verdict_state_set_surroundings (self->state, around);
}

void
quo_verdict_bar_reveal (QuoVerdictBar *self)
{
  quo_verdict_state_reveal (self->state);
}

/* Returns the suggestion that is shown, if its target can be marked; or NULL. */
const QuoSuggestion *
quo_verdict_bar_suggestion (QuoVerdictBar *self)
{
  return self->marked;
}
