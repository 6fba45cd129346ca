/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks "script", "chaos" and "ending". */

#include "base/each.h"
#include "base/gettext.h"
#include "scenario/lint/lint-private.h"

static void
lint_action (QuoReader *reader, const QuoAction *action, const QuoJson *json)
{
  QuoTime earliest = quo_distribution_quantile (action->at, 0);
  QuoTime second = earliest + action->every;

  if (action->is_off || quo_lint_after_end (reader, json, earliest))
    return;
  if (second >= action->repeat_until || second > reader->scenario->until)
    quo_lint_unused (reader, json, "every",
                     _ ("the “until” time is reached before the action "
                        "can repeat"));
}

static void
lint_chaos (QuoReader *reader, const QuoChaos *chaos, const QuoJson *json)
{
  QuoChaosKind kind = chaos->kind;

  if (kind != QUO_CHAOS_LOSS && kind != QUO_CHAOS_SKEW)
    quo_lint_unused (reader, json, "amount", _ ("this key applies only to “loss” and “skew”"));
  if (kind != QUO_CHAOS_CRASH && kind != QUO_CHAOS_PAUSE && kind != QUO_CHAOS_LOSE_DISK)
    quo_lint_unused (reader, json, "max-down",
                     _ ("this key applies only to “crash”, “pause” and “lose-disk”"));
  else if (chaos->max_down == 0)
    quo_lint_unused (reader, json, "max-down", _ ("0 means no limit"));
  if (kind == QUO_CHAOS_SKEW)
    /* Translators: completes ““lasts” has no effect: …”. */
    quo_lint_unused (reader, json, "lasts", _ ("clock skew is never undone"));
  if (chaos->nodes != NULL && chaos->nodes->len == 0)
    /* Translators: completes ““nodes” has no effect: …”. */
    quo_lint_unused (reader, json, "nodes", _ ("an empty list means all nodes"));
  if (!quo_lint_after_end (reader, json, chaos->from) && chaos->from >= reader->config->ending)
    quo_reader_warn (reader, "after-end", json,
                     _ ("this fault would start after “ending”, which stops all random faults"));
}

void
quo_lint_faults (QuoReader *reader)
{
  const QuoSimConfig *config = reader->config;
  const QuoJson *script = quo_json_get (reader->scenario->root, "script");
  const QuoJson *chaos = quo_json_get (reader->scenario->root, "chaos");
  const QuoJson *ending = quo_json_get (reader->scenario->root, "ending");

  quo_each (const QuoAction, action, config->actions)
    lint_action (reader, action, quo_json_nth (script, action->script_index));
  for (guint i = 0; i < config->chaos->len; i++)
    lint_chaos (reader, &g_array_index (config->chaos, QuoChaos, i), quo_json_nth (chaos, i));

  if (ending == NULL || quo_lint_after_end (reader, ending, config->ending))
    return;
  if (config->n_clients == 0)
    quo_lint_unused (reader, ending, "wait", _ ("the scenario has no clients"));
  else if (config->ending + config->ending_wait > config->until)
    quo_reader_warn (reader, "after-end", ending, _ ("the run ends before the final reads start"));
}
