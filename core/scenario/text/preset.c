/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/preset.h"

#include "base/gettext.h"
#include "scenario/scenario-private.h"

static const char *
translate (const char *text)
{
  return *text != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "scenario", text) : text;
}

/**
 * quo_preset_limits:
 *
 * Returns: (transfer full): translated sentences on what the scenario does not model
 */
char **
quo_preset_limits (QuoScenario *self)
{
  const QuoJson *limits = quo_json_get (quo_json_get (self->root, "preset"), "not-modelled");
  char **sentences = g_new0 (char *, quo_json_length (limits) + 1);

  for (guint i = 0; i < quo_json_length (limits); i++)
    sentences[i] = g_strdup (translate (quo_json_text (quo_json_nth (limits, i))));
  return sentences;
}

/**
 * quo_scenario_describe_preset:
 * @self: a scenario
 *
 * Lists the vendor's settings with their equivalents, and what is not modelled. Each item is one
 * indented line under a heading.
 *
 * Returns: (transfer full) (nullable): plain text, or %NULL if the scenario has no "preset"
 */
char *
quo_scenario_describe_preset (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  const QuoJson *preset = quo_json_get (self->root, "preset");
  const QuoJson *settings = quo_json_get (preset, "settings");
  const QuoJson *limits = quo_json_get (preset, "not-modelled");

  if (preset == NULL)
    return NULL;

  GString *text = g_string_new (_ ("Database settings and their equivalents"));

  for (guint i = 0; i < quo_json_length (settings); i++)
    {
      const QuoJson *setting = quo_json_nth (settings, i);

      g_string_append_printf (text, "\n  • %s → %s", quo_json_get_text (setting, "name"),
                              quo_json_get_text (setting, "equivalent"));
    }
  g_string_append_printf (text, "\n\n%s", _ ("Not modelled"));
  for (guint i = 0; i < quo_json_length (limits); i++)
    g_string_append_printf (text, "\n  • %s", translate (quo_json_text (quo_json_nth (limits, i))));

  return g_string_free (text, FALSE);
}

static gboolean
has_changed (QuoScenario *self, QuoScenario *before, const char *setting)
{
  g_autofree char *was = quo_preset_get (before, setting);
  g_autofree char *now = quo_preset_get (self, setting);

  return g_strcmp0 (was, now) != 0;
}

static char *
describe_value (QuoScenario *self, const char *setting)
{
  g_autofree char *value = quo_preset_get (self, setting);

  if (value == NULL)
    /* Translators: the placeholder is a setting of a database. */
    return g_strdup_printf (_ ("%s now matches none of its values"), setting);
  /* Translators: a setting of a database, and its value. */
  return g_strdup_printf (_ ("%s is now “%s”"), setting, value);
}

static void
add_coupling (GPtrArray *lines, QuoScenario *self, const char *one, const char *other)
{
  g_autofree char *key = quo_preset_shared_key (self, one, other);
  g_autofree char *first = describe_value (self, one);
  g_autofree char *second = describe_value (self, other);

  if (key != NULL)
    /* Translators: an option, then two clauses such as “acks is now “1””. */
    g_ptr_array_add (lines,
                     g_strdup_printf (_ ("The model couples two settings through “%s”: %s, and %s"),
                                      key, first, second));
}

/**
 * quo_preset_describe_change:
 * @self: an edit of @before
 *
 * Returns: (transfer full): translated sentences on the settings that have changed together because
 *   the model couples them, and on the guarantees that were lost
 */
char **
quo_preset_describe_change (QuoScenario *self, QuoScenario *before)
{
  g_auto (GStrv) settings = quo_preset_settings (self);
  g_autoptr (GPtrArray) lost = g_ptr_array_new ();
  GPtrArray *lines = g_ptr_array_new ();

  for (char **one = settings; *one != NULL; one++)
    {
      quo_preset_find_losses (self, before, *one, lost);
      for (char **other = one + 1; *other != NULL; other++)
        if (has_changed (self, before, *one) && has_changed (self, before, *other))
          add_coupling (lines, self, *one, *other);
    }
  for (guint i = 0; i < lost->len; i++)
    g_ptr_array_add (lines, g_strdup_printf (_ ("No longer guaranteed: “%s”"),
                                             translate (lost->pdata[i])));
  g_ptr_array_add (lines, NULL);
  return (char **) g_ptr_array_free (lines, FALSE);
}
