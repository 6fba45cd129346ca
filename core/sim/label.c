/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Evaluates the conditions that choose among the labels of a message or note. */

#include "sim/label.h"

#include <string.h>

typedef struct
{
  int column; /* ROW_COUNT or an index */
  gboolean is_negated;
  const char *value;
  gsize length; /* of @value */
} Term;

enum
{
  UNKNOWN = -2,
  ROW_COUNT = -1
};

static gboolean
equals (const char *text, const char *slice, gsize length)
{
  return strncmp (text, slice, length) == 0 && text[length] == '\0';
}

/* Returns the start of the next term. */
static const char *
parse_term (const char *text, const QuoColumn *columns, guint n_columns, Term *ret_term)
{
  gsize length = strcspn (text, "!=");
  const char *value = text + length + strspn (text + length, "!=");

  *ret_term = (Term) { *text == '#' ? ROW_COUNT : UNKNOWN, text[length] == '!', value,
                       strcspn (value, " ") };
  for (guint i = 0; i < n_columns; i++)
    if (columns[i].id != NULL && equals (columns[i].id, text, length))
      ret_term->column = (int) i;
  return value + ret_term->length + strspn (value + ret_term->length, " ");
}

/* Returns FALSE unless the value is a number, or one of the values of an enumerated @column. */
static gboolean
parse_value (const Term *term, const QuoColumn *column, gint64 *ret_value)
{
  char *end;

  if (column != NULL && column->type == QUO_TYPE_ENUM)
    {
      for (*ret_value = 0; column->values != NULL && column->values[*ret_value] != NULL;
           ++*ret_value)
        if (equals (column->values[*ret_value], term->value, term->length))
          return TRUE;
    }
  *ret_value = g_ascii_strtoll (term->value, &end, 10);
  return term->length > 0 && end == term->value + term->length;
}

static gboolean
is_equal (QuoTrace *trace, const Term *term, const QuoColumn *columns, const QuoEvent *event)
{
  const QuoColumn *column = term->column >= 0 ? &columns[term->column] : NULL;
  gint64 actual = column != NULL ? event->values[term->column] : event->n_rows;
  gint64 wanted;

  if (column != NULL && column->type == QUO_TYPE_NAME)
    return equals (quo_names_get (quo_trace_names (trace), (guint32) MAX (actual, 0)), term->value,
                   term->length);
  return parse_value (term, column, &wanted) && actual == wanted;
}

/**
 * quo_label_case_find:
 * @cases: (nullable): the cases of a message or note
 * @columns: its fields
 * @event: a send, a delivery or a note
 *
 * Returns: (transfer none) (nullable): the first case that applies to @event
 */
const QuoLabelCase *
quo_label_case_find (QuoTrace *trace,
                     const QuoLabelCase *cases,
                     const QuoColumn *columns,
                     const QuoEvent *event)
{
  for (const QuoLabelCase *each = cases; each != NULL && each->when != NULL; each++)
    {
      gboolean holds = TRUE;

      for (const char *at = each->when; holds && *at != '\0';)
        {
          Term term;

          at = parse_term (at, columns, event->n_values, &term);
          holds = term.column != UNKNOWN && is_equal (trace, &term, columns, event) != term.is_negated;
        }
      if (holds)
        return each;
    }
  return NULL;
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
      if (term.column == UNKNOWN)
        return FALSE;

      const QuoColumn *column = term.column >= 0 ? &columns[term.column] : NULL;

      if ((column == NULL || column->type != QUO_TYPE_NAME) && !parse_value (&term, column, &value))
        return FALSE;
    }
  return TRUE;
}
