/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The last steps of a scene that becomes a picture: composition, background and proofreading. */

#include "scene/scene.h"
#include "scene/theme.h"

G_BEGIN_DECLS

/* How much of its content a scene is meant to show. */
typedef enum
{
  QUO_COVERAGE_PART,   /* an excerpt: what is out of sight belongs to another part */
  QUO_COVERAGE_PERIOD, /* everything, but shapes may be clipped at the ends of a time axis */
  QUO_COVERAGE_ALL
} QuoCoverage;

void quo_scene_append (QuoScene *self, QuoScene *part, double x, double y);
void quo_scene_use_paper (QuoScene *self);
QuoColor quo_scene_get_background (QuoScene *self, const QuoTheme *theme);
void quo_scene_remove_background (QuoScene *self);
gboolean quo_scene_is_transparent (QuoScene *self);
void quo_scene_omit_part (QuoScene *self, const char *text);
guint quo_scene_get_n_omitted_parts (QuoScene *self);
void quo_scene_set_tally (QuoScene *self, const char *text);
const char *quo_scene_get_tally (QuoScene *self);
void quo_scene_check_texts (QuoScene *self, QuoCoverage coverage);
char *quo_scene_check_glyphs (QuoScene *self);

G_END_DECLS
