/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The faults of a run, as bars above the lanes of the history view. */

#include "diagram/history/history-private.h"

#include "diagram/shared/lookup.h"
#include "history/origin.h"
#include "sim/describe.h"
#include "sim/links.h"

/* A bar is at least this wide, so that a fault without a duration is visible. */
#define INSTANT 4.0

/* What the bars of one frame have in common. */
typedef struct
{
  const QuoHistoryFrame *frame;
  QuoScene *scene; /* NULL while counting */
  double last_x;   /* where the last label ends */
  guint n;
} Bars;

/* Draws a fault from @from to @to, which may be QUO_TIME_NEVER. */
static void
draw_bar (Bars *bars, QuoTime from, QuoTime to, guint64 id, const char *text)
{
  const QuoHistoryFrame *frame = bars->frame;
  double start = quo_history_x (frame, from);
  double left = MAX (start, frame->gutter);
  double right = to != QUO_TIME_NEVER ? quo_history_x (frame, to) : frame->width;
  double y = frame->axis_y + frame->axis_height - frame->view->y;

  if (frame->self->index == NULL)
    right = MAX (right, start + INSTANT);
  right = MIN (right, frame->width - 4);
  if (frame->view->hides_future)
    right = MIN (right, quo_history_x (frame, frame->view->time));
  if (right - left < 2)
    return;
  bars->n++;
  if (bars->scene == NULL)
    return;
  quo_scene_begin_group (frame->scene, QUO_STYLE_WARN, id, text);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL,
                                    .opacity = 0.4f),
                           left, y, right - left, 5, 2);
  double begin = MAX (left, bars->last_x + 10), room = frame->view->width - 8 - begin;

  /* A label that another has pushed aside must not seem to name a later fault. */
  if (begin > left)
    room = MIN (room, right - begin);

  g_autofree char *shown
    = quo_metrics_fit (frame->self->metrics, QUO_FONT_SMALL, 0, text,
                       MIN (room, MAX (right - begin, frame->view->is_picture ? 440 : 220)));
  if (room > 40 && begin < right)
    {
      guint item = quo_scene_add_text (frame->scene,
                                       QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL),
                                       begin, y + 18, shown);
      QuoBox box = quo_scene_get_bounds (frame->scene, item);

      quo_labeler_block (frame->self->labeler, &box);
      bars->last_x = begin + quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, shown);
    }
  quo_scene_end_group (frame->scene);
}

/* @from and @to are the events that begin and end the fault. @n is 2 for a two-way cut. */
static void
draw_fault (Bars *bars, guint32 from, guint32 to, guint n)
{
  const QuoHistoryFrame *frame = bars->frame;
  QuoTrace *trace = quo_run_trace (frame->self->run);
  g_autoptr (GString) text = g_string_new (NULL);
  char buffer[32];
  QuoEvent event;

  quo_trace_read (trace, from, &event);
  if (event.kind == QUO_EVENT_CRASH || event.kind == QUO_EVENT_PAUSE)
    g_string_printf (text, "%s: ", quo_trace_label (trace, event.node, buffer));
  quo_describe_event (trace, &event, text);

  g_autofree char *both = n > 1 ? quo_describe_link_changes (trace, from, from + 1, n) : NULL;

  /* A fault is a state, which a filter does not hide. */
  draw_bar (bars, quo_trace_time (trace, from),
            to != QUO_NO_EVENT ? quo_trace_time (trace, to) : QUO_TIME_NEVER,
            quo_view_is_filtered (frame->view) ? 0 : quo_thing_id (QUO_THING_EVENT, from),
            both != NULL ? both : text->str);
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
draw_nemesis (Bars *bars)
{
  const QuoHistoryFrame *frame = bars->frame;

  for (guint i = 0; i < frame->self->faults->len; i++)
    {
      const QuoNemesisFault *fault = &g_array_index (frame->self->faults, QuoNemesisFault, i);
      g_autoptr (GString) text = g_string_new (fault->event->name);

      if (!g_str_equal (fault->event->value, "null"))
        append_value (g_string_append (text, ": "), fault->event->value);
      draw_bar (bars, fault->from, fault->to, 0, text->str);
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
  if (fault->what > QUO_LINKS_HEAL)
    return event->what == fault->what
           && (event->what == QUO_LINKS_LOSS || event->values[1] == fault->values[1]);
  return quo_links_undoes (event, fault)
         || (fault->what == QUO_LINKS_PARTITION && event->what == QUO_LINKS_PARTITION);
}

/* The first event of @kind that ends @fault, or QUO_NO_EVENT. */
static guint32
find_end (const QuoHistoryFrame *frame, QuoEventKind kind, const QuoEvent *fault)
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

static gboolean
begins_link_fault (const QuoEvent *event)
{
  return event->what > QUO_LINKS_HEAL ? event->values[0] > 0
                                      : event->what <= QUO_LINKS_CUT && !quo_links_unites (event);
}

/* Whether two faults cut the two directions of a link, and begin and end together. */
static gboolean
is_two_way (QuoTrace *trace, const Fault faults[2])
{
  QuoEvent one, other;

  quo_trace_read (trace, faults[0].from, &one);
  quo_trace_read (trace, faults[1].from, &other);
  if (one.kind != QUO_EVENT_LINKS || one.what != QUO_LINKS_CUT || other.kind != one.kind
      || other.what != one.what || other.index != one.index + 1 || other.time != one.time
      || other.values[0] != one.values[1] || other.values[1] != one.values[0])
    return FALSE;
  if (MAX (faults[0].to, faults[1].to) == QUO_NO_EVENT)
    return faults[0].to == faults[1].to;
  return quo_trace_time (trace, faults[0].to) == quo_trace_time (trace, faults[1].to);
}

static void
draw_all (Bars *bars)
{
  static const QuoEventKind kinds[][2] = {
    { QUO_EVENT_LINKS, QUO_EVENT_LINKS },
    { QUO_EVENT_CRASH, QUO_EVENT_RESTART },
    { QUO_EVENT_PAUSE, QUO_EVENT_RESUME },
    { QUO_EVENT_BREAKER, QUO_EVENT_BREAKER },
  };
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (Fault));
  const QuoHistoryFrame *frame = bars->frame;

  draw_nemesis (bars);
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
          if (kind == 0 && !begins_link_fault (&event))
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
  for (guint i = 0, n; i < faults->len; i += n)
    {
      const Fault *fault = &g_array_index (faults, Fault, i);

      n = i + 1 < faults->len && is_two_way (quo_run_trace (frame->self->run), fault) ? 2 : 1;
      draw_fault (bars, fault->from, fault->to, n);
    }
}

/* Returns the number of faults in sight. */
guint
quo_history_count_faults (const QuoHistoryFrame *frame)
{
  Bars bars = { .frame = frame };

  draw_all (&bars);
  return bars.n;
}

void
quo_history_draw_faults (QuoHistoryFrame *frame)
{
  draw_all (&(Bars){ .frame = frame, .scene = frame->scene, .last_x = -G_MAXDOUBLE });
}
