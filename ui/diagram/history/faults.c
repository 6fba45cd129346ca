/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The faults of a run, as bars above the lanes of the history view. */

#include "diagram/history/history-private.h"

#include "diagram/shared/lookup.h"
#include "history/origin.h"
#include "sim/describe.h"

/* A bar is at least this wide, so that a fault without a duration is visible. */
#define INSTANT 4.0

/* Draws a fault from @from to @to, which may be QUO_TIME_NEVER. */
static void
draw_bar (QuoHistoryFrame *frame,
          QuoTime from,
          QuoTime to,
          guint64 id,
          const char *text,
          double *last_x)
{
  double start = quo_history_x (frame, from);
  double left = MAX (start, frame->self->gutter);
  double right
    = to != QUO_TIME_NEVER ? quo_history_x (frame, to) : frame->view->width - QUO_HISTORY_END;
  double y = frame->axis_y + QUO_HISTORY_AXIS - frame->view->y;

  if (frame->self->index == NULL)
    right = MAX (right, start + INSTANT);
  right = MIN (right, frame->view->width - 4);
  if (frame->view->hides_future)
    right = MIN (right, quo_history_x (frame, frame->view->time));
  if (right - left < 2)
    return;
  quo_scene_begin_group (frame->scene, QUO_STYLE_BAD, id, text);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_FILL,
                                    .opacity = 0.4f),
                           left, y, right - left, 5, 2);
  double begin = MAX (left, *last_x + 10), room = frame->view->width - 8 - begin;
  g_autofree char *shown = quo_metrics_fit (frame->self->metrics, QUO_FONT_SMALL, 0, text,
                                            MIN (room, MAX (right - begin, 220)));
  if (room > 40 && begin < right)
    {
      guint item = quo_scene_add_text (frame->scene,
                                       QUO_PEN (.style = QUO_STYLE_BAD, .font = QUO_FONT_SMALL),
                                       begin, y + 18, shown);
      QuoBox box = quo_scene_get_bounds (frame->scene, item);

      quo_labeler_block (frame->self->labeler, &box);
      *last_x = begin + quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, shown);
    }
  quo_scene_end_group (frame->scene);
}

/* @from and @to are the events that begin and end the fault. */
static void
draw_fault (QuoHistoryFrame *frame, guint32 from, guint32 to, double *last_x)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  g_autoptr (GString) text = g_string_new (NULL);
  char buffer[32];
  QuoEvent event;

  quo_trace_read (trace, from, &event);
  if (event.kind == QUO_EVENT_CRASH || event.kind == QUO_EVENT_PAUSE)
    g_string_printf (text, "%s: ", quo_trace_label (trace, event.node, buffer));
  quo_describe_event (trace, &event, text);
  /* A fault is a state, which a filter does not hide. */
  draw_bar (frame, quo_trace_time (trace, from),
            to != QUO_NO_EVENT ? quo_trace_time (trace, to) : QUO_TIME_NEVER,
            quo_view_is_filtered (frame->view) ? 0 : quo_thing_id (QUO_THING_EVENT, from), text->str, last_x);
}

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

static void
draw_nemesis (QuoHistoryFrame *frame)
{
  double last_x = -G_MAXDOUBLE;

  for (guint i = 0; i < frame->self->faults->len; i++)
    {
      const QuoNemesisFault *fault = &g_array_index (frame->self->faults, QuoNemesisFault, i);
      g_autoptr (GString) text = g_string_new (fault->event->name);

      if (!g_str_equal (fault->event->value, "null"))
        append_value (g_string_append (text, ": "), fault->event->value);
      draw_bar (frame, fault->from, fault->to, 0, text->str, &last_x);
    }
}

static gboolean
ends_fault (const QuoEvent *event, const QuoEvent *fault)
{
  /* A breaker is open until something goes through. */
  if (fault->kind == QUO_EVENT_BREAKER)
    return TRUE;
  if (fault->kind != QUO_EVENT_LINKS)
    return event->node == fault->node;
  if (event->what == QUO_LINKS_HEAL)
    return TRUE;
  if (fault->what == QUO_LINKS_PARTITION)
    return event->what == QUO_LINKS_PARTITION;
  return event->what == QUO_LINKS_RESTORE && event->values[0] == fault->values[0]
         && event->values[1] == fault->values[1];
}

/* The first event of @kind that ends @fault, or QUO_NO_EVENT. */
static guint32
find_end (QuoHistoryFrame *frame, QuoEventKind kind, const QuoEvent *fault)
{
  guint n;
  const guint32 *marks = quo_trace_index_marks (frame->self->index, kind, &n);

  for (guint i = quo_count_before (marks, n, sizeof *marks, fault->index + 1); i < n; i++)
    {
      QuoEvent event;

      quo_trace_read (quo_run_trace (frame->self->run), marks[i], &event);
      if (ends_fault (&event, fault))
        return marks[i];
    }
  return QUO_NO_EVENT;
}

/* The events that begin and end a fault. */
typedef struct
{
  guint32 from;
  guint32 to;
} Fault;

void
quo_history_draw_faults (QuoHistoryFrame *frame)
{
  static const QuoEventKind kinds[][2] = {
    { QUO_EVENT_LINKS, QUO_EVENT_LINKS },
    { QUO_EVENT_CRASH, QUO_EVENT_RESTART },
    { QUO_EVENT_PAUSE, QUO_EVENT_RESUME },
    { QUO_EVENT_BREAKER, QUO_EVENT_BREAKER },
  };
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (Fault));
  double last_x = -G_MAXDOUBLE;

  draw_nemesis (frame);
  if (frame->self->index == NULL)
    return;
  for (guint kind = 0; kind < G_N_ELEMENTS (kinds); kind++)
    {
      guint n;
      const guint32 *marks = quo_trace_index_marks (frame->self->index, kinds[kind][0], &n);
      for (guint i = 0; i < MIN (n, 200); i++)
        {
          QuoEvent event;
          quo_trace_read (quo_run_trace (frame->self->run), marks[i], &event);
          if (kind == 0 && event.what != QUO_LINKS_PARTITION && event.what != QUO_LINKS_CUT)
            continue;
          if (event.kind == QUO_EVENT_BREAKER && event.what != QUO_BREAKER_OPENS)
            continue;
          Fault fault = { marks[i], find_end (frame, kinds[kind][1], &event) };
          guint at = quo_count_before (faults->data, faults->len, sizeof fault, fault.from);
          if (event.kind == QUO_EVENT_PAUSE)
            fault.to = MIN (fault.to, find_end (frame, QUO_EVENT_CRASH, &event));
          g_array_insert_val (faults, at, fault);
        }
    }
  /* Each label stands behind the one before, so they are drawn in the order of time. */
  for (guint i = 0; i < faults->len; i++)
    draw_fault (frame, g_array_index (faults, Fault, i).from, g_array_index (faults, Fault, i).to,
                &last_x);
}
