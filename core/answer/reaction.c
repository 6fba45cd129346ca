/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/reaction.h"

#include "base/sentences.h"
#include "run/algorithm/brief.h"
#include "run/index.h"
#include "sim/results/step-bounds.h"
#include "trace/annotations.h"
#include "trace/fault-spans.h"
#include "trace/flights.h"
#include "trace/moment.h"
#include "trace/notes.h"
#include "trace/text/describe.h"

/* Reading decisions is costly, so a search through more events has only their notes. */
#define BRIEF_EVENTS_MAX 20000

/* A circuit breaker is a client's reaction, and no fault. */
#define INJECTED_FAULTS (QUO_FAULTS_ALL & ~(guint) QUO_FAULT_BREAKER)

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoTraceIndex *index;
  QuoBriefReader *briefs; /* NULL in a long search */
  gboolean has_faults;
} ReactionSearch;

static gboolean
is_exceptional (const ReactionSearch *self, QuoBriefKind kind)
{
  return kind == QUO_BRIEF_BUG || kind == QUO_BRIEF_OBSTACLE
         || (kind == QUO_BRIEF_RECOVERY && self->has_faults);
}

static char *
describe_warning (const ReactionSearch *self, guint32 event)
{
  QuoEvent note;

  quo_trace_read (self->trace, event, &note);

  const QuoNoteSpec *spec = &quo_trace_declaration (self->trace)->notes[note.what];

  if (!spec->is_notable || spec->tone < QUO_TONE_WARN || quo_trace_is_void (self->trace, event))
    return NULL;

  GString *text = g_string_new (NULL);

  quo_describe_participant (self->trace, note.node, text);
  quo_describe_note (self->trace, &note, g_string_append_c (text, ' '));
  return g_string_free (text, FALSE);
}

/* Returns the bytes of @sentence before its full stop, in any language. */
static gsize
measure_without_stop (const char *sentence)
{
  gsize length = strlen (sentence);
  g_autofree char *bare
    = g_strndup (sentence, (gsize) (g_utf8_prev_char (sentence + length) - sentence));
  g_autofree char *ended = quo_end_sentence (bare);

  return g_str_equal (ended, sentence) ? strlen (bare) : length;
}

/* Whether the note @event is an abort that a message has caused. Without its reason, it would seem
 * to be the node's own choice. */
static gboolean
is_induced_abort (const ReactionSearch *self, guint32 event)
{
  return quo_trace_note (self->trace, event, NULL) == QUO_MEANS_ABORTED
         && quo_event_trigger (self->trace, event) != QUO_NO_EVENT;
}

/* Returns the sentence of the exception at @event, or NULL if there is none. It stands alone if it
 * says which node does what. */
static char *
describe_exception (const ReactionSearch *self, guint32 event, gboolean *ret_stands_alone)
{
  QuoBrief brief;

  if (quo_trace_kind (self->trace, event) == QUO_EVENT_NOTE)
    {
      *ret_stands_alone = !is_induced_abort (self, event);
      return describe_warning (self, event);
    }
  if (self->briefs == NULL || quo_sim_continues_step (quo_run_sim (self->run), event)
      || !quo_brief_of_step (self->briefs, event, NULL, &brief)
      || !is_exceptional (self, brief.spec->kind))
    return NULL;
  *ret_stands_alone = brief.spec->has_conclusion || brief.spec->kind == QUO_BRIEF_BUG;
  return g_strndup (brief.text, measure_without_stop (brief.text));
}

/* Whether @event is an action of the script, or begins or ends a fault. */
static gboolean
is_intervention (const ReactionSearch *self, guint32 event)
{
  const QuoFaultSpan *fault = self->has_faults ? quo_trace_fault_of (self->index, event) : NULL;

  return quo_trace_kind (self->trace, event) == QUO_EVENT_ACTION
         || (fault != NULL && (fault->kind & INJECTED_FAULTS) != 0);
}

/* Whether @event begins an operation of the script after the faults have ended. */
static gboolean
meets_no_fault (const ReactionSearch *self, guint32 event)
{
  QuoTraceCall call;

  return self->has_faults && quo_trace_kind (self->trace, event) == QUO_EVENT_INVOKE
         && quo_trace_call (self->index, event, &call) && call.action != QUO_NO_EVENT
         && quo_trace_fault_at (self->index, INJECTED_FAULTS, QUO_ANYBODY, QUO_ANYBODY, event)
              == NULL;
}

/* Returns the event that begins the first injected fault, or QUO_NO_EVENT. */
guint32
quo_run_first_fault (QuoRun *run)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  for (guint i = 0; i < n; i++)
    if ((faults[i]->kind & INJECTED_FAULTS) != 0)
      return faults[i]->begin;
  return QUO_NO_EVENT;
}

/* It is the first exception with a new sentence, after the last intervention that has one. */
QuoReaction
quo_run_find_reaction (QuoRun *run)
{
  guint32 n_events = quo_run_n_events (run), first_fault = quo_run_first_fault (run);
  guint32 first = first_fault != QUO_NO_EVENT ? first_fault : 0;
  g_autoptr (QuoBriefReader) briefs
    = n_events - first <= BRIEF_EVENTS_MAX ? quo_brief_reader_new (run) : NULL;
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  ReactionSearch search
    = { run, quo_run_trace (run), quo_run_index (run), briefs, first_fault != QUO_NO_EVENT };
  QuoReaction found = { QUO_NO_EVENT };
  gboolean is_awaited = TRUE;

  for (guint32 i = first; i < n_events; i++)
    {
      if (is_intervention (&search, i))
        is_awaited = TRUE;
      else if (meets_no_fault (&search, i))
        is_awaited = FALSE;

      gboolean stands_alone = FALSE;
      char *text = describe_exception (&search, i, &stands_alone);

      if (text == NULL || !g_hash_table_add (seen, text) || !is_awaited)
        continue;
      found.event = i;
      g_free (found.text);
      found.text = stands_alone ? g_strdup (text) : NULL;
      is_awaited = FALSE;
    }
  return found;
}
