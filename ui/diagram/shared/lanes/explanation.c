/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/lanes/explanation.h"

#include "base/each.h"
#include "diagram/classes-private.h"
#include "diagram/shared/captions/captions.h"
#include "story/figure/phases.h"

/* Finding the reasons repeats the simulation, which must not delay a frame noticeably. */
#define WINDOW_EVENTS_MAX  5000
#define PICTURE_EVENTS_MAX 50000

/* Whether @view shows a simulation that is complete, and may reveal how it ends. If the explanation
 * @is_needed to choose what a picture draws, the length of the run does not matter. */
gboolean
quo_lane_explanation_is_offered (QuoRun *run, const QuoView *view, gboolean is_needed)
{
  QuoScenario *scenario = quo_run_scenario (run);

  if (scenario == NULL || view->content.hides_future || view->content.is_overview
      || quo_view_is_filtered (view))
    return FALSE;
  if (view->content.is_picture)
    return quo_run_n_events (run) <= PICTURE_EVENTS_MAX || is_needed;

  gboolean awaits_verdict
    = view->content.model > 0 && view->content.never_checks && view->content.verdicts == NULL;

  return quo_run_n_events (run) <= WINDOW_EVENTS_MAX && !awaits_verdict
         && quo_scenario_until (scenario) != QUO_TIME_NEVER;
}

static QuoStoryRequest
make_request (const QuoView *view, gboolean is_narrated)
{
  return (QuoStoryRequest){ .from = view->content.from,
                            .to = view->content.to,
                            .model = view->content.model,
                            .verdicts = view->content.model > 0 ? view->content.verdicts : NULL,
                            .is_bare = !is_narrated,
                            .hides_verdict = !quo_view_shows (view, QUO_FIGURE_VERDICT) };
}

/* Returns the step before the period in which its first phase began, or QUO_NO_EVENT. */
static guint32
find_earlier_start (const QuoStory *story)
{
  g_autoptr (GArray) phases = quo_story_find_phases (story);
  guint32 step = phases->len > 0 ? g_array_index (phases, QuoStoryPhase, 0).event : QUO_NO_EVENT;

  return step < story->first ? step : QUO_NO_EVENT;
}

/* A phase begins with the first message of a node. What causes that belongs to the phase before. */
static guint32
find_phase_start (QuoTrace *trace, const QuoStory *story, const QuoStoryBeat *beat)
{
  guint32 earlier = beat == QUO_STORY_BEAT (story, 0) ? find_earlier_start (story) : QUO_NO_EVENT;

  if (earlier != QUO_NO_EVENT)
    return earlier;
  for (guint32 i = beat->first; i < beat->end; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND
        && quo_trace_node (trace, i) < quo_trace_n_nodes (trace)
        && quo_story_lookup (story, i) != NULL)
      return i;
  return MIN (beat->first, quo_trace_length (trace) - 1);
}

static void
add_heading (QuoLaneExplanation *self, guint nth, guint32 event, int step)
{
  g_autofree char *text = quo_caption_beat (self->story, nth);

  if (*text == '\0')
    return;

  QuoLaneHeading heading = { event, step, g_steal_pointer (&text) };

  g_array_append_val (self->headings, heading);
}

/* The headings of an excerpt would seem to cover the rest of the run too. */
static void
find_headings (QuoLaneExplanation *self)
{
  const QuoStory *story = self->story;
  QuoTrace *trace = quo_run_trace (story->run);
  guint n_captions = 0;

  quo_each (const QuoStoryBeat, beat, story->beats)
    n_captions += beat->claims->len;
  /* A longer narration stands in the margin. */
  self->has_captions = n_captions > 0 && n_captions <= QUO_HEADINGS_MAX
                       && n_captions == quo_scenario_n_story (quo_run_scenario (story->run));
  for (guint i = 0; i < story->beats->len; i++)
    {
      const QuoStoryBeat *beat = QUO_STORY_BEAT (story, i);
      guint32 first = MIN (beat->first, quo_trace_length (trace) - 1);

      if (beat->claims->len == 0 && story->is_short)
        add_heading (self, i, find_phase_start (trace, story, beat), -1);
      else if (beat->claims->len > 0 && self->has_captions)
        add_heading (self, i, first, (int) QUO_BEAT_CLAIM (beat, 0)->step);
    }
}

/* The result is valid until @run grows. It takes over what @previous has simulated, which is NULL or
 * about the same run. */
QuoLaneExplanation *
quo_lane_explanation_new (QuoRun *run,
                          const QuoView *view,
                          gboolean is_narrated,
                          QuoLaneExplanation *previous)
{
  QuoLaneExplanation *self = g_new0 (QuoLaneExplanation, 1);

  if (previous != NULL)
    self->reader = g_steal_pointer (&previous->reader);
  self->request = make_request (view, is_narrated);
  if (self->request.verdicts != NULL)
    quo_verdicts_ref (self->request.verdicts);
  self->depth = MIN (quo_run_answer (run)->depth, QUO_DEPTH_CAUSE);
  self->story = quo_story_new (run, &self->request);
  self->headings = g_array_new (FALSE, FALSE, sizeof (QuoLaneHeading));
  find_headings (self);
  if (view->interaction.frozen == NULL || view->interaction.thaw > 0)
    {
      self->reasons = quo_story_read_reasons (self->story, &self->reader);
      self->emphasis = quo_emphasis_new (self->story, self->reasons);
    }
  return self;
}

gboolean
quo_lane_explanation_is_current (const QuoLaneExplanation *self,
                                 const QuoView *view,
                                 gboolean is_narrated)
{
  QuoStoryRequest old = self->request, now = make_request (view, is_narrated);
  gboolean is_same = old.from == now.from && old.to == now.to && old.model == now.model
                     && old.verdicts == now.verdicts && old.is_bare == now.is_bare
                     && old.hides_verdict == now.hides_verdict;

  if (!is_same || (view->interaction.frozen != NULL && view->interaction.thaw == 0))
    return is_same;
  return self->reasons != NULL
         && (self->depth == QUO_DEPTH_CAUSE
             || self->depth == quo_run_answer (self->story->run)->depth);
}

/* Whether the value of @chip is emphasised. @self may be NULL. */
gboolean
quo_lane_explanation_stresses (const QuoLaneExplanation *self, const QuoLaneChip *chip)
{
  if (self == NULL || self->emphasis == NULL)
    return FALSE;
  /* Only a short story begins with the same values as the diagram. */
  return (chip->event != QUO_NO_EVENT || self->story->is_short)
         && quo_emphasis_has_value (self->emphasis, chip->node, chip->key, chip->event);
}

void
quo_lane_explanation_free (QuoLaneExplanation *self)
{
  quo_each (QuoLaneHeading, heading, self->headings)
    g_free (heading->text);
  g_array_unref (self->headings);
  g_clear_pointer (&self->emphasis, quo_emphasis_free);
  g_clear_pointer (&self->reasons, g_array_unref);
  g_clear_pointer (&self->reader, quo_brief_reader_free);
  quo_story_free (self->story);
  g_clear_pointer (&self->request.verdicts, quo_verdicts_unref);
  g_free (self);
}
