/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the messages that are drawn between cards. */

#include "diagram/views/network/cards/trips.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/playhead.h"
#include "trace/annotations.h"

#define TRIPS_MAX 90

static gboolean
is_judged (const QuoStaging *staging, guint32 send)
{
  quo_each (const guint32, judged, staging != NULL ? staging->judged : NULL)
    if (*judged == send)
      return TRUE;
  return FALSE;
}

static void
add_trip (QuoDeck *self, GArray *trips, guint32 send, guint32 arrival, gboolean is_faint)
{
  QuoTrace *trace = self->network->trace;
  Trip trip = { .is_faint = is_faint };

  quo_trace_read (trace, send, &trip.send);
  if (trip.send.node == trip.send.to || !quo_deck_has_seat (self, trip.send.node)
      || !quo_deck_has_seat (self, trip.send.to))
    return;
  if (self->is_lesson && is_faint)
    return;
  /* A response that leaves at the last moment belongs to the next step. */
  if (self->is_lesson && trip.send.to >= self->n_nodes && trip.send.time >= self->view->content.to
      && arrival >= self->now)
    {
      self->travelling |= 1U << trip.send.to;
      return;
    }
  for (guint i = 0; i < trips->len; i++)
    if (g_array_index (trips, Trip, i).send.index == send
        && g_array_index (trips, Trip, i).send.peer == arrival)
      return;
  if (trips->len == TRIPS_MAX)
    {
      quo_network_omit (self->frame, _ ("Only some of the messages are drawn."));
      return;
    }
  trip.is_duplicate = arrival != trip.send.peer;
  trip.send.peer = arrival;
  trip.fate = arrival >= self->now                                ? FLYING
              : quo_trace_kind (trace, arrival) == QUO_EVENT_LOSE ? LOST
                                                                  : ARRIVED;
  if (trip.fate == ARRIVED
      && quo_network_omit_if_cut (self->frame, &trip.send, !is_faint && self->has_step))
    return;
  trip.is_judged = trip.fate == ARRIVED && MAX (trip.send.node, trip.send.to) < self->n_nodes
                   && is_judged (self->view->content.staging, send);
  trip.is_beat = quo_relevance_is_periodic (self->levels, send)
                 && quo_network_level (self->levels, self->view, send) < QUO_LEVEL_SUBJECT;
  if (trip.fate == FLYING)
    self->travelling |= 1U << trip.send.node | 1U << trip.send.to;
  if (!is_faint)
    self->involved |= 1U << trip.send.node | 1U << trip.send.to;
  g_array_append_val (trips, trip);
}

static void
add_by_level (QuoDeck *self, GArray *trips, guint32 send, guint32 arrival)
{
  QuoLevel level = quo_network_level (self->levels, self->view, send);

  if (level >= self->view->content.lowest)
    add_trip (self, trips, send, arrival,
              level < (quo_view_is_stepping (self->view) ? QUO_LEVEL_CONTEXT : QUO_LEVEL_SUBJECT)
                && (self->view->content.lowest > QUO_LEVEL_ROUTINE || self->is_lesson
                    || self->view->content.is_presented));
}

/* Whether a freely running picture, such as an exercise's, is at a narration step. */
static gboolean
is_narrated (const QuoDeck *self)
{
  return !self->has_step && self->view->content.is_presented && self->view->content.focus != NULL;
}

/* A step keeps its subject, and the requests and responses of its context. Otherwise only a loss
 * stays for a moment. */
static void
add_ended (QuoDeck *self, GArray *trips)
{
  QuoTrace *trace = self->network->trace;
  QuoTime linger = 2 * quo_trace_index_typical_flight (self->network->index);
  guint32 recent
    = self->is_lesson ? self->now : quo_trace_find (trace, self->view->interaction.time - linger);
  guint32 first = self->has_step ? MIN (self->first, recent) : is_narrated (self) ? 0 : recent;

  for (guint32 i = self->now; i > first && self->now - i < EVENTS_MAX;)
    {
      QuoEventKind kind = quo_trace_kind (trace, --i);
      guint32 send = quo_trace_cause (trace, i);

      if ((kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_LOSE) || send == QUO_NO_EVENT)
        continue;

      /* The response to an earlier operation would seem to answer the latest one. */
      guint who = MAX (quo_trace_node (trace, i), quo_trace_node (trace, send));
      guint32 invoke = who >= self->n_nodes && who < self->n_seats
                         ? quo_network_latest_operation (self->frame, who)
                         : QUO_NO_EVENT;

      if (kind == QUO_EVENT_DELIVER && invoke != QUO_NO_EVENT && i < invoke)
        continue;
      if ((kind == QUO_EVENT_LOSE && i >= recent) || (self->has_step && who >= self->n_nodes)
          || ((self->has_step || is_narrated (self))
              && quo_relevance_level (self->levels, send) == QUO_LEVEL_SUBJECT))
        add_by_level (self, trips, send, i);
    }
}

/* Adds the last request of a person's latest operation, and its response. In a step, that
 * operation must be a subject. */
static void
add_operation (QuoDeck *self, GArray *trips, guint who)
{
  QuoTrace *trace = self->network->trace;
  guint32 invoke = quo_network_latest_operation (self->frame, who);

  if (invoke == QUO_NO_EVENT
      || (self->has_step && quo_relevance_level (self->levels, invoke) != QUO_LEVEL_SUBJECT))
    return;

  guint32 end = MIN (quo_trace_peer (trace, invoke), self->now);
  guint32 reply = quo_network_find_reply (self->frame, invoke);
  QuoPhrase verdict = { .n = 0 };
  gboolean is_faint
    = !self->has_step && !(end < self->now && quo_deck_judge (self, invoke, &verdict))
      && (is_narrated (self) ? quo_relevance_level (self->levels, invoke) != QUO_LEVEL_SUBJECT
                             : end < self->now);

  if (reply != QUO_NO_EVENT)
    add_trip (self, trips, reply, quo_trace_cause (trace, end), is_faint);
  for (guint32 i = MIN (end, invoke + EVENTS_MAX); i-- > invoke;)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_trace_node (trace, i) == who)
      {
        add_trip (self, trips, i, quo_trace_peer (trace, i), is_faint);
        return;
      }
}

/* Beside the Algorithm view, the message that the step handles stays, with those that it sends. */
static void
add_stepped (QuoDeck *self, GArray *trips)
{
  QuoTrace *trace = self->network->trace;

  for (guint32 i = quo_playhead_step (self->network->run, self->view); i < self->now; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_DELIVER)
      add_trip (self, trips, quo_trace_cause (trace, i), i, FALSE);
    else if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      add_trip (self, trips, i, quo_trace_peer (trace, i), FALSE);
  for (guint i = 0; i < trips->len; i++)
    g_array_index (trips, Trip, i).is_stepped = TRUE;
}

/* The order is: the stepped messages, the subject, what is in flight, and then the latest. */
static int
compare_trips (gconstpointer a, gconstpointer b)
{
  const Trip *one = a, *other = b;

  if (one->is_stepped != other->is_stepped)
    return other->is_stepped - one->is_stepped;
  if (one->is_stepped)
    return one->send.index < other->send.index ? -1 : 1;
  if (one->is_faint != other->is_faint || one->is_beat != other->is_beat)
    return one->is_faint + one->is_beat - other->is_faint - other->is_beat;
  if ((one->fate == FLYING) != (other->fate == FLYING))
    return one->fate == FLYING ? -1 : 1;
  return (one->send.index < other->send.index) - (one->send.index > other->send.index);
}

/* Lists the messages to draw, and notes who takes part in the subject. */
GArray *
quo_deck_find_trips (QuoDeck *self)
{
  QuoTrace *trace = self->network->trace;
  GArray *trips = g_array_new (FALSE, FALSE, sizeof (Trip)), *sends = self->network->sends;
  guint32 end = self->now + MIN (quo_trace_length (trace) - self->now, EVENTS_MAX);

  add_stepped (self, trips);
  for (guint who = self->n_nodes; (!self->has_step || self->is_lesson) && who < self->n_seats;
       who++)
    add_operation (self, trips, who);
  for (guint i = 0; i < sends->len; i++)
    add_by_level (self, trips, g_array_index (sends, guint32, i),
                  quo_trace_peer (trace, g_array_index (sends, guint32, i)));
  for (guint32 i = self->now; i < end; i++)
    if (quo_trace_cause (trace, i) < self->now && quo_is_duplicate (trace, i))
      add_by_level (self, trips, quo_trace_cause (trace, i), i);
  add_ended (self, trips);
  g_array_sort (trips, compare_trips);
  return trips;
}

/* Finds how far @trip has come on its route, and gives it a title. For @least, see
 * quo_network_find_end(). */
void
quo_deck_follow_trip (QuoDeck *self, Trip *trip, double least)
{
  QuoNetworkFrame *frame = self->frame;
  const QuoEvent *send = &trip->send;
  g_autoptr (GString) title = g_string_new (NULL);

  trip->is_waiting = trip->fate == FLYING && quo_network_wait_began (frame, send) <= frame->time;
  trip->end = quo_network_find_end (frame, send, trip->route->at, trip->route->n, least);
  /* A duplicate starts behind the original, which may arrive at the same time. */
  trip->share = trip->end * pow (quo_network_progress (frame, send), trip->is_duplicate ? 1.7 : 1);
  quo_network_describe_message (frame, send, trip->is_duplicate, title);
  if (trip->fate == LOST || trip->is_waiting)
    g_string_append_printf (title, ", %s", trip->is_waiting ? _ ("queued") : _ ("lost"));
  trip->title = quo_deck_printf (self, "%s", title->str);
}
