/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Builds a history from paired events, and reports the conventions that it applied. */

#include "base/gettext.h"
#include "history/formats/events.h"
#include "history/formats/reader-private.h"
#include "history/history-private.h"
#include "history/origin.h"
#include "json/print.h"

#define EVENTS_BETWEEN_PROGRESS 10000

typedef struct
{
  QuoEventFile *file;
  QuoTerms *terms;
  QuoHistory *history;
  QuoValueTable keys;
  QuoValueTable values;
  GArray *uses;          /* guint by key: QuoKeyUse */
  guint8 *objects;       /* QuoObject by key */
  GHashTable *processes; /* term to process + 1 */
  guint32 *operation_of; /* by the position of the invocation */
  QuoTime now;
  guint n_nil_reads;
  guint n_missing;       /* successful operations without a result */
  guint first_missing;   /* the line of the first */
  gboolean has_empty_write;
} Reader;

static guint *
use_of (const Reader *self, QuoValue key)
{
  return &g_array_index (self->uses, guint, key);
}

static gboolean
is_default (const Reader *self, QuoConvention convention)
{
  return quo_events_choice (self->file, convention) == QUO_READING_USUAL;
}

/* Resolves a convention that matters to the history. */
static gboolean
decide (Reader *self, QuoConvention convention, gboolean usual)
{
  gboolean is_yes = is_default (self, convention)
                      ? usual
                      : quo_events_choice (self->file, convention) == QUO_READING_YES;

  self->history->lists->conventions.choice[convention] = is_yes ? QUO_READING_YES : QUO_READING_NO;

  return is_yes;
}

/* Converts the argument or result of an operation, according to the type of its key. */
static QuoValue
value_of (Reader *self, QuoOperationKind kind, QuoValue key, QuoObject object, QuoTerm term)
{
  guint use = *use_of (self, key);
  gboolean is_state = kind <= QUO_OPERATION_DIFFERS;
  QuoValue value;

  if (kind == QUO_OPERATION_READ && object == QUO_OBJECT_REGISTER
      && quo_term_has_elements (self->terms, term) && (use & QUO_USE_WRITES_LIST) == 0)
    object = QUO_OBJECT_LIST;
  if (is_state || quo_data_type_is_scalar (quo_data_types[object]))
    value = quo_state_from_term (&self->values, object, term);
  else if ((use & QUO_USE_ADDS_EMPTY) != 0)
    value = quo_element_from_term (&self->values, term);
  else
    value = quo_value_from_term (&self->values, term);
  self->has_empty_write |= kind == QUO_OPERATION_WRITE && object != QUO_OBJECT_TEXT
                           && value == QUO_VALUE_NONE && !quo_term_is_nil (term);

  return value;
}

static guint32
process_of (Reader *self, QuoTerm label)
{
  guint process = GPOINTER_TO_UINT (g_hash_table_lookup (self->processes,
                                                         GUINT_TO_POINTER (label)));

  if (process == 0)
    {
      const char *name = label != QUO_TERM_ABSENT ? quo_term_text (self->terms, label) : "client";

      process = quo_history_add_process (self->history, name) + 1;
      g_hash_table_insert (self->processes, GUINT_TO_POINTER (label), GUINT_TO_POINTER (process));
    }

  return process - 1;
}

static QuoTime
time_of (Reader *self, const QuoFileEvent *event, guint32 rank)
{
  self->history->lacks_timestamps |= !event->has_time;
  self->now = event->has_time ? event->time : rank;

  return self->now;
}

static gboolean
add_part (Reader *self, const QuoFileEvent *event, QuoTerm part)
{
  QuoTerm name = quo_term_nth (self->terms, part, 0);
  QuoTerm term = quo_term_nth (self->terms, part, 2);
  QuoOperationKind kind = quo_events_kind_of (self->file, name);
  guint length = quo_term_is_list (self->terms, part) ? quo_term_length (self->terms, part) : 0;
  gboolean is_known = event->type == QUO_EVENT_OK && length == 3;
  QuoObject object;
  QuoValue key;

  /* A read that has no result yet may leave it out. */
  if (length != 3 && (length != 2 || kind != QUO_OPERATION_READ))
    return quo_events_fail (self->file, event->place,
                            _("expected three elements: an operation, a key and a value"));
  if ((guint) kind == QUO_VERB_UNKNOWN)
    return quo_events_refuse_name (self->file, event->place, name);
  if (kind >= QUO_OPERATION_GENERATE
      || (self->file->header == NULL && quo_operation_is (kind, QUO_IS_CONDITIONAL)))
    return quo_events_fail (self->file, event->place,
                            _("“%s” is not supported inside a transaction"),
                            quo_term_word (self->terms, name));

  key = quo_value_from_term (&self->keys, quo_term_nth (self->terms, part, 1));
  object = (QuoObject) self->objects[key];
  if (kind == QUO_OPERATION_READ && !is_known)
    term = QUO_TERM_NIL;
  if (!quo_events_check_type (self->file, event, kind, object, *use_of (self, key), term))
    return FALSE;
  if (kind == QUO_OPERATION_READ)
    quo_history_add_part (self->history, kind, key, QUO_VALUE_NONE,
                          is_known ? value_of (self, kind, key, object, term) : QUO_VALUE_UNKNOWN);
  else
    quo_history_add_part (self->history, kind, key, value_of (self, kind, key, object, term),
                          QUO_VALUE_UNKNOWN);

  return TRUE;
}

static void
count_missing_result (Reader *self, const QuoFileEvent *end)
{
  if (self->n_missing++ == 0 || end->place.line < self->first_missing)
    self->first_missing = end->place.line;
}

/* Whether the latest operation is a transaction that @ok leaves without the result of a read. */
static gboolean
lacks_part_result (const Reader *self, const QuoFileEvent *ok)
{
  const QuoOperations *o = &self->history->operations;
  const QuoParts *parts = &self->history->parts;

  for (guint32 i = o->first_part[o->n - 1]; i < parts->n; i++)
    if (parts->kind[i] == QUO_OPERATION_READ && parts->result[i] == QUO_VALUE_UNKNOWN)
      return TRUE;

  return o->n_parts[o->n - 1] == 0 && ok->value == QUO_TERM_ABSENT;
}

static gboolean
add_parts (Reader *self, const QuoFileEvent *call)
{
  const QuoFileEvent *ok = quo_event_completion (self->file, call, QUO_EVENT_OK);
  const QuoFileEvent *event = ok != NULL && !quo_term_is_nil (ok->value) ? ok : call;

  if (!quo_term_is_list (self->terms, event->value) && !quo_term_is_nil (event->value))
    return quo_events_fail (self->file, event->place,
                            _("a transaction requires a list of [operation key value] triples"));
  for (guint i = 0; i < quo_term_length (self->terms, event->value); i++)
    if (!add_part (self, event, quo_term_nth (self->terms, event->value, i)))
      return FALSE;
  /* The Kafka checker has rules of its own for polls without a result. */
  if (ok != NULL && !self->file->is_kafka && lacks_part_result (self, ok))
    count_missing_result (self, ok);

  return TRUE;
}

/* A failure with an error observed nothing. Old logs have the error in place of the value. */
static gboolean
found_other_value (Reader *self, const QuoFileEvent *event, QuoOrigin *origin)
{
  const QuoFileEvent *end = quo_event_completion (self->file, event, QUO_EVENT_FAIL);

  if (end == NULL)
    return FALSE;
  origin->has_error = end->has_error || !quo_term_is_list (self->terms, end->value);
  if (origin->has_error || !decide (self, QUO_CONVENTION_FAILED_CAS, self->file->is_log))
    {
      origin->assumed = 0;
      return FALSE;
    }
  if (is_default (self, QUO_CONVENTION_FAILED_CAS))
    origin->assumed |= QUO_ASSUMED_FAILED_CAS;

  return TRUE;
}

/* Clojure has nil for an empty collection. Exports have null for an unknown result. */
static gboolean
may_nil_be_unknown (const Reader *self, QuoObject object)
{
  return self->file->header != NULL || quo_data_types[object]->shape != QUO_STATE_IS_ELEMENTS;
}

/* An export states its convention, and marks the reads for which that was only the default. */
static gboolean
is_nil_undefined (const Reader *self)
{
  return is_default (self, QUO_CONVENTION_NIL_READS)
         && !quo_history_assumes (self->history,
                                  quo_convention_spec (QUO_CONVENTION_NIL_READS)->id);
}

static gboolean
read_arguments (Reader *self, const QuoFileEvent *event, QuoCall *call, QuoOrigin *origin)
{
  const QuoFileEvent *ok = quo_event_completion (self->file, event, QUO_EVENT_OK);
  QuoValue key = call->key = quo_value_from_term (&self->keys, event->key);
  QuoObject object = (QuoObject) self->objects[key];
  gboolean is_read = call->kind == QUO_OPERATION_READ;
  const QuoFileEvent *checked = is_read ? ok : event;

  /* Deleting a key resets it, whatever its type. */
  if (call->kind == QUO_OPERATION_REMOVE && object != QUO_OBJECT_REGISTER
      && quo_term_is_nil (event->value)
      && quo_data_type_has (quo_data_types[object], QUO_OPERATION_WRITE)
      && g_str_equal (quo_term_word (self->terms, event->f), "delete"))
    call->kind = QUO_OPERATION_WRITE;
  if (checked != NULL
      && !quo_events_check_type (self->file, checked, call->kind, object, *use_of (self, key),
                                 checked->value))
    return FALSE;
  if (call->kind == QUO_OPERATION_ADD && object == QUO_OBJECT_COUNTER)
    call->kind = QUO_OPERATION_INCREMENT;

  if (call->kind == QUO_OPERATION_CAS)
    {
      if (!quo_term_is_pair (self->terms, event->value))
        return quo_events_fail (self->file, event->place,
                                _("a compare-and-set requires two values: the expected value "
                                  "and the new value"));
      call->expected = value_of (self, call->kind, key, object,
                                 quo_term_nth (self->terms, event->value, 0));
      call->argument = value_of (self, call->kind, key, object,
                                 quo_term_nth (self->terms, event->value, 1));
      if (found_other_value (self, event, origin))
        call->kind = QUO_OPERATION_DIFFERS;
    }
  else if (call->kind == QUO_OPERATION_DIFFERS)
    call->expected = value_of (self, call->kind, key, object, event->value);
  else if (!quo_operation_is (call->kind, QUO_HAS_RESULT))
    call->argument = value_of (self, call->kind, key, object, event->value);
  else if (is_read && ok != NULL && quo_term_is_nil (ok->value)
           && may_nil_be_unknown (self, object) && is_nil_undefined (self))
    origin->assumed |= QUO_ASSUMED_NIL_READS;

  return TRUE;
}

/* Returns what the scanner found that a completion rests on, except what a flag has decided. */
static guint8
assumed_by (const Reader *self, const QuoFileEvent *end, QuoOperationKind kind)
{
  guint assumed = end->assumed;

  if (kind != QUO_OPERATION_READ || !is_default (self, QUO_CONVENTION_NIL_READS))
    assumed &= ~(guint) QUO_ASSUMED_NIL_READS;
  if (kind != QUO_OPERATION_DIFFERS || !is_default (self, QUO_CONVENTION_FAILED_CAS))
    assumed &= ~(guint) QUO_ASSUMED_FAILED_CAS;

  return kind != QUO_OPERATION_TRANSACTION ? (guint8) assumed : 0;
}

static gboolean
add_call (Reader *self, const QuoFileEvent *event, guint32 rank)
{
  const QuoFileEvent *last = event->partner != QUO_NO_EVENT_INDEX
                               ? quo_event_at (self->file, event->partner) : event;
  QuoTerm node = last->node != QUO_TERM_ABSENT ? last->node : event->node;
  QuoOrigin origin = { .rank = rank, .line = last->place.line, .index = last->index,
                       .assumed = assumed_by (self, last, event->kind),
                       .is_final = (event->kind == QUO_OPERATION_READ
                                    || event->kind == QUO_OPERATION_TRANSACTION)
                                   && (event->is_final || last->is_final) };
  QuoCall call = { .process = process_of (self, event->process), .kind = event->kind,
                   .rank = rank, .time = time_of (self, event, rank), .event = G_MAXUINT32 };

  if (call.kind != QUO_OPERATION_TRANSACTION && !read_arguments (self, event, &call, &origin))
    return FALSE;
  if (node != QUO_TERM_ABSENT)
    origin.node = quo_history_intern (self->history, quo_term_text (self->terms, node));
  g_array_append_val (self->history->lists->origins, origin);
  self->operation_of[rank] = quo_history_call (self->history, &call);

  return call.kind != QUO_OPERATION_TRANSACTION || add_parts (self, event);
}

static QuoValue
result_of (Reader *self, QuoOperationKind kind, QuoValue key, const QuoFileEvent *end)
{
  /* An export has "" for a nil read that the default of its source took as empty. */
  gboolean was_nil = (end->assumed & QUO_ASSUMED_NIL_READS) != 0 && !quo_term_is_nil (end->value);
  QuoTerm term = was_nil ? QUO_TERM_NIL : end->value;
  QuoObject object;

  if (!quo_operation_is (kind, QUO_HAS_RESULT))
    return QUO_VALUE_NONE;
  object = (QuoObject) self->objects[key];
  if (kind == QUO_OPERATION_READ && quo_term_is_nil (term) && may_nil_be_unknown (self, object))
    {
      self->n_nil_reads++;
      if (!decide (self, QUO_CONVENTION_NIL_READS,
                   self->file->is_log || self->file->has_records || was_nil))
        return QUO_VALUE_UNKNOWN;
    }

  return value_of (self, kind, key, object, term);
}

static void
add_return (Reader *self, const QuoFileEvent *event, guint32 rank)
{
  guint32 operation = self->operation_of[event->partner];
  QuoOperationKind kind = self->history->operations.kind[operation];
  QuoValue key = self->history->operations.key[operation];
  QuoReturn result = { QUO_OUTCOME_OK, QUO_VALUE_NONE, rank, time_of (self, event, rank),
                       G_MAXUINT32 };

  if (event->lacks_result)
    count_missing_result (self, event);
  if (event->type == QUO_EVENT_INFO)
    result.outcome = QUO_OUTCOME_UNKNOWN;
  else if (event->type == QUO_EVENT_FAIL && (kind != QUO_OPERATION_DIFFERS || event->has_error))
    result.outcome = QUO_OUTCOME_REFUSED;
  else if (kind == QUO_OPERATION_DIFFERS && (event->assumed & QUO_ASSUMED_FAILED_CAS) != 0
           && !decide (self, QUO_CONVENTION_FAILED_CAS, TRUE))
    result.outcome = QUO_OUTCOME_REFUSED;
  else if (kind != QUO_OPERATION_TRANSACTION)
    result.result = result_of (self, kind, key, event);
  quo_history_return (self->history, operation, &result);
}

static void
add_nemesis_event (Reader *self, const QuoFileEvent *event, guint32 rank)
{
  g_autoptr (QuoJson) value = quo_term_to_json (self->terms, event->value, NULL);
  QuoNemesisEvent added = { rank, event->has_time ? event->time : self->now,
                            g_strdup (quo_term_word (self->terms, event->f)),
                            quo_json_to_line (value) };

  if (!event->has_time && self->history->lacks_timestamps)
    added.time = rank;
  g_array_append_val (self->history->lists->nemesis, added);
}

static gboolean
add_events (Reader *self)
{
  const QuoEventFile *file = self->file;

  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *event = quo_event_at (file, i);

      if (i % EVENTS_BETWEEN_PROGRESS == 0
          && !quo_reading_goes_on (file->options, 0.8 + 0.2 * i / file->events->len, file->error))
        return FALSE;
      if (event->type == QUO_EVENT_NEMESIS)
        add_nemesis_event (self, event, i);
      else if (event->type != QUO_EVENT_INVOKE)
        add_return (self, event, i);
      else if (!add_call (self, event, i))
        return FALSE;
    }

  return TRUE;
}

/* Applies the members that only Quorate writes. */
static void
read_extensions (Reader *self, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (self->history);
  const QuoFileEvent *call = quo_event_at (self->file, o->call[operation]);
  const QuoFileEvent *ok = quo_event_completion (self->file, call, QUO_EVENT_OK);
  QuoReturn abandoned = { .outcome = QUO_OUTCOME_UNKNOWN, .event = G_MAXUINT32 };
  gint64 nth;

  for (guint i = 0; ok != NULL && i < quo_term_length (self->terms, ok->extension); i++)
    if (quo_term_int (self->terms, quo_term_nth (self->terms, ok->extension, i), &nth) && nth >= 0
        && nth < o->n_parts[operation])
      quo_history_set_part_result (self->history, o->first_part[operation] + (guint32) nth,
                                   QUO_VALUE_UNKNOWN);
  if (o->outcome[operation] == QUO_OUTCOME_UNKNOWN
      && quo_term_int (self->terms, call->extension, &abandoned.time))
    quo_history_return (self->history, operation, &abandoned);
}

/* Returns a bit for each QuoObject in the history. */
static guint
find_objects (Reader *self)
{
  guint objects = 0;

  for (QuoValue key = 0; key < self->uses->len; key++)
    if (*use_of (self, key) != 0)
      objects |= 1U << self->objects[key];

  return objects;
}

static void
report_workload (Reader *self, guint objects)
{
  const char *name = self->file->is_bank ? "bank" : self->file->is_kafka ? "kafka"
                     : quo_events_have (self->file, QUO_OPERATION_GENERATE) ? "unique-ids" : NULL;
  g_autoptr (GString) types = g_string_new (name);
  g_autofree char *text = NULL;

  for (QuoObject object = 0; object < QUO_N_OBJECTS && name == NULL; object++)
    if ((objects & 1U << object) != 0)
      g_string_append_printf (types, "%s%s", types->len > 0 ? ", " : "",
                              quo_data_types[object]->id);
  if (types->len == 0)
    return;
  text = g_strdup_printf (self->history->parts.n > 0 && name == NULL
                            ? _("Workload: %s transactions.") : _("Workload: %s."), types->str);
  /* Assumption "workload": The text names the data types of a history file. */
  quo_history_assume (self->history, "workload", text);
}

static void
report_choice (Reader *self, QuoConvention convention, const char *no, const char *yes)
{
  const char *id = quo_convention_spec (convention)->id;
  guint choice = quo_history_conventions (self->history)->choice[convention];

  /* A written history lists the conventions that its source was read with. */
  if (choice == QUO_READING_USUAL || (self->file->header != NULL && is_default (self, convention)))
    return;
  quo_history_retract (self->history, id);
  quo_history_assume (self->history, id, choice == QUO_READING_YES ? yes : no);
}

static void
report_nil_reads (Reader *self)
{
  guint n = self->n_nil_reads;
  g_autofree char *unknown = g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "%u read returned nil and is ignored, because nil matches any state.",
                 "%u reads returned nil and are ignored, because nil matches any state.", n), n);
  g_autofree char *empty = g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE, "%u read returned nil, which means that the key was empty.",
                 "%u reads returned nil, which means that the key was empty.", n), n);

  /* Assumption "nil-reads": A read of nil either matches any state or means an empty key, as
   * `--nil-reads` chooses. */
  report_choice (self, QUO_CONVENTION_NIL_READS, unknown, empty);
}

static void
report_missing_results (Reader *self)
{
  g_autofree char *text = g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "%u successful operation (line %u) lacks its result. Add the result as “value”.",
                 "%u successful operations (first on line %u) lack their results. Add each result "
                 "as “value”.", self->n_missing), self->n_missing, self->first_missing);

  /* Assumption "missing-results": A successful operation lacks its result. */
  if (self->n_missing > 0)
    quo_history_assume (self->history, QUO_ASSUME_MISSING_RESULTS, text);
}

static void
report_conventions (Reader *self)
{
  const QuoEventFile *file = self->file;
  QuoHistory *history = self->history;
  guint8 *choice = history->lists->conventions.choice;
  guint objects = find_objects (self);

  if (file->is_bank)
    choice[QUO_CONVENTION_WORKLOAD] = QUO_WORKLOAD_BANK;
  if (file->is_kafka)
    choice[QUO_CONVENTION_WORKLOAD] = QUO_WORKLOAD_KAFKA;
  /* A poll returns only a part of a log, and nobody writes a generated ID, so the consistency
   * models do not apply. */
  history->has_hidden_writes |= file->is_kafka || quo_events_have (file, QUO_OPERATION_GENERATE);
  if (choice[QUO_CONVENTION_WORKLOAD] == QUO_WORKLOAD_BANK)
    decide (self, QUO_CONVENTION_NEGATIVE_BALANCES,
            choice[QUO_CONVENTION_NEGATIVE_BALANCES] == QUO_READING_YES);
  if ((objects & 1U << QUO_OBJECT_LOCK) != 0)
    decide (self, QUO_CONVENTION_LOCK_OWNERS,
            file->header != NULL && choice[QUO_CONVENTION_LOCK_OWNERS] != QUO_READING_NO);
  if (file->header == NULL)
    report_workload (self, objects);
  /* Assumption "pairs": Values are read as pairs of a key and a value. */
  if (file->is_keyed)
    quo_history_assume (history, "pairs", _("Values are read as [key value] pairs."));
  report_nil_reads (self);
  /* Assumption "failed-cas": A failed compare-and-set either is ignored or found another value, as
   * `--failed-cas` chooses. */
  report_choice (self, QUO_CONVENTION_FAILED_CAS, _("A failed compare-and-set is ignored."),
                 _("If a compare-and-set failed without an error, Quorate assumes that the "
                   "comparison failed."));
  /* Assumption "lock-owners": Either any process or only the holder may release a lock, as
   * `--lock-owners` chooses. */
  report_choice (self, QUO_CONVENTION_LOCK_OWNERS, _("Any process may release a lock."),
                 _("Only the process that holds a lock may release it."));
  /* Assumption "negative-balances": The text says whether balances may be negative, which
   * `--negative-balances` chooses. */
  report_choice (self, QUO_CONVENTION_NEGATIVE_BALANCES, _("Balances must not be negative."),
                 _("Balances may be negative."));
  /* Assumption "empty-string": An empty string counts as an absent value. */
  if (self->has_empty_write && file->header == NULL)
    quo_history_assume (history, "empty-string", _("An empty string counts as an absent value."));
  report_missing_results (self);
  for (guint i = 0; file->notes != NULL && i < file->notes->len; i++)
    {
      const QuoAssumption *note = file->notes->pdata[i];

      /* An export already has the warning of its source. */
      if (!g_str_equal (note->id, QUO_ASSUME_TIMESTAMP_ORDER)
          || !quo_history_assumes (history, note->id))
        quo_history_assume (history, note->id, note->text);
    }
}

static void
clear_nemesis_event (gpointer event)
{
  g_free (((QuoNemesisEvent *) event)->name);
  g_free (((QuoNemesisEvent *) event)->value);
}

/* @collisions: (inout): whether the keys, and the values, have two that share a text */
static QuoHistory *
build_history (QuoEventFile *file, gboolean collisions[2])
{
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);
  g_autoptr (GHashTable) processes = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) key_types = g_array_new (FALSE, TRUE, sizeof (guint8));
  g_autoptr (GArray) uses = NULL;
  g_autofree guint8 *objects = NULL;
  g_autofree guint32 *operation_of = g_new (guint32, file->events->len + 1);
  g_autofree QuoTermCache *caches = g_new0 (QuoTermCache, 2);
  Reader self = { .file = file, .terms = &file->terms, .history = history, .processes = processes,
                  .operation_of = operation_of };

  history->value_types = g_array_new (FALSE, TRUE, sizeof (guint8));
  history->quotes_strings = collisions[1];
  history->lists->origins = g_array_new (FALSE, FALSE, sizeof (QuoOrigin));
  history->lists->nemesis = g_array_new (FALSE, FALSE, sizeof (QuoNemesisEvent));
  g_array_set_clear_func (history->lists->nemesis, clear_nemesis_event);
  self.keys = (QuoValueTable) { history, &history->key_literals, key_types, self.terms, &caches[0],
                                .quotes_strings = collisions[0] };
  self.values = (QuoValueTable) { history, &history->value_literals, history->value_types,
                                  self.terms, &caches[1], .quotes_strings = collisions[1] };
  self.uses = uses = quo_events_infer_types (file, &self.keys);
  if (file->header != NULL)
    quo_header_read (file->header, &self.keys, &self.values);
  self.objects = objects = g_malloc (uses->len + 1);
  for (QuoValue key = 0; key < uses->len; key++)
    objects[key] = (guint8) quo_history_object (history, key);
  history->is_untimed |= file->is_untimed;
  if (!add_events (&self))
    return NULL;
  for (guint32 i = 0; file->header != NULL && i < history->operations.n; i++)
    read_extensions (&self, i);
  report_conventions (&self);
  quo_events_remove_repeats (file, history);
  quo_events_find_threads (file, history, operation_of);
  collisions[0] = self.keys.has_collision;
  collisions[1] = self.values.has_collision;

  return g_steal_pointer (&history);
}

QuoHistory *
quo_events_build (QuoEventFile *file)
{
  gboolean collisions[2] = { FALSE, FALSE };
  QuoHistory *history = build_history (file, collisions);

  if (history == NULL || (!collisions[0] && !collisions[1]))
    return history;
  quo_history_unref (history);

  return build_history (file, collisions);
}
