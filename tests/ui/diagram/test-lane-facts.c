/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A figure shows every open transaction of a node, and something that each partition blocks. */

#include "figure-fixture.h"
#include "picture.h"
#include "replayed-role.h"

#include "common/sample.h"
#include "contract/work-meaning.h"
#include "run/index.h"
#include "trace/scan.h"

#include <string.h>

static QuoRun *
run_transactions (guint seed, int n)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  g_autoptr (GString) json = g_string_new (NULL);

  g_string_printf (json,
                   "{'quorate': 1, 'protocol': '%s-phase-commit', 'nodes': ['C', 'P'],"
                   " 'until': '2s', 'network': {'latency': '20ms'}, 'clients': ["
                   " {'id': 'c0', 'at': 'C'}, {'id': 'c1', 'at': 'C'}, {'id': 'c2', 'at': 'C'},"
                   " {'id': 'c3', 'at': 'C'}, {'id': 'c4', 'at': 'C'}], 'script': [",
                   seed % 3 == 0 ? "three" : "two");
  for (int i = 0; i < n; i++)
    g_string_append_printf (
      json, "%s{'at': '%dms', 'do': 'write', 'client': 'c%d', 'key': 'k%d', 'value': 1}",
      i > 0 ? ", " : "", 10 + 6 * i + g_rand_int_range (random, 0, 5), i, i);
  if (seed % 2 == 0)
    g_string_append_printf (json, ", {'at': '%dms', 'do': 'crash', 'node': 'C', 'lasts': '300ms'}",
                            g_rand_int_range (random, 45, 70));
  return fixture_run (g_string_append (json, "]}")->str);
}

/* Whether @text, such as "committed T1, wait T2, T3", gives @transaction the role @id. */
static gboolean
gives_role (const char *text, const char *id, gint64 transaction)
{
  g_autofree char *pattern
    = g_strdup_printf ("(^|, )\\Q%s\\E (T\\d+, )*T%" G_GINT64_FORMAT "\\b", id, transaction);

  return g_regex_match_simple (pattern, text, 0, 0);
}

/* Whether @text names each undecided transaction of @node, and gives none a wrong role. */
static gboolean
describes_node (const char *text, QuoReplay *replay, guint node)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  int field
    = quo_declaration_find_field (declaration, quo_semantics_of (declaration)->work->phases);
  const QuoTable *phases = quo_replay_table (replay, node, (guint) field);
  guint n_named = 0;

  for (guint i = 0; phases != NULL && i < quo_table_n_rows (phases); i++)
    {
      gint64 transaction = 0;

      quo_table_nth (phases, i, &transaction);

      const QuoRoleSpec *role = &declaration->roles[replayed_role (replay, node, transaction)];
      gboolean is_open = role->meaning != QUO_MEANS_COMMITTED && role->meaning != QUO_MEANS_ABORTED;

      if (gives_role (text, role->id, transaction))
        n_named++;
      else if (is_open)
        return FALSE;
    }
  for (const char *name = text; (name = strstr (name, " T")) != NULL; name++)
    n_named--;
  return n_named == 0;
}

/* Several bands can begin at one time, so each may describe any state that its node has then. */
static void
check_band (const Figure *figure, const PictureMark *band)
{
  QuoTrace *trace = quo_run_trace (figure->run);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (figure->run);

  for (guint32 i = band->event; i < quo_trace_find (trace, quo_trace_time (trace, band->event));
       i++)
    {
      quo_replay_seek (replay, i + 1);
      if (describes_node (band->text, replay, quo_trace_node (trace, band->event)))
        return;
    }
  g_error ("event %u: the band “%s” is wrong", band->event, band->text);
}

/* The lane of the coordinator, which stores nothing, shows a commit when it happens, as a label or
 * in a band. */
static void
check_commits (const Figure *figure, const GArray *bands)
{
  QuoTrace *trace = quo_run_trace (figure->run);
  QuoNote note;

  quo_each_note (commit, trace, QUO_MEANS_COMMITTED, 0, &note)
    {
      QuoBox label;
      gboolean is_shown
        = quo_trace_node (trace, commit) != 0
          || quo_scene_get_id_bounds (figure->scene, quo_thing_id (QUO_THING_EVENT, commit),
                                      &label);

      quo_each (const PictureMark, band, bands)
        is_shown |= band->event != QUO_NO_EVENT && quo_trace_node (trace, band->event) == 0
                    && quo_trace_time (trace, band->event) == quo_trace_time (trace, commit)
                    && gives_role (band->text, "committed", note.number);
      if (!is_shown)
        g_error ("no band shows the commit at event %u:%s", commit, figure->texts);
    }
}

static void
check_transactions (const Figure *figure)
{
  g_autoptr (GArray) bands = picture_list (figure->scene, QUO_LANDMARK_BAND);

  quo_each (const PictureMark, band, bands)
    if (band->event != QUO_NO_EVENT && strstr (band->text, " T") != NULL)
      {
        picture_count ("shared bands", strchr (band->text, ',') != NULL);
        check_band (figure, band);
      }
  check_commits (figure, bands);
}

static void
bands_name_every_open_transaction (void)
{
  for (guint seed = 1; seed <= sample_size (6, 120); seed++)
    {
      g_auto (Figure) figure
        = draw (run_transactions (seed, seed % 4 < 2 ? 3 : 2), (QuoPicture){ 0 });

      g_test_message ("seed %u", seed);
      check_transactions (&figure);
    }
}

static void
doubt_outlasts_the_next_transaction (void)
{
  g_auto (Figure) figure = draw_case ("overlap");

  check_transactions (&figure);
  assert_says (&figure, "prepared T1, T2");
  assert_says (&figure, "committed T1, wait T2");
  /* The chips of a participant show its outcomes. */
  assert_omits (&figure, "committed T1, prepared T2");
}

static void
labelled_abort_is_not_repeated (void)
{
  g_auto (Figure) figure = draw (
    fixture_run (
      "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P'], 'until': '1s',"
      " 'network': {'latency': '20ms'},"
      " 'clients': [{'id': 'ann', 'at': 'C'}, {'id': 'ben', 'at': 'C'}], 'script': ["
      " {'at': '10ms', 'do': 'transaction', 'client': 'ann', 'value': 'read x, write x 1'},"
      " {'at': '12ms', 'do': 'transaction', 'client': 'ben', 'value': 'read x, write x 2'}]}"),
    (QuoPicture){ 0 });

  assert_says (&figure, "aborts T2");
  assert_omits (&figure, "aborted T2");
}

static void
outcome_lasts_until_the_next_change (void)
{
  g_auto (Figure) figure = draw (run_transactions (1, 3), (QuoPicture){ 0 });

  assert_says (&figure, "committed T2, wait T3");
  assert_omits (&figure, "committed T2, T3");
}

static void
long_list_is_cut (void)
{
  g_auto (Figure) figure = draw (run_transactions (1, 5), (QuoPicture){ 0 });

  assert_says (&figure, "wait T1, T2, T3, T5, …");
}

/* Counts the drawn messages from @from that a partition or a cut blocks. */
static guint
count_blocked (const Figure *figure, guint from)
{
  g_autoptr (GArray) arrows = picture_list (figure->scene, QUO_LANDMARK_MESSAGE);
  QuoFlight flight;
  guint n = 0;

  quo_each (const PictureMark, arrow, arrows)
    n += quo_trace_flight (quo_run_index (figure->run), arrow->event, &flight)
         && flight.from == from && flight.fate == QUO_FLIGHT_LOST && flight.loss == QUO_LOSS_CUT;
  return n;
}

static void
partition_blocks_one_message_each_way (void)
{
  g_auto (Figure) figure = draw_case ("blocked-sync");

  g_assert_cmpuint (count_blocked (&figure, 0), ==, 1);
  g_assert_cmpuint (count_blocked (&figure, 1), ==, 1);
}

/* The leader's heartbeats to C are lost too, before the write. */
static void
drawn_loss_is_enough (void)
{
  g_auto (Figure) figure
    = draw (fixture_run (
              "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '320ms',"
              " 'network': {'latency': '5ms'}, 'clients': [{'id': 'ann', 'at': 'A'}], 'script': ["
              " {'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
              " {'at': '150ms', 'do': 'isolate', 'node': 'C'},"
              " {'at': '260ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1}]}"),
            (QuoPicture){ 0 });

  g_assert_cmpuint (count_blocked (&figure, 0), ==, 1);
}

static void
every_blocking_fault_has_a_loss (void)
{
  static const char *const protocols[] = { "replicated-register", "gossip" };
  static const char *const faults[] = { "'partition', 'groups': [['A'], ['B', 'C']]",
                                        "'isolate', 'node': 'A'", "'cut', 'from': 'A', 'to': 'B'" };

  for (guint seed = 1; seed <= sample_size (6, 60); seed++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': '%s', 'nodes': ['A', 'B', 'C'], 'until': '5s', 'seed': %u,"
        " 'clients': [{'id': 'ann', 'at': 'A'}], 'script': [{'at': '10ms', 'do': %s},"
        " {'at': '40ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1}]}",
        protocols[seed % G_N_ELEMENTS (protocols)], seed, faults[seed % G_N_ELEMENTS (faults)]);
      g_auto (Figure) figure = draw (fixture_run (json), (QuoPicture){ 0 });
      guint n
        = count_blocked (&figure, 0) + count_blocked (&figure, 1) + count_blocked (&figure, 2);
      gboolean has_loss
        = quo_trace_next (quo_run_trace (figure.run), QUO_EVENT_LOSE, 0) != QUO_NO_EVENT;

      g_test_message ("%s", json);
      picture_count ("blocked messages", n);
      g_assert_cmpint (n > 0, ==, has_loss);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/diagram/lane-facts/" name, func)
  ADD ("bands-name-every-open-transaction", bands_name_every_open_transaction);
  ADD ("doubt-outlasts-the-next-transaction", doubt_outlasts_the_next_transaction);
  ADD ("labelled-abort-is-not-repeated", labelled_abort_is_not_repeated);
  ADD ("outcome-lasts-until-the-next-change", outcome_lasts_until_the_next_change);
  ADD ("drawn-loss-is-enough", drawn_loss_is_enough);
  ADD ("long-list-is-cut", long_list_is_cut);
  ADD ("partition-blocks-one-message-each-way", partition_blocks_one_message_each_way);
  ADD ("every-blocking-fault-has-a-loss", every_blocking_fault_has_a_loss);
  return picture_run_tests ();
}
