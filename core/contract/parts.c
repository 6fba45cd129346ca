/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/parts.h"

#include "base/each.h"
#include "contract/result.h"

#include <string.h>

static void
part_free (gpointer data)
{
  QuoPart *self = data;

  g_free (self->key);
  g_free (self->value);
  g_free (self->base);
  g_free (self);
}

#define SPACES " \t\n\v\f\r"

static gboolean
word_needs_quotes (const char *word)
{
  return word[0] == '\0' || word[0] == '"' || strpbrk (word, "," SPACES) != NULL;
}

/**
 * quo_parts_append_word:
 * @text: a transaction that is being written
 * @word: a key or a value; quoted if necessary
 */
void
quo_parts_append_word (GString    *text,
                       const char *word)
{
  if (word_needs_quotes (word))
    quo_result_quote (text, word);
  else
    g_string_append (text, word);
}

/* Takes a space and a word, or returns NULL. Quotes around a word that needs none are
 * part of the word. */
static char *
take_word (const char **cursor)
{
  if (**cursor != ' ')
    return NULL;

  const char *start = ++*cursor;
  g_autofree char *quoted = quo_result_unquote (cursor);

  if (quoted != NULL && word_needs_quotes (quoted))
    return g_steal_pointer (&quoted);
  *cursor = start + strcspn (start, "," SPACES);

  return *cursor > start ? g_strndup (start, (gsize) (*cursor - start)) : NULL;
}

static gboolean
take_verb (const char **cursor,
           const char  *verb)
{
  if (strncmp (*cursor, verb, strlen (verb)) != 0)
    return FALSE;
  *cursor += strlen (verb);

  return TRUE;
}

/* Reads an operand of a sum; an absent value is 0. Two such numbers cannot overflow. */
gboolean
quo_parts_number (const char *text,
                  gint64     *ret_number)
{
  return g_ascii_string_to_signed (*text != '\0' ? text : "0", 10, -G_MAXINT64 / 2,
                                   G_MAXINT64 / 2, ret_number, NULL);
}

/* Returns the sum, or NULL if @text is not a number. */
char *
quo_parts_add (const char *text,
               gint64      amount)
{
  gint64 number;

  return quo_parts_number (text, &number) ? g_strdup_printf ("%" G_GINT64_FORMAT, number + amount)
                                          : NULL;
}

/* Returns the transaction that adds @amount to @key. */
char *
quo_parts_increment (const char *key,
                     gint64      amount)
{
  GString *text = g_string_new ("increment ");

  quo_parts_append_word (text, key);
  g_string_append_printf (text, " %" G_GINT64_FORMAT, amount);

  return g_string_free (text, FALSE);
}

/* Makes a sum of a write whose value is like "x+1" or "x-1". */
static gboolean
split_sum (QuoPart *part)
{
  gsize length = strlen (part->value);

  while (length > 0 && g_ascii_isdigit (part->value[length - 1]))
    length--;
  if (length < 2 || strchr ("+-", part->value[length - 1]) == NULL
      || !quo_parts_number (part->value + length - 1, &part->amount))
    return FALSE;
  part->base = g_strndup (part->value, length - 1);

  return TRUE;
}

static gboolean
take_sum (const char **cursor,
          QuoPart     *part,
          gboolean     is_increment)
{
  g_autofree char *key = take_word (cursor);
  g_autofree char *word = take_word (cursor);
  gint64 amount = 1;

  *cursor += strspn (*cursor, SPACES);
  if (key == NULL || (is_increment ? word != NULL && !quo_parts_number (word, &amount)
                                   : word == NULL))
    return FALSE;
  part->is_write = TRUE;
  part->value = is_increment ? g_strdup_printf ("%s%+" G_GINT64_FORMAT, key, amount)
                             : g_steal_pointer (&word);
  part->key = g_steal_pointer (&key);

  return split_sum (part);
}

/* Returns the last of the first @n parts that reads or writes @key, or NULL. */
static const QuoPart *
find_last (const GPtrArray *parts,
           guint            n,
           const char      *key)
{
  while (n-- > 0)
    if (g_str_equal (((QuoPart *) parts->pdata[n])->key, key))
      return parts->pdata[n];

  return NULL;
}

static gboolean
take_part (const char **cursor,
           QuoPart     *part)
{
  *cursor += strspn (*cursor, SPACES);
  if (take_verb (cursor, "increment"))
    return take_sum (cursor, part, TRUE);
  if (take_verb (cursor, "set"))
    return take_sum (cursor, part, FALSE);
  part->is_append = take_verb (cursor, "append");
  part->is_write = part->is_append || take_verb (cursor, "write");
  if (!part->is_write && !take_verb (cursor, "read"))
    return FALSE;
  part->key = take_word (cursor);
  part->value = part->is_write ? take_word (cursor) : NULL;
  *cursor += strspn (*cursor, SPACES);

  return part->key != NULL && (!part->is_write || part->value != NULL);
}

/**
 * quo_parts_parse_lists:
 * @text: what a transaction does: "read x, write y 1"
 *
 * Returns: (transfer full) (nullable) (element-type QuoPart): its parts, at least one;
 *   %NULL when @text is something else
 */
GPtrArray *
quo_parts_parse_lists (const char *text)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func (part_free);

  g_return_val_if_fail (text != NULL, NULL);

  do
    {
      QuoPart *part = g_new0 (QuoPart, 1);

      g_ptr_array_add (parts, part);
      if (!take_part (&text, part))
        return NULL;
      if (part->base != NULL && find_last (parts, parts->len - 1, part->base) == NULL)
        {
          QuoPart *read = g_new0 (QuoPart, 1);

          read->key = g_strdup (part->base);
          g_ptr_array_insert (parts, (int) parts->len - 1, read);
        }
      if (parts->len > QUO_PARTS_MAX)
        return NULL;
      if (*text == '\0')
        return g_steal_pointer (&parts);
    }
  while (*text++ == ',');

  return NULL;
}

/**
 * quo_parts_parse:
 * @text: a transaction on registers
 *
 * Returns: (transfer full) (nullable): as quo_parts_parse_lists(), but %NULL if a part
 *   is "append x 1"
 */
GPtrArray *
quo_parts_parse (const char *text)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse_lists (text);

  for (guint i = 0; parts != NULL && i < parts->len; i++)
    if (((QuoPart *) parts->pdata[i])->is_append)
      return NULL;

  return g_steal_pointer (&parts);
}

/**
 * quo_parts_find_sums:
 * @text: a transaction in a scenario
 *
 * "write y x+1" is a sum. So is "write y x-1" after a read of x; otherwise it is a name like
 * "order-1". Traces keep the verbs apart, so that a recorded value is never taken for a sum.
 *
 * Returns: (transfer full) (nullable): @text with "set" for these writes; %NULL if it has none
 */
char *
quo_parts_find_sums (const char *text)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse (text);
  g_autoptr (GString) out = g_string_new (NULL);
  gboolean has_found = FALSE;

  for (guint i = 0; parts != NULL && i < parts->len; i++)
    {
      QuoPart *part = parts->pdata[i];
      gboolean is_sum = part->base != NULL;

      if (part->is_write && !is_sum && split_sum (part))
        {
          is_sum = part->value[strlen (part->base)] == '+';
          for (guint j = 0; j < i; j++)
            is_sum |= !((QuoPart *) parts->pdata[j])->is_write
                      && g_str_equal (((QuoPart *) parts->pdata[j])->key, part->base);
          has_found |= is_sum;
        }
      g_string_append_printf (out, "%s%s ", i > 0 ? ", " : "",
                              is_sum ? "set" : part->is_write ? "write" : "read");
      quo_parts_append_word (out, part->key);
      if (!part->is_write)
        continue;
      g_string_append_c (out, ' ');
      quo_parts_append_word (out, part->value);
    }

  return has_found ? g_strdup (out->str) : NULL;
}

gboolean
quo_parts_have_sums (const GPtrArray *parts)
{
  for (guint i = 0; i < parts->len; i++)
    if (((QuoPart *) parts->pdata[i])->base != NULL)
      return TRUE;

  return FALSE;
}

/* Gives the part @nth its value if it is a sum. Fails if the operand is unknown or no number. */
gboolean
quo_parts_compute (GPtrArray *parts,
                   guint      nth)
{
  QuoPart *part = parts->pdata[nth];
  const char *operand = part->base != NULL ? find_last (parts, nth, part->base)->value : NULL;
  char *sum = operand != NULL ? quo_parts_add (operand, part->amount) : NULL;

  if (sum == NULL)
    return part->base == NULL;
  g_free (part->value);
  part->value = sum;

  return TRUE;
}

/**
 * quo_parts_add_answer:
 * @answer: (inout): what was read so far
 * @key: what is read next
 * @value: (nullable): what it holds; %NULL and "" are nothing
 */
void
quo_parts_add_answer (GString    *answer,
                      const char *key,
                      const char *value)
{
  g_string_append_printf (answer, "%s%s=", answer->len > 0 ? ", " : "", key);
  if (value == NULL || value[0] == '\0')
    g_string_append (answer, QUO_PARTS_NOTHING);
  else if (g_str_equal (value, QUO_PARTS_NOTHING) || quo_result_needs_quotes (value, ", "))
    quo_result_quote (answer, value);
  else
    g_string_append (answer, value);
}

/**
 * quo_parts_take_value:
 * @cursor: (inout): a position in an answer; becomes %NULL after the last value
 * @key: the key that is expected there
 *
 * Returns: (transfer full) (nullable): its value, "" for nothing; %NULL if the answer
 *   has ended or continues with another key
 */
char *
quo_parts_take_value (const char **cursor,
                      const char  *key)
{
  gsize length = strlen (key);

  if (*cursor == NULL || strncmp (*cursor, key, length) != 0 || (*cursor)[length] != '=')
    return NULL;
  *cursor += length + 1;

  gboolean is_quoted = **cursor == '"';
  char *value = quo_result_take (cursor, ", ");

  if (!is_quoted && g_str_equal (value, QUO_PARTS_NOTHING))
    value[0] = '\0';

  return value;
}

/**
 * quo_parts_take_answer:
 * @parts: (element-type QuoPart): what was asked for
 * @answer: what came back
 *
 * Gives each read what it returned, "" for nothing, and computes the sums. When @answer does not
 * have exactly the keys that were read, none is known.
 */
void
quo_parts_take_answer (GPtrArray  *parts,
                       const char *answer)
{
  gboolean is_complete = TRUE;

  quo_each_pointer (QuoPart, part, parts)
    if (!part->is_write)
      {
        part->value = quo_parts_take_value (&answer, part->key);
        is_complete &= part->value != NULL;
      }
  if (is_complete && answer == NULL)
    {
      for (guint i = 0; i < parts->len; i++)
        quo_parts_compute (parts, i);
      return;
    }

  quo_each_pointer (QuoPart, part, parts)
    if (!part->is_write)
      g_clear_pointer (&part->value, g_free);
}
