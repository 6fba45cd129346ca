/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/learn-bar.h"

#include "widget/names.h"
#include "widget/parts.h"
#include "widget/step-track.h"
#include "widget/text-size.h"
#include "widget/wrap-layout.h"
#include "window/run/transport.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A narrower bar leaves out the speed and the position, px at the default text size. */
#define WIDE 900

/* The drop-down lists these after "Auto". */
static const double speeds[]
  = { 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100 };

struct _QuoLearnBar
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *track;
  GtkWidget *playback;
  GtkButton *play;
  GtkDropDown *speed;
  GtkWidget *position;
  GtkLabel *step;
  GtkInscription *time;
  QuoStoryStrip *story;
  GtkWidget *navigation;
  GtkWidget *previous;
  GtkWidget *previous_lesson;
  GtkWidget *next;
  GtkWidget *next_lesson;
  GtkWidget *finish;

  QuoDocument *document;
  QuoPlayer *player;
  gboolean is_filling;
};

G_DEFINE_FINAL_TYPE (QuoLearnBar, quo_learn_bar, GTK_TYPE_WIDGET)

/* Shows one of @n_buttons that share a place. It inherits the focus from the others. */
static void
show_one (GtkWidget *shown, GtkWidget *const *buttons, guint n_buttons)
{
  gtk_widget_set_visible (shown, TRUE);
  for (guint i = 0; i < n_buttons; i++)
    {
      if (buttons[i] == shown)
        continue;
      if (gtk_widget_is_focus (buttons[i]))
        gtk_widget_grab_focus (shown);
      gtk_widget_set_visible (buttons[i], FALSE);
    }
}

static void
update (QuoLearnBar *self)
{
  if (self->document == NULL || !gtk_widget_get_visible (self->playback))
    return;

  guint n_steps = quo_scenario_n_story (quo_document_scenario (self->document));
  guint step = (guint) (quo_document_story_step (self->document) + 1);
  /* TRANSLATORS: the current narration step, and the number of steps */
  g_autofree char *count = g_strdup_printf (_ ("Step %u of %u"), step, n_steps);
  g_autofree char *time = quo_time_format_short (quo_document_time (self->document), 4);
  GtkWidget *back[] = { self->previous, self->previous_lesson };
  GtkWidget *on[] = { self->next, self->next_lesson, self->finish };
  gboolean is_first = step <= 1 && gtk_widget_get_sensitive (self->previous_lesson);
  GtkWidget *after
    = gtk_widget_get_sensitive (self->next_lesson) ? self->next_lesson : self->finish;

  gtk_label_set_text (self->step, step > 0 ? count : _ ("Introduction"));
  gtk_widget_set_visible (GTK_WIDGET (self->step), n_steps > 1);
  gtk_inscription_set_text (self->time, time);
  show_one (is_first ? self->previous_lesson : self->previous, back, G_N_ELEMENTS (back));
  show_one (step < n_steps ? self->next : after, on, G_N_ELEMENTS (on));
  if (!is_first && n_steps < 2)
    gtk_widget_set_visible (self->previous, FALSE);
}

static void
on_playing (QuoLearnBar *self)
{
  quo_play_button_update (self->play, quo_player_is_playing (self->player));
}

static void
on_speed (QuoLearnBar *self)
{
  double speed = quo_player_speed (self->player);
  guint nearest = 0;

  for (guint i = 1; i < G_N_ELEMENTS (speeds); i++)
    if (fabs (log (speeds[i] / speed)) < fabs (log (speeds[nearest] / speed)))
      nearest = i;
  self->is_filling = TRUE;
  gtk_drop_down_set_selected (self->speed, quo_player_is_paced (self->player) ? 0 : nearest + 1);
  self->is_filling = FALSE;
}

static void
on_speed_chosen (QuoLearnBar *self)
{
  guint row = gtk_drop_down_get_selected (self->speed);

  if (self->is_filling || self->player == NULL || row > G_N_ELEMENTS (speeds))
    return;
  if (row == 0)
    quo_player_set_paced (self->player, TRUE);
  else
    quo_player_set_speed (self->player, speeds[row - 1]);
}

static void
follow_width (GtkWidget *widget)
{
  QuoLearnBar *self = QUO_LEARN_BAR (widget);
  gboolean is_wide = gtk_widget_get_width (widget) >= WIDE * quo_text_scale ();

  gtk_widget_set_visible (GTK_WIDGET (self->speed), is_wide);
  gtk_widget_set_visible (self->position, is_wide);
}

static void
quo_learn_bar_dispose (GObject *object)
{
  QuoLearnBar *self = QUO_LEARN_BAR (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  if (self->player != NULL)
    g_signal_handlers_disconnect_by_data (self->player, self);
  g_clear_object (&self->document);
  g_clear_object (&self->player);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_learn_bar_parent_class)->dispose (object);
}

static void
quo_learn_bar_class_init (QuoLearnBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_learn_bar_dispose;
  g_type_ensure (QUO_TYPE_STORY_STRIP);
  gtk_widget_class_set_layout_manager_type (widget_class, QUO_TYPE_WRAP_LAYOUT);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/io/github/quorate/Quorate/run/learn-bar.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, box);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, playback);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, play);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, speed);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, position);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, step);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, time);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, story);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, navigation);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, previous);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, previous_lesson);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, next);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, next_lesson);
  gtk_widget_class_bind_template_child (widget_class, QuoLearnBar, finish);
  gtk_widget_class_bind_template_callback (widget_class, on_speed_chosen);
  gtk_widget_class_set_css_name (widget_class, "learnbar");
}

static void
quo_learn_bar_init (QuoLearnBar *self)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);

  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_string_list_append (names, C_ ("playback speed", "Auto"));
  for (guint i = 0; i < G_N_ELEMENTS (speeds); i++)
    {
      g_autofree char *name = speeds[i] < 1 ? g_strdup_printf ("1/%.0f×", 1 / speeds[i])
                                            : g_strdup_printf ("%.0f×", speeds[i]);

      gtk_string_list_append (names, name);
    }
  gtk_drop_down_set_model (self->speed, G_LIST_MODEL (names));
  quo_set_choice (self->speed, _ ("Speed"));
  quo_after_each_frame (GTK_WIDGET (self), follow_width);
}

/**
 * quo_learn_bar_set_document:
 * @document: whose narration is shown
 * @player: what plays it
 *
 * To be called once.
 */
void
quo_learn_bar_set_document (QuoLearnBar *self, QuoDocument *document, QuoPlayer *player)
{
  g_return_if_fail (QUO_IS_LEARN_BAR (self) && self->document == NULL);

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
  self->track = quo_step_track_new (document);
  gtk_box_prepend (GTK_BOX (self->box), self->track);
  quo_story_strip_set_document (self->story, document, player);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (update), self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (update), self);
  g_signal_connect_swapped (self->next_lesson, "notify::sensitive", G_CALLBACK (update), self);
  g_signal_connect_swapped (self->previous_lesson, "notify::sensitive", G_CALLBACK (update), self);
  g_signal_connect_swapped (player, "notify::is-playing", G_CALLBACK (on_playing), self);
  g_signal_connect_swapped (player, "notify::speed", G_CALLBACK (on_speed), self);
  on_playing (self);
  on_speed (self);
}

/**
 * quo_learn_bar_set_learning:
 * @is_learning: whether the controls around the narration are shown
 */
void
quo_learn_bar_set_learning (QuoLearnBar *self, gboolean is_learning)
{
  g_return_if_fail (QUO_IS_LEARN_BAR (self) && self->document != NULL);

  gtk_widget_set_visible (self->track, is_learning);
  gtk_widget_set_visible (self->playback, is_learning);
  gtk_widget_set_visible (self->navigation, is_learning);
  quo_set_css_class (GTK_WIDGET (self), "learning", is_learning);
  quo_story_strip_set_learning (self->story, is_learning);
  update (self);
}

/**
 * quo_learn_bar_story:
 *
 * Returns: (transfer none): the narration
 */
QuoStoryStrip *
quo_learn_bar_story (QuoLearnBar *self)
{
  g_return_val_if_fail (QUO_IS_LEARN_BAR (self), NULL);
  return self->story;
}
