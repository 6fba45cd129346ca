/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Lays out a picture by its labels. Events keep their order, and stand as far apart as their
 * stamps, notes and messages need. If the run does not fit, the picture shows the interval around
 * its anchor, or else the one that begins with its first message.
 */

#include "diagram/views/space-time/space-time-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/lanes/wording.h"
#include "diagram/shared/subject.h"
#include "trace/lookup.h"
#include "trace/text/contents.h"

#include <math.h>

#define ITEMS_MAX      700 /* events that are measured */
#define ITEMS_BEFORE   500 /* of those, before the anchor */
#define COLUMN_GAP     6.0
#define DISC_GAP       21.0
#define PAUSE_GAP      56.0
#define POINT_GAP      30.0
#define FAINT_GAP      12.0
#define FLIGHT         52.0
#define FLIGHT_FAINT   20.0
#define MARGIN         34.0 /* before the first column and after the last, at the least */
#define TIGHTEST       0.55 /* of the room that labels ask for, if the whole run then fits */
#define TIGHTEST_CELLS 0.2  /* likewise, among vectors, which always have their room */
#define AIR_STEP       0.05
#define NUDGE          4.0 /* by which a column moves until its arrows are clear */
#define LOOSEST        3.0 /* of that room; the columns share the rest evenly */
#define STAMP_TEXT_MAX 130.0
#define PROJECTED_MAX  12 /* hosts whose entries are written */
#define PRELUDE_MAX    4  /* columns before a beginning that are kept if they fit */

/* An event that is drawn, and the room that it needs, px. */
typedef struct
{
  guint32 event;
  guint column;
  guint node; /* G_MAXUINT: it has no point */
  guint peer; /* the other end of its message, or G_MAXUINT */
  gboolean is_faint;
  double stamp;    /* half the width */
  double disc;     /* half the width; 0 without cells */
  guint departure; /* the column in which its message was sent, or G_MAXUINT */
  double note;     /* half the width */
  QuoPoint chips;  /* see quo_chips_room() */
  double label;    /* the width of its message's label */
} Item;

/* The latest point of a lane. */
typedef struct
{
  double x;
  double stamp;
  double note;
  double chips_end;
  double label_end; /* of the messages between this lane and the next */
} Latest;

typedef struct
{
  QuoSpaceTime *self;
  const QuoView *view;
  const QuoRows *rows;
  guint n_all;   /* participants */
  guint32 begin; /* the events of the view's time range */
  guint32 end;
  GArray *items;
  GArray *columns; /* of guint: the first item of each, and then the number of items */
  guint n_columns;
  gboolean has_start;
  gboolean has_all;
} Survey;

static QuoPoint
measure_chips (const Survey *survey, guint32 event)
{
  QuoSpaceTime *self = survey->self;

  return quo_space_has_chips (self, survey->view, survey->rows)
           ? quo_chips_room (self->chips, survey->rows, quo_trace_node (self->trace, event), event,
                             event + 1)
           : (QuoPoint){ 0, 0 };
}

static gboolean
has_place (const Survey *survey, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (survey->self->trace, event);

  return quo_stamps_is_visible (kind) || kind == QUO_EVENT_LOSE || kind == QUO_EVENT_CRASH
         || kind == QUO_EVENT_RESTART || kind == QUO_EVENT_PAUSE || kind == QUO_EVENT_RESUME
         || kind == QUO_EVENT_LINKS || kind == QUO_EVENT_VIOLATION
         || quo_space_is_step_fault (survey->view, survey->self->trace, event)
         || measure_chips (survey, event).y > 0;
}

static guint
with_lane (const Survey *survey, guint participant)
{
  return participant < survey->n_all && survey->self->lanes.lane_of[participant] != G_MAXUINT
           ? participant
           : G_MAXUINT;
}

static double
text_width (QuoSpaceTime *self, const char *text)
{
  return quo_labels_width (self->labels, &(QuoLabel){ .text = text, .font = QUO_FONT_SMALL });
}

/* Returns the width of the wrapped text of a message, a note or an operation. */
static double
measure_text (const Survey *survey, const QuoEvent *event)
{
  QuoSpaceTime *self = survey->self;
  g_autoptr (GString) whole = g_string_new (NULL);

  if (event->kind == QUO_EVENT_SEND)
    quo_describe_arrow (self->trace, event, whole);
  else
    quo_describe_event (self->trace, event, whole);
  if (self->labels_senders && !quo_space_is_annotation (self, event->kind))
    quo_log_text_abridge (survey->view, whole);

  g_autofree char *text = quo_space_wrap (self, whole->str);

  return text_width (self, text);
}

static void
measure_send (const Survey *survey, const QuoEvent *send, Item *item)
{
  QuoSpaceTime *self = survey->self;
  gboolean has_pills = quo_space_has_pills (self, survey->view);

  if (self->labels_senders)
    item->note = measure_text (survey, send) / 2 + 4;
  else if (item->stamp > 0 && !has_pills)
    {
      g_autofree char *name = quo_message_name (self->trace, send->index);

      item->label = text_width (self, name);
    }
  else
    item->label = measure_text (survey, send) + (item->stamp > 0 ? 7.0 * self->n_cells : 0);
}

static Item
measure (const Survey *survey, guint32 index)
{
  QuoSpaceTime *self = survey->self;
  QuoEvent event;

  quo_trace_read (self->trace, index, &event);

  Item item = { .event = index,
                .node = event.kind == QUO_EVENT_LINKS ? G_MAXUINT : with_lane (survey, event.node),
                .peer = G_MAXUINT,
                .chips = measure_chips (survey, index),
                .is_faint = survey->rows->fold != NULL
                            && quo_rows_level (survey->rows, index) == QUO_LEVEL_CONTEXT };

  if (!quo_rows_shows (survey->rows, index))
    {
      item.is_faint = TRUE;
      return item;
    }
  if (event.kind == QUO_EVENT_SEND)
    item.peer = with_lane (survey, event.to);
  else if (event.kind == QUO_EVENT_DELIVER || event.kind == QUO_EVENT_LOSE)
    item.peer
      = with_lane (survey, quo_trace_node (self->trace, quo_trace_cause (self->trace, index)));
  if (item.node != G_MAXUINT && quo_stamps_is_visible (event.kind))
    item.stamp = quo_space_stamp_half (self, index);
  if (item.stamp > 0 && self->n_cells > 0)
    item.disc = fmax (quo_space_disc_width (self, index) / 2, QUO_SPACE_DOT);
  if (item.node == G_MAXUINT || item.is_faint)
    return item;
  if (event.kind == QUO_EVENT_SEND)
    measure_send (survey, &event, &item);
  else if (quo_space_version_restates (self, index))
    return item;
  else if (event.kind == QUO_EVENT_NOTE || quo_space_is_annotation (self, event.kind))
    item.note = measure_text (survey, &event) / 2 + 4;
  else if (!quo_stamps_is_visible (event.kind) && event.kind != QUO_EVENT_LOSE)
    item.note = POINT_GAP;
  return item;
}

/* Whether two items of one lane need the same room. Those of one step share their stamp. */
static gboolean
compete (QuoTrace *trace, const Item *one, const Item *other)
{
  if (quo_trace_step (trace, one->event) == quo_trace_step (trace, other->event))
    return one->chips.y > 0 && other->chips.y > 0;
  return one->stamp + one->chips.y > 0 && other->stamp + other->chips.y > 0;
}

/* A column ends with its moment, and before an event that depends on one of its own. */
static gboolean
begins_column (const Survey *survey, const Item *item)
{
  QuoTrace *trace = survey->self->trace;
  QuoEventKind kind = quo_trace_kind (trace, item->event);

  if (survey->columns->len == 0)
    return TRUE;

  guint first = g_array_index (survey->columns, guint, survey->columns->len - 1);
  const Item *items = (gconstpointer) survey->items->data;

  if (quo_trace_time (trace, item->event) != quo_trace_time (trace, items[first].event)
      || (kind == QUO_EVENT_DELIVER && quo_trace_cause (trace, item->event) >= items[first].event))
    return TRUE;
  for (guint i = first; i < survey->items->len; i++)
    if (items[i].node == item->node && compete (trace, &items[i], item))
      return TRUE;
  return FALSE;
}

/* Returns the first event from @from on that is drawn, or whose skipped change leaves a chip. */
static guint32
find_next (const Survey *survey, guint32 from)
{
  guint32 shown = quo_rows_next_shown (survey->rows, from);

  if (!quo_space_has_chips (survey->self, survey->view, survey->rows))
    return shown;

  const GArray *chips = quo_chips_drawn (survey->self->chips, survey->rows);
  guint n = quo_count_before (chips->data, chips->len, sizeof (QuoLaneChip), from);

  return n < chips->len ? MIN (shown, g_array_index (chips, QuoLaneChip, n).event) : shown;
}

/* Returns the column of the last item at or before @event. */
static guint
column_of (const Survey *survey, guint32 event)
{
  guint n = quo_count_before (survey->items->data, survey->items->len, sizeof (Item),
                              (guint64) event + 1);

  return n > 0 ? g_array_index (survey->items, Item, n - 1).column : 0;
}

/* Sets the departure of the last item. */
static void
find_departure_column (const Survey *survey)
{
  Item *items = (gpointer) survey->items->data, *item = &items[survey->items->len - 1];
  guint32 send = quo_trace_cause (survey->self->trace, item->event);

  item->departure
    = send >= items[0].event && send < item->event ? column_of (survey, send) : G_MAXUINT;
}

static void
list_items (Survey *survey, guint32 from)
{
  guint32 i = from;

  g_array_set_size (survey->items, 0);
  g_array_set_size (survey->columns, 0);
  for (; (i = find_next (survey, i)) < survey->end; i++)
    {
      if (!has_place (survey, i))
        continue;

      Item item = measure (survey, i);

      if (begins_column (survey, &item))
        {
          if (survey->items->len >= ITEMS_MAX)
            break;
          g_array_append_val (survey->columns, survey->items->len);
        }
      item.column = survey->columns->len - 1;
      g_array_append_val (survey->items, item);
      find_departure_column (survey);
    }
  survey->has_start = from == survey->begin;
  survey->has_all = survey->has_start && i >= survey->end;
  survey->n_columns = survey->columns->len;
  g_array_append_val (survey->columns, survey->items->len);
}

static const Item *
first_item (const Survey *survey, guint column)
{
  return &g_array_index (survey->items, Item, g_array_index (survey->columns, guint, column));
}

/* The upper end of a message. Its label stands below that lane. */
static guint
label_lane (const Survey *survey, const Item *item)
{
  const guint *lane_of = survey->self->lanes.lane_of;

  return lane_of[item->node] < lane_of[item->peer] ? item->node : item->peer;
}

/* The columns from @first to before @end, while they are placed. */
typedef struct
{
  const Survey *survey;
  guint first, end;
  double air;     /* the share of their room that flights, gaps and notes get */
  double *xs;     /* of the columns from @first on */
  Latest *latest; /* by participant */
} Placing;

/* Returns the column in which the message of @item was sent, or G_MAXUINT if that is not placed. */
static guint
find_departure (const Placing *self, const Item *item)
{
  return item->departure >= self->first ? item->departure : G_MAXUINT;
}

/* Returns the least x of an item. Stamps and chips get all of their room. */
static double
find_x (const Placing *self, const Item *item)
{
  const Survey *survey = self->survey;
  QuoEventKind kind = quo_trace_kind (survey->self->trace, item->event);
  const Latest *last = &self->latest[item->node];
  /* Notes take turns above and below a lane, unless stamps take one of the sides. */
  double notes = (last->note + item->note) * (last->stamp + item->stamp > 0 ? 0.9 : 0.62);
  double gap = self->air * fmax (notes, item->is_faint ? FAINT_GAP : POINT_GAP);
  double x = last->x + fmax (last->stamp + item->stamp, gap);

  x = kind == QUO_EVENT_LOSE
        ? 0
        : MAX (x, last->chips_end + item->chips.x + FAINT_GAP + survey->self->chips->offset);
  if (item->peer == G_MAXUINT)
    return x;
  /* A sender's label needs room to the left of its arrow, or it would hide the arrow. */
  if (kind == QUO_EVENT_SEND && item->note > 0)
    x = MAX (x, last->x + self->air * 2 * item->note + MAX (last->stamp, QUO_SPACE_DISC));
  if (kind == QUO_EVENT_SEND)
    return MAX (x, item->label > 0 ? self->latest[label_lane (survey, item)].label_end : 0);

  guint column = find_departure (self, item);
  double sent = column != G_MAXUINT ? self->xs[column - self->first] : 0;

  if (column == item->column)
    return x;
  return fmax (x, sent + self->air * (item->is_faint ? FLIGHT_FAINT : FLIGHT));
}

/* Whether the arrow to @receipt passes through the disc of @item, or with much air its stamp. */
static gboolean
is_in_the_way (const Placing *self, const Item *receipt, const Item *item)
{
  const guint *lane_of = self->survey->self->lanes.lane_of;
  QuoEventKind kind = quo_trace_kind (self->survey->self->trace, receipt->event);
  gboolean has_arrow = receipt->peer != G_MAXUINT && receipt->node != G_MAXUINT
                       && receipt->peer != receipt->node
                       && (kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE);

  if (item->disc == 0 || !has_arrow)
    return FALSE;

  guint departure = find_departure (self, receipt);

  if (departure == G_MAXUINT)
    return FALSE;

  const QuoSpaceCrossing crossing = { .from = lane_of[receipt->peer],
                                      .to = lane_of[receipt->node],
                                      .lane = lane_of[item->node],
                                      .sent = self->xs[departure - self->first],
                                      .received = self->xs[receipt->column - self->first],
                                      .x = self->xs[item->column - self->first],
                                      .disc = item->disc,
                                      .stamp = item->stamp };

  return quo_space_is_in_the_way (&crossing, self->air);
}

/* Whether an event or an arrow of @column meets an earlier arrow or event. */
static gboolean
collides (const Placing *self, guint column)
{
  const Item *start = first_item (self->survey, self->first);
  const Item *end = first_item (self->survey, column + 1);

  for (const Item *item = first_item (self->survey, column); item < end; item++)
    for (const Item *other = start; other < item; other++)
      if (is_in_the_way (self, item, other) || is_in_the_way (self, other, item))
        return TRUE;
  return FALSE;
}

/* Notes the room that the items of @column take. Returns how far their chips reach. */
static double
occupy (const Placing *self, guint column)
{
  const Survey *survey = self->survey;
  double x = self->xs[column - self->first], reach = 0;

  for (const Item *item = first_item (survey, column); item < first_item (survey, column + 1);
       item++)
    {
      if (item->node == G_MAXUINT)
        continue;

      Latest *last = &self->latest[item->node];

      if (last->x < x)
        *last = (Latest){ .x = x, .chips_end = last->chips_end, .label_end = last->label_end };
      last->chips_end = MAX (last->chips_end, x + item->chips.y);
      reach = MAX (reach, last->chips_end - MARGIN + 10);
      last->stamp = MAX (last->stamp, item->stamp);
      last->note = MAX (last->note, item->note);
      if (item->label > 0 && item->peer != G_MAXUINT)
        self->latest[label_lane (survey, item)].label_end = x + self->air * 0.7 * item->label;
    }
  return reach;
}

/* Places the columns from 0, and returns their length. It stops once that exceeds @room. */
static double
place (const Placing *self, double room)
{
  const Survey *survey = self->survey;
  QuoTrace *trace = survey->self->trace;
  gboolean is_step = survey->view->content.staging != NULL;
  /* A time on the axis must not stand over a disc of another time. */
  gboolean has_discs = survey->self->n_cells > 0 && !is_step;
  double gap = self->air * (has_discs ? DISC_GAP : COLUMN_GAP), x = -gap, reach = 0;

  for (guint i = 0; i < survey->n_all; i++)
    self->latest[i] = (Latest){ .x = -G_MAXFLOAT, .chips_end = -G_MAXFLOAT };
  for (guint column = self->first; column < self->end && x <= room; column++)
    {
      const Item *from = first_item (survey, column), *to = first_item (survey, column + 1);
      gboolean follows_pause
        = column > self->first && !is_step
          && quo_fold_is_pause (survey->self->index, quo_trace_time (trace, from[-1].event),
                                quo_trace_time (trace, from->event));
      double *own = &self->xs[column - self->first];

      *own = x + (follows_pause ? self->air * PAUSE_GAP : gap);
      for (const Item *item = from; item < to; item++)
        if (item->node != G_MAXUINT)
          *own = fmax (fmax (*own, item->chips.x), find_x (self, item));
      while (has_discs && *own <= room && collides (self, column))
        *own += NUDGE;
      x = *own;
      reach = fmax (reach, occupy (self, column));
    }
  return fmax (x, reach);
}

/* Takes air from between the marks until they fit into @room, but keeps the share @tightest. Returns
 * their length. */
static double
squeeze (Placing *self, double room, double tightest)
{
  self->air = tightest;

  double length = place (self, room);

  for (int i = 0; length <= room && 1 - i * AIR_STEP > tightest - AIR_STEP / 2; i++)
    {
      self->air = fmax (1 - i * AIR_STEP, tightest);

      double own = tightest < 1 ? place (self, room) : length;

      if (own <= room)
        return own;
    }
  return length;
}

/* Half the width of what stands at a column, but no less than a margin. */
static double
margin_of (const Survey *survey, guint column)
{
  double margin = MARGIN;

  for (const Item *item = first_item (survey, column); item < first_item (survey, column + 1);
       item++)
    margin = MAX (margin, MAX (item->stamp + 4, item->note) + 4);
  return margin;
}

/* Marks the participants of some columns and those that are emphasized. Returns their number. */
static guint
find_participants (const Survey *survey, guint first, guint end, gboolean *is_wanted)
{
  guint n = 0;

  for (guint i = 0; i < survey->n_all; i++)
    is_wanted[i] = with_lane (survey, i) == i && quo_view_emphasizes (survey->view, i);
  for (const Item *item = first_item (survey, first); item < first_item (survey, end); item++)
    {
      if (item->node != G_MAXUINT)
        is_wanted[item->node] = TRUE;
      if (item->peer != G_MAXUINT)
        is_wanted[item->peer] = TRUE;
    }
  for (guint i = 0; i < survey->n_all; i++)
    n += is_wanted[i] ? 1 : 0;
  return n;
}

static void
choose_lanes (const Survey *survey, const gboolean *is_wanted, QuoSpaceLanes *lanes)
{
  QuoSpaceTime *self = survey->self;
  double widest = 0;
  char buffer[32];

  lanes->n = 0;
  for (guint i = 0; i < survey->n_all; i++)
    lanes->lane_of[i] = G_MAXUINT;
  for (guint lane = 0; lane < self->lanes.n; lane++)
    {
      guint participant = self->lanes.participant_at[lane];

      if (is_wanted != NULL && !is_wanted[participant])
        continue;
      lanes->lane_of[participant] = lanes->n;
      lanes->participant_at[lanes->n++] = participant;
      widest
        = MAX (widest, quo_metrics_get_width (self->metrics, QUO_FONT_STRONG, 0,
                                              quo_trace_label (self->trace, participant, buffer)));
    }
  lanes->gutter = CLAMP (ceil (widest) + 22, 36, MAX (survey->view->viewport.width / 3, 36));
}

/* Makes @excerpt the columns from @first to before @end. Returns FALSE if they do not fit. */
static gboolean
try_columns (const Survey *survey,
             guint first,
             guint end,
             guint lanes_max,
             QuoSpaceExcerpt *excerpt)
{
  g_autofree gboolean *is_wanted = g_new (gboolean, survey->n_all);
  g_autofree double *xs = g_new0 (double, end - first);
  g_autofree Latest *latest = g_new (Latest, survey->n_all);
  Placing placing = { survey, first, end, 1, xs, latest };
  gboolean is_all = survey->has_all && end - first == survey->n_columns;

  if (find_participants (survey, first, end, is_wanted) > lanes_max)
    return FALSE;
  /* Every process has a cell in each vector, and so a lane. */
  choose_lanes (survey,
                survey->self->lanes.n <= lanes_max && (is_all || survey->self->n_cells > 0)
                  ? NULL
                  : is_wanted,
                &excerpt->lanes);

  QuoChips *chips = survey->self->chips;
  gboolean has_chips = quo_space_has_chips (survey->self, survey->view, survey->rows);
  guint32 from
    = first == 0 && survey->has_start ? survey->begin : first_item (survey, first)->event;

  quo_chips_measure (chips, chips->notation, QUO_SPACE_CHIP, from);
  double left = excerpt->lanes.gutter
                + fmax (margin_of (survey, first), has_chips ? chips->lead + MARGIN / 2 : 0);
  double room = survey->view->viewport.width - left - margin_of (survey, end - 1);
  gboolean has_cells = survey->self->n_cells > 0;
  double natural = has_cells ? 0 : place (&placing, G_MAXDOUBLE);
  double tightest = has_cells ? TIGHTEST_CELLS : TIGHTEST;
  double length = squeeze (&placing, room, is_all ? tightest : 1);

  if (length > room)
    return FALSE;
  excerpt->is_all = is_all;
  excerpt->length = fmax (natural, length) + survey->view->viewport.width - room;
  excerpt->from = from;
  /* The first steps of a narration leave room for what follows. */
  if (survey->view->content.staging != NULL)
    room = fmin (room, LOOSEST * length);
  excerpt->to = end < survey->n_columns ? first_item (survey, end)->event
                : survey->has_all       ? survey->end
                                        : (first_item (survey, end) - 1)->event + 1;
  g_array_set_size (excerpt->columns, 0);
  for (guint i = first; i < end; i++)
    {
      double scaled = fmin (room, LOOSEST * length);
      double even = end - first > 1 ? (i - first) / (end - first - 1.0) : 0.5;
      QuoSpaceColumn column
        = { first_item (survey, i)->event,
            left + scaled * xs[i - first] / fmax (length, 1) + (room - scaled) * even };

      g_array_append_val (excerpt->columns, column);
    }
  return TRUE;
}

/* Returns the sending of the first message that arrives. */
static guint32
find_first_message (const Survey *survey)
{
  for (guint32 i = survey->begin; (i = quo_rows_next_shown (survey->rows, i)) < survey->end; i++)
    if (quo_trace_kind (survey->self->trace, i) == QUO_EVENT_DELIVER)
      return MAX (quo_trace_cause (survey->self->trace, i), survey->begin);
  return survey->begin;
}

/* A lesson's step needs its end. Without any other event, an excerpt begins with the first message. */
static QuoAnchor
find_anchor (const Survey *survey)
{
  if (survey->view->content.staging != NULL)
    return (QuoAnchor){ .events = { MAX (survey->end, survey->begin + 1) - 1 }, .n_events = 1 };

  QuoAnchor anchor = quo_subject_find_anchor (survey->self->run, survey->view);

  if (anchor.n_events == 0)
    anchor.events[anchor.n_events++] = find_first_message (survey);
  return anchor;
}

/* Returns the event that is @n items before @event, or the first. */
static guint32
go_back (const Survey *survey, guint32 event, guint n)
{
  for (; event > survey->begin && n > 0; event--)
    n -= quo_rows_shows (survey->rows, event - 1) && has_place (survey, event - 1) ? 1 : 0;
  return event;
}

/* Vectors of many processes are text, which can be wider than everything else together. */
static gboolean
has_long_stamps (const Survey *survey)
{
  quo_each (const Item, item, survey->items)
    if (survey->self->n_cells == 0 && 2 * item->stamp > STAMP_TEXT_MAX)
      return TRUE;
  return FALSE;
}

/* The columns from @first to before @end, and the limits on them. */
typedef struct
{
  guint first, end;
  guint lanes_max, columns_max;
} Interval;

/* Widens @interval to the columns from @first to before @end. Returns FALSE if they do not fit. */
static gboolean
widen (const Survey *survey, Interval *interval, guint first, guint end, QuoSpaceExcerpt *excerpt)
{
  first = MIN (first, interval->first);
  end = MAX (end, interval->end);
  if (end > survey->n_columns || end - first > interval->columns_max
      || !try_columns (survey, first, end, interval->lanes_max, excerpt))
    return FALSE;
  interval->first = first;
  interval->end = end;
  return TRUE;
}

static void
widen_backwards (const Survey *survey, Interval *interval, QuoSpaceExcerpt *excerpt)
{
  while (interval->first > 0 && widen (survey, interval, interval->first - 1, 0, excerpt))
    continue;
}

/* Takes the column of @event, or else the two between which it happens. */
static void
widen_to_event (const Survey *survey, Interval *interval, guint32 event, QuoSpaceExcerpt *excerpt)
{
  QuoTrace *trace = survey->self->trace;
  guint column = column_of (survey, event);
  gboolean is_later
    = quo_trace_time (trace, event) > quo_trace_time (trace, first_item (survey, column)->event);

  widen (survey, interval, column, MIN (column + (is_later ? 2 : 1), survey->n_columns), excerpt);
}

/* Takes as much of the anchor as fits, and then what leads to it or what follows a beginning. */
static gboolean
grow (const Survey *survey,
      const QuoAnchor *anchor,
      guint lanes_max,
      guint columns_max,
      QuoSpaceExcerpt *excerpt)
{
  guint column = column_of (survey, anchor->events[0]);
  Interval interval = { column, column + 1, lanes_max, columns_max };

  if (survey->has_all && widen (survey, &interval, 0, survey->n_columns, excerpt))
    return TRUE;
  for (guint i = 0; i < anchor->n_events; i++)
    widen_to_event (survey, &interval, anchor->events[i], excerpt);
  if (!anchor->is_beginning || interval.first <= PRELUDE_MAX)
    widen_backwards (survey, &interval, excerpt);
  while ((anchor->is_beginning || interval.first == 0)
         && widen (survey, &interval, interval.first, interval.end + 1, excerpt))
    continue;
  if (interval.end == survey->n_columns)
    widen_backwards (survey, &interval, excerpt);
  return interval.end - interval.first > 1
         && try_columns (survey, interval.first, interval.end, lanes_max, excerpt);
}

/* Returns the interval that fits into the view's width, or NULL if not even two columns do. */
QuoSpaceExcerpt *
quo_space_excerpt_new (QuoSpaceTime *self,
                       const QuoView *view,
                       const QuoRows *rows,
                       guint lanes_max,
                       guint columns_max)
{
  g_autoptr (GArray) items = g_array_new (FALSE, FALSE, sizeof (Item));
  g_autoptr (GArray) columns = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autoptr (QuoSpaceExcerpt) excerpt = g_new0 (QuoSpaceExcerpt, 1);
  Survey survey = {
    .self = self,
    .view = view,
    .rows = rows,
    .n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace),
    .begin = view->content.from > 0 ? quo_trace_find (self->trace, view->content.from - 1) : 0,
    .end = view->content.to > 0 ? quo_trace_find (self->trace, view->content.to)
                                : quo_trace_length (self->trace),
    .items = items,
    .columns = columns,
  };

  quo_chips_measure (self->chips, self->chips->notation, QUO_SPACE_CHIP, survey.begin);

  QuoAnchor anchor = find_anchor (&survey);
  guint32 from = go_back (&survey, anchor.events[0], ITEMS_BEFORE);

  excerpt->columns = g_array_new (FALSE, FALSE, sizeof (QuoSpaceColumn));
  excerpt->lanes.lane_of = g_new (guint, survey.n_all);
  excerpt->lanes.participant_at = g_new (guint, survey.n_all);
  excerpt->hidden = view->content.hidden;
  quo_space_hide (self, excerpt->hidden, NULL);
  list_items (&survey, from);
  if (!self->is_short && has_long_stamps (&survey))
    {
      excerpt->hidden |= QUO_FIGURE_VECTORS;
      quo_space_hide (self, excerpt->hidden, NULL);
      list_items (&survey, from);
      /* A log keeps the entries of the few hosts that would be drawn without its clocks. */
      lanes_max = self->labels_senders ? MIN (lanes_max, PROJECTED_MAX) : lanes_max;
      excerpt->is_projected = self->labels_senders && survey.n_columns > 0
                              && grow (&survey, &anchor, lanes_max, columns_max, excerpt);
    }
  if (excerpt->is_projected)
    {
      excerpt->hidden = view->content.hidden;
      quo_space_hide (self, excerpt->hidden, &excerpt->lanes);
      list_items (&survey, from);
    }
  /* A lesson may show its lanes before anything happens on them. */
  if (survey.n_columns == 0 && view->content.staging != NULL)
    {
      choose_lanes (&survey, NULL, &excerpt->lanes);
      excerpt->from = excerpt->to = survey.end;
      excerpt->is_all = TRUE;
    }
  else if (survey.n_columns == 0 || !grow (&survey, &anchor, lanes_max, columns_max, excerpt))
    return NULL;
  /* Changes of the links alone belong to no lane. */
  return excerpt->lanes.n > 0 ? g_steal_pointer (&excerpt) : NULL;
}

void
quo_space_excerpt_free (QuoSpaceExcerpt *self)
{
  g_array_unref (self->columns);
  g_free (self->lanes.lane_of);
  g_free (self->lanes.participant_at);
  g_free (self);
}

static char *
describe_interval (QuoSpaceTime *self, const QuoSpaceExcerpt *excerpt)
{
  guint32 first = g_array_index (excerpt->columns, QuoSpaceColumn, 0).event;
  guint32 last = g_array_index (excerpt->columns, QuoSpaceColumn, excerpt->columns->len - 1).event;
  QuoTime start = excerpt->from == 0 ? 0 : quo_trace_time (self->trace, first);
  g_autofree char *from = quo_moment_text (self->run, start, 4);
  g_autofree char *to = quo_moment_text (self->run, quo_trace_time (self->trace, last), 4);
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    n += (i < excerpt->from || i >= excerpt->to)
         && quo_trace_kind (self->trace, i) == QUO_EVENT_SEND;
  if (n == 0)
    return g_strdup_printf (_ ("Only the interval from %s to %s is drawn."), from, to);
  return g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "Only the interval from %s to %s is drawn; %u message is sent outside it.",
                 "Only the interval from %s to %s is drawn; %u messages are sent outside it.", n),
    from, to, n);
}

/* Returns the footnote of an excerpt, or NULL if nothing is left out. */
char *
quo_space_excerpt_tally (QuoSpaceTime *self,
                         const QuoView *view,
                         const QuoRows *rows,
                         const QuoSpaceExcerpt *excerpt)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *interval = excerpt->is_all ? NULL : describe_interval (self, excerpt);
  g_autofree char *lanes
    = g_strdup_printf (_ ("Participants shown: %u of %u."), excerpt->lanes.n, self->lanes.n);
  QuoOmitted omitted = { 0 };

  if (rows->fold != NULL)
    quo_fold_count (rows->fold, excerpt->from, excerpt->to, &omitted);

  g_autofree char *counted = quo_omitted_text (&omitted);

  quo_sentences_append (text, interval);
  if (self->exchanges != NULL && rows->relevance == self->exchanges)
    quo_sentences_append (text, _ ("Local events and the texts of receive events are omitted."));
  quo_sentences_append (text, excerpt->lanes.n < self->lanes.n ? lanes : NULL);
  quo_sentences_append (text, counted);
  if (text->len > 0 && quo_view_shows (view, QUO_FIGURE_AXIS) && !quo_moment_is_step (self->run))
    quo_sentences_append (text, _ ("Time is not to scale."));
  return text->len > 0 ? g_strdup (text->str) : NULL;
}
