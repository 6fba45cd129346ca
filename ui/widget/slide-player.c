/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/slide-player.h"

#include "diagram/pages/slideshow/slideshow.h"
#include "document/job.h"
#include "scenario/program.h"
#include "story/moments/moments.h"
#include "widget/common/names.h"
#include "widget/common/text-size.h"

#include <math.h>

/* A layout counts as slow after this time, and then reports that it goes on at the same interval. */
#define PATIENCE_MS 400

/* Motion that starts within a slide finds its place in such steps, s. */
#define SEEK_S 0.02

#define LIFE_EVENTS (1U << QUO_EVENT_CRASH | 1U << QUO_EVENT_RESTART | 1U << QUO_EVENT_RESUME)

/* The input and the result of a job. */
typedef struct
{
  QuoSlideFormat format;
  QuoRun *held;          /* the document's run, during the job; or NULL */
  QuoScenario *scenario; /* is simulated up to @until if no run is held */
  QuoTime until;
  QuoScenario *positions;
  QuoMetrics *metrics;
  QuoRun *run;
  QuoLessonBeats *beats;
  QuoSlideshow *show;
} Deck;

struct _QuoSlidePlayer
{
  GObject parent_instance;

  QuoDocument *document;
  QuoPlayer *player;
  GtkWidget *widget;

  QuoSlideFormat format; /* of the latest job */
  gboolean is_stale;     /* the scenario or its run has changed since */
  gboolean has_failed;
  QuoJob *job;
  Deck *deck; /* may be NULL */
  gboolean has_begun;
  guint nth;

  gboolean has_fault; /* new slides stop at it, unless the time has moved on */
  guint fault_node;
  QuoTime fault_time;

  guint tick;      /* 0 while the slide holds */
  double seconds;  /* of its motion */
  gint64 last_us;  /* of the previous frame; 0: there was none */
  QuoTime reached; /* the time that the motion has set */
};

static guint changed_signal, waiting_signal;

G_DEFINE_FINAL_TYPE (QuoSlidePlayer, quo_slide_player, G_TYPE_OBJECT)

static void
deck_clear (gpointer data)
{
  Deck *self = data;

  g_clear_pointer (&self->show, quo_slideshow_free);
  g_clear_pointer (&self->beats, quo_lesson_beats_free);
  g_clear_pointer (&self->run, quo_run_unref);
  g_clear_pointer (&self->held, quo_run_release);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->positions, quo_scenario_unref);
  g_clear_pointer (&self->metrics, quo_metrics_unref);
}

static void
deck_free (gpointer self)
{
  deck_clear (self);
  g_free (self);
}

static gboolean
lay_out (Deck *self, QuoJob *job)
{
  const QuoSlideFormat *format = &self->format;
  QuoSlideshowRequest request = { format->view,
                                  { .width = format->width,
                                    .height = format->height,
                                    .is_whole = TRUE,
                                    .hidden = format->hidden },
                                  self->positions,
                                  quo_job_cancellable (job),
                                  .shows_lamport = (format->hidden & QUO_FIGURE_LAMPORT) == 0 };

  if (quo_run_scenario (self->run) != NULL)
    quo_run_narrate (self->run, quo_job_cancel_flag (job));
  if (quo_job_is_cancelled (job))
    return FALSE;
  self->beats = quo_lesson_beats_new_for_export (self->run, self->metrics, 0, 0, NULL);
  if (self->beats == NULL)
    return FALSE;
  self->show = quo_slideshow_new (self->beats, &request, NULL);
  if (self->show == NULL || fabs (format->text_size - 1) < 0.01)
    return self->show != NULL;
  request.picture.text_size = format->text_size * quo_slideshow_text_size (self->show);
  quo_slideshow_free (self->show);
  self->show = quo_slideshow_new (self->beats, &request, NULL);
  return self->show != NULL;
}

static gpointer
work (QuoJob *job, gpointer input, GError **error)
{
  Deck *self = input;

  self->run = self->held != NULL
                ? quo_run_ref (self->held)
                : quo_run_new (self->scenario, self->until, quo_job_cancel_flag (job), NULL, NULL);
  if (quo_job_is_cancelled (job) || !lay_out (self, job))
    return NULL;

  Deck *result = g_memdup2 (self, sizeof *self);

  *self = (Deck){ .held = g_steal_pointer (&result->held) };
  return result;
}

static void
stop_motion (QuoSlidePlayer *self)
{
  if (self->tick != 0)
    gtk_widget_remove_tick_callback (self->widget, self->tick);
  self->tick = 0;
}

static void
set_time (QuoSlidePlayer *self, QuoTime time)
{
  self->reached = time;
  quo_document_set_time (self->document, time);
  gtk_widget_queue_draw (self->widget);
}

static void
set_slide (QuoSlidePlayer *self, guint nth)
{
  if (nth != self->nth || !self->has_begun)
    quo_say (self->widget, quo_slideshow_sentence (self->deck->show, nth));
  self->nth = nth;
}

static gboolean
is_at_fault (QuoSlidePlayer *self)
{
  return self->has_fault && quo_document_time (self->document) == self->reached;
}

/* Several slides may have one time, so the current one stays for as long as it can. */
static void
follow_time (QuoSlidePlayer *self)
{
  QuoSlideshow *show = self->deck->show;
  QuoTime time = quo_document_time (self->document);
  guint last = quo_slideshow_count (show) - 1, nth = MIN (self->nth, last);

  while (nth > 0 && time < quo_slideshow_time (show, nth - 1))
    nth--;
  while (nth < last && time > quo_slideshow_time (show, nth))
    nth++;
  set_slide (self, nth);
}

static void
hold_slide (QuoSlidePlayer *self, guint nth)
{
  quo_player_pause (self->player);
  stop_motion (self);
  set_slide (self, nth);
  set_time (self, quo_slideshow_time (self->deck->show, nth));
}

/* Returns QUO_NO_EVENT if the run lacks the fault, as it does after an undo. */
static guint32
find_fault (QuoSlidePlayer *self)
{
  QuoTrace *trace = quo_run_trace (self->deck->run);
  guint32 first = quo_trace_find (trace, self->fault_time - 1);

  for (guint32 i = quo_trace_find (trace, self->fault_time); i-- > first;)
    if ((LIFE_EVENTS & 1U << quo_trace_kind (trace, i)) != 0
        && quo_trace_node (trace, i) == self->fault_node)
      return i;
  return QUO_NO_EVENT;
}

/* A fault that no slide tells of appears under the sentence before it, since the next one would give
 * away what comes of it. */
static void
choose_slide (QuoSlidePlayer *self)
{
  guint32 fault = is_at_fault (self) ? find_fault (self) : QUO_NO_EVENT;

  self->has_fault = fault != QUO_NO_EVENT;
  if (self->has_fault)
    {
      hold_slide (self, quo_slideshow_find_event (self->deck->show, fault));
      set_time (self, MAX (self->reached, self->fault_time));
    }
  else if (!self->has_begun)
    hold_slide (self, 0);
}

static void
stop_job (QuoSlidePlayer *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
  g_signal_emit (self, waiting_signal, 0, FALSE);
}

static void
on_slow_layout (const QuoProgress *progress, gpointer self)
{
  g_signal_emit (self, waiting_signal, 0, TRUE);
}

static void
on_laid_out (gpointer deck, const GError *error, gpointer user_data)
{
  QuoSlidePlayer *self = user_data;

  stop_job (self);
  stop_motion (self);
  g_clear_pointer (&self->deck, deck_free);
  self->deck = deck;
  self->has_failed = deck == NULL;
  if (deck != NULL)
    choose_slide (self);
  self->has_begun = TRUE;
  g_signal_emit (self, changed_signal, 0);
}

/* The document's run will not do if it grows. */
static void
choose_run (Deck *deck, QuoDocument *document)
{
  QuoRun *run = quo_document_run (document);
  QuoScenario *scenario = quo_run_scenario (run);

  if (scenario == NULL || quo_scenario_has_programs (scenario)
      || quo_run_status (run) != QUO_SIM_MORE)
    {
      deck->held = quo_run_hold (run);
      return;
    }
  deck->scenario = quo_scenario_ref (scenario);
  deck->until
    = quo_document_is_endless (scenario) ? quo_run_end (run) : quo_scenario_until (scenario);
}

static void
start (QuoSlidePlayer *self, const QuoSlideFormat *format)
{
  Deck *deck = g_new (Deck, 1);

  *deck = (Deck){ *format, .metrics = quo_screen_metrics_new () };
  g_object_get (self->document, "scenario", &deck->positions, NULL);
  choose_run (deck, self->document);
  self->format = *format;
  self->is_stale = FALSE;
  g_clear_pointer (&self->job, quo_job_stop);
  self->job = quo_job_start (work, deck, deck_free, deck_free, on_laid_out, self);
  quo_job_watch (self->job, PATIENCE_MS, on_slow_layout);
}

static void
forget_deck (QuoSlidePlayer *self)
{
  self->is_stale = TRUE;
  self->nth = 0;
  stop_motion (self);
  stop_job (self);
  g_clear_pointer (&self->deck, deck_free);
  g_signal_emit (self, changed_signal, 0);
}

/* A simulation may also end without a new run. */
static void
on_running (QuoSlidePlayer *self)
{
  if (self->is_stale)
    g_signal_emit (self, changed_signal, 0);
}

static void
quo_slide_player_dispose (GObject *object)
{
  QuoSlidePlayer *self = QUO_SLIDE_PLAYER (object);

  stop_motion (self);
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->deck, deck_free);
  g_clear_object (&self->player);
  g_clear_object (&self->document);
  G_OBJECT_CLASS (quo_slide_player_parent_class)->dispose (object);
}

static void
quo_slide_player_class_init (QuoSlidePlayerClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_slide_player_dispose;
  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                                 NULL, NULL, G_TYPE_NONE, 0);
  /* It is emitted with TRUE again and again during a slow layout, and with FALSE after any. */
  waiting_signal = g_signal_new ("waiting", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                                 NULL, NULL, G_TYPE_NONE, 1, G_TYPE_BOOLEAN);
}

static void
quo_slide_player_init (QuoSlidePlayer *self)
{
}

/**
 * quo_slide_player_new:
 * @player: is paused when a slide is chosen
 * @widget: shows the slides, and outlives the result
 *
 * The document's time goes to the first slide as soon as that is laid out.
 */
QuoSlidePlayer *
quo_slide_player_new (QuoDocument *document, QuoPlayer *player, GtkWidget *widget)
{
  QuoSlidePlayer *self = g_object_new (QUO_TYPE_SLIDE_PLAYER, NULL);

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
  self->widget = widget;
  g_signal_connect_object (document, "notify::run", G_CALLBACK (forget_deck), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::scenario", G_CALLBACK (forget_deck), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::is-running", G_CALLBACK (on_running), self,
                           G_CONNECT_SWAPPED);
  return self;
}

/* Slides would give away the solution of an exercise, or the answers of a lesson. A program that is
 * still running has no end yet. */
static gboolean
suits (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);

  if (scenario == NULL)
    return quo_run_trace (run) != NULL;
  return quo_scenario_task (scenario) == NULL && !quo_scenario_is_lesson (scenario)
         && !(quo_scenario_has_programs (scenario) && quo_run_status (run) == QUO_SIM_MORE);
}

/* Returns whether there are slides, or will be soon. */
gboolean
quo_slide_player_has_slides (QuoSlidePlayer *self)
{
  QuoRun *run = quo_document_run (self->document);

  return run != NULL && suits (run) && !self->has_failed;
}

static gboolean
needs_layout (QuoSlidePlayer *self, const QuoSlideFormat *format)
{
  const QuoSlideFormat *own = &self->format;
  gboolean is_overtaken = self->job == NULL && self->deck != NULL && self->deck->scenario != NULL
                          && quo_document_is_endless (self->deck->scenario)
                          && quo_document_time (self->document) > self->deck->until;

  return self->is_stale || is_overtaken || own->view != format->view || own->width != format->width
         || own->height != format->height || own->text_size != format->text_size
         || own->hidden != format->hidden;
}

/**
 * quo_slide_player_draw:
 *
 * Returns: (transfer full) (nullable): the slide at the document's time. It has an earlier format
 *   until "changed" is emitted. After an edit, there is none until then.
 */
QuoScene *
quo_slide_player_draw (QuoSlidePlayer *self, const QuoSlideFormat *format)
{
  QuoRun *run = quo_document_run (self->document);
  gboolean awaits_run = self->is_stale && quo_document_is_running (self->document);

  if (run == NULL || !suits (run) || awaits_run)
    return NULL;
  if (needs_layout (self, format))
    start (self, format);
  if (self->deck == NULL)
    return NULL;
  if (!is_at_fault (self))
    follow_time (self);
  return quo_slideshow_draw (self->deck->show, self->nth,
                             MIN (quo_document_time (self->document),
                                  quo_run_end (self->deck->run)));
}

static gboolean
on_tick (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  QuoSlidePlayer *self = user_data;
  QuoSlideshow *show = self->deck->show;
  gint64 now = gdk_frame_clock_get_frame_time (clock);
  gboolean is_ours = quo_document_time (self->document) == self->reached;

  self->seconds += self->last_us != 0 ? (double) (now - self->last_us) / G_USEC_PER_SEC : 0;
  self->last_us = now;
  if (is_ours)
    set_time (self, quo_slideshow_time_at (show, self->nth, self->seconds));
  if (is_ours && self->seconds < quo_slideshow_duration (show, self->nth))
    return G_SOURCE_CONTINUE;
  self->tick = 0;
  return G_SOURCE_REMOVE;
}

static void
start_motion (QuoSlidePlayer *self)
{
  QuoSlideshow *show = self->deck->show;

  self->reached = quo_document_time (self->document);
  self->last_us = 0;
  for (self->seconds = 0; quo_slideshow_time_at (show, self->nth, self->seconds) < self->reached;)
    self->seconds += SEEK_S;
  self->tick = gtk_widget_add_tick_callback (self->widget, on_tick, self, NULL);
}

/* Forward completes a slide that is still growing, and else plays to the next. */
void
quo_slide_player_go (QuoSlidePlayer *self, gboolean is_forward)
{
  gboolean was_moving = self->tick != 0, is_animated = TRUE;

  if (self->deck == NULL)
    return;

  QuoSlideshow *show = self->deck->show;
  QuoTime time = quo_document_time (self->document);

  g_object_get (gtk_widget_get_settings (self->widget), "gtk-enable-animations", &is_animated,
                NULL);
  self->has_fault = FALSE;
  quo_player_pause (self->player);
  stop_motion (self);
  follow_time (self);
  if (!is_forward)
    set_slide (self, MAX (self->nth, 1) - 1);
  else if (!was_moving && time >= quo_slideshow_time (show, self->nth))
    set_slide (self, MIN (self->nth + 1, quo_slideshow_count (show) - 1));
  if (is_forward && is_animated && !was_moving && time < quo_slideshow_time (show, self->nth))
    start_motion (self);
  else
    set_time (self, quo_slideshow_time (show, self->nth));
}

/* Shows slide @nth at once, or the last if there are fewer. */
void
quo_slide_player_go_to (QuoSlidePlayer *self, guint nth)
{
  if (self->deck == NULL)
    return;
  self->has_fault = FALSE;
  hold_slide (self, MIN (nth, quo_slideshow_count (self->deck->show) - 1));
}

/* To be called after an edit that crashes, restarts or resumes @node at @time. The new slides then
 * stop at the one that tells of it. */
void
quo_slide_player_stop_at_fault (QuoSlidePlayer *self, guint node, QuoTime time)
{
  if (!quo_slide_player_has_slides (self))
    return;
  quo_player_pause (self->player);
  self->has_fault = TRUE;
  self->fault_node = node;
  self->fault_time = time;
  self->reached = quo_document_time (self->document);
}

/* Returns the number of slides, which is 0 until they are laid out, and the current one. */
guint
quo_slide_player_count (QuoSlidePlayer *self, guint *ret_nth)
{
  *ret_nth = self->nth;
  return self->deck != NULL ? quo_slideshow_count (self->deck->show) : 0;
}
