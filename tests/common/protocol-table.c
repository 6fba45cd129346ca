/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol-table.h"

#include "protocol/protocol.h"
#include "sample.h"

#define FOLDER "core/protocol/tables"

static JsonObject *
read_table (const char *protocol)
{
  g_autofree char *name = g_strconcat (protocol, ".json", NULL);
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, FOLDER, name, NULL);
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_autoptr (GError) error = NULL;

  if (!g_file_test (path, G_FILE_TEST_EXISTS))
    return json_object_new ();
  if (!json_parser_load_from_file (parser, path, &error))
    g_error ("%s", error->message);

  return json_node_dup_object (json_parser_get_root (parser));
}

/* Returns the table, which is empty if there is no file. It lives until the program ends. Call this
 * only from the main thread, after g_test_init (). */
JsonObject *
protocol_table (const char *protocol)
{
  static GHashTable *tables;

  if (tables == NULL)
    tables = g_hash_table_new (g_str_hash, g_str_equal);
  if (!g_hash_table_contains (tables, protocol))
    g_hash_table_insert (tables, g_strdup (protocol), read_table (protocol));

  return g_hash_table_lookup (tables, protocol);
}

/* Returns a new array with a ProtocolRow for each object that the table lists under @key. */
GArray *
protocol_table_rows (const char *protocol, const char *key)
{
  JsonNode *node = json_object_get_member (protocol_table (protocol), key);
  GArray *rows = g_array_new (FALSE, FALSE, sizeof (ProtocolRow));

  if (node == NULL)
    return rows;
  if (!JSON_NODE_HOLDS_ARRAY (node))
    g_error ("tests/" FOLDER "/%s.json: the key \"%s\" must be an array of rows", protocol, key);

  JsonArray *array = json_node_get_array (node);

  for (guint i = 0; i < json_array_get_length (array); i++)
    {
      ProtocolRow row = { protocol, i, json_array_get_object_element (array, i) };

      g_array_append_val (rows, row);
    }

  return rows;
}

/* Returns a new array with the rows of all protocols, in the order of the registry. */
GArray *
protocol_table_all_rows (const char *key)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (ProtocolRow));

  for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
    {
      g_autoptr (GArray) rows = protocol_table_rows ((*each)->declaration.id, key);

      g_array_append_vals (all, rows->data, rows->len);
    }

  return all;
}

/* Returns a member of a table or of a row as JSON, or "{}" if it is absent. */
char *
protocol_table_text (JsonObject *object, const char *member)
{
  JsonNode *node = json_object_get_member (object, member);

  return node != NULL ? json_to_string (node, FALSE) : g_strdup ("{}");
}

/* The default sample leaves out the rows that are marked "full-only". */
gboolean
protocol_row_is_checked (const ProtocolRow *row)
{
  return sample_is_full ()
         || !json_object_get_boolean_member_with_default (row->members, "full-only", FALSE);
}

/* Fails the current test. @format continues the sentence that begins with the key. */
void
protocol_table_fail (const char *protocol, const char *key, const char *format, ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *problem = g_strdup_vprintf (format, args);
  va_end (args);

  /* GLib reports only the last failure of a test, so each is also a message. */
  g_test_message ("tests/" FOLDER "/%s.json: the key \"%s\" %s", protocol, key, problem);
  g_test_fail_printf ("tests/" FOLDER "/%s.json: the key \"%s\" %s", protocol, key, problem);
}

/* Fails the current test if the table has no row under @key. @reason says why it needs one. */
void
protocol_table_require_rows (const char *protocol, const char *key, const char *reason)
{
  g_autoptr (GArray) rows = protocol_table_rows (protocol, key);

  if (rows->len == 0)
    protocol_table_fail (protocol, key, "needs a row, because %s", reason);
}
