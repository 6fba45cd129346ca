/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What TLC writes with -dumpTrace json: the states as [number, variables], and the
 * actions as [state, action, state]. Newer versions wrap both in "counterexample". The
 * oldest write a list of states alone. TLC's text output and ITF give the same states.
 */

#include "evidence/tlc/tlc-private.h"

#include "base/gettext.h"

typedef QuoTlcReader Reader;

static gboolean
read_number (Reader        *self,
             const QuoJson *state,
             gint64        *ret_number)
{
  return (quo_json_length (state) == 2 && quo_json_int (quo_json_nth (state, 0), ret_number)
          && *ret_number >= 1 && *ret_number < G_MAXINT32
          && quo_json_kind (quo_json_nth (state, 1)) == QUO_JSON_OBJECT)
         || quo_input_fail (self->input, quo_json_place (state),
                            _("expected a state: a state number (starting at 1) and its "
                              "variables"));
}

static gboolean
on_state (const char *key,
          gpointer    user_data)
{
  Reader *self = user_data;
  g_autoptr (QuoJson) json = quo_input_value (self->input);
  gint64 number = 0;

  if (json != NULL && quo_json_kind (json) == QUO_JSON_OBJECT)
    return quo_tlc_add_state (self, self->n_states + 1, self->n_states + 1, json, NULL);

  return json != NULL && read_number (self, json, &number)
         && quo_tlc_add_state (self, number, number, quo_json_nth (json, 1), NULL);
}

static gboolean
on_action (const char *key,
           gpointer    user_data)
{
  Reader *self = user_data;
  g_autoptr (QuoJson) json = quo_input_value (self->input);
  gint64 from = 0, to = 0;

  if (json == NULL)
    return FALSE;
  if (quo_json_length (json) != 3)
    return quo_input_fail (self->input, quo_json_place (json),
                           _("expected a step: a state, an action and the next state"));
  if (!read_number (self, quo_json_nth (json, 0), &from)
      || !read_number (self, quo_json_nth (json, 2), &to))
    return FALSE;
  /* TLC closes a stuttering behaviour with a step from its last state to itself. */
  if (to == from)
    {
      self->stutters = TRUE;
      return TRUE;
    }
  if (to < from)
    self->loops_to = to;

  return quo_tlc_add_state (self, MAX (to, from + 1), to, quo_json_nth (quo_json_nth (json, 2), 1),
                            quo_json_nth (json, 1));
}

static gboolean
on_list (const char *key,
         gpointer    user_data)
{
  Reader *self = user_data;

  if (g_str_equal (key, "state"))
    return quo_input_each (self->input, "[]", on_state, self);
  if (g_str_equal (key, "action"))
    return quo_input_each (self->input, "[]", on_action, self);

  return quo_itf_read_member (key, self);
}

static gboolean
on_member (const char *key,
           gpointer    user_data)
{
  Reader *self = user_data;

  return g_str_equal (key, "counterexample") ? quo_input_each (self->input, "{}", on_list, self)
                                             : on_list (key, self);
}

/* A state stands in both lists. The copy that knows its action stays. */
static void
drop_copies (GPtrArray *states)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < states->len;)
    {
      QuoTlcState *state = states->pdata[i];
      gpointer number = GINT_TO_POINTER ((int) state->record.rank);
      QuoTlcState *first = g_hash_table_lookup (seen, number);

      if (first == NULL)
        {
          g_hash_table_insert (seen, number, states->pdata[i++]);
          continue;
        }
      if (first->action == NULL)
        first->action = g_steal_pointer (&state->action);
      g_ptr_array_remove_index_fast (states, i);
    }
}

static char *
describe_end (const Reader      *self,
              const QuoEvidence *evidence)
{
  guint last = (guint) self->n_states - 1 + self->first;

  if (evidence->info.resume > 0)
    return g_strdup_printf (_("the counterexample continues in the next chunk, up to state %u"),
                            last);
  if (self->loops_to >= 0)
    return g_strdup_printf (_("the behaviour returns to state %u and loops forever"),
                            (guint) self->loops_to);
  if (self->loops)
    return g_strdup_printf (_("the behaviour returns from state %u to an earlier one and loops "
                              "forever"), last);

  return self->stutters ? g_strdup_printf (_("the behaviour stutters in state %u forever"), last)
                        : g_strdup_printf (_("the counterexample ends in state %u"), last);
}

/* TLC also prints a behaviour when it cannot evaluate an expression or an action.
 * @failure: TLC's own message, which is always in English */
static gboolean
is_evaluation_error (const char *failure)
{
  return failure != NULL && *failure != '\0'
         && !g_regex_match_simple ("(?i)violat|deadlock|assert|postcondition", failure,
                                   G_REGEX_RAW, 0);
}

static void
add_violation (Reader      *self,
               QuoEvidence *evidence)
{
  g_autofree char *end = describe_end (self, evidence);
  guint32 last = evidence->items->len - 1;

  evidence->violation = self->failure != NULL ? g_strdup_printf ("%s; %s", self->failure, end)
                                              : g_steal_pointer (&end);
  while (last > 0 && QUO_ITEM (evidence, last)->kind != QUO_EVENT_NOTE)
    last--;
  /* A global step does not single out the last process that it changes. */
  if (QUO_ITEM (evidence, last)->what == QUO_NOTED_EFFECT
      && QUO_ITEM (evidence, QUO_ITEM (evidence, last)->cause)->lane
           == quo_evidence_find_lane (evidence, QUO_TLC_GLOBAL_KEY))
    last = QUO_ITEM (evidence, last)->cause;

  /* An infinite behaviour violates a property as a whole, and no process does so in one step. */
  gboolean is_infinite = self->stutters || self->loops || self->loops_to >= 0;
  int lane = is_infinite ? quo_evidence_lane (evidence, QUO_TLC_GLOBAL_KEY, "global", QUO_NOWHERE)
                         : (int) QUO_ITEM (evidence, last)->lane;

  last = quo_evidence_add (evidence, QUO_EVENT_VIOLATION, (guint) MAX (lane, 0),
                           evidence->info.end, last);
  if (!evidence->is_itf && is_evaluation_error (self->failure))
    QUO_ITEM (evidence, last)->what = QUO_VIOLATED_FORM;
}

static gboolean
read_json (Reader *self)
{
  QuoInput *input = self->input;

  if (quo_input_peek (input) == '[' ? !quo_input_each (input, "[]", on_state, self)
                                    : !quo_input_each (input, "{}", on_member, self))
    return FALSE;

  return quo_input_peek (input) == EOF
         || quo_input_fail (input, input->place, _("expected the end of the file"));
}

/* TLC's text may follow the lines of a build tool, such as "[INFO] ...". */
static gboolean
is_json (QuoInput *input)
{
  int first = quo_input_peek (input);
  const char *rest;

  quo_input_need (input, 2);
  rest = quo_input_text (input) + (first != EOF);

  return first == '{' || (first == '[' && !g_ascii_isalnum (*rest));
}

gboolean
quo_tlc_read (QuoEvidence *evidence)
{
  g_autoptr (GPtrArray) states = g_ptr_array_new_with_free_func (quo_tlc_state_free);
  Reader reader = { evidence->input, { evidence, states }, .loops_to = -1, .first = 1 };
  gboolean is_read = is_json (reader.input) ? read_json (&reader) : quo_tlc_read_text (&reader);
  G_GNUC_UNUSED g_autofree char *failure = reader.failure;

  if (!is_read)
    return FALSE;
  drop_copies (states);
  reader.sieve.n_earlier = (guint64) MAX (evidence->info.options.resume - 1, 0);
  evidence->info.n_records = evidence->info.resume > 0 || evidence->info.options.resume > 0
                             ? (guint64) reader.n_states : states->len;
  evidence->info.step = QUO_TICK;
  if (!quo_evidence_has_section (evidence, MAX (evidence->info.sections->len, 1))
      || !quo_sieve_close (&reader.sieve) || !quo_tlc_add_states (evidence, states))
    return FALSE;
  quo_evidence_remark (evidence, _("Each step leads from one state to the next. The inspector "
                                   "shows the variables of the selected lane."));
  if (!reader.is_example)
    add_violation (&reader, evidence);
  else if (reader.loops_to >= 0)
    quo_evidence_remark (evidence, _("The behaviour returns to state %u and loops forever."),
                         (guint) reader.loops_to);

  return reader.input->error == NULL;
}
