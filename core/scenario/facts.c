/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A fact is an expectation with "scope": "seed". It describes one run, so it carries a hash
 * of that run's inputs through edits and, in "saved-with", through files. It applies while
 * the scenario has those inputs. A new or rewritten fact describes the current run.
 */

#include "scenario/reader/reader-private.h"

/* Returns NULL if the expectation is not a fact. */
static QuoExpectation *
get_fact (QuoScenario *self, guint nth)
{
  QuoExpectation *expectation = &g_array_index (self->expect, QuoExpectation, nth);

  return expectation->scope == QUO_EXPECT_SCOPE_SEED ? expectation : NULL;
}

static guint
n_expectations (const QuoScenario *self)
{
  return self->expect->len - self->n_goals;
}

/* Maps the hash of each recorded fact to the hexadecimal hash of its run's inputs. */
static GHashTable *
read_record (const QuoJson *root)
{
  const QuoJson *record = quo_json_get (quo_json_get (root, "saved-with"), "facts");
  GHashTable *inputs = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < quo_json_length (record); i++)
    {
      g_auto (GStrv) hashes = g_strsplit (quo_json_text (quo_json_nth (record, i)), " ", -1);

      for (guint k = 0; hashes[k] != NULL; k++)
        g_hash_table_insert (inputs, GUINT_TO_POINTER (g_ascii_strtoull (hashes[k], NULL, 16)),
                             (gpointer) quo_json_key (record, i));
    }

  return inputs;
}

/* Reads the scopes. The goals of a task describe an edited run, so they have none. */
void
quo_facts_init (const QuoReader *reader)
{
  QuoScenario *self = reader->scenario;
  g_autoptr (GHashTable) recorded = NULL;

  for (guint i = 0; i < n_expectations (self); i++)
    {
      QuoExpectation *expectation = &g_array_index (self->expect, QuoExpectation, i);
      const char *scope = quo_json_get_text (expectation->json, "scope");

      if (scope != NULL)
        expectation->scope
          = g_str_equal (scope, "seed") ? QUO_EXPECT_SCOPE_SEED : QUO_EXPECT_SCOPE_GUARANTEE;
      if (expectation->scope != QUO_EXPECT_SCOPE_SEED)
        continue;
      expectation->hash = (guint32) quo_json_hash (expectation->json);
      if (recorded == NULL)
        {
          recorded = read_record (self->root);
          self->inputs_hash = quo_reader_hash_inputs (reader);
        }

      const char *inputs = g_hash_table_lookup (recorded, GUINT_TO_POINTER (expectation->hash));

      expectation->written_for
        = inputs != NULL ? g_ascii_strtoull (inputs, NULL, 16) : self->inputs_hash;
    }
}

/* @self is an edit of @original that is not shared yet. */
void
quo_facts_inherit (QuoScenario *self, QuoScenario *original)
{
  g_autoptr (GHashTable) old_facts = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < n_expectations (original); i++)
    {
      QuoExpectation *fact = get_fact (original, i);

      if (fact != NULL)
        g_hash_table_insert (old_facts, GUINT_TO_POINTER (fact->hash), fact);
    }
  for (guint i = 0; i < n_expectations (self); i++)
    {
      QuoExpectation *fact = get_fact (self, i);
      const QuoExpectation *old
        = fact != NULL ? g_hash_table_lookup (old_facts, GUINT_TO_POINTER (fact->hash)) : NULL;

      if (old != NULL)
        fact->written_for = old->written_for;
    }
}

/* @self, which is not shared yet, scripts the random faults of @original. Its run is the same
 * except for the events of the new actions, so facts about anything else still apply. */
void
quo_facts_keep_scripted (QuoScenario *self, QuoScenario *original)
{
  for (guint i = 0; i < n_expectations (self); i++)
    {
      QuoExpectation *fact = get_fact (self, i);

      if (fact != NULL && fact->written_for == original->inputs_hash
          && (fact->kind != QUO_EXPECT_COUNT || fact->event != QUO_EVENT_ACTION))
        fact->written_for = self->inputs_hash;
    }
}

/* Returns the member "facts" of "saved-with", or NULL if there are no facts. */
QuoJson *
quo_facts_to_record (QuoScenario *self)
{
  g_autoptr (QuoJson) record = quo_json_new_object ();

  for (guint i = 0; i < n_expectations (self); i++)
    {
      const QuoExpectation *fact = get_fact (self, i);

      if (fact == NULL)
        continue;

      g_autofree char *inputs = g_strdup_printf ("%016" G_GINT64_MODIFIER "x", fact->written_for);
      const char *others = quo_json_get_text (record, inputs);
      g_autofree char *hashes
        = g_strdup_printf ("%s %08x", others != NULL ? others : "", fact->hash);

      quo_json_replace (&record, inputs, quo_json_new_string (g_strchug (hashes)));
    }

  return quo_json_length (record) > 0 ? g_steal_pointer (&record) : NULL;
}

/**
 * quo_scenario_expectation_scope:
 * @self: a scenario
 * @nth: an expectation
 *
 * Returns: the value of its key "scope"
 */
QuoExpectScope
quo_scenario_expectation_scope (QuoScenario *self, guint nth)
{
  g_return_val_if_fail (self != NULL && nth < self->expect->len, QUO_EXPECT_SCOPE_UNMARKED);

  return g_array_index (self->expect, QuoExpectation, nth).scope;
}

/**
 * quo_scenario_expectation_applies:
 * @self: a scenario
 * @nth: an expectation
 *
 * Returns: %FALSE if it is a fact about a run that has since been edited, for example with
 *   another seed, or if its field no longer exists; it is then skipped instead of checked
 */
gboolean
quo_scenario_expectation_applies (QuoScenario *self, guint nth)
{
  g_return_val_if_fail (self != NULL && nth < self->expect->len, FALSE);

  const QuoExpectation *fact = get_fact (self, nth);

  if (g_array_index (self->expect, QuoExpectation, nth).is_retired)
    return FALSE;

  return fact == NULL || (fact->written_for == self->inputs_hash && !self->skips_facts);
}
