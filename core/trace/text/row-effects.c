/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A row of a message and a stored row are compared by the columns that have the same id and
 * type. */

#include "trace/text/row-effects.h"

#include "trace/text/label-private.h"

#include <string.h>

/* No label lists the rows of more changes. */
#define CHANGES_MAX 32

typedef struct
{
  const QuoColumn *columns;
  const gint64 *values;
  guint width, n;
  guint8 *effects;
} Rows;

static int
find_key (const QuoColumn *columns, guint n)
{
  return quo_label_find_column (columns, n, "key", strlen ("key"));
}

static QuoRowEffect
compare (const QuoColumn *columns,
         const gint64 *row,
         guint width,
         const QuoFieldSpec *field,
         const QuoChange *change)
{
  guint n_equal = 0;

  for (guint i = 0; i < width && columns[i].id != NULL; i++)
    {
      int k = quo_label_find_column (field->columns, QUO_MAX_COLUMNS, columns[i].id,
                                     strlen (columns[i].id));

      if (k < 0 || field->columns[k].type != columns[i].type)
        continue;
      if (change->columns[k] != row[i])
        return QUO_ROW_KEY_CHANGED;
      n_equal++;
    }
  return n_equal > 0 ? QUO_ROW_STORED : QUO_ROW_KEY_CHANGED;
}

/* Returns whether @change concerns a key. */
static gboolean
mark_rows (const Rows *rows, const QuoFieldSpec *field, const QuoChange *change)
{
  gboolean is_row = change->kind == QUO_CHANGE_ROW;
  int sent = find_key (rows->columns, rows->width);
  int stored = is_row ? find_key (field->columns, QUO_MAX_COLUMNS) : -1;

  if (sent < 0 || (!is_row && change->kind != QUO_CHANGE_REMOVE)
      || (stored < 0 && find_key (&field->key, 1) < 0))
    return FALSE;
  for (guint i = 0; i < rows->n; i++)
    {
      const gint64 *row = &rows->values[(gsize) i * rows->width];

      if (rows->effects[i] != QUO_ROW_STORED
          && row[sent] == (stored >= 0 ? change->columns[stored] : change->key))
        rows->effects[i]
          = (guint8) (is_row ? compare (rows->columns, row, rows->width, field, change)
                             : QUO_ROW_KEY_CHANGED);
    }
  return TRUE;
}

guint8 *
quo_message_row_effects (QuoTrace *trace, const QuoEvent *send)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoMessageSpec *spec = quo_declaration_message (declaration, send->what);
  guint32 step = send->kind == QUO_EVENT_SEND ? send->peer : send->index;

  if (send->n_rows == 0 || find_key (spec->row, send->row_width) < 0
      || step >= quo_trace_length (trace) || quo_trace_kind (trace, step) != QUO_EVENT_DELIVER)
    return NULL;

  g_autofree gint64 *values = quo_event_rows (send);
  guint8 *effects = g_new0 (guint8, send->n_rows + 1);
  const Rows fields = { spec->fields, send->values, send->n_values, 1, effects };
  const Rows rows = { spec->row, values, send->row_width, send->n_rows, effects + 1 };
  guint n_changes = 0;
  QuoChangeReader reader;
  QuoChange change;

  /* A message that the step sends may be lost at once. */
  for (guint32 i = step;
       i < quo_trace_length (trace)
       && (quo_trace_step (trace, i) == step
           || (quo_trace_kind (trace, i) == QUO_EVENT_LOSE && quo_trace_cause (trace, i) > step));
       i++)
    for (quo_trace_changes (trace, i, &reader);
         n_changes < CHANGES_MAX && quo_change_reader_next (&reader, &change);)
      if (mark_rows (&rows, &declaration->fields[change.field], &change))
        {
          mark_rows (&fields, &declaration->fields[change.field], &change);
          n_changes++;
        }
  return effects;
}
