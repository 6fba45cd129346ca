/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Operations in words: "alice: write x = 3". */

#include "history/data-type.h"

#include "base/gettext.h"
#include "json/print.h"

#include <string.h>

/* A longer list is cut, to keep sentences readable. */
#define N_ELEMENTS_MAX 12

/**
 * quo_history_describe_value:
 * @self: a history
 * @value: one of its values
 * @out: gets the text appended: "3", "[1 2 3]", "∅" or "?"
 */
void
quo_history_describe_value (QuoHistory *self,
                            QuoValue    value,
                            GString    *out)
{
  const QuoValue *elements;
  guint32 n;

  g_return_if_fail (self != NULL && out != NULL);

  if (value == QUO_VALUE_UNKNOWN)
    {
      g_string_append_c (out, '?');
      return;
    }
  if ((value & QUO_VALUE_LIST) == 0)
    {
      const char *text = quo_history_text (self, value);

      if (text == NULL || text[0] == 0)
        g_string_append (out, "∅");
      else if (strcmp (text, "∅") == 0 || strpbrk (text, "\t\r\n") != NULL)
        quo_json_print_string (out, text);
      else
        g_string_append (out, text);
      return;
    }

  elements = quo_history_list (self, value, &n);
  g_string_append_c (out, '[');
  for (guint32 i = 0; i < MIN (n, N_ELEMENTS_MAX); i++)
    {
      if (i > 0)
        g_string_append_c (out, ' ');
      quo_history_describe_value (self, elements[i], out);
    }
  if (n > N_ELEMENTS_MAX)
    g_string_append_printf (g_string_append (out, " … "),
                            g_dngettext (GETTEXT_PACKAGE, "%u more", "%u more", n - N_ELEMENTS_MAX),
                            n - N_ELEMENTS_MAX);
  g_string_append_c (out, ']');
}

static void
describe_action (QuoHistory       *self,
                 QuoOperationKind  kind,
                 QuoValue          key,
                 QuoValue          argument,
                 QuoValue          result,
                 gboolean          is_translated,
                 GString          *out)
{
  const QuoOperationSpec *spec = &quo_operation_specs[kind];

  g_string_append (out, is_translated
                          ? g_dpgettext2 (GETTEXT_PACKAGE, "name", quo_operation_ids[kind])
                          : quo_operation_ids[kind]);
  if (spec->preposition != NULL && argument != QUO_VALUE_NONE)
    {
      quo_history_describe_value (self, argument, g_string_append_c (out, ' '));
      if (key != QUO_VALUE_NONE)
        g_string_append_printf (out, " %s", spec->preposition);
    }
  if (key != QUO_VALUE_NONE)
    quo_history_describe_value (self, key, g_string_append_c (out, ' '));
  if (spec->joiner != NULL
      && (argument != QUO_VALUE_NONE || quo_operation_is (kind, QUO_HAS_RESULT | QUO_REPLACES)))
    {
      g_string_append_printf (out, " %s ", spec->joiner);
      quo_history_describe_value (self, quo_operation_is (kind, QUO_HAS_RESULT) ? result : argument,
                                  out);
    }
}

static void
describe_operation (QuoHistory *self,
                    guint32     operation,
                    gboolean    is_translated,
                    GString    *out)
{
  const QuoOperations *o = quo_history_operations (self);
  const QuoParts *parts = quo_history_parts (self);
  QuoOperationKind kind;

  g_return_if_fail (operation < o->n && out != NULL);

  kind = (QuoOperationKind) o->kind[operation];
  if (kind == QUO_OPERATION_TRANSACTION)
    {
      for (guint32 i = 0; i < o->n_parts[operation]; i++)
        {
          guint32 part = o->first_part[operation] + i;

          if (i > 0)
            g_string_append (out, "; ");
          describe_action (self, (QuoOperationKind) parts->kind[part],
                           parts->key[part], parts->argument[part],
                           parts->result[part], is_translated, out);
        }
      return;
    }

  describe_action (self, kind, o->key[operation], o->argument[operation],
                   o->result[operation], is_translated, out);
  if (kind == QUO_OPERATION_CAS || kind == QUO_OPERATION_DIFFERS)
    {
      g_string_append (out, kind == QUO_OPERATION_CAS ? " if " : " from ");
      quo_history_describe_value (self, o->expected[operation], out);
    }
}

/**
 * quo_history_describe:
 * @self: a history
 * @operation: one of its operations
 * @out: what was done is added to this, without the process: "read x → 3"
 */
void
quo_history_describe (QuoHistory *self,
                      guint32     operation,
                      GString    *out)
{
  describe_operation (self, operation, TRUE, out);
}

static gboolean
is_number (const char *text)
{
  return g_ascii_isdigit (text[text[0] == '-']);
}

/**
 * quo_history_process_text:
 * @self: a history
 * @process: one of its processes
 *
 * Returns: (transfer full): the process as a sentence names it: "bob" or "process 3"
 */
char *
quo_history_process_text (QuoHistory *self,
                          guint32     process)
{
  const char *label = quo_history_process_label (self, process);

  return is_number (label) ? g_strdup_printf (_("process %s"), label) : g_strdup (label);
}

/**
 * quo_history_key_text:
 * @self: a history
 * @key: one of its keys
 *
 * Returns: (transfer full): the key as a sentence names it: "x" or "key 3"
 */
char *
quo_history_key_text (QuoHistory *self,
                      QuoValue    key)
{
  g_autoptr (GString) text = g_string_new (NULL);

  quo_history_describe_value (self, key, text);
  if (g_str_equal (text->str, "∅"))
    return g_strdup (_("the unnamed key"));

  return is_number (text->str) ? g_strdup_printf (_("key %s"), text->str) : g_strdup (text->str);
}

/**
 * quo_history_operation_text:
 * @self: a history
 * @operation: one of its operations
 *
 * Returns: (transfer full): who did what: "bob: read x → 1"
 */
char *
quo_history_operation_text (QuoHistory *self,
                            guint32     operation)
{
  const QuoOperations *o = quo_history_operations (self);
  GString *text;

  g_return_val_if_fail (operation < o->n, NULL);

  text = g_string_new (quo_history_process_label (self, o->process[operation]));
  g_string_append (text, ": ");
  /* Stored filters match this text, so its verbs are not translated. */
  describe_operation (self, operation, FALSE, text);

  return g_string_free (text, FALSE);
}
