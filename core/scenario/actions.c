/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/actions.h"

#include "base/gettext.h"

/* In the order of the menus. The last row has no id, and stands for a protocol's commands. */
const QuoActionSpec quo_action_specs[] = {
  { "partition", QUO_ACTION_PARTITION, QUO_MENU_NETWORK, NC_ ("action", "Partition"), QUO_TONE_WARN,
    NC_ ("fault", "partition"), .is_general = TRUE, .is_prominent = TRUE },
  { "heal", QUO_ACTION_HEAL, QUO_MENU_NETWORK, NC_ ("action", "Heal All Links"), QUO_TONE_GOOD,
    .clause = N_ ("the network heals"), .is_general = TRUE, .is_prominent = TRUE,
    .is_harmless = TRUE, .is_repair = TRUE },
  { "cut", QUO_ACTION_CUT, QUO_MENU_NETWORK, NC_ ("action", "Cut Link"), QUO_TONE_WARN,
    NC_ ("fault", "cut link"), .is_general = TRUE, .is_prominent = TRUE },
  { "restore", QUO_ACTION_RESTORE, QUO_MENU_NETWORK, NC_ ("action", "Restore Link"), QUO_TONE_GOOD,
    .is_general = TRUE, .is_prominent = TRUE, .is_harmless = TRUE, .is_repair = TRUE },
  { "set-link", QUO_ACTION_SET_LINK, QUO_MENU_NETWORK, NC_ ("action", "Change Link"), QUO_TONE_WARN,
    NC_ ("fault", "changed link"), .is_general = TRUE },
  { "loss", QUO_ACTION_LOSS, QUO_MENU_NETWORK, NC_ ("action", "Lose Messages"), QUO_TONE_NEUTRAL,
    NC_ ("fault", "message loss"), .is_general = TRUE },

  { "crash", QUO_ACTION_CRASH, QUO_MENU_NODE, NC_ ("action", "Crash"), QUO_TONE_BAD,
    NC_ ("fault", "crash"), N_ ("{node} crashes"), .is_general = TRUE, .is_prominent = TRUE },
  { "restart", QUO_ACTION_RESTART, QUO_MENU_NODE, NC_ ("action", "Restart"), QUO_TONE_GOOD,
    .clause = N_ ("{node} restarts"), .is_general = TRUE, .is_prominent = TRUE, .is_harmless = TRUE,
    .is_repair = TRUE },
  { "pause", QUO_ACTION_PAUSE, QUO_MENU_NODE, NC_ ("action", "Pause"), QUO_TONE_WARN,
    NC_ ("fault", "pause"), N_ ("{node} pauses"), .is_general = TRUE, .is_prominent = TRUE },
  { "resume", QUO_ACTION_RESUME, QUO_MENU_NODE, NC_ ("action", "Resume"), QUO_TONE_GOOD,
    .clause = N_ ("{node} resumes"), .is_general = TRUE, .is_prominent = TRUE, .is_harmless = TRUE,
    .is_repair = TRUE },
  { "isolate", QUO_ACTION_ISOLATE, QUO_MENU_NODE, NC_ ("action", "Isolate"), QUO_TONE_WARN,
    NC_ ("fault", "isolated node"), N_ ("{node} is isolated"), .is_general = TRUE,
    .is_prominent = TRUE },
  { "skew", QUO_ACTION_SKEW, QUO_MENU_NODE, NC_ ("action", "Skew Clock"), QUO_TONE_WARN,
    NC_ ("fault", "clock skew"), .is_general = TRUE },
  { "lose-disk", QUO_ACTION_LOSE_DISK, QUO_MENU_NODE, NC_ ("action", "Lose Disk"), QUO_TONE_BAD,
    NC_ ("fault", "lost disk"), N_ ("{node} loses its disk"), .is_general = TRUE,
    .is_prominent = TRUE },
  { "fire", QUO_ACTION_FIRE, QUO_MENU_NODE, NC_ ("action", "Fire Timer"), QUO_TONE_WARN,
    NC_ ("fault", "forced timeout") },
  { "set-option", QUO_ACTION_SET_OPTION, QUO_MENU_NODE, NC_ ("action", "Set Option"),
    QUO_TONE_WARN },

  { "delay", QUO_ACTION_DELAY, QUO_MENU_MESSAGE, NC_ ("action", "Delay Message"), QUO_TONE_WARN,
    NC_ ("fault", "delayed message") },
  { "drop", QUO_ACTION_DROP, QUO_MENU_MESSAGE, NC_ ("action", "Drop Message"), QUO_TONE_BAD,
    NC_ ("fault", "dropped message"), .is_prominent = TRUE },
  { "duplicate", QUO_ACTION_DUPLICATE, QUO_MENU_MESSAGE, NC_ ("action", "Duplicate Message"),
    QUO_TONE_WARN, NC_ ("fault", "duplicated message") },
  { "hold", QUO_ACTION_HOLD, QUO_MENU_MESSAGE, NC_ ("action", "Hold Message"), QUO_TONE_WARN,
    NC_ ("fault", "held message") },
  { "deliver", QUO_ACTION_DELIVER, QUO_MENU_MESSAGE, NC_ ("action", "Deliver Message"),
    QUO_TONE_WARN, .is_repair = TRUE },

  { "read", QUO_ACTION_OP, QUO_MENU_CLIENT, NC_ ("action", "Read"), QUO_TONE_INFO,
    .is_general = TRUE, .is_harmless = TRUE },
  { "write", QUO_ACTION_OP, QUO_MENU_CLIENT, NC_ ("action", "Write"), QUO_TONE_INFO,
    .is_general = TRUE, .is_harmless = TRUE },
  { "compare-and-set", QUO_ACTION_OP, QUO_MENU_CLIENT, NC_ ("action", "Compare and Set"),
    QUO_TONE_INFO, .is_harmless = TRUE },
  { "add", QUO_ACTION_OP, QUO_MENU_CLIENT, NC_ ("action", "Add to Set or Counter"), QUO_TONE_INFO,
    .is_harmless = TRUE },
  { "remove", QUO_ACTION_OP, QUO_MENU_CLIENT, NC_ ("action", "Remove"), QUO_TONE_INFO,
    .is_harmless = TRUE },
  { "append", QUO_ACTION_OP, QUO_MENU_CLIENT, NC_ ("action", "Append"), QUO_TONE_INFO,
    .is_harmless = TRUE },
  { "transaction", QUO_ACTION_OP, QUO_MENU_CLIENT, NC_ ("action", "Transaction"), QUO_TONE_INFO,
    .is_harmless = TRUE },

  { "increment", QUO_ACTION_OP, QUO_MENU_NONE, .tone = QUO_TONE_INFO, .is_harmless = TRUE },
  /* It sets the state before the run, so the engine has no kind for it. */
  { "initial", QUO_N_ACTION_KINDS, QUO_MENU_NONE, .is_harmless = TRUE },
  { NULL, QUO_ACTION_COMMAND, QUO_MENU_NONE },
};

/* Returns the row of the actions @id, or the last row if @id is NULL or has no row of its own. */
const QuoActionSpec *
quo_action_spec (const char *id)
{
  const QuoActionSpec *spec = quo_action_specs;

  while (spec->id != NULL && g_strcmp0 (spec->id, id) != 0)
    spec++;
  return spec;
}
