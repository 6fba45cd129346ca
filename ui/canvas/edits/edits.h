/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The edits that are no drag of a handle. Boxes and points are in view px. */

#include "canvas/parts.h"
#include "diagram/shared/edit-controls.h"
#include "diagram/views/figure/spots.h"

G_BEGIN_DECLS

/* graph-edit.c: nodes, links and clients */
void quo_graph_on_edit (QuoCanvas *canvas, GVariant *parameter);
void quo_graph_on_add_node (QuoCanvas *canvas, GVariant *parameter);
void quo_graph_on_arrange (QuoCanvas *canvas, GVariant *parameter);
void quo_graph_edit_offer (QuoCanvas *canvas, GMenu *menu, guint64 thing);
void quo_graph_edit_offer_on_canvas (QuoCanvas *canvas, GMenu *menu, QuoPoint at);
void quo_graph_edit_arrange (QuoCanvas *canvas);
QuoScenario *quo_graph_edit_append_node (QuoCanvas *canvas,
                                         QuoDocument *document,
                                         char **ret_name,
                                         GError **error);

gboolean quo_graph_edit_is_allowed (QuoCanvas *canvas);
gboolean quo_graph_edit_activate (QuoCanvas *canvas, const char *action, guint64 thing);
GArray *quo_graph_edit_boxes (QuoCanvas *canvas, gboolean *ret_are_discs);
QuoBox quo_graph_edit_find_room (QuoCanvas *canvas, guint like, QuoPoint near, double gap);
QuoScenario *quo_graph_edit_add_node (QuoCanvas *canvas,
                                      guint neighbour,
                                      QuoBox box,
                                      char **ret_name,
                                      GError **error);

/* operation-edit.c: the scripted operation or command that an event stands for */
void quo_operation_on_rename_key (QuoCanvas *canvas, GVariant *parameter);
void quo_operation_edit_offer (QuoCanvas *canvas, GMenu *menu, guint64 thing);
gboolean quo_operation_edit_open (QuoCanvas *canvas, guint64 thing);

/* edit-controls.c */
void quo_edit_control_press (QuoCanvas *canvas, guint64 control);
gboolean quo_edit_controls_walk (QuoCanvas *canvas, int direction);
gboolean quo_edit_controls_take_key (QuoCanvas *canvas, guint keyval, guint state);

/* initial-edit.c */
void quo_initial_edit_press (QuoCanvas *canvas, guint64 control);
gboolean quo_initial_edit_take_key (QuoCanvas *canvas, guint64 control, guint keyval);

/* rule-switches.c */
void quo_rule_on_toggle (QuoCanvas *canvas, GVariant *fault);
char *quo_rule_name (const QuoDeclaration *declaration, guint fault);
void quo_rule_switch_press (QuoCanvas *canvas, guint64 control);

/* touch-up-edit.c */
gboolean quo_touch_up_is_offered (QuoCanvas *canvas);
const QuoTouchUps *quo_touch_up_list (QuoCanvas *canvas);
void quo_touch_up_apply (QuoCanvas *canvas,
                         const QuoMarkRef *mark,
                         const char *key,
                         QuoJson *value,
                         const char *undo_name);
void quo_touch_up_edit_text (QuoCanvas *canvas, const QuoFigureSpot *spot);

/* touch-up-input.c; a function that returns TRUE has handled the input */
void quo_touch_up_on_action (QuoCanvas *canvas, GVariant *parameter);
const char *quo_touch_up_cursor (QuoCanvas *canvas, double x, double y);
gboolean quo_touch_up_click (QuoCanvas *canvas, int n_press, double x, double y);
void quo_touch_up_point (QuoCanvas *canvas, double x, double y, guint64 *thing);
gboolean quo_touch_up_drag (QuoCanvas *canvas, double x, double y, double dx, double dy);
void quo_touch_up_end_drag (QuoCanvas *canvas, gboolean is_kept);
gboolean quo_touch_up_key (QuoCanvas *canvas, guint keyval, guint state);
gboolean quo_touch_up_locate (QuoCanvas *canvas, QuoBox *ret_box);
GMenuModel *quo_touch_up_menu_new (QuoCanvas *canvas, GMenuModel *others);

G_END_DECLS
