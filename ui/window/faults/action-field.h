/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A row with the name of a value, its control, and what is wrong with it. It emits "entered" after a
 * choice, and when a changed text is confirmed or left. Enter in an unchanged text emits "accepted".
 * "stepped" (int) comes from its − and +. */

#include "presenter/action-keys.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

/* A longer text can be kept but not edited: GTK needs seconds to measure it, and may cut it. */
#define QUO_ACTION_FIELD_MAX 5000

G_DECLARE_FINAL_TYPE (QuoActionField, quo_action_field, QUO, ACTION_FIELD, GtkBox)

QuoActionField *quo_action_field_new (QuoActionFieldKind kind, const char *key, const char *title);
void quo_action_field_offer (QuoActionField *self, const char *value, const char *title);
void quo_action_field_set_text (QuoActionField *self, const char *text);
void quo_action_field_set_hint (QuoActionField *self, const char *hint);
void quo_action_field_set_help (QuoActionField *self, const char *help);
void quo_action_field_revert (QuoActionField *self);
void quo_action_field_flush (QuoActionField *self);
void quo_action_field_refuse (QuoActionField *self, const char *problem);
char *quo_action_field_changed_text (QuoActionField *self);
gboolean quo_action_field_focus (QuoActionField *self);

void quo_action_field_set_unit (QuoActionField *self, const char *unit);

G_END_DECLS
