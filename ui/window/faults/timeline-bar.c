/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/faults/timeline-bar.h"

#include "canvas/clock-text.h"
#include "canvas/menus/thing-menu.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/play-button.h"
#include "window/faults/action-popover.h"
#include "window/faults/script-popover.h"
#include "window/faults/speed-choice.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Below this speed the time is given to the microsecond. */
#define FINE_BELOW 0.009
/* In a narrower bar the buttons are icons, px. */
#define NARROW 900
/* The least room for the time, in widths of a digit. */
#define TIME_CHARS 7

struct _QuoTimelineBar
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *controls;
  GtkButton *play_button;
  GtkInscription *time_label; /* a GtkLabel would lay out the window in every frame */
  QuoScrubber *scrubber;
  GtkWidget *add_button;
  GtkWidget *script_button;
  GtkPopover *script;

  /* Each stays until the next one opens, because its action runs after it has closed. */
  GtkWidget *form;
  GtkWidget *menu;

  QuoDocument *document;
  QuoPlayer *player;
  gboolean has_script; /* or else the sidebar has it */
};

G_DEFINE_FINAL_TYPE (QuoTimelineBar, quo_timeline_bar, GTK_TYPE_WIDGET)

static void
on_time (QuoTimelineBar *self)
{
  g_autofree char *text
    = quo_clock_text_running (quo_document_run (self->document), quo_document_time (self->document),
                              quo_player_tempo (self->player) == 0
                                && quo_player_speed (self->player) < FINE_BELOW);

  /* Counting bytes leaves room for wide characters. */
  gtk_inscription_set_min_chars (self->time_label, (guint) MAX (strlen (text), TIME_CHARS));
  gtk_inscription_set_text (self->time_label, text);
}

static void
update (QuoTimelineBar *self)
{
  quo_play_button_update (self->play_button, quo_player_is_playing (self->player));
  gtk_widget_set_visible (self->add_button,
                          self->has_script && quo_document_scenario (self->document) != NULL);
  gtk_widget_set_sensitive (self->add_button, quo_document_run (self->document) != NULL);
  on_time (self);
}

static void
adapt (GtkWidget *widget)
{
  QuoTimelineBar *self = QUO_TIMELINE_BAR (widget);
  GtkMenuButton *add = GTK_MENU_BUTTON (self->add_button);
  gboolean is_narrow = gtk_widget_get_width (widget) < NARROW;

  /* The button has an icon and a label, of which one is visible. The Script button follows. */
  if (gtk_widget_get_width (widget) > 0)
    gtk_widget_set_visible (gtk_widget_get_first_child (gtk_menu_button_get_child (add)),
                            is_narrow);
}

static void
make_add_menu (GtkMenuButton *button, gpointer data)
{
  QuoTimelineBar *self = data;
  g_autoptr (GMenuModel) menu = quo_add_action_menu_new (self->document);

  quo_player_pause (self->player);
  gtk_menu_button_set_menu_model (button, menu);
}

static void
fill_script (GtkMenuButton *button, gpointer data)
{
  quo_script_popover_fill (QUO_TIMELINE_BAR (data)->script, QUO_TIMELINE_BAR (data)->document);
}

/* GTK 4.8 never frees a widget that has the focus while it is hidden and then removed. */
static void
on_closed (QuoTimelineBar *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self->scrubber));
}

/* Opens @popover above the timeline at @time, in place of the one in @slot. */
static void
pop_up (QuoTimelineBar *self, GtkWidget **slot, GtkWidget *popover, QuoTime time)
{
  graphene_rect_t line = { 0 };

  if (!gtk_widget_compute_bounds (GTK_WIDGET (self->scrubber), GTK_WIDGET (self), &line))
    line = GRAPHENE_RECT_INIT (0, 0, 0, 0);

  double x = quo_scrubber_x_at (self->scrubber, MIN (time, quo_document_end (self->document)));

  x = CLAMP (x, 0, line.size.width);
  g_clear_pointer (slot, gtk_widget_unparent);
  *slot = popover;
  gtk_widget_set_parent (popover, GTK_WIDGET (self));
  gtk_popover_set_position (GTK_POPOVER (popover), GTK_POS_TOP);
  gtk_popover_set_pointing_to (GTK_POPOVER (popover),
                               &(GdkRectangle){ (int) (line.origin.x + x), 2, 1, 1 });
  g_signal_connect_swapped (popover, "closed", G_CALLBACK (on_closed), self);
  gtk_popover_popup (GTK_POPOVER (popover));
}

/* @nth is -1 for a marker that stands for several actions. */
static void
on_marker_menu (QuoTimelineBar *self, int nth)
{
  if (nth < 0)
    {
      if (self->has_script)
        gtk_menu_button_popup (GTK_MENU_BUTTON (self->script_button));
      else
        gtk_widget_activate_action (GTK_WIDGET (self), "win.edit-part", "s", "script");
      return;
    }

  g_autoptr (GMenuModel) menu
    = quo_thing_menu_new (self->document, quo_thing_id (QUO_THING_ACTION, (guint) nth));

  pop_up (self, &self->menu, gtk_popover_menu_new_from_model (menu),
          quo_scenario_action_time (quo_document_scenario (self->document), (guint) nth));
}

static void
quo_timeline_bar_dispose (GObject *object)
{
  QuoTimelineBar *self = QUO_TIMELINE_BAR (object);

  if (self->document != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->document, self);
      g_signal_handlers_disconnect_by_data (self->player, self);
    }
  g_clear_pointer (&self->form, gtk_widget_unparent);
  g_clear_pointer (&self->menu, gtk_widget_unparent);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_object (&self->document);
  g_clear_object (&self->player);
  G_OBJECT_CLASS (quo_timeline_bar_parent_class)->dispose (object);
}

static void
quo_timeline_bar_class_init (QuoTimelineBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_timeline_bar_dispose;
  g_type_ensure (QUO_TYPE_SCRUBBER);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/io/github/quorate/Quorate/faults/timeline-bar.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, box);
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, controls);
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, play_button);
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, time_label);
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, scrubber);
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, add_button);
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, script_button);
  gtk_widget_class_bind_template_child (widget_class, QuoTimelineBar, script);
  gtk_widget_class_bind_template_callback (widget_class, on_marker_menu);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "transport");
}

static void
quo_timeline_bar_init (QuoTimelineBar *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_set_name (gtk_widget_get_first_child (self->add_button), _ ("Add Action"));
  quo_set_name (gtk_widget_get_first_child (self->script_button), _ ("Script"));
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (self->add_button), make_add_menu, self,
                                         NULL);
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (self->script_button), fill_script, self,
                                         NULL);
  /* Time runs from left to right, as in the diagrams. */
  gtk_widget_set_direction (self->box, GTK_TEXT_DIR_LTR);
  gtk_widget_set_direction (self->controls, GTK_TEXT_DIR_LTR);
  for (GtkWidget *button = gtk_widget_get_first_child (self->controls); button != NULL;
       button = gtk_widget_get_next_sibling (button))
    gtk_widget_set_direction (gtk_button_get_child (GTK_BUTTON (button)), GTK_TEXT_DIR_LTR);
  quo_after_each_frame (GTK_WIDGET (self), adapt);
}

/* To be called once. */
void
quo_timeline_bar_set_document (QuoTimelineBar *self, QuoDocument *document, QuoPlayer *player)
{
  g_return_if_fail (QUO_IS_TIMELINE_BAR (self) && self->document == NULL);

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
  quo_scrubber_set_document (self->scrubber, document);
  quo_box_add (self->controls, quo_speed_choice_new (player));
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (on_time), self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (update), self);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (update), self);
  g_signal_connect_swapped (player, "notify", G_CALLBACK (update), self);
  g_signal_connect_object (document, "notify::scenario", G_CALLBACK (gtk_popover_popdown),
                           self->script, G_CONNECT_SWAPPED);
  update (self);
}

void
quo_timeline_bar_set_theme (QuoTimelineBar *self, QuoThemeKind theme)
{
  quo_scrubber_set_theme (self->scrubber, theme);
}

/* Shows Add Action and Script, for a page without a sidebar. */
void
quo_timeline_bar_set_has_script (QuoTimelineBar *self, gboolean has_script)
{
  self->has_script = has_script;
  if (self->document != NULL)
    update (self);
}

QuoScrubber *
quo_timeline_bar_scrubber (QuoTimelineBar *self)
{
  return self->scrubber;
}

static GtkWidget *
find_view (GtkWidget *widget)
{
  GtkWidget *found = QUO_IS_DIAGRAM_VIEW (widget) ? widget : NULL;

  if (!gtk_widget_get_mapped (widget))
    return NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_view (child);
  return found;
}

/**
 * quo_timeline_bar_ask:
 * @action: (transfer none): what is known of an action. Without "do", all kinds are offered.
 * @nth: the action of the script that it replaces, or -1 for a new one
 *
 * Opens the action's popover: at the selection if a diagram has the focus, or else at the timeline.
 */
void
quo_timeline_bar_ask (QuoTimelineBar *self, JsonObject *action, int nth)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  GtkWidget *view = gtk_root_get_focus (root), *popover = NULL;
  gboolean is_mapped = gtk_widget_get_mapped (GTK_WIDGET (self));

  if (scenario == NULL || quo_document_run (self->document) == NULL)
    return;

  /* An operation is edited at its mark, and any other action at its place on the timeline. */
  QuoThing selected = quo_thing_kind (quo_document_selection (self->document));
  gboolean has_mark
    = nth >= 0 ? selected == QUO_THING_EVENT : quo_document_selection (self->document) != 0;

  if (!QUO_IS_DIAGRAM_VIEW (view) || !has_mark)
    view = is_mapped ? NULL : find_view (GTK_WIDGET (root));
  if (view == NULL && !is_mapped)
    return;

  gboolean is_known = json_object_has_member (action, "do");
  g_autoptr (GMenuModel) menu = is_known ? NULL : quo_add_action_menu_new (self->document);

  popover = is_known ? GTK_WIDGET (quo_action_popover_new (self->document, action, nth))
                     : gtk_popover_menu_new_from_model (menu);
  if (view != NULL)
    quo_diagram_view_ask (QUO_DIAGRAM_VIEW (view), GTK_POPOVER (popover));
  else
    pop_up (self, is_known ? &self->form : &self->menu, popover,
            nth >= 0 ? quo_scenario_action_time (scenario, (guint) nth)
                     : quo_document_time (self->document));
}

/* Returns whether the form or the menu for an action is open. */
gboolean
quo_timeline_bar_is_asking (QuoTimelineBar *self)
{
  return (self->form != NULL && gtk_widget_get_visible (self->form))
         || (self->menu != NULL && gtk_widget_get_visible (self->menu));
}
