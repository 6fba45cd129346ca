/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/starter.h"

#include "base/data-path.h"
#include "base/gettext.h"
#include "sim/consensus.h"
#include "sim/meaning.h"

static const QuoTabs commit_tabs = { { "sequence", "network", "states", "logs" }, NULL };
static const QuoTabs ring_tabs
  = { { "states", "network", "figure", "sequence", "logs" }, "network" };
static const QuoTabs clock_tabs = { { "space-time", "sequence", "network" }, NULL };
static const QuoTabs gossip_tabs = { { "network", "spread", "figure" }, "spread" };
static const QuoTabs store_tabs = { { "figure", "sequence", "network", "history" }, NULL };

static const QuoStarter starters[] = {
  { "start/two-phase-commit",
    "two-phase-commit",
    N_ ("Sequence diagram"),
    N_ ("In two-phase commit, all vote yes, so all commit."),
    &commit_tabs,
    { N_ ("Right-click C’s lifeline just before the votes arrive, and choose Crash. Can P1 and P2 "
          "decide?"),
      55 * QUO_MILLISECOND, .action = "{\"at\": \"55ms\", \"do\": \"crash\", \"node\": \"C\"}" } },
  { "start/raft",
    "raft",
    N_ ("Raft state transitions"),
    N_ ("A follower becomes leader and replicates a write."),
    &ring_tabs,
    { N_ ("Right-click the leader, A, and choose Crash. Which node takes over?"),
      600 * QUO_MILLISECOND,
      .action = "{\"at\": \"600ms\", \"do\": \"crash\", \"node\": \"A\"}" } },
  { "start/vector-clocks",
    "vector-clocks",
    N_ ("Vector clock timeline"),
    N_ ("Clocks reveal which events are concurrent."),
    &clock_tabs,
    { N_ ("Drag c1 just past c2. Are any events still concurrent?"), 50 * QUO_MILLISECOND,
      .path = "/script/1/at", .value = "115ms" } },
  { "start/gossip",
    "gossip",
    N_ ("Gossip spread"),
    N_ ("One update crosses a graph that you can drag."),
    &gossip_tabs,
    { N_ ("Drag along the dotted line to partition the network. Who still hears the news?"),
      20 * QUO_MILLISECOND,
      .action = "{\"at\": \"20ms\", \"do\": \"partition\", \"groups\": [[\"A\", \"B\", \"C\", "
                "\"D\", \"E\", \"F\", \"G\", \"H\"], [\"I\", \"J\", \"K\", \"L\"]]}" } },
  { "start/last-writer-wins",
    "replicated-register",
    N_ ("Last-writer-wins"),
    N_ ("Two writes conflict, and one wins."),
    &store_tabs,
    { N_ ("Drag alice’s write past bob’s. Which value wins now?"), 20 * QUO_MILLISECOND,
      .path = "/script/0/at", .value = "40ms" } },
  { "start/multi-value-register",
    "replicated-register",
    N_ ("Multi-value register"),
    N_ ("Two writes conflict, and both stay."),
    &store_tabs,
    { N_ ("Drag bob’s write to after alice’s value has reached B. Do both values still remain?"),
      25 * QUO_MILLISECOND, .path = "/script/1/at", .value = "150ms" } },
  { "start/causal-store",
    "causal-store",
    N_ ("Causal store"),
    N_ ("A reply waits for the post it answers."),
    &store_tabs,
    { N_ ("Drag carol’s first read to 120 ms. Does she see the reply that has already arrived?"),
      110 * QUO_MILLISECOND, .path = "/script/3/at", .value = "120ms" } },
  { "start/quorum-store",
    "quorum-store",
    N_ ("Quorums"),
    N_ ("Read and write share one replica."),
    &store_tabs,
    { N_ ("Set the read quorum, R, to 1 in the sidebar. What does bob read?"), 90 * QUO_MILLISECOND,
      .path = "/options/read-quorum", .value = "1" } },
  { "start/primary-backup",
    "primary-backup",
    N_ ("Primary-backup"),
    N_ ("A read races with replication."),
    &store_tabs,
    { N_ ("Drag the head of the arrow to B past bob’s read. What does bob read?"),
      70 * QUO_MILLISECOND,
      .action = "{\"at\": \"76ms\", \"do\": \"delay\", \"by\": \"80ms\", "
                "\"message\": {\"kind\": \"REPLICATE\", \"to\": \"B\"}}" } },
  { "start/best-effort",
    "best-effort",
    N_ ("Cache"),
    N_ ("A read races with a cache update."),
    &store_tabs,
    { N_ ("Right-click the second update of the cache, and choose Drop. What does bob read?"),
      70 * QUO_MILLISECOND,
      .action = "{\"at\": \"76ms\", \"do\": \"drop\", \"message\": {\"to\": \"cache\"}}" } },
};

G_STATIC_ASSERT (G_N_ELEMENTS (starters) == QUO_N_STARTERS);

/* Returns NULL after the last. */
const QuoStarter *
quo_starter_get (guint nth)
{
  return nth < QUO_N_STARTERS ? &starters[nth] : NULL;
}

/* Returns NULL for any other name, such as that of a starter in the folder "starters". */
const QuoStarter *
quo_starter_find (const char *name)
{
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    if (g_str_equal (starters[i].name, name))
      return &starters[i];
  return NULL;
}

/* Returns the file of any starter: "start/raft" or "paxos". */
char *
quo_starter_path (const char *name)
{
  const char *folder = quo_starter_find (name) != NULL ? "" : "starters/";
  g_autofree char *file = g_strconcat (folder, name, QUO_SCENARIO_SUFFIX, NULL);

  return quo_data_path (file);
}

/* Returns @scenario, which is the unedited starter, with the suggested edit. */
QuoScenario *
quo_starter_apply_suggestion (const QuoStarter *self, QuoScenario *scenario)
{
  const QuoSuggestion *suggestion = &self->suggestion;

  if (suggestion->action == NULL)
    return quo_scenario_with_value (scenario, suggestion->path, suggestion->value, NULL);

  guint place = 0;

  while (place < quo_scenario_n_actions (scenario)
         && quo_scenario_action_time (scenario, place) <= suggestion->from)
    place++;
  return quo_scenario_with_item (scenario, "/script", place, suggestion->action, NULL);
}

/* A protocol without a starter on the start page leads with the diagram of what it is about. */
const QuoTabs *
quo_protocol_tabs (const QuoDeclaration *declaration)
{
  static const QuoTabs of_order = { { "space-time", "figure", "sequence", "network" }, NULL };
  static const QuoTabs of_commit = { { "sequence", "figure", "network" }, NULL };
  static const QuoTabs of_roles = { { "states", "figure", "sequence", "network" }, NULL };
  static const QuoTabs of_others = { { "figure", "sequence", "network" }, NULL };

  for (guint i = 0; i < QUO_N_STARTERS; i++)
    if (g_str_equal (starters[i].protocol, declaration->id))
      return starters[i].tabs;
  if (quo_declaration_elects_for_log (declaration))
    return &ring_tabs;
  if (quo_declaration_is_about (declaration,
                                QUO_ABOUT_CLOCKS | QUO_ABOUT_BROADCAST | QUO_ABOUT_SNAPSHOT))
    return &of_order;
  if (quo_declaration_is_about (declaration, QUO_ABOUT_COMMIT | QUO_ABOUT_SAGAS))
    return &of_commit;

  gboolean has_only_roles
    = quo_declaration_is_about (declaration, QUO_ABOUT_LEADER | QUO_ABOUT_FAILURES)
      && !quo_declaration_is_about (declaration, QUO_ABOUT_REPLICAS);

  return has_only_roles ? &of_roles : &of_others;
}
