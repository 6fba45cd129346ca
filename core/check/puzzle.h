/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A small history of registers whose operations a person puts in order. Orders are judged with the
 * sequential specification that the searches use, and the claim that none fits with quo_check().
 */

#include "check/check.h"

G_BEGIN_DECLS

#define QUO_PUZZLE_OPERATIONS_MAX 16
#define QUO_PUZZLE_CLIENTS_MAX    8
#define QUO_PUZZLE_KEYS_MAX       3

#define QUO_PUZZLE_ERROR (quo_puzzle_error_quark ())

typedef enum
{
  QUO_PUZZLE_ERROR_UNSUITABLE
} QuoPuzzleError;

typedef enum
{
  QUO_PLACING_NONE,     /* it failed, or has neither a result nor an effect */
  QUO_PLACING_REQUIRED, /* it succeeded */
  QUO_PLACING_OPTIONAL  /* an indeterminate update, which may never take effect */
} QuoPlacing;

/* Every operation that can be placed, once. */
typedef struct
{
  guint n;
  guint32 operations[QUO_PUZZLE_OPERATIONS_MAX];
  gboolean is_left_out[QUO_PUZZLE_OPERATIONS_MAX]; /* by operation */
} QuoOperationOrder;

/* What an operation does at its place in an order. */
typedef struct
{
  QuoValue found;      /* the value of its key just before it */
  gboolean has_result; /* its outcome depends on that value */
  gboolean is_wrong;   /* and contradicts it */
  gboolean writes;
} QuoEffect;

typedef struct
{
  QuoEffect effects[QUO_PUZZLE_OPERATIONS_MAX]; /* by operation */
  guint n_results;
  guint n_fitting;
  guint32 first_wrong; /* or QUO_NO_OPERATION */
} QuoJudgement;

typedef struct _QuoPuzzle QuoPuzzle;

GQuark quo_puzzle_error_quark (void);
QuoPuzzle *quo_puzzle_new (QuoHistory *history, QuoModel model, GError **error);
void quo_puzzle_free (QuoPuzzle *self);
const QuoVerdict *quo_puzzle_verdict (QuoPuzzle *self);
QuoPlacing quo_puzzle_placing (QuoPuzzle *self, guint32 operation);
gboolean quo_puzzle_precedes (QuoPuzzle *self, guint32 a, guint32 b);
QuoOperationOrder quo_puzzle_first_order (QuoPuzzle *self);
QuoOperationOrder quo_puzzle_opening_order (QuoPuzzle *self);
gboolean
quo_puzzle_judge (QuoPuzzle *self, const QuoOperationOrder *order, QuoJudgement *ret_judgement);
guint32 quo_puzzle_advance (QuoPuzzle *self, QuoOperationOrder *order);

guint quo_order_find (const QuoOperationOrder *self, guint32 operation);
void quo_order_move (QuoOperationOrder *self, guint32 operation, guint position);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoPuzzle, quo_puzzle_free)

G_END_DECLS
