/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An action precedes the other events of its instant, unless it has the key "after". It then waits
 * for the end of that message, but never beyond the instant. */

#include "sim/bindings-private.h"

/* The detail of the queue's item that ends a wait. */
#define IS_DEADLINE 1

typedef struct
{
  guint action;
  guint n_left;     /* matching messages that have yet to end */
  guint32 next;     /* the first event that has not been examined */
  guint32 n_events; /* when its deadline was queued */
} WaitingAction;

static const QuoAction *
get_action (QuoSim *self, guint index)
{
  return &g_array_index (self->config->actions, QuoAction, index);
}

/* An action on a message has a match too, which is its target. */
static gboolean
follows_message (const QuoAction *action)
{
  static const QuoActionKind kinds[]
    = { QUO_ACTION_CRASH,  QUO_ACTION_RESTART, QUO_ACTION_PAUSE,
        QUO_ACTION_RESUME, QUO_ACTION_ISOLATE, QUO_ACTION_LOSE_DISK };

  for (guint i = 0; action->match.to >= 0 && i < G_N_ELEMENTS (kinds); i++)
    if (action->kind == kinds[i])
      return TRUE;
  return FALSE;
}

static void
queue_deadline (QuoSim *self, WaitingAction *waiting)
{
  waiting->n_events = quo_trace_length (self->trace);
  quo_queue_push (self->queue, self->now, waiting->action, QUO_DUE (QUO_DUE_ACTION, IS_DEADLINE));
}

static void
begin_wait (QuoSim *self, guint index)
{
  WaitingAction waiting
    = { index, get_action (self, index)->match.nth, quo_trace_length (self->trace) };

  while (waiting.next > 0 && quo_trace_time (self->trace, waiting.next - 1) == self->now)
    waiting.next--;
  queue_deadline (self, &waiting);
  if (self->waiting_actions == NULL)
    self->waiting_actions = g_array_new (FALSE, FALSE, sizeof (WaitingAction));
  g_array_append_val (self->waiting_actions, waiting);
}

static void
end_wait (QuoSim *self, guint nth)
{
  guint action = g_array_index (self->waiting_actions, WaitingAction, nth).action;

  g_array_remove_index (self->waiting_actions, nth);
  if (self->waiting_actions->len == 0)
    g_clear_pointer (&self->waiting_actions, g_array_unref);
  quo_action_do (self, action);
}

static guint
count_waiting (const QuoSim *self)
{
  return self->waiting_actions != NULL ? self->waiting_actions->len : 0;
}

/* Any event since the deadline was queued may have queued another for this instant. */
static void
meet_deadline (QuoSim *self, guint index)
{
  for (guint i = 0; i < count_waiting (self); i++)
    {
      WaitingAction *waiting = &g_array_index (self->waiting_actions, WaitingAction, i);

      if (waiting->action != index)
        continue;
      if (waiting->n_events < quo_trace_length (self->trace))
        queue_deadline (self, waiting);
      else
        end_wait (self, i);
      return;
    }
}

/* Handles an item of the kind QUO_DUE_ACTION. */
void
quo_action_due (QuoSim *self, guint index, guint detail)
{
  if (detail == IS_DEADLINE)
    meet_deadline (self, index);
  else if (follows_message (get_action (self, index)))
    begin_wait (self, index);
  else
    quo_action_do (self, index);
}

static gboolean
has_message_ended (QuoSim *self, WaitingAction *waiting)
{
  const QuoMessageMatch *match = &get_action (self, waiting->action)->match;

  for (; waiting->n_left > 0 && waiting->next < quo_trace_length (self->trace); waiting->next++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, waiting->next);
      QuoEvent send;

      if (kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_LOSE)
        continue;
      quo_trace_read (self->trace, quo_trace_cause (self->trace, waiting->next), &send);
      g_assert (send.kind == QUO_EVENT_SEND);
      waiting->n_left -= quo_message_matches (match, send.what, send.node, send.to) ? 1 : 0;
    }
  return waiting->n_left == 0;
}

/* Carries out the waiting actions whose messages have ended. To be called after each item. */
void
quo_actions_follow_messages (QuoSim *self)
{
  guint i = 0;

  /* A crash may lose the message for which an earlier action waits. */
  while (i < count_waiting (self))
    if (has_message_ended (self, &g_array_index (self->waiting_actions, WaitingAction, i)))
      {
        end_wait (self, i);
        i = 0;
      }
    else
      i++;
}
