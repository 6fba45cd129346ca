/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "evidence/semantics.h"

#include "contract/data-meaning.h"
#include "contract/parts.h"
#include "evidence/evidence-private.h"
#include "trace/scan.h"
#include "json/members.h"
#include "json/print.h"

#include <string.h>

#define FORMAT_VERSION 1

/* The symbol for NUL. Those for the other control characters follow in order. */
#define CONTROL_PICTURES 0x2400U

static const char *const type_ids[] = { "register", "counter", "set", "list", NULL };

/* Replaces control characters by their symbols, so that values fit on a line and stay distinct.
 * The escape character is left for the code that strips terminal colours. @text may be NULL. */
char *
quo_show_controls (const char *text)
{
  GString *shown = g_string_new (NULL);

  for (; text != NULL && *text != '\0'; text++)
    if ((guchar) *text < ' ' && *text != '\033')
      g_string_append_unichar (shown, CONTROL_PICTURES + (guchar) *text);
    else
      g_string_append_c (shown, *text);

  return g_string_free (shown, FALSE);
}

/* Returns NULL unless the member is a string that is not empty. */
static const char *
get_string (const QuoJson *object, const char *key)
{
  const QuoJson *json = quo_json_get (object, key);

  return json != NULL && quo_json_kind (json) == QUO_JSON_STRING && quo_json_text (json)[0] != '\0'
           ? quo_json_text (json)
           : NULL;
}

static int
get_choice (const QuoJson *object, const char *key, const char *const *choices)
{
  for (int i = 0; choices[i] != NULL; i++)
    if (g_strcmp0 (choices[i], get_string (object, key)) == 0)
      return i;

  return -1;
}

static gint64
get_amount (const QuoJson *object, const char *key)
{
  const QuoJson *json = quo_json_get (object, key);
  gint64 number;

  if (json == NULL || quo_json_kind (json) != QUO_JSON_NUMBER || !quo_json_int (json, &number))
    return QUO_NO_BOUND;

  return CLAMP (number, QUO_NO_BOUND, QUO_TIME_MAX);
}

/* Whether @json is what quo_semantics_to_json() writes in this format version. */
gboolean
quo_semantics_is_valid (const char *json)
{
  g_autoptr (QuoJson) root = quo_json_from_line (json);
  const QuoJson *initial = quo_json_get (root, "initial");
  const QuoJson *assumptions = quo_json_get (root, "assumptions");

  for (guint i = 0; i < quo_json_length (assumptions); i++)
    if (get_string (quo_json_nth (assumptions, i), "id") == NULL
        || get_string (quo_json_nth (assumptions, i), "text") == NULL)
      return FALSE;
  for (guint i = 0; i < quo_json_length (initial); i++)
    if (get_choice (quo_json_nth (initial, i), "op", quo_op_names) < 0)
      return FALSE;

  return get_amount (root, "version") == FORMAT_VERSION
         && (quo_json_get (root, "type") != NULL ? get_choice (root, "type", type_ids) >= 0
                                                 : assumptions != NULL);
}

static void
add_initial (QuoOpSemantics *self,
             const char *key,
             const char *value,
             QuoOpKind op,
             gboolean is_pending,
             QuoTime time)
{
  QuoInitialValue initial = {
    quo_show_controls (key), quo_show_controls (value), op, is_pending, time >= 0, MAX (time, 0)
  };

  g_array_append_val (self->initial, initial);
}

static void
read_json (QuoOpSemantics *self, const char *json)
{
  const QuoJson *root = self->source = quo_json_from_line (json);
  const QuoJson *initial = quo_json_get (root, "initial");

  self->is_declared = quo_json_get (root, "type") != NULL;
  if (!self->is_declared)
    return;
  self->syntax = (QuoResultSyntax){ (QuoResultType) get_choice (root, "type", type_ids),
                                    get_string (root, "siblings"), get_string (root, "items") };
  self->has_hidden_writes = quo_json_get (root, "hidden-writes") != NULL;
  self->bounds = (QuoBounds){ get_amount (root, "staleness"), get_amount (root, "versions"),
                              get_amount (root, "quiet"), get_amount (root, "final-reads") };
  for (guint i = 0; i < quo_json_length (initial); i++)
    {
      const QuoJson *entry = quo_json_nth (initial, i);

      add_initial (self, get_string (entry, "key"), get_string (entry, "value"),
                   (QuoOpKind) get_choice (entry, "op", quo_op_names),
                   quo_json_get (entry, "pending") != NULL, get_amount (entry, "time"));
    }
}

/* Returns NULL if the command has no such field. */
static const char *
get_argument (QuoTrace *trace, const QuoEvent *command, const char *id)
{
  for (guint i = 0; i < command->n_values; i++)
    if (g_str_equal (quo_trace_declaration (trace)->commands[command->what].fields[i].id, id))
      return quo_trace_name (trace, command->values[i]);

  return NULL;
}

/* A run without client operations has no history. */
static void
add_commands (QuoOpSemantics *self, QuoTrace *trace)
{
  const QuoDataSemantics *data = quo_semantics_of (quo_trace_declaration (trace))->data;

  if (data == NULL || quo_trace_next (trace, QUO_EVENT_INVOKE, 0) == QUO_NO_EVENT)
    return;
  quo_each_event (command, trace, QUO_EVENT_COMMAND, 0, QUO_NO_EVENT)
    {
      const char *key = get_argument (trace, &command, "key");
      const char *value = get_argument (trace, &command, "value");

      if ((data->writes >> command.what & 1) == 0 || key == NULL || *key == '\0')
        continue;

      QuoInitialValue update = { g_strdup (key),
                                 g_strdup (value != NULL ? value : ""),
                                 value != NULL ? QUO_OP_WRITE : QUO_OP_REMOVE,
                                 TRUE,
                                 TRUE,
                                 command.time };

      g_array_append_val (self->initial, update);
    }
}

/**
 * quo_semantics_init:
 * @self: (out caller-allocates): the semantics of a run
 * @sim: its simulation
 * @evidence: (nullable): what was played into @sim
 */
void
quo_semantics_init (QuoOpSemantics *self, QuoSim *sim, const QuoEvidence *evidence)
{
  *self = (QuoOpSemantics){
    .syntax = quo_sim_result_syntax (sim),
    .is_declared = evidence == NULL,
    .has_hidden_writes = quo_sim_get_config (sim)->declaration->has_node_keys,
    .initial = quo_sim_initial_values (sim),
    .bounds = { QUO_NO_BOUND, QUO_NO_BOUND, QUO_NO_BOUND },
  };
  if (evidence == NULL)
    {
      add_commands (self, quo_sim_trace (sim));
      return;
    }
  if (evidence->semantics != NULL)
    read_json (self, evidence->semantics);
  for (guint i = 0; i < evidence->initial->len; i += 2)
    add_initial (self,
                 quo_names_get (evidence->names, g_array_index (evidence->initial, guint32, i)),
                 quo_names_get (evidence->names, g_array_index (evidence->initial, guint32, i + 1)),
                 QUO_OP_WRITE, FALSE, QUO_NO_BOUND);
}

void
quo_semantics_clear (QuoOpSemantics *self)
{
  g_array_unref (self->initial);
  g_clear_pointer (&self->source, quo_json_unref);
}

static void
add_bound (QuoJson *root, const char *key, gint64 bound)
{
  if (bound != QUO_NO_BOUND)
    quo_json_add (root, key, quo_json_new_int (bound));
}

/* Gives @history the assumptions that an exported trace carries. */
void
quo_semantics_restore_assumptions (const QuoOpSemantics *self, QuoHistory *history)
{
  const QuoJson *entries = quo_json_get (self->source, "assumptions");

  for (guint i = 0; i < quo_json_length (entries); i++)
    quo_history_assume (history, get_string (quo_json_nth (entries, i), "id"),
                        get_string (quo_json_nth (entries, i), "text"));
}

static QuoJson *
assumptions_to_json (const GPtrArray *assumptions)
{
  QuoJson *entries = quo_json_new_array ();

  for (guint i = 0; i < assumptions->len; i++)
    {
      const QuoAssumption *assumption = assumptions->pdata[i];
      QuoJson *entry = quo_json_new_object ();

      quo_json_add_text (entry, "id", assumption->id);
      quo_json_add_text (entry, "text", assumption->text);
      quo_json_append (entries, entry);
    }

  return entries;
}

/**
 * quo_semantics_to_json:
 * @self: the semantics of a run
 * @history: its history, for the bounds and assumptions
 *
 * Returns: (transfer full) (nullable): one line; %NULL if nothing was declared or assumed
 */
char *
quo_semantics_to_json (const QuoOpSemantics *self, QuoHistory *history)
{
  const QuoBounds *bounds = quo_history_bounds (history);
  const GPtrArray *assumptions = quo_history_assumptions (history);
  g_autoptr (QuoJson) root = quo_json_new_object ();
  QuoJson *entries;

  quo_json_add (root, "version", quo_json_new_int (FORMAT_VERSION));
  if (assumptions != NULL)
    quo_json_add (root, "assumptions", assumptions_to_json (assumptions));
  if (!self->is_declared)
    return assumptions != NULL ? quo_json_to_line (root) : NULL;

  quo_json_add_text (root, "type", type_ids[self->syntax.type]);
  if (self->syntax.siblings != NULL)
    quo_json_add_text (root, "siblings", self->syntax.siblings);
  if (self->syntax.items != NULL)
    quo_json_add_text (root, "items", self->syntax.items);
  if (self->has_hidden_writes)
    quo_json_add (root, "hidden-writes", quo_json_new_bool (TRUE));
  add_bound (root, "staleness", bounds->staleness);
  add_bound (root, "versions", bounds->n_versions);
  add_bound (root, "quiet", bounds->quiet);
  add_bound (root, "final-reads", bounds->final_reads);
  entries = quo_json_new_array ();
  for (guint i = 0; i < self->initial->len; i++)
    {
      const QuoInitialValue *initial = &g_array_index (self->initial, QuoInitialValue, i);
      QuoJson *entry = quo_json_new_object ();

      quo_json_add_text (entry, "op", quo_op_names[initial->op]);
      quo_json_add_text (entry, "key", initial->key);
      quo_json_add_text (entry, "value", initial->value);
      if (initial->is_pending)
        quo_json_add (entry, "pending", quo_json_new_bool (TRUE));
      if (initial->is_command)
        quo_json_add (entry, "time", quo_json_new_int (initial->time));
      quo_json_append (entries, entry);
    }
  quo_json_add (root, "initial", entries);

  return quo_json_to_line (root);
}

/**
 * quo_is_single_write:
 * @trace: a trace
 * @call: one of its invocations
 *
 * Returns: whether @call is a transaction with a key and a plain value, which a protocol that
 *   takes writes executes as one
 */
gboolean
quo_is_single_write (QuoTrace *trace, const QuoEvent *call)
{
  const QuoDeclaration *declaration;
  QuoEvent end = { .what = QUO_STATUS_UNKNOWN };
  g_autoptr (GPtrArray) parts = NULL;

  if (call->what != QUO_OP_TRANSACTION || call->values[1] == 0)
    return FALSE;
  declaration = quo_trace_declaration (trace);
  if (declaration->has_programs || declaration->has_free_text
      || (declaration->ops & QUO_TAKES (QUO_OP_WRITE)) == 0)
    return FALSE;
  if (call->peer != QUO_NO_EVENT)
    quo_trace_read (trace, call->peer, &end);
  /* A read-only transaction needs no value, and its response is "x=1". */
  if ((call->values[2] == 0 && end.what != QUO_STATUS_OK)
      || strchr (quo_names_get (quo_trace_names (trace), (guint32) end.values[1]), '=') != NULL)
    return FALSE;
  if ((declaration->ops & QUO_TAKES_PARTS) != 0)
    parts = quo_parts_parse (quo_names_get (quo_trace_names (trace), (guint32) call->values[2]));

  return parts == NULL;
}
