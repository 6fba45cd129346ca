/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/fact-label.h"

#include "document/investigation.h"
#include "document/language.h"
#include "scenario/program.h"
#include "widget/common/label-direction.h"
#include "widget/common/parts.h"

QuoShownFact
quo_shown_fact (QuoDocument *document, QuoAnswerAspect aspect)
{
  static const char *const tones[] = { "tone-good", "muted", "tone-warn", "tone-bad" };
  QUO_IN_DOCUMENT_LANGUAGE (document);
  const QuoAnswer *answer = quo_document_answer (document);
  QuoRun *run = quo_document_run (document);

  if (answer == NULL)
    return (QuoShownFact){ 0 };
  if (aspect == QUO_ASPECT_RECOVERY && quo_answer_is_provisional (answer, run)
      && !quo_scenario_has_programs (quo_run_scenario (run)))
    {
      gboolean is_postponed
        = quo_run_status (run) == QUO_SIM_MORE && !quo_document_is_investigating (document);
      const char *state = is_postponed ? _ ("tested when paused") : _ ("testing…");

      if (quo_document_has_cancelled_investigation (document))
        state = _ ("test cancelled");
      return (QuoShownFact){ "–", "muted", _ ("Recovery"), state, state };
    }

  const QuoAnswerFact *fact = &answer->facts[aspect];

  return (QuoShownFact){ quo_grade_sign (fact->grade), tones[fact->grade], fact->title, fact->text,
                         fact->brief };
}

static void
update (GtkWidget *label, GParamSpec *unused, QuoDocument *document)
{
  QUO_IN_DOCUMENT_LANGUAGE (document);
  QuoShownFact fact = quo_shown_fact (document, quo_get_index (label));

  gtk_widget_set_visible (label, fact.text != NULL);
  if (fact.text == NULL)
    return;

  g_autofree char *words = g_strdup_printf (_ ("%s: %s"), fact.title, fact.brief);
  g_autofree char *text = g_strconcat (fact.sign, " ", words, NULL);

  gtk_widget_set_css_classes (label, (const char *[]){ fact.tone, NULL });
  quo_label_set_sentence (GTK_LABEL (label), text);
}

GtkWidget *
quo_fact_label_new (QuoDocument *document, QuoAnswerAspect aspect)
{
  GtkWidget *label = quo_label_new ("", NULL);

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  quo_set_index (label, aspect);
  g_signal_connect_object (document, "notify::answer", G_CALLBACK (update), label,
                           G_CONNECT_SWAPPED);
  update (label, NULL, document);
  return label;
}
