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
  QUO_LANDMARK_NONE,
  QUO_LANDMARK_PARTITION,
  QUO_LANDMARK_LEADER_LINE, /* to a label that has no place at its mark */
  QUO_LANDMARK_FRAME,   /* a title, caption or footnote around a diagram */
  QUO_LANDMARK_OVERVIEW, /* the frame of a picture that is only an overview */

  /* The nouns of the notation. A mark begins with its line or box, if it has one. */
  QUO_LANDMARK_MESSAGE,       /* an arrow with its tip */
  QUO_LANDMARK_DUPLICATE,     /* the arrow of a further copy of a message */
  QUO_LANDMARK_MESSAGE_LABEL, /* the name, contents or fate of a message */
  QUO_LANDMARK_TOKEN,         /* the name or the vector that a message in flight carries */
  QUO_LANDMARK_LABEL,         /* of anything else */
  QUO_LANDMARK_CHIP,          /* one value; each sibling has its own */
  QUO_LANDMARK_LANE,          /* a stretch of a lane that is too thin for a text */
  QUO_LANDMARK_BAND,          /* a wide stretch, for a role or a lock */
  QUO_LANDMARK_OPERATION,     /* the bar of a client's operation */
  QUO_LANDMARK_EVENT,         /* the dot or the symbol of an event on its lane */
  QUO_LANDMARK_INTERVAL,      /* the bracket of a period */
  QUO_LANDMARK_NOTE,
  QUO_LANDMARK_HEADING,
  QUO_LANDMARK_SHADING, /* a tint behind a period or a thing */
  QUO_LANDMARK_PLATE,   /* it hides the lines behind a text */
  QUO_LANDMARK_LEGEND
} QuoLandmark;

void quo_scene_set_landmark (QuoScene *self, guint first, QuoLandmark landmark);
QuoLandmark quo_scene_get_landmark (QuoScene *self, guint index);
int quo_scene_find_landmark (QuoScene *self, QuoLandmark landmark);
guint quo_scene_count_landmarks (QuoScene *self, QuoLandmark landmark);
gboolean quo_scene_has_labels (QuoScene *self);
gboolean quo_scene_is_shortened (QuoScene *self, guint index);

G_END_DECLS
