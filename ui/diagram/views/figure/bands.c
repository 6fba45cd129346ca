/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a lane shows: its name, outages, roles, locks and values. This is the true state, whichever
 * messages are left out. */

#include "diagram/views/figure/values.h"
#include "trace/notes.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/machines.h"
#include "contract/meaning.h"
#include "diagram/views/figure/touch-ups.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"
#include "trace/transaction-roles.h"

#include <string.h>

/* A wider name is broken at a space or at punctuation. */
#define NAME_WIDTH_MAX 130.0

/* In a form with wider texts, the first event stands right of the first chips, and roles are
 * repeated. */
#define ROOMY_WRAP 170

/* Follows one node through a row. */
typedef struct
{
  QuoFigureRow *row;
  guint lane;
  guint node;
  QuoStateFacts facts; /* those of the latest band */
  QuoRoleSpan span;
  QuoRoleSpan drawn;  /* that of the latest band */
  guint32 life_event; /* its latest crash, restart, pause or resumption in the row */
  QuoLaneValues *values;
  const char *transactions; /* its roles in them, if there are several; else NULL */
  gboolean is_fleeting;     /* @span has no band */

  /* If later spans are folded into @span: */
  const char *fold;       /* the text of their band; else NULL */
  const char *drawn_fold; /* that of the latest band */
  gboolean has_many_roles;
} Walk;

static const QuoMachineSpec *
machine_of (const QuoFigureContent *figure, guint node)
{
  const QuoDeclaration *declaration = figure->palette.declaration;
  QuoSim *sim = quo_run_sim (figure->story->run);

  if (sim == NULL || quo_declaration_n_machines (declaration) < 2)
    return NULL;
  return &declaration->machines[quo_machine_of_node (quo_sim_get_config (sim), node)];
}

static const char *
role_name (const Walk *self)
{
  const QuoFigureContent *figure = self->row->figure;

  return figure->story->has_roles ? quo_palette_role_id (&figure->palette, self->span.role) : NULL;
}

/* Returns the number of events that have happened by the end of @moment. */
static guint32
find_moment_end (const QuoFigureRow *row, guint moment)
{
  QuoTrace *trace = row->figure->trace;
  guint32 step = QUO_FIGURE_MOMENT (row, moment)->event;

  if (moment == 0)
    return step;
  return MIN (QUO_FIGURE_MOMENT (row, moment + 1)->event,
              quo_trace_find (trace, quo_trace_time (trace, step)));
}

/* A leader's band replaces that of its lock in every view, so even a figure without roles draws it.
 * Returns that role, or -1. */
static int
find_role_over_lock (const Walk *self, guint moment)
{
  const QuoFigureContent *figure = self->row->figure;

  if (!self->facts.is_locked)
    return -1;

  QuoRoleSpan span
    = quo_trace_index_span_at (figure->index, self->node, find_moment_end (self->row, moment));

  return quo_palette_is_leading (&figure->palette, span.role) ? span.role : -1;
}

/* A folded band stands for several terms or roles, so it has no colour. */
static QuoBandMark
find_mark (Walk *self, guint moment)
{
  self->facts.span = self->span;
  quo_lane_values_describe (self->values, &self->facts);
  if (role_name (self) == NULL)
    self->facts.span.role = (gint16) find_role_over_lock (self, moment);

  QuoBandMark mark = quo_choose_state (&self->row->figure->palette, &self->facts);

  if (self->fold != NULL || (role_name (self) == NULL && self->span.epoch > 0))
    mark.ink.tint = QUO_TINT_NEUTRAL;
  if (self->has_many_roles && self->span.life == QUO_LIFE_UP)
    mark.kind = QUO_LANE_ROLE;
  return mark;
}

/* Whether the node goes on to lead its present term within the row. That band then names the term. */
static gboolean
is_winning (const Walk *self)
{
  const QuoFigureContent *figure = self->row->figure;
  guint n;
  const QuoRoleSpan *spans = quo_trace_index_spans (figure->index, self->node, self->row->end, &n);
  guint next = quo_count_before (spans, n, sizeof *spans, self->span.event + 1);

  return next < n && spans[next].event < self->row->end && spans[next].epoch == self->span.epoch
         && spans[next].role != self->span.role
         && quo_palette_is_leading (&figure->palette, spans[next].role);
}

/* Whether the headings are the protocol's phases, which name their transactions. */
static gboolean
has_phases (const QuoFigureContent *figure)
{
  return figure->captions->len > 1 && QUO_STORY_BEAT (figure->story, 0)->claims->len == 0;
}

/* Returns "leader, term 2". Only a leader repeats the term of the band before. */
static const char *
describe_role (const Walk *self, const char *role)
{
  const QuoFigureContent *figure = self->row->figure;
  g_autoptr (GString) text = g_string_new (role);

  if (figure->palette.epoch >= 0 && self->span.epoch > 0 && !is_winning (self)
      && (self->span.epoch != self->drawn.epoch
          || quo_palette_is_leading (&figure->palette, self->span.role)))
    quo_palette_epoch_text (&figure->palette, figure->trace, self->span.epoch,
                            g_string_append (text, self->row->form.has_short_bars ? ",\n" : ", "));
  return g_string_chunk_insert_const (self->row->texts, text->str);
}

/* Returns "candidate, terms 2–134" or "follower ↔ candidate". */
static const char *
describe_fold (const Walk *self, guint32 roles, gint64 lowest, gint64 highest)
{
  const QuoFigureContent *figure = self->row->figure;
  const char *epochs = quo_semantics_of (figure->palette.declaration)->epochs;
  const char *comma = self->row->form.has_short_bars ? ",\n" : ", ";
  GString *text = g_string_new (NULL);

  for (int role = g_bit_nth_lsf (roles, -1); role >= 0; role = g_bit_nth_lsf (roles, role))
    g_string_append_printf (text, text->len > 0 ? " ↔ %s" : "%s",
                            quo_palette_role_id (&figure->palette, role));
  if (lowest < highest && epochs != NULL)
    g_string_append_printf (text, "%s%s %" G_GINT64_FORMAT "–%" G_GINT64_FORMAT, comma,
                            quo_declared_name (epochs), lowest, highest);
  else if (lowest == highest && lowest > 0)
    quo_palette_epoch_text (&figure->palette, figure->trace, lowest, g_string_append (text, comma));
  return quo_figure_keep (self->row, g_string_free (text, FALSE));
}

/* Takes up those of the @n @spans from @next on that are folded into the present one. */
static void
read_fold (Walk *self, const QuoRoleSpan *spans, guint next, guint n)
{
  const QuoStory *story = self->row->figure->story;
  gint64 lowest = self->span.epoch, highest = lowest;
  guint32 roles = 0;

  self->fold = NULL;
  self->has_many_roles = FALSE;
  if (role_name (self) == NULL)
    return;
  for (guint i = next;
       i < n && spans[i].event < self->row->end && quo_story_is_folded (story, &spans[i]); i++)
    {
      roles |= 1U << spans[i].role;
      lowest = MIN (lowest, spans[i].epoch);
      highest = MAX (highest, spans[i].epoch);
      self->has_many_roles |= spans[i].role != self->span.role;
    }
  if (roles != 0)
    self->fold = describe_fold (self, roles | 1U << self->span.role, lowest, highest);
}

static void
add_tag (Walk *self, guint moment, QuoFigureTag tag)
{
  double r = quo_mark_radius (&self->row->figure->notation);
  QuoPoint size = quo_figure_text_size (self->row, QUO_FONT_BODY, tag.word);

  tag.lane = self->lane;
  tag.moment = moment;
  tag.box = tag.word != NULL ? (QuoBox){ 5, -size.y / 2, size.x, size.y }
                             : quo_glyph_box (-r, -r, 2 * r, 2 * r);
  tag.box.x = (float) quo_figure_reserve (self->row, self->lane, moment, tag.box);
  g_array_append_val (self->row->tags, tag);
}

/* Returns the word with which an outage begins, or NULL. */
static const char *
find_word (const Walk *self, guint moment)
{
  if (self->span.life == QUO_LIFE_UP || (moment > 0 && self->span.life == self->drawn.life))
    return NULL;
  return quo_trace_name_stop (self->row->figure->index, self->node, self->span.event + 1);
}

/* Returns the text of a wide band. If it goes on with the role of the one before, the term is enough. */
static const char *
find_text (const Walk *self, const char *role, gboolean follows_role)
{
  if (self->fold != NULL)
    return self->fold;
  if (role == NULL)
    return _ ("locked");
  if (self->transactions != NULL)
    return self->transactions;
  if (!follows_role || self->span.role != self->drawn.role || self->span.epoch <= self->drawn.epoch
      || self->row->form.wrap > ROOMY_WRAP || is_winning (self))
    return describe_role (self, role);
  return quo_figure_keep (self->row, g_strdup_printf ("%" G_GINT64_FORMAT, self->span.epoch));
}

/* Whether the node's chips, or the label of a note, show how it decides @transaction. */
static gboolean
is_outcome_shown (const Walk *self, gint64 transaction)
{
  const QuoFigureContent *figure = self->row->figure;
  QuoNote note;

  quo_each (const QuoStoryEvent, told, figure->story->events)
    {
      QuoMeaning meaning = quo_trace_note (figure->trace, told->event, &note);

      if ((meaning == QUO_MEANS_COMMITTED || meaning == QUO_MEANS_ABORTED)
          && note.number == transaction
          && quo_trace_node (figure->trace, told->event) == self->node)
        return TRUE;
    }
  return self->facts.has_chips;
}

/* Lists the node's role in each transaction that matters after @n_events, in ascending order. */
static GArray *
list_transactions (const Walk *self, guint32 n_events)
{
  QuoTraceIndex *index = self->row->figure->index;
  QuoOtherTransactions others = quo_trace_index_other_transactions (index, self->node, n_events);
  QuoTransactionRole shown
    = { quo_trace_index_transaction_at (index, self->node, n_events), self->span.role };
  GArray *roles = g_array_new (FALSE, FALSE, sizeof (QuoTransactionRole));
  guint n_lower = 0;

  for (guint i = 0; i < others.n; i++)
    if (!others.at[i].is_decided || !is_outcome_shown (self, others.at[i].transaction))
      {
        g_array_append_val (roles, others.at[i]);
        n_lower += others.at[i].transaction < shown.transaction;
      }
  if (shown.transaction > 0)
    g_array_insert_val (roles, n_lower, shown);
  return roles;
}

/* Returns "prepared T1, T2" or "committed T1, wait T2", or NULL if the node has no transaction. */
static const char *
describe_transactions (const Walk *self, guint32 n_events)
{
  const QuoFigureContent *figure = self->row->figure;
  g_autoptr (GArray) roles = list_transactions (self, n_events);
  g_autoptr (GString) text = g_string_new (NULL);
  int role = -1;

  quo_each (const QuoTransactionRole, each, roles)
    {
      if (role >= 0)
        g_string_append (text, each->role != role && self->row->form.has_short_bars ? ",\n" : ", ");
      if (each->role != role)
        g_string_append_printf (text, "%s ", quo_palette_role_id (&figure->palette, each->role));
      g_string_append_printf (text, "T%" G_GINT64_FORMAT, each->transaction);
      role = each->role;
    }
  if (quo_trace_index_other_transactions (figure->index, self->node, n_events).has_more)
    g_string_append (text, ", …");
  return roles->len > 0 ? g_string_chunk_insert_const (self->row->texts, text->str) : NULL;
}

/* Whether the node's role after @n_events is about another transaction than the latest to begin. */
static gboolean
is_behind_phase (const Walk *self, guint32 n_events)
{
  const QuoFigureContent *figure = self->row->figure;
  QuoNote latest = { 0 };

  quo_each (const guint32, event, figure->begun)
    if (*event < n_events)
      quo_trace_note (figure->trace, *event, &latest);
  return latest.number > 0
         && quo_trace_index_transaction_at (figure->index, self->node, n_events) != latest.number;
}

/* Returns whether the node's transactions have changed by the end of @moment. */
static gboolean
update_transactions (Walk *self, guint moment)
{
  const QuoFigureContent *figure = self->row->figure;
  const char *before = self->transactions;

  if (figure->begun->len < 2)
    return FALSE;

  guint32 n_events = find_moment_end (self->row, moment);

  /* A phase names the transaction of the bands that begin in it, unless they are about another. */
  if (has_phases (figure))
    {
      self->transactions
        = is_behind_phase (self, n_events) ? describe_transactions (self, n_events) : NULL;
      return before != NULL && g_strcmp0 (self->transactions, before) != 0;
    }
  self->transactions = describe_transactions (self, n_events);
  return g_strcmp0 (self->transactions, before) != 0;
}

/* Begins a band for the present state, unless it would look like the one before. */
static void
show_state (Walk *self, guint moment, guint64 id)
{
  static const QuoSymbol symbols[] = { [QUO_LIFE_UP] = QUO_SYMBOL_RESTART,
                                       [QUO_LIFE_DOWN] = QUO_SYMBOL_CRASH,
                                       [QUO_LIFE_PAUSED] = QUO_SYMBOL_PAUSE };
  QuoFigureRow *row = self->row;
  gboolean has_turned = update_transactions (self, moment);
  QuoFigureBand *last = moment > 0 ? QUO_FIGURE_BAND (row, row->bands->len - 1) : NULL;
  QuoFigureBand band = { find_mark (self, moment), self->lane, moment, QUO_FIGURE_LAST (row) };
  QuoLaneKind kind = band.mark.kind;
  const char *word = find_word (self, moment);

  band.mark.ink.id = id;
  if (moment > 0 && self->span.life != self->drawn.life)
    add_tag (self, moment,
             (QuoFigureTag){
               .symbol = symbols[self->span.life],
               .ink = { .id = quo_figure_id (row->figure, self->life_event),
                        .is_strong = quo_figure_is_strong (row->figure, self->life_event) } });
  if (word != NULL)
    add_tag (self, moment, (QuoFigureTag){ .word = word, .ink = band.mark.ink });
  band.mark.thickness = kind == QUO_LANE_THIN ? 2 * QUO_FIGURE_THIN : 0;
  if (kind >= QUO_LANE_ROLE)
    band.mark.text = find_text (self, band.mark.text,
                                last != NULL && last->mark.kind == QUO_LANE_CANDIDATE
                                  && self->drawn_fold == NULL);

  /* Folded terms all look alike, but whether a term is folded depends on where its row ends. */
  gboolean begins_term = kind == QUO_LANE_THIN && self->span.epoch != self->drawn.epoch;
  gboolean is_same
    = (kind < QUO_LANE_ROLE && !begins_term) || !row->figure->story->has_roles
      || (self->span.role == self->drawn.role && self->span.epoch == self->drawn.epoch
          && self->fold == self->drawn_fold && (!has_turned || self->fold != NULL));

  self->drawn = self->span;
  self->drawn_fold = self->fold;
  if (last != NULL && last->mark.kind == kind && last->mark.ink.tint == band.mark.ink.tint
      && is_same)
    return;
  if (last != NULL)
    last->end = moment;
  if (kind >= QUO_LANE_ROLE)
    {
      QuoMarkRef state = quo_figure_band_mark (row, &band);

      /* Bold text needs more room. */
      band.mark.ink.is_strong
        = quo_touch_ups_emphasize (row->figure->touch_ups, &state, band.mark.ink.is_strong);

      const QuoNotation *notation = &row->figure->notation;
      QuoBox box = quo_glyph_box (0, 0, quo_mark_band_length (notation, &band.mark) - 4,
                                  quo_mark_band_thickness (notation, &band.mark));

      band.offset = quo_figure_reserve (row, self->lane, moment, box);
    }
  g_array_append_val (row->bands, band);
}

/* Draws the state after @moment. @event has changed the role or the life, or is QUO_NO_EVENT. */
static void
show_moment (Walk *self, guint moment, guint32 event)
{
  guint32 change = quo_lane_values_enter (self->values, moment);
  QuoStateFacts now = self->facts;

  quo_lane_values_describe (self->values, &now);
  event = change != QUO_NO_EVENT ? change : event;

  gboolean has_changed = event != QUO_NO_EVENT || now.is_locked != self->facts.is_locked
                         || now.value_tint != self->facts.value_tint;

  has_changed
    |= role_name (self) == NULL && find_role_over_lock (self, moment) != self->facts.span.role;
  if (has_changed && !self->is_fleeting)
    show_state (self, moment, quo_figure_id (self->row->figure, event));
  quo_lane_values_leave (self->values, moment, (QuoLife) self->span.life);
}

/* Whether a role that a timeout begins is undone in the same instant, and no drawn step happens in
 * it. A band would suggest a duration. */
static gboolean
is_fleeting (const Walk *self, const QuoRoleSpan *span)
{
  QuoTrace *trace = self->row->figure->trace;

  return self->fold == NULL
         && quo_trace_kind (trace, quo_event_moment (trace, span->event)) == QUO_EVENT_TIMEOUT
         && span[1].event < self->row->end && span->life == QUO_LIFE_UP
         && span[1].life == QUO_LIFE_UP && self->span.life == QUO_LIFE_UP
         && span[1].role == self->span.role && span[1].epoch == self->span.epoch
         && quo_trace_time (trace, span->event) == quo_trace_time (trace, span[1].event)
         && !quo_lane_values_has_step_between (self->values, span->event, span[1].event);
}

static void
walk (QuoFigureRow *row, guint lane, guint node)
{
  const QuoFigureContent *figure = row->figure;
  QuoTrace *trace = figure->trace;
  g_autoptr (QuoLaneValues) values = quo_lane_values_new (row, lane);
  QuoStateFacts facts
    = { .first_role = quo_first_role (figure->index, node),
        .has_chips = figure->keys[0] != NULL
                     && quo_chips_show_outcomes (figure->story->run, figure->cards, node) };
  Walk self = { row,
                lane,
                node,
                facts,
                quo_trace_index_span_at (figure->index, node, row->first),
                .life_event = QUO_NO_EVENT,
                .values = values };
  guint n;
  const QuoRoleSpan *spans = quo_trace_index_spans (figure->index, node, row->end, &n);
  guint next = quo_count_before (spans, n, sizeof *spans, row->first);

  while (next < n
         && quo_trace_kind (trace, quo_event_moment (trace, spans[next].event)) == QUO_EVENT_START)
    self.span = spans[next++];
  read_fold (&self, spans, next, n);
  quo_lane_values_leave (values, 0, (QuoLife) self.span.life);
  show_state (&self, 0, quo_thing_id (QUO_THING_PARTICIPANT, node));
  if (row->form.wrap > ROOMY_WRAP)
    quo_figure_require (row, 0, 1, QUO_FIGURE_LANE (row, lane)->taken - 10);
  for (guint moment = 1; moment < QUO_FIGURE_LAST (row); moment++)
    {
      guint32 event = QUO_NO_EVENT;

      for (; next < n && spans[next].event < QUO_FIGURE_MOMENT (row, moment + 1)->event; next++)
        {
          if (quo_story_is_folded (figure->story, &spans[next]))
            continue;
          self.is_fleeting = next + 1 < n && is_fleeting (&self, &spans[next]);
          if (figure->story->has_roles || spans[next].life != self.span.life)
            event = quo_event_moment (trace, spans[next].event);
          if (spans[next].life != self.span.life)
            self.life_event = event;
          self.span = spans[next];
          read_fold (&self, spans, next + 1, n);
          self.is_fleeting &= self.fold == NULL;
        }
      show_moment (&self, moment, event);
    }
}

/* Returns what kind of node a lane has, such as "cache", unless its roles or its name say so, or all
 * nodes are alike. */
static const char *
find_note (const QuoFigureContent *figure, guint node, const char *name)
{
  const QuoMachineSpec *machine = figure->story->has_roles ? NULL : machine_of (figure, node);

  for (guint other = 0; machine != NULL && other < quo_trace_n_nodes (figure->trace); other++)
    if (machine_of (figure, other) != machine
        && !g_str_equal (quo_declared_name (machine->id), name))
      return _ (machine->id);
  return NULL;
}

static const char *
describe_clock (QuoFigureRow *row, guint node)
{
  char *text
    = row->first < row->end
        ? quo_describe_clock_offset (row->figure->index, row->figure->cards, node, row->first)
        : NULL;

  return text != NULL ? quo_figure_keep (row, text) : NULL;
}

void
quo_figure_add_lane (QuoFigureRow *self, guint lane)
{
  QuoFigureLane *own = QUO_FIGURE_LANE (self, lane);
  guint participant = QUO_FIGURE_WHO (self, lane);
  char buffer[32];
  const char *name = quo_trace_label (self->figure->trace, participant, buffer);
  double length = quo_figure_text_size (self, QUO_FONT_STRONG, name).x;
  double width = strpbrk (name, " -_.:/") != NULL ? MIN (0.8 * self->form.wrap, NAME_WIDTH_MAX)
                                                  : 1.5 * NAME_WIDTH_MAX;
  QuoFigureBand line = { .mark.kind = QUO_LANE_IDLE, .lane = lane, .end = QUO_FIGURE_LAST (self) };

  if (length > width)
    width = CLAMP (0.64 * length, 0.55 * NAME_WIDTH_MAX, 1.5 * NAME_WIDTH_MAX);
  own->name
    = quo_figure_keep (self, quo_mark_wrap (&self->figure->notation, QUO_FONT_STRONG, name, width));
  if (strchr (own->name, '\n') != strrchr (own->name, '\n'))
    own->name = quo_figure_keep (self, quo_mark_wrap (&self->figure->notation, QUO_FONT_STRONG,
                                                      name, 1.25 * width));
  own->reach = QUO_FIGURE_LINE / 2;
  own->taken = QUO_FIGURE_INSET;
  if (participant >= quo_trace_n_nodes (self->figure->trace))
    {
      g_array_append_val (self->bands, line);
      return;
    }
  own->note = describe_clock (self, participant);
  if (own->note == NULL)
    own->note = find_note (self->figure, participant, name);
  walk (self, lane, participant);
}
