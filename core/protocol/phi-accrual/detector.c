/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node sends heartbeats, and judges each neighbour by the heartbeats that arrive. */

#include "protocol/phi-accrual/phi-private.h"

typedef struct
{
  gint64 phi;
  gint64 mean;
  gint64 deviation;
} Estimate;

typedef struct
{
  gint64 peer;
  gint64 silence;
} PeerNote;

static gboolean
is_suspected (QuoNode *node,
              guint    index)
{
  return quo_table_get (quo_node_table (node, FIELD_SUSPECTS), index) != NULL;
}

static void
free_peer (gpointer peer)
{
  g_array_unref (((Peer *) peer)->window.gaps);
  g_free (peer);
}

void
quo_phi_clear (gpointer state)
{
  quo_map_clear_full (&((Detector *) state)->peers, free_peer);
}

/* Works out a peer's phi, and suspects the peer at the threshold (Hayashibara et al.
 * 2004). Returns phi as an interned text. */
gint64
quo_phi_judge (QuoNode  *node,
               Detector *self,
               guint     index)
{
  const Options *options = quo_node_options (node);
  Peer *peer = quo_map_lookup (&self->peers, index);
  QuoTime now = quo_node_now (node);
  QuoTime silence = now - peer->heard_at;
  guint phi = quo_phi_tenths (&peer->window, options, silence);
  Estimate estimate;
  char text[16];

  g_snprintf (text, sizeof text, "%u.%u", phi / 10, phi % 10);
  estimate = (Estimate) {
    .phi = quo_node_intern (node, text),
    .mean = (gint64) quo_phi_mean (&peer->window),
    .deviation = (gint64) quo_phi_deviation (&peer->window, options),
  };
  quo_node_set_row (node, FIELD_PEERS, index, &estimate);

  peer->suspect_at = peer->heard_at
                     + quo_phi_silence (&peer->window, options, options->threshold);
  if (is_suspected (node, index)
      || (peer->latest.number == 0 && quo_node_has_fault (node, FAULT_WAIT_FOR_FIRST)))
    peer->suspect_at = QUO_TIME_NEVER;
  if (now >= peer->suspect_at)
    {
      peer->suspect_at = QUO_TIME_NEVER;
      quo_node_set_row (node, FIELD_SUSPECTS, index, NULL);
      quo_node_set (node, FIELD_ROLE, ROLE_SUSPECTING);
      quo_node_note (node, NOTE_SUSPECTED, &(PeerNote) { index, silence });
      quo_node_tell (node, &(Fact) { FACT_SUSPECTED, index, now });
    }
  quo_node_tell (node, &(Fact) { FACT_JUDGED, index, now, .phi = phi });

  return estimate.phi;
}

/* Sets the timer to the moment at which the next peer reaches the threshold. */
static void
set_alarm (QuoNode  *node,
           Detector *self)
{
  QuoTime first = QUO_TIME_NEVER;

  for (guint i = 0; i < quo_node_n_neighbours (node); i++)
    {
      const Peer *peer = quo_map_lookup (&self->peers, quo_node_neighbour (node, i));

      first = MIN (first, peer->suspect_at);
    }

  /* A drifting clock rounds, so a shorter wait might not move it at all. */
  if (first != QUO_TIME_NEVER)
    quo_node_set_timer (node, TIMER_THRESHOLD,
                        MAX (first - quo_node_now (node), QUO_MICROSECOND));
  else
    quo_node_cancel_timer (node, TIMER_THRESHOLD);
}

void
quo_phi_judge_all (QuoNode  *node,
                   Detector *self)
{
  for (guint i = 0; i < quo_node_n_neighbours (node); i++)
    quo_phi_judge (node, self, quo_node_neighbour (node, i));
  set_alarm (node, self);
}

/* Each window begins with a guess, so a peer that is never heard is suspected too. */
void
quo_phi_watch (QuoNode  *node,
               Detector *self)
{
  const Options *options = quo_node_options (node);

  for (guint i = 0; i < quo_node_n_neighbours (node); i++)
    {
      guint index = quo_node_neighbour (node, i);
      Peer *peer = quo_map_ensure (&self->peers, index, sizeof *peer);

      peer->heard_at = quo_node_now (node);
      peer->window.gaps = g_array_new (FALSE, FALSE, sizeof (double));
      quo_phi_add_gap (&peer->window, options, (double) options->heartbeat_interval);
      self->n_gaps++;
      quo_node_tell (node, &(Fact) { FACT_WATCHED, index, peer->heard_at });
    }
  quo_phi_judge_all (node, self);
}

static void
trust (QuoNode *node,
       guint    index,
       QuoTime  silence)
{
  g_assert (quo_node_role (node) == ROLE_SUSPECTING);
  quo_node_remove_row (node, FIELD_SUSPECTS, index);
  if (quo_table_n_rows (quo_node_table (node, FIELD_SUSPECTS)) == 0)
    quo_node_set (node, FIELD_ROLE, ROLE_TRUSTING);
  quo_node_note (node, NOTE_TRUSTED, &(PeerNote) { index, silence });
}

/* Akka discards every gap that led to suspicion, and Cassandra every long gap. Requiring both
 * keeps the tail of the distribution, on which the meaning of phi depends. After a pause of this
 * node, a heartbeat can arrive before the overdue timer fires, and the backlog arrives at once. */
static gboolean
is_outage (QuoNode    *node,
           const Peer *peer,
           guint       index,
           QuoTime     gap)
{
  const Options *options = quo_node_options (node);

  if (gap == 0)
    return peer->had_outage;

  return (is_suspected (node, index) || quo_node_now (node) >= peer->suspect_at)
         && (double) gap > OUTAGE_INTERVALS * (double) options->heartbeat_interval;
}

void
quo_phi_on_heartbeat (QuoNode         *node,
                      Detector        *self,
                      guint            from,
                      const Heartbeat *heartbeat)
{
  Peer *peer = quo_map_lookup (&self->peers, from);
  QuoTime now = quo_node_now (node);
  gboolean is_same_life, is_new;
  QuoTime gap;

  /* Links go both ways, so every sender is watched. */
  g_assert (peer != NULL && heartbeat->number > 0);
  quo_node_tell (node, &(Fact) { FACT_HEARD, from, now, *heartbeat });

  /* A copy, or a heartbeat that was overtaken, is no new sign of life. */
  is_same_life = heartbeat->incarnation == peer->latest.incarnation;
  is_new = is_same_life ? heartbeat->number > peer->latest.number
                        : heartbeat->incarnation > peer->latest.incarnation;
  if (!is_new && !quo_node_has_fault (node, FAULT_COUNT_OLD_HEARTBEATS))
    return;

  /* The time that a peer was down or unreachable says nothing about the usual gaps. */
  gap = MAX (now - peer->heard_at, 0);
  peer->had_outage = is_outage (node, peer, from, gap);
  if ((is_same_life && !peer->had_outage)
      || (peer->latest.number > 0 && quo_node_has_fault (node, FAULT_COUNT_DOWNTIME)))
    {
      g_assert (self->n_gaps >= peer->window.gaps->len);
      self->n_gaps -= peer->window.gaps->len;
      quo_phi_add_gap (&peer->window, quo_node_options (node), (double) gap);
      self->n_gaps += peer->window.gaps->len;
    }
  peer->latest = *heartbeat;
  peer->heard_at = now;
  if (is_suspected (node, from) && !quo_node_has_fault (node, FAULT_SUSPECT_FOR_EVER))
    trust (node, from, gap);
  quo_phi_judge (node, self, from);
  set_alarm (node, self);
}

void
quo_phi_beat (QuoNode  *node,
              Detector *self)
{
  const Options *options = quo_node_options (node);
  Heartbeat heartbeat = {
    .incarnation = quo_node_get (node, FIELD_INCARNATION), .number = ++self->n_sent
  };

  g_assert (heartbeat.incarnation >= 1);
  for (guint i = 0; i < quo_node_n_neighbours (node); i++)
    quo_node_send (node, quo_node_neighbour (node, i), MESSAGE_HEARTBEAT, &heartbeat);
  quo_node_set_timer (node, TIMER_HEARTBEAT, options->heartbeat_interval);
}
