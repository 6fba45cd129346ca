/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a protocol gives to the engine is as long as it declared, or is refused. */

#include "chatter.h"

static const QuoFieldSpec fields[] = {
  { "seen", "", QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
    { "from", QUO_TYPE_INT }, { { "a", QUO_TYPE_INT }, { "b", QUO_TYPE_INT } } },
  { NULL }
};

typedef struct { gint64 a; } Single;
typedef struct QUO_PAYLOAD { gint64 a, b; } Pair;
typedef struct { gint64 a, b, c; } Triple;

static const QuoMessageSpec messages[] = {
  { .id = "Pair", .label = "Pair", .summary = "",
    .fields = { QUO_MEMBER (Pair, a, "a", QUO_TYPE_INT), QUO_MEMBER (Pair, b, "b", QUO_TYPE_INT) },
    .row = { QUO_MEMBER (Pair, a, "c", QUO_TYPE_INT), QUO_MEMBER (Pair, b, "d", QUO_TYPE_INT) } },
  { .id = "Bare", .label = "Bare", .summary = "" },
  { NULL }
};

static const QuoNoteSpec notes[] = {
  { .id = "two", .label = "two {a} {b}", .summary = "",
    .fields = { { "a", QUO_TYPE_INT }, { "b", QUO_TYPE_INT } } },
  { NULL }
};

static const QuoWriteSpec writes[] = { { "write", "", TRUE }, { NULL } };

static const QuoDeclaration declaration = {
  .id = "lengths",
  .fields = fields,
  .messages = messages,
  .notes = notes,
  .writes = writes,
};

/* Runs @start at one of two nodes and returns what the trace has of it. */
static QuoTrace *
run (void (*start) (QuoNode *node, gpointer state))
{
  QuoBehaviour behaviour = { .state_size = 8, .start = start };
  g_autoptr (QuoSimConfig) config = quo_sim_config_new (&declaration, &behaviour, 2);
  g_autoptr (QuoSim) sim = quo_sim_new (config);

  quo_sim_run (sim, QUO_SECOND, 0, NULL);

  return quo_trace_ref (quo_sim_trace (sim));
}

static guint
count (QuoTrace     *trace,
       QuoEventKind  kind)
{
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    n += quo_trace_kind (trace, i) == kind;

  return n;
}

static void
start_short (QuoNode  *node,
             gpointer  state)
{
  const gint64 one[] = { 1 };
  const Pair *two = &(Pair) { .a = 1, .b = 2 };

  if (quo_node_index (node) != 0)
    return;

  g_test_expect_message ("quorate", G_LOG_LEVEL_CRITICAL,
                         "lengths: Pair takes 2 values, but 1 were given");
  quo_node_send (node, 1, 0, &(Single) { 1 });
  g_test_expect_message ("quorate", G_LOG_LEVEL_CRITICAL,
                         "lengths: Pair takes 2 values, but 0 were given");
  quo_node_send (node, 1, 0, NULL);
  g_test_expect_message ("quorate", G_LOG_LEVEL_CRITICAL,
                         "lengths: Pair takes 2 values, but 1 were given");
  quo_node_send_rows (node, 1, 0, two, &(Single) { 1 }, 1);
  g_test_expect_message ("quorate", G_LOG_LEVEL_CRITICAL,
                         "lengths: two takes 2 values, but 1 were given");
  quo_node_note (node, 0, one);
  g_test_expect_message ("quorate", G_LOG_LEVEL_CRITICAL,
                         "lengths: seen takes 2 values, but 1 were given");
  quo_node_set_row (node, 0, 1, (gint64[]) { 1 });
  g_test_expect_message ("quorate", G_LOG_LEVEL_CRITICAL,
                         "lengths: Pair takes 2 values, but 3 were given");
  quo_node_send (node, 1, 0, &(Triple) { .a = 1, .b = 2 });
  g_test_expect_message ("quorate", G_LOG_LEVEL_CRITICAL,
                         "lengths: Pair takes 2 values, but 3 were given");
  quo_node_send_rows (node, 1, 0, two, &(Triple) { 0 }, 1);
  g_test_assert_expected_messages ();
}

static void
test_short (void)
{
  g_autoptr (QuoTrace) trace = run (start_short);
  QuoChangeReader changes;
  QuoChange change;

  g_assert_cmpuint (count (trace, QUO_EVENT_SEND), ==, 0);
  g_assert_cmpuint (count (trace, QUO_EVENT_NOTE), ==, 0);
  quo_trace_changes (trace, 0, &changes);
  g_assert_false (quo_change_reader_next (&changes, &change));
}

static void
start_whole (QuoNode  *node,
             gpointer  state)
{
  const Pair two = { .a = 1, .b = 2 };
  const Pair buffer[6] = { { .a = 3, .b = 4 } };
  const Pair *pointer = buffer;

  if (quo_node_index (node) != 0)
    return;

  quo_node_send (node, 1, 0, &two);
  quo_node_send (node, 1, 0, pointer);
  quo_node_send (node, 1, 1, NULL);
  quo_node_send_rows (node, 1, 0, buffer, buffer, 3);
  quo_node_note (node, 0, (gint64[]) { 5, 6 });
  quo_node_set_row (node, 0, 1, (gint64[]) { 7, 8 });
}

static void
test_whole (void)
{
  g_autoptr (QuoTrace) trace = run (start_whole);

  g_assert_cmpuint (count (trace, QUO_EVENT_SEND), ==, 4);
  g_assert_cmpuint (count (trace, QUO_EVENT_NOTE), ==, 1);
}

#define N_WRITES 40

/* What the callbacks below have seen. */
static struct
{
  gint64 n_items;
  gint64 n_facts;
  guint  n_facts_max; /* in one step */
  guint  n_restarts;
} seen;

static void
start_writes (QuoNode  *node,
              gpointer  state)
{
  quo_node_set_row (node, 0, 5, &(Pair) { .b = 8 });
  g_assert_cmpint (quo_node_cell (node, 0, 5, 1), ==, 8);
  quo_node_clear_rows (node, 0);
  g_assert_cmpint (quo_node_cell (node, 0, 5, 1), ==, 0);
  quo_node_set_row (node, 0, 6, &(Pair) { .b = 9 });
  for (gint64 i = 0; i < N_WRITES; i++)
    quo_node_sync_item (node, 0, &(Pair) { .b = i }, sizeof (Pair));
}

static void
restart_writes (QuoNode  *node,
                gpointer  state)
{
  seen.n_restarts++;
  g_assert_cmpuint (quo_table_n_rows (quo_node_table (node, 0)), ==, 0);
  start_writes (node, state);
}

static void
synced (QuoNode       *node,
        gpointer       state,
        guint          write,
        gconstpointer  item)
{
  const Pair *pair = item;

  g_assert_cmpint (pair->b, ==, seen.n_items++);
  quo_node_tell (node, &(Triple) { .c = pair->b });
}

static void
check (QuoCluster *cluster,
       gpointer    ghost,
       guint       node)
{
  guint n;
  const Triple *facts = quo_cluster_facts (cluster, Triple, &n);

  for (guint i = 0; i < n; i++)
    g_assert_cmpint (facts[i].c, ==, seen.n_facts++);
  g_assert_cmpint (seen.n_facts, ==, seen.n_items);
  seen.n_facts_max = MAX (seen.n_facts_max, n);
}

/* The node crashes before its first writes end, and then begins them again. */
static void
test_items (void)
{
  QuoBehaviour behaviour = {
    .state_size = 8, .kept_tables = 1 << 0, .start = start_writes,
    .restart = restart_writes, .synced = synced, .check = check
  };
  g_autoptr (QuoSimConfig) config = quo_sim_config_new (&declaration, &behaviour, 1);
  g_autoptr (QuoSim) sim = NULL;
  QuoAction *crash = quo_sim_config_add_action (config, QUO_ACTION_CRASH,
                                                QUO_MILLISECOND);

  crash->node.index = 0;
  crash->lasts = QUO_MILLISECOND;
  config->disk.sync = quo_distribution_new_uniform (10 * QUO_MILLISECOND,
                                                    90 * QUO_MILLISECOND);
  sim = quo_sim_new (config);
  quo_sim_run (sim, QUO_SECOND, 0, NULL);
  g_assert_cmpuint (seen.n_restarts, ==, 1);
  g_assert_cmpint (seen.n_facts, ==, N_WRITES);
  /* Some write has overtaken another. */
  g_assert_cmpuint (seen.n_facts_max, >, 1);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/sim/node/an-array-shorter-than-declared-is-refused",
                   test_short);
  g_test_add_func ("/core/sim/node/an-array-that-is-long-enough-is-taken",
                   test_whole);
  g_test_add_func ("/core/sim/node/items-and-facts-come-once-and-in-order",
                   test_items);

  return g_test_run ();
}
