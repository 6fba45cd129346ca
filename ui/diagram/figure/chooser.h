/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A selection that grows by trial: events are picked, and then kept or undone. */

#include "diagram/figure/layout.h"

G_BEGIN_DECLS

typedef struct
{
  QuoStory *story;
  QuoSelection selection;
  QuoFigureLayout *figure; /* of the last selection that fitted, or NULL */
  guint n_kept;            /* its picks */
  guint8 *kept;            /* its captions */
  guint8 *is_tried;        /* by beat */
  gboolean may_shorten;    /* captions, to make room for another beat */
  guint32 horizon;         /* unless it is 0, nothing from this event on is picked */
  guint n_minor;           /* the minor beats that have a caption */
  guint n_minor_max;
  guint n_unexplained; /* changes of value or role whose messages have no room */
} QuoChooser;

/* How much of an exchange is drawn. */
typedef enum
{
  QUO_EXTENT_ALL,
  QUO_EXTENT_MESSAGES, /* no notes */
  QUO_EXTENT_CAUSES,   /* only the messages that an operation's response waits for */
  QUO_N_EXTENTS
} QuoExtent;

/* picking.c */
gboolean quo_chooser_is_full (const QuoChooser *self);
gboolean quo_chooser_is_picked (const QuoChooser *self, guint32 event, QuoLevel level);
gboolean quo_chooser_is_authored (const QuoChooser *self, guint32 event);
gboolean quo_chooser_push (QuoChooser *self, guint32 event, QuoLevel level);
void quo_chooser_pick (QuoChooser *self, guint32 index);
void quo_chooser_pick_exchange (QuoChooser *self, guint32 event, QuoExtent extent);
void quo_chooser_add_exchange (QuoChooser *self, guint32 event);
void quo_chooser_pick_causes (QuoChooser *self, guint32 event);
void quo_chooser_undo (QuoChooser *self);
gboolean quo_chooser_keep (QuoChooser *self);
gboolean quo_chooser_keep_or_undo (QuoChooser *self);

/* extras.c */
void quo_chooser_complete_beat (QuoChooser *self, guint nth);
void quo_chooser_add_extras (QuoChooser *self);
void quo_chooser_add_background (QuoChooser *self);

/* spare.c */
void quo_chooser_add_titled (QuoChooser *self);
void quo_chooser_add_similar_warnings (QuoChooser *self);
void quo_chooser_add_all_messages (QuoChooser *self);

static inline gboolean
quo_involves_client (const QuoEvent *send)
{
  return send->what == QUO_MESSAGE_REQUEST || send->what == QUO_MESSAGE_REPLY;
}

G_END_DECLS
