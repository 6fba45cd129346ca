/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Expected cards follow from each scenario's script and latencies. */

#include "card-text.h"
#include "common/levels.h"
#include "common/sample.h"

#include <string.h>

#define MS QUO_MILLISECOND

#define SCENARIO(protocol, keys) "{ 'quorate': 1, 'protocol': '" protocol "', " keys " }"
#define DO(at, what, client, value) \
  "{ 'at': '" at "', 'do': '" what "', 'client': '" client "', 'key': 'k', 'value': '" value "' }"
#define READ(at, client) "{ 'at': '" at "', 'do': 'read', 'client': '" client "', 'key': 'k' }"
#define CAST             "'clients': [{ 'id': 'Alice', 'at': 'E' }, { 'id': 'Bob', 'at': 'W' }],"

/* Alice updates at 1 s and Bob at 3 s, in a partition that heals at 4 s. Then W sends first. */
#define CONFLICT(keys, offset, what, first, second)                                                \
  SCENARIO ("replicated-register", keys                                                            \
            ", 'until': '6s', 'nodes': [{ 'id': 'E', 'clock': { 'offset': '" offset "' } }, 'W']," \
            "'network': { 'latency': '100ms', 'client-latency': '60ms' }," CAST "'script': ["      \
            "{ 'at': '0s', 'do': 'partition', 'groups': [['E'], ['W']] },"                         \
            "{ 'at': '4s', 'do': 'heal' }, { 'at': '5500ms', 'do': 'crash', 'node': 'W' }," DO (   \
              "940ms", what, "Alice", first) "," DO ("2940ms", what, "Bob",                        \
                                                     second) "," READ ("5s", "Bob") "]")
#define WALL "'options': { 'clock': 'wall' }"

#define COMMIT(action)                                                                         \
  SCENARIO ("two-phase-commit",                                                                \
            "'until': '400ms', 'nodes': ['E', 'A', 'B', 'W'], 'disk': { 'sync': '8ms' },"      \
            "'network': { 'latency': '25ms' }, 'initial': { '@all': { 'store': { 'k': 'free' " \
            "} } }," CAST "'script': [" action "," DO ("20ms", "write", "Alice", "booked") "]")

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoCards *cards;
} Play;

static Play
play_run (QuoRun *run)
{
  return (Play){ run, quo_run_trace (run), quo_cards_new (run) };
}

static void
play_clear (Play *self)
{
  quo_cards_free (self->cards);
  quo_run_unref (self->run);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Play, play_clear)

#define PLAY(name, text) g_auto (Play) (name) = play_run (run_text (text))
#define assert_text(actual, expected)        \
  G_STMT_START                               \
  {                                          \
    g_autofree char *text_ = (actual);       \
    g_assert_cmpstr (text_, ==, (expected)); \
  }                                          \
  G_STMT_END
#define assert_card(play, node, ms, expected) \
  assert_text (card_text ((play).cards, node, (ms) *MS), expected)

/* The cargo of all messages that @node sends in an interval. */
static char *
list_cargo (const Play *play, guint node, int from_ms, int to_ms)
{
  GString *out = g_string_new (NULL);

  for (guint32 i = quo_trace_find (play->trace, from_ms * MS - 1);
       i < quo_trace_find (play->trace, to_ms * MS); i++)
    if (quo_trace_kind (play->trace, i) == QUO_EVENT_SEND
        && quo_trace_node (play->trace, i) == node)
      {
        g_autofree char *text = cargo_text (play->cards, i);

        g_string_append_printf (out, "%s%s", out->len > 0 ? ", " : "", text);
      }
  return finish_text (out);
}

static char *
first_merge (const Play *play, guint node, const char *key)
{
  QuoMerge merge;

  for (guint32 i = 0; i < quo_trace_length (play->trace); i++)
    if (quo_cards_merge (play->cards, i, key, &merge) && merge.node == node)
      return merge_text (&merge);
  return NULL;
}

static void
copy_travels_to_the_backup (void)
{
  PLAY (play,
        SCENARIO ("primary-backup",
                  "'until': '2s', 'nodes': ['E', 'W']," CAST
                  "'options': { 'replication': 'asynchronous', 'reads': 'local',"
                  "  'fail-over': 'manual' },"
                  "'network': { 'latency': '700ms', 'client-latency': '60ms' },"
                  "'initial': { '@all': { 'log': [{ 'key': 'k', 'value': 'Sat' }] } },"
                  "'script': [" DO ("1s", "write", "Alice", "Sun") "," READ ("1300ms", "Bob") "]"));
  g_autofree char *from_east = list_cargo (&play, 0, 1001, 1090);
  g_autofree char *from_west = list_cargo (&play, 1, 1301, 1390);

  assert_card (play, 0, 1400, "k: Sun log: k = Sat k = Sun/1");
  assert_card (play, 1, 1400, "k: Sat log: k = Sat");
  assert_text (list_cargo (&play, 2, 0, 2000), "Sun");
  assert_text (list_cargo (&play, 3, 0, 2000), "(read k)");
  g_assert_nonnull (strstr (from_east, "Sun"));
  g_assert_nonnull (strstr (from_east, "(done)"));
  g_assert_nonnull (strstr (from_west, "Sat"));
  g_assert_null (first_merge (&play, 1, NULL));

  /* W is stale, but has received nothing that it could be behind on. */
  for (guint node = 0; node < 2; node++)
    {
      QuoCard card;

      quo_cards_read (play.cards, node, &card);
      g_assert_cmpint (card.lag, ==, node == 0 ? -1 : 0);
    }
}

static void
coordinator_counts_a_no (void)
{
  PLAY (play, COMMIT ("{ 'at': '10ms', 'do': 'refuse', 'node': 'B' }"));

  assert_card (play, 0, 0, "");
  assert_card (play, 0, 40, "votes: ... 0/3");
  assert_card (play, 1, 50, "k: free locked booked? log: PREPARED?");
  assert_card (play, 1, 60, "k: free locked booked? log: PREPARED");
  assert_card (play, 0, 90, "log: ABORT votes: YNY 2/3");
  assert_card (play, 1, 400, "k: free log: PREPARED ABORT");
  assert_text (list_cargo (&play, 0, 0, 40), "PREPARE booked?, PREPARE booked?, PREPARE booked?");
  assert_text (list_cargo (&play, 1, 0, 70), "(YES)");
  assert_text (list_cargo (&play, 2, 0, 70), "(NO)");
  g_assert_false (quo_cards_node_parts (play.cards, 0) & QUO_CARD_VALUE);
  g_assert_false (quo_cards_node_parts (play.cards, 1) & QUO_CARD_TALLY);
}

static void
crash_erases_only_volatile_parts (void)
{
  PLAY (play, COMMIT ("{ 'at': '70ms', 'do': 'crash', 'node': ['E', 'A'], 'lasts': '200ms' }"));

  assert_card (play, 0, 100, "votes: ... 0/3 lost: tally role");
  assert_card (play, 1, 100, "k: free booked? log: PREPARED lost: role");
  assert_card (play, 0, 270, "");
  assert_card (play, 1, 270, "k: free locked booked? log: PREPARED");
}

/* Alice writes at E. Then E and W crash, and later E loses its disk. */
static void
only_what_no_restart_restores_is_lost (void)
{
  static const struct
  {
    const char *protocol;
    gboolean is_lost_at_w;
  } cases[] = { { "raft" },         { "multi-paxos" },      { "primary-backup" },
                { "causal-store" }, { "causal-broadcast" }, { "gossip", TRUE } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *json
        = g_strdup_printf (SCENARIO ("%s", "'until': '9s', 'nodes': ['E', 'W', 'X']," CAST
                                           "'script': [%s,"
                                           "{ 'at': '7s', 'do': 'crash', 'node': ['E', 'W'] },"
                                           "{ 'at': '8s', 'do': 'lose-disk', 'node': 'E' }]"),
                           cases[i].protocol, DO ("2s", "write", "Alice", "v"));
      PLAY (play, json);

      g_test_message ("%s", cases[i].protocol);
      quo_cards_seek (play.cards, 7500 * MS);
      g_assert_false (quo_cards_lost_at_crash (play.cards, 0, "k"));
      g_assert_cmpint (quo_cards_lost_at_crash (play.cards, 1, "k"), ==, cases[i].is_lost_at_w);
      quo_cards_seek (play.cards, 8000 * MS);
      g_assert_true (quo_cards_lost_at_crash (play.cards, 0, "k"));
    }
}

static void
transaction_locks_each_key (void)
{
  PLAY (play,
        SCENARIO ("two-phase-commit",
                  "'until': '1s', 'nodes': ['E', 'W'], 'network': { 'latency': '25ms' }," CAST
                  "'script': [" DO ("0s", "transaction", "Alice", "write x 1, write y 2") "]"));

  assert_card (play, 1, 50, "x: locked 1? y: locked 2? log: PREPARED");
  assert_card (play, 1, 1000, "x: 1 y: 2 log: PREPARED COMMIT");
}

static void
raft_shows_votes_and_commitment (void)
{
  PLAY (play, RAFT ("'until': '1s', 'disk': { 'sync': '2ms' }," ALICE "'script': [" ELECT
                    "," DO ("300ms", "write", "alice",
                            "1") ", { 'at': '400ms', 'do': 'crash', 'node': 'A' }],"));
  g_autofree char *sent = list_cargo (&play, 0, 300, 315);
  QuoCard card;

  assert_card (play, 0, 2, "k: votes: ... 0/2");
  assert_card (play, 0, 10, "k: votes: Y.. 1/2");
  assert_card (play, 0, 26, "k: log: no-op/1? votes: YY. 2/2");
  assert_card (play, 0, 315, "k: log: no-op/1 k = 1/1? votes: YYY 3/2");
  assert_card (play, 0, 450, "k: log: no-op/1 k = 1/1 lost: value role");
  assert_card (play, 1, 399, "k: 1 log: no-op/1 k = 1/1");
  assert_text (list_cargo (&play, 1, 0, 20), "(vote granted)");
  g_assert_nonnull (strstr (sent, "k = 1/1?, k = 1/1?"));

  /* B restarts its timer when it votes, at 13 ms, for 150 to 300 ms. */
  quo_cards_seek (play.cards, 20 * MS);
  quo_cards_read (play.cards, 1, &card);
  g_assert_cmpstr (card.role, ==, "follower");
  g_assert_cmpstr (card.term_text, ==, "term 1");
  g_assert_cmpint (card.timer_start, ==, 13 * MS);
  g_assert_true (card.timer_end >= 163 * MS && card.timer_end <= 313 * MS);
}

static void
fast_clock_wins (void)
{
  PLAY (play, CONFLICT (WALL, "5s", "write", "Sun", "Mon"));
  PLAY (tie, CONFLICT (WALL, "2s", "write", "Sun", "Mon"));
  QuoCard card;

  assert_card (play, 1, 3500, "k: Mon@3 s");
  assert_card (play, 1, 6000, "k: Sun@6 s");
  assert_text (first_merge (&play, 1, NULL),
               "the greater timestamp wins: Sun@6 s + Mon@3 s! = Sun@6 s");
  assert_text (first_merge (&tie, 0, "k"),
               "the writer’s ID breaks the tie: Mon@3 s + Sun@3 s! = Mon@3 s");
  g_assert_null (first_merge (&play, 1, "other"));
  g_assert_cmpstr (quo_cards_stamp (play.cards, "k", "Mon"), ==, "3 s");
  quo_cards_seek (play.cards, 4200 * MS);
  quo_cards_read (play.cards, 0, &card);
  g_assert_cmpint (card.clock, ==, 9200 * MS);
  g_assert_cmpint (card.clock_offset, ==, 5000 * MS);
  g_assert_true (quo_cards_default_parts (play.cards) & QUO_CARD_CLOCK);
}

static void
clock_follows_jumps_and_drift (void)
{
  PLAY (play, SCENARIO ("vector-clocks",
                        "'until': '3s', 'nodes': [{ 'id': 'A', 'clock': { 'drift': 0.01 } }, 'B'],"
                        "'script': [{ 'at': '1s', 'do': 'skew', 'node': 'B', 'by': '-300ms' }]"));
  QuoCard card;

  for (guint i = 0; i < 4; i++)
    {
      quo_cards_seek (play.cards, i < 2 ? 2000 * MS : 500 * MS);
      quo_cards_read (play.cards, i % 2, &card);
      g_assert_cmpint (card.clock_offset, ==, ((int[]){ 20, -300, 5, 0 })[i] * MS);
    }
}

static void
siblings_and_counters_merge (void)
{
  PLAY (both, CONFLICT ("'options': { 'type': 'multi-value' }", "0s", "write", "Sun", "a | b"));
  PLAY (max, CONFLICT ("'options': { 'type': 'g-counter' }", "0s", "add", "2", "3"));
  PLAY (sum, CONFLICT ("'options': { 'type': 'g-counter' }, 'fault': 'merge-by-sum'", "0s", "add",
                       "2", "3"));
  PLAY (set, CONFLICT ("'options': { 'type': 'or-set' }", "0s", "add", "milk", "tea"));
  g_autofree char *added = first_merge (&sum, 1, NULL);
  QuoDatum datum;

  quo_cards_seek (both.cards, 5000 * MS);
  quo_cards_read_key (both.cards, 1, "k", &datum);
  g_assert_cmpuint (datum.values.n, ==, 2);
  g_assert_cmpstr (datum.values.at[1].value, ==, "a | b");
  assert_text (first_merge (&both, 0, NULL),
               "concurrent values are all kept: a | b + Sun = Sun a | b");
  assert_text (first_merge (&max, 0, NULL),
               "each share keeps the maximum: 3 [0 3] + 2 [2 0] = 5 [2 3]");
  assert_card (max, 1, 6000, "k: 5 [2 3]");
  assert_text (list_cargo (&max, 2, 0, 2000), "+2");
  g_assert_true (g_str_has_prefix (added, "the shares are added: "));
  assert_card (set, 0, 5000, "k: milk tea");
  assert_text (first_merge (&set, 0, NULL),
               "an add wins over a concurrent remove: tea + milk = milk tea");
}

/* Alice and Bob update the same key at once. Versions with equal counters are ordered by node. */
#define RACE(protocol)                                                                         \
  SCENARIO (protocol,                                                                          \
            "'until': '5s', 'nodes': ['E', 'W'], 'network': { 'latency': '100ms' }," CAST      \
            "'script': [" DO ("10ms", "write", "Alice", "old") "," DO ("10ms", "write", "Bob", \
                                                                       "new") "]")

static void
the_newer_version_wins (void)
{
  PLAY (gossip, RACE ("gossip"));
  g_autofree char *pushed = first_merge (&gossip, 0, "k");

  g_assert_true (g_pattern_match_simple ("the newer version wins: new + *old* = new", pushed));
}

static void
other_fields_are_shown_as_keys (void)
{
  PLAY (bully, SCENARIO ("bully", "'until': '5s', 'nodes': ['A', 'B', 'C']"));
  PLAY (swim, SCENARIO ("swim", "'until': '60s', 'nodes': ['A', 'B', 'C'],"
                                "'script': [{ 'at': '1s', 'do': 'crash', 'node': 'C' }]"));
  QuoDatum datum;

  quo_cards_seek (bully.cards, 5000 * MS);
  quo_cards_read_key (bully.cards, 0, "leader", &datum);
  g_assert_cmpstr (datum.values.at[0].text, ==, "C");
  quo_cards_seek (swim.cards, 60000 * MS);
  quo_cards_read_key (swim.cards, 0, "declared dead", &datum);
  g_assert_cmpuint (datum.values.n, ==, 1);
  g_assert_cmpstr (datum.values.at[0].text, ==, "C");
}

static void
vectors_and_their_values_merge (void)
{
  PLAY (play, SCENARIO ("vector-clocks",
                        "'until': '1s', 'nodes': ['A', 'B'], 'network': { 'latency': '100ms' },"
                        "'script': [{ 'at': '50ms', 'do': 'update', 'node': 'A', 'value': 'red' },"
                        "  { 'at': '100ms', 'do': 'send', 'node': 'A', 'to': 'B' },"
                        "  { 'at': '150ms', 'do': 'update', 'node': 'B', 'value': 'blue' }]"));

  assert_text (list_cargo (&play, 0, 0, 1000), "red<0 [2 0]");
  assert_card (play, 1, 300, "value: red<0 blue<1 [2 2]");
  assert_text (first_merge (&play, 1, ""),
               "take each maximum, then count this event: [2 0] + [0 1] = [2 2]");
  assert_text (first_merge (&play, 1, NULL),
               "concurrent values are all kept: red<0 + blue<1 = red<0 blue<1");
}

static void
later_write_replaces_what_it_saw (void)
{
  PLAY (play, SCENARIO ("vector-clocks",
                        "'until': '1s', 'nodes': ['A', 'B'], 'network': { 'latency': '10ms' },"
                        "'script': [{ 'at': '50ms', 'do': 'update', 'node': 'A', 'value': 'red' },"
                        "  { 'at': '100ms', 'do': 'send', 'node': 'A', 'to': 'B' },"
                        "  { 'at': '150ms', 'do': 'update', 'node': 'B', 'value': 'blue' },"
                        "  { 'at': '200ms', 'do': 'send', 'node': 'B', 'to': 'A' }]"));

  assert_text (first_merge (&play, 0, NULL),
               "a write replaces the values that it saw: blue<1 + red<0! = blue<1");
}

static void
imported_log_has_only_its_vectors (void)
{
  const char *log = "(?<host>\\S+) (?<clock>{.*})\\n(?<event>.*)\n\n"
                    "a {\"a\":1}\nping\nb {\"a\":1,\"b\":1}\npong\n";
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_SHIVIZ };
  g_auto (Play) play = play_run (
    quo_run_new_from_evidence (quo_evidence_read ("test", log, strlen (log), &options, NULL)));

  g_assert_cmpuint (quo_cards_offered_parts (play.cards), ==, QUO_CARD_CELLS);
  assert_text (card_text (play.cards, 1, quo_run_end (play.run)), "[1 1]");
  g_assert_null (first_merge (&play, 1, NULL));
}

static void
reply_is_held_back (void)
{
  PLAY (play,
        SCENARIO ("causal-broadcast",
                  "'until': '400ms', 'options': { 'recovery': 'off' }, 'nodes': ['A', 'B', 'C'],"
                  "'network': { 'latency': '30ms',"
                  "  'links': [{ 'from': 'A', 'to': 'C', 'latency': '200ms' }] },"
                  "'script': [{ 'at': '50ms', 'do': 'broadcast', 'node': 'A', 'value': 'Lunch' },"
                  "  { 'at': '110ms', 'do': 'broadcast', 'node': 'B', 'value': 'Yes' }]"));

  assert_text (list_cargo (&play, 1, 0, 400), "Yes<1 [1 1 0], Yes<1 [1 1 0]");
  assert_card (play, 2, 200, "held: Yes<1? [0 0 0]");
  assert_card (play, 2, 400, "log: Lunch<0 Yes<1 [1 1 0]");
}

/* With "contact": "quorum", exactly the members of the write quorum store the value. */
static void
quorums_explain_each_read (void)
{
  for (guint i = 0; i < 25; i++)
    {
      guint sizes[] = { i / 5 + 1, i % 5 + 1 }, members[2] = { 0 }, n = 0;
      g_autofree char *text = g_strdup_printf (
        SCENARIO ("quorum-store",
                  "'seed': %u, 'until': '1s', 'nodes': ['E', 'B', 'C', 'D', 'W']," CAST
                  "'options': { 'replicas': 5, 'write-quorum': %u, 'read-quorum': %u,"
                  "  'contact': 'quorum', 'read-repair': 'off' }, 'network': { 'latency': '10ms' },"
                  "'script': [" DO ("100ms", "write", "Alice", "Sun") "," READ ("400ms",
                                                                                "Bob") "]"),
        i, sizes[0], sizes[1]);
      PLAY (play, text);
      QuoCardQuorum quorum;
      QuoDatum datum;

      for (guint32 event = 0; event < quo_trace_length (play.trace); event++)
        {
          quo_cards_seek (play.cards, 99 * MS);
          g_assert_false (quo_cards_quorum (play.cards, event, &quorum));
          quo_cards_seek (play.cards, 1000 * MS);
          if (!quo_cards_quorum (play.cards, event, &quorum))
            continue;
          g_assert_true (n < 2 && quorum.is_complete && quorum.is_write == (n == 0));
          g_assert_cmpuint (quorum.n, ==, sizes[n]);
          for (guint j = 0; j < quorum.n; j++)
            members[n] |= 1u << quorum.members[j];
          n++;
        }
      g_assert_cmpuint (n, ==, 2);
      for (guint node = 0; node < 5; node++)
        {
          quo_cards_read_key (play.cards, node, "k", &datum);
          g_assert_cmpuint (datum.values.n, ==, members[0] >> node & 1);
        }

      g_autofree char *replies = list_cargo (&play, 4, 400, 1000);

      g_assert_true (g_str_has_suffix (replies, members[0] & members[1] ? "Sun" : "(empty)"));
    }
}

static void
check_card (const Play *play, guint node, QuoTime time)
{
  QuoCard card;

  g_free (card_text (play->cards, node, time));
  quo_cards_read (play->cards, node, &card);
  g_assert_true (card.lost == 0 || card.life == QUO_LIFE_DOWN);
  if (card.timer_end != QUO_TIME_NEVER)
    g_assert_true (card.timer_start <= time && time < card.timer_end);
  if (card.is_leading && card.term != 0 && card.tally.n > 0
      && !quo_scenario_has_mistakes (quo_run_scenario (play->run)))
    g_assert_cmpuint (card.tally.n_yes, >=, card.tally.needed);
}

/* A merge invents no value, and one that changes nothing loses no stored value. */
static void
check_merge (const QuoMerge *merge)
{
  g_autoptr (GHashTable) inputs = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < merge->arrived.values.n; i++)
    g_hash_table_add (inputs, (gpointer) merge->arrived.values.at[i].value);
  for (guint i = 0; i < merge->stored.values.n; i++)
    {
      g_hash_table_add (inputs, (gpointer) merge->stored.values.at[i].value);
      g_assert_true (merge->has_changed || !merge->stored.values.at[i].is_loser);
    }
  if (merge->result.cells.n == 0 && merge->arrived.values.n_omitted == 0
      && merge->stored.values.n_omitted == 0)
    for (guint i = 0; i < merge->result.values.n; i++)
      g_assert_true (g_hash_table_contains (inputs, merge->result.values.at[i].value));
}

static void
bundled_scenario_has_cards (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

  if (quo_scenario_n_nodes (scenario) > QUO_ITEMS_MAX)
    return;

  g_auto (Play) play = play_run (scenario_run (scenario));
  guint parts = quo_cards_default_parts (play.cards);
  guint32 n_events = quo_trace_length (play.trace);
  QuoMerge merge;

  g_assert_cmpuint (parts & ~quo_cards_offered_parts (play.cards), ==, 0);
  g_assert_cmpint (__builtin_popcount (parts
                                       & (QUO_CARD_VALUE | QUO_CARD_LOG | QUO_CARD_TALLY
                                          | QUO_CARD_CELLS | QUO_CARD_CLOCK)),
                   <=, 3);
  for (guint32 i = 0; i < n_events; i += 1 + n_events / 500)
    {
      guint node = quo_trace_node (play.trace, i);

      if (node < quo_trace_n_nodes (play.trace))
        check_card (&play, node, quo_trace_time (play.trace, i));
      if (quo_trace_kind (play.trace, i) == QUO_EVENT_SEND)
        {
          g_autofree char *text = cargo_text (play.cards, i);

          g_assert_cmpstr (text, !=, "()");
        }
      if (quo_cards_merge (play.cards, i, NULL, &merge))
        check_merge (&merge);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");

  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/programs"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/course"));
  sample_array (paths, 5);
  g_test_add_func ("/cards/copy-travels-to-the-backup", copy_travels_to_the_backup);
  g_test_add_func ("/cards/coordinator-counts-a-no", coordinator_counts_a_no);
  g_test_add_func ("/cards/crash-erases-only-volatile-parts", crash_erases_only_volatile_parts);
  g_test_add_func ("/cards/only-what-no-restart-restores-is-lost",
                   only_what_no_restart_restores_is_lost);
  g_test_add_func ("/cards/transaction-locks-each-key", transaction_locks_each_key);
  g_test_add_func ("/cards/raft-shows-votes-and-commitment", raft_shows_votes_and_commitment);
  g_test_add_func ("/cards/fast-clock-wins", fast_clock_wins);
  g_test_add_func ("/cards/clock-follows-jumps-and-drift", clock_follows_jumps_and_drift);
  g_test_add_func ("/cards/siblings-and-counters-merge", siblings_and_counters_merge);
  g_test_add_func ("/cards/the-newer-version-wins", the_newer_version_wins);
  g_test_add_func ("/cards/other-fields-are-shown-as-keys", other_fields_are_shown_as_keys);
  g_test_add_func ("/cards/vectors-and-their-values-merge", vectors_and_their_values_merge);
  g_test_add_func ("/cards/later-write-replaces-what-it-saw", later_write_replaces_what_it_saw);
  g_test_add_func ("/cards/imported-log-has-only-its-vectors", imported_log_has_only_its_vectors);
  g_test_add_func ("/cards/reply-is-held-back", reply_is_held_back);
  g_test_add_func ("/cards/quorums-explain-each-read", quorums_explain_each_read);
  for (guint i = 0; i < paths->len; i++)
    scenario_add_case ("/cards", g_ptr_array_index (paths, i), "has-cards",
                       bundled_scenario_has_cards);
  return g_test_run ();
}
