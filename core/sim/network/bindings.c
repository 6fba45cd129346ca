/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/network/bindings.h"

#include "sim/bindings-private.h"

#include "base/each.h"
#include "trace/annotations.h"
#include "trace/origin.h"
#include "trace/trigger.h"

static const QuoAction *
action_at (QuoSim *self, guint index)
{
  return &g_array_index (self->config->actions, QuoAction, index);
}

void
quo_bindings_init (QuoSim *self)
{
  for (guint i = 0; i < self->config->actions->len; i++)
    {
      const QuoAction *action = action_at (self, i);
      gboolean has_message = action->kind >= QUO_ACTION_DROP && action->kind <= QUO_ACTION_DELIVER;
      QuoMessageBinding binding = { i, action->match.nth, QUO_NO_EVENT, action->duration, FALSE };

      if (!has_message || action->is_off || action->args[QUO_ARG_MATCHING] != QUO_MATCH_BY_ORIGIN)
        continue;
      g_assert (action->every == 0);
      if (self->bindings == NULL)
        self->bindings = g_array_new (FALSE, FALSE, sizeof (QuoMessageBinding));
      g_array_append_val (self->bindings, binding);
    }
}

static int
compare_actions (gconstpointer a, gconstpointer b)
{
  const QuoMessageBinding *one = a, *other = b;

  return (one->action > other->action) - (one->action < other->action);
}

/* Returns NULL if @action has no origin. */
QuoMessageBinding *
quo_bindings_find (QuoSim *self, guint action)
{
  QuoMessageBinding key = { .action = action };
  guint index = 0;

  if (self->bindings == NULL
      || !g_array_binary_search (self->bindings, &key, compare_actions, &index))
    return NULL;
  return &g_array_index (self->bindings, QuoMessageBinding, index);
}

gboolean
quo_bindings_have (QuoSim *self, guint32 send)
{
  quo_each (const QuoMessageBinding, binding, self->bindings)
    if (binding->send == send)
      return TRUE;
  return FALSE;
}

static gboolean
selects (QuoSim *self, const QuoAction *action, guint32 send, guint kind, guint to)
{
  QuoMessageOrigin origin = {
    .time = action->args[QUO_ARG_TRIGGER],
    .node = action->node.index,
    .action = action->args[QUO_ARG_ORIGIN_ACTION],
    .n_timeouts = action->what,
    .last_timeout = action->args[QUO_ARG_ORIGIN_LAST_TIMEOUT],
    .n_hops = action->args[QUO_ARG_ORIGIN_HOPS],
  };

  return quo_message_matches (&action->match, kind, quo_trace_node (self->trace, send), to)
         && quo_trace_message_has_origin (self->trace, send, &origin);
}

/* Binds the actions that wait for the new message @send, which its link would deliver at @arrival.
 * Returns the time by which the link must deliver it, or QUO_TIME_NEVER. */
QuoTime
quo_bindings_offer (QuoSim *self, guint32 send, guint kind, guint to, QuoTime arrival)
{
  QuoTime latest = QUO_TIME_NEVER;

  quo_each (QuoMessageBinding, binding, self->bindings)
    {
      const QuoAction *action = action_at (self, binding->action);

      if (binding->n_awaited == 0 || !selects (self, action, send, kind, to))
        continue;
      if (--binding->n_awaited > 0)
        continue;
      binding->send = send;
      if (action->args[QUO_ARG_ARRIVAL] >= self->now)
        {
          latest = action->args[QUO_ARG_ARRIVAL];
          binding->delay = MAX (latest - arrival, 0);
        }
    }
  return latest;
}

/* Returns whether @send, which would arrive now, waits for a "deliver" that is still to come. */
gboolean
quo_bindings_keep_waiting (QuoSim *self, guint32 send)
{
  quo_each (QuoMessageBinding, binding, self->bindings)
    if (binding->send == send && !binding->is_done
        && action_at (self, binding->action)->kind == QUO_ACTION_DELIVER)
      {
        binding->has_waited = TRUE;
        return TRUE;
      }
  return FALSE;
}

/* Whether @action is a "deliver" that has made its message late, without a "hold" or a "delay". */
gboolean
quo_sim_delivers_late (QuoSim *self, guint action)
{
  const QuoMessageBinding *binding = quo_bindings_find (self, action);

  return binding != NULL && binding->has_waited
         && !quo_trace_is_delayed (self->trace, binding->send);
}

/* Returns the index of the "deliver" that is bound to @send, or -1. */
int
quo_sim_find_release (QuoSim *self, guint32 send)
{
  if (self->bindings == NULL)
    return -1;
  quo_each (const QuoMessageBinding, binding, self->bindings)
    if (binding->send == send && action_at (self, binding->action)->kind == QUO_ACTION_DELIVER)
      return (int) binding->action;
  return -1;
}
