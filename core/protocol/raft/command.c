/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The log holds a client's operation as a text that a person can read:
 *
 *   x = 1        write
 *   x += 1       append
 *   x = 2 if 1   compare-and-set
 *   x?           read
 *
 * A key or value stands in quotes if it is empty or has special characters. A backslash
 * escapes a quote or a backslash. So every text can be read back.
 */

#include "protocol/raft/raft-private.h"

static inline gboolean
is_plain_char (char c)
{
  return g_ascii_isalnum (c) || c == '_' || c == '-' || c == '.' || c == ':'
         || c == ',' || c == '/' || c == '@' || (guchar) c >= 0x80;
}

/* Appends a word, in quotes if it needs them. */
void
quo_raft_put_word (GString    *out,
                   const char *word)
{
  const char *c = word;

  while (is_plain_char (*c))
    c++;

  if (*c == '\0' && c > word && !g_str_equal (word, "if"))
    {
      g_string_append (out, word);
      return;
    }

  quo_result_quote (out, word);
}

/* Interns the word at @text in @names, or else in the names of @node. */
static gboolean
take_word (QuoNode     *node,
           QuoNames    *names,
           const char **text,
           gint64      *ret_name)
{
  char buffer[VALUE_MAX + 1];
  gsize length = 0;
  const char *c = *text;

  if (*c == '"')
    {
      for (c++; *c != '"' && *c != '\0' && length < VALUE_MAX; c++)
        {
          if (*c == '\\' && c[1] != '\0')
            c++;
          buffer[length++] = *c;
        }
      if (*c != '"')
        return FALSE;
      c++;
    }
  else
    {
      while (is_plain_char (*c) && length < VALUE_MAX)
        buffer[length++] = *c++;
      if (length == 0)
        return FALSE;
    }

  buffer[length] = '\0';
  *ret_name = names != NULL ? quo_names_intern (names, buffer)
                            : quo_node_intern (node, buffer);
  *text = c;
  return TRUE;
}

/* Interns the word at @text and moves @text past it. Returns FALSE if there is none. */
gboolean
quo_raft_take_word (QuoNode     *node,
                    const char **text,
                    gint64      *ret_name)
{
  return take_word (node, NULL, text, ret_name);
}

/* Returns the command's interned text; 0 for an operation that this store does not
 * have, or a value that is too long. */
gint64
quo_raft_command_encode (QuoNode     *node,
                         const QuoOp *op)
{
  const char *value = quo_node_text (node, op->value);

  if (strlen (quo_node_text (node, op->key)) > VALUE_MAX || strlen (value) > VALUE_MAX
      || strlen (quo_node_text (node, op->expected)) > VALUE_MAX)
    {
      quo_node_reach_cap (node, CAP_VALUE);
      return 0;
    }

  g_autoptr (GString) text = g_string_sized_new (48);
  quo_raft_put_word (text, quo_node_text (node, op->key));

  switch (op->kind)
    {
    case QUO_OP_READ:
      g_string_append_c (text, '?');
      break;
    case QUO_OP_WRITE:
      g_string_append (text, " = ");
      quo_raft_put_word (text, value);
      break;
    case QUO_OP_APPEND:
      g_string_append (text, " += ");
      quo_raft_put_word (text, value);
      break;
    case QUO_OP_CAS:
      g_string_append (text, " = ");
      quo_raft_put_word (text, value);
      g_string_append (text, " if ");
      quo_raft_put_word (text, quo_node_text (node, op->expected));
      break;
    default:
      return 0;
    }

  return quo_node_intern (node, text->str);
}

/* A text that is no operation is a no-op: a leader's first entry, or a remark that a
 * scenario wrote into the log. */
static void
parse (QuoNode        *node,
       QuoNames       *names,
       const char     *text,
       QuoRaftCommand *ret_command)
{
  *ret_command = (QuoRaftCommand) { .is_no_op = TRUE };

  if (!take_word (node, names, &text, &ret_command->key))
    return;

  if (quo_raft_take_sign (&text, "?"))
    {
      ret_command->kind = QUO_OP_READ;
      ret_command->is_no_op = *text != '\0';
      return;
    }

  if (quo_raft_take_sign (&text, " += "))
    ret_command->kind = QUO_OP_APPEND;
  else if (quo_raft_take_sign (&text, " = "))
    ret_command->kind = QUO_OP_WRITE;
  else
    return;

  if (!take_word (node, names, &text, &ret_command->value))
    return;

  if (ret_command->kind == QUO_OP_WRITE && quo_raft_take_sign (&text, " if "))
    {
      ret_command->kind = QUO_OP_CAS;
      if (!take_word (node, names, &text, &ret_command->expected))
        return;
    }

  ret_command->is_no_op = *text != '\0';
}

void
quo_raft_command_decode (QuoNode        *node,
                         gint64          command,
                         QuoRaftCommand *ret_command)
{
  parse (node, NULL, command == 0 ? "" : quo_node_text (node, command), ret_command);
}

/* Decodes a command outside a run, and interns its words in @names. */
void
quo_raft_command_parse (QuoNames       *names,
                        const char     *text,
                        QuoRaftCommand *ret_command)
{
  parse (NULL, names, text, ret_command);
}

/* Appends @item to a list such as "1,2". Returns NULL if the list would be too long. */
char *
quo_raft_command_appended (const char *value,
                           const char *item)
{
  GString *list = g_string_new (value);

  quo_result_append (list, item, ",");

  return g_string_free (list, list->len > VALUE_MAX);
}
