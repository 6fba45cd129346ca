/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/spread/outcome.h"

#include "diagram/spread/rounds.h"
#include "sim/links.h"

#include <glib/gi18n-lib.h>

/* Whether no node spreads a rumor any more at the position of @replay, and no message carries it.
 * A role does not tell which of several updates a node spreads. */
static gboolean
has_died_out (const QuoRounds *rounds, QuoReplay *replay)
{
  const QuoDeclaration *declaration = quo_trace_declaration (rounds->trace);
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  if (rounds->epidemic.k == 0 || !rounds->epidemic.is_modelled || role < 0
      || rounds->updates->all->len > 1)
    return FALSE;
  for (guint node = 0; node < quo_trace_n_nodes (rounds->trace); node++)
    if (quo_replay_life (replay, node) != QUO_LIFE_DOWN
        && declaration->roles[quo_replay_scalar (replay, node, (guint) role)].tone == QUO_TONE_WARN)
      return FALSE;
  for (guint32 i = 0; i < quo_trace_length (rounds->trace); i++)
    {
      QuoEvent send;

      if (quo_trace_kind (rounds->trace, i) != QUO_EVENT_SEND
          || quo_trace_peer (rounds->trace, i) != QUO_NO_EVENT)
        continue;
      quo_trace_read (rounds->trace, i, &send);
      if (quo_rounds_is_carried (rounds, &send))
        return FALSE;
    }
  return TRUE;
}

static char *
describe (const QuoRounds *rounds, QuoReplay *replay)
{
  guint n_nodes = quo_trace_n_nodes (rounds->trace), n = rounds->contacts->len, n_missed = 0;
  const char *update = rounds->updates->all->len > 1 ? _ ("The last update") : _ ("The update");

  for (guint node = 0; node < n_nodes; node++)
    n_missed
      += rounds->place_of[node] == G_MAXUINT && quo_replay_life (replay, node) != QUO_LIFE_DOWN;
  /* Translators: in these four sentences, %s is “The update” or “The last update”. */
  if (n == n_nodes)
    return g_strdup_printf (ngettext ("%s reaches all %u nodes in %u round.",
                                      "%s reaches all %u nodes in %u rounds.", rounds->last),
                            update, n, rounds->last);
  if (n_missed == 0)
    return g_strdup_printf (_ ("%s reaches %u of %u nodes by round %u, and the others are down."),
                            update, n, n_nodes, rounds->last);
  return g_strdup_printf (has_died_out (rounds, replay)
                            ? _ ("%s reaches %u of %u nodes by round %u, and then dies out.")
                            : _ ("%s reaches %u of %u nodes by round %u, and no more before the "
                                 "run ends."),
                          update, n, n_nodes, rounds->last);
}

/* Says how far the update gets until a partition heals. Returns NULL unless one begins before the
 * last node is informed, and ends while the update spreads. */
static char *
describe_partition (const QuoRounds *rounds)
{
  gboolean is_split = FALSE;

  for (guint32 i = 0; i < quo_trace_length (rounds->trace); i++)
    {
      QuoEvent change;
      guint n = 0;

      if (quo_trace_kind (rounds->trace, i) != QUO_EVENT_LINKS)
        continue;
      quo_trace_read (rounds->trace, i, &change);
      is_split |= change.what == QUO_LINKS_PARTITION;
      if (!is_split || !quo_links_unites (&change))
        continue;
      while (n < rounds->contacts->len && g_array_index (rounds->contacts, QuoContact, n).event < i)
        n++;
      if (n == 0 || n == rounds->contacts->len)
        return NULL;
      return g_strdup_printf (
        ngettext ("A partition heals in round %u, when %u node is informed.",
                  "A partition heals in round %u, when %u nodes are informed.", n),
        quo_rounds_at (rounds, change.time), n);
    }
  return NULL;
}

/**
 * quo_spread_outcome:
 *
 * Returns: (transfer full) (nullable): a translated sentence about the update that the spread view
 *   shows at the end of @run; NULL unless the protocol declares which nodes know an update
 */
char *
quo_spread_outcome (QuoRun *run)
{
  g_return_val_if_fail (run != NULL, NULL);

  g_autoptr (QuoRounds) rounds = quo_rounds_new (run);

  if (rounds == NULL || rounds->contacts->len == 0 || rounds->updates->is_inferred)
    return NULL;

  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);

  quo_rounds_choose (rounds, quo_run_end (run), 0);
  quo_replay_seek_time (replay, quo_run_end (run));

  g_autofree char *outcome = describe (rounds, replay);
  g_autofree char *partition = describe_partition (rounds);

  return partition != NULL ? g_strjoin (" ", partition, outcome, NULL) : g_steal_pointer (&outcome);
}
