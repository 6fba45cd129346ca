/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/empty-scenario.h"
#include "common/scenario-fixture.h"
#include "answer/why.h"

#include <string.h>

/* C leads; from 2 s on A hears nothing of it. */
static QuoRun *
new_partitioned (void)
{
  return scenario_run_text (
    "{ \"quorate\": 1, \"seed\": 3, \"until\": \"3s\", \"protocol\": \"raft\","
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
    "  \"clients\": [ { \"id\": \"alice\", \"at\": \"C\" } ],"
    "  \"script\": [ { \"at\": \"1s\", \"do\": \"write\", \"client\": \"alice\","
    "                  \"key\": \"x\", \"value\": \"1\" },"
    "                { \"at\": \"2s\", \"do\": \"partition\","
    "                  \"groups\": [ [\"A\"], [\"B\", \"C\"] ] } ] }");
}

static guint32
find_event (QuoTrace     *trace,
            QuoEventKind  kind,
            guint         node,
            QuoTime       after)
{
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == kind && quo_trace_node (trace, i) == node
        && quo_trace_time (trace, i) >= after)
      return i;
  g_assert_not_reached ();
}

static const QuoWhy *
nth (GPtrArray *reasons,
     guint      i)
{
  g_assert_cmpuint (i, <, reasons->len);

  return reasons->pdata[i];
}

static void
timeout_goes_on_to_what_did_not_arrive (void)
{
  g_autoptr (QuoRun) run = new_partitioned ();
  QuoTrace *trace = quo_run_trace (run);
  guint32 timeout = find_event (trace, QUO_EVENT_TIMEOUT, 0, 2 * QUO_SECOND);
  g_autoptr (GPtrArray) reasons = quo_run_why (run, timeout);
  const QuoWhy *missing = nth (reasons, 0);
  QuoEvent loss;

  g_assert_cmpuint (reasons->len, ==, 3);
  g_assert_cmpuint (missing->kind, ==, QUO_WHY_MISSING);
  quo_trace_read (trace, missing->event, &loss);
  g_assert_cmpuint (loss.kind, ==, QUO_EVENT_LOSE);
  g_assert_cmpuint (loss.node, ==, 0);
  g_assert_cmpuint (loss.to, ==, 2);
  g_assert_nonnull (strstr (missing->sentence, "from C did not reach A"));
  g_assert_cmpuint (quo_trace_kind (trace, nth (reasons, 1)->event), ==, QUO_EVENT_LINKS);
  g_assert_cmpuint (nth (reasons, 2)->kind, ==, QUO_WHY_ACTION);
  g_assert_cmpint (quo_trace_time (trace, nth (reasons, 2)->event), ==, 2 * QUO_SECOND);
}

static void
what_replicas_store_leads_back_to_a_client (void)
{
  g_autoptr (QuoRun) run = new_partitioned ();
  QuoTrace *trace = quo_run_trace (run);
  guint32 call = find_event (trace, QUO_EVENT_INVOKE, 3, 0);
  /* B has it on its disk, by way of C. */
  guint32 stored = find_event (trace, QUO_EVENT_SYNC, 1, QUO_SECOND);
  g_autoptr (GPtrArray) reasons = quo_run_why (run, stored);
  const QuoWhy *last = nth (reasons, reasons->len - 1);

  g_assert_cmpuint (last->kind, ==, QUO_WHY_CLIENT);
  g_assert_cmpuint (last->event, ==, call);
  g_assert_true (quo_why_is_origin (last));
}

static void
crash_of_who_was_awaited_is_the_reason (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{ \"quorate\": 1, \"seed\": 3, \"until\": \"3s\", \"protocol\": \"raft\","
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
    "  \"script\": [ { \"at\": \"2s\", \"do\": \"crash\", \"node\": \"C\" } ] }");
  QuoTrace *trace = quo_run_trace (run);
  guint32 crash = find_event (trace, QUO_EVENT_CRASH, 2, 0);
  guint32 timeout = QUO_NO_EVENT;
  g_autoptr (GPtrArray) reasons = NULL;

  for (guint32 i = crash; timeout == QUO_NO_EVENT; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_TIMEOUT)
      timeout = i;
  reasons = quo_run_why (run, timeout);
  g_assert_cmpuint (reasons->len, ==, 2);
  g_assert_cmpuint (nth (reasons, 0)->event, ==, crash);
  g_assert_cmpuint (nth (reasons, 1)->kind, ==, QUO_WHY_ACTION);
}

static void
lost_message_leads_to_what_cut_its_way (void)
{
  g_autoptr (QuoRun) run = new_partitioned ();
  QuoTrace *trace = quo_run_trace (run);
  guint32 loss = find_event (trace, QUO_EVENT_LOSE, 0, 2 * QUO_SECOND);
  g_autoptr (GPtrArray) reasons = quo_run_why (run, quo_trace_cause (trace, loss));

  g_assert_cmpuint (reasons->len, ==, 2);
  g_assert_cmpuint (quo_trace_kind (trace, nth (reasons, 0)->event), ==, QUO_EVENT_LINKS);
  g_assert_cmpuint (nth (reasons, 1)->kind, ==, QUO_WHY_ACTION);
}

/* Whatever the protocol: a reason is earlier than what it explains, and there is a first. */
static void
every_chain_goes_back_to_an_origin (void)
{
  for (guint i = 0; quo_protocols ()[i] != NULL; i++)
    {
      g_autoptr (QuoScenario) empty = scenario_new_empty (quo_protocols ()[i], 5);
      g_autoptr (QuoScenario) scenario = quo_scenario_with_clients (empty);
      g_autoptr (QuoRun) run = quo_run_new (scenario, 3 * QUO_SECOND, NULL, NULL, NULL);
      guint32 n = quo_trace_length (quo_run_trace (run));

      for (guint32 event = 0; event < n; event += MAX (n / 500, 1))
        {
          g_autoptr (GPtrArray) reasons = quo_run_why (run, event);
          guint32 before = event;
          guint32 end = quo_trace_peer (quo_run_trace (run), event);

          /* A message may have been lost later than it was sent. */
          if (end != QUO_NO_EVENT)
            before = MAX (event, end);

          for (guint j = 0; j < reasons->len; j++)
            {
              const QuoWhy *why = nth (reasons, j);

              if (why->event == QUO_NO_EVENT)
                continue;
              g_assert_cmpuint (why->event, <=, before);
              before = why->event;
            }
          if (reasons->len > 0 && !quo_why_is_origin (nth (reasons, reasons->len - 1)))
            g_error ("%s, event %u: %s", quo_protocols ()[i]->declaration.id, event,
                     nth (reasons, reasons->len - 1)->sentence);
        }
    }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/why/timeout-goes-on-to-what-did-not-arrive",
                   timeout_goes_on_to_what_did_not_arrive);
  g_test_add_func ("/core/scenario/why/what-replicas-store-leads-back-to-a-client",
                   what_replicas_store_leads_back_to_a_client);
  g_test_add_func ("/core/scenario/why/crash-of-who-was-awaited-is-the-reason",
                   crash_of_who_was_awaited_is_the_reason);
  g_test_add_func ("/core/scenario/why/lost-message-leads-to-what-cut-its-way",
                   lost_message_leads_to_what_cut_its_way);
  g_test_add_func ("/core/scenario/why/every-chain-goes-back-to-an-origin",
                   every_chain_goes_back_to_an_origin);

  return g_test_run ();
}
