/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/learn/lesson-pane.h"

#include "canvas/viewport/enlargement.h"
#include "diagram/shared/edit-controls.h"
#include "diagram/views/network/pin.h"
#include "scene/capture.h"
#include "widget/common/mosaic.h"
#include "widget/common/names.h"
#include "widget/common/primary-key.h"
#include "widget/common/text-size.h"
#include "widget/step-loader.h"
#include "window/learn/sight.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A smaller pane shrinks the picture, px. */
#define WIDTH_MIN  1000.0
#define HEIGHT_MIN 320.0

/* px of the scene */
#define TOLERANCE   6.0
#define CLICK_SLACK 4.0
#define CARD_RADIUS 9.0
#define NUDGE       16.0

/* px for a click of the wheel */
#define WHEEL_STEP 60.0

struct _QuoLessonPane
{
  GtkWidget parent_instance;

  QuoLessonPlayer *player;
  const QuoLessonState *state;
  QuoScene *scene;
  QuoMosaic *mosaic;
  QuoThemeKind theme;
  QuoView view; /* of the scene; its staging is NULL if the scene is stale */
  guint serial; /* of the picture to which the things below belong */
  guint64 hovered;
  guint64 selected;
  guint64 pressed;
  QuoPoint grip; /* the centre of the pressed thing */
  gboolean has_moved;
  gboolean is_waiting; /* for a thread that reads the step of an algorithm */
  guint tick;

  double normal_height; /* of the pane with text of the usual size; 0 unless the text is larger */
  QuoEnlargement layout;
  GtkAdjustment *offset; /* of the picture's visible part, px */
  GtkWidget *scrollbar;
};

static guint pointed_signal;

G_DEFINE_FINAL_TYPE (QuoLessonPane, quo_lesson_pane, GTK_TYPE_WIDGET)

static double
fit_scale (double width, double height)
{
  return MIN (quo_lesson_scale (width, height), MIN (width / WIDTH_MIN, height / HEIGHT_MIN));
}

static double
get_offset (QuoLessonPane *self)
{
  return round (gtk_adjustment_get_value (self->offset));
}

static void
invalidate (QuoLessonPane *self)
{
  self->view.content.staging = NULL;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static gboolean
is_rule_card (guint64 thing)
{
  return quo_edit_control_kind (thing) == QUO_EDIT_DECISION;
}

/* The buttons of a diagram do nothing in a lesson. */
static gboolean
is_inert (guint64 thing)
{
  return quo_thing_is_button (thing) && !is_rule_card (thing);
}

static void
outline_rule_card (QuoScene *scene, guint64 thing)
{
  QuoBox box;

  if (!is_rule_card (thing) || !quo_scene_get_id_bounds (scene, thing, &box))
    return;
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_STROKE,
                                    .width = 2),
                           box.x, box.y, box.width, box.height, CARD_RADIUS);
}

/**
 * quo_lesson_pane_scene:
 * @ret_scale: (out) (optional): the widget's px for each px of the scene
 *
 * Returns: (transfer none): what is drawn now
 */
QuoScene *
quo_lesson_pane_scene (QuoLessonPane *self, double *ret_scale)
{
  QuoLessonBeat *picture = self->state->picture;
  double scale = self->layout.scale;
  double width = gtk_widget_get_width (GTK_WIDGET (self)) / scale;
  double height = self->layout.height / scale;

  if (ret_scale != NULL)
    *ret_scale = scale;
  if (self->view.content.staging != NULL && self->view.viewport.width == width && !self->is_waiting)
    return self->scene;
  quo_scene_clear (self->scene);
  quo_scene_set_size (self->scene, width, height);
  if (picture == NULL || width < 1 || height < 1)
    return self->scene;
  self->view = quo_lesson_beat_view (picture, self->state->time, width, height);
  self->view.interaction.hovered = self->hovered;
  self->view.interaction.selected = self->selected;
  self->is_waiting = quo_step_loader_defer (GTK_WIDGET (self), quo_lesson_beat_diagram (picture),
                                            &self->view, self->scene);
  if (!self->is_waiting)
    quo_lesson_beat_draw (picture, &self->view, self->scene);
  outline_rule_card (self->scene, self->hovered != 0 ? self->hovered : self->selected);
  return self->scene;
}

/* Returns a copy of the scene on screen, without the pointer's highlight. */
QuoScene *
quo_lesson_pane_capture (QuoLessonPane *self)
{
  guint64 hovered = self->hovered;

  self->hovered = 0;
  invalidate (self);

  QuoScene *capture = quo_scene_capture (quo_lesson_pane_scene (self, NULL));

  self->hovered = hovered;
  invalidate (self);
  return capture;
}

static void
quo_lesson_pane_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoLessonPane *self = QUO_LESSON_PANE (widget);
  double scale = 1;
  QuoScene *scene = quo_lesson_pane_scene (self, &scale);

  gtk_snapshot_save (snapshot);
  gtk_snapshot_translate (snapshot, &GRAPHENE_POINT_INIT (0, (float) -get_offset (self)));
  quo_mosaic_snapshot (self->mosaic, snapshot, scene, self->theme, scale);
  gtk_snapshot_restore (snapshot);
  gtk_widget_snapshot_child (widget, self->scrollbar, snapshot);
}

static QuoView
make_held_view (QuoLessonPane *self, double width, double height)
{
  QuoLessonBeat *picture = self->state->picture;
  QuoView view = quo_lesson_beat_view (picture, picture->staging.to, width, height);

  view.interaction.selected = self->selected;
  return view;
}

static void
draw_held (gpointer data, double width, double height, QuoScene *scene)
{
  QuoLessonPane *self = data;
  QuoLessonBeat *picture = self->state->picture;
  QuoView view = make_held_view (self, width, height);

  if (!quo_step_loader_defer (GTK_WIDGET (self), quo_lesson_beat_diagram (picture), &view, scene))
    quo_lesson_beat_draw (picture, &view, scene);
}

static QuoEnlargement
choose_layout (QuoLessonPane *self, double width, double height)
{
  if (self->normal_height <= 0 || self->state->picture == NULL)
    return (QuoEnlargement){ fit_scale (width, height), height };
  return quo_enlargement_choose (&(QuoEnlargementRequest){
    .width = width,
    .height = height,
    .normal = { fit_scale (width, MAX (self->normal_height, height)), self->normal_height },
    .scale_max = MIN (quo_text_scale (), width / WIDTH_MIN),
    .scene_height_min = HEIGHT_MIN,
    .metrics = self->state->metrics,
    .draw = draw_held,
    .data = self,
  });
}

/* Returns the offset that shows the selection, or else the subject of the step. */
static double
find_offset (QuoLessonPane *self, double width, double height)
{
  double scale = self->layout.scale;
  g_autoptr (QuoScene) scene = quo_scene_new (self->state->metrics);
  QuoView view = make_held_view (self, width / scale, self->layout.height / scale);

  quo_scene_set_size (scene, width / scale, self->layout.height / scale);
  draw_held (self, width / scale, self->layout.height / scale, scene);
  return scale * quo_lesson_find_sight (scene, &view, height / scale);
}

static void
quo_lesson_pane_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  QuoLessonPane *self = QUO_LESSON_PANE (widget);
  int bar = 0;

  self->view.content.staging = NULL;
  self->layout = choose_layout (self, MAX (width, 1), MAX (height, 1));
  quo_mosaic_set_least_height (self->mosaic, (int) ceil (self->layout.height));

  gboolean is_scrolled = height > 0 && self->layout.height > height;

  gtk_adjustment_configure (self->offset, is_scrolled ? find_offset (self, width, height) : 0, 0,
                            self->layout.height, WHEEL_STEP, height, height);
  gtk_widget_set_child_visible (self->scrollbar, is_scrolled);
  if (!is_scrolled)
    return;
  gtk_widget_measure (self->scrollbar, GTK_ORIENTATION_HORIZONTAL, -1, &bar, NULL, NULL, NULL);
  gtk_widget_size_allocate (self->scrollbar, &(GtkAllocation){ width - bar, 0, bar, height }, -1);
}

/* With larger text, the layout and the visible part depend on the picture and the selection. */
static void
queue_layout (QuoLessonPane *self)
{
  if (self->normal_height > 0)
    gtk_widget_queue_allocate (GTK_WIDGET (self));
}

static gboolean
on_scroll (GtkEventControllerScroll *controller, double dx, double dy, QuoLessonPane *self)
{
  gboolean is_wheel = gtk_event_controller_scroll_get_unit (controller) == GDK_SCROLL_UNIT_WHEEL;

  gtk_adjustment_set_value (self->offset, gtk_adjustment_get_value (self->offset)
                                            + dy * (is_wheel ? WHEEL_STEP : 1));
  return GDK_EVENT_STOP;
}

static gboolean
on_tick (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  QuoLessonPane *self = QUO_LESSON_PANE (widget);
  QuoTime before = self->state->time;

  quo_lesson_player_frame (self->player, gdk_frame_clock_get_frame_time (clock));
  if (self->state->time != before)
    invalidate (self);
  return G_SOURCE_CONTINUE;
}

/* A held picture has no tick callback. */
static void
follow_motion (QuoLessonPane *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  gboolean is_shown = gtk_widget_get_mapped (widget) && self->state->picture != NULL;
  gboolean is_moving = is_shown && self->state->is_moving;

  if (is_moving && self->tick == 0)
    self->tick = gtk_widget_add_tick_callback (widget, on_tick, NULL, NULL);
  if (!is_moving && self->tick != 0)
    {
      gtk_widget_remove_tick_callback (widget, self->tick);
      self->tick = 0;
    }
}

static const char *
get_label (QuoLessonPane *self, guint64 thing)
{
  if (is_rule_card (thing))
    return _ ("Show this step in the Algorithm view");

  const char *label
    = thing != 0 ? quo_scene_get_id_label (quo_lesson_pane_scene (self, NULL), thing) : NULL;

  return label != NULL ? label : "";
}

static void
point_at (QuoLessonPane *self, guint64 hovered, guint64 selected)
{
  if (hovered == self->hovered && selected == self->selected)
    return;
  self->hovered = hovered;
  self->selected = selected;
  invalidate (self);
  g_signal_emit (self, pointed_signal, 0, get_label (self, hovered != 0 ? hovered : selected));
}

static void
on_changed (QuoLessonPane *self)
{
  QuoLessonBeat *picture = self->state->picture;
  guint serial = picture != NULL ? picture->staging.serial : 0;

  invalidate (self);
  if (picture != NULL)
    quo_diagram_arrange (quo_lesson_beat_diagram (picture),
                         quo_document_scenario (quo_lesson_player_document (self->player)));
  if (serial != self->serial)
    {
      self->pressed = 0;
      point_at (self, 0, 0);
      queue_layout (self);
    }
  self->serial = serial;
  follow_motion (self);
}

static guint64
hit (QuoLessonPane *self, double x, double y)
{
  double scale = 1;
  QuoScene *scene = quo_lesson_pane_scene (self, &scale);
  guint64 thing = 0;

  return quo_scene_hit (scene, x / scale, (y + get_offset (self)) / scale, TOLERANCE, &thing)
             && !is_inert (thing)
           ? thing
           : 0;
}

static gboolean
is_node (QuoLessonPane *self, guint64 thing)
{
  return quo_thing_kind (thing) == QUO_THING_PARTICIPANT && self->state->run != NULL
         && quo_thing_index (thing) < quo_trace_n_nodes (quo_run_trace (self->state->run));
}

/* Returns whether the open question asks for a thing of this kind. */
static gboolean
is_asked_for (QuoLessonPane *self, guint64 thing)
{
  QuoLessonBeat *beat = self->state->beat;
  QuoAskKind kind = beat != NULL && beat->staging.is_question
                      ? quo_lesson_player_question (self->player, beat)->kind
                      : QUO_ASK_NOTHING;

  return kind == QUO_ASK_NODE ? is_node (self, thing)
                              : kind == QUO_ASK_EVENT && quo_thing_kind (thing) == QUO_THING_EVENT;
}

static void
on_motion (GtkEventControllerMotion *controller, double x, double y, QuoLessonPane *self)
{
  if (self->pressed != 0)
    return;
  point_at (self, hit (self, x, y), self->selected);
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), is_asked_for (self, self->hovered)
                                                          || is_rule_card (self->hovered)
                                                        ? "pointer"
                                                        : NULL);
}

static void
on_leave (QuoLessonPane *self)
{
  point_at (self, 0, self->selected);
}

static void
press (QuoLessonPane *self, guint64 thing)
{
  QuoBox box = { 0 };

  quo_scene_get_id_bounds (quo_lesson_pane_scene (self, NULL), thing, &box);
  self->pressed = thing;
  self->has_moved = FALSE;
  self->grip = (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
}

static void
move (QuoLessonPane *self, double dx, double dy)
{
  double x = 0, y = 0;

  quo_lesson_pane_scene (self, NULL);
  if (!is_node (self, self->pressed)
      || !quo_diagram_drag (quo_lesson_beat_diagram (self->state->picture), &self->view,
                            self->pressed, self->grip.x + dx, self->grip.y + dy, &x, &y))
    return;
  self->has_moved = TRUE;
  invalidate (self);
}

/* The new position can be undone, but is no reason to ask about saving. */
static void
drop (QuoLessonPane *self, guint node)
{
  QuoDocument *document = quo_lesson_player_document (self->player);
  QuoScenario *scenario = quo_document_scenario (document);

  if (quo_scenario_n_nodes (scenario) != quo_trace_n_nodes (quo_run_trace (self->state->run)))
    return;

  g_autofree char *label = quo_scenario_participant (scenario, node);
  g_autofree char *name = g_strdup_printf (_ ("Move %s"), label);
  g_autoptr (QuoScenario) next
    = quo_network_store_drag (quo_lesson_beat_diagram (self->state->picture), scenario, node);

  if (next == NULL)
    return;
  quo_draft_set_playing (QUO_DRAFT (document), TRUE);
  quo_document_edit (document, next, name, FALSE);
  quo_draft_set_playing (QUO_DRAFT (document), FALSE);
}

static void
on_drag_begin (GtkGestureDrag *gesture, double x, double y, QuoLessonPane *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self));
  press (self, hit (self, x, y));
}

static void
on_drag_update (GtkGestureDrag *gesture, double dx, double dy, QuoLessonPane *self)
{
  if (self->has_moved || hypot (dx, dy) >= CLICK_SLACK)
    move (self, dx / self->layout.scale, dy / self->layout.scale);
}

static void
release (QuoLessonPane *self)
{
  guint64 thing = self->pressed;

  self->pressed = 0;
  if (thing != 0 && self->has_moved)
    drop (self, (guint) quo_thing_index (thing));
}

/* Opens the card of a rule, or answers the question. Returns whether it did either. */
static gboolean
activate (QuoLessonPane *self, guint64 thing)
{
  if (!is_rule_card (thing))
    return quo_lesson_player_pick (self->player, thing);
  gtk_widget_activate_action (GTK_WIDGET (self), "win.show-decision", "u",
                              (guint32) quo_thing_index (thing));
  return TRUE;
}

static void
on_drag_end (GtkGestureDrag *gesture, double dx, double dy, QuoLessonPane *self)
{
  guint64 thing = self->pressed;

  release (self);
  if (!self->has_moved && !activate (self, thing))
    point_at (self, self->hovered, 0);
}

/* Selects the next thing in drawing order; for a question, the next possible answer. */
static void
walk (QuoLessonPane *self, gboolean is_forward)
{
  QuoScene *scene = quo_lesson_pane_scene (self, NULL);
  g_autoptr (GArray) things = g_array_new (FALSE, FALSE, sizeof (guint64));
  gboolean is_asking = is_asked_for (self, quo_thing_id (QUO_THING_PARTICIPANT, 0))
                       || is_asked_for (self, quo_thing_id (QUO_THING_EVENT, 0));
  guint at = G_MAXUINT;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 thing = quo_scene_get_id (scene, i);
      guint first = 0;

      if (thing == 0 || is_inert (thing) || (is_asking && !is_asked_for (self, thing))
          || !quo_scene_find_by_id (scene, thing, &first) || first != i)
        continue;
      at = thing == self->selected ? things->len : at;
      g_array_append_val (things, thing);
    }
  if (things->len == 0)
    return;
  at
    = is_forward ? (at + 1) % things->len : (MIN (at, things->len) + things->len - 1) % things->len;
  point_at (self, 0, g_array_index (things, guint64, at));
  queue_layout (self);
  quo_say (GTK_WIDGET (self), get_label (self, self->selected));
}

static gboolean
nudge (QuoLessonPane *self, guint keyval)
{
  double dx = NUDGE * ((keyval == GDK_KEY_Right) - (keyval == GDK_KEY_Left));
  double dy = NUDGE * ((keyval == GDK_KEY_Down) - (keyval == GDK_KEY_Up));

  if ((dx == 0 && dy == 0) || self->selected == 0)
    return GDK_EVENT_PROPAGATE;
  press (self, self->selected);
  move (self, dx, dy);
  release (self);
  return GDK_EVENT_STOP;
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoLessonPane *self)
{
  state &= gtk_accelerator_get_default_mod_mask ();
  if (state == quo_primary_mask () && keyval == GDK_KEY_c)
    return gtk_widget_activate_action (GTK_WIDGET (self), "win.copy-picture", NULL);
  if (state != 0)
    return state == quo_primary_mask () && nudge (self, keyval);
  if (keyval == GDK_KEY_Return || keyval == GDK_KEY_KP_Enter)
    return activate (self, self->selected);
  if (keyval == GDK_KEY_Down || keyval == GDK_KEY_Up)
    walk (self, keyval == GDK_KEY_Down);
  else if (keyval == GDK_KEY_Escape && self->selected != 0)
    point_at (self, 0, 0);
  else
    return GDK_EVENT_PROPAGATE;
  return GDK_EVENT_STOP;
}

static void
quo_lesson_pane_dispose (GObject *object)
{
  g_clear_pointer (&QUO_LESSON_PANE (object)->scrollbar, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_lesson_pane_parent_class)->dispose (object);
}

static void
quo_lesson_pane_finalize (GObject *object)
{
  QuoLessonPane *self = QUO_LESSON_PANE (object);

  g_clear_pointer (&self->scene, quo_scene_unref);
  quo_mosaic_free (self->mosaic);
  g_clear_object (&self->offset);
  g_clear_object (&self->player);
  G_OBJECT_CLASS (quo_lesson_pane_parent_class)->finalize (object);
}

static void
quo_lesson_pane_class_init (QuoLessonPaneClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_lesson_pane_dispose;
  G_OBJECT_CLASS (klass)->finalize = quo_lesson_pane_finalize;
  widget_class->snapshot = quo_lesson_pane_snapshot;
  widget_class->size_allocate = quo_lesson_pane_size_allocate;
  pointed_signal = g_signal_new ("pointed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                                 NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  gtk_widget_class_set_css_name (widget_class, "lessonpane");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

static void
quo_lesson_pane_init (QuoLessonPane *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  GtkEventController *scroll
    = gtk_event_controller_scroll_new (GTK_EVENT_CONTROLLER_SCROLL_VERTICAL);

  self->mosaic = quo_mosaic_new (widget);
  self->layout.scale = 1;
  self->offset = g_object_ref_sink (gtk_adjustment_new (0, 0, 0, 0, 0, 0));
  self->scrollbar = gtk_scrollbar_new (GTK_ORIENTATION_VERTICAL, self->offset);
  gtk_widget_set_parent (self->scrollbar, widget);
  gtk_widget_set_child_visible (self->scrollbar, FALSE);
  g_signal_connect_object (self->offset, "value-changed", G_CALLBACK (gtk_widget_queue_draw), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect (scroll, "scroll", G_CALLBACK (on_scroll), self);
  gtk_widget_add_controller (widget, scroll);
  gtk_widget_set_overflow (widget, GTK_OVERFLOW_HIDDEN);
  gtk_widget_set_focusable (widget, TRUE);
  quo_set_name (widget, _ ("Diagram"));
}

/* To be called once, before the pane is shown. */
void
quo_lesson_pane_set_player (QuoLessonPane *self, QuoLessonPlayer *player)
{
  GtkWidget *widget = GTK_WIDGET (self);
  GtkGesture *drag = gtk_gesture_drag_new ();
  GtkEventController *motion = gtk_event_controller_motion_new ();
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->player = g_object_ref (player);
  self->state = quo_lesson_player_state (player);
  self->scene = quo_scene_new (self->state->metrics);
  g_signal_connect_object (player, "changed", G_CALLBACK (on_changed), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (quo_lesson_player_document (player), "notify::scenario",
                           G_CALLBACK (on_changed), self, G_CONNECT_SWAPPED);
  g_signal_connect_after (self, "map", G_CALLBACK (follow_motion), NULL);
  g_signal_connect_after (self, "unmap", G_CALLBACK (follow_motion), NULL);
  g_signal_connect (drag, "drag-begin", G_CALLBACK (on_drag_begin), self);
  g_signal_connect (drag, "drag-update", G_CALLBACK (on_drag_update), self);
  g_signal_connect (drag, "drag-end", G_CALLBACK (on_drag_end), self);
  g_signal_connect (motion, "motion", G_CALLBACK (on_motion), self);
  g_signal_connect_swapped (motion, "leave", G_CALLBACK (on_leave), self);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (widget, GTK_EVENT_CONTROLLER (drag));
  gtk_widget_add_controller (widget, motion);
  gtk_widget_add_controller (widget, keys);
  on_changed (self);
}

/**
 * quo_lesson_pane_set_normal_height:
 * @height: that the pane would have with text of the usual size, px; 0 unless the text is larger
 *
 * The pane keeps the labels that it would show at that height, and scrolls if necessary.
 */
void
quo_lesson_pane_set_normal_height (QuoLessonPane *self, double height)
{
  if (height != self->normal_height)
    gtk_widget_queue_allocate (GTK_WIDGET (self));
  self->normal_height = height;
}

void
quo_lesson_pane_set_theme (QuoLessonPane *self, QuoThemeKind theme)
{
  self->theme = theme;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}
