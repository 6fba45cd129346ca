/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the files of this library share. */

#include "canvas/input.h"
#include "diagram/shared/axis/lane-map.h"
#include "diagram/shared/glyphs.h"
#include "diagram/views/figure/live.h"
#include "document/preview.h"
#include "run/index.h"
#include "trace/flights.h"

G_BEGIN_DECLS

/* The state of one file. Its class is static there, so no other file can reach it. */
typedef struct
{
  gsize size;
  void (*init) (gpointer part, QuoCanvas *canvas); /* optional; the part is zeroed at first */
  GDestroyNotify clear;                            /* optional; it must not use the canvas */
} QuoPartClass;

/* Defines the function @name, which returns a canvas's part of the type @Type. */
#define QUO_DEFINE_PART(Type, name, init, clear)                     \
  Type *name (QuoCanvas *canvas)                                     \
  {                                                                  \
    static const QuoPartClass part = { sizeof (Type), init, clear }; \
    return quo_canvas_part (canvas, &part);                          \
  }
#define QUO_DEFINE_PRIVATE_PART(Type, name, init, clear) \
  static QUO_DEFINE_PART (Type, name, init, clear)

/* Something that is shown with any diagram. All functions are optional. */
typedef struct
{
  /* Called before the diagram is drawn. */
  void (*prepare) (QuoCanvas *canvas);
  /* Adds to the scene that has just been drawn, so that a capture has it too. */
  void (*mark) (QuoCanvas *canvas);
  /* Draws above the diagram, unless something is being dragged. */
  void (*draw) (QuoCanvas *canvas, QuoScene *scene);
  /* Sees a press before the gestures do. */
  void (*press) (QuoCanvas *canvas, double x, double y);
  /* Returns the markup of a tooltip, or NULL. */
  char *(*tip) (QuoCanvas *canvas, QuoPoint at);
} QuoOverlay;

/* state.c */
gpointer quo_canvas_part (QuoCanvas *self, const QuoPartClass *klass);
const QuoOverlay *const *quo_canvas_overlays (QuoCanvas *self);
const QuoCanvasHost *quo_canvas_host (QuoCanvas *self);
gboolean quo_canvas_send_action (QuoCanvas *self, const char *name, const char *format, ...);
QuoView *quo_canvas_edit_view (QuoCanvas *self);
QuoMetrics *quo_canvas_metrics (QuoCanvas *self);
QuoScenario *quo_canvas_scenario (QuoCanvas *self);
QuoRun *quo_canvas_run (QuoCanvas *self);
QuoTrace *quo_canvas_trace (QuoCanvas *self);
guint64 quo_canvas_selected (QuoCanvas *self);
QuoScene *quo_canvas_ensure_scene (QuoCanvas *self);
gboolean quo_canvas_is_map (QuoCanvas *self);
gboolean quo_canvas_is_playground (QuoCanvas *self);
gboolean quo_canvas_is_fixed (QuoCanvas *self);
void quo_canvas_set_fixed (QuoCanvas *self, gboolean is_fixed);

#define quo_canvas_call(self, function, ...) \
  (quo_canvas_host (self)->function (quo_canvas_host_data (self), ##__VA_ARGS__))
#define quo_canvas_redraw(self)        quo_canvas_call (self, redraw)
#define quo_canvas_say(self, text)     quo_canvas_call (self, say, text)
#define quo_canvas_is(self, condition) quo_canvas_call (self, is, condition)

/* layout.c */
void quo_canvas_lay_out (QuoCanvas *self, gboolean follows);
void quo_canvas_remake_diagram (QuoCanvas *self);

/* edited.c */
guint32 quo_run_find_action_subject (QuoRun *run, guint nth);
GArray *quo_canvas_list_edited (QuoCanvas *self, QuoRun *run);
void quo_canvas_track_edits (QuoCanvas *self, QuoRun *run);

/* speech.c */
void quo_canvas_tell (QuoCanvas *self);
void quo_canvas_set_label (QuoCanvas *self, const char *label);
void quo_canvas_forget_label (QuoCanvas *self);
gboolean quo_canvas_has_focused_control (QuoCanvas *self);

/* walk.c */
void quo_canvas_walk (QuoCanvas *self, int direction);
void quo_canvas_walk_quiet (QuoCanvas *self, int direction);
void quo_canvas_walk_lifelines (QuoCanvas *self, int direction);

/* press.c */
void quo_canvas_click_thing (QuoCanvas *self, guint64 thing, int n_press, guint state);
void quo_canvas_enter (QuoCanvas *self);

/* menus/ */
void quo_canvas_ask (QuoCanvas *self, const QuoPrompt *prompt);
void quo_canvas_show_selection_menu (QuoCanvas *self);

/* Shortcuts have only ASCII letters. */
static inline guint
quo_keyval_to_lower (guint keyval)
{
  return keyval >= 'A' && keyval <= 'Z' ? keyval + ('a' - 'A') : keyval;
}

G_END_DECLS
