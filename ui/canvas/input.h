/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a host tells a canvas about the pointer and the keyboard. Points are in view px. */

#include "canvas/canvas.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_MODIFIER_SHIFT = 1 << 0,
  QUO_MODIFIER_PRIMARY = 1 << 1, /* Control, or Command on macOS */
  QUO_MODIFIER_ALT = 1 << 2
} QuoModifier;

/* A keyval is the Unicode character of a key, or one of these. */
enum
{
  QUO_KEYVAL_LEFT = 0x110000,
  QUO_KEYVAL_RIGHT,
  QUO_KEYVAL_UP,
  QUO_KEYVAL_DOWN,
  QUO_KEYVAL_HOME,
  QUO_KEYVAL_END,
  QUO_KEYVAL_ENTER,
  QUO_KEYVAL_ESCAPE,
  QUO_KEYVAL_TAB,
  QUO_KEYVAL_DELETE, /* or Backspace */
  QUO_KEYVAL_MENU,
  QUO_KEYVAL_F2,
  QUO_KEYVAL_F10
};

typedef struct
{
  char *text; /* owned */
  gboolean is_markup;
  gboolean has_area;
  QuoBox area; /* beside which it stands */
} QuoTooltip;

/* Every press begins a drag, and its release ends it. A click follows unless it became one. */
void quo_canvas_hover (QuoCanvas *self, double x, double y);
void quo_canvas_leave (QuoCanvas *self);
void quo_canvas_note_click (QuoCanvas *self);
void quo_canvas_begin_drag (QuoCanvas *self, double x, double y, gboolean is_middle, guint state);
gboolean quo_canvas_update_drag (QuoCanvas *self, double x, double y);
void quo_canvas_end_drag (QuoCanvas *self);
void quo_canvas_cancel_drag (QuoCanvas *self);
void quo_canvas_click (QuoCanvas *self, int n_press, double x, double y, guint state);
void quo_canvas_click_secondary (QuoCanvas *self, double x, double y);
void quo_canvas_set_modifiers (QuoCanvas *self, guint state);
void quo_canvas_set_finger (QuoCanvas *self, gboolean is_finger);
void quo_canvas_lose_focus (QuoCanvas *self);
gboolean quo_canvas_press_key (QuoCanvas *self, guint keyval, guint state);
gboolean quo_canvas_zooms_by_wheel (QuoCanvas *self);
gboolean quo_canvas_tooltip (QuoCanvas *self, QuoPoint at, gboolean is_keyboard, QuoTooltip *ret);
gboolean quo_canvas_lasso (QuoCanvas *self, QuoBox *ret_box);

G_END_DECLS
