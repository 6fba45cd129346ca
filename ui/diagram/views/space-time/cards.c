/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Cards below the lanes explain one event's vector: how it was computed, and how it compares
 * with those of other events. The event is the selected one, or else the latest. */

#include "base/gettext.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/views/space-time/space-time-private.h"

#include <math.h>
#include <string.h>

#define HEIGHT     132.0
#define GAP        8.0
#define CELL       19.0
#define ROW        28.0
#define SEARCH_MAX 400 /* events on either side that are searched for an example */

/* The least height of a lane above the cards, px. A pane shares the window's height with others,
 * and many processes need no room for vectors on arrows. */
#define LANE_MIN      90.0
#define PANE_LANE_MIN 72.0

/* More processes need the height for their lanes. */
#define PROCESSES_MAX 6

/* In a pane, further lanes move closer together, and then scroll. */
#define PANE_LANES_MAX 4

static double
card_width (const QuoSpaceTime *self)
{
  return 170 + 2 * MAX (self->lanes.gutter - 44, 0) + 2 * self->n_cells * (CELL + 2)
         + 2 * QUO_CARD_PAD;
}

/* Returns the least width of a view that has the cards. */
double
quo_space_cards_width (QuoSpaceTime *self)
{
  return self->n_cells > 0 && self->n_cells <= PROCESSES_MAX ? card_width (self) + 2 * GAP : 0;
}

/* Returns the height of the cards, or 0 if the view has no room for them. The rule that they
 * state holds only for a clock that counts every event, as one beside a Lamport clock does. */
double
quo_space_cards_height (QuoSpaceTime *self, const QuoView *view)
{
  double lane = view->content.has_buttons || quo_space_is_crowded (self) ? PANE_LANE_MIN : LANE_MIN;
  guint n_lanes = view->content.has_buttons ? MIN (self->lanes.n, PANE_LANES_MAX) : self->lanes.n;

  if (!quo_view_shows (view, QUO_FIGURE_CARDS | QUO_FIGURE_VECTORS) || self->n_cells == 0
      || self->n_cells > PROCESSES_MAX || (view->content.is_presented && view->content.hides_future)
      || quo_trace_index_palette (self->index)->lamport < 0
      || (view->viewport.width > 0 && view->viewport.width < quo_space_cards_width (self))
      || (view->viewport.height > 0 && view->viewport.height < lane * n_lanes + HEIGHT + 50))
    return 0;
  return HEIGHT;
}

/* Returns the last event of a step that changes a clock, searching from @event in @direction. */
static guint32
find_tick (QuoSpaceTime *self, guint32 event, int direction, guint32 end)
{
  for (guint n = 0; n < SEARCH_MAX && event < end; n++, event += (guint32) direction)
    {
      guint32 step = quo_trace_step (self->trace, event);

      if (!quo_stamps_is_visible (quo_trace_kind (self->trace, event))
          || (event + 1 < end && quo_trace_step (self->trace, event + 1) == step
              && quo_stamps_is_visible (quo_trace_kind (self->trace, event + 1))))
        continue;

      QuoSpaceVector vector = quo_space_vector (self, event);

      if (quo_space_vector_has_changed (&vector))
        return event;
    }
  return QUO_NO_EVENT;
}

/* Two wide cards have larger cells and notes. */
static gboolean
is_wide (const QuoSpaceFrame *frame)
{
  return frame->view->viewport.width >= 2.6 * card_width (frame->self);
}

static double
cell_size (const QuoSpaceFrame *frame)
{
  return is_wide (frame) ? CELL + 4 : CELL;
}

static double
write_text (QuoSpaceFrame *frame, double x, double y, const char *text)
{
  return x + 5 + quo_glyph_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT), x, y, text);
}

static double
write_vector (QuoSpaceFrame *frame, double x, double y, const gint64 *counts)
{
  QuoSpaceVector vector = quo_space_vector_plain (counts);

  return quo_space_draw_cells (frame, &vector, x, y, cell_size (frame)) + 5;
}

static void
write_note (QuoSpaceFrame *frame, QuoBox card, QuoStyle style, QuoPoint at, const char *text)
{
  gboolean is_muted = style == QUO_STYLE_TEXT_MUTED;
  QuoFont font = is_muted ? QUO_FONT_BODY : QUO_FONT_STRONG;
  double room = card.x + card.width - at.x - 8;

  if (!is_wide (frame) || quo_glyph_width (frame->scene, font, text) > room)
    font = is_muted ? QUO_FONT_SMALL : QUO_FONT_SMALL_STRONG;
  quo_glyph_fit (frame->scene, QUO_PEN (.style = style, .font = font), at.x + 3, at.y, text, room);
}

/* The steps are those that the run took, so that an injected bug shows. */
static void
draw_derivation (QuoSpaceFrame *frame, QuoBox card, guint32 event, const QuoSpaceVector *vector)
{
  QuoSpaceTime *self = frame->self;
  g_autofree char *name = quo_event_name (self->trace, event);
  g_autofree char *title = g_strdup_printf (_ ("How the vector clock of %s is computed"), name);
  guint32 step = quo_trace_step (self->trace, event);
  double left = card.x + QUO_CARD_PAD, y = card.y + QUO_CARD_HEAD + 12;
  QuoSpaceVector message, merged = *vector, ticked = *vector;
  gboolean is_receive
    = quo_trace_kind (self->trace, step) == QUO_EVENT_DELIVER
      && quo_space_message_vector (self, quo_trace_cause (self->trace, step), &message);
  char buffer[32];
  g_autofree char *tick = g_strdup_printf (_ ("%s increments its own entry"),
                                           quo_trace_label (self->trace, vector->node, buffer));

  quo_glyph_card (frame->scene, card, title);

  double x = write_vector (frame, left, y, vector->before);

  merged.after[vector->node] = vector->before[vector->node];
  memcpy (ticked.before, merged.after, sizeof ticked.before);
  if (is_receive)
    x = write_vector (frame, write_text (frame, x, y, ","), y, message.after);
  write_note (frame, card, QUO_STYLE_TEXT_MUTED, quo_glyph_point (x, y),
              is_receive ? _ ("own clock, message") : _ ("own clock"));
  if (is_receive)
    {
      gboolean is_maximum = TRUE;

      for (guint i = 0; i < self->n_cells; i++)
        is_maximum &= merged.after[i] == MAX (vector->before[i], message.after[i]);
      y += ROW;
      x = quo_space_draw_cells (frame, &merged, left, y, cell_size (frame)) + 5;
      write_note (frame, card, is_maximum ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_BAD,
                  quo_glyph_point (x, y),
                  is_maximum ? _ ("element-wise maximum")
                             : _ ("differs from the element-wise "
                                  "maximum"));
    }
  y += ROW;
  x = quo_space_draw_cells (frame, &ticked, left, y, cell_size (frame)) + 5;
  write_note (frame, card, QUO_STYLE_TEXT_MUTED, quo_glyph_point (x, y),
              quo_space_vector_has_changed (&ticked) ? tick : _ ("no increment"));
}

/* The sign compares the vectors. The words give the true order, which a faulty clock denies. */
static void
draw_pair (QuoSpaceFrame *frame, QuoBox card, guint row, const guint32 events[2], QuoCone place)
{
  static const char *const signs[] = { "=", "<", ">", "∥" };
  QuoSpaceVector pair[]
    = { quo_space_vector (frame->self, events[0]), quo_space_vector (frame->self, events[1]) };
  g_autofree char *one = quo_event_name (frame->self->trace, events[0]);
  g_autofree char *other = quo_event_name (frame->self->trace, events[1]);
  g_autofree char *text
    = g_strdup_printf (place == QUO_CONE_PAST     ? _ ("%s happened before %s")
                       : place == QUO_CONE_FUTURE ? _ ("%s happened after %s")
                                                  : _ ("%s is concurrent with %s"),
                       one, other);
  double y = card.y + QUO_CARD_HEAD + 12 + row * ROW;
  double x = write_vector (frame, card.x + QUO_CARD_PAD, y, pair[0].after);
  guint order = 0;

  for (guint i = 0; i < frame->self->n_cells; i++)
    order |= (pair[0].after[i] < pair[1].after[i] ? 1U : 0)
             | (pair[0].after[i] > pair[1].after[i] ? 2U : 0);
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                           .align = QUO_ALIGN_MIDDLE),
                  x + 5, y, signs[order]);
  x = write_vector (frame, x + 15, y, pair[1].after);
  write_note (frame, card,
              place == QUO_CONE_PAST     ? QUO_STYLE_PAST
              : place == QUO_CONE_FUTURE ? QUO_STYLE_FUTURE
                                         : QUO_STYLE_TEXT,
              quo_glyph_point (x, y), text);
}

/* Returns the nearest event of another process that lies in @place. */
static guint32
find_example (QuoSpaceFrame *frame, guint32 event, QuoCone place, guint32 end)
{
  QuoSpaceTime *self = frame->self;

  for (int direction = -1; direction <= 1; direction += 2)
    {
      guint32 other = event;

      for (guint n = 0; n < 16 && other != QUO_NO_EVENT; n++)
        {
          other = find_tick (self, other + (guint32) direction, direction, end);
          if (other != QUO_NO_EVENT
              && quo_trace_node (self->trace, other) != quo_trace_node (self->trace, event)
              && quo_cones_place (self->card_cones, other) == place)
            return other;
        }
    }
  return QUO_NO_EVENT;
}

/* Writes below the vectors of two concurrent events that their Lamport timestamps prove nothing. */
static void
compare_lamport (QuoSpaceFrame *frame, QuoBox card, guint32 one, guint32 other)
{
  if ((frame->self->hidden & QUO_FIGURE_LAMPORT) != 0)
    return;

  g_autofree char *text = quo_stamps_describe_concurrent (frame->self->stamps, one, other);

  if (text != NULL)
    write_note (frame, card, QUO_STYLE_ACCENT,
                quo_glyph_point (card.x + QUO_CARD_PAD - 3, card.y + QUO_CARD_HEAD + 12 + ROW),
                text);
}

static void
draw_comparisons (QuoSpaceFrame *frame, QuoBox card, guint32 event, guint32 chosen, guint32 end)
{
  static const QuoCone places[] = { QUO_CONE_PAST, QUO_CONE_FUTURE, QUO_CONE_CONCURRENT };
  guint row = 0;

  quo_glyph_card (frame->scene, card, _ ("Element-wise comparison of vector clocks"));
  quo_cones_select (frame->self->card_cones, event);
  for (guint i = 0; i < (chosen != QUO_NO_EVENT ? 1 : G_N_ELEMENTS (places)); i++)
    {
      guint32 example
        = chosen != QUO_NO_EVENT ? chosen : find_example (frame, event, places[i], end);

      if (example == QUO_NO_EVENT)
        continue;
      draw_pair (frame, card, row++, (const guint32[]){ example, event },
                 quo_cones_place (frame->self->card_cones, example));
    }
  if (chosen != QUO_NO_EVENT
      && quo_cones_place (frame->self->card_cones, chosen) == QUO_CONE_CONCURRENT)
    compare_lamport (frame, card, event, chosen);
  if (row == 0)
    write_note (frame, card, QUO_STYLE_TEXT_MUTED,
                quo_glyph_point (card.x + QUO_CARD_PAD - 3, card.y + QUO_CARD_HEAD + 12),
                _ ("No other process has an event yet"));
}

/* Names the processes whose entries are greater in @one than in @other. */
static char *
describe_lead (QuoSpaceTime *self, const QuoSpaceVector *one, const QuoSpaceVector *other)
{
  g_autoptr (GString) names = g_string_new (NULL);
  char buffer[32];

  for (guint i = 0; i < self->n_cells; i++)
    if (one->after[i] > other->after[i])
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "",
                              quo_trace_label (self->trace, i, buffer));
  if (names->len == 0)
    return g_strdup (_ ("is greater for no process"));
  /* Translators: this follows a vector clock, and lists processes. */
  return g_strdup_printf (_ ("is greater for %s"), names->str);
}

/* Explains why the two ringed events are concurrent. */
static void
draw_concurrency (QuoSpaceFrame *frame, QuoBox card)
{
  QuoSpaceTime *self = frame->self;
  QuoSpaceVector pair[]
    = { quo_space_vector (self, self->pair[1]), quo_space_vector (self, self->pair[0]) };
  g_autofree char *later = quo_event_name (self->trace, self->pair[1]);
  g_autofree char *earlier = quo_event_name (self->trace, self->pair[0]);
  double left = card.x + QUO_CARD_PAD, y = card.y + QUO_CARD_HEAD + 12;
  double indent = 8
                  + fmax (quo_glyph_width (frame->scene, QUO_FONT_STRONG, later),
                          quo_glyph_width (frame->scene, QUO_FONT_STRONG, earlier));

  quo_glyph_card (frame->scene, card, _ ("Element-wise comparison of vector clocks"));
  for (guint i = 0; i < G_N_ELEMENTS (pair); i++)
    {
      g_autofree char *lead = describe_lead (self, &pair[i], &pair[1 - i]);

      quo_glyph_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                               .tint = quo_process_tint (pair[i].node)),
                      left, y, i == 0 ? later : earlier);
      write_note (frame, card, QUO_STYLE_TEXT_MUTED,
                  quo_glyph_point (write_vector (frame, left + indent, y, pair[i].after), y), lead);
      y += ROW;
    }
  write_note (frame, card, QUO_STYLE_ACCENT, quo_glyph_point (left - 3, y),
              _ ("Neither precedes the other, so they are concurrent."));
}

/* Returns the event that changes the clock in the step of @event, or QUO_NO_EVENT. */
static guint32
own_tick (QuoSpaceTime *self, guint32 event, guint32 end)
{
  guint32 tick = find_tick (self, event, 1, end);

  return tick != QUO_NO_EVENT
             && quo_trace_step (self->trace, tick) == quo_trace_step (self->trace, event)
           ? tick
           : QUO_NO_EVENT;
}

/* Draws the cards from @top down. Returns whether they compare the selection with @second. */
gboolean
quo_space_draw_cards (QuoSpaceFrame *frame, double top, guint32 second)
{
  QuoSpaceTime *self = frame->self;
  const QuoView *view = frame->view;
  QuoTime last = view->content.to > 0 ? view->content.to : QUO_TIME_MAX;
  guint32 now = view->content.is_whole ? quo_trace_find (self->trace, last)
                                       : quo_playhead_n_events (self->run, view);
  /* During playback, later events do not show their names yet. */
  gboolean is_playing = view->interaction.is_moving && frame->selected == QUO_NO_EVENT;
  guint32 end = view->content.hides_future || view->content.is_whole || is_playing
                  ? now
                  : quo_trace_length (self->trace);
  double title = quo_glyph_width (frame->scene, QUO_FONT_STRONG,
                                  _ ("Element-wise comparison of vector clocks"));
  guint n = view->viewport.width >= 2 * fmax (card_width (self), title + 2 * QUO_CARD_PAD) + 3 * GAP
              ? 2
              : 1;
  double width = MIN ((view->viewport.width - (n + 1) * GAP) / n, MAX (620, card_width (self)));
  QuoBox card = quo_glyph_box (GAP, top + GAP, width, HEIGHT - GAP - 2);

  if (quo_space_cards_height (self, view) <= 0)
    return FALSE;

  guint32 event = own_tick (self, frame->selected, end), chosen = own_tick (self, second, end);

  if (event == QUO_NO_EVENT || chosen == event)
    chosen = QUO_NO_EVENT;
  if (event == QUO_NO_EVENT)
    event = find_tick (self, now - 1, -1, end);
  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  if (event == QUO_NO_EVENT)
    {
      quo_glyph_card (frame->scene, card, _ ("Every clock starts at zero"));
      write_vector (frame, card.x + QUO_CARD_PAD, card.y + QUO_CARD_HEAD + 12,
                    (gint64[QUO_SPACE_CELLS_MAX]){ 0 });
    }
  else
    {
      QuoSpaceVector vector = quo_space_vector (self, event);

      if (n > 1 || chosen == QUO_NO_EVENT)
        draw_derivation (frame, card, event, &vector);
      card.x += (float) ((n - 1) * (width + GAP));
      if (n > 1 && quo_space_shows_pair (self, view))
        draw_concurrency (frame, card);
      else if (n > 1 || chosen != QUO_NO_EVENT)
        draw_comparisons (frame, card, event, chosen, end);
    }
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
  return chosen != QUO_NO_EVENT;
}
