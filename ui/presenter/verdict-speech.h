/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Announces each new sentence of the verdict bar to screen readers, once. */

#include "presenter/verdict-text.h"

G_BEGIN_DECLS

typedef struct
{
  GObject *speaker;       /* emits "say" */
  const QuoBarText *text; /* that the bar shows */
  QuoBarText said;
  gboolean is_muted; /* the next sentences are only noted */
  guint source;
} QuoVerdictSpeech;

void quo_verdict_speech_update (QuoVerdictSpeech *self, gboolean is_final);
void quo_verdict_speech_clear (QuoVerdictSpeech *self);

G_END_DECLS
