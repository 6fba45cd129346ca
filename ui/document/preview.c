/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/preview.h"

#include "base/each.h"
#include "document/document-private.h"
#include "document/pending.h"
#include "scenario/program.h"

/* The previous answer stays for this long, so that the verdict of a fast run does not flicker. */
#define GRACE_MS 200

static void start_queued (QuoDocument *self);

static void
stop_waiting (QuoPreview *preview)
{
  g_clear_pointer (&preview->job, quo_job_stop);
  g_clear_handle_id (&preview->grace_source, g_source_remove);
  preview->is_late = FALSE;
}

static gboolean
on_late (gpointer user_data)
{
  QuoDocument *self = user_data;

  self->preview.grace_source = 0;
  self->preview.is_late = TRUE;
  quo_document_notify (self, QUO_DOCUMENT_ANSWER);
  return G_SOURCE_REMOVE;
}

static void
on_simulated (gpointer result, const GError *error, gpointer user_data)
{
  QuoDocument *self = user_data;
  g_autoptr (QuoRun) run = result;

  g_clear_pointer (&self->preview.job, quo_job_stop);
  if (run != NULL)
    {
      stop_waiting (&self->preview);
      quo_document_show_run (self, run);
    }
  start_queued (self);
}

/* Whether an earlier edit is still being simulated or drawn. */
static gboolean
is_busy (QuoDocument *self)
{
  return self->preview.job != NULL || self->preview.n_holds > 0;
}

/* Simulates the latest edit, if it is its turn. */
static void
start_queued (QuoDocument *self)
{
  QuoPreview *preview = &self->preview;

  if (!preview->is_queued || is_busy (self))
    return;
  g_assert (preview->is_active && preview->edited != NULL);
  preview->is_queued = FALSE;
  preview->job
    = quo_simulation_start_answered (preview->edited, quo_document_horizon (self, preview->edited),
                                     on_simulated, self);
}

/* Delays the next simulation until quo_document_release_preview(), and references the document for
 * that time. A view that lays out a run on a thread would otherwise lose it to the next one. */
void
quo_document_hold_preview (QuoDocument *self)
{
  g_object_ref (self);
  self->preview.n_holds++;
}

void
quo_document_release_preview (QuoDocument *self)
{
  g_return_if_fail (self->preview.n_holds > 0);

  self->preview.n_holds--;
  start_queued (self);
  g_object_unref (self);
}

/* Does nothing unless the document shows the run of its scenario. */
void
quo_document_begin_preview (QuoDocument *self)
{
  QuoPreview *preview = &self->preview;

  if (preview->original != NULL || self->run == NULL || quo_document_is_running (self))
    return;
  preview->is_active = TRUE;
  preview->original = quo_run_ref (self->run);
  if (self->answer != NULL)
    {
      preview->bad_kinds = g_ptr_array_new ();
      quo_each (const QuoFinding, finding, self->answer->findings)
        if (quo_finding_is_bad (finding))
          g_ptr_array_add (preview->bad_kinds, (gpointer) finding->kind);
    }
  g_signal_emit_by_name (self, "preview");
}

/* Shows the run of @edited when it is ready, or the original run if @edited is NULL. @edited must
 * have the same participants. A user's program is not started for a preview. */
void
quo_document_preview (QuoDocument *self, QuoScenario *edited)
{
  QuoPreview *preview = &self->preview;
  g_autoptr (QuoScenario) dated
    = preview->is_active && edited != NULL ? quo_document_date_edit (self, edited) : NULL;

  if (!preview->is_active || dated == preview->edited
      || (dated != NULL && preview->edited != NULL
          && quo_scenario_content.equal (dated, preview->edited)))
    return;
  g_clear_pointer (&preview->edited, quo_scenario_unref);
  preview->is_queued = dated != NULL && !quo_scenario_has_programs (dated);
  if (dated == NULL)
    {
      on_simulated (quo_run_ref (preview->original), NULL, self);
      return;
    }
  quo_document_stop_investigating (self);
  self->shows_future = TRUE;
  preview->edited = quo_scenario_ref (dated);
  /* While results keep arriving, each answer stays with its picture. */
  if (!is_busy (self) && preview->grace_source == 0 && !preview->is_late)
    preview->grace_source = quo_pending_add_timeout (GRACE_MS, on_late, self);
  start_queued (self);
}

/* Ends the preview, but leaves its run in place. Returns whether there was a preview. */
gboolean
quo_document_stop_preview (QuoDocument *self)
{
  gboolean was_active = self->preview.is_active;

  stop_waiting (&self->preview);
  g_clear_pointer (&self->preview.edited, quo_scenario_unref);
  g_clear_pointer (&self->preview.bad_kinds, g_ptr_array_unref);
  self->preview.is_active = self->preview.is_queued = FALSE;
  return was_active;
}

/* Applies @edited as the undo step @name, or restores the original run if @edited is NULL. */
void
quo_document_end_preview (QuoDocument *self, QuoScenario *edited, const char *name)
{
  if (edited != NULL)
    {
      g_autoptr (QuoScenario) dated = quo_document_date_edit (self, edited);
      gboolean is_ready = self->preview.edited != NULL
                          && quo_scenario_content.equal (dated, quo_run_scenario (self->run));

      self->shows_future |= self->preview.is_active;
      quo_document_apply (self, is_ready ? quo_run_scenario (self->run) : edited,
                          is_ready ? self->run : NULL, name);
      return;
    }
  quo_document_preview (self, NULL);
  if (!quo_document_stop_preview (self))
    return;
  g_clear_pointer (&self->preview.original, quo_run_unref);
  quo_document_update_answer (self);
  g_signal_emit_by_name (self, "preview");
}

gboolean
quo_document_is_previewing (QuoDocument *self)
{
  return self->preview.is_active;
}

/* Returns the latest run that is not a preview, or NULL. */
QuoRun *
quo_document_original_run (QuoDocument *self)
{
  return self->preview.original != NULL ? self->preview.original : self->run;
}

/* Whether the main finding is a violation or harm of a kind that the original run does not have. */
gboolean
quo_document_preview_causes_finding (QuoDocument *self)
{
  const QuoAnswer *answer = quo_document_answer (self);

  return answer != NULL && self->preview.edited != NULL && self->preview.bad_kinds != NULL
         && quo_finding_is_bad (answer->main)
         && !g_ptr_array_find (self->preview.bad_kinds, answer->main->kind, NULL);
}

/* Whether later events are drawn in full, as they are from a drag until the time changes. */
gboolean
quo_document_shows_future (QuoDocument *self)
{
  return self->shows_future;
}

/* Whether later events are absent, and not pale. */
gboolean
quo_document_omits_future (QuoDocument *self)
{
  return !self->shows_future && (self->investigation.is_playing || self->is_withheld);
}

/* Whether playback moves things between their events. */
gboolean
quo_document_is_moving (QuoDocument *self)
{
  return self->investigation.is_playing && !self->is_stepwise;
}

/* While the ending @is_withheld, the future stays absent during a pause too. */
void
quo_document_withhold_future (QuoDocument *self, gboolean is_withheld)
{
  if (is_withheld == self->is_withheld)
    return;
  self->is_withheld = is_withheld;
  g_signal_emit_by_name (self, "withheld");
}

/* Draws later events in full until the time changes. */
void
quo_document_show_future (QuoDocument *self)
{
  self->shows_future = TRUE;
  quo_document_notify (self, QUO_DOCUMENT_TIME);
}

/* Draws later events in full during the playback that is about to begin, and after it until the time
 * changes. The limit of quo_document_keep_in_sight() lasts as long. */
void
quo_document_hold_future (QuoDocument *self)
{
  self->shows_future = self->holds_future = TRUE;
}

/* Until the next edit or change of the time, views scroll no further than @last. */
void
quo_document_keep_in_sight (QuoDocument *self, QuoTime last)
{
  self->last_in_sight = MAX (last, 1);
}

/* Returns the time that views keep in sight. */
QuoTime
quo_document_time_in_sight (QuoDocument *self)
{
  return self->last_in_sight > 0 ? MIN (self->time, self->last_in_sight) : self->time;
}
