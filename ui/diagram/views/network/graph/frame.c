/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Positions, states and labels within one frame of the network view. */

#include "diagram/views/network/graph/rumor.h"

#include "base/gettext.h"
#include "trace/consensus.h"

#include <math.h>

#define USUAL_AREA     (1160.0 * 480) /* of a pane in a window of 1366 by 768 px */
#define GROWTH_MAX     1.45
#define SUMMARY_ROOM   16.0

/* Returns by how much nodes and their texts grow in a large pane. A picture is scaled instead. */
double
quo_network_growth (const QuoView *view)
{
  if (view->content.is_picture)
    return 1;
  return CLAMP (sqrt (view->viewport.width * view->viewport.height / USUAL_AREA), 1, GROWTH_MAX);
}

/* Returns the height of the legend and the summary, px. */
double
quo_network_foot (const QuoNetworkFrame *frame)
{
  double summary = frame->self->rumor != NULL ? QUO_RUMOR_SUMMARY : SUMMARY_ROOM;

  return frame->n_key_lines * QUO_SIGNS_LINE + 6 + (frame->has_summary ? summary : 0);
}

/**
 * quo_network_node_at:
 * @ret_x: (out): where the node stands, view px
 * @ret_y: (out): where the node stands, view px
 */
void
quo_network_node_at (const QuoNetworkFrame *frame,
                     guint                  node,
                     double                *ret_x,
                     double                *ret_y)
{
  *ret_x = frame->left + (frame->x != NULL ? frame->x : frame->self->x)[node] * frame->width;
  *ret_y = frame->top + (frame->y != NULL ? frame->y : frame->self->y)[node] * frame->height;
}

/* Returns FALSE when @participant is not drawn; else where it stands, view px. */
gboolean
quo_network_at (const QuoNetworkFrame *frame,
                guint                  participant,
                double                *ret_x,
                double                *ret_y)
{
  if (participant < frame->self->n_nodes)
    {
      quo_network_node_at (frame, participant, ret_x, ret_y);
      return TRUE;
    }
  guint client = participant - frame->self->n_nodes;
  if (frame->clients == NULL || client >= frame->self->n_clients ||
      isnan (frame->clients[client].x))
    return FALSE;
  *ret_x = frame->clients[client].x;
  *ret_y = frame->clients[client].y;
  return TRUE;
}

/* Returns what @node is at the time shown. */
QuoNodeState
quo_network_state (const QuoNetworkFrame *frame,
                   guint                  node)
{
  const QuoPalette *palette = frame->palette;
  QuoNodeState state = { .life = quo_replay_life (frame->replay, node), .role = -1 };

  if (state.life != QUO_LIFE_UP)
    state.stop_name = quo_trace_name_stop (frame->self->index, node,
                                           quo_replay_position (frame->replay));
  if (palette->role >= 0 && frame->self->shows_roles)
    state.role = quo_replay_scalar (frame->replay, node, palette->role);
  if (palette->epoch >= 0)
    state.epoch = quo_replay_scalar (frame->replay, node, palette->epoch);
  if (frame->self->rumor != NULL)
    {
      state.holding = quo_holdings_get (frame->self->rumor->holdings, node);
      state.knows = state.holding != NULL;
    }
  else if (palette->knows >= 0)
    state.knows = quo_replay_scalar (frame->replay, node, palette->knows) != 0;
  /* A role does not tell which of several updates it is about. */
  if (frame->self->rounds != NULL && frame->self->rounds->updates->all->len > 1)
    state.role = -1;
  state.tint = quo_palette_node_tint (palette, state.role, state.epoch);
  /* A node that has the news is filled, which needs a colour. */
  if (state.knows && state.tint == QUO_TINT_NEUTRAL)
    state.tint = quo_palette_tone_tint (QUO_TONE_INFO);
  state.is_spreading = state.holding != NULL && state.role >= 0 && state.life == QUO_LIFE_UP &&
                       palette->declaration->roles[state.role].meaning == QUO_MEANS_SPREADING;
  state.is_leading = quo_palette_is_leading (palette, state.role);
  state.is_candidate = state.role >= 0 && state.life == QUO_LIFE_UP && !state.is_leading &&
                       state.role != palette->declaration->fields[palette->role].initial;
  state.role_name = quo_replay_name_nonvoter (frame->replay, frame->self->index, node);
  state.is_nonvoter = state.role_name != NULL;
  if (!state.is_nonvoter)
    state.role_name = quo_palette_role_id (palette, state.role);
  state.is_stale = state.is_leading && palette->epoch >= 0 && state.epoch < frame->latest_epoch;
  return state;
}

/* Notes that the frame has a sign, which the legend of a picture then explains. */
void
quo_network_use_sign (QuoNetworkFrame *frame,
                      QuoSignShape     shape)
{
  frame->absent &= ~(1U << shape);
}

/* Writes @text in a free place at the top or the bottom. */
void
quo_network_write_note (QuoNetworkFrame *frame,
                        QuoStyle         style,
                        const char      *text)
{
  QuoLabel label = { .text = text, .style = style, .font = QUO_FONT_SMALL_STRONG };
  double spare = frame->view->viewport.width - quo_labels_width (frame->self->labels, &label) - 24;
  double low = frame->view->viewport.height - frame->n_key_lines * QUO_SIGNS_LINE - 24;
  QuoLabelSpot spots[6 * 6];

  for (guint line = 0; line < 6; line++)
    for (guint i = 0; i < 6; i++)
      spots[6 * line + i] = (QuoLabelSpot) { (float) (12 + spare * (i % 3) / 2),
                                             (float) (i < 3 ? 6 + 18 * line : low - 18 * line) };
  if (quo_labels_try (frame->self->labels, &label, spots, G_N_ELEMENTS (spots)))
    return;

  g_autofree char *warning = g_strdup_printf (_("There is no room for “%s”."), text);

  quo_network_omit (frame, warning);
}

/* Reports what a picture has no room for. */
void
quo_network_omit (const QuoNetworkFrame *frame,
                  const char            *text)
{
  if (frame->view->content.is_picture)
    quo_scene_add_omission (frame->scene, text);
}
