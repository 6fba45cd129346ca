/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/view.h"

#include "monitor/monitor.h"

#include <string.h>

const char * const quo_view_ids[] = { QUO_VIEW_IDS, NULL };

/**
 * quo_view_is_offered:
 * @id: one of %quo_view_ids
 * @declaration: a protocol's
 *
 * Returns: whether the view has something to show of it
 */
gboolean
quo_view_is_offered (const char           *id,
                     const QuoDeclaration *declaration)
{
  guint n_roles;

  g_return_val_if_fail (id != NULL && declaration != NULL, FALSE);

  /* The other view of each pair, Network, suits every protocol. */
  if (strcmp (id, "states+network") == 0)
    id = "states";
  else if (strcmp (id, "network+spread") == 0)
    id = "spread";
  if (strcmp (id, "space-time") == 0)
    return quo_declaration_n_messages (declaration) > 0;
  if (strcmp (id, "logs") == 0)
    return quo_declaration_find_use (declaration, QUO_USE_STORE) >= 0
           || (quo_declaration_find_use (declaration, QUO_USE_LOG) >= 0
               && quo_declaration_find_use (declaration, QUO_USE_COMMIT) >= 0);
  /* Without a replicated log, "logs" shows the stores. */
  if (strcmp (id, "stores") == 0)
    return quo_declaration_find_use (declaration, QUO_USE_STORE) >= 0
           && quo_declaration_find_use (declaration, QUO_USE_LOG) >= 0
           && quo_declaration_find_use (declaration, QUO_USE_COMMIT) >= 0;
  if (strcmp (id, "spread") == 0)
    return quo_declaration_find_use (declaration, QUO_USE_KNOWS) >= 0;
  if (strcmp (id, "monitor") == 0)
    return quo_monitor_is_for (declaration);
  if (strcmp (id, "states") == 0)
    {
      n_roles = quo_declaration_n_roles (declaration);

      return quo_declaration_find_use (declaration, QUO_USE_ROLE) >= 0
             && n_roles >= 2 && n_roles <= QUO_VIEW_MAX_STATES;
    }

  return g_strv_contains (quo_view_ids, id);
}
