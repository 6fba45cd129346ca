/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "simulation/screen.h"

#include "canvas/overlays/overlays.h"
#include "document/fit.h"
#include "document/investigation.h"
#include "document/preview.h"
#include "page-limits.h"
#include "record/record.h"
#include "scenario/link.h"
#include "simulation/parts.h"

/* A playground, an exercise and Algorithm control the time themselves. */
static QuoReviewExtent
choose_extent (gpointer screen)
{
  QuoWebRun *self = screen;

  if (self->is_play || self->tabs.shows_algorithm)
    return QUO_REVIEW_NOTHING;
  return self->stage->animates && !quo_web_popup_is_open (self->stage->popup) ? QUO_REVIEW_PLAYBACK
                                                                              : QUO_REVIEW_ENDING;
}

static void
on_review (QuoWebRun *self)
{
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    quo_canvas_set_previous_run (quo_web_run_canvas (self, i),
                                 quo_edit_review_previous_run (self->review));
}

static void
on_verdict (QuoWebRun *self)
{
  const QuoSuggestion *marked = quo_verdict_state_content (self->verdict)->marked;

  self->follows_ring |= marked != self->marked;
  self->marked = marked;
  quo_canvas_set_suggestion (quo_web_run_canvas (self, 0), marked);
}

static void
on_say (QuoWebRun *self, const char *news)
{
  if (!self->is_play)
    quo_web_say (self->stage->update, news);
}

static void
on_scenario (QuoWebRun *self)
{
  g_clear_pointer (&self->link, g_free);
  quo_web_popup_close (self->stage->popup);
}

static void
begin (QuoWebRun *self, QuoRun *run)
{
  g_autofree char *warning = quo_record_check (run);

  self->has_begun = TRUE;
  if (warning != NULL)
    quo_web_notify (self->stage, warning, FALSE);
  quo_web_views_open (self);
  quo_web_timeline_begin (self);
}

/* A link records the digest of its run, so that a later version can tell if that has changed. */
static void
on_run (QuoWebRun *self)
{
  QuoRun *run = quo_document_run (self->document);

  if (run == NULL || quo_document_is_previewing (self->document))
    return;
  g_clear_pointer (&self->link, g_free);
  if (!self->has_begun)
    begin (self, run);
  if (!quo_tab_state_follow_run (&self->tabs))
    quo_tab_state_reset (&self->tabs, self->document, NULL);
  quo_web_views_arrange (self);
}

static void
on_no_effect (QuoWebRun *self, const char *text)
{
  if (text != NULL)
    quo_web_notify (self->stage, text, FALSE);
}

static void
on_failed (QuoWebRun *self, const GError *error)
{
  quo_web_notify (self->stage, error->message, TRUE);
}

static void
follow_document (QuoWebRun *self)
{
  QuoDocument *document = self->document;

  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario), self);
  g_signal_connect_data (document, "notify::run", G_CALLBACK (on_run), self, NULL,
                         G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_swapped (document, "no-effect", G_CALLBACK (on_no_effect), self);
  g_signal_connect_swapped (document, "failed", G_CALLBACK (on_failed), self);
  g_signal_connect_swapped (document, "query-views", G_CALLBACK (quo_web_views_describe), self);
  g_signal_connect_swapped (self->review, "changed", G_CALLBACK (on_review), self);
  g_signal_connect_swapped (self->verdict, "changed", G_CALLBACK (on_verdict), self);
  g_signal_connect_swapped (self->verdict, "say", G_CALLBACK (on_say), self);
}

static void
adapt (gpointer screen)
{
  QuoWebRun *self = screen;

  quo_web_options_inform_bar (self);
  if (self->has_begun)
    quo_web_views_arrange (self);
}

/* @source has a scenario. Unless it @plays, it opens at its end. An empty page waits at its
 * beginning. The edits of a starter are one undo step, after which its suggestions go on. */
gpointer
quo_web_run_screen_new (QuoWebStage *stage, const QuoWebSource *source, gboolean plays)
{
  QuoWebRun *self = g_new0 (QuoWebRun, 1);
  QuoScenario *scenario = source->scenario;
  const char *name = source->name;
  const QuoStarter *starter = name != NULL ? quo_starter_find (name) : NULL;
  gboolean has_task = quo_scenario_task (scenario) != NULL;

  self->stage = stage;
  self->hovered_tick = -1;
  self->name = g_strdup (name);
  self->opened = quo_scenario_ref (scenario);
  self->accepted = quo_scenario_ref (scenario);
  self->plays = plays && !quo_is_empty_page (name) && !has_task;
  self->is_playground = quo_document_is_endless (scenario) && !has_task;
  self->is_play = self->is_playground || has_task;
  self->document = quo_document_new ();
  self->player = quo_player_new (self->document);
  self->review = quo_edit_review_new (self->document, self->player, choose_extent, self);
  self->verdict = quo_verdict_state_new (self->document, self->player, self->review);
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    quo_canvas_set_document (quo_web_run_canvas (self, i), self->document);
  quo_document_defer_remedies (self->document);
  quo_document_set_scenario (self->document, scenario, NULL);
  quo_document_set_fitted (self->document,
                           starter == NULL && !quo_is_empty_page (name) && !self->is_play);
  quo_draft_set_playing (QUO_DRAFT (self->document), self->is_play);
  follow_document (self);
  if (has_task)
    quo_web_attempt_open (self);
  quo_web_options_inform_bar (self);
  quo_verdict_state_set_shown (self->verdict, !self->is_play);
  quo_verdict_state_reset (self->verdict, starter, self->plays);
  if (source->edited != NULL)
    quo_document_edit (self->document, source->edited, source->edit_name, TRUE);
  quo_web_pane_set_shown (stage->panes[0], TRUE);
  return self;
}

static void
free_screen (gpointer screen)
{
  QuoWebRun *self = screen;

  g_signal_handlers_disconnect_by_data (self->document, self);
  quo_tab_state_clear (&self->tabs);
  g_clear_object (&self->attempt);
  g_object_unref (self->verdict);
  g_object_run_dispose (G_OBJECT (self->review));
  g_object_unref (self->review);
  g_object_unref (self->player);
  g_object_unref (self->document);
  quo_scenario_unref (self->opened);
  quo_scenario_unref (self->accepted);
  g_free (self->name);
  g_free (self->link);
  g_free (self);
}

static void
write_screen (gpointer screen)
{
  QuoWebRun *self = screen;
  g_autofree char *title = quo_draft_title (QUO_DRAFT (self->document));

  quo_web_set_part (self->stage->update, "title", quo_json_new_string (title));
  if (!self->has_begun)
    return;
  /* A small screen shows only a part of the diagram. */
  if (self->follows_ring && !quo_canvas_is_laying_out (quo_web_run_canvas (self, 0)))
    quo_canvas_reveal_suggestion (quo_web_run_canvas (self, 0));
  quo_web_bar_write (self);
  quo_web_views_write (self);
  quo_web_options_write (self);
  quo_web_timeline_write (self);
  quo_web_ticks_write (self);
}

static QuoDraft *
get_draft (gpointer screen)
{
  return QUO_DRAFT (((QuoWebRun *) screen)->document);
}

static void
enforce_limits (QuoWebRun *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  g_autoptr (GError) error = NULL;

  if (scenario == self->accepted)
    return;
  if (quo_web_check_scenario (scenario, &error))
    {
      quo_scenario_unref (self->accepted);
      self->accepted = quo_scenario_ref (scenario);
      return;
    }
  /* The return alone would leave the run of the refused scenario. */
  quo_draft_return_to (QUO_DRAFT (self->document), self->accepted);
  QUO_DRAFT_GET_CLASS (self->document)->edited (QUO_DRAFT (self->document), TRUE);
  quo_web_notify (self->stage, error->message, TRUE);
  self->n_refusals++;
}

static const char *
get_link (gpointer screen)
{
  QuoWebRun *self = screen;
  QuoDraft *draft = get_draft (self);

  enforce_limits (self);
  if (self->link == NULL && self->name != NULL && quo_scenario_equal (self->accepted, self->opened))
    self->link = g_strdup (self->name);
  if (self->link == NULL)
    {
      g_autofree char *text = QUO_DRAFT_GET_CLASS (draft)->write (draft);
      gboolean is_starter = self->name != NULL && quo_starter_find (self->name) != NULL;
      const QuoLinkState state = { .starter = is_starter ? self->name : NULL };

      self->link = quo_link_encode (QUO_LINK_SCENARIO, text, &state);
    }
  return self->link;
}

static void
interrupt (gpointer screen, QuoWebInput input)
{
  QuoWebRun *self = screen;

  self->follows_ring = FALSE;
  quo_edit_review_interrupt (self->review, input != QUO_WEB_INPUT_TRANSPORT);
  if (input == QUO_WEB_INPUT_PRESS)
    quo_verdict_state_reveal (self->verdict);
}

const QuoWebScreenClass quo_web_run_screen = {
  .id = "run",
  .free = free_screen,
  .write = write_screen,
  .actions = (const QuoWebAction *const[]){ quo_web_attempt_actions, quo_web_bar_actions,
                                            quo_web_edit_actions, quo_web_option_actions,
                                            quo_web_tick_actions, quo_web_timeline_actions,
                                            quo_web_view_actions, NULL },
  .draft = get_draft,
  .link = get_link,
  .advance = quo_web_timeline_advance,
  .interrupt = interrupt,
  .draw = quo_web_views_draw,
  .adapt = adapt,
  .point = quo_web_ticks_point,
  .press_key = quo_web_ticks_press_key,
};
