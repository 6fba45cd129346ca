/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What chaos did, as actions that can be read, moved and deleted one by one. */

#include "scenario/scenario-private.h"
#include "trace/annotations.h"

static QuoJson *
participant (QuoTrace *trace,
             gint64    index)
{
  char buffer[32];

  return quo_json_new_string (quo_trace_label (trace, (guint) index, buffer));
}

static QuoJson *
action_at (QuoTime     time,
           const char *id)
{
  QuoJson *action = quo_json_new_object ();

  quo_json_add (action, "at", quo_json_new_time (time));
  quo_json_add_text (action, "do", id);

  return action;
}

static QuoJson *
partition (QuoTrace       *trace,
           const QuoEvent *event)
{
  QuoJson *action = action_at (event->time, "partition");
  QuoJson *groups = quo_json_new_array ();
  const guint8 *sides = quo_trace_strike (trace, event->index)->sides;

  for (guint g = 0; g < 2; g++)
    {
      QuoJson *group = quo_json_new_array ();

      for (guint i = 0; i < quo_trace_n_nodes (trace); i++)
        if (sides[i] == g)
          quo_json_append (group, participant (trace, i));
      if (quo_json_length (group) > 0)
        quo_json_append (groups, group);
      else
        quo_json_unref (group);
    }
  quo_json_add (action, "groups", groups);

  return action;
}

static QuoJson *
links (QuoTrace       *trace,
       const QuoEvent *event)
{
  QuoJson *action;

  switch ((QuoLinksChange) event->what)
    {
    case QUO_LINKS_PARTITION:
      return partition (trace, event);
    case QUO_LINKS_CUT:
      action = action_at (event->time, "cut");
      quo_json_add (action, "from", participant (trace, event->values[0]));
      quo_json_add (action, "to", participant (trace, event->values[1]));
      quo_json_add (action, "one-way", quo_json_new_bool (TRUE));
      return action;
    case QUO_LINKS_LOSS:
    case QUO_LINKS_NODE_LOSS:
      action = action_at (event->time, "loss");
      if (event->what == QUO_LINKS_NODE_LOSS)
        quo_json_add (action, "node", participant (trace, event->values[1]));
      quo_json_add (action, "amount",
                    quo_json_new_double ((double) event->values[0] / 1e6));
      return action;
    default:
      g_assert_not_reached ();
    }
}

/* The action for the random fault that the event begins. */
static QuoJson *
action_for (QuoTrace       *trace,
            const QuoEvent *event)
{
  const char *id;
  QuoJson *action;

  switch (event->kind)
    {
    case QUO_EVENT_CRASH:
      id = "crash";
      break;
    case QUO_EVENT_PAUSE:
      id = "pause";
      break;
    case QUO_EVENT_SKEW:
      id = "skew";
      break;
    case QUO_EVENT_LINKS:
      return links (trace, event);
    default:
      g_assert_not_reached ();
    }

  action = action_at (event->time, id);
  quo_json_add (action, "node", participant (trace, event->node));
  if (event->kind == QUO_EVENT_SKEW)
    {
      quo_json_add (action, "by", quo_json_new_time (event->values[0]));
      if (event->values[1] != 0)
        quo_json_add (action, "drift",
                      quo_json_new_double ((double) event->values[1] / 1e9));
    }

  return action;
}

static QuoTime
time_of (const QuoJson *action)
{
  return quo_json_get_time (action, "at", 0);
}

/* Merges by time. At equal times the script's own action comes first. */
static QuoJson *
merge (const QuoJson *script,
       GPtrArray     *found)
{
  QuoJson *merged = quo_json_new_array ();
  guint n = quo_json_length (script);
  guint next = 0;

  for (guint i = 0; i < n; i++)
    {
      QuoJson *own = quo_json_nth (script, i);

      while (next < found->len && time_of (found->pdata[next]) < time_of (own))
        quo_json_append (merged, quo_json_ref (found->pdata[next++]));
      quo_json_append (merged, quo_json_ref (own));
    }
  while (next < found->len)
    quo_json_append (merged, quo_json_ref (found->pdata[next++]));

  return merged;
}

/**
 * quo_scenario_has_chaos:
 * @self: a scenario
 *
 * Returns: whether faults are drawn at random in it
 */
gboolean
quo_scenario_has_chaos (QuoScenario *self)
{
  return quo_json_length (quo_json_get (self->root, "chaos")) > 0;
}

/**
 * quo_scenario_with_chaos_scripted:
 * @self: a scenario with chaos
 * @trace: of a run of it
 * @error: where to say that there are more actions than a script may have
 *
 * Replaces the chaos with actions that do exactly what it did in that run. The run
 * stays the same, and each fault can be edited. A fault ends by "lasts", because an
 * action such as "heal" would also end others.
 *
 * Returns: (transfer full) (nullable): the scenario without chaos
 */
QuoScenario *
quo_scenario_with_chaos_scripted (QuoScenario  *self,
                                  QuoTrace     *trace,
                                  GError      **error)
{
  g_autoptr (GPtrArray) found =
    g_ptr_array_new_with_free_func ((GDestroyNotify) quo_json_unref);
  g_autoptr (QuoJson) calm = NULL;
  g_autoptr (QuoJson) root = NULL;
  guint32 length;

  g_return_val_if_fail (self != NULL, NULL);
  g_return_val_if_fail (trace != NULL, NULL);

  length = quo_trace_length (trace);
  for (guint32 i = 0; i < length; i++)
    {
      const QuoStrike *strike = quo_trace_strike (trace, i);
      QuoJson *action;
      QuoEvent event;

      /* An empty disk comes with a crash at the same moment: one action. */
      if (quo_trace_kind (trace, i) == QUO_EVENT_DISK_LOST && found->len > 0
          && quo_trace_cause (trace, i) == QUO_NO_EVENT)
        quo_json_replace ((QuoJson **) &found->pdata[found->len - 1], "do",
                          quo_json_new_string ("lose-disk"));
      if (strike == NULL)
        continue;
      quo_trace_read (trace, i, &event);
      action = action_for (trace, &event);
      if (strike->end != QUO_TIME_NEVER)
        quo_json_add (action, "lasts", quo_json_new_time (MAX (1, strike->end - event.time)));
      g_ptr_array_add (found, action);
    }

  calm = quo_json_without (self->root, "chaos");
  root = quo_json_with (calm, "script",
                        merge (quo_json_get (self->root, "script"), found));

  QuoScenario *scripted = quo_scenario_new_from_edit (self, root, error);

  if (scripted != NULL)
    quo_facts_keep_scripted (scripted, self);

  return scripted;
}
