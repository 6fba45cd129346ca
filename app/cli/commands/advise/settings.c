/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Prints a strategy with its recipes and the results of simulating them. */

#include "cli/commands/advise/advise.h"
#include "cli/options/overrides.h"
#include "cli/output/json.h"

#include "json/members.h"

static void
print_rehearsal (const QuoRehearsal *self)
{
  g_autofree char *description = quo_rehearsal_describe (self);
  g_auto (GStrv) lines = g_strsplit (description, "\n", -1);

  quo_cli_line ("  %s %s", quo_rehearsal_sign (self), lines[0]);
  for (guint i = 1; lines[i] != NULL; i++)
    {
      g_autofree char *line = quo_cli_plain (lines[i]);

      quo_cli_wrap (line, 4);
    }
}

static void
rehearsal_json (JsonBuilder        *builder,
                const QuoRehearsal *self)
{
  quo_cli_json_begin_object (builder, "run");
  if (self->scenario != NULL)
    {
      g_auto (GStrv) unchecked = quo_rehearsal_unchecked (self, FALSE);

      quo_cli_json_text (builder, "subject", self->advice.recipe != NULL ? "recipe" : "reference");
      quo_cli_json_text (builder, "protocol",
                         quo_json_get_text (quo_scenario_json (self->scenario), "protocol"));
      quo_cli_json_begin_array (builder, "unchecked");
      for (guint i = 0; unchecked[i] != NULL; i++)
        json_builder_add_string_value (builder, unchecked[i]);
      json_builder_end_array (builder);
    }
  quo_cli_json_text (builder, "problem", self->problem);
  quo_cli_json_int (builder, "kept", self->n_kept);
  quo_cli_json_int (builder, "broken", self->n_broken);
  quo_cli_json_int (builder, "undecided", self->n_undecided);
  quo_cli_json_bool (builder, "changed", self->is_changed);
  quo_cli_json_bool (builder, "assumes-lossless-failover", quo_rehearsal_assumes_lossless (self));
  if (self->n_broken > 0)
    quo_cli_json_int (builder, "seed", (gint64) self->broken_seed);
  quo_cli_json_text (builder, "finding", self->finding);
  json_builder_end_object (builder);
}

/* @printed maps each recipe that was printed in full to the name of its data set. */
static void
print_kind (const QuoDataKind  *kind,
            const QuoAdvice    *advice,
            const QuoRehearsal *rehearsal,
            GHashTable         *printed)
{
  const QuoEndSpec *end = quo_end_spec (kind->end);
  g_autofree char *assumed = quo_answers_describe_assumed (&kind->answers);

  g_print ("\n");
  quo_cli_line ("%s: %s", quo_strategy_translate (kind->name), _(end->title));
  if (assumed != NULL)
    {
      g_autofree char *line = g_strconcat ("! ", assumed, NULL);

      quo_cli_wrap (line, 2);
    }
  if (kind->meaning != NULL)
    quo_cli_wrap (_(kind->meaning), 2);
  if (kind->why != NULL)
    {
      g_autofree char *why = quo_cli_plain (quo_strategy_translate (kind->why));

      quo_cli_wrap (why, 2);
    }
  if (advice->recipe != NULL && g_hash_table_contains (printed, advice->recipe))
    {
      g_autofree char *verdict = quo_advice_verdict (advice);
      g_autofree char *line = g_strjoin (" ", quo_advice_sign (advice), verdict, NULL);

      quo_cli_line (_("  %s: same recipe as for “%s”"), advice->database->name,
                    (const char *) g_hash_table_lookup (printed, advice->recipe));
      quo_cli_wrap (line, 4);
      quo_advise_second_choice (advice);
      if (quo_need_note (&advice->need) != NULL)
        quo_cli_wrap (quo_need_note (&advice->need), 4);
    }
  else if (advice->recipe != NULL)
    {
      quo_advise_recipe (advice);
      g_hash_table_insert (printed, (gpointer) advice->recipe,
                           (gpointer) quo_strategy_translate (kind->name));
    }
  if (rehearsal != NULL)
    print_rehearsal (rehearsal);
}

static void
kind_json (JsonBuilder        *builder,
           const QuoDataKind  *kind,
           const QuoAdvice    *advice,
           const QuoRehearsal *rehearsal)
{
  json_builder_begin_object (builder);
  quo_cli_json_text (builder, "name", kind->name);
  quo_cli_json_text (builder, "model", quo_end_spec (kind->end)->id);
  quo_cli_json_bool (builder, "decided", kind->is_decided);
  if (!kind->is_decided)
    {
      QuoQuestion next = (QuoQuestion) quo_guide_next (&kind->answers).question;

      quo_cli_json_text (builder, "question", quo_question_spec (next)->id);
    }
  quo_cli_json_text (builder, "why", kind->why);
  if (rehearsal != NULL)
    rehearsal_json (builder, rehearsal);
  if (advice->recipe != NULL)
    quo_advise_recipe_json (builder, advice);
  json_builder_end_object (builder);
}

/* Prints the kind of data with the index @only, or all for -1. @rehearsals may be NULL. */
QuoExit
quo_advise_strategy (QuoStrategy         *strategy,
                     const QuoDatabases  *databases,
                     int                  only,
                     const QuoRehearsals *rehearsals,
                     gboolean             is_json)
{
  g_autoptr (JsonBuilder) builder = json_builder_new ();
  g_autoptr (GHashTable) printed = g_hash_table_new (NULL, NULL);
  guint n = only >= 0 ? 1 : quo_strategy_n_kinds (strategy);
  g_autofree QuoAdviseEntry *entries = g_new0 (QuoAdviseEntry, n);
  g_autoptr (GError) error = NULL;

  if (!is_json)
    {
      g_autofree char *summary = quo_cli_plain (quo_strategy_summary (strategy));

      quo_cli_item ("", "%s", quo_strategy_title (strategy));
      if (quo_cli_is_verbose ())
        quo_cli_wrap (summary, 0);
      if (rehearsals != NULL && quo_cli_has_settings ())
        quo_cli_wrap (_("--set changed the simulated configuration. The assessments "
                        "refer to the recommended settings, but the results of the runs refer "
                        "to the changed configuration."), 0);
    }
  json_builder_begin_object (builder);
  quo_cli_json_text (builder, "title", quo_strategy_title (strategy));
  quo_cli_json_begin_array (builder, "data");
  for (guint i = 0; i < n; i++)
    {
      const QuoRehearsal *rehearsal = NULL;
      const QuoDatabase *database;
      QuoAdvice advice = { 0 };
      QuoDataKind kind = *quo_strategy_kind (strategy, only >= 0 ? (guint) only : i);
      QuoNeed need;

      database = quo_strategy_find_database (strategy, &kind, databases, &error);
      if (error != NULL)
        return quo_cli_fail (error);
      need = quo_answers_need (&kind.answers);
      if (database != NULL)
        advice = quo_database_advise (database, &need);
      if (rehearsals != NULL)
        rehearsal = quo_rehearsals_find (rehearsals, strategy, &kind);
      if (is_json)
        kind_json (builder, &kind, &advice, rehearsal);
      else if (quo_cli_is_verbose ())
        print_kind (&kind, &advice, rehearsal, printed);
      entries[i] = (QuoAdviseEntry) { kind, advice, rehearsal };
    }
  json_builder_end_array (builder);
  json_builder_end_object (builder);
  if (is_json)
    quo_cli_json_print (builder);
  else if (!quo_cli_is_verbose ())
    quo_advise_summary (entries, n, databases);

  return QUO_EXIT_OK;
}
