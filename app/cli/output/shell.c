/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/output/shell.h"

#include <string.h>

#ifdef G_OS_WIN32

/* cmd leaves wildcards to the program. This makes MinGW's startup code expand them. */
int _dowildcard = -1;

/* cmd acts on these characters outside quotation marks, unless a caret precedes them. */
#define CMD_OPERATORS "&|<>^()"

/* cmd reads the line before the program does, and takes every quotation mark for a delimiter, even
 * after a backslash. A mark inside @word may thus expose an operator, or hide a later one. */
static gboolean
misleads_cmd (const char *word)
{
  guint n_marks = 0;

  for (const char *at = word; *at != '\0'; at++)
    n_marks += *at == '"';
  return n_marks % 2 == 1 || (n_marks > 0 && strpbrk (word, CMD_OPERATORS) != NULL);
}

/* The rules are those of Microsoft's “Parsing C command-line arguments”: backslashes are doubled
 * only before a quotation mark. */
static void
append_word (GString *line, const char *word)
{
  static const char safe[] = G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_-+=.,/\\:@";
  gboolean is_safe = *word != '\0' && word[strspn (word, safe)] == '\0';

  if (is_safe)
    {
      g_string_append (line, word);
      return;
    }

  gboolean has_carets = misleads_cmd (word);

  g_string_append (line, has_carets ? "^\"" : "\"");
  for (const char *at = word; *at != '\0'; at++)
    {
      char after_backslashes = at[strspn (at, "\\")];
      gboolean needs_escape = after_backslashes == '"' || after_backslashes == '\0';

      if (needs_escape)
        g_string_append_c (line, '\\');
      if (has_carets && strchr (CMD_OPERATORS "\"", *at) != NULL)
        g_string_append_c (line, '^');
      g_string_append_c (line, *at);
    }
  g_string_append (line, has_carets ? "^\"" : "\"");
}

#endif

/* Returns @words, which are quoted for sh, as the system's shell needs them. */
char *
quo_cli_shell_words (const char *words)
{
#ifdef G_OS_WIN32
  g_auto (GStrv) parsed = NULL;

  if (!g_shell_parse_argv (words, NULL, &parsed, NULL))
    g_return_val_if_reached (g_strdup (words));

  GString *line = g_string_new (NULL);

  for (char **word = parsed; *word != NULL; word++)
    {
      if (word != parsed)
        g_string_append_c (line, ' ');
      append_word (line, *word);
    }
  return g_string_free (line, FALSE);
#else
  return g_strdup (words);
#endif
}

/* Returns what continues a command on the next, indented line. */
const char *
quo_cli_shell_continuation (void)
{
#ifdef G_OS_WIN32
  return " ^\n     ";
#else
  return " \\\n     ";
#endif
}
