/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The words and the emphasis of a figure, compared with the recorded decisions and a plain replay. */

#include "fixture.h"

#include "answer/experiment/investigate.h"
#include "base/each.h"
#include "common/generated.h"
#include "common/transcript.h"
#include "contract/display-names.h"
#include "diagram/shared/captions/captions.h"
#include "protocol/protocol.h"
#include "run/algorithm/brief.h"
#include "run/algorithm/stepper.h"
#include "sim/results/decision-log.h"
#include "sim/results/step-bounds.h"
#include "story/figure/emphasis.h"
#include "story/moments/moments.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

#include <string.h>

#define PROGRAM "diagram/reasons"

/* Besides the notes of a figure, the reasons for the steps among so many events are checked. */
#define EVENTS_MAX 1500

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoReplay *replay;
  QuoStepper *stepper;
  guint32 first, end; /* of the step */
  guint node;
} NotedStep;

static gboolean
fits_template (const char *text, const char *template)
{
  g_auto (GStrv) parts = g_strsplit_set (template, "{}", -1);
  g_autoptr (GString) glob = g_string_new (NULL);

  for (guint i = 0; parts[i] != NULL; i++)
    g_string_append (glob, i % 2 == 0 ? parts[i] : "*");
  return g_pattern_match_simple (g_string_append_c (glob, '.')->str, text);
}

static gboolean
is_of_decision (const QuoBriefSpec *spec, const QuoDecision *decision, const char *text)
{
  if (decision->bug != NULL)
    return strstr (text, decision->bug->name) != NULL;
  for (; spec->says != NULL; spec++)
    if (spec->rule == decision->rule && spec->after_no == !decision->answer
        && fits_template (text, spec->says))
      return TRUE;
  return FALSE;
}

static gint64
scalar_at (const NotedStep *step, guint use, guint32 n_events)
{
  quo_replay_seek (step->replay, n_events);
  return quo_replay_scalar (step->replay, step->node,
                            (guint) quo_declaration_find_use (quo_trace_declaration (step->trace),
                                                              use));
}

static gboolean
is_of_timeout (const NotedStep *step, const char *text)
{
  const QuoDeclaration *declaration = quo_trace_declaration (step->trace);

  quo_each_event (timeout, step->trace, QUO_EVENT_TIMEOUT, step->first, step->end)
    for (const QuoBriefSpec *spec = quo_commentary_of (declaration)->briefs; spec->says != NULL;
         spec++)
      if (spec->timer != NULL && fits_template (text, spec->says))
        return g_str_equal (spec->timer, declaration->timers[timeout.what].id)
               && g_str_equal (spec->role,
                               declaration->roles[scalar_at (step, QUO_USE_ROLE, step->first)].id);
  return FALSE;
}

static gboolean
is_recorded (const NotedStep *step, const char *text)
{
  const QuoDeclaration *declaration = quo_trace_declaration (step->trace);
  g_autoptr (GPtrArray) executions = quo_stepper_executions (step->stepper, step->first, NULL);

  quo_each_pointer (const QuoExecution, execution, executions)
    quo_each (const QuoDecision, decision, execution->decisions)
      if (decision->event >= step->first
          && is_of_decision (quo_algorithm_briefs (execution->algorithm, declaration), decision,
                             text))
        return TRUE;
  quo_each_event (note, step->trace, QUO_EVENT_NOTE, step->first, step->end)
    for (const QuoBriefSpec *spec = quo_commentary_of (declaration)->briefs; spec->says != NULL;
         spec++)
      if (g_strcmp0 (spec->note, declaration->notes[note.what].id) == 0
          && fits_template (text, spec->says))
        return TRUE;
  quo_each_event (send, step->trace, QUO_EVENT_SEND, step->first, step->end)
    for (const QuoBriefSpec *spec = quo_commentary_of (declaration)->briefs; spec->says != NULL;
         spec++)
      if (g_strcmp0 (spec->message, quo_declaration_message (declaration, send.what)->id) == 0
          && fits_template (text, spec->says))
        return TRUE;
  return is_of_timeout (step, text);
}

static gboolean
leads_at (const NotedStep *step, guint32 n_events)
{
  return quo_trace_declaration (step->trace)
           ->roles[scalar_at (step, QUO_USE_ROLE, n_events)]
           .meaning
         == QUO_MEANS_LEADER;
}

/* Counts the nodes from which a message of @round has arrived whose label begins with @label. */
static guint
count_senders (const NotedStep *step, const char *label, gint64 round)
{
  g_auto (QuoMap) senders = { 0 };

  quo_each_event (arrival, step->trace, QUO_EVENT_DELIVER, 0, step->end)
    {
      if (arrival.node != step->node || arrival.values[0] != round)
        continue;

      g_autoptr (GString) text = g_string_new (NULL);

      quo_describe_message (step->trace, &arrival, text);
      if (g_str_has_prefix (text->str, label))
        quo_map_set (&senders, arrival.to, TRUE);
    }
  return senders.len;
}

/* An injected bug can make a node count a duplicate or a NO. */
static gboolean
may_miscount (const NotedStep *step)
{
  return quo_sim_get_config (quo_run_sim (step->run))->faults != 0;
}

static gboolean
has_majority (const NotedStep *step, const gint64 *n)
{
  gint64 term = scalar_at (step, QUO_USE_EPOCH, step->end);

  return (n[0] == 1 + count_senders (step, "vote granted", term) || may_miscount (step))
         && 2 * n[0] > n[1] && n[1] == quo_trace_n_nodes (step->trace)
         && leads_at (step, step->end);
}

static gboolean
steps_down (const NotedStep *step, const gint64 *n)
{
  return n[0] > n[1] && n[1] == scalar_at (step, QUO_USE_EPOCH, step->first)
         && n[0] == scalar_at (step, QUO_USE_EPOCH, step->end) && leads_at (step, step->first)
         && !leads_at (step, step->end);
}

static gboolean
commits (const NotedStep *step, const gint64 *n)
{
  return scalar_at (step, QUO_USE_COMMIT, step->first) < n[0]
         && scalar_at (step, QUO_USE_COMMIT, step->end) >= n[0];
}

static gboolean
has_all_votes (const NotedStep *step, const gint64 *n)
{
  QuoEvent last;

  quo_trace_read (step->trace, step->first, &last);

  guint n_in_favour = count_senders (step, "vote YES", last.values[0])
                      + count_senders (step, "vote read-only", last.values[0]);

  return n[0] == n[1] && (n[0] == n_in_favour || may_miscount (step));
}

static gboolean
lacks_votes (const NotedStep *step, const gint64 *n)
{
  QuoEvent timeout;

  quo_trace_read (step->trace, step->first, &timeout);
  return timeout.kind == QUO_EVENT_TIMEOUT && n[0] < n[1];
}

static gboolean
asks_nobody (const NotedStep *step, const gint64 *n)
{
  QuoEvent request;

  quo_trace_read (step->trace, step->first, &request);
  quo_each_event (send, step->trace, QUO_EVENT_SEND, step->first, step->end)
    if (send.to < quo_trace_n_nodes (step->trace) && request.kind == QUO_EVENT_DELIVER
        && request.to >= quo_trace_n_nodes (step->trace))
      return FALSE;
  return TRUE;
}

static gboolean
is_enough (const NotedStep *step, const gint64 *n)
{
  return n[0] >= n[1];
}

static gboolean
is_too_few (const NotedStep *step, const gint64 *n)
{
  return n[0] < n[1];
}

static gboolean
overlaps (const NotedStep *step, const gint64 *n)
{
  return n[0] + n[1] > n[2];
}

static gboolean
can_miss (const NotedStep *step, const gint64 *n)
{
  return n[0] + n[1] <= n[2];
}

/* A write of an equal value changes only its timestamp, which need not be in the store. */
static gboolean
changes_state (const NotedStep *step, const gint64 *n)
{
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = step->first; i < step->end; i++)
    {
      quo_trace_changes (step->trace, i, &reader);
      if (quo_change_reader_next (&reader, &change))
        return TRUE;
    }
  return FALSE;
}

/* Each fact gets the numbers that its pattern captures. */
static struct
{
  const char *pattern;
  gboolean (*holds) (const NotedStep *step, const gint64 *n);
  GRegex *regex;
} facts[] = {
  { "^(\\d+) of (\\d+) votes? \\w+ a majority", has_majority },
  { "^\\w+ (\\d+) is \\w+ than (\\d+), so .* steps down", steps_down },
  { "has committed entry (\\d+), so", commits },
  { "a majority stores entry (\\d+) ", commits },
  { "counts (\\d+) of (\\d+) votes? in favour", has_all_votes },
  { "^Only (\\d+) of (\\d+) vote", lacks_votes },
  { "answers from|answers alone|old, and the TTL", asks_nobody },
  { "has (\\d+) of \\d+ acks?, and W is (\\d+)", is_enough },
  { "knows of (\\d+) cop.*, and .* needs (\\d+)", is_enough },
  { "(?:has|knows of) (\\d+) .*, but (?:needs|[RW] is) (\\d+)", is_too_few },
  { "\\((\\d+) \\+ (\\d+) > (\\d+)\\), so the quorums overlap", overlaps },
  { "\\((\\d+) \\+ (\\d+) ≤ (\\d+)\\), so the read can miss", can_miss },
  { "wins over|is newer, so|had no version|drops its entry", changes_state },
};

static void
check_sentence (NotedStep *step, guint32 event, const char *text)
{
  step->first = event;
  step->end = quo_sim_step_last (quo_run_sim (step->run), event) + 1;
  step->node = quo_trace_node (step->trace, event);
  if (strstr (text, "{?") != NULL || !is_recorded (step, text))
    g_test_fail_printf ("“%s” is not recorded at event %u", text, event);
  for (guint i = 0; i < G_N_ELEMENTS (facts); i++)
    {
      g_autoptr (GMatchInfo) match = NULL;
      gint64 numbers[3] = { 0 };

      if (facts[i].regex == NULL)
        facts[i].regex = g_regex_new (facts[i].pattern, 0, 0, NULL);
      if (!g_regex_match (facts[i].regex, text, 0, &match))
        continue;

      g_auto (GStrv) groups = g_match_info_fetch_all (match);

      for (guint k = 1; groups[k] != NULL; k++)
        numbers[k - 1] = g_ascii_strtoll (groups[k], NULL, 10);
      if (!facts[i].holds (step, numbers))
        g_test_fail_printf ("“%s” is false at event %u", text, event);
    }
}

/* The headings divide the period, and no transaction commits under the heading of its vote. */
static void
check_headings (const QuoStory *story)
{
  QuoTrace *trace = quo_run_trace (story->run);
  guint32 border = story->first;

  for (guint i = 0; i < story->beats->len; i++)
    {
      const QuoStoryBeat *beat = QUO_STORY_BEAT (story, i);
      g_autofree char *heading = quo_caption_beat (story, i);
      const char *round
        = g_str_has_prefix (heading, "Phase 1: voting on T") ? strrchr (heading, 'T') : NULL;

      g_assert_cmpuint (beat->first, ==, border);
      border = beat->end;
      quo_each_event (send, trace, QUO_EVENT_SEND, beat->first, round != NULL ? beat->end : 0)
        if (send.values[0] == g_ascii_strtoll (round + 1, NULL, 10))
          g_assert_cmpstr (quo_declaration_message (quo_trace_declaration (trace), send.what)->id,
                           !=, "COMMIT");
    }
  g_assert_true (story->beats->len == 0 || border == story->end);
}

static void
check_notes (NotedStep *step)
{
  g_autoptr (QuoStory) story = quo_story_new (step->run, &(QuoStoryRequest){ 0 });
  g_autoptr (GArray) reasons = quo_story_find_reasons (story);
  g_autoptr (QuoEmphasis) emphasis = quo_emphasis_new (story, reasons);
  const QuoStaleInterval *stale = quo_emphasis_stale_interval (emphasis);

  g_assert_cmpuint (reasons->len, <=, 3);
  quo_each (const QuoStoryReason, reason, reasons)
    {
      g_assert_true (reason->event >= story->first && reason->event < story->end);
      g_assert_cmpuint (reason->node, ==, quo_trace_node (step->trace, reason->event));
      if (reason->kind == QUO_WHY_CAUSE)
        g_assert_cmpint (quo_trace_kind (step->trace, reason->event), ==, QUO_EVENT_LOSE);
      else
        check_sentence (step, reason->event, reason->text);
    }
  g_assert_true (stale == NULL || stale->first < stale->last);
  check_headings (story);
}

static void
check_run (QuoRun *run, gboolean investigates)
{
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  g_autoptr (QuoBriefReader) reader = quo_brief_reader_new (run);
  NotedStep step = { run, quo_run_trace (run), replay, stepper };
  QuoBrief brief;

  for (guint32 i = 0; i < MIN (quo_run_n_events (run), EVENTS_MAX); i++)
    if (!quo_sim_continues_step (quo_run_sim (run), i)
        && quo_brief_of_step (reader, i, NULL, &brief))
      check_sentence (&step, i, brief.text);
  if (investigates)
    quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);
  check_notes (&step);
}

/* The window draws a run both before and after it is investigated. */
static void
notes_are_recorded_and_true (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  check_run (run, seed % 4 != 0);
}

/* @spec may be NULL. */
static void
check_ids (const QuoBriefSpec *spec, const QuoDeclaration *declaration, GHashTable *ids)
{
  for (; spec != NULL && spec->says != NULL; spec++)
    {
      g_assert_true (spec->note == NULL || g_hash_table_contains (ids, spec->note));
      g_assert_true (spec->message == NULL || g_hash_table_contains (ids, spec->message));
      g_assert_true (spec->received == NULL || g_hash_table_contains (ids, spec->received));
      g_assert_true (spec->bug == NULL || quo_declaration_find_fault (declaration, spec->bug) >= 0);
    }
}

static void
tables_name_declared_things (void)
{
  for (const QuoProtocol *const *protocol = quo_protocols (); *protocol != NULL; protocol++)
    {
      const QuoDeclaration *declaration = &(*protocol)->declaration;
      const QuoCommentary *commentary = quo_commentary_of (declaration);
      g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);

      for (const QuoNoteSpec *note = declaration->notes; note != NULL && note->id != NULL; note++)
        g_hash_table_add (ids, (gpointer) note->id);
      for (const QuoMessageSpec *message = declaration->messages;
           message != NULL && message->id != NULL; message++)
        if (message->fields[0].type == QUO_TYPE_INT)
          g_hash_table_add (ids, (gpointer) message->id);
      g_assert_true (quo_algorithm_of (declaration) == NULL || commentary->briefs->says != NULL);
      check_ids (commentary->briefs, declaration, ids);
      check_ids (commentary->milestones, declaration, ids);
      for (const QuoPhaseSpec *spec = commentary->phases; spec != NULL && spec->title != NULL;
           spec++)
        for (guint i = 0; spec->messages[i] != NULL; i++)
          g_assert_true (g_hash_table_contains (ids, spec->messages[i]));
    }
}

/* Returns a line for the subtitle, each heading, each note and each emphasised event. */
static char *
outline (QuoRun *run, QuoStoryRequest request)
{
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);

  g_autoptr (QuoStory) story = quo_story_new (run, &request);
  g_autoptr (GArray) reasons = quo_story_find_reasons (story);
  g_autoptr (QuoEmphasis) emphasis = quo_emphasis_new (story, reasons);
  g_autofree char *subtitle = quo_caption_conclusion (run, &request, FALSE);
  g_autofree char *footnote = quo_caption_footnote (story);
  GString *text = g_string_new (subtitle);

  for (guint i = 0; i < story->beats->len; i++)
    {
      g_autofree char *heading = quo_caption_beat (story, i);

      g_string_append_printf (text, "\n# %s", heading);
    }
  quo_each (const QuoStoryReason, reason, reasons)
    g_string_append_printf (text, "\n> %s", reason->text);
  quo_each (const QuoStoryEvent, drawn, story->events)
    if (quo_emphasis_has_event (emphasis, drawn->event))
      quo_describe_with_node (quo_run_trace (run), drawn->event, g_string_append (text, "\n! "));
  if (quo_emphasis_stale_interval (emphasis) != NULL)
    g_string_append_printf (text, "\n! %s", quo_emphasis_stale_interval (emphasis)->text);
  g_string_append_printf (text, "\n-- %s", footnote);
  g_string_replace (text, "\u00a0", " ", 0);
  return g_strchomp (g_string_free (text, FALSE));
}

static char *
lesson (QuoRun *run)
{
  GString *text = g_string_new (NULL);

  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (run, NULL)->moments)
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", moment->text);
  return g_string_free (text, FALSE);
}

static void
assert_matches (const char *text, const char *glob)
{
  if (!g_pattern_match_simple (glob, text))
    g_assert_cmpstr (text, ==, glob);
}

static void
lost_vote_explains_the_abort (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'until': '3s', 'nodes': ['C', 'P', 'Q'],"
    " 'clients': [{'id': 'ann', 'at': 'C'}], 'network': {'latency': '20ms'}, 'script': ["
    " {'at': '10ms', 'do': 'cut', 'from': 'Q', 'to': 'C', 'one-way': true, 'lasts': '200ms'},"
    " {'at': '50ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': '1'},"
    " {'at': '2s', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': '2'}]}");
  g_autofree char *text = outline (run, (QuoStoryRequest){ 0 }), *steps = lesson (run);

  transcript_check (PROGRAM, "lost-vote", "outline", text);
  assert_mentions (text, "Q", "C", "200 ms", "T1 aborted", "T2 committed", "P", "Q", "500 ms");
  assert_mentions (text, "ann", "refusal", "“write x = 1”", "50 ms");
  assert_matches (text, "*\n# Phase 1*T1\n# Phase 2*\n# Phase 1*T2\n# Phase 2*\n"
                        "> *1 of 2*timeout*\n> *2 of 2*\n"
                        "! ann: write x = 1\n! Q: vote YES (T1) to C\n--*");
  transcript_check (PROGRAM, "lost-vote", "steps", steps);
  assert_mentions (steps, "C", "aborts", "T1", "1 of 2", "timeout");
}

static void
stale_read_has_cause_decision_and_recovery (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  g_autofree char *text = outline (run, (QuoStoryRequest){ .is_bare = TRUE });
  g_autofree char *hidden = outline (run, (QuoStoryRequest){ .hides_verdict = TRUE });

  transcript_check (PROGRAM, "raft-stale-read", "outline", text);
  assert_matches (text, "*bob*2*\n> *S1*x = 2*\n> *S1*own copy*\n> *2*1*S1 steps down*\n"
                        "! S3: AppendEntries * to S1\n! alice: read x\n! S1: response *\n"
                        "! stale for 604 ms\n--*");
  g_assert_null (strpbrk (hidden, ">!"));
}

static void
expiry_ends_the_stale_interval (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'best-effort', 'until': '3s', 'nodes': ['db', 'cache'],"
    " 'options': {'propagation': 'nothing', 'time-to-live': '1s'},"
    " 'network': {'latency': '0ms', 'client-latency': '0ms'},"
    " 'clients': [{'id': 'w', 'at': 'db'}, {'id': 'r', 'at': 'cache'}], 'script': ["
    " {'at': '100ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': '1'},"
    " {'at': '200ms', 'do': 'read', 'client': 'r', 'key': 'x'},"
    " {'at': '400ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': '2'},"
    " {'at': '600ms', 'do': 'read', 'client': 'r', 'key': 'x'},"
    " {'at': '2s', 'do': 'read', 'client': 'r', 'key': 'x'}]}");
  g_autofree char *text = outline (run, (QuoStoryRequest){ 0 });

  transcript_check (PROGRAM, "expiring-entry", "outline", text);
  assert_mentions (text, ">", "400 ms", "TTL", "1 s");
  assert_matches (text, "*\n! stale for 800 ms\n*");
}

/* B holds x = 1 until 1.1 s, although x = 2 was acknowledged at 200 ms. */
static void
first_missed_write_begins_the_stale_interval (void)
{
  g_autoptr (QuoRun) run
    = fixture_run ("{'quorate': 1, 'protocol': 'best-effort', 'until': '3s', 'nodes': ['db', 'B'],"
                   " 'options': {'propagation': 'nothing', 'time-to-live': '1s'},"
                   " 'network': {'latency': '0ms', 'client-latency': '0ms'},"
                   " 'clients': [{'id': 'w', 'at': 'db'}, {'id': 'r', 'at': 'B'}], 'script': ["
                   " {'at': '50ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': '1'},"
                   " {'at': '100ms', 'do': 'read', 'client': 'r', 'key': 'x'},"
                   " {'at': '200ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': '2'},"
                   " {'at': '300ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': '3'},"
                   " {'at': '400ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': '4'},"
                   " {'at': '600ms', 'do': 'read', 'client': 'r', 'key': 'x'},"
                   " {'at': '2s', 'do': 'read', 'client': 'r', 'key': 'x'}]}");
  g_autofree char *text = outline (run, (QuoStoryRequest){ 0 });

  assert_matches (text, "*\n! stale for 900 ms\n*");
}

/* An update fills the cache while its fetch is still on the way. */
static void
refilled_entry_is_not_called_expired (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'best-effort', 'until': '1s', 'nodes': ['db', 'C'],"
    " 'network': {'latency': '20ms', 'client-latency': '5ms',"
    "             'links': [{'from': 'db', 'to': 'C', 'one-way': true, 'extra': '110ms'}]},"
    " 'clients': [{'id': 'w', 'at': 'db'}, {'id': 'r', 'at': 'C'}], 'script': ["
    " {'at': '100ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': '1'},"
    " {'at': '190ms', 'do': 'read', 'client': 'r', 'key': 'x'}]}");
  g_autofree char *text = outline (run, (QuoStoryRequest){ 0 });

  transcript_check (PROGRAM, "refilled-entry", "outline", text);
  assert_mentions (text, ">", "timed out", "C", "entry");
  g_assert_null (strstr (text, "expired"));
}

static void
compared_values_are_emphasised (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  g_autoptr (QuoStory) story
    = quo_story_new (run, &(QuoStoryRequest){ .from = 600 * QUO_MILLISECOND });
  g_autoptr (GArray) reasons = quo_story_find_reasons (story);
  g_autoptr (QuoEmphasis) emphasis = quo_emphasis_new (story, reasons);

  /* S1 starts with the stale value, and S3 is the first to store the new one. */
  for (guint node = 0; node < 5; node++)
    {
      guint n_changes = 0;

      for (guint32 i = story->first; i < story->end; i++)
        n_changes += quo_emphasis_has_value (emphasis, node, "x", i) ? 1 : 0;
      g_assert_cmpint (quo_emphasis_has_value (emphasis, node, "x", QUO_NO_EVENT), ==, node == 0);
      g_assert_cmpuint (n_changes, ==, node == 2 ? 1 : 0);
    }
}

static void
protocols_explain_their_rules (void)
{
  static const char *const cases[][2] = {
    { "../starters/raft",
      "*holds*\n> *2 of 3*\n> *A*majority*x = 1*\n! B: vote granted*\n! C: ack*" },
    { "../starters/three-phase-commit",
      "*\n# Phase 1: voting\n# Phase 2: pre-commit\n# Phase 3: decision\n*" },
    { "../starters/paxos", "*\n# Phase 1: prepare ballot 1\n# Phase 2: accept ballot 1\n>*" },
    { "../starters/saga", "*\n# Forward steps\n# Compensation\n*" },
    { "paxos-adopted-value", "*# Phase 1: prepare*# Phase 2: accept*> *red*chosen*" },
    { "paxos-duel", "* ms.\n> *" }, /* Its ballots overlap, so it has no headings. */
    { "bully-partition", "*> *higher-ranked*B takes over*" },
    { "two-phase-commit-write-skew-prevented", "*> *T2*T1*each other*T2 aborts*" },
    { "primary-backup-lost-write", "*> *B*x = 2*\n> *A deletes 1*" },
    { "primary-backup-fallback-with-bound", "*> *carol*100 ms*B*" },
    { "quorum-stale-read", "*> *R + W ≤ N (1 + 1 ≤ 3)*" },
    { "best-effort-out-of-order", "*bug is injected*> *B*“Compare versions”*" },
    { "primary-backup-fallback-goes-back",
      "*Cause: A crashed*500 ms*\n> *own cache*\n! A: crash*" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (cases[i][0]);
      g_autofree char *text = outline (run, (QuoStoryRequest){ .is_bare = TRUE });
      g_autofree char *name = g_path_get_basename (cases[i][0]);

      transcript_check (PROGRAM, name, "outline", text);
      assert_matches (text, cases[i][1]);
      check_run (run, TRUE);
    }
}

/* Returns the reasons for all steps of @run, one on each line. */
static char *
list_briefs (QuoRun *run)
{
  g_autoptr (QuoBriefReader) reader = quo_brief_reader_new (run);
  GString *text = g_string_new (NULL);
  QuoBrief brief;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (!quo_sim_continues_step (quo_run_sim (run), i)
        && quo_brief_of_step (reader, i, NULL, &brief))
      g_string_append_printf (text, "%s\n", brief.text);
  return g_string_free (text, FALSE);
}

static void
notes_claim_no_rule_that_a_bug_breaks (void)
{
  static const struct
  {
    const char *scenario, *bug, *without_bug, *with_bug;
  } cases[] = {
    { "swim-ping-req", "ack-without-ping", "answers through", "without a ping" },
    { "../starters/chandy-lamport", "one-marker-ends", "from every channel", "the first marker" },
    { "../starters/chandy-lamport", "record-past-marker", "before the channel", "regardless of" },
    { "../starters/paxos", "count-old-votes", "a quorum has accepted", "votes of old ballots" },
    { "{'quorate': 1, 'protocol': 'multi-paxos', 'nodes': ['A', 'B', 'C'], 'until': '300ms',"
      " 'network': {'latency': '10ms'}, 'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': "
      "'A'}],"
      " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
      " {'at': '95ms', 'do': 'drop', 'message': {'kind': 'Accept', 'to': 'B'}},"
      " {'at': '95ms', 'do': 'drop', 'message': {'kind': 'Accept', 'to': 'C'}},"
      " {'at': '100ms', 'do': 'write', 'client': 'a', 'value': 1},"
      " {'at': '113ms', 'do': 'write', 'client': 'b', 'value': 2},"
      " {'at': '127ms', 'do': 'crash', 'node': 'A'},"
      " {'at': '170ms', 'do': 'fire', 'node': 'C', 'timer': 'election'}]}",
      "ignore-accepted", "No promise reports", "only its own log" },
    { "{'quorate': 1, 'protocol': 'paxos-commit', 'nodes': ['A', 'B', 'C'], 'until': '1s',"
      " 'clients': [{'id': 'a', 'at': 'A'}], 'script': [{'at': '1ms', 'do': 'crash', 'node': 'C'},"
      " {'at': '20ms', 'do': 'write', 'client': 'a', 'value': 1}]}",
      "free-is-prepared", "proposes to abort", "treats it as prepared" },
    { "{'quorate': 1, 'protocol': 'chain-replication', 'nodes': ['A', 'B', 'C', 'M'],"
      " 'until': '4s', 'script': [{'at': '200ms', 'do': 'crash', 'node': 'B', 'lasts': '2s'}]}",
      "join-empty", "has caught up", "without first copying" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      const char *source = cases[i].scenario;
      g_autoptr (QuoRun) correct = *source == '{' ? fixture_run (source) : fixture_shipped (source);
      g_autoptr (QuoScenario) scenario
        = quo_scenario_with_value (quo_run_scenario (correct), "fault", cases[i].bug, NULL);
      g_autoptr (QuoRun) broken = scenario_run (scenario);
      g_autofree char *before = list_briefs (correct), *after = list_briefs (broken);

      g_test_message ("%s", cases[i].bug);
      g_assert_nonnull (strstr (before, cases[i].without_bug));
      g_assert_null (strstr (before, cases[i].with_bug));
      g_assert_nonnull (strstr (after, cases[i].with_bug));
      g_assert_null (strstr (after, cases[i].without_bug));
    }
}

static void
orphan_booking_is_not_called_compensated (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("saga-orphan-booking");
  g_autofree char *text = list_briefs (run);

  assert_matches (text, "*awaits no further compensation*");
  g_assert_null (strstr (text, "are compensated"));
}

static void
steps_state_invariants_in_words (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("paxos-two-values");
  g_autofree char *steps = lesson (run);

  transcript_check (PROGRAM, "paxos-two-values", "steps", steps);
  assert_matches (steps, "*ballot 3*“blue”*ballot 1*“red”*"
                         "“A node learns only a value that is chosen”*");
  g_assert_null (strstr (steps, "learned-is-chosen"));
}

static void
invariants_have_names_in_words (void)
{
  for (const QuoProtocol *const *protocol = quo_protocols (); *protocol != NULL; protocol++)
    for (const QuoInvariantSpec *spec = (*protocol)->declaration.invariants;
         spec != NULL && spec->id != NULL; spec++)
      g_assert_null (strchr (quo_invariant_name (spec->id), '-'));
  g_assert_cmpstr (quo_invariant_name ("read-latest"), ==, "read the latest commit");
}

static void
drawn_election_has_its_caption (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autofree char *text = outline (run, (QuoStoryRequest){ 0 });

  assert_matches (text, "*\n# S1 becomes leader*");
}

static void
convergence_is_not_both_pending_and_done (void)
{
  g_autoptr (QuoRun) bundled = fixture_shipped ("practice-degrade-hedge");
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_value (quo_run_scenario (bundled), "seed", "2", NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autofree char *text = outline (run, (QuoStoryRequest){ .is_bare = TRUE });

  assert_matches (text, "*converged on x*");
  g_assert_null (strstr (text, "settling"));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/reasons/lost-vote-explains-the-abort", lost_vote_explains_the_abort);
  g_test_add_func ("/reasons/stale-read-has-cause-decision-and-recovery",
                   stale_read_has_cause_decision_and_recovery);
  g_test_add_func ("/reasons/compared-values-are-emphasised", compared_values_are_emphasised);
  g_test_add_func ("/reasons/protocols-explain-their-rules", protocols_explain_their_rules);
  g_test_add_func ("/reasons/steps-state-invariants-in-words", steps_state_invariants_in_words);
  g_test_add_func ("/reasons/convergence-is-not-both-pending-and-done",
                   convergence_is_not_both_pending_and_done);
  g_test_add_func ("/reasons/tables-name-declared-things", tables_name_declared_things);
  g_test_add_func ("/reasons/refilled-entry-is-not-called-expired",
                   refilled_entry_is_not_called_expired);
  g_test_add_func ("/reasons/first-missed-write-begins-the-stale-interval",
                   first_missed_write_begins_the_stale_interval);
  g_test_add_func ("/reasons/expiry-ends-the-stale-interval", expiry_ends_the_stale_interval);
  g_test_add_func ("/reasons/invariants-have-names-in-words", invariants_have_names_in_words);
  g_test_add_func ("/reasons/drawn-election-has-its-caption", drawn_election_has_its_caption);
  generated_add_cases ("/reasons/notes-are-recorded-and-true", 21, 168,
                       notes_are_recorded_and_true);
  g_test_add_func ("/reasons/notes-claim-no-rule-that-a-bug-breaks",
                   notes_claim_no_rule_that_a_bug_breaks);
  g_test_add_func ("/reasons/orphan-booking-is-not-called-compensated",
                   orphan_booking_is_not_called_compensated);
  return g_test_run ();
}
