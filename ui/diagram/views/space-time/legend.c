/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The legend, and the comparison of two selected events. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/gettext.h"
#include "diagram/shared/axis/moment.h"

#include <math.h>

#define LINE   22.0
#define INDENT 14.0
#define GAP    18.0

#define KEY_HEIGHT (LINE + 6)

static guint32
event_of (QuoSpaceTime *self,
          guint64       thing)
{
  guint32 event;

  if (quo_thing_kind (thing) != QUO_THING_EVENT)
    return QUO_NO_EVENT;
  event = (guint32) quo_thing_index (thing);
  if (event < quo_trace_length (self->trace) &&
      quo_trace_kind (self->trace, event) == QUO_EVENT_LOSE)
    event = quo_trace_cause (self->trace, event);
  return event < quo_trace_length (self->trace) && quo_cones_takes (self->trace, event)
           ? event : QUO_NO_EVENT;
}

/* The legend explains the stamps that the protocol has. */
static const char *
legend_text (QuoSpaceTime *self)
{
  const QuoPalette *palette = quo_trace_index_palette (self->index);
  gboolean has_stamps = quo_stamps_are_own (self->stamps) &&
                        (self->hidden & QUO_FIGURE_VECTORS) == 0;
  gboolean has_lamport = palette->lamport >= 0 && (self->hidden & QUO_FIGURE_LAMPORT) == 0;

  if (self->n_cells > 0 && g_hash_table_size (self->versions) > 0)
    return _("braces: version vector · parentheses: the dot (write ID) of a sibling");
  if (self->n_cells > 0)
    return has_stamps || has_lamport ? "" : NULL;
  if (self->entries->len > 0)
    return _("brackets: the vector clock's entries for the hosts shown, from top to bottom");
  if (has_stamps && has_lamport)
    return _("number: Lamport timestamp · braces: vector clock");
  return has_stamps ? _("braces: vector clock") : NULL;
}

static gboolean
has_two_selected (QuoSpaceTime  *self,
                  const QuoView *view)
{
  return event_of (self, view->interaction.selected) != QUO_NO_EVENT
         && event_of (self, view->interaction.selected_second) != QUO_NO_EVENT;
}

/* Returns the height of the legend under the cards. Only that of a still picture depends on the
 * selection, so that selecting an event moves no lane. */
static double
key_height (QuoSpaceTime  *self,
            const QuoView *view)
{
  gboolean is_still = view->content.is_picture && !view->content.is_presented;
  gboolean may_select = !view->content.is_picture
                        || (is_still && event_of (self, view->interaction.selected) != QUO_NO_EVENT);

  if (!quo_view_shows (view, QUO_FIGURE_LEGEND) || (!may_select && legend_text (self) == NULL))
    return 0;
  return is_still && has_two_selected (self, view) ? 2 * LINE + 10 : KEY_HEIGHT;
}

/* Returns the height of the strip with the cards and the legend, or 0 if there is none. */
double
quo_space_foot_height (QuoSpaceTime  *self,
                       const QuoView *view)
{
  return quo_space_cards_height (self, view) + key_height (self, view);
}

/* A sign and what it means; moves x behind it. */
static void
add_entry (QuoSpaceFrame *frame,
           const QuoPen  *pen,
           const char    *text,
           double        *x,
           double         y)
{
  QuoMetrics *metrics = frame->self->metrics;
  double width = quo_metrics_get_width (metrics, QUO_FONT_SMALL, 0, text);

  if (*x + 14 + width > frame->view->viewport.width - 8)
    return;
  quo_scene_add_ellipse (frame->scene, pen, *x + 4, y, 4, 4);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                      *x + 14, y + 4, text);
  *x += 14 + ceil (width) + GAP;
}

/* Explains the marks of cells; moves x behind them. */
static void
add_cell_entries (QuoSpaceFrame *frame,
                  double        *x,
                  double         y)
{
  const char *texts[] = { _("incremented"), _("merged"),
                          quo_stamps_are_hybrid (frame->self->stamps)
                            ? _("(time, counter): hybrid timestamp")
                            : _("L: Lamport timestamp") };
  guint n = frame->palette->lamport >= 0 && frame->selected == QUO_NO_EVENT
            && (quo_view_shows (frame->view, QUO_FIGURE_LAMPORT)
                || quo_stamps_are_hybrid (frame->self->stamps)) ? 3 : 2;

  for (guint i = frame->has_cells ? 0 : 2; i < n; i++)
    {
      double sign = i < 2 ? 17 : 0;

      if (*x + sign + quo_glyph_width (frame->scene, QUO_FONT_SMALL, texts[i])
          > frame->view->viewport.width)
        return;
      if (i < 2)
        quo_scene_add_rectangle (frame->scene,
                                 QUO_PEN (.style = QUO_STYLE_SOLID, .width = 1.8f,
                                          .paint = i == 0 ? QUO_PAINT_FILL : QUO_PAINT_SOFT),
                                 *x, y - 6, 12, 12, 3);
      *x += sign + GAP + quo_glyph_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED,
                                                                .font = QUO_FONT_SMALL),
                                         *x + sign, y, texts[i]);
    }
}

/* Shows the process of each cell, by its name if the line has room to spare, and else by its colour
 * alone. Moves x behind it. */
static void
add_order_entry (QuoSpaceFrame *frame,
                 double        *x,
                 double         y)
{
  QuoSpaceTime *self = frame->self;
  const char *text = _("one entry per process");
  double total = quo_glyph_width (frame->scene, QUO_FONT_SMALL, text);
  char buffer[32];

  if (*x + total + 14 * self->n_cells > frame->view->viewport.width / 2)
    return;
  for (guint i = 0; i < self->n_cells; i++)
    total += quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG,
                              quo_trace_label (self->trace, i, buffer)) + 10;
  for (guint i = 0; i < self->n_cells; i++)
    {
      const char *name
        = total <= frame->view->viewport.width / 2 ? quo_trace_label (self->trace, i, buffer) : "";
      double width = MAX (quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, name) + 8, 12);
      QuoPen pen = quo_space_process_pen (i);

      quo_scene_add_rectangle (frame->scene, &pen, *x, y - 8, width, 16, 4);
      quo_glyph_text (frame->scene, QUO_PEN (.style = pen.style, .tint = pen.tint,
                                             .font = QUO_FONT_SMALL_STRONG,
                                             .align = QUO_ALIGN_MIDDLE),
                      *x + width / 2, y, name);
      *x += width + 2;
    }
  *x += 4 + GAP + quo_glyph_text (frame->scene,
                                  QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                                  *x + 4, y, text);
}

/* Returns the height. Only the legend of a page @may_wrap. */
static double
draw_legend (QuoSpaceFrame *frame,
             double         y,
             gboolean       may_wrap)
{
  const char *text = legend_text (frame->self);
  const QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL };
  double x = INDENT, height = LINE;

  if (frame->selected != QUO_NO_EVENT)
    {
      add_entry (frame, QUO_PEN (.style = QUO_STYLE_PAST, .paint = QUO_PAINT_FILL),
                 _("causal past"), &x, y);
      add_entry (frame, QUO_PEN (.style = QUO_STYLE_FUTURE, .paint = QUO_PAINT_FILL),
                 _("causal future"), &x, y);
      add_entry (frame, QUO_PEN (.style = QUO_STYLE_EVENT), _("concurrent"), &x, y);
    }
  if (frame->has_cells)
    add_order_entry (frame, &x, y);
  if (frame->has_colors)
    add_cell_entries (frame, &x, y);
  if (frame->selected != QUO_NO_EVENT)
    return height;

  double needed = text != NULL ? quo_glyph_width (frame->scene, pen.font, text) : 0;

  if (may_wrap && needed > 0 && x > INDENT && x + needed + INDENT > frame->view->viewport.width)
    {
      x = INDENT;
      y += LINE;
      height += LINE;
    }
  if (text != NULL && *text != '\0' && x + 120 < frame->view->viewport.width)
    quo_glyph_fit (frame->scene, &pen, x, y, text, frame->view->viewport.width - x - INDENT);
  return height;
}

/* "a2 {A:2}" */
static void
append_stamped (QuoSpaceTime *self,
                guint32       event,
                const char   *stamp,
                GString      *out)
{
  g_autofree char *name = quo_event_name (self->trace, event);

  g_string_append (out, name);
  if (stamp != NULL)
    g_string_append_printf (out, " %s", stamp);
}

static const char *
place_text (QuoCone place)
{
  switch (place)
    {
    case QUO_CONE_PAST:
      return _("after: a causal path leads from the second event to the first");
    case QUO_CONE_FUTURE:
      return _("before: a causal path leads from the first event to the second");
    case QUO_CONE_SELF:
      return _("equal: the same event is selected twice");
    case QUO_CONE_CONCURRENT:
    default:
      return _("concurrent: no causal path connects the two events");
    }
}

/* Whether the order of two stamps is the true order. A faulty clock can break that. */
static gboolean
agrees (QuoCone  place,
        gboolean is_less,
        gboolean is_more)
{
  if (is_less && is_more)
    return place == QUO_CONE_CONCURRENT;
  if (is_less)
    return place == QUO_CONE_FUTURE;
  if (is_more)
    return place == QUO_CONE_PAST;
  /* Steps of one moment share a stamp. */
  return TRUE;
}

/* The reason, from the stamps if there are any. */
static void
give_reason (QuoSpaceTime *self,
             QuoCone       place,
             const gint64 *one,
             const gint64 *other,
             GString      *out)
{
  gboolean is_less = FALSE, is_more = FALSE;
  guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

  if (one == NULL)
    {
      g_string_append (out, place_text (place));
      return;
    }
  g_autofree char *text = quo_stamps_compare (self->stamps, one, other);
  g_string_append (out, text);
  for (guint i = 0; i < n; i++)
    {
      is_less |= one[i] < other[i];
      is_more |= one[i] > other[i];
    }
  if (!agrees (place, is_less, is_more))
    g_string_append_printf (out, _(". The actual order is %s"), place_text (place));
}

/* Compares two events. The stamps are given in full, in part or not at all, whichever fits
 * into @width. */
static char *
explain (QuoSpaceTime *self,
         guint32       first,
         guint32       second,
         double        width)
{
  gint64 one[QUO_STAMPS_PARTICIPANTS_MAX], other[QUO_STAMPS_PARTICIPANTS_MAX];
  gboolean has_both = quo_stamps_get (self->stamps, first, one) &&
                      quo_stamps_get (self->stamps, second, other);
  QuoCone place = quo_cones_place (self->cones, second);

  for (guint detail = 0; ; detail++)
    {
      g_autoptr(GString) text = g_string_new (NULL);
      g_autofree char *mine = NULL, *theirs = NULL;
      if (has_both && detail < 2)
        {
          mine = detail == 0 ? quo_stamps_format (self->stamps, one)
                             : quo_stamps_format_apart (self->stamps, one, other);
          theirs = detail == 0 ? quo_stamps_format (self->stamps, other)
                               : quo_stamps_format_apart (self->stamps, other, one);
        }
      append_stamped (self, first, mine, text);
      g_string_append (text, _(" vs "));
      append_stamped (self, second, theirs, text);
      g_string_append (text, ": ");
      give_reason (self, place, has_both ? one : NULL, other, text);
      if (detail == 2 || quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0,
                                                text->str) <= width)
        return g_string_free (g_steal_pointer (&text), FALSE);
    }
}

static gboolean
has_comparison (QuoSpaceFrame *frame)
{
  guint32 second = event_of (frame->self, frame->view->interaction.selected_second);

  return frame->selected != QUO_NO_EVENT && second != QUO_NO_EVENT
         && (!frame->view->content.hides_future
             || quo_trace_time (frame->self->trace, second) <= frame->view->interaction.time);
}

static void
draw_comparison (QuoSpaceFrame *frame,
                 double         top)
{
  QuoSpaceTime *self = frame->self;
  guint32 second = event_of (self, frame->view->interaction.selected_second);
  double width = frame->view->viewport.width - 2 * INDENT;
  g_autofree char *text = explain (self, frame->selected, second, width);
  g_autofree char *fitted = quo_metrics_fit (self->metrics, QUO_FONT_SMALL_STRONG, 0, text,
                                             width);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG,
                               .title = text, .id = frame->view->interaction.selected_second),
                      INDENT, top + LINE / 2 + 4, fitted);
}

/* Draws the legend from @top, and below it the comparison of two events unless a card has that.
 * Returns their height. */
static double
draw_key (QuoSpaceFrame *frame,
          double         top,
          gboolean       is_compared,
          gboolean       may_wrap)
{
  double height = draw_legend (frame, top + LINE / 2, may_wrap);

  if (is_compared || !has_comparison (frame))
    return height;
  draw_comparison (frame, top + height + 2);
  return height + LINE + 2;
}

static gboolean
draw_cards (QuoSpaceFrame *frame)
{
  return quo_space_draw_cards (frame, frame->view->viewport.height - frame->foot,
                               event_of (frame->self, frame->view->interaction.selected_second));
}

static void
draw_strip (QuoSpaceFrame *frame,
            double         top,
            double         height)
{
  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                           0, top, frame->view->viewport.width, height, 0);
}

/* Whether the comparison of two events takes the place of the time axis, because a pane has neither a
 * legend nor cards for it. */
gboolean
quo_space_compares_on_axis (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;
  gboolean is_editor = !view->content.is_picture && !view->content.is_presented
                       && view->content.staging == NULL;

  return is_editor && frame->foot <= 0 && has_comparison (frame);
}

/* A pane has one line for the legend or the comparison. */
static void
draw_pane_key (QuoSpaceFrame *frame,
               gboolean       is_compared)
{
  double top = frame->view->viewport.height - KEY_HEIGHT + 3;

  if (quo_space_compares_on_axis (frame))
    {
      draw_strip (frame, 0, LINE + 2);
      draw_comparison (frame, 0);
    }
  if (key_height (frame->self, frame->view) == 0)
    return;
  if (!is_compared && has_comparison (frame))
    draw_comparison (frame, top);
  else
    draw_legend (frame, top + LINE / 2, FALSE);
}

/* Draws the strip below the lifelines. */
void
quo_space_draw_foot (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;
  double top = view->viewport.height - frame->foot;

  if (frame->foot > 0 && !view->content.is_picture)
    draw_strip (frame, top, frame->foot);

  gboolean is_compared = frame->foot > 0 && draw_cards (frame);

  if (!view->content.is_picture || view->content.is_presented)
    draw_pane_key (frame, is_compared);
  else if (key_height (frame->self, view) > 0)
    draw_key (frame, top + quo_space_cards_height (frame->self, view) + 3, is_compared, FALSE);
}

/* Draws the legend of @frame, whose own scene is only a trial, from the top of @scene. Returns its
 * height. */
double
quo_space_draw_key_alone (QuoSpaceFrame *frame,
                          QuoScene      *scene)
{
  gboolean is_compared = frame->view->viewport.n_panels < 2 && draw_cards (frame);

  frame->scene = scene;
  return draw_key (frame, 0, is_compared, TRUE);
}
