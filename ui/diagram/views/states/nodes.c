/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The states of a state machine and who is in them: by name, as dots, or counted. */

#include "diagram/views/states/states-private.h"

#include "base/gettext.h"
#include "diagram/shared/chip.h"
#include "trace/text/describe.h"
#include "trace/transaction-roles.h"

#include <math.h>
#include <string.h>

#define HEAD_HEIGHT  30.0
#define PAD          9.0
#define CHIP_HEIGHT  22.0
#define LINE_HEIGHT  14.0 /* of each further line of a chip */
#define VALUE_WIDTH  52.0
#define CROWN_ROOM   16.0
#define CHIP_GAP     5.0
#define CHIP_MAX     92.0
#define DOT_PITCH    11.0
#define COUNT_HEIGHT 36.0
#define BARE_HEIGHT  44.0 /* of a state without nodes */
#define SLIM_HEIGHT  19.0 /* of a chip with its name and its epoch on one line */
#define SLIM_GAP     3.0
#define TWO_LINE_NODES_MAX 3

/* Whether a state shows the number of its nodes instead of the nodes. */
gboolean
quo_states_are_counted (const QuoStatesView *self)
{
  return self->n_nodes > QUO_STATES_DOTS_MAX ||
         (self->n_nodes > QUO_STATES_NAMES_MAX &&
          (self->detail != QUO_DETAIL_ALL || self->format.is_picture));
}

static QuoFont
name_font (const QuoStatesView *self)
{
  return !self->format.has_nodes && self->detail == QUO_DETAIL_ALL ? QUO_FONT_TITLE
                                                                   : QUO_FONT_STRONG;
}

static gboolean
has_epochs (const QuoStatesView *self)
{
  const QuoPalette *palette = quo_trace_index_palette (self->index);

  return self->n_nodes <= QUO_STATES_NAMES_MAX && self->detail != QUO_DETAIL_NONE &&
         palette->epoch >= 0 && !palette->declaration->has_programs;
}

/* The states of a protocol with votes are about elections, and not about the data. */
static gboolean
has_values (const QuoStatesView *self)
{
  return self->n_nodes <= QUO_STATES_NAMES_MAX && !self->has_votes &&
         self->format.value_width >= 0 &&
         (self->detail == QUO_DETAIL_ALL ||
          (self->detail == QUO_DETAIL_ONE && !has_epochs (self))) &&
         quo_held_value_has_room (self->trace, &(QuoView) { 0 });
}

/* Whether a chip has its epoch beside its name. */
static gboolean
is_slim (const QuoStatesView *self)
{
  return self->timers != QUO_TIMERS_NONE && self->n_nodes > TWO_LINE_NODES_MAX &&
         has_epochs (self) && !has_values (self);
}

double
quo_states_chip_height (const QuoStatesView *self)
{
  if (is_slim (self))
    return SLIM_HEIGHT;
  return CHIP_HEIGHT + LINE_HEIGHT * (has_epochs (self) + has_values (self) +
                                      self->format.has_pauses);
}

/* Returns what follows the name of a node whose role is that of one of several transactions. */
static char *
transaction_suffix (const QuoStatesView *self,
                    gint64               transaction)
{
  return transaction != 0 && quo_trace_index_last_of_several (self->index) != 0
         ? g_strdup_printf (" · T%" G_GINT64_FORMAT, transaction) : g_strdup ("");
}

double
quo_states_chip_width (const QuoStatesView *self)
{
  double width = has_values (self) ? VALUE_WIDTH : CHIP_HEIGHT;
  g_autofree char *suffix = transaction_suffix (self, quo_trace_index_last_of_several (self->index));
  double pad = 12 + quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0, suffix);
  char buffer[32];

  if (is_slim (self))
    pad += self->survey.epoch_width + 4;
  if (has_epochs (self))
    width = MAX (width, self->survey.epoch_width + (self->timers == QUO_TIMERS_LARGE ? 18 : 8));
  if (has_values (self) && (self->format.is_picture || self->is_whole))
    width = MAX (width, self->format.value_width + 8);
  if (self->format.has_pauses)
    width = MAX (width, quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0,
                                               _("paused")) + 6);
  for (guint i = 0; i < self->n_nodes && i < QUO_STATES_NAMES_MAX; i++)
    width = MAX (width, pad + quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0,
                                                     quo_trace_label (self->trace, i, buffer)));

  if (self->is_whole)
    return ceil (width);
  return MIN (ceil (width), MAX (self->format.is_picture ? 2 * CHIP_MAX : CHIP_MAX,
                                 floor (self->format.width / 5)));
}

/* Returns the distances between the seats of @state. A seat holds a chip and its timer. */
static QuoPoint
seat_pitch (const QuoStatesView *self,
            guint                state)
{
  return quo_glyph_point (quo_states_chip_width (self) + quo_states_timer_width (self, state)
                            + CHIP_GAP,
                          quo_states_chip_height (self) + (is_slim (self) ? SLIM_GAP : CHIP_GAP));
}

/* Returns the height of a box that is @box_width wide and holds @n nodes. */
static double
box_height (const QuoStatesView *self,
            guint                state,
            double               box_width,
            guint                n)
{
  double inner = box_width - 2 * PAD;

  if (!self->format.has_nodes)
    return name_font (self) == QUO_FONT_TITLE ? 1.3 * BARE_HEIGHT : BARE_HEIGHT;

  if (quo_states_are_counted (self))
    return HEAD_HEIGHT + COUNT_HEIGHT;

  if (self->n_nodes > QUO_STATES_NAMES_MAX)
    return HEAD_HEIGHT + ceil (n / MAX (floor (inner / DOT_PITCH), 1)) * DOT_PITCH + PAD;

  QuoPoint pitch = seat_pitch (self, state);
  double a_row = MAX (floor ((inner + CHIP_GAP) / pitch.x), 1);

  return HEAD_HEIGHT + ceil (n / a_row) * pitch.y + PAD - 3;
}

/* Sizes each box for the most nodes that it ever holds, with up to @n_across chips in a row. */
void
quo_states_size_boxes (QuoStatesView *self,
                       guint          n_across,
                       gboolean       are_equal)
{
  QuoStatesLayout *layout = &self->layout;
  gboolean has_chips = self->n_nodes <= QUO_STATES_NAMES_MAX;

  layout->box_width = layout->box_height = 0;
  for (guint s = 0; s < self->n_states; s++)
    {
      const QuoRoleSpec *role = quo_states_role (self, s);
      guint most = self->survey.most[self->role_of[s]];
      guint n_rows = (self->n_members + n_across - 1) / n_across;
      guint n = layout->is_tall ? (MAX (most, 1) + n_rows - 1) / n_rows : MIN (most, n_across);
      double name = quo_metrics_get_width (self->metrics, name_font (self), 0,
                                           quo_states_name (self, s));
      double inside = has_chips ? n * seat_pitch (self, s).x - CHIP_GAP
                                : (2 * n_across + 3) * DOT_PITCH;

      if (!self->format.has_nodes)
        inside = name + (name_font (self) == QUO_FONT_TITLE ? 30 : 14);
      name = ceil (name) + (role->is_leading ? CROWN_ROOM + 4 : 0);
      layout->w[s] = MAX (MAX (name, inside), n_across > 3 ? 100 : 60) + 2 * PAD;
      layout->box_width = MAX (layout->box_width, layout->w[s]);
    }

  for (guint s = 0; s < self->n_states; s++)
    {
      guint n = has_chips ? MAX (self->survey.most[self->role_of[s]], 1) : self->n_members;

      if (are_equal)
        layout->w[s] = layout->box_width;
      layout->box_height = MAX (layout->box_height, box_height (self, s, layout->w[s], n));
    }
}

static guint
node_tint (const QuoStatesFrame *frame,
           guint                 node)
{
  QuoReplay *replay = frame->self->replay;
  const QuoPalette *palette = frame->palette;
  gint64 epoch = palette->epoch >= 0
                   ? quo_replay_scalar (replay, node, (guint) palette->epoch) : 0;

  return quo_palette_node_tint (palette, quo_states_role_of (frame, node), epoch);
}

/* The state that @node is in, that of those that are down, or G_MAXUINT if it runs another
 * machine. */
static guint
state_of (const QuoStatesFrame *frame,
          guint                 node)
{
  QuoReplay *replay = frame->self->replay;

  if (frame->self->members != NULL && frame->self->members[node] == 0)
    return G_MAXUINT;
  if (quo_replay_life (replay, node) == QUO_LIFE_DOWN)
    return frame->self->n_states;
  gint64 role = quo_states_role_of (frame, node);
  guint state = frame->self->state_of[CLAMP (role, 0, (gint64) frame->self->n_roles - 1)];
  /* A node that has not started yet has the default role of the protocol. */
  return state != G_MAXUINT ? state : frame->self->state_of[frame->self->initial];
}

static char *
node_title (const QuoStatesFrame *frame,
            guint                 node,
            guint                 state)
{
  QuoStatesView *self = frame->self;
  QuoReplay *replay = self->replay;
  g_autoptr(GString) text = g_string_new (NULL);
  char buffer[32];

  g_string_append_printf (text, "%s: ", quo_trace_label (self->trace, node, buffer));
  if (state == self->n_states)
    g_string_append (text, _("crashed"));
  else
    g_string_append (text, quo_states_name (self, state));
  if (quo_replay_life (replay, node) == QUO_LIFE_PAUSED)
    g_string_append (text, _(", paused"));
  if (frame->palette->epoch >= 0)
    {
      g_string_append (text, ", ");
      quo_palette_epoch_text (frame->palette, self->trace,
                              quo_replay_scalar (replay, node,
                                                 (guint) frame->palette->epoch), text);
    }
  g_autofree char *held = quo_held_value_text (&frame->held, replay, node, TRUE);
  if (held != NULL)
    g_string_append_printf (text, ", %s", held);
  return g_string_free (g_steal_pointer (&text), FALSE);
}

static QuoPen
node_pen (const QuoStatesFrame *frame,
          guint                 node,
          guint                 state)
{
  QuoReplay *replay = frame->self->replay;
  QuoPen pen = { .style = QUO_STYLE_NODE, .tint = node_tint (frame, node),
                 .paint = QUO_PAINT_SOFT, .width = 1.6f };

  if (state == frame->self->n_states)
    pen = (QuoPen) { .style = QUO_STYLE_NODE_DOWN };
  else if (quo_replay_life (replay, node) == QUO_LIFE_PAUSED)
    pen = (QuoPen) { .style = QUO_STYLE_NODE_PAUSED };
  else if (quo_states_role (frame->self, state)->is_leading)
    pen = (QuoPen) { .style = QUO_STYLE_SOLID, .tint = pen.tint, .paint = QUO_PAINT_FILL };
  return pen;
}

static void
draw_chip (QuoStatesFrame *frame,
           guint           node,
           guint           state,
           const QuoBox   *box)
{
  QuoStatesView *self = frame->self;
  QuoReplay *replay = self->replay;
  g_autofree char *title = node_title (frame, node, state);
  QuoPen pen = node_pen (frame, node, state);
  gboolean is_solid = pen.style == QUO_STYLE_SOLID;
  QuoPen text = { .style = is_solid ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                  .font = QUO_FONT_SMALL_STRONG, .align = QUO_ALIGN_MIDDLE };
  g_autofree char *value
    = has_values (self) && !quo_held_value_is_foreign (&frame->held, replay, node)
        ? quo_held_value_fit (&frame->held, replay, node, self->metrics, QUO_FONT_SMALL,
                              box->width - 4)
        : NULL;
  double x = box->x + box->width / 2;
  gboolean is_paused = self->format.has_pauses && pen.style == QUO_STYLE_NODE_PAUSED;
  int n_lines = is_slim (self) ? 0 : has_epochs (self) + (value != NULL) + is_paused;
  double beside = is_slim (self) ? self->survey.epoch_width + 4 : 0;
  double y = box->y + (box->height - LINE_HEIGHT * n_lines) / 2;
  const GArray *looked_at = frame->view->interaction.emphasized;
  g_autofree char *suffix
    = transaction_suffix (self, frame->transaction != 0 ? 0
                                : quo_trace_index_transaction_at (self->index, node, frame->n_events));
  g_autofree char *label
    = quo_room_fit_name (frame->scene, &text, self->trace, node,
                         box->width - 6 - quo_glyph_width (frame->scene, text.font, suffix));
  g_autofree char *name = g_strconcat (label, suffix, NULL);

  /* As among cards, a lesson fades the nodes that it does not look at. */
  if (self->format.is_staged && !is_solid && looked_at != NULL && looked_at->len > 0 &&
      !quo_view_emphasizes (frame->view, node))
    {
      pen.opacity = QUO_CHIP_CONTEXT;
      text.opacity = 0.7f;
    }
  quo_scene_begin_group (frame->scene, QUO_STYLE_NODE,
                         quo_thing_id (QUO_THING_PARTICIPANT, node), title);
  quo_glyph_rectangle (frame->scene, &pen, *box, 7);
  quo_glyph_text (frame->scene, &text, x - beside / 2, y, name);

  text.font = QUO_FONT_SMALL;
  text.tint = is_solid ? 0 : quo_held_value_tint (&frame->held, replay, node, self->writers);
  if (value != NULL)
    quo_glyph_text (frame->scene, &text, x, y + LINE_HEIGHT * (1 + has_epochs (self)), value);
  if (value != NULL && quo_held_value_differs (&frame->held, replay, node))
    quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL,
                                               .title = _("differs from other replicas")),
                        QUO_MARK_DIAMOND, box->x + box->width - 2, box->y + 2, 10, 0);
  if (is_paused)
    quo_glyph_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG,
                                           .align = QUO_ALIGN_MIDDLE, .opacity = text.opacity),
                    x, y + LINE_HEIGHT * n_lines, _("paused"));
  if (has_epochs (self))
    {
      g_autoptr(GString) epoch = g_string_new (NULL);

      quo_palette_epoch_text (frame->palette, self->trace,
                              quo_replay_scalar (replay, node, (guint) frame->palette->epoch),
                              epoch);
      text.tint = is_solid ? 0 : node_tint (frame, node);
      if (is_slim (self))
        quo_glyph_text (frame->scene, &text, box->x + box->width - 3 - beside / 2, y, epoch->str);
      else
        quo_glyph_fit (frame->scene, &text, x, y + LINE_HEIGHT, epoch->str, box->width);
    }
  quo_scene_end_group (frame->scene);
}

/* Draws the nodes in @state as chips. */
static void
draw_chips (QuoStatesFrame *frame,
            guint           state,
            const QuoBox   *box)
{
  QuoStatesView *self = frame->self;
  QuoPoint pitch = seat_pitch (self, state);
  guint a_row = (guint) MAX (floor ((box->width + CHIP_GAP) / pitch.x), 1);
  guint capacity = a_row * (guint) MAX (floor (box->height / pitch.y), 1);
  guint seats[QUO_STATES_NAMES_MAX];
  guint n_seats = quo_states_find_seats (frame, state, capacity, seats);
  guint n = n_seats > 0 ? n_seats : frame->population[state];
  double indent = (box->width - MIN (n, a_row) * pitch.x + CHIP_GAP) / 2;
  gboolean may_travel = frame->view->content.staging != NULL || frame->view->interaction.is_moving;
  /* A crowded layout narrows its boxes. Their chips take most of the padding, and then shrink. */
  double whole = quo_states_chip_width (self), width = MIN (whole, box->width + 2 * PAD - CHIP_GAP);
  guint at = 0;

  indent += (whole - width) / 2;
  for (guint node = 0; node < self->n_nodes; node++)
    {
      if (state_of (frame, node) != state)
        continue;
      if (n_seats > 0 && seats[node] != G_MAXUINT)
        at = seats[node];
      QuoBox chip = quo_glyph_box (box->x + indent + at % a_row * pitch.x,
                                   box->y + at / a_row * pitch.y,
                                   width, quo_states_chip_height (self));
      if (!may_travel || !quo_states_travel (frame, node, &chip))
        quo_states_draw_timer (frame, node, state, &chip);
      draw_chip (frame, node, state, &chip);
      at++;
    }
}

/* Writes the name and the epoch of the only leader after its dot, from @x on. */
static void
name_leader (QuoStatesFrame *frame,
             guint           node,
             double          x,
             const QuoBox   *box)
{
  QuoStatesView *self = frame->self;
  char buffer[32];
  g_autoptr(GString) text = g_string_new (quo_trace_label (self->trace, node, buffer));

  if (frame->palette->epoch >= 0 && !frame->palette->declaration->has_programs)
    quo_palette_epoch_text (frame->palette, self->trace,
                            quo_replay_scalar (self->replay, node,
                                               (guint) frame->palette->epoch),
                            g_string_append (text, ", "));
  quo_glyph_fit (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG), x,
                 box->y + DOT_PITCH / 2, text->str, box->x + box->width + PAD - 2 - x);
}

static void
draw_dots (QuoStatesFrame *frame,
           guint           state,
           const QuoBox   *box)
{
  QuoStatesView *self = frame->self;
  guint a_row = (guint) MAX (floor (box->width / DOT_PITCH), 1), at = 0;
  double indent = (box->width - a_row * DOT_PITCH) / 2;

  for (guint node = 0; node < self->n_nodes; node++)
    {
      if (state_of (frame, node) != state)
        continue;
      g_autofree char *title = node_title (frame, node, state);
      QuoPen pen = node_pen (frame, node, state);
      pen.id = quo_thing_id (QUO_THING_PARTICIPANT, node);
      pen.title = title;
      pen.width = 1.2f;
      if (state < self->n_states && frame->population[state] == 1 &&
          quo_states_role (self, state)->is_leading)
        name_leader (frame, node, box->x + indent + DOT_PITCH + 3, box);
      quo_scene_add_ellipse (frame->scene, &pen,
                             box->x + indent + (at % a_row + 0.5) * DOT_PITCH,
                             box->y + (at / a_row + 0.5) * DOT_PITCH, 3.8, 3.8);
      at++;
    }
}

/* Returns the pen of the share of nodes that are in @state. */
QuoPen
quo_states_share_pen (const QuoStatesFrame *frame,
                      guint                 state)
{
  if (state == frame->self->n_states)
    return (QuoPen) { .style = QUO_STYLE_NODE_DOWN, .paint = QUO_PAINT_FILL };

  guint tint = quo_palette_tone_tint (quo_states_role (frame->self, state)->tone);

  /* Where terms have the first tints, roles take those that terms never have. */
  if (frame->palette->epoch >= 0 && tint != QUO_TINT_NEUTRAL)
    tint += QUO_N_TINTS / 2;

  return (QuoPen) { .style = QUO_STYLE_STRIP, .paint = QUO_PAINT_FILL, .tint = tint,
                    .opacity = tint == QUO_TINT_NEUTRAL ? 0.25f : 0.75f };
}

static void
draw_count (QuoStatesFrame *frame,
            guint           state,
            const QuoBox   *box)
{
  guint n = frame->population[state];
  double share = (double) n / MAX (frame->self->n_members, 1);
  QuoPen pen = quo_states_share_pen (frame, state);

  quo_scene_add_printf (frame->scene,
                        QUO_PEN (.style = n > 0 ? QUO_STYLE_TEXT : QUO_STYLE_TEXT_MUTED,
                                 .font = QUO_FONT_TITLE, .align = QUO_ALIGN_MIDDLE),
                        box->x + box->width / 2, box->y + 15, "%u", n);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_GRID, .paint = QUO_PAINT_FILL),
                           box->x, box->y + 22, box->width, 5, 0);
  if (n > 0)
    quo_scene_add_rectangle (frame->scene, &pen, box->x, box->y + 22,
                             MAX (box->width * share, 1), 5, 0);
}

static void
draw_inside (QuoStatesFrame *frame,
             guint           state,
             const QuoBox   *box)
{
  guint n = frame->population[state];
  gboolean is_too_low = box_height (frame->self, state, box->width + 2 * PAD, n)
                        > box->height + HEAD_HEIGHT + PAD - 3;

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  if (is_too_low || box->width < DOT_PITCH)
    {
      if (n > 0 && box->height >= LINE_HEIGHT)
        quo_scene_add_printf (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT,
                                                     .align = QUO_ALIGN_MIDDLE),
                              box->x + box->width / 2, box->y + 10, "%u", n);
      if (n > 0 && frame->view->content.is_picture)
        quo_scene_add_omission (frame->scene, _("The states are too small to show their nodes."));
    }
  else if (quo_states_are_counted (frame->self))
    draw_count (frame, state, box);
  else if (frame->self->n_nodes > QUO_STATES_NAMES_MAX)
    draw_dots (frame, state, box);
  else
    draw_chips (frame, state, box);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}

/* The arrow comes from the left, or else from the first direction that is free. */
static void
draw_start (QuoStatesFrame *frame,
            guint           state)
{
  QuoStatesView *self = frame->self;
  QuoBox box = quo_states_box (&self->layout, state);
  double length = self->layout.is_row && state == 0 ? self->layout.start_room - 2 : 24;
  /* Heads and tails, from the top left corner. */
  const QuoPoint ways[][2] = {
    { { -2, box.height / 2 }, { (float) -length, box.height / 2 } },
    { { -2, box.height / 2 }, { -18, box.height / 2 } },
    { { 18, -2 }, { 18, -18 } },
    { { 18, box.height + 2 }, { 18, box.height + 18 } },
  };
  guint nth = 0;

  for (; nth < G_N_ELEMENTS (ways) && !(self->layout.is_row && state == 0); nth++)
    {
      QuoPoint tail = ways[nth][1];
      QuoBox way = nth < 2 ? quo_glyph_box (box.x + tail.x - 3, box.y + tail.y - 4, -tail.x - 3, 8)
                           : quo_glyph_box (box.x + 14, box.y + tail.y - (nth == 2 ? 3 : 12), 8, 15);

      if (quo_labeler_is_free (self->labeler, &way))
        {
          quo_labeler_block (self->labeler, &way);
          break;
        }
    }
  if (nth == G_N_ELEMENTS (ways))
    {
      quo_scene_add_omission (frame->scene, _("There is no room for the start arrow."));
      return;
    }
  box = quo_states_in_view (frame, box);
  quo_scene_add_line (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .width = 1.6f, .head = QUO_HEAD_FILLED,
                               .tail = QUO_HEAD_DOT, .title = _("initial state")),
                      box.x + ways[nth][1].x, box.y + ways[nth][1].y, box.x + ways[nth][0].x,
                      box.y + ways[nth][0].y);
  if (quo_glyph_width (frame->scene, quo_states_font (self), _("start")) + 8 < length)
    quo_glyph_text (frame->scene,
                    QUO_PEN (.style = QUO_STYLE_TEXT, .font = quo_states_font (self),
                             .align = QUO_ALIGN_MIDDLE),
                    box.x - length / 2 - 4, box.y + box.height / 2 - 14, _("start"));
}

static void
draw_box (QuoStatesFrame *frame,
          guint           state)
{
  QuoStatesView *self = frame->self;
  const QuoRoleSpec *role = quo_states_role (self, state);
  QuoBox box = quo_states_in_view (frame, quo_states_box (&self->layout, state));
  const char *name = quo_states_name (self, state);
  g_autofree char *title = g_strdup_printf ("%s: %s", name, _(role->summary));
  double crown = role->is_leading ? CROWN_ROOM + 4 : 0, x = box.x + (box.width + crown) / 2;
  gboolean has_nodes = self->format.has_nodes;
  double y = box.y + (has_nodes ? 15 : box.height / 2);

  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
  quo_scene_begin_group (frame->scene, QUO_STYLE_STATE,
                         quo_thing_id (QUO_THING_ROLE, self->role_of[state]), title);
  if (has_nodes)
    quo_glyph_rectangle (frame->scene,
                         QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH), box, 10);
  quo_glyph_rectangle (frame->scene,
                       QUO_PEN (.style = QUO_STYLE_STATE,
                                .paint = has_nodes ? QUO_PAINT_STROKE : QUO_PAINT_SOFT,
                                .tint = has_nodes ? 0 : quo_palette_tone_tint (role->tone)),
                       box, has_nodes ? 10 : 14);
  if (box.height >= CHIP_HEIGHT)
    {
      double width = quo_glyph_fit (frame->scene,
                                    QUO_PEN (.style = QUO_STYLE_TEXT, .font = name_font (self),
                                             .align = QUO_ALIGN_MIDDLE),
                                    x, y, name, box.width - 6 - crown);

      if (role->is_leading)
        quo_glyph_crown (frame->scene, QUO_STYLE_TEXT, 0, quo_glyph_point (x - width / 2 - 12, y),
                         14);
    }
  quo_scene_end_group (frame->scene);

  QuoBox inside = quo_glyph_box (box.x + PAD, box.y + HEAD_HEIGHT, box.width - 2 * PAD,
                                 box.height - HEAD_HEIGHT);

  if (has_nodes)
    draw_inside (frame, state, &inside);
  if (self->role_of[state] == self->initial && !self->format.is_staged)
    draw_start (frame, state);
}

/* Draws the states with those that are in them. */
void
quo_states_draw_boxes (QuoStatesFrame *frame)
{
  if (frame->self->n_nodes <= QUO_STATES_DOTS_MAX)
    quo_replay_seek (frame->self->replay, frame->n_events);
  for (guint s = 0; frame->transaction != 0 && s < frame->self->n_states; s++)
    {
      frame->population[s] = 0;
      for (guint node = 0; node < frame->self->n_nodes; node++)
        frame->population[s] += state_of (frame, node) == s;
    }
  for (guint s = 0; s < frame->self->n_states; s++)
    draw_box (frame, s);
}

/* Counts the crashes or restarts until @time of the nodes that run @machine. */
static guint
count_lives (QuoStatesView *self,
             QuoEventKind   kind,
             guint          machine,
             QuoTime        time)
{
  const QuoSimConfig *config = quo_run_sim (self->run) != NULL
                               ? quo_sim_get_config (quo_run_sim (self->run)) : NULL;
  guint n_all, n = 0, end = quo_trace_index_marks_until (self->index, kind, time);
  const guint32 *marks = quo_trace_index_marks (self->index, kind, &n_all);

  for (guint i = 0; i < end; i++)
    n += quo_machine_of_node (config, quo_trace_node (self->trace, marks[i])) == machine;
  return n;
}

/* Returns the machine to which the arcs of the crashed nodes are attached: the one that has all
 * crashes, if it is directly above them. Returns NULL if there is none. */
static const QuoStatesView *
find_crashing (const QuoStates      *states,
               const QuoStatesFrame *frame)
{
  QuoStatesView *all = states->all;
  QuoTime end = frame->view->content.hides_future ? frame->time : quo_trace_end (all->trace);
  guint n = quo_trace_index_marks_until (all->index, QUO_EVENT_CRASH, end);

  for (guint i = 0; i < states->n_machines && (n > 0 || states->n_machines == 1); i++)
    {
      const QuoStatesView *machine = states->machines[i];

      if (machine == all
          || (count_lives (all, QUO_EVENT_CRASH, (guint) machine->machine, end) == n
              && machine->panel.y == states->machines[states->n_machines - 1]->panel.y))
        return machine;
    }
  return NULL;
}

/* Writes "crash: coordinator ×1, participant ×2" in @room px on the side @align of @at. */
static void
list_lives (QuoStatesFrame *frame,
            QuoEventKind    kind,
            QuoPoint        at,
            QuoAlign        align,
            double          room)
{
  const QuoDeclaration *declaration = frame->palette->declaration;
  g_autoptr(GString) list = g_string_new (NULL);

  for (guint i = 0; i < quo_declaration_n_machines (declaration); i++)
    {
      guint n = count_lives (frame->self, kind, i, frame->time);

      if (n == 0)
        continue;
      g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "",
                              _(declaration->machines[i].id));
      if (frame->self->format.has_counts)
        g_string_append_printf (list, " ×%u", n);
    }

  g_autofree char *text
    = g_strdup_printf ("%s: %s", kind == QUO_EVENT_CRASH ? _("crash") : _("restart"), list->str);

  if (list->len > 0)
    quo_glyph_fit (frame->scene,
                   QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL, .align = align),
                   at.x, at.y, text, room);
}

/* Draws the crash or restart transition through three @points. Its label has @room px. */
static void
draw_life_arc (QuoStatesFrame *frame,
               QuoEventKind    kind,
               const QuoPoint  points[3],
               double          room)
{
  guint n = quo_trace_index_marks_until (frame->self->index, kind, frame->time);
  QuoStatesView *self = frame->self;
  gboolean is_staged = frame->view->content.staging != NULL;
  guint n_earlier = quo_trace_index_marks_until (self->index, kind, frame->view->content.from - 1);
  gboolean is_lit = is_staged ? quo_states_is_in_step (frame, kind)
                              : quo_states_is_slide (frame) && n > n_earlier;
  gboolean is_dark = is_staged ? is_lit : n > 0 || !self->format.has_counts;
  QuoStyle dark = is_lit ? QUO_STYLE_TRANSITION_LIT : QUO_STYLE_TEXT;
  g_autofree char *name
    = kind == QUO_EVENT_CRASH ? g_strdup (_("crash"))
      : self->has_restart_arc || !quo_states_restarts_anew (self) ? g_strdup (_("restart"))
      : g_strdup_printf (_("restart → %s"), quo_palette_role_id (frame->palette, self->initial));
  g_autofree char *text = n > 0 && self->format.has_counts ? g_strdup_printf ("%s ×%u", name, n)
                                                           : g_strdup (name);
  double x = (points[1].x + points[kind == QUO_EVENT_CRASH ? 2 : 0].x) / 2;

  quo_scene_add_polyline (frame->scene,
                          QUO_PEN (.style = is_dark ? dark : QUO_STYLE_TRANSITION,
                                   .width = is_lit ? 3.2f : is_dark ? 1.9f : 0,
                                   .opacity = is_dark ? 1 : 0.65f,
                                   .head = QUO_HEAD_FILLED, .title = text),
                          points, 3);
  if (quo_glyph_width (frame->scene, quo_states_font (self), text) < room)
    quo_glyph_text (frame->scene,
                    QUO_PEN (.style = is_dark ? dark : QUO_STYLE_TEXT_MUTED,
                             .font = quo_states_font (self), .align = QUO_ALIGN_MIDDLE),
                    x, points[1].y - 11, text);
}

/* Draws the crashed nodes below the machine. A node can crash in any state. */
void
quo_states_draw_down (const QuoStates *states,
                      QuoStatesFrame  *frame)
{
  QuoStatesView *self = frame->self;
  const QuoStatesView *crashing = find_crashing (states, frame);
  const QuoBox *above = crashing != NULL ? &crashing->panel : &self->down;
  QuoBox area = quo_states_in_view (frame, quo_glyph_box (above->x, self->down.y, above->width,
                                                          self->down.height));
  guint n = frame->population[self->n_states];
  double name = quo_glyph_width (frame->scene, QUO_FONT_STRONG, _("crashed")) + 2 * PAD + 4;
  double pitch = seat_pitch (self, self->n_states).x;
  guint most = self->survey.most[self->n_roles];
  gboolean has_seats = self->layout.is_tall && !frame->view->content.hides_future
                       && name + most * pitch < area.width / 2;
  double chips = MAX (has_seats ? most : n, 1) * pitch;
  gboolean has_chips = self->n_nodes <= QUO_STATES_NAMES_MAX && name + chips < area.width - 60;
  double width = name + (has_chips ? chips + CHIP_GAP : 60);
  QuoBox box = quo_glyph_box (area.x + (area.width - width) / 2, area.y + 10, width,
                              area.height - 10);
  double side = MIN ((area.width - width) / 2 - 14, 220), y = box.y + box.height / 2;

  QuoPoint target = quo_glyph_point (box.x - side, area.y + 1);

  if (area.height <= 0
      || (frame->view->content.staging != NULL
          && quo_trace_index_marks_until (self->index, QUO_EVENT_CRASH,
                                          frame->view->content.staging->to) == 0))
    return;
  if (self->has_restart_arc)
    {
      QuoBox initial = quo_states_in_view (frame, quo_states_box (&self->layout, 0));

      target = quo_glyph_point (initial.x + QUO_STATES_RESTART_INSET,
                                initial.y + initial.height + 2);
      side = MAX ((area.width - width) / 2 - QUO_STATES_CRASH_INSET, MIN (side, 70));
    }

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  if (crashing != NULL)
    {
      draw_life_arc (frame, QUO_EVENT_CRASH,
                     (QuoPoint[]) { quo_glyph_point (box.x + width + side, area.y),
                                    quo_glyph_point (box.x + width + side, y),
                                    quo_glyph_point (box.x + width + 2, y) }, side - 4);
      draw_life_arc (frame, QUO_EVENT_RESTART,
                     (QuoPoint[]) { quo_glyph_point (box.x, y), quo_glyph_point (target.x, y),
                                    target },
                     box.x - target.x - 4);
    }
  else
    {
      list_lives (frame, QUO_EVENT_CRASH, quo_glyph_point (box.x - 10, y), QUO_ALIGN_END,
                  box.x - area.x - 10);
      list_lives (frame, QUO_EVENT_RESTART, quo_glyph_point (box.x + width + 10, y),
                  QUO_ALIGN_START, box.x - area.x - 10);
    }
  quo_glyph_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_NODE_DOWN, .width = 1.2f), box,
                       10);
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = n > 0 ? QUO_STYLE_TEXT : QUO_STYLE_TEXT_MUTED,
                           .font = QUO_FONT_STRONG),
                  box.x + PAD + 2 + (n == 0 && has_chips ? (width - name) / 2 : 0), y, _("crashed"));

  QuoBox inside = quo_glyph_box (box.x + name, y - quo_states_chip_height (self) / 2, chips,
                                 box.height);

  if (has_chips)
    draw_chips (frame, self->n_states, &inside);
  else
    quo_scene_add_printf (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT), inside.x, y + 5, "%u",
                          n);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}
