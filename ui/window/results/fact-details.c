/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/fact-details.h"

#include "document/language.h"
#include "document/preview.h"
#include "presenter/verdict-text.h"
#include "widget/common/names.h"
#include "window/common/sidebar-parts.h"
#include "window/panels/basis-panel.h"
#include "window/panels/conventions-bar.h"
#include "window/results/answer-parts.h"
#include "window/results/check-list.h"
#include "window/results/diagram-notes.h"

struct _QuoFactDetails
{
  GtkBox parent_instance;

  GtkWidget *stepper; /* through the violations; only Consistency has one */
  GtkWidget *position;
  GtkWidget *text;

  QuoDocument *document;
  QuoAnswerAspect aspect;
};

G_DEFINE_FINAL_TYPE (QuoFactDetails, quo_fact_details, GTK_TYPE_BOX)

static char *
describe_service (const QuoServiceCount *service)
{
  return g_strdup_printf (_ ("Served: %u\nNot served: %u\nStill pending: %u"), service->n_served,
                          service->n_operations - service->n_served - service->n_pending,
                          service->n_pending);
}

static char *
describe_recovery (const QuoRecovery *recovery)
{
  if (recovery == NULL || recovery->state == QUO_RECOVERY_UNKNOWN)
    return g_strdup (
      _ ("Recovery is tested by continuing a simulation without new load or faults."));

  GString *text = g_string_new (_ ("The run was continued without new load or faults."));

  if (recovery->n_reads > 0)
    g_string_append_printf (g_string_append (text, "\n"), _ ("Reads served afterwards: %u of %u"),
                            recovery->n_reads_served, recovery->n_reads);
  if (recovery->n_writes > 0)
    g_string_append_printf (g_string_append (text, "\n"), _ ("Writes served afterwards: %u of %u"),
                            recovery->n_writes_served, recovery->n_writes);
  return g_string_free (text, FALSE);
}

static char *
describe (QuoFactDetails *self, const QuoAnswer *answer)
{
  if (self->aspect == QUO_ASPECT_CONSISTENCY)
    return quo_document_describe_check (self->document, TRUE);
  if (self->aspect == QUO_ASPECT_AVAILABILITY)
    return describe_service (&answer->observed);
  return describe_recovery (answer->recovery);
}

static void
update (GtkWidget *widget)
{
  QuoFactDetails *self = QUO_FACT_DETAILS (widget);
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  const QuoAnswer *answer = quo_document_answer (self->document);
  g_autofree char *text = answer != NULL ? describe (self, answer) : NULL;

  quo_answer_part_set_text (self->text, text);
  if (self->stepper == NULL)
    return;

  guint n = quo_document_explained_verdict (self->document) != NULL
              ? quo_document_n_violations (self->document)
              : 0;
  g_autofree char *position
    = g_strdup_printf (_ ("Violation %d of %u"), quo_document_shown_violation (self->document) + 1,
                       n);

  gtk_label_set_text (GTK_LABEL (self->position), position);
  quo_answer_part_set_visible (self->stepper, n > 1);
}

static void
step (GtkWidget *widget, const char *name, GVariant *direction)
{
  QuoDocument *document = QUO_FACT_DETAILS (widget)->document;
  int n = (int) quo_document_n_violations (document);
  int nth = MAX (quo_document_shown_violation (document), 0) + g_variant_get_int32 (direction);

  if (n == 0)
    return;
  quo_document_show_violation (document, (guint) ((nth + n) % n));
  quo_document_show_future (document);
}

static void
quo_fact_details_finalize (GObject *object)
{
  QuoFactDetails *self = QUO_FACT_DETAILS (object);

  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_fact_details_parent_class)->finalize (object);
}

static void
quo_fact_details_class_init (QuoFactDetailsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_fact_details_finalize;
  gtk_widget_class_install_action (GTK_WIDGET_CLASS (klass), "fact.step", "i", step);
}

static void
quo_fact_details_init (QuoFactDetails *self)
{
  self->text = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "muted"));
}

static void
add_step_button (QuoFactDetails *self, const char *icon, const char *name, const char *action)
{
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "icon-name", icon, "tooltip-text", name,
                                    "has-frame", FALSE, NULL);

  gtk_actionable_set_detailed_action_name (GTK_ACTIONABLE (button), action);
  quo_set_name (quo_box_add (self->stepper, button), name);
}

static void
add_checks (QuoFactDetails *self)
{
  GtkWidget *basis
    = quo_box_add (GTK_WIDGET (self), quo_sidebar_section_new (_ ("What Was Checked"), FALSE));

  gtk_widget_add_css_class (basis, "minor");
  quo_box_add (quo_sidebar_section_body (QUO_SIDEBAR_SECTION (basis)),
               quo_basis_panel_new (self->document));
  quo_box_add (GTK_WIDGET (self), quo_conventions_bar_new (self->document));
  self->stepper = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);
  self->position = quo_box_add (self->stepper, quo_paragraph_new ("", NULL));
  add_step_button (self, "go-previous-symbolic", _ ("Previous violation"), "fact.step(-1)");
  add_step_button (self, "go-next-symbolic", _ ("Next violation"), "fact.step(1)");
  gtk_box_prepend (GTK_BOX (self), self->stepper);
}

GtkWidget *
quo_fact_details_new (QuoDocument *document, QuoAnswerAspect aspect)
{
  QuoFactDetails *self = g_object_new (QUO_TYPE_FACT_DETAILS, "orientation",
                                       GTK_ORIENTATION_VERTICAL, "spacing", 6, NULL);

  self->document = g_object_ref (document);
  self->aspect = aspect;
  gtk_box_prepend (GTK_BOX (self), quo_check_list_new (document, aspect));
  if (aspect == QUO_ASPECT_CONSISTENCY)
    add_checks (self);
  quo_follow_answer (GTK_WIDGET (self), GTK_WIDGET (self), document, update);
  return GTK_WIDGET (self);
}
