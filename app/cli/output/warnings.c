/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/output/warnings.h"

#include "cli/cli.h"

/* The warnings about the current input. */
static struct
{
  GHashTable *seen;
  JsonArray *objects;
  GString *lines;
  GHashTable *n_runs; /* by pointer: how many runs had a warning there */
} kept;

static void
ensure_kept (void)
{
  if (kept.seen != NULL)
    return;
  kept.seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  kept.n_runs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  kept.objects = json_array_new ();
  kept.lines = g_string_new (NULL);
}

static void
set_position (JsonObject *object, const char *name, guint position)
{
  if (position > 0)
    json_object_set_int_member (object, name, position);
  else
    json_object_set_null_member (object, name);
}

static void
report (const QuoWarning *warning, const char *text)
{
  ensure_kept ();
  if (!g_hash_table_add (kept.seen, g_strjoin (" ", warning->id, warning->pointer, NULL)))
    return;

  g_autofree char *line = quo_cli_plain (text);
  JsonObject *object = json_object_new ();

  json_object_set_string_member (object, "id", warning->id);
  json_object_set_string_member (object, "file", warning->file);
  set_position (object, "line", warning->line);
  set_position (object, "column", warning->column);
  json_object_set_string_member (object, "pointer", warning->pointer);
  json_object_set_string_member (object, "message", warning->message);
  json_array_add_object_element (kept.objects, object);
  g_string_append_printf (kept.lines, "%s\n", line);
  g_printerr ("quorate-cli: %s\n", line);
}

/* Reports @warning, unless one with the same id and pointer has been reported. */
void
quo_cli_warning (const QuoWarning *warning)
{
  g_autofree char *text = quo_warning_to_text (warning);

  report (warning, text);
}

/* @warnings: (nullable) (element-type QuoWarning) */
void
quo_cli_warnings (const GPtrArray *warnings)
{
  for (guint i = 0; warnings != NULL && i < warnings->len; i++)
    quo_cli_warning (warnings->pdata[i]);
}

/* Reports and counts the @warnings, which may be NULL, of one of many runs. Those that were not
 * known before the runs are about faults that missed, and get the member "runs". */
void
quo_cli_count_misses (const GPtrArray *warnings)
{
  ensure_kept ();
  for (guint i = 0; warnings != NULL && i < warnings->len; i++)
    {
      const QuoWarning *warning = warnings->pdata[i];
      guint n_runs = GPOINTER_TO_UINT (g_hash_table_lookup (kept.n_runs, warning->pointer));
      guint n_known = json_array_get_length (kept.objects);

      g_hash_table_insert (kept.n_runs, g_strdup (warning->pointer), GUINT_TO_POINTER (n_runs + 1));
      quo_cli_warning (warning);
      if (json_array_get_length (kept.objects) > n_known)
        json_object_set_null_member (json_array_get_object_element (kept.objects, n_known), "runs");
    }
}

/* Reports in how many of the @n_total runs each fault missed, for whatever reason. */
void
quo_cli_report_misses (guint n_total)
{
  g_autoptr (GHashTable) printed = g_hash_table_new (g_str_hash, g_str_equal);

  ensure_kept ();
  for (guint i = 0; i < json_array_get_length (kept.objects); i++)
    {
      JsonObject *object = json_array_get_object_element (kept.objects, i);
      const char *pointer = json_object_get_string_member (object, "pointer");
      const char *id = json_object_get_string_member (object, "id");
      guint n_runs = GPOINTER_TO_UINT (g_hash_table_lookup (kept.n_runs, pointer));

      if (!json_object_has_member (object, "runs"))
        continue;
      json_object_set_int_member (object, "runs", n_runs);
      if (!g_hash_table_add (printed, (gpointer) pointer))
        continue;
      /* These are about something that did take effect. */
      if (g_str_equal (id, "overload") || g_str_equal (id, "short-wait")
          || g_str_equal (id, "protocol-limit") || g_str_equal (id, "abandoned")
          || g_str_equal (id, "no-final-reads"))
        g_printerr (g_dngettext (NULL, "quorate-cli: %s caused a warning in %u of %u run\n",
                                 "quorate-cli: %s caused a warning in %u of %u runs\n", n_total),
                    pointer, n_runs, n_total);
      else
        g_printerr (g_dngettext (NULL, "quorate-cli: %s did not take effect in %u of %u run\n",
                                 "quorate-cli: %s did not take effect in %u of %u runs\n", n_total),
                    pointer, n_runs, n_total);
    }
}

/* Reports a warning about the whole input, if there is a @message. @file may be NULL. */
void
quo_cli_file_warning (const char *id, const char *file, const char *message)
{
  if (message == NULL)
    return;

  g_autofree char *name = g_strdup (file);
  g_autofree char *sentence = g_strdup (message);
  g_autofree char *text = file != NULL ? g_strjoin (": ", file, message, NULL) : g_strdup (message);
  char root[] = "";

  report (&(QuoWarning){ .id = id, .file = name, .pointer = root, .message = sentence }, text);
}

/* Adds the member "warnings" to an open object. */
void
quo_cli_json_warnings (JsonBuilder *json)
{
  ensure_kept ();
  json_builder_set_member_name (json, "warnings");
  json_builder_add_value (json, json_node_init_array (json_node_alloc (), kept.objects));
}

guint
quo_cli_n_warnings (void)
{
  return kept.objects != NULL ? json_array_get_length (kept.objects) : 0;
}

/* Returns the warnings as lines, and forgets them before the next input. */
char *
quo_cli_take_warnings (void)
{
  ensure_kept ();
  g_clear_pointer (&kept.seen, g_hash_table_unref);
  g_clear_pointer (&kept.n_runs, g_hash_table_unref);
  g_clear_pointer (&kept.objects, json_array_unref);

  return g_string_free (g_steal_pointer (&kept.lines), FALSE);
}
