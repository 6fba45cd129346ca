/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The timeline. The script's actions are markers above the track, and what the run made of them
 * is named below it. Time runs from left to right in every language, as in the diagrams. */

#include "widget/timeline/scrubber-private.h"

#include "canvas/clock-text.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/axis/moment.h"
#include "document/preview.h"
#include "document/script.h"
#include "document/selected-action.h"
#include "document/stepping.h"
#include "widget/common/names.h"
#include "widget/common/primary-key.h"

#include <glib/gi18n-lib.h>
#include <math.h>

G_DEFINE_FINAL_TYPE (QuoScrubber, quo_scrubber, GTK_TYPE_WIDGET)

static void
collect (QuoScrubber *self)
{
  self->held = NULL;
  g_array_unref (self->marks);
  self->marks = quo_time_marks_new (self->player == NULL ? self->document : NULL);
  g_ptr_array_set_size (self->actions, 0);
  g_array_set_size (self->markers, 0);
  for (guint i = 0; i < self->marks->len; i++)
    if (g_array_index (self->marks, QuoTimeMark, i).action >= 0)
      g_ptr_array_add (self->actions, &g_array_index (self->marks, QuoTimeMark, i));
  redraw (self);
}

/* New results must not end a drag. */
static void
on_verdicts (QuoScrubber *self)
{
  QuoTimeMark held = self->held != NULL ? *self->held : (QuoTimeMark){ .action = -1 };

  collect (self);
  for (guint i = 0; i < self->actions->len; i++)
    if (((QuoTimeMark *) self->actions->pdata[i])->action == held.action)
      {
        self->held = self->actions->pdata[i];
        self->held->time = held.time;
      }
}

static void
on_time (QuoScrubber *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run = quo_document_run (self->document);
  QuoTime time = quo_document_time (self->document);
  g_autofree char *text = quo_moment_text (run, time, 4);

  self->reach
    = self->player != NULL && run != NULL && scenario != NULL && quo_document_is_endless (scenario)
        ? MAX (self->reach, MAX (time, 1))
        : 0;
  if (self->known_end != quo_document_timeline_end (self->document))
    redraw (self);
  self->known_end = quo_document_timeline_end (self->document);
  quo_scrubber_reveal (self, time);
  gtk_widget_queue_draw (GTK_WIDGET (self));
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_VALUE_MIN, 0.0,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_MAX, (double) get_end (self) / 1e9,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_NOW, (double) time / 1e9,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_TEXT, text, -1);
  /* GTK 4.8 tells values of its own sliders only. */
  quo_describe (GTK_WIDGET (self), text);
}

static void
on_run (QuoScrubber *self)
{
  if (quo_document_run (self->document) == NULL)
    self->length = 0;
  on_time (self);
}

static void
quo_scrubber_measure (GtkWidget *widget,
                      GtkOrientation orientation,
                      int for_size,
                      int *minimum,
                      int *natural,
                      int *minimum_baseline,
                      int *natural_baseline)
{
  QuoScrubber *self = QUO_SCRUBBER (widget);
  double below = self->player != NULL ? 2 : 17 * quo_text_scale ();

  *minimum = *natural = orientation == GTK_ORIENTATION_HORIZONTAL
                          ? 160
                          : (int) ceil (track_y (self) + KNOB_RADIUS + below);
}

static void
quo_scrubber_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  redraw (QUO_SCRUBBER (widget));
}

static void
quo_scrubber_css_changed (GtkWidget *widget, GtkCssStyleChange *change)
{
  GTK_WIDGET_CLASS (quo_scrubber_parent_class)->css_changed (widget, change);
  redraw (QUO_SCRUBBER (widget));
}

static const Marker *
marker_at (QuoScrubber *self, double x, double y)
{
  for (guint i = 0; i < self->markers->len && y <= TICK_HEIGHT + 4; i++)
    {
      const Marker *marker = &g_array_index (self->markers, Marker, i);

      if (x >= marker->x && x <= marker->x + marker->width)
        return marker;
    }
  return NULL;
}

/* Returns the most important finding that is marked below the track near @x, or NULL. */
static const QuoTimeMark *
finding_at (QuoScrubber *self, double x, double y)
{
  const QuoTimeMark *best = NULL;

  for (guint i = 0; i < self->marks->len && y > track_y (self) + 2; i++)
    {
      const QuoTimeMark *mark = &g_array_index (self->marks, QuoTimeMark, i);

      if (mark->action < 0 && is_in_range (self, mark->time)
          && fabs (quo_scrubber_x_at (self, mark->time) - x) < SNAP
          && (best == NULL || mark->rank < best->rank))
        best = mark;
    }
  return best;
}

static char *
describe (QuoScrubber *self, const QuoTimeMark *mark)
{
  g_autofree char *time = quo_clock_text_in (self->document, mark->time);
  g_autofree char *text
    = mark->action >= 0 && !mark->lacks_message
        ? quo_scenario_action_text (quo_document_scenario (self->document), (guint) mark->action)
        : g_strdup (mark->label);

  return g_strdup_printf ("%s · %s", time, text);
}

static gboolean
quo_scrubber_query_tooltip (GtkWidget *widget,
                            int x,
                            int y,
                            gboolean is_keyboard,
                            GtkTooltip *tooltip)
{
  QuoScrubber *self = QUO_SCRUBBER (widget);
  const Marker *marker = marker_at (self, x, y);
  const QuoTimeMark *mark = marker != NULL ? action_of (self, marker) : finding_at (self, x, y);

  if (is_keyboard || mark == NULL || self->held != NULL
      || quo_document_is_previewing (self->document))
    return FALSE;

  g_autofree char *text
    = marker != NULL && marker->n > 1
        ? g_strdup_printf (ngettext ("%u action", "%u actions", marker->n), marker->n)
        : describe (self, mark);

  gtk_tooltip_set_text (tooltip, text);
  gtk_tooltip_set_tip_area (tooltip,
                            &(GdkRectangle){ x - 2, 0, 4, gtk_widget_get_height (widget) });
  return TRUE;
}

static void
on_motion (QuoScrubber *self, double x, double y)
{
  const Marker *marker = marker_at (self, x, y);

  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), self->held != NULL ? "ew-resize"
                                                      : marker == NULL   ? NULL
                                                      : marker->n > 1    ? "pointer"
                                                                         : "ew-resize");
}

static void
select_action (QuoScrubber *self, const QuoTimeMark *mark)
{
  g_autofree char *text = describe (self, mark);
  guint nth = (guint) mark->action;

  quo_document_set_time (self->document, mark->time);
  quo_document_show_future (self->document);
  quo_document_select_action (self->document, nth);
  quo_say (GTK_WIDGET (self), text);
}

/* Returns NULL if the action stays where it is. */
static QuoScenario *
with_action_at (QuoScrubber *self, guint nth, QuoTime time, GError **error)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run
    = quo_document_is_running (self->document) ? NULL : quo_document_original_run (self->document);

  return quo_script_with_shift (scenario, run, nth, time - quo_scenario_action_time (scenario, nth),
                                error);
}

static void
move_action (QuoScrubber *self, guint nth, QuoTime time)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next = with_action_at (self, nth, time, &error);
  g_autofree char *name = quo_script_name_move (quo_document_scenario (self->document), nth, time);

  if (next != NULL)
    quo_document_set_time (self->document, time);
  quo_document_end_preview (self->document, next, name);
  if (next != NULL || error != NULL)
    quo_say (GTK_WIDGET (self), next != NULL ? name : error->message);
}

static void
on_drag_begin (GtkGesture *gesture, double x, double y, QuoScrubber *self)
{
  /* The markers of a preview are not those of the script. */
  quo_document_end_preview (self->document, NULL, NULL);

  const Marker *found = marker_at (self, x, y);
  const QuoTimeMark *finding = finding_at (self, x, y);

  gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_CLAIMED);
  if (self->player != NULL)
    quo_player_pause (self->player);
  else
    gtk_widget_grab_focus (GTK_WIDGET (self));
  self->has_moved = FALSE;
  self->is_on_count = found != NULL && found->n > 1;
  if (found == NULL)
    {
      quo_document_set_time (self->document,
                             finding != NULL ? finding->time : quo_scrubber_time_at (self, x));
      return;
    }
  self->held = self->is_on_count ? NULL : action_of (self, found);
  self->was_selected
    = action_of (self, found)->action == quo_document_selected_action (self->document);
  select_action (self, action_of (self, found));
}

/* A marker goes to round times, and the current time goes with it. */
static void
on_drag_update (GtkGestureDrag *gesture, double dx, double dy, QuoScrubber *self)
{
  double x = 0;

  gtk_gesture_drag_get_start_point (gesture, &x, NULL);
  self->has_moved |= fabs (dx) >= (self->held != NULL || self->is_on_count ? SNAP : 1);
  if (self->has_moved && self->held == NULL)
    quo_document_set_time (self->document, quo_scrubber_time_at (self, x + dx));
  if (!self->has_moved || self->held == NULL)
    return;

  QuoTime from
    = quo_scenario_action_time (quo_document_scenario (self->document), (guint) self->held->action);
  QuoTime step = quo_axis_step (2 * (double) get_length (self) / get_span (self), 1);
  QuoTime time = quo_scrubber_time_at (self, quo_scrubber_x_at (self, from) + dx);

  time = MIN ((time + step / 2) / step * step, get_end (self));

  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next = with_action_at (self, (guint) self->held->action, time, &error);

  if (error != NULL)
    return;
  self->held->time = time;
  redraw (self);
  quo_document_begin_preview (self->document);
  quo_document_preview (self->document, next);
  quo_document_set_time (self->document, time);
}

static void
on_drag_end (QuoScrubber *self)
{
  QuoTimeMark held = self->held != NULL ? *self->held : (QuoTimeMark){ .action = -1 };

  if (self->is_on_count && !self->has_moved)
    g_signal_emit_by_name (self, "marker-menu", -1);
  if (held.action < 0)
    {
      quo_document_end_preview (self->document, NULL, NULL);
      return;
    }
  collect (self);
  if (self->has_moved)
    move_action (self, (guint) held.action, held.time);
  else if (self->was_selected)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.edit-action", "u", held.action);
}

static void
on_secondary (QuoScrubber *self, int n_press, double x, double y)
{
  const Marker *marker = marker_at (self, x, y);

  if (marker != NULL && quo_document_run (self->document) != NULL)
    g_signal_emit_by_name (self, "marker-menu",
                           marker->n > 1 ? -1 : action_of (self, marker)->action);
}

/* Selects the marker beside the one at @at, or beside the current time if @at is -1. */
static void
walk (QuoScrubber *self, int at, int direction)
{
  int n = (int) self->actions->len, n_past = 0;

  while (n_past < n
         && ((QuoTimeMark *) self->actions->pdata[n_past])->time
              < quo_document_time (self->document))
    n_past++;
  at = at >= 0 ? at + direction : direction > 0 ? n_past : n_past - 1;
  select_action (self, self->actions->pdata[CLAMP (at, 0, n - 1)]);
}

/* Returns whether the key is one for the selected marker. */
static gboolean
press_marker_key (QuoScrubber *self, QuoTimeMark mark, guint key, GdkModifierType state)
{
  QuoTime step = quo_axis_step ((double) get_length (self) / 200, 1);
  const char *action = key == GDK_KEY_Return || key == GDK_KEY_F2 ? "win.edit-action"
                       : quo_is_delete_key (key)                  ? "win.delete-action"
                                                                  : "win.switch-action";

  if ((state & quo_primary_mask ()) != 0 && (key == GDK_KEY_Left || key == GDK_KEY_Right))
    {
      QuoTime time = mark.time + (key == GDK_KEY_Left ? -step : step);

      move_action (self, (guint) mark.action, CLAMP (time, 0, get_end (self)));
    }
  else if (key == GDK_KEY_Menu || (key == GDK_KEY_F10 && (state & GDK_SHIFT_MASK) != 0))
    g_signal_emit_by_name (self, "marker-menu", mark.action);
  else if ((state & (quo_primary_mask () | GDK_ALT_MASK)) == 0
           && (key == GDK_KEY_Return || key == GDK_KEY_F2 || quo_is_delete_key (key)
               || key == GDK_KEY_o))
    gtk_widget_activate_action (GTK_WIDGET (self), action, "u", mark.action);
  else
    return FALSE;
  return TRUE;
}

static gboolean
on_key (QuoScrubber *self, guint key, guint keycode, GdkModifierType state)
{
  int at = (int) self->actions->len - 1;
  int selected = quo_document_selected_action (self->document);

  while (at >= 0 && ((QuoTimeMark *) self->actions->pdata[at])->action != selected)
    at--;
  if (key == GDK_KEY_Escape && self->held != NULL)
    {
      quo_document_end_preview (self->document, NULL, NULL);
      collect (self);
    }
  else if ((key == GDK_KEY_Up || key == GDK_KEY_Down) && self->actions->len > 0)
    walk (self, at, key == GDK_KEY_Down ? 1 : -1);
  else
    return at >= 0 && quo_document_run (self->document) != NULL
           && press_marker_key (self, *(QuoTimeMark *) self->actions->pdata[at], key, state);
  return GDK_EVENT_STOP;
}

static void
quo_scrubber_dispose (GObject *object)
{
  QuoScrubber *self = QUO_SCRUBBER (object);

  quo_scrubber_set_document (self, NULL);
  g_clear_object (&self->player);
  g_clear_pointer (&self->ground, gsk_render_node_unref);
  G_OBJECT_CLASS (quo_scrubber_parent_class)->dispose (object);
}

static void
quo_scrubber_finalize (GObject *object)
{
  g_array_unref (QUO_SCRUBBER (object)->marks);
  g_clear_pointer (&QUO_SCRUBBER (object)->outlined, g_array_unref);
  g_array_unref (QUO_SCRUBBER (object)->markers);
  g_ptr_array_unref (QUO_SCRUBBER (object)->actions);
  G_OBJECT_CLASS (quo_scrubber_parent_class)->finalize (object);
}

static void
quo_scrubber_class_init (QuoScrubberClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_scrubber_dispose;
  G_OBJECT_CLASS (klass)->finalize = quo_scrubber_finalize;
  widget_class->snapshot = quo_scrubber_snapshot;
  widget_class->measure = quo_scrubber_measure;
  widget_class->size_allocate = quo_scrubber_size_allocate;
  widget_class->css_changed = quo_scrubber_css_changed;
  widget_class->query_tooltip = quo_scrubber_query_tooltip;
  g_signal_new ("marker-menu", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_INT);
  gtk_widget_class_set_css_name (widget_class, "scrubber");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_SLIDER);
}

static gpointer
listen (QuoScrubber *self, gpointer controller, const char *signal, GCallback handler)
{
  g_signal_connect_swapped (controller, signal, handler, self);
  gtk_widget_add_controller (GTK_WIDGET (self), controller);
  return controller;
}

static void
quo_scrubber_init (QuoScrubber *self)
{
  GtkGesture *drag = listen (self, gtk_gesture_drag_new (), "drag-end", G_CALLBACK (on_drag_end));

  self->marks = quo_time_marks_new (NULL);
  self->actions = g_ptr_array_new ();
  self->markers = g_array_new (FALSE, FALSE, sizeof (Marker));
  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  gtk_widget_set_direction (GTK_WIDGET (self), GTK_TEXT_DIR_LTR);
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
  quo_set_name (GTK_WIDGET (self), _ ("Playback position"));
  g_signal_connect (drag, "drag-begin", G_CALLBACK (on_drag_begin), self);
  g_signal_connect (drag, "drag-update", G_CALLBACK (on_drag_update), self);
  gtk_gesture_single_set_button (listen (self, gtk_gesture_click_new (), "released",
                                         G_CALLBACK (on_secondary)),
                                 GDK_BUTTON_SECONDARY);
  listen (self, gtk_event_controller_motion_new (), "motion", G_CALLBACK (on_motion));
  listen (self, gtk_event_controller_key_new (), "key-pressed", G_CALLBACK (on_key));
  quo_scrubber_add_scrolling (self);
}

/**
 * quo_scrubber_new_plain:
 * @player: is paused when the user moves the time
 *
 * A run without an end reaches as far as it has been watched.
 *
 * Returns: (transfer floating): a timeline that marks nothing, and so gives nothing away
 */
GtkWidget *
quo_scrubber_new_plain (QuoDocument *document, QuoPlayer *player)
{
  QuoScrubber *self = g_object_new (QUO_TYPE_SCRUBBER, NULL);

  self->player = g_object_ref (player);
  quo_scrubber_set_document (self, document);
  return GTK_WIDGET (self);
}

/* @document may be NULL. */
void
quo_scrubber_set_document (QuoScrubber *self, QuoDocument *document)
{
  if (self->document != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->document, self);
      g_signal_handlers_disconnect_by_data (quo_document_stepping (self->document), self);
    }
  g_set_object (&self->document, document);
  if (document == NULL)
    return;

  /* Every new run notifies its verdicts too. */
  g_signal_connect_swapped (document, "notify::answer", G_CALLBACK (on_verdicts), self);
  g_signal_connect_swapped (quo_document_stepping (document), "changed", G_CALLBACK (collect),
                            self);
  g_signal_connect_swapped (document, "notify::model", G_CALLBACK (collect), self);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (collect), self);
  g_signal_connect_swapped (document, "notify::selection", G_CALLBACK (redraw), self);
  g_signal_connect_swapped (document, "run-extended", G_CALLBACK (redraw), self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (on_time), self);
  collect (self);
  on_time (self);
}

void
quo_scrubber_set_theme (QuoScrubber *self, QuoThemeKind theme)
{
  self->theme = theme;
  redraw (self);
}
