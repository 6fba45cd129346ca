/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/updates/bodies.h"

#include <string.h>

#define TOKEN_MAX 64

/* Whether a member of this name holds a counter or an identifier, which may equal a value by
 * chance. */
static gboolean
is_bookkeeping (const char *name)
{
  static const char *const parts[] = {
    "clock", "code", "count", "epoch", "hop",  "index", "len",  "offset",  "reply",
    "round", "seq",  "size",  "term",  "time", "ttl",   "type", "version",
  };
  g_autofree char *lower = g_ascii_strdown (name, -1);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (strstr (lower, parts[i]) != NULL)
      return TRUE;
  return g_str_has_suffix (lower, "id");
}

/* Copies the number or string at @text, and returns its end. A long one becomes "". */
static const char *
read_token (const char *text, char token[TOKEN_MAX])
{
  gboolean is_string = *text == '"';
  const char *start = is_string ? text + 1 : text;
  const char *end = is_string ? start : start + strspn (start, "-+.0123456789eE");

  while (is_string && *end != '"' && *end != '\0')
    end += end[0] == '\\' && end[1] != '\0' ? 2 : 1;
  g_strlcpy (token, "", TOKEN_MAX);
  if (end - start < TOKEN_MAX)
    {
      memcpy (token, start, (gsize) (end - start));
      token[end - start] = '\0';
    }
  return *end == '"' && is_string ? end + 1 : end;
}

/* Calls @func for everything in @body that may be a broadcast value, until it returns TRUE. This
 * includes the names of members, because a set is often encoded as an object. @body is JSON
 * without white space. */
gboolean
quo_body_find_value (const char *body, QuoBodyValueFunc func, gpointer user_data)
{
  char token[TOKEN_MAX];

  while ((body = strpbrk (body, "\"-0123456789")) != NULL)
    {
      body = read_token (body, token);
      if (func (token, user_data))
        return TRUE;
      if (*body == ':' && body[1] != '\0' && strchr ("\"-0123456789", body[1]) != NULL
          && (g_ascii_isdigit (token[0]) || is_bookkeeping (token)))
        body = read_token (body + 1, token);
    }
  return FALSE;
}
