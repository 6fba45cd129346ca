/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the cards need over a whole run or lesson, so that none moves or grows during it, and
 * which keys they show at a time. */

#include "diagram/views/network/cards/deck-private.h"

#include "diagram/shared/axis/playhead.h"
#include "scenario/lesson.h"
#include "trace/lookup.h"

#include <math.h>
#include <string.h>

#define EVENTS_MAX  16384 /* that are surveyed */
#define SAMPLES     40
#define CARGOES_MAX 200
#define KEYS_MAX    64
#define LOGGED_MAX  12    /* operations */
#define LOOK_BACK   600   /* events that are searched for the keys in use */
#define LINE        24.0  /* units, beyond which a row wraps or drops pieces */
#define PANE_LINE   18.0  /* a pane is narrower than a page */
#define LOG_EXTRA   4.0   /* lets a line hold four short entries */
#define NARROW      440.0 /* px */
#define SIZE        16.0  /* px, at which widths are measured */

#define HEADER_PARTS (QUO_CARD_ROLE | QUO_CARD_TERM | QUO_CARD_STAMP)

/* The most room for a row's content and for a status, in units, by level of brevity. */
static const double content_max[QUO_DECK_LEVELS] = { 20, 12, 7, 0 };
static const double status_max[QUO_DECK_LEVELS] = { 14, 10, 5.2, 5.2 };

static guint
find_main_part (guint parts)
{
  static const guint order[]
    = { QUO_CARD_VALUE, QUO_CARD_LOG, QUO_CARD_CELLS, QUO_CARD_TALLY, QUO_CARD_TIMER };

  for (guint i = 0; i < G_N_ELEMENTS (order); i++)
    if ((parts & order[i]) != 0)
      return order[i];
  return 0;
}

static void
measure_face (QuoDeck *self, guint level, guint node)
{
  QuoNeeds *needs = &self->needs[level];
  QuoMetrics *metrics = self->network->metrics;
  QuoFace face;
  char buffer[32];

  quo_deck_read_face (self, node, needs, SIZE, &face);

  double name = quo_metrics_get_width (metrics, QUO_FONT_STRONG, 1.2 * SIZE,
                                       quo_trace_label (self->network->trace, node, buffer));
  double status = quo_phrase_width (&face.status, metrics) / SIZE;

  needs->head
    = MAX (needs->head,
           MIN (name / SIZE, 14 - 3.0 * level) + 1
             + CLAMP (status,
                      level == 0 && !self->is_lesson && !self->surveyed.is_topology ? 6.2 : 1.3,
                      status_max[level]));
  self->has_vectors |= face.card.cells.n > 0;
  needs->holders |= (guint32) (face.card.held.n > 0) << node;
  needs->whole
    = MAX (needs->whole, name / SIZE + 1
                           + (level == 0 || self->surveyed.still >= 0 || face.card.term_text == NULL
                                ? status
                                : MIN (status, status_max[level])));
  for (QuoFaceRow *row = face.rows; row < face.rows + face.n_rows; row++)
    {
      double line = (self->surveyed.still >= 0 ? LINE : PANE_LINE)
                    + (quo_deck_row_span (self, row) - 1) * LOG_EXTRA;

      if (level == 0)
        quo_deck_wrap_row (self, &face, row, line * SIZE);

      double label = quo_metrics_get_width (metrics, QUO_FONT_BODY, SIZE, row->label) / SIZE;
      double width = quo_phrase_width (&row->phrase, metrics) / SIZE;

      double whole = row->is_lost ? 0 : width;

      if (row->part == QUO_CARD_LOG && row->phrase.n > 0
          && (width > fmax (line, LINE) || level > 0))
        whole = quo_piece_width (&row->phrase.at[row->phrase.n - 1], metrics) / SIZE + 1.5;
      needs->whole = MAX (needs->whole, label + 0.9 + 1.03 * whole);
      /* A log can drop its older entries, and a timer's reading is never wide. */
      if (row->is_lost)
        width = 0;
      else if (row->part == QUO_CARD_LOG)
        width = CLAMP (width, 7, self->is_lesson ? 17 : 14);
      else if (row->part == QUO_CARD_TIMER)
        width = 6.5;
      needs->label = MAX (needs->label, MIN (label, 9 - 2.0 * level));
      needs->content = MAX (needs->content, MIN (1.03 * width + 0.2, content_max[level]));
    }
  needs->n_rows[node] = MAX (needs->n_rows[node], quo_deck_count_rows (self, &face));
}

/* Whether two nodes that store @key hold different values. */
static gboolean
is_disputed (QuoDeck *self, const char *key)
{
  const char *seen = NULL;
  QuoDatum datum;

  for (guint node = 0; node < self->n_nodes; node++)
    {
      if (!quo_cards_node_has_key (self->cards, node, key))
        continue;
      quo_cards_read_key (self->cards, node, key, &datum);

      const char *text = datum.values.n > 0 ? datum.values.at[0].text : "";

      if (seen != NULL && strcmp (seen, text) != 0)
        return TRUE;
      seen = text;
    }
  return FALSE;
}

static void
bring_forward (GPtrArray *keys, guint index, guint *n_front)
{
  if (index >= *n_front)
    g_ptr_array_insert (keys, (int) (*n_front)++, g_ptr_array_steal_index (keys, index));
}

static void
list_keys (QuoDeck *self, const char *const *wanted, const GArray *times)
{
  const char *const *all = quo_cards_keys (self->cards);
  guint n_disputed = 0;

  g_ptr_array_set_size (self->keys, 0);
  for (guint i = 0; all[i] != NULL && self->keys->len < KEYS_MAX; i++)
    if (wanted == NULL || g_strv_contains (wanted, all[i]))
      g_ptr_array_add (self->keys, (gpointer) all[i]);
  for (guint i = 0; self->keys->len > QUO_DECK_KEYS && i < times->len; i += 4)
    {
      quo_cards_seek (self->cards, g_array_index (times, QuoTime, i));
      for (guint k = n_disputed; k < self->keys->len; k++)
        if (is_disputed (self, self->keys->pdata[k]))
          bring_forward (self->keys, k, &n_disputed);
    }
  g_ptr_array_set_size (self->shown_keys, 0);
  g_ptr_array_extend (self->shown_keys, self->keys, NULL, NULL);
}

/* Returns the node that has ended most of a person's operations, or else @home. */
static guint
find_server (QuoDeck *self, guint who, guint home, guint32 end)
{
  QuoTrace *trace = self->network->trace;
  guint counts[QUO_DECK_NODES] = { 0 }, n = 0;
  const guint32 *invokes = quo_trace_index_marks (self->network->index, QUO_EVENT_INVOKE, &n);
  QuoNetworkFrame last = { .self = self->network, .time = QUO_TIME_MAX };

  for (guint i = 0; i < n && invokes[i] < end; i++)
    {
      guint32 reply = quo_trace_node (trace, invokes[i]) == who
                        ? quo_network_find_reply (&last, invokes[i])
                        : QUO_NO_EVENT;
      guint node = reply != QUO_NO_EVENT ? quo_trace_node (trace, reply) : G_MAXUINT;

      if (node < self->n_nodes && ++counts[node] > counts[home])
        home = node;
    }
  return home;
}

static void
keep_anchors_on_side (QuoDeck *self)
{
  QuoReplay *replay = self->network->replay;

  for (guint who = self->n_nodes; who < self->n_seats; who++)
    for (guint node = 0; node < self->n_nodes; node++)
      if (quo_replay_group (replay, self->anchors[who]) != quo_replay_group (replay, who)
          && quo_replay_group (replay, node) == quo_replay_group (replay, who))
        self->anchors[who] = node;
}

/* Whether the user can drag a person to another node, and the scenario names their own. */
static gboolean
is_attached (QuoDeck *self, guint who)
{
  QuoScenario *scenario = quo_run_scenario (self->network->run);
  const QuoJson *clients
    = scenario != NULL ? quo_json_get (quo_scenario_json (scenario), "clients") : NULL;

  return self->view->content.has_buttons && who - self->n_nodes < quo_json_length (clients)
         && quo_json_get (quo_json_nth (clients, who - self->n_nodes), "at") != NULL;
}

/* A person stands beside their own node in a lesson or the window, and otherwise beside the one that
 * serves them most, unless a partition separates the two. A still picture of a partition prefers
 * the node of their latest operation, so that its arrows stay clear of the line. */
static void
find_anchors (QuoDeck *self, guint32 end)
{
  QuoNetworkView *network = self->network;
  guint n = 0;
  const guint32 *links = quo_trace_index_marks (network->index, QUO_EVENT_LINKS, &n);

  for (guint who = self->n_nodes; who < self->n_seats; who++)
    {
      guint home = network->config->clients[who - self->n_nodes].home;

      self->anchors[who] = (self->is_lesson || self->surveyed.is_play || is_attached (self, who))
                               && home < self->n_nodes
                             ? home
                             : find_server (self, who, home < self->n_nodes ? home : 0, end);
    }
  for (guint i = 0; !self->surveyed.is_topology && i < MIN (n, SAMPLES) && links[i] < end; i++)
    {
      quo_replay_seek (network->replay, links[i] + 1);
      keep_anchors_on_side (self);
    }
  if (self->surveyed.parted_at < 0)
    return;

  QuoNetworkFrame frame = {
    .self = network, .view = self->view, .replay = network->replay, .time = self->surveyed.parted_at
  };

  quo_replay_seek_time (frame.replay, frame.time);
  for (guint who = self->n_nodes; who < self->n_seats; who++)
    {
      guint server = quo_network_find_server (&frame, who - self->n_nodes);

      if (server < self->n_nodes
          && quo_replay_group (frame.replay, server) == quo_replay_group (frame.replay, who))
        self->anchors[who] = server;
    }
  keep_anchors_on_side (self);
}

/* Notes who talks to whom. Returns evenly spread moments, and those of the run's subject. */
static GArray *
read_events (QuoDeck *self, QuoRun *run, QuoTime to)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoRelevance *levels = quo_run_relevance (run);
  guint32 first = quo_trace_find (trace, self->surveyed.from - 1);
  guint32 end = CLAMP (quo_trace_find (trace, to), first, first + EVENTS_MAX);
  GArray *times = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  guint n_subject = 0, stride = (end - first) / SAMPLES + 1;
  QuoTime last = self->surveyed.from;
  QuoEvent send;

  g_array_append_val (times, last);
  for (guint32 i = first; i < end; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);

      if (quo_trace_time (trace, i) > last
          && ((end - 1 - i) % stride == 0 || kind == QUO_EVENT_CRASH || kind == QUO_EVENT_PAUSE
              || (quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT && n_subject++ < SAMPLES)))
        {
          last = quo_trace_time (trace, i);
          g_array_append_val (times, last);
        }
      if ((kind != QUO_EVENT_SEND && kind != QUO_EVENT_INVOKE)
          || quo_trace_node (trace, i) >= self->n_seats)
        continue;
      quo_trace_read (trace, i, &send);
      if (kind == QUO_EVENT_INVOKE && send.what != QUO_OP_READ)
        self->writers |= 1U << send.node;
      if (kind != QUO_EVENT_SEND || send.to >= self->n_seats)
        continue;
      self->talks[send.node] |= 1U << send.to;
      self->talks[send.to] |= 1U << send.node;
    }
  if (end > first)
    g_array_append_vals (times, &(QuoTime){ quo_trace_time (trace, end - 1) }, 1);
  return times;
}

static void
measure_faces (QuoDeck *self, const GArray *times)
{
  /* The first sample counts the rows, on which the size of a value depends. */
  for (guint i = 0; i <= times->len; i++)
    {
      quo_cards_seek (self->cards, g_array_index (times, QuoTime, MAX (i, 1) - 1));
      for (guint k = 0; k < QUO_DECK_LEVELS * self->n_nodes; k++)
        measure_face (self, k % QUO_DECK_LEVELS, k / QUO_DECK_LEVELS);
      g_string_chunk_clear (self->texts);
      /* Any key may come to be shown. */
      if (self->shown_keys->len > 0)
        g_ptr_array_add (self->shown_keys, g_ptr_array_steal_index (self->shown_keys, 0));
    }
}

/* Returns the width of the widest label of a request or a response, in units. */
static double
measure_cargo (QuoDeck *self)
{
  QuoTrace *trace = self->network->trace;
  guint32 first = quo_trace_find (trace, self->surveyed.from - 1);
  guint32 end = MIN (quo_trace_find (trace, self->surveyed.to), first + EVENTS_MAX);
  double widest = 0;
  QuoEvent send;
  QuoCargo cargo;

  for (guint32 i = first, n = 0; i < end && n < CARGOES_MAX; i++)
    {
      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND)
        continue;
      quo_trace_read (trace, i, &send);
      if (MAX (send.node, send.to) < self->n_nodes)
        continue;
      quo_cards_cargo (self->cards, i, &cargo);
      widest = fmax (widest, quo_metrics_get_width (self->network->metrics, QUO_FONT_STRONG, SIZE,
                                                    cargo.items.n > 0 ? cargo.items.at[0].text
                                                                      : cargo.word));
      n++;
    }
  return widest / SIZE;
}

/* A control's outcome also has room for all that the lesson's own run needs. */
static void
measure_base (QuoDeck *self, const QuoStaging *staging)
{
  g_autoptr (GArray) times = read_events (self, staging->base, staging->base_to);
  g_autoptr (QuoCards) base = quo_cards_new (staging->base);
  QuoCards *own = self->cards;

  self->cards = base;
  measure_faces (self, times);
  self->cards = own;
}

static void
measure (QuoDeck *self, const QuoStaging *staging)
{
  QuoTrace *trace = self->network->trace;
  guint parts = self->surveyed.parts;

  memset (self->talks, 0, sizeof self->talks);

  g_autoptr (GArray) times = read_events (self, self->network->run, self->surveyed.to);

  find_anchors (self, MIN (quo_trace_find (trace, self->surveyed.to),
                           quo_trace_find (trace, self->surveyed.from - 1) + EVENTS_MAX));
  list_keys (self, staging != NULL ? staging->all_keys : NULL, times);
  /* A page grows instead, and the outcome of a control or a move must not shift the cards. */
  self->cargo = self->surveyed.still >= 0 || self->is_lesson || self->surveyed.is_play
                  ? 0
                  : measure_cargo (self);
  self->parts = parts;
  self->in_both = 0;
  self->needs[0]
    = (QuoNeeds){ .parts = parts, .n_keys = self->keys->len > QUO_DECK_KEYS ? 3 : QUO_DECK_KEYS };
  self->needs[1] = (QuoNeeds){ .parts = parts, .n_keys = 2 };
  self->needs[2]
    = (QuoNeeds){ .parts = (parts & HEADER_PARTS) | find_main_part (parts), .n_keys = 1 };
  self->needs[3] = (QuoNeeds){ .parts = parts & (HEADER_PARTS | QUO_CARD_VALUE) };
  /* A still picture needs room only for its own moments, with each of the keys. */
  if (self->surveyed.still >= 0)
    g_array_set_size (times, 0);
  for (guint i = 0; self->surveyed.still >= 0 && i < MAX (self->view->viewport.n_panels, 1); i++)
    for (guint k = 0; k <= self->keys->len; k++)
      g_array_append_vals (times, i > 0 ? &self->view->viewport.panels[i] : &self->surveyed.still,
                           1);
  measure_faces (self, times);
  if (staging != NULL && staging->base != NULL)
    measure_base (self, staging);
  for (guint i = 0; staging != NULL && staging->talks != NULL && i < self->n_seats; i++)
    self->talks[i] = staging->talks[i];
  /* A fault changes who talks to whom, but must not move the cards. */
  for (guint i = 0; self->surveyed.is_play && i < self->n_seats; i++)
    self->talks[i] = i < self->n_nodes ? (1U << self->n_nodes) - 1 : 1U << self->anchors[i];
}

/* Whether it is an exercise or a playground. */
static gboolean
is_for_play (QuoScenario *scenario)
{
  return scenario != NULL
         && (quo_scenario_task (scenario) != NULL || quo_scenario_until (scenario) <= 0
             || quo_scenario_until (scenario) == QUO_TIME_NEVER);
}

/* Returns the @parts that distract from a replicated log's values: its elections, and the log
 * itself once a card could show only a small part of it. The Algorithm view is about both. */
static guint
find_background (QuoDeck *self, guint parts)
{
  guint n_operations = 0;

  if (quo_view_is_stepping (self->view) || (parts & QUO_CARD_LOG) == 0
      || (parts & QUO_CARD_VALUE) == 0 || quo_cards_keys (self->cards)[0] == NULL)
    return 0;
  quo_trace_index_marks (self->network->index, QUO_EVENT_INVOKE, &n_operations);
  return ((parts & QUO_CARD_TIMER) != 0 ? QUO_CARD_TIMER | QUO_CARD_TALLY : 0U)
         | (n_operations > LOGGED_MAX ? QUO_CARD_LOG : 0U);
}

static guint
find_usual_parts (QuoDeck *self)
{
  guint parts = quo_cards_default_parts (self->cards) & ~(guint) QUO_CARD_QUORUM;

  return self->network->shows_roles ? parts : parts & ~(guint) QUO_CARD_ROLE;
}

static gboolean
is_narrow_pane (const QuoView *view)
{
  return view->content.staging == NULL && !view->content.is_picture
         && view->viewport.height > 0.9 * view->viewport.width
         && view->viewport.width * quo_view_zoom (view) < NARROW;
}

static guint64
hash_keys (const QuoStaging *staging)
{
  guint64 hash = 0;

  for (guint i = 0; staging != NULL && staging->all_keys != NULL && staging->all_keys[i] != NULL;
       i++)
    hash = hash * 31 + g_str_hash (staging->all_keys[i]);
  return hash;
}

/* Measures the cards unless that is done already. Returns whether it has measured. */
gboolean
quo_deck_survey (QuoDeck *self, const QuoView *view)
{
  const QuoStaging *staging = view->content.staging;
  guint hidden = quo_view_shows (view, QUO_FIGURE_VECTORS) ? 0 : QUO_CARD_CELLS;
  guint usual = find_usual_parts (self);
  QuoScenario *scenario = quo_run_scenario (self->network->run);
  gboolean is_play = staging == NULL && view->content.is_presented && is_for_play (scenario);
  gboolean is_workbench = view->content.has_buttons && !view->content.is_picture && staging == NULL;
  /* Beside a form, cards have only names and roles. */
  gboolean is_topology = is_workbench && !quo_view_shows (view, QUO_FIGURE_CARDS);

  gboolean is_narrow = is_narrow_pane (view);
  /* The cards of a lesson, a pane, an animation or a slide need room for the other times too. */
  gboolean is_one_of_many = staging != NULL || !view->content.is_picture
                            || view->interaction.is_moving || view->content.is_presented;

  if (is_topology)
    usual &= QUO_CARD_ROLE;
  else if (is_narrow && !is_play)
    usual &= ~find_background (self, usual) | QUO_CARD_LOG;
  else if (is_workbench && !view->content.is_presented
           && !quo_view_shows (view, QUO_FIGURE_NARRATION))
    usual &= ~find_background (self, usual);
  else if (is_play && quo_scenario_lesson_defaults (scenario)->has_parts)
    usual = quo_scenario_lesson_defaults (scenario)->parts;

  QuoSurveyKey key = {
    .from = staging != NULL ? staging->lesson_from : 0,
    .to = staging != NULL ? MAX (staging->lesson_to, staging->to) : QUO_TIME_MAX,
    .parted_at = staging != NULL ? -1 : self->network->parted_at,
    .still = is_one_of_many                ? -1
             : view->viewport.n_panels > 1 ? view->viewport.panels[0]
                                           : view->interaction.time,
    .base = staging != NULL ? staging->base : NULL,
    .parts = (staging != NULL && staging->all_parts != 0 ? staging->all_parts : usual) & ~hidden,
    .keys = hash_keys (staging),
    .is_lesson = staging != NULL,
    .is_play = is_play || is_topology,
    .is_topology = is_topology,
    .is_picture = view->content.is_picture,
    .is_narrow = is_narrow,
    .n_keys = g_strv_length ((char **) quo_cards_keys (self->cards)),
    /* A run that grows is surveyed again whenever it has doubled. */
    .size_class = 1 + g_bit_storage (MIN (quo_trace_length (self->network->trace), EVENTS_MAX)),
  };

  gboolean is_new = memcmp (&key, &self->surveyed, sizeof key) != 0;

  self->surveyed = key;
  self->is_lesson = staging != NULL;
  if (is_new)
    measure (self, staging);
  self->parts = key.parts & (staging != NULL && staging->parts != 0 ? staging->parts : usual);
  return is_new;
}

static void
prefer_key (QuoDeck *self, const char *key, guint *n_front)
{
  guint index = 0;

  if (key != NULL && g_ptr_array_find_with_equal_func (self->shown_keys, key, g_str_equal, &index))
    bring_forward (self->shown_keys, index, n_front);
}

/* A message that carries many keys is about none of them. */
static void
prefer_keys_of (QuoDeck *self, guint32 index, guint *n_front)
{
  QuoTrace *trace = self->network->trace;
  QuoEventKind kind = quo_trace_kind (trace, index);
  QuoTraceCall call;
  QuoCargo cargo;

  if (quo_trace_call (self->network->index, index, &call))
    prefer_key (self, quo_trace_name (trace, call.key), n_front);
  if (kind != QUO_EVENT_SEND && kind != QUO_EVENT_DELIVER)
    return;
  quo_cards_cargo (self->cards, kind == QUO_EVENT_SEND ? index : quo_trace_cause (trace, index),
                   &cargo);
  for (guint i = 0; cargo.items.n <= QUO_DECK_KEYS && i < cargo.items.n; i++)
    prefer_key (self, cargo.items.at[i].key, n_front);
}

/* Orders the keys: those of the selection, of the subject, of the latest operations, and then the
 * others. A lesson prefers those of the latest messages to the rest, and its step keeps one order throughout. */
void
quo_deck_choose_keys (QuoDeck *self)
{
  const QuoView *view = self->view;
  const char *const *wanted = view->content.staging != NULL ? view->content.staging->keys : NULL;
  QuoTrace *trace = self->network->trace;
  guint32 end
    = view->content.staging != NULL ? quo_trace_find (trace, view->content.staging->to) : self->now;
  guint n_front = 0, n_keys = self->needs[self->seating.level].n_keys, n_invokes = 0;
  const guint32 *invokes
    = quo_trace_index_marks (self->network->index, QUO_EVENT_INVOKE, &n_invokes);

  g_ptr_array_set_size (self->shown_keys, 0);
  for (guint i = 0; i < self->keys->len; i++)
    if (wanted == NULL || g_strv_contains (wanted, self->keys->pdata[i]))
      g_ptr_array_add (self->shown_keys, self->keys->pdata[i]);
  if (self->shown_keys->len <= n_keys)
    return;
  if (quo_thing_kind (view->interaction.selected) == QUO_THING_EVENT
      && quo_thing_index (view->interaction.selected) < quo_trace_length (trace))
    prefer_keys_of (self, (guint32) quo_thing_index (view->interaction.selected), &n_front);
  for (guint32 i = end; i > end - MIN (end, LOOK_BACK) && n_front < n_keys; i--)
    if (quo_relevance_level (self->levels, i - 1) == QUO_LEVEL_SUBJECT)
      prefer_keys_of (self, i - 1, &n_front);
  n_invokes = quo_count_before (invokes, n_invokes, sizeof (guint32), end);
  for (guint i = n_invokes; i > n_invokes - MIN (n_invokes, SAMPLES) && n_front < n_keys; i--)
    prefer_keys_of (self, invokes[i - 1], &n_front);
  for (guint32 i = end; self->is_lesson && i > end - MIN (end, LOOK_BACK) && n_front < n_keys; i--)
    prefer_keys_of (self, i - 1, &n_front);
}
