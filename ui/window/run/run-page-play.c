/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sets the page up for a starter, a file, an exercise or a playground (a scenario without an end). */

#include "window/run/run-page-private.h"

#include "document/fit.h"
#include "document/onward.h"
#include "presenter/view-choice.h"
#include "scenario/lesson.h"
#include "scenario/program.h"
#include "widget/common/parts.h"
#include "window/common/shipped.h"
#include "window/play/exercise-bar.h"
#include "window/play/playground-bar.h"

/* The box has the playground's bar first and the exercise's last, or is empty. */
static void
make_bars (QuoRunPage *self)
{
  gtk_widget_add_css_class (self->play_head, "play-head");
  quo_box_add (self->play_head, quo_paragraph_new ("", "learn-question"));
  quo_box_add (self->play_foot, GTK_WIDGET (quo_playground_bar_new (self->document, self->player)));
  quo_box_add (self->play_foot, GTK_WIDGET (quo_exercise_bar_new (self->document, self->player)));
}

/* The view that takes the gestures stays on the left. */
static void
arrange_panes (QuoRunPage *self, const char *view)
{
  const char *dragged = quo_scenario_task_view (quo_document_scenario (self->document));

  quo_pane_set_view (self->left, dragged != NULL ? dragged : "network");
  quo_pane_set_view (self->right, view);
  quo_run_page_set_pane_visible (self, self->left, TRUE);
  quo_run_page_set_pane_visible (self, self->right, view != NULL && dragged == NULL);
  self->active = self->left;
}

static void
show_question (GtkWidget *question, const char *text, gboolean is_exercise)
{
  gtk_label_set_text (GTK_LABEL (question), text != NULL ? text : "");
  quo_set_css_class (question, "goal", is_exercise);
  gtk_widget_set_visible (question, text != NULL && *text != '\0');
}

/* The speed of a playground or an exercise is not a preference. */
static void
store_speed (QuoRunPage *self)
{
  if (self->is_play)
    return;
  quo_settings_update (self->settings, "speed",
                       g_variant_new_double (quo_player_speed (self->player)));
  quo_settings_update (self->settings, "tempo",
                       g_variant_new_double (quo_player_tempo (self->player)));
}

static void
restore_speed (QuoRunPage *self)
{
  quo_player_set_speed (self->player, g_settings_get_double (self->settings, "speed"));
  quo_player_set_tempo (self->player, g_settings_get_double (self->settings, "tempo"));
}

/* At a proportional speed, a short run could be over within a few frames. The stored preferences
 * do not change. */
static void
play_paced (QuoRunPage *self)
{
  g_signal_handlers_block_by_func (self->player, store_speed, self);
  if (quo_player_tempo (self->player) == 0)
    quo_player_set_tempo (self->player, 1);
  g_signal_handlers_unblock_by_func (self->player, store_speed, self);
  quo_player_play (self->player);
}

/* A file stays paused if it opens at a failure or in Algorithm, or if the user has moved on or
 * cancelled its simulation. */
static void
play_first_run (QuoRunPage *self)
{
  QuoRun *run = quo_document_run (self->document);

  if (!self->awaits_playback || run == NULL)
    return;
  self->awaits_playback = FALSE;

  gboolean is_watching
    = quo_run_page_has_tabs (self) && !self->tabbed.shows_algorithm && !self->is_explaining;
  gboolean is_playable = quo_run_status (run) != QUO_SIM_PROGRAM
                         && quo_run_status (run) != QUO_SIM_CANCELLED && quo_run_end (run) > 0;

  if (is_watching && is_playable && quo_document_time (self->document) == 0)
    play_paced (self);
  else
    quo_verdict_bar_reveal (self->verdict);
}

static void
follow_motion (QuoRunPage *self)
{
  quo_player_set_animated (self->player, quo_run_page_may_play (self));
}

/* Returns whether Play and Step Forward go on at the end of the run. Learn, a presentation and a
 * comparison are about the run as it is. */
gboolean
quo_run_page_may_go_on (QuoRunPage *self)
{
  return quo_run_page_has_tabs (self) && quo_run_page_is_shown (self)
         && quo_document_time (self->document) >= quo_document_timeline_end (self->document)
         && quo_document_can_go_on (self->document);
}

/* The answer and What If are about a finished run, so they close if it goes on. */
void
quo_run_page_play (QuoRunPage *self)
{
  if (!quo_run_page_may_go_on (self))
    {
      quo_player_play (self->player);
      return;
    }
  quo_run_page_leave_answer (self);
  self->shows_what_if = FALSE;
  quo_run_page_arrange_tabs (self);
  quo_player_play_on (self->player);
}

/* To be called once the page has its player. */
void
quo_run_page_init_speed (QuoRunPage *self)
{
  restore_speed (self);
  follow_motion (self);
  g_signal_connect_object (gtk_widget_get_settings (GTK_WIDGET (self)),
                           "notify::gtk-enable-animations", G_CALLBACK (follow_motion), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_swapped (self->player, "notify::speed", G_CALLBACK (store_speed), self);
  g_signal_connect_swapped (self->document, "notify::run", G_CALLBACK (play_first_run), self);
}

/* Plays the document on its protocol's first tab. @starter is NULL for one without a suggestion. */
void
quo_run_page_play_starter (QuoRunPage *self, const QuoStarter *starter)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  /* An empty page waits for its first action. */
  gboolean plays
    = quo_scenario_n_actions (scenario) > 0 || *quo_scenario_summary (scenario) != '\0';

  quo_verdict_bar_reset (self->verdict, starter, plays);
  quo_run_page_open_tabs (self);
  if (plays)
    play_paced (self);
}

/* Returns whether playback may start by itself. It may not with reduced motion. */
gboolean
quo_run_page_may_play (QuoRunPage *self)
{
  gboolean has_animations = FALSE;

  g_object_get (gtk_widget_get_settings (GTK_WIDGET (self)), "gtk-enable-animations",
                &has_animations, NULL);
  return has_animations;
}

/* Plays a scenario that was just opened, on a fitted timeline, unless it is a lesson. */
void
quo_run_page_play_file (QuoRunPage *self)
{
  gboolean is_simulating
    = quo_document_scenario (self->document) != NULL && quo_document_run (self->document) == NULL;

  if (!is_simulating || self->layout == QUO_LAYOUT_LEARN)
    return;

  const QuoStarter *starter = quo_starter_of_file (quo_document_file (self->document));

  quo_document_set_fitted (self->document, starter == NULL);
  self->awaits_playback = quo_run_page_may_play (self);
  quo_verdict_bar_reset (self->verdict, starter, self->awaits_playback);
}

/* Returns whether a bar in @play_foot replaces the narration and the transport. */
gboolean
quo_run_page_show_play (QuoRunPage *self, gboolean is_free)
{
  QuoScenario *scenario = self->document != NULL ? quo_document_scenario (self->document) : NULL;
  gboolean has_task = scenario != NULL && quo_scenario_task (scenario) != NULL;
  gboolean is_playground = is_free && scenario != NULL && !has_task
                           && !quo_scenario_has_programs (scenario)
                           && quo_document_is_endless (scenario);
  gboolean is_exercise = is_free && has_task;
  gboolean is_play = is_playground || is_exercise;

  if (gtk_widget_get_first_child (self->play_foot) == NULL)
    {
      if (!is_playground && !has_task)
        return FALSE;
      make_bars (self);
    }

  GtkWidget *question = gtk_widget_get_first_child (self->play_head);
  GtkWidget *playground = gtk_widget_get_first_child (self->play_foot);
  GtkWidget *exercise = gtk_widget_get_last_child (self->play_foot);
  gboolean was_play = self->is_play;
  const char *text = is_exercise     ? quo_scenario_task (scenario)->text
                     : is_playground ? quo_scenario_question (scenario)
                                     : NULL;
  gboolean is_starting = is_play && (!was_play || quo_document_run (self->document) == NULL);

  if (was_play && !is_play)
    restore_speed (self);
  self->is_play = is_play;
  if (is_starting)
    arrange_panes (self, quo_views_find_narrated (scenario));
  else if (was_play && !is_play && is_free)
    quo_run_page_set_pane_visible (self, self->right, FALSE);
  show_question (question, text, is_exercise);
  quo_pane_set_playing (self->left, is_play);
  quo_pane_set_playing (self->right, is_play);
  /* A diagram of the whole run would bury the arrows to be dragged under its heartbeats. */
  if (is_starting)
    quo_canvas_set_folded (quo_pane_canvas (self->left), quo_scenario_task_view (scenario) != NULL);
  quo_draft_set_playing (QUO_DRAFT (self->document), is_play);
  quo_player_set_pace (self->player,
                       is_exercise     ? quo_exercise_bar_pace
                       : is_playground ? quo_playground_bar_pace
                                       : NULL,
                       is_exercise ? exercise : playground);
  gtk_widget_set_visible (playground, is_playground);
  gtk_widget_set_visible (exercise, is_exercise);
  return is_play;
}

/* Returns whether the user has asked for the solution of the open exercise. */
gboolean
quo_run_page_has_shown_solution (QuoRunPage *self)
{
  GtkWidget *bar = gtk_widget_get_last_child (self->play_foot);

  return bar != NULL && quo_exercise_bar_has_shown_solution (QUO_EXERCISE_BAR (bar));
}
