/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "idle.h"

#include "document/job.h"
#include "document/pending.h"
#include "widget/common/pending-tick.h"
#include "window/window.h"

#include "inside.h"
#include "wait.h"

static gboolean skips_jobs;

/* A test that acts during a job sets this, which makes wait_until_idle() wait only for the layout.
 * The fixture unsets it for each new window. */
void
idle_set_skips_jobs (gboolean skips)
{
  skips_jobs = skips;
}

static GtkWidget *
ref_window (gpointer widget)
{
  return g_object_ref (GTK_WIDGET (gtk_widget_get_root (widget)));
}

static void
set_flag (gboolean *flag)
{
  *flag = TRUE;
}

static gboolean
on_idle (gpointer flag)
{
  set_flag (flag);
  return G_SOURCE_REMOVE;
}

static void
wait_for_phase (GtkWidget *window, GdkFrameClockPhase phase, const char *signal)
{
  gboolean has_come = FALSE;

  if (!gtk_widget_get_mapped (window))
    return;

  g_autoptr (GdkFrameClock) clock = g_object_ref (gtk_widget_get_frame_clock (window));

  g_signal_connect_swapped (clock, signal, G_CALLBACK (set_flag), &has_come);
  gdk_frame_clock_request_phase (clock, phase);
  wait_until (has_come || !gtk_widget_get_mapped (window));
  g_signal_handlers_disconnect_by_data (clock, &has_come);
}

/* Handles the events that the display has sent, and draws one frame. */
void
wait_for_paint (gpointer widget)
{
  g_autoptr (GtkWidget) window = ref_window (widget);

  gdk_display_sync (gtk_widget_get_display (window));
  /* GDK holds a motion back until this phase, which a frame in progress has already passed. */
  wait_for_phase (window, GDK_FRAME_CLOCK_PHASE_FLUSH_EVENTS, "flush-events");
  wait_for_phase (window, GDK_FRAME_CLOCK_PHASE_AFTER_PAINT, "after-paint");
}

static guint
hash_layout (GtkWidget *widget)
{
  GtkAllocation box;

  gtk_widget_get_allocation (widget, &box);

  guint hash
    = (guint) box.x + 31 * ((guint) box.y + 31 * ((guint) box.width + 31 * (guint) box.height));

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_get_mapped (child) && !GTK_IS_PROGRESS_BAR (child))
      hash = 33 * hash + hash_layout (child);
  return hash;
}

static gboolean
is_playing (GtkWidget *window)
{
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (window));

  if (parent != NULL)
    return is_playing (GTK_WIDGET (parent));
  return QUO_IS_WINDOW (window) && quo_player_is_playing (quo_window_player (QUO_WINDOW (window)));
}

/* Playback never ends its timers or its changes of layout, and a closed window has none. */
static gboolean
can_settle (GtkWidget *window)
{
  return gtk_widget_get_mapped (window) && !is_playing (window);
}

static gboolean
frame_changes_layout (GtkWidget *window)
{
  guint before = hash_layout (window);

  wait_for_paint (window);
  return can_settle (window) && (hash_layout (window) != before || quo_pending_has_tick ());
}

/* Until the transition of a stack ends, its previous page is mapped and receives clicks. */
static gboolean
is_changing_page (GtkWidget *widget)
{
  if (!gtk_widget_get_mapped (widget))
    return FALSE;

  gboolean is_changing
    = GTK_IS_STACK (widget) && gtk_stack_get_transition_running (GTK_STACK (widget));

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && !is_changing;
       child = gtk_widget_get_next_sibling (child))
    is_changing = is_changing_page (child);
  return is_changing;
}

/* Waits until a frame moves no widget and fades no page. Jobs and timers may still be pending. */
void
wait_for_layout (gpointer widget)
{
  g_autoptr (GtkWidget) window = ref_window (widget);
  gint64 deadline = wait_deadline ();

  /* A new size is requested in one frame, and allocated once the display has confirmed it. */
  wait_for_paint (window);
  while (frame_changes_layout (window) || is_changing_page (window))
    wait_check_deadline (deadline, G_STRLOC, "the layout is stable");
}

/* Runs the jobs, and then the timers in their order, without their delays. */
static gboolean
has_finished_work (GtkWidget *window)
{
  if (quo_jobs_are_pending ())
    return FALSE;

  GSource *timeout = can_settle (window) ? quo_pending_next_timeout () : NULL;

  if (timeout != NULL && !g_main_context_pending (NULL))
    g_source_set_ready_time (timeout, 0);
  return timeout == NULL;
}

/* Returns whether there was any work. Idle callbacks need no register, since the last one is ours. */
static gboolean
finish_work (GtkWidget *window)
{
  gboolean is_idle = FALSE;
  guint before = hash_layout (window);
  gboolean had_work = !has_finished_work (window);
  guint source = g_idle_add_full (G_PRIORITY_LOW + 1, on_idle, &is_idle, NULL);

  wait_until (is_idle || !can_settle (window));
  if (!is_idle)
    g_source_remove (source);
  had_work |= !has_finished_work (window);
  wait_until (has_finished_work (window));
  return had_work || quo_pending_has_tick () || hash_layout (window) != before;
}

/* Waits until no job, timer or callback is pending, and their results are on the screen. */
void
wait_until_idle (gpointer widget)
{
  g_autoptr (GtkWidget) window = ref_window (widget);
  gint64 deadline = wait_deadline ();

  wait_for_layout (window);
  while (!skips_jobs && finish_work (window))
    {
      wait_for_layout (window);
      if (!can_settle (window))
        return;
      wait_check_deadline (deadline, G_STRLOC, "the window is idle");
    }
}
