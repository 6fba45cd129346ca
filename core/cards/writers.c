/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cards/writers.h"

#include "contract/parts.h"
#include "evidence/evidence.h"
#include "evidence/semantics.h"
#include "history/data-type.h"
#include "run/derived.h"
#include "run/index.h"

#include <string.h>

/* The writer of a value that is initial, or that several clients wrote. */
#define NOBODY G_MAXUINT

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;      /* NULL: the run is only a history */
  guint32 n_read;       /* operations */
  GHashTable *writers;  /* see make_entry(), to the client + 1 or NOBODY */
  GArray *ranks;        /* of guint, by client: its place among the writers + 1, or 0 */
  GHashTable *assigned; /* a key to a GPtrArray of its values */
  GHashTable *places;   /* see make_entry(), to an index in such an array + 1 */
  guint n_writers;
} Writers;

/* Joins a key and a value with a byte that UTF-8 does not use. */
static char *
make_entry (const char *key, const char *value)
{
  return g_strconcat (key, "\xff", value, NULL);
}

guint
quo_run_n_declared_clients (QuoRun *run)
{
  const QuoEvidenceInfo *evidence = quo_run_evidence (run);

  if (evidence != NULL && evidence->recording != NULL)
    return evidence->lanes->len - evidence->n_nodes;
  return quo_run_scenario (run) != NULL ? quo_scenario_n_clients (quo_run_scenario (run)) : 0;
}

/* Writers are ranked in the order in which clients are declared, so that two runs agree. */
static void
add_writer (Writers *self, guint client)
{
  if (client >= self->ranks->len)
    g_array_set_size (self->ranks, client + 1);
  if (g_array_index (self->ranks, guint, client) != 0)
    return;
  g_array_index (self->ranks, guint, client) = ++self->n_writers;
  if (quo_run_scenario (self->run) == NULL && quo_run_n_declared_clients (self->run) == 0)
    return;
  for (guint i = 0, n = 0; i < self->ranks->len; i++)
    if (g_array_index (self->ranks, guint, i) != 0)
      g_array_index (self->ranks, guint, i) = ++n;
}

static void
add_write (Writers *self, guint client, const char *key, const char *value)
{
  g_autofree char *entry = make_entry (key, value);
  guint known = GPOINTER_TO_UINT (g_hash_table_lookup (self->writers, entry));
  guint writer = client == NOBODY || (known != 0 && known != client + 1) ? NOBODY : client + 1;

  if (client != NOBODY)
    add_writer (self, client);
  if (writer != known && *value != '\0')
    g_hash_table_insert (self->writers, g_steal_pointer (&entry), GUINT_TO_POINTER (writer));
}

/* A write that replaces the value, unlike one that adds an element. */
static void
add_assignment (Writers *self, guint client, const char *key, const char *value)
{
  g_autofree char *entry = make_entry (key, value);

  if (*value != '\0' && !g_hash_table_contains (self->writers, entry))
    {
      GPtrArray *values = g_hash_table_lookup (self->assigned, key);

      if (values == NULL)
        {
          values = g_ptr_array_new_with_free_func (g_free);
          g_hash_table_insert (self->assigned, g_strdup (key), values);
        }
      g_ptr_array_add (values, g_strdup (value));
      g_hash_table_insert (self->places, g_steal_pointer (&entry), GUINT_TO_POINTER (values->len));
    }
  add_write (self, client, key, value);
}

static void
read_transaction (Writers *self, guint client, const char *text)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  g_autoptr (GPtrArray) parts = NULL;

  if (declaration->has_programs || declaration->has_free_text)
    parts = quo_parts_parse_lists (text);
  else if ((declaration->ops & QUO_TAKES_PARTS) != 0)
    parts = quo_parts_parse (text);
  for (guint i = 0; parts != NULL && i < parts->len; i++)
    {
      const QuoPart *part = g_ptr_array_index (parts, i);

      if (part->is_write)
        add_assignment (self, client, part->key, part->value);
    }
}

static void
read_invoke (Writers *self, guint32 index)
{
  QuoEvent call;

  quo_trace_read (self->trace, index, &call);

  guint client = call.node - quo_trace_n_nodes (self->trace);
  const char *value = quo_trace_name (self->trace, call.values[2]);

  if (call.what == QUO_OP_READ)
    return;
  if (call.what == QUO_OP_TRANSACTION && !quo_is_single_write (self->trace, &call))
    read_transaction (self, client, value);
  /* A counter's value is a sum, which no single client wrote. */
  else if (call.what == QUO_OP_REMOVE
           || (call.what == QUO_OP_ADD && value[strspn (value, "+-" G_CSET_DIGITS)] == '\0'))
    add_writer (self, client);
  else if (call.what == QUO_OP_ADD || call.what == QUO_OP_APPEND)
    add_write (self, client, quo_trace_name (self->trace, call.values[1]), value);
  else
    add_assignment (self, client, quo_trace_name (self->trace, call.values[1]), value);
}

static void
read_initial_values (Writers *self)
{
  g_autoptr (GHashTable) keys = g_hash_table_new (g_str_hash, g_str_equal);
  g_auto (QuoOpSemantics) semantics;

  quo_semantics_init (&semantics, quo_run_sim (self->run), NULL);
  for (guint i = 0; i < semantics.initial->len; i++)
    {
      const QuoInitialValue *initial = &g_array_index (semantics.initial, QuoInitialValue, i);

      /* Further values come from commands. Without clients, they have the colours of their nodes. */
      if (g_hash_table_add (keys, (gpointer) initial->key)
          || quo_trace_n_clients (self->trace) == 0)
        add_write (self, NOBODY, initial->key, initial->value);
      else
        add_assignment (self, NOBODY, initial->key, initial->value);
    }
}

static void
read_operation (Writers *self, guint process, QuoOperationKind kind, QuoValue key, QuoValue value)
{
  QuoHistory *history = quo_run_history (self->run);

  if (kind == QUO_OPERATION_REMOVE || kind == QUO_OPERATION_INCREMENT
      || kind == QUO_OPERATION_DECREMENT)
    add_writer (self, process);
  if (!quo_operation_is (kind, QUO_REPLACES | QUO_INSERTS))
    return;
  add_writer (self, process);
  if (value == quo_history_initial (history, key))
    return;
  if (quo_operation_is (kind, QUO_REPLACES))
    add_assignment (self, process, quo_history_text (history, key),
                    quo_history_text (history, value));
  else
    add_write (self, process, quo_history_text (history, key), quo_history_text (history, value));
}

static void
read_history (Writers *self)
{
  QuoHistory *history = quo_run_history (self->run);
  const QuoOperations *all = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);

  for (guint32 i = 0; i < all->n; i++)
    {
      read_operation (self, all->process[i], all->kind[i], all->key[i], all->argument[i]);
      for (guint32 n = 0; n < all->n_parts[i]; n++)
        {
          guint32 part = all->first_part[i] + n;

          read_operation (self, all->process[i], parts->kind[part], parts->key[part],
                          parts->argument[part]);
        }
    }
}

static void
follow (QuoRun *run, gpointer value, gboolean has_new_problems)
{
  Writers *self = value;
  guint n = 0;
  const guint32 *calls = self->trace != NULL
                           ? quo_trace_index_marks (quo_run_index (run), QUO_EVENT_INVOKE, &n)
                           : NULL;

  for (; self->n_read < n; self->n_read++)
    read_invoke (self, calls[self->n_read]);
}

static gpointer
create (QuoRun *run)
{
  Writers *self = g_new0 (Writers, 1);

  self->run = run;
  self->trace = quo_run_trace (run);
  self->writers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->places = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->assigned
    = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
  self->ranks = g_array_new (FALSE, TRUE, sizeof (guint));
  if (self->trace == NULL)
    read_history (self);
  else
    read_initial_values (self);
  follow (run, self, FALSE);
  return self;
}

static void
destroy (gpointer value)
{
  Writers *self = value;

  g_hash_table_unref (self->writers);
  g_hash_table_unref (self->places);
  g_hash_table_unref (self->assigned);
  g_array_unref (self->ranks);
  g_free (self);
}

static const QuoDerivedClass writers_class = { QUO_DERIVED_VALUES, create, follow, destroy };

int
quo_run_writer (QuoRun *run, const char *key, const char *value)
{
  const Writers *self = quo_run_derive (run, &writers_class);
  g_autofree char *entry = make_entry (key, value);
  guint writer = GPOINTER_TO_UINT (g_hash_table_lookup (self->writers, entry));

  return writer != NOBODY ? (int) writer - 1 : -1;
}

guint
quo_run_writer_rank (QuoRun *run, guint client)
{
  const Writers *self = quo_run_derive (run, &writers_class);

  return client < self->ranks->len ? g_array_index (self->ranks, guint, client) : 0;
}

const GPtrArray *
quo_run_assigned_values (QuoRun *run, const char *key, const char *value, guint *ret_place)
{
  const Writers *self = quo_run_derive (run, &writers_class);
  g_autofree char *entry = make_entry (key, value);
  guint place = GPOINTER_TO_UINT (g_hash_table_lookup (self->places, entry));

  if (place == 0)
    return NULL;
  *ret_place = place - 1;
  return g_hash_table_lookup (self->assigned, key);
}
