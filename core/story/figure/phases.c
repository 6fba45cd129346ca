/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/figure/phases.h"

#include "base/each.h"
#include "base/gettext.h"
#include "protocol/commentary.h"
#include "run/index.h"
#include "trace/notes.h"
#include "trace/scan.h"

/* More phases would be repetition instead of structure. */
#define PHASES_MAX 8

/* One phase of one round. */
typedef struct
{
  const QuoPhaseSpec *spec;
  gint64 round;
  guint opener;       /* the node that began the round */
  guint32 first;      /* the step that begins the phase */
  guint32 last;       /* the end of its last drawn message */
  gboolean is_shared; /* another round begins during it, and gets no further */
} PhaseSpan;

typedef struct
{
  const QuoStory *story;
  QuoTrace *trace;
  const QuoPhaseSpec *specs;
  QuoMap reached; /* from each round with a drawn message to the number of its latest phase */
  GArray *spans;  /* PhaseSpan */
  gboolean has_overlap;
} PhaseSearch;

static PhaseSpan *
latest_span (const PhaseSearch *self)
{
  return self->spans->len > 0 ? &g_array_index (self->spans, PhaseSpan, self->spans->len - 1)
                              : NULL;
}

static const QuoPhaseSpec *
phase_of_message (const PhaseSearch *self, const QuoEvent *send)
{
  const char *id = quo_declaration_message (quo_trace_declaration (self->trace), send->what)->id;

  for (const QuoPhaseSpec *spec = self->specs; spec->title != NULL; spec++)
    if (g_strv_contains (spec->messages, id))
      return spec;
  return NULL;
}

/* A late message of an earlier phase does not take its round back. */
static void
enter (PhaseSearch *self, const QuoPhaseSpec *spec, gint64 round, guint32 event)
{
  gint64 number = spec - self->specs + 1, reached = quo_map_get (&self->reached, round);
  const PhaseSpan *latest = latest_span (self);
  gboolean continues = latest != NULL && latest->round == round;

  if (!quo_map_contains (&self->reached, round) || number <= reached)
    return;

  PhaseSpan span = { spec, round, continues ? latest->opener : quo_trace_node (self->trace, event),
                     quo_event_origin (self->trace, event), event };

  self->has_overlap |= reached > 0 && !continues;
  quo_map_set (&self->reached, round, number);
  g_array_append_val (self->spans, span);
}

/* @round sends a drawn message. If it is undecided, a later round must not take over its heading. */
static void
return_to_round (PhaseSearch *self, gint64 round)
{
  guint n = self->spans->len;
  gint64 reached = quo_map_get (&self->reached, round);

  g_assert (n > 0 && reached > 0);
  if (g_array_index (self->spans, PhaseSpan, n - 1).round == round
      || self->specs[reached - 1].is_decision)
    return;
  if (n > 1 && g_array_index (self->spans, PhaseSpan, n - 2).round == round)
    {
      g_array_set_size (self->spans, n - 1);
      g_array_index (self->spans, PhaseSpan, n - 2).is_shared = TRUE;
    }
  else if (!g_array_index (self->spans, PhaseSpan, n - 1).is_shared)
    self->has_overlap = TRUE;
}

static void
read_message (PhaseSearch *self, guint32 event)
{
  QuoEvent send;

  quo_trace_read (self->trace, event, &send);

  const QuoPhaseSpec *spec = phase_of_message (self, &send);

  if (spec == NULL)
    return;
  enter (self, spec, send.values[0], event);
  if (self->spans->len == 0 || quo_story_lookup (self->story, event) == NULL)
    return;
  return_to_round (self, send.values[0]);

  PhaseSpan *latest = &g_array_index (self->spans, PhaseSpan, self->spans->len - 1);

  latest->last = MAX (latest->last, send.peer != QUO_NO_EVENT ? send.peer : event);
}

static void
read_note (PhaseSearch *self, guint32 event)
{
  const PhaseSpan *latest = latest_span (self);
  QuoNote note;
  QuoMeaning meaning = quo_trace_note (self->trace, event, &note);

  if ((meaning != QUO_MEANS_COMMITTED && meaning != QUO_MEANS_ABORTED) || latest == NULL
      || latest->opener != note.node)
    return;
  for (const QuoPhaseSpec *spec = self->specs; spec->title != NULL; spec++)
    if (spec->is_decision)
      enter (self, spec, note.number, event);
}

static void
find_spans (PhaseSearch *self)
{
  QuoEvent send;

  quo_each (const QuoStoryEvent, drawn, self->story->events)
    {
      quo_trace_read (self->trace, drawn->event, &send);
      if (send.kind == QUO_EVENT_SEND && phase_of_message (self, &send) != NULL)
        quo_map_set (&self->reached, send.values[0], 0);
    }
  /* A message in flight at the start of the period belongs to its first phase. */
  quo_each (const QuoStoryEvent, drawn, self->story->events)
    if (drawn->event < self->story->first
        && quo_trace_kind (self->trace, drawn->event) == QUO_EVENT_SEND)
      read_message (self, drawn->event);
  for (guint32 i = self->story->first; i < self->story->end && self->spans->len <= PHASES_MAX; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND)
      read_message (self, i);
    else if (quo_trace_kind (self->trace, i) == QUO_EVENT_NOTE)
      read_note (self, i);
}

/* A phase includes the call of the operation that begins it, unless that precedes @from. */
static guint32
find_opening (const PhaseSearch *self, const PhaseSpan *span, guint32 from)
{
  QuoFlight request;

  if (quo_trace_flight (quo_run_index (self->story->run), span->first, &request)
      && request.is_request && request.operation >= from)
    return MIN (request.operation, span->first);
  return span->first;
}

/* Takes @title. The first phase begins with the period, and one without any step is replaced. */
static void
add_phase (const PhaseSearch *self, GArray *phases, guint32 first, char *title)
{
  while (phases->len > 0 && g_array_index (phases, QuoStoryPhase, phases->len - 1).first >= first)
    g_array_remove_index (phases, phases->len - 1);

  QuoStoryPhase phase = { phases->len > 0 ? first : self->story->first, title, QUO_NO_EVENT };

  g_array_append_val (phases, phase);
}

/* An operation between two rounds belongs to neither. */
static void
add_gap (const PhaseSearch *self, GArray *phases, guint32 from, guint32 end)
{
  quo_each (const QuoStoryEvent, drawn, self->story->events)
    if (drawn->event >= from && drawn->event < end
        && quo_trace_kind (self->trace, drawn->event) == QUO_EVENT_INVOKE)
      {
        add_phase (self, phases, drawn->event, g_strdup (""));
        return;
      }
}

static char *
make_title (const PhaseSpan *span, gboolean names_round)
{
  GString *title
    = g_string_new (_ (names_round ? span->spec->title_with_round : span->spec->title));
  g_autofree char *round = g_strdup_printf ("%" G_GINT64_FORMAT, span->round);

  g_string_replace (title, "{round}", round, 1);
  return g_string_free (title, FALSE);
}

static void
add_phases (const PhaseSearch *self, GArray *phases)
{
  const PhaseSpan *previous = NULL;
  guint32 from = self->story->first;

  quo_each (const PhaseSpan, span, self->spans)
    {
      gboolean opens_round = previous == NULL || previous->round != span->round;
      guint32 first = find_opening (self, span, from);

      if (opens_round)
        add_gap (self, phases, from, first);
      add_phase (self, phases, first,
                 make_title (span, span->is_shared || (opens_round && self->reached.len > 1)));
      g_array_index (phases, QuoStoryPhase, phases->len - 1).event = span->first;
      previous = span;
      from = span->last + 1;
    }
  if (previous != NULL)
    add_gap (self, phases, from, self->story->end);
}

static void
clear_phase (gpointer phase)
{
  g_free (((QuoStoryPhase *) phase)->title);
}

/**
 * quo_story_find_phases:
 * @story: has its period and its events
 *
 * Rounds that overlap have no phases, because a heading would be false for one of them.
 *
 * Returns: (transfer full): the QuoStoryPhase that divide the period, or none
 */
GArray *
quo_story_find_phases (const QuoStory *story)
{
  QuoTrace *trace = quo_run_trace (story->run);
  GArray *phases = g_array_new (FALSE, FALSE, sizeof (QuoStoryPhase));
  g_autoptr (GArray) spans = g_array_new (FALSE, FALSE, sizeof (PhaseSpan));
  PhaseSearch self
    = { story, trace, quo_commentary_of (quo_trace_declaration (trace))->phases, .spans = spans };

  g_array_set_clear_func (phases, clear_phase);
  if (self.specs == NULL)
    return phases;
  find_spans (&self);
  if (!self.has_overlap && spans->len <= PHASES_MAX)
    add_phases (&self, phases);
  quo_map_clear (&self.reached);
  return phases;
}
