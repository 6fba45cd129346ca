/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Divides a run into beats: the steps of its narration, or else its turning points. */

#include "diagram/figure/story.h"

#include "diagram/figure/figure.h"
#include "diagram/figure/sentences.h"
#include "sim/describe.h"

#include <glib/gi18n-lib.h>

/* Without narration, this many beats are kept on each side of the decisive event. */
#define BEATS_AROUND 24

/* Only so many events of a narration step can be drawn. */
#define BEAT_EVENTS_MAX 256

/* An event that deserves a caption. */
typedef struct
{
  guint32 end;
  guint32 event;
  gboolean is_leadership;
} Headline;

/* Returns the event that stands for @event in a figure: the send of a message, the call of an
 * operation, or @event itself. */
guint32
quo_story_anchor (const QuoStory *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  guint32 cause = quo_trace_cause (self->trace, event);

  if ((kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE) && cause != QUO_NO_EVENT)
    return cause;
  return kind == QUO_EVENT_RETURN ? quo_relevance_exchange (self->levels, event) : event;
}

/* Returns the step during which @event happens. The events of one step share a position. */
guint32
quo_story_moment (const QuoStory *self, guint32 event)
{
  for (;;)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, event);
      guint32 cause = quo_trace_cause (self->trace, event);

      if (cause == QUO_NO_EVENT
          || (kind != QUO_EVENT_SEND && kind != QUO_EVENT_NOTE && kind != QUO_EVENT_VIOLATION
              && kind != QUO_EVENT_RETURN && kind != QUO_EVENT_FALLBACK)
          || quo_trace_node (self->trace, cause) != quo_trace_node (self->trace, event)
          || quo_trace_time (self->trace, cause) != quo_trace_time (self->trace, event)
          || (kind == QUO_EVENT_RETURN && quo_trace_kind (self->trace, cause) == QUO_EVENT_INVOKE))
        return event;
      event = cause;
    }
}

gboolean
quo_story_is_fault (const QuoStory *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  return kind == QUO_EVENT_CRASH || kind == QUO_EVENT_RESTART || kind == QUO_EVENT_PAUSE
         || kind == QUO_EVENT_RESUME || kind == QUO_EVENT_LINKS || kind == QUO_EVENT_SKEW
         || kind == QUO_EVENT_DISK_LOST;
}

static void
clear_beat (gpointer data)
{
  QuoBeat *beat = data;

  g_free (beat->text);
  g_free (beat->brief);
  g_array_unref (beat->events);
}

static QuoBeat *
add_beat (QuoStory *self, guint32 end, const char *text)
{
  g_auto (GStrv) sentences = quo_figure_split_sentences (text);
  QuoBeat beat = {
    .end = end,
    .text = g_strdup (text),
    .brief = g_strdup (sentences[0] != NULL ? sentences[0] : text),
    .events = g_array_new (FALSE, FALSE, sizeof (guint32)),
  };

  g_array_append_val (self->beats, beat);
  return quo_story_beat (self, self->beats->len - 1);
}

static void
add_event (QuoStory *self, QuoBeat *beat, guint32 event)
{
  guint32 anchor = quo_story_anchor (self, event);

  if (beat->events->len == BEAT_EVENTS_MAX || anchor < self->first)
    return;
  for (guint i = 0; i < beat->events->len; i++)
    if (g_array_index (beat->events, guint32, i) == anchor)
      return;
  g_array_append_val (beat->events, anchor);
  beat->is_fault |= quo_story_is_fault (self, anchor);
}

static gboolean
is_scripted_call (const QuoStory *self, guint32 event)
{
  guint32 cause = quo_trace_cause (self->trace, event);

  return quo_trace_kind (self->trace, event) == QUO_EVENT_INVOKE && cause != QUO_NO_EVENT
         && quo_trace_kind (self->trace, cause) == QUO_EVENT_ACTION;
}

/* A step at time 0 introduces the cast, and a question asks about the step after it. */
static void
add_narration (QuoStory *self)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  g_autoptr (GArray) in_flight = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 from = self->first;

  for (guint nth = 0; nth < quo_scenario_n_story (scenario); nth++)
    {
      const QuoStoryStep *step = quo_scenario_story (scenario, nth);
      guint32 end = quo_trace_find (self->trace, step->at);

      if (step->at == 0 || step->question.kind != QUO_ASK_NOTHING || step->at < self->view->from
          || (self->view->to > 0 && step->at > self->view->to)
          || step->at > quo_run_end (self->run))
        continue;

      g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (self->run, nth);
      QuoBeat *beat = add_beat (self, end, step->text);

      g_array_set_size (in_flight, 0);
      if (from < quo_trace_length (self->trace))
        quo_trace_index_crossing (self->index, from, in_flight);
      for (guint i = 0; i < in_flight->len; i++)
        if (quo_relevance_level (levels, g_array_index (in_flight, guint32, i))
            == QUO_LEVEL_SUBJECT)
          add_event (self, beat, g_array_index (in_flight, guint32, i));
      for (guint32 i = from; i < end; i++)
        if (quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT
            || ((quo_story_is_fault (self, i) || is_scripted_call (self, i))
                && quo_relevance_level (self->levels, i) == QUO_LEVEL_SUBJECT))
          add_event (self, beat, i);
      from = MAX (from, end);
    }
}

/* Returns the event after the one at which @anchor is complete. */
static guint32
find_end (const QuoStory *self, guint32 anchor)
{
  QuoEventKind kind = quo_trace_kind (self->trace, anchor);
  guint32 peer = kind == QUO_EVENT_INVOKE || kind == QUO_EVENT_SEND
                   ? quo_trace_peer (self->trace, anchor)
                   : QUO_NO_EVENT;

  return (peer < self->end ? peer : anchor) + 1;
}

static gboolean
is_headline (const QuoStory *self, guint32 index)
{
  QuoEvent event;

  quo_trace_read (self->trace, index, &event);
  if (event.kind == QUO_EVENT_NOTE)
    {
      const QuoNoteSpec *note = &self->palette->declaration->notes[event.what];

      return note->tone == QUO_TONE_WARN || note->tone == QUO_TONE_BAD
             || (note->is_notable && quo_trace_n_clients (self->trace) == 0);
    }
  return quo_story_is_fault (self, index) || event.kind == QUO_EVENT_INVOKE
         || event.kind == QUO_EVENT_VIOLATION || event.kind == QUO_EVENT_COMMAND
         || event.kind == QUO_EVENT_BREAKER;
}

static void
add_headline (const QuoStory *self, GArray *headlines, guint32 event, gboolean is_leadership)
{
  Headline headline = { find_end (self, event), event, is_leadership };

  g_array_append_val (headlines, headline);
}

static void
add_leaderships (const QuoStory *self, GArray *headlines)
{
  for (guint node = 0; node < quo_trace_n_nodes (self->trace); node++)
    {
      guint n;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, self->end, &n);

      for (guint i = 0; i < n; i++)
        if (spans[i].event >= self->first && spans[i].event < self->end
            && quo_trace_time (self->trace, spans[i].event) > 0
            && quo_palette_is_leading (self->palette, spans[i].role)
            && spans[i].life == QUO_LIFE_UP
            && (i == 0 || !quo_palette_is_leading (self->palette, spans[i - 1].role)))
          add_headline (self, headlines, spans[i].event, TRUE);
    }
}

/* A run in which nothing stands out is told by the first message of each exchange. */
static void
add_exchanges (const QuoStory *self, GArray *headlines, QuoLevel lowest)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  for (guint32 i = self->first; i < self->end && headlines->len < BEATS_AROUND; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND
        && quo_relevance_level (self->levels, i) >= lowest
        && g_hash_table_add (seen, GUINT_TO_POINTER (quo_relevance_exchange (self->levels, i))))
      add_headline (self, headlines, i, FALSE);
}

static int
compare_headlines (gconstpointer a, gconstpointer b)
{
  const Headline *one = a, *other = b;

  if (one->end != other->end)
    return one->end < other->end ? -1 : 1;
  return other->is_leadership - one->is_leadership;
}

static gboolean
is_essential (const QuoStory *self, guint32 event)
{
  for (guint i = 0; i < self->essential->len; i++)
    if (g_array_index (self->essential, guint32, i) == event)
      return TRUE;
  return FALSE;
}

static GArray *
find_headlines (const QuoStory *self)
{
  GArray *headlines = g_array_new (FALSE, FALSE, sizeof (Headline));

  for (guint i = 0; i < self->subject->len; i++)
    {
      guint32 event = g_array_index (self->subject, guint32, i);

      if (is_headline (self, event) && !is_essential (self, event))
        add_headline (self, headlines, event, FALSE);
    }
  for (guint i = 0; i < self->essential->len; i++)
    if (is_headline (self, g_array_index (self->essential, guint32, i)))
      add_headline (self, headlines, g_array_index (self->essential, guint32, i), FALSE);
  add_leaderships (self, headlines);
  if (headlines->len == 0)
    add_exchanges (self, headlines, QUO_LEVEL_CONTEXT);
  if (headlines->len == 0)
    add_exchanges (self, headlines, QUO_LEVEL_ROUTINE);
  g_array_sort (headlines, compare_headlines);
  return headlines;
}

static char *
headline_text (const QuoStory *self, const Headline *headline)
{
  if (!headline->is_leadership)
    return quo_figure_event_sentence (self->trace, headline->event);

  guint node = quo_trace_node (self->trace, headline->event);
  QuoRoleSpan span = quo_trace_index_span_at (self->index, node, headline->event + 1);
  char buffer[32];

  /* Translators: a node and a role, as in “S1 becomes leader.” */
  return g_strdup_printf (_ ("%s becomes %s."), quo_trace_label (self->trace, node, buffer),
                          quo_palette_role_id (self->palette, span.role));
}

/* Whether the beat before says the same: a note on a change of leader, or one more link of a
 * cut. */
static gboolean
repeats (const QuoStory *self, const Headline *before, const Headline *headline)
{
  if (quo_trace_kind (self->trace, headline->event) == QUO_EVENT_NOTE)
    return quo_story_moment (self, before->event) == quo_story_moment (self, headline->event);
  return quo_trace_kind (self->trace, headline->event) == QUO_EVENT_LINKS
         && quo_trace_kind (self->trace, before->event) == QUO_EVENT_LINKS
         && quo_trace_cause (self->trace, before->event)
              == quo_trace_cause (self->trace, headline->event)
         && quo_trace_time (self->trace, before->event)
              == quo_trace_time (self->trace, headline->event);
}

static void
add_turning_points (QuoStory *self)
{
  g_autoptr (GArray) headlines = find_headlines (self);
  const Headline *all = (const Headline *) (gpointer) headlines->data;
  guint middle = 0;

  if (self->problem != NULL)
    while (middle < headlines->len && all[middle].end <= self->problem->event)
      middle++;
  else
    while (middle < headlines->len && !quo_story_is_fault (self, all[middle].event))
      middle++;
  if (middle == headlines->len && self->problem == NULL)
    middle = 0;
  for (guint i = 0; i < headlines->len; i++)
    {
      if ((i + BEATS_AROUND < middle || i > middle + BEATS_AROUND)
          && !is_essential (self, all[i].event))
        continue;
      if (i > 0 && repeats (self, &all[i - 1], &all[i]))
        continue;

      g_autofree char *text = headline_text (self, &all[i]);

      add_event (self, add_beat (self, all[i].end, text), all[i].event);
    }
}

static void
add_essential (QuoStory *self, guint32 event)
{
  guint32 anchor = event < self->end ? quo_story_anchor (self, event) : QUO_NO_EVENT;

  if (anchor >= self->first && anchor < self->end && !is_essential (self, anchor))
    g_array_append_val (self->essential, anchor);
}

static void
find_violation (QuoStory *self)
{
  const QuoProblems *problems = self->view->problems;

  if (!quo_view_shows (self->view, QUO_FIGURE_VERDICT))
    return;
  self->problem = quo_figure_problem (self->run, self->view);
  if (self->problem != NULL
      && (self->problem->event < self->first || self->problem->event >= self->end))
    self->problem = NULL;
  if (self->problem == NULL)
    return;
  add_essential (self, self->problem->event);
  add_essential (self, self->problem->invoke);
  for (guint i = 0; i < self->problem->related->len && i < BEATS_AROUND; i++)
    add_essential (self, g_array_index (self->problem->related, guint32, i));
  for (guint i = 0; i < quo_problems_count (problems); i++)
    if (quo_problems_nth (problems, i)->is_cause)
      {
        add_essential (self, quo_problems_nth (problems, i)->event);
        break;
      }
}

static guint
beat_at (const QuoStory *self, guint32 event)
{
  guint nth = 0;

  while (nth + 1 < self->beats->len && quo_story_beat (self, nth)->end <= event)
    nth++;
  return nth;
}

static gboolean
is_eventful (const QuoStory *self, const QuoBeat *beat)
{
  for (guint i = 0; i < beat->events->len; i++)
    {
      QuoEvent event;

      quo_trace_read (self->trace, g_array_index (beat->events, guint32, i), &event);
      if (event.kind == QUO_EVENT_SEND && event.peer != QUO_NO_EVENT
          && quo_trace_kind (self->trace, event.peer) == QUO_EVENT_LOSE)
        return TRUE;
    }
  return beat->is_fault;
}

/* The decisive beat has the violation, or else the first fault or loss. */
static void
find_decisive (QuoStory *self)
{
  for (guint i = 0; i < self->essential->len; i++)
    {
      guint32 event = g_array_index (self->essential, guint32, i);
      gboolean is_call = quo_trace_kind (self->trace, event) == QUO_EVENT_INVOKE;
      guint32 at = is_call && !self->is_narrated ? find_end (self, event) - 1 : event;
      QuoBeat *beat = quo_story_beat (self, beat_at (self, at));

      add_event (self, beat, event);
      beat->is_essential = TRUE;
    }
  if (self->problem != NULL)
    {
      self->decisive = beat_at (self, self->problem->event);
      quo_story_beat (self, self->decisive)->is_wrong = TRUE;
      return;
    }
  while (self->decisive < self->beats->len
         && !is_eventful (self, quo_story_beat (self, self->decisive)))
    self->decisive++;
  if (self->decisive == self->beats->len)
    self->decisive = 0;
}

void
quo_story_init (QuoStory *self,
                QuoRun *run,
                QuoTraceIndex *index,
                QuoMetrics *metrics,
                const QuoView *view)
{
  QuoTrace *trace = quo_run_trace (run);

  *self = (QuoStory){
    .run = run,
    .trace = trace,
    .index = index,
    .palette = quo_trace_index_palette (index),
    .metrics = metrics,
    .view = view,
    .levels = quo_view_relevance (view, run),
    .first = view->from > 0 ? quo_trace_find (trace, view->from - 1) : 0,
    .end = view->to > 0 ? quo_trace_find (trace, view->to) : quo_trace_length (trace),
    .subject = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .essential = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .beats = g_array_new (FALSE, FALSE, sizeof (QuoBeat)),
    .widths = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
  };
  g_array_set_clear_func (self->beats, clear_beat);
  for (guint32 i = self->first; i < self->end; i++)
    if (quo_relevance_level (self->levels, i) == QUO_LEVEL_SUBJECT
        && quo_story_anchor (self, i) == i)
      g_array_append_val (self->subject, i);
  find_violation (self);
  if (quo_figure_is_narrated (run))
    add_narration (self);
  self->is_narrated = self->beats->len > 0;
  if (!self->is_narrated)
    add_turning_points (self);
  if (self->beats->len > 0)
    find_decisive (self);
}

void
quo_story_clear (QuoStory *self)
{
  g_clear_pointer (&self->subject, g_array_unref);
  g_clear_pointer (&self->essential, g_array_unref);
  g_clear_pointer (&self->beats, g_array_unref);
  g_clear_pointer (&self->widths, g_hash_table_unref);
}
