/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/scenario-warnings.h"

#include "answer/warnings.h"
#include "contract/conditions.h"
#include "scenario/preset.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define WARNINGS_MAX 3

/* The file's keys. The general part takes the warnings about all others. */
static const char *const keys[QUO_SCENARIO_PART_GENERAL][5] = {
  [QUO_SCENARIO_PART_PROTOCOL] = { "protocol", "options", "fault" },
  [QUO_SCENARIO_PART_NODES] = { "nodes", "clients", "services", "capacity" },
  [QUO_SCENARIO_PART_NETWORK] = { "network", "disk" },
  [QUO_SCENARIO_PART_SCRIPT] = { "script", "chaos" },
  [QUO_SCENARIO_PART_EXPECTATIONS] = { "expect" },
};

static guint
part_of_warning (const QuoWarning *warning)
{
  g_auto (GStrv) steps = g_strsplit (warning->pointer != NULL ? warning->pointer : "", "/", 3);
  guint part = g_strv_length (steps) > 1 ? 0 : QUO_SCENARIO_PART_GENERAL;

  while (part < QUO_SCENARIO_PART_GENERAL && !g_strv_contains (keys[part], steps[1]))
    part++;
  return part;
}

/* A preset's form shows the database's name for an option, so its warning uses that name. */
static char *
word_warning (QuoRun *run, const QuoWarning *warning)
{
  QuoScenario *scenario = quo_run_scenario (run);
  g_auto (GStrv) settings = quo_preset_settings (scenario);

  if (settings == NULL || warning->pointer == NULL
      || !g_str_has_prefix (warning->pointer, "/options/"))
    return g_strdup (warning->message);

  const char *id = warning->pointer + strlen ("/options/");
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  int option = quo_declaration_find_option (config->declaration, id);
  g_autofree char *idle = option >= 0 ? quo_option_unmet_condition (config, (guint) option) : NULL;
  g_autofree char *suffix = g_strconcat ("→ ", id, NULL);

  for (guint i = 0; idle != NULL && settings[i] != NULL; i++)
    {
      g_autofree char *equivalents = quo_preset_equivalents (scenario, settings[i]);

      if (g_str_has_suffix (equivalents, suffix))
        return g_strdup_printf (_ ("“%s” has no effect with these settings"), settings[i]);
    }
  return g_strdup (warning->message);
}

static char *
list_warnings (QuoRun *run, GPtrArray *warnings, guint part)
{
  GString *text = g_string_new (NULL);
  guint n_shown = 0, n_more = 0, n_overloaded = 0;

  for (guint i = 0; i < warnings->len; i++)
    {
      const QuoWarning *warning = warnings->pdata[i];

      /* A run without an end may still reach the later actions. */
      if (quo_run_status (run) == QUO_SIM_MORE && g_str_equal (warning->id, "after-end"))
        continue;
      if (part_of_warning (warning) != part)
        continue;
      /* Every overloaded client has the same explanation. */
      if ((g_str_equal (warning->id, "overload") && n_overloaded++ > 0)
          || n_shown++ >= WARNINGS_MAX)
        n_more++;
      else
        {
          g_autofree char *message = word_warning (run, warning);

          g_string_append_printf (text, "⚠ %s\n", message);
        }
    }
  if (n_more > 0)
    g_string_append_printf (text, ngettext ("%u more warning", "%u more warnings", n_more), n_more);
  return g_strchomp (g_string_free (text, FALSE));
}

/* Returns a text for each QuoScenarioPart, with one line for each warning. It may be empty. */
GStrv
quo_warnings_by_part (QuoDocument *document)
{
  QuoRun *run = quo_document_run (document);
  g_autoptr (GPtrArray) warnings = run != NULL ? quo_run_warnings (run) : quo_warnings_new ();
  GStrv texts = g_new0 (char *, QUO_N_SCENARIO_PARTS + 1);

  /* After an edit that changes the run, the narration is dropped, and so are its filters. */
  if (run != NULL && quo_run_status (run) != QUO_SIM_MORE && quo_document_is_told (document))
    quo_run_add_focus_warnings (run, warnings);
  for (guint i = 0; i < QUO_N_SCENARIO_PARTS; i++)
    texts[i] = list_warnings (run, warnings, i);
  return texts;
}
