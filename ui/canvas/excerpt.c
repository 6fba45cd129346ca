/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds periods to the excerpt of a figure. They are kept as times, so that they outlast edits. Their
 * events and the edited ones are the view's expanded events, which an export takes too. */

#include "canvas/excerpt.h"
#include "base/each.h"
#include "canvas/viewport/viewport.h"
#include "document/fit.h"
#include "document/pending.h"
#include "document/script.h"

/* So many messages are added by unfolding, and by going to a time or an action. */
#define UNFOLDED_MESSAGES 24
#define VISITED_MESSAGES  8

/* These keep the layout quick. The oldest period yields to a new one. */
#define PERIODS_MAX       8
#define PERIOD_EVENTS_MAX 120

/* The playhead must rest this long, so that dragging the slider lays out nothing. */
#define SEEK_MS 200

struct _QuoUnfolding
{
  QuoCanvas *canvas;
  GArray *added;    /* of QuoDrawnPeriod, the oldest first */
  GArray *drawn;    /* likewise, in order; empty unless the figure is an excerpt */
  QuoTime revealed; /* to scroll to after the next layout, or -1 */
  guint refresh_source, seek_source;
};

static void
init (gpointer part, QuoCanvas *canvas)
{
  *(QuoUnfolding *) part
    = (QuoUnfolding){ .canvas = canvas,
                      .added = g_array_new (FALSE, FALSE, sizeof (QuoDrawnPeriod)),
                      .drawn = g_array_new (FALSE, FALSE, sizeof (QuoDrawnPeriod)),
                      .revealed = -1 };
}

static void
clear (gpointer part)
{
  QuoUnfolding *self = part;

  g_clear_handle_id (&self->refresh_source, g_source_remove);
  g_clear_handle_id (&self->seek_source, g_source_remove);
  g_array_unref (self->added);
  g_array_unref (self->drawn);
}

QUO_DEFINE_PART (QuoUnfolding, quo_canvas_unfolding, init, clear)

/* Returns NULL unless the view has a live figure of the document's run, outside a drag. */
static const QuoStory *
get_story (QuoCanvas *canvas)
{
  QuoDocument *document = quo_canvas_document (canvas);
  const QuoView *view = quo_canvas_view (canvas);
  gboolean is_ready = quo_diagram_class_tells_story (quo_canvas_diagram_class (canvas))
                      && document != NULL && quo_canvas_peek_diagram (canvas) != NULL
                      && view->viewport.width > 0
                      && quo_canvas_run (canvas) == quo_document_run (document);

  return is_ready && quo_figure_is_live (view) && !quo_document_is_previewing (document)
           ? quo_figure_view_story (quo_canvas_peek_diagram (canvas), view)
           : NULL;
}

/* The axis breaks between two knots at one place. */
static void
list_drawn (QuoCanvas *canvas, const QuoStory *story, GArray *periods)
{
  g_autoptr (QuoLaneMap) map
    = quo_diagram_map_lanes (quo_canvas_peek_diagram (canvas), quo_canvas_view (canvas));
  const QuoKnot *knots = &g_array_index (map->knots, QuoKnot, 0);
  QuoDrawnPeriod period = { knots[0].time, knots[0].time };

  for (guint i = 1; i < map->knots->len; i++)
    {
      if (knots[i].place <= knots[i - 1].place && knots[i].time > period.to)
        {
          g_array_append_val (periods, period);
          period.from = knots[i].time;
        }
      period.to = knots[i].time;
    }
  if (story->is_excerpt || periods->len > 0)
    g_array_append_val (periods, period);
}

static void
reveal (QuoCanvas *canvas, QuoTime time)
{
  QuoView wanted = *quo_canvas_view (canvas);

  wanted.interaction.time = time;
  if (quo_diagram_follow (quo_canvas_peek_diagram (canvas), &wanted))
    quo_canvas_scroll_to (canvas, wanted.viewport.x, wanted.viewport.y);
}

static gboolean
refresh (gpointer data)
{
  QuoUnfolding *self = data;
  QuoCanvas *canvas = self->canvas;

  self->refresh_source = 0;
  if (quo_canvas_document (canvas) == NULL || quo_canvas_is_laying_out (canvas)
      || quo_document_is_previewing (quo_canvas_document (canvas)))
    return G_SOURCE_REMOVE;

  const QuoStory *story = get_story (canvas);

  g_array_set_size (self->drawn, 0);
  if (story != NULL && (story->is_excerpt || !story->is_short))
    list_drawn (canvas, story, self->drawn);
  if (story != NULL && self->revealed >= 0)
    reveal (canvas, self->revealed);
  self->revealed = -1;
  g_signal_emit_by_name (canvas, "excerpt-changed");
  return G_SOURCE_REMOVE;
}

/* May be called during an allocation, in which the listeners must not change any widget. */
void
quo_unfolding_follow_layout (QuoUnfolding *self)
{
  gboolean matters = quo_diagram_class_tells_story (quo_canvas_diagram_class (self->canvas))
                     || self->drawn->len + self->added->len > 0;

  if (matters && self->refresh_source == 0)
    self->refresh_source = g_idle_add_full (G_PRIORITY_HIGH_IDLE, refresh, self, NULL);
}

static gboolean
has_mark (QuoTrace *trace, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (trace, event);

  return kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE
         || (quo_trace_step (trace, event) == event && quo_script_action_of (trace, event) >= 0);
}

static void
add_events (QuoTrace *trace, const QuoDrawnPeriod *period, GArray *events)
{
  guint32 end = quo_trace_find (trace, period->to);
  guint n_max = events->len + PERIOD_EVENTS_MAX;

  for (guint32 i = quo_trace_find (trace, period->from - 1); i < end && events->len < n_max; i++)
    if (has_mark (trace, i))
      g_array_append_val (events, i);
}

/* To be called before a diagram is made. @run is NULL while a file is opened. */
void
quo_unfolding_adopt_run (QuoUnfolding *self, QuoRun *run)
{
  QuoCanvas *canvas = self->canvas;

  g_clear_handle_id (&self->seek_source, g_source_remove);
  if (run == NULL)
    g_array_set_size (self->added, 0);
  if (run == NULL || quo_run_trace (run) == NULL
      || !quo_diagram_class_tells_story (quo_canvas_diagram_class (canvas)))
    return;
  g_clear_pointer (&quo_canvas_edit_view (canvas)->content.expanded, g_array_unref);
  quo_canvas_edit_view (canvas)->content.expanded = quo_canvas_list_edited (canvas, run);
  quo_each (const QuoDrawnPeriod, period, self->added)
    add_events (quo_run_trace (run), period, quo_canvas_view (canvas)->content.expanded);
}

static void
retell (QuoUnfolding *self)
{
  QuoCanvas *canvas = self->canvas;

  quo_canvas_edit_view (canvas)->interaction.hovered = 0;
  quo_canvas_set_focused (canvas, 0);
  quo_freeze_forget_steady (canvas);
  quo_unfolding_adopt_run (self, quo_document_run (quo_canvas_document (canvas)));
  quo_canvas_remake_diagram (canvas);
}

/* Adds the period from the event @first that has @n messages which @story omits, or ends before @end. */
static void
add_period (QuoUnfolding *self, const QuoStory *story, guint32 first, guint32 end, guint n)
{
  QuoTrace *trace = quo_run_trace (story->run);
  QuoDrawnPeriod period = { quo_trace_time (trace, first), quo_trace_time (trace, first) };

  for (guint32 i = first; i < end && n > 0; i++)
    if (quo_figure_omits_message (story, i))
      {
        period.to = quo_trace_time (trace, i);
        n--;
      }
  if (self->added->len == PERIODS_MAX)
    g_array_remove_index (self->added, 0);
  g_array_append_val (self->added, period);
  self->revealed = period.from;
  retell (self);
}

/* Unfolds the break or the count whose thing has the index @event; see diagram/views/figure/live.h. */
void
quo_unfolding_open (QuoUnfolding *self, guint32 event)
{
  const QuoStory *story = get_story (self->canvas);

  if (story == NULL)
    return;

  gboolean is_count = event >= story->end;
  guint32 first = is_count ? story->first : event, end = story->end;

  while (first < end && !quo_figure_omits_message (story, first))
    first++;
  quo_each (const QuoStoryEvent, told, story->events)
    if (!is_count && told->event > first)
      end = MIN (end, told->event);
  if (first < end)
    add_period (self, story, first, end, UNFOLDED_MESSAGES);
}

static gboolean
has_time (GArray *periods, QuoTime time)
{
  quo_each (const QuoDrawnPeriod, period, periods)
    if (period->from <= time && time <= period->to)
      return TRUE;
  return FALSE;
}

static gboolean
is_left_out (QuoUnfolding *self, QuoTime time)
{
  return self->drawn->len > 0 && !has_time (self->drawn, time) && !has_time (self->added, time);
}

/* The period begins with the last mark before the playhead, so that it includes the playhead. */
static gboolean
on_sought (gpointer data)
{
  QuoUnfolding *self = data;
  QuoCanvas *canvas = self->canvas;
  const QuoView *view = quo_canvas_view (canvas);

  if (quo_canvas_is_laying_out (canvas))
    return G_SOURCE_CONTINUE;

  const QuoStory *story = get_story (canvas);

  self->seek_source = 0;
  if (story == NULL || view->interaction.is_moving || !is_left_out (self, view->interaction.time))
    return G_SOURCE_REMOVE;

  QuoTrace *trace = quo_run_trace (story->run);
  guint32 next = quo_trace_find (trace, view->interaction.time), first = MAX (next, 1) - 1;

  while (first > 0 && !has_mark (trace, first))
    first--;
  if (first < quo_trace_length (trace))
    add_period (self, story, first, quo_trace_length (trace), VISITED_MESSAGES);
  return G_SOURCE_REMOVE;
}

/* The playhead also comes to the two ends of a run by itself, so they add nothing. */
void
quo_unfolding_follow_time (QuoUnfolding *self)
{
  QuoCanvas *canvas = self->canvas;
  const QuoView *view = quo_canvas_view (canvas);
  gboolean is_seek
    = !view->interaction.is_moving && !view->interaction.omits_future
      && view->interaction.frozen == NULL && view->interaction.time > 0
      && view->interaction.time < quo_document_timeline_end (quo_canvas_document (canvas));

  g_clear_handle_id (&self->seek_source, g_source_remove);
  if (is_seek && is_left_out (self, view->interaction.time)
      && quo_canvas_is (canvas, QUO_CANVAS_IS_SHOWN))
    self->seek_source = quo_pending_add_timeout (SEEK_MS, on_sought, self);
}

/* Returns whether no period is about to be added or drawn. */
gboolean
quo_unfolding_is_idle (QuoUnfolding *self)
{
  return self->seek_source == 0 && self->refresh_source == 0;
}

/* Draws the selected action of the script, and scrolls to it. */
void
quo_unfolding_follow_selection (QuoUnfolding *self)
{
  QuoCanvas *canvas = self->canvas;
  guint nth = (guint) quo_thing_index (quo_canvas_selected (canvas));

  if (quo_thing_kind (quo_canvas_selected (canvas)) != QUO_THING_ACTION || self->drawn->len == 0
      || quo_document_is_running (quo_canvas_document (canvas)))
    return;
  quo_canvas_await_layout (canvas);

  const QuoStory *story = get_story (canvas);
  QuoScenario *scenario = story != NULL ? quo_run_scenario (story->run) : NULL;
  guint32 event = scenario != NULL && nth < quo_scenario_n_actions (scenario)
                    ? quo_run_find_action_subject (story->run, nth)
                    : QUO_NO_EVENT;

  if (event == QUO_NO_EVENT)
    return;

  QuoTrace *trace = quo_run_trace (story->run);
  QuoTime time = quo_trace_time (trace, event);

  if (quo_story_lookup (story, event) == NULL && !has_time (self->added, time))
    add_period (self, story, event, quo_trace_length (trace), VISITED_MESSAGES);
  else
    reveal (canvas, time);
}

/* Returns the QuoDrawnPeriod in order, or none unless the view draws an excerpt. */
GArray *
quo_canvas_drawn_periods (QuoCanvas *canvas)
{
  return quo_canvas_unfolding (canvas)->drawn;
}

gboolean
quo_canvas_is_unfolded (QuoCanvas *canvas)
{
  return quo_diagram_class_tells_story (quo_canvas_diagram_class (canvas))
         && quo_canvas_unfolding (canvas)->added->len > 0;
}

/* Removes all periods that were added. */
void
quo_canvas_fold_excerpt (QuoCanvas *canvas)
{
  g_array_set_size (quo_canvas_unfolding (canvas)->added, 0);
  retell (quo_canvas_unfolding (canvas));
}

/* Returns whether @text is drawn, perhaps in several lines. It does not wait for a layout. */
gboolean
quo_canvas_draws_text (QuoCanvas *canvas, const char *text)
{
  if (quo_canvas_is_laying_out (canvas) || !quo_canvas_is (canvas, QUO_CANVAS_IS_SHOWN))
    return FALSE;

  QuoScene *scene = quo_canvas_scene (canvas);
  g_autoptr (GString) all = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      g_string_append_printf (all, "%s ", quo_scene_get_text (scene, i));

  /* This makes no-break spaces plain. */
  g_autofree char *drawn = g_utf8_normalize (all->str, -1, G_NORMALIZE_ALL);
  g_autofree char *sought = g_strstrip (g_utf8_normalize (text, -1, G_NORMALIZE_ALL));

  return strstr (drawn, sought) != NULL;
}
