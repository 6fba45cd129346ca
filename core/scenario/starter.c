/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/starter.h"

#include "base/data-path.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "trace/consensus.h"

#include <string.h>

static const QuoTabs commit_tabs = { { "sequence", "network", "states" }, NULL };
static const QuoTabs ring_tabs = { { "states", "network", "sequence" }, "network" };
static const QuoTabs clock_tabs = { { "space-time", "sequence", "network" }, NULL };
static const QuoTabs gossip_tabs = { { "network", "spread", "figure" }, "spread" };
static const QuoTabs store_tabs = { { "figure", "sequence", "network" }, NULL };

static const QuoSuggestion commit_chain[] = {
  { N_ ("Right-click C’s lifeline just before the votes arrive, and choose Crash. Can P1 and P2 "
        "decide?"),
    .actions
    = { "{\"at\": \"55ms\", \"do\": \"crash\", \"node\": \"C\", \"in-flight\": \"lost\"}" },
    .touch_text = N_ ("Touch and hold C’s lifeline just before the votes arrive, and choose Crash. "
                      "Can P1 and P2 decide?") },
  { N_ ("Right-click C’s lifeline at the ring, and choose Restart. What becomes of T1?"),
    .actions = { "{\"at\": \"400ms\", \"do\": \"restart\", \"node\": \"C\"}" }, .node = "C",
    .touch_text
    = N_ ("Touch and hold C’s lifeline at the ring, and choose Restart. What becomes of T1?") },
  { N_ ("On the timeline, drag the tick of the crash to 75 ms, just after C decides. What becomes "
        "of T1?"),
    .moved = "{\"at\": \"75ms\", \"do\": \"crash\", \"node\": \"C\"}",
    .past = 65 * QUO_MILLISECOND },
  { NULL },
};

static const QuoSuggestion raft_chain[] = {
  { N_ ("Right-click the leader, A, and choose Crash. Which node takes over?"),
    .actions = { "{\"do\": \"crash\", \"node\": \"A\", \"in-flight\": \"lost\"}" }, .node = "A",
    .role = "leader",
    .touch_text = N_ ("Touch and hold the leader, A, and choose Crash. Which node takes over?") },
  { N_ ("Right-click A, and choose Restart. Does it lead again?"),
    .actions = { "{\"do\": \"restart\", \"node\": \"A\"}" }, .node = "A",
    .touch_text = N_ ("Touch and hold A, and choose Restart. Does it lead again?") },
  { N_ ("Right-click the leader, C, and choose Isolate. How many leaders will there be?"),
    .actions = { "{\"do\": \"isolate\", \"node\": \"C\"}" }, .node = "C", .role = "leader",
    .touch_text
    = N_ ("Touch and hold the leader, C, and choose Isolate. How many leaders will there be?") },
  { N_ ("Right-click C, and choose Heal All Links. Which leader gives way?"),
    .actions = { "{\"do\": \"heal\"}" }, .node = "C", .role = "leader",
    .touch_text = N_ ("Touch and hold C, and choose Heal All Links. Which leader gives way?") },
  { NULL },
};

static const QuoSuggestion clock_chain[] = {
  { N_ ("Drag c1 just past c2. Are any events still concurrent?"),
    .moved = "{\"at\": \"115ms\", \"do\": \"local\", \"node\": \"C\"}",
    .past = 100 * QUO_MILLISECOND,
    .touch_text = N_ ("Hold c1, then drag it just past c2. Are any events still concurrent?") },
  { N_ ("Right-click A’s message to B, and choose Drop. Which events are concurrent now?"),
    .actions = { "{\"at\": \"21ms\", \"do\": \"drop\", \"message\": {\"to\": \"B\"}}" },
    .touch_text
    = N_ ("Touch and hold A’s message to B, and choose Drop. Which events are concurrent now?") },
  { N_ ("Drag from the ring on A’s line to B’s line, to send another message. Are the events in "
        "order again?"),
    .actions = { "{\"at\": \"45ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\"}" },
    .touch_text = N_ ("Hold the ring on A’s line, then drag to B’s line, to send another message. "
                      "Are the events in order again?") },
  { NULL },
};

static const QuoSuggestion gossip_chain[] = {
  { N_ ("Drag from the ring along the dotted line, to partition the network at 20 ms. Who still "
        "hears the news?"),
    .actions = { "{\"at\": \"20ms\", \"do\": \"partition\", \"groups\": [[\"A\", \"B\", \"C\", "
                 "\"D\", \"E\", \"F\", \"G\", \"H\"], [\"I\", \"J\", \"K\", \"L\"]]}" },
    .touch_text = N_ ("Hold the ring, then drag along the dotted line, to partition the network at "
                      "20 ms. Who still hears the news?") },
  { N_ ("Right-click L, choose Update, and set news to “bye”. What does each side believe?"),
    .actions = { "{\"do\": \"update\", \"node\": \"L\", \"key\": \"news\", \"value\": \"bye\"}" },
    .touch_text
    = N_ ("Touch and hold L, choose Update, and set news to “bye”. What does each side believe?") },
  { N_ ("Click Heal. Which value wins, and in which round?"), .actions = { "{\"do\": \"heal\"}" },
    .touch_text = N_ ("Tap Heal. Which value wins, and in which round?") },
  { N_ ("Set Fanout to 2 in the sidebar. How many rounds does that save?"),
    .path = "/options/fanout", .value = "2", .name = N_ ("Set Fanout to 2") },
  { NULL },
};

static const QuoSuggestion last_writer_chain[] = {
  { N_ ("Drag alice’s write past bob’s. Which value wins now?"),
    .moved = "{\"at\": \"40ms\", \"do\": \"write\", \"client\": \"alice\"}",
    .past = 25 * QUO_MILLISECOND,
    .touch_text = N_ ("Hold alice’s write, then drag it past bob’s. Which value wins now?") },
  { N_ ("Click A, and set the offset of its clock to 50 ms. Can the earlier write win?"),
    .is_fresh = TRUE, .path = "/nodes/0/clock/offset", .value = "50ms",
    .name = N_ ("Advance A’s clock by 50 ms"),
    .touch_text
    = N_ ("Tap A, and set the offset of its clock to 50 ms. Can the earlier write win?") },
  { NULL },
};

static const QuoSuggestion multi_value_chain[] = {
  { N_ ("Drag bob’s write to after alice’s value has reached B. Do both values still remain?"),
    .moved = "{\"at\": \"150ms\", \"do\": \"write\", \"client\": \"bob\"}",
    .past = 120 * QUO_MILLISECOND,
    .touch_text = N_ ("Hold bob’s write, then drag it to after alice’s value has reached B. Do "
                      "both values still remain?") },
  { N_ ("Click the + at the end of alice’s lane, and send a write. What becomes of the two "
        "siblings?"),
    .is_fresh = TRUE,
    .actions = { "{\"do\": \"write\", \"client\": \"alice\", \"key\": \"x\", \"value\": 3}" },
    .touch_text = N_ ("Tap the + at the end of alice’s lane, and send a write. What becomes of the "
                      "two siblings?") },
  { NULL },
};

static const QuoSuggestion causal_chain[] = {
  { N_ ("Drag carol’s first read to 120 ms. Does she see the reply that has already arrived?"),
    .moved = "{\"at\": \"120ms\", \"do\": \"read\", \"client\": \"carol\"}",
    .past = 149 * QUO_MILLISECOND,
    .touch_text = N_ ("Hold carol’s first read, then drag it to 120 ms. Does she see the reply "
                      "that has already arrived?") },
  { N_ ("Set Reads to Wait in the sidebar. What does carol read now?"), .path = "/options/reads",
    .value = "block", .name = N_ ("Make reads wait") },
  { NULL },
};

static const QuoSuggestion quorum_chain[] = {
  { N_ ("Set the read quorum, R, to 1 in the sidebar. What does bob read?"),
    .path = "/options/read-quorum", .value = "1", .name = N_ ("Set R to 1") },
  { N_ ("Crash both B and C before alice writes. Does any operation succeed?"), .is_fresh = TRUE,
    .actions
    = { "{\"at\": \"10ms\", \"do\": \"crash\", \"node\": \"B\", \"in-flight\": \"lost\"}",
        "{\"at\": \"10ms\", \"do\": \"crash\", \"node\": \"C\", \"in-flight\": \"lost\"}" },
    .name = N_ ("Crash B and C") },
  { NULL },
};

static const QuoSuggestion backup_chain[] = {
  { N_ ("Drag the head of the arrow to B past bob’s read. What does bob read?"),
    .actions = { "{\"at\": \"76ms\", \"do\": \"delay\", \"by\": \"80ms\", \"message\": {\"kind\": "
                 "\"REPLICATE\", \"to\": \"B\"}}" },
    .touch_text
    = N_ ("Hold the head of the arrow to B, then drag it past bob’s read. What does bob read?") },
  { N_ ("With the + at the end of their lanes, crash A and promote B. Does B take over?"),
    .is_fresh = TRUE,
    .actions = { "{\"at\": \"200ms\", \"do\": \"crash\", \"node\": \"A\", \"in-flight\": \"lost\"}",
                 "{\"at\": \"220ms\", \"do\": \"promote\", \"node\": \"B\"}" },
    .name = N_ ("Crash A and promote B") },
  { NULL },
};

static const QuoSuggestion cache_chain[] = {
  { N_ ("Right-click the second update of the cache, and choose Drop. What does bob read?"),
    .actions = { "{\"at\": \"76ms\", \"do\": \"drop\", \"message\": {\"to\": \"cache\"}}" },
    .touch_text
    = N_ ("Touch and hold the second update of the cache, and choose Drop. What does bob read?") },
  { N_ ("Set Time to live to 50 ms in the sidebar. What does bob read now?"),
    .path = "/options/time-to-live", .value = "50ms", .name = N_ ("Expire entries after 50 ms") },
  { NULL },
};

static const QuoStarter starters[] = {
  { "start/two-phase-commit", "two-phase-commit", N_ ("Sequence diagram"),
    N_ ("In two-phase commit, all vote yes, so all commit."), &commit_tabs, commit_chain,
    "course/all-or-nothing", "start/empty/two-phase-commit" },
  { "start/raft", "raft", N_ ("Raft state transitions"),
    N_ ("A follower becomes leader and replicates a write."), &ring_tabs, raft_chain,
    "course/election", "start/empty/raft" },
  { "start/vector-clocks", "vector-clocks", N_ ("Vector clock timeline"),
    N_ ("Clocks reveal which events are concurrent."), &clock_tabs, clock_chain,
    "course/happened-before", "start/empty/vector-clocks" },
  { "start/gossip", "gossip", N_ ("Gossip spread"),
    N_ ("One update crosses a graph that you can drag."), &gossip_tabs, gossip_chain,
    "course/pass-it-on", "start/empty/gossip" },
  { "start/last-writer-wins", "replicated-register", N_ ("Last-writer-wins"),
    N_ ("Two writes conflict, and one wins."), &store_tabs, last_writer_chain,
    "course/last-writer-wins" },
  { "start/multi-value-register", "replicated-register", N_ ("Multi-value register"),
    N_ ("Two writes conflict, and both stay."), &store_tabs, multi_value_chain,
    "course/keep-both" },
  { "start/causal-store", "causal-store", N_ ("Causal store"),
    N_ ("A reply waits for the post it answers."), &store_tabs, causal_chain, "course/causal" },
  { "start/quorum-store", "quorum-store", N_ ("Quorums"), N_ ("Read and write share one replica."),
    &store_tabs, quorum_chain, "course/quorums" },
  { "start/primary-backup", "primary-backup", N_ ("Primary-backup"),
    N_ ("A read races with replication."), &store_tabs, backup_chain, "course/stale-read" },
  { "start/best-effort", "best-effort", N_ ("Cache"), N_ ("A read races with a cache update."),
    &store_tabs, cache_chain, "course/eventual" },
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

/* Returns whether @name, which may be NULL, is that of a leading starter's empty page. */
gboolean
quo_is_empty_page (const char *name)
{
  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    if (g_strcmp0 (starters[i].empty_page, name) == 0)
      return TRUE;
  return FALSE;
}

/* Returns the file of any starter or empty page: "start/raft", "start/empty/raft" or "paxos". */
char *
quo_starter_path (const char *name)
{
  const char *folder
    = quo_starter_find (name) != NULL || quo_is_empty_page (name) ? "" : "starters/";
  g_autofree char *file = g_strconcat (folder, name, QUO_SCENARIO_SUFFIX, NULL);

  return quo_data_path (file);
}

/* A protocol without a starter on the start page leads with the diagram of what it is about. */
const QuoTabs *
quo_protocol_tabs (const QuoDeclaration *declaration)
{
  static const QuoTabs of_order = { { "space-time", "figure", "sequence" }, NULL };
  static const QuoTabs of_commit = { { "sequence", "figure", "network" }, NULL };
  static const QuoTabs of_roles = { { "states", "figure", "network" }, NULL };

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

  return has_only_roles ? &of_roles : &store_tabs;
}

/* Returns the path of the starter or the bundled scenario that a link names. It is never one of the
 * user's files. */
char *
quo_bundled_find (const char *name, GError **error)
{
  g_assert (strchr (name, '.') == NULL);

  g_autofree char *file = g_strconcat ("scenarios/", name, QUO_SCENARIO_SUFFIX, NULL);
  gboolean is_starter = quo_starter_find (name) != NULL || quo_is_empty_page (name);
  g_autofree char *path = is_starter ? quo_starter_path (name) : quo_data_path (file);

  if (g_file_test (path, G_FILE_TEST_IS_REGULAR))
    return g_steal_pointer (&path);
  g_set_error (error, G_FILE_ERROR, G_FILE_ERROR_NOENT,
               _ ("This version of Quorate has no scenario named “%s”."), name);
  return NULL;
}
