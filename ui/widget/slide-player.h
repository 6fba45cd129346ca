/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps the slides of a document's run, and plays from one to the next. The slide follows the
 * document's time. A thread lays the slides out. Those of an earlier format stay until it has
 * finished, but those of an earlier run do not. */

#include "diagram/diagram.h"
#include "document/player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SLIDE_PLAYER (quo_slide_player_get_type ())
G_DECLARE_FINAL_TYPE (QuoSlidePlayer, quo_slide_player, QUO, SLIDE_PLAYER, GObject)

/* Signal: "changed", when there are other slides or none. */

typedef struct
{
  const QuoDiagramClass *view;
  int width, height; /* px */
  double text_size;  /* 1 is the largest that fits */
  guint hidden;      /* of QuoFigurePart */
} QuoSlideFormat;

QuoSlidePlayer *quo_slide_player_new (QuoDocument *document, QuoPlayer *player, GtkWidget *widget);
gboolean quo_slide_player_has_slides (QuoSlidePlayer *self);
QuoScene *quo_slide_player_draw (QuoSlidePlayer *self, const QuoSlideFormat *format);
void quo_slide_player_go (QuoSlidePlayer *self, gboolean is_forward);
void quo_slide_player_go_to (QuoSlidePlayer *self, guint nth);
void quo_slide_player_stop_at_fault (QuoSlidePlayer *self, guint node, QuoTime time);
guint quo_slide_player_count (QuoSlidePlayer *self, guint *ret_nth);

G_END_DECLS
