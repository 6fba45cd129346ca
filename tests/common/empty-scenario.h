/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scenario/scenario.h"
#include "json/members.h"

/* Returns a scenario that has only nodes: @n_nodes, or as many as the protocol allows. */
static inline QuoScenario *
scenario_new_empty (const QuoProtocol *protocol, guint n_nodes)
{
  g_autoptr (QuoJson) root = quo_json_new_object ();
  g_autoptr (GError) error = NULL;
  QuoJson *nodes;
  QuoScenario *self;

  g_assert_true (n_nodes >= 1 && n_nodes <= QUO_MAX_NODES);

  if (protocol->declaration.n_nodes_max > 0)
    n_nodes = MIN (n_nodes, protocol->declaration.n_nodes_max);
  if (n_nodes <= 26)
    {
      nodes = quo_json_new_array ();
      for (guint i = 0; i < n_nodes; i++)
        {
          QuoJson *node = quo_json_new_object ();
          char id[2] = { (char) ('A' + i), 0 };

          quo_json_add_text (node, "id", id);
          quo_json_append (nodes, node);
        }
    }
  else
    {
      nodes = quo_json_new_object ();
      quo_json_add (nodes, "count", quo_json_new_int (n_nodes));
      quo_json_add_text (nodes, "prefix", "n");
    }
  quo_json_add (root, "quorate", quo_json_new_int (1));
  quo_json_add_text (root, "title", "New scenario");
  quo_json_add_text (root, "protocol", protocol->declaration.id);
  quo_json_add (root, "nodes", nodes);
  self = quo_scenario_new_from_tree ("New scenario", root, &error);
  g_assert_no_error (error);

  return self;
}
