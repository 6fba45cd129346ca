/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The faults of a run, as bars above the lanes of the history view. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "history/origin.h"

#define ROWS_MAX   3
#define ROW_HEIGHT 27.0
#define ROW_GAP    5.0 /* of that: a label is nearer to its own bar than to the next */
/* A bar is at least this wide, so that a fault without a duration is visible. */
#define INSTANT 4.0
/* The axis is about this many labels long. */
#define LABELS_ACROSS 6

typedef struct
{
  QuoTime from, to;
  const QuoFaultSpan *span; /* NULL in a history file */
  QuoNemesisFault nemesis;
  guint row;
  QuoTime next; /* when the next bar of its row begins */
} Bar;

/* Appends JSON without its quotes, and sets as {a,b}. */
static void
append_value (GString *text, const char *json)
{
  static const char set[] = "{\"#set\":[";
  g_autoptr (GString) open = g_string_new (NULL);

  for (const char *c = json; *c != '\0'; c++)
    {
      gboolean is_set = g_str_has_prefix (c, set);
      gboolean ends_set = *c == ']' && g_str_has_suffix (open->str, "#");

      if (is_set || *c == '[')
        g_string_append_c (open, is_set ? '#' : '[');
      if (*c == ']' && open->len > 0)
        g_string_truncate (open, open->len - 1);
      if (*c != '"' && !ends_set)
        g_string_append_c (text, *c);
      if (is_set)
        c += sizeof set - 2;
    }
}

static char *
make_label (const QuoHistoryFrame *frame, const Bar *bar)
{
  if (bar->span != NULL)
    return quo_fault_span_label (bar->span, quo_run_trace (frame->self->run));

  GString *text = g_string_new (bar->nemesis.event->name);

  if (!g_str_equal (bar->nemesis.event->value, "null"))
    append_value (g_string_append (text, ": "), bar->nemesis.event->value);
  return g_string_free (text, FALSE);
}

/* A bar takes the first row that is free of bars and labels, or else the one that is free first. */
static void
assign_rows (GArray *bars, QuoTime label)
{
  Bar *last[ROWS_MAX] = { NULL };
  QuoTime ends[ROWS_MAX] = { 0 };

  quo_each (Bar, bar, bars)
    {
      for (guint row = 1; row < ROWS_MAX && ends[bar->row] > bar->from; row++)
        if (ends[row] < ends[bar->row])
          bar->row = row;
      if (last[bar->row] != NULL)
        last[bar->row]->next = bar->from;
      bar->next = QUO_TIME_NEVER;
      last[bar->row] = bar;
      ends[bar->row]
        = MAX (ends[bar->row], MAX (bar->to, MIN (bar->from, G_MAXINT64 - label) + label));
    }
}

/* The axis of @self must be known. */
GArray *
quo_history_list_faults (const QuoHistoryDiagram *self)
{
  g_autoptr (GArray) nemesis = quo_history_faults (self->history);
  GArray *bars = g_array_new (FALSE, FALSE, sizeof (Bar));
  guint n = 0;
  const QuoFaultSpan *const *spans
    = self->index != NULL ? quo_trace_faults (self->index, &n) : NULL;

  quo_each (const QuoNemesisFault, fault, nemesis)
    g_array_append_vals (bars, &(Bar){ fault->from, fault->to, .nemesis = *fault }, 1);
  for (guint i = 0; i < n; i++)
    if ((spans[i]->kind & QUO_FAULTS_OF_MESSAGE) == 0
        && spans[i]->to > MAX (spans[i]->from, self->axis.from)
        && (spans[i]->from <= self->axis.to || self->by_call.unknown->len > 0))
      g_array_append_vals (bars, &(Bar){ spans[i]->from, spans[i]->to, spans[i] }, 1);
  assign_rows (bars, (self->axis.to - self->axis.from - self->axis.idle_cut) / LABELS_ACROSS);
  return bars;
}

static double
find_x (const QuoHistoryFrame *frame, QuoTime time)
{
  return MIN (time != QUO_TIME_NEVER ? quo_history_x (frame, time) : G_MAXDOUBLE, frame->width - 4);
}

/* Returns the width of the part of @bar that is in sight up to @time. */
static double
measure_bar (const QuoHistoryFrame *frame, const Bar *bar, QuoTime time, double *ret_left)
{
  double start = find_x (frame, bar->from), end = MAX (find_x (frame, bar->to), start + INSTANT);

  *ret_left = MAX (start, frame->gutter);
  return MIN (end, find_x (frame, time)) - *ret_left;
}

double
quo_history_faults_height (const QuoHistoryFrame *frame)
{
  guint n_rows = 0;
  double left;

  quo_each (const Bar, bar, frame->self->faults)
    if (bar->row >= n_rows
        && (frame->excerpt == NULL || measure_bar (frame, bar, QUO_TIME_NEVER, &left) >= 2))
      n_rows = bar->row + 1;
  return MAX (n_rows * ROW_HEIGHT - ROW_GAP, 0);
}

/* A label begins with its bar, and ends before the next. */
static void
draw_bar (QuoHistoryFrame *frame, const Bar *bar, double left, double width)
{
  g_autofree char *text = make_label (frame, bar);
  double y = frame->axis_y + frame->axis_height + bar->row * ROW_HEIGHT - frame->view->viewport.y;
  double room = find_x (frame, bar->next) - left - 4;
  /* A fault is a state, which a filter does not hide. */
  gboolean has_id = bar->span != NULL && !quo_view_is_filtered (frame->view);

  quo_scene_begin_group (frame->scene, QUO_STYLE_WARN,
                         has_id ? quo_thing_id (QUO_THING_EVENT, bar->span->begin) : 0, text);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL,
                                    .opacity = 0.4F),
                           left, y, width, 5, 2);
  if (room > 40)
    {
      g_autofree char *shown
        = quo_metrics_fit (frame->self->metrics, QUO_FONT_SMALL, 0, text, room);
      guint item = quo_scene_add_text (frame->scene,
                                       QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL),
                                       left, y + 17, shown);
      QuoBox box = quo_scene_get_bounds (frame->scene, item);

      quo_labeler_block (frame->self->labeler, &box);
    }
  quo_scene_end_group (frame->scene);
}

void
quo_history_draw_faults (QuoHistoryFrame *frame)
{
  QuoTime time = frame->view->content.hides_future ? frame->view->interaction.time : QUO_TIME_NEVER;
  double ends[ROWS_MAX] = { 0 };

  quo_each (const Bar, bar, frame->self->faults)
    {
      double left, width = measure_bar (frame, bar, time, &left);

      /* Of a crowd, only those are drawn that can be seen. */
      if (width < 2 || (width <= INSTANT + 1 && left + width < ends[bar->row] + 2))
        continue;
      draw_bar (frame, bar, left, width);
      ends[bar->row] = left + width;
    }
}
