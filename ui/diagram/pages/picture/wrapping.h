/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

/* A diagram at its natural size, in one or more bands. */
typedef struct
{
  QuoDiagram *diagram;
  const QuoPicture *picture;
  QuoView view; /* of the whole diagram, before it is cut */
  QuoStrip strip;
  GArray *cuts; /* of double: along @strip, including both ends */
} QuoWrapping;

QuoWrapping *quo_wrapping_new (QuoDiagram *diagram,
                               const QuoPicture *picture,
                               const QuoView *view,
                               QuoPoint room);
void quo_wrapping_free (QuoWrapping *self);
QuoView quo_wrapping_band (const QuoWrapping *self, guint band);
QuoBox quo_wrapping_draw (const QuoWrapping *self, QuoScene *scene);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoWrapping, quo_wrapping_free)

G_END_DECLS
