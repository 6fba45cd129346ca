/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/figure/lifelines.h"

#include "scenario/scenario-private.h"

static GArray *
read_list (QuoScenario *scenario,
           const char  *key)
{
  const QuoJson *names =
    scenario != NULL ? quo_json_get (quo_json_get (scenario->root, "lifelines"), key) : NULL;
  GArray *list = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < quo_json_length (names); i++)
    {
      int participant = quo_scenario_find (scenario, quo_json_text (quo_json_nth (names, i)));

      if (participant >= 0)
        g_array_append_val (list, participant);
    }

  return list;
}

/* An empty list leaves nothing behind in the file. */
static QuoScenario *
with_list (QuoScenario *scenario,
           const char  *key,
           GArray      *list)
{
  g_autoptr (QuoJson) empty = quo_json_new_object ();
  g_autoptr (QuoJson) names = quo_json_new_array ();
  g_autoptr (QuoJson) lists = NULL;
  g_autoptr (QuoJson) root = NULL;
  const QuoJson *old = quo_json_get (scenario->root, "lifelines");

  for (guint i = 0; i < list->len; i++)
    if (g_array_index (list, guint, i) < scenario->n_nodes + scenario->clients->len)
      {
        g_autofree char *name
          = quo_scenario_participant (scenario, g_array_index (list, guint, i));

        quo_json_append (names, quo_json_new_string (name));
      }
  if (old == NULL)
    old = empty;
  lists = quo_json_length (names) > 0 ? quo_json_with (old, key, quo_json_ref (names))
                                      : quo_json_without (old, key);
  root = quo_json_length (lists) > 0
           ? quo_json_with (scenario->root, "lifelines", quo_json_ref (lists))
           : quo_json_without (scenario->root, "lifelines");

  return quo_scenario_with_json (scenario, root, NULL);
}

/* Returns the list's length if @participant is not in it. */
static guint
place_of (GArray *list,
          guint   participant)
{
  guint place = 0;

  while (place < list->len && g_array_index (list, guint, place) != participant)
    place++;

  return place;
}

static void
add_clients (QuoRun   *run,
             gboolean  are_left,
             GArray   *wanted)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  QuoTrace *trace = quo_run_trace (run);
  guint n_nodes = quo_trace_n_nodes (trace), n_left = (n_nodes + 1) / 2;

  /* The clients of the middle node leave the left to those of the nodes before it. */
  for (guint c = 0; c < config->n_clients; c++)
    if (config->clients[c].home < n_nodes / 2)
      n_left = n_nodes / 2;
  for (guint c = 0; c < quo_trace_n_clients (trace); c++)
    if (are_left == (c >= config->n_clients || config->clients[c].home < n_left))
      g_array_append_vals (wanted, &(guint) { n_nodes + c }, 1);
}

/**
 * quo_lifelines_order:
 * @run: a run with a trace
 *
 * Those that the scenario or the trace file names come first. Other clients stand on the side
 * of the node that they are next to, so that their messages are short. Nothing that happens in
 * the run matters, so a fault moves no lifeline.
 *
 * Returns: (transfer full) (element-type guint): every participant, from the left
 */
GArray *
quo_lifelines_order (QuoRun *run)
{
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (run));
  guint n_all = n_nodes + quo_trace_n_clients (quo_run_trace (run));
  g_autoptr (GArray) wanted = read_list (quo_run_scenario (run), "order");
  g_autofree gboolean *is_placed = g_new0 (gboolean, n_all + 1);
  GArray *order = g_array_sized_new (FALSE, FALSE, sizeof (guint), n_all);
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  for (guint i = 0, lane; info != NULL && i < info->declared->len; i++)
    if (g_ptr_array_find_with_equal_func (info->lanes, info->declared->pdata[i], g_str_equal,
                                          &lane))
      g_array_append_val (wanted, lane);
  add_clients (run, TRUE, wanted);
  for (guint node = 0; node < n_nodes; node++)
    g_array_append_val (wanted, node);
  add_clients (run, FALSE, wanted);
  for (guint i = 0; i < wanted->len; i++)
    {
      guint participant = g_array_index (wanted, guint, i);

      if (!is_placed[participant])
        g_array_append_val (order, participant);
      is_placed[participant] = TRUE;
    }

  return order;
}

/**
 * quo_lifelines_folded:
 * @scenario: (nullable): a scenario
 *
 * Returns: (transfer full) (element-type guint): the participants that are folded away
 */
GArray *
quo_lifelines_folded (QuoScenario *scenario)
{
  return read_list (scenario, "folded");
}

/**
 * quo_lifelines_with_moved:
 * @scenario: a scenario
 * @run: its run
 * @participant: whose lifeline moves
 * @other: whose place it takes; those between the two close the gap
 *
 * Returns: (transfer full) (nullable): the new scenario; %NULL when nothing moves
 */
QuoScenario *
quo_lifelines_with_moved (QuoScenario *scenario,
                          QuoRun      *run,
                          guint        participant,
                          guint        other)
{
  g_autoptr (GArray) named = read_list (scenario, "order");
  g_autoptr (GArray) order = quo_lifelines_order (run);
  guint from = place_of (order, participant);
  guint to = place_of (order, other);

  if (from == to || MAX (from, to) == order->len)
    return NULL;
  g_array_remove_index (order, from);
  g_array_insert_val (order, to, participant);
  /* The remaining lifelines keep their default order. They are not written, because
   * there may be thousands. */
  g_array_set_size (order, CLAMP (named->len, MAX (from, to) + 1, order->len));

  return with_list (scenario, "order", order);
}

/**
 * quo_lifelines_with_folded:
 * @scenario: a scenario
 * @participant: a node, or a client after the nodes
 * @is_folded: whether its lifeline is folded away
 *
 * Returns: (transfer full) (nullable): the new scenario; %NULL when it is so already
 */
QuoScenario *
quo_lifelines_with_folded (QuoScenario *scenario,
                           guint        participant,
                           gboolean     is_folded)
{
  g_autoptr (GArray) folded = read_list (scenario, "folded");
  guint place = place_of (folded, participant);

  if (is_folded == (place < folded->len))
    return NULL;
  if (is_folded)
    g_array_append_val (folded, participant);
  else
    g_array_remove_index (folded, place);

  return with_list (scenario, "folded", folded);
}
