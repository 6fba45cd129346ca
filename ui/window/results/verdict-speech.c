/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/verdict-speech.h"

#include "document/investigation.h"
#include "document/pending.h"
#include "document/preview.h"
#include "widget/names.h"

/* The edit is announced first, and a repeating key leads to only one verdict. */
#define DELAY_MS 700

static gboolean
announce (gpointer user_data)
{
  QuoVerdictSpeech *self = user_data;
  const QuoAnswer *answer = quo_document_answer (self->document);

  self->source = 0;
  self->is_due = FALSE;
  /* Learn hides the bar, because it would answer a lesson's questions. */
  if (answer != NULL && gtk_widget_get_mapped (self->bar))
    quo_say (self->bar, answer->headline);
  return G_SOURCE_REMOVE;
}

/* To be called whenever the answer may have changed. A file's first verdict is not a change. */
void
quo_verdict_speech_update (QuoVerdictSpeech *self)
{
  QuoDocument *document = self->document;
  const QuoAnswer *answer = quo_document_answer (document);

  g_clear_handle_id (&self->source, g_source_remove);
  if (quo_document_run (document) == NULL)
    quo_verdict_speech_clear (self);
  if (answer == NULL || quo_answer_is_provisional (answer, quo_document_run (document))
      || quo_document_is_investigating (document) || quo_document_is_previewing (document))
    return;
  if (g_strcmp0 (self->sentence, answer->plain_sentence) != 0 || self->grade != answer->grade)
    {
      self->is_due = self->sentence != NULL || quo_document_undo_name (document) != NULL;
      g_free (self->sentence);
      self->sentence = g_strdup (answer->plain_sentence);
      self->grade = answer->grade;
    }
  if (self->is_due)
    self->source = quo_pending_add_timeout (DELAY_MS, announce, self);
}

void
quo_verdict_speech_clear (QuoVerdictSpeech *self)
{
  g_clear_handle_id (&self->source, g_source_remove);
  g_clear_pointer (&self->sentence, g_free);
  self->is_due = FALSE;
}
