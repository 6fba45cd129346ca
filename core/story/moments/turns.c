/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The moments of the second priority: the turning points of figure/turning-points.c, and the script's actions. */

#include "story/moments/moments-private.h"

#include "base/each.h"
#include "story/figure/story-private.h"
#include "story/moments/claims.h"
#include "trace/scan.h"

/* The story of a larger run costs a good part of its simulation. */
#define STORY_EVENTS_MAX 100000

/* A script with more operations and commands counts as a workload. */
#define SCRIPT_CALLS_MAX 100

/* A run without a story tells so many changes of leader. */
#define LEADERS_MAX 24

static gboolean
is_scripted (const QuoNarrator *self, guint32 event)
{
  guint32 cause = quo_trace_cause (self->trace, event);

  return cause != QUO_NO_EVENT && quo_trace_kind (self->trace, cause) == QUO_EVENT_ACTION;
}

static gboolean
is_action (const QuoNarrator *self, const QuoClaim *claim)
{
  if (claim->kind == QUO_CLAIM_LOSS && claim->fault != NULL && claim->fault->kind != QUO_FAULT_DROP)
    return FALSE;
  if (claim->fault != NULL)
    return claim->fault->action != QUO_NO_EVENT;
  return claim->kind == QUO_CLAIM_ACTION || is_scripted (self, claim->event);
}

/* The faults of a cause have their own moments, and so has its deciding step. */
static const char *
find_cause (const QuoNarrator *self, const QuoFinding *finding)
{
  const QuoAnswerCause *cause = self->answer->cause;

  if (cause != NULL && finding->has_tested_cause)
    return cause->decision == QUO_NO_EVENT ? cause->mechanism : NULL;
  return finding->cause;
}

/* One step may apply a value and thereby release another. Returns the later note of the same kind as
 * @event that ends a wait, or else @event. */
static guint32
find_release (const QuoNarrator *self, guint32 event)
{
  QuoEvent first;
  QuoBrief brief;

  quo_trace_read (self->trace, event, &first);
  if (self->briefs == NULL || first.kind != QUO_EVENT_NOTE)
    return event;

  guint32 end = quo_trace_find (self->trace, first.time);

  quo_each_event (note, self->trace, QUO_EVENT_NOTE, event, end)
    if (note.node == first.node && note.what == first.what
        && quo_brief_of_note (self->briefs, note.index, &brief)
        && brief.spec->kind == QUO_BRIEF_RECOVERY)
      return note.index;
  return event;
}

/* Returns NULL for a random operation that is no evidence, unless it @tells_load. */
static QuoMomentDraft *
add_beat (QuoNarrator *self, const QuoStory *story, const QuoStoryBeat *beat, gboolean tells_load)
{
  const QuoClaim *claim = QUO_BEAT_CLAIM (beat, 0);
  QuoTraceCall call;
  gboolean is_random = quo_trace_call (self->index, claim->event, &call)
                       && call.action == QUO_NO_EVENT && !tells_load;

  if (is_random && !beat->is_required)
    return NULL;

  gboolean is_plain = is_random && call.status == QUO_STATUS_OK && !beat->is_wrong;
  QuoClaim told = *claim;

  if (claim->kind == QUO_CLAIM_NOTE)
    told.event = find_release (self, claim->event);

  QuoMomentDraft *draft = quo_narrator_add_claim (self, &told, !is_plain);

  quo_moment_draft_cover (draft, claim->event);
  draft->moment.is_action = is_action (self, claim);
  if (beat->is_wrong && !story->is_warning)
    draft->cause = g_strdup (find_cause (self, story->finding));
  if (beat->is_wrong)
    draft->rule = NULL;
  return draft;
}

static void
add_leaders (QuoNarrator *self)
{
  g_autoptr (GArray) claims = quo_run_list_leader_claims (self->run);

  for (guint i = 0; i < MIN (claims->len, LEADERS_MAX); i++)
    quo_narrator_add_claim (self, &g_array_index (claims, QuoClaim, i), FALSE);
}

/* Adds the turning points of a range, or with two zeros those of the whole run. */
void
quo_narrator_add_turns (QuoNarrator *self, QuoTime from, QuoTime to)
{
  gboolean has_range = from > 0 || to > 0;

  if (!has_range && quo_run_n_events (self->run) > STORY_EVENTS_MAX)
    {
      add_leaders (self);
      return;
    }

  QuoStoryRequest request = { from, to, .is_bare = TRUE, .has_all_beats = TRUE };
  g_autoptr (QuoStory) story = quo_story_new (self->run, &request);
  gboolean tells_load = has_range || quo_run_scenario (self->run) == NULL;
  guint32 explained = QUO_NO_EVENT;

  for (guint i = 0; i < story->beats->len; i++)
    {
      QuoMomentDraft *draft = add_beat (self, story, QUO_STORY_BEAT (story, i), tells_load);

      if (draft == NULL)
        continue;
      draft->moment.is_decisive = i == story->decisive;
      if (draft->reason_step == QUO_NO_EVENT)
        continue;
      if (draft->reason_step == explained)
        g_clear_pointer (&draft->reason, g_free);
      explained = draft->reason_step;
    }
}

/* Faults of one kind at one instant have one sentence, which lists them. */
static QuoMomentDraft *
tell_once (QuoNarrator *self, const QuoClaim *claim)
{
  QuoMomentDraft *added = quo_narrator_add_claim (self, claim, TRUE);

  added->moment.is_action = is_action (self, claim);
  quo_each_pointer (QuoMomentDraft, draft, self->drafts)
    if (draft != added && draft->moment.time == added->moment.time
        && quo_gist_equal (&draft->moment.gist, &added->moment.gist))
      {
        quo_moment_draft_cover (draft, claim->event);
        g_ptr_array_remove_index (self->drafts, self->drafts->len - 1);
        return draft;
      }
  return added;
}

/* Returns the moment at which @fault begins, and adds it if it is missing. */
QuoMomentDraft *
quo_narrator_tell_fault (QuoNarrator *self, const QuoFaultSpan *fault)
{
  QuoClaim claim = { QUO_CLAIM_FAULT, fault->begin, 0, fault };

  if (fault->kind == QUO_FAULT_DROP)
    claim = (QuoClaim){ QUO_CLAIM_LOSS, fault->send, 0, fault };
  else if (fault->kind == QUO_FAULT_DELAY)
    claim = (QuoClaim){ QUO_CLAIM_DELAY, fault->send, 0, fault };
  else if (fault->kind == QUO_FAULT_DUPLICATE)
    claim = (QuoClaim){ QUO_CLAIM_DUPLICATE, fault->send, 0, fault };
  else if (fault->kind == QUO_FAULT_BREAKER)
    claim = (QuoClaim){ QUO_CLAIM_NOTE, fault->begin };
  return tell_once (self, &claim);
}

/* Of the messages or links that one action affects, the first stands for all. */
static void
add_faults (QuoNarrator *self)
{
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);
  g_auto (QuoMap) told = { 0 };

  for (guint i = 0; i < n; i++)
    {
      const QuoFaultSpan *fault = faults[i];
      gboolean is_of_message = (fault->kind & QUO_FAULTS_OF_MESSAGE) != 0;
      gboolean has_many = is_of_message || (fault->kind & (QUO_FAULT_SLOW_LINK | QUO_FAULT_LOSS));

      if (fault->action == QUO_NO_EVENT || (has_many && !quo_map_set (&told, fault->action, TRUE)))
        continue;
      quo_narrator_tell_fault (self, fault);
      if (!is_of_message && fault->is_repaired && fault->end != fault->begin)
        tell_once (self, &(QuoClaim){ QUO_CLAIM_REPAIR, fault->end, 0, fault });
    }
}

/* Returns the operations, commands and timeouts that the script asks for. */
static GArray *
list_requests (const QuoNarrator *self, QuoTime from, QuoTime to)
{
  const guint kinds = QUO_KINDS (INVOKE) | QUO_KINDS (COMMAND) | QUO_KINDS (TIMEOUT);
  GArray *requests = g_array_new (FALSE, FALSE, sizeof (guint32));

  quo_each_of (event, self->trace, kinds)
    {
      QuoTime time = quo_trace_time (self->trace, event);

      if (time >= from && time <= to && is_scripted (self, event))
        g_array_append_val (requests, event);
    }
  return requests;
}

/* Adds the faults, and the requests of a range, unless they are turning points. */
void
quo_narrator_add_script (QuoNarrator *self, QuoTime from, QuoTime to)
{
  g_autoptr (GArray) requests = list_requests (self, from, to);

  add_faults (self);
  quo_each (const guint32, event, requests)
    {
      QuoClaim claim = { QUO_CLAIM_ACTION, *event };

      if (quo_narrator_find (self, *event) != NULL)
        continue;
      if (requests->len > SCRIPT_CALLS_MAX)
        {
          g_array_append_val (self->untold, ((QuoTime){ quo_trace_time (self->trace, *event) }));
          continue;
        }
      if (quo_trace_kind (self->trace, *event) == QUO_EVENT_INVOKE)
        claim.kind = quo_trace_peer (self->trace, *event) != QUO_NO_EVENT ? QUO_CLAIM_OPERATION
                                                                          : QUO_CLAIM_CALL;
      else if (quo_narrator_find_step (self, *event) != NULL)
        {
          quo_narrator_find_step (self, *event)->moment.is_action = TRUE;
          continue;
        }
      quo_narrator_add_claim (self, &claim, TRUE)->moment.is_action = TRUE;
      if (claim.kind == QUO_CLAIM_ACTION)
        quo_narrator_join_last (self, 0);
    }
}
