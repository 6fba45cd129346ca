/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rewrites the shapes of Jepsen's workloads as plain operations on keys, and as transactions. */

#include "history/formats/events.h"

#include "base/gettext.h"
#include "base/map.h"

typedef gboolean (*Rewrite) (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok);

/* Calls @rewrite with each invocation, and its completion if that succeeded, until it fails. */
static gboolean
for_all (QuoEventFile *file, Rewrite rewrite)
{
  for (guint32 i = 0; i < file->events->len; i++)
    {
      QuoFileEvent *call = quo_event_at (file, i);

      if (call->type == QUO_EVENT_INVOKE
          && !rewrite (file, call, quo_event_completion (file, call, QUO_EVENT_OK)))
        return FALSE;
    }

  return TRUE;
}

static QuoTerm
add_part (QuoTerms *terms, const char *name, QuoTerm key, QuoTerm value)
{
  const QuoTerm items[] = { quo_terms_add_word (terms, name), key, value };

  return quo_terms_add_collection (terms, QUO_TERM_IS_LIST, items, G_N_ELEMENTS (items));
}

static QuoTerm
add_list (QuoTerms *terms, const GArray *items)
{
  return quo_terms_add_collection (terms, QUO_TERM_IS_LIST, (gpointer) items->data, items->len);
}

/* Bank (jepsen.tests.bank): accounts become counters. */

static gboolean
is_not_transfer (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  return call->kind != QUO_VERB_TRANSFER;
}

static gboolean
reads_numbered_accounts (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  QuoTerms *terms = &file->terms;

  if (call->kind != QUO_OPERATION_READ || call->key != QUO_TERM_ABSENT || ok == NULL)
    return call->kind == QUO_OPERATION_READ && call->key == QUO_TERM_ABSENT;
  for (guint i = 0; i < quo_term_length (terms, ok->value); i++)
    if (!g_ascii_isdigit (quo_term_text (terms, quo_term_nth (terms, ok->value, i & ~1U))[0]))
      return FALSE;

  return quo_term_kind (terms, ok->value) == QUO_TERM_IS_MAP;
}

static gboolean
has_not_succeeded (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  return ok == NULL;
}

static gboolean
is_bank (QuoEventFile *file)
{
  if (quo_events_choice (file, QUO_CONVENTION_WORKLOAD) != QUO_WORKLOAD_DETECT)
    return quo_events_choice (file, QUO_CONVENTION_WORKLOAD) == QUO_WORKLOAD_BANK;

  return (quo_events_have (file, QUO_VERB_TRANSFER) && !for_all (file, is_not_transfer))
         || (file->options->initial == NULL && for_all (file, reads_numbered_accounts)
             && !for_all (file, has_not_succeeded));
}

/* JSON has to quote an account's number where it is the key of a map. */
static QuoTerm
account_of (QuoTerms *terms, QuoTerm term)
{
  return quo_term_kind (terms, term) == QUO_TERM_IS_STRING
           ? quo_terms_add_word (terms, quo_term_word (terms, term))
           : term;
}

static gboolean
rewrite_transfer (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  QuoTerms *terms = &file->terms;
  QuoTerm from = quo_term_get (terms, call->value, "from");
  QuoTerm to = quo_term_get (terms, call->value, "to");
  QuoTerm amount = quo_term_get (terms, call->value, "amount");
  QuoTerm parts[2];
  gint64 number;

  if (quo_term_is_nil (from) || quo_term_is_nil (to) || !quo_term_int (terms, amount, &number))
    return quo_events_fail (
      file, call->place, _ ("a transfer requires a map with “from”, “to” and an integer “amount”"));
  parts[0] = add_part (terms, "decrement", account_of (terms, from), amount);
  parts[1] = add_part (terms, "increment", account_of (terms, to), amount);
  call->value = quo_terms_add_collection (terms, QUO_TERM_IS_LIST, parts, G_N_ELEMENTS (parts));
  if (ok != NULL)
    ok->value = call->value;

  return TRUE;
}

/* Balances are a map from accounts, or in older tests a list. */
static gboolean
rewrite_balances (QuoEventFile *file, QuoFileEvent *ok)
{
  QuoTerms *terms = &file->terms;
  g_autoptr (GArray) parts = g_array_new (FALSE, FALSE, sizeof (QuoTerm));
  guint is_map = quo_term_kind (terms, ok->value) == QUO_TERM_IS_MAP;
  gboolean is_valid = is_map || quo_term_is_list (terms, ok->value);

  for (guint i = 0; is_valid && i < quo_term_length (terms, ok->value); i += 1 + is_map)
    {
      QuoTerm account
        = is_map ? account_of (terms, quo_term_nth (terms, ok->value, i)) : QUO_TERM_SMALL | i;
      QuoTerm balance = quo_term_nth (terms, ok->value, i + is_map);
      QuoTerm part = add_part (terms, "read", account, balance);
      gint64 number;

      is_valid = quo_term_is_nil (balance) || quo_term_int (terms, balance, &number);
      g_array_append_val (parts, part);
    }
  ok->value = add_list (terms, parts);

  return is_valid
         || quo_events_fail (file, ok->place,
                             _ ("a bank read must return a map from accounts to integer balances"));
}

static gboolean
rewrite_bank (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  guint8 kind = call->kind;

  call->kind = QUO_OPERATION_TRANSACTION;
  if (kind == QUO_VERB_TRANSFER)
    return rewrite_transfer (file, call, ok);
  if (kind != QUO_OPERATION_READ)
    return quo_events_fail (
      file, call->place,
      _ ("the bank workload has no operation “%s”; expected “read” or “transfer”"),
      quo_term_word (&file->terms, call->f));
  call->value = QUO_TERM_NIL;

  return ok == NULL || rewrite_balances (file, ok);
}

/* Transactions under other names, as in jepsen.tests.long-fork. */

static gboolean
is_micro_operations (QuoTerms *terms, QuoTerm value)
{
  for (guint i = 0; i < quo_term_length (terms, value); i++)
    {
      QuoTerm part = quo_term_nth (terms, value, i);

      if (!quo_term_is_list (terms, part) || quo_term_length (terms, part) != 3
          || quo_event_kind_named (quo_term_word (terms, quo_term_nth (terms, part, 0)))
               >= QUO_OPERATION_TRANSACTION)
        return FALSE;
    }

  return quo_term_is_list (terms, value) && quo_term_length (terms, value) > 0;
}

static gboolean
has_independent_parts (QuoTerms *terms, QuoTerm value)
{
  return quo_term_is_pair (terms, value)
         && is_micro_operations (terms, quo_term_nth (terms, value, 1));
}

static gboolean
has_micro_operations (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  /* The invocation of a read need not list the keys. */
  if (call->kind == QUO_OPERATION_READ && call->value == QUO_TERM_NIL
      && call->key == QUO_TERM_ABSENT)
    return ok == NULL || is_micro_operations (&file->terms, ok->value);

  return call->kind == QUO_OPERATION_TRANSACTION
         || (call->kind <= QUO_OPERATION_WRITE && call->key == QUO_TERM_ABSENT
             && (is_micro_operations (&file->terms, call->value)
                 || has_independent_parts (&file->terms, call->value)));
}

/* Turns [k [[:r x 1]]] into [[:r [k x] 1]]. */
static void
qualify_keys (QuoEventFile *file, QuoFileEvent *event)
{
  QuoTerms *terms = &file->terms;
  g_autoptr (GArray) parts = NULL;
  QuoTerm given = quo_term_nth (terms, event->value, 1);

  if (!has_independent_parts (terms, event->value))
    return;
  parts = g_array_new (FALSE, FALSE, sizeof (QuoTerm));
  for (guint i = 0; i < quo_term_length (terms, given); i++)
    {
      QuoTerm part = quo_term_nth (terms, given, i);
      const QuoTerm key[]
        = { quo_term_nth (terms, event->value, 0), quo_term_nth (terms, part, 1) };

      part = add_part (terms, quo_term_word (terms, quo_term_nth (terms, part, 0)),
                       quo_terms_add_collection (terms, QUO_TERM_IS_LIST, key, 2),
                       quo_term_nth (terms, part, 2));
      g_array_append_val (parts, part);
    }
  event->value = add_list (terms, parts);
  file->is_keyed = TRUE;
}

static gboolean
rewrite_transaction (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  call->kind = QUO_OPERATION_TRANSACTION;
  qualify_keys (file, call);
  if (ok != NULL)
    qualify_keys (file, ok);

  return TRUE;
}

/* Independent keys (jepsen.independent): every value is a pair of key and value. */

static gboolean
may_have_pair (const QuoFileEvent *call)
{
  return call->kind != QUO_OPERATION_TRANSACTION && call->key == QUO_TERM_ABSENT;
}

static gboolean
has_result (const QuoFileEvent *call)
{
  return quo_operation_is (call->kind, QUO_HAS_RESULT) || call->kind == QUO_VERB_DRAIN;
}

/* Returns the key of a pair, or nil unless that is an atom. */
static QuoTerm
atomic_key (const QuoTerms *terms, QuoTerm pair)
{
  return quo_term_is_pair (terms, pair) && quo_term_nth (terms, pair, 0) < QUO_TERM_COLLECTION
           ? quo_term_nth (terms, pair, 0)
           : QUO_TERM_NIL;
}

/* If all values are pairs but no read is invoked with a key, the pairs may be the values of one
 * register. Returns a read that is then stale because of a write to another key, or NULL. */
static const QuoFileEvent *
find_ambiguous_read (QuoEventFile *file)
{
  const QuoTerms *terms = &file->terms;
  g_auto (QuoMap) ends = { 0 }; /* of the latest write of each pair */
  g_autofree guint32 *latest_at = g_new0 (guint32, file->events->len);
  guint32 latest = 0; /* the latest invocation of a completed write */

  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *event = quo_event_at (file, i);
      QuoTerm key = atomic_key (terms, event->value);
      gint64 pair = quo_map_pair (key, quo_term_nth (terms, event->value, 1));
      guint32 write;

      latest_at[i] = latest;
      if (event->type == QUO_EVENT_INVOKE && event->kind == QUO_OPERATION_WRITE)
        quo_map_set (&ends, pair,
                     quo_event_completion (file, event, QUO_EVENT_OK) != NULL
                       ? MAX (event->partner, quo_map_get (&ends, pair))
                       : QUO_NO_EVENT_INDEX);
      if (event->type != QUO_EVENT_OK)
        continue;
      write = latest_at[event->partner];
      if (quo_event_at (file, event->partner)->kind == QUO_OPERATION_WRITE)
        latest = MAX (latest, event->partner);
      else if (quo_map_contains (&ends, pair) && quo_map_get (&ends, pair) < write
               && atomic_key (terms, quo_event_at (file, write)->value) != key)
        return event;
    }

  return NULL;
}

/* What the invocations say about keys. A pair whose key is nil says nothing. */
typedef struct
{
  const QuoFileEvent *bare;       /* it cannot have a key */
  const QuoFileEvent *keyed_read; /* [key nil] */
  gboolean has_pair;
  gboolean has_late_key;              /* nil, completed with a pair */
  gboolean has_late_read;             /* the same for a read */
  gboolean has_keyed_cas_or_addition; /* its value cannot be that of a register of pairs */
} Pairs;

static void
note_pair (QuoEventFile *file, const QuoFileEvent *call, Pairs *pairs)
{
  const QuoTerms *terms = &file->terms;
  const QuoFileEvent *ok = quo_event_completion (file, call, QUO_EVENT_OK);
  QuoTerm second = quo_term_nth (terms, call->value, 1);
  gboolean is_read = call->kind == QUO_OPERATION_READ;

  if (quo_term_is_nil (call->value) && !file->is_untimed
      && (ok == NULL || (is_read && quo_term_is_nil (ok->value))
          || !quo_term_is_nil (atomic_key (terms, ok->value))))
    {
      pairs->has_late_key = TRUE;
      pairs->has_late_read |= is_read && ok != NULL && !quo_term_is_nil (ok->value);
    }
  else if (is_read && !file->is_untimed ? !quo_term_is_list (terms, call->value)
                                        : !quo_term_is_pair (terms, call->value))
    pairs->bare = pairs->bare != NULL ? pairs->bare : call;
  else if (quo_term_is_nil (quo_term_nth (terms, call->value, 0)))
    return;
  else if (!is_read && (call->kind != QUO_OPERATION_CAS || quo_term_is_list (terms, second)))
    {
      pairs->has_pair = TRUE;
      pairs->has_keyed_cas_or_addition
        |= call->kind != QUO_OPERATION_WRITE && !quo_term_is_nil (atomic_key (terms, call->value));
    }
  else if (is_read && quo_term_is_pair (terms, call->value) && quo_term_is_nil (second))
    pairs->keyed_read = pairs->keyed_read != NULL ? pairs->keyed_read : call;
}

static gboolean
detect_pairs (QuoEventFile *file)
{
  Pairs pairs = { 0 };
  const QuoFileEvent *ambiguous;

  for (guint32 i = 0; i < file->events->len; i++)
    if (quo_event_at (file, i)->type == QUO_EVENT_INVOKE && may_have_pair (quo_event_at (file, i)))
      note_pair (file, quo_event_at (file, i), &pairs);
  if (pairs.bare != NULL && pairs.keyed_read != NULL && !file->is_untimed)
    return quo_events_fail (file, pairs.bare->place,
                            _ ("expected a [key value] pair, as on line %u; if the history has no "
                               "keys, use “--independent-keys no”"),
                            pairs.keyed_read->place.line);
  if (pairs.bare != NULL || (!pairs.has_pair && pairs.keyed_read == NULL))
    return TRUE;
  file->is_keyed = !pairs.has_late_key || pairs.keyed_read != NULL
                   || (pairs.has_late_read && pairs.has_keyed_cas_or_addition);
  ambiguous = file->is_keyed ? NULL : find_ambiguous_read (file);

  return ambiguous == NULL
         || quo_events_fail (file, ambiguous->place,
                             _ ("this read is stale if the pairs are the values of one register, "
                                "but they may be [key value] pairs; use “--independent-keys yes” "
                                "or “--independent-keys no”"));
}

static gboolean
split_pair (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  QuoTerms *terms = &file->terms;
  gboolean has_late_key = quo_term_is_nil (quo_term_nth (terms, call->value, 0)) && ok != NULL
                          && quo_term_is_pair (terms, ok->value);

  /* A read without a key or a result has no effect on any key. */
  if (!may_have_pair (call)
      || (quo_term_is_nil (call->value) && call->kind == QUO_OPERATION_READ
          && (ok == NULL || quo_term_is_nil (ok->value))))
    return TRUE;
  if (!(has_late_key && quo_term_is_nil (call->value))
      && (!quo_term_is_list (terms, call->value) || quo_term_length (terms, call->value) == 0
          || quo_term_length (terms, call->value) > 2))
    return quo_events_fail (file, call->place, _ ("expected a [key value] pair"));
  call->key = quo_term_nth (terms, has_late_key ? ok->value : call->value, 0);
  call->value = quo_term_nth (terms, call->value, 1);
  if (ok == NULL)
    return TRUE;
  if (has_result (call) && !quo_term_is_nil (ok->value)
      && (!quo_term_is_pair (terms, ok->value)
          || (call->key < QUO_TERM_COLLECTION && quo_term_nth (terms, ok->value, 0) != call->key)))
    return quo_events_fail (
      file, ok->place,
      _ ("expected a [key value] pair with the same key as the invocation on line %u; if the "
         "history has no keys, use “--independent-keys no”"),
      call->place.line);
  ok->value
    = quo_term_is_pair (terms, ok->value) ? quo_term_nth (terms, ok->value, 1) : QUO_TERM_NIL;

  return TRUE;
}

/* In Porcupine's key-value tests, "get" returns a string that "append" extends. */
static gboolean
is_not_get (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  return call->kind != QUO_OPERATION_READ || quo_term_word (&file->terms, call->f)[0] != 'g';
}

static gboolean
reads_no_list (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  return call->kind != QUO_OPERATION_READ || ok == NULL
         || !quo_term_has_elements (&file->terms, ok->value);
}

static gboolean
reads_no_string (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  return call->kind != QUO_OPERATION_READ || ok == NULL
         || quo_term_kind (&file->terms, ok->value) != QUO_TERM_IS_STRING;
}

static gboolean
reads_no_number (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  return call->kind != QUO_OPERATION_READ || ok == NULL
         || quo_term_kind (&file->terms, ok->value) != QUO_TERM_IS_NUMBER;
}

static gboolean
fit_workload (QuoEventFile *file, QuoFileEvent *call, QuoFileEvent *ok)
{
  if (call->kind == QUO_VERB_TRANSFER)
    return quo_events_fail (file, call->place, _ ("a transfer requires the bank workload"));
  if (call->kind == QUO_VERB_KAFKA)
    return quo_events_fail (file, call->place, _ ("“%s” requires the kafka workload"),
                            quo_term_word (&file->terms, call->f));
  if (call->kind == QUO_OPERATION_WRITE
      && quo_events_choice (file, QUO_CONVENTION_WORKLOAD) == QUO_WORKLOAD_SET)
    call->kind = QUO_OPERATION_ADD;

  return TRUE;
}

gboolean
quo_events_rewrite (QuoEventFile *file)
{
  guint pairs = quo_events_choice (file, QUO_CONVENTION_INDEPENDENT_KEYS);

  if (file->is_kafka)
    return quo_events_rewrite_kafka (file);
  file->is_bank = file->header == NULL && is_bank (file);
  if (file->is_bank)
    return quo_events_fill_holes (file) && for_all (file, rewrite_bank);
  if (for_all (file, has_micro_operations))
    {
      quo_events_find_open_parts (file);
      return for_all (file, rewrite_transaction);
    }

  file->is_keyed = pairs == QUO_READING_YES;
  if ((pairs == QUO_READING_USUAL && file->has_collections && !detect_pairs (file))
      || (file->is_keyed && !for_all (file, split_pair)))
    return FALSE;
  file->is_text = (!for_all (file, is_not_get) || !for_all (file, reads_no_string))
                  && for_all (file, reads_no_list);
  /* Assumption "unmarked-final-reads": Jepsen's text log does not say which reads of a set are its
   * final ones. */
  if (file->is_log && quo_events_have (file, QUO_OPERATION_ADD) && !for_all (file, reads_no_number))
    quo_events_note (file, "unmarked-final-reads", "%s",
                     _ ("A text log does not mark final reads."));

  return for_all (file, fit_workload) && quo_events_fill_holes (file)
         && quo_events_expand_drains (file);
}
