/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the scenario tells, asks and sets as a task. */

#include "document/player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_STORY_STRIP (quo_story_strip_get_type ())
G_DECLARE_FINAL_TYPE (QuoStoryStrip, quo_story_strip, QUO, STORY_STRIP, GtkWidget)

/* Signal: "asked", when a question begins or ceases to wait for its answer. */

GtkWidget  *quo_story_strip_new           (void);
void        quo_story_strip_set_document  (QuoStoryStrip *self,
                                           QuoDocument   *document,
                                           QuoPlayer     *player);
void        quo_story_strip_set_presented (QuoStoryStrip *self,
                                           gboolean       is_presented);
void        quo_story_strip_show          (QuoStoryStrip *self);
gboolean    quo_story_strip_is_asking     (QuoStoryStrip *self);
void quo_story_strip_reveal_answer (QuoStoryStrip *self);
gboolean    quo_story_strip_has_shown_solution (QuoStoryStrip *self);
void        quo_story_strip_answer        (QuoStoryStrip *self,
                                           guint          choice);
const char *quo_story_strip_text          (QuoStoryStrip *self);

G_END_DECLS
