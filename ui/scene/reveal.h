/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows a finished scene with lanes up to a place on its time axis. Nothing in it moves. */

#include "scene/words.h"

G_BEGIN_DECLS

/* An item, or the items of one landmark. Places are along the time axis, px. */
typedef struct
{
  guint64 id;
  QuoLandmark landmark;
  QuoStyle style;       /* of its first item */
  QuoStyle group_style; /* of the group around it; 0 without one */
  gboolean is_text;     /* its first item */
  double start, end;
} QuoSceneMark;

typedef enum
{
  QUO_MARK_AGELESS,
  QUO_MARK_NEW, /* the slide adds it, so it stands out */
  QUO_MARK_OLD  /* an earlier slide has added it, so it recedes */
} QuoMarkAge;

/* All zero shows a mark as it is. */
typedef struct
{
  gboolean is_hidden;
  gboolean is_plain; /* it has no colour that tells a value or a verdict */
  QuoMarkAge age;
  gboolean is_pale;       /* an unfinished arrow that no step has told of */
  gboolean is_unfinished; /* of an arrow, only the line remains */
  double limit;           /* it ends here, or else after its text; 0: nowhere */
} QuoMarkTreatment;

typedef struct
{
  gboolean is_sideways; /* time runs to the right; otherwise down */
  double start;         /* arrows that come from an earlier page begin here; or 0 */
  double end;           /* shortened lanes go on to here as plain lines */
  QuoMarkTreatment (*treat) (const QuoSceneMark *mark, gpointer data);
  gpointer data;
} QuoSceneReveal;

QuoScene *quo_scene_reveal (QuoScene *finished, const QuoSceneReveal *reveal);
void quo_scene_widen_arrows (QuoScene *self, double least);
double quo_scene_find_smallest_text (QuoScene *self);

G_END_DECLS
