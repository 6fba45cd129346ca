/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where a drawn value comes from. Without its write and the messages that carry it, it looks
 * invented. */

#include "story/figure/story-private.h"

#include "base/each.h"

/* Adds the period's latest operation before @event that may have written @value to @key, with the
 * messages that it waits for. */
static void
add_writer (QuoStoryBuilder *self, guint32 event, gint64 key, gint64 value)
{
  guint n;
  const guint32 *calls = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n);
  QuoTraceCall call;

  for (guint i = quo_count_before (calls, n, sizeof *calls, MIN (event, self->story->end));
       value != 0 && i-- > 0 && calls[i] >= self->story->first;)
    if (quo_trace_call (self->index, calls[i], &call) && call.key == key && call.argument == value
        && (call.status == QUO_STATUS_OK || call.status == QUO_STATUS_UNKNOWN))
      {
        if (!quo_map_contains (&self->picks, call.call))
          quo_group_add_causes (self, call.call);
        quo_group_add_whole (self, call.call);
        return;
      }
}

/* Adds the writes whose values the drawn reads return. */
void
quo_group_add_writes_read (QuoStoryBuilder *self)
{
  QuoTraceCall call;
  gint64 event, level;

  for (guint at = 0; quo_map_next (&self->picks, &at, &event, &level);)
    if (quo_trace_call (self->index, (guint32) event, &call) && call.kind == QUO_OP_READ)
      add_writer (self, call.end, call.key, call.result);
}

/* Adds the writes whose values the lanes show. */
void
quo_group_add_writes_stored (QuoStoryBuilder *self)
{
  QuoNames *names = quo_trace_names (self->trace);

  quo_each (const QuoValueChange, change, self->changes)
    for (guint i = 0; i < change->now.values.n; i++)
      add_writer (self, change->event, quo_names_lookup (names, change->now.key),
                  quo_names_lookup (names, change->now.values.at[i].value));
}

static gboolean
carries (const QuoStoryBuilder *self, guint32 send, const QuoCardItem *item)
{
  QuoCargo cargo;

  quo_cards_cargo (self->cards, send, &cargo);
  for (guint i = 0; i < cargo.items.n; i++)
    if (g_strcmp0 (cargo.items.at[i].key, item->key) == 0
        && g_strcmp0 (cargo.items.at[i].value, item->value) == 0)
      return TRUE;
  return FALSE;
}

/* Returns the send of a message that has brought @item to the node of @event by then: a drawn one,
 * or else the latest, or QUO_NO_EVENT. */
static guint32
find_carrier (const QuoStoryBuilder *self, guint32 event, const QuoCardItem *item)
{
  guint32 latest = QUO_NO_EVENT;

  for (guint32 i = event + 1; i-- > self->story->first && event - i < QUO_SEARCH_MAX;)
    {
      if (quo_trace_node (self->trace, i) != quo_trace_node (self->trace, event)
          || !quo_story_builder_is (self, i, QUO_KINDS (DELIVER)))
        continue;

      guint32 send = quo_trace_cause (self->trace, i);
      gboolean is_drawn = quo_map_contains (&self->picks, send);

      if ((!is_drawn && latest != QUO_NO_EVENT) || !carries (self, send, item))
        continue;
      if (is_drawn)
        return send;
      latest = send;
    }
  return latest;
}

/* A node may keep a value aside, and store it when another message arrives. Adds the one that
 * brought it. */
void
quo_group_add_carriers (QuoStoryBuilder *self)
{
  quo_each (const QuoValueChange, change, self->changes)
    {
      const QuoDatum *now = &change->now;
      gboolean is_stored = (change->effects & QUO_VALUE_STORED) != 0 && now->values.n == 1;
      const QuoCardItem *item = is_stored ? &now->values.at[0] : &now->pending;

      if (change->delivery == QUO_NO_EVENT || item->text == NULL
          || quo_cards_writer (self->cards, item) == QUO_NO_NODE)
        continue;

      guint32 send = find_carrier (self, change->event, item);

      if (send != QUO_NO_EVENT && quo_trace_node (self->trace, send) < self->n_nodes)
        quo_group_add (self, send, QUO_LEVEL_CONTEXT);
    }
}
