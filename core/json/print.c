/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "json/print.h"

#include "json/scan.h"

#include <string.h>

/**
 * quo_json_print_string:
 * @out: where the string is added, with its quotes
 * @text: UTF-8
 */
void
quo_json_print_string (GString    *out,
                       const char *text)
{
  static const char escaped[] = "\"\\\b\f\n\r\t";
  static const char letters[] = "\"\\bfnrt";

  g_string_append_c (out, '"');
  for (const char *p = text; *p != 0; p++)
    {
      const char *known = strchr (escaped, *p);

      if (known != NULL)
        {
          g_string_append_c (out, '\\');
          g_string_append_c (out, letters[known - escaped]);
        }
      else if ((guchar) *p < 0x20)
        g_string_append_printf (out, "\\u%04x", (guchar) *p);
      else
        g_string_append_c (out, *p);
    }
  g_string_append_c (out, '"');
}

/**
 * quo_json_print:
 * @out: where the value is added; numbers keep their spelling and members their order
 * @value: (nullable): a value; %NULL is printed as null
 */
void
quo_json_print (GString       *out,
                const QuoJson *value)
{
  QuoJsonKind kind = value != NULL ? quo_json_kind (value) : QUO_JSON_NULL;

  if (kind == QUO_JSON_STRING)
    quo_json_print_string (out, quo_json_text (value));
  else if (kind == QUO_JSON_NUMBER)
    g_string_append (out, quo_json_text (value));
  else if (kind == QUO_JSON_BOOL)
    g_string_append (out, quo_json_truth (value) ? "true" : "false");
  else if (kind == QUO_JSON_NULL)
    g_string_append (out, "null");
  if (kind != QUO_JSON_ARRAY && kind != QUO_JSON_OBJECT)
    return;

  g_string_append_c (out, kind == QUO_JSON_ARRAY ? '[' : '{');
  for (guint i = 0; i < quo_json_length (value); i++)
    {
      if (i > 0)
        g_string_append_c (out, ',');
      if (kind == QUO_JSON_OBJECT)
        {
          quo_json_print_string (out, quo_json_key (value, i));
          g_string_append_c (out, ':');
        }
      quo_json_print (out, quo_json_nth (value, i));
    }
  g_string_append_c (out, kind == QUO_JSON_ARRAY ? ']' : '}');
}

/**
 * quo_json_to_line:
 * @value: (nullable): a value
 *
 * Returns: (transfer full): what quo_json_print() adds
 */
char *
quo_json_to_line (const QuoJson *value)
{
  GString *out = g_string_new (NULL);

  quo_json_print (out, value);

  return g_string_free (out, FALSE);
}

/**
 * quo_json_from_line:
 * @line: any text
 *
 * Returns: (transfer full) (nullable): its value, or %NULL if it is not JSON
 */
QuoJson *
quo_json_from_line (const char *line)
{
  return quo_json_scan ("", line, strlen (line), NULL);
}
