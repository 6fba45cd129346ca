/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Infers the data type of each key, and refuses operations and values that do not fit it. */

#include "history/formats/events.h"

#include "base/gettext.h"
#include "base/map.h"

#define AS(object) ((guint) QUO_USE_AS_REGISTER << (object))
#define UPDATES    (AS (QUO_N_OBJECTS) - AS (0))

static guint
use_of_value (QuoTerms *terms, guint8 kind, QuoTerm value)
{
  QuoTermKind shape;

  if (kind == QUO_OPERATION_CAS && quo_term_is_pair (terms, value))
    value = quo_term_nth (terms, value, 1);
  shape = quo_term_kind (terms, value);
  if (kind == QUO_OPERATION_READ)
    return (shape == QUO_TERM_IS_NUMBER ? QUO_USE_READS_NUMBER : 0)
           | (shape == QUO_TERM_IS_LIST ? QUO_USE_READS_LIST : 0)
           | (shape == QUO_TERM_IS_SET ? QUO_USE_READS_SET : 0);
  if (kind == QUO_OPERATION_WRITE || kind == QUO_OPERATION_CAS)
    return (quo_term_has_elements (terms, value) ? QUO_USE_WRITES_LIST : 0)
           | (shape == QUO_TERM_IS_MAP ? QUO_USE_WRITES_MAP : 0);

  return !quo_operation_is (kind, QUO_HAS_RESULT) && shape == QUO_TERM_IS_STRING
             && quo_term_text (terms, value)[0] == '\0'
           ? QUO_USE_ADDS_EMPTY
           : 0;
}

static void
note_use (QuoEventFile *file, GArray *uses, guint8 kind, QuoValue key, QuoTerm value)
{
  if (kind >= QUO_OPERATION_TRANSACTION)
    return;
  if (key >= uses->len)
    g_array_set_size (uses, key + 1);
  g_array_index (uses, guint, key) |= QUO_USE_OCCURS
                                      | (AS (quo_operation_specs[kind].implies) & UPDATES)
                                      | use_of_value (&file->terms, kind, value);
}

static void
note_uses (QuoEventFile *file, QuoValueTable *keys, GArray *uses, const QuoFileEvent *call)
{
  QuoTerms *terms = &file->terms;
  const QuoFileEvent *ok = quo_event_completion (file, call, QUO_EVENT_OK);
  QuoTerm parts = ok != NULL && !quo_term_is_nil (ok->value) ? ok->value : call->value;

  if (call->kind != QUO_OPERATION_TRANSACTION)
    {
      QuoTerm result = ok != NULL ? ok->value : QUO_TERM_NIL;

      note_use (file, uses, call->kind, quo_value_from_term (keys, call->key),
                call->kind == QUO_OPERATION_READ ? result : call->value);
      return;
    }
  for (guint i = 0; i < quo_term_length (terms, parts); i++)
    {
      QuoTerm part = quo_term_nth (terms, parts, i);
      guint8 kind = quo_events_kind_of (file, quo_term_nth (terms, part, 0));

      note_use (file, uses, kind, quo_value_from_term (keys, quo_term_nth (terms, part, 1)),
                quo_term_nth (terms, part, 2));
    }
}

/* @all: the uses of all keys, which decide where those of this key do not */
static QuoObject
object_of (const QuoEventFile *file, guint use, guint all)
{
  guint reads = QUO_USE_READS_NUMBER | QUO_USE_READS_LIST | QUO_USE_READS_SET;
  guint updates = all & UPDATES;

  /* A key that is only read has the type of the others, if they all have the same. */
  if ((use & UPDATES) == 0 && (updates & (updates - 1)) == 0 && file->header == NULL)
    use |= updates;
  if ((use & reads) == 0 && (all & QUO_USE_AS_REGISTER) == 0
      && (all & reads) == QUO_USE_READS_NUMBER)
    use |= QUO_USE_READS_NUMBER;

  /* Only the types that can be written are easily mistaken for each other. */
  for (QuoObject object = QUO_N_OBJECTS; object-- > 0;)
    if ((use & AS (object)) != 0
        && !quo_data_type_has (quo_data_types[object], QUO_OPERATION_WRITE))
      return object;
  /* Jepsen says "add" for sets and for counters. */
  if ((use & AS (QUO_OBJECT_COUNTER)) != 0
      || ((use & AS (QUO_OBJECT_SET)) != 0 && (use & QUO_USE_READS_NUMBER) != 0))
    return QUO_OBJECT_COUNTER;
  if ((use & AS (QUO_OBJECT_SET)) != 0)
    return QUO_OBJECT_SET;
  if ((use & AS (QUO_OBJECT_LIST)) != 0)
    return file->is_text ? QUO_OBJECT_TEXT : QUO_OBJECT_LIST;
  if ((use & (QUO_USE_AS_REGISTER | QUO_USE_WRITES_LIST)) != 0)
    return QUO_OBJECT_REGISTER;
  if ((use & QUO_USE_READS_SET) != 0)
    return QUO_OBJECT_SET;

  return (use & QUO_USE_READS_LIST) != 0 ? QUO_OBJECT_LIST : QUO_OBJECT_REGISTER;
}

/* Returns the uses that the initial value of registers implies. */
static guint
use_of_initial (const QuoEventFile *file)
{
  g_autoptr (QuoJson) given
    = file->options->initial != NULL ? quo_values_parse (file->options->initial) : NULL;
  const QuoJson *initial = quo_json_length (given) == 1 ? quo_json_nth (given, 0)
                                                        : quo_json_get (file->header, "initial");

  if (quo_value_elements (initial) != NULL)
    return QUO_USE_WRITES_LIST;

  return initial != NULL && quo_json_kind (initial) == QUO_JSON_OBJECT ? QUO_USE_WRITES_MAP : 0;
}

/* Without the result of a read, only repeated integers tell a counter's additions from a set's. */
static gboolean
is_unread_counter (QuoEventFile *file)
{
  g_auto (QuoMap) added = { 0 };
  gboolean repeats = FALSE;

  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *call = quo_event_at (file, i);
      gint64 amount, pair = quo_map_pair (call->key, call->value);

      if (call->type != QUO_EVENT_INVOKE
          || (call->kind == QUO_OPERATION_READ
              && quo_event_completion (file, call, QUO_EVENT_OK) == NULL))
        continue;
      if (call->kind != QUO_OPERATION_ADD || !quo_term_int (&file->terms, call->value, &amount))
        return FALSE;
      repeats |= quo_map_contains (&added, pair);
      quo_map_set (&added, pair, TRUE);
    }

  return repeats;
}

/* Sets the type of every key. Returns the QuoKeyUse of each key, as an array of guint. */
GArray *
quo_events_infer_types (QuoEventFile *file, QuoValueTable *keys)
{
  GArray *uses = g_array_new (FALSE, TRUE, sizeof (guint));
  guint workload = quo_events_choice (file, QUO_CONVENTION_WORKLOAD);
  guint initial = use_of_initial (file);
  guint all = 0;

  for (guint32 i = 0; i < file->events->len; i++)
    if (quo_event_at (file, i)->type == QUO_EVENT_INVOKE)
      note_uses (file, keys, uses, quo_event_at (file, i));
  for (QuoValue key = 0; key < uses->len; key++)
    all |= g_array_index (uses, guint, key);
  if (file->header == NULL && is_unread_counter (file))
    all |= QUO_USE_READS_NUMBER;

  for (QuoValue key = 0; key < uses->len; key++)
    {
      guint *use = &g_array_index (uses, guint, key);
      QuoObject object = object_of (file, *use, all);

      if (*use == 0)
        continue;
      if (file->is_bank || workload == QUO_WORKLOAD_BANK)
        object = QUO_OBJECT_COUNTER;
      else if (workload != QUO_WORKLOAD_DETECT && workload != QUO_WORKLOAD_KAFKA)
        object = (QuoObject) (workload - QUO_WORKLOAD_REGISTER);
      quo_history_set_object (keys->history, key, object);
      *use |= initial;
      /* Registers that hold lists in one file do so on every key. */
      if ((*use & QUO_USE_AS_REGISTER) == 0 && file->header == NULL)
        *use |= all & (QUO_USE_WRITES_LIST | QUO_USE_WRITES_MAP);
    }

  return uses;
}

static gboolean
can_hold (const QuoDataType *type, guint use, QuoTermKind shape)
{
  gboolean is_collection = shape == QUO_TERM_IS_LIST || shape == QUO_TERM_IS_SET;

  /* Exports of 0.1.0 have no header, and write every atom as a string. */
  if (shape == QUO_TERM_IS_NIL || shape == QUO_TERM_IS_STRING)
    return TRUE;
  if (type->shape == QUO_STATE_IS_VALUE)
    return (shape != QUO_TERM_IS_MAP || (use & QUO_USE_WRITES_MAP) != 0)
           && (shape != QUO_TERM_IS_SET || (use & QUO_USE_WRITES_LIST) != 0);
  if (quo_data_type_is_scalar (type))
    return shape == QUO_TERM_IS_NUMBER;

  return is_collection && type->shape == QUO_STATE_IS_ELEMENTS;
}

static const char *
describe_shape (QuoTermKind shape)
{
  if (shape == QUO_TERM_IS_MAP || shape == QUO_TERM_IS_SET)
    return shape == QUO_TERM_IS_MAP ? _ ("a map") : _ ("a set");
  if (shape == QUO_TERM_IS_LIST)
    return _ ("a list");

  return shape == QUO_TERM_IS_BOOL ? _ ("a boolean") : _ ("a number");
}

/* An operation or a result of the wrong shape means that the workload was not understood, so it
 * must not become a violation. @value is the result of a read, or else the argument. */
gboolean
quo_events_check_type (QuoEventFile *file,
                       const QuoFileEvent *event,
                       QuoOperationKind kind,
                       QuoObject object,
                       guint use,
                       QuoTerm value)
{
  const QuoDataType *type = quo_data_types[object];
  QuoTermKind shape = quo_term_kind (&file->terms, value);
  gboolean is_chosen = quo_events_choice (file, QUO_CONVENTION_WORKLOAD) != QUO_WORKLOAD_DETECT;
  gboolean is_state
    = kind == QUO_OPERATION_READ || kind == QUO_OPERATION_WRITE || object == QUO_OBJECT_COUNTER;

  if (kind == QUO_OPERATION_GENERATE)
    return TRUE;
  /* An exported run may mix the updates of several types. */
  if (!quo_data_type_has (type, kind) && (file->header == NULL || kind == QUO_OPERATION_READ))
    return quo_events_fail (file, event->place,
                            _ ("the data type “%s” has no operation “%s”; use --workload to select "
                               "another type"),
                            type->id, quo_operation_ids[kind]);
  if (file->header != NULL || !is_state || can_hold (type, use, shape)
      || (is_chosen && object == QUO_OBJECT_REGISTER))
    return TRUE;

  return quo_events_fail (file, event->place,
                          /* Translators: as in: the value of “read” is a map, ... “register” */
                          _ ("the value of “%s” is %s, which is invalid for the data type “%s”; "
                             "use --workload to select another type"),
                          quo_operation_ids[kind], describe_shape (shape), type->id);
}
