/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Legibility checks of a scene. A finding fails the test, but the checks continue. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

typedef struct
{
  const char *name; /* the scenario, size and time, for messages */
  QuoRun *run;
  QuoScene *scene;
  const QuoView *view; /* of a pane; NULL in an export */
  gboolean scrolls_x;  /* the content is larger than the pane, whose edge may cut a text */
  gboolean scrolls_y;
} Shot;

void shot_fail (const Shot *shot, const char *format, ...) G_GNUC_PRINTF (2, 3);
gboolean shot_has_text (const Shot *shot, const char *part);
void shot_require_text (const Shot *shot, const char *part);

void shot_check_overlaps (const Shot *shot);
void shot_check_clipping (const Shot *shot);
void shot_check_proportions (const Shot *shot);

/* The essential labels of each view, in scene-labels.c. */
void shot_check_node_names (const Shot *shot);
void shot_check_transitions (const Shot *shot);
void shot_check_sequence (const Shot *shot);
void shot_check_history (const Shot *shot);
void shot_check_models (const Shot *shot);

G_END_DECLS
