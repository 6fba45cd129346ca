/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which rows a folded picture has, and how far they stand from each other. */

#include "diagram/shared/fold-private.h"

#include "diagram/shared/lookup.h"

/* In heights of a row. */
#define NEAR_ROW   0.38 /* between moments that have nothing to do with each other */
#define SAME_ROW   0.72 /* between two of the same participant */
#define FLIGHT_ROW 1.15 /* from where a message is sent to where it arrives */
#define WORDS_ROW  1.3  /* between moments of evidence, each of which has words to show */
#define QUIET_ROW  1.35 /* between a quiet line and its neighbours */
#define EDGE_ROW   2.0  /* between moments on either side of an end of the time range */

/* A pause of this many typical flights gets a row. */
#define PAUSE_FLIGHTS 6

/* Folded messages wait for a line for at most this many such pauses. */
#define CARRY_PAUSES 10

/* In a larger cluster, the leader is not looked for. */
#define LEADERS_MAX 1000

typedef struct
{
  QuoFold  *self;
  QuoTime   pause;
  double    y;
  QuoTime   time;          /* of the latest moment */
  gboolean  has_moment;    /* else nothing has a row yet */
  double   *last;          /* by participant: where it did something last */
  double   *ticked;        /* by participant: where its vector clock advanced last */
  guint32   uncounted;     /* the first folded message since the latest line, or QUO_NO_EVENT */
  guint32   own;           /* the first since the latest moment, or QUO_NO_EVENT */
  gboolean  has_omitted;   /* a folded message since that moment is outside the time range */
  QuoTime   arrival;       /* of the last message that is drawn and under way */
  gboolean  is_below_line; /* the next moment is the first of an opened line */
} Builder;

/* Whether nobody leads at @event, in a protocol where somebody should. */
static gboolean
is_headless (QuoFold *self,
             guint32  event)
{
  const QuoPalette *palette = self->palette;
  guint n_nodes = quo_trace_n_nodes (self->trace);
  gboolean has_leaders = FALSE;

  /* A program need not have a leader. */
  if (self->palette->declaration->has_programs)
    return FALSE;
  for (int i = 0; i < palette->n_roles; i++)
    has_leaders |= quo_palette_is_leading (palette, i);
  if (!has_leaders || palette->epoch < 0 || n_nodes > LEADERS_MAX)
    return FALSE;
  for (guint node = 0; node < n_nodes; node++)
    {
      QuoRoleSpan span = quo_trace_index_span_at (self->index, node, event);
      if (span.life != QUO_LIFE_DOWN && quo_palette_is_leading (palette, span.role))
        return FALSE;
    }
  return TRUE;
}

/* Whether nobody leads from @from until @event. A change of role need not have a row. */
static gboolean
stays_headless (QuoFold *self,
                QuoTime  from,
                guint32  event)
{
  for (; is_headless (self, event); event--)
    if (event == 0 || quo_trace_time (self->trace, event - 1) <= from)
      return TRUE;
  return FALSE;
}

static void
add_row (Builder     *builder,
         guint32      event,
         QuoFoldKind  kind)
{
  QuoFoldRow row = { .event = event, .kind = kind, .y = builder->y,
                     .quiet = builder->self->quiets->len };

  g_array_append_val (builder->self->rows, row);
}

static void
add_line (Builder        *builder,
          guint32         event,
          const QuoQuiet *quiet)
{
  if (builder->self->rows->len > 0)
    builder->y += QUIET_ROW;
  add_row (builder, event, quiet->n_messages > 0 ? QUO_FOLD_QUIET : QUO_FOLD_IDLE);
  g_array_append_vals (builder->self->quiets, quiet, 1);
}

/* The line of what a person has opened; a click on it folds it again. */
static void
add_opened (Builder            *builder,
            const QuoFoldRange *range)
{
  QuoFold *self = builder->self;
  QuoQuiet quiet = { .from = builder->time, .is_open = TRUE,
                     .to = range->from < self->marks->len
                             ? quo_trace_time (self->trace, range->from) : builder->time };

  quo_fold_count (self, range->first, range->first, range->to, &quiet);
  add_line (builder, range->from, &quiet);
  builder->is_below_line = TRUE;
}

/* Skips the events from @from on that still belong to the latest moment. */
static guint32
after_moment (Builder *builder,
              guint32  from,
              guint32  event)
{
  while (builder->has_moment && from < event &&
         quo_trace_time (builder->self->trace, from) == builder->time)
    from++;
  return from;
}

static gboolean
is_folded (QuoFold *self,
           guint32  event)
{
  return self->marks->data[event] >= QUO_MARK_ROUTINE && !quo_fold_is_drawn (self, event);
}

/* Whether a fault occurs at @time, from @event on. */
static gboolean
has_fault (QuoFold  *self,
           guint32   event,
           QuoTime   time,
           gboolean  or_recovery)
{
  for (guint32 i = event; i < self->marks->len && quo_trace_time (self->trace, i) == time; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoEvent change;

      if (kind == QUO_EVENT_CRASH || kind == QUO_EVENT_PAUSE ||
          (or_recovery && (kind == QUO_EVENT_RESTART || kind == QUO_EVENT_LINKS)))
        return TRUE;
      if (kind != QUO_EVENT_LINKS)
        continue;
      quo_trace_read (self->trace, i, &change);
      if (change.what == QUO_LINKS_PARTITION || change.what == QUO_LINKS_CUT)
        return TRUE;
    }
  return FALSE;
}

/* Whether the uncounted messages need their line before the moment of @event, however short
 * the pause is. No line counts across a fault or the end of the range. */
static gboolean
is_line_due (Builder *builder,
             guint32  event,
             QuoTime  time)
{
  QuoFold *self = builder->self;

  if (builder->uncounted == QUO_NO_EVENT)
    return FALSE;
  if (event == self->marks->len || !quo_fold_is_within (self, event) ||
      time - quo_trace_time (self->trace, builder->uncounted) > CARRY_PAUSES * builder->pause)
    return TRUE;
  return has_fault (self, event, time, TRUE);
}

/* Whether the time since the latest moment deserves a row. */
static gboolean
is_long_pause (Builder *builder,
               guint32  event,
               QuoTime  time)
{
  QuoFold *self = builder->self;
  const QuoFoldRange *range = event > 0 ? quo_fold_find_range (self, event - 1) : NULL;

  /* Imported traces have no breaks. Their pauses are invented, or lie within a span. */
  if (time - builder->time < builder->pause || self->palette->declaration->has_free_text ||
      (range != NULL && event > range->from))
    return FALSE;
  /* While a message is on its way, the run is not idle. */
  return builder->own != QUO_NO_EVENT || (builder->arrival < time && !builder->has_omitted);
}

/* Adds a row for the pause before @event if it needs one, and returns whether it has one. */
static gboolean
end_quiet (Builder *builder,
           guint32  event,
           QuoTime  time)
{
  QuoFold *self = builder->self;
  gboolean is_long = is_long_pause (builder, event, time);
  gboolean has_row = builder->is_below_line;
  guint32 own = MIN (builder->own, event);

  /* An opened line has its row already. */
  if (has_row ? event == self->marks->len && builder->uncounted != QUO_NO_EVENT
              : is_long || is_line_due (builder, event, time))
    {
      QuoQuiet quiet = { .from = builder->time, .to = time,
                         .ends_in_fault = has_fault (self, event, time, FALSE) &&
                                          quo_fold_is_within (self, event),
                         .is_headless = is_long && own == event
                                        && stays_headless (self, builder->time, event) };

      quo_fold_count (self, MIN (builder->uncounted, event), own, event, &quiet);
      add_line (builder, after_moment (builder, own, event), &quiet);
      builder->uncounted = QUO_NO_EVENT;
      has_row = TRUE;
    }
  builder->own = QUO_NO_EVENT;
  builder->has_omitted = builder->is_below_line = FALSE;
  return has_row;
}

/* An arrow has to slope, and two events of one participant must not touch. */
static double
find_level (Builder *builder,
            guint32  event,
            QuoTime  time)
{
  QuoFold *self = builder->self;
  guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  double y = builder->y
             + (self->palette->declaration->has_free_text ? WORDS_ROW : 0);

  for (guint32 i = event; i < self->marks->len &&
                          quo_trace_time (self->trace, i) == time; i++)
    {
      guint node = quo_trace_node (self->trace, i);
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      if (!quo_fold_shows (self, i) && i != event)
        continue;
      if (node < n)
        y = MAX (y, builder->last[node] + SAME_ROW);
      if ((kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_LOSE) || !quo_fold_shows (self, i))
        continue;
      guint32 send = quo_trace_cause (self->trace, i);
      if (send != QUO_NO_EVENT)
        y = MAX (y, quo_fold_row (self, quo_fold_row_of (self, send))->y + FLIGHT_ROW);
    }
  return y;
}

/* Whether the time range begins or ends between the latest moment and @time. */
static gboolean
crosses_edge (const Builder *builder,
              QuoTime        time)
{
  const QuoFold *self = builder->self;

  return (builder->time < self->from && time >= self->from) ||
         (self->to > 0 && builder->time <= self->to && time > self->to);
}

static void
add_moment (Builder *builder,
            guint32  event,
            QuoTime  time)
{
  GArray *rows = builder->self->rows;
  guint32 least = rows->len > 0 ? g_array_index (rows, QuoFoldRow, rows->len - 1).event : 0;
  guint32 first = event;

  /* Earlier events of the same time, such as a timer, belong to this row. */
  while (first > least + !builder->is_below_line &&
         quo_trace_time (builder->self->trace, first - 1) == time &&
         builder->self->marks->data[first - 1] < QUO_MARK_ROUTINE)
    first--;
  if (end_quiet (builder, first, time))
    builder->y += QUIET_ROW;
  else if (builder->has_moment)
    builder->y = MAX (builder->y + (crosses_edge (builder, time) ? EDGE_ROW : NEAR_ROW),
                      find_level (builder, event, time));
  add_row (builder, first, QUO_FOLD_MOMENT);
  builder->time = time;
  builder->has_moment = TRUE;
}

/* Each event of a vector clock needs a place of its own, even if another one of the same
 * process happens at the same time. */
static void
separate_tick (Builder *builder,
               guint32  event,
               guint    node)
{
  QuoEventKind kind = quo_trace_kind (builder->self->trace, event);

  if (builder->self->palette->stamp < 0 ||
      (kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_COMMAND))
    return;
  if (builder->ticked[node] == builder->y)
    {
      builder->y += SAME_ROW;
      add_row (builder, event, QUO_FOLD_MOMENT);
    }
  builder->ticked[node] = builder->y;
}

/* A change of role has a row even if it is hidden, so that the lifeline changes at the right
 * time. Otherwise timers and disk writes get a row only under a filter. */
static gboolean
makes_row (QuoFold *self,
           guint32  event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  if (self->only != NULL)
    return quo_fold_shows (self, event) || quo_fold_changes_role (self, event);
  return quo_fold_shows (self, event) &&
         ((kind != QUO_EVENT_SYNC && kind != QUO_EVENT_TIMEOUT) ||
          quo_fold_changes_role (self, event));
}

static void
lay_out (QuoFold *self)
{
  Builder builder = { .self = self, .uncounted = QUO_NO_EVENT, .own = QUO_NO_EVENT,
                      .pause = PAUSE_FLIGHTS * quo_trace_index_typical_flight (self->index) };
  guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  g_autofree double *last = g_new (double, MAX (n, 1));
  g_autofree double *ticked = g_new (double, MAX (n, 1));
  guint next = 0;

  for (guint i = 0; i < n; i++)
    last[i] = ticked[i] = -1;
  builder.last = last;
  builder.ticked = ticked;
  g_array_set_size (self->rows, 0);
  g_array_set_size (self->quiets, 0);
  for (guint32 i = 0; i < self->marks->len; i++)
    {
      while (next < self->ranges->len &&
             g_array_index (self->ranges, QuoFoldRange, next).from == i)
        add_opened (&builder, &g_array_index (self->ranges, QuoFoldRange, next++));
      if (is_folded (self, i) && quo_fold_is_within (self, i))
        {
          builder.uncounted = MIN (builder.uncounted, i);
          builder.own = MIN (builder.own, i);
        }
      else if (is_folded (self, i))
        builder.has_omitted = TRUE;
      if (!makes_row (self, i))
        continue;
      QuoTime time = quo_trace_time (self->trace, i);
      if (!builder.has_moment || time != builder.time || builder.is_below_line)
        add_moment (&builder, i, time);
      guint node = quo_trace_node (self->trace, i);
      if (node < n)
        {
          separate_tick (&builder, i, node);
          last[node] = builder.y;
        }
      guint32 peer = quo_trace_kind (self->trace, i) == QUO_EVENT_SEND
                       ? quo_trace_peer (self->trace, i) : QUO_NO_EVENT;
      if (peer != QUO_NO_EVENT)
        builder.arrival = MAX (builder.arrival, quo_trace_time (self->trace, peer));
    }
  if (next < self->ranges->len)
    add_opened (&builder, &g_array_index (self->ranges, QuoFoldRange, next));
  end_quiet (&builder, self->marks->len, quo_trace_end (self->trace));
  quo_fold_count_duplicates (self);
}

static int
compare_ranges (gconstpointer a,
                gconstpointer b)
{
  const QuoFoldRange *one = a, *other = b;

  return one->from < other->from ? -1 : one->from > other->from;
}

/* Lays out the rows. A first pass with all lines folded finds the events that each opened
 * line stands for. */
void
quo_fold_lay_out (QuoFold *self)
{
  g_autoptr(GArray) ranges = g_array_new (FALSE, FALSE, sizeof (QuoFoldRange));

  g_array_set_size (self->ranges, 0);
  lay_out (self);
  for (guint i = 0; self->opened != NULL && i < self->opened->len; i++)
    {
      guint32 event = g_array_index (self->opened, guint32, i);
      guint row = quo_fold_row_of (self, event);
      QuoFoldRange range = { .from = event, .to = self->marks->len };

      /* The next moment may begin with the same event. */
      if (row > 0 && row < self->rows->len && quo_fold_row (self, row - 1)->event == event &&
          quo_fold_row (self, row)->kind != QUO_FOLD_QUIET)
        row--;

      /* The run may have changed since the line was opened. */
      if (row >= self->rows->len || quo_fold_row (self, row)->event != event ||
          quo_fold_row (self, row)->kind != QUO_FOLD_QUIET)
        continue;
      range.first = quo_fold_quiet (self, quo_fold_row (self, row))->first;
      if (row + 1 < self->rows->len)
        range.to = quo_fold_row (self, row + 1)->event;
      g_array_append_val (ranges, range);
    }
  if (ranges->len == 0)
    return;
  g_array_sort (ranges, compare_ranges);
  g_array_append_vals (self->ranges, ranges->data, ranges->len);
  lay_out (self);
}

/**
 * quo_fold_n_rows:
 *
 * Returns: how many rows there are
 */
guint
quo_fold_n_rows (QuoFold *self)
{
  return self->rows->len;
}

/**
 * quo_fold_row:
 *
 * Returns: (transfer none): the row of that number, from 0
 */
const QuoFoldRow *
quo_fold_row (QuoFold *self,
              guint    row)
{
  g_return_val_if_fail (row < self->rows->len, NULL);

  return &g_array_index (self->rows, QuoFoldRow, row);
}

/**
 * quo_fold_row_of:
 *
 * Returns: the row where @event stands, or that it is counted in; 0 before the first
 */
guint
quo_fold_row_of (QuoFold *self,
                 guint32  event)
{
  guint n = quo_count_before (self->rows->data, self->rows->len, sizeof (QuoFoldRow),
                              (guint64) event + 1);

  return n > 0 ? n - 1 : 0;
}
