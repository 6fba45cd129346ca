/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What stands below the lanes of a figure: the time axis, the footnote and the legend. */

#include "diagram/figure/layout.h"

#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"
#include "sim/trace-annotations.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define AXIS_HEIGHT 29.0
#define FOOT_HEIGHT 33.0

/* A slow link makes a pause of a time that is a large part of the period, and at least this long. */
#define PAUSE_MIN (100 * QUO_MILLISECOND)

static gboolean
has_foot (const QuoView *view)
{
  return quo_view_shows (view, QUO_FIGURE_COUNTS) || quo_view_shows (view, QUO_FIGURE_LEGEND);
}

double
quo_figure_foot_height (const QuoView *view)
{
  return (quo_view_shows (view, QUO_FIGURE_AXIS) ? AXIS_HEIGHT : 2)
         + (has_foot (view) ? FOOT_HEIGHT : 0);
}

static void
draw_break (QuoScene *scene, double x, double y)
{
  for (int side = -1; side <= 1; side += 2)
    quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_LINK), x + 2 * side - 2, y + 3.5,
                        x + 2 * side + 2, y - 3.5);
}

typedef struct
{
  double x;
  double at; /* the middle of its text */
  char *text;
} Tick;

static char *
tick_text (QuoTrace *trace, QuoTime time)
{
  return quo_trace_time_text (trace, time, time < QUO_SECOND ? 3 : 4);
}

static void
draw_tick (QuoScene *scene, const Tick *tick, double y)
{
  if (tick->text == NULL)
    return;
  quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_LINK), tick->x, y, tick->x, y + 4);
  quo_glyph_text (scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                           .align = QUO_ALIGN_MIDDLE),
                  tick->at, y + 13, tick->text);
}

/* Returns the time of @event, or the end of a range in which no event is drawn. */
static QuoTime
tick_time (const QuoFigureLayout *self, guint32 event)
{
  const QuoStory *story = self->story;

  if (self->moments->len > 2 || self->end < story->end)
    return quo_trace_time (story->trace, event);
  return MIN (story->view->to > 0 ? story->view->to : QUO_TIME_NEVER, quo_run_end (story->run));
}

/* A time is written where a phase begins and after each pause, which breaks the axis. */
static void
draw_axis (QuoFigureLayout *self, QuoScene *scene)
{
  QuoTrace *trace = self->story->trace;
  QuoTime period = self->first < self->end
                     ? quo_trace_time (trace, self->end - 1) - quo_trace_time (trace, self->first)
                     : 0;
  QuoTime pause
    = MIN (6 * quo_trace_index_typical_flight (self->story->index), MAX (period / 4, PAUSE_MIN));
  QuoTime before = -1;
  double y = self->story->view->height - quo_figure_foot_height (self->story->view) + 7;
  double start = self->area.x + 4, taken = 0, settled = 0;
  gboolean may_yield = FALSE;
  Tick tick = { 0 };

  for (guint i = 1, last = 0; i < self->moments->len; i++)
    {
      /* The period can go on long after the last drawn event. */
      guint32 event = i + 1 == self->moments->len && self->end > 0
                        ? self->end - 1
                        : QUO_FIGURE_MOMENT (self, i)->event;

      if (event == QUO_NO_EVENT
          || (i + 1 == self->moments->len && quo_trace_time (trace, event) - before <= pause))
        continue;

      QuoTime time = tick_time (self, event);
      double x = MIN (QUO_FIGURE_X (self, i), self->area.x + self->area.width - 4),
             middle = (QUO_FIGURE_X (self, last) + x) / 2;
      gboolean is_paused = before >= 0 && time - before > pause;
      gboolean is_new
        = is_paused || quo_figure_is_leap (self, QUO_FIGURE_MOMENT (self, last)->event, event);
      g_autofree char *text = tick_text (trace, time);
      double width = quo_glyph_width (scene, QUO_FONT_SMALL, text);
      double at = MIN (x, self->story->view->width - width / 2);

      if (is_paused && middle - 2 > start + 4)
        {
          quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_LINK), start, y, middle - 2, y);
          draw_break (scene, middle, y);
          start = middle + 2;
        }
      /* A step after a pause would seem to have the time beside it, so that time gives way. */
      gboolean replaces
        = is_new && may_yield && at - width / 2 < taken && at - width / 2 >= settled;

      if ((is_new || last + 1 < i || before < 0 || x - taken > 150)
          && (at - width / 2 >= taken || replaces) && g_strcmp0 (text, tick.text) != 0)
        {
          if (!replaces)
            {
              draw_tick (scene, &tick, y);
              settled = taken;
            }
          g_free (tick.text);
          tick = (Tick){ x, at, g_steal_pointer (&text) };
          taken = at + width / 2 + 12;
          may_yield = before >= 0 && !is_new;
        }
      before = time;
      last = i;
    }
  draw_tick (scene, &tick, y);
  g_free (tick.text);
  quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_LINK), start, y,
                      self->area.x + self->area.width - 4, y);
}

/* Draws one entry to the left of @x, and returns where the next one ends. */
static double
draw_entry (QuoScene *scene, const QuoPen *pen, const char *text, double x, double y)
{
  x -= quo_glyph_text (scene,
                       QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                .align = QUO_ALIGN_END),
                       x, y, text);
  quo_scene_add_line (scene, pen, x - 30, y, x - (pen->head == QUO_HEAD_CROSS ? 9 : 6), y);
  return x - 44;
}

/* Explains the kinds of arrows that the figure has. Returns the width that is left. */
static double
draw_legend (QuoFigureLayout *self, QuoScene *scene, double y)
{
  gboolean has_lost = FALSE, has_context = FALSE, has_reply = FALSE, has_refusal = FALSE;
  double x = self->story->view->width;
  QuoPen pen = { .style = QUO_STYLE_MESSAGE, .head = QUO_HEAD_FILLED, .width = 1.2f };

  for (guint i = 0; i < self->arrows->len; i++)
    {
      has_lost |= QUO_FIGURE_ARROW (self, i)->is_lost;
      has_context |= QUO_FIGURE_ARROW (self, i)->is_context;
      has_refusal |= QUO_FIGURE_ARROW (self, i)->is_refusal;
      has_reply |= QUO_FIGURE_ARROW (self, i)->is_reply;
    }
  if (has_lost)
    x = draw_entry (scene, QUO_PEN (.style = pen.style, .head = QUO_HEAD_CROSS, .width = pen.width),
                    C_ ("loss", "lost"), x, y);
  if (has_context)
    x = draw_entry (scene,
                    QUO_PEN (.style = pen.style, .head = pen.head, .width = 0.9f, .opacity = 0.35f),
                    C_ ("legend", "context"), x, y);
  if (has_refusal)
    x = draw_entry (scene,
                    QUO_PEN (.style = QUO_STYLE_WARN, .head = pen.head, .width = 1.8f,
                             .dash = QUO_DASH_DOTTED),
                    C_ ("legend", "refusal"), x, y);
  if (has_reply)
    {
      pen.dash = QUO_DASH_DASHED;
      x = draw_entry (scene, &pen, C_ ("legend", "response"), x, y);
    }
  return x;
}

static void
add_sentence (GString *text, char *sentence)
{
  if (sentence != NULL)
    g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", sentence);
  g_free (sentence);
}

static char *
omitted_text (QuoFigureLayout *self)
{
  const QuoStory *story = self->story;
  QuoOmitted omitted = { 0 };
  g_autoptr (GArray) earlier = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint next = 0;

  quo_trace_index_crossing (story->index, self->first, earlier);
  for (guint i = 0; i < earlier->len; i++)
    {
      guint32 send = g_array_index (earlier, guint32, i), end = quo_trace_peer (story->trace, send);

      if (end >= self->first && end < self->end)
        quo_omitted_add (&omitted, story->levels, send);
    }
  for (guint32 i = self->first; i < self->end; i++)
    if (next < self->arrows->len && QUO_FIGURE_ARROW (self, next)->send == i)
      next++;
    else if (quo_trace_kind (story->trace, i) == QUO_EVENT_SEND)
      quo_omitted_add (&omitted, story->levels, i);
  return omitted.n_periodic + omitted.n_other > 0 ? quo_omitted_text (&omitted) : NULL;
}

static gboolean
is_in_period (const QuoFigureLayout *self, guint32 call)
{
  guint32 event = call >= self->first ? call : quo_trace_peer (self->story->trace, call);

  return event >= self->first && event < self->end;
}

/* Returns how many operations begin or end in the drawn period and have no bar, or NULL. */
static char *
operations_text (QuoFigureLayout *self)
{
  guint n_calls;
  const guint32 *calls = quo_trace_index_marks (self->story->index, QUO_EVENT_INVOKE, &n_calls);
  guint n = 0;

  for (guint i = 0; i < n_calls; i++)
    n += is_in_period (self, calls[i]) ? 1 : 0;
  for (guint i = 0; i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->kind == QUO_BAND_OPERATION
        && is_in_period (self, QUO_FIGURE_BAND (self, i)->event))
      n--;
  return n > 0 ? g_strdup_printf (ngettext ("%u operation is not drawn.",
                                            "%u operations are not drawn.", n),
                                  n)
               : NULL;
}

/* Returns how many warnings of the period have no dot although one of their kind has, or NULL
 * if they are too few to change the impression. */
static char *
warnings_text (QuoFigureLayout *self)
{
  QuoTrace *trace = self->story->trace;
  g_autoptr (GHashTable) drawn = g_hash_table_new (NULL, NULL);
  gboolean has_dot[256] = { FALSE };
  guint n = 0;
  QuoEvent note;

  for (guint i = 0; i < self->labels->len; i++)
    {
      const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);

      if (label->anchor != QUO_ANCHOR_EVENT || label->event >= quo_trace_length (trace))
        continue;
      quo_trace_read (trace, label->event, &note);
      g_hash_table_add (drawn, GUINT_TO_POINTER (quo_story_moment (self->story, label->event)));
      if (note.kind == QUO_EVENT_NOTE
          && self->story->palette->declaration->notes[note.what].tone >= QUO_TONE_WARN)
        has_dot[note.what % 256] = TRUE;
    }
  for (guint32 i = self->first; i < self->end; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_NOTE)
      {
        quo_trace_read (trace, i, &note);
        n += has_dot[note.what % 256]
             && !g_hash_table_contains (drawn,
                                        GUINT_TO_POINTER (quo_story_moment (self->story, i)));
      }
  return n > 2 ? g_strdup_printf (ngettext ("%u similar event is not marked.",
                                            "%u similar events are not marked.", n),
                                  n)
               : NULL;
}

/* Whether a message among the events from @first to before @end lies outside the drawn period. */
static gboolean
leaves_out (QuoFigureLayout *self, guint32 first, guint32 end)
{
  for (guint32 i = first; i < end; i = i + 1 == self->first ? MAX (self->end, i + 1) : i + 1)
    if (quo_trace_kind (self->story->trace, i) == QUO_EVENT_SEND
        && (i < self->first || i >= self->end))
      return TRUE;
  return FALSE;
}

static char *
footnote_text (QuoFigureLayout *self)
{
  const QuoStory *story = self->story;
  QuoTrace *trace = story->trace;
  GString *text = g_string_new (NULL);

  if (self->is_excerpt || leaves_out (self, 0, quo_trace_length (trace)))
    {
      guint32 last = MAX (self->end, 1) - 1;
      g_autofree char *from = tick_text (trace, quo_trace_time (trace, MIN (self->first, last)));
      g_autofree char *to = tick_text (trace, quo_trace_time (trace, last));
      g_autofree char *end = quo_trace_time_text (trace, quo_run_end (self->story->run), 3);

      /* A picture would otherwise seem to cover all of a range that the user has chosen. */
      gboolean is_narrowed = (story->view->from > 0 || story->view->to > 0)
                             && leaves_out (self, story->first, story->end);
      gboolean has_axis = quo_view_shows (story->view, QUO_FIGURE_AXIS)
                          && quo_trace_step_length (trace) == 0 && !is_narrowed;

      /* Translators: %s is a duration. */
      add_sentence (text, has_axis ? g_strdup_printf (_ ("Excerpt (whole run: %s)."), end)
                                   : g_strdup_printf (_ ("Excerpt from %s to %s."), from, to));
    }
  add_sentence (text, omitted_text (self));
  if (quo_figure_lacks_operation (self))
    add_sentence (text, g_strdup (_ ("Some operations of the violation are not drawn.")));
  else
    add_sentence (text, operations_text (self));
  add_sentence (text, warnings_text (self));
  if (self->hides_roles && !self->shows_values)
    add_sentence (text, g_strdup (_ ("Roles are not drawn.")));
  if (self->n_lanes_omitted > 0)
    add_sentence (text,
                  g_strdup_printf (ngettext ("%u more node is not drawn.",
                                             "%u more nodes are not drawn.", self->n_lanes_omitted),
                                   self->n_lanes_omitted));
  if (quo_trace_step_length (trace) == 0 && quo_view_shows (self->story->view, QUO_FIGURE_COUNTS))
    add_sentence (text, g_strdup (_ ("Not to scale.")));
  return g_string_free (text, FALSE);
}

void
quo_figure_draw_margins (QuoFigureLayout *self, QuoScene *scene)
{
  const QuoView *view = self->story->view;
  double y = view->height - 8, width = view->width;

  if (quo_view_shows (view, QUO_FIGURE_AXIS) && quo_trace_step_length (self->story->trace) == 0)
    draw_axis (self, scene);
  if (quo_view_shows (view, QUO_FIGURE_LEGEND))
    width = draw_legend (self, scene, y);

  g_autofree char *text = footnote_text (self);

  if (!quo_view_shows (view, QUO_FIGURE_COUNTS))
    {
      if (*text != '\0')
        quo_scene_add_omission (scene, text);
      return;
    }

  guint n;
  g_auto (GStrv) lines
    = quo_wrap_text (self->story->metrics, QUO_FONT_SMALL, text, MAX (width, 1), 2, &n);

  for (guint i = 0; i < n; i++)
    quo_wrap_line (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), lines[i],
                   quo_glyph_point (0, y + 4 - (n - 1 - i) * 14.0), width);
}
