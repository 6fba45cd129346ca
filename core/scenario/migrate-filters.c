/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Replaces the words in stored filters that only the labels of an earlier version had. */

#include "scenario/migrate-filters.h"

#include "contract/meaning.h"
#include "scenario/program.h"
#include "scenario/scenario-private.h"
#include "json/members.h"
#include "json/print.h"

#include <string.h>

/* A term may contain quoted parts. The two words "too old" count as one term. */
#define TERM_PATTERN "too old(?!\\S)|(?:[^\\s\"]|\"[^\"]*\")+"

/* Whether the scenario itself can put @words into a label. */
static gboolean
are_own_words (QuoScenario *self, const char *words)
{
  g_autofree char *script = quo_json_to_line (quo_json_get (self->root, "script"));

  return quo_scenario_has_programs (self) || quo_scenario_find (self, words) >= 0
         || strstr (script, words) != NULL;
}

/* Up to 0.7.0, the second event of P1 is "P12". Returns its name "P1.2", or NULL if @word is no
 * such name. The event "C2" is now "c2", which the same filter matches. */
static char *
rename_event (QuoScenario *self, const char *word)
{
  if (!quo_declaration_has_note (&self->protocol->declaration, QUO_MEANS_LOCAL_EVENT))
    return NULL;
  for (guint i = 0; i < quo_scenario_n_nodes (self); i++)
    {
      g_autofree char *node = quo_scenario_participant (self, i);
      gsize length = strlen (node);
      gboolean is_letter = length == 1 && g_ascii_isalpha (node[0]);

      if (!is_letter && g_ascii_strncasecmp (word, node, length) == 0
          && g_ascii_string_to_unsigned (word + length, 10, 1, G_MAXUINT, NULL, NULL))
        return g_strdup_printf ("%s.%s", node, word + length);
    }
  return NULL;
}

/* Returns NULL if @words keep their meaning. Version 0.4.0 calls a rejected response "too old". */
static char *
replace_words (QuoScenario *self, const char *words)
{
  g_autofree char *replaced = g_ascii_strcasecmp (words, "too old") == 0
                                ? g_strdup ("rejected by client")
                                : rename_event (self, words);

  return replaced != NULL && !are_own_words (self, words) ? g_steal_pointer (&replaced) : NULL;
}

static gboolean
migrate_term (const GMatchInfo *match, GString *out, gpointer user_data)
{
  g_autofree char *term = g_match_info_fetch (match, 0);
  gboolean is_not = term[0] == '-';
  g_autoptr (GString) words = g_string_new (term + is_not);

  g_string_replace (words, "\"", "", 0);

  g_autofree char *replaced = replace_words (user_data, words->str);

  if (replaced == NULL)
    g_string_append (out, term);
  else if (strpbrk (term, "\" ") != NULL)
    g_string_append_printf (out, "%s\"%s\"", is_not ? "-" : "", replaced);
  else
    g_string_append_printf (out, "%s%s", is_not ? "-" : "", replaced);
  return FALSE;
}

static QuoJson *
migrate_filter (QuoScenario *self, const QuoJson *filter)
{
  g_autoptr (GRegex) terms = g_regex_new (TERM_PATTERN, G_REGEX_CASELESS, 0, NULL);
  g_autofree char *text
    = g_regex_replace_eval (terms, quo_json_text (filter), -1, 0, 0, migrate_term, self, NULL);

  if (text == NULL || g_str_equal (text, quo_json_text (filter)))
    return quo_json_ref (filter);
  return quo_json_new_string (text);
}

/* @value is the member @key of an object, or an item of that member. */
static QuoJson *
migrate_value (QuoScenario *self, const char *key, const QuoJson *value)
{
  static const char *const filters[] = { "focus", "only", "hold", NULL };
  QuoJsonKind kind = quo_json_kind (value);

  if (kind == QUO_JSON_STRING && g_strv_contains (filters, key))
    return migrate_filter (self, value);

  QuoJson *migrated = quo_json_ref (value);

  for (guint i = 0; i < quo_json_length (value); i++)
    {
      const char *inner = kind == QUO_JSON_OBJECT ? quo_json_key (value, i) : key;
      g_autoptr (QuoJson) item = migrate_value (self, inner, quo_json_nth (value, i));

      if (item != quo_json_nth (value, i))
        {
          g_autoptr (QuoJson) before = migrated;

          migrated = kind == QUO_JSON_OBJECT ? quo_json_with (before, inner, quo_json_ref (item))
                                             : quo_json_with_nth (before, i, quo_json_ref (item));
        }
    }
  return migrated;
}

/* Returns @root, which is a tree of @self, with its filters migrated. */
QuoJson *
quo_scenario_migrate_filters (QuoScenario *self, const QuoJson *root)
{
  static const char *const sections[] = { "story", "hidden-steps", "lesson", "figures" };
  QuoJson *migrated = quo_json_ref (root);

  for (guint i = 0; i < G_N_ELEMENTS (sections); i++)
    {
      const QuoJson *section = quo_json_get (root, sections[i]);
      g_autoptr (QuoJson) other
        = section != NULL ? migrate_value (self, sections[i], section) : NULL;

      if (other != section)
        quo_json_replace (&migrated, sections[i], g_steal_pointer (&other));
    }
  return migrated;
}
