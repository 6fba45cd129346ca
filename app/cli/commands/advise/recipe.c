/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Prints the recipes and settings of databases. */

#include "cli/commands/advise/advise.h"
#include "cli/output/json.h"

/* Prints "name: text", or only the name. */
static void
print_field (const char *name, const char *text, guint indent)
{
  g_autofree char *line = g_strjoin (": ", name, text, NULL);
  g_autofree char *plain = quo_cli_plain (line);

  quo_cli_wrap (plain, indent);
}

/* Code is never wrapped or indented, so that it can be copied. */
static void
print_code (const char *title, const QuoSetting *setting)
{
  g_auto (GStrv) lines = g_strsplit (setting->setting, "\n", -1);
  g_autofree char *heading = g_strdup_printf ("%s (%s)", title, setting->language);

  print_field (heading, setting->remark != NULL ? quo_database_prose (setting->remark) : NULL, 4);
  g_print ("\n");
  for (guint i = 0; lines[i] != NULL; i++)
    quo_cli_line ("%s", lines[i]);
  g_print ("\n");
}

static void
print_facts (GArray *facts, const char *const *sources)
{
  for (guint i = 0; i < facts->len; i++)
    print_field (g_array_index (facts, QuoAdviceFact, i).name,
                 g_array_index (facts, QuoAdviceFact, i).text, 4);
  for (guint i = 0; sources != NULL && sources[i] != NULL; i++)
    quo_cli_line ("    %s: %s", _ ("Source"), sources[i]);
}

static void
print_experiments (const char *const *names)
{
  for (guint i = 0; names[i] != NULL; i++)
    quo_cli_line ("    %s: quorate-cli try %s", _ ("Try it"), names[i]);
}

/* Prints what the alternative gives up, if there is one. */
void
quo_advise_second_choice (const QuoAdvice *advice)
{
  g_autofree char *text = quo_advice_describe_alternative (advice);

  if (text != NULL)
    quo_cli_wrap (text, 4);
}

static void
print_recipe (const QuoAdvice *advice, gboolean is_first)
{
  const QuoRecipe *recipe = advice->recipe;
  g_autofree char *verdict = quo_advice_verdict (advice);
  g_autofree char *signed_verdict = g_strjoin (" ", quo_advice_sign (advice), verdict, NULL);
  g_autoptr (GArray) facts = quo_recipe_facts (recipe);
  g_auto (GStrv) sources = quo_recipe_sources (recipe);

  print_field (advice->database->name, quo_database_prose (recipe->summary), 2);
  quo_cli_wrap (signed_verdict, 4);
  if (is_first)
    {
      quo_advise_second_choice (advice);
      quo_cli_wrap (quo_database_prose (advice->database->advice), 4);
    }
  if (is_first && quo_need_note (&advice->need) != NULL)
    quo_cli_wrap (quo_need_note (&advice->need), 4);
  for (guint i = 0; recipe->settings[i] != NULL; i++)
    print_code (quo_recipe_step_title (recipe, recipe->settings[i]), recipe->settings[i]);
  if (is_first)
    print_field (_ ("Failover"), quo_database_prose (advice->database->on_failover), 4);
  print_facts (facts, quo_cli_is_verbose () ? (const char *const *) sources : NULL);
  print_experiments (recipe->experiments);
}

/* Prints the code, guarantees and caveats of each choice. */
void
quo_advise_recipe (const QuoAdvice *advice)
{
  print_recipe (advice, TRUE);
  if (advice->alternative != NULL)
    {
      QuoAdvice other = quo_advice_alternative (advice);

      g_print ("\n");
      print_recipe (&other, FALSE);
    }
}

/* Prints every database, grouped by how well it meets the requirements. */
void
quo_advise_systems (const QuoDatabases *databases, const QuoNeed *need)
{
  static const char *const headings[QUO_N_FITS] = {
    N_ ("Databases that meet the requirements"),
    N_ ("Databases that provide a weaker model, which may be sufficient"),
    N_ ("Databases that meet the consistency requirements but reject writes on at least one side "
        "of a partition"),
    N_ ("Databases that lack a required guarantee"),
  };

  if (quo_need_note (need) != NULL)
    quo_cli_wrap (quo_need_note (need), 2);
  for (guint fit = 0; fit < QUO_N_FITS; fit++)
    {
      gboolean is_first = TRUE;

      for (guint i = 0; i < quo_databases_n (databases); i++)
        {
          QuoAdvice advice = quo_database_advise (quo_databases_nth (databases, i), need);
          g_autofree char *verdict = quo_advice_verdict (&advice);
          g_autofree char *alternative = quo_advice_describe_alternative (&advice);

          if (quo_advice_fit (&advice) != fit)
            continue;
          if (is_first)
            {
              g_autofree char *lead = g_strdup_printf ("  %s ", quo_advice_sign (&advice));

              quo_cli_item (lead, "%s", _ (headings[fit]));
            }
          is_first = FALSE;
          print_field (advice.database->id,
                       advice.lack & QUO_LACK_SAFETY ? verdict
                                                     : quo_database_prose (advice.recipe->summary),
                       4);
          if (alternative != NULL)
            quo_cli_wrap (alternative, 6);
        }
    }
  quo_cli_wrap (_ ("Use --database NAME to print a recipe with its code and caveats."), 2);
}

/* The names of single-key models in the table. */
static const char *
model_id (QuoModel model)
{
  return model == QUO_MODEL_BOUNDED_TIME ? "bounded-staleness" : quo_model_spec (model)->id;
}

static void
add_guarantees (JsonBuilder *builder, const QuoGuarantees *gives)
{
  QuoModelSet models = quo_model_set_strongest (gives->single_key);

  quo_cli_json_begin_array (builder, "single-key");
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (models & (1U << i))
      json_builder_add_string_value (builder, model_id ((QuoModel) i));
  json_builder_end_array (builder);
  quo_cli_json_text (builder, "isolation", quo_isolates_ids[gives->isolation]);
  quo_cli_json_text (builder, "durability", quo_durability_ids[gives->durability]);
  quo_cli_json_text (builder, "availability", quo_available_ids[gives->availability]);
  quo_cli_json_bool (builder, "keeps-both", gives->keeps_both);
}

static void
add_flags (JsonBuilder *builder, const char *name, guint flags, const char *const *ids)
{
  quo_cli_json_begin_array (builder, name);
  for (guint i = 0; ids[i] != NULL; i++)
    if (flags & (1U << i))
      json_builder_add_string_value (builder, ids[i]);
  json_builder_end_array (builder);
}

static void
add_verification (JsonBuilder *builder,
                  const QuoVerification *verification,
                  const char *const *experiments)
{
  quo_cli_json_text (builder, "verified", verification->verified);
  quo_cli_json_text (builder, "needs-version", verification->needs);
  quo_cli_json_strings (builder, "experiments", experiments);
}

/* Adds the members of a setting to an open object. */
static void
add_setting (JsonBuilder *builder, const QuoSetting *setting)
{
  quo_cli_json_text (builder, "id", setting->id);
  quo_cli_json_text (builder, "language", setting->language);
  quo_cli_json_text (builder, "setting", setting->setting);
  quo_cli_json_text (builder, "remark", setting->remark);
  add_flags (builder, "covers", setting->covers, quo_covers_ids);
  add_guarantees (builder, &setting->gives);
  quo_cli_json_text (builder, "default", setting->is_default ? "yes" : "no");
  quo_cli_json_text (builder, "default-detail", setting->by_default);
  quo_cli_json_text (builder, "cost", setting->cost);
  quo_cli_json_text (builder, "caveat", setting->caveat);
  quo_cli_json_text (builder, "version", setting->version);
  quo_cli_json_strings (builder, "sources", setting->sources);
  add_verification (builder, &setting->verification, setting->experiments);
}

/* One word for the guarantee that the requirement is about, allowing for a failover. */
static const char *
main_guarantee (const QuoAdvice *advice)
{
  const QuoGuarantees *gives = &advice->recipe->gives;
  QuoModelSet models = quo_model_set_strongest (gives->single_key);

  if (gives->durability < QUO_DURABILITY_IN_REGION)
    return model_id (QUO_MODEL_EVENTUAL);
  if (advice->need.isolation != QUO_ISOLATES_UNSTATED && gives->isolation != QUO_ISOLATES_UNSTATED)
    return quo_isolates_ids[gives->isolation];
  if (models & advice->need.single_key)
    models &= advice->need.single_key;

  return model_id ((QuoModel) g_bit_nth_lsf (models, -1));
}

static gboolean
needs_no_setting (const QuoRecipe *recipe)
{
  for (guint i = 0; recipe->settings[i] != NULL; i++)
    if (!recipe->settings[i]->is_default)
      return FALSE;

  return TRUE;
}

static void
add_choice (JsonBuilder *builder, const QuoAdvice *advice)
{
  static const struct
  {
    const char *name;
    glong offset;
  } joined[] = {
    { "default-detail", G_STRUCT_OFFSET (QuoSetting, by_default) },
    { "cost", G_STRUCT_OFFSET (QuoSetting, cost) },
    { "caveat", G_STRUCT_OFFSET (QuoSetting, caveat) },
    { "version", G_STRUCT_OFFSET (QuoSetting, version) },
  };
  static const char *const step_names[] = { "read", "write", "failover" };
  const QuoRecipe *recipe = advice->recipe;
  const QuoSetting *steps[] = { recipe->read, recipe->write, recipe->failover };
  g_autofree char *code = quo_recipe_code (recipe);
  g_autofree char *verdict = quo_advice_verdict (advice);
  g_auto (GStrv) sources = quo_recipe_sources (recipe);

  quo_cli_json_text (builder, "database", advice->database->id);
  quo_cli_json_text (builder, "recipe", recipe->id);
  add_flags (builder, "lacks", advice->lack, quo_lack_ids);
  quo_cli_json_text (builder, "assessment", verdict);
  quo_cli_json_text (builder, "note", quo_need_note (&advice->need));
  quo_cli_json_text (builder, "setting", code);
  quo_cli_json_text (builder, "remark", recipe->summary);
  quo_cli_json_text (builder, "guarantee", main_guarantee (advice));
  add_guarantees (builder, &recipe->gives);
  quo_cli_json_text (builder, "default", needs_no_setting (recipe) ? "yes" : "no");
  for (guint i = 0; i < G_N_ELEMENTS (joined); i++)
    {
      g_autofree char *text = quo_recipe_join (recipe, joined[i].offset);

      quo_cli_json_text (builder, joined[i].name, text);
    }
  quo_cli_json_strings (builder, "sources", (const char *const *) sources);
  quo_cli_json_text (builder, "on-failover", advice->database->on_failover);
  add_verification (builder, &recipe->verification, recipe->experiments);
  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    if (steps[i] != NULL)
      {
        quo_cli_json_begin_object (builder, step_names[i]);
        add_setting (builder, steps[i]);
        json_builder_end_object (builder);
      }
}

/* Adds the members of the advice to an open object. */
void
quo_advise_recipe_json (JsonBuilder *builder, const QuoAdvice *advice)
{
  add_choice (builder, advice);
  quo_cli_json_text (builder, "advice", advice->database->advice);
  if (advice->alternative != NULL)
    {
      QuoAdvice other = quo_advice_alternative (advice);

      quo_cli_json_begin_object (builder, "alternative");
      add_choice (builder, &other);
      json_builder_end_object (builder);
    }
}

static void
print_setting (const QuoDatabase *database, const QuoSetting *setting)
{
  g_autoptr (GArray) facts = quo_setting_facts (setting);

  quo_cli_line ("%s: %s", database->name, setting->id);
  print_code (_ ("Setting"), setting);
  print_facts (facts, setting->sources);
  print_experiments (setting->experiments);
  g_print ("\n");
}

/* Prints every setting of @only, or of all databases for NULL. */
void
quo_advise_browse (const QuoDatabases *databases, const QuoDatabase *only, gboolean is_json)
{
  g_autoptr (JsonBuilder) builder = json_builder_new ();

  json_builder_begin_object (builder);
  quo_cli_json_begin_array (builder, "settings");
  for (guint i = 0; i < quo_databases_n (databases); i++)
    {
      const QuoDatabase *database = quo_databases_nth (databases, i);

      for (guint j = 0; (only == NULL || only == database) && j < database->n_settings; j++)
        if (is_json)
          {
            json_builder_begin_object (builder);
            quo_cli_json_text (builder, "database", database->id);
            add_setting (builder, &database->settings[j]);
            json_builder_end_object (builder);
          }
        else
          print_setting (database, &database->settings[j]);
    }
  json_builder_end_array (builder);
  json_builder_end_object (builder);
  if (is_json)
    quo_cli_json_print (builder);
}
