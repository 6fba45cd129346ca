/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/captions/cause.h"

#include "base/gettext.h"
#include "sim/describe.h"
#include "sim/scan.h"
#include "story/reasons-harm.h"

/* Returns how many transactions have a note with @meaning, and gives the last of them. */
static guint
count_transactions (QuoTrace *trace, QuoMeaning meaning, gint64 *ret_last)
{
  g_auto (QuoMap) seen = { 0 };
  QuoNote note;

  quo_each_note (event, trace, meaning, 0, &note)
    if (quo_map_set (&seen, note.number, TRUE))
      *ret_last = note.number;
  return seen.len;
}

/* Returns the outcome of a run whose only failure is one abort that one lost message caused, or
 * NULL for any other run. */
char *
quo_caption_abort (QuoRun *run, const QuoAnswer *answer)
{
  QuoTrace *trace = quo_run_trace (run);
  gint64 aborted = 0, committed = 0;

  if (!quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_COMMIT)
      || answer->service.n_served + 1 < answer->service.n_operations)
    return NULL;

  QuoHarm harm = quo_answer_harm (answer, answer->main, run);

  if (harm.finding != NULL || harm.message == QUO_NO_EVENT
      || count_transactions (trace, QUO_MEANS_ABORTED, &aborted) != 1
      || quo_trace_transaction (trace, quo_trace_cause (trace, harm.message)) != aborted)
    return NULL;

  guint n = count_transactions (trace, QUO_MEANS_COMMITTED, &committed);
  g_autoptr (GString) message = g_string_new (NULL), detail = g_string_new (NULL);
  GString *text = g_string_new (NULL);
  char from[32], to[32];
  QuoEvent send;

  quo_trace_read (trace, quo_trace_cause (trace, harm.message), &send);
  quo_describe_message_parts (trace, &send, message, detail);
  /* Translators: the number of a transaction, a message, its sender and its receiver. */
  g_string_printf (text, _ ("T%u aborted because “%s” from %s to %s was lost."), (guint) aborted,
                   message->str, quo_trace_label (trace, send.node, from),
                   quo_trace_label (trace, send.to, to));
  if (n > 0)
    g_string_append_c (text, ' ');
  if (n == 1)
    g_string_append_printf (text, _ ("T%u committed."), (guint) committed);
  else if (n > 1)
    g_string_append_printf (text,
                            ngettext ("%u other transaction committed.",
                                      "%u other transactions committed.", n),
                            n);
  return g_string_free (text, FALSE);
}

/* The faults that merely expose an injected bug are left to the picture. */
static char *
name_members (const QuoAnswerCause *cause)
{
  const QuoCauseMember *first = &g_array_index (cause->members, QuoCauseMember, 0);

  if (g_str_has_prefix (first->path, "fault"))
    return g_strdup (first->text);
  /* Translators: %s is a sentence, such as “S1 crashed at 1 s”. */
  return g_strdup_printf (_ ("Cause: %s"), cause->brief);
}

/* Returns the cause of @finding, or of the failed operations if it is not bad. Returns NULL if no
 * cause is known, or if the notes of a figure state that of a violation. */
char *
quo_caption_cause (QuoRun *run, const QuoAnswer *answer, const QuoFinding *finding)
{
  if (finding->standing == QUO_STANDING_HARM)
    return g_strdup (finding->cause);
  if (quo_run_scenario (run) == NULL)
    return NULL;

  QuoHarm harm = quo_answer_harm (answer, finding, run);

  if (quo_harm_is_missed_message (&harm, run))
    return NULL;
  if (harm.cause != NULL && harm.cause->members->len > 0)
    return name_members (harm.cause);
  if (harm.finding == NULL || (harm.cause != NULL && harm.cause->mechanism != NULL))
    return NULL;
  return g_strdup (finding->cause);
}
