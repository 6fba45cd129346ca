/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The election timers beside the nodes. A full ring is the longest timeout of the run, so the node
 * with the shortest arc is the next candidate. */

#include "diagram/views/states/states-private.h"

#include "base/gettext.h"
#include "trace/deadline.h"

#include <math.h>

#define RING_ROOM   22.0
#define RING_RADIUS 6.0
#define TEXT_GAP    4.0

gboolean
quo_states_has_election_timers (const QuoStatesView *self)
{
  const QuoPalette *palette = quo_trace_index_palette (self->index);

  return palette->deadline >= 0 && self->n_nodes <= QUO_STATES_NAMES_MAX
         && quo_semantics_of (palette->declaration)->deadline == QUO_DEADLINE_ELECTION;
}

static char *
format_countdown (QuoTime left)
{
  double ms = rint ((double) left / QUO_MILLISECOND);
  g_autofree char *length = ms < 1000 ? g_strdup_printf (_ ("%.0f ms"), ms)
                                      : g_strdup_printf (_ ("%.*f s"), 1, ms / 1000);

  return g_strdup_printf (_ ("in %s"), length);
}

static gboolean
has_rings (const QuoStatesView *self, guint state)
{
  return self->timers != QUO_TIMERS_NONE && !self->format.omits_timers && state < self->n_states
         && !quo_states_role (self, state)->is_leading;
}

/* Nodes do most of their waiting in the initial role. */
static gboolean
has_countdowns (const QuoStatesView *self, guint state)
{
  return self->timers >= QUO_TIMERS_COUNTDOWNS && self->role_of[state] == self->initial;
}

/* Returns the room that a timer takes to the right of a node in @state, px. */
double
quo_states_timer_width (const QuoStatesView *self, guint state)
{
  if (!has_rings (self, state))
    return 0;
  if (!has_countdowns (self, state))
    return RING_ROOM;

  g_autofree char *widest = format_countdown (888 * QUO_MILLISECOND);

  return RING_ROOM + TEXT_GAP
         + ceil (quo_metrics_get_width (self->metrics, quo_states_font (self), 0, widest));
}

static void
draw_ring (QuoScene *scene, double x, double y, double share, const char *title)
{
  quo_scene_add_arc (scene, QUO_PEN (.style = QUO_STYLE_AXIS, .width = 3.5F, .title = title), x, y,
                     RING_RADIUS, 0, 1);
  if (share > 0)
    quo_scene_add_arc (scene, QUO_PEN (.style = QUO_STYLE_NODE_RING, .width = 3.5F), x, y,
                       RING_RADIUS, 0, MIN (share, 1));
}

/* Draws the timer of @node, if it is running, beside its @chip. */
void
quo_states_draw_timer (QuoStatesFrame *frame, guint node, guint state, const QuoBox *chip)
{
  QuoStatesView *self = frame->self;

  if (!has_rings (self, state))
    return;
  g_assert (quo_replay_position (self->replay) == frame->n_events);

  QuoTime set = quo_replay_scalar (self->replay, node, (guint) frame->palette->deadline);

  if (set == QUO_TIME_NEVER || set <= frame->time)
    return;

  QuoTime left = quo_trace_true_deadline (self->index, node, frame->n_events, set) - frame->time;
  QuoTime longest = quo_trace_index_longest_wait (self->index);
  g_autofree char *text = format_countdown (left);
  double x = chip->x + chip->width + RING_ROOM, y = chip->y + chip->height / 2;

  draw_ring (frame->scene, x - RING_RADIUS - 2, y, (double) left / (double) MAX (longest, 1),
             _ ("election timer"));
  if (has_countdowns (self, state))
    quo_glyph_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = quo_states_font (self)),
                    x + TEXT_GAP, y, text);
}

/* Explains the ring at the left end of @room. */
void
quo_states_draw_timer_key (QuoStatesFrame *frame, QuoBox room)
{
  const char *text = _ ("election timer");
  double y = room.y + room.height / 2;

  if (RING_ROOM + quo_glyph_width (frame->scene, QUO_FONT_SMALL, text) > room.width)
    return;
  draw_ring (frame->scene, room.x + RING_RADIUS + 2, y, 0.7, NULL);
  quo_glyph_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                  room.x + RING_ROOM, y, text);
}
