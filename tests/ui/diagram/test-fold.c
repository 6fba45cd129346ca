/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/axis/rows.h"

#include "fixture.h"

#include <string.h>

typedef struct
{
  QuoRun        *run;
  QuoTrace      *trace;
  QuoTraceIndex *index;
  QuoFold       *fold;
} Fixture;

static QuoFoldOptions
options_of (QuoRun *run)
{
  return (QuoFoldOptions) { quo_run_relevance (run), QUO_LEVEL_CONTEXT, .has_counts = TRUE };
}

static QuoFold *
fold_of (QuoRun        *run,
         QuoTraceIndex *index)
{
  QuoFoldOptions options = options_of (run);

  return quo_fold_new (index, &options);
}

static void
expand (Fixture *fixture,
        GArray  *expanded)
{
  QuoFoldOptions options = options_of (fixture->run);

  options.expanded = expanded;
  quo_fold_update (fixture->fold, &options);
}

static guint
n_messages_folded (Fixture *fixture)
{
  QuoOmitted omitted;

  quo_fold_count (fixture->fold, 0, G_MAXUINT32, &omitted);
  return omitted.n_periodic + omitted.n_other;
}

static void
set_up (Fixture       *fixture,
        gconstpointer  data)
{
  fixture->run = fixture_raft ();
  fixture->trace = quo_run_trace (fixture->run);
  fixture->index = quo_trace_index_new (fixture->trace);
  fixture->fold = fold_of (fixture->run, fixture->index);
}

static void
tear_down (Fixture       *fixture,
           gconstpointer  data)
{
  quo_fold_free (fixture->fold);
  quo_trace_index_free (fixture->index);
  quo_run_unref (fixture->run);
}

static void
events_are_drawn_by_their_level (Fixture       *fixture,
                                 gconstpointer  data)
{
  QuoRelevance *relevance = quo_run_relevance (fixture->run);
  guint n[QUO_LEVEL_SUBJECT + 1] = { 0 };

  for (guint32 i = 0; i < quo_trace_length (fixture->trace); i++)
    {
      QuoLevel level = quo_relevance_level (relevance, i);

      g_assert_cmpint (quo_fold_level (fixture->fold, i), >=, level);
      if (quo_trace_kind (fixture->trace, i) != QUO_EVENT_SEND)
        continue;
      g_assert_cmpint (quo_fold_shows (fixture->fold, i), ==, level > QUO_LEVEL_ROUTINE);
      n[level]++;
    }
  for (guint i = 0; i < G_N_ELEMENTS (n); i++)
    g_assert_cmpuint (n[i], >, 0);
}

static void
a_picture_has_no_rows_for_counts (Fixture       *fixture,
                                  gconstpointer  data)
{
  QuoView view = { .content.is_picture = TRUE, .content.lowest = QUO_LEVEL_CONTEXT,
                   .content.focus = quo_run_relevance (fixture->run) };
  guint n_before = quo_fold_n_rows (fixture->fold);
  QuoRows rows;

  quo_rows_make (&rows, fixture->index, &fixture->fold, NULL, &view, 20, 20);
  g_assert_cmpuint (quo_rows_count (&rows), <, n_before);
  for (guint32 row = 0; row < quo_rows_count (&rows); row++)
    g_assert_false (quo_rows_is_quiet (&rows, row));
}

static void
nothing_goes_without_being_counted (Fixture       *fixture,
                                    gconstpointer  data)
{
  guint n_sent = 0, n_drawn = 0, n_folded = n_messages_folded (fixture);
  QuoOmitted omitted;

  for (guint32 i = 0; i < quo_trace_length (fixture->trace); i++)
    if (quo_trace_kind (fixture->trace, i) == QUO_EVENT_SEND)
      {
        n_sent++;
        n_drawn += quo_fold_shows (fixture->fold, i);
      }
  guint n = quo_fold_count (fixture->fold, 0, G_MAXUINT32, &omitted);
  g_assert_cmpuint (n, ==, n_sent);
  g_assert_cmpuint (n_folded, ==, n_sent - n_drawn);
  g_assert_cmpuint (n_folded, >, n_sent / 2);
}

static void
rows_stand_in_the_order_of_time (Fixture       *fixture,
                                 gconstpointer  data)
{
  for (guint i = 1; i < quo_fold_n_rows (fixture->fold); i++)
    {
      const QuoFoldRow *before = quo_fold_row (fixture->fold, i - 1);
      const QuoFoldRow *row = quo_fold_row (fixture->fold, i);
      g_assert_cmpfloat (row->y, >, before->y);
      g_assert_cmpuint (row->event, >=, before->event);
    }
}

static void
an_opened_line_shows_all_that_it_counted (Fixture       *fixture,
                                          gconstpointer  data)
{
  guint n_rows = quo_fold_n_rows (fixture->fold), n_opened = 0;
  guint n_folded = n_messages_folded (fixture);

  for (guint i = 0; i < n_rows; i++)
    {
      const QuoFoldRow *row = quo_fold_row (fixture->fold, i);
      g_autoptr(GArray) opened = g_array_new (FALSE, FALSE, sizeof (guint32));
      guint32 event = row->event;

      if (row->kind != QUO_FOLD_QUIET)
        continue;
      guint n_counted = quo_fold_quiet (fixture->fold, row)->n_messages;
      g_array_append_val (opened, event);
      expand (fixture, opened);
      g_assert_cmpuint (n_messages_folded (fixture), ==, n_folded - n_counted);
      g_assert_cmpuint (quo_fold_n_rows (fixture->fold), >, n_rows);
      /* The line stays, to be folded again. Messages of short pauses add rows above it. */
      guint line = i;
      while (quo_fold_row (fixture->fold, line)->kind != QUO_FOLD_QUIET)
        line++;
      row = quo_fold_row (fixture->fold, line);
      g_assert_cmpuint (row->event, ==, event);
      g_assert_true (quo_fold_quiet (fixture->fold, row)->is_open);
      g_assert_cmpuint (quo_fold_quiet (fixture->fold, row)->n_messages, ==, n_counted);
      if (event < quo_trace_length (fixture->trace) && quo_fold_shows (fixture->fold, event))
        g_assert_cmpuint (quo_fold_row_of (fixture->fold, event), ==, line + 1);
      rows_stand_in_the_order_of_time (fixture, data);

      expand (fixture, NULL);
      g_assert_cmpuint (quo_fold_n_rows (fixture->fold), ==, n_rows);
      n_opened++;
    }
  g_assert_cmpuint (n_opened, >, 3);
}

/* The line of the time shown stands above what has not happened yet, and below what has. */
static void
time_passes_each_moment_in_turn (Fixture       *fixture,
                                 gconstpointer  data)
{
  QuoRows rows = { .trace = fixture->trace, .index = fixture->index, .fold = fixture->fold,
                   .row_height = 20, .start = 50 };

  for (guint i = 0; i < quo_fold_n_rows (fixture->fold); i++)
    {
      const QuoFoldRow *row = quo_fold_row (fixture->fold, i);
      if (row->kind != QUO_FOLD_MOMENT)
        continue;
      QuoTime time = quo_trace_time (fixture->trace, row->event);
      double y = quo_rows_row_y (&rows, i);
      g_assert_cmpfloat (quo_rows_time_y (&rows, time - 1000), <, y);
      if (quo_rows_row_time (&rows, i + 1) > time)
        g_assert_cmpfloat_with_epsilon (quo_rows_time_y (&rows, time), y, 0.01);
    }
}

/* A person watches a run without an end: what was appended piece by piece looks like
 * what was there from the beginning. */
static void
an_extended_run_is_folded_like_a_whole_one (void)
{
  static const char json[] =
    "{ \"quorate\": 1, \"protocol\": \"raft\","
    "  \"nodes\": [{ \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" }],"
    "  \"network\": { \"loss\": 0.2 },"
    "  \"clients\": [{ \"id\": \"alice\", \"workload\": { \"rate\": \"8/s\" } }],"
    "  \"script\": [{ \"at\": \"700ms\", \"do\": \"crash\", \"node\": \"@leader\" }] }";
  g_autoptr(QuoRun) run = fixture_run_until (json, 50 * QUO_MILLISECOND);
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr(QuoTraceIndex) index = quo_trace_index_new (trace);
  g_autoptr(QuoFold) fold = fold_of (run, index);

  for (guint i = 1; i < 60; i++)
    {
      quo_run_extend (run, 50 * (i + 1) * QUO_MILLISECOND, G_MAXUINT64);
      quo_trace_index_extend (index);
      quo_fold_extend (fold);
    }
  g_autoptr(QuoFold) whole = fold_of (run, index);
  g_assert_cmpuint (quo_trace_length (trace), >, 400);
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_fold_shows (fold, i) != quo_fold_shows (whole, i))
      g_error ("event %u is drawn in one and not in the other", i);
  g_assert_cmpuint (quo_fold_n_rows (fold), ==, quo_fold_n_rows (whole));
}

/* Where latencies are constant, several messages arrive at once, and the first may lead
 * to one that is only counted. */
static void
no_arrow_ends_in_a_quiet_line (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"until\": \"9s\", \"protocol\": \"swim\","
    "  \"nodes\": { \"count\": 5, \"prefix\": \"n\" }, \"network\": { \"latency\": \"20ms\" },"
    "  \"script\": [ { \"at\": \"3s\", \"do\": \"crash\", \"node\": \"n3\" } ] }");
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr(QuoTraceIndex) index = quo_trace_index_new (trace);
  g_autoptr(QuoFold) fold = fold_of (run, index);
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      if (quo_trace_kind (trace, i) != QUO_EVENT_DELIVER || !quo_fold_shows (fold, i))
        continue;
      n++;
      g_assert_cmpint (quo_fold_row (fold, quo_fold_row_of (fold, i))->kind, ==,
                       QUO_FOLD_MOMENT);
    }
  g_assert_cmpuint (n, >, 5);
}

static guint
count_hidden_sends (Fixture *fixture,
                    guint32  end)
{
  guint n = 0;

  for (guint32 i = 0; i < end; i++)
    n += quo_trace_kind (fixture->trace, i) == QUO_EVENT_SEND && !quo_fold_shows (fixture->fold, i);
  return n;
}

static void
no_count_spans_the_split (Fixture       *fixture,
                          gconstpointer  data)
{
  guint32 length = quo_trace_length (fixture->trace);
  QuoFoldOptions options = options_of (fixture->run);

  /* The split falls on events, drawn or not, and between them. */
  for (guint32 event = 20; event < length; event += length / 97)
    {
      guint n[2] = { 0, 0 };

      options.split = quo_trace_time (fixture->trace, event) + event % 2;
      quo_fold_update (fixture->fold, &options);
      for (guint i = 0; i < quo_fold_n_rows (fixture->fold); i++)
        {
          const QuoFoldRow *row = quo_fold_row (fixture->fold, i);
          const QuoQuiet *quiet
            = row->kind == QUO_FOLD_QUIET ? quo_fold_quiet (fixture->fold, row) : NULL;

          if (quiet != NULL)
            n[quiet->from >= options.split] += quiet->n_messages;
        }
      g_assert_cmpuint (n[0], ==,
                        count_hidden_sends (fixture,
                                            quo_trace_find (fixture->trace, options.split - 1)));
      g_assert_cmpuint (n[0] + n[1], ==, count_hidden_sends (fixture, length));
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, function) \
  g_test_add ("/ui/diagram/fold/" name, Fixture, NULL, set_up, function, tear_down)
  ADD ("events-are-drawn-by-their-level", events_are_drawn_by_their_level);
  ADD ("a-picture-has-no-rows-for-counts", a_picture_has_no_rows_for_counts);
  ADD ("nothing-goes-without-being-counted", nothing_goes_without_being_counted);
  ADD ("no-count-spans-the-split", no_count_spans_the_split);
  ADD ("rows-stand-in-the-order-of-time", rows_stand_in_the_order_of_time);
  ADD ("time-passes-each-moment-in-turn", time_passes_each_moment_in_turn);
  ADD ("an-opened-line-shows-all-that-it-counted",
       an_opened_line_shows_all_that_it_counted);
  g_test_add_func ("/ui/diagram/fold/an-extended-run-is-folded-like-a-whole-one",
                   an_extended_run_is_folded_like_a_whole_one);
  g_test_add_func ("/ui/diagram/fold/no-arrow-ends-in-a-quiet-line",
                   no_arrow_ends_in_a_quiet_line);
  return g_test_run ();
}
