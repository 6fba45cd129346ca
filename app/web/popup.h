/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The one menu or form that is open above the page. */

#include "canvas/canvas.h"
#include "update.h"

G_BEGIN_DECLS

typedef struct _QuoWebPopup QuoWebPopup;

/* Returns whether the page can perform the action @name. A menu leaves out all others. */
typedef gboolean (*QuoWebActionTest) (const char *name);

/* Adds the controls of a menu to @region. */
typedef void (*QuoWebItemWriter) (gpointer data, const char *region);

QuoWebPopup *quo_web_popup_new (QuoWebUpdate *update, QuoWebActionTest has_action);
void quo_web_popup_free (QuoWebPopup *self);
void quo_web_popup_write (QuoWebPopup *self);
gboolean quo_web_popup_is_open (QuoWebPopup *self);
gboolean quo_web_popup_is_menu (QuoWebPopup *self);
void quo_web_popup_close (QuoWebPopup *self);
void
quo_web_popup_activate (QuoWebPopup *self, const char *name, GVariant *target, const char *value);

/* Each replaces what is open. It opens where the user has acted, unless it is then placed. */
void quo_web_popup_show_menu (QuoWebPopup *self, GMenuModel *menu);
void quo_web_popup_show_items (QuoWebPopup *self, QuoWebItemWriter write_items, gpointer data);
void quo_web_popup_show_prompt (QuoWebPopup *self, QuoPrompt *prompt);
void
quo_web_popup_show_action (QuoWebPopup *self, QuoDocument *document, JsonObject *action, int nth);
void quo_web_popup_place (QuoWebPopup *self, guint pane, QuoPoint at);

G_END_DECLS
