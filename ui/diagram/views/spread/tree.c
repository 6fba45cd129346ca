/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws the nodes of the spread view: who informed whom, and who was not reached. */

#include "diagram/views/spread/spread-private.h"

#include "base/gettext.h"
#include "diagram/shared/style/selection.h"
#include "diagram/shared/wrap.h"

#include <math.h>

#define HEAD_HEIGHT  32.0
#define SLOT_MAX     150.0
#define ROW_MAX      72.0
#define NAMED_RADIUS 7.5
#define NAMES_MAX    5 /* unreached nodes that a picture names */
#define FADED        0.16F

typedef struct
{
  QuoSpreadFrame *frame;
  QuoBox area; /* of the nodes */
  double slot; /* distances, px */
  double row;
  double radius;
  double half; /* of the width of a node */
  gboolean has_names;
  double head;   /* for the numbers of the rounds */
  double saving; /* how much narrower a slot without a node is */
  guint8 n_empty[QUO_SPREAD_COLUMNS_MAX + QUO_SPREAD_NAMES_MAX + 2]; /* such slots before each */
} Tree;

static double
slot_left (const Tree *tree, guint slot)
{
  return tree->area.x + slot * tree->slot
         - (tree->saving > 0 ? tree->n_empty[slot] * tree->saving : 0);
}

static QuoPoint
position (const Tree *tree, guint place)
{
  const QuoSpread *self = tree->frame->self;
  const QuoSpreadPlace *at = &g_array_index (self->places, QuoSpreadPlace, place);

  return quo_glyph_point (slot_left (tree, at->slot) + tree->slot / 2,
                          tree->area.y + tree->area.height / 2
                            + (at->row + 0.5 - self->n_rows / 2.0) * tree->row);
}

static void
write_name (const Tree *tree, guint node, QuoPen ink, QuoPoint at)
{
  QuoSpreadFrame *frame = tree->frame;
  QuoSpread *self = frame->self;
  QuoPen pen = { ink.style, ink.tint, .font = QUO_FONT_SMALL_STRONG, .align = QUO_ALIGN_MIDDLE };
  g_autofree char *name = quo_room_fit_name (frame->scene, &pen, self->trace, node,
                                             self->prefix > 0 ? G_MAXFLOAT : 2 * tree->half - 3);

  quo_glyph_text (frame->scene, &pen, at.x, at.y, name + self->prefix);
  if (quo_replay_life (self->replay, node) == QUO_LIFE_DOWN)
    quo_mark_symbol (&(QuoNotation){ frame->scene, self->metrics,
                                     .size = MIN (0.7 * tree->radius, 11) },
                     QUO_SYMBOL_CRASH, (QuoInk){ .title = _ ("crashed") },
                     quo_glyph_point (at.x + tree->half - 2, at.y - 0.8 * tree->radius));
  if (self->n_nodes > QUO_SPREAD_VALUES_MAX || tree->row < 2 * tree->radius + 16)
    return;

  g_autofree char *value = quo_held_value_fit (&frame->held, self->replay, node, self->metrics,
                                               QUO_FONT_SMALL, tree->slot - 6);

  if (value != NULL)
    quo_glyph_text (frame->scene,
                    QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL,
                             .tint = quo_held_value_tint (&frame->held, self->replay, node,
                                                          self->writers),
                             .align = QUO_ALIGN_MIDDLE),
                    at.x, at.y + tree->radius + 11, value);
}

static void
draw_disc (const Tree *tree, const QuoPen *pen, QuoPoint at, double extra)
{
  double half = tree->half + extra, radius = tree->radius + extra;

  quo_scene_add_rectangle (tree->frame->scene, pen, at.x - half, at.y - radius, 2 * half,
                           2 * radius, radius);
}

/* An arrow leaves its sender's row just before the column of the node that it informs. */
static void
draw_arrow (const Tree *tree, guint place, QuoPen pen)
{
  const QuoContact *contact = quo_rounds_contact (tree->frame->self->rounds, place);
  QuoPoint from = position (tree, contact->parent), to = position (tree, place);
  double gap = MAX (tree->slot - 2 * tree->half, 0), end = to.x - tree->half - 1;
  double turn = end - MIN (0.68 * gap, 24),
         bend = copysign (MIN (gap / 6, tree->row / 3), to.y - from.y);
  QuoPoint points[]
    = { quo_glyph_point (from.x + tree->half, from.y), quo_glyph_point (turn - fabs (bend), from.y),
        quo_glyph_point (turn, from.y + bend),         quo_glyph_point (turn, to.y - bend),
        quo_glyph_point (turn + fabs (bend), to.y),    quo_glyph_point (end, to.y) };

  pen.head = gap >= 15 && tree->row >= 10 ? QUO_HEAD_FILLED : QUO_HEAD_NONE;
  if (fabsf (to.y - from.y) < 0.01F)
    points[1] = points[5];
  quo_scene_add_polyline (tree->frame->scene, &pen, points,
                          fabsf (to.y - from.y) < 0.01F ? 2 : G_N_ELEMENTS (points));
}

static void
draw_contact (const Tree *tree, guint place)
{
  QuoSpreadFrame *frame = tree->frame;
  const QuoRounds *rounds = frame->self->rounds;
  const QuoContact *contact = quo_rounds_contact (rounds, place);
  g_autofree char *title = quo_rounds_describe (rounds, contact);
  QuoPen pen = quo_spread_fill (frame->self, contact->round, NULL);
  QuoPoint at = position (tree, place);

  if (contact->parent != G_MAXUINT)
    draw_arrow (tree, place,
                (QuoPen){ .style = QUO_STYLE_LINK,
                          .title = title,
                          .id = quo_thing_id (QUO_THING_EVENT, contact->send) });
  quo_scene_begin_group (frame->scene, QUO_STYLE_NODE,
                         quo_thing_id (QUO_THING_PARTICIPANT, contact->node), title);
  draw_disc (tree, &pen, at, 0);
  pen.paint = QUO_PAINT_STROKE;
  if (contact->parent == G_MAXUINT)
    draw_disc (tree, &pen, at, 3);
  if (pen.style == QUO_STYLE_ROUND)
    pen = (QuoPen){ quo_rounds_text_style (rounds, contact->round) };
  if (tree->has_names)
    write_name (tree, contact->node, pen, at);
  quo_scene_end_group (frame->scene);
}

/* Returns the number of nodes that the fullest column informs. */
static guint
count_fullest (const QuoSpread *self)
{
  guint most = 1, before = 0;

  for (guint column = 0; column < self->n_tree_columns; column++)
    {
      guint after = quo_rounds_n_contacts (self->rounds, quo_spread_column_end (self, column));

      most = MAX (most, after - before);
      before = after;
    }
  return most;
}

/* A column with too many nodes has a bar with their number. */
static void
draw_crowd (const Tree *tree, guint column, double x)
{
  QuoSpreadFrame *frame = tree->frame;
  const QuoRounds *rounds = frame->self->rounds;
  guint before = column > 0
                   ? quo_rounds_n_contacts (rounds, quo_spread_column_end (frame->self, column - 1))
                   : 0;
  guint after = quo_rounds_n_contacts (rounds, MIN (quo_spread_column_end (frame->self, column),
                                                    frame->time));

  if (before < frame->self->places->len || after <= before)
    return;

  guint most = count_fullest (frame->self);
  g_autofree char *longest = g_strdup_printf ("%u", most);
  double length = quo_glyph_width (frame->scene, QUO_FONT_SMALL, longest);
  gboolean is_turned = length >= tree->slot;
  double room = tree->area.height - 2 * (is_turned ? length + 6 : 20);
  double y = tree->area.y + tree->area.height / 2, height = MAX (room * (after - before) / most, 1);
  g_autofree char *text = g_strdup_printf ("%u", after - before);
  QuoPen fill = quo_spread_fill (frame->self, column * frame->self->step, text);

  quo_scene_add_rectangle (frame->scene, &fill, x - 0.35 * tree->slot, y - height / 2,
                           0.7 * tree->slot, height, 2);

  QuoPen pen = { .style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL, .align = QUO_ALIGN_MIDDLE };

  if (!quo_view_shows (frame->view, QUO_FIGURE_COUNTS))
    return;
  if (!is_turned)
    quo_glyph_text (frame->scene, &pen, x, y - height / 2 - 9, text);
  else if (tree->slot >= 14)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = pen.style, .font = pen.font, .turns = -0.25F), x + 4,
                        y - height / 2 - 4, text);
  else if (frame->view->content.is_picture)
    quo_scene_add_omission (frame->scene, _ ("There is no room for the numbers above the bars."));
}

static void
draw_columns (const Tree *tree)
{
  QuoSpreadFrame *frame = tree->frame;
  QuoSpread *self = frame->self;
  double top = tree->area.y - tree->head, written = -G_MAXDOUBLE;

  for (guint column = 0; column < self->n_tree_columns && self->rounds->contacts->len > 0; column++)
    {
      double left = slot_left (tree, self->first_slot[column]);
      double width = slot_left (tree, self->first_slot[column + 1]) - left;
      double x = left + width / 2, dash = MIN (0.6 * width, 28);
      guint round = column * self->step;
      g_autofree char *text = g_strdup_printf ("%u", round);
      double half = quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, text) / 2;

      if (frame->view->content.hides_future
          && column > quo_spread_column (self, quo_rounds_at (self->rounds, frame->time)))
        break;
      quo_scene_set_layer (frame->scene,
                           frame->view->content.hides_future ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
      if (column % 2 == 1)
        quo_scene_add_rectangle (frame->scene,
                                 QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH,
                                          .opacity = 0.5F),
                                 left, top, width, tree->head + tree->area.height, 5);
      if (tree->head <= 0)
        {
          draw_crowd (tree, column, x);
          continue;
        }

      QuoPen fill = quo_spread_fill (self, round, NULL);

      quo_scene_add_rectangle (frame->scene, &fill, x - dash / 2, top + 22, dash, 4, 2);
      quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
      if (x - half > written + 5)
        written = x
                  + quo_glyph_text (frame->scene,
                                    QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG,
                                             .align = QUO_ALIGN_MIDDLE),
                                    x, top + 11, text)
                      / 2;
      draw_crowd (tree, column, x);
    }
}

/* Highlights the chain of contacts from the origin to the selected node. */
static void
draw_chain (const Tree *tree)
{
  QuoSpreadFrame *frame = tree->frame;
  const QuoRounds *rounds = frame->self->rounds;
  guint64 node = quo_selection_participant (frame->view);

  if (node >= frame->self->n_nodes)
    return;
  quo_scene_set_layer (frame->scene, QUO_LAYER_OVERLAY);
  for (guint place = rounds->place_of[node];
       place < MIN (frame->n_contacts, frame->self->places->len);
       place = quo_rounds_contact (rounds, place)->parent)
    if (quo_rounds_contact (rounds, place)->parent != G_MAXUINT)
      draw_arrow (tree, place, (QuoPen){ .style = QUO_STYLE_SELECTION });
}

/* Widens the slots of few nodes for their names and values, at the expense of idle rounds. */
static void
widen_slots (Tree *tree)
{
  QuoSpread *self = tree->frame->self;
  guint n = self->first_slot[self->n_tree_columns];
  gboolean is_used[G_N_ELEMENTS (tree->n_empty)] = { FALSE };
  double wanted = self->widest + 40;

  for (guint i = 0; i < self->places->len; i++)
    {
      g_autofree char *value
        = tree->frame->view->content.is_picture
            ? quo_held_value_text (&tree->frame->held, self->replay,
                                   quo_rounds_contact (self->rounds, i)->node, FALSE)
            : NULL;

      is_used[g_array_index (self->places, QuoSpreadPlace, i).slot] = TRUE;
      if (value != NULL)
        wanted = fmax (wanted, quo_glyph_width (tree->frame->scene, QUO_FONT_SMALL, value) + 8);
    }
  for (guint i = 0; i < n; i++)
    tree->n_empty[i + 1] = (guint8) (tree->n_empty[i] + !is_used[i]);

  guint n_empty = tree->n_empty[n];

  tree->slot
    = fmax (tree->slot, fmin (wanted, (tree->area.width - 2.0 * n_empty) / MAX (n - n_empty, 1)));
  tree->saving = (n * tree->slot - tree->area.width) / MAX (n_empty, 1);
}

/* A column does not order the events of its round, so each stands in its middle. */
static double
time_x (gconstpointer data, QuoTime time)
{
  const Tree *tree = data;
  const QuoSpread *self = tree->frame->self;
  guint column = quo_spread_column (self, quo_rounds_at (self->rounds, time));

  if (column >= self->n_tree_columns)
    return G_MAXFLOAT;
  return (slot_left (tree, self->first_slot[column])
          + slot_left (tree, self->first_slot[column + 1]))
         / 2;
}

void
quo_spread_draw_tree (QuoSpreadFrame *frame, QuoBox card)
{
  QuoSpread *self = frame->self;
  Tree tree
    = { .frame = frame, .head = quo_view_shows (frame->view, QUO_FIGURE_AXIS) ? HEAD_HEIGHT : 0 };
  gboolean has_bars = self->places->len < self->rounds->contacts->len;
  gboolean is_few = self->n_nodes <= QUO_SPREAD_NAMES_MAX && !has_bars;
  double top = QUO_CARD_HEAD + tree.head;

  quo_glyph_card (frame->scene, card,
                  has_bars && card.width > 440
                    ? _ ("Who informed whom, then how many were informed, by round")
                    : _ ("Who informed whom, by round"));
  card.height -= (float) quo_spread_list_faults (frame, card);
  tree.area
    = quo_glyph_box (card.x + 10, card.y + top, card.width - 20, MAX (card.height - top - 10, 1));
  tree.slot = MIN (tree.area.width / (double) self->first_slot[self->n_tree_columns], SLOT_MAX);
  if (is_few)
    widen_slots (&tree);
  tree.row = MIN (tree.area.height / (double) MAX (self->n_rows, 1), ROW_MAX);
  tree.radius = MIN (MIN (tree.row / 2 - 0.5, tree.slot / 2 - 3),
                     self->n_nodes <= QUO_SPREAD_VALUES_MAX ? 17 : 12);
  tree.half = MAX (tree.radius, self->widest / 2 + 2);
  if (is_few && self->prefix == 0 && tree.slot >= 56)
    tree.half = MIN (MAX (tree.radius, self->widest / 2 + 7), tree.slot / 2 - 8);
  tree.has_names = tree.radius >= NAMED_RADIUS && 2 * tree.half + 4 <= tree.slot;
  if (!tree.has_names)
    tree.half = tree.radius = CLAMP (tree.radius, 1.6, 6);
  if (!tree.has_names && frame->view->content.is_picture && self->n_nodes <= QUO_SPREAD_NAMES_MAX)
    quo_scene_add_omission (frame->scene, _ ("There is no room for the names of the nodes."));
  draw_columns (&tree);
  quo_spread_draw_partitions (frame, tree.area, time_x, &tree);

  /* A picture of the whole run has no playhead that would explain pale nodes. */
  gboolean shows_future = !frame->view->content.hides_future && !frame->view->content.is_whole
                          && !frame->view->interaction.omits_future;

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  for (guint place = 0; place < self->places->len; place++)
    {
      const QuoContact *contact = quo_rounds_contact (self->rounds, place);

      if (place < frame->n_contacts)
        draw_contact (&tree, place);
      else if (shows_future)
        draw_disc (&tree,
                   QUO_PEN (.style = QUO_STYLE_LINK, .paint = QUO_PAINT_FILL, .opacity = FADED),
                   position (&tree, place), 0);
      if (place >= frame->n_contacts && shows_future && contact->parent != G_MAXUINT)
        draw_arrow (&tree, place, (QuoPen){ .style = QUO_STYLE_LINK, .opacity = FADED });
    }
  draw_chain (&tree);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}

/* Counts the nodes that are no holders, including those that are down. */
static guint
count_lacking (const QuoSpreadFrame *frame)
{
  return frame->self->n_nodes - frame->last.n_holders;
}

static gboolean
is_holder (const QuoSpreadFrame *frame, guint node)
{
  return quo_rounds_has (frame->self->rounds, frame->self->replay, node);
}

/* Whether a node that was informed is no longer a holder. */
static gboolean
has_losses (const QuoSpreadFrame *frame)
{
  return frame->last.n_holders < frame->n_contacts;
}

/* Names as many of the nodes as fit into @area, and counts the rest. */
static void
draw_names (QuoSpreadFrame *frame, QuoBox area)
{
  QuoSpread *self = frame->self;
  gboolean has_values = self->n_nodes <= QUO_SPREAD_VALUES_MAX && area.height >= 42;
  Tree tree = { frame, area, 0, has_values ? 42 : 27, 12, MAX (12, self->widest / 2 + 4), TRUE };
  guint n = count_lacking (frame), at = 0;

  tree.slot = MAX (2 * tree.half + 4, has_values ? MIN (area.width / (double) MAX (n, 1), 80) : 0);

  guint across = (guint) MAX (area.width / tree.slot, 1);
  guint room = across * (guint) MAX (area.height / tree.row, 1);
  guint n_named = n <= room ? n : room - MIN (across, (guint) ceil (56 / tree.slot));

  for (guint node = 0; node < self->n_nodes && at <= n_named; node++)
    {
      guint line = at / across;
      QuoPoint centre
        = quo_glyph_point (area.x + (at % across + 0.5) * tree.slot, area.y + 12 + line * tree.row);
      char buffer[32];

      if (is_holder (frame, node))
        continue;
      if (at++ == n_named)
        {
          quo_scene_add_printf (frame->scene,
                                QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                                centre.x - tree.slot / 2 + 4, centre.y + 4, "+%u", n - n_named);
          break;
        }
      quo_scene_begin_group (frame->scene, QUO_STYLE_NODE,
                             quo_thing_id (QUO_THING_PARTICIPANT, node),
                             quo_trace_label (self->trace, node, buffer));
      draw_disc (&tree, QUO_PEN (.style = QUO_STYLE_NODE, .width = 1.2F, .dash = QUO_DASH_DASHED),
                 centre, 0);
      write_name (&tree, node, (QuoPen){ QUO_STYLE_TEXT }, centre);
      quo_scene_end_group (frame->scene);
    }
}

/* Whether the run ends while the update still spreads: a node is infective, or, if roles do not
 * tell, a message has carried it in the last two rounds. */
static gboolean
is_cut_short (QuoSpreadFrame *frame)
{
  QuoSpread *self = frame->self;
  QuoTime end = quo_run_end (self->run), before = end - 2 * self->rounds->epidemic.round;

  if (self->roles != NULL)
    return quo_spread_n_spreading (self, end) > 0;
  return before < self->rounds->start
         || quo_spread_n_messages (self, before) < quo_spread_n_messages (self, end);
}

/* Counts the nodes that are up and have not been reached. */
static guint
count_missed (QuoSpreadFrame *frame, guint *ret_n_down)
{
  QuoSpread *self = frame->self;
  QuoReplay *replay = self->replay;
  guint n = 0;

  for (guint node = 0; node < self->n_nodes; node++)
    if (quo_replay_life (replay, node) == QUO_LIFE_DOWN)
      (*ret_n_down)++;
    else
      n += !is_holder (frame, node);
  return n;
}

/* Returns NULL while the update may still spread. */
static char *
conclude (QuoSpreadFrame *frame)
{
  QuoSpread *self = frame->self;
  guint n_down = 0, n_missed = count_missed (frame, &n_down);
  double residue = 100.0 * n_missed / MAX (self->n_nodes - n_down, 1);

  if (count_lacking (frame) == 0)
    return g_strdup_printf (_ ("The last node was informed in round %u."),
                            quo_rounds_of_event (self->rounds, frame->last.event));
  if (n_missed == 0 && frame->last.n_holders > 0 && frame->time >= quo_run_end (self->run))
    return g_strdup (_ ("The update reached every live node."));
  if (frame->last.n_holders == 0 || frame->n_contacts < self->rounds->contacts->len
      || (frame->time < quo_run_end (self->run)
          && (frame->view->content.hides_future || quo_spread_n_spreading (self, frame->time) > 0))
      || is_cut_short (frame))
    return NULL;
  if (n_down > 0)
    return g_strdup_printf (_ ("Residue: %.1f %% of live nodes, %.1f %% of all"), residue,
                            100.0 * count_lacking (frame) / self->n_nodes);
  if (self->theory == NULL)
    return g_strdup_printf (_ ("Residue: %.1f %%"), residue);
  return g_strdup_printf (
    _ ("Residue: %.1f %% (theory: %.1f %%)"), residue,
    100
      - 100
          * self->theory[MIN (quo_rounds_at (self->rounds, quo_run_end (self->run)),
                              self->theory_rounds)]
          / self->n_nodes);
}

static char *
word_unreached (const QuoSpreadFrame *frame, gboolean is_final)
{
  guint n = count_lacking (frame);

  if (has_losses (frame))
    return g_strdup_printf (_ ("Without the update: %u"), n);
  return g_strdup_printf (is_final ? _ ("Never reached: %u") : _ ("Not yet reached: %u"), n);
}

/* Crashed nodes are counted apart, as they are in the conclusion. */
static char *
count_unreached (QuoSpreadFrame *frame, gboolean is_final)
{
  guint n = count_lacking (frame), n_down = 0;
  guint n_live = count_missed (frame, &n_down), n_crashed = n - n_live;

  if (n == 0)
    return g_strdup (_ ("All nodes reached"));
  if (n_crashed == 0 || has_losses (frame))
    return word_unreached (frame, is_final);
  if (is_final)
    return g_strdup_printf (ngettext ("Never reached: %u live, %u crashed",
                                      "Never reached: %u live, %u crashed", n_crashed),
                            n_live, n_crashed);
  return g_strdup_printf (ngettext ("Not yet reached: %u live, %u crashed",
                                    "Not yet reached: %u live, %u crashed", n_crashed),
                          n_live, n_crashed);
}

/* Returns "Never reached: 2 (B, crashed D)", or NULL unless there are a few such nodes. */
static char *
name_unreached (QuoSpreadFrame *frame, gboolean is_final)
{
  QuoSpread *self = frame->self;
  guint n = count_lacking (frame), n_named = 0;
  char buffer[32];

  if (n == 0 || n > NAMES_MAX)
    return NULL;

  g_autofree char *count = word_unreached (frame, is_final);
  GString *text = g_string_new (count);

  for (guint node = 0; node < self->n_nodes; node++)
    {
      const char *name = quo_trace_label (self->trace, node, buffer);

      if (is_holder (frame, node))
        continue;
      g_string_append (text, n_named++ == 0 ? " (" : ", ");
      if (quo_replay_life (self->replay, node) == QUO_LIFE_DOWN)
        g_string_append_printf (text, C_ ("a node in a list", "crashed %s"), name);
      else
        g_string_append (text, name);
    }
  return g_string_free (g_string_append_c (text, ')'), FALSE);
}

/* Sums up the outcome and its cost for a picture. A few unreached nodes are named. */
void
quo_spread_draw_result (QuoSpreadFrame *frame, QuoBox card)
{
  g_autofree char *conclusion = conclude (frame);
  g_autofree char *count = count_unreached (frame, conclusion != NULL);
  g_autofree char *messages = quo_spread_messages_text (frame);
  g_autofree char *names = name_unreached (frame, conclusion != NULL);
  QuoPen pen = { .style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL };
  double y = card.y + 39, room = card.width - 2 * QUO_CARD_PAD;
  gboolean has_names
    = names != NULL && quo_glyph_width (frame->scene, QUO_FONT_STRONG, names) <= room;

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  quo_glyph_card (frame->scene, card, has_names ? names : count);
  if (conclusion != NULL)
    quo_glyph_fit (frame->scene, &pen, card.x + QUO_CARD_PAD, y, conclusion, room);
  if (quo_view_shows (frame->view, QUO_FIGURE_COUNTS))
    quo_glyph_fit (frame->scene, &pen, card.x + QUO_CARD_PAD, y + (conclusion != NULL ? 17 : 0),
                   messages, room);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}

void
quo_spread_draw_unreached (QuoSpreadFrame *frame, QuoBox card)
{
  guint n = count_lacking (frame);
  g_autofree char *conclusion = conclude (frame);
  g_autofree char *title = count_unreached (frame, conclusion != NULL);
  QuoBox area = quo_glyph_box (card.x + QUO_CARD_PAD - 2, card.y + QUO_CARD_HEAD,
                               card.width - 2 * QUO_CARD_PAD + 4, card.height - QUO_CARD_HEAD - 6);

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  quo_glyph_card (frame->scene, card, title);
  if (conclusion != NULL && (n == 0 || area.height >= 58))
    {
      guint n_lines = 0;

      g_strfreev (
        quo_wrap_text (frame->self->metrics, QUO_FONT_SMALL, conclusion, area.width, 2, &n_lines));
      area.height -= 16.0F * (float) n_lines;
      quo_wrap_draw (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL),
                     conclusion,
                     quo_glyph_box (area.x + 2, area.y + (n > 0 ? area.height : 0) + 10, area.width,
                                    16),
                     2);
    }
  draw_names (frame, area);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}
