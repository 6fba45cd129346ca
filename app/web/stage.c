/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "stage.h"

#include "base/sentences.h"

/* Shows @text above the page, until the next edit or command. NULL removes the notice. */
void
quo_web_notify (QuoWebStage *self, const char *text, gboolean is_problem)
{
  char *sentence = text != NULL ? quo_end_sentence (text) : NULL;

  g_free (self->notice);
  self->notice = sentence;
  self->is_problem = is_problem;
  quo_web_say (self->update, sentence);
}
