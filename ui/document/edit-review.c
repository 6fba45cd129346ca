/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/edit-review.h"

#include "base/gettext.h"
#include "document/fit.h"
#include "document/job.h"
#include "document/onward.h"
#include "document/pending.h"
#include "document/preview.h"
#include "document/script.h"
#include "scenario/automatic-until.h"

/* Edits that follow each other sooner are one series, which is compared with the run before it. */
#define REST_MS 600

#define REVIEW_KEY "quo-edit-review"

struct _QuoEditReview
{
  GObject parent_instance;

  QuoDocument *document;
  QuoPlayer *player;
  QuoReviewPolicy policy;
  gpointer policy_data;

  QuoRun *current;  /* the latest run that is not a preview, or NULL */
  QuoRun *previous; /* what it is compared with, or NULL */
  QuoJob *job;
  QuoRunChange *change; /* NULL while @job runs, and without a difference */

  gboolean is_in_series;
  guint rest_source;
  gboolean is_due;       /* playback begins once the series has ended and @change is there */
  gboolean is_following; /* playback has begun and not ended; it may be paused */
};

G_DEFINE_FINAL_TYPE (QuoEditReview, quo_edit_review, G_TYPE_OBJECT)

typedef struct
{
  QuoRun *run, *previous;
} ComparedRuns;

static void
compared_runs_free (gpointer data)
{
  ComparedRuns *runs = data;

  quo_run_release (runs->run);
  quo_run_release (runs->previous);
  g_free (runs);
}

static gpointer
compare_runs (QuoJob *job, gpointer input, GError **error)
{
  const ComparedRuns *runs = input;

  return quo_run_change_new (runs->run, runs->previous, quo_job_cancel_flag (job));
}

static void
emit_changed (QuoEditReview *self)
{
  g_signal_emit_by_name (self, "changed");
}

/* Whether the next edit is being made or simulated. */
static gboolean
is_outdated (QuoEditReview *self)
{
  return quo_document_is_running (self->document) || quo_document_is_previewing (self->document);
}

static QuoTime
find_end (QuoEditReview *self)
{
  QuoTime end = quo_document_timeline_end (self->document);
  gboolean can_grow
    = quo_run_status (self->current) == QUO_SIM_MORE && end == quo_document_end (self->document);

  return can_grow ? self->change->to : MIN (self->change->to, end);
}

static void
stop_following (QuoEditReview *self)
{
  self->is_following = FALSE;
  quo_player_set_passage (self->player, NULL);
}

static void
begin_playback (QuoEditReview *self)
{
  const QuoChangeCaption *last = quo_run_change_caption (self->change, self->change->to);

  stop_following (self);
  quo_player_pause (self->player);
  quo_document_hold_future (self->document);
  quo_document_keep_in_sight (self->document, last != NULL ? last->time : self->change->from);
  quo_document_set_time (self->document, self->change->from);
  quo_player_set_passage (self->player, self->change->pace);
  self->is_following = TRUE;
  quo_player_play (self->player);
}

static gboolean
is_playable (QuoEditReview *self)
{
  return self->change != NULL && self->change->pace != NULL && !is_outdated (self)
         && self->change->from < find_end (self);
}

/* To be called when the change is known, and when the series ends. */
static void
proceed (QuoEditReview *self)
{
  if (self->job == NULL && !is_playable (self))
    self->is_due = FALSE;
  if (self->job != NULL || self->is_in_series)
    {
      emit_changed (self);
      return;
    }

  gboolean plays = self->is_due && self->policy (self->policy_data) == QUO_REVIEW_PLAYBACK;

  self->is_due = FALSE;
  if (plays)
    begin_playback (self);
  emit_changed (self);
}

static void
on_compared (gpointer result, const GError *error, gpointer user_data)
{
  QuoEditReview *self = user_data;

  g_clear_pointer (&self->job, quo_job_stop);
  self->change = result;
  proceed (self);
}

/* A drag that has begun in time continues the series, however long it takes. */
static gboolean
on_rested (gpointer user_data)
{
  QuoEditReview *self = user_data;

  self->rest_source = 0;
  self->is_in_series = is_outdated (self);
  proceed (self);
  return G_SOURCE_REMOVE;
}

static void
await_rest (QuoEditReview *self)
{
  g_clear_handle_id (&self->rest_source, g_source_remove);
  self->is_in_series = TRUE;
  self->rest_source = quo_pending_add_timeout (REST_MS, on_rested, self);
}

static void
forget_change (QuoEditReview *self)
{
  if (self->is_following)
    quo_player_pause (self->player);
  stop_following (self);
  g_clear_handle_id (&self->rest_source, g_source_remove);
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->change, quo_run_change_free);
  self->is_in_series = self->is_due = FALSE;
}

/* Returns the index of the one action that @run has in addition to those of @base, or -1. */
static int
find_added_action (QuoRun *run, QuoRun *base)
{
  QuoScenario *before = quo_run_scenario (base), *after = quo_run_scenario (run);

  if (quo_scenario_n_actions (after) != quo_scenario_n_actions (before) + 1)
    return -1;
  return (int) quo_script_find_added (before, after);
}

/* Whether @run differs from @last only in the fields of the action that @last has added to @base. A
 * new action has placeholders in them, so the user has not chosen the run @last. */
static gboolean
completes_action (QuoRun *run, QuoRun *last, QuoRun *base)
{
  QuoScenario *edited = quo_run_scenario (run), *added = quo_run_scenario (last);
  int found = find_added_action (last, base);

  if (found < 0 || quo_scenario_n_actions (edited) != quo_scenario_n_actions (added))
    return FALSE;

  guint nth = (guint) found;

  if (quo_scenario_action_is_off (edited, nth)
      || quo_scenario_action_time (edited, nth) != quo_scenario_action_time (added, nth))
    return FALSE;

  g_autoptr (QuoScenario) others = quo_scenario_without_action (edited, nth);
  g_autoptr (QuoScenario) old_others = quo_scenario_without_action (added, nth);

  return !quo_scenario_equal_but_for_until (edited, added)
         && quo_scenario_equal_but_for_until (others, old_others);
}

static void
start_comparing (QuoEditReview *self, gboolean plays)
{
  ComparedRuns runs = { quo_run_hold (self->current), quo_run_hold (self->previous) };

  self->is_due = plays;
  self->job = quo_job_start (compare_runs, g_memdup2 (&runs, sizeof runs), compared_runs_free,
                             (GDestroyNotify) quo_run_change_free, on_compared, self);
  await_rest (self);
}

static void
on_run_replaced (QuoEditReview *self, gboolean is_direct)
{
  QuoRun *run = quo_document_run (self->document);

  if (run == self->current)
    return;

  g_autoptr (QuoRun) last = g_steal_pointer (&self->current);
  g_autoptr (QuoRun) base = g_steal_pointer (&self->previous);
  gboolean goes_on
    = is_direct && base != NULL && (self->is_in_series || completes_action (run, last, base));
  QuoRun *previous = goes_on ? base : last;
  QuoReviewExtent extent = quo_document_is_going_on (self->document)
                             ? QUO_REVIEW_NOTHING
                             : self->policy (self->policy_data);

  self->current = quo_run_ref (run);
  forget_change (self);
  if (previous != NULL && extent != QUO_REVIEW_NOTHING && quo_run_is_comparable (run, previous))
    {
      self->previous = quo_run_ref (previous);
      start_comparing (self, is_direct && extent == QUO_REVIEW_PLAYBACK);
    }
  emit_changed (self);
}

static void
on_run (QuoEditReview *self)
{
  if (quo_document_run (self->document) == NULL)
    quo_edit_review_dismiss (self);
}

/* A drag or a simulation may also end without an edit. */
static void
on_editing (QuoEditReview *self)
{
  if (self->is_in_series && self->rest_source == 0 && !is_outdated (self))
    await_rest (self);
  emit_changed (self);
}

static void
on_time (QuoEditReview *self)
{
  if (!self->is_following || quo_document_run (self->document) != self->current)
    return;

  QuoTime time = quo_document_time (self->document);
  gboolean has_ended = time >= find_end (self);

  if (time >= self->change->from && !has_ended)
    return;
  stop_following (self);
  if (has_ended)
    quo_player_pause (self->player);
  emit_changed (self);
}

static void
on_playback (QuoEditReview *self, gboolean is_playing)
{
  if (is_playing)
    self->is_due = FALSE;
  emit_changed (self);
}

static void
quo_edit_review_dispose (GObject *object)
{
  QuoEditReview *self = QUO_EDIT_REVIEW (object);

  if (self->document != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->document, self);
      g_object_set_data (G_OBJECT (self->document), REVIEW_KEY, NULL);
      self->is_following = FALSE;
      forget_change (self);
    }
  g_clear_pointer (&self->current, quo_run_unref);
  g_clear_pointer (&self->previous, quo_run_unref);
  g_clear_object (&self->document);
  g_clear_object (&self->player);
  G_OBJECT_CLASS (quo_edit_review_parent_class)->dispose (object);
}

static void
quo_edit_review_class_init (QuoEditReviewClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_edit_review_dispose;
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
}

static void
quo_edit_review_init (QuoEditReview *self)
{
}

/* @player is that of @document. @user_data must last until the review is disposed of. */
QuoEditReview *
quo_edit_review_new (QuoDocument *document,
                     QuoPlayer *player,
                     QuoReviewPolicy policy,
                     gpointer user_data)
{
  QuoEditReview *self = g_object_new (QUO_TYPE_EDIT_REVIEW, NULL);

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
  self->policy = policy;
  self->policy_data = user_data;
  g_object_set_data (G_OBJECT (document), REVIEW_KEY, self);
  g_signal_connect_swapped (document, "run-replaced", G_CALLBACK (on_run_replaced), self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "notify::is-running", G_CALLBACK (on_editing), self);
  g_signal_connect_swapped (document, "preview", G_CALLBACK (on_editing), self);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (on_time), self);
  g_signal_connect_swapped (document, "playback", G_CALLBACK (on_playback), self);
  quo_edit_review_dismiss (self);
  return self;
}

/* Shows nothing more of the latest edit, even if that is still being simulated. */
void
quo_edit_review_dismiss (QuoEditReview *self)
{
  g_return_if_fail (QUO_IS_EDIT_REVIEW (self));

  QuoRun *run = quo_document_original_run (self->document);

  forget_change (self);
  g_clear_pointer (&self->previous, quo_run_unref);
  g_clear_pointer (&self->current, quo_run_unref);
  if (run != NULL && !quo_document_is_running (self->document))
    self->current = quo_run_ref (run);
  emit_changed (self);
}

/* Returns whether the ending of an edit is still to come. */
gboolean
quo_edit_review_is_under_way (QuoEditReview *self)
{
  return self->job != NULL || self->is_due || self->is_following;
}

/* Returns whether playback is about to begin. */
gboolean
quo_edit_review_is_due (QuoEditReview *self)
{
  return self->is_due;
}

/* Returns the sentence for the time shown, which is empty if the latest no longer holds. Returns
 * NULL unless playback is due or has begun. @ret_reason_length may be NULL; see QuoRunMoment. */
char *
quo_edit_review_caption (QuoEditReview *self, gsize *ret_reason_length)
{
  if (is_outdated (self) || (!self->is_due && !self->is_following))
    return NULL;

  if (self->change == NULL)
    return g_strdup ("");

  QuoTime time = self->is_following ? quo_document_time (self->document) : self->change->from;
  const QuoChangeCaption *caption = quo_run_change_caption (self->change, time);
  g_autofree char *moment
    = quo_time_format_short (caption != NULL ? caption->time : self->change->from, 4);

  if (caption == NULL)
    /* Translators: %s is a time, such as “45 ms”. */
    return g_strdup_printf (_ ("The edit changes the run from %s on."), moment);
  if (time >= caption->until)
    return g_strdup ("");
  if (ret_reason_length != NULL)
    *ret_reason_length = caption->reason_length;
  return g_strconcat (moment, " · ", caption->text, NULL);
}

/* Returns the change, or NULL while its playback is still to begin. */
const QuoRunChange *
quo_edit_review_ending (QuoEditReview *self)
{
  return is_outdated (self) || self->is_due ? NULL : self->change;
}

/* Returns the run before an edit that has made a difference, or NULL. */
QuoRun *
quo_edit_review_previous_run (QuoEditReview *self)
{
  return self->change != NULL ? self->previous : NULL;
}

/* To be called just before an edit that the user has asked to see. It will be compared with
 * @previous. */
void
quo_edit_review_invite (QuoEditReview *self, QuoRun *previous)
{
  g_return_if_fail (QUO_IS_EDIT_REVIEW (self) && previous != NULL);

  quo_run_ref (previous);
  forget_change (self);
  g_clear_pointer (&self->previous, quo_run_unref);
  self->previous = previous;
  self->is_in_series = TRUE;
}

/* To be called for each input of the user, before that has its effect. Playback that is due does not
 * begin. @pauses is FALSE for an input that controls playback itself. */
void
quo_edit_review_interrupt (QuoEditReview *self, gboolean pauses)
{
  g_return_if_fail (QUO_IS_EDIT_REVIEW (self));

  if (self->is_due)
    {
      self->is_due = FALSE;
      emit_changed (self);
    }
  if (self->is_following && pauses)
    quo_player_pause (self->player);
}

/* To be called just after an edit that must leave the playhead where it is. */
void
quo_document_skip_edit_review (QuoDocument *document)
{
  QuoEditReview *self = g_object_get_data (G_OBJECT (document), REVIEW_KEY);

  if (self != NULL)
    quo_edit_review_dismiss (self);
}

/* To be called when the user accepts a field of the action @nth. If the latest edit has added that
 * action, it plays now, although the input has interrupted it. */
void
quo_document_confirm_action (QuoDocument *document, guint nth)
{
  QuoEditReview *self = g_object_get_data (G_OBJECT (document), REVIEW_KEY);

  if (self == NULL || self->previous == NULL || is_outdated (self)
      || find_added_action (self->current, self->previous) != (int) nth)
    return;
  self->is_due = TRUE;
  proceed (self);
}
