/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "checks.h"
#include "common/scenario-fixture.h"
#include "contract/client-fallback-rules.h"

typedef struct
{
  const QuoAlgorithm *algorithm;
  const QuoDeclaration *declaration;
  const QuoListingSpec *listing;
  GString *mistakes;
} Check;

static void
require (const Check *self, gboolean holds, const char *mistake, const char *subject)
{
  if (!holds)
    g_string_append_printf (self->mistakes, "%s: %s\n", mistake, subject);
}

static gboolean
has_operand (const QuoOperandSpec *operands, const char *id)
{
  for (guint i = 0; i < QUO_OPERANDS_MAX; i++)
    if (g_strcmp0 (operands[i].id, id) == 0)
      return TRUE;
  return FALSE;
}

static gboolean
is_message_field (const QuoDeclaration *declaration, const char *id)
{
  guint n_messages = quo_declaration_n_messages (declaration);

  for (guint kind = 0; kind <= QUO_MESSAGE_REPLY; kind++)
    for (guint i = 0;
         i < QUO_MAX_MESSAGE_FIELDS && (kind < n_messages || kind >= QUO_MESSAGE_REQUEST); i++)
      if (g_strcmp0 (quo_declaration_message (declaration, kind)->fields[i].id, id) == 0)
        return TRUE;
  return FALSE;
}

static gboolean
is_placeholder (const Check *self, const char *id)
{
  static const char *const general[] = { "node", "from", "message", NULL };
  const QuoRuleSpec *rules = self->algorithm->rules;

  if (g_str_has_prefix (id, "message."))
    return is_message_field (self->declaration, strchr (id, '.') + 1);
  for (guint i = 1; i < self->algorithm->n_rules; i++)
    if (quo_algorithm_position (self->algorithm, self->listing, i) >= 0
        && (has_operand (rules[i].operands, id) || g_strcmp0 (rules[i].clause, id) == 0))
      return TRUE;
  return g_strv_contains (general, id) || has_operand (self->listing->operands, id);
}

static void
check_template (const Check *self, const char *template, gboolean is_sentence)
{
  if (template == NULL)
    return;
  require (self, !is_sentence || strstr (template, ": ") != NULL, "no reason", template);
  require (self, !g_str_has_suffix (template, "."), "a full stop", template);
  for (const char *p = strchr (template, '{'); p != NULL; p = strchr (p + 1, '{'))
    {
      g_autofree char *id = g_strndup (p + 1, strcspn (p + 1, "|}"));
      g_autofree char *mistake = g_strdup_printf ("%s has no {%s}", self->listing->id, id);

      require (self, is_placeholder (self, id), mistake, template);
    }
}

static void
check_rule (const Check *self, guint index)
{
  const QuoRuleSpec *rule = &self->algorithm->rules[index];

  check_template (self, rule->says, rule->clause == NULL);
  check_template (self, rule->otherwise, rule->clause == NULL);
  check_template (self, rule->also, FALSE);
  require (self, rule->otherwise == NULL || rule->kind == QUO_RULE_TEST, "not a test",
           rule_text (rule));
  for (guint i = 0; i < QUO_OPERANDS_MAX; i++)
    check_template (self, rule->operands[i].label, FALSE);
  for (const QuoBugSpec *bug = self->algorithm->bugs; bug != NULL && bug->rule != 0; bug++)
    if (bug->rule == index)
      check_template (self, bug->says, TRUE);
}

static void
check_lines (const Check *self)
{
  const QuoListingSpec *listing = self->listing;
  guint n_lines = 0, depth_max = 0;

  require (self, listing->title != NULL, "no title", listing->id);
  check_template (self, listing->heading, FALSE);
  for (guint i = 0; listing->lines[i] != 0; i++)
    {
      guint index = quo_listing_rule (listing, i);
      const QuoRuleSpec *rule = &self->algorithm->rules[index];

      require (self, rule->line != NULL && rule->parent == 0, "not a line", rule_text (rule));
      require (self, quo_algorithm_position (self->algorithm, listing, index) == (int) i,
               "listed twice", rule_text (rule));
      require (self, quo_listing_depth (listing, i) <= depth_max, "indented too far",
               rule_text (rule));
      depth_max = quo_listing_depth (listing, i) + 1;
      n_lines += !rule->is_rare;
    }
  require (self, n_lines <= QUO_LISTING_LINES_MAX, "too many lines", listing->id);
}

static void
check_bug (const Check *self, const QuoBugSpec *bug)
{
  const char *id = self->declaration->faults[bug->fault].id;

  require (self, bug->name != NULL, "no name", id);
  require (self, self->algorithm->rules[bug->rule].line != NULL, "not on a line", id);
  require (self, !bug->is_added || bug->line != NULL, "adds no line", id);
  require (self, bug->line == NULL || strchr (bug->line, '*') == NULL, "has markup", id);
  if (bug->example == NULL)
    return;

  g_autoptr (QuoScenario) example = scenario_shipped (bug->example);

  require (self, &quo_scenario_protocol (example)->declaration == self->declaration,
           "an example of another protocol", id);
}

static void
check_premises (const Check *self, guint index)
{
  const QuoAlgorithm *algorithm = self->algorithm;
  const QuoRuleSpec *rule = &algorithm->rules[index];

  for (guint i = 0; i < QUO_PREMISES_MAX && rule->premises[i] != 0; i++)
    {
      gboolean is_earlier = FALSE;

      for (const QuoListingSpec *listing = algorithm->listings; listing->id != NULL; listing++)
        {
          int position = quo_algorithm_position (algorithm, listing, rule->premises[i]);

          is_earlier
            |= position >= 0 && position < quo_algorithm_position (algorithm, listing, index);
        }
      require (self, is_earlier, "a premise is never an earlier line", rule_text (rule));
    }
}

/* A narration step names a rule of the nodes or of the clients by its id alone. */
static void
check_id (const Check *self, guint index)
{
  const QuoRuleSpec *rule = &self->algorithm->rules[index];
  gboolean is_client = self->algorithm == &quo_fallback_algorithm;

  require (self, (rule->id != NULL) == (rule->line != NULL), "every line has an id, and no remark",
           rule_text (rule));
  if (rule->id == NULL)
    return;
  require (self, g_str_has_prefix (rule->id, "client-") == is_client, "wrong prefix", rule->id);
  for (guint i = 1; i < index; i++)
    require (self, g_strcmp0 (self->algorithm->rules[i].id, rule->id) != 0, "used twice", rule->id);
}

char *
check_declaration (const QuoAlgorithm *algorithm, const QuoDeclaration *declaration)
{
  Check self = { algorithm, declaration, algorithm->listings, g_string_new (NULL) };
  g_autofree gboolean *is_listed = g_new0 (gboolean, algorithm->n_rules);

  for (; self.listing->id != NULL; self.listing++)
    {
      check_lines (&self);
      for (guint i = 1; i < algorithm->n_rules; i++)
        if (quo_algorithm_position (algorithm, self.listing, i) >= 0)
          {
            is_listed[i] = TRUE;
            check_rule (&self, i);
          }
    }
  for (guint i = 1; i < algorithm->n_rules; i++)
    {
      require (&self, is_listed[i], "in no listing", rule_text (&algorithm->rules[i]));
      check_id (&self, i);
      check_premises (&self, i);
    }
  for (const QuoBugSpec *bug = algorithm->bugs; bug != NULL && bug->rule != 0; bug++)
    check_bug (&self, bug);
  return g_string_free (self.mistakes, self.mistakes->len == 0);
}
