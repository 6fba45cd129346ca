/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the engine tells the page after each turn. site/types.js describes its members.
 *
 * A part lasts until it changes, and is sent only then. A region is a part that lists controls. An
 * event is sent once. */

#include "scene/scene.h"
#include "json/members.h"

G_BEGIN_DECLS

typedef struct _QuoWebUpdate QuoWebUpdate;

QuoWebUpdate *quo_web_update_new (void);
void quo_web_update_free (QuoWebUpdate *self);
char *quo_web_update_finish (QuoWebUpdate *self);

/* These take @value. */
void quo_web_set_part (QuoWebUpdate *self, const char *name, QuoJson *value);
void quo_web_set_event (QuoWebUpdate *self, const char *name, QuoJson *value);
void quo_web_say (QuoWebUpdate *self, const char *text);

/* These return the new control, to which members may be added. An id is a detailed action name. */
QuoJson *quo_web_add_control (QuoWebUpdate *self,
                              const char *region,
                              const char *kind,
                              const char *id,
                              const char *label);
QuoJson *
quo_web_add_text (QuoWebUpdate *self, const char *region, const char *look, const char *text);
QuoJson *
quo_web_add_button (QuoWebUpdate *self, const char *region, const char *id, const char *label);
QuoJson *
quo_web_add_link (QuoWebUpdate *self, const char *region, const char *address, const char *label);
void quo_web_control_set (QuoJson *control, const char *flag, gboolean is_set);
void quo_web_control_offer (QuoJson *control, const char *value, const char *label);

char *quo_web_write_scene (QuoScene *scene);

G_END_DECLS
