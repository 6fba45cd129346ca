/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The other tests of the window rely on wait_until_idle(). */

#include "document/answer.h"
#include "document/job.h"
#include "document/pending.h"
#include "widget/common/pending-tick.h"
#include "window/window-private.h"

#include "fixture.h"

#define HOUR_MS (3600 * 1000)
#define N_TICKS 10
#define FADE_MS 1000

/* A timer starts a job, whose result queues an idle callback, which adds a tick callback. */
typedef struct
{
  GtkWidget *window;
  QuoJob *job;
  guint n_ticks;
} WorkChain;

static gboolean
count_tick (GtkWidget *widget, GdkFrameClock *clock, gpointer data)
{
  return ++((WorkChain *) data)->n_ticks < N_TICKS;
}

static gboolean
add_tick (gpointer data)
{
  quo_pending_add_tick (((WorkChain *) data)->window, count_tick, data, NULL);
  return G_SOURCE_REMOVE;
}

static void
add_idle (gpointer result, const GError *error, gpointer data)
{
  quo_job_stop (((WorkChain *) data)->job);
  g_idle_add_full (G_PRIORITY_LOW, add_tick, data, NULL);
}

static gpointer
outlast_some_frames (QuoJob *job, gpointer input, GError **error)
{
  g_usleep (300 * G_TIME_SPAN_MILLISECOND);
  return NULL;
}

static gboolean
start_job (gpointer data)
{
  ((WorkChain *) data)->job = quo_job_start (outlast_some_frames, NULL, NULL, NULL, add_idle, data);
  return G_SOURCE_REMOVE;
}

static void
every_kind_of_work_is_awaited (Fixture *fixture, gconstpointer data)
{
  WorkChain chain = { GTK_WIDGET (fixture->window) }, removed = chain;

  quo_pending_add_timeout (HOUR_MS, start_job, &chain);
  g_source_remove (quo_pending_add_timeout (0, start_job, &removed));
  wait_for_layout (fixture->window);
  g_assert_null (chain.job);
  wait_until_idle (fixture->window);
  g_assert_cmpuint (chain.n_ticks, ==, N_TICKS);
  g_assert_null (removed.job);
}

static void
a_new_fixture_has_its_whole_answer (Fixture *fixture, gconstpointer data)
{
  const QuoAnswer *answer = quo_document_answer (fixture->document);

  g_assert_nonnull (answer);
  g_assert_cmpint (answer->depth, ==, QUO_DEPTH_REMEDIES);
}

/* A crossfade moves no widget, but the page that fades out still receives clicks. */
static void
a_crossfade_is_awaited (Fixture *fixture, gconstpointer data)
{
  GtkStack *pages = fixture->window->stack;
  GtkWidget *start_page = gtk_stack_get_visible_child (pages);

  g_settings_set_string (quo_settings_get_default (), "motion", "full");
  gtk_stack_set_transition_duration (pages, FADE_MS);
  do_action (fixture, "win.guide");
  g_assert_true (gtk_widget_get_mapped (start_page));
  wait_for_layout (fixture->window);
  g_assert_false (gtk_widget_get_mapped (start_page));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-kind-of-work-is-awaited", every_kind_of_work_is_awaited },
    { "a-new-fixture-has-its-whole-answer", a_new_fixture_has_its_whole_answer },
    { "a-crossfade-is-awaited", a_crossfade_is_awaited, AS_USER },
  };

  return run_claims (argc, argv, "/ui/window/idle/", claims, G_N_ELEMENTS (claims));
}
