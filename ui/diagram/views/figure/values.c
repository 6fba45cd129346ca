/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The chips of stored values, at the start of a lane and at each change. Skipped and hidden changes
 * leave a "…" chip, and the true value reappears before the next drawn event of the lane. Where
 * vector clocks are the subject, each drawn event is also followed by its clock. */

#include "diagram/views/figure/values.h"

#include "base/each.h"
#include "cards/waits.h"
#include "contract/meaning.h"
#include "diagram/views/figure/touch-ups.h"
#include "trace/event-names.h"
#include "trace/lookup.h"
#include "trace/notes.h"
#include "trace/scan.h"

/* The chips of one moment stand above each other up to this height. */
#define COLUMN_HEIGHT 40
#define CHIP_GAP      2

/* Between an event and a chip that does not belong to it. */
#define CLEARANCE 6.0F

/* On either side of an event that has a vector clock. */
#define CLOCK_GAP 8.0F

/* A longer vector would not be read. */
#define CLOCK_NODES_MAX 9

typedef struct
{
  QuoDatum now;
  guint32 changed;     /* the step that stored its values; QUO_NO_EVENT before the row */
  QuoItems shown;      /* by its latest chip */
  gboolean is_skipped; /* a "…" chip stands for it */
  const char *pending; /* the value of its dashed chip while that waits, or NULL */
  gboolean is_expired;
} Slot;

struct _QuoLaneValues
{
  QuoFigureRow *row;
  const QuoFigureContent *figure;
  guint lane, node;
  GArray *slots;       /* by key of the figure */
  guint32 *steps;      /* by moment: the drawn step of the node, or QUO_NO_EVENT */
  QuoReplay *replay;   /* NULL unless the lane shows vector clocks */
  guint next;          /* of the figure's changes */
  gboolean is_silent;  /* the lane has not begun, or the node is down */
  gboolean holds_lock; /* at its latest drawn step, on a key that may not be drawn */
  gboolean is_vague;   /* a value or a lock has changed unseen, so the band shows neither */
};

/* Returns the index of the first new mark. @before is what the lane shows so far, or NULL. */
static guint
add_marks (QuoFigureRow *self,
           QuoInk ink,
           QuoStoredKind kind,
           const char *key,
           const QuoItems *before,
           const QuoItems *items)
{
  const QuoFigureContent *figure = self->figure;
  QuoValueWording wording
    = { figure->cards,
        figure->writers,
        self->texts,
        quo_declaration_find_use (figure->palette.declaration, QUO_USE_STORE) >= 0,
        figure->shows_stamps,
        !figure->shows_keys };
  QuoValueMark marks[QUO_CHIPS_JOINED];
  guint n = quo_choose_values (&wording, kind, key, items, marks);
  const char *changed
    = before != NULL ? quo_choose_changed_rows (&wording, key, before, items) : NULL;

  marks[0].text = changed != NULL ? changed : marks[0].text;
  for (guint i = 0; i < n; i++)
    {
      marks[i].ink.id = ink.id;
      marks[i].ink.is_strong = ink.is_strong;
      marks[i].text = quo_figure_wrap (self, quo_mark_font (ink), marks[i].text, self->form.wrap);
    }
  g_array_append_vals (self->values, marks, n);
  return self->values->len - n;
}

/* Puts the marks from @first on onto a lane: below the chips of the same moment if there is room. */
static void
add_chip (QuoFigureRow *self, guint lane, guint moment, const char *key, guint first)
{
  QuoFigureTag tag
    = { lane, moment, .first_value = first, .n_values = self->values->len - first, .key = key };
  QuoPoint size
    = quo_mark_values_size (&self->figure->notation, QUO_FIGURE_VALUE (self, first), tag.n_values);
  QuoFigureTag *above = self->tags->len > 0 ? QUO_FIGURE_TAG (self, self->tags->len - 1) : NULL;
  QuoBox column = { -2, 0, size.x, size.y };

  gboolean has_column
    = above != NULL && above->lane == lane && above->moment == moment && above->key != NULL;
  /* Two values of one key above each other would look like siblings. */
  gboolean replaces = has_column && g_str_equal (above->key, key)
                      && QUO_FIGURE_VALUE (self, first)->kind != QUO_STORED_PENDING;

  if (has_column && !replaces && above->box.x >= column.x
      && 2 * (above->box.y + above->box.height) + CHIP_GAP + size.y <= COLUMN_HEIGHT)
    {
      column.width = MAX (size.x, above->box.width);
      column.height += above->box.height + CHIP_GAP;
      above->box.y = -column.height / 2;
      QUO_FIGURE_LANE (self, lane)->taken = above->box.x;
    }
  tag.box = quo_glyph_box (quo_figure_reserve (self, lane, moment, column),
                           column.height / 2 - size.y, size.x, size.y);
  g_array_append_val (self->tags, tag);
}

/* Adds the marks from @first on as a chip that begins @x px from @moment, or later. */
static void
add_lone_chip (QuoLaneValues *self, guint moment, float x, const char *key, guint first)
{
  QuoFigureRow *row = self->row;
  QuoFigureTag tag = { self->lane, moment, .first_value = first,
                       .n_values = row->values->len - first, .key = key };
  QuoPoint size
    = quo_mark_values_size (&self->figure->notation, QUO_FIGURE_VALUE (row, first), tag.n_values);

  tag.box = (QuoBox){ x, -size.y / 2, size.x, size.y };
  tag.box.x = (float) quo_figure_reserve (row, self->lane, moment, tag.box);
  g_array_append_val (row->tags, tag);
}

static QuoInk
ink_of (const QuoLaneValues *self, guint32 event)
{
  return (QuoInk){ .id = event != QUO_NO_EVENT ? quo_figure_id (self->figure, event)
                                               : quo_thing_id (QUO_THING_PARTICIPANT, self->node) };
}

/* Whether the author has hidden the chip of a step, or with QUO_NO_EVENT the starting value. */
static gboolean
is_hidden (const QuoLaneValues *self, const char *key, guint32 event)
{
  if (self->figure->touch_ups->items->len == 0)
    return FALSE;

  QuoMarkRef mark = quo_figure_value_mark (self->row, self->node, key, event);

  return quo_touch_ups_hide (self->figure->touch_ups, &mark);
}

/* Returns @ink with the author's emphasis of that chip. */
static QuoInk
touch_up (const QuoLaneValues *self, QuoInk ink, const char *key, guint32 event)
{
  if (self->figure->touch_ups->items->len == 0)
    return ink;

  QuoMarkRef mark = quo_figure_value_mark (self->row, self->node, key, event);

  ink.is_strong = quo_touch_ups_emphasize (self->figure->touch_ups, &mark, ink.is_strong);
  return ink;
}

static guint
add_stored_marks (QuoLaneValues *self, const Slot *slot)
{
  QuoInk ink = ink_of (self, slot->changed);

  /* A later row begins with what the one before has left. */
  guint32 event = slot->changed == QUO_NO_EVENT && self->row->first > self->figure->story->first
                    ? self->row->first - 1
                    : slot->changed;

  ink.is_strong = quo_emphasis_has_value (self->figure->emphasis, self->node, slot->now.key, event);
  return add_marks (self->row, touch_up (self, ink, slot->now.key, slot->changed), QUO_STORED_VALUE,
                    slot->now.key, &slot->shown, &slot->now.values);
}

/* Successive skipped changes share one chip. */
static void
skip (QuoLaneValues *self, guint moment, Slot *slot)
{
  gboolean has_chip = FALSE;

  quo_each (const Slot, other, self->slots)
    has_chip |= other->is_skipped;
  slot->is_skipped = self->is_vague = TRUE;
  if (!has_chip)
    add_lone_chip (self, moment, CLEARANCE, NULL,
                   add_marks (self->row, (QuoInk){ 0 }, QUO_STORED_SKIPPED, "", NULL, NULL));
}

static void
show_stored (QuoLaneValues *self, guint moment, Slot *slot)
{
  if (is_hidden (self, slot->now.key, slot->changed))
    {
      skip (self, moment, slot);
      return;
    }
  add_chip (self->row, self->lane, moment, slot->now.key, add_stored_marks (self, slot));
  slot->shown = slot->now.values;
  slot->is_skipped = FALSE;
}

static gboolean
has_notable_wait (const QuoFigureContent *figure,
                  guint node,
                  const QuoDatum *datum,
                  guint32 n_events)
{
  return datum->pending.text != NULL
         && quo_value_wait_matters (quo_cards_wait (figure->cards, figure->changes, node, datum,
                                                    n_events),
                                    figure->story->end);
}

/* Whether the step @event gives the pending value of @datum, which holds after @n_events, a chip. */
static gboolean
draws_pending (const QuoLaneValues *self, const QuoDatum *datum, guint32 event, guint32 n_events)
{
  return has_notable_wait (self->figure, self->node, datum, n_events)
         && !is_hidden (self, datum->key, event);
}

/* Whether an earlier row has drawn the pending value of @datum, which holds as this row begins. */
static gboolean
has_drawn_pending (const QuoLaneValues *self, const QuoDatum *datum)
{
  const QuoFigureContent *figure = self->figure;
  guint32 since = figure->story->first;
  QuoDatum before;

  quo_cards_stored (figure->cards, self->node, datum->key, since, &before);

  const char *value = before.pending.value;
  gboolean is_drawn = draws_pending (self, &before, QUO_NO_EVENT, since);

  quo_each (const QuoValueChange, change, figure->changes)
    {
      if (change->event >= self->row->first)
        break;
      if (change->node != self->node || !g_str_equal (change->now.key, datum->key))
        continue;
      if (g_strcmp0 (value, change->now.pending.value) != 0)
        {
          value = change->now.pending.value;
          since = change->event;
          is_drawn = FALSE;
        }
      if ((change->effects & QUO_VALUE_PENDING) != 0
          && !quo_story_skips_change (figure->story, change->event))
        is_drawn |= draws_pending (self, &change->now, change->event, change->end);
    }
  quo_each_event (restart, figure->trace, QUO_EVENT_RESTART, since, self->row->first)
    if (restart.node == self->node)
      is_drawn |= draws_pending (self, datum, restart.index, restart.index + 1);
  return is_drawn;
}

/* @slot holds after @n_events, because of the step @event. A later row begins without a step, and
 * repeats what is drawn already, so that the content does not depend on where rows break. */
static void
show_pending (QuoLaneValues *self, guint moment, Slot *slot, guint32 event, guint32 n_events)
{
  if (g_strcmp0 (slot->pending, slot->now.pending.value) == 0)
    return;
  slot->pending = NULL;

  gboolean continues_row = event == QUO_NO_EVENT && self->row->first > self->figure->story->first;

  if (continues_row ? !has_drawn_pending (self, &slot->now)
                    : !draws_pending (self, &slot->now, event, n_events))
    return;
  slot->pending = slot->now.pending.value;
  add_chip (self->row, self->lane, moment, slot->now.key,
            add_marks (self->row, touch_up (self, ink_of (self, event), slot->now.key, event),
                       QUO_STORED_PENDING, slot->now.key, NULL,
                       &(QuoItems){ .n = 1, .at = { slot->now.pending } }));
}

static void
show_losers (QuoLaneValues *self, guint moment, const QuoValueChange *change)
{
  QuoFigureRow *row = self->row;
  QuoInk ink = ink_of (self, change->event);
  QuoFigureLabel label = {
    .lane = self->lane,
    .moment = moment,
    .first_value = add_marks (row, touch_up (self, ink, change->now.key, change->event),
                              QUO_STORED_LOSER, change->now.key, NULL, &change->losers),
    .ink = { .style = QUO_STYLE_TEXT_MUTED, .id = ink.id },
    .has_dot = (change->effects & QUO_VALUE_STORED) == 0,
  };
  const QuoFigureLabel *last
    = row->labels->len > 0 ? QUO_FIGURE_LABEL (row, row->labels->len - 1) : NULL;
  gboolean is_same_step = last != NULL && last->lane == label.lane && last->moment == moment;

  /* The losers of one step stand together. */
  if (is_same_step && last->n_values > 0 && last->first_value + last->n_values == label.first_value)
    {
      label.first_value = last->first_value;
      g_array_set_size (row->labels, row->labels->len - 1);
    }
  label.n_values = row->values->len - label.first_value;
  quo_figure_add_label (row, label);
}

/* Whether @change has a mark, and thus needs a moment. */
gboolean
quo_figure_draws_change (const QuoFigureContent *figure, const QuoValueChange *change)
{
  return !quo_story_skips_change (figure->story, change->event)
         && (change->effects != QUO_VALUE_PENDING
             || has_notable_wait (figure, change->node, &change->now, change->end));
}

static Slot *
find_slot (const QuoLaneValues *self, const char *key)
{
  quo_each (Slot, slot, self->slots)
    if (g_str_equal (slot->now.key, key))
      return slot;
  g_assert_not_reached ();
}

static void
take_change (Slot *slot, const QuoValueChange *change)
{
  slot->now = change->now;
  if ((change->effects & (QUO_VALUE_STORED | QUO_VALUE_RENEWED | QUO_VALUE_EXPIRED)) != 0)
    slot->is_expired = (change->effects & QUO_VALUE_EXPIRED) != 0;
}

static void
show_expiry (QuoLaneValues *self, guint moment, const char *key, guint32 event)
{
  if (!is_hidden (self, key, event))
    add_chip (self->row, self->lane, moment, key,
              add_marks (self->row, touch_up (self, ink_of (self, event), key, event),
                         QUO_STORED_NOTHING, key, NULL, NULL));
}

static void
show_change (QuoLaneValues *self, guint moment, const QuoValueChange *change)
{
  Slot *slot = find_slot (self, change->now.key);
  gboolean is_stored = (change->effects & (QUO_VALUE_STORED | QUO_VALUE_RENEWED)) != 0;
  /* An aborted value is struck through only if it was drawn. */
  gboolean has_losers
    = change->losers.n > 0 && (slot->pending != NULL || !quo_value_change_is_abort (change));

  take_change (slot, change);
  slot->changed = is_stored ? change->event : slot->changed;
  if (self->is_silent)
    return;
  if (quo_story_skips_change (self->figure->story, change->event))
    {
      self->is_vague |= (change->effects & QUO_VALUE_LOCK) != 0;
      if (g_strcmp0 (slot->pending, slot->now.pending.value) != 0)
        slot->pending = NULL;
      if (is_stored)
        skip (self, moment, slot);
      return;
    }
  if (is_stored)
    show_stored (self, moment, slot);
  if ((change->effects & QUO_VALUE_PENDING) != 0)
    show_pending (self, moment, slot, change->event, change->end);
  if ((change->effects & QUO_VALUE_EXPIRED) != 0)
    show_expiry (self, moment, slot->now.key, change->event);
  if (has_losers && !is_hidden (self, slot->now.key, change->event))
    show_losers (self, moment, change);
}

/* Returns the next change of the node from @cursor on, unless it is at the event @end or later. */
static const QuoValueChange *
next_change (const QuoLaneValues *self, guint *cursor, guint32 end)
{
  while (*cursor < self->figure->changes->len
         && QUO_FIGURE_CHANGE (self->figure, *cursor)->event < end)
    {
      const QuoValueChange *change = QUO_FIGURE_CHANGE (self->figure, *cursor);

      ++*cursor;
      if (change->node == self->node)
        return change;
    }
  return NULL;
}

static void
show_changes (QuoLaneValues *self, guint moment, guint32 end)
{
  for (const QuoValueChange *change; (change = next_change (self, &self->next, end)) != NULL;)
    show_change (self, moment, change);
}

/* Shows the values that "…" has stood for, just before @moment. */
static void
catch_up (QuoLaneValues *self, guint moment)
{
  QuoFigureRow *row = self->row;
  float x = 0;

  quo_each (const Slot, slot, self->slots)
    if (slot->is_skipped)
      {
        guint first = add_stored_marks (self, slot);

        x -= quo_mark_values_size (&self->figure->notation, QUO_FIGURE_VALUE (row, first),
                                   row->values->len - first)
               .x
             + CLEARANCE;
        g_array_set_size (row->values, first);
      }
  quo_each (Slot, slot, self->slots)
    if (slot->is_skipped)
      {
        add_lone_chip (self, moment, x, slot->now.key, add_stored_marks (self, slot));
        QUO_FIGURE_TAG (row, row->tags->len - 1)->reappears = TRUE;
        slot->shown = slot->now.values;
        slot->is_skipped = FALSE;
      }
}

/* A chip that others or a role's name push aside still begins before the next event of its lane. */
static void
follow_last_chip (QuoLaneValues *self, guint moment)
{
  for (guint i = self->row->tags->len; i-- > 0;)
    {
      const QuoFigureTag *tag = QUO_FIGURE_TAG (self->row, i);

      if (tag->lane != self->lane)
        return;
      if (tag->n_values == 0)
        continue;
      if (tag->box.x > 0)
        quo_figure_require (self->row, tag->moment, moment, tag->box.x + CHIP_GAP);
      return;
    }
}

/* Without roles, the step that releases the lock of another key has no moment. */
static void
read_lock (QuoLaneValues *self, guint32 n_events)
{
  self->holds_lock = self->figure->story->has_roles
                     && quo_cards_holds_lock (self->figure->cards, self->node, n_events);
}

/* Whether the lane draws a step of its node between the moments of the events @first and @last. */
gboolean
quo_lane_values_has_step_between (const QuoLaneValues *self, guint32 first, guint32 last)
{
  guint end = quo_figure_moment (self->row, last);

  for (guint moment = quo_figure_moment (self->row, first) + 1; moment < end; moment++)
    if (self->steps[moment] != QUO_NO_EVENT)
      return TRUE;
  return FALSE;
}

static gboolean
is_locked (const QuoLaneValues *self)
{
  quo_each (const Slot, slot, self->slots)
    if (slot->now.is_locked)
      return TRUE;
  return self->holds_lock;
}

/* Prepares the lane for what it shows at @moment. Returns a step of the node if its band may change
 * there, or else QUO_NO_EVENT. */
guint32
quo_lane_values_enter (QuoLaneValues *self, guint moment)
{
  guint32 step = self->steps[moment], end = QUO_FIGURE_MOMENT (self->row, moment + 1)->event;
  guint32 event = QUO_NO_EVENT;
  const QuoValueChange *change = NULL;

  g_assert (moment > 0);
  if (step == QUO_NO_EVENT)
    return QUO_NO_EVENT;
  show_changes (self, moment - 1, step);
  follow_last_chip (self, moment);
  /* A value that the step replaces need not reappear first. */
  for (guint i = self->next; !self->is_silent && (change = next_change (self, &i, end)) != NULL;)
    if ((change->effects & QUO_VALUE_STORED) != 0 && quo_figure_draws_change (self->figure, change)
        && quo_trace_kind (self->figure->trace, change->event) != QUO_EVENT_CRASH)
      find_slot (self, change->now.key)->is_skipped = FALSE;
  if (!self->is_silent)
    catch_up (self, moment);
  for (guint i = self->next; (change = next_change (self, &i, end)) != NULL;)
    if (quo_figure_draws_change (self->figure, change))
      {
        take_change (find_slot (self, change->now.key), change);
        event = change->event;
      }
  read_lock (self, MIN (end, quo_trace_find (self->figure->trace,
                                             quo_trace_time (self->figure->trace, step))));
  /* A mere colour that resumes belongs to no step, because it also resumes where a row begins. */
  if (self->is_vague && event == QUO_NO_EVENT && is_locked (self))
    event = step;
  self->is_vague = FALSE;
  return event;
}

/* Fills in what the values contribute to the band of the lane. */
void
quo_lane_values_describe (const QuoLaneValues *self, QuoStateFacts *facts)
{
  facts->is_locked = !self->is_vague && is_locked (self);
  facts->value_tint = QUO_TINT_NEUTRAL;
  if (self->is_vague || self->slots->len != 1)
    return;

  const Slot *slot = &g_array_index (self->slots, Slot, 0);

  if (slot->now.values.n == 1 && !slot->is_expired)
    facts->value_tint = quo_writers_item_tint (self->figure->writers, slot->now.values.at);
}

static gboolean
is_shown (const Slot *slot)
{
  if (slot->is_skipped || slot->shown.n != slot->now.values.n)
    return FALSE;
  for (guint i = 0; i < slot->shown.n; i++)
    if (g_strcmp0 (slot->shown.at[i].value, slot->now.values.at[i].value) != 0)
      return FALSE;
  return TRUE;
}

static void
show_logged (QuoLaneValues *self, guint moment, Slot *slot)
{
  const char *key = slot->now.key;

  if (!is_hidden (self, key, slot->changed))
    add_chip (self->row, self->lane, moment, key,
              add_marks (self->row,
                         touch_up (self, ink_of (self, slot->changed), key, slot->changed),
                         QUO_STORED_NOTHING, key, NULL,
                         &(QuoItems){ .n = 1, .at = { slot->now.pending } }));
  slot->shown = slot->now.values;
  slot->pending = slot->now.pending.value;
  slot->is_skipped = FALSE;
}

/* Shows the values with which a lane begins, or those that a restart has changed. */
static void
show_all (QuoLaneValues *self, guint moment)
{
  guint32 step = self->steps[moment], n_events = step != QUO_NO_EVENT ? step + 1 : self->row->first;

  show_changes (self, moment, n_events);
  self->is_silent = FALSE;
  quo_each (Slot, slot, self->slots)
    {
      slot->changed = step;
      if (!is_shown (slot) && quo_datum_awaits_replay (&slot->now, self->figure->trace, step))
        show_logged (self, moment, slot);
      else if (!is_shown (slot))
        show_stored (self, moment, slot);
      show_pending (self, moment, slot, step, n_events);
    }
}

static gboolean
shows_clocks (const QuoFigureContent *figure)
{
  return quo_declaration_is_about (figure->palette.declaration, QUO_ABOUT_CLOCKS)
         && figure->palette.stamp >= 0 && (figure->hidden & QUO_FIGURE_VECTORS) == 0
         && quo_trace_n_nodes (figure->trace) <= CLOCK_NODES_MAX;
}

/* Returns the vector clock of the node after @n_events, in the form that messages have. */
static char *
read_clock (QuoLaneValues *self, guint32 n_events)
{
  GString *text = g_string_new (NULL);

  quo_replay_seek (self->replay, n_events);

  const QuoTable *clock
    = quo_replay_table (self->replay, self->node, (guint) self->figure->palette.stamp);

  for (guint i = 0; i < quo_trace_n_nodes (self->figure->trace); i++)
    {
      const gint64 *count = clock != NULL ? quo_table_get (clock, i) : NULL;

      g_string_append_printf (text, "%c%" G_GINT64_FORMAT, i == 0 ? '[' : ',',
                              count != NULL ? *count : 0);
    }
  return g_string_free (g_string_append_c (text, ']'), FALSE);
}

/* Whether the label of a dot has the name of the event in @step. */
static gboolean
is_named_by_dot (const QuoFigureContent *figure, guint32 step)
{
  quo_each (const QuoStoryEvent, told, figure->story->events)
    if (quo_event_moment (figure->trace, told->event) == step
        && (quo_trace_note (figure->trace, told->event, NULL) == QUO_MEANS_LOCAL_EVENT
            || (quo_trace_kind (figure->trace, told->event) == QUO_EVENT_COMMAND
                && quo_event_given_name (figure->trace, step) != NULL)))
      return TRUE;
  return FALSE;
}

/* Returns "b2 [1,2,0]", or as much of that as the lane shows of the event in @step. */
static char *
describe_event (QuoLaneValues *self, guint32 step)
{
  QuoTrace *trace = self->figure->trace;
  g_autofree char *name
    = is_named_by_dot (self->figure, step) ? NULL : quo_event_name (trace, step);
  guint32 end = step + 1;

  if (self->replay == NULL)
    return g_steal_pointer (&name);
  while (end < self->row->end && quo_event_moment (trace, end) == step)
    end++;

  g_autofree char *clock = read_clock (self, end);

  return name != NULL ? g_strjoin (" ", name, clock, NULL) : g_steal_pointer (&clock);
}

/* Writes the name and the vector clock of the node's step at @moment, if the node counts it. */
static void
show_event (QuoLaneValues *self, guint moment)
{
  guint32 step = self->steps[moment];
  char *text
    = quo_event_number (self->figure->trace, step) > 0 ? describe_event (self, step) : NULL;

  if (text == NULL)
    return;

  const char *word = quo_figure_keep (self->row, text);
  QuoInk ink = { .is_strong = quo_emphasis_is_concurrent (self->figure->emphasis, step) };
  QuoPoint size = quo_figure_text_size (self->row, quo_mark_font (ink), word);
  QuoBox room = { -CLOCK_GAP, -size.y / 2, size.x + 2 * CLOCK_GAP, size.y };
  double x = quo_figure_reserve (self->row, self->lane, moment, room) + 2 * CLOCK_GAP;
  QuoFigureTag tag
    = { self->lane, moment, quo_glyph_box (x, room.y, size.x, size.y), word, .ink = ink };

  g_array_append_val (self->row->tags, tag);
}

/* Adds the chips of @moment, after which the node has @life. */
void
quo_lane_values_leave (QuoLaneValues *self, guint moment, QuoLife life)
{
  if (life == QUO_LIFE_DOWN)
    self->is_silent = TRUE;
  else if (self->is_silent)
    show_all (self, moment);
  show_changes (self, moment, QUO_FIGURE_MOMENT (self->row, moment + 1)->event);
  if (quo_declaration_is_about (self->figure->palette.declaration, QUO_ABOUT_CLOCKS)
      && life == QUO_LIFE_UP && self->steps[moment] != QUO_NO_EVENT)
    show_event (self, moment);
}

static void
add_step (QuoLaneValues *self, guint32 event)
{
  QuoTrace *trace = self->figure->trace;

  if (event < self->row->first || event >= self->row->end
      || quo_trace_node (trace, event) != self->node
      || quo_trace_kind (trace, event) == QUO_EVENT_LOSE)
    return;

  guint32 step = MAX (quo_event_moment (trace, event), self->row->first);
  guint moment = quo_figure_moment (self->row, step);

  if (moment > 0)
    self->steps[moment] = MIN (self->steps[moment], step);
}

static void
find_steps (QuoLaneValues *self)
{
  const QuoFigureContent *figure = self->figure;
  guint n = 0;
  const QuoRoleSpan *spans = quo_trace_index_spans (figure->index, self->node, self->row->end, &n);

  for (guint i = 0; i < self->row->moments->len; i++)
    self->steps[i] = QUO_NO_EVENT;
  quo_each (const QuoStoryEvent, told, figure->story->events)
    {
      add_step (self, told->event);
      if (quo_trace_kind (figure->trace, told->event) == QUO_EVENT_SEND)
        add_step (self, quo_trace_peer (figure->trace, told->event));
    }
  quo_each (const QuoValueChange, change, figure->changes)
    if (change->node == self->node && quo_figure_draws_change (figure, change))
      add_step (self, change->event);
  for (guint i = quo_count_before (spans, n, sizeof *spans, self->row->first); i < n; i++)
    if (!quo_story_is_folded (figure->story, &spans[i])
        && (figure->story->has_roles || spans[i].life != (i > 0 ? spans[i - 1].life : QUO_LIFE_UP)))
      add_step (self, spans[i].event);
}

QuoLaneValues *
quo_lane_values_new (QuoFigureRow *row, guint lane)
{
  const QuoFigureContent *figure = row->figure;
  QuoLaneValues *self = g_new (QuoLaneValues, 1);

  *self = (QuoLaneValues){
    .row = row,
    .figure = figure,
    .lane = lane,
    .node = QUO_FIGURE_WHO (row, lane),
    .slots = g_array_new (FALSE, FALSE, sizeof (Slot)),
    .steps = g_new (guint32, row->moments->len),
    .next = quo_count_before (figure->changes->data, figure->changes->len, sizeof (QuoValueChange),
                              row->first),
    .replay = shows_clocks (figure) ? quo_run_new_replay (figure->story->run) : NULL,
    .is_silent = TRUE,
  };
  for (guint i = 0; figure->keys[i] != NULL; i++)
    {
      Slot slot = { .changed = QUO_NO_EVENT };

      quo_cards_stored (figure->cards, self->node, figure->keys[i], row->first, &slot.now);
      g_array_append_val (self->slots, slot);
    }
  read_lock (self, row->first);
  find_steps (self);
  return self;
}

void
quo_lane_values_free (QuoLaneValues *self)
{
  g_array_unref (self->slots);
  g_clear_pointer (&self->replay, quo_replay_free);
  g_free (self->steps);
  g_free (self);
}
