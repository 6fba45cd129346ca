/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/verdict-speech.h"

#include "base/sentences.h"
#include "document/pending.h"

/* The edit is announced first, and a repeating key leads to only one verdict. */
#define DELAY_MS 700

/* Returns the sentences that have not been said, which count as said from now on. */
static char *
take_news (QuoVerdictSpeech *self)
{
  GString *news = g_string_new (NULL);

  for (QuoBarPart part = 0; part < QUO_N_BAR_PARTS; part++)
    {
      const char *sentence = self->text->parts[part];

      if (sentence == NULL || g_strcmp0 (sentence, self->said.parts[part]) == 0)
        continue;
      quo_sentences_append (news, sentence);
      g_free (self->said.parts[part]);
      self->said.parts[part] = g_strdup (sentence);
    }
  return g_string_free (news, FALSE);
}

static gboolean
announce (gpointer user_data)
{
  QuoVerdictSpeech *self = user_data;
  g_autofree char *news = take_news (self);

  self->source = 0;
  if (*news != '\0')
    g_signal_emit_by_name (self->speaker, "say", news);
  return G_SOURCE_REMOVE;
}

/* To be called whenever the text may have changed. @is_final: no experiment will add to it. */
void
quo_verdict_speech_update (QuoVerdictSpeech *self, gboolean is_final)
{
  g_clear_handle_id (&self->source, g_source_remove);
  if (!is_final)
    return;
  if (self->is_muted)
    g_free (take_news (self));
  else
    self->source = quo_pending_add_timeout (DELAY_MS, announce, self);
  self->is_muted = FALSE;
}

void
quo_verdict_speech_clear (QuoVerdictSpeech *self)
{
  g_clear_handle_id (&self->source, g_source_remove);
  quo_bar_text_clear (&self->said);
}
