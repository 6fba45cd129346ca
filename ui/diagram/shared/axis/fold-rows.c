/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which rows there are, and how far they stand from each other. */

#include "diagram/shared/axis/fold-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "story/relevance/relevance-private.h"
#include "trace/lookup.h"

#include <string.h>

/* In heights of a row. */
#define NEAR_ROW   0.38 /* between moments that have nothing to do with each other */
#define SAME_ROW   0.72 /* between two of the same participant */
#define FLIGHT_ROW 1.15 /* from where a message is sent to where it arrives */
#define WORDS_ROW  1.3  /* between moments of evidence, each of which has words to show */
#define PAUSE_ROW  1.3  /* across a pause */
#define QUIET_ROW  0.85 /* between a count and its neighbours */
#define EDGE_ROW   2.0  /* between moments on either side of an end of the time range */

/* A pause lasts at least this many typical flights. */
#define PAUSE_FLIGHTS 6

/* Among more participants, simultaneous messages always share a row. */
#define SEPARATED_MAX 16

/* The latest row in which a participant did something. */
typedef struct
{
  double  y;
  double  tick_y;    /* its vector clock advanced */
  double  note_y;    /* it made a note */
  double  command_y; /* it took a command */
  double  arrival_y; /* a message arrived */
  guint32 arrived;   /* the send of that message */
} Last;

typedef struct
{
  QuoFold *self;
  guint    n_participants;
  Last    *last;
  double   y;
  QuoTime  time;    /* of the latest moment */
  guint    n_quiets; /* that have a row */
} Builder;

/* Whether @event changes what a lifeline shows: a node's role, epoch or liveness. */
static gboolean
changes_role (QuoFold *self,
              guint32  event)
{
  const QuoPalette *palette = quo_trace_index_palette (self->index);
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  QuoChangeReader reader;
  QuoChange change;

  if (kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_RESUME)
    return TRUE;
  if (kind == QUO_EVENT_START)
    return FALSE;
  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if ((int) change.field == palette->role || (int) change.field == palette->epoch)
      return TRUE;
  return FALSE;
}

static gboolean
changes_value (QuoFold *self,
               guint32  event)
{
  if (self->options.steps == NULL)
    return FALSE;
  const GArray *steps = self->options.steps->events;
  guint n = quo_count_before (steps->data, steps->len, sizeof event, event);

  return n < steps->len && g_array_index (steps, guint32, n) == event;
}

/* Returns the first fault of the script in the time range, from @event to before @end, or @end. */
static guint32
find_fault (QuoFold *self,
            guint32  event,
            guint32  end)
{
  for (; event < end; event++)
    if (quo_kind_is_in (quo_trace_kind (self->trace, event), QUO_KINDS_FAULT) &&
        quo_trace_cause (self->trace, event) != QUO_NO_EVENT &&
        quo_trace_time (self->trace, event) >= self->options.from &&
        (self->options.to <= 0 || quo_trace_time (self->trace, event) <= self->options.to))
      break;
  return event;
}

/* Returns the first event from @event on that needs a row. A timer or a disk write stands with
 * what it causes. A filter hides events but not roles, so their changes keep a row. A hidden fault
 * still has its line, which needs a row to stand in order with the roles. */
static guint32
next_with_row (QuoFold *self,
               guint32  event)
{
  for (; event < self->marks->len; event++)
    {
      if (self->options.is_filter && (quo_fold_shows (self, event) || changes_role (self, event)))
        break;
      if (self->options.is_filter)
        continue;

      guint32 shown = MIN (quo_fold_next_shown (self, event), self->marks->len);

      event = find_fault (self, event, shown);
      if (event < shown || event == self->marks->len)
        break;

      QuoEventKind kind = quo_trace_kind (self->trace, event);

      if ((kind != QUO_EVENT_SYNC && kind != QUO_EVENT_TIMEOUT && kind != QUO_EVENT_START) ||
          changes_role (self, event) || changes_value (self, event))
        break;
    }
  return MIN (event, self->marks->len);
}

/* Whether the time between two moments is so long that a diagram skips it. */
gboolean
quo_fold_is_pause (QuoTraceIndex *index,
                   QuoTime        from,
                   QuoTime        to)
{
  return to - from >= PAUSE_FLIGHTS * quo_trace_index_typical_flight (index);
}

/* Adds the routine messages from @from to before @to to @quiet, and returns their number.
 * Only losses before the event @now count. */
static guint
count_hidden (QuoFold  *self,
              guint32   from,
              guint32   to,
              guint32   now,
              QuoQuiet *quiet)
{
  guint before = quiet->n_messages;

  for (guint32 i = from; i < to; i++)
    {
      if (self->marks->data[i] > QUO_LEVEL_ROUTINE + 1 ||
          quo_trace_kind (self->trace, i) != QUO_EVENT_SEND || !quo_fold_is_within (self, i))
        continue;

      guint32 peer = quo_trace_peer (self->trace, i);

      if (quiet->n_messages++ == 0)
        quiet->first = i;
      quiet->until = quo_trace_time (self->trace, i);
      quiet->n_lost += peer < now && quo_trace_kind (self->trace, peer) == QUO_EVENT_LOSE;
    }
  return quiet->n_messages - before;
}

static void
add_to_last_quiet (QuoFold        *self,
                   const QuoQuiet *more)
{
  QuoQuiet *last = &g_array_index (self->quiets, QuoQuiet, self->quiets->len - 1);

  last->end = more->end;
  last->until = more->until;
  last->n_messages += more->n_messages;
  last->n_lost += more->n_lost;
}

/* Whether a node or a link fails from the event @from to before @to. */
static gboolean
has_fault (QuoFold *self,
           guint32  from,
           guint32  to)
{
  for (guint32 i = from; i < to; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_CRASH ||
        quo_trace_kind (self->trace, i) == QUO_EVENT_LINKS)
      return TRUE;
  return FALSE;
}

/* Puts a count above the first hidden message, the first from the split on and the first loss after
 * a fault, and into each pause that hides a message. Any other hidden message belongs to the
 * count above it. */
void
quo_fold_find_quiets (QuoFold *self)
{
  guint32 length = self->marks->len;
  QuoTime split = self->options.split;
  QuoQuiet quiet = { 0 };
  gboolean is_below_fault = FALSE; /* which is below the last count */
  gboolean is_first = TRUE;        /* no count may take the next hidden message */

  for (;;)
    {
      guint32 next = next_with_row (self, quiet.event);

      quiet.to = next == length ? quo_trace_end (self->trace) : quo_trace_time (self->trace, next);

      /* The split ends a pause as a moment does. */
      gboolean is_split = quiet.from < split && split <= quiet.to;
      gboolean is_last = next == length && !is_split;

      quiet.to = is_split ? split : quiet.to;

      guint32 end = is_last ? length : MIN (quo_trace_find (self->trace, quiet.to), length);
      guint32 moment = is_last ? length
                               : CLAMP (quo_trace_find (self->trace, quiet.to - 1), quiet.event, end);
      gboolean has_row = count_hidden (self, quiet.event, moment, length, &quiet) > 0 &&
                         (is_last || quo_fold_is_pause (self->index, quiet.from, quiet.to));
      QuoQuiet below = { .event = end, .from = quiet.to };
      gboolean counts_below = is_split || quiet.to == 0; /* nothing precedes time 0 */

      count_hidden (self, moment, end, length, counts_below ? &below : &quiet);
      quiet.end = counts_below ? moment : end;
      has_row |= (is_first && quiet.n_messages > 0) || (is_below_fault && quiet.n_lost > 0);
      is_below_fault = (is_below_fault && !has_row) || has_fault (self, quiet.event, end);
      is_first = (is_first && !has_row) || is_split;
      if (has_row)
        g_array_append_val (self->quiets, quiet);
      else if (quiet.n_messages > 0)
        add_to_last_quiet (self, &quiet);
      if (is_last)
        return;
      quiet = below;
    }
}

static void
add_row (Builder     *builder,
         guint32      event,
         QuoFoldKind  kind)
{
  QuoFoldRow row = { .event = event, .kind = kind, .y = builder->y, .quiet = builder->n_quiets };

  g_array_append_val (builder->self->rows, row);
}

/* Adds the rows of the counts up to @event, and returns whether there were any. */
static gboolean
add_quiets (Builder *builder,
            guint32  event)
{
  GArray *quiets = builder->self->quiets;
  guint before = builder->n_quiets;

  for (; builder->n_quiets < quiets->len; builder->n_quiets++)
    {
      const QuoQuiet *quiet = &g_array_index (quiets, QuoQuiet, builder->n_quiets);

      if (quiet->event > event)
        break;
      /* Two counts in a row have the split between them. */
      if (builder->self->rows->len > 0)
        builder->y += builder->n_quiets > before ? 2 * QUIET_ROW : QUIET_ROW;
      add_row (builder, quiet->event, QUO_FOLD_QUIET);
    }
  return builder->n_quiets > before;
}

/* An arrow has to slope, and two events of one participant must not touch. */
static double
find_level (Builder *builder,
            guint32  event,
            QuoTime  time)
{
  QuoFold *self = builder->self;
  /* Where lanes show activity, an arrival begins or ends a call, whose words are on its arrow. */
  gboolean has_words = quo_trace_declaration (self->trace)->has_free_text &&
                       (quo_trace_index_palette (self->index)->role < 0 ||
                        quo_trace_kind (self->trace, event) != QUO_EVENT_DELIVER);
  double y = builder->y + (has_words ? WORDS_ROW : 0);

  for (guint32 i = event; i < self->marks->len && quo_trace_time (self->trace, i) == time;
       i = quo_fold_next_shown (self, i + 1))
    {
      guint node = quo_trace_node (self->trace, i);
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      guint32 send = quo_trace_cause (self->trace, i);

      if (node < builder->n_participants)
        y = MAX (y, builder->last[node].y + SAME_ROW);
      if ((kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE) && send != QUO_NO_EVENT &&
          quo_fold_shows (self, i))
        y = MAX (y, quo_fold_row (self, quo_fold_row_of (self, send))->y + FLIGHT_ROW);
    }
  return y;
}

/* The least distance from the latest moment to one at @time. */
static double
find_step (const Builder *builder,
           QuoTime        time)
{
  const QuoFoldOptions *options = &builder->self->options;

  if ((builder->time < options->from && time >= options->from) ||
      (options->to > 0 && builder->time <= options->to && time > options->to))
    return EDGE_ROW;
  return quo_fold_is_pause (builder->self->index, builder->time, time) ? PAUSE_ROW : NEAR_ROW;
}

static void
add_moment (Builder *builder,
            guint32  event,
            QuoTime  time)
{
  /* Earlier events of the same time, such as a timer, belong to this row. */
  guint32 first = quo_trace_find (builder->self->trace, time - 1);

  if (add_quiets (builder, first))
    builder->y += QUIET_ROW;
  else if (builder->self->rows->len > 0)
    builder->y = MAX (builder->y + find_step (builder, time), find_level (builder, event, time));
  add_row (builder, first, QUO_FOLD_MOMENT);
  builder->time = time;
}

static gboolean
say_the_same (QuoTrace *trace,
              guint32   one,
              guint32   other)
{
  QuoEvent a, b;

  quo_trace_read (trace, one, &a);
  quo_trace_read (trace, other, &b);
  return a.node != b.node && a.what == b.what && a.n_values == b.n_values && a.n_rows == b.n_rows &&
         memcmp (a.values, b.values, a.n_values * sizeof (gint64)) == 0;
}

/* Simultaneous events of one participant share a row, unless its vector clock counts each, or
 * they are notes, commands or arrivals of different messages, which each have a label. */
static void
separate (Builder *builder,
          guint32  event,
          Last    *last)
{
  QuoFold *self = builder->self;
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  guint32 send = quo_trace_cause (self->trace, event);
  gboolean is_tick = quo_trace_index_palette (self->index)->stamp >= 0 &&
                     (kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_COMMAND);
  gboolean is_labelled = kind == QUO_EVENT_DELIVER && send != QUO_NO_EVENT &&
                         builder->n_participants <= SEPARATED_MAX &&
                         quo_fold_level (self, event) > QUO_LEVEL_ROUTINE;
  gboolean is_note = kind == QUO_EVENT_NOTE && quo_trace_index_palette (self->index)->lamport < 0 &&
                     quo_fold_level (self, event) == QUO_LEVEL_SUBJECT;
  /* Without latency, the arrows of an exchange would lie on one line. */
  gboolean is_level = (is_labelled || (kind == QUO_EVENT_LOSE && send != QUO_NO_EVENT)) &&
                      self->outline.story != NULL &&
                      quo_fold_row_of (self, send) + 1 == self->rows->len;

  if (is_level || (is_tick && last->tick_y == builder->y) || (is_note && last->note_y == builder->y) ||
      (kind == QUO_EVENT_COMMAND && last->command_y == builder->y) ||
      (is_labelled && last->arrival_y == builder->y &&
       !say_the_same (self->trace, last->arrived, send)))
    {
      builder->y += SAME_ROW;
      add_row (builder, event, QUO_FOLD_MOMENT);
    }
  last->y = builder->y;
  if (is_tick)
    last->tick_y = builder->y;
  if (kind == QUO_EVENT_COMMAND)
    last->command_y = builder->y;
  if (is_note)
    last->note_y = builder->y;
  if (is_labelled)
    {
      last->arrival_y = builder->y;
      last->arrived = send;
    }
}

void
quo_fold_lay_out (QuoFold *self)
{
  guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  g_autofree Last *last = g_new (Last, MAX (n, 1));
  Builder builder = { .self = self, .n_participants = n, .last = last, .time = -1 };

  for (guint i = 0; i < n; i++)
    last[i] = (Last) { -1, -1, -1, -1, -1, QUO_NO_EVENT };
  g_array_set_size (self->rows, 0);
  for (guint32 i = next_with_row (self, 0); i < self->marks->len; i = next_with_row (self, i + 1))
    {
      QuoTime time = quo_trace_time (self->trace, i);
      guint node = quo_trace_node (self->trace, i);

      if (self->rows->len == 0 || time != builder.time)
        add_moment (&builder, i, time);
      if (node < n)
        separate (&builder, i, &last[node]);
    }
  add_quiets (&builder, G_MAXUINT32);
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

/* Returns the count of a row of the kind %QUO_FOLD_QUIET. */
const QuoQuiet *
quo_fold_quiet (QuoFold          *self,
                const QuoFoldRow *row)
{
  g_return_val_if_fail (row->kind == QUO_FOLD_QUIET, NULL);

  return &g_array_index (self->quiets, QuoQuiet, row->quiet);
}

/* Returns how many messages of the count in @row were sent before the event @end. */
guint
quo_fold_quiet_size (QuoFold          *self,
                     const QuoFoldRow *row,
                     guint32           end)
{
  const QuoQuiet *quiet = quo_fold_quiet (self, row);

  return end >= quiet->end ? quiet->n_messages
                           : count_hidden (self, quiet->first, end, end, &(QuoQuiet) { 0 });
}

/* Returns "52 routine messages, 2 lost", for those that were sent or lost before the event @end. */
char *
quo_fold_quiet_text (QuoFold          *self,
                     const QuoFoldRow *row,
                     guint32           end)
{
  const QuoQuiet *quiet = quo_fold_quiet (self, row);
  QuoQuiet part = { .to = quiet->to };

  if (end < quiet->end || (quiet->n_lost > 0 && end < self->marks->len))
    {
      count_hidden (self, quiet->first, MIN (end, quiet->end), end, &part);
      quiet = &part;
    }

  GString *text = g_string_new (NULL);

  g_string_printf (text, ngettext ("%u routine message", "%u routine messages", quiet->n_messages),
                   quiet->n_messages);
  /* A count that reaches beyond the row below it names its interval. */
  if (quiet->until > quiet->to)
    {
      g_autofree char *from = quo_time_format_short (quo_trace_time (self->trace, quiet->first), 4);
      g_autofree char *to = quo_time_format_short (quiet->until, 4);

      g_string_append_printf (g_string_append_c (text, ' '),
                              C_("time range", "from %s to %s"), from, to);
    }
  if (quiet->n_lost > 0)
    g_string_append_printf (text, ngettext (", %u lost", ", %u lost", quiet->n_lost),
                            quiet->n_lost);
  return g_string_free (text, FALSE);
}
