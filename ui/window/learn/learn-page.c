/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/learn/learn-page.h"

#include "base/sentences.h"
#include "widget/checker.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/text-size.h"
#include "window/common/play-button.h"
#include "window/learn/caption-bar.h"
#include "window/learn/inputs.h"
#include "window/learn/lesson-pane.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* px between two controls */
#define CONTROL_GAP 28

/* The sizes of the page, with what the style sheet gives them. */
typedef struct
{
  const char *css_class;
  double scale_max; /* of the page, relative to 1366 by 720 px */
  double em;        /* with text of the usual size, px */
  double padding;   /* on either side of the caption, in em */
  double frame;     /* at most the height of the question, the track and their padding, in em */
} PageSize;

static const PageSize page_sizes[] = {
  { "narrow", 0.88, 16, 1.5, 4.35 },
  { "medium", 1.25, 16, 2.5, 5.9 },
  { "large", 1.75, 64.0 / 3, 2.5, 5.9 },
  { "huge", G_MAXDOUBLE, 88.0 / 3, 2.5, 5.9 },
};

struct _QuoLearnPage
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkLabel *question;
  GtkLabel *details;
  QuoLessonPane *pane;
  QuoChecker *checker;
  GtkWidget *track;
  QuoCaptionBar *bar;
  GtkWidget *inputs;
  GtkWidget *choices;
  GtkWidget *controls;
  GtkWidget *checker_bar;
  GtkWidget *navigation;
  GtkWidget *play;
  GtkWidget *previous;
  GtkWidget *previous_lesson;
  GtkWidget *skip;
  GtkWidget *next;
  GtkWidget *next_lesson;
  GtkWidget *recording;
  GtkWidget *finish;
  GtkWidget *check;
  GtkWidget *links;

  QuoLessonPlayer *player;
  const QuoLessonState *state;

  /* What the widgets were filled for. These are only compared. */
  guint serial;
  guint n_steps;
  const char *const *offered;
  QuoControls *operated;
  QuoRun *checked_run; /* the board holds it */
  int checked_model;

  char *reply; /* of the checker, or NULL */
  char *said;
  double own_em; /* see quo_learn_page_set_font(); or 0 */
  double own_text_size;
};

G_DEFINE_FINAL_TYPE (QuoLearnPage, quo_learn_page, GTK_TYPE_WIDGET)

static GtkWidget *
get_picture (QuoLearnPage *self)
{
  return gtk_widget_get_visible (GTK_WIDGET (self->pane)) ? GTK_WIDGET (self->pane)
                                                          : GTK_WIDGET (self->checker);
}

/* A widget that vanished with the focus would leave the keys dead. */
static void
release_focus (QuoLearnPage *self, GtkWidget *widget)
{
  if (gtk_widget_is_focus (widget) || quo_child_with_focus (widget) != NULL)
    gtk_widget_grab_focus (get_picture (self));
}

static void
set_shown (QuoLearnPage *self, GtkWidget *widget, gboolean is_shown)
{
  if (!is_shown)
    release_focus (self, widget);
  gtk_widget_set_visible (widget, is_shown);
}

static gboolean
is_checking (QuoLearnPage *self)
{
  QuoBoard *board = quo_checker_board (self->checker);

  return board != NULL && quo_board_state (board) == QUO_BOARD_OPEN;
}

/* The controls of the last step state their outcome, so there its board is only to explore. */
static gboolean
is_judging (QuoLearnPage *self)
{
  return is_checking (self) && !(self->state->is_last && self->state->controls != NULL);
}

static void
update_track (QuoLearnPage *self, QuoScenario *lesson)
{
  guint n_steps = quo_scenario_n_story (lesson), step = 0;

  if (n_steps != self->n_steps)
    quo_learn_fill_track (self->track, self->player, n_steps);
  self->n_steps = n_steps;
  for (GtkWidget *segment = gtk_widget_get_first_child (self->track); segment != NULL;
       segment = gtk_widget_get_next_sibling (segment))
    quo_set_css_class (segment, "reached", step++ <= self->state->beat->step);
}

/* The choices stay, with the student's one marked, while the run answers the question. */
static void
update_choices (QuoLearnPage *self)
{
  const QuoLessonState *state = self->state;
  const QuoStoryQuestion *question
    = state->beat != NULL
          && (state->beat->staging.is_question || (state->is_moving && state->choice >= 0))
        ? quo_lesson_player_question (self->player, state->beat)
        : NULL;
  const char *const *offered
    = question != NULL && question->kind == QUO_ASK_CHOICE ? question->answers : NULL;

  if (offered != self->offered || state->choice >= 0)
    release_focus (self, self->choices);
  if (offered != self->offered)
    quo_learn_fill_choices (self->choices, self->player, offered);
  self->offered = offered;
  gtk_widget_set_visible (self->choices, offered != NULL);
  gtk_widget_set_sensitive (self->choices, state->choice < 0);
  for (GtkWidget *button = gtk_widget_get_first_child (self->choices); button != NULL;
       button = gtk_widget_get_next_sibling (button))
    quo_set_css_class (button, "chosen", (int) quo_get_index (button) == state->choice);
}

/* A control that the student is operating must stay. Any other change of the setting refills. */
static void
update_controls (QuoLearnPage *self)
{
  const QuoLessonState *state = self->state;
  QuoControlSetting shown = quo_learn_read_controls (self->controls);

  if (state->controls != self->operated
      || (state->controls != NULL && memcmp (&shown, &state->setting, sizeof shown) != 0))
    {
      release_focus (self, self->controls);
      quo_learn_fill_controls (self->controls, self->player, state->controls);
    }
  self->operated = state->controls;
  gtk_widget_set_visible (self->controls, state->controls != NULL);
}

/* The student's order stays while the history and the model do. */
static void
update_checker (QuoLearnPage *self)
{
  const QuoLessonState *state = self->state;
  int model = state->beat != NULL ? quo_lesson_player_task (self->player, state->beat)->check : -1;
  QuoRun *run = model >= 0 ? state->run : NULL;
  g_autoptr (GError) error = NULL;

  if (run == self->checked_run && model == self->checked_model)
    return;
  g_clear_pointer (&self->reply, g_free);
  if (!quo_checker_set_run (self->checker, run, (QuoModel) MAX (model, 0), &error))
    self->reply = g_strdup (error->message);
  self->checked_run = error == NULL ? run : NULL;
  self->checked_model = model;

  gboolean is_shown = self->checked_run != NULL;
  GtkWidget *shown = is_shown ? GTK_WIDGET (self->checker) : GTK_WIDGET (self->pane);
  GtkWidget *hidden = is_shown ? GTK_WIDGET (self->pane) : GTK_WIDGET (self->checker);

  gtk_widget_set_visible (shown, TRUE);
  if (gtk_widget_is_focus (hidden))
    gtk_widget_grab_focus (shown);
  gtk_widget_set_visible (hidden, FALSE);
}

/* A puzzle that an earlier step has posed is shown solved, also to a student who skipped it. */
static void
reveal_repeated_puzzle (QuoLearnPage *self)
{
  const QuoLessonState *state = self->state;

  for (guint i = 0; is_checking (self) && quo_lesson_beats_nth (state->beats, i) != state->beat;
       i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (state->beats, i);

      if (beat->run == self->checked_run
          && quo_lesson_player_task (self->player, beat)->check == self->checked_model)
        quo_checker_reveal (self->checker);
    }
}

static void
update_buttons (QuoLearnPage *self)
{
  const QuoLessonState *state = self->state;

  if (state == NULL || state->beat == NULL)
    return;

  gboolean is_asking = state->beat->staging.is_question || is_checking (self);
  gboolean is_over = state->is_last && (!state->is_moving || state->controls != NULL);
  gboolean has_inputs
    = self->offered != NULL || state->controls != NULL || self->checked_run != NULL;
  gboolean goes_back = state->is_first && gtk_widget_get_sensitive (self->previous_lesson);
  GtkWidget *forward[] = { self->skip, self->next, self->next_lesson, self->finish };
  GtkWidget *shown = !is_over ? (is_asking ? self->skip : self->next)
                     : gtk_widget_get_sensitive (self->next_lesson) ? self->next_lesson
                                                                    : self->finish;

  gtk_widget_set_visible (self->recording, is_over && gtk_widget_get_sensitive (self->recording));
  gtk_widget_set_visible (shown, TRUE);
  for (guint i = 0; i < G_N_ELEMENTS (forward); i++)
    {
      if (gtk_widget_is_focus (forward[i]))
        gtk_widget_grab_focus (shown);
      gtk_widget_set_visible (forward[i], forward[i] == shown);
    }
  quo_play_button_update (GTK_BUTTON (self->play), state->is_automatic);
  set_shown (self, self->play, !is_asking && !has_inputs);
  set_shown (self, self->previous, !state->is_first);
  set_shown (self, self->previous_lesson, goes_back);
  set_shown (self, self->check, is_judging (self));
  set_shown (self, self->checker_bar, is_judging (self));
}

/* Says the caption, with the choices or the setting that a sighted student sees beside it. It is
 * also the picture's description, which a screen reader says when the focus arrives there. */
static void
announce (QuoLearnPage *self, gboolean is_aloud)
{
  const QuoLessonState *state = self->state;
  g_autoptr (GString) text = g_string_new (quo_caption_bar_text (self->bar));

  if (state->is_moving && state->prediction != QUO_PREDICTION_NONE)
    return;
  for (guint i = 0; self->offered != NULL && self->offered[i] != NULL; i++)
    {
      quo_sentences_append_printf (text, "%u: %s", i + 1, self->offered[i]);
      quo_sentences_end (text);
    }
  for (guint i = 0; state->controls != NULL && i < quo_controls_count (state->controls); i++)
    g_string_append_printf (text, " (%s: %s)", quo_controls_nth (state->controls, i)->label,
                            quo_controls_nth (state->controls, i)
                              ->labels[state->setting.positions[i]]);
  if (is_aloud && g_strcmp0 (text->str, self->said) != 0)
    quo_say (GTK_WIDGET (self), text->str);
  quo_describe (get_picture (self), text->str);
  g_free (self->said);
  self->said = g_strdup (text->str);
}

static void
update (QuoLearnPage *self)
{
  const QuoLessonState *state = self->state;
  guint serial = state->beat != NULL ? state->beat->staging.serial : 0;
  gboolean is_new = serial != self->serial;

  if (is_new)
    {
      g_clear_pointer (&self->reply, g_free);
      release_focus (self, self->links);
      quo_learn_fill_links (self->links, state->beat != NULL && state->is_last
                                           ? quo_run_scenario (quo_lesson_beats_run (state->beats))
                                           : NULL);
    }
  self->serial = serial;
  gtk_label_set_text (self->question, "");
  if (state->beat != NULL)
    {
      QuoRun *run = quo_lesson_beats_run (state->beats);
      const char *question = quo_scenario_question (quo_run_scenario (run));

      gtk_label_set_text (self->question, *question != '\0' ? question : quo_run_title (run));
      update_track (self, quo_run_scenario (run));
    }
  update_checker (self);
  if (is_new)
    reveal_repeated_puzzle (self);
  update_choices (self);
  update_controls (self);
  update_buttons (self);
  quo_caption_bar_update (self->bar, self->reply, is_judging (self));
  announce (self, gtk_widget_get_mapped (GTK_WIDGET (self)));
}

static void
on_replied (QuoLearnPage *self, const char *reply)
{
  g_free (self->reply);
  self->reply = g_strdup (reply);
  update (self);
}

static void
on_pointed (QuoLearnPage *self, const char *text)
{
  g_autofree char *line = g_strdelimit (g_strdup (text), "\n", ' ');

  gtk_label_set_text (self->details, line);
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoLearnPage *self)
{
  gboolean is_mirrored = gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL;
  gunichar digit = gdk_keyval_to_unicode (keyval);

  if ((state & gtk_accelerator_get_default_mod_mask () & ~(guint) GDK_SHIFT_MASK) != 0)
    return GDK_EVENT_PROPAGATE;
  if (digit >= '1' && digit <= '9')
    return quo_lesson_player_choose (self->player, digit - '1');
  if (keyval == (is_mirrored ? GDK_KEY_Left : GDK_KEY_Right) || keyval == GDK_KEY_Page_Down
      || keyval == GDK_KEY_n)
    quo_lesson_player_next (self->player);
  else if (keyval == GDK_KEY_Left || keyval == GDK_KEY_Right || keyval == GDK_KEY_Page_Up
           || keyval == GDK_KEY_p)
    quo_lesson_player_previous (self->player);
  else if (keyval == GDK_KEY_Home || keyval == GDK_KEY_End)
    quo_lesson_player_go (self->player, keyval == GDK_KEY_Home ? 0 : G_MAXUINT);
  else
    return GDK_EVENT_PROPAGATE;
  return GDK_EVENT_STOP;
}

static void
on_animations (QuoLearnPage *self)
{
  gboolean is_animated = TRUE;

  g_object_get (gtk_widget_get_settings (GTK_WIDGET (self)), "gtk-enable-animations", &is_animated,
                NULL);
  quo_lesson_player_set_animated (self->player, is_animated);
}

/* Controls that do not fit side by side get a row each. */
static void
stack_controls (QuoLearnPage *self)
{
  int total = 0;

  for (GtkWidget *row = gtk_widget_get_first_child (self->controls); row != NULL;
       row = gtk_widget_get_next_sibling (row))
    {
      int natural = 0;

      gtk_widget_measure (row, GTK_ORIENTATION_HORIZONTAL, -1, NULL, &natural, NULL, NULL);
      total += natural + (total > 0 ? CONTROL_GAP : 0);
    }

  gboolean is_stacked = total > gtk_widget_get_width (GTK_WIDGET (self->bar));

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->controls), is_stacked
                                                                     ? GTK_ORIENTATION_VERTICAL
                                                                     : GTK_ORIENTATION_HORIZONTAL);
  gtk_box_set_spacing (GTK_BOX (self->controls), is_stacked ? CONTROL_GAP / 4 : CONTROL_GAP);
}

static const PageSize *
find_size (double width, double height)
{
  const PageSize *size = page_sizes;

  while (MIN (width / 1366, height / 720) >= size->scale_max)
    size++;
  return size;
}

/* Returns at least the height that the picture has with text of the usual size. */
static double
find_normal_height (QuoLearnPage *self, double text_scale)
{
  GtkWidget *widget = GTK_WIDGET (self);
  double window = gtk_widget_get_height (GTK_WIDGET (gtk_widget_get_root (widget)));
  double width = gtk_widget_get_width (widget);
  double height = window - (window - gtk_widget_get_height (widget)) / text_scale;
  const PageSize *size = find_size (width, height);
  double em = self->own_em > 0 ? self->own_em : size->em;
  int bar
    = quo_caption_bar_find_normal_height (self->bar, (int) (width - 2 * size->padding * em), em);

  return MAX (ceil (height - size->frame * em - bar), 1);
}

/* The texts and buttons grow with the picture. The style sheet has their sizes. */
static void
follow_size (GtkWidget *widget)
{
  QuoLearnPage *self = QUO_LEARN_PAGE (widget);
  double text_scale = self->own_em > 0 ? 1 : quo_text_scale ();
  gboolean is_enlarged = (self->own_em > 0 ? self->own_text_size : text_scale) > 1.001;
  const PageSize *size = find_size (gtk_widget_get_width (widget) / text_scale,
                                    gtk_widget_get_height (widget) / text_scale);

  for (guint i = 0; i < G_N_ELEMENTS (page_sizes); i++)
    quo_set_css_class (widget, page_sizes[i].css_class, &page_sizes[i] == size);
  quo_set_css_class (widget, "enlarged", is_enlarged);
  quo_caption_bar_set_compact (self->bar, is_enlarged);
  if (self->state != NULL && self->state->beat != NULL)
    quo_lesson_pane_set_normal_height (self->pane,
                                       is_enlarged ? find_normal_height (self, text_scale) : 0);
  stack_controls (self);
}

static gboolean
quo_learn_page_grab_focus (GtkWidget *widget)
{
  return gtk_widget_grab_focus (get_picture (QUO_LEARN_PAGE (widget)));
}

static void
quo_learn_page_map (GtkWidget *widget)
{
  QuoLearnPage *self = QUO_LEARN_PAGE (widget);

  GTK_WIDGET_CLASS (quo_learn_page_parent_class)->map (widget);
  g_clear_pointer (&self->said, g_free);
  announce (self, gtk_widget_is_focus (get_picture (self)));
}

static void
quo_learn_page_dispose (GObject *object)
{
  QuoLearnPage *self = QUO_LEARN_PAGE (object);

  if (self->player != NULL)
    g_signal_handlers_disconnect_by_data (self->player, self);
  self->state = NULL;
  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_pointer (&self->reply, g_free);
  g_clear_pointer (&self->said, g_free);
  g_clear_object (&self->player);
  G_OBJECT_CLASS (quo_learn_page_parent_class)->dispose (object);
}

#define BIND(child) gtk_widget_class_bind_template_child (widget_class, QuoLearnPage, child)

static void
quo_learn_page_class_init (QuoLearnPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_learn_page_dispose;
  widget_class->grab_focus = quo_learn_page_grab_focus;
  widget_class->map = quo_learn_page_map;
  g_type_ensure (QUO_TYPE_CAPTION_BAR);
  g_type_ensure (QUO_TYPE_CHECKER);
  g_type_ensure (QUO_TYPE_LESSON_PANE);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/io/github/quorate/Quorate/learn/learn-page.ui");
  BIND (box);
  BIND (question);
  BIND (details);
  BIND (pane);
  BIND (checker);
  BIND (track);
  BIND (bar);
  BIND (inputs);
  BIND (choices);
  BIND (controls);
  BIND (navigation);
  BIND (play);
  BIND (previous);
  BIND (previous_lesson);
  BIND (skip);
  BIND (next);
  BIND (next_lesson);
  BIND (recording);
  BIND (finish);
  gtk_widget_class_bind_template_callback (widget_class, on_key);
  gtk_widget_class_bind_template_callback (widget_class, on_pointed);
  gtk_widget_class_bind_template_callback (widget_class, on_replied);
  gtk_widget_class_bind_template_callback (widget_class, update_buttons);
  gtk_widget_class_set_css_name (widget_class, "learnpage");
}

static void
quo_learn_page_init (QuoLearnPage *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_play_button_update (GTK_BUTTON (self->play), FALSE);
  self->checked_model = -1;
  self->links = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 10);
  gtk_box_prepend (GTK_BOX (self->navigation), self->links);
  self->checker_bar = quo_checker_bar_new (self->checker, NULL);
  gtk_box_prepend (GTK_BOX (self->inputs), self->checker_bar);
  gtk_widget_set_hexpand (self->checker_bar, FALSE);

  g_autoptr (GtkWidget) check = g_object_ref (gtk_widget_get_last_child (self->checker_bar));

  gtk_box_remove (GTK_BOX (self->checker_bar), check);
  self->check = quo_box_add (self->navigation, check);
  quo_after_each_frame (GTK_WIDGET (self), follow_size);
}

/* Returns a floating page. */
QuoLearnPage *
quo_learn_page_new (QuoLessonPlayer *player)
{
  QuoLearnPage *self = g_object_new (QUO_TYPE_LEARN_PAGE, NULL);

  self->player = g_object_ref (player);
  self->state = quo_lesson_player_state (player);
  quo_lesson_pane_set_player (self->pane, player);
  quo_caption_bar_set_player (self->bar, player);
  g_signal_connect_swapped (player, "changed", G_CALLBACK (update), self);
  g_signal_connect_object (gtk_widget_get_settings (GTK_WIDGET (self)),
                           "notify::gtk-enable-animations", G_CALLBACK (on_animations), self,
                           G_CONNECT_SWAPPED);
  on_animations (self);
  update (self);
  return self;
}

/**
 * quo_learn_page_set_font:
 * @em: the usual font size, px
 * @text_size: the factor by which the current one differs
 *
 * Tells the page that its parent sets its font size, which then ignores the desktop's text size.
 */
void
quo_learn_page_set_font (QuoLearnPage *self, double em, double text_size)
{
  self->own_em = em;
  self->own_text_size = text_size;
}

void
quo_learn_page_set_theme (QuoLearnPage *self, QuoThemeKind theme)
{
  quo_lesson_pane_set_theme (self->pane, theme);
  quo_checker_set_theme (self->checker, theme);
  quo_caption_bar_set_theme (self->bar, theme);
}

/* Returns a reference to the picture on the screen. */
QuoScene *
quo_learn_page_draw (QuoLearnPage *self)
{
  if (self->checked_run == NULL)
    return quo_lesson_pane_capture (self->pane);

  QuoScene *scene = quo_scene_new (self->state->metrics);

  quo_board_draw (quo_checker_board (self->checker), scene);
  return scene;
}
