/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * "Be the checker": a history with a movable point on each operation, and the value of each key
 * that follows from the order of the points. Positions are px of the scene.
 */

#include "check/puzzle.h"
#include "run/run.h"
#include "scene/scene.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_BOARD_OPEN,
  QUO_BOARD_SOLVED, /* the order was checked, and fits */
  QUO_BOARD_REFUTED /* no order fits, and the proof is shown */
} QuoBoardState;

typedef struct _QuoBoard QuoBoard;

QuoBoard *quo_board_new (QuoRun *run, QuoModel model, QuoMetrics *metrics, GError **error);
void quo_board_free (QuoBoard *self);
void quo_board_resize (QuoBoard *self, double width, double height);
void quo_board_draw (QuoBoard *self, QuoScene *scene);

QuoPuzzle *quo_board_puzzle (QuoBoard *self);
const QuoOperationOrder *quo_board_order (QuoBoard *self);
QuoBoardState quo_board_state (QuoBoard *self);
QuoPoint quo_board_point (QuoBoard *self, guint32 operation);
guint32 quo_board_pick (QuoBoard *self, double x, double y);
guint32 quo_board_selected (QuoBoard *self);
void quo_board_select (QuoBoard *self, guint32 operation);

/* These act on the selected point. */
void quo_board_drag (QuoBoard *self, double x);
void quo_board_drop (QuoBoard *self);
gboolean quo_board_step (QuoBoard *self, int direction);
gboolean quo_board_toggle (QuoBoard *self);

/* Each returns a translated sentence, which the caller frees. */
char *quo_board_check (QuoBoard *self);
char *quo_board_claim_none (QuoBoard *self);
char *quo_board_hint (QuoBoard *self);
char *quo_board_reveal (QuoBoard *self);
char *quo_board_describe (QuoBoard *self, guint32 operation);
char *quo_board_count (QuoBoard *self);
const char *quo_board_task (QuoBoard *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoBoard, quo_board_free)

G_END_DECLS
