/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds what GOption lacks of getopt's conventions: attached values, as in -j1. */

#include "cli/options/arguments.h"

#include <string.h>

static const GOptionEntry *
find_short (const GOptionEntry *entries, char letter)
{
  for (; entries->long_name != NULL; entries++)
    if (entries->short_name == letter)
      return entries;

  return NULL;
}

static gboolean
long_takes_value (const GOptionEntry *entries, const char *name)
{
  for (; entries->long_name != NULL; entries++)
    if (g_str_equal (entries->long_name, name))
      return entries->arg != G_OPTION_ARG_NONE;

  return FALSE;
}

/* Skips the letters of options that take no value. */
static const char *
skip_flags (const GOptionEntry *entries, const char *letters)
{
  for (; *letters != '\0'; letters++)
    {
      const GOptionEntry *entry = find_short (entries, *letters);

      if (entry == NULL || entry->arg != G_OPTION_ARG_NONE)
        break;
    }

  return letters;
}

/* Appends @word, as two words if it has an attached value. Returns whether the next word is its
 * value. */
static gboolean
add_word (GPtrArray *words, GStringChunk *strings, const GOptionEntry *entries, char *word)
{
  const char *letter = word[0] == '-' ? skip_flags (entries, word + 1) : "";
  gboolean takes_value = *letter != '\0' && find_short (entries, *letter) != NULL;

  if (takes_value && letter[1] != '\0')
    {
      gssize length = letter + 1 - word;

      g_ptr_array_add (words, g_string_chunk_insert_len (strings, word, length));
      g_ptr_array_add (words, word + length);
      return FALSE;
    }
  g_ptr_array_add (words, word);

  return takes_value || (g_str_has_prefix (word, "--") && long_takes_value (entries, word + 2));
}

/* Parses the options of @context, which are @entries, and leaves only the command's name and its
 * operands in @argv. */
gboolean
quo_cli_parse_arguments (GOptionContext *context,
                         const GOptionEntry *entries,
                         int *argc,
                         char **argv,
                         GError **error)
{
  g_autoptr (GStringChunk) strings = g_string_chunk_new (16);
  g_autoptr (GPtrArray) words = g_ptr_array_new ();
  int next = 0;

  for (; next < *argc && !g_str_equal (argv[next], "--"); next++)
    if (add_word (words, strings, entries, argv[next]) && next + 1 < *argc)
      g_ptr_array_add (words, argv[++next]);

  int n_left = (int) words->len;

  g_ptr_array_add (words, NULL);

  char **left = (char **) words->pdata;

  if (!g_option_context_parse (context, &n_left, &left, error))
    return FALSE;
  for (int i = 0; i < n_left; i++)
    argv[i] = left[i];
  for (next++; next < *argc; next++)
    argv[n_left++] = argv[next];
  argv[n_left] = NULL;
  *argc = n_left;

  return TRUE;
}
