/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lists the names that a query can use: the protocol's declarations and the
 * participants. */

#include "find/find-private.h"

#include "trace/text/describe.h"

static void
add (GPtrArray  *names,
     const char *name)
{
  if (name != NULL && !g_ptr_array_find_with_equal_func (names, name, g_str_equal, NULL))
    g_ptr_array_add (names, (gpointer) name);
}

static void
add_all (GPtrArray          *names,
         const char * const *list)
{
  for (guint i = 0; list[i] != NULL; i++)
    add (names, list[i]);
}

static GPtrArray *
end (GPtrArray *names)
{
  g_ptr_array_add (names, NULL);

  return names;
}

/* Returns the values of "kind:". All these lists end with NULL. */
GPtrArray *
quo_find_known_kinds (QuoFind *self)
{
  GPtrArray *names = g_ptr_array_new ();
  const QuoDeclaration *d;

  if (self->trace == NULL)
    {
      add_all (names, quo_operation_ids);
      return end (names);
    }

  d = quo_trace_declaration (self->trace);
  for (guint i = 0; i < quo_declaration_n_messages (d); i++)
    add (names, d->messages[i].id);
  add (names, quo_declaration_message (d, QUO_MESSAGE_REQUEST)->id);
  add (names, quo_declaration_message (d, QUO_MESSAGE_REPLY)->id);
  for (guint i = 0; i < quo_declaration_n_timers (d); i++)
    add (names, d->timers[i].id);
  for (guint i = 0; d->writes != NULL && d->writes[i].id != NULL; i++)
    add (names, d->writes[i].id);
  for (guint i = 0; d->notes != NULL && d->notes[i].id != NULL; i++)
    add (names, d->notes[i].id);
  for (guint i = 0; d->commands != NULL && d->commands[i].id != NULL; i++)
    add (names, d->commands[i].id);
  for (guint i = 0; d->invariants != NULL && d->invariants[i].id != NULL; i++)
    add (names, d->invariants[i].id);
  add_all (names, quo_op_names);
  for (guint i = 0; i < QUO_N_EVENT_KINDS; i++)
    add (names, quo_event_kind_id ((QuoEventKind) i));

  return end (names);
}

typedef void (*ColumnFunc) (const QuoColumn *column,
                            gpointer         user_data);

static void
each_of (const QuoColumn *columns,
         guint            n_max,
         ColumnFunc       func,
         gpointer         user_data)
{
  for (guint i = 0; i < quo_columns_count (columns, n_max); i++)
    func (&columns[i], user_data);
}

/* Calls @func with each column of the messages, notes, commands and fields. */
static void
each_column (const QuoDeclaration *d,
             ColumnFunc            func,
             gpointer              user_data)
{
  guint n_messages = quo_declaration_n_messages (d);

  for (guint i = 0; i < n_messages + 2; i++)
    {
      guint kind = i < n_messages ? i : QUO_MESSAGE_REQUEST + i - n_messages;
      const QuoMessageSpec *spec = quo_declaration_message (d, kind);

      each_of (spec->fields, QUO_MAX_MESSAGE_FIELDS, func, user_data);
      each_of (spec->row, QUO_MAX_COLUMNS, func, user_data);
    }
  for (guint i = 0; d->notes != NULL && d->notes[i].id != NULL; i++)
    each_of (d->notes[i].fields, QUO_MAX_COLUMNS, func, user_data);
  for (guint i = 0; d->commands != NULL && d->commands[i].id != NULL; i++)
    each_of (d->commands[i].fields, QUO_MAX_COLUMNS, func, user_data);
  for (guint i = 0; i < quo_declaration_n_fields (d); i++)
    {
      const QuoFieldSpec *spec = &d->fields[i];

      if (spec->shape == QUO_SHAPE_SCALAR)
        {
          QuoColumn column = spec->columns[0];

          column.id = spec->id;
          func (&column, user_data);
          continue;
        }
      if (spec->key.id != NULL)
        func (&spec->key, user_data);
      each_of (spec->columns, QUO_MAX_COLUMNS, func, user_data);
    }
}

static void
add_name (const QuoColumn *column,
          gpointer         names)
{
  add (names, column->id);
}

GPtrArray *
quo_find_known_fields (QuoFind *self)
{
  GPtrArray *names = g_ptr_array_new ();

  add (names, "key");
  add (names, "value");
  add (names, "expected");
  if (self->trace != NULL)
    each_column (quo_trace_declaration (self->trace), add_name, names);

  return end (names);
}

typedef struct
{
  const char *field;
  GPtrArray  *values;
  gboolean    is_open; /* some column of that name is not an enum */
} Values;

static void
add_values (const QuoColumn *column,
            gpointer         user_data)
{
  Values *self = user_data;

  if (!g_str_equal (column->id, self->field))
    return;
  if (column->type == QUO_TYPE_ENUM)
    add_all (self->values, column->values);
  else
    self->is_open = TRUE;
}

/* Returns the values of an enum, or NULL if the field can have others. */
GPtrArray *
quo_find_known_values (QuoFind    *self,
                       const char *field)
{
  Values values = { .field = field, .values = g_ptr_array_new () };

  if (self->trace != NULL)
    each_column (quo_trace_declaration (self->trace), add_values, &values);
  if (values.is_open || values.values->len == 0)
    {
      g_ptr_array_unref (values.values);
      return NULL;
    }

  return end (values.values);
}

static void
look_for_text (const QuoColumn *column,
               gpointer         user_data)
{
  Values *self = user_data;

  self->is_open |= g_str_equal (column->id, self->field)
                   && column->type != QUO_TYPE_INT && column->type != QUO_TYPE_TIME
                   && column->type != QUO_TYPE_DURATION;
}

/* Whether any field of that name is neither a number nor a time. */
gboolean
quo_find_takes_text (QuoFind    *self,
                     const char *field)
{
  Values values = { .field = field };

  if (self->trace == NULL)
    return TRUE;
  each_column (quo_trace_declaration (self->trace), look_for_text, &values);

  return values.is_open;
}

/* Returns the names of the participants, or of a history's processes, by index. */
GPtrArray *
quo_find_known_who (QuoFind *self)
{
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);
  char buffer[32];

  if (self->trace != NULL)
    {
      guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

      for (guint i = 0; i < n; i++)
        g_ptr_array_add (names, g_strdup (quo_trace_label (self->trace, i, buffer)));
    }
  else
    for (guint i = 0; i < quo_history_n_processes (self->history); i++)
      g_ptr_array_add (names, g_strdup (quo_history_process_label (self->history, i)));

  return end (names);
}
