/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node on the ring: a disc in the colour of its term, within its election timer. A leader is filled
 * and crowned, and a candidate is dashed and shows its votes. The role stands outside the ring. */

#include "diagram/views/network/ring/ring-private.h"

#include "base/gettext.h"
#include "cards/vote.h"
#include "diagram/shared/axis/playhead.h"

#include <string.h>

#define SPOTS 9 /* see quo_ring_label_spot() */

typedef struct
{
  guint node;
  QuoNodeState state;
  QuoVotes tally; /* of a candidate */
  gboolean is_crowned;
} Server;

static void
read_server (QuoRing *self, guint node, Server *ret_server)
{
  QuoNodeState state = quo_network_state (self->deck->frame, node);

  *ret_server = (Server){ .node = node,
                          .state = state,
                          .is_crowned = state.is_leading && state.life != QUO_LIFE_DOWN };
  if (!state.is_candidate)
    return;

  QuoCard card;

  quo_cards_read (self->deck->cards, node, &card);
  ret_server->tally = card.tally;
}

/* Returns the name without the words with which all names begin, as "2" for "replica-2". */
const char *
quo_ring_short_name (QuoRing *self, guint node)
{
  char own[32], other[32];
  const char *name = quo_trace_label (self->network->trace, node, own);
  gsize shared = self->n_nodes > 1 ? strlen (name) : 0;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      const char *label = quo_trace_label (self->network->trace, i, other);
      gsize n = 0;

      while (n < shared && label[n] == name[n] && label[n + 1] != '\0')
        n++;
      shared = n;
    }
  while (shared > 0 && strchr ("-_.:/ ", name[shared - 1]) == NULL)
    shared--;
  return quo_deck_printf (self->deck, "%s", name + shared);
}

static double
measure_names (QuoRing *self, gboolean are_short, double size)
{
  double widest = 0;
  char buffer[32];

  for (guint i = 0; i < self->n_nodes; i++)
    widest = fmax (widest, quo_metrics_get_width (self->network->metrics, QUO_FONT_STRONG, size,
                                                  are_short ? quo_ring_short_name (self, i)
                                                            : quo_trace_label (self->network->trace,
                                                                               i, buffer)));
  return widest;
}

static double
name_room (const QuoRing *self)
{
  return 2 * self->radius - 6;
}

/* Whether the discs have room for the names, at least for their short forms. */
gboolean
quo_ring_holds_names (QuoRing *self)
{
  return measure_names (self, TRUE, QUO_RING_TEXT) <= name_room (self);
}

static void
draw_centered (QuoRing *self, QuoPen pen, QuoPoint at, double size, const char *text)
{
  pen.size = (float) size;
  pen.align = QUO_ALIGN_MIDDLE;
  quo_scene_add_text (self->scene, &pen, at.x, at.y + 0.36 * size, text);
}

/* All names have one size. */
static void
draw_name (QuoRing *self, guint node, QuoPen pen, QuoPoint at)
{
  gboolean is_short = measure_names (self, FALSE, QUO_RING_TEXT) > name_room (self);
  double widest = measure_names (self, is_short, QUO_RING_TEXT);
  double size = fmin (0.42 * self->radius + 1.5, QUO_RING_TEXT * (name_room (self) - 6) / widest);
  char buffer[32];

  pen.font = QUO_FONT_STRONG;
  draw_centered (self, pen, at, fmax (floor (size), QUO_RING_TEXT),
                 is_short ? quo_ring_short_name (self, node)
                          : quo_trace_label (self->network->trace, node, buffer));
}

/* A dot for each voter, filled once it has granted its vote. */
static void
draw_votes (QuoRing *self, const Server *server, QuoPoint at)
{
  const QuoVotes *tally = &server->tally;
  double pitch = fmin (1.25 * self->radius / tally->n, 10), radius = 0.36 * pitch;

  for (guint i = 0; i < tally->n && radius >= 1.5; i++)
    quo_scene_add_ellipse (self->scene,
                           QUO_PEN (.style = QUO_STYLE_SOLID, .tint = server->state.tint,
                                    .width = 1,
                                    .paint = i < tally->n_yes ? QUO_PAINT_FILL : QUO_PAINT_STROKE),
                           at.x + (i - (tally->n - 1) / 2.0) * pitch, at.y, radius, radius);
}

/* The name stands in the middle, below the crown or the votes and above the term. */
static void
draw_face (QuoRing *self, const Server *server, QuoPoint at)
{
  gboolean is_filled = server->is_crowned && server->state.life == QUO_LIFE_UP;
  double r = self->radius, step = fmax (0.43 * r, 11.5);
  g_autofree char *term
    = quo_network_epoch_text (self->deck->frame, server->node, &server->state, 1.85 * r + 1);
  QuoPen pen = { .style = is_filled ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT, .font = QUO_FONT_SMALL };
  double y = at.y - (r < 30 ? 3.0 : 2.0);

  if (term == NULL && self->deck->frame->palette->epoch >= 0 && !self->has_names_inside)
    term = g_strdup_printf ("%" G_GINT64_FORMAT, server->state.epoch);
  if (term == NULL || !self->has_names_inside)
    y = at.y + (server->is_crowned || server->state.is_candidate ? 0.12 * r : 0);
  if (server->state.life == QUO_LIFE_DOWN)
    pen.style = QUO_STYLE_TEXT_MUTED;
  if (server->is_crowned)
    quo_glyph_crown (self->scene, is_filled ? QUO_STYLE_INVERSE : QUO_STYLE_SOLID,
                     is_filled ? 0 : server->state.tint, quo_glyph_point (at.x, y - 0.56 * r),
                     0.48 * r);
  if (server->state.is_candidate)
    draw_votes (self, server, quo_glyph_point (at.x, y - 0.46 * r));
  if (self->has_names_inside)
    draw_name (self, server->node, pen, quo_glyph_point (at.x, y));
  pen.tint = pen.style == QUO_STYLE_TEXT ? server->state.tint : 0;
  if (term != NULL)
    draw_centered (self, pen, quo_glyph_point (at.x, self->has_names_inside ? y + step + 1 : y),
                   QUO_RING_TEXT, term);
}

static void
draw_body (QuoRing *self, const Server *server, QuoPoint at)
{
  const QuoNodeState *state = &server->state;
  QuoPen pen
    = { .style = QUO_STYLE_NODE, .tint = state->tint, .paint = QUO_PAINT_SOFT, .width = 1.4F };
  double radius = self->radius;

  if (state->life == QUO_LIFE_DOWN)
    pen = (QuoPen){ .style = QUO_STYLE_NODE_DOWN, .width = 1.6F };
  else if (state->life == QUO_LIFE_PAUSED)
    pen = (QuoPen){ .style = QUO_STYLE_NODE_PAUSED, .width = 2 };
  else if (state->is_leading)
    pen = (QuoPen){ .style = QUO_STYLE_SOLID, .tint = state->tint, .paint = QUO_PAINT_FILL };
  else if (state->is_candidate)
    pen = (QuoPen){
      .style = QUO_STYLE_NODE, .tint = state->tint, .dash = QUO_DASH_DASHED, .width = 2
    };
  else if (state->is_nonvoter)
    pen = (QuoPen){ .style = QUO_STYLE_NODE, .dash = QUO_DASH_DOTTED, .width = 1.4F };
  if (state->life == QUO_LIFE_DOWN || pen.paint == QUO_PAINT_FILL)
    radius += QUO_RING_TIMER - 1;
  quo_scene_add_ellipse (self->scene, &pen, at.x, at.y, radius, radius);
}

static void
draw_fault_sign (QuoRing *self, const Server *server, QuoPoint at)
{
  double away = 0.66 * (self->radius + 2);
  QuoNotation notation = { self->scene, self->network->metrics, .size = 0.28 * self->radius + 3 };

  quo_mark_symbol (&notation,
                   server->state.life == QUO_LIFE_DOWN ? QUO_SYMBOL_CRASH : QUO_SYMBOL_PAUSE,
                   (QuoInk){ 0 }, quo_glyph_point (at.x + away, at.y - away));
}

/* Returns whom the node has voted for in its term, or QUO_NO_NODE. */
static int
find_vote (QuoRing *self, guint node)
{
  int candidate = QUO_NO_NODE;

  quo_cards_read_vote (self->deck->cards, node, &candidate);
  return candidate;
}

static const char *
describe_vote (QuoRing *self, int candidate)
{
  char buffer[32];

  /* Translators: a server has given its vote to the server with this name. */
  return quo_deck_printf (self->deck, _ ("voted for %s"),
                          quo_trace_label (self->network->trace, (guint) candidate, buffer));
}

void
quo_ring_draw_server (QuoRing *self, guint node)
{
  QuoNetworkFrame *frame = self->deck->frame;
  QuoPoint at = self->deck->seating.centers[node];
  g_autoptr (GString) title = g_string_new (NULL);
  int vote = find_vote (self, node);
  Server server;

  read_server (self, node, &server);
  quo_network_describe_node (frame, node, &server.state, title);
  if (vote != QUO_NO_NODE && vote != (int) node)
    g_string_append_printf (title, ", %s", describe_vote (self, vote));
  quo_scene_begin_group (self->scene, QUO_STYLE_NODE, quo_thing_id (QUO_THING_PARTICIPANT, node),
                         title->str);
  /* This gives every node the same bounds, whatever its role. */
  quo_scene_add_ellipse (self->scene,
                         QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH), at.x,
                         at.y, quo_ring_reach (self, node), quo_ring_reach (self, node));
  draw_body (self, &server, at);
  if (server.state.life != QUO_LIFE_DOWN)
    quo_network_draw_timer (frame, node, QUO_PEN (.style = QUO_STYLE_TEXT, .width = 4), at,
                            self->radius + QUO_RING_TIMER - 2);
  draw_face (self, &server, at);
  if (server.state.life != QUO_LIFE_UP)
    draw_fault_sign (self, &server, at);
  quo_scene_end_group (self->scene);
}

/* Returns the @nth place for a label of @size beside @node. The first are outside the ring. */
QuoBox
quo_ring_label_spot (const QuoRing *self, guint node, QuoBox size, guint nth)
{
  QuoPoint at = self->deck->seating.centers[node];
  double reach = quo_ring_reach (self, node) + 1;
  double right = at.x >= self->middle.x - 1 ? 1 : -1, down = at.y >= self->middle.y + 1 ? 1 : -1;
  double dx = right * (reach + size.width / 2 + 3), dy = down * (reach + size.height / 2);
  double slide = right * fmax (size.width / 2 - 0.2 * reach, 0);
  const double offsets[SPOTS][2] = {
    { 0, dy },      { slide, dy }, { dx, 0 },
    { slide, -dy }, { 0, -dy },    { 0, dy + down * size.height },
    { -slide, dy }, { -dx, 0 },    { -slide, -dy },
  };

  g_assert (nth < SPOTS);

  QuoBox box = quo_box_around (quo_glyph_point (at.x + offsets[nth][0], at.y + offsets[nth][1]),
                               size.width, size.height);

  box.x = fmaxf (fminf (box.x, self->stage.size.x - 3 - box.width), 3);
  return box;
}

/* Whether @box would seem to label another node than @node. */
static gboolean
suggests_other_node (const QuoRing *self, guint node, QuoBox box)
{
  const QuoPoint *centers = self->deck->seating.centers;
  double own = quo_point_distance (centers[node], quo_box_center (box));

  for (guint i = 0; i < self->n_nodes; i++)
    if (i != node
        && quo_point_distance (centers[i], quo_box_center (box)) < own + 0.25 * self->radius)
      return TRUE;
  return FALSE;
}

/* Tries the first @n_spots places beside @node, and prefers those off the line of a partition. */
static gboolean
put_label (QuoRing *self, guint node, QuoChip chip, guint n_spots)
{
  QuoPhrase phrase = { 1, { { .chip = chip } } };
  QuoBox size = quo_deck_phrase_box (self->deck, &phrase);

  for (guint i = 0; i < 2 * n_spots; i++)
    {
      QuoBox box = quo_ring_label_spot (self, node, size, i % n_spots);
      gboolean is_on_line = i < n_spots && quo_walls_hit (&self->deck->frame->walls, box);

      if (!is_on_line && !suggests_other_node (self, node, box)
          && quo_deck_put (self->deck, &phrase, box, 1))
        return TRUE;
    }
  return FALSE;
}

static void
label_name (QuoRing *self, guint node)
{
  QuoPen pen = { .font = QUO_FONT_STRONG, .size = (float) QUO_RING_TEXT };

  for (int room = (int) self->stage.size.x / 2; room >= 20; room -= room / 5)
    {
      g_autofree char *name
        = quo_room_fit_name (self->scene, &pen, self->network->trace, node, room);
      QuoChip chip = { QUO_CHIP_PERSON, name, .size = QUO_RING_TEXT,
                       .id = quo_thing_id (QUO_THING_PARTICIPANT, node) };

      if (put_label (self, node, chip, SPOTS))
        return;
    }
  quo_network_omit (self->deck->frame, _ ("There is no room for the labels of some nodes."));
}

/* A vote is worth its label while the candidate counts it, and beside the Algorithm view. */
static gboolean
has_open_vote (QuoRing *self, const Server *server, int vote)
{
  if (vote == QUO_NO_NODE || vote == (int) server->node)
    return FALSE;

  QuoNodeState candidate = quo_network_state (self->deck->frame, (guint) vote);

  return quo_view_is_stepping (self->deck->view)
         || (candidate.epoch == server->state.epoch && !candidate.is_leading
             && candidate.role != server->state.role);
}

/* Lists the forms of the label, the longest first. The list ends with NULL. Returns whether it tells
 * more than that the node follows. */
static gboolean
word_role (QuoRing *self, const Server *server, const char *ret_forms[3])
{
  const QuoVotes *tally = &server->tally;
  int vote = find_vote (self, server->node);

  ret_forms[0] = server->state.role_name;
  ret_forms[1] = ret_forms[2] = NULL;
  if (server->state.life != QUO_LIFE_UP)
    ret_forms[0] = server->state.stop_name;
  else if (server->state.is_stale)
    {
      ret_forms[0] = _ ("stale leader");
      ret_forms[1] = _ ("stale");
    }
  else if (server->state.is_candidate && tally->n > 0)
    {
      ret_forms[0]
        = quo_deck_printf (self->deck, "%s, %s", server->state.role_name,
                           quo_deck_printf (self->deck, _ ("%u of %u"), tally->n_yes, tally->n));
      ret_forms[1] = server->state.role_name;
    }
  else if (server->state.is_candidate || server->is_crowned || server->state.is_nonvoter)
    return TRUE;
  else if (has_open_vote (self, server, vote))
    {
      ret_forms[0] = describe_vote (self, vote);
      return FALSE;
    }
  else
    return FALSE;
  return TRUE;
}

/* Labels the followers, or else the others. Only a lesson with a large ring names the usual role. */
static void
label_role (QuoRing *self, guint node, gboolean wants_notable)
{
  const char *forms[3];
  Server server;

  read_server (self, node, &server);
  if (word_role (self, &server, forms) != wants_notable || forms[0] == NULL)
    return;
  if (!wants_notable && forms[0] == server.state.role_name
      && (self->deck->view->content.staging == NULL || self->radius < 31
          || !self->has_names_inside))
    return;

  gboolean is_strong
    = server.state.is_candidate || (server.is_crowned && server.state.life == QUO_LIFE_UP);
  QuoChip chip = { is_strong || server.state.life != QUO_LIFE_UP ? QUO_CHIP_PERSON : QUO_CHIP_MUTED,
                   .tint = is_strong ? server.state.tint : 0, .size = QUO_RING_TEXT };

  for (const char **form = forms; *form != NULL; form++)
    {
      chip.text = *form;
      if (put_label (self, node, chip, wants_notable && form[1] == NULL ? SPOTS : 6))
        return;
    }

  QuoPoint at = self->deck->seating.centers[node];

  /* Without its label, a stale leader would look like the current one. */
  if (server.state.is_stale)
    quo_scene_add_text (self->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG,
                                 .align = QUO_ALIGN_MIDDLE, .plate = TRUE),
                        at.x, at.y + self->radius + QUO_RING_TIMER, chip.text);
  else if (wants_notable)
    quo_network_omit (self->deck->frame, _ ("There is no room for the labels of some nodes."));
}

void
quo_ring_label_servers (QuoRing *self)
{
  for (guint node = 0; node < self->n_nodes && !self->has_names_inside; node++)
    label_name (self, node);
  for (guint node = 0; node < self->n_nodes; node++)
    label_role (self, node, TRUE);
  for (guint node = 0; node < self->n_nodes; node++)
    label_role (self, node, FALSE);
}
