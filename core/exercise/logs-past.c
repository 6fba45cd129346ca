/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rules show that logs are unreachable, and only a search shows that they are reachable. */

#include "exercise/logs-past.h"

#include "base/each.h"

/* Returns the number of entries before the first one of @term or a later term. */
static guint
count_before (QuoLogPrefix log, guint term)
{
  guint n = 0;

  while (n < log.length && log.terms[n] < term)
    n++;
  return n;
}

static gboolean
find_decrease (QuoLogPrefix log, QuoLogFlaw *flaw)
{
  flaw->kind = QUO_LOG_FLAW_DECREASE;
  for (flaw->nth = 2; flaw->nth <= log.length; flaw->nth++)
    if (log.terms[flaw->nth - 1] < log.terms[flaw->nth - 2])
      return TRUE;
  return FALSE;
}

/* After their first difference, two logs have no term in common: its one leader wrote all its
 * entries into one log (Raft, figure 3, Election Safety and Log Matching). */
static gboolean
find_conflict (QuoLogPrefix log, QuoLogPrefix other, QuoLogFlaw *flaw)
{
  guint n_common = quo_log_prefix_common (log, other);

  flaw->kind = QUO_LOG_FLAW_MISMATCH;
  flaw->other_nth = n_common + 1;
  for (flaw->nth = n_common + 1; flaw->nth <= MIN (log.length, other.length); flaw->nth++)
    if (log.terms[flaw->nth - 1] == other.terms[flaw->nth - 1])
      return TRUE;
  flaw->kind = QUO_LOG_FLAW_TWO_LEADERS;
  for (flaw->nth = n_common + 1; flaw->nth <= log.length; flaw->nth++)
    {
      guint term = log.terms[flaw->nth - 1];

      flaw->other_nth = count_before (other, term) + 1;
      if (flaw->other_nth > n_common && flaw->other_nth <= other.length
          && other.terms[flaw->other_nth - 1] == term)
        return TRUE;
    }
  return FALSE;
}

/* Each log is compared with the flawless ones before it, beginning with the leader's. Returns
 * those. */
static QuoServerSet
find_flaws (const QuoGivenLogs *logs, GArray *flaws)
{
  g_autoptr (GArray) flawless = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoServerSet servers = 0;

  for (guint i = 0; i < logs->n_servers; i++)
    {
      QuoLogFlaw flaw = { .server = (i + (guint) MAX (logs->leader, 0)) % logs->n_servers };
      QuoLogPrefix log = quo_given_log (logs, flaw.server);
      gboolean has_flaw = find_decrease (log, &flaw);

      for (guint k = 0; k < flawless->len && !has_flaw; k++)
        {
          flaw.other = g_array_index (flawless, guint, k);
          has_flaw = find_conflict (log, quo_given_log (logs, flaw.other), &flaw);
        }
      if (has_flaw)
        g_array_append_val (flaws, flaw);
      else
        g_array_append_val (flawless, flaw.server);
    }
  quo_each (const guint, server, flawless)
    servers |= quo_server_bit (*server);
  return servers;
}

static void
add_known_term (GArray *known, guint term, QuoLogPrefix log)
{
  guint at = known->len;

  while (at > 0 && g_array_index (known, QuoLogsTerm, at - 1).term >= term)
    at--;
  if (at == known->len || g_array_index (known, QuoLogsTerm, at).term != term)
    g_array_insert_vals (known, at, &(QuoLogsTerm){ term, .n_inherited = count_before (log, term) },
                         1);

  QuoLogsTerm *entry = &g_array_index (known, QuoLogsTerm, at);

  if (log.length > entry->log.length)
    entry->log = log;
}

/* Returns a QuoLogsTerm, with only its number and log, for each term that must have had a leader. */
static GArray *
list_known_terms (const QuoGivenLogs *logs)
{
  GArray *known = g_array_new (FALSE, FALSE, sizeof (QuoLogsTerm));

  for (guint server = 0; server < logs->n_servers; server++)
    for (QuoLogPrefix log = quo_given_log (logs, server); log.length > 0; log.length--)
      add_known_term (known, quo_log_prefix_term (log), log);
  if (logs->leader >= 0)
    add_known_term (known, logs->leader_term, quo_given_log (logs, (guint) logs->leader));
  return known;
}

/* Whether a leader after the @nth known one can have replicated @entry. One that has left no entry
 * may have led any unused term. */
static gboolean
may_arrive_later (const QuoGivenLogs *logs, const GArray *known, guint nth, QuoLogPrefix entry)
{
  const QuoLogsTerm *terms = (gconstpointer) known->data;

  for (guint i = nth + 1; logs->leader >= 0 && i < known->len; i++)
    if (terms[i].term > terms[i - 1].term + 1 || quo_log_prefix_contains (terms[i].log, entry))
      return TRUE;
  return logs->leader < 0;
}

/* An entry of an earlier term that still exists was on some server at the election, and conflicting
 * entries were on different servers. The other copies count only if they cannot be later ones. */
static QuoLostTerm
count_refusals (const QuoGivenLogs *logs, const GArray *known, guint nth)
{
  const QuoLogsTerm *term = &g_array_index (known, QuoLogsTerm, nth);
  QuoLostTerm lost = { term->term, quo_log_prefix_cut (term->log, term->n_inherited) };
  QuoLogPrefix earlier[QUO_GIVEN_SERVERS_MAX];

  for (guint i = 0; i < logs->n_servers; i++)
    {
      earlier[i] = quo_given_log (logs, i);
      earlier[i].length = count_before (earlier[i], term->term);

      gboolean has_entry
        = count_before (quo_given_log (logs, i), term->term + 1) > earlier[i].length;

      if (has_entry || ((int) i == logs->leader && term->term == logs->leader_term))
        lost.holders |= quo_server_bit (i);
    }
  for (guint i = 0; i < logs->n_servers; i++)
    {
      gboolean is_copy = FALSE;

      for (guint k = 0; k < logs->n_servers; k++)
        is_copy |= quo_log_prefix_contains (earlier[k], earlier[i])
                   && (k < i || earlier[k].length > earlier[i].length);
      if (quo_log_prefix_is_newer (earlier[i], lost.log)
          && !(is_copy && may_arrive_later (logs, known, nth, earlier[i])))
        lost.newer |= quo_server_bit (i);
    }
  return lost;
}

/* An empty log refuses no vote, so it stands in the way of no other log. */
static gboolean
can_reach_alone (const QuoGivenLogs *logs, QuoServerSet servers)
{
  g_autofree QuoGivenLogs *rest = g_memdup2 (logs, sizeof *logs); /* it borrows the names */

  for (guint i = 0; i < logs->n_servers; i++)
    if (!quo_server_set_has (servers, i))
      rest->servers[i].length = 0;
  if (logs->leader >= 0 && !quo_server_set_has (servers, (guint) logs->leader))
    rest->leader = -1;

  g_autoptr (GArray) known = list_known_terms (rest);
  g_autoptr (GArray) terms = g_array_new (FALSE, FALSE, sizeof (QuoLogsTerm));

  return quo_logs_search_terms (rest, known, terms);
}

/* The result refers to @logs. */
QuoLogsPast
quo_logs_past_find (const QuoGivenLogs *logs)
{
  QuoLogsPast self = { QUO_VERDICT_VIOLATED, g_array_new (FALSE, FALSE, sizeof (QuoLogFlaw)),
                       .terms = g_array_new (FALSE, FALSE, sizeof (QuoLogsTerm)) };

  self.flawless = find_flaws (logs, self.flaws);
  if (self.flaws->len > 0)
    {
      self.reaches_flawless = can_reach_alone (logs, self.flawless);
      return self;
    }

  g_autoptr (GArray) known = list_known_terms (logs);

  for (guint i = 0; i < known->len; i++)
    {
      QuoLostTerm lost = count_refusals (logs, known, i);

      if (logs->n_servers - quo_server_set_size (lost.newer) < quo_given_logs_majority (logs))
        {
          self.lost = lost;
          return self;
        }
    }
  self.verdict
    = quo_logs_search_terms (logs, known, self.terms) ? QUO_VERDICT_HOLDS : QUO_VERDICT_UNDECIDED;
  return self;
}

void
quo_logs_past_clear (QuoLogsPast *self)
{
  g_clear_pointer (&self->flaws, g_array_unref);
  g_clear_pointer (&self->terms, g_array_unref);
}
