/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * TLA+ has no processes, only variables that are functions of them. JSON does not tell
 * such a function from a record, a sequence or a set. A variable is taken for one when
 * its domain is the same in every state, and the processes are the domain of
 *
 *  1. "pc", which PlusCal makes; else
 *  2. each function whose value changes at an argument of the action; else
 *  3. the function whose domain most variables share.
 *
 * Every other variable stands on a lane "global".
 */

#include "evidence/tlc-private.h"

#include <string.h>

typedef struct
{
  QuoEvidence  *evidence;
  QuoTlcState **states;
  guint         n_states;
  GHashTable   *domains; /* the name of a function to its keys, as one text */
  GHashTable   *local;   /* names of the functions of processes */
} Behaviour;

/* A new value of a variable on a lane. */
typedef struct
{
  guint   lane;
  guint32 name;
  guint32 value;
} Assignment;

/* Functions of 1 .. n are arrays. */
static const char *
key_of (const QuoJson *function,
        guint          nth,
        char           buffer[16])
{
  if (quo_json_kind (function) == QUO_JSON_OBJECT)
    return quo_json_key (function, nth);
  g_snprintf (buffer, 16, "%u", nth + 1);

  return buffer;
}

static const QuoJson *
apply (const QuoJson *function,
       const char    *key)
{
  guint64 n;

  if (key == NULL || quo_json_length (function) == 0)
    return NULL;
  if (quo_json_kind (function) == QUO_JSON_OBJECT)
    return quo_json_get (function, key);

  return g_ascii_string_to_unsigned (key, 10, 1, quo_json_length (function), &n, NULL)
         ? quo_json_nth (function, (guint) n - 1) : NULL;
}

static const QuoJson *
value_in (Behaviour  *self,
          guint       state,
          const char *name)
{
  return quo_json_get (self->states[state]->variables, name);
}

static gboolean
has_fixed_domain (Behaviour  *self,
                  const char *name)
{
  const QuoJson *first = value_in (self, 0, name);
  guint n = quo_json_length (first);
  char buffer[16];

  if (n == 0 || n >= QUO_LANES_MAX)
    return FALSE;
  for (guint i = 1; i < self->n_states; i++)
    {
      const QuoJson *value = value_in (self, i, name);

      for (guint k = 0; k < n; k++)
        if (quo_json_length (value) != n || apply (value, key_of (first, k, buffer)) == NULL)
          return FALSE;
    }

  return TRUE;
}

static char *
domain_of (const QuoJson *function)
{
  GString *keys = g_string_new (NULL);
  char buffer[16];

  for (guint i = 0; i < quo_json_length (function); i++)
    g_string_append_printf (keys, "%s\n", key_of (function, i, buffer));

  return g_string_free (keys, FALSE);
}

/* Returns: (nullable): an argument of the action that led to a state */
static const QuoJson *
argument_of (const QuoTlcState *state,
             guint              nth)
{
  const QuoJson *context = quo_json_get (state->action, "context");
  const QuoJson *parameters = quo_json_get (state->action, "parameters");

  if (parameters == NULL)
    return nth < quo_json_length (context) ? quo_json_nth (context, nth) : NULL;

  return nth < quo_json_length (parameters)
         ? apply (context, quo_json_text (quo_json_nth (parameters, nth))) : NULL;
}

static gboolean
changes_at_argument (Behaviour  *self,
                     const char *name)
{
  for (guint i = 1; i < self->n_states; i++)
    {
      const char *key = quo_json_text (argument_of (self->states[i], 0));
      const QuoJson *before = apply (value_in (self, i - 1, name), key);
      const QuoJson *after = apply (value_in (self, i, name), key);

      if (before != NULL && after != NULL && !quo_json_equal (before, after))
        return TRUE;
    }

  return FALSE;
}

/* A lone array is a sequence, and a lone object with values of several kinds a record. */
static gboolean
looks_like_function (const QuoJson *value)
{
  for (guint i = 1; i < quo_json_length (value); i++)
    if (quo_json_kind (quo_json_nth (value, i)) != quo_json_kind (quo_json_nth (value, 0)))
      return FALSE;

  return quo_json_kind (value) == QUO_JSON_OBJECT && quo_json_length (value) > 1;
}

static const QuoJson *
find_most_shared (Behaviour *self)
{
  g_autoptr (GHashTable) counts = g_hash_table_new (g_str_hash, g_str_equal);
  const QuoJson *variables = self->states[0]->variables;
  const QuoJson *best = NULL;
  guint n_best = 0;

  for (guint i = 0; i < quo_json_length (variables); i++)
    {
      char *domain = g_hash_table_lookup (self->domains, quo_json_key (variables, i));
      guint n;

      if (domain == NULL)
        continue;
      n = GPOINTER_TO_UINT (g_hash_table_lookup (counts, domain)) + 1;
      g_hash_table_insert (counts, domain, GUINT_TO_POINTER (n));
      if (n > n_best && (n > 1 || looks_like_function (quo_json_nth (variables, i))))
        {
          best = quo_json_nth (variables, i);
          n_best = n;
        }
    }

  return best;
}

static void
add_processes (Behaviour     *self,
               const QuoJson *function)
{
  char buffer[16];

  for (guint i = 0; i < quo_json_length (function); i++)
    {
      const char *key = key_of (function, i, buffer);

      quo_evidence_lane (self->evidence, key, key, quo_json_place (function));
    }
}

static int
process_of (Behaviour  *self,
            const char *key)
{
  return key != NULL ? GPOINTER_TO_INT (g_hash_table_lookup (self->evidence->lane_of, key)) - 1
                     : -1;
}

static void
find_processes (Behaviour *self)
{
  const QuoJson *variables = self->states[0]->variables;
  g_autoptr (GPtrArray) functions = g_ptr_array_new ();
  char buffer[16];

  for (guint i = 0; i < quo_json_length (variables); i++)
    if (has_fixed_domain (self, quo_json_key (variables, i)))
      {
        g_ptr_array_add (functions, (char *) quo_json_key (variables, i));
        g_hash_table_insert (self->domains, (char *) quo_json_key (variables, i),
                             domain_of (quo_json_nth (variables, i)));
      }
  for (guint i = 0; i < functions->len; i++)
    if (g_hash_table_contains (self->domains, "pc")
        ? g_str_equal (functions->pdata[i], "pc")
        : changes_at_argument (self, functions->pdata[i]))
      add_processes (self, value_in (self, 0, functions->pdata[i]));
  if (self->evidence->lanes->len == 0)
    add_processes (self, find_most_shared (self));

  for (guint i = 0; i < functions->len; i++)
    {
      const QuoJson *function = value_in (self, 0, functions->pdata[i]);
      guint k = 0;

      while (k < quo_json_length (function)
             && process_of (self, key_of (function, k, buffer)) >= 0)
        k++;
      if (k == quo_json_length (function))
        g_hash_table_add (self->local, functions->pdata[i]);
    }
}

/* Sets and sequences look alike in the file, so both get angle brackets. */
static void
append_value (GString       *out,
              const QuoJson *value)
{
  gboolean is_object = quo_json_kind (value) == QUO_JSON_OBJECT;

  if (quo_json_kind (value) == QUO_JSON_BOOL)
    g_string_append (out, quo_json_truth (value) ? "TRUE" : "FALSE");
  else if (quo_json_text (value) != NULL)
    g_string_append (out, *quo_json_text (value) != '\0' ? quo_json_text (value) : "\"\"");
  else
    {
      g_string_append (out, is_object ? "[" : "⟨");
      for (guint i = 0; i < quo_json_length (value); i++)
        {
          g_string_append (out, i > 0 ? ", " : "");
          if (is_object)
            g_string_append_printf (out, "%s ↦ ", quo_json_key (value, i));
          append_value (out, quo_json_nth (value, i));
        }
      g_string_append (out, is_object ? "]" : "⟩");
    }
}

/* When there is no room for it, reading has failed, and any lane will do. */
static guint
global_lane (Behaviour *self)
{
  int lane = quo_evidence_lane (self->evidence, "\nglobal", "global",
                                self->states[0]->record.place);

  return (guint) MAX (lane, 0);
}

static void
assign (Behaviour     *self,
        GArray        *assignments,
        int            process,
        const char    *name,
        const QuoJson *before,
        const QuoJson *after)
{
  g_autoptr (GString) text = NULL;
  Assignment assignment;

  if (before != NULL && quo_json_equal (before, after))
    return;
  text = g_string_new (NULL);
  append_value (text, after);
  assignment.lane = process >= 0 ? (guint) process : global_lane (self);
  assignment.name = quo_evidence_name (self->evidence, name);
  assignment.value = quo_evidence_name (self->evidence, text->str);
  g_array_append_val (assignments, assignment);
}

static int
compare_lanes (gconstpointer a,
               gconstpointer b)
{
  return (int) ((const Assignment *) a)->lane - (int) ((const Assignment *) b)->lane;
}

/* Returns: (transfer full): what is new in a state, by lane; the global one is last */
static GArray *
find_assignments (Behaviour *self,
                  guint      state)
{
  GArray *assignments = g_array_new (FALSE, FALSE, sizeof (Assignment));
  const QuoJson *variables = self->states[state]->variables;
  char buffer[16];

  for (guint i = 0; i < quo_json_length (variables); i++)
    {
      const char *name = quo_json_key (variables, i);
      const QuoJson *before = state > 0 ? value_in (self, state - 1, name) : NULL;
      const QuoJson *after = quo_json_nth (variables, i);
      gboolean is_local = g_hash_table_contains (self->local, name);

      if (!is_local)
        assign (self, assignments, -1, name, before, after);
      for (guint k = 0; is_local && k < quo_json_length (after); k++)
        {
          const char *key = key_of (after, k, buffer);

          assign (self, assignments, process_of (self, key), name, apply (before, key),
                  quo_json_nth (after, k));
        }
    }
  g_array_sort (assignments, compare_lanes);

  return assignments;
}

/* The process that the action names, if it changes; else the first lane that does. */
static guint
find_actor (Behaviour         *self,
            const QuoTlcState *state,
            GArray            *assignments)
{
  int named = process_of (self, quo_json_text (argument_of (state, 0)));

  for (guint i = 0; i < assignments->len; i++)
    if ((int) g_array_index (assignments, Assignment, i).lane == named)
      return (guint) named;

  return assignments->len > 0 ? g_array_index (assignments, Assignment, 0).lane
                              : global_lane (self);
}

static guint32
add_action (Behaviour         *self,
            const QuoTlcState *state,
            guint              lane,
            GArray            *assignments)
{
  QuoEvidence *evidence = self->evidence;
  const char *name = quo_json_text (quo_json_get (state->action, "name"));
  const QuoJson *location = quo_json_get (state->action, "location");
  const char *module = quo_json_text (quo_json_get (location, "module"));
  const char *line = quo_json_text (quo_json_get (location, "beginLine"));
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GString) details = g_string_new (NULL);
  guint32 note = quo_evidence_add (evidence, QUO_EVENT_NOTE, lane,
                                   (state->record.rank - self->states[0]->record.rank)
                                   * QUO_TICK, QUO_NO_EVENT);

  g_string_printf (text, "%u: %s", state->number, name != NULL ? name : "Next");
  for (guint i = 0; argument_of (state, i) != NULL; i++)
    {
      g_string_append (text, i == 0 ? "(" : ", ");
      append_value (text, argument_of (state, i));
      g_string_append (text, argument_of (state, i + 1) == NULL ? ")" : "");
    }
  for (guint i = 0; i < assignments->len; i++)
    {
      const Assignment *one = &g_array_index (assignments, Assignment, i);
      const char *variable = quo_names_get (evidence->names, one->name);

      g_string_append_printf (details, "%s′", variable);
      if (g_hash_table_contains (self->local, variable))
        g_string_append_printf (details, "[%s]", quo_names_get (
                                  evidence->names, QUO_LANE (evidence, one->lane)->name));
      g_string_append_printf (details, "=%s\n", quo_names_get (evidence->names, one->value));
    }
  if (module != NULL && line != NULL)
    g_string_append_printf (details, "source=%s.tla:%s", module, line);
  quo_evidence_say (evidence, note, QUO_NOTED_EVENT, text->str, details->str);

  return note;
}

/* Shows on another lane what the action changed there, from assignment @first on. */
static void
add_effect (Behaviour *self,
            guint32    action,
            GArray    *assignments,
            guint      first)
{
  QuoEvidence *evidence = self->evidence;
  const Assignment *all = (const Assignment *) assignments->data;
  g_autoptr (GString) text = g_string_new (NULL);
  guint32 note = quo_evidence_add (evidence, QUO_EVENT_NOTE, all[first].lane,
                                   QUO_ITEM (evidence, action)->time, action);

  for (guint i = first; i < assignments->len && all[i].lane == all[first].lane; i++)
    g_string_append_printf (text, "%s%s = %s", i > first ? ", " : "",
                            quo_names_get (evidence->names, all[i].name),
                            quo_names_get (evidence->names, all[i].value));
  quo_evidence_say (evidence, note, QUO_NOTED_DETAIL, text->str, NULL);
}

/* The first state is what the lanes start with. */
static void
add_state (Behaviour *self,
           guint      nth)
{
  g_autoptr (GArray) assignments = find_assignments (self, nth);
  guint actor = find_actor (self, self->states[nth], assignments);
  guint32 action = nth > 0 ? add_action (self, self->states[nth], actor, assignments) : 0;

  for (guint i = 0; i < assignments->len; i++)
    {
      const Assignment *one = &g_array_index (assignments, Assignment, i);
      const QuoLane *lane = QUO_LANE (self->evidence, one->lane);

      if (lane->last < action)
        add_effect (self, action, assignments, i);
      quo_evidence_set (self->evidence, lane->last, QUO_KEPT_VARIABLES, one->name, one->value);
    }
}

/* @states are in their order, and there is at least one. */
gboolean
quo_tlc_add_states (QuoEvidence *evidence,
                    GPtrArray   *states)
{
  g_autoptr (GHashTable) domains = g_hash_table_new_full (g_str_hash, g_str_equal, NULL,
                                                          g_free);
  g_autoptr (GHashTable) local = g_hash_table_new (g_str_hash, g_str_equal);
  Behaviour behaviour = { evidence, (QuoTlcState **) states->pdata, states->len, domains,
                          local };

  find_processes (&behaviour);
  for (guint i = 0; i < states->len; i++)
    add_state (&behaviour, i);

  return evidence->input->error == NULL;
}
