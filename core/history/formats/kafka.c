/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Rewrites the operations of jepsen.tests.kafka as transactions on lists of [offset message] pairs.
 * A send appends a pair, and a poll reads some. An assignment or a subscription writes the list of
 * its keys to a register.
 */

#include "history/formats/events.h"

#include "base/gettext.h"

static gboolean
has_kafka_step (QuoEventFile *file, QuoTerm steps)
{
  QuoTerms *terms = &file->terms;
  QuoTerm first = quo_term_nth (terms, steps, 0);
  const char *name = quo_term_word (terms, quo_term_nth (terms, first, 0));

  return g_str_equal (name, "send") || g_str_equal (name, "poll");
}

gboolean
quo_events_are_kafka (QuoEventFile *file)
{
  guint workload = quo_events_choice (file, QUO_CONVENTION_WORKLOAD);

  if (workload != QUO_WORKLOAD_DETECT
      || !(quo_events_have (file, QUO_VERB_KAFKA)
           || quo_events_have (file, QUO_OPERATION_TRANSACTION)))
    return workload == QUO_WORKLOAD_KAFKA && file->header == NULL;
  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *call = quo_event_at (file, i);

      if (call->type == QUO_EVENT_INVOKE
          && (call->kind == QUO_VERB_KAFKA
              || (call->kind == QUO_OPERATION_TRANSACTION && has_kafka_step (file, call->value))))
        return TRUE;
    }

  return FALSE;
}

static void
add_part (QuoTerms *terms, GArray *parts, const char *name, QuoTerm key, QuoTerm value)
{
  const QuoTerm items[] = { quo_terms_add_word (terms, name), key, value };
  QuoTerm part = quo_terms_add_collection (terms, QUO_TERM_IS_LIST, items, G_N_ELEMENTS (items));

  g_array_append_val (parts, part);
}

/* JSON has to quote a number where it is the key of a map. */
static QuoTerm
key_of (QuoTerms *terms, QuoTerm term)
{
  return quo_term_kind (terms, term) == QUO_TERM_IS_STRING
           ? quo_terms_add_word (terms, quo_term_word (terms, term))
           : term;
}

static gboolean
is_entry (QuoTerms *terms, QuoTerm pair)
{
  gint64 offset;

  return quo_term_is_pair (terms, pair)
         && quo_term_int (terms, quo_term_nth (terms, pair, 0), &offset) && offset >= 0
         && offset < G_MAXINT64;
}

static gboolean
add_poll (QuoTerms *terms, GArray *parts, QuoTerm results)
{
  if (quo_term_kind (terms, results) != QUO_TERM_IS_MAP)
    return quo_term_is_nil (results);
  for (guint i = 0; i < quo_term_length (terms, results); i += 2)
    {
      QuoTerm pairs = quo_term_nth (terms, results, i + 1);

      if (!quo_term_is_list (terms, pairs) && !quo_term_is_nil (pairs))
        return FALSE;
      for (guint k = 0; k < quo_term_length (terms, pairs); k++)
        if (!is_entry (terms, quo_term_nth (terms, pairs, k)))
          return FALSE;
      if (quo_term_length (terms, pairs) > 0)
        add_part (terms, parts, "read", key_of (terms, quo_term_nth (terms, results, i)), pairs);
    }

  return TRUE;
}

static gboolean
add_step (QuoTerms *terms, GArray *parts, QuoTerm step, gboolean is_ok)
{
  const char *name = quo_term_word (terms, quo_term_nth (terms, step, 0));
  QuoTerm sent = quo_term_nth (terms, step, 2);
  const QuoTerm unplaced[] = { QUO_TERM_NIL, sent };

  if (g_str_equal (name, "poll"))
    return !is_ok || add_poll (terms, parts, quo_term_nth (terms, step, 1));
  if (!g_str_equal (name, "send") || quo_term_is_nil (sent))
    return FALSE;
  if (!is_ok || !quo_term_is_pair (terms, sent))
    sent = quo_terms_add_collection (terms, QUO_TERM_IS_LIST, unplaced, 2);
  add_part (terms, parts, "append", key_of (terms, quo_term_nth (terms, step, 1)), sent);

  return is_entry (terms, sent) || quo_term_is_nil (quo_term_nth (terms, sent, 0));
}

/* Jepsen's final polls follow an assignment that seeks to the beginning. Those of Maelstrom may
 * have no result at all, and then show nothing. */
static void
mark_final_poll (QuoEventFile *file, QuoFileEvent *call, gboolean *has_sought, gboolean *is_blank)
{
  QuoTerms *terms = &file->terms;
  QuoFileEvent *ok = quo_event_completion (file, call, QUO_EVENT_OK);
  QuoTerm first = quo_term_nth (terms, ok != NULL ? ok->value : QUO_TERM_NIL, 0);

  *has_sought |= call->is_final;
  call->is_final
    = *has_sought && quo_term_kind (terms, quo_term_nth (terms, first, 1)) == QUO_TERM_IS_MAP;
  *is_blank |= *has_sought && quo_term_length (terms, first) == 1
               && g_str_equal (quo_term_word (terms, quo_term_nth (terms, first, 0)), "poll");
  if (call->partner != QUO_NO_EVENT_INDEX)
    quo_event_at (file, call->partner)->is_final = FALSE;
}

static gboolean
rewrite (QuoEventFile *file, QuoFileEvent *call, GArray *parts)
{
  QuoTerms *terms = &file->terms;
  QuoFileEvent *ok = quo_event_completion (file, call, QUO_EVENT_OK);
  const QuoFileEvent *event = ok != NULL && !quo_term_is_nil (ok->value) ? ok : call;
  g_autofree char *name = g_strdup (quo_term_word (terms, call->f));
  gboolean is_assignment = g_str_equal (name, "assign");
  gboolean is_valid = quo_term_has_elements (terms, event->value);

  if (call->kind != QUO_VERB_KAFKA && call->kind != QUO_OPERATION_TRANSACTION)
    return quo_events_fail (file, call->place, _ ("the kafka workload has no operation “%s”"),
                            name);
  if (g_str_equal (name, "crash") || g_str_equal (name, "debug-topic-partitions"))
    is_valid = TRUE;
  else if (is_assignment || g_str_equal (name, "subscribe"))
    add_part (terms, parts, "write",
              quo_terms_add_word (terms, is_assignment ? QUO_KAFKA_ASSIGNMENT : "subscription"),
              event->value);
  else
    for (guint i = 0; is_valid && i < quo_term_length (terms, event->value); i++)
      is_valid = add_step (terms, parts, quo_term_nth (terms, event->value, i), event == ok);
  if (!is_valid)
    return quo_events_fail (file, event->place,
                            _ ("invalid value for “%s” in the kafka workload; expected a list of "
                               "keys, of [:send key [offset message]], or of "
                               "[:poll {key [[offset message] …]}]"),
                            name);
  call->kind = QUO_OPERATION_TRANSACTION;
  call->value
    = quo_terms_add_collection (terms, QUO_TERM_IS_LIST, (gpointer) parts->data, parts->len);
  if (ok != NULL)
    ok->value = call->value;

  return TRUE;
}

/* Whether @end has polled messages, or offsets of sends that may have committed. */
static gboolean
has_results (QuoTerms *terms, const QuoFileEvent *end)
{
  QuoTerm steps = end->value;

  for (guint i = 0; i < quo_term_length (terms, steps); i++)
    {
      QuoTerm results = quo_term_nth (terms, quo_term_nth (terms, steps, i), 1);

      if (quo_term_kind (terms, results) == QUO_TERM_IS_MAP && quo_term_length (terms, results) > 0)
        return TRUE;
      if (end->type != QUO_EVENT_FAIL
          && is_entry (terms, quo_term_nth (terms, quo_term_nth (terms, steps, i), 2)))
        return TRUE;
    }

  return FALSE;
}

gboolean
quo_events_rewrite_kafka (QuoEventFile *file)
{
  g_autoptr (GArray) parts = g_array_new (FALSE, FALSE, sizeof (QuoTerm));
  gboolean has_sought = FALSE, has_blank_poll = FALSE, ignores_results = FALSE;

  for (guint32 i = 0; i < file->events->len; i++)
    {
      QuoFileEvent *call = quo_event_at (file, i);

      if (call->type != QUO_EVENT_INVOKE)
        continue;
      if (call->partner != QUO_NO_EVENT_INDEX
          && quo_event_completion (file, call, QUO_EVENT_OK) == NULL)
        ignores_results |= has_results (&file->terms, quo_event_at (file, call->partner));
      mark_final_poll (file, call, &has_sought, &has_blank_poll);
      if (!rewrite (file, call, g_array_set_size (parts, 0)))
        return FALSE;
    }
  /* Assumption "ignored-results": The results of failed or indeterminate operations on a Kafka log
   * are ignored. */
  if (ignores_results)
    quo_events_note (file, "ignored-results", "%s",
                     _ ("The results of failed or indeterminate operations are ignored."));
  /* Assumption "blank-final-polls": A final poll succeeded without a result, as in Maelstrom. */
  if (has_blank_poll)
    quo_events_note (file, "blank-final-polls", "%s",
                     _ ("A final poll succeeded without a result, as in Maelstrom."));

  return TRUE;
}
