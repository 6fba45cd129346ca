/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The content of a story, compared with the plain events of its trace. */

#include "answer/experiment/investigate.h"
#include "answer/problems.h"
#include "base/each.h"
#include "cards/values.h"
#include "common/generated.h"
#include "common/levels.h"
#include "run/index.h"
#include "run/service.h"
#include "story/figure/story.h"
#include "trace/scan.h"

static gboolean
is_drawn (const QuoStory *story, guint32 event)
{
  return quo_story_lookup (story, event) != NULL;
}

static gboolean
is_inside (const QuoStory *story, guint32 event)
{
  return event >= story->first && event < story->end;
}

static gboolean
is_drawn_whole (const QuoStory *story, const QuoTraceCall *call)
{
  return is_drawn (story, call->call) && is_inside (story, call->call)
         && (call->end == QUO_NO_EVENT || is_inside (story, call->end));
}

static gboolean
is_right (const QuoStory *story, const QuoTraceCall *call)
{
  const QuoProblem *problem = quo_problems_answer (story->problems, call->call);

  return call->status == QUO_STATUS_OK && (problem == NULL || problem->is_cause);
}

static gboolean
is_like (const QuoTraceCall *one, const QuoTraceCall *other)
{
  return one->client == other->client && (one->kind == QUO_OP_READ) == (other->kind == QUO_OP_READ);
}

/* Whether @call overlaps a fault, or is the first call after one. */
static gboolean
is_near_fault (QuoRun *run, const QuoTraceCall *call)
{
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  for (guint i = 0; i < n; i++)
    if (faults[i]->begin <= call->end
        && (faults[i]->end >= call->call
            || quo_trace_next (quo_run_trace (run), QUO_EVENT_INVOKE, faults[i]->end + 1)
                 == call->call))
      return TRUE;
  return FALSE;
}

/* Returns the time from @call until its client is served, or stops trying. A success away from
 * faults counts half. */
static QuoTime
measure_wait (QuoRun *run, const QuoTraceCall *call)
{
  QuoTime end = call->began;

  if (quo_run_classify_call (run, call) == QUO_CALL_SERVED && !is_near_fault (run, call))
    return (call->ended - call->began) / 2;
  quo_each_call (next, quo_run_trace (run), call->call)
    if (is_like (call, &next))
      {
        end = MIN (next.ended, quo_run_end (run));
        if (quo_run_classify_call (run, &next) == QUO_CALL_SERVED)
          break;
      }
  return end - call->began;
}

/* Returns the operation that the answer calls wrong, or QUO_NO_EVENT. */
static guint32
find_wrong (const QuoStory *story)
{
  const QuoFinding *harm = story->finding;
  QuoTraceCall call;

  if (harm == NULL || !quo_finding_is_bad (harm))
    return QUO_NO_EVENT;
  if (quo_trace_call (quo_run_index (story->run), harm->event, &call))
    return call.call;
  for (guint i = 0; i < quo_problems_count (story->problems); i++)
    if (quo_problems_nth (story->problems, i)->event == harm->event)
      return quo_problems_nth (story->problems, i)->invoke;
  return QUO_NO_EVENT;
}

/* Whether no operation that ends after the event @since fares worse than @call. */
static gboolean
suffers_most (const QuoStory *story, const QuoTraceCall *call, guint32 since)
{
  QuoRun *run = story->run;
  QuoCallService own = quo_run_classify_call (run, call);
  QuoTime wait = measure_wait (run, call);

  if (find_wrong (story) != QUO_NO_EVENT)
    return find_wrong (story) == call->call;
  quo_each_call (other, quo_run_trace (run), 0)
    {
      gboolean is_refused = quo_run_classify_call (run, &other) == QUO_CALL_REFUSED;

      if (other.end < since || (own == QUO_CALL_REFUSED && !is_refused))
        continue;
      if ((is_refused && own == QUO_CALL_SERVED) || measure_wait (run, &other) > wait)
        return FALSE;
    }
  return TRUE;
}

/* The first success after the event @last is drawn: anybody's, or that of the victim's client. */
static gboolean
has_success (const QuoStory *story, const QuoTraceCall *victim, guint32 last)
{
  guint n = 0, n_alike = 0, n_same = 0;
  gboolean is_cut_off = victim->kind == QUO_OP_READ && victim->status != QUO_STATUS_OK;

  last = MAX (last, victim->end != QUO_NO_EVENT ? victim->end : victim->call);
  /* After a failed read and no success in between, the client's very first success is due. */
  quo_each_call (call, quo_run_trace (story->run), victim->call)
    if (call.client == victim->client && call.call <= last)
      is_cut_off &= call.status != QUO_STATUS_OK;
    else if (call.client == victim->client && is_cut_off && is_right (story, &call))
      return is_drawn_whole (story, &call);
  quo_each_call (call, quo_run_trace (story->run), last + 1)
    {
      if (!is_right (story, &call))
        continue;

      gboolean is_first = n++ == 0;

      is_first |= is_like (victim, &call) && n_alike++ == 0;
      is_first |= is_like (victim, &call) && call.key == victim->key && n_same++ == 0;
      if (is_first && is_drawn_whole (story, &call))
        return TRUE;
    }
  return n == 0;
}

/* Returns how many parts the story has for @fault, in order. The lanes show the starting state if
 * the period begins before the fault takes effect. */
static guint
count_parts (const QuoStory *story, const QuoFaultSpan *fault)
{
  gboolean has_send = (fault->kind & QUO_FAULTS_OF_MESSAGE) != 0, has_victim = FALSE;
  guint32 begin = has_send ? fault->send : fault->begin;
  guint32 last = !has_send && fault->is_repaired ? fault->end : begin;
  guint n_affected = find_wrong (story) != QUO_NO_EVENT;

  if (!is_inside (story, begin))
    return 0;
  if (has_send ? !is_drawn (story, begin) : !g_ptr_array_find (story->faults, fault, NULL))
    return 1;
  if (!is_inside (story, last))
    return 2;
  quo_each_call (call, quo_run_trace (story->run), 0)
    {
      n_affected += call.end >= fault->begin;
      if (!is_drawn_whole (story, &call) || !suffers_most (story, &call, fault->begin))
        continue;
      if (has_success (story, &call, last))
        return 5;
      has_victim = TRUE;
    }
  return n_affected == 0 ? 5 : 3 + (guint) has_victim;
}

static void
check_excerpt (const QuoStory *story)
{
  static const char *const parts[]
    = { "starting state", "fault", "repair", "operation that suffers most", "first success" };
  guint n, n_faults = 0, most = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (story->run), &n);
  QuoTraceCall wrong;

  for (guint i = 0; i < n && most < G_N_ELEMENTS (parts); i++)
    if (faults[i]->kind != QUO_FAULT_BREAKER)
      {
        guint own = count_parts (story, faults[i]);

        most = MAX (most, own);
        n_faults++;
      }
  if (n_faults > 0 && most < G_N_ELEMENTS (parts))
    g_error ("the excerpt lacks the %s", parts[most]);
  if (n_faults == 0 && quo_trace_call (quo_run_index (story->run), find_wrong (story), &wrong))
    g_assert_true (is_drawn_whole (story, &wrong) && has_success (story, &wrong, 0));
}

static void
check_short (const QuoStory *story)
{
  QuoTrace *trace = quo_run_trace (story->run);
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (story->run), &n);

  quo_each_call (call, trace, 0)
    g_assert_true (call.action == QUO_NO_EVENT || is_drawn_whole (story, &call));
  for (guint i = 0; i < n; i++)
    g_assert_true (faults[i]->kind == QUO_FAULT_BREAKER || count_parts (story, faults[i]) >= 3);
  quo_each_event (send, trace, QUO_EVENT_SEND, story->first, story->end)
    {
      guint32 arrival = quo_trace_trigger (trace, send.index);

      if (arrival == QUO_NO_EVENT || quo_trace_n_nodes (trace) > 5
          || !quo_declaration_message (quo_trace_declaration (trace), send.what)->is_reply)
        continue;

      guint32 request = quo_trace_cause (trace, arrival);

      if (quo_trace_node (trace, request) == send.to && is_drawn (story, request))
        g_assert_true (is_drawn (story, send.index));
    }
}

static void
check_story (QuoRun *run)
{
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  const QuoAnswer *answer = quo_run_answer (run);

  if (story->is_short)
    check_short (story);
  else
    check_excerpt (story);
  if (answer->main->event == QUO_NO_EVENT)
    return;
  g_assert_true (!quo_finding_is_bad (answer->main) || is_inside (story, answer->main->event));
  if (answer->cause == NULL)
    return;
  g_assert_true (answer->cause->decision >= quo_run_n_events (run)
                 || is_inside (story, answer->cause->decision));
  quo_each (const QuoCauseMember, member, answer->cause->members)
    g_assert_true (member->event == QUO_NO_EVENT || answer->cause->members->len > 6
                   || is_inside (story, member->event));
}

/* The window draws a story before the cause is known, and again afterwards. */
static void
story_has_its_parts (guint seed, const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoRun) run = scenario_run (scenario);

  check_story (run);
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);
  check_story (run);
}

static void
workload_with_one_fault_has_five_parts (void)
{
  static const char *const protocols[]
    = { "raft", "two-phase-commit", "primary-backup", "quorum-store" };
  static const char *const faults[] = { "crash", "pause", "isolate" };

  for (guint i = 0; i < G_N_ELEMENTS (protocols) * G_N_ELEMENTS (faults); i++)
    {
      g_autofree char *text = g_strdup_printf (
        "{'quorate': 1, 'protocol': '%s', 'seed': %u, 'until': '4s', 'nodes': ['A', 'B', 'C'],"
        " 'clients': [{'id': 'app', 'workload': {'rate': '8/s', 'reads': 0.3}}],"
        " 'script': [{'at': '1s', 'do': '%s', 'node': 'A', 'lasts': '900ms'}]}",
        protocols[i / G_N_ELEMENTS (faults)], i, faults[i % G_N_ELEMENTS (faults)]);

      story_has_its_parts (i, g_strdelimit (text, "'", '"'));
    }
}

static void
excerpt_stays_at_a_harmless_fault (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'protocol': 'raft', 'until': '20s', 'nodes': ['A', 'B', 'C', 'D', 'E'],"
    " 'network': {'latency': {'uniform': ['10ms', '20ms']}},"
    " 'clients': [{'id': 'app', 'at': 'A', 'workload': {'rate': '8/s'}}],"
    " 'script': [" ELECT ", {'at': '2s', 'do': 'crash', 'node': 'E', 'lasts': '100ms'}]}");
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });

  check_excerpt (story);
  /* Only the convergence that the caption states follows later. */
  for (guint i = 0; i < story->events->len; i++)
    {
      QuoTime time = quo_trace_time (quo_run_trace (run), QUO_STORY_EVENT (story, i)->event);

      g_assert_true (time < 3 * QUO_SECOND
                     || time > story->answer->subject.outcome->time - 100 * QUO_MILLISECOND);
    }
}

static void
recovery_is_not_shown_late (void)
{
  for (guint seed = 1; seed <= 6; seed++)
    {
      g_autofree char *text = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'raft', 'seed': %u, 'until': '4s',"
        " 'options': {'heartbeat-interval': '100ms'}, 'nodes': ['A', 'B', 'C', 'D', 'E'],"
        " 'network': {'latency': {'uniform': ['16ms', '24ms']}, 'client-latency': '5ms'},"
        " 'clients': [{'id': 'alice', 'at': 'A', 'timeout': '300ms',"
        "              'workload': {'rate': '4/s', 'reads': 0.3, 'keys': 1, 'start': '200ms'}},"
        "             {'id': 'bob', 'at': 'D', 'timeout': '300ms',"
        "              'workload': {'rate': '4/s', 'reads': 0.7, 'keys': 1, 'start': '200ms'}}],"
        " 'script': [{'at': '20ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
        "            {'at': '1s', 'do': 'partition', 'groups': [['A', 'B'], ['C', 'D', 'E']]},"
        "            {'at': '2.5s', 'do': 'heal'}]}",
        seed);

      story_has_its_parts (seed, g_strdelimit (text, "'", '"'));
    }
}

/* Otherwise the value would seem to arrive with the next drawn message. */
static void
drawn_write_keeps_its_changes (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'protocol': 'quorum-store', 'seed': 5, 'until': '4s', 'nodes': ['A', 'B', 'C'],"
    " 'options': {'read-quorum': 1, 'write-quorum': 1, 'read-repair': 'off'},"
    " 'network': {'latency': {'uniform': ['3ms', '6ms']}, 'client-latency': '5ms'},"
    " 'clients': [{'id': 'w', 'at': 'A',"
    "              'workload': {'rate': '3/s', 'regular': true, 'reads': 0, 'keys': 1}},"
    "             {'id': 'r', 'roaming': ['B', 'C'], 'timeout': '200ms',"
    "              'workload': {'rate': '6/s', 'reads': 1, 'keys': 1}}],"
    " 'script': [{'at': '1s', 'do': 'crash', 'node': 'C', 'lasts': '1.1s'}],"
    " 'expect': [{'model': 'linearizable'}]}");
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  g_autoptr (QuoCards) cards = quo_cards_new (run);
  g_autoptr (GArray) changes = quo_cards_changes (cards, NULL, story->first, story->end, 100);
  guint n_checked = 0;

  g_assert_cmpuint (story->skipped.len, >, 0);
  quo_each_call (call, quo_run_trace (run), 0)
    quo_each (const QuoValueChange, change, changes)
      if (call.kind == QUO_OP_WRITE && is_drawn (story, call.call)
          && g_str_equal (change->now.values.at[0].value,
                          quo_trace_name (quo_run_trace (run), call.argument)))
        {
          g_assert_false (quo_map_contains (&story->skipped, change->event));
          n_checked++;
        }
  g_assert_cmpuint (n_checked, >=, 4);
}

static guint
count_drawn (const QuoStory *story, const char *kind)
{
  QuoTrace *trace = quo_run_trace (story->run);
  guint n = 0;

  quo_each_event (send, trace, QUO_EVENT_SEND, 0, story->end)
    n += is_drawn (story, send.index)
         && g_str_equal (quo_declaration_message (quo_trace_declaration (trace), send.what)->id,
                         kind);
  return n;
}

static void
stale_read_begins_at_its_partition (void)
{
  g_autoptr (QuoRun) run = run_shipped ("raft-stale-read");
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  g_autoptr (QuoStory) range = quo_story_new (run, &(QuoStoryRequest){ .to = QUO_SECOND });

  g_assert_cmpint (quo_trace_time (quo_run_trace (run), story->first), ==, 600 * QUO_MILLISECOND);
  for (guint i = 0; i < 4; i++)
    {
      g_assert_cmpint (is_drawn (story, find_event (run, QUO_EVENT_INVOKE, i)), ==, i > 0);
      g_assert_cmpint (is_drawn (range, find_event (run, QUO_EVENT_INVOKE, i)), ==, i == 0);
    }
  /* Bob's first request is redirected. */
  g_assert_cmpuint (count_drawn (story, "Request"), ==, 3);
  g_assert_cmpuint (count_drawn (story, "RequestVote"), ==, 4);
  /* Two replicate the write, two commit it, one is lost, one is refused, and two catch up. */
  g_assert_cmpuint (count_drawn (story, "AppendEntries"), ==, 8);
  g_assert_cmpuint (count_drawn (story, "AppendEntriesReply"), ==, 3);
}

/* Without a fault, it is the outcome that the caption states. */
static void
initial_election_is_drawn_without_faults (void)
{
#define WRITE "{ 'at': '800ms', 'do': 'write', 'client': 'alice', 'value': 1 }"
  static const char *const parts[] = {
    "'clients': [{ 'id': 'alice', 'workload': { 'rate': '20/s', 'start': '600ms' } }],",
    (ALICE "'script': [" WRITE "],"),
    (ALICE "'script': [" ELECT "," WRITE "],"),
    ALICE,
  };

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      g_autofree char *text = g_strdup_printf (RAFT ("'until': '1s', %s"), parts[i]);
      g_autoptr (QuoRun) run = run_text (text);
      g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });

      g_assert_cmpint (count_drawn (story, "RequestVote"), >, 0);
    }
}

static void
kept_events_are_drawn (void)
{
  g_autoptr (QuoRun) run = run_shipped ("raft-stale-read");
  g_autoptr (GArray) kept = g_array_new (FALSE, FALSE, sizeof (guint32));
  const guint32 events[]
    = { find_event (run, QUO_EVENT_SEND, 40), find_event (run, QUO_EVENT_NOTE, 0),
        find_event (run, QUO_EVENT_INVOKE, 0) };

  g_array_append_vals (kept, events, G_N_ELEMENTS (events));

  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ .kept = kept });

  quo_each (const guint32, event, kept)
    g_assert_true (is_drawn (story, *event) && is_inside (story, *event));
}

static void
healthy_workload_keeps_its_values (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{ 'quorate': 1, 'protocol': 'quorum-store', 'until': '60s', 'nodes': ['A', 'B', 'C'],"
    "'clients': [{ 'id': 'app', 'at': 'A', 'workload': { 'rate': '20/s', 'keys': 1 } }] }");
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });

  g_assert_nonnull (story->keys[0]);
  g_assert_cmpuint (story->end - story->first, <, quo_run_n_events (run) / 10);
}

/* A message is drawn as its send, and any other event lies in the period. */
static void
story_has_the_subject (guint seed, const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoRun) run = scenario_run (scenario);

  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);

  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  const QuoSubject *subject = &story->answer->subject;
  const QuoFinding *outcome = subject->outcome;
  /* An excerpt may omit the first election and the last convergence. */
  gboolean is_routine = outcome == NULL || g_str_equal (outcome->kind->id, "leader")
                        || (g_str_equal (outcome->kind->id, "converged") && !story->is_short);
  const guint32 parts[] = { subject->reaction, subject->message, subject->cost,
                            is_routine ? QUO_NO_EVENT : outcome->event };

  quo_each (const guint32, event, subject->trigger)
    g_assert_true (is_inside (story, *event));
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    g_assert_true (parts[i] == QUO_NO_EVENT || is_inside (story, parts[i]));
  g_assert_true (subject->message == QUO_NO_EVENT || is_drawn (story, subject->message));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/excerpt/stale-read-begins-at-its-partition",
                   stale_read_begins_at_its_partition);
  g_test_add_func ("/excerpt/initial-election-is-drawn-without-faults",
                   initial_election_is_drawn_without_faults);
  g_test_add_func ("/excerpt/recovery-is-not-shown-late", recovery_is_not_shown_late);
  g_test_add_func ("/excerpt/drawn-write-keeps-its-changes", drawn_write_keeps_its_changes);
  g_test_add_func ("/excerpt/kept-events-are-drawn", kept_events_are_drawn);
  g_test_add_func ("/excerpt/workload-with-one-fault-has-five-parts",
                   workload_with_one_fault_has_five_parts);
  g_test_add_func ("/excerpt/stays-at-a-harmless-fault", excerpt_stays_at_a_harmless_fault);
  g_test_add_func ("/excerpt/healthy-workload-keeps-its-values", healthy_workload_keeps_its_values);
  generated_add_cases ("/excerpt/story-has-its-parts", 21, 84, story_has_its_parts);
  generated_add_cases ("/excerpt/story-has-the-subject", 21, 300, story_has_the_subject);
  return g_test_run ();
}
