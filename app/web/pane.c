/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "pane.h"

#include "canvas/input.h"
#include "command.h"
#include "pointer.h"
#include "scene/finish.h"

/* In px. */
#define OUTLINE_MARGIN   2
#define OUTLINE_RADIUS   3
#define INDICATOR_WIDTH  4.0
#define INDICATOR_LENGTH 24.0

typedef struct
{
  double position, extent, page;
} ScrollRange;

struct _QuoWebPane
{
  QuoWebStage *stage;
  guint nth;
  QuoCanvas *canvas;
  QuoWebPointer *pointer;
  int width, height;
  gboolean is_shown;
  gboolean shows_focus;
  gboolean wants_tick;
  gboolean is_stale; /* the pictures must be written again */
  ScrollRange ranges[2];
  char *cursor, *label, *description; /* each may be NULL */
  QuoJson *picture, *marks;           /* SVG, or NULL */
};

/* The host */

static void
host_redraw (gpointer pane)
{
  ((QuoWebPane *) pane)->is_stale = TRUE;
}

static void
host_request_tick (gpointer pane)
{
  ((QuoWebPane *) pane)->wants_tick = TRUE;
}

static void
host_scroll (gpointer pane, guint axis, double position, double extent, double page)
{
  ((QuoWebPane *) pane)->ranges[axis] = (ScrollRange){ position, extent, page };
}

static void
set_text (char **field, const char *text)
{
  g_free (*field);
  *field = g_strdup (text);
}

static void
host_set_cursor (gpointer pane, const char *name)
{
  set_text (&((QuoWebPane *) pane)->cursor, name);
}

static void
host_grab_focus (gpointer pane)
{
  quo_web_pane_focus (pane);
}

static gboolean
host_is (gpointer pane, QuoCanvasCondition condition)
{
  QuoWebPane *self = pane;

  switch (condition)
    {
    case QUO_CANVAS_IS_SHOWN:
      return self->is_shown;
    case QUO_CANVAS_ANIMATES:
      return self->stage->animates;
    case QUO_CANVAS_SHOWS_FOCUS:
      return self->shows_focus;
    case QUO_CANVAS_IS_PRESSED:
      return self->pointer != NULL && quo_web_pointer_is_pressed (self->pointer);
    case QUO_CANVAS_IS_TYPING:
      return FALSE;
    default:
      g_assert_not_reached ();
    }
}

static void
host_say (gpointer pane, const char *text)
{
  quo_web_say (((QuoWebPane *) pane)->stage->update, text);
}

static void
host_describe (gpointer pane, const char *label, const char *description)
{
  QuoWebPane *self = pane;

  set_text (&self->label, label);
  if (description != NULL)
    set_text (&self->description, description);
}

static void
host_show_menu (gpointer pane, GMenuModel *menu, QuoBox at, gboolean drops_down)
{
  quo_web_popup_show_menu (((QuoWebPane *) pane)->stage->popup, menu);
  quo_web_pane_place_popup (pane, at);
}

static void
host_ask (gpointer pane, QuoPrompt *prompt)
{
  QuoWebPopup *popup = ((QuoWebPane *) pane)->stage->popup;

  if (prompt == NULL)
    {
      quo_web_popup_close (popup);
      return;
    }
  quo_web_popup_show_prompt (popup, prompt);
  quo_web_pane_place_popup (pane, prompt->box);
}

static gboolean
host_activate_action (gpointer pane, const char *name, GVariant *parameter)
{
  QuoWebStage *stage = ((QuoWebPane *) pane)->stage;

  stage->active = pane;
  quo_web_pane_drop_note (pane);
  return stage->activate (stage, name, parameter, "");
}

static gboolean
host_activate_thing (gpointer pane, guint64 thing)
{
  return FALSE;
}

static QuoCanvas *
host_find_other (gpointer pane, QuoCanvasTest test)
{
  QuoWebPane *self = pane, *other = self->stage->panes[QUO_WEB_N_PANES - 1 - self->nth];

  return other != NULL && other->is_shown && test (other->canvas) ? other->canvas : NULL;
}

static QuoMetrics *
host_new_metrics (void)
{
  return quo_metrics_new (NULL);
}

static const QuoCanvasHost host = {
  .redraw = host_redraw,
  .request_tick = host_request_tick,
  .scroll = host_scroll,
  .set_cursor = host_set_cursor,
  .grab_focus = host_grab_focus,
  .is = host_is,
  .say = host_say,
  .describe = host_describe,
  .show_menu = host_show_menu,
  .ask = host_ask,
  .activate_action = host_activate_action,
  .activate_thing = host_activate_thing,
  .find_other = host_find_other,
  .new_metrics = host_new_metrics,
};

/* The pane */

static void
clear (QuoWebPane *self)
{
  self->is_shown = FALSE;
  g_clear_pointer (&self->pointer, quo_web_pointer_free);
  if (self->canvas != NULL)
    g_object_run_dispose (G_OBJECT (self->canvas));
  g_clear_object (&self->canvas);
  g_clear_pointer (&self->cursor, g_free);
  g_clear_pointer (&self->label, g_free);
  g_clear_pointer (&self->description, g_free);
  g_clear_pointer (&self->picture, quo_json_unref);
  g_clear_pointer (&self->marks, quo_json_unref);
}

/* Hides the pane, and gives it a new canvas. */
void
quo_web_pane_reset (QuoWebPane *self)
{
  clear (self);
  self->canvas = quo_canvas_new (&host, self);
  self->pointer = quo_web_pointer_new (self->canvas, self->stage->popup);
  quo_canvas_resize (self->canvas, self->width, self->height, 1, -1);
}

QuoWebPane *
quo_web_pane_new (QuoWebStage *stage, guint nth)
{
  QuoWebPane *self = g_new0 (QuoWebPane, 1);

  self->stage = stage;
  self->nth = nth;
  quo_web_pane_reset (self);
  return self;
}

void
quo_web_pane_free (QuoWebPane *self)
{
  clear (self);
  g_free (self);
}

QuoCanvas *
quo_web_pane_canvas (QuoWebPane *self)
{
  return self->canvas;
}

void
quo_web_pane_set_shown (QuoWebPane *self, gboolean is_shown)
{
  if (is_shown == self->is_shown)
    return;
  self->is_shown = self->is_stale = is_shown;
  if (is_shown)
    quo_canvas_reveal_time (self->canvas);
  else if (self->stage->active == self)
    self->stage->active = self->stage->panes[0];
}

gboolean
quo_web_pane_is_shown (QuoWebPane *self)
{
  return self->is_shown;
}

void
quo_web_pane_drop_note (QuoWebPane *self)
{
  quo_web_pointer_drop_note (self->pointer);
}

void
quo_web_pane_focus (QuoWebPane *self)
{
  quo_web_set_event (self->stage->update, "focus", quo_json_new_int (self->nth));
}

/* Moves the open popup to the lower corner of @box. */
void
quo_web_pane_place_popup (QuoWebPane *self, QuoBox box)
{
  self->stage->active = self;
  quo_web_popup_place (self->stage->popup, self->nth, (QuoPoint){ box.x, box.y + box.height });
}

static gboolean
can_scroll (const ScrollRange *range)
{
  return range->extent >= range->page + 1;
}

/* Performs any command that is addressed to the pane, other than a key. */
void
quo_web_pane_perform (QuoWebPane *self, const QuoJson *command)
{
  if (quo_web_command_is (command, "resize"))
    {
      self->width = (int) quo_web_command_number (command, "width");
      self->height = (int) quo_web_command_number (command, "height");
      quo_canvas_resize (self->canvas, self->width, self->height, 1, -1);
    }
  else if (quo_web_command_is (command, "focus"))
    {
      self->shows_focus = quo_web_command_has (command, "visible");
      self->is_stale = TRUE;
    }
  else if (quo_web_command_is (command, "blur"))
    {
      self->shows_focus = FALSE;
      quo_canvas_lose_focus (self->canvas);
    }
  else if (quo_web_command_is (command, "modifiers"))
    quo_canvas_set_modifiers (self->canvas, quo_web_command_modifiers (command));
  else if (self->is_shown && quo_canvas_document (self->canvas) != NULL)
    quo_web_pointer_perform (self->pointer, command,
                             can_scroll (&self->ranges[0]) || can_scroll (&self->ranges[1]));
}

/* Returns whether the pane needs another frame. */
gboolean
quo_web_pane_advance (QuoWebPane *self, gint64 now_us)
{
  if (self->wants_tick)
    {
      self->wants_tick = FALSE;
      quo_canvas_tick (self->canvas, now_us);
    }
  return self->wants_tick;
}

/* Pictures */

static void
add_outline (QuoScene *scene, QuoBox box)
{
  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_SELECTION), box.x - OUTLINE_MARGIN,
                           box.y - OUTLINE_MARGIN, box.width + 2 * OUTLINE_MARGIN,
                           box.height + 2 * OUTLINE_MARGIN, OUTLINE_RADIUS);
}

/* Shows which part of a larger diagram is in sight. */
static void
add_indicator (QuoWebPane *self, QuoScene *scene, guint axis)
{
  const ScrollRange *range = &self->ranges[axis];
  const QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .paint = QUO_PAINT_FILL };
  double side = axis == 0 ? self->width : self->height;

  if (!can_scroll (range))
    return;

  double length = MAX (side * range->page / range->extent, INDICATOR_LENGTH);
  double start = (side - length) * range->position / (range->extent - range->page);

  if (axis == 0)
    quo_scene_add_rectangle (scene, &pen, start, self->height - INDICATOR_WIDTH, length,
                             INDICATOR_WIDTH, INDICATOR_WIDTH / 2);
  else
    quo_scene_add_rectangle (scene, &pen, self->width - INDICATOR_WIDTH, start, INDICATOR_WIDTH,
                             length, INDICATOR_WIDTH / 2);
}

/* Takes @part. */
static void
append (QuoScene *scene, QuoScene *part)
{
  quo_scene_append (scene, part, 0, 0);
  quo_scene_unref (part);
}

/* Returns all that lies above the diagram. */
static QuoScene *
draw_marks (QuoWebPane *self, QuoScene *diagram)
{
  QuoScene *scene = quo_scene_new (quo_scene_get_metrics (diagram));
  guint64 focused = quo_canvas_focused (self->canvas);
  QuoBox box = { 0 };

  quo_scene_set_size (scene, self->width, self->height);
  quo_scene_remove_background (scene);
  append (scene, quo_canvas_fault_scene (self->canvas));
  append (scene, quo_canvas_gesture_scene (self->canvas));
  append (scene, quo_touch_up_overlay (self->canvas));
  quo_scene_set_layer (scene, QUO_LAYER_OVERLAY);
  if (quo_canvas_lasso (self->canvas, &box))
    add_outline (scene, box);
  if (focused != 0 && quo_scene_get_id_bounds (diagram, focused, &box))
    add_outline (scene, box);
  for (guint axis = 0; axis < G_N_ELEMENTS (self->ranges); axis++)
    add_indicator (self, scene, axis);
  return scene;
}

static void
keep_svg (QuoJson **field, QuoScene *scene)
{
  g_autofree char *svg = quo_web_write_scene (scene);

  g_clear_pointer (field, quo_json_unref);
  *field = quo_json_new_string (svg);
}

static void
draw (QuoWebPane *self)
{
  QuoScene *diagram = quo_canvas_scene (self->canvas);
  g_autoptr (QuoScene) marks = draw_marks (self, diagram);

  keep_svg (&self->picture, diagram);
  keep_svg (&self->marks, marks);
  self->is_stale = FALSE;
}

/* Takes @value. */
static void
set_part (QuoWebPane *self, const char *kind, QuoJson *value)
{
  g_autofree char *name = g_strdup_printf ("%s-%u", kind, self->nth);

  quo_web_set_part (self->stage->update, name, value);
}

/* The previous picture stays while the next is laid out. */
void
quo_web_pane_write (QuoWebPane *self)
{
  if (!self->is_shown)
    return;

  gboolean has_room = self->width > 0 && self->height > 0;

  quo_canvas_set_has_menu (self->canvas, quo_web_popup_is_open (self->stage->popup));
  if (self->is_stale && has_room && !quo_canvas_is_laying_out (self->canvas))
    draw (self);

  QuoJson *pane = quo_json_new_object ();
  g_autofree char *tip = quo_web_pointer_tip (self->pointer);
  QuoPoint at = { 0 };

  quo_json_add_text (pane, "label", self->label);
  quo_json_add_text (pane, "description", self->description);
  quo_json_add_text (pane, "cursor", self->cursor);
  quo_json_add_text (pane, "tip", tip);
  quo_json_add_text (pane, "note", quo_web_pointer_note (self->pointer, &at));
  quo_web_control_set (pane, "isNoteLow", at.y < self->height / 2.0);
  if (quo_web_pointer_is_pressed (self->pointer))
    quo_web_set_event (self->stage->update, "pressed", quo_json_new_bool (TRUE));
  set_part (self, "pane", pane);
  if (self->picture == NULL)
    return;
  set_part (self, "picture", quo_json_ref (self->picture));
  set_part (self, "marks", quo_json_ref (self->marks));
}
