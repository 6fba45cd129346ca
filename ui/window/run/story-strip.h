/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The narration of a run that plays freely. Questions, hints and solutions belong to Learn. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_STORY_STRIP (quo_story_strip_get_type ())
G_DECLARE_FINAL_TYPE (QuoStoryStrip, quo_story_strip, QUO, STORY_STRIP, GtkWidget)

GtkWidget  *quo_story_strip_new           (void);
void        quo_story_strip_set_document  (QuoStoryStrip *self,
                                           QuoDocument   *document);
void        quo_story_strip_set_presented (QuoStoryStrip *self,
                                           gboolean       is_presented);
void        quo_story_strip_show          (QuoStoryStrip *self);
gboolean quo_story_strip_has_notice (QuoStoryStrip *self);
gboolean quo_story_strip_has_own_story (QuoScenario *scenario);

G_END_DECLS
