/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/caveat-label.h"

#include "answer/caveats.h"
#include "base/each.h"
#include "document/job.h"
#include "document/language.h"
#include "presenter/basis-text.h"
#include "window/results/answer-parts.h"
#include "window/results/diagram-notes.h"

struct _QuoCaveatLabel
{
  GtkBox parent_instance;

  GtkWidget *label;

  QuoDocument *document;
  QuoJob *job; /* has found the caveats, or is finding them; or NULL */
  char *caveats;
};

G_DEFINE_FINAL_TYPE (QuoCaveatLabel, quo_caveat_label, GTK_TYPE_BOX)

/* Returns the caveats of @run as lines. */
static gpointer
find_caveats (QuoJob *job, gpointer run, GError **error)
{
  QUO_IN_RUN_LANGUAGE (run);
  g_autoptr (GArray) caveats = quo_run_caveats (run);
  GString *text = g_string_new (NULL);

  quo_each (const QuoCaveat, caveat, caveats)
    {
      g_string_append_printf (text, _ ("Caveat: %s."), caveat->text);
      g_string_append_printf (text, " %s\n", caveat->detail != NULL ? caveat->detail : "");
    }
  return g_string_free (text, FALSE);
}

static void
show_text (QuoCaveatLabel *self)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  gboolean has_answer = quo_document_answer (self->document) != NULL;
  g_autofree char *doubts
    = quo_basis_describe_doubts (quo_document_explained_verdict (self->document));
  g_autofree char *text = g_strjoin ("\n", doubts, has_answer ? self->caveats : NULL, NULL);

  gtk_label_set_text (GTK_LABEL (self->label), g_strstrip (text));
  gtk_widget_set_visible (GTK_WIDGET (self), *text != '\0');
}

static void
on_caveats (gpointer text, const GError *unused, gpointer self)
{
  QUO_CAVEAT_LABEL (self)->caveats = text;
  show_text (self);
}

static void
update (GtkWidget *widget)
{
  QuoCaveatLabel *self = QUO_CAVEAT_LABEL (widget);

  show_text (self);
  if (quo_document_answer (self->document) != NULL && self->job == NULL)
    self->job = quo_job_start (find_caveats, quo_run_hold (quo_document_run (self->document)),
                               (GDestroyNotify) quo_run_release, g_free, on_caveats, self);
}

static void
forget (QuoCaveatLabel *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->caveats, g_free);
}

static void
quo_caveat_label_finalize (GObject *object)
{
  QuoCaveatLabel *self = QUO_CAVEAT_LABEL (object);

  forget (self);
  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_caveat_label_parent_class)->finalize (object);
}

static void
quo_caveat_label_class_init (QuoCaveatLabelClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_caveat_label_finalize;
}

static void
quo_caveat_label_init (QuoCaveatLabel *self)
{
  self->label = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "tone-warn"));
}

/* Caveats repeat the simulation, so they are sought only while the ancestor @frame is mapped. */
GtkWidget *
quo_caveat_label_new (QuoDocument *document, GtkWidget *frame)
{
  QuoCaveatLabel *self = g_object_new (QUO_TYPE_CAVEAT_LABEL, "visible", FALSE, NULL);

  self->document = g_object_ref (document);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (forget), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (frame, "unmap", G_CALLBACK (forget), self, G_CONNECT_SWAPPED);
  quo_follow_answer (GTK_WIDGET (self), frame, document, update);
  return GTK_WIDGET (self);
}
