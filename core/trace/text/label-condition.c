/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Evaluates the conditions that choose among the labels of a message, a row or a note. */

#include "trace/text/label-private.h"

#include <string.h>

#define UNKNOWN   (-1)
#define ROW_COUNT (-2)
#define SENDER    "$sender"

typedef struct
{
  int column;    /* an index, UNKNOWN or ROW_COUNT */
  char relation; /* '=', '!' or '<' */
  const char *value;
  gsize length; /* of @value */
} Term;

static gboolean
equals (const char *text, const char *slice, gsize length)
{
  return strncmp (text, slice, length) == 0 && text[length] == '\0';
}

/* Returns the index of the column whose id is the @length bytes at @id, or -1. */
int
quo_label_find_column (const QuoColumn *columns, guint n_columns, const char *id, gsize length)
{
  for (guint i = 0; i < n_columns; i++)
    if (columns[i].id != NULL && equals (columns[i].id, id, length))
      return (int) i;
  return UNKNOWN;
}

/* Returns the start of the next term. */
static const char *
parse_term (const char *text, const QuoColumn *columns, guint n_columns, Term *ret_term)
{
  gsize length = strcspn (text, "!=<");
  const char *value = text + length + strspn (text + length, "!=<");

  *ret_term
    = (Term){ *text == '#' ? ROW_COUNT : quo_label_find_column (columns, n_columns, text, length),
              text[length], value, strcspn (value, " ") };
  return value + ret_term->length + strspn (value + ret_term->length, " ");
}

/* Returns FALSE unless the value is a number, or one of the values of an enumerated @column. */
static gboolean
parse_value (const Term *term, const QuoColumn *column, gint64 *ret_value)
{
  char *end;

  if (column != NULL && column->type == QUO_TYPE_ENUM && column->values != NULL)
    for (*ret_value = 0; column->values[*ret_value] != NULL; ++*ret_value)
      if (equals (column->values[*ret_value], term->value, term->length))
        return TRUE;
  *ret_value = g_ascii_strtoll (term->value, &end, 10);
  return term->length > 0 && end == term->value + term->length;
}

static gboolean
matches (const Term *term, const QuoLabelValues *values)
{
  const QuoColumn *column = term->column >= 0 ? &values->columns[term->column] : NULL;
  gint64 actual = column != NULL ? values->values[term->column] : values->event->n_rows;
  gint64 wanted;

  if (term->relation == '<')
    return parse_value (term, column, &wanted) && actual < wanted;
  if (equals (SENDER, term->value, term->length))
    return actual
           == (values->event->kind == QUO_EVENT_DELIVER ? values->event->to : values->event->node);
  if (*term->value == '$')
    {
      int other = quo_label_find_column (values->columns, values->n_values, term->value + 1,
                                         term->length - 1);

      return other >= 0 && actual == values->values[other];
    }
  if (column == NULL || column->type != QUO_TYPE_NAME)
    return parse_value (term, column, &wanted) && actual == wanted;

  const char *name = quo_names_get (quo_trace_names (values->trace), (guint32) MAX (actual, 0));

  return term->length > 0 && term->value[term->length - 1] == '*'
           ? strncmp (name, term->value, term->length - 1) == 0
           : equals (name, term->value, term->length);
}

gboolean
quo_label_condition_holds (const char *when, const QuoLabelValues *values)
{
  while (*when != '\0')
    {
      Term term;

      when = parse_term (when, values->columns, values->n_values, &term);
      if (term.column == UNKNOWN || matches (&term, values) == (term.relation == '!'))
        return FALSE;
    }
  return TRUE;
}

/* Returns whether each term of @when names a column and a value that it can have. */
gboolean
quo_label_condition_is_valid (const char *when, const QuoColumn *columns, guint n_columns)
{
  while (*when != '\0')
    {
      Term term;
      gint64 value;

      when = parse_term (when, columns, n_columns, &term);

      const QuoColumn *column = term.column >= 0 ? &columns[term.column] : NULL;
      gboolean has_value
        = *term.value == '$'
            ? equals (SENDER, term.value, term.length)
                || quo_label_find_column (columns, n_columns, term.value + 1, term.length - 1) >= 0
            : (column != NULL && column->type == QUO_TYPE_NAME)
                || parse_value (&term, column, &value);

      if (term.column == UNKNOWN || !has_value)
        return FALSE;
    }
  return TRUE;
}
