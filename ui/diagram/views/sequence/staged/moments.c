/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the events and lanes of a step, and spaces them. The whole lesson is spaced at once, so
 * that nothing moves between steps as long as it fits. */

#include "diagram/views/sequence/staged/lanes-private.h"

#include "base/each.h"
#include "diagram/shared/enlarge.h"
#include "diagram/shared/style/roles.h"
#include "scenario/lesson.h"
#include "story/figure/lifelines.h"
#include "trace/lookup.h"

#include <math.h>

/* Distances along the time axis, in flights of a message. */
#define NEAR          0.08
#define SAME_LANE     0.3
#define LABELLED      0.55
#define SHORT_FLIGHT  0.5
#define PAUSE         0.7
#define PAUSE_FLIGHTS 6

#define ROOMY       0.8  /* of the flights that fit */
#define FLIGHT_MAX  80.0 /* px */
#define LANE_MIN    64.0 /* px */
#define STACK_MAX   48.0 /* px above the last initial value of a lane */
#define CONTEXT_MAX 30   /* messages */
#define MOMENTS_MAX 4000

gboolean
quo_lanes_shows_role (const QuoLaneView *self, gint64 role)
{
  return self->has_roles && role >= 0
         && (!self->is_plain
             || quo_trace_declaration (self->trace)->roles[role].tone == QUO_TONE_WARN);
}

gboolean
quo_lanes_changes_role (const QuoLaneView *self, guint32 event)
{
  guint node = quo_trace_node (self->trace, event);

  return self->has_roles && node < quo_trace_n_nodes (self->trace)
         && quo_trace_kind (self->trace, event) != QUO_EVENT_START
         && quo_trace_index_span_at (self->index, node, event).role
              != quo_trace_index_span_at (self->index, node, event + 1).role;
}

/* An arrival has the level of its message, and a step the highest level of its notes. */
static QuoLevel
find_level (const QuoLaneView *self, QuoRelevance *levels, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  guint32 cause = quo_trace_cause (self->trace, event);
  guint32 step = quo_trace_step (self->trace, event);
  QuoLevel level = quo_relevance_level (levels, event);

  if ((kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE) && cause != QUO_NO_EVENT)
    return quo_relevance_level (levels, cause);
  for (guint32 i = step + 1; kind != QUO_EVENT_SEND && i < quo_trace_length (self->trace)
                             && quo_trace_step (self->trace, i) == step;
       i++)
    if (kind != QUO_EVENT_NOTE || quo_trace_kind (self->trace, i) == QUO_EVENT_NOTE)
      level = MAX (level, quo_relevance_level (levels, i));
  return level;
}

static gboolean
is_drawn (const QuoLaneView *self, guint32 event, QuoLevel level)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  if (kind == QUO_EVENT_SYNC || kind == QUO_EVENT_TIMEOUT)
    return quo_lanes_changes_role (self, event);
  if ((kind == QUO_EVENT_COMMAND || kind == QUO_EVENT_NOTE) && self->is_plain)
    return quo_lanes_changes_role (self, event)
           || (kind == QUO_EVENT_COMMAND && level == QUO_LEVEL_SUBJECT);
  return kind != QUO_EVENT_START && kind != QUO_EVENT_ACTION && kind != QUO_EVENT_INVOKE
         && kind != QUO_EVENT_PROGRESS;
}

static gboolean
is_in_lanes (const QuoLaneView *self, guint32 event)
{
  QuoEvent read;

  quo_trace_read (self->trace, event, &read);
  if (read.kind == QUO_EVENT_LINKS)
    return TRUE;
  if (read.node >= quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace))
    return FALSE;
  return self->across[read.node] >= 0
         && (read.kind < QUO_EVENT_SEND || read.kind > QUO_EVENT_LOSE
             || self->across[read.to] >= 0);
}

/* Leaves lanes only to @most participants of the subject, and returns how many asked for one. */
static guint
keep_subject (QuoLaneView *self, const QuoView *view, guint most)
{
  QuoRelevance *levels = quo_view_relevance (view, self->run);
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace), n = 0;

  for (guint i = 0; i < n_all; i++)
    self->across[i] = quo_view_emphasizes (view, i) && n++ < most ? 0 : -1;
  for (guint32 i = quo_trace_find (self->trace, view->content.staging->to); i-- > 0;)
    {
      QuoEvent event;

      if (quo_relevance_level (levels, i) != QUO_LEVEL_SUBJECT)
        continue;
      quo_trace_read (self->trace, i, &event);

      guint ends[] = { event.node, event.kind == QUO_EVENT_SEND ? event.to : G_MAXUINT };

      for (guint k = 0; k < G_N_ELEMENTS (ends); k++)
        if (ends[k] < n_all && self->across[ends[k]] < 0 && n++ < most)
          self->across[ends[k]] = 0;
    }
  return n;
}

static void
choose_lanes (QuoLaneView *self, const QuoView *view, guint most)
{
  g_autoptr (GArray) order = quo_lifelines_order (self->run);
  guint n_nodes = quo_trace_n_nodes (self->trace), n = 0, n_invokes = 0;
  const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n_invokes);

  for (guint i = 0; i < order->len; i++)
    self->across[i] = i < n_nodes ? 0 : -1;
  for (guint i = 0; i < n_invokes; i++)
    if (quo_trace_time (self->trace, invokes[i])
        <= (self->is_lesson ? self->until : view->content.staging->lesson_to))
      self->across[quo_trace_node (self->trace, invokes[i])] = 0;
  for (guint i = 0; i < order->len; i++)
    n += self->across[i] >= 0;

  self->is_cut = n > most && keep_subject (self, view, most) > most;
  g_array_set_size (self->order, 0);
  quo_each (const guint, participant, order)
    if (self->across[*participant] >= 0)
      g_array_append_val (self->order, *participant);
}

static const QuoStagedMoment *
find_moment (const QuoLaneView *self, guint32 event)
{
  /* The first and the last moment have no event. */
  const QuoStagedMoment *moments = &g_array_index (self->moments, QuoStagedMoment, 1);
  guint n = self->moments->len - 1, nth = quo_count_before (moments, n, sizeof *moments, event);

  return event != QUO_NO_EVENT && nth < n && moments[nth].event == event ? &moments[nth] : NULL;
}

/* @lasts has the latest moment of each participant. */
static void
add_moment (QuoLaneView *self, QuoStagedMoment moment, QuoStagedMoment *lasts)
{
  const QuoStagedMoment *before
    = &g_array_index (self->moments, QuoStagedMoment, self->moments->len - 1);
  QuoTime flight = quo_trace_index_typical_flight (self->index);
  gboolean is_pause = moment.time - before->time >= PAUSE_FLIGHTS * flight;
  QuoEvent event = { .node = G_MAXUINT, .kind = QUO_EVENT_ACTION };

  if (moment.event != QUO_NO_EVENT)
    quo_trace_read (self->trace, moment.event, &event);
  moment.pause = is_pause && before->event != QUO_NO_EVENT ? moment.time - before->time : 0;
  moment.at = before->at + (moment.pause > 0 ? PAUSE : moment.time > before->time ? NEAR : 0);
  if ((event.kind == QUO_EVENT_LINKS || moment.event == QUO_NO_EVENT
       || (before->event != QUO_NO_EVENT
           && quo_trace_kind (self->trace, before->event) == QUO_EVENT_LINKS))
      && moment.time > before->time)
    moment.at = MAX (moment.at, before->at + SAME_LANE);

  const QuoStagedMoment *send = event.kind == QUO_EVENT_DELIVER || event.kind == QUO_EVENT_LOSE
                                  ? find_moment (self, event.cause)
                                  : NULL;

  if (send != NULL)
    moment.at
      = MAX (moment.at, send->at + (4 * (moment.time - send->time) < flight ? SHORT_FLIGHT : 1));
  if (event.node != G_MAXUINT && event.kind != QUO_EVENT_LINKS)
    {
      QuoStagedMoment *last = &lasts[event.node];

      if (last->at > 0 && moment.time > last->time)
        moment.at
          = MAX (moment.at, last->at + (event.kind >= QUO_EVENT_COMMAND ? LABELLED : SAME_LANE));
      *last = moment;
    }
  g_array_append_val (self->moments, moment);
}

/* A transaction cannot be understood without the messages that arrive. */
static gboolean
is_essential (const QuoLaneView *self, QuoRelevance *levels, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  guint32 send = kind == QUO_EVENT_DELIVER ? quo_trace_cause (self->trace, event) : event;

  if ((kind != QUO_EVENT_SEND && kind != QUO_EVENT_DELIVER) || send == QUO_NO_EVENT
      || !self->is_terse)
    return FALSE;

  guint32 arrival = quo_trace_peer (self->trace, send);

  return arrival != QUO_NO_EVENT && quo_trace_kind (self->trace, arrival) == QUO_EVENT_DELIVER
         && !quo_relevance_is_periodic (levels, send);
}

/* Spaces the events from @from on that have at least the level @lowest. */
static void
collect (QuoLaneView *self, const QuoView *view, QuoTime from, QuoLevel lowest)
{
  const QuoStaging *staging = view->content.staging;
  QuoRelevance *levels = quo_view_relevance (view, self->run);
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  g_autofree QuoStagedMoment *lasts = g_new0 (QuoStagedMoment, n_all);
  QuoTime to = lowest < QUO_LEVEL_SUBJECT ? self->until : staging->to;
  guint32 end = quo_trace_find (self->trace, to), i = quo_trace_find (self->trace, from - 1);
  QuoStagedMoment first = { .event = QUO_NO_EVENT, .time = from - 1 };

  g_array_append_val (g_array_set_size (self->moments, 0), first);
  for (; i < end && self->moments->len < MOMENTS_MAX; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoLevel level = find_level (self, levels, i);
      gboolean is_fault = kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_LINKS;
      gboolean is_state = is_fault || self->is_terse;
      QuoStagedMoment moment = { .event = i, .time = quo_trace_time (self->trace, i) };
      gboolean is_in_step = moment.time > staging->from && moment.time <= staging->to;

      level = is_essential (self, levels, i) ? MAX (level, QUO_LEVEL_CONTEXT) : level;
      if ((level < lowest && !is_state) || !is_in_lanes (self, i) || !is_drawn (self, i, level))
        continue;
      is_state = is_fault || (self->is_terse && quo_lanes_changes_role (self, i));
      moment.is_subject = level == QUO_LEVEL_SUBJECT || (is_state && is_in_step);
      if (level >= lowest || (is_state && (lowest < QUO_LEVEL_SUBJECT || is_in_step)))
        add_moment (self, moment, lasts);
    }
  add_moment (self, (QuoStagedMoment){ .event = QUO_NO_EVENT, .time = to + 1 }, lasts);
}

/* Returns the place of @time, which moves evenly from one moment to the next. */
double
quo_lanes_time_at (const QuoLaneView *self, QuoTime time)
{
  const QuoStagedMoment *before = NULL;

  quo_each (const QuoStagedMoment, moment, self->moments)
    {
      if (moment->time > time && before == NULL)
        return moment->at;
      if (moment->time > time)
        return before->at
               + (moment->at - before->at) * (double) (time - before->time)
                   / (double) (moment->time - before->time);
      before = moment;
    }
  return before != NULL ? before->at : 0;
}

double
quo_lanes_event_at (const QuoLaneView *self, guint32 event)
{
  const QuoStagedMoment *moment = find_moment (self, event);

  return moment != NULL ? moment->at
                        : quo_lanes_time_at (self, quo_trace_time (self->trace, event));
}

/* During a question, all messages in flight point this far beyond the present, px. */
#define UNKNOWN_ARRIVAL 24

/* Finds the way of a message from lane to lane. Returns FALSE if it is not drawn. */
gboolean
quo_lanes_arrow (const QuoLaneView *self,
                 const QuoView *view,
                 const QuoStagedMoment *send,
                 QuoPoint ret_ends[2])
{
  QuoFlight flight;

  if (!quo_trace_flight (self->index, send->event, &flight)
      || (flight.send != send->event && !flight.is_copy))
    return FALSE;
  const QuoStagedMoment *arrival = find_moment (self, flight.end);
  double from = quo_lanes_event_at (self, flight.send);
  double at = arrival != NULL ? MIN (arrival->at, self->end) : self->end;

  if (flight.arrived < flight.ended)
    at = MIN (at, quo_lanes_time_at (self, flight.arrived));
  /* The slope of a message in flight would give away who wins a race. */
  if (view->content.staging->is_question && flight.arrived > view->content.staging->to)
    at = MIN (quo_lanes_time_at (self, view->content.staging->to) + UNKNOWN_ARRIVAL, self->end);
  ret_ends[0] = quo_glyph_point (self->across[flight.from], MAX (from, self->start));
  ret_ends[1] = quo_glyph_point (self->across[flight.to], at);
  return from >= self->start - 1 && flight.from != flight.to
         && quo_lanes_has (self, view, flight.from) && quo_lanes_has (self, view, flight.to);
}

typedef struct
{
  double from; /* in flights */
  double to;
  double subject; /* where that begins */
  guint n_context;
} Window;

/* Finds the part of at most @room flights that ends no earlier than the step does. */
static Window
find_window (const QuoLaneView *self, const QuoStaging *staging, double room)
{
  double total = g_array_index (self->moments, QuoStagedMoment, self->moments->len - 1).at;
  double now = quo_lanes_time_at (self, staging->to), needed = now;
  Window window = { .subject = now };

  quo_each (const QuoStagedMoment, moment, self->moments)
    if (moment->is_subject && moment->time <= staging->to)
      {
        window.subject = MIN (window.subject, moment->at);
        if (quo_trace_kind (self->trace, moment->event) == QUO_EVENT_SEND)
          needed = MAX (needed, moment->at + 1);
      }
  total = MAX (total, needed);
  window.from = MAX (needed - room, 0);
  /* If the lesson would be tight, earlier operations give way as a whole. */
  quo_each (const QuoStagedMoment, moment, self->moments)
    if (total - window.from > ROOMY * room && moment->event != QUO_NO_EVENT
        && moment->at >= window.from && moment->at <= window.subject
        && quo_trace_kind (self->trace, moment->event) == QUO_EVENT_SEND
        && quo_trace_node (self->trace, moment->event) >= quo_trace_n_nodes (self->trace)
        && total - moment->at <= room && moment->at > 1)
      window.from = moment->at - NEAR;
  window.to = MIN (window.from + room, total);
  quo_each (const QuoStagedMoment, moment, self->moments)
    window.n_context += moment->event != QUO_NO_EVENT && !moment->is_subject
                        && moment->at >= window.from && moment->at <= now
                        && quo_trace_kind (self->trace, moment->event) == QUO_EVENT_SEND;
  return window;
}

/* Returns the wrapped name of a lane, and gives @notation its size. */
char *
quo_lanes_name (const QuoLaneView *self, guint participant, QuoNotation *notation)
{
  char buffer[32];
  const char *name = quo_trace_label (self->trace, participant, buffer);
  double room = self->spacing - 6;

  notation->size = quo_metrics_get_width (notation->metrics, QUO_FONT_STRONG, 13, name) <= room
                     ? 13
                     : QUO_LANES_FONT;
  return quo_mark_wrap (notation, QUO_FONT_STRONG, name, room);
}

gboolean
quo_lanes_shows_chip (const QuoLaneView *self, const QuoView *view, const QuoLaneChip *chip)
{
  const QuoStaging *staging = view->content.staging;
  guint part = chip->whole[0].kind == QUO_STORED_PENDING ? QUO_CARD_PENDING : QUO_CARD_VALUE;

  /* A step that names the pending values is about them. */
  gboolean matters = (staging->parts & QUO_CARD_PENDING) != 0
                     || quo_lane_chip_matters (chip, quo_trace_find (self->trace, staging->to));

  return matters && quo_lanes_has (self, view, chip->node)
         && (staging->parts == 0 || (staging->parts & part) != 0)
         && (staging->keys == NULL || *chip->key == '\0'
             || g_strv_contains (staging->keys, chip->key));
}

static void
place_lanes (QuoLaneView *self, const QuoView *view, QuoMetrics *metrics)
{
  double size = view->viewport.width, names = 0;
  guint n = MAX (self->order->len, 1);
  QuoNotation notation = { NULL, metrics };

  for (guint i = 0; i < quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace); i++)
    self->lane_of[i] = G_MAXUINT;

  self->spacing = MIN (size / (n + 0.3), 260);
  for (guint i = 0; i < self->order->len; i++)
    {
      guint participant = g_array_index (self->order, guint, i);
      g_autofree char *name = quo_lanes_name (self, participant, &notation);
      QuoPoint extent = quo_mark_text_size (&notation, QUO_FONT_STRONG, name);

      self->lane_of[participant] = i;
      self->across[participant] = size / 2 + (i - (n - 1) / 2.0) * self->spacing;
      names = MAX (names, extent.y);
    }
  self->start = names + 10;
  self->end = view->viewport.height - 6;
}

/* Returns how far below the start of a vertical lane its initial value @chip begins, px. */
double
quo_lanes_initial_offset (const QuoLaneView *self, const QuoView *view, const QuoLaneChip *chip)
{
  double offset = 0;

  quo_each (const QuoLaneChip, other, self->chips->initial)
    if (other < chip && other->node == chip->node && quo_lanes_shows_chip (self, view, other))
      offset += other->length + 1;
  return offset <= STACK_MAX ? offset : 0;
}

/* Finds the values with which the lanes begin at @time, and returns the room for them, px. */
static double
measure_values (QuoLaneView *self, const QuoView *view, QuoMetrics *metrics, QuoTime time)
{
  guint parts = view->content.staging->all_parts;

  quo_chips_measure (self->chips, (QuoNotation){ NULL, metrics, FALSE, QUO_LANES_FONT },
                     0.9 * self->spacing, quo_trace_find (self->trace, time - 1));
  if (self->chips->initial->len + self->chips->changes->len == 0
      || (parts != 0 && (parts & QUO_CARD_VALUE) == 0))
    return 0;
  return 18;
}

/* Compresses the visible moments if the initial values need more than the @reserved px. */
static void
fit_values (QuoLaneView *self, const QuoView *view, double reserved)
{
  double extra = 0;

  quo_each (const QuoLaneChip, chip, self->chips->initial)
    if (quo_lanes_shows_chip (self, view, chip))
      extra = fmax (extra, quo_lanes_initial_offset (self, view, chip) + chip->length - reserved);

  double share = fmin (extra / fmax (self->end - self->start - reserved, 1), 0.3);

  quo_each (QuoStagedMoment, moment, self->moments)
    if (moment->at >= self->start && extra > QUO_CHIPS_GAP)
      moment->at += share * (self->end - moment->at);
}

void
quo_lanes_choose (QuoLaneView *self, const QuoView *view, QuoMetrics *metrics)
{
  const QuoStaging *staging = view->content.staging;
  QuoTime from = MIN (staging->from, view->content.from > 0 ? view->content.from : staging->from);
  QuoTime first = staging->lesson_from;
  QuoScenario *scenario = quo_run_scenario (self->run);

  self->is_lesson = scenario != NULL && quo_scenario_is_lesson (scenario);
  /* The transactions of one client follow each other, and a lesson does not number them. */
  self->has_roles = !quo_roles_are_ambiguous (self->trace, staging->lesson_to)
                    || (self->is_lesson && quo_scenario_n_clients (scenario) == 1);
  self->is_terse = self->has_roles && quo_roles_are_transactions (self->trace);
  self->is_plain = self->is_terse && staging->parts != 0 && (staging->parts & QUO_CARD_ROLE) == 0;
  self->until = staging->to;
  if (self->is_lesson)
    quo_staged_period (self->run, staging, "sequence", &first, &self->until);
  choose_lanes (self, view, (guint) (view->viewport.width / LANE_MIN));
  place_lanes (self, view, metrics);

  double lead = 12, values = measure_values (self, view, metrics, from);
  double length = self->end - self->start - 2 * lead - values;
  /* The least px of a flight in each attempt: in a lesson, and in other narrations. */
  static const double units[2][3] = { { 26, 26, 16 }, { 52, 36, 16 } };
  const double *least = units[self->is_lesson ? 0 : 1];
  Window window = { 0 };

  /* Context gives way to the subject: first that of earlier steps, and then all of it. */
  for (guint attempt = 0; attempt < 3; attempt++)
    {
      collect (self, view, attempt == 0 ? MIN (first, from) : from,
               attempt < 2 ? QUO_LEVEL_CONTEXT : QUO_LEVEL_SUBJECT);
      window = find_window (self, staging, length / least[attempt]);
      if (window.subject >= window.from && window.n_context <= CONTEXT_MAX
          && self->moments->len < MOMENTS_MAX)
        break;
    }
  self->is_cut |= window.subject < window.from || self->moments->len >= MOMENTS_MAX;

  double unit = MIN (length / MAX (window.to - window.from, 1), FLIGHT_MAX);

  quo_each (QuoStagedMoment, moment, self->moments)
    {
      moment->at = self->start + lead + (moment->at - window.from) * unit;
      if (moment->at < self->start || moment == (gpointer) self->moments->data)
        from = moment->time + 1;
      /* Values may change between the last hidden moment and the first visible one. */
      else if (moment[-1].at < self->start)
        from = MAX (from, MIN (moment->time, staging->to));
      moment->at += moment->at < self->start ? 0 : values;
    }
  measure_values (self, view, metrics, from);
  fit_values (self, view, values);
}
