/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * JSON that is larger than memory. A reader walks the outer objects and arrays, and has
 * only one record at a time as a tree.
 */

#include "evidence/input-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "json/scan.h"

#define VALUE_BYTES_MAX (4u << 20)

/* Returns: the next byte that is not white space, or EOF */
int
quo_input_peek (QuoInput *self)
{
  gsize length;

  while ((length = quo_input_need (self, 1)) > 0 && self->error == NULL)
    {
      const char *text = quo_input_text (self);
      gsize n = 0;

      while (g_ascii_isspace (text[n]))
        n++;
      quo_input_skip (self, n);
      if (n < length)
        return (guchar) text[n];
    }

  return EOF;
}

/* Finds where the next value ends. The scanner says whether it is JSON. */
static gsize
measure_value (QuoInput *self)
{
  gboolean is_string = FALSE;
  gsize length = 0;
  guint depth = 0;
  gsize i;

  for (i = 0; i <= VALUE_BYTES_MAX; i++)
    {
      char c;

      if (i >= length && (length = quo_input_need (self, i + 1)) <= i)
        {
          self->is_cut = TRUE;
          return length;
        }
      c = quo_input_text (self)[i];
      if (c == '"')
        {
          is_string = !is_string;
          if (!is_string && depth == 0)
            return i + 1;
        }
      else if (is_string)
        i += c == '\\';
      else if (c == '{' || c == '[')
        depth++;
      else if (depth == 0 && (c == ',' || c == '}' || c == ']' || g_ascii_isspace (c)))
        return MAX (i, 1);
      else if ((c == '}' || c == ']') && --depth == 0)
        return i + 1;
    }

  return i;
}

/* Scans a text that stands at @place in the file. */
QuoJson *
quo_input_scan (QuoInput     *self,
                const char   *text,
                gsize         length,
                QuoJsonPlace  place)
{
  g_autoptr (GError) error = NULL;
  QuoJson *value = quo_json_scan_at (self->name, text, length, place, &error);

  if (value == NULL && self->error == NULL)
    {
      g_autofree char *visible = quo_visible_text (error->message);

      g_set_error_literal (&self->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_SYNTAX, visible);
    }

  return value;
}

static gboolean
fail_early_end (QuoInput *self)
{
  self->is_cut = TRUE;

  return quo_input_fail (self, self->place, _("unexpected end of file"));
}

/* Returns: (transfer full) (nullable): the next value as a tree */
QuoJson *
quo_input_value (QuoInput *self)
{
  QuoJson *value;
  gsize length;

  if (quo_input_peek (self) == EOF)
    {
      fail_early_end (self);
      return NULL;
    }
  length = measure_value (self);
  if (length > VALUE_BYTES_MAX)
    {
      quo_input_fail (self, self->place, _("this value is larger than %u MiB"),
                      VALUE_BYTES_MAX >> 20);
      return NULL;
    }
  value = quo_input_scan (self, quo_input_text (self), length, self->place);
  quo_input_skip (self, length);

  return value;
}

/* Passes over a value that is of no interest. */
gboolean
quo_input_pass (QuoInput *self)
{
  g_autoptr (QuoJson) value = quo_input_value (self);

  return value != NULL;
}

static gboolean
is_at (QuoInput *self,
       char      wanted)
{
  int found = quo_input_peek (self);

  if (found == EOF)
    return fail_early_end (self);

  return found == wanted || quo_input_fail (self, self->place, _("expected “%c”"), wanted);
}

static gboolean
take (QuoInput *self,
      char      wanted)
{
  if (!is_at (self, wanted))
    return FALSE;
  quo_input_skip (self, 1);

  return TRUE;
}

/* Calls @func for each member of an object, "{}", or each item of an array, "[]".
 * Programs in Go write null for an empty one. */
gboolean
quo_input_each (QuoInput     *self,
                const char   *brackets,
                QuoInputFunc  func,
                gpointer      user_data)
{
  if (quo_input_peek (self) == 'n')
    return quo_input_pass (self);
  if (!take (self, brackets[0]))
    return FALSE;
  for (gboolean is_first = TRUE; quo_input_peek (self) != brackets[1]; is_first = FALSE)
    {
      g_autoptr (QuoJson) key = NULL;

      if (!is_first && !take (self, ','))
        return FALSE;
      if (!is_first && quo_input_peek (self) == brackets[1])
        return quo_input_fail (self, self->place, _("a trailing comma is not allowed here"));
      if (brackets[0] == '{'
          && (!is_at (self, '"') || (key = quo_input_value (self)) == NULL
              || !take (self, ':')))
        return FALSE;
      if (!func (quo_json_text (key), user_data))
        return FALSE;
    }

  return take (self, brackets[1]);
}
