/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/named-rule.h"

#include "base/gettext.h"
#include "contract/client-fallback-rules.h"
#include "scenario/lesson-private.h"

/* @value is the id itself, or an object that has it. */
static const QuoJson *
get_id (const QuoJson *value)
{
  return quo_json_kind (value) == QUO_JSON_STRING ? value : quo_json_get (value, "id");
}

/* Looks among the rules of the nodes and the clients. @passed, or NULL, gets the other ids. */
static gboolean
find_rule (const QuoDeclaration *protocol, const char *id, QuoNamedRule *rule, GPtrArray *passed)
{
  const QuoAlgorithm *algorithms[]
    = { quo_algorithm_of (protocol), quo_fallback_algorithm_of (protocol) };

  for (guint i = 0; i < G_N_ELEMENTS (algorithms); i++)
    for (guint k = 1; algorithms[i] != NULL && k < algorithms[i]->n_rules; k++)
      {
        const char *own = algorithms[i]->rules[k].id;

        if (g_strcmp0 (own, id) == 0)
          {
            rule->algorithm = algorithms[i];
            rule->index = k;
            return TRUE;
          }
        if (own != NULL && passed != NULL)
          g_ptr_array_add (passed, (gpointer) own);
      }
  return FALSE;
}

static gboolean
fail_unknown (QuoReader *reader, const QuoJson *id, GPtrArray *known)
{
  const char *protocol = reader->protocol->declaration.id;

  if (known->len == 0)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, id,
                            _ ("%s has no listings, so a step cannot show a rule"), protocol);
  g_ptr_array_add (known, NULL);

  g_autofree char *ids = g_strjoinv (", ", (char **) known->pdata);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, id,
                          _ ("%s has no rule “%s”; available rules: %s"), protocol,
                          quo_json_text (id), ids);
}

/* Checks the value of a key “rule”, which may be NULL. */
gboolean
quo_reader_rule (QuoReader *reader, const QuoJson *value)
{
  if (value == NULL)
    return TRUE;

  const QuoJson *id = get_id (value), *answer = quo_json_get (value, "answer");
  g_autoptr (GPtrArray) known = g_ptr_array_new ();
  QuoNamedRule rule = { NULL };

  if (!quo_reader_anybody (reader, value, "node", &rule.participant))
    return FALSE;
  if (!find_rule (&reader->protocol->declaration, quo_json_text (id), &rule, known))
    return fail_unknown (reader, id, known);
  if (answer != NULL && rule.algorithm->rules[rule.index].kind != QUO_RULE_TEST)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, answer,
                            _ ("the rule “%s” is not a test, so it has no answer"),
                            quo_json_text (id));
  return TRUE;
}

/**
 * quo_scenario_named_rule:
 * @value: (nullable): the value of a key “rule”, in @self or in the lesson whose controls gave @self
 *
 * Returns: whether @self has the rule and the participant that @value names
 */
gboolean
quo_scenario_named_rule (QuoScenario *self, const QuoJson *value, QuoNamedRule *ret_rule)
{
  if (value == NULL)
    return FALSE;

  const char *node = quo_json_get_text (value, "node");
  const QuoJson *answer = quo_json_get (value, "answer");

  *ret_rule = (QuoNamedRule){ .participant = node != NULL ? quo_scenario_find (self, node) : -1,
                              .has_answer = answer != NULL,
                              .answer = quo_json_truth (answer) };
  return (node == NULL || ret_rule->participant >= 0)
         && find_rule (&self->protocol->declaration, quo_json_text (get_id (value)), ret_rule,
                       NULL);
}
