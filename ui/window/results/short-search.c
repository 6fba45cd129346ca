/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/short-search.h"

#include "check/explanation.h"
#include "document/investigation.h"
#include "document/job.h"
#include "explore/meaning.h"
#include "scenario/program.h"
#include "widget/names.h"
#include "window/editor/form-field.h"
#include "window/results/answer-parts.h"

#include <glib/gi18n-lib.h>

struct _QuoShortSearch
{
  GtkBox parent_instance;

  GtkWidget *warning;
  GtkWidget *button;

  QuoDocument *document;
  QuoJob *job;             /* has searched the present scenario, or is searching it; or NULL */
  QuoContradiction *found; /* or NULL */
};

G_DEFINE_FINAL_TYPE (QuoShortSearch, quo_short_search, GTK_TYPE_BOX)

static char *
name_change (const QuoContradiction *found)
{
  g_autofree char *option = quo_title_of (found->option);
  g_autofree char *value = quo_words_of (found->value);

  if (g_str_equal (found->value, "true"))
    return g_strdup_printf (_ ("Enable “%s”"), option);
  if (g_str_equal (found->value, "false"))
    return g_strdup_printf (_ ("Disable “%s”"), option);
  return g_strdup_printf (_ ("Set “%s” to “%s”"), option, value);
}

static void
on_clicked (QuoShortSearch *self)
{
  g_autofree char *path = g_strconcat ("/options/", self->found->option, NULL);
  g_autofree char *name = name_change (self->found);
  g_autoptr (QuoScenario) next = quo_scenario_with_value (quo_document_scenario (self->document),
                                                          path, self->found->value, NULL);

  if (next != NULL)
    quo_document_edit (self->document, next, name, TRUE);
}

static gpointer
find_contradiction (QuoJob *job, gpointer scenario, GError **error)
{
  return quo_contradiction_find (scenario, quo_job_cancel_flag (job));
}

static void
on_done (gpointer result, const GError *error, gpointer user_data)
{
  QuoShortSearch *self = user_data;

  self->found = result;
  if (self->found == NULL)
    return;

  g_autofree char *change = self->found->option != NULL ? name_change (self->found) : NULL;
  g_autofree char *text
    = g_strdup_printf (_ ("⚠ A short search found a run that violates the expectation “%s”."),
                       quo_model_noun ((QuoModel) quo_model_find (self->found->model)));

  quo_answer_part_set_text (self->warning, text);
  quo_answer_part_set_text (self->button, change);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
}

static void
forget (QuoShortSearch *self)
{
  quo_answer_part_set_visible (GTK_WIDGET (self), FALSE);
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->found, quo_contradiction_free);
}

/* The answer's own experiments come first. A remedy makes the suggestion unnecessary. */
static void
update (GtkWidget *widget)
{
  QuoShortSearch *self = QUO_SHORT_SEARCH (widget);
  QuoScenario *scenario = quo_document_scenario (self->document);
  const QuoAnswer *answer = quo_document_answer (self->document);
  gboolean is_simulated = scenario != NULL && !quo_scenario_has_programs (scenario);
  gboolean is_complete = answer != NULL && !quo_document_is_investigating (self->document);

  if (self->job == NULL && is_simulated && is_complete
      && quo_document_remedy (self->document, 0) == NULL)
    self->job = quo_job_start (find_contradiction, quo_scenario_ref (scenario),
                               (GDestroyNotify) quo_scenario_unref,
                               (GDestroyNotify) quo_contradiction_free, on_done, self);
}

static void
quo_short_search_finalize (GObject *object)
{
  QuoShortSearch *self = QUO_SHORT_SEARCH (object);

  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->found, quo_contradiction_free);
  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_short_search_parent_class)->finalize (object);
}

static void
quo_short_search_class_init (QuoShortSearchClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_short_search_finalize;
}

static void
quo_short_search_init (QuoShortSearch *self)
{
  self->warning = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "tone-warn"));
  self->button = quo_box_add (GTK_WIDGET (self), quo_answer_button_new (_ ("Try This")));
  g_signal_connect_swapped (self->button, "clicked", G_CALLBACK (on_clicked), self);
}

/* Appends the widget to @block. It searches only while that is mapped. */
void
quo_short_search_add (GtkWidget *block, QuoDocument *document)
{
  QuoShortSearch *self
    = g_object_new (QUO_TYPE_SHORT_SEARCH, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 6,
                    "visible", FALSE, NULL);

  self->document = g_object_ref (document);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (forget), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (block, "unmap", G_CALLBACK (forget), self, G_CONNECT_SWAPPED);
  quo_follow_answer (quo_box_add (block, GTK_WIDGET (self)), block, document, update);
}
