/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/algorithm/rule-card.h"

#include "base/gettext.h"
#include "diagram/shared/edit-controls.h"
#include "diagram/views/algorithm/algorithm-private.h"
#include "scene/finish.h"
#include "scene/magnify.h"

/* px */
#define PADDING     10.0
#define LINE_MARGIN 15.0 /* between the middle of a row and the edge */
#define RADIUS      7.0

/* A dot keeps the answer from being read as part of a value's label, as in “no votes 3”. */
static void
add_result (QuoTextFlow *flow, QuoRun *run, const QuoRuling *ruling)
{
  QuoLineResult answer
    = { .has_answer = ruling->result.has_answer, .answer = ruling->result.answer };
  QuoLineResult values = ruling->result;

  values.has_answer = FALSE;
  if (answer.has_answer)
    {
      quo_text_flow_add_item (flow, QUO_STEP_MUTED, "—");
      quo_text_flow_add_result (flow, run, &answer);
    }
  if (values.n_values == 0)
    return;
  quo_text_flow_add_item (flow, QUO_STEP_MUTED, "·");
  if (ruling->sub_test != NULL)
    quo_text_flow_add_item (flow, QUO_STEP_MUTED, ruling->sub_test);
  quo_text_flow_add_result (flow, run, &values);
}

/**
 * quo_rule_card_new:
 * @run: of the same protocol as @ruling
 * @width: px, at which the line wraps
 *
 * Returns: (transfer full): the card, no larger than it needs to be
 */
QuoScene *
quo_rule_card_new (QuoRun *run, const QuoRuling *ruling, QuoMetrics *metrics, double width)
{
  QuoScene *scene = quo_scene_new (metrics);
  g_autoptr (QuoScene) front = quo_scene_new (metrics);
  guint64 id = quo_edit_control_id (QUO_EDIT_DECISION, 0, ruling->step);
  /* Translators: a node or a client, before a line of pseudocode in the first person. */
  g_autofree char *owner = g_strdup_printf (_ ("Rule at %s"), ruling->participant);
  QuoTextFlow flow = quo_text_flow_begin (front, PADDING, width - PADDING, LINE_MARGIN);

  flow.leading = QUO_STEP_ROW;
  quo_scene_set_layer (front, QUO_LAYER_MOVING);
  quo_scene_begin_group (front, QUO_STYLE_TEXT, id, ruling->text);
  quo_text_flow_add_item (&flow, QUO_STEP_MUTED, owner);
  flow.x += QUO_STEP_GAP;
  quo_text_flow_add_line (&flow, ruling->line);
  add_result (&flow, run, ruling);
  if (ruling->replacement != NULL)
    quo_text_flow_add (&flow, QUO_PEN (.style = QUO_STYLE_BAD), ruling->replacement);
  quo_scene_end_group (front);
  if (flow.y <= LINE_MARGIN)
    width = MIN (width, flow.x + PADDING);

  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  quo_scene_begin_group (scene, QUO_STYLE_TEXT, id, ruling->text);
  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), 0.5, 0.5, width - 1,
                           flow.y + LINE_MARGIN, RADIUS);
  quo_scene_end_group (scene);
  quo_scene_append (scene, front, 0, 0);
  quo_scene_set_size (scene, width, flow.y + LINE_MARGIN + 1);
  if (quo_text_flow_is_mirrored ())
    quo_scene_mirror (scene);
  return scene;
}
