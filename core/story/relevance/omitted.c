/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Counts the messages that a picture does not draw. */

#include "story/relevance/relevance-private.h"

#include "base/gettext.h"

/**
 * quo_omitted_add:
 * @self: counts that start as zeros
 * @relevance: any set of levels of the run
 * @send: a message that is not drawn
 */
void
quo_omitted_add (QuoOmitted *self, QuoRelevance *relevance, guint32 send)
{
  g_return_if_fail (self != NULL && relevance != NULL && relevance->marks != NULL);

  QuoTrace *trace = relevance->marks->trace;
  guint32 end = quo_trace_peer (trace, send);
  gboolean is_periodic = quo_relevance_is_periodic (relevance, send);
  const guint32 *rounds = is_periodic ? quo_marks_rounds (relevance->marks, send) : NULL;

  /* A query that would repeat, but is answered the first time, is not called periodic. */
  if (is_periodic && (rounds == NULL || *rounds == QUO_MANY_ROUNDS))
    self->n_periodic++;
  else
    self->n_other++;
  if (end != QUO_NO_EVENT && quo_trace_kind (trace, end) == QUO_EVENT_LOSE)
    self->n_lost++;
}

static char *
count_messages (const QuoOmitted *self)
{
  guint n = self->n_other > 0 ? self->n_other : self->n_periodic;

  if (self->n_other == 0)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u periodic message",
                                         "%u periodic messages", n),
                            n);
  if (self->n_periodic == 0)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u message", "%u messages", n), n);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u periodic and %u other message",
                                       "%u periodic and %u other messages", n),
                          self->n_periodic, n);
}

/**
 * quo_omitted_text:
 * @self: counts
 *
 * Returns: (transfer full) (nullable): a footnote such as “Not drawn in this period: 212 periodic
 *   and 35 other messages, of which 95 were lost.”; %NULL if nothing was omitted
 */
char *
quo_omitted_text (const QuoOmitted *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  guint n = self->n_periodic + self->n_other;

  if (n == 0)
    return NULL;

  g_autofree char *messages = count_messages (self);

  if (self->n_lost == 0)
    /* Translators: %s is a number of messages, such as “212 periodic messages”. */
    return g_strdup_printf (_ ("Not drawn in this period: %s."), messages);
  if (n == 1)
    /* Translators: %s is “1 message” or “1 periodic message”. */
    return g_strdup_printf (_ ("Not drawn in this period: %s, which was lost."), messages);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                       "Not drawn in this period: %s, of which %u was lost.",
                                       "Not drawn in this period: %s, of which %u were lost.",
                                       self->n_lost),
                          messages, self->n_lost);
}
