/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The spread view of a lesson: every node is a dot, and the latest contacts are
 * arrows. Beside them are the counts and their curve. */

#include "diagram/views/spread/spread-private.h"

#include "base/gettext.h"
#include "diagram/shared/graph/layout.h"
#include "diagram/shared/staging.h"

#include <math.h>

#define RING_MAX   16 /* nodes */
#define GRAPH_MAX  2000
#define ARROWS_MAX 48
#define LINE       27.0
#define SIDE       226.0
#define ROUNDS_MIN 8

typedef enum
{
  SPREADING,
  INFORMED,
  MISSED,
  DOWN, /* whether it has the update shows only when it restarts */
  N_CLASSES
} Class;

typedef struct
{
  QuoSpread *self;
  const QuoView *view;
  QuoScene *scene;
  QuoBox box;
  double left; /* of the counts */
  guint columns;
  double pitch;
  double radius;
  guint counts[N_CLASSES];
} Field;

static const QuoPen pens[N_CLASSES] = {
  [SPREADING] = { .style = QUO_STYLE_STRIP, .paint = QUO_PAINT_FILL, .tint = 1 },
  [INFORMED] = { .style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL, .tint = 2 },
  [MISSED] = { .style = QUO_STYLE_AXIS, .paint = QUO_PAINT_FILL },
  [DOWN] = { .style = QUO_STYLE_TEXT },
};

/* Nodes that have only some neighbours stand near them. */
static void
place_graph (QuoSpread *self)
{
  const QuoSimConfig *config
    = quo_run_sim (self->run) != NULL ? quo_sim_get_config (quo_run_sim (self->run)) : NULL;
  guint n = self->n_nodes;

  if (self->graph != NULL || config == NULL || config->network.neighbour_start == NULL
      || n <= RING_MAX || n > GRAPH_MAX)
    return;
  self->graph = g_new (double, 2 * (gsize) n);
  quo_graph_layout_place (n, config->network.neighbour_start, config->network.neighbours,
                          self->graph, self->graph + n);
  for (guint i = 0; quo_run_scenario (self->run) != NULL && i < n; i++)
    {
      double x, y;

      if (!quo_scenario_position (quo_run_scenario (self->run), i, &x, &y))
        continue;
      self->graph[i] = CLAMP (x, 0, 1);
      self->graph[n + i] = CLAMP (y, 0, 1);
    }
}

static void
lay_out (Field *field)
{
  guint n = field->self->n_nodes;
  QuoBox box = field->box;

  field->columns = (guint) CLAMP (ceil (sqrt (n * 0.87 * box.width / box.height)), 1, n);

  guint rows = (n + field->columns - 1) / field->columns;

  field->pitch = MIN (box.width / (field->columns + 0.5), box.height / (0.87 * rows + 0.13));
  field->radius = n <= RING_MAX ? MIN (17, 1.1 * box.height / n) : MIN (0.36 * field->pitch, 17);
  place_graph (field->self);
  if (field->self->graph != NULL)
    field->radius = MIN (field->radius, 0.33 * MIN (box.width, box.height) / sqrt (n));
}

/* Few nodes stand in a ring, and many in staggered rows unless they form a graph. */
static QuoPoint
find_point (const Field *field, guint node)
{
  guint n = field->self->n_nodes, row = node / field->columns;
  guint rows = (n + field->columns - 1) / field->columns;
  double x = field->box.x + field->box.width / 2, y = field->box.y + field->box.height / 2;
  double angle = 2 * G_PI * (node + 0.5) / n, reach = field->box.height / 2 - field->radius - 4;

  if (field->self->graph != NULL)
    return quo_glyph_point (x
                              + (2 * field->self->graph[node] - 1)
                                  * MIN (1.6 * reach, field->box.width / 2 - field->radius - 4),
                            y + (2 * field->self->graph[n + node] - 1) * reach);
  if (n <= RING_MAX)
    return quo_glyph_point (x - MIN (1.6 * reach, x - 24) * sin (angle), y - reach * cos (angle));
  return quo_glyph_point (x
                            + (node % field->columns + row % 2 * 0.5 - field->columns / 2.0 + 0.25)
                                * field->pitch,
                          y + (row - (rows - 1) / 2.0) * 0.87 * field->pitch);
}

static Class
classify (QuoSpread *self, guint node)
{
  int role = quo_trace_index_palette (self->index)->role;

  if (!quo_rounds_has (self->rounds, self->replay, node))
    return quo_replay_life (self->replay, node) == QUO_LIFE_DOWN ? DOWN : MISSED;
  return self->roles != NULL
             && quo_replay_scalar (self->replay, node, (guint) role) == self->spreading
           ? SPREADING
           : INFORMED;
}

static void
draw_node (Field *field, guint node, Class group, gboolean rings_missed)
{
  QuoSpread *self = field->self;
  QuoPoint at = find_point (field, node);
  QuoPen pen = pens[group];
  char buffer[32];
  const char *name = quo_trace_label (self->trace, node, buffer);
  double size = 2 * field->radius;

  pen.id = quo_thing_id (QUO_THING_PARTICIPANT, node);
  pen.title = name;
  if (group == SPREADING && size >= self->widest + 4)
    pen.style = QUO_STYLE_SOLID;
  if (group == DOWN)
    {
      quo_scene_add_mark (field->scene, &pen, QUO_MARK_CROSS, at.x, at.y, size, 0);
      return;
    }
  if (group == MISSED && rings_missed)
    {
      pen.style = QUO_STYLE_TEXT;
      pen.paint = QUO_PAINT_AUTO;
      pen.width = 1.6F;
      quo_scene_add_ellipse (field->scene, &pen, at.x, at.y, field->radius + 0.5,
                             field->radius + 0.5);
    }
  else if (group != MISSED)
    quo_scene_add_mark (field->scene, &pen, QUO_MARK_DOT, at.x, at.y, size, 0);
  if (size >= self->widest + 4)
    quo_glyph_text (field->scene,
                    QUO_PEN (.style = group == MISSED ? QUO_STYLE_TEXT : QUO_STYLE_INVERSE,
                             .font = QUO_FONT_SMALL_STRONG, .align = QUO_ALIGN_MIDDLE,
                             .id = pen.id),
                    at.x, at.y, name + self->prefix);
}

/* The arrow of a first contact grows while its message is in flight, and fades soon afterwards.
 * While few nodes have the update, all of them stay. */
static void
draw_contacts (Field *field)
{
  const QuoRounds *rounds = field->self->rounds;
  QuoTime now = field->view->interaction.time, round = rounds->epidemic.round;
  guint end = quo_rounds_n_contacts (rounds, now + round), n = 0;
  gboolean are_few = quo_rounds_n_contacts (rounds, now) <= ARROWS_MAX / 2;

  for (guint place = end; place-- > 0 && n < ARROWS_MAX;)
    {
      const QuoContact *contact = quo_rounds_contact (rounds, place);

      if (contact->parent == G_MAXUINT || contact->send == QUO_NO_EVENT)
        continue;

      QuoTime sent = quo_trace_time (rounds->trace, contact->send);
      QuoTime arrived = quo_trace_time (rounds->trace, contact->event);
      double age = (double) (now - arrived) / (double) round;

      if (sent >= now || (age > 0.25 && !are_few))
        continue;

      QuoPoint a = find_point (field, quo_rounds_contact (rounds, contact->parent)->node);
      QuoPoint b = find_point (field, contact->node);
      double gap = (field->radius + 1) / hypotf (b.x - a.x, b.y - a.y);
      double share
        = gap + (1 - 2 * gap) * MIN ((double) (now - sent) / (double) MAX (arrived - sent, 1), 1);
      g_autofree char *title = age >= 0 ? quo_rounds_describe (rounds, contact) : NULL;

      quo_scene_add_line (field->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .width = are_few ? 1.3F : 0.8F,
                                   .head = QUO_HEAD_FILLED, .title = title,
                                   .id = quo_thing_id (QUO_THING_EVENT, contact->send),
                                   .opacity = (float) (are_few ? CLAMP (1.6 - age, 0.35, 1)
                                                               : CLAMP (0.6 - 2 * age, 0.1, 0.6))),
                          a.x + gap * (b.x - a.x), a.y + gap * (b.y - a.y),
                          a.x + share * (b.x - a.x), a.y + share * (b.y - a.y));
      n++;
    }
}

/* Draws a line between two adjacent nodes if a partition separates them. In a ring, such lines
 * meet in the middle. */
static void
draw_wall (const Field *field, guint one, guint other, guint32 event)
{
  if (quo_trace_fault_at (field->self->index, QUO_FAULTS_SPLITTING, one, other, event) == NULL)
    return;

  QuoPoint a = find_point (field, one), b = find_point (field, other);
  double x = (a.x + b.x) / 2, y = (a.y + b.y) / 2, length = fmax (hypotf (b.x - a.x, b.y - a.y), 1);
  double half = 0.29 * field->pitch / length, dx = half * (b.y - a.y), dy = half * (a.x - b.x);
  QuoPoint middle
    = quo_glyph_point (field->box.x + field->box.width / 2, field->box.y + field->box.height / 2);

  if (field->self->n_nodes > 2 && field->self->n_nodes <= RING_MAX)
    quo_scene_add_line (field->scene, QUO_SPREAD_CUT_PEN, middle.x, middle.y,
                        x + 0.15 * (x - middle.x), y + 0.15 * (y - middle.y));
  else if (field->self->n_nodes == 2 || field->self->graph != NULL || length < 1.1 * field->pitch)
    quo_scene_add_line (field->scene, QUO_SPREAD_CUT_PEN, x - dx, y - dy, x + dx, y + dy);
}

static void
draw_walls (const Field *field)
{
  const QuoSpread *self = field->self;
  guint32 event = MAX (quo_trace_find (self->trace, field->view->interaction.time), 1) - 1;
  guint n = self->n_nodes;

  if (quo_trace_fault_at (self->index, QUO_FAULTS_SPLITTING, QUO_ANYBODY, QUO_ANYBODY, event)
      == NULL)
    return;
  for (guint node = 0; node < n && self->graph == NULL; node++)
    {
      guint below = node + field->columns;

      if (n > 2 || node == 0)
        draw_wall (field, node, (node + 1) % n, event);
      for (guint other = below - 1; n > RING_MAX && other <= below + 1 && other < n; other++)
        draw_wall (field, node, other, event);
    }
  for (guint node = 0; node < n && self->graph != NULL; node++)
    {
      const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (self->run));

      for (guint i = config->network.neighbour_start[node];
           i < config->network.neighbour_start[node + 1]; i++)
        if (config->network.neighbours[i] > node)
          draw_wall (field, node, config->network.neighbours[i], event);
    }
}

static void
draw_count (Field *field, const QuoPen *sign, guint n, const char *text, double y)
{
  double x = field->left;

  if (sign == &pens[DOWN])
    quo_scene_add_mark (field->scene, sign, QUO_MARK_CROSS, x + 6, y, 11, 0);
  else
    quo_scene_add_ellipse (field->scene, sign, x + 6, y, 5.5, 5.5);
  quo_scene_add_printf (field->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG, .size = 19,
                                 .align = QUO_ALIGN_END, .title = text),
                        x + 76, y + 7, "%u", n);
  quo_glyph_fit (field->scene, QUO_PEN (.style = QUO_STYLE_TEXT), x + 84, y + 1, text, SIDE - 84);
}

/* The axis ends with the lesson, or sooner if the update has stopped spreading by then. */
static void
draw_curve (Field *field, QuoBox box)
{
  const QuoRounds *rounds = field->self->rounds;
  guint now = quo_rounds_at (rounds, field->view->interaction.time);
  guint last
    = MIN (quo_rounds_at (rounds, field->view->content.staging->lesson_to), rounds->last + 10);
  QuoTime start = rounds->start, end = quo_rounds_end (rounds, MAX (MAX (last, now), ROUNDS_MIN));
  QuoPoint points[121];
  QuoPen text = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL };
  double bottom = box.y + box.height;

  for (guint i = 0; i < G_N_ELEMENTS (points); i++)
    {
      QuoTime time = start + (end - start) / 120 * i;

      time = MAX (MIN (time, field->view->interaction.time), start);
      points[i]
        = quo_glyph_point (box.x + box.width * (double) (time - start) / (double) (end - start),
                           bottom
                             - box.height * (double) quo_rounds_n_holders (rounds, time)
                                 / field->self->n_nodes);
    }
  quo_scene_add_line (field->scene, QUO_PEN (.style = QUO_STYLE_AXIS), box.x, bottom,
                      box.x + box.width, bottom);
  quo_scene_add_line (field->scene, QUO_PEN (.style = QUO_STYLE_AXIS, .dash = QUO_DASH_DASHED),
                      box.x, box.y, box.x + box.width, box.y);
  quo_scene_add_printf (field->scene, &text, box.x, box.y - 5, _ ("reached: %u of %u"),
                        quo_rounds_n_holders (rounds, field->view->interaction.time),
                        field->self->n_nodes);
  if (field->view->interaction.time < start || rounds->contacts->len == 0)
    return;
  quo_scene_add_polyline (field->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .width = 1.6F, .head = QUO_HEAD_DOT,
                                   .title = _ ("informed nodes over time")),
                          points, G_N_ELEMENTS (points));
  text.style = QUO_STYLE_TEXT;
  text.font = QUO_FONT_STRONG;
  text.align = QUO_ALIGN_MIDDLE;
  quo_scene_add_printf (field->scene, &text,
                        CLAMP (points[120].x, box.x + 32, box.x + box.width - 32), bottom + 16,
                        _ ("round %u"), now);
}

/* Draws the counts and their curve. */
static void
draw_summary (Field *field, gboolean rings_missed)
{
  QuoSpread *self = field->self;
  const QuoView *view = field->view;
  QuoPen ring = { .style = QUO_STYLE_TEXT, .width = 1.6F };
  double y = 16 - LINE;

  for (Class group = self->roles != NULL ? SPREADING : INFORMED; group < DOWN; group++)
    draw_count (field, group == MISSED && rings_missed ? &ring : &pens[group], field->counts[group],
                group == SPREADING    ? _ ("spreading it")
                : group == MISSED     ? _ ("have not heard")
                : self->roles != NULL ? _ ("stopped spreading")
                                      : _ ("have heard"),
                y += LINE);
  if (field->counts[DOWN] > 0)
    draw_count (field, &pens[DOWN], field->counts[DOWN], _ ("crashed"), y += LINE);
  y += LINE;
  if (view->viewport.height - y > 90)
    draw_curve (field, quo_glyph_box (view->viewport.width - SIDE, y + 20, SIDE - 8,
                                      view->viewport.height - y - 44));
}

void
quo_spread_draw_field (gpointer data, const QuoView *view, QuoScene *scene)
{
  QuoSpread *self = data;
  Field field = { self, view, scene,
                  quo_glyph_box (2, 4, view->viewport.width - SIDE - 24, view->viewport.height - 8),
                  view->viewport.width - SIDE };
  g_autofree guint8 *classes = g_new0 (guint8, self->n_nodes);

  if (MIN (field.box.width, field.box.height) < 60)
    return;
  lay_out (&field);
  quo_replay_seek_time (self->replay, view->interaction.time);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      QuoPoint at = find_point (&field, node);

      classes[node] = (guint8) classify (self, node);
      field.counts[classes[node]]++;
      quo_scene_add_mark (scene, &pens[MISSED], QUO_MARK_DOT, at.x, at.y, 1.9 * field.radius, 0);
    }

  gboolean rings_missed = field.counts[MISSED] <= self->n_nodes / 10;

  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  for (guint node = 0; node < self->n_nodes; node++)
    draw_node (&field, node, classes[node], rings_missed);
  draw_walls (&field);
  draw_contacts (&field);
  draw_summary (&field, rings_missed);
}
