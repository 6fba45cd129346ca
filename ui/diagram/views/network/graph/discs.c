/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node of the network view: its disc, its timeout ring and the texts inside. A leader is
 * larger, filled and crowned. */

#include "diagram/views/network/graph/network-private.h"

#include "base/gettext.h"
#include "trace/deadline.h"

#include <math.h>

#define LINES_MAX    4
#define LINE         13.4
#define CROWN_HEIGHT 13.0

typedef struct
{
  char *text;
  QuoFont font;
  guint tint;
  gboolean is_value;
} Line;

static gboolean
is_crowned (const QuoNodeState *state)
{
  return state->is_leading && state->life == QUO_LIFE_UP;
}

/* Whether the node is a candidate in a cluster that has no room for the roles beside the nodes and
 * uses colours for epochs. */
static gboolean
is_contender (const QuoNetworkFrame *frame, const QuoNodeState *state)
{
  return state->is_candidate && frame->self->n_nodes > QUO_NETWORK_ROLES_MAX
         && frame->palette->epoch >= 0;
}

/* Draws the time until the node's deadline as an arc. All arcs share one scale, the longest wait, so
 * the shortest runs out first. */
void
quo_network_draw_timer (QuoNetworkFrame *frame,
                        guint node,
                        const QuoPen *pen,
                        QuoPoint at,
                        double radius)
{
  QuoTime whole = quo_trace_index_longest_wait (frame->self->index);

  if (frame->palette->deadline < 0 || whole <= 0)
    return;

  QuoTime deadline = quo_replay_scalar (frame->replay, node, (guint) frame->palette->deadline);

  if (deadline <= frame->time || deadline > QUO_TIME_MAX)
    return;
  deadline = quo_trace_true_deadline (frame->self->index, node, quo_replay_position (frame->replay),
                                      deadline);
  quo_network_use_sign (frame, QUO_SIGN_RING);
  quo_scene_add_arc (frame->scene, QUO_PEN (.style = QUO_STYLE_AXIS, .width = pen->width), at.x,
                     at.y, radius, 0, 1);
  quo_scene_add_arc (frame->scene, pen, at.x, at.y, radius, 0,
                     MIN ((double) (deadline - frame->time) / (double) whole, 1));
}

/* Returns the style of the texts on the disc. */
static QuoStyle
draw_shape (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, QuoPoint at, double r)
{
  QuoPen pen = { .style = QUO_STYLE_NODE, .tint = state->tint };
  QuoStyle style = QUO_STYLE_TEXT;

  if (state->life != QUO_LIFE_UP)
    {
      pen = (QuoPen){ .style = state->life == QUO_LIFE_DOWN ? QUO_STYLE_NODE_DOWN
                                                            : QUO_STYLE_NODE_PAUSED };
      quo_scene_add_ellipse (frame->scene, &pen, at.x, at.y, r, r);
      return QUO_STYLE_TEXT_MUTED;
    }
  if (state->is_leading)
    {
      pen = (QuoPen){
        .style = QUO_STYLE_SOLID, .tint = state->tint, .paint = QUO_PAINT_FILL, .opacity = 0.22F
      };
      quo_scene_add_ellipse (frame->scene, &pen, at.x, at.y, r + 5, r + 5);
      pen.opacity = 1;
      style = QUO_STYLE_INVERSE;
    }
  else if (state->knows || is_contender (frame, state))
    pen.paint = QUO_PAINT_SOFT;
  else if (state->is_nonvoter)
    pen.dash = QUO_DASH_DOTTED;
  quo_scene_add_ellipse (frame->scene, &pen, at.x, at.y, r, r);
  pen = (QuoPen){ .style = QUO_STYLE_NODE_RING,
                  .tint = state->tint,
                  .width = frame->radius >= QUO_NETWORK_FULL_RADIUS ? 5 : 3 };
  if (frame->has_names)
    quo_network_draw_timer (frame, node, &pen, at, state->is_leading ? r + 3 : r);
  return style;
}

/* Returns the node's epoch or Lamport clock, or NULL if it has none or is wider than @room. */
char *
quo_network_epoch_text (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, double room)
{
  const QuoPalette *palette = frame->palette;
  g_autoptr (GString) text = g_string_new (NULL);

  /* Most programs have no terms. */
  if (palette->epoch >= 0 && (state->epoch != 0 || !palette->declaration->has_programs))
    quo_palette_epoch_text (palette, frame->self->trace, state->epoch, text);
  else if (palette->lamport >= 0 && quo_view_shows (frame->view, QUO_FIGURE_LAMPORT))
    g_string_printf (text, "%s %" G_GINT64_FORMAT,
                     quo_declared_name (palette->declaration->fields[palette->lamport].id),
                     quo_replay_scalar (frame->replay, node, (guint) palette->lamport));

  if (text->len == 0 || quo_glyph_width (frame->scene, QUO_FONT_SMALL, text->str) > room)
    return NULL;
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* Whether the node's role is written inside its disc. */
gboolean
quo_network_has_role_inside (const QuoNetworkFrame *frame, const QuoNodeState *state)
{
  const char *role = state->role_name;

  if (role != NULL && frame->radius >= QUO_NETWORK_FULL_RADIUS + 6 && is_contender (frame, state))
    return quo_glyph_width (frame->scene, QUO_FONT_SMALL, role) <= 2 * frame->radius - 5;
  return role != NULL && frame->radius >= QUO_NETWORK_ROLE_RADIUS && state->life == QUO_LIFE_UP
         && (frame->palette->stamp < 0 || !quo_view_shows (frame->view, QUO_FIGURE_VECTORS))
         && quo_glyph_width (frame->scene, QUO_FONT_SMALL, role) <= 2 * frame->radius - 10;
}

/* Returns the largest font in which all names fit into their discs. */
static QuoFont
name_font (const QuoNetworkFrame *frame, guint n_lines)
{
  const double *widest = frame->self->widest;
  double room = 2 * frame->radius - (n_lines > 2 ? 0.45 * frame->radius : 6);

  if (frame->radius >= 14 + 7.0 * n_lines && widest[QUO_FONT_TITLE] <= room)
    return QUO_FONT_TITLE;
  if (frame->radius >= QUO_NETWORK_FULL_RADIUS && widest[QUO_FONT_STRONG] <= room)
    return QUO_FONT_STRONG;
  return QUO_FONT_SMALL;
}

/* Fills in the lines below the name. If there is no room for both, the value replaces the
 * epoch. */
static guint
find_lines (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, Line *lines)
{
  QuoNetworkView *self = frame->self;
  double r = frame->radius;
  QuoFont font = QUO_FONT_SMALL_STRONG;
  guint n = 1;

  if (r < QUO_NETWORK_FULL_RADIUS)
    return n;

  g_autofree char *value
    = quo_held_value_fit (&frame->held, frame->replay, node, self->metrics, font, 2 * r - 10);

  char *epoch = value == NULL || r >= QUO_NETWORK_LARGE_RADIUS
                  ? quo_network_epoch_text (frame, node, state, 2 * r - 16)
                  : NULL;

  if (quo_network_has_role_inside (frame, state))
    lines[n++] = (Line){ g_strdup (state->role_name), QUO_FONT_SMALL };
  if (value != NULL)
    lines[n++]
      = (Line){ g_steal_pointer (&value), font,
                quo_held_value_tint (&frame->held, frame->replay, node, self->writers), TRUE };
  if (epoch != NULL)
    lines[n++] = (Line){ epoch, QUO_FONT_SMALL, state->tint };
  return n;
}

/* On a filled disc, a value in its writer's colour needs a plate. */
static void
draw_line (QuoNetworkFrame *frame,
           const Line *line,
           QuoStyle style,
           const QuoNodeState *state,
           QuoPoint at)
{
  QuoPen pen = { .style = style, .font = line->font, .align = QUO_ALIGN_MIDDLE };
  double width = quo_glyph_width (frame->scene, line->font, line->text) + 6;

  gboolean is_coloured = line->is_value && line->tint != QUO_TINT_NEUTRAL;

  if (is_coloured)
    pen.style = QUO_STYLE_TEXT;
  if (is_coloured && state->is_leading)
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                             at.x - width / 2, at.y - 6.2, width, 12.4, 4);
  pen.tint = pen.style == QUO_STYLE_TEXT ? line->tint : 0;
  quo_glyph_text (frame->scene, &pen, at.x, at.y, line->text);
}

static void
mark_difference (QuoNetworkFrame *frame, QuoPoint at)
{
  quo_network_use_sign (frame, QUO_SIGN_DIAMOND);
  quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                      QUO_MARK_DIAMOND, at.x, at.y, 20, 0);
  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL,
                               .title = _ ("differs from other replicas")),
                      QUO_MARK_DIAMOND, at.x, at.y, 15, 0);
}

void
quo_network_draw_disc (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, QuoPoint at)
{
  double r = frame->radius * (is_crowned (state) ? QUO_NETWORK_LEADER_SCALE : 1);
  QuoStyle style = draw_shape (frame, node, state, at, r);
  Line lines[LINES_MAX];
  guint n = frame->has_names ? find_lines (frame, node, state, lines) : 0;
  double height = n * LINE + (n > 1 ? 3 : 0), y = at.y - height / 2;

  if (is_crowned (state))
    quo_network_use_sign (frame, QUO_SIGN_CROWN);
  if (is_crowned (state) && height + CROWN_HEIGHT + 10 <= 2 * r)
    {
      quo_glyph_crown (frame->scene, style, 0, quo_glyph_point (at.x, y - 2), 17);
      y += CROWN_HEIGHT / 2;
    }
  else if (is_crowned (state))
    quo_glyph_crown (frame->scene, QUO_STYLE_SOLID, state->tint,
                     quo_glyph_point (at.x, at.y - r - 5), 14);
  if (n == 0)
    return;
  /* Where nodes vote, their logs show how they differ. */
  if (r >= QUO_NETWORK_FULL_RADIUS && frame->self->n_nodes <= QUO_NETWORK_ROLES_MAX
      && !frame->self->has_votes && quo_held_value_differs (&frame->held, frame->replay, node))
    mark_difference (frame, quo_glyph_point (at.x + 0.72 * r, at.y - 0.72 * r));

  QuoPen pen = { .style = style, .font = name_font (frame, n), .align = QUO_ALIGN_MIDDLE };
  g_autofree char *name
    = quo_room_fit_name (frame->scene, &pen, frame->self->trace, node, 2 * frame->radius - 2);

  quo_glyph_text (frame->scene, &pen, at.x, y + LINE / 2, name);
  for (guint i = 1; i < n; i++)
    {
      draw_line (frame, &lines[i], style, state, quo_glyph_point (at.x, y + 3 + (i + 0.5) * LINE));
      g_free (lines[i].text);
    }
}
