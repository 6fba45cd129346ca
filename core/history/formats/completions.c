/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Compares each completion with its invocation, and the timestamps with the order of events. */

#include "history/formats/events.h"

#include "base/gettext.h"
#include "history/formats/reader-private.h"

/* Larger sets and maps are not compared, because that takes quadratic time. */
#define N_UNORDERED_MAX 64

typedef enum
{
  AGREES,
  HAS_OTHER_SHAPE, /* such as an acknowledgment in place of the written value */
  CONTRADICTS
} Match;

/* Counts the events that one warning is about. */
typedef struct
{
  guint n;
  guint first_line;
} Tally;

typedef struct
{
  Tally arguments;
  Tally transactions;
} Tallies;

static void
count (Tally *tally, const QuoFileEvent *event)
{
  if (tally->n++ == 0)
    tally->first_line = event->place.line;
}

static Match compare (QuoTerms *terms, QuoTerm invoked, QuoTerm completed);

/* @step: 1 for sets, 2 for maps. A completion may add members. */
static Match
compare_unordered (QuoTerms *terms, QuoTerm invoked, QuoTerm completed, guint step)
{
  guint n = quo_term_length (terms, completed);
  Match match = AGREES;

  for (guint i = 0; i < quo_term_length (terms, invoked) && n <= N_UNORDERED_MAX; i += step)
    {
      QuoTerm member = quo_term_nth (terms, invoked, i);
      Match found = HAS_OTHER_SHAPE;

      for (guint k = 0; k < n && found == HAS_OTHER_SHAPE; k += step)
        if (compare (terms, member, quo_term_nth (terms, completed, k)) == AGREES)
          found = step == 1 ? AGREES
                            : compare (terms, quo_term_nth (terms, invoked, i + 1),
                                       quo_term_nth (terms, completed, k + 1));
      match = MAX (match, found);
    }

  return match;
}

/* 1 and 1.0 are one number. Integers are not rounded. */
static gboolean
is_same_number (QuoTerms *terms, QuoTerm one, QuoTerm other)
{
  double number = g_ascii_strtod (quo_term_text (terms, one), NULL);
  double other_number = g_ascii_strtod (quo_term_text (terms, other), NULL);
  gint64 integers[2];

  if (quo_term_int (terms, one, &integers[0]) && quo_term_int (terms, other, &integers[1]))
    return integers[0] == integers[1];

  return number <= other_number && number >= other_number;
}

/* Nil agrees with anything: either event may leave a value out. */
static Match
compare (QuoTerms *terms, QuoTerm invoked, QuoTerm completed)
{
  QuoTermKind kind = quo_term_kind (terms, invoked);
  Match match = AGREES;

  if (invoked == completed || quo_term_is_nil (invoked) || quo_term_is_nil (completed))
    return AGREES;
  if (kind != quo_term_kind (terms, completed))
    return HAS_OTHER_SHAPE;
  if (kind == QUO_TERM_IS_SET || kind == QUO_TERM_IS_MAP)
    return compare_unordered (terms, invoked, completed, kind == QUO_TERM_IS_MAP ? 2 : 1);
  if (kind != QUO_TERM_IS_LIST)
    return kind == QUO_TERM_IS_NUMBER && is_same_number (terms, invoked, completed) ? AGREES
                                                                                    : CONTRADICTS;
  if (quo_term_length (terms, invoked) != quo_term_length (terms, completed))
    return HAS_OTHER_SHAPE;
  for (guint i = 0; i < quo_term_length (terms, invoked); i++)
    {
      Match item
        = compare (terms, quo_term_nth (terms, invoked, i), quo_term_nth (terms, completed, i));

      match = MAX (match, item);
    }

  return match;
}

gboolean
quo_terms_agree (QuoTerms *terms, QuoTerm invoked, QuoTerm completed)
{
  return compare (terms, invoked, completed) == AGREES;
}

static gboolean
check_argument (QuoEventFile *file, const QuoFileEvent *call, QuoFileEvent *ok, Tallies *tallies)
{
  Match match = compare (&file->terms, call->value, ok->value);

  /* The completion of an addition or an append may report the new state. */
  if (match == CONTRADICTS
      && (call->kind == QUO_OPERATION_WRITE || call->kind == QUO_OPERATION_CAS
          || call->kind == QUO_OPERATION_ENQUEUE || call->kind == QUO_VERB_TRANSFER))
    return quo_events_fail (file, ok->place,
                            _ ("this completion has a different value than its invocation on "
                               "line %u"),
                            call->place.line);
  /* An increment without an amount adds 1, and its completion may be the new state too. */
  if (match != AGREES
      || ((call->kind == QUO_OPERATION_INCREMENT || call->kind == QUO_OPERATION_DECREMENT)
          && quo_term_is_nil (call->value) && ok->value != (QUO_TERM_SMALL | 1)
          && quo_term_kind (&file->terms, ok->value) == QUO_TERM_IS_NUMBER))
    count (call->kind == QUO_OPERATION_TRANSACTION ? &tallies->transactions : &tallies->arguments,
           ok);

  return TRUE;
}

static gboolean
check_completion (QuoEventFile *file, QuoFileEvent *end, Tallies *tallies)
{
  QuoFileEvent *call = quo_event_at (file, end->partner);

  if (end->f != QUO_TERM_ABSENT && end->kind != call->kind)
    return quo_events_fail (file, end->place,
                            _ ("this completion of “%s” does not match the operation invoked on "
                               "line %u"),
                            quo_term_word (&file->terms, end->f), call->place.line);
  if (compare (&file->terms, call->key, end->key) != AGREES)
    return quo_events_fail (file, end->place,
                            _ (
                              "this completion has a different key than its invocation on line %u"),
                            call->place.line);
  if (quo_term_is_nil (call->key) && !quo_term_is_nil (end->key))
    call->key = end->key;

  if (end->type != QUO_EVENT_OK || file->is_kafka)
    return TRUE;
  if (!quo_operation_is (call->kind, QUO_HAS_RESULT) && call->kind != QUO_VERB_DRAIN)
    return file->header != NULL || check_argument (file, call, end, tallies);
  if (end->value == QUO_TERM_ABSENT)
    {
      end->type = QUO_EVENT_INFO;
      end->lacks_result = TRUE;
    }

  return TRUE;
}

/* Whether @event is an invocation, or a completion that may precede one in the real-time order. */
static gboolean
is_ordered (const QuoEventFile *file, const QuoFileEvent *event)
{
  return event->type <= QUO_EVENT_OK
         || (event->type == QUO_EVENT_FAIL
             && quo_event_at (file, event->partner)->kind == QUO_OPERATION_CAS);
}

/* Returns @event if it has a time, and otherwise the other event of its operation, or NULL. */
static const QuoFileEvent *
find_timed (const QuoEventFile *file, const QuoFileEvent *event)
{
  if (event->has_time)
    return event;
  if (event->partner == QUO_NO_EVENT_INDEX || !quo_event_at (file, event->partner)->has_time)
    return NULL;

  return quo_event_at (file, event->partner);
}

/* Only the order between a completion and an invocation affects the real-time order. Without a time
 * of its own, a completion is no earlier than its invocation, and the reverse. */
static void
check_timestamps (QuoEventFile *file)
{
  QuoTime last_completion = G_MININT64;
  QuoTime last_invocation = G_MININT64;
  Tally early = { 0 };

  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *event = quo_event_at (file, i);
      const QuoFileEvent *timed = is_ordered (file, event) ? find_timed (file, event) : NULL;

      if (timed == NULL)
        continue;
      if (event->type == QUO_EVENT_INVOKE)
        {
          if (timed->time < last_completion)
            count (&early, event);
          if (event->has_time)
            last_invocation = MAX (last_invocation, event->time);
          continue;
        }
      if (event->has_time && event->time < last_invocation)
        count (&early, event);
      last_completion = MAX (last_completion, timed->time);
    }
  /* Assumption "timestamp-order": The order of the lines contradicts their timestamps. */
  if (early.n > 0)
    quo_events_note (
      file, QUO_ASSUME_TIMESTAMP_ORDER,
      g_dngettext (GETTEXT_PACKAGE,
                   "The timestamp of %u event (line %u) is out of order. Sort the events by time, "
                   "or remove the timestamps if the order of the lines is right.",
                   "The timestamps of %u events (first on line %u) are out of order. Sort the "
                   "events by time, or remove the timestamps if the order of the lines is right.",
                   early.n),
      early.n, early.first_line);
}

static void
report (QuoEventFile *file, const Tallies *tallies)
{
  /* Assumption "changed-arguments": An update has different values in its invocation and its
   * completion. The value in the invocation is used. */
  if (tallies->arguments.n > 0)
    quo_events_note (file, "changed-arguments",
                     g_dngettext (GETTEXT_PACKAGE,
                                  "%u update (line %u) has different values in its invocation "
                                  "and its completion. The value in the invocation is used.",
                                  "%u updates (first on line %u) have different values in their"
                                  " invocations and their completions. The values in the "
                                  "invocations are used.",
                                  tallies->arguments.n),
                     tallies->arguments.n, tallies->arguments.first_line);
  /* Assumption "changed-transactions": A transaction lists different operations in its invocation
   * and its completion. */
  if (tallies->transactions.n > 0)
    quo_events_note (
      file, "changed-transactions",
      g_dngettext (GETTEXT_PACKAGE,
                   "%u transaction (line %u) lists different operations in its invocation and its "
                   "completion. The operations in the completion are used.",
                   "%u transactions (first on line %u) list different operations in their "
                   "invocations and their completions. The operations in the completions are used.",
                   tallies->transactions.n),
      tallies->transactions.n, tallies->transactions.first_line);
}

/* Whether @call may have stored a value that neither of its events states. That is not nil. */
static gboolean
lacks_argument (const QuoEventFile *file, const QuoFileEvent *call)
{
  const QuoFileEvent *end
    = call->partner != QUO_NO_EVENT_INDEX ? quo_event_at (file, call->partner) : NULL;
  gboolean stores
    = quo_operation_is (call->kind, QUO_REPLACES) || quo_operation_is (call->kind, QUO_INSERTS);

  return stores && call->value == QUO_TERM_ABSENT
         && (end == NULL || (end->type != QUO_EVENT_FAIL && end->value == QUO_TERM_ABSENT));
}

/* Refuses a completion that contradicts its invocation, and records lesser differences. */
gboolean
quo_events_check_completions (QuoEventFile *file)
{
  Tallies tallies = { 0 };

  file->is_kafka = quo_events_are_kafka (file);
  for (guint32 i = 0; i < file->events->len; i++)
    {
      QuoFileEvent *event = quo_event_at (file, i);

      if (event->type != QUO_EVENT_INVOKE && event->type != QUO_EVENT_NEMESIS
          && !check_completion (file, event, &tallies))
        return FALSE;
      if (event->type == QUO_EVENT_INVOKE && !file->is_kafka && lacks_argument (file, event))
        return quo_events_fail (file, event->place,
                                _ ("this update has no “value”; add the value that it stores, or "
                                   "nil if it leaves the key empty"));
    }
  report (file, &tallies);
  if (!file->is_untimed && file->has_times
      && (file->header == NULL || quo_header_has_timestamps (file->header)))
    check_timestamps (file);

  return TRUE;
}
