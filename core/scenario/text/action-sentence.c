/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/action-sentence.h"

#include "base/gettext.h"
#include "scenario/actions.h"
#include "scenario/text/words-private.h"
#include "json/members.h"

#include <string.h>

/* Returns @time with four digits, or more to keep its milliseconds: "67.02 ms", "12.345 s". */
char *
quo_time_format_rounded (QuoTime time)
{
  int n_digits = 4;

  for (QuoTime seconds = ABS (time) / QUO_SECOND; seconds >= 10 && n_digits < 6; seconds /= 10)
    n_digits++;
  return time == 0 ? g_strdup ("0 ms") : quo_time_format_short (time, n_digits);
}

/* Returns NULL if a key is missing, or is a list or a selector, which may need a plural. */
static char *
fill_clause (const char *clause, const QuoJson *action)
{
  g_auto (GStrv) parts = g_strsplit_set (clause, "{}", -1);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; parts[i] != NULL; i++)
    {
      const char *part = i % 2 == 0 ? parts[i] : quo_json_get_text (action, parts[i]);

      if (part == NULL || *part == '@')
        return NULL;
      g_string_append (text, part);
    }
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* Returns NULL unless @id is a command with a clause for the keys of @action. */
static char *
word_command (const QuoDeclaration *declaration, const char *id, const QuoJson *action)
{
  int nth = quo_declaration_find_command (declaration, id);
  const QuoCommandSpec *command = nth >= 0 ? &declaration->commands[nth] : NULL;
  char *clause = NULL;

  for (guint i = 0; command != NULL && i < G_N_ELEMENTS (command->clauses); i++)
    if (clause == NULL && command->clauses[i] != NULL)
      clause = fill_clause (_ (command->clauses[i]), action);
  return clause;
}

static QuoJson *
with_rounded_times (const QuoJson *action)
{
  static const char *const keys[] = { "by", "lasts", "every", "latency", "extra" };
  QuoJson *rounded = quo_json_ref (action);

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const char *exact = quo_json_get_text (action, keys[i]);
      QuoTime time = 0;

      if (exact == NULL || !quo_time_parse (exact, &time, NULL) || time == 0)
        continue;

      g_autofree char *text = quo_time_format_rounded (time);

      quo_json_replace (&rounded, keys[i], quo_json_new_string (text));
    }
  return rounded;
}

/* Like quo_scenario_action_text(), but a node is the subject, and times are rounded: "A crashes for
 * 200 ms". */
char *
quo_scenario_action_sentence (QuoScenario *self, guint nth)
{
  g_return_val_if_fail (nth < quo_scenario_n_actions (self), NULL);

  const char *id = quo_scenario_action_id (self, nth);
  g_autoptr (QuoJson) action
    = with_rounded_times (quo_json_nth (quo_json_get (quo_scenario_json (self), "script"), nth));
  const char *pattern = quo_action_spec (id)->clause;
  g_autofree char *clause = pattern != NULL ? fill_clause (_ (pattern), action) : NULL;

  if (clause == NULL)
    clause = word_command (&quo_scenario_protocol (self)->declaration, id, action);
  return quo_scenario_word_action (self, action, clause);
}
