/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which of a protocol's fields the logs view shows, and what their columns mean. */

#include "diagram/shared/table/table.h"

#include <string.h>

static int
find_column (const QuoFieldSpec *field,
             const char         *id)
{
  for (int i = 0; i < QUO_MAX_COLUMNS && field->columns[i].type != QUO_TYPE_NONE; i++)
    if (strcmp (field->columns[i].id, id) == 0)
      return i;
  return -1;
}

/* Finds the store. One whose keys are names, as clients use them, is preferred. */
static int
find_store (const QuoFieldSpec *fields)
{
  int store = -1;

  for (int i = 0; fields != NULL && fields[i].id != NULL; i++)
    if (fields[i].use == QUO_USE_STORE &&
        (store < 0 || fields[store].key.type != QUO_TYPE_NAME))
      store = i;
  return store;
}

/* Finds the columns of a log entry: a key and a value, or a single command. */
static void
find_log_columns (QuoLogsSchema        *schema,
                  const QuoDeclaration *declaration)
{
  const QuoFieldSpec *field = &declaration->fields[schema->field];

  schema->epoch = quo_declaration_find_entry_epoch (declaration);
  schema->key = find_column (field, "key");
  schema->value = find_column (field, "value");
  for (guint i = 0; schema->value < 0 && i < schema->n_columns; i++)
    if (field->columns[i].type == QUO_TYPE_NAME)
      schema->value = (int) i;
  if (schema->value < 0)
    schema->value = 0;
}

/* Versions are told apart by the declared order, or else by all columns but times. */
static void
find_store_columns (QuoLogsSchema        *schema,
                    const QuoDeclaration *declaration)
{
  const QuoFieldSpec *field = &declaration->fields[schema->field];
  const QuoReplicaSpec *replica = declaration->replicas;

  schema->value = 0;
  while (replica != NULL && replica->field != NULL && strcmp (replica->field, field->id) != 0)
    replica++;
  if (replica != NULL && replica->field != NULL && replica->order[0] != NULL)
    {
      for (guint i = 0; i < QUO_MAX_COLUMNS && replica->order[i] != NULL; i++)
        if (find_column (field, replica->order[i]) > 0)
          schema->order[schema->n_order++] = find_column (field, replica->order[i]);
      return;
    }
  for (guint i = 1; i < schema->n_columns; i++)
    if (field->columns[i].type != QUO_TYPE_TIME)
      schema->order[schema->n_order++] = (int) i;
}

/**
 * quo_logs_find_schema:
 * @schema: (out caller-allocates):
 * @wants_store: what replicas store is shown even where they have a log
 *
 * A log that knows what is committed is a replicated one, and is shown; else what the
 * replicas store. A log without that is a node's own, and nobody else has the same.
 *
 * Returns: whether there is anything to show
 */
gboolean
quo_logs_find_schema (QuoLogsSchema        *schema,
                      const QuoDeclaration *declaration,
                      gboolean              wants_store)
{
  int log = quo_declaration_find_use (declaration, QUO_USE_LOG);
  int commit = quo_declaration_find_use (declaration, QUO_USE_COMMIT);

  *schema = (QuoLogsSchema) { .commit = -1, .match = -1, .epoch = -1, .key = -1, .value = -1 };
  schema->field = log >= 0 && commit >= 0 && !wants_store ? log : find_store (declaration->fields);
  if (schema->field < 0)
    return FALSE;
  schema->n_columns = quo_columns_count (declaration->fields[schema->field].columns,
                                         QUO_MAX_COLUMNS);
  if (schema->field == log)
    {
      schema->commit = commit;
      schema->match = quo_declaration_find_use (declaration, QUO_USE_MATCH);
      find_log_columns (schema, declaration);
    }
  else
    find_store_columns (schema, declaration);
  return TRUE;
}
