/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Names a few nodes and sums up the rest, where nodes are too small for names. */

#include "diagram/views/network/graph/network-private.h"

#include "base/gettext.h"
#include "run/narration.h"
#include "run/steps.h"

/* At most this many nodes are named. */
#define NAMES_MAX 12

/* The sentence of the story at the time shown, or "". */
static const char *
find_sentence (QuoNetworkFrame *frame)
{
  QuoScenario *scenario = quo_run_scenario (frame->self->run);
  const char *text = "";

  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    if (quo_run_story (frame->self->run, i)->at <= frame->time)
      text = quo_run_story (frame->self->run, i)->text;
  return text;
}

static void
name_node (QuoNetworkFrame    *frame,
           guint               node,
           const QuoNodeState *state)
{
  QuoNetworkView *self = frame->self;
  char buffer[32];
  double x, y, away = frame->radius + (state->is_leading ? 13 : 3);
  const char *name = quo_trace_label (self->trace, node, buffer);
  g_autofree char *stale = state->is_stale && state->life == QUO_LIFE_UP
                             ? g_strdup_printf ("%s, %s", name, _("stale")) : NULL;
  QuoLabel label = {
    .text = stale != NULL ? stale : name,
    .style = state->life == QUO_LIFE_UP ? QUO_STYLE_TEXT : QUO_STYLE_TEXT_MUTED,
    .font = QUO_FONT_STRONG, .id = quo_thing_id (QUO_THING_PARTICIPANT, node)
  };

  quo_network_node_at (frame, node, &x, &y);
  double width = quo_metrics_get_width (self->metrics, label.font, 0, label.text) + 2;
  double height = quo_metrics_get_height (self->metrics, label.font, 0);
  float middle = (float) (x - width / 2), beside = (float) (y - height / 2);
  QuoLabelSpot spots[] = {
    { middle, (float) (y - away - height) }, { middle, (float) (y + away) },
    { (float) (x + away), beside }, { (float) (x - away - width), beside },
  };
  if (quo_labels_try (self->labels, &label, spots, G_N_ELEMENTS (spots)))
    return;
  /* No spot is free. The name matters more than the neighbour that it covers. */
  quo_labels_put (self->labels, &label,
                  &(QuoBox) { spots[0].x, spots[0].y, (float) width, (float) height });
}

/* Names the nodes that the story's sentence is about, those that lead, and those that are
 * down, beside them. */
void
quo_network_name_few (QuoNetworkFrame *frame)
{
  QuoNetworkView *self = frame->self;
  const char *sentence = find_sentence (frame);
  guint n = 0, n_down = 0;
  char buffer[32];

  for (guint i = 0; i < self->n_nodes && n_down <= NAMES_MAX; i++)
    n_down += quo_replay_life (frame->replay, i) != QUO_LIFE_UP;
  for (guint i = 0; i < self->n_nodes && n < NAMES_MAX; i++)
    {
      QuoNodeState state = quo_network_state (frame, i);
      if (!state.is_leading && (state.life == QUO_LIFE_UP || n_down > NAMES_MAX) &&
          !quo_view_emphasizes (frame->view, i) &&
          !quo_narration_names (sentence, quo_trace_label (self->trace, i, buffer)))
        continue;
      name_node (frame, i, &state);
      n++;
    }
}

/* "213 of 1000 have the news", or how many hold what. */
static char *
sum_up (QuoNetworkFrame *frame)
{
  guint n = 0, n_nodes = frame->self->n_nodes;
  int knows = frame->palette->knows;

  if (knows < 0)
    return quo_held_value_summary (&frame->held, frame->replay);
  for (guint i = 0; i < n_nodes; i++)
    {
      QuoNodeState state = quo_network_state (frame, i);

      n += state.life != QUO_LIFE_DOWN && state.knows;
    }

  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u of %u node updated",
                                       "%u of %u nodes updated", n_nodes), n, n_nodes);
}

/**
 * quo_network_draw_summary:
 * @y: the line that it stands on
 *
 * Says what cannot be written at every node.
 */
void
quo_network_draw_summary (QuoNetworkFrame *frame,
                          double           y)
{
  const QuoView *view = frame->view;
  QuoFont font = view->content.is_presented ? QUO_FONT_STRONG : QUO_FONT_SMALL_STRONG;
  g_autofree char *text = sum_up (frame);

  if (text == NULL)
    return;
  g_autofree char *fitted = quo_metrics_fit (frame->self->metrics, font, 0, text,
                                             view->viewport.width - 16);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .font = font,
                               .align = QUO_ALIGN_MIDDLE, .title = text),
                      view->viewport.width / 2, y, fitted);
}
