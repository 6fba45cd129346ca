/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "drawn-events.h"

#include "run/index.h"
#include "scene/scene-private.h"
#include "scene/words.h"
#include "story/figure/story.h"

#include <string.h>

#define LONG_NAME "orders-database-eu-central-1-replica-%u"

guint32
event_of (QuoScene *scene, guint item)
{
  guint64 id = quo_scene_get_id (scene, item);

  return quo_thing_kind (id) == QUO_THING_EVENT ? (guint32) quo_thing_index (id) : QUO_NO_EVENT;
}

/* Returns by event the primitives that stand for it, as bits. */
guint16 *
find_drawn (QuoRun *run, QuoScene *const *scenes, guint n)
{
  guint16 *drawn = g_new0 (guint16, quo_run_n_events (run) + 1);

  for (guint page = 0; page < n; page++)
    for (guint i = 0; i < quo_scene_get_n_items (scenes[page]); i++)
      if (event_of (scenes[page], i) != QUO_NO_EVENT)
        drawn[event_of (scenes[page], i)] |= 1 << quo_scene_get_primitive (scenes[page], i);
  return drawn;
}

/* Whether @event has a chip or band in @scene, and a row of @other begins that lane with it. */
static gboolean
begins_row (QuoRun *run, guint32 event, QuoScene *scene, QuoScene *other)
{
  guint64 lane = quo_thing_id (QUO_THING_PARTICIPANT, quo_trace_node (quo_run_trace (run), event));
  const char *chip = NULL;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      gboolean is_only_text
        = chip == NULL && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT;

      if (event_of (scene, i) == event && (quo_scene_item (scene, i)->title != 0 || is_only_text))
        chip = quo_scene_get_label (scene, i);
    }
  for (guint i = 0; chip != NULL && i < quo_scene_get_n_items (other); i++)
    if (quo_scene_get_id (other, i) == lane
        && g_strcmp0 (quo_scene_get_label (other, i), chip) == 0)
      return TRUE;
  return FALSE;
}

/* Whether @event, or a step of its node since the last one that is @drawn, has a skipped change. */
static gboolean
follows_skip (QuoRun *run, guint32 event, const guint16 *drawn)
{
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  QuoTrace *trace = quo_run_trace (run);

  for (guint32 i = event + 1; i-- > 0;)
    {
      if (quo_trace_node (trace, i) != quo_trace_node (trace, event))
        continue;
      if (quo_story_skips_change (story, i))
        return TRUE;
      if (i < event && drawn[i] != 0)
        break;
    }
  return FALSE;
}

/* A skipped value or lock reappears at its lane's next event, or else where the next row begins. */
void
assert_same_events (QuoRun *run, QuoScene *scene, QuoScene *const *others, guint n)
{
  g_autofree guint16 *one = find_drawn (run, &scene, 1), *other = find_drawn (run, others, n);

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    {
      if ((one[i] != 0) == (other[i] != 0))
        continue;

      gboolean reappears_elsewhere
        = one[i] != 0 ? follows_skip (run, i, one) && begins_row (run, i, scene, others[0])
                      : follows_skip (run, i, other) && begins_row (run, i, others[0], scene);

      if (!reappears_elsewhere)
        g_error ("event %u is drawn in only one of the figures", i);
    }
}

/* Renames the nodes in the scenario, because protocols put their names into values. A client only
 * gets a label, so that its workload writes the same values. */
QuoRun *
rerun_with_long_names (QuoRun *run)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_ref (quo_run_scenario (run));
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (run));
  QuoRun *renamed = NULL;

  for (guint i = 0; i < n_nodes; i++)
    {
      g_autoptr (QuoScenario) before = g_steal_pointer (&scenario);
      g_autofree char *name = g_strdup_printf (LONG_NAME, i);
      g_autoptr (GError) error = NULL;

      scenario = quo_scenario_with_name (before, i, name, &error);
      g_assert_no_error (error);
    }
  renamed = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
  g_assert_cmpuint (quo_run_n_events (renamed), ==, quo_run_n_events (run));
  for (guint i = n_nodes; i < n_nodes + quo_trace_n_clients (quo_run_trace (run)); i++)
    {
      g_autofree char *name = g_strdup_printf (LONG_NAME, i);

      quo_trace_set_label (quo_run_trace (renamed), i, name);
    }
  return renamed;
}

/* Returns the key and the value of the chip @item, or NULL if it is none. */
char **
read_chip (QuoScene *scene, guint item)
{
  const char *title = quo_scene_get_label (scene, item);

  if (quo_scene_item (scene, item)->landmark != QUO_LANDMARK_CHIP
      || quo_scene_item (scene, item)->continues_mark
      || quo_scene_get_style (scene, item) != QUO_STYLE_SOLID || title == NULL
      || strstr (title, " = ") == NULL)
    return NULL;
  return g_strsplit (title, " = ", 2);
}

/* Drawn arrows lead from a write to each node that stores its value, and arrive in time. */
static void
check_route (QuoTrace *trace, QuoScene *scene, const guint16 *drawn, const QuoTraceCall *write)
{
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  g_autofree guint32 *reached = g_new (guint32, n);

  for (guint i = 0; i < n; i++)
    reached[i] = i == write->client ? write->call : QUO_NO_EVENT;
  for (guint32 i = write->call; i < quo_trace_length (trace); i++)
    {
      guint32 send = quo_trace_cause (trace, i);

      if (quo_trace_kind (trace, i) == QUO_EVENT_DELIVER && drawn[send] != 0
          && reached[quo_trace_node (trace, send)] < send)
        reached[quo_trace_node (trace, i)] = MIN (i, reached[quo_trace_node (trace, i)]);
    }
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      g_auto (GStrv) chip = read_chip (scene, i);
      guint32 event = event_of (scene, i);

      if (chip != NULL && event != QUO_NO_EVENT && reached[quo_trace_node (trace, event)] > event
          && g_str_equal (chip[0], quo_trace_name (trace, write->key))
          && g_str_equal (chip[1], quo_trace_name (trace, write->argument)))
        g_error ("no arrows bring %s = %s to event %u", chip[0], chip[1], event);
    }
}

static guint
count_equal_writes (QuoRun *run, const QuoTraceCall *write)
{
  QuoTraceCall call;
  guint n = 0;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    n += quo_trace_kind (quo_run_trace (run), i) == QUO_EVENT_INVOKE
         && quo_trace_call (quo_run_index (run), i, &call) && call.key == write->key
         && call.argument == write->argument;
  return n;
}

/* A value has a known origin if it occurs once in the scenario's @text, and no increment computes it too. */
void
check_routes (QuoRun *run, QuoScene *scene, const char *text)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autofree guint16 *drawn = find_drawn (run, &scene, 1);
  QuoTraceCall call;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_INVOKE
        && quo_trace_call (quo_run_index (run), i, &call) && call.kind == QUO_OP_WRITE)
      {
        const char *value = quo_trace_name (trace, call.argument);

        if (strstr (text, value) != NULL && strstr (text, value) == g_strrstr (text, value)
            && count_equal_writes (run, &call) == 1)
          check_route (trace, scene, drawn, &call);
      }
}

static gboolean
read_bar (QuoRun *run, QuoScene *scene, guint item, QuoTraceCall *ret_call)
{
  guint32 event = event_of (scene, item);

  return quo_trace_kind (quo_run_trace (run), event) == QUO_EVENT_INVOKE
         && quo_trace_call (quo_run_index (run), event, ret_call);
}

/* Whether the rectangles @one and @other show successive operations, or successive values of one
 * key on one lane. */
static gboolean
precedes (QuoRun *run, QuoScene *scene, guint one, guint other)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 early = event_of (scene, one), late = event_of (scene, other);
  QuoTraceCall first, second;

  if (early >= late)
    return FALSE;
  if (read_bar (run, scene, one, &first) && read_bar (run, scene, other, &second))
    return first.end < second.call
           && quo_trace_time (trace, first.end) < quo_trace_time (trace, second.call);
  if (quo_trace_node (trace, early) != quo_trace_node (trace, late))
    return FALSE;

  g_auto (GStrv) old = read_chip (scene, one), new = read_chip (scene, other);

  return old != NULL && new != NULL &&g_str_equal (old[0], new[0]);
}

static gboolean
is_mark (QuoScene *scene, guint item)
{
  return quo_scene_get_primitive (scene, item) == QUO_PRIMITIVE_RECTANGLE
         && event_of (scene, item) != QUO_NO_EVENT;
}

/* A row begins with the names of its lanes. */
static gboolean
is_lane_name (QuoScene *scene, guint item)
{
  return quo_scene_item (scene, item)->align == QUO_ALIGN_END
         && quo_thing_kind (quo_scene_get_id (scene, item)) == QUO_THING_PARTICIPANT;
}

static void
check_pair (QuoRun *run, QuoScene *scene, guint one, guint other)
{
  QuoBox box = quo_scene_get_bounds (scene, one);

  if (box.x + box.width > quo_scene_get_bounds (scene, other).x + 1
      && precedes (run, scene, one, other))
    g_error ("the marks of events %u and %u look concurrent", event_of (scene, one),
             event_of (scene, other));
}

/* Within a row, what has ended stands wholly to the left of what follows it. */
void
check_order (QuoRun *run, QuoScene *scene)
{
  guint n = quo_scene_get_n_items (scene);

  for (guint i = 0; i < n; i++)
    for (guint j = i + 1; is_mark (scene, i) && j < n && !is_lane_name (scene, j); j++)
      if (is_mark (scene, j))
        {
          check_pair (run, scene, i, j);
          check_pair (run, scene, j, i);
        }
}
