/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Reads and changes a scenario through its database's settings. No value is stored: each is derived
 * from the options that its "equivalent" lists, so an edit of the JSON cannot leave it outdated.
 */

#include "scenario/preset.h"

#include "base/gettext.h"
#include "scenario/scenario-private.h"

#include <string.h>

#define ALL_CLIENTS G_MAXUINT

/* Returns the next entry of @setting, or of any setting if it is NULL, from the index @at on. */
static const QuoJson *
next_entry (QuoScenario *self, const char *setting, guint *at)
{
  const QuoJson *entries = quo_json_get (quo_json_get (self->root, "preset"), "settings");

  while (*at < quo_json_length (entries))
    {
      const QuoJson *entry = quo_json_nth (entries, (*at)++);
      const char *own = quo_json_get_text (entry, "setting");

      if (own != NULL && (setting == NULL || g_str_equal (own, setting)))
        return entry;
    }
  return NULL;
}

/* An entry without a value takes any. */
static const QuoJson *
find_entry (QuoScenario *self, const char *setting, const char *value)
{
  const QuoJson *entry = NULL;

  for (guint at = 0; (entry = next_entry (self, setting, &at)) != NULL;)
    if (quo_json_get (entry, "value") == NULL
        || g_strcmp0 (quo_json_get_text (entry, "value"), value) == 0)
      break;
  return entry;
}

static char **
split_terms (const QuoJson *entry)
{
  return g_strsplit (quo_json_get_text (entry, "equivalent"), ", ", -1);
}

/* Cuts "key: value" after the key. Returns the value, or NULL if @term is only a key. */
static const char *
cut_term (char *term)
{
  char *colon = strstr (term, ": ");

  if (colon == NULL)
    return NULL;
  *colon = '\0';
  return colon + 2;
}

static const QuoOptionSpec *
find_option (QuoScenario *self, const char *key)
{
  int nth = quo_declaration_find_option (&self->protocol->declaration, key);

  return nth >= 0 ? &self->protocol->declaration.options[nth] : NULL;
}

static gboolean
is_client_key (QuoScenario *self, const char *key)
{
  g_autofree char *path = g_strconcat ("/clients/0/", key, NULL);

  return quo_scenario_key (self, path) != NULL;
}

static char *
read_option (QuoScenario *self, const QuoOptionSpec *option)
{
  g_autofree char *path = g_strconcat ("/options/", option->id, NULL);
  char *text = quo_scenario_value_text (self, path);

  return text != NULL ? text : g_strdup (option->initial);
}

static gboolean
is_same (const QuoOptionSpec *option, const char *one, const char *other)
{
  if (one == NULL || other == NULL)
    return FALSE;
  if (option == NULL || option->type != QUO_OPTION_DURATION)
    return g_str_equal (one, other);

  g_autoptr (QuoJson) pair = quo_json_new_object ();

  quo_json_add_text (pair, "one", one);
  quo_json_add_text (pair, "other", other);
  return quo_json_get_time (pair, "one", -1) == quo_json_get_time (pair, "other", -2);
}

/* A client's key overrides the option of the same name. With ALL_CLIENTS, they must agree. */
static gboolean
term_holds (QuoScenario *self, guint client, const char *key, const char *value)
{
  const QuoOptionSpec *option = find_option (self, key);
  g_autofree char *shared = option != NULL ? read_option (self, option) : NULL;
  guint n = is_client_key (self, key) ? quo_scenario_n_values (self, "/clients") : 0;

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *path = g_strdup_printf ("/clients/%u/%s", i, key);
      g_autofree char *own = quo_scenario_value_text (self, path);

      if ((client == ALL_CLIENTS || client == i)
          && !is_same (option, own != NULL ? own : shared, value))
        return FALSE;
    }
  return n > 0 || is_same (option, shared, value);
}

/* Sets the value at @path in *@scenario, or removes it if @value is empty. */
static gboolean
change (QuoScenario **scenario, const char *path, const char *value, GError **error)
{
  g_autofree char *old = quo_scenario_value_text (*scenario, path);

  if (g_str_equal (old != NULL ? old : "", value))
    return TRUE;

  QuoScenario *next = *value != '\0' ? quo_scenario_with_value (*scenario, path, value, error)
                                     : quo_scenario_without_value (*scenario, path, error);

  if (next == NULL)
    return FALSE;
  quo_scenario_unref (*scenario);
  *scenario = next;
  return TRUE;
}

static gboolean
set_term (QuoScenario **scenario, const char *key, const char *value, GError **error)
{
  gboolean is_option = find_option (*scenario, key) != NULL;
  guint n = is_client_key (*scenario, key) ? quo_scenario_n_values (*scenario, "/clients") : 0;
  g_autofree char *option = g_strconcat ("/options/", key, NULL);

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *path = g_strdup_printf ("/clients/%u/%s", i, key);

      if (!change (scenario, path, is_option ? "" : value, error))
        return FALSE;
    }
  return !is_option || change (scenario, option, value, error);
}

/* Keeps the real servers of an experiment in step, if they have such a setting. */
static gboolean
set_real (QuoScenario **scenario, const char *key, const char *value, GError **error)
{
  g_autofree char *path = g_strconcat ("/experiment/settings/", key, NULL);

  return quo_json_get ((*scenario)->root, "experiment") == NULL
         || quo_scenario_key (*scenario, path) == NULL || change (scenario, path, value, error);
}

/**
 * quo_preset_settings:
 *
 * Returns: (transfer full): the names of the editable settings, in the file's order. There are none
 *   if an equivalent names something that the protocol lacks, as after a change of protocol.
 */
char **
quo_preset_settings (QuoScenario *self)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  const QuoJson *entry = NULL;

  for (guint at = 0; (entry = next_entry (self, NULL, &at)) != NULL;)
    {
      const char *name = quo_json_get_text (entry, "setting");
      g_auto (GStrv) terms = split_terms (entry);

      for (guint i = 0; terms[i] != NULL; i++)
        {
          cut_term (terms[i]);
          if (find_option (self, terms[i]) == NULL && !is_client_key (self, terms[i]))
            return g_new0 (char *, 1);
        }
      if (!g_ptr_array_find_with_equal_func (names, name, g_str_equal, NULL))
        g_ptr_array_add (names, (gpointer) name);
    }
  g_ptr_array_add (names, NULL);
  return g_strdupv ((char **) names->pdata);
}

/**
 * quo_preset_values:
 *
 * Returns: (transfer full): the values of @setting; none if it takes those of its option
 */
char **
quo_preset_values (QuoScenario *self, const char *setting)
{
  g_autoptr (GStrvBuilder) values = g_strv_builder_new ();
  const QuoJson *entry = NULL;

  for (guint at = 0; (entry = next_entry (self, setting, &at)) != NULL;)
    if (quo_json_get (entry, "value") != NULL)
      g_strv_builder_add (values, quo_json_get_text (entry, "value"));
  return g_strv_builder_end (values);
}

/**
 * quo_preset_equivalents:
 *
 * Returns: (transfer full): one line for each entry of @setting, as the command line prints it
 */
char *
quo_preset_equivalents (QuoScenario *self, const char *setting)
{
  GString *text = g_string_new (NULL);
  const QuoJson *entry = NULL;

  for (guint at = 0; (entry = next_entry (self, setting, &at)) != NULL;)
    g_string_append_printf (text, "%s%s → %s", text->len > 0 ? "\n" : "",
                            quo_json_get_text (entry, "name"),
                            quo_json_get_text (entry, "equivalent"));
  return g_string_free (text, FALSE);
}

static char *
read_setting (QuoScenario *self, const char *setting, guint client)
{
  const QuoJson *entry = NULL;

  for (guint at = 0; (entry = next_entry (self, setting, &at)) != NULL;)
    {
      const char *value = quo_json_get_text (entry, "value");
      const QuoOptionSpec *option = find_option (self, quo_json_get_text (entry, "equivalent"));
      g_auto (GStrv) terms = split_terms (entry);
      gboolean holds = value != NULL;

      if (value == NULL && option != NULL)
        return read_option (self, option);
      for (guint i = 0; holds && terms[i] != NULL; i++)
        {
          const char *wanted = cut_term (terms[i]);

          holds = term_holds (self, client, terms[i], wanted);
        }
      if (holds)
        return g_strdup (value);
    }
  return NULL;
}

/**
 * quo_preset_get:
 *
 * Returns: (transfer full) (nullable): the first value of @setting whose equivalent holds, or %NULL
 *   for a custom combination of options
 */
char *
quo_preset_get (QuoScenario *self, const char *setting)
{
  return read_setting (self, setting, ALL_CLIENTS);
}

/**
 * quo_preset_get_by_client:
 *
 * Returns: (transfer full) (nullable): each client's value of @setting, such as "alice: QUORUM,
 *   bob: ONE"; %NULL if there is no client, or if one has a custom combination of options
 */
char *
quo_preset_get_by_client (QuoScenario *self, const char *setting)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < quo_scenario_n_values (self, "/clients"); i++)
    {
      g_autofree char *path = g_strdup_printf ("/clients/%u/id", i);
      g_autofree char *id = quo_scenario_value_text (self, path);
      g_autofree char *value = read_setting (self, setting, i);

      if (id == NULL || value == NULL)
        return NULL;
      g_string_append_printf (text, "%s%s: %s", i > 0 ? ", " : "", id, value);
    }
  return text->len > 0 ? g_strdup (text->str) : NULL;
}

/**
 * quo_preset_explain:
 *
 * Returns: (nullable): the translated effect of @value, if the preset describes it
 */
const char *
quo_preset_explain (QuoScenario *self, const char *setting, const char *value)
{
  const char *text = quo_json_get_text (find_entry (self, setting, value), "summary");

  return text != NULL && *text != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "scenario", text) : NULL;
}

/**
 * quo_preset_set:
 * @value: one of quo_preset_values(), or else a value of the setting's option; "" resets that
 *
 * Returns: (transfer full) (nullable): @self with the equivalent of @value, and with that value
 *   for the real servers of its experiment; %NULL with @error set if either is not allowed
 */
QuoScenario *
quo_preset_set (QuoScenario *self, const char *setting, const char *value, GError **error)
{
  const QuoJson *entry = find_entry (self, setting, value);
  const QuoJson *real = quo_json_get (entry, "real");

  if (entry == NULL)
    {
      g_auto (GStrv) values = quo_preset_values (self, setting);
      g_autofree char *list = g_strjoinv ("”, “", values);

      g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN,
                   _ ("the preset has no value “%s” for “%s”: expected one of “%s”"), value,
                   setting, list);
      return NULL;
    }

  g_autoptr (QuoScenario) next = quo_scenario_ref (self);
  g_auto (GStrv) terms = split_terms (entry);

  for (guint i = 0; terms[i] != NULL; i++)
    {
      const char *wanted = cut_term (terms[i]);

      if (!set_term (&next, terms[i], wanted != NULL ? wanted : value, error))
        return NULL;
    }
  if (real == NULL && !set_real (&next, setting, value, error))
    return NULL;
  for (guint i = 0; i < quo_json_length (real); i++)
    if (!set_real (&next, quo_json_key (real, i), quo_json_text (quo_json_nth (real, i)), error))
      return NULL;
  return g_steal_pointer (&next);
}

static gboolean
sets_key (QuoScenario *self, const char *setting, const char *key)
{
  const QuoJson *entry = NULL;

  for (guint at = 0; (entry = next_entry (self, setting, &at)) != NULL;)
    {
      g_auto (GStrv) terms = split_terms (entry);

      for (guint i = 0; terms[i] != NULL; i++)
        {
          cut_term (terms[i]);
          if (g_str_equal (terms[i], key))
            return TRUE;
        }
    }
  return FALSE;
}

/**
 * quo_preset_shared_key:
 *
 * Returns: (transfer full) (nullable): an option or client key that models both settings
 */
char *
quo_preset_shared_key (QuoScenario *self, const char *one, const char *other)
{
  const QuoJson *entry = NULL;

  for (guint at = 0; (entry = next_entry (self, one, &at)) != NULL;)
    {
      g_auto (GStrv) terms = split_terms (entry);

      for (guint i = 0; terms[i] != NULL; i++)
        {
          cut_term (terms[i]);
          if (sets_key (self, other, terms[i]))
            return g_strdup (terms[i]);
        }
    }
  return NULL;
}

static gboolean
has_item (const QuoJson *array, const QuoJson *item)
{
  for (guint i = 0; i < quo_json_length (array); i++)
    if (quo_json_equal (quo_json_nth (array, i), item))
      return TRUE;
  return FALSE;
}

/**
 * quo_preset_find_losses:
 * @self: an edit of @before
 * @lost: (element-type utf8): gets untranslated sentences that belong to @before
 *
 * Adds the guarantees that @setting gave to some client, and that its new value lacks. Nothing is
 * known about a custom combination of options.
 */
void
quo_preset_find_losses (QuoScenario *self,
                        QuoScenario *before,
                        const char *setting,
                        GPtrArray *lost)
{
  guint n_clients = quo_scenario_n_values (self, "/clients");
  gboolean is_by_client = n_clients > 0 && n_clients == quo_scenario_n_values (before, "/clients");

  for (guint i = 0; i < (is_by_client ? n_clients : 1); i++)
    {
      g_autofree char *was = read_setting (before, setting, is_by_client ? i : ALL_CLIENTS);
      g_autofree char *now = read_setting (self, setting, is_by_client ? i : ALL_CLIENTS);
      const QuoJson *had = quo_json_get (find_entry (before, setting, was), "guarantees");
      const QuoJson *has = quo_json_get (find_entry (before, setting, now), "guarantees");

      for (guint k = 0; now != NULL && k < quo_json_length (had); k++)
        {
          const char *text = quo_json_text (quo_json_nth (had, k));

          if (!has_item (has, quo_json_nth (had, k))
              && !g_ptr_array_find_with_equal_func (lost, text, g_str_equal, NULL))
            g_ptr_array_add (lost, (gpointer) text);
        }
    }
}

/* Returns how many of @terms @entry sets; 0 if it contradicts one, or does not set @key. */
static guint
count_expressed (const QuoJson *entry, const QuoJson *terms, const char *key)
{
  g_auto (GStrv) own = split_terms (entry);
  gboolean has_key = FALSE;
  guint n = 0;

  for (guint i = 0; own[i] != NULL; i++)
    {
      const char *value = cut_term (own[i]);
      const char *wanted = quo_json_get_text (terms, own[i]);

      if (wanted != NULL && value != NULL && !g_str_equal (value, wanted))
        return 0;
      has_key |= g_str_equal (own[i], key);
      n += wanted != NULL;
    }
  return has_key ? n : 0;
}

/**
 * quo_preset_express:
 * @terms: an object with the wanted text of options and client keys
 * @key: one of its members
 * @ret_name: (out): the setting as the database spells it
 *
 * Returns: (transfer full) (nullable): the "SETTING=VALUE" that sets @key and the most other
 *   @terms, or %NULL if the database offers none
 */
char *
quo_preset_express (QuoScenario *self, const QuoJson *terms, const char *key, char **ret_name)
{
  const QuoJson *entry = NULL, *best = NULL;
  guint n_best = 0;

  for (guint at = 0; (entry = next_entry (self, NULL, &at)) != NULL;)
    {
      guint n = count_expressed (entry, terms, key);

      best = n > n_best ? entry : best;
      n_best = MAX (n, n_best);
    }
  if (best == NULL)
    return NULL;

  const char *value = quo_json_get_text (best, "value");
  char *setting = g_strconcat (quo_json_get_text (best, "setting"), "=",
                               value != NULL ? value : quo_json_get_text (terms, key), NULL);

  *ret_name = g_strdup (value != NULL ? quo_json_get_text (best, "name") : setting);
  return setting;
}
