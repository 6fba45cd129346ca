/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A key's state travels as rows, and lies on disk as rows. */

#include "protocol/replicated-register/replicated-private.h"

#include <string.h>

static const guint disk_fields[] = {
  [QUO_REPLICATED_REGISTER] = FIELD_REGISTERS,
  [QUO_REPLICATED_COUNTS] = FIELD_COUNTS,
  [QUO_REPLICATED_DOTS] = FIELD_DOTS,
};

static const guint row_sizes[] = {
  [QUO_REPLICATED_REGISTER] = sizeof (RegistersRow),
  [QUO_REPLICATED_COUNTS] = sizeof (CountsRow),
  [QUO_REPLICATED_DOTS] = sizeof (DotsRow),
};

static void
add_dot (QuoNode           *node,
         gint64             key,
         QuoDot             dot,
         gint64             value,
         QuoReplicatedMark  mark,
         GArray            *rows)
{
  guint n = quo_node_n_nodes (node);
  DotsRow row = {
    .key = key, .replica = dot.node_index % n, .life = dot.node_index / n, .number = dot.n,
    .value = value, .mark = mark
  };

  g_assert (dot.n > 0 || mark == QUO_REPLICATED_BANNED);
  g_array_append_val (rows, row);
}

static void
encode_dots (QuoNode                 *node,
             const QuoReplicatedCell *cell,
             GArray                  *rows)
{
  const QuoDotContext *seen = quo_dot_store_seen (cell->store);
  QuoDot none = { 0, 0 };

  for (guint i = 0; i < quo_dot_store_n (cell->store); i++)
    {
      const QuoDotted *entry = quo_dot_store_nth (cell->store, i);

      add_dot (node, cell->key, entry->dot, entry->value,
               entry->is_remove ? QUO_REPLICATED_REMOVAL : QUO_REPLICATED_VALUE,
               rows);
    }
  for (guint i = 0; i < quo_dot_context_n_upto (seen); i++)
    add_dot (node, cell->key, quo_dot_context_upto (seen, i), 0,
             QUO_REPLICATED_SEEN_UPTO, rows);
  for (guint i = 0; i < quo_dot_context_n_dots (seen); i++)
    add_dot (node, cell->key, quo_dot_context_dot (seen, i), 0,
             QUO_REPLICATED_SEEN, rows);
  quo_each (const gint64, element, cell->banned)
    add_dot (node, cell->key, none, *element, QUO_REPLICATED_BANNED, rows);
}

static void
encode_counts (QuoNode                 *node,
               const QuoReplicatedCell *cell,
               GArray                  *rows)
{
  guint n = quo_node_n_nodes (node);

  for (guint i = 0; i < quo_counter_n (cell->counter); i++)
    {
      const QuoCount *count = quo_counter_nth (cell->counter, i);
      CountsRow row = {
        .key = cell->key, .replica = count->replica % n, .life = count->replica / n,
        .up = count->up, .down = count->down
      };

      g_array_append_val (rows, row);
    }
}

/* Returns a new array with the rows of the cells, in the node's present form. */
GArray *
quo_replicated_encode (QuoNode            *node,
                       QuoReplicatedCell **cells,
                       guint               n_cells)
{
  QuoReplicatedForm form = quo_replicated_form_at (node);
  GArray *rows = g_array_sized_new (FALSE, FALSE, row_sizes[form], n_cells);
  guint n = quo_node_n_nodes (node);

  for (guint i = 0; i < n_cells; i++)
    if (form == QUO_REPLICATED_DOTS)
      encode_dots (node, cells[i], rows);
    else if (form == QUO_REPLICATED_COUNTS)
      encode_counts (node, cells[i], rows);
    else
      {
        const QuoStamp *stamp = &cells[i]->lww.stamp;
        RegistersRow row = {
          .key = cells[i]->key, .value = cells[i]->lww.value, .time = stamp->time,
          .counter = stamp->counter, .writer = stamp->replica % n, .life = stamp->replica / n
        };

        g_array_append_val (rows, row);
      }

  return rows;
}

/* A replica's id is made of its node and its life there. */
guint
quo_replicated_id (QuoNode *node,
                   gint64   index,
                   gint64   life)
{
  return (guint) index + (guint) life * quo_node_n_nodes (node);
}

static void
decode_dot (QuoNode           *node,
            QuoReplicatedCell *cell,
            const DotsRow     *row)
{
  QuoDotted entry = {
    { quo_replicated_id (node, row->replica, row->life), row->number }, row->value, FALSE
  };

  /* A scenario's "initial" may hold a row that names no update. */
  if (row->number < 1 && row->mark != QUO_REPLICATED_BANNED)
    return;

  switch ((QuoReplicatedMark) row->mark)
    {
    case QUO_REPLICATED_VALUE:
    case QUO_REPLICATED_REMOVAL:
      entry.is_remove = row->mark == QUO_REPLICATED_REMOVAL;
      quo_dot_store_put (cell->store, &entry);
      break;
    case QUO_REPLICATED_SEEN:
      quo_dot_context_add (quo_dot_store_context (cell->store), entry.dot);
      break;
    case QUO_REPLICATED_SEEN_UPTO:
      quo_dot_context_add_upto (quo_dot_store_context (cell->store), entry.dot);
      break;
    case QUO_REPLICATED_BANNED:
    default:
      g_array_append_val (cell->banned, row->value);
      break;
    }
}

static void
decode_row (QuoNode           *node,
            QuoReplicatedCell *cell,
            gconstpointer      row)
{
  QuoReplicatedForm form = quo_replicated_form_at (node);
  const RegistersRow *lww = row;
  const CountsRow *count = row;

  if (form == QUO_REPLICATED_REGISTER)
    cell->lww = (QuoLwwRegister) {
      { lww->time, lww->counter, quo_replicated_id (node, lww->writer, lww->life) },
      lww->value
    };
  else if (form == QUO_REPLICATED_COUNTS)
    quo_counter_set (cell->counter, &(QuoCount) {
      quo_replicated_id (node, count->replica, count->life), MAX (count->up, 0),
      MAX (count->down, 0)
    });
  else
    decode_dot (node, cell, row);
}

static void
reset_cell (QuoReplicatedCell *cell)
{
  g_assert (cell->on_disk->len == 0);
  cell->lww = (QuoLwwRegister) { 0 };
  quo_counter_reset (cell->counter);
  quo_dot_store_reset (cell->store);
  g_array_set_size (cell->banned, 0);
}

/* Returns the cell whose rows begin at @cursor in a state or a delta, and moves @cursor past them.
 * It takes @spare, which is an earlier result or NULL. */
QuoReplicatedCell *
quo_replicated_decode (QuoNode           *node,
                       const QuoMessage  *message,
                       gsize             *cursor,
                       QuoReplicatedCell *spare)
{
  gconstpointer first = (const Head *) message->fields + 1;
  QuoReplicatedCell *cell = NULL;

  g_assert (message->n_columns * sizeof (gint64)
            == row_sizes[quo_replicated_form_at (node)]);
  g_assert (*cursor <= message->n_rows);

  /* A register needs no reset within a message, because each row sets its whole state. */
  gboolean is_overwritten = *cursor > 0 && quo_replicated_form_at (node) == QUO_REPLICATED_REGISTER;

  if (spare != NULL && !is_overwritten)
    reset_cell (spare);
  for (; *cursor <= message->n_rows; ++*cursor)
    {
      const Row *row = *cursor == 0 ? first : message->rows + (*cursor - 1) * message->n_columns;

      g_assert (cell == NULL || cell->key <= row->key);
      if (cell == NULL)
        cell = spare != NULL ? spare : quo_replicated_cell_new (row->key);
      else if (cell->key != row->key)
        break;
      cell->key = row->key;
      decode_row (node, cell, row);
    }

  return cell;
}

/* Returns a row's name on disk, such as "x", "x 0", "x 0.3" or "x 0'1 seen". @row
 * may have any form: only the members that its form shares with DotsRow are read. */
static gint64
row_name (QuoNode       *node,
          const DotsRow *row)
{
  QuoReplicatedForm form = quo_replicated_form_at (node);

  if (form == QUO_REPLICATED_REGISTER)
    return row->key;

  g_autoptr (GString) name = g_string_new (quo_node_text (node, row->key));
  g_string_append_printf (name, " %" G_GINT64_FORMAT, row->replica);
  if (row->life > 0)
    g_string_append_printf (name, "'%" G_GINT64_FORMAT, row->life);
  if (form == QUO_REPLICATED_DOTS && row->mark == QUO_REPLICATED_SEEN_UPTO)
    g_string_append (name, " seen");
  else if (form == QUO_REPLICATED_DOTS && row->mark == QUO_REPLICATED_BANNED)
    g_string_append_printf (name, " gone %" G_GINT64_FORMAT, row->value);
  else if (form == QUO_REPLICATED_DOTS)
    g_string_append_printf (name, ".%" G_GINT64_FORMAT "%s", row->number,
                            row->mark == QUO_REPLICATED_SEEN ? " seen" : "");

  return quo_node_intern (node, name->str);
}

/* Brings the rows of the key in the durable field up to date. */
void
quo_replicated_to_disk (QuoNode           *node,
                        QuoReplicatedCell *cell)
{
  QuoReplicatedForm form = quo_replicated_form_at (node);
  guint field = disk_fields[form];
  gsize size = row_sizes[form];
  g_autoptr (GArray) rows = quo_replicated_encode (node, &cell, 1);
  GArray *names = g_array_new (FALSE, FALSE, sizeof (gint64));

  for (guint i = 0; i < rows->len; i++)
    {
      gconstpointer row = rows->data + i * size;
      gint64 name = row_name (node, row);
      const gint64 *there = quo_table_get (quo_node_table (node, field), name);

      g_array_append_val (names, name);
      if (there == NULL || memcmp (there, row, size) != 0)
        quo_node_set_row_counted (node, field, name, row, size / sizeof (gint64));
    }
  quo_each (const gint64, name, cell->on_disk)
    if (quo_replicated_index_of (names, *name) < 0)
      quo_node_remove_row (node, field, *name);
  g_array_unref (cell->on_disk);
  cell->on_disk = names;
}

void
quo_replicated_from_disk (QuoNode       *node,
                          QuoReplicated *self)
{
  QuoReplicatedForm form = quo_replicated_form_at (node);

  quo_each_row (Row, row, name, quo_node_table (node, disk_fields[form]))
    {
      QuoReplicatedCell *cell = quo_replicated_get (self, row->key);

      decode_row (node, cell, row);
      g_array_append_val (cell->on_disk, name);
    }
}

/* Returns a context as an interned text. "0:3 2.5" means the first three updates of
 * replica 0 and the fifth of replica 2. */
gint64
quo_replicated_context (QuoNode             *node,
                        const QuoDotContext *seen)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < quo_dot_context_n_upto (seen); i++)
    {
      QuoDot dot = quo_dot_context_upto (seen, i);

      g_string_append_printf (text, "%s%u:%" G_GINT64_FORMAT,
                              text->len > 0 ? " " : "", dot.node_index, dot.n);
    }
  for (guint i = 0; i < quo_dot_context_n_dots (seen); i++)
    {
      QuoDot dot = quo_dot_context_dot (seen, i);

      g_string_append_printf (text, "%s%u.%" G_GINT64_FORMAT,
                              text->len > 0 ? " " : "", dot.node_index, dot.n);
    }

  return text->len > 0 ? quo_node_intern (node, text->str) : 0;
}

/* Returns a new context from its interned text; 0 is the empty one. */
QuoDotContext *
quo_replicated_read_context (QuoNode *node,
                             gint64   name)
{
  QuoDotContext *seen = quo_dot_context_new ();
  const char *text = name != 0 ? quo_node_text (node, name) : "";

  while (*text != '\0')
    {
      char *end;
      QuoDot dot = { (guint) g_ascii_strtoull (text, &end, 10), 0 };
      char sign = *end;

      g_assert (sign == ':' || sign == '.');
      dot.n = g_ascii_strtoll (end + 1, &end, 10);
      if (sign == ':')
        quo_dot_context_add_upto (seen, dot);
      else if (dot.n > 0)
        quo_dot_context_add (seen, dot);
      text = *end == ' ' ? end + 1 : end;
    }

  return seen;
}
