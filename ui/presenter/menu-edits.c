/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/menu-edits.h"

#include "document/script.h"
#include "story/figure/lifelines.h"

#include <glib/gi18n-lib.h>

/* Reads the parameter of "win.act" or "win.ask". Returns NULL unless that holds a JSON object. */
JsonObject *
quo_action_from_variant (GVariant *parameter)
{
  g_autoptr (JsonNode) node = json_from_string (g_variant_get_string (parameter, NULL), NULL);

  return node != NULL && JSON_NODE_HOLDS_OBJECT (node) ? json_node_dup_object (node) : NULL;
}

void
quo_document_delete_action (QuoDocument *self, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (self);

  if (scenario == NULL || nth >= quo_scenario_n_actions (scenario))
    return;

  g_autofree char *text = quo_scenario_action_text (scenario, nth);
  g_autofree char *name = g_strdup_printf (_ ("Delete “%s”"), text);
  QuoRun *run = quo_document_is_running (self) ? NULL : quo_document_run (self);
  g_autoptr (QuoScenario) next = quo_script_without_action (scenario, run, nth);

  quo_document_edit (self, next, name, TRUE);
}

void
quo_document_add_clients (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);

  if (scenario == NULL || quo_scenario_n_clients (scenario) > 0)
    return;

  g_autoptr (QuoScenario) next = quo_scenario_with_clients (scenario);

  if (next != scenario)
    quo_document_edit (self, next, _ ("Add clients"), TRUE);
}

/* @parameter is that of "win.fold-lifeline". Returns whether the scenario has changed. */
gboolean
quo_document_fold_lifeline (QuoDocument *self, GVariant *parameter)
{
  QuoScenario *scenario = quo_document_scenario (self);
  const char *who = NULL;
  gboolean is_folded = FALSE;

  g_variant_get (parameter, "(&sb)", &who, &is_folded);
  if (scenario == NULL || quo_scenario_find (scenario, who) < 0)
    return FALSE;

  g_autoptr (QuoScenario) next
    = quo_lifelines_with_folded (scenario, (guint) quo_scenario_find (scenario, who), is_folded);
  g_autofree char *name = g_strdup_printf (is_folded ? _ ("Collapse the lifeline of %s")
                                                     : _ ("Show the lifeline of %s"),
                                           who);

  if (next != NULL)
    quo_document_edit (self, next, name, TRUE);
  return next != NULL;
}
