/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A client may leave nil in the argument of an update, and report the value only in the completion.
 * Knossos then uses the completion. An indeterminate update has none, so it may have had any value
 * that agrees with its invocation. Where the results leave a choice, a violation is not certain.
 */

#include "base/gettext.h"
#include "history/formats/events.h"
#include "json/print.h"

typedef struct
{
  QuoEventFile *file;
  GHashTable *known;
  GPtrArray *open;      /* indeterminate updates without a value */
  GPtrArray *unmatched; /* those of them that fit no result so far */
  gboolean has_guessed;
} Holes;

static gboolean
has_hole (const QuoTerms *terms, QuoTerm term)
{
  for (guint i = 0; i < quo_term_length (terms, term); i++)
    if (has_hole (terms, quo_term_nth (terms, term, i)))
      return TRUE;

  return quo_term_is_nil (term);
}

/* @may_grow: whether the members that @completed adds to a set or a map belong to the argument */
static QuoTerm
fill (QuoTerms *terms, QuoTerm invoked, QuoTerm completed, gboolean may_grow)
{
  guint n = quo_term_length (terms, invoked);
  g_autofree QuoTerm *items = NULL;
  gboolean is_changed = FALSE;

  if (invoked < QUO_TERM_COLLECTION || quo_term_is_nil (completed))
    return quo_term_is_nil (invoked) && !quo_term_is_nil (completed) ? completed : invoked;
  if (!quo_term_is_list (terms, invoked))
    return has_hole (terms, invoked) || (may_grow && quo_term_length (terms, completed) > n)
             ? completed
             : invoked;
  items = g_new (QuoTerm, n + 1);
  for (guint i = 0; i < n; i++)
    {
      QuoTerm item = quo_term_nth (terms, invoked, i);

      items[i] = fill (terms, item, quo_term_nth (terms, completed, i), may_grow);
      is_changed |= items[i] != item;
    }

  return is_changed ? quo_terms_add_collection (terms, QUO_TERM_IS_LIST, items, n) : invoked;
}

static gboolean
has_argument (const QuoFileEvent *call)
{
  return call->type == QUO_EVENT_INVOKE
         && (quo_operation_is (call->kind, QUO_REPLACES | QUO_INSERTS)
             || call->kind == QUO_OPERATION_REMOVE || call->kind == QUO_VERB_TRANSFER);
}

static gboolean
adds_element (const QuoFileEvent *call)
{
  return call->kind == QUO_OPERATION_ADD || call->kind == QUO_OPERATION_APPEND;
}

/* The register test of etcd invokes a compare-and-set as [nil [old new]], where nil is the version
 * that it creates. A plain register cannot check that, so every [version value] loses its version. */
static void
drop_versions (QuoEventFile *file)
{
  QuoTerms *terms = &file->terms;
  gboolean has_cas = FALSE;
  gboolean has_version = FALSE;

  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *call = quo_event_at (file, i);
      const QuoFileEvent *ok = quo_event_completion (file, call, QUO_EVENT_OK);

      if (!has_argument (call))
        continue;
      if (call->kind > QUO_OPERATION_CAS || !quo_term_is_pair (terms, call->value)
          || quo_term_nth (terms, call->value, 0) != QUO_TERM_NIL)
        return;
      has_cas |= call->kind == QUO_OPERATION_CAS
                 && quo_term_is_pair (terms, quo_term_nth (terms, call->value, 1));
      has_version |= ok != NULL && !quo_term_is_nil (quo_term_nth (terms, ok->value, 0));
    }
  if (!has_cas || !has_version)
    return;
  for (guint32 i = 0; i < file->events->len; i++)
    {
      QuoFileEvent *event = quo_event_at (file, i);

      if (event->type != QUO_EVENT_NEMESIS && quo_term_is_pair (terms, event->value))
        event->value = quo_term_nth (terms, event->value, 1);
    }
  /* Assumption "ignored-versions": Values are read as pairs of a version and a value, and the
   * versions are not checked. */
  quo_events_note (
    file, "ignored-versions", "%s",
    _ ("Values are read as [version value] pairs, and the versions are not checked."));
}

/* Returns whether @value is new to @known on @key. */
static gboolean
learn (QuoTerms *terms, GHashTable *known, QuoTerm key, QuoTerm value)
{
  g_autoptr (QuoJson) pair = quo_json_new_array ();

  quo_json_append (pair, quo_term_to_json (terms, key, NULL));
  quo_json_append (pair, quo_term_to_json (terms, value, NULL));

  return g_hash_table_add (known, quo_json_to_line (pair));
}

static gboolean
fits (QuoTerms *terms, const QuoFileEvent *call, QuoTerm key, QuoTerm value)
{
  QuoTerm written
    = call->kind == QUO_OPERATION_CAS ? quo_term_nth (terms, call->value, 1) : call->value;

  return quo_terms_agree (terms, call->key, key) && quo_terms_agree (terms, written, value);
}

/* Gives a value that no other update explains to the earliest open update that fits. Another update
 * that fits may have written it too. */
static void
attribute (Holes *self, QuoTerm key, QuoTerm value)
{
  QuoTerms *terms = &self->file->terms;

  if (has_hole (terms, value))
    return;
  for (guint i = self->unmatched->len; i-- > 0;)
    if (fits (terms, self->unmatched->pdata[i], key, value))
      g_ptr_array_remove_index_fast (self->unmatched, i);
  if (!learn (terms, self->known, key, value))
    return;
  for (guint i = 0; i < self->open->len; i++)
    {
      QuoFileEvent *call = self->open->pdata[i];
      QuoTerm pair[] = { quo_term_nth (terms, call->value, 0), value };

      if (!fits (terms, call, key, value))
        continue;
      g_ptr_array_remove_index (self->open, i);
      for (guint k = i; k < self->open->len; k++)
        self->has_guessed |= fits (terms, self->open->pdata[k], key, value);
      /* What a compare-and-set expected is known only if the invocation says so. */
      if (call->kind == QUO_OPERATION_CAS
          && (call->value < QUO_TERM_COLLECTION || has_hole (terms, pair[0])))
        call->kind = QUO_OPERATION_WRITE;
      call->value = call->kind == QUO_OPERATION_CAS
                      ? quo_terms_add_collection (terms, QUO_TERM_IS_LIST, pair, 2)
                      : value;
      return;
    }
}

static gboolean
is_indeterminate (const QuoEventFile *file, const QuoFileEvent *call)
{
  return call->type == QUO_EVENT_INVOKE && quo_event_completion (file, call, QUO_EVENT_OK) == NULL
         && quo_event_completion (file, call, QUO_EVENT_FAIL) == NULL;
}

/* quo_check() reports no violation of a history with this note. */
static void
note_unknown_arguments (QuoEventFile *file)
{
  /* Assumption "unknown-arguments": The value of an indeterminate update is unknown. */
  quo_events_note (file, "unknown-arguments", "%s",
                   _ ("The value of an indeterminate update is unknown."));
}

static gboolean
is_open (QuoEventFile *file, const QuoFileEvent *call)
{
  return has_argument (call) && is_indeterminate (file, call)
         && has_hole (&file->terms, call->value);
}

/* Attributes what the successful completion @ok has observed. */
static gboolean
observe (Holes *self, const QuoFileEvent *ok)
{
  QuoEventFile *file = self->file;
  QuoTerms *terms = &file->terms;
  const QuoFileEvent *call = quo_event_at (file, ok->partner);
  const QuoFileEvent *first = self->open->pdata[0];
  gboolean is_read = call->kind == QUO_OPERATION_READ;

  if (is_read && first->kind == QUO_OPERATION_ADD
      && quo_term_kind (terms, ok->value) == QUO_TERM_IS_NUMBER)
    return quo_events_fail (file, first->place,
                            _ ("an indeterminate addition to a counter requires an amount"));
  if (call->kind == QUO_VERB_DRAIN || (is_read && adds_element (first)))
    for (guint i = 0; i < quo_term_length (terms, ok->value); i++)
      attribute (self, call->key, quo_term_nth (terms, ok->value, i));
  else if (quo_operation_is (call->kind, QUO_HAS_RESULT))
    attribute (self, call->key, ok->value);
  else if (call->kind == QUO_OPERATION_CAS)
    attribute (self, call->key, quo_term_nth (terms, call->value, 0));

  return TRUE;
}

/* @fills_removals: whether a removal of nil is the removal of an unknown element */
static gboolean
fill_indeterminate (QuoEventFile *file, gboolean fills_removals)
{
  g_autoptr (GHashTable) known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) open = g_ptr_array_new ();
  g_autoptr (GPtrArray) unmatched = g_ptr_array_new ();
  Holes self = { file, known, open, unmatched };

  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *call = quo_event_at (file, i);

      if (has_argument (call) && call->kind != QUO_OPERATION_REMOVE
          && quo_event_completion (file, call, QUO_EVENT_FAIL) == NULL)
        learn (&file->terms, known, call->key,
               call->kind == QUO_OPERATION_CAS ? quo_term_nth (&file->terms, call->value, 1)
                                               : call->value);
    }
  for (guint32 i = 0; i < file->events->len; i++)
    {
      QuoFileEvent *event = quo_event_at (file, i);

      if (is_open (file, event) && event->kind == QUO_OPERATION_REMOVE)
        self.has_guessed |= fills_removals;
      else if (is_open (file, event))
        {
          g_ptr_array_add (open, event);
          g_ptr_array_add (unmatched, event);
        }
      else if (event->type == QUO_EVENT_OK && open->len > 0 && !observe (&self, event))
        return FALSE;
    }
  if (self.has_guessed || open->len > unmatched->len)
    note_unknown_arguments (file);

  return TRUE;
}

/* Deleting a key may report whether it existed, or the set that it held. Neither is an element. */
static gboolean
acknowledges_deletion (QuoTerms *terms, const QuoFileEvent *call, const QuoFileEvent *ok)
{
  QuoTermKind shape = quo_term_kind (terms, ok->value);

  return (shape == QUO_TERM_IS_BOOL || shape == QUO_TERM_IS_SET)
         && g_str_equal (quo_term_word (terms, call->f), "delete");
}

/* Counts the parts of a transaction that update a key with nil. */
static guint
count_open_parts (QuoEventFile *file, QuoTerm term)
{
  QuoTerms *terms = &file->terms;
  guint length = quo_term_length (terms, term), n = 0;

  if (length == 3 && quo_term_nth (terms, term, 0) < QUO_TERM_COLLECTION)
    return has_hole (terms, quo_term_nth (terms, term, 2))
           && quo_operation_is (quo_event_kind_named (
                                  quo_term_word (terms, quo_term_nth (terms, term, 0))),
                                QUO_REPLACES | QUO_INSERTS);
  for (guint i = 0; i < length; i++)
    n += count_open_parts (file, quo_term_nth (terms, term, i));

  return n;
}

/* Notes an indeterminate transaction that leaves out values which others report on completion. */
void
quo_events_find_open_parts (QuoEventFile *file)
{
  gboolean has_open = FALSE, has_filled = FALSE;

  for (guint32 i = 0; i < file->events->len && !has_open; i++)
    has_open = is_indeterminate (file, quo_event_at (file, i))
               && count_open_parts (file, quo_event_at (file, i)->value) > 0;
  for (guint32 i = 0; i < file->events->len && has_open && !has_filled; i++)
    {
      const QuoFileEvent *ok = quo_event_at (file, i);

      has_filled = ok->type == QUO_EVENT_OK && !quo_term_is_nil (ok->value)
                   && count_open_parts (file, quo_event_at (file, ok->partner)->value)
                        > count_open_parts (file, ok->value);
    }
  if (has_filled)
    note_unknown_arguments (file);
}

/* Completes the arguments of updates. Keys must have been split from the values. */
gboolean
quo_events_fill_holes (QuoEventFile *file)
{
  gboolean has_ok = FALSE, has_open = FALSE, fills_removals = FALSE;
  guint n = 0;

  if (file->has_collections && file->header == NULL)
    drop_versions (file);
  for (guint32 i = 0; i < file->events->len; i++)
    {
      QuoFileEvent *call = quo_event_at (file, i);
      const QuoFileEvent *ok = quo_event_completion (file, call, QUO_EVENT_OK);
      QuoTerm invoked = call->value;

      has_ok |= has_argument (call) && ok != NULL;
      has_open |= is_open (file, call) && call->kind != QUO_OPERATION_REMOVE;
      if (!has_argument (call) || ok == NULL || ok->value == invoked
          || !quo_terms_agree (&file->terms, invoked, ok->value)
          || acknowledges_deletion (&file->terms, call, ok))
        continue;
      /* The completion of an addition or an append may report the new state. */
      call->value = fill (&file->terms, invoked, ok->value, !adds_element (call));
      n += call->value != invoked && !has_hole (&file->terms, call->value);
      fills_removals |= call->value != invoked && call->kind == QUO_OPERATION_REMOVE;
    }
  /* Only a successful update shows whether nil is a value. */
  if (has_open && !has_ok && file->header == NULL)
    note_unknown_arguments (file);
  /* Assumption "completed-arguments": An update takes its value from its completion. */
  if (n > 0)
    quo_events_note (file, "completed-arguments",
                     g_dngettext (GETTEXT_PACKAGE, "%u update takes its value from its completion.",
                                  "%u updates take their values from their completions.", n),
                     n);

  return n == 0 || file->is_bank || fill_indeterminate (file, fills_removals);
}
