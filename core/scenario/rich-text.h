/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A sentence in which names look like their objects. A lesson marks them: [East], **term** and
 * !!wrong result!!. Participants are also found without marks, in every language. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_TEXT_SPAN_WORDS,
  QUO_TEXT_SPAN_NODE,
  QUO_TEXT_SPAN_CLIENT,
  QUO_TEXT_SPAN_VALUE, /* the span's text is the value */
  QUO_TEXT_SPAN_MESSAGE
} QuoTextSpanKind;

typedef struct
{
  QuoTextSpanKind kind;
  guint start; /* bytes of the plain text */
  guint end;
  int index; /* the participant, or the kind of message; otherwise -1 */
  gboolean is_term;
  gboolean is_wrong;
} QuoTextSpan;

typedef struct
{
  char *text;         /* without marks */
  QuoTextSpan *spans; /* in order; together they cover the text */
  guint n_spans;
} QuoRichText;

/* @text is translated already. Its marks count only if @scenario is a lesson. */
QuoRichText *quo_rich_text_new (QuoScenario *scenario, const char *text);
QuoRichText *quo_rich_text_new_plain (QuoScenario *scenario, const char *text);
QuoRichText *quo_rich_text_new_for_step (QuoScenario *scenario, guint step);
QuoRichText *quo_rich_text_new_for_because (QuoScenario *scenario, guint step);
QuoRichText *quo_rich_text_new_for_choice (QuoScenario *scenario, guint step, guint choice);
void quo_rich_text_free (QuoRichText *self);

char *quo_marked_text_strip (const char *text);
char *quo_marked_text_signature (const char *text);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRichText, quo_rich_text_free)

G_END_DECLS
