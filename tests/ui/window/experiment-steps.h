/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Edits of a starter, each with real events of the pointer or of the keyboard alone. Marks are found
 * by their ids and times, so no step depends on a layout. */

#include "canvas/gestures/gesture.h"
#include "canvas/overlays/overlays.h"
#include "document/script.h"
#include "run/index.h"
#include "trace/flights.h"
#include "widget/timeline/scrubber.h"

#include "form.h"
#include "selection.h"
#include "watching.h"

#define MS          QUO_MILLISECOND
#define PRESSES_MAX 80

#define press_until(fixture, key, condition)           \
  for (guint n_presses = 0; !(condition); n_presses++) \
    {                                                  \
      g_assert_cmpuint (n_presses, <, PRESSES_MAX);    \
      hands_send ((fixture)->window, "key " key);      \
    }

typedef enum
{
  POINTER,
  KEYBOARD
} InputDevice;

/* Where playback has last begun, or -1. */
static QuoTime played_from = -1;

static inline void
record_playback (QuoDocument *document, gboolean is_playing)
{
  if (is_playing)
    played_from = quo_document_time (document);
}

/* Checks that the edit plays from an action of the kind @id, and skips to the end. With reduced
 * motion, it only would. */
static inline void
finish_fault (Fixture *fixture, const char *id)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  gboolean has_resumed = FALSE;

  hands_rest (fixture->window);
  if (!quo_player_is_playing (quo_window_player (fixture->window)))
    played_from = quo_edit_review_ending (quo_run_page_review (fixture->window->page))->from;
  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    has_resumed |= g_str_equal (quo_scenario_action_id (scenario, i), id)
                   && quo_scenario_action_time (scenario, i) == played_from;
  g_assert_true (has_resumed);
  played_from = -1;
  pause_at_end (fixture);
}

static inline guint
participant_of (Fixture *fixture, const char *name)
{
  int participant = quo_scenario_find (quo_document_scenario (fixture->document), name);

  g_assert_cmpint (participant, >=, 0);
  return (guint) participant;
}

/* Returns the first message from @from to @to that is not sent before @time. */
static inline QuoFlight
find_flight (Fixture *fixture, const char *from, const char *to, QuoTime time)
{
  QuoRun *run = quo_document_run (fixture->document);
  QuoFlight flight;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (quo_trace_flight (quo_run_index (run), i, &flight) && flight.sent >= time
        && flight.from == participant_of (fixture, from)
        && flight.to == participant_of (fixture, to))
      return flight;
  g_assert_not_reached ();
}

/* The pointer */

static inline void
click_point (Fixture *fixture, int button, QuoPoint point)
{
  QuoDiagramView *view = main_view (fixture);

  /* GTK 4.8 misses a click that follows a popover after only one jump of the pointer. */
  hands_glide (view, 1, 1);
  hands_click_at (view, button, point.x * quo_canvas_scale (quo_diagram_view_canvas (view)),
                  point.y * quo_canvas_scale (quo_diagram_view_canvas (view)));
}

static inline void
choose_at (Fixture *fixture, QuoPoint point, const char *item)
{
  click_point (fixture, GDK_BUTTON_SECONDARY, point);
  g_assert_nonnull (hands_find (main_view (fixture), item));
  click_item (fixture, main_view (fixture), item);
}

static inline QuoSuggestionMark
find_mark (Fixture *fixture)
{
  QuoSuggestionMark mark;

  g_assert_true (quo_suggestion_mark_find (quo_diagram_view_canvas (main_view (fixture)), &mark));
  return mark;
}

static inline void
drag_along_mark (Fixture *fixture)
{
  QuoSuggestionMark mark = find_mark (fixture);
  QuoDiagramView *view = main_view (fixture);

  g_assert_true (mark.is_drag);
  hands_drag (view, mark.from.x * quo_canvas_scale (quo_diagram_view_canvas (view)),
              mark.from.y * quo_canvas_scale (quo_diagram_view_canvas (view)),
              mark.to.x * quo_canvas_scale (quo_diagram_view_canvas (view)),
              mark.to.y * quo_canvas_scale (quo_diagram_view_canvas (view)));
  hands_release (view);
}

/* Returns a point at which a click hits @thing. */
static inline QuoPoint
locate_thing (Fixture *fixture, guint64 thing)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture)));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      QuoPoint middle = { box.x + box.width / 2, box.y + box.height / 2 };
      gboolean is_in_sight = middle.y > 0 && middle.y < quo_scene_get_height (scene);

      if (quo_scene_get_id (scene, i) == thing && is_in_sight
          && quo_canvas_hit (quo_diagram_view_canvas (main_view (fixture)), middle.x, middle.y)
               == thing)
        return middle;
    }
  g_assert_not_reached ();
}

static inline QuoPoint
locate_on_lane (Fixture *fixture, const char *name, QuoTime time)
{
  QuoPoint point;

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (main_view (fixture)),
                                         participant_of (fixture, name), time, &point));
  return point;
}

/* The keyboard */

static inline gboolean
has_focus_within (Fixture *fixture, gpointer widget)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (fixture->window));

  return focus != NULL && (focus == widget || gtk_widget_is_ancestor (focus, widget));
}

static inline void
focus_diagram (Fixture *fixture)
{
  if (!has_focus_within (fixture, main_view (fixture)))
    hands_press (fixture->window, "alt+2");
  g_assert_true (has_focus_within (fixture, main_view (fixture)));
}

static inline gboolean
is_item_focused (Fixture *fixture, const char *item)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (fixture->window));
  gboolean is_item = focus != NULL && !GTK_IS_SCROLLED_WINDOW (focus) && !GTK_IS_LIST_VIEW (focus)
                     && GTK_IS_POPOVER (gtk_widget_get_native (gtk_widget_get_parent (focus)));

  return is_item && hands_find (focus, item) != NULL;
}

/* Opens a menu or a list with @key. */
static inline void
choose_by_keys (Fixture *fixture, const char *key, const char *item)
{
  hands_press (fixture->window, key);
  press_until (fixture, "Down", is_item_focused (fixture, item));
  hands_send (fixture->window, "key Return");
}

static inline void
walk_to_participant (Fixture *fixture, const char *name)
{
  guint64 thing = quo_thing_id (QUO_THING_PARTICIPANT, participant_of (fixture, name));

  focus_diagram (fixture);
  press_until (fixture, "l", quo_document_selection (fixture->document) == thing);
}

static inline void
walk_to_message (Fixture *fixture, guint32 send)
{
  focus_diagram (fixture);
  press_until (fixture, "Down", quo_document_selected_message (fixture->document) == send);
}

/* Either */

/* The keyboard steps to the first event that is not before @time. */
static inline void
rewind_to (Fixture *fixture, InputDevice device, QuoTime time)
{
  gpointer scrubber
    = find_widget (GTK_WIDGET (quo_run_page_transport (fixture->window->page)), QUO_TYPE_SCRUBBER);

  if (device == POINTER)
    {
      hands_glide (scrubber, 1, 1);
      hands_click_at (scrubber, GDK_BUTTON_PRIMARY, quo_scrubber_x_at (scrubber, time),
                      gtk_widget_get_height (scrubber) / 2.0);
      return;
    }
  focus_diagram (fixture);
  hands_press (fixture->window, "Home");
  press_until (fixture, "Right", quo_document_time (fixture->document) >= time);
}

/* Acts at the current time, with the menu's @item or with @key. */
static inline void
act_on_node (Fixture *fixture,
             InputDevice device,
             const char *name,
             const char *item,
             const char *key)
{
  guint64 thing = quo_thing_id (QUO_THING_PARTICIPANT, participant_of (fixture, name));

  if (device == POINTER)
    {
      choose_at (fixture, locate_thing (fixture, thing), item);
      return;
    }
  walk_to_participant (fixture, name);
  hands_press (fixture->window, key);
}

static inline void
act_on_message (Fixture *fixture, InputDevice device, QuoFlight flight, const char *item)
{
  if (device == POINTER)
    {
      choose_at (fixture, locate_thing (fixture, quo_thing_id (QUO_THING_EVENT, flight.send)),
                 item);
      return;
    }
  walk_to_message (fixture, flight.send);
  choose_by_keys (fixture, "Menu", item);
}

/* The pointer uses the "+" at the end of the lane. */
static inline void
append_to_lane (Fixture *fixture, InputDevice device, const char *name, const char *item)
{
  if (device == KEYBOARD)
    {
      walk_to_participant (fixture, name);
      choose_by_keys (fixture, "a", item);
      return;
    }

  g_autoptr (GArray) ends = quo_gesture_lane_ends (quo_diagram_view_canvas (main_view (fixture)));

  for (guint i = 0; i < ends->len; i++)
    if (g_array_index (ends, QuoLaneSpot, i).participant == participant_of (fixture, name))
      click_point (fixture, GDK_BUTTON_PRIMARY, g_array_index (ends, QuoLaneSpot, i).point);
  g_assert_nonnull (hands_find (main_view (fixture), item));
  click_item (fixture, main_view (fixture), item);
}

/* Without the sidebar, an action with fields is a form first. @value may be NULL. */
static inline void
add_drafted_action (Fixture *fixture, const char *value)
{
  g_autoptr (QuoScenario) before = quo_scenario_ref (quo_document_scenario (fixture->document));
  g_autofree char *typing
    = value != NULL ? g_strdup_printf ("key ctrl+a type --delay 0 -- '%s'", value) : NULL;

  wait_until (find_named (fixture->window, "at") != NULL);
  hands_rest (fixture->window);
  if (typing != NULL)
    hands_send (fixture->window, typing);
  hands_send (fixture->window, "key Return");
  wait_until (quo_document_scenario (fixture->document) != before);
}

static inline QuoTime
action_time (Fixture *fixture, int nth)
{
  return quo_scenario_action_time (quo_document_scenario (fixture->document), (guint) nth);
}

/* The pointer follows the mark. The keyboard moves the action @nth until it has passed @time. */
static inline void
move_suggested_action (Fixture *fixture, InputDevice device, int nth, QuoTime time)
{
  if (device == POINTER)
    {
      drag_along_mark (fixture);
      return;
    }
  focus_diagram (fixture);
  press_until (fixture, "Down", quo_document_selected_action (fixture->document) == nth);
  if (action_time (fixture, nth) < time)
    {
      press_until (fixture, "ctrl+shift+Down", action_time (fixture, nth) > time);
      return;
    }
  press_until (fixture, "ctrl+shift+Up", action_time (fixture, nth) < time);
}

static inline GtkWidget *
reach_field (Fixture *fixture, InputDevice device, const char *path)
{
  GtkWidget *field = find_form_field (fixture->window, path);

  g_assert_nonnull (field);
  if (device == KEYBOARD)
    press_until (fixture, "Tab", has_focus_within (fixture, field));
  return field;
}

/* A click on the empty corner of the diagram takes the sidebar back from the selection. */
static inline void
show_options (Fixture *fixture, InputDevice device)
{
  if (device == KEYBOARD)
    hands_press (fixture->window, "F4");
  else if (!gtk_widget_get_mapped (scenario_panel_of (fixture)))
    click_point (fixture, GDK_BUTTON_PRIMARY, (QuoPoint){ 3, 3 });
}

static inline void
type_value (Fixture *fixture, InputDevice device, const char *path, const char *text)
{
  g_autofree char *command = g_strdup_printf ("key ctrl+a type --delay 0 -- '%s\r'", text);
  GtkWidget *field = reach_field (fixture, device, path);

  hands_focus (fixture->window);
  if (device == POINTER)
    hands_click (find_widget (field, GTK_TYPE_TEXT));
  hands_send (fixture->window, command);
}

static inline void
choose_value (Fixture *fixture, InputDevice device, const char *path, const char *item)
{
  GtkWidget *field = reach_field (fixture, device, path);

  if (device == KEYBOARD)
    {
      choose_by_keys (fixture, "Return", item);
      return;
    }
  hands_click (find_widget (field, GTK_TYPE_TOGGLE_BUTTON));
  click_item (fixture, find_widget (field, GTK_TYPE_POPOVER), item);
}
