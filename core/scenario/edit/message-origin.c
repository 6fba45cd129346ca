/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/message-origin.h"

#include "scenario/captions.h"
#include "scenario/touch-ups.h"
#include "trace/origin.h"
#include "json/members.h"

static void
shift_time (QuoJson **object, const char *key, QuoTime shift)
{
  QuoTime time = quo_json_get_time (*object, key, -1);

  if (time >= 0 && shift != 0)
    quo_json_replace (object, key, quo_json_new_time (MAX (time + shift, 0)));
}

/* Returns @before for @script, in which the action @changed of @old is replaced or removed. Returns
 * NULL if it stays the same. */
static QuoJson *
update_origin (const QuoJson *before, const QuoJson *script, const QuoJson *old, guint changed)
{
  gint64 found = quo_origin_action (old, before);

  if (found == QUO_ORIGIN_ANY)
    return NULL;

  g_autoptr (QuoJson) origin = quo_json_ref (before);
  gboolean is_removal = quo_json_length (script) < quo_json_length (old);
  gboolean is_gone = found == quo_json_length (old) || (is_removal && found == changed);
  guint cause = (guint) found - (is_removal && found > changed ? 1 : 0);

  if (!is_gone && found == changed && quo_origin_start (quo_json_nth (script, cause)) >= 0)
    {
      const QuoJson *now = quo_json_nth (script, cause), *was = quo_json_nth (old, cause);
      QuoTime shift = quo_origin_start (now) - quo_origin_start (was);

      shift_time (&origin, "at", shift);
      shift_time (&origin, "last-timeout", shift);
      if (quo_origin_actor (now) != NULL)
        quo_json_replace (&origin, "node", quo_json_new_string (quo_origin_actor (now)));
    }

  QuoTime time = quo_json_get_time (origin, "at", 0);
  const char *node = quo_json_get_text (origin, "node");
  guint rank = is_gone ? 0 : quo_origin_rank (script, cause, time, node);

  /* No other action may take the place of one that is gone. */
  if (rank == 0)
    rank = quo_origin_count (script, quo_json_length (script), time, node) + 1;
  quo_json_replace (&origin, "action", quo_json_new_int (rank));
  return quo_json_equal (origin, before) ? NULL : g_steal_pointer (&origin);
}

/* Like update_origin(), for an action on a message. */
static QuoJson *
update_action (const QuoJson *action, const QuoJson *script, const QuoJson *old, guint changed)
{
  const QuoJson *message = quo_json_get (action, "message");
  const QuoJson *before = quo_json_get (message, "origin");
  QuoJson *origin = update_origin (before, script, old, changed);

  if (origin == NULL)
    return NULL;

  QuoTime shift = quo_origin_start (origin) - quo_origin_start (before);
  QuoJson *updated = quo_json_with (action, "message", quo_json_with (message, "origin", origin));

  shift_time (&updated, "at", shift);
  shift_time (&updated, "arrives", shift);
  return updated;
}

/* Like update_origin(), for an anchor with a cause. */
static QuoJson *
update_anchor (const QuoJson *anchor, const QuoJson *script, const QuoJson *old, guint changed)
{
  const QuoJson *before = quo_json_get (anchor, "cause");
  gboolean is_removed = quo_json_length (script) < quo_json_length (old)
                        && quo_origin_action (old, before) == changed;
  QuoJson *cause = is_removed ? quo_json_with (before, "removed", quo_json_new_bool (TRUE))
                              : update_origin (before, script, old, changed);

  return cause != NULL ? quo_json_with (anchor, "cause", cause) : NULL;
}

/* Like update_origin(), for a narration step. */
static QuoJson *
update_step (const QuoJson *step, const QuoJson *script, const QuoJson *old, guint changed)
{
  QuoJson *anchor = update_anchor (quo_json_get (step, "at"), script, old, changed);

  return anchor != NULL ? quo_json_with (step, "at", anchor) : NULL;
}

/* An action on the network has no participant, and so no rank. Returns the time by which it has
 * moved if it is the action @changed and the only cause that @event can have, and otherwise 0. */
static QuoTime
find_network_shift (const QuoJson *event, const QuoJson *script, const QuoJson *old, guint changed)
{
  QuoTime time = quo_json_get_time (quo_json_get (event, "origin"), "at", -1);
  gboolean has_node = quo_json_get (event, "node") != NULL || quo_json_get (event, "from") != NULL;

  if (time < 0 || has_node || quo_json_length (script) != quo_json_length (old))
    return 0;
  for (guint i = 0; i < quo_json_length (old); i++)
    {
      const QuoJson *action = quo_json_nth (old, i);
      gboolean may_be_cause
        = quo_origin_start (action) == time && quo_json_get (action, "client") == NULL;

      if (may_be_cause != (i == changed))
        return 0;
    }

  QuoTime start = quo_origin_start (quo_json_nth (script, changed));

  return start >= 0 ? start - time : 0;
}

/* Like update_origin(), for a touch-up. */
static QuoJson *
update_touch_up (const QuoJson *item, const QuoJson *script, const QuoJson *old, guint changed)
{
  const QuoJson *event = quo_json_get (item, "event"), *before = quo_json_get (event, "origin");
  QuoJson *origin = update_origin (before, script, old, changed);
  QuoTime shift = find_network_shift (event, script, old, changed);

  if (origin == NULL && shift != 0)
    {
      origin = quo_json_ref (before);
      shift_time (&origin, "at", shift);
    }
  return origin != NULL ? quo_json_with (item, "event", quo_json_with (event, "origin", origin))
                        : NULL;
}

/* Takes @item, and does nothing if that is NULL. */
static void
replace_item (QuoJson **root, const char *key, guint nth, QuoJson *item)
{
  if (item != NULL)
    quo_json_replace (root, key, quo_json_with_nth (quo_json_get (*root, key), nth, item));
}

/**
 * quo_scenario_with_origins_updated:
 * @self: @before with its action @nth replaced or removed
 *
 * Returns: (transfer full): @self with every origin referring to the same action as in @before. If
 *   the action has moved, so have those that are bound to its messages.
 */
QuoScenario *
quo_scenario_with_origins_updated (QuoScenario *self, QuoScenario *before, guint nth)
{
  const QuoJson *old = quo_json_get (quo_scenario_json (before), "script");
  const QuoJson *script = quo_json_get (quo_scenario_json (self), "script");
  const QuoJson *story = quo_json_get (quo_scenario_json (self), "story");
  const QuoJson *hidden = quo_scenario_hidden_steps (self);
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (self));

  for (guint i = 0; i < quo_json_length (script); i++)
    replace_item (&root, "script", i, update_action (quo_json_nth (script, i), script, old, nth));
  for (guint i = 0; i < quo_json_length (story); i++)
    replace_item (&root, "story", i, update_step (quo_json_nth (story, i), script, old, nth));
  for (guint i = 0; i < quo_json_length (hidden); i++)
    replace_item (&root, QUO_HIDDEN_STEPS, i,
                  update_anchor (quo_json_nth (hidden, i), script, old, nth));
  for (guint i = 0; i < quo_json_length (quo_scenario_touch_ups (self)); i++)
    replace_item (&root, "touch-ups", i,
                  update_touch_up (quo_json_nth (quo_scenario_touch_ups (self), i), script, old,
                                   nth));

  QuoScenario *updated
    = root != quo_scenario_json (self) ? quo_scenario_with_json (self, root, NULL) : NULL;

  return updated != NULL ? updated : quo_scenario_ref (self);
}
