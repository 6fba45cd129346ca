/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The space-time diagram of typed events. Unlike that of a run, it has no time axis, and it never
 * leaves out an event or a stamp. Sizes are in px. */

#include "diagram/views/exercise/events.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/clock-cell.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/style/origin.h"
#include "diagram/views/exercise/events-cuts.h"
#include "scene/words.h"

#include <math.h>

#define PILL_HEIGHT 22.0
#define PILL_INSET  3.0
#define STUB_WIDTH  22.0 /* of the arrow of a message that is never received */
#define STUB_HEIGHT 36.0
#define HALO        5.0

typedef struct
{
  const QuoExerciseView *view;
  const QuoTypedEvents *events;
  QuoScene *scene;
  QuoEventsLayout layout;
  GArray *taken; /* of QuoBox: where pills and the curves of cuts are */
  int ringed[2]; /* events, or -1 */
  gboolean is_revealed[QUO_TYPED_EVENTS_MAX];
} EventsPainting;

static QuoPoint
locate (const EventsPainting *self, guint event)
{
  return quo_glyph_point (self->layout.x[event],
                          quo_events_layout_lane (&self->layout,
                                                  self->events->events[event].process));
}

static QuoPen
process_pen (guint process, QuoFont font)
{
  return (QuoPen){ .style = QUO_STYLE_PROCESS,
                   .tint = quo_process_tint (process),
                   .paint = QUO_PAINT_SOFT,
                   .font = font,
                   .align = QUO_ALIGN_MIDDLE };
}

static void
draw_lane (const EventsPainting *self, guint process)
{
  const QuoEventsLayout *layout = &self->layout;
  double y = quo_events_layout_lane (layout, process);
  QuoPen pen = process_pen (process, QUO_FONT_STRONG);

  quo_scene_add_line (self->scene, QUO_PEN (.style = QUO_STYLE_MESSAGE, .tint = pen.tint),
                      layout->gutter, y, layout->width - 1, y);
  quo_scene_add_rectangle (self->scene, &pen, 1, y - QUO_TYPED_DISC, layout->gutter - 1,
                           2 * QUO_TYPED_DISC, 6);
  quo_glyph_text (self->scene, &pen, (layout->gutter + 1) / 2, y,
                  self->events->processes[process].name);
}

/* An arrow that is never received ends between the lanes. */
static QuoPoint
find_tip (const EventsPainting *self, const QuoTypedMessage *message)
{
  guint from = self->events->events[message->send].process;
  gboolean goes_down = message->to >= 0 ? (guint) message->to > from : from == 0;
  QuoPoint start = locate (self, message->send);

  if (message->receipt >= 0)
    return locate (self, (guint) message->receipt);
  return quo_glyph_point (start.x + STUB_WIDTH, start.y + (goes_down ? STUB_HEIGHT : -STUB_HEIGHT));
}

/* @mark names the cuts that the message breaks, or is NULL. On a slide, a message is dashed until
 * it is received. */
static void
draw_arrow (const EventsPainting *self, const QuoTypedMessage *message, const char *mark)
{
  const QuoTypedEvent *events = self->events->events;
  QuoPoint from = locate (self, message->send), to = find_tip (self, message);
  double dx = to.x - from.x, dy = to.y - from.y, share = 1;
  g_autofree char *title
    = message->receipt >= 0
        ? g_strdup_printf ("%s → %s", events[message->send].name, events[message->receipt].name)
        : g_strdup_printf (_ ("%s (never received)"), events[message->send].name);

  if (message->receipt >= 0)
    share
      -= 1 / hypot (dx / (self->layout.radius[message->receipt] + 1), dy / (QUO_TYPED_DISC + 1));

  QuoPen pen = { .style = QUO_STYLE_MESSAGE,
                 .tint = quo_process_tint (events[message->send].process),
                 .head = QUO_HEAD_FILLED,
                 .dash = message->receipt >= 0 ? QUO_DASH_SOLID : QUO_DASH_DOTTED,
                 .title = title };

  if (message->receipt >= 0 && !self->is_revealed[message->receipt])
    pen.dash = QUO_DASH_DASHED;
  if (mark != NULL)
    pen = (QuoPen){ .style = QUO_STYLE_BAD, .width = 3, .head = pen.head, .title = title };

  guint line = quo_scene_add_line (self->scene, &pen, from.x, from.y, from.x + share * dx,
                                   from.y + share * dy);

  quo_scene_set_landmark (self->scene, line, QUO_LANDMARK_MESSAGE);
}

/* Draws @vector from the left edge of @box. Entries above those of @before are marked. */
static void
draw_cells (const EventsPainting *self,
            QuoBox box,
            const QuoEventCounts *vector,
            const QuoEventCounts *before,
            guint own)
{
  box.width = (float) self->layout.cell;
  for (guint i = 0; i < self->events->n_processes; i++)
    {
      gboolean is_raised = before != NULL && vector->at[i] > before->at[i];
      QuoClockCellKind raised = i == own ? QUO_CLOCK_CELL_INCREMENTED : QUO_CLOCK_CELL_MERGED;
      char number[16] = "";

      if (vector != NULL)
        g_snprintf (number, sizeof number, "%u", vector->at[i]);
      quo_clock_cell_draw (self->scene, box, is_raised ? raised : QUO_CLOCK_CELL_PLAIN, i,
                           is_raised ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL, number);
      box.x += (float) (self->layout.cell + QUO_TYPED_CELL_GAP);
    }
}

/* Puts @box on the arrow, between the stamps of two lanes. Returns whether it found a place that no
 * other pill or cut has. */
static gboolean
place_pill (const EventsPainting *self, const QuoTypedMessage *message, QuoBox *box)
{
  static const double shifts[] = { 0, -1, 1 };
  QuoPoint from = locate (self, message->send), to = find_tip (self, message);
  guint n_gaps = (guint) MAX (lround (fabsf (to.y - from.y) / self->layout.spacing), 1);
  double way = copysign (self->layout.spacing, to.y - from.y);
  double leeway
    = fmin ((self->layout.spacing - box->height) / 2 - self->layout.margin, PILL_HEIGHT + 1);

  for (guint i = 0; i < n_gaps * G_N_ELEMENTS (shifts); i++)
    {
      double y = from.y + (i % n_gaps + 0.5) * way + shifts[i / n_gaps] * leeway;
      double x = from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y);
      gboolean is_free = TRUE;

      box->x = (float) CLAMP (x - box->width / 2, 1, self->layout.width - box->width - 1);
      box->y = (float) (y - box->height / 2);
      quo_each (const QuoBox, other, self->taken)
        is_free &= !quo_boxes_overlap (box, other);
      if (is_free)
        return TRUE;
    }
  return FALSE;
}

/* A pill has the name and the vector of a message. The send has that vector too, so a pill with it
 * is drawn only where there is room. It takes its place even before a slide reveals it. */
static gboolean
draw_pill (EventsPainting *self, const QuoTypedMessage *message, gboolean has_vector)
{
  const QuoTypedEvent *send = &self->events->events[message->send];
  const char *name = message->name != NULL ? message->name : "";
  double text = *name != '\0' ? quo_glyph_width (self->scene, QUO_FONT_SMALL_STRONG, name) + 6 : 0;
  double cells = has_vector ? quo_events_layout_cells_width (&self->layout) : 0;
  QuoBox box = quo_glyph_box (0, 0, text + cells + 2 * PILL_INSET, PILL_HEIGHT);

  if (text + cells == 0 || (!place_pill (self, message, &box) && has_vector))
    return FALSE;
  g_array_append_val (self->taken, box);
  if (!self->is_revealed[message->send])
    return TRUE;
  quo_glyph_rectangle (self->scene,
                       QUO_PEN (.style = QUO_STYLE_MESSAGE, .width = 1,
                                .tint = quo_process_tint (send->process)),
                       box, 7);
  quo_glyph_text (self->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG),
                  box.x + 2 * PILL_INSET, box.y + PILL_HEIGHT / 2, name);
  if (has_vector)
    draw_cells (self,
                quo_glyph_box (box.x + PILL_INSET + text, box.y + PILL_INSET, 0,
                               PILL_HEIGHT - 2 * PILL_INSET),
                &send->vector, NULL, 0);
  return TRUE;
}

/* Labels a message with the cuts that it breaks, in the place of its pill. */
static void
draw_mark (EventsPainting *self, const QuoTypedMessage *message, const char *mark)
{
  g_autofree char *text
    = message->name != NULL ? g_strdup_printf ("%s: %s", message->name, mark) : g_strdup (mark);
  double width = quo_glyph_width (self->scene, QUO_FONT_SMALL_STRONG, text) + 4 * PILL_INSET;
  QuoBox box = quo_glyph_box (0, 0, width, PILL_HEIGHT);

  place_pill (self, message, &box);
  g_array_append_val (self->taken, box);
  quo_glyph_rectangle (self->scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 1.5F), box, 7);
  quo_glyph_text (self->scene, QUO_PEN (.style = QUO_STYLE_BAD, .font = QUO_FONT_SMALL_STRONG),
                  box.x + 2 * PILL_INSET, box.y + PILL_HEIGHT / 2, text);
}

/* A stamp stands opposite the event's arrows, or else on the outer side of its lane. */
static gboolean
goes_above (const EventsPainting *self, guint event)
{
  double lane = locate (self, event).y;
  int downward = 0;

  quo_each (const QuoTypedMessage, message,
            self->layout.has_messages ? self->events->messages : NULL)
    {
      if (message->send == event)
        downward += find_tip (self, message).y > lane ? 1 : -1;
      else if (message->receipt == (int) event)
        downward += locate (self, message->send).y > lane ? 1 : -1;
    }
  if (downward != 0)
    return downward > 0;
  return 2 * self->events->events[event].process + 1 < self->events->n_processes;
}

static gboolean
has_cells (const EventsPainting *self, guint event)
{
  const guint *pair = self->view->exercise->ask.items;

  if (self->layout.stamps_only_pair)
    return event == pair[0] || event == pair[1];
  return self->layout.vectors != QUO_STAMPED_NONE;
}

/* Returns the vector for the cells of @event, or NULL. */
static const QuoEventCounts *
find_vector (const EventsPainting *self, guint event)
{
  if (self->layout.vectors == QUO_STAMPED_GIVEN)
    return &self->events->events[event].given;
  return self->layout.vectors == QUO_STAMPED_COMPUTED ? &self->events->events[event].vector : NULL;
}

static void
draw_stamp (const EventsPainting *self, guint index, const char *lamport)
{
  static const QuoEventCounts zero = { 0 };
  const QuoEventsLayout *layout = &self->layout;
  QuoPoint at = locate (self, index);
  double away = QUO_TYPED_DISC + QUO_TYPED_STAMP_GAP + QUO_TYPED_CELL / 2;
  double y = at.y + (goes_above (self, index) ? -away : away);
  double cells = has_cells (self, index) ? quo_events_layout_cells_width (layout) : 0;
  double text = *lamport != '\0' ? quo_glyph_width (self->scene, QUO_FONT_SMALL, lamport) + 3 : 0;
  QuoBox box
    = quo_glyph_box (at.x - (cells + text) / 2, y - QUO_TYPED_CELL / 2, cells, QUO_TYPED_CELL);
  const QuoEventCounts *before
    = quo_typed_events_position (self->events, index) > 1 ? find_vector (self, index - 1) : &zero;
  gboolean is_wrong = self->events->impossible == (int) index && !self->view->hides_answer
                      && layout->vectors == QUO_STAMPED_GIVEN;

  if (is_wrong)
    quo_scene_add_rectangle (self->scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 2), box.x - 3,
                             box.y - 3, box.width + 6, box.height + 6, 6);
  if (cells > 0)
    draw_cells (self, box, find_vector (self, index), self->view->hides_answer ? NULL : before,
                self->events->events[index].process);
  quo_glyph_text (self->scene,
                  QUO_PEN (.style = cells > 0 ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
                           .font = QUO_FONT_SMALL, .plate = TRUE),
                  box.x + cells + 3, y, lamport);
}

/* The title has exactly what is drawn. */
static void
draw_event (const EventsPainting *self, guint index)
{
  const QuoTypedEvent *event = &self->events->events[index];
  QuoPoint at = locate (self, index);
  QuoPen pen = process_pen (event->process, QUO_FONT_SMALL_STRONG);
  g_autofree char *lamport = self->layout.has_lamport
                               ? g_strdup_printf ("L%u", event->lamport)
                               : g_strdup (self->layout.has_lamport_blank ? "L___" : "");
  g_autofree char *vector
    = has_cells (self, index) && find_vector (self, index) != NULL
        ? quo_typed_events_vector_text (self->events, find_vector (self, index))
        : g_strdup ("");
  g_autofree char *title
    = g_strdup_printf ("%s: %s %s %s", self->events->processes[event->process].name, event->label,
                       vector, lamport);

  quo_scene_begin_group (self->scene, QUO_STYLE_EVENT, quo_exercise_thing (index),
                         g_strchomp (title));
  quo_scene_add_ellipse (self->scene, &pen, at.x, at.y, self->layout.radius[index], QUO_TYPED_DISC);
  quo_glyph_text (self->scene, &pen, at.x, at.y, event->label);
  draw_stamp (self, index, lamport);
  quo_scene_end_group (self->scene);
}

/* The answer on one cut shows no other, and a slide shows no cut before its answer. */
static guint32
find_shown_cuts (const QuoExerciseView *view)
{
  const QuoTypedEvents *events = view->exercise->data;
  const QuoExerciseAnswer *answer = view->hides_answer ? NULL : view->answer;

  if (answer != NULL && g_str_equal (answer->id, QUO_EVENTS_CUT))
    return 1U << answer->subject;
  if (view->n_revealed > 0 || !quo_typed_exercise_asks (view->exercise, QUO_EVENTS_PART_CUTS))
    return 0;
  return (1U << events->n_cuts) - 1;
}

/* The events that stand out are the selected ones, the newest on a slide, or those of the question. */
static void
choose_ringed (EventsPainting *self)
{
  const QuoExerciseView *view = self->view;
  const QuoExerciseAsk *ask = &view->exercise->ask;
  gboolean shows_relation = view->answer == NULL || view->hides_answer
                            || g_str_equal (view->answer->id, QUO_EVENTS_RELATION);

  self->ringed[0] = view->selected;
  self->ringed[1] = view->second;
  if (view->selected >= 0)
    return;
  if (view->n_revealed > 0 && view->answer == NULL)
    self->ringed[0] = self->ringed[1] = (int) self->events->order[view->n_revealed - 1];
  else if (shows_relation)
    for (guint i = 0; i < ask->n_items; i++)
      self->ringed[i] = (int) ask->items[i];
}

/* An event that is ringed without a second also shades its causal past and future. */
static void
draw_halo (const EventsPainting *self, guint event)
{
  const int *ringed = self->ringed;
  QuoPoint at = locate (self, event);
  QuoPen pen = { .style = QUO_STYLE_SELECTION, .width = 4 };

  if ((int) event != ringed[0] && (int) event != ringed[1])
    {
      if (ringed[0] < 0 || ringed[1] >= 0 || self->view->hides_answer || !self->events->is_stamped)
        return;

      QuoEventRelation relation = quo_typed_events_relate (self->events, event, (guint) ringed[0]);

      if (relation == QUO_EVENT_IS_CONCURRENT)
        return;
      pen = (QuoPen){ .style = relation == QUO_EVENT_IS_BEFORE ? QUO_STYLE_PAST : QUO_STYLE_FUTURE,
                      .paint = QUO_PAINT_SOFT };
    }
  quo_scene_add_ellipse (self->scene, &pen, at.x, at.y, self->layout.radius[event] + HALO,
                         QUO_TYPED_DISC + HALO);
}

/* The marks of broken cuts take their places first. */
static void
draw_messages (EventsPainting *self)
{
  const GArray *messages = self->events->messages;
  g_autoptr (GPtrArray) marks = g_ptr_array_new_with_free_func (g_free);
  guint32 judged = self->view->hides_answer ? 0 : find_shown_cuts (self->view);

  quo_each (const QuoTypedMessage, message, messages)
    {
      char *mark = quo_events_name_broken_cuts (self->events, judged, message);

      g_ptr_array_add (marks, mark);
      if (self->is_revealed[message->send])
        draw_arrow (self, message, mark);
    }
  for (guint i = 0; i < messages->len; i++)
    if (marks->pdata[i] != NULL)
      draw_mark (self, &g_array_index (messages, QuoTypedMessage, i), marks->pdata[i]);
  for (guint i = 0; i < messages->len; i++)
    {
      const QuoTypedMessage *message = &g_array_index (messages, QuoTypedMessage, i);
      gboolean has_vector = self->layout.has_pills && message->receipt >= 0;

      if (marks->pdata[i] == NULL && !(has_vector && draw_pill (self, message, TRUE)))
        draw_pill (self, message, FALSE);
    }
}

QuoPoint
quo_events_paint (const QuoExerciseView *view, QuoScene *scene)
{
  g_autoptr (GArray) taken = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  EventsPainting self = { view, view->exercise->data, scene, .taken = taken };

  g_assert (MAX (view->selected, view->second) < (int) self.events->n_events);
  g_assert (view->n_revealed <= (self.events->is_stamped ? self.events->n_events : 0));
  quo_events_layout_init (&self.layout, view, scene);
  choose_ringed (&self);
  for (guint i = 0; i < self.events->n_events; i++)
    self.is_revealed[i] = view->n_revealed == 0;
  for (guint i = 0; i < view->n_revealed; i++)
    self.is_revealed[self.events->order[i]] = TRUE;
  for (guint i = 0; i < self.events->n_events; i++)
    draw_halo (&self, i);
  for (guint i = 0; i < self.events->n_processes; i++)
    draw_lane (&self, i);
  quo_events_draw_cuts (&self.layout, find_shown_cuts (view), scene, taken);
  if (self.layout.has_messages)
    draw_messages (&self);
  for (guint i = 0; i < self.events->n_events; i++)
    if (self.is_revealed[i])
      draw_event (&self, i);
  return quo_glyph_point (self.layout.width, self.layout.height);
}

/* Returns the events of each numbered cut, or NULL. The answers call the cuts by their events. */
char *
quo_events_describe_given (const QuoExerciseView *view)
{
  const QuoTypedEvents *events = view->exercise->data;
  gboolean shows_several = __builtin_popcount (find_shown_cuts (view)) > 1;

  if (!shows_several || view->is_interactive)
    return NULL;

  GString *text = g_string_new (NULL);

  for (guint i = 0; i < events->n_cuts; i++)
    {
      g_string_append (text, i > 0 ? " " : "");
      /* Translators: the number of a cut, and its last event on each process. */
      g_string_append_printf (text, _ ("Cut %u ends at %s."), i + 1, events->cuts[i].name);
    }
  return g_string_free (text, FALSE);
}

/* Returns a sentence on the selected events, or on how to select them; NULL if there is no order. */
char *
quo_events_describe_selection (const QuoExerciseView *view)
{
  const QuoTypedEvents *events = view->exercise->data;

  if (!events->is_stamped)
    return NULL;
  if (view->selected >= 0 && view->second >= 0 && view->second != view->selected)
    return quo_typed_events_compare (events, (guint) view->selected, (guint) view->second);
  if (view->selected >= 0)
    return quo_typed_events_describe_relations (events, (guint) view->selected);
  return view->is_interactive ? g_strdup (
           _ ("To compare two events, select one, and then Shift-click or long-press the "
              "other."))
                              : NULL;
}
