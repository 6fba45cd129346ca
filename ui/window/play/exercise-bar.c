/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/play/exercise-bar.h"

#include "document/preview.h"
#include "presenter/attempt-text.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/text-size.h"
#include "widget/timeline/scrubber.h"
#include "window/learn/inputs.h"

#include <glib/gi18n-lib.h>

/* The text scale from which the sentences stand above the buttons. */
#define ENLARGED 1.3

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
  QuoAttemptState *state;
};

G_DEFINE_FINAL_TYPE (QuoExerciseBar, quo_exercise_bar, GTK_TYPE_BOX)

/* A QuoPaceFunc. */
double
quo_exercise_bar_pace (gpointer data, double step_ns)
{
  return quo_attempt_state_pace (QUO_EXERCISE_BAR (data)->state, step_ns);
}

static gboolean
may_play (gpointer self)
{
  gboolean is_animated = TRUE;

  g_object_get (gtk_widget_get_settings (self), "gtk-enable-animations", &is_animated, NULL);
  return is_animated;
}

static gboolean
has_next_lesson (QuoExerciseBar *self)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));

  return G_IS_ACTION_GROUP (root)
         && g_action_group_get_action_enabled (G_ACTION_GROUP (root), "next-lesson");
}

static void
show_button (QuoExerciseBar *self, GtkWidget *button, gboolean is_shown)
{
  if (!is_shown && gtk_widget_is_focus (button))
    gtk_widget_grab_focus (self->main);
  gtk_widget_set_visible (button, is_shown);
}

static void
show_buttons (QuoExerciseBar *self, const QuoAttemptContent *content)
{
  const char *label = content->move != QUO_ATTEMPT_LEAVE
                        ? quo_attempt_move_label (content->move, content->has_acted)
                      : has_next_lesson (self) ? _ ("Next _Lesson")
                                               : _ ("_Finish");

  gtk_button_set_label (GTK_BUTTON (self->main), label);
  quo_set_name (self->main, label);
  show_button (self, self->hint, content->offers_hint);
  show_button (self, self->solution, content->offers_solution);
  if (content->is_at_start && gtk_widget_is_focus (self->previous))
    gtk_widget_grab_focus (self->main);
  gtk_widget_set_sensitive (self->previous, !content->is_at_start);
  gtk_widget_set_visible (self->main, !content->is_dragged || content->has_acted);
  show_button (self, self->previous, !content->is_dragged);
  gtk_widget_set_visible (self->scrubber, !content->is_dragged);
  gtk_widget_set_margin_top (gtk_widget_get_last_child (GTK_WIDGET (self)),
                             content->is_dragged ? 12 : 0);
  quo_learn_fill_links (self->links, content->is_solved ? content->exercise : NULL);
  gtk_widget_set_visible (self->count, !gtk_widget_get_visible (self->links));
}

static void
show_texts (QuoExerciseBar *self, const QuoAttemptContent *content)
{
  g_auto (QuoAttemptText) text
    = quo_attempt_text_new (content, quo_document_original_run (self->document), FALSE);
  g_autofree char *detail = *text.position != '\0'
                              ? g_strdup_printf ("<b>%s</b> · %s", text.position, text.help)
                              : g_strdup (text.help);

  gtk_label_set_text (GTK_LABEL (self->count), text.faults);
  gtk_label_set_markup (GTK_LABEL (self->text), text.status);
  gtk_label_set_markup (GTK_LABEL (self->because), text.because);
  gtk_widget_set_visible (self->because, *text.because != '\0');
  gtk_widget_set_visible (self->detail, *detail != '\0');
  gtk_label_set_markup (GTK_LABEL (self->detail), detail);
  quo_set_css_class (self->text, "tone-good", content->is_solved);
  quo_set_css_class (self->detail, "muted", !text.is_help_requested);
  quo_say (GTK_WIDGET (self), text.speech);
}

static void
on_changed (QuoExerciseBar *self)
{
  show_buttons (self, quo_attempt_state_content (self->state));
  show_texts (self, quo_attempt_state_content (self->state));
}

static void
on_visible (QuoExerciseBar *self)
{
  quo_attempt_state_set_active (self->state, gtk_widget_get_visible (GTK_WIDGET (self)));
}

static void
on_main (QuoExerciseBar *self)
{
  const QuoAttemptContent *content = quo_attempt_state_content (self->state);

  if (content != NULL && content->move == QUO_ATTEMPT_LEAVE)
    g_action_group_activate_action (G_ACTION_GROUP (gtk_widget_get_root (GTK_WIDGET (self))),
                                    has_next_lesson (self) ? "next-lesson" : "start", NULL);
  else
    quo_attempt_state_go_on (self->state);
}

static void
on_previous (QuoExerciseBar *self)
{
  quo_attempt_state_go_back (self->state);
}

static void
on_hint (QuoExerciseBar *self)
{
  quo_attempt_state_show_hint (self->state);
}

static void
on_solution (QuoExerciseBar *self)
{
  quo_attempt_state_show_solution (self->state);
}

/* Returns whether the user has asked for the solution of the open exercise. */
gboolean
quo_exercise_bar_has_shown_solution (QuoExerciseBar *self)
{
  return quo_attempt_state_has_shown_solution (self->state);
}

static void
quo_exercise_bar_dispose (GObject *object)
{
  QuoExerciseBar *self = QUO_EXERCISE_BAR (object);

  g_clear_object (&self->state);
  g_clear_object (&self->document);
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

  self->document = g_object_ref (document);
  self->scrubber = quo_scrubber_new_plain (document, player);
  gtk_box_prepend (GTK_BOX (self), self->scrubber);
  self->state = quo_attempt_state_new (document, player, may_play, self);
  g_signal_connect_object (self->state, "changed", G_CALLBACK (on_changed), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect (self, "notify::visible", G_CALLBACK (on_visible), NULL);
  return self;
}
