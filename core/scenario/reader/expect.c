/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "expect": what a run has to show. */

#include "scenario/reader/reader-private.h"

#include "base/gettext.h"
#include "contract/conditions.h"
#include "sim/results/results.h"
#include "trace/trace.h"

#include <math.h>
#include <string.h>

/* A bound is a number, or a time where nanoseconds are counted. */
static gboolean
read_bound_value (QuoReader     *reader,
                  const QuoJson *object,
                  const char    *key,
                  gboolean       is_time,
                  double        *ret_bound)
{
  const QuoJson *value = quo_json_get (object, key);
  g_autoptr (GError) error = NULL;
  QuoTime time;

  *ret_bound = NAN;
  if (value == NULL)
    return TRUE;
  if (quo_json_kind (value) == QUO_JSON_NUMBER)
    {
      *ret_bound = quo_json_double (value);
      return TRUE;
    }
  if (is_time && quo_json_kind (value) == QUO_JSON_STRING)
    {
      if (!quo_time_parse (quo_json_text (value), &time, &error))
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value, "%s",
                                error->message);
      *ret_bound = (double) time;
      return TRUE;
    }

  g_autofree char *found = quo_json_found (value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                          is_time ? _("expected a time or a number of "
                                      "nanoseconds, found %s")
                                  : _("expected a number, found %s"), found);
}

static gboolean
read_bounds (QuoReader     *reader,
             const QuoJson *value,
             gboolean       is_time,
             gboolean       with_is,
             QuoBound      *ret_bound)
{
  ret_bound->is = NAN;

  return (!with_is || read_bound_value (reader, value, "is", is_time,
                                        &ret_bound->is))
         && read_bound_value (reader, value, "at-least", is_time,
                              &ret_bound->at_least)
         && read_bound_value (reader, value, "at-most", is_time,
                              &ret_bound->at_most);
}

static gboolean
has_any_bound (const QuoJson *value)
{
  return quo_json_get (value, "is") != NULL
         || quo_json_get (value, "at-least") != NULL
         || quo_json_get (value, "at-most") != NULL;
}

static gboolean
check_any_bound (QuoReader     *reader,
                 const QuoJson *value)
{
  if (has_any_bound (value))
    return TRUE;

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, value,
                          _("one of these keys is required: %s"),
                          "“is”, “at-least”, “at-most”");
}

static gboolean
read_invariant (QuoReader      *reader,
                const QuoJson  *value,
                QuoExpectation *expectation)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  const QuoJson *name = quo_json_get (value, "invariant");

  expectation->kind = QUO_EXPECT_INVARIANT;
  expectation->id = quo_json_text (name);
  expectation->what = quo_declaration_find_invariant (declaration,
                                                      expectation->id);
  if (expectation->what < 0)
    {
      g_autoptr (GPtrArray) known = QUO_TABLE_IDS (declaration->invariants);
      g_autofree char *what = g_strdup_printf (_("an invariant of %s"),
                                               declaration->id);

      return quo_reader_fail_name (reader, name, expectation->id, what, known);
    }

  return TRUE;
}

static gboolean
read_model (QuoReader      *reader,
            const QuoJson  *value,
            QuoExpectation *expectation)
{
  const QuoJson *name = quo_json_get (value, "model");
  const QuoJson *client = quo_json_get (value, "client");
  QuoCheckOptions *check = &expectation->check;
  guint participant;

  expectation->kind = QUO_EXPECT_MODEL;
  expectation->id = quo_json_text (name);
  expectation->what = quo_model_find (expectation->id);
  expectation->node = -1;
  if (expectation->what < 0)
    {
      g_autoptr (GPtrArray) known = g_ptr_array_new ();

      for (guint i = 0; i < QUO_N_MODELS; i++)
        g_ptr_array_add (known, (char *) quo_model_spec ((QuoModel) i)->id);
      return quo_reader_fail_name (reader, name, expectation->id,
                                   _("a consistency model"), known);
    }

  quo_check_options_init (check);
  check->staleness = quo_json_get_time (value, "within", check->staleness);
  check->quiet = quo_json_get_time (value, "within", check->quiet);
  check->n_versions = (guint) quo_reader_int (value, "versions",
                                              check->n_versions);
  if (client == NULL)
    return TRUE;
  if (!quo_reader_client (reader, client, &participant))
    return FALSE;
  expectation->node = (int) participant;

  return TRUE;
}

static GPtrArray *
column_ids (const QuoColumn *columns,
            guint            n)
{
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (ids, (char *) columns[i].id);

  return ids;
}

/* Checks that the field can have this value. A log or a set takes a list of values. */
static gboolean
check_field_value (QuoReader          *reader,
                   const QuoFieldSpec *spec,
                   const QuoColumn    *column,
                   const QuoJson      *value)
{
  QuoColumn role = { "role", QUO_TYPE_ENUM, NULL };
  g_autoptr (GPtrArray) roles = NULL;
  gint64 ignored;

  if (spec->use == QUO_USE_ROLE && column->values == NULL)
    {
      roles = QUO_TABLE_IDS (reader->protocol->declaration.roles);
      g_ptr_array_add (roles, NULL);
      role.values = (const char * const *) roles->pdata;
      column = &role;
    }
  if (quo_json_kind (value) != QUO_JSON_ARRAY)
    return quo_reader_column (reader, column, value, &ignored);

  for (guint i = 0; i < quo_json_length (value); i++)
    if (!quo_reader_column (reader, column, quo_json_nth (value, i), &ignored))
      return FALSE;

  return TRUE;
}

static gboolean
check_absent (QuoReader            *reader,
              const QuoFieldSpec   *spec,
              const QuoExpectation *expectation)
{
  const QuoJson *absent = expectation->absent;

  if (absent != NULL && expectation->key == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, absent,
                            _("“absent” requires a “key” that identifies the row"));
  if (absent != NULL && has_any_bound (expectation->json))
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, absent,
                            _("“absent” cannot be combined with “is”, “at-least” or “at-most”"));
  if (spec->shape == QUO_SHAPE_SET && expectation->key != NULL && absent == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, expectation->key,
                            _("the field “%s” is a set: use “absent” to test membership"), spec->id);

  return TRUE;
}

static gboolean
check_field_shape (QuoReader          *reader,
                   const QuoFieldSpec *spec,
                   const QuoExpectation *expectation,
                   const QuoColumn    *column)
{
  const QuoJson *value = expectation->value;
  gboolean is_table = spec->shape != QUO_SHAPE_SCALAR;
  gboolean is_list = value != NULL && quo_json_kind (value) == QUO_JSON_ARRAY;
  gint64 ignored;

  if (expectation->key != NULL && !is_table)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, expectation->key,
                            _("the field “%s” is not a table and has no rows"), spec->id);
  if (expectation->key != NULL
      && !quo_reader_column (reader, &spec->key, expectation->key, &ignored))
    return FALSE;
  if (!check_absent (reader, spec, expectation))
    return FALSE;
  if (value == NULL)
    return TRUE;

  if (is_table && expectation->key == NULL && !is_list)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                            _("the field “%s” is a table: give an array, or select a row with "
                              "“key”"), spec->id);
  if (is_list && (!is_table || expectation->key != NULL))
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                            _("the field “%s” requires a single value here, not an "
                              "array"), spec->id);

  return check_field_value (reader, spec, column, value);
}

static gboolean
read_column_name (QuoReader          *reader,
                  const QuoJson      *value,
                  const QuoFieldSpec *spec,
                  guint              *ret_column)
{
  const QuoJson *name = quo_json_get (value, "column");
  guint n = quo_columns_count (spec->columns, QUO_MAX_COLUMNS);
  int found;

  *ret_column = 0;
  if (name == NULL)
    return TRUE;
  if (spec->shape == QUO_SHAPE_SCALAR || spec->shape == QUO_SHAPE_SET)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, name,
                            _("the field “%s” has no columns"), spec->id);

  found = quo_column_find (spec->columns, n, quo_json_text (name));
  if (found < 0)
    {
      g_autoptr (GPtrArray) known = column_ids (spec->columns, n);

      return quo_reader_fail_name (reader, name, quo_json_text (name),
                                   _("a column of this field"), known);
    }
  *ret_column = (guint) found;

  return TRUE;
}

static gboolean
read_field (QuoReader      *reader,
            const QuoJson  *value,
            QuoExpectation *expectation)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  const QuoJson *name = quo_json_get (value, "field");
  const QuoFieldSpec *spec;
  const QuoColumn *column;
  gboolean is_time;

  expectation->kind = QUO_EXPECT_FIELD;
  expectation->id = quo_json_text (name);
  expectation->at = quo_json_get_time (value, "at", QUO_TIME_NEVER);
  expectation->value = quo_json_get (value, "is");
  expectation->key = quo_json_get (value, "key");
  expectation->absent = quo_json_get (value, "absent");
  expectation->what = quo_declaration_find_field (declaration, expectation->id);
  expectation->is_retired = quo_declaration_is_retired_field (declaration, expectation->id);
  if (expectation->is_retired)
    {
      /* Warning "retired-name": The scenario names a state field or a type of disk write that
       * existed only in an earlier release. */
      quo_reader_warn (reader, "retired-name", name,
                       _("this expectation is skipped: the protocol no longer has the field "
                         "“%s”"), expectation->id);
      return TRUE;
    }
  if (expectation->what < 0)
    {
      g_autoptr (GPtrArray) known = QUO_TABLE_IDS (declaration->fields);
      g_autofree char *what = g_strdup_printf (_("a field of %s"),
                                               declaration->id);

      return quo_reader_fail_name (reader, name, expectation->id, what, known);
    }

  spec = &declaration->fields[expectation->what];
  if (!read_column_name (reader, value, spec, &expectation->column))
    return FALSE;
  column = spec->shape == QUO_SHAPE_SET ? &spec->key
                                        : &spec->columns[expectation->column];
  is_time = (spec->shape == QUO_SHAPE_SCALAR || expectation->key != NULL)
            && (column->type == QUO_TYPE_TIME
                || column->type == QUO_TYPE_DURATION);
  expectation->is_time = is_time;
  expectation->nodes = quo_reader_selectors (reader,
                                             quo_json_get (value, "node"));

  return expectation->nodes != NULL
         && (expectation->absent != NULL || check_any_bound (reader, value))
         && check_field_shape (reader, spec, expectation, column)
         && read_bounds (reader, value, is_time, FALSE, &expectation->bound);
}

static gboolean
read_measure (QuoReader      *reader,
              const QuoJson  *value,
              QuoExpectation *expectation)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  const QuoJson *name = quo_json_get (value, "measure");
  const QuoMeasureSpec *spec;
  gboolean is_time;
  int general;

  expectation->kind = QUO_EXPECT_MEASURE;
  expectation->id = quo_json_text (name);
  expectation->statistic = quo_reader_text (value, "statistic", "mean");
  expectation->what = quo_declaration_find_measure (declaration,
                                                    expectation->id);
  general = quo_keyword_index (quo_general_measures, sizeof *quo_general_measures,
                               expectation->id);
  if (expectation->what < 0 && general < 0)
    {
      g_autoptr (GPtrArray) known = QUO_TABLE_IDS (declaration->measures);

      for (guint i = 0; quo_general_measures[i].id != NULL; i++)
        g_ptr_array_add (known, (char *) quo_general_measures[i].id);
      return quo_reader_fail_name (reader, name, expectation->id,
                                   _("a metric"), known);
    }
  spec = expectation->what >= 0 ? &declaration->measures[expectation->what]
                                : &quo_general_measures[general];
  is_time = g_strcmp0 (spec->unit, "ns") == 0;
  /* A count is never a time, whatever the unit of the samples. */
  expectation->is_time = is_time && strcmp (expectation->statistic, "count") != 0;

  return check_any_bound (reader, value)
         && read_bounds (reader, value, is_time, TRUE, &expectation->bound);
}

/* What each kind of event that can be counted is in the trace. */
typedef struct
{
  const char  *id;
  QuoEventKind event;
} EventName;

static const EventName event_names[] = {
  { "sent", QUO_EVENT_SEND },
  { "delivered", QUO_EVENT_DELIVER },
  { "lost", QUO_EVENT_LOSE },
  { "note", QUO_EVENT_NOTE },
  { "timeout", QUO_EVENT_TIMEOUT },
  { "sync", QUO_EVENT_SYNC },
  { "command", QUO_EVENT_COMMAND },
  { "crash", QUO_EVENT_CRASH },
  { "restart", QUO_EVENT_RESTART },
  { "pause", QUO_EVENT_PAUSE },
  { "resume", QUO_EVENT_RESUME },
  { "start", QUO_EVENT_START },
  { "invoke", QUO_EVENT_INVOKE },
  { "return", QUO_EVENT_RETURN },
  { "violation", QUO_EVENT_VIOLATION },
  { "fallback", QUO_EVENT_FALLBACK },
  { "breaker", QUO_EVENT_BREAKER },
};

/* An index into one of the protocol's tables, -1 without the key. */
static gboolean
read_detail (QuoReader     *reader,
             const QuoJson *count,
             const char    *key,
             gconstpointer  table,
             gsize          width,
             int           *ret_detail)
{
  const QuoJson *name = quo_json_get (count, key);

  if (name == NULL)
    return TRUE;

  *ret_detail = quo_keyword_index (table, width, quo_json_text (name));
  if (*ret_detail >= 0)
    return TRUE;

  g_autoptr (GPtrArray) known = quo_reader_table_ids (table, width);
  /* Translators: completes “… is not …”. The placeholder is a kind of name, such as “timer”. */
  g_autofree char *what = g_strdup_printf (_("a %s of this protocol"), key);

  return quo_reader_fail_name (reader, name, quo_json_text (name), what, known);
}

static gboolean
read_count_message (QuoReader      *reader,
                    const QuoJson  *count,
                    QuoExpectation *expectation)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  const char *id = quo_reader_text (count, "message", NULL);
  int kind = id != NULL ? quo_declaration_find_message (declaration, id) : -1;

  if (kind < 0)
    return read_detail (reader, count, "message", declaration->messages,
                        sizeof (QuoMessageSpec), &expectation->detail);
  expectation->detail = kind;

  return TRUE;
}

static gboolean
is_of_message (int event)
{
  return event == QUO_EVENT_SEND || event == QUO_EVENT_DELIVER
         || event == QUO_EVENT_LOSE;
}

/* A named message, note or timer has to fit the kind of event. */
static gboolean
check_event (QuoReader            *reader,
             const QuoJson        *count,
             const QuoExpectation *expectation)
{
  const QuoJson *event = quo_json_get (count, "event");
  const char *key = NULL;

  if (quo_json_get (count, "message") != NULL && !is_of_message (expectation->event))
    key = "message";
  if (quo_json_get (count, "note") != NULL && expectation->event != QUO_EVENT_NOTE)
    key = "note";
  if (quo_json_get (count, "timer") != NULL
      && expectation->event != QUO_EVENT_TIMEOUT)
    key = "timer";
  if (key == NULL)
    return TRUE;

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, event,
                          _("the event kind “%s” cannot be combined with “%s”"),
                          quo_json_text (event), key);
}

/* Returns the fields of the message or note that is counted, or NULL. */
const QuoColumn *
quo_expectation_columns (const QuoDeclaration *declaration,
                         const QuoExpectation *expectation,
                         guint                *ret_n)
{
  const QuoColumn *columns = NULL;
  guint max = 0;

  if (expectation->detail >= 0 && expectation->event == QUO_EVENT_NOTE)
    {
      columns = declaration->notes[expectation->detail].fields;
      max = QUO_MAX_COLUMNS;
    }
  else if (expectation->detail >= 0 && is_of_message (expectation->event))
    {
      columns = quo_declaration_message (declaration, (guint) expectation->detail)->fields;
      max = QUO_MAX_MESSAGE_FIELDS;
    }
  *ret_n = columns != NULL ? quo_columns_count (columns, max) : 0;

  return columns;
}

/* Returns the index of the column, or -1. */
int
quo_column_find (const QuoColumn *columns,
                 guint            n,
                 const char      *id)
{
  for (guint i = 0; i < n; i++)
    if (g_ascii_strcasecmp (columns[i].id, id) == 0)
      return (int) i;

  return -1;
}

/* Checks the fields and values of "where" against the message or note that is
 * counted. */
static gboolean
read_where (QuoReader      *reader,
            const QuoJson  *count,
            QuoExpectation *expectation)
{
  guint n;
  const QuoColumn *columns = quo_expectation_columns (
    &reader->protocol->declaration, expectation, &n);
  const QuoJson *where = quo_json_get (count, "where");

  expectation->where = where;
  if (where != NULL && columns == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, where,
                            _("“where” requires “message” or “note”"));

  for (guint i = 0; i < quo_json_length (where); i++)
    {
      int found = quo_column_find (columns, n, quo_json_key (where, i));
      gint64 ignored;

      if (found < 0)
        {
          g_autoptr (GPtrArray) known = column_ids (columns, n);

          return quo_reader_fail_key (reader, where, i,
                                      /* Translators: completes “… is not …”, after an unknown field
                                       * name. */
                                      _("a field of the counted message or note"), known);
        }
      if (!quo_reader_column (reader, &columns[found], quo_json_nth (where, i),
                              &ignored))
        return FALSE;
    }

  return TRUE;
}

/* Reads which events a count or a question means. */
gboolean
quo_reader_counted (QuoReader      *reader,
                    const QuoJson  *count,
                    QuoExpectation *expectation)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  const char *event = quo_reader_text (count, "event", NULL);

  expectation->kind = QUO_EXPECT_COUNT;
  expectation->detail = -1;
  expectation->after = quo_json_get_time (count, "after", 0);
  expectation->before = quo_json_get_time (count, "before", QUO_TIME_NEVER);
  if (event == NULL && quo_json_get (count, "note") != NULL)
    event = "note";
  if (event == NULL && quo_json_get (count, "timer") != NULL)
    event = "timeout";
  if (event == NULL)
    event = "sent";
  for (guint i = 0; i < G_N_ELEMENTS (event_names); i++)
    if (strcmp (event_names[i].id, event) == 0)
      expectation->event = (int) event_names[i].event;

  return read_count_message (reader, count, expectation)
         && read_detail (reader, count, "note", declaration->notes,
                         sizeof (QuoNoteSpec), &expectation->detail)
         && read_detail (reader, count, "timer", declaration->timers,
                         sizeof (QuoTimerSpec), &expectation->detail)
         && check_event (reader, count, expectation)
         && read_where (reader, count, expectation)
         && quo_reader_anybody (reader, count, "node", &expectation->node)
         && quo_reader_anybody (reader, count, "from", &expectation->from)
         && quo_reader_anybody (reader, count, "to", &expectation->to);
}

static gboolean
read_count (QuoReader      *reader,
            const QuoJson  *value,
            QuoExpectation *expectation)
{
  return quo_reader_counted (reader, quo_json_get (value, "count"), expectation)
         && check_any_bound (reader, value)
         && read_bounds (reader, value, FALSE, TRUE, &expectation->bound);
}

/* Reads the expected age of an answer, which may be "unknown". */
static gboolean
read_age (QuoReader      *reader,
          const QuoJson  *value,
          QuoExpectation *expectation)
{
  const QuoJson *age = quo_json_get (value, "age");
  g_autoptr (GError) error = NULL;

  if (age == NULL)
    return TRUE;

  g_autofree char *text = quo_reader_scalar_text (age);

  expectation->has_age = TRUE;
  expectation->age = -1;
  if (g_ascii_strcasecmp (text, "unknown") == 0
      || quo_time_parse (text, &expectation->age, &error))
    return TRUE;

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, age, "%s",
                          error->message);
}

static gboolean
read_result (QuoReader      *reader,
             const QuoJson  *value,
             QuoExpectation *expectation)
{
  const char *status = quo_reader_text (value, "status", "ok");

  expectation->kind = QUO_EXPECT_RESULT;
  expectation->nth = (guint) quo_reader_int (value, "nth", 1);
  expectation->value = quo_json_get (value, "value");
  expectation->status = quo_reader_enum (quo_status_names, status);
  expectation->fallback = quo_reader_enum (quo_fallback_names,
                                           quo_reader_text (value, "fallback",
                                                            NULL));

  return read_age (reader, value, expectation)
         && quo_reader_client (reader, quo_json_get (value, "client"),
                               &expectation->client);
}

static gboolean
read_expectation (QuoReader      *reader,
                  const QuoJson  *value,
                  QuoExpectation *expectation)
{
  expectation->json = value;
  expectation->is_held =
    strcmp (quo_reader_text (value, "verdict", "holds"), "holds") == 0;
  expectation->what = -1;
  expectation->at = QUO_TIME_NEVER;

  if (quo_json_get (value, "invariant") != NULL)
    return read_invariant (reader, value, expectation);
  if (quo_json_get (value, "model") != NULL)
    return read_model (reader, value, expectation);
  if (quo_json_get (value, "field") != NULL)
    return read_field (reader, value, expectation);
  if (quo_json_get (value, "measure") != NULL)
    return read_measure (reader, value, expectation);
  if (quo_json_get (value, "count") != NULL)
    return read_count (reader, value, expectation);

  return read_result (reader, value, expectation);
}

/* Appends the expectation to @expectations, which then frees it also after a
 * failure. */
gboolean
quo_reader_expect_one (QuoReader     *reader,
                       const QuoJson *value,
                       GArray        *expectations)
{
  QuoExpectation expectation = { 0 };
  gboolean is_right = read_expectation (reader, value, &expectation);

  g_array_append_val (expectations, expectation);

  return is_right;
}

gboolean
quo_reader_expect (QuoReader *reader)
{
  const QuoJson *expect = quo_json_get (reader->scenario->root, "expect");

  for (guint i = 0; i < quo_json_length (expect); i++)
    if (!quo_reader_expect_one (reader, quo_json_nth (expect, i),
                                reader->scenario->expect))
      return FALSE;

  return TRUE;
}
