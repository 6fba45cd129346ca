/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/log-words.h"

#include "base/gettext.h"

#include <string.h>

/* Returns the first space from @at on that is not quoted as in a shell, or the end of the text. */
static const char *
skip_word (const char *at)
{
  char quote = '\0';

  for (; *at != '\0' && (*at != ' ' || quote != '\0'); at++)
    {
      if (*at == '\\' && quote != '\'' && at[1] != '\0')
        at++;
      else if (*at == quote)
        quote = '\0';
      else if (quote == '\0' && (*at == '"' || *at == '\''))
        quote = *at;
    }
  return at;
}

/* If @at begins with @sign, returns the end of the word after it, or else NULL. */
static const char *
skip_operand (const char *at, const char *sign)
{
  return at != NULL && g_str_has_prefix (at, sign) ? skip_word (at + strlen (sign)) : NULL;
}

static gboolean
is_end (const char *at)
{
  return at != NULL && *at == '\0';
}

/* Returns: (transfer full): @stored, such as "[A B] learning [C]", in the user's language */
static char *
translate_configuration (const char *stored)
{
  if (*stored != '[')
    return g_strdup (stored);
  for (const char *at = skip_word (stored); *at != '\0'; at = skip_word (at + 1))
    if (g_str_has_prefix (at - 1, "] learning ["))
      {
        g_autofree char *voters = g_strndup (stored, (gsize) (at - stored));

        /* Translators: the voters and the learners of a cluster, as in “[A B] learning [C]”. */
        return g_strdup_printf (_ ("%s learning %s"), voters, strchr (at, '['));
      }
  return g_strdup (stored);
}

/**
 * quo_log_translate_command:
 * @stored: such as "no-op", "x = 2 if 1", a configuration, or a read: "x?" or "read x"
 *
 * Returns: (transfer full): the command in the user's language
 */
char *
quo_log_translate_command (const char *stored)
{
  const char *key_end = skip_word (stored);
  const char *value_end = skip_operand (key_end, " = ");

  if (g_str_equal (stored, "no-op"))
    return g_strdup (C_ ("card", "no-op"));
  if (is_end (key_end) && g_str_has_suffix (stored, "?"))
    return g_strdup_printf ("%s %.*s", C_ ("operation", "read"), (int) strlen (stored) - 1, stored);
  if (is_end (skip_operand (stored, "read ")))
    return g_strconcat (C_ ("operation", "read"), key_end, NULL);
  if (is_end (skip_operand (value_end, " if ")))
    {
      g_autofree char *write = g_strndup (stored, (gsize) (value_end - stored));

      /* Translators: a write and the value that it expects to replace, as in “x = 2 if 1”. */
      return g_strdup_printf (C_ ("operation", "%s if %s"), write, value_end + strlen (" if "));
    }
  return translate_configuration (stored);
}
