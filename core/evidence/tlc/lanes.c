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

#include "evidence/tlc/tlc-private.h"

#include "base/gettext.h"

#include <string.h>

typedef struct
{
  QuoEvidence  *evidence;
  QuoTlcState **states;
  guint         n_states;
  GHashTable   *domains; /* the name of a function to its keys, as one text */
  GHashTable   *local;   /* names of the functions of processes */
  QuoTlcNetwork *network;
} Behaviour;

/* A new value of a variable on a lane. */
typedef struct
{
  guint   lane;
  guint32 name;
  guint32 value;
  guint32 change; /* in words; 0 for a pool */
} Assignment;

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

  if (n == 0 || n >= QUO_LANES_MAX || quo_tlc_is_set (first))
    return FALSE;
  for (guint i = 1; i < self->n_states; i++)
    {
      const QuoJson *value = value_in (self, i, name);

      for (guint k = 0; k < n; k++)
        if (quo_json_length (value) != n
            || quo_tlc_apply (value, quo_tlc_key (first, k, buffer)) == NULL)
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
    g_string_append_printf (keys, "%s\n", quo_tlc_key (function, i, buffer));

  return g_string_free (keys, FALSE);
}

static gboolean
changes_at_argument (Behaviour  *self,
                     const char *name)
{
  for (guint i = 1; i < self->n_states; i++)
    {
      const char *key = quo_json_text (quo_tlc_argument (self->states[i], 0));
      const QuoJson *before = quo_tlc_apply (value_in (self, i - 1, name), key);
      const QuoJson *after = quo_tlc_apply (value_in (self, i, name), key);

      if (before != NULL && after != NULL && !quo_tlc_equal (before, after))
        return TRUE;
    }

  return FALSE;
}

static gboolean
changes_only_at_argument (Behaviour  *self,
                          const char *name)
{
  for (guint i = 1; i < self->n_states; i++)
    {
      const char *key = quo_json_text (quo_tlc_argument (self->states[i], 0));
      const QuoJson *after = value_in (self, i, name);

      for (guint k = 0; k < quo_json_length (after); k++)
        if (quo_json_nth (after, k) != quo_tlc_apply (after, key)
            && !quo_tlc_equal (quo_json_nth (after, k),
                               quo_json_nth (value_in (self, i - 1, name), k)))
          return FALSE;
    }

  return changes_at_argument (self, name);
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
      const char *key = quo_tlc_key (function, i, buffer);

      quo_evidence_lane (self->evidence, key, key, quo_json_place (function));
    }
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
             && quo_evidence_find_lane (self->evidence, quo_tlc_key (function, k, buffer)) >= 0)
        k++;
      /* An array with fewer elements than there are processes may be a set or a sequence. */
      if (k == quo_json_length (function)
          && (quo_json_kind (function) == QUO_JSON_OBJECT || k == self->evidence->lanes->len
              || changes_only_at_argument (self, functions->pdata[i])))
        g_hash_table_add (self->local, functions->pdata[i]);
    }
}

/* When there is no room for it, reading has failed, and any lane will do. */
static guint
global_lane (Behaviour *self)
{
  int lane = quo_evidence_lane (self->evidence, QUO_TLC_GLOBAL_KEY, "global",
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
  Assignment assignment = { 0 };

  if (before != NULL && quo_tlc_equal (before, after))
    return;
  text = g_string_new (NULL);
  quo_tlc_append (text, after);
  assignment.lane = process >= 0 ? (guint) process : global_lane (self);
  assignment.name = quo_evidence_name (self->evidence, name);
  assignment.value = quo_evidence_name (self->evidence, text->str);
  if (!quo_tlc_network_has (self->network, name))
    {
      g_autofree char *change = quo_tlc_describe_change (name, before, after);

      assignment.change = quo_evidence_name (self->evidence, change);
    }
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
          const char *key = quo_tlc_key (after, k, buffer);

          assign (self, assignments, quo_evidence_find_lane (self->evidence, key), name,
                  quo_tlc_apply (before, key), quo_json_nth (after, k));
        }
    }
  g_array_sort (assignments, compare_lanes);

  return assignments;
}

/* Returns: the only process that changes @variable, or any variable if that is NULL; or else -1 */
static int
find_only_process (Behaviour  *self,
                   GArray     *assignments,
                   const char *variable)
{
  int lane = -1;

  for (guint i = 0; i < assignments->len; i++)
    {
      const Assignment *one = &g_array_index (assignments, Assignment, i);
      const char *name = quo_names_get (self->evidence->names, one->name);

      if (!g_hash_table_contains (self->local, name) || quo_tlc_network_has (self->network, name)
          || (variable != NULL && !g_str_equal (name, variable)))
        continue;
      if (lane >= 0 && lane != (int) one->lane)
        return -1;
      lane = (int) one->lane;
    }

  return lane;
}

/* Returns the process that the action names, or -1. That is its first argument. The choices in an
 * ITF file are not in the order of the call, so they name a process only if they agree on it. */
static int
find_named_process (Behaviour         *self,
                    const QuoTlcState *state)
{
  int named = quo_evidence_find_lane (self->evidence, quo_json_text (quo_tlc_argument (state, 0)));

  for (guint i = 1; self->evidence->is_itf && quo_tlc_argument (state, i) != NULL; i++)
    {
      int lane = quo_evidence_find_lane (self->evidence,
                                         quo_json_text (quo_tlc_argument (state, i)));

      if (lane >= 0 && named >= 0 && lane != named)
        return -1;
      named = MAX (named, lane);
    }

  return named;
}

/* Who acts is told by the first of these: the process that the action names, if it changes;
 * the process that the messages name, if it changes; the only process whose "pc" changes; the only
 * process that changes; the messages; the action, if nothing changes. Any other step is global.
 * Pools do not count as changes, since a sender changes the inbox of another. */
static QuoTlcStep
find_step (Behaviour *self,
           guint      nth,
           GArray    *assignments,
           GHashTable *changed)
{
  const QuoTlcState *state = self->states[nth];
  const char *name = quo_json_text (quo_json_get (state->action, "name"));
  int named = find_named_process (self, state);
  int told = quo_tlc_network_compare (self->network, nth);
  QuoTlcStep step = { state, name != NULL ? name : "Next", .lane = -1, .changed = changed,
                      .time = (state->record.rank - self->states[0]->record.rank) * QUO_TICK };

  for (guint i = 0; i < assignments->len; i++)
    {
      const Assignment *one = &g_array_index (assignments, Assignment, i);
      const char *variable = quo_names_get (self->evidence->names, one->name);

      if (quo_tlc_network_has (self->network, variable))
        continue;
      step.has_effect = TRUE;
      if (!g_hash_table_contains (self->local, variable))
        continue;
      g_hash_table_add (changed, GUINT_TO_POINTER (one->lane));
      if ((int) one->lane == named || ((int) one->lane == told && step.lane < 0))
        step.lane = (int) one->lane;
    }
  if (step.lane < 0)
    step.lane = find_only_process (self, assignments, "pc");
  if (step.lane < 0)
    step.lane = find_only_process (self, assignments, NULL);
  if (step.lane < 0)
    step.lane = told >= 0 || step.has_effect ? told : named;
  step.is_global = step.lane < 0;
  if (step.is_global && (nth > 0 || assignments->len == 0))
    step.lane = (int) global_lane (self);

  return step;
}

static guint32
add_action (Behaviour        *self,
            const QuoTlcStep *step,
            GArray           *assignments)
{
  QuoEvidence *evidence = self->evidence;
  const QuoTlcState *state = step->state;
  const QuoJson *location = quo_json_get (state->action, "location");
  const char *module = quo_json_text (quo_json_get (location, "module"));
  const char *line = quo_json_text (quo_json_get (location, "beginLine"));
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GString) details = g_string_new (NULL);
  guint32 note = quo_evidence_add (evidence, QUO_EVENT_NOTE, (guint) step->lane, step->time,
                                   quo_tlc_network_receive (self->network, step));

  /* The step that closes a loop leads to an earlier state. ITF numbers states from 0. */
  if (state->number + (evidence->is_itf ? 1 : 0) < state->record.rank)
    /* Translators: the number of a state, and an action. Keep “: ” between them. */
    g_string_printf (text, _("back to %u: %s"), state->number, step->name);
  else
    g_string_printf (text, "%u: %s", state->number, step->name);
  for (guint i = 0; quo_tlc_argument (state, i) != NULL; i++)
    {
      g_string_append (text, i == 0 ? "(" : ", ");
      if (evidence->is_itf && quo_tlc_argument (state, 1) != NULL)
        g_string_append_printf (text, "%s = ",
                                quo_json_key (quo_json_get (state->action, "context"), i));
      quo_tlc_append (text, quo_tlc_argument (state, i));
      g_string_append (text, quo_tlc_argument (state, i + 1) == NULL ? ")" : "");
    }
  for (guint i = 0, n_shown = 0; i < assignments->len; i++)
    {
      const Assignment *one = &g_array_index (assignments, Assignment, i);
      const char *variable = quo_names_get (evidence->names, one->name);

      if ((int) one->lane == step->lane && !quo_tlc_network_has (self->network, variable))
        g_string_append_printf (text, "%s%s", n_shown++ == 0 ? " → " : ", ",
                                quo_names_get (evidence->names, one->change));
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
  g_autoptr (GString) details = g_string_new (NULL);
  guint32 note = quo_evidence_add (evidence, QUO_EVENT_NOTE, all[first].lane,
                                   QUO_ITEM (evidence, action)->time, action);

  for (guint i = first; i < assignments->len && all[i].lane == all[first].lane; i++)
    {
      const char *variable = quo_names_get (evidence->names, all[i].name);
      const char *value = quo_names_get (evidence->names, all[i].value);

      g_string_append_printf (details, "%s′=%s\n", variable, value);
      g_string_append (text, i > first ? ", " : "");
      /* The value of a pool would hide the arrows. */
      if (quo_tlc_network_has (self->network, variable))
        /* Translators: %s is the name of a variable. */
        g_string_append_printf (text, _("%s changed"), variable);
      else
        g_string_append (text, quo_names_get (evidence->names, all[i].change));
    }
  quo_evidence_say (evidence, note, QUO_NOTED_EFFECT, text->str, details->str);
}

/* The first state is what the lanes start with. */
static void
add_state (Behaviour *self,
           guint      nth)
{
  g_autoptr (GArray) assignments = find_assignments (self, nth);
  g_autoptr (GHashTable) changed = g_hash_table_new (NULL, NULL);
  QuoTlcStep step = find_step (self, nth, assignments, changed);
  guint32 action = nth > 0 ? add_action (self, &step, assignments) : QUO_NO_EVENT;

  quo_tlc_network_send (self->network, action, step.is_global);
  for (guint i = 0; i < assignments->len; i++)
    {
      const Assignment *one = &g_array_index (assignments, Assignment, i);
      const QuoLane *lane = QUO_LANE (self->evidence, one->lane);

      if (nth > 0 && lane->last < action)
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
  behaviour.network = quo_tlc_network_new (evidence, states);
  for (guint i = 0; i < states->len; i++)
    add_state (&behaviour, i);
  quo_tlc_network_finish (behaviour.network);

  return evidence->input->error == NULL;
}
