/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The values on lanes: a chip for each key at the start, and one for each change. */

#include "cards/waits.h"
#include "diagram/shared/axis/rows.h"
#include "diagram/shared/lanes/choice.h"
#include "diagram/shared/style/writers.h"

G_BEGIN_DECLS

#define QUO_CHIPS_NODES_MAX 16

typedef struct
{
  guint32 event; /* the step; QUO_NO_EVENT at the start of a lane */
  guint node;
  const char *key;
  guint n;
  QuoValueMark whole[QUO_CHIPS_JOINED];
  const char *changed; /* replaces the text if the lane shows the previous value; or NULL */
  QuoValueWait wait;   /* of a pending or discarded value */
  gboolean is_before;  /* it stands before @event, because its own step is skipped */
  /* Set by quo_chips_measure(). */
  QuoValueMark wrapped[QUO_CHIPS_JOINED];
  gboolean is_stacked; /* siblings stand above each other */
  double length;       /* along the lane, px */
  double breadth;      /* across it */
} QuoLaneChip;

/* What the data of a node makes of its lane, from a step on. */
typedef struct
{
  guint32 event;
  guint tint; /* of its only value */
  gboolean is_locked;
} QuoLaneData;

/* A run with too many nodes, events or changes has no chips. */
typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoWriters *writers;
  QuoCards *cards;
  GStringChunk *texts;
  guint32 n_read;     /* events */
  GArray *values;     /* of QuoValueChange */
  GArray *changes;    /* of QuoLaneChip, by event */
  GPtrArray *data;    /* by node: arrays of QuoLaneData; empty without chips */
  GHashTable *locks;  /* the keys that are locked at the end */
  QuoFoldSteps steps; /* of the changes */
  QuoValueWording wording;
  guint outcomes; /* a bit for each node: see quo_chips_show_outcomes() */
  guint32 end;    /* the event after the picture */
  /* Whether a committed value is emphasised; or NULL. Set @width to 0 when its answers change. */
  gboolean (*is_strong) (gpointer data, const QuoLaneChip *chip);
  gpointer strong_data;
  double offset; /* from an event to its first chip, px; 0: that is centred on it */

  /* Set by quo_chips_measure(). */
  QuoNotation notation;
  double width;
  guint32 first;
  GArray *initial; /* of QuoLaneChip, by node */
  double lead;     /* the length that they need, px */
  double breadth;  /* of the broadest chip */
  QuoLaneChip ellipsis;

  /* The result of quo_chips_drawn(), and the rows that it is for. */
  GArray *drawn;
  gboolean has_drawn;
  const QuoFold *fold;
  guint n_openings;

  GArray *seams; /* see QuoRows */
} QuoChips;

/* Between two chips, px. */
#define QUO_CHIPS_GAP 4.0

/* Whether a picture that ends before the event @end draws @chip. */
static inline gboolean
quo_lane_chip_matters (const QuoLaneChip *chip, guint32 end)
{
  return chip->whole[0].kind < QUO_STORED_PENDING || quo_value_wait_matters (chip->wait, end);
}

QuoChips *quo_chips_new (QuoRun *run, QuoWriters *writers);
void quo_chips_free (QuoChips *self);
void quo_chips_extend (QuoChips *self);
void quo_chips_measure (QuoChips *self, QuoNotation notation, double width, guint32 first);
void quo_chips_write_out (QuoChips *self, QuoLaneChip *chip);
void quo_chips_set_end (QuoChips *self, const QuoView *view);
const GArray *quo_chips_drawn (QuoChips *self, const QuoRows *rows);
double quo_chips_offset (const QuoChips *self, const QuoLaneChip *chip);
QuoPoint quo_chips_room (QuoChips *self, const QuoRows *rows, guint node, guint32 from, guint32 to);
void quo_chips_space (QuoChips *self, QuoRows *rows, double *offsets);
guint quo_chips_draw (QuoChips *self, const QuoLaneChip *chip, QuoScene *scene, QuoPoint corner);

G_END_DECLS
