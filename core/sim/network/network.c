/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What becomes of a message: when it arrives, or where and why it is lost. */

#include "base/each.h"
#include "sim/bindings-private.h"
#include "sim/network/link-rules.h"
#include "sim/sim-private.h"
#include "trace/annotations.h"
#include "trace/fault-log.h"
#include "trace/links.h"
#include "trace/trigger.h"

/* Draws of one message, by index within its block of the link's stream. */
enum
{
  DRAW_LATENCY,
  DRAW_LOSS,
  DRAW_DUPLICATE,
  DRAW_TWIN,
  DRAW_PLACE,
  N_DRAWS
};

/* A message's bytes on a link with limited bandwidth: a header, and a word for
 * each value. */
#define HEADER_BYTES 32
#define WORD_BYTES   8

static void
merge_rules (QuoLinkRules        *rules,
             const QuoLinkConfig *link)
{
  if (link->latency != NULL)
    rules->latency = link->latency;
  if (link->loss >= 0)
    rules->loss = link->loss;
  if (link->duplicate >= 0)
    rules->duplicate = link->duplicate;
  if (link->bandwidth >= 0)
    rules->bandwidth = link->bandwidth;
  if (link->is_fifo >= 0)
    rules->is_fifo = link->is_fifo;
  if (link->extra >= 0)
    rules->extra = link->extra;
}

static guint
home_of (QuoSim *self,
         guint   participant)
{
  if (participant < self->n_nodes)
    return participant;

  return self->config->clients[participant - self->n_nodes].home;
}

/* The rules that hold for a link when nothing special was said about it. */
static void
usual_rules (QuoSim       *self,
             guint         from,
             guint         to,
             QuoLinkRules *ret_rules)
{
  const QuoNetworkConfig *network = &self->config->network;

  *ret_rules = g_array_index (self->rules, QuoLinkRules, 0);
  if (network->n_regions > 0)
    {
      guint pair = network->region_of[from] * network->n_regions
                   + network->region_of[to];

      if (network->region_latency[pair] != NULL)
        ret_rules->latency = network->region_latency[pair];
    }
  if ((from >= self->n_nodes || to >= self->n_nodes)
      && home_of (self, from) == home_of (self, to))
    {
      ret_rules->latency = network->client_latency;
      ret_rules->extra = 0;
    }
}

gboolean
quo_network_is_shortcut (QuoSim *self, guint from, guint to)
{
  const QuoDistribution *own = NULL;
  QuoLinkRules usual;

  quo_each (const QuoLinkOverride, override, self->config->network.overrides)
    if (override->from == from && override->to == to && override->link.latency != NULL)
      own = override->link.latency;
  usual_rules (self, from, to, &usual);
  return own != NULL && usual.latency != NULL
         && quo_distribution_quantile (own, 1) < quo_distribution_mean (usual.latency);
}

static QuoLink *
dense_link (QuoSim *self,
            guint   from,
            guint   to)
{
  return &self->links[(gsize) from * self->n_participants + to];
}

static guint
rules_index (QuoSim *self,
             guint   from,
             guint   to)
{
  if (self->links != NULL)
    return dense_link (self, from, to)->rules;
  if (self->sparse_rules != NULL)
    {
      guint64 pair = QUO_PAIR (from, to);

      return GPOINTER_TO_UINT (g_hash_table_lookup (self->sparse_rules, &pair));
    }

  return 0;
}

static void
set_rules (QuoSim             *self,
           guint               from,
           guint               to,
           const QuoLinkRules *rules)
{
  guint index = rules_index (self, from, to);
  guint64 pair = QUO_PAIR (from, to);

  if (index != 0)
    {
      g_array_index (self->rules, QuoLinkRules, index) = *rules;
      return;
    }

  index = self->rules->len;
  g_array_append_vals (self->rules, rules, 1);
  if (self->links != NULL)
    {
      dense_link (self, from, to)->rules = index;
      return;
    }
  if (self->sparse_rules == NULL)
    self->sparse_rules = g_hash_table_new_full (g_int64_hash, g_int64_equal,
                                                g_free, NULL);
  g_hash_table_insert (self->sparse_rules, g_memdup2 (&pair, sizeof pair),
                       GUINT_TO_POINTER (index));
}

/**
 * quo_network_set_link:
 * @self: a simulation
 * @from: participant
 * @to: participant
 * @link: what changes; the latency stays the caller's and must outlive @self
 */
void
quo_network_set_link (QuoSim              *self,
                      guint                from,
                      guint                to,
                      const QuoLinkConfig *link)
{
  guint index = rules_index (self, from, to);
  QuoLinkRules rules;

  if (index != 0)
    rules = g_array_index (self->rules, QuoLinkRules, index);
  else
    usual_rules (self, from, to, &rules);
  merge_rules (&rules, link);
  set_rules (self, from, to, &rules);
}

/* The mean time that the shortest message takes. */
static QuoTime
mean_latency (const QuoLinkRules *rules)
{
  double wait = rules->bandwidth > 0 ? HEADER_BYTES * (double) QUO_SECOND / rules->bandwidth : 0;

  return (QuoTime) MIN ((double) quo_distribution_mean (rules->latency) + (double) rules->extra + wait,
                        (double) QUO_TIME_MAX);
}

static QuoLinkRules
first_rules (QuoSim *self, guint from, guint to)
{
  QuoLinkRules first;

  usual_rules (self, from, to, &first);
  quo_each (const QuoLinkOverride, override, self->config->network.overrides)
    if (override->from == from && override->to == to)
      merge_rules (&first, &override->link);
  return first;
}

void
quo_network_reset_link (QuoSim *self, guint from, guint to)
{
  QuoLinkRules first = first_rules (self, from, to);

  set_rules (self, from, to, &first);
}

/* Whether the settings in @link are worse than those at the start. */
gboolean
quo_network_would_degrade (QuoSim *self, guint from, guint to, const QuoLinkConfig *link)
{
  QuoLinkRules first = first_rules (self, from, to), changed = first;

  merge_rules (&changed, link);
  return changed.loss > first.loss || changed.duplicate > first.duplicate
         || mean_latency (&changed) > mean_latency (&first);
}

/* Returns how much slower a link is than at the start, or its loss if that has risen. */
static gint64
degradation (QuoSim       *self,
             QuoFaultKind  kind,
             guint         from,
             guint         to)
{
  const QuoLinkRules *now = &g_array_index (self->rules, QuoLinkRules, rules_index (self, from, to));
  QuoLinkRules first = first_rules (self, from, to);

  if (kind == QUO_FAULT_LOSS)
    return now->loss > first.loss ? (gint64) (now->loss * 1e6 + .5) : 0;

  return MAX (mean_latency (now) - mean_latency (&first), 0);
}

/* Carries out the "set-link" action that is the present step. */
void
quo_network_change_link (QuoSim          *self,
                         guint            from,
                         guint            to,
                         const QuoAction *action)
{
  quo_network_set_link (self, from, to, &action->link);
  if (!action->is_one_way)
    quo_network_set_link (self, to, from, &action->link);
  for (guint kind = QUO_FAULT_LOSS; kind <= QUO_FAULT_SLOW_LINK; kind <<= 1)
    {
      QuoFaultSpan forth = { kind, .action = self->step, .node = from, .peer = to,
                             .amount = degradation (self, kind, from, to) };
      QuoFaultSpan back = { kind, .action = self->step, .node = to, .peer = from,
                            .amount = action->is_one_way ? -1 : degradation (self, kind, to, from) };

      forth.is_two_way = forth.amount == back.amount;
      quo_trace_announce_fault (self->trace, forth);
      if (!action->is_one_way && !forth.is_two_way)
        quo_trace_announce_fault (self->trace, back);
    }
}

/**
 * quo_network_init:
 * @self: a simulation whose participants are known
 */
void
quo_network_init (QuoSim *self)
{
  const QuoNetworkConfig *network = &self->config->network;
  QuoLinkRules base = { NULL, 0, 0, 0, FALSE, 0 };
  guint n = self->n_participants;

  self->rules = g_array_new (FALSE, FALSE, sizeof (QuoLinkRules));
  merge_rules (&base, &network->base);
  g_array_append_val (self->rules, base);
  self->trace->usual_loss = (gint64) (base.loss * 1e6 + .5);
  self->in_flight = g_array_new (FALSE, FALSE, sizeof (guint32));
  quo_bindings_init (self);
  self->link_seed = quo_stream_key (self->config->seed, QUO_STREAM_LINK, 0, 0);
  if (n <= QUO_DENSE_PARTICIPANTS)
    {
      self->links = g_new0 (QuoLink, (gsize) n * n);
      for (guint from = 0; from < n; from++)
        for (guint to = 0; to < n; to++)
          {
            QuoLinkConfig nothing = { NULL, -1, -1, -1, -1, -1 };

            dense_link (self, from, to)->key =
              quo_stream_key (self->config->seed, QUO_STREAM_LINK, from, to);
            if (network->n_regions > 0 || from >= self->n_nodes
                || to >= self->n_nodes)
              quo_network_set_link (self, from, to, &nothing);
          }
    }

  for (guint i = 0; i < network->overrides->len; i++)
    {
      const QuoLinkOverride *override =
        &g_array_index (network->overrides, QuoLinkOverride, i);

      quo_network_set_link (self, override->from, override->to, &override->link);
    }
}

void
quo_network_clear (QuoSim *self)
{
  g_array_unref (self->rules);
  g_array_unref (self->in_flight);
  g_clear_pointer (&self->bindings, g_array_unref);
  g_clear_pointer (&self->cuts, g_hash_table_unref);
  g_clear_pointer (&self->sparse_rules, g_hash_table_unref);
  g_clear_pointer (&self->sparse_links, g_hash_table_unref);
  g_clear_pointer (&self->tampered, g_hash_table_unref);
  g_free (self->links);
  g_free (self->node_loss);
  g_free (self->groups);
}

/* Returns: whether a message in that direction is lost */
gboolean
quo_network_is_cut (QuoSim *self,
                    guint   from,
                    guint   to)
{
  guint64 pair = QUO_PAIR (from, to);

  if (self->groups != NULL && self->groups[from] != self->groups[to])
    return TRUE;

  return self->cuts != NULL && g_hash_table_contains (self->cuts, &pair);
}

/* A link's memory, where it needs one and has no dense one. */
static QuoLink *
sparse_link (QuoSim *self,
             guint   from,
             guint   to)
{
  guint64 pair = QUO_PAIR (from, to);
  QuoLink *link;

  if (self->sparse_links == NULL)
    self->sparse_links = g_hash_table_new_full (g_int64_hash, g_int64_equal,
                                                g_free, g_free);
  link = g_hash_table_lookup (self->sparse_links, &pair);
  if (link == NULL)
    {
      link = g_new0 (QuoLink, 1);
      g_hash_table_insert (self->sparse_links, g_memdup2 (&pair, sizeof pair),
                           link);
    }

  return link;
}

/* Counts the message @send, and returns whether it is the one that @trap waits for. */
static gboolean
catches (QuoSim  *self,
         QuoTrap *trap,
         guint32  send,
         guint    kind,
         guint    from,
         guint    to)
{
  const gint64 *args = g_array_index (self->config->actions, QuoAction, trap->action).args;

  if (!quo_message_matches (&trap->match, kind, from, to))
    return FALSE;
  if (args[QUO_ARG_MATCHING] == QUO_MATCH_BY_ORIGIN)
    {
      const QuoMessageBinding *binding = quo_bindings_find (self, trap->action);

      trap->duration = binding->delay;
      return binding->send == send;
    }
  if (args[QUO_ARG_MATCHING] == QUO_MATCH_BY_TRIGGER
      && args[QUO_ARG_TRIGGER] != quo_trace_trigger_time (self->trace, send))
    return FALSE;

  return --trap->match.nth == 0;
}

static QuoTamper *
tamper_with (QuoSim *self,
             guint32 send)
{
  QuoTamper *tamper;

  if (self->tampered == NULL)
    self->tampered = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  tamper = g_hash_table_lookup (self->tampered, GUINT_TO_POINTER (send));
  if (tamper == NULL)
    {
      tamper = g_new0 (QuoTamper, 1);
      g_hash_table_insert (self->tampered, GUINT_TO_POINTER (send), tamper);
    }

  return tamper;
}

static void
record_catch (QuoSim        *self,
              const QuoTrap *trap,
              guint32        send,
              guint          to)
{
  QuoFaultSpan fault = {
    trap->kind == QUO_ACTION_DROP ? QUO_FAULT_DROP
    : trap->kind == QUO_ACTION_DUPLICATE ? QUO_FAULT_DUPLICATE : QUO_FAULT_DELAY,
    .action = trap->cause, .node = quo_trace_node (self->trace, send), .peer = to,
    .amount = trap->kind == QUO_ACTION_DELAY ? trap->duration : 0, .send = send,
  };

  self->outcomes.actions[trap->action] = QUO_MISS_NONE;
  if (trap->kind != QUO_ACTION_DELIVER && (trap->kind != QUO_ACTION_DELAY || trap->duration > 0))
    quo_trace_announce_fault (self->trace, fault);
}

/* Does to a message in flight what the script says. */
static void
spring (QuoSim        *self,
        const QuoTrap *trap,
        guint32        send)
{
  switch (trap->kind)
    {
    case QUO_ACTION_DELAY:
      tamper_with (self, send)->delay += trap->duration;
      quo_trace_mark_delayed (self->trace, send);
      break;
    case QUO_ACTION_DUPLICATE:
      tamper_with (self, send)->n_twins++;
      break;
    case QUO_ACTION_HOLD:
      tamper_with (self, send)->is_by_hand = TRUE;
      quo_trace_mark_delayed (self->trace, send);
      break;
    case QUO_ACTION_DELIVER:
      tamper_with (self, send)->is_by_hand = TRUE;
      quo_queue_push (self->queue, self->now, send,
                      QUO_DUE (QUO_DUE_DELIVER, QUO_DUE_EARLY));
      break;
    case QUO_ACTION_DROP:
    default:
      quo_network_lose (self, send, QUO_LOSS_DROPPED);
      break;
    }
}

/* A message that the script has dropped at this very moment still counts. Otherwise "the
 * second message" would depend on the order of the script's lines. */
static gboolean
is_in_flight (QuoSim  *self,
              guint32  send)
{
  guint32 peer = quo_trace_peer (self->trace, send);
  QuoEvent end;

  if (peer == QUO_NO_EVENT)
    return TRUE;
  if (quo_trace_time (self->trace, peer) != self->now
      || quo_trace_kind (self->trace, peer) != QUO_EVENT_LOSE)
    return FALSE;

  quo_trace_read (self->trace, peer, &end);

  return end.what == QUO_LOSS_DROPPED;
}

/* A message that has ended is never in flight again, so each event is examined only until then. */
static void
update_in_flight (QuoSim *self)
{
  GArray *sends = self->in_flight;
  guint n_kept = 0;

  for (guint i = 0; i < sends->len; i++)
    if (is_in_flight (self, g_array_index (sends, guint32, i)))
      g_array_index (sends, guint32, n_kept++) = g_array_index (sends, guint32, i);
  g_array_set_size (sends, n_kept);
  for (; self->n_scanned < quo_trace_length (self->trace); self->n_scanned++)
    if (quo_trace_kind (self->trace, self->n_scanned) == QUO_EVENT_SEND
        && is_in_flight (self, self->n_scanned))
      g_array_append_val (sends, self->n_scanned);
}

/* Returns a bit for a sender and one for a receiver. Negative is any. */
static guint64
end_bits (int from,
          int to)
{
  guint32 senders = from < 0 ? G_MAXUINT32 : 1U << from % 32;
  guint32 receivers = to < 0 ? G_MAXUINT32 : 1U << to % 32;

  return (guint64) senders << 32 | receivers;
}

/**
 * quo_network_trap:
 * @self: a simulation
 * @trap: what is to be done to which message
 *
 * Counts through the messages in flight, then waits for those sent later. Each trap
 * counts for itself.
 */
void
quo_network_trap (QuoSim        *self,
                  const QuoTrap *trap)
{
  QuoTrap rest = *trap;

  update_in_flight (self);
  for (guint i = 0; i < self->in_flight->len; i++)
    {
      QuoEvent send;

      quo_trace_read (self->trace, g_array_index (self->in_flight, guint32, i), &send);
      if (catches (self, &rest, send.index, send.what, send.node, send.to))
        {
          record_catch (self, &rest, send.index, send.to);
          spring (self, &rest, send.index);
          return;
        }
    }

  g_array_append_val (self->traps, rest);
  self->trapped_ends |= end_bits (rest.match.from, rest.match.to);
}

/* Whether the message is dropped. Every trap counts it, also when another one takes
 * it out. */
static gboolean
check_traps (QuoSim *self,
             guint   kind,
             guint   from,
             guint   to,
             guint32 send)
{
  gboolean is_dropped = FALSE;
  guint n_waiting = 0;
  guint64 ends = end_bits ((int) from, (int) to);

  /* The traps of a repeated action pile up if their message is no longer sent. */
  if ((self->trapped_ends & ends) != ends)
    return FALSE;
  self->trapped_ends = 0;
  for (guint i = 0; i < self->traps->len; i++)
    {
      QuoTrap *trap = &g_array_index (self->traps, QuoTrap, i);

      if (!catches (self, trap, send, kind, from, to))
        {
          g_array_index (self->traps, QuoTrap, n_waiting++) = *trap;
          self->trapped_ends |= end_bits (trap->match.from, trap->match.to);
          continue;
        }
      record_catch (self, trap, send, to);
      if (trap->kind == QUO_ACTION_DROP)
        is_dropped = TRUE;
      else
        spring (self, trap, send);
    }
  g_array_set_size (self->traps, n_waiting);
  if (is_dropped)
    quo_queue_push (self->queue, self->now, send,
                    QUO_DUE (QUO_DUE_LOSE, QUO_LOSS_DROPPED));

  return is_dropped;
}

/* What a message of this kind takes: its own latency comes before its link's, as
 * in the model of Bailis et al. 2012, which gives a write, its acknowledgement, a
 * read and its response a distribution each. The link's extra is the way between
 * data centers, which all of them have to go. */
static const QuoDistribution *
latency_of (const QuoSim       *self,
            const QuoLinkRules *rules,
            guint               kind)
{
  QuoDistribution **kinds = self->config->network.kinds;

  if (G_LIKELY (kinds == NULL) || kind >= QUO_MESSAGE_REQUEST
      || kinds[kind] == NULL)
    return rules->latency;

  return kinds[kind];
}

static QuoTime
arrival (QuoSim             *self,
         const QuoLinkRules *rules,
         QuoLink            *link,
         guint               kind,
         guint32             send,
         guint64             bits,
         guint               n_words)
{
  QuoTime drawn = quo_distribution_sample (latency_of (self, rules, kind), bits);
  QuoTime latency = MIN (drawn + rules->extra, QUO_TIME_MAX);
  QuoTime leaves = self->now;

  if (G_UNLIKELY (self->command_latencies != NULL) && quo_command_latency (self, send) >= 0)
    latency = quo_command_latency (self, send);
  if (rules->bandwidth > 0 && link != NULL)
    {
      double bytes = HEADER_BYTES + (double) n_words * WORD_BYTES;

      /* Beyond the longest time all waits are one: they must not overflow. */
      double wait = MIN (bytes * (double) QUO_SECOND / rules->bandwidth,
                         (double) QUO_TIME_MAX);

      leaves = MIN (MAX (leaves, link->free_at) + (QuoTime) wait, 2 * QUO_TIME_MAX);
      link->free_at = leaves;
    }
  if (rules->is_fifo && link != NULL)
    {
      QuoTime time = MAX (leaves + latency, link->last_arrival);

      link->last_arrival = time;
      return time;
    }

  return leaves + latency;
}

/**
 * quo_network_transmit:
 * @self: a simulation
 * @from: participant
 * @to: participant
 * @kind: of message
 * @send: the event
 * @n_words: values in the message
 *
 * Draws what becomes of a message that was just sent. The dice are keyed by link
 * and by the number of messages sent over it, so no other link's are moved.
 */
void
quo_network_transmit (QuoSim  *self,
                      guint    from,
                      guint    to,
                      guint    kind,
                      guint32  send,
                      guint    n_words)
{
  const QuoLinkRules *rules;
  QuoLinkRules usual;
  QuoLink *link = NULL;
  guint64 key;
  guint64 index;
  double loss;
  QuoTime time;
  QuoTime latest = QUO_TIME_NEVER;

  g_assert (from < self->n_participants && to < self->n_participants);
  /* Only a running process sends. */
  g_assert (from >= self->n_nodes || quo_sim_node (self, from)->life == QUO_LIFE_UP);

  self->figures[QUO_FIGURE_SENT]++;
  self->n_sent[kind]++;
  if (self->links != NULL)
    {
      link = dense_link (self, from, to);
      rules = &g_array_index (self->rules, QuoLinkRules, link->rules);
      key = link->key;
      index = (guint64) link->n_messages++ * N_DRAWS;
    }
  else
    {
      guint rule = rules_index (self, from, to);

      usual_rules (self, from, to, &usual);
      rules = rule != 0 ? &g_array_index (self->rules, QuoLinkRules, rule) : &usual;
      if (rules->is_fifo || rules->bandwidth > 0)
        link = sparse_link (self, from, to);
      key = quo_mix64 (self->link_seed ^ QUO_PAIR (from, to));
      index = (from < self->n_nodes ? (guint64) quo_sim_node (self, from)->n_sent++
               : self->clients[from - self->n_nodes].n_draws++) * N_DRAWS;
    }

  if (G_UNLIKELY (self->bindings != NULL))
    {
      /* The message occupies its link only if it is not dropped. */
      QuoLink copy = link != NULL ? *link : (QuoLink) { 0 };

      time = arrival (self, rules, &copy, kind, send, quo_random_at (key, index + DRAW_LATENCY),
                      n_words);
      latest = quo_bindings_offer (self, send, kind, to, time);
    }
  if (G_UNLIKELY (self->traps->len > 0)
      && check_traps (self, kind, from, to, send))
    return;

  time = arrival (self, rules, link, kind, send,
                  quo_random_at (key, index + DRAW_LATENCY), n_words);
  time = MIN (time, latest);
  g_assert (time >= self->now);
  /* A program reaches the implicit services through this link, and those are reliable. */
  if (G_UNLIKELY (from == to) && self->has_current_programs)
    {
      quo_queue_push (self->queue, time, send, QUO_DUE (QUO_DUE_DELIVER, to));
      return;
    }
  loss = MAX (rules->loss, self->extra_loss);
  if (G_UNLIKELY (self->node_loss != NULL))
    loss = MAX (loss, MAX (self->node_loss[from], self->node_loss[to]));
  if (G_UNLIKELY (quo_network_is_cut (self, from, to)))
    {
      quo_queue_push (self->queue, self->now + (time - self->now) / 2, send,
                      QUO_DUE (QUO_DUE_LOSE, QUO_LOSS_CUT));
      return;
    }
  if (loss > 0 && quo_chance (quo_random_at (key, index + DRAW_LOSS), loss))
    {
      double place = .2 + .6 * quo_unit (quo_random_at (key, index + DRAW_PLACE));

      quo_queue_push (self->queue,
                      self->now + (QuoTime) (place * (double) (time - self->now)),
                      send, QUO_DUE (QUO_DUE_LOSE, QUO_LOSS_LOST));
      return;
    }

  quo_queue_push (self->queue, time, send, QUO_DUE (QUO_DUE_DELIVER, to));
  if (rules->duplicate > 0
      && quo_chance (quo_random_at (key, index + DRAW_DUPLICATE), rules->duplicate))
    {
      quo_client_doubt (self, from);
      quo_queue_push (self->queue,
                      arrival (self, rules, link, kind, send,
                               quo_random_at (key, index + DRAW_TWIN), n_words),
                      send, QUO_DUE (QUO_DUE_DELIVER_TWIN, 0));
    }
}

/**
 * quo_network_partition:
 * @self: a simulation
 * @groups: (transfer full): the side of every participant
 * @cause: event that brings it about, or %QUO_NO_EVENT
 *
 * Only participants of one side reach each other from now on.
 */
void
quo_network_partition (QuoSim  *self,
                       guint32 *groups,
                       guint32  cause)
{
  g_free (self->groups);
  self->groups = groups;
  /* Adjoining faults leave the network whole for no time. */
  if (self->plain_heal != 0 && quo_trace_time (self->trace, self->plain_heal) == self->now)
    quo_trace_mark_void (self->trace, self->plain_heal);
  self->n_partitions++;
  quo_sim_append (self, QUO_EVENT_LINKS, G_MAXUINT, cause);
  quo_links_record (self->trace, QUO_LINKS_PARTITION);
  for (guint i = 0; i < self->n_participants; i++)
    quo_trace_put (self->trace, groups[i]);
}

/* Adjoining cuts restore their link for no time. */
static void
void_restoration (QuoSim *self,
                  guint   from,
                  guint   to)
{
  for (guint32 i = quo_trace_length (self->trace);
       self->now > 0 && i-- > 0 && quo_trace_time (self->trace, i) == self->now;)
    {
      QuoEvent event;

      if (quo_trace_kind (self->trace, i) != QUO_EVENT_LINKS)
        continue;
      quo_trace_read (self->trace, i, &event);
      if (event.what == QUO_LINKS_RESTORE && event.values[0] == from && event.values[1] == to)
        quo_trace_mark_void (self->trace, i);
    }
}

/**
 * quo_network_cut:
 * @self: a simulation
 * @from: participant
 * @to: participant
 * @is_cut: cut or restore this one direction
 * @cause: event that brings it about, or %QUO_NO_EVENT
 */
void
quo_network_cut (QuoSim   *self,
                 guint     from,
                 guint     to,
                 gboolean  is_cut,
                 guint32   cause)
{
  guint64 pair = QUO_PAIR (from, to);

  g_assert (from < self->n_participants && to < self->n_participants);

  if (self->cuts == NULL)
    self->cuts = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  if (is_cut)
    {
      g_hash_table_add (self->cuts, g_memdup2 (&pair, sizeof pair));
      void_restoration (self, from, to);
    }
  else if (!g_hash_table_remove (self->cuts, &pair))
    quo_trace_mark_void (self->trace, quo_trace_length (self->trace));
  if (g_hash_table_size (self->cuts) == 0)
    g_clear_pointer (&self->cuts, g_hash_table_unref);
  quo_sim_append (self, QUO_EVENT_LINKS, G_MAXUINT, cause);
  quo_links_record (self->trace, is_cut ? QUO_LINKS_CUT : QUO_LINKS_RESTORE);
  quo_trace_put (self->trace, from);
  quo_trace_put (self->trace, to);
}

/**
 * quo_network_set_loss:
 * @self: a simulation
 * @node: whose links lose messages, or %QUO_ALL_NODES
 * @share: of the messages, 0 .. 1; 0 ends it
 * @cause: event that brings it about, or %QUO_NO_EVENT
 *
 * A spell of loss, where the link's own is not higher.
 */
void
quo_network_set_loss (QuoSim  *self,
                      guint    node,
                      double   share,
                      guint32  cause)
{
  g_assert (node == QUO_ALL_NODES || node < self->n_nodes);
  g_assert (share >= 0 && share <= 1);

  quo_sim_append (self, QUO_EVENT_LINKS, G_MAXUINT, cause);
  quo_trace_put (self->trace, node == QUO_ALL_NODES ? QUO_LINKS_LOSS : QUO_LINKS_NODE_LOSS);
  quo_trace_put (self->trace, (gint64) (share * 1e6 + .5));
  if (node == QUO_ALL_NODES)
    {
      self->extra_loss = share;
      self->n_losses++;
      return;
    }

  quo_trace_put (self->trace, node);
  if (self->node_loss == NULL)
    self->node_loss = g_new0 (double, self->n_participants);
  self->node_loss[node] = share;
  quo_sim_record (self, node)->n_losses++;
}

/**
 * quo_network_heal:
 * @self: a simulation
 * @cause: event that brings it about, or %QUO_NO_EVENT
 *
 * Ends the partition and every cut.
 */
void
quo_network_heal (QuoSim  *self,
                  guint32  cause)
{
  if (self->groups != NULL && self->cuts == NULL)
    self->plain_heal = quo_trace_length (self->trace);
  g_clear_pointer (&self->groups, g_free);
  g_clear_pointer (&self->cuts, g_hash_table_unref);
  self->n_partitions++;
  quo_sim_append (self, QUO_EVENT_LINKS, G_MAXUINT, cause);
  quo_links_record (self->trace, QUO_LINKS_HEAL);
}

/**
 * quo_network_lose:
 * @self: a simulation
 * @send: a message in flight
 * @reason: why it is lost
 *
 * Records that the message is lost here and now.
 */
void
quo_network_lose (QuoSim  *self,
                  guint32  send,
                  QuoLoss  reason)
{
  guint32 event;
  QuoEvent message;

  if (quo_trace_peer (self->trace, send) != QUO_NO_EVENT)
    return;

  quo_trace_read (self->trace, send, &message);
  g_assert (message.kind == QUO_EVENT_SEND && message.time <= self->now);
  g_assert (reason != QUO_LOSS_DOWN || quo_sim_node (self, message.to)->life == QUO_LIFE_DOWN);
  event = quo_sim_append (self, QUO_EVENT_LOSE, message.to, send);
  quo_trace_put (self->trace, reason);
  quo_trace_set_peer (self->trace, send, event);
  self->figures[QUO_FIGURE_LOST]++;
  /* A message is lost at most once. */
  g_assert (self->figures[QUO_FIGURE_LOST] <= self->figures[QUO_FIGURE_SENT]);
}

/* Loses every message of the crashed node @sender that has not been delivered. */
void
quo_network_lose_unsent (QuoSim *self,
                         guint   sender)
{
  g_assert (quo_sim_node (self, sender)->life == QUO_LIFE_DOWN);
  update_in_flight (self);
  quo_each (const guint32, send, self->in_flight)
    if (quo_trace_node (self->trace, *send) == sender)
      quo_network_lose (self, *send, QUO_LOSS_UNSENT);
}

/**
 * quo_client_doubt:
 * @self: a simulation
 * @participant: who sent a message of which there is a second copy now
 *
 * Of a client's request one copy may be refused and the other take effect.
 */
void
quo_client_doubt (QuoSim *self,
                  guint   participant)
{
  if (participant >= self->n_nodes)
    self->clients[participant - self->n_nodes].is_unsure = TRUE;
}
