/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the turns and events of a story: first what is required, then what the budget allows. */

#include "story/story-private.h"

#include "sim/trace-annotations.h"

/* Turns that are not required are told up to this number. */
#define TURNS_MAX 6

/* However much is required, this many more turns and this much more cost may explain it. */
#define SPARE_TURNS  4
#define SPARE_BUDGET 24

/* Details that no caption needs are added up to this part of the budget, in percent. */
#define DETAIL_SHARE 80

/* So many exchanges of one turn, or of the rest of the period, are considered. */
#define EXCHANGES_MAX 24

/* So few further messages take less attention than a footnote that counts them. */
#define REMAINDER_MAX 4

static void
cover (QuoTeller *self, guint32 event)
{
  self->story->first
    = MIN (self->story->first, MAX (quo_event_moment (self->trace, event), self->first));
  self->story->end = MAX (self->story->end, event + 1);
}

/* The lanes themselves show a change of leader or of a value, so only its message is added. */
static void
add_turn_event (QuoTeller *self, const QuoTurn *turn, guint32 event)
{
  QuoClaimKind kind = turn->claim.kind;

  if (kind == QUO_CLAIM_TAKEOVER || kind == QUO_CLAIM_STEP_DOWN || kind == QUO_CLAIM_UPDATE)
    quo_group_add (self, quo_event_trigger (self->trace, event), QUO_LEVEL_SUBJECT);
  else
    quo_group_add_whole (self, event);
}

static gboolean
keep_turn (QuoTeller *self, QuoTurn *turn, guint budget)
{
  QuoStory *story = self->story;
  guint32 first = story->first, end = story->end;

  if (turn->claim.kind != QUO_CLAIM_STEP)
    cover (self, turn->end - 1);
  for (guint i = 0; i < turn->events->len; i++)
    add_turn_event (self, turn, QUO_EVENT_AT (turn->events, i));
  turn->is_kept = quo_teller_take (self, budget);
  if (!turn->is_kept)
    {
      story->first = first;
      story->end = end;
    }
  return turn->is_kept;
}

/* A narration step that exceeds the budget keeps its latest exchanges. */
static void
require_step (QuoTeller *self, QuoTurn *turn)
{
  g_auto (QuoMap) seen = { 0 };

  if (keep_turn (self, turn, self->budget + SPARE_BUDGET))
    return;
  turn->is_kept = TRUE;
  for (guint i = turn->events->len; i-- > 0 && seen.len < EXCHANGES_MAX;)
    {
      guint32 root = quo_relevance_exchange (self->levels, QUO_EVENT_AT (turn->events, i));

      if (!quo_map_set (&seen, root, TRUE))
        continue;
      for (guint k = 0; k <= i; k++)
        if (quo_relevance_exchange (self->levels, QUO_EVENT_AT (turn->events, k)) == root)
          quo_group_add_whole (self, QUO_EVENT_AT (turn->events, k));
      if (!quo_teller_take (self, self->budget + SPARE_BUDGET) && seen.len == 1)
        {
          quo_group_add_whole (self, QUO_EVENT_AT (turn->events, i));
          quo_teller_take (self, QUO_NO_BUDGET);
        }
    }
}

/* Adds the message that causes each change of a value. A request of the script comes with its operation. */
static void
add_value_causes (QuoTeller *self, QuoLevel level)
{
  for (guint i = 0; i < self->changes->len; i++)
    {
      guint32 delivery = QUO_CHANGE (self, i)->delivery;
      guint32 send = delivery != QUO_NO_EVENT ? quo_trace_cause (self->trace, delivery) : delivery;

      if (send != QUO_NO_EVENT && quo_trace_node (self->trace, send) >= self->n_nodes)
        {
          if (self->story->is_short
              || quo_teller_is_scripted (self, quo_relevance_exchange (self->levels, send)))
            quo_group_add_whole (self, send);
        }
      else if (!quo_map_contains (&self->picks, send))
        quo_group_add (self, send,
                       self->is_period_fixed && send < self->story->first ? QUO_LEVEL_CONTEXT
                                                                          : level);
    }
}

static void
take_required (QuoTeller *self)
{
  const guint steps = QUO_KINDS (TIMEOUT) | QUO_KINDS (SYNC) | QUO_KINDS (ACTION);

  for (guint i = 0; i < self->evidence->len; i++)
    {
      guint32 event = QUO_EVENT_AT (self->evidence, i);

      cover (self, event);
      if (!quo_teller_is (self, event, steps))
        quo_group_add_whole (self, event);
    }
  for (guint32 i = self->first; self->story->is_short && i < self->end; i++)
    if (quo_teller_is_scripted (self, i)
        || (quo_teller_is (self, i, QUO_KINDS_FAULT) && !quo_trace_is_void (self->trace, i)))
      quo_group_add_whole (self, i);
  for (guint i = 0; i < self->changes->len; i++)
    cover (self, QUO_CHANGE (self, i)->event);
  add_value_causes (self, QUO_LEVEL_SUBJECT);
  quo_teller_take (self, QUO_NO_BUDGET);
  quo_teller_limit_lanes (self);
  for (guint i = self->turns->len; i-- > 0;)
    {
      QuoTurn *turn = QUO_TURN (self, i);

      if (!turn->is_required && i != self->decisive)
        continue;
      if (turn->claim.kind == QUO_CLAIM_STEP)
        require_step (self, turn);
      else
        keep_turn (self, turn, QUO_NO_BUDGET);
    }
  quo_teller_limit_lanes (self);
}

/* Adds what leads to the events of a turn. A narration step gets that only for its operations, and for the scripted ones to which its messages belong. */
static void
explain_turn (QuoTeller *self, const QuoTurn *turn)
{
  for (guint i = turn->events->len; turn->is_kept && i-- > 0;)
    {
      guint32 event = QUO_EVENT_AT (turn->events, i);

      if (turn->claim.kind == QUO_CLAIM_STEP && !quo_teller_is (self, event, QUO_KINDS (INVOKE)))
        {
          event = quo_relevance_exchange (self->levels, event);
          if (!quo_teller_is (self, event, QUO_KINDS (INVOKE))
              || !quo_teller_is_scripted (self, event))
            continue;
          quo_group_add_whole (self, event);
        }
      quo_group_add_causes (self, event);
      quo_teller_take (self, self->budget);
    }
}

/* Adds what leads to the updates that neither an operation nor a periodic message explains. */
static void
explain_repairs (QuoTeller *self)
{
  for (guint i = 0; self->story->is_short && i < self->changes->len; i++)
    {
      guint32 send = quo_event_trigger (self->trace, QUO_CHANGE (self, i)->event);

      if (send == QUO_NO_EVENT || quo_relevance_is_periodic (self->levels, send)
          || quo_teller_is (self, quo_relevance_exchange (self->levels, send), QUO_KINDS (INVOKE)))
        continue;
      quo_group_add_causes (self, send);
      quo_teller_take (self, self->budget);
    }
}

/* Adds the rest of the exchanges that a turn's events belong to; of a focus, only commands and periodic rounds. */
static void
complete_turn (QuoTeller *self, const QuoTurn *turn)
{
  g_auto (QuoMap) seen = { 0 };

  for (guint i = turn->events->len; turn->is_kept && i-- > 0 && seen.len < EXCHANGES_MAX;)
    {
      guint32 event = QUO_EVENT_AT (turn->events, i);
      guint32 root = quo_relevance_exchange (self->levels, event);

      if ((turn->has_focus && !quo_teller_is (self, root, QUO_KINDS (COMMAND))
           && (!quo_teller_is (self, event, QUO_KINDS (SEND))
               || !quo_relevance_is_periodic (self->levels, event)))
          || (turn->claim.kind == QUO_CLAIM_TAKEOVER && quo_trace_n_clients (self->trace) > 0)
          || !quo_map_set (&seen, root, TRUE))
        continue;
      quo_group_add_exchange (self, event);
      quo_teller_take (self, self->budget);
    }
}

/* Visits the turns from the decisive one outwards. */
static void
visit_turns (QuoTeller *self, void (*visit) (QuoTeller *, const QuoTurn *))
{
  for (guint distance = 0; distance < self->turns->len; distance++)
    {
      if (distance <= self->decisive)
        visit (self, QUO_TURN (self, self->decisive - distance));
      if (distance > 0 && self->decisive + distance < self->turns->len)
        visit (self, QUO_TURN (self, self->decisive + distance));
    }
}

/* Returns whether the turn is told. @n_left counts down. */
static gboolean
offer_turn (QuoTeller *self, guint nth, guint *n_left)
{
  QuoTurn *turn = QUO_TURN (self, nth);

  if (turn->is_kept || *n_left == 0)
    return turn->is_kept;
  /* An operation without the messages that it waits for would look like a local one. */
  if (turn->claim.kind == QUO_CLAIM_OPERATION)
    quo_group_add_causes (self, turn->claim.event);
  if (!keep_turn (self, turn, self->budget))
    return FALSE;
  --*n_left;
  if (!self->story->is_narrated)
    explain_turn (self, turn);
  return TRUE;
}

/* Offers the turns between the required ones, and then those before and after them. */
static void
offer_turns (QuoTeller *self)
{
  guint first = self->decisive, last = self->decisive, n_kept = 0;

  for (guint i = 0; i < self->turns->len; i++)
    if (QUO_TURN (self, i)->is_kept)
      {
        first = MIN (first, i);
        last = MAX (last, i);
        n_kept++;
      }

  /* An author's last mark ends the figure, and an earlier one begins it. */
  guint lowest = first < last && QUO_TURN (self, first)->is_marked ? first : 0;
  guint end = QUO_TURN (self, last)->is_marked ? last + 1 : self->turns->len;
  guint n_left = MAX (TURNS_MAX, n_kept + (self->story->is_short ? SPARE_TURNS : 1)) - n_kept;

  for (guint i = last; i-- > first;)
    if (QUO_TURN (self, i)->claim.kind == QUO_CLAIM_FAULT
        || QUO_TURN (self, i)->claim.kind == QUO_CLAIM_TAKEOVER)
      offer_turn (self, i, &n_left);
  for (guint i = last; i-- > first && last - i < EXCHANGES_MAX;)
    offer_turn (self, i, &n_left);
  /* A finding or a conclusion is explained by what leads up to it, and a fault by what follows. */
  while (QUO_TURN (self, self->decisive)->is_required && first > lowest
         && offer_turn (self, first - 1, &n_left))
    first--;
  while (last + 1 < end && offer_turn (self, last + 1, &n_left))
    last++;
  while (first > lowest && offer_turn (self, first - 1, &n_left))
    first--;
}

/* Widens the period if the lanes gain only a few changes by that. */
static void
widen (QuoTeller *self, guint32 first, guint32 end)
{
  QuoStory *story = self->story;
  guint32 old_first = story->first, old_end = story->end;
  guint cost = quo_teller_cost (self);

  story->first = MIN (first, old_first);
  story->end = MAX (end, old_end);
  if (quo_teller_cost (self) <= cost + SPARE_BUDGET / 2)
    return;
  story->first = old_first;
  story->end = old_end;
}

/* The period reaches the time of its last caption, and the ends of the range if no turn is left out
 * there. It divides no step. */
static void
fix_period (QuoTeller *self)
{
  QuoStory *story = self->story;
  guint n = self->turns->len;
  gboolean is_whole = story->is_short || self->request->has_all;

  for (guint i = 0; i < n; i++)
    if (QUO_TURN (self, i)->is_kept && QUO_TURN (self, i)->end > story->end)
      widen (self, QUO_TURN (self, i)->end, QUO_TURN (self, i)->end);
  if (story->first >= story->end)
    story->first = story->end = MAX (story->end, self->first);
  if (is_whole
      || (!story->is_narrated && self->first > 0 && (n == 0 || QUO_TURN (self, 0)->is_kept)))
    widen (self, self->first, story->end);
  if (is_whole
      || (!story->is_narrated && self->request->to > 0
          && (n == 0 || QUO_TURN (self, n - 1)->is_kept)))
    widen (self, story->first, self->end);
  while (story->end < self->end && quo_event_moment (self->trace, story->end) < story->end)
    story->end++;
  self->is_period_fixed = TRUE;
  quo_teller_fill_lanes (self);
}

static gboolean
is_focused (const QuoTeller *self, guint32 event)
{
  for (guint i = 0; self->story->is_narrated && i < self->turns->len; i++)
    if (QUO_TURN (self, i)->end > event)
      return QUO_TURN (self, i)->has_focus;
  return FALSE;
}

/* Offers the other exchanges that matter, the latest first: the script's, and without narration those with news. */
static void
offer_exchanges (QuoTeller *self, guint budget)
{
  g_auto (QuoMap) seen = { 0 };

  for (guint32 i = self->story->end; i-- > self->story->first && seen.len < EXCHANGES_MAX;)
    {
      guint32 root = quo_relevance_exchange (self->levels, i);

      if (!quo_teller_is (self, i, QUO_KINDS (SEND)) || quo_map_contains (&self->picks, i)
          || quo_relevance_level (self->levels, i) < QUO_LEVEL_SUBJECT || root < self->story->first
          || (quo_teller_is_scripted (self, root)
                  && !quo_teller_is (self, root, QUO_KINDS (TIMEOUT))
                ? is_focused (self, i)
                : self->story->is_narrated || quo_teller_is (self, root, QUO_KINDS (INVOKE)))
          || !quo_map_set (&seen, root, TRUE))
        continue;
      quo_group_add_exchange (self, i);
      quo_teller_take (self, budget);
    }
}

/* Whether a labelled message leads to a note, or leaves in the step of a warning. */
static gboolean
is_beside_subject (const QuoTeller *self, guint32 note)
{
  guint32 step = quo_trace_step (self->trace, note);

  for (guint32 i = step; i < self->end && quo_trace_step (self->trace, i) == step; i++)
    if (quo_map_get (&self->picks, i) == QUO_LEVEL_SUBJECT && quo_teller_is_warning (self, note))
      return TRUE;
  return quo_map_get (&self->picks, quo_event_trigger (self->trace, note)) == QUO_LEVEL_SUBJECT;
}

/* Offers the notes on drawn messages, kind by kind: a note at one receiver alone would suggest that
 * the others did not do the same. */
static void
offer_notes (QuoTeller *self, guint budget)
{
  g_autoptr (GArray) notes = g_array_new (FALSE, FALSE, sizeof (QuoEvent));
  const QuoNoteSpec *specs = self->declaration->notes;

  for (guint32 i = self->story->first; i < self->story->end; i++)
    if (quo_teller_is (self, i, QUO_KINDS (NOTE)) && is_beside_subject (self, i)
        && !quo_teller_lane_shows (self, i))
      {
        QuoEvent note;

        quo_trace_read (self->trace, i, &note);
        if (specs[note.what].is_notable && specs[note.what].tone != QUO_TONE_NEUTRAL)
          g_array_append_val (notes, note);
      }
  for (guint kind = 0; notes->len > 0 && specs[kind].id != NULL; kind++)
    {
      for (guint i = 0; i < notes->len; i++)
        if (g_array_index (notes, QuoEvent, i).what == kind)
          quo_group_add (self, g_array_index (notes, QuoEvent, i).index, QUO_LEVEL_SUBJECT);
      quo_teller_take (self, specs[kind].tone >= QUO_TONE_WARN ? self->budget : budget);
    }
}

/* Adds the refusals of drawn requests as subjects, or their other replies as context. */
static void
add_replies (QuoTeller *self, QuoLevel level)
{
  QuoFlight reply;

  for (guint32 i = self->story->first; i < self->story->end; i++)
    if (quo_map_get (&self->picks, quo_teller_request_of (self, i)) == QUO_LEVEL_SUBJECT
        && quo_trace_flight (self->index, i, &reply) && reply.end < self->story->end
        && reply.to < self->n_nodes
        && (level == QUO_LEVEL_CONTEXT || (reply.is_refusal && !is_focused (self, i))))
      quo_group_add (self, i, level);
}

/* Adds all other messages of the period but the periodic ones. */
static void
add_remainder (QuoTeller *self, guint32 first, guint32 end)
{
  for (guint32 i = first; i < end && self->group.len <= 2 * self->budget; i++)
    if (quo_teller_is (self, i, QUO_KINDS (SEND)) && !quo_relevance_is_periodic (self->levels, i)
        && !is_focused (self, i) && quo_trace_peer (self->trace, i) < end)
      quo_group_add_whole (self, i);
  if (self->story->is_narrated && self->group.len > REMAINDER_MAX)
    quo_map_clear (&self->group);
}

/* If no message is drawn, the first exchange shows what the protocol does all the time. */
static void
offer_routine (QuoTeller *self)
{
  gint64 event, level;
  guint32 i = self->picks.len > 0 ? self->story->first : self->first;

  for (guint at = 0; quo_map_next (&self->picks, &at, &event, &level);)
    if (quo_teller_is (self, (guint32) event, QUO_KINDS (SEND)))
      return;
  while (i < self->end && !quo_teller_is (self, i, QUO_KINDS (SEND)))
    i++;
  if (i == self->end)
    return;
  quo_group_add_whole (self, i);
  quo_teller_take (self, self->budget);
  quo_group_add_exchange (self, i);
  quo_teller_take (self, self->budget);
}

/* Removes the marks that would repeat the lane, or in a narration the effects of a command or a timeout. */
static void
remove_repetitions (QuoTeller *self)
{
  for (guint32 i = self->story->first; i < self->story->end; i++)
    {
      if (!quo_map_contains (&self->picks, i))
        continue;

      guint32 origin = quo_event_origin (self->trace, i);
      gboolean is_commanded
        = origin != i
          && quo_teller_is (self, origin,
                            QUO_KINDS (COMMAND)
                              | (self->story->is_narrated ? QUO_KINDS (TIMEOUT) : 0));

      if (quo_teller_is (self, i, QUO_KINDS (NOTE))
          && (quo_teller_lane_shows (self, i)
              || (is_commanded && !self->story->is_narrated
                  && quo_map_contains (&self->picks, origin))))
        quo_map_remove (&self->picks, i);
      else if (is_commanded && self->story->is_narrated)
        quo_map_remove (&self->picks, origin);
    }
}

static void
offer_details (QuoTeller *self)
{
  guint budget = self->budget * DETAIL_SHARE / 100;

  remove_repetitions (self);
  for (guint32 i = self->story->first; self->story->is_narrated && i < self->story->end; i++)
    if (quo_teller_is (self, i, QUO_KINDS (INVOKE)) && quo_teller_is_scripted (self, i)
        && !is_focused (self, i))
      quo_group_add_whole (self, i);
  quo_teller_take (self, 2 * self->budget);
  add_value_causes (self, self->story->has_roles ? QUO_LEVEL_CONTEXT : QUO_LEVEL_SUBJECT);
  if (!quo_teller_take (self, self->budget))
    add_value_causes (self, QUO_LEVEL_CONTEXT);
  quo_teller_take (self, QUO_NO_BUDGET);
  add_replies (self, QUO_LEVEL_SUBJECT);
  quo_teller_take (self, self->budget);
  offer_exchanges (self, budget);
  offer_notes (self, budget);
  add_remainder (self, self->story->first, self->story->end);
  quo_teller_take (self, budget);
  add_replies (self, QUO_LEVEL_CONTEXT);
  quo_teller_take (self, budget);
  remove_repetitions (self);
}

static void
take_origins (QuoTeller *self)
{
  if (!self->story->is_narrated)
    {
      quo_group_add_writes_read (self);
      quo_teller_take (self, QUO_NO_BUDGET);
      quo_group_add_writes_stored (self);
      quo_teller_take (self, self->budget + SPARE_BUDGET);
    }
  quo_group_add_carriers (self);
  quo_teller_take (self, QUO_NO_BUDGET);
}

/* Offers the requests and replies with which nodes take a new role, and the refusals of those. A
 * candidate that loses, or a participant that votes late, would otherwise seem to stay silent. */
static void
offer_announcements (QuoTeller *self)
{
  guint budget = quo_teller_cost (self) + SPARE_BUDGET / 2;
  QuoFlight flight;

  for (guint32 i = self->story->first; i < self->story->end; i++)
    {
      if (!quo_teller_is (self, i, QUO_KINDS (SEND)) || quo_relevance_is_periodic (self->levels, i)
          || !quo_trace_flight (self->index, i, &flight)
          || MAX (flight.from, flight.to) >= self->n_nodes)
        continue;

      guint32 request = quo_teller_request_of (self, i);
      gboolean is_direct = quo_event_trigger (self->trace, i) == QUO_NO_EVENT
                           || quo_map_contains (&self->picks, request);

      if ((is_direct && quo_teller_changes_role (self, i))
          || (flight.is_refusal && quo_map_contains (&self->group, request)))
        quo_group_add (self, i, QUO_LEVEL_CONTEXT);
    }
  quo_teller_take (self, budget);
}

/* Takes what the filter matches, or else everything, in order and up to about @n_max events. */
static void
take_in_order (QuoTeller *self, guint n_max)
{
  guint kinds = QUO_KINDS (SEND) | QUO_KINDS (INVOKE) | QUO_KINDS (COMMAND) | QUO_KINDS_FAULT;
  guint32 i = self->first;

  if (self->turns->len == 0)
    kinds |= QUO_KINDS (NOTE) | QUO_KINDS (VIOLATION) | QUO_KINDS (BREAKER);
  if (self->turns->len == 0 && self->request->filter != NULL)
    kinds |= QUO_KINDS (TIMEOUT);
  for (; i < self->end && (self->group.len < n_max || quo_event_moment (self->trace, i) < i); i++)
    if (quo_teller_is (self, i, kinds))
      quo_group_add (self, i, QUO_LEVEL_SUBJECT);
  self->story->is_excerpt = i < self->end;
  quo_teller_take (self, QUO_NO_BUDGET);
}

/* Selects without a budget, for a filter, an import or a request for everything. */
void
quo_teller_select_in_order (QuoTeller *self, guint n_max)
{
  take_in_order (self, n_max);
  for (guint i = 0; i < self->turns->len; i++)
    if (!self->story->is_excerpt || QUO_TURN (self, i)->end <= self->story->end)
      keep_turn (self, QUO_TURN (self, i), QUO_NO_BUDGET);
  if (!self->story->is_excerpt)
    {
      self->story->first = self->first;
      self->story->end = self->end;
    }
  fix_period (self);
  quo_group_add_connections (self);
  quo_teller_take (self, QUO_NO_BUDGET);
}

/* Without narration, nothing else would say what a kind of faint arrow is, so its first is labelled. */
static void
label_each_kind (QuoTeller *self)
{
  g_auto (QuoMap) labelled = { 0 };
  QuoEvent send;

  for (int level = QUO_LEVEL_SUBJECT; level >= QUO_LEVEL_CONTEXT; level--)
    for (guint32 i = self->story->first; i < self->story->end; i++)
      {
        if (quo_map_get (&self->picks, i) != level)
          continue;
        quo_trace_read (self->trace, i, &send);
        if (send.kind == QUO_EVENT_SEND && MAX (send.node, send.to) < self->n_nodes
            && !quo_declaration_message (self->declaration, send.what)->is_relay
            && quo_map_set (&labelled, send.what, TRUE))
          quo_map_set (&self->picks, i, QUO_LEVEL_SUBJECT);
      }
}

void
quo_teller_select (QuoTeller *self)
{
  gint64 event, level;

  take_required (self);
  if (!self->story->is_narrated)
    {
      /* A range that the user has chosen is drawn whole if two slides would hold it. */
      if (self->request->from > 0 || self->request->to > 0)
        add_remainder (self, self->first, self->end);
      quo_teller_take (self, 2 * self->budget);

      guint cost = quo_teller_cost (self);

      self->budget
        = MAX (self->budget, cost + SPARE_BUDGET + (self->story->is_short ? cost / 4 : 0));
      visit_turns (self, explain_turn);
    }
  if (self->turns->len > 0)
    offer_turns (self);
  if (self->story->is_narrated)
    visit_turns (self, explain_turn);
  explain_repairs (self);
  visit_turns (self, complete_turn);
  offer_routine (self);
  fix_period (self);
  offer_details (self);
  take_origins (self);
  if (self->story->is_short && self->story->has_roles)
    offer_announcements (self);
  /* A reply is not drawn without its request. */
  for (guint at = 0; quo_map_next (&self->picks, &at, &event, &level);)
    quo_group_add (self, quo_teller_request_of (self, (guint32) event), QUO_LEVEL_CONTEXT);
  quo_teller_take (self, QUO_NO_BUDGET);
  quo_group_add_connections (self);
  quo_teller_take (self, QUO_NO_BUDGET);
  if (!self->story->is_narrated)
    label_each_kind (self);
}
