/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "history/origin.h"

#include "base/gettext.h"
#include "history/history-private.h"

#include <stdlib.h>

const char *const quo_assumed_ids[] = { "nil-reads", "failed-cas", "whole-line", NULL };

static int
compare_rank (const void *rank, const void *origin)
{
  guint32 a = *(const guint32 *) rank;
  guint32 b = ((const QuoOrigin *) origin)->rank;

  return (a > b) - (a < b);
}

/**
 * quo_history_origin:
 * @self: a history, or a selection from one
 * @operation: one of its operations
 *
 * Returns: (transfer none) (nullable): %NULL unless it was read from a list of events
 */
const QuoOrigin *
quo_history_origin (QuoHistory *self, guint32 operation)
{
  const GArray *origins = self->lists->origins;
  const guint32 *rank = &self->operations.call[operation];

  if (origins == NULL || origins->len == 0)
    return NULL;
  if (operation < origins->len && g_array_index (origins, QuoOrigin, operation).rank == *rank)
    return &g_array_index (origins, QuoOrigin, operation);

  return bsearch (rank, origins->data, origins->len, sizeof (QuoOrigin), compare_rank);
}

/**
 * quo_history_origin_text:
 *
 * Returns: (transfer full) (nullable): ":index 7", or "line 8" if the file has no indices
 */
char *
quo_history_origin_text (QuoHistory *self, guint32 operation)
{
  const QuoOrigin *origin = quo_history_origin (self, operation);

  if (origin == NULL)
    return NULL;

  return origin->index != QUO_ORIGIN_NO_INDEX ? g_strdup_printf (":index %u", origin->index)
                                              : g_strdup_printf (_ ("line %u"), origin->line);
}

/**
 * quo_history_node:
 *
 * Returns: (transfer none) (nullable): the node that the file names for @operation
 */
const char *
quo_history_node (QuoHistory *self, guint32 operation)
{
  const QuoOrigin *origin = quo_history_origin (self, operation);

  return origin != NULL && origin->node != QUO_VALUE_NONE ? quo_history_text (self, origin->node)
                                                          : NULL;
}

/**
 * quo_history_is_final:
 *
 * Returns: whether @operation is a read that the file marks with “final?”
 */
gboolean
quo_history_is_final (QuoHistory *self, guint32 operation)
{
  const QuoOrigin *origin = quo_history_origin (self, operation);

  return origin != NULL && origin->is_final != 0;
}

/**
 * quo_history_has_final_reads:
 *
 * Returns: whether quo_history_is_final() is true of any operation
 */
gboolean
quo_history_has_final_reads (QuoHistory *self)
{
  for (guint32 i = self->operations.n; i-- > 0;)
    if (quo_history_is_final (self, i))
      return TRUE;

  return FALSE;
}

/**
 * quo_history_nemesis:
 * @ret_n: (out): the number of events
 *
 * Returns: (transfer none) (nullable): the events of the nemesis, in the order of their ranks
 */
const QuoNemesisEvent *
quo_history_nemesis (QuoHistory *self, guint *ret_n)
{
  const GArray *events = self->lists->nemesis;

  *ret_n = events != NULL ? events->len : 0;

  return events != NULL ? (gconstpointer) events->data : NULL;
}

/**
 * quo_history_conventions:
 *
 * Returns: (transfer none): the conventions that matter to this history
 */
const QuoConventions *
quo_history_conventions (QuoHistory *self)
{
  return &self->lists->conventions;
}

/**
 * quo_history_rests_on:
 *
 * Returns: whether the meaning of @operation rests on @assumed
 */
gboolean
quo_history_rests_on (QuoHistory *self, guint32 operation, QuoAssumed assumed)
{
  const QuoOrigin *origin = quo_history_origin (self, operation);

  return origin != NULL && (origin->assumed & assumed) != 0;
}
