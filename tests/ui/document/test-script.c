/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/script.h"
#include "story/figure/lifelines.h"

#include "fixture.h"

#define MS QUO_MILLISECOND

/* Three messages from A to B that are under way together; each takes 10 ms. */
#define THREE                                                                   \
  "{ \"quorate\": 1, \"protocol\": \"vector-clocks\", \"until\": \"1s\","       \
  "  \"nodes\": [{\"id\": \"A\"}, {\"id\": \"B\"}],"                            \
  "  \"network\": {\"latency\": \"10ms\"}, \"script\": [{\"at\": \"1ms\","      \
  "  \"every\": \"2ms\", \"until\": \"6ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\"}] }"

static QuoTrace *
trace_of (QuoDocument *document)
{
  quo_document_wait (document);
  return quo_run_trace (quo_document_run (document));
}

static guint32
nth_send (QuoDocument *document, guint nth)
{
  QuoTrace *trace = trace_of (document);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && nth-- == 0)
      return i;
  g_assert_not_reached ();
}

/* "1>11 ": a message sent at 1 ms arrives at 11 ms. */
static void
assert_arrivals (QuoDocument *document, const char *expected)
{
  QuoTrace *trace = trace_of (document);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_DELIVER)
      g_string_append_printf (text, "%d>%d ",
                              (int) (quo_trace_time (trace, quo_trace_cause (trace, i)) / MS),
                              (int) (quo_trace_time (trace, i) / MS));
  g_assert_cmpstr (g_strchomp (text->str), ==, expected);
}

static void
an_action_hits_the_message_that_is_meant (void)
{
  static const char *const cases[][2] = {
    { "drop", "1>11 5>15" }, { "hold", "1>11 5>15" }, { "duplicate", "1>11 3>13 3>13 5>15" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    for (QuoTime time = 3 * MS; time <= 13 * MS; time += MS)
      {
        g_autoptr (QuoDocument) document = document_of (THREE);
        g_autoptr (JsonObject) action = quo_message_action (
          quo_document_run (document), nth_send (document, 1), cases[i][0], time);

        g_assert_true (quo_document_act (document, action, NULL));
        assert_arrivals (document, cases[i][1]);
      }
}

static void
move_arrival (QuoDocument *document, guint nth, QuoTime time)
{
  guint32 send = nth_send (document, nth);
  g_autoptr (QuoScenario) next = quo_script_with_arrival (quo_document_scenario (document), quo_document_run (document), send, time, NULL, NULL);

  quo_document_edit (document, next, "Move", TRUE);
  quo_document_wait (document);
}

static void
a_message_arrives_wherever_it_is_moved (void)
{
  static const struct
  {
    int to_ms;
    const char *arrivals;
  } moves[] = {
    { 20, "1>11 5>15 3>20" }, { 30, "1>11 5>15 3>30" }, { 12, "1>11 3>12 5>15" },
    { 8, "3>8 1>11 5>15" },   { 90, "1>11 5>15 3>90" }, { 40, "1>11 5>15 3>40" },
  };
  g_autoptr (QuoDocument) document = document_of (THREE);

  for (guint i = 0; i < G_N_ELEMENTS (moves); i++)
    {
      move_arrival (document, 1, moves[i].to_ms * MS);
      g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (document)), ==, 2);
      assert_arrivals (document, moves[i].arrivals);
    }
}

static void
a_repeated_action_moves_as_a_whole (void)
{
  g_autoptr (QuoDocument) document = document_of (THREE);

  move_arrival (document, 1, 30 * MS);
  move_arrival (document, 2, 6 * MS);

  g_autoptr (QuoScenario) next = quo_script_with_shift (quo_document_scenario (document), quo_document_run (document), 0, 100 * MS, NULL);
  g_autoptr (JsonObject) other = action_of ("{\"at\": \"102ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\"}");

  quo_document_edit (document, next, "Move", TRUE);
  assert_arrivals (document, "105>106 101>111 103>130");
  /* Another message on the link does not take over either action. */
  g_assert_true (quo_document_act (document, other, NULL));
  assert_arrivals (document, "105>106 101>111 102>112 103>130");
}

/* An option that is not set must not come back with one that is set later. */
static void
an_action_that_is_off_is_as_good_as_none (void)
{
  g_autoptr (QuoDocument) document = document_of (RAFT);
  g_autoptr (JsonObject) later = action_of (
    "{\"at\": \"1s\", \"do\": \"set-option\", \"option\": \"batch\", \"value\": 5}");
  g_autoptr (JsonObject) hasty = action_of (
    "{\"at\": \"0s\", \"do\": \"set-option\", \"option\": \"heartbeat-interval\","
    " \"value\": \"9ms\"}");

  g_assert_true (quo_document_act (document, later, NULL));

  guint32 without = quo_trace_length (trace_of (document));

  g_assert_true (quo_document_act (document, hasty, NULL));

  guint32 with = quo_trace_length (trace_of (document));

  g_assert_cmpuint (with, >, 2 * without);
  g_assert_true (quo_document_switch_action (document, 0));
  g_assert_cmpuint (quo_trace_length (trace_of (document)), ==, without);
  g_assert_true (quo_document_switch_action (document, 0));
  g_assert_cmpuint (quo_trace_length (trace_of (document)), ==, with);
}

static void
a_short_run_gets_time_for_a_timeout (void)
{
  g_autoptr (QuoDocument) document
    = document_of ("{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": 3, \"until\": \"200ms\"}");

  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (JsonObject) heal = action_of ("{\"at\": \"50ms\", \"do\": \"heal\"}");

      g_assert_true (quo_document_act (document, heal, NULL));
      g_assert_cmpint (quo_scenario_until (quo_document_scenario (document)), ==, 1200 * MS);
    }
}

static void
lifelines_follow_their_nodes (void)
{
  g_autoptr (QuoDocument) document = document_of (RAFT);
  g_autoptr (QuoScenario) moved = quo_lifelines_with_moved (
    quo_document_scenario (document), quo_document_run (document), 1, 3);
  g_autoptr (QuoScenario) folded = quo_lifelines_with_folded (moved, 2, TRUE);
  g_autoptr (QuoScenario) named = quo_scenario_with_name (folded, 1, "Z", NULL);
  g_autoptr (QuoScenario) fewer = quo_scenario_without_participant (named, 2, NULL);
  g_autofree char *first = quo_scenario_value_text (fewer, "/lifelines/order/0");

  g_assert_cmpstr (first, ==, "Z");
  g_assert_null (quo_scenario_value_json (fewer, "/lifelines/folded"));
  g_assert_null (quo_scenario_with_value (fewer, "/lifelines/order/0", "nobody", NULL));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/document/script/" name, func)
  ADD ("an-action-hits-the-message-that-is-meant", an_action_hits_the_message_that_is_meant);
  ADD ("a-message-arrives-wherever-it-is-moved", a_message_arrives_wherever_it_is_moved);
  ADD ("a-repeated-action-moves-as-a-whole", a_repeated_action_moves_as_a_whole);
  ADD ("an-action-that-is-off-is-as-good-as-none", an_action_that_is_off_is_as_good_as_none);
  ADD ("a-short-run-gets-time-for-a-timeout", a_short_run_gets_time_for_a_timeout);
  ADD ("lifelines-follow-their-nodes", lifelines_follow_their_nodes);
  return g_test_run ();
}
