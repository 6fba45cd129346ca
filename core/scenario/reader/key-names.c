/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/reader/key-names.h"

#include "base/gettext.h"

/* Returns the number of a workload's key, from 1, or 0 for any other name. */
static guint64
number_of (const char *key)
{
  guint64 number = 0;

  if (key[0] >= 'x' && key[0] <= 'z' && key[1] == '\0')
    return (guint64) (key[0] - 'x') + 1;
  if (key[0] == 'k' && key[1] != '0')
    g_ascii_string_to_unsigned (key + 1, 10, 4, G_MAXINT, &number, NULL);
  return number;
}

static gboolean
is_generated (const QuoJson *root, const char *key)
{
  const QuoJson *clients = quo_json_get (root, "clients");
  guint64 number = number_of (key);

  for (guint i = 0; number > 0 && i < quo_json_length (clients); i++)
    {
      const QuoJson *workload = quo_json_get (quo_json_nth (clients, i), "workload");

      if (workload != NULL && number <= (guint64) quo_reader_int (workload, "keys", 1))
        return TRUE;
    }
  return FALSE;
}

/* Returns the workloads' key that is called @name in the scenario @root, or NULL. */
const char *
quo_workload_find_key (const QuoJson *root, const char *name)
{
  const QuoJson *names = quo_json_get (root, QUO_KEY_NAMES);

  if (quo_json_get (names, name) == NULL && is_generated (root, name))
    return name;
  for (guint i = 0; i < quo_json_length (names); i++)
    if (g_str_equal (quo_json_text (quo_json_nth (names, i)), name))
      return quo_json_key (names, i);
  return NULL;
}

gboolean
quo_reader_key_names (QuoReader *reader)
{
  const QuoJson *root = reader->scenario->root, *names = quo_json_get (root, QUO_KEY_NAMES);

  if (quo_json_length (names) > 0)
    reader->config->key_names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (guint i = 0; i < quo_json_length (names); i++)
    {
      const QuoJson *value = quo_json_nth (names, i);
      const char *key = quo_json_key (names, i), *name = quo_json_text (value);

      if (number_of (key) == 0)
        return quo_reader_fail (
          reader, QUO_SCENARIO_ERROR_UNKNOWN, value,
          _ ("“%s” is not a key of workloads; those are x, y, z, k4, k5 and so on"), key);
      if (g_strcmp0 (quo_workload_find_key (root, name), key) != 0)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_DUPLICATE, value,
                                _ ("the name “%s” is already in use"), name);
      g_hash_table_insert (reader->config->key_names, g_strdup (key), g_strdup (name));
    }
  return TRUE;
}
