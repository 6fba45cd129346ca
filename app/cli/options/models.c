/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/options/models.h"

#include "base/suggest.h"
#include "run/strongest.h"
#include "run/verdicts.h"
#include "scenario/form/canonical.h"

gboolean
quo_cli_is_strong (const char *name)
{
  return name != NULL && g_ascii_strcasecmp (name, "strong") == 0;
}

static gboolean
is_weak (const char *name)
{
  return g_ascii_strcasecmp (name, "weak") == 0;
}

/* Returns FALSE after it has reported an unknown name. */
gboolean
quo_cli_check_model_name (const char *name)
{
  const char *known[QUO_N_MODELS + 2] = { [QUO_N_MODELS] = "strong" };

  if (quo_cli_is_strong (name) || is_weak (name) || quo_model_find (name) >= 0)
    return TRUE;
  for (guint i = 0; i < QUO_N_MODELS; i++)
    known[i] = quo_model_spec (i)->id;

  const char *guess = quo_suggest_name (name, known);
  g_autofree char *refusal = quo_model_explain_refusal (name);

  if (refusal != NULL)
    quo_cli_usage ("%s", refusal);
  else if (guess != NULL)
    quo_cli_usage (_ ("unknown consistency model “%s”; did you mean “%s”?"), name, guess);
  else
    quo_cli_usage (_ ("unknown consistency model “%s”; “describe models” lists them"), name);

  return FALSE;
}

QuoModel
quo_cli_strongest_model (QuoRun *run)
{
  return quo_run_strongest_model (run);
}

/* Returns the model of the valid @name. For "strong" that is @strong, which it tells the user. */
QuoModel
quo_cli_model (const char *name, QuoModel strong)
{
  if (is_weak (name))
    {
      g_printerr ("%s", _ ("quorate-cli: “weak” guarantees nothing that can be checked, so it is "
                           "taken to mean “eventual”\n"));
      return QUO_MODEL_EVENTUAL;
    }
  if (!quo_cli_is_strong (name))
    return (QuoModel) quo_model_find (name);
  g_printerr (_ ("quorate-cli: “strong” is taken to mean “%s”\n"), quo_model_spec (strong)->id);

  return strong;
}

/* @setting is a value of --set. */
void
quo_cli_explain_strong_setting (const char *setting, QuoScenario *scenario)
{
  if (g_regex_match_simple ("model(\"\\s*:\\s*\"|=([^,]*,)*\"?)strong(?![\\w-])", setting,
                            G_REGEX_CASELESS | G_REGEX_RAW, 0))
    quo_cli_model ("strong", quo_strong_model (&quo_scenario_protocol (scenario)->declaration));
}
