/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/replay.h"
#include "fixture.h"

enum { INTERNAL = 1, SERVER, CLIENT, PRODUCER, CONSUMER };

/* Times in ms. The resource stands behind its span, which JSON allows. */
static void
add_span (GString    *out,
          const char *service,
          int         kind,
          int         id,
          int         parent,
          int         start,
          int         end,
          const char *more)
{
  g_string_append_printf (out, "{\"resourceSpans\":[{\"scopeSpans\":[{\"spans\":[{"
                          "\"spanId\":\"%d\",\"parentSpanId\":\"%d\",\"name\":\"s%d\","
                          "\"kind\":%d,\"startTimeUnixNano\":\"%d000000\","
                          "\"endTimeUnixNano\":%d000000%s}]}],\"resource\":{\"attributes\":"
                          "[{\"key\":\"service.name\",\"value\":{\"stringValue\":\"%s\"}}]}}]}\n",
                          id, parent, id, kind, start, end, more, service);
}

/* The samples were made with one clock 500 ms behind and one 40 ms ahead. The request to the first
 * takes 2 ms, and the reply from the second 3 ms; the smallest shifts make both take no time. */
static void
both_formats_give_the_smallest_shifts (void)
{
  const char *paths[] = { SAMPLE ("shop.otlp.json"), SAMPLE ("shop.jaeger.json") };

  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      g_autoptr (QuoRun) by_span = run_file (paths[i], NULL);
      g_autoptr (QuoRun) run = run_file (paths[i], OPTIONS (.lanes = QUO_LANES_SERVICES));

      g_assert_cmpuint (info_of (by_span)->lanes->len, ==, 5);
      assert_events (run, QUO_EVENT_DELIVER,
                     "10 cart: Reserve from web\n24 stock: Take from cart\n"
                     "58 cart: 34 ms from stock\n90 web: 76 ms from cart\n");
      assert_events (run, QUO_EVENT_NOTE, "0 cart: clock is behind; moved 498 ms later\n*"
                     "41 stock: sold out\n58 stock: Take failed after 34 ms\n*");
      assert_matches (info_of (run)->remarks->pdata[1], "*stock-1*web-1*+40 ms ± 5 ms*");
    }
}

/* Calls go both ways, with latencies of 1 to 20 ms. Each way has one of 1 ms. */
static void
many_calls_find_the_skew (void)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (QuoRun) run = NULL;
  int skews[] = { 0, g_test_rand_int_range (30, 90) * (g_test_rand_bit () ? 1 : -1) };
  QuoReplay *replay;

  for (int i = 0; i < 1000; i++)
    {
      int from = i % 2, start = 1000 + 100 * i;
      int arrival = start + (i / 2 == 7 ? 1 : g_test_rand_int_range (2, 21));
      int end = arrival + 5 + g_test_rand_int_range (2, 21);

      add_span (text, from ? "b" : "a", CLIENT, 2 * i + 1, 0, start + skews[from],
                end + skews[from], "");
      add_span (text, from ? "a" : "b", SERVER, 2 * i + 2, 2 * i + 1, arrival + skews[!from],
                arrival + 5 + skews[!from], "");
    }
  run = run_text (text->str, NULL);
  replay = replay_of (run);
  quo_replay_seek_time (replay, 0);
  g_assert_cmpuint (n_delivered (run), ==, 2000);
  g_assert_cmpint (quo_replay_scalar (replay, 1, 1), ==,
                   (skews[1] > 0 ? skews[1] - 1 : skews[1] + 1) * QUO_MILLISECOND);
}

static void
kind_may_have_a_decimal_point (void)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (QuoRun) run = NULL;

  add_span (text, "a", PRODUCER, 1, 0, 10, 50, "");
  add_span (text, "b", CONSUMER, 2, 1, 20, 30, "");
  g_assert_cmpuint (g_string_replace (text, ",\"start", ".0,\"start", 0), ==, 2);
  run = run_text (text->str, NULL);
  /* Unlike a call, a message to a consumer has no reply. */
  g_assert_cmpuint (n_delivered (run), ==, 1);
}

/* A slow way back, a queue, and a caller that gave up are no skew. */
static void
clock_that_may_be_right_is_kept (void)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (QuoRun) run = NULL;

  add_span (text, "a", CLIENT, 1, 0, 100, 200, "");
  add_span (text, "b", SERVER, 2, 1, 101, 110, "");
  add_span (text, "a", PRODUCER, 3, 0, 200, 210, "");
  add_span (text, "c", CONSUMER, 4, 3, 500, 501, "");
  add_span (text, "a", CLIENT, 5, 0, 600, 650, ",\"status\":{\"code\":\"STATUS_CODE_ERROR\"}");
  add_span (text, "d", SERVER, 6, 5, 700, 710, "");
  run = run_text (text->str, OPTIONS (.lanes = QUO_LANES_SERVICES));
  assert_events (run, QUO_EVENT_DELIVER,
                 "1 b: s2 from a\n100 a: 9 ms from b\n400 c: s4 from a\n600 d: s6 from a\n");
}

static void
drift_is_said (void)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (QuoRun) run = NULL;

  add_span (text, "a", CLIENT, 1, 0, 100, 110, "");
  add_span (text, "b", SERVER, 2, 1, 121, 129, "");
  add_span (text, "a", CLIENT, 3, 0, 900, 910, "");
  add_span (text, "b", SERVER, 4, 3, 961, 969, "");
  run = run_text (text->str, NULL);
  assert_matches (info_of (run)->remarks->pdata[0], "*+40 ms*No constant offset*");
}

static void
overlapping_operations_get_clients_of_their_own (void)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (QuoRun) run = NULL;

  for (int i = 1; i <= 3; i++)
    add_span (text, "a", INTERNAL, i, 0, 10 * i, 10 * i + 15,
              ",\"attributes\":[{\"key\":\"quorate.operation\",\"value\":\"read\"}]");
  run = run_text (text->str, NULL);
  assert_events (run, QUO_EVENT_RETURN,
                 "15 a: ok: (empty)\n25 a (2): ok: (empty)\n35 a: ok: (empty)\n");
}

static void
mistakes_have_their_place (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  assert_refused ("{\"spans\":[\n {\"spanID\":\"1\"}]}", NULL, "f:2:2: “startTime” is missing");
  assert_refused ("{\"spans\":[ {\"spanID\":\"1\",\"startTime\":\"x\"}]}", NULL, "f:1:38: *");
  assert_refused ("{\"resourceSpans\":[{}\n{}]}", NULL, "f:2:1: expected “,”");
  assert_refused ("{\"resourceSpans\":[", NULL, "f:1:19: unexpected end of file");
  assert_refused ("{\"resourceSpans\":[]}", NULL, "f:1:21: no events*");
  add_span (text, "a", INTERNAL, 1, 2, 1, 2, "");
  add_span (text, "a", INTERNAL, 2, 1, 1, 2, "");
  assert_refused (text->str, NULL, "f:1:44: *own ancestor");
  assert_refused ("\xd4\xc3\xb2\xa1\x02", NULL, "f: this is a packet capture: record the calls*");
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/evidence/spans/both-formats-give-the-smallest-shifts",
                   both_formats_give_the_smallest_shifts);
  g_test_add_func ("/core/evidence/spans/many-calls-find-the-skew",
                   many_calls_find_the_skew);
  g_test_add_func ("/core/evidence/spans/clock-that-may-be-right-is-kept",
                   clock_that_may_be_right_is_kept);
  g_test_add_func ("/core/evidence/spans/drift-is-said",
                   drift_is_said);
  g_test_add_func ("/core/evidence/spans/overlapping-operations-get-clients-of-their-own",
                   overlapping_operations_get_clients_of_their_own);
  g_test_add_func ("/core/evidence/spans/mistakes-have-their-place",
                   mistakes_have_their_place);
  g_test_add_func ("/core/evidence/spans/kind-may-have-a-decimal-point",
                   kind_may_have_a_decimal_point);

  return g_test_run ();
}
