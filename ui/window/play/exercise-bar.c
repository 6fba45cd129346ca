/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/play/exercise-bar.h"

#include "base/each.h"
#include "base/sentences.h"
#include "document/preview.h"
#include "presenter/playback-text.h"
#include "run/marking.h"
#include "run/steps.h"
#include "scenario/attempt.h"
#include "scenario/program.h"
#include "scenario/rich-text.h"
#include "story/elections.h"
#include "widget/names.h"
#include "widget/parts.h"
#include "widget/scrubber.h"
#include "widget/text-size.h"
#include "window/common/exercise-status.h"
#include "window/learn/inputs.h"
#include "window/play/playground-bar.h"

#include <glib/gi18n-lib.h>

/* The text scale from which the sentences stand above the buttons. */
#define ENLARGED 1.3

/* What the main button does. */
typedef enum
{
  MOVE_NEXT,
  MOVE_SKIP,
  MOVE_RETRY,
  MOVE_LEAVE
} Move;

struct _QuoExerciseBar
{
  GtkBox parent_instance;

  GtkWidget *text;
  GtkWidget *because;
  GtkWidget *detail;
  GtkWidget *count;
  GtkWidget *hint;
  GtkWidget *solution;
  GtkWidget *previous;
  GtkWidget *main;
  GtkWidget *links;
  GtkWidget *scrubber;

  QuoDocument *document;
  QuoPlayer *player;
  QuoScenario *original; /* without the user's actions; NULL unless an exercise is open */
  QuoRun *told;          /* of @original, for the times of anchors; or NULL */
  QuoTime first_action;  /* of the user; QUO_TIME_NEVER if there is none */
  guint n_faults;        /* of the run shown */
  gboolean is_started;
  QuoTime target; /* where playback holds; QUO_TIME_NEVER: at the end */
  Move move;
  gboolean is_hinting;
  gboolean has_shown_solution;
  gboolean shows_solution;
  char *shown; /* identifies what the widgets show */
};

G_DEFINE_FINAL_TYPE (QuoExerciseBar, quo_exercise_bar, GTK_TYPE_BOX)

/* Returns NULL unless the bar is in charge of a run. */
static QuoRun *
get_run (QuoExerciseBar *self)
{
  QuoRun *run = self->original != NULL ? quo_document_run (self->document) : NULL;

  return run != NULL && run == quo_document_original_run (self->document)
             && gtk_widget_get_visible (GTK_WIDGET (self))
             && quo_scenario_task (quo_run_scenario (run)) != NULL
           ? run
           : NULL;
}

/* When the exercise is judged. A run without an end grows beyond that. */
static QuoTime
get_end (QuoExerciseBar *self)
{
  return MIN (quo_document_end (self->document),
              quo_run_planned_end (quo_document_scenario (self->document)));
}

/* A QuoPaceFunc. */
double
quo_exercise_bar_pace (gpointer data, double step_ns)
{
  QuoExerciseBar *self = data;

  if (get_run (self) == NULL || quo_document_is_running (self->document))
    return 0;
  return MIN (step_ns, (double) (self->target - quo_document_time (self->document)));
}

/* An exercise that is solved by dragging always shows its whole run. */
static gboolean
is_dragged (QuoExerciseBar *self)
{
  return quo_scenario_task_view (self->original) != NULL;
}

static QuoTime
step_time (QuoExerciseBar *self, guint step)
{
  return self->told != NULL && step < quo_scenario_n_story (quo_run_scenario (self->told))
             && quo_scenario_lesson_step (self->original, step)->is_anchored
           ? quo_run_story (self->told, step)->at
           : quo_scenario_story (self->original, step)->at;
}

/* Returns how many steps come before @time. */
static guint
count_steps (QuoExerciseBar *self, QuoTime time)
{
  guint n = 0;

  while (n < quo_scenario_n_story (self->original) && step_time (self, n) < time)
    n++;
  return n;
}

/* Returns the time of the last step before @time, or 0. */
static QuoTime
step_before (QuoExerciseBar *self, QuoTime time)
{
  guint n = count_steps (self, time);

  return n > 0 ? step_time (self, n - 1) : 0;
}

static gboolean
has_faults_left (QuoExerciseBar *self)
{
  guint n_max = quo_scenario_task (self->original)->n_faults_max;

  return n_max == 0 || self->n_faults < n_max;
}

static void
hold_at (QuoExerciseBar *self, QuoTime time)
{
  quo_player_pause (self->player);
  quo_document_set_time (self->document, is_dragged (self) ? get_end (self) : time);
}

/* With reduced motion, it goes there at once. */
static void
play_to (QuoExerciseBar *self, QuoTime target)
{
  gboolean is_animated = TRUE;

  g_object_get (gtk_widget_get_settings (GTK_WIDGET (self)), "gtk-enable-animations", &is_animated,
                NULL);
  target = MIN (target, get_end (self));
  if (!is_animated || is_dragged (self) || quo_document_time (self->document) >= target)
    {
      hold_at (self, target);
      return;
    }
  self->target = target;
  quo_player_play (self->player);
}

/* Plays the first step, which shows the situation. */
static void
start (QuoExerciseBar *self)
{
  gboolean has_steps = quo_scenario_n_story (self->original) > 0
                       && quo_scenario_n_story (quo_run_scenario (get_run (self))) > 0;

  hold_at (self, has_steps ? quo_run_step_from (get_run (self), 0) : 0);
  if (has_steps)
    play_to (self, step_time (self, 0));
}

/* Takes @taken. */
static char *
to_markup (QuoRichText *taken)
{
  g_autoptr (QuoRichText) text = taken;
  GString *markup = g_string_new (NULL);

  for (guint i = 0; i < text->n_spans; i++)
    {
      const QuoTextSpan *span = &text->spans[i];
      g_autofree char *words
        = g_markup_escape_text (text->text + span->start, (gssize) (span->end - span->start));

      if (span->kind != QUO_TEXT_SPAN_WORDS || span->is_term || span->is_wrong)
        g_string_append_printf (markup, "<b>%s</b>", words);
      else
        g_string_append (markup, words);
    }
  return g_string_free (markup, FALSE);
}

/* @step counts from 1; it is 0 if none applies. */
static char *
text_markup (QuoExerciseBar *self, QuoRun *run, guint step, gboolean is_judged)
{
  if (is_judged && quo_run_is_solved (run))
    return g_markup_printf_escaped ("<b>%s</b>", self->shows_solution
                                                   ? _ ("This run meets the goal.")
                                                   : _ ("✓ Solved. Your run meets the goal."));
  if (is_judged)
    {
      g_autofree char *status = quo_run_explain_unsolved (run, FALSE);

      return g_markup_escape_text (status, -1);
    }
  if (step > 0)
    return to_markup (quo_rich_text_new_for_step (self->original, step - 1));
  if (self->first_action == QUO_TIME_NEVER)
    return g_markup_escape_text (quo_scenario_summary (self->original), -1);
  return g_markup_escape_text (has_faults_left (self) && !quo_player_is_playing (self->player)
                                 ? _ ("Add another fault, or play on to see what happens.")
                                 : _ ("Watch what happens. The run is judged when it ends."),
                               -1);
}

static void
show_button (QuoExerciseBar *self, GtkWidget *button, gboolean is_shown)
{
  if (!is_shown && gtk_widget_is_focus (button))
    gtk_widget_grab_focus (self->main);
  gtk_widget_set_visible (button, is_shown);
}

static void
show_buttons (QuoExerciseBar *self, gboolean is_at_start, gboolean is_solved)
{
  const QuoTask *task = quo_scenario_task (self->original);
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  gboolean has_next = G_IS_ACTION_GROUP (root)
                      && g_action_group_get_action_enabled (G_ACTION_GROUP (root), "next-lesson");
  const char *labels[] = {
    [MOVE_NEXT] = _ ("_Next"),
    [MOVE_SKIP] = _ ("S_kip"),
    [MOVE_RETRY] = self->first_action != QUO_TIME_NEVER ? _ ("_Try Again") : _ ("Try _It"),
    [MOVE_LEAVE] = has_next ? _ ("Next _Lesson") : _ ("_Finish"),
  };
  g_autofree char *count
    = g_strdup_printf (_ ("Faults: %u of %u"), self->n_faults, task->n_faults_max);

  gtk_button_set_label (GTK_BUTTON (self->main), labels[self->move]);
  quo_set_name (self->main, labels[self->move]);
  gtk_label_set_text (GTK_LABEL (self->count), task->n_faults_max > 0 ? count : "");
  show_button (self, self->hint,
               task->hint != NULL && *task->hint != '\0' && !self->is_hinting && !is_solved);
  show_button (self, self->solution,
               quo_scenario_has_solution (self->original) && !gtk_widget_get_visible (self->hint)
                 && !self->shows_solution && !is_solved);
  if (is_at_start && gtk_widget_is_focus (self->previous))
    gtk_widget_grab_focus (self->main);
  gtk_widget_set_sensitive (self->previous, !is_at_start);
  gtk_widget_set_visible (self->main, !is_dragged (self) || self->first_action != QUO_TIME_NEVER);
  show_button (self, self->previous, !is_dragged (self));
  gtk_widget_set_visible (self->scrubber, !is_dragged (self));
  gtk_widget_set_margin_top (gtk_widget_get_last_child (GTK_WIDGET (self)),
                             is_dragged (self) ? 12 : 0);
  quo_learn_fill_links (self->links, is_solved ? self->original : NULL);
  gtk_widget_set_visible (self->count, !gtk_widget_get_visible (self->links));
}

static const char *
gestures_markup (QuoExerciseBar *self)
{
  if (!is_dragged (self))
    return quo_play_gestures_markup ();
  return quo_scenario_task_allows_moves (self->original)
           ? _ ("<b>Drag</b> an operation or an arrowhead to another time.")
           : _ ("<b>Drag</b> an arrowhead to change when its message arrives.");
}

static void
show_texts (QuoExerciseBar *self, QuoRun *run, guint step, gboolean is_judged)
{
  gboolean is_solved = is_judged && quo_run_is_solved (run);
  g_autofree char *text = text_markup (self, run, step, is_judged);
  /* TRANSLATORS: the current narration step, and the number of steps */
  g_autofree char *position
    = g_strdup_printf (_ ("Step %u of %u"), step, quo_scenario_n_story (self->original));
  g_autofree char *own = self->shows_solution ? quo_exercise_solution_text (self->original)
                         : self->is_hinting && !is_solved
                           ? g_strdup (quo_scenario_task (self->original)->hint)
                           : NULL;
  g_autofree char *help = own != NULL ? g_markup_escape_text (own, -1)
                                      : g_strdup (is_solved ? "" : gestures_markup (self));
  g_autofree char *detail = step > 0 && !is_judged && !is_dragged (self)
                              ? g_strdup_printf ("<b>%s</b> · %s", position, help)
                              : g_steal_pointer (&help);
  g_autofree char *because
    = to_markup (quo_rich_text_new (self->original,
                                    is_solved ? quo_scenario_task_because (self->original) : ""));

  gtk_label_set_markup (GTK_LABEL (self->text), text);
  gtk_label_set_markup (GTK_LABEL (self->because), because);
  gtk_widget_set_visible (self->because, *because != '\0');
  gtk_widget_set_visible (self->detail, *detail != '\0');
  gtk_label_set_markup (GTK_LABEL (self->detail), detail);
  quo_set_css_class (self->text, "tone-good", is_solved);
  quo_set_css_class (self->detail, "muted", own == NULL);

  g_autofree char *speech
    = quo_join_sentences (gtk_label_get_text (GTK_LABEL (self->text)),
                          *because != '\0' ? gtk_label_get_text (GTK_LABEL (self->because)) : own);

  gboolean is_opening = step <= 1 && self->first_action == QUO_TIME_NEVER && own == NULL;
  g_autofree char *with_goal
    = quo_join_sentences (quo_scenario_task (self->original)->text, speech);

  quo_say (GTK_WIDGET (self), is_opening ? with_goal : speech);
}

static void
update (QuoExerciseBar *self)
{
  QuoRun *run = get_run (self);

  if (run == NULL)
    return;

  QuoTime time = quo_document_time (self->document), end = get_end (self);

  if (!self->is_started)
    {
      self->is_started = TRUE;
      if (time == 0)
        start (self);
      time = quo_document_time (self->document);
    }
  if (time >= self->target)
    quo_player_pause (self->player);

  gboolean is_playing = quo_player_is_playing (self->player);

  self->target = is_playing ? self->target : QUO_TIME_NEVER;

  gboolean has_acted = self->first_action != QUO_TIME_NEVER;
  gboolean is_judged = (has_acted || quo_scenario_has_programs (self->original)) && time >= end
                       && !quo_document_is_running (self->document);
  gboolean is_solved = is_judged && quo_run_is_solved (run);
  /* The narration describes the run without the user's actions. */
  QuoTime told = self->target < end ? self->target : time;
  guint step = told < self->first_action ? count_steps (self, told + 1) : 0;
  guint n_steps = quo_scenario_n_story (self->original);
  gboolean is_told = time >= end
                     || (!has_acted && n_steps > 1 && step == n_steps
                         && quo_run_find_moment (run, time + 1, end) == QUO_TIME_NEVER);
  gboolean is_at_start = count_steps (self, time) == 0 && (n_steps > 0 || time == 0);

  self->move = is_playing ? MOVE_SKIP : is_solved ? MOVE_LEAVE : is_told ? MOVE_RETRY : MOVE_NEXT;

  g_autofree char *shown = g_strdup_printf ("%u %d %d %d %d", step, self->move, is_judged,
                                            is_at_start, self->is_hinting);

  if (g_strcmp0 (shown, self->shown) == 0)
    return;
  g_free (self->shown);
  self->shown = g_steal_pointer (&shown);
  show_buttons (self, is_at_start, is_solved);
  show_texts (self, run, step, is_judged);
}

/* Returns the time of the first action of @scenario that @original lacks. */
static QuoTime
find_first_action (QuoScenario *original, QuoScenario *scenario)
{
  g_autoptr (GArray) changed = quo_scenario_changed_actions (scenario, original);
  QuoTime first = QUO_TIME_NEVER;

  quo_each (const guint, nth, changed)
    first = MIN (first, quo_scenario_action_time (scenario, *nth));
  return first;
}

/* Changes other than added or dragged actions, such as moving a node, become part of the original. */
static void
on_scenario (QuoExerciseBar *self)
{
  QuoScenario *scenario = self->document != NULL ? quo_document_scenario (self->document) : NULL;
  gboolean is_new = scenario == NULL || quo_document_run (self->document) == NULL;

  if (is_new)
    {
      self->is_started = FALSE;
      g_clear_pointer (&self->told, quo_run_unref);
      self->is_hinting = self->has_shown_solution = self->shows_solution = FALSE;
    }
  if (is_new || self->original == NULL || quo_scenario_task (scenario) == NULL
      || ((!is_dragged (self) || find_first_action (self->original, scenario) == QUO_TIME_NEVER)
          && quo_scenario_n_faults (scenario) <= quo_scenario_n_faults (self->original)
          && quo_scenario_n_actions (scenario) <= quo_scenario_n_actions (self->original)))
    {
      g_clear_pointer (&self->original, quo_scenario_unref);
      if (scenario != NULL && quo_scenario_task (scenario) != NULL)
        self->original = quo_scenario_ref (scenario);
    }
}

/* The fault that uses up the limit starts the consequences. */
static void
on_run (QuoExerciseBar *self)
{
  guint n_before = self->n_faults;

  on_scenario (self);
  g_clear_pointer (&self->shown, g_free);
  if (self->original == NULL)
    return;

  QuoScenario *scenario = quo_document_scenario (self->document);

  self->n_faults = quo_scenario_n_faults (scenario);
  self->first_action = find_first_action (self->original, scenario);
  if (self->first_action == QUO_TIME_NEVER && quo_document_original_run (self->document) != NULL)
    {
      g_autoptr (QuoRun) old = self->told;

      self->told = quo_run_ref (quo_document_original_run (self->document));
    }
  self->shows_solution &= self->first_action != QUO_TIME_NEVER;
  if (get_run (self) != NULL && self->is_started
      && (self->shows_solution || is_dragged (self)
          || (self->n_faults > n_before && !has_faults_left (self))))
    play_to (self, QUO_TIME_NEVER);
  update (self);
}

static void
on_visible (QuoExerciseBar *self)
{
  if (gtk_widget_get_visible (GTK_WIDGET (self)))
    quo_player_set_tempo (self->player, 1);
  if (get_run (self) != NULL && is_dragged (self))
    hold_at (self, get_end (self));
  g_clear_pointer (&self->shown, g_free);
  update (self);
}

static void
on_main (QuoExerciseBar *self)
{
  if (get_run (self) == NULL)
    return;

  QuoTime end = get_end (self);
  guint next = count_steps (self, quo_document_time (self->document) + 1);
  guint n_steps = quo_scenario_n_story (self->original);

  /* After a fault, the last step would only delay the verdict. */
  n_steps -= self->first_action != QUO_TIME_NEVER && next + 1 == n_steps ? 1 : 0;
  if (self->move == MOVE_SKIP)
    hold_at (self, MIN (self->target, end));
  else if (self->move == MOVE_NEXT)
    play_to (self,
             next < n_steps && has_faults_left (self) ? step_time (self, next) : QUO_TIME_NEVER);
  else if (self->move == MOVE_LEAVE)
    {
      GActionGroup *window = G_ACTION_GROUP (gtk_widget_get_root (GTK_WIDGET (self)));

      g_action_group_activate_action (window,
                                      g_action_group_get_action_enabled (window, "next-lesson")
                                        ? "next-lesson"
                                        : "start",
                                      NULL);
    }
  else if (self->first_action == QUO_TIME_NEVER)
    start (self);
  else
    {
      g_autoptr (QuoScenario) original = quo_scenario_ref (self->original);

      hold_at (self, step_before (self, self->first_action + 1));
      quo_document_edit (self->document, original, _ ("Remove the faults"), TRUE);
    }
}

static void
on_previous (QuoExerciseBar *self)
{
  if (get_run (self) != NULL)
    hold_at (self, step_before (self, quo_document_time (self->document)));
}

static void
on_hint (QuoExerciseBar *self)
{
  self->is_hinting = TRUE;
  update (self);
}

/* The solution replaces the user's actions, and plays from its first one. */
static void
on_solution (QuoExerciseBar *self)
{
  if (get_run (self) == NULL)
    return;

  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) solved = quo_scenario_with_solution (self->original, &error);

  if (solved == NULL)
    {
      g_signal_emit_by_name (self->document, "failed", error);
      return;
    }
  self->has_shown_solution = self->shows_solution = TRUE;
  hold_at (self, find_first_action (self->original, solved) - 1);
  quo_document_edit (self->document, solved, _ ("Solution"), TRUE);
}

/* Returns whether the user has asked for the solution of the open exercise. */
gboolean
quo_exercise_bar_has_shown_solution (QuoExerciseBar *self)
{
  return self->has_shown_solution;
}

static void
quo_exercise_bar_dispose (GObject *object)
{
  QuoExerciseBar *self = QUO_EXERCISE_BAR (object);

  g_clear_pointer (&self->original, quo_scenario_unref);
  g_clear_pointer (&self->shown, g_free);
  g_clear_pointer (&self->told, quo_run_unref);
  g_clear_object (&self->document);
  g_clear_object (&self->player);
  G_OBJECT_CLASS (quo_exercise_bar_parent_class)->dispose (object);
}

static void
quo_exercise_bar_class_init (QuoExerciseBarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_exercise_bar_dispose;
}

/* The focus stays in the diagram, whose keys inject faults. */
static GtkWidget *
add_button (QuoExerciseBar *self, GtkWidget *box, const char *label, GCallback clicked)
{
  GtkWidget *button = quo_box_add (box, quo_button_new (label, NULL));

  gtk_widget_set_focus_on_click (button, FALSE);
  g_signal_connect_swapped (button, "clicked", clicked, self);
  return button;
}

/* Large text would wrap into a tall column beside the buttons, so it gets the whole width. */
static void
follow_text_size (GtkWidget *widget)
{
  QuoExerciseBar *self = QUO_EXERCISE_BAR (widget);
  GtkWidget *sentences[] = { self->because, self->text };
  gboolean is_enlarged = quo_text_scale () >= ENLARGED;
  GtkWidget *box = is_enlarged ? widget : gtk_widget_get_parent (self->detail);

  quo_set_css_class (widget, "enlarged", is_enlarged);
  for (guint i = 0; i < G_N_ELEMENTS (sentences); i++)
    if (gtk_widget_get_parent (sentences[i]) != box)
      {
        g_autoptr (GtkWidget) sentence = g_object_ref (sentences[i]);

        gtk_box_remove (GTK_BOX (gtk_widget_get_parent (sentence)), sentence);
        gtk_box_insert_child_after (GTK_BOX (box), sentence, is_enlarged ? self->scrubber : NULL);
      }
}

static void
quo_exercise_bar_init (QuoExerciseBar *self)
{
  GtkWidget *row = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 16));
  GtkWidget *words = quo_box_add (row, gtk_box_new (GTK_ORIENTATION_VERTICAL, 4));
  GtkWidget *side = quo_box_add (row, gtk_box_new (GTK_ORIENTATION_VERTICAL, 6));
  GtkWidget *buttons = quo_box_add (side, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));

  self->target = self->first_action = QUO_TIME_NEVER;
  self->text = quo_box_add (words, quo_paragraph_new ("", "play-text"));
  self->because = quo_box_add (words, quo_paragraph_new ("", "play-text"));
  self->detail = quo_box_add (words, quo_paragraph_new ("", "play-detail"));
  self->links = quo_box_add (side, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  gtk_widget_set_halign (self->links, GTK_ALIGN_END);
  gtk_widget_set_halign (buttons, GTK_ALIGN_END);
  gtk_widget_add_css_class (self->links, "navigation");
  self->count = quo_box_add (side, quo_label_new ("", "play-detail"));
  gtk_widget_set_halign (self->count, GTK_ALIGN_END);
  self->hint = add_button (self, buttons, _ ("_Hint"), G_CALLBACK (on_hint));
  self->solution = add_button (self, buttons, _ ("Show a _Solution"), G_CALLBACK (on_solution));
  self->previous = add_button (self, buttons, _ ("_Previous"), G_CALLBACK (on_previous));
  self->main = add_button (self, buttons, _ ("_Next"), G_CALLBACK (on_main));
  gtk_widget_add_css_class (self->main, "suggested-action");
  gtk_widget_add_css_class (buttons, "navigation");
  gtk_widget_add_css_class (words, "exercise-words");
  gtk_widget_add_css_class (GTK_WIDGET (self), "learn-bar");
  quo_after_each_frame (GTK_WIDGET (self), follow_text_size);
}

QuoExerciseBar *
quo_exercise_bar_new (QuoDocument *document, QuoPlayer *player)
{
  QuoExerciseBar *self = g_object_new (QUO_TYPE_EXERCISE_BAR, "orientation",
                                       GTK_ORIENTATION_VERTICAL, "visible", FALSE, NULL);
  const GConnectFlags flags = G_CONNECT_SWAPPED | G_CONNECT_AFTER;

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
  self->scrubber = quo_scrubber_new_plain (document, player);
  gtk_box_prepend (GTK_BOX (self), self->scrubber);
  g_signal_connect_object (document, "notify::scenario", G_CALLBACK (on_scenario), self, flags);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (on_run), self, flags);
  g_signal_connect_object (document, "notify::time", G_CALLBACK (update), self, flags);
  g_signal_connect_object (player, "notify::is-playing", G_CALLBACK (update), self, flags);
  g_signal_connect (self, "notify::visible", G_CALLBACK (on_visible), NULL);
  on_run (self);
  return self;
}
