/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The short report on a strategy: a line for each data set, and each note and recipe once. */

#include "cli/commands/advise/advise.h"

#define COMMENT_WIDTH 80

/* A text and the data sets that it applies to. */
typedef struct
{
  const char *sign;
  char *text;
  GString *names; /* empty for a general note */
} Note;

typedef struct
{
  GArray *notes;
  GPtrArray *recipes;   /* numbered from 1 */
  GPtrArray *databases; /* of each recipe */
} Report;

static void
clear_note (gpointer data)
{
  Note *note = data;

  g_free (note->text);
  g_string_free (note->names, TRUE);
}

/* Takes @text, which may be NULL. @name is NULL for a general note. */
static void
add_note (Report *self, const char *sign, const char *name, char *text)
{
  g_autofree char *owned = text;
  guint i = 0;

  if (text == NULL)
    return;
  while (i < self->notes->len && !g_str_equal (g_array_index (self->notes, Note, i).text, text))
    i++;
  if (i == self->notes->len)
    g_array_append_vals (self->notes, &(Note){ sign, g_strdup (owned), g_string_new (NULL) }, 1);

  GString *names = g_array_index (self->notes, Note, i).names;

  if (name != NULL)
    g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", name);
}

/* Prints the notes, and removes them. */
static void
print_notes (Report *self)
{
  if (self->notes->len > 0)
    g_print ("\n");
  for (guint i = 0; i < self->notes->len; i++)
    {
      const Note *note = &g_array_index (self->notes, Note, i);
      g_autofree char *lead = g_strconcat (note->sign, " ", NULL);
      g_auto (GStrv) lines = g_strsplit (note->text, "\n", -1);

      if (note->names->len > 0)
        quo_cli_item (lead, "%s:", note->names->str);
      for (guint j = 0; lines[j] != NULL; j++)
        quo_cli_item (j == 0 && note->names->len == 0 ? lead : "  ", "%s", lines[j]);
    }
  g_array_set_size (self->notes, 0);
}

static guint
number_recipe (Report *self, const QuoAdvice *advice)
{
  guint i = self->recipes->len;

  if (!g_ptr_array_find (self->recipes, advice->recipe, &i))
    {
      g_ptr_array_add (self->recipes, (gpointer) advice->recipe);
      g_ptr_array_add (self->databases, (gpointer) advice->database);
    }

  return i + 1;
}

static void
print_entry (Report *self, const QuoAdviseEntry *entry)
{
  const QuoAdvice *advice = &entry->advice;
  const char *name = quo_strategy_translate (entry->kind.name);
  const char *model = _ (quo_end_spec (entry->kind.end)->title);

  add_note (self, "!", name, quo_answers_describe_assumed (&entry->kind.answers));
  add_note (self, "!", name,
            entry->kind.meaning != NULL ? g_strdup (_ (entry->kind.meaning)) : NULL);
  if (advice->recipe == NULL)
    {
      quo_cli_item ("", "%s: %s", name, model);
      if (entry->kind.why != NULL)
        quo_cli_item ("  ", "%s", quo_strategy_translate (entry->kind.why));
      return;
    }

  const char *sign = quo_advice_sign (advice);
  g_autofree char *lead = g_strconcat (sign, " ", NULL);
  g_autofree char *verdict = quo_advice_verdict (advice);
  guint first = number_recipe (self, advice);

  if (advice->alternative != NULL)
    {
      QuoAdvice other = quo_advice_alternative (advice);
      g_autofree char *other_verdict = quo_advice_verdict (&other);
      guint second = number_recipe (self, &other);

      quo_cli_item (lead, _ ("%s: %s, recipe %u or %u"), name, model, first, second);
      add_note (self, sign, name,
                g_strdup_printf (_ ("First choice, recipe %u: %s\nSecond choice, recipe %u: %s"),
                                 first, verdict, second, other_verdict));
    }
  else
    {
      quo_cli_item (lead, _ ("%s: %s, recipe %u"), name, model, first);
      if (advice->lack != QUO_LACK_NOTHING)
        add_note (self, sign, name, g_steal_pointer (&verdict));
    }
  add_note (self, "!", name, g_strdup (quo_need_note (&advice->need)));
}

/* If the chosen database cannot keep writing during a partition, names those that can. */
static char *
suggest_databases (const QuoAdvice *advice, const QuoDatabases *databases)
{
  g_autoptr (GString) names = g_string_new (NULL);

  if (advice->lack != QUO_LACK_WRITES || advice->alternative != NULL)
    return NULL;
  for (guint i = 0; i < quo_databases_n (databases); i++)
    {
      QuoAdvice other = quo_database_advise (quo_databases_nth (databases, i), &advice->need);

      if (!(other.lack & QUO_LACK_WRITES) || other.alternative != NULL)
        g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", other.database->name);
    }

  return names->len > 0 ? g_strdup_printf (_ ("These databases can write on both sides of a "
                                              "partition: %s."),
                                           names->str)
                        : NULL;
}

/* Returns the number of the first recipe that uses @setting. */
static guint
find_first_use (const Report *self, const QuoSetting *setting)
{
  for (guint i = 0;; i++)
    {
      const QuoRecipe *recipe = self->recipes->pdata[i];

      if (setting == recipe->read || setting == recipe->write || setting == recipe->failover)
        return i + 1;
    }
}

/* Wraps @text so that every line begins with @lead. */
static void
print_comment (const char *lead, const char *text)
{
  g_auto (GStrv) words = g_strsplit (text, " ", -1);
  g_autoptr (GString) line = g_string_new (lead);

  for (guint i = 0; words[i] != NULL; i++)
    {
      if (i > 0 && g_utf8_strlen (line->str, -1) + g_utf8_strlen (words[i], -1) >= COMMENT_WIDTH)
        {
          quo_cli_line ("%s", line->str);
          g_string_assign (line, lead);
        }
      g_string_append_printf (line, " %s", words[i]);
    }
  quo_cli_line ("%s", line->str);
}

/* Code is never wrapped or indented, so that it can be copied. */
static void
print_recipe (const Report *self, guint number)
{
  const QuoRecipe *recipe = self->recipes->pdata[number - 1];
  const QuoDatabase *database = self->databases->pdata[number - 1];

  g_print ("\n");
  quo_cli_item ("── ", _ ("Recipe %u (%s): %s"), number, database->name,
                quo_database_prose (recipe->summary));
  for (const QuoSetting *const *step = recipe->settings; *step != NULL; step++)
    {
      const char *title = quo_recipe_step_title (recipe, *step);
      const char *lead = (*step)->comment != NULL ? (*step)->comment : " ";
      g_auto (GStrv) lines = g_strsplit ((*step)->setting, "\n", -1);
      guint first = find_first_use (self, *step);

      if (first != number)
        {
          g_autofree char *reference = g_strdup_printf (_ ("%s: see recipe %u."), title, first);

          print_comment (lead, reference);
          continue;
        }
      if ((*step)->remark != NULL)
        print_comment (lead, quo_database_prose ((*step)->remark));
      for (guint i = 0; lines[i] != NULL; i++)
        quo_cli_line ("%s", lines[i]);
    }
}

/* Prints the models, what the recipes lack, the results of any runs, and then the code. */
void
quo_advise_summary (const QuoAdviseEntry *entries, guint n_entries, const QuoDatabases *databases)
{
  g_autoptr (GArray) notes = g_array_new (FALSE, FALSE, sizeof (Note));
  g_autoptr (GPtrArray) recipes = g_ptr_array_new ();
  g_autoptr (GPtrArray) owners = g_ptr_array_new ();
  Report self = { notes, recipes, owners };

  g_array_set_clear_func (notes, clear_note);
  g_print ("\n");
  for (guint i = 0; i < n_entries; i++)
    print_entry (&self, &entries[i]);
  for (guint i = 0; i < n_entries; i++)
    add_note (&self, "!", NULL, suggest_databases (&entries[i].advice, databases));
  for (guint i = 0; i < recipes->len; i++)
    {
      const QuoVerification *verification = &((QuoRecipe *) recipes->pdata[i])->verification;
      const QuoDatabase *database = owners->pdata[i];

      add_note (&self, "!", NULL, g_strdup (quo_database_prose (database->advice)));
      if (verification->verified == NULL)
        add_note (&self, "!", NULL, quo_verification_describe (verification));
    }
  print_notes (&self);
  for (guint i = 0; i < n_entries; i++)
    if (entries[i].rehearsal != NULL)
      add_note (&self, quo_rehearsal_sign (entries[i].rehearsal),
                quo_strategy_translate (entries[i].kind.name),
                quo_rehearsal_describe (entries[i].rehearsal));
  print_notes (&self);
  for (guint i = 0; i < recipes->len; i++)
    print_recipe (&self, i + 1);
  g_print ("\n");
  quo_cli_wrap (recipes->len > 0 ? _ ("Use --verbose for costs, caveats and sources.")
                                 : _ ("Use --database NAME for the recipes of a database."),
                0);
}
