/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Operations in words: "alice: write x = 3". */

#include "history/data-type.h"

#include "base/gettext.h"
#include "json/print.h"

#include <string.h>

/* A longer list is cut, to keep sentences readable. */
#define N_ELEMENTS_MAX 12

typedef struct
{
  const char *verb;
  const char *with_key;      /* (nullable): of the verb, the argument and the key: "add 1 to x" */
  const char *with_value;    /* (nullable): of the text so far and the value: "read x → 1" */
  const char *with_expected; /* (nullable): of the text so far and the expected value */
} OperationWording;

static const OperationWording wordings[QUO_N_OPERATION_KINDS] = {
  [QUO_OPERATION_READ] = { NC_("operation", "read"), .with_value = "%s → %s" },
  [QUO_OPERATION_WRITE] = { NC_("operation", "write"), .with_value = "%s := %s" },
  [QUO_OPERATION_CAS] = { NC_("operation", "compare-and-set"), .with_value = "%s := %s",
                          .with_expected = NC_("operation", "%s if %s") },
  /* Translators: a compare-and-set that found another value, as in “differs x from 1”. */
  [QUO_OPERATION_DIFFERS] = { NC_("operation", "differs"),
                              .with_expected = NC_("operation", "%s from %s") },
  [QUO_OPERATION_ADD] = { NC_("operation", "add"), NC_("operation", "%s %s to %s") },
  /* Translators: as in “remove 1 from x”. */
  [QUO_OPERATION_REMOVE] = { NC_("operation", "remove"), NC_("operation", "%s %s from %s") },
  [QUO_OPERATION_APPEND] = { NC_("operation", "append"), NC_("operation", "%s %s to %s") },
  /* Translators: as in “increment x by 2”. */
  [QUO_OPERATION_INCREMENT] = { NC_("operation", "increment"),
                                .with_value = NC_("operation", "%s by %s") },
  [QUO_OPERATION_DECREMENT] = { NC_("operation", "decrement"),
                                .with_value = NC_("operation", "%s by %s") },
  [QUO_OPERATION_ENQUEUE] = { NC_("operation", "enqueue"), NC_("operation", "%s %s to %s") },
  [QUO_OPERATION_DEQUEUE] = { NC_("operation", "dequeue"), .with_value = "%s → %s" },
  [QUO_OPERATION_ACQUIRE] = { NC_("operation", "acquire") },
  [QUO_OPERATION_RELEASE] = { NC_("operation", "release") },
  [QUO_OPERATION_GENERATE] = { NC_("operation", "generate"), .with_value = "%s → %s" },
  [QUO_OPERATION_TRANSACTION] = { NC_("operation", "transaction") },
};

/* Returns: (transfer none): the name of @kind in the user's language. Files use its id. */
const char *
quo_operation_verb (QuoOperationKind kind)
{
  g_return_val_if_fail (kind < QUO_N_OPERATION_KINDS, "");

  return g_dpgettext2 (GETTEXT_PACKAGE, "operation", wordings[kind].verb);
}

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

static const char *
choose_format (const char *format,
               gboolean    is_translated)
{
  return is_translated ? g_dpgettext2 (GETTEXT_PACKAGE, "operation", format) : format;
}

/* Replaces the end of @out, from @start on, by @format with that end and @value. */
static void
join_value (QuoHistory *self,
            const char *format,
            QuoValue    value,
            gsize       start,
            GString    *out)
{
  g_autofree char *before = g_strdup (out->str + start);
  g_autoptr (GString) text = g_string_new (NULL);

  quo_history_describe_value (self, value, text);
  g_string_append_printf (g_string_truncate (out, start), format, before, text->str);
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
  const OperationWording *wording = &wordings[kind];
  const char *verb = is_translated ? quo_operation_verb (kind) : quo_operation_ids[kind];
  gboolean has_element = wording->with_key != NULL && argument != QUO_VALUE_NONE;
  gsize start = out->len;

  if (has_element && key != QUO_VALUE_NONE)
    {
      g_autoptr (GString) element = g_string_new (NULL), place = g_string_new (NULL);

      quo_history_describe_value (self, argument, element);
      quo_history_describe_value (self, key, place);
      g_string_append_printf (out, choose_format (wording->with_key, is_translated), verb,
                              element->str, place->str);
      return;
    }
  g_string_append (out, verb);
  if (has_element || key != QUO_VALUE_NONE)
    quo_history_describe_value (self, has_element ? argument : key, g_string_append_c (out, ' '));
  if (wording->with_value != NULL
      && (argument != QUO_VALUE_NONE || quo_operation_is (kind, QUO_HAS_RESULT | QUO_REPLACES)))
    join_value (self, choose_format (wording->with_value, is_translated),
                quo_operation_is (kind, QUO_HAS_RESULT) ? result : argument, start, out);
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

  gsize start = out->len;

  describe_action (self, kind, o->key[operation], o->argument[operation],
                   o->result[operation], is_translated, out);
  if (wordings[kind].with_expected != NULL)
    join_value (self, choose_format (wordings[kind].with_expected, is_translated),
                o->expected[operation], start, out);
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
