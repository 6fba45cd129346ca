/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The arrows of a rumor: one to each node, from the node whose message brought its value. */

#include "diagram/views/network/graph/rumor.h"

#include "diagram/shared/style/selection.h"
#include "scene/words.h"

#define ARROWS_MAX 250 /* among dots: the latest ones */

/* Whether all arrows together could not be read. A still picture has them all the same. */
gboolean
quo_rumor_shows_one_round (const QuoNetworkFrame *frame)
{
  const QuoView *view = frame->view;
  gboolean is_still = view->content.is_picture && !view->interaction.is_moving;

  return !quo_network_has_rumor_layout (frame->self)
         || (frame->self->rumor->is_tangled && frame->self->n_nodes > QUO_NETWORK_MESH_MAX
             && !is_still);
}

static void
draw_arrow (QuoNetworkFrame *frame, const QuoHolding *holding, QuoPen pen, gboolean is_above)
{
  QuoArc arc = quo_arc_find (frame, holding->informer, holding->node);
  guint first = quo_scene_get_n_items (frame->scene);

  if (arc.is_blocked != is_above)
    return;

  g_autofree char *title = quo_holdings_describe (frame->self->rumor->holdings, holding);
  double head = quo_rumor_outer_radius (frame, holding->node) + (frame->radius >= 12 ? 1.5 : 0.5);

  pen.title = title;
  pen.head = frame->radius >= 6 ? QUO_HEAD_FILLED : QUO_HEAD_NONE;
  quo_arc_draw (&arc, frame->scene, &pen, quo_rumor_outer_radius (frame, holding->informer), head);
  quo_scene_set_landmark (frame->scene, first, QUO_LANDMARK_MESSAGE);
}

/* Rival versions begin at different times, so this counts the rounds of the first. */
static guint
find_common_round (const QuoHoldings *holdings, const QuoHolding *holding)
{
  QuoTrace *trace = holdings->rounds->trace;

  return quo_epidemic_round (&holdings->rounds->epidemic,
                             quo_trace_time (trace, quo_holdings_nth (holdings, 0)->event),
                             quo_trace_time (trace, holding->event));
}

/* Returns the index of the first holding of the latest round. */
static guint
find_round_start (const QuoHoldings *holdings)
{
  guint first = holdings->n_past - 1;
  guint round = find_common_round (holdings, quo_holdings_nth (holdings, first));

  while (first > 0 && holdings->n_past - first < ARROWS_MAX
         && find_common_round (holdings, quo_holdings_nth (holdings, first - 1)) == round)
    first--;
  return first;
}

/* The chain ends at an origin, or at a node whose value has arrived after the one that it passed on. */
static void
draw_chain (QuoNetworkFrame *frame, guint node, gboolean is_above)
{
  const QuoHoldings *holdings = frame->self->rumor->holdings;
  guint32 before = QUO_NO_EVENT;

  for (const QuoHolding *holding = quo_holdings_latest (holdings, node);
       holding != NULL && holding->send != QUO_NO_EVENT && holding->event <= before;
       holding = quo_holdings_latest (holdings, holding->informer))
    {
      draw_arrow (frame, holding, (QuoPen){ .style = QUO_STYLE_TEXT, .width = 2.8F }, is_above);
      before = holding->send;
    }
}

/* Draws either the arrows that lie beneath the discs, or those that cross one and so lie above. */
void
quo_rumor_draw_arrows (QuoNetworkFrame *frame, gboolean are_above)
{
  QuoNetworkView *self = frame->self;
  const QuoHoldings *holdings = self->rumor->holdings;
  guint64 selected = quo_selection_participant (frame->view);
  guint n_items = quo_scene_get_n_items (frame->scene);

  if (holdings->n_past == 0)
    return;

  guint first = quo_rumor_shows_one_round (frame) ? find_round_start (holdings) : 0;

  /* Messages move in every frame, and these arrows seldom change. */
  if (!frame->view->content.is_picture && n_items > 0
      && quo_scene_get_layer (frame->scene, n_items - 1) == QUO_LAYER_STILL)
    quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      const QuoHolding *holding = quo_holdings_latest (holdings, node);

      if (holding == NULL || holding->send == QUO_NO_EVENT || holdings->latest[node] < first)
        continue;

      QuoPen pen = quo_rumor_stroke (self, holding);

      pen.width = (float) CLAMP (0.9 + frame->radius / 30, 1, 2.2);
      if (!quo_network_has_rumor_layout (self))
        pen = (QuoPen){ pen.style, pen.tint, .width = 0.7F, .opacity = 0.3F };
      draw_arrow (frame, holding, pen, are_above);
    }
  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  if (selected < self->n_nodes)
    draw_chain (frame, (guint) selected, are_above);
}
