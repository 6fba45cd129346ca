/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A site works in cycles. Each of its steps begins and ends here. */

#include "protocol/gossip/gossip-private.h"

/* A timer may fire a hair early on a clock that drifts; the cycle is the one it
 * was set for all the same. */
#define SLACK QUO_MICROSECOND

/* Returns the cycle that @time lies in. Cycles before time 0 count backwards. */
guint32
quo_gossip_cycle_at (const QuoGossipOptions *options,
                     QuoTime                 time)
{
  QuoTime moment = time + SLACK;
  QuoTime cycle = moment / options->interval;

  if (cycle * options->interval > moment)
    cycle--;

  return (guint32) cycle;
}

void
quo_gossip_begin (QuoNode   *node,
                  QuoGossip *self)
{
  guint32 cycle = quo_gossip_cycle_at (quo_gossip_options (node),
                                       quo_node_now (node));

  if ((self->now & QUO_GOSSIP_NEW) != 0)
    {
      QuoGossipEntry *entry;

      for (guint i = 0; (entry = quo_gossip_nth (self, i)) != NULL; i++)
        entry->flags &= (guint8) ~QUO_GOSSIP_FRESH;
    }
  self->now &= QUO_GOSSIP_TIMER_RUNS;
  self->n_sent = 0;
  if (cycle != self->cycle)
    {
      self->cycle = cycle;
      self->n_accepted = 0;
    }
}

static gboolean
has_certificate (QuoGossip *self)
{
  const QuoGossipEntry *entry;

  for (guint i = 0; (entry = quo_gossip_nth (self, i)) != NULL; i++)
    if (entry->key != QUO_GOSSIP_NOTHING && entry->value == QUO_GOSSIP_NOTHING)
      return TRUE;

  return FALSE;
}

/* A site that would neither send nor ask has no cycles. */
gboolean
quo_gossip_needs_timer (QuoNode   *node,
                        QuoGossip *self)
{
  const QuoGossipOptions *options = quo_gossip_options (node);

  if ((options->certificate_life > 0
       || quo_node_has_fault (node, FAULT_DROP_CERTIFICATE_EARLY))
      && has_certificate (self))
    return TRUE;
  if (options->strategy == QUO_GOSSIP_NONE)
    return FALSE;
  if (options->mode != QUO_GOSSIP_MODE_PUSH || options->backup > 0)
    return TRUE;

  return options->strategy == QUO_GOSSIP_RUMOR
         ? quo_node_role (node) == ROLE_INFECTIVE
         : quo_node_role (node) != ROLE_SUSCEPTIBLE;
}

void
quo_gossip_set_timer (QuoNode   *node,
                      QuoGossip *self,
                      gboolean   is_first)
{
  const QuoGossipOptions *options = quo_gossip_options (node);
  QuoTime now = quo_node_now (node);
  QuoTime delay;

  if (options->cycle == QUO_GOSSIP_SYNCHRONOUS)
    {
      QuoTime into = (now + SLACK) % options->interval;

      delay = options->interval - (into < 0 ? into + options->interval : into)
              + SLACK;
    }
  else if (is_first)
    /* The site's cycles have run all along, so the first tick comes at a random
     * moment. */
    delay = (QuoTime) (quo_node_random_unit (node, PURPOSE_TIMER)
                       * (double) options->interval);
  else
    delay = (QuoTime) ((1
                        + options->jitter
                          * (2 * quo_node_random_unit (node, PURPOSE_TIMER) - 1))
                       * (double) options->interval);
  self->now |= QUO_GOSSIP_TIMER_RUNS;
  quo_node_set_timer (node, TIMER_CYCLE, delay);
}

/* Brings its fields and its timer up to date. */
void
quo_gossip_end (QuoNode   *node,
                QuoGossip *self)
{
  gboolean is_running = (self->now & QUO_GOSSIP_TIMER_RUNS) != 0;
  gboolean is_needed;

  if ((self->now & QUO_GOSSIP_NEW) != 0)
    quo_gossip_show (node, self);
  is_needed = quo_gossip_needs_timer (node, self);
  if (is_needed && !is_running)
    quo_gossip_set_timer (node, self, TRUE);
  if (!is_needed && is_running)
    {
      self->now &= (guint8) ~QUO_GOSSIP_TIMER_RUNS;
      quo_node_cancel_timer (node, TIMER_CYCLE);
    }
}
