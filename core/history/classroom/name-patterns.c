/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Names are alike if they differ only in their numbers, as P1 and P7 do, or if their last letters
 * are consecutive, as in A, B and C. Two or more such names are a series. */

#include "history/classroom/name-patterns.h"

#include <string.h>

typedef struct _PatternedName
{
  const char *name;
  struct _PatternedName *first; /* the earliest name that is alike */
  guint n_alike;                /* only in that one */
  gboolean is_short;            /* one letter, and any digits */
} PatternedName;

struct _QuoNamePatterns
{
  PatternedName *names;
  guint n_names;
  guint n_short;
};

/* Returns @name with “#” for each of its numbers. */
static char *
mask_numbers (const char *name)
{
  g_autofree char *folded = g_utf8_casefold (name, -1);
  GString *masked = g_string_new (NULL);

  for (const char *at = folded; *at != '\0'; at++)
    if (!g_ascii_isdigit (*at))
      g_string_append_c (masked, *at);
    else if (!g_ascii_isdigit (at[1]))
      g_string_append_c (masked, '#');
  return g_string_free (masked, FALSE);
}

/* Returns @name with the preceding letter in the place of its last one, or NULL if it has none. */
static char *
step_back (const char *name)
{
  const char *last = g_utf8_find_prev_char (name, name + strlen (name));

  while (last != NULL && !g_unichar_isalpha (g_utf8_get_char (last)))
    last = g_utf8_find_prev_char (name, last);
  if (last == NULL)
    return NULL;

  GString *before = g_string_new_len (name, last - name);

  g_string_append_unichar (before, g_utf8_get_char (last) - 1);
  return g_string_free (g_string_append (before, g_utf8_next_char (last)), FALSE);
}

/* Returns a text that names have in common if they are alike. @all is the set of the names. */
static char *
find_pattern (const char *name, GHashTable *all)
{
  if (strpbrk (name, G_CSET_DIGITS) != NULL)
    return mask_numbers (name);
  for (;;)
    {
      g_autofree char *before = step_back (name);
      const char *known = before != NULL ? g_hash_table_lookup (all, before) : NULL;

      if (known == NULL)
        return g_strdup (name);
      name = known;
    }
}

static gboolean
is_short (const char *name)
{
  const char *rest = g_utf8_next_char (name);

  return rest[strspn (rest, "_" G_CSET_DIGITS)] == '\0';
}

/**
 * quo_name_patterns_new:
 * @names: as they are written, with any parentheses; none is empty, and all outlive the result
 *
 * Returns: (transfer full): the patterns of @names
 */
QuoNamePatterns *
quo_name_patterns_new (const char *const *names, guint n_names)
{
  g_autoptr (GHashTable) all = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) firsts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  QuoNamePatterns *self = g_new0 (QuoNamePatterns, 1);

  self->names = g_new0 (PatternedName, n_names);
  self->n_names = n_names;
  for (guint i = 0; i < n_names; i++)
    g_hash_table_add (all, (gpointer) names[i]);
  for (guint i = 0; i < n_names; i++)
    {
      g_assert (*names[i] != '\0');

      g_autofree char *pattern = find_pattern (names[i], all);
      PatternedName *own = &self->names[i];

      if (!g_hash_table_contains (firsts, pattern))
        g_hash_table_insert (firsts, g_strdup (pattern), own);
      own->name = names[i];
      own->is_short = is_short (names[i]);
      own->first = g_hash_table_lookup (firsts, pattern);
      own->first->n_alike++;
      self->n_short += own->is_short ? 1 : 0;
    }
  return self;
}

void
quo_name_patterns_free (QuoNamePatterns *self)
{
  g_free (self->names);
  g_free (self);
}

gboolean
quo_name_patterns_are_alike (const QuoNamePatterns *self, guint one, guint other)
{
  return self->names[one].first == self->names[other].first;
}

/* Returns how many names are like the @nth, including itself. */
guint
quo_name_patterns_count_alike (const QuoNamePatterns *self, guint nth)
{
  return self->names[nth].first->n_alike;
}

/**
 * quo_name_patterns_find_contrast:
 *
 * A name stands out beside a series that it is no part of, and a word does so beside several short
 * names. “Part 2” and “(a)” stand out wherever the rest of their own series is missing. Among free
 * names, such as Alice and Bob, nothing else does.
 *
 * Returns: (transfer none) (nullable): a name beside which the @nth stands out
 */
const char *
quo_name_patterns_find_contrast (const QuoNamePatterns *self, guint nth)
{
  const PatternedName *own = &self->names[nth];
  gboolean is_alone = quo_name_patterns_count_alike (self, nth) == 1;
  gboolean lacks_its_series = is_alone && strpbrk (own->name, " )") != NULL;
  gboolean is_word_among_short = is_alone && !own->is_short && self->n_short > 1;
  const PatternedName *best = NULL;

  for (guint i = 0; i < self->n_names; i++)
    {
      const PatternedName *other = &self->names[i];
      gboolean is_contrast
        = other->n_alike > 1 || lacks_its_series || (is_word_among_short && other->is_short);

      if (is_contrast && other->first != own->first
          && (best == NULL || other->n_alike > best->n_alike))
        best = other;
    }
  return best != NULL ? best->name : NULL;
}
