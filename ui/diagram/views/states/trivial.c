/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides whether the state machine of a run is worth a place in a menu. */

#include "diagram/views/states/trivial.h"

#include "contract/conditions.h"
#include "contract/meaning.h"

#define TRIVIAL_ROLES_MAX 2

static guint
count_connected_roles (const QuoDeclaration *declaration, const QuoSimConfig *config)
{
  const QuoTransitionSpec *specs = declaration->transitions;
  guint n = 0;

  for (guint role = 0; role < quo_declaration_n_roles (declaration); role++)
    {
      gboolean is_connected = FALSE;

      for (guint i = 0; specs != NULL && specs[i].id != NULL; i++)
        if ((guint) specs[i].from == role || (guint) specs[i].to == role)
          is_connected |= quo_transition_is_possible (config, i);
      n += is_connected && quo_condition_holds (config, declaration->roles[role].needs);
    }
  return n;
}

/* Whether the options of a simulated @run allow at most two roles, and its protocol is about neither
 * leaders nor failures. The result does not depend on the script. The view can still be drawn. */
gboolean
quo_states_is_trivial (QuoRun *run)
{
  g_return_val_if_fail (run != NULL, FALSE);

  if (quo_run_sim (run) == NULL)
    return FALSE;

  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));

  if (declaration->has_programs
      || quo_declaration_is_about (declaration, QUO_ABOUT_LEADER | QUO_ABOUT_FAILURES))
    return FALSE;
  return count_connected_roles (declaration, quo_sim_get_config (quo_run_sim (run)))
         <= TRIVIAL_ROLES_MAX;
}
