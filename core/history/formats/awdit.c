/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The text of AWDIT and of tools before it: transactions of registers, session by
 * session. "r KEY VALUE" or "w KEY VALUE" a line; "-----" ends a transaction, "====="
 * a session.
 */

#include "history/formats/reader-private.h"
#include "history/history-private.h"

#include "base/decoder.h"
#include "base/error.h"
#include "base/gettext.h"

#include <string.h>

#define TRANSACTION_END "-----"
#define SESSION_END     "====="

typedef struct
{
  const char *name;
  QuoHistory *history;
  guint32     process;
  guint32     operation; /* or QUO_NO_OPERATION */
  guint32     rank;
  guint       line;
  GError    **error;
} Reader;

static gboolean
is_part (const char *line)
{
  return (line[0] == 'r' || line[0] == 'w') && g_ascii_isspace (line[1]);
}

gboolean
quo_awdit_detect (const char *text,
                  gsize       length)
{
  gsize i = 0;

  while (i < length && g_ascii_isspace (text[i]))
    i++;

  return length - i > strlen (SESSION_END)
         && (is_part (text + i) || g_str_has_prefix (text + i, TRANSACTION_END)
             || g_str_has_prefix (text + i, SESSION_END));
}

static void
end_transaction (Reader *self)
{
  QuoReturn end = { .rank = self->rank, .time = self->rank, .event = G_MAXUINT32 };

  if (self->operation == QUO_NO_OPERATION)
    return;
  self->rank++;
  quo_history_return (self->history, self->operation, &end);
  self->operation = QUO_NO_OPERATION;
}

static void
begin_transaction (Reader *self)
{
  QuoCall call = { .kind = QUO_OPERATION_TRANSACTION, .rank = self->rank,
                   .time = self->rank, .event = G_MAXUINT32 };

  if (self->process == G_MAXUINT32)
    {
      g_autofree char *label = g_strdup_printf (
        "%u", quo_history_n_processes (self->history));

      self->process = quo_history_add_process (self->history, label);
    }
  call.process = self->process;
  self->rank++;
  self->operation = quo_history_call (self->history, &call);
}

static GStrv
split_words (const char *line)
{
  GStrv words = g_strsplit_set (line, " \t", -1);
  guint n = 0;

  for (guint i = 0; words[i] != NULL; i++)
    if (words[i][0] != '\0')
      words[n++] = words[i];
    else
      g_free (words[i]);
  words[n] = NULL;

  return words;
}

static gboolean
take_line (Reader     *self,
           const char *line)
{
  QuoNames *names = quo_history_names (self->history);
  g_auto (GStrv) words = NULL;
  QuoValue key;
  QuoValue value;

  if (line[0] == '\0')
    return TRUE;
  if (g_str_equal (line, TRANSACTION_END) || g_str_equal (line, SESSION_END))
    {
      end_transaction (self);
      if (line[0] == SESSION_END[0])
        self->process = G_MAXUINT32;
      return TRUE;
    }

  words = split_words (line);
  if (!is_part (line) || g_strv_length (words) != 3)
    {
      g_autofree char *shown = quo_visible_text (line);

      g_set_error (self->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM,
                   _("%s:%u:1: expected “r KEY VALUE”, “w KEY VALUE”, “%s” or “%s”, "
                     "found “%s”"), self->name, self->line, TRANSACTION_END, SESSION_END,
                   shown);
      return FALSE;
    }

  if (self->operation == QUO_NO_OPERATION)
    begin_transaction (self);
  key = quo_names_intern (names, words[1]);
  value = quo_names_intern (names, words[2]);
  if (line[0] == 'w')
    quo_history_add_part (self->history, QUO_OPERATION_WRITE, key, value,
                          QUO_VALUE_UNKNOWN);
  else
    quo_history_add_part (self->history, QUO_OPERATION_READ, key, QUO_VALUE_NONE,
                          value);

  return TRUE;
}

/* Fills the empty @history, and marks it as untimed. */
gboolean
quo_awdit_read (const char  *name,
                const char  *text,
                gsize        length,
                QuoHistory  *history,
                GError     **error)
{
  Reader self = { .name = name, .history = history, .process = G_MAXUINT32,
                  .operation = QUO_NO_OPERATION, .error = error };
  const char *end = text + length;

  if (!quo_text_validate (name, 1, 1, text, length, error))
    return FALSE;
  quo_history_set_untimed (history);
  history->is_awdit = TRUE;
  for (const char *line = text, *next; line < end; line = next)
    {
      const char *stop = memchr (line, '\n', (gsize) (end - line));
      g_autofree char *copy = NULL;

      stop = stop != NULL ? stop : end;
      next = stop + 1;
      copy = g_strstrip (g_strndup (line, (gsize) (stop - line)));
      self.line++;
      if (!take_line (&self, copy))
        return FALSE;
    }
  end_transaction (&self);

  return TRUE;
}

/* Appends a history that quo_awdit_read() has made. */
void
quo_awdit_write (QuoHistory *history,
                 GString    *out)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      if (i > 0)
        g_string_append (out, o->process[i] == o->process[i - 1]
                                ? TRANSACTION_END "\n" : SESSION_END "\n");
      for (guint32 k = 0; k < o->n_parts[i]; k++)
        {
          guint32 part = o->first_part[i] + k;
          gboolean is_write = parts->kind[part] == QUO_OPERATION_WRITE;

          g_string_append (out, is_write ? "w " : "r ");
          g_string_append (out, quo_history_text (history, parts->key[part]));
          g_string_append_c (out, ' ');
          g_string_append (out, quo_history_text (history, is_write ? parts->argument[part]
                                                                    : parts->result[part]));
          g_string_append_c (out, '\n');
        }
    }
}
