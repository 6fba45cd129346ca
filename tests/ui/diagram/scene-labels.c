/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The labels that each view must show. They are derived from the run, not from the layout. */

#include "scene-check.h"

#include "diagram/pages/picture/picture.h"
#include "diagram/views/history/workload-check.h"
#include "trace/text/describe.h"

#include <string.h>

/* A larger cluster need not name every node. */
#define NAMED_NODES_MAX 9

/* A shorter part of an arrow, at the edge of a pane, has no room for a label, px. */
#define ARROW_MIN 40

/* A shared label is at most this far above or below an arrow, px. */
#define LABEL_REACH 200

/* So near the top of a pane, the label that an arrow shares may have scrolled away, px. */
#define SCROLLED_REACH 110

void
shot_check_node_names (const Shot *shot)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  char buffer[32];

  if (quo_trace_n_nodes (trace) > NAMED_NODES_MAX || shot->scrolls_x)
    return;
  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    shot_require_text (shot, quo_trace_label (trace, node, buffer));
}

/* Returns the message that the item belongs to, or QUO_NO_EVENT. */
static guint32
message_of (const Shot *shot, guint item)
{
  guint64 id = quo_scene_get_id (shot->scene, item);
  guint32 event = (guint32) quo_thing_index (id);

  return quo_thing_kind (id) == QUO_THING_EVENT
             && quo_trace_kind (quo_run_trace (shot->run), event) == QUO_EVENT_SEND
           ? event
           : QUO_NO_EVENT;
}

static GString *
describe (const Shot *shot, guint32 send)
{
  GString *text = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (quo_run_trace (shot->run), send, &event);
  quo_describe_message (quo_run_trace (shot->run), &event, text);
  return text;
}

/* Whether the arrow has a label, or shares that of a nearby message with the same contents. An
 * operation labels its own arrows. */
static gboolean
has_label (const Shot *shot, guint arrow)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  guint32 send = message_of (shot, arrow);
  g_autoptr (GString) text = describe (shot, send);
  QuoBox reach = quo_scene_get_bounds (shot->scene, arrow);
  QuoEvent event;

  quo_trace_read (trace, send, &event);
  for (guint i = 0; i < quo_scene_get_n_items (shot->scene); i++)
    {
      guint32 other = message_of (shot, i);

      if (quo_scene_get_primitive (shot->scene, i) != QUO_PRIMITIVE_TEXT || other == QUO_NO_EVENT)
        continue;
      if (other == send)
        return TRUE;

      g_autoptr (GString) other_text = describe (shot, other);
      QuoBox box = quo_scene_get_bounds (shot->scene, i);
      gboolean is_near
        = quo_trace_cause (trace, other) == event.cause
          || (box.y > reach.y - LABEL_REACH && box.y < reach.y + reach.height + LABEL_REACH);

      if (event.what < QUO_MESSAGE_REQUEST && is_near && g_string_equal (text, other_text))
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_whole_arrow (const Shot *shot, guint item)
{
  QuoBox box = quo_scene_get_bounds (shot->scene, item);
  QuoPoint tail, head;

  if (shot->view != NULL && shot->view->viewport.y > 0 && box.y < SCROLLED_REACH)
    return FALSE;
  return quo_scene_get_ends (shot->scene, item, &tail, &head) && MIN (tail.x, head.x) >= 0
         && MAX (tail.x, head.x) <= quo_scene_get_width (shot->scene) && tail.y > box.y + 1
         && head.y + 20 < quo_scene_get_height (shot->scene) && box.width >= ARROW_MIN;
}

/* Every arrow of the subject is labelled once it is sent, and an export drops nothing. */
void
shot_check_sequence (const Shot *shot)
{
  if (quo_picture_is_overview (shot->scene))
    return;
  shot_check_node_names (shot);
  if (quo_trace_n_nodes (quo_run_trace (shot->run)) > NAMED_NODES_MAX)
    return;
  for (guint i = 0; i < quo_scene_get_n_items (shot->scene); i++)
    {
      guint32 send = message_of (shot, i);

      if (send != QUO_NO_EVENT && is_whole_arrow (shot, i)
          && (shot->view == NULL
              || quo_trace_time (quo_run_trace (shot->run), send) <= shot->view->interaction.time)
          && quo_relevance_level (quo_run_relevance (shot->run), send) == QUO_LEVEL_SUBJECT
          && !has_label (shot, i))
        shot_fail (shot, "no label for “%s”", quo_scene_get_label (shot->scene, i));
    }
  if (shot->view == NULL && quo_scene_get_omissions (shot->scene)[0] != NULL)
    shot_fail (shot, "%s", quo_scene_get_omissions (shot->scene)[0]);
}

static void
check_violation (const Shot *shot, const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (shot->run));

  if (verdict == NULL || verdict->kind != QUO_VERDICT_VIOLATED)
    return;
  shot_require_text (shot, "violated");
  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      guint32 operation = verdict->operations[i], call = o->call_event[operation];
      guint64 id = call != QUO_NO_EVENT ? quo_thing_id (QUO_THING_EVENT, call)
                                        : quo_thing_id (QUO_THING_OPERATION, operation);
      /* Adjoining operations share the label of the last one, which gives their numbers. */
      g_autofree char *shared = g_strdup_printf ("(%u) ", i + 1);
      guint n_texts = 0;

      for (guint item = 0; item < quo_scene_get_n_items (shot->scene); item++)
        n_texts += quo_scene_get_primitive (shot->scene, item) == QUO_PRIMITIVE_TEXT
                   && (quo_scene_get_id (shot->scene, item) == id
                       || strstr (quo_scene_get_text (shot->scene, item), shared) != NULL);
      if (n_texts < 2)
        shot_fail (shot, "operation %u of the violation lacks its number or label", i + 1);
    }
}

/* An export or a chosen verdict names the violation, and labels each of its operations. The
 * export of a program's run shows the checks of its workload instead of a model. */
void
shot_check_history (const Shot *shot)
{
  QuoVerdicts *verdicts = quo_run_verdicts (shot->run);

  if ((shot->view != NULL && shot->view->content.model == 0)
      || quo_history_operations (quo_run_history (shot->run))->n == 0)
    return;

  QuoWorkloadCheck *check
    = shot->view == NULL ? quo_workload_check_new (shot->run, quo_run_history (shot->run)) : NULL;

  check_violation (shot, check != NULL
                           ? &check->verdict
                           : quo_verdicts_get (verdicts, quo_verdicts_model (verdicts)));
  g_clear_pointer (&check, quo_workload_check_free);
}

/* An export names the model that the run is judged by. */
void
shot_check_models (const Shot *shot)
{
  if (shot->view == NULL && quo_history_operations (quo_run_history (shot->run))->n > 0)
    shot_require_text (shot,
                       quo_model_spec (quo_verdicts_model (quo_run_verdicts (shot->run)))->title);
}

/* Every arrow of a state machine has a label. */
void
shot_check_transitions (const Shot *shot)
{
  QuoScene *scene = shot->scene;
  guint n = quo_scene_get_n_items (scene);

  for (guint arrow = 0; arrow < n; arrow++)
    {
      guint64 id = quo_scene_get_id (scene, arrow);
      gboolean has_label = quo_thing_kind (id) != QUO_THING_TRANSITION;

      for (guint i = 0; i < n && !has_label; i++)
        has_label = quo_scene_get_id (scene, i) == id
                    && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT;
      if (!has_label)
        shot_fail (shot, "no label for “%s”", quo_scene_get_label (scene, arrow));
    }
}
