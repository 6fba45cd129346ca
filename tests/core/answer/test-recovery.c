/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the command line cannot show about the test of recovery. See also test-continuation.py. */

#include "answer/experiment/investigate.h"
#include "answer/experiment/recovery-fork.h"
#include "answer/experiment/recovery-test.h"
#include "answer/recovery-private.h"
#include "base/each.h"
#include "common/generated.h"

#include <inttypes.h>

/* It has no end, and loses its majority at 2 s. */
static const char endless[]
  = "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\"],"
    " \"script\": [{\"at\": \"2s\", \"do\": \"crash\", \"node\": \"A\"}]}";

static QuoRun *
simulate (const char *text, QuoTime until)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("test", text, strlen (text), &error);

  g_assert_no_error (error);
  return quo_run_new (scenario, until, NULL, NULL, NULL);
}

static gpointer
investigate (gpointer run)
{
  return (gpointer) quo_run_investigate (run, QUO_DEPTH_RECOVERY, QUO_EFFORT_DEFAULT, NULL)
    ->recovery;
}

static void
cancellation_stores_nothing (void)
{
  g_autoptr (QuoRun) run = simulate (endless, 3 * QUO_SECOND);
  const gint is_cancelled = TRUE;
  const QuoAnswer *answer
    = quo_run_investigate (run, QUO_DEPTH_REMEDIES, QUO_EFFORT_DEFAULT, &is_cancelled);

  g_assert_cmpint (answer->depth, ==, QUO_DEPTH_OBSERVED);
  g_assert_null (answer->recovery);
  g_assert_cmpint (((QuoRecovery *) investigate (run))->state, ==, QUO_RECOVERY_STUCK);
}

static void
threads_share_one_result (void)
{
  g_autoptr (QuoRun) run = simulate (endless, QUO_TIME_NEVER);
  GThread *other = g_thread_new ("other", investigate, run);
  const QuoRecovery *recovery = investigate (run);

  g_assert_nonnull (recovery);
  g_assert_true (g_thread_join (other) == recovery);
  g_assert_true (investigate (run) == recovery);
}

static void
extension_drops_the_result (void)
{
  g_autoptr (QuoRun) run = simulate (endless, QUO_SECOND);

  g_assert_cmpint (((QuoRecovery *) investigate (run))->state, ==, QUO_RECOVERY_SETTLED);
  g_assert_true (quo_run_extend (run, 3 * QUO_SECOND, 0));
  g_assert_null (quo_run_answer (run)->recovery);
  g_assert_cmpint (((QuoRecovery *) investigate (run))->state, ==, QUO_RECOVERY_STUCK);
}

static char *
dump (const QuoRecovery *self)
{
  GString *text = g_string_new (NULL);

  g_string_printf (text, "state %u at %" PRId64 ", served %u of %u, probes %u %u, faults",
                   self->state, self->settled, self->service.n_served, self->service.n_operations,
                   self->n_reads_served, self->n_writes_served);
  quo_each (const guint32, event, self->faults)
    g_string_append_printf (text, " %u", *event);
  g_string_append_printf (text, ", then %u after %" PRId64, self->after_repair, self->repair_time);
  quo_each (const QuoWork, work, self->work)
    {
      g_string_append_printf (text, "; work %u %s %" PRId64 "..%" PRId64 " %d on", work->kind,
                              work->key != NULL ? work->key : "-", work->since, work->closed,
                              work->is_harmless);
      quo_each (const guint, node, work->nodes)
        g_string_append_printf (text, " %u", *node);
    }
  g_string_append_printf (text, "; queued %u", self->service.n_queued);
  g_string_append_printf (text, "; calm %" PRId64, quo_recovery_details (self)->calm);
  quo_each (const QuoWork, work, quo_recovery_details (self)->stopped_work)
    g_string_append_printf (text, "; T%" PRId64 " on %u stopped", work->number, work->nodes->len);
  quo_each (const QuoForecast, forecast, quo_recovery_details (self)->forecasts)
    g_string_append_printf (text, "; %s %u %s", forecast->kind->id, forecast->standing,
                            forecast->sentence);
  return g_string_free (text, FALSE);
}

static void
both_copies_agree_and_keep_the_digest (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = simulate (scenario, QUO_TIME_NEVER);
  g_autofree char *before = quo_trace_digest (quo_run_trace (run));
  g_autofree char *by_rerun = dump (investigate (run));

  quo_recovery_allow_fork (0);

  g_autoptr (QuoRecovery) forked = quo_run_test_recovery (run, NULL);
  g_autofree char *by_fork = dump (forked);
  g_autofree char *after = quo_trace_digest (quo_run_trace (run));

#ifdef __GLIBC__
  /* A child that fails is silently replaced by a rerun. */
  g_autoptr (QuoRecovery) trial = quo_recovery_try_in_child (run, NULL, NULL);

  g_assert_nonnull (trial);
#endif
  quo_recovery_allow_fork (G_MAXUINT32);
  g_assert_cmpstr (by_fork, ==, by_rerun);
  g_assert_cmpstr (after, ==, before);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/recovery/both-copies-agree-and-keep-the-digest", 42, 210,
                       both_copies_agree_and_keep_the_digest);
  g_test_add_func ("/recovery/cancellation-stores-nothing", cancellation_stores_nothing);
  g_test_add_func ("/recovery/threads-share-one-result", threads_share_one_result);
  g_test_add_func ("/recovery/extension-drops-the-result", extension_drops_the_result);
  return g_test_run ();
}
