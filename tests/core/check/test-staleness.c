/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Histories whose staleness can be read off: the times are in the events. */

#include "check/check.h"
#include "common/history.h"
#include "history/formats/reader.h"

#include <string.h>

/* Writes of 1, 2 and 3 that end at 10, 20 and 30 ms, and a read from 100 ms on. */
static QuoHistory *
read_after (const char *change,
            const char *value)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GError) error = NULL;
  QuoHistory *history;

  for (int i = 1; i <= 6; i++)
    g_string_append_printf (text, "{:process 0 :type :%s :f :%s :value %d :time %d}",
                            i % 2 != 0 ? "invoke" : "ok", change, (i + 1) / 2,
                            i * 5000000);
  g_string_append_printf (text,
                          "{:process 1 :type :invoke :f :read :time 100000000}"
                          "{:process 1 :type :ok :f :read :value %s :time 110000000}",
                          value);
  history = history_read ("test", text->str, text->len, NULL, &error);
  g_assert_no_error (error);

  return history;
}

static QuoVerdictKind
judge (const char *value,
       QuoModel    model,
       QuoTime     staleness,
       guint       n_versions)
{
  g_autoptr (QuoHistory) history = read_after ("write", value);
  g_autoptr (QuoVerdict) verdict = NULL;
  QuoCheckOptions options;

  quo_check_options_init (&options);
  options.staleness = staleness;
  options.n_versions = n_versions;
  verdict = quo_check (history, model, &options);

  return verdict->kind;
}

/* 2 was replaced at 30 ms at the latest, and surely still there until 25 ms. */
static void
test_time (void)
{
  g_assert_cmpint (judge ("3", QUO_MODEL_BOUNDED_TIME, 0, 0), ==, QUO_VERDICT_HOLDS);
  g_assert_cmpint (judge ("2", QUO_MODEL_BOUNDED_TIME, 69 * QUO_MILLISECOND, 0), ==,
                   QUO_VERDICT_VIOLATED);
  g_assert_cmpint (judge ("2", QUO_MODEL_BOUNDED_TIME, 71 * QUO_MILLISECOND, 0), ==,
                   QUO_VERDICT_HOLDS);
  g_assert_cmpint (judge ("1", QUO_MODEL_BOUNDED_TIME, 71 * QUO_MILLISECOND, 0), ==,
                   QUO_VERDICT_VIOLATED);
}

static void
test_versions (void)
{
  g_assert_cmpint (judge ("3", QUO_MODEL_BOUNDED_VERSIONS, 0, 0), ==,
                   QUO_VERDICT_HOLDS);
  g_assert_cmpint (judge ("2", QUO_MODEL_BOUNDED_VERSIONS, 0, 0), ==,
                   QUO_VERDICT_VIOLATED);
  g_assert_cmpint (judge ("2", QUO_MODEL_BOUNDED_VERSIONS, 0, 1), ==,
                   QUO_VERDICT_HOLDS);
  g_assert_cmpint (judge ("1", QUO_MODEL_BOUNDED_VERSIONS, 0, 1), ==,
                   QUO_VERDICT_VIOLATED);
  g_assert_cmpint (judge ("4", QUO_MODEL_BOUNDED_VERSIONS, 0, 9), ==,
                   QUO_VERDICT_VIOLATED);
}

static void
test_objects (void)
{
  static const struct
  {
    const char *change;
    const char *value;
    guint       n_missed;
    int         age_ms;
  } reads[] = {
    { "increment", "6", 0, 0 }, { "increment", "3", 1, 70 }, { "increment", "1", 2, 80 },
    { "increment", "5", 1, 90 },
    { "decrement", "-1", 2, 80 }, { "add", "[1 2 3]", 0, 0 }, { "add", "[1 3]", 1, 80 },
    { "add", "[3]", 2, 90 }, { "append", "[1]", 2, 80 },
  };

  for (guint i = 0; i < G_N_ELEMENTS (reads); i++)
    for (guint less = 0; less <= MIN (1, reads[i].n_missed); less++)
      for (QuoModel m = QUO_MODEL_BOUNDED_TIME; m <= QUO_MODEL_BOUNDED_VERSIONS; m++)
        {
          g_autoptr (QuoHistory) history = read_after (reads[i].change, reads[i].value);
          g_autoptr (QuoVerdict) verdict = NULL;
          QuoCheckOptions options;

          quo_check_options_init (&options);
          options.staleness = reads[i].age_ms * QUO_MILLISECOND - less;
          options.n_versions = reads[i].n_missed - less;
          verdict = quo_check (history, m, &options);
          g_assert_cmpint (verdict->kind, ==,
                           less > 0 ? QUO_VERDICT_VIOLATED : QUO_VERDICT_HOLDS);
          if (less > 0)
            g_assert_nonnull (strstr (verdict->sentence, "had completed"));
        }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/core/check/staleness/bound-in-time-is-exact", test_time);
  g_test_add_func ("/core/check/staleness/bound-in-versions-is-exact", test_versions);
  g_test_add_func ("/core/check/staleness/bounds-of-sets-and-counters-are-exact",
                   test_objects);

  return g_test_run ();
}
