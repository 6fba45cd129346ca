/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Parses states and actions as TLC prints them, into the trees that its JSON would give. */

#include "evidence/tlc/tlc-private.h"

#include "base/gettext.h"
#include "json/members.h"

#include <string.h>

#define NAME_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_!"
/* A longer interval stays a text. */
#define INTERVAL_MAX 64

typedef struct
{
  const char *p; /* after an error, where it is */
  guint depth;
} Parser;

static QuoJson *parse_value (Parser *self);

static gboolean
take (Parser *self, const char *token)
{
  self->p += strspn (self->p, " \t\n");
  if (strncmp (self->p, token, strlen (token)) != 0)
    return FALSE;
  self->p += strlen (token);

  return TRUE;
}

static char *
take_name (Parser *self)
{
  gsize length;

  take (self, "");
  length = strspn (self->p, NAME_CHARACTERS);
  self->p += length;

  return length > 0 ? g_strndup (self->p - length, length) : NULL;
}

static QuoJson *
parse_string (Parser *self)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *valid = NULL;

  for (; *self->p != '"' && *self->p != '\0' && *self->p != '\n'; self->p++)
    {
      self->p += self->p[0] == '\\' && (self->p[1] == '"' || self->p[1] == '\\');
      g_string_append_c (text, *self->p);
    }
  if (*self->p != '"')
    return NULL;
  self->p++;
  valid = g_utf8_make_valid (text->str, -1);

  return quo_json_new_string (valid);
}

static gboolean
take_integer (Parser *self, gint64 *ret_number)
{
  const char *digits = self->p + (*self->p == '-');
  gsize length = strspn (digits, G_CSET_DIGITS);

  /* A model value may begin with a digit. */
  if (length == 0 || length > 18 || length != strspn (digits, NAME_CHARACTERS))
    return FALSE;
  *ret_number = g_ascii_strtoll (self->p, NULL, 10);
  self->p = digits + length;

  return TRUE;
}

static QuoJson *
parse_atom (Parser *self)
{
  g_autofree char *name = NULL;
  gint64 low;
  gint64 high;
  QuoJson *set;

  if (!take_integer (self, &low))
    {
      name = take_name (self);
      if (name != NULL && (g_str_equal (name, "TRUE") || g_str_equal (name, "FALSE")))
        return quo_json_new_bool (*name == 'T');
      return name != NULL ? quo_json_new_string (name) : NULL;
    }
  if (!take (self, ".."))
    return quo_json_new_int (low);
  if (!take (self, "") || !take_integer (self, &high))
    return NULL;
  if (high - low >= INTERVAL_MAX)
    {
      name = g_strdup_printf ("%" G_GINT64_FORMAT "..%" G_GINT64_FORMAT, low, high);
      return quo_json_new_string (name);
    }
  for (set = quo_tlc_new_set (); low <= high; low++)
    quo_json_append (set, quo_json_new_int (low));

  return set;
}

/* Takes @empty, and fills it with the items up to @close. */
static QuoJson *
parse_items (Parser *self, QuoJson *empty, const char *close) /* NOLINT(misc-no-recursion) */
{
  g_autoptr (QuoJson) items = empty;

  while (!take (self, close))
    {
      QuoJson *item = quo_json_length (items) == 0 || take (self, ",") ? parse_value (self) : NULL;

      if (item == NULL)
        return NULL;
      quo_json_append (items, item);
    }

  return g_steal_pointer (&items);
}

/* A record or a function, after its opening bracket. */
static QuoJson *
parse_pairs (Parser *self,
             const char *arrow,
             const char *separator,
             const char *close) /* NOLINT(misc-no-recursion) */
{
  g_autoptr (QuoJson) pairs = quo_json_new_object ();

  while (!take (self, close))
    {
      g_autoptr (QuoJson) key
        = quo_json_length (pairs) == 0 || take (self, separator) ? parse_value (self) : NULL;
      QuoJson *value = key != NULL && take (self, arrow) ? parse_value (self) : NULL;

      if (value == NULL)
        return NULL;
      quo_tlc_map (pairs, key, value);
    }

  return g_steal_pointer (&pairs);
}

static QuoJson *
parse_value (Parser *self) /* NOLINT(misc-no-recursion) */
{
  QuoJson *value;

  if (self->depth == QUO_JSON_MAX_DEPTH)
    return NULL;
  self->depth++;
  if (take (self, "\""))
    value = parse_string (self);
  else if (take (self, "{"))
    value = parse_items (self, quo_tlc_new_set (), "}");
  else if (take (self, "<<"))
    value = parse_items (self, quo_json_new_array (), ">>");
  else if (take (self, "["))
    value = parse_pairs (self, "|->", ",", "]");
  else if (take (self, "("))
    value = parse_pairs (self, ":>", "@@", ")");
  else
    value = parse_atom (self);
  self->depth--;

  return value;
}

/* @text: a copy of what lies ahead in @input: a conjunction of "variable = value"
 * Returns: (transfer full) (nullable): an object, or NULL with an error */
QuoJson *
quo_tlc_parse_state (QuoInput *input, const char *text)
{
  g_autoptr (QuoJson) variables = quo_json_new_object ();
  Parser parser = { text, 0 };

  quo_json_set_place (variables, input->place);
  quo_json_set_span (variables, (QuoJsonSpan){ 0, (guint) strlen (text) });
  while (take (&parser, "/\\") || *parser.p != '\0')
    {
      g_autofree char *name = take_name (&parser);
      gboolean has_name = name != NULL && take (&parser, "=");
      QuoJson *value = has_name ? parse_value (&parser) : NULL;

      if (value == NULL)
        {
          quo_input_fail (input,
                          quo_input_place (input, quo_input_text (input) + (parser.p - text)),
                          has_name ? _ ("expected a TLA+ value, nested at most 64 levels deep")
                                   : _ ("expected a variable and its value, such as “/\\ x = 1”"));
          return NULL;
        }
      quo_json_add (variables, name, value);
    }

  return g_steal_pointer (&variables);
}

/* Like quo_tlc_parse_state(), for a state as an item of a sequence: "([x |-> 1])," */
QuoJson *
quo_tlc_parse_record (QuoInput *input, const char *text)
{
  Parser parser = { text, 0 };
  g_autoptr (QuoJson) variables = take (&parser, "(") ? parse_value (&parser) : NULL;
  gboolean is_record
    = variables != NULL && quo_json_kind (variables) == QUO_JSON_OBJECT && take (&parser, ")");

  if (is_record)
    take (&parser, ",");
  if (!is_record || parser.p[strspn (parser.p, " \t\n")] != '\0')
    {
      quo_input_fail (input, quo_input_place (input, quo_input_text (input) + (parser.p - text)),
                      _ ("expected one state on this line, such as “([x |-> 1])”"));
      return NULL;
    }
  quo_json_set_place (variables, input->place);
  quo_json_set_span (variables, (QuoJsonSpan){ 0, (guint) strlen (text) });
  return g_steal_pointer (&variables);
}

/* @text: such as "<Send(a, 1) line 7, col 13 to line 9, col 26 of module Door>"
 * Returns: (transfer full) (nullable): the action as TLC's JSON has it */
QuoJson *
quo_tlc_parse_action (const char *text)
{
  Parser parser = { text, 0 };
  g_autofree char *name = take (&parser, "<") ? take_name (&parser) : NULL;
  g_autofree char *line = NULL;
  g_autofree char *module = NULL;
  QuoJson *action;
  QuoJson *arguments;

  if (name == NULL)
    return NULL;
  action = quo_json_new_object ();
  quo_json_add_text (action, "name", name);
  arguments = take (&parser, "(") ? parse_items (&parser, quo_json_new_array (), ")") : NULL;
  if (arguments != NULL)
    quo_json_add (action, "context", arguments);
  line = take (&parser, "line") ? take_name (&parser) : NULL;
  parser.p = strstr (parser.p, " of module ");
  module = parser.p != NULL && take (&parser, "of module") ? take_name (&parser) : NULL;
  if (line != NULL && module != NULL)
    {
      QuoJson *location = quo_json_new_object ();

      quo_json_add_text (location, "module", module);
      quo_json_add_text (location, "beginLine", line);
      quo_json_add (action, "location", location);
    }

  return action;
}
