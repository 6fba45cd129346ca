/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The moments of generated runs, against their traces, their replays and their subjects. */

#include "answer/answer.h"
#include "base/each.h"
#include "cards/values.h"
#include "run/index.h"
#include "scenario/starter.h"
#include "sim/results/step-bounds.h"
#include "story/moments/steps.h"
#include "story/playback/play-pace.h"
#include "trace/text/describe.h"

#include "common/generated.h"
#include "common/scenario-fixture.h"

#include <string.h>

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoReplay *replay; /* just after the step of @moment */
  const QuoRunMoment *moment;
} ToldMoment;

/* Returns the groups of @pattern in the moment's text, or NULL. */
static char **
match (const ToldMoment *self, const char *pattern)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GMatchInfo) info = NULL;

  return g_regex_match (regex, self->moment->text, 0, &info) ? g_match_info_fetch_all (info) : NULL;
}

/* Returns -1 unless @name is that of a node. */
static int
find_node (const ToldMoment *self, const char *name)
{
  for (guint node = 0; node < quo_trace_n_nodes (self->trace); node++)
    if (g_str_equal (name, quo_trace_label (self->trace, node, (char[32]){ 0 })))
      return (int) node;
  return -1;
}

static void
assert_role (const ToldMoment *self, const char *pattern)
{
  g_auto (GStrv) groups = match (self, pattern);
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  if (groups == NULL)
    return;

  int node = find_node (self, groups[1]);

  g_assert_cmpint (node, >=, 0);

  gint64 role = quo_replay_scalar (self->replay, (guint) node, (guint) field);

  g_assert_cmpint (quo_replay_life (self->replay, (guint) node), !=, QUO_LIFE_DOWN);
  g_assert_cmpstr (quo_declared_name (declaration->roles[role].id), ==, groups[2]);
}

static void
assert_life (const ToldMoment *self, const char *pattern, QuoLife life)
{
  g_auto (GStrv) groups = match (self, pattern);

  if (groups != NULL && find_node (self, groups[1]) >= 0)
    g_assert_cmpint (quo_replay_life (self->replay, (guint) find_node (self, groups[1])), ==, life);
}

static void
assert_operation (const ToldMoment *self)
{
  g_auto (GStrv) groups = match (self, "^(\\w+) (reads|writes) (\\w+) = (\\w+)\\.(?: |$)");
  QuoTraceCall call;

  if (groups == NULL || find_node (self, groups[1]) >= 0)
    return;
  g_assert_true (quo_trace_call (quo_run_index (self->run), self->moment->event, &call));
  g_assert_cmpuint (call.end, ==, self->moment->event);
  g_assert_cmpint (call.status, ==, QUO_STATUS_OK);
  g_assert_cmpstr (quo_trace_label (self->trace, call.client, (char[32]){ 0 }), ==, groups[1]);
  g_assert_cmpstr (quo_trace_name (self->trace, call.key), ==, groups[3]);
  g_assert_cmpstr (quo_trace_name (self->trace, *groups[2] == 'r' ? call.result : call.argument),
                   ==, groups[4]);
}

static void
assert_stored (const ToldMoment *self)
{
  g_auto (GStrv) groups = match (self, "^(\\w+) (?:now has|applies) (\\w+) = (\\w+)\\.(?: |$)");
  g_autoptr (QuoCards) cards = quo_cards_new (self->run);
  QuoDatum datum;

  if (groups == NULL)
    return;
  quo_cards_stored (cards, (guint) find_node (self, groups[1]), groups[2], self->moment->event + 1,
                    &datum);
  if (datum.values.n > 0)
    g_assert_cmpstr (datum.values.at[0].text, ==, groups[3]);
}

/* A reader replaces only the subject of each sentence, and expects all the nodes to have done it. */
static void
assert_likewise (const ToldMoment *self)
{
  char buffer[32];

  if (strstr (self->moment->text, " Likewise ") == NULL)
    return;

  guint32 first = g_array_index (self->moment->events, guint32, 0);
  const char *name = quo_trace_label (self->trace, quo_trace_node (self->trace, first), buffer);
  g_autofree char *escaped = g_regex_escape_string (name, -1);
  g_autofree char *pattern = g_strdup_printf ("[^.] %s[., ].*Likewise ", escaped);
  g_auto (GStrv) within = match (self, pattern);

  g_assert_true (g_str_has_prefix (self->moment->text, name));
  g_assert_null (within);
  g_assert_cmpuint (quo_trace_node (self->trace, self->moment->event), !=,
                    quo_trace_node (self->trace, first));
  quo_each (const guint32, event, self->moment->events)
    g_assert_cmpint (quo_trace_time (self->trace, *event), <=, self->moment->time);
}

static void
assert_agreement (QuoRun *run, const QuoNarrative *narrative)
{
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  ToldMoment self = { run, quo_run_trace (run), replay };
  guint32 previous = 0;

  quo_each_pointer (const QuoRunMoment, moment, narrative->moments)
    {
      g_test_message ("%u: %s", moment->event, moment->text);
      g_assert_cmpuint (moment->event, <, quo_run_n_events (run));
      g_assert_cmpuint (moment->event, >=, previous);
      g_assert_cmpint (moment->time, ==, quo_trace_time (self.trace, moment->event));
      g_assert_cmpuint (strlen (moment->text), >, 1);
      g_assert_null (strstr (moment->text, "{?"));
      if (quo_run_n_events (run) > 20000)
        g_assert_cmpint (moment->priority, <=, QUO_MOMENT_TURN);
      previous = moment->event;
      self.moment = moment;
      quo_replay_seek (replay, quo_sim_step_last (quo_run_sim (run), moment->event) + 1);
      assert_role (&self,
                   "^(\\w+) (?:becomes|restarts as) (leader|follower|primary|backup|head)[., ]");
      assert_role (&self, ", while (\\w+) still acts as ([^.]+)\\.");
      assert_life (&self, "^(\\w+) crashes\\.$", QUO_LIFE_DOWN);
      assert_life (&self, "^(\\w+) pauses\\.$", QUO_LIFE_PAUSED);
      assert_operation (&self);
      assert_stored (&self);
      assert_likewise (&self);
    }
}

/* Returns the best priority with which @event is told, or G_MAXUINT. */
static guint
find_priority (const QuoNarrative *narrative, guint32 event)
{
  guint best = G_MAXUINT;

  quo_each_pointer (const QuoRunMoment, moment, narrative->moments)
    quo_each (const guint32, told, moment->events)
      if (*told == event)
        best = MIN (best, moment->priority);
  return best;
}

/* An action may affect many messages or links, and then one stands for all. */
static gboolean
tells_action (const QuoNarrative *narrative, QuoRun *run, guint32 action)
{
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  for (guint i = 0; i < n; i++)
    {
      guint32 event
        = (faults[i]->kind & QUO_FAULTS_OF_MESSAGE) ? faults[i]->send : faults[i]->begin;

      if (faults[i]->action == action && find_priority (narrative, event) <= QUO_MOMENT_TURN)
        return TRUE;
    }
  return FALSE;
}

static void
assert_completeness (QuoRun *run, const QuoNarrative *narrative)
{
  g_autoptr (GArray) subject = quo_subject_list_events (&quo_run_answer (run)->subject);
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  g_assert_cmpint (quo_run_answer (run)->depth, ==, QUO_DEPTH_CAUSE);
  for (guint i = 0; i < n; i++)
    if (faults[i]->action != QUO_NO_EVENT)
      g_assert_true (tells_action (narrative, run, faults[i]->action));
  quo_each (const guint32, event, subject)
    g_assert_cmpuint (find_priority (narrative, *event), ==, QUO_MOMENT_SUBJECT);
}

static void
assert_same_when_reopened (QuoRun *run, const QuoNarrative *narrative)
{
  g_autofree char *saved = quo_scenario_to_json (quo_run_scenario (run));
  g_autoptr (QuoRun) reopened = scenario_run_text (saved);

  g_assert_null (quo_run_known_narrative (reopened));

  GPtrArray *again = quo_run_narrate (reopened, NULL)->moments;

  g_assert_cmpuint (again->len, ==, narrative->moments->len);
  for (guint i = 0; i < again->len; i++)
    {
      const QuoRunMoment *one = narrative->moments->pdata[i], *other = again->pdata[i];

      g_assert_cmpuint (other->event, ==, one->event);
      g_assert_cmpint (other->priority, ==, one->priority);
      g_assert_cmpstr (other->text, ==, one->text);
    }
}

/* The captions of one instant are a nanosecond apart. */
static gboolean
plays (QuoPlayback *playback, const QuoRunMoment *moment, guint n_moments)
{
  for (guint i = 0; i < n_moments; i++)
    {
      const char *sentence = quo_playback_sentence (playback, moment->time + i, NULL);

      if (sentence != NULL && strstr (sentence, moment->text) != NULL)
        return TRUE;
    }
  return FALSE;
}

static void
assert_playback (QuoRun *run, QuoNarrative *narrative)
{
  g_autoptr (QuoPlayback) playback = quo_playback_new (run, quo_run_relevance (run));

  quo_playback_follow_story (playback, narrative);
  quo_each_pointer (const QuoRunMoment, moment, narrative->moments)
    if (moment->priority <= QUO_MOMENT_CONSEQUENCE && !moment->is_ending)
      g_assert_true (plays (playback, moment, narrative->moments->len));
}

/* Each moment is one step, in order. Of too many, no omitted one is more important than a told one. */
static void
assert_slides (QuoRun *run, QuoNarrative *narrative)
{
  g_autoptr (GArray) steps
    = quo_narrative_list_steps (narrative, run, 0, QUO_TIME_NEVER, QUO_DECK_STEPS_MAX);
  QuoMomentPriority least_told = QUO_MOMENT_SUBJECT, most_omitted = QUO_MOMENT_ROUTINE;
  guint n_told = 0, n = 0;

  quo_each_pointer (const QuoRunMoment, moment, narrative->moments)
    {
      if (moment->is_ending)
        continue;
      n++;
      if (n_told < steps->len && g_array_index (steps, QuoMomentStep, n_told).moment == moment)
        {
          n_told++;
          least_told = MAX (least_told, moment->priority);
        }
      else
        most_omitted = MIN (most_omitted, moment->priority);
    }
  g_assert_cmpuint (n_told, ==, steps->len);
  g_assert_cmpuint (n_told, ==, MIN (n, 50));
  g_assert_cmpint (least_told, <=, most_omitted);
}

static void
moments_tell_the_run (guint seed, const char *text)
{
  g_autoptr (QuoRun) run = scenario_run_text (text);
  QuoNarrative *narrative = quo_run_narrate (run, NULL);

  assert_agreement (run, narrative);
  assert_completeness (run, narrative);
  assert_same_when_reopened (run, narrative);
  assert_playback (run, narrative);
  assert_slides (run, narrative);
}

/* Each candidate's refusal names the candidate as the one that has its vote. */
static void
split_vote_tells_the_run (void)
{
  moments_tell_the_run (
    0, "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\"],"
       "\"until\": \"1s\", \"script\": ["
       "{\"at\": \"10ms\", \"do\": \"fire\", \"node\": \"A\", \"timer\": \"election\"},"
       "{\"at\": \"10ms\", \"do\": \"fire\", \"node\": \"B\", \"timer\": \"election\"}]}");
}

/* Returns how many nodes store @key at @time. */
static guint
count_holders (QuoRun *run, const char *key, QuoTime time)
{
  g_autoptr (QuoCards) cards = quo_cards_new (run);
  QuoTrace *trace = quo_run_trace (run);
  QuoDatum datum;
  guint n = 0;

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      quo_cards_stored (cards, node, key, quo_trace_find (trace, time), &datum);
      n += datum.values.n > 0;
    }
  return n;
}

static void
count_of_nodes_holds_while_it_is_shown (void)
{
  g_autofree char *path = quo_starter_path ("start/gossip");
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoPlayback) playback = quo_playback_new (run, quo_run_relevance (run));
  guint n_shown = 0;

  quo_playback_follow_story (playback, quo_run_narrate (run, NULL));
  for (QuoTime time = 0; time < quo_run_end (run); time += 5 * QUO_MILLISECOND)
    {
      const char *sentence = quo_playback_sentence (playback, time, NULL);
      g_autofree char *count
        = g_strdup_printf ("reached %u of 12", count_holders (run, "news", time));

      if (sentence == NULL || strstr (sentence, " of 12") == NULL)
        continue;
      g_assert_nonnull (strstr (sentence, count));
      n_shown++;
    }
  g_assert_cmpuint (n_shown, >, 0);
}

static void
cancelled_work_leaves_no_moments (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": 3, \"until\": \"1s\"}");
  gint is_cancelled = TRUE;

  g_assert_null (quo_run_narrate (run, &is_cancelled));
  g_assert_null (quo_run_known_narrative (run));
  g_assert_nonnull (quo_run_narrate (run, NULL));
  g_assert_nonnull (quo_run_known_narrative (run));
}

/* Asserts that moments of the starter @name, with @action added unless it is NULL, have the
 * space-separated @words in that order. */
static void
assert_order (const char *name, const char *action, const char *words)
{
  g_autofree char *path = quo_starter_path (name);
  g_autoptr (QuoScenario) starter = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoScenario) longer = quo_scenario_with_value (starter, "/until", "1s", NULL);
  g_autoptr (QuoScenario) edited
    = action != NULL ? quo_scenario_with_item (longer, "/script", G_MAXUINT, action, NULL) : NULL;
  g_autoptr (QuoRun) run = scenario_run (edited != NULL ? edited : starter);
  g_auto (GStrv) wanted = g_strsplit (words, " ", 0);
  guint n_found = 0;

  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (run, NULL)->moments)
    if (wanted[n_found] != NULL && strstr (moment->text, wanted[n_found]) != NULL)
      n_found++;
  g_assert_null (wanted[n_found]);
}

static void
what_messages_show_has_a_moment (void)
{
  assert_order ("raft", NULL, "leader passes writes");
  assert_order ("two-phase-commit", NULL, "asks YES commits");
  assert_order ("raft", "{\"at\": \"300ms\", \"do\": \"isolate\", \"node\": \"B\"}",
                "isolated election election");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/core/run/moments/generated/moments-tell-the-run", 21, 105,
                       moments_tell_the_run);
  g_test_add_func ("/core/run/moments/split-vote-tells-the-run", split_vote_tells_the_run);
  g_test_add_func ("/core/run/moments/count-of-nodes-holds-while-it-is-shown",
                   count_of_nodes_holds_while_it_is_shown);
  g_test_add_func ("/core/run/moments/what-messages-show-has-a-moment",
                   what_messages_show_has_a_moment);
  g_test_add_func ("/core/run/moments/cancelled-work-leaves-no-moments",
                   cancelled_work_leaves_no_moments);
  return g_test_run ();
}
