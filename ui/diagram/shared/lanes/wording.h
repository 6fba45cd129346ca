/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which words a diagram with lanes omits, because its marks already show the same facts. */

#include "diagram/shared/lanes/track.h"

G_BEGIN_DECLS

/* The marks that a participant has at one instant. */
typedef struct
{
  gboolean has_value;   /* a chip with a committed value, or with its absence */
  gboolean has_loser;   /* a chip that is struck through */
  gboolean has_role;    /* a new role */
  gboolean has_message; /* the start of an arrow */
} QuoInstantMarks;

gboolean quo_note_restates (QuoTrace *trace, guint32 note, QuoInstantMarks marks);
gboolean quo_chips_show_contents (const QuoChips *chips, guint32 delivery);

void quo_log_text_abridge (const QuoView *view, GString *text);

gboolean quo_track_is_concise (const QuoTrack *self);
gboolean quo_track_is_restated (const QuoTrack *self, guint32 event);
gboolean quo_track_shorten_label (const QuoTrack *self,
                                  const QuoFlight *flight,
                                  GString *head,
                                  GString *detail);

guint32 quo_note_find_carrier (QuoTrace *trace, guint32 note);

G_END_DECLS
