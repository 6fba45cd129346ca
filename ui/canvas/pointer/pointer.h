/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where the pointer is, and what it is doing. */

#include "canvas/parts.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_POINTER_HOVERS,
  QUO_POINTER_FOLLOWS_KEYS, /* the arrow keys choose the target of a gesture */

  /* The button is down, but this may still be a click. */
  QUO_POINTER_PRESSES, /* a drag would pan, or move a note */
  QUO_POINTER_HOLDS_HANDLE,
  QUO_POINTER_HOLDS_NODE,
  QUO_POINTER_BEGINS_STROKE,
  QUO_POINTER_BEGINS_LASSO,

  /* It is a drag. */
  QUO_POINTER_PANS,
  QUO_POINTER_DRAGS_HANDLE,
  QUO_POINTER_DRAGS_NODE,
  QUO_POINTER_DRAGS_NOTE,
  QUO_POINTER_DRAWS_STROKE,
  QUO_POINTER_DRAWS_LASSO,
  QUO_POINTER_CANCELLED /* a stroke or the drag of a note, until the release */
} QuoPointerState;

typedef struct
{
  QuoPointerState state;
  double x, y;     /* view px */
  guint modifiers; /* of QuoModifier */
  gboolean is_finger;
  gboolean is_at_drop; /* it has stayed where a drag has led it */
} QuoPointer;

/* state.c */
QuoPointer *quo_canvas_pointer (QuoCanvas *canvas);
gboolean quo_pointer_is_editing (QuoCanvas *canvas);
gboolean quo_pointer_has_handle (QuoCanvas *canvas);
gboolean quo_pointer_has_node (QuoCanvas *canvas);
gboolean quo_pointer_has_stroke (QuoCanvas *canvas);

/* pointer.c */
void quo_canvas_nudge (QuoCanvas *self, guint64 thing, double dx, double dy);

/* faults.c */
gboolean quo_canvas_takes_faults (QuoCanvas *self);
gboolean quo_canvas_shows_faults (QuoCanvas *self);
gboolean quo_canvas_point_at_faults (QuoCanvas *self, gboolean has_pointer);
gboolean quo_canvas_begin_fault (QuoCanvas *self, double x, double y);
void quo_canvas_draw_stroke (QuoCanvas *self, QuoPoint start, QuoPoint to);
void quo_canvas_end_stroke (QuoCanvas *self, gboolean partitions);
gboolean quo_canvas_click_fault (QuoCanvas *self, double x, double y, QuoBox *ret_menu_button);
gboolean quo_canvas_press_fault_key (QuoCanvas *self, guint keyval);

/* stroke.c: the geometry of a line drawn with the pointer */
/* How far an end is extended, px. */
#define QUO_STROKE_DISTANT 1e5

guint quo_stroke_count_crossings (const QuoPoint *path, guint n, QuoPoint from, QuoPoint to);
QuoPoint quo_stroke_extend (const QuoPoint *end, guint n, int inwards);

/* gestures/gestures.c. Each function that takes input returns whether a gesture has handled it. */
typedef struct _QuoGestures QuoGestures;

QuoGestures *quo_canvas_gestures (QuoCanvas *canvas);
const char *quo_gestures_hover (QuoGestures *self, gboolean has_pointer, guint64 *ret_thing);
gboolean quo_gestures_press (QuoGestures *self, double x, double y);
void quo_gestures_drag (QuoGestures *self, double x, double y);
void quo_gestures_release (QuoGestures *self);
void quo_gestures_cancel (QuoGestures *self);
gboolean quo_gestures_click (QuoGestures *self, int n_press, double x, double y);
gboolean quo_gestures_key (QuoGestures *self, guint key, guint state);
gboolean quo_gestures_are_held (QuoGestures *self);
gboolean quo_gestures_are_shown (QuoGestures *self);

G_END_DECLS
