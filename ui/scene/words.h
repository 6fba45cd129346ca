/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/scene.h"

G_BEGIN_DECLS

char *quo_scene_to_words (QuoScene   *self);
void  quo_scene_say      (QuoScene   *self,
                          const char *line);

/* What an item stands for, whatever its text. */
typedef enum
{
  QUO_LANDMARK_PARTITION = 1,
  QUO_LANDMARK_LEADER_LINE, /* to a label that has no place at its mark */
  QUO_LANDMARK_FRAME,   /* a title, caption or footnote around a diagram */
  QUO_LANDMARK_OVERVIEW /* the frame of a picture that is only an overview */
} QuoLandmark;

void quo_scene_set_landmark (QuoScene *self, guint first, QuoLandmark landmark);
int quo_scene_find_landmark (QuoScene *self, QuoLandmark landmark);
guint quo_scene_count_landmarks (QuoScene *self, QuoLandmark landmark);
gboolean quo_scene_has_labels (QuoScene *self);
gboolean quo_scene_is_shortened (QuoScene *self, guint index);

G_END_DECLS
