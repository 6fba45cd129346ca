/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/fact-section.h"

#include "document/language.h"
#include "presenter/verdict-text.h"
#include "widget/common/label-direction.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/results/answer-parts.h"
#include "window/results/caveat-label.h"
#include "window/results/fact-details.h"

struct _QuoFactSection
{
  GtkBox parent_instance;

  GtkToggleButton *toggle;
  GtkWidget *sign;
  GtkWidget *title;
  GtkWidget *text;
  GtkWidget *warning; /* says that the folded details have caveats */
  GtkWidget *body;
  GtkWidget *details; /* NULL until it is unfolded */

  QuoDocument *document;
  QuoAnswerAspect aspect;
  gboolean is_fresh; /* it has shown no answer of this file */
};

G_DEFINE_FINAL_TYPE (QuoFactSection, quo_fact_section, GTK_TYPE_BOX)

static void
show_body (QuoFactSection *self)
{
  gboolean is_unfolded = gtk_toggle_button_get_active (self->toggle);
  GtkWidget *first = gtk_widget_get_first_child (self->body);
  gboolean has_caveats = QUO_IS_CAVEAT_LABEL (first) && gtk_widget_get_visible (first);

  if (is_unfolded && self->details == NULL)
    self->details = quo_box_add (self->body, quo_fact_details_new (self->document, self->aspect));
  gtk_widget_set_visible (self->body, is_unfolded);
  gtk_widget_set_visible (self->warning, has_caveats && !is_unfolded);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->toggle), GTK_ACCESSIBLE_STATE_EXPANDED,
                               is_unfolded, -1);
}

static void
show_title (QuoFactSection *self)
{
  static const char *const titles[QUO_N_ASPECTS]
    = { N_ ("Consistency"), N_ ("Availability"), N_ ("Recovery") };

  gtk_label_set_text (GTK_LABEL (self->title), _ (titles[self->aspect]));
  quo_set_name (GTK_WIDGET (self->toggle), _ (titles[self->aspect]));
  gtk_label_set_text (GTK_LABEL (self->warning), _ ("Caveats apply"));
}

/* Consistency is always shown, because it lists the checks. */
static QuoShownFact
find_fact (QuoFactSection *self)
{
  QuoShownFact fact = quo_shown_fact (self->document, self->aspect);
  gboolean is_consistency = self->aspect == QUO_ASPECT_CONSISTENCY;

  if (quo_document_answer (self->document) == NULL)
    return (QuoShownFact){ "–", "muted", NULL,
                           gtk_widget_get_visible (GTK_WIDGET (self)) ? _ ("Checking…") : NULL };
  if (fact.text == NULL && is_consistency)
    return (QuoShownFact){ "–", "muted", NULL, _ ("No model or invariant applies by default") };
  return fact;
}

static void
on_run (QuoFactSection *self)
{
  self->is_fresh |= quo_document_run (self->document) == NULL;
}

static void
show_fact (QuoFactSection *self)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  const QuoAnswer *answer = quo_document_answer (self->document);
  QuoShownFact fact = find_fact (self);

  show_title (self);
  gtk_widget_set_visible (GTK_WIDGET (self), fact.text != NULL);
  if (fact.text == NULL)
    return;
  gtk_label_set_text (GTK_LABEL (self->sign), fact.sign);
  gtk_widget_set_css_classes (self->sign, (const char *[]){ "fact-badge", fact.tone, NULL });
  quo_label_set_sentence (GTK_LABEL (self->text), fact.text);
  gtk_widget_set_visible (self->text,
                          answer == NULL || !quo_answer_has_sentence (answer, fact.text));
  quo_describe (GTK_WIDGET (self->toggle), fact.text);
}

static void
update (GtkWidget *widget)
{
  QuoFactSection *self = QUO_FACT_SECTION (widget);
  gboolean is_pending = quo_document_answer (self->document) == NULL;

  show_fact (self);
  if (!gtk_widget_get_visible (widget) || !self->is_fresh || is_pending)
    return;
  self->is_fresh = FALSE;
  /* The checks are all that the answer to an imported file has. */
  gtk_toggle_button_set_active (self->toggle, self->aspect == QUO_ASPECT_CONSISTENCY
                                                && quo_document_scenario (self->document) == NULL);
}

static void
quo_fact_section_finalize (GObject *object)
{
  QuoFactSection *self = QUO_FACT_SECTION (object);

  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_fact_section_parent_class)->finalize (object);
}

static void
quo_fact_section_class_init (QuoFactSectionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_fact_section_finalize;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "factsection");
}

static void
quo_fact_section_init (QuoFactSection *self)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 1);

  self->sign = quo_box_add (row, g_object_new (GTK_TYPE_LABEL, "valign", GTK_ALIGN_CENTER, NULL));
  self->title = quo_box_add (quo_box_add (row, texts), quo_paragraph_new ("", "strong"));
  self->text = quo_box_add (texts, quo_paragraph_new ("", NULL));
  self->warning = quo_box_add (texts, quo_paragraph_new ("", "tone-warn"));
  quo_box_add (row, g_object_new (GTK_TYPE_IMAGE, "icon-name", "go-next-symbolic",
                                  "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL));
  self->toggle = g_object_new (GTK_TYPE_TOGGLE_BUTTON, "child", row, "has-frame", FALSE, NULL);
  quo_box_add (GTK_WIDGET (self), GTK_WIDGET (self->toggle));
  self->body = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 6));
  self->is_fresh = TRUE;
  g_signal_connect_swapped (self->toggle, "toggled", G_CALLBACK (show_body), self);
}

/* Appends the section to @column. */
void
quo_fact_section_add (GtkWidget *column, QuoDocument *document, QuoAnswerAspect aspect)
{
  QuoFactSection *self
    = g_object_new (QUO_TYPE_FACT_SECTION, "orientation", GTK_ORIENTATION_VERTICAL, NULL);

  self->document = g_object_ref (document);
  self->aspect = aspect;
  show_title (self);
  if (aspect == QUO_ASPECT_CONSISTENCY)
    g_signal_connect_object (quo_box_add (self->body, quo_caveat_label_new (document, column)),
                             "notify::visible", G_CALLBACK (show_body), self, G_CONNECT_SWAPPED);
  show_body (self);
  quo_box_add (column, GTK_WIDGET (self));
  quo_follow_answer (GTK_WIDGET (self), column, document, update);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (on_run), self, G_CONNECT_SWAPPED);
}
