/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which operations a protocol takes, and the steps built on them: increments and evictions. */

#include "scenario/reader/operation.h"

#include "base/gettext.h"
#include "contract/machines.h"
#include "contract/parts.h"
#include "sim/client/increment.h"

/* Whether @id names an action of a client. */
gboolean
quo_reader_is_operation (const char *id)
{
  return g_strv_contains (quo_op_names, id) || g_str_equal (id, QUO_INCREMENT_ID);
}

/* Refuses an operation that the protocol does not take, because a client would retry it
 * for ever. */
gboolean
quo_reader_takes (QuoReader *reader, const QuoJson *value, QuoOpKind op)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  g_autoptr (GString) taken = g_string_new (NULL);

  if ((declaration->ops & QUO_TAKES (op)) != 0)
    return TRUE;

  for (guint i = 0; i < QUO_N_OPS; i++)
    if ((declaration->ops & QUO_TAKES (i)) != 0)
      g_string_append_printf (taken, "%s%s", taken->len > 0 ? ", " : "", quo_op_names[i]);
  if (taken->len == 0)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, value,
                            _ ("%s does not support client operations"), declaration->id);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, value,
                          _ ("%s does not support the operation “%s”; supported operations: %s"),
                          declaration->id, quo_op_names[op], taken->str);
}

/* Reads the key "using" of @object. An error that is not about that key is reported at @value. */
gboolean
quo_reader_increment (QuoReader *reader,
                      const QuoJson *object,
                      const QuoJson *value,
                      QuoIncrement *ret_increment)
{
  const QuoProtocol *protocol = reader->protocol;
  const QuoJson *using = quo_json_get (object, "using");
  gboolean has_sums
    = (protocol->declaration.ops & QUO_TAKES_PARTS) != 0 && !protocol->declaration.has_programs;
  const char *id = quo_reader_text (object, "using", has_sums ? "transaction" : "write");

  if (protocol->behaviour.result_syntax != NULL
      && protocol->behaviour.result_syntax (reader->config->options).type != QUO_RESULT_REGISTER)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, value,
                            _ ("“increment” reads and writes a register; use “add” for a counter "
                               "or a set"));
  if (g_str_equal (id, "transaction"))
    {
      *ret_increment = QUO_INCREMENT_TRANSACTION;
      return has_sums
             || quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, using,
                                 _ ("%s cannot increment a key in a transaction"),
                                 protocol->declaration.id);
    }
  *ret_increment = g_str_equal (id, "write") ? QUO_INCREMENT_WRITE : QUO_INCREMENT_CAS;

  return quo_reader_takes (reader, using != NULL ? using : value,
                           *ret_increment == QUO_INCREMENT_CAS ? QUO_OP_CAS : QUO_OP_WRITE);
}

/* Makes an increment of @action, which is a read of its key. */
gboolean
quo_reader_make_increment (QuoReader *reader, const QuoJson *json, QuoAction *action)
{
  action->args[0] = quo_reader_int (json, "by", 1);
  if (!quo_reader_increment (reader, json, quo_json_get (json, "do"), &action->increment))
    return FALSE;
  if (action->increment != QUO_INCREMENT_TRANSACTION)
    return TRUE;

  g_autofree char *text
    = quo_parts_increment (quo_names_get (reader->names, (guint32) action->key), action->args[0]);

  action->op = QUO_OP_TRANSACTION;
  action->increment = QUO_INCREMENT_NONE;
  action->value = quo_names_intern (reader->names, text);

  return TRUE;
}

static void
warn_if_formula (QuoReader *reader, const QuoJson *json, const char *key, const char *value)
{
  const char *rest = g_str_has_prefix (value, key) ? value + strlen (key) : "";

  rest += strspn (rest, " ");
  /* Warning "stored-as-text": A written value looks like a formula, but is stored as text. */
  if (*rest != '\0'
      && (strchr ("+*", *rest) != NULL
          || (*rest == '-' && rest[1] != '\0' && rest[1 + strspn (rest + 1, " 0123456789")] == 0)))
    quo_reader_warn (reader, "stored-as-text", json,
                     _ ("“%s” is stored as text; to add to a number, use “increment”"), value);
}

/* Turns "write n n+1" in a transaction into a sum, and warns about a formula that stays text. */
gboolean
quo_reader_sums (QuoReader *reader, const QuoJson *json, QuoAction *action)
{
  const char *text = quo_names_get (reader->names, (guint32) action->value);
  const QuoDeclaration *declaration = &reader->protocol->declaration;

  if (action->op == QUO_OP_WRITE || action->op == QUO_OP_CAS)
    warn_if_formula (reader, json, quo_names_get (reader->names, (guint32) action->key), text);
  if (action->op != QUO_OP_TRANSACTION || (declaration->ops & QUO_TAKES_PARTS) == 0)
    return TRUE;

  g_autofree char *rewritten = declaration->has_programs ? NULL : quo_parts_find_sums (text);
  g_autoptr (GPtrArray) parts = quo_parts_parse_lists (rewritten != NULL ? rewritten : text);

  if (rewritten != NULL && parts == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, json,
                            _ ("a transaction can have at most %u reads and writes, including the "
                               "reads that its sums need"),
                            QUO_PARTS_MAX);
  for (guint i = 0; parts != NULL && i < parts->len; i++)
    {
      const QuoPart *part = parts->pdata[i];

      if (part->base != NULL && declaration->has_programs)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, json,
                                _ ("%s cannot increment a key in a transaction"), declaration->id);
      if (part->is_write && part->base == NULL)
        warn_if_formula (reader, json, part->key, part->value);
    }
  if (rewritten != NULL)
    action->value = quo_names_intern (reader->names, rewritten);

  return TRUE;
}

/* A "remove" that is addressed to a node of the machine "cache" becomes the command "evict". */
void
quo_reader_eviction (QuoReader *reader, QuoAction *action)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  int evict = quo_declaration_find_command (declaration, "evict");
  guint cache = 0;

  if (action->op != QUO_OP_REMOVE || evict < 0)
    return;
  while (!g_str_equal (declaration->machines[cache].id, "cache"))
    cache++;
  if (action->node.kind == QUO_SELECT_NODE
        ? quo_machine_of_node (reader->config, action->node.index) != cache
        : action->node.kind != QUO_SELECT_ROLE
            || !quo_machine_has_role (declaration, cache, action->node.index))
    return;
  action->kind = QUO_ACTION_COMMAND;
  action->what = (guint) evict;
  action->args[0] = action->key;
}
