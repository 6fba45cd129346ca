/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Places each receipt as far left as its predecessor, its send and the arrows allow. Every event has
 * room for its stamp, and no arrow passes through an event. No size depends on a hidden answer. */

#include "diagram/views/exercise/events-layout.h"

#include "base/each.h"
#include "diagram/shared/glyphs.h"
#include "scenario/figure-parts.h"

#include <math.h>

#define NARROW_CELL   15.0
#define LAMPORT_WIDTH 28.0
#define EVENT_GAP     12.0 /* between the stamps of neighbours */
#define SLANT         44.0 /* of an arrow, at the least */
#define CLEARANCE_MAX 36.0 /* between an event and a steep arrow that crosses its lane */
#define NUDGE         6.0
#define PILL_ROOM     34.0
#define SPACING_MAX   180.0
#define STRETCH_MAX   2.4
#define POSTPONEMENTS 8 /* places that are tried for a send */
#define PROCESSES_FEW 4 /* among more, cells are narrow, and arrows do not repeat vectors */

/* The parts whose answer or reason needs every vector, or every Lamport timestamp. */
#define PARTS_WITH_VECTORS (QUO_EVENTS_PART_VECTORS | QUO_EVENTS_PART_CONCURRENT)
#define PARTS_WITH_LAMPORT (QUO_EVENTS_PART_LAMPORT | QUO_EVENTS_PART_ORDER)

static QuoStampedWith
choose_vectors (const QuoExerciseView *view, const QuoTypedEvents *events)
{
  gboolean judges_given
    = view->answer == NULL || g_str_equal (view->answer->id, QUO_EVENTS_POSSIBLE);
  gboolean needs_vectors = quo_typed_exercise_asks (view->exercise, PARTS_WITH_VECTORS)
                           || view->exercise->ask.n_items == 2;

  if ((view->hidden & QUO_FIGURE_VECTORS) != 0)
    return QUO_STAMPED_NONE;
  if (events->has_given && (view->hides_answer || judges_given || !needs_vectors))
    return QUO_STAMPED_GIVEN;
  if (view->hides_answer)
    return quo_typed_exercise_asks (view->exercise, QUO_EVENTS_PART_VECTORS) ? QUO_STAMPED_BLANK
                                                                             : QUO_STAMPED_NONE;
  return needs_vectors ? QUO_STAMPED_COMPUTED : QUO_STAMPED_NONE;
}

/* Returns those of QUO_EVENTS_PART_CLOCKS whose values @view shows. */
guint
quo_events_shown_clocks (const QuoExerciseView *view)
{
  const QuoTypedEvents *events = view->exercise->data;
  gboolean has_vectors = choose_vectors (view, events) >= QUO_STAMPED_GIVEN;
  gboolean has_lamport = events->is_stamped && !view->hides_answer
                         && (view->hidden & QUO_FIGURE_LAMPORT) == 0
                         && quo_typed_exercise_asks (view->exercise, PARTS_WITH_LAMPORT);

  return (has_vectors ? QUO_EVENTS_PART_VECTORS : 0U)
         | (has_lamport ? QUO_EVENTS_PART_LAMPORT : 0U);
}

/* No computed entry exceeds the number of events on a line. */
static double
measure_cell (const QuoTypedEvents *events, QuoScene *scene)
{
  guint largest = 0;
  char number[16];

  for (guint i = 0; i < events->n_events; i++)
    for (guint k = 0; k < events->n_processes; k++)
      largest = MAX (largest, MAX (events->events[i].given.at[k], events->processes[k].n_events));
  g_snprintf (number, sizeof number, "%u", largest);
  return fmax (events->n_processes > PROCESSES_FEW ? NARROW_CELL : QUO_TYPED_CELL,
               quo_glyph_width (scene, QUO_FONT_SMALL_STRONG, number) + 5);
}

double
quo_events_layout_cells_width (const QuoEventsLayout *self)
{
  return self->vectors == QUO_STAMPED_NONE
           ? 0
           : self->events->n_processes * (self->cell + QUO_TYPED_CELL_GAP) - QUO_TYPED_CELL_GAP;
}

/* Returns how far @event and its stamp reach to either side. */
static double
find_reach (const QuoEventsLayout *self, guint event)
{
  gboolean has_label = self->has_lamport || self->has_lamport_blank;
  double stamp = quo_events_layout_cells_width (self) + (has_label ? LAMPORT_WIDTH : 0);

  return fmax (self->radius[event], stamp / 2) + EVENT_GAP / 2;
}

/* Returns the room that cuts need to run side by side after the first @n events of @process. */
static double
find_cut_room (const QuoEventsLayout *self, guint process, guint n)
{
  guint n_sharing = 0;

  for (guint i = 0; i < self->n_cuts; i++)
    n_sharing += self->events->cuts[i].counts.at[process] == n ? 1 : 0;
  return n_sharing > 1 ? (n_sharing - 1) * QUO_TYPED_CUT_LABEL : 0;
}

/* Returns how far @event, its stamp and the cuts that end at it reach to the right. */
static double
find_right_reach (const QuoEventsLayout *self, guint event)
{
  return find_reach (self, event)
         + find_cut_room (self, self->events->events[event].process,
                          quo_typed_events_position (self->events, event));
}

/* Whether the arrow to @receipt passes too near to @event. */
static gboolean
is_in_the_way (const QuoEventsLayout *self, guint receipt, guint event)
{
  const QuoTypedEvent *events = self->events->events;
  int send = events[receipt].send;

  if (send < 0)
    return FALSE;

  double from = events[send].process, to = events[receipt].process;
  double share = (events[event].process - from) / (to - from);
  double crossing = self->x[send] + share * (self->x[receipt] - self->x[send]);
  double slant = (self->x[receipt] - self->x[send]) / fabs (to - from) / self->spacing;
  double around_stamp
    = fmin (find_reach (self, event), CLEARANCE_MAX) + fmin (slant, 1) * self->margin;
  double around_disc = self->radius[event] + (QUO_TYPED_DISC + NUDGE) * hypot (1, slant);

  return share > 0 && share < 1
         && fabs (crossing - self->x[event]) < fmax (around_stamp, around_disc);
}

/* Whether @event or its arrows collide with the first @n_placed events of the total order. */
static gboolean
collides (const QuoEventsLayout *self, guint event, guint n_placed)
{
  const guint *order = self->events->order;

  for (guint i = 0; i < n_placed; i++)
    {
      gboolean is_receipt = self->events->events[order[i]].send == (int) event;

      if (is_in_the_way (self, event, order[i]) || is_in_the_way (self, order[i], event))
        return TRUE;
      for (guint k = 0; is_receipt && k < n_placed; k++)
        if (is_in_the_way (self, order[i], order[k]))
          return TRUE;
    }
  return FALSE;
}

/* Moves @send towards its first receipt if there is room, because a shallow arrow is hard to follow. */
static void
postpone (QuoEventsLayout *self, guint send)
{
  const QuoTypedEvents *events = self->events;
  double earliest = self->x[send], latest = INFINITY;

  quo_each (const QuoTypedMessage, message, events->messages)
    if (message->send == send && message->receipt >= 0)
      latest = fmin (latest, self->x[message->receipt] - 2 * SLANT);
  if (isinf (latest) || events->events[send].send >= 0)
    return;
  if (send + 1 < events->n_events && quo_typed_events_position (events, send + 1) > 1)
    latest = fmin (latest,
                   self->x[send + 1] - find_reach (self, send + 1) - find_right_reach (self, send));
  for (guint step = POSTPONEMENTS; step > 0 && latest > earliest; step--)
    {
      self->x[send] = earliest + (latest - earliest) * step / POSTPONEMENTS;
      if (!collides (self, send, events->n_events))
        return;
    }
  self->x[send] = earliest;
}

/* Returns where the last stamp ends. Without messages, the lanes are independent. */
static double
place_events (QuoEventsLayout *self)
{
  double end = 0;

  for (guint i = 0; i < self->events->n_processes; i++)
    end = fmax (end, find_cut_room (self, i, 0));
  for (guint i = 0; i < self->events->n_events; i++)
    {
      guint index = self->has_messages ? self->events->order[i] : i;
      int send = self->has_messages ? self->events->events[index].send : -1;
      double *x = &self->x[index];

      *x = find_reach (self, index);
      if (quo_typed_events_position (self->events, index) > 1)
        *x += x[-1] + find_right_reach (self, index - 1);
      else
        *x += find_cut_room (self, self->events->events[index].process, 0);
      if (send >= 0)
        *x = fmax (*x, self->x[send] + SLANT);
      while (self->has_messages && collides (self, index, i))
        *x += NUDGE;
      end = fmax (end, *x + find_right_reach (self, index));
    }
  for (guint i = self->events->n_events; self->has_messages && i-- > 0;)
    postpone (self, self->events->order[i]);
  return end;
}

static void
space_lanes (QuoEventsLayout *self, double height)
{
  guint n_gaps = self->events->n_processes - 1;
  gboolean has_stamps
    = self->vectors != QUO_STAMPED_NONE || self->has_lamport || self->has_lamport_blank;
  double margin = QUO_TYPED_DISC + QUO_TYPED_STAMP_GAP + (has_stamps ? QUO_TYPED_CELL : 0) + 1;
  double above = self->n_cuts > 1 ? QUO_TYPED_CUT_LABEL : 0;
  double below = self->n_cuts > 0 ? QUO_TYPED_CUT_LABEL : 0;
  double frame = above + 2 * margin + below;
  double turns = self->n_cuts > 0 ? (self->n_cuts + 1) * QUO_TYPED_CUT_LEVEL : 0;
  double least = 2 * margin + PILL_ROOM + turns;

  g_assert (n_gaps > 0);
  self->margin = margin;
  self->top = above + margin;
  self->spacing = floor (fmax (least, fmin ((height - frame) / n_gaps, SPACING_MAX)));
  self->height = frame + n_gaps * self->spacing;
}

static guint
count_events (const QuoTypedCut *cut)
{
  guint n = 0;

  for (guint i = 0; i < QUO_TYPED_PROCESSES_MAX; i++)
    n += cut->counts.at[i];
  return n;
}

/* Returns the smallest cut without a bit in @placed. */
static guint
find_next_cut (const QuoEventsLayout *self, guint32 placed)
{
  const QuoTypedCut *cuts = self->events->cuts;
  guint next = (guint) g_bit_nth_lsf (~placed, -1);

  for (guint i = next; i < self->n_cuts; i++)
    if ((placed & 1U << i) == 0 && count_events (&cuts[i]) < count_events (&cuts[next]))
      next = i;
  return next;
}

/* Where @cut may cross the lane of @process: after its last event and the cuts in @placed, and before
 * the next event and the other cuts. */
static void
find_cut_range (const QuoEventsLayout *self,
                guint cut,
                guint process,
                guint32 placed,
                double ret_range[2])
{
  const QuoTypedProcess *line = &self->events->processes[process];
  guint n = self->events->cuts[cut].counts.at[process], next = line->first + n;

  ret_range[0] = n > 0 ? self->x[next - 1] + find_reach (self, next - 1) : self->gutter + EVENT_GAP;
  ret_range[1] = n < line->n_events ? self->x[next] - find_reach (self, next)
                                    : self->width - QUO_TYPED_CUT_LABEL / 2;
  for (guint i = 0; i < self->n_cuts; i++)
    {
      if (i == cut || self->events->cuts[i].counts.at[process] != n)
        continue;
      if ((placed & 1U << i) != 0)
        ret_range[0] = fmax (ret_range[0], self->cut_x[i][process] + QUO_TYPED_CUT_LABEL);
      else
        ret_range[1] -= QUO_TYPED_CUT_LABEL;
    }
}

/* A cut is as straight as its events allow, and stands to the right of those that it contains. */
static void
place_cuts (QuoEventsLayout *self)
{
  guint32 placed = 0;

  for (guint i = 0; i < self->n_cuts; i++)
    {
      guint cut = find_next_cut (self, placed);
      double ranges[QUO_TYPED_PROCESSES_MAX][2], straight = 0;

      for (guint process = 0; process < self->events->n_processes; process++)
        {
          find_cut_range (self, cut, process, placed, ranges[process]);
          straight = fmax (straight, ranges[process][0]);
        }
      for (guint process = 0; process < self->events->n_processes; process++)
        self->cut_x[cut][process] = fmin (straight, ranges[process][1]);
      placed |= 1U << cut;
    }
}

void
quo_events_layout_init (QuoEventsLayout *self, const QuoExerciseView *view, QuoScene *scene)
{
  const QuoTypedEvents *events = view->exercise->data;
  const QuoExerciseAsk *ask = &view->exercise->ask;
  gboolean shows_stamps = events->is_stamped && !view->hides_answer;
  gboolean names_lamport
    = (ask->parts & QUO_EVENTS_PART_LAMPORT) != 0 && (view->hidden & QUO_FIGURE_LAMPORT) == 0;

  *self = (QuoEventsLayout){
    .events = events,
    .vectors = choose_vectors (view, events),
    .has_lamport = (quo_events_shown_clocks (view) & QUO_EVENTS_PART_LAMPORT) != 0,
    .has_lamport_blank = view->hides_answer && names_lamport,
    .n_cuts = quo_typed_exercise_asks (view->exercise, QUO_EVENTS_PART_CUTS) ? events->n_cuts : 0,
    .has_messages = events->is_deduced ? shows_stamps : events->is_stamped,
    .cell = measure_cell (events, scene),
  };
  self->stamps_only_pair = self->vectors == QUO_STAMPED_COMPUTED && view->n_revealed == 0
                           && !quo_typed_exercise_asks (view->exercise, PARTS_WITH_VECTORS);
  self->has_pills = shows_stamps && self->vectors != QUO_STAMPED_NONE && !self->stamps_only_pair
                    && events->impossible < 0 && events->n_processes <= PROCESSES_FEW;
  for (guint i = 0; i < events->n_processes; i++)
    self->gutter
      = fmax (self->gutter,
              2 * QUO_TYPED_DISC
                + fmax (quo_glyph_width (scene, QUO_FONT_STRONG, events->processes[i].name)
                          - QUO_TYPED_DISC,
                        0));
  for (guint i = 0; i < events->n_events; i++)
    self->radius[i]
      = fmax (QUO_TYPED_DISC,
              quo_glyph_width (scene, QUO_FONT_SMALL_STRONG, events->events[i].label) / 2 + 5);
  space_lanes (self, view->height);

  double start = self->gutter + EVENT_GAP, length = place_events (self) + SLANT / 2;
  double stretch = CLAMP ((view->width - start) / length, 1, STRETCH_MAX);

  for (guint i = 0; i < events->n_events; i++)
    self->x[i] = start + stretch * self->x[i];
  self->width = fmax (start + stretch * length, view->width);
  place_cuts (self);
}
