/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds an element that is back in a set although its removal was acknowledged. A history cannot
 * show that, because a removal need not have seen the addition. The stores of a simulation can. */

#include "answer/observe/data/data-private.h"

#include "base/each.h"
#include "cards/values.h"
#include "sim/pending-events.h"

/* So many of the removals that precede a crash are examined. */
#define REMOVALS_MAX 64

static gboolean
has_element (QuoCards *cards, guint node, const char *key, guint32 end, const char *element)
{
  QuoDatum datum;

  quo_cards_stored (cards, node, key, end, &datum);
  for (guint i = 0; i < datum.values.n; i++)
    if (g_strcmp0 (datum.values.at[i].value, element) == 0)
      return TRUE;
  return FALSE;
}

/* Whether @node has an event of @kind after @event. */
static gboolean
has_later (QuoSurvey *self, QuoEventKind kind, guint node, guint32 event)
{
  for (guint32 i = quo_trace_next (self->trace, kind, event); i != QUO_NO_EVENT;
       i = quo_trace_next (self->trace, kind, i + 1))
    if (quo_trace_node (self->trace, i) == node)
      return TRUE;
  return FALSE;
}

/* Whether the node of @removal, which had the element, has seen every addition of it. */
static gboolean
covers_all_additions (QuoSurvey *self, const QuoTraceCall *removal, guint node)
{
  guint n_additions = 0, n_own = 0;

  quo_each_call (call, self->trace, 0)
    {
      gboolean is_addition = call.kind == QUO_OP_ADD && call.status != QUO_STATUS_FAILED
                             && call.key == removal->key && call.argument == removal->argument;

      if (is_addition && call.end > removal->call)
        return FALSE;
      n_additions += is_addition ? 1 : 0;
      n_own += is_addition && quo_trace_server (self->trace, &call) == node ? 1 : 0;
    }
  return n_additions == 1 || n_own == n_additions;
}

static gboolean
is_undone (QuoSurvey *self, QuoCards *cards, const QuoTraceCall *removal, guint witness)
{
  const char *key = quo_trace_name (self->trace, removal->key);
  const char *element = quo_trace_name (self->trace, removal->argument);
  guint node = quo_trace_server (self->trace, removal);

  return has_element (cards, witness, key, self->n_events, element)
         && has_element (cards, node, key, removal->call, element)
         && covers_all_additions (self, removal, node);
}

/**
 * quo_survey_find_undone_removal:
 * @ret_is_stranded: (out): whether the node that made the removal is down, and has kept its disk
 *
 * Returns: one of the QuoFinalKey in @keys whose replicas agree on a set with an element that a node
 *   had removed before it crashed, or -1
 */
gint64
quo_survey_find_undone_removal (QuoSurvey *self, GArray *keys, gboolean *ret_is_stranded)
{
  g_autoptr (QuoCards) cards = NULL;
  guint n_crashes = 0, n_examined = 0;
  const guint32 *crashes = quo_trace_index_marks (self->index, QUO_EVENT_CRASH, &n_crashes);

  *ret_is_stranded = FALSE;
  quo_each_call (call, self->trace, 0)
    {
      gboolean is_removal = call.kind == QUO_OP_REMOVE && call.status == QUO_STATUS_OK;
      guint node = is_removal ? quo_trace_server (self->trace, &call) : G_MAXUINT;
      gboolean precedes_crash = FALSE;

      for (guint i = 0; is_removal && i < n_crashes; i++)
        precedes_crash
          |= crashes[i] > call.call && quo_trace_node (self->trace, crashes[i]) == node;
      if (!precedes_crash)
        continue;
      if (cards == NULL)
        cards = quo_cards_new (self->run);
      quo_each (const QuoFinalKey, key, keys)
        {
          gboolean is_agreed = key->key == call.key && key->state < QUO_KEY_UNEQUAL;

          if (!is_agreed || n_examined++ >= REMOVALS_MAX
              || !is_undone (self, cards, &call, key->newer.node))
            continue;
          *ret_is_stranded = !quo_sim_is_running (self->sim, node)
                             && !has_later (self, QUO_EVENT_DISK_LOST, node, call.call);
          return key->key;
        }
    }
  return -1;
}
