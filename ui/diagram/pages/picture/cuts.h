/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

/* The places at which a time axis is divided into parts: bands or pages. */
typedef struct
{
  QuoDiagram *diagram;
  const QuoView *view; /* of the whole diagram */
  GArray *places;      /* of double: along its strip, including both ends */
  double length_max;   /* of a part */

  /* Returns a new scene with the part from @places[@part] to the next one. */
  QuoScene *(*draw) (gpointer data, guint part);
  gpointer data;
} QuoCuts;

void quo_picture_crop (QuoDiagram *diagram,
                       const QuoPicture *picture,
                       const QuoStrip *strip,
                       QuoView *view);
void quo_picture_show_stretch (QuoDiagram *diagram, const QuoPicture *picture, QuoView *view);
gboolean quo_picture_promises_texts (QuoDiagram *diagram, const QuoPicture *picture);
guint quo_cuts_settle (const QuoCuts *self);

G_END_DECLS
