/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A Mermaid diagram has an order but no times. So it is drawn as a sketch, in the way its
 * author saw it: level arrows, whole texts, notes in boxes and blocks in frames. Only a message
 * that arrives after later statements has a bent arrow.
 *
 * Sizes are px of the sketch, which shrinks as a whole when the view is zoomed out.
 */

#include "diagram/shared/style/palette.h"
#include "evidence/mermaid.h"
#include "run/index.h"
#include "run/run.h"
#include "scene/metrics.h"

G_BEGIN_DECLS

#define QUO_SKETCH_PAD  6.0  /* around a text */
#define QUO_SKETCH_BAR  5.0  /* half the width of an activation */
#define QUO_SKETCH_SIDE 38.0 /* for frames, on each side of the columns */

typedef struct _QuoPiece QuoPiece;

/* A statement as it is drawn. It stands above its row. */
struct _QuoPiece
{
  const QuoStatement *statement;
  guint32             event;
  guint32             row;     /* set with the list of rows */
  guint32             arrival_row; /* of a bent arrow, else the same as row */
  gboolean            is_delayed;  /* it arrives after a later statement */
  guint               first;   /* columns */
  guint               last;
  char              **lines;
  gboolean            is_whole; /* its only line is all of its text */
  double              left;    /* from the left edge of the first column */
  double              right;
  double              width;   /* of its widest line */
  double              height;
  QuoPiece           *block;   /* the beginning of the block around it, or NULL */

  /* Only the beginning of a block has these. */
  QuoPiece           *end;
  double              tab;     /* width of its widest keyword */
  double              heading; /* width of its widest condition */
};

typedef struct
{
  const char *type;     /* NULL without a declaration */
  const char *name;     /* with its line breaks */
  guint       from, to; /* statements up to its creation and its destruction */
} QuoSketchLane;

typedef struct
{
  QuoMetrics *metrics;
  GArray     *decorations;
  QuoSketchLane *lanes; /* by column */
  gboolean    has_symbols;
  QuoPiece   *pieces;
  guint       n_pieces;
  guint       n_columns;
  double      wanted;  /* spacing of columns at which most texts fit */
  double      least;   /* spacing at which most words fit */
  double      spacing; /* that it is laid out for */
  double      inset;   /* between a frame and what is in it */
  double      line_height;
} QuoSketch;

void       quo_sketch_lay_out (QuoSketch     *self,
                               double         spacing);
QuoSketch *quo_sketch_new     (QuoRun        *run,
                               const guint   *column_of,
                               QuoMetrics    *metrics);
void       quo_sketch_free    (QuoSketch     *self);

G_END_DECLS
