/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The JSON that Maelstrom accepts from programs (process.clj, with the defaults of Cheshire and
 * Jackson). Strings may contain control characters and unpaired surrogates, the last of two equal
 * keys counts, and text after the value is ignored.
 *
 * What core/json cannot hold is kept in a string, after a mark, and restored when a program receives
 * it. MARK and four hexadecimal digits are a UTF-16 code unit. A string that begins with MARK and
 * "=" holds the text of a very large number or a deeply nested value.
 */

#include "protocol/program/wire-json.h"

#include "base/gettext.h"
#include "protocol/program/canonical.h"

#include <string.h>

#define MARK      "␛"
#define MARK_CODE 0x241b
#define VERBATIM  MARK "="
#define DEPTH_MAX 1000
/* An array or an object at this depth is kept as text. */
#define VERBATIM_DEPTH (QUO_JSON_MAX_DEPTH + 1)

typedef struct
{
  QuoCluster *cluster;
  const char *p;
  gboolean is_too_deep;
} Reader;

static QuoJson *read_value (Reader *self, guint depth);

static gboolean
take (Reader *self, char c)
{
  self->p += strspn (self->p, " \t\r");
  if (*self->p != c)
    return FALSE;
  self->p++;

  return TRUE;
}

/* Returns the number that the four hexadecimal digits after @prefix spell, or -1. */
static int
code_at (const char *p, const char *prefix)
{
  int code = 0;

  if (strncmp (p, prefix, strlen (prefix)) != 0)
    return -1;
  p += strlen (prefix);
  for (guint i = 0; i < 4; i++)
    {
      if (!g_ascii_isxdigit (p[i]))
        return -1;
      code = 16 * code + g_ascii_xdigit_value (p[i]);
    }

  return code;
}

/* Rewrites the rest of a string, after its opening quote, for the strict parser. */
static QuoJson *
read_string (Reader *self)
{
  g_autoptr (GString) text = g_string_new ("\"");
  const char *p = self->p;
  QuoJson *string;

  for (gsize n; *p != '"' && *p != '\0'; p += n)
    {
      int code = code_at (p, "\\u");
      gboolean is_pair = code >> 10 == 0xd800 >> 10 && code_at (p + 6, "\\u") >> 10 == 0xdc00 >> 10;

      n = is_pair ? 12 : code >= 0 ? 6 : *p == '\\' && p[1] != '\0' ? 2 : 1;
      if (strncmp (p, MARK, strlen (MARK)) == 0)
        {
          code = MARK_CODE;
          n = strlen (MARK);
        }
      if (code == 0 || code == MARK_CODE || (code >= 0xd800 && code < 0xe000 && !is_pair))
        g_string_append_printf (text, MARK "%04x", (guint) code);
      else if ((guchar) *p < ' ')
        g_string_append_printf (text, "\\u%04x", (guint) *p);
      else
        g_string_append_len (text, p, (gssize) n);
    }
  g_string_append_len (text, p, *p == '"');
  string = quo_json_from_line (text->str);
  if (string != NULL)
    self->p = p + 1;

  return string;
}

static QuoJson *
new_verbatim (const char *json)
{
  g_autofree char *text = g_strconcat (VERBATIM, json, NULL);

  return quo_json_new_string (text);
}

/* Reads a number, true, false or null. */
static QuoJson *
read_word (Reader *self, guint depth)
{
  g_autofree char *word = g_strndup (self->p, strcspn (self->p, " \t\r,:[]{}\""));
  QuoJson *value = quo_json_from_line (word);

  if (value == NULL
      && g_regex_match_simple ("^-?(0|[1-9][0-9]*)([.][0-9]+)?([eE][+-]?[0-9]+)?$", word, 0, 0))
    value = depth > VERBATIM_DEPTH ? quo_json_new_number (word) : new_verbatim (word);
  if (value != NULL)
    self->p += strlen (word);

  return value;
}

static QuoJson *
read_array (Reader *self, guint depth)
{
  g_autoptr (QuoJson) array = quo_json_new_array ();

  while (!take (self, ']'))
    {
      QuoJson *item
        = quo_json_length (array) == 0 || take (self, ',') ? read_value (self, depth + 1) : NULL;

      if (item == NULL)
        return NULL;
      quo_json_append (array, item);
    }

  return g_steal_pointer (&array);
}

static QuoJson *
read_object (Reader *self, guint depth)
{
  g_autoptr (GPtrArray) keys = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GHashTable) values
    = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) quo_json_unref);
  QuoJson *object;

  while (!take (self, '}'))
    {
      g_autoptr (QuoJson) key
        = (keys->len == 0 || take (self, ',')) && take (self, '"') ? read_string (self) : NULL;
      QuoJson *value = key != NULL && take (self, ':') ? read_value (self, depth + 1) : NULL;

      if (value == NULL)
        return NULL;
      if (g_hash_table_insert (values, g_strdup (quo_json_text (key)), value))
        g_ptr_array_add (keys, g_strdup (quo_json_text (key)));
    }
  object = quo_json_new_object ();
  for (guint i = 0; i < keys->len; i++)
    quo_json_add (object, keys->pdata[i],
                  quo_json_ref (g_hash_table_lookup (values, keys->pdata[i])));

  return object;
}

/* The outermost value has depth 1. */
static QuoJson *
read_value (Reader *self, guint depth)
{
  gboolean is_object = take (self, '{');

  if (!is_object && !take (self, '['))
    return take (self, '"') ? read_string (self) : read_word (self, depth);
  self->is_too_deep = depth > DEPTH_MAX;
  if (self->is_too_deep)
    return NULL;

  g_autoptr (QuoJson) value = is_object ? read_object (self, depth) : read_array (self, depth);

  if (value == NULL || depth != VERBATIM_DEPTH)
    return g_steal_pointer (&value);

  g_autofree char *json = quo_canonical_json (self->cluster, value);

  return new_verbatim (json);
}

/* Returns the first value on a @line of a program's output, and sets @ret_rest to the text after
 * it. Otherwise returns NULL, and sets @ret_mistake if the line looks like a message. */
QuoJson *
quo_wire_json_read (QuoCluster *cluster,
                    const char *line,
                    const char **ret_rest,
                    char **ret_mistake)
{
  Reader reader = { cluster, line, FALSE };
  gboolean may_have_mark = strstr (line, MARK) != NULL || strstr (line, "\\u241") != NULL;
  QuoJson *value = may_have_mark ? NULL : quo_json_from_line (line);

  *ret_rest = "";
  if (value != NULL)
    return value;
  value = read_value (&reader, 1);
  if (value != NULL)
    *ret_rest = reader.p;
  else if (reader.is_too_deep)
    *ret_mistake = g_strdup_printf (_ ("the program wrote a message with more than %d levels of "
                                       "nesting"),
                                    DEPTH_MAX);
  else if (line[strspn (line, " \t")] == '{')
    *ret_mistake = g_strdup_printf (_ ("the program wrote a line to standard output that is not "
                                       "JSON (syntax error at column %ld)"),
                                    g_utf8_strlen (line, reader.p - line) + 1);

  return value;
}

/* Appends @json, as quo_json_print() wrote it, in the form that a program must receive. */
void
quo_wire_json_write (GString *out, const char *json)
{
  gboolean is_verbatim = FALSE;

  if (strstr (json, MARK) == NULL)
    {
      g_string_append (out, json);
      return;
    }
  for (const char *p = json; *p != '\0'; p++)
    if (code_at (p, MARK) >= 0)
      {
        g_string_append (out, "\\u");
        p += strlen (MARK) - 1;
      }
    else if (is_verbatim && *p == '"')
      is_verbatim = FALSE;
    else if (!is_verbatim && strncmp (p, "\"" VERBATIM, 1 + strlen (VERBATIM)) == 0)
      {
        is_verbatim = TRUE;
        p += strlen (VERBATIM);
      }
    else
      {
        p += is_verbatim && *p == '\\' && p[1] != '\0';
        g_string_append_c (out, *p);
      }
}
