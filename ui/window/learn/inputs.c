/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/learn/inputs.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>
#include <math.h>

static void
on_step (GtkButton *button, QuoLessonPlayer *player)
{
  quo_lesson_player_go (player, quo_get_index (button));
}

/* Gives @box a segment for each step. The keys of the page reach the steps, so Tab skips them. */
void
quo_learn_fill_track (GtkWidget *box, QuoLessonPlayer *player, guint n_steps)
{
  quo_box_clear (box);
  for (guint i = 0; i < n_steps; i++)
    {
      /* TRANSLATORS: the current narration step, and the number of steps */
      g_autofree char *name = g_strdup_printf (_ ("Step %u of %u"), i + 1, n_steps);
      GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "focusable", FALSE, "child",
                                        gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0), NULL);

      quo_set_index (button, i);
      quo_set_name (button, name);
      g_signal_connect (button, "clicked", G_CALLBACK (on_step), player);
      quo_box_add (box, button);
    }
}

/* Gives @box a button for each link of @lesson, which may be NULL. */
void
quo_learn_fill_links (GtkWidget *box, QuoScenario *lesson)
{
  QuoLessonLink link;

  quo_box_clear (box);
  for (guint i = 0; lesson != NULL && quo_scenario_lesson_link (lesson, i, &link); i++)
    {
      GtkActionable *button
        = g_object_new (GTK_TYPE_BUTTON, "label", link.label, "focus-on-click", FALSE, NULL);
      const char *opens = link.starter != NULL ? "win.open-starter" : "win.open-lesson";

      gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button))),
                               PANGO_ELLIPSIZE_END);
      if (link.page == NULL)
        gtk_actionable_set_action_target (button, "s",
                                          link.starter != NULL ? link.starter : link.scenario);
      gtk_actionable_set_action_name (button, link.page == NULL ? opens : "win.guide");
      quo_set_name (quo_box_add (box, GTK_WIDGET (button)), link.label);
    }
  gtk_widget_set_visible (box, gtk_widget_get_first_child (box) != NULL);
  /* GTK keeps the size of a box that was filled while it was hidden. */
  gtk_widget_queue_resize (box);
}

static void
on_choice (GtkButton *button, QuoLessonPlayer *player)
{
  quo_lesson_player_choose (player, quo_get_index (button));
}

/* Gives @box a numbered button for each of @choices, which may be NULL. */
void
quo_learn_fill_choices (GtkWidget *box, QuoLessonPlayer *player, const char *const *choices)
{
  quo_box_clear (box);
  for (guint i = 0; choices != NULL && choices[i] != NULL; i++)
    {
      g_autofree char *number = g_strdup_printf ("%u", i + 1);
      g_autofree char *name = g_strdup_printf (_ ("%s: %s"), number, choices[i]);
      GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 10);
      GtkWidget *button
        = g_object_new (GTK_TYPE_BUTTON, "focus-on-click", FALSE, "child", row, NULL);

      gtk_widget_add_css_class (quo_box_add (row, g_object_new (GTK_TYPE_LABEL, "label", number,
                                                                "valign", GTK_ALIGN_CENTER, NULL)),
                                "key");
      /* By default, a label asks for the least width at which its lines fit the button's height. */
      quo_box_add (row, g_object_new (GTK_TYPE_LABEL, "label", choices[i], "wrap", TRUE,
                                      "wrap-mode", PANGO_WRAP_WORD_CHAR, "natural-wrap-mode",
                                      GTK_NATURAL_WRAP_NONE, "xalign", 0.0, NULL));
      quo_set_index (button, i);
      quo_set_name (button, name);
      g_signal_connect (button, "clicked", G_CALLBACK (on_choice), player);
      quo_box_add (box, button);
    }
}

/* Names the position in the label after the slider, and to screen readers. */
static void
on_slid (GtkRange *slider, QuoLessonPlayer *player)
{
  guint nth = quo_get_index (slider), position = (guint) round (gtk_range_get_value (slider));
  const char *text
    = quo_controls_nth (quo_lesson_player_state (player)->controls, nth)->labels[position];

  gtk_label_set_text (GTK_LABEL (gtk_widget_get_next_sibling (GTK_WIDGET (slider))), text);
  gtk_accessible_update_property (GTK_ACCESSIBLE (slider), GTK_ACCESSIBLE_PROPERTY_VALUE_TEXT, text,
                                  -1);
  quo_lesson_player_set_control (player, nth, position);
}

static void
add_slider (GtkWidget *row, QuoLessonPlayer *player, const QuoControl *control, guint nth)
{
  GtkWidget *slider = gtk_scale_new_with_range (GTK_ORIENTATION_HORIZONTAL, 0,
                                                MAX (control->n_positions, 2) - 1, 1);
  glong n_characters = 0;

  for (guint i = 0; i < control->n_positions; i++)
    n_characters = MAX (n_characters, g_utf8_strlen (control->labels[i], -1));
  gtk_range_set_round_digits (GTK_RANGE (slider), 0);
  gtk_range_set_range (GTK_RANGE (slider), 0, control->n_positions - 1);
  gtk_range_set_value (GTK_RANGE (slider),
                       quo_lesson_player_state (player)->setting.positions[nth]);
  quo_set_index (quo_box_add (row, slider), nth);
  quo_set_name (slider, control->label);
  quo_box_add (row, g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "width-chars",
                                  (int) n_characters + 1, NULL));
  g_signal_connect (slider, "value-changed", G_CALLBACK (on_slid), player);
  on_slid (GTK_RANGE (slider), player);
}

static void
on_segment (GtkToggleButton *button, QuoLessonPlayer *player)
{
  if (gtk_toggle_button_get_active (button))
    quo_lesson_player_set_control (player,
                                   quo_get_index (gtk_widget_get_parent (GTK_WIDGET (button))),
                                   quo_get_index (button));
}

/* The arrow keys select a neighbour, as in any group of radio buttons. */
static gboolean
on_segment_key (GtkEventControllerKey *controller,
                guint keyval,
                guint keycode,
                GdkModifierType state,
                GtkWidget *button)
{
  if (keyval != GDK_KEY_Left && keyval != GDK_KEY_Right)
    return GDK_EVENT_PROPAGATE;

  GtkWidget *other
    = (keyval == GDK_KEY_Right) == (gtk_widget_get_direction (button) != GTK_TEXT_DIR_RTL)
        ? gtk_widget_get_next_sibling (button)
        : gtk_widget_get_prev_sibling (button);

  if (other != NULL)
    {
      gtk_widget_grab_focus (other);
      gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (other), TRUE);
    }
  return GDK_EVENT_STOP;
}

static void
add_segments (GtkWidget *row, QuoLessonPlayer *player, const QuoControl *control, guint nth)
{
  GtkWidget *box = quo_box_add (row, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0));

  gtk_widget_add_css_class (box, "segments");
  quo_set_index (box, nth);
  for (guint i = 0; i < control->n_positions; i++)
    {
      g_autofree char *name = g_strdup_printf (_ ("%s: %s"), control->label, control->labels[i]);
      GtkEventController *keys = gtk_event_controller_key_new ();
      GtkWidget *button
        = g_object_new (GTK_TYPE_TOGGLE_BUTTON, "label", control->labels[i], "focus-on-click",
                        FALSE, "group", gtk_widget_get_first_child (box), "active",
                        i == quo_lesson_player_state (player)->setting.positions[nth], NULL);

      gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button))),
                               g_utf8_strlen (control->labels[i], -1) > 3 ? PANGO_ELLIPSIZE_END
                                                                          : PANGO_ELLIPSIZE_NONE);
      quo_set_index (button, i);
      quo_set_name (button, name);
      g_signal_connect (button, "toggled", G_CALLBACK (on_segment), player);
      g_signal_connect (keys, "key-pressed", G_CALLBACK (on_segment_key), button);
      gtk_widget_add_controller (quo_box_add (box, button), keys);
    }
}

/* Gives @box the widgets of @controls, which may be NULL, at the player's setting. */
void
quo_learn_fill_controls (GtkWidget *box, QuoLessonPlayer *player, QuoControls *controls)
{
  quo_box_clear (box);
  for (guint i = 0; controls != NULL && i < quo_controls_count (controls); i++)
    {
      const QuoControl *control = quo_controls_nth (controls, i);
      GtkWidget *row = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12));

      gtk_widget_add_css_class (quo_box_add (row,
                                             g_object_new (GTK_TYPE_LABEL, "label", control->label,
                                                           "ellipsize", PANGO_ELLIPSIZE_END, NULL)),
                                "control-name");
      (control->is_slider ? add_slider : add_segments) (row, player, control, i);
    }
}

/* Returns the setting that the widgets in @box show. */
QuoControlSetting
quo_learn_read_controls (GtkWidget *box)
{
  QuoControlSetting setting = { { 0 } };

  for (GtkWidget *row = gtk_widget_get_first_child (box); row != NULL;
       row = gtk_widget_get_next_sibling (row))
    {
      GtkWidget *control = gtk_widget_get_next_sibling (gtk_widget_get_first_child (row));
      guint *position = &setting.positions[quo_get_index (control)];

      if (GTK_IS_RANGE (control))
        *position = (guint) round (gtk_range_get_value (GTK_RANGE (control)));
      for (GtkWidget *child = gtk_widget_get_first_child (control); child != NULL;
           child = gtk_widget_get_next_sibling (child))
        if (GTK_IS_TOGGLE_BUTTON (child)
            && gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (child)))
          *position = quo_get_index (child);
    }
  return setting;
}
