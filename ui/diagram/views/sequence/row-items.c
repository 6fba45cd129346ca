/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Lists the rows of a sequence diagram.
 *
 * A message stands where it arrives. Its arrow is level, unless that would misstate what came
 * first. It then starts in a row below the step that sent it, and bends into its own.
 */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "trace/moment.h"

/* Among more lifelines, a new role has a row only if its event is drawn. */
#define ROLE_COLUMNS_MAX 12

/* What an event changes in the picture, even if it is not drawn itself. */
enum
{
  EFFECT_ANCHOR = 1 << 0, /* a chip or a note needs its row */
  EFFECT_ROLE = 1 << 1,
  EFFECT_LASTS = 1 << 2, /* until the next drawn event */
  EFFECT_FAULT = 1 << 3,
  EFFECT_SKIPPED = 1 << 4 /* its chip is "…" */
};

/* The latest drawn events of a lifeline, or 0. */
typedef struct
{
  guint32 step;
  guint32 local;   /* a timeout or a command */
  guint32 request; /* the latest send among the requests that it has received */
} LaneHistory;

typedef struct
{
  QuoSequenceFrame *frame;
  QuoSequence *self;
  GArray *rows, *items;
  GArray *pending;     /* of guint32: sends */
  GArray *labels;      /* scratch space */
  guint8 *effects;     /* by event */
  guint32 *departures; /* by send: the row in which its arrow would start */
  LaneHistory *lanes;  /* by column */
  guint32 fault;       /* the latest, or 0 */
  guint n_stops;       /* that have rows */
  gboolean holds_next; /* the latest row is a heading */
} RowLister;

static guint
column_of (const QuoSequence *self, guint participant)
{
  guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

  return participant < n ? self->column_of[participant] : G_MAXUINT;
}

static QuoRowItem
make_item (QuoRowKind kind, guint32 index)
{
  return (QuoRowItem){ .kind = (guint8) kind, .index = index, .departure = QUO_NO_ROW };
}

static void
add_row (RowLister *lister, QuoRow row, QuoRowItem item)
{
  guint n = lister->rows->len;

  if (n > 0)
    {
      row.time = MAX (row.time, g_array_index (lister->rows, QuoRow, n - 1).time);
      row.event = MAX (row.event, g_array_index (lister->items, QuoRowItem, n - 1).end);
    }
  if (lister->holds_next)
    row.is_attached = TRUE;
  lister->holds_next &= item.kind == QUO_ROW_DEPARTURE;
  item.end = MAX (item.end, row.event);
  g_array_append_val (lister->rows, row);
  g_array_append_val (lister->items, item);
}

/* Adds the stops of the events before @event, and those above it if its step @is_next. */
static void
add_stops (RowLister *lister, guint32 event, gboolean is_next)
{
  for (; lister->n_stops < lister->self->stops->len; lister->n_stops++)
    {
      const QuoStop *stop = lister->self->stops->pdata[lister->n_stops];

      if (stop->event > event || (stop->event == event && (stop->follows || !is_next)))
        return;
      add_row (lister,
               (QuoRow){ stop->event, .is_timed = stop->kind == QUO_STOP_LINE,
                         .is_attached = stop->follows != FALSE, .time = stop->at },
               make_item (QUO_ROW_STOP, lister->n_stops));
      lister->holds_next = stop->kind == QUO_STOP_HEADING;
    }
}

static void
flag_roles (RowLister *lister, guint node)
{
  QuoSequence *self = lister->self;
  gboolean is_filtered = quo_view_is_filtered (lister->frame->view);
  guint n = 0;
  const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, self->key.end, &n);

  for (guint i = 0; i < n && spans[i].event < self->key.end; i++)
    {
      guint32 event = spans[i].event, shown = quo_rows_next_shown (&lister->frame->rows, event);
      gboolean lasts = i + 1 == n || spans[i + 1].event >= MIN (shown, self->key.end);

      if (quo_trace_kind (self->trace, quo_trace_step (self->trace, event)) == QUO_EVENT_START)
        continue;
      lister->effects[event] |= EFFECT_ROLE;
      if (is_filtered || shown == event || (lasts && self->n <= ROLE_COLUMNS_MAX))
        lister->effects[event] |= EFFECT_LASTS;
      if (spans[i].life != (i > 0 ? spans[i - 1].life : QUO_LIFE_UP))
        lister->effects[event] |= EFFECT_FAULT;
    }
}

static void
flag_effects (RowLister *lister)
{
  QuoSequence *self = lister->self;
  guint n = 0;
  const guint32 *changes = quo_trace_index_marks (self->index, QUO_EVENT_LINKS, &n);

  for (guint i = 0; i < n; i++)
    lister->effects[changes[i]] |= EFFECT_FAULT;
  for (guint column = 0; column < self->n; column++)
    flag_roles (lister, self->participant_at[column]);
  quo_each_pointer (const QuoStop, stop, self->stops)
    if (stop->kind == QUO_STOP_REASON)
      lister->effects[stop->event] |= EFFECT_ANCHOR;
  if (!self->key.has_chips)
    return;
  quo_each (const QuoLaneChip, chip, quo_chips_drawn (self->chips, &lister->frame->rows))
    lister->effects[chip->event]
      |= chip->whole[0].kind == QUO_STORED_SKIPPED ? EFFECT_SKIPPED : EFFECT_ANCHOR;
}

/* Gives @item the arrow of @send. Returns FALSE if one of its ends has no lifeline. */
static gboolean
take_arrow (RowLister *lister, guint32 send, gboolean arrives, QuoRowItem *item)
{
  QuoSequence *self = lister->self;
  QuoEvent event;

  quo_trace_read (self->trace, send, &event);
  item->index = send;
  item->from = column_of (self, event.node);
  item->to = column_of (self, event.to);
  if (MAX (item->from, item->to) == G_MAXUINT)
    return FALSE;

  LaneHistory *receiver = &lister->lanes[item->to];
  gboolean is_reply
    = quo_declaration_message (quo_trace_declaration (self->trace), event.what)->is_reply;
  gboolean has_moved_on = lister->lanes[item->from].step > send;
  gboolean is_overtaken
    = receiver->local > send || quo_trace_time (self->trace, receiver->request) > event.time;

  if (has_moved_on || is_overtaken || lister->fault > send || item->from == item->to
      || send < self->key.first)
    item->departure = lister->departures[send];
  item->is_answer = is_reply && arrives;
  if (arrives && !is_reply)
    receiver->request = MAX (receiver->request, send);
  return TRUE;
}

static gboolean
is_drawn_send (const RowLister *lister, guint32 event)
{
  return event != QUO_NO_EVENT && quo_trace_kind (lister->self->trace, event) == QUO_EVENT_SEND
         && quo_rows_shows (&lister->frame->rows, event);
}

/* Returns the most labels that @event has besides that of its mark. */
static guint
count_lane_labels (RowLister *lister, guint32 event)
{
  QuoTrace *trace = lister->self->trace;
  QuoTrack *track = &lister->frame->track;
  QuoTraceCall call;

  if (quo_trace_kind (trace, event) == QUO_EVENT_RETURN
      && quo_trace_call (track->index, event, &call))
    return call.status != QUO_STATUS_OK || call.reply != event - 1
           || quo_track_problem (track, call.call) != NULL;
  if ((lister->effects[event] & EFFECT_ROLE) == 0)
    return 0;
  quo_track_list_labels (track, event, g_array_set_size (lister->labels, 0));
  return lister->labels->len;
}

/* Adds a row for the events of one step from @first to before @end, if they draw anything. A second
 * labelled note needs another row. Returns the first event that is left. */
static guint32
add_step_row (RowLister *lister, guint32 first, guint32 end, QuoRowItem item)
{
  QuoSequence *self = lister->self;
  gboolean is_needed = item.kind == QUO_ROW_MESSAGE, has_note = FALSE;
  guint n_labels = 0;

  for (item.end = first; item.end < end; item.end++)
    {
      guint32 event = item.end;
      QuoEventKind kind = quo_trace_kind (self->trace, event);
      gboolean is_shown = quo_rows_shows (&lister->frame->rows, event);
      QuoEventMark mark = quo_sequence_event_mark (lister->frame, event);
      gboolean is_note = kind == QUO_EVENT_NOTE && mark.priority > 0;
      guint effects = lister->effects[event];

      if (is_note && has_note)
        break;

      guint n = count_lane_labels (lister, event);

      has_note |= is_note;
      n_labels += n + (mark.priority > 0 ? 1 : 0);
      is_needed |= mark.size > 0 || (effects & EFFECT_ANCHOR) != 0;
      is_needed |= is_shown && (kind == QUO_EVENT_INVOKE || kind == QUO_EVENT_RETURN);
      is_needed |= (effects & EFFECT_LASTS) != 0 && (n > 0 || (effects & EFFECT_FAULT) != 0);
    }
  item.n_labels = (guint8) MIN (n_labels, G_MAXUINT8);
  if (is_needed)
    add_row (lister,
             (QuoRow){ first, .is_timed = TRUE, .time = quo_trace_time (self->trace, first) },
             item);
  return item.end;
}

/* The skipped changes of different lifelines share a row. */
static void
add_skipped (RowLister *lister, guint32 first, guint32 end)
{
  GArray *items = lister->items;

  if (g_array_index (items, QuoRowItem, items->len - 1).kind != QUO_ROW_SKIPPED)
    add_row (lister, (QuoRow){ first, .time = quo_trace_time (lister->self->trace, first) },
             make_item (QUO_ROW_SKIPPED, 0));
  g_array_index (items, QuoRowItem, items->len - 1).end = end;
}

/* Adds a row in which the step's messages can start, and returns whether it has any. */
static gboolean
add_departure (RowLister *lister, guint32 first, guint32 end)
{
  QuoSequence *self = lister->self;
  guint32 send = QUO_NO_EVENT;

  for (guint32 i = first; i < end; i++)
    if (is_drawn_send (lister, i))
      {
        send = i;
        lister->departures[i] = lister->rows->len;
        if (quo_trace_peer (self->trace, i) >= self->key.end)
          g_array_append_val (lister->pending, i);
      }
  if (send == QUO_NO_EVENT)
    return FALSE;

  QuoRowItem item = make_item (QUO_ROW_DEPARTURE, send);

  item.end = end;
  add_row (lister, (QuoRow){ first, .time = quo_trace_time (self->trace, send) }, item);
  return TRUE;
}

/* Adds the rows of the event @first and its immediate effects, and returns the next event. */
static guint32
add_step (RowLister *lister, guint32 first)
{
  QuoSequence *self = lister->self;
  QuoEventKind kind = quo_trace_kind (self->trace, first);
  guint32 step = quo_event_moment (self->trace, first),
          cause = quo_trace_cause (self->trace, first), end = first + 1;
  guint column = column_of (self, quo_trace_node (self->trace, first)),
        effects = lister->effects[first];
  QuoRowItem item = make_item (QUO_ROW_STEP, 0);

  while (end < self->key.end && quo_event_moment (self->trace, end) == step)
    effects |= lister->effects[end++];
  add_stops (lister, first, TRUE);
  if ((effects & EFFECT_FAULT) != 0)
    lister->fault = first;
  if (column == G_MAXUINT)
    return end;
  if ((kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE) && is_drawn_send (lister, cause)
      && take_arrow (lister, cause, kind == QUO_EVENT_DELIVER, &item))
    item.kind = QUO_ROW_MESSAGE;

  guint n_before = lister->rows->len;

  for (guint32 i = first; i < end; item = make_item (QUO_ROW_STEP, 0))
    i = add_step_row (lister, i, end, item);

  gboolean has_row = lister->rows->len > n_before && kind != QUO_EVENT_LOSE;

  if (!has_row && (effects & EFFECT_SKIPPED) != 0)
    add_skipped (lister, first, end);
  add_stops (lister, end, FALSE);
  if (add_departure (lister, first, end) || has_row || effects != 0)
    lister->lanes[column].step = MAX (lister->lanes[column].step, has_row ? first : step);
  if (has_row && (kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_COMMAND))
    lister->lanes[column].local = first;
  return end;
}

static void
add_events (RowLister *lister, QuoTime until)
{
  QuoSequence *self = lister->self;
  guint32 end = self->key.end;

  flag_effects (lister);
  for (guint32 i = 0; i < self->key.first; i++)
    if (is_drawn_send (lister, i) && quo_trace_peer (self->trace, i) >= end)
      g_array_append_val (lister->pending, i);
  for (guint32 i = self->key.first; i < end;)
    {
      guint32 shown = MIN (quo_rows_next_shown (&lister->frame->rows, i), end);

      while (i < shown && lister->effects[i] == 0)
        i++;
      if (i < end)
        i = add_step (lister, i);
    }
  add_stops (lister, end, TRUE);
  quo_each (const guint32, send, lister->pending)
    {
      QuoRowItem item = make_item (QUO_ROW_PENDING, 0);

      if (take_arrow (lister, *send, FALSE, &item))
        add_row (lister, (QuoRow){ end, .time = self->key.content.hides_future ? 0 : until }, item);
    }
}

/* Statements keep their written order, so a delayed message has its label where it starts. */
static void
add_statements (RowLister *lister)
{
  QuoSequence *self = lister->self;
  QuoSketch *sketch = self->sketch;
  g_autofree QuoPiece **ending = g_new0 (QuoPiece *, self->key.end + 1);

  for (guint32 event = 0, next = 0; event < self->key.end; event++)
    {
      gboolean begins = next < sketch->n_pieces && sketch->pieces[next].event <= event;
      QuoPiece *piece = begins ? &sketch->pieces[next++] : ending[event];

      if (piece == NULL)
        continue;

      QuoRowItem item = make_item (begins ? QUO_ROW_STATEMENT : QUO_ROW_ARRIVAL,
                                   (guint32) (piece - sketch->pieces));

      add_stops (lister, event, TRUE);
      item.from = self->column_of[piece->statement->ends[0]];
      item.to = self->column_of[piece->statement->ends[1]];
      item.end = quo_trace_find (self->trace, quo_trace_time (self->trace, event));
      item.departure = begins ? QUO_NO_ROW : piece->row;
      piece->arrival_row = lister->rows->len;
      piece->row = begins ? piece->arrival_row : piece->row;
      if (begins && piece->statement->kind == QUO_STATEMENT_MESSAGE
          && (piece->is_delayed || item.from == item.to))
        ending[MIN (quo_trace_peer (self->trace, piece->event), self->key.end)] = piece;
      add_row (lister,
               (QuoRow){ event, .is_timed = TRUE, .is_attached = !begins,
                         .time = quo_trace_time (self->trace, event) },
               item);
    }
  add_stops (lister, self->key.end, TRUE);
}

/* Removes the departures in which no arrow starts, and lists the bent arrows. */
static void
remove_unused (QuoSequence *self)
{
  g_autofree guint32 *moved_to = g_new0 (guint32, self->list.n + 1);
  QuoTime named = -1;
  guint32 n = 0;

  for (guint32 i = 0; i < self->list.n; i++)
    if (self->items[i].departure != QUO_NO_ROW)
      moved_to[self->items[i].departure] = TRUE;
  g_array_set_size (self->bent, 0);
  for (guint32 i = 0; i <= self->list.n; i++)
    {
      QuoRowItem item = self->items[i];
      QuoRow row = self->list.at[i];

      if (item.kind == QUO_ROW_DEPARTURE && moved_to[i] == 0)
        continue;
      if (item.kind == QUO_ROW_DEPARTURE)
        row.is_timed = row.time != named;
      if (item.departure != QUO_NO_ROW)
        {
          item.departure = moved_to[item.departure];
          g_array_append_vals (self->bent, &(QuoBentArrow){ n, item.departure }, 1);
        }
      named = row.is_timed ? row.time : named;
      moved_to[i] = n;
      self->list.at[n] = row;
      self->items[n++] = item;
    }
  self->list.n = n - 1;
}

/* Replaces the rows, which then lack their heights and positions. The stops must be current. */
void
quo_sequence_list_rows (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  guint32 length = quo_trace_length (self->trace);
  gboolean has_range = self->key.content.is_picture && !self->key.is_sketch;
  QuoTime until = MIN (has_range && self->key.content.to > 0 ? self->key.content.to : QUO_TIME_MAX,
                       quo_trace_end (self->trace));
  g_autoptr (GArray) pending = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (GArray) labels = g_array_new (FALSE, FALSE, sizeof (QuoLabel));
  g_autofree guint8 *effects = g_new0 (guint8, length + 1);
  g_autofree guint32 *departures = g_new0 (guint32, length + 1);
  g_autofree LaneHistory *lanes = g_new0 (LaneHistory, self->n + 1);
  RowLister lister = { frame,
                       self,
                       g_array_new (FALSE, FALSE, sizeof (QuoRow)),
                       g_array_new (FALSE, FALSE, sizeof (QuoRowItem)),
                       pending,
                       labels,
                       effects,
                       departures,
                       lanes };

  add_row (&lister, (QuoRow){ self->key.first, .time = has_range ? self->key.content.from : 0 },
           make_item (QUO_ROW_LEAD, 0));
  if (self->key.is_sketch)
    add_statements (&lister);
  else
    add_events (&lister, until);
  add_row (&lister, (QuoRow){ self->key.end, .is_timed = TRUE, .time = until },
           make_item (QUO_ROW_STEP, 0));
  g_free (self->list.at);
  g_free (self->items);
  self->list = (QuoRowList){ self->trace, .n = lister.rows->len - 1 };
  self->list.at = (gpointer) g_array_free (lister.rows, FALSE);
  self->items = (gpointer) g_array_free (lister.items, FALSE);
  remove_unused (self);
}
