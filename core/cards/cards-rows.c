/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the rows of fields and messages into values, counter shares and log entries. */

#include "cards/cards-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "trace/text/describe.h"

#include <string.h>

#define KEY_SEPARATOR ", "

/* The row's key follows its columns. A scalar is a row with the column "value". */
void
quo_cards_field_row (QuoCards *self,
                     int field,
                     gint64 key,
                     const gint64 *columns,
                     QuoCardRow *ret_row)
{
  const QuoFieldSpec *spec = &self->declaration->fields[field];
  guint n = quo_columns_count (spec->columns, QUO_MAX_COLUMNS);

  memcpy (ret_row->columns, spec->columns, n * sizeof (QuoColumn));
  memcpy (ret_row->values, columns, n * sizeof (gint64));
  ret_row->columns[n] = spec->key;
  ret_row->values[n] = key;
  ret_row->n = n + (spec->shape != QUO_SHAPE_SCALAR);
  if (spec->shape == QUO_SHAPE_SCALAR)
    ret_row->columns[0].id = "value";
}

/* Returns the value in the first column with this id and type, or NULL. @id may be NULL for any. */
const gint64 *
quo_cards_column (const QuoCardRow *row, const char *id, QuoType type)
{
  for (guint i = 0; i < row->n; i++)
    if (row->columns[i].type == type && (id == NULL || g_str_equal (row->columns[i].id, id)))
      return &row->values[i];
  return NULL;
}

/* Returns the text in a column of names, or NULL if there is no such column. */
static const char *
find_text (QuoCards *self, const QuoCardRow *row, const char *id)
{
  const gint64 *name = quo_cards_column (row, id, QUO_TYPE_NAME);

  return name != NULL ? quo_trace_name (self->trace, *name) : NULL;
}

/* Returns the one copy of @text that lasts as long as @self. */
const char *
quo_cards_keep (QuoCards *self, const char *text)
{
  return g_string_chunk_insert_const (self->strings, text);
}

const char *
quo_cards_keep_printf (QuoCards *self, const char *format, ...)
{
  va_list args;

  va_start (args, format);

  g_autofree char *text = g_strdup_vprintf (format, args);

  va_end (args);
  return quo_cards_keep (self, text);
}

const char *
quo_cards_row_key (QuoCards *self, const QuoCardRow *row)
{
  const char *key = self->spec->has_one_value ? QUO_ONLY_KEY : find_text (self, row, "key");

  return key != NULL ? key : "";
}

const char *
quo_cards_row_stamp (QuoCards *self, const QuoCardRow *row)
{
  g_string_truncate (self->scratch, 0);
  return quo_card_row_match (row, self->trace, self->spec->stamps, self->scratch) != NULL
           ? quo_cards_keep (self, self->scratch->str)
           : NULL;
}

/* In a run without clients, nodes write. A row names its writer, or its message "Node:number". */
static int
find_origin (QuoCards *self, const QuoCardRow *row)
{
  const gint64 *node = quo_cards_column (row, "origin", QUO_TYPE_NODE);
  const char *message = find_text (self, row, "message");
  const char *colon = message != NULL ? strrchr (message, ':') : NULL;
  char buffer[32];

  if (quo_trace_n_clients (self->trace) > 0)
    return QUO_NO_NODE;
  if (node == NULL)
    node = quo_cards_column (row, "process", QUO_TYPE_NODE);
  if (node != NULL)
    return *node >= 0 && *node < self->n_nodes ? (int) *node : QUO_NO_NODE;
  for (guint i = 0; colon != NULL && i < self->n_nodes; i++)
    {
      const char *label = quo_trace_label (self->trace, i, buffer);

      if (strlen (label) == (gsize) (colon - message) && g_str_has_prefix (message, label))
        return (int) i;
    }
  return QUO_NO_NODE;
}

QuoCardItem
quo_cards_item (QuoCards *self, const char *key, const char *value)
{
  g_autofree char *text = quo_shorten_text (value, QUO_SHOWN_VALUE);

  return (QuoCardItem){ .key = quo_cards_keep (self, key),
                        .value = quo_cards_keep (self, value),
                        .text = quo_cards_keep (self, text),
                        .origin = QUO_NO_NODE };
}

void
quo_items_add (QuoItems *self, const QuoCardItem *item)
{
  if (self->n < QUO_ITEMS_MAX)
    self->at[self->n++] = *item;
  else
    self->n_omitted++;
}

/* Adds the siblings or elements of a value that is written like the result of a read. */
void
quo_cards_add_result (QuoCards *self, const QuoCardItem *item, QuoItems *items)
{
  g_auto (GStrv) parts = NULL;

  if (*item->value == '\0')
    return;
  if (self->syntax.type == QUO_RESULT_SET)
    parts = quo_result_split_set (item->value);
  else if (self->syntax.siblings != NULL)
    parts = quo_result_split (item->value, self->syntax.siblings);
  if (parts == NULL)
    quo_items_add (items, item);
  for (guint i = 0; parts != NULL && parts[i] != NULL; i++)
    {
      QuoCardItem part
        = items->n < QUO_ITEMS_MAX ? quo_cards_item (self, item->key, parts[i]) : *item;

      part.origin = item->origin;
      part.stamp = item->stamp;
      part.time = item->time;
      quo_items_add (items, &part);
    }
}

/* @version is NULL, or a context followed by the siblings in order: "{A:2} A:1=milk A:2=tea". */
static void
add_siblings (QuoCards *self, const QuoCardItem *item, const char *version, QuoItems *items)
{
  guint first = items->n;

  quo_cards_add_result (self, item, items);
  for (guint i = first; i < items->n && version != NULL && strchr (version, ' ') != NULL; i++)
    {
      version = strchr (version, ' ') + 1;

      g_autofree char *dot = g_uri_unescape_segment (version, strpbrk (version, "= "), NULL);

      if (dot != NULL && g_utf8_validate (dot, -1, NULL))
        items->at[i].dots = quo_cards_keep (self, dot);
    }
}

static void
add_listed_values (QuoCards *self,
                   const char *keys,
                   const char *values,
                   const char *key,
                   QuoItems *items)
{
  g_auto (GStrv) each_key = quo_result_split (keys, KEY_SEPARATOR);
  g_auto (GStrv) each_value = quo_result_split (values, KEY_SEPARATOR);

  if (g_strv_length (each_key) != g_strv_length (each_value))
    return;
  for (guint i = 0; each_key[i] != NULL; i++)
    if (key == NULL || g_str_equal (key, each_key[i]))
      {
        QuoCardItem item = quo_cards_item (self, each_key[i], each_value[i]);

        quo_items_add (items, &item);
      }
}

/* Adds the values that @row has for @key, or for any key if that is NULL. */
void
quo_cards_add_values (QuoCards *self,
                      const QuoCardRow *row,
                      const char *key,
                      gboolean is_joined,
                      QuoItems *items)
{
  const char *value = find_text (self, row, "value");
  const char *own_key = quo_cards_row_key (self, row);

  if (value == NULL || *value == '\0')
    return;
  if (self->spec->has_key_lists && !is_joined && quo_result_needs_quotes (own_key, KEY_SEPARATOR))
    {
      add_listed_values (self, own_key, value, key, items);
      return;
    }
  if ((key != NULL && !g_str_equal (key, own_key))
      || quo_card_row_match (row, self->trace, self->spec->ignored, NULL) != NULL)
    return;
  if (items->n == QUO_ITEMS_MAX)
    {
      items->n_omitted++;
      return;
    }

  QuoCardItem item = quo_cards_item (self, own_key, value);
  const gint64 *time = quo_cards_column (row, NULL, QUO_TYPE_DURATION);

  item.origin = find_origin (self, row);
  item.stamp = quo_cards_row_stamp (self, row);
  item.time = item.stamp != NULL && time != NULL ? *time : 0;
  if (is_joined)
    add_siblings (self, &item, find_text (self, row, "version"), items);
  else
    quo_items_add (items, &item);
}

/* Adds a replica's share of the counter @key to its cell. Returns FALSE on overflow. */
gboolean
quo_cards_add_share (QuoCards *self, const QuoCardRow *row, const char *key, QuoCardVector *cells)
{
  const gint64 *replica = quo_cards_column (row, "replica", QUO_TYPE_NODE);
  const gint64 *up = quo_cards_column (row, "up", QUO_TYPE_INT);
  const gint64 *down = quo_cards_column (row, "down", QUO_TYPE_INT);

  if (replica == NULL || up == NULL || down == NULL || *replica < 0 || *replica >= self->n_nodes
      || !g_str_equal (key, quo_cards_row_key (self, row)))
    return TRUE;
  cells->n = self->n_nodes;
  return !__builtin_add_overflow (cells->at[*replica], MAX (*up, 0) - MAX (*down, 0),
                                  &cells->at[*replica]);
}

void
quo_cards_add_total (QuoCards *self, const char *key, const QuoCardVector *cells, QuoItems *items)
{
  gint64 total = 0;

  for (guint i = 0; i < cells->n; i++)
    if (__builtin_add_overflow (total, cells->at[i], &total))
      return;

  QuoCardItem item
    = quo_cards_item (self, key, quo_cards_keep_printf (self, "%" G_GINT64_FORMAT, total));

  quo_items_add (items, &item);
}

static void
describe_column (QuoCards *self, const QuoCardRow *row, const gint64 *value, GString *out)
{
  quo_describe_label (self->trace, &row->columns[value - row->values], *value, out);
}

/* Returns the value of a log entry, or the label of a reserved name in its place. */
static const char *
read_entry_value (QuoCards *self, const QuoCardRow *row)
{
  const gint64 *name = quo_cards_column (row, "value", QUO_TYPE_NAME);

  if (name == NULL)
    return "";

  const char *const *reserved = row->columns[name - row->values].values;
  const char *value = quo_trace_name (self->trace, *name);

  if (reserved == NULL || !g_strv_contains (reserved, value))
    return value;
  describe_column (self, row, name, g_string_truncate (self->scratch, 0));
  return quo_cards_keep (self, self->scratch->str);
}

/* A command that is a plain write, "x = 1", has a key and a value. */
static QuoCardItem
read_command (QuoCards *self, const char *command)
{
  g_auto (GStrv) words = g_strsplit (command, " ", 4);

  /* A word that begins with a quote is quoted as in a shell. */
  if (strspn (command, "\"'") > 0 || strstr (command, " \"") != NULL
      || strstr (command, " '") != NULL)
    {
      g_clear_pointer (&words, g_strfreev);
      g_shell_parse_argv (command, NULL, &words, NULL);
    }
  if (words != NULL && g_strv_length (words) == 3 && g_str_equal (words[1], "="))
    return quo_cards_item (self, words[0], words[2]);
  return quo_cards_item (self, "", "");
}

QuoCardItem
quo_cards_entry (QuoCards *self, const QuoCardRow *row, gint64 index)
{
  const gint64 *command = quo_cards_column (row, "command", QUO_TYPE_NAME);
  const gint64 *record = quo_cards_column (row, "record", QUO_TYPE_ENUM);
  const gint64 *transaction = quo_cards_column (row, "transaction", QUO_TYPE_INT);
  const gint64 *term
    = self->fields.epoch >= 0
        ? quo_cards_column (row, self->declaration->fields[self->fields.epoch].id, QUO_TYPE_INT)
        : NULL;
  QuoCardItem item = command != NULL ? read_command (self, quo_trace_name (self->trace, *command))
                                     : quo_cards_item (self, quo_cards_row_key (self, row),
                                                       read_entry_value (self, row));
  GString *text = g_string_truncate (self->scratch, 0);

  if (command != NULL || record != NULL)
    describe_column (self, row, command != NULL ? command : record, text);
  else if (quo_card_row_match (row, self->trace, self->spec->entries, text) == NULL)
    g_string_printf (text, "%s%s%s", item.key, *item.key != '\0' ? " = " : "", item.text);
  if (transaction != NULL && self->has_several_transactions)
    g_string_append_printf (text, " T%" G_GINT64_FORMAT, *transaction);

  g_autofree char *capitals = record != NULL ? g_utf8_strup (text->str, -1) : NULL;

  /* Translators: a log entry without a command. */
  item.text = text->len == 0 ? C_ ("card", "no-op")
                             : quo_cards_keep (self, capitals != NULL ? capitals : text->str);
  item.origin = find_origin (self, row);
  item.is_bookkeeping
    = quo_card_row_match (row, self->trace, self->spec->bookkeeping, NULL) != NULL;
  item.index = index;
  item.term = term != NULL ? *term : 0;
  return item;
}
