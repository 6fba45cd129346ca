/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/result.h"

#include <string.h>

/**
 * quo_result_needs_quotes:
 * @element: any text
 * @separator: not empty
 *
 * Returns: whether @element would not read back without quotes
 */
gboolean
quo_result_needs_quotes (const char *element, const char *separator)
{
  if (element[0] == '\0' || element[0] == '"')
    return TRUE;
  if (strchr (element, separator[0]) == NULL)
    return FALSE;

  /* The end of "a |" would form a separator with the start of " | ". */
  g_autofree char *followed = g_strconcat (element, separator, NULL);

  return strstr (followed, separator) != followed + strlen (element);
}

/**
 * quo_result_quote:
 * @text: receives @element in quotes, with quotes and backslashes escaped
 * @element: any text
 */
void
quo_result_quote (GString *text, const char *element)
{
  g_string_append_c (text, '"');
  for (const char *c = element; *c != '\0'; c++)
    {
      if (*c == '"' || *c == '\\')
        g_string_append_c (text, '\\');
      g_string_append_c (text, *c);
    }
  g_string_append_c (text, '"');
}

/**
 * quo_result_unquote:
 * @cursor: (inout): moves past the closing quote on success
 *
 * Returns: (transfer full) (nullable): the quoted text at @cursor, if there is one
 */
char *
quo_result_unquote (const char **cursor)
{
  const char *c = *cursor;

  if (*c != '"')
    return NULL;

  GString *element = g_string_new (NULL);

  for (c++; *c != '"' && *c != '\0'; c++)
    {
      if (c[0] == '\\' && c[1] != '\0')
        c++;
      g_string_append_c (element, *c);
    }
  if (*c == '"')
    *cursor = c + 1;

  return g_string_free (element, *c != '"');
}

/**
 * quo_result_append:
 * @text: the elements so far, without enclosing brackets
 * @element: the next one
 * @separator: goes first, unless @text is empty
 */
void
quo_result_append (GString *text, const char *element, const char *separator)
{
  if (text->len > 0)
    g_string_append (text, separator);
  if (quo_result_needs_quotes (element, separator))
    quo_result_quote (text, element);
  else
    g_string_append (text, element);
}

/**
 * quo_result_take:
 * @cursor: (inout): moves past the next separator; becomes %NULL if there is none
 * @separator: not empty
 *
 * Returns: (transfer full): the element at @cursor; malformed quotes are literal text
 */
char *
quo_result_take (const char **cursor, const char *separator)
{
  const char *end = *cursor;
  char *element = quo_result_unquote (&end);

  if (element == NULL || (*end != '\0' && strncmp (end, separator, strlen (separator)) != 0))
    {
      g_free (element);
      end = strstr (*cursor, separator);
      if (end == NULL)
        end = *cursor + strlen (*cursor);
      element = g_strndup (*cursor, (gsize) (end - *cursor));
    }
  *cursor = *end != '\0' ? end + strlen (separator) : NULL;

  return element;
}

/**
 * quo_result_split:
 * @text: as built by quo_result_append()
 * @separator: not empty
 *
 * Returns: (transfer full): the elements; none if @text is empty
 */
GStrv
quo_result_split (const char *text, const char *separator)
{
  GPtrArray *elements = g_ptr_array_new ();

  for (const char *cursor = *text != '\0' ? text : NULL; cursor != NULL;)
    g_ptr_array_add (elements, quo_result_take (&cursor, separator));
  g_ptr_array_add (elements, NULL);

  return (GStrv) g_ptr_array_free (elements, FALSE);
}

static GStrv
split_enclosed (const char *text, const char *brackets, const char *separator)
{
  gsize length = strlen (text);

  if (length < 2 || text[0] != brackets[0] || text[length - 1] != brackets[1])
    return quo_result_split (text, separator);

  g_autofree char *inner = g_strndup (text + 1, length - 2);

  return quo_result_split (inner, separator);
}

/**
 * quo_result_split_set:
 * @text: "{a, b}"
 *
 * Returns: (transfer full): the elements
 */
GStrv
quo_result_split_set (const char *text)
{
  return split_enclosed (text, "{}", ", ");
}

/**
 * quo_result_split_list:
 * @text: "[a b]"
 *
 * Returns: (transfer full): the elements
 */
GStrv
quo_result_split_list (const char *text)
{
  return split_enclosed (text, "[]", " ");
}
