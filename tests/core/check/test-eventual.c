/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What is read in the end, after all has been quiet, and what a violation is told to
 * consist of. Histories are written in Knossos' form. */

#include "check/check.h"
#include "common/history.h"
#include "history/formats/reader.h"

#include <string.h>

#define PATH "/core/check/eventual/"

static QuoVerdict *
judge (const char *text,
       QuoModel    model,
       const char *initial)
{
  const QuoReadingOptions options = { .initial = initial };
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history = history_read ("test", text, strlen (text),
                                                 &options, &error);

  g_assert_no_error (error);

  return quo_check (history, model, NULL);
}

static QuoVerdict *
judge_end (const char *first,
           const char *second,
           const char *outcome)
{
  g_autofree char *text = g_strdup_printf (
    "{:process 0 :type :invoke :f :write :value 1 :time 0}"
    "{:process 3 :type :invoke :f :write :value 2 :time 5}"
    "{:process 0 :type :%s :f :write :value 1 :time 10}"
    "{:process 3 :type :%s :f :write :value 2 :time 15}"
    "{:process 1 :type :invoke :f :read :time 6000000000}"
    "{:process 1 :type :ok :f :read :value %s :time 6000000001}"
    "{:process 2 :type :invoke :f :read :time 7000000000}"
    "{:process 2 :type :ok :f :read :value %s :time 7000000001}", outcome, outcome,
    first, second);

  return judge (text, QUO_MODEL_EVENTUAL, "0");
}

static void
test_alike (void)
{
  g_autoptr (QuoVerdict) alike = judge_end ("1", "1", "ok");
  g_autoptr (QuoVerdict) apart = judge_end ("1", "2", "ok");
  g_autoptr (QuoVerdict) late = judge_end ("0", "1", "info");

  g_assert_cmpint (alike->kind, ==, QUO_VERDICT_HOLDS);
  g_assert_cmpint (apart->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpint (apart->reason, ==, QUO_REASON_DIVERGED);
  /* Nobody knows when that write took effect. */
  g_assert_cmpint (late->kind, ==, QUO_VERDICT_UNDECIDED);
}

static void
test_lost (void)
{
  g_autoptr (QuoVerdict) lost = judge_end ("0", "0", "ok");
  g_autoptr (QuoVerdict) unsure = judge_end ("0", "0", "info");
  g_autoptr (QuoVerdict) unwritten = judge_end ("3", "3", "ok");

  g_assert_cmpint (lost->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpint (unsure->kind, ==, QUO_VERDICT_HOLDS);
  g_assert_cmpint (unwritten->kind, ==, QUO_VERDICT_VIOLATED);
}

/* Everybody reads @sum after 1, 2 and 4 were added, the last of them with @outcome. */
static QuoVerdictKind
judge_counter (int                 sum,
               QuoOperationOutcome outcome)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);
  QuoValue key = quo_names_intern (names, "n");
  g_autofree char *text = g_strdup_printf ("%d", sum);
  g_autoptr (QuoVerdict) verdict = NULL;
  guint32 rank = 0;

  quo_history_add_process (history, "a");
  quo_history_set_object (history, key, QUO_OBJECT_COUNTER);
  for (guint i = 0; i < 4; i++)
    {
      g_autofree char *amount = g_strdup_printf ("%u", 1u << i);
      QuoTime time = i < 3 ? 0 : 10 * QUO_SECOND;
      QuoCall call = {
        .kind = i < 3 ? QUO_OPERATION_INCREMENT : QUO_OPERATION_READ, .key = key,
        .argument = i < 3 ? quo_names_intern (names, amount) : QUO_VALUE_NONE,
        .rank = rank++, .time = time
      };
      guint32 operation = quo_history_call (history, &call);
      QuoReturn result = {
        .outcome = i == 2 ? outcome : QUO_OUTCOME_OK,
        .result = i < 3 ? QUO_VALUE_UNKNOWN : quo_names_intern (names, text),
        .rank = rank++, .time = time
      };

      quo_history_return (history, operation, &result);
    }
  verdict = quo_check (history, QUO_MODEL_EVENTUAL, NULL);

  return verdict->kind;
}

static void
test_counter (void)
{
  for (int sum = 0; sum <= 15; sum++)
    {
      g_assert_cmpint (judge_counter (sum, QUO_OUTCOME_OK), ==,
                       sum == 7 ? QUO_VERDICT_HOLDS : QUO_VERDICT_VIOLATED);
      g_assert_cmpint (judge_counter (sum, QUO_OUTCOME_UNKNOWN), ==,
                       sum == 3 || sum == 7 ? QUO_VERDICT_HOLDS
                                            : QUO_VERDICT_VIOLATED);
      g_assert_cmpint (judge_counter (sum, QUO_OUTCOME_REFUSED), ==,
                       sum == 3 ? QUO_VERDICT_HOLDS : QUO_VERDICT_VIOLATED);
    }
}

/* Process 3 reads from the beginning on, and returns what is written after the
 * violation: that read has nothing to do with it. */
static void
test_open_read (void)
{
  static const char text[] =
    "{:process 3 :type :invoke :f :read}"
    "{:process 0 :type :invoke :f :write :value 1}"
    "{:process 0 :type :ok :f :write :value 1}"
    "{:process 1 :type :invoke :f :cas :value [1 2]}"
    "{:process 1 :type :ok :f :cas :value [1 2]}"
    "{:process 2 :type :invoke :f :read}"
    "{:process 2 :type :ok :f :read :value 1}"
    "{:process 0 :type :invoke :f :write :value 3}"
    "{:process 0 :type :ok :f :write :value 3}"
    "{:process 3 :type :ok :f :read :value 3}";
  g_autoptr (QuoVerdict) verdict = judge (text, QUO_MODEL_LINEARIZABLE, "0");

  g_assert_cmpint (verdict->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpint (verdict->reason, ==, QUO_REASON_STALE_READ);
  g_assert_cmpuint (verdict->culprit, ==, 3);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func (PATH "answers-agree-after-quiet", test_alike);
  g_test_add_func (PATH "a-write-that-is-gone-is-no-agreement", test_lost);
  g_test_add_func (PATH "each-increment-counts-once", test_counter);
  g_test_add_func (PATH "a-read-of-later-values-explains-nothing", test_open_read);

  return g_test_run ();
}
