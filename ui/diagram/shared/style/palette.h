/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What a node, a message or a note is coloured by, so that every diagram says the
 * same with the same colour. Colour is never the only sign.
 */

#include "scene/style.h"
#include "trace/index.h"

G_BEGIN_DECLS

/* The style's own colour. */
#define QUO_TINT_NEUTRAL 0

typedef QuoFieldUses QuoPalette;

static inline const QuoPalette *
quo_trace_index_palette (QuoTraceIndex *index)
{
  return quo_trace_index_uses (index);
}

guint       quo_palette_term_tint    (const QuoPalette     *self,
                                      gint64                epoch);
guint       quo_palette_tone_tint    (QuoTone               tone);
guint       quo_palette_node_tint    (const QuoPalette     *self,
                                      gint64                role,
                                      gint64                epoch);
guint       quo_palette_message_tint (const QuoPalette     *self,
                                      const QuoEvent       *send);
QuoStyle    quo_palette_tone_style   (QuoTone               tone);
gboolean    quo_palette_is_leading   (const QuoPalette     *self,
                                      gint64                role);
const char *quo_palette_role_id      (const QuoPalette     *self,
                                      gint64                role);
void        quo_palette_stamp_text   (QuoTrace             *trace,
                                      const QuoTable       *stamp,
                                      GString              *out);
void        quo_palette_epoch_text   (const QuoPalette     *self,
                                      QuoTrace             *trace,
                                      gint64                epoch,
                                      GString              *out);

G_END_DECLS
